// Made by `make generate` from the definitions in palette-client.

import type { AddOnService, ApiEndpoint, ApplyStatus, ClusterState, LoadBalancerService, PackStatus, RepaveSummary, Upgrade } from './cluster.js';
import type { PendingNotifications } from './gateway.js';
import type { Health } from './health.js';
import type { Condition, Metadata, Reference } from './metadata.js';
import type { Architecture } from './node_pool.js';
import type { Pack } from './pack.js';

/**
 * How far something follows FIPS. Mirrors `v1ClusterFipsMode`.
 *
 * Newer servers may send others.
 */
export const FipsMode = {
  /** In every part. */
  Full: 'full',
  /** Not at all. */
  None: 'none',
  /** In some parts. */
  Partial: 'partial',
  /** Not known. */
  Unknown: 'unknown',
} as const;
export type FipsMode = (typeof FipsMode)[keyof typeof FipsMode];

/** Cloud and node pools of a cluster. Mirrors `v1CloudConfigMeta`. */
export interface CloudConfigSummary {
  /** The cloud configuration's uid. */
  uid: string;
  /** The cloud. */
  cloud_type: string;
  /** The node pools. */
  node_pools: NodePoolSummary[];
  /** The node pools that other clusters lend. */
  hybrid_node_pools: NodePoolSummary[];
}

/** What the cloud costs. Mirrors `v1CloudCost`. */
export interface CloudCost {
  /** Machines, per hour. */
  compute: number;
  /** Disks, per hour. */
  storage: number;
  /** All together, per hour. */
  total: number;
}

/** Where a listed cluster stands. Mirrors `v1ClusterMetaSpecLocation`. */
export interface ClusterCoordinates {
  /** Latitude and longitude, in degrees. */
  coordinates: number[];
  /** The country's code. */
  country_code: string;
  /** The country's name. */
  country_name: string;
  /** The region's code. */
  region_code: string;
  /** The region's name. */
  region_name: string;
}

/** Whether a cluster follows FIPS. Mirrors `v1ClusterFips`. */
export interface ClusterFips {
  /** The mode. */
  mode: FipsMode | null;
}

/** How far the import of a cluster is. Mirrors `v1ClusterImport`. */
export interface ClusterImport {
  /** The command or the address that imports it. */
  import_link: string;
  /** Whether it existed before Palette. */
  is_brownfield: boolean;
  /** Where it is; a free word. */
  state: string;
}

/** What a cluster uses. Mirrors `v1SpectroClusterMetrics`. */
export interface ClusterMetrics {
  /** CPU. */
  cpu: ResourceMetrics | null;
  /** Memory. */
  memory: ResourceMetrics | null;
}

