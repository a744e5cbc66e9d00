// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, definite } from '../calls.js';
import type { Machine, ScriptStatus } from './machine.js';
import type { Reference } from './reference.js';
import type { HardwareTypeName } from './script.js';

/**
 * What a set of scripts was run for.
 *
 * Newer servers may send others.
 */
export const ResultType = {
  /** Commissioning. */
  Commissioning: 'Commissioning',
  /** Installation of an operating system. */
  Installation: 'Installation',
  /** Hardware tests. */
  Testing: 'Testing',
  /** Release. */
  Release: 'Release',
  /** Deployment (MAAS 3.8 or newer). */
  Deployment: 'Deployment',
} as const;
export type ResultType = (typeof ResultType)[keyof typeof ResultType];

/** What calls take for a `ResultType`: what people see, or the server's own name. */
export type ResultTypeName =
  | ResultType
  | 'commissioning'
  | 'installation'
  | 'testing'
  | 'release'
  | 'deployment';

/** What to download of a result. */
export interface DownloadResult {
  /** What hardware the scripts are for. */
  hardware_type?: HardwareTypeName;
  /** Names and tags of scripts, and names of hardware such as `sda`. */
  filters?: Many<string>;
  /** `combined` (the default), `stdout`, `stderr`, `result` or `all`. */
  output?: string;
  /** `txt` (the default) or `tar.xz`. */
  filetype?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The result of a script, as it was shown before MAAS 2.3. */
export interface NodeResult {
  /** The number. */
  id: number;
  /** The script's name. */
  name: string;
  /** The exit status. */
  script_result: number;
  /** 0 for commissioning, 1 for installation, 2 for tests. */
  result_type: number;
  /** The node. */
  node: Reference | null;
  /** What it wrote, in base64. */
  data: string;
  /** When it came. */
  created: string | null;
  /** When it last changed. */
  updated: string | null;
  /** Its path on the server. */
  resource_uri: string;
}

/** Which of these results to list. */
export interface NodeResultFilter {
  /** The node's system id. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** The script's name. */
  name?: Many<string>;
  /** 0 for commissioning, 1 for installation, 2 for tests. */
  result_type?: number;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The result of one script. */
export interface ScriptResult {
  /** The number. */
  id: number;
  /** The script's name. */
  name: string;
  /** How it ended. */
  status: ScriptStatus;
  /** The same as the server shows it. */
  status_name: string;
  /** The exit status. */
  exit_status: number | null;
  /** When it was made. */
  created: string | null;
  /** When it last changed. */
  updated: string | null;
  /** When it began. */
  started: string | null;
  /** When it ended. */
  ended: string | null;
  /** How long it took, as `H:MM:SS`. */
  runtime: string;
  /** How long such a run takes as a rule, as `H:MM:SS`. */
  estimated_runtime: string;
  /** When it began, in seconds since 1970. */
  starttime: number | null;
  /** When it ended, in seconds since 1970. */
  endtime: number | null;
  /** What it was given, by name. */
  parameters: Record<string, unknown>;
  /** The script's number. */
  script_id: number | null;
  /** The number of the script's revision. */
  script_revision_id: number | null;
  /** Whether its failure does not count. */
  suppressed: boolean;
  /** Everything it wrote, in base64, if it was asked for. */
  output: string | null;
  /** What it wrote to its standard output, in base64, if it was asked for. */
  stdout: string | null;
  /** What it wrote to its standard error, in base64, if it was asked for. */
  stderr: string | null;
  /** The results that it wrote in YAML, in base64, if it was asked for. */
  result: string | null;
}

/** Which results to list. */
export interface ScriptResultFilter {
  /** What the scripts were run for. */
  kind?: ResultTypeName;
  /** What hardware they are for. */
  hardware_type?: HardwareTypeName;
  /** Whether to add what they wrote. */
  include_output?: boolean;
  /** Names and tags of scripts, and names of hardware such as `sda`. */
  filters?: Many<string>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which parts of one result to read. */
export interface ScriptResultParts {
  /** What hardware the scripts are for. */
  hardware_type?: HardwareTypeName;
  /** Whether to add what they wrote. */
  include_output?: boolean;
  /** Names and tags of scripts, and names of hardware such as `sda`. */
  filters?: Many<string>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The results of scripts that ran together. */
export interface ScriptSet {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** What it was run for. */
  kind: ResultType;
  /** The same as the server shows it. */
  type_name: string;
  /** How it ended: as the worst of its scripts. */
  status: ScriptStatus;
  /** The same as the server shows it. */
  status_name: string;
  /** When it began. */
  started: string | null;
  /** When it ended. */
  ended: string | null;
  /** How long it took, as `H:MM:SS`. */
  runtime: string;
  /** When the machine was last heard of. */
  last_ping: string | null;
  /** The result of each script. */
  results: ScriptResult[];
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: ResultType;
}

/** Which results to change, and how. */
export interface UpdateScriptResult {
  /** Whether failures do not count. */
  suppressed?: boolean | undefined;
  /** What hardware the scripts are for. */
  hardware_type?: HardwareTypeName | undefined;
  /** Whether to answer what they wrote. */
  include_output?: boolean | undefined;
  /** Names and tags of scripts, and names of hardware such as `sda`. */
  filters?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The results of scripts, as they were shown before MAAS 2.3; `ScriptResults` has replaced it. */
export class NodeResults extends Calls {
  /**
   * The results of commissioning and other scripts.
   *
   * @throws Those of any call.
   */
  async list(filter?: NodeResultFilter & CallOptions, call?: CallOptions): Promise<List<NodeResult>> {
    return this._list('NodeResults.list', {}, definite(filter), call);
  }
}

/**
 * The results of the scripts of a machine. A result is named by its number, or `current-commissioning`,
 * `current-testing` or `current-installation`.
 */
export class ScriptResults extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All results that the filter lets through, the newest first.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async list(filter?: ScriptResultFilter & CallOptions, call?: CallOptions): Promise<List<ScriptSet>> {
    return this._list('ScriptResults.list', {}, definite(filter), call);
  }

  /**
   * One result.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async get(result: number | string | Pick<ScriptSet, 'id'>, parts?: ScriptResultParts & CallOptions, call?: CallOptions): Promise<ScriptSet> {
    return this._value('ScriptResults.get', { result }, definite(parts), call);
  }

  /**
   * Lets failures count or not. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async update(result: number | string | Pick<ScriptSet, 'id'>, options?: UpdateScriptResult & CallOptions, call?: CallOptions): Promise<ScriptSet> {
    return this._value('ScriptResults.update', { result }, options, call);
  }

  /**
   * Deletes a result. Answers whether there was one. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if it is the current one.
   */
  async delete(result: number | string | Pick<ScriptSet, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('ScriptResults.delete', { result }, {}, call);
  }

  /**
   * What the scripts wrote, as text or as an archive.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async download(result: number | string | Pick<ScriptSet, 'id'>, options?: DownloadResult & CallOptions, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ScriptResults.download', { result }, definite(options), call);
  }
}
