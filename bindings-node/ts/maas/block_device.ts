// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, named } from '../calls.js';
import type { Filesystem, FormatOptions } from './filesystem.js';
import type { Partition } from './partition.js';

/**
 * Whether a block device is physical or virtual.
 *
 * A newer server may return other values.
 */
export const BlockDeviceType = {
  /** A physical disk. */
  Physical: 'physical',
  /** A device built on other devices: a logical volume, a RAID or a bcache. */
  Virtual: 'virtual',
} as const;
export type BlockDeviceType = (typeof BlockDeviceType)[keyof typeof BlockDeviceType];

/** A block device of a machine. */
export interface BlockDevice {
  /** The ID of the block device. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The device name, such as `sda`. */
  name: string;
  /** Whether the block device is physical or virtual. */
  kind: BlockDeviceType;
  /** The UUID of the block device. Only virtual devices have one. */
  uuid: string | null;
  /** The path of the block device under `/dev`. */
  path: string;
  /** A persistent device path, such as one under `/dev/disk/by-id`. */
  id_path: string | null;
  /** The disk's model. */
  model: string | null;
  /** The disk's serial number. */
  serial: string | null;
  /** The disk's firmware version. */
  firmware_version: string | null;
  /** The size of the block device, in bytes. */
  size: number;
  /** The disk's block size, in bytes. */
  block_size: number;
  /** The unused space on the block device, in bytes. */
  available_size: number;
  /** The used space on the block device, in bytes. */
  used_size: number;
  /** A human-readable summary of what the block device is used for. */
  used_for: string;
  /** The tags of the block device, such as `ssd` or `rotary`. */
  tags: string[];
  /** The filesystem on the whole device, if it has no partitions. */
  filesystem: Filesystem | null;
  /** The partition table type, `MBR` or `GPT`, if the device has a partition table. */
  partition_table_type: string | null;
  /** The partitions on the block device. */
  partitions: Partition[];
  /** The VM host storage pool that contains the disk. */
  storage_pool: string | null;
  /** The index of the NUMA node that the block device is attached to. */
  numa_node: number | null;
  /**
   * `true` if the call that returned this block device changed nothing because it was already in the requested
   * state.
   */
  unchanged: boolean;
  /** The API path of the block device. */
  resource_uri: string;
  /**
   * The disk's stable identity, as machine descriptions take it, if the disk has one. This property is not
   * enumerable.
   */
  readonly identity: string | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: BlockDeviceType;
}

/** Settings for a new disk. Identify the disk by model and serial number, or by `id_path`. */
export interface CreateBlockDevice {
  /** The disk's model. */
  model?: string | undefined;
  /** The disk's serial number. */
  serial?: string | undefined;
  /** A persistent device path, such as one under `/dev/disk/by-id`. Use it if there is no model and serial number. */
  id_path?: string | undefined;
  /** The index of the NUMA node that the block device is attached to. */
  numa_node?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a block device. */
export interface UpdateBlockDevice {
  /** The new name of the block device. */
  name?: string | undefined;
  /** The disk's model. */
  model?: string | undefined;
  /** The disk's serial number. */
  serial?: string | undefined;
  /** A persistent device path, such as one under `/dev/disk/by-id`. */
  id_path?: string | undefined;
  /** The size of the block device, in bytes. */
  size?: number | undefined;
  /** The disk's block size, in bytes. */
  block_size?: number | undefined;
  /** The index of the NUMA node that the block device is attached to. */
  numa_node?: number | undefined;
  /** The UUID of the block device. Only virtual devices have one. */
  uuid?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
 * change its devices.
 */
export class BlockDevices extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all block devices of the node.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async list(call?: CallOptions): Promise<List<BlockDevice>> {
    return this._list('BlockDevices.list', {}, {}, call);
  }

  /**
   * Gets a block device.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async get(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.get', { device }, {}, call);
  }

  /**
   * Adds a disk that commissioning did not detect. Sizes are in bytes. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  create(given: (AnyCase<{ name: string; size: number; block_size: number }> & AnyCase<CreateBlockDevice> & CallOptions)): Promise<BlockDevice>;
  create(
    name: string,
    size: number,
    block_size: number,
    options?: AnyCase<CreateBlockDevice> & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice>;
  async create(
    name: string | (AnyCase<{ name: string; size: number; block_size: number }> & AnyCase<CreateBlockDevice> & CallOptions),
    size?: number,
    block_size?: number,
    options?: AnyCase<CreateBlockDevice> & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.create', named({ name, size, block_size }), options, call);
  }

  /**
   * Updates a block device. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device. `INVALID_INPUT` if MAAS would ignore a change, such as a
   * new size on a Deployed machine.
   */
  async update(
    device: number | string | Pick<BlockDevice, 'id'>,
    options?: AnyCase<UpdateBlockDevice> & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.update', { device }, options, call);
  }

  /**
   * Deletes a block device. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async delete(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('BlockDevices.delete', { device }, {}, call);
  }

  /**
   * Adds a tag to a block device. Storage constraints can match the tag during allocation. Requires an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async addTag(device: number | string | Pick<BlockDevice, 'id'>, tag: string, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.add_tag', { device, tag }, {}, call);
  }

  /**
   * Removes a tag from a block device. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async removeTag(device: number | string | Pick<BlockDevice, 'id'>, tag: string, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.remove_tag', { device, tag }, {}, call);
  }

  /**
   * Formats the whole block device with a filesystem. Requires the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if the device has partitions or belongs to another device, such as a RAID.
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
   * Removes the filesystem from a block device. Has no effect if the device is not formatted. Requires the owner or
   * an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async unformat(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.unformat', { device }, {}, call);
  }

  /**
   * Mounts the filesystem at `mount_point`, with optional mount options. Requires the owner or an administrator.
   *
   * `mount_options` are options for `mount`, such as `noatime`.
   *
   * @throws `BAD_REQUEST` if there is no filesystem or the mount point is already in use.
   */
  async mount(
    device: number | string | Pick<BlockDevice, 'id'>,
    mount_point: string,
    options?: AnyCase<{ mount_options?: string | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('BlockDevices.mount', { device, mount_point }, options, call);
  }

  /**
   * Unmounts the filesystem. Has no effect if it is not mounted. Requires the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async unmount(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<BlockDevice> {
    return this._value('BlockDevices.unmount', { device }, {}, call);
  }

  /**
   * Sets this disk as the machine's boot disk. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such block device.
   */
  async setBootDisk(device: number | string | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<void> {
    await this._value('BlockDevices.set_boot_disk', { device }, {}, call);
  }
}
