// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Secret, type WaitOptions } from '../calls.js';
import type { AwsAccount, AwsCredentials } from './aws.js';
import type { Metadata } from './metadata.js';
import type { OciContent, OciRegistryStatus } from './oci_registry.js';
import type { Registry, RegistrySync, RegistryTls } from './registry.js';

/** An OCI registry in Amazon Elastic Container Registry (ECR). Mirrors `v1EcrRegistry`. */
export interface EcrRegistry {
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The ECR registry's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the ECR registry. */
  spec: EcrRegistrySpec;
  /** The current status of the ECR registry. */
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

/** The ECR registry settings to validate. Mirrors `v1EcrRegistrySpec`. */
export interface EcrRegistryCheck {
  /** The path of the registry's content, relative to the base path. */
  base_content_path?: string | undefined;
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The AWS credentials for accessing the ECR registry. */
  credentials?: AwsCredentials | undefined;
  /** The default AWS region of the ECR registry. */
  default_region?: string | undefined;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private?: boolean | undefined;
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported?: boolean | undefined;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type?: OciContent | undefined;
  /** The scope that owns the ECR registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** The PEM-encoded CA certificate. */
  ca?: string | undefined;
  /** The PEM-encoded client certificate. */
  certificate?: string | undefined;
  /** Whether the custom TLS settings are enabled. */
  tls?: boolean | undefined;
  /** Whether to skip verification of the server's TLS certificate. */
  insecure_skip_verify?: boolean | undefined;
  /** The PEM-encoded client private key. */
  key?: string | Secret | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of an ECR registry. Mirrors `v1EcrRegistry`. */
export interface EcrRegistryOptions {
  /** The annotations of the ECR registry. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the ECR registry. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the ECR registry. */
  name: string;
  /** The path of the registry's content, relative to the base path. */
  base_content_path?: string | undefined;
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The AWS credentials for accessing the ECR registry. */
  credentials?: AwsCredentials | undefined;
  /** The default AWS region of the ECR registry. */
  default_region?: string | undefined;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private?: boolean | undefined;
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported?: boolean | undefined;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type?: OciContent | undefined;
  /** The scope that owns the ECR registry, such as `project`, `tenant` or `system`. */
  scope?: string | undefined;
  /** The PEM-encoded CA certificate. */
  ca?: string | undefined;
  /** The PEM-encoded client certificate. */
  certificate?: string | undefined;
  /** Whether the custom TLS settings are enabled. */
  tls?: boolean | undefined;
  /** Whether to skip verification of the server's TLS certificate. */
  insecure_skip_verify?: boolean | undefined;
  /** The PEM-encoded client private key. */
  key?: string | Secret | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The endpoint and credentials of an ECR registry. Mirrors `v1EcrRegistrySpec`. */
export interface EcrRegistrySpec {
  /** The path of the registry's content, relative to the base path. */
  base_content_path: string;
  /** Whether the registry contains the manifest of Spectro Cloud's packs. */
  contains_spectro_manifest: boolean;
  /** The AWS credentials for accessing the ECR registry. */
  credentials: AwsAccount | null;
  /** The default AWS region of the ECR registry. */
  default_region: string;
  /** The endpoint URL of the registry. */
  endpoint: string;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported: boolean;
  /** The type of content in the registry: Helm charts, packs or Zarf packages. */
  provider_type: OciContent | null;
  /** The UID of the registry. */
  registry_uid: string;
  /** The scope that owns the ECR registry, such as `project`, `tenant` or `system`. */
  scope: string;
  /** The TLS settings for the connection. */
  tls: RegistryTls | null;
}

/** Manages OCI registries in Amazon ECR. */
export class EcrRegistries extends Calls {
  /**
   * Gets an ECR registry.
   *
   * Calls `GET /v1/registries/oci/{uid}/ecr`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async get(uid: string | Pick<EcrRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<EcrRegistry> {
    return this._value('EcrRegistries.get', { uid }, {}, call);
  }

  /**
   * Validates a registry's endpoint and credentials without saving them.
   *
   * Calls `POST /v1/registries/oci/ecr/validate`.
   *
   * @throws The errors that any API call can return.
   */
  async validate(registry: AnyCase<EcrRegistryCheck> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.validate', {}, registry, call);
  }

  /**
   * Adds a registry and returns its UID.
   *
   * With `skip_sync`, Palette does not synchronize the packs at creation.
   *
   * Calls `POST /v1/registries/oci/ecr`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<EcrRegistryOptions & { skip_sync?: boolean | undefined }> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('EcrRegistries.create', {}, options, call);
  }

  /**
   * Updates a registry's settings.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/registries/oci/{uid}/ecr`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async update(
    uid: string | Pick<EcrRegistry, 'metadata'> | Registry,
    options: AnyCase<EcrRegistryOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('EcrRegistries.update', { uid }, options, call);
  }

  /**
   * Removes a registry.
   *
   * Calls `DELETE /v1/registries/oci/{uid}/ecr`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async delete(uid: string | Pick<EcrRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.delete', { uid }, {}, call);
  }

  /**
   * Starts synchronizing the registry's packs. Use `EcrRegistries.waitSynced` to wait for the result.
   *
   * Calls `POST /v1/registries/oci/{uid}/ecr/sync`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async sync(uid: string | Pick<EcrRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.sync', { uid }, {}, call);
  }

  /**
   * Gets the synchronization status of the registry.
   *
   * Calls `GET /v1/registries/oci/{uid}/ecr/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async syncStatus(uid: string | Pick<EcrRegistry, 'metadata'> | Registry, call?: CallOptions): Promise<RegistrySync> {
    return this._value('EcrRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the registry has finished synchronizing.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitSynced(uid: string | Pick<EcrRegistry, 'metadata'> | Registry, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('EcrRegistries.wait_synced', { uid }, {}, wait);
  }
}
