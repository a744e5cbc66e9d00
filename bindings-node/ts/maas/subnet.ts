// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { Fabric } from './fabric.js';
import type { Vlan } from './vlan.js';

/**
 * The reverse DNS mode of a subnet.
 *
 * A newer server may return other values.
 */
export const RdnsMode = {
  /** MAAS creates no reverse DNS zone. */
  Disabled: 'Disabled',
  /** MAAS creates a reverse DNS zone for the subnet. */
  Enabled: 'Enabled',
  /** MAAS also supports classless reverse delegation (RFC 2317) for small subnets. */
  Rfc2317: 'RFC 2317',
} as const;
export type RdnsMode = (typeof RdnsMode)[keyof typeof RdnsMode];

/** A `RdnsMode` as an argument: either its display name or its name in the API. */
export type RdnsModeName =
  | RdnsMode
  | 'disabled'
  | 'enabled'
  | 'rfc2317';

/** A range of IP addresses in a subnet, with its purpose. */
export interface AddressRange {
  /** The first IP address of the range. */
  start: string;
  /** The last IP address of the range. */
  end: string;
  /** The number of addresses in the range. Approximate for very large IPv6 ranges. */
  num_addresses: number;
  /** The purposes of the range, such as `gateway-ip`, `assigned-ip`, `dynamic`, `reserved` or `unused`. */
  purpose: string[];
}

/** A summary of the node that uses an IP address. */
export interface AddressUser {
  /** The system ID of the node. */
  system_id: string;
  /** The node type. 0 is a machine. */
  node_type: number;
  /** The fully qualified domain name of the node. */
  fqdn: string;
  /** The hostname of the node, without the domain. */
  hostname: string;
  /** Whether the node is a container that runs inside another node. */
  is_container: boolean;
  /** The name of the interface that has the address. */
  via: string;
}

