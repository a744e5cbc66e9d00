// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Machine } from './machine.js';

/** The MAC address of an interface that is connected to a network. */
export interface ConnectedMac {
  /** The MAC address of the connected interface. */
  mac_address: string;
}

/** A subnet in the legacy format used before MAAS 2.0. */
export interface Network {
  /** The network name: `subnet-` followed by the subnet ID. */
  name: string;
  /** The network's base IP address. */
  ip: string;
  /** The network's subnet mask. */
  netmask: string;
  /** The 802.1Q ID (VID) of the network's VLAN. */
  vlan_tag: number;
  /** A description of the network. */
  description: string;
  /** The IP address of the gateway. */
  default_gateway: string | null;
  /** The IP addresses of the DNS servers. */
  dns_servers: string[];
  /** The API path of the network. */
  resource_uri: string;
}

/** Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only. */
export class Networks extends Calls {
  /**
   * Lists all networks, or only those that the given nodes are connected to.
   *
   * `nodes` limits the result to the networks of these nodes.
   *
   * @throws The errors that any API call can return.
   */
  async list(options?: { nodes?: Many<string | Pick<Machine, 'system_id'>> } & CallOptions, call?: CallOptions): Promise<List<Network>> {
    return this._list('Networks.list', {}, options, call);
  }

  /**
   * Gets a network.
   *
   * @throws `NOT_FOUND` if there is no such network.
   */
  async get(network: string | Pick<Network, 'name'>, call?: CallOptions): Promise<Network> {
    return this._value('Networks.get', { network }, {}, call);
  }

  /**
   * Lists the MAC addresses that are connected to a network.
   *
   * @throws `NOT_FOUND` if there is no such network.
   */
  async connectedMacs(network: string | Pick<Network, 'name'>, call?: CallOptions): Promise<List<ConnectedMac>> {
    return this._list('Networks.connected_macs', { network }, {}, call);
  }
}
