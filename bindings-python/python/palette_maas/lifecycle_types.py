# Made by `make generate` from the types of lifecycle-core and lifecycle-driver.
"""The values of the engine and of the driver."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal, Union

from ._data import Data, default, resolve
from ._typing import NotRequired, TypedDict


class ActionAllocate(Data, of='Action'):
    """Allocate this machine in MAAS and write owner, node, zone and creation time on it."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node that it becomes."""
    system_id: str
    """Machine."""
    verb: Literal['allocate']
    zone: str
    """Its zone."""


class ActionApplyInPlace(Data, of='Action'):
    """Apply labels and taints."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    inplace_revision: str
    """What they hash to."""
    node: str
    """Node."""
    verb: Literal['apply_in_place']


class ActionAttachEndpoint(Data, of='Action'):
    """Put the node behind the control-plane endpoint."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node."""
    verb: Literal['attach_endpoint']


class ActionCancelDrain(Data, of='Action'):
    """Stop draining it and uncordon it."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node."""
    verb: Literal['cancel_drain']


class ActionDeleteNodeObject(Data, of='Action'):
    """Delete the Kubernetes node object. Irreversible."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node."""
    verb: Literal['delete_node_object']


class ActionDeploy(Data, of='Action'):
    """Deploy it. Irreversible."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    mode: DeployMode
    """Its part in the cluster."""
    node: str
    """Node."""
    revision: str
    """What it is made from."""
    system_id: str
    """Machine."""
    verb: Literal['deploy']


class ActionDetachEndpoint(Data, of='Action'):
    """Take the node out of the control-plane endpoint."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node."""
    verb: Literal['detach_endpoint']


class ActionDrain(Data, of='Action'):
    """Cordon the node and evict its pods."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    deadline_ms: int
    """Until when."""
    node: str
    """Node."""
    verb: Literal['drain']


class ActionFinishDeleted(Data, of='Action'):
    """Write the cluster off as deleted. Irreversible."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    cluster: str
    """Cluster or gateway."""
    forced: bool
    """By a force delete."""
    orphans: list[str]
    """Machines left behind."""
    verb: Literal['finish_deleted']


class ActionMoveEtcdLeader(Data, of='Action'):
    """Move etcd's leadership."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    from_: str
    """From this node."""
    to: str
    """To this node."""
    verb: Literal['move_etcd_leader']


class ActionNotify(Data, of='Action'):
    """Tell people."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    args: dict[str, Any]
    """About what."""
    code: str
    """What."""
    verb: Literal['notify']


class ActionPowerCycle(Data, of='Action'):
    """Power-cycle the node's machine. Irreversible."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node."""
    verb: Literal['power_cycle']


class ActionPowerOn(Data, of='Action'):
    """Power the node's machine on."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    node: str
    """Node."""
    verb: Literal['power_on']


class ActionRecord(Data, of='Action'):
    """Write a fact down where it survives."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    cluster: str
    """Cluster."""
    field: RecordField
    """Fact."""
    node: str | None = None
    """Node, for `joined_ms`."""
    value: int
    """Moment."""
    verb: Literal['record']


class ActionRelease(Data, of='Action'):
    """Release a machine in MAAS, never with `force`. Irreversible."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    erase: Erase
    """How its disks are erased."""
    system_id: str
    """Machine."""
    verb: Literal['release']


class ActionRemoveEtcdMember(Data, of='Action'):
    """Remove a member from etcd. Irreversible."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    kind: MemberKind
    """What it is."""
    member_id: str
    """Member."""
    verb: Literal['remove_etcd_member']


class ActionUnknown(Data, of='Action'):
    """A verb of another version, among the pending actions: waited for."""

    attempt: int
    """How many times it was tried, for people."""
    guard: Guard | None = None
    """When it may be done; absent: always."""
    id: str
    """`"{cluster}/{pool}/{node}/{verb}"`."""
    verb: Literal['unknown']


class Admission(Data):
    """An accepted request."""

    desired: Desired
    """What is wanted now."""
    warnings: list[Finding]
    """What should be known."""


class Agreement(Data):
    """What an operation may take, and what may be lost by it: a preview writes it, and `agreed` holds an operation to it."""

    chosen: dict[str, int]
    """Where Palette or Cluster API chooses the nodes that go: how many of which pool."""
    document: str
    """What only documents and options have that want the same."""
    id: str
    """What only an equal agreement has; it stands on machines that are taken under it."""
    lost: list[Lost]
    """What may be lost. Servers that are serviced are named here, too: they are switched off for a while."""
    name: str
    """The name of the cluster, the gateway or the pools."""
    place: Place
    """Where they are."""
    purpose: Purpose
    """What is done."""
    taken: dict[str, int]
    """How many machines may be taken for which pool, whichever these are."""
    uid: str | None = None
    """Of a cluster or a gateway that exists: its id."""
    unfinished: list[Lost]
    """Machines that were taken before and do not serve yet: they may be installed or given back."""
    version: int
    """Version of this shape: 1."""


class Alternative(Data):
    """The same request done otherwise."""

    change: Change
    """What is changed."""
    duration_p50_s: int
    """How long, at the medians."""
    feasible: bool
    """Whether it comes to its end."""
    min_available: dict[str, int]
    """Fewest nodes available at any time, by `"cluster/pool"`."""
    peak_machines: dict[str, int]
    """Most machines held at once, by `"cluster/pool"`."""


class AppliedCluster(Data):
    """A cluster that is as described."""

    changes: list[ClusterChange]
    """What was changed of a cluster that was there; nothing if it was as described."""
    duration_s: int
    """How long it took, seconds on the driver's clock."""
    is_new: bool
    """Whether this operation created it."""
    look: Look
    """The cluster as it was seen last."""
    name: str
    """The cluster's name."""
    uid: str
    """Its uid in Palette."""
    warnings: list[Problem] = default([])
    """What was to be known before; see `warnings`."""


class AppliedPools(Data):
    """Pools that are as described."""

    duration_s: int
    """How long it took, seconds on the driver's clock."""
    look: Look
    """The machines."""
    name: str
    """Whose the machines are."""
    warnings: list[Problem]
    """Machines that stay as they were because they are locked or in maintenance."""


class BackupPolicy(Data):
    """Backups of the cluster's objects and volumes."""

    include_all_disks: bool = False
    """Back up persistent volumes too."""
    include_cluster_resources: IncludeClusterResources = 'auto'
    """Whether objects outside of namespaces are included."""
    location: str
    """Name of the backup location in Palette."""
    namespaces: list[str] = default([])
    """Namespaces to back up; empty: all."""
    prefix: str | None = None
    """What the names of backups begin with."""
    schedule: Schedule
    """When a backup is made."""
    ttl_hours: int
    """How long a backup is kept, in hours."""


class CapacityReport(Data):
    """Whether a cluster finds its machines, pool by pool."""

    enough: bool
    """Every pool gets all it needs."""
    pools: list[PoolCapacity]
    """The control plane first, then the workers as they are listed."""


class Check(Data):
    """One row of the preflight."""

    name: CheckName
    """What was looked at."""
    outcome: CheckOutcome
    """How it ended."""
    problems: list[Problem] = default([])
    """What is to be said about it."""
    summary: str
    """What was found, in a few words."""


class Choice(Data):
    """Something to choose."""

    detail: str = ''
    """What is known of it, such as `5 machines fit`."""
    value: Any
    """What to answer."""


class CloudAccount(Data):
    """The cloud account through which Palette reaches MAAS. MAAS's address and key are never written here."""

    gateway: str
    """Name of the private cloud gateway behind which MAAS is reached."""
    name: str
    """Name of the account; it is created if there is none."""


class ClusterChangeNewPool(Data, of='ClusterChange'):
    """A node pool that the cluster does not have yet."""

    kind: Literal['new_pool']
    pool: str
    """Its name."""
    size: int
    """Its number of nodes."""


class ClusterChangePool(Data, of='ClusterChange'):
    """A node pool."""

    fields: list[str]
    """What differs."""
    kind: Literal['pool']
    pool: str
    """Its name."""
    replaces_nodes: bool
    """Whether nodes are made from what differs: then those of this pool are replaced."""


class ClusterChangeProfile(Data, of='ClusterChange'):
    """Another cluster profile, another version of it, or other pack values."""

    from_: str
    """The profile that is attached, by name and version."""
    kind: Literal['profile']
    packs: list[str]
    """The packs that differ, by name and version or as `values of …`."""
    replaces_nodes: bool
    """Whether nodes are made from what differs: then they are replaced. Pools that skip updates keep theirs."""
    to: str
    """The profile that is wanted, by name and version."""


class ClusterChangeRemovedPool(Data, of='ClusterChange'):
    """A node pool that the document no longer has. It goes when all that is new runs."""

    kind: Literal['removed_pool']
    pool: str
    """Its name."""
    size: int
    """Its number of nodes."""


class ClusterChangeSettings(Data, of='ClusterChange'):
    """Something that holds for the whole cluster: tags, SSH keys, a schedule."""

    fields: list[str]
    """What differs."""
    kind: Literal['settings']
    replaces_nodes: bool
    """Whether nodes are made from what differs: then all of them are replaced."""


class ClusterDocument(Data):
    """A cluster as a user describes it.

    Only data: what MAAS and Palette have to know about the cluster. `examples/cluster.yaml` explains every field.
    """

    addons: list[str] = default([])
    """Kubernetes manifests that the new cluster gets, its network plugin above all: files beside the document, or the text itself if it has
    several lines. For Cluster API; with Palette the cluster profile has them.
    """
    cloud_account: CloudAccount | None = None
    """The cloud account that Palette uses to reach MAAS. Needed when Palette carries the cluster out."""
    cluster_profile: ClusterProfile | None = None
    """The cluster profile and what is changed in its packs. Needed when Palette carries the cluster out."""
    control_plane: ControlPlaneDocument
    """The control-plane pool."""
    description: str | None = None
    """What the cluster is for."""
    domain: str
    """DNS domain of the machines in MAAS. It cannot change later."""
    features: Features = default({})
    """Management features."""
    image: str | None = None
    """Image as MAAS names it (`ubuntu/jammy`, `custom/golden`). When Palette carries the cluster out, the profile's OS pack decides. Cluster API
    needs an image with Kubernetes.
    """
    kubernetes_version: Version | None = None
    """Kubernetes version of the nodes, as in the profile: lets version rules be checked before anything is sent."""
    managed_by: ManagedBy = 'palette'
    """Who carries the cluster out: `palette` (default) or `cluster_api` with its provider for MAAS. `engine` is for plans only: nothing here carries that out."""
    max_lost: Pct | None = None
    """`apply` does not begin if more machines in use would be lost: so many, or a share of those that there are, rounded down."""
    name: str
    """Name of the cluster: lower-case letters, digits and dashes, at most 63."""
    network: NetworkDocument = default({})
    """Address ranges."""
    ntp_servers: list[str] = default([])
    """NTP servers instead of the image's own."""
    schema_version: int = 1
    """Version of this shape: 1, also if it is left out."""
    ssh_keys: list[str] = default([])
    """Public SSH keys that may log in to the nodes."""
    tags: list[str] = default([])
    """Tags of the cluster in Palette: `key:value`, or a bare word."""
    update_order: list[str] = default([])
    """Names of worker pools in the order in which their outdated nodes are replaced: each after the one before it is done, pools that are not
    named last. Absent: Palette chooses, and the engine goes by their names.
    """
    vm_hosts: bool = False
    """Whether MAAS makes VM hosts of the cluster's servers, on which other clusters have virtual machines (`on_vm_hosts`). Its network plugin has to
    leave the servers' own network alone: Cilium does, Calico does not.
    """
    workers: list[WorkerPoolDocument] = default([])
    """The worker pools."""


