// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Cluster } from './cluster.js';
import type { ClusterProfile } from './cluster_profile.js';
import type { MaintenancePolicy } from './maintenance_policy.js';
import type { Metadata, Reference } from './metadata.js';

/**
 * How a variable of a template gets its value. Mirrors `v1ClusterTemplateVariable.assignStrategy`.
 *
 * Newer servers may send others.
 */
export const AssignStrategy = {
  /** One value holds for all clusters. */
  All: 'all',
  /** Each cluster has its own. */
  Cluster: 'cluster',
} as const;
export type AssignStrategy = (typeof AssignStrategy)[keyof typeof AssignStrategy];

/**
 * A kind of cloud. Mirrors `v1CloudType`.
 *
 * Newer servers may send others.
 */
export const Cloud = {
  /** Any of them. */
  All: 'all',
  /** AWS. */
  Aws: 'aws',
  /** Azure. */
  Azure: 'azure',
  /** Google Cloud. */
  Gcp: 'gcp',
  /** VMware vSphere. */
  VSphere: 'vsphere',
  /** MAAS. */
  Maas: 'maas',
  /** Virtual clusters. */
  Nested: 'nested',
  /** Machines without a cloud. */
  BareMetal: 'baremetal',
  /** Kubernetes by AWS. */
  Eks: 'eks',
  /** Kubernetes by Azure. */
  Aks: 'aks',
  /** Kubernetes by Google Cloud. */
  Gke: 'gke',
  /** Edge. */
  Edge: 'edge',
  /** Edge, with Palette's own agent. */
  EdgeNative: 'edge-native',
  /** Apache CloudStack. */
  CloudStack: 'apache-cloudstack',
  /** Any other. */
  Generic: 'generic',
} as const;
export type Cloud = (typeof Cloud)[keyof typeof Cloud];

