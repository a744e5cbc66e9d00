// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, definite, named } from '../calls.js';
import type { Interface } from './interface.js';
import type { Subnet } from './subnet.js';
import type { User } from './user.js';

/** An IP address that MAAS tracks. */
export interface IpAddress {
  /** The IP address. */
  ip: string | null;
  /** How the address was allocated, such as 4 (reserved by a user) or 6 (discovered). */
  alloc_type: number;
  /** The display name of the IP address's allocation type (`alloc_type`). */
  alloc_type_name: string;
  /** The subnet that contains the IP address. */
  subnet: Subnet | null;
  /** The interfaces that use the address. */
  interface_set: Interface[];
  /** The user who reserved the address. */
  owner: User | null;
  /** When the IP address was created. */
  created: string | null;
  /** The API path of the IP address. */
  resource_uri: string;
}

/** A filter for listing IP addresses. */
export interface IpAddressFilter {
  /** Lists only the entry for this IP address. */
  ip?: string;
  /** Whether to include the addresses of all users. Requires admin permissions. */
  all?: boolean;
  /** Only addresses reserved by this user. Requires admin permissions. */
  owner?: string | Pick<User, 'username'>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Options for releasing an IP address. */
export interface ReleaseIpAddress {
  /** Whether to release the address even if another user reserved it. Requires admin permissions. */
  force?: boolean | undefined;
  /** Whether to release an address that was discovered rather than reserved. */
  discovered?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The IP address to reserve: either a specific address or any free address in a subnet. */
export interface ReserveIpAddress {
  /** The CIDR of the subnet to reserve a free address in, such as `10.10.0.0/24`. */
  subnet?: string | undefined;
  /** The specific IP address to reserve. */
  ip?: string | undefined;
  /** The DNS hostname to assign to the address. */
  hostname?: string | undefined;
  /** The MAC address that DHCP should lease the address to. */
  mac_address?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages IP addresses that users reserve for use outside MAAS machines. */
export class IpAddresses extends Calls {
  /**
   * Lists the IP addresses that you have reserved, or those that match the filter.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: IpAddressFilter & CallOptions, call?: CallOptions): Promise<List<IpAddress>> {
    return this._list('IpAddresses.list', {}, definite(filter), call);
  }

  /**
   * Reserves an IP address.
   *
   * @throws `ALREADY_EXISTS` if the address is in use. `NOT_FOUND` if it is in a reserved range. `UNAVAILABLE` if
   * the subnet has no free addresses.
   */
  async reserve(options?: AnyCase<ReserveIpAddress> & CallOptions, call?: CallOptions): Promise<IpAddress> {
    return this._value('IpAddresses.reserve', {}, options, call);
  }

  /**
   * Releases a reserved IP address.
   *
   * @throws `BAD_REQUEST` if you have not reserved the address.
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