class ClusterMemory(Data):
    """Of a cluster or gateway."""

    doubted_since_ms: int | None = None
    """Since when an observation lacks so much that it is not believed."""
    ghosts: dict[str, int] = default({})
    """Members that belong to no node, by member id: since when."""
    mass_failure: MassFailure | None = None
    """A running mass-failure stop."""
    terminating_since_ms: int | None = None
    """Since when it is Deleting or Aborting: starts the force-delete clock."""


class ClusterObs(TypedDict):
    """The record of a cluster or gateway."""

    abort_started_ms: NotRequired[int | None]
    """When its abort began."""
    deletion_started_ms: NotRequired[int | None]
    """When its deletion began."""
    initialized: NotRequired[bool]
    """The init node's API server has answered once; never taken back."""
    message: NotRequired[str | None]
    """Palette's message."""
    orphans: NotRequired[list[str]]
    """Machines left behind by a force delete, this cluster's or that of an earlier one of its name."""
    provisioned_ms: NotRequired[int | None]
    """When all pools were first complete."""
    rebuilding: NotRequired[str | None]
    """What its storage has to finish before another node may go, such as `ceph: 12 placement groups degraded`."""
    requested_ms: NotRequired[int | None]
    """The request whose cluster this is the record of: a name may be used again."""
    state: NotRequired[str | None]
    """Palette's state; for an engine-managed cluster only `deleted`."""
    update_started_ms: NotRequired[int | None]
    """When the running update began."""


class ClusterPreview(Data):
    """What `apply` would do."""

    agreement: Agreement | None = None
    """What may be taken and lost, to agree to; absent if it cannot be carried out."""
    blockers: list[Problem] = default([])
    """Why it cannot be carried out."""
    changes: list[ClusterChange]
    """What differs between the cluster and the document; nothing for a new one."""
    feasible: bool
    """Whether it can be carried out: nothing is in `blockers`."""
    in_use: int
    """How many machines are in use now."""
    is_new: bool
    """Whether the cluster is created."""
    name: str
    """The cluster's name."""
    needs_approval: bool
    """Whether `apply` needs an approval of yours, since it replaces nodes: see `approve_repave`."""
    plan: Plan
    """Step by step, with its risks; empty if it cannot be carried out as a whole."""
    project: str | None = None
    """The project of Palette in which the cluster is, or is to be; empty outside all projects. Absent if Palette does not tell, and where there are none."""
    replaces: list[str]
    """The host names of the nodes that are replaced."""
    unfinished: Unfinished | None = None
    """What was begun before and is not done yet: `apply` waits for it. Absent if the cluster is at rest."""
    warnings: list[Problem] = default([])
    """What should be known before."""
    without_workers_s: int
    """The longest time without a ready worker, seconds; 0 if one is ready all the time, and for a new cluster."""


class ClusterProfile(Data):
    """A cluster profile of Palette, by name or by uid."""

    name: str | None = None
    """Name of the profile; either this or `uid`."""
    packs: list[PackOverride] = default([])
    """Pack overrides: values that replace those of the profile."""
    uid: str | None = None
    """Uid of the profile; either this or `name`."""
    variables: dict[str, str] = default({})
    """Values of the profile's variables."""
    version: str | None = None
    """Version of the profile, with `name`; absent: the latest."""


class ClusterSpec(TypedDict):
    """A cluster."""

    abort_requested_ms: NotRequired[int | None]
    """When its abort was asked for."""
    allow_large_control_plane: NotRequired[bool]
    """Lets a Palette-managed control plane have 7 nodes."""
    confirmed_off: NotRequired[list[str]]
    """Nodes of which somebody has confirmed that they are off."""
    control_plane: NotRequired[PoolSpec | None]
    """Its control plane; absent: machines only."""
    delete_requested_ms: NotRequired[int | None]
    """When its deletion was asked for."""
    etcd: NotRequired[Etcd]
    """How its etcd is run."""
    force_delete: NotRequired[ForceDelete | None]
    """An accepted force delete."""
    id: str
    """Its name, unique among clusters and gateways."""
    managed_by: NotRequired[ManagedBy]
    """Who carries it out: the engine's host, or Palette or Cluster API (then the engine validates, admits, previews and watches)."""
    network: NotRequired[NetSpec]
    """Where its addresses come from."""
    paused: NotRequired[bool]
    """Nothing voluntary happens while true."""
    pcg_id: NotRequired[str | None]
    """The gateway through which it is created and deleted; absent: gateway rules do not apply."""
    priority: NotRequired[int]
    """0 (first) to 9 when machines are short."""
    repave: NotRequired[Repave]
    """Whether a change that replaces nodes is approved."""
    requested_ms: int
    """When it was asked for: orders the queue."""
    resumed_ms: NotRequired[int | None]
    """When it was last resumed: ends a freeze or a mass-failure stop that began earlier."""
    reuses_name: NotRequired[bool]
    """An earlier cluster bore its name: what is recorded of that one says nothing of this."""
    update_order: NotRequired[list[str]]
    """Worker pools whose outdated nodes are replaced in this order, and those of all others afterwards. Absent: by their names."""
    workers: NotRequired[list[PoolSpec]]
    """Its worker pools."""


class Comparison(Data):
    """A plan's figures beside those that were seen."""

    differences: list[Difference]
    """Where they differ."""
    observed: Figures
    """As seen."""
    planned: Figures
    """By the plan, at the medians."""


class Condition(Data):
    """What holds of a cluster beside its state."""

    args: dict[str, Any]
    """Its values."""
    code: ConditionCode
    """Which."""


class ConditionSeen(Data):
    """A provisioning condition."""

    message: str
    """A sentence."""
    name: str
    """Type."""
    reason: str
    """One word."""
    status: str
    """`True`, `False` or `Unknown`."""


class ControlPlaneDocument(Data):
    """The control-plane pool."""

    allow_large_control_plane: bool = False
    """Lets Palette run a control plane of 7 nodes."""
    allow_workloads: bool = False
    """Allow workers on the control plane: its nodes also run workloads."""
    drain_deadline_s: int = 900
    """How long draining a node may take, in seconds."""
    erase: Erase = 'none'
    """How MAAS erases the disks of a released machine."""
    in_memory: bool = False
    """Whether the nodes run from memory: nothing is written to their disks. Through Cluster API only; needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1."""
    labels: dict[str, str] = default({})
    """Labels of the nodes."""
    machines: MachineRequirements
    """Which machines it takes."""
    max_unhealthy: Pct = '40%'
    """No lost node is replaced while more than this many are lost; with 0 none ever is."""
    name: str = 'control-plane'
    """Name of the pool; its nodes are called `{name}-1`, `{name}-2`, …"""
    on_drain_deadline: OnDrainDeadline = 'wait'
    """What happens then."""
    on_no_spare: OnNoSpare = 'wait'
    """What Expand First does when no spare machine fits."""
    on_vm_hosts: bool = False
    """Whether the nodes are virtual machines, which MAAS makes on its VM hosts: as large as `machines` says, with a disk of 60 GB if that says none.
    Resource pool, zones and tags are those of the hosts.
    """
    rolling_update: Strategy = 'expand_first'
    """How outdated nodes are replaced: `expand_first` or, with at least 3 nodes, `contract_first`."""
    size: int
    """Number of nodes: 1, 3, 5 or 7."""
    taints: list[Taint] = default([])
    """Taints of the nodes."""


class CreatedCluster(Data):
    """A cluster that was created."""

    created: Created
    """What exists now because of this."""
    duration_s: int
    """How long it took until it was running and healthy, seconds on the driver's clock."""
    look: Look
    """The cluster as it was seen last."""
    name: str
    """Its name."""
    uid: str
    """Its uid in Palette."""


class Decision(Data):
    """The engine's answer."""

    actions: list[Action]
    """What to do now, in this order."""
    diagnostics: list[Diagnostic]
    """Oddities of the input."""
    explain: list[Explain]
    """Why, and why not, for everything that is not as desired."""
    memory: Memory
    """What to hand in next time."""
    next_wakeup_ms: int | None = None
    """When to ask again at the latest; absent: when something is observed to change."""
    status: FleetStatus
    """Where everything stands."""


class DeletedCluster(Data):
    """A cluster that is gone."""

    dns_names: list[Leftover] = default([])
    """The names of its API server in MAAS's DNS, which Palette never removes. They are in nobody's way."""
    duration_s: int
    """How long it took until everything was given back, seconds on the driver's clock."""
    leftovers: list[Leftover]
    """What is left over and has to be removed by hand; empty when all is well."""
    machines: list[MachineSeen]
    """The machines that it had, as MAAS shows them now."""
    name: str
    """Its name."""
    objects: list[Leftover] = default([])
    """What was applied for it in a management cluster of Cluster API and stays there. It is in nobody's way."""
    uid: str | None = None
    """The uid that it had in Palette; absent if it was gone already."""


class DeletionPreview(Data):
    """What deleting something would do."""

    agreement: Agreement | None = None
    """What is lost, to agree to; absent if it cannot be deleted."""
    blockers: list[Problem]
    """Why it cannot be deleted now."""
    machines: list[str]
    """The host names of the machines that MAAS gets back."""
    name: str
    """Its name."""


class Desired(TypedDict):
    """What is wanted of a whole fleet. `admit` is the only thing that should write it."""

    clusters: NotRequired[list[ClusterSpec]]
    """Clusters."""
    maintenance: NotRequired[list[MachineSet]]
    """Machines that somebody works on: their nodes are emptied and left alone until it is over."""
    pcgs: NotRequired[list[PcgSpec]]
    """Private cloud gateways."""
    schema_version: NotRequired[int]
    """The shape's version: 1."""


class Diagnostic(Data):
    """An oddity of the input."""

    args: dict[str, Any]
    """Its values."""
    code: DiagnosticCode
    """Which."""


class Difference(Data):
    """One figure that is not as planned."""

    figure: Figure
    """Which."""
    observed: int
    """As seen."""
    planned: int
    """By the plan."""
    subject: str = ''
    """Of what: `"cluster/pool"`, or empty for the whole operation."""


class Drain(TypedDict):
    """A node's drain."""

    blocker: NotRequired[str | None]
    """What blocks it: `pdb namespace/name`."""
    by: NotRequired[DrainBy]
    """Who drains it."""
    pods: NotRequired[list[str]]
    """Which they are: `namespace/name`."""
    pods_left: NotRequired[int]
    """Pods still to be evicted."""
    started_ms: NotRequired[int | None]
    """When it began."""
    state: NotRequired[DrainState]
    """How far it is."""


class EraseRate(TypedDict):
    """How long a full erase takes, from the disks' sizes."""

    deadline_min_s: int
    """The deadline is p90, and at least this."""
    p50_mb_s: int
    """MB/s in half of all cases."""
    p90_mb_s: int
    """MB/s reached in nine of ten cases."""


class EtcdMember(TypedDict):
    """A member of etcd."""

    healthy: NotRequired[Tri]
    """Whether it answers and is in step."""
    leader: NotRequired[bool]
    """Whether it leads."""
    learner: NotRequired[bool]
    """Not a voter yet."""
    member_id: str
    """Its id."""
    name: NotRequired[str]
    """Its name; empty: not started."""
    node: NotRequired[str | None]
    """The node it runs on."""
    peer_ips: NotRequired[list[str]]
    """Its peers' addresses."""


