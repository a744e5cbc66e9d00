// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Pages, type Secret, definite } from '../calls.js';
import type { Gateway } from './gateway.js';
import type { MaasDomain, MaasResourcePool, MaasSubnet, MaasTag, MaasZone } from './maas_properties.js';
import type { Metadata } from './metadata.js';

/**
 * A MAAS cloud account: the endpoint and API key that Palette uses to reach a MAAS region. Mirrors
 * `v1MaasAccount`.
 */
export interface CloudAccount {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The account's metadata, including its name and UID. The `overlordUid` annotation identifies its gateway. */
  metadata: Metadata;
  /** The MAAS endpoint and API key. */
  spec: CloudAccountSpec;
  /** The current status of the cloud account. */
  status: CloudAccountStatus | null;
  /** The state that Palette reports. This property is not enumerable. */
  readonly state: string | null;
  /** The UID of the gateway that the resource belongs to. This property is not enumerable. */
  readonly gateway_uid: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Filter and sort options for listing cloud accounts. */
export interface CloudAccountFilter {
  /** Only cloud accounts with exactly this name. */
  name?: string;
  /** Only cloud accounts in one of these states. */
  state?: Many<string>;
  /** Only cloud accounts that have all of these tags, each written as `key:value` or `key`. */
  tags?: Many<string>;
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response, such as `metadata.uid,metadata.name`. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a cloud account. Mirrors `v1MaasAccount`. */
export interface CloudAccountOptions {
  /** The name of the cloud account. Must be unique within its project or tenant. */
  name: string;
  /** The UID of the Private Cloud Gateway that connects to MAAS. If omitted, Palette connects to MAAS directly. */
  gateway_uid?: string | Pick<Gateway, 'metadata'> | undefined;
  /** The labels of the cloud account. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields. */
  credentials?: MaasCredentials | undefined;
  /** The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass `credentials`. */
  endpoint?: string | undefined;
  /** The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`. */
  api_key?: string | Secret | undefined;
  /** The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name. */
  preferred_subnets?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The MAAS connection settings of a cloud account. Mirrors `v1MaasCloudAccount`. */
export interface CloudAccountSpec {
  /** The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. */
  api_endpoint: string;
  /** The MAAS API key. Palette may return a masked value, so the client never sends this value back. */
  api_key: string | null;
  /** The subnets to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name. */
  preferred_subnets: string[];
}

/** The status of a cloud account. Mirrors `v1CloudAccountStatus`. */
export interface CloudAccountStatus {
  /** The state of the cloud account, as a free-form string from Palette. */
  state: string;
  /** When the cloud provider's token expires, if the account uses a token. */
  token_expiry: string | null;
  /** When the cloud provider's token was generated, if the account uses a token. */
  token_generation_time: string | null;
}

/** A summary of a cloud account of any cloud type. Mirrors `v1CloudAccountSummary`. */
export interface CloudAccountSummary {
  /** The cloud type, such as `maas`. */
  kind: string;
  /**
   * The account's metadata, including its name and UID. The `scope` annotation says whether a project or the tenant
   * owns it.
   */
  metadata: Metadata;
  /** The identity of the cloud account at its cloud provider. */
  spec: CloudAccountSummarySpec;
  /** The current status of the cloud account. */
  status: CloudAccountStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** Filter and sort options for listing the cloud accounts of all cloud types. */
export interface CloudAccountSummaryFilter {
  /** Only cloud accounts with exactly this name. */
  name?: string;
  /** Only cloud accounts in one of these states. */
  state?: Many<string>;
  /** Only cloud accounts that have all of these tags, each written as `key:value` or `key`. */
  tags?: Many<string>;
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Identifies a cloud account at its cloud provider. Mirrors `v1CloudAccountSummary.specSummary`. */
export interface CloudAccountSummarySpec {
  /** The account ID at the cloud provider. */
  account_id: string;
}

/** The endpoint and API key that a gateway uses to connect to MAAS. Mirrors `v1MaasCloudAccount`. */
export interface MaasCredentials {
  /** The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. */
  endpoint: string;
  /** The MAAS API key, in the form `consumer:key:secret`. */
  api_key: string | Secret;
  /** The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name. */
  preferred_subnets?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Operates on one MAAS cloud account, identified by UID or name. */
export class CloudAccountHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * Gets the cloud account.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async get(call?: CallOptions): Promise<CloudAccount> {
    return this._value('CloudAccountHandle.get', {}, {}, call);
  }

