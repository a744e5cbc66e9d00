// Made by `make generate` from the definitions in palette-client.

import type { AddOnService, ApiEndpoint, ApplyStatus, ClusterState, LoadBalancerService, PackStatus, RepaveSummary, Upgrade } from './cluster.js';
import type { PendingNotifications } from './gateway.js';
import type { Health } from './health.js';
import type { Condition, Metadata, Reference } from './metadata.js';
import type { Architecture } from './node_pool.js';
import type { Pack } from './pack.js';

/**
 * A level of FIPS compliance. Mirrors `v1ClusterFipsMode`.
 *
 * A newer server may return other values.
 */
export const FipsMode = {
  /** All components are FIPS-compliant. */
  Full: 'full',
  /** No components are FIPS-compliant. */
  None: 'none',
  /** Some components are FIPS-compliant. */
  Partial: 'partial',
  /** The FIPS compliance is unknown. */
  Unknown: 'unknown',
} as const;
export type FipsMode = (typeof FipsMode)[keyof typeof FipsMode];

/** A summary of a cluster's cloud configuration and node pools. Mirrors `v1CloudConfigMeta`. */
export interface CloudConfigSummary {
  /** The UID of the cloud configuration. */
  uid: string;
  /** The cloud type, such as `maas`. */
  cloud_type: string;
  /** The node pools of the cluster. */
  node_pools: NodePoolSummary[];
  /** The hybrid node pools, whose nodes are provided by other clusters. */
  hybrid_node_pools: NodePoolSummary[];
}

/** A cloud infrastructure cost, split into compute and storage. Mirrors `v1CloudCost`. */
export interface CloudCost {
  /** The cluster's compute cost per hour. */
  compute: number;
  /** The cluster's storage cost per hour. */
  storage: number;
  /** The cluster's total cloud cost per hour. */
  total: number;
}

/** The geographic location in a cluster summary. Mirrors `v1ClusterMetaSpecLocation`. */
export interface ClusterCoordinates {
  /** The cluster's latitude and longitude, in degrees. */
  coordinates: number[];
  /** The code of the country where the cluster is located. */
  country_code: string;
  /** The name of the country where the cluster is located. */
  country_name: string;
  /** The code of the geographic region where the cluster is located. */
  region_code: string;
  /** The name of the geographic region where the cluster is located. */
  region_name: string;
}

/** The FIPS compliance of a cluster or profile. Mirrors `v1ClusterFips`. */
export interface ClusterFips {
  /** The cluster's level of FIPS compliance. */
  mode: FipsMode | null;
}

/** The import status of a cluster. Mirrors `v1ClusterImport`. */
export interface ClusterImport {
  /** The command or URL that imports the cluster. */
  import_link: string;
  /** Whether the cluster was created outside Palette. */
  is_brownfield: boolean;
  /** The state of the import, as a free-form string from Palette. */
  state: string;
}

/** The CPU and memory usage of a cluster. Mirrors `v1SpectroClusterMetrics`. */
export interface ClusterMetrics {
  /** The cluster's CPU usage. */
  cpu: ResourceMetrics | null;
  /** The cluster's memory usage. */
  memory: ResourceMetrics | null;
}