class EtcdView(TypedDict):
    """What etcd said of itself."""

    as_of_ms: int
    """When."""
    members: NotRequired[list[EtcdMember]]
    """Its members."""
    reachable: NotRequired[bool]
    """Whether it answered."""


class EventApplyManifest(Data, of='Event'):
    """A gateway registers when this file is applied (`kubectl apply -f`) to a cluster that reaches Palette. It holds secrets."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    file: str
    """The file."""
    kind: Literal['apply_manifest']


class EventCondition(Data, of='Event'):
    """A provisioning condition of the cluster changed. A condition that failed may heal: it does not end the operation."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    condition: str
    """Its type, such as `ControlPlaneNodeAdditionDone`."""
    kind: Literal['condition']
    message: str = ''
    """A sentence."""
    reason: str = ''
    """One word."""
    status: str
    """`True`, `False` or `Unknown`."""


class EventCreated(Data, of='Event'):
    """Something exists now that the driver asked for."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['created']
    resource: Resource
    """What."""


class EventDifference(Data, of='Event'):
    """Something went otherwise than planned."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    difference: Difference
    """What."""
    kind: Literal['difference']


class EventLookFailed(Data, of='Event'):
    """A look at the servers failed and is repeated."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    code: str
    """The stable code of the error."""
    kind: Literal['look_failed']
    message: str
    """The error."""


class EventMachine(Data, of='Event'):
    """A machine of the cluster changed its status in MAAS."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    from_: str | None = None
    """The status before, absent when it is seen first."""
    hostname: str
    """Host name."""
    kind: Literal['machine']
    reason: str | None = None
    """Why it failed, if it did: MAAS's words, and the scripts that failed with their last lines."""
    system_id: str
    """MAAS's id."""
    to: str
    """The status now, as MAAS labels it."""


class EventNode(Data, of='Event'):
    """A node appeared or changed."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['node']
    node: str
    """Its name."""
    pool: str
    """Its pool."""
    ready: bool
    """Whether it is ready."""
    state: str
    """Palette's word for its state; `Gone` once Palette no longer lists it."""
    zone: str | None = None
    """Its MAAS zone."""


class EventPaletteEvent(Data, of='Event'):
    """Palette recorded an event."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['palette_event']
    message: str
    """A sentence."""
    reason: str = ''
    """One word."""
    severity: str = ''
    """Its severity, a free string."""


class EventProgress(Data, of='Event'):
    """How far the operation is."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    done: int
    """Nodes (when deleting: machines) that are as they should be."""
    kind: Literal['progress']
    percent: int
    """0 to 100; it never goes back within one operation."""
    total: int
    """Nodes or machines in all."""


class EventRemoved(Data, of='Event'):
    """Something that the driver had asked for is gone again."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['removed']
    resource: Resource
    """What."""


class EventRepavePending(Data, of='Event'):
    """Palette waits for somebody to approve that nodes are replaced."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['repave_pending']
    reasons: list[str] = default([])
    """Palette's reasons."""


class EventReused(Data, of='Event'):
    """Something existed already and is used."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['reused']
    resource: Resource
    """What."""


class EventState(Data, of='Event'):
    """The cluster's state or health changed."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    health: str | None = None
    """Palette's word for the health, such as `Healthy`; absent while Palette does not say."""
    kind: Literal['state']
    state: str
    """Palette's word for the state, such as `Provisioning`."""


class EventStep(Data, of='Event'):
    """The driver begins something."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['step']
    message: str
    """What it does now, as one sentence."""


class EventWarning(Data, of='Event'):
    """Something that should be known and does not end the operation."""

    at_ms: int
    """When, on the driver's clock: milliseconds since the epoch. In a simulation this is simulated time."""
    left_s: int | None = None
    """About how long the operation still takes, seconds; absent where nobody knows."""
    kind: Literal['warning']
    problem: Problem
    """What."""


class Exclusion(TypedDict):
    """Why a machine is not to be taken, and for how long."""

    until_ms: int
    """When it ends."""
    why: str
    """Why, as a sentence goes on: `an operator has removed it`."""


class Explain(Data):
    """Why something was done, or not."""

    facts: dict[str, Any]
    """What the rule looked at."""
    message: str
    """Rule and facts in a sentence."""
    rule: str
    """Where `docs/engine.md` explains the rule: `CP-12`, `W-e`, `3.5.2b`."""
    rule_name: str
    """What the rule does: `replace-outdated-workers`."""
    subject: str
    """`"c1"`, `"c1/cp"` or `"c1/cp/cp-1"`."""
    unblocks_when: list[Unblock]
    """What would change the verdict."""
    verdict: Verdict
    """What became of it."""


class Features(Data):
    """Management features of a cluster. Each is off when it is left out."""

    backup_policy: BackupPolicy | None = None
    """Backups."""
    machine_management: OsPatching | None = None
    """Machine management: patching of the nodes' operating system."""
    scan_policy: ScanPolicy | None = None
    """Compliance and security scans."""


class Figures(Data):
    """The figures of an operation: those that a plan promises and that can be seen from outside."""

    duration_s: int
    """How long it takes, seconds."""
    min_available: dict[str, int]
    """Fewest nodes available at any time, by `"cluster/pool"`."""
    new_nodes: dict[str, int]
    """New nodes, by `"cluster/pool"`."""
    peak_machines: dict[str, int]
    """Most machines held at once, by `"cluster/pool"`."""


class Finding(Data):
    """One thing to say about a document or a plan."""

    args: dict[str, Any]
    """The values in the message."""
    code: Code
    """Code."""
    hint: str
    """What to do."""
    message: str
    """What is the matter."""
    path: str
    """Where: a JSON pointer, empty for the whole."""
    severity: Severity
    """Error or warning."""


class FleetStatus(Data):
    """Where everything stands."""

    clusters: dict[str, Status]
    """Clusters."""
    pcgs: dict[str, Status]
    """Gateways."""


class ForceDelete(TypedDict):
    """An accepted force delete."""

    actor_role: Role
    """Who asked."""
    reason: NotRequired[str]
    """Why."""
    requested_ms: int
    """When it was accepted."""


class GatewayDocument(Data):
    """A private cloud gateway as a user describes it: the nodes through which Palette creates and deletes clusters behind a firewall."""

    description: str | None = None
    """What the gateway is for."""
    domain: str
    """DNS domain of the machines in MAAS."""
    image_registry: ImageRegistry | None = None
    """A registry of one's own for the images of the installation; absent: Palette's."""
    kubernetes_version: Version | None = None
    """Kubernetes version of the nodes."""
    maas: MaasAccess | None = None
    """How the gateway reaches MAAS."""
    machine_management: OsPatching | None = None
    """Patching of the nodes' operating system."""
    machines: MachineRequirements
    """Which machines it takes."""
    managed_by: ManagedBy = 'palette'
    """Who carries the gateway out: `palette` (default). `engine` is for plans only: nothing here carries that out."""
    name: str
    """Name of the gateway: lower-case letters, digits and dashes, at most 63. Clusters and gateways share one set of names."""
    network: NetworkDocument = default({})
    """Address ranges."""
    node_affinity: bool = False
    """Whether all of Palette's own pods are kept on control-plane nodes."""
    ntp_servers: list[str] = default([])
    """NTP servers instead of the image's own."""
    on_no_spare: OnNoSpare = 'wait'
    """What an upgrade does when no spare machine fits."""
    palette: PaletteAccess | None = None
    """How the installation reaches Palette."""
    proxy: Proxy | None = None
    """Proxy of the gateway and of every cluster behind it."""
    schema_version: int = 1
    """Version of this shape: 1, also if it is left out."""
    size: int
    """Number of nodes: 1 or 3. It can grow from 1 to 3, never shrink."""
    ssh_keys: list[str] = default([])
    """Public SSH keys that may log in to the nodes."""
    ubuntu_pro_token: SecretSource | None = None
    """Where the token of Ubuntu Pro is read from, for nodes that are attached to it."""


class GatewayQuestion(Data):
    """A question of the guide."""

    before: str | None = None
    """The question before, by its place: taking its answer out goes back to it."""
    choices: list[Choice] = default([])
    """What there is to choose from."""
    explanation: str
    """What the answer decides."""
    kind: AnswerKind
    """What an answer looks like."""
    path: str
    """The place in the document that the answer fills, and its name among the answers."""
    problems: list[Problem] = default([])
    """What is wrong with the answer that was given."""
    proposal: Any | None = None
    """What to take if nothing else is said; `null`: nothing."""
    text: str
    """The question, in a few words."""


class GatewayStepAsk(Data, of='GatewayStep'):
    """This has to be answered."""

    ask: GatewayQuestion


class GatewayStepDone(Data, of='GatewayStep'):
    """All is said."""

    done: GatewayDocument


class Guard(Data):
    """When an action may be carried out: every field that is present must hold, judged by the host on what it sees at that moment. If one does
    not, the action is dropped and reported as `GuardFailed`.
    """

    field_absent: bool = False
    """The recorded field is absent (or, for `update_started_ms`, older)."""
    healthy_now: int | None = None
    """At least this many voters are healthy."""
    healthy_voter: str | None = None
    """This node's member is a healthy voter."""
    healthy_without: int | None = None
    """At least this many voters other than the target are healthy."""
    leads: str | None = None
    """This node's member leads."""
    locked: bool | None = None
    """The machine is (not) locked."""
    machine_left: bool = False
    """Nothing of the node runs any more: its machine is off, somebody else's, or free, or a person has confirmed it."""
    member_unhealthy: bool = False
    """The node's member is known to be unhealthy."""
    members: list[str] | None = None
    """The members are exactly these."""
    no_learner: bool = False
    """There is no learner."""
    no_machine_left: bool = False
    """No machine of the cluster is left."""
    node_not_ready: bool = False
    """The node is not ready."""
    owner: OwnerRule | None = None
    """The machine's owner."""
    power: Power | None = None
    """The machine's power."""
    status: MachineStatus | None = None
    """The machine has this status."""
    target_is_learner: bool = False
    """The target is a learner."""
    terminating_or_not_member: bool = False
    """The cluster is Deleting or Aborting, or the machine's node is no member of its etcd."""
    uninitialised: bool = False
    """The control plane is not initialized and none of its nodes has joined."""
    view_max_age_s: int | None = None
    """The etcd view is at most this old, seconds."""


class Holder(Data):
    """Who holds a machine, as MAAS tells it. Two clusters may use one MAAS user, and not everybody annotates: each part may be missing, and only
    two that contradict each other say that a machine has changed hands.
    """

    annotations: dict[str, str] = default({})
    """Those workload annotations that name the cluster."""
    owner: str | None = None
    """The MAAS user."""


class ImageRegistry(Data):
    """A registry of one's own that has the images of Palette's installation."""

    base_path: str | None = None
    """The path under which the images lie."""
    ca_certificate: str | None = None
    """File with the certificate of the authority that signed the registry's."""
    insecure: bool = False
    """Whether the registry's certificate is not checked."""
    mirrors: str | None = None
    """File that names the mirrors of other registries."""
    name: str
    """Its name."""
    password: SecretSource | None = None
    """Where the user's password is read from."""
    url: str
    """Its address, such as `https://registry.example.com`."""
    user: str | None = None
    """The user."""


