// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, definite, named } from '../calls.js';
import type { Domain } from './domain.js';

/** A DNS record other than an address record, such as `CNAME`, `MX`, `SRV` or `TXT`. */
export interface DnsRecord {
  /** The ID of the DNS record. */
  id: number;
  /** The DNS record's fully qualified domain name. */
  fqdn: string;
  /** The record type, such as `CNAME` or `TXT`. */
  rrtype: string;
  /** The value of the DNS record, such as the target of a CNAME record. */
  rrdata: string;
  /** The TTL, in seconds. `null` means the domain's TTL. */
  ttl: number | null;
  /** The API path of the DNS record. */
  resource_uri: string;
}

/** A filter for listing DNS records. */
export interface DnsRecordFilter {
  /** Only records with this fully qualified domain name. */
  fqdn?: string;
  /** Only records in the domain with this name. */
  domain?: string | Pick<Domain, 'name'>;
  /** Only records with this name, without the domain. */
  name?: string;
  /** Only records of this type, such as `CNAME`. */
  rrtype?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a DNS record. */
export interface UpdateDnsRecord {
  /** The record type, such as `CNAME` or `TXT`. */
  rrtype?: string | undefined;
  /** The value of the DNS record, such as the target of a CNAME record. */
  rrdata?: string | undefined;
  /** The DNS record's TTL, in seconds. */
  ttl?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages DNS records other than address records, such as CNAME, MX, SRV and TXT. */
export class DnsRecords extends Calls {
  /**
   * Lists the DNS records that match the filter.
   *
   * @throws `NOT_FOUND` if the domain does not exist.
   */
  async list(filter?: DnsRecordFilter & CallOptions, call?: CallOptions): Promise<List<DnsRecord>> {
    return this._list('DnsRecords.list', {}, definite(filter), call);
  }

  /**
   * Gets a DNS record.
   *
   * @throws `NOT_FOUND` if there is no such dns record.
   */
  async get(dns_record: number | Pick<DnsRecord, 'id'>, call?: CallOptions): Promise<DnsRecord> {
    return this._value('DnsRecords.get', { dns_record }, {}, call);
  }

  /**
   * Creates a DNS record. `ttl` is optional and in seconds. Requires admin permissions.
   *
   * @throws `BAD_REQUEST` if the data is invalid for the record type. `NOT_FOUND` if the domain does not exist.
   */
  create(given: ({ fqdn: string; rrtype: string; rrdata: string } & { ttl?: number | undefined } & CallOptions)): Promise<DnsRecord>;
  create(
    fqdn: string,
    rrtype: string,
    rrdata: string,
    options?: { ttl?: number | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<DnsRecord>;
  async create(
    fqdn: string | ({ fqdn: string; rrtype: string; rrdata: string } & { ttl?: number | undefined } & CallOptions),
    rrtype?: string,
    rrdata?: string,
    options?: { ttl?: number | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<DnsRecord> {
    return this._value('DnsRecords.create', named({ fqdn, rrtype, rrdata }), options, call);
  }

  /**
   * Updates a DNS record. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns record.
   */
  async update(
    dns_record: number | Pick<DnsRecord, 'id'>,
    options?: AnyCase<UpdateDnsRecord> & CallOptions,
    call?: CallOptions,
  ): Promise<DnsRecord> {
    return this._value('DnsRecords.update', { dns_record }, options, call);
  }

  /**
   * Deletes a DNS record. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns record.
   */
  async delete(dns_record: number | Pick<DnsRecord, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('DnsRecords.delete', { dns_record }, {}, call);
  }
}
