// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Secret, named } from '../calls.js';

/** Optional settings for a new user. */
export interface CreateUser {
  /** Whether the user is an administrator. */
  is_superuser?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A MAAS user account. */
export interface User {
  /** The user's unique login name. */
  username: string;
  /** The user's email address. */
  email: string;
  /** Whether the user is an administrator. */
  is_superuser: boolean;
  /** Whether this is a local MAAS account rather than one from an external identity provider. */
  is_local: boolean;
  /** The API path of the user. */
  resource_uri: string;
  /** Whether this is a local account without the administrator flag. This property is not enumerable. */
  readonly is_no_administrator: boolean;
}

/** Manages MAAS user accounts. */
export class Users extends Calls {
  /**
   * Lists all users.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<User>> {
    return this._list('Users.list', {}, {}, call);
  }

  /**
   * Gets a user by username.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async get(username: string | Pick<User, 'username'>, call?: CallOptions): Promise<User> {
    return this._value('Users.get', { username }, {}, call);
  }

  /**
   * Creates a user.
   *
   * @throws `ALREADY_EXISTS` if the username is in use. `FORBIDDEN` if you are not an admin.
   */
  create(
    given: (AnyCase<{ username: string; email: string; password: string | Secret }> & AnyCase<CreateUser> & CallOptions),
  ): Promise<User>;
  create(
    username: string,
    email: string,
    password: string | Secret,
    options?: AnyCase<CreateUser> & CallOptions,
    call?: CallOptions,
  ): Promise<User>;
  async create(
    username: string | (AnyCase<{ username: string; email: string; password: string | Secret }> & AnyCase<CreateUser> & CallOptions),
    email?: string,
    password?: string | Secret,
    options?: AnyCase<CreateUser> & CallOptions,
    call?: CallOptions,
  ): Promise<User> {
    return this._value('Users.create', named({ username, email, password }), options, call);
  }

  /**
   * Deletes a user. Succeeds even if the user does not exist. Set `transfer_resources_to` to transfer the user's
   * resources to another user. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the user still owns machines or other resources, or if you try to delete yourself.
   */
  async delete(
    username: string | Pick<User, 'username'>,
    options?: AnyCase<{ transfer_resources_to?: string | Pick<User, 'username'> }> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Users.delete', { username }, options, call);
  }
}