/** A dashboard overview of a cluster. Mirrors `v1SpectroClusterUidSummary`. */
export interface ClusterOverview {
  /** The cluster's metadata, including its name, UID and labels. */
  metadata: Metadata;
  /** The specification of the cluster. */
  spec: ClusterOverviewSpec;
  /** The current status of the cluster. */
  status: ClusterOverviewStatus;
  /** Whether the cluster is both running and healthy. This property is not enumerable. */
  readonly is_running_and_healthy: boolean;
  /** The health, such as `Healthy`, if Palette reports it. This property is not enumerable. */
  readonly health: string | null;
  /** The attached cluster profiles. This property is not enumerable. */
  readonly profiles: ProfileSummary[];
  /** The packs of all attached profiles. This property is not enumerable. */
  readonly packs: Pack[];
  /** The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack. This property is not enumerable. */
  readonly kubernetes_version: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.deletion_timestamp`. This property is not enumerable. */
  readonly deleted_at: string | null;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: ClusterState | null;
}

/**
 * The cloud configuration, cloud account and profiles in a cluster overview. Mirrors the `spec` of
 * `v1SpectroClusterUidSummary`.
 */
export interface ClusterOverviewSpec {
  /** A summary of the cloud configuration and node pools. */
  cloud_config: CloudConfigSummary | null;
  /** The cloud account that the cluster uses. */
  cloud_account: Reference | null;
  /** The profiles attached to the cluster. */
  profiles: ProfileSummary[];
  /** The CPU architectures of the cluster's nodes. */
  architectures: Architecture[];
  /** The infrastructure profile of the cluster. */
  profile: ProfileSummary | null;
}

/** The status and health in a cluster overview. Mirrors `v1SpectroClusterUidStatusSummary`. */
export interface ClusterOverviewStatus {
  /** The lifecycle state of the cluster. */
  state: ClusterState | null;
  /** The health of the cluster. Absent while the cluster is being provisioned. */
  health: Health | null;
  /** The Kubernetes version and the availability of kubeconfigs. */
  kube_meta: KubeMeta | null;
  /** The conditions that track the cluster's provisioning. */
  conditions: Condition[];
  /** The installation status of each pack. */
  packs: PackStatus[];
  /** The endpoints of the cluster's Kubernetes API server. */
  api_endpoints: ApiEndpoint[];
  /** Shows whether an update is waiting for approval. */
  notifications: PendingNotifications | null;
  /** When the cluster's creation was aborted, if it was. */
  abort_timestamp: string | null;
  /** The services that the cluster's add-ons expose. */
  add_on_services: AddOnService[];
  /** The import status, for an imported cluster. */
  import_status: ClusterImport | null;
  /** The accumulated cost of the cluster. */
  cost: ResourceCost | null;
  /** The FIPS compliance of the cluster. */
  fips: ClusterFips | null;
  /** The hourly cost of the cluster. */
  hourly_rate: ResourceCost | null;
  /** The geographic location of the cluster. */
  location: ClusterCoordinates | null;
  /** The CPU and memory usage of the cluster. */
  metrics: ClusterMetrics | null;
  /** The load balancer services that the cluster exposes. */
  services: LoadBalancerService[];
  /** Shows whether a profile change is waiting to be applied. */
  spc_apply: ApplyStatus | null;
  /** The upgrade history of the cluster. */
  upgrades: Upgrade[];
  /** The virtual clusters on this cluster or, for a virtual cluster, its host cluster. */
  virtual_clusters: VirtualClusters | null;
  /** The workspaces that the cluster belongs to. */
  workspaces: Reference[];
}

/** The time zone and cluster group in a cluster summary. Mirrors `v1ClusterConfigResponse`. */
export interface ClusterSettingsSummary {
  /** The cluster group that the cluster belongs to. */
  host_cluster: HostClusterSummary | null;
  /** The time zone, such as `Europe/Berlin`. */
  timezone: string;
}

/** A summary of a cluster, as returned by list calls. Mirrors `v1SpectroClusterSummary`. */
export interface ClusterSummary {
  /** The cluster's metadata, including its name, UID and labels. */
  metadata: Metadata;
  /** The specification of the cluster. */
  spec: ClusterSummarySpec;
  /** The current status of the cluster. */
  status: ClusterSummaryStatus;
  /** The health, such as `Healthy`, if Palette reports it. This property is not enumerable. */
  readonly health: string | null;
  /** The attached cluster profiles. This property is not enumerable. */
  readonly profiles: ProfileSummary[];
  /** The packs of all attached profiles. This property is not enumerable. */
  readonly packs: Pack[];
  /**
   * The version of the Kubernetes pack, such as `1.33.4`. A list may omit it for a cluster with add-ons: then get
   * the cluster, and use its version. This property is not enumerable.
   */
  readonly kubernetes_version: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.deletion_timestamp`. This property is not enumerable. */
  readonly deleted_at: string | null;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: ClusterState | null;
}

/**
 * The cloud configuration, project and profiles in a cluster summary. Mirrors the `specSummary` of
 * `v1SpectroClusterSummary`.
 */
export interface ClusterSummarySpec {
  /** A summary of the cloud configuration and node pools. */
  cloud_config: CloudConfigSummary | null;
  /** The cloud account that the cluster uses. */
  cloud_account_meta: Reference | null;
  /** The project that contains the cluster. */
  project_meta: Reference | null;
  /** The profiles attached to the cluster. */
  profiles: ProfileSummary[];
  /** The CPU architectures of the cluster's nodes. */
  architectures: Architecture[];
  /** The cluster's time zone and cluster group. */
  settings: ClusterSettingsSummary | null;
  /** The infrastructure profile of the cluster. */
  profile: ProfileSummary | null;
}

