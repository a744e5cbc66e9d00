// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List } from '../calls.js';
import type { Filesystem, FormatOptions } from './filesystem.js';

/** Optional settings for a new partition. */
export interface CreatePartition {
  /** The partition size, in bytes. Default: the remaining space on the device. */
  size?: number | undefined;
  /** The UUID of the partition. Default: a generated UUID. */
  uuid?: string | undefined;
  /** Whether the partition has the boot flag. */
  bootable?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A partition of a block device. */
export interface Partition {
  /** The ID of the partition. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The ID of the block device that contains the partition. */
  device_id: number;
  /** The type of storage device, which is always `partition`. */
  kind: string;
  /** The UUID of the partition. */
  uuid: string | null;
  /** The path of the partition under `/dev`. */
  path: string;
  /** The size of the partition, in bytes. */
  size: number;
  /** Whether the partition has the boot flag. */
  bootable: boolean;
  /** The filesystem on the partition. */
  filesystem: Filesystem | null;
  /** A human-readable summary of what the partition is used for. */
  used_for: string;
  /** The tags of the partition. */
  tags: string[];
  /** `true` if the call that returned this partition changed nothing because it was already in the requested state. */
  unchanged: boolean;
  /** The API path of the partition, without a trailing slash. */
  resource_uri: string;
  /** The partition's number in its device path, such as 2 for `sda-part2`. This property is not enumerable. */
  readonly number: number | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** Manages the partitions of a block device. The machine must be Ready or Allocated to change them. */
export class Partitions extends Calls {
  /** The system id. */
  declare readonly system_id: string;
  /** The device. */
  declare readonly device: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all partitions of the device.
   *
   * @throws `NOT_FOUND` if the device does not exist.
   */
  async list(call?: CallOptions): Promise<List<Partition>> {
    return this._list('Partitions.list', {}, {}, call);
  }

  /**
   * Gets a partition.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async get(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.get', { partition }, {}, call);
  }

  /**
   * Creates a partition. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the device does not have enough free space.
   */
  async create(options?: CreatePartition & CallOptions, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.create', {}, options, call);
  }

  /**
   * Deletes a partition. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async delete(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Partitions.delete', { partition }, {}, call);
  }

  /**
   * Adds a tag to a partition. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async addTag(partition: number | Pick<Partition, 'id'>, tag: string, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.add_tag', { partition, tag }, {}, call);
  }

  /**
   * Removes a tag from a partition. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async removeTag(partition: number | Pick<Partition, 'id'>, tag: string, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.remove_tag', { partition, tag }, {}, call);
  }

  /**
   * Formats a partition with a filesystem. Requires the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if the partition belongs to another device, such as a RAID.
   */
  async format(
    partition: number | Pick<Partition, 'id'>,
    fstype: string,
    options?: FormatOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Partition> {
    return this._value('Partitions.format', { partition, fstype }, options, call);
  }

  /**
   * Removes the filesystem from a partition. Has no effect if the partition is not formatted. Requires the owner or
   * an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async unformat(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.unformat', { partition }, {}, call);
  }

  /**
   * Mounts the filesystem at `mount_point`, with optional mount options. Requires the owner or an administrator.
   *
   * `mount_options` are options for `mount`, such as `noatime`.
   *
   * @throws `BAD_REQUEST` if there is no filesystem or the mount point is already in use.
   */
  async mount(
    partition: number | Pick<Partition, 'id'>,
    mount_point: string,
    options?: AnyCase<{ mount_options?: string | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<Partition> {
    return this._value('Partitions.mount', { partition, mount_point }, options, call);
  }

  /**
   * Unmounts the filesystem. Has no effect if it is not mounted. Requires the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async unmount(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.unmount', { partition }, {}, call);
  }
}
