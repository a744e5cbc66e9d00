// Made by `make generate` from the types of lifecycle-core.

/**
 * One operation for the caller to execute, such as allocating a machine or draining a node.
 *
 * Execute the action only if no pending action has the same `id` and its `Guard` holds at that moment. An action is
 * safe to repeat as long as its guard holds.
 */
export type Action = {
  /** Number of this attempt at the action, starting at 1. The number is used only for display. */
  attempt: number;
  /** Preconditions to check immediately before executing the action. An action without a guard is unconditional. */
  guard?: Guard | null;
  /**
   * Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
   * without a node, the node part is the MAAS system ID.
   */
  id: string;
} & ({
  /** Name of the node that will run on the machine. */
  node: string;
  /** MAAS system ID of the machine to allocate. */
  system_id: string;
  verb: 'allocate';
  /** MAAS availability zone of the machine. */
  zone: string;
} | {
  /** Whether the node initializes the control plane, joins the control plane or joins as a worker. */
  mode: DeployMode;
  /** Name of the node to deploy. */
  node: string;
  /** Revision (configuration hash) to deploy. */
  revision: string;
  /** MAAS system ID of the machine to deploy. */
  system_id: string;
  verb: 'deploy';
} | {
  /** Name of the cluster or gateway that the timestamp belongs to. */
  cluster: string;
  /** Which timestamp of the cluster or node to store. */
  field: RecordField;
  /** Name of the node that the timestamp belongs to. Only set for `joined_ms`. */
  node?: string | null;
  /** The timestamp, in milliseconds since the Unix epoch. */
  value: number;
  verb: 'record';
} | {
  /** Name of the node to add to the control-plane endpoint. */
  node: string;
  verb: 'attach_endpoint';
} | {
  /** Name of the node to remove from the control-plane endpoint. */
  node: string;
  verb: 'detach_endpoint';
} | {
  /** Deadline for the drain, in milliseconds since the Unix epoch. */
  deadline_ms: number;
  /** Name of the node to drain. */
  node: string;
  verb: 'drain';
} | {
  /** Name of the node to uncordon. */
  node: string;
  verb: 'cancel_drain';
} | {
  /** Name of the node that is the current etcd leader. */
  from: string;
  /** Name of the node that becomes the etcd leader. */
  to: string;
  verb: 'move_etcd_leader';
} | {
  /** Whether the member is a voter or a learner. */
  kind: MemberKind;
  /** ID of the etcd member to remove. */
  member_id: string;
  verb: 'remove_etcd_member';
} | {
  /** How to erase the machine's disks. */
  erase: Erase;
  /** MAAS system ID of the machine to release. */
  system_id: string;
  verb: 'release';
} | {
  /** Name of the node to delete. */
  node: string;
  verb: 'delete_node_object';
} | {
  /** Name of the node whose machine to power on. */
  node: string;
  verb: 'power_on';
} | {
  /** Name of the node whose machine to power-cycle. */
  node: string;
  verb: 'power_cycle';
} | {
  /** Hash of the new labels and taints. */
  inplace_revision: string;
  /** Name of the node whose labels and taints to update. */
  node: string;
  verb: 'apply_in_place';
} | {
  /** Name of the deleted cluster or gateway. */
  cluster: string;
  /** Whether this is the result of a force delete. */
  forced: boolean;
  /** MAAS system IDs of the machines that were not released. */
  orphans: string[];
  verb: 'finish_deleted';
} | {
  /** Details of the notification, such as the machine's system ID. */
  args: Record<string, unknown>;
  /** Type of the notification, such as `SuggestMarkBroken` or `PendingStuck`. */
  code: string;
  verb: 'notify';
} | {
  verb: 'unknown';
});

/** Palette add-on profile of a cluster, such as a load balancer or monitoring. */
export interface AddonProfile {
  /** Name of the add-on profile. */
  name: string;
  /** Pack values for this cluster, which override the values in the add-on profile. Default: none. */
  packs?: PackOverride[];
  /**
   * Scope in which to find the add-on profile. Default: the scope of the attached profile with this name, or else
   * the first of `project`, `tenant` and `system` that has the profile.
   */
  scope?: ProfileScope | null;
  /**
   * Values for the add-on profile's variables, keyed by variable name. Each value is a string, or a secret such as
   * `{env: GRAFANA_PASSWORD, version: 2}`. Default: none.
   */
  variables?: Record<string, VariableValue>;
  /**
   * Version of the add-on profile, or `latest` for the highest published version that is not a pre-release. Default:
   * the attached version, or `latest` if none is attached and in a run that applies the profile's document too.
   */
  version?: string | null;
}

/** The result of an accepted request: the new desired state and any warnings. */
export interface Admission {
  /** The desired state with the request applied. Store it as `World.desired`. */
  desired: Desired;
  /** Warnings that did not prevent the request from being accepted. */
  warnings: Finding[];
}

