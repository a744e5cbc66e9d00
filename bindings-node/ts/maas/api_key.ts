// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type Secret } from '../calls.js';

/** One of the current user's API keys, without the token secret. */
export interface StoredApiKey {
  /** The name of the API key. */
  name: string;
  /** The token key (the second part of the API key). Use it to rename or delete the key. */
  token_key: string;
}

/** Manages the current user's API keys. */
export class ApiKeys extends Calls {
  /** Lists your API keys, without their secrets. */
  async list(call?: CallOptions): Promise<StoredApiKey[]> {
    return this._value('ApiKeys.list', {}, {}, call);
  }

  /**
   * Creates an API key and returns it as `consumer:token:secret`. You can pass the result to the client builder.
   *
   * `name` labels the key.
   */
  async create(options?: { name?: string | undefined } & CallOptions, call?: CallOptions): Promise<Secret> {
    return this._secret('ApiKeys.create', {}, options, call);
  }

  /**
   * Renames an API key.
   *
   * @throws `NOT_FOUND` if you have no API key with this name or token key.
   */
  async rename(token_key: string | Pick<StoredApiKey, 'token_key'>, name: string, call?: CallOptions): Promise<void> {
    await this._value('ApiKeys.rename', { token_key, name }, {}, call);
  }

  /**
   * Deletes an API key. MAAS rejects any further requests that use it.
   *
   * @throws `NOT_FOUND` if you have no API key with this name or token key.
   */
  async delete(token_key: string | Pick<StoredApiKey, 'token_key'>, call?: CallOptions): Promise<void> {
    await this._value('ApiKeys.delete', { token_key }, {}, call);
  }
}
