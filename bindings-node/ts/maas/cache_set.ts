// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Partition } from './partition.js';

/** A cache set: the fast device that one or more bcaches use as their cache. */
export interface CacheSet {
  /** The ID of the cache set. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The name of the cache set. */
  name: string;
  /** The block device or partition that holds the cache. */
  cache_device: BlockDevice | Partition | null;
  /** Whether MAAS returned only some of this object's fields. */
  incomplete: boolean | null;
  /** The API path of the cache set. */
  resource_uri: string | null;
}

/** The device for a cache set. Set either a block device or a partition. */
export interface CacheSetOptions {
  /** The ID of the block device to use as the cache. */
  cache_device?: number | Pick<BlockDevice, 'id'> | undefined;
  /** The ID of the partition to use as the cache. */
  cache_partition?: number | Pick<Partition, 'id'> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them. */
export class CacheSets extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all cache sets of the node.
   *
   * @throws `NOT_FOUND` if there is no such cache set.
   */
  async list(call?: CallOptions): Promise<List<CacheSet>> {
    return this._list('CacheSets.list', {}, {}, call);
  }

  /**
   * Gets a bcache cache set.
   *
   * @throws `NOT_FOUND` if there is no such cache set.
   */
  async get(cache_set: number | Pick<CacheSet, 'id'>, call?: CallOptions): Promise<CacheSet> {
    return this._value('CacheSets.get', { cache_set }, {}, call);
  }

  /**
   * Creates a cache set on a block device or partition. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the device is missing or already in use.
   */
  async create(options?: AnyCase<CacheSetOptions> & CallOptions, call?: CallOptions): Promise<CacheSet> {
    return this._value('CacheSets.create', {}, options, call);
  }

  /**
   * Changes the device that a cache set uses. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such cache set.
   */
  async update(cache_set: number | Pick<CacheSet, 'id'>, options?: AnyCase<CacheSetOptions> & CallOptions, call?: CallOptions): Promise<CacheSet> {
    return this._value('CacheSets.update', { cache_set }, options, call);
  }

  /**
   * Deletes a cache set. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if a bcache uses it.
   */
  async delete(cache_set: number | Pick<CacheSet, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('CacheSets.delete', { cache_set }, {}, call);
  }
}
