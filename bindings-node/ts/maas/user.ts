// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Secret, named } from '../calls.js';

/** Beside name, mail address and password, what a new user has. */
export interface CreateUser {
  /** Whether the user is an administrator. */
  is_superuser?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A user of the server. */
export interface User {
  /** The unique name. */
  username: string;
  /** The mail address. */
  email: string;
  /** Whether the user is an administrator. */
  is_superuser: boolean;
  /** Whether the server itself knows the user, rather than an identity provider. */
  is_local: boolean;
  /** Its path on the server. */
  resource_uri: string;
}

/** Users. */
export class Users extends Calls {
  /**
   * All users.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<User>> {
    return this._list('Users.list', {}, {}, call);
  }

  /**
   * The user of this name.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async get(username: string | Pick<User, 'username'>, call?: CallOptions): Promise<User> {
    return this._value('Users.get', { username }, {}, call);
  }

  /**
   * Creates a user.
   *
   * @throws `ALREADY_EXISTS` if the name is taken, `FORBIDDEN` to anybody but an administrator.
   */
  create(given: ({ username: string; email: string; password: string | Secret } & CreateUser & CallOptions)): Promise<User>;
  create(
    username: string,
    email: string,
    password: string | Secret,
    options?: CreateUser & CallOptions,
    call?: CallOptions,
  ): Promise<User>;
  async create(
    username: string | ({ username: string; email: string; password: string | Secret } & CreateUser & CallOptions),
    email?: string,
    password?: string | Secret,
    options?: CreateUser & CallOptions,
    call?: CallOptions,
  ): Promise<User> {
    return this._value('Users.create', named({ username, email, password }), options, call);
  }

  /**
   * Deletes a user; one that does not exist is no error to MAAS. What the user has goes to `transfer_resources_to`.
   * Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the user still has machines or other things, or is yourself.
   */
  async delete(
    username: string | Pick<User, 'username'>,
    options?: { transfer_resources_to?: string | Pick<User, 'username'> } & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Users.delete', { username }, options, call);
  }
}
