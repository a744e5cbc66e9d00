// Made by `make generate` from the definitions in maas-client.

import { BorrowCalls } from '../borrow.js';
import { type AnyCase, type CallOptions, Calls, type Endless, type List, type Many, type Secret, type WaitOptions, definite, definiteWithin, deliberate, named } from '../calls.js';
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
 * What to do with a machine whose deployment failed.
 *
 * A newer server may return other values.
 */
export const AfterFailure = {
  /** Release a machine whose deployment failed. */
  Release: 'release',
  /**
   * Mark the machine as Broken, so that it is not allocated again until it is repaired. Applies only if the
   * installation failed. A machine that timed out, or that MAAS refused to deploy, is released instead.
   */
  MarkBroken: 'mark_broken',
  /** Leave the machine in its current state for investigation. */
  Keep: 'keep',
} as const;
export type AfterFailure = (typeof AfterFailure)[keyof typeof AfterFailure];

/**
 * The kind of change that a watch reports.
 *
 * A newer server may return other values.
 */
export const ChangeKind = {
  /** The machine matched the filter when the watch started. */
  Present: 'present',
  /** The machine has started to match the filter. */
  Added: 'added',
  /** The machine has changed since it was last reported. */
  Changed: 'changed',
  /** The machine no longer matches the filter, or was deleted. */
  Removed: 'removed',
} as const;
export type ChangeKind = (typeof ChangeKind)[keyof typeof ChangeKind];

/**
 * The lifecycle status of a machine.
 *
 * A newer server may return other values.
 */
export const NodeStatus = {
  /** The machine is enlisted but not yet commissioned. */
  New: 'New',
  /** MAAS is commissioning the machine to inventory its hardware. */
  Commissioning: 'Commissioning',
  /** MAAS failed to commission the machine. */
  FailedCommissioning: 'Failed commissioning',
  /** MAAS cannot contact the machine. */
  Missing: 'Missing',
  /** The machine is commissioned and available for allocation. */
  Ready: 'Ready',
  /** The machine is reserved for a user. */
  Reserved: 'Reserved',
  /** The machine is running an operating system for its owner. */
  Deployed: 'Deployed',
  /** The machine has been taken out of service. */
  Retired: 'Retired',
  /** The machine is marked as broken. */
  Broken: 'Broken',
  /** MAAS is installing an operating system on the machine. */
  Deploying: 'Deploying',
  /** The machine is allocated to a user but not yet deployed. */
  Allocated: 'Allocated',
  /** MAAS failed to deploy the machine. */
  FailedDeployment: 'Failed deployment',
  /** The machine is being released. */
  Releasing: 'Releasing',
  /** Releasing the machine failed. */
  FailedReleasing: 'Releasing failed',
  /** MAAS is erasing the machine's disks. */
  DiskErasing: 'Disk erasing',
  /** MAAS failed to erase the machine's disks. */
  FailedDiskErasing: 'Failed disk erasing',
  /** The machine is in rescue mode. */
  RescueMode: 'Rescue mode',
  /** The machine is entering rescue mode. */
  EnteringRescueMode: 'Entering rescue mode',
  /** The machine failed to enter rescue mode. */
  FailedEnteringRescueMode: 'Failed to enter rescue mode',
  /** The machine is exiting rescue mode. */
  ExitingRescueMode: 'Exiting rescue mode',
  /** The machine failed to exit rescue mode. */
  FailedExitingRescueMode: 'Failed to exit rescue mode',
  /** The machine is running hardware tests. */
  Testing: 'Testing',
  /** The machine failed its hardware tests. */
  FailedTesting: 'Failed testing',
} as const;
export type NodeStatus = (typeof NodeStatus)[keyof typeof NodeStatus];

/** A `NodeStatus` as an argument: either its display name or its name in the API. */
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
 * The power state of a machine, as last seen by MAAS.
 *
 * A newer server may return other values.
 */
export const PowerState = {
  /** The machine is powered on. */
  On: 'on',
  /** The machine is powered off. */
  Off: 'off',
  /** The power state is unknown. */
  Unknown: 'unknown',
  /** MAAS could not query the BMC. */
  Error: 'error',
} as const;
export type PowerState = (typeof PowerState)[keyof typeof PowerState];

/**
 * The status of a script or a set of scripts.
 *
 * A newer server may return other values.
 */
export const ScriptStatus = {
  /** No script results are available. */
  Unknown: 'Unknown',
  /** The script has not started. */
  Pending: 'Pending',
  /** The script is running. */
  Running: 'Running',
  /** The script passed. */
  Passed: 'Passed',
  /** The script failed. */
  Failed: 'Failed',
  /** The script exceeded its time limit. */
  TimedOut: 'Timed out',
  /** The script was aborted. */
  Aborted: 'Aborted',
  /** The hardware works, but the script found it degraded. */
  Degraded: 'Degraded',
  /** The script's dependencies are being installed. */
  Installing: 'Installing dependencies',
  /** The script's dependencies could not be installed. */
  FailedInstalling: 'Failed installing dependencies',
  /** The script was skipped. */
  Skipped: 'Skipped',
  /** The network configuration is being applied before the script runs. */
  ApplyingNetconf: 'Applying custom network configuration',
  /** The network configuration for the script could not be applied. */
  FailedApplyingNetconf: 'Failed to apply custom network configuration',
} as const;
export type ScriptStatus = (typeof ScriptStatus)[keyof typeof ScriptStatus];

/** A `ScriptStatus` as an argument: either its display name or its name in the API. */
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
 * A built-in MAAS storage layout.
 *
 * A newer server may return other values.
 */
export const StorageLayout = {
  /** A single root partition on the boot disk. */
  Flat: 'flat',
  /** A single LVM logical volume for the root filesystem. */
  Lvm: 'lvm',
  /** A root partition that is cached by a fast disk through bcache. */
  Bcache: 'bcache',
  /** The layout for VMware ESXi 6. */
  Vmfs6: 'vmfs6',
  /** The layout for VMware ESXi 7. */
  Vmfs7: 'vmfs7',
  /** The custom layout that a commissioning script defined. */
  Custom: 'custom',
  /** A layout that leaves all disks unconfigured. */
  Blank: 'blank',
} as const;
export type StorageLayout = (typeof StorageLayout)[keyof typeof StorageLayout];

