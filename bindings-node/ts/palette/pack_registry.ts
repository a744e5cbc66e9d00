// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Pages, type WaitOptions, definite } from '../calls.js';
import type { RegistryFilter, RegistrySummaryStatus } from './helm_registry.js';
import type { Metadata } from './metadata.js';
import type { RegistryAuth, RegistrySync } from './registry.js';

/** A registry of packs. Mirrors `v1PackRegistry`. */
export interface PackRegistry {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: PackRegistrySpec;
  /** How it is. */
  status: PackRegistryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Where a registry of packs is. Mirrors `v1PackRegistrySpec`. */
export interface PackRegistrySpec {
  /** How to log in. */
  auth: RegistryAuth | null;
  /** The address. */
  endpoint: string;
  /** The name. */
  name: string;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** The registry's uid. */
  registry_uid: string;
  /** Whom it belongs to. */
  scope: string;
}

/** How far a registry of packs has been read. Mirrors `v1PackRegistryStatus`. */
export interface PackRegistryStatus {
  /** How far it has been read. */
  sync: RegistrySync | null;
}

/** A registry of packs in a list. Mirrors `v1PackRegistrySummary`. */
export interface PackRegistrySummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: PackRegistrySummarySpec;
  /** How far it has been read. */
  status: RegistrySummaryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Where a listed registry of packs is. Mirrors `v1PackRegistrySpecSummary`. */
export interface PackRegistrySummarySpec {
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** Whom it belongs to. */
  scope: string;
}

/** Registries of packs. */
export class PackRegistries extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `GET /v1/registries/pack`.
   *
   * @throws Those of any call.
   */
  list(filter?: RegistryFilter & CallOptions, call?: CallOptions): Pages<PackRegistry> {
    return this._pages('PackRegistries.list', {}, () => definite(filter), call);
  }

  /**
   * All of them at a glance, page by page.
   *
   * Mirrors `GET /v1/registries/pack/summary`.
   *
   * @throws Those of any call.
   */
  summaries(filter?: RegistryFilter & CallOptions, call?: CallOptions): Pages<PackRegistrySummary> {
    return this._pages('PackRegistries.summaries', {}, () => definite(filter), call);
  }

  /**
   * One registry.
   *
   * Mirrors `GET /v1/registries/pack/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such pack registry.
   */
  async get(uid: string | Pick<PackRegistry, 'metadata'>, call?: CallOptions): Promise<PackRegistry> {
    return this._value('PackRegistries.get', { uid }, {}, call);
  }

  /**
   * Has the packs read again; see `PackRegistries.waitSynced`.
   *
   * Mirrors `POST /v1/registries/pack/{uid}/sync`.
   *
   * @throws `NOT_FOUND` if there is no such pack registry.
   */
  async sync(uid: string | Pick<PackRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('PackRegistries.sync', { uid }, {}, call);
  }

  /**
   * How far the packs have been read.
   *
   * Mirrors `GET /v1/registries/pack/{uid}/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such pack registry.
   */
  async syncStatus(uid: string | Pick<PackRegistry, 'metadata'>, call?: CallOptions): Promise<RegistrySync> {
    return this._value('PackRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the packs have been read.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitSynced(uid: string | Pick<PackRegistry, 'metadata'>, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('PackRegistries.wait_synced', { uid }, {}, wait);
  }
}
