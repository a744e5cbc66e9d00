// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, definite, named } from '../calls.js';
import type { Domain } from './domain.js';
import type { IpAddress } from './ip_address.js';

/** Optional settings for a new DNS resource. */
export interface CreateDnsResource {
  /** The IP addresses that the name resolves to. */
  ip_addresses?: Many<string> | undefined;
  /** The TTL of the address records, in seconds. */
  address_ttl?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A DNS resource: a DNS name with its IP addresses and other records. */
export interface DnsResource {
  /** The ID of the DNS resource, or -1 if MAAS generated the name for a machine. */
  id: number;
  /** The DNS resource's fully qualified domain name. */
  fqdn: string;
  /** The TTL of the address records, in seconds. `null` means the domain's TTL. */
  address_ttl: number | null;
  /** The IP addresses that the name resolves to. */
  ip_addresses: IpAddress[];
  /** The DNS records of this name, excluding its A and AAAA (address) records. */
  resource_records: ResourceRecord[];
  /** The API path of the DNS resource. */
  resource_uri: string;
}

/** A filter for listing DNS resources. */
export interface DnsResourceFilter {
  /** Only the resource with this fully qualified domain name. */
  fqdn?: string;
  /** Only resources in the domain with this name. */
  domain?: string | Pick<Domain, 'name'>;
  /** Only resources with this name, without the domain. */
  name?: string;
  /** Only resources that have a record of this type. */
  rrtype?: string;
  /** Whether to include the names that MAAS generates for machines. */
  all?: boolean;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A DNS record that belongs to a DNS resource. */
export interface ResourceRecord {
  /** The record type, such as `A`, `CNAME` or `TXT`. */
  rrtype: string;
  /** The value of the DNS record, such as the target of a CNAME record. */
  rrdata: string;
  /** The TTL, in seconds. `null` means the domain's TTL. */
  ttl: number | null;
  /** The system ID of the node that the name belongs to. */
  system_id: string | null;
  /** The type of the node that the name belongs to. 0 is a machine. */
  node_type: number | null;
  /** The ID of the user who reserved the IP address. */
  user_id: number | null;
  /** The ID of the DNS resource. */
  dnsresource_id: number | null;
  /** The ID of the DNS record. */
  dnsdata_id: number | null;
}

/** The fields to update on a DNS resource. */
export interface UpdateDnsResource {
  /** The DNS resource's new fully qualified domain name. */
  fqdn?: string | undefined;
  /** The IP addresses that the name resolves to. */
  ip_addresses?: Many<string> | undefined;
  /** The TTL of the address records, in seconds. */
  address_ttl?: number | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages DNS resources, which map DNS names to IP addresses. */
export class DnsResources extends Calls {
  /**
   * Lists the DNS resources that match the filter.
   *
   * @throws `NOT_FOUND` if the domain does not exist.
   */
  async list(filter?: DnsResourceFilter & CallOptions, call?: CallOptions): Promise<List<DnsResource>> {
    return this._list('DnsResources.list', {}, definite(filter), call);
  }

  /**
   * Gets a DNS resource.
   *
   * @throws `NOT_FOUND` if there is no such dns resource.
   */
  async get(dns_resource: number | Pick<DnsResource, 'id'>, call?: CallOptions): Promise<DnsResource> {
    return this._value('DnsResources.get', { dns_resource }, {}, call);
  }

  /**
   * Creates a DNS name, such as `www.example.com` or `*.example.com`, with its IP addresses. Requires admin
   * permissions.
   *
   * @throws `NOT_FOUND` if the domain does not exist.
   */
  create(
    fqdn: string | (AnyCase<{ fqdn: string }> & AnyCase<CreateDnsResource> & CallOptions),
    options?: AnyCase<CreateDnsResource> & CallOptions,
    call?: CallOptions,
  ): Promise<DnsResource>;
  create(fqdn: string, options?: AnyCase<CreateDnsResource> & CallOptions, call?: CallOptions): Promise<DnsResource>;
  async create(
    fqdn: string | (AnyCase<{ fqdn: string }> & AnyCase<CreateDnsResource> & CallOptions),
    options?: AnyCase<CreateDnsResource> & CallOptions,
    call?: CallOptions,
  ): Promise<DnsResource> {
    return this._value('DnsResources.create', named({ fqdn }), options, call);
  }

  /**
   * Updates a DNS resource. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns resource.
   */
  async update(
    dns_resource: number | Pick<DnsResource, 'id'>,
    options?: AnyCase<UpdateDnsResource> & CallOptions,
    call?: CallOptions,
  ): Promise<DnsResource> {
    return this._value('DnsResources.update', { dns_resource }, options, call);
  }

  /**
   * Deletes a DNS resource and its records. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns resource.
   */
  async delete(dns_resource: number | Pick<DnsResource, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('DnsResources.delete', { dns_resource }, {}, call);
  }
}