/** Options for connecting to a chassis and enlisting its machines. */
export interface AddChassisOptions {
  /** The username for logging in to the chassis. */
  username?: string | undefined;
  /** The password for logging in to the chassis. */
  password?: string | Secret | undefined;
  /** Whether to commission the enlisted machines immediately. */
  accept_all?: boolean | undefined;
  /** The system ID or hostname of the rack controller that can reach the chassis. */
  rack_controller?: string | Pick<Controller, 'system_id'> | undefined;
  /** The name of the DNS domain for the enlisted machines. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** Enlists only machines whose names start with this prefix. */
  prefix_filter?: string | undefined;
  /** The power control method for a SeaMicro chassis: `ipmi`, `restapi` or `restapi2`. */
  power_control?: string | undefined;
  /** The name of a Proxmox token. */
  token_name?: string | undefined;
  /** The secret of the Proxmox API token. */
  token_secret?: string | Secret | undefined;
  /** Whether to verify the TLS certificate of Proxmox. */
  verify_ssl?: boolean | undefined;
  /** The port to connect to. VMware and Microsoft OCS only. */
  port?: number | undefined;
  /** The protocol to use: `http` or `https`. VMware only. */
  protocol?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Constraints and options for allocating a machine. MAAS picks the lowest-cost Ready machine that satisfies all
 * constraints. With no constraints, any Ready machine matches.
 */
export interface AllocateOptions {
  /** The hostname of the machine to allocate, with or without the domain. */
  hostname?: string;
  /**
   * Only machines with one of these system IDs. If omitted, MAAS 3.7 and older may compose a VM when no machine
   * matches.
   */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** Only machines with one of these architectures, such as `amd64` or `amd64/generic`. */
  architecture?: Many<string>;
  /** Minimum number of CPU cores that a machine must have. */
  min_cpu?: number;
  /** Minimum memory that a machine must have, in MiB. */
  min_memory_mib?: number;
  /** Minimum CPU speed that a machine must have, in MHz. Requires version 3.3 or later. */
  min_cpu_speed_mhz?: number;
  /** Only machines that have all of these tags. */
  tags?: Many<string>;
  /** Excludes machines that have any of these tags. */
  not_tags?: Many<string>;
  /** Only machines in one of these availability zones. */
  zone?: Many<string | Pick<Zone, 'name'>>;
  /** Excludes machines in these availability zones. */
  not_zone?: Many<string | Pick<Zone, 'name'>>;
  /** Only machines in one of these resource pools. */
  pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Excludes machines in these resource pools. */
  not_pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Only machines with disks that satisfy these constraints. The first constraint is for the boot disk. */
  disk_constraints?: Many<DiskConstraint>;
  /** Only machines with network interfaces that satisfy these constraints. */
  interface_constraints?: Many<InterfaceConstraint>;
  /** Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to `disk_constraints`. */
  storage?: string;
  /**
   * Interface constraints in MAAS syntax, such as `nic0:space=dmz;nic1:fabric=lab`. An alternative to
   * `interface_constraints`.
   */
  interfaces?: string;
  /**
   * Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
   * `space:…`.
   */
  subnets?: Many<string>;
  /** Excludes machines connected to any of these subnets. */
  not_subnets?: Many<string>;
  /** Only machines connected to a fabric with one of these names. */
  fabrics?: Many<string>;
  /** Excludes machines connected to any of these fabrics. */
  not_fabrics?: Many<string>;
  /** Only machines connected to a fabric of one of these classes. */
  fabric_classes?: Many<string>;
  /** Excludes machines connected to a fabric of any of these classes. */
  not_fabric_classes?: Many<string>;
  /**
   * Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires version 3.0
   * or later.
   */
  devices?: Many<string>;
  /** Only machines on the VM host with this name. Supported up to version 3.8. */
  pod?: string;
  /** Excludes machines on the VM host with this name. Supported up to version 3.8. */
  not_pod?: string;
  /** Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8. */
  pod_type?: string;
  /** Excludes machines on VM hosts of this type. Supported up to version 3.8. */
  not_pod_type?: string;
  /**
   * A label of your choice to record on the allocation. Use it with `MachineFilter.agent_name` to find the machine
   * later, even if the allocation response is lost.
   */
  agent_name?: string;
  /** A comment for the event log. */
  comment?: string;
  /** Whether to create a bridge on each configured interface. */
  bridge_all?: boolean;
  /** The bridge type: `standard` or `ovs`. */
  bridge_type?: string;
  /** Whether to enable the Spanning Tree Protocol (STP) on the bridges. */
  bridge_stp?: boolean;
  /** The bridges' forward delay, in seconds. */
  bridge_fd?: number;
  /** Whether to return the matching machine without allocating it. */
  dry_run?: boolean;
  /** Whether to report the matching devices of all machines, not only those of the allocated machine. */
  verbose?: boolean;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The configuration to copy from one machine to others. */
export interface CloneOptions {
  /** Whether to copy the source machine's network configuration. */
  interfaces?: boolean | undefined;
  /** Whether to copy the source machine's storage configuration. */
  storage?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Options for commissioning a machine. */
export interface CommissionOptions {
  /**
   * Whether to wait until commissioning and its tests have finished. To set your own timeout, call
   * `MachineHandle.waitTested` instead.
   */
  wait?: boolean | undefined;
  /** Whether to leave the machine powered on afterwards, with SSH access. */
  enable_ssh?: boolean | undefined;
  /** Whether commissioning skips BMC configuration. */
  skip_bmc_config?: boolean | undefined;
  /** Whether commissioning keeps the existing network configuration. */
  skip_networking?: boolean | undefined;
  /** Whether commissioning keeps the existing storage configuration. */
  skip_storage?: boolean | undefined;
  /** The names or tags of additional commissioning scripts to run. */
  commissioning_scripts?: Many<string> | undefined;
  /**
   * The names or tags of the hardware tests to run after commissioning. Use `none` to skip testing. Default: the
   * tests tagged `commissioning`.
   */
  testing_scripts?: Many<string> | undefined;
  /**
   * Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter of the
   * `smartctl-validate` script.
   */
  parameters?: Record<string, string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The devices that matched the labelled constraints of an allocation. */
export interface ConstraintMatches {
  /**
   * The matching block device IDs, keyed by storage constraint label. A partition appears as `partition:` followed
   * by its ID.
   */
  storage: Record<string, unknown[]>;
  /** The matching interface IDs, keyed by interface constraint label. */
  interfaces: Record<string, number[]>;
}

/** Optional settings for a new machine. */
export interface CreateMachine {
  /** The hostname, with or without the domain. Default: a name generated by MAAS. */
  hostname?: string | undefined;
  /** The name of the DNS domain. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** A description of the machine. */
  description?: string | undefined;
  /** The subarchitecture, if `architecture` does not include one. Default: `generic`. */
  subarchitecture?: string | undefined;
  /** The minimum kernel version that the machine may run. */
  min_hwe_kernel?: string | undefined;
  /** The power driver, such as `ipmi`, `redfish` or `manual`. */
  power_type?: string | undefined;
  /** The parameters of the power driver, such as the BMC address and credentials. */
  power_parameters?: Record<string, unknown> | undefined;
  /** Whether to skip validation of the power parameters. */
  power_parameters_skip_check?: boolean | undefined;
  /** Whether to commission the machine immediately. Default: true for admins. */
  commission?: boolean | undefined;
  /** Whether to register a machine that is already running an OS as Deployed. Requires version 3.1 or later. */
  deployed?: boolean | undefined;
  /** Whether the machine is a data processing unit (DPU). Requires version 3.7 or later. */
  is_dpu?: boolean | undefined;
  /** Whether to allow SSH access after commissioning. */
  enable_ssh?: boolean | undefined;
  /** Whether commissioning skips BMC configuration. */
  skip_bmc_config?: boolean | undefined;
  /** Whether commissioning keeps the existing network configuration. */
  skip_networking?: boolean | undefined;
  /** Whether commissioning keeps the existing storage configuration. */
  skip_storage?: boolean | undefined;
  /** The names or tags of additional commissioning scripts to run. */
  commissioning_scripts?: Many<string> | undefined;
  /** The names or tags of the hardware tests to run after commissioning. Use `none` to skip testing. */
  testing_scripts?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The default gateways of a machine. */
export interface DefaultGateways {
  /** The machine's default IPv4 gateway. */
  ipv4: Gateway;
  /** The machine's default IPv6 gateway. */
  ipv6: Gateway;
}

/** Options for choosing machines and deploying them. */
export interface DeployAny {
  /** A filter for the candidate machines. Ready machines that match are tried, smallest first. */
  machines: MachineFilter;
  /**
   * The deployment options for each machine. If you set `agent_name`, you can list the machines by that name. The
   * `palette-maas.operation` workload annotation distinguishes them from machines that other calls deployed under
   * the same name.
   */
  deployment: DeployOptions;
  /** Maximum number of machines to try. Default: the requested count plus two. */
  attempts?: number | undefined;
  /** What to do with a machine whose deployment fails. */
  after_failure?: AfterFailure | undefined;
  /** Maximum number of concurrent deployments. Default: the requested count. */
  concurrency?: number | undefined;
  /**
   * Maximum time to wait for matching machines to become Ready, in milliseconds. 0 means do not wait. Default: the
   * call's `timeoutMs` if set, otherwise 0.
   */
  free_timeout_ms?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The result of checking whether a machine can be deployed. */
export interface DeployCheck {
  /** The system ID of the machine. */
  system_id: string;
  /** The hostname of the machine that was checked. */
  hostname: string;
  /** Whether the check found no problem that would prevent the machine's deployment. */
  deployable: boolean;
  /** All problems that were found, both fatal and non-fatal. */
  problems: DeployProblem[];
  /**
   * The disks that the deployment wipes the start of: every disk that MAAS knows, partitioned or not. Empty for an
   * ephemeral deployment.
   */
  wiped_disks: string[];
}

/** Options for deploying a machine. With no options set, MAAS deploys its default operating system. */
export interface DeployOptions {
  /** The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an uploaded image. */
  distro_series?: string | undefined;
  /**
   * Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`, which must
   * be set too.
   */
  osystem?: string | undefined;
  /** The kernel to deploy, such as `ga-22.04`. */
  hwe_kernel?: string | undefined;
  /** The cloud-init user data, as plain text or bytes. */
  user_data?: string | Uint8Array | undefined;
  /** The cloud-init user data, already base64-encoded. An alternative to `user_data`. */
  user_data_base64?: string | Secret | undefined;
  /** A label of your choice for finding the machine later. Used only if the machine is not yet allocated. */
  agent_name?: string | undefined;
  /** A comment for the event log. */
  comment?: string | undefined;
  /** Whether to create a bridge on each configured interface. */
  bridge_all?: boolean | undefined;
  /** The bridge type: `standard` or `ovs`. */
  bridge_type?: string | undefined;
  /** Whether to enable the Spanning Tree Protocol (STP) on the bridges. */
  bridge_stp?: boolean | undefined;
  /** The bridges' forward delay, in seconds. */
  bridge_fd?: number | undefined;
  /** Whether to deploy the OS in memory without touching the disks. */
  ephemeral?: boolean | undefined;
  /**
   * The names of disks whose data to preserve. They are removed from the machine's record in MAAS so that deployment
   * does not wipe them. Commissioning or hardware sync adds them again. The machine must be Ready. Requires admin
   * permissions.
   */
  keep_disks?: Many<string | Pick<BlockDevice, 'id'>> | undefined;
  /**
   * Whether `MachineHandle.deploy` waits until the machine is Deployed. To set your own timeout, call
   * `MachineHandle.waitDeployed` instead.
   */
  wait?: boolean | undefined;
  /**
   * Whether to install a rack controller on the machine. Current MAAS versions reject this option. Supported up to
   * version 3.8.
   */
  install_rackd?: boolean | undefined;
  /** Whether to set up the machine as a KVM host. Requires admin permissions. Supported up to version 3.8. */
  install_kvm?: boolean | undefined;
  /** Whether to set up the machine as an LXD VM host. Requires admin permissions. Supported in versions 3.0 to 3.8. */
  register_vmhost?: boolean | undefined;
  /** Whether the deployed machine periodically reports hardware changes to MAAS. Requires version 3.2 or later. */
  enable_hw_sync?: boolean | undefined;
  /** Whether kernel crash dumps are enabled. Requires version 3.6 or later. */
  enable_kernel_crash_dump?: boolean | undefined;
  /** Whether an ESXi host is registered with vCenter. */
  vcenter_registration?: boolean | undefined;
  /** The licence key of a Windows image. */
  license_key?: string | Secret | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A problem that prevents, or may prevent, a deployment. */
export interface DeployProblem {
  /**
   * The problem category: `status`, `locked`, `owner`, `power`, `root_filesystem`, `storage`, `network`,
   * `addresses`, `image`, `kernel`, `tests`, `right`, `reserved`, `user_data` or `unreadable`.
   */
  code: string;
  /** A description of the problem and how to fix it. */
  message: string;
  /** Whether the problem is certain to make the deployment fail. If false, the deployment might still succeed. */
  fatal: boolean;
}

/** The result of deploying one machine, including any earlier attempts that failed. */
export interface Deployment {
  /** The machine that was deployed. */
  machine: Machine;
  /** A diagnosis of each machine that failed before this one succeeded. */
  failed: Diagnosis[];
  /**
   * The Ready machines that were skipped because they failed the pre-deployment check, with the reasons. They were
   * not changed.
   */
  skipped: DeployCheck[];
}

/** The result of deploying several machines in one call. */
export interface Deployments {
  /** The machines that were deployed. */
  machines: Machine[];
  /** A diagnosis of each machine that failed and was replaced by another. */
  failed: Diagnosis[];
  /**
   * The Ready machines that were skipped because they failed the pre-deployment check, with the reasons. They were
   * not changed.
   */
  skipped: DeployCheck[];
}

/** The information that MAAS has about why a machine is in its current status. */
export interface Diagnosis {
  /** The system ID of the machine. */
  system_id: string;
  /** The hostname of the diagnosed machine. */
  hostname: string;
  /** The display name of the machine's status. */
  status_name: string;
  /**
   * The failure message from MAAS, or empty if there is none. If the message only points to the installation log,
   * this field holds the last lines of that log instead.
   */
  reason: string;
  /** The scripts that failed in the most recent run. */
  failed_scripts: FailedScript[];
  /** The machine's most recent events, newest first. */
  events: Event[];
  /**
   * One line with the reason and the failed scripts' last output, or else the most recent events. This property is
   * not enumerable.
   */
  readonly cause: string;
}

/**
 * A machine that should exist in MAAS.
 *
 * An existing machine is matched by MAC address, BMC address or serial number. Machines that share a BMC, such as
 * VMs and blades, are distinguished by a power parameter such as `power_id`.
 *
 * If MAAS knows none of the MAC addresses, the machine counts as a different one. The exception is when the
 * hostname or that power parameter matches, which indicates a replaced NIC.
 *
 * BMC addresses are normalized before comparison, so case, IPv6 brackets and Redfish URLs do not matter. A DNS
 * name is never matched with an IP address.
 */
export interface EnsureMachine {
  /** The machine's CPU architecture, such as `amd64`. */
  architecture: string;
  /**
   * The MAC addresses of the machine's NICs. Optional with the `ipmi` power type, because commissioning discovers
   * them.
   */
  mac_addresses?: Many<string> | undefined;
  /** The system serial number reported by the firmware. */
  serial?: string | undefined;
  /** The power driver, such as `ipmi`. */
  power_type?: string | undefined;
  /** The parameters of the power driver, such as the BMC address and credentials. */
  power_parameters?: Record<string, unknown> | undefined;
  /**
   * The hostname, with or without the domain. Default: a name generated by MAAS or, if there are no MAC addresses, a
   * name derived from the BMC address, such as `bmc-10-0-0-9`.
   */
  hostname?: string | undefined;
  /** The name of the DNS domain. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** A description of the machine. */
  description?: string | undefined;
  /** The names or tags of additional commissioning scripts to run. */
  commissioning_scripts?: Many<string> | undefined;
  /** The names or tags of the hardware tests to run. Use `none` to skip testing. */
  testing_scripts?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A script that failed on a machine. */
export interface FailedScript {
  /** The name of the script that failed. */
  name: string;
  /** The final status of the script. */
  status: ScriptStatus;
  /** The exit status of the script. */
  exit_status: number | null;
  /** The last part of the script's output. */
  output: string;
}

/** A machine's default gateway for one IP version. */
export interface Gateway {
  /** The IP address of the gateway. */
  gateway_ip: string | null;
  /** The ID of the subnet link that provides the gateway, if one was selected. */
  link_id: number | null;
}

/** Hardware details reported by the firmware. A value that the firmware does not report is `Unknown`. */
export interface HardwareInfo {
  /** The vendor of the machine. */
  system_vendor: string;
  /** The machine's product name. */
  system_product: string;
  /** The machine's product family. */
  system_family: string;
  /** The machine's product version. */
  system_version: string;
  /** The machine's SKU. */
  system_sku: string;
  /** The machine's serial number. */
  system_serial: string;
  /** The CPU model. */
  cpu_model: string;
  /** The mainboard vendor. */
  mainboard_vendor: string;
  /** The mainboard's product name. */
  mainboard_product: string;
  /** The mainboard's serial number. */
  mainboard_serial: string;
  /** The mainboard's version. */
  mainboard_version: string;
  /** The vendor of the mainboard's firmware. */
  mainboard_firmware_vendor: string;
  /** The release date of the mainboard's firmware. */
  mainboard_firmware_date: string;
  /** The version of the mainboard's firmware. */
  mainboard_firmware_version: string;
  /** The chassis vendor. */
  chassis_vendor: string;
  /** The type of the machine's chassis. */
  chassis_type: string;
  /** The serial number of the machine's chassis. */
  chassis_serial: string;
  /** The version of the machine's chassis. */
  chassis_version: string;
}

/** The huge pages of one page size on a NUMA node. */
export interface HugePages {
  /** The total memory in huge pages of this size, in bytes. */
  total: number;
  /** The size of each huge page, in bytes. */
  page_size: number;
}

/**
 * A machine in MAAS, with its status, hardware, storage and network configuration.
 *
 * This is a snapshot from the time of the request. To act on the machine, use `MachineHandle`. If MAAS omits a
 * field or sends `null`, strings and lists are empty, numbers are 0, and optional fields are `null`.
 */
export interface Machine {
  /** The system ID: a permanent six-character identifier. */
  system_id: string;
  /** The machine's hostname, without the domain. */
  hostname: string;
  /** The machine's fully qualified domain name. */
  fqdn: string;
  /** A description of the machine. */
  description: string;
  /** The DNS domain of the machine. */
  domain: Domain;
  /** The hardware UUID reported by the firmware. */
  hardware_uuid: string | null;
  /** Hardware details reported by the firmware, such as vendor, model and serial number. */
  hardware_info: HardwareInfo;
  /** The machine's lifecycle status, such as Ready or Deployed. */
  status: NodeStatus;
  /** The display name of the machine's status. */
  status_name: string;
  /** The type of the machine's most recent event. */
  status_action: string | null;
  /** The message of the machine's most recent event. */
  status_message: string | null;
  /** The reason why the machine is marked as Broken. */
  error_description: string;
  /** The user to whom the machine is allocated. */
  owner: string | null;
  /** The older name for `workload_annotations`. Has the same content. */
  owner_data: Record<string, string>;
  /** Key-value annotations set by the owner. MAAS clears them when the machine returns to Ready. */
  workload_annotations: Record<string, string>;
  /** Whether the machine is locked, which prevents release, deletion and power changes. */
  locked: boolean;
  /** The availability zone of the machine. */
  zone: Zone;
  /** The resource pool. Not set for devices and controllers. */
  pool: ResourcePool;
  /** The tags of the machine. */
  tag_names: string[];
  /** The machine's CPU architecture, such as `amd64/generic`. */
  architecture: string;
  /** The number of CPU cores in the machine. */
  cpu_count: number;
  /** The CPU speed, in MHz, or 0 if unknown. */
  cpu_speed: number;
  /** The amount of memory, in MiB. */
  memory: number;
  /** The swap size, in bytes. `null` means the default size. */
  swap_size: number | null;
  /** The total size of all disks, in MB (10⁶ bytes). */
  storage: number;
  /** The NUMA nodes of the machine. */
  numanode_set: NumaNode[];
  /** The power driver, such as `ipmi`, `redfish`, `virsh` or `manual`. Empty if power control is not configured. */
  power_type: string;
  /** The power state of the machine. */
  power_state: PowerState;
  /** The firmware boot method, such as `pxe` or `uefi`. */
  bios_boot_method: string | null;
  /** Whether the machine will boot from the network on its next start. */
  netboot: boolean;
  /** The operating system, such as `ubuntu`. Empty until the machine is deployed. */
  osystem: string;
  /** The OS release, such as `jammy`. Empty until the machine is deployed. */
  distro_series: string;
  /** The kernel that the machine is deployed with, such as `ga-22.04`. */
  hwe_kernel: string | null;
  /** The minimum kernel version that the machine may run. */
  min_hwe_kernel: string | null;
  /** Whether the OS is deployed in memory instead of on disk. */
  ephemeral_deploy: boolean;
  /** Whether kernel crash dumps are enabled. */
  enable_kernel_crash_dump: boolean;
  /** Whether the deployed machine periodically reports hardware changes to MAAS. */
  enable_hw_sync: boolean;
  /** When the last hardware sync happened. */
  last_sync: string | null;
  /** When the next hardware sync is due. */
  next_sync: string | null;
  /** The interval between hardware syncs, in seconds. */
  sync_interval: number | null;
  /** The IP addresses of the machine. */
  ip_addresses: string[];
  /** The TTL of the machine's DNS records, in seconds. `null` means the domain's TTL. */
  address_ttl: number | null;
  /** The network interfaces of the machine. */
  interface_set: Interface[];
  /** The interface that the machine network-boots from. */
  boot_interface: Interface | null;
  /** The default IPv4 and IPv6 gateways. */
  default_gateways: DefaultGateways;
  /** Whether IPv4 is disabled on the deployed machine. */
  disable_ipv4: boolean;
  /** The disk that the machine boots from. */
  boot_disk: BlockDevice | null;
  /** All block devices, both physical and virtual. */
  blockdevice_set: BlockDevice[];
  /** The machine's physical disks. */
  physicalblockdevice_set: BlockDevice[];
  /** The virtual block devices, such as logical volumes, RAIDs and bcaches. */
  virtualblockdevice_set: BlockDevice[];
  /** The iSCSI block devices. Only reported before MAAS 3.0. */
  iscsiblockdevice_set: BlockDevice[];
  /** The machine's LVM volume groups. */
  volume_groups: VolumeGroup[];
  /** The machine's software RAIDs. */
  raids: Raid[];
  /** The machine's bcache devices. */
  bcaches: Bcache[];
  /** The machine's bcache cache sets. */
  cache_sets: CacheSet[];
  /** Filesystems without a backing device, such as `tmpfs`. */
  special_filesystems: Filesystem[];
  /** The ID of the most recent commissioning script set. */
  current_commissioning_result_id: number | null;
  /** The ID of the most recent installation script set. */
  current_installation_result_id: number | null;
  /** The ID of the most recent hardware test script set. */
  current_testing_result_id: number | null;
  /** The status of the commissioning scripts. */
  commissioning_status: ScriptStatus;
  /** The display name of the status of the commissioning scripts (`commissioning_status`). */
  commissioning_status_name: string;
  /** The overall status of the hardware tests. */
  testing_status: ScriptStatus;
  /** The display name of the status of the hardware tests (`testing_status`). */
  testing_status_name: string;
  /** The status of the CPU tests. */
  cpu_test_status: ScriptStatus;
  /** The display name of the status of the CPU tests (`cpu_test_status`). */
  cpu_test_status_name: string;
  /** The status of the memory tests. */
  memory_test_status: ScriptStatus;
  /** The display name of the status of the memory tests (`memory_test_status`). */
  memory_test_status_name: string;
  /** The status of the network tests. */
  network_test_status: ScriptStatus;
  /** The display name of the status of the network tests (`network_test_status`). */
  network_test_status_name: string;
  /** The status of the storage tests. */
  storage_test_status: ScriptStatus;
  /** The display name of the status of the storage tests (`storage_test_status`). */
  storage_test_status_name: string;
  /** The status of the network interface tests. */
  interface_test_status: ScriptStatus;
  /** The display name of the status of the interface tests (`interface_test_status`). */
  interface_test_status_name: string;
  /** The status of the tests that are in no other category. */
  other_test_status: ScriptStatus;
  /** The display name of the status of tests in no other category (`other_test_status`). */
  other_test_status_name: string;
  /** The devices that matched the allocation constraints. Set only in an allocation response. */
  constraints_by_type: ConstraintMatches | null;
  /** The MAAS node type, which is 0 for a machine. */
  node_type: number;
  /** The display name of the node type (`node_type`). */
  node_type_name: string;
  /** Whether the machine is a data processing unit (DPU). */
  is_dpu: boolean;
  /** The parent node of the machine, if it has one. */
  parent: Reference | null;
  /** The VM host that runs the machine, if it is a VM. */
  pod: Reference | null;
  /** The ID of the virtual machine, if the machine is a VM. */
  virtualmachine_id: number | null;
  /** The MAAS version, if the node is a controller. */
  version: string | null;
  /** The services and their status, if the node is a rack controller. */
  service_set: Service[];
  /** `true` if the call that returned this machine changed nothing because it was already in the requested state. */
  unchanged: boolean;
  /** The API path of the machine. */
  resource_uri: string;
  /** The message from MAAS that explains the machine's status, if there is one. This property is not enumerable. */
  readonly reason: string | null;
  /** Alias of `memory`. This property is not enumerable. */
  readonly memory_mib: number;
  /** Alias of `hardware_info.system_serial`. This property is not enumerable. */
  readonly serial_number: string;
  /** Alias of `interface_set`. This property is not enumerable. */
  readonly interfaces: Interface[];
  /** Alias of `blockdevice_set`. This property is not enumerable. */
  readonly block_devices: BlockDevice[];
}

/** A machine, a device or a controller. */
export interface AnyNode extends Omit<Machine, 'pool'> {
  /** The resource pool, or `null` for a device or controller that is in none. */
  pool: Machine['pool'] | null;
}

/** A change to a machine, as reported by a watch. */
export interface MachineChange {
  /** The kind of change that happened to the machine. */
  kind: ChangeKind;
  /** The system ID of the machine. */
  system_id: string;
  /** The last known hostname of the machine. */
  hostname: string;
  /** The current state of the machine, or `null` if it was removed. */
  machine: Machine | null;
}

/**
 * A filter for listing machines.
 *
 * A machine must match every field that you set. Several values in one field are alternatives, except for tags,
 * which must all be present. Machines that you cannot see are omitted.
 *
 * An unknown zone, resource pool or tag is an error. An unknown hostname or system ID matches nothing.
 */
export interface MachineFilter {
  /** Only machines with one of these hostnames, without the domain. Case-sensitive. */
  hostname?: Many<string>;
  /** Only machines with one of these system IDs. One request can hold about 250 IDs. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** Only machines that have an interface with one of these MAC addresses. */
  mac_address?: Many<string>;
  /** Only machines in one of these availability zones. */
  zone?: Many<string | Pick<Zone, 'name'>>;
  /** Excludes machines in these availability zones. */
  not_zone?: Many<string | Pick<Zone, 'name'>>;
  /** Only machines in one of these resource pools. */
  pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Excludes machines in these resource pools. */
  not_pool?: Many<string | Pick<ResourcePool, 'name'>>;
  /** Only machines that have all of these tags. */
  tags?: Many<string>;
  /** Excludes machines that have any of these tags. */
  not_tags?: Many<string>;
  /** Only machines with one of these statuses. */
  status?: Many<NodeStatusName>;
  /** Only machines owned by one of these users. Requires version 3.3 or later. */
  owner?: Many<string>;
  /** Only machines in one of these power states. Requires version 3.3 or later. */
  power_state?: Many<PowerState>;
  /** Only machines with one of these architectures, such as `amd64` or `amd64/generic`. */
  architecture?: Many<string>;
  /** Only machines in one of these DNS domains. */
  domain?: Many<string | Pick<Domain, 'name'>>;
  /**
   * Only machines that were allocated with one of these agent names. MAAS clears the agent name as soon as a release
   * starts.
   */
  agent_name?: Many<string>;
  /** Excludes machines with these hostnames. Requires version 3.3 or later. */
  not_hostname?: Many<string>;
  /** Excludes machines with these system IDs. Requires version 3.3 or later. */
  not_system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** Excludes machines with these statuses. Requires version 3.3 or later. */
  not_status?: Many<NodeStatusName>;
  /** Excludes machines owned by these users. Requires version 3.3 or later. */
  not_owner?: Many<string>;
  /** Excludes machines in these DNS domains. Requires version 3.3 or later. */
  not_domain?: Many<string | Pick<Domain, 'name'>>;
  /** Excludes machines with these architectures. Requires version 3.3 or later. */
  not_architecture?: Many<string>;
  /** Minimum number of CPU cores that a machine must have. */
  min_cpu?: number;
  /** Minimum memory that a machine must have, in MiB. */
  min_memory_mib?: number;
  /** Only machines with disks that satisfy these constraints. */
  disk_constraints?: Many<DiskConstraint>;
  /** Only machines with network interfaces that satisfy these constraints. */
  interface_constraints?: Many<InterfaceConstraint>;
  /** Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to `disk_constraints`. */
  storage?: string;
  /** Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to `interface_constraints`. */
  interfaces?: string;
  /**
   * Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
   * `space:…`.
   */
  subnets?: Many<string>;
  /** Excludes machines connected to any of these subnets. */
  not_subnets?: Many<string>;
  /**
   * Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
   * `fabric:…` or `id:…`.
   */
  vlans?: Many<string>;
  /** Excludes machines connected to any of these VLANs. */
  not_vlans?: Many<string>;
  /** Only machines connected to a fabric with one of these names. */
  fabrics?: Many<string>;
  /** Excludes machines connected to any of these fabrics. */
  not_fabrics?: Many<string>;
  /** Minimum network link speed that a machine must have, in Mbit/s. */
  min_link_speed?: number;
  /**
   * Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires version 3.0
   * or later.
   */
  devices?: Many<string>;
  /** Only machines on the VM host with this name. Supported up to version 3.8. */
  pod?: string;
  /** Excludes machines on the VM host with this name. Supported up to version 3.8. */
  not_pod?: string;
  /** Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8. */
  pod_type?: string;
  /** Excludes machines on VM hosts of this type. Supported up to version 3.8. */
  not_pod_type?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a machine. Requires admin permissions. */
export interface MachineUpdate {
  /** The machine's new hostname, without the domain. */
  hostname?: string | undefined;
  /** The name or ID of the machine's DNS domain. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** A description of the machine. */
  description?: string | null | undefined;
  /** The name of the availability zone. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** The name of the resource pool. */
  pool?: string | Pick<ResourcePool, 'name'> | undefined;
  /** The machine's CPU architecture, such as `amd64/generic`. */
  architecture?: string | undefined;
  /** The minimum kernel version that the machine may run. */
  min_hwe_kernel?: string | null | undefined;
  /** The swap size, in bytes, or 0 for no swap. Once set, MAAS cannot reset it to the default. */
  swap_size?: number | null | undefined;
  /** The power driver, such as `ipmi`. */
  power_type?: string | undefined;
  /** The parameters of the power driver, such as the BMC address and credentials. */
  power_parameters?: Record<string, unknown> | undefined;
  /** Whether to skip validation of the power parameters. */
  power_parameters_skip_check?: boolean | undefined;
  /** Whether IPv4 is disabled on the deployed machine. */
  disable_ipv4?: boolean | undefined;
  /** The number of CPU cores, for machines where commissioning cannot detect it. */
  cpu_count?: number | undefined;
  /** The amount of memory, in MiB, for machines where commissioning cannot detect it. */
  memory_mib?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A NUMA node: a group of CPU cores and their local memory. */
export interface NumaNode {
  /** The index of the NUMA node. */
  index: number;
  /** The indexes of the CPU cores in the NUMA node. */
  cores: number[];
  /** The memory of the NUMA node, in MiB. */
  memory: number;
  /** The huge pages of the NUMA node. */
  hugepages_set: HugePages[];
}

/** The outcome of a bulk operation for one machine. */
export interface Outcome {
  /** The system ID of the machine. */
  system_id: string;
  /** Whether the operation succeeded for this machine. */
  done: boolean;
  /** The error code, or `null` if the operation succeeded. */
  code: string | null;
  /** The error message, if the operation failed for this machine. */
  message: string | null;
  /** Whether nothing had to be done because the machine to delete did not exist. */
  unchanged: boolean;
}

/** Options for powering off a machine. */
export interface PowerOffOptions {
  /**
   * How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only the `ipmi`
   * power type supports `soft`. For other power types, MAAS cuts the power.
   */
  stop_mode?: string | undefined;
  /** A comment for the event log. */
  comment?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Options for powering on a machine. */
export interface PowerOnOptions {
  /** The cloud-init user data, as plain text or bytes. Used if powering on deploys the machine. */
  user_data?: string | Uint8Array | undefined;
  /** The cloud-init user data, already base64-encoded. An alternative to `user_data`. */
  user_data_base64?: string | Secret | undefined;
  /** A comment for the event log. */
  comment?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Options for releasing a machine.
 *
 * If the `enable_disk_erasing_on_release` setting is on, MAAS 3.5 and newer ignore the erase options here. They
 * use the `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase` settings instead.
 */
export interface ReleaseOptions {
  /** A comment for the event log. */
  comment?: string | undefined;
  /** Whether to erase the disks before the machine is Ready again. */
  erase?: boolean | undefined;
  /**
   * Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS erases disks on every
   * release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase` settings apply instead.
   */
  secure_erase?: boolean | undefined;
  /** Whether to erase only the start and end of each disk. Implies `erase`. */
  quick_erase?: boolean | undefined;
  /** Whether to release the machine even if it is a VM host, together with its VMs. */
  force?: boolean | undefined;
  /** The release scripts to run before the machine becomes Ready. Requires version 3.5 or later. */
  scripts?: Many<string> | undefined;
  /**
   * Whether to wait until the release has finished. To set a timeout or get progress updates, call
   * `MachineHandle.waitReleased` instead.
   */
  wait?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Options for applying a storage layout. Sizes are in bytes. */
export interface StorageLayoutOptions {
  /** The size of the `/boot` partition, in bytes, or 0 for no separate partition. */
  boot_size?: number | undefined;
  /** The size of the root partition, in bytes. Default: the remaining space. */
  root_size?: number | undefined;
  /** The ID of the disk for the root partition. Default: the boot disk. */
  root_device?: number | Pick<BlockDevice, 'id'> | undefined;
  /** The volume group name for the `lvm` layout. Default: `vgroot`. */
  vg_name?: string | undefined;
  /** The logical volume name for the `lvm` layout. Default: `lvroot`. */
  lv_name?: string | undefined;
  /** The logical volume size for the `lvm` layout, in bytes. Default: the remaining space. */
  lv_size?: number | undefined;
  /**
   * The ID of the cache disk for the `bcache` layout. MAAS always uses the smallest disk tagged `ssd` that is not
   * the boot disk, so the call fails for any other disk.
   */
  cache_device?: number | Pick<BlockDevice, 'id'> | undefined;
  /** The write policy for the `bcache` layout. */
  cache_mode?: CacheMode | undefined;
  /** The cache size for the `bcache` layout, in bytes. Default: the whole disk. */
  cache_size?: number | undefined;
  /** Whether the `bcache` layout uses the whole cache disk instead of a partition. */
  cache_no_part?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Options for running hardware tests on a machine. */
export interface TestOptions {
  /** Whether to wait until the tests have finished. To set your own timeout, call `MachineHandle.waitTested` instead. */
  wait?: boolean | undefined;
  /** Whether to leave the machine powered on afterwards, with SSH access. */
  enable_ssh?: boolean | undefined;
  /** The names or tags of the tests to run. Default: the tests tagged `commissioning`. */
  testing_scripts?: Many<string> | undefined;
  /**
   * Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter of the
   * `smartctl-validate` script.
   */
  parameters?: Record<string, string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Operates on one machine, identified by system ID or hostname.
 *
 * Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
 * Creating the handle does not send a request.
 */
export class MachineHandle extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Gets the current state of the machine.
   *
   * @throws `NOT_FOUND` if the machine does not exist. `FORBIDDEN` if it belongs to another user.
   */
  async get(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.get', {}, {}, call);
  }