class InstalledGateway(Data):
    """A gateway that was installed."""

    account_uid: str
    """The cloud account that came with it."""
    changes: list[ClusterChange] = default([])
    """What was changed of a gateway that had been installed before."""
    cluster_uid: str
    """The cluster that it runs on."""
    created: Created
    """What exists now because of this."""
    duration_s: int
    """How long it took, seconds on the driver's clock."""
    name: str
    """Its name."""
    uid: str
    """Its uid in Palette."""


class KubernetesWorkers(Data):
    """A Kubernetes cluster whose workers machines are."""

    context: str | None = None
    """Its context; absent: the current one."""
    kubeconfig: str
    """A kubeconfig beside the document, with a token or a certificate."""


class Leftover(Data):
    """Something that should be gone and is not."""

    detail: str
    """Why it counts as left over."""
    resource: Resource
    """What."""


class Limits(TypedDict):
    """Largest fleet accepted."""

    clusters: NotRequired[int]
    """Clusters."""
    machines: NotRequired[int]
    """Machines."""
    nodes: NotRequired[int]
    """Nodes."""


class Look(Data):
    """A cluster as Palette and MAAS show it at one moment."""

    abort_started_ms: int | None = None
    """When its abort began, as Palette says."""
    at_ms: int
    """When, on the driver's clock."""
    conditions: list[ConditionSeen]
    """Provisioning conditions."""
    deletion_started_ms: int | None = None
    """When its deletion began, as Palette says."""
    health: str | None = None
    """Palette's word for the health."""
    machines: list[MachineSeen]
    """The machines in MAAS that are, or during this operation were, its nodes."""
    nodes: list[NodeSeen]
    """Its nodes as Palette lists them."""
    repave_pending: bool
    """Whether replacing nodes waits for approval."""
    state: str | None = None
    """Palette's word for the state; absent while Palette does not say, `Deleted` also for a cluster that is not there any more."""


class Lost(Data):
    """Something in use that may be lost: given back, installed anew or deleted."""

    installation: int | None = None
    """Of a machine of pools: which installation runs on it, as MAAS counts them."""
    kind: ResourceKind
    """What kind of thing."""
    name: str
    """The name a user knows it by."""
    pool: str | None = None
    """Of a machine: its pool."""
    taken_ms: int | None = None
    """Of a machine of pools: when it was taken. MAAS keeps the id of a machine that changes hands."""
    uid: str
    """Its id: of a machine of pools that of MAAS, else that of Palette or Kubernetes."""


class MaasAccess(Data):
    """How the gateway reaches MAAS. The cloud account that is made for it has these values, too."""

    api_key: SecretSource
    """Where the API key (`consumer:key:secret`) is read from."""
    preferred_subnets: list[str] = default([])
    """Subnets whose addresses the API server's DNS name prefers, in this order."""
    share_with_projects: bool = False
    """Whether every project may use the cloud account that is made for the gateway."""
    url: str
    """MAAS's own address as the gateway sees it, such as `http://10.11.12.13:5240/MAAS`."""


class Machine(TypedDict):
    """A MAAS machine."""

    arch: NotRequired[str]
    """Architecture, as MAAS writes it (`amd64/generic`)."""
    cpu: NotRequired[int]
    """CPU cores."""
    disk_gb: NotRequired[list[int]]
    """Disks, the boot disk first."""
    excluded: NotRequired[Exclusion | None]
    """Why nobody may take it for some time, though it is free or will be. The engine remembers it."""
    hostname: NotRequired[str]
    """Host name."""
    locked: NotRequired[bool]
    """Locked in MAAS: never touched."""
    mem_mib: NotRequired[int]
    """Memory."""
    owner: NotRequired[Owner | None]
    """Whose it is, as our hosts wrote it into agent name and annotations; never MAAS's owner name."""
    power: NotRequired[Power]
    """Power."""
    reservation: NotRequired[str | None]
    """What it is reserved for: only pools with the same reservation take it."""
    resource_pool: NotRequired[str]
    """Resource pool."""
    status: MachineStatus
    """MAAS's status."""
    status_since_ms: NotRequired[int | None]
    """Since when, if the host knows (MAAS does not say)."""
    system_id: str
    """MAAS's id."""
    tags: NotRequired[list[str]]
    """Tags."""
    zone: NotRequired[str]
    """Zone."""


class MachineConditions(Data):
    """What a machine must be like; every condition can be left out."""

    arch: str | None = None
    """Architecture as MAAS writes it, such as `amd64/generic`; absent: any."""
    availability_zones: list[str] = default([])
    """MAAS zones; empty: any. Machines are spread over them."""
    min_cpu: int = 0
    """Least number of CPU cores."""
    min_disk_gb: int = 0
    """Least size of the boot disk in GB (10⁹ bytes)."""
    min_memory_mib: int = 0
    """Least memory in MiB."""
    resource_pool: str = 'default'
    """MAAS resource pool; absent: MAAS's own, `default`. The empty text lets machines of all pools through."""
    tags: list[str] = default([])
    """MAAS tags that a machine must have, all of them."""


class MachineMemory(Data):
    """Of a machine."""

    excluded: str | None = None
    """Why its host excludes it until then; absent: it has failed."""
    failures: list[int] = default([])
    """When it failed: the last 8."""
    orphan_since_ms: int | None = None
    """Since when it is ours without a node."""
    quarantined_until_ms: int | None = None
    """Not to be allocated before."""
    returning_since_ms: int | None = None
    """Since when it is on its way back."""
    stuck: bool = False
    """It did not come back in time."""
    tried_ms: int | None = None
    """When a release was last tried."""
    tries: int = 0
    """Releases tried."""


class MachinePool(Data):
    """A pool of machines."""

    drain_deadline_s: int = 900
    """With `kubernetes`: seconds that the pods of a node get to leave it."""
    erase: Erase = 'none'
    """How MAAS erases the disks of a released machine."""
    image: str
    """The image, such as `ubuntu/noble`. Machines with another one are replaced."""
    in_memory: bool = False
    """Whether machines run the image from memory: nothing of it is written to their disks. Needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1."""
    keep_disks: list[str] = default([])
    """Disks whose content survives when the machine is installed anew, by the names that MAAS shows when the pool first takes the machine. Needs `same_machine`."""
    machines: MachineConditions = default({'resource_pool': 'default'})
    """Which machines it takes."""
    max_parallel: int = 1
    """How many machines are replaced at a time."""
    max_size: int | None = None
    """Most machines of such a pool."""
    min_size: int | None = None
    """Fewest machines of a pool that can be scaled without its document. At least one: on it stands how many there are to be."""
    name: str
    """Name of the pool, unique in the document."""
    on_drain_deadline: OnDrainDeadline = 'wait'
    """What happens then: the machine waits, or its pods are deleted."""
    ready: ReadyCheck = default({'within_s': 900})
    """When a deployed machine counts as ready; absent: at once."""
    repair: Repair | None = None
    """What may be done with a machine in use that is silent, before it is replaced. Absent: nothing."""
    rolling_update: Strategy = 'expand_first'
    """How outdated machines are replaced: `expand_first`, `contract_first` or `custom` with `max_surge` and `max_unavailable`."""
    same_machine: bool = False
    """Whether a replaced machine is installed anew itself, instead of another one taking its place. Needs `contract_first`, and an administrator's key."""
    size: int
    """Number of machines. With `min_size` and `max_size` the pool begins with it, and `palette-maas pools scale` changes it from then on."""
    tests: list[str] = default([])
    """Names or tags of MAAS's testing scripts that a machine has to pass before it is installed. One that fails is marked as broken, and another one is taken."""
    user_data: str | None = None
    """What cloud-init gets: a file beside the document, or the text itself if it has several lines. Machines with another text are replaced."""


class MachineRequirements(Data):
    """Which MAAS machines a pool takes. A machine must satisfy all of it."""

    arch: Arch = 'amd64'
    """CPU architecture. Palette does not choose machines by it: use a tag or a resource pool."""
    availability_zones: list[str] = default([])
    """MAAS zones; empty: any. Nodes are spread over them."""
    min_cpu: int
    """Least number of CPU cores."""
    min_disk_gb: int = 0
    """Least size of the boot disk in GB (10⁹ bytes). Palette does not choose machines by it: use a tag or a resource pool."""
    min_memory_mib: int
    """Least memory in MiB."""
    resource_pool: str
    """MAAS resource pool; the empty text lets machines of all pools through."""
    spread_by: str | None = None
    """How the MAAS tags begin that name a finer place than a zone, such as `rack-`: the engine spreads nodes over these places, too."""
    tags: list[str] = default([])
    """MAAS tags that a machine must have, all of them. Palette before 4.9.14 asks MAAS for the last one only."""


class MachineSeen(Data):
    """A machine as MAAS lists it."""

    back: bool
    """Whether MAAS has it back: it can be taken again, or somebody else has taken it since."""
    hostname: str
    """Host name."""
    label: str
    """The status as MAAS labels it."""
    pool: str
    """Pool of the cluster that it serves or served."""
    since_ms: int
    """Since when this status is seen."""
    status: MachineStatus
    """The status."""
    system_id: str
    """MAAS's id."""


class MachineSetMachine(TypedDict):
    """The one of this system id."""

    machine: str


class MachineSetTag(TypedDict):
    """All that carry a tag."""

    tag: str


class MachineSetZone(TypedDict):
    """All of a zone."""

    zone: str


class Manifests(Data):
    """A cluster as manifests for Cluster API."""

    objects: list[Any]
    """The same objects as values."""
    warnings: list[Problem] = default([])
    """What of the document they cannot say: where it stands there, what is missing then, and the way round."""
    yaml: str
    """The text for `kubectl apply -f`, Argo or Flux."""


class MassFailure(Data):
    """A mass-failure stop."""

    as_of_ms: int = 0
    """The observation counted last."""
    clear_: int = 0
    """Observations running in which it was not so: it ends at 2."""
    since_ms: int
    """When it began."""


class Memory(Data):
    """What `decide` remembers."""

    clock_hwm_ms: int | None = None
    """The highest clock reading so far."""
    clusters: dict[str, ClusterMemory] = default({})
    """By cluster or gateway."""
    machines: dict[str, MachineMemory] = default({})
    """By system id."""
    nodes: dict[str, NodeMemory] = default({})
    """By `"cluster/node"`."""
    pools: dict[str, PoolMemory] = default({})
    """By `"cluster/pool"`."""
    v: int | None = None
    """The shape's version: 1."""


class NetSpec(TypedDict):
    """Where a cluster's addresses come from."""

    node_mask: NotRequired[int]
    """Prefix length of one node's share of `pod_cidr` (24; for IPv6 write 64)."""
    pod_cidr: NotRequired[str | None]
    """Pods."""
    routable_pods: NotRequired[bool]
    """Pods are reachable from outside: their ranges must not overlap across clusters."""
    service_cidr: NotRequired[str | None]
    """Services."""
    subnet: NotRequired[str | None]
    """Subnet of the nodes; absent: addresses are not counted."""
    vip: NotRequired[str | None]
    """Address of the control-plane endpoint."""


class NetworkDocument(Data):
    """Address ranges of a cluster. All may be left out; what is given must be disjoint."""

    machine_subnet: str | None = None
    """The MAAS subnet from which nodes get their addresses, by its range (`10.10.0.0/24`)."""
    node_mask: int | None = None
    """Prefix length of one node's part of `pod_cidr`; absent: 24, for IPv6 64."""
    pod_cidr: str | None = None
    """Range of the pods. It must not overlap the machines' or the services' range."""
    routable_pods: bool = False
    """Whether pods of several clusters share one routed network, so that their ranges must differ."""
    service_cidr: str | None = None
    """Range of the services, between /28 and /12."""
    vip: str | None = None
    """Virtual address of the API server, in the machine subnet; absent: MAAS gives one."""


