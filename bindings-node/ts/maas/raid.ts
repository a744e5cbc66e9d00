// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Partition } from './partition.js';

/**
 * A RAID level.
 *
 * A newer server may return other values.
 */
export const RaidLevel = {
  /** Striping without redundancy. Requires at least 2 devices. */
  Raid0: 'raid-0',
  /** Mirroring. Requires at least 2 devices. */
  Raid1: 'raid-1',
  /** Single parity, which tolerates one failed device. Requires at least 3 devices. */
  Raid5: 'raid-5',
  /** Double parity, which tolerates two failed devices. Requires at least 4 devices. */
  Raid6: 'raid-6',
  /** Striping across mirrors. Requires at least 3 devices. */
  Raid10: 'raid-10',
} as const;
export type RaidLevel = (typeof RaidLevel)[keyof typeof RaidLevel];

/** The name and member devices of a new RAID. */
export interface CreateRaid {
  /** The name of the RAID. Required when you create one. */
  name?: string | undefined;
  /** The UUID of the RAID. Default: a generated UUID. */
  uuid?: string | undefined;
  /** The IDs of the block devices to include in the RAID. */
  block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to include in the RAID. */
  partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The IDs of the block devices to use as spares. */
  spare_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to use as spares. */
  spare_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A software RAID. */
export interface Raid {
  /** The ID of the RAID. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The UUID of the RAID. */
  uuid: string | null;
  /** The name of the RAID. */
  name: string;
  /** The RAID level of the array. */
  level: RaidLevel;
  /** The block devices and partitions that make up the RAID. */
  devices: (BlockDevice | Partition)[];
  /** The spare devices of the RAID. */
  spare_devices: (BlockDevice | Partition)[];
  /** The size of the RAID, in bytes. */
  size: number;
  /** The size of the RAID, as human-readable text. */
  human_size: string;
  /** The virtual block device that the RAID provides. */
  virtual_device: BlockDevice | null;
  /** Whether MAAS returned only some of this object's fields. */
  incomplete: boolean | null;
  /** The API path of the RAID. */
  resource_uri: string | null;
}

/** The fields to update on a RAID. */
export interface UpdateRaid {
  /** The new name of the RAID. */
  name?: string | undefined;
  /** The UUID of the RAID. */
  uuid?: string | undefined;
  /** The IDs of the block devices to add to the RAID. */
  add_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the block devices to remove from the RAID. */
  remove_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the block devices to add as spares. */
  add_spare_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the spare block devices to remove. */
  remove_spare_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to add to the RAID. */
  add_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The IDs of the partitions to remove from the RAID. */
  remove_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The IDs of the partitions to add as spares. */
  add_spare_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The IDs of the spare partitions to remove from the RAID. */
  remove_spare_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them. */
export class Raids extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all RAIDs of the node.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async list(call?: CallOptions): Promise<List<Raid>> {
    return this._list('Raids.list', {}, {}, call);
  }

  /**
   * Gets a RAID.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async get(raid: number | Pick<Raid, 'id'>, call?: CallOptions): Promise<Raid> {
    return this._value('Raids.get', { raid }, {}, call);
  }

  /**
   * Creates a RAID from block devices and partitions. You can then format and mount its `virtual_device` like a
   * disk. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if there are too few devices or one is already in use.
   */
  create(
    level: RaidLevel | (AnyCase<{ level: RaidLevel }> & AnyCase<CreateRaid> & CallOptions),
    options?: AnyCase<CreateRaid> & CallOptions,
    call?: CallOptions,
  ): Promise<Raid>;
  create(level: RaidLevel, options?: AnyCase<CreateRaid> & CallOptions, call?: CallOptions): Promise<Raid>;
  async create(
    level: RaidLevel | (AnyCase<{ level: RaidLevel }> & AnyCase<CreateRaid> & CallOptions),
    options?: AnyCase<CreateRaid> & CallOptions,
    call?: CallOptions,
  ): Promise<Raid> {
    return this._value('Raids.create', named({ level }), options, call);
  }

  /**
   * Updates a RAID. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async update(raid: number | Pick<Raid, 'id'>, options?: AnyCase<UpdateRaid> & CallOptions, call?: CallOptions): Promise<Raid> {
    return this._value('Raids.update', { raid }, options, call);
  }

  /**
   * Deletes a RAID. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async delete(raid: number | Pick<Raid, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Raids.delete', { raid }, {}, call);
  }
}
