// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, definite, named } from '../calls.js';

/**
 * What hardware something is about.
 *
 * Newer servers may send others.
 */
export const HardwareType = {
  /** The whole node. */
  Node: 'Node',
  /** Processors. */
  Cpu: 'CPU',
  /** Memory. */
  Memory: 'Memory',
  /** Disks. */
  Storage: 'Storage',
  /** Network cards. */
  Network: 'Network',
  /** Graphics cards. */
  Gpu: 'GPU',
} as const;
export type HardwareType = (typeof HardwareType)[keyof typeof HardwareType];

/** What calls take for a `HardwareType`: what people see, or the server's own name. */
export type HardwareTypeName =
  | HardwareType
  | 'node'
  | 'cpu'
  | 'memory'
  | 'storage'
  | 'network'
  | 'gpu';

/**
 * What may run beside a script.
 *
 * Newer servers may send others.
 */
export const ScriptParallel = {
  /** Nothing. */
  Disabled: 'Disabled',
  /** The same script for other hardware. */
  Instance: 'Run along other instances of this script',
  /** Any script. */
  Any: 'Run along any other script.',
} as const;
export type ScriptParallel = (typeof ScriptParallel)[keyof typeof ScriptParallel];

/** What calls take for a `ScriptParallel`: what people see, or the server's own name. */
export type ScriptParallelName =
  | ScriptParallel
  | 'disabled'
  | 'instance'
  | 'any';

/**
 * When a script runs.
 *
 * Newer servers may send others.
 */
export const ScriptType = {
  /** While a machine is commissioned. */
  Commissioning: 'Commissioning script',
  /** While hardware is tested. */
  Testing: 'Testing script',
  /** Before a machine is released (MAAS 3.5 or newer). */
  Release: 'Release script',
  /** While a machine is deployed (MAAS 3.8 or newer). */
  Deployment: 'Deployment script',
} as const;
export type ScriptType = (typeof ScriptType)[keyof typeof ScriptType];

/** What calls take for a `ScriptType`: what people see, or the server's own name. */
export type ScriptTypeName =
  | ScriptType
  | 'commissioning'
  | 'testing'
  | 'release'
  | 'deployment';

/** A commissioning script as it was shown before MAAS 2.3. */
export interface CommissioningScript {
  /** The name. */
  name: string;
  /** The text, in base64. */
  content: string;
  /** What to use instead. */
  deprecated: string;
  /** Its path on the server; without a slash at the end. */
  resource_uri: string;
}

/** Beside name and text, what a new script has. What its text says in its head wins. */
export interface CreateScript {
  /** The title. */
  title?: string | undefined;
  /** Free text. */
  description?: string | undefined;
  /** Tags, by which it can be chosen. */
  tags?: Many<string> | undefined;
  /** When it runs. */
  kind?: ScriptTypeName | undefined;
  /** What hardware it is for. */
  hardware_type?: HardwareTypeName | undefined;
  /** What may run beside it. */
  parallel?: ScriptParallelName | undefined;
  /** The longest time it may take, in seconds. */
  time_limit?: number | undefined;
  /** Whether it destroys data. */
  destructive?: boolean | undefined;
  /** What to say of this text. */
  comment?: string | undefined;
  /** The hardware that it is for, as modalias or PCI or USB numbers. */
  for_hardware?: Many<string> | undefined;
  /** Whether it may restart the machine. */
  may_reboot?: boolean | undefined;
  /** Whether commissioning begins again after it. */
  recommission?: boolean | undefined;
  /** Whether it runs with the network as configured. */
  apply_configured_networking?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A script that runs on machines. */
export interface Script {
  /** The number. */
  id: number;
  /** The unique name. */
  name: string;
  /** The title. */
  title: string;
  /** Free text. */
  description: string;
  /** When it runs. */
  kind: ScriptType;
  /** The same as the server shows it. */
  type_name: string;
  /** What hardware it is for. */
  hardware_type: HardwareType;
  /** The same as the server shows it. */
  hardware_type_name: string;
  /** Tags, by which it can be chosen. */
  tags: string[];
  /** What may run beside it. */
  parallel: ScriptParallel;
  /** The same as the server shows it. */
  parallel_name: string;
  /** What it tells beside its output, by name. */
  results: unknown;
  /** What it takes, by name. */
  parameters: Record<string, unknown>;
  /** What is installed before it runs, by kind. */
  packages: Record<string, unknown>;
  /** The longest time it may take, as `H:MM:SS`. */
  timeout: string;
  /** Whether it destroys data. */
  destructive: boolean;
  /** Whether it comes with MAAS. */
  default: boolean;
  /** The hardware that it is for, as modalias or PCI or USB numbers. */
  for_hardware: string[];
  /** Whether it may restart the machine. */
  may_reboot: boolean;
  /** Whether commissioning begins again after it. */
  recommission: boolean;
  /** Whether it runs with the network as configured. */
  apply_configured_networking: boolean;
  /** Its texts, the newest first. */
  history: ScriptRevision[];
  /** Its path on the server; without a slash at the end. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: ScriptType;
}

/** Which scripts to list. */
export interface ScriptFilter {
  /** When they run. */
  kind?: ScriptTypeName;
  /** What hardware they are for. */
  hardware_type?: HardwareTypeName;
  /** Whether to add their texts. */
  include_script?: boolean;
  /** Names and tags. */
  filters?: Many<string>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An earlier text of a script. */
export interface ScriptRevision {
  /** The number. */
  id: number;
  /** What was said of it. */
  comment: string | null;
  /** When it came. */
  created: string | null;
  /** The text in base64, if it was asked for. */
  data: string | null;
}

/** What to change of a script. */
export interface UpdateScript {
  /** A new text; the old one stays in its history. */
  script?: string | undefined;
  /** The title. */
  title?: string | undefined;
  /** Free text. */
  description?: string | undefined;
  /** Tags, by which it can be chosen. */
  tags?: Many<string> | undefined;
  /** When it runs. */
  kind?: ScriptTypeName | undefined;
  /** What hardware it is for. */
  hardware_type?: HardwareTypeName | undefined;
  /** What may run beside it. */
  parallel?: ScriptParallelName | undefined;
  /** The longest time it may take, in seconds. */
  time_limit?: number | undefined;
  /** Whether it destroys data. */
  destructive?: boolean | undefined;
  /** What to say of the new text. */
  comment?: string | undefined;
  /** The hardware that it is for, as modalias or PCI or USB numbers. */
  for_hardware?: Many<string> | undefined;
  /** Whether it may restart the machine. */
  may_reboot?: boolean | undefined;
  /** Whether commissioning begins again after it. */
  recommission?: boolean | undefined;
  /** Whether it runs with the network as configured. */
  apply_configured_networking?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Commissioning scripts as before MAAS 2.3; `Scripts` has replaced them. */
export class CommissioningScripts extends Calls {
  /**
   * The names of all commissioning scripts. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<string[]> {
    return this._value('CommissioningScripts.list', {}, {}, call);
  }

  /**
   * The text of a script. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such commissioning script.
   */
  async get(script: string | Pick<Script, 'name'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('CommissioningScripts.get', { script }, {}, call);
  }

