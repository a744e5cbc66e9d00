// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type WaitOptions, definite, named } from '../calls.js';
import type { UploadOptions } from './upload.js';

/**
 * Where an image came from.
 *
 * Newer servers may send others.
 */
export const BootResourceType = {
  /** A boot source. */
  Synced: 'Synced',
  /** A user. */
  Uploaded: 'Uploaded',
} as const;
export type BootResourceType = (typeof BootResourceType)[keyof typeof BootResourceType];

/** An image that machines are installed with. */
export interface BootResource {
  /** The number. */
  id: number;
  /** Where it came from. */
  kind: BootResourceType;
  /** The name: operating system and release (`ubuntu/jammy`), or that of an uploaded image without `custom/`. */
  name: string;
  /** The architecture with the kind of hardware, e.g. `amd64/ga-22.04`. */
  architecture: string;
  /** The title. */
  title: string;
  /** The kinds of hardware that it supports, separated by commas. */
  subarches: string;
  /** The platform. */
  platform: string | null;
  /** The platforms that it supports, separated by commas. */
  supported_platforms: string | null;
  /** The image whose kernel an uploaded one uses. */
  base_image: string | null;
  /** When it was last used. */
  last_deployed: string | null;
  /** Its versions; not in lists. */
  sets: Record<string, BootResourceSet>;
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: BootResourceType;
}

/** A file of an image. */
export interface BootResourceFile {
  /** The name. */
  filename: string;
  /** What it is, e.g. `squashfs`, `boot-kernel`, `root-tgz`. */
  filetype: string;
  /** The SHA-256 of its content, in hexadecimal digits. */
  sha256: string;
  /** The name under which the server keeps it. */
  filename_on_disk: string | null;
  /** The size, in bytes. */
  size: number;
  /** Whether all of it is there. */
  complete: boolean;
  /** How much of it is there, in percent; `null` if all of it is. */
  progress: number | null;
  /** Where its next part goes; `null` if all of it is there. */
  upload_uri: string | null;
}

/** Which images to list. */
export interface BootResourceFilter {
  /** `synced` or `uploaded`. */
  kind?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A version of an image. */
export interface BootResourceSet {
  /** The version: the day on which it came. */
  version: string;
  /** The label, e.g. `stable`. */
  label: string;
  /** The size of all files, in bytes. */
  size: number;
  /** Whether all of it is there. */
  complete: boolean;
  /** How much of it is there, in percent; `null` if all of it is. */
  progress: number | null;
  /** The files, by name. */
  files: Record<string, BootResourceFile>;
}

/** Beside its name and architecture, what a new image has. */
export interface CreateBootResource {
  /** The title. */
  title?: string | undefined;
  /** `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz` or `ddraw`. */
  filetype?: string | undefined;
  /** The image whose kernel it uses, e.g. `ubuntu/jammy`. */
  base_image?: string | undefined;
  /** The SHA-256 of the content, in hexadecimal digits. */
  sha256?: string | undefined;
  /** The size of the content, in bytes. */
  size?: number | undefined;
  /**
   * The content itself, if it has at most 10 MiB. Else it is sent in parts, as `upload` does. Only versions up to
   * 3.7 know it.
   */
  content?: string | Uint8Array | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Images that machines are installed with. */
export class BootResources extends Calls {
  /**
   * The images that the filter lets through.
   *
   * @throws Those of any call.
   */
  async list(filter?: BootResourceFilter & CallOptions, call?: CallOptions): Promise<List<BootResource>> {
    return this._list('BootResources.list', {}, definite(filter), call);
  }

  /**
   * One image with its files.
   *
   * @throws `NOT_FOUND` if there is no such boot resource.
   */
  async get(boot_resource: number | Pick<BootResource, 'id'>, call?: CallOptions): Promise<BootResource> {
    return this._value('BootResources.get', { boot_resource }, {}, call);
  }

  /**
   * Adds an image of the user's own, e.g. `custom/golden`. Needs an administrator.
   *
   * @throws `BAD_REQUEST` names the refused fields.
   */
  create(given: ({ name: string; architecture: string } & CreateBootResource & CallOptions)): Promise<BootResource>;
  create(name: string, architecture: string, options?: CreateBootResource & CallOptions, call?: CallOptions): Promise<BootResource>;
  async create(
    name: string | ({ name: string; architecture: string } & CreateBootResource & CallOptions),
    architecture?: string,
    options?: CreateBootResource & CallOptions,
    call?: CallOptions,
  ): Promise<BootResource> {
    return this._value('BootResources.create', named({ name, architecture }), options, call);
  }

  /**
   * Appends a part of at most 10 MiB to a file of an image. Parts carry no place: each is sent once, in order. Needs
   * an administrator.
   *
   * @throws `BAD_REQUEST` if the file is complete, or its hash is another one.
   */
  async uploadPart(
    boot_resource: number | Pick<BootResource, 'id'>,
    file: number,
    content: string | Uint8Array,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BootResources.upload_part', { boot_resource, file, content }, {}, call);
  }

  /**
   * Deletes an image. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot resource.
   */
  async delete(boot_resource: number | Pick<BootResource, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BootResources.delete', { boot_resource }, {}, call);
  }

  /**
   * Begins to get images from the boot sources. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async startImport(call?: CallOptions): Promise<void> {
    await this._value('BootResources.start_import', {}, {}, call);
  }

  /**
   * Stops the import of images. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async stopImport(call?: CallOptions): Promise<void> {
    await this._value('BootResources.stop_import', {}, {}, call);
  }

  /**
   * Whether images are being imported.
   *
   * @throws Those of any call.
   */
  async isImporting(call?: CallOptions): Promise<boolean> {
    return this._value('BootResources.is_importing', {}, {}, call);
  }

  /**
   * Uploads an image from a file, e.g. `custom/golden` for `amd64/generic`. An upload that was broken off is gone on
   * with; an image that is there already with this content is answered as it is. Needs an administrator.
   *
   * @throws `INVALID_INPUT` if the file cannot be read, `BAD_REQUEST` if the server refuses name, architecture or
   * type.
   */
  upload(given: ({ name: string; architecture: string; path: string } & UploadOptions & CallOptions)): Promise<BootResource>;
  upload(name: string, architecture: string, path: string, options?: UploadOptions & CallOptions, call?: CallOptions): Promise<BootResource>;
  async upload(
    name: string | ({ name: string; architecture: string; path: string } & UploadOptions & CallOptions),
    architecture?: string,
    path?: string,
    options?: UploadOptions & CallOptions,
    call?: CallOptions,
  ): Promise<BootResource> {
    return this._value('BootResources.upload', named({ name, architecture, path }), options, call);
  }

  /**
   * Waits until the import of images has ended.
   *
   * @throws `TIMEOUT`, `CANCELLED`.
   */
  async waitImported(wait?: WaitOptions): Promise<void> {
    await this._wait('BootResources.wait_imported', {}, {}, wait);
  }
}
