// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type WaitOptions } from '../calls.js';
import type { RegistrySummaryStatus } from './helm_registry.js';
import type { Metadata } from './metadata.js';
import type { RegistryAuth, RegistryAuthOptions, RegistrySync } from './registry.js';

/**
 * What an OCI registry holds. Mirrors `v1BasicOciRegistrySpec.providerType`.
 *
 * Newer servers may send others.
 */
export const OciContent = {
  /** Helm charts. */
  Helm: 'helm',
  /** Packs. */
  Pack: 'pack',
  /** Zarf packages. */
  Zarf: 'zarf',
} as const;
export type OciContent = (typeof OciContent)[keyof typeof OciContent];

/** An OCI registry with a name and a password. Mirrors `v1BasicOciRegistry`. */
export interface BasicOciRegistry {
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: BasicOciRegistrySpec;
  /** How it is. */
  status: OciRegistryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** An OCI registry to try. Mirrors `v1BasicOciRegistrySpec`. */
export interface BasicOciRegistryCheck {
  /** How to log in. */
  auth: RegistryAuthOptions;
  /** The path of the content below the base path. */
  base_content_path?: string | undefined;
  /** The path below the endpoint. */
  base_path?: string | undefined;
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The address. */
  endpoint: string;
  /** Whether its packs are read in advance. */
  is_sync_supported?: boolean | undefined;
  /** What it holds. */
  provider_type?: OciContent | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An OCI registry with a name and a password, as it is to be. Mirrors `v1BasicOciRegistry`. */
export interface BasicOciRegistryOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** How to log in. */
  auth: RegistryAuthOptions;
  /** The path of the content below the base path. */
  base_content_path?: string | undefined;
  /** The path below the endpoint. */
  base_path?: string | undefined;
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest?: boolean | undefined;
  /** The address. */
  endpoint: string;
  /** Whether its packs are read in advance. */
  is_sync_supported?: boolean | undefined;
  /** What it holds. */
  provider_type?: OciContent | undefined;
  /** Whom it belongs to. */
  scope?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where such a registry is. Mirrors `v1BasicOciRegistrySpec`. */
export interface BasicOciRegistrySpec {
  /** How to log in. */
  auth: RegistryAuth | null;
  /** The path of the content below the base path. */
  base_content_path: string;
  /** The path below the endpoint. */
  base_path: string;
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest: boolean;
  /** The address. */
  endpoint: string;
  /** Whether its packs are read in advance. */
  is_sync_supported: boolean;
  /** What it holds. */
  provider_type: OciContent | null;
  /** The registry's uid. */
  registry_uid: string;
  /** Whom it belongs to. */
  scope: string;
}

/** An OCI registry in a list. Mirrors `v1OciRegistry`. */
export interface OciRegistry {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: OciRegistrySummarySpec;
  /** How far it has been read. */
  status: RegistrySummaryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** How far an OCI registry has been read. Mirrors `v1OciRegistryStatus`. */
export interface OciRegistryStatus {
  /** How far it has been read. */
  sync: RegistrySync | null;
}

/** Where a listed OCI registry is. Mirrors `v1OciRegistrySpec`. */
export interface OciRegistrySummarySpec {
  /** Whether it holds the manifest of Palette's own packs. */
  contains_spectro_manifest: boolean;
  /** The region. */
  default_region: string;
  /** The address. */
  endpoint: string;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** What it holds. */
  provider_type: string;
  /** How to log in: `basic` or `ecr`. */
  registry_type: string;
  /** Whom it belongs to. */
  scope: string;
}

/** OCI registries with a name and a password. */
export class BasicOciRegistries extends Calls {
  /**
   * One registry.
   *
   * Mirrors `GET /v1/registries/oci/{uid}/basic`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async get(uid: string | Pick<BasicOciRegistry, 'metadata'>, call?: CallOptions): Promise<BasicOciRegistry> {
    return this._value('BasicOciRegistries.get', { uid }, {}, call);
  }

  /**
   * Has the server try a registry. Nothing is stored.
   *
   * Mirrors `POST /v1/registries/oci/basic/validate`.
   *
   * @throws Those of any call.
   */
  async validate(registry: BasicOciRegistryCheck & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('BasicOciRegistries.validate', {}, registry, call);
  }

  /**
   * Adds a registry and returns its uid.
   *
   * Mirrors `POST /v1/registries/oci/basic`.
   *
   * @throws Those of any call.
   */
  async create(options: BasicOciRegistryOptions & { skip_sync?: boolean | undefined } & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('BasicOciRegistries.create', {}, options, call);
  }

  /**
   * Replaces a registry's settings.
   *
   * Mirrors `PUT /v1/registries/oci/{uid}/basic`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async update(
    uid: string | Pick<BasicOciRegistry, 'metadata'>,
    options: BasicOciRegistryOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BasicOciRegistries.update', { uid }, options, call);
  }

  /**
   * Removes a registry.
   *
   * Mirrors `DELETE /v1/registries/oci/{uid}/basic`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async delete(uid: string | Pick<BasicOciRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('BasicOciRegistries.delete', { uid }, {}, call);
  }

  /**
   * Has the packs read again; see `BasicOciRegistries.waitSynced`.
   *
   * Mirrors `POST /v1/registries/oci/{uid}/basic/sync`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async sync(uid: string | Pick<BasicOciRegistry, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('BasicOciRegistries.sync', { uid }, {}, call);
  }

  /**
   * How far the packs have been read.
   *
   * Mirrors `GET /v1/registries/oci/{uid}/basic/sync/status`.
   *
   * @throws `NOT_FOUND` if there is no such basic oci registry.
   */
  async syncStatus(uid: string | Pick<BasicOciRegistry, 'metadata'>, call?: CallOptions): Promise<RegistrySync> {
    return this._value('BasicOciRegistries.sync_status', { uid }, {}, call);
  }

  /**
   * Waits until the packs have been read.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitSynced(uid: string | Pick<BasicOciRegistry, 'metadata'>, wait?: WaitOptions): Promise<RegistrySync> {
    return this._wait('BasicOciRegistries.wait_synced', { uid }, {}, wait);
  }
}

/** OCI registries of every kind. */
export class OciRegistries extends Calls {
  /**
   * All of them.
   *
   * Mirrors `GET /v1/registries/oci/summary`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<OciRegistry>> {
    return this._list('OciRegistries.list', {}, {}, call);
  }
}
