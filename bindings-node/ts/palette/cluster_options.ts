// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { CloudAccount } from './cloud_account.js';
import type { ApplyAction, Cluster, ClusterState, ClusterType, TemplateReference } from './cluster.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ClusterProfileVersion, ProfileOptions } from './cluster_profile.js';
import type { ClusterTemplate, TemplateClusterName, TemplateProfile } from './cluster_template.js';
import type { TemplateUse } from './maintenance_policy.js';
import type { NodePoolOptions } from './node_pool.js';
import type { BackupPolicy, OsPatchPolicy, ScanPolicy } from './policy.js';
import type { WorkspaceCluster } from './workspace.js';

/**
 * The kind of a Kubernetes role binding. Mirrors `v1ClusterRbacBinding.type`.
 *
 * A newer server may return other values.
 */
export const BindingType = {
  /** Grants the role within one namespace. */
  RoleBinding: 'RoleBinding',
  /** Grants the role across the whole cluster. */
  ClusterRoleBinding: 'ClusterRoleBinding',
} as const;
export type BindingType = (typeof BindingType)[keyof typeof BindingType];

/**
 * The role of a cluster in a HyperShift deployment. Mirrors `v1ClusterDeploymentType`.
 *
 * A newer server may return other values.
 */
export const DeploymentType = {
  /** The cluster hosts the control planes of other clusters. */
  HyperShift: 'hypershift',
  /** The cluster's control plane is hosted on another cluster. */
  OpenShift: 'openshift',
} as const;
export type DeploymentType = (typeof DeploymentType)[keyof typeof DeploymentType];

/**
 * How virtual clusters are exposed on their host cluster. Mirrors `v1HostClusterEndpoint.type`.
 *
 * A newer server may return other values.
 */
export const HostEndpointType = {
  /** The host cluster exposes its virtual clusters through an ingress. */
  Ingress: 'Ingress',
  /** The host cluster exposes its virtual clusters through a load balancer. */
  LoadBalancer: 'LoadBalancer',
} as const;
export type HostEndpointType = (typeof HostEndpointType)[keyof typeof HostEndpointType];

/**
 * The kind of a Kubernetes role. Mirrors `v1ClusterRoleRef.kind`.
 *
 * A newer server may return other values.
 */
export const RoleKind = {
  /** A Kubernetes Role, which applies in one namespace. */
  Role: 'Role',
  /** A Kubernetes ClusterRole, which is not tied to a namespace. */
  ClusterRole: 'ClusterRole',
} as const;
export type RoleKind = (typeof RoleKind)[keyof typeof RoleKind];

/**
 * The kind of subject in a Kubernetes role binding. Mirrors `v1ClusterRbacSubjects.type`.
 *
 * A newer server may return other values.
 */
export const SubjectType = {
  /** A Kubernetes user. */
  User: 'User',
  /** A Kubernetes group. */
  Group: 'Group',
  /** A Kubernetes service account. */
  ServiceAccount: 'ServiceAccount',
} as const;
export type SubjectType = (typeof SubjectType)[keyof typeof SubjectType];

/**
 * A filter for listing clusters. A cluster must match every field that you set. Mirrors
 * `v1SearchFilterSummarySpec`.
 */
