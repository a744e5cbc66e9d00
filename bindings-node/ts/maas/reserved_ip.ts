// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { Subnet } from './subnet.js';

/** What a new reservation has. */
export interface CreateReservedIp {
  /** The number of the subnet. Default: the one that has the address. */
  subnet?: number | Pick<Subnet, 'id'> | undefined;
  /** Free text. */
  comment?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An address that MAAS's DHCP gives to one card only. */
export interface ReservedIp {
  /** The number. */
  id: number;
  /** The address. */
  ip: string;
  /** The card's MAC address. */
  mac_address: string | null;
  /** The subnet. */
  subnet: Subnet | null;
  /** Free text. */
  comment: string;
  /** Its path on the server. */
  resource_uri: string;
}

/** What to change of a reservation. */
export interface UpdateReservedIp {
  /** Free text. */
  comment?: string | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Addresses that always go to the same card. */
export class ReservedIps extends Calls {
  /**
   * All reservations. Needs version 3.6 or newer.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<ReservedIp>> {
    return this._list('ReservedIps.list', {}, {}, call);
  }

  /**
   * One reservation. Needs version 3.6 or newer.
   *
   * @throws `NOT_FOUND` if there is no such reserved ip.
   */
  async get(reserved_ip: number | Pick<ReservedIp, 'id'>, call?: CallOptions): Promise<ReservedIp> {
    return this._value('ReservedIps.get', { reserved_ip }, {}, call);
  }

  /**
   * Reserves an address for the card with this MAC address. Needs an administrator. Needs version 3.6 or newer.
   *
   * @throws `BAD_REQUEST` if the address or the card has one already, or no subnet has the address.
   */
  create(given: ({ ip: string; mac_address: string } & CreateReservedIp & CallOptions)): Promise<ReservedIp>;
  create(ip: string, mac_address: string, options?: CreateReservedIp & CallOptions, call?: CallOptions): Promise<ReservedIp>;
  async create(
    ip: string | ({ ip: string; mac_address: string } & CreateReservedIp & CallOptions),
    mac_address?: string,
    options?: CreateReservedIp & CallOptions,
    call?: CallOptions,
  ): Promise<ReservedIp> {
    return this._value('ReservedIps.create', named({ ip, mac_address }), options, call);
  }

  /**
   * Changes a reservation. Needs an administrator. Needs version 3.6 or newer.
   *
   * @throws `NOT_FOUND` if there is no such reserved ip.
   */
  async update(reserved_ip: number | Pick<ReservedIp, 'id'>, options?: UpdateReservedIp & CallOptions, call?: CallOptions): Promise<ReservedIp> {
    return this._value('ReservedIps.update', { reserved_ip }, options, call);
  }

  /**
   * Ends a reservation. Answers whether there was one. Needs an administrator. Needs version 3.6 or newer.
   *
   * @throws `NOT_FOUND` if there is no such reserved ip.
   */
  async delete(reserved_ip: number | Pick<ReservedIp, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('ReservedIps.delete', { reserved_ip }, {}, call);
  }
}
