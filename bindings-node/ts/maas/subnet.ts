// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { Fabric } from './fabric.js';
import type { Vlan } from './vlan.js';

/**
 * How a subnet's addresses get reverse DNS.
 *
 * Newer servers may send others.
 */
export const RdnsMode = {
  /** None. */
  Disabled: 'Disabled',
  /** A zone of the subnet's own. */
  Enabled: 'Enabled',
  /** The smallest classless delegation (RFC 2317). */
  Rfc2317: 'RFC 2317',
} as const;
export type RdnsMode = (typeof RdnsMode)[keyof typeof RdnsMode];

/** What calls take for a `RdnsMode`: what people see, or the server's own name. */
export type RdnsModeName =
  | RdnsMode
  | 'disabled'
  | 'enabled'
  | 'rfc2317';

/** A range of addresses and what it is for. */
export interface AddressRange {
  /** The first address. */
  start: string;
  /** The last address. */
  end: string;
  /** How many addresses. An IPv6 range may hold more than 64 bits can count; the number is then inexact. */
  num_addresses: number;
  /** What it is for: `gateway-ip`, `assigned-ip`, `dynamic`, `reserved`, `unused`, … */
  purpose: string[];
}

/** Who uses an address. */
export interface AddressUser {
  /** The node's system id. */
  system_id: string;
  /** What kind of node it is; 0 is a machine. */
  node_type: number;
  /** The node's name with domain. */
  fqdn: string;
  /** The node's name without domain. */
  hostname: string;
  /** Whether it runs within another node. */
  is_container: boolean;
  /** The interface's name. */
  via: string;
}