/** The result of an adoption. */
export interface AdoptedMachines {
  /** The hostnames of the selected machines that were members already. */
  already_members: string[];
  /** The hostnames of the machines that became members. */
  machines: string[];
  /** The name of the document. */
  name: string;
  /** What the adoption assumed, and what the next `apply` will do. */
  notes: string[];
  /** The pool that the machines joined. */
  pool: string;
  /** The warnings of the preview. */
  warnings: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The plan for an adoption. */
export interface AdoptionPreview {
  /** The hostnames of the selected machines that are members already. */
  already_members: string[];
  /** The problems that prevent the adoption. */
  blockers: Problem[];
  /** Whether the machines can be adopted. If not, `blockers` has the reasons. */
  feasible: boolean;
  /** The hostnames of the machines that will become members. */
  machines: string[];
  /** The name of the document. */
  name: string;
  /** What `apply` would do after the adoption. Absent if a selected machine cannot join the pool at all. */
  next_apply?: PoolsPreview | null;
  /** What the adoption assumes because MAAS cannot confirm it. */
  notes: string[];
  /** The pool that the machines join. */
  pool: string;
  /** Warnings, for example about machines that the next `apply` will replace. */
  warnings: Problem[];
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** A resource in use that an operation may release, redeploy or delete. */
export interface AffectedResource {
  /** The MAAS ID of the current installation on a machine in a machine pool. */
  installation?: number | null;
  /** The kind of resource. */
  kind: ResourceKind;
  /** The name of the resource. */
  name: string;
  /** The pool of a machine. */
  pool?: string | null;
  /**
   * When a machine in a machine pool was allocated, in milliseconds since the epoch. This tells allocations apart,
   * because the system ID stays the same.
   */
  taken_ms?: number | null;
  /** The MAAS system ID of a machine in a machine pool. Otherwise the UID in Palette or Kubernetes. */
  uid: string;
}

/** Summary of a preview of the same request with a different strategy or one more spare machine. */
export interface Alternative {
  /** How this alternative differs from the requested plan. */
  change: Change;
  /** Estimated duration in seconds, if every step takes its median time. */
  duration_p50_s: number;
  /** Whether the alternative plan reaches the desired state. */
  feasible: boolean;
  /** Minimum number of available nodes in each pool at any time, keyed by `cluster/pool`. */
  min_available: Record<string, number>;
  /** Maximum number of machines that each pool uses at any time, keyed by `cluster/pool`. */
  peak_machines: Record<string, number>;
}

/** The type of answer that a wizard question expects. */
export type AnswerKind = 'text' | 'texts' | 'yes_no' | 'one' | 'several' | 'secret';

/** The result of applying a cluster document. */
export interface AppliedCluster {
  /** The changes made to an existing cluster. Empty if it was up to date. */
  changes: ClusterChange[];
  /** The duration in seconds, on the driver's clock. */
  duration_s: number;
  /** Whether this operation created the cluster. */
  is_new: boolean;
  /** The last observed status of the cluster. */
  look: DriverStatus;
  /** The cluster's name. */
  name: string;
  /** The cluster's UID. */
  uid: string;
  /** Risks, document fields that had no effect, and changes that other clients made during the operation. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The result of applying a machine pools document. */
export interface AppliedPools {
  /** The duration of the operation, in seconds. */
  duration_s: number;
  /** The final status of the machines. */
  look: DriverStatus;
  /** The name of the document. */
  name: string;
  /** Warnings about machines that were skipped because they are locked or in maintenance. */
  warnings: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The result of applying a cluster profile document. */
export interface AppliedProfile {
  /** The changes that were made. For a new version, the differences from the previous one. */
  changes: ProfileChange[];
  /** Whether this operation published the version for the first time. */
  is_new: boolean;
  /** The name of the profile. */
  name: string;
  /** The UID of this version in Palette. */
  uid: string;
  /** The published version. */
  version: string;
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** CPU architecture of a pool's machines. */
export type Arch = 'amd64' | 'arm64';

/** Settings for scheduled backups of the cluster's Kubernetes objects and volumes. */
export interface BackupPolicy {
  /** Include persistent volumes in the backups. Default: `true` for a new policy. An existing policy keeps its value. */
  include_all_disks?: boolean;
  /**
   * Whether to back up cluster-scoped Kubernetes resources: `always`, `never` or `auto`. With `auto`, a backup
   * includes only the cluster-scoped resources that are related to the backed-up objects. Default: `auto`.
   */
  include_cluster_resources?: IncludeClusterResources;
  /** Name of the backup location in Palette. */
  location: string;
  /** Namespaces to back up. Default: all namespaces. */
  namespaces?: string[];
  /** Prefix for backup names. */
  prefix?: string | null;
  /** Cron schedule for the backups. */
  schedule: Schedule;
  /** Retention period of each backup, in hours. The minimum is 1 hour. */
  ttl_hours: number;
}

/** A user, group or service account in a role binding. */
export interface BindingSubject {
  /** Kind of the subject: `User`, `Group` or `ServiceAccount`. */
  kind: BindingSubjectKind;
  /** Name of the subject. A user or group has the name that your identity provider gives it. */
  name: string;
  /** Namespace of a service account. This field is required for a service account, and not allowed otherwise. */
  namespace?: string | null;
}

/** Kind of a subject in a role binding. */
export type BindingSubjectKind = 'User' | 'Group' | 'ServiceAccount';

/** Kind of the role in a role binding. */
export type BoundRoleKind = 'ClusterRole' | 'Role';

/** Result of `check_capacity`: whether there are enough free machines for each pool of a cluster. */
export interface CapacityReport {
  /** Whether every pool can get all the machines that it needs. */
  enough: boolean;
  /** Result for each pool: the control plane first, then the worker pools in order. */
  pools: PoolCapacity[];
}

/** How an alternative plan differs from the requested one. */
export type Change = 'other_strategy' | 'one_more_spare';

/** The result of one preflight check. */
export interface Check {
  /** The subject of the check. */
  name: CheckName;
  /** The outcome of the check. */
  outcome: CheckOutcome;
  /** The errors and warnings that the check found. */
  problems?: Problem[];
  /** A short summary of the result. */
  summary: string;
}

/** The subject of a preflight check. */
export type CheckName = 'document' | 'maas_server' | 'palette_server' | 'maas_key' | 'palette_key' | 'project' | 'gateway' | 'cloud_account' | 'cluster_profile' | 'name' | 'dns' | 'clocks' | 'backups' | 'domain' | 'image' | 'placement' | 'machines' | 'network' | 'plan' | 'bootstrap_cluster';

/** The outcome of a preflight check. */
export type CheckOutcome = 'passed' | 'warned' | 'failed' | 'skipped';

/** One possible answer to a wizard question. */
export interface Choice {
  /** Additional information, such as `5 matching machines`. */
  detail?: string;
  /** The value to submit as the answer. */
  value: unknown;
}

/**
 * Palette cloud account that gives access to MAAS. The MAAS API key comes from the environment, never from the
 * document.
 */
export interface CloudAccount {
  /**
   * Name of the Private Cloud Gateway through which Palette reaches MAAS. A self-hosted Palette also has the
   * built-in `System Private Gateway`.
   */
  gateway: string;
  /**
   * URL at which the gateway reaches MAAS, such as `http://10.11.12.13:5240/MAAS`. A new cloud account gets this URL,
   * and an existing account must have it. Default: the URL that palette-maas uses for MAAS.
   */
  maas_url?: string | null;
  /** Name of the Palette cloud account. `apply` creates the cloud account if it does not exist. */
  name: string;
}

/** One difference between a cluster and its document. */
export type ClusterChange = {
  /** The name and version of the attached profile. */
  from: string;
  kind: 'profile';
  /** The packs that differ, by name and version or as `values of …`. */
  packs: string[];
  /** Whether the change replaces nodes. Pools that skip updates keep their nodes. */
  replaces_nodes: boolean;
  /** The name and version of the desired profile. */
  to: string;
  /** Formats the value as text. */
  toString(): string;
} | {
  /** The fields that differ. */
  fields: string[];
  kind: 'pool';
  /** The name of the pool. */
  pool: string;
  /** Whether the change replaces the nodes of this pool. */
  replaces_nodes: boolean;
} | {
  kind: 'new_pool';
  /** The name of the pool. */
  pool: string;
  /** The number of nodes. */
  size: number;
} | {
  kind: 'removed_pool';
  /** The name of the pool. */
  pool: string;
  /** The number of nodes. */
  size: number;
} | {
  /** The fields that differ. */
  fields: string[];
  kind: 'settings';
  /** Whether the change replaces all nodes. */
  replaces_nodes: boolean;
} | {
  /** The packs and variables that differ, without their values. */
  details: string[];
  /** The attached version. Absent if the profile is not attached. */
  from?: string | null;
  kind: 'addon_profile';
  /** The name of the profile. */
  name: string;
  /** The desired version. Absent if the profile is to be detached. */
  to?: string | null;
};

/**
 * Desired configuration of a Kubernetes cluster on MAAS machines: the contents of `cluster.yaml`.
 *
 * The document defines a control plane, worker pools and network ranges. Its `managed_by` field selects Palette or
 * Cluster API to create and update the cluster. It contains no credentials. See `examples/cluster.yaml` for a
 * commented example.
 */
export interface ClusterDocument {
  /** Palette add-on profiles to attach, upgrade and configure. Default: none. */
  addon_profiles?: AddonProfile[];
  /**
   * Kubernetes manifests to install in the cluster, such as the CNI plugin. Each entry is either the path of a
   * manifest file, relative to the document, or a manifest written inline as multi-line YAML. With Palette, use
   * `addon_profiles` instead. Default: none.
   */
  addons?: string[];
  /** Palette cloud account that gives access to MAAS. This field is required when `managed_by` is `palette`. */
  cloud_account?: CloudAccount | null;
  /**
   * Palette cluster profile to deploy, with optional pack overrides. This field is required when `managed_by` is
   * `palette`.
   */
  cluster_profile?: ClusterProfile | null;
  /** Size, machine constraints and update settings of the control plane. */
  control_plane: ControlPlaneDocument;
  /**
   * Refuse to delete the cluster, until an `apply` has removed this setting. The protection starts when the creation
   * has finished. Default: `false`.
   */
  deletion_protection?: boolean;
  /** Free-text description of the cluster. */
  description?: string | null;
  /** MAAS DNS domain of the cluster's machines. You cannot change the domain after the cluster is created. */
  domain: string;
  /** Palette management features: OS patching, scans and backups. All of the features are disabled by default. */
  features?: Features;
  /**
   * MAAS image to deploy, such as `ubuntu/jammy` or `custom/golden`. Cluster API requires an image that includes
   * Kubernetes. With Palette, the OS pack of the cluster profile selects the image.
   */
  image?: string | null;
  /**
   * Kubernetes version of the nodes, such as `1.33.4`. Cluster API requires this field. With Palette, set this field
   * to the cluster profile's Kubernetes version, so that palette-maas can check an upgrade before it starts.
   */
  kubernetes_version?: Version | null;
  /**
   * Back end that creates and updates the cluster: `palette`, or `cluster_api` (Cluster API with the MAAS provider).
   * A cluster document with `managed_by: engine` can be previewed but not applied. Default: `palette`.
   */
  managed_by?: ManagedBy;
  /**
   * Maximum number of in-use machines that one run with this document may release or redeploy. If the plan exceeds
   * this limit, the run fails before it changes anything. The limit is a number, or a percentage of the current
   * machines (rounded down). `delete` ignores it. Default: no limit.
   */
  max_lost?: Pct | null;
  /** Name of the cluster: 1 to 63 lowercase letters, digits and dashes. Palette may accept only 3 to 33. */
  name: string;
  /** Namespaces that Palette creates in the cluster, with their quotas. `apply` never deletes a namespace. */
  namespaces?: NamespaceDocument[] | null;
  /** IP address ranges for machines, pods and services. */
  network?: NetworkDocument;
  /** NTP servers for the nodes. Default: the servers configured in the image. */
  ntp_servers?: string[];
  /** Keep Palette's agent in the cluster at its version when Palette itself is upgraded. Default: `false`. */
  pause_agent_upgrades?: boolean | null;
  /**
   * Name or UID of the Palette project of the cluster. It overrides `PALETTE_PROJECT`, the login profile and
   * the project of the driver's client. Default: their project.
   */
  project?: string | null;
  /** Role bindings that Palette creates in the cluster. Default: none. */
  role_bindings?: RoleBindingDocument[] | null;
  /** Version of the document format, which must be 1. Default: 1. */
  schema_version?: number;
  /** Public SSH keys that are authorized to log in to the nodes, each as a line of `authorized_keys`. Default: none. */
  ssh_keys?: string[];
  /** Palette tags for the cluster, each either `key:value` or a single word. Default: none. */
  tags?: string[];
  /** IANA time zone in which Palette schedules the cluster's maintenance, such as `Europe/Berlin`. */
  time_zone?: string | null;
  /**
   * Names of the worker pools, in the order in which to update them. Each listed pool is updated after the previous
   * pool finishes, and unlisted pools are updated last. If the list is empty, Palette chooses the order, and
   * `managed_by: engine` updates the pools in name order.
   */
  update_order?: string[];
  /**
   * Register the cluster's machines as MAAS VM hosts, so that other clusters can run on them with `on_vm_hosts`. On
   * VM hosts, the cluster's CNI plugin must not alter the host network: Cilium works, but Calico does not. Default:
   * `false`.
   */
  vm_hosts?: boolean;
  /** Worker pools of the cluster. Default: none. */
  workers?: WorkerPoolDocument[];
}

/** State that the engine remembers about a cluster or gateway. */
export interface ClusterMemory {
  /** Time since which the cluster's observations have been too incomplete to trust. */
  doubted_since_ms?: number | null;
  /** Time at which the engine first saw each etcd member that has no node, keyed by member ID. */
  ghosts?: Record<string, number>;
  /**
   * State of the circuit breaker that stops node removals after many nodes fail at once. Absent if it has not
   * tripped.
   */
  mass_failure?: MassFailure | null;
  /** Time at which the cluster began Deleting or Aborting. The 15-minute wait for a force delete starts at this time. */
  terminating_since_ms?: number | null;
}

/** Stored record of a cluster or gateway: its reported state and lifecycle timestamps. */
export interface ClusterObs {
  /** Time at which aborting the cluster's provisioning began, in milliseconds since the Unix epoch. */
  abort_started_ms?: number | null;
  /** Time at which the cluster's deletion began, in milliseconds since the Unix epoch. */
  deletion_started_ms?: number | null;
  /** Whether the API server of the first control-plane node has ever responded. Once true, it stays true. */
  initialized?: boolean;
  /** Status or error message that Palette reports. */
  message?: string | null;
  /**
   * MAAS system IDs of the machines that a force delete left unreleased, including those of earlier clusters with
   * the same name.
   */
  orphans?: string[];
  /** Time at which all of the cluster's pools first had all of their nodes, in milliseconds since the Unix epoch. */
  provisioned_ms?: number | null;
  /**
   * Description of a storage rebuild in progress, such as `ceph: 12 placement groups degraded`. While this is set,
   * the engine drains and releases no further healthy nodes.
   */
  rebuilding?: string | null;
  /** Time at which the cluster's creation was requested. The time distinguishes clusters that reuse a name. */
  requested_ms?: number | null;
  /** State that Palette reports. For an engine-managed cluster, the only value is `deleted`. */
  state?: string | null;
  /** Time at which the current update began, in milliseconds since the Unix epoch. */
  update_started_ms?: number | null;
}

/** The changes that `apply` would make to a cluster. */
export interface ClusterPreview {
  /** The plan to save and approve. Absent if the document cannot be applied. */
  agreement?: SavedPlan | null;
  /** Problems that prevent applying the document. */
  blockers?: Problem[];
  /** The differences between the cluster and the document. Empty for a new cluster. */
  changes: ClusterChange[];
  /** Whether the document can be applied, which means that `blockers` is empty. */
  feasible: boolean;
  /** The number of machines in use now. */
  in_use: number;
  /** Whether the cluster will be created. */
  is_new: boolean;
  /** The cluster's name. */
  name: string;
  /**
   * Whether `apply` needs approval because it replaces nodes, or removes a pool that has some. See
   * `approve_repave`.
   */
  needs_approval: boolean;
  /** The settings and pools that the cluster has, and that no document has set. `apply` keeps them. */
  not_managed?: string[];
  /** The steps and risks of the change. Empty if the change is infeasible as a whole. */
  plan: Plan;
  /**
   * The cluster's Palette project. Empty for the tenant scope. Absent if it is unknown or the back end has no
   * projects.
   */
  project?: string | null;
  /** What remains of earlier changes. The steps and the duration in `plan` include it. */
  remaining?: RemainingWork[];
  /** The nodes that leave without a successor, by pool. Where the back end chooses, it has all candidates. */
  removes?: Record<string, string[]>;
  /** The hostnames of the nodes that will be replaced. */
  replaces: string[];
  /** An earlier operation that is still in progress, and that `apply` will wait for. */
  unfinished?: Unfinished | null;
  /** Problems that do not prevent applying the document. */
  warnings?: Problem[];
  /** The longest time without a ready worker, in seconds. 0 if a worker is always ready, and for a new cluster. */
  without_workers_s: number;
  /** Whether `apply` has anything to do. Not enumerable. */
  readonly has_changes: boolean;
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** Reference to a Palette cluster profile by name or UID, with optional overrides. */
export interface ClusterProfile {
  /** Name of the cluster profile. Identify the profile by either `name` or `uid`. */
  name?: string | null;
  /** Pack values for this cluster, which override the values in the cluster profile. Default: none. */
  packs?: PackOverride[];
  /**
   * Scope in which to find the cluster profile by `name`. Default: the scope of the attached profile with this name,
   * or else the first of `project`, `tenant` and `system` that has the profile.
   */
  scope?: ProfileScope | null;
  /**
   * Profile variables whose values come from the environment, keyed by variable name. Each entry has the form
   * `{env: REGISTRY_TOKEN, version: 2}`. Default: none.
   */
  secret_variables?: Record<string, SecretVariable>;
  /** UID of the cluster profile. Identify the profile by either `name` or `uid`. */
  uid?: string | null;
  /** Values for the profile's variables, keyed by variable name. Default: none. */
  variables?: Record<string, string>;
  /**
   * Version of the cluster profile, or `latest` for the highest published version that is not a pre-release. It needs
   * `name`. Default: the attached version, or `latest` for a new cluster and in a run that applies the profile's
   * document too.
   */
  version?: string | null;
}

/**
 * Desired state of one cluster, in the form that the engine works with.
 *
 * A spec contains the cluster's pools and network, and records requests such as a pause or a deletion. Build one in
 * code, or convert a cluster document with its `plan` method.
 */
export interface ClusterSpec {
  /** Time at which an abort of the cluster's provisioning was requested, in milliseconds since the Unix epoch. */
  abort_requested_ms?: number | null;
  /**
   * Allow a control plane of 7 nodes on Palette, where validation otherwise accepts at most 5. Other back ends allow
   * 7 nodes either way.
   */
  allow_large_control_plane?: boolean;
  /** Names of the nodes that an operator has confirmed to be powered off. */
  confirmed_off?: string[];
  /** The control-plane pool. Absent for machine pools, which have no control plane. */
  control_plane?: PoolSpec | null;
  /** Time at which the cluster's deletion was requested, in milliseconds since the Unix epoch. */
  delete_requested_ms?: number | null;
  /** Where the cluster's etcd runs, and whether its members are observable. Default: `stacked`. */
  etcd?: Etcd;
  /** The accepted force delete request, if there is one. */
  force_delete?: ForceDelete | null;
  /** Name of the cluster. The name must be unique among clusters and gateways. */
  id: string;
  /** The times at which the engine may start to drain a healthy worker, in order and without overlaps. Default: always. */
  maintenance_windows?: Opening[] | null;
  /**
   * Back end that manages the cluster. For Palette and Cluster API, the engine validates, previews and reports
   * status, but returns no actions. Default: `engine`.
   */
  managed_by?: ManagedBy;
  /** Subnet and IP address ranges of the cluster. */
  network?: NetSpec;
  /** Whether the cluster is paused. The engine does not create, replace or remove nodes of a paused cluster. */
  paused?: boolean;
  /**
   * Name of the gateway through which the cluster is created and deleted. If absent, the cluster never waits for a
   * gateway.
   */
  pcg_id?: string | null;
  /** Priority when clusters compete for machines, from 0 (highest) to 9 (lowest). Default: 5. */
  priority?: number;
  /** Approval state of changes that replace nodes. Default: `approved`. */
  repave?: Repave;
  /**
   * Time at which the cluster was requested, in milliseconds since the Unix epoch. Earlier requests are provisioned
   * first.
   */
  requested_ms: number;
  /**
   * Time of the last resume request, in milliseconds since the Unix epoch. It clears any earlier rolling update
   * suspension or open circuit breaker.
   */
  resumed_ms?: number | null;
  /** Whether a deleted cluster had the same name. If so, the engine ignores the observed record of that cluster. */
  reuses_name?: boolean;
  /** Names of worker pools, in the order in which to update them. Unlisted pools go last, sorted by name. */
  update_order?: string[];
  /** The cluster's worker pools. */
  workers?: PoolSpec[];
}

/** The stable code of a refusal or a warning. */
export type Code = 'E_CP_SIZE_EVEN' | 'E_CP_SIZE_ZERO' | 'E_CP_SIZE_TOO_LARGE' | 'E_CP_CONTRACT_SINGLE' | 'E_CP_STRATEGY' | 'E_CP_MULTI_STEP_LOSS' | 'E_NO_SPARE_SINGLE_NODE' | 'E_SURGE_AND_UNAVAILABLE_ZERO' | 'E_CONTRACT_WOULD_LOSE_CAPACITY' | 'E_CAPACITY' | 'E_DELETE_NOT_PROVISIONED' | 'E_ABORT_ALREADY_PROVISIONED' | 'E_FORCE_NOT_DELETING' | 'E_FORCE_TOO_EARLY' | 'E_FORBIDDEN_ROLE' | 'E_UPDATE_WHILE_PROVISIONING' | 'E_TERMINATING' | 'E_DELETED' | 'E_REPAVE_NOT_APPROVED' | 'E_PCG_IN_USE' | 'E_PCG_SHRINK' | 'E_PCG_SIZE' | 'E_PCG_RESIZE_BUSY' | 'E_PCG_UNHEALTHY' | 'E_PCG_MISSING' | 'E_VERSION_SKEW' | 'E_VERSION_SKIP' | 'E_DOWNGRADE' | 'E_IP_SHORT' | 'E_CIDR_OVERLAP' | 'E_CIDR_TOO_SMALL' | 'E_CIDR_NOT_CANONICAL' | 'E_NO_PROXY' | 'E_VIP_IN_CIDR' | 'E_VIP_OUTSIDE_SUBNET' | 'E_STALE_INPUT' | 'E_POOL_LAST_CP' | 'E_POOL_DUPLICATE' | 'E_AZ_UNKNOWN' | 'E_TAINT_EFFECT' | 'E_LABEL_SYNTAX' | 'E_NAME_TAKEN' | 'E_NOT_FOUND' | 'E_LIMIT' | 'E_UNSUPPORTED' | 'E_UNKNOWN_FIELD' | 'E_DUPLICATE_FIELD' | 'E_REQUIRED' | 'E_TYPE' | 'E_SYNTAX' | 'E_INVALID' | 'E_UNSENT_CONSTRAINT' | 'W_NO_SPARE' | 'W_MACHINE_UNFIT' | 'W_FREE_FOR_A_MOMENT' | 'W_SMALL_MEMORY' | 'W_IP_PEAK' | 'W_IP_HEADROOM' | 'W_PODS_SHARED' | 'W_MAAS_DEFAULT_SUBNET' | 'W_ORPHANS' | 'W_CUSTOM_ROUNDED_TO_ZERO' | 'W_TOLERANCE_ZERO' | 'W_BELOW_FLOOR' | 'W_BELOW_SIZE' | 'W_ZONE_SPREAD' | 'W_LEFT_OUT' | 'W_WOULD_WAIT' | 'W_PACK_VALUES' | 'E_MAX_STEPS' | 'E_PAUSED' | 'E_FROZEN' | 'E_QUORUM_LOST' | 'E_STUCK' | 'TOO_MANY_LOST' | 'W_LOCAL_VOLUMES' | 'W_MANUAL_POWER' | 'E_EMPTY_VALUE' | 'W_NO_ZONES' | 'W_NO_PROGRESS' | 'W_NOT_REPORTED' | 'W_NAMESPACE_KEPT' | 'E_NOT_MENTIONED' | 'W_SAME_REVISION';

/** A status condition of a cluster or gateway, such as a lost etcd quorum or a shortage of machines. */
export interface Condition {
  /** Details of the condition, such as the affected node. */
  args: Record<string, unknown>;
  /** Code that identifies the status condition. */
  code: ConditionCode;
}

/** Types of status conditions for clusters and gateways. */
export type ConditionCode = 'Degraded' | 'QuorumLost' | 'EtcdUnknown' | 'EtcdNotObservable' | 'MassFailure' | 'ObservationStale' | 'CapacityShort' | 'RepavePendingApproval' | 'Paused' | 'Frozen' | 'BlockedByPcg' | 'QueuedBehindPcg' | 'MachineLocked' | 'ReturnStuck' | 'CannotRemediate' | 'InvalidSpec' | 'PaletteError' | 'ZoneSkewTolerated' | 'PendingStuck' | 'DrainBlocked' | 'OutOfService' | 'MayStillRun' | 'LeftBehind' | 'OutsideWindow';

/** The `control_plane` section of a cluster document: size, machine constraints and update settings. */
export interface ControlPlaneDocument {
  /**
   * Allow a control plane of 7 nodes on Palette. Without this field, validation rejects a Palette cluster with more
   * than 5 control-plane nodes. Cluster API allows 7 nodes either way. Default: `false`.
   */
  allow_large_control_plane?: boolean;
  /** Allow workloads to be scheduled on the control-plane nodes. Default: `false`. */
  allow_workloads?: boolean;
  /** Kubernetes annotations that Palette sets on the pool's nodes. Default: none. */
  annotations?: Record<string, string> | null;
  /** Time allowed for draining a node, in seconds. Palette does not support this field. Default: 900. */
  drain_deadline_s?: number;
  /**
   * How to erase the disks when a machine is released: `none`, `quick` or `secure`. This field applies only with
   * `managed_by: engine`. With Palette and Cluster API, MAAS and the Cluster API provider control erasure. Default:
   * `none`.
   */
  erase?: Erase;
  /**
   * YAML text with the `MachineHealthCheck` settings that Palette uses for this pool, such as `maxUnhealthy` and
   * `nodeStartupTimeout`. Changing the settings replaces the pool's nodes. An empty string removes the override.
   */
  health_check_override?: string | null;
  /**
   * Deploy the nodes to memory (ephemeral deployment) without writing to the disks. In-memory nodes require Cluster
   * API and at least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release
   * series. Default: `false`.
   */
  in_memory?: boolean;
  /** Kubernetes labels to set on the pool's nodes. Default: none. */
  labels?: Record<string, string>;
  /** Constraints for allocating the pool's MAAS machines. */
  machines: MachineRequirements;
  /**
   * Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. A value of 0
   * disables the replacement of unhealthy nodes. Only Cluster API uses this field.
   * In a pool of one or two, `40%` allows one node. Default: `40%`.
   */
  max_unhealthy?: Pct;
  /**
   * Name of the control-plane pool. With `managed_by: engine`, the pool's nodes are named `{name}-1`, `{name}-2` and
   * so on. Default: `control-plane`.
   */
  name?: string;
  /**
   * Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
   * node's removal despite PodDisruptionBudgets. Palette does not support this field. Default: `wait`.
   */
  on_drain_deadline?: OnDrainDeadline;
  /**
   * Action to take if an Expand First rolling update finds no free machine for the new node: `wait`,
   * `fallback_contract` or `refuse`. After an update has started, Palette and Cluster API always wait for a free
   * machine. Default: `wait`.
   */
  on_no_spare?: OnNoSpare;
  /**
   * Run the nodes as virtual machines that MAAS creates on its VM hosts. For virtual nodes, the minimums in
   * `machines` set the size of each VM, and the disk defaults to 60 GB. The resource pool, zones and tags in
   * `machines` select the VM hosts. Default: `false`.
   */
  on_vm_hosts?: boolean;
  /**
   * Strategy for replacing outdated nodes: `expand_first`, or `contract_first` (requires at least 3 nodes).
   * Default: `expand_first`.
   */
  rolling_update?: Strategy;
  /** Number of control-plane nodes: 1, 3, 5 or 7. */
  size: number;
  /** Kubernetes taints to set on the pool's nodes. Default: none. */
  taints?: Taint[];
}

/** The resources that an operation created or may have created, in the order in which to remove them. */
export type Created = Resource[];

/**
 * The result of `decide`: the actions to execute now, the current status, and the reasons for both.
 *
 * Execute `actions` in order, and keep `memory` for the next call. Call `decide` again when the observed state
 * changes, or at `next_wakeup_ms` at the latest.
 */
export interface Decision {
  /** Actions to execute now, in this order. */
  actions: Action[];
  /** Inconsistencies that the engine found in its input. */
  diagnostics: Diagnostic[];
  /** Explanations of what the engine did or is waiting for, for everything that is not in its desired state. */
  explain: Explain[];
  /** Engine state to pass as `World.memory` in the next call. */
  memory: Memory;
  /**
   * Latest time at which to call `decide` again, in milliseconds since the Unix epoch. If absent, call it when the
   * observed state changes.
   */
  next_wakeup_ms?: number | null;
  /** Current status of every cluster, gateway and pool. */
  status: FleetStatus;
}

/** The operation that removes a cluster. */
export type DeleteAction = 'delete' | 'abort';

/** The result of deleting a cluster or a gateway. */
export interface DeletedCluster {
  /** MAAS DNS names of its API server, which Palette never removes. They are harmless. */
  dns_names?: Leftover[];
  /** Seconds until all machines were released, on the driver's clock. */
  duration_s: number;
  /** Resources that you must remove manually. Normally empty. */
  leftovers: Leftover[];
  /**
   * Its former machines, with their current MAAS status. The label is `not verified` if MAAS has not shown whether a
   * machine is released. Such an entry without a hostname stands for machines that could not be identified.
   */
  machines: ObservedMachine[];
  /** The name of the cluster or gateway. */
  name: string;
  /** Objects that remain in the Cluster API management cluster. They are harmless. */
  objects?: Leftover[];
  /** The UID that it had. Absent if it was already deleted. */
  uid?: string | null;
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The result of deleting one version of a cluster profile. */
export interface DeletedProfile {
  /** The name of the profile. */
  name: string;
  /** The UID that the version had. */
  uid: string;
  /** The deleted version. */
  version: string;
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The effects of deleting a cluster, a gateway or machine pools. */
export interface DeletionPreview {
  /** The plan to save and approve. Absent if there are blockers. */
  agreement?: SavedPlan | null;
  /** Problems that prevent the deletion. */
  blockers: Problem[];
  /** The hostnames of the machines that will be released. */
  machines: string[];
  /** The name of the cluster, gateway or machine pools. */
  name: string;
  /** Problems that do not prevent the deletion, such as checks that were skipped. */
  warnings?: Problem[];
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** How a newly deployed node enters its cluster. */
export type DeployMode = 'init' | 'join_control_plane' | 'join_worker';

/**
 * Desired state of all clusters and gateways. Change it only through `admit`, which validates each
 * request.
 */
export interface Desired {
  /** Desired state of each cluster. */
  clusters?: ClusterSpec[];
  /** Machines that are in maintenance. The engine drains their nodes, and skips them until the maintenance ends. */
  maintenance?: MachineSet[];
  /** Specs of all Private Cloud Gateways. */
  pcgs?: PcgSpec[];
  /** Version of the desired state's format, which must be 1. */
  schema_version?: number;
}

/** An inconsistency that the engine found in its input, such as a duplicate ID. */
export interface Diagnostic {
  /** Details of the inconsistency, such as the affected machine. */
  args: Record<string, unknown>;
  /** Code that identifies the inconsistency that the engine found. */
  code: DiagnosticCode;
}

/** Types of inconsistency in the engine's input. */
export type DiagnosticCode = 'ClockWentBackwards' | 'ClockJumpedForward' | 'ClockHwmReset' | 'ObservationFromFuture' | 'Unmanaged' | 'MachineNotListed' | 'TimeInFuture' | 'MachineOwnedTwice' | 'DuplicateId' | 'UnknownPool' | 'LimitExceeded' | 'MissingFact' | 'SameRevision';

/** A figure whose observed value differs from the plan. */
export interface Difference {
  /** The figure that differs. */
  figure: Figure;
  /** The observed value. */
  observed: number;
  /** The planned value. */
  planned: number;
  /** The `"cluster/pool"` that the figure concerns, or empty for the whole operation. */
  subject?: string;
  /** Formats the value as text. */
  toString(): string;
}

/** The plan for disowning machines. */
export interface DisownPreview {
  /** The problems that prevent the operation. */
  blockers: Problem[];
  /** Whether the machines can be disowned. If not, `blockers` has the reasons. */
  feasible: boolean;
  /** The hostnames of the machines that will leave their pools, or have already been disowned. */
  machines: string[];
  /** The name of the document. */
  name: string;
  /** Warnings about work on the machines that will stay unfinished. */
  warnings: Problem[];
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** The result of disowning machines. */
export interface DisownedMachines {
  /** The hostnames of the machines, which are still running. */
  machines: string[];
  /** The name of the document. */
  name: string;
  /** The warnings of the preview. */
  warnings: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The results of checking one document of a set. */
export interface DocumentCheck {
  /** The file that the document was read from. */
  file: string;
  /** The kind of the document. */
  kind: DocumentKind;
  /** The name of the document. */
  name: string;
  /** The checks and their findings. */
  preflight: Preflight;
}

/** The kind of a document: cluster, gateway, machine pools or cluster profile. */
export type DocumentKind = 'cluster' | 'gateway' | 'pools' | 'profile';

/** The result for one document of a set. One of the optional fields is set. */
export interface DocumentOutcome {
  /** The result of applying a cluster. */
  cluster?: AppliedCluster | null;
  /** The result of deleting a cluster or gateway. */
  deleted_cluster?: DeletedCluster | null;
  /** The result of deleting a cluster profile. */
  deleted_profile?: DeletedProfile | null;
  /** The file that the document was read from. */
  file: string;
  /** The result of applying a gateway. */
  gateway?: InstalledGateway | null;
  /** The kind of the document. */
  kind: DocumentKind;
  /** The name of the document. */
  name: string;
  /** The result of applying machine pools. */
  pools?: AppliedPools | null;
  /** The result of applying a cluster profile. */
  profile?: AppliedProfile | null;
  /** The result of deleting machine pools. */
  released_pools?: ReleasedPools | null;
}

/** The plan for one document of a set. One of the last five fields has its details. */
export interface DocumentPreview {
  /** The plan to save and approve. Absent if there are blockers, and in an offline plan. */
  agreement?: SavedPlan | null;
  /** Problems of this document that prevent the whole run. */
  blockers: Problem[];
  /** The preview of applying a cluster or gateway. */
  cluster?: ClusterPreview | null;
  /** The preview of a deletion. */
  deletion?: DeletionPreview | null;
  /** The file that the document was read from. */
  file: string;
  /** Whether the run has anything to do for this document, or the document is blocked. */
  has_changes: boolean;
  /** The kind of the document. */
  kind: DocumentKind;
  /** The name of the document. */
  name: string;
  /** The change from the earlier version of the document, in an offline plan. */
  offline?: OfflinePreview | null;
  /** The preview of applying machine pools. */
  pools?: PoolsPreview | null;
  /** The preview of applying a cluster profile. */
  profile?: ProfilePreview | null;
}

/** Observed state of a node's drain. */
export interface Drain {
  /** What is blocking the drain, such as `pdb namespace/name` for a PodDisruptionBudget. */
  blocker?: string | null;
  /** Whether the engine or an operator started the drain. */
  by?: DrainBy;
  /** Pods that still have to be evicted, as `namespace/name`. */
  pods?: string[];
  /** Number of pods that still have to be evicted. */
  pods_left?: number;
  /** Time at which the drain began, in milliseconds since the Unix epoch. */
  started_ms?: number | null;
  /** Whether the drain is running, blocked or done. */
  state?: DrainState;
}

/** The party that started draining a node. */
export type DrainBy = 'none' | 'engine' | 'operator';

/** Progress of a node's drain. */
export type DrainState = 'done' | 'blocked' | 'running';

/** A snapshot of the status of a cluster or machine pools. */
export interface DriverStatus {
  /** When the abort started, in milliseconds since the epoch. */
  abort_started_ms?: number | null;
  /** The time of the snapshot, in milliseconds since the epoch on the driver's clock. */
  at_ms: number;
  /** The provisioning conditions. */
  conditions: ObservedCondition[];
  /** When the deletion started, in milliseconds since the epoch. */
  deletion_started_ms?: number | null;
  /** The causes of failed deployments and stuck nodes. Only `status` reads them. */
  faults?: NodeFault[];
  /** The health as Palette names it. */
  health?: string | null;
  /** Whether this is the status of machine pools. */
  is_machine_pools?: boolean;
  /** The Kubernetes version that the cluster runs or is upgrading to. Absent for machine pools. */
  kubernetes_version?: string | null;
  /** The MAAS machines that back the nodes, or did so earlier in this operation. */
  machines: ObservedMachine[];
  /** The name of the cluster, gateway or machine pools. Absent in the result of an operation on a cluster. */
  name?: string | null;
  /**
   * When the next maintenance window opens, in milliseconds since the epoch. Present only while work is waiting for it,
   * and only in a status that was read with the document.
   */
  next_window_ms?: number | null;
  /** The nodes. */
  nodes: ObservedNode[];
  /** The nodes to replace, machines to release, hooks to run and packs to install for the changes that were accepted. */
  remaining?: RemainingWork[];
  /** The machines that are unhealthy, in repair or stuck. A stuck machine has left its pool, and is not in `nodes`. */
  repairs?: RepairStatus[];
  /** Whether replacing nodes is waiting for approval. */
  repave_pending: boolean;
  /** The state as Palette names it. Absent if it is not reported. `Deleted` also if the cluster no longer exists. */
  state?: string | null;
  /**
   * The names of the nodes whose machines are missing from `machines`, because the driver has no MAAS, or because MAAS
   * hides them from its API key.
   */
  unknown_machines?: string[];
  /** The Palette packs that have failed, or that a running cluster is still installing. */
  unready_packs?: UnreadyPack[];
  /** Formats the value as text. */
  toString(): string;
}

/** Whether an operation or a configuration is allowed, and why. */
export interface Eligibility {
  /** The operation that removes a cluster in this state. Only `can_delete` sets it. */
  action?: DeleteAction | null;
  /** Whether the rules allow it. */
  allowed: boolean;
  /** The error code, such as `E_FORCE_TOO_EARLY`. Absent if it is allowed. */
  code?: Code | null;
  /** What to do instead. Empty if it is allowed. */
  hint: string;
  /** Why it is allowed or not. */
  reason: string;
  /** The time until it becomes allowed, in milliseconds. Absent if waiting does not help. */
  retry_after_ms?: number | null;
  /** The same as `reason`. Not enumerable. */
  readonly message: string;
  /** Formats the value as text. */
  toString(): string;
}

/** The endpoints that a saved plan is valid for. */
export interface Endpoints {
  /** The MAAS URL. Empty if the plan was made without MAAS. */
  maas: string;
  /** The UID of the `kube-system` namespace of the Cluster API management cluster. */
  management_cluster?: string | null;
  /** The Palette URL. */
  palette?: string | null;
  /** The Palette project. Empty for the tenant scope. */
  project?: string | null;
}

/** How MAAS erases a machine's disks when it is released. */
export type Erase = 'none' | 'quick' | 'secure';

/** Disk throughput that is used to estimate how long a full erase takes. */
export interface EraseRate {
  /**
   * Minimum deadline for an erase, in seconds. The deadline is the larger of this value and the 90th-percentile
   * duration.
   */
  deadline_min_s: number;
  /** Median speed of erasing a disk, in MB/s. */
  p50_mb_s: number;
  /** Speed that 90% of disk erasures reach or exceed, in MB/s. */
  p90_mb_s: number;
}

/** Where a cluster's etcd runs, and whether its members are observable. */
export type Etcd = 'stacked' | 'external' | 'opaque';

/** Observed state of one etcd member. */
export interface EtcdMember {
  /** Whether the member is reachable and in sync with the leader. */
  healthy?: Tri;
  /** Whether the member is the etcd leader. */
  leader?: boolean;
  /** Whether the member is a learner, which does not vote yet. */
  learner?: boolean;
  /** etcd's ID for the member. */
  member_id: string;
  /** Name of the member. Empty if the member has not started yet. */
  name?: string;
  /** Name of the node that the member runs on. Default: the node with the same name as the member. */
  node?: string | null;
  /** IP addresses from the member's peer URLs. */
  peer_ips?: string[];
}

/** Observed membership and health of a cluster's etcd. */
export interface EtcdView {
  /** Time at which etcd was queried, in milliseconds since the Unix epoch. */
  as_of_ms: number;
  /** The members that etcd reported. */
  members?: EtcdMember[];
  /** Whether etcd responded when its members were queried. */
  reachable?: boolean;
}

/**
 * A timestamped event of an operation.
 *
 * The JSON form is one flat object:
 * `{"at_ms":1767225600000,"kind":"node","node":"…","pool":"workers","state":"Running","ready":true}`. Readers must
 * skip kinds that they do not know.
 */
export type Event = {
  /** Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time. */
  at_ms: number;
  /** The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too. */
  document?: string | null;
  /** The estimated remaining time of the operation, in seconds. Absent if unknown. */
  left_s?: number | null;
  /** Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event. */
  up_to_date?: boolean;
  /** Formats the value as text. */
  toString(): string;
} & ({
  kind: 'step';
  /** A description of the step. */
  message: string;
} | {
  kind: 'created';
  /** The created resource. */
  resource: Resource;
} | {
  kind: 'reused';
  /** The existing resource. */
  resource: Resource;
} | {
  kind: 'removed';
  /** The removed resource. */
  resource: Resource;
} | {
  /** The health as Palette names it, such as `Healthy`. Absent if it is not reported. */
  health?: string | null;
  kind: 'state';
  /** The state as Palette names it, such as `Provisioning`. */
  state: string;
} | {
  /** The number of nodes that are up to date or, in a deletion, of machines that are released. */
  done: number;
  kind: 'progress';
  /** From 0 to 100. It never decreases within an operation. */
  percent: number;
  /** The total number of nodes or machines. */
  total: number;
} | {
  /** The type of the condition, such as `ControlPlaneNodeAdditionDone`. */
  condition: string;
  kind: 'condition';
  /** A description of the condition. */
  message?: string;
  /** A one-word reason. */
  reason?: string;
  /** `True`, `False` or `Unknown`. */
  status: string;
} | {
  kind: 'palette_event';
  /** A description of the event. */
  message: string;
  /** A one-word reason. */
  reason?: string;
  /** The severity, as a free-form string. */
  severity?: string;
} | {
  kind: 'node';
  /** The name of the node. */
  node: string;
  /** The pool of the node. */
  pool: string;
  /** Whether the node is ready. */
  ready: boolean;
  /** The state as Palette names it, or `Gone` once the node is no longer listed. */
  state: string;
  /** The MAAS zone of the node. */
  zone?: string | null;
} | {
  /** The previous status. Absent when the machine is first observed. */
  from?: string | null;
  /** The hostname. */
  hostname: string;
  kind: 'machine';
  /** For a failed machine, the error from MAAS and the last lines of the failed scripts. */
  reason?: string | null;
  /** The MAAS system ID. */
  system_id: string;
  /** The current status, as MAAS labels it. */
  to: string;
} | {
  kind: 'repave_pending';
  /** The reasons that Palette gives. */
  reasons?: string[];
} | {
  kind: 'warning';
  /** The warning. */
  problem: Problem;
} | {
  /** The path of the manifest. */
  file: string;
  kind: 'apply_manifest';
} | {
  /** The stable error code. */
  code: string;
  kind: 'look_failed';
  /** The error message. */
  message: string;
} | {
  /** The planned and the observed figure. */
  difference: Difference;
  kind: 'difference';
});

/** A fact that supports the message of a `Problem`. It is printed as the line `label: value`. */
export interface Evidence {
  /** What the value is, such as `requires`. The wording can change between releases. */
  label: string;
  /** The fact, such as `4 CPUs, 8192 MiB memory`. */
  value: string;
}

/** A temporary ban on allocating a machine, set by the caller. */
export interface Exclusion {
  /** Time at which the exclusion ends, in milliseconds since the Unix epoch. */
  until_ms: number;
  /** Reason for the exclusion, as a clause for use in messages, such as `an operator has removed it`. */
  why: string;
}

/** Explains why the engine acted on a cluster, pool or node, or why it did not. */
export interface Explain {
  /** The values on which the rule based its verdict. */
  facts: Record<string, unknown>;
  /** Human-readable explanation of the engine's decision. */
  message: string;
  /** ID of the rule that applied, such as `CP-12`, `W-e` or `3.5.2b`. `docs/development/engine.md` has an index of the IDs. */
  rule: string;
  /** Descriptive name of the rule, such as `replace-outdated-workers`. */
  rule_name: string;
  /** Path of the cluster, pool or node, such as `c1`, `c1/cp` or `c1/cp/cp-1`. */
  subject: string;
  /** Events or operator actions that would end the wait. */
  unblocks_when: Unblock[];
  /** Whether the engine acted, is waiting, is blocked or declined to act. */
  verdict: Verdict;
}

/** Palette management features of a cluster. Each feature is disabled unless you set it. */
export interface Features {
  /** Scheduled backups of the cluster. Default: disabled. */
  backup_policy?: BackupPolicy | null;
  /** OS patching of the nodes. Default: disabled. */
  machine_management?: OsPatching | null;
  /** Scheduled compliance and security scans. Default: disabled. */
  scan_policy?: ScanPolicy | null;
}

/** A figure of an operation that can differ from the plan. */
export type Figure = 'peak_machines' | 'min_available' | 'new_nodes' | 'duration';

/** An error or warning about a document, request or plan. */
export interface Finding {
  /** The values in the message, in machine-readable form. */
  args: Record<string, unknown>;
  /** Stable code that identifies the problem, such as `E_CAPACITY`. */
  code: Code;
  /** Suggested fix for the problem. May be empty. */
  hint: string;
  /** Human-readable description of the problem. */
  message: string;
  /**
   * Location of the problem: a JSON pointer into the input, or a cluster or pool path in a plan. Empty if it
   * concerns the whole input.
   */
  path: string;
  /** Whether the finding is an error or a warning. */
  severity: Severity;
  /** Formats the value as text. */
  toString(): string;
}

/** Status of all clusters and gateways. */
export interface FleetStatus {
  /** Status of each cluster, keyed by name. */
  clusters: Record<string, Status>;
  /** Status of each Private Cloud Gateway, keyed by name. */
  pcgs: Record<string, Status>;
}

/** Record of an accepted force delete request. */
export interface ForceDelete {
  /** Role of the user who requested the force delete. */
  actor_role: Role;
  /** Free-text reason for the force delete. */
  reason?: string;
  /** Time at which the request was accepted, in milliseconds since the Unix epoch. */
  requested_ms: number;
}

/**
 * Desired configuration of a Palette Private Cloud Gateway: the contents of `gateway.yaml`.
 *
 * A gateway is a cluster of 1 or 3 nodes inside your network. Palette uses it to create and delete clusters on a MAAS
 * that is behind a firewall. The document says where to read each secret from, and never contains one.
 */
export interface GatewayDocument {
  /**
   * Refuse to delete the gateway, until an `apply` has removed this setting. The protection starts when the creation
   * has finished. Default: `false`.
   */
  deletion_protection?: boolean;
  /** Free-text description of the gateway. */
  description?: string | null;
  /** MAAS DNS domain of the gateway's machines. */
  domain: string;
  /** Private registry that hosts the container images for installing the gateway. Default: Palette's registry. */
  image_registry?: ImageRegistry | null;
  /** Kubernetes version of the gateway nodes, such as `1.33.4`. */
  kubernetes_version?: Version | null;
  /** MAAS URL and credentials for the gateway and its cloud account. */
  maas?: MaasAccess | null;
  /** OS patching of the gateway nodes. Default: disabled. */
  machine_management?: OsPatching | null;
  /**
   * Constraints for the MAAS machines of the gateway. Palette requires each gateway machine to have at least 4 CPU
   * cores, 8192 MiB of memory and a 60 GiB (65 GB) disk.
   */
  machines: MachineRequirements;
  /**
   * Back end that manages the gateway. A gateway document with `managed_by: engine` can be previewed but not
   * applied. Gateways do not support `cluster_api`. Default: `palette`.
   */
  managed_by?: ManagedBy;
  /**
   * Name of the gateway: 1 to 63 lowercase letters, digits and dashes. The name must be unique among clusters and
   * gateways.
   */
  name: string;
  /** IP address ranges for machines, pods and services. */
  network?: NetworkDocument;
  /** Schedule all of Palette's system pods on control-plane nodes. Default: `false`. */
  node_affinity?: boolean;
  /** NTP servers for the nodes. Default: the servers configured in the image. */
  ntp_servers?: string[];
  /**
   * Action to take if a gateway upgrade finds no free machine for the new node: `wait`, `fallback_contract` or
   * `refuse`. Default: `wait`.
   */
  on_no_spare?: OnNoSpare;
  /** Palette URL and credentials for the gateway installation. */
  palette?: PaletteAccess | null;
  /**
   * Name or UID of the Palette project in which to look for a shared account. It overrides `PALETTE_PROJECT`, the login profile and
   * the project of the driver's client. Default: their project.
   */
  project?: string | null;
  /** HTTP proxy for the gateway and for every cluster that uses the gateway. Default: no proxy. */
  proxy?: Proxy | null;
  /** Version of the document format, which must be 1. Default: 1. */
  schema_version?: number;
  /** Number of gateway nodes: 1 or 3. You can scale a gateway up from 1 node to 3, but you cannot scale it down. */
  size: number;
  /** Public SSH keys that are authorized to log in to the nodes. Default: none. */
  ssh_keys?: string[];
  /** Source of the token that attaches the gateway nodes to an Ubuntu Pro subscription. */
  ubuntu_pro_token?: SecretSource | null;
}

/** A question of the gateway wizard. */
export interface GatewayQuestion {
  /** The path of the previous question. Remove its answer to go back. */
  before?: string | null;
  /** The available choices. */
  choices?: Choice[];
  /** An explanation of the answer's effect. */
  explanation: string;
  /** The type of answer that a wizard question expects. */
  kind: AnswerKind;
  /** The JSON pointer of the document field, which is also the key of the answer. */
  path: string;
  /** The validation errors of the answer that was given. */
  problems?: Problem[];
  /** The default answer, or `null` if there is none. */
  proposal?: unknown;
  /** The short prompt. */
  text: string;
}

/** The next step of the gateway wizard. */
export type GatewayStep = {
  ask: GatewayQuestion;
} | {
  done: GatewayDocument;
};

/**
 * Preconditions of an action, which the caller checks against the current state immediately before executing it.
 *
 * Every field that is set must hold. Otherwise, the caller skips the action and reports `GuardFailed`.
 */
export interface Guard {
  /** The timestamp to record must not be stored yet. For `update_started_ms`, an older stored value is also allowed. */
  field_absent?: boolean;
  /** Minimum number of healthy etcd voters for the action to run. */
  healthy_now?: number | null;
  /** The node with this name must be a healthy etcd voter. */
  healthy_voter?: string | null;
  /** Minimum number of healthy etcd voters, excluding the member to remove. */
  healthy_without?: number | null;
  /** The node with this name must be the etcd leader. */
  leads?: string | null;
  /** The machine must be locked (`true`) or unlocked (`false`) in MAAS. */
  locked?: boolean | null;
  /**
   * The node's pods must no longer be able to run. Its machine must be powered off, free, owned by another node or
   * user, or confirmed off by an operator.
   */
  machine_left?: boolean;
  /** The node's etcd member must be known to be unhealthy. */
  member_unhealthy?: boolean;
  /** The exact IDs of the members that etcd must have for the action to run. */
  members?: string[] | null;
  /** Whether the action requires that etcd has no learner (non-voting member). */
  no_learner?: boolean;
  /** Whether the action requires that the cluster has no machines left. */
  no_machine_left?: boolean;
  /** Whether the action requires that the node is not Ready. */
  node_not_ready?: boolean;
  /** The machine must have this owner, or no owner. */
  owner?: OwnerRule | null;
  /** The power state that the machine must be in for the action to run. */
  power?: Power | null;
  /** The MAAS status that the machine must have for the action to run. */
  status?: MachineStatus | null;
  /** The etcd member to remove must be a learner. */
  target_is_learner?: boolean;
  /** Either the cluster must be Deleting or Aborting, or the machine's node must not be an etcd member. */
  terminating_or_not_member?: boolean;
  /** The control plane must not be initialized, and none of its nodes may have joined. */
  uninitialised?: boolean;
  /** Maximum age, in seconds, that the observed etcd state may have for the action to run. */
  view_max_age_s?: number | null;
}

/** An allocated or deployed machine, and what holds it. */
export interface HeldMachine {
  /** Why the machine is an orphan, or why its holder is unknown. */
  evidence?: string | null;
  /** What holds the machine. */
  holder: HolderKind;
  /** The name of the cluster, gateway or machine pools document. */
  holder_name?: string | null;
  /** The hostname. */
  hostname: string;
  /** Whether the machine was deployed for a cluster that no longer exists. */
  orphan: boolean;
  /** The MAAS user who owns the machine. */
  owner?: string | null;
  /** The machine's pool within its holder. */
  pool?: string | null;
  /** The command that releases an orphan. */
  release_command?: string | null;
  /** The MAAS status, such as `Deployed`. */
  status: string;
  /** The MAAS system ID. */
  system_id: string;
  /** Formats the value as text. */
  toString(): string;
}

/**
 * The owner of a machine according to MAAS.
 *
 * Each part can be missing, because clusters can share a MAAS user and not every client writes annotations. Only
 * contradicting values show that a machine has a new owner.
 */
export interface Holder {
  /** The workload annotations that identify the cluster. */
  annotations?: Record<string, string>;
  /** The MAAS user. */
  owner?: string | null;
}

/** What holds a machine. */
export type HolderKind = 'palette_cluster' | 'gateway' | 'cluster_api_cluster' | 'machine_pool' | 'deleted_cluster' | 'none' | 'unknown';

/** A private container registry that hosts the images for the gateway installation. */
export interface ImageRegistry {
  /** Base path of the images within the registry. */
  base_path?: string | null;
  /** Path to the certificate of the CA that signed the registry's TLS certificate. */
  ca_certificate?: string | null;
  /** Skip verification of the registry's TLS certificate. Default: `false`. */
  insecure?: boolean;
  /** Path to a file that maps container registries to the mirrors to use instead. */
  mirrors?: string | null;
  /** Name of the registry. */
  name: string;
  /** Source of the password for the account in `user`. */
  password?: SecretSource | null;
  /** URL of the registry, such as `https://registry.example.com`. */
  url: string;
  /** Username for the registry. If you set `user`, also set `password`. */
  user?: string | null;
}

/** Whether a backup includes cluster-scoped (non-namespaced) resources. */
export type IncludeClusterResources = 'always' | 'auto' | 'never';

/** The result of installing or updating a gateway. */
export interface InstalledGateway {
  /** The UID of the gateway's cloud account. */
  account_uid: string;
  /** The changes made to a gateway that was already installed. */
  changes?: ClusterChange[];
  /** The UID of the cluster that runs the gateway. */
  cluster_uid: string;
  /** The resources that the operation created. */
  created: Created;
  /** The duration of the operation in seconds, on the driver's clock. */
  duration_s: number;
  /** The gateway name. */
  name: string;
  /** The gateway's UID in Palette. */
  uid: string;
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** Connection to the Kubernetes cluster in which the machines of the pools are worker nodes. */
export interface KubernetesWorkers {
  /** Name of the kubeconfig context to use. Default: the current context. */
  context?: string | null;
  /**
   * Path to a kubeconfig file, relative to the document. The kubeconfig must authenticate with a token, a client
   * certificate or an `exec` credential plugin.
   */
  kubeconfig: string;
}

/** A resource that still exists after a deletion. */
export interface Leftover {
  /** The shell command that removes the resource, if its ID is known. First check that nothing uses the resource. */
  command?: string | null;
  /** The reason why it counts as a leftover. */
  detail: string;
  /** The remaining resource. */
  resource: Resource;
  /** Formats the value as text. */
  toString(): string;
}

/** Maximum numbers of clusters, nodes and machines that the engine accepts. */
export interface Limits {
  /** Maximum number of clusters and gateways. Default: 20000. */
  clusters?: number;
  /** Maximum number of observed machines. Default: 200000. */
  machines?: number;
  /** Maximum total number of nodes. Default: 200000. */
  nodes?: number;
}

/** URL and credentials that the gateway uses for MAAS. The gateway's cloud account is created with the same values. */
export interface MaasAccess {
  /** Source of the MAAS API key, which has the format `consumer:key:secret`. */
  api_key: SecretSource;
  /**
   * Subnets (CIDRs), in order of preference, for the IP addresses in the DNS record of each cluster's Kubernetes API
   * server. Default: none.
   */
  preferred_subnets?: string[];
  /** Share the gateway's cloud account with all Palette projects. Default: `false`. */
  share_with_projects?: boolean;
  /** URL at which the gateway nodes reach MAAS, such as `http://10.11.12.13:5240/MAAS`. The URL must end in `/MAAS`. */
  url: string;
}

/** Observed state of a MAAS machine: its status, hardware, location and owner. */
export interface Machine {
  /** CPU architecture of the machine in MAAS notation, such as `amd64/generic`. */
  arch?: string;
  /** Number of CPU cores in the machine. */
  cpu?: number;
  /** Size of each disk in GB, with the boot disk first. */
  disk_gb?: number[];
  /**
   * Temporarily prevents the engine from allocating the machine. The engine remembers the exclusion until it
   * expires.
   */
  excluded?: Exclusion | null;
  /** Hostname of the machine in MAAS. */
  hostname?: string;
  /** Whether the machine is locked in MAAS. The engine never changes a locked machine. */
  locked?: boolean;
  /** Memory of the machine, in MiB. */
  mem_mib?: number;
  /**
   * The cluster, pool and node that use the machine, as recorded in its MAAS agent name and workload annotations.
   * This is not the MAAS user who owns it.
   */
  owner?: Owner | null;
  /**
   * The pool to which a plan has given the machine. While the machine is free and fits, that pool allocates it before
   * any machine that the plan did not name.
   */
  planned?: PlannedAllocation | null;
  /** Power state that MAAS reports. */
  power?: Power;
  /** Name of the reservation that the machine belongs to. Only pools with the same `reservation` can allocate it. */
  reservation?: string | null;
  /** Name of the machine's MAAS resource pool. */
  resource_pool?: string;
  /** The machine's MAAS status, such as `ready` or `deployed`. */
  status: MachineStatus;
  /**
   * Time at which the machine entered this status, in milliseconds since the Unix epoch. MAAS does not report it, so
   * it is only set if the caller tracks it.
   */
  status_since_ms?: number | null;
  /** MAAS system ID of the machine. */
  system_id: string;
  /** Names of the machine's MAAS tags. */
  tags?: string[];
  /** Name of the machine's MAAS availability zone. */
  zone?: string;
}

/** Constraints that a MAAS machine must meet to be allocated to a machine pool. Every constraint is optional. */
export interface MachineConditions {
  /** CPU architecture that a machine must have, in MAAS notation, such as `amd64/generic`. Default: any architecture. */
  arch?: string | null;
  /** MAAS availability zones to spread the machines across. Default: any zone. */
  availability_zones?: string[];
  /** Minimum number of CPU cores that a machine must have. Default: no minimum. */
  min_cpu?: number;
  /** Minimum size of a machine's boot disk, in GB (10⁹ bytes). Default: no minimum. */
  min_disk_gb?: number;
  /** Minimum memory that a machine must have, in MiB. Default: no minimum. */
  min_memory_mib?: number;
  /**
   * MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool. Default:
   * `default`.
   */
  resource_pool?: string;
  /** MAAS tags that a machine must have. A machine needs all of the listed tags. Default: none. */
  tags?: string[];
}

/** The allocated and deployed machines of a region. */
export interface MachineHolders {
  /** The machines, sorted by hostname. */
  machines: HeldMachine[];
  /** A warning for each source that could not be read completely. */
  warnings: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** State that the engine remembers about a machine. */
export interface MachineMemory {
  /**
   * The caller's reason for excluding the machine until `quarantined_until_ms`. Absent if the machine is quarantined
   * after a failure.
   */
  excluded?: string | null;
  /** Times of the machine's failures in the last 24 hours, up to the 8 most recent. */
  failures?: number[];
  /** Time since which the machine has been allocated to a cluster without having a node. */
  orphan_since_ms?: number | null;
  /** Time until which the machine must not be allocated, in milliseconds since the Unix epoch. */
  quarantined_until_ms?: number | null;
  /** Time at which the machine's release began, in milliseconds since the Unix epoch. */
  returning_since_ms?: number | null;
  /** Whether the machine's release has failed or exceeded its deadline. */
  stuck?: boolean;
  /** Time at which the engine last retried releasing the machine, in milliseconds since the Unix epoch. */
  tried_ms?: number | null;
  /** Number of times that the engine has retried releasing the machine. */
  tries?: number;
}

/** A group of MAAS machines that are deployed with the same image and user data. */
export interface MachinePool {
  /**
   * Time allowed for draining a node, in seconds. This field applies only if the document has a `kubernetes`
   * section. Default: 900.
   */
  drain_deadline_s?: number;
  /** How MAAS erases the disks when a machine is released: `none`, `quick` or `secure`. Default: `none`. */
  erase?: Erase;
  /** MAAS image to deploy, such as `ubuntu/noble`. Changing the image replaces the pool's machines. */
  image: string;
  /**
   * Deploy the image to memory (ephemeral deployment) without writing to the disks. In-memory deployment requires at
   * least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release series.
   * Default: `false`.
   */
  in_memory?: boolean;
  /**
   * Disks whose data is preserved when a machine is redeployed, such as `sdb`. Use the disk names that MAAS shows
   * when the pool first keeps them. This field requires `same_machine: true`. Default: none.
   */
  keep_disks?: string[];
  /** Constraints for allocating MAAS machines. Default: any machine in the MAAS resource pool `default`. */
  machines?: MachineConditions;
  /** Maximum number of machines that are replaced at the same time. Default: 1. */
  max_parallel?: number;
  /** Maximum size to which `palette-maas pools scale` can scale the pool. If you set this field, also set `min_size`. */
  max_size?: number | null;
  /**
   * Minimum size to which `palette-maas pools scale` can scale the pool. If you set this field, also set `max_size`.
   * The minimum must be at least 1, because palette-maas stores the pool's desired size on one of its machines in
   * MAAS.
   */
  min_size?: number | null;
  /** Name of the pool: 1 to 63 lowercase letters, digits and dashes. The name must be unique in the document. */
  name: string;
  /**
   * Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
   * deletion of the remaining pods. Default: `wait`.
   */
  on_drain_deadline?: OnDrainDeadline;
  /** Readiness check for deployed machines. By default, a machine is ready as soon as it is deployed. */
  ready?: ReadyCheck;
  /** Repair steps to try on an unreachable machine before it is replaced. Default: no repair. */
  repair?: Repair | null;
  /**
   * Strategy for replacing outdated machines: `expand_first`, `contract_first`, or `custom` with `max_surge` and
   * `max_unavailable`. Default: `expand_first`.
   */
  rolling_update?: Strategy;
  /**
   * Redeploy an outdated machine instead of replacing it with a different machine. Redeploying the same machine
   * requires `rolling_update: contract_first` and a MAAS admin API key. Default: `false`.
   */
  same_machine?: boolean;
  /**
   * Number of machines in the pool. If `min_size` and `max_size` are set, a new `size` still applies. You can also
   * resize the pool with `palette-maas pools scale`.
   */
  size: number;
  /**
   * Names or tags of MAAS testing scripts that a machine must pass before it is deployed. A machine that fails a
   * test is marked Broken, and another machine is allocated instead. Default: none.
   */
  tests?: string[];
  /**
   * The machines' cloud-init user data: either a file path relative to the document, or inline multi-line text.
   * Changing the user data's content replaces the pool's machines.
   */
  user_data?: string | null;
  /**
   * Secrets for the user data, by name, such as `{JOIN_TOKEN: {env: KUBEADM_TOKEN}}`. Each deployment reads them and
   * replaces `${NAME}` in `user_data`. A `file` is relative to the document. A new value replaces no machine.
   * Default: none.
   */
  user_data_secrets?: Record<string, SecretSource>;
}

/** Constraints for the MAAS machines of a node pool. A machine must meet all of them. */
export interface MachineRequirements {
  /**
   * CPU architecture of the machines: `amd64` or `arm64`. Palette does not select machines by architecture, so also
   * select them with a MAAS tag or resource pool. Default: `amd64`.
   */
  arch?: Arch;
  /** MAAS availability zones to spread the nodes across. Default: any zone. */
  availability_zones?: string[];
  /** Minimum number of CPU cores that a machine must have. */
  min_cpu: number;
  /**
   * Minimum size of a machine's boot disk, in GB (10⁹ bytes). Palette does not select machines by disk size, so also
   * select them with a MAAS tag or resource pool. Default: no minimum, or 65 for a gateway.
   */
  min_disk_gb?: number;
  /** Minimum memory that a machine must have, in MiB. */
  min_memory_mib: number;
  /** MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool. */
  resource_pool: string;
  /**
   * Prefix of the MAAS tags that identify a failure domain within a zone, such as `rack-`. With `managed_by:
   * engine`, nodes are spread across the tagged failure domains as well as across zones. Palette and Cluster API do
   * not support this field.
   */
  spread_by?: string | null;
  /**
   * MAAS tags that a machine must have. A machine needs all of the listed tags, but Palette versions before 4.9.14
   * request only the last tag from MAAS. Default: none.
   */
  tags?: string[];
}

/** Selects MAAS machines by system ID, zone or tag. */
export type MachineSet = {
  machine: string;
} | {
  zone: string;
} | {
  tag: string;
};

/**
 * Status of a machine in MAAS. Serialized in snake case (`failed_deployment`). MAAS display names
 * (`Failed deployment`) are also accepted on input.
 */
export type MachineStatus = 'new' | 'commissioning' | 'failed_commissioning' | 'missing' | 'ready' | 'reserved' | 'deployed' | 'retired' | 'broken' | 'deploying' | 'allocated' | 'failed_deployment' | 'releasing' | 'failed_releasing' | 'disk_erasing' | 'failed_disk_erasing' | 'rescue_mode' | 'entering_rescue_mode' | 'failed_entering_rescue_mode' | 'exiting_rescue_mode' | 'failed_exiting_rescue_mode' | 'testing' | 'failed_testing' | 'unknown';

/** A maintenance state that an operator sets on a node, which limits what the engine does with the node. */
export type Maintenance = 'none' | 'locked' | 'cordoned';

/** A weekly period in which palette-maas may start to take healthy machines out of service. */
export interface MaintenanceWindow {
  /** Days on which the window opens, such as `sat`, `Saturday` or `mon-fri`. Default: every day. */
  days?: string[] | null;
  /** How long the window stays open, in seconds of elapsed time. It may extend past midnight. Maximum: one week. */
  duration_s: number;
  /** Local time at which the window opens, such as `22:00` or `10pm`. */
  start: string;
  /** IANA time zone of `days` and `start`, such as `Europe/Berlin` or `UTC`. */
  time_zone: string;
}

/** The back end that creates and updates a cluster or gateway. */
export type ManagedBy = 'engine' | 'palette' | 'cluster_api';

/** The Cluster API manifests of a cluster. */
export interface Manifests {
  /** The objects in `yaml`, as values. */
  objects: unknown[];
  /** Fields of the document that the manifests cannot express, each with its position, the effect and a workaround. */
  warnings?: Problem[];
  /** The YAML text for `kubectl apply -f`, Argo or Flux. */
  yaml: string;
  /** Formats the value as text. */
  toString(): string;
}

/** State of an open circuit breaker, which stops node removals after many nodes fail at once. */
export interface MassFailure {
  /** Timestamp of the last observation that was counted in `clear`, so that no observation is counted twice. */
  as_of_ms?: number;
  /**
   * Number of consecutive observations that no longer show many failed nodes. The engine resumes node removals after
   * 2 such observations.
   */
  clear?: number;
  /** Time at which the engine stopped removing nodes because many had failed, in milliseconds since the Unix epoch. */
  since_ms: number;
}

/** Whether an etcd member is a voter or a learner. */
export type MemberKind = 'voter' | 'learner';

/**
 * State that `decide` carries from one call to the next, such as timers and failure counts.
 *
 * Copy the memory from each decision into the next `World`. Losing the memory is safe, but can delay a force delete or
 * the quarantine of a failing machine.
 */
export interface Memory {
  /** Latest time (`now_ms`) that the engine has received. The engine uses this time to detect clock jumps. */
  clock_hwm_ms?: number | null;
  /** State that the engine remembers about each cluster and gateway, keyed by name. */
  clusters?: Record<string, ClusterMemory>;
  /** State that the engine remembers about each machine, keyed by MAAS system ID. */
  machines?: Record<string, MachineMemory>;
  /** State that the engine remembers about each node, keyed by `cluster/node`. */
  nodes?: Record<string, NodeMemory>;
  /** State that the engine remembers about each pool, keyed by `cluster/pool`. */
  pools?: Record<string, PoolMemory>;
  /** Version of the format in which the engine stores its memory. The version is always 1. */
  v?: number;
}

/** A Kubernetes namespace that Palette creates, with its resource quota. */
export interface NamespaceDocument {
  /** Maximum number of CPU cores, such as `4` or `0.5`. A value of 0 removes the limit. */
  cpu_cores?: unknown | null;
  /** Maximum number of NVIDIA GPUs. A value of -1 removes the limit. */
  gpu_limit?: number | null;
  /** Maximum memory, in MiB. A value of 0 removes the limit. */
  memory_mib?: number | null;
  /**
   * Name of the namespace. A regular expression between slashes, such as `/team-.* /`, sets the quota of each
   * matching namespace. A leading `~` selects the namespaces that do not match.
   */
  name: string;
}

/** Subnet and IP address ranges of a cluster or gateway. */
export interface NetSpec {
  /** Prefix length of each node's pod IP range, which is allocated from `pod_cidr`. Use 64 for IPv6. Default: 24. */
  node_mask?: number;
  /** CIDR for pod IP addresses. */
  pod_cidr?: string | null;
  /**
   * Whether pod IP addresses are routed outside the cluster. If so, `pod_cidr` must not overlap that of another
   * cluster.
   */
  routable_pods?: boolean;
  /** CIDR for service IP addresses. */
  service_cidr?: string | null;
  /** ID of the subnet for the nodes. If absent, the engine does not check for free IP addresses. */
  subnet?: string | null;
  /** Virtual IP address of the control-plane endpoint. */
  vip?: string | null;
}

/** IP address ranges of a cluster or gateway. Every range is optional, and the ranges must not overlap. */
export interface NetworkDocument {
  /** CIDR of the MAAS subnet in which the nodes get their IP addresses, such as `10.10.0.0/24`. */
  machine_subnet?: string | null;
  /**
   * Prefix length of each node's pod IP range, which is allocated from `pod_cidr`. Default: 24 for IPv4, 64 for
   * IPv6.
   */
  node_mask?: number | null;
  /** CIDR for pod IP addresses. The pod CIDR must not overlap `machine_subnet` or `service_cidr`. */
  pod_cidr?: string | null;
  /**
   * Whether pod IP addresses are routed between clusters. If `true`, a pod CIDR that overlaps another cluster's pod
   * CIDR is an error instead of a warning. Default: `false`.
   */
  routable_pods?: boolean;
  /** CIDR for service IP addresses. For IPv4, the prefix length must be between /12 and /28. */
  service_cidr?: string | null;
  /**
   * Virtual IP address of the Kubernetes API server. The address must be in `machine_subnet`. palette-maas uses this
   * field only to check the IP ranges for conflicts, because MAAS assigns the API server's actual address.
   */
  vip?: string | null;
}

/** Input of `plan_network`. */
export interface NetworkInput {
  /** The clusters and gateways that need IP addresses. */
  desired: Desired;
  /** Policy whose rolling update limits determine the peak number of IP addresses. */
  policy?: Policy;
  /** The MAAS subnets and their numbers of free IP addresses. */
  subnets?: Subnet[];
}

/** Number of IP addresses that one cluster or gateway needs. */
export interface NetworkOwner {
  /** Maximum number of IP addresses needed during a rolling update. */
  peak: number;
  /** IP addresses needed when no rolling update is in progress. */
  steady: number;
}

/** The IP addresses that clusters and gateways need, compared with what their subnets provide. */
export interface NetworkPlan {
  /** Errors and warnings, such as overlapping ranges or too few free IP addresses. */
  findings: Finding[];
  /** IP addresses needed by each cluster and gateway, keyed by name. */
  owners: Record<string, NetworkOwner>;
  /** IP addresses needed in each subnet, keyed by subnet ID. */
  subnets: Record<string, SubnetUse>;
}

/**
 * Observed state of a node. For the engine, a node exists as soon as its machine is allocated, before it joins
 * Kubernetes.
 */
export interface Node {
  /** Name of the cluster or gateway that the node belongs to. */
  cluster: string;
  /** Whether the node is cordoned (unschedulable). */
  cordoned?: boolean;
  /** Time at which the node's machine was allocated, in milliseconds since the Unix epoch. Stored in an annotation. */
  created_ms?: number;
  /** State of the node's drain, if one has started. */
  drain?: Drain;
  /** Whether the node is attached to the control-plane endpoint. Absent if the caller does not manage an endpoint. */
  endpoint_attached?: boolean | null;
  /** Claims, hooks and other facts that only the caller can know. */
  facts?: NodeFacts;
  /** Reason why a new node will never become ready. Setting it makes the engine release the node's machine. */
  failed?: string | null;
  /** Name of the node in the form `{pool}-{k}`, unique in its cluster. */
  id: string;
  /** Hash of the node's current labels and taints. */
  inplace_revision?: string | null;
  /**
   * Time at which the node had first stayed Ready for the policy's `settle_s`. A `Record` action stores it in an
   * annotation.
   */
  joined_ms?: number | null;
  /** Version of the node's kubelet. A value that cannot be parsed is treated as absent. */
  k8s_version?: Version | null;
  /** Whether an operator has locked the node or put it into maintenance. */
  maintenance?: Maintenance;
  /** Reason to replace the node regardless of its revision. Setting it makes the engine treat the node as outdated. */
  must_go?: string | null;
  /**
   * Reason to keep the node for now. Setting it makes the engine treat the node as locked. The text follows "it is"
   * in messages, such as `kept until its backup has ended`.
   */
  must_stay?: string | null;
  /** Whether a Kubernetes Node object exists for the node. Default: `true`. */
  object?: boolean;
  /**
   * Reason why the caller has taken the node out of service. Setting it has the same effect as the maintenance tag.
   * The text follows "it is" in messages, such as `being repaired`.
   */
  out_of_service?: string | null;
  /** Name of the pool that the node belongs to. */
  pool: string;
  /** Status of the node's Ready condition: true, false or unknown. */
  ready?: Tri;
  /** Time at which `ready` last changed, in milliseconds since the Unix epoch. */
  ready_since_ms?: number | null;
  /**
   * Whether the node is healthy, and is not ready only because it is returning from a cancelled drain. Its next drain
   * waits for a maintenance window.
   */
  rejoining?: boolean;
  /** Revision (configuration hash) that the node was deployed with. */
  revision?: string | null;
  /** MAAS system ID of the node's machine. */
  system_id?: string | null;
  /**
   * Reason why the node is not ready, if the caller runs its own health checks. While this is set, the engine
   * neither restarts nor replaces the machine: the caller decides how long to wait.
   */
  unready?: string | null;
  /** MAAS availability zone of the node. */
  zone?: string | null;
}

/** Facts about a node that only the caller can know. Each is optional, and has no effect by default. */
export interface NodeFacts {
  /**
   * Whether a power-on boots the installed system. If true, a node that loses power before it has joined is powered
   * on. If false, the node cannot recover, so it opens no circuit breaker in a cluster that has been resumed.
   */
  can_boot?: Tri;
  /**
   * Whether the caller is changing the node in this iteration, so that the observation is about to be out of date.
   * Every action on the node's machine waits.
   */
  changing?: boolean;
  /**
   * Whether another operation has claimed the node and has not begun its work. No drain starts in the pool until the
   * claim ends.
   */
  claimed?: boolean;
  /** Whether an operator has cordoned the node, so that it stays cordoned if the engine cancels its own drain. */
  cordoned_by_operator?: boolean;
  /**
   * Whether the machine is in the status Failed testing after the caller's own tests. The engine then releases it if
   * `must_go` is set or its pool is being removed.
   */
  failed_tests?: boolean;
  /** Whether pods may be running on the node. It is then drained before any release, even if it has not joined. */
  has_workloads?: boolean;
  /**
   * Whether a healthy node lacks only that hook, and the hook has not failed. The node's drain waits for it, unless
   * `must_go` is set.
   */
  hook_due?: boolean;
  /** Whether the hook that puts the node into service is running. The node's release waits for it. */
  hook_running?: boolean;
  /** Whether no pod runs on the node. Otherwise, a Ready node that has not joined is drained before its release. */
  is_empty?: boolean;
  /** Whether the machine must not be released, even if its cluster is being deleted. */
  release_held?: boolean;
  /**
   * Whether the node is a successor on which Kubernetes schedules no pods. It does not count as available, and even if
   * it is cordoned, it does not lower the number of nodes that must stay available.
   */
  unusable?: boolean;
}

/** The reason why a node has failed or is stuck. */
export interface NodeFault {
  /** The cause, on one line. */
  cause: string;
  /** The name of the node or its machine. Empty if the node has neither. */
  name: string;
  /** The pool of the node. */
  pool: string;
}

/** State that the engine remembers about a node. */
export interface NodeMemory {
  /** Time at which the engine last power-cycled the node's machine. */
  power_cycle_ms?: number | null;
  /** Time at which the engine last powered on the node's machine. */
  power_on_ms?: number | null;
  /** Time since which the node has been unhealthy, in milliseconds since the Unix epoch. */
  suspect_since_ms?: number | null;
}

/** A snapshot of all machines, nodes, etcd members and subnets, which the caller collects before each decision. */
export interface Observed {
  /** Time of the snapshot in milliseconds since the Unix epoch, taken from the server's clock before the first read. */
  as_of_ms: number;
  /** Reported state and lifecycle timestamps of each cluster and gateway, keyed by name. */
  clusters?: Record<string, ClusterObs>;
  /** State of etcd, keyed by cluster or gateway name. */
  etcd?: Record<string, EtcdView>;
  /** All MAAS machines, both free and in use. */
  machines?: Machine[];
  /** Nodes of all clusters and gateways. */
  nodes?: Node[];
  /** State of each Palette-managed gateway, keyed by name. */
  pcgs?: Record<string, PcgObs>;
  /** Actions that the caller has started, and whose effects are not in this snapshot yet. */
  pending?: PendingAction[];
  /** MAAS subnets. The engine does not check for free IP addresses in a subnet that is not listed. */
  subnets?: Subnet[];
  /**
   * Sources that could not be read: `machines`, `nodes/<cluster>` or `etcd/<cluster>`. The engine draws no
   * conclusions from data that is missing from these sources.
   */
  unread?: string[];
}

/** A provisioning condition. */
export interface ObservedCondition {
  /** A description of the condition. */
  message: string;
  /** The type of the condition. */
  name: string;
  /** A one-word reason. */
  reason: string;
  /** `True`, `False` or `Unknown`. */
  status: string;
}

/** The observed state of a MAAS machine. */
export interface ObservedMachine {
  /** Whether the machine is released: it is free, or another user has allocated it since. */
  back: boolean;
  /** The hostname. */
  hostname: string;
  /** The status as MAAS labels it. */
  label: string;
  /** The pool that the machine belongs or belonged to. */
  pool: string;
  /** When this status was first observed, in milliseconds since the epoch. */
  since_ms: number;
  /** The MAAS status. */
  status: MachineStatus;
  /** The MAAS system ID. */
  system_id: string;
}

/** The observed state of a cluster node, or of a machine in a machine pool. */
export interface ObservedNode {
  /** The IP addresses of the node. */
  addresses: string[];
  /** Whether the node is cordoned for maintenance. */
  cordoned: boolean;
  /** When the node was created, in milliseconds since the epoch. */
  created_ms?: number | null;
  /** The name of the node, which is the machine's hostname. A cluster's node keeps its name if the machine is renamed. */
  name: string;
  /** The pool of the node. */
  pool: string;
  /** Whether the node is ready. */
  ready: boolean;
  /**
   * The state as Palette names it. For a machine in a machine pool, the MAAS status, or `Running` once it is ready.
   * An unhealthy node is never `Running`: in a cluster, it is `NotReady`, or `Unhealthy` if `ready` is still true.
   */
  state: string;
  /** The MAAS system ID of the node's machine. Absent until the node has a machine. */
  system_id?: string | null;
  /** The machine's UID in Palette, or the MAAS system ID of a machine in a machine pool. */
  uid: string;
  /** The MAAS zone. */
  zone?: string | null;
}

/** The change between two versions of a document, planned without any server. */
export interface OfflinePreview {
  /** Problems that prevent the change. */
  blockers: Problem[];
  /** The changed fields, each with a description of the change. */
  changes: Record<string, string>;
  /** Whether the change is possible, which means that `blockers` is empty. */
  feasible: boolean;
  /** Whether only the new version has the document. */
  is_new?: boolean;
  /** Whether only the earlier version has the document. */
  is_removed?: boolean;
  /** The back end that applies the document. */
  managed_by: ManagedBy;
  /** The name of the document. */
  name: string;
  /** The steps and risks of the change. */
  plan: Plan;
  /** Changed fields that have no effect. */
  warnings?: Problem[];
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** Action to take if draining a node takes longer than the pool's drain deadline. */
export type OnDrainDeadline = 'wait' | 'force';

/** Action to take if an Expand First rolling update finds no free machine for the new node. */
export type OnNoSpare = 'wait' | 'fallback_contract' | 'refuse';

/** One occurrence of a maintenance window. */
export interface Opening {
  /** When the window closes, in milliseconds since the Unix epoch. This time is outside the window. */
  end_ms: number;
  /** When the window opens, in milliseconds since the Unix epoch. */
  start_ms: number;
}

/** Settings for patching the operating system of the nodes. */
export interface OsPatching {
  /** Apply OS patches once, when a node first boots. Default: `false`. */
  patch_on_boot?: boolean;
  /** Reboot a node if an OS patch requires a reboot. Default: `false`. */
  reboot_if_required?: boolean;
  /** Cron schedule for applying security patches. Default: no scheduled patching. */
  schedule?: Schedule | null;
}

/** The cluster, pool and node that a machine is allocated to. */
export interface Owner {
  /** Name of the cluster or gateway that uses the machine. */
  cluster: string;
  /** Name of the node that runs on the machine, if known. */
  node?: string | null;
  /** Name of the pool that uses the machine, if known. */
  pool?: string | null;
}

/** The owner that a guard requires a machine to have. */
export type OwnerRule = 'none' | {
  is: Owner;
};

/** A Kubernetes manifest that is attached to a pack. */
export interface PackManifest {
  /** YAML text of the manifest. A single line without a colon is the path of a file, relative to the document. */
  content: string;
  /** Name of the manifest, which is unique in its pack. */
  name: string;
}

/** Overrides the values of one pack in the cluster profile. Set at least one of `patch`, `append`, `presets` and `values`. */
export interface PackOverride {
  /** List entries to add after `patch`, in the same shape. An entry that the list already has is not added again. */
  append?: Record<string, unknown> | null;
  /** Name of the pack in the cluster profile. */
  name: string;
  /**
   * Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key. All other
   * text stays as it is. After an upgrade, the patch applies to the new version's values.
   */
  patch?: Record<string, unknown> | null;
  /** Names of the pack's presets to select, as in the Palette console. They apply before `patch`. Default: none. */
  presets?: string[];
  /** Version tag of the pack. Default: the version in the cluster profile. */
  tag?: string | null;
  /**
   * YAML text that replaces the pack's whole `values.yaml`. A single line without a colon is the path of a file,
   * relative to the document. Default: the profile's values.
   */
  values?: string;
}

/** One changed value in a Palette pack. A value that may be secret is shown as `(hidden)`. */
export interface PackValueChange {
  /** The new value as YAML, shortened if it is long. Absent if the value is removed. */
  new?: string | null;
  /** The old value as YAML, shortened if it is long. Absent if the value is added. */
  old?: string | null;
  /** Name of the pack. */
  pack: string;
  /** Path of the value, such as `charts.cilium.hubble.enabled`. */
  path: string;
  /** Name of the cluster profile. */
  profile: string;
}

/** URL and credentials that the gateway installation uses for Palette. Set either `api_key`, or `user` and `password`. */
export interface PaletteAccess {
  /** Source of the Palette API key. The API key is required unless you set `user` and `password`. */
  api_key?: SecretSource | null;
  /**
   * Path to the certificate of the private CA that signed Palette's TLS certificate. Omit this field if a public CA
   * signed Palette's certificate.
   */
  ca_certificate?: string | null;
  /** Skip verification of Palette's TLS certificate. Default: `false`. */
  insecure?: boolean;
  /** Palette organization to log in to, if the user belongs to several organizations. */
  organization?: string | null;
  /** Source of the password for the account in `user`. */
  password?: SecretSource | null;
  /** URL of the Palette console, such as `https://console.spectrocloud.com`. */
  url: string;
  /**
   * Email address of a Palette user to log in as, instead of using `api_key`. If you set `user`, also set
   * `password`.
   */
  user?: string | null;
}

/** State of a Palette-managed gateway, as reported by Palette. */
export interface PcgObs {
  /** Whether Palette reports the gateway as healthy. */
  healthy?: boolean;
  /** Number of gateway nodes. */
  size?: number;
  /** State that Palette reports for the gateway, such as `running`. */
  state?: string | null;
  /** Version of the gateway. A value that cannot be parsed is treated as absent. */
  version?: Version | null;
}

/** Desired state of a Private Cloud Gateway. The engine treats a gateway as a cluster with only a control-plane pool. */
export interface PcgSpec {
  /** Time at which the gateway's deletion was requested, in milliseconds since the Unix epoch. */
  delete_requested_ms?: number | null;
  /** Name of the gateway. The name must be unique among clusters and gateways. */
  id: string;
  /** Back end that manages the gateway. Default: `engine`. */
  managed_by?: ManagedBy;
  /** Subnet and IP address ranges of the gateway. */
  network?: NetSpec;
  /** The gateway's node pool. It must have the control-plane role and a size of 1 or 3. */
  pool: PoolSpec;
  /** Time at which the gateway was requested, in milliseconds since the Unix epoch. */
  requested_ms: number;
  /** Whether a deleted gateway had the same name. If so, the engine ignores the observed record of that gateway. */
  reuses_name?: boolean;
}

/** A count (5) or a percentage of a pool's size ("20%"). */
export type Pct = number | string;

/** An action that the caller has started, and whose effect may not be visible in the observed state yet. */
export interface PendingAction {
  /** The action that was started. */
  action: Action;
  /** Time at which the action was started, in milliseconds since the Unix epoch. */
  issued_ms: number;
}

/**
 * The result of `preview`: the simulated steps of a change, its estimated duration and its risks.
 *
 * Check `feasible` first. If it is false, `blockers` explains why the change cannot finish.
 */
export interface Plan {
  /** Results of the same request with the opposite strategy, or with one more spare machine. */
  alternatives: Alternative[];
  /** Errors that prevent the plan from finishing. Empty if the plan is feasible. */
  blockers: Finding[];
  /** Estimated duration in seconds, if every step takes its median time. */
  duration_p50_s: number;
  /** Estimated duration in seconds, if every step takes its 90th-percentile time. */
  duration_p90_s: number;
  /** Number of times that Expand First fell back to Contract First. */
  fallbacks_used: number;
  /** Whether the request is accepted and the simulation reaches the desired state. */
  feasible: boolean;
  /** Number of times that a released machine is allocated again. */
  machines_reused: number;
  /** Minimum number of available nodes in each pool at any time, keyed by `cluster/pool`. */
  min_available: Record<string, number>;
  /** Minimum number of etcd member failures that each cluster can tolerate at any time, keyed by cluster name. */
  min_etcd_tolerance: Record<string, number>;
  /** Sentences that explain the plan, such as what it assumes. */
  notes: string[];
  /** The pack values that change. Absent unless the plan was made against Palette. */
  pack_values?: PackValueChange[] | null;
  /** Maximum number of additional IP addresses in use at any time, keyed by subnet ID. */
  peak_ips: Record<string, number>;
  /** Maximum number of machines that each pool uses at any time, keyed by `cluster/pool`. */
  peak_machines: Record<string, number>;
  /** The rules that were simulated: the engine's or Cluster API's. */
  planner: Planner;
  /** The peak machines and minimum available nodes of each pool, sorted by cluster and name. */
  pools: PoolFigures[];
  /** Warnings about the change, such as a period of reduced capacity. */
  risks: Finding[];
  /** How the plan fits into the document's `maintenance_windows`. Absent if it needs no window. */
  schedule?: WindowSchedule | null;
  /** The simulated steps, in chronological order. */
  steps: Step[];
  /** Minimum number of nodes that are available in all pools together at any time. */
  total_min_available: number;
  /** Maximum number of machines that all pools together use at the same time. */
  total_peak_machines: number;
  /** The estimated duration in milliseconds, if every step takes its median time. Not enumerable. */
  readonly duration: number;
  /** The estimated duration in milliseconds, if every step takes its 90th-percentile time. Not enumerable. */
  readonly duration_p90: number;
  /** The warnings about the change, which the JSON form calls `risks`. Not enumerable. */
  readonly warnings: Finding[];
  /** Formats the value as text. */
  toString(): string;
}

/** The place of a machine among the allocations of a plan. */
export interface PlannedAllocation {
  /** ID of the cluster. */
  cluster: string;
  /** ID of the pool. */
  pool: string;
  /** Position among the allocations. A pool allocates the machine with the lowest position first. */
  position: number;
}

/** The set of rules that a preview or decision follows. */
export type Planner = 'engine' | 'cluster_api';

/** Limits, timeouts and step durations that apply to all clusters. Every field has a default. */
export interface Policy {
  /** Maximum time to drain an unhealthy node, in seconds. Default: 60. */
  bad_drain_s?: number;
  /** Time to wait after a cancelled drain before the next planned drain in that pool, in seconds. Default: 600. */
  cancel_hold_s?: number;
  /** Maximum age of an etcd observation, in seconds. After this, the state of etcd counts as unknown. Default: 120. */
  etcd_view_max_age_s?: number;
  /** Number of failed new nodes after which a rolling update is suspended. Default: 2. */
  failure_limit?: number;
  /** Time that a node may be unhealthy before the engine power-cycles or replaces it, in seconds. Default: 300. */
  grace_s?: number;
  /** Whether a machine keeps its IP address until its release has finished. Default: `false`. */
  lease_held_while_returning?: boolean;
  /** Maximum numbers of clusters, nodes and machines. */
  limits?: Limits;
  /**
   * MAAS tag that marks a machine as in maintenance. The engine skips such machines and their nodes.
   * Default: `maintenance`.
   */
  maintenance_tag?: string;
  /** Maximum number of machines that are deployed at the same time, across all clusters. Default: 10. */
  max_concurrent_deploys?: number;
  /** Maximum number of clusters that are provisioned at the same time. Default: 5. */
  max_concurrent_provisions?: number;
  /** Maximum number of worker pools per cluster that are updated at the same time. Default: 1. */
  max_pools_rolling?: number;
  /** Maximum age of an observation that the engine acts on, in seconds. Default: 600. */
  observation_max_age_s?: number;
  /**
   * Time for which the engine avoids allocating a machine after its first failure, in seconds. The time doubles with
   * each further failure. Default: 1800.
   */
  quarantine_base_s?: number;
  /** Maximum time for which the engine avoids allocating a machine that failed, in seconds. Default: 86400. */
  quarantine_max_s?: number;
  /** Delay cluster creations and deletions while their gateway is being resized. Default: `true`. */
  queue_while_resizing?: boolean;
  /** How the MAAS region erases every released machine. Only time estimates use this. Default: `none`. */
  region_erase?: Erase;
  /** Automatically power on, power-cycle and replace unhealthy nodes. Default: `true`. */
  remediation?: boolean;
  /** Time that a new node must stay Ready before it counts as joined, in seconds. Default: 60. */
  settle_s?: number;
  /**
   * Whether a paused cluster gets no action except the cancellation of drains. Otherwise its machines are still
   * powered on, and failed new nodes are still released. Default: `false`.
   */
  strict_pause?: boolean;
  /** Number of failures within 24 hours after which the engine suggests marking a machine as broken. Default: 3. */
  suggest_broken_after?: number;
  /** Expected durations and deadlines of steps such as deploying and draining. */
  timings?: Timings;
}

/** Result of the capacity check for one pool: how many machines it needs, and how many are available. */
export interface PoolCapacity {
  /** Number of machines that the pool gets after higher-priority pools are served. At most `need`. */
  available: number;
  /** Number of machines that each constraint rules out. A machine is counted once for every constraint that it fails. */
  excluded: Record<string, number>;
  /**
   * Estimated time at which the first releasing or quarantined machine becomes free, in milliseconds since the Unix
   * epoch.
   */
  first_eta_ms?: number | null;
  /** Number of free machines that meet the pool's constraints, including machines that other pools need. */
  fitting: number;
  /** Number of additional machines that the pool needs to reach its size. */
  need: number;
  /** Name of the node pool whose capacity is reported. */
  pool: string;
  /** Number of matching machines that are quarantined after a recent failure. */
  quarantined: number;
  /** Number of matching machines that are being released and will become free. */
  returning: number;
  /**
   * Number of matching machines that remain free afterwards. Expand First can use them as spares, unless another
   * pool allocates them.
   */
  spare: number;
  /** Number of free machines that meet the pool's constraints, keyed by availability zone. */
  zones: Record<string, number>;
}

/** The machine use and availability of one pool during a plan. */
export interface PoolFigures {
  /** Name of the pool's cluster, gateway or machine pools document. */
  cluster: string;
  /** Minimum number of available nodes at any time. It is 0 for a pool that is created or deleted. */
  min_available: number;
  /** Name of the pool. */
  name: string;
  /** Maximum number of machines that the pool uses at any time, including machines that MAAS is still releasing. */
  peak_machines: number;
  /** The settings whose change replaces machines of a machine pool, such as `image`. Absent if there are none. */
  replaced_because?: string[] | null;
}

/** State that the engine remembers about a pool. */
export interface PoolMemory {
  /**
   * Time at which a drain in the pool was last cancelled. The next planned drain waits for the policy's
   * `cancel_hold_s` seconds after this time.
   */
  last_cancel_ms?: number | null;
  /** Highest number used so far in a node name (`{pool}-{k}`). */
  last_k?: number;
  /** Size of the pool when it last had all of its nodes. Scaling the pool down lowers this number. */
  reached?: number | null;
  /** State of the rolling update in progress, if any. */
  rollout?: RolloutMemory | null;
}

/** Whether a pool contains control-plane nodes or worker nodes. */
export type PoolRole = 'control_plane' | 'worker';

/**
 * Desired state of a pool of identically configured nodes.
 *
 * A spec sets the pool's size, its machine constraints and its rolling update strategy. Changing `revision` replaces
 * the nodes, whereas changing `inplace_revision` updates them in place.
 */
export interface PoolSpec {
  /** Allow workloads to be scheduled on the nodes. Control-plane pools only. Default: `false`. */
  allow_workloads?: boolean;
  /** The Kubernetes version of the pool's last approved configuration (`approved_revision`). */
  approved_k8s_version?: Version | null;
  /** The last approved revision. It remains the target while a repave is pending or reverted. */
  approved_revision?: string | null;
  /** CPU architecture that a machine must have, in MAAS notation, such as `amd64/generic`. Default: any architecture. */
  arch?: string | null;
  /** MAAS availability zones to spread the nodes across. Default: any zone. */
  azs?: string[];
  /** Time allowed for draining a node, in seconds. Default: 900. */
  drain_deadline_s?: number;
  /** How to erase the disks when a machine is released. Default: `none`. */
  erase?: Erase;
  /**
   * Whether machines that are being released still count toward the pool's machine limit. Default: `true`, unless
   * `erase` is `secure`, which takes hours.
   */
  hold_returning?: boolean | null;
  /** Name of the pool. Must be unique in the cluster. */
  id: string;
  /** Hash of the desired labels and taints. A change is applied to running nodes without replacing them. */
  inplace_revision?: string | null;
  /** The Kubernetes version of the pool's desired configuration (`revision`). */
  k8s_version?: Version | null;
  /**
   * Kubernetes labels for the nodes. The engine validates them, and the caller applies them when `inplace_revision`
   * changes.
   */
  labels?: Record<string, string>;
  /**
   * Maximum number of nodes that are replaced at the same time. Must be at least 1, and exactly 1 for a control
   * plane. Default: 1.
   */
  max_parallel?: number;
  /**
   * Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. Worker pools
   * only. Default: `40%`.
   */
  max_unhealthy?: Pct;
  /** Minimum number of CPU cores per machine. Default: 1. */
  min_cpu?: number;
  /** Minimum size of a machine's boot disk, in GB. Default: 0. */
  min_disk_gb?: number;
  /** Minimum memory per machine, in MiB. Default: 0. */
  min_mem_mib?: number;
  /** Minimum time between two node replacements, in seconds. Worker pools only. Default: 0. */
  node_repave_interval_s?: number;
  /** Action to take if draining a node takes longer than `drain_deadline_s`. Default: `wait`. */
  on_drain_deadline?: OnDrainDeadline;
  /** Action to take if an Expand First rolling update finds no free machine for the new node. Default: `wait`. */
  on_no_spare?: OnNoSpare;
  /** Allocate only machines whose `reservation` has this value. If absent, allocate only unreserved machines. */
  reservation?: string | null;
  /** MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool. */
  resource_pool: string;
  /** Time of the last resume request for this pool, in milliseconds since the Unix epoch. */
  resumed_ms?: number | null;
  /**
   * Hash of the desired node configuration, such as the image and Kubernetes version. Nodes with a different
   * revision are outdated.
   */
  revision: string;
  /** Whether this is the control-plane pool or a worker pool. */
  role: PoolRole;
  /** Desired number of nodes in the pool. */
  size: number;
  /** Do not replace outdated nodes. Worker pools only. Default: `false`. */
  skip_update?: boolean;
  /**
   * Prefix of the MAAS tags that identify a failure domain within a zone, such as `rack-`. Nodes are also spread
   * across these domains.
   */
  spread_by?: string | null;
  /** Rolling update strategy for replacing outdated nodes. Default: `expand_first`. */
  strategy?: Strategy;
  /** ID of the subnet for the pool's nodes. Default: the cluster's subnet. */
  subnet?: string | null;
  /** MAAS tags that a machine must have. A machine needs all of the listed tags. */
  tags?: string[];
  /**
   * Kubernetes taints for the nodes. The engine validates them, and the caller applies them when `inplace_revision`
   * changes.
   */
  taints?: Taint[];
  /**
   * Machines that this pool cannot use even if they meet its constraints: the reason, keyed by system ID. The pool
   * does not allocate them, but other pools can. Listing a machine that is in use does not replace its node.
   */
  unusable_machines?: Record<string, string>;
}

/** Node counts and rolling update status of one pool. */
export interface PoolStatus {
  /** Number of nodes that are Ready and can run workloads. */
  available: number;
  /**
   * Number of machines that count toward the pool's machine limit. By default, this includes machines that are being
   * released.
   */
  held: number;
  /** Number of nodes that exist or are being created, excluding those whose machines are being released. */
  live: number;
  /** Progress of the pool toward its desired state. */
  progress: Progress;
  /** State of the pool's rolling update. */
  rollout: Rollout;
  /** Desired number of nodes in the pool. */
  size: number;
  /** Number of joined nodes that have the target revision and are in an allowed zone. */
  up_to_date: number;
}

/**
 * Desired configuration of one or more machine pools: the contents of `pools.yaml`.
 *
 * A machine pool is a group of MAAS machines that run the same image. Applying the document allocates and deploys
 * missing machines, replaces outdated machines and releases surplus machines. It requires neither Palette nor
 * Kubernetes.
 */
export interface PoolsDocument {
  /**
   * Kubernetes cluster in which the machines are worker nodes. If you set `kubernetes`, each node is drained before
   * its machine is released or redeployed. Your `user_data` must join the machines to the cluster.
   */
  kubernetes?: KubernetesWorkers | null;
  /**
   * Periods in which rolling updates, scale-downs and restarts may start to take a healthy machine out of service.
   * Growth and the repair of unhealthy machines continue outside them. Default: any time.
   */
  maintenance_windows?: MaintenanceWindow[] | null;
  /**
   * Maximum number of machines that MAAS deploys at the same time, across all pools. Choose a number of simultaneous
   * deployments that your network and image servers can handle. Default: 10.
   */
  max_concurrent_deploys?: number;
  /**
   * Maximum number of in-use machines that one `apply` may release or redeploy. If the plan exceeds this limit,
   * `apply` fails before it changes anything. The limit is a number, or a percentage of the current machines
   * (rounded down). Default: no limit.
   */
  max_lost?: Pct | null;
  /**
   * Name of this set of machine pools: 1 to 63 lowercase letters, digits and dashes. palette-maas records the name
   * on each machine in MAAS, to identify the machines that belong to the document.
   */
  name: string;
  /** The machine pools to manage. */
  pools: MachinePool[];
  /** Version of the document format, which must be 1. Default: 1. */
  schema_version?: number;
}

/** The plan for applying a machine pools document. */
export interface PoolsPreview {
  /** The saved plan, which limits what a later `apply` may allocate and release. Absent if it is not feasible. */
  agreement?: SavedPlan | null;
  /** The problems that prevent the plan from being applied. */
  blockers: Problem[];
  /** Whether the plan can be applied. If not, `blockers` has the reasons. */
  feasible: boolean;
  /** Describes who allocated the existing machines, from which host and when. Absent if there are none. */
  got_by?: string | null;
  /** The number of machines that are in use now. */
  in_use: number;
  /** The name of the document. */
  name: string;
  /** The engine's detailed plan, with its risks. */
  plan: Plan;
  /** The hostnames of the machines that will be replaced or released. */
  releases: string[];
  /** The steps as text, each with its estimated start in seconds after the beginning. */
  steps: unknown[][];
  /** Warnings, for example about machines that are skipped because they are locked or in maintenance. */
  warnings: Problem[];
  /** Whether `apply` has anything to do. Not enumerable. */
  readonly has_changes: boolean;
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** A line and column in a source text. */
export interface Position {
  /** Column number in characters, starting at 1. */
  column: number;
  /** Line number, starting at 1. */
  line: number;
}

/** A machine's power state. */
export type Power = 'on' | 'off' | 'error' | 'unknown';

/** The results of `check`. */
export interface Preflight {
  /** The number of IP addresses that the cluster needs, normally and at peak. */
  addresses?: NetworkOwner | null;
  /** The checks in display order. */
  checks: Check[];
  /** Whether no check found an error. */
  ok: boolean;
  /** Formats the value as text. */
  toString(): string;
}

/** Options for `preview`, which plans a change without applying it. */
export interface PreviewOptions {
  /** Also simulate the opposite rolling update strategy, and the effect of one more spare machine. Default: `true`. */
  alternatives?: boolean;
  /** Maximum number of steps to simulate before the preview fails with `E_MAX_STEPS`. Default: 10000. */
  max_steps?: number;
  /**
   * Rules to simulate. Default: Cluster API's rules for clusters that Palette or Cluster API manages, and the
   * engine's rules otherwise.
   */
  planner?: Planner | null;
}

/** An error or warning with a stable code and, if it concerns the document, a position. */
export interface Problem {
  /** The values that the message mentions, by name. */
  args?: Record<string, unknown>;
  /** The stable code: an `E_…` or `W_…` code of the engine, or a client's code such as `UNAUTHORIZED`. */
  code: string;
  /** The facts that support the message, such as the requirements that no machine meets. */
  evidence?: Evidence[];
  /** The suggested fix. */
  hint?: string;
  /** The description of the problem. */
  message: string;
  /** A JSON pointer into the document. Empty if the problem does not concern the document. */
  path?: string;
  /** The line and column, if the document was parsed from text. */
  position?: Position | null;
  /** Whether this is an error or a warning. */
  severity: Severity;
  /** Formats the value as text. */
  toString(): string;
}

/** What a `ProfileChange` does. */
export type ProfileAction = 'add' | 'update' | 'remove';

/** One difference between a cluster profile and its document. */
export interface ProfileChange {
  /** What happens to the subject. */
  action: ProfileAction;
  /** How it differs, such as `1.32.8 → 1.33.4`. */
  detail: string;
  /** What differs, such as `pack kubernetes`. */
  subject: string;
}

/**
 * One version of a Palette cluster profile: the contents of `profile.yaml`.
 *
 * A cluster profile is the stack of packs that Palette installs on a cluster.
 */
export interface ProfileDocument {
  /** Free-text description of the profile. */
  description?: string | null;
  /** Name of the cluster profile. */
  name: string;
  /** The profile's packs, from the lowest layer to the highest. */
  packs: ProfilePack[];
  /**
   * Name or UID of the Palette project of the profile. It overrides `PALETTE_PROJECT`, the login profile and
   * the project of the driver's client. Default: their project.
   */
  project?: string | null;
  /** Version of the document format, which must be 1. Default: 1. */
  schema_version?: number;
  /** Scope that owns the profile. A `system` profile is read-only. Default: `project`. */
  scope?: ProfileScope | null;
  /** Tags of the profile, each written as `key:value` or `key`. Default: none. */
  tags?: string[];
  /** The layers that the profile provides. Default: `cluster`. */
  type?: ProfileType;
  /** Variables that each cluster can set. Pack values refer to one as `{{ .spectro.var.NAME }}`. Default: none. */
  variables?: VariableDefinition[];
  /** Version of the cluster profile, such as `1.2.0`. Applying a new version leaves the other versions as they are. */
  version: string;
}

/** A pack of a cluster profile. Its UID, layer and default values come from its registry. */
export interface ProfilePack {
  /** List entries to add after `patch`, in the same shape. An entry that the list already has is not added again. */
  append?: Record<string, unknown> | null;
  /** Kubernetes manifests that Palette applies with the pack. Default: none. */
  manifests?: PackManifest[];
  /** Name of the pack in its registry, such as `cni-calico`. */
  name: string;
  /** Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key. */
  patch?: Record<string, unknown> | null;
  /** Names of the pack's presets to select, as in the Palette console. They apply before `patch`. Default: none. */
  presets?: string[];
  /**
   * Name or UID of the pack's registry. Default: the registry that the profile already uses for the pack, or the one
   * that has this version.
   */
  registry?: string | null;
  /**
   * YAML text that replaces the pack's whole `values.yaml`. A single line without a colon is the path of a file,
   * relative to the document. Default: the values in the registry.
   */
  values?: string | null;
  /** Version of the pack. Omit it for a pack of your own that consists only of `manifests`. */
  version?: string | null;
}

/** The changes that applying a cluster profile document would make. */
export interface ProfilePreview {
  /** The plan to save and approve. Absent if the document cannot be applied. */
  agreement?: SavedPlan | null;
  /** Problems that prevent applying the document. */
  blockers: Problem[];
  /** The packs, manifests, variables and settings that differ. */
  changes: ProfileChange[];
  /** The published version that `changes` refer to. For a new version, it is the previous one. */
  compared_with?: string | null;
  /** Whether the document can be applied, which means that `blockers` is empty. */
  feasible: boolean;
  /** Whether this version is not published yet. */
  is_new: boolean;
  /** The name of the profile. */
  name: string;
  /** The pack values that differ. A new pack is compared with its defaults. */
  pack_values: PackValueChange[];
  /** The version in the document. */
  version: string;
  /** Problems that do not prevent applying the document. */
  warnings: Problem[];
  /** Whether `apply` has anything to do. Not enumerable. */
  readonly has_changes: boolean;
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** Level at which a Palette profile is defined. */
export type ProfileScope = 'project' | 'tenant' | 'system';

/** The layers that a cluster profile provides. */
export type ProfileType = 'cluster' | 'infra' | 'add-on';

/** Progress of a cluster, gateway or pool toward its desired state. */
export interface Progress {
  /** Number of nodes that are in the desired state. During a deletion, the number of released machines. */
  done: number;
  /**
   * Estimated completion time, based on median step durations, in milliseconds since the Unix epoch. Absent if it
   * cannot be estimated.
   */
  eta_ms?: number | null;
  /** Total number of nodes. */
  total: number;
}

/** HTTP proxy settings. Both `http_proxy` and `https_proxy` are required. */
export interface Proxy {
  /** Path to the certificate of the CA that signed the proxy's TLS certificate. */
  ca_certificate?: string | null;
  /** Proxy URL for `http://` requests. Put the proxy's credentials in `user` and `password`, not in the URL. */
  http_proxy: string;
  /** Proxy URL for `https://` requests. Put the proxy's credentials in `user` and `password`, not in the URL. */
  https_proxy: string;
  /**
   * Hosts, domains (`.example.com`) and CIDRs that bypass the proxy. The list must include the MAAS host, the
   * machines' domain and subnet, and the pod and service CIDRs.
   */
  no_proxy?: string[];
  /** Source of the password for the account in `user`. */
  password?: SecretSource | null;
  /** Username for a proxy that requires authentication. If you set `user`, also set `password`. */
  user?: string | null;
}

/** The operation that a saved plan is for. */
export type Purpose = 'apply' | 'delete' | 'service';

/** Readiness check for the deployed machines of a pool. */
export interface ReadyCheck {
  /**
   * TCP port that must accept connections, on any of a machine's IP addresses, before the machine counts as ready.
   * Default: no port check.
   */
  port?: number | null;
  /**
   * Replace an in-use machine after it has failed the readiness check for this many seconds. With `same_machine`,
   * the failing machine is redeployed instead of replaced. Default: never.
   */
  replace_after_s?: number | null;
  /**
   * Time that a new machine has to become ready after deployment, in seconds. A machine that is not ready in time is
   * released, and another machine is deployed instead. Default: 900.
   */
  within_s?: number;
}

/** Whether a document change replaces the nodes of one pool, and which fields cause it. */
export interface Rebuild {
  /** Paths of the changed fields that cause the replacement, such as `/ssh_keys` or `/machines/min_cpu`. */
  because: string[];
  /** Name of the pool. */
  pool: string;
  /** Whether the change replaces the pool's nodes. */
  replaced: boolean;
}

/** Identifies which timestamp a `Record` action stores. */
export type RecordField = 'joined_ms' | 'provisioned_ms' | 'update_started_ms' | 'requested_ms';

/** Error that explains why the engine rejected a request or could not parse its input. */
export interface Refusal {
  /** The values in the message, in machine-readable form. */
  args: Record<string, unknown>;
  /** Stable code that identifies the problem, such as `E_CAPACITY`. */
  code: Code;
  /** Suggested fix for the problem. May be empty. */
  hint: string;
  /** Human-readable reason why the request was rejected. */
  message: string;
  /** Time after which the same request may succeed, in milliseconds. Absent if no such time is known. */
  retry_after_ms?: number | null;
}

/** The result of deleting machine pools. */
export interface ReleasedPools {
  /** The duration of the operation, in seconds. */
  duration_s: number;
  /** The hostnames of the released machines. Empty if only the tags of an interrupted deletion were left. */
  machines: string[];
  /** The name of the document. */
  name: string;
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** One part of an accepted change that the servers do not show as finished. */
export interface RemainingWork {
  /** The `replace` command that finishes the work. Absent for other work. No other command waits for such an item. */
  command?: string | null;
  /** The pool of the node or machine, or the profile of the pack. */
  group: string;
  /** The `uid` of the node, or the system ID of the machine. Empty for a pack. */
  id: string;
  /** What has yet to happen. */
  kind: WorkKind;
  /** The hostname of the node or machine, or the name of the pack. */
  name: string;
  /** When the installation of a pack began, in milliseconds since the epoch on the driver's clock. Absent for other work. */
  since_ms?: number | null;
  /** Whether it is certain to happen. */
  state: WorkState;
}

/**
 * Repair steps to try on an unreachable in-use machine before `ready.replace_after_s` replaces it.
 *
 * Steps run in order until the machine recovers, and a step without a delay is skipped. You can also request a restart
 * or a replacement at any time by labeling the Kubernetes node. The delays count only time in which a step could be
 * tried.
 */
export interface Repair {
  /**
   * Move the pods and volumes of a failed machine to other nodes, by tainting its node as out of service once the BMC
   * confirms that the machine is off. Fencing ignores PodDisruptionBudgets. It requires a `kubernetes` section, and
   * `restart_after_s` or `power_cycle_after_s`. Default: `false`.
   */
  fence?: boolean;
  /**
   * Suspend repairs while more than this number or percentage of the pool's machines are unreachable. Many
   * unreachable machines suggest a network failure, which repairing the machines would not fix. The limit is never
   * less than one machine. Default: `40%`.
   */
  max_unhealthy?: Pct;
  /** Power-cycle a machine after it has been unreachable for this many seconds. Default: skip this step. */
  power_cycle_after_s?: number | null;
  /**
   * Kubernetes label (`key=value`) that you set on a node to have its machine replaced. An empty string disables
   * replacement by label. Default: `nke.nvidia.com/terminate=requested-by-nvsentinel`.
   */
  replace_label?: string;
  /** Shut down and restart a machine after it has been unreachable for this many seconds. Default: skip this step. */
  restart_after_s?: number | null;
  /**
   * Kubernetes label (`key=value`) that you set on a node to have its machine restarted. palette-maas removes the
   * label after the restart. An empty string disables restarts by label. Default:
   * `nke.nvidia.com/reboot=requested-by-nvsentinel`.
   */
  restart_label?: string;
  /**
   * Run the scripts in `repair.tests` on a machine after it has been unreachable for this many seconds. A machine
   * that fails a test is not started again. Default: skip this step.
   */
  test_after_s?: number | null;
  /**
   * Names or tags of the MAAS testing scripts to run on a machine that has been unreachable for `test_after_s`
   * seconds. Running the tests requires a MAAS admin API key.
   */
  tests?: string[];
}

/** The planned steps of `repair`. */
export interface RepairPreview {
  /** The number of machines that the repair allocates now, because pools with a repair policy are too small. */
  allocations: number;
  /** The machines that are unhealthy or in repair, or whose repair was requested by hostname or by a node label. */
  machines: UnhealthyMachine[];
  /** The name of the cluster or machine pools document. */
  name: string;
  /** Warnings, such as skipped machines or a pool with too many unhealthy machines to repair. */
  warnings: Problem[];
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** The state of a machine with regard to repair. */
export type RepairState = 'healthy' | 'unhealthy' | 'in_repair' | 'stuck';

/** A machine that is unhealthy, in repair or stuck. */
export interface RepairStatus {
  /** The machine's hostname. */
  name: string;
  /** The pool that the machine belongs or belonged to. */
  pool: string;
  /** The reason why the machine is unhealthy or was replaced. Empty for a requested restart. */
  reason: string;
  /** `unhealthy`, `in_repair`, or `stuck` if a replaced machine cannot be released. */
  state: RepairState;
}

/** The result of a repair. */
export interface RepairedMachines {
  /** The duration of the repair in seconds, measured by the driver's clock. */
  duration_s: number;
  /**
   * Hostnames of the machines that the repair brought into service: by a repair step, a redeployment, or as a
   * replacement.
   */
  machines: string[];
  /** The name of the cluster or machine pools document. */
  name: string;
  /** Hostnames of the machines that did not recover and were replaced. */
  replaced: string[];
  /** Hostnames of the unhealthy machines for which the policy allowed no step. */
  silent: string[];
  /** Hostnames of the replaced machines that could not be released or marked Broken. Every later run tries again. */
  stuck: string[];
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** Approval state of a repave, which is a change that replaces nodes. */
export type Repave = 'approved' | 'pending' | 'reverted';

/** The result of replacing nodes of a cluster. */
export interface ReplacedNodes {
  /** The nodes that stay because of `cancel`. Absent if the run was no cancellation. */
  canceled?: string[] | null;
  /** The duration in seconds, on the driver's clock. */
  duration_s: number;
  /** The hostnames of the machines that this run has marked Broken. */
  kept_out: string[];
  /** The cluster's name. */
  name: string;
  /** The nodes that this run has replaced, in order. Omits those that an interrupted run had already removed. */
  replaced: string[];
  /** What is unfinished or not verified, such as a machine that MAAS could not release. */
  warnings: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/**
 * A request to change the desired state, such as creating, updating or deleting a cluster.
 *
 * Pass it to `preview` to simulate it, or to `admit` to validate it and get the
 * new desired state.
 */
export type Request = {
  /** Spec of the cluster to create. */
  cluster: ClusterSpec;
  kind: 'create';
  /** If there are too few machines, queue the cluster instead of rejecting the request. Default: `false`. */
  queue_if_short?: boolean;
} | {
  /** The cluster's complete new spec. */
  cluster: ClusterSpec;
  kind: 'update';
} | {
  /** Role of the user who makes the request. */
  actor_role: Role;
  /** Name of the cluster to delete. */
  id: string;
  kind: 'delete';
} | {
  /** Role of the user who makes the request. */
  actor_role: Role;
  /** Name of the cluster to abort. */
  id: string;
  kind: 'abort';
} | {
  /** Role of the user who makes the request. Must be a tenant admin or project admin. */
  actor_role: Role;
  /** Name of the cluster to force-delete. */
  id: string;
  kind: 'force_delete';
  /** Free-text reason for the force delete. */
  reason?: string;
} | {
  /** Name of the cluster to pause. */
  id: string;
  kind: 'pause';
} | {
  /** Name of the cluster to resume. */
  id: string;
  kind: 'resume';
  /** Restart only the suspended rolling update of this pool. Default: all pools. */
  pool?: string | null;
} | {
  /** Name of the cluster that has the pending repave. */
  id: string;
  kind: 'approve_repave';
} | {
  /** Name of the cluster that has the pending repave. */
  id: string;
  kind: 'revert_repave';
} | {
  kind: 'begin_maintenance';
  /** The machines to put into maintenance. */
  machines: MachineSet;
} | {
  kind: 'end_maintenance';
  /** The machines to return to service. Must equal the set that began the maintenance. */
  machines: MachineSet;
} | {
  /** Name of the node's cluster. */
  id: string;
  kind: 'confirm_off';
  /** Name of the node that is powered off. */
  node: string;
} | {
  kind: 'create_pcg';
  /** Spec of the gateway to create. */
  pcg: PcgSpec;
} | {
  /** Name of the gateway to resize. */
  id: string;
  kind: 'resize_pcg';
  /** New number of gateway nodes. */
  size: number;
} | {
  /** Name of the gateway to upgrade. */
  id: string;
  /** Kubernetes version of the new nodes. Default: the current version. */
  k8s_version?: Version | null;
  kind: 'upgrade_pcg';
  /** Revision (configuration hash) of the new nodes. */
  revision: string;
} | {
  /** Name of the gateway to delete. */
  id: string;
  kind: 'delete_pcg';
};

/** A resource in Palette, MAAS or a management cluster. */
export interface Resource {
  /** The owner of a machine, as far as MAAS reports it. */
  holder?: Holder | null;
  /** The kind of resource. */
  kind: ResourceKind;
  /** The name of the resource. */
  name: string;
  /** The namespace of a cluster or an object in a Cluster API management cluster. */
  namespace?: string | null;
  /** The ID on its server. Absent if the resource was requested and the outcome is unknown. */
  uid?: string | null;
  /** Formats the value as text. */
  toString(): string;
}

/** The kind of a `Resource`. */
export type ResourceKind = 'cluster' | 'machine' | 'cloud_account' | 'gateway' | 'dns_name' | 'object' | 'cluster_profile';

/** A harm that an operation refuses unless you allow it. */
export type Risk = 'data_loss' | 'no_drain' | 'replacement';

/** Palette role of the user who makes a request. Only admins can force-delete a cluster. */
export type Role = 'tenant_admin' | 'project_admin' | 'other';

/** Grants a Kubernetes role to users, groups or service accounts. */
export interface RoleBindingDocument {
  /** Namespace in which the role is granted, with a RoleBinding. Default: all namespaces, with a ClusterRoleBinding. */
  namespace?: string | null;
  /** Name of the role, such as `view`, `edit` or `cluster-admin`. The role must exist in the cluster. */
  role: string;
  /** Kind of the role: `ClusterRole`, or `Role` for a role in `namespace`. Default: `ClusterRole`. */
  role_kind?: BoundRoleKind;
  /** Users, groups and service accounts that get the role. */
  subjects: BindingSubject[];
}

/** State of a pool's rolling update. */
export type Rollout = 'idle' | 'awaiting_approval' | 'progressing' | 'complete' | 'complete_except_locked' | 'paused' | {
  waiting: string;
} | {
  frozen: string;
};

/** State that the engine remembers about a pool's rolling update. */
export interface RolloutMemory {
  /** MAAS system IDs of the machines on which new nodes failed. */
  failed_machines?: string[];
  /** Time at which a new node last failed, in milliseconds since the Unix epoch. */
  failed_ms?: number | null;
  /** Number of new nodes that have failed since the last successful node of the target revision. */
  failures?: number;
  /** Time at which the rolling update was suspended, in milliseconds since the Unix epoch. */
  frozen_ms?: number | null;
  /** Time of the rolling update's most recent progress, such as a node becoming active or being removed. */
  last_progress_ms: number;
  /** Revision (configuration hash) that the rolling update deploys. */
  revision: string;
  /** Time at which the rolling update began, in milliseconds since the Unix epoch. */
  started_ms: number;
}

/**
 * A saved plan: the machines that an operation may allocate, release or redeploy, and the settings that it may change.
 * A preview produces it, and `plan` restricts an operation to it.
 */
export interface SavedPlan {
  /** The risks that were allowed at planning. An operation under the plan needs no new consent to them. */
  allow?: Risk[];
  /** The number of nodes that may be removed from each pool, where Palette or Cluster API chooses the nodes. */
  chosen: Record<string, number>;
  /** A fingerprint of the document or options that the plan was made for. */
  document: string;
  /**
   * The value that each setting had at planning, followed by those of intermediate steps. A value that may be secret is
   * a digest. Absent in a plan that does not restrict the present values.
   */
  earlier_values?: Record<string, string[]> | null;
  /** A checksum of the plan. Machines that are allocated under the plan are annotated with it. */
  id: string;
  /**
   * Resources that may be released, redeployed or deleted. Includes machines that a rolling restart powers off
   * temporarily.
   */
  lost: AffectedResource[];
  /** The name of the cluster, gateway or machine pools. */
  name: string;
  /** The endpoints that the plan is valid for. */
  place: Endpoints;
  /**
   * Whether the plan for the document of a Palette cluster or gateway removes the settings that no document has set.
   * Such a plan without this field removes them too.
   */
  prune?: boolean | null;
  /** The operation that the plan is for. */
  purpose: Purpose;
  /**
   * The settings that may change, and the versions that names resolved to. A value that may be secret is `changed`.
   * Absent in a plan that does not restrict settings.
   */
  settings?: Record<string, string> | null;
  /** System IDs of the `unfinished` machines that the plan keeps. They may be released only if they have never been ready. */
  staying?: string[];
  /** The number of machines that may be allocated for each pool. */
  taken: Record<string, number>;
  /** The UID of the cluster or gateway, if it exists. */
  uid?: string | null;
  /** Machines that were allocated earlier and are not in service yet. They may be deployed or released. */
  unfinished: AffectedResource[];
  /** The format version, currently 1. */
  version: number;
}

/** Settings for one type of scan. */
export interface Scan {
  /** Cron schedule for the scan. */
  schedule: Schedule;
}

/** Schedules for Palette's compliance and security scans. */
export interface ScanPolicy {
  /** kube-bench scan, which checks the cluster configuration against the CIS benchmark. Default: disabled. */
  kube_bench?: Scan | null;
  /** kube-hunter scan, which runs penetration tests. Default: disabled. */
  kube_hunter?: Scan | null;
  /** Sonobuoy scan, which runs the Kubernetes conformance tests. Default: disabled. */
  sonobuoy?: Scan | null;
}

/** A cron expression of five fields: minute, hour, day of the month, month, day of the week. */
export type Schedule = string;

/** Where to read a secret from: `{env: MAAS_API_KEY}`, `{file: /run/secrets/maas}` or `prompt`. */
export type SecretSource = 'prompt' | {
  env: string;
} | {
  file: string;
};

/** Profile variable whose value comes from the environment, and is never printed or stored. */
export interface SecretVariable {
  /** Name of the environment variable that holds the value. */
  env: string;
  /**
   * Change this number to send a new value. Palette does not return secrets, so `apply` cannot compare them.
   * Default: 1.
   */
  version?: number;
}

/** The plan of `service`. */
export interface ServicePreview {
  /** The plan to approve, which lists the machines that may be powered off. Absent if there are blockers. */
  agreement?: SavedPlan | null;
  /** Problems that prevent the operation from starting. */
  blockers: Problem[];
  /** Hostnames of the machines that an earlier identical call has finished. */
  done: string[];
  /** Hostnames of the machines to service, in order. */
  machines: string[];
  /** Maximum duration in seconds, assuming that every script runs until its timeout. */
  most_s: number;
  /** The name of the cluster or machine pools document. */
  name: string;
  /** Warnings, such as machines that are skipped because they are locked or in maintenance. */
  warnings: Problem[];
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** The result of a rolling restart or rolling hardware tests. */
export interface ServicedPools {
  /** The duration of the operation in seconds, measured by the driver's clock. */
  duration_s: number;
  /** Hostnames of the serviced machines, including machines that an earlier call finished. */
  machines: string[];
  /** The name of the cluster or machine pools document. */
  name: string;
  /** The warnings that the operation has reported, up to 100. */
  warnings?: Problem[];
  /** Formats the value as text. */
  toString(): string;
}

/** The results of checking a set of documents. */
export interface SetCheck {
  /** The results for each document, in the order in which they are applied. */
  documents: DocumentCheck[];
  /** Whether no check of any document found an error. */
  ok: boolean;
  /** Formats the value as text. */
  toString(): string;
}

/** The result of applying or deleting a set of documents. */
export interface SetOutcome {
  /** The result for each document, in the order of the run. A deletion omits the documents that did not exist. */
  documents: DocumentOutcome[];
  /** The duration of the run in seconds, on the driver's clock. */
  duration_s: number;
  /** Formats the value as text. */
  toString(): string;
}

/** The plan for a set of documents. Pass it to the run as its saved plan, or store it as JSON. */
export interface SetPreview {
  /** The clusters that must succeed before others get the same change. */
  canaries: string[];
  /** The plan of each document, in the order of the run. */
  documents: DocumentPreview[];
  /** The estimated time of the whole run in seconds, if every step takes its median time. */
  duration_p50_s: number;
  /** The estimated time of the whole run in seconds, if every step takes its 90th-percentile time. */
  duration_p90_s: number;
  /** Whether the plan was made with `fail_fast`. Applying the saved plan then uses that option too. */
  fail_fast: boolean;
  /** Whether the run can start, which means that no document has a blocker. */
  feasible: boolean;
  /** Whether the run has anything to do, or is blocked. */
  has_changes: boolean;
  /** The largest number of documents that are expected to run at once. Present for a `concurrency` above 1. */
  most_at_once?: number | null;
  /** Whether a document replaces cluster or gateway nodes, and needs approval for that. */
  needs_approval: boolean;
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;
  /** Formats the value as text. */
  toString(): string;
}

/** Whether a finding is an error or a warning. */
export type Severity = 'error' | 'warning';

/** Lifecycle state of a cluster or gateway. `Installing`, `Upgrading` and `Resizing` apply only to gateways. */
export type State = 'pending' | 'provisioning' | 'running' | 'updating' | 'aborting' | 'deleting' | 'deleted' | 'installing' | 'upgrading' | 'resizing';

/** Status of one cluster or gateway. */
export interface Status {
  /** Active status conditions of the cluster or gateway, such as `Degraded` or `CapacityShort`. */
  conditions: Condition[];
  /** Time of the most recent progress, such as a node joining, in milliseconds since the Unix epoch. */
  last_progress_ms?: number | null;
  /** Status of each pool, keyed by name. */
  pools: Record<string, PoolStatus>;
  /** Progress toward the desired state, summed over all pools. */
  progress: Progress;
  /** Position in the queue of clusters that are waiting to be provisioned, starting at 1. */
  queue_position?: number | null;
  /** Lifecycle state of the cluster or gateway, such as `running` or `updating`. */
  state: State;
}

/** One step of a plan: the actions that start at the same simulated time. */
export interface Step {
  /** Actions that start in this step. */
  actions: Action[];
  /** Simulated time of the step, in milliseconds since the Unix epoch. */
  at_ms: number;
  /** Explanations for the step's actions. */
  why: Explain[];
}

/** Expected duration and deadline of one step, such as deploying a machine. */
export interface StepTime {
  /** Time after which the step counts as failed, in seconds. */
  deadline_s: number;
  /** Median duration of the step, in seconds. */
  p50_s: number;
  /** 90th-percentile duration of the step, in seconds. */
  p90_s: number;
}

/** Rolling update strategy for replacing outdated nodes. */
export type Strategy = 'expand_first' | 'contract_first' | {
  custom: {
    /**
     * Maximum number of extra nodes, beyond the pool's size, during a rolling update. The limit is a number, or a
     * percentage of the pool's size (rounded up).
     */
    max_surge: Pct;
    /**
     * Maximum number of unavailable nodes during a rolling update. The limit is a number, or a percentage of the
     * pool's size (rounded down).
     */
    max_unavailable: Pct;
  };
};

/** Observed state of a MAAS subnet. */
export interface Subnet {
  /** CIDR of the subnet, such as `10.10.0.0/24`. */
  cidr: string;
  /** Number of IP addresses that MAAS can still assign. */
  free_ips?: number;
  /** IP address of the subnet's default gateway. */
  gateway?: string | null;
  /** ID by which cluster and pool specs refer to the subnet. */
  id: string;
  /** Reserved IP ranges of the subnet, as CIDRs. */
  reserved?: string[];
}

/** Number of IP addresses needed in one subnet. */
export interface SubnetUse {
  /**
   * IP addresses that remain free at the peak, or a negative number for a shortage. Always 0 for a subnet that was
   * not in the input.
   */
  headroom: number;
  /** Maximum number of IP addresses needed during a rolling update. */
  peak: number;
  /** IP addresses needed when no rolling update is in progress. */
  steady: number;
}

/** A Kubernetes node taint. */
export interface Taint {
  /** Effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`. */
  effect: string;
  /** Key of the taint, such as `example.com/gpu`. */
  key: string;
  /** Optional value of the taint. */
  value?: string | null;
}

/**
 * Expected durations and deadlines of each step, for estimates and timeouts. You can replace the defaults with your
 * own measurements.
 */
export interface Timings {
  /** Time to allocate a machine. */
  allocate?: StepTime;
  /** Time to deploy a machine. The default deadline is longer than MAAS's own 30-minute timeout. */
  deploy?: StepTime;
  /** Time to drain a node. */
  drain?: StepTime;
  /** Time from the end of a deployment until the node registers with Kubernetes. */
  join?: StepTime;
  /** Time from powering on or power-cycling a machine until its node is Ready again. */
  power?: StepTime;
  /** Time for a quick disk erase. */
  quick_erase?: StepTime;
  /** Time to release a machine, excluding disk erasure. */
  release?: StepTime;
  /** Time to transfer etcd leadership and remove an etcd member. */
  remove?: StepTime;
  /** Throughput of a secure (full) disk erase. */
  secure_erase?: EraseRate;
  /**
   * Time from registration until the node has been Ready for `settle_s`. For a control-plane node, this includes
   * promoting its etcd learner.
   */
  settle?: StepTime;
}

/** True, false or unknown. */
export type Tri = true | false | 'unknown';

/** An event or operator action that would end a wait. */
export interface Unblock {
  /**
   * Details of what the engine is waiting for, such as the node name, the expected time (`at_ms`, `eta_ms`) or the
   * operator's task (`do`).
   */
  args: Record<string, unknown>;
  /** What the engine is waiting for, such as a machine or an approval. */
  kind: UnblockKind;
}

/** What the engine is waiting for. */
export type UnblockKind = 'time' | 'machine' | 'node' | 'etcd' | 'control_plane' | 'gateway' | 'approval' | 'operator';

/** An operation on a cluster that is still in progress. */
export type Unfinished = 'creation' | 'change' | 'recovery';

/** A machine that is unhealthy or in repair, or whose repair was requested. */
export interface UnhealthyMachine {
  /** The reason why the machine gets no step now. */
  blocker?: string | null;
  /** Whether a repair has replaced the machine, but cannot release it or mark it Broken. */
  is_stuck: boolean;
  /** The machine's hostname. */
  name: string;
  /**
   * The step that is in progress or comes next: `restart`, `power_cycle`, `test`, `redeploy` or `replace`. Work that
   * an earlier step left unfinished is `power_on`, `release` or `mark_broken`. Absent if no step is possible.
   */
  next?: string | null;
  /**
   * The time at which the next step is due, in milliseconds since the Unix epoch. Absent while it waits for other
   * machines.
   */
  next_ms?: number | null;
  /** The name of the machine's pool. */
  pool: string;
  /** The time at which the machine was first found unhealthy, if recorded, in milliseconds since the Unix epoch. */
  since_ms?: number | null;
  /** The reason why the machine needs repair. */
  why: string;
}

/** A Palette pack that has failed or is being installed. */
export interface UnreadyPack {
  /** Whether Palette reports an error for the pack. */
  failed: boolean;
  /** Palette's description of the pack's state. May be empty. */
  message: string;
  /** The name of the pack. */
  name: string;
  /** The name of the profile that contains the pack. */
  profile: string;
}

/** A variable of a cluster profile. */
export interface VariableDefinition {
  /** Value for clusters that set none. With `options`, it is the label or the value of one option. */
  default_value?: string | null;
  /** Free-text description of the variable. */
  description?: string | null;
  /** Label in the Palette UI. Default: the variable's name. */
  display_name?: string | null;
  /**
   * Format of the value: `string`, `number`, `boolean`, `ipv4`, `ipv4cidr`, `ipv6`, `version` or `base64`. Default:
   * `string`.
   */
  format?: string | null;
  /** Whether the Palette UI hides the variable. */
  hidden?: boolean;
  /** Whether a cluster's value is fixed once it is set. */
  immutable?: boolean;
  /** Whether the value can have several lines. */
  multiline?: boolean;
  /** Name of the variable. */
  name: string;
  /** The description of each option, keyed by its value. Default: the description that the profile already has. */
  option_descriptions?: Record<string, string>;
  /**
   * The label of each option, keyed by its value. Clusters choose an option by its label. Default: the label that the
   * profile already has, or else the value.
   */
  option_labels?: Record<string, string>;
  /** The only values that a cluster may choose. Default: any value. */
  options?: string[];
  /** Regular expression that the value must match. */
  regex?: string | null;
  /** Whether every cluster needs a value. */
  required?: boolean;
  /** Whether Palette masks the value. */
  sensitive?: boolean;
}

/** Value of a variable in an add-on profile. */
export type VariableValue = string | SecretVariable;

/** Outcome of a rule for a cluster, pool or node. */
export type Verdict = 'did' | 'waiting' | 'blocked' | 'refused';

/** A Kubernetes version. */
export type Version = string;

/** How a plan fits into the maintenance windows, if every step takes its median time. */
export interface WindowSchedule {
  /** When the plan ends, in milliseconds since the Unix epoch. */
  ends_ms: number;
  /** The schedule as text, such as `needs 3 windows; ends Sun 17 Jan, about 02:10 CET`. */
  summary: string;
  /**
   * The first opening that the plan waits for, in milliseconds since the Unix epoch. Absent if the current window
   * is enough.
   */
  waits_until_ms?: number | null;
  /** Number of windows in which machines are taken out of service. */
  windows: number;
}

/** The kind of a `RemainingWork` item. */
export type WorkKind = 'replace_node' | 'release_machine' | 'run_hook' | 'install_pack' | 'delete_node' | 'add_successor' | 'keep_machine_out';

/** The state of a `RemainingWork` item. Work that is finished has no item. */
export type WorkState = 'open' | 'unknown';

/** One entry of `workers` in a cluster document: a pool of identically configured worker nodes. */
export interface WorkerPoolDocument {
  /** Kubernetes annotations that Palette sets on the pool's nodes. Default: none. */
  annotations?: Record<string, string> | null;
  /** Time allowed for draining a node, in seconds. Palette does not support this field. Default: 900. */
  drain_deadline_s?: number;
  /**
   * How to erase the disks when a machine is released: `none`, `quick` or `secure`. This field applies only with
   * `managed_by: engine`. With Palette and Cluster API, MAAS and the Cluster API provider control erasure. Default:
   * `none`.
   */
  erase?: Erase;
  /**
   * YAML text with the `MachineHealthCheck` settings that Palette uses for this pool, such as `maxUnhealthy` and
   * `nodeStartupTimeout`. Changing the settings replaces the pool's nodes. An empty string removes the override.
   */
  health_check_override?: string | null;
  /**
   * Deploy the nodes to memory (ephemeral deployment) without writing to the disks. In-memory nodes require Cluster
   * API and at least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release
   * series. Default: `false`.
   */
  in_memory?: boolean;
  /**
   * YAML text that overrides the kubeadm settings of the Kubernetes pack for this pool, such as `kubeletExtraArgs`
   * and `preKubeadmCommands`. Changing the settings replaces the pool's nodes. An empty string removes the override.
   */
  kubeadm_override?: string | null;
  /** Kubernetes labels to set on the pool's nodes. Default: none. */
  labels?: Record<string, string>;
  /** Constraints for allocating the pool's MAAS machines. */
  machines: MachineRequirements;
  /**
   * Maximum number of nodes that are replaced at the same time. Palette takes its limit from `rolling_update`
   * instead of this field. Default: 1.
   */
  max_parallel?: number;
  /**
   * Maximum number of nodes for autoscaling. Autoscaling also requires `min_size`, and a cluster autoscaler that
   * runs in the cluster.
   */
  max_size?: number | null;
  /**
   * Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. With Cluster
   * API, a value of 0 disables the replacement of unhealthy nodes. Palette does not support this
   * field. In a pool of one or two, `40%` allows one node. Default: `40%`.
   */
  max_unhealthy?: Pct;
  /** Minimum number of nodes for autoscaling. If you set this field, also set `max_size`. */
  min_size?: number | null;
  /**
   * Name of the pool, which must be unique in the cluster. With `managed_by: engine`, the pool's nodes are named
   * `{name}-1`, `{name}-2` and so on.
   */
  name: string;
  /** Minimum time between two node replacements, in seconds. Default: 0. */
  node_repave_interval_s?: number;
  /**
   * Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
   * node's removal despite PodDisruptionBudgets. Palette does not support this field. Default: `wait`.
   */
  on_drain_deadline?: OnDrainDeadline;
  /**
   * Action to take if an Expand First rolling update finds no free machine for the new node: `wait`,
   * `fallback_contract` or `refuse`. After an update has started, Palette and Cluster API always wait for a free
   * machine. Default: `wait`.
   */
  on_no_spare?: OnNoSpare;
  /**
   * Run the nodes as virtual machines that MAAS creates on its VM hosts. For virtual nodes, the minimums in
   * `machines` set the size of each VM, and the disk defaults to 60 GB. The resource pool, zones and tags in
   * `machines` select the VM hosts. Default: `false`.
   */
  on_vm_hosts?: boolean;
  /**
   * Hostnames of the nodes to remove first when the pool is scaled down. By default, Palette or Cluster API chooses
   * which nodes to remove.
   */
  remove_first?: string[];
  /**
   * Strategy for replacing outdated nodes: `expand_first`, `contract_first`, or `custom` with `max_surge` and
   * `max_unavailable`. Default: `expand_first`.
   */
  rolling_update?: Strategy;
  /**
   * Number of nodes in the pool. If `min_size` and `max_size` are set, `size` is only the initial number, and the
   * cluster autoscaler resizes the pool afterwards.
   */
  size: number;
  /**
   * Do not replace the pool's outdated nodes. With Palette, the pool's nodes keep their current versions while this
   * field is `true`, and are replaced when you set it to `false`. A change of the pool's own `machines` or overrides
   * still replaces them. Default: `false`.
   */
  skip_update?: boolean;
  /** Kubernetes taints to set on the pool's nodes. Default: none. */
  taints?: Taint[];
}

/**
 * The complete input of the engine: current time, desired state, observed state, memory and policy.
 *
 * The engine reads nothing else, so the same `World` always gives the same result. Before each call to
 * `decide`, update `now_ms` and `observed`, and copy `memory` from the previous decision.
 */
export interface World {
  /** Desired state of all clusters and gateways. */
  desired?: Desired;
  /**
   * Names to show in messages and subjects instead of IDs, such as hostnames. The key is a machine's system ID, or
   * `{cluster}/{node}` for a node. Actions, status and memory always use IDs. Default: show the IDs.
   */
  display_names?: Record<string, string>;
  /** The `memory` from the engine's previous decision, which holds timers and failure counts. You can safely omit it. */
  memory?: Memory;
  /** The caller's current time, in milliseconds since the Unix epoch. */
  now_ms: number;
  /** Observed state of MAAS, Kubernetes and etcd. */
  observed?: Observed;
  /** Limits, timeouts and step durations that the engine uses for its decisions. */
  policy?: Policy;
}

/** @internal Types that have a text representation, and the fields that contain such types. */
export const worded: Record<string, { prints: boolean; fields: Record<string, string> }> = {
  Admission: { prints: false, fields: { warnings: 'Finding' } },
  AdoptedMachines: { prints: true, fields: { warnings: 'Problem' } },
  AdoptionPreview: { prints: true, fields: { blockers: 'Problem', next_apply: 'PoolsPreview', warnings: 'Problem' } },
  AppliedCluster: { prints: true, fields: { changes: 'ClusterChange', look: 'DriverStatus', warnings: 'Problem' } },
  AppliedPools: { prints: true, fields: { look: 'DriverStatus', warnings: 'Problem' } },
  AppliedProfile: { prints: true, fields: { warnings: 'Problem' } },
  Check: { prints: false, fields: { problems: 'Problem' } },
  ClusterChange: { prints: true, fields: {} },
  ClusterPreview: { prints: true, fields: { blockers: 'Problem', changes: 'ClusterChange', plan: 'Plan', warnings: 'Problem' } },
  DeletedCluster: { prints: true, fields: { dns_names: 'Leftover', leftovers: 'Leftover', objects: 'Leftover', warnings: 'Problem' } },
  DeletedProfile: { prints: true, fields: { warnings: 'Problem' } },
  DeletionPreview: { prints: true, fields: { blockers: 'Problem', warnings: 'Problem' } },
  Difference: { prints: true, fields: {} },
  DisownPreview: { prints: true, fields: { blockers: 'Problem', warnings: 'Problem' } },
  DisownedMachines: { prints: true, fields: { warnings: 'Problem' } },
  DocumentCheck: { prints: false, fields: { preflight: 'Preflight' } },
  DocumentOutcome: { prints: false, fields: { cluster: 'AppliedCluster', deleted_cluster: 'DeletedCluster', deleted_profile: 'DeletedProfile', gateway: 'InstalledGateway', pools: 'AppliedPools', profile: 'AppliedProfile', released_pools: 'ReleasedPools' } },
  DocumentPreview: { prints: false, fields: { blockers: 'Problem', cluster: 'ClusterPreview', deletion: 'DeletionPreview', offline: 'OfflinePreview', pools: 'PoolsPreview', profile: 'ProfilePreview' } },
  DriverStatus: { prints: true, fields: {} },
  Eligibility: { prints: true, fields: {} },
  Event: { prints: true, fields: { difference: 'Difference', problem: 'Problem', resource: 'Resource' } },
  Finding: { prints: true, fields: {} },
  GatewayQuestion: { prints: false, fields: { problems: 'Problem' } },
  GatewayStep: { prints: false, fields: {} },
  HeldMachine: { prints: true, fields: {} },
  InstalledGateway: { prints: true, fields: { changes: 'ClusterChange', created: 'Resource', warnings: 'Problem' } },
  Leftover: { prints: true, fields: { resource: 'Resource' } },
  MachineHolders: { prints: true, fields: { machines: 'HeldMachine', warnings: 'Problem' } },
  Manifests: { prints: true, fields: { warnings: 'Problem' } },
  NetworkPlan: { prints: false, fields: { findings: 'Finding' } },
  OfflinePreview: { prints: true, fields: { blockers: 'Problem', plan: 'Plan', warnings: 'Problem' } },
  Plan: { prints: true, fields: { blockers: 'Finding', risks: 'Finding' } },
  PoolsPreview: { prints: true, fields: { blockers: 'Problem', plan: 'Plan', warnings: 'Problem' } },
  Preflight: { prints: true, fields: { checks: 'Check' } },
  Problem: { prints: true, fields: {} },
  ProfilePreview: { prints: true, fields: { blockers: 'Problem', warnings: 'Problem' } },
  ReleasedPools: { prints: true, fields: { warnings: 'Problem' } },
  RepairPreview: { prints: true, fields: { warnings: 'Problem' } },
  RepairedMachines: { prints: true, fields: { warnings: 'Problem' } },
  ReplacedNodes: { prints: true, fields: { warnings: 'Problem' } },
  Resource: { prints: true, fields: {} },
  ServicePreview: { prints: true, fields: { blockers: 'Problem', warnings: 'Problem' } },
  ServicedPools: { prints: true, fields: { warnings: 'Problem' } },
  SetCheck: { prints: true, fields: { documents: 'DocumentCheck' } },
  SetOutcome: { prints: true, fields: { documents: 'DocumentOutcome' } },
  SetPreview: { prints: true, fields: { documents: 'DocumentPreview' } },
};
