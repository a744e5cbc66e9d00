// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { Subnet } from './subnet.js';
import type { Vlan } from './vlan.js';

/**
 * The Linux bonding mode.
 *
 * A newer server may return other values.
 */
export const BondMode = {
  /** One member is active, and another takes over if it fails. */
  ActiveBackup: 'active-backup',
  /** Packets are sent over the members in round-robin order. */
  BalanceRr: 'balance-rr',
  /** A hash of the source and destination selects the member. */
  BalanceXor: 'balance-xor',
  /** The bond sends every packet over all of its member interfaces. */
  Broadcast: 'broadcast',
  /** IEEE 802.3ad link aggregation (LACP). Requires switch support. */
  Lacp: '802.3ad',
  /** Outgoing traffic is balanced across the members by load. */
  BalanceTlb: 'balance-tlb',
  /** Outgoing and incoming traffic is balanced across the members by load. */
  BalanceAlb: 'balance-alb',
} as const;
export type BondMode = (typeof BondMode)[keyof typeof BondMode];

/**
 * The implementation of a network bridge.
 *
 * A newer server may return other values.
 */
export const BridgeType = {
  /** A standard Linux kernel bridge. */
  Standard: 'standard',
  /** An Open vSwitch bridge. */
  Ovs: 'ovs',
} as const;
export type BridgeType = (typeof BridgeType)[keyof typeof BridgeType];

/**
 * The type of a network interface.
 *
 * A newer server may return other values.
 */
export const InterfaceType = {
  /** A physical NIC port. */
  Physical: 'physical',
  /** A bond of several interfaces. */
  Bond: 'bond',
  /** A network bridge. */
  Bridge: 'bridge',
  /** A tagged VLAN interface on top of another interface. */
  Vlan: 'vlan',
  /** An alias of another interface. */
  Alias: 'alias',
  /** An interface that was observed on the network but is not modelled in MAAS. */
  Unknown: 'unknown',
} as const;
export type InterfaceType = (typeof InterfaceType)[keyof typeof InterfaceType];

/**
 * How an interface is assigned an IP address on a subnet.
 *
 * A newer server may return other values.
 */
export const LinkMode = {
  /** MAAS assigns a free IP address at deployment. */
  Auto: 'auto',
  /** The interface gets its IP address through DHCP. */
  Dhcp: 'dhcp',
  /** The interface has a static IP address. */
  Static: 'static',
  /** The interface is brought up without an IP address. */
  LinkUp: 'link_up',
} as const;
export type LinkMode = (typeof LinkMode)[keyof typeof LinkMode];

/**
 * The transmit hash policy, which selects the bond member for a flow.
 *
 * A newer server may return other values.
 */
export const XmitHashPolicy = {
  /** Selects the bond member for a packet by hashing the MAC addresses. */
  Layer2: 'layer2',
  /** Selects the bond member for a packet by hashing the MAC and IP addresses. */
  Layer2And3: 'layer2+3',
  /** Selects the bond member for a packet by hashing the IP addresses and ports. */
  Layer3And4: 'layer3+4',
  /** Hashes the inner MAC and IP addresses of encapsulated traffic. */
  Encap2And3: 'encap2+3',
  /** Hashes the inner IP addresses and ports of encapsulated traffic. */
  Encap3And4: 'encap3+4',
} as const;
export type XmitHashPolicy = (typeof XmitHashPolicy)[keyof typeof XmitHashPolicy];