export interface ClusterFilter {
  /** Only clusters with exactly this name. */
  name?: string;
  /** Only clusters whose name contains this text. */
  name_contains?: string;
  /** Only clusters in one of these states. */
  state?: Many<ClusterState>;
  /** Only clusters that have all of these tags, each written as `key:value` or `key`. */
  tags?: Many<string>;
  /** Only clusters of this cloud type, such as `maas`. */
  cloud?: string;
  /** Whether to list deleted clusters instead of existing ones. */
  deleted?: boolean;
  /** Whether to list virtual clusters instead of regular ones. */
  nested?: boolean;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The configuration of a new MAAS cluster.
 *
 * A cluster needs a cloud account, a MAAS DNS domain, an infrastructure profile and a control plane pool. Pass the
 * options to `Clusters.validate` or `Clusters.create`.
 *
 * Mirrors `v1SpectroMaasClusterEntity`.
 */
export interface ClusterOptions {
  /** The name of the cluster. Must be unique within its project. */
  name: string;
  /**
   * The labels of the cluster. The Palette console shows the label `env` with the value `prod` as the tag
   * `env:prod`. A label with the value `spectro__tag` appears as a tag with only its name.
   */
  labels?: Record<string, string> | undefined;
  /** The annotations of the cluster. */
  annotations?: Record<string, string> | undefined;
  /** The UID of the cloud account to use. */
  cloud_account_uid: string | Pick<CloudAccount, 'metadata'>;
  /**
   * The cluster profiles: one infrastructure profile and any add-on profiles. Give each as `name@version`, or with
   * its options.
   */
  profiles?: Many<ProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** The node pools. One of them must be the control plane pool. */
  node_pools?: Many<NodePoolOptions> | undefined;
  /** The MAAS DNS domain. Cannot be changed after the cluster is created. */
  domain: string;
  /** NTP servers that override those in the OS image. */
  ntp_servers?: Many<string> | undefined;
  /** The SSH public keys to install for the `spectro` user on each node. */
  ssh_keys?: Many<string> | undefined;
  /** Whether nodes get static IP addresses. If true, every node pool needs a `network`. */
  static_ip?: boolean | undefined;
  /** Whether to set up the nodes as hosts for LXD virtual machines. */
  enable_lxd_vm?: boolean | undefined;
  /** The UID of a cluster template to use instead of `profiles`. Requires `timezone`. */
  template_uid?: string | Pick<ClusterTemplate, 'metadata'> | TemplateReference | TemplateUse | undefined;
  /** How Palette manages the cluster. Default: `PureManage`. */
  cluster_type?: ClusterType | undefined;
  /** The schedule and content of backups. */
  backup_policy?: BackupPolicy | undefined;
  /** The schedule of compliance scans. */
  scan_policy?: ScanPolicy | undefined;
  /** The OS patching schedule for the nodes. */
  os_patch_policy?: OsPatchPolicy | undefined;
  /** How long a control plane node can be `NotReady` before it is replaced, such as `10m`. */
  control_plane_health_check_timeout?: string | undefined;
  /** Whether to update worker pools in parallel. Default: one pool at a time. */
  update_worker_pools_in_parallel?: boolean | undefined;
  /** The cluster's time zone, such as `Europe/Berlin`. */
  timezone?: string | undefined;
  /** Whether Palette's management of the cluster is paused. */
  pause?: boolean | undefined;
  /** Free-form text to store with the cluster. */
  meta_attribute?: string | undefined;
  /** The geographic location of the cluster. */
  location?: Location | undefined;
  /** The settings for hosting virtual clusters on this cluster. */
  host_cluster?: HostClusterOptions | undefined;
  /** The cluster's OpenShift or HyperShift settings. */
  hyper_shift?: HyperShiftOptions | undefined;
  /** The resource quotas for the cluster's namespaces. */
  namespaces?: Many<NamespaceOptions> | undefined;
  /** The Kubernetes role bindings to create on the cluster. */
  rbacs?: Many<RbacOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The settings for hosting virtual clusters on a cluster. Mirrors `v1HostClusterConfig`. */
export interface HostClusterOptions {
  /** Whether the cluster can host virtual clusters. */
  enabled?: boolean | undefined;
  /** How virtual clusters are exposed: through an ingress or a load balancer. */
  endpoint_type?: HostEndpointType | undefined;
  /** The hostname of the ingress that exposes the virtual clusters. */
  ingress_host?: string | undefined;
  /** The port of the ingress that exposes the virtual clusters. */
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

/** The OpenShift or HyperShift settings of a cluster. Mirrors `v1HyperShiftConfig`. */
export interface HyperShiftOptions {
  /** The cluster's role: a HyperShift host or a hosted OpenShift cluster. */
  deployment_type?: DeploymentType | undefined;
  /** The UID of the cluster that hosts the control plane. Required for `openshift`. */
  host_cluster_uid?: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The geographic location of a cluster. Mirrors `v1ClusterLocation`. */
export interface Location {
  /** The code of the country where the cluster is located. */
  country_code?: string | undefined;
  /** The name of the country where the cluster is located. */
  country_name?: string | undefined;
  /** The code of the geographic region where the cluster is located. */
  region_code?: string | undefined;
  /** The name of the geographic region where the cluster is located. */
  region_name?: string | undefined;
  /** The latitude of the cluster's location, in degrees. */
  latitude?: number | undefined;
  /** The longitude of the cluster's location, in degrees. */
  longitude?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The resource quota for a namespace. Mirrors `v1ClusterNamespaceResourceInputEntity`. */
export interface NamespaceOptions {
  /** The namespace name, or a regular expression if `is_regex` is set. */
  name: string;
  /** Whether the namespace's name is a regular expression. */
  is_regex?: boolean | undefined;
  /** Maximum number of CPU cores that the namespace can use. */
  cpu_cores?: number | undefined;
  /** Maximum memory that the namespace can use, in MiB. */
  memory_mib?: number | undefined;
  /** Maximum number of GPUs that the namespace can use. -1 means no limit. */
  gpu_limit?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A change to the profiles attached to a cluster. Mirrors `v1SpectroClusterProfiles`. */
export interface ProfilesOptions {
  /** The profiles to attach or update. Required. */
  profiles?: Many<ProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** When to apply the change. Default: immediately. */
  apply?: ApplyAction | undefined;
  /** Whether to mark the notification for this update as resolved. Default: false. */
  resolve_notification?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A named set of Kubernetes role bindings. Mirrors `v1ClusterRbacInputEntity`. */
export interface RbacOptions {
  /** The name of the set of role bindings. */
  name?: string | undefined;
  /** The role bindings in the set. */
  bindings?: Many<RoleBindingOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A Kubernetes role binding, which grants a role to subjects. Mirrors `v1ClusterRbacBinding`. */
export interface RoleBindingOptions {
  /** The kind of binding: `RoleBinding` or `ClusterRoleBinding`. */
  kind?: BindingType | undefined;
  /** The namespace that a `RoleBinding` applies to. */
  namespace?: string | undefined;
  /** The kind of role: `Role` or `ClusterRole`. */
  role_kind?: RoleKind | undefined;
  /** The name of the Kubernetes role to grant. */
  role_name?: string | undefined;
  /** The users, groups and service accounts that are granted the role. */
  subjects?: Many<SubjectOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A subject of a role binding: a user, group or service account. Mirrors `v1ClusterRbacSubjects`. */
export interface SubjectOptions {
  /** The kind of subject: user, group or service account. */
  kind?: SubjectType | undefined;
  /** The name of the user, group or service account. */
  name?: string | undefined;
  /** The namespace of the service account. */
  namespace?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
