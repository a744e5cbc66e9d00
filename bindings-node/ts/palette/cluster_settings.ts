// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { DeploymentType, HostClusterOptions, HostEndpointType, HyperShiftOptions, Location, NamespaceOptions, RbacOptions } from './cluster_options.js';
import type { Reference } from './metadata.js';
import type { OsPatchPolicy } from './policy.js';

/**
 * Whether Palette's own components on a cluster are updated by themselves. Mirrors
 * `v1ClusterUpgradeSettingsEntity.spectroComponents`.
 *
 * Newer servers may send others.
 */
export const ComponentUpgrades = {
  /** They stay as they are. */
  Locked: 'lock',
  /** They are updated. */
  Unlocked: 'unlock',
} as const;
export type ComponentUpgrades = (typeof ComponentUpgrades)[keyof typeof ComponentUpgrades];

/** How a cluster is managed. Mirrors `v1ClusterConfig`. */
export interface ClusterConfig {
  /** A free text about the cluster. */
  meta_attribute: string;
  /** Its role bindings. */
  rbacs: Reference[];
  /** Its namespaces and role bindings. */
  resources: ClusterResources | null;
  /** How long a control-plane node may be unready before it is replaced, e.g. `10m`. */
  control_plane_health_check_timeout: string;
  /** Whether virtual clusters may run on it. */
  host_cluster: HostClusterConfig | null;
  /** Whether nodes of other clusters are lent to it. */
  hybrid: HybridConfig | null;
  /** OpenShift or HyperShift. */
  hyper_shift: HyperShift | null;
  /** Whether Palette leaves it alone. */
  lifecycle: LifecycleConfig | null;
  /** When a node counts as failed. */
  machine_health: MachineHealthConfig | null;
  /** How its machines are kept up to date. */
  machine_management: MachineManagement | null;
  /** The time zone, e.g. `Europe/Berlin`. */
  timezone: string;
  /** Whether worker pools are updated at the same time. */
  update_worker_pools_in_parallel: boolean;
}

/** Where a cluster stands. Mirrors `v1ClusterLocation`. */
export interface ClusterLocation {
  /** The country's code. */
  country_code: string;
  /** The country's name. */
  country_name: string;
  /** The coordinates. */
  coordinates: Coordinates | null;
  /** The region's code. */
  region_code: string;
  /** The region's name. */
  region_name: string;
}

