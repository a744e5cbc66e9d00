// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, definite, named } from '../calls.js';

/**
 * The hardware category of a script or device.
 *
 * A newer server may return other values.
 */
export const HardwareType = {
  /** The node as a whole, not one type of hardware. */
  Node: 'Node',
  /** CPU hardware. */
  Cpu: 'CPU',
  /** Memory (RAM) hardware. */
  Memory: 'Memory',
  /** Storage hardware, such as disks. */
  Storage: 'Storage',
  /** Network hardware, such as NICs. */
  Network: 'Network',
  /** GPU hardware. */
  Gpu: 'GPU',
} as const;
export type HardwareType = (typeof HardwareType)[keyof typeof HardwareType];

/** A `HardwareType` as an argument: either its display name or its name in the API. */
export type HardwareTypeName =
  | HardwareType
  | 'node'
  | 'cpu'
  | 'memory'
  | 'storage'
  | 'network'
  | 'gpu';

/**
 * Whether a script can run in parallel with other scripts.
 *
 * A newer server may return other values.
 */
export const ScriptParallel = {
  /** The script never runs in parallel with other scripts. */
  Disabled: 'Disabled',
  /** The script can run in parallel with instances of itself for other devices. */
  Instance: 'Run along other instances of this script',
  /** The script can run in parallel with any other script. */
  Any: 'Run along any other script.',
} as const;
export type ScriptParallel = (typeof ScriptParallel)[keyof typeof ScriptParallel];

/** A `ScriptParallel` as an argument: either its display name or its name in the API. */
export type ScriptParallelName =
  | ScriptParallel
  | 'disabled'
  | 'instance'
  | 'any';

/**
 * The phase in which a script runs.
 *
 * A newer server may return other values.
 */
export const ScriptType = {
  /** The script runs during commissioning. */
  Commissioning: 'Commissioning script',
  /** The script runs during hardware testing. */
  Testing: 'Testing script',
  /** Runs before a machine is released (MAAS 3.5 or newer). */
  Release: 'Release script',
  /** The script runs during deployment (MAAS 3.8 or newer). */
  Deployment: 'Deployment script',
} as const;
export type ScriptType = (typeof ScriptType)[keyof typeof ScriptType];

/** A `ScriptType` as an argument: either its display name or its name in the API. */
export type ScriptTypeName =
  | ScriptType
  | 'commissioning'
  | 'testing'
  | 'release'
  | 'deployment';

/** A commissioning script in the legacy format used before MAAS 2.3. */
export interface CommissioningScript {
  /** The name of the commissioning script. */
  name: string;
  /** The script content, base64-encoded. */
  content: string;
  /** A deprecation notice that names the API to use instead. */
  deprecated: string;
  /** The API path of the commissioning script, without a trailing slash. */
  resource_uri: string;
}

