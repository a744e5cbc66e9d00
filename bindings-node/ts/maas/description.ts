// Made by `make generate` from the definitions in maas-client.

import type { Many } from '../calls.js';
import type { CacheMode } from './bcache.js';
import type { Domain } from './domain.js';
import type { BondMode, BridgeType, LinkMode, XmitHashPolicy } from './interface.js';
import type { RaidLevel } from './raid.js';
import type { ResourcePool } from './resource_pool.js';
import type { Subnet } from './subnet.js';
import type { Vlan } from './vlan.js';
import type { Zone } from './zone.js';

/** The result of applying a description to one machine. */
export interface Applied {
  /** The system ID of the machine. */
  system_id: string;
  /** The hostname of the machine that the description was applied to. */
  hostname: string;
  /** The steps that were run, in order. Empty if the machine was up to date. */
  steps: string[];
  /** The error code, if applying the description failed. */
  code: string | null;
  /** The error message, if the operation failed for this machine. */
  message: string | null;
}

/** The desired state of a bcache: a slow backing device cached by a fast device. */
export interface BcacheDescription {
  /** The name of the bcache, such as `bcache0`. */
  name: string;
  /** The name of the backing device (the slow device). */
  backing_device: string;
  /** The name of the cache device (the fast device). Several bcaches can share it. */
  cache_device: string;
  /** The bcache write policy: `writeback`, `writethrough` or `writearound`. */
  cache_mode?: CacheMode | undefined;
  /** The filesystem on the bcache. */
  filesystem?: FilesystemDescription | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of a network bond. */
export interface BondDescription {
  /** The name of the bond, such as `bond0`. */
  name: string;
  /** The names of the interfaces to bond. If omitted, an existing bond keeps its members. */
  parents?: Many<string> | undefined;
  /** The Linux bonding mode of the bond. */
  mode?: BondMode | undefined;
  /** The bond's MTU, in bytes. */
  mtu?: number | undefined;
  /** The subnet links (IP configuration) of the interface. */
  links?: Many<LinkDescription> | undefined;
  /** The transmit hash policy, which selects the bond member for a flow. */
  xmit_hash_policy?: XmitHashPolicy | undefined;
  /** The LACP packet rate: `slow` or `fast`. */
  lacp_rate?: string | undefined;
  /** How often the bond checks the links of its members, in milliseconds. */
  miimon?: number | undefined;
  /** The delay before a member is enabled after its link recovers, in milliseconds. */
  updelay?: number | undefined;
  /** The delay before a member is disabled after its link fails, in milliseconds. */
  downdelay?: number | undefined;
  /** The number of gratuitous ARP messages to send after a failover. Maximum: 255. */
  num_grat_arp?: number | undefined;
  /** The MAC address of the bond. Default: that of a member. */
  mac_address?: string | undefined;
  /** The interface's complete list of tags. */
  tags?: Many<string> | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of a network bridge. */
export interface BridgeDescription {
  /** The name of the bridge, such as `br0`. */
  name: string;
  /** The name of the parent interface. */
  parent: string;
  /** The bridge type: a standard Linux bridge or Open vSwitch. */
  kind?: BridgeType | undefined;
  /** The bridge's MTU, in bytes. */
  mtu?: number | undefined;
  /** The subnet links (IP configuration) of the interface. */
  links?: Many<LinkDescription> | undefined;
  /** Whether to enable the Spanning Tree Protocol (STP). */
  stp?: boolean | undefined;
  /** The forward delay, in seconds. */
  fd?: number | undefined;
  /** The MAC address of the bridge. Default: that of its parent. */
  mac_address?: string | undefined;
  /** The interface's complete list of tags. */
  tags?: Many<string> | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** One difference between a machine and its description. */
export interface Difference {
  /** The name of the setting, storage device or interface that differs. */
  name: string;
  /** The current value, or `null` if the item does not exist. */
  present: string | null;
  /** The desired value, or `null` if the item should be removed. */
  wanted: string | null;
  /** The steps that resolve the difference, in order. */
  steps: string[];
  /**
   * For a storage difference, the disks that the next deployment wipes the start of. This includes every disk that
   * MAAS knows, even if the description omits it.
   */
  wiped_disks: string[];
  /**
   * For a storage difference, the disks that are matched only by name, each with a stable identifier to use instead.
   * Disk names can change at the next commissioning.
   */
  found_by_name: string[];
}

/**
 * The desired state of a disk, and the selectors that identify it.
 *
 * With selectors such as `serial` or `min_size`, the first matching disk that no other entry uses is chosen.
 * Without selectors, the disk is matched by `name`, which can change at the next commissioning. If both
 * `partitions` and `filesystem` are omitted, the disk keeps its layout.
 */
export interface DiskDescription {
  /** The name that other entries in the description use to refer to this disk. */
  name: string;
  /**
   * The stable disk identity that `describe` writes. Ignored on a machine that has none of the disks identified this
   * way.
   */
  identity?: string | undefined;
  /** Selects a disk of this model. */
  model?: string | undefined;
  /** Matches the disk with this serial number. Exactly one disk must have it. */
  serial?: string | undefined;
  /**
   * Matches the disk with this persistent path, such as `/dev/disk/by-id/wwn-0x5000c5003d66`, or with this file name
   * in that directory. Exactly one disk must have it.
   */
  id_path?: string | undefined;
  /** Minimum disk size, in bytes. */
  min_size?: number | undefined;
  /** Maximum disk size, in bytes. */
  max_size?: number | undefined;
  /** Tags that the disk must have, such as `ssd`. All must match. */
  tags?: Many<string> | undefined;
  /** Whether the disk is the machine's boot disk. */
  boot?: boolean | undefined;
  /**
   * The disk's partitions, in order from the first. Additional existing partitions are kept. If they cannot be kept,
   * the description is rejected.
   */
  partitions?: Many<PartitionDescription> | undefined;
  /** The filesystem on the whole disk, if it has no partitions. */
  filesystem?: FilesystemDescription | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The desired filesystem and mount point. For an existing filesystem, omitted fields keep their values and an
 * empty string clears a field.
 */
export interface FilesystemDescription {
  /** The filesystem type, such as `ext4`, `xfs`, `fat32` or `swap`. */
  fstype: string;
  /** The filesystem label. */
  label?: string | undefined;
  /** The path at which to mount the filesystem. */
  mount_point?: string | undefined;
  /** The mount options, as in `/etc/fstab`. */
  mount_options?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The desired state of a physical network interface, and the selectors that identify it.
 *
 * With selectors such as `mac_address`, the first matching interface that no other entry uses is chosen. Without
 * selectors, the interface is matched by `name`.
 */
export interface InterfaceDescription {
  /** The name that other entries in the description use to refer to this interface. */
  name: string;
  /** Selects the interface that has this MAC address. */
  mac_address?: string | undefined;
  /** Minimum link speed of the interface, in Mbit/s. */
  min_link_speed?: number | undefined;
  /**
   * The interface's VLAN. Default: the VLAN of its first subnet.
   *
   * A number is first looked up as a MAAS VLAN ID (the VLAN's `id`). If no VLAN has that ID, the number is a VID
   * (802.1Q tag): of a VLAN in the interface's fabric, or else of the only VLAN in the region with that VID.
   */
  vlan?: number | Pick<Vlan, 'id'> | undefined;
  /** The interface's MTU, in bytes. */
  mtu?: number | undefined;
  /**
   * The complete list of the interface's subnet links. An empty list changes nothing. To remove all addresses, give
   * one link with the mode `link_up`.
   */
  links?: Many<LinkDescription> | undefined;
  /** The name of the interface's fabric. `vlan` is then a VID in this fabric. Default VID: 0, the untagged VLAN. */
  fabric?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired IP configuration of an interface on one subnet. */
export interface LinkDescription {
  /** How the interface is assigned an IP address on the subnet. */
  mode: LinkMode;
  /** The ID, CIDR or name of the subnet to link the interface to. */
  subnet?: string | Pick<Subnet, 'id'> | undefined;
  /** The IP address to assign, if the link's mode is static. */
  ip_address?: string | undefined;
  /** Whether the subnet's gateway becomes the machine's default gateway for its IP family. */
  default_gateway?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The desired configuration of a machine: its settings, storage and networking.
 *
 * Disks, interfaces, tags and fields that you omit are not changed, and an empty list changes nothing. To remove
 * something, use `remove`, `remove_tags` or `only`.
 */
export interface MachineDescription {
  /** The machine's hostname, without the domain. */
  hostname?: string | undefined;
  /** The name of the DNS domain. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** A description of the machine. */
  description?: string | undefined;
  /** The name of the availability zone. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** The name of the resource pool. */
  pool?: string | Pick<ResourcePool, 'name'> | undefined;
  /** Tags to add to the machine. Existing tags are kept, and tags that do not exist in MAAS are created. */
  tags?: Many<string> | undefined;
  /** Tags to remove from the machine. */
  remove_tags?: Many<string> | undefined;
  /** The power driver, such as `ipmi`. */
  power_type?: string | undefined;
  /**
   * The parameters of the power driver, such as the BMC address and credentials. A value of the form `{env: NAME}`
   * or `env:NAME` is read from that environment variable.
   */
  power_parameters?: Record<string, unknown> | undefined;
  /** The minimum kernel version that the machine may run. */
  min_hwe_kernel?: string | undefined;
  /** Kernel command-line options. They are stored in a dedicated MAAS tag. */
  kernel_opts?: string | undefined;
  /**
   * Kernel options for the machine's other tags, keyed by tag name. Used when a tag does not exist in the region
   * yet.
   */
  tag_kernel_opts?: Record<string, string> | undefined;
  /** The physical disks and their layout. */
  disks?: Many<DiskDescription> | undefined;
  /** The software RAIDs to configure. */
  raids?: Many<RaidDescription> | undefined;
  /** The LVM volume groups to configure. */
  volume_groups?: Many<VolumeGroupDescription> | undefined;
  /** The bcache devices to configure. */
  bcaches?: Many<BcacheDescription> | undefined;
  /** The machine's physical network interfaces. */
  interfaces?: Many<InterfaceDescription> | undefined;
  /** The network bonds to configure. */
  bonds?: Many<BondDescription> | undefined;
  /** The tagged VLAN interfaces to configure. */
  vlans?: Many<VlanDescription> | undefined;
  /** The network bridges to configure. */
  bridges?: Many<BridgeDescription> | undefined;
  /**
   * The names of RAIDs, volume groups, logical volumes, bcaches, bonds, VLANs and bridges to remove, unless the
   * description also defines them. A disk name removes everything on that disk. Names that no longer exist are
   * ignored.
   */
  remove?: Many<string> | undefined;
  /**
   * Whether to remove everything that is not listed, in the sections that the description uses.
   *
   * With `tags`, all other tags are removed. With storage, everything else on all disks is removed. With interfaces,
   * all other bonds, VLANs, bridges and IP addresses are removed.
   */
  only?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of a partition. Refer to the first partition of the disk `root` as `root-part1`. */
export interface PartitionDescription {
  /** The partition size, in bytes. A file may give it as `500M`. Default: the remaining space on the disk. */
  size?: number | undefined;
  /** Whether the partition has the boot flag. */
  bootable?: boolean | undefined;
  /** The filesystem on the partition. If omitted, the existing filesystem is kept. */
  filesystem?: FilesystemDescription | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The changes that applying a description would make to one machine. */
export interface Planned {
  /** The system ID of the machine. */
  system_id: string;
  /** The hostname of the machine that the plan is for. */
  hostname: string;
  /** The differences from the description. Empty if the machine is up to date. */
  differences: Difference[];
  /** The error code, if the description cannot be applied to this machine. */
  code: string | null;
  /** The error message, if the description cannot be applied to this machine. */
  message: string | null;
}

/** The desired state of a software RAID. */
export interface RaidDescription {
  /** The name of the RAID, such as `md0`. */
  name: string;
  /** The RAID level of the array. */
  level: RaidLevel;
  /** The names of the member disks and partitions. If omitted, an existing RAID keeps its members. */
  devices?: Many<string> | undefined;
  /** The names of the spare disks and partitions. */
  spare_devices?: Many<string> | undefined;
  /** The filesystem on the RAID. */
  filesystem?: FilesystemDescription | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of a tagged VLAN interface. Refer to it by the name that MAAS assigns, such as `bond0.10`. */
export interface VlanDescription {
  /** The name of the parent interface. */
  parent: string;
  /**
   * The VLAN to tag traffic for.
   *
   * A number is first looked up as a MAAS VLAN ID (the VLAN's `id`). If no VLAN has that ID, the number is a VID
   * (802.1Q tag): of a VLAN in the interface's fabric, or else of the only VLAN in the region with that VID.
   */
  vlan: number | Pick<Vlan, 'id'>;
  /** The VLAN interface's MTU, in bytes. */
  mtu?: number | undefined;
  /** The subnet links (IP configuration) of the interface. */
  links?: Many<LinkDescription> | undefined;
  /** The interface's complete list of tags. */
  tags?: Many<string> | undefined;
  /** Whether to accept IPv6 router advertisements. */
  accept_ra?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of an LVM logical volume. Refer to the volume `root` in the group `vg0` as `vg0-root`. */
export interface VolumeDescription {
  /** The name of the logical volume. */
  name: string;
  /**
   * The volume size, in bytes. A file may give it as `20G`. Default: the present size, or the remaining space in the
   * volume group if the volume is new or fills the group.
   */
  size?: number | undefined;
  /** The filesystem on the logical volume. */
  filesystem?: FilesystemDescription | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired state of an LVM volume group. */
export interface VolumeGroupDescription {
  /** The name of the volume group. */
  name: string;
  /**
   * The names of the disks, partitions and RAIDs to use as physical volumes. If omitted, an existing group keeps
   * them.
   */
  devices?: Many<string> | undefined;
  /** The logical volumes in the group. */
  volumes?: Many<VolumeDescription> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
