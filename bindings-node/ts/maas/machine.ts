// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type Endless, type List, type Many, type Secret, type WaitOptions, definite, definiteWithin, named } from '../calls.js';
import type { Bcache, CacheMode } from './bcache.js';
import type { BlockDevice } from './block_device.js';
import type { CacheSet } from './cache_set.js';
import type { DiskConstraint, InterfaceConstraint } from './constraint.js';
import type { Controller } from './controller.js';
import type { Applied, Difference, MachineDescription, Planned } from './description.js';
import type { Domain } from './domain.js';
import type { Event } from './event.js';
import type { Filesystem } from './filesystem.js';
import type { Interface } from './interface.js';
import type { Service } from './node.js';
import type { Raid } from './raid.js';
import type { Reference } from './reference.js';
import type { ResourcePool } from './resource_pool.js';
import type { ScriptResultFilter, ScriptSet } from './script_result.js';
import type { Tag } from './tag.js';
import type { VolumeGroup } from './volume_group.js';
import type { Zone } from './zone.js';

/**
 * What becomes of a machine whose deployment failed.
 *
 * Newer servers may send others.
 */
export const AfterFailure = {
  /** It is given back. */
  Release: 'release',
  /**
   * It is marked as broken, so that nobody gets it until it was repaired. That is for machines whose installation
   * failed; those that took too long, or that MAAS refused to deploy, are given back.
   */
  MarkBroken: 'mark_broken',
  /** It stays as it is, for somebody to look at. */
  Keep: 'keep',
} as const;
export type AfterFailure = (typeof AfterFailure)[keyof typeof AfterFailure];

/**
 * What happened to a machine.
 *
 * Newer servers may send others.
 */
export const ChangeKind = {
  /** It was there when the watch began. */
  Present: 'present',
  /** The filter lets it through now. */
  Added: 'added',
  /** It is another one than before. */
  Changed: 'changed',
  /** The filter does not let it through any more, or it is gone. */
  Removed: 'removed',
} as const;
export type ChangeKind = (typeof ChangeKind)[keyof typeof ChangeKind];

/**
 * Where a machine stands in its life.
 *
 * Newer servers may send others.
 */
export const NodeStatus = {
  /** Enlisted, not commissioned yet. */
  New: 'New',
  /** Being inspected. */
  Commissioning: 'Commissioning',
  /** Inspection failed. */
  FailedCommissioning: 'Failed commissioning',
  /** Cannot be contacted. */
  Missing: 'Missing',
  /** Free for use. */
  Ready: 'Ready',
  /** Set aside for a user. */
  Reserved: 'Reserved',
  /** Running an operating system for its owner. */
  Deployed: 'Deployed',
  /** Taken out of service. */
  Retired: 'Retired',
  /** Marked as broken. */
  Broken: 'Broken',
  /** Being installed. */
  Deploying: 'Deploying',
  /** Has an owner, not deployed. */
  Allocated: 'Allocated',
  /** Installation failed. */
  FailedDeployment: 'Failed deployment',
  /** Being given back. */
  Releasing: 'Releasing',
  /** Giving back failed. */
  FailedReleasing: 'Releasing failed',
  /** Disks are being erased. */
  DiskErasing: 'Disk erasing',
  /** Erasing failed. */
  FailedDiskErasing: 'Failed disk erasing',
  /** In rescue mode. */
  RescueMode: 'Rescue mode',
  /** Going into rescue mode. */
  EnteringRescueMode: 'Entering rescue mode',
  /** Did not get into rescue mode. */
  FailedEnteringRescueMode: 'Failed to enter rescue mode',
  /** Coming back from rescue mode. */
  ExitingRescueMode: 'Exiting rescue mode',
  /** Did not come back from rescue mode. */
  FailedExitingRescueMode: 'Failed to exit rescue mode',
  /** Hardware tests are running. */
  Testing: 'Testing',
  /** Hardware tests failed. */
  FailedTesting: 'Failed testing',
} as const;
export type NodeStatus = (typeof NodeStatus)[keyof typeof NodeStatus];

/** What calls take for a `NodeStatus`: what people see, or the server's own name. */
export type NodeStatusName =
  | NodeStatus
  | 'new'
  | 'commissioning'
  | 'failed_commissioning'
  | 'missing'
  | 'ready'
  | 'reserved'
  | 'deployed'
  | 'retired'
  | 'broken'
  | 'deploying'
  | 'allocated'
  | 'failed_deployment'
  | 'releasing'
  | 'failed_releasing'
  | 'disk_erasing'
  | 'failed_disk_erasing'
  | 'rescue_mode'
  | 'entering_rescue_mode'
  | 'failed_entering_rescue_mode'
  | 'exiting_rescue_mode'
  | 'failed_exiting_rescue_mode'
  | 'testing'
  | 'failed_testing';

/**
 * Whether a machine is on, as far as MAAS knows.
 *
 * Newer servers may send others.
 */
export const PowerState = {
  /** On. */
  On: 'on',
  /** Off. */
  Off: 'off',
  /** Not known. */
  Unknown: 'unknown',
  /** The power controller could not be asked. */
  Error: 'error',
} as const;
export type PowerState = (typeof PowerState)[keyof typeof PowerState];

/**
 * How a set of scripts ended, or how far it is.
 *
 * Newer servers may send others.
 */
export const ScriptStatus = {
  /** There are no results. */
  Unknown: 'Unknown',
  /** Not begun. */
  Pending: 'Pending',
  /** Under way. */
  Running: 'Running',
  /** Good. */
  Passed: 'Passed',
  /** Bad. */
  Failed: 'Failed',
  /** Took too long. */
  TimedOut: 'Timed out',
  /** Stopped by somebody. */
  Aborted: 'Aborted',
  /** Works, but not well. */
  Degraded: 'Degraded',
  /** Installing what the script needs. */
  Installing: 'Installing dependencies',
  /** What the script needs could not be installed. */
  FailedInstalling: 'Failed installing dependencies',
  /** Left out. */
  Skipped: 'Skipped',
  /** Applying a network configuration. */
  ApplyingNetconf: 'Applying custom network configuration',
  /** The network configuration could not be applied. */
  FailedApplyingNetconf: 'Failed to apply custom network configuration',
} as const;
export type ScriptStatus = (typeof ScriptStatus)[keyof typeof ScriptStatus];

/** What calls take for a `ScriptStatus`: what people see, or the server's own name. */
export type ScriptStatusName =
  | ScriptStatus
  | 'unknown'
  | 'pending'
  | 'running'
  | 'passed'
  | 'failed'
  | 'timedout'
  | 'aborted'
  | 'degraded'
  | 'installing'
  | 'failed_installing'
  | 'skipped'
  | 'applying_netconf'
  | 'failed_applying_netconf';

/**
 * How MAAS divides the disks by itself.
 *
 * Newer servers may send others.
 */
export const StorageLayout = {
  /** One partition for everything. */
  Flat: 'flat',
  /** One logical volume for everything. */
  Lvm: 'lvm',
  /** One partition behind a fast disk. */
  Bcache: 'bcache',
  /** VMware ESXi 6. */
  Vmfs6: 'vmfs6',
  /** VMware ESXi 7. */
  Vmfs7: 'vmfs7',
  /** What a commissioning script reported. */
  Custom: 'custom',
  /** Not at all. */
  Blank: 'blank',
} as const;
export type StorageLayout = (typeof StorageLayout)[keyof typeof StorageLayout];