/** A cluster template. Mirrors `v1ClusterTemplate`. */
export interface ClusterTemplate {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterTemplateSpec;
  /** How it is. */
  status: ClusterTemplateStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which templates to list. Mirrors `v1ClusterTemplatesFilterSpec`. */
export interface ClusterTemplateFilter {
  /** Exactly this name. */
  name?: string;
  /** A part of the name. */
  name_contains?: string;
  /** The clouds, e.g. `maas`. */
  clouds?: Many<Cloud>;
  /** With this policy. */
  policy_uid?: string;
  /** Of this project. */
  project_uid?: string;
  /** With one of these tags. */
  tags?: Many<string>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster template as it is to be. Mirrors `v1ClusterTemplateEntity`. */
export interface ClusterTemplateOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The cloud, e.g. `maas`. */
  cloud_type?: string | undefined;
  /** The maintenance policies. */
  policies?: Many<TemplatePolicyOptions> | undefined;
  /** The profiles. */
  profiles?: Many<TemplateProfileOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a cluster template consists of. Mirrors `v1ClusterTemplateSpec`. */
export interface ClusterTemplateSpec {
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: string;
  /** The clusters that follow it, by uid. */
  clusters: Record<string, TemplateCluster>;
  /** The policies. */
  policies: TemplatePolicy[];
  /** The profiles. */
  profiles: TemplateProfile[];
}

/** How far the clusters follow a template. Mirrors `v1ClusterTemplateStatus`. */
export interface ClusterTemplateStatus {
  /** The clusters by what was done. */
  cluster_status_counts: TemplateProgress | null;
  /** Whether all variables have values. */
  cluster_variables: TemplateVariables | null;
  /** When maintenance is next. */
  maintenance: TemplateMaintenance | null;
  /** Where it is: `Pending`, `Applied`, `Failed` or `PartiallyApplied`. */
  state: string;
}

/** A cluster template in a list. Mirrors `v1ClusterTemplateSummary`. */
export interface ClusterTemplateSummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ClusterTemplateSummarySpec;
  /** How it is. */
  status: ClusterTemplateSummaryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a listed template consists of. Mirrors `v1ClusterTemplateSummarySpec`. */
export interface ClusterTemplateSummarySpec {
  /** The cloud, e.g. `maas` or `all`. */
  cloud_type: Cloud | null;
  /** The clusters. */
  clusters: TemplateClusterName[];
}

/** How far the clusters follow a listed template. Mirrors `v1ClusterTemplateSummaryStatus`. */
export interface ClusterTemplateSummaryStatus {
  /** The clusters that use it. */
  in_use_clusters: Reference[];
  /** Where it is; a free word. */
  state: string;
}

/**
 * Values that clusters have of their own for one profile's variables. Mirrors
 * `v1ClusterTemplateProfileVariablesGroup`.
 */
export interface ProfileClusterValues {
  /** The profile's uid. */
  uid: string | Pick<ClusterProfile, 'metadata'>;
  /** The variables. */
  variables?: Many<VariableClusterValues> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster that follows a template. Mirrors `v1ClusterTemplateSpcRef`. */
export interface TemplateCluster {
  /** The cluster's uid. */
  cluster_uid: string;
  /** The name. */
  name: string;
}

/** A cluster that follows a listed template. Mirrors `v1ClusterTemplateSpectroClusterMeta`. */
export interface TemplateClusterName {
  /** The name. */
  name: string;
  /** The project's uid. */
  project_uid: string;
  /** The uid. */
  uid: string;
}

/** The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`. */
export interface TemplateClusterValue {
  /** The cluster's uid. */
  uid: string;
  /** The value. */
  value: string;
}

/** When the clusters of a template are next changed. Mirrors `v1ClusterTemplateMaintenanceStatus`. */
export interface TemplateMaintenance {
  /** When the next maintenance window ends. */
  next_window_end_time: string | null;
  /** When the next maintenance window begins. */
  next_window_start_time: string | null;
}

/** Name, labels and annotations of a template. Mirrors `v1ObjectMetaInputEntitySchema`. */
export interface TemplateMetadataOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The maintenance policies of a template. Mirrors `v1ClusterTemplatePoliciesUpdateEntity`. */
export interface TemplatePoliciesOptions {
  /** The policies; none removes all. */
  policies?: Many<TemplatePolicyOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A policy of a template. Mirrors `v1PolicyRef`. */
export interface TemplatePolicy {
  /** The kind of resource. */
  kind: string;
  /** The uid. */
  uid: string;
}

/** A policy of a template. Mirrors `v1PolicyRef`. */
export interface TemplatePolicyOptions {
  /** The kind: `maintenance`. */
  kind?: string | undefined;
  /** The policy's uid. */
  uid: string | Pick<MaintenancePolicy, 'metadata'>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A profile of a template. Mirrors `v1ClusterTemplateProfile`. */
export interface TemplateProfile {
  /** The uid. */
  uid: string;
  /** The variables. */
  variables: TemplateVariable[];
}

/** A profile of a template. Mirrors `v1ClusterTemplateProfile`. */
export interface TemplateProfileOptions {
  /** The profile's uid. */
  uid: string | Pick<ClusterProfile, 'metadata'>;
  /** The variables. */
  variables?: Many<TemplateVariableOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The profiles of a template. Mirrors `v1ClusterTemplateProfilesUpdateEntity`. */
export interface TemplateProfilesOptions {
  /** The profiles; none removes all. */
  profiles?: Many<TemplateProfileOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** How far the clusters follow a template. Mirrors `v1ClusterReconcileStatusCounts`. */
export interface TemplateProgress {
  /** The clusters by what was done. */
  clusters: TemplateProgressClusters | null;
}

/** The uids of the clusters by what was done. Mirrors `v1ClusterReconcileStatusCounts.clusters`. */
export interface TemplateProgressClusters {
  /** Where it is done. */
  applied: string[];
  /** Where it failed. */
  failed: string[];
  /** Where it is to be done. */
  pending: string[];
}

/** The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`. */
export interface TemplateValueOptions {
  /** The cluster's uid. */
  uid: string | Pick<Cluster, 'metadata'>;
  /** The value. */
  value: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A variable of a template's profile. Mirrors `v1ClusterTemplateVariable`. */
export interface TemplateVariable {
  /** Whether one value holds for all clusters, or each has its own. */
  assign_strategy: AssignStrategy | null;
  /** The value of each cluster. */
  clusters: TemplateClusterValue[];
  /** The name. */
  name: string;
  /** The value. */
  value: string;
}

/** A variable of a template's profile. Mirrors `v1ClusterTemplateVariable`. */
export interface TemplateVariableOptions {
  /** Whether one value holds for all clusters, or each has its own. */
  assign_strategy?: AssignStrategy | undefined;
  /** The value of each cluster. */
  clusters?: Many<TemplateValueOptions> | undefined;
  /** The name. */
  name: string;
  /** The value. */
  value?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Whether the variables of a template have values. Mirrors `v1ClusterVariableStatus`. */
export interface TemplateVariables {
  /** How many have one. */
  resolved: number;
  /** How many have none. */
  unresolved: number;
}

/** Values that clusters have of their own for one variable. Mirrors `v1ClusterTemplateVariableClusterMapping`. */
export interface VariableClusterValues {
  /** The value of each cluster. */
  clusters?: Many<TemplateValueOptions> | undefined;
  /** The name. */
  name: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Cluster templates. */
export class ClusterTemplates extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `POST /v1/dashboard/clusterTemplates`.
   *
   * @throws Those of any call.
   */
  list(filter?: ClusterTemplateFilter & CallOptions, call?: CallOptions): Pages<ClusterTemplateSummary> {
    return this._pages('ClusterTemplates.list', {}, () => definite(filter), call);
  }

