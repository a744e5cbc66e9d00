// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, definite } from '../calls.js';
import type { Metadata } from './metadata.js';

/** A public SSH key. Mirrors `v1UserAssetSsh`. */
export interface SshKey {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: SshKeySpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which keys to list, and in which order. */
export interface SshKeyFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A public SSH key as it is to be. Mirrors `v1UserAssetSshEntity`. */
export interface SshKeyOptions {
  /** The name. */
  name: string;
  /** The key, like a line of `authorized_keys`. */
  public_key: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A public SSH key. Mirrors `v1UserAssetSshSpec`. */
export interface SshKeySpec {
  /** The public key. */
  public_key: string;
}

/** SSH keys. */
export class SshKeys extends Calls {
  /**
   * All of them.
   *
   * Mirrors `GET /v1/users/assets/sshkeys`.
   *
   * @throws Those of any call.
   */
  async list(filter?: SshKeyFilter & CallOptions, call?: CallOptions): Promise<List<SshKey>> {
    return this._list('SshKeys.list', {}, definite(filter), call);
  }

  /**
   * One key.
   *
   * Mirrors `GET /v1/users/assets/sshkeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async get(uid: string | Pick<SshKey, 'metadata'>, call?: CallOptions): Promise<SshKey> {
    return this._value('SshKeys.get', { uid }, {}, call);
  }

  /**
   * Stores a key and returns its uid.
   *
   * Mirrors `POST /v1/users/assets/sshkeys`.
   *
   * @throws Those of any call.
   */
  async create(options: SshKeyOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('SshKeys.create', {}, options, call);
  }

  /**
   * Replaces a key. Clusters keep what they have.
   *
   * Mirrors `PUT /v1/users/assets/sshkeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async update(uid: string | Pick<SshKey, 'metadata'>, options: SshKeyOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('SshKeys.update', { uid }, options, call);
  }

  /**
   * Deletes a key. Clusters keep what they have.
   *
   * Mirrors `DELETE /v1/users/assets/sshkeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async delete(uid: string | Pick<SshKey, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('SshKeys.delete', { uid }, {}, call);
  }
}