  /**
   * Updates the cloud account's settings.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async update(options: AnyCase<CloudAccountOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.update', {}, options, call);
  }

  /** Renames the cloud account. You do not need to provide the MAAS API key. */
  async rename(name: string, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.rename', { name }, {}, call);
  }

  /**
   * Replaces the account's MAAS API key without changing other settings. The gateway validates the new key first. If
   * MAAS rejects it, the account keeps the old key.
   *
   * @throws `BAD_REQUEST`, with the reason from the gateway, if MAAS rejects the key.
   */
  async replaceKey(api_key: string | Secret, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.replace_key', { api_key }, {}, call);
  }

  /**
   * Sets the geographic location of the account's machines.
   *
   * Calls `PATCH /v1/cloudaccounts/{uid}/geoLocation`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async setLocation(latitude: number, longitude: number, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.set_location', { latitude, longitude }, {}, call);
  }

  /**
   * Deletes the cloud account.
   *
   * Calls `DELETE /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if the account does not exist. `STATE_CONFLICT` if clusters still use it.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.delete', {}, {}, call);
  }

  /**
   * Lists the MAAS availability zones.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async zones(call?: CallOptions): Promise<List<MaasZone>> {
    return this._list('CloudAccountHandle.zones', {}, {}, call);
  }

  /**
   * Lists the MAAS DNS domains.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async domains(call?: CallOptions): Promise<List<MaasDomain>> {
    return this._list('CloudAccountHandle.domains', {}, {}, call);
  }

  /**
   * Lists the MAAS resource pools.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async resourcePools(call?: CallOptions): Promise<List<MaasResourcePool>> {
    return this._list('CloudAccountHandle.resource_pools', {}, {}, call);
  }

  /**
   * Lists the MAAS subnets.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async subnets(call?: CallOptions): Promise<List<MaasSubnet>> {
    return this._list('CloudAccountHandle.subnets', {}, {}, call);
  }

  /**
   * Lists the MAAS tags.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async tags(call?: CallOptions): Promise<List<MaasTag>> {
    return this._list('CloudAccountHandle.tags', {}, {}, call);
  }
}

/** Lists, creates and validates MAAS cloud accounts. */
export class CloudAccounts extends Calls {
  /**
   * Lists the MAAS cloud accounts, one page at a time.
   *
   * Calls `GET /v1/cloudaccounts/maas`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<CloudAccountFilter> & CallOptions, call?: CallOptions): Pages<CloudAccount> {
    return this._pages('CloudAccounts.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a cloud account by UID or name.
   *
   * Calls `GET /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async get(uid: string | Pick<CloudAccount, 'metadata'>, call?: CallOptions): Promise<CloudAccount> {
    return this._value('CloudAccounts.get', { uid }, {}, call);
  }

  /**
   * Finds a cloud account by exact name.
   *
   * @throws `NOT_FOUND` if your API key cannot see a cloud account with this name.
   */
  async find(name: string, call?: CallOptions): Promise<CloudAccount> {
    return this._value('CloudAccounts.find', { name }, {}, call);
  }

  /**
   * Creates a cloud account and returns its UID. An account created in tenant scope (with the client's `tenant()`)
   * is available to all projects.
   *
   * Calls `POST /v1/cloudaccounts/maas`.
   *
   * @throws `ALREADY_EXISTS` if the name is in use.
   */
  async create(options: AnyCase<CloudAccountOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('CloudAccounts.create', {}, options, call);
  }

  /**
   * Validates MAAS credentials directly from Palette, without a gateway. Nothing is stored. To validate through a
   * gateway, use `GatewayHandle.validateAccount`.
   *
   * Calls `POST /v1/clouds/maas/account/validate`.
   *
   * @throws `BAD_REQUEST`, with the reason, if MAAS rejects the credentials.
   */
  async validate(credentials: AnyCase<MaasCredentials> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('CloudAccounts.validate', {}, credentials, call);
  }

  /**
   * Lists summaries of the cloud accounts for all cloud types, one page at a time.
   *
   * Calls `GET /v1/cloudaccounts/summary`.
   *
   * @throws The errors that any API call can return.
   */
  summaries(filter?: AnyCase<CloudAccountSummaryFilter> & CallOptions, call?: CallOptions): Pages<CloudAccountSummary> {
    return this._pages('CloudAccounts.summaries', {}, () => definite(filter), call);
  }
}
