// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Reference } from './reference.js';

/** The discovery data to clear. Set at least one field. */
export interface ClearDiscoveries {
  /** Whether to clear hostnames learned through mDNS. */
  mdns?: boolean | undefined;
  /** Whether to clear the observed neighbours (IP and MAC address pairs). */
  neighbours?: boolean | undefined;
  /** Whether to clear both mDNS hostnames and neighbours. */
  all?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A host (neighbour) that a rack controller observed on the network. */
export interface Discovery {
  /** The ID of the discovery, derived from its IP and MAC addresses. */
  discovery_id: string;
  /** The IP address of the discovered host. */
  ip: string;
  /** The MAC address of the discovered host. */
  mac_address: string;
  /** The NIC vendor, derived from the MAC address. */
  mac_organization: string | null;
  /** The hostname of the discovered host, if the host announced one. */
  hostname: string | null;
  /** The name of the fabric on which the host was observed. */
  fabric_name: string;
  /** The 802.1Q ID (VID) of the VLAN on which the host was observed. */
  vid: number | null;
  /** When the host was last observed. */
  last_seen: string | null;
  /** The rack controller interface that observed the host. */
  observer: Observer;
  /** The API path of the discovery. */
  resource_uri: string;
}

/** The rack controller interface that observed a host. */
export interface Observer {
  /** The system ID of the rack controller. */
  system_id: string;
  /** The hostname of the rack controller. */
  hostname: string;
  /** The ID of the controller interface that observed the host. */
  interface_id: number;
  /** The name of the controller interface that observed the host. */
  interface_name: string;
}

/** Options for a network scan. */
export interface ScanOptions {
  /** The CIDRs to scan, such as `10.10.0.0/24`. Default: all subnets with active discovery enabled. */
  cidr?: Many<string> | undefined;
  /** Whether to scan all networks when no CIDR is given. */
  force?: boolean | undefined;
  /** Whether to use `ping` even if `nmap` is installed. */
  always_use_ping?: boolean | undefined;
  /** Whether to scan slowly, to reduce the load on network switches. */
  slow?: boolean | undefined;
  /** The number of concurrent scan threads. */
  threads?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The result of starting a network scan. */
export interface ScanResult {
  /** A human-readable summary of the network scan request's result. */
  result: string;
  /** The rack controllers that were asked to scan. */
  scan_attempted_on: Reference[];
  /** The rack controllers that started the scan. */
  scan_started_on: Reference[];
  /** The rack controllers that failed to start the scan. */
  scan_failed_on: Reference[];
  /** The rack controllers that were unreachable. */
  failed_to_connect_to: Reference[];
  /** The rack controllers that did not respond in time. */
  rpc_call_timed_out_on: Reference[];
  /** The error messages from the rack controllers. */
  failures: string[];
}

/** Manages network discovery, which records hosts that rack controllers observe. */
export class Discoveries extends Calls {
  /**
   * Lists all discovered hosts.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Discovery>> {
    return this._list('Discoveries.list', {}, {}, call);
  }

  /**
   * Gets a discovered host.
   *
   * @throws `NOT_FOUND` if there is no such discovery.
   */
  async get(discovery: string | Pick<Discovery, 'discovery_id'>, call?: CallOptions): Promise<Discovery> {
    return this._value('Discoveries.get', { discovery }, {}, call);
  }

  /**
   * Lists discovered hosts whose IP address is unknown to MAAS.
   *
   * @throws The errors that any API call can return.
   */
  async byUnknownIp(call?: CallOptions): Promise<List<Discovery>> {
    return this._list('Discoveries.by_unknown_ip', {}, {}, call);
  }

  /**
   * Lists discovered hosts whose MAC address is unknown to MAAS.
   *
   * @throws The errors that any API call can return.
   */
  async byUnknownMac(call?: CallOptions): Promise<List<Discovery>> {
    return this._list('Discoveries.by_unknown_mac', {}, {}, call);
  }

  /**
   * Lists discovered hosts whose IP and MAC addresses are both unknown to MAAS.
   *
   * @throws The errors that any API call can return.
   */
  async byUnknownIpAndMac(call?: CallOptions): Promise<List<Discovery>> {
    return this._list('Discoveries.by_unknown_ip_and_mac', {}, {}, call);
  }

  /**
   * Clears discovery data. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if no option is set.
   */
  async clear(options?: ClearDiscoveries & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Discoveries.clear', {}, options, call);
  }

  /** Deletes one discovered host. Returns whether it existed. */
  async delete(mac_address: string, ip: string, call?: CallOptions): Promise<boolean> {
    return this._value('Discoveries.delete', { mac_address, ip }, {}, call);
  }

  /**
   * Starts a network scan on the rack controllers. Returns while the scan is still running. Requires an
   * administrator.
   *
   * @throws `BAD_REQUEST` if no network is given and `force` is not set.
   */
  async scan(options?: AnyCase<ScanOptions> & CallOptions, call?: CallOptions): Promise<ScanResult> {
    return this._value('Discoveries.scan', {}, options, call);
  }
}
