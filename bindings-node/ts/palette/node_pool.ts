// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, type WaitOptions, definite } from '../calls.js';
import type { IpRange, NameServers } from './ip_pool.js';
import type { Machine, MachineFilter } from './machine.js';
import type { Reference } from './metadata.js';

/**
 * A processor architecture. Mirrors `v1ArchType`.
 *
 * Newer servers may send others.
 */
export const Architecture = {
  /** x86-64. */
  Amd64: 'amd64',
  /** ARM, 64 bits. */
  Arm64: 'arm64',
} as const;
export type Architecture = (typeof Architecture)[keyof typeof Architecture];

/**
 * Whether a worker pool may stay on an older Kubernetes. Mirrors `skipK8sUpgrade`.
 *
 * Newer servers may send others.
 */
export const SkipKubernetesUpgrade = {
  /** The pool stays as it is. */
  Enabled: 'enabled',
  /** The pool follows the control plane. */
  Disabled: 'disabled',
} as const;
export type SkipKubernetesUpgrade = (typeof SkipKubernetesUpgrade)[keyof typeof SkipKubernetesUpgrade];

/**
 * What a taint does. Mirrors `v1Taint.effect`.
 *
 * Newer servers may send others.
 */
export const TaintEffect = {
  /** No new pods. */
  NoSchedule: 'NoSchedule',
  /** Preferably no new pods. */
  PreferNoSchedule: 'PreferNoSchedule',
  /** No pods. */
  NoExecute: 'NoExecute',
} as const;
export type TaintEffect = (typeof TaintEffect)[keyof typeof TaintEffect];

/**
 * How the nodes of a pool are replaced. Mirrors `v1UpdateStrategy.type`.
 *
 * Newer servers may send others.
 */
export const UpdateStrategyType = {
  /** Expand first: one more node, then one less. Needs a spare machine. */
  ExpandFirst: 'RollingUpdateScaleOut',
  /** Contract first: one node less, then one more. */
  ContractFirst: 'RollingUpdateScaleIn',
  /** As `max_surge` and `max_unavailable` say. */
  Custom: 'OverrideScaling',
} as const;
export type UpdateStrategyType = (typeof UpdateStrategyType)[keyof typeof UpdateStrategyType];

/** What a machine must have at least. Mirrors `v1MaasInstanceType`. */
export interface InstanceType {
  /** CPU cores. */
  min_cpu: number | null;
  /** Memory, in MiB. */
  min_memory_mib: number | null;
  /** Disk, in GiB. */
  min_disk_gib: number | null;
}

/** The addresses that the nodes of a pool get. Mirrors `v1IPPool`. */
export interface NetworkAddresses {
  /** The network's gateway. */
  gateway: string;
  /** The DNS servers. */
  nameserver: NameServers | null;
  /** The ranges. */
  pools: IpRange[];
  /** The length of the network's prefix, e.g. 24. */
  prefix: number;
  /** The uid. */
  uid: string;
}

/** A node pool as it is. Mirrors `v1MaasMachinePoolConfig`. */
export interface NodePool {
  /** The name; unique in the cluster. */
  name: string;
  /** The number of nodes that it is to have. */
  size: number;
  /** The least nodes, for autoscaling. */
  min_size: number | null;
  /** The most nodes, for autoscaling. */
  max_size: number | null;
  /** Whether its nodes are the control plane. */
  is_control_plane: boolean;
  /** Whether the control plane takes workloads. */
  workers_on_control_plane: boolean;
  /** Labels of the pool itself, e.g. `control-plane` or `worker`. */
  labels: string[];
  /** What a machine must have. */
  instance_type: InstanceType;
  /** The resource pool in MAAS. */
  resource_pool: string;
  /** The availability zones in MAAS. */
  azs: string[];
  /** The tags in MAAS, all of which a machine must have. */
  tags: string[];
  /** Whether its nodes are LXD machines. */
  use_lxd_vm: boolean;
  /** The network, with fixed addresses. */
  network: NodePoolNetwork | null;
  /** How nodes are replaced. */
  update_strategy: UpdateStrategy | null;
  /** How long a node must be ready before the next one is replaced, in seconds. */
  node_repave_interval: number | null;
  /** Whether the pool may stay on an older Kubernetes. */
  skip_kubernetes_upgrade: SkipKubernetesUpgrade | null;
  /** Taints of the nodes. */
  taints: Taint[];
  /** Labels of the nodes. */
  additional_labels: Record<string, string>;
  /** Annotations of the nodes. */
  additional_annotations: Record<string, string>;
  /** Tags of the resources. */
  additional_tags: Record<string, string>;
  /** Properties of the machines. */
  machine_pool_properties: NodePoolProperties | null;
  /** YAML in place of the pack's settings of kubeadm. */
  override_kubeadm_configuration: string | null;
  /** YAML that overrides settings of Cluster API. */
  cluster_api_configuration: string | null;
  /** YAML that overrides when a node counts as failed. */
  health_check_configuration: string | null;
}