  /**
   * One template.
   *
   * Mirrors `GET /v1/clusterTemplates/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async get(uid: string | Pick<ClusterTemplate, 'metadata'>, call?: CallOptions): Promise<ClusterTemplate> {
    return this._value('ClusterTemplates.get', { uid }, {}, call);
  }

  /**
   * Creates a template and returns its uid.
   *
   * Mirrors `POST /v1/clusterTemplates`.
   *
   * @throws Those of any call.
   */
  async create(options: ClusterTemplateOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterTemplates.create', {}, options, call);
  }

  /**
   * Replaces a template's name, labels and annotations.
   *
   * Mirrors `PATCH /v1/clusterTemplates/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async updateMetadata(
    uid: string | Pick<ClusterTemplate, 'metadata'>,
    options: TemplateMetadataOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.update_metadata', { uid }, options, call);
  }

  /**
   * Replaces a template's maintenance policies.
   *
   * Mirrors `PATCH /v1/clusterTemplates/{uid}/policies`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async replacePolicies(
    uid: string | Pick<ClusterTemplate, 'metadata'>,
    options?: TemplatePoliciesOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.replace_policies', { uid }, options, call);
  }

  /**
   * Replaces a template's profiles; see `ClusterTemplates.upgrade`.
   *
   * Mirrors `PUT /v1/clusterTemplates/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async replaceProfiles(
    uid: string | Pick<ClusterTemplate, 'metadata'>,
    options?: TemplateProfilesOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.replace_profiles', { uid }, options, call);
  }

  /**
   * Changes the values that clusters have of their own.
   *
   * Mirrors `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async updateVariables(uid: string | Pick<ClusterTemplate, 'metadata'>, profiles: Many<ProfileClusterValues>, call?: CallOptions): Promise<void> {
    await this._value('ClusterTemplates.update_variables', { uid, profiles }, {}, call);
  }

  /**
   * Has clusters follow the template as it is now, without waiting for their maintenance window.
   *
   * Mirrors `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async upgrade(
    uid: string | Pick<ClusterTemplate, 'metadata'>,
    clusters: Many<string | Pick<Cluster, 'metadata'>>,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.upgrade', { uid, clusters }, {}, call);
  }

  /**
   * Deletes a template. Its clusters stay as they are.
   *
   * Mirrors `DELETE /v1/clusterTemplates/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async delete(uid: string | Pick<ClusterTemplate, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('ClusterTemplates.delete', { uid }, {}, call);
  }
}
