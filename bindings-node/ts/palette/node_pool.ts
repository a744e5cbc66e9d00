// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, type WaitOptions, definite } from '../calls.js';
import type { IpRange, NameServers } from './ip_pool.js';
import type { Machine, MachineFilter } from './machine.js';
import type { Reference } from './metadata.js';

/**
 * A CPU architecture. Mirrors `v1ArchType`.
 *
 * A newer server may return other values.
 */
export const Architecture = {
  /** The 64-bit x86 architecture. */
  Amd64: 'amd64',
  /** The 64-bit ARM architecture. */
  Arm64: 'arm64',
} as const;
export type Architecture = (typeof Architecture)[keyof typeof Architecture];

/**
 * Whether a worker pool skips Kubernetes upgrades. Mirrors `skipK8sUpgrade`.
 *
 * A newer server may return other values.
 */
export const SkipKubernetesUpgrade = {
  /** The pool keeps its current Kubernetes version. */
  Enabled: 'enabled',
  /** The pool is upgraded together with the control plane. */
  Disabled: 'disabled',
} as const;
export type SkipKubernetesUpgrade = (typeof SkipKubernetesUpgrade)[keyof typeof SkipKubernetesUpgrade];

/**
 * The effect of a Kubernetes taint. Mirrors `v1Taint.effect`.
 *
 * A newer server may return other values.
 */
export const TaintEffect = {
  /** New pods are not scheduled on the node unless they tolerate the taint. */
  NoSchedule: 'NoSchedule',
  /** The scheduler avoids the node for pods that do not tolerate the taint. */
  PreferNoSchedule: 'PreferNoSchedule',
  /** Pods that do not tolerate the taint are evicted and are not scheduled on the node. */
  NoExecute: 'NoExecute',
} as const;
export type TaintEffect = (typeof TaintEffect)[keyof typeof TaintEffect];

/**
 * The rolling update strategy of a node pool. Mirrors `v1UpdateStrategy.type`.
 *
 * A newer server may return other values.
 */
export const UpdateStrategyType = {
  /** Expand First: adds a new node before removing an old one. Requires a spare machine. */
  ExpandFirst: 'RollingUpdateScaleOut',
  /** Contract First: removes an old node before adding a new one. */
  ContractFirst: 'RollingUpdateScaleIn',
  /** A custom strategy that uses `max_surge` and `max_unavailable`. */
  Custom: 'OverrideScaling',
} as const;
export type UpdateStrategyType = (typeof UpdateStrategyType)[keyof typeof UpdateStrategyType];

/** A `UpdateStrategyType` as an argument: either its display name or its name in the API. */
export type UpdateStrategyTypeName =
  | UpdateStrategyType
  | 'expand_first'
  | 'contract_first'
  | 'custom';

/** The minimum CPU, memory and disk that a machine must have. Mirrors `v1MaasInstanceType`. */
export interface InstanceType {
  /** Minimum number of CPU cores in each machine. */
  min_cpu: number | null;
  /** Minimum memory of each machine, in MiB. */
  min_memory_mib: number | null;
  /** Minimum disk size of each machine, in GiB. */
  min_disk_gib: number | null;
}

/** The address ranges and network settings for the nodes of a pool. Mirrors `v1IPPool`. */
export interface NetworkAddresses {
  /** The IP address of the network's default gateway. */
  gateway: string;
  /** The DNS servers for the nodes. */
  nameserver: NameServers | null;
  /** The IP address ranges of the pool's network. */
  pools: IpRange[];
  /** The network prefix length, such as 24. */
  prefix: number;
  /** The UID of the IP pool. */
  uid: string;
}

/**
 * The current configuration of a node pool: a group of nodes with the same role and machine requirements. Mirrors
 * `v1MaasMachinePoolConfig`.
 */
export interface NodePool {
  /** The name of the node pool. Unique within the cluster. */
  name: string;
  /** The desired number of nodes in the pool. */
  size: number;
  /** Minimum number of nodes when autoscaling. */
  min_size: number | null;
  /** Maximum number of nodes when autoscaling. */
  max_size: number | null;
  /** Whether this is the control plane pool. */
  is_control_plane: boolean;
  /** Whether control plane nodes also run workloads. */
  workers_on_control_plane: boolean;
  /** The labels of the pool itself (not of its nodes), such as `control-plane` or `worker`. */
  labels: string[];
  /** The minimum CPU, memory and disk for each machine. */
  instance_type: InstanceType;
  /** The MAAS resource pool to allocate machines from. */
  resource_pool: string;
  /** The MAAS availability zones to allocate machines from. */
  azs: string[];
  /** The MAAS tags that each machine must have. All must match. */
  tags: string[];
  /** Whether the nodes are LXD virtual machines. */
  use_lxd_vm: boolean;
  /** The network settings, for nodes with static IP addresses. */
  network: NodePoolNetwork | null;
  /** The pool's rolling update strategy. */
  update_strategy: UpdateStrategy | null;
  /** How long a new node must be ready before the next node is replaced, in seconds. */
  node_repave_interval: number | null;
  /** Whether the pool skips Kubernetes upgrades. */
  skip_kubernetes_upgrade: SkipKubernetesUpgrade | null;
  /** The Kubernetes taints to apply to the nodes. */
  taints: Taint[];
  /** The Kubernetes labels to apply to the nodes. */
  additional_labels: Record<string, string>;
  /** The Kubernetes annotations to apply to the nodes. */
  additional_annotations: Record<string, string>;
  /** Additional tags for the pool's cloud resources. */
  additional_tags: Record<string, string>;
  /** The properties of the pool's machines, such as the CPU architecture. */
  machine_pool_properties: NodePoolProperties | null;
  /** YAML that overrides the kubeadm settings of the Kubernetes pack. */
  override_kubeadm_configuration: string | null;
  /** YAML that overrides Cluster API settings. */
  cluster_api_configuration: string | null;
  /** YAML that overrides the machine health check settings. */
  health_check_configuration: string | null;
}

