// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List } from '../calls.js';
import type { Filesystem, FormatOptions } from './filesystem.js';

/** What a new partition has. */
export interface CreatePartition {
  /** The size, in bytes. Default: all that is left of the device. */
  size?: number | undefined;
  /** The UUID. Default: a new one. */
  uuid?: string | undefined;
  /** Whether it carries the boot flag. */
  bootable?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A partition of a block device. */
export interface Partition {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** The block device's number. */
  device_id: number;
  /** Always `partition`. */
  kind: string;
  /** The UUID. */
  uuid: string | null;
  /** The path under `/dev`. */
  path: string;
  /** The size, in bytes. */
  size: number;
  /** Whether it carries the boot flag. */
  bootable: boolean;
  /** The filesystem on it. */
  filesystem: Filesystem | null;
  /** What it is used for, in words. */
  used_for: string;
  /** Tags. */
  tags: string[];
  /** Whether a call that changes it found it as asked, so that nothing was done. */
  unchanged: boolean;
  /** Its path on the server; without a slash at the end. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** The partitions of a block device. They can be changed while the machine is Ready or Allocated. */
export class Partitions extends Calls {
  /** The system id. */
  declare readonly system_id: string;
  /** The device. */
  declare readonly device: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All partitions of the device.
   *
   * @throws `NOT_FOUND` if there is no such device.
   */
  async list(call?: CallOptions): Promise<List<Partition>> {
    return this._list('Partitions.list', {}, {}, call);
  }

  /**
   * One partition.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async get(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.get', { partition }, {}, call);
  }

  /**
   * Adds a partition. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if there is not so much room.
   */
  async create(options?: CreatePartition & CallOptions, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.create', {}, options, call);
  }

  /**
   * Deletes a partition. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async delete(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Partitions.delete', { partition }, {}, call);
  }

  /**
   * Adds a tag. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async addTag(partition: number | Pick<Partition, 'id'>, tag: string, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.add_tag', { partition, tag }, {}, call);
  }

  /**
   * Removes a tag. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async removeTag(partition: number | Pick<Partition, 'id'>, tag: string, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.remove_tag', { partition, tag }, {}, call);
  }

  /**
   * Puts a filesystem on the partition. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if it is a part of something.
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
   * Removes the filesystem. A partition without one is as asked already. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async unformat(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.unformat', { partition }, {}, call);
  }

  /**
   * Mounts the filesystem at a path, perhaps with options of `mount`. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if there is no filesystem, or something else is mounted there.
   */
  async mount(
    partition: number | Pick<Partition, 'id'>,
    mount_point: string,
    options?: { mount_options?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<Partition> {
    return this._value('Partitions.mount', { partition, mount_point }, options, call);
  }

  /**
   * Unmounts the filesystem. What is not mounted is as asked already. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such partition.
   */
  async unmount(partition: number | Pick<Partition, 'id'>, call?: CallOptions): Promise<Partition> {
    return this._value('Partitions.unmount', { partition }, {}, call);
  }
}