/** A cluster at a glance. Mirrors `v1SpectroClusterUidSummary`. */
export interface ClusterOverview {
  /** Name, uid, labels. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterOverviewSpec;
  /** How it is. */
  status: ClusterOverviewStatus;
  /** The same as `status.state`. It is not enumerable. */
  readonly state: ClusterState | null;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a cluster consists of. Mirrors the `spec` of `v1SpectroClusterUidSummary`. */
export interface ClusterOverviewSpec {
  /** Cloud and node pools. */
  cloud_config: CloudConfigSummary | null;
  /** The cloud account. */
  cloud_account: Reference | null;
  /** The attached profiles. */
  profiles: ProfileSummary[];
  /** The architectures of its nodes. */
  architectures: Architecture[];
  /** The infrastructure's profile. */
  profile: ProfileSummary | null;
}

/** How a cluster is, with its health. Mirrors `v1SpectroClusterUidStatusSummary`. */
export interface ClusterOverviewStatus {
  /** Where it is. */
  state: ClusterState | null;
  /** How it feels; absent while it is being provisioned. */
  health: Health | null;
  /** Versions and kubeconfigs. */
  kube_meta: KubeMeta | null;
  /** The steps of its provisioning. */
  conditions: Condition[];
  /** The state of each pack. */
  packs: PackStatus[];
  /** Where its API server is. */
  api_endpoints: ApiEndpoint[];
  /** Whether an update waits for approval. */
  notifications: PendingNotifications | null;
  /** When its creation was aborted. */
  abort_timestamp: string | null;
  /** Services of its add-ons. */
  add_on_services: AddOnService[];
  /** How far its import is. */
  import_status: ClusterImport | null;
  /** What it has cost. */
  cost: ResourceCost | null;
  /** Whether it follows FIPS. */
  fips: ClusterFips | null;
  /** What it costs per hour. */
  hourly_rate: ResourceCost | null;
  /** Where it stands. */
  location: ClusterCoordinates | null;
  /** What it uses. */
  metrics: ClusterMetrics | null;
  /** Addresses of its services. */
  services: LoadBalancerService[];
  /** Whether a change of profiles waits to be carried out. */
  spc_apply: ApplyStatus | null;
  /** Past upgrades. */
  upgrades: Upgrade[];
  /** Virtual clusters on it, or the cluster that it runs on. */
  virtual_clusters: VirtualClusters | null;
  /** The workspaces that it belongs to. */
  workspaces: Reference[];
}

/** Settings of a listed cluster. Mirrors `v1ClusterConfigResponse`. */
export interface ClusterSettingsSummary {
  /** The cluster group that it belongs to. */
  host_cluster: HostClusterSummary | null;
  /** The time zone, e.g. `Europe/Berlin`. */
  timezone: string;
}

/** A cluster in a list. Mirrors `v1SpectroClusterSummary`. */
export interface ClusterSummary {
  /** Name, uid, labels. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterSummarySpec;
  /** How it is. */
  status: ClusterSummaryStatus;
  /** The same as `status.state`. It is not enumerable. */
  readonly state: ClusterState | null;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a listed cluster consists of. Mirrors the `specSummary` of `v1SpectroClusterSummary`. */
export interface ClusterSummarySpec {
  /** Cloud and node pools. */
  cloud_config: CloudConfigSummary | null;
  /** The cloud account. */
  cloud_account_meta: Reference | null;
  /** The project. */
  project_meta: Reference | null;
  /** The attached profiles. */
  profiles: ProfileSummary[];
  /** The architectures of its nodes. */
  architectures: Architecture[];
  /** Settings. */
  settings: ClusterSettingsSummary | null;
  /** The infrastructure's profile. */
  profile: ProfileSummary | null;
}

/** How a listed cluster is. Mirrors the `status` of `v1SpectroClusterSummary`. */
export interface ClusterSummaryStatus {
  /** Where it is. */
  state: ClusterState | null;
  /** How it feels. */
  health: Health | null;
  /** Whether a repave waits for approval. */
  repave: RepaveSummary | null;
  /** Whether an update waits for approval. */
  notifications: PendingNotifications | null;
  /** How far its import is. */
  import_status: ClusterImport | null;
  /** What it has cost. */
  cost: ResourceCost | null;
  /** Whether it follows FIPS. */
  fips: ClusterFips | null;
  /** What it costs per hour. */
  hourly_rate: ResourceCost | null;
  /** Where it stands. */
  location: ClusterCoordinates | null;
  /** What it uses. */
  metrics: ClusterMetrics | null;
  /** Virtual clusters on it, or the cluster that it runs on. */
  virtual_clusters: VirtualClusters | null;
}

/** The cluster group of a listed cluster. Mirrors `v1HostClusterConfigResponse`. */
export interface HostClusterSummary {
  /** The cluster group. */
  cluster_group: Reference | null;
}

/** Versions and kubeconfigs. Mirrors `v1KubeMeta`. */
export interface KubeMeta {
  /** The version of Kubernetes. */
  kubernetes_version: string;
  /** Whether the administrator's kubeconfig can be read. */
  has_kube_config: boolean;
  /** Whether the users' kubeconfig can be read. */
  has_kube_config_client: boolean;
  /** Whether there is a manifest. */
  has_manifest: boolean;
}

/** Whether a virtual cluster is paused. Mirrors `v1LifecycleStatus`. */
export interface LifecycleStatus {
  /** A sentence. */
  message: string;
  /** Where it is: `Pausing`, `Paused`, `Resuming`, `Running` or `Error`. */
  state: string;
}

/** A node pool at a glance. Mirrors `v1MachinePoolMeta`. */
export interface NodePoolSummary {
  /** Whether its nodes are the control plane. */
  is_control_plane: boolean;
  /** The nodes that it is to have. */
  size: number;
  /** The healthy ones. */
  healthy: number;
  /** Those in maintenance. */
  maintenance_mode: number;
  /** The pool's labels. */
  labels: string[];
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: string;
  /** The profile of its nodes, if it has one of its own. */
  infra_profile: ProfileSummary | null;
}

/** A profile of a cluster at a glance. Mirrors `v1ClusterProfileTemplateMeta`. */
export interface ProfileSummary {
  /** The uid. */
  uid: string;
  /** The name. */
  name: string;
  /** What it is for. */
  kind: string;
  /** Counts the changes. */
  version: number;
  /** The packs. */
  packs: Pack[];
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: string;
  /** Whom it belongs to. */
  scope: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** What something costs. Mirrors `v1ResourceCost`. */
export interface ResourceCost {
  /** What the cloud costs. */
  cloud: CloudCost | null;
  /** All together, per hour. */
  total: number;
}

/** What is used of one resource. Mirrors `v1ComputeMetrics`. */
export interface ResourceMetrics {
  /** When it was last measured. */
  last_updated_time: string | null;
  /** The limit. */
  limit: number;
  /** What is asked for. */
  request: number;
  /** What there is. */
  total: number;
  /** The unit. */
  unit: string;
  /** What is used. */
  usage: number;
}

/** Virtual clusters on a cluster, or the cluster that a virtual one runs on. Mirrors `v1Virtual`. */
export interface VirtualClusters {
  /** The applications. */
  app_deployments: Reference[];
  /** The cluster group. */
  cluster_group: Reference | null;
  /** The cluster that it runs on. */
  host_cluster: Reference | null;
  /** Whether it is paused. */
  lifecycle_status: LifecycleStatus | null;
  /** Where it is; a free word. */
  state: string;
  /** The virtual clusters. */
  virtual_clusters: Reference[];
}
