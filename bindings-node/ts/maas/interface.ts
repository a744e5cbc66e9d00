// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { Subnet } from './subnet.js';
import type { Vlan } from './vlan.js';

/**
 * How a bond uses its cards.
 *
 * Newer servers may send others.
 */
export const BondMode = {
  /** One card sends at a time; the next takes over when it fails. */
  ActiveBackup: 'active-backup',
  /** Packets go over the cards in turn. */
  BalanceRr: 'balance-rr',
  /** The ends of a connection choose the card. */
  BalanceXor: 'balance-xor',
  /** Everything goes over every card. */
  Broadcast: 'broadcast',
  /** LACP: the switch takes part. */
  Lacp: '802.3ad',
  /** What is sent is spread by load. */
  BalanceTlb: 'balance-tlb',
  /** What is sent and received is spread by load. */
  BalanceAlb: 'balance-alb',
} as const;
export type BondMode = (typeof BondMode)[keyof typeof BondMode];

/**
 * What makes a bridge.
 *
 * Newer servers may send others.
 */
export const BridgeType = {
  /** The kernel. */
  Standard: 'standard',
  /** Open vSwitch. */
  Ovs: 'ovs',
} as const;
export type BridgeType = (typeof BridgeType)[keyof typeof BridgeType];

/**
 * What an interface is.
 *
 * Newer servers may send others.
 */
export const InterfaceType = {
  /** A network card's port. */
  Physical: 'physical',
  /** Several ports as one. */
  Bond: 'bond',
  /** A bridge. */
  Bridge: 'bridge',
  /** A VLAN on another interface. */
  Vlan: 'vlan',
  /** A second name of another interface. */
  Alias: 'alias',
  /** Seen on the network, not modelled. */
  Unknown: 'unknown',
} as const;
export type InterfaceType = (typeof InterfaceType)[keyof typeof InterfaceType];

/**
 * How an interface gets its address on a subnet.
 *
 * Newer servers may send others.
 */
export const LinkMode = {
  /** A free address, given at deployment. */
  Auto: 'auto',
  /** By DHCP. */
  Dhcp: 'dhcp',
  /** A fixed address. */
  Static: 'static',
  /** None: the interface is only brought up. */
  LinkUp: 'link_up',
} as const;
export type LinkMode = (typeof LinkMode)[keyof typeof LinkMode];

/**
 * What chooses the card for a connection in a bond.
 *
 * Newer servers may send others.
 */
export const XmitHashPolicy = {
  /** The MAC addresses. */
  Layer2: 'layer2',
  /** MAC and IP addresses. */
  Layer2And3: 'layer2+3',
  /** IP addresses and ports. */
  Layer3And4: 'layer3+4',
  /** The inner MAC and IP addresses of tunnels. */
  Encap2And3: 'encap2+3',
  /** The inner IP addresses and ports of tunnels. */
  Encap3And4: 'encap3+4',
} as const;
export type XmitHashPolicy = (typeof XmitHashPolicy)[keyof typeof XmitHashPolicy];

