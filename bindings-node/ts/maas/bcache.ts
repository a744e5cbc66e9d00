// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { CacheSet } from './cache_set.js';
import type { Partition } from './partition.js';

/**
 * The bcache write policy.
 *
 * A newer server may return other values.
 */
export const CacheMode = {
  /** Writes go to the cache first and are flushed to the backing device later. */
  WriteBack: 'writeback',
  /** Writes go to both the cache and the backing device. */
  WriteThrough: 'writethrough',
  /** Writes bypass the cache and go directly to the backing device. */
  WriteAround: 'writearound',
} as const;
export type CacheMode = (typeof CacheMode)[keyof typeof CacheMode];

/** A bcache device: a slow backing device cached by a fast device, such as an SSD. */
export interface Bcache {
  /** The ID of the bcache. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The UUID of the bcache. */
  uuid: string | null;
  /** The name of the bcache. */
  name: string;
  /** The cache set (the fast device) that caches the backing device. */
  cache_set: CacheSet | null;
  /** The backing device (the slow device that is cached). */
  backing_device: BlockDevice | Partition | null;
  /** The size of the bcache, in bytes. */
  size: number;
  /** The size of the bcache, as human-readable text. */
  human_size: string;
  /** The virtual block device that the bcache provides. */
  virtual_device: BlockDevice | null;
  /** The bcache write policy: `writeback`, `writethrough` or `writearound`. */
  cache_mode: CacheMode | null;
  /** Whether MAAS returned only some of this object's fields. */
  incomplete: boolean | null;
  /** The API path of the bcache. */
  resource_uri: string | null;
}

/** Settings for creating or updating a bcache. */
export interface BcacheOptions {
  /** The name of the bcache. Required when you create one. */
  name?: string | undefined;
  /** The UUID of the bcache. Default: a generated UUID. */
  uuid?: string | undefined;
  /** The ID of the cache set to use. */
  cache_set?: number | Pick<CacheSet, 'id'> | undefined;
  /** The ID of the block device to use as the backing device. */
  backing_device?: number | Pick<BlockDevice, 'id'> | undefined;
  /** The ID of the partition to use as the backing device. */
  backing_partition?: number | Pick<Partition, 'id'> | undefined;
  /** The bcache write policy: `writeback`, `writethrough` or `writearound`. */
  cache_mode?: CacheMode | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages the bcache devices of a node. The machine must be Ready or Allocated to change them. */
export class Bcaches extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all bcaches of the node.
   *
   * @throws `NOT_FOUND` if there is no such bcache.
   */
  async list(call?: CallOptions): Promise<List<Bcache>> {
    return this._list('Bcaches.list', {}, {}, call);
  }

  /**
   * Gets a bcache.
   *
   * @throws `NOT_FOUND` if there is no such bcache.
   */
  async get(bcache: number | Pick<Bcache, 'id'>, call?: CallOptions): Promise<Bcache> {
    return this._value('Bcaches.get', { bcache }, {}, call);
  }

  /**
   * Creates a bcache. You can then format and mount its `virtual_device` like a disk. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the cache set or the backing device is missing.
   */
  async create(options?: AnyCase<BcacheOptions> & CallOptions, call?: CallOptions): Promise<Bcache> {
    return this._value('Bcaches.create', {}, options, call);
  }

  /**
   * Updates a bcache. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such bcache.
   */
  async update(bcache: number | Pick<Bcache, 'id'>, options?: AnyCase<BcacheOptions> & CallOptions, call?: CallOptions): Promise<Bcache> {
    return this._value('Bcaches.update', { bcache }, options, call);
  }

  /**
   * Deletes a bcache. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such bcache.
   */
  async delete(bcache: number | Pick<Bcache, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Bcaches.delete', { bcache }, {}, call);
  }
}
