// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { HostEndpointType } from './cluster_options.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfileTemplate, ProfileOptions } from './cluster_profile.js';
import type { HostClusterEndpointConfig } from './cluster_settings.js';
import type { Metadata, MetadataOptions, Reference } from './metadata.js';
import type { WorkspaceCluster } from './workspace.js';

/**
 * What a cluster group is made of. Mirrors `v1ClusterGroupSpec.type`.
 *
 * Newer servers may send others.
 */
export const ClusterGroupType = {
  /** Clusters that host virtual ones. */
  HostCluster: 'hostCluster',
} as const;
export type ClusterGroupType = (typeof ClusterGroupType)[keyof typeof ClusterGroupType];

/**
 * What virtual clusters run. Mirrors `v1ClusterKubernetesDistroType`.
 *
 * Newer servers may send others.
 */
export const KubernetesDistribution = {
  /** K3s. */
  K3s: 'k3s',
  /** Kubernetes as the CNCF publishes it. */
  Cncf: 'cncf_k8s',
  /** vCluster's own. */
  VCluster: 'vcluster-generic',
} as const;
export type KubernetesDistribution = (typeof KubernetesDistribution)[keyof typeof KubernetesDistribution];

/** A cluster group. Mirrors `v1ClusterGroup`. */
export interface ClusterGroup {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterGroupSpec;
  /** How it is. */
  status: ClusterGroupStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What the virtual clusters of a group are like. Mirrors `v1ClusterGroupClustersConfig`. */
export interface ClusterGroupConfig {
  /** How they are reached. */
  endpoint_type: HostEndpointType | null;
  /** How they are reached on each host cluster. */
  hosts: ClusterGroupHost[];
  /** What they run. */
  distribution: KubernetesDistribution | null;
  /** What each may use. */
  limits: ClusterGroupLimits | null;
  /** The values of vCluster's Helm chart, in YAML. */
  values: string;
}

/** How virtual clusters are reached on a host cluster. Mirrors `v1ClusterGroupHostClusterConfig`. */
export interface ClusterGroupHost {
  /** The host cluster's uid. */
  cluster_uid: string;
  /** Where they are reached. */
  endpoint: HostClusterEndpointConfig | null;
}

/** A host cluster of a group. Mirrors `v1ClusterGroupHostClusterConfig`. */
export interface ClusterGroupHostOptions {
  /** The cluster's uid. */
  uid: string | Pick<Cluster, 'metadata'>;
  /** The ingress's host, e.g. `*.dev.example.com`. */
  ingress_host?: string | undefined;
  /** The ingress's port. */
  ingress_port?: number | undefined;
  /** The load balancer's external addresses. */
  external_ips?: Many<string> | undefined;
  /** The load balancer's traffic policy. */
  external_traffic_policy?: string | undefined;
  /** The networks (CIDR) that may reach the load balancer. */
  source_ranges?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a virtual cluster may use. Mirrors `v1ClusterGroupLimitConfig`. */
export interface ClusterGroupLimits {
  /** CPU, in thousandths of a core. */
  cpu_milli_core: number;
  /** Memory, in MiB. */
  memory_mib: number;
  /** By how much the host clusters are oversubscribed, in percent. */
  over_subscription: number;
  /** Storage, in GiB. */
  storage_gib: number;
}

/** The name of a cluster group. Mirrors `v1ObjectScopeEntity`. */
export interface ClusterGroupName {
  /** The name. */
  name: string;
  /** Whom it belongs to: `project`, `tenant` or `system`. */
  scope: string;
  /** The uid. */
  uid: string;
}

/** A new cluster group. Mirrors `v1ClusterGroupEntity`. */
export interface ClusterGroupOptions {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The add-on profiles that virtual clusters get. */
  profiles?: Many<ProfileOptions> | undefined;
  /** The host clusters. */
  hosts?: Many<ClusterGroupHostOptions> | undefined;
  /** How virtual clusters are reached. */
  endpoint_type?: HostEndpointType | undefined;
  /** What virtual clusters run. By default K3s. */
  distribution?: KubernetesDistribution | undefined;
  /** The CPU that each virtual cluster may use, in thousandths of a core. */
  cpu_milli_core?: number | undefined;
  /** The memory that each virtual cluster may use, in MiB. */
  memory_mib?: number | undefined;
  /** The storage that each virtual cluster may use, in GiB. */
  storage_gib?: number | undefined;
  /** By how much the host clusters may be oversubscribed, in percent. */
  over_subscription?: number | undefined;
  /** The values of vCluster's Helm chart, in YAML. */
  values?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The profiles that virtual clusters of a group get. Mirrors `v1SpectroClusterProfiles`. */
export interface ClusterGroupProfilesOptions {
  /** The profiles; none removes all. */
  profiles?: Many<ProfileOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a cluster group consists of. Mirrors `v1ClusterGroupSpec`. */
export interface ClusterGroupSpec {
  /** The profiles that virtual clusters get. */
  profiles: ClusterProfileTemplate[];
  /** The host clusters. */
  clusters: WorkspaceCluster[];
  /** What virtual clusters are like. */
  config: ClusterGroupConfig | null;
  /** What it is made of. */
  kind: ClusterGroupType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: ClusterGroupType | null;
}

/** Whether a cluster group can be used. Mirrors `v1ClusterGroupStatus`. */
export interface ClusterGroupStatus {
  /** Whether it can. */
  is_active: boolean;
}

/** A cluster group in a list. Mirrors `v1ClusterGroupSummary`. */
export interface ClusterGroupSummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterGroupSummarySpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a listed cluster group consists of. Mirrors `v1ClusterGroupSummarySpec`. */
export interface ClusterGroupSummarySpec {
  /** The profiles that virtual clusters get. */
  profiles: ProfileSummary[];
  /** How virtual clusters are reached. */
  endpoint_type: HostEndpointType | null;
  /** The host clusters. */
  host_clusters: Reference[];
  /** How many host clusters there are. */
  host_clusters_count: number;
  /** What virtual clusters run. */
  distribution: KubernetesDistribution | null;
  /** Whom it belongs to: `project`, `tenant` or `system`. */
  scope: string;
  /** How many virtual clusters there are. */
  virtual_clusters_count: number;
}

/**
 * The host clusters of a group, and what virtual clusters on them are like. Mirrors
 * `v1ClusterGroupHostClusterEntity`.
 */
export interface UpdateClusterGroup {
  /** The host clusters. */
  hosts?: Many<ClusterGroupHostOptions> | undefined;
  /** How virtual clusters are reached. */
  endpoint_type?: HostEndpointType | undefined;
  /** What virtual clusters run. By default K3s. */
  distribution?: KubernetesDistribution | undefined;
  /** The CPU that each virtual cluster may use, in thousandths of a core. */
  cpu_milli_core?: number | undefined;
  /** The memory that each virtual cluster may use, in MiB. */
  memory_mib?: number | undefined;
  /** The storage that each virtual cluster may use, in GiB. */
  storage_gib?: number | undefined;
  /** By how much the host clusters may be oversubscribed, in percent. */
  over_subscription?: number | undefined;
  /** The values of vCluster's Helm chart, in YAML. */
  values?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Cluster groups. */
export class ClusterGroups extends Calls {
  /**
   * All of them.
   *
   * Mirrors `GET /v1/clustergroups/hostCluster`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<ClusterGroupSummary[]> {
    return this._value('ClusterGroups.list', {}, {}, call);
  }

  /**
   * The names of all cluster groups, which is all that a look-up needs.
   *
   * Mirrors `GET /v1/clustergroups/hostCluster/metadata`.
   *
   * @throws Those of any call.
   */
  async names(call?: CallOptions): Promise<List<ClusterGroupName>> {
    return this._list('ClusterGroups.names', {}, {}, call);
  }