/** Optional settings for a new bond. */
export interface CreateBond {
  /** The MAC address of the bond. Default: the MAC address of its first member. */
  mac_address?: string | undefined;
  /** The MAAS ID of the VLAN. Default: the VLAN of the members, which must all be on the same VLAN. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The tags of the bond. */
  tags?: Many<string> | undefined;
  /** The bond's MTU, in bytes. */
  mtu?: number | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** The Linux bonding mode of the bond. */
  bond_mode?: BondMode | undefined;
  /** How often the bond checks the links of its members, in milliseconds. Default: 100. */
  bond_miimon?: number | undefined;
  /** The delay before a bond member is disabled after its link fails, in milliseconds. */
  bond_downdelay?: number | undefined;
  /** The delay before a bond member is enabled after its link recovers, in milliseconds. */
  bond_updelay?: number | undefined;
  /** The LACP packet rate: `slow` (every 30 seconds) or `fast` (every second, the default). */
  bond_lacp_rate?: string | undefined;
  /** The transmit hash policy, which selects the bond member for a flow. */
  bond_xmit_hash_policy?: XmitHashPolicy | undefined;
  /** The number of gratuitous ARP messages to send after a failover. Default: 1. */
  bond_num_grat_arp?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Optional settings for a new bridge. */
export interface CreateBridge {
  /** The name of the bridge. Required by MAAS. */
  name?: string | undefined;
  /** The MAC address of the bridge. Default: the MAC address of the parent interface. */
  mac_address?: string | undefined;
  /** The MAAS ID of the VLAN. Default: the VLAN of the parent interface. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The tags of the bridge. */
  tags?: Many<string> | undefined;
  /** The bridge's MTU, in bytes. */
  mtu?: number | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** The bridge type: a standard Linux bridge or Open vSwitch. */
  bridge_type?: BridgeType | undefined;
  /** Whether to enable the Spanning Tree Protocol (STP) on the bridge. */
  bridge_stp?: boolean | undefined;
  /** The bridge forward delay, in seconds. Default: 15. */
  bridge_fd?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Optional settings for a new interface. */
export interface CreatePhysical {
  /** The interface name. Default: `eth` followed by a number. */
  name?: string | undefined;
  /** The MAAS ID of the VLAN. If omitted, the interface is disconnected. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The tags of the interface. */
  tags?: Many<string> | undefined;
  /** The interface's MTU, in bytes. */
  mtu?: number | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** Whether the interface is enabled. Default: true. */
  enabled?: boolean | undefined;
  /** The index of the NUMA node that the interface is attached to. */
  numa_node?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Optional settings for a new VLAN interface. */
export interface CreateVlanInterface {
  /** The tags of the VLAN interface. */
  tags?: Many<string> | undefined;
  /** The VLAN interface's MTU, in bytes. */
  mtu?: number | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An IP address that commissioning discovered on an interface. */
export interface DiscoveredAddress {
  /** The IP address that MAAS discovered on the interface. */
  ip_address: string | null;
  /** The subnet that contains the address. */
  subnet: Subnet | null;
}

/** A network interface of a machine. */
export interface Interface {
  /** The ID of the interface. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The name of the interface, such as `eth0`. */
  name: string;
  /** The interface type, such as physical, bond, bridge or VLAN. */
  kind: InterfaceType;
  /** The MAC address of the interface. */
  mac_address: string | null;
  /** The VLAN of the interface. `null` if the interface is disconnected. */
  vlan: Vlan | null;
  /** The names of the parent interfaces, such as the members of a bond. */
  parents: string[];
  /** The names of the interfaces that are built on this one. */
  children: string[];
  /** The tags of the interface. */
  tags: string[];
  /** Whether the interface is enabled. */
  enabled: boolean;
  /** The subnet links (IP configuration) of the interface. */
  links: Link[];
  /** Type-specific parameters, such as `mtu`, `bond_mode` or `bridge_stp`. */
  params: Record<string, unknown>;
  /** The IP addresses that commissioning discovered. */
  discovered: DiscoveredAddress[];
  /** The interface's effective MTU, in bytes. */
  effective_mtu: number;
  /** The NIC vendor. */
  vendor: string | null;
  /** The NIC model. */
  product: string | null;
  /** The NIC firmware version. */
  firmware_version: string | null;
  /** Whether the NIC has a link (a cable is connected). */
  link_connected: boolean;
  /** The maximum speed of the NIC, in Mbit/s, or 0 if unknown. */
  interface_speed: number;
  /** The negotiated link speed, in Mbit/s, or 0 if unknown. */
  link_speed: number;
  /** The index of the NUMA node that the interface is attached to. */
  numa_node: number | null;
  /** The maximum number of SR-IOV virtual functions that the NIC supports. */
  sriov_max_vf: number;
  /** The API path of the interface. */
  resource_uri: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: InterfaceType;
}

/** A link between an interface and a subnet, with its IP configuration. */
export interface Link {
  /** The ID of this link between the interface and a subnet. */
  id: number;
  /** How the interface is assigned an IP address on the subnet. */
  mode: LinkMode;
  /** The IP address of the link, if one is assigned. */
  ip_address: string | null;
  /** The linked subnet. May be absent if the mode is `link_up`. */
  subnet: Subnet | null;
}

/** Options for linking an interface to a subnet. */
export interface LinkOptions {
  /** The ID of the subnet to link the interface to. */
  subnet?: number | Pick<Subnet, 'id'> | undefined;
  /** The IP address, for `LinkMode.Static`. Default: a free address in the subnet. */
  ip_address?: string | undefined;
  /** Whether to create the link even if it conflicts with existing links on the interface. */
  force?: boolean | undefined;
  /** Whether to use the subnet's gateway as the machine's default gateway. */
  default_gateway?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The fields to update on an interface. On a deployed machine, only the name, the MAC address and the link status
 * and speeds can be changed.
 */
export interface UpdateInterface {
  /** The new name of the interface. */
  name?: string | undefined;
  /** The MAC address of the interface. */
  mac_address?: string | undefined;
  /** The MAAS ID of the VLAN. Clear it to disconnect the interface. */
  vlan?: number | Pick<Vlan, 'id'> | null | undefined;
  /** The tags of the interface. */
  tags?: Many<string> | null | undefined;
  /** The interface's MTU, in bytes. */
  mtu?: number | null | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** The IDs of a bond's member interfaces. In MAAS 3.8 or newer, this can also be the parent of a bridge. */
  parents?: Many<number | Pick<Interface, 'id'>> | undefined;
  /** The ID of the parent interface of a bridge or VLAN interface. */
  parent?: number | Pick<Interface, 'id'> | undefined;
  /** The Linux bonding mode of the bond. */
  bond_mode?: BondMode | undefined;
  /** The link monitoring interval of a bond, in milliseconds. */
  bond_miimon?: number | undefined;
  /** The delay before a bond member is disabled after its link fails, in milliseconds. */
  bond_downdelay?: number | undefined;
  /** The delay before a bond member is enabled after its link recovers, in milliseconds. */
  bond_updelay?: number | undefined;
  /** The LACP packet rate: `slow` or `fast`. */
  bond_lacp_rate?: string | undefined;
  /** The transmit hash policy, which selects the bond member for a flow. */
  bond_xmit_hash_policy?: XmitHashPolicy | undefined;
  /** The number of gratuitous ARP messages that a bond sends after a failover. */
  bond_num_grat_arp?: number | undefined;
  /** The bridge type: a standard Linux bridge or Open vSwitch. */
  bridge_type?: BridgeType | undefined;
  /** Whether to enable the Spanning Tree Protocol (STP) on a bridge. */
  bridge_stp?: boolean | undefined;
  /** A bridge's forward delay, in seconds. */
  bridge_fd?: number | undefined;
  /** Whether a physical interface is enabled. */
  enabled?: boolean | undefined;
  /** The index of the NUMA node that a physical interface is attached to. */
  numa_node?: number | undefined;
  /** Whether the NIC has a link (a cable is connected). */
  link_connected?: boolean | undefined;
  /** The maximum speed of the NIC, in Mbit/s. */
  interface_speed?: number | undefined;
  /** The negotiated link speed, in Mbit/s. */
  link_speed?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Manages the network interfaces of a node. Identify an interface by ID or name.
 *
 * Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner
 * of a device can also change that device's interfaces.
 */
export class Interfaces extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all interfaces of the node.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async list(call?: CallOptions): Promise<List<Interface>> {
    return this._list('Interfaces.list', {}, {}, call);
  }

