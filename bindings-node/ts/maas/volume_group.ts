// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Partition } from './partition.js';

/** What a new logical volume has. */
export interface CreateLogicalVolume {
  /** The size, in bytes. Default: all that is left of the group. */
  size?: number | undefined;
  /** The UUID. Default: a new one. */
  uuid?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a new volume group is made of. */
export interface CreateVolumeGroup {
  /** The UUID. Default: a new one. */
  uuid?: string | undefined;
  /** The numbers of whole devices. */
  block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions. */
  partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a volume group. */
export interface UpdateVolumeGroup {
  /** A new name. */
  name?: string | undefined;
  /** The UUID. */
  uuid?: string | undefined;
  /** The numbers of devices to add. */
  add_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of devices to remove. */
  remove_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions to add. */
  add_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The numbers of partitions to remove. */
  remove_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An LVM volume group. */
export interface VolumeGroup {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** The UUID. */
  uuid: string | null;
  /** The name. */
  name: string;
  /** The devices that it is made of. */
  devices: (BlockDevice | Partition)[];
  /** The size, in bytes. */
  size: number;
  /** The size, in words. */
  human_size: string;
  /** What is not used yet, in bytes. */
  available_size: number;
  /** What is not used yet, in words. */
  human_available_size: string;
  /** What is used, in bytes. */
  used_size: number;
  /** What is used, in words. */
  human_used_size: string;
  /** The logical volumes in it. */
  logical_volumes: BlockDevice[];
  /** Whether more fields exist than are shown. */
  incomplete: boolean | null;
  /** Its path on the server. */
  resource_uri: string | null;
}

/** The LVM volume groups of a node. They can be changed while the machine is Ready or Allocated. */
export class VolumeGroups extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All volume groups of the node.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async list(call?: CallOptions): Promise<List<VolumeGroup>> {
    return this._list('VolumeGroups.list', {}, {}, call);
  }

  /**
   * One volume group.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async get(volume_group: number | Pick<VolumeGroup, 'id'>, call?: CallOptions): Promise<VolumeGroup> {
    return this._value('VolumeGroups.get', { volume_group }, {}, call);
  }

  /**
   * Makes a volume group of devices and partitions. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if there are none, or one is in use.
   */
  create(
    name: string | ({ name: string } & CreateVolumeGroup & CallOptions),
    options?: CreateVolumeGroup & CallOptions,
    call?: CallOptions,
  ): Promise<VolumeGroup>;
  create(name: string, options?: CreateVolumeGroup & CallOptions, call?: CallOptions): Promise<VolumeGroup>;
  async create(
    name: string | ({ name: string } & CreateVolumeGroup & CallOptions),
    options?: CreateVolumeGroup & CallOptions,
    call?: CallOptions,
  ): Promise<VolumeGroup> {
    return this._value('VolumeGroups.create', named({ name }), options, call);
  }

  /**
   * Changes a volume group. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async update(volume_group: number | Pick<VolumeGroup, 'id'>, options?: UpdateVolumeGroup & CallOptions, call?: CallOptions): Promise<VolumeGroup> {
    return this._value('VolumeGroups.update', { volume_group }, options, call);
  }

  /**
   * Deletes a volume group with its volumes. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async delete(volume_group: number | Pick<VolumeGroup, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('VolumeGroups.delete', { volume_group }, {}, call);
  }

  /**
   * Adds a logical volume. It is a block device, named after the group and itself. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if there is not so much room.
   */
  async createLogicalVolume(
    volume_group: number | Pick<VolumeGroup, 'id'>,
    name: string,
    options?: CreateLogicalVolume & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('VolumeGroups.create_logical_volume', { volume_group, name }, options, call);
  }

  /**
   * Deletes a logical volume by the number of its block device. One that is not there is no error to MAAS. Needs an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async deleteLogicalVolume(volume_group: number | Pick<VolumeGroup, 'id'>, device: number | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<void> {
    await this._value('VolumeGroups.delete_logical_volume', { volume_group, device }, {}, call);
  }
}
