// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';

/** Beside its name, what a new domain has. */
export interface CreateDomain {
  /** Whether MAAS answers for it. Default true. */
  authoritative?: boolean | undefined;
  /** The time to live of its records, in seconds. */
  ttl?: number | undefined;
  /** The servers that are asked instead, if MAAS does not answer for it. */
  forward_dns_servers?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A DNS domain. */
export interface Domain {
  /** The number. The default domain has 0. */
  id: number;
  /** The name. */
  name: string;
  /** The time to live of its records, in seconds; `null` for the server's default. */
  ttl: number | null;
  /** Whether MAAS answers for it. */
  authoritative: boolean;
  /** How many records it has. */
  resource_record_count: number;
  /** Whether new machines come into it. */
  is_default: boolean;
  /** Its path on the server. */
  resource_uri: string;
}

/** What to change of a domain. */
export interface UpdateDomain {
  /** A new name. */
  name?: string | undefined;
  /** Whether MAAS answers for it. */
  authoritative?: boolean | undefined;
  /** The time to live of its records, in seconds; cleared, the server's default. */
  ttl?: number | null | undefined;
  /** More servers that are asked instead, if MAAS does not answer for it. MAAS takes none away. */
  forward_dns_servers?: Many<string> | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** DNS domains. One is named by its number or its name. */
export class Domains extends Calls {
  /**
   * All domains.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Domain>> {
    return this._list('Domains.list', {}, {}, call);
  }

  /**
   * One domain.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async get(domain: number | string | Pick<Domain, 'id'>, call?: CallOptions): Promise<Domain> {
    return this._value('Domains.get', { domain }, {}, call);
  }

  /**
   * Creates a domain. Needs an administrator.
   *
   * @throws `ALREADY_EXISTS` if there is one of this name.
   */
  create(
    name: string | ({ name: string } & CreateDomain & CallOptions),
    options?: CreateDomain & CallOptions,
    call?: CallOptions,
  ): Promise<Domain>;
  create(name: string, options?: CreateDomain & CallOptions, call?: CallOptions): Promise<Domain>;
  async create(
    name: string | ({ name: string } & CreateDomain & CallOptions),
    options?: CreateDomain & CallOptions,
    call?: CallOptions,
  ): Promise<Domain> {
    return this._value('Domains.create', named({ name }), options, call);
  }

  /**
   * Changes a domain. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async update(domain: number | string | Pick<Domain, 'id'>, options?: UpdateDomain & CallOptions, call?: CallOptions): Promise<Domain> {
    return this._value('Domains.update', { domain }, options, call);
  }

  /**
   * Lets new machines come into this domain. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such domain.
   */
  async setDefault(domain: number | string | Pick<Domain, 'id'>, call?: CallOptions): Promise<Domain> {
    return this._value('Domains.set_default', { domain }, {}, call);
  }

  /**
   * Sets the serial number that all zones have next. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if it is not between 1 and 4294967295.
   */
  async setSerial(serial: number, call?: CallOptions): Promise<void> {
    await this._value('Domains.set_serial', { serial }, {}, call);
  }

  /**
   * Deletes a domain without records. Answers whether there was one. Needs an administrator.
   *
   * @throws `BAD_REQUEST` for the default domain, `SERVER_ERROR` if it still has records.
   */
  async delete(domain: number | string | Pick<Domain, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Domains.delete', { domain }, {}, call);
  }
}
