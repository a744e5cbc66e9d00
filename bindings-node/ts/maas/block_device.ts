// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { Filesystem, FormatOptions } from './filesystem.js';
import type { Partition } from './partition.js';

/**
 * What a block device is.
 *
 * Newer servers may send others.
 */
export const BlockDeviceType = {
  /** A disk. */
  Physical: 'physical',
  /** Made of others: a logical volume, a RAID, a bcache. */
  Virtual: 'virtual',
} as const;
export type BlockDeviceType = (typeof BlockDeviceType)[keyof typeof BlockDeviceType];

/** A block device of a machine. */
export interface BlockDevice {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** The name, e.g. `sda`. */
  name: string;
  /** What it is. */
  kind: BlockDeviceType;
  /** The UUID, if it is virtual. */
  uuid: string | null;
  /** The path under `/dev`. */
  path: string;
  /** A lasting path under `/dev`. */
  id_path: string | null;
  /** The disk's model. */
  model: string | null;
  /** The disk's serial number. */
  serial: string | null;
  /** The disk's firmware. */
  firmware_version: string | null;
  /** The size, in bytes. */
  size: number;
  /** The size of a block, in bytes. */
  block_size: number;
  /** What is not used yet, in bytes. */
  available_size: number;
  /** What is used, in bytes. */
  used_size: number;
  /** What it is used for, in words. */
  used_for: string;
  /** Tags, e.g. `ssd`, `rotary`. */
  tags: string[];
  /** The filesystem on it, if it has no partitions. */
  filesystem: Filesystem | null;
  /** `MBR`, `GPT` or none. */
  partition_table_type: string | null;
  /** The partitions. */
  partitions: Partition[];
  /** The storage pool of the VM host that holds it. */
  storage_pool: string | null;
  /** The number of the NUMA node. */
  numa_node: number | null;
  /** Whether a call that changes it found it as asked, so that nothing was done. */
  unchanged: boolean;
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: BlockDeviceType;
}

/** Beside name, size and block size, what a new disk has: model and serial number, or a lasting path. */
export interface CreateBlockDevice {
  /** The disk's model. */
  model?: string | undefined;
  /** The disk's serial number. */
  serial?: string | undefined;
  /** A lasting path under `/dev`, if there are no model and serial number. */
  id_path?: string | undefined;
  /** The number of the NUMA node. */
  numa_node?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a block device. */
export interface UpdateBlockDevice {
  /** A new name. */
  name?: string | undefined;
  /** The disk's model. */
  model?: string | undefined;
  /** The disk's serial number. */
  serial?: string | undefined;
  /** A lasting path under `/dev`. */
  id_path?: string | undefined;
  /** The size, in bytes. */
  size?: number | undefined;
  /** The size of a block, in bytes. */
  block_size?: number | undefined;
  /** The number of the NUMA node. */
  numa_node?: number | undefined;
  /** The UUID, if it is virtual. */
  uuid?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The block devices of a node. One is named by its number or its name. They can be changed while the machine is
 * Ready or Allocated.
 */
export class BlockDevices extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All block devices of the node.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async list(call?: CallOptions): Promise<List<BlockDevice>> {
    return this._list('BlockDevices.list', {}, {}, call);
  }

  /**
   * One block device.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async get(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.get', { device }, {}, call);
  }

  /**
   * Adds a disk that commissioning did not find; sizes are in bytes. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  create(given: ({ name: string; size: number; block_size: number } & CreateBlockDevice & CallOptions)): Promise<BlockDevice>;
  create(name: string, size: number, block_size: number, options?: CreateBlockDevice & CallOptions, call?: CallOptions): Promise<BlockDevice>;
  async create(
    name: string | ({ name: string; size: number; block_size: number } & CreateBlockDevice & CallOptions),
    size?: number,
    block_size?: number,
    options?: CreateBlockDevice & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.create', named({ name, size, block_size }), options, call);
  }

  /**
   * Changes a block device. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async update(
    device: number | string | Pick<BlockDevice, 'id'>,
    options?: UpdateBlockDevice & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.update', { device }, options, call);
  }

  /**
   * Deletes a block device. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async delete(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BlockDevices.delete', { device }, {}, call);
  }

  /**
   * Adds a tag, by which allocations can ask for the device. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async addTag(device: number | string | Pick<BlockDevice, 'id'>, tag: string, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.add_tag', { device, tag }, {}, call);
  }

  /**
   * Removes a tag. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async removeTag(device: number | string | Pick<BlockDevice, 'id'>, tag: string, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.remove_tag', { device, tag }, {}, call);
  }

  /**
   * Puts a filesystem on the whole device. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if it has partitions or is a part of something.
   */
  async format(
    device: number | string | Pick<BlockDevice, 'id'>,
    fstype: string,
    options?: FormatOptions & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.format', { device, fstype }, options, call);
  }

  /**
   * Removes the filesystem. A device without one is as asked already. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async unformat(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.unformat', { device }, {}, call);
  }

  /**
   * Mounts the filesystem at a path, perhaps with options of `mount`. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if there is no filesystem, or something else is mounted there.
   */
  async mount(
    device: number | string | Pick<BlockDevice, 'id'>,
    mount_point: string,
    options?: { mount_options?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.mount', { device, mount_point }, options, call);
  }

  /**
   * Unmounts the filesystem. What is not mounted is as asked already. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async unmount(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.unmount', { device }, {}, call);
  }

  /**
   * Lets the machine boot from this disk. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async setBootDisk(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<void> {
    await this._value('BlockDevices.set_boot_disk', { device }, {}, call);
  }
}