class NetworkInput(TypedDict):
    """What `plan_network` reads."""

    desired: Desired
    """Clusters and gateways."""
    policy: NotRequired[Policy]
    """Rolling limits that set the peak."""
    subnets: NotRequired[list[Subnet]]
    """Subnets."""


class NetworkOwner(Data):
    """Addresses a cluster or gateway needs."""

    peak: int
    """At most, while rolling."""
    steady: int
    """When nothing is being replaced."""


class NetworkPlan(Data):
    """Addresses needed and had."""

    findings: list[Finding]
    """Overlaps, shortages, warnings."""
    owners: dict[str, NetworkOwner]
    """By cluster or gateway."""
    subnets: dict[str, SubnetUse]
    """By subnet."""


class Node(TypedDict):
    """A node: a machine's part in a cluster, from its allocation on."""

    cluster: str
    """Its cluster or gateway."""
    cordoned: NotRequired[bool]
    """Unschedulable."""
    created_ms: NotRequired[int]
    """When its machine was allocated (an annotation)."""
    drain: NotRequired[Drain]
    """Its drain."""
    endpoint_attached: NotRequired[bool | None]
    """Whether it serves the control-plane endpoint; absent: the host has no endpoint to manage."""
    failed: NotRequired[str | None]
    """Why it will not become ready any more, if its host knows that of a new node: its machine is given back."""
    id: str
    """Its name, unique in its cluster: `"{pool}-{k}"`."""
    inplace_revision: NotRequired[str | None]
    """Labels and taints it carries, hashed."""
    joined_ms: NotRequired[int | None]
    """When it first settled (an annotation that the engine records)."""
    k8s_version: NotRequired[Version | None]
    """Its kubelet's version; an unreadable one counts as absent."""
    maintenance: NotRequired[Maintenance]
    """What an operator said about it."""
    must_go: NotRequired[str | None]
    """Why it has to go, whatever it was made from: it is replaced when an outdated node would be."""
    must_stay: NotRequired[str | None]
    """Why it stays for now, in words that follow `it is`, such as `kept until its backup has ended`: it is left alone as a locked node is."""
    object: NotRequired[bool]
    """Whether a Kubernetes node object exists."""
    pool: str
    """Its pool."""
    ready: NotRequired[Tri]
    """The Ready condition."""
    ready_since_ms: NotRequired[int | None]
    """When `ready` last changed."""
    revision: NotRequired[str | None]
    """What it was made from."""
    system_id: NotRequired[str | None]
    """Its machine."""
    unready: NotRequired[str | None]
    """Why it is not ready, if its host finds that out itself. The host then decides how long that may last: the engine neither restarts the machine nor
    gives it up.
    """
    zone: NotRequired[str | None]
    """Its zone."""


class NodeMemory(Data):
    """Of a node."""

    power_cycle_ms: int | None = None
    """When it was last power-cycled."""
    power_on_ms: int | None = None
    """When it was last powered on."""
    suspect_since_ms: int | None = None
    """Since when it is not well."""


class NodeSeen(Data):
    """A node as Palette lists it, or a machine of a pool as MAAS does."""

    addresses: list[str]
    """Its IP addresses."""
    cordoned: bool
    """Whether it is cordoned for maintenance."""
    created_ms: int | None = None
    """When it was created."""
    name: str
    """Host name: the node's name."""
    pool: str
    """Pool."""
    ready: bool
    """Whether it is ready."""
    state: str
    """Palette's word for its state; for a machine of a pool that of MAAS, or `Running` when it is ready."""
    uid: str
    """Palette's id of the machine; for a machine of a pool that of MAAS."""
    zone: str | None = None
    """Zone."""


class Observed(TypedDict):
    """One observation of the whole fleet."""

    as_of_ms: int
    """The server's clock, taken before the first read."""
    clusters: NotRequired[dict[str, ClusterObs]]
    """Records of clusters and gateways."""
    etcd: NotRequired[dict[str, EtcdView]]
    """etcd by cluster or gateway."""
    machines: NotRequired[list[Machine]]
    """MAAS machines."""
    nodes: NotRequired[list[Node]]
    """Nodes of clusters and gateways."""
    pcgs: NotRequired[dict[str, PcgObs]]
    """Gateways that Palette manages."""
    pending: NotRequired[list[PendingAction]]
    """Actions whose call has begun and is not yet reflected above."""
    subnets: NotRequired[list[Subnet]]
    """Subnets; of one that is not listed the addresses are not counted."""
    unread: NotRequired[list[str]]
    """What could not be read this time: `machines`, `nodes/<cluster>`, `etcd/<cluster>`. Nothing follows from its absence above."""


class OsPatching(Data):
    """Patching of the nodes' operating system."""

    patch_on_boot: bool = False
    """Patch once, when a node first boots."""
    reboot_if_required: bool = False
    """Reboot nodes whose patches need it."""
    schedule: Schedule | None = None
    """When security patches are applied; absent: never on a schedule."""


class Owner(Data):
    """Whose a machine is."""

    cluster: str
    """Cluster or gateway."""
    node: str | None = None
    """Node."""
    pool: str | None = None
    """Pool."""


class OwnerRuleIs(Data, of='OwnerRule'):
    """This one (an absent pool or node: any)."""

    is_: Owner


class PackOverride(Data):
    """A pack of the profile whose values are replaced."""

    name: str
    """Name of the pack in the profile."""
    tag: str | None = None
    """Version tag of the pack; absent: as in the profile."""
    values_: str
    """The values, as the text of the pack's `values.yaml`."""


class PaletteAccess(Data):
    """How the installation logs in to Palette: with an API key, or with a user's e-mail address and password."""

    api_key: SecretSource | None = None
    """Where the API key is read from."""
    ca_certificate: str | None = None
    """File with the certificate of the authority that signed Palette's, if it is none of the public ones."""
    insecure: bool = False
    """Whether Palette's certificate is not checked."""
    organization: str | None = None
    """The organization, for users of several."""
    password: SecretSource | None = None
    """Where the user's password is read from."""
    url: str
    """Address of the console, such as `https://console.spectrocloud.com`."""
    user: str | None = None
    """E-mail address of the user, instead of a key."""


class PcgObs(TypedDict):
    """A gateway that Palette manages, as Palette reports it."""

    healthy: NotRequired[bool]
    """Whether it is healthy."""
    size: NotRequired[int]
    """Its nodes."""
    state: NotRequired[str | None]
    """Palette's state."""
    version: NotRequired[Version | None]
    """Its version; an unreadable one counts as absent."""


class PcgSpec(TypedDict):
    """A private cloud gateway: planned as a cluster of this one control-plane pool."""

    delete_requested_ms: NotRequired[int | None]
    """When its deletion was asked for."""
    id: str
    """Its name, unique among clusters and gateways."""
    managed_by: NotRequired[ManagedBy]
    """Who carries it out."""
    network: NotRequired[NetSpec]
    """Where its addresses come from."""
    pool: PoolSpec
    """Its nodes: role control plane, size 1 or 3."""
    requested_ms: int
    """When it was asked for."""
    reuses_name: NotRequired[bool]
    """An earlier gateway bore its name: what is recorded of that one says nothing of this."""


class PendingAction(TypedDict):
    """An action whose call has begun and whose effect the observation may not show yet."""

    action: Action | Mapping[str, Any]
    """The action."""
    issued_ms: int
    """When the call began."""


class Place(Data):
    """Where something is."""

    maas: str
    """The address of MAAS."""
    management_cluster: str | None = None
    """The uid of the management cluster of Cluster API: that of its namespace `kube-system`."""
    palette: str | None = None
    """That of Palette."""
    project: str | None = None
    """The project of Palette; empty outside all projects."""


class Plan(Data):
    """What will happen."""

    alternatives: list[Alternative]
    """The same request done otherwise."""
    blockers: list[Finding]
    """Why not."""
    duration_p50_s: int
    """How long, when every step takes its median."""
    duration_p90_s: int
    """How long, when every step takes its 90th percentile."""
    fallbacks_used: int
    """Steps at which Expand First fell back to Contract First."""
    feasible: bool
    """Whether it comes to its end."""
    machines_reused: int
    """Machines that were released and taken again."""
    min_available: dict[str, int]
    """Fewest nodes available at any time, by `"cluster/pool"`."""
    min_etcd_tolerance: dict[str, int]
    """Fewest etcd failures tolerated at any time, by cluster."""
    peak_ips: dict[str, int]
    """Most addresses used at once beyond those in use at the beginning, by subnet."""
    peak_machines: dict[str, int]
    """Most machines held at once, by `"cluster/pool"`."""
    planner: Planner
    """Whose rules."""
    risks: list[Finding]
    """What may go wrong meanwhile, and for how long."""
    steps: list[Step]
    """What happens when."""


class Policy(TypedDict):
    """What the host may set for a fleet; every field has a default."""

    bad_drain_s: NotRequired[int]
    """A drain of an unhealthy node is cut off after this."""
    cancel_hold_s: NotRequired[int]
    """After a cancelled drain no voluntary one for this long."""
    etcd_view_max_age_s: NotRequired[int]
    """An older etcd view is Unknown."""
    failure_limit: NotRequired[int]
    """Failures of new nodes that freeze a rollout."""
    grace_s: NotRequired[int]
    """A node may be not well this long before anything is done."""
    lease_held_while_returning: NotRequired[bool]
    """Whether a machine on its way back still holds its address."""
    limits: NotRequired[Limits]
    """Largest fleet accepted."""
    maintenance_tag: NotRequired[str]
    """The MAAS tag of machines that somebody works on: they and their nodes are left alone."""
    max_concurrent_deploys: NotRequired[int]
    """Machines being deployed at a time, in the whole fleet."""
    max_concurrent_provisions: NotRequired[int]
    """Clusters being provisioned at a time."""
    max_pools_rolling: NotRequired[int]
    """Worker pools of a cluster that roll at a time."""
    observation_max_age_s: NotRequired[int]
    """An older observation is not acted upon."""
    quarantine_base_s: NotRequired[int]
    """Quarantine of a machine after its first failure."""
    quarantine_max_s: NotRequired[int]
    """Longest quarantine."""
    queue_while_resizing: NotRequired[bool]
    """Whether a resizing gateway makes creates and deletes wait."""
    remediation: NotRequired[bool]
    """Whether unhealthy nodes are powered on, power-cycled and replaced."""
    settle_s: NotRequired[int]
    """A new node must be ready this long before it counts."""
    suggest_broken_after: NotRequired[int]
    """Failures in 24 h after which marking the machine broken is suggested."""
    timings: NotRequired[Timings]
    """Step times."""


class PoolCapacity(Data):
    """What a pool finds of machines."""

    available: int
    """Machines that it gets when every demand before it is served: at most `need`."""
    excluded: dict[str, int]
    """How many machines each constraint keeps out; a machine counts once for every constraint that it misses."""
    first_eta_ms: int | None = None
    """When the first of them should be back, or the first quarantine ends."""
    fitting: int
    """Free machines that meet all of its constraints, whoever else may want them."""
    need: int
    """Machines that it still needs to reach its size."""
    pool: str
    """The pool."""
    quarantined: int
    """Machines that would fit, but failed lately and are left alone for a while."""
    returning: int
    """Fitting machines on their way back to MAAS's pool."""
    spare: int
    """Fitting machines beyond that: spares for Expand First, unless another pool takes them."""
    zones: dict[str, int]
    """The fitting ones by zone."""