/** Beside its name and cards, what a new bond has. */
export interface CreateBond {
  /** The MAC address. Default: that of the first card. */
  mac_address?: string | undefined;
  /** The number of the VLAN. Default: that of the cards, which must be on the same. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** Tags. */
  tags?: Many<string> | undefined;
  /** The largest packet, in bytes. */
  mtu?: number | undefined;
  /** Whether it takes IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** How it uses its cards. */
  bond_mode?: BondMode | undefined;
  /** How often the cards are looked at, in milliseconds. Default 100. */
  bond_miimon?: number | undefined;
  /** How long a card is waited for after it failed, in milliseconds. */
  bond_downdelay?: number | undefined;
  /** How long a card is waited for after it came back, in milliseconds. */
  bond_updelay?: number | undefined;
  /** How often LACP speaks: `slow` (the default, every 30 s) or `fast` (every second). */
  bond_lacp_rate?: string | undefined;
  /** What chooses the card for a connection. */
  bond_xmit_hash_policy?: XmitHashPolicy | undefined;
  /** How often the neighbours are notified after a change. Default 1. */
  bond_num_grat_arp?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Beside what it stands on, what a new bridge has. */
export interface CreateBridge {
  /** The name. MAAS refuses a bridge without one. */
  name?: string | undefined;
  /** The MAC address. Default: that of the interface below. */
  mac_address?: string | undefined;
  /** The number of the VLAN. Default: that of the interface below. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** Tags. */
  tags?: Many<string> | undefined;
  /** The largest packet, in bytes. */
  mtu?: number | undefined;
  /** Whether it takes IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** What makes it. */
  bridge_type?: BridgeType | undefined;
  /** Whether it runs the spanning tree protocol. */
  bridge_stp?: boolean | undefined;
  /** The forward delay, in seconds. Default 15. */
  bridge_fd?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Beside its MAC address, what a new card has. */
export interface CreatePhysical {
  /** The name. Default: `eth` and a number. */
  name?: string | undefined;
  /** The number of the VLAN; without one, it is disconnected. */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** Tags. */
  tags?: Many<string> | undefined;
  /** The largest packet, in bytes. */
  mtu?: number | undefined;
  /** Whether it takes IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** Whether it is in use. Default true. */
  enabled?: boolean | undefined;
  /** The number of the NUMA node. */
  numa_node?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Beside its VLAN and what it stands on, what a new VLAN interface has. */
export interface CreateVlanInterface {
  /** Tags. */
  tags?: Many<string> | undefined;
  /** The largest packet, in bytes. */
  mtu?: number | undefined;
  /** Whether it takes IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An address that commissioning found on an interface. */
export interface DiscoveredAddress {
  /** The address. */
  ip_address: string | null;
  /** The subnet it belongs to. */
  subnet: Subnet | null;
}

/** A network interface of a machine. */
export interface Interface {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** The name, e.g. `eth0`. */
  name: string;
  /** What it is. */
  kind: InterfaceType;
  /** The MAC address. */
  mac_address: string | null;
  /** The VLAN; `null` when disconnected. */
  vlan: Vlan | null;
  /** The names of the interfaces that it is made of. */
  parents: string[];
  /** The names of the interfaces made of it. */
  children: string[];
  /** Tags. */
  tags: string[];
  /** Whether it is in use. */
  enabled: boolean;
  /** Its connections to subnets. */
  links: Link[];
  /** Parameters of bonds, bridges and others, e.g. `mtu`, `bond_mode`, `bridge_stp`. */
  params: Record<string, unknown>;
  /** The addresses that commissioning found. */
  discovered: DiscoveredAddress[];
  /** The largest packet, in bytes. */
  effective_mtu: number;
  /** The card's maker. */
  vendor: string | null;
  /** The card's model. */
  product: string | null;
  /** The card's firmware. */
  firmware_version: string | null;
  /** Whether a cable is plugged in. */
  link_connected: boolean;
  /** The card's speed, in Mbit/s; 0 if unknown. */
  interface_speed: number;
  /** The speed of the connection, in Mbit/s; 0 if unknown. */
  link_speed: number;
  /** The number of the NUMA node. */
  numa_node: number | null;
  /** How many virtual functions the card offers. */
  sriov_max_vf: number;
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: InterfaceType;
}

/** An interface's connection to a subnet. */
export interface Link {
  /** The number. */
  id: number;
  /** How the address is got. */
  mode: LinkMode;
  /** The address, if there is one. */
  ip_address: string | null;
  /** The subnet, unless the interface is only brought up. */
  subnet: Subnet | null;
}

/** Beside its mode, what a link has. */
export interface LinkOptions {
  /** The subnet, by number. */
  subnet?: number | Pick<Subnet, 'id'> | undefined;
  /** The address, for `LinkMode.Static`. Default: a free one. */
  ip_address?: string | undefined;
  /** Whether to link although other links are there that this one cannot stand beside. */
  force?: boolean | undefined;
  /** Whether the subnet's gateway becomes the machine's. */
  default_gateway?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/**
 * What to change of an interface. Of a deployed machine only name, MAC address and what is measured can be
 * changed.
 */
export interface UpdateInterface {
  /** A new name. */
  name?: string | undefined;
  /** The MAC address. */
  mac_address?: string | undefined;
  /** The number of the VLAN; cleared, it is disconnected. */
  vlan?: number | Pick<Vlan, 'id'> | null | undefined;
  /** Tags. */
  tags?: Many<string> | null | undefined;
  /** The largest packet, in bytes. */
  mtu?: number | null | undefined;
  /** Whether it takes IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** The numbers of a bond's cards, and from 3.8 on of what is below a bridge. */
  parents?: Many<number | Pick<Interface, 'id'>> | undefined;
  /** The number of the interface below a bridge or VLAN. */
  parent?: number | Pick<Interface, 'id'> | undefined;
  /** How a bond uses its cards. */
  bond_mode?: BondMode | undefined;
  /** How often a bond's cards are looked at, in milliseconds. */
  bond_miimon?: number | undefined;
  /** How long a card is waited for after it failed, in milliseconds. */
  bond_downdelay?: number | undefined;
  /** How long a card is waited for after it came back, in milliseconds. */
  bond_updelay?: number | undefined;
  /** How often LACP speaks: `slow` or `fast`. */
  bond_lacp_rate?: string | undefined;
  /** What chooses the card for a connection. */
  bond_xmit_hash_policy?: XmitHashPolicy | undefined;
  /** How often the neighbours are notified after a change of a bond. */
  bond_num_grat_arp?: number | undefined;
  /** What makes a bridge. */
  bridge_type?: BridgeType | undefined;
  /** Whether a bridge runs the spanning tree protocol. */
  bridge_stp?: boolean | undefined;
  /** A bridge's forward delay, in seconds. */
  bridge_fd?: number | undefined;
  /** Whether a card is in use. */
  enabled?: boolean | undefined;
  /** The number of a card's NUMA node. */
  numa_node?: number | undefined;
  /** Whether a cable is plugged in. */
  link_connected?: boolean | undefined;
  /** The card's speed, in Mbit/s. */
  interface_speed?: number | undefined;
  /** The speed of the connection, in Mbit/s. */
  link_speed?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The interfaces of a node. One is named by its number or its name. They can be changed while the machine is New,
 * Ready, Allocated, Broken or after a failed test: by administrators. Those of a device are its owner's, too.
 */
export class Interfaces extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All interfaces of the node.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async list(call?: CallOptions): Promise<List<Interface>> {
    return this._list('Interfaces.list', {}, {}, call);
  }

