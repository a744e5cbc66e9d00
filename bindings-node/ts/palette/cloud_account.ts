// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many, type Pages, type Secret, definite } from '../calls.js';
import type { Gateway } from './gateway.js';
import type { MaasDomain, MaasResourcePool, MaasSubnet, MaasTag, MaasZone } from './maas_properties.js';
import type { Metadata } from './metadata.js';

/** A MAAS account. Mirrors `v1MaasAccount`. */
export interface CloudAccount {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name, uid; the gateway is the annotation `overlordUid`. */
  metadata: Metadata;
  /** How MAAS is reached. */
  spec: CloudAccountSpec;
  /** Its state. */
  status: CloudAccountStatus | null;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which accounts to list, and in which order. */
export interface CloudAccountFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer, like `metadata.uid,metadata.name`. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A cloud account as it is to be. Mirrors `v1MaasAccount`. */
export interface CloudAccountOptions {
  /** The name; unique in its scope. */
  name: string;
  /** The gateway that reaches MAAS. Without one, Palette itself tries to. */
  gateway_uid?: string | Pick<Gateway, 'metadata'> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** How MAAS is reached. The key has to be given at every update: the server does not give it back. */
  credentials: MaasCredentials;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How MAAS is reached. Mirrors `v1MaasCloudAccount`. */
export interface CloudAccountSpec {
  /** MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`. */
  api_endpoint: string;
  /** The MAAS API key; the server may send a mask in its place. Never sent back. */
  api_key: string | null;
  /** The subnets whose addresses the API server's DNS name prefers, in order. */
  preferred_subnets: string[];
}

/** The state of an account. Mirrors `v1CloudAccountStatus`. */
export interface CloudAccountStatus {
  /** A free word. */
  state: string;
  /** When the cloud's token ends, if there is one. */
  token_expiry: string | null;
  /** When the cloud's token was made, if there is one. */
  token_generation_time: string | null;
}

/** An account of any cloud at a glance. Mirrors `v1CloudAccountSummary`. */
export interface CloudAccountSummary {
  /** The cloud, e.g. `maas`. */
  kind: string;
  /** Name, uid; the annotation `scope` says whom it belongs to. */
  metadata: Metadata;
  /** Which account of the cloud it is. */
  spec: CloudAccountSummarySpec;
  /** Its state. */
  status: CloudAccountStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which accounts of all clouds to list, and in which order. */
export interface CloudAccountSummaryFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which account of its cloud an account is. Mirrors `v1CloudAccountSummary.specSummary`. */
export interface CloudAccountSummarySpec {
  /** The account's id in the cloud. */
  account_id: string;
}

/** How a gateway reaches MAAS. Mirrors `v1MaasCloudAccount`. */
export interface MaasCredentials {
  /** MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`. */
  endpoint: string;
  /** The MAAS API key, `consumer:key:secret`. */
  api_key: string | Secret;
  /** The subnets (CIDR) whose addresses the API server's DNS name prefers, in order. */
  preferred_subnets?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** One MAAS account, by its uid. */
export class CloudAccountHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * The account.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async get(call?: CallOptions): Promise<CloudAccount> {
    return this._value('CloudAccountHandle.get', {}, {}, call);
  }

  /**
   * Replaces the account.
   *
   * Mirrors `PUT /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async update(options: CloudAccountOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.update', {}, options, call);
  }

  /**
   * Gives the account another name; the key need not be given.
   *
   * @throws As any call.
   */
  async rename(name: string, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.rename', { name }, {}, call);
  }

  /**
   * Gives the account another MAAS API key and leaves everything else as it is. The gateway tries the new key first:
   * if MAAS does not accept it, the account keeps the old one.
   *
   * @throws `BAD_REQUEST` with the gateway's reason if MAAS does not accept the key, and as any call.
   */
  async replaceKey(api_key: string | Secret, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.replace_key', { api_key }, {}, call);
  }

  /**
   * Says where the account's machines stand.
   *
   * Mirrors `PATCH /v1/cloudaccounts/{uid}/geoLocation`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async setLocation(latitude: number, longitude: number, call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.set_location', { latitude, longitude }, {}, call);
  }

  /**
   * Deletes the account.
   *
   * Mirrors `DELETE /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND`, or `STATE_CONFLICT` while clusters use it.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('CloudAccountHandle.delete', {}, {}, call);
  }

  /**
   * The availability zones.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async zones(call?: CallOptions): Promise<List<MaasZone>> {
    return this._list('CloudAccountHandle.zones', {}, {}, call);
  }

  /**
   * The DNS domains.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async domains(call?: CallOptions): Promise<List<MaasDomain>> {
    return this._list('CloudAccountHandle.domains', {}, {}, call);
  }

  /**
   * The resource pools.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async resourcePools(call?: CallOptions): Promise<List<MaasResourcePool>> {
    return this._list('CloudAccountHandle.resource_pools', {}, {}, call);
  }

  /**
   * The subnets.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async subnets(call?: CallOptions): Promise<List<MaasSubnet>> {
    return this._list('CloudAccountHandle.subnets', {}, {}, call);
  }

  /**
   * The tags.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async tags(call?: CallOptions): Promise<List<MaasTag>> {
    return this._list('CloudAccountHandle.tags', {}, {}, call);
  }
}

/** MAAS accounts. */
export class CloudAccounts extends Calls {
  /**
   * The accounts, page by page. Mirrors `GET /v1/cloudaccounts/maas`.
   *
   * @throws Those of any call.
   */
  list(filter?: CloudAccountFilter & CallOptions, call?: CallOptions): Pages<CloudAccount> {
    return this._pages('CloudAccounts.list', {}, () => definite(filter), call);
  }

  /**
   * One account, by its uid or its name.
   *
   * Mirrors `GET /v1/cloudaccounts/maas/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cloud account.
   */
  async get(uid: string | Pick<CloudAccount, 'metadata'>, call?: CallOptions): Promise<CloudAccount> {
    return this._value('CloudAccounts.get', { uid }, {}, call);
  }

  /**
   * The account with exactly this name.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
   */
  async find(name: string, call?: CallOptions): Promise<CloudAccount> {
    return this._value('CloudAccounts.find', { name }, {}, call);
  }

  /**
   * Creates an account and returns its uid. In the tenant's scope (`tenant()` of the client) all projects may use
   * it.
   *
   * Mirrors `POST /v1/cloudaccounts/maas`.
   *
   * @throws `ALREADY_EXISTS` and as any call.
   */
  async create(options: CloudAccountOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('CloudAccounts.create', {}, options, call);
  }

  /**
   * Has Palette itself try these credentials, without a gateway; see `GatewayHandle.validateAccount`. Nothing is
   * stored.
   *
   * Mirrors `POST /v1/clouds/maas/account/validate`.
   *
   * @throws `BAD_REQUEST` with the reason if MAAS does not accept them.
   */
  async validate(credentials: MaasCredentials & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('CloudAccounts.validate', {}, credentials, call);
  }

  /**
   * The accounts of all clouds at a glance, page by page.
   *
   * Mirrors `GET /v1/cloudaccounts/summary`.
   *
   * @throws Those of any call.
   */
  summaries(filter?: CloudAccountSummaryFilter & CallOptions, call?: CallOptions): Pages<CloudAccountSummary> {
    return this._pages('CloudAccounts.summaries', {}, () => definite(filter), call);
  }
}
