// Made by `make generate` from the definitions in maas-client.

import type { Many } from '../calls.js';
import type { Fabric } from './fabric.js';
import type { LinkMode } from './interface.js';
import type { Space } from './space.js';
import type { Subnet } from './subnet.js';

/** A storage constraint: a disk that a machine must have to match. */
export interface DiskConstraint {
  /** A label that identifies the matching disk in the allocation response. */
  label?: string | undefined;
  /** Minimum disk size, in GB (10⁹ bytes). */
  min_size_gb: number;
  /** Tags that the disk must have, such as `ssd`. All must match. */
  tags?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An interface constraint: a network interface that a machine must have to match. */
export interface InterfaceConstraint {
  /** A label that identifies the matching interface in the allocation response. */
  label: string;
  /** The name that the interface must have, such as `eth0`. */
  name?: string | undefined;
  /** The name of the space that the interface must be connected to. */
  space?: string | Pick<Space, 'name'> | undefined;
  /** The name of the fabric that the interface must be on. */
  fabric?: string | Pick<Fabric, 'name'> | undefined;
  /** The class of the fabric that the interface must be on. */
  fabric_class?: string | undefined;
  /** The ID or CIDR of the subnet that the interface must be on. */
  subnet?: string | Pick<Subnet, 'id'> | undefined;
  /** The CIDR of the subnet that the interface must be on, such as `10.10.0.0/24`. */
  subnet_cidr?: string | undefined;
  /** An IP address that the interface must have. */
  ip?: string | undefined;
  /** The 802.1Q VLAN ID (VID) that the interface must be on. */
  vid?: number | undefined;
  /** Set to `unconfigured` to match an interface with no IP address. MAAS supports no other mode here. */
  mode?: LinkMode | undefined;
  /** A tag that the interface must have. */
  tag?: string | undefined;
  /** Minimum link speed of the interface, in Mbit/s. */
  min_link_speed?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
