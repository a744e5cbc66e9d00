// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List } from '../calls.js';

/** An X.509 certificate that grants access to the Windows machines that its owner deploys. */
export interface SslKey {
  /** The ID of the SSL key. */
  id: number;
  /** The PEM-encoded certificate. */
  key: string;
  /** The API path of the SSL key. */
  resource_uri: string;
}

/** Manages the current user's SSL keys. */
export class SslKeys extends Calls {
  /**
   * Lists your SSL keys.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<SslKey>> {
    return this._list('SslKeys.list', {}, {}, call);
  }

  /**
   * Gets an SSL key.
   *
   * @throws `NOT_FOUND` if there is no such ssl key.
   */
  async get(ssl_key: number | Pick<SslKey, 'id'>, call?: CallOptions): Promise<SslKey> {
    return this._value('SslKeys.get', { ssl_key }, {}, call);
  }

  /**
   * Adds a PEM-encoded X.509 certificate.
   *
   * @throws `BAD_REQUEST` if the certificate is invalid. `ALREADY_EXISTS` if you have already added it.
   */
  async create(key: string, call?: CallOptions): Promise<SslKey> {
    return this._value('SslKeys.create', { key }, {}, call);
  }

  /**
   * Deletes an SSL key. Returns whether it existed.
   *
   * @throws `FORBIDDEN` if the key belongs to another user.
   */
  async delete(ssl_key: number | Pick<SslKey, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('SslKeys.delete', { ssl_key }, {}, call);
  }
}