/** The network settings of a node pool with static IP addresses. Mirrors `v1MaasNetworkConfig`. */
export interface NodePoolNetwork {
  /** The name of the network that the pool's nodes use. */
  network_name: string;
  /** The IP pool that provides the addresses. */
  parent_pool_ref: Reference | null;
  /** Whether nodes get static IP addresses. */
  static_ip: boolean;
  /** The IP address ranges and network settings for the pool's nodes. */
  ip_pool: NetworkAddresses | null;
}

/** The network settings of a node pool with static IP addresses. Mirrors `v1MaasNetworkConfigEntity`. */
export interface NodePoolNetworkOptions {
  /** The name of the network that the pool's nodes use. */
  name: string;
  /** The UID of the gateway's IP pool that provides the addresses. */
  ip_pool_uid?: string | undefined;
  /** Whether nodes get static IP addresses. */
  static_ip?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The desired configuration of a node pool.
 *
 * Create the options for a control plane pool or a worker pool, and then add machine requirements and an update
 * strategy.
 *
 * Mirrors `v1MaasMachinePoolConfigEntity`.
 */
export interface NodePoolOptions {
  /** The name of the node pool. Unique within the cluster. */
  name: string;
  /** The number of nodes in the pool. Required. */
  size?: number | undefined;
  /** Minimum number of nodes when autoscaling. */
  min_size?: number | undefined;
  /** Maximum number of nodes when autoscaling. */
  max_size?: number | undefined;
  /** Whether this is the control plane pool. */
  control_plane?: boolean | undefined;
  /** Whether control plane nodes also run workloads. Ignored for worker pools. */
  workers_on_control_plane?: boolean | undefined;
  /** The labels of the pool itself (not of its nodes). Default: `control-plane` or `worker`. */
  labels?: Many<string> | undefined;
  /** Minimum number of CPU cores for each machine. */
  min_cpu?: number | undefined;
  /** Minimum memory for each machine, in MiB. */
  min_memory_mib?: number | undefined;
  /** Minimum disk size for each machine, in GiB. */
  min_disk_gib?: number | undefined;
  /** The MAAS resource pool to allocate machines from. An empty string means any resource pool. */
  resource_pool: string;
  /** The MAAS availability zones to allocate machines from. */
  zones?: Many<string> | undefined;
  /** The MAAS tags that each machine must have. All must match. */
  tags?: Many<string> | undefined;
  /** Whether the nodes are LXD virtual machines. */
  use_lxd_vm?: boolean | undefined;
  /** The network settings, for nodes with static IP addresses. */
  network?: NodePoolNetworkOptions | undefined;
  /** The rolling update strategy, such as `expand_first` or `contract_first`. Default: Expand First. */
  update_strategy?: UpdateStrategyTypeName | undefined;
  /** Maximum number or percentage of extra nodes during an update. `Custom` strategy only. */
  max_surge?: string | undefined;
  /** Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only. */
  max_unavailable?: string | undefined;
  /** How long a new node must be ready before the next node is replaced, in seconds. Worker pools only. */
  node_repave_interval?: number | undefined;
  /** Whether the pool skips Kubernetes upgrades. Worker pools only. */
  skip_kubernetes_upgrade?: SkipKubernetesUpgrade | undefined;
  /** The Kubernetes taints to apply to the nodes. */
  taints?: Many<TaintOptions> | undefined;
  /** The Kubernetes labels to apply to the nodes. */
  node_labels?: Record<string, string> | undefined;
  /** The Kubernetes annotations to apply to the nodes. Support on MAAS depends on the Palette version. */
  node_annotations?: Record<string, string> | undefined;
  /** Additional tags for the pool's cloud resources. */
  resource_tags?: Record<string, string> | undefined;
  /** The CPU architecture of the machines. Default: `amd64`. */
  architecture?: Architecture | undefined;
  /**
   * YAML that overrides the kubeadm settings of the Kubernetes pack. Worker pools only. Support on MAAS depends on
   * the Palette version.
   */
  kubeadm_configuration?: string | undefined;
  /** YAML that overrides Cluster API settings. Requires a recent Palette version. */
  cluster_api_configuration?: string | undefined;
  /** YAML that overrides the machine health check settings. Requires a recent Palette version. */
  health_check_configuration?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Properties of a pool's machines. Mirrors `v1MachinePoolProperties`. */
export interface NodePoolProperties {
  /** The CPU architecture of the machines. */
  arch_type: Architecture | null;
}

/** A Kubernetes node taint. Mirrors `v1Taint`. */
export interface Taint {
  /** The key of the taint. */
  key: string;
  /** The value of the taint. */
  value: string;
  /** The effect of the taint on pods that do not tolerate it. */
  effect: TaintEffect | null;
  /** When the taint was added. */
  time_added: string | null;
}

/** A Kubernetes node taint. Mirrors `v1Taint`. */
export interface TaintOptions {
  /** The key of the taint. */
  key: string;
  /** The value of the taint. */
  value?: string | undefined;
  /** The effect of the taint on pods that do not tolerate it. */
  effect?: TaintEffect | undefined;
  /** When the taint was added. */
  time_added?: string | Date | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The rolling update strategy of a node pool, with its limits. Mirrors `v1UpdateStrategy`. */
export interface UpdateStrategy {
  /** The rolling update strategy: Expand First, Contract First or custom. */
  kind: UpdateStrategyType | null;
  /** Maximum number or percentage of extra nodes during an update. `Custom` strategy only. */
  max_surge: string | null;
  /** Maximum number or percentage of unavailable nodes during an update. `Custom` strategy only. */
  max_unavailable: string | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: UpdateStrategyType | null;
}

/**
 * Operates on one node pool, identified by its cluster and its name.
 *
 * Pass the cluster, its name or its UID, or the UID of its cloud configuration. Use the handle to resize, update
 * or delete the pool, and to list, cordon or delete its machines.
 */
export class NodePoolHandle extends Calls {
  /** The cloud config uid. */
  declare readonly cloud_config_uid: string;
  /** The pool. */
  declare readonly pool: string;

