// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Cluster, TemplateReference } from './cluster.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ClusterProfileVersion } from './cluster_profile.js';
import type { MaintenancePolicy, TemplateUse } from './maintenance_policy.js';
import type { Metadata, Reference } from './metadata.js';
import type { Project } from './project.js';
import type { ProjectRoles } from './role.js';
import type { WorkspaceCluster } from './workspace.js';
import type { ProjectWorkspaceRoles } from './workspace_role.js';

/**
 * Whether a template variable has one shared value or a value per cluster. Mirrors
 * `v1ClusterTemplateVariable.assignStrategy`.
 *
 * A newer server may return other values.
 */
export const AssignStrategy = {
  /** All of the template's clusters use the same value for the variable. */
  All: 'all',
  /** Each of the template's clusters has its own value for the variable. */
  Cluster: 'cluster',
} as const;
export type AssignStrategy = (typeof AssignStrategy)[keyof typeof AssignStrategy];

/**
 * A cloud type that Palette supports. Mirrors `v1CloudType`.
 *
 * A newer server may return other values.
 */
export const Cloud = {
  /** Any cloud type. */
  All: 'all',
  /** Amazon Web Services. */
  Aws: 'aws',
  /** Microsoft Azure. */
  Azure: 'azure',
  /** Google Cloud. */
  Gcp: 'gcp',
  /** VMware vSphere. */
  VSphere: 'vsphere',
  /** Canonical MAAS. */
  Maas: 'maas',
  /** Virtual clusters, which run inside a host cluster. */
  Nested: 'nested',
  /** Bare-metal machines without a cloud provider. */
  BareMetal: 'baremetal',
  /** Amazon Elastic Kubernetes Service (EKS). */
  Eks: 'eks',
  /** Azure Kubernetes Service (AKS). */
  Aks: 'aks',
  /** Google Kubernetes Engine (GKE). */
  Gke: 'gke',
  /** Palette Edge hosts. */
  Edge: 'edge',
  /** Edge hosts that run Palette's own agent. */
  EdgeNative: 'edge-native',
  /** Apache CloudStack. */
  CloudStack: 'apache-cloudstack',
  /** Any other cloud. */
  Generic: 'generic',
} as const;
export type Cloud = (typeof Cloud)[keyof typeof Cloud];