/** Beside its network, what a new subnet has. */
export interface CreateSubnet {
  /** The name. Default: the network. */
  name?: string | undefined;
  /** Free text. */
  description?: string | undefined;
  /** The number of the VLAN. Default: that of `fabric` and `vid`, or the default VLAN. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The number of the fabric. */
  fabric?: number | Pick<Fabric, 'id'> | undefined;
  /** The VLAN's tag on the wire. */
  vid?: number | undefined;
  /** The gateway's address. */
  gateway_ip?: string | undefined;
  /** The DNS servers' addresses. */
  dns_servers?: Many<string> | undefined;
  /** How addresses get reverse DNS. */
  rdns_mode?: RdnsModeName | undefined;
  /** Whether MAAS scans for devices here. */
  active_discovery?: boolean | undefined;
  /** Whether machines may use MAAS for DNS. */
  allow_dns?: boolean | undefined;
  /** Whether machines may use MAAS's proxy. */
  allow_proxy?: boolean | undefined;
  /** Whether MAAS gives out all addresses that are not reserved. */
  managed?: boolean | undefined;
  /** Architectures that do not boot from here. */
  disabled_boot_architectures?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A subnet. */
export interface Subnet {
  /** The number; the first one is 1. */
  id: number;
  /** The name; not unique. */
  name: string;
  /** Free text. */
  description: string;
  /** The network, e.g. `10.10.0.0/24` or `2001:db8./64`. */
  cidr: string;
  /** The VLAN. */
  vlan: Vlan | null;
  /** The space's name, or `undefined`. */
  space: string | null;
  /** The gateway's address; empty after it was cleared. */
  gateway_ip: string | null;
  /** The addresses of the DNS servers. */
  dns_servers: string[];
  /** How addresses get reverse DNS. */
  rdns_mode: RdnsMode;
  /** Whether MAAS scans for devices here. */
  active_discovery: boolean;
  /** Whether machines may use MAAS for DNS. */
  allow_dns: boolean;
  /** Whether machines may use MAAS's proxy. */
  allow_proxy: boolean;
  /** Whether MAAS gives out all addresses that are not reserved. If not, only those in reserved ranges. */
  managed: boolean;
  /** Architectures that do not boot from here. */
  disabled_boot_architectures: string[];
  /** Its path on the server. */
  resource_uri: string;
}

/** How full a subnet is. */
export interface SubnetStatistics {
  /** Free addresses. */
  num_available: number;
  /** The most free addresses in a row. */
  largest_available: number;
  /** Addresses in use or reserved. */
  num_unavailable: number;
  /** All addresses. */
  total_addresses: number;
  /** The part in use, 0 to 1. */
  usage: number;
  /** The part in use as text, e.g. `39%`. */
  usage_string: string;
  /** The free part as text. */
  available_string: string;
  /** The first address. */
  first_address: string;
  /** The last address. */
  last_address: string;
  /** 4 or 6. */
  ip_version: number;
  /** All ranges. */
  ranges: AddressRange[];
  /** What MAAS would use for its own purposes. */
  suggested_gateway: string | null;
  /** A suggestion for a dynamic range. */
  suggested_dynamic_range: AddressRange | null;
}

/** What to change of a subnet. */
export interface UpdateSubnet {
  /** A new name. */
  name?: string | undefined;
  /** Free text. */
  description?: string | null | undefined;
  /** The number of another VLAN. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The number of another fabric, with `vid`. */
  fabric?: number | Pick<Fabric, 'id'> | undefined;
  /** The tag of another VLAN on the wire. */
  vid?: number | undefined;
  /** Another network. */
  cidr?: string | undefined;
  /** The gateway's address. */
  gateway_ip?: string | null | undefined;
  /** The DNS servers' addresses. */
  dns_servers?: Many<string> | null | undefined;
  /** How addresses get reverse DNS. */
  rdns_mode?: RdnsModeName | undefined;
  /** Whether MAAS scans for devices here. */
  active_discovery?: boolean | undefined;
  /** Whether machines may use MAAS for DNS. */
  allow_dns?: boolean | undefined;
  /** Whether machines may use MAAS's proxy. */
  allow_proxy?: boolean | undefined;
  /** Whether MAAS gives out all addresses that are not reserved. */
  managed?: boolean | undefined;
  /** Architectures that do not boot from here. */
  disabled_boot_architectures?: Many<string> | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An address in use. */
export interface UsedAddress {
  /** The address. */
  ip: string;
  /** How it came: 4 is reserved by a user, 6 was observed. */
  alloc_type: number;
  /** When it came. */
  created: string | null;
  /** When it last changed. */
  updated: string | null;
  /** The node that uses it. */
  node_summary: AddressUser | null;
  /** The user who reserved it. */
  user: string | null;
  /** The names that lead to it. */
  dns_records: unknown[];
  /** The VM hosts and clusters that use it. */
  bmcs: unknown[];
}

/** What to tell of each address. */
export interface UsedAddressOptions {
  /** The user who reserved it. Default true. */
  with_username?: boolean | undefined;
  /** Who uses it. Default true. */
  with_summary?: boolean | undefined;
  /** The node that uses it. Default true. */
  with_node_summary?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Subnets. One is named by its number, its network (`10.10.0.0/24`), or `name:…`. */
export class Subnets extends Calls {
  /**
   * All subnets.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Subnet>> {
    return this._list('Subnets.list', {}, {}, call);
  }

  /**
   * One subnet.
   *
   * @throws `NOT_FOUND` if there is none.
   */
  async get(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<Subnet> {
    return this._value('Subnets.get', { subnet }, {}, call);
  }

  /**
   * Creates a subnet for a network, e.g. `10.10.0.0/24`. Needs an administrator.
   *
   * @throws `ALREADY_EXISTS` if there is one for this network, `BAD_REQUEST` names the refused fields.
   */
  create(
    cidr: string | ({ cidr: string } & CreateSubnet & CallOptions),
    options?: CreateSubnet & CallOptions,
    call?: CallOptions,
  ): Promise<Subnet>;
  create(cidr: string, options?: CreateSubnet & CallOptions, call?: CallOptions): Promise<Subnet>;
  async create(
    cidr: string | ({ cidr: string } & CreateSubnet & CallOptions),
    options?: CreateSubnet & CallOptions,
    call?: CallOptions,
  ): Promise<Subnet> {
    return this._value('Subnets.create', named({ cidr }), options, call);
  }

  /**
   * Changes a subnet. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is none.
   */
  async update(subnet: number | string | Pick<Subnet, 'id'>, options?: UpdateSubnet & CallOptions, call?: CallOptions): Promise<Subnet> {
    return this._value('Subnets.update', { subnet }, options, call);
  }

  /**
   * Deletes a subnet, also one in use: its machines are then without it. Answers whether there was one. Needs an
   * administrator.
   *
   * @throws `BAD_REQUEST` if DHCP needs it and `force` is not set.
   */
  async delete(
    subnet: number | string | Pick<Subnet, 'id'>,
    options?: { force?: boolean | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<boolean> {
    return this._value('Subnets.delete', { subnet }, options, call);
  }

  /**
   * The addresses in use, with who uses them.
   *
   * @throws `NOT_FOUND` if there is no such subnet.
   */
  async ipAddresses(subnet: number | string | Pick<Subnet, 'id'>, options?: UsedAddressOptions & CallOptions, call?: CallOptions): Promise<List<UsedAddress>> {
    return this._list('Subnets.ip_addresses', { subnet }, options, call);
  }

  /**
   * The ranges that are reserved or in use.
   *
   * @throws `NOT_FOUND` if there is no such subnet.
   */
  async reservedIpRanges(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<List<AddressRange>> {
    return this._list('Subnets.reserved_ip_ranges', { subnet }, {}, call);
  }

  /**
   * The ranges that are free.
   *
   * @throws `NOT_FOUND` if there is no such subnet.
   */
  async unreservedIpRanges(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<List<AddressRange>> {
    return this._list('Subnets.unreserved_ip_ranges', { subnet }, {}, call);
  }

  /**
   * How full the subnet is, with all its ranges and what MAAS would use for its own purposes.
   *
   * @throws `NOT_FOUND` if there is no such subnet.
   */
  async statistics(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<SubnetStatistics> {
    return this._value('Subnets.statistics', { subnet }, {}, call);
  }
}
