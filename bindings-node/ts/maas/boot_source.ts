// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';

/** A boot source: a mirror that MAAS imports OS images from. */
export interface BootSource {
  /** The ID of the boot source. */
  id: number;
  /** The name of the boot source. Empty before MAAS 3.8. */
  name: string;
  /** The URL of the image mirror. */
  url: string;
  /** The priority that decides which boot source MAAS tries first. Not set before MAAS 3.8. */
  priority: number | null;
  /** Whether MAAS imports images from this source. Not set before MAAS 3.8. */
  enabled: boolean | null;
  /** The path, on the region controller, of the GPG keyring that verifies the images. */
  keyring_filename: string;
  /** The GPG keyring that verifies the images, base64-encoded. */
  keyring_data: string;
  /** Whether MAAS skips verifying image signatures. Not set before MAAS 3.8. */
  skip_keyring_verification: boolean | null;
  /** When the boot source was created. */
  created: string | null;
  /** When the boot source was last modified. */
  updated: string | null;
  /** The API path of the boot source. */
  resource_uri: string;
}

/** A selection of images that MAAS imports from a boot source. */
export interface BootSourceSelection {
  /** The ID of the image selection. */
  id: number;
  /** The ID of the boot source. */
  boot_source_id: number;
  /** The operating system, such as `ubuntu`. */
  os: string;
  /** The OS release, such as `jammy`. */
  release: string;
  /** The architectures to import, such as `amd64`. `*` means all. */
  arches: string[];
  /** The subarchitectures to import, such as `ga-22.04`. `*` means all. */
  subarches: string[];
  /** The image labels to import, such as `stable`. `*` means all. */
  labels: string[];
  /** The API path of the selection. */
  resource_uri: string;
}

/** Settings for a new boot source. Provide the GPG keyring either as a file path or as data. */
export interface CreateBootSource {
  /** The path, on the region controller, of the GPG keyring that verifies the images. */
  keyring_filename?: string | undefined;
  /** The contents of the GPG keyring that verifies the images. */
  keyring_data?: string | Uint8Array | undefined;
  /** The name of the boot source. Requires version 3.8 or later. */
  name?: string | undefined;
  /** The priority that decides which boot source MAAS tries first. Requires version 3.8 or later. */
  priority?: number | undefined;
  /** Whether MAAS imports images from this source. Requires version 3.8 or later. */
  enabled?: boolean | undefined;
  /** Whether to skip verifying image signatures. Requires version 3.8 or later. */
  skip_keyring_verification?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The images to import from a boot source. */
export interface SelectionOptions {
  /** The operating system, such as `ubuntu`. */
  os?: string | undefined;
  /** The OS release, such as `jammy`. */
  release?: string | undefined;
  /** The architectures to import. Default: all. */
  arches?: Many<string> | undefined;
  /** The subarchitectures to import. Default: all. */
  subarches?: Many<string> | undefined;
  /** The image labels to import. Default: all. */
  labels?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a boot source. */
export interface UpdateBootSource {
  /** The URL of the image mirror. */
  url?: string | undefined;
  /** The path, on the region controller, of the GPG keyring that verifies the images. */
  keyring_filename?: string | undefined;
  /** The contents of the GPG keyring that verifies the images. */
  keyring_data?: string | Uint8Array | undefined;
  /** The name of the boot source. Requires version 3.8 or later. */
  name?: string | undefined;
  /** The priority that decides which boot source MAAS tries first. Requires version 3.8 or later. */
  priority?: number | undefined;
  /** Whether MAAS imports images from this source. Requires version 3.8 or later. */
  enabled?: boolean | undefined;
  /** Whether to skip verifying image signatures. Requires version 3.8 or later. */
  skip_keyring_verification?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages which images MAAS imports from a boot source. */
export class BootSourceSelections extends Calls {
  /** The boot source. */
  declare readonly boot_source: number;

  /** Alias of `boot_source`. */
  get bootSource(): number {
    return this.boot_source;
  }

  /**
   * Lists the image selections of the boot source. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async list(call?: CallOptions): Promise<List<BootSourceSelection>> {
    return this._list('BootSourceSelections.list', {}, {}, call);
  }

  /**
   * Gets an image selection of the boot source. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async get(selection: number | Pick<BootSourceSelection, 'id'>, call?: CallOptions): Promise<BootSourceSelection> {
    return this._value('BootSourceSelections.get', { selection }, {}, call);
  }

  /**
   * Selects images to import. Call `boot_resources().start_import()` to download them. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the boot source does not offer these images.
   */
  async create(options?: SelectionOptions & CallOptions, call?: CallOptions): Promise<BootSourceSelection> {
    return this._value('BootSourceSelections.create', {}, options, call);
  }

  /**
   * Updates an image selection of the boot source. Requires an administrator.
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
   * Deletes a selection. The next import removes its images. Returns whether the selection existed. Requires an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source selection.
   */
  async delete(selection: number | Pick<BootSourceSelection, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BootSourceSelections.delete', { selection }, {}, call);
  }
}

/** Manages boot sources, the mirrors that MAAS imports images from. */
export class BootSources extends Calls {
  /**
   * Lists all boot sources. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<BootSource>> {
    return this._list('BootSources.list', {}, {}, call);
  }

  /**
   * Gets a boot source. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source.
   */
  async get(boot_source: number | Pick<BootSource, 'id'>, call?: CallOptions): Promise<BootSource> {
    return this._value('BootSources.get', { boot_source }, {}, call);
  }

  /**
   * Adds a boot source from which MAAS imports images. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  create(
    url: string | (AnyCase<{ url: string }> & AnyCase<CreateBootSource> & CallOptions),
    options?: AnyCase<CreateBootSource> & CallOptions,
    call?: CallOptions,
  ): Promise<BootSource>;
  create(url: string, options?: AnyCase<CreateBootSource> & CallOptions, call?: CallOptions): Promise<BootSource>;
  async create(
    url: string | (AnyCase<{ url: string }> & AnyCase<CreateBootSource> & CallOptions),
    options?: AnyCase<CreateBootSource> & CallOptions,
    call?: CallOptions,
  ): Promise<BootSource> {
    return this._value('BootSources.create', named({ url }), options, call);
  }

  /**
   * Updates a boot source. Requires admin permissions.
   *
   * @throws `NOT_FOUND` if the boot source does not exist. `SERVER_ERROR` if you set a keyring file on a source that
   * has stored keyring data; recreate the source instead.
   */
  async update(
    boot_source: number | Pick<BootSource, 'id'>,
    options?: AnyCase<UpdateBootSource> & CallOptions,
    call?: CallOptions,
  ): Promise<BootSource> {
    return this._value('BootSources.update', { boot_source }, options, call);
  }

  /**
   * Deletes a boot source. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot source.
   */
  async delete(boot_source: number | Pick<BootSource, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BootSources.delete', { boot_source }, {}, call);
  }
}
