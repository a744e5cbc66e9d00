// Made by `make generate` from the definitions in palette-client.

import type { Metadata } from './metadata.js';

/**
 * The lifecycle state of a machine in Palette. Mirrors `v1CloudMachineStatus.instanceState`.
 *
 * A newer server may return other values.
 */
export const MachineState = {
  /** The machine has been requested. */
  Pending: 'Pending',
  /** The machine is being deployed. */
  Provisioning: 'Provisioning',
  /** The machine has been deployed. */
  Provisioned: 'Provisioned',
  /** The machine has joined the cluster as a node. */
  Running: 'Running',
  /** The machine is being released. */
  Deleting: 'Deleting',
  /** The machine has been released. */
  Deleted: 'Deleted',
  /** The machine has failed. */
  Failed: 'Failed',
  /** The state of the machine is unknown. */
  Unknown: 'Unknown',
} as const;
export type MachineState = (typeof MachineState)[keyof typeof MachineState];

/**
 * A machine in a node pool.
 *
 * Palette need not report the MAAS system ID. If `system_id` is absent, use the driver's `nodes`, or find the
 * machine in MAAS by `spec.hostname`.
 *
 * Mirrors `v1MaasMachine`.
 */
export interface Machine {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The machine's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the machine. */
  spec: MachineSpec;
  /** The current status of the machine. */
  status: MachineStatus;
  /** The name of the machine's node pool. */
  pool: string;
  /** The node's state, such as `Running`. This property is not enumerable. */
  readonly state: MachineState | null;
  /**
   * The MAAS system ID, if Palette reports it. The driver's `nodes` also looks it up in MAAS. This property is not
   * enumerable.
   */
  readonly system_id: string | null;
  /** The health, such as `Healthy`, if Palette reports it. This property is not enumerable. */
  readonly health: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** An IP address of a machine. Mirrors `v1MachineAddress`. */
export interface MachineAddress {
  /** An IP address of the machine. */
  address: string;
  /** The address type: `InternalIP` or `ExternalIP`. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** Filter and sort options for listing machines. */
export interface MachineFilter {
  /**
   * A Palette filter expression, such as `status.instanceState=Running`. Join conditions with `AND` or `OR`, without
   * spaces.
   */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response, such as `metadata.uid,spec.hostname`. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A node's health. Mirrors `v1MachineHealth`. */
export interface MachineHealth {
  /** The health state of the node, as a free-form string from Palette. */
  state: string;
  /** The Kubernetes conditions of the node. */
  conditions: MachineHealthCondition[];
  /** When the node last sent a heartbeat. */
  last_heart_beat_timestamp: string | null;
}

/** A Kubernetes node condition. Mirrors `v1MachineHealthCondition`. */
export interface MachineHealthCondition {
  /** The condition type, such as `DiskPressure`. */
  kind: string;
  /** The status of the condition: `True`, `False` or `Unknown`. */
  status: string;
  /** A short machine-readable reason for the condition. */
  reason: string;
  /** A human-readable message about the node's health condition. */
  message: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A network interface of a machine. Mirrors `v1MaasNic`. */
export interface MachineNic {
  /** The index of the machine's network interface. */
  index: number;
  /** The private IP addresses of the interface. */
  private_ips: string[];
  /** The public IP address of the interface. */
  public_ip: string;
}

/** The hostname, zone and network interfaces of a machine. Mirrors `v1MaasMachineSpec`. */
export interface MachineSpec {
  /** The MAAS hostname of the machine. */
  hostname: string;
  /** The availability zone of the machine. */
  az: string;
  /** The network interfaces of the machine. */
  nics: MachineNic[];
  /** Metadata from the cloud provider, including when the machine was created. */
  machine_metadata: Metadata | null;
}

/** The status of a machine. Mirrors `v1CloudMachineStatus`. */
export interface MachineStatus {
  /** The lifecycle state of the machine. */
  instance_state: MachineState | null;
  /** When the lifecycle state last changed. */
  instance_state_last_update: string | null;
  /** Whether the machine is ready. */
  ready: boolean;
  /** The IP addresses of the machine. */
  addresses: MachineAddress[];
  /** The node's health. */
  health: MachineHealth | null;
  /** The status of the most recent cordon or uncordon operation. */
  maintenance_status: MaintenanceStatus | null;
}

/** The status of a cordon or uncordon operation on a node. Mirrors `v1MachineMaintenanceStatus`. */
export interface MaintenanceStatus {
  /** The maintenance operation on the node: `cordon` or `uncordon`. */
  action: string;
  /** The state of the operation: `Initiated`, `InProgress`, `Completed` or `Failed`. */
  state: string;
  /** A human-readable message about the node's maintenance status. */
  message: string;
}

/** The UIDs of the machines in one node pool. Mirrors `v1MachineUids`. */
export interface PoolMachines {
  /** The UIDs of the machines in the node pool. */
  uids: string[];
}
