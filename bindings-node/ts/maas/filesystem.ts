// Made by `make generate` from the definitions in maas-client.

/** A filesystem on a block device or partition, or a special filesystem such as `tmpfs`. */
export interface Filesystem {
  /** The filesystem type, such as `ext4`, `fat32`, `lvm-pv` or `tmpfs`. */
  fstype: string;
  /** The filesystem label. */
  label: string | null;
  /** The UUID of the filesystem. */
  uuid: string | null;
  /** The path at which the filesystem is mounted. */
  mount_point: string | null;
  /** The mount options, as in `/etc/fstab`. */
  mount_options: string | null;
}

/** Options for formatting a block device or partition. */
export interface FormatOptions {
  /** The UUID of the filesystem. Default: a generated UUID. */
  uuid?: string | undefined;
  /** The filesystem label. */
  label?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
