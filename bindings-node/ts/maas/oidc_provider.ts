// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type Secret, named } from '../calls.js';

/** Optional settings for a new OIDC provider. */
export interface CreateOidcProvider {
  /** Whether users log in through this provider. Default: false. */
  enabled?: boolean | undefined;
  /** The access token type: `JWT` (the default) or `Opaque`. */
  token_type?: string | undefined;
  /** The provider's vendor: `Generic` (the default), `EntraID`, `Auth0` or `Keycloak`. */
  vendor?: string | undefined;
  /** The OAuth scopes to request, separated by spaces. Default: `openid profile email`. */
  scopes?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An OpenID Connect (OIDC) identity provider. Only one can be enabled at a time. */
export interface OidcProvider {
  /** The ID of the OIDC provider. */
  id: number;
  /** The unique name of the OIDC provider. */
  name: string;
  /** The issuer URL of the provider. */
  issuer_url: string;
  /** The OAuth client ID that MAAS is registered under. */
  client_id: string;
  /** The OAuth client secret that MAAS uses with the OIDC provider. */
  client_secret: string;
  /** Whether users log in through this provider. */
  enabled: boolean;
  /** The access token type: `JWT` or `Opaque`. */
  token_type: string;
  /** The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`. */
  vendor: string;
  /** The URI that the provider redirects users to after login. */
  redirect_uri: string;
  /** The OAuth scopes to request, separated by spaces. */
  scopes: string;
}

/** The fields to update on an OIDC provider. */
export interface UpdateOidcProvider {
  /** The new name of the OIDC provider. */
  name?: string | undefined;
  /** The issuer URL of the provider. */
  issuer_url?: string | undefined;
  /** The OAuth client ID that MAAS is registered under. */
  client_id?: string | undefined;
  /** The OAuth client secret that MAAS uses with the OIDC provider. */
  client_secret?: string | Secret | undefined;
  /** Whether users log in through this provider. */
  enabled?: boolean | undefined;
  /** The access token type: `JWT` or `Opaque`. */
  token_type?: string | undefined;
  /** The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`. */
  vendor?: string | undefined;
  /** The URI that the provider redirects users to after login. */
  redirect_uri?: string | undefined;
  /** The OAuth scopes to request, separated by spaces. */
  scopes?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages OpenID Connect (OIDC) identity providers. */
export class OidcProviders extends Calls {
  /** Lists all OIDC providers. */
  async list(call?: CallOptions): Promise<OidcProvider[]> {
    return this._value('OidcProviders.list', {}, {}, call);
  }

  /**
   * Gets an OIDC provider. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such oidc provider.
   */
  async get(provider: number | Pick<OidcProvider, 'id'>, call?: CallOptions): Promise<OidcProvider> {
    return this._value('OidcProviders.get', { provider }, {}, call);
  }

  /**
   * Gets the OIDC provider that is enabled. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if no provider is enabled.
   */
  async active(call?: CallOptions): Promise<OidcProvider> {
    return this._value('OidcProviders.active', {}, {}, call);
  }

  /**
   * Creates an OIDC provider. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `STATE_CONFLICT` if the name is in use or another provider is already enabled.
   */
  create(
    given: (AnyCase<{ name: string; issuer_url: string; client_id: string; client_secret: string | Secret; redirect_uri: string }> & AnyCase<CreateOidcProvider> & CallOptions),
  ): Promise<OidcProvider>;
  create(
    name: string,
    issuer_url: string,
    client_id: string,
    client_secret: string | Secret,
    redirect_uri: string,
    options?: AnyCase<CreateOidcProvider> & CallOptions,
    call?: CallOptions,
  ): Promise<OidcProvider>;
  async create(
    name: string | (AnyCase<{ name: string; issuer_url: string; client_id: string; client_secret: string | Secret; redirect_uri: string }> & AnyCase<CreateOidcProvider> & CallOptions),
    issuer_url?: string,
    client_id?: string,
    client_secret?: string | Secret,
    redirect_uri?: string,
    options?: AnyCase<CreateOidcProvider> & CallOptions,
    call?: CallOptions,
  ): Promise<OidcProvider> {
    return this._value('OidcProviders.create', named({ name, issuer_url, client_id, client_secret, redirect_uri }), options, call);
  }

  /**
   * Updates an OIDC provider. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `NOT_FOUND` if there is no such oidc provider.
   */
  async update(
    provider: number | Pick<OidcProvider, 'id'>,
    options?: AnyCase<UpdateOidcProvider> & CallOptions,
    call?: CallOptions,
  ): Promise<OidcProvider> {
    return this._value('OidcProviders.update', { provider }, options, call);
  }

  /**
   * Deletes an OIDC provider. Returns whether it existed. Requires an administrator. Requires version 3.8 or later.
   *
   * @throws `STATE_CONFLICT` if the provider is enabled.
   */
  async delete(provider: number | Pick<OidcProvider, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('OidcProviders.delete', { provider }, {}, call);
  }
}
