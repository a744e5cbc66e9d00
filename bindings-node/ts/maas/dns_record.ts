// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, definite, named } from '../calls.js';
import type { Domain } from './domain.js';

/** A record in DNS that is no address, such as `CNAME`, `MX`, `SRV` or `TXT`. */
export interface DnsRecord {
  /** The number. */
  id: number;
  /** The name with its domain. */
  fqdn: string;
  /** The type. */
  rrtype: string;
  /** The data. */
  rrdata: string;
  /** The time to live, in seconds; `null` for the domain's. */
  ttl: number | null;
  /** Its path on the server. */
  resource_uri: string;
}

/** Which records to list. */
export interface DnsRecordFilter {
  /** The name with its domain. */
  fqdn?: string;
  /** The domain, by name. */
  domain?: string | Pick<Domain, 'name'>;
  /** The name without its domain. */
  name?: string;
  /** The type. */
  rrtype?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a record. */
export interface UpdateDnsRecord {
  /** The type. */
  rrtype?: string | undefined;
  /** The data. */
  rrdata?: string | undefined;
  /** The time to live, in seconds. */
  ttl?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Records in DNS that are no addresses. */
export class DnsRecords extends Calls {
  /**
   * The records that the filter lets through.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async list(filter?: DnsRecordFilter & CallOptions, call?: CallOptions): Promise<List<DnsRecord>> {
    return this._list('DnsRecords.list', {}, definite(filter), call);
  }

  /**
   * One record.
   *
   * @throws `NOT_FOUND` if there is no such dns record.
   */
  async get(dns_record: number | Pick<DnsRecord, 'id'>, call?: CallOptions): Promise<DnsRecord> {
    return this._value('DnsRecords.get', { dns_record }, {}, call);
  }

  /**
   * Creates a record: name with domain, type, data, and perhaps a time to live in seconds. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the data does not fit the type, `NOT_FOUND` if there is no such domain.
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
   * Changes a record. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns record.
   */
  async update(dns_record: number | Pick<DnsRecord, 'id'>, options?: UpdateDnsRecord & CallOptions, call?: CallOptions): Promise<DnsRecord> {
    return this._value('DnsRecords.update', { dns_record }, options, call);
  }

  /**
   * Deletes a record. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dns record.
   */
  async delete(dns_record: number | Pick<DnsRecord, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('DnsRecords.delete', { dns_record }, {}, call);
  }
}