/** Optional settings for a new subnet. */
export interface CreateSubnet {
  /** The name of the subnet. Default: its CIDR. */
  name?: string | undefined;
  /** A description of the subnet. */
  description?: string | undefined;
  /** The MAAS ID of the VLAN. Default: the VLAN given by `fabric` and `vid`, or else the default VLAN. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The ID of the fabric to create the subnet in. */
  fabric?: number | Pick<Fabric, 'id'> | undefined;
  /** The 802.1Q ID (VID) of the subnet's VLAN. */
  vid?: number | undefined;
  /** The IP address of the gateway. */
  gateway_ip?: string | undefined;
  /** The IP addresses of the DNS servers. */
  dns_servers?: Many<string> | undefined;
  /** The reverse DNS mode of the subnet. */
  rdns_mode?: RdnsModeName | undefined;
  /** Whether MAAS actively scans the subnet for hosts. */
  active_discovery?: boolean | undefined;
  /** Whether machines may use MAAS for DNS. */
  allow_dns?: boolean | undefined;
  /** Whether machines may use MAAS's proxy. */
  allow_proxy?: boolean | undefined;
  /** Whether MAAS may assign any address that is outside the reserved ranges. */
  managed?: boolean | undefined;
  /** The boot architectures that cannot network-boot on this subnet. Requires version 3.0 or later. */
  disabled_boot_architectures?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An IPv4 or IPv6 subnet that MAAS knows. */
export interface Subnet {
  /** The ID of the subnet. IDs start at 1. */
  id: number;
  /** The name of the subnet. Names do not have to be unique. */
  name: string;
  /** A description of the subnet. */
  description: string;
  /** The CIDR of the subnet, such as `10.10.0.0/24` or `2001:db8./64`. */
  cidr: string;
  /** The VLAN that the subnet is on. */
  vlan: Vlan | null;
  /** The name of the space, or `undefined` if the subnet is in no space. */
  space: string | null;
  /** The IP address of the gateway. Empty if the gateway was cleared. */
  gateway_ip: string | null;
  /** The IP addresses of the subnet's DNS servers. */
  dns_servers: string[];
  /** The reverse DNS mode of the subnet. */
  rdns_mode: RdnsMode;
  /** Whether MAAS actively scans the subnet for hosts. */
  active_discovery: boolean;
  /** Whether machines on the subnet may use MAAS as their DNS server. */
  allow_dns: boolean;
  /** Whether machines on the subnet may use the MAAS HTTP proxy. */
  allow_proxy: boolean;
  /**
   * Whether MAAS manages IP allocation. If true, MAAS assigns any address outside reserved ranges. If false, it
   * assigns only addresses inside them.
   */
  managed: boolean;
  /** The boot architectures that cannot network-boot on this subnet. */
  disabled_boot_architectures: string[];
  /** The API path of the subnet. */
  resource_uri: string;
}

/** IP address usage statistics for a subnet. */
export interface SubnetStatistics {
  /** The number of free IP addresses in the subnet. */
  num_available: number;
  /** The size of the largest contiguous block of free addresses. */
  largest_available: number;
  /** The number of addresses that are in use or reserved. */
  num_unavailable: number;
  /** The total number of IP addresses in the subnet. */
  total_addresses: number;
  /** The fraction of addresses in use, from 0 to 1. */
  usage: number;
  /** The percentage of addresses in use, as text such as `39%`. */
  usage_string: string;
  /** The percentage of free addresses, as text. */
  available_string: string;
  /** The first IP address of the subnet. */
  first_address: string;
  /** The last IP address of the subnet. */
  last_address: string;
  /** The IP version: 4 or 6. */
  ip_version: number;
  /** All used and unused ranges in the subnet. */
  ranges: AddressRange[];
  /** The gateway address that MAAS suggests for the subnet. */
  suggested_gateway: string | null;
  /** The dynamic (DHCP) range that MAAS suggests for the subnet. */
  suggested_dynamic_range: AddressRange | null;
}

/** The fields to update on a subnet. */
export interface UpdateSubnet {
  /** The new name of the subnet. */
  name?: string | undefined;
  /** A description of the subnet. */
  description?: string | null | undefined;
  /** The MAAS ID of the VLAN to move the subnet to. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The ID of the fabric to move the subnet to. Use with `vid`. */
  fabric?: number | Pick<Fabric, 'id'> | undefined;
  /** The VID of the VLAN to move the subnet to. */
  vid?: number | undefined;
  /** The new CIDR of the subnet. */
  cidr?: string | undefined;
  /** The IP address of the gateway. */
  gateway_ip?: string | null | undefined;
  /** The IP addresses of the DNS servers. */
  dns_servers?: Many<string> | null | undefined;
  /** The reverse DNS mode of the subnet. */
  rdns_mode?: RdnsModeName | undefined;
  /** Whether MAAS actively scans the subnet for hosts. */
  active_discovery?: boolean | undefined;
  /** Whether machines may use MAAS for DNS. */
  allow_dns?: boolean | undefined;
  /** Whether machines may use MAAS's proxy. */
  allow_proxy?: boolean | undefined;
  /** Whether MAAS may assign any address that is outside the reserved ranges. */
  managed?: boolean | undefined;
  /** The boot architectures that cannot network-boot on this subnet. Requires version 3.0 or later. */
  disabled_boot_architectures?: Many<string> | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An IP address that is in use in a subnet. */
export interface UsedAddress {
  /** The IP address that is in use. */
  ip: string;
  /** How the address was allocated, such as 4 (reserved by a user) or 6 (discovered). */
  alloc_type: number;
  /** When the IP address was created. */
  created: string | null;
  /** When the IP address was last modified. */
  updated: string | null;
  /** The node that uses the address. */
  node_summary: AddressUser | null;
  /** The user who reserved the address. */
  user: string | null;
  /** The DNS records that point to the address. */
  dns_records: unknown[];
  /** The BMCs, including VM hosts and clusters, that use the address. */
  bmcs: unknown[];
}

/** Selects the details to include for each used IP address. */
export interface UsedAddressOptions {
  /** Whether to include the user who reserved each address. Default: true. */
  with_username?: boolean | undefined;
  /** Whether to include a summary of what uses each address. Default: true. */
  with_summary?: boolean | undefined;
  /** Whether to include the node that uses each address. Default: true. */
  with_node_summary?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`. */
export class Subnets extends Calls {
  /**
   * Lists all subnets.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Subnet>> {
    return this._list('Subnets.list', {}, {}, call);
  }

  /**
   * Gets a subnet.
   *
   * @throws `NOT_FOUND` if the subnet does not exist.
   */
  async get(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<Subnet> {
    return this._value('Subnets.get', { subnet }, {}, call);
  }

  /**
   * Creates a subnet with a CIDR such as `10.10.0.0/24`. Requires an administrator.
   *
   * @throws `ALREADY_EXISTS` if a subnet with this CIDR exists. `BAD_REQUEST` if a field is invalid; the error names
   * the field. `INVALID_INPUT` if `vid` contradicts `vlan`.
   */
  create(
    cidr: string | (AnyCase<{ cidr: string }> & AnyCase<CreateSubnet> & CallOptions),
    options?: AnyCase<CreateSubnet> & CallOptions,
    call?: CallOptions,
  ): Promise<Subnet>;
  create(cidr: string, options?: AnyCase<CreateSubnet> & CallOptions, call?: CallOptions): Promise<Subnet>;
  async create(
    cidr: string | (AnyCase<{ cidr: string }> & AnyCase<CreateSubnet> & CallOptions),
    options?: AnyCase<CreateSubnet> & CallOptions,
    call?: CallOptions,
  ): Promise<Subnet> {
    return this._value('Subnets.create', named({ cidr }), options, call);
  }

  /**
   * Updates a subnet. Requires an administrator.
   *
   * @throws `NOT_FOUND` if the subnet does not exist. `INVALID_INPUT` if `fabric` or `vid` contradicts `vlan`.
   */
  async update(subnet: number | string | Pick<Subnet, 'id'>, options?: AnyCase<UpdateSubnet> & CallOptions, call?: CallOptions): Promise<Subnet> {
    return this._value('Subnets.update', { subnet }, options, call);
  }

  /**
   * Deletes a subnet. Machines that are linked to it lose the link. Returns whether it existed. Requires an
   * administrator.
   *
   * @throws `BAD_REQUEST` if DHCP depends on the subnet, or if nodes use its addresses and `force` is not set.
   */
  async delete(
    subnet: number | string | Pick<Subnet, 'id'>,
    options?: { force?: boolean | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<boolean> {
    return this._value('Subnets.delete', { subnet }, options, call);
  }

  /**
   * Lists the IP addresses in use in a subnet, with the node or user that uses each.
   *
   * @throws `NOT_FOUND` if there is no such subnet.
   */
  async ipAddresses(
    subnet: number | string | Pick<Subnet, 'id'>,
    options?: AnyCase<UsedAddressOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<List<UsedAddress>> {
    return this._list('Subnets.ip_addresses', { subnet }, options, call);
  }

  /**
   * Lists the IP ranges of a subnet that are reserved or in use.
   *
   * @throws `NOT_FOUND` if the subnet does not exist.
   */
  async reservedIpRanges(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<List<AddressRange>> {
    return this._list('Subnets.reserved_ip_ranges', { subnet }, {}, call);
  }

  /**
   * Lists the free IP ranges of a subnet.
   *
   * @throws `NOT_FOUND` if the subnet does not exist.
   */
  async unreservedIpRanges(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<List<AddressRange>> {
    return this._list('Subnets.unreserved_ip_ranges', { subnet }, {}, call);
  }

  /**
   * Gets the IP usage statistics of a subnet. Includes all ranges, and the gateway and dynamic range that MAAS
   * suggests.
   *
   * @throws `NOT_FOUND` if the subnet does not exist.
   */
  async statistics(subnet: number | string | Pick<Subnet, 'id'>, call?: CallOptions): Promise<SubnetStatistics> {
    return this._value('Subnets.statistics', { subnet }, {}, call);
  }
}
