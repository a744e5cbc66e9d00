// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { User } from './user.js';

/** Optional settings for a new group. */
export interface CreateGroup {
  /** A description of the group. */
  description?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A permission granted to the members of a group. */
export interface Entitlement {
  /** The scope of the permission: `maas` (global) or `pool` (one resource pool). */
  resource_type: string;
  /** The ID of the resource pool, or 0 if `resource_type` is `maas`. */
  resource_id: number;
  /** The name of the permission, such as `can_deploy_machines`. */
  entitlement: string;
}

/** A group of users. */
export interface Group {
  /** The ID of the group. */
  id: number;
  /** The name of the group. */
  name: string;
  /** A description of the group. */
  description: string;
  /** The API path of the group. */
  resource_uri: string;
}

/** A member of a user group. */
export interface GroupMember {
  /** The username of the group member. */
  username: string;
  /** The email address of the group member. */
  email: string;
}

/** The fields to update on a group. */
export interface UpdateGroup {
  /** The new name of the group. */
  name?: string | undefined;
  /** A description of the group. */
  description?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages user groups and their entitlements. */
export class Groups extends Calls {
  /**
   * Lists all groups. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Group>> {
    return this._list('Groups.list', {}, {}, call);
  }

  /**
   * Gets a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async get(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<Group> {
    return this._value('Groups.get', { group }, {}, call);
  }

  /**
   * Creates a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws The errors that any API call can return.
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
   * Updates a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async update(group: number | Pick<Group, 'id'>, options?: UpdateGroup & CallOptions, call?: CallOptions): Promise<Group> {
    return this._value('Groups.update', { group }, options, call);
  }

  /**
   * Deletes a group. Returns whether it existed. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async delete(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Groups.delete', { group }, {}, call);
  }

  /**
   * Lists the members of a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async members(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<List<GroupMember>> {
    return this._list('Groups.members', { group }, {}, call);
  }

  /**
   * Adds a user to a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `STATE_CONFLICT` if the user is already a member.
   */
  async addMember(group: number | Pick<Group, 'id'>, username: string | Pick<User, 'username'>, call?: CallOptions): Promise<void> {
    await this._value('Groups.add_member', { group, username }, {}, call);
  }

  /**
   * Removes a user from a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async removeMember(group: number | Pick<Group, 'id'>, username: string | Pick<User, 'username'>, call?: CallOptions): Promise<void> {
    await this._value('Groups.remove_member', { group, username }, {}, call);
  }

  /**
   * Lists the entitlements (permissions) of a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such group.
   */
  async entitlements(group: number | Pick<Group, 'id'>, call?: CallOptions): Promise<List<Entitlement>> {
    return this._list('Groups.entitlements', { group }, {}, call);
  }

  /**
   * Grants an entitlement to a group. For a global entitlement, pass the resource type `maas` and ID 0. For a
   * resource pool, pass `pool` and the pool's ID. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `BAD_REQUEST` if the entitlement does not exist.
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
   * Revokes an entitlement from a group. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `BAD_REQUEST` if the entitlement does not exist.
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
