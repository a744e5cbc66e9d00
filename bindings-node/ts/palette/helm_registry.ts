// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, type WaitOptions, definite } from '../calls.js';
import type { Metadata } from './metadata.js';
import type { Registry, RegistryAuth, RegistryAuthOptions, RegistrySync } from './registry.js';

/**
 * The scope of the registries to list.
 *
 * A newer server may return other values.
 */
export const RegistryScope = {
  /** Only Palette's system registries. */
  System: 'system',
  /** Only the tenant's registries. */
  Tenant: 'tenant',
  /** Both system and tenant registries. */
  All: 'all',
} as const;
export type RegistryScope = (typeof RegistryScope)[keyof typeof RegistryScope];

/** A Helm chart to synchronize from a registry. Mirrors `v1HelmChartOption`. */
export interface HelmChartOptions {
  /** The name of the Helm chart. */
  name?: string | undefined;
  /** The version of the Helm chart. */
  version?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A Helm chart registry. Mirrors `v1HelmRegistry`. */
export interface HelmRegistry {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The Helm registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the Helm registry. */
  spec: HelmRegistrySpec;
  /** The current status of the Helm registry. */
  status: HelmRegistryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The Helm registry settings to validate. Mirrors `v1HelmRegistrySpec`. */
export interface HelmRegistryCheck {
  /** The authentication settings for the registry. */
  auth: RegistryAuthOptions;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private?: boolean | undefined;
  /** The scope that owns the Helm registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Settings for a new Helm registry. Mirrors `v1HelmRegistryEntity`. */
export interface HelmRegistryOptions {
  /** The annotations of the Helm registry. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the Helm registry. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the Helm registry. */
  name: string;
  /** The authentication settings for the registry. */
  auth: RegistryAuthOptions;
  /** The charts to synchronize. Empty means all charts. */
  charts?: Many<HelmChartOptions> | undefined;
  /** Whether to skip the initial synchronization of charts. */
  skip_sync?: boolean | undefined;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private?: boolean | undefined;
  /** The scope that owns the Helm registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The endpoint and credentials of a Helm registry. Mirrors `v1HelmRegistrySpec`. */
export interface HelmRegistrySpec {
  /** The authentication settings for the registry. */
  auth: RegistryAuth | null;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** The name of the Helm registry. */
  name: string;
  /** The UID of the registry. */
  registry_uid: string;
  /** The scope that owns the Helm registry, such as `project`, `tenant` or `system`. */
  scope: string;
}

/** The synchronization status of a Helm registry. Mirrors `v1HelmRegistryStatus`. */
export interface HelmRegistryStatus {
  /** The synchronization status of the registry. */
  sync: RegistrySync | null;
}

/** A summary of a Helm registry, as returned by list calls. Mirrors `v1HelmRegistrySummary`. */
export interface HelmRegistrySummary {
  /** The Helm registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the Helm registry. */
  spec: HelmRegistrySummarySpec;
  /** The current status of the Helm registry. */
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

/** The endpoint and scope in a Helm registry summary. Mirrors `v1HelmRegistrySpecSummary`. */
export interface HelmRegistrySummarySpec {
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** The scope that owns the Helm registry, such as `project`, `tenant` or `system`. */
  scope: string;
}

/** Filter and sort options for listing registries. */
export interface RegistryFilter {
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Whether to list system registries, tenant registries or both. */
  scope?: RegistryScope;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The synchronization status in a registry summary. Mirrors `v1HelmRegistryStatusSummary`. */
export interface RegistrySummaryStatus {
  /** The synchronization status of the registry. */
  sync: RegistrySync | null;
}

/** The desired configuration of an existing Helm registry. Mirrors `v1HelmRegistry`. */
export interface UpdateHelmRegistry {
  /** The annotations of the Helm registry. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the Helm registry. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the Helm registry. */
  name: string;
  /** The authentication settings for the registry. */
  auth: RegistryAuthOptions;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private?: boolean | undefined;
  /** The scope that owns the Helm registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages Helm chart registries. */
export class HelmRegistries extends Calls {
  /**
   * Lists the Helm registries, one page at a time.
   *
   * Calls `GET /v1/registries/helm`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<RegistryFilter> & CallOptions, call?: CallOptions): Pages<HelmRegistry> {
    return this._pages('HelmRegistries.list', {}, () => definite(filter), call);
  }

  /**
   * Lists summaries of the Helm registries, one page at a time.
   *
   * Calls `GET /v1/registries/helm/summary`.
   *
   * @throws The errors that any API call can return.
   */
  summaries(filter?: AnyCase<RegistryFilter> & CallOptions, call?: CallOptions): Pages<HelmRegistrySummary> {
    return this._pages('HelmRegistries.summaries', {}, () => definite(filter), call);
  }

  /**
   * Gets a Helm registry.
   *
   * Calls `GET /v1/registries/helm/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async get(uid: string | Pick<HelmRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<HelmRegistry> {
    return this._value('HelmRegistries.get', { uid }, {}, call);
  }

  /**
   * Validates a registry's endpoint and credentials without saving them.
   *
   * Calls `POST /v1/registries/helm/validate`.
   *
   * @throws The errors that any API call can return.
   */
  async validate(registry: AnyCase<HelmRegistryCheck> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.validate', {}, registry, call);
  }

  /**
   * Adds a registry and returns its UID.
   *
   * Calls `POST /v1/registries/helm`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<HelmRegistryOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('HelmRegistries.create', {}, options, call);
  }

  /**
   * Updates a registry's settings.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/registries/helm/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async update(
    uid: string | Pick<HelmRegistry, 'metadata'> | Registry,
    options: AnyCase<UpdateHelmRegistry> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('HelmRegistries.update', { uid }, options, call);
  }

  /**
   * Removes a registry.
   *
   * Calls `DELETE /v1/registries/helm/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async delete(uid: string | Pick<HelmRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.delete', { uid }, {}, call);
  }

  /**
   * Starts synchronizing the registry's charts. Use `HelmRegistries.waitSynced` to wait for the result.
   *
   * Calls `POST /v1/registries/helm/{uid}/sync`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async sync(uid: string | Pick<HelmRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('HelmRegistries.sync', { uid }, {}, call);
  }

  /**
   * Gets the synchronization status of the registry.
   *
   * Calls `GET /v1/registries/helm/{uid}/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such helm registry.
   */
  async syncStatus(uid: string | Pick<HelmRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<RegistrySync> {
    return this._value('HelmRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not
   * begun.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitSynced(uid: string | Pick<HelmRegistry, 'metadata'> | Registry, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('HelmRegistries.wait_synced', { uid }, {}, wait);
  }
}
