// Made by `make generate` from the definitions in palette-client.

import type { Metadata } from './metadata.js';

/**
 * Where a machine is. Mirrors `v1CloudMachineStatus.instanceState`.
 *
 * Newer servers may send others.
 */
export const MachineState = {
  /** Asked for. */
  Pending: 'Pending',
  /** Being deployed. */
  Provisioning: 'Provisioning',
  /** Deployed. */
  Provisioned: 'Provisioned',
  /** A node of the cluster. */
  Running: 'Running',
  /** Being released. */
  Deleting: 'Deleting',
  /** Released. */
  Deleted: 'Deleted',
  /** Failed. */
  Failed: 'Failed',
  /** Not known. */
  Unknown: 'Unknown',
} as const;
export type MachineState = (typeof MachineState)[keyof typeof MachineState];

/**
 * A machine of a node pool. Mirrors `v1MaasMachine`.
 *
 * It carries no system id of MAAS: the two are joined by `spec.hostname`.
 */
export interface Machine {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What it is. */
  spec: MachineSpec;
  /** How it is. */
  status: MachineStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** An address. Mirrors `v1MachineAddress`. */
export interface MachineAddress {
  /** The address. */
  address: string;
  /** `InternalIP` or `ExternalIP`. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Which machines to list, and in which order. */
export interface MachineFilter {
  /** A condition like `status.instanceState=Running`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer, like `metadata.uid,spec.hostname`. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A node's health. Mirrors `v1MachineHealth`. */
export interface MachineHealth {
  /** A free word. */
  state: string;
  /** The node's conditions. */
  conditions: MachineHealthCondition[];
  /** When it last reported. */
  last_heart_beat_timestamp: string | null;
}

/** A condition of a node. Mirrors `v1MachineHealthCondition`. */
export interface MachineHealthCondition {
  /** What it is about, e.g. `DiskPressure`. */
  kind: string;
  /** `True`, `False` or `Unknown`. */
  status: string;
  /** One word for why. */
  reason: string;
  /** A sentence. */
  message: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A network interface. Mirrors `v1MaasNic`. */
export interface MachineNic {
  /** Its number. */
  index: number;
  /** Private addresses. */
  private_ips: string[];
  /** The public address. */
  public_ip: string;
}

/** What a machine is. Mirrors `v1MaasMachineSpec`. */
export interface MachineSpec {
  /** The host name, as in MAAS. */
  hostname: string;
  /** The availability zone. */
  az: string;
  /** The network interfaces. */
  nics: MachineNic[];
  /** When it was created in the cloud. */
  machine_metadata: Metadata | null;
}

/** How a machine is. Mirrors `v1CloudMachineStatus`. */
export interface MachineStatus {
  /** Where it is. */
  instance_state: MachineState | null;
  /** When that last changed. */
  instance_state_last_update: string | null;
  /** Whether it is ready. */
  ready: boolean;
  /** Addresses. */
  addresses: MachineAddress[];
  /** The node's health. */
  health: MachineHealth | null;
  /** Whether it is being drained. */
  maintenance_status: MaintenanceStatus | null;
}

/** Whether a node is being drained. Mirrors `v1MachineMaintenanceStatus`. */
export interface MaintenanceStatus {
  /** `cordon` or `uncordon`. */
  action: string;
  /** `Initiated`, `InProgress`, `Completed` or `Failed`. */
  state: string;
  /** A sentence. */
  message: string;
}

/** The machines of a pool. Mirrors `v1MachineUids`. */
export interface PoolMachines {
  /** The machines' uids. */
  uids: string[];
}
