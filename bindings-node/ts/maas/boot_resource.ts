// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type WaitOptions, definite, named } from '../calls.js';
import type { UploadOptions } from './upload.js';

/**
 * The origin of a boot image.
 *
 * A newer server may return other values.
 */
export const BootResourceType = {
  /** MAAS synced the image from a boot source. */
  Synced: 'Synced',
  /** A user uploaded the image. */
  Uploaded: 'Uploaded',
} as const;
export type BootResourceType = (typeof BootResourceType)[keyof typeof BootResourceType];

/** A boot resource: an OS image that MAAS can deploy. */
export interface BootResource {
  /** The ID of the boot image. */
  id: number;
  /** Whether the image was synced from a boot source or uploaded. */
  kind: BootResourceType;
  /**
   * The image name as OS and release, such as `ubuntu/jammy`. Uploaded images are listed without the `custom/`
   * prefix.
   */
  name: string;
  /** The architecture and subarchitecture, such as `amd64/ga-22.04`. */
  architecture: string;
  /** The display title of the image. */
  title: string;
  /** The subarchitectures that the image supports, separated by commas. */
  subarches: string;
  /** The hardware platform that the image is built for. */
  platform: string | null;
  /** The hardware platforms that the image supports, separated by commas. */
  supported_platforms: string | null;
  /** For an uploaded image, the base image that provides its kernel. */
  base_image: string | null;
  /** When the image was last deployed. */
  last_deployed: string | null;
  /** The versions of the image. Not included in list results. */
  sets: Record<string, BootResourceSet>;
  /** The API path of the image. */
  resource_uri: string;
  /** The name to pass as `distro_series`, such as `ubuntu/jammy` or `custom/golden`. This property is not enumerable. */
  readonly deployed_as: string;
  /** The OS and the release that deploy this image, such as `ubuntu` and `jammy`. This property is not enumerable. */
  readonly system_and_release: string[];
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: BootResourceType;
}

/** A file that is part of a boot image. */
export interface BootResourceFile {
  /** The name of this file of the boot image. */
  filename: string;
  /** The file type, such as `squashfs`, `boot-kernel` or `root-tgz`. */
  filetype: string;
  /** The SHA-256 checksum of the file, in hexadecimal. */
  sha256: string;
  /** The name under which MAAS stores the file on disk. */
  filename_on_disk: string | null;
  /** The size of the file, in bytes. */
  size: number;
  /** Whether MAAS has received the whole file. */
  complete: boolean;
  /** The transfer progress, in percent. `null` once the file is complete. */
  progress: number | null;
  /** The URI to upload the next chunk to. `null` once the file is complete. */
  upload_uri: string | null;
}

/** A filter for listing boot images. */
export interface BootResourceFilter {
  /** Only images of this type: `synced` or `uploaded`. */
  kind?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** One version of a boot image, with its files. */
export interface BootResourceSet {
  /** The version of the image, which is a date. */
  version: string;
  /** The label of this image version, such as `stable`. */
  label: string;
  /** The size of all files, in bytes. */
  size: number;
  /** Whether MAAS has received all files of this image version. */
  complete: boolean;
  /** The transfer progress, in percent. `null` once all files are complete. */
  progress: number | null;
  /** The files of this image version, keyed by name. */
  files: Record<string, BootResourceFile>;
}

/** Optional settings for a new image. */
export interface CreateBootResource {
  /** The display title of the image. */
  title?: string | undefined;
  /**
   * The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz`
   * or `ddraw`.
   */
  filetype?: string | undefined;
  /** The base image that provides the kernel, such as `ubuntu/jammy`. Requires version 3.1 or later. */
  base_image?: string | undefined;
  /** The SHA-256 checksum of the image, in hexadecimal. */
  sha256?: string | undefined;
  /** The size of the image, in bytes. */
  size?: number | undefined;
  /** The image content, up to 10 MiB. Use `upload` to send a larger image in chunks. Supported up to version 3.7. */
  content?: string | Uint8Array | undefined;
  /** Keep the earlier versions of an image of this name. Default: `false`, so MAAS deletes them at once. */
  keep_old?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages boot resources, the OS images that MAAS deploys. */
export class BootResources extends Calls {
  /**
   * Lists the images that match the filter.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: BootResourceFilter & CallOptions, call?: CallOptions): Promise<List<BootResource>> {
    return this._list('BootResources.list', {}, definite(filter), call);
  }

  /**
   * Gets a boot image, including its files.
   *
   * @throws `NOT_FOUND` if there is no such boot resource.
   */
  async get(boot_resource: number | Pick<BootResource, 'id'>, call?: CallOptions): Promise<BootResource> {
    return this._value('BootResources.get', { boot_resource }, {}, call);
  }