class PoolMemory(Data):
    """Of a pool."""

    last_cancel_ms: int | None = None
    """The last cancelled drain: starts the hold-off."""
    last_k: int = 0
    """The highest number given to a node."""
    reached: int | None = None
    """The size last reached, lowered by a shrink."""
    rollout: RolloutMemory | None = None
    """The rollout under way."""


class PoolSpec(TypedDict):
    """A pool of alike nodes."""

    allow_workloads: NotRequired[bool]
    """Whether workloads may run on a control plane."""
    approved_k8s_version: NotRequired[Version | None]
    """The Kubernetes version of `approved_revision`."""
    approved_revision: NotRequired[str | None]
    """The last approved revision, while a repave is not approved."""
    arch: NotRequired[str | None]
    """Architecture of a machine, as MAAS writes it (`amd64/generic`); absent: any."""
    azs: NotRequired[list[str]]
    """The MAAS zones its machines come from; empty: any."""
    drain_deadline_s: NotRequired[int]
    """How long a drain may take."""
    erase: NotRequired[Erase]
    """How disks are erased at release."""
    hold_returning: NotRequired[bool | None]
    """Whether a machine on its way back still counts as held; absent: unless its disks are erased securely (which takes hours)."""
    id: str
    """Its name, unique in the cluster."""
    inplace_revision: NotRequired[str | None]
    """Labels and taints, hashed: applied to running nodes without replacing them."""
    k8s_version: NotRequired[Version | None]
    """The Kubernetes version of `revision`."""
    labels: NotRequired[dict[str, str]]
    """Node labels: validated here, applied by the host through `inplace_revision`."""
    max_parallel: NotRequired[int]
    """Nodes replaced at a time, at least 1 (control plane: exactly 1)."""
    max_unhealthy: NotRequired[Pct]
    """Above this many unhealthy nodes none is replaced (workers)."""
    min_cpu: NotRequired[int]
    """Least CPU cores of a machine."""
    min_disk_gb: NotRequired[int]
    """Least size of a machine's boot disk."""
    min_mem_mib: NotRequired[int]
    """Least memory of a machine."""
    node_repave_interval_s: NotRequired[int]
    """Pause between two replaced nodes (workers)."""
    on_drain_deadline: NotRequired[OnDrainDeadline]
    """What happens then."""
    on_no_spare: NotRequired[OnNoSpare]
    """What Expand First does without a spare machine."""
    reservation: NotRequired[str | None]
    """Takes only machines with this reservation; absent: only those without one."""
    resource_pool: str
    """The MAAS resource pool its machines come from."""
    resumed_ms: NotRequired[int | None]
    """When this pool was last resumed."""
    revision: str
    """What its nodes should be made from."""
    role: PoolRole
    """Control plane or worker."""
    size: int
    """Nodes wanted."""
    skip_update: NotRequired[bool]
    """Leave outdated nodes alone (workers)."""
    spread_by: NotRequired[str | None]
    """How the tags begin that name a finer place than a zone, such as `rack-`: nodes are spread over these places too."""
    strategy: NotRequired[Strategy]
    """How outdated nodes are replaced."""
    subnet: NotRequired[str | None]
    """Subnet of its addresses; absent: the cluster's."""
    tags: NotRequired[list[str]]
    """MAAS tags that a machine must carry, all of them."""
    taints: NotRequired[list[Taint]]
    """Node taints: as labels."""


class PoolStatus(Data):
    """Where a pool stands."""

    available: int
    """Nodes that take work."""
    held: int
    """Machines that count against the pool's ceiling."""
    live: int
    """Nodes that are or become nodes."""
    progress: Progress
    """How far it is."""
    rollout: Rollout
    """The rollout."""
    size: int
    """Nodes wanted."""
    up_to_date: int
    """Nodes at the target."""


class PoolsDocument(Data):
    """Pools of machines as a user describes them: so many, with this image."""

    kubernetes: KubernetesWorkers | None = None
    """The Kubernetes cluster whose workers the machines are: their nodes are drained before they go. Their `user_data` has them join it."""
    max_concurrent_deploys: int = 10
    """How many machines of all pools MAAS deploys at a time: as many as its network and its image servers bear."""
    max_lost: Pct | None = None
    """`apply` does not begin if more machines in use would be lost: so many, or a share of those that there are, rounded down."""
    name: str
    """Whose the machines are; it is written on them in MAAS."""
    pools: list[MachinePool]
    """The pools."""
    schema_version: int = 1
    """Version of this shape: 1, also if it is left out."""


class PoolsPreview(Data):
    """What `apply` would do."""

    agreement: Agreement | None = None
    """What may be taken and lost, to agree to; absent if it cannot be carried out."""
    blockers: list[Problem]
    """Why it cannot be carried out."""
    feasible: bool
    """Whether it can be carried out: nothing is in `blockers`."""
    got_by: str | None = None
    """Who got the machines that pools of this name have already, from which host, and when. Absent if there are none."""
    in_use: int
    """How many machines are in use now."""
    name: str
    """Whose the machines are."""
    plan: Plan
    """The same step by step, with its risks."""
    releases: list[str]
    """The host names of the machines that are replaced or given back."""
    steps: list[list[Any]]
    """What happens when, in words: seconds after the beginning, and the steps."""
    warnings: list[Problem]
    """Machines that stay as they are: they are locked or in maintenance, or nobody knows their pool."""


class Position(Data):
    """A place in a text: line and column, both counted from 1, columns in characters."""

    column: int
    """Column in characters, from 1."""
    line: int
    """Line, from 1."""


class Preflight(Data):
    """What `check` or `preflight` found."""

    addresses: NetworkOwner | None = None
    """Addresses that the cluster needs: while nothing is replaced, and at most."""
    checks: list[Check]
    """The checks, in the order in which to read them."""
    ok: bool
    """Whether nothing stands in the way."""


class PreviewOptions(TypedDict):
    """How to preview."""

    alternatives: NotRequired[bool]
    """Also compare with the other strategy and with one more spare machine."""
    max_steps: NotRequired[int]
    """Give up after this many steps."""
    planner: NotRequired[Planner | None]
    """Whose rules; absent: the engine's, or Cluster API's for what Palette manages."""


class Problem(Data):
    """A finding with a stable code and, where it concerns the document, its place there."""

    args: dict[str, Any] = default({})
    """The values in the message."""
    code: str
    """The stable code: `E_…` and `W_…` of the rules, or a client's, such as `UNAUTHORIZED`."""
    hint: str = ''
    """What to do."""
    message: str
    """What is the matter."""
    path: str = ''
    """JSON pointer into the document; empty if it does not concern the document."""
    position: Position | None = None
    """Line and column in the document, if it was text."""
    severity: Severity
    """Error or warning."""


class Progress(Data):
    """How far something is."""

    done: int
    """Nodes as desired (when deleting: machines given back)."""
    eta_ms: int | None = None
    """Likely end, at the median step times."""
    total: int
    """Nodes in all."""


class Proxy(Data):
    """An HTTP proxy; both addresses are needed."""

    ca_certificate: str | None = None
    """File with the certificate of the authority that signed the proxy's."""
    http_proxy: str
    """Proxy for `http://` addresses, without credentials."""
    https_proxy: str
    """Proxy for `https://` addresses, without credentials."""
    no_proxy: list[str] = default([])
    """Hosts, domains (`.example.com`) and ranges that are reached directly: MAAS, the machines, pods and services belong here."""
    password: SecretSource | None = None
    """Where the user's password is read from."""
    user: str | None = None
    """The user, if the proxy asks for one."""


class ReadyCheck(Data):
    """When a deployed machine counts as ready."""

    port: int | None = None
    """A TCP port that has to answer at one of the machine's addresses."""
    replace_after_s: int | None = None
    """Seconds after which a machine in use that is no longer ready is replaced, or installed anew with `same_machine`. Absent: it is left as it is."""
    within_s: int = 900
    """Seconds from its deployment. A new machine that takes longer is given back, and another one is tried."""


class Rebuild(Data):
    """What going from one document to another does to the nodes of a pool."""

    because: list[str]
    """The fields that do it: `/ssh_keys`, `/machines/min_cpu`."""
    pool: str
    """The pool."""
    replaced: bool
    """Whether its nodes are replaced."""


class Refusal(Data):
    """Why a request was not accepted."""

    args: dict[str, Any]
    """The values in the message."""
    code: Code
    """Code."""
    hint: str
    """What to do."""
    message: str
    """What is the matter."""
    retry_after_ms: int | None = None
    """The same request may be accepted after this many milliseconds."""


class ReleasedPools(Data):
    """Pools whose machines were given back; without machines, what an earlier run had left of them is gone."""

    duration_s: int
    """How long it took, seconds on the driver's clock."""
    machines: list[str]
    """The host names."""
    name: str
    """Whose they were."""


class Repair(Data):
    """What is done with a server in use that is silent, before another one takes its place: see `ready.replace_after_s`. A step comes only if those before have not
    helped; one without its time is left out. Kubernetes can ask for a restart or another server by a label on the node, at any time.
    """

    max_unhealthy: Pct = '40%'
    """If more machines of the pool are silent at once, none is touched: the network is the likelier cause. So many, or a share of them, at least one."""
    power_cycle_after_s: int | None = None
    """Seconds of silence after which its power is cut and switched on again."""
    replace_label: str = 'nke.nvidia.com/terminate=requested-by-nvsentinel'
    """The label by which somebody asks for another server in place of a node's. Empty: nobody can."""
    restart_after_s: int | None = None
    """Seconds of silence after which it is shut down and started."""
    restart_label: str = 'nke.nvidia.com/reboot=requested-by-nvsentinel'
    """The label by which somebody asks for a restart of a node; it is removed after that. Empty: nobody can."""
    test_after_s: int | None = None
    """Seconds of silence after which it is tested. One that fails is not started again."""
    tests: list[str] = default([])
    """Names or tags of MAAS's testing scripts for that. Needs an administrator's key."""


class RepairPreview(Data):
    """What `repair` would do."""

    machines: list[SilentServer]
    """Those that do not answer."""
    name: str
    """Whose the servers are."""
    warnings: list[Problem]
    """Why none of them is touched."""


class RepairedServers(Data):
    """Servers that answer."""

    duration_s: int
    """How long it took, seconds on the driver's clock."""
    machines: list[str]
    """The host names of those that were brought back."""
    name: str
    """Whose they are."""
    replaced: list[str]
    """Those of servers that could not be, and whose place others have taken."""
    silent: list[str]
    """Those of servers that did not answer, and with which nothing may be done."""


class RequestAbort(TypedDict):
    """Stop a cluster that is still being provisioned, and give everything back."""

    actor_role: Role
    """Who asks."""
    id: str
    """Cluster."""
    kind: Literal['abort']


class RequestApproveRepave(TypedDict):
    """Approve a change that replaces nodes."""

    id: str
    """Cluster."""
    kind: Literal['approve_repave']


class RequestBeginMaintenance(TypedDict):
    """Empty machines and leave them alone, so that somebody can work on them."""

    kind: Literal['begin_maintenance']
    machines: MachineSet
    """Which."""


class RequestConfirmOff(TypedDict):
    """Confirm that a node is off whose machine cannot tell: what waits for that goes on."""

    id: str
    """Cluster."""
    kind: Literal['confirm_off']
    node: str
    """Node."""


class RequestCreate(TypedDict):
    """Create a cluster."""

    cluster: ClusterSpec
    """The cluster."""
    kind: Literal['create']
    queue_if_short: NotRequired[bool]
    """Accept it although machines are short now; it waits."""


