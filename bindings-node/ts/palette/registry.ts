// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Secret } from '../calls.js';

/**
 * A way to log in to a registry. Mirrors `v1RegistryAuth.type`.
 *
 * Newer servers may send others.
 */
export const RegistryAuthType = {
  /** None is needed. */
  None: 'noAuth',
  /** Name and password. */
  Basic: 'basic',
  /** A token. */
  Token: 'token',
} as const;
export type RegistryAuthType = (typeof RegistryAuthType)[keyof typeof RegistryAuthType];

/** A registry at a glance. Mirrors `v1RegistryMetadata`. */
export interface Registry {
  /** Whether it is the default. */
  is_default: boolean;
  /** Whether a log-in is needed. */
  is_private: boolean;
  /** What it holds: `pack`, `helm` or `oci`. */
  kind: string;
  /** The name. */
  name: string;
  /** Whom it belongs to. */
  scope: string;
  /** The uid. */
  uid: string;
}

/** How to log in to a registry. Mirrors `v1RegistryAuth`. */
export interface RegistryAuth {
  /** The password. */
  password: string | null;
  /** How the connection is secured. */
  tls: RegistryTls | null;
  /** The token. */
  token: string | null;
  /** The way. */
  kind: RegistryAuthType | null;
  /** The user's name. */
  username: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: RegistryAuthType | null;
}

/** How to log in to a registry. Mirrors `v1RegistryAuth`. */
export interface RegistryAuthOptions {
  /** The password. */
  password?: string | Secret | undefined;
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
  /** The token. */
  token?: string | Secret | undefined;
  /** The way. By default none. */
  kind?: RegistryAuthType | undefined;
  /** The user's name. */
  username?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How far the packs of a registry have been read. Mirrors `v1RegistrySyncStatus`. */
export interface RegistrySync {
  /** Whether its packs are read in advance. */
  is_sync_supported: boolean;
  /** When it was last tried. */
  last_run_time: string | null;
  /** When it last succeeded. */
  last_synced_time: string | null;
  /** A sentence. */
  message: string;
  /** Where it is; a free word. */
  state: string;
}

/** How the connection to a registry is secured. Mirrors `v1TlsConfiguration`. */
export interface RegistryTls {
  /** The certificate authority, in PEM. */
  ca: string;
  /** The client's certificate, in PEM. */
  certificate: string;
  /** Whether it is on. */
  enabled: boolean;
  /** Whether the server's certificate is not checked. */
  insecure_skip_verify: boolean;
  /** The key. */
  key: string;
}

/** The registries of all kinds. */
export class Registries extends Calls {
  /**
   * All of them at a glance.
   *
   * Mirrors `GET /v1/registries/metadata`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Registry>> {
    return this._list('Registries.list', {}, {}, call);
  }

  /**
   * The one with exactly this name.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
   */
  async find(name: string, call?: CallOptions): Promise<Registry> {
    return this._value('Registries.find', { name }, {}, call);
  }
}