/** Optional settings for a new script. Metadata embedded in the script's header takes precedence. */
export interface CreateScript {
  /** The display title of the script. */
  title?: string | undefined;
  /** A description of the script. */
  description?: string | undefined;
  /** Tags that can be used to select the script. */
  tags?: Many<string> | undefined;
  /** The phase in which the script runs. */
  kind?: ScriptTypeName | undefined;
  /** The hardware category that the script applies to. */
  hardware_type?: HardwareTypeName | undefined;
  /** Whether the script can run in parallel with other scripts. */
  parallel?: ScriptParallelName | undefined;
  /** The script's time limit, in seconds. */
  time_limit?: number | undefined;
  /** Whether the script destroys data on the machine. */
  destructive?: boolean | undefined;
  /** A comment on this revision of the script. */
  comment?: string | undefined;
  /** The hardware that the script applies to, as modalias strings or PCI or USB IDs. */
  for_hardware?: Many<string> | undefined;
  /** Whether the script may reboot the machine. */
  may_reboot?: boolean | undefined;
  /** Whether commissioning runs again after the script. */
  recommission?: boolean | undefined;
  /** Whether the machine's network configuration is applied before the script runs. */
  apply_configured_networking?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A script that MAAS runs on machines, for example during commissioning or testing. */
export interface Script {
  /** The ID of the script. */
  id: number;
  /** The unique name of the script. */
  name: string;
  /** The display title of the script. */
  title: string;
  /** A description of the script. */
  description: string;
  /** The phase in which the script runs. */
  kind: ScriptType;
  /** The display name of the script's type (`kind`). */
  type_name: string;
  /** The hardware category that the script applies to. */
  hardware_type: HardwareType;
  /** The display name of the hardware category (`hardware_type`). */
  hardware_type_name: string;
  /** Tags that can be used to select the script. */
  tags: string[];
  /** Whether the script can run in parallel with other scripts. */
  parallel: ScriptParallel;
  /** The display name of `parallel`, which says whether the script can run alongside other scripts. */
  parallel_name: string;
  /** The definitions of the results that the script reports, keyed by name. */
  results: unknown;
  /** The parameters that the script accepts, keyed by name. */
  parameters: Record<string, unknown>;
  /** The packages to install before the script runs, keyed by package source. */
  packages: Record<string, unknown>;
  /** The script's time limit, as `H:MM:SS`. */
  timeout: string;
  /** Whether the script destroys data on the machine. */
  destructive: boolean;
  /** Whether the script is built into MAAS. */
  default: boolean;
  /** The hardware that the script applies to, as modalias strings or PCI or USB IDs. */
  for_hardware: string[];
  /** Whether the script may reboot the machine. */
  may_reboot: boolean;
  /** Whether commissioning runs again after the script. */
  recommission: boolean;
  /** Whether the machine's network configuration is applied before the script runs. */
  apply_configured_networking: boolean;
  /** The revisions of the script, newest first. */
  history: ScriptRevision[];
  /** The API path of the script, without a trailing slash. */
  resource_uri: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: ScriptType;
}

/** A filter for listing scripts. */
export interface ScriptFilter {
  /** Only scripts that run in this phase. */
  kind?: ScriptTypeName;
  /** Only scripts for this hardware category. */
  hardware_type?: HardwareTypeName;
  /** Whether to include the script content. */
  include_script?: boolean;
  /** Only scripts with these names or tags. */
  filters?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A revision of a script's content. */
export interface ScriptRevision {
  /** The ID of this revision of the script. */
  id: number;
  /** The comment on this revision of the script. */
  comment: string | null;
  /** When this revision of the script was created. */
  created: string | null;
  /** The script content of this revision, base64-encoded. MAAS returns the content only if you set `include_script`. */
  data: string | null;
}

/** The fields to update on a script. */
export interface UpdateScript {
  /** The new content. The previous content stays in the revision history. */
  script?: string | undefined;
  /** The display title of the script. */
  title?: string | undefined;
  /** A description of the script. */
  description?: string | undefined;
  /** Tags that can be used to select the script. */
  tags?: Many<string> | undefined;
  /** The phase in which the script runs. */
  kind?: ScriptTypeName | undefined;
  /** The hardware category that the script applies to. */
  hardware_type?: HardwareTypeName | undefined;
  /** Whether the script can run in parallel with other scripts. */
  parallel?: ScriptParallelName | undefined;
  /** The script's time limit, in seconds. */
  time_limit?: number | undefined;
  /** Whether the script destroys data on the machine. */
  destructive?: boolean | undefined;
  /** A comment on the new revision of the script. */
  comment?: string | undefined;
  /** The hardware that the script applies to, as modalias strings or PCI or USB IDs. */
  for_hardware?: Many<string> | undefined;
  /** Whether the script may reboot the machine. */
  may_reboot?: boolean | undefined;
  /** Whether commissioning runs again after the script. */
  recommission?: boolean | undefined;
  /** Whether the machine's network configuration is applied before the script runs. */
  apply_configured_networking?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages commissioning scripts through the legacy API from before MAAS 2.3. Use `Scripts` instead. */
export class CommissioningScripts extends Calls {
  /**
   * Lists the names of all commissioning scripts. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<string[]> {
    return this._value('CommissioningScripts.list', {}, {}, call);
  }

  /**
   * Gets the content of a commissioning script. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such commissioning script.
   */
  async get(script: string | Pick<Script, 'name'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('CommissioningScripts.get', { script }, {}, call);
  }