class RequestCreatePcg(TypedDict):
    """Create a gateway."""

    kind: Literal['create_pcg']
    pcg: PcgSpec
    """The gateway."""


class RequestDelete(TypedDict):
    """Delete a provisioned cluster."""

    actor_role: Role
    """Who asks."""
    id: str
    """Cluster."""
    kind: Literal['delete']


class RequestDeletePcg(TypedDict):
    """Delete a gateway whose clusters are all deleted."""

    id: str
    """Gateway."""
    kind: Literal['delete_pcg']


class RequestEndMaintenance(TypedDict):
    """Take them back."""

    kind: Literal['end_maintenance']
    machines: MachineSet
    """Which."""


class RequestForceDelete(TypedDict):
    """Declare a cluster deleted that has been Deleting or Aborting for 15 minutes, leaving orphans."""

    actor_role: Role
    """Who asks: administrators only."""
    id: str
    """Cluster."""
    kind: Literal['force_delete']
    reason: NotRequired[str]
    """Why."""


class RequestPause(TypedDict):
    """Stop everything voluntary."""

    id: str
    """Cluster."""
    kind: Literal['pause']


class RequestResizePcg(TypedDict):
    """Change a gateway's size: 1 to 3."""

    id: str
    """Gateway."""
    kind: Literal['resize_pcg']
    size: int
    """Nodes."""


class RequestResume(TypedDict):
    """Go on; ends a freeze too."""

    id: str
    """Cluster."""
    kind: Literal['resume']
    pool: NotRequired[str | None]
    """Only this pool."""


class RequestRevertRepave(TypedDict):
    """Refuse it."""

    id: str
    """Cluster."""
    kind: Literal['revert_repave']


class RequestUpdate(TypedDict):
    """Change a cluster to this."""

    cluster: ClusterSpec
    """The cluster as it should be."""
    kind: Literal['update']


class RequestUpgradePcg(TypedDict):
    """Upgrade a gateway."""

    id: str
    """Gateway."""
    k8s_version: NotRequired[Version | None]
    """Its Kubernetes version."""
    kind: Literal['upgrade_pcg']
    revision: str
    """New revision."""


class Resource(Data):
    """Something in Palette or MAAS."""

    holder: Holder | None = None
    """Of a machine: who held it for the cluster, as far as MAAS told."""
    kind: ResourceKind
    """What kind of thing."""
    name: str
    """The name a user knows it by."""
    namespace: str | None = None
    """Of a cluster and its objects in a management cluster of Cluster API: their namespace."""
    uid: str | None = None
    """Its id on its server; absent: it was asked for and nobody knows whether it exists."""


class RolloutFrozen(Data, of='Rollout'):
    """Stopped for this reason: `new_revision_failing` or `no_progress`."""

    frozen: str


class RolloutMemory(Data):
    """Of a rollout."""

    failed_machines: list[str] = default([])
    """The machines they failed on."""
    failed_ms: int | None = None
    """When one last failed."""
    failures: int = 0
    """Nodes at target that failed since one at target last became Active."""
    frozen_ms: int | None = None
    """When it was frozen."""
    last_progress_ms: int
    """When a node last became Active or Gone."""
    revision: str
    """Its target."""
    started_ms: int
    """When it began."""


class RolloutWaiting(Data, of='Rollout'):
    """Waits for this: `observation`, or one of the kinds of `Unblock`, such as `machine` or `control_plane`."""

    waiting: str


class Scan(Data):
    """One kind of scan."""

    schedule: Schedule
    """When it runs."""


class ScanPolicy(Data):
    """Which scans run, and when."""

    kube_bench: Scan | None = None
    """Configuration security, against the CIS benchmark."""
    kube_hunter: Scan | None = None
    """Penetration testing."""
    sonobuoy: Scan | None = None
    """Conformance testing."""


class SecretSourceEnv(Data, of='SecretSource'):
    """An environment variable, by its name."""

    env: str


class SecretSourceFile(Data, of='SecretSource'):
    """A file, by its path; white space around its text does not count."""

    file: str


class ServicePreview(Data):
    """What `service` would do."""

    agreement: Agreement | None = None
    """Which servers may be switched off, to agree to; absent if it cannot be carried out."""
    blockers: list[Problem]
    """Why nothing can begin."""
    done: list[str]
    """Those that an earlier call of this kind has finished."""
    machines: list[str]
    """The host names of those that are serviced, in their order."""
    most_s: int
    """How long it takes at most, if each script takes the time that it has; seconds."""
    name: str
    """Whose the servers are."""
    warnings: list[Problem]
    """Servers that are left alone, because they are locked or in maintenance."""


class ServicedPools(Data):
    """Servers that were serviced."""

    duration_s: int
    """How long it took, seconds on the driver's clock."""
    machines: list[str]
    """The host names, also of those that an earlier call had finished."""
    name: str
    """Whose they are."""


class SilentServer(Data):
    """A server that does not answer, or that somebody has named."""

    name: str
    """Its host name."""
    next: str | None = None
    """What comes next: `restart`, `power_cycle`, `test`, `replace`; absent if nothing is allowed."""
    next_ms: int | None = None
    """When, milliseconds since 1970."""
    pool: str
    """Its pool."""
    since_ms: int | None = None
    """Since when, as far as that is noted; milliseconds since 1970."""
    why: str
    """What it lacks."""


class Status(Data):
    """Where a cluster or gateway stands."""

    conditions: list[Condition]
    """What else holds."""
    last_progress_ms: int | None = None
    """When it last got anywhere."""
    pools: dict[str, PoolStatus]
    """Its pools."""
    progress: Progress
    """How far it is."""
    queue_position: int | None = None
    """Place among those that wait to start, from 1."""
    state: State
    """State."""


class Step(Data):
    """What happens at one moment."""

    actions: list[Action]
    """What."""
    at_ms: int
    """When."""
    why: list[Explain]
    """Why."""


class StepTime(TypedDict):
    """How long a step takes."""

    deadline_s: int
    """After this it has failed."""
    p50_s: int
    """In half of all cases."""
    p90_s: int
    """In nine of ten cases."""


class StrategyCustom(TypedDict):
    """That many more, that many fewer (workers)."""

    custom: StrategyCustomCustom


class StrategyCustomCustom(TypedDict):
    max_surge: Pct
    """Nodes above the size; a percentage rounds up."""
    max_unavailable: Pct
    """Nodes below the size; a percentage rounds down."""


class Subnet(TypedDict):
    """A MAAS subnet."""

    cidr: str
    """Its range."""
    free_ips: NotRequired[int]
    """Addresses that can still be given out."""
    gateway: NotRequired[str | None]
    """Gateway address."""
    id: str
    """Its id."""
    reserved: NotRequired[list[str]]
    """Reserved ranges."""


class SubnetUse(Data):
    """Addresses needed of a subnet."""

    headroom: int
    """Free addresses and those in use, less the peak; 0 for a subnet that was not handed in, of which no addresses are counted."""
    peak: int
    """At most, while rolling."""
    steady: int
    """When nothing is being replaced."""


class Taint(TypedDict):
    """A node taint."""

    effect: str
    """`NoSchedule`, `PreferNoSchedule` or `NoExecute` (checked by `validate`)."""
    key: str
    """Key."""
    value: NotRequired[str | None]
    """Value."""


class Timings(TypedDict):
    """Step times, learned by the host."""

    allocate: NotRequired[StepTime]
    """Allocate a machine."""
    deploy: NotRequired[StepTime]
    """Deploy it (the deadline lies after MAAS's own 30 minutes)."""
    drain: NotRequired[StepTime]
    """Drain a node."""
    join: NotRequired[StepTime]
    """From deployed to a node that reports."""
    power: NotRequired[StepTime]
    """Power on or cycle until the node is ready again."""
    quick_erase: NotRequired[StepTime]
    """Erase quickly."""
    release: NotRequired[StepTime]
    """Release a machine."""
    remove: NotRequired[StepTime]
    """Move the leader, remove the member."""
    secure_erase: NotRequired[EraseRate]
    """Erase fully."""
    settle: NotRequired[StepTime]
    """Learner, promotion, ready for `settle_s`."""


class Unblock(Data):
    """What would change a verdict."""

    args: dict[str, Any]
    """Which."""
    kind: UnblockKind
    """What kind of thing."""


class UpdatePreview(Data):
    """What an update would do."""

    changes: list[ClusterChange]
    """What differs between the cluster and the document."""
    needs_approval: bool = False
    """Whether Palette asks for an approval before it replaces nodes: see `approve_repave`."""
    plan: Plan
    """Step by step, by the rules that Palette follows."""
    warnings: list[Problem] = default([])
    """What should be known before: risks, and fields of the document that change nothing on a running cluster or cannot be compared."""


class UpdatedCluster(Data):
    """An update that was carried out."""

    changes: list[ClusterChange]
    """What was changed; nothing if the cluster was as the document says."""
    comparison: Comparison
    """The plan beside what happened."""
    look: Look
    """The cluster as it was seen last."""
    name: str
    """The cluster's name."""
    plan: Plan
    """What had been planned."""
    uid: str
    """Its uid in Palette."""
    warnings: list[Problem] = default([])
    """What was to be known before; see `warnings`."""


class WorkerPoolDocument(Data):
    """A worker pool."""

    drain_deadline_s: int = 900
    """How long draining a node may take, in seconds."""
    erase: Erase = 'none'
    """How MAAS erases the disks of a released machine."""
    in_memory: bool = False
    """Whether the nodes run from memory: nothing is written to their disks. Through Cluster API only; needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1."""
    labels: dict[str, str] = default({})
    """Labels of the nodes."""
    machines: MachineRequirements
    """Which machines it takes."""
    max_parallel: int = 1
    """How many nodes are replaced at a time."""
    max_size: int | None = None
    """Most nodes of an autoscaled pool; an autoscaler must run in the cluster."""
    max_unhealthy: Pct = '40%'
    """No unhealthy node is replaced while more than this many are unhealthy; through Cluster API none ever is with 0."""
    min_size: int | None = None
    """Least number of nodes of an autoscaled pool."""
    name: str
    """Name of the pool, unique in the cluster; its nodes are called `{name}-1`, `{name}-2`, …"""
    node_repave_interval_s: int = 0
    """Least time between two replaced nodes, in seconds."""
    on_drain_deadline: OnDrainDeadline = 'wait'
    """What happens then."""
    on_no_spare: OnNoSpare = 'wait'
    """What Expand First does when no spare machine fits."""
    on_vm_hosts: bool = False
    """Whether the nodes are virtual machines, which MAAS makes on its VM hosts: as large as `machines` says, with a disk of 60 GB if that says none.
    Resource pool, zones and tags are those of the hosts.
    """
    remove_first: list[str] = default([])
    """Host names of the nodes that go first when the pool gets smaller; absent: Palette chooses."""
    rolling_update: Strategy = 'expand_first'
    """How outdated nodes are replaced: `expand_first`, `contract_first` or `custom` with `max_surge` and `max_unavailable`."""
    size: int
    """Number of nodes; with `min_size` and `max_size` the pool begins with it, and the autoscaler decides from then on."""
    skip_update: bool = False
    """Leave outdated nodes as they are. With Palette they keep their versions until this is `false` again, and are replaced then."""
    taints: list[Taint] = default([])
    """Taints of the nodes."""


