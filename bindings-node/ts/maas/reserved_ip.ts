// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, named } from '../calls.js';
import type { Subnet } from './subnet.js';

/** Optional settings for a new IP reservation. */
export interface CreateReservedIp {
  /** The ID of the subnet. Default: the subnet that contains the address. */
  subnet?: number | Pick<Subnet, 'id'> | undefined;
  /** A comment on the IP reservation. */
  comment?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A reserved IP: a static DHCP lease for one MAC address. */
export interface ReservedIp {
  /** The ID of the IP reservation. */
  id: number;
  /** The reserved IP address. */
  ip: string;
  /** The MAC address that the IP address is reserved for. */
  mac_address: string | null;
  /** The subnet that contains the IP reservation. */
  subnet: Subnet | null;
  /** A comment on the IP reservation. */
  comment: string;
  /** The API path of the IP reservation. */
  resource_uri: string;
}

/** The fields to update on an IP reservation. */
export interface UpdateReservedIp {
  /** A comment on the IP reservation. */
  comment?: string | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages reserved IPs (static DHCP leases for a MAC address). */
export class ReservedIps extends Calls {
  /**
   * Lists all IP reservations. Requires version 3.6 or later.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<ReservedIp>> {
    return this._list('ReservedIps.list', {}, {}, call);
  }

  /**
   * Gets an IP reservation. Requires version 3.6 or later.
   *
   * @throws `NOT_FOUND` if there is no such reserved ip.
   */
  async get(reserved_ip: number | Pick<ReservedIp, 'id'>, call?: CallOptions): Promise<ReservedIp> {
    return this._value('ReservedIps.get', { reserved_ip }, {}, call);
  }

  /**
   * Reserves an IP address for a MAC address. Requires an administrator. Requires version 3.6 or later.
   *
   * @throws `BAD_REQUEST` if the IP or MAC address already has a reservation, or no subnet contains the IP address.
   */
  create(given: (AnyCase<{ ip: string; mac_address: string }> & AnyCase<CreateReservedIp> & CallOptions)): Promise<ReservedIp>;
  create(ip: string, mac_address: string, options?: AnyCase<CreateReservedIp> & CallOptions, call?: CallOptions): Promise<ReservedIp>;
  async create(
    ip: string | (AnyCase<{ ip: string; mac_address: string }> & AnyCase<CreateReservedIp> & CallOptions),
    mac_address?: string,
    options?: AnyCase<CreateReservedIp> & CallOptions,
    call?: CallOptions,
  ): Promise<ReservedIp> {
    return this._value('ReservedIps.create', named({ ip, mac_address }), options, call);
  }

  /**
   * Updates an IP reservation. Requires an administrator. Requires version 3.6 or later.
   *
   * @throws `NOT_FOUND` if there is no such reserved ip.
   */
  async update(
    reserved_ip: number | Pick<ReservedIp, 'id'>,
    options?: AnyCase<UpdateReservedIp> & CallOptions,
    call?: CallOptions,
  ): Promise<ReservedIp> {
    return this._value('ReservedIps.update', { reserved_ip }, options, call);
  }

  /**
   * Deletes an IP reservation. Returns whether it existed. Requires an administrator. Requires version 3.6 or later.
   *
   * @throws `NOT_FOUND` if there is no such reserved ip.
   */
  async delete(reserved_ip: number | Pick<ReservedIp, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('ReservedIps.delete', { reserved_ip }, {}, call);
  }
}
