// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, definite } from '../calls.js';
import type { Machine, ScriptStatus } from './machine.js';
import type { Reference } from './reference.js';
import type { HardwareTypeName } from './script.js';

/**
 * The phase that a set of script results belongs to.
 *
 * A newer server may return other values.
 */
export const ResultType = {
  /** Results of commissioning. */
  Commissioning: 'Commissioning',
  /** Results of installing the operating system. */
  Installation: 'Installation',
  /** Results of hardware tests. */
  Testing: 'Testing',
  /** Results of release scripts. */
  Release: 'Release',
  /** Results of deployment scripts (MAAS 3.8 or newer). */
  Deployment: 'Deployment',
} as const;
export type ResultType = (typeof ResultType)[keyof typeof ResultType];

/** A `ResultType` as an argument: either its display name or its name in the API. */
export type ResultTypeName =
  | ResultType
  | 'commissioning'
  | 'installation'
  | 'testing'
  | 'release'
  | 'deployment';

/** Selects which script output to download, and in which format. */
export interface DownloadResult {
  /** Only results of scripts for this hardware category. */
  hardware_type?: HardwareTypeName;
  /** Only results that match these script names, script tags or device names, such as `sda`. */
  filters?: Many<string>;
  /** The output to download: `combined` (the default), `stdout`, `stderr`, `result` or `all`. */
  output?: string;
  /** The download format: `txt` (the default) or `tar.xz`. */
  filetype?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A script result in the legacy format used before MAAS 2.3. */
export interface NodeResult {
  /** The ID of the script result. */
  id: number;
  /** The script's name. */
  name: string;
  /** The exit status of the script. */
  script_result: number;
  /** The phase that the script ran in: 0 for commissioning, 1 for installation, 2 for testing. */
  result_type: number;
  /** The node that the script ran on. */
  node: Reference | null;
  /** The script's output, base64-encoded. */
  data: string;
  /** When the script result was created. */
  created: string | null;
  /** When the result was last modified. */
  updated: string | null;
  /** The API path of the result. */
  resource_uri: string;
}

/** A filter for listing script results. */
export interface NodeResultFilter {
  /** Only results for nodes with these system IDs. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** Only results of scripts with these names. */
  name?: Many<string>;
  /** Only results from this phase: 0 for commissioning, 1 for installation, 2 for testing. */
  result_type?: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The result of one script. */
export interface ScriptResult {
  /** The ID of the script result. */
  id: number;
  /** The script's name. */
  name: string;
  /** The status of the script run. */
  status: ScriptStatus;
  /** The display name of the script status (`status`). */
  status_name: string;
  /** The exit status of the script. */
  exit_status: number | null;
  /** When the script result was created. */
  created: string | null;
  /** When the script result was last modified. */
  updated: string | null;
  /** When the script started. */
  started: string | null;
  /** When the script finished. */
  ended: string | null;
  /** How long the script ran, as `H:MM:SS`. */
  runtime: string;
  /** The script's estimated run time, as `H:MM:SS`. */
  estimated_runtime: string;
  /** When the script started, as a Unix timestamp in seconds. */
  starttime: number | null;
  /** When the script finished, as a Unix timestamp in seconds. */
  endtime: number | null;
  /** The parameters that the script ran with, keyed by name. */
  parameters: Record<string, unknown>;
  /** The ID of the script that produced this result. */
  script_id: number | null;
  /** The ID of the script revision that ran. */
  script_revision_id: number | null;
  /** Whether a failure of this script is suppressed (ignored). */
  suppressed: boolean;
  /** The combined stdout and stderr, base64-encoded. Set only if output was requested. */
  output: string | null;
  /** The standard output, base64-encoded. Set only if output was requested. */
  stdout: string | null;
  /** The standard error output, base64-encoded. Set only if output was requested. */
  stderr: string | null;
  /** The script's YAML results, base64-encoded. Set only if output was requested. */
  result: string | null;
}

/** A filter for listing script results. */
export interface ScriptResultFilter {
  /** Only results from this phase, such as commissioning or testing. */
  kind?: ResultTypeName;
  /** Only results of scripts for this hardware category. */
  hardware_type?: HardwareTypeName;
  /** Whether to include the scripts' output. */
  include_output?: boolean;
  /** Only results that match these script names, script tags or device names, such as `sda`. */
  filters?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Selects which script results of a script set to return. */
export interface ScriptResultParts {
  /** Only results of scripts for this hardware category. */
  hardware_type?: HardwareTypeName;
  /** Whether to include the scripts' output. */
  include_output?: boolean;
  /** Only results that match these script names, script tags or device names, such as `sda`. */
  filters?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The results of scripts that ran together. */
export interface ScriptSet {
  /** The ID of the script set. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The phase that the scripts ran in, such as commissioning or testing. */
  kind: ResultType;
  /** The display name of the script set's type (`kind`). */
  type_name: string;
  /** The overall status, which is the worst status of any script in the set. */
  status: ScriptStatus;
  /** The display name of the script status (`status`). */
  status_name: string;
  /** When the first script in the set started. */
  started: string | null;
  /** When the last script in the set finished. */
  ended: string | null;
  /** How long the set of scripts ran, as `H:MM:SS`. */
  runtime: string;
  /** When the machine last contacted MAAS during the run. */
  last_ping: string | null;
  /** The result of each script in the set. */
  results: ScriptResult[];
  /** The API path of the script set. */
  resource_uri: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: ResultType;
}

/** Selects script results and sets whether their failures are suppressed. */
export interface UpdateScriptResult {
  /** Whether to suppress (ignore) failures of the selected scripts. */
  suppressed?: boolean | undefined;
  /** Only results of scripts for this hardware category. */
  hardware_type?: HardwareTypeName | undefined;
  /** Whether to include the scripts' output in the response. */
  include_output?: boolean | undefined;
  /** Only results that match these script names, script tags or device names, such as `sda`. */
  filters?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Reads script results through the legacy API from before MAAS 2.3. Use `ScriptResults` instead. */
export class NodeResults extends Calls {
  /**
   * Lists the results of commissioning and other scripts.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<NodeResultFilter> & CallOptions, call?: CallOptions): Promise<List<NodeResult>> {
    return this._list('NodeResults.list', {}, definite(filter), call);
  }
}

/**
 * Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`,
 * `current-testing` or `current-installation`.
 */
export class ScriptResults extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists the script sets that match the filter, newest first.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async list(filter?: AnyCase<ScriptResultFilter> & CallOptions, call?: CallOptions): Promise<List<ScriptSet>> {
    return this._list('ScriptResults.list', {}, definite(filter), call);
  }

  /**
   * Gets a set of script results.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async get(
    result: number | string | Pick<ScriptSet, 'id'>,
    parts?: AnyCase<ScriptResultParts> & CallOptions,
    call?: CallOptions,
  ): Promise<ScriptSet> {
    return this._value('ScriptResults.get', { result }, definite(parts), call);
  }

  /**
   * Sets whether failed script results are suppressed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async update(
    result: number | string | Pick<ScriptSet, 'id'>,
    options?: AnyCase<UpdateScriptResult> & CallOptions,
    call?: CallOptions,
  ): Promise<ScriptSet> {
    return this._value('ScriptResults.update', { result }, options, call);
  }

  /**
   * Deletes a set of script results. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if it is the node's current script set.
   */
  async delete(result: number | string | Pick<ScriptSet, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('ScriptResults.delete', { result }, {}, call);
  }

  /**
   * Downloads script output as text or as an archive.
   *
   * @throws `NOT_FOUND` if there is no such script result.
   */
  async download(
    result: number | string | Pick<ScriptSet, 'id'>,
    options?: AnyCase<DownloadResult> & CallOptions,
    call?: CallOptions,
  ): Promise<Uint8Array> {
    return this._bytes('ScriptResults.download', { result }, definite(options), call);
  }
}
