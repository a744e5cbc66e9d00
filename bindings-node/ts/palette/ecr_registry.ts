// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Secret, type WaitOptions } from '../calls.js';
import type { AwsAccount, AwsCredentials } from './aws.js';
import type { Metadata } from './metadata.js';
import type { OciContent, OciRegistryStatus } from './oci_registry.js';
import type { RegistrySync, RegistryTls } from './registry.js';

/** An OCI registry of AWS (ECR). Mirrors `v1EcrRegistry`. */
export interface EcrRegistry {
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: EcrRegistrySpec;
  /** How it is. */
  status: OciRegistryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** An OCI registry of AWS (ECR) to try. Mirrors `v1EcrRegistrySpec`. */
export interface EcrRegistryCheck {
  /** The path of the content below the base path. */
  base_content_path?: string | undefined;
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The credentials. */
  credentials?: AwsCredentials | undefined;
  /** The region. */
  default_region?: string | undefined;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private?: boolean | undefined;
  /** Whether its packs are read in advance. */
  is_sync_supported?: boolean | undefined;
  /** What it holds. */
  provider_type?: OciContent | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** The certificate authority, in PEM. */
  ca?: string | undefined;
  /** The client's certificate, in PEM. */
  certificate?: string | undefined;
  /** Whether the connection is secured with what follows. */
  tls?: boolean | undefined;
  /** Whether the server's certificate is not checked. */
  insecure_skip_verify?: boolean | undefined;
  /** The client's key, in PEM. */
  key?: string | Secret | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An OCI registry of AWS (ECR) as it is to be. Mirrors `v1EcrRegistry`. */
export interface EcrRegistryOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The path of the content below the base path. */
  base_content_path?: string | undefined;
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The credentials. */
  credentials?: AwsCredentials | undefined;
  /** The region. */
  default_region?: string | undefined;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private?: boolean | undefined;
  /** Whether its packs are read in advance. */
  is_sync_supported?: boolean | undefined;
  /** What it holds. */
  provider_type?: OciContent | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** The certificate authority, in PEM. */
  ca?: string | undefined;
  /** The client's certificate, in PEM. */
  certificate?: string | undefined;
  /** Whether the connection is secured with what follows. */
  tls?: boolean | undefined;
  /** Whether the server's certificate is not checked. */
  insecure_skip_verify?: boolean | undefined;
  /** The client's key, in PEM. */
  key?: string | Secret | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where such a registry is. Mirrors `v1EcrRegistrySpec`. */
export interface EcrRegistrySpec {
  /** The path of the content below the base path. */
  base_content_path: string;
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest: boolean;
  /** The credentials. */
  credentials: AwsAccount | null;
  /** The region. */
  default_region: string;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** Whether its packs are read in advance. */
  is_sync_supported: boolean;
  /** What it holds. */
  provider_type: OciContent | null;
  /** The registry's uid. */
  registry_uid: string;
  /** Whom it belongs to. */
  scope: string;
  /** How the connection is secured. */
  tls: RegistryTls | null;
}

/** OCI registries of AWS (ECR). */
export class EcrRegistries extends Calls {
  /**
   * One registry.
   *
   * Mirrors `GET /v1/registries/oci/{uid}/ecr`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async get(uid: string | Pick<EcrRegistry, 'metadata'>, call?: CallOptions): Promise<EcrRegistry> {
    return this._value('EcrRegistries.get', { uid }, {}, call);
  }

  /**
   * Has the server try a registry. Nothing is stored.
   *
   * Mirrors `POST /v1/registries/oci/ecr/validate`.
   *
   * @throws Those of any call.
   */
  async validate(registry: EcrRegistryCheck & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.validate', {}, registry, call);
  }

  /**
   * Adds a registry and returns its uid.
   *
   * Mirrors `POST /v1/registries/oci/ecr`.
   *
   * @throws Those of any call.
   */
  async create(options: EcrRegistryOptions & { skip_sync?: boolean | undefined } & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('EcrRegistries.create', {}, options, call);
  }

  /**
   * Replaces a registry's settings.
   *
   * Mirrors `PUT /v1/registries/oci/{uid}/ecr`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async update(uid: string | Pick<EcrRegistry, 'metadata'>, options: EcrRegistryOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.update', { uid }, options, call);
  }

  /**
   * Removes a registry.
   *
   * Mirrors `DELETE /v1/registries/oci/{uid}/ecr`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async delete(uid: string | Pick<EcrRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.delete', { uid }, {}, call);
  }

  /**
   * Has the packs read again; see `EcrRegistries.waitSynced`.
   *
   * Mirrors `POST /v1/registries/oci/{uid}/ecr/sync`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async sync(uid: string | Pick<EcrRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('EcrRegistries.sync', { uid }, {}, call);
  }

  /**
   * How far the packs have been read.
   *
   * Mirrors `GET /v1/registries/oci/{uid}/ecr/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such ecr registry.
   */
  async syncStatus(uid: string | Pick<EcrRegistry, 'metadata'>, call?: CallOptions): Promise<RegistrySync> {
    return this._value('EcrRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the packs have been read.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitSynced(uid: string | Pick<EcrRegistry, 'metadata'>, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('EcrRegistries.wait_synced', { uid }, {}, wait);
  }
}