  /**
   * Updates the machine's settings. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if a field is invalid. The error names the field. `INVALID_INPUT` if you clear a swap
   * size, which MAAS cannot do.
   */
  async update(options?: AnyCase<MachineUpdate> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.update', {}, options, call);
  }

  /**
   * Deletes the machine from MAAS. Returns whether it existed. Requires an administrator.
   *
   * @throws `FORBIDDEN` if the machine is locked.
   */
  async delete(call?: CallOptions): Promise<boolean> {
    return this._value('MachineHandle.delete', {}, {}, call);
  }

  /**
   * Starts commissioning and hardware tests; use `MachineHandle.waitReady` or `wait` to wait for the result.
   *
   * @throws `BAD_REQUEST` if the machine's status does not allow commissioning or a script is unknown. `UNAVAILABLE`
   * if the BMC is unreachable. With `wait`, also the errors of `MachineHandle.waitTested`.
   */
  async commission(options?: AnyCase<CommissionOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.commission', {}, options, call);
  }

  /**
   * Starts hardware tests on the machine. To wait for the result, set `wait` or call `MachineHandle.waitTested`.
   *
   * @throws `BAD_REQUEST` if the machine's status does not allow testing, or a test is unknown or does not apply.
   * With `wait`, also the errors of `MachineHandle.waitTested`.
   */
  async test(options?: AnyCase<TestOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.test', {}, options, call);
  }

