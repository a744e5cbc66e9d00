// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';

/** Optional settings for a new resource pool. */
export interface CreateResourcePool {
  /** A description of the resource pool. */
  description?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A resource pool: a group of machines set aside for a purpose. Each machine belongs to exactly one resource pool. */
export interface ResourcePool {
  /** The ID of the resource pool. The default pool has ID 0. */
  id: number;
  /** The unique name of the resource pool. */
  name: string;
  /** A description of the resource pool. */
  description: string;
  /** The API path of the resource pool. */
  resource_uri: string;
}

/** The fields to update on a resource pool. */
export interface UpdateResourcePool {
  /** The new name of the resource pool. */
  name?: string | undefined;
  /** A description of the resource pool. */
  description?: string | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages resource pools. */
export class ResourcePools extends Calls {
  /**
   * Lists the resource pools that are visible to you.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<ResourcePool>> {
    return this._list('ResourcePools.list', {}, {}, call);
  }

  /**
   * Gets a resource pool by ID or name. ID 0 is the default pool. A lookup by name lists all pools.
   *
   * @throws `NOT_FOUND` if you cannot see such a resource pool.
   */
  async get(pool: number | string | Pick<ResourcePool, 'id'>, call?: CallOptions): Promise<ResourcePool> {
    return this._value('ResourcePools.get', { pool }, {}, call);
  }

  /**
   * Creates a resource pool. Requires an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is in use.
   */
  create(
    name: string | ({ name: string } & CreateResourcePool & CallOptions),
    options?: CreateResourcePool & CallOptions,
    call?: CallOptions,
  ): Promise<ResourcePool>;
  create(name: string, options?: CreateResourcePool & CallOptions, call?: CallOptions): Promise<ResourcePool>;
  async create(
    name: string | ({ name: string } & CreateResourcePool & CallOptions),
    options?: CreateResourcePool & CallOptions,
    call?: CallOptions,
  ): Promise<ResourcePool> {
    return this._value('ResourcePools.create', named({ name }), options, call);
  }

  /**
   * Updates a resource pool. Requires an administrator.
   *
   * @throws `NOT_FOUND` if the resource pool does not exist.
   */
  async update(pool: number | Pick<ResourcePool, 'id'>, options?: UpdateResourcePool & CallOptions, call?: CallOptions): Promise<ResourcePool> {
    return this._value('ResourcePools.update', { pool }, options, call);
  }

  /**
   * Deletes a resource pool. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the pool is the default pool or still contains machines.
   */
  async delete(pool: number | Pick<ResourcePool, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('ResourcePools.delete', { pool }, {}, call);
  }
}
