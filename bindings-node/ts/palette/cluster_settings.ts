// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { DeploymentType, HostClusterOptions, HostEndpointType, HyperShiftOptions, Location, NamespaceOptions, RbacOptions } from './cluster_options.js';
import type { Reference } from './metadata.js';
import type { OsPatchPolicy } from './policy.js';

/**
 * Whether Palette's own components on a cluster are upgraded automatically. Mirrors
 * `v1ClusterUpgradeSettingsEntity.spectroComponents`.
 *
 * A newer server may return other values.
 */
export const ComponentUpgrades = {
  /** Automatic upgrades of Palette's components are paused. */
  Locked: 'lock',
  /** Automatic upgrades of Palette's components are enabled. */
  Unlocked: 'unlock',
} as const;
export type ComponentUpgrades = (typeof ComponentUpgrades)[keyof typeof ComponentUpgrades];

/**
 * The management settings of a cluster, such as OS patching, time zone and role bindings. Mirrors
 * `v1ClusterConfig`.
 */
export interface ClusterConfig {
  /** Free-form text to store with the cluster. */
  meta_attribute: string;
  /** References to the cluster's role bindings. */
  rbacs: Reference[];
  /** References to the cluster's namespaces and role bindings. */
  resources: ClusterResources | null;
  /** How long a control plane node can be `NotReady` before it is replaced, such as `10m`. */
  control_plane_health_check_timeout: string;
  /** The settings for hosting virtual clusters on this cluster. */
  host_cluster: HostClusterConfig | null;
  /** The settings for hybrid node pools, whose nodes are provided by other clusters. */
  hybrid: HybridConfig | null;
  /** The cluster's OpenShift or HyperShift settings. */
  hyper_shift: HyperShift | null;
  /** Shows whether Palette's management of the cluster is paused. */
  lifecycle: LifecycleConfig | null;
  /** The machine health check settings, which decide when a node is unhealthy. */
  machine_health: MachineHealthConfig | null;
  /** The OS patching settings for the cluster's machines. */
  machine_management: MachineManagement | null;
  /** The time zone, such as `Europe/Berlin`. */
  timezone: string;
  /** Whether worker pools are updated in parallel. */
  update_worker_pools_in_parallel: boolean;
}

/** The geographic location of a cluster. Mirrors `v1ClusterLocation`. */
export interface ClusterLocation {
  /** The code of the country where the cluster is located. */
  country_code: string;
  /** The name of the country where the cluster is located. */
  country_name: string;
  /** The cluster's latitude and longitude. */
  coordinates: Coordinates | null;
  /** The code of the geographic region where the cluster is located. */
  region_code: string;
  /** The name of the geographic region where the cluster is located. */
  region_name: string;
}