  /**
   * Overrides failed hardware tests so that the machine can be used. Requires an administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `STATE_CONFLICT` if no test has failed.
   */
  async overrideFailedTesting(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.override_failed_testing', {}, options, call);
  }

  /**
   * Boots the machine into rescue mode, an ephemeral environment that you can reach over SSH. Requires an
   * administrator.
   *
   * @throws `STATE_CONFLICT` if the machine's status does not allow rescue mode.
   */
  async rescueMode(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.rescue_mode', {}, {}, call);
  }

  /**
   * Exits rescue mode and returns the machine to its previous status. Requires an administrator.
   *
   * @throws `STATE_CONFLICT` if another operation is in progress.
   */
  async exitRescueMode(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.exit_rescue_mode', {}, {}, call);
  }

  /**
   * Applies a storage layout, replacing the machine's existing storage configuration. Requires an administrator.
   *
   * @throws `STATE_CONFLICT` if the machine is neither Ready nor Allocated. `BAD_REQUEST` if the layout does not fit
   * its disks. `INVALID_INPUT` if MAAS would not use `cache_device`.
   */
  setStorageLayout(
    storage_layout: StorageLayout | (AnyCase<{ storage_layout: StorageLayout }> & AnyCase<StorageLayoutOptions> & CallOptions),
    options?: AnyCase<StorageLayoutOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Machine>;
  setStorageLayout(storage_layout: StorageLayout, options?: AnyCase<StorageLayoutOptions> & CallOptions, call?: CallOptions): Promise<Machine>;
  async setStorageLayout(
    storage_layout: StorageLayout | (AnyCase<{ storage_layout: StorageLayout }> & AnyCase<StorageLayoutOptions> & CallOptions),
    options?: AnyCase<StorageLayoutOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Machine> {
    return this._value('MachineHandle.set_storage_layout', named({ storage_layout }), options, call);
  }

  /**
   * Mounts a special filesystem that has no backing device, such as `tmpfs`. Requires the owner or an administrator.
   *
   * `mount_options` are options for `mount`, such as `noatime`.
   *
   * @throws `BAD_REQUEST` if the mount point is already in use.
   */
  mountSpecial(
    given: (AnyCase<{ fstype: string; mount_point: string }> & AnyCase<{ mount_options?: string | undefined }> & CallOptions),
  ): Promise<Machine>;
  mountSpecial(
    fstype: string,
    mount_point: string,
    options?: AnyCase<{ mount_options?: string | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<Machine>;
  async mountSpecial(
    fstype: string | (AnyCase<{ fstype: string; mount_point: string }> & AnyCase<{ mount_options?: string | undefined }> & CallOptions),
    mount_point?: string,
    options?: AnyCase<{ mount_options?: string | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<Machine> {
    return this._value('MachineHandle.mount_special', named({ fstype, mount_point }), options, call);
  }

  /**
   * Unmounts a special filesystem, such as `tmpfs`. Requires the owner or an administrator.
   *
   * @throws `BAD_REQUEST` if no special filesystem is mounted at this path.
   */
  async unmountSpecial(mount_point: string, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.unmount_special', { mount_point }, {}, call);
  }

  /**
   * Clears the machine's default gateways so that MAAS chooses them automatically. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async clearDefaultGateways(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.clear_default_gateways', {}, {}, call);
  }

  /**
   * Resets the machine's network and storage configuration to the commissioning defaults. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async restoreDefaultConfiguration(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.restore_default_configuration', {}, {}, call);
  }

  /**
   * Resets the machine's network configuration to the commissioning defaults. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async restoreNetworkingConfiguration(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.restore_networking_configuration', {}, {}, call);
  }

  /**
   * Resets the machine's storage configuration to the commissioning defaults. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async restoreStorageConfiguration(call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.restore_storage_configuration', {}, {}, call);
  }

  /**
   * Gets the `lshw` and LLDP output for the machine. The result is a BSON document with the fields `lshw` and
   * `lldp`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async details(call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('MachineHandle.details', {}, {}, call);
  }

  /**
   * Gets the curtin installer configuration, as YAML. The result contains credentials.
   *
   * @throws `BAD_REQUEST` if the machine is not being deployed.
   */
  async curtinConfig(call?: CallOptions): Promise<Secret> {
    return this._secret('MachineHandle.curtin_config', {}, {}, call);
  }

  /**
   * Gets the token that the machine uses to authenticate to MAAS. Returns `null` before deployment.
   *
   * @throws `FORBIDDEN` if the machine belongs to another user.
   */
  async token(call?: CallOptions): Promise<string | null> {
    return this._value('MachineHandle.token', {}, {}, call);
  }

  /**
   * Starts deploying an operating system on the machine. A Ready machine is allocated to you first.
   *
   * Returns while the machine is still Deploying. To wait for the result, set `wait` or call
   * `MachineHandle.waitDeployed`.
   *
   * Unless the deployment is ephemeral, it wipes the start of every disk that MAAS knows, including unpartitioned
   * disks. `Machines.checkDeployment` lists those disks, and `keep_disks` preserves the ones you name.
   *
   * @throws `STATE_CONFLICT` if the machine is neither Ready nor Allocated. `BAD_REQUEST` if the OS release is
   * unknown. `UNAVAILABLE` if the BMC is unreachable or no IP addresses are free; the machine keeps its status or
   * becomes Allocated. With `keep_disks`, `INVALID_INPUT` if a disk cannot be kept and `FORBIDDEN` if you are not an
   * admin, both before anything changes. With `wait`, also the errors of `MachineHandle.waitDeployed`.
   */
  async deploy(options?: AnyCase<DeployOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.deploy', {}, options, call);
  }

  /**
   * Releases the machine, which returns it to the Ready state. Has no effect on a Ready or Releasing machine. You
   * must be the owner or an admin.
   *
   * Returns while the machine is still Releasing. To wait for the result, set `wait` or call
   * `MachineHandle.waitReleased`.
   *
   * @throws `FORBIDDEN` if the machine is locked or belongs to another user. `STATE_CONFLICT` if its status does not
   * allow a release. `INVALID_INPUT` for an erasure of a Ready or Releasing machine, which MAAS would skip. With
   * `wait`, also the errors of `MachineHandle.waitReleased`.
   */
  async release(options?: AnyCase<ReleaseOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.release', {}, options, call);
  }

  /**
   * Aborts the current commissioning, deployment, testing or disk erasure. The returned machine still shows the old
   * status. An aborted deployment leaves the machine Allocated. Requires the owner or an administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `STATE_CONFLICT` if no operation is in progress.
   */
  async abort(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.abort', {}, options, call);
  }

  /**
   * Powers on the machine. Powering on an Allocated machine deploys it. Requires the owner or an administrator.
   *
   * @throws `STATE_CONFLICT` if the machine is not allocated.
   */
  async powerOn(options?: AnyCase<PowerOnOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.power_on', {}, options, call);
  }

  /**
   * Powers off the machine. Returns `null` if MAAS cannot control its power because the power type is `manual`.
   * Requires the owner or an administrator.
   *
   * @throws `FORBIDDEN` if the machine is locked. `UNAVAILABLE` if the BMC is unreachable. `INVALID_INPUT` for a
   * soft stop of a running machine without IPMI, whose power MAAS would cut.
   */
  async powerOff(options?: AnyCase<PowerOffOptions> & CallOptions, call?: CallOptions): Promise<Machine | null> {
    return this._value('MachineHandle.power_off', {}, options, call);
  }

  /**
   * Queries the BMC for the machine's power state.
   *
   * @throws `UNAVAILABLE` if the BMC is unreachable.
   */
  async queryPowerState(call?: CallOptions): Promise<PowerState> {
    return this._value('MachineHandle.query_power_state', {}, {}, call);
  }

  /**
   * Gets the machine's power parameters, including passwords. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async powerParameters(call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('MachineHandle.power_parameters', {}, {}, call);
  }

  /**
   * Locks a Deployed or Deploying machine to prevent release, deletion and power changes. Requires the owner or an
   * administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `STATE_CONFLICT` if the machine has any other status.
   */
  async lock(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.lock', {}, options, call);
  }

  /**
   * Unlocks the machine to allow release, deletion and power changes again. Requires the owner or an administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `FORBIDDEN` if the machine belongs to another user.
   */
  async unlock(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.unlock', {}, options, call);
  }

  /**
   * Marks the machine as Broken and releases it. Only the machine's owner can do this.
   *
   * `comment` is added to the event log.
   *
   * @throws `FORBIDDEN` if you are not the owner, even if you are an admin.
   */
  async markBroken(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.mark_broken', {}, options, call);
  }

  /**
   * Marks a Broken machine as fixed, which makes it Ready. Requires an administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `STATE_CONFLICT` if the machine is neither Broken nor Ready.
   */
  async markFixed(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.mark_fixed', {}, options, call);
  }

  /**
   * Sets workload annotations through the older API name. See `MachineHandle.setWorkloadAnnotations`. Requires the
   * owner or an administrator.
   *
   * @throws `STATE_CONFLICT` if the machine has no owner.
   */
  async setOwnerData(data: Record<string, string>, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.set_owner_data', { data }, {}, call);
  }

  /**
   * Sets workload annotations on a machine that has an owner. Other annotations are kept, and an empty value removes
   * a key. MAAS clears all annotations when the machine returns to Ready. Requires the owner or an administrator.
   * Requires version 3.0 or later.
   *
   * @throws `STATE_CONFLICT` if the machine has no owner. `SERVER_ERROR` if a key contains characters other than
   * letters, digits, `.`, `-` and `_`.
   */
  async setWorkloadAnnotations(annotations: Record<string, string>, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.set_workload_annotations', { annotations }, {}, call);
  }

  /**
   * Calls any MAAS operation on the machine by name. Use it for operations that have no dedicated method.
   *
   * For example, pass the operation `set_storage_layout` with the field `storage_layout` set to `lvm`. Returns the
   * response as JSON or text.
   *
   * @throws `BAD_REQUEST` if MAAS does not have this operation.
   */
  async call(operation: string, fields: Record<string, unknown> = {}, call?: CallOptions): Promise<unknown> {
    return this._value('MachineHandle.call', { operation, fields }, {}, call);
  }

  /**
   * Compares the machine with a configuration, without changing anything. Returns the differences, with the steps
   * that `MachineHandle.apply` would run.
   *
   * Deployment wipes the start of every disk that MAAS knows, including disks that the description omits. Storage
   * differences list those disks in `wiped_disks`. They also list, in `found_by_name`, the disks that are matched
   * only by name, with a stable identifier to use instead.
   *
   * @throws `INVALID_INPUT` if the description does not match the hardware, MAAS would reject it, or it would
   * destroy something that it does not mention. `STATE_CONFLICT` if disks or interfaces differ but cannot be changed
   * in the machine's current status.
   */
  async plan(description?: AnyCase<MachineDescription> & CallOptions, call?: CallOptions): Promise<Difference[]> {
    return this._value('MachineHandle.plan', {}, description, call);
  }

  /**
   * Applies a configuration to the machine. Requires admin permissions.
   *
   * Runs the steps that `MachineHandle.plan` shows and returns them. The list is empty if the machine is up to date.
   * Disks can be changed only while the machine is Ready. Filesystems and interfaces can also be changed while it is
   * Allocated.
   *
   * The machine is read again before each step. If another process has changed it, the remaining steps are
   * replanned.
   *
   * @throws The errors of `MachineHandle.plan`, before anything is changed, or the error of a failed step. If a step
   * fails, earlier changes are rolled back, except on disks, interfaces or settings that another process has since
   * changed. In the error details, `done`, `put_back` and `different` show what was applied, what was rolled back
   * and what still differs.
   */
  async apply(description?: AnyCase<MachineDescription> & CallOptions, call?: CallOptions): Promise<string[]> {
    return this._value('MachineHandle.apply', {}, description, call);
  }

  /**
   * Exports the machine's configuration as a description that `MachineHandle.apply` accepts.
   *
   * The description uses names, tags and CIDRs instead of IDs. It is complete, so it sets `only`. Power parameters
   * are omitted because they are secret. Remove `hostname` to apply it to other machines with the same hardware. A
   * warning lists everything that the description omits.
   *
   * @throws The same errors as `MachineHandle.get`.
   */
  async describe(call?: CallOptions): Promise<Record<string, unknown>> {
    return this._value('MachineHandle.describe', {}, {}, call);
  }

  /**
   * Explains why the machine is in its current status. Collects the message from MAAS, the failed scripts with the
   * end of their output, and the most recent events.
   *
   * @throws The same errors as `MachineHandle.get`.
   */
  async diagnose(call?: CallOptions): Promise<Diagnosis> {
    return this._value('MachineHandle.diagnose', {}, {}, call);
  }

  /**
   * Gets the log of the machine's most recent installation. The log is empty until the installer sends output.
   * Secrets are redacted.
   *
   * @throws `NOT_FOUND` if MAAS has no installation log for the machine.
   */
  async installationLog(call?: CallOptions): Promise<string> {
    return this._value('MachineHandle.installation_log', {}, {}, call);
  }

  /**
   * Lists the machine's network interfaces. Use `Interfaces` to change them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async interfaces(call?: CallOptions): Promise<List<Interface>> {
    return this._list('MachineHandle.interfaces', {}, {}, call);
  }

  /**
   * Lists the machine's block devices, including their partitions. Use `BlockDevices` to change them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async blockDevices(call?: CallOptions): Promise<List<BlockDevice>> {
    return this._list('MachineHandle.block_devices', {}, {}, call);
  }

  /**
   * Lists the machine's RAIDs. Use `Raids` to change them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async raids(call?: CallOptions): Promise<List<Raid>> {
    return this._list('MachineHandle.raids', {}, {}, call);
  }

  /**
   * Lists the machine's LVM volume groups. Use `VolumeGroups` to change them.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async volumeGroups(call?: CallOptions): Promise<List<VolumeGroup>> {
    return this._list('MachineHandle.volume_groups', {}, {}, call);
  }

  /**
   * Lists the machine's commissioning, testing and installation results, newest first.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async scriptResults(filter?: AnyCase<ScriptResultFilter> & CallOptions, call?: CallOptions): Promise<List<ScriptSet>> {
    return this._list('MachineHandle.script_results', {}, definite(filter), call);
  }

  /**
   * Lists the machine's events, newest first. `limit` defaults to 100 and can be at most 1000.
   *
   * @throws The same errors as `Events.query`. Use that call to get older events.
   */
  async events(options?: { limit?: number | undefined } & CallOptions, call?: CallOptions): Promise<List<Event>> {
    return this._list('MachineHandle.events', {}, options, call);
  }

  /**
   * Adds an existing tag to the machine. Use `Tags.create` to create the tag first.
   *
   * @throws The same errors as `Tags.updateNodes`.
   */
  async addTag(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('MachineHandle.add_tag', { tag }, {}, call);
  }

  /**
   * Removes a tag from the machine. Has no effect if the machine does not have the tag.
   *
   * @throws The same errors as `Tags.updateNodes`.
   */
  async removeTag(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('MachineHandle.remove_tag', { tag }, {}, call);
  }

  /**
   * Power-cycles a Deployed machine. Powers it off, waits until it is off, and powers it on again.
   *
   * @throws `STATE_CONFLICT`, before any change, if the machine is not Deployed, because MAAS would deploy it or
   * leave it off. Also the errors of `MachineHandle.powerOff`, `MachineHandle.waitPower` and
   * `MachineHandle.powerOn`.
   */
  async powerCycle(options?: AnyCase<PowerOffOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('MachineHandle.power_cycle', {}, options, call);
  }

  /**
   * Waits until the machine is Deployed.
   *
   * @throws `FAILED_STATE`, with the reason from MAAS, if the deployment failed or was aborted, or the machine is
   * released. `TIMEOUT`, with the last status, if the wait times out. `CANCELLED` if the wait is cancelled. Also the
   * errors of `MachineHandle.get`.
   */
  async waitDeployed(wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_deployed', {}, {}, wait);
  }

  /**
   * Waits until the machine is Ready, for example after commissioning.
   *
   * @throws The same errors as `MachineHandle.waitDeployed`.
   */
  async waitReady(wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_ready', {}, {}, wait);
  }

  /**
   * Waits until commissioning and hardware tests have finished. The machine is then Ready or back in its previous
   * status. The default timeout is 2 days, because MAAS enforces a time limit on each script.
   *
   * @throws The same errors as `MachineHandle.waitDeployed`. The message names the failed tests and includes their
   * last lines of output. The wait also fails if the commissioning or the tests were aborted.
   */
  async waitTested(wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_tested', {}, {}, wait);
  }

  /**
   * Waits until the machine has been released. Another user may have allocated it again by then. Returns `null` if
   * MAAS then hides the machine, or has deleted it, as happens to a VM that MAAS composed for the allocation. While
   * disks are being erased, the default timeout is 2 days.
   *
   * @throws The same errors as `MachineHandle.waitDeployed`.
   */
  async waitReleased(wait?: WaitOptions): Promise<Machine | null> {
    return this._wait('MachineHandle.wait_released', {}, {}, wait);
  }

  /**
   * Waits until the machine has the given status.
   *
   * @throws The same errors as `MachineHandle.waitDeployed`. The wait also fails on any other failure status, and on
   * Broken or Missing.
   */
  async waitStatus(status: NodeStatusName, wait?: WaitOptions): Promise<Machine> {
    return this._wait('MachineHandle.wait_status', { status }, {}, wait);
  }

  /**
   * Waits until the machine reaches the given power state. Each poll queries the BMC.
   *
   * @throws `TIMEOUT`, with the last power state, if the wait times out. `CANCELLED` if the wait is cancelled.
   * `FAILED_STATE` if the power type is `manual`. Also the errors of `MachineHandle.queryPowerState`.
   */
  async waitPower(state: PowerState, wait?: WaitOptions): Promise<PowerState> {
    return this._wait('MachineHandle.wait_power', { state }, {}, wait);
  }
}

/**
 * Lists, allocates, enlists and deploys machines.
 *
 * These calls select machines or act on several at once. To act on one known machine, use `MachineHandle`.
 */
export class Machines extends BorrowCalls {
  /**
   * Previews the changes that `Machines.applyEach` would make. Does not change anything.
   *
   * @throws The same errors as `Machines.list`. An error for a single machine is reported in that machine's result.
   */
  async planEach(description: MachineDescription = {}, machines?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Promise<Planned[]> {
    return this._value('Machines.plan_each', { description }, definite(machines), call);
  }

  /**
   * Applies a description to each machine that matches the filter. Each machine succeeds or fails independently.
   *
   * The filter is required. To select every machine, pass `ANY` for a condition, or an empty `not_tags`.
   *
   * @throws `INVALID_INPUT` if the filter is empty, or the errors of `Machines.list`. An error for a single machine
   * is reported in that machine's result.
   */
  async applyEach(description: MachineDescription = {}, machines?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Promise<Applied[]> {
    return this._value('Machines.apply_each', { description }, deliberate(machines), call);
  }

  /**
   * Lists the machines that match the filter. The response is parsed as it streams in.
   *
   * MAAS does not paginate this list, and each machine adds about 25 ms and 30 kB. Use the filter instead of
   * filtering the result.
   *
   * @throws `BAD_REQUEST` if a zone, resource pool or tag does not exist. A machine that cannot be parsed is
   * reported in `List.unreadable`.
   */
  async list(filter?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.list', {}, definite(filter), call);
  }

  /**
   * Gets a machine by system ID.
   *
   * @throws The same errors as `MachineHandle.get`.
   */
  async get(system_id: string | Pick<Machine, 'system_id'>, call?: CallOptions): Promise<Machine> {
    return this._value('Machines.get', { system_id }, {}, call);
  }

  /**
   * Finds a machine by hostname, FQDN or system ID. The match is case-sensitive. A hostname takes one request,
   * unless it looks like a system ID.
   *
   * @throws `NOT_FOUND` if you cannot see a machine with this name.
   */
  async find(hostname: string, call?: CallOptions): Promise<Machine> {
    return this._value('Machines.find', { hostname }, {}, call);
  }

  /**
   * Allocates a Ready machine that satisfies the constraints. MAAS picks the lowest-cost match, and you become its
   * owner.
   *
   * Machines that are in maintenance mode (the tag `maintenance`) or reserved for a machine pool (a tag that starts
   * with `palette-maas_`) are skipped, unless you select them with `system_id`, `hostname` or `tags`. A VM that MAAS
   * composes for the request is deleted again if it misses a constraint, and a dry run composes none.
   *
   * The request is not retried if the response is lost. Set `agent_name` so that you can find the machine in that
   * case.
   *
   * @throws `NO_MATCHING_MACHINE` if no machine matches. `BAD_REQUEST` if a constraint refers to something that does
   * not exist. `OUTCOME_UNKNOWN` if the response was lost.
   */
  async allocate(options?: AnyCase<AllocateOptions> & CallOptions, call?: CallOptions): Promise<Machine> {
    return this._value('Machines.allocate', {}, definite(options), call);
  }

  /**
   * Releases several machines together. Returns the system IDs of the released machines. With `wait`, returns after
   * the release has finished.
   *
   * The bulk release of MAAS cannot erase disks, run scripts or force a release. With those options, the client
   * checks all machines and then releases them one at a time. If a release fails, the error names the machines
   * already released.
   *
   * Be careful when you select machines by `owner`. Cluster nodes belong to the user whose API key the cluster uses,
   * and releasing them destroys the cluster. Select by the `agent_name` that you set at allocation or deployment, or
   * release only machines that your code allocated.
   *
   * @throws `BAD_REQUEST` if a machine is unknown, or `STATE_CONFLICT` if a machine's status does not allow a
   * release. In both cases, no machine is released. With `wait`, also the errors of `MachineHandle.waitReleased`.
   */
  async releaseMany(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: AnyCase<ReleaseOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<string[]> {
    return this._value('Machines.release_many', { system_ids }, options, call);
  }

  /**
   * Adds a machine to MAAS. If you are an admin, MAAS commissions it immediately unless `commission` is false. With
   * the `ipmi` power type, MAC addresses are optional because commissioning discovers them.
   *
   * @throws `ALREADY_EXISTS` if another node has the hostname or one of the MAC addresses. `BAD_REQUEST` if there is
   * no image for the architecture or the power parameters are invalid. `INVALID_INPUT` if an option requires an
   * admin and you are not one.
   */
  create(given: (AnyCase<{ architecture: string; mac_addresses: Many<string> }> & AnyCase<CreateMachine> & CallOptions)): Promise<Machine>;
  create(
    architecture: string,
    mac_addresses: Many<string>,
    options?: AnyCase<CreateMachine> & CallOptions,
    call?: CallOptions,
  ): Promise<Machine>;
  async create(
    architecture: string | (AnyCase<{ architecture: string; mac_addresses: Many<string> }> & AnyCase<CreateMachine> & CallOptions),
    mac_addresses?: Many<string>,
    options?: AnyCase<CreateMachine> & CallOptions,
    call?: CallOptions,
  ): Promise<Machine> {
    return this._value('Machines.create', named({ architecture, mac_addresses }), options, call);
  }

  /**
   * Enlists all machines in a chassis or hypervisor. The machines appear in MAAS after the call returns. Requires an
   * administrator.
   *
   * @throws `BAD_REQUEST` if the chassis type is unknown; the error lists the valid types. `UNAVAILABLE` if no rack
   * controller is connected.
   */
  addChassis(given: (AnyCase<{ chassis_type: string; hostname: string }> & AnyCase<AddChassisOptions> & CallOptions)): Promise<void>;
  addChassis(chassis_type: string, hostname: string, options?: AnyCase<AddChassisOptions> & CallOptions, call?: CallOptions): Promise<void>;
  async addChassis(
    chassis_type: string | (AnyCase<{ chassis_type: string; hostname: string }> & AnyCase<AddChassisOptions> & CallOptions),
    hostname?: string,
    options?: AnyCase<AddChassisOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Machines.add_chassis', named({ chassis_type, hostname }), options, call);
  }

  /**
   * Accepts enlisted machines in the New state, which starts commissioning. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if a machine is unknown.
   */
  async accept(system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.accept', { system_ids }, {}, call);
  }

  /**
   * Accepts all machines in the New state, which starts commissioning. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async acceptAll(call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.accept_all', {}, {}, call);
  }

  /**
   * Copies the storage or network configuration of one machine to others. The destinations must be Ready or Failed
   * testing. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the configuration does not fit a destination. The error names each such machine.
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
   * Moves machines to an availability zone. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async setZone(zone: string | Pick<Zone, 'name'>, system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<void> {
    await this._value('Machines.set_zone', { zone, system_ids }, {}, call);
  }

  /**
   * Lists the machines that are in the Allocated state and owned by you.
   *
   * @throws The errors that any API call can return.
   */
  async listAllocated(call?: CallOptions): Promise<List<Machine>> {
    return this._list('Machines.list_allocated', {}, {}, call);
  }

  /**
   * Gets the power parameters of several machines, including passwords. The result is keyed by system ID. Requires
   * an administrator.
   *
   * `system_ids` limits the result to these nodes.
   *
   * @throws The errors that any API call can return.
   */
  async powerParameters(options?: AnyCase<{ system_ids?: Many<string | Pick<Machine, 'system_id'>> }> & CallOptions, call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('Machines.power_parameters', {}, options, call);
  }

  /**
   * Checks whether a machine with this MAC address is registered. Accepts any common MAC address format.
   *
   * @throws The errors that any API call can return.
   */
  async isRegistered(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('Machines.is_registered', { mac_address }, {}, call);
  }

  /**
   * Checks whether the machine with this MAC address is being commissioned or deployed.
   *
   * @throws The errors that any API call can return.
   */
  async isActionInProgress(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('Machines.is_action_in_progress', { mac_address }, {}, call);
  }

  /**
   * Deploys `count` machines in parallel and waits for all of them.
   *
   * Each machine is checked first, as in `Machines.checkDeployment`. If a machine fails or another process allocates
   * it, the next candidate replaces it. Machines that another process has taken over are never modified. `timeout`
   * applies to each deployment separately.
   *
   * Machines that are reserved for a machine pool (by a tag that starts with `palette-maas_`) are skipped, unless
   * `machines` selects the machine or that tag.
   *
   * @throws Fails if fewer than `count` machines are deployed: with `NO_MATCHING_MACHINE` if no more machines are
   * available, `FAILED_STATE` if too many failed, or `TIMEOUT` if they took too long. The error details list the
   * `machines` that remain Deployed, the number `missing`, the machines that `failed` (each with a diagnosis) and
   * those that were `skipped`. `allocated` lists every machine that the call still holds, including those that are
   * deploying.
   */
  deploy(
    count: number | (AnyCase<{ count: number }> & AnyCase<DeployAny> & CallOptions),
    options?: AnyCase<DeployAny>,
    wait?: WaitOptions,
  ): Promise<Deployments>;
  deploy(count: number, options: AnyCase<DeployAny>, wait?: WaitOptions): Promise<Deployments>;
  async deploy(
    count: number | (AnyCase<{ count: number }> & AnyCase<DeployAny> & CallOptions),
    options?: AnyCase<DeployAny>,
    wait?: WaitOptions,
  ): Promise<Deployments> {
    return this._wait('Machines.deploy', named({ count }), definiteWithin(options, 'machines'), wait);
  }

  /**
   * Deploys one matching machine and waits for it. If the deployment fails, records the reason and tries the next
   * machine.
   *
   * Use `Machines.deploy` to deploy several machines.
   *
   * @throws `NO_MATCHING_MACHINE` if no machine is available. `FAILED_STATE` if every attempt failed, or `TIMEOUT`
   * if the attempts took too long. The error details contain a diagnosis of each attempt, whose `allocated` says
   * whether the call still holds that machine.
   */
  async deployAny(options: AnyCase<DeployAny>, wait?: WaitOptions): Promise<Deployment> {
    return this._wait('Machines.deploy_any', {}, definiteWithin(options, 'machines'), wait);
  }

  /**
   * Checks whether the candidate machines can be deployed, without changing anything.
   *
   * The candidates are the machines that `Machines.deployAny` would choose from. The check covers status, storage
   * layout, a linked interface, free IP addresses, image and kernel, power control, test results and your
   * permissions. Each result also lists the disks that the deployment would wipe.
   *
   * @throws The same errors as `Machines.list`. A machine that cannot be parsed gets a result that reports this.
   */
  async checkDeployment(options: AnyCase<DeployAny> & CallOptions, call?: CallOptions): Promise<DeployCheck[]> {
    return this._value('Machines.check_deployment', {}, definiteWithin(options, 'machines'), call);
  }

  /**
   * Ensures that a machine exists in MAAS and has been commissioned and tested. Adds the machine if MAAS does not
   * know it. Requires admin permissions.
   *
   * The call is idempotent. It is safe to repeat after a lost response and to run from several processes at once.
   *
   * For an existing machine, the hostname, domain, power type and power parameters are updated if they differ.
   * `unchanged` in the result is true if nothing had to change. A machine that is in use is never commissioned and
   * is returned in its current state.
   *
   * @throws `INVALID_INPUT` if the match is ambiguous: several machines have the MAC addresses, BMC or serial
   * number, the BMC's machine is uncertain, or the BMC belongs to a machine with other MAC addresses. The error
   * names the machines, and nothing is changed. `FORBIDDEN`, before any change, if a change is needed and you are
   * not an admin. `FAILED_STATE`, with a diagnosis, if commissioning or a test fails.
   */
  async ensure(machine: AnyCase<EnsureMachine>, wait?: WaitOptions): Promise<Machine> {
    return this._wait('Machines.ensure', {}, machine, wait);
  }

  /**
   * Commissions several machines independently.
   *
   * @throws None. Failures are reported in each machine's outcome.
   */
  async commissionEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: AnyCase<CommissionOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.commission_each', { system_ids }, options, call);
  }

  /**
   * Runs hardware tests on several machines. A failure on one machine does not affect the others.
   *
   * @throws None. Failures are reported in each machine's outcome.
   */
  async testEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: AnyCase<TestOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.test_each', { system_ids }, options, call);
  }

  /**
   * Starts deploying several machines independently.
   *
   * @throws None. Failures are reported in each machine's outcome.
   */
  async deployEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: AnyCase<DeployOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.deploy_each', { system_ids }, options, call);
  }

  /**
   * Releases several machines independently. For an all-or-nothing release, and a warning about cluster nodes, see
   * `Machines.releaseMany`.
   *
   * @throws None. Failures are reported in each machine's outcome.
   */
  async releaseEach(
    system_ids: Many<string | Pick<Machine, 'system_id'>>,
    options?: AnyCase<ReleaseOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Outcome[]> {
    return this._value('Machines.release_each', { system_ids }, options, call);
  }

  /**
   * Deletes several machines independently. A machine that no longer exists counts as a success.
   *
   * @throws None. Failures are reported in each machine's outcome.
   */
  async deleteEach(system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<Outcome[]> {
    return this._value('Machines.delete_each', { system_ids }, {}, call);
  }

  /**
   * Watches the machines that match the filter. Yields the current machines first, and then every change,
   * indefinitely.
   *
   * Status changes appear after about 5 seconds, and other changes within 2 minutes. The load on MAAS is low
   * regardless of the number of machines. The watch survives a restart of the region controller.
   *
   * @throws Yields an error from `Machines.list` in place of an item, which ends the watch. If MAAS is unreachable,
   * the watch retries for 15 minutes first.
   */
  watch(filter?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Endless<MachineChange> {
    return this._endless('Machines.watch', {}, () => definite(filter), call);
  }
}