/** A network with fixed addresses. Mirrors `v1MaasNetworkConfig`. */
export interface NodePoolNetwork {
  /** The network's name. */
  network_name: string;
  /** The IP pool that the addresses come from. */
  parent_pool_ref: Reference | null;
  /** Whether addresses are fixed. */
  static_ip: boolean;
  /** The addresses. */
  ip_pool: NetworkAddresses | null;
}

/** A network with fixed addresses. Mirrors `v1MaasNetworkConfigEntity`. */
export interface NodePoolNetworkOptions {
  /** The network's name. */
  name: string;
  /** The gateway's IP pool that the addresses come from. */
  ip_pool_uid?: string | undefined;
  /** Whether addresses are fixed. */
  static_ip?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A node pool as it is to be. Mirrors `v1MaasMachinePoolConfigEntity`. */
export interface NodePoolOptions {
  /** The name; unique in the cluster. */
  name: string;
  /** The number of nodes. Required. */
  size?: number | undefined;
  /** The least nodes, for autoscaling. */
  min_size?: number | undefined;
  /** The most nodes, for autoscaling. */
  max_size?: number | undefined;
  /** Whether its nodes are the control plane. */
  control_plane?: boolean | undefined;
  /** Whether the control plane takes workloads; without effect on other pools. */
  workers_on_control_plane?: boolean | undefined;
  /** Labels of the pool itself. By default `control-plane` or `worker`. */
  labels?: Many<string> | undefined;
  /** CPU cores that a machine must have at least. */
  min_cpu?: number | undefined;
  /** Memory that a machine must have at least, in MiB. */
  min_memory_mib?: number | undefined;
  /** Disk that a machine must have at least, in GiB. */
  min_disk_gib?: number | undefined;
  /** The resource pool in MAAS; the empty text lets machines of all pools through. */
  resource_pool: string;
  /** The availability zones in MAAS. */
  zones?: Many<string> | undefined;
  /** The tags in MAAS, all of which a machine must have. */
  tags?: Many<string> | undefined;
  /** Whether its nodes are LXD machines. */
  use_lxd_vm?: boolean | undefined;
  /** The network, with fixed addresses. */
  network?: NodePoolNetworkOptions | undefined;
  /** How nodes are replaced. By default expand first. */
  update_strategy?: UpdateStrategyType | undefined;
  /** The most extra nodes while nodes are replaced, for `Custom`: a number or a percentage. */
  max_surge?: string | undefined;
  /** The most missing nodes while nodes are replaced, for `Custom`: a number or a percentage. */
  max_unavailable?: string | undefined;
  /** How long a node must be ready before the next one is replaced, in seconds. Worker pools only. */
  node_repave_interval?: number | undefined;
  /** Whether the pool may stay on an older Kubernetes. Worker pools only. */
  skip_kubernetes_upgrade?: SkipKubernetesUpgrade | undefined;
  /** Taints of the nodes. */
  taints?: Many<TaintOptions> | undefined;
  /** Labels of the nodes. */
  node_labels?: Record<string, string> | undefined;
  /** Annotations of the nodes. Whether they work on MAAS depends on the server. */
  node_annotations?: Record<string, string> | undefined;
  /** Tags of the resources. */
  resource_tags?: Record<string, string> | undefined;
  /** The architecture. By default `amd64`. */
  architecture?: Architecture | undefined;
  /**
   * YAML in place of the pack's settings of kubeadm. Worker pools only; whether it works on MAAS depends on the
   * server.
   */
  kubeadm_configuration?: string | undefined;
  /** YAML that overrides settings of Cluster API. Newer servers only. */
  cluster_api_configuration?: string | undefined;
  /** YAML that overrides when a node counts as failed. Newer servers only. */
  health_check_configuration?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Properties of a pool's machines. Mirrors `v1MachinePoolProperties`. */
export interface NodePoolProperties {
  /** The architecture. */
  arch_type: Architecture | null;
}

/** A taint. Mirrors `v1Taint`. */
export interface Taint {
  /** The key. */
  key: string;
  /** The value. */
  value: string;
  /** What it does. */
  effect: TaintEffect | null;
  /** When it was added. */
  time_added: string | null;
}

/** A taint. Mirrors `v1Taint`. */
export interface TaintOptions {
  /** The key. */
  key: string;
  /** The value. */
  value?: string | undefined;
  /** What it does. */
  effect?: TaintEffect | undefined;
  /** When it was added. */
  time_added?: string | Date | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How nodes are replaced. Mirrors `v1UpdateStrategy`. */
export interface UpdateStrategy {
  /** Which way. */
  kind: UpdateStrategyType | null;
  /** The most extra nodes: a number or a percentage. For `Custom` only. */
  max_surge: string | null;
  /** The most missing nodes: a number or a percentage. For `Custom` only. */
  max_unavailable: string | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: UpdateStrategyType | null;
}

/** One node pool, by the uid of its cluster's cloud configuration and its name. */
export class NodePoolHandle extends Calls {
  /** The cloud config uid. */
  declare readonly cloud_config_uid: string;
  /** The pool. */
  declare readonly pool: string;

