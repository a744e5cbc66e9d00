// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, type WaitOptions, definite } from '../calls.js';
import type { Metadata } from './metadata.js';
import type { RegistryAuth, RegistryAuthOptions, RegistrySync } from './registry.js';

/**
 * Whose registries are meant.
 *
 * Newer servers may send others.
 */
export const RegistryScope = {
  /** Palette's own. */
  System: 'system',
  /** The tenant's. */
  Tenant: 'tenant',
  /** Both. */
  All: 'all',
} as const;
export type RegistryScope = (typeof RegistryScope)[keyof typeof RegistryScope];

/** A Helm chart. Mirrors `v1HelmChartOption`. */
export interface HelmChartOptions {
  /** The name. */
  name?: string | undefined;
  /** The version. */
  version?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A registry of Helm charts. Mirrors `v1HelmRegistry`. */
export interface HelmRegistry {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: HelmRegistrySpec;
  /** How it is. */
  status: HelmRegistryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A registry of Helm charts to try. Mirrors `v1HelmRegistrySpec`. */
export interface HelmRegistryCheck {
  /** How to log in. */
  auth: RegistryAuthOptions;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private?: boolean | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A registry of Helm charts as it is to be. Mirrors `v1HelmRegistryEntity`. */
export interface HelmRegistryOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** How to log in. */
  auth: RegistryAuthOptions;
  /** The charts to read; all if there are none. */
  charts?: Many<HelmChartOptions> | undefined;
  /** Whether the charts are not read yet. */
  skip_sync?: boolean | undefined;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private?: boolean | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where a registry of Helm charts is. Mirrors `v1HelmRegistrySpec`. */
export interface HelmRegistrySpec {
  /** How to log in. */
  auth: RegistryAuth | null;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** The name. */
  name: string;
  /** The registry's uid. */
  registry_uid: string;
  /** Whom it belongs to. */
  scope: string;
}

/** How far a registry of Helm charts has been read. Mirrors `v1HelmRegistryStatus`. */
export interface HelmRegistryStatus {
  /** How far it has been read. */
  sync: RegistrySync | null;
}

/** A registry of Helm charts in a list. Mirrors `v1HelmRegistrySummary`. */
export interface HelmRegistrySummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: HelmRegistrySummarySpec;
  /** How it is. */
  status: RegistrySummaryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Where a listed registry of Helm charts is. Mirrors `v1HelmRegistrySpecSummary`. */
export interface HelmRegistrySummarySpec {
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** Whom it belongs to. */
  scope: string;
}

/** Which registries to list, and in which order. */
export interface RegistryFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** Whose registries. */
  scope?: RegistryScope;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How far a listed registry has been read. Mirrors `v1HelmRegistryStatusSummary`. */
export interface RegistrySummaryStatus {
  /** How far it has been read. */
  sync: RegistrySync | null;
}

/** A registry of Helm charts as it is to be. Mirrors `v1HelmRegistry`. */
export interface UpdateHelmRegistry {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** How to log in. */
  auth: RegistryAuthOptions;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private?: boolean | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Registries of Helm charts. */
export class HelmRegistries extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `GET /v1/registries/helm`.
   *
   * @throws Those of any call.
   */
  list(filter?: RegistryFilter & CallOptions, call?: CallOptions): Pages<HelmRegistry> {
    return this._pages('HelmRegistries.list', {}, () => definite(filter), call);
  }

  /**
   * All of them at a glance, page by page.
   *
   * Mirrors `GET /v1/registries/helm/summary`.
   *
   * @throws Those of any call.
   */
  summaries(filter?: RegistryFilter & CallOptions, call?: CallOptions): Pages<HelmRegistrySummary> {
    return this._pages('HelmRegistries.summaries', {}, () => definite(filter), call);
  }

  /**
   * One registry.
   *
   * Mirrors `GET /v1/registries/helm/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async get(uid: string | Pick<HelmRegistry, 'metadata'>, call?: CallOptions): Promise<HelmRegistry> {
    return this._value('HelmRegistries.get', { uid }, {}, call);
  }

  /**
   * Has the server try a registry. Nothing is stored.
   *
   * Mirrors `POST /v1/registries/helm/validate`.
   *
   * @throws Those of any call.
   */
  async validate(registry: HelmRegistryCheck & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.validate', {}, registry, call);
  }

  /**
   * Adds a registry and returns its uid.
   *
   * Mirrors `POST /v1/registries/helm`.
   *
   * @throws Those of any call.
   */
  async create(options: HelmRegistryOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('HelmRegistries.create', {}, options, call);
  }

  /**
   * Replaces a registry's settings.
   *
   * Mirrors `PUT /v1/registries/helm/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async update(uid: string | Pick<HelmRegistry, 'metadata'>, options: UpdateHelmRegistry & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.update', { uid }, options, call);
  }

  /**
   * Removes a registry.
   *
   * Mirrors `DELETE /v1/registries/helm/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async delete(uid: string | Pick<HelmRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.delete', { uid }, {}, call);
  }

  /**
   * Has the charts read again; see `HelmRegistries.waitSynced`.
   *
   * Mirrors `POST /v1/registries/helm/{uid}/sync`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async sync(uid: string | Pick<HelmRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.sync', { uid }, {}, call);
  }

  /**
   * How far the charts have been read.
   *
   * Mirrors `GET /v1/registries/helm/{uid}/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async syncStatus(uid: string | Pick<HelmRegistry, 'metadata'>, call?: CallOptions): Promise<RegistrySync> {
    return this._value('HelmRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the packs have been read.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitSynced(uid: string | Pick<HelmRegistry, 'metadata'>, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('HelmRegistries.wait_synced', { uid }, {}, wait);
  }
}