class World(TypedDict):
    """Everything `decide` reads."""

    desired: NotRequired[Desired]
    """What is wanted."""
    memory: NotRequired[Memory | Mapping[str, Any]]
    """What the previous decision asked to be kept; losing it is safe."""
    now_ms: int
    """The host's clock at this call."""
    observed: NotRequired[Observed]
    """What was seen."""
    policy: NotRequired[Policy]
    """Limits, timings and tolerances."""


Action = Union["ActionAllocate", "ActionDeploy", "ActionRecord", "ActionAttachEndpoint", "ActionDetachEndpoint", "ActionDrain", "ActionCancelDrain", "ActionMoveEtcdLeader", "ActionRemoveEtcdMember", "ActionRelease", "ActionDeleteNodeObject", "ActionPowerOn", "ActionPowerCycle", "ActionApplyInPlace", "ActionFinishDeleted", "ActionNotify", "ActionUnknown"]
"""One thing for the host to do.

The host carries it out iff no pending action has the same id and the `Guard` holds at that moment. Every action is safe to repeat
under its guard. The id is `"{cluster}/{pool}/{node}/{verb}"`, `-` standing for a missing part and the system id for a missing node.
"""
AnswerKind = Literal['text', 'texts', 'yes_no', 'one', 'several', 'secret']
"""What an answer looks like."""
Arch = Literal['amd64', 'arm64']
"""CPU architecture of a pool's machines."""
Change = Literal['other_strategy', 'one_more_spare']
"""What an alternative changes."""
CheckName = Literal['document', 'maas_server', 'palette_server', 'maas_key', 'palette_key', 'project', 'gateway', 'cloud_account', 'cluster_profile', 'name', 'dns', 'clocks', 'backups', 'domain', 'image', 'placement', 'machines', 'network', 'plan']
"""What is looked at."""
CheckOutcome = Literal['passed', 'warned', 'failed', 'skipped']
"""How a check ended."""
ClusterChange = Union["ClusterChangeProfile", "ClusterChangePool", "ClusterChangeNewPool", "ClusterChangeRemovedPool", "ClusterChangeSettings"]
"""One difference."""
Code = Literal['E_CP_SIZE_EVEN', 'E_CP_SIZE_ZERO', 'E_CP_SIZE_TOO_LARGE', 'E_CP_CONTRACT_SINGLE', 'E_CP_STRATEGY', 'E_CP_MULTI_STEP_LOSS', 'E_NO_SPARE_SINGLE_NODE', 'E_SURGE_AND_UNAVAILABLE_ZERO', 'E_CONTRACT_WOULD_LOSE_CAPACITY', 'E_CAPACITY', 'E_DELETE_NOT_PROVISIONED', 'E_ABORT_ALREADY_PROVISIONED', 'E_FORCE_NOT_DELETING', 'E_FORCE_TOO_EARLY', 'E_FORBIDDEN_ROLE', 'E_UPDATE_WHILE_PROVISIONING', 'E_TERMINATING', 'E_DELETED', 'E_REPAVE_NOT_APPROVED', 'E_PCG_IN_USE', 'E_PCG_SHRINK', 'E_PCG_SIZE', 'E_PCG_RESIZE_BUSY', 'E_PCG_UNHEALTHY', 'E_PCG_MISSING', 'E_VERSION_SKEW', 'E_VERSION_SKIP', 'E_DOWNGRADE', 'E_IP_SHORT', 'E_CIDR_OVERLAP', 'E_CIDR_TOO_SMALL', 'E_CIDR_NOT_CANONICAL', 'E_NO_PROXY', 'E_VIP_IN_CIDR', 'E_VIP_OUTSIDE_SUBNET', 'E_STALE_INPUT', 'E_POOL_LAST_CP', 'E_POOL_DUPLICATE', 'E_AZ_UNKNOWN', 'E_TAINT_EFFECT', 'E_LABEL_SYNTAX', 'E_NAME_TAKEN', 'E_NOT_FOUND', 'E_LIMIT', 'E_UNSUPPORTED', 'E_UNKNOWN_FIELD', 'E_DUPLICATE_FIELD', 'E_REQUIRED', 'E_TYPE', 'E_SYNTAX', 'E_INVALID', 'W_NO_SPARE', 'W_MACHINE_UNFIT', 'W_FREE_FOR_A_MOMENT', 'W_SMALL_MEMORY', 'W_IP_PEAK', 'W_IP_HEADROOM', 'W_PODS_SHARED', 'W_MAAS_DEFAULT_SUBNET', 'W_ORPHANS', 'W_CUSTOM_ROUNDED_TO_ZERO', 'W_TOLERANCE_ZERO', 'W_BELOW_FLOOR', 'W_BELOW_SIZE', 'W_ZONE_SPREAD', 'W_LEFT_OUT', 'W_WOULD_WAIT', 'E_MAX_STEPS', 'E_PAUSED', 'E_FROZEN', 'E_QUORUM_LOST', 'E_STUCK']
"""The stable code of a refusal or a warning."""
ConditionCode = Literal['Degraded', 'QuorumLost', 'EtcdUnknown', 'EtcdNotObservable', 'MassFailure', 'ObservationStale', 'CapacityShort', 'RepavePendingApproval', 'Paused', 'Frozen', 'BlockedByPcg', 'QueuedBehindPcg', 'MachineLocked', 'ReturnStuck', 'CannotRemediate', 'InvalidSpec', 'PaletteError', 'ZoneSkewTolerated', 'PendingStuck', 'DrainBlocked', 'OutOfService', 'MayStillRun', 'LeftBehind']
"""The conditions."""
Created = list[Resource]
"""The ledger of an operation: everything that exists, or may exist, because of it. In the order in which it should be removed."""
DeployMode = Literal['init', 'join_control_plane', 'join_worker']
"""A node's part in its cluster."""
DiagnosticCode = Literal['ClockWentBackwards', 'ClockJumpedForward', 'ClockHwmReset', 'ObservationFromFuture', 'Unmanaged', 'MachineNotListed', 'TimeInFuture', 'MachineOwnedTwice', 'DuplicateId', 'UnknownPool', 'LimitExceeded']
"""The oddities."""
DrainBy = Literal['none', 'engine', 'operator']
"""Who drains a node."""
DrainState = Literal['done', 'blocked', 'running']
"""How far a drain is."""
Erase = Literal['none', 'quick', 'secure']
"""How disks are erased at release."""
Etcd = Literal['stacked', 'external', 'opaque']
"""How a cluster's etcd is run."""
Event = Union["EventStep", "EventCreated", "EventReused", "EventRemoved", "EventState", "EventProgress", "EventCondition", "EventPaletteEvent", "EventNode", "EventMachine", "EventRepavePending", "EventWarning", "EventApplyManifest", "EventLookFailed", "EventDifference"]
"""Something that happened, and when.

As JSON one flat object: `{"at_ms":1767225600000,"kind":"node","node":"…","pool":"workers","state":"Running","ready":true}`. Readers must
skip kinds that they do not know.
"""
Figure = Literal['peak_machines', 'min_available', 'new_nodes', 'duration']
"""Which figure differs."""
GatewayStep = Union["GatewayStepAsk", "GatewayStepDone"]
"""What comes next."""
IncludeClusterResources = Literal['always', 'auto', 'never']
"""Whether a backup includes objects outside of namespaces."""
MachineSet = Union["MachineSetMachine", "MachineSetZone", "MachineSetTag"]
"""A machine, or all that have something in common."""
MachineStatus = Literal['new', 'commissioning', 'failed_commissioning', 'missing', 'ready', 'reserved', 'deployed', 'retired', 'broken', 'deploying', 'allocated', 'failed_deployment', 'releasing', 'failed_releasing', 'disk_erasing', 'failed_disk_erasing', 'rescue_mode', 'entering_rescue_mode', 'failed_entering_rescue_mode', 'exiting_rescue_mode', 'failed_exiting_rescue_mode', 'testing', 'failed_testing', 'unknown']
"""MAAS's machine status, by the lower-case names of its enumeration; its labels (`Failed deployment`) are read, too."""
Maintenance = Literal['none', 'locked', 'cordoned']
"""What an operator said about a node."""
ManagedBy = Literal['engine', 'palette', 'cluster_api']
"""Who carries a cluster or gateway out."""
MemberKind = Literal['voter', 'learner']
"""What an etcd member is."""
OnDrainDeadline = Literal['wait', 'force']
"""What happens when a drain's deadline is reached."""
OnNoSpare = Literal['wait', 'fallback_contract', 'refuse']
"""What Expand First does without a spare machine."""
OwnerRule = Union["Literal['none']", "OwnerRuleIs"]
"""Who must own a machine."""
Pct = Union["int", "str"]
"""A count (5) or a share of a pool's size ("20%")."""
Planner = Literal['engine', 'cluster_api']
"""Whose rules a plan follows."""
PoolRole = Literal['control_plane', 'worker']
"""What a pool's nodes are."""
Power = Literal['on', 'off', 'error', 'unknown']
"""A machine's power state."""
Purpose = Literal['apply', 'delete', 'service']
"""What an agreement is for."""
RecordField = Literal['joined_ms', 'provisioned_ms', 'update_started_ms', 'requested_ms']
"""A fact that the host writes down."""
Repave = Literal['approved', 'pending', 'reverted']
"""Whether a change that replaces nodes is approved."""
Request = Union["RequestCreate", "RequestUpdate", "RequestDelete", "RequestAbort", "RequestForceDelete", "RequestPause", "RequestResume", "RequestApproveRepave", "RequestRevertRepave", "RequestBeginMaintenance", "RequestEndMaintenance", "RequestConfirmOff", "RequestCreatePcg", "RequestResizePcg", "RequestUpgradePcg", "RequestDeletePcg"]
"""A user's request, judged by `admit` and, accepted, written into `Desired`."""
ResourceKind = Literal['cluster', 'machine', 'cloud_account', 'gateway', 'dns_name', 'object']
"""What kind of thing a `Resource` is."""
Role = Literal['tenant_admin', 'project_admin', 'other']
"""Who asks: only administrators may force a delete."""
Rollout = Union["Literal['idle', 'awaiting_approval', 'progressing', 'complete', 'complete_except_locked', 'paused']", "RolloutWaiting", "RolloutFrozen"]
"""Where a pool's rollout stands."""
Schedule = str
"""A cron expression of five fields: minute, hour, day of the month, month, day of the week."""
SecretSource = Union["Literal['prompt']", "SecretSourceEnv", "SecretSourceFile"]
"""Where a secret is read from when it is needed: `{env: MAAS_API_KEY}`, `{file: /run/secrets/maas}` or `prompt`."""
Severity = Literal['error', 'warning']
"""How bad a finding is."""
State = Literal['pending', 'provisioning', 'running', 'updating', 'aborting', 'deleting', 'deleted', 'installing', 'upgrading', 'resizing']
"""State of a cluster (Pending … Deleted) or gateway (Installing, Running, Upgrading, Resizing, Deleting, Deleted)."""
Strategy = Union["Literal['expand_first', 'contract_first']", "StrategyCustom"]
"""How outdated nodes are replaced."""
Tri = Literal[True, False, 'unknown']
"""Yes, no, or not known."""
UnblockKind = Literal['time', 'machine', 'node', 'etcd', 'control_plane', 'gateway', 'approval', 'operator']
"""Kinds of things that are waited for."""
Unfinished = Literal['creation', 'change']
"""What of a cluster was begun and is not done yet."""
Verdict = Literal['did', 'waiting', 'blocked', 'refused']
"""What became of something."""
Version = str
"""A Kubernetes version."""

resolve(globals())