/** Name, labels and annotations of a cluster. Mirrors `v1ObjectMetaInputEntity`. */
export interface ClusterMetadataOptions {
  /** All annotations, among them `description`. An empty map takes them away. */
  annotations?: Record<string, string> | undefined;
  /** All labels; the console shows them as tags. An empty map takes them away. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The namespaces and role bindings of a cluster. Mirrors `v1ClusterResources`. */
export interface ClusterResources {
  /** The namespaces. */
  namespaces: Reference[];
  /** The role bindings. */
  rbacs: Reference[];
}

/** How a cluster is managed. Mirrors `v1ClusterConfigEntity`. */
export interface ClusterSettings {
  /** A free text about the cluster. */
  meta_attribute?: string | undefined;
  /** How long a control-plane node may be unready before it is replaced, e.g. `10m`. */
  control_plane_health_check_timeout?: string | undefined;
  /** Whether virtual clusters may run on it. */
  host_cluster?: HostClusterOptions | undefined;
  /** OpenShift or HyperShift. */
  hyper_shift?: HyperShiftOptions | undefined;
  /** Whether Palette leaves it alone. */
  pause?: boolean | undefined;
  /** Where it stands. */
  location?: Location | undefined;
  /** When the nodes' operating system is patched. */
  os_patch_policy?: OsPatchPolicy | undefined;
  /** Limits of namespaces. */
  namespaces?: Many<NamespaceOptions> | undefined;
  /** The role bindings. */
  rbacs?: Many<RbacOptions> | undefined;
  /** The time zone, e.g. `Europe/Berlin`. */
  timezone?: string | undefined;
  /** Whether worker pools are updated at the same time. */
  update_worker_pools_in_parallel?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Coordinates. Mirrors `v1GeolocationLatlong`. */
export interface Coordinates {
  /** The latitude, in degrees. */
  latitude: number;
  /** The longitude, in degrees. */
  longitude: number;
}

/** Whether virtual clusters may run on a cluster. Mirrors `v1HostClusterConfig`. */
export interface HostClusterConfig {
  /** How they are reached. */
  endpoint: HostClusterEndpoint | null;
  /** The cluster group. */
  cluster_group: Reference | null;
  /** The cluster that it runs on. */
  host_cluster: Reference | null;
  /** Whether they may. */
  is_host_cluster: boolean;
}

/** How virtual clusters are reached. Mirrors `v1HostClusterEndpoint`. */
export interface HostClusterEndpoint {
  /** Where. */
  config: HostClusterEndpointConfig | null;
  /** Through what. */
  kind: HostEndpointType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: HostEndpointType | null;
}

/** Where virtual clusters are reached. Mirrors `v1HostClusterEndpointConfig`. */
export interface HostClusterEndpointConfig {
  /** The ingress. */
  ingress: Ingress | null;
  /** The load balancer. */
  load_balancer: LoadBalancer | null;
}

/** A cluster that lends nodes. Mirrors `v1HybridPoolClusterRef`. */
export interface HybridCluster {
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: string;
  /** The uid. */
  uid: string;
}

/** Whether nodes of other clusters are lent to a cluster. Mirrors `v1HybridClusterConfig`. */
export interface HybridConfig {
  /** The cluster's uid. */
  cluster_uid: string;
  /** Whether they are. */
  is_enabled: boolean;
  /** The clusters that lend it nodes. */
  hybrid_machine_pool_cluster_refs: HybridCluster[];
}

/** OpenShift or HyperShift. Mirrors `v1HyperShiftConfig`. */
export interface HyperShift {
  /** The part. */
  deployment_type: DeploymentType | null;
  /** The cluster that hosts the control plane. */
  host_cluster_uid: string;
}

/** An ingress. Mirrors `v1IngressConfig`. */
export interface Ingress {
  /** The host. */
  host: string;
  /** The port. */
  port: number;
}

/** Whether Palette leaves a cluster alone. Mirrors `v1LifecycleConfig`. */
export interface LifecycleConfig {
  /** Whether it does. */
  is_paused: boolean;
}

/** A load balancer. Mirrors `v1LoadBalancerConfig`. */
export interface LoadBalancer {
  /** The external addresses. */
  external_ips: string[];
  /** The traffic policy. */
  external_traffic_policy: string;
  /** The networks (CIDR) that may reach it. */
  source_ranges: string[];
}

/** When a node counts as failed. Mirrors `v1MachineHealthCheckConfig`. */
export interface MachineHealthConfig {
  /** How many nodes may be unhealthy before none is replaced any more, e.g. `40%`. */
  max_unhealthy: string;
  /** How long a node's network may take, e.g. `10m`. */
  network_ready_timeout: string;
  /** How long a node may be unready, e.g. `10m`. */
  node_ready_timeout: string;
}

/** How machines are kept up to date. Mirrors `v1MachineManagementConfig`. */
export interface MachineManagement {
  /** When the nodes' operating system is patched. */
  os_patch_config: OsPatchConfig | null;
}

/** When the nodes' operating system is patched. Mirrors `v1OsPatchConfig`. */
export interface OsPatchConfig {
  /** Once, after this time. */
  once_after: string | null;
  /** When a node first boots. */
  on_boot: boolean;
  /** Whether nodes boot again if a patch asks for it. */
  reboot_if_required: boolean;
  /** When, in cron's syntax. */
  schedule: string;
}