/** Beside type and address, what leads to the machines of a chassis. */
export interface AddChassisOptions {
  /** The user who logs in. */
  username?: string | undefined;
  /** The password of that. */
  password?: string | Secret | undefined;
  /** Whether to commission the machines at once. */
  accept_all?: boolean | undefined;
  /** The rack controller that reaches it, by system id or name. */
  rack_controller?: string | Pick<Controller, 'system_id'> | undefined;
  /** The DNS domain of the machines, by name. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** Only machines whose names begin so. */
  prefix_filter?: string | undefined;
  /** How a SeaMicro chassis switches: `ipmi`, `restapi` or `restapi2`. */
  power_control?: string | undefined;
  /** The name of a Proxmox token. */
  token_name?: string | undefined;
  /** The secret of that. */
  token_secret?: string | Secret | undefined;
  /** Whether to check Proxmox's certificate. */
  verify_ssl?: boolean | undefined;
  /** The port, of VMware and Microsoft OCS. */
  port?: number | undefined;
  /** `http` or `https`, of VMware. */
  protocol?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which machine to allocate: the cheapest that satisfies everything. Nothing set: any Ready machine. */
export interface AllocateOptions {
  /** The hostname, with or without domain. */
  hostname?: string;
  /** One of these system ids. Without any, MAAS up to 3.7 may compose a virtual machine if nothing else fits. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** The architecture, e.g. `amd64` or `amd64/generic`. */
  architecture?: Many<string>;
  /** At least so many processor cores. */
  min_cpu?: number;
  /** At least so much memory, in MiB. */
  min_memory_mib?: number;
  /** At least so fast a processor, in MHz. */
  min_cpu_speed_mhz?: number;
  /** All of these tags. */
  tags?: Many<string>;
  /** None of these tags. */
  not_tags?: Many<string>;
  /** The availability zone, by name. */
  zone?: Many<string | Pick<Zone, 'name'>>;
  /** Not in these availability zones. */
  not_zone?: Many<string | Pick<Zone, 'name'>>;
  /** The resource pool, by name. */
  pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Not in these resource pools. */
  not_pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Disks like these; the first is the boot disk. */
  disk_constraints?: Many<DiskConstraint>;
  /** Interfaces like these. */
  interface_constraints?: Many<InterfaceConstraint>;
  /** The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`. */
  storage?: string;
  /** The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz;nic1:fabric=lab`. */
  interfaces?: string;
  /** Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number. */
  subnets?: Many<string>;
  /** Connected to none of these subnets. */
  not_subnets?: Many<string>;
  /** Connected to one of these fabrics, by name. */
  fabrics?: Many<string>;
  /** Connected to none of these fabrics. */
  not_fabrics?: Many<string>;
  /** Connected to a fabric of one of these classes. */
  fabric_classes?: Many<string>;
  /** Connected to no fabric of these classes. */
  not_fabric_classes?: Many<string>;
  /** With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer. */
  devices?: Many<string>;
  /** On this VM host, by name. Only versions up to 3.8 know it. */
  pod?: string;
  /** Not on this VM host. Only versions up to 3.8 know it. */
  not_pod?: string;
  /** On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it. */
  pod_type?: string;
  /** On no VM host of this type. Only versions up to 3.8 know it. */
  not_pod_type?: string;
  /**
   * A name of the caller's choice by which the machine is found again (`MachineFilter.agent_name`), also if the
   * answer to the allocation got lost.
   */
  agent_name?: string;
  /** A comment for the event log. */
  comment?: string;
  /** Whether to make a bridge on each interface. */
  bridge_all?: boolean;
  /** `standard` or `ovs`. */
  bridge_type?: string;
  /** Whether the bridges run the spanning tree protocol. */
  bridge_stp?: boolean;
  /** The bridges' forward delay, in seconds. */
  bridge_fd?: number;
  /** Whether to only say which machine it would be. */
  dry_run?: boolean;
  /** Whether to name all devices that match, not only those of the machine. */
  verbose?: boolean;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to copy from one machine to others. */
export interface CloneOptions {
  /** The network's configuration. */
  interfaces?: boolean | undefined;
  /** The disks' configuration. */
  storage?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How to commission a machine. */
export interface CommissionOptions {
  /**
   * Whether the call answers once commissioning and its tests are over. For a time limit of your own, call
   * `MachineHandle.waitTested` instead.
   */
  wait?: boolean | undefined;
  /** Whether it stays on afterwards, with SSH open. */
  enable_ssh?: boolean | undefined;
  /** Whether to leave the power controller alone. */
  skip_bmc_config?: boolean | undefined;
  /** Whether to leave the network's configuration alone. */
  skip_networking?: boolean | undefined;
  /** Whether to leave the disks' configuration alone. */
  skip_storage?: boolean | undefined;
  /** Names and tags of further commissioning scripts. */
  commissioning_scripts?: Many<string> | undefined;
  /** Names and tags of the hardware tests after it; `none` for none. Default: those with the tag `commissioning`. */
  testing_scripts?: Many<string> | undefined;
  /** What scripts take: `smartctl-validate_storage` is the parameter `storage` of one. */
  parameters?: Record<string, string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which devices met the labelled constraints of an allocation. */
export interface ConstraintMatches {
  /** By the label of a storage constraint: numbers of block devices, or `partition:` and a number. */
  storage: Record<string, unknown[]>;
  /** By the label of an interface constraint: numbers of interfaces. */
  interfaces: Record<string, number[]>;
}

/** Beside its architecture and MAC addresses, what a new machine has. */
export interface CreateMachine {
  /** The name, with or without domain. Default: one that MAAS invents. */
  hostname?: string | undefined;
  /** The DNS domain, by name. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** Free text. */
  description?: string | undefined;
  /** The kind of hardware, if the architecture does not say it. Default `generic`. */
  subarchitecture?: string | undefined;
  /** The oldest kernel that it may run. */
  min_hwe_kernel?: string | undefined;
  /** How it is switched, e.g. `ipmi`, `redfish` or `manual`. */
  power_type?: string | undefined;
  /** The parameters of that. */
  power_parameters?: Record<string, unknown> | undefined;
  /** Whether to take them unchecked. */
  power_parameters_skip_check?: boolean | undefined;
  /** Whether to commission it at once. Default true if an administrator adds it. */
  commission?: boolean | undefined;
  /** Whether it runs already and is only to be known. Needs version 3.1 or newer. */
  deployed?: boolean | undefined;
  /** Whether it is a data processing unit. Needs version 3.7 or newer. */
  is_dpu?: boolean | undefined;
  /** Whether SSH stays open after commissioning. */
  enable_ssh?: boolean | undefined;
  /** Whether commissioning leaves the power controller alone. */
  skip_bmc_config?: boolean | undefined;
  /** Whether commissioning leaves the network's configuration alone. */
  skip_networking?: boolean | undefined;
  /** Whether commissioning leaves the disks' configuration alone. */
  skip_storage?: boolean | undefined;
  /** Names and tags of further commissioning scripts. */
  commissioning_scripts?: Many<string> | undefined;
  /** Names and tags of the hardware tests after it; `none` for none. */
  testing_scripts?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The default gateways of a machine. */
export interface DefaultGateways {
  /** For IPv4. */
  ipv4: Gateway;
  /** For IPv6. */
  ipv6: Gateway;
}

/** Which machines may be taken, and how. */
export interface DeployAny {
  /** The machines to choose from; those among them that are Ready are tried, the smallest first. */
  machines: MachineFilter;
  /**
   * How to deploy them. With an `agent_name` they are found by it, as usual; a note on each machine,
   * `palette-maas.operation`, tells them from those of other calls with the same name.
   */
  deployment: DeployOptions;
  /** So many machines are tried at most. Default: two more than are wanted. */
  attempts?: number | undefined;
  /** What becomes of those that fail. */
  after_failure?: AfterFailure | undefined;
  /** So many machines are deployed at the same time at most. Default: all that are wanted. */
  at_once?: number | undefined;
  /**
   * The longest wait for machines to become free, in milliseconds; 0 waits for none. Default: the `timeoutMs` of the
   * call if it has one, else 0.
   */
  free_timeout_ms?: number | undefined;
  /** @deprecated It counts seconds; `free_timeout_ms` says what it counts. */
  free_timeout?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Whether one machine can be deployed. */
export interface DeployCheck {
  /** The machine's system id. */
  system_id: string;
  /** The machine's name. */
  hostname: string;
  /** Whether nothing stands in the way for certain. */
  deployable: boolean;
  /** What does, and what may. */
  problems: DeployProblem[];
  /**
   * The disks whose beginning the deployment clears: all that MAAS knows, with and without partitions. None if it
   * runs from memory.
   */
  wiped_disks: string[];
}

/** How to deploy a machine. Nothing set: the server's default operating system. */
export interface DeployOptions {
  /** The release: `jammy`, `ubuntu/jammy`, or `custom/name` for an uploaded image. */
  distro_series?: string | undefined;
  /** The kernel, e.g. `ga-22.04`. */
  hwe_kernel?: string | undefined;
  /** What cloud-init gets: plain text or bytes. */
  user_data?: string | Uint8Array | undefined;
  /** The same if it is in base64 already. */
  user_data_base64?: string | Secret | undefined;
  /** A name of the caller's choice by which the machine is found again, if it is not allocated yet. */
  agent_name?: string | undefined;
  /** A comment for the event log. */
  comment?: string | undefined;
  /** Whether to make a bridge on each interface. */
  bridge_all?: boolean | undefined;
  /** `standard` or `ovs`. */
  bridge_type?: string | undefined;
  /** Whether the bridges run the spanning tree protocol. */
  bridge_stp?: boolean | undefined;
  /** The bridges' forward delay, in seconds. */
  bridge_fd?: number | undefined;
  /** Whether to run from memory and leave the disks alone. */
  ephemeral?: boolean | undefined;
  /**
   * Disks, by name, whose content stays. Their entries are deleted from MAAS, which then leaves them alone;
   * commissioning or hardware sync brings the entries back. The machine must be Ready. Needs an administrator.
   */
  keep_disks?: Many<string | Pick<BlockDevice, 'id'>> | undefined;
  /**
   * Whether `MachineHandle.deploy` answers once the machine is Deployed. For a time limit of your own, call
   * `MachineHandle.waitDeployed` instead.
   */
  wait?: boolean | undefined;
  /** Whether to make it a rack controller. MAAS refuses that by now. Only versions up to 3.8 know it. */
  install_rackd?: boolean | undefined;
  /** Whether to make it a KVM host. Needs an administrator. Only versions up to 3.8 know it. */
  install_kvm?: boolean | undefined;
  /** Whether to make it an LXD host. Needs an administrator. Only versions 3.0 to 3.8 know it. */
  register_vmhost?: boolean | undefined;
  /** Whether hardware changes are reported while it is deployed. Needs version 3.2 or newer. */
  enable_hw_sync?: boolean | undefined;
  /** Whether a kernel crash is dumped. Needs version 3.6 or newer. */
  enable_kernel_crash_dump?: boolean | undefined;
  /** Whether an ESXi host is registered with vCenter. */
  vcenter_registration?: boolean | undefined;
  /** The licence key of a Windows image. */
  license_key?: string | Secret | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What stands in the way of a deployment. */
export interface DeployProblem {
  /**
   * What it is: `status`, `locked`, `owner`, `power`, `root_filesystem`, `storage`, `network`, `addresses`, `image`,
   * `kernel`, `tests`, `right`, `reserved`, `user_data` or `unreadable`.
   */
  code: string;
  /** The same in words, with what to do. */
  message: string;
  /** Whether the deployment fails for certain; else it may. */
  fatal: boolean;
}

/** A deployment that succeeded, perhaps not with the first machine. */
export interface Deployment {
  /** The machine that is Deployed. */
  machine: Machine;
  /** The machines that failed before it, and why. */
  failed: Diagnosis[];
  /** The machines that were free and could not be deployed, and why. Nothing was done with them. */
  skipped: DeployCheck[];
}

/** Machines that were deployed by one call. */
export interface Deployments {
  /** The machines that are Deployed. */
  machines: Machine[];
  /** The machines that failed, and why. Others took their places. */
  failed: Diagnosis[];
  /** The machines that were free and could not be deployed, and why. Nothing was done with them. */
  skipped: DeployCheck[];
}

/** Why a machine is in the state that it is in, as far as the server tells. */
export interface Diagnosis {
  /** The machine's system id. */
  system_id: string;
  /** The machine's name. */
  hostname: string;
  /** Its status, as the server shows it. */
  status_name: string;
  /** The server's own words, or the end of the installer's log where these only refer to it; empty if there are none. */
  reason: string;
  /** The scripts that failed last. */
  failed_scripts: FailedScript[];
  /** The latest events, the newest first. */
  events: Event[];
}

/**
 * A machine that is to be there. It is found by one of its MAC addresses, by its power controller, or by its
 * serial number. Machines that share a power controller, such as virtual machines and blades, are told apart by
 * the parameter that names them there, e.g. `power_id`.
 *
 * MAC addresses that MAAS does not know mean another machine, unless the host name, or the name behind the power
 * controller, says that it is the same one with a new network card.
 *
 * An address of a power controller may be written in any way: IPv6 in capitals or in brackets, a name in capitals,
 * a URL as for Redfish. A name and an IP address are not compared.
 */
export interface EnsureMachine {
  /** The architecture, e.g. `amd64`. */
  architecture: string;
  /** The MAC addresses of its cards. With the power type `ipmi` there need not be any: commissioning finds them. */
  mac_addresses?: Many<string> | undefined;
  /** The serial number that the firmware tells. */
  serial?: string | undefined;
  /** How it is switched, e.g. `ipmi`. */
  power_type?: string | undefined;
  /** The parameters of that. */
  power_parameters?: Record<string, unknown> | undefined;
  /**
   * The name, with or without domain. Default: one that MAAS invents; without MAC addresses one that is made of the
   * power controller's address, e.g. `bmc-10-0-0-9`.
   */
  hostname?: string | undefined;
  /** The DNS domain, by name. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** Free text. */
  description?: string | undefined;
  /** Names and tags of further commissioning scripts. */
  commissioning_scripts?: Many<string> | undefined;
  /** Names and tags of the hardware tests; `none` for none. */
  testing_scripts?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A script that failed on a machine. */
export interface FailedScript {
  /** The name. */
  name: string;
  /** How it ended. */
  status: ScriptStatus;
  /** The exit status. */
  exit_status: number | null;
  /** The end of what it wrote. */
  output: string;
}

/** A default gateway. */
export interface Gateway {
  /** Its address. */
  gateway_ip: string | null;
  /** The number of the link that leads to it, if one was chosen. */
  link_id: number | null;
}

/** What the firmware says about the hardware; `Unknown` where it says nothing. */
export interface HardwareInfo {
  /** The maker of the system. */
  system_vendor: string;
  /** The system's product name. */
  system_product: string;
  /** The system's family. */
  system_family: string;
  /** The system's version. */
  system_version: string;
  /** The system's stock-keeping unit. */
  system_sku: string;
  /** The system's serial number. */
  system_serial: string;
  /** The processor's model. */
  cpu_model: string;
  /** The maker of the mainboard. */
  mainboard_vendor: string;
  /** The mainboard's product name. */
  mainboard_product: string;
  /** The mainboard's serial number. */
  mainboard_serial: string;
  /** The mainboard's version. */
  mainboard_version: string;
  /** The maker of the firmware. */
  mainboard_firmware_vendor: string;
  /** The firmware's date. */
  mainboard_firmware_date: string;
  /** The firmware's version. */
  mainboard_firmware_version: string;
  /** The maker of the chassis. */
  chassis_vendor: string;
  /** The chassis' type. */
  chassis_type: string;
  /** The chassis' serial number. */
  chassis_serial: string;
  /** The chassis' version. */
  chassis_version: string;
}

/** Memory pages of one size. */
export interface HugePages {
  /** How much memory, in bytes. */
  total: number;
  /** The size of a page, in bytes. */
  page_size: number;
}

/**
 * A machine.
 *
 * Where the server sends `null` or nothing, text is empty, lists are empty and numbers are 0; a field that may
 * have no value says so by its type.
 */
export interface Machine {
  /** The key: six characters that never change. */
  system_id: string;
  /** The name without domain. */
  hostname: string;
  /** The name with domain. */
  fqdn: string;
  /** Free text. */
  description: string;
  /** The DNS domain. */
  domain: Domain;
  /** The UUID that the firmware tells. */
  hardware_uuid: string | null;
  /** What the firmware says about the hardware. */
  hardware_info: HardwareInfo;
  /** The status. */
  status: NodeStatus;
  /** The status as the server shows it. */
  status_name: string;
  /** The type of the latest event. */
  status_action: string | null;
  /** What the latest event says. */
  status_message: string | null;
  /** Why the machine is broken. */
  error_description: string;
  /** The user to whom the machine is allocated. */
  owner: string | null;
  /** The same as `workload_annotations`, under its older name. */
  owner_data: Record<string, string>;
  /** Notes of the owner. They last until the machine is Ready again. */
  workload_annotations: Record<string, string>;
  /** Whether it is protected from being released, deleted or switched. */
  locked: boolean;
  /** The availability zone. */
  zone: Zone;
  /** The resource pool; nodes that are not machines have none. */
  pool: ResourcePool;
  /** Tags. */
  tag_names: string[];
  /** The architecture, e.g. `amd64/generic`. */
  architecture: string;
  /** Processor cores. */
  cpu_count: number;
  /** The processor's speed, in MHz; 0 if unknown. */
  cpu_speed: number;
  /** Memory, in MiB. */
  memory: number;
  /** Swap space, in bytes; `null` for the default. */
  swap_size: number | null;
  /** All disks, in MB (10⁶ bytes). */
  storage: number;
  /** NUMA nodes. */
  numanode_set: NumaNode[];
  /** How it is switched, e.g. `ipmi`, `redfish`, `virsh`, `manual`; empty if not configured. */
  power_type: string;
  /** Whether it is on. */
  power_state: PowerState;
  /** `pxe`, `uefi`, … */
  bios_boot_method: string | null;
  /** Whether it boots from the network next time. */
  netboot: boolean;
  /** The operating system, e.g. `ubuntu`; empty until it is deployed. */
  osystem: string;
  /** The release, e.g. `jammy`; empty until it is deployed. */
  distro_series: string;
  /** The kernel, e.g. `ga-22.04`. */
  hwe_kernel: string | null;
  /** The oldest kernel that it may run. */
  min_hwe_kernel: string | null;
  /** Whether it runs from memory. */
  ephemeral_deploy: boolean;
  /** Whether a kernel crash is dumped. */
  enable_kernel_crash_dump: boolean;
  /** Whether hardware changes are reported while it is deployed. */
  enable_hw_sync: boolean;
  /** When hardware changes were last reported. */
  last_sync: string | null;
  /** When hardware changes are to be reported next. */
  next_sync: string | null;
  /** The time between reports, in seconds. */
  sync_interval: number | null;
  /** Its addresses. */
  ip_addresses: string[];
  /** The time to live of its DNS records, in seconds; `null` for the domain's. */
  address_ttl: number | null;
  /** Network interfaces. */
  interface_set: Interface[];
  /** The interface that it boots from. */
  boot_interface: Interface | null;
  /** Default gateways. */
  default_gateways: DefaultGateways;
  /** Whether IPv4 is off when deployed. */
  disable_ipv4: boolean;
  /** The disk that it boots from. */
  boot_disk: BlockDevice | null;
  /** All block devices. */
  blockdevice_set: BlockDevice[];
  /** The disks among them. */
  physicalblockdevice_set: BlockDevice[];
  /** Those among them that are made of others. */
  virtualblockdevice_set: BlockDevice[];
  /** iSCSI devices; only before MAAS 3.0. */
  iscsiblockdevice_set: BlockDevice[];
  /** LVM volume groups. */
  volume_groups: VolumeGroup[];
  /** Software RAIDs. */
  raids: Raid[];
  /** Bcaches. */
  bcaches: Bcache[];
  /** The fast devices of bcaches. */
  cache_sets: CacheSet[];
  /** Filesystems that need no device, e.g. `tmpfs`. */
  special_filesystems: Filesystem[];
  /** The latest commissioning. */
  current_commissioning_result_id: number | null;
  /** The latest installation. */
  current_installation_result_id: number | null;
  /** The latest hardware tests. */
  current_testing_result_id: number | null;
  /** How commissioning ended. */
  commissioning_status: ScriptStatus;
  /** The same as the server shows it. */
  commissioning_status_name: string;
  /** How the hardware tests ended. */
  testing_status: ScriptStatus;
  /** The same as the server shows it. */
  testing_status_name: string;
  /** How the processor's tests ended. */
  cpu_test_status: ScriptStatus;
  /** The same as the server shows it. */
  cpu_test_status_name: string;
  /** How the memory's tests ended. */
  memory_test_status: ScriptStatus;
  /** The same as the server shows it. */
  memory_test_status_name: string;
  /** How the network's tests ended. */
  network_test_status: ScriptStatus;
  /** The same as the server shows it. */
  network_test_status_name: string;
  /** How the disks' tests ended. */
  storage_test_status: ScriptStatus;
  /** The same as the server shows it. */
  storage_test_status_name: string;
  /** How the interfaces' tests ended. */
  interface_test_status: ScriptStatus;
  /** The same as the server shows it. */
  interface_test_status_name: string;
  /** How all other tests ended. */
  other_test_status: ScriptStatus;
  /** The same as the server shows it. */
  other_test_status_name: string;
  /** Which devices met the constraints; only in the answer to an allocation. */
  constraints_by_type: ConstraintMatches | null;
  /** What kind of node it is; 0 is a machine. */
  node_type: number;
  /** The same as the server shows it. */
  node_type_name: string;
  /** Whether it is a data processing unit. */
  is_dpu: boolean;
  /** The node that it is a part of. */
  parent: Reference | null;
  /** The VM host on which it runs. */
  pod: Reference | null;
  /** The number of its virtual machine. */
  virtualmachine_id: number | null;
  /** The version of MAAS that runs on it, if it is a controller. */
  version: string | null;
  /** What runs on it, if it is a rack controller. */
  service_set: Service[];
  /** Whether a call that changes it found it as asked, so that nothing was done. */
  unchanged: boolean;
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `memory`. It is not enumerable. */
  readonly memory_mib: number;
  /** The same as `interface_set`. It is not enumerable. */
  readonly interfaces: Interface[];
  /** The same as `blockdevice_set`. It is not enumerable. */
  readonly block_devices: BlockDevice[];
}

/** Something that happened to a machine. */
export interface MachineChange {
  /** What happened. */
  kind: ChangeKind;
  /** The machine's system id. */
  system_id: string;
  /** Its host name, as it was last. */
  hostname: string;
  /** The machine as it is now; `null` if it was removed. */
  machine: Machine | null;
}

/**
 * Which machines to list. All conditions must hold; several values of one condition are alternatives, except tags,
 * which must all be there. A machine of which the user may see nothing is left out.
 *
 * An unknown zone, pool or tag is an error; an unknown hostname or system id is an empty list.
 */
export interface MachineFilter {
  /** The name without domain, exact in case. */
  hostname?: Many<string>;
  /** The system id. A request holds some 250 of them. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** The MAC address of any interface. */
  mac_address?: Many<string>;
  /** The availability zone, by name. */
  zone?: Many<string | Pick<Zone, 'name'>>;
  /** Not in these availability zones. */
  not_zone?: Many<string | Pick<Zone, 'name'>>;
  /** The resource pool, by name. */
  pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Not in these resource pools. */
  not_pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** All of these tags. */
  tags?: Many<string>;
  /** None of these tags. */
  not_tags?: Many<string>;
  /** The status. */
  status?: Many<NodeStatusName>;
  /** The owner's user name. Needs version 3.3 or newer. */
  owner?: Many<string>;
  /** Whether it is on. Needs version 3.3 or newer. */
  power_state?: Many<PowerState>;
  /** The architecture, e.g. `amd64` or `amd64/generic`. */
  architecture?: Many<string>;
  /** The DNS domain, by name. */
  domain?: Many<string | Pick<Domain, 'name'>>;
  /** The name that was given at allocation. It is forgotten as soon as a release begins. */
  agent_name?: Many<string>;
  /** None of these names. Needs version 3.3 or newer. */
  not_hostname?: Many<string>;
  /** None of these system ids. Needs version 3.3 or newer. */
  not_system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** None of these statuses. Needs version 3.3 or newer. */
  not_status?: Many<NodeStatusName>;
  /** None of these owners. Needs version 3.3 or newer. */
  not_owner?: Many<string>;
  /** Not in these DNS domains, by name. Needs version 3.3 or newer. */
  not_domain?: Many<string | Pick<Domain, 'name'>>;
  /** None of these architectures. Needs version 3.3 or newer. */
  not_architecture?: Many<string>;
  /** At least so many processor cores. */
  min_cpu?: number;
  /** At least so much memory, in MiB. */
  min_memory_mib?: number;
  /** Disks like these. */
  disk_constraints?: Many<DiskConstraint>;
  /** Interfaces like these. */
  interface_constraints?: Many<InterfaceConstraint>;
  /** The same as `disk_constraints` in MAAS's own grammar: `root:50(ssd),data:400`. */
  storage?: string;
  /** The same as `interface_constraints` in MAAS's own grammar: `nic0:space=dmz`. */
  interfaces?: string;
  /** Connected to all of these subnets: `name:…`, `cidr:…`, `ip:…`, `space:…` or a number. */
  subnets?: Many<string>;
  /** Connected to none of these subnets. */
  not_subnets?: Many<string>;
  /**
   * Connected to one of these VLANs: `name:…`, `vid:…`, `space:…`, `fabric:…`, `id:…` or the tag as a
   * number.
   */
  vlans?: Many<string>;
  /** Connected to none of these VLANs. */
  not_vlans?: Many<string>;
  /** Connected to one of these fabrics, by name. */
  fabrics?: Many<string>;
  /** Connected to none of these fabrics. */
  not_fabrics?: Many<string>;
  /** At least so fast a connection, in Mbit/s. */
  min_link_speed?: number;
  /** With such PCI or USB devices, e.g. `vendor_id=8086,product_id=1521`. Needs version 3.0 or newer. */
  devices?: Many<string>;
  /** On this VM host, by name. Only versions up to 3.8 know it. */
  pod?: string;
  /** Not on this VM host. Only versions up to 3.8 know it. */
  not_pod?: string;
  /** On a VM host of this type: `lxd` or `virsh`. Only versions up to 3.8 know it. */
  pod_type?: string;
  /** On no VM host of this type. Only versions up to 3.8 know it. */
  not_pod_type?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a machine. Needs an administrator. */
export interface MachineUpdate {
  /** The name without domain. */
  hostname?: string | undefined;
  /** The DNS domain, by name or number. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** Free text. */
  description?: string | null | undefined;
  /** The availability zone, by name. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** The resource pool, by name. */
  pool?: string | Pick<ResourcePool, 'name'> | undefined;
  /** The architecture, e.g. `amd64/generic`. */
  architecture?: string | undefined;
  /** The oldest kernel that it may run. */
  min_hwe_kernel?: string | null | undefined;
  /** Swap space, in bytes; 0 for none. MAAS does not go back from it to the default. */
  swap_size?: number | null | undefined;
  /** How it is switched, e.g. `ipmi`. */
  power_type?: string | undefined;
  /** The parameters of that. */
  power_parameters?: Record<string, unknown> | undefined;
  /** Whether to take them unchecked. */
  power_parameters_skip_check?: boolean | undefined;
  /** Whether IPv4 is off when deployed. */
  disable_ipv4?: boolean | undefined;
  /** Processor cores, where commissioning cannot tell them. */
  cpu_count?: number | undefined;
  /** Memory, in MiB, where commissioning cannot tell it. */
  memory_mib?: number | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A NUMA node: processor cores and the memory next to them. */
export interface NumaNode {
  /** The number. */
  index: number;
  /** The numbers of its cores. */
  cores: number[];
  /** Its memory, in MiB. */
  memory: number;
  /** Its huge pages. */
  hugepages_set: HugePages[];
}

/** What became of one machine among many. */
export interface Outcome {
  /** The machine's system id. */
  system_id: string;
  /** Whether it was done. */
  done: boolean;
  /** The error's code; `null` if it was done. */
  code: string | null;
  /** What went wrong, in words. */
  message: string | null;
  /** Whether there was nothing to do: the machine to delete is not there. */
  unchanged: boolean;
}

/** How to switch a machine off. */
export interface PowerOffOptions {
  /** `hard` (the default) or `soft`, which asks the operating system. */
  stop_mode?: string | undefined;
  /** A comment for the event log. */
  comment?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How to switch a machine on. */
export interface PowerOnOptions {
  /** What cloud-init gets if this deploys the machine: plain text or bytes. */
  user_data?: string | Uint8Array | undefined;
  /** The same if it is in base64 already. */
  user_data_base64?: string | Secret | undefined;
  /** A comment for the event log. */
  comment?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/**
 * How to release a machine.
 *
 * Where MAAS erases the disks of every released machine (its setting `enable_disk_erasing_on_release`), versions
 * from 3.5 on do it as the settings `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase` say, and not
 * as these options do.
 */
export interface ReleaseOptions {
  /** A comment for the event log. */
  comment?: string | undefined;
  /** Whether to erase the disks before the machine is Ready again. */
  erase?: boolean | undefined;
  /**
   * Whether to use the disks' own secure erasure where they have one; with `erase`. A region that erases the disks
   * of every released machine does it in its own way (`disk_erase_with_secure_erase`,
   * `disk_erase_with_quick_erase`).
   */
  secure_erase?: boolean | undefined;
  /** Whether to erase only the beginning and the end; with `erase`. */
  quick_erase?: boolean | undefined;
  /** Whether to release a VM host with its machines. */
  force?: boolean | undefined;
  /** Scripts to run before the release. Needs version 3.5 or newer. */
  scripts?: Many<string> | undefined;
  /**
   * Whether to wait until the machine has been given back. To end the wait earlier, or to hear how far it is, call
   * `MachineHandle.waitReleased` instead.
   */
  wait?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How a storage layout is to be. Sizes are in bytes. */
export interface StorageLayoutOptions {
  /** The size of `/boot`; 0 for none of its own. */
  boot_size?: number | undefined;
  /** The size of the root partition. Default: all that is left. */
  root_size?: number | undefined;
  /** The disk, by number. Default: the one that it boots from. */
  root_device?: number | Pick<BlockDevice, 'id'> | undefined;
  /** The volume group's name, with `lvm`. Default `vgroot`. */
  vg_name?: string | undefined;
  /** The logical volume's name, with `lvm`. Default `lvroot`. */
  lv_name?: string | undefined;
  /** The logical volume's size, with `lvm`. Default: all that is left. */
  lv_size?: number | undefined;
  /**
   * The fast disk, by number, with `bcache`. MAAS up to 3.8 takes the smallest with the tag `ssd`, whatever this
   * says.
   */
  cache_device?: number | Pick<BlockDevice, 'id'> | undefined;
  /** What the cache does with what is written, with `bcache`. */
  cache_mode?: CacheMode | undefined;
  /** The size of the cache, with `bcache`. Default: the whole disk. */
  cache_size?: number | undefined;
  /** Whether the cache is the whole disk rather than a partition, with `bcache`. */
  cache_no_part?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How to test a machine's hardware. */
export interface TestOptions {
  /**
   * Whether the call answers once the tests are over. For a time limit of your own, call `MachineHandle.waitTested`
   * instead.
   */
  wait?: boolean | undefined;
  /** Whether it stays on afterwards, with SSH open. */
  enable_ssh?: boolean | undefined;
  /** Names and tags of the tests. Default: those with the tag `commissioning`. */
  testing_scripts?: Many<string> | undefined;
  /** What scripts take: `smartctl-validate_storage` is the parameter `storage` of one. */
  parameters?: Record<string, string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** One machine, by its system id. Nothing is sent until one of its calls is made. */
export class MachineHandle extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * The machine as it is now.
   *
   * @throws `NOT_FOUND` if there is none, `FORBIDDEN` if it is another user's.
   */
  async get(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.get', {}, {}, call);
  }