/** The status and health in a cluster summary. Mirrors the `status` of `v1SpectroClusterSummary`. */
export interface ClusterSummaryStatus {
  /** The lifecycle state of the cluster. */
  state: ClusterState | null;
  /** The health of the cluster. */
  health: Health | null;
  /** The repave status, which shows whether a repave is waiting for approval. */
  repave: RepaveSummary | null;
  /** Shows whether an update is waiting for approval. */
  notifications: PendingNotifications | null;
  /** The import status, for an imported cluster. */
  import_status: ClusterImport | null;
  /** The accumulated cost of the cluster. */
  cost: ResourceCost | null;
  /** The FIPS compliance of the cluster. */
  fips: ClusterFips | null;
  /** The hourly cost of the cluster. */
  hourly_rate: ResourceCost | null;
  /** The geographic location of the cluster. */
  location: ClusterCoordinates | null;
  /** The CPU and memory usage of the cluster. */
  metrics: ClusterMetrics | null;
  /** The virtual clusters on this cluster or, for a virtual cluster, its host cluster. */
  virtual_clusters: VirtualClusters | null;
}

/** The cluster group in a cluster summary. Mirrors `v1HostClusterConfigResponse`. */
export interface HostClusterSummary {
  /** The cluster group that the cluster belongs to. */
  cluster_group: Reference | null;
}

/** The Kubernetes version of a cluster and the availability of its kubeconfigs. Mirrors `v1KubeMeta`. */
export interface KubeMeta {
  /** The cluster's Kubernetes version. */
  kubernetes_version: string;
  /** Whether the admin kubeconfig is available. */
  has_kube_config: boolean;
  /** Whether the client (user) kubeconfig is available. */
  has_kube_config_client: boolean;
  /** Whether a manifest is available for the cluster. */
  has_manifest: boolean;
}

/** The pause status of a virtual cluster. Mirrors `v1LifecycleStatus`. */
export interface LifecycleStatus {
  /** A human-readable message about the cluster's lifecycle status. */
  message: string;
  /** The lifecycle state: `Pausing`, `Paused`, `Resuming`, `Running` or `Error`. */
  state: string;
}

/** A summary of a node pool. Mirrors `v1MachinePoolMeta`. */
export interface NodePoolSummary {
  /** Whether the node pool is the cluster's control plane. */
  is_control_plane: boolean;
  /** The desired number of nodes in the pool. */
  size: number;
  /** The number of healthy nodes in the pool. */
  healthy: number;
  /** The number of nodes in maintenance mode. */
  maintenance_mode: number;
  /** The pool's labels. */
  labels: string[];
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The pool's own infrastructure profile, if it has one. */
  infra_profile: ProfileSummary | null;
}

/** A summary of a profile that is attached to a cluster. Mirrors `v1ClusterProfileTemplateMeta`. */
export interface ProfileSummary {
  /** The UID of the cluster profile. */
  uid: string;
  /** The name of the cluster profile. */
  name: string;
  /** The profile type, such as `cluster`, `infra` or `add-on`. */
  kind: string;
  /**
   * A revision counter. For the profile's version, such as `1.1.0`, call the cluster's `get` or `profiles`, and read
   * `profile_version`.
   */
  version: number;
  /** The packs in the profile. */
  packs: Pack[];
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The scope that owns the profile, such as `project`, `tenant` or `system`. */
  scope: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** The cost of a resource. Mirrors `v1ResourceCost`. */
export interface ResourceCost {
  /** The cost of the cluster's cloud infrastructure. */
  cloud: CloudCost | null;
  /** The cluster's total cost per hour. */
  total: number;
}

/** Usage metrics for one resource, such as CPU or memory. Mirrors `v1ComputeMetrics`. */
export interface ResourceMetrics {
  /** When the metrics were last updated. */
  last_updated_time: string | null;
  /** The sum of the Kubernetes CPU or memory limits in the cluster. */
  limit: number;
  /** The sum of the Kubernetes CPU or memory requests in the cluster. */
  request: number;
  /** The cluster's total CPU or memory capacity, in `unit`. */
  total: number;
  /** The unit in which the CPU or memory figures are given. */
  unit: string;
  /** The amount of CPU or memory in use, in `unit`. */
  usage: number;
}

/** The virtual clusters on a host cluster, or the host of a virtual cluster. Mirrors `v1Virtual`. */
export interface VirtualClusters {
  /** The application deployments on the virtual cluster. */
  app_deployments: Reference[];
  /** The cluster group that the cluster belongs to. */
  cluster_group: Reference | null;
  /** The host cluster, if this is a virtual cluster. */
  host_cluster: Reference | null;
  /** Shows whether the virtual cluster is running or paused. */
  lifecycle_status: LifecycleStatus | null;
  /** The state of the virtual cluster, as a free-form string from Palette. */
  state: string;
  /** The virtual clusters that run on this cluster. */
  virtual_clusters: Reference[];
}
