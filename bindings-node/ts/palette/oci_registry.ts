// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type WaitOptions } from '../calls.js';
import type { RegistrySummaryStatus } from './helm_registry.js';
import type { Metadata } from './metadata.js';
import type { Registry, RegistryAuth, RegistryAuthOptions, RegistrySync } from './registry.js';

/**
 * The type of content in an OCI registry. Mirrors `v1BasicOciRegistrySpec.providerType`.
 *
 * A newer server may return other values.
 */
export const OciContent = {
  /** The registry contains Helm charts. */
  Helm: 'helm',
  /** The registry contains Palette packs. */
  Pack: 'pack',
  /** The registry contains Zarf packages. */
  Zarf: 'zarf',
} as const;
export type OciContent = (typeof OciContent)[keyof typeof OciContent];

/** An OCI registry that uses basic authentication (username and password). Mirrors `v1BasicOciRegistry`. */
export interface BasicOciRegistry {
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The OCI registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the OCI registry. */
  spec: BasicOciRegistrySpec;
  /** The current status of the OCI registry. */
  status: OciRegistryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The OCI registry settings to validate. Mirrors `v1BasicOciRegistrySpec`. */
export interface BasicOciRegistryCheck {
  /** The authentication settings for the registry. */
  auth: RegistryAuthOptions;
  /** The path of the registry's content, relative to the base path. */
  base_content_path?: string | undefined;
  /** The base path of the registry, relative to its endpoint. */
  base_path?: string | undefined;
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported?: boolean | undefined;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type?: OciContent | undefined;
  /** The scope that owns the OCI registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of an OCI registry that uses basic authentication. Mirrors `v1BasicOciRegistry`. */
export interface BasicOciRegistryOptions {
  /** The annotations of the OCI registry. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the OCI registry. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the OCI registry. */
  name: string;
  /** The authentication settings for the registry. */
  auth: RegistryAuthOptions;
  /** The path of the registry's content, relative to the base path. */
  base_content_path?: string | undefined;
  /** The base path of the registry, relative to its endpoint. */
  base_path?: string | undefined;
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported?: boolean | undefined;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type?: OciContent | undefined;
  /** The scope that owns the OCI registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The endpoint and credentials of an OCI registry that uses basic authentication. Mirrors
 * `v1BasicOciRegistrySpec`.
 */
export interface BasicOciRegistrySpec {
  /** The authentication settings for the registry. */
  auth: RegistryAuth | null;
  /** The path of the registry's content, relative to the base path. */
  base_content_path: string;
  /** The base path of the registry, relative to its endpoint. */
  base_path: string;
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest: boolean;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported: boolean;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type: OciContent | null;
  /** The UID of the registry. */
  registry_uid: string;
  /** The scope that owns the OCI registry, such as `project`, `tenant` or `system`. */
  scope: string;
}

/** A summary of an OCI registry, as returned by list calls. Mirrors `v1OciRegistry`. */
export interface OciRegistry {
  /** The OCI registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the OCI registry. */
  spec: OciRegistrySummarySpec;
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

/** The synchronization status of an OCI registry. Mirrors `v1OciRegistryStatus`. */
export interface OciRegistryStatus {
  /** The synchronization status of the registry. */
  sync: RegistrySync | null;
}

/** The endpoint, type and scope in an OCI registry summary. Mirrors `v1OciRegistrySpec`. */
export interface OciRegistrySummarySpec {
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest: boolean;
  /** The default AWS region, for an ECR registry. */
  default_region: string;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type: string;
  /** The registry type: `basic` or `ecr`. */
  registry_type: string;
  /** The scope that owns the OCI registry, such as `project`, `tenant` or `system`. */
  scope: string;
}

/** Manages OCI registries that use basic authentication. */
export class BasicOciRegistries extends Calls {
  /**
   * Gets an OCI registry.
   *
   * Calls `GET /v1/registries/oci/{uid}/basic`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async get(uid: string | Pick<BasicOciRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<BasicOciRegistry> {
    return this._value('BasicOciRegistries.get', { uid }, {}, call);
  }

  /**
   * Validates a registry's endpoint and credentials without saving them.
   *
   * Calls `POST /v1/registries/oci/basic/validate`.
   *
   * @throws The errors that any API call can return.
   */
  async validate(registry: AnyCase<BasicOciRegistryCheck> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('BasicOciRegistries.validate', {}, registry, call);
  }

  /**
   * Adds a registry and returns its UID.
   *
   * With `skip_sync`, Palette does not synchronize the packs at creation.
   *
   * Calls `POST /v1/registries/oci/basic`.
   *
   * @throws The errors that any API call can return.
   */
  async create(
    options: AnyCase<BasicOciRegistryOptions & { skip_sync?: boolean | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<string> {
    return this._value('BasicOciRegistries.create', {}, options, call);
  }

  /**
   * Updates a registry's settings.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/registries/oci/{uid}/basic`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async update(
    uid: string | Pick<BasicOciRegistry, 'metadata'> | Registry,
    options: AnyCase<BasicOciRegistryOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BasicOciRegistries.update', { uid }, options, call);
  }

  /**
   * Removes a registry.
   *
   * Calls `DELETE /v1/registries/oci/{uid}/basic`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async delete(uid: string | Pick<BasicOciRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('BasicOciRegistries.delete', { uid }, {}, call);
  }

  /**
   * Starts synchronizing the registry's packs. Use `BasicOciRegistries.waitSynced` to wait for the result.
   *
   * Calls `POST /v1/registries/oci/{uid}/basic/sync`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async sync(uid: string | Pick<BasicOciRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('BasicOciRegistries.sync', { uid }, {}, call);
  }

  /**
   * Gets the synchronization status of the registry.
   *
   * Calls `GET /v1/registries/oci/{uid}/basic/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async syncStatus(uid: string | Pick<BasicOciRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<RegistrySync> {
    return this._value('BasicOciRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not
   * begun.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitSynced(uid: string | Pick<BasicOciRegistry, 'metadata'> | Registry, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('BasicOciRegistries.wait_synced', { uid }, {}, wait);
  }
}

/** Lists OCI registries of all types. */
export class OciRegistries extends Calls {
  /**
   * Lists all OCI registries.
   *
   * Calls `GET /v1/registries/oci/summary`.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<OciRegistry>> {
    return this._list('OciRegistries.list', {}, {}, call);
  }
}
