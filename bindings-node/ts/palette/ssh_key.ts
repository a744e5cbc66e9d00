// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, definite } from '../calls.js';
import type { Metadata } from './metadata.js';

/** A public SSH key. Mirrors `v1UserAssetSsh`. */
export interface SshKey {
  /** The SSH key's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the SSH key. */
  spec: SshKeySpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Filter and sort options for listing SSH keys. */
export interface SshKeyFilter {
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a public SSH key. Mirrors `v1UserAssetSshEntity`. */
export interface SshKeyOptions {
  /** The name of the SSH key. */
  name: string;
  /** The public key, in `authorized_keys` format. */
  public_key: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A public SSH key. Mirrors `v1UserAssetSshSpec`. */
export interface SshKeySpec {
  /** The public SSH key. */
  public_key: string;
}

/** Manages SSH keys. */
export class SshKeys extends Calls {
  /**
   * Lists all SSH keys.
   *
   * Calls `GET /v1/users/assets/sshkeys`.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<SshKeyFilter> & CallOptions, call?: CallOptions): Promise<List<SshKey>> {
    return this._list('SshKeys.list', {}, definite(filter), call);
  }

  /**
   * Gets an SSH key.
   *
   * Calls `GET /v1/users/assets/sshkeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async get(uid: string | Pick<SshKey, 'metadata'>, call?: CallOptions): Promise<SshKey> {
    return this._value('SshKeys.get', { uid }, {}, call);
  }

  /**
   * Stores an SSH public key and returns its UID.
   *
   * Calls `POST /v1/users/assets/sshkeys`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<SshKeyOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('SshKeys.create', {}, options, call);
  }

  /**
   * Updates an SSH key. Existing clusters keep the old key.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/users/assets/sshkeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async update(uid: string | Pick<SshKey, 'metadata'>, options: AnyCase<SshKeyOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('SshKeys.update', { uid }, options, call);
  }

  /**
   * Deletes an SSH key. Existing clusters keep the key.
   *
   * Calls `DELETE /v1/users/assets/sshkeys/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such ssh key.
   */
  async delete(uid: string | Pick<SshKey, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('SshKeys.delete', { uid }, {}, call);
  }
}
