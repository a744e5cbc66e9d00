// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Secret } from '../calls.js';
import type { Metadata } from './metadata.js';
import type { UserAccount } from './user.js';

/** A Palette API key record. Does not include the secret key. Mirrors `v1ApiKey`. */
export interface ApiKey {
  /** The API key's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the API key. */
  spec: ApiKeySpec;
  /** The current status of the API key. */
  status: ApiKeyStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Settings for a new API key. Mirrors `v1ApiKeyEntity`. */
export interface ApiKeyOptions {
  /** The name of the API key. */
  name: string;
  /** When the API key expires. */
  expiry: string | Date;
  /** The UID of the user to create the key for. Default: the current user. */
  user_uid?: string | Pick<UserAccount, 'metadata'> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The owner and expiry of an API key. Mirrors `v1ApiKeySpec`. */
export interface ApiKeySpec {
  /** When the API key expires. */
  expiry: string | null;
  /** The secret key. Palette returns a masked value. */
  key: string | null;
  /** The user who owns the API key. */
  user: ApiKeyUser | null;
}

/** The status of an API key. Mirrors `v1ApiKeyStatus`. */
export interface ApiKeyStatus {
  /** Whether the API key is active. Palette rejects inactive keys. */
  is_active: boolean;
}

/** The user who owns an API key. Mirrors `v1ApiKeyUser`. */
export interface ApiKeyUser {
  /** The first name of the user who owns the API key. */
  first_name: string;
  /** The last name of the user who owns the API key. */
  last_name: string;
  /** The UID of the user who owns the API key. */
  uid: string;
}

/** Manages Palette API keys. */
export class ApiKeys extends Calls {
  /**
   * Lists all API keys.
   *
   * Calls `GET /v1/apiKeys`.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<ApiKey>> {
    return this._list('ApiKeys.list', {}, {}, call);
  }

  /**
   * Gets an API key.
   *
   * Calls `GET /v1/apiKeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such api key.
   */
  async get(uid: string | Pick<ApiKey, 'metadata'>, call?: CallOptions): Promise<ApiKey> {
    return this._value('ApiKeys.get', { uid }, {}, call);
  }

  /**
   * Creates an API key and returns the secret key. The secret cannot be retrieved later. Use `ApiKeys.list` to find
   * the key's UID.
   *
   * Calls `POST /v1/apiKeys`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<ApiKeyOptions> & CallOptions, call?: CallOptions): Promise<Secret> {
    return this._secret('ApiKeys.create', {}, options, call);
  }

  /**
   * Sets whether an API key is active. Palette rejects inactive keys.
   *
   * Calls `PUT /v1/apiKeys/{uid}/state`.
   *
   * @throws `NOT_FOUND` if there is no such api key.
   */
  async setActive(uid: string | Pick<ApiKey, 'metadata'>, active: boolean, call?: CallOptions): Promise<void> {
    await this._value('ApiKeys.set_active', { uid, active }, {}, call);
  }

  /**
   * Deletes an API key.
   *
   * Calls `DELETE /v1/apiKeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such api key.
   */
  async delete(uid: string | Pick<ApiKey, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('ApiKeys.delete', { uid }, {}, call);
  }
}
