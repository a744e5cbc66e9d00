// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, definite, named } from '../calls.js';
import type { Domain } from './domain.js';
import type { IpAddress } from './ip_address.js';

/** What a new name has. */
export interface CreateDnsResource {
  /** Its addresses. */
  ip_addresses?: Many<string> | undefined;
  /** The time to live of its addresses, in seconds. */
  address_ttl?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A name in DNS. */
export interface DnsResource {
  /** The number; -1 if MAAS made it for a machine. */
  id: number;
  /** The name with its domain. */
  fqdn: string;
  /** The time to live of its addresses, in seconds; `null` for the domain's. */
  address_ttl: number | null;
  /** Its addresses. */
  ip_addresses: IpAddress[];
  /** Its other records. */
  resource_records: ResourceRecord[];
  /** Its path on the server. */
  resource_uri: string;
}

/** Which names to list. */
export interface DnsResourceFilter {
  /** The name with its domain. */
  fqdn?: string;
  /** The domain, by name. */
  domain?: string | Pick<Domain, 'name'>;
  /** The name without its domain. */
  name?: string;
  /** Those with a record of this type. */
  rrtype?: string;
  /** Whether to list the names of machines as well. */
  all?: boolean;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A record of a name. */
export interface ResourceRecord {
  /** The type, e.g. `A`, `CNAME` or `TXT`. */
  rrtype: string;
  /** The data. */
  rrdata: string;
  /** The time to live, in seconds; `null` for the domain's. */
  ttl: number | null;
  /** The system id of the node that the name belongs to. */
  system_id: string | null;
  /** What kind of node that is; 0 is a machine. */
  node_type: number | null;
  /** The number of the user who reserved the address. */
  user_id: number | null;
  /** The number of the name. */
  dnsresource_id: number | null;
  /** The number of the record. */
  dnsdata_id: number | null;
}

/** What to change of a name. */
export interface UpdateDnsResource {
  /** The name with its domain. */
  fqdn?: string | undefined;
  /** Its addresses. */
  ip_addresses?: Many<string> | undefined;
  /** The time to live of its addresses, in seconds. */
  address_ttl?: number | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Names in DNS and the addresses they lead to. */
export class DnsResources extends Calls {
  /**
   * The names that the filter lets through.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async list(filter?: DnsResourceFilter & CallOptions, call?: CallOptions): Promise<List<DnsResource>> {
    return this._list('DnsResources.list', {}, definite(filter), call);
  }

  /**
   * One name.
   *
   * @throws `NOT_FOUND` if there is no such dns resource.
   */
  async get(dns_resource: number | Pick<DnsResource, 'id'>, call?: CallOptions): Promise<DnsResource> {
    return this._value('DnsResources.get', { dns_resource }, {}, call);
  }

  /**
   * Creates a name, e.g. `www.example.com` or `*.example.com`, with its addresses. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  create(
    fqdn: string | ({ fqdn: string } & CreateDnsResource & CallOptions),
    options?: CreateDnsResource & CallOptions,
    call?: CallOptions,
  ): Promise<DnsResource>;
  create(fqdn: string, options?: CreateDnsResource & CallOptions, call?: CallOptions): Promise<DnsResource>;
  async create(
    fqdn: string | ({ fqdn: string } & CreateDnsResource & CallOptions),
    options?: CreateDnsResource & CallOptions,
    call?: CallOptions,
  ): Promise<DnsResource> {
    return this._value('DnsResources.create', named({ fqdn }), options, call);
  }

  /**
   * Changes a name. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns resource.
   */
  async update(dns_resource: number | Pick<DnsResource, 'id'>, options?: UpdateDnsResource & CallOptions, call?: CallOptions): Promise<DnsResource> {
    return this._value('DnsResources.update', { dns_resource }, options, call);
  }

  /**
   * Deletes a name with its records. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns resource.
   */
  async delete(dns_resource: number | Pick<DnsResource, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('DnsResources.delete', { dns_resource }, {}, call);
  }
}