  /**
   * Creates a custom image, such as `custom/golden`. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if a field is invalid. The error names the field.
   */
  create(given: (AnyCase<{ name: string; architecture: string }> & AnyCase<CreateBootResource> & CallOptions)): Promise<BootResource>;
  create(name: string, architecture: string, options?: AnyCase<CreateBootResource> & CallOptions, call?: CallOptions): Promise<BootResource>;
  async create(
    name: string | (AnyCase<{ name: string; architecture: string }> & AnyCase<CreateBootResource> & CallOptions),
    architecture?: string,
    options?: AnyCase<CreateBootResource> & CallOptions,
    call?: CallOptions,
  ): Promise<BootResource> {
    return this._value('BootResources.create', named({ name, architecture }), options, call);
  }

  /**
   * Appends a chunk of at most 10 MiB to an image file. Chunks have no offset, so send each chunk exactly once and
   * in order. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the file is already complete or its checksum does not match.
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
   * Deletes an image. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such boot resource.
   */
  async delete(boot_resource: number | Pick<BootResource, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BootResources.delete', { boot_resource }, {}, call);
  }

  /**
   * Starts importing images from the boot sources. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async startImport(call?: CallOptions): Promise<void> {
    await this._value('BootResources.start_import', {}, {}, call);
  }

  /**
   * Stops the image import that is in progress. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async stopImport(call?: CallOptions): Promise<void> {
    await this._value('BootResources.stop_import', {}, {}, call);
  }

  /**
   * Checks whether an image import is in progress.
   *
   * @throws The errors that any API call can return.
   */
  async isImporting(call?: CallOptions): Promise<boolean> {
    return this._value('BootResources.is_importing', {}, {}, call);
  }

  /**
   * Uploads a custom image from a file. Requires admin permissions.
   *
   * For example, use the name `custom/golden` and the architecture `amd64/generic`. An interrupted upload is
   * resumed. If MAAS already has the image with the same content, that image is returned unchanged. Other content
   * becomes a new version of the image. The call returns once every region controller has a complete copy.
   *
   * @throws `INVALID_INPUT` if the file cannot be read. `BAD_REQUEST` if MAAS rejects the name, architecture or file
   * type.
   */
  upload(given: (AnyCase<{ name: string; architecture: string; path: string }> & AnyCase<UploadOptions> & CallOptions)): Promise<BootResource>;
  upload(
    name: string,
    architecture: string,
    path: string,
    options?: AnyCase<UploadOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<BootResource>;
  async upload(
    name: string | (AnyCase<{ name: string; architecture: string; path: string }> & AnyCase<UploadOptions> & CallOptions),
    architecture?: string,
    path?: string,
    options?: AnyCase<UploadOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<BootResource> {
    return this._value('BootResources.upload', named({ name, architecture, path }), options, call);
  }

  /**
   * Waits until the image import has finished. MAAS begins an import only after it has responded to the request, so
   * the wait lasts up to ten seconds even if no import runs.
   *
   * @throws `TIMEOUT` if the wait times out. `CANCELLED` if it is cancelled.
   */
  async waitImported(wait?: WaitOptions): Promise<void> {
    await this._wait('BootResources.wait_imported', {}, {}, wait);
  }
}