  /**
   * The one with exactly this name.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
   */
  async find(name: string, call?: CallOptions): Promise<ClusterGroup> {
    return this._value('ClusterGroups.find', { name }, {}, call);
  }

  /**
   * One cluster group.
   *
   * Mirrors `GET /v1/clustergroups/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async get(uid: string | Pick<ClusterGroup, 'metadata'>, call?: CallOptions): Promise<ClusterGroup> {
    return this._value('ClusterGroups.get', { uid }, {}, call);
  }

  /**
   * Creates a cluster group and returns its uid.
   *
   * Mirrors `POST /v1/clustergroups`.
   *
   * @throws Those of any call.
   */
  async create(options: ClusterGroupOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterGroups.create', {}, options, call);
  }

  /**
   * Replaces a group's host clusters, and what virtual clusters on them are like.
   *
   * Mirrors `PUT /v1/clustergroups/{uid}/hostCluster`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async update(uid: string | Pick<ClusterGroup, 'metadata'>, options?: UpdateClusterGroup & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterGroups.update', { uid }, options, call);
  }

  /**
   * Replaces a group's name, labels and annotations.
   *
   * Mirrors `PUT /v1/clustergroups/{uid}/meta`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async updateMetadata(uid: string | Pick<ClusterGroup, 'metadata'>, options: MetadataOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterGroups.update_metadata', { uid }, options, call);
  }

  /**
   * Replaces the profiles that virtual clusters of a group get.
   *
   * Mirrors `PUT /v1/clustergroups/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async replaceProfiles(
    uid: string | Pick<ClusterGroup, 'metadata'>,
    options?: ClusterGroupProfilesOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterGroups.replace_profiles', { uid }, options, call);
  }

  /**
   * Deletes a cluster group. Its host clusters stay.
   *
   * Mirrors `DELETE /v1/clustergroups/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster group.
   */
  async delete(uid: string | Pick<ClusterGroup, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('ClusterGroups.delete', { uid }, {}, call);
  }
}
