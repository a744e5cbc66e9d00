// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Partition } from './partition.js';

/** Optional settings for a new logical volume. */
export interface CreateLogicalVolume {
  /** The volume size, in bytes. Default: the remaining space in the volume group. */
  size?: number | undefined;
  /** The UUID of the logical volume. Default: a generated UUID. */
  uuid?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The member devices of a new volume group. */
export interface CreateVolumeGroup {
  /** The UUID of the volume group. Default: a generated UUID. */
  uuid?: string | undefined;
  /** The IDs of the block devices to include. */
  block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to include. */
  partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a volume group. */
export interface UpdateVolumeGroup {
  /** The new name of the volume group. */
  name?: string | undefined;
  /** The UUID of the volume group. */
  uuid?: string | undefined;
  /** The IDs of the block devices to add. */
  add_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the block devices to remove. */
  remove_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to add. */
  add_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The IDs of the partitions to remove. */
  remove_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An LVM volume group. */
export interface VolumeGroup {
  /** The ID of the volume group. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The UUID of the volume group. */
  uuid: string | null;
  /** The name of the volume group. */
  name: string;
  /** The block devices and partitions that make up the volume group. */
  devices: (BlockDevice | Partition)[];
  /** The size of the volume group, in bytes. */
  size: number;
  /** The size of the volume group, as human-readable text. */
  human_size: string;
  /** The unused space in the volume group, in bytes. */
  available_size: number;
  /** The unused space in the volume group, as human-readable text. */
  human_available_size: string;
  /** The used space in the volume group, in bytes. */
  used_size: number;
  /** The used space in the volume group, as human-readable text. */
  human_used_size: string;
  /** The logical volumes in the volume group. */
  logical_volumes: BlockDevice[];
  /** Whether MAAS returned only some of this object's fields. */
  incomplete: boolean | null;
  /** The API path of the volume group. */
  resource_uri: string | null;
}

/** Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them. */
export class VolumeGroups extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all volume groups of the node.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async list(call?: CallOptions): Promise<List<VolumeGroup>> {
    return this._list('VolumeGroups.list', {}, {}, call);
  }

  /**
   * Gets a volume group.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async get(volume_group: number | Pick<VolumeGroup, 'id'>, call?: CallOptions): Promise<VolumeGroup> {
    return this._value('VolumeGroups.get', { volume_group }, {}, call);
  }

  /**
   * Creates a volume group from block devices and partitions. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if no device is given or a device is already in use.
   */
  create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateVolumeGroup> & CallOptions),
    options?: AnyCase<CreateVolumeGroup> & CallOptions,
    call?: CallOptions,
  ): Promise<VolumeGroup>;
  create(name: string, options?: AnyCase<CreateVolumeGroup> & CallOptions, call?: CallOptions): Promise<VolumeGroup>;
  async create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateVolumeGroup> & CallOptions),
    options?: AnyCase<CreateVolumeGroup> & CallOptions,
    call?: CallOptions,
  ): Promise<VolumeGroup> {
    return this._value('VolumeGroups.create', named({ name }), options, call);
  }

  /**
   * Updates a volume group. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async update(
    volume_group: number | Pick<VolumeGroup, 'id'>,
    options?: AnyCase<UpdateVolumeGroup> & CallOptions,
    call?: CallOptions,
  ): Promise<VolumeGroup> {
    return this._value('VolumeGroups.update', { volume_group }, options, call);
  }

  /**
   * Deletes a volume group and its logical volumes. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async delete(volume_group: number | Pick<VolumeGroup, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('VolumeGroups.delete', { volume_group }, {}, call);
  }

  /**
   * Creates a logical volume in a volume group. Returns a block device whose name combines the group and volume
   * names. Requires admin permissions.
   *
   * @throws `BAD_REQUEST` if the volume group does not have enough free space.
   */
  async createLogicalVolume(
    volume_group: number | Pick<VolumeGroup, 'id'>,
    name: string,
    options?: AnyCase<CreateLogicalVolume> & CallOptions,
    call?: CallOptions,
  ): Promise<BlockDevice> {
    return this._value('VolumeGroups.create_logical_volume', { volume_group, name }, options, call);
  }

  /**
   * Deletes a logical volume by its block device ID. Succeeds even if the volume does not exist. Requires an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such volume group.
   */
  async deleteLogicalVolume(volume_group: number | Pick<VolumeGroup, 'id'>, device: number | Pick<BlockDevice, 'id'>, call?: CallOptions): Promise<void> {
    await this._value('VolumeGroups.delete_logical_volume', { volume_group, device }, {}, call);
  }
}
