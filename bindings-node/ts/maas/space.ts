// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { Subnet } from './subnet.js';
import type { Vlan } from './vlan.js';

/** Beside its name, what a new space has. */
export interface CreateSpace {
  /** Free text. */
  description?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A space: VLANs whose subnets may reach each other. */
export interface Space {
  /** The number; -1 stands for all VLANs without a space. */
  id: number;
  /** The name. */
  name: string;
  /** Free text. */
  description: string;
  /** Its VLANs. */
  vlans: Vlan[];
  /** Their subnets. */
  subnets: Subnet[];
  /** Its path on the server. */
  resource_uri: string;
}

/** What to change of a space. */
export interface UpdateSpace {
  /** A new name. */
  name?: string | undefined;
  /** Free text. */
  description?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Spaces. One is named by its number or its name. */
export class Spaces extends Calls {
  /**
   * All spaces, and one for the VLANs without any.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Space>> {
    return this._list('Spaces.list', {}, {}, call);
  }

  /**
   * One space.
   *
   * @throws `NOT_FOUND` if there is no such space.
   */
  async get(space: number | string | Pick<Space, 'id'>, call?: CallOptions): Promise<Space> {
    return this._value('Spaces.get', { space }, {}, call);
  }

  /**
   * Creates a space. Needs an administrator.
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
   * Changes a space. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such space.
   */
  async update(space: number | string | Pick<Space, 'id'>, options?: UpdateSpace & CallOptions, call?: CallOptions): Promise<Space> {
    return this._value('Spaces.update', { space }, options, call);
  }

  /**
   * Deletes a space, also one in use: its VLANs then have none. Answers whether there was one. Needs an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such space.
   */
  async delete(space: number | string | Pick<Space, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Spaces.delete', { space }, {}, call);
  }
}