  /**
   * One interface.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async get(interface_: number | string | Pick<Interface, 'id'>, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.get', { interface: interface_ }, {}, call);
  }

  /**
   * Adds a card that commissioning did not find. Needs an administrator.
   *
   * @throws `ALREADY_EXISTS` if another interface has this MAC address.
   */
  createPhysical(
    mac_address: string | ({ mac_address: string } & CreatePhysical & CallOptions),
    options?: CreatePhysical & CallOptions,
    call?: CallOptions,
  ): Promise<Interface>;
  createPhysical(mac_address: string, options?: CreatePhysical & CallOptions, call?: CallOptions): Promise<Interface>;
  async createPhysical(
    mac_address: string | ({ mac_address: string } & CreatePhysical & CallOptions),
    options?: CreatePhysical & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.create_physical', named({ mac_address }), options, call);
  }

  /**
   * Makes one interface of several cards. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if they are not on the same VLAN, or one has a bond already.
   */
  createBond(given: ({ name: string; parents: Many<number | Pick<Interface, 'id'>> } & CreateBond & CallOptions)): Promise<Interface>;
  createBond(
    name: string,
    parents: Many<number | Pick<Interface, 'id'>>,
    options?: CreateBond & CallOptions,
    call?: CallOptions,
  ): Promise<Interface>;
  async createBond(
    name: string | ({ name: string; parents: Many<number | Pick<Interface, 'id'>> } & CreateBond & CallOptions),
    parents?: Many<number | Pick<Interface, 'id'>>,
    options?: CreateBond & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.create_bond', named({ name, parents }), options, call);
  }

  /**
   * Puts a bridge on an interface. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async createBridge(parent: number | Pick<Interface, 'id'>, options?: CreateBridge & CallOptions, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.create_bridge', { parent }, options, call);
  }

  /**
   * Puts a tagged VLAN on an interface. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the VLAN is untagged, or is there already.
   */
  async createVlan(
    parent: number | Pick<Interface, 'id'>,
    vlan: number | Pick<Vlan, 'id'>,
    options?: CreateVlanInterface & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.create_vlan', { parent, vlan }, options, call);
  }

  /**
   * Changes an interface. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async update(
    interface_: number | string | Pick<Interface, 'id'>,
    options?: UpdateInterface & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.update', { interface: interface_ }, options, call);
  }

  /**
   * Deletes an interface. Answers whether there was one. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async delete(interface_: number | string | Pick<Interface, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Interfaces.delete', { interface: interface_ }, {}, call);
  }

  /**
   * Connects an interface to a subnet. Needs the owner or an administrator.
   *
   * @throws `ALREADY_EXISTS` if the address is taken, `BAD_REQUEST` if it is not in the subnet.
   */
  async linkSubnet(
    interface_: number | string | Pick<Interface, 'id'>,
    mode: LinkMode,
    options?: LinkOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.link_subnet', { interface: interface_, mode }, options, call);
  }

  /**
   * Ends a connection, by the number of the link. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if the interface has no such link.
   */
  async unlinkSubnet(interface_: number | string | Pick<Interface, 'id'>, link: number | Pick<Link, 'id'>, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.unlink_subnet', { interface: interface_, link }, {}, call);
  }

  /**
   * Ends all connections and takes the interface off its VLAN. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async disconnect(interface_: number | string | Pick<Interface, 'id'>, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.disconnect', { interface: interface_ }, {}, call);
  }

  /**
   * Makes the gateway of an interface's subnet the machine's; `link` chooses between several. Needs the owner or an
   * administrator.
   *
   * @throws `BAD_REQUEST` if there is no gateway.
   */
  async setDefaultGateway(
    interface_: number | string | Pick<Interface, 'id'>,
    options?: { link?: number | Pick<Link, 'id'> } & CallOptions,
    call?: CallOptions,
  ): Promise<Interface> {
    return this._value('Interfaces.set_default_gateway', { interface: interface_ }, options, call);
  }

  /**
   * Adds a tag, by which allocations can ask for the interface. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async addTag(interface_: number | string | Pick<Interface, 'id'>, tag: string, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.add_tag', { interface: interface_, tag }, {}, call);
  }

  /**
   * Removes a tag. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such interface.
   */
  async removeTag(interface_: number | string | Pick<Interface, 'id'>, tag: string, call?: CallOptions): Promise<Interface> {
    return this._value('Interfaces.remove_tag', { interface: interface_, tag }, {}, call);
  }
}
