// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type Secret, named } from '../calls.js';

/** Beside its address and credentials, what a new provider has. */
export interface CreateOidcProvider {
  /** Whether users log in through it. Default false. */
  enabled?: boolean | undefined;
  /** `JWT` (the default) or `Opaque`. */
  token_type?: string | undefined;
  /** Who makes it: `Generic` (the default), `EntraID`, `Auth0` or `Keycloak`. */
  vendor?: string | undefined;
  /** What it is asked for, separated by spaces. Default `openid profile email`. */
  scopes?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An identity provider that speaks OpenID Connect. One at a time is enabled. */
export interface OidcProvider {
  /** The number. */
  id: number;
  /** The unique name. */
  name: string;
  /** The provider's address. */
  issuer_url: string;
  /** Under which name it knows MAAS. */
  client_id: string;
  /** The password of that. */
  client_secret: string;
  /** Whether users log in through it. */
  enabled: boolean;
  /** `JWT` or `Opaque`. */
  token_type: string;
  /** Who makes it: `Generic`, `EntraID`, `Auth0` or `Keycloak`. */
  vendor: string;
  /** Where it sends users after they logged in. */
  redirect_uri: string;
  /** What it is asked for, separated by spaces. */
  scopes: string;
}

/** What to change of a provider. */
export interface UpdateOidcProvider {
  /** A new name. */
  name?: string | undefined;
  /** The provider's address. */
  issuer_url?: string | undefined;
  /** Under which name it knows MAAS. */
  client_id?: string | undefined;
  /** The password of that. */
  client_secret?: string | Secret | undefined;
  /** Whether users log in through it. */
  enabled?: boolean | undefined;
  /** `JWT` or `Opaque`. */
  token_type?: string | undefined;
  /** Who makes it: `Generic`, `EntraID`, `Auth0` or `Keycloak`. */
  vendor?: string | undefined;
  /** Where it sends users after they logged in. */
  redirect_uri?: string | undefined;
  /** What it is asked for, separated by spaces. */
  scopes?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Identity providers that speak OpenID Connect. */
export class OidcProviders extends Calls {
  /**
   * All providers.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<OidcProvider[]> {
    return this._value('OidcProviders.list', {}, {}, call);
  }

  /**
   * One provider. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such oidc provider.
   */
  async get(provider: number | Pick<OidcProvider, 'id'>, call?: CallOptions): Promise<OidcProvider> {
    return this._value('OidcProviders.get', { provider }, {}, call);
  }

  /**
   * The one that is enabled. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if none is.
   */
  async active(call?: CallOptions): Promise<OidcProvider> {
    return this._value('OidcProviders.active', {}, {}, call);
  }

  /**
   * Creates a provider. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `STATE_CONFLICT` if the name is taken, or another one is enabled.
   */
  create(
    given: ({ name: string; issuer_url: string; client_id: string; client_secret: string | Secret; redirect_uri: string } & CreateOidcProvider & CallOptions),
  ): Promise<OidcProvider>;
  create(
    name: string,
    issuer_url: string,
    client_id: string,
    client_secret: string | Secret,
    redirect_uri: string,
    options?: CreateOidcProvider & CallOptions,
    call?: CallOptions,
  ): Promise<OidcProvider>;
  async create(
    name: string | ({ name: string; issuer_url: string; client_id: string; client_secret: string | Secret; redirect_uri: string } & CreateOidcProvider & CallOptions),
    issuer_url?: string,
    client_id?: string,
    client_secret?: string | Secret,
    redirect_uri?: string,
    options?: CreateOidcProvider & CallOptions,
    call?: CallOptions,
  ): Promise<OidcProvider> {
    return this._value('OidcProviders.create', named({ name, issuer_url, client_id, client_secret, redirect_uri }), options, call);
  }

  /**
   * Changes a provider. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `NOT_FOUND` if there is no such oidc provider.
   */
  async update(provider: number | Pick<OidcProvider, 'id'>, options?: UpdateOidcProvider & CallOptions, call?: CallOptions): Promise<OidcProvider> {
    return this._value('OidcProviders.update', { provider }, options, call);
  }

  /**
   * Deletes a provider. Answers whether there was one. Needs an administrator. Needs version 3.8 or newer.
   *
   * @throws `STATE_CONFLICT` if it is enabled.
   */
  async delete(provider: number | Pick<OidcProvider, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('OidcProviders.delete', { provider }, {}, call);
  }
}