  /**
   * Gets an interface.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async get(interface_: number | string | Pick<Interface, 'id'>, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.get', { interface: interface_ }, {}, call);
  }

  /**
   * Adds a physical interface that commissioning did not detect. Requires an administrator.
   *
   * @throws `ALREADY_EXISTS` if another interface has this MAC address.
   */
  createPhysical(
    mac_address: string | (AnyCase<{ mac_address: string }> & AnyCase<CreatePhysical> & CallOptions),
    options?: AnyCase<CreatePhysical> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface>;
  createPhysical(mac_address: string, options?: AnyCase<CreatePhysical> & CallOptions, call?: CallOptions): Promise<Interface>;
  async createPhysical(
    mac_address: string | (AnyCase<{ mac_address: string }> & AnyCase<CreatePhysical> & CallOptions),
    options?: AnyCase<CreatePhysical> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.create_physical', named({ mac_address }), options, call);
  }

  /**
   * Creates a bond from several interfaces. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the interfaces are on different VLANs, or one is already in a bond.
   */
  createBond(
    given: (AnyCase<{ name: string; parents: Many<number | Pick<Interface, 'id'>> }> & AnyCase<CreateBond> & CallOptions),
  ): Promise<Interface>;
  createBond(
    name: string,
    parents: Many<number | Pick<Interface, 'id'>>,
    options?: AnyCase<CreateBond> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface>;
  async createBond(
    name: string | (AnyCase<{ name: string; parents: Many<number | Pick<Interface, 'id'>> }> & AnyCase<CreateBond> & CallOptions),
    parents?: Many<number | Pick<Interface, 'id'>>,
    options?: AnyCase<CreateBond> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.create_bond', named({ name, parents }), options, call);
  }

  /**
   * Creates a bridge on an interface. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async createBridge(parent: number | Pick<Interface, 'id'>, options?: AnyCase<CreateBridge> & CallOptions, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.create_bridge', { parent }, options, call);
  }

  /**
   * Creates a tagged VLAN interface on a parent interface. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the VLAN is untagged or the VLAN interface already exists.
   */
  async createVlan(
    parent: number | Pick<Interface, 'id'>,
    vlan: number | Pick<Vlan, 'id'>,
    options?: AnyCase<CreateVlanInterface> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.create_vlan', { parent, vlan }, options, call);
  }

  /**
   * Updates an interface. Requires the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface. `INVALID_INPUT` if MAAS would ignore a change. On a Deployed
   * machine, only the name, MAC address, link state and speeds can change. On a controller, only the VLAN, link
   * state and speeds can change.
   */
  async update(
    interface_: number | string | Pick<Interface, 'id'>,
    options?: AnyCase<UpdateInterface> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.update', { interface: interface_ }, options, call);
  }

  /**
   * Deletes an interface. Returns whether it existed. Requires the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async delete(interface_: number | string | Pick<Interface, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Interfaces.delete', { interface: interface_ }, {}, call);
  }

  /**
   * Links an interface to a subnet. Requires the owner or an administrator.
   *
   * @throws `ALREADY_EXISTS` if the IP address is in use. `BAD_REQUEST` if it is outside the subnet.
   */
  async linkSubnet(
    interface_: number | string | Pick<Interface, 'id'>,
    mode: LinkMode,
    options?: AnyCase<LinkOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.link_subnet', { interface: interface_, mode }, options, call);
  }

  /**
   * Removes a subnet link from an interface. Identify the link by its ID. Requires the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if the interface has no such link.
   */
  async unlinkSubnet(interface_: number | string | Pick<Interface, 'id'>, link: number | Pick<Link, 'id'>, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.unlink_subnet', { interface: interface_, link }, {}, call);
  }

  /**
   * Disconnects an interface from its VLAN. Also removes all of its subnet links. Requires the owner or an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async disconnect(interface_: number | string | Pick<Interface, 'id'>, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.disconnect', { interface: interface_ }, {}, call);
  }

  /**
   * Sets the machine's default gateway to the gateway of an interface's subnet. Pass `link` if the interface has
   * several links. Requires the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if the subnet has no gateway.
   */
  async setDefaultGateway(
    interface_: number | string | Pick<Interface, 'id'>,
    options?: { link?: number | Pick<Link, 'id'> } & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.set_default_gateway', { interface: interface_ }, options, call);
  }

  /**
   * Adds a tag to an interface. Interface constraints can match the tag during allocation. Requires the owner or an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async addTag(interface_: number | string | Pick<Interface, 'id'>, tag: string, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.add_tag', { interface: interface_, tag }, {}, call);
  }

  /**
   * Removes a tag from an interface. Requires the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async removeTag(interface_: number | string | Pick<Interface, 'id'>, tag: string, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.remove_tag', { interface: interface_, tag }, {}, call);
  }
}
