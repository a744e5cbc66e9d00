// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';

/** Beside its name, what a new resource pool has. */
export interface CreateResourcePool {
  /** Free text. */
  description?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A resource pool: machines set aside for a purpose. Each machine is in exactly one. */
export interface ResourcePool {
  /** The number. The default pool has 0. */
  id: number;
  /** The unique name. */
  name: string;
  /** Free text. */
  description: string;
  /** Its path on the server. */
  resource_uri: string;
}

/** What to change of a resource pool. */
export interface UpdateResourcePool {
  /** A new name. */
  name?: string | undefined;
  /** Free text. */
  description?: string | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Resource pools. */
export class ResourcePools extends Calls {
  /**
   * All resource pools that the user may see.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<ResourcePool>> {
    return this._list('ResourcePools.list', {}, {}, call);
  }

  /**
   * The resource pool of this number or name; 0 is the default pool. A name is looked up in the list.
   *
   * @throws `NOT_FOUND` if there is none that the user may see.
   */
  async get(pool: number | string | Pick<ResourcePool, 'id'>, call?: CallOptions): Promise<ResourcePool> {
    return this._value('ResourcePools.get', { pool }, {}, call);
  }

  /**
   * Creates a resource pool. Needs an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is taken.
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
   * Changes a resource pool. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is none of this number.
   */
  async update(pool: number | Pick<ResourcePool, 'id'>, options?: UpdateResourcePool & CallOptions, call?: CallOptions): Promise<ResourcePool> {
    return this._value('ResourcePools.update', { pool }, options, call);
  }

  /**
   * Deletes a resource pool. Answers whether there was one. Needs an administrator.
   *
   * @throws `BAD_REQUEST` for the default pool and for one that has machines.
   */
  async delete(pool: number | Pick<ResourcePool, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('ResourcePools.delete', { pool }, {}, call);
  }
}