  /**
   * Creates a script. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async create(name: string, content: string | Uint8Array, call?: CallOptions): Promise<CommissioningScript> {
    return this._value('CommissioningScripts.create', { name, content }, {}, call);
  }

  /**
   * Changes the text of a script. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such commissioning script.
   */
  async update(script: string | Pick<Script, 'name'>, content: string | Uint8Array, call?: CallOptions): Promise<void> {
    await this._value('CommissioningScripts.update', { script, content }, {}, call);
  }

  /**
   * Deletes a script. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such commissioning script.
   */
  async delete(script: string | Pick<Script, 'name'>, call?: CallOptions): Promise<boolean> {
    return this._value('CommissioningScripts.delete', { script }, {}, call);
  }
}

/** Scripts that run while machines are commissioned, tested or released. */
export class Scripts extends Calls {
  /**
   * The scripts that the filter lets through.
   *
   * @throws Those of any call.
   */
  async list(filter?: ScriptFilter & CallOptions, call?: CallOptions): Promise<List<Script>> {
    return this._list('Scripts.list', {}, definite(filter), call);
  }

  /**
   * One script, perhaps with the texts of its history.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async get(
    script: string | Pick<Script, 'name'>,
    options?: { include_script?: boolean | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<Script> {
    return this._value('Scripts.get', { script }, options, call);
  }

  /**
   * Creates a script with this text. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the name is taken, or the text is no script.
   */
  create(given: ({ name: string; script: string } & CreateScript & CallOptions)): Promise<Script>;
  create(name: string, script: string, options?: CreateScript & CallOptions, call?: CallOptions): Promise<Script>;
  async create(
    name: string | ({ name: string; script: string } & CreateScript & CallOptions),
    script?: string,
    options?: CreateScript & CallOptions,
    call?: CallOptions,
  ): Promise<Script> {
    return this._value('Scripts.create', named({ name, script }), options, call);
  }

  /**
   * Changes a script. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async update(name: string | Pick<Script, 'name'>, options?: UpdateScript & CallOptions, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.update', { name }, options, call);
  }

  /**
   * Deletes a script. Answers whether there was one. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if it comes with MAAS.
   */
  async delete(script: string | Pick<Script, 'name'>, call?: CallOptions): Promise<boolean> {
    return this._value('Scripts.delete', { script }, {}, call);
  }

  /**
   * The text of a script, or that of a revision.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async download(
    script: string | Pick<Script, 'name'>,
    options?: { revision?: number | Pick<ScriptRevision, 'id'> } & CallOptions,
    call?: CallOptions,
  ): Promise<Uint8Array> {
    return this._bytes('Scripts.download', { script }, options, call);
  }

  /**
   * Goes back to an earlier text: to the revision of this number, or so many steps (`-1`). Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async revert(script: string | Pick<Script, 'name'>, to: number | string | Pick<ScriptRevision, 'id'>, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.revert', { script, to }, {}, call);
  }

  /**
   * Adds a tag. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async addTag(script: string | Pick<Script, 'name'>, tag: string, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.add_tag', { script, tag }, {}, call);
  }

  /**
   * Removes a tag. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async removeTag(script: string | Pick<Script, 'name'>, tag: string, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.remove_tag', { script, tag }, {}, call);
  }
}
