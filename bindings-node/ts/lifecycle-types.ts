// Made by `make generate` from the types of lifecycle-core.

/**
 * One thing for the host to do.
 *
 * The host carries it out iff no pending action has the same id and the `Guard` holds at that moment. Every action is safe to repeat
 * under its guard. The id is `"{cluster}/{pool}/{node}/{verb}"`, `-` standing for a missing part and the system id for a missing node.
 */
export type Action = {
  /** How many times it was tried, for people. */
  attempt: number;
  /** When it may be done; absent: always. */
  guard?: Guard | null;
  /** `"{cluster}/{pool}/{node}/{verb}"`. */
  id: string;
} & ({
  /** Node that it becomes. */
  node: string;
  /** Machine. */
  system_id: string;
  verb: 'allocate';
  /** Its zone. */
  zone: string;
} | {
  /** Its part in the cluster. */
  mode: DeployMode;
  /** Node. */
  node: string;
  /** What it is made from. */
  revision: string;
  /** Machine. */
  system_id: string;
  verb: 'deploy';
} | {
  /** Cluster. */
  cluster: string;
  /** Fact. */
  field: RecordField;
  /** Node, for `joined_ms`. */
  node?: string | null;
  /** Moment. */
  value: number;
  verb: 'record';
} | {
  /** Node. */
  node: string;
  verb: 'attach_endpoint';
} | {
  /** Node. */
  node: string;
  verb: 'detach_endpoint';
} | {
  /** Until when. */
  deadline_ms: number;
  /** Node. */
  node: string;
  verb: 'drain';
} | {
  /** Node. */
  node: string;
  verb: 'cancel_drain';
} | {
  /** From this node. */
  from: string;
  /** To this node. */
  to: string;
  verb: 'move_etcd_leader';
} | {
  /** What it is. */
  kind: MemberKind;
  /** Member. */
  member_id: string;
  verb: 'remove_etcd_member';
} | {
  /** How its disks are erased. */
  erase: Erase;
  /** Machine. */
  system_id: string;
  verb: 'release';
} | {
  /** Node. */
  node: string;
  verb: 'delete_node_object';
} | {
  /** Node. */
  node: string;
  verb: 'power_on';
} | {
  /** Node. */
  node: string;
  verb: 'power_cycle';
} | {
  /** What they hash to. */
  inplace_revision: string;
  /** Node. */
  node: string;
  verb: 'apply_in_place';
} | {
  /** Cluster or gateway. */
  cluster: string;
  /** By a force delete. */
  forced: boolean;
  /** Machines left behind. */
  orphans: string[];
  verb: 'finish_deleted';
} | {
  /** About what. */
  args: Record<string, unknown>;
  /** What. */
  code: string;
  verb: 'notify';
} | {
  verb: 'unknown';
});

/** An accepted request. */
export interface Admission {
  /** What is wanted now. */
  desired: Desired;
  /** What should be known. */
  warnings: Finding[];
}

/** What an operation may take, and what may be lost by it: a preview writes it, and `agreed` holds an operation to it. */
export interface Agreement {
  /** Where Palette or Cluster API chooses the nodes that go: how many of which pool. */
  chosen: Record<string, number>;
  /** What only documents and options have that want the same. */
  document: string;
  /** What only an equal agreement has; it stands on machines that are taken under it. */
  id: string;
  /** What may be lost. Servers that are serviced are named here, too: they are switched off for a while. */
  lost: Lost[];
  /** The name of the cluster, the gateway or the pools. */
  name: string;
  /** Where they are. */
  place: Place;
  /** What is done. */
  purpose: Purpose;
  /** How many machines may be taken for which pool, whichever these are. */
  taken: Record<string, number>;
  /** Of a cluster or a gateway that exists: its id. */
  uid?: string | null;
  /** Machines that were taken before and do not serve yet: they may be installed or given back. */
  unfinished: Lost[];
  /** Version of this shape: 1. */
  version: number;
}

/** The same request done otherwise. */
export interface Alternative {
  /** What is changed. */
  change: Change;
  /** How long, at the medians. */
  duration_p50_s: number;
  /** Whether it comes to its end. */
  feasible: boolean;
  /** Fewest nodes available at any time, by `"cluster/pool"`. */
  min_available: Record<string, number>;
  /** Most machines held at once, by `"cluster/pool"`. */
  peak_machines: Record<string, number>;
}

/** What an answer looks like. */
export type AnswerKind = 'text' | 'texts' | 'yes_no' | 'one' | 'several' | 'secret';