/** A cluster template: profiles and policies that are shared by many clusters. Mirrors `v1ClusterTemplate`. */
export interface ClusterTemplate {
  /** The cluster template's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the cluster template. */
  spec: ClusterTemplateSpec;
  /** The current status of the cluster template. */
  status: ClusterTemplateStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** A filter for listing cluster templates. Mirrors `v1ClusterTemplatesFilterSpec`. */
export interface ClusterTemplateFilter {
  /** Only cluster templates with exactly this name. */
  name?: string;
  /** Only cluster templates whose name contains this text. */
  name_contains?: string;
  /** Only cluster templates for these cloud types, such as `maas`. */
  clouds?: Many<Cloud>;
  /** Only templates that use the policy with this UID. */
  policy_uid?: string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy;
  /** Only templates in the project with this UID. */
  project_uid?: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles;
  /** Only cluster templates that have one of these tags. */
  tags?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a cluster template. Mirrors `v1ClusterTemplateEntity`. */
export interface ClusterTemplateOptions {
  /** The annotations of the cluster template. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the cluster template. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the cluster template. */
  name: string;
  /** The cloud type, such as `maas`. */
  cloud_type?: string | undefined;
  /** The maintenance policies to attach to the template. */
  policies?: Many<TemplatePolicyOptions | string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy> | undefined;
  /** The cluster profiles in the template. */
  profiles?: Many<TemplateProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The specification of a cluster template. Mirrors `v1ClusterTemplateSpec`. */
export interface ClusterTemplateSpec {
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: string;
  /** The clusters that use the template, keyed by UID. */
  clusters: Record<string, TemplateCluster>;
  /** The policies that are attached to the template. */
  policies: TemplatePolicy[];
  /** The cluster profiles in the template. */
  profiles: TemplateProfile[];
}

/** The rollout status of a cluster template. Mirrors `v1ClusterTemplateStatus`. */
export interface ClusterTemplateStatus {
  /** The template's clusters, grouped by rollout state. */
  cluster_status_counts: TemplateProgress | null;
  /** The number of variables with and without a value. */
  cluster_variables: TemplateVariables | null;
  /** The template's next maintenance window. */
  maintenance: TemplateMaintenance | null;
  /** The rollout state: `Pending`, `Applied`, `Failed` or `PartiallyApplied`. */
  state: string;
}

/** A summary of a cluster template, as returned by list calls. Mirrors `v1ClusterTemplateSummary`. */
export interface ClusterTemplateSummary {
  /** The cluster template's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the cluster template. */
  spec: ClusterTemplateSummarySpec;
  /** The current status of the cluster template. */
  status: ClusterTemplateSummaryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/**
 * The settings of a cluster template, as shown in a summary of the template. Mirrors
 * `v1ClusterTemplateSummarySpec`.
 */
export interface ClusterTemplateSummarySpec {
  /** The cloud type, such as `maas` or `all`. */
  cloud_type: Cloud | null;
  /** The clusters that use the template. */
  clusters: TemplateClusterName[];
}

/** The rollout state and clusters in a template summary. Mirrors `v1ClusterTemplateSummaryStatus`. */
export interface ClusterTemplateSummaryStatus {
  /** The clusters that use the cluster template. */
  in_use_clusters: Reference[];
  /** The state of the cluster template, as a free-form string from Palette. */
  state: string;
}

/** The per-cluster values for the variables of one profile. Mirrors `v1ClusterTemplateProfileVariablesGroup`. */
export interface ProfileClusterValues {
  /** The UID of the cluster profile. */
  uid: string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile;
  /** The variables of the profile. */
  variables?: Many<VariableClusterValues> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster that uses a cluster template. Mirrors `v1ClusterTemplateSpcRef`. */
export interface TemplateCluster {
  /** The UID of a cluster that uses the template. */
  cluster_uid: string;
  /** The name of a cluster that uses the template. */
  name: string;
}

/** The name and UID of a cluster that uses a template. Mirrors `v1ClusterTemplateSpectroClusterMeta`. */
export interface TemplateClusterName {
  /** The name of a cluster that uses the template. */
  name: string;
  /** The UID of the cluster's project. */
  project_uid: string;
  /** The UID of a cluster that uses the template. */
  uid: string;
}

/** The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`. */
export interface TemplateClusterValue {
  /** The UID of the cluster that the variable's value applies to. */
  uid: string;
  /** The variable's value for this cluster. */
  value: string;
}

/** The next maintenance window of a cluster template. Mirrors `v1ClusterTemplateMaintenanceStatus`. */
export interface TemplateMaintenance {
  /** When the next maintenance window ends. */
  next_window_end_time: string | null;
  /** When the next maintenance window begins. */
  next_window_start_time: string | null;
}

/** The name, labels and annotations of a cluster template. Mirrors `v1ObjectMetaInputEntitySchema`. */
export interface TemplateMetadataOptions {
  /** The annotations of the cluster template. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the cluster template. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the cluster template. */
  name: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The maintenance policies of a template. Mirrors `v1ClusterTemplatePoliciesUpdateEntity`. */
export interface TemplatePoliciesOptions {
  /** The complete list of policies. An empty list removes all policies. */
  policies?: Many<TemplatePolicyOptions | string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A reference to a policy that is attached to a cluster template. Mirrors `v1PolicyRef`. */
export interface TemplatePolicy {
  /** The kind of policy, such as `maintenance`. */
  kind: string;
  /** The UID of the policy that the template uses. */
  uid: string;
}

/** A reference to a policy to attach to a cluster template. Mirrors `v1PolicyRef`. */
export interface TemplatePolicyOptions {
  /** The kind of policy: `maintenance`. */
  kind?: string | undefined;
  /** The UID of the policy that the template uses. */
  uid: string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster profile in a template, with its variable values. Mirrors `v1ClusterTemplateProfile`. */
export interface TemplateProfile {
  /** The UID of the cluster profile. */
  uid: string;
  /** The variables of the profile. */
  variables: TemplateVariable[];
}

/** A cluster profile in a template, with its variable values. Mirrors `v1ClusterTemplateProfile`. */
export interface TemplateProfileOptions {
  /** The UID of the cluster profile. */
  uid: string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile;
  /** The variables of the profile. */
  variables?: Many<TemplateVariableOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The profiles of a template. Mirrors `v1ClusterTemplateProfilesUpdateEntity`. */
export interface TemplateProfilesOptions {
  /** The complete list of profiles. An empty list removes all profiles. */
  profiles?: Many<TemplateProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The rollout progress of a cluster template. Mirrors `v1ClusterReconcileStatusCounts`. */
export interface TemplateProgress {
  /** The template's clusters, grouped by rollout state. */
  clusters: TemplateProgressClusters | null;
}

/** The UIDs of a template's clusters, grouped by rollout state. Mirrors `v1ClusterReconcileStatusCounts.clusters`. */
export interface TemplateProgressClusters {
  /** The UIDs of the clusters that the template has been applied to. */
  applied: string[];
  /** The UIDs of the clusters where applying the template failed. */
  failed: string[];
  /** The UIDs of the clusters that the template has not been applied to yet. */
  pending: string[];
}

/** The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`. */
export interface TemplateValueOptions {
  /** The UID of the cluster that the variable's value applies to. */
  uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster;
  /** The variable's value for this cluster. */
  value: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A profile variable in a cluster template. Mirrors `v1ClusterTemplateVariable`. */
export interface TemplateVariable {
  /** Whether all clusters share one value or each cluster has its own. */
  assign_strategy: AssignStrategy | null;
  /** The variable's value for each cluster. */
  clusters: TemplateClusterValue[];
  /** The name of the variable. */
  name: string;
  /** The value of the variable. */
  value: string;
}

/** A profile variable in a cluster template. Mirrors `v1ClusterTemplateVariable`. */
export interface TemplateVariableOptions {
  /** Whether all clusters share one value or each cluster has its own. */
  assign_strategy?: AssignStrategy | undefined;
  /** The variable's value for each cluster. */
  clusters?: Many<TemplateValueOptions> | undefined;
  /** The name of the variable. */
  name: string;
  /** The value of the variable. */
  value?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The number of template variables with and without a value. Mirrors `v1ClusterVariableStatus`. */
export interface TemplateVariables {
  /** The number of variables that have a value. */
  resolved: number;
  /** The number of variables that have no value. */
  unresolved: number;
}

/** The per-cluster values for one variable. Mirrors `v1ClusterTemplateVariableClusterMapping`. */
export interface VariableClusterValues {
  /** The variable's value for each cluster. */
  clusters?: Many<TemplateValueOptions> | undefined;
  /** The name of the variable. */
  name: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages cluster templates. */
export class ClusterTemplates extends Calls {
  /**
   * Lists the cluster templates, one page at a time.
   *
   * Calls `POST /v1/dashboard/clusterTemplates`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<ClusterTemplateFilter> & CallOptions, call?: CallOptions): Pages<ClusterTemplateSummary> {
    return this._pages('ClusterTemplates.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a cluster template.
   *
   * Calls `GET /v1/clusterTemplates/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async get(uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse, call?: CallOptions): Promise<ClusterTemplate> {
    return this._value('ClusterTemplates.get', { uid }, {}, call);
  }

  /**
   * Creates a cluster template and returns its UID.
   *
   * Calls `POST /v1/clusterTemplates`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<ClusterTemplateOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterTemplates.create', {}, options, call);
  }

  /**
   * Updates a template's name, labels and annotations.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PATCH /v1/clusterTemplates/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async updateMetadata(
    uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse,
    options: TemplateMetadataOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.update_metadata', { uid }, options, call);
  }

  /**
   * Replaces a template's maintenance policies.
   *
   * To keep a value, read it with `ClusterTemplates.get`, and pass it back with your edits.
   *
   * Calls `PATCH /v1/clusterTemplates/{uid}/policies`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async replacePolicies(
    uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse,
    options?: TemplatePoliciesOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.replace_policies', { uid }, options, call);
  }

  /**
   * Replaces a template's profiles. Use `ClusterTemplates.upgrade` to roll out the change immediately.
   *
   * To keep a value, read it with `ClusterTemplates.get`, and pass it back with your edits.
   *
   * Calls `PUT /v1/clusterTemplates/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async replaceProfiles(
    uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse,
    options?: AnyCase<TemplateProfilesOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.replace_profiles', { uid }, options, call);
  }

  /**
   * Updates the per-cluster values of a template's variables.
   *
   * Calls `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async updateVariables(
    uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse,
    profiles: Many<ProfileClusterValues>,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.update_variables', { uid, profiles }, {}, call);
  }

  /**
   * Rolls out the current template to clusters without waiting for their maintenance window.
   *
   * Calls `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async upgrade(
    uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse,
    clusters: Many<string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster>,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterTemplates.upgrade', { uid, clusters }, {}, call);
  }

  /**
   * Deletes a cluster template. Its clusters are not changed.
   *
   * Calls `DELETE /v1/clusterTemplates/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster template.
   */
  async delete(uid: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse, call?: CallOptions): Promise<void> {
    await this._value('ClusterTemplates.delete', { uid }, {}, call);
  }
}
