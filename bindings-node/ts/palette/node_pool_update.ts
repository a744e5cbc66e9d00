// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Architecture, NodePoolNetworkOptions, SkipKubernetesUpgrade, TaintOptions, UpdateStrategyTypeName } from './node_pool.js';

/** The settings to change in a node pool. Omitted settings keep their values. */
export interface NodePoolUpdate {
  /** The number of nodes. A minimum and a maximum that both equal the old size follow it. */
  size?: number | undefined;
  /** Minimum number of nodes when autoscaling. */
  min_size?: number | undefined;
  /** Maximum number of nodes when autoscaling. 0 turns autoscaling off. */
  max_size?: number | undefined;
  /** Whether control plane nodes also run workloads. */
  workers_on_control_plane?: boolean | undefined;
  /** Minimum number of CPU cores for each machine. Replaces the pool's nodes. */
  min_cpu?: number | undefined;
  /** Minimum memory for each machine, in MiB. Replaces the pool's nodes. */
  min_memory_mib?: number | undefined;
  /** Minimum disk size for each machine, in GiB. Replaces the pool's nodes. */
  min_disk_gib?: number | undefined;
  /** The MAAS resource pool to allocate machines from. Replaces the pool's nodes. */
  resource_pool?: string | undefined;
  /** The complete list of MAAS availability zones. Replaces the pool's nodes. */
  zones?: Many<string> | undefined;
  /** The complete list of MAAS tags that each machine must have. Replaces the pool's nodes. */
  tags?: Many<string> | undefined;
  /** The CPU architecture of the machines. Replaces the pool's nodes. */
  architecture?: Architecture | undefined;
  /** Whether the nodes are LXD virtual machines. Replaces the pool's nodes. */
  use_lxd_vm?: boolean | undefined;
  /** The network settings, for nodes with static IP addresses. Replaces the pool's nodes. */
  network?: NodePoolNetworkOptions | undefined;
  /** The rolling update strategy: `expand_first`, `contract_first` or `custom`. */
  update_strategy?: UpdateStrategyTypeName | undefined;
  /** Maximum number or percentage of extra nodes during an update. Custom strategy only. */
  max_surge?: string | undefined;
  /** Maximum number or percentage of unavailable nodes during an update. Custom strategy only. */
  max_unavailable?: string | undefined;
  /** How long a new node must be ready before the next node is replaced, in seconds. Worker pools only. */
  node_repave_interval?: number | undefined;
  /** Whether a worker pool skips Kubernetes upgrades. Disabling it replaces nodes that have skipped one. */
  skip_kubernetes_upgrade?: SkipKubernetesUpgrade | undefined;
  /** The complete list of Kubernetes taints. An empty list removes all taints. */
  taints?: Many<TaintOptions> | undefined;
  /** The complete set of Kubernetes labels. An empty set removes all labels. */
  node_labels?: Record<string, string> | undefined;
  /** The complete set of Kubernetes annotations. */
  node_annotations?: Record<string, string> | undefined;
  /** The complete set of tags for the pool's cloud resources. */
  resource_tags?: Record<string, string> | undefined;
  /** YAML that overrides kubeadm settings, or an empty string for none. Replaces the pool's nodes. */
  kubeadm_configuration?: string | undefined;
  /** YAML that overrides Cluster API settings, or an empty string for none. Replaces the pool's nodes. */
  cluster_api_configuration?: string | undefined;
  /** YAML that overrides the machine health check, or an empty string for none. Replaces the pool's nodes. */
  health_check_configuration?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