  /** Alias of `cloud_config_uid`. */
  get cloudConfigUid(): string {
    return this.cloud_config_uid;
  }

  /**
   * Gets the node pool. It is read from the cloud configuration, because the API has no endpoint for a single pool.
   *
   * @throws `NOT_FOUND` if the cluster has no such pool.
   */
  async get(call?: CallOptions): Promise<NodePool> {
    return this._value('NodePoolHandle.get', {}, {}, call);
  }

  /**
   * Updates the node pool. The settings that you omit keep their values. A change to the machines' requirements
   * replaces the pool's nodes.
   *
   * Calls `PUT /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
   *
   * @throws `STATE_CONFLICT` while the cluster is being provisioned.
   */
  async update(options: AnyCase<NodePoolOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.update', {}, options, call);
  }

  /**
   * Deletes the node pool and releases its machines. The control plane pool cannot be deleted.
   *
   * Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}`.
   *
   * @throws `NOT_FOUND` if there is no such node pool.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.delete', {}, {}, call);
  }

  /**
   * Scales the node pool to `size` nodes without changing other settings. A minimum and a maximum that both equal
   * the old size follow it. Returns before the nodes change; wait with `ClusterHandle.waitNodes`.
   *
   * @throws The same errors as `NodePoolHandle.get` and `NodePoolHandle.update`.
   */
  async resize(size: number, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.resize', { size }, {}, call);
  }

  /**
   * Lists the machines in the node pool, one page at a time.
   *
   * Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  machines(filter?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Pages<Machine> {
    return this._pages('NodePoolHandle.machines', {}, () => definite(filter), call);
  }

  /**
   * Gets a machine in the node pool.
   *
   * Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
   *
   * @throws `NOT_FOUND` if the machine does not exist.
   */
  async machine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<Machine> {
    return this._value('NodePoolHandle.machine', { uid }, {}, call);
  }

  /**
   * Deletes one machine from the node pool. The pool size does not change, so Palette replaces the machine unless
   * you scale the pool down first.
   *
   * Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async deleteMachine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.delete_machine', { uid }, {}, call);
  }

  /** Cordons a machine, which also drains its pods. Use `NodePoolHandle.waitMaintenance` to wait for the result. */
  async cordonMachine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.cordon_machine', { uid }, {}, call);
  }

  /**
   * Uncordons a machine so that pods can be scheduled on it again. Use `NodePoolHandle.waitMaintenance` to wait for
   * the result.
   */
  async uncordonMachine(uid: string | Pick<Machine, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('NodePoolHandle.uncordon_machine', { uid }, {}, call);
  }

  /**
   * Waits until a cordon or uncordon operation has finished. This does not wait for evicted pods to start on other
   * nodes. See `NodePoolHandle.cordonMachine` and `NodePoolHandle.uncordonMachine`.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitMaintenance(uid: string | Pick<Machine, 'metadata'>, wait?: WaitOptions): Promise<Machine> {
    return this._wait('NodePoolHandle.wait_maintenance', { uid }, {}, wait);
  }
}