/** A cluster that is as described. */
export interface AppliedCluster {
  /** What was changed of a cluster that was there; nothing if it was as described. */
  changes: ClusterChange[];
  /** How long it took, seconds on the driver's clock. */
  duration_s: number;
  /** Whether this operation created it. */
  is_new: boolean;
  /** The cluster as it was seen last. */
  look: Look;
  /** The cluster's name. */
  name: string;
  /** Its uid in Palette. */
  uid: string;
  /** What was to be known before; see `warnings`. */
  warnings?: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** Pools that are as described. */
export interface AppliedPools {
  /** How long it took, seconds on the driver's clock. */
  duration_s: number;
  /** The machines. */
  look: Look;
  /** Whose the machines are. */
  name: string;
  /** Machines that stay as they were because they are locked or in maintenance. */
  warnings: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** CPU architecture of a pool's machines. */
export type Arch = 'amd64' | 'arm64';

/** Backups of the cluster's objects and volumes. */
export interface BackupPolicy {
  /** Back up persistent volumes too. */
  include_all_disks?: boolean;
  /** Whether objects outside of namespaces are included. */
  include_cluster_resources?: IncludeClusterResources;
  /** Name of the backup location in Palette. */
  location: string;
  /** Namespaces to back up; empty: all. */
  namespaces?: string[];
  /** What the names of backups begin with. */
  prefix?: string | null;
  /** When a backup is made. */
  schedule: Schedule;
  /** How long a backup is kept, in hours. */
  ttl_hours: number;
}

/** Whether a cluster finds its machines, pool by pool. */
export interface CapacityReport {
  /** Every pool gets all it needs. */
  enough: boolean;
  /** The control plane first, then the workers as they are listed. */
  pools: PoolCapacity[];
}

/** What an alternative changes. */
export type Change = 'other_strategy' | 'one_more_spare';

/** One row of the preflight. */
export interface Check {
  /** What was looked at. */
  name: CheckName;
  /** How it ended. */
  outcome: CheckOutcome;
  /** What is to be said about it. */
  problems?: Problem[];
  /** What was found, in a few words. */
  summary: string;
}

/** What is looked at. */
export type CheckName = 'document' | 'maas_server' | 'palette_server' | 'maas_key' | 'palette_key' | 'project' | 'gateway' | 'cloud_account' | 'cluster_profile' | 'name' | 'dns' | 'clocks' | 'backups' | 'domain' | 'image' | 'placement' | 'machines' | 'network' | 'plan';

/** How a check ended. */
export type CheckOutcome = 'passed' | 'warned' | 'failed' | 'skipped';

/** Something to choose. */
export interface Choice {
  /** What is known of it, such as `5 machines fit`. */
  detail?: string;
  /** What to answer. */
  value: unknown;
}

/** The cloud account through which Palette reaches MAAS. MAAS's address and key are never written here. */
export interface CloudAccount {
  /** Name of the private cloud gateway behind which MAAS is reached. */
  gateway: string;
  /** Name of the account; it is created if there is none. */
  name: string;
}

/** One difference. */
export type ClusterChange = {
  /** The profile that is attached, by name and version. */
  from: string;
  kind: 'profile';
  /** The packs that differ, by name and version or as `values of …`. */
  packs: string[];
  /** Whether nodes are made from what differs: then they are replaced. Pools that skip updates keep theirs. */
  replaces_nodes: boolean;
  /** The profile that is wanted, by name and version. */
  to: string;
  /** What it says, in words. */
  toString(): string;
} | {
  /** What differs. */
  fields: string[];
  kind: 'pool';
  /** Its name. */
  pool: string;
  /** Whether nodes are made from what differs: then those of this pool are replaced. */
  replaces_nodes: boolean;
} | {
  kind: 'new_pool';
  /** Its name. */
  pool: string;
  /** Its number of nodes. */
  size: number;
} | {
  kind: 'removed_pool';
  /** Its name. */
  pool: string;
  /** Its number of nodes. */
  size: number;
} | {
  /** What differs. */
  fields: string[];
  kind: 'settings';
  /** Whether nodes are made from what differs: then all of them are replaced. */
  replaces_nodes: boolean;
};

/**
 * A cluster as a user describes it.
 *
 * Only data: what MAAS and Palette have to know about the cluster. `examples/cluster.yaml` explains every field.
 */
export interface ClusterDocument {
  /**
   * Kubernetes manifests that the new cluster gets, its network plugin above all: files beside the document, or the text itself if it has
   * several lines. For Cluster API; with Palette the cluster profile has them.
   */
  addons?: string[];
  /** The cloud account that Palette uses to reach MAAS. Needed when Palette carries the cluster out. */
  cloud_account?: CloudAccount | null;
  /** The cluster profile and what is changed in its packs. Needed when Palette carries the cluster out. */
  cluster_profile?: ClusterProfile | null;
  /** The control-plane pool. */
  control_plane: ControlPlaneDocument;
  /** What the cluster is for. */
  description?: string | null;
  /** DNS domain of the machines in MAAS. It cannot change later. */
  domain: string;
  /** Management features. */
  features?: Features;
  /**
   * Image as MAAS names it (`ubuntu/jammy`, `custom/golden`). When Palette carries the cluster out, the profile's OS pack decides. Cluster API
   * needs an image with Kubernetes.
   */
  image?: string | null;
  /** Kubernetes version of the nodes, as in the profile: lets version rules be checked before anything is sent. */
  kubernetes_version?: Version | null;
  /** Who carries the cluster out: `palette` (default) or `cluster_api` with its provider for MAAS. `engine` is for plans only: nothing here carries that out. */
  managed_by?: ManagedBy;
  /** `apply` does not begin if more machines in use would be lost: so many, or a share of those that there are, rounded down. */
  max_lost?: Pct | null;
  /** Name of the cluster: lower-case letters, digits and dashes, at most 63. */
  name: string;
  /** Address ranges. */
  network?: NetworkDocument;
  /** NTP servers instead of the image's own. */
  ntp_servers?: string[];
  /** Version of this shape: 1, also if it is left out. */
  schema_version?: number;
  /** Public SSH keys that may log in to the nodes. */
  ssh_keys?: string[];
  /** Tags of the cluster in Palette: `key:value`, or a bare word. */
  tags?: string[];
  /**
   * Names of worker pools in the order in which their outdated nodes are replaced: each after the one before it is done, pools that are not
   * named last. Absent: Palette chooses, and the engine goes by their names.
   */
  update_order?: string[];
  /**
   * Whether MAAS makes VM hosts of the cluster's servers, on which other clusters have virtual machines (`on_vm_hosts`). Its network plugin has to
   * leave the servers' own network alone: Cilium does, Calico does not.
   */
  vm_hosts?: boolean;
  /** The worker pools. */
  workers?: WorkerPoolDocument[];
}

/** Of a cluster or gateway. */
export interface ClusterMemory {
  /** Since when an observation lacks so much that it is not believed. */
  doubted_since_ms?: number | null;
  /** Members that belong to no node, by member id: since when. */
  ghosts?: Record<string, number>;
  /** A running mass-failure stop. */
  mass_failure?: MassFailure | null;
  /** Since when it is Deleting or Aborting: starts the force-delete clock. */
  terminating_since_ms?: number | null;
}

/** The record of a cluster or gateway. */
export interface ClusterObs {
  /** When its abort began. */
  abort_started_ms?: number | null;
  /** When its deletion began. */
  deletion_started_ms?: number | null;
  /** The init node's API server has answered once; never taken back. */
  initialized?: boolean;
  /** Palette's message. */
  message?: string | null;
  /** Machines left behind by a force delete, this cluster's or that of an earlier one of its name. */
  orphans?: string[];
  /** When all pools were first complete. */
  provisioned_ms?: number | null;
  /** What its storage has to finish before another node may go, such as `ceph: 12 placement groups degraded`. */
  rebuilding?: string | null;
  /** The request whose cluster this is the record of: a name may be used again. */
  requested_ms?: number | null;
  /** Palette's state; for an engine-managed cluster only `deleted`. */
  state?: string | null;
  /** When the running update began. */
  update_started_ms?: number | null;
}

/** What `apply` would do. */
export interface ClusterPreview {
  /** What may be taken and lost, to agree to; absent if it cannot be carried out. */
  agreement?: Agreement | null;
  /** Why it cannot be carried out. */
  blockers?: Problem[];
  /** What differs between the cluster and the document; nothing for a new one. */
  changes: ClusterChange[];
  /** Whether it can be carried out: nothing is in `blockers`. */
  feasible: boolean;
  /** How many machines are in use now. */
  in_use: number;
  /** Whether the cluster is created. */
  is_new: boolean;
  /** The cluster's name. */
  name: string;
  /** Whether `apply` needs an approval of yours, since it replaces nodes: see `approve_repave`. */
  needs_approval: boolean;
  /** Step by step, with its risks; empty if it cannot be carried out as a whole. */
  plan: Plan;
  /** The project of Palette in which the cluster is, or is to be; empty outside all projects. Absent if Palette does not tell, and where there are none. */
  project?: string | null;
  /** The host names of the nodes that are replaced. */
  replaces: string[];
  /** What was begun before and is not done yet: `apply` waits for it. Absent if the cluster is at rest. */
  unfinished?: Unfinished | null;
  /** What should be known before. */
  warnings?: Problem[];
  /** The longest time without a ready worker, seconds; 0 if one is ready all the time, and for a new cluster. */
  without_workers_s: number;
  /** What it says, in words. */
  toString(): string;
}

/** A cluster profile of Palette, by name or by uid. */
export interface ClusterProfile {
  /** Name of the profile; either this or `uid`. */
  name?: string | null;
  /** Pack overrides: values that replace those of the profile. */
  packs?: PackOverride[];
  /** Uid of the profile; either this or `name`. */
  uid?: string | null;
  /** Values of the profile's variables. */
  variables?: Record<string, string>;
  /** Version of the profile, with `name`; absent: the latest. */
  version?: string | null;
}

/** A cluster. */
export interface ClusterSpec {
  /** When its abort was asked for. */
  abort_requested_ms?: number | null;
  /** Lets a Palette-managed control plane have 7 nodes. */
  allow_large_control_plane?: boolean;
  /** Nodes of which somebody has confirmed that they are off. */
  confirmed_off?: string[];
  /** Its control plane; absent: machines only. */
  control_plane?: PoolSpec | null;
  /** When its deletion was asked for. */
  delete_requested_ms?: number | null;
  /** How its etcd is run. */
  etcd?: Etcd;
  /** An accepted force delete. */
  force_delete?: ForceDelete | null;
  /** Its name, unique among clusters and gateways. */
  id: string;
  /** Who carries it out: the engine's host, or Palette or Cluster API (then the engine validates, admits, previews and watches). */
  managed_by?: ManagedBy;
  /** Where its addresses come from. */
  network?: NetSpec;
  /** Nothing voluntary happens while true. */
  paused?: boolean;
  /** The gateway through which it is created and deleted; absent: gateway rules do not apply. */
  pcg_id?: string | null;
  /** 0 (first) to 9 when machines are short. */
  priority?: number;
  /** Whether a change that replaces nodes is approved. */
  repave?: Repave;
  /** When it was asked for: orders the queue. */
  requested_ms: number;
  /** When it was last resumed: ends a freeze or a mass-failure stop that began earlier. */
  resumed_ms?: number | null;
  /** An earlier cluster bore its name: what is recorded of that one says nothing of this. */
  reuses_name?: boolean;
  /** Worker pools whose outdated nodes are replaced in this order, and those of all others afterwards. Absent: by their names. */
  update_order?: string[];
  /** Its worker pools. */
  workers?: PoolSpec[];
}

/** The stable code of a refusal or a warning. */
export type Code = 'E_CP_SIZE_EVEN' | 'E_CP_SIZE_ZERO' | 'E_CP_SIZE_TOO_LARGE' | 'E_CP_CONTRACT_SINGLE' | 'E_CP_STRATEGY' | 'E_CP_MULTI_STEP_LOSS' | 'E_NO_SPARE_SINGLE_NODE' | 'E_SURGE_AND_UNAVAILABLE_ZERO' | 'E_CONTRACT_WOULD_LOSE_CAPACITY' | 'E_CAPACITY' | 'E_DELETE_NOT_PROVISIONED' | 'E_ABORT_ALREADY_PROVISIONED' | 'E_FORCE_NOT_DELETING' | 'E_FORCE_TOO_EARLY' | 'E_FORBIDDEN_ROLE' | 'E_UPDATE_WHILE_PROVISIONING' | 'E_TERMINATING' | 'E_DELETED' | 'E_REPAVE_NOT_APPROVED' | 'E_PCG_IN_USE' | 'E_PCG_SHRINK' | 'E_PCG_SIZE' | 'E_PCG_RESIZE_BUSY' | 'E_PCG_UNHEALTHY' | 'E_PCG_MISSING' | 'E_VERSION_SKEW' | 'E_VERSION_SKIP' | 'E_DOWNGRADE' | 'E_IP_SHORT' | 'E_CIDR_OVERLAP' | 'E_CIDR_TOO_SMALL' | 'E_CIDR_NOT_CANONICAL' | 'E_NO_PROXY' | 'E_VIP_IN_CIDR' | 'E_VIP_OUTSIDE_SUBNET' | 'E_STALE_INPUT' | 'E_POOL_LAST_CP' | 'E_POOL_DUPLICATE' | 'E_AZ_UNKNOWN' | 'E_TAINT_EFFECT' | 'E_LABEL_SYNTAX' | 'E_NAME_TAKEN' | 'E_NOT_FOUND' | 'E_LIMIT' | 'E_UNSUPPORTED' | 'E_UNKNOWN_FIELD' | 'E_DUPLICATE_FIELD' | 'E_REQUIRED' | 'E_TYPE' | 'E_SYNTAX' | 'E_INVALID' | 'W_NO_SPARE' | 'W_MACHINE_UNFIT' | 'W_FREE_FOR_A_MOMENT' | 'W_SMALL_MEMORY' | 'W_IP_PEAK' | 'W_IP_HEADROOM' | 'W_PODS_SHARED' | 'W_MAAS_DEFAULT_SUBNET' | 'W_ORPHANS' | 'W_CUSTOM_ROUNDED_TO_ZERO' | 'W_TOLERANCE_ZERO' | 'W_BELOW_FLOOR' | 'W_BELOW_SIZE' | 'W_ZONE_SPREAD' | 'W_LEFT_OUT' | 'W_WOULD_WAIT' | 'E_MAX_STEPS' | 'E_PAUSED' | 'E_FROZEN' | 'E_QUORUM_LOST' | 'E_STUCK';

/** A plan's figures beside those that were seen. */
export interface Comparison {
  /** Where they differ. */
  differences: Difference[];
  /** As seen. */
  observed: Figures;
  /** By the plan, at the medians. */
  planned: Figures;
}

/** What holds of a cluster beside its state. */
export interface Condition {
  /** Its values. */
  args: Record<string, unknown>;
  /** Which. */
  code: ConditionCode;
}

/** The conditions. */
export type ConditionCode = 'Degraded' | 'QuorumLost' | 'EtcdUnknown' | 'EtcdNotObservable' | 'MassFailure' | 'ObservationStale' | 'CapacityShort' | 'RepavePendingApproval' | 'Paused' | 'Frozen' | 'BlockedByPcg' | 'QueuedBehindPcg' | 'MachineLocked' | 'ReturnStuck' | 'CannotRemediate' | 'InvalidSpec' | 'PaletteError' | 'ZoneSkewTolerated' | 'PendingStuck' | 'DrainBlocked' | 'OutOfService' | 'MayStillRun' | 'LeftBehind';

/** A provisioning condition. */
export interface ConditionSeen {
  /** A sentence. */
  message: string;
  /** Type. */
  name: string;
  /** One word. */
  reason: string;
  /** `True`, `False` or `Unknown`. */
  status: string;
}

/** The control-plane pool. */
export interface ControlPlaneDocument {
  /** Lets Palette run a control plane of 7 nodes. */
  allow_large_control_plane?: boolean;
  /** Allow workers on the control plane: its nodes also run workloads. */
  allow_workloads?: boolean;
  /** How long draining a node may take, in seconds. */
  drain_deadline_s?: number;
  /** How MAAS erases the disks of a released machine. */
  erase?: Erase;
  /** Whether the nodes run from memory: nothing is written to their disks. Through Cluster API only; needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1. */
  in_memory?: boolean;
  /** Labels of the nodes. */
  labels?: Record<string, string>;
  /** Which machines it takes. */
  machines: MachineRequirements;
  /** No lost node is replaced while more than this many are lost; with 0 none ever is. */
  max_unhealthy?: Pct;
  /** Name of the pool; its nodes are called `{name}-1`, `{name}-2`, … */
  name?: string;
  /** What happens then. */
  on_drain_deadline?: OnDrainDeadline;
  /** What Expand First does when no spare machine fits. */
  on_no_spare?: OnNoSpare;
  /**
   * Whether the nodes are virtual machines, which MAAS makes on its VM hosts: as large as `machines` says, with a disk of 60 GB if that says none.
   * Resource pool, zones and tags are those of the hosts.
   */
  on_vm_hosts?: boolean;
  /** How outdated nodes are replaced: `expand_first` or, with at least 3 nodes, `contract_first`. */
  rolling_update?: Strategy;
  /** Number of nodes: 1, 3, 5 or 7. */
  size: number;
  /** Taints of the nodes. */
  taints?: Taint[];
}

/** The ledger of an operation: everything that exists, or may exist, because of it. In the order in which it should be removed. */
export type Created = Resource[];

/** A cluster that was created. */
export interface CreatedCluster {
  /** What exists now because of this. */
  created: Created;
  /** How long it took until it was running and healthy, seconds on the driver's clock. */
  duration_s: number;
  /** The cluster as it was seen last. */
  look: Look;
  /** Its name. */
  name: string;
  /** Its uid in Palette. */
  uid: string;
  /** What it says, in words. */
  toString(): string;
}

/** The engine's answer. */
export interface Decision {
  /** What to do now, in this order. */
  actions: Action[];
  /** Oddities of the input. */
  diagnostics: Diagnostic[];
  /** Why, and why not, for everything that is not as desired. */
  explain: Explain[];
  /** What to hand in next time. */
  memory: Memory;
  /** When to ask again at the latest; absent: when something is observed to change. */
  next_wakeup_ms?: number | null;
  /** Where everything stands. */
  status: FleetStatus;
}

/** A cluster that is gone. */
export interface DeletedCluster {
  /** The names of its API server in MAAS's DNS, which Palette never removes. They are in nobody's way. */
  dns_names?: Leftover[];
  /** How long it took until everything was given back, seconds on the driver's clock. */
  duration_s: number;
  /** What is left over and has to be removed by hand; empty when all is well. */
  leftovers: Leftover[];
  /** The machines that it had, as MAAS shows them now. */
  machines: MachineSeen[];
  /** Its name. */
  name: string;
  /** What was applied for it in a management cluster of Cluster API and stays there. It is in nobody's way. */
  objects?: Leftover[];
  /** The uid that it had in Palette; absent if it was gone already. */
  uid?: string | null;
  /** What it says, in words. */
  toString(): string;
}

/** What deleting something would do. */
export interface DeletionPreview {
  /** What is lost, to agree to; absent if it cannot be deleted. */
  agreement?: Agreement | null;
  /** Why it cannot be deleted now. */
  blockers: Problem[];
  /** The host names of the machines that MAAS gets back. */
  machines: string[];
  /** Its name. */
  name: string;
  /** What it says, in words. */
  toString(): string;
}

/** A node's part in its cluster. */
export type DeployMode = 'init' | 'join_control_plane' | 'join_worker';

/** What is wanted of a whole fleet. `admit` is the only thing that should write it. */
export interface Desired {
  /** Clusters. */
  clusters?: ClusterSpec[];
  /** Machines that somebody works on: their nodes are emptied and left alone until it is over. */
  maintenance?: MachineSet[];
  /** Private cloud gateways. */
  pcgs?: PcgSpec[];
  /** The shape's version: 1. */
  schema_version?: number;
}

/** An oddity of the input. */
export interface Diagnostic {
  /** Its values. */
  args: Record<string, unknown>;
  /** Which. */
  code: DiagnosticCode;
}

/** The oddities. */
export type DiagnosticCode = 'ClockWentBackwards' | 'ClockJumpedForward' | 'ClockHwmReset' | 'ObservationFromFuture' | 'Unmanaged' | 'MachineNotListed' | 'TimeInFuture' | 'MachineOwnedTwice' | 'DuplicateId' | 'UnknownPool' | 'LimitExceeded';

/** One figure that is not as planned. */
export interface Difference {
  /** Which. */
  figure: Figure;
  /** As seen. */
  observed: number;
  /** By the plan. */
  planned: number;
  /** Of what: `"cluster/pool"`, or empty for the whole operation. */
  subject?: string;
  /** What it says, in words. */
  toString(): string;
}

/** A node's drain. */
export interface Drain {
  /** What blocks it: `pdb namespace/name`. */
  blocker?: string | null;
  /** Who drains it. */
  by?: DrainBy;
  /** Which they are: `namespace/name`. */
  pods?: string[];
  /** Pods still to be evicted. */
  pods_left?: number;
  /** When it began. */
  started_ms?: number | null;
  /** How far it is. */
  state?: DrainState;
}

/** Who drains a node. */
export type DrainBy = 'none' | 'engine' | 'operator';

/** How far a drain is. */
export type DrainState = 'done' | 'blocked' | 'running';

/** How disks are erased at release. */
export type Erase = 'none' | 'quick' | 'secure';

/** How long a full erase takes, from the disks' sizes. */
export interface EraseRate {
  /** The deadline is p90, and at least this. */
  deadline_min_s: number;
  /** MB/s in half of all cases. */
  p50_mb_s: number;
  /** MB/s reached in nine of ten cases. */
  p90_mb_s: number;
}

/** How a cluster's etcd is run. */
export type Etcd = 'stacked' | 'external' | 'opaque';

/** A member of etcd. */
export interface EtcdMember {
  /** Whether it answers and is in step. */
  healthy?: Tri;
  /** Whether it leads. */
  leader?: boolean;
  /** Not a voter yet. */
  learner?: boolean;
  /** Its id. */
  member_id: string;
  /** Its name; empty: not started. */
  name?: string;
  /** The node it runs on. */
  node?: string | null;
  /** Its peers' addresses. */
  peer_ips?: string[];
}

/** What etcd said of itself. */
export interface EtcdView {
  /** When. */
  as_of_ms: number;
  /** Its members. */
  members?: EtcdMember[];
  /** Whether it answered. */
  reachable?: boolean;
}

/**
 * Something that happened, and when.
 *
 * As JSON one flat object: `{"at_ms":1767225600000,"kind":"node","node":"…","pool":"workers","state":"Running","ready":true}`. Readers must
 * skip kinds that they do not know.
 */
export type Event = {
  /** When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time. */
  at_ms: number;
  /** About how long the operation still takes, seconds; absent where nobody knows. */
  left_s?: number | null;
  /** What it says, in words. */
  toString(): string;
} & ({
  kind: 'step';
  /** What it does now, as one sentence. */
  message: string;
} | {
  kind: 'created';
  /** What. */
  resource: Resource;
} | {
  kind: 'reused';
  /** What. */
  resource: Resource;
} | {
  kind: 'removed';
  /** What. */
  resource: Resource;
} | {
  /** Palette's word for the health, such as `Healthy`; absent while Palette does not say. */
  health?: string | null;
  kind: 'state';
  /** Palette's word for the state, such as `Provisioning`. */
  state: string;
} | {
  /** Nodes (when deleting: machines) that are as they should be. */
  done: number;
  kind: 'progress';
  /** 0 to 100; it never goes back within one operation. */
  percent: number;
  /** Nodes or machines in all. */
  total: number;
} | {
  /** Its type, such as `ControlPlaneNodeAdditionDone`. */
  condition: string;
  kind: 'condition';
  /** A sentence. */
  message?: string;
  /** One word. */
  reason?: string;
  /** `True`, `False` or `Unknown`. */
  status: string;
} | {
  kind: 'palette_event';
  /** A sentence. */
  message: string;
  /** One word. */
  reason?: string;
  /** Its severity, a free string. */
  severity?: string;
} | {
  kind: 'node';
  /** Its name. */
  node: string;
  /** Its pool. */
  pool: string;
  /** Whether it is ready. */
  ready: boolean;
  /** Palette's word for its state; `Gone` once Palette no longer lists it. */
  state: string;
  /** Its MAAS zone. */
  zone?: string | null;
} | {
  /** The status before, absent when it is seen first. */
  from?: string | null;
  /** Host name. */
  hostname: string;
  kind: 'machine';
  /** Why it failed, if it did: MAAS's words, and the scripts that failed with their last lines. */
  reason?: string | null;
  /** MAAS's id. */
  system_id: string;
  /** The status now, as MAAS labels it. */
  to: string;
} | {
  kind: 'repave_pending';
  /** Palette's reasons. */
  reasons?: string[];
} | {
  kind: 'warning';
  /** What. */
  problem: Problem;
} | {
  /** The file. */
  file: string;
  kind: 'apply_manifest';
} | {
  /** The stable code of the error. */
  code: string;
  kind: 'look_failed';
  /** The error. */
  message: string;
} | {
  /** What. */
  difference: Difference;
  kind: 'difference';
});

/** Why a machine is not to be taken, and for how long. */
export interface Exclusion {
  /** When it ends. */
  until_ms: number;
  /** Why, as a sentence goes on: `an operator has removed it`. */
  why: string;
}

/** Why something was done, or not. */
export interface Explain {
  /** What the rule looked at. */
  facts: Record<string, unknown>;
  /** Rule and facts in a sentence. */
  message: string;
  /** Where `docs/engine.md` explains the rule: `CP-12`, `W-e`, `3.5.2b`. */
  rule: string;
  /** What the rule does: `replace-outdated-workers`. */
  rule_name: string;
  /** `"c1"`, `"c1/cp"` or `"c1/cp/cp-1"`. */
  subject: string;
  /** What would change the verdict. */
  unblocks_when: Unblock[];
  /** What became of it. */
  verdict: Verdict;
}

/** Management features of a cluster. Each is off when it is left out. */
export interface Features {
  /** Backups. */
  backup_policy?: BackupPolicy | null;
  /** Machine management: patching of the nodes' operating system. */
  machine_management?: OsPatching | null;
  /** Compliance and security scans. */
  scan_policy?: ScanPolicy | null;
}

/** Which figure differs. */
export type Figure = 'peak_machines' | 'min_available' | 'new_nodes' | 'duration';

/** The figures of an operation: those that a plan promises and that can be seen from outside. */
export interface Figures {
  /** How long it takes, seconds. */
  duration_s: number;
  /** Fewest nodes available at any time, by `"cluster/pool"`. */
  min_available: Record<string, number>;
  /** New nodes, by `"cluster/pool"`. */
  new_nodes: Record<string, number>;
  /** Most machines held at once, by `"cluster/pool"`. */
  peak_machines: Record<string, number>;
}

/** One thing to say about a document or a plan. */
export interface Finding {
  /** The values in the message. */
  args: Record<string, unknown>;
  /** Code. */
  code: Code;
  /** What to do. */
  hint: string;
  /** What is the matter. */
  message: string;
  /** Where: a JSON pointer, empty for the whole. */
  path: string;
  /** Error or warning. */
  severity: Severity;
  /** What it says, in words. */
  toString(): string;
}

/** Where everything stands. */
export interface FleetStatus {
  /** Clusters. */
  clusters: Record<string, Status>;
  /** Gateways. */
  pcgs: Record<string, Status>;
}

/** An accepted force delete. */
export interface ForceDelete {
  /** Who asked. */
  actor_role: Role;
  /** Why. */
  reason?: string;
  /** When it was accepted. */
  requested_ms: number;
}

/** A private cloud gateway as a user describes it: the nodes through which Palette creates and deletes clusters behind a firewall. */
export interface GatewayDocument {
  /** What the gateway is for. */
  description?: string | null;
  /** DNS domain of the machines in MAAS. */
  domain: string;
  /** A registry of one's own for the images of the installation; absent: Palette's. */
  image_registry?: ImageRegistry | null;
  /** Kubernetes version of the nodes. */
  kubernetes_version?: Version | null;
  /** How the gateway reaches MAAS. */
  maas?: MaasAccess | null;
  /** Patching of the nodes' operating system. */
  machine_management?: OsPatching | null;
  /** Which machines it takes. */
  machines: MachineRequirements;
  /** Who carries the gateway out: `palette` (default). `engine` is for plans only: nothing here carries that out. */
  managed_by?: ManagedBy;
  /** Name of the gateway: lower-case letters, digits and dashes, at most 63. Clusters and gateways share one set of names. */
  name: string;
  /** Address ranges. */
  network?: NetworkDocument;
  /** Whether all of Palette's own pods are kept on control-plane nodes. */
  node_affinity?: boolean;
  /** NTP servers instead of the image's own. */
  ntp_servers?: string[];
  /** What an upgrade does when no spare machine fits. */
  on_no_spare?: OnNoSpare;
  /** How the installation reaches Palette. */
  palette?: PaletteAccess | null;
  /** Proxy of the gateway and of every cluster behind it. */
  proxy?: Proxy | null;
  /** Version of this shape: 1, also if it is left out. */
  schema_version?: number;
  /** Number of nodes: 1 or 3. It can grow from 1 to 3, never shrink. */
  size: number;
  /** Public SSH keys that may log in to the nodes. */
  ssh_keys?: string[];
  /** Where the token of Ubuntu Pro is read from, for nodes that are attached to it. */
  ubuntu_pro_token?: SecretSource | null;
}

/** A question of the guide. */
export interface GatewayQuestion {
  /** The question before, by its place: taking its answer out goes back to it. */
  before?: string | null;
  /** What there is to choose from. */
  choices?: Choice[];
  /** What the answer decides. */
  explanation: string;
  /** What an answer looks like. */
  kind: AnswerKind;
  /** The place in the document that the answer fills, and its name among the answers. */
  path: string;
  /** What is wrong with the answer that was given. */
  problems?: Problem[];
  /** What to take if nothing else is said; `null`: nothing. */
  proposal?: unknown;
  /** The question, in a few words. */
  text: string;
}

/** What comes next. */
export type GatewayStep = {
  ask: GatewayQuestion;
} | {
  done: GatewayDocument;
};

/**
 * When an action may be carried out: every field that is present must hold, judged by the host on what it sees at that moment. If one does
 * not, the action is dropped and reported as `GuardFailed`.
 */
export interface Guard {
  /** The recorded field is absent (or, for `update_started_ms`, older). */
  field_absent?: boolean;
  /** At least this many voters are healthy. */
  healthy_now?: number | null;
  /** This node's member is a healthy voter. */
  healthy_voter?: string | null;
  /** At least this many voters other than the target are healthy. */
  healthy_without?: number | null;
  /** This node's member leads. */
  leads?: string | null;
  /** The machine is (not) locked. */
  locked?: boolean | null;
  /** Nothing of the node runs any more: its machine is off, somebody else's, or free, or a person has confirmed it. */
  machine_left?: boolean;
  /** The node's member is known to be unhealthy. */
  member_unhealthy?: boolean;
  /** The members are exactly these. */
  members?: string[] | null;
  /** There is no learner. */
  no_learner?: boolean;
  /** No machine of the cluster is left. */
  no_machine_left?: boolean;
  /** The node is not ready. */
  node_not_ready?: boolean;
  /** The machine's owner. */
  owner?: OwnerRule | null;
  /** The machine's power. */
  power?: Power | null;
  /** The machine has this status. */
  status?: MachineStatus | null;
  /** The target is a learner. */
  target_is_learner?: boolean;
  /** The cluster is Deleting or Aborting, or the machine's node is no member of its etcd. */
  terminating_or_not_member?: boolean;
  /** The control plane is not initialized and none of its nodes has joined. */
  uninitialised?: boolean;
  /** The etcd view is at most this old, seconds. */
  view_max_age_s?: number | null;
}

/**
 * Who holds a machine, as MAAS tells it. Two clusters may use one MAAS user, and not everybody annotates: each part may be missing, and only
 * two that contradict each other say that a machine has changed hands.
 */
export interface Holder {
  /** Those workload annotations that name the cluster. */
  annotations?: Record<string, string>;
  /** The MAAS user. */
  owner?: string | null;
}

/** A registry of one's own that has the images of Palette's installation. */
export interface ImageRegistry {
  /** The path under which the images lie. */
  base_path?: string | null;
  /** File with the certificate of the authority that signed the registry's. */
  ca_certificate?: string | null;
  /** Whether the registry's certificate is not checked. */
  insecure?: boolean;
  /** File that names the mirrors of other registries. */
  mirrors?: string | null;
  /** Its name. */
  name: string;
  /** Where the user's password is read from. */
  password?: SecretSource | null;
  /** Its address, such as `https://registry.example.com`. */
  url: string;
  /** The user. */
  user?: string | null;
}

/** Whether a backup includes objects outside of namespaces. */
export type IncludeClusterResources = 'always' | 'auto' | 'never';

/** A gateway that was installed. */
export interface InstalledGateway {
  /** The cloud account that came with it. */
  account_uid: string;
  /** What was changed of a gateway that had been installed before. */
  changes?: ClusterChange[];
  /** The cluster that it runs on. */
  cluster_uid: string;
  /** What exists now because of this. */
  created: Created;
  /** How long it took, seconds on the driver's clock. */
  duration_s: number;
  /** Its name. */
  name: string;
  /** Its uid in Palette. */
  uid: string;
  /** What it says, in words. */
  toString(): string;
}

/** A Kubernetes cluster whose workers machines are. */
export interface KubernetesWorkers {
  /** Its context; absent: the current one. */
  context?: string | null;
  /** A kubeconfig beside the document, with a token or a certificate. */
  kubeconfig: string;
}

/** Something that should be gone and is not. */
export interface Leftover {
  /** Why it counts as left over. */
  detail: string;
  /** What. */
  resource: Resource;
  /** What it says, in words. */
  toString(): string;
}

/** Largest fleet accepted. */
export interface Limits {
  /** Clusters. */
  clusters?: number;
  /** Machines. */
  machines?: number;
  /** Nodes. */
  nodes?: number;
}

/** A cluster as Palette and MAAS show it at one moment. */
export interface Look {
  /** When its abort began, as Palette says. */
  abort_started_ms?: number | null;
  /** When, on the driver's clock. */
  at_ms: number;
  /** Provisioning conditions. */
  conditions: ConditionSeen[];
  /** When its deletion began, as Palette says. */
  deletion_started_ms?: number | null;
  /** Palette's word for the health. */
  health?: string | null;
  /** The machines in MAAS that are, or during this operation were, its nodes. */
  machines: MachineSeen[];
  /** Its nodes as Palette lists them. */
  nodes: NodeSeen[];
  /** Whether replacing nodes waits for approval. */
  repave_pending: boolean;
  /** Palette's word for the state; absent while Palette does not say, `Deleted` also for a cluster that is not there any more. */
  state?: string | null;
}

/** Something in use that may be lost: given back, installed anew or deleted. */
export interface Lost {
  /** Of a machine of pools: which installation runs on it, as MAAS counts them. */
  installation?: number | null;
  /** What kind of thing. */
  kind: ResourceKind;
  /** The name a user knows it by. */
  name: string;
  /** Of a machine: its pool. */
  pool?: string | null;
  /** Of a machine of pools: when it was taken. MAAS keeps the id of a machine that changes hands. */
  taken_ms?: number | null;
  /** Its id: of a machine of pools that of MAAS, else that of Palette or Kubernetes. */
  uid: string;
}

/** How the gateway reaches MAAS. The cloud account that is made for it has these values, too. */
export interface MaasAccess {
  /** Where the API key (`consumer:key:secret`) is read from. */
  api_key: SecretSource;
  /** Subnets whose addresses the API server's DNS name prefers, in this order. */
  preferred_subnets?: string[];
  /** Whether every project may use the cloud account that is made for the gateway. */
  share_with_projects?: boolean;
  /** MAAS's own address as the gateway sees it, such as `http://10.11.12.13:5240/MAAS`. */
  url: string;
}

/** A MAAS machine. */
export interface Machine {
  /** Architecture, as MAAS writes it (`amd64/generic`). */
  arch?: string;
  /** CPU cores. */
  cpu?: number;
  /** Disks, the boot disk first. */
  disk_gb?: number[];
  /** Why nobody may take it for some time, though it is free or will be. The engine remembers it. */
  excluded?: Exclusion | null;
  /** Host name. */
  hostname?: string;
  /** Locked in MAAS: never touched. */
  locked?: boolean;
  /** Memory. */
  mem_mib?: number;
  /** Whose it is, as our hosts wrote it into agent name and annotations; never MAAS's owner name. */
  owner?: Owner | null;
  /** Power. */
  power?: Power;
  /** What it is reserved for: only pools with the same reservation take it. */
  reservation?: string | null;
  /** Resource pool. */
  resource_pool?: string;
  /** MAAS's status. */
  status: MachineStatus;
  /** Since when, if the host knows (MAAS does not say). */
  status_since_ms?: number | null;
  /** MAAS's id. */
  system_id: string;
  /** Tags. */
  tags?: string[];
  /** Zone. */
  zone?: string;
}

/** What a machine must be like; every condition can be left out. */
export interface MachineConditions {
  /** Architecture as MAAS writes it, such as `amd64/generic`; absent: any. */
  arch?: string | null;
  /** MAAS zones; empty: any. Machines are spread over them. */
  availability_zones?: string[];
  /** Least number of CPU cores. */
  min_cpu?: number;
  /** Least size of the boot disk in GB (10⁹ bytes). */
  min_disk_gb?: number;
  /** Least memory in MiB. */
  min_memory_mib?: number;
  /** MAAS resource pool; absent: MAAS's own, `default`. The empty text lets machines of all pools through. */
  resource_pool?: string;
  /** MAAS tags that a machine must have, all of them. */
  tags?: string[];
}

/** Of a machine. */
export interface MachineMemory {
  /** Why its host excludes it until then; absent: it has failed. */
  excluded?: string | null;
  /** When it failed: the last 8. */
  failures?: number[];
  /** Since when it is ours without a node. */
  orphan_since_ms?: number | null;
  /** Not to be allocated before. */
  quarantined_until_ms?: number | null;
  /** Since when it is on its way back. */
  returning_since_ms?: number | null;
  /** It did not come back in time. */
  stuck?: boolean;
  /** When a release was last tried. */
  tried_ms?: number | null;
  /** Releases tried. */
  tries?: number;
}

/** A pool of machines. */
export interface MachinePool {
  /** With `kubernetes`: seconds that the pods of a node get to leave it. */
  drain_deadline_s?: number;
  /** How MAAS erases the disks of a released machine. */
  erase?: Erase;
  /** The image, such as `ubuntu/noble`. Machines with another one are replaced. */
  image: string;
  /** Whether machines run the image from memory: nothing of it is written to their disks. Needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1. */
  in_memory?: boolean;
  /** Disks whose content survives when the machine is installed anew, by the names that MAAS shows when the pool first takes the machine. Needs `same_machine`. */
  keep_disks?: string[];
  /** Which machines it takes. */
  machines?: MachineConditions;
  /** How many machines are replaced at a time. */
  max_parallel?: number;
  /** Most machines of such a pool. */
  max_size?: number | null;
  /** Fewest machines of a pool that can be scaled without its document. At least one: on it stands how many there are to be. */
  min_size?: number | null;
  /** Name of the pool, unique in the document. */
  name: string;
  /** What happens then: the machine waits, or its pods are deleted. */
  on_drain_deadline?: OnDrainDeadline;
  /** When a deployed machine counts as ready; absent: at once. */
  ready?: ReadyCheck;
  /** What may be done with a machine in use that is silent, before it is replaced. Absent: nothing. */
  repair?: Repair | null;
  /** How outdated machines are replaced: `expand_first`, `contract_first` or `custom` with `max_surge` and `max_unavailable`. */
  rolling_update?: Strategy;
  /** Whether a replaced machine is installed anew itself, instead of another one taking its place. Needs `contract_first`, and an administrator's key. */
  same_machine?: boolean;
  /** Number of machines. With `min_size` and `max_size` the pool begins with it, and `palette-maas pools scale` changes it from then on. */
  size: number;
  /** Names or tags of MAAS's testing scripts that a machine has to pass before it is installed. One that fails is marked as broken, and another one is taken. */
  tests?: string[];
  /** What cloud-init gets: a file beside the document, or the text itself if it has several lines. Machines with another text are replaced. */
  user_data?: string | null;
}

/** Which MAAS machines a pool takes. A machine must satisfy all of it. */
export interface MachineRequirements {
  /** CPU architecture. Palette does not choose machines by it: use a tag or a resource pool. */
  arch?: Arch;
  /** MAAS zones; empty: any. Nodes are spread over them. */
  availability_zones?: string[];
  /** Least number of CPU cores. */
  min_cpu: number;
  /** Least size of the boot disk in GB (10⁹ bytes). Palette does not choose machines by it: use a tag or a resource pool. */
  min_disk_gb?: number;
  /** Least memory in MiB. */
  min_memory_mib: number;
  /** MAAS resource pool; the empty text lets machines of all pools through. */
  resource_pool: string;
  /** How the MAAS tags begin that name a finer place than a zone, such as `rack-`: the engine spreads nodes over these places, too. */
  spread_by?: string | null;
  /** MAAS tags that a machine must have, all of them. Palette before 4.9.14 asks MAAS for the last one only. */
  tags?: string[];
}

/** A machine as MAAS lists it. */
export interface MachineSeen {
  /** Whether MAAS has it back: it can be taken again, or somebody else has taken it since. */
  back: boolean;
  /** Host name. */
  hostname: string;
  /** The status as MAAS labels it. */
  label: string;
  /** Pool of the cluster that it serves or served. */
  pool: string;
  /** Since when this status is seen. */
  since_ms: number;
  /** The status. */
  status: MachineStatus;
  /** MAAS's id. */
  system_id: string;
}

/** A machine, or all that have something in common. */
export type MachineSet = {
  machine: string;
} | {
  zone: string;
} | {
  tag: string;
};

/** MAAS's machine status, by the lower-case names of its enumeration; its labels (`Failed deployment`) are read, too. */
export type MachineStatus = 'new' | 'commissioning' | 'failed_commissioning' | 'missing' | 'ready' | 'reserved' | 'deployed' | 'retired' | 'broken' | 'deploying' | 'allocated' | 'failed_deployment' | 'releasing' | 'failed_releasing' | 'disk_erasing' | 'failed_disk_erasing' | 'rescue_mode' | 'entering_rescue_mode' | 'failed_entering_rescue_mode' | 'exiting_rescue_mode' | 'failed_exiting_rescue_mode' | 'testing' | 'failed_testing' | 'unknown';

/** What an operator said about a node. */
export type Maintenance = 'none' | 'locked' | 'cordoned';

/** Who carries a cluster or gateway out. */
export type ManagedBy = 'engine' | 'palette' | 'cluster_api';

/** A cluster as manifests for Cluster API. */
export interface Manifests {
  /** The same objects as values. */
  objects: unknown[];
  /** What of the document they cannot say: where it stands there, what is missing then, and the way round. */
  warnings?: Problem[];
  /** The text for `kubectl apply -f`, Argo or Flux. */
  yaml: string;
  /** What it says, in words. */
  toString(): string;
}

/** A mass-failure stop. */
export interface MassFailure {
  /** The observation counted last. */
  as_of_ms?: number;
  /** Observations running in which it was not so: it ends at 2. */
  clear?: number;
  /** When it began. */
  since_ms: number;
}

/** What an etcd member is. */
export type MemberKind = 'voter' | 'learner';

/** What `decide` remembers. */
export interface Memory {
  /** The highest clock reading so far. */
  clock_hwm_ms?: number | null;
  /** By cluster or gateway. */
  clusters?: Record<string, ClusterMemory>;
  /** By system id. */
  machines?: Record<string, MachineMemory>;
  /** By `"cluster/node"`. */
  nodes?: Record<string, NodeMemory>;
  /** By `"cluster/pool"`. */
  pools?: Record<string, PoolMemory>;
  /** The shape's version: 1. */
  v?: number;
}

/** Where a cluster's addresses come from. */
export interface NetSpec {
  /** Prefix length of one node's share of `pod_cidr` (24; for IPv6 write 64). */
  node_mask?: number;
  /** Pods. */
  pod_cidr?: string | null;
  /** Pods are reachable from outside: their ranges must not overlap across clusters. */
  routable_pods?: boolean;
  /** Services. */
  service_cidr?: string | null;
  /** Subnet of the nodes; absent: addresses are not counted. */
  subnet?: string | null;
  /** Address of the control-plane endpoint. */
  vip?: string | null;
}

/** Address ranges of a cluster. All may be left out; what is given must be disjoint. */
export interface NetworkDocument {
  /** The MAAS subnet from which nodes get their addresses, by its range (`10.10.0.0/24`). */
  machine_subnet?: string | null;
  /** Prefix length of one node's part of `pod_cidr`; absent: 24, for IPv6 64. */
  node_mask?: number | null;
  /** Range of the pods. It must not overlap the machines' or the services' range. */
  pod_cidr?: string | null;
  /** Whether pods of several clusters share one routed network, so that their ranges must differ. */
  routable_pods?: boolean;
  /** Range of the services, between /28 and /12. */
  service_cidr?: string | null;
  /** Virtual address of the API server, in the machine subnet; absent: MAAS gives one. */
  vip?: string | null;
}

/** What `plan_network` reads. */
export interface NetworkInput {
  /** Clusters and gateways. */
  desired: Desired;
  /** Rolling limits that set the peak. */
  policy?: Policy;
  /** Subnets. */
  subnets?: Subnet[];
}

/** Addresses a cluster or gateway needs. */
export interface NetworkOwner {
  /** At most, while rolling. */
  peak: number;
  /** When nothing is being replaced. */
  steady: number;
}

/** Addresses needed and had. */
export interface NetworkPlan {
  /** Overlaps, shortages, warnings. */
  findings: Finding[];
  /** By cluster or gateway. */
  owners: Record<string, NetworkOwner>;
  /** By subnet. */
  subnets: Record<string, SubnetUse>;
}

/** A node: a machine's part in a cluster, from its allocation on. */
export interface Node {
  /** Its cluster or gateway. */
  cluster: string;
  /** Unschedulable. */
  cordoned?: boolean;
  /** When its machine was allocated (an annotation). */
  created_ms?: number;
  /** Its drain. */
  drain?: Drain;
  /** Whether it serves the control-plane endpoint; absent: the host has no endpoint to manage. */
  endpoint_attached?: boolean | null;
  /** Why it will not become ready any more, if its host knows that of a new node: its machine is given back. */
  failed?: string | null;
  /** Its name, unique in its cluster: `"{pool}-{k}"`. */
  id: string;
  /** Labels and taints it carries, hashed. */
  inplace_revision?: string | null;
  /** When it first settled (an annotation that the engine records). */
  joined_ms?: number | null;
  /** Its kubelet's version; an unreadable one counts as absent. */
  k8s_version?: Version | null;
  /** What an operator said about it. */
  maintenance?: Maintenance;
  /** Why it has to go, whatever it was made from: it is replaced when an outdated node would be. */
  must_go?: string | null;
  /** Why it stays for now, in words that follow `it is`, such as `kept until its backup has ended`: it is left alone as a locked node is. */
  must_stay?: string | null;
  /** Whether a Kubernetes node object exists. */
  object?: boolean;
  /** Its pool. */
  pool: string;
  /** The Ready condition. */
  ready?: Tri;
  /** When `ready` last changed. */
  ready_since_ms?: number | null;
  /** What it was made from. */
  revision?: string | null;
  /** Its machine. */
  system_id?: string | null;
  /**
   * Why it is not ready, if its host finds that out itself. The host then decides how long that may last: the engine neither restarts the machine nor
   * gives it up.
   */
  unready?: string | null;
  /** Its zone. */
  zone?: string | null;
}

/** Of a node. */
export interface NodeMemory {
  /** When it was last power-cycled. */
  power_cycle_ms?: number | null;
  /** When it was last powered on. */
  power_on_ms?: number | null;
  /** Since when it is not well. */
  suspect_since_ms?: number | null;
}

/** A node as Palette lists it, or a machine of a pool as MAAS does. */
export interface NodeSeen {
  /** Its IP addresses. */
  addresses: string[];
  /** Whether it is cordoned for maintenance. */
  cordoned: boolean;
  /** When it was created. */
  created_ms?: number | null;
  /** Host name: the node's name. */
  name: string;
  /** Pool. */
  pool: string;
  /** Whether it is ready. */
  ready: boolean;
  /** Palette's word for its state; for a machine of a pool that of MAAS, or `Running` when it is ready. */
  state: string;
  /** Palette's id of the machine; for a machine of a pool that of MAAS. */
  uid: string;
  /** Zone. */
  zone?: string | null;
}

/** One observation of the whole fleet. */
export interface Observed {
  /** The server's clock, taken before the first read. */
  as_of_ms: number;
  /** Records of clusters and gateways. */
  clusters?: Record<string, ClusterObs>;
  /** etcd by cluster or gateway. */
  etcd?: Record<string, EtcdView>;
  /** MAAS machines. */
  machines?: Machine[];
  /** Nodes of clusters and gateways. */
  nodes?: Node[];
  /** Gateways that Palette manages. */
  pcgs?: Record<string, PcgObs>;
  /** Actions whose call has begun and is not yet reflected above. */
  pending?: PendingAction[];
  /** Subnets; of one that is not listed the addresses are not counted. */
  subnets?: Subnet[];
  /** What could not be read this time: `machines`, `nodes/<cluster>`, `etcd/<cluster>`. Nothing follows from its absence above. */
  unread?: string[];
}

/** What happens when a drain's deadline is reached. */
export type OnDrainDeadline = 'wait' | 'force';

/** What Expand First does without a spare machine. */
export type OnNoSpare = 'wait' | 'fallback_contract' | 'refuse';

/** Patching of the nodes' operating system. */
export interface OsPatching {
  /** Patch once, when a node first boots. */
  patch_on_boot?: boolean;
  /** Reboot nodes whose patches need it. */
  reboot_if_required?: boolean;
  /** When security patches are applied; absent: never on a schedule. */
  schedule?: Schedule | null;
}

/** Whose a machine is. */
export interface Owner {
  /** Cluster or gateway. */
  cluster: string;
  /** Node. */
  node?: string | null;
  /** Pool. */
  pool?: string | null;
}

/** Who must own a machine. */
export type OwnerRule = 'none' | {
  is: Owner;
};

/** A pack of the profile whose values are replaced. */
export interface PackOverride {
  /** Name of the pack in the profile. */
  name: string;
  /** Version tag of the pack; absent: as in the profile. */
  tag?: string | null;
  /** The values, as the text of the pack's `values.yaml`. */
  values: string;
}

/** How the installation logs in to Palette: with an API key, or with a user's e-mail address and password. */
export interface PaletteAccess {
  /** Where the API key is read from. */
  api_key?: SecretSource | null;
  /** File with the certificate of the authority that signed Palette's, if it is none of the public ones. */
  ca_certificate?: string | null;
  /** Whether Palette's certificate is not checked. */
  insecure?: boolean;
  /** The organization, for users of several. */
  organization?: string | null;
  /** Where the user's password is read from. */
  password?: SecretSource | null;
  /** Address of the console, such as `https://console.spectrocloud.com`. */
  url: string;
  /** E-mail address of the user, instead of a key. */
  user?: string | null;
}

/** A gateway that Palette manages, as Palette reports it. */
export interface PcgObs {
  /** Whether it is healthy. */
  healthy?: boolean;
  /** Its nodes. */
  size?: number;
  /** Palette's state. */
  state?: string | null;
  /** Its version; an unreadable one counts as absent. */
  version?: Version | null;
}

/** A private cloud gateway: planned as a cluster of this one control-plane pool. */
export interface PcgSpec {
  /** When its deletion was asked for. */
  delete_requested_ms?: number | null;
  /** Its name, unique among clusters and gateways. */
  id: string;
  /** Who carries it out. */
  managed_by?: ManagedBy;
  /** Where its addresses come from. */
  network?: NetSpec;
  /** Its nodes: role control plane, size 1 or 3. */
  pool: PoolSpec;
  /** When it was asked for. */
  requested_ms: number;
  /** An earlier gateway bore its name: what is recorded of that one says nothing of this. */
  reuses_name?: boolean;
}

/** A count (5) or a share of a pool's size ("20%"). */
export type Pct = number | string;

/** An action whose call has begun and whose effect the observation may not show yet. */
export interface PendingAction {
  /** The action. */
  action: Action;
  /** When the call began. */
  issued_ms: number;
}

/** Where something is. */
export interface Place {
  /** The address of MAAS. */
  maas: string;
  /** The uid of the management cluster of Cluster API: that of its namespace `kube-system`. */
  management_cluster?: string | null;
  /** That of Palette. */
  palette?: string | null;
  /** The project of Palette; empty outside all projects. */
  project?: string | null;
}

/** What will happen. */
export interface Plan {
  /** The same request done otherwise. */
  alternatives: Alternative[];
  /** Why not. */
  blockers: Finding[];
  /** How long, when every step takes its median. */
  duration_p50_s: number;
  /** How long, when every step takes its 90th percentile. */
  duration_p90_s: number;
  /** Steps at which Expand First fell back to Contract First. */
  fallbacks_used: number;
  /** Whether it comes to its end. */
  feasible: boolean;
  /** Machines that were released and taken again. */
  machines_reused: number;
  /** Fewest nodes available at any time, by `"cluster/pool"`. */
  min_available: Record<string, number>;
  /** Fewest etcd failures tolerated at any time, by cluster. */
  min_etcd_tolerance: Record<string, number>;
  /** Most addresses used at once beyond those in use at the beginning, by subnet. */
  peak_ips: Record<string, number>;
  /** Most machines held at once, by `"cluster/pool"`. */
  peak_machines: Record<string, number>;
  /** Whose rules. */
  planner: Planner;
  /** What may go wrong meanwhile, and for how long. */
  risks: Finding[];
  /** What happens when. */
  steps: Step[];
  /** What it says, in words. */
  toString(): string;
}

/** Whose rules a plan follows. */
export type Planner = 'engine' | 'cluster_api';

/** What the host may set for a fleet; every field has a default. */
export interface Policy {
  /** A drain of an unhealthy node is cut off after this. */
  bad_drain_s?: number;
  /** After a cancelled drain no voluntary one for this long. */
  cancel_hold_s?: number;
  /** An older etcd view is Unknown. */
  etcd_view_max_age_s?: number;
  /** Failures of new nodes that freeze a rollout. */
  failure_limit?: number;
  /** A node may be not well this long before anything is done. */
  grace_s?: number;
  /** Whether a machine on its way back still holds its address. */
  lease_held_while_returning?: boolean;
  /** Largest fleet accepted. */
  limits?: Limits;
  /** The MAAS tag of machines that somebody works on: they and their nodes are left alone. */
  maintenance_tag?: string;
  /** Machines being deployed at a time, in the whole fleet. */
  max_concurrent_deploys?: number;
  /** Clusters being provisioned at a time. */
  max_concurrent_provisions?: number;
  /** Worker pools of a cluster that roll at a time. */
  max_pools_rolling?: number;
  /** An older observation is not acted upon. */
  observation_max_age_s?: number;
  /** Quarantine of a machine after its first failure. */
  quarantine_base_s?: number;
  /** Longest quarantine. */
  quarantine_max_s?: number;
  /** Whether a resizing gateway makes creates and deletes wait. */
  queue_while_resizing?: boolean;
  /** Whether unhealthy nodes are powered on, power-cycled and replaced. */
  remediation?: boolean;
  /** A new node must be ready this long before it counts. */
  settle_s?: number;
  /** Failures in 24 h after which marking the machine broken is suggested. */
  suggest_broken_after?: number;
  /** Step times. */
  timings?: Timings;
}

/** What a pool finds of machines. */
export interface PoolCapacity {
  /** Machines that it gets when every demand before it is served: at most `need`. */
  available: number;
  /** How many machines each constraint keeps out; a machine counts once for every constraint that it misses. */
  excluded: Record<string, number>;
  /** When the first of them should be back, or the first quarantine ends. */
  first_eta_ms?: number | null;
  /** Free machines that meet all of its constraints, whoever else may want them. */
  fitting: number;
  /** Machines that it still needs to reach its size. */
  need: number;
  /** The pool. */
  pool: string;
  /** Machines that would fit, but failed lately and are left alone for a while. */
  quarantined: number;
  /** Fitting machines on their way back to MAAS's pool. */
  returning: number;
  /** Fitting machines beyond that: spares for Expand First, unless another pool takes them. */
  spare: number;
  /** The fitting ones by zone. */
  zones: Record<string, number>;
}

/** Of a pool. */
export interface PoolMemory {
  /** The last cancelled drain: starts the hold-off. */
  last_cancel_ms?: number | null;
  /** The highest number given to a node. */
  last_k?: number;
  /** The size last reached, lowered by a shrink. */
  reached?: number | null;
  /** The rollout under way. */
  rollout?: RolloutMemory | null;
}

/** What a pool's nodes are. */
export type PoolRole = 'control_plane' | 'worker';

/** A pool of alike nodes. */
export interface PoolSpec {
  /** Whether workloads may run on a control plane. */
  allow_workloads?: boolean;
  /** The Kubernetes version of `approved_revision`. */
  approved_k8s_version?: Version | null;
  /** The last approved revision, while a repave is not approved. */
  approved_revision?: string | null;
  /** Architecture of a machine, as MAAS writes it (`amd64/generic`); absent: any. */
  arch?: string | null;
  /** The MAAS zones its machines come from; empty: any. */
  azs?: string[];
  /** How long a drain may take. */
  drain_deadline_s?: number;
  /** How disks are erased at release. */
  erase?: Erase;
  /** Whether a machine on its way back still counts as held; absent: unless its disks are erased securely (which takes hours). */
  hold_returning?: boolean | null;
  /** Its name, unique in the cluster. */
  id: string;
  /** Labels and taints, hashed: applied to running nodes without replacing them. */
  inplace_revision?: string | null;
  /** The Kubernetes version of `revision`. */
  k8s_version?: Version | null;
  /** Node labels: validated here, applied by the host through `inplace_revision`. */
  labels?: Record<string, string>;
  /** Nodes replaced at a time, at least 1 (control plane: exactly 1). */
  max_parallel?: number;
  /** Above this many unhealthy nodes none is replaced (workers). */
  max_unhealthy?: Pct;
  /** Least CPU cores of a machine. */
  min_cpu?: number;
  /** Least size of a machine's boot disk. */
  min_disk_gb?: number;
  /** Least memory of a machine. */
  min_mem_mib?: number;
  /** Pause between two replaced nodes (workers). */
  node_repave_interval_s?: number;
  /** What happens then. */
  on_drain_deadline?: OnDrainDeadline;
  /** What Expand First does without a spare machine. */
  on_no_spare?: OnNoSpare;
  /** Takes only machines with this reservation; absent: only those without one. */
  reservation?: string | null;
  /** The MAAS resource pool its machines come from. */
  resource_pool: string;
  /** When this pool was last resumed. */
  resumed_ms?: number | null;
  /** What its nodes should be made from. */
  revision: string;
  /** Control plane or worker. */
  role: PoolRole;
  /** Nodes wanted. */
  size: number;
  /** Leave outdated nodes alone (workers). */
  skip_update?: boolean;
  /** How the tags begin that name a finer place than a zone, such as `rack-`: nodes are spread over these places too. */
  spread_by?: string | null;
  /** How outdated nodes are replaced. */
  strategy?: Strategy;
  /** Subnet of its addresses; absent: the cluster's. */
  subnet?: string | null;
  /** MAAS tags that a machine must carry, all of them. */
  tags?: string[];
  /** Node taints: as labels. */
  taints?: Taint[];
}

/** Where a pool stands. */
export interface PoolStatus {
  /** Nodes that take work. */
  available: number;
  /** Machines that count against the pool's ceiling. */
  held: number;
  /** Nodes that are or become nodes. */
  live: number;
  /** How far it is. */
  progress: Progress;
  /** The rollout. */
  rollout: Rollout;
  /** Nodes wanted. */
  size: number;
  /** Nodes at the target. */
  up_to_date: number;
}

/** Pools of machines as a user describes them: so many, with this image. */
export interface PoolsDocument {
  /** The Kubernetes cluster whose workers the machines are: their nodes are drained before they go. Their `user_data` has them join it. */
  kubernetes?: KubernetesWorkers | null;
  /** How many machines of all pools MAAS deploys at a time: as many as its network and its image servers bear. */
  max_concurrent_deploys?: number;
  /** `apply` does not begin if more machines in use would be lost: so many, or a share of those that there are, rounded down. */
  max_lost?: Pct | null;
  /** Whose the machines are; it is written on them in MAAS. */
  name: string;
  /** The pools. */
  pools: MachinePool[];
  /** Version of this shape: 1, also if it is left out. */
  schema_version?: number;
}

/** What `apply` would do. */
export interface PoolsPreview {
  /** What may be taken and lost, to agree to; absent if it cannot be carried out. */
  agreement?: Agreement | null;
  /** Why it cannot be carried out. */
  blockers: Problem[];
  /** Whether it can be carried out: nothing is in `blockers`. */
  feasible: boolean;
  /** Who got the machines that pools of this name have already, from which host, and when. Absent if there are none. */
  got_by?: string | null;
  /** How many machines are in use now. */
  in_use: number;
  /** Whose the machines are. */
  name: string;
  /** The same step by step, with its risks. */
  plan: Plan;
  /** The host names of the machines that are replaced or given back. */
  releases: string[];
  /** What happens when, in words: seconds after the beginning, and the steps. */
  steps: unknown[][];
  /** Machines that stay as they are: they are locked or in maintenance, or nobody knows their pool. */
  warnings: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** A place in a text: line and column, both counted from 1, columns in characters. */
export interface Position {
  /** Column in characters, from 1. */
  column: number;
  /** Line, from 1. */
  line: number;
}

/** A machine's power state. */
export type Power = 'on' | 'off' | 'error' | 'unknown';

/** What `check` or `preflight` found. */
export interface Preflight {
  /** Addresses that the cluster needs: while nothing is replaced, and at most. */
  addresses?: NetworkOwner | null;
  /** The checks, in the order in which to read them. */
  checks: Check[];
  /** Whether nothing stands in the way. */
  ok: boolean;
  /** What it says, in words. */
  toString(): string;
}

/** How to preview. */
export interface PreviewOptions {
  /** Also compare with the other strategy and with one more spare machine. */
  alternatives?: boolean;
  /** Give up after this many steps. */
  max_steps?: number;
  /** Whose rules; absent: the engine's, or Cluster API's for what Palette manages. */
  planner?: Planner | null;
}

/** A finding with a stable code and, where it concerns the document, its place there. */
export interface Problem {
  /** The values in the message. */
  args?: Record<string, unknown>;
  /** The stable code: `E_…` and `W_…` of the rules, or a client's, such as `UNAUTHORIZED`. */
  code: string;
  /** What to do. */
  hint?: string;
  /** What is the matter. */
  message: string;
  /** JSON pointer into the document; empty if it does not concern the document. */
  path?: string;
  /** Line and column in the document, if it was text. */
  position?: Position | null;
  /** Error or warning. */
  severity: Severity;
  /** What it says, in words. */
  toString(): string;
}

/** How far something is. */
export interface Progress {
  /** Nodes as desired (when deleting: machines given back). */
  done: number;
  /** Likely end, at the median step times. */
  eta_ms?: number | null;
  /** Nodes in all. */
  total: number;
}

/** An HTTP proxy; both addresses are needed. */
export interface Proxy {
  /** File with the certificate of the authority that signed the proxy's. */
  ca_certificate?: string | null;
  /** Proxy for `http://` addresses, without credentials. */
  http_proxy: string;
  /** Proxy for `https://` addresses, without credentials. */
  https_proxy: string;
  /** Hosts, domains (`.example.com`) and ranges that are reached directly: MAAS, the machines, pods and services belong here. */
  no_proxy?: string[];
  /** Where the user's password is read from. */
  password?: SecretSource | null;
  /** The user, if the proxy asks for one. */
  user?: string | null;
}

/** What an agreement is for. */
export type Purpose = 'apply' | 'delete' | 'service';

/** When a deployed machine counts as ready. */
export interface ReadyCheck {
  /** A TCP port that has to answer at one of the machine's addresses. */
  port?: number | null;
  /** Seconds after which a machine in use that is no longer ready is replaced, or installed anew with `same_machine`. Absent: it is left as it is. */
  replace_after_s?: number | null;
  /** Seconds from its deployment. A new machine that takes longer is given back, and another one is tried. */
  within_s?: number;
}

/** What going from one document to another does to the nodes of a pool. */
export interface Rebuild {
  /** The fields that do it: `/ssh_keys`, `/machines/min_cpu`. */
  because: string[];
  /** The pool. */
  pool: string;
  /** Whether its nodes are replaced. */
  replaced: boolean;
}

/** A fact that the host writes down. */
export type RecordField = 'joined_ms' | 'provisioned_ms' | 'update_started_ms' | 'requested_ms';

/** Why a request was not accepted. */
export interface Refusal {
  /** The values in the message. */
  args: Record<string, unknown>;
  /** Code. */
  code: Code;
  /** What to do. */
  hint: string;
  /** What is the matter. */
  message: string;
  /** The same request may be accepted after this many milliseconds. */
  retry_after_ms?: number | null;
}

/** Pools whose machines were given back; without machines, what an earlier run had left of them is gone. */
export interface ReleasedPools {
  /** How long it took, seconds on the driver's clock. */
  duration_s: number;
  /** The host names. */
  machines: string[];
  /** Whose they were. */
  name: string;
  /** What it says, in words. */
  toString(): string;
}

/**
 * What is done with a server in use that is silent, before another one takes its place: see `ready.replace_after_s`. A step comes only if those before have not
 * helped; one without its time is left out. Kubernetes can ask for a restart or another server by a label on the node, at any time.
 */
export interface Repair {
  /** If more machines of the pool are silent at once, none is touched: the network is the likelier cause. So many, or a share of them, at least one. */
  max_unhealthy?: Pct;
  /** Seconds of silence after which its power is cut and switched on again. */
  power_cycle_after_s?: number | null;
  /** The label by which somebody asks for another server in place of a node's. Empty: nobody can. */
  replace_label?: string;
  /** Seconds of silence after which it is shut down and started. */
  restart_after_s?: number | null;
  /** The label by which somebody asks for a restart of a node; it is removed after that. Empty: nobody can. */
  restart_label?: string;
  /** Seconds of silence after which it is tested. One that fails is not started again. */
  test_after_s?: number | null;
  /** Names or tags of MAAS's testing scripts for that. Needs an administrator's key. */
  tests?: string[];
}

/** What `repair` would do. */
export interface RepairPreview {
  /** Those that do not answer. */
  machines: SilentServer[];
  /** Whose the servers are. */
  name: string;
  /** Why none of them is touched. */
  warnings: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** Servers that answer. */
export interface RepairedServers {
  /** How long it took, seconds on the driver's clock. */
  duration_s: number;
  /** The host names of those that were brought back. */
  machines: string[];
  /** Whose they are. */
  name: string;
  /** Those of servers that could not be, and whose place others have taken. */
  replaced: string[];
  /** Those of servers that did not answer, and with which nothing may be done. */
  silent: string[];
  /** What it says, in words. */
  toString(): string;
}

/** Whether a change that replaces nodes is approved. */
export type Repave = 'approved' | 'pending' | 'reverted';

/** A user's request, judged by `admit` and, accepted, written into `Desired`. */
export type Request = {
  /** The cluster. */
  cluster: ClusterSpec;
  kind: 'create';
  /** Accept it although machines are short now; it waits. */
  queue_if_short?: boolean;
} | {
  /** The cluster as it should be. */
  cluster: ClusterSpec;
  kind: 'update';
} | {
  /** Who asks. */
  actor_role: Role;
  /** Cluster. */
  id: string;
  kind: 'delete';
} | {
  /** Who asks. */
  actor_role: Role;
  /** Cluster. */
  id: string;
  kind: 'abort';
} | {
  /** Who asks: administrators only. */
  actor_role: Role;
  /** Cluster. */
  id: string;
  kind: 'force_delete';
  /** Why. */
  reason?: string;
} | {
  /** Cluster. */
  id: string;
  kind: 'pause';
} | {
  /** Cluster. */
  id: string;
  kind: 'resume';
  /** Only this pool. */
  pool?: string | null;
} | {
  /** Cluster. */
  id: string;
  kind: 'approve_repave';
} | {
  /** Cluster. */
  id: string;
  kind: 'revert_repave';
} | {
  kind: 'begin_maintenance';
  /** Which. */
  machines: MachineSet;
} | {
  kind: 'end_maintenance';
  /** Which. */
  machines: MachineSet;
} | {
  /** Cluster. */
  id: string;
  kind: 'confirm_off';
  /** Node. */
  node: string;
} | {
  kind: 'create_pcg';
  /** The gateway. */
  pcg: PcgSpec;
} | {
  /** Gateway. */
  id: string;
  kind: 'resize_pcg';
  /** Nodes. */
  size: number;
} | {
  /** Gateway. */
  id: string;
  /** Its Kubernetes version. */
  k8s_version?: Version | null;
  kind: 'upgrade_pcg';
  /** New revision. */
  revision: string;
} | {
  /** Gateway. */
  id: string;
  kind: 'delete_pcg';
};

/** Something in Palette or MAAS. */
export interface Resource {
  /** Of a machine: who held it for the cluster, as far as MAAS told. */
  holder?: Holder | null;
  /** What kind of thing. */
  kind: ResourceKind;
  /** The name a user knows it by. */
  name: string;
  /** Of a cluster and its objects in a management cluster of Cluster API: their namespace. */
  namespace?: string | null;
  /** Its id on its server; absent: it was asked for and nobody knows whether it exists. */
  uid?: string | null;
  /** What it says, in words. */
  toString(): string;
}

/** What kind of thing a `Resource` is. */
export type ResourceKind = 'cluster' | 'machine' | 'cloud_account' | 'gateway' | 'dns_name' | 'object';

/** Who asks: only administrators may force a delete. */
export type Role = 'tenant_admin' | 'project_admin' | 'other';

/** Where a pool's rollout stands. */
export type Rollout = 'idle' | 'awaiting_approval' | 'progressing' | 'complete' | 'complete_except_locked' | 'paused' | {
  waiting: string;
} | {
  frozen: string;
};

/** Of a rollout. */
export interface RolloutMemory {
  /** The machines they failed on. */
  failed_machines?: string[];
  /** When one last failed. */
  failed_ms?: number | null;
  /** Nodes at target that failed since one at target last became Active. */
  failures?: number;
  /** When it was frozen. */
  frozen_ms?: number | null;
  /** When a node last became Active or Gone. */
  last_progress_ms: number;
  /** Its target. */
  revision: string;
  /** When it began. */
  started_ms: number;
}

/** One kind of scan. */
export interface Scan {
  /** When it runs. */
  schedule: Schedule;
}

/** Which scans run, and when. */
export interface ScanPolicy {
  /** Configuration security, against the CIS benchmark. */
  kube_bench?: Scan | null;
  /** Penetration testing. */
  kube_hunter?: Scan | null;
  /** Conformance testing. */
  sonobuoy?: Scan | null;
}

/** A cron expression of five fields: minute, hour, day of the month, month, day of the week. */
export type Schedule = string;

/** Where a secret is read from when it is needed: `{env: MAAS_API_KEY}`, `{file: /run/secrets/maas}` or `prompt`. */
export type SecretSource = 'prompt' | {
  env: string;
} | {
  file: string;
};

/** What `service` would do. */
export interface ServicePreview {
  /** Which servers may be switched off, to agree to; absent if it cannot be carried out. */
  agreement?: Agreement | null;
  /** Why nothing can begin. */
  blockers: Problem[];
  /** Those that an earlier call of this kind has finished. */
  done: string[];
  /** The host names of those that are serviced, in their order. */
  machines: string[];
  /** How long it takes at most, if each script takes the time that it has; seconds. */
  most_s: number;
  /** Whose the servers are. */
  name: string;
  /** Servers that are left alone, because they are locked or in maintenance. */
  warnings: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** Servers that were serviced. */
export interface ServicedPools {
  /** How long it took, seconds on the driver's clock. */
  duration_s: number;
  /** The host names, also of those that an earlier call had finished. */
  machines: string[];
  /** Whose they are. */
  name: string;
  /** What it says, in words. */
  toString(): string;
}

/** How bad a finding is. */
export type Severity = 'error' | 'warning';

/** A server that does not answer, or that somebody has named. */
export interface SilentServer {
  /** Its host name. */
  name: string;
  /** What comes next: `restart`, `power_cycle`, `test`, `replace`; absent if nothing is allowed. */
  next?: string | null;
  /** When, milliseconds since 1970. */
  next_ms?: number | null;
  /** Its pool. */
  pool: string;
  /** Since when, as far as that is noted; milliseconds since 1970. */
  since_ms?: number | null;
  /** What it lacks. */
  why: string;
}

/** State of a cluster (Pending … Deleted) or gateway (Installing, Running, Upgrading, Resizing, Deleting, Deleted). */
export type State = 'pending' | 'provisioning' | 'running' | 'updating' | 'aborting' | 'deleting' | 'deleted' | 'installing' | 'upgrading' | 'resizing';

/** Where a cluster or gateway stands. */
export interface Status {
  /** What else holds. */
  conditions: Condition[];
  /** When it last got anywhere. */
  last_progress_ms?: number | null;
  /** Its pools. */
  pools: Record<string, PoolStatus>;
  /** How far it is. */
  progress: Progress;
  /** Place among those that wait to start, from 1. */
  queue_position?: number | null;
  /** State. */
  state: State;
}

/** What happens at one moment. */
export interface Step {
  /** What. */
  actions: Action[];
  /** When. */
  at_ms: number;
  /** Why. */
  why: Explain[];
}

/** How long a step takes. */
export interface StepTime {
  /** After this it has failed. */
  deadline_s: number;
  /** In half of all cases. */
  p50_s: number;
  /** In nine of ten cases. */
  p90_s: number;
}

/** How outdated nodes are replaced. */
export type Strategy = 'expand_first' | 'contract_first' | {
  custom: {
    /** Nodes above the size; a percentage rounds up. */
    max_surge: Pct;
    /** Nodes below the size; a percentage rounds down. */
    max_unavailable: Pct;
  };
};

/** A MAAS subnet. */
export interface Subnet {
  /** Its range. */
  cidr: string;
  /** Addresses that can still be given out. */
  free_ips?: number;
  /** Gateway address. */
  gateway?: string | null;
  /** Its id. */
  id: string;
  /** Reserved ranges. */
  reserved?: string[];
}

/** Addresses needed of a subnet. */
export interface SubnetUse {
  /** Free addresses and those in use, less the peak; 0 for a subnet that was not handed in, of which no addresses are counted. */
  headroom: number;
  /** At most, while rolling. */
  peak: number;
  /** When nothing is being replaced. */
  steady: number;
}

/** A node taint. */
export interface Taint {
  /** `NoSchedule`, `PreferNoSchedule` or `NoExecute` (checked by `validate`). */
  effect: string;
  /** Key. */
  key: string;
  /** Value. */
  value?: string | null;
}

/** Step times, learned by the host. */
export interface Timings {
  /** Allocate a machine. */
  allocate?: StepTime;
  /** Deploy it (the deadline lies after MAAS's own 30 minutes). */
  deploy?: StepTime;
  /** Drain a node. */
  drain?: StepTime;
  /** From deployed to a node that reports. */
  join?: StepTime;
  /** Power on or cycle until the node is ready again. */
  power?: StepTime;
  /** Erase quickly. */
  quick_erase?: StepTime;
  /** Release a machine. */
  release?: StepTime;
  /** Move the leader, remove the member. */
  remove?: StepTime;
  /** Erase fully. */
  secure_erase?: EraseRate;
  /** Learner, promotion, ready for `settle_s`. */
  settle?: StepTime;
}

/** Yes, no, or not known. */
export type Tri = true | false | 'unknown';

/** What would change a verdict. */
export interface Unblock {
  /** Which. */
  args: Record<string, unknown>;
  /** What kind of thing. */
  kind: UnblockKind;
}

/** Kinds of things that are waited for. */
export type UnblockKind = 'time' | 'machine' | 'node' | 'etcd' | 'control_plane' | 'gateway' | 'approval' | 'operator';

/** What of a cluster was begun and is not done yet. */
export type Unfinished = 'creation' | 'change';

/** What an update would do. */
export interface UpdatePreview {
  /** What differs between the cluster and the document. */
  changes: ClusterChange[];
  /** Whether Palette asks for an approval before it replaces nodes: see `approve_repave`. */
  needs_approval?: boolean;
  /** Step by step, by the rules that Palette follows. */
  plan: Plan;
  /** What should be known before: risks, and fields of the document that change nothing on a running cluster or cannot be compared. */
  warnings?: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** An update that was carried out. */
export interface UpdatedCluster {
  /** What was changed; nothing if the cluster was as the document says. */
  changes: ClusterChange[];
  /** The plan beside what happened. */
  comparison: Comparison;
  /** The cluster as it was seen last. */
  look: Look;
  /** The cluster's name. */
  name: string;
  /** What had been planned. */
  plan: Plan;
  /** Its uid in Palette. */
  uid: string;
  /** What was to be known before; see `warnings`. */
  warnings?: Problem[];
  /** What it says, in words. */
  toString(): string;
}

/** What became of something. */
export type Verdict = 'did' | 'waiting' | 'blocked' | 'refused';

/** A Kubernetes version. */
export type Version = string;

/** A worker pool. */
export interface WorkerPoolDocument {
  /** How long draining a node may take, in seconds. */
  drain_deadline_s?: number;
  /** How MAAS erases the disks of a released machine. */
  erase?: Erase;
  /** Whether the nodes run from memory: nothing is written to their disks. Through Cluster API only; needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1. */
  in_memory?: boolean;
  /** Labels of the nodes. */
  labels?: Record<string, string>;
  /** Which machines it takes. */
  machines: MachineRequirements;
  /** How many nodes are replaced at a time. */
  max_parallel?: number;
  /** Most nodes of an autoscaled pool; an autoscaler must run in the cluster. */
  max_size?: number | null;
  /** No unhealthy node is replaced while more than this many are unhealthy; through Cluster API none ever is with 0. */
  max_unhealthy?: Pct;
  /** Least number of nodes of an autoscaled pool. */
  min_size?: number | null;
  /** Name of the pool, unique in the cluster; its nodes are called `{name}-1`, `{name}-2`, … */
  name: string;
  /** Least time between two replaced nodes, in seconds. */
  node_repave_interval_s?: number;
  /** What happens then. */
  on_drain_deadline?: OnDrainDeadline;
  /** What Expand First does when no spare machine fits. */
  on_no_spare?: OnNoSpare;
  /**
   * Whether the nodes are virtual machines, which MAAS makes on its VM hosts: as large as `machines` says, with a disk of 60 GB if that says none.
   * Resource pool, zones and tags are those of the hosts.
   */
  on_vm_hosts?: boolean;
  /** Host names of the nodes that go first when the pool gets smaller; absent: Palette chooses. */
  remove_first?: string[];
  /** How outdated nodes are replaced: `expand_first`, `contract_first` or `custom` with `max_surge` and `max_unavailable`. */
  rolling_update?: Strategy;
  /** Number of nodes; with `min_size` and `max_size` the pool begins with it, and the autoscaler decides from then on. */
  size: number;
  /** Leave outdated nodes as they are. With Palette they keep their versions until this is `false` again, and are replaced then. */
  skip_update?: boolean;
  /** Taints of the nodes. */
  taints?: Taint[];
}

/** Everything `decide` reads. */
export interface World {
  /** What is wanted. */
  desired?: Desired;
  /** What the previous decision asked to be kept; losing it is safe. */
  memory?: Memory;
  /** The host's clock at this call. */
  now_ms: number;
  /** What was seen. */
  observed?: Observed;
  /** Limits, timings and tolerances. */
  policy?: Policy;
}

/** @internal Types that print as words, with the fields that hold others. */
export const worded: Record<string, { prints: boolean; fields: Record<string, string> }> = {
  Admission: { prints: false, fields: { warnings: 'Finding' } },
  AppliedCluster: { prints: true, fields: { changes: 'ClusterChange', warnings: 'Problem' } },
  AppliedPools: { prints: true, fields: { warnings: 'Problem' } },
  Check: { prints: false, fields: { problems: 'Problem' } },
  ClusterChange: { prints: true, fields: {} },
  ClusterPreview: { prints: true, fields: { blockers: 'Problem', changes: 'ClusterChange', plan: 'Plan', warnings: 'Problem' } },
  Comparison: { prints: false, fields: { differences: 'Difference' } },
  CreatedCluster: { prints: true, fields: { created: 'Resource' } },
  DeletedCluster: { prints: true, fields: { dns_names: 'Leftover', leftovers: 'Leftover', objects: 'Leftover' } },
  DeletionPreview: { prints: true, fields: { blockers: 'Problem' } },
  Difference: { prints: true, fields: {} },
  Event: { prints: true, fields: { difference: 'Difference', problem: 'Problem', resource: 'Resource' } },
  Finding: { prints: true, fields: {} },
  GatewayQuestion: { prints: false, fields: { problems: 'Problem' } },
  GatewayStep: { prints: false, fields: {} },
  InstalledGateway: { prints: true, fields: { changes: 'ClusterChange', created: 'Resource' } },
  Leftover: { prints: true, fields: { resource: 'Resource' } },
  Manifests: { prints: true, fields: { warnings: 'Problem' } },
  NetworkPlan: { prints: false, fields: { findings: 'Finding' } },
  Plan: { prints: true, fields: { blockers: 'Finding', risks: 'Finding' } },
  PoolsPreview: { prints: true, fields: { blockers: 'Problem', plan: 'Plan', warnings: 'Problem' } },
  Preflight: { prints: true, fields: { checks: 'Check' } },
  Problem: { prints: true, fields: {} },
  ReleasedPools: { prints: true, fields: {} },
  RepairPreview: { prints: true, fields: { warnings: 'Problem' } },
  RepairedServers: { prints: true, fields: {} },
  Resource: { prints: true, fields: {} },
  ServicePreview: { prints: true, fields: { blockers: 'Problem', warnings: 'Problem' } },
  ServicedPools: { prints: true, fields: {} },
  UpdatePreview: { prints: true, fields: { changes: 'ClusterChange', plan: 'Plan', warnings: 'Problem' } },
  UpdatedCluster: { prints: true, fields: { changes: 'ClusterChange', comparison: 'Comparison', plan: 'Plan', warnings: 'Problem' } },
};