  /** The same as `cloud_config_uid`. */
  get cloudConfigUid(): string {
    return this.cloud_config_uid;
  }

  /**
   * The pool, read from the cloud configuration: the API has no call for one pool.
   *
   * @throws `NOT_FOUND` if the cluster has no such pool, and as any call.
   */
  async get(call?: CallOptions): Promise<NodePool> {
    return this._value('NodePoolHandle.get', {}, {}, call);
  }

  /**
   * Replaces the whole pool: what the options leave out is reset, so say again what is to stay of what
   * `NodePoolHandle.get` shows.
   *
   * Mirrors `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
   *
   * @throws `STATE_CONFLICT` while the cluster is being provisioned, and as any call.
   */
  async update(options: NodePoolOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.update', {}, options, call);
  }

  /**
   * Removes the pool and releases its machines. The control plane cannot be removed.
   *
   * Mirrors `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
   *
   * @throws `NOT_FOUND` if there is no such node pool.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.delete', {}, {}, call);
  }

  /**
   * Sets the number of nodes and leaves everything else as it is.
   *
   * @throws As `NodePoolHandle.get` and `NodePoolHandle.update`.
   */
  async resize(size: number, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.resize', { size }, {}, call);
  }

  /**
   * The pool's machines, page by page.
   *
   * Mirrors `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  machines(filter?: MachineFilter & CallOptions, call?: CallOptions): Pages<Machine> {
    return this._pages('NodePoolHandle.machines', {}, () => definite(filter), call);
  }

  /**
   * One machine.
   *
   * Mirrors `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async machine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<Machine> {
    return this._value('NodePoolHandle.machine', { uid }, {}, call);
  }

  /**
   * Removes one chosen machine. The pool's size stays: another machine takes its place unless the pool is made
   * smaller first.
   *
   * Mirrors `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async deleteMachine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.delete_machine', { uid }, {}, call);
  }

  /**
   * Keeps new pods off a machine and moves the others away; see `NodePoolHandle.waitMaintenance`.
   *
   * @throws As any call.
   */
  async cordonMachine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.cordon_machine', { uid }, {}, call);
  }

  /**
   * Lets pods return to a machine; see `NodePoolHandle.waitMaintenance`.
   *
   * @throws As any call.
   */
  async uncordonMachine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.uncordon_machine', { uid }, {}, call);
  }

  /**
   * Waits until the last `NodePoolHandle.cordonMachine` or `NodePoolHandle.uncordonMachine` is carried out.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitMaintenance(uid: string | Pick<Machine, 'metadata'>, wait?: WaitOptions): Promise<Machine> {
    return this._wait('NodePoolHandle.wait_maintenance', { uid }, {}, wait);
  }
}
