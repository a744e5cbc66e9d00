// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';

/** Optional settings for a new domain. */
export interface CreateDomain {
  /** Whether MAAS is authoritative for the domain. Default: true. */
  authoritative?: boolean | undefined;
  /** The default TTL of the domain's records, in seconds. */
  ttl?: number | undefined;
  /**
   * The DNS servers to forward queries to if MAAS is not authoritative for the domain. Requires version 3.1 or
   * later.
   */
  forward_dns_servers?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A DNS domain. */
export interface Domain {
  /** The ID of the domain. The default domain has ID 0. */
  id: number;
  /** The name of the domain. */
  name: string;
  /** The default TTL of the domain's records, in seconds. `null` means the MAAS default. */
  ttl: number | null;
  /** Whether MAAS is authoritative for the domain. */
  authoritative: boolean;
  /** The number of DNS records in the domain. */
  resource_record_count: number;
  /** Whether this is the default domain for new machines. */
  is_default: boolean;
  /** The API path of the domain. */
  resource_uri: string;
}

/** The fields to update on a domain. */
export interface UpdateDomain {
  /** The new name of the domain. */
  name?: string | undefined;
  /** Whether MAAS is authoritative for the domain. */
  authoritative?: boolean | undefined;
  /** The default TTL of the domain's records, in seconds. Clear it to use the MAAS default. */
  ttl?: number | null | undefined;
  /**
   * DNS servers to add as forwarders, used if MAAS is not authoritative for the domain. MAAS cannot remove
   * forwarders. Requires version 3.1 or later.
   */
  forward_dns_servers?: Many<string> | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages DNS domains. Identify a domain by ID or name. */
export class Domains extends Calls {
  /**
   * Lists all domains.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Domain>> {
    return this._list('Domains.list', {}, {}, call);
  }

  /**
   * Gets a domain.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async get(domain: number | string | Pick<Domain, 'id'>, call?: CallOptions): Promise<Domain> {
    return this._value('Domains.get', { domain }, {}, call);
  }

  /**
   * Creates a domain. Requires an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is in use.
   */
  create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateDomain> & CallOptions),
    options?: AnyCase<CreateDomain> & CallOptions,
    call?: CallOptions,
  ): Promise<Domain>;
  create(name: string, options?: AnyCase<CreateDomain> & CallOptions, call?: CallOptions): Promise<Domain>;
  async create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateDomain> & CallOptions),
    options?: AnyCase<CreateDomain> & CallOptions,
    call?: CallOptions,
  ): Promise<Domain> {
    return this._value('Domains.create', named({ name }), options, call);
  }

  /**
   * Updates a domain. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async update(domain: number | string | Pick<Domain, 'id'>, options?: AnyCase<UpdateDomain> & CallOptions, call?: CallOptions): Promise<Domain> {
    return this._value('Domains.update', { domain }, options, call);
  }

  /**
   * Sets the default domain for new machines. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async setDefault(domain: number | string | Pick<Domain, 'id'>, call?: CallOptions): Promise<Domain> {
    return this._value('Domains.set_default', { domain }, {}, call);
  }

  /**
   * Sets the next SOA serial number for all DNS zones. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the serial number is not between 1 and 4294967295.
   */
  async setSerial(serial: number, call?: CallOptions): Promise<void> {
    await this._value('Domains.set_serial', { serial }, {}, call);
  }

  /**
   * Deletes a domain that has no records. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the domain is the default domain. `SERVER_ERROR` if it still has records.
   */
  async delete(domain: number | string | Pick<Domain, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Domains.delete', { domain }, {}, call);
  }
}
