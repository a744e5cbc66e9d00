// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List } from '../calls.js';

/** An SSH public key. MAAS installs it on the machines that its owner deploys. */
export interface SshKey {
  /** The ID of the SSH key. */
  id: number;
  /** The public key, in `authorized_keys` format. */
  key: string;
  /** The account that the key was imported from, such as `lp:name`. Empty if the key was uploaded. */
  keysource: string;
  /** The API path of the SSH key. */
  resource_uri: string;
}

/** Manages the current user's SSH keys. */
export class SshKeys extends Calls {
  /**
   * Lists your SSH keys.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<SshKey>> {
    return this._list('SshKeys.list', {}, {}, call);
  }

  /**
   * Gets an SSH key.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async get(ssh_key: number | Pick<SshKey, 'id'>, call?: CallOptions): Promise<SshKey> {
    return this._value('SshKeys.get', { ssh_key }, {}, call);
  }

  /**
   * Adds an SSH public key in `authorized_keys` format.
   *
   * @throws `BAD_REQUEST` if the key is invalid. `ALREADY_EXISTS` if you have already added it.
   */
  async create(key: string, call?: CallOptions): Promise<SshKey> {
    return this._value('SshKeys.create', { key }, {}, call);
  }

  /**
   * Imports SSH keys from a Launchpad (`lp:name`) or GitHub (`gh:name`) account. MAAS must be able to reach that
   * service.
   *
   * @throws The errors that any API call can return.
   */
  async importFrom(keysource: string, call?: CallOptions): Promise<List<SshKey>> {
    return this._list('SshKeys.import_from', { keysource }, {}, call);
  }

  /**
   * Deletes an SSH key. Returns whether it existed.
   *
   * @throws `FORBIDDEN` if the key belongs to another user.
   */
  async delete(ssh_key: number | Pick<SshKey, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('SshKeys.delete', { ssh_key }, {}, call);
  }
}
