// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { HostEndpointType } from './cluster_options.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ClusterProfileVersion, ProfileOptions } from './cluster_profile.js';
import type { HostClusterEndpointConfig } from './cluster_settings.js';
import type { TemplateClusterName, TemplateProfile } from './cluster_template.js';
import type { Metadata, MetadataOptions, Reference } from './metadata.js';
import type { WorkspaceCluster } from './workspace.js';

/**
 * The type of a cluster group. Mirrors `v1ClusterGroupSpec.type`.
 *
 * A newer server may return other values.
 */
export const ClusterGroupType = {
  /** A group of clusters that host virtual clusters. */
  HostCluster: 'hostCluster',
} as const;
export type ClusterGroupType = (typeof ClusterGroupType)[keyof typeof ClusterGroupType];

/**
 * The Kubernetes distribution that virtual clusters run. Mirrors `v1ClusterKubernetesDistroType`.
 *
 * A newer server may return other values.
 */
export const KubernetesDistribution = {
  /** The K3s distribution. */
  K3s: 'k3s',
  /** Upstream CNCF Kubernetes. */
  Cncf: 'cncf_k8s',
  /** The generic vCluster distribution. */
  VCluster: 'vcluster-generic',
} as const;
export type KubernetesDistribution = (typeof KubernetesDistribution)[keyof typeof KubernetesDistribution];

/** A cluster group: a set of host clusters on which users create virtual clusters. Mirrors `v1ClusterGroup`. */
export interface ClusterGroup {
  /** The cluster group's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the cluster group. */
  spec: ClusterGroupSpec;
  /** The current status of the cluster group. */
  status: ClusterGroupStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The settings for the virtual clusters in a cluster group. Mirrors `v1ClusterGroupClustersConfig`. */
export interface ClusterGroupConfig {
  /** How virtual clusters are exposed: through an ingress or a load balancer. */
  endpoint_type: HostEndpointType | null;
  /** The endpoint settings for each host cluster. */
  hosts: ClusterGroupHost[];
  /** The Kubernetes distribution that virtual clusters run. */
  distribution: KubernetesDistribution | null;
  /** The resource limits for each virtual cluster. */
  limits: ClusterGroupLimits | null;
  /** The values for the vCluster Helm chart, as YAML. */
  values: string;
}

/** The endpoint settings for the virtual clusters on one host cluster. Mirrors `v1ClusterGroupHostClusterConfig`. */
export interface ClusterGroupHost {
  /** The UID of the host cluster. */
  cluster_uid: string;
  /** The ingress or load balancer that exposes the virtual clusters. */
  endpoint: HostClusterEndpointConfig | null;
}

/** A host cluster in a cluster group, with its endpoint settings. Mirrors `v1ClusterGroupHostClusterConfig`. */
export interface ClusterGroupHostOptions {
  /** The UID of the host cluster. */
  uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster;
  /** The ingress hostname, such as `*.dev.example.com`. */
  ingress_host?: string | undefined;
  /** The port of the host cluster's ingress. */
  ingress_port?: number | undefined;
  /** The external IP addresses of the load balancer. */
  external_ips?: Many<string> | undefined;
  /** The external traffic policy of the load balancer. */
  external_traffic_policy?: string | undefined;
  /** The source CIDRs that are allowed to reach the load balancer. */
  source_ranges?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The resource limits for a virtual cluster. Mirrors `v1ClusterGroupLimitConfig`. */
export interface ClusterGroupLimits {
  /** The CPU limit for each virtual cluster, in millicores. */
  cpu_milli_core: number;
  /** The memory limit for each virtual cluster, in MiB. */
  memory_mib: number;
  /** The oversubscription of the host clusters, in percent. */
  over_subscription: number;
  /** The storage limit for each virtual cluster, in GiB. */
  storage_gib: number;
}

/** The name, UID and scope of a cluster group. Mirrors `v1ObjectScopeEntity`. */
export interface ClusterGroupName {
  /** The name of the cluster group. */
  name: string;
  /** The scope that owns the cluster group: `project`, `tenant` or `system`. */
  scope: string;
  /** The UID of the cluster group. */
  uid: string;
}

/** Settings for a new cluster group. Mirrors `v1ClusterGroupEntity`. */
export interface ClusterGroupOptions {
  /** The annotations of the cluster group. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the cluster group. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the cluster group. */
  name: string;
  /** The add-on profiles to apply to virtual clusters in the group. */
  profiles?: Many<ProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** The host clusters in the group. */
  hosts?: Many<ClusterGroupHostOptions | string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster> | undefined;
  /** How virtual clusters are exposed: through an ingress or a load balancer. */
  endpoint_type?: HostEndpointType | undefined;
  /** The Kubernetes distribution that virtual clusters run. Default: K3s. */
  distribution?: KubernetesDistribution | undefined;
  /** The CPU limit for each virtual cluster, in millicores. */
  cpu_milli_core?: number | undefined;
  /** The memory limit for each virtual cluster, in MiB. */
  memory_mib?: number | undefined;
  /** The storage limit for each virtual cluster, in GiB. */
  storage_gib?: number | undefined;
  /** The allowed oversubscription of the host clusters, in percent. */
  over_subscription?: number | undefined;
  /** The values for the vCluster Helm chart, as YAML. */
  values?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The profiles to apply to the virtual clusters in a cluster group. Mirrors `v1SpectroClusterProfiles`. */
export interface ClusterGroupProfilesOptions {
  /** The complete list of profiles. An empty list removes all profiles. */
  profiles?: Many<ProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The specification of a cluster group. Mirrors `v1ClusterGroupSpec`. */
export interface ClusterGroupSpec {
  /** The profiles that are applied to virtual clusters in the group. */
  profiles: ClusterProfileTemplate[];
  /** The host clusters in the group. */
  clusters: WorkspaceCluster[];
  /** The settings for virtual clusters in the group. */
  config: ClusterGroupConfig | null;
  /** The type of the cluster group. */
  kind: ClusterGroupType | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: ClusterGroupType | null;
}

/** The status of a cluster group. Mirrors `v1ClusterGroupStatus`. */
export interface ClusterGroupStatus {
  /** Whether the cluster group is active and can be used. */
  is_active: boolean;
}

/** A summary of a cluster group, as returned by list calls. Mirrors `v1ClusterGroupSummary`. */
export interface ClusterGroupSummary {
  /** The cluster group's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the cluster group. */
  spec: ClusterGroupSummarySpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The settings of a cluster group, as shown in a summary of the group. Mirrors `v1ClusterGroupSummarySpec`. */
export interface ClusterGroupSummarySpec {
  /** The profiles that are applied to virtual clusters in the group. */
  profiles: ProfileSummary[];
  /** How virtual clusters are exposed: through an ingress or a load balancer. */
  endpoint_type: HostEndpointType | null;
  /** The host clusters in the group. */
  host_clusters: Reference[];
  /** The number of host clusters in the group. */
  host_clusters_count: number;
  /** The Kubernetes distribution that virtual clusters run. */
  distribution: KubernetesDistribution | null;
  /** The scope that owns the cluster group: `project`, `tenant` or `system`. */
  scope: string;
  /** The number of virtual clusters in the group. */
  virtual_clusters_count: number;
}

/** The host clusters and virtual cluster settings of a cluster group. Mirrors `v1ClusterGroupHostClusterEntity`. */
export interface UpdateClusterGroup {
  /** The host clusters in the group. */
  hosts?: Many<ClusterGroupHostOptions | string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster> | undefined;
  /** How virtual clusters are exposed: through an ingress or a load balancer. */
  endpoint_type?: HostEndpointType | undefined;
  /** The Kubernetes distribution that virtual clusters run. Default: K3s. */
  distribution?: KubernetesDistribution | undefined;
  /** The CPU limit for each virtual cluster, in millicores. */
  cpu_milli_core?: number | undefined;
  /** The memory limit for each virtual cluster, in MiB. */
  memory_mib?: number | undefined;
  /** The storage limit for each virtual cluster, in GiB. */
  storage_gib?: number | undefined;
  /** The allowed oversubscription of the host clusters, in percent. */
  over_subscription?: number | undefined;
  /** The values for the vCluster Helm chart, as YAML. */
  values?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages cluster groups. */
export class ClusterGroups extends Calls {
  /**
   * Lists all cluster groups.
   *
   * Calls `GET /v1/clustergroups/hostCluster`.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<ClusterGroupSummary[]> {
    return this._value('ClusterGroups.list', {}, {}, call);
  }

  /**
   * Lists only the names and UIDs of all cluster groups.
   *
   * Calls `GET /v1/clustergroups/hostCluster/metadata`.
   *
   * @throws The errors that any API call can return.
   */
  async names(call?: CallOptions): Promise<List<ClusterGroupName>> {
    return this._list('ClusterGroups.names', {}, {}, call);
  }

