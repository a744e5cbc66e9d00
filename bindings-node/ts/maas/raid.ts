// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Partition } from './partition.js';

/**
 * How a RAID spreads its data.
 *
 * Newer servers may send others.
 */
export const RaidLevel = {
  /** Striped: fast, and gone with one disk. At least 2. */
  Raid0: 'raid-0',
  /** Mirrored. At least 2. */
  Raid1: 'raid-1',
  /** One disk may fail. At least 3. */
  Raid5: 'raid-5',
  /** Two disks may fail. At least 4. */
  Raid6: 'raid-6',
  /** Striped over mirrors. At least 3. */
  Raid10: 'raid-10',
} as const;
export type RaidLevel = (typeof RaidLevel)[keyof typeof RaidLevel];

/** What a new RAID is made of. */
export interface CreateRaid {
  /** The name. MAAS refuses a new one without. */
  name?: string | undefined;
  /** The UUID. Default: a new one. */
  uuid?: string | undefined;
  /** The numbers of whole devices. */
  block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions. */
  partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The numbers of devices that stand by. */
  spare_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions that stand by. */
  spare_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A software RAID. */
export interface Raid {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** The UUID. */
  uuid: string | null;
  /** The name. */
  name: string;
  /** How it spreads its data. */
  level: RaidLevel;
  /** The devices that it is made of. */
  devices: (BlockDevice | Partition)[];
  /** The devices that stand by. */
  spare_devices: (BlockDevice | Partition)[];
  /** The size, in bytes. */
  size: number;
  /** The size, in words. */
  human_size: string;
  /** The block device that it makes. */
  virtual_device: BlockDevice | null;
  /** Whether more fields exist than are shown. */
  incomplete: boolean | null;
  /** Its path on the server. */
  resource_uri: string | null;
}

/** What to change of a RAID. */
export interface UpdateRaid {
  /** A new name. */
  name?: string | undefined;
  /** The UUID. */
  uuid?: string | undefined;
  /** The numbers of devices to add. */
  add_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of devices to remove. */
  remove_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of devices to add that stand by. */
  add_spare_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of devices to remove that stand by. */
  remove_spare_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions to add. */
  add_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The numbers of partitions to remove. */
  remove_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The numbers of partitions to add that stand by. */
  add_spare_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The numbers of partitions to remove that stand by. */
  remove_spare_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The software RAIDs of a node. They can be changed while the machine is Ready or Allocated. */
export class Raids extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All RAIDs of the node.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async list(call?: CallOptions): Promise<List<Raid>> {
    return this._list('Raids.list', {}, {}, call);
  }

  /**
   * One RAID.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async get(raid: number | Pick<Raid, 'id'>, call?: CallOptions): Promise<Raid> {
    return this._value('Raids.get', { raid }, {}, call);
  }

  /**
   * Makes a RAID of devices and partitions; its `virtual_device` is then formatted and mounted like a disk. Needs an
   * administrator.
   *
   * @throws `BAD_REQUEST` if there are too few, or one is in use.
   */
  create(
    level: RaidLevel | ({ level: RaidLevel } & CreateRaid & CallOptions),
    options?: CreateRaid & CallOptions,
    call?: CallOptions,
  ): Promise<Raid>;
  create(level: RaidLevel, options?: CreateRaid & CallOptions, call?: CallOptions): Promise<Raid>;
  async create(
    level: RaidLevel | ({ level: RaidLevel } & CreateRaid & CallOptions),
    options?: CreateRaid & CallOptions,
    call?: CallOptions,
  ): Promise<Raid> {
    return this._value('Raids.create', named({ level }), options, call);
  }

  /**
   * Changes a RAID. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async update(raid: number | Pick<Raid, 'id'>, options?: UpdateRaid & CallOptions, call?: CallOptions): Promise<Raid> {
    return this._value('Raids.update', { raid }, options, call);
  }

  /**
   * Takes a RAID apart. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such raid.
   */
  async delete(raid: number | Pick<Raid, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Raids.delete', { raid }, {}, call);
  }
}
