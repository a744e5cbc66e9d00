// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, definite, named } from '../calls.js';
import type { Interface } from './interface.js';
import type { Subnet } from './subnet.js';
import type { User } from './user.js';

/** An address that MAAS keeps account of. */
export interface IpAddress {
  /** The address. */
  ip: string | null;
  /** How it came: 4 is reserved by a user, 6 was observed. */
  alloc_type: number;
  /** The same as the server shows it. */
  alloc_type_name: string;
  /** The subnet. */
  subnet: Subnet | null;
  /** The interfaces that have it. */
  interface_set: Interface[];
  /** Who reserved it. */
  owner: User | null;
  /** When it came. */
  created: string | null;
  /** Its path on the server. */
  resource_uri: string;
}

/** Which addresses to list. */
export interface IpAddressFilter {
  /** This address. */
  ip?: string;
  /** Whether to list those of all users. Needs an administrator. */
  all?: boolean;
  /** The user who reserved them. Needs an administrator. */
  owner?: string | Pick<User, 'username'>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How to give an address free. */
export interface ReleaseIpAddress {
  /** Whether it may be another user's. Needs an administrator. */
  force?: boolean | undefined;
  /** Whether it may be one that was only observed. */
  discovered?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which address to reserve: this one, or a free one of the subnet. */
export interface ReserveIpAddress {
  /** The subnet, by network, e.g. `10.10.0.0/24`. */
  subnet?: string | undefined;
  /** The address. */
  ip?: string | undefined;
  /** The name it gets in DNS. */
  hostname?: string | undefined;
  /** The MAC address that gets it by DHCP. */
  mac_address?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Addresses that users reserve, outside of machines. */
export class IpAddresses extends Calls {
  /**
   * The addresses that the user has reserved, or those that the filter lets through.
   *
   * @throws Those of any call.
   */
  async list(filter?: IpAddressFilter & CallOptions, call?: CallOptions): Promise<List<IpAddress>> {
    return this._list('IpAddresses.list', {}, definite(filter), call);
  }

  /**
   * Reserves an address.
   *
   * @throws `ALREADY_EXISTS` if it is taken, `NOT_FOUND` if it is in a reserved range, `UNAVAILABLE` if the subnet
   * has none left.
   */
  async reserve(options?: ReserveIpAddress & CallOptions, call?: CallOptions): Promise<IpAddress> {
    return this._value('IpAddresses.reserve', {}, options, call);
  }

  /**
   * Gives an address free.
   *
   * @throws `BAD_REQUEST` if the user has not reserved it.
   */
  release(
    ip: string | ({ ip: string } & ReleaseIpAddress & CallOptions),
    options?: ReleaseIpAddress & CallOptions,
    call?: CallOptions,
  ): Promise<void>;
  release(ip: string, options?: ReleaseIpAddress & CallOptions, call?: CallOptions): Promise<void>;
  async release(
    ip: string | ({ ip: string } & ReleaseIpAddress & CallOptions),
    options?: ReleaseIpAddress & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('IpAddresses.release', named({ ip }), options, call);
  }
}
