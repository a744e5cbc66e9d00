// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Pages, type WaitOptions, definite } from '../calls.js';
import type { RegistryFilter, RegistrySummaryStatus } from './helm_registry.js';
import type { Metadata } from './metadata.js';
import type { Registry, RegistryAuth, RegistrySync } from './registry.js';

/** A registry of packs in Palette's native format. Mirrors `v1PackRegistry`. */
export interface PackRegistry {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The pack registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the pack registry. */
  spec: PackRegistrySpec;
  /** The current status of the pack registry. */
  status: PackRegistryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The endpoint and credentials of a pack registry. Mirrors `v1PackRegistrySpec`. */
export interface PackRegistrySpec {
  /** The authentication settings for the registry. */
  auth: RegistryAuth | null;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** The name of the pack registry. */
  name: string;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** The UID of the registry. */
  registry_uid: string;
  /** The scope that owns the pack registry, such as `project`, `tenant` or `system`. */
  scope: string;
}

/** The synchronization status of a pack registry. Mirrors `v1PackRegistryStatus`. */
export interface PackRegistryStatus {
  /** The synchronization status of the registry. */
  sync: RegistrySync | null;
}

/** A summary of a pack registry, as returned by list calls. Mirrors `v1PackRegistrySummary`. */
export interface PackRegistrySummary {
  /** The pack registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the pack registry. */
  spec: PackRegistrySummarySpec;
  /** The synchronization status of the registry. */
  status: RegistrySummaryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The endpoint and scope in a pack registry summary. Mirrors `v1PackRegistrySpecSummary`. */
export interface PackRegistrySummarySpec {
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** The scope that owns the pack registry, such as `project`, `tenant` or `system`. */
  scope: string;
}

/** Lists and synchronizes pack registries. */
export class PackRegistries extends Calls {
  /**
   * Lists the pack registries, one page at a time.
   *
   * Calls `GET /v1/registries/pack`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<RegistryFilter> & CallOptions, call?: CallOptions): Pages<PackRegistry> {
    return this._pages('PackRegistries.list', {}, () => definite(filter), call);
  }

  /**
   * Lists summaries of the pack registries, one page at a time.
   *
   * Calls `GET /v1/registries/pack/summary`.
   *
   * @throws The errors that any API call can return.
   */
  summaries(filter?: AnyCase<RegistryFilter> & CallOptions, call?: CallOptions): Pages<PackRegistrySummary> {
    return this._pages('PackRegistries.summaries', {}, () => definite(filter), call);
  }

  /**
   * Gets a pack registry.
   *
   * Calls `GET /v1/registries/pack/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such pack registry.
   */
  async get(uid: string | Pick<PackRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<PackRegistry> {
    return this._value('PackRegistries.get', { uid }, {}, call);
  }

  /**
   * Starts synchronizing the registry's packs. Use `PackRegistries.waitSynced` to wait for the result.
   *
   * Calls `POST /v1/registries/pack/{uid}/sync`.
   *
   * @throws `NOT_FOUND` if there is no such pack registry.
   */
  async sync(uid: string | Pick<PackRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('PackRegistries.sync', { uid }, {}, call);
  }

  /**
   * Gets the synchronization status of the registry.
   *
   * Calls `GET /v1/registries/pack/{uid}/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such pack registry.
   */
  async syncStatus(uid: string | Pick<PackRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<RegistrySync> {
    return this._value('PackRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not
   * begun.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitSynced(uid: string | Pick<PackRegistry, 'metadata'> | Registry, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('PackRegistries.wait_synced', { uid }, {}, wait);
  }
}