  /**
   * Creates a commissioning script. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async create(name: string, content: string | Uint8Array, call?: CallOptions): Promise<CommissioningScript> {
    return this._value('CommissioningScripts.create', { name, content }, {}, call);
  }

  /**
   * Replaces the content of a commissioning script. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such commissioning script.
   */
  async update(script: string | Pick<Script, 'name'>, content: string | Uint8Array, call?: CallOptions): Promise<void> {
    await this._value('CommissioningScripts.update', { script, content }, {}, call);
  }

  /**
   * Deletes a commissioning script. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such commissioning script.
   */
  async delete(script: string | Pick<Script, 'name'>, call?: CallOptions): Promise<boolean> {
    return this._value('CommissioningScripts.delete', { script }, {}, call);
  }
}

/** Manages the scripts that run during commissioning, testing and release. */
export class Scripts extends Calls {
  /**
   * Lists the scripts that match the filter.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<ScriptFilter> & CallOptions, call?: CallOptions): Promise<List<Script>> {
    return this._list('Scripts.list', {}, definite(filter), call);
  }

  /**
   * Gets a script. Set `include_script` to include the content of its revisions.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async get(
    script: string | Pick<Script, 'name'>,
    options?: AnyCase<{ include_script?: boolean | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<Script> {
    return this._value('Scripts.get', { script }, options, call);
  }

  /**
   * Creates a script with the content `script`. If its embedded metadata has a name, omit `name`, or leave it empty
   * in Rust. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the name is in use or the content is not a valid script.
   */
  create(given: (AnyCase<{ name?: string | undefined; script: string }> & AnyCase<CreateScript> & CallOptions)): Promise<Script>;
  create(name: string | undefined, script: string, options?: AnyCase<CreateScript> & CallOptions, call?: CallOptions): Promise<Script>;
  async create(
    name: string | undefined | (AnyCase<{ name?: string | undefined; script: string }> & AnyCase<CreateScript> & CallOptions),
    script?: string,
    options?: AnyCase<CreateScript> & CallOptions,
    call?: CallOptions,
  ): Promise<Script> {
    return this._value('Scripts.create', named({ name, script }, 1), options, call);
  }

  /**
   * Updates a script. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async update(name: string | Pick<Script, 'name'>, options?: AnyCase<UpdateScript> & CallOptions, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.update', { name }, options, call);
  }

  /**
   * Deletes a script. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the script is built into MAAS.
   */
  async delete(script: string | Pick<Script, 'name'>, call?: CallOptions): Promise<boolean> {
    return this._value('Scripts.delete', { script }, {}, call);
  }

  /**
   * Downloads the content of a script or of one of its revisions.
   *
   * `revision` selects an earlier revision.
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
   * Reverts a script to an earlier revision. `to` is a revision ID, or a negative number of steps such as `-1`.
   * Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async revert(script: string | Pick<Script, 'name'>, to: number | string | Pick<ScriptRevision, 'id'>, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.revert', { script, to }, {}, call);
  }

  /**
   * Adds a tag to a script. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async addTag(script: string | Pick<Script, 'name'>, tag: string, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.add_tag', { script, tag }, {}, call);
  }

  /**
   * Removes a tag from a script. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such script.
   */
  async removeTag(script: string | Pick<Script, 'name'>, tag: string, call?: CallOptions): Promise<Script> {
    return this._value('Scripts.remove_tag', { script, tag }, {}, call);
  }
}