  /**
   * Finds a cluster group by exact name.
   *
   * @throws `NOT_FOUND` if your API key cannot see a cluster group with this name.
   */
  async find(name: string, call?: CallOptions): Promise<ClusterGroup> {
    return this._value('ClusterGroups.find', { name }, {}, call);
  }

  /**
   * Gets a cluster group.
   *
   * Calls `GET /v1/clustergroups/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async get(uid: string | Pick<ClusterGroup, 'metadata'> | ClusterGroupName, call?: CallOptions): Promise<ClusterGroup> {
    return this._value('ClusterGroups.get', { uid }, {}, call);
  }

  /**
   * Creates a cluster group and returns its UID.
   *
   * Calls `POST /v1/clustergroups`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<ClusterGroupOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterGroups.create', {}, options, call);
  }

  /**
   * Updates a cluster group's host clusters and virtual cluster settings.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/clustergroups/{uid}/hostCluster`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async update(
    uid: string | Pick<ClusterGroup, 'metadata'> | ClusterGroupName,
    options?: AnyCase<UpdateClusterGroup> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterGroups.update', { uid }, options, call);
  }

  /**
   * Updates a group's name, labels and annotations.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/clustergroups/{uid}/meta`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async updateMetadata(
    uid: string | Pick<ClusterGroup, 'metadata'> | ClusterGroupName,
    options: MetadataOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterGroups.update_metadata', { uid }, options, call);
  }

  /**
   * Replaces the profiles that are applied to a group's virtual clusters.
   *
   * To keep a value, read it with `ClusterGroups.get`, and pass it back with your edits.
   *
   * Calls `PUT /v1/clustergroups/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async replaceProfiles(
    uid: string | Pick<ClusterGroup, 'metadata'> | ClusterGroupName,
    options?: ClusterGroupProfilesOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterGroups.replace_profiles', { uid }, options, call);
  }

  /**
   * Deletes a cluster group. Its host clusters are not deleted.
   *
   * Calls `DELETE /v1/clustergroups/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async delete(uid: string | Pick<ClusterGroup, 'metadata'> | ClusterGroupName, call?: CallOptions): Promise<void> {
    await this._value('ClusterGroups.delete', { uid }, {}, call);
  }
}
