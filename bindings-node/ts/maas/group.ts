// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { User } from './user.js';

/** Beside its name, what a new group has. */
export interface CreateGroup {
  /** Free text. */
  description?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Something that the users of a group may do. */
export interface Entitlement {
  /** What it is about: `maas` (everything) or `pool`. */
  resource_type: string;
  /** The number of the resource pool; 0 for `maas`. */
  resource_id: number;
  /** What may be done, e.g. `can_deploy_machines`. */
  entitlement: string;
}

/** A group of users. */
export interface Group {
  /** The number. */
  id: number;
  /** The name. */
  name: string;
  /** Free text. */
  description: string;
  /** Its path on the server. */
  resource_uri: string;
}

/** A user in a group. */
export interface GroupMember {
  /** The user's name. */
  username: string;
  /** The mail address. */
  email: string;
}

/** What to change of a group. */
export interface UpdateGroup {
  /** A new name. */
  name?: string | undefined;
  /** Free text. */
  description?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Groups of users. */
export class Groups extends Calls {
  /**
   * All groups. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Group>> {
    return this._list('Groups.list', {}, {}, call);
  }

  /**
   * One group. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async get(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<Group> {
    return this._value('Groups.get', { group }, {}, call);
  }

  /**
   * Creates a group. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws Those of any call.
   */
  create(
    name: string | ({ name: string } & CreateGroup & CallOptions),
    options?: CreateGroup & CallOptions,
    call?: CallOptions,
  ): Promise<Group>;
  create(name: string, options?: CreateGroup & CallOptions, call?: CallOptions): Promise<Group>;
  async create(
    name: string | ({ name: string } & CreateGroup & CallOptions),
    options?: CreateGroup & CallOptions,
    call?: CallOptions,
  ): Promise<Group> {
    return this._value('Groups.create', named({ name }), options, call);
  }

  /**
   * Changes a group. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async update(group: number | Pick<Group, 'id'>, options?: UpdateGroup & CallOptions, call?: CallOptions): Promise<Group> {
    return this._value('Groups.update', { group }, options, call);
  }

  /**
   * Deletes a group. Answers whether there was one. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async delete(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Groups.delete', { group }, {}, call);
  }

  /**
   * The users in a group. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async members(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<List<GroupMember>> {
    return this._list('Groups.members', { group }, {}, call);
  }

  /**
   * Puts a user into a group. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `STATE_CONFLICT` if the user is in it already.
   */
  async addMember(group: number | Pick<Group, 'id'>, username: string | Pick<User, 'username'>, call?: CallOptions): Promise<void> {
    await this._value('Groups.add_member', { group, username }, {}, call);
  }

  /**
   * Takes a user out of a group. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async removeMember(group: number | Pick<Group, 'id'>, username: string | Pick<User, 'username'>, call?: CallOptions): Promise<void> {
    await this._value('Groups.remove_member', { group, username }, {}, call);
  }

  /**
   * What the users of a group may do. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async entitlements(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<List<Entitlement>> {
    return this._list('Groups.entitlements', { group }, {}, call);
  }

  /**
   * Allows the users of a group something: for everything (`maas`, 0) or for a resource pool (`pool` and its
   * number). Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `BAD_REQUEST` if there is no such entitlement.
   */
  async addEntitlement(
    group: number | Pick<Group, 'id'>,
    resource_type: string,
    resource_id: number,
    entitlement: string,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Groups.add_entitlement', { group, resource_type, resource_id, entitlement }, {}, call);
  }

  /**
   * Takes such a permission away. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `BAD_REQUEST` if there is no such entitlement.
   */
  async removeEntitlement(
    group: number | Pick<Group, 'id'>,
    resource_type: string,
    resource_id: number,
    entitlement: string,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Groups.remove_entitlement', { group, resource_type, resource_id, entitlement }, {}, call);
  }
}
