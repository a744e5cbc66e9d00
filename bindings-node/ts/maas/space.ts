// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { Subnet } from './subnet.js';
import type { Vlan } from './vlan.js';

/** Optional settings for a new space. */
export interface CreateSpace {
  /** A description of the space. */
  description?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A space: a group of VLANs whose subnets can communicate with each other. */
export interface Space {
  /** The ID of the space. -1 is the placeholder for VLANs that are in no space. */
  id: number;
  /** The name of the space. */
  name: string;
  /** A description of the space. */
  description: string;
  /** The VLANs of the space. */
  vlans: Vlan[];
  /** The subnets in the space. */
  subnets: Subnet[];
  /** The API path of the space. */
  resource_uri: string;
}

/** The fields to update on a space. */
export interface UpdateSpace {
  /** The new name of the space. */
  name?: string | undefined;
  /** A description of the space. */
  description?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages network spaces. Identify a space by ID or name. */
export class Spaces extends Calls {
  /**
   * Lists all spaces, including a placeholder for VLANs that are in no space.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Space>> {
    return this._list('Spaces.list', {}, {}, call);
  }

  /**
   * Gets a space.
   *
   * @throws `NOT_FOUND` if there is no such space.
   */
  async get(space: number | string | Pick<Space, 'id'>, call?: CallOptions): Promise<Space> {
    return this._value('Spaces.get', { space }, {}, call);
  }

  /**
   * Creates a space. Requires an administrator.
   *
   * @throws `BAD_REQUEST` for a reserved name such as `space-1` or `undefined`.
   */
  create(
    name: string | ({ name: string } & CreateSpace & CallOptions),
    options?: CreateSpace & CallOptions,
    call?: CallOptions,
  ): Promise<Space>;
  create(name: string, options?: CreateSpace & CallOptions, call?: CallOptions): Promise<Space>;
  async create(
    name: string | ({ name: string } & CreateSpace & CallOptions),
    options?: CreateSpace & CallOptions,
    call?: CallOptions,
  ): Promise<Space> {
    return this._value('Spaces.create', named({ name }), options, call);
  }

  /**
   * Updates a space. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such space.
   */
  async update(space: number | string | Pick<Space, 'id'>, options?: UpdateSpace & CallOptions, call?: CallOptions): Promise<Space> {
    return this._value('Spaces.update', { space }, options, call);
  }

  /**
   * Deletes a space, even if it is in use. Its VLANs are left without a space. Returns whether it existed. Requires
   * an administrator.
   *
   * @throws `NOT_FOUND` if there is no such space.
   */
  async delete(space: number | string | Pick<Space, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Spaces.delete', { space }, {}, call);
  }
}