/** The name, labels and annotations of a cluster. Mirrors `v1ObjectMetaInputEntity`. */
export interface ClusterMetadataOptions {
  /** The complete set of annotations, including `description`. An empty map removes all annotations. */
  annotations?: Record<string, string> | undefined;
  /** The complete set of labels, which the Palette console shows as tags. An empty map removes all labels. */
  labels?: Record<string, string> | undefined;
  /** The name of the cluster. */
  name: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The namespaces and role bindings of a cluster. Mirrors `v1ClusterResources`. */
export interface ClusterResources {
  /** References to the cluster's namespaces. */
  namespaces: Reference[];
  /** References to the cluster's role bindings. */
  rbacs: Reference[];
}

/**
 * The management settings of a cluster, such as OS patching, time zone and role bindings. Mirrors
 * `v1ClusterConfigEntity`.
 */
export interface ClusterSettings {
  /** Free-form text to store with the cluster. */
  meta_attribute?: string | undefined;
  /** How long a control plane node can be `NotReady` before it is replaced, such as `10m`. */
  control_plane_health_check_timeout?: string | undefined;
  /** The settings for hosting virtual clusters on this cluster. */
  host_cluster?: HostClusterOptions | undefined;
  /** The cluster's OpenShift or HyperShift settings. */
  hyper_shift?: HyperShiftOptions | undefined;
  /** Whether Palette's management of the cluster is paused. */
  pause?: boolean | undefined;
  /** The geographic location of the cluster. */
  location?: Location | undefined;
  /** The OS patching schedule for the nodes. */
  os_patch_policy?: OsPatchPolicy | undefined;
  /** The resource quotas for the cluster's namespaces. */
  namespaces?: Many<NamespaceOptions> | undefined;
  /** The cluster's Kubernetes role bindings. */
  rbacs?: Many<RbacOptions> | undefined;
  /** The time zone, such as `Europe/Berlin`. */
  timezone?: string | undefined;
  /** Whether worker pools are updated in parallel. */
  update_worker_pools_in_parallel?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A geographic position, as latitude and longitude. Mirrors `v1GeolocationLatlong`. */
export interface Coordinates {
  /** The latitude of the cluster's location, in degrees. */
  latitude: number;
  /** The longitude of the cluster's location, in degrees. */
  longitude: number;
}

/** The settings for hosting virtual clusters on a cluster. Mirrors `v1HostClusterConfig`. */
export interface HostClusterConfig {
  /** How virtual clusters are exposed: through an ingress or a load balancer. */
  endpoint: HostClusterEndpoint | null;
  /** The cluster group that the cluster belongs to. */
  cluster_group: Reference | null;
  /** The host cluster, if this is a virtual cluster. */
  host_cluster: Reference | null;
  /** Whether the cluster can host virtual clusters. */
  is_host_cluster: boolean;
}

/** The endpoint that exposes virtual clusters. Mirrors `v1HostClusterEndpoint`. */
export interface HostClusterEndpoint {
  /** The ingress or load balancer settings. */
  config: HostClusterEndpointConfig | null;
  /** The endpoint type: ingress or load balancer. */
  kind: HostEndpointType | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: HostEndpointType | null;
}

/** The ingress or load balancer settings that expose virtual clusters. Mirrors `v1HostClusterEndpointConfig`. */
export interface HostClusterEndpointConfig {
  /** The settings of the ingress that exposes virtual clusters. */
  ingress: Ingress | null;
  /** The settings of the load balancer that exposes virtual clusters. */
  load_balancer: LoadBalancer | null;
}

/** A cluster that provides a hybrid node pool. Mirrors `v1HybridPoolClusterRef`. */
export interface HybridCluster {
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The UID of the cluster. */
  uid: string;
}

/** The settings for hybrid node pools, whose nodes are provided by other clusters. Mirrors `v1HybridClusterConfig`. */
export interface HybridConfig {
  /** The UID of the cluster. */
  cluster_uid: string;
  /** Whether hybrid node pools are enabled. */
  is_enabled: boolean;
  /** The clusters that provide the hybrid node pools. */
  hybrid_machine_pool_cluster_refs: HybridCluster[];
}

/** The OpenShift or HyperShift settings of a cluster. Mirrors `v1HyperShiftConfig`. */
export interface HyperShift {
  /** The cluster's role: a HyperShift host or a hosted OpenShift cluster. */
  deployment_type: DeploymentType | null;
  /** The UID of the cluster that hosts the control plane. */
  host_cluster_uid: string;
}

/** An ingress that exposes virtual clusters. Mirrors `v1IngressConfig`. */
export interface Ingress {
  /** The hostname of the ingress that exposes virtual clusters. */
  host: string;
  /** The port of the ingress that exposes virtual clusters. */
  port: number;
}

/** The pause setting of a cluster. Mirrors `v1LifecycleConfig`. */
export interface LifecycleConfig {
  /** Whether Palette's management of the cluster is paused. */
  is_paused: boolean;
}

/** A load balancer that exposes virtual clusters. Mirrors `v1LoadBalancerConfig`. */
export interface LoadBalancer {
  /** The external IP addresses of the load balancer. */
  external_ips: string[];
  /** The external traffic policy of the load balancer. */
  external_traffic_policy: string;
  /** The source CIDRs that are allowed to reach the load balancer. */
  source_ranges: string[];
}

/** The machine health check settings, which decide when a node is unhealthy. Mirrors `v1MachineHealthCheckConfig`. */
export interface MachineHealthConfig {
  /** Maximum number or percentage of unhealthy nodes, such as `40%`. Above this limit, no nodes are replaced. */
  max_unhealthy: string;
  /** How long a node's network can be unavailable before the node is unhealthy, such as `10m`. */
  network_ready_timeout: string;
  /** How long a node can be `NotReady` before it is unhealthy, such as `10m`. */
  node_ready_timeout: string;
}

/** The OS patching settings for a cluster's machines. Mirrors `v1MachineManagementConfig`. */
export interface MachineManagement {
  /** The OS patching schedule for the nodes. */
  os_patch_config: OsPatchConfig | null;
}

/** The OS patching schedule for the nodes. Mirrors `v1OsPatchConfig`. */
export interface OsPatchConfig {
  /** The time after which to run a one-time patch. */
  once_after: string | null;
  /** Whether to patch a node when it first boots. */
  on_boot: boolean;
  /** Whether to reboot a node if a patch requires it. */
  reboot_if_required: boolean;
  /** The schedule, as a cron expression. */
  schedule: string;
}
