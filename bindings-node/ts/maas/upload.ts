// Made by `make generate` from the definitions in maas-client.

/** Optional settings for uploading a custom image. */
export interface UploadOptions {
  /** The display title of the image. */
  title?: string | undefined;
  /**
   * The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz`
   * or `ddraw`.
   */
  filetype?: string | undefined;
  /** The base image that provides the kernel, such as `ubuntu/jammy`. Requires version 3.1 or later. */
  base_image?: string | undefined;
  /** The expected SHA-256 checksum, in hexadecimal. An image with another checksum is not uploaded. */
  sha256?: string | undefined;
  /**
   * Keep the earlier versions of an image of this name, so that it stays usable if the upload is interrupted. They
   * use disk space until you delete the image. With `false`, MAAS deletes them before the upload. Default: `true`.
   */
  keep_old?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
