// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Secret } from '../calls.js';

/**
 * The authentication method for a registry. Mirrors `v1RegistryAuth.type`.
 *
 * A newer server may return other values.
 */
export const RegistryAuthType = {
  /** The registry needs no authentication. */
  None: 'noAuth',
  /** Basic authentication with a username and password. */
  Basic: 'basic',
  /** The registry authenticates requests with a token. */
  Token: 'token',
} as const;
export type RegistryAuthType = (typeof RegistryAuthType)[keyof typeof RegistryAuthType];

/** A summary of a registry of any type. Mirrors `v1RegistryMetadata`. */
export interface Registry {
  /** Whether this is the default registry. */
  is_default: boolean;
  /** Whether the registry requires authentication. */
  is_private: boolean;
  /** The registry type: `pack`, `helm` or `oci`. */
  kind: string;
  /** The name of the registry. */
  name: string;
  /** The scope that owns the registry, such as `project`, `tenant` or `system`. */
  scope: string;
  /** The UID of the registry. */
  uid: string;
}

/** The authentication settings for a registry. Mirrors `v1RegistryAuth`. */
export interface RegistryAuth {
  /** The password for basic authentication. */
  password: string | null;
  /** The TLS settings for the connection. */
  tls: RegistryTls | null;
  /** The access token, if the registry uses token authentication. */
  token: string | null;
  /** The registry's authentication method. */
  kind: RegistryAuthType | null;
  /** The username for basic authentication. */
  username: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: RegistryAuthType | null;
}

/** The authentication settings for a registry. Mirrors `v1RegistryAuth`. */
export interface RegistryAuthOptions {
  /** The password for basic authentication. */
  password?: string | Secret | undefined;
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
  /** The access token, if the registry uses token authentication. */
  token?: string | Secret | undefined;
  /** The authentication method. Default: no authentication. */
  kind?: RegistryAuthType | undefined;
  /** The username for basic authentication. */
  username?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The synchronization status of a registry. Mirrors `v1RegistrySyncStatus`. */
export interface RegistrySync {
  /** Whether Palette synchronizes (indexes) the registry's packs. */
  is_sync_supported: boolean;
  /** When Palette last tried to synchronize the registry. */
  last_run_time: string | null;
  /** When Palette last synchronized the registry successfully. */
  last_synced_time: string | null;
  /** A human-readable message about the registry's synchronization. */
  message: string;
  /** The state of the synchronization, as a free-form string from Palette. */
  state: string;
}

/** The TLS settings for connecting to a registry. Mirrors `v1TlsConfiguration`. */
export interface RegistryTls {
  /** The PEM-encoded CA certificate. */
  ca: string;
  /** The PEM-encoded client certificate. */
  certificate: string;
  /** Whether the custom TLS settings are enabled. */
  enabled: boolean;
  /** Whether to skip verification of the server's TLS certificate. */
  insecure_skip_verify: boolean;
  /** The private key of the client certificate. */
  key: string;
}

/** Lists and finds registries of all types. */
export class Registries extends Calls {
  /**
   * Lists summaries of all registries.
   *
   * Calls `GET /v1/registries/metadata`.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Registry>> {
    return this._list('Registries.list', {}, {}, call);
  }

  /**
   * Finds a registry by exact name.
   *
   * @throws `NOT_FOUND` if your API key cannot see a registry with this name.
   */
  async find(name: string, call?: CallOptions): Promise<Registry> {
    return this._value('Registries.find', { name }, {}, call);
  }
}