  /**
   * Changes the machine. Needs an administrator.
   *
   * @throws `BAD_REQUEST` names the refused fields.
   */
  async update(options?: MachineUpdate & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.update', {}, options, call);
  }

  /**
   * Removes the machine from MAAS. Answers whether there was one. Needs an administrator.
   *
   * @throws `FORBIDDEN` if it is locked.
   */
  async delete(call?: CallOptions): Promise<boolean> {
    return this._value('MachineHandle.delete', {}, {}, call);
  }

  /**
   * Begins to find out what the machine has, and tests it; `MachineHandle.waitReady` waits for the end, and so does
   * `wait`.
   *
   * @throws `BAD_REQUEST` if its state forbids it or a script is unknown, `UNAVAILABLE` if the power controller
   * cannot be reached. With `wait` also those of `MachineHandle.waitTested`.
   */
  async commission(options?: CommissionOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.commission', {}, options, call);
  }

  /**
   * Begins to test the machine's hardware; `MachineHandle.waitTested` waits for the end, and so does `wait`.
   *
   * @throws `BAD_REQUEST` if its state forbids it, or a test is unknown or does not fit. With `wait` also those of
   * `MachineHandle.waitTested`.
   */
  async test(options?: TestOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.test', {}, options, call);
  }

  /**
   * Lets the machine pass although tests failed. Needs an administrator.
   *
   * @throws `STATE_CONFLICT` if none did.
   */
  async overrideFailedTesting(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.override_failed_testing', {}, options, call);
  }

