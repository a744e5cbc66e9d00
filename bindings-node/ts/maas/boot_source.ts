// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';

/** An address from which MAAS gets images. */
export interface BootSource {
  /** The number. */
  id: number;
  /** The name; empty before MAAS 3.8. */
  name: string;
  /** The address. */
  url: string;
  /** Which source is asked first; none before MAAS 3.8. */
  priority: number | null;
  /** Whether images are got from it; nothing is said before MAAS 3.8. */
  enabled: boolean | null;
  /** The file on the region controller with the key that signs the images. */
  keyring_filename: string;
  /** That key itself, in base64. */
  keyring_data: string;
  /** Whether images are taken unsigned; nothing is said before MAAS 3.8. */
  skip_keyring_verification: boolean | null;
  /** When it was added. */
  created: string | null;
  /** When it last changed. */
  updated: string | null;
  /** Its path on the server. */
  resource_uri: string;
}

/** Images that MAAS gets from a source. */
export interface BootSourceSelection {
  /** The number. */
  id: number;
  /** The source's number. */
  boot_source_id: number;
  /** The operating system, e.g. `ubuntu`. */
  os: string;
  /** The release, e.g. `jammy`. */
  release: string;
  /** The architectures, e.g. `amd64`; `*` for all. */
  arches: string[];
  /** The kinds of hardware, e.g. `ga-22.04`; `*` for all. */
  subarches: string[];
  /** The labels, e.g. `stable`; `*` for all. */
  labels: string[];
  /** Its path on the server. */
  resource_uri: string;
}

/** Beside its address, what a new source has: the key that signs the images, as a file or itself. */
export interface CreateBootSource {
  /** The file on the region controller. */
  keyring_filename?: string | undefined;
  /** The key itself. */
  keyring_data?: string | Uint8Array | undefined;
  /** The name. Needs version 3.8 or newer. */
  name?: string | undefined;
  /** Which source is asked first. Needs version 3.8 or newer. */
  priority?: number | undefined;
  /** Whether images are got from it. Needs version 3.8 or newer. */
  enabled?: boolean | undefined;
  /** Whether images are taken unsigned. Needs version 3.8 or newer. */
  skip_keyring_verification?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which images to get. */
export interface SelectionOptions {
  /** The operating system, e.g. `ubuntu`. */
  os?: string | undefined;
  /** The release, e.g. `jammy`. */
  release?: string | undefined;
  /** The architectures. Default: all. */
  arches?: Many<string> | undefined;
  /** The kinds of hardware. Default: all. */
  subarches?: Many<string> | undefined;
  /** The labels. Default: all. */
  labels?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a source. */
export interface UpdateBootSource {
  /** The address. */
  url?: string | undefined;
  /** The file on the region controller with the key that signs the images. */
  keyring_filename?: string | undefined;
  /** That key itself. */
  keyring_data?: string | Uint8Array | undefined;
  /** The name. Needs version 3.8 or newer. */
  name?: string | undefined;
  /** Which source is asked first. Needs version 3.8 or newer. */
  priority?: number | undefined;
  /** Whether images are got from it. Needs version 3.8 or newer. */
  enabled?: boolean | undefined;
  /** Whether images are taken unsigned. Needs version 3.8 or newer. */
  skip_keyring_verification?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which images MAAS gets from a source. */
export class BootSourceSelections extends Calls {
  /** The boot source. */
  declare readonly boot_source: number;

  /** The same as `boot_source`. */
  get bootSource(): number {
    return this.boot_source;
  }

  /**
   * All selections of the source. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async list(call?: CallOptions): Promise<List<BootSourceSelection>> {
    return this._list('BootSourceSelections.list', {}, {}, call);
  }

  /**
   * One selection. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async get(selection: number | Pick<BootSourceSelection, 'id'>, call?: CallOptions): Promise<BootSourceSelection> {
    return this._value('BootSourceSelections.get', { selection }, {}, call);
  }

  /**
   * Selects images; `boot_resources().start_import()` gets them. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the source does not have them.
   */
  async create(options?: SelectionOptions & CallOptions, call?: CallOptions): Promise<BootSourceSelection> {
    return this._value('BootSourceSelections.create', {}, options, call);
  }

  /**
   * Changes a selection. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async update(
    selection: number | Pick<BootSourceSelection, 'id'>,
    options?: SelectionOptions & CallOptions,
    call?: CallOptions,
  ): Promise<BootSourceSelection> {
    return this._value('BootSourceSelections.update', { selection }, options, call);
  }

  /**
   * Deletes a selection; its images go with the next import. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async delete(selection: number | Pick<BootSourceSelection, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BootSourceSelections.delete', { selection }, {}, call);
  }
}

/** Where MAAS gets images. */
export class BootSources extends Calls {
  /**
   * All sources. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<BootSource>> {
    return this._list('BootSources.list', {}, {}, call);
  }

  /**
   * One source. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source.
   */
  async get(boot_source: number | Pick<BootSource, 'id'>, call?: CallOptions): Promise<BootSource> {
    return this._value('BootSources.get', { boot_source }, {}, call);
  }

  /**
   * Adds a source. Needs an administrator.
   *
   * @throws Those of any call.
   */
  create(
    url: string | ({ url: string } & CreateBootSource & CallOptions),
    options?: CreateBootSource & CallOptions,
    call?: CallOptions,
  ): Promise<BootSource>;
  create(url: string, options?: CreateBootSource & CallOptions, call?: CallOptions): Promise<BootSource>;
  async create(
    url: string | ({ url: string } & CreateBootSource & CallOptions),
    options?: CreateBootSource & CallOptions,
    call?: CallOptions,
  ): Promise<BootSource> {
    return this._value('BootSources.create', named({ url }), options, call);
  }

  /**
   * Changes a source. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such source, `SERVER_ERROR` for a file in the place of a key that MAAS has
   * itself: add the source anew.
   */
  async update(boot_source: number | Pick<BootSource, 'id'>, options?: UpdateBootSource & CallOptions, call?: CallOptions): Promise<BootSource> {
    return this._value('BootSources.update', { boot_source }, options, call);
  }

  /**
   * Deletes a source. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source.
   */
  async delete(boot_source: number | Pick<BootSource, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BootSources.delete', { boot_source }, {}, call);
  }
}
