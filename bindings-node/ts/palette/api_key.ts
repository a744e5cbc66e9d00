// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Secret } from '../calls.js';
import type { Metadata } from './metadata.js';
import type { UserAccount } from './user.js';

/** An API key, without the key itself. Mirrors `v1ApiKey`. */
export interface ApiKey {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ApiKeySpec;
  /** How it is. */
  status: ApiKeyStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A new API key. Mirrors `v1ApiKeyEntity`. */
export interface ApiKeyOptions {
  /** The name. */
  name: string;
  /** When it ends. */
  expiry: string | Date;
  /** The user. By default the one who asks. */
  user_uid?: string | Pick<UserAccount, 'metadata'> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Whose API key it is, and how long it holds. Mirrors `v1ApiKeySpec`. */
export interface ApiKeySpec {
  /** When it ends. */
  expiry: string | null;
  /** The key; the server sends a mask in its place. */
  key: string | null;
  /** The user. */
  user: ApiKeyUser | null;
}

/** Whether an API key is accepted. Mirrors `v1ApiKeyStatus`. */
export interface ApiKeyStatus {
  /** Whether it is active. */
  is_active: boolean;
}

/** The user of an API key. Mirrors `v1ApiKeyUser`. */
export interface ApiKeyUser {
  /** The first name. */
  first_name: string;
  /** The last name. */
  last_name: string;
  /** The uid. */
  uid: string;
}

/** API keys. */
export class ApiKeys extends Calls {
  /**
   * All of them.
   *
   * Mirrors `GET /v1/apiKeys`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<ApiKey>> {
    return this._list('ApiKeys.list', {}, {}, call);
  }

  /**
   * One key.
   *
   * Mirrors `GET /v1/apiKeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such api key.
   */
  async get(uid: string | Pick<ApiKey, 'metadata'>, call?: CallOptions): Promise<ApiKey> {
    return this._value('ApiKeys.get', { uid }, {}, call);
  }

  /**
   * Makes a key and returns it. It is shown only now; `ApiKeys.list` has its uid.
   *
   * Mirrors `POST /v1/apiKeys`.
   *
   * @throws Those of any call.
   */
  async create(options: ApiKeyOptions & CallOptions, call?: CallOptions): Promise<Secret> {
    return this._secret('ApiKeys.create', {}, options, call);
  }

  /**
   * Has a key accepted or refused from now on.
   *
   * Mirrors `PUT /v1/apiKeys/{uid}/state`.
   *
   * @throws `NOT_FOUND` if there is no such api key.
   */
  async setActive(uid: string | Pick<ApiKey, 'metadata'>, active: boolean, call?: CallOptions): Promise<void> {
    await this._value('ApiKeys.set_active', { uid, active }, {}, call);
  }

  /**
   * Deletes a key.
   *
   * Mirrors `DELETE /v1/apiKeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such api key.
   */
  async delete(uid: string | Pick<ApiKey, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('ApiKeys.delete', { uid }, {}, call);
  }
}