  /**
   * Starts the machine from the network, for repairs over SSH. Needs an administrator.
   *
   * @throws `STATE_CONFLICT` if its state forbids it.
   */
  async rescueMode(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.rescue_mode', {}, {}, call);
  }

  /**
   * Ends the rescue mode; the machine comes back to the state that it had. Needs an administrator.
   *
   * @throws `STATE_CONFLICT` while something else is going on.
   */
  async exitRescueMode(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.exit_rescue_mode', {}, {}, call);
  }

  /**
   * Divides the machine's disks anew. What was configured is gone. Needs an administrator.
   *
   * @throws `STATE_CONFLICT` if the machine is neither Ready nor Allocated, `BAD_REQUEST` if the layout does not fit
   * its disks.
   */
  setStorageLayout(
    storage_layout: StorageLayout | ({ storage_layout: StorageLayout } & StorageLayoutOptions & CallOptions),
    options?: StorageLayoutOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Machine>;
  setStorageLayout(storage_layout: StorageLayout, options?: StorageLayoutOptions & CallOptions, call?: CallOptions): Promise<Machine>;
  async setStorageLayout(
    storage_layout: StorageLayout | ({ storage_layout: StorageLayout } & StorageLayoutOptions & CallOptions),
    options?: StorageLayoutOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Machine> {
    return this._value('MachineHandle.set_storage_layout', named({ storage_layout }), options, call);
  }

  /**
   * Mounts a filesystem that needs no device, e.g. `tmpfs`. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if something else is mounted there.
   */
  mountSpecial(given: ({ fstype: string; mount_point: string } & { mount_options?: string | undefined } & CallOptions)): Promise<Machine>;
  mountSpecial(
    fstype: string,
    mount_point: string,
    options?: { mount_options?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<Machine>;
  async mountSpecial(
    fstype: string | ({ fstype: string; mount_point: string } & { mount_options?: string | undefined } & CallOptions),
    mount_point?: string,
    options?: { mount_options?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<Machine> {
    return this._value('MachineHandle.mount_special', named({ fstype, mount_point }), options, call);
  }

  /**
   * Unmounts a filesystem that needs no device. Needs the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if nothing like it is mounted there.
   */
  async unmountSpecial(mount_point: string, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.unmount_special', { mount_point }, {}, call);
  }

  /**
   * Lets MAAS choose the default gateways. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async clearDefaultGateways(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.clear_default_gateways', {}, {}, call);
  }

  /**
   * Gives the machine the network and storage that commissioning would give it. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async restoreDefaultConfiguration(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.restore_default_configuration', {}, {}, call);
  }

  /**
   * Gives the machine the network that commissioning would give it. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async restoreNetworkingConfiguration(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.restore_networking_configuration', {}, {}, call);
  }

  /**
   * Gives the machine the storage that commissioning would give it. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async restoreStorageConfiguration(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.restore_storage_configuration', {}, {}, call);
  }

  /**
   * What `lshw` and `lldp` reported, in BSON with these two fields.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async details(call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('MachineHandle.details', {}, {}, call);
  }

  /**
   * How the machine is being installed, in YAML. It holds credentials.
   *
   * @throws `BAD_REQUEST` if it is not being deployed.
   */
  async curtinConfig(call?: CallOptions): Promise<Secret> {
    return this._secret('MachineHandle.curtin_config', {}, {}, call);
  }

  /**
   * The key with which the machine itself speaks to MAAS; `null` before it is deployed.
   *
   * @throws `FORBIDDEN` if it is another user's.
   */
  async token(call?: CallOptions): Promise<string | null> {
    return this._value('MachineHandle.token', {}, {}, call);
  }

  /**
   * Begins to deploy the machine. A Ready one is allocated to the caller first.
   *
   * The answer is the machine as Deploying; `MachineHandle.waitDeployed` waits for the end, and so does `wait`.
   * Unless it runs from memory, the beginning of every disk that MAAS knows is cleared, also of disks without
   * partitions: `Machines.checkDeployment` names them, and `keep_disks` keeps what is on some.
   *
   * @throws `STATE_CONFLICT` in any other state, `BAD_REQUEST` for an unknown release, `UNAVAILABLE` if the power
   * controller cannot be reached or the addresses are used up: the machine then stays as it was or Allocated. With
   * `keep_disks` also `INVALID_INPUT` for a disk that cannot be kept and `FORBIDDEN` to anybody but an
   * administrator, both before anything is done. With `wait` also those of `MachineHandle.waitDeployed`.
   */
  async deploy(options?: DeployOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.deploy', {}, options, call);
  }

  /**
   * Gives the machine back. One that is Ready or Releasing already is no error. Needs the owner or an administrator.
   *
   * The answer is the machine as Releasing; `MachineHandle.waitReleased` waits for the end, and so does `wait`.
   *
   * @throws `FORBIDDEN` if it is another user's or locked, `STATE_CONFLICT` in a state that forbids it. With `wait`
   * also those of `MachineHandle.waitReleased`.
   */
  async release(options?: ReleaseOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.release', {}, options, call);
  }

  /**
   * Stops what is going on: commissioning, deploying, testing, erasing. The answer still shows the old state; a
   * deployment that is stopped leaves the machine Allocated. Needs the owner or an administrator.
   *
   * @throws `STATE_CONFLICT` if nothing is going on.
   */
  async abort(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.abort', {}, options, call);
  }

  /**
   * Switches the machine on. An Allocated one is deployed by it. Needs the owner or an administrator.
   *
   * @throws `STATE_CONFLICT` if it is not allocated.
   */
  async powerOn(options?: PowerOnOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.power_on', {}, options, call);
  }

  /**
   * Switches the machine off. Nothing is answered if nothing was switched: MAAS cannot do it for this machine, as
   * its power type is `manual`. Needs the owner or an administrator.
   *
   * @throws `FORBIDDEN` if it is locked, `UNAVAILABLE` if the power controller cannot be reached.
   */
  async powerOff(options?: PowerOffOptions & CallOptions, call?: CallOptions): Promise<Machine | null> {
    return this._value('MachineHandle.power_off', {}, options, call);
  }

  /**
   * Asks the power controller whether the machine is on.
   *
   * @throws `UNAVAILABLE` if the power controller cannot be reached.
   */
  async queryPowerState(call?: CallOptions): Promise<PowerState> {
    return this._value('MachineHandle.query_power_state', {}, {}, call);
  }

  /**
   * How the machine is switched, passwords included. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async powerParameters(call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('MachineHandle.power_parameters', {}, {}, call);
  }

  /**
   * Protects a Deployed or Deploying machine from being released, deleted or switched. Needs the owner or an
   * administrator.
   *
   * @throws `STATE_CONFLICT` in any other state.
   */
  async lock(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.lock', {}, options, call);
  }

  /**
   * Ends the protection that `lock` gave: the machine can be released, deleted and switched again. Needs the owner
   * or an administrator.
   *
   * @throws `FORBIDDEN` if it is another user's.
   */
  async unlock(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.unlock', {}, options, call);
  }

  /**
   * Marks the machine as broken and releases it. Only its owner may.
   *
   * @throws `FORBIDDEN` to anybody else, administrators included.
   */
  async markBroken(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.mark_broken', {}, options, call);
  }

  /**
   * Marks a broken machine as Ready. Needs an administrator.
   *
   * @throws `STATE_CONFLICT` if it is neither broken nor Ready.
   */
  async markFixed(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.mark_fixed', {}, options, call);
  }

  /**
   * Sets notes under the older name of `MachineHandle.setWorkloadAnnotations`. Needs the owner or an administrator.
   *
   * @throws `STATE_CONFLICT` if the machine has no owner.
   */
  async setOwnerData(data: Record<string, string>, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.set_owner_data', { data }, {}, call);
  }

  /**
   * Sets notes on a machine that has an owner. Other notes stay; an empty value removes one. They last until the
   * machine is Ready again. Needs the owner or an administrator. Needs version 3.0 or newer.
   *
   * @throws `STATE_CONFLICT` if the machine has no owner; `SERVER_ERROR` for a key with characters other than
   * letters, digits, `.`, `-`, `_`.
   */
  async setWorkloadAnnotations(annotations: Record<string, string>, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.set_workload_annotations', { annotations }, {}, call);
  }

  /**
   * Any operation of the machine, for those that have no call of their own: `set_storage_layout` with
   * `storage_layout` `lvm`. The answer is what the server sends, as JSON or as text.
   *
   * @throws `BAD_REQUEST` if the server has no such operation.
   */
  async call(operation: string, fields: Record<string, unknown> = {}, call?: CallOptions): Promise<unknown> {
    return this._value('MachineHandle.call', { operation, fields }, {}, call);
  }

  /**
   * What is not as the description says, with the steps that `MachineHandle.apply` takes. Nothing is changed.
   *
   * A deployment clears the beginning of every disk that MAAS knows, described or not: differences of devices name
   * them in `wiped_disks`. Disks that the description finds by their name alone stand in `found_by_name`, with what
   * to write instead.
   *
   * @throws `INVALID_INPUT` if the description does not fit the machine, if MAAS would refuse it, or if something
   * would be lost that it does not mention; `STATE_CONFLICT` if disks or interfaces differ that cannot be changed in
   * the machine's status.
   */
  async plan(description?: MachineDescription & CallOptions, call?: CallOptions): Promise<Difference[]> {
    return this._value('MachineHandle.plan', {}, description, call);
  }

  /**
   * Makes the machine what the description says, and answers what was done: nothing, if it was so already. It takes
   * the steps that `MachineHandle.plan` shows. Disks can be changed while it is Ready, filesystems and interfaces
   * also while it is Allocated. Needs an administrator.
   *
   * The machine is read again before each step. Where another program has changed it meanwhile, the rest is planned
   * anew.
   *
   * @throws As `MachineHandle.plan`, before anything is changed, and those of the single steps. If a step fails,
   * what was changed is put back, except where another program has changed the same disks, interfaces or settings
   * since; `done`, `put_back` and `different` in the error's details say what was done and what is different now.
   */
  async apply(description?: MachineDescription & CallOptions, call?: CallOptions): Promise<string[]> {
    return this._value('MachineHandle.apply', {}, description, call);
  }

  /**
   * The machine as it is, as a description that `MachineHandle.apply` takes, with names, tags and networks rather
   * than numbers. It is complete, and says so with `only`. Power parameters are left out, as they are secret.
   * Without `hostname` it fits other machines of the kind.
   *
   * @throws As `MachineHandle.get`.
   */
  async describe(call?: CallOptions): Promise<Record<string, unknown>> {
    return this._value('MachineHandle.describe', {}, {}, call);
  }

  /**
   * Why the machine is in the state that it is in: the server's words, the scripts that failed with the end of their
   * output, the latest events.
   *
   * @throws As `MachineHandle.get`.
   */
  async diagnose(call?: CallOptions): Promise<Diagnosis> {
    return this._value('MachineHandle.diagnose', {}, {}, call);
  }

  /**
   * What the installer wrote while it last installed the machine; empty until it has sent something. Secrets that it
   * repeats are left out.
   *
   * @throws `NOT_FOUND` if MAAS has none.
   */
  async installationLog(call?: CallOptions): Promise<string> {
    return this._value('MachineHandle.installation_log', {}, {}, call);
  }

  /**
   * Its network interfaces; `Interfaces` changes them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async interfaces(call?: CallOptions): Promise<List<Interface>> {
    return this._list('MachineHandle.interfaces', {}, {}, call);
  }

  /**
   * Its disks, partitions included; `BlockDevices` changes them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async blockDevices(call?: CallOptions): Promise<List<BlockDevice>> {
    return this._list('MachineHandle.block_devices', {}, {}, call);
  }

  /**
   * Its RAIDs; `Raids` changes them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async raids(call?: CallOptions): Promise<List<Raid>> {
    return this._list('MachineHandle.raids', {}, {}, call);
  }

  /**
   * Its volume groups; `VolumeGroups` changes them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async volumeGroups(call?: CallOptions): Promise<List<VolumeGroup>> {
    return this._list('MachineHandle.volume_groups', {}, {}, call);
  }

  /**
   * What its scripts found, the newest first: commissioning, tests and installation.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async scriptResults(filter?: ScriptResultFilter & CallOptions, call?: CallOptions): Promise<List<ScriptSet>> {
    return this._list('MachineHandle.script_results', {}, definite(filter), call);
  }

  /**
   * What happened to it, the newest first: 100 events, or as many as `limit` says (at most 1000).
   *
   * @throws As `Events.query`, which also finds older ones.
   */
  async events(options?: { limit?: number | undefined } & CallOptions, call?: CallOptions): Promise<List<Event>> {
    return this._list('MachineHandle.events', {}, options, call);
  }

  /**
   * Gives the machine a tag that exists; `Tags.create` makes one.
   *
   * @throws As `Tags.updateNodes`.
   */
  async addTag(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('MachineHandle.add_tag', { tag }, {}, call);
  }

  /**
   * Takes a tag from the machine. One that it does not have is no error.
   *
   * @throws As `Tags.updateNodes`.
   */
  async removeTag(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('MachineHandle.remove_tag', { tag }, {}, call);
  }

  /**
   * Switches a Deployed machine off, waits until it is off, and switches it on again.
   *
   * @throws `STATE_CONFLICT` in any other state, before anything is done: MAAS would deploy the machine, or leave it
   * off. Those of `MachineHandle.powerOff`, `MachineHandle.waitPower` and `MachineHandle.powerOn`.
   */
  async powerCycle(options?: PowerOffOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.power_cycle', {}, options, call);
  }

  /**
   * Waits until the machine is Deployed.
   *
   * @throws `FAILED_STATE` with the server's reason if the deployment failed, was aborted, or the machine is being
   * released; `TIMEOUT` with the last status; `CANCELLED`; those of `MachineHandle.get`.
   */
  async waitDeployed(wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_deployed', {}, {}, wait);
  }

  /**
   * Waits until the machine is Ready, e.g. after commissioning.
   *
   * @throws As `MachineHandle.waitDeployed`.
   */
  async waitReady(wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_ready', {}, {}, wait);
  }

  /**
   * Waits until the machine's tests are over, and commissioning before them. It then has the status that it had, or
   * is Ready. The default of the timeout is 2 days: each script has a limit of its own in MAAS.
   *
   * @throws As `MachineHandle.waitDeployed`; the reason names the tests that failed, with their last lines.
   */
  async waitTested(wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_tested', {}, {}, wait);
  }

  /**
   * Waits until the machine has been given back. `null` if it is gone, as a virtual machine is that MAAS composed
   * for the allocation. While its disks are erased the default of the timeout is 2 days.
   *
   * @throws As `MachineHandle.waitDeployed`.
   */
  async waitReleased(wait?: WaitOptions): Promise<Machine | null> {
    return this._wait('MachineHandle.wait_released', {}, {}, wait);
  }

  /**
   * Waits until the machine has this status.
   *
   * @throws As `MachineHandle.waitDeployed`; any other failed status, Broken and Missing end the wait.
   */
  async waitStatus(status: NodeStatusName, wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_status', { status }, {}, wait);
  }

  /**
   * Waits until the machine is on, or off. The power controller is asked each time.
   *
   * @throws `TIMEOUT` with the last state, `CANCELLED`; `FAILED_STATE` for a machine whose power is manual; those of
   * `MachineHandle.queryPowerState`.
   */
  async waitPower(state: PowerState, wait?: WaitOptions): Promise<PowerState> {
    return this._wait('MachineHandle.wait_power', { state }, {}, wait);
  }
}

/** Machines. */
export class Machines extends Calls {
  /**
   * What `Machines.applyEach` would do with these arguments. Nothing is changed.
   *
   * @throws Those of `Machines.list`; why the description would be refused for one machine stands in its own answer.
   */
  async planEach(description: MachineDescription = {}, machines?: MachineFilter & CallOptions, call?: CallOptions): Promise<Planned[]> {
    return this._value('Machines.plan_each', { description }, definite(machines), call);
  }

  /**
   * Makes all machines that the filter lets through what the description says, each for itself. Without any
   * condition these are all machines of the region: that will do for names, places and tags, but not for disks,
   * interfaces or anything that goes.
   *
   * @throws `INVALID_INPUT` without a condition where one is needed; those of `Machines.list`; what goes wrong with
   * one machine stands in its own answer.
   */
  async applyEach(description: MachineDescription = {}, machines?: MachineFilter & CallOptions, call?: CallOptions): Promise<Applied[]> {
    return this._value('Machines.apply_each', { description }, definite(machines), call);
  }

  /**
   * The machines that the filter lets through, decoded while they arrive.
   *
   * MAAS has no pages here; a machine costs the server some 25 ms and 30 kB, so filter on the server.
   *
   * @throws `BAD_REQUEST` if a zone, pool or tag does not exist. A machine that cannot be read is in
   * `List.unreadable`.
   */
  async list(filter?: MachineFilter & CallOptions, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.list', {}, definite(filter), call);
  }

  /**
   * The machine of this system id.
   *
   * @throws As `MachineHandle.get`.
   */
  async get(system_id: string | Pick<Machine, 'system_id'>, call?: CallOptions): Promise<Machine> {
    return this._value('Machines.get', { system_id }, {}, call);
  }

  /**
   * The machine of this name, exact in case, with or without its domain; one filtered call.
   *
   * @throws `NOT_FOUND` if there is none that the user may see.
   */
  async find(hostname: string, call?: CallOptions): Promise<Machine> {
    return this._value('Machines.find', { hostname }, {}, call);
  }

  /**
   * Allocates a Ready machine to the caller: the cheapest that satisfies everything.
   *
   * A machine that is reserved for a pool, by a tag that begins with `palette-maas_`, is left out, unless
   * `system_id`, `hostname` or `tags` name it. The call is not repeated when its answer gets lost: set `agent_name`
   * to find the machine then.
   *
   * @throws `NO_MATCHING_MACHINE` if there is none, `BAD_REQUEST` if a constraint names something that does not
   * exist, `OUTCOME_UNKNOWN` if the answer got lost.
   */
  async allocate(options?: AllocateOptions & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('Machines.allocate', {}, definite(options), call);
  }

  /**
   * Releases several machines at once and returns the system ids of those that were released; with `wait` once they
   * have been given back.
   *
   * The nodes of a cluster are machines of the user whose key the cluster was given: a list by `owner` has them too,
   * and releasing them destroys the cluster. Choose by `agent_name`, which is given when a machine is allocated or
   * deployed, or release what the program itself got.
   *
   * @throws `BAD_REQUEST` if one is unknown, `STATE_CONFLICT` if one is in a state that forbids it; then none is
   * released. With `wait` also those of `MachineHandle.waitReleased`.
   */
  async releaseMany(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: ReleaseOptions & CallOptions,
    call?: CallOptions,
  ): Promise<string[]> {
    return this._value('Machines.release_many', { system_ids }, options, call);
  }

  /**
   * Adds a machine. An administrator's is commissioned at once, unless `commission` says otherwise. With the power
   * type `ipmi` there need not be any MAC address: commissioning finds them.
   *
   * @throws `ALREADY_EXISTS` if another node has one of the MAC addresses or the name, `BAD_REQUEST` if there is no
   * image for the architecture or the power parameters do not fit.
   */
  create(given: ({ architecture: string; mac_addresses: Many<string> } & CreateMachine & CallOptions)): Promise<Machine>;
  create(architecture: string, mac_addresses: Many<string>, options?: CreateMachine & CallOptions, call?: CallOptions): Promise<Machine>;
  async create(
    architecture: string | ({ architecture: string; mac_addresses: Many<string> } & CreateMachine & CallOptions),
    mac_addresses?: Many<string>,
    options?: CreateMachine & CallOptions,
    call?: CallOptions,
  ): Promise<Machine> {
    return this._value('Machines.create', named({ architecture, mac_addresses }), options, call);
  }

  /**
   * Adds all machines that a chassis or a hypervisor tells of. They appear after the answer. Needs an administrator.
   *
   * @throws `BAD_REQUEST` lists the types, `UNAVAILABLE` if no rack controller is connected.
   */
  addChassis(given: ({ chassis_type: string; hostname: string } & AddChassisOptions & CallOptions)): Promise<void>;
  addChassis(chassis_type: string, hostname: string, options?: AddChassisOptions & CallOptions, call?: CallOptions): Promise<void>;
  async addChassis(
    chassis_type: string | ({ chassis_type: string; hostname: string } & AddChassisOptions & CallOptions),
    hostname?: string,
    options?: AddChassisOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Machines.add_chassis', named({ chassis_type, hostname }), options, call);
  }

  /**
   * Accepts New machines that enlisted themselves: they are commissioned. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if one is unknown.
   */
  async accept(system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.accept', { system_ids }, {}, call);
  }

  /**
   * Accepts all New machines. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async acceptAll(call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.accept_all', {}, {}, call);
  }

  /**
   * Gives the configuration of one machine to others that are Ready or failed their tests. Needs an administrator.
   *
   * @throws `BAD_REQUEST` names each machine that it does not fit.
   */
  async cloneTo(
    source: string | Pick<Machine, 'system_id'>,
    destinations: Many<string | Pick<Machine, 'system_id'>>,
    options?: CloneOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Machines.clone_to', { source, destinations }, options, call);
  }

  /**
   * Puts machines into an availability zone. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async setZone(zone: string | Pick<Zone, 'name'>, system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<void> {
    await this._value('Machines.set_zone', { zone, system_ids }, {}, call);
  }

  /**
   * The user's Allocated machines.
   *
   * @throws Those of any call.
   */
  async listAllocated(call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.list_allocated', {}, {}, call);
  }

  /**
   * How several machines are switched, by system id; passwords included. Needs an administrator.
   *
   * @throws Those of any call.
   */
  async powerParameters(options?: { system_ids?: Many<string | Pick<Machine, 'system_id'>> } & CallOptions, call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('Machines.power_parameters', {}, options, call);
  }

  /**
   * Whether a machine has this MAC address, in any spelling.
   *
   * @throws Those of any call.
   */
  async isRegistered(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('Machines.is_registered', { mac_address }, {}, call);
  }

  /**
   * Whether the machine with this MAC address is being commissioned or deployed.
   *
   * @throws Those of any call.
   */
  async isActionInProgress(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('Machines.is_action_in_progress', { mac_address }, {}, call);
  }

  /**
   * Deploys so many machines side by side and waits for all of them.
   *
   * Each machine is checked first, as `Machines.checkDeployment` does. One that fails, or that somebody else takes,
   * is replaced by the next, and nothing is done with what somebody else has by then. A machine that is reserved for
   * a pool, by a tag that begins with `palette-maas_`, is left out, unless `machines` names it or the tag. `timeout`
   * is the longest time for each deployment.
   *
   * @throws If machines are missing in the end: `NO_MATCHING_MACHINE` if no others are free, `FAILED_STATE` if too
   * many failed, `TIMEOUT` if they took too long. The error's details have the `machines` that are Deployed and stay
   * so, how many are `missing`, those that `failed` with a diagnosis of each, and those that were `skipped`.
   */
  deploy(count: number | ({ count: number } & DeployAny & CallOptions), options?: DeployAny, wait?: WaitOptions): Promise<Deployments>;
  deploy(count: number, options: DeployAny, wait?: WaitOptions): Promise<Deployments>;
  async deploy(count: number | ({ count: number } & DeployAny & CallOptions), options?: DeployAny, wait?: WaitOptions): Promise<Deployments> {
    return this._wait('Machines.deploy', named({ count }), definiteWithin(options, 'machines'), wait);
  }

  /**
   * Deploys one of the machines that fit and waits for it. If it fails, the reason is kept, and the next one has its
   * turn.
   *
   * `Machines.deploy` does the same for many machines.
   *
   * @throws `NO_MATCHING_MACHINE` if none is free, `FAILED_STATE` if all that were tried failed, `TIMEOUT` if they
   * took too long: the error's details have a diagnosis of each.
   */
  async deployAny(options: DeployAny, wait?: WaitOptions): Promise<Deployment> {
    return this._wait('Machines.deploy_any', {}, definiteWithin(options, 'machines'), wait);
  }

  /**
   * Whether the machines that `Machines.deployAny` would choose from can be deployed, without changing anything:
   * their status, disks that suit the system, a linked interface and free addresses, image and kernel for their
   * architecture, power, tests, the user's right. Each answer also names the disks that the deployment would clear.
   *
   * @throws Those of `Machines.list`. A machine that cannot be read has a line that says so.
   */
  async checkDeployment(options: DeployAny & CallOptions, call?: CallOptions): Promise<DeployCheck[]> {
    return this._value('Machines.check_deployment', {}, definiteWithin(options, 'machines'), call);
  }

  /**
   * A machine that is there, commissioned and tested: the one that MAAS knows already, else a new one. Doing it
   * again does no harm, also after an answer that got lost, or in several programs at once. Needs an administrator.
   *
   * Of a machine that MAAS knows, another host name, domain, power type or power parameter is corrected. `unchanged`
   * of the answer says that it was there as asked. A machine that is in use is never commissioned, and answered as
   * it is.
   *
   * @throws `INVALID_INPUT` names the machines if several have the MAC addresses, the power controller or the serial
   * number, if it is not certain whose the power controller is, or if it is that of a machine with other MAC
   * addresses; nothing is added or changed then. `FORBIDDEN` before anything is done if the user is no administrator
   * and something is to be done, `FAILED_STATE` with a diagnosis if commissioning or a test failed.
   */
  async ensure(machine: EnsureMachine, wait?: WaitOptions): Promise<Machine> {
    return this._wait('Machines.ensure', {}, machine, wait);
  }

  /**
   * Commissions machines, each for itself.
   *
   * @throws None: each machine has its own outcome.
   */
  async commissionEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: CommissionOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.commission_each', { system_ids }, options, call);
  }

  /**
   * Tests machines, each for itself.
   *
   * @throws None: each machine has its own outcome.
   */
  async testEach(system_ids: Many<string | Pick<Machine, 'system_id'>>, options?: TestOptions & CallOptions, call?: CallOptions): Promise<Outcome[]> {
    return this._value('Machines.test_each', { system_ids }, options, call);
  }

  /**
   * Begins to deploy machines, each for itself.
   *
   * @throws None: each machine has its own outcome.
   */
  async deployEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: DeployOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.deploy_each', { system_ids }, options, call);
  }

  /**
   * Releases machines, each for itself; `Machines.releaseMany` releases all or none, and says which machines to be
   * careful with.
   *
   * @throws None: each machine has its own outcome.
   */
  async releaseEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: ReleaseOptions & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.release_each', { system_ids }, options, call);
  }

  /**
   * Deletes machines, each for itself. One that is gone already is done.
   *
   * @throws None: each machine has its own outcome.
   */
  async deleteEach(system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<Outcome[]> {
    return this._value('Machines.delete_each', { system_ids }, {}, call);
  }

  /**
   * The machines that the filter lets through, and then everything that happens to them, without end.
   *
   * A change of a status is seen after some 5 s, any other within 2 minutes. It costs the server little, however
   * many machines there are. A region that restarts meanwhile is waited for.
   *
   * @throws Those of `Machines.list`, in place of an element; then the watch has ended. If the region does not
   * answer, that is after 15 minutes.
   */
  watch(filter?: MachineFilter & CallOptions, call?: CallOptions): Endless<MachineChange> {
    return this._endless('Machines.watch', {}, () => definite(filter), call);
  }
}
