# Made by `make generate` from the types of lifecycle-core and lifecycle-driver.
"""Types for the inputs and results of the engine and the driver."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from datetime import timedelta
from typing import TYPE_CHECKING, Any, Literal, Union, overload

from . import _native
from ._data import Data, default, resolve
from ._listing import module_dir as _module_dir
from ._typing import NotRequired, TypedDict


class ActionAllocate(Data, of='Action'):
    """Allocate a machine in MAAS, and record its owner, node name, zone and creation time on it."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node that will run on the machine."""
    system_id: str
    """MAAS system ID of the machine to allocate."""
    verb: Literal['allocate']
    zone: str
    """MAAS availability zone of the machine."""


class ActionApplyInPlace(Data, of='Action'):
    """Update the labels and taints of a running node without replacing it."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    inplace_revision: str
    """Hash of the new labels and taints."""
    node: str
    """Name of the node whose labels and taints to update."""
    verb: Literal['apply_in_place']


class ActionAttachEndpoint(Data, of='Action'):
    """Add a node to the control-plane endpoint, so that it receives API traffic."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node to add to the control-plane endpoint."""
    verb: Literal['attach_endpoint']


class ActionCancelDrain(Data, of='Action'):
    """Stop draining a node and uncordon it."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node to uncordon."""
    verb: Literal['cancel_drain']


class ActionDeleteNodeObject(Data, of='Action'):
    """Delete a Kubernetes Node object. This action cannot be undone."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node to delete."""
    verb: Literal['delete_node_object']


class ActionDeploy(Data, of='Action'):
    """Deploy an allocated machine as a node. This action cannot be undone."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    mode: DeployMode
    """Whether the node initializes the control plane, joins the control plane or joins as a worker."""
    node: str
    """Name of the node to deploy."""
    revision: str
    """Revision (configuration hash) to deploy."""
    system_id: str
    """MAAS system ID of the machine to deploy."""
    verb: Literal['deploy']


class ActionDetachEndpoint(Data, of='Action'):
    """Remove a node from the control-plane endpoint."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node to remove from the control-plane endpoint."""
    verb: Literal['detach_endpoint']


class ActionDrain(Data, of='Action'):
    """Cordon a node and evict its pods."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    deadline_ms: int
    """Deadline for the drain, in milliseconds since the Unix epoch."""
    node: str
    """Name of the node to drain."""
    verb: Literal['drain']


class ActionFinishDeleted(Data, of='Action'):
    """Mark a cluster or gateway as deleted. This action cannot be undone."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    cluster: str
    """Name of the deleted cluster or gateway."""
    forced: bool
    """Whether this is the result of a force delete."""
    orphans: list[str]
    """MAAS system IDs of the machines that were not released."""
    verb: Literal['finish_deleted']


class ActionMoveEtcdLeader(Data, of='Action'):
    """Transfer etcd leadership to another node."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    from_: str
    """Name of the node that is the current etcd leader."""
    to: str
    """Name of the node that becomes the etcd leader."""
    verb: Literal['move_etcd_leader']


class ActionNotify(Data, of='Action'):
    """Send a notification to operators."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    args: dict[str, Any]
    """Details of the notification, such as the machine's system ID."""
    code: str
    """Type of the notification, such as `SuggestMarkBroken` or `PendingStuck`."""
    verb: Literal['notify']


class ActionPowerCycle(Data, of='Action'):
    """Power-cycle a node's machine. This action cannot be undone."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node whose machine to power-cycle."""
    verb: Literal['power_cycle']


class ActionPowerOn(Data, of='Action'):
    """Power on a node's machine."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    node: str
    """Name of the node whose machine to power on."""
    verb: Literal['power_on']


class ActionRecord(Data, of='Action'):
    """Store a timestamp durably, so that later observations include it."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    cluster: str
    """Name of the cluster or gateway that the timestamp belongs to."""
    field: RecordField
    """Which timestamp of the cluster or node to store."""
    node: str | None = None
    """Name of the node that the timestamp belongs to. Only set for `joined_ms`."""
    value: int
    """The timestamp, in milliseconds since the Unix epoch."""
    verb: Literal['record']


class ActionRelease(Data, of='Action'):
    """Release a machine in MAAS, without the `force` option. Irreversible."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    erase: Erase
    """How to erase the machine's disks."""
    system_id: str
    """MAAS system ID of the machine to release."""
    verb: Literal['release']


class ActionRemoveEtcdMember(Data, of='Action'):
    """Remove a member from etcd. This action cannot be undone."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    kind: MemberKind
    """Whether the member is a voter or a learner."""
    member_id: str
    """ID of the etcd member to remove."""
    verb: Literal['remove_etcd_member']


class ActionUnknown(Data, of='Action'):
    """A pending action whose verb this release does not recognize. The engine waits for it to finish."""

    attempt: int
    """Number of this attempt at the action, starting at 1. The number is used only for display."""
    guard: Guard | None = None
    """Preconditions to check immediately before executing the action. An action without a guard is unconditional."""
    id: str
    """Identifier in the form `{cluster}/{pool}/{node}/{verb}`. A part that does not apply is `-`. For a machine
    without a node, the node part is the MAAS system ID.
    """
    verb: Literal['unknown']


class AddonProfile(Data):
    """Palette add-on profile of a cluster, such as a load balancer or monitoring."""

    name: str
    """Name of the add-on profile."""
    packs: list[PackOverride] = default([])
    """Pack values for this cluster, which override the values in the add-on profile. Default: none."""
    scope: ProfileScope | None = None
    """Scope in which to find the add-on profile. Default: the scope of the attached profile with this name, or else
    the first of `project`, `tenant` and `system` that has the profile.
    """
    variables: dict[str, VariableValue] = default({})
    """Values for the add-on profile's variables, keyed by variable name. Each value is a string, or a secret such as
    `{env: GRAFANA_PASSWORD, version: 2}`. Default: none.
    """
    version: str | None = None
    """Version of the add-on profile, or `latest` for the highest published version that is not a pre-release. Default:
    the attached version, or `latest` if none is attached and in a run that applies the profile's document too.
    """


class Admission(Data):
    """The result of an accepted request: the new desired state and any warnings."""

    desired: Desired
    """The desired state with the request applied. Store it as `World.desired`."""
    warnings: list[Finding]
    """Warnings that did not prevent the request from being accepted."""


class AdoptedMachines(Data):
    """The result of an adoption."""

    already_members: list[str]
    """The hostnames of the selected machines that were members already."""
    machines: list[str]
    """The hostnames of the machines that became members."""
    name: str
    """The name of the document."""
    notes: list[str]
    """What the adoption assumed, and what the next `apply` will do."""
    pool: str
    """The pool that the machines joined."""
    warnings: list[Problem]
    """The warnings of the preview."""


class AdoptionPreview(Data):
    """The plan for an adoption."""

    already_members: list[str]
    """The hostnames of the selected machines that are members already."""
    blockers: list[Problem]
    """The problems that prevent the adoption."""
    feasible: bool
    """Whether the machines can be adopted. If not, `blockers` has the reasons."""
    machines: list[str]
    """The hostnames of the machines that will become members."""
    name: str
    """The name of the document."""
    next_apply: PoolsPreview | None = None
    """What `apply` would do after the adoption. Absent if a selected machine cannot join the pool at all."""
    notes: list[str]
    """What the adoption assumes because MAAS cannot confirm it."""
    pool: str
    """The pool that the machines join."""
    warnings: list[Problem]
    """Warnings, for example about machines that the next `apply` will replace."""

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class AffectedResource(Data):
    """A resource in use that an operation may release, redeploy or delete."""

    installation: int | None = None
    """The MAAS ID of the current installation on a machine in a machine pool."""
    kind: ResourceKind
    """The kind of resource."""
    name: str
    """The name of the resource."""
    pool: str | None = None
    """The pool of a machine."""
    taken_ms: int | None = None
    """When a machine in a machine pool was allocated, in milliseconds since the epoch. This tells allocations apart,
    because the system ID stays the same.
    """
    uid: str
    """The MAAS system ID of a machine in a machine pool. Otherwise the UID in Palette or Kubernetes."""


class Alternative(Data):
    """Summary of a preview of the same request with a different strategy or one more spare machine."""

    change: Change
    """How this alternative differs from the requested plan."""
    duration_p50_s: int
    """Estimated duration in seconds, if every step takes its median time."""
    feasible: bool
    """Whether the alternative plan reaches the desired state."""
    min_available: dict[str, int]
    """Minimum number of available nodes in each pool at any time, keyed by `cluster/pool`."""
    peak_machines: dict[str, int]
    """Maximum number of machines that each pool uses at any time, keyed by `cluster/pool`."""


class AppliedCluster(Data):
    """The result of applying a cluster document."""

    changes: list[ClusterChange]
    """The changes made to an existing cluster. Empty if it was up to date."""
    duration_s: int
    """The duration in seconds, on the driver's clock."""
    is_new: bool
    """Whether this operation created the cluster."""
    look: DriverStatus
    """The last observed status of the cluster."""
    name: str
    """The cluster's name."""
    uid: str
    """The cluster's UID."""
    warnings: list[Problem] = default([])
    """Risks, document fields that had no effect, and changes that other clients made during the operation."""


class AppliedPools(Data):
    """The result of applying a machine pools document."""

    duration_s: int
    """The duration of the operation, in seconds."""
    look: DriverStatus
    """The final status of the machines."""
    name: str
    """The name of the document."""
    warnings: list[Problem]
    """Warnings about machines that were skipped because they are locked or in maintenance."""


class AppliedProfile(Data):
    """The result of applying a cluster profile document."""

    changes: list[ProfileChange]
    """The changes that were made. For a new version, the differences from the previous one."""
    is_new: bool
    """Whether this operation published the version for the first time."""
    name: str
    """The name of the profile."""
    uid: str
    """The UID of this version in Palette."""
    version: str
    """The published version."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class BackupPolicy(Data):
    """Settings for scheduled backups of the cluster's Kubernetes objects and volumes."""

    include_all_disks: bool = False
    """Include persistent volumes in the backups. Default: `true` for a new policy. An existing policy keeps its value."""
    include_cluster_resources: IncludeClusterResources = 'auto'
    """Whether to back up cluster-scoped Kubernetes resources: `always`, `never` or `auto`. With `auto`, a backup
    includes only the cluster-scoped resources that are related to the backed-up objects. Default: `auto`.
    """
    location: str
    """Name of the backup location in Palette."""
    namespaces: list[str] = default([])
    """Namespaces to back up. Default: all namespaces."""
    prefix: str | None = None
    """Prefix for backup names."""
    schedule: Schedule
    """Cron schedule for the backups."""
    ttl_hours: int
    """Retention period of each backup, in hours. The minimum is 1 hour."""


class BindingSubject(Data):
    """A user, group or service account in a role binding."""

    kind: BindingSubjectKind
    """Kind of the subject: `User`, `Group` or `ServiceAccount`."""
    name: str
    """Name of the subject. A user or group has the name that your identity provider gives it."""
    namespace: str | None = None
    """Namespace of a service account. This field is required for a service account, and not allowed otherwise."""


class CapacityReport(Data):
    """Result of `check_capacity`: whether there are enough free machines for each pool of a cluster."""

    enough: bool
    """Whether every pool can get all the machines that it needs."""
    pools: list[PoolCapacity]
    """Result for each pool: the control plane first, then the worker pools in order."""

    def __bool__(self) -> bool:
        """Returns `enough`."""
        return self.enough


class Check(Data):
    """The result of one preflight check."""

    name: CheckName
    """The subject of the check."""
    outcome: CheckOutcome
    """The outcome of the check."""
    problems: list[Problem] = default([])
    """The errors and warnings that the check found."""
    summary: str
    """A short summary of the result."""

    def __bool__(self) -> bool:
        """Returns `False` if the check has failed."""
        return self.outcome != "failed"


class Choice(Data):
    """One possible answer to a wizard question."""

    detail: str = ''
    """Additional information, such as `5 matching machines`."""
    value: Any
    """The value to submit as the answer."""


class CloudAccount(Data):
    """Palette cloud account that gives access to MAAS. The MAAS API key comes from the environment, never from the
    document.
    """

    gateway: str
    """Name of the Private Cloud Gateway through which Palette reaches MAAS. A self-hosted Palette also has the
    built-in `System Private Gateway`.
    """
    maas_url: str | None = None
    """URL at which the gateway reaches MAAS, such as `http://10.11.12.13:5240/MAAS`. A new cloud account gets this URL,
    and an existing account must have it. Default: the URL that palette-maas uses for MAAS.
    """
    name: str
    """Name of the Palette cloud account. `apply` creates the cloud account if it does not exist."""


class ClusterChangeAddonProfile(Data, of='ClusterChange'):
    """An add-on profile to attach, upgrade, configure or detach."""

    details: list[str]
    """The packs and variables that differ, without their values."""
    from_: str | None = None
    """The attached version. Absent if the profile is not attached."""
    kind: Literal['addon_profile']
    name: str
    """The name of the profile."""
    to: str | None = None
    """The desired version. Absent if the profile is to be detached."""


class ClusterChangeNewPool(Data, of='ClusterChange'):
    """A node pool to add."""

    kind: Literal['new_pool']
    pool: str
    """The name of the pool."""
    size: int
    """The number of nodes."""


class ClusterChangePool(Data, of='ClusterChange'):
    """A changed node pool."""

    fields: list[str]
    """The fields that differ."""
    kind: Literal['pool']
    pool: str
    """The name of the pool."""
    replaces_nodes: bool
    """Whether the change replaces the nodes of this pool."""


class ClusterChangeProfile(Data, of='ClusterChange'):
    """A different cluster profile, profile version or pack values."""

    from_: str
    """The name and version of the attached profile."""
    kind: Literal['profile']
    packs: list[str]
    """The packs that differ, by name and version or as `values of …`."""
    replaces_nodes: bool
    """Whether the change replaces nodes. Pools that skip updates keep their nodes."""
    to: str
    """The name and version of the desired profile."""


class ClusterChangeRemovedPool(Data, of='ClusterChange'):
    """A node pool to remove. It is removed after all new nodes are running."""

    kind: Literal['removed_pool']
    pool: str
    """The name of the pool."""
    size: int
    """The number of nodes."""


class ClusterChangeSettings(Data, of='ClusterChange'):
    """Changed cluster-wide settings, such as tags, SSH keys or a schedule."""

    fields: list[str]
    """The fields that differ."""
    kind: Literal['settings']
    replaces_nodes: bool
    """Whether the change replaces all nodes."""


class ClusterDocument(Data):
    """Desired configuration of a Kubernetes cluster on MAAS machines: the contents of `cluster.yaml`.

    The document defines a control plane, worker pools and network ranges. Its `managed_by` field selects Palette or
    Cluster API to create and update the cluster. It contains no credentials. See `examples/cluster.yaml` for a
    commented example.
    """

    addon_profiles: list[AddonProfile] = default([])
    """Palette add-on profiles to attach, upgrade and configure. Default: none."""
    addons: list[str] = default([])
    """Kubernetes manifests to install in the cluster, such as the CNI plugin. Each entry is either the path of a
    manifest file, relative to the document, or a manifest written inline as multi-line YAML. With Palette, use
    `addon_profiles` instead. Default: none.
    """
    cloud_account: CloudAccount | None = None
    """Palette cloud account that gives access to MAAS. This field is required when `managed_by` is `palette`."""
    cluster_profile: ClusterProfile | None = None
    """Palette cluster profile to deploy, with optional pack overrides. This field is required when `managed_by` is
    `palette`.
    """
    control_plane: ControlPlaneDocument
    """Size, machine constraints and update settings of the control plane."""
    deletion_protection: bool = False
    """Refuse to delete the cluster, until an `apply` has removed this setting. The protection starts when the creation
    has finished. Default: `false`.
    """
    description: str | None = None
    """Free-text description of the cluster."""
    domain: str
    """MAAS DNS domain of the cluster's machines. You cannot change the domain after the cluster is created."""
    features: Features = default({})
    """Palette management features: OS patching, scans and backups. All of the features are disabled by default."""
    image: str | None = None
    """MAAS image to deploy, such as `ubuntu/jammy` or `custom/golden`. Cluster API requires an image that includes
    Kubernetes. With Palette, the OS pack of the cluster profile selects the image.
    """
    kubernetes_version: Version | None = None
    """Kubernetes version of the nodes, such as `1.33.4`. Cluster API requires this field. With Palette, set this field
    to the cluster profile's Kubernetes version, so that palette-maas can check an upgrade before it starts.
    """
    managed_by: ManagedBy = 'palette'
    """Back end that creates and updates the cluster: `palette`, or `cluster_api` (Cluster API with the MAAS provider).
    A cluster document with `managed_by: engine` can be previewed but not applied. Default: `palette`.
    """
    max_lost: Pct | None = None
    """Maximum number of in-use machines that one run with this document may release or redeploy. If the plan exceeds
    this limit, the run fails before it changes anything. The limit is a number, or a percentage of the current
    machines (rounded down). `delete` ignores it. Default: no limit.
    """
    name: str
    """Name of the cluster: 1 to 63 lowercase letters, digits and dashes. Palette may accept only 3 to 33."""
    namespaces: list[NamespaceDocument] | None = None
    """Namespaces that Palette creates in the cluster, with their quotas. `apply` never deletes a namespace."""
    network: NetworkDocument = default({})
    """IP address ranges for machines, pods and services."""
    ntp_servers: list[str] = default([])
    """NTP servers for the nodes. Default: the servers configured in the image."""
    pause_agent_upgrades: bool | None = None
    """Keep Palette's agent in the cluster at its version when Palette itself is upgraded. Default: `false`."""
    project: str | None = None
    """Name or UID of the Palette project of the cluster. It overrides `PALETTE_PROJECT`, the login profile and
    the project of the driver's client. Default: their project.
    """
    role_bindings: list[RoleBindingDocument] | None = None
    """Role bindings that Palette creates in the cluster. Default: none."""
    schema_version: int = 1
    """Version of the document format, which must be 1. Default: 1."""
    ssh_keys: list[str] = default([])
    """Public SSH keys that are authorized to log in to the nodes, each as a line of `authorized_keys`. Default: none."""
    tags: list[str] = default([])
    """Palette tags for the cluster, each either `key:value` or a single word. Default: none."""
    time_zone: str | None = None
    """IANA time zone in which Palette schedules the cluster's maintenance, such as `Europe/Berlin`."""
    update_order: list[str] = default([])
    """Names of the worker pools, in the order in which to update them. Each listed pool is updated after the previous
    pool finishes, and unlisted pools are updated last. If the list is empty, Palette chooses the order, and
    `managed_by: engine` updates the pools in name order.
    """
    vm_hosts: bool = False
    """Register the cluster's machines as MAAS VM hosts, so that other clusters can run on them with `on_vm_hosts`. On
    VM hosts, the cluster's CNI plugin must not alter the host network: Cilium works, but Calico does not. Default:
    `false`.
    """
    workers: list[WorkerPoolDocument] = default([])
    """Worker pools of the cluster. Default: none."""

    if TYPE_CHECKING:

        @overload
        def __init__(self, fields: Mapping[str, Any], /) -> None: ...
        @overload
        def __init__(
            self,
            *,
            addon_profiles: list[AddonProfile] = ...,
            addons: list[str] = ...,
            cloud_account: CloudAccount | None = ...,
            cluster_profile: ClusterProfile | None = ...,
            control_plane: ControlPlaneDocument,
            deletion_protection: bool = ...,
            description: str | None = ...,
            domain: str,
            features: Features = ...,
            image: str | None = ...,
            kubernetes_version: Version | None = ...,
            managed_by: ManagedBy = ...,
            max_lost: Pct | None = ...,
            name: str,
            namespaces: list[NamespaceDocument] | None = ...,
            network: NetworkDocument = ...,
            ntp_servers: list[str] = ...,
            pause_agent_upgrades: bool | None = ...,
            project: str | None = ...,
            role_bindings: list[RoleBindingDocument] | None = ...,
            schema_version: int = ...,
            ssh_keys: list[str] = ...,
            tags: list[str] = ...,
            time_zone: str | None = ...,
            update_order: list[str] = ...,
            vm_hosts: bool = ...,
            workers: list[WorkerPoolDocument] = ...,
        ) -> None: ...
        def __init__(self, *given: Any, **fields: Any) -> None: ...


class ClusterMemory(Data):
    """State that the engine remembers about a cluster or gateway."""

    doubted_since_ms: int | None = None
    """Time since which the cluster's observations have been too incomplete to trust."""
    ghosts: dict[str, int] = default({})
    """Time at which the engine first saw each etcd member that has no node, keyed by member ID."""
    mass_failure: MassFailure | None = None
    """State of the circuit breaker that stops node removals after many nodes fail at once. Absent if it has not
    tripped.
    """
    terminating_since_ms: int | None = None
    """Time at which the cluster began Deleting or Aborting. The 15-minute wait for a force delete starts at this time."""


class ClusterObs(TypedDict):
    """Stored record of a cluster or gateway: its reported state and lifecycle timestamps."""

    abort_started_ms: NotRequired[int | None]
    """Time at which aborting the cluster's provisioning began, in milliseconds since the Unix epoch."""
    deletion_started_ms: NotRequired[int | None]
    """Time at which the cluster's deletion began, in milliseconds since the Unix epoch."""
    initialized: NotRequired[bool]
    """Whether the API server of the first control-plane node has ever responded. Once true, it stays true."""
    message: NotRequired[str | None]
    """Status or error message that Palette reports."""
    orphans: NotRequired[list[str]]
    """MAAS system IDs of the machines that a force delete left unreleased, including those of earlier clusters with
    the same name.
    """
    provisioned_ms: NotRequired[int | None]
    """Time at which all of the cluster's pools first had all of their nodes, in milliseconds since the Unix epoch."""
    rebuilding: NotRequired[str | None]
    """Description of a storage rebuild in progress, such as `ceph: 12 placement groups degraded`. While this is set,
    the engine drains and releases no further healthy nodes.
    """
    requested_ms: NotRequired[int | None]
    """Time at which the cluster's creation was requested. The time distinguishes clusters that reuse a name."""
    state: NotRequired[str | None]
    """State that Palette reports. For an engine-managed cluster, the only value is `deleted`."""
    update_started_ms: NotRequired[int | None]
    """Time at which the current update began, in milliseconds since the Unix epoch."""


class ClusterPreview(Data):
    """The changes that `apply` would make to a cluster."""

    agreement: SavedPlan | None = None
    """The plan to save and approve. Absent if the document cannot be applied."""
    blockers: list[Problem] = default([])
    """Problems that prevent applying the document."""
    changes: list[ClusterChange]
    """The differences between the cluster and the document. Empty for a new cluster."""
    feasible: bool
    """Whether the document can be applied, which means that `blockers` is empty."""
    in_use: int
    """The number of machines in use now."""
    is_new: bool
    """Whether the cluster will be created."""
    name: str
    """The cluster's name."""
    needs_approval: bool
    """Whether `apply` needs approval because it replaces nodes, or removes a pool that has some. See
    `approve_repave`.
    """
    not_managed: list[str] = default([])
    """The settings and pools that the cluster has, and that no document has set. `apply` keeps them."""
    plan: Plan
    """The steps and risks of the change. Empty if the change is infeasible as a whole."""
    project: str | None = None
    """The cluster's Palette project. Empty for the tenant scope. Absent if it is unknown or the back end has no
    projects.
    """
    remaining: list[RemainingWork] = default([])
    """What remains of earlier changes. The steps and the duration in `plan` include it."""
    removes: dict[str, list[str]] = default({})
    """The nodes that leave without a successor, by pool. Where the back end chooses, it has all candidates."""
    replaces: list[str]
    """The hostnames of the nodes that will be replaced."""
    unfinished: Unfinished | None = None
    """An earlier operation that is still in progress, and that `apply` will wait for."""
    warnings: list[Problem] = default([])
    """Problems that do not prevent applying the document."""
    without_workers_s: int
    """The longest time without a ready worker, in seconds. 0 if a worker is always ready, and for a new cluster."""

    @property
    def has_changes(self) -> bool:
        """Whether `apply` has anything to do."""
        return _native.call_engine(f"{self._of}.has_changes", {"preview": self}) == "true"

    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class ClusterProfile(Data):
    """Reference to a Palette cluster profile by name or UID, with optional overrides."""

    name: str | None = None
    """Name of the cluster profile. Identify the profile by either `name` or `uid`."""
    packs: list[PackOverride] = default([])
    """Pack values for this cluster, which override the values in the cluster profile. Default: none."""
    scope: ProfileScope | None = None
    """Scope in which to find the cluster profile by `name`. Default: the scope of the attached profile with this name,
    or else the first of `project`, `tenant` and `system` that has the profile.
    """
    secret_variables: dict[str, SecretVariable] = default({})
    """Profile variables whose values come from the environment, keyed by variable name. Each entry has the form
    `{env: REGISTRY_TOKEN, version: 2}`. Default: none.
    """
    uid: str | None = None
    """UID of the cluster profile. Identify the profile by either `name` or `uid`."""
    variables: dict[str, str] = default({})
    """Values for the profile's variables, keyed by variable name. Default: none."""
    version: str | None = None
    """Version of the cluster profile, or `latest` for the highest published version that is not a pre-release. It needs
    `name`. Default: the attached version, or `latest` for a new cluster and in a run that applies the profile's
    document too.
    """


class ClusterSpec(TypedDict):
    """Desired state of one cluster, in the form that the engine works with.

    A spec contains the cluster's pools and network, and records requests such as a pause or a deletion. Build one in
    code, or convert a cluster document with its `plan` method.
    """

    abort_requested_ms: NotRequired[int | None]
    """Time at which an abort of the cluster's provisioning was requested, in milliseconds since the Unix epoch."""
    allow_large_control_plane: NotRequired[bool]
    """Allow a control plane of 7 nodes on Palette, where validation otherwise accepts at most 5. Other back ends allow
    7 nodes either way.
    """
    confirmed_off: NotRequired[list[str]]
    """Names of the nodes that an operator has confirmed to be powered off."""
    control_plane: NotRequired[PoolSpec | None]
    """The control-plane pool. Absent for machine pools, which have no control plane."""
    delete_requested_ms: NotRequired[int | None]
    """Time at which the cluster's deletion was requested, in milliseconds since the Unix epoch."""
    etcd: NotRequired[Etcd]
    """Where the cluster's etcd runs, and whether its members are observable. Default: `stacked`."""
    force_delete: NotRequired[ForceDelete | None]
    """The accepted force delete request, if there is one."""
    id: str
    """Name of the cluster. The name must be unique among clusters and gateways."""
    maintenance_windows: NotRequired[list[Opening] | None]
    """The times at which the engine may start to drain a healthy worker, in order and without overlaps. Default: always."""
    managed_by: NotRequired[ManagedBy]
    """Back end that manages the cluster. For Palette and Cluster API, the engine validates, previews and reports
    status, but returns no actions. Default: `engine`.
    """
    network: NotRequired[NetSpec]
    """Subnet and IP address ranges of the cluster."""
    paused: NotRequired[bool]
    """Whether the cluster is paused. The engine does not create, replace or remove nodes of a paused cluster."""
    pcg_id: NotRequired[str | None]
    """Name of the gateway through which the cluster is created and deleted. If absent, the cluster never waits for a
    gateway.
    """
    priority: NotRequired[int]
    """Priority when clusters compete for machines, from 0 (highest) to 9 (lowest). Default: 5."""
    repave: NotRequired[Repave]
    """Approval state of changes that replace nodes. Default: `approved`."""
    requested_ms: int
    """Time at which the cluster was requested, in milliseconds since the Unix epoch. Earlier requests are provisioned
    first.
    """
    resumed_ms: NotRequired[int | None]
    """Time of the last resume request, in milliseconds since the Unix epoch. It clears any earlier rolling update
    suspension or open circuit breaker.
    """
    reuses_name: NotRequired[bool]
    """Whether a deleted cluster had the same name. If so, the engine ignores the observed record of that cluster."""
    update_order: NotRequired[list[str]]
    """Names of worker pools, in the order in which to update them. Unlisted pools go last, sorted by name."""
    workers: NotRequired[list[PoolSpec]]
    """The cluster's worker pools."""


class Condition(Data):
    """A status condition of a cluster or gateway, such as a lost etcd quorum or a shortage of machines."""

    args: dict[str, Any]
    """Details of the condition, such as the affected node."""
    code: ConditionCode
    """Code that identifies the status condition."""


class ControlPlaneDocument(Data):
    """The `control_plane` section of a cluster document: size, machine constraints and update settings."""

    allow_large_control_plane: bool = False
    """Allow a control plane of 7 nodes on Palette. Without this field, validation rejects a Palette cluster with more
    than 5 control-plane nodes. Cluster API allows 7 nodes either way. Default: `false`.
    """
    allow_workloads: bool = False
    """Allow workloads to be scheduled on the control-plane nodes. Default: `false`."""
    annotations: dict[str, str] | None = None
    """Kubernetes annotations that Palette sets on the pool's nodes. Default: none."""
    drain_deadline_s: int = 900
    """Time allowed for draining a node, in seconds. Palette does not support this field. Default: 900."""
    erase: Erase = 'none'
    """How to erase the disks when a machine is released: `none`, `quick` or `secure`. This field applies only with
    `managed_by: engine`. With Palette and Cluster API, MAAS and the Cluster API provider control erasure. Default:
    `none`.
    """
    health_check_override: str | None = None
    """YAML text with the `MachineHealthCheck` settings that Palette uses for this pool, such as `maxUnhealthy` and
    `nodeStartupTimeout`. Changing the settings replaces the pool's nodes. An empty string removes the override.
    """
    in_memory: bool = False
    """Deploy the nodes to memory (ephemeral deployment) without writing to the disks. In-memory nodes require Cluster
    API and at least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release
    series. Default: `false`.
    """
    labels: dict[str, str] = default({})
    """Kubernetes labels to set on the pool's nodes. Default: none."""
    machines: MachineRequirements
    """Constraints for allocating the pool's MAAS machines."""
    max_unhealthy: Pct = '40%'
    """Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. A value of 0
    disables the replacement of unhealthy nodes. Only Cluster API uses this field.
    In a pool of one or two, `40%` allows one node. Default: `40%`.
    """
    name: str = 'control-plane'
    """Name of the control-plane pool. With `managed_by: engine`, the pool's nodes are named `{name}-1`, `{name}-2` and
    so on. Default: `control-plane`.
    """
    on_drain_deadline: OnDrainDeadline = 'wait'
    """Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
    node's removal despite PodDisruptionBudgets. Palette does not support this field. Default: `wait`.
    """
    on_no_spare: OnNoSpare = 'wait'
    """Action to take if an Expand First rolling update finds no free machine for the new node: `wait`,
    `fallback_contract` or `refuse`. After an update has started, Palette and Cluster API always wait for a free
    machine. Default: `wait`.
    """
    on_vm_hosts: bool = False
    """Run the nodes as virtual machines that MAAS creates on its VM hosts. For virtual nodes, the minimums in
    `machines` set the size of each VM, and the disk defaults to 60 GB. The resource pool, zones and tags in
    `machines` select the VM hosts. Default: `false`.
    """
    rolling_update: Strategy = 'expand_first'
    """Strategy for replacing outdated nodes: `expand_first`, or `contract_first` (requires at least 3 nodes).
    Default: `expand_first`.
    """
    size: int
    """Number of control-plane nodes: 1, 3, 5 or 7."""
    taints: list[Taint] = default([])
    """Kubernetes taints to set on the pool's nodes. Default: none."""


class Decision(Data):
    """The result of `decide`: the actions to execute now, the current status, and the reasons for both.

    Execute `actions` in order, and keep `memory` for the next call. Call `decide` again when the observed state
    changes, or at `next_wakeup_ms` at the latest.
    """

    actions: list[Action]
    """Actions to execute now, in this order."""
    diagnostics: list[Diagnostic]
    """Inconsistencies that the engine found in its input."""
    explain: list[Explain]
    """Explanations of what the engine did or is waiting for, for everything that is not in its desired state."""
    memory: Memory
    """Engine state to pass as `World.memory` in the next call."""
    next_wakeup_ms: int | None = None
    """Latest time at which to call `decide` again, in milliseconds since the Unix epoch. If absent, call it when the
    observed state changes.
    """
    status: FleetStatus
    """Current status of every cluster, gateway and pool."""


class DeletedCluster(Data):
    """The result of deleting a cluster or a gateway."""

    dns_names: list[Leftover] = default([])
    """MAAS DNS names of its API server, which Palette never removes. They are harmless."""
    duration_s: int
    """Seconds until all machines were released, on the driver's clock."""
    leftovers: list[Leftover]
    """Resources that you must remove manually. Normally empty."""
    machines: list[ObservedMachine]
    """Its former machines, with their current MAAS status. The label is `not verified` if MAAS has not shown whether a
    machine is released. Such an entry without a hostname stands for machines that could not be identified.
    """
    name: str
    """The name of the cluster or gateway."""
    objects: list[Leftover] = default([])
    """Objects that remain in the Cluster API management cluster. They are harmless."""
    uid: str | None = None
    """The UID that it had. Absent if it was already deleted."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class DeletedProfile(Data):
    """The result of deleting one version of a cluster profile."""

    name: str
    """The name of the profile."""
    uid: str
    """The UID that the version had."""
    version: str
    """The deleted version."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class DeletionPreview(Data):
    """The effects of deleting a cluster, a gateway or machine pools."""

    agreement: SavedPlan | None = None
    """The plan to save and approve. Absent if there are blockers."""
    blockers: list[Problem]
    """Problems that prevent the deletion."""
    machines: list[str]
    """The hostnames of the machines that will be released."""
    name: str
    """The name of the cluster, gateway or machine pools."""
    warnings: list[Problem] = default([])
    """Problems that do not prevent the deletion, such as checks that were skipped."""

    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class Desired(TypedDict):
    """Desired state of all clusters and gateways. Change it only through `admit`, which validates each
    request.
    """

    clusters: NotRequired[list[ClusterSpec]]
    """Desired state of each cluster."""
    maintenance: NotRequired[list[MachineSet]]
    """Machines that are in maintenance. The engine drains their nodes, and skips them until the maintenance ends."""
    pcgs: NotRequired[list[PcgSpec]]
    """Specs of all Private Cloud Gateways."""
    schema_version: NotRequired[int]
    """Version of the desired state's format, which must be 1."""


class Diagnostic(Data):
    """An inconsistency that the engine found in its input, such as a duplicate ID."""

    args: dict[str, Any]
    """Details of the inconsistency, such as the affected machine."""
    code: DiagnosticCode
    """Code that identifies the inconsistency that the engine found."""


class Difference(Data):
    """A figure whose observed value differs from the plan."""

    figure: Figure
    """The figure that differs."""
    observed: int
    """The observed value."""
    planned: int
    """The planned value."""
    subject: str = ''
    """The `"cluster/pool"` that the figure concerns, or empty for the whole operation."""


class DisownPreview(Data):
    """The plan for disowning machines."""

    blockers: list[Problem]
    """The problems that prevent the operation."""
    feasible: bool
    """Whether the machines can be disowned. If not, `blockers` has the reasons."""
    machines: list[str]
    """The hostnames of the machines that will leave their pools, or have already been disowned."""
    name: str
    """The name of the document."""
    warnings: list[Problem]
    """Warnings about work on the machines that will stay unfinished."""

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class DisownedMachines(Data):
    """The result of disowning machines."""

    machines: list[str]
    """The hostnames of the machines, which are still running."""
    name: str
    """The name of the document."""
    warnings: list[Problem]
    """The warnings of the preview."""


class DocumentCheck(Data):
    """The results of checking one document of a set."""

    file: str
    """The file that the document was read from."""
    kind: DocumentKind
    """The kind of the document."""
    name: str
    """The name of the document."""
    preflight: Preflight
    """The checks and their findings."""

    def __bool__(self) -> bool:
        """Returns whether all checks have passed."""
        return self.preflight.ok


class DocumentOutcome(Data):
    """The result for one document of a set. One of the optional fields is set."""

    cluster: AppliedCluster | None = None
    """The result of applying a cluster."""
    deleted_cluster: DeletedCluster | None = None
    """The result of deleting a cluster or gateway."""
    deleted_profile: DeletedProfile | None = None
    """The result of deleting a cluster profile."""
    file: str
    """The file that the document was read from."""
    gateway: InstalledGateway | None = None
    """The result of applying a gateway."""
    kind: DocumentKind
    """The kind of the document."""
    name: str
    """The name of the document."""
    pools: AppliedPools | None = None
    """The result of applying machine pools."""
    profile: AppliedProfile | None = None
    """The result of applying a cluster profile."""
    released_pools: ReleasedPools | None = None
    """The result of deleting machine pools."""


class DocumentPreview(Data):
    """The plan for one document of a set. One of the last five fields has its details."""

    agreement: SavedPlan | None = None
    """The plan to save and approve. Absent if there are blockers, and in an offline plan."""
    blockers: list[Problem]
    """Problems of this document that prevent the whole run."""
    cluster: ClusterPreview | None = None
    """The preview of applying a cluster or gateway."""
    deletion: DeletionPreview | None = None
    """The preview of a deletion."""
    file: str
    """The file that the document was read from."""
    has_changes: bool
    """Whether the run has anything to do for this document, or the document is blocked."""
    kind: DocumentKind
    """The kind of the document."""
    name: str
    """The name of the document."""
    offline: OfflinePreview | None = None
    """The change from the earlier version of the document, in an offline plan."""
    pools: PoolsPreview | None = None
    """The preview of applying machine pools."""
    profile: ProfilePreview | None = None
    """The preview of applying a cluster profile."""


class Drain(TypedDict):
    """Observed state of a node's drain."""

    blocker: NotRequired[str | None]
    """What is blocking the drain, such as `pdb namespace/name` for a PodDisruptionBudget."""
    by: NotRequired[DrainBy]
    """Whether the engine or an operator started the drain."""
    pods: NotRequired[list[str]]
    """Pods that still have to be evicted, as `namespace/name`."""
    pods_left: NotRequired[int]
    """Number of pods that still have to be evicted."""
    started_ms: NotRequired[int | None]
    """Time at which the drain began, in milliseconds since the Unix epoch."""
    state: NotRequired[DrainState]
    """Whether the drain is running, blocked or done."""


class DriverStatus(Data):
    """A snapshot of the status of a cluster or machine pools."""

    abort_started_ms: int | None = None
    """When the abort started, in milliseconds since the epoch."""
    at_ms: int
    """The time of the snapshot, in milliseconds since the epoch on the driver's clock."""
    conditions: list[ObservedCondition]
    """The provisioning conditions."""
    deletion_started_ms: int | None = None
    """When the deletion started, in milliseconds since the epoch."""
    faults: list[NodeFault] = default([])
    """The causes of failed deployments and stuck nodes. Only `status` reads them."""
    health: str | None = None
    """The health as Palette names it."""
    is_machine_pools: bool | None = None
    """Whether this is the status of machine pools."""
    kubernetes_version: str | None = None
    """The Kubernetes version that the cluster runs or is upgrading to. Absent for machine pools."""
    machines: list[ObservedMachine]
    """The MAAS machines that back the nodes, or did so earlier in this operation."""
    name: str | None = None
    """The name of the cluster, gateway or machine pools. Absent in the result of an operation on a cluster."""
    next_window_ms: int | None = None
    """When the next maintenance window opens, in milliseconds since the epoch. Present only while work is waiting for it,
    and only in a status that was read with the document.
    """
    nodes: list[ObservedNode]
    """The nodes."""
    remaining: list[RemainingWork] = default([])
    """The nodes to replace, machines to release, hooks to run and packs to install for the changes that were accepted."""
    repairs: list[RepairStatus] = default([])
    """The machines that are unhealthy, in repair or stuck. A stuck machine has left its pool, and is not in `nodes`."""
    repave_pending: bool
    """Whether replacing nodes is waiting for approval."""
    state: str | None = None
    """The state as Palette names it. Absent if it is not reported. `Deleted` also if the cluster no longer exists."""
    unknown_machines: list[str] = default([])
    """The names of the nodes whose machines are missing from `machines`, because the driver has no MAAS, or because MAAS
    hides them from its API key.
    """
    unready_packs: list[UnreadyPack] = default([])
    """The Palette packs that have failed, or that a running cluster is still installing."""


class Eligibility(Data):
    """Whether an operation or a configuration is allowed, and why."""

    action: DeleteAction | None = None
    """The operation that removes a cluster in this state. Only `can_delete` sets it."""
    allowed: bool
    """Whether the rules allow it."""
    code: Code | None = None
    """The error code, such as `E_FORCE_TOO_EARLY`. Absent if it is allowed."""
    hint: str
    """What to do instead. Empty if it is allowed."""
    reason: str
    """Why it is allowed or not."""
    retry_after_ms: int | None = None
    """The time until it becomes allowed, in milliseconds. Absent if waiting does not help."""

    @property
    def retry_after(self) -> timedelta | None:
        """The time until the operation becomes allowed, or `None` if waiting does not help."""
        return None if self.retry_after_ms is None else timedelta(milliseconds=self.retry_after_ms)

    @property
    def message(self) -> str:
        """The same as `reason`."""
        return self.reason

    def __bool__(self) -> bool:
        """Returns `allowed`."""
        return self.allowed


class Endpoints(Data):
    """The endpoints that a saved plan is valid for."""

    maas: str
    """The MAAS URL. Empty if the plan was made without MAAS."""
    management_cluster: str | None = None
    """The UID of the `kube-system` namespace of the Cluster API management cluster."""
    palette: str | None = None
    """The Palette URL."""
    project: str | None = None
    """The Palette project. Empty for the tenant scope."""


class EraseRate(TypedDict):
    """Disk throughput that is used to estimate how long a full erase takes."""

    deadline_min_s: int
    """Minimum deadline for an erase, in seconds. The deadline is the larger of this value and the 90th-percentile
    duration.
    """
    p50_mb_s: int
    """Median speed of erasing a disk, in MB/s."""
    p90_mb_s: int
    """Speed that 90% of disk erasures reach or exceed, in MB/s."""


class EtcdMember(TypedDict):
    """Observed state of one etcd member."""

    healthy: NotRequired[Tri]
    """Whether the member is reachable and in sync with the leader."""
    leader: NotRequired[bool]
    """Whether the member is the etcd leader."""
    learner: NotRequired[bool]
    """Whether the member is a learner, which does not vote yet."""
    member_id: str
    """etcd's ID for the member."""
    name: NotRequired[str]
    """Name of the member. Empty if the member has not started yet."""
    node: NotRequired[str | None]
    """Name of the node that the member runs on. Default: the node with the same name as the member."""
    peer_ips: NotRequired[list[str]]
    """IP addresses from the member's peer URLs."""


class EtcdView(TypedDict):
    """Observed membership and health of a cluster's etcd."""

    as_of_ms: int
    """Time at which etcd was queried, in milliseconds since the Unix epoch."""
    members: NotRequired[list[EtcdMember]]
    """The members that etcd reported."""
    reachable: NotRequired[bool]
    """Whether etcd responded when its members were queried."""


class EventApplyManifest(Data, of='Event'):
    """To register the gateway, run `kubectl apply -f` with this file on a cluster that can reach Palette. The file
    contains secrets.
    """

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    file: str
    """The path of the manifest."""
    kind: Literal['apply_manifest']


class EventCondition(Data, of='Event'):
    """A provisioning condition of the cluster changed. A failed condition can recover, and does not end the operation."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    condition: str
    """The type of the condition, such as `ControlPlaneNodeAdditionDone`."""
    kind: Literal['condition']
    message: str = ''
    """A description of the condition."""
    reason: str = ''
    """A one-word reason."""
    status: str
    """`True`, `False` or `Unknown`."""


class EventCreated(Data, of='Event'):
    """A resource was created."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['created']
    resource: Resource
    """The created resource."""


class EventDifference(Data, of='Event'):
    """An observed figure differs from the plan."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    difference: Difference
    """The planned and the observed figure."""
    kind: Literal['difference']


class EventLookFailed(Data, of='Event'):
    """A poll failed and will be retried."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    code: str
    """The stable error code."""
    kind: Literal['look_failed']
    message: str
    """The error message."""


class EventMachine(Data, of='Event'):
    """The MAAS status of a machine changed."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    from_: str | None = None
    """The previous status. Absent when the machine is first observed."""
    hostname: str
    """The hostname."""
    kind: Literal['machine']
    reason: str | None = None
    """For a failed machine, the error from MAAS and the last lines of the failed scripts."""
    system_id: str
    """The MAAS system ID."""
    to: str
    """The current status, as MAAS labels it."""


class EventNode(Data, of='Event'):
    """A node appeared or changed."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['node']
    node: str
    """The name of the node."""
    pool: str
    """The pool of the node."""
    ready: bool
    """Whether the node is ready."""
    state: str
    """The state as Palette names it, or `Gone` once the node is no longer listed."""
    zone: str | None = None
    """The MAAS zone of the node."""


class EventPaletteEvent(Data, of='Event'):
    """Palette recorded an event."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['palette_event']
    message: str
    """A description of the event."""
    reason: str = ''
    """A one-word reason."""
    severity: str = ''
    """The severity, as a free-form string."""


class EventProgress(Data, of='Event'):
    """The operation made progress."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    done: int
    """The number of nodes that are up to date or, in a deletion, of machines that are released."""
    kind: Literal['progress']
    percent: int
    """From 0 to 100. It never decreases within an operation."""
    total: int
    """The total number of nodes or machines."""


class EventRemoved(Data, of='Event'):
    """A resource that the driver had requested was removed."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['removed']
    resource: Resource
    """The removed resource."""


class EventRepavePending(Data, of='Event'):
    """Palette is waiting for approval to replace nodes."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['repave_pending']
    reasons: list[str] = default([])
    """The reasons that Palette gives."""


class EventReused(Data, of='Event'):
    """An existing resource is used instead of a new one."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['reused']
    resource: Resource
    """The existing resource."""


class EventState(Data, of='Event'):
    """The cluster's state or health changed."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    health: str | None = None
    """The health as Palette names it, such as `Healthy`. Absent if it is not reported."""
    kind: Literal['state']
    state: str
    """The state as Palette names it, such as `Provisioning`."""


class EventStep(Data, of='Event'):
    """The driver starts a step."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['step']
    message: str
    """A description of the step."""


class EventWarning(Data, of='Event'):
    """A problem that does not end the operation."""

    at_ms: int
    """Milliseconds since the epoch, on the driver's clock. In a simulation, this is simulated time."""
    document: str | None = None
    """The document of a set that the event belongs to: its name, or `KIND/NAME` if another document has that name too."""
    left_s: int | None = None
    """The estimated remaining time of the operation, in seconds. Absent if unknown."""
    up_to_date: bool | None = None
    """Whether a watch of machine pools found them up to date, and now waits for changes. Set only on a `step` event."""
    kind: Literal['warning']
    problem: Problem
    """The warning."""


class Evidence(Data):
    """A fact that supports the message of a `Problem`. It is printed as the line `label: value`."""

    label: str
    """What the value is, such as `requires`. The wording can change between releases."""
    value: str
    """The fact, such as `4 CPUs, 8192 MiB memory`."""


class Exclusion(TypedDict):
    """A temporary ban on allocating a machine, set by the caller."""

    until_ms: int
    """Time at which the exclusion ends, in milliseconds since the Unix epoch."""
    why: str
    """Reason for the exclusion, as a clause for use in messages, such as `an operator has removed it`."""


class Explain(Data):
    """Explains why the engine acted on a cluster, pool or node, or why it did not."""

    facts: dict[str, Any]
    """The values on which the rule based its verdict."""
    message: str
    """Human-readable explanation of the engine's decision."""
    rule: str
    """ID of the rule that applied, such as `CP-12`, `W-e` or `3.5.2b`. `docs/development/engine.md` has an index of the IDs."""
    rule_name: str
    """Descriptive name of the rule, such as `replace-outdated-workers`."""
    subject: str
    """Path of the cluster, pool or node, such as `c1`, `c1/cp` or `c1/cp/cp-1`."""
    unblocks_when: list[Unblock]
    """Events or operator actions that would end the wait."""
    verdict: Verdict
    """Whether the engine acted, is waiting, is blocked or declined to act."""


class Features(Data):
    """Palette management features of a cluster. Each feature is disabled unless you set it."""

    backup_policy: BackupPolicy | None = None
    """Scheduled backups of the cluster. Default: disabled."""
    machine_management: OsPatching | None = None
    """OS patching of the nodes. Default: disabled."""
    scan_policy: ScanPolicy | None = None
    """Scheduled compliance and security scans. Default: disabled."""


class Finding(Data):
    """An error or warning about a document, request or plan."""

    args: dict[str, Any]
    """The values in the message, in machine-readable form."""
    code: Code
    """Stable code that identifies the problem, such as `E_CAPACITY`."""
    hint: str
    """Suggested fix for the problem. May be empty."""
    message: str
    """Human-readable description of the problem."""
    path: str
    """Location of the problem: a JSON pointer into the input, or a cluster or pool path in a plan. Empty if it
    concerns the whole input.
    """
    severity: Severity
    """Whether the finding is an error or a warning."""


class FleetStatus(Data):
    """Status of all clusters and gateways."""

    clusters: dict[str, Status]
    """Status of each cluster, keyed by name."""
    pcgs: dict[str, Status]
    """Status of each Private Cloud Gateway, keyed by name."""


class ForceDelete(TypedDict):
    """Record of an accepted force delete request."""

    actor_role: Role
    """Role of the user who requested the force delete."""
    reason: NotRequired[str]
    """Free-text reason for the force delete."""
    requested_ms: int
    """Time at which the request was accepted, in milliseconds since the Unix epoch."""


class GatewayDocument(Data):
    """Desired configuration of a Palette Private Cloud Gateway: the contents of `gateway.yaml`.

    A gateway is a cluster of 1 or 3 nodes inside your network. Palette uses it to create and delete clusters on a MAAS
    that is behind a firewall. The document says where to read each secret from, and never contains one.
    """

    deletion_protection: bool = False
    """Refuse to delete the gateway, until an `apply` has removed this setting. The protection starts when the creation
    has finished. Default: `false`.
    """
    description: str | None = None
    """Free-text description of the gateway."""
    domain: str
    """MAAS DNS domain of the gateway's machines."""
    image_registry: ImageRegistry | None = None
    """Private registry that hosts the container images for installing the gateway. Default: Palette's registry."""
    kubernetes_version: Version | None = None
    """Kubernetes version of the gateway nodes, such as `1.33.4`."""
    maas: MaasAccess | None = None
    """MAAS URL and credentials for the gateway and its cloud account."""
    machine_management: OsPatching | None = None
    """OS patching of the gateway nodes. Default: disabled."""
    machines: MachineRequirements
    """Constraints for the MAAS machines of the gateway. Palette requires each gateway machine to have at least 4 CPU
    cores, 8192 MiB of memory and a 60 GiB (65 GB) disk.
    """
    managed_by: ManagedBy = 'palette'
    """Back end that manages the gateway. A gateway document with `managed_by: engine` can be previewed but not
    applied. Gateways do not support `cluster_api`. Default: `palette`.
    """
    name: str
    """Name of the gateway: 1 to 63 lowercase letters, digits and dashes. The name must be unique among clusters and
    gateways.
    """
    network: NetworkDocument = default({})
    """IP address ranges for machines, pods and services."""
    node_affinity: bool = False
    """Schedule all of Palette's system pods on control-plane nodes. Default: `false`."""
    ntp_servers: list[str] = default([])
    """NTP servers for the nodes. Default: the servers configured in the image."""
    on_no_spare: OnNoSpare = 'wait'
    """Action to take if a gateway upgrade finds no free machine for the new node: `wait`, `fallback_contract` or
    `refuse`. Default: `wait`.
    """
    palette: PaletteAccess | None = None
    """Palette URL and credentials for the gateway installation."""
    project: str | None = None
    """Name or UID of the Palette project in which to look for a shared account. It overrides `PALETTE_PROJECT`, the login profile and
    the project of the driver's client. Default: their project.
    """
    proxy: Proxy | None = None
    """HTTP proxy for the gateway and for every cluster that uses the gateway. Default: no proxy."""
    schema_version: int = 1
    """Version of the document format, which must be 1. Default: 1."""
    size: int
    """Number of gateway nodes: 1 or 3. You can scale a gateway up from 1 node to 3, but you cannot scale it down."""
    ssh_keys: list[str] = default([])
    """Public SSH keys that are authorized to log in to the nodes. Default: none."""
    ubuntu_pro_token: SecretSource | None = None
    """Source of the token that attaches the gateway nodes to an Ubuntu Pro subscription."""

    if TYPE_CHECKING:

        @overload
        def __init__(self, fields: Mapping[str, Any], /) -> None: ...
        @overload
        def __init__(
            self,
            *,
            deletion_protection: bool = ...,
            description: str | None = ...,
            domain: str,
            image_registry: ImageRegistry | None = ...,
            kubernetes_version: Version | None = ...,
            maas: MaasAccess | None = ...,
            machine_management: OsPatching | None = ...,
            machines: MachineRequirements,
            managed_by: ManagedBy = ...,
            name: str,
            network: NetworkDocument = ...,
            node_affinity: bool = ...,
            ntp_servers: list[str] = ...,
            on_no_spare: OnNoSpare = ...,
            palette: PaletteAccess | None = ...,
            project: str | None = ...,
            proxy: Proxy | None = ...,
            schema_version: int = ...,
            size: int,
            ssh_keys: list[str] = ...,
            ubuntu_pro_token: SecretSource | None = ...,
        ) -> None: ...
        def __init__(self, *given: Any, **fields: Any) -> None: ...


class GatewayQuestion(Data):
    """A question of the gateway wizard."""

    before: str | None = None
    """The path of the previous question. Remove its answer to go back."""
    choices: list[Choice] = default([])
    """The available choices."""
    explanation: str
    """An explanation of the answer's effect."""
    kind: AnswerKind
    """The type of answer that a wizard question expects."""
    path: str
    """The JSON pointer of the document field, which is also the key of the answer."""
    problems: list[Problem] = default([])
    """The validation errors of the answer that was given."""
    proposal: Any | None = None
    """The default answer, or `null` if there is none."""
    text: str
    """The short prompt."""


class GatewayStepAsk(Data, of='GatewayStep'):
    """The question to ask next."""

    ask: GatewayQuestion


class GatewayStepDone(Data, of='GatewayStep'):
    """The finished document."""

    done: GatewayDocument


class Guard(Data):
    """Preconditions of an action, which the caller checks against the current state immediately before executing it.

    Every field that is set must hold. Otherwise, the caller skips the action and reports `GuardFailed`.
    """

    field_absent: bool = False
    """The timestamp to record must not be stored yet. For `update_started_ms`, an older stored value is also allowed."""
    healthy_now: int | None = None
    """Minimum number of healthy etcd voters for the action to run."""
    healthy_voter: str | None = None
    """The node with this name must be a healthy etcd voter."""
    healthy_without: int | None = None
    """Minimum number of healthy etcd voters, excluding the member to remove."""
    leads: str | None = None
    """The node with this name must be the etcd leader."""
    locked: bool | None = None
    """The machine must be locked (`true`) or unlocked (`false`) in MAAS."""
    machine_left: bool = False
    """The node's pods must no longer be able to run. Its machine must be powered off, free, owned by another node or
    user, or confirmed off by an operator.
    """
    member_unhealthy: bool = False
    """The node's etcd member must be known to be unhealthy."""
    members: list[str] | None = None
    """The exact IDs of the members that etcd must have for the action to run."""
    no_learner: bool = False
    """Whether the action requires that etcd has no learner (non-voting member)."""
    no_machine_left: bool = False
    """Whether the action requires that the cluster has no machines left."""
    node_not_ready: bool = False
    """Whether the action requires that the node is not Ready."""
    owner: OwnerRule | None = None
    """The machine must have this owner, or no owner."""
    power: Power | None = None
    """The power state that the machine must be in for the action to run."""
    status: MachineStatus | None = None
    """The MAAS status that the machine must have for the action to run."""
    target_is_learner: bool = False
    """The etcd member to remove must be a learner."""
    terminating_or_not_member: bool = False
    """Either the cluster must be Deleting or Aborting, or the machine's node must not be an etcd member."""
    uninitialised: bool = False
    """The control plane must not be initialized, and none of its nodes may have joined."""
    view_max_age_s: int | None = None
    """Maximum age, in seconds, that the observed etcd state may have for the action to run."""


class HeldMachine(Data):
    """An allocated or deployed machine, and what holds it."""

    evidence: str | None = None
    """Why the machine is an orphan, or why its holder is unknown."""
    holder: HolderKind
    """What holds the machine."""
    holder_name: str | None = None
    """The name of the cluster, gateway or machine pools document."""
    hostname: str
    """The hostname."""
    orphan: bool
    """Whether the machine was deployed for a cluster that no longer exists."""
    owner: str | None = None
    """The MAAS user who owns the machine."""
    pool: str | None = None
    """The machine's pool within its holder."""
    release_command: str | None = None
    """The command that releases an orphan."""
    status: str
    """The MAAS status, such as `Deployed`."""
    system_id: str
    """The MAAS system ID."""


class Holder(Data):
    """The owner of a machine according to MAAS.

    Each part can be missing, because clusters can share a MAAS user and not every client writes annotations. Only
    contradicting values show that a machine has a new owner.
    """

    annotations: dict[str, str] = default({})
    """The workload annotations that identify the cluster."""
    owner: str | None = None
    """The MAAS user."""


class ImageRegistry(Data):
    """A private container registry that hosts the images for the gateway installation."""

    base_path: str | None = None
    """Base path of the images within the registry."""
    ca_certificate: str | None = None
    """Path to the certificate of the CA that signed the registry's TLS certificate."""
    insecure: bool = False
    """Skip verification of the registry's TLS certificate. Default: `false`."""
    mirrors: str | None = None
    """Path to a file that maps container registries to the mirrors to use instead."""
    name: str
    """Name of the registry."""
    password: SecretSource | None = None
    """Source of the password for the account in `user`."""
    url: str
    """URL of the registry, such as `https://registry.example.com`."""
    user: str | None = None
    """Username for the registry. If you set `user`, also set `password`."""


class InstalledGateway(Data):
    """The result of installing or updating a gateway."""

    account_uid: str
    """The UID of the gateway's cloud account."""
    changes: list[ClusterChange] = default([])
    """The changes made to a gateway that was already installed."""
    cluster_uid: str
    """The UID of the cluster that runs the gateway."""
    created: Created
    """The resources that the operation created."""
    duration_s: int
    """The duration of the operation in seconds, on the driver's clock."""
    name: str
    """The gateway name."""
    uid: str
    """The gateway's UID in Palette."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class KubernetesWorkers(Data):
    """Connection to the Kubernetes cluster in which the machines of the pools are worker nodes."""

    context: str | None = None
    """Name of the kubeconfig context to use. Default: the current context."""
    kubeconfig: str
    """Path to a kubeconfig file, relative to the document. The kubeconfig must authenticate with a token, a client
    certificate or an `exec` credential plugin.
    """


class Leftover(Data):
    """A resource that still exists after a deletion."""

    command: str | None = None
    """The shell command that removes the resource, if its ID is known. First check that nothing uses the resource."""
    detail: str
    """The reason why it counts as a leftover."""
    resource: Resource
    """The remaining resource."""


class Limits(TypedDict):
    """Maximum numbers of clusters, nodes and machines that the engine accepts."""

    clusters: NotRequired[int]
    """Maximum number of clusters and gateways. Default: 20000."""
    machines: NotRequired[int]
    """Maximum number of observed machines. Default: 200000."""
    nodes: NotRequired[int]
    """Maximum total number of nodes. Default: 200000."""


class MaasAccess(Data):
    """URL and credentials that the gateway uses for MAAS. The gateway's cloud account is created with the same values."""

    api_key: SecretSource
    """Source of the MAAS API key, which has the format `consumer:key:secret`."""
    preferred_subnets: list[str] = default([])
    """Subnets (CIDRs), in order of preference, for the IP addresses in the DNS record of each cluster's Kubernetes API
    server. Default: none.
    """
    share_with_projects: bool = False
    """Share the gateway's cloud account with all Palette projects. Default: `false`."""
    url: str
    """URL at which the gateway nodes reach MAAS, such as `http://10.11.12.13:5240/MAAS`. The URL must end in `/MAAS`."""


class Machine(TypedDict):
    """Observed state of a MAAS machine: its status, hardware, location and owner."""

    arch: NotRequired[str]
    """CPU architecture of the machine in MAAS notation, such as `amd64/generic`."""
    cpu: NotRequired[int]
    """Number of CPU cores in the machine."""
    disk_gb: NotRequired[list[int]]
    """Size of each disk in GB, with the boot disk first."""
    excluded: NotRequired[Exclusion | None]
    """Temporarily prevents the engine from allocating the machine. The engine remembers the exclusion until it
    expires.
    """
    hostname: NotRequired[str]
    """Hostname of the machine in MAAS."""
    locked: NotRequired[bool]
    """Whether the machine is locked in MAAS. The engine never changes a locked machine."""
    mem_mib: NotRequired[int]
    """Memory of the machine, in MiB."""
    owner: NotRequired[Owner | Mapping[str, Any] | None]
    """The cluster, pool and node that use the machine, as recorded in its MAAS agent name and workload annotations.
    This is not the MAAS user who owns it.
    """
    planned: NotRequired[PlannedAllocation | None]
    """The pool to which a plan has given the machine. While the machine is free and fits, that pool allocates it before
    any machine that the plan did not name.
    """
    power: NotRequired[Power]
    """Power state that MAAS reports."""
    reservation: NotRequired[str | None]
    """Name of the reservation that the machine belongs to. Only pools with the same `reservation` can allocate it."""
    resource_pool: NotRequired[str]
    """Name of the machine's MAAS resource pool."""
    status: MachineStatus
    """The machine's MAAS status, such as `ready` or `deployed`."""
    status_since_ms: NotRequired[int | None]
    """Time at which the machine entered this status, in milliseconds since the Unix epoch. MAAS does not report it, so
    it is only set if the caller tracks it.
    """
    system_id: str
    """MAAS system ID of the machine."""
    tags: NotRequired[list[str]]
    """Names of the machine's MAAS tags."""
    zone: NotRequired[str]
    """Name of the machine's MAAS availability zone."""


class MachineConditions(Data):
    """Constraints that a MAAS machine must meet to be allocated to a machine pool. Every constraint is optional."""

    arch: str | None = None
    """CPU architecture that a machine must have, in MAAS notation, such as `amd64/generic`. Default: any architecture."""
    availability_zones: list[str] = default([])
    """MAAS availability zones to spread the machines across. Default: any zone."""
    min_cpu: int = 0
    """Minimum number of CPU cores that a machine must have. Default: no minimum."""
    min_disk_gb: int = 0
    """Minimum size of a machine's boot disk, in GB (10⁹ bytes). Default: no minimum."""
    min_memory_mib: int = 0
    """Minimum memory that a machine must have, in MiB. Default: no minimum."""
    resource_pool: str = 'default'
    """MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool. Default:
    `default`.
    """
    tags: list[str] = default([])
    """MAAS tags that a machine must have. A machine needs all of the listed tags. Default: none."""


class MachineHolders(Data):
    """The allocated and deployed machines of a region."""

    machines: list[HeldMachine]
    """The machines, sorted by hostname."""
    warnings: list[Problem]
    """A warning for each source that could not be read completely."""


class MachineMemory(Data):
    """State that the engine remembers about a machine."""

    excluded: str | None = None
    """The caller's reason for excluding the machine until `quarantined_until_ms`. Absent if the machine is quarantined
    after a failure.
    """
    failures: list[int] = default([])
    """Times of the machine's failures in the last 24 hours, up to the 8 most recent."""
    orphan_since_ms: int | None = None
    """Time since which the machine has been allocated to a cluster without having a node."""
    quarantined_until_ms: int | None = None
    """Time until which the machine must not be allocated, in milliseconds since the Unix epoch."""
    returning_since_ms: int | None = None
    """Time at which the machine's release began, in milliseconds since the Unix epoch."""
    stuck: bool = False
    """Whether the machine's release has failed or exceeded its deadline."""
    tried_ms: int | None = None
    """Time at which the engine last retried releasing the machine, in milliseconds since the Unix epoch."""
    tries: int = 0
    """Number of times that the engine has retried releasing the machine."""


class MachinePool(Data):
    """A group of MAAS machines that are deployed with the same image and user data."""

    drain_deadline_s: int = 900
    """Time allowed for draining a node, in seconds. This field applies only if the document has a `kubernetes`
    section. Default: 900.
    """
    erase: Erase = 'none'
    """How MAAS erases the disks when a machine is released: `none`, `quick` or `secure`. Default: `none`."""
    image: str
    """MAAS image to deploy, such as `ubuntu/noble`. Changing the image replaces the pool's machines."""
    in_memory: bool = False
    """Deploy the image to memory (ephemeral deployment) without writing to the disks. In-memory deployment requires at
    least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release series.
    Default: `false`.
    """
    keep_disks: list[str] = default([])
    """Disks whose data is preserved when a machine is redeployed, such as `sdb`. Use the disk names that MAAS shows
    when the pool first keeps them. This field requires `same_machine: true`. Default: none.
    """
    machines: MachineConditions = default({'resource_pool': 'default'})
    """Constraints for allocating MAAS machines. Default: any machine in the MAAS resource pool `default`."""
    max_parallel: int = 1
    """Maximum number of machines that are replaced at the same time. Default: 1."""
    max_size: int | None = None
    """Maximum size to which `palette-maas pools scale` can scale the pool. If you set this field, also set `min_size`."""
    min_size: int | None = None
    """Minimum size to which `palette-maas pools scale` can scale the pool. If you set this field, also set `max_size`.
    The minimum must be at least 1, because palette-maas stores the pool's desired size on one of its machines in
    MAAS.
    """
    name: str
    """Name of the pool: 1 to 63 lowercase letters, digits and dashes. The name must be unique in the document."""
    on_drain_deadline: OnDrainDeadline = 'wait'
    """Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
    deletion of the remaining pods. Default: `wait`.
    """
    ready: ReadyCheck = default({'within_s': 900})
    """Readiness check for deployed machines. By default, a machine is ready as soon as it is deployed."""
    repair: Repair | None = None
    """Repair steps to try on an unreachable machine before it is replaced. Default: no repair."""
    rolling_update: Strategy = 'expand_first'
    """Strategy for replacing outdated machines: `expand_first`, `contract_first`, or `custom` with `max_surge` and
    `max_unavailable`. Default: `expand_first`.
    """
    same_machine: bool = False
    """Redeploy an outdated machine instead of replacing it with a different machine. Redeploying the same machine
    requires `rolling_update: contract_first` and a MAAS admin API key. Default: `false`.
    """
    size: int
    """Number of machines in the pool. If `min_size` and `max_size` are set, a new `size` still applies. You can also
    resize the pool with `palette-maas pools scale`.
    """
    tests: list[str] = default([])
    """Names or tags of MAAS testing scripts that a machine must pass before it is deployed. A machine that fails a
    test is marked Broken, and another machine is allocated instead. Default: none.
    """
    user_data: str | None = None
    """The machines' cloud-init user data: either a file path relative to the document, or inline multi-line text.
    Changing the user data's content replaces the pool's machines.
    """
    user_data_secrets: dict[str, SecretSource] = default({})
    """Secrets for the user data, by name, such as `{JOIN_TOKEN: {env: KUBEADM_TOKEN}}`. Each deployment reads them and
    replaces `${NAME}` in `user_data`. A `file` is relative to the document. A new value replaces no machine.
    Default: none.
    """


class MachineRequirements(Data):
    """Constraints for the MAAS machines of a node pool. A machine must meet all of them."""

    arch: Arch = 'amd64'
    """CPU architecture of the machines: `amd64` or `arm64`. Palette does not select machines by architecture, so also
    select them with a MAAS tag or resource pool. Default: `amd64`.
    """
    availability_zones: list[str] = default([])
    """MAAS availability zones to spread the nodes across. Default: any zone."""
    min_cpu: int
    """Minimum number of CPU cores that a machine must have."""
    min_disk_gb: int = 0
    """Minimum size of a machine's boot disk, in GB (10⁹ bytes). Palette does not select machines by disk size, so also
    select them with a MAAS tag or resource pool. Default: no minimum, or 65 for a gateway.
    """
    min_memory_mib: int
    """Minimum memory that a machine must have, in MiB."""
    resource_pool: str
    """MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool."""
    spread_by: str | None = None
    """Prefix of the MAAS tags that identify a failure domain within a zone, such as `rack-`. With `managed_by:
    engine`, nodes are spread across the tagged failure domains as well as across zones. Palette and Cluster API do
    not support this field.
    """
    tags: list[str] = default([])
    """MAAS tags that a machine must have. A machine needs all of the listed tags, but Palette versions before 4.9.14
    request only the last tag from MAAS. Default: none.
    """


class MachineSetMachine(TypedDict):
    """The machine with this MAAS system ID."""

    machine: str


class MachineSetTag(TypedDict):
    """All machines with this MAAS tag."""

    tag: str


class MachineSetZone(TypedDict):
    """All machines in this availability zone."""

    zone: str


class MaintenanceWindow(Data):
    """A weekly period in which palette-maas may start to take healthy machines out of service."""

    days: list[str] | None = None
    """Days on which the window opens, such as `sat`, `Saturday` or `mon-fri`. Default: every day."""
    duration_s: int
    """How long the window stays open, in seconds of elapsed time. It may extend past midnight. Maximum: one week."""
    start: str
    """Local time at which the window opens, such as `22:00` or `10pm`."""
    time_zone: str
    """IANA time zone of `days` and `start`, such as `Europe/Berlin` or `UTC`."""


class Manifests(Data):
    """The Cluster API manifests of a cluster."""

    objects: list[Any]
    """The objects in `yaml`, as values."""
    warnings: list[Problem] = default([])
    """Fields of the document that the manifests cannot express, each with its position, the effect and a workaround."""
    yaml: str
    """The YAML text for `kubectl apply -f`, Argo or Flux."""


class MassFailure(Data):
    """State of an open circuit breaker, which stops node removals after many nodes fail at once."""

    as_of_ms: int = 0
    """Timestamp of the last observation that was counted in `clear`, so that no observation is counted twice."""
    clear_: int = 0
    """Number of consecutive observations that no longer show many failed nodes. The engine resumes node removals after
    2 such observations.
    """
    since_ms: int
    """Time at which the engine stopped removing nodes because many had failed, in milliseconds since the Unix epoch."""


class Memory(Data):
    """State that `decide` carries from one call to the next, such as timers and failure counts.

    Copy the memory from each decision into the next `World`. Losing the memory is safe, but can delay a force delete or
    the quarantine of a failing machine.
    """

    clock_hwm_ms: int | None = None
    """Latest time (`now_ms`) that the engine has received. The engine uses this time to detect clock jumps."""
    clusters: dict[str, ClusterMemory] = default({})
    """State that the engine remembers about each cluster and gateway, keyed by name."""
    machines: dict[str, MachineMemory] = default({})
    """State that the engine remembers about each machine, keyed by MAAS system ID."""
    nodes: dict[str, NodeMemory] = default({})
    """State that the engine remembers about each node, keyed by `cluster/node`."""
    pools: dict[str, PoolMemory] = default({})
    """State that the engine remembers about each pool, keyed by `cluster/pool`."""
    v: int | None = None
    """Version of the format in which the engine stores its memory. The version is always 1."""


class NamespaceDocument(Data):
    """A Kubernetes namespace that Palette creates, with its resource quota."""

    cpu_cores: Any | None = None
    """Maximum number of CPU cores, such as `4` or `0.5`. A value of 0 removes the limit."""
    gpu_limit: int | None = None
    """Maximum number of NVIDIA GPUs. A value of -1 removes the limit."""
    memory_mib: int | None = None
    """Maximum memory, in MiB. A value of 0 removes the limit."""
    name: str
    """Name of the namespace. A regular expression between slashes, such as `/team-.*/`, sets the quota of each
    matching namespace. A leading `~` selects the namespaces that do not match.
    """


class NetSpec(TypedDict):
    """Subnet and IP address ranges of a cluster or gateway."""

    node_mask: NotRequired[int]
    """Prefix length of each node's pod IP range, which is allocated from `pod_cidr`. Use 64 for IPv6. Default: 24."""
    pod_cidr: NotRequired[str | None]
    """CIDR for pod IP addresses."""
    routable_pods: NotRequired[bool]
    """Whether pod IP addresses are routed outside the cluster. If so, `pod_cidr` must not overlap that of another
    cluster.
    """
    service_cidr: NotRequired[str | None]
    """CIDR for service IP addresses."""
    subnet: NotRequired[str | None]
    """ID of the subnet for the nodes. If absent, the engine does not check for free IP addresses."""
    vip: NotRequired[str | None]
    """Virtual IP address of the control-plane endpoint."""


class NetworkDocument(Data):
    """IP address ranges of a cluster or gateway. Every range is optional, and the ranges must not overlap."""

    machine_subnet: str | None = None
    """CIDR of the MAAS subnet in which the nodes get their IP addresses, such as `10.10.0.0/24`."""
    node_mask: int | None = None
    """Prefix length of each node's pod IP range, which is allocated from `pod_cidr`. Default: 24 for IPv4, 64 for
    IPv6.
    """
    pod_cidr: str | None = None
    """CIDR for pod IP addresses. The pod CIDR must not overlap `machine_subnet` or `service_cidr`."""
    routable_pods: bool = False
    """Whether pod IP addresses are routed between clusters. If `true`, a pod CIDR that overlaps another cluster's pod
    CIDR is an error instead of a warning. Default: `false`.
    """
    service_cidr: str | None = None
    """CIDR for service IP addresses. For IPv4, the prefix length must be between /12 and /28."""
    vip: str | None = None
    """Virtual IP address of the Kubernetes API server. The address must be in `machine_subnet`. palette-maas uses this
    field only to check the IP ranges for conflicts, because MAAS assigns the API server's actual address.
    """


class NetworkInput(TypedDict):
    """Input of `plan_network`."""

    desired: Desired
    """The clusters and gateways that need IP addresses."""
    policy: NotRequired[Policy]
    """Policy whose rolling update limits determine the peak number of IP addresses."""
    subnets: NotRequired[list[Subnet]]
    """The MAAS subnets and their numbers of free IP addresses."""


class NetworkOwner(Data):
    """Number of IP addresses that one cluster or gateway needs."""

    peak: int
    """Maximum number of IP addresses needed during a rolling update."""
    steady: int
    """IP addresses needed when no rolling update is in progress."""


class NetworkPlan(Data):
    """The IP addresses that clusters and gateways need, compared with what their subnets provide."""

    findings: list[Finding]
    """Errors and warnings, such as overlapping ranges or too few free IP addresses."""
    owners: dict[str, NetworkOwner]
    """IP addresses needed by each cluster and gateway, keyed by name."""
    subnets: dict[str, SubnetUse]
    """IP addresses needed in each subnet, keyed by subnet ID."""


class Node(TypedDict):
    """Observed state of a node. For the engine, a node exists as soon as its machine is allocated, before it joins
    Kubernetes.
    """

    cluster: str
    """Name of the cluster or gateway that the node belongs to."""
    cordoned: NotRequired[bool]
    """Whether the node is cordoned (unschedulable)."""
    created_ms: NotRequired[int]
    """Time at which the node's machine was allocated, in milliseconds since the Unix epoch. Stored in an annotation."""
    drain: NotRequired[Drain]
    """State of the node's drain, if one has started."""
    endpoint_attached: NotRequired[bool | None]
    """Whether the node is attached to the control-plane endpoint. Absent if the caller does not manage an endpoint."""
    facts: NotRequired[NodeFacts]
    """Claims, hooks and other facts that only the caller can know."""
    failed: NotRequired[str | None]
    """Reason why a new node will never become ready. Setting it makes the engine release the node's machine."""
    id: str
    """Name of the node in the form `{pool}-{k}`, unique in its cluster."""
    inplace_revision: NotRequired[str | None]
    """Hash of the node's current labels and taints."""
    joined_ms: NotRequired[int | None]
    """Time at which the node had first stayed Ready for the policy's `settle_s`. A `Record` action stores it in an
    annotation.
    """
    k8s_version: NotRequired[Version | None]
    """Version of the node's kubelet. A value that cannot be parsed is treated as absent."""
    maintenance: NotRequired[Maintenance]
    """Whether an operator has locked the node or put it into maintenance."""
    must_go: NotRequired[str | None]
    """Reason to replace the node regardless of its revision. Setting it makes the engine treat the node as outdated."""
    must_stay: NotRequired[str | None]
    """Reason to keep the node for now. Setting it makes the engine treat the node as locked. The text follows "it is"
    in messages, such as `kept until its backup has ended`.
    """
    object: NotRequired[bool]
    """Whether a Kubernetes Node object exists for the node. Default: `true`."""
    out_of_service: NotRequired[str | None]
    """Reason why the caller has taken the node out of service. Setting it has the same effect as the maintenance tag.
    The text follows "it is" in messages, such as `being repaired`.
    """
    pool: str
    """Name of the pool that the node belongs to."""
    ready: NotRequired[Tri]
    """Status of the node's Ready condition: true, false or unknown."""
    ready_since_ms: NotRequired[int | None]
    """Time at which `ready` last changed, in milliseconds since the Unix epoch."""
    rejoining: NotRequired[bool]
    """Whether the node is healthy, and is not ready only because it is returning from a cancelled drain. Its next drain
    waits for a maintenance window.
    """
    revision: NotRequired[str | None]
    """Revision (configuration hash) that the node was deployed with."""
    system_id: NotRequired[str | None]
    """MAAS system ID of the node's machine."""
    unready: NotRequired[str | None]
    """Reason why the node is not ready, if the caller runs its own health checks. While this is set, the engine
    neither restarts nor replaces the machine: the caller decides how long to wait.
    """
    zone: NotRequired[str | None]
    """MAAS availability zone of the node."""


class NodeFacts(TypedDict):
    """Facts about a node that only the caller can know. Each is optional, and has no effect by default."""

    can_boot: NotRequired[Tri]
    """Whether a power-on boots the installed system. If true, a node that loses power before it has joined is powered
    on. If false, the node cannot recover, so it opens no circuit breaker in a cluster that has been resumed.
    """
    changing: NotRequired[bool]
    """Whether the caller is changing the node in this iteration, so that the observation is about to be out of date.
    Every action on the node's machine waits.
    """
    claimed: NotRequired[bool]
    """Whether another operation has claimed the node and has not begun its work. No drain starts in the pool until the
    claim ends.
    """
    cordoned_by_operator: NotRequired[bool]
    """Whether an operator has cordoned the node, so that it stays cordoned if the engine cancels its own drain."""
    failed_tests: NotRequired[bool]
    """Whether the machine is in the status Failed testing after the caller's own tests. The engine then releases it if
    `must_go` is set or its pool is being removed.
    """
    has_workloads: NotRequired[bool]
    """Whether pods may be running on the node. It is then drained before any release, even if it has not joined."""
    hook_due: NotRequired[bool]
    """Whether a healthy node lacks only that hook, and the hook has not failed. The node's drain waits for it, unless
    `must_go` is set.
    """
    hook_running: NotRequired[bool]
    """Whether the hook that puts the node into service is running. The node's release waits for it."""
    is_empty: NotRequired[bool]
    """Whether no pod runs on the node. Otherwise, a Ready node that has not joined is drained before its release."""
    release_held: NotRequired[bool]
    """Whether the machine must not be released, even if its cluster is being deleted."""
    unusable: NotRequired[bool]
    """Whether the node is a successor on which Kubernetes schedules no pods. It does not count as available, and even if
    it is cordoned, it does not lower the number of nodes that must stay available.
    """


class NodeFault(Data):
    """The reason why a node has failed or is stuck."""

    cause: str
    """The cause, on one line."""
    name: str
    """The name of the node or its machine. Empty if the node has neither."""
    pool: str
    """The pool of the node."""


class NodeMemory(Data):
    """State that the engine remembers about a node."""

    power_cycle_ms: int | None = None
    """Time at which the engine last power-cycled the node's machine."""
    power_on_ms: int | None = None
    """Time at which the engine last powered on the node's machine."""
    suspect_since_ms: int | None = None
    """Time since which the node has been unhealthy, in milliseconds since the Unix epoch."""


class Observed(TypedDict):
    """A snapshot of all machines, nodes, etcd members and subnets, which the caller collects before each decision."""

    as_of_ms: int
    """Time of the snapshot in milliseconds since the Unix epoch, taken from the server's clock before the first read."""
    clusters: NotRequired[dict[str, ClusterObs]]
    """Reported state and lifecycle timestamps of each cluster and gateway, keyed by name."""
    etcd: NotRequired[dict[str, EtcdView]]
    """State of etcd, keyed by cluster or gateway name."""
    machines: NotRequired[list[Machine]]
    """All MAAS machines, both free and in use."""
    nodes: NotRequired[list[Node]]
    """Nodes of all clusters and gateways."""
    pcgs: NotRequired[dict[str, PcgObs]]
    """State of each Palette-managed gateway, keyed by name."""
    pending: NotRequired[list[PendingAction]]
    """Actions that the caller has started, and whose effects are not in this snapshot yet."""
    subnets: NotRequired[list[Subnet]]
    """MAAS subnets. The engine does not check for free IP addresses in a subnet that is not listed."""
    unread: NotRequired[list[str]]
    """Sources that could not be read: `machines`, `nodes/<cluster>` or `etcd/<cluster>`. The engine draws no
    conclusions from data that is missing from these sources.
    """


class ObservedCondition(Data):
    """A provisioning condition."""

    message: str
    """A description of the condition."""
    name: str
    """The type of the condition."""
    reason: str
    """A one-word reason."""
    status: str
    """`True`, `False` or `Unknown`."""


class ObservedMachine(Data):
    """The observed state of a MAAS machine."""

    back: bool
    """Whether the machine is released: it is free, or another user has allocated it since."""
    hostname: str
    """The hostname."""
    label: str
    """The status as MAAS labels it."""
    pool: str
    """The pool that the machine belongs or belonged to."""
    since_ms: int
    """When this status was first observed, in milliseconds since the epoch."""
    status: MachineStatus
    """The MAAS status."""
    system_id: str
    """The MAAS system ID."""


class ObservedNode(Data):
    """The observed state of a cluster node, or of a machine in a machine pool."""

    addresses: list[str]
    """The IP addresses of the node."""
    cordoned: bool
    """Whether the node is cordoned for maintenance."""
    created_ms: int | None = None
    """When the node was created, in milliseconds since the epoch."""
    name: str
    """The name of the node, which is the machine's hostname. A cluster's node keeps its name if the machine is renamed."""
    pool: str
    """The pool of the node."""
    ready: bool
    """Whether the node is ready."""
    state: str
    """The state as Palette names it. For a machine in a machine pool, the MAAS status, or `Running` once it is ready.
    An unhealthy node is never `Running`: in a cluster, it is `NotReady`, or `Unhealthy` if `ready` is still true.
    """
    system_id: str | None = None
    """The MAAS system ID of the node's machine. Absent until the node has a machine."""
    uid: str
    """The machine's UID in Palette, or the MAAS system ID of a machine in a machine pool."""
    zone: str | None = None
    """The MAAS zone."""


class OfflinePreview(Data):
    """The change between two versions of a document, planned without any server."""

    blockers: list[Problem]
    """Problems that prevent the change."""
    changes: dict[str, str]
    """The changed fields, each with a description of the change."""
    feasible: bool
    """Whether the change is possible, which means that `blockers` is empty."""
    is_new: bool = False
    """Whether only the new version has the document."""
    is_removed: bool = False
    """Whether only the earlier version has the document."""
    managed_by: ManagedBy
    """The back end that applies the document."""
    name: str
    """The name of the document."""
    plan: Plan
    """The steps and risks of the change."""
    warnings: list[Problem] = default([])
    """Changed fields that have no effect."""

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class Opening(TypedDict):
    """One occurrence of a maintenance window."""

    end_ms: int
    """When the window closes, in milliseconds since the Unix epoch. This time is outside the window."""
    start_ms: int
    """When the window opens, in milliseconds since the Unix epoch."""


class OsPatching(Data):
    """Settings for patching the operating system of the nodes."""

    patch_on_boot: bool = False
    """Apply OS patches once, when a node first boots. Default: `false`."""
    reboot_if_required: bool = False
    """Reboot a node if an OS patch requires a reboot. Default: `false`."""
    schedule: Schedule | None = None
    """Cron schedule for applying security patches. Default: no scheduled patching."""


class Owner(Data):
    """The cluster, pool and node that a machine is allocated to."""

    cluster: str
    """Name of the cluster or gateway that uses the machine."""
    node: str | None = None
    """Name of the node that runs on the machine, if known."""
    pool: str | None = None
    """Name of the pool that uses the machine, if known."""


class OwnerRuleIs(Data, of='OwnerRule'):
    """The machine must have this owner. An omitted pool or node matches any pool or node."""

    is_: Owner


class PackManifest(Data):
    """A Kubernetes manifest that is attached to a pack."""

    content: str
    """YAML text of the manifest. A single line without a colon is the path of a file, relative to the document."""
    name: str
    """Name of the manifest, which is unique in its pack."""


class PackOverride(Data):
    """Overrides the values of one pack in the cluster profile. Set at least one of `patch`, `append`, `presets` and `values`."""

    append: dict[str, Any] | None = None
    """List entries to add after `patch`, in the same shape. An entry that the list already has is not added again."""
    name: str
    """Name of the pack in the cluster profile."""
    patch: dict[str, Any] | None = None
    """Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key. All other
    text stays as it is. After an upgrade, the patch applies to the new version's values.
    """
    presets: list[str] = default([])
    """Names of the pack's presets to select, as in the Palette console. They apply before `patch`. Default: none."""
    tag: str | None = None
    """Version tag of the pack. Default: the version in the cluster profile."""
    values_: str = ''
    """YAML text that replaces the pack's whole `values.yaml`. A single line without a colon is the path of a file,
    relative to the document. Default: the profile's values.
    """


class PackValueChange(Data):
    """One changed value in a Palette pack. A value that may be secret is shown as `(hidden)`."""

    new: str | None = None
    """The new value as YAML, shortened if it is long. Absent if the value is removed."""
    old: str | None = None
    """The old value as YAML, shortened if it is long. Absent if the value is added."""
    pack: str
    """Name of the pack."""
    path: str
    """Path of the value, such as `charts.cilium.hubble.enabled`."""
    profile: str
    """Name of the cluster profile."""


class PaletteAccess(Data):
    """URL and credentials that the gateway installation uses for Palette. Set either `api_key`, or `user` and `password`."""

    api_key: SecretSource | None = None
    """Source of the Palette API key. The API key is required unless you set `user` and `password`."""
    ca_certificate: str | None = None
    """Path to the certificate of the private CA that signed Palette's TLS certificate. Omit this field if a public CA
    signed Palette's certificate.
    """
    insecure: bool = False
    """Skip verification of Palette's TLS certificate. Default: `false`."""
    organization: str | None = None
    """Palette organization to log in to, if the user belongs to several organizations."""
    password: SecretSource | None = None
    """Source of the password for the account in `user`."""
    url: str
    """URL of the Palette console, such as `https://console.spectrocloud.com`."""
    user: str | None = None
    """Email address of a Palette user to log in as, instead of using `api_key`. If you set `user`, also set
    `password`.
    """


class PcgObs(TypedDict):
    """State of a Palette-managed gateway, as reported by Palette."""

    healthy: NotRequired[bool]
    """Whether Palette reports the gateway as healthy."""
    size: NotRequired[int]
    """Number of gateway nodes."""
    state: NotRequired[str | None]
    """State that Palette reports for the gateway, such as `running`."""
    version: NotRequired[Version | None]
    """Version of the gateway. A value that cannot be parsed is treated as absent."""


class PcgSpec(TypedDict):
    """Desired state of a Private Cloud Gateway. The engine treats a gateway as a cluster with only a control-plane pool."""

    delete_requested_ms: NotRequired[int | None]
    """Time at which the gateway's deletion was requested, in milliseconds since the Unix epoch."""
    id: str
    """Name of the gateway. The name must be unique among clusters and gateways."""
    managed_by: NotRequired[ManagedBy]
    """Back end that manages the gateway. Default: `engine`."""
    network: NotRequired[NetSpec]
    """Subnet and IP address ranges of the gateway."""
    pool: PoolSpec
    """The gateway's node pool. It must have the control-plane role and a size of 1 or 3."""
    requested_ms: int
    """Time at which the gateway was requested, in milliseconds since the Unix epoch."""
    reuses_name: NotRequired[bool]
    """Whether a deleted gateway had the same name. If so, the engine ignores the observed record of that gateway."""


class PendingAction(TypedDict):
    """An action that the caller has started, and whose effect may not be visible in the observed state yet."""

    action: Action | Mapping[str, Any]
    """The action that was started."""
    issued_ms: int
    """Time at which the action was started, in milliseconds since the Unix epoch."""


class Plan(Data):
    """The result of `preview`: the simulated steps of a change, its estimated duration and its risks.

    Check `feasible` first. If it is false, `blockers` explains why the change cannot finish.
    """

    alternatives: list[Alternative]
    """Results of the same request with the opposite strategy, or with one more spare machine."""
    blockers: list[Finding]
    """Errors that prevent the plan from finishing. Empty if the plan is feasible."""
    duration_p50_s: int
    """Estimated duration in seconds, if every step takes its median time."""
    duration_p90_s: int
    """Estimated duration in seconds, if every step takes its 90th-percentile time."""
    fallbacks_used: int
    """Number of times that Expand First fell back to Contract First."""
    feasible: bool
    """Whether the request is accepted and the simulation reaches the desired state."""
    machines_reused: int
    """Number of times that a released machine is allocated again."""
    min_available: dict[str, int]
    """Minimum number of available nodes in each pool at any time, keyed by `cluster/pool`."""
    min_etcd_tolerance: dict[str, int]
    """Minimum number of etcd member failures that each cluster can tolerate at any time, keyed by cluster name."""
    notes: list[str]
    """Sentences that explain the plan, such as what it assumes."""
    pack_values: list[PackValueChange] | None = None
    """The pack values that change. Absent unless the plan was made against Palette."""
    peak_ips: dict[str, int]
    """Maximum number of additional IP addresses in use at any time, keyed by subnet ID."""
    peak_machines: dict[str, int]
    """Maximum number of machines that each pool uses at any time, keyed by `cluster/pool`."""
    planner: Planner
    """The rules that were simulated: the engine's or Cluster API's."""
    pools: list[PoolFigures]
    """The peak machines and minimum available nodes of each pool, sorted by cluster and name."""
    risks: list[Finding]
    """Warnings about the change, such as a period of reduced capacity."""
    schedule: WindowSchedule | None = None
    """How the plan fits into the document's `maintenance_windows`. Absent if it needs no window."""
    steps: list[Step]
    """The simulated steps, in chronological order."""
    total_min_available: int
    """Minimum number of nodes that are available in all pools together at any time."""
    total_peak_machines: int
    """Maximum number of machines that all pools together use at the same time."""

    @property
    def duration(self) -> timedelta:
        """The estimated duration, if every step takes its median time."""
        return timedelta(seconds=self.duration_p50_s)

    @property
    def duration_p90(self) -> timedelta:
        """The estimated duration, if every step takes its 90th-percentile time."""
        return timedelta(seconds=self.duration_p90_s)

    @property
    def warnings(self) -> list[Finding]:
        """The warnings about the change, which the JSON form calls `risks`."""
        return self.risks


class PlannedAllocation(TypedDict):
    """The place of a machine among the allocations of a plan."""

    cluster: str
    """ID of the cluster."""
    pool: str
    """ID of the pool."""
    position: int
    """Position among the allocations. A pool allocates the machine with the lowest position first."""


class Policy(TypedDict):
    """Limits, timeouts and step durations that apply to all clusters. Every field has a default."""

    bad_drain_s: NotRequired[int]
    """Maximum time to drain an unhealthy node, in seconds. Default: 60."""
    cancel_hold_s: NotRequired[int]
    """Time to wait after a cancelled drain before the next planned drain in that pool, in seconds. Default: 600."""
    etcd_view_max_age_s: NotRequired[int]
    """Maximum age of an etcd observation, in seconds. After this, the state of etcd counts as unknown. Default: 120."""
    failure_limit: NotRequired[int]
    """Number of failed new nodes after which a rolling update is suspended. Default: 2."""
    grace_s: NotRequired[int]
    """Time that a node may be unhealthy before the engine power-cycles or replaces it, in seconds. Default: 300."""
    lease_held_while_returning: NotRequired[bool]
    """Whether a machine keeps its IP address until its release has finished. Default: `false`."""
    limits: NotRequired[Limits]
    """Maximum numbers of clusters, nodes and machines."""
    maintenance_tag: NotRequired[str]
    """MAAS tag that marks a machine as in maintenance. The engine skips such machines and their nodes.
    Default: `maintenance`.
    """
    max_concurrent_deploys: NotRequired[int]
    """Maximum number of machines that are deployed at the same time, across all clusters. Default: 10."""
    max_concurrent_provisions: NotRequired[int]
    """Maximum number of clusters that are provisioned at the same time. Default: 5."""
    max_pools_rolling: NotRequired[int]
    """Maximum number of worker pools per cluster that are updated at the same time. Default: 1."""
    observation_max_age_s: NotRequired[int]
    """Maximum age of an observation that the engine acts on, in seconds. Default: 600."""
    quarantine_base_s: NotRequired[int]
    """Time for which the engine avoids allocating a machine after its first failure, in seconds. The time doubles with
    each further failure. Default: 1800.
    """
    quarantine_max_s: NotRequired[int]
    """Maximum time for which the engine avoids allocating a machine that failed, in seconds. Default: 86400."""
    queue_while_resizing: NotRequired[bool]
    """Delay cluster creations and deletions while their gateway is being resized. Default: `true`."""
    region_erase: NotRequired[Erase]
    """How the MAAS region erases every released machine. Only time estimates use this. Default: `none`."""
    remediation: NotRequired[bool]
    """Automatically power on, power-cycle and replace unhealthy nodes. Default: `true`."""
    settle_s: NotRequired[int]
    """Time that a new node must stay Ready before it counts as joined, in seconds. Default: 60."""
    strict_pause: NotRequired[bool]
    """Whether a paused cluster gets no action except the cancellation of drains. Otherwise its machines are still
    powered on, and failed new nodes are still released. Default: `false`.
    """
    suggest_broken_after: NotRequired[int]
    """Number of failures within 24 hours after which the engine suggests marking a machine as broken. Default: 3."""
    timings: NotRequired[Timings]
    """Expected durations and deadlines of steps such as deploying and draining."""


class PoolCapacity(Data):
    """Result of the capacity check for one pool: how many machines it needs, and how many are available."""

    available: int
    """Number of machines that the pool gets after higher-priority pools are served. At most `need`."""
    excluded: dict[str, int]
    """Number of machines that each constraint rules out. A machine is counted once for every constraint that it fails."""
    first_eta_ms: int | None = None
    """Estimated time at which the first releasing or quarantined machine becomes free, in milliseconds since the Unix
    epoch.
    """
    fitting: int
    """Number of free machines that meet the pool's constraints, including machines that other pools need."""
    need: int
    """Number of additional machines that the pool needs to reach its size."""
    pool: str
    """Name of the node pool whose capacity is reported."""
    quarantined: int
    """Number of matching machines that are quarantined after a recent failure."""
    returning: int
    """Number of matching machines that are being released and will become free."""
    spare: int
    """Number of matching machines that remain free afterwards. Expand First can use them as spares, unless another
    pool allocates them.
    """
    zones: dict[str, int]
    """Number of free machines that meet the pool's constraints, keyed by availability zone."""


class PoolFigures(Data):
    """The machine use and availability of one pool during a plan."""

    cluster: str
    """Name of the pool's cluster, gateway or machine pools document."""
    min_available: int
    """Minimum number of available nodes at any time. It is 0 for a pool that is created or deleted."""
    name: str
    """Name of the pool."""
    peak_machines: int
    """Maximum number of machines that the pool uses at any time, including machines that MAAS is still releasing."""
    replaced_because: list[str] | None = None
    """The settings whose change replaces machines of a machine pool, such as `image`. Absent if there are none."""


class PoolMemory(Data):
    """State that the engine remembers about a pool."""

    last_cancel_ms: int | None = None
    """Time at which a drain in the pool was last cancelled. The next planned drain waits for the policy's
    `cancel_hold_s` seconds after this time.
    """
    last_k: int = 0
    """Highest number used so far in a node name (`{pool}-{k}`)."""
    reached: int | None = None
    """Size of the pool when it last had all of its nodes. Scaling the pool down lowers this number."""
    rollout: RolloutMemory | None = None
    """State of the rolling update in progress, if any."""


class PoolSpec(TypedDict):
    """Desired state of a pool of identically configured nodes.

    A spec sets the pool's size, its machine constraints and its rolling update strategy. Changing `revision` replaces
    the nodes, whereas changing `inplace_revision` updates them in place.
    """

    allow_workloads: NotRequired[bool]
    """Allow workloads to be scheduled on the nodes. Control-plane pools only. Default: `false`."""
    approved_k8s_version: NotRequired[Version | None]
    """The Kubernetes version of the pool's last approved configuration (`approved_revision`)."""
    approved_revision: NotRequired[str | None]
    """The last approved revision. It remains the target while a repave is pending or reverted."""
    arch: NotRequired[str | None]
    """CPU architecture that a machine must have, in MAAS notation, such as `amd64/generic`. Default: any architecture."""
    azs: NotRequired[list[str]]
    """MAAS availability zones to spread the nodes across. Default: any zone."""
    drain_deadline_s: NotRequired[int]
    """Time allowed for draining a node, in seconds. Default: 900."""
    erase: NotRequired[Erase]
    """How to erase the disks when a machine is released. Default: `none`."""
    hold_returning: NotRequired[bool | None]
    """Whether machines that are being released still count toward the pool's machine limit. Default: `true`, unless
    `erase` is `secure`, which takes hours.
    """
    id: str
    """Name of the pool. Must be unique in the cluster."""
    inplace_revision: NotRequired[str | None]
    """Hash of the desired labels and taints. A change is applied to running nodes without replacing them."""
    k8s_version: NotRequired[Version | None]
    """The Kubernetes version of the pool's desired configuration (`revision`)."""
    labels: NotRequired[dict[str, str]]
    """Kubernetes labels for the nodes. The engine validates them, and the caller applies them when `inplace_revision`
    changes.
    """
    max_parallel: NotRequired[int]
    """Maximum number of nodes that are replaced at the same time. Must be at least 1, and exactly 1 for a control
    plane. Default: 1.
    """
    max_unhealthy: NotRequired[Pct]
    """Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. Worker pools
    only. Default: `40%`.
    """
    min_cpu: NotRequired[int]
    """Minimum number of CPU cores per machine. Default: 1."""
    min_disk_gb: NotRequired[int]
    """Minimum size of a machine's boot disk, in GB. Default: 0."""
    min_mem_mib: NotRequired[int]
    """Minimum memory per machine, in MiB. Default: 0."""
    node_repave_interval_s: NotRequired[int]
    """Minimum time between two node replacements, in seconds. Worker pools only. Default: 0."""
    on_drain_deadline: NotRequired[OnDrainDeadline]
    """Action to take if draining a node takes longer than `drain_deadline_s`. Default: `wait`."""
    on_no_spare: NotRequired[OnNoSpare]
    """Action to take if an Expand First rolling update finds no free machine for the new node. Default: `wait`."""
    reservation: NotRequired[str | None]
    """Allocate only machines whose `reservation` has this value. If absent, allocate only unreserved machines."""
    resource_pool: str
    """MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool."""
    resumed_ms: NotRequired[int | None]
    """Time of the last resume request for this pool, in milliseconds since the Unix epoch."""
    revision: str
    """Hash of the desired node configuration, such as the image and Kubernetes version. Nodes with a different
    revision are outdated.
    """
    role: PoolRole
    """Whether this is the control-plane pool or a worker pool."""
    size: int
    """Desired number of nodes in the pool."""
    skip_update: NotRequired[bool]
    """Do not replace outdated nodes. Worker pools only. Default: `false`."""
    spread_by: NotRequired[str | None]
    """Prefix of the MAAS tags that identify a failure domain within a zone, such as `rack-`. Nodes are also spread
    across these domains.
    """
    strategy: NotRequired[Strategy]
    """Rolling update strategy for replacing outdated nodes. Default: `expand_first`."""
    subnet: NotRequired[str | None]
    """ID of the subnet for the pool's nodes. Default: the cluster's subnet."""
    tags: NotRequired[list[str]]
    """MAAS tags that a machine must have. A machine needs all of the listed tags."""
    taints: NotRequired[list[Taint]]
    """Kubernetes taints for the nodes. The engine validates them, and the caller applies them when `inplace_revision`
    changes.
    """
    unusable_machines: NotRequired[dict[str, str]]
    """Machines that this pool cannot use even if they meet its constraints: the reason, keyed by system ID. The pool
    does not allocate them, but other pools can. Listing a machine that is in use does not replace its node.
    """


class PoolStatus(Data):
    """Node counts and rolling update status of one pool."""

    available: int
    """Number of nodes that are Ready and can run workloads."""
    held: int
    """Number of machines that count toward the pool's machine limit. By default, this includes machines that are being
    released.
    """
    live: int
    """Number of nodes that exist or are being created, excluding those whose machines are being released."""
    progress: Progress
    """Progress of the pool toward its desired state."""
    rollout: Rollout
    """State of the pool's rolling update."""
    size: int
    """Desired number of nodes in the pool."""
    up_to_date: int
    """Number of joined nodes that have the target revision and are in an allowed zone."""


class PoolsDocument(Data):
    """Desired configuration of one or more machine pools: the contents of `pools.yaml`.

    A machine pool is a group of MAAS machines that run the same image. Applying the document allocates and deploys
    missing machines, replaces outdated machines and releases surplus machines. It requires neither Palette nor
    Kubernetes.
    """

    kubernetes: KubernetesWorkers | None = None
    """Kubernetes cluster in which the machines are worker nodes. If you set `kubernetes`, each node is drained before
    its machine is released or redeployed. Your `user_data` must join the machines to the cluster.
    """
    maintenance_windows: list[MaintenanceWindow] | None = None
    """Periods in which rolling updates, scale-downs and restarts may start to take a healthy machine out of service.
    Growth and the repair of unhealthy machines continue outside them. Default: any time.
    """
    max_concurrent_deploys: int = 10
    """Maximum number of machines that MAAS deploys at the same time, across all pools. Choose a number of simultaneous
    deployments that your network and image servers can handle. Default: 10.
    """
    max_lost: Pct | None = None
    """Maximum number of in-use machines that one `apply` may release or redeploy. If the plan exceeds this limit,
    `apply` fails before it changes anything. The limit is a number, or a percentage of the current machines
    (rounded down). Default: no limit.
    """
    name: str
    """Name of this set of machine pools: 1 to 63 lowercase letters, digits and dashes. palette-maas records the name
    on each machine in MAAS, to identify the machines that belong to the document.
    """
    pools: list[MachinePool]
    """The machine pools to manage."""
    schema_version: int = 1
    """Version of the document format, which must be 1. Default: 1."""

    if TYPE_CHECKING:

        @overload
        def __init__(self, fields: Mapping[str, Any], /) -> None: ...
        @overload
        def __init__(
            self,
            *,
            kubernetes: KubernetesWorkers | None = ...,
            maintenance_windows: list[MaintenanceWindow] | None = ...,
            max_concurrent_deploys: int = ...,
            max_lost: Pct | None = ...,
            name: str,
            pools: list[MachinePool],
            schema_version: int = ...,
        ) -> None: ...
        def __init__(self, *given: Any, **fields: Any) -> None: ...


class PoolsPreview(Data):
    """The plan for applying a machine pools document."""

    agreement: SavedPlan | None = None
    """The saved plan, which limits what a later `apply` may allocate and release. Absent if it is not feasible."""
    blockers: list[Problem]
    """The problems that prevent the plan from being applied."""
    feasible: bool
    """Whether the plan can be applied. If not, `blockers` has the reasons."""
    got_by: str | None = None
    """Describes who allocated the existing machines, from which host and when. Absent if there are none."""
    in_use: int
    """The number of machines that are in use now."""
    name: str
    """The name of the document."""
    plan: Plan
    """The engine's detailed plan, with its risks."""
    releases: list[str]
    """The hostnames of the machines that will be replaced or released."""
    steps: list[list[Any]]
    """The steps as text, each with its estimated start in seconds after the beginning."""
    warnings: list[Problem]
    """Warnings, for example about machines that are skipped because they are locked or in maintenance."""

    @property
    def has_changes(self) -> bool:
        """Whether `apply` has anything to do."""
        return _native.call_engine(f"{self._of}.has_changes", {"preview": self}) == "true"

    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class Position(Data):
    """A line and column in a source text."""

    column: int
    """Column number in characters, starting at 1."""
    line: int
    """Line number, starting at 1."""


class Preflight(Data):
    """The results of `check`."""

    addresses: NetworkOwner | None = None
    """The number of IP addresses that the cluster needs, normally and at peak."""
    checks: list[Check]
    """The checks in display order."""
    ok: bool
    """Whether no check found an error."""

    def __bool__(self) -> bool:
        """Returns whether all checks have passed."""
        return self.ok


class PreviewOptions(TypedDict):
    """Options for `preview`, which plans a change without applying it."""

    alternatives: NotRequired[bool]
    """Also simulate the opposite rolling update strategy, and the effect of one more spare machine. Default: `true`."""
    max_steps: NotRequired[int]
    """Maximum number of steps to simulate before the preview fails with `E_MAX_STEPS`. Default: 10000."""
    planner: NotRequired[Planner | None]
    """Rules to simulate. Default: Cluster API's rules for clusters that Palette or Cluster API manages, and the
    engine's rules otherwise.
    """


class Problem(Data):
    """An error or warning with a stable code and, if it concerns the document, a position."""

    args: dict[str, Any] = default({})
    """The values that the message mentions, by name."""
    code: str
    """The stable code: an `E_…` or `W_…` code of the engine, or a client's code such as `UNAUTHORIZED`."""
    evidence: list[Evidence] = default([])
    """The facts that support the message, such as the requirements that no machine meets."""
    hint: str = ''
    """The suggested fix."""
    message: str
    """The description of the problem."""
    path: str = ''
    """A JSON pointer into the document. Empty if the problem does not concern the document."""
    position: Position | None = None
    """The line and column, if the document was parsed from text."""
    severity: Severity
    """Whether this is an error or a warning."""


class ProfileChange(Data):
    """One difference between a cluster profile and its document."""

    action: ProfileAction
    """What happens to the subject."""
    detail: str
    """How it differs, such as `1.32.8 → 1.33.4`."""
    subject: str
    """What differs, such as `pack kubernetes`."""


class ProfileDocument(Data):
    """One version of a Palette cluster profile: the contents of `profile.yaml`.

    A cluster profile is the stack of packs that Palette installs on a cluster.
    """

    description: str | None = None
    """Free-text description of the profile."""
    name: str
    """Name of the cluster profile."""
    packs: list[ProfilePack]
    """The profile's packs, from the lowest layer to the highest."""
    project: str | None = None
    """Name or UID of the Palette project of the profile. It overrides `PALETTE_PROJECT`, the login profile and
    the project of the driver's client. Default: their project.
    """
    schema_version: int = 1
    """Version of the document format, which must be 1. Default: 1."""
    scope: ProfileScope | None = None
    """Scope that owns the profile. A `system` profile is read-only. Default: `project`."""
    tags: list[str] = default([])
    """Tags of the profile, each written as `key:value` or `key`. Default: none."""
    type: ProfileType = 'cluster'
    """The layers that the profile provides. Default: `cluster`."""
    variables: list[VariableDefinition] = default([])
    """Variables that each cluster can set. Pack values refer to one as `{{ .spectro.var.NAME }}`. Default: none."""
    version: str
    """Version of the cluster profile, such as `1.2.0`. Applying a new version leaves the other versions as they are."""

    if TYPE_CHECKING:

        @overload
        def __init__(self, fields: Mapping[str, Any], /) -> None: ...
        @overload
        def __init__(
            self,
            *,
            description: str | None = ...,
            name: str,
            packs: list[ProfilePack],
            project: str | None = ...,
            schema_version: int = ...,
            scope: ProfileScope | None = ...,
            tags: list[str] = ...,
            type: ProfileType = ...,
            variables: list[VariableDefinition] = ...,
            version: str,
        ) -> None: ...
        def __init__(self, *given: Any, **fields: Any) -> None: ...


class ProfilePack(Data):
    """A pack of a cluster profile. Its UID, layer and default values come from its registry."""

    append: dict[str, Any] | None = None
    """List entries to add after `patch`, in the same shape. An entry that the list already has is not added again."""
    manifests: list[PackManifest] = default([])
    """Kubernetes manifests that Palette applies with the pack. Default: none."""
    name: str
    """Name of the pack in its registry, such as `cni-calico`."""
    patch: dict[str, Any] | None = None
    """Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key."""
    presets: list[str] = default([])
    """Names of the pack's presets to select, as in the Palette console. They apply before `patch`. Default: none."""
    registry: str | None = None
    """Name or UID of the pack's registry. Default: the registry that the profile already uses for the pack, or the one
    that has this version.
    """
    values_: str | None = None
    """YAML text that replaces the pack's whole `values.yaml`. A single line without a colon is the path of a file,
    relative to the document. Default: the values in the registry.
    """
    version: str | None = None
    """Version of the pack. Omit it for a pack of your own that consists only of `manifests`."""


class ProfilePreview(Data):
    """The changes that applying a cluster profile document would make."""

    agreement: SavedPlan | None = None
    """The plan to save and approve. Absent if the document cannot be applied."""
    blockers: list[Problem]
    """Problems that prevent applying the document."""
    changes: list[ProfileChange]
    """The packs, manifests, variables and settings that differ."""
    compared_with: str | None = None
    """The published version that `changes` refer to. For a new version, it is the previous one."""
    feasible: bool
    """Whether the document can be applied, which means that `blockers` is empty."""
    is_new: bool
    """Whether this version is not published yet."""
    name: str
    """The name of the profile."""
    pack_values: list[PackValueChange]
    """The pack values that differ. A new pack is compared with its defaults."""
    version: str
    """The version in the document."""
    warnings: list[Problem]
    """Problems that do not prevent applying the document."""

    @property
    def has_changes(self) -> bool:
        """Whether `apply` has anything to do."""
        return _native.call_engine(f"{self._of}.has_changes", {"preview": self}) == "true"

    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class Progress(Data):
    """Progress of a cluster, gateway or pool toward its desired state."""

    done: int
    """Number of nodes that are in the desired state. During a deletion, the number of released machines."""
    eta_ms: int | None = None
    """Estimated completion time, based on median step durations, in milliseconds since the Unix epoch. Absent if it
    cannot be estimated.
    """
    total: int
    """Total number of nodes."""


class Proxy(Data):
    """HTTP proxy settings. Both `http_proxy` and `https_proxy` are required."""

    ca_certificate: str | None = None
    """Path to the certificate of the CA that signed the proxy's TLS certificate."""
    http_proxy: str
    """Proxy URL for `http://` requests. Put the proxy's credentials in `user` and `password`, not in the URL."""
    https_proxy: str
    """Proxy URL for `https://` requests. Put the proxy's credentials in `user` and `password`, not in the URL."""
    no_proxy: list[str] = default([])
    """Hosts, domains (`.example.com`) and CIDRs that bypass the proxy. The list must include the MAAS host, the
    machines' domain and subnet, and the pod and service CIDRs.
    """
    password: SecretSource | None = None
    """Source of the password for the account in `user`."""
    user: str | None = None
    """Username for a proxy that requires authentication. If you set `user`, also set `password`."""


class ReadyCheck(Data):
    """Readiness check for the deployed machines of a pool."""

    port: int | None = None
    """TCP port that must accept connections, on any of a machine's IP addresses, before the machine counts as ready.
    Default: no port check.
    """
    replace_after_s: int | None = None
    """Replace an in-use machine after it has failed the readiness check for this many seconds. With `same_machine`,
    the failing machine is redeployed instead of replaced. Default: never.
    """
    within_s: int = 900
    """Time that a new machine has to become ready after deployment, in seconds. A machine that is not ready in time is
    released, and another machine is deployed instead. Default: 900.
    """


class Rebuild(Data):
    """Whether a document change replaces the nodes of one pool, and which fields cause it."""

    because: list[str]
    """Paths of the changed fields that cause the replacement, such as `/ssh_keys` or `/machines/min_cpu`."""
    pool: str
    """Name of the pool."""
    replaced: bool
    """Whether the change replaces the pool's nodes."""


class Refusal(Data):
    """Error that explains why the engine rejected a request or could not parse its input."""

    args: dict[str, Any]
    """The values in the message, in machine-readable form."""
    code: Code
    """Stable code that identifies the problem, such as `E_CAPACITY`."""
    hint: str
    """Suggested fix for the problem. May be empty."""
    message: str
    """Human-readable reason why the request was rejected."""
    retry_after_ms: int | None = None
    """Time after which the same request may succeed, in milliseconds. Absent if no such time is known."""


class ReleasedPools(Data):
    """The result of deleting machine pools."""

    duration_s: int
    """The duration of the operation, in seconds."""
    machines: list[str]
    """The hostnames of the released machines. Empty if only the tags of an interrupted deletion were left."""
    name: str
    """The name of the document."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class RemainingWork(Data):
    """One part of an accepted change that the servers do not show as finished."""

    command: str | None = None
    """The `replace` command that finishes the work. Absent for other work. No other command waits for such an item."""
    group: str
    """The pool of the node or machine, or the profile of the pack."""
    id: str
    """The `uid` of the node, or the system ID of the machine. Empty for a pack."""
    kind: WorkKind
    """What has yet to happen."""
    name: str
    """The hostname of the node or machine, or the name of the pack."""
    since_ms: int | None = None
    """When the installation of a pack began, in milliseconds since the epoch on the driver's clock. Absent for other work."""
    state: WorkState
    """Whether it is certain to happen."""


class Repair(Data):
    """Repair steps to try on an unreachable in-use machine before `ready.replace_after_s` replaces it.

    Steps run in order until the machine recovers, and a step without a delay is skipped. You can also request a restart
    or a replacement at any time by labeling the Kubernetes node. The delays count only time in which a step could be
    tried.
    """

    fence: bool = False
    """Move the pods and volumes of a failed machine to other nodes, by tainting its node as out of service once the BMC
    confirms that the machine is off. Fencing ignores PodDisruptionBudgets. It requires a `kubernetes` section, and
    `restart_after_s` or `power_cycle_after_s`. Default: `false`.
    """
    max_unhealthy: Pct = '40%'
    """Suspend repairs while more than this number or percentage of the pool's machines are unreachable. Many
    unreachable machines suggest a network failure, which repairing the machines would not fix. The limit is never
    less than one machine. Default: `40%`.
    """
    power_cycle_after_s: int | None = None
    """Power-cycle a machine after it has been unreachable for this many seconds. Default: skip this step."""
    replace_label: str = 'nke.nvidia.com/terminate=requested-by-nvsentinel'
    """Kubernetes label (`key=value`) that you set on a node to have its machine replaced. An empty string disables
    replacement by label. Default: `nke.nvidia.com/terminate=requested-by-nvsentinel`.
    """
    restart_after_s: int | None = None
    """Shut down and restart a machine after it has been unreachable for this many seconds. Default: skip this step."""
    restart_label: str = 'nke.nvidia.com/reboot=requested-by-nvsentinel'
    """Kubernetes label (`key=value`) that you set on a node to have its machine restarted. palette-maas removes the
    label after the restart. An empty string disables restarts by label. Default:
    `nke.nvidia.com/reboot=requested-by-nvsentinel`.
    """
    test_after_s: int | None = None
    """Run the scripts in `repair.tests` on a machine after it has been unreachable for this many seconds. A machine
    that fails a test is not started again. Default: skip this step.
    """
    tests: list[str] = default([])
    """Names or tags of the MAAS testing scripts to run on a machine that has been unreachable for `test_after_s`
    seconds. Running the tests requires a MAAS admin API key.
    """


class RepairPreview(Data):
    """The planned steps of `repair`."""

    allocations: int
    """The number of machines that the repair allocates now, because pools with a repair policy are too small."""
    machines: list[UnhealthyMachine]
    """The machines that are unhealthy or in repair, or whose repair was requested by hostname or by a node label."""
    name: str
    """The name of the cluster or machine pools document."""
    warnings: list[Problem]
    """Warnings, such as skipped machines or a pool with too many unhealthy machines to repair."""

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class RepairStatus(Data):
    """A machine that is unhealthy, in repair or stuck."""

    name: str
    """The machine's hostname."""
    pool: str
    """The pool that the machine belongs or belonged to."""
    reason: str
    """The reason why the machine is unhealthy or was replaced. Empty for a requested restart."""
    state: RepairState
    """`unhealthy`, `in_repair`, or `stuck` if a replaced machine cannot be released."""


class RepairedMachines(Data):
    """The result of a repair."""

    duration_s: int
    """The duration of the repair in seconds, measured by the driver's clock."""
    machines: list[str]
    """Hostnames of the machines that the repair brought into service: by a repair step, a redeployment, or as a
    replacement.
    """
    name: str
    """The name of the cluster or machine pools document."""
    replaced: list[str]
    """Hostnames of the machines that did not recover and were replaced."""
    silent: list[str]
    """Hostnames of the unhealthy machines for which the policy allowed no step."""
    stuck: list[str]
    """Hostnames of the replaced machines that could not be released or marked Broken. Every later run tries again."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class ReplacedNodes(Data):
    """The result of replacing nodes of a cluster."""

    canceled: list[str] | None = None
    """The nodes that stay because of `cancel`. Absent if the run was no cancellation."""
    duration_s: int
    """The duration in seconds, on the driver's clock."""
    kept_out: list[str]
    """The hostnames of the machines that this run has marked Broken."""
    name: str
    """The cluster's name."""
    replaced: list[str]
    """The nodes that this run has replaced, in order. Omits those that an interrupted run had already removed."""
    warnings: list[Problem]
    """What is unfinished or not verified, such as a machine that MAAS could not release."""


class RequestAbort(TypedDict):
    """Cancel the provisioning of a cluster, and release all of its machines."""

    actor_role: Role
    """Role of the user who makes the request."""
    id: str
    """Name of the cluster to abort."""
    kind: Literal['abort']


class RequestApproveRepave(TypedDict):
    """Approve a pending repave, which is a change that replaces nodes."""

    id: str
    """Name of the cluster that has the pending repave."""
    kind: Literal['approve_repave']


class RequestBeginMaintenance(TypedDict):
    """Put machines into maintenance. The engine drains their nodes, and skips them until the maintenance ends."""

    kind: Literal['begin_maintenance']
    machines: MachineSet
    """The machines to put into maintenance."""


class RequestConfirmOff(TypedDict):
    """Confirm that a node is powered off when its BMC cannot report that. The engine can then delete the Node object."""

    id: str
    """Name of the node's cluster."""
    kind: Literal['confirm_off']
    node: str
    """Name of the node that is powered off."""


class RequestCreate(TypedDict):
    """Create a cluster."""

    cluster: ClusterSpec
    """Spec of the cluster to create."""
    kind: Literal['create']
    queue_if_short: NotRequired[bool]
    """If there are too few machines, queue the cluster instead of rejecting the request. Default: `false`."""


class RequestCreatePcg(TypedDict):
    """Create a Private Cloud Gateway."""

    kind: Literal['create_pcg']
    pcg: PcgSpec
    """Spec of the gateway to create."""


class RequestDelete(TypedDict):
    """Delete a provisioned cluster."""

    actor_role: Role
    """Role of the user who makes the request."""
    id: str
    """Name of the cluster to delete."""
    kind: Literal['delete']


class RequestDeletePcg(TypedDict):
    """Delete a gateway. All clusters that use it must be deleted first."""

    id: str
    """Name of the gateway to delete."""
    kind: Literal['delete_pcg']


class RequestEndMaintenance(TypedDict):
    """End the maintenance of machines, which returns their nodes to service."""

    kind: Literal['end_maintenance']
    machines: MachineSet
    """The machines to return to service. Must equal the set that began the maintenance."""


class RequestForceDelete(TypedDict):
    """Mark a cluster as deleted without releasing its remaining machines. Allowed after it has been Deleting or
    Aborting for 15 minutes.
    """

    actor_role: Role
    """Role of the user who makes the request. Must be a tenant admin or project admin."""
    id: str
    """Name of the cluster to force-delete."""
    kind: Literal['force_delete']
    reason: NotRequired[str]
    """Free-text reason for the force delete."""


class RequestPause(TypedDict):
    """Pause a cluster, so that no nodes are created, replaced or removed."""

    id: str
    """Name of the cluster to pause."""
    kind: Literal['pause']


class RequestResizePcg(TypedDict):
    """Scale a gateway from 1 node to 3 nodes."""

    id: str
    """Name of the gateway to resize."""
    kind: Literal['resize_pcg']
    size: int
    """New number of gateway nodes."""


class RequestResume(TypedDict):
    """Resume a paused cluster, and restart any suspended rolling update."""

    id: str
    """Name of the cluster to resume."""
    kind: Literal['resume']
    pool: NotRequired[str | None]
    """Restart only the suspended rolling update of this pool. Default: all pools."""


class RequestRevertRepave(TypedDict):
    """Reject a pending repave, so that the nodes stay at the last approved revision."""

    id: str
    """Name of the cluster that has the pending repave."""
    kind: Literal['revert_repave']


class RequestUpdate(TypedDict):
    """Replace the spec of an existing cluster."""

    cluster: ClusterSpec
    """The cluster's complete new spec."""
    kind: Literal['update']


class RequestUpgradePcg(TypedDict):
    """Upgrade a gateway by replacing its nodes."""

    id: str
    """Name of the gateway to upgrade."""
    k8s_version: NotRequired[Version | None]
    """Kubernetes version of the new nodes. Default: the current version."""
    kind: Literal['upgrade_pcg']
    revision: str
    """Revision (configuration hash) of the new nodes."""


class Resource(Data):
    """A resource in Palette, MAAS or a management cluster."""

    holder: Holder | None = None
    """The owner of a machine, as far as MAAS reports it."""
    kind: ResourceKind
    """The kind of resource."""
    name: str
    """The name of the resource."""
    namespace: str | None = None
    """The namespace of a cluster or an object in a Cluster API management cluster."""
    uid: str | None = None
    """The ID on its server. Absent if the resource was requested and the outcome is unknown."""


class RoleBindingDocument(Data):
    """Grants a Kubernetes role to users, groups or service accounts."""

    namespace: str | None = None
    """Namespace in which the role is granted, with a RoleBinding. Default: all namespaces, with a ClusterRoleBinding."""
    role: str
    """Name of the role, such as `view`, `edit` or `cluster-admin`. The role must exist in the cluster."""
    role_kind: BoundRoleKind = 'ClusterRole'
    """Kind of the role: `ClusterRole`, or `Role` for a role in `namespace`. Default: `ClusterRole`."""
    subjects: list[BindingSubject]
    """Users, groups and service accounts that get the role."""


class RolloutFrozen(Data, of='Rollout'):
    """The rolling update is suspended. The value is the reason: `new_revision_failing` or `no_progress`."""

    frozen: str


class RolloutMemory(Data):
    """State that the engine remembers about a pool's rolling update."""

    failed_machines: list[str] = default([])
    """MAAS system IDs of the machines on which new nodes failed."""
    failed_ms: int | None = None
    """Time at which a new node last failed, in milliseconds since the Unix epoch."""
    failures: int = 0
    """Number of new nodes that have failed since the last successful node of the target revision."""
    frozen_ms: int | None = None
    """Time at which the rolling update was suspended, in milliseconds since the Unix epoch."""
    last_progress_ms: int
    """Time of the rolling update's most recent progress, such as a node becoming active or being removed."""
    revision: str
    """Revision (configuration hash) that the rolling update deploys."""
    started_ms: int
    """Time at which the rolling update began, in milliseconds since the Unix epoch."""


class RolloutWaiting(Data, of='Rollout'):
    """The rolling update is waiting. The value is `observation` or an `UnblockKind` name, such as `machine` or
    `control_plane`.
    """

    waiting: str


class SavedPlan(Data):
    """A saved plan: the machines that an operation may allocate, release or redeploy, and the settings that it may change.
    A preview produces it, and `plan` restricts an operation to it.
    """

    allow: list[Risk] = default([])
    """The risks that were allowed at planning. An operation under the plan needs no new consent to them."""
    chosen: dict[str, int]
    """The number of nodes that may be removed from each pool, where Palette or Cluster API chooses the nodes."""
    document: str
    """A fingerprint of the document or options that the plan was made for."""
    earlier_values: dict[str, list[str]] | None = None
    """The value that each setting had at planning, followed by those of intermediate steps. A value that may be secret is
    a digest. Absent in a plan that does not restrict the present values.
    """
    id: str
    """A checksum of the plan. Machines that are allocated under the plan are annotated with it."""
    lost: list[AffectedResource]
    """Resources that may be released, redeployed or deleted. Includes machines that a rolling restart powers off
    temporarily.
    """
    name: str
    """The name of the cluster, gateway or machine pools."""
    place: Endpoints
    """The endpoints that the plan is valid for."""
    prune: bool | None = None
    """Whether the plan for the document of a Palette cluster or gateway removes the settings that no document has set.
    Such a plan without this field removes them too.
    """
    purpose: Purpose
    """The operation that the plan is for."""
    settings: dict[str, str] | None = None
    """The settings that may change, and the versions that names resolved to. A value that may be secret is `changed`.
    Absent in a plan that does not restrict settings.
    """
    staying: list[str] = default([])
    """System IDs of the `unfinished` machines that the plan keeps. They may be released only if they have never been ready."""
    taken: dict[str, int]
    """The number of machines that may be allocated for each pool."""
    uid: str | None = None
    """The UID of the cluster or gateway, if it exists."""
    unfinished: list[AffectedResource]
    """Machines that were allocated earlier and are not in service yet. They may be deployed or released."""
    version: int
    """The format version, currently 1."""


class Scan(Data):
    """Settings for one type of scan."""

    schedule: Schedule
    """Cron schedule for the scan."""


class ScanPolicy(Data):
    """Schedules for Palette's compliance and security scans."""

    kube_bench: Scan | None = None
    """kube-bench scan, which checks the cluster configuration against the CIS benchmark. Default: disabled."""
    kube_hunter: Scan | None = None
    """kube-hunter scan, which runs penetration tests. Default: disabled."""
    sonobuoy: Scan | None = None
    """Sonobuoy scan, which runs the Kubernetes conformance tests. Default: disabled."""


class SecretSourceEnv(Data, of='SecretSource'):
    """Read the secret from the environment variable with this name."""

    env: str


class SecretSourceFile(Data, of='SecretSource'):
    """Read the secret from the file at this path, ignoring leading and trailing whitespace."""

    file: str


class SecretVariable(Data):
    """Profile variable whose value comes from the environment, and is never printed or stored."""

    env: str
    """Name of the environment variable that holds the value."""
    version: int = 1
    """Change this number to send a new value. Palette does not return secrets, so `apply` cannot compare them.
    Default: 1.
    """


class ServicePreview(Data):
    """The plan of `service`."""

    agreement: SavedPlan | None = None
    """The plan to approve, which lists the machines that may be powered off. Absent if there are blockers."""
    blockers: list[Problem]
    """Problems that prevent the operation from starting."""
    done: list[str]
    """Hostnames of the machines that an earlier identical call has finished."""
    machines: list[str]
    """Hostnames of the machines to service, in order."""
    most_s: int
    """Maximum duration in seconds, assuming that every script runs until its timeout."""
    name: str
    """The name of the cluster or machine pools document."""
    warnings: list[Problem]
    """Warnings, such as machines that are skipped because they are locked or in maintenance."""

    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class ServicedPools(Data):
    """The result of a rolling restart or rolling hardware tests."""

    duration_s: int
    """The duration of the operation in seconds, measured by the driver's clock."""
    machines: list[str]
    """Hostnames of the serviced machines, including machines that an earlier call finished."""
    name: str
    """The name of the cluster or machine pools document."""
    warnings: list[Problem] = default([])
    """The warnings that the operation has reported, up to 100."""


class SetCheck(Data):
    """The results of checking a set of documents."""

    documents: list[DocumentCheck]
    """The results for each document, in the order in which they are applied."""
    ok: bool
    """Whether no check of any document found an error."""

    def __bool__(self) -> bool:
        """Returns whether all checks have passed."""
        return self.ok


class SetOutcome(Data):
    """The result of applying or deleting a set of documents."""

    documents: list[DocumentOutcome]
    """The result for each document, in the order of the run. A deletion omits the documents that did not exist."""
    duration_s: int
    """The duration of the run in seconds, on the driver's clock."""


class SetPreview(Data):
    """The plan for a set of documents. Pass it to the run as its saved plan, or store it as JSON."""

    canaries: list[str]
    """The clusters that must succeed before others get the same change."""
    documents: list[DocumentPreview]
    """The plan of each document, in the order of the run."""
    duration_p50_s: int
    """The estimated time of the whole run in seconds, if every step takes its median time."""
    duration_p90_s: int
    """The estimated time of the whole run in seconds, if every step takes its 90th-percentile time."""
    fail_fast: bool
    """Whether the plan was made with `fail_fast`. Applying the saved plan then uses that option too."""
    feasible: bool
    """Whether the run can start, which means that no document has a blocker."""
    has_changes: bool
    """Whether the run has anything to do, or is blocked."""
    most_at_once: int | None = None
    """The largest number of documents that are expected to run at once. Present for a `concurrency` above 1."""
    needs_approval: bool
    """Whether a document replaces cluster or gateway nodes, and needs approval for that."""

    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})

    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))


class Status(Data):
    """Status of one cluster or gateway."""

    conditions: list[Condition]
    """Active status conditions of the cluster or gateway, such as `Degraded` or `CapacityShort`."""
    last_progress_ms: int | None = None
    """Time of the most recent progress, such as a node joining, in milliseconds since the Unix epoch."""
    pools: dict[str, PoolStatus]
    """Status of each pool, keyed by name."""
    progress: Progress
    """Progress toward the desired state, summed over all pools."""
    queue_position: int | None = None
    """Position in the queue of clusters that are waiting to be provisioned, starting at 1."""
    state: State
    """Lifecycle state of the cluster or gateway, such as `running` or `updating`."""


class Step(Data):
    """One step of a plan: the actions that start at the same simulated time."""

    actions: list[Action]
    """Actions that start in this step."""
    at_ms: int
    """Simulated time of the step, in milliseconds since the Unix epoch."""
    why: list[Explain]
    """Explanations for the step's actions."""


class StepTime(TypedDict):
    """Expected duration and deadline of one step, such as deploying a machine."""

    deadline_s: int
    """Time after which the step counts as failed, in seconds."""
    p50_s: int
    """Median duration of the step, in seconds."""
    p90_s: int
    """90th-percentile duration of the step, in seconds."""


class StrategyCustom(TypedDict):
    """Set your own limits for extra and unavailable nodes during a rolling update. A control plane cannot use custom
    limits.
    """

    custom: StrategyCustomCustom


class StrategyCustomCustom(TypedDict):
    max_surge: Pct
    """Maximum number of extra nodes, beyond the pool's size, during a rolling update. The limit is a number, or a
    percentage of the pool's size (rounded up).
    """
    max_unavailable: Pct
    """Maximum number of unavailable nodes during a rolling update. The limit is a number, or a percentage of the
    pool's size (rounded down).
    """


class Subnet(TypedDict):
    """Observed state of a MAAS subnet."""

    cidr: str
    """CIDR of the subnet, such as `10.10.0.0/24`."""
    free_ips: NotRequired[int]
    """Number of IP addresses that MAAS can still assign."""
    gateway: NotRequired[str | None]
    """IP address of the subnet's default gateway."""
    id: str
    """ID by which cluster and pool specs refer to the subnet."""
    reserved: NotRequired[list[str]]
    """Reserved IP ranges of the subnet, as CIDRs."""


class SubnetUse(Data):
    """Number of IP addresses needed in one subnet."""

    headroom: int
    """IP addresses that remain free at the peak, or a negative number for a shortage. Always 0 for a subnet that was
    not in the input.
    """
    peak: int
    """Maximum number of IP addresses needed during a rolling update."""
    steady: int
    """IP addresses needed when no rolling update is in progress."""


class Taint(TypedDict):
    """A Kubernetes node taint."""

    effect: str
    """Effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`."""
    key: str
    """Key of the taint, such as `example.com/gpu`."""
    value: NotRequired[str | None]
    """Optional value of the taint."""


class Timings(TypedDict):
    """Expected durations and deadlines of each step, for estimates and timeouts. You can replace the defaults with your
    own measurements.
    """

    allocate: NotRequired[StepTime]
    """Time to allocate a machine."""
    deploy: NotRequired[StepTime]
    """Time to deploy a machine. The default deadline is longer than MAAS's own 30-minute timeout."""
    drain: NotRequired[StepTime]
    """Time to drain a node."""
    join: NotRequired[StepTime]
    """Time from the end of a deployment until the node registers with Kubernetes."""
    power: NotRequired[StepTime]
    """Time from powering on or power-cycling a machine until its node is Ready again."""
    quick_erase: NotRequired[StepTime]
    """Time for a quick disk erase."""
    release: NotRequired[StepTime]
    """Time to release a machine, excluding disk erasure."""
    remove: NotRequired[StepTime]
    """Time to transfer etcd leadership and remove an etcd member."""
    secure_erase: NotRequired[EraseRate]
    """Throughput of a secure (full) disk erase."""
    settle: NotRequired[StepTime]
    """Time from registration until the node has been Ready for `settle_s`. For a control-plane node, this includes
    promoting its etcd learner.
    """


class Unblock(Data):
    """An event or operator action that would end a wait."""

    args: dict[str, Any]
    """Details of what the engine is waiting for, such as the node name, the expected time (`at_ms`, `eta_ms`) or the
    operator's task (`do`).
    """
    kind: UnblockKind
    """What the engine is waiting for, such as a machine or an approval."""


class UnhealthyMachine(Data):
    """A machine that is unhealthy or in repair, or whose repair was requested."""

    blocker: str | None = None
    """The reason why the machine gets no step now."""
    is_stuck: bool
    """Whether a repair has replaced the machine, but cannot release it or mark it Broken."""
    name: str
    """The machine's hostname."""
    next: str | None = None
    """The step that is in progress or comes next: `restart`, `power_cycle`, `test`, `redeploy` or `replace`. Work that
    an earlier step left unfinished is `power_on`, `release` or `mark_broken`. Absent if no step is possible.
    """
    next_ms: int | None = None
    """The time at which the next step is due, in milliseconds since the Unix epoch. Absent while it waits for other
    machines.
    """
    pool: str
    """The name of the machine's pool."""
    since_ms: int | None = None
    """The time at which the machine was first found unhealthy, if recorded, in milliseconds since the Unix epoch."""
    why: str
    """The reason why the machine needs repair."""


class UnreadyPack(Data):
    """A Palette pack that has failed or is being installed."""

    failed: bool
    """Whether Palette reports an error for the pack."""
    message: str
    """Palette's description of the pack's state. May be empty."""
    name: str
    """The name of the pack."""
    profile: str
    """The name of the profile that contains the pack."""


class VariableDefinition(Data):
    """A variable of a cluster profile."""

    default_value: str | None = None
    """Value for clusters that set none. With `options`, it is the label or the value of one option."""
    description: str | None = None
    """Free-text description of the variable."""
    display_name: str | None = None
    """Label in the Palette UI. Default: the variable's name."""
    format: str | None = None
    """Format of the value: `string`, `number`, `boolean`, `ipv4`, `ipv4cidr`, `ipv6`, `version` or `base64`. Default:
    `string`.
    """
    hidden: bool = False
    """Whether the Palette UI hides the variable."""
    immutable: bool = False
    """Whether a cluster's value is fixed once it is set."""
    multiline: bool = False
    """Whether the value can have several lines."""
    name: str
    """Name of the variable."""
    option_descriptions: dict[str, str] = default({})
    """The description of each option, keyed by its value. Default: the description that the profile already has."""
    option_labels: dict[str, str] = default({})
    """The label of each option, keyed by its value. Clusters choose an option by its label. Default: the label that the
    profile already has, or else the value.
    """
    options: list[str] = default([])
    """The only values that a cluster may choose. Default: any value."""
    regex: str | None = None
    """Regular expression that the value must match."""
    required: bool = False
    """Whether every cluster needs a value."""
    sensitive: bool = False
    """Whether Palette masks the value."""


class WindowSchedule(Data):
    """How a plan fits into the maintenance windows, if every step takes its median time."""

    ends_ms: int
    """When the plan ends, in milliseconds since the Unix epoch."""
    summary: str
    """The schedule as text, such as `needs 3 windows; ends Sun 17 Jan, about 02:10 CET`."""
    waits_until_ms: int | None = None
    """The first opening that the plan waits for, in milliseconds since the Unix epoch. Absent if the current window
    is enough.
    """
    windows: int
    """Number of windows in which machines are taken out of service."""


class WorkerPoolDocument(Data):
    """One entry of `workers` in a cluster document: a pool of identically configured worker nodes."""

    annotations: dict[str, str] | None = None
    """Kubernetes annotations that Palette sets on the pool's nodes. Default: none."""
    drain_deadline_s: int = 900
    """Time allowed for draining a node, in seconds. Palette does not support this field. Default: 900."""
    erase: Erase = 'none'
    """How to erase the disks when a machine is released: `none`, `quick` or `secure`. This field applies only with
    `managed_by: engine`. With Palette and Cluster API, MAAS and the Cluster API provider control erasure. Default:
    `none`.
    """
    health_check_override: str | None = None
    """YAML text with the `MachineHealthCheck` settings that Palette uses for this pool, such as `maxUnhealthy` and
    `nodeStartupTimeout`. Changing the settings replaces the pool's nodes. An empty string removes the override.
    """
    in_memory: bool = False
    """Deploy the nodes to memory (ephemeral deployment) without writing to the disks. In-memory nodes require Cluster
    API and at least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release
    series. Default: `false`.
    """
    kubeadm_override: str | None = None
    """YAML text that overrides the kubeadm settings of the Kubernetes pack for this pool, such as `kubeletExtraArgs`
    and `preKubeadmCommands`. Changing the settings replaces the pool's nodes. An empty string removes the override.
    """
    labels: dict[str, str] = default({})
    """Kubernetes labels to set on the pool's nodes. Default: none."""
    machines: MachineRequirements
    """Constraints for allocating the pool's MAAS machines."""
    max_parallel: int = 1
    """Maximum number of nodes that are replaced at the same time. Palette takes its limit from `rolling_update`
    instead of this field. Default: 1.
    """
    max_size: int | None = None
    """Maximum number of nodes for autoscaling. Autoscaling also requires `min_size`, and a cluster autoscaler that
    runs in the cluster.
    """
    max_unhealthy: Pct = '40%'
    """Stop replacing unhealthy nodes while more than this number or percentage of nodes are unhealthy. With Cluster
    API, a value of 0 disables the replacement of unhealthy nodes. Palette does not support this
    field. In a pool of one or two, `40%` allows one node. Default: `40%`.
    """
    min_size: int | None = None
    """Minimum number of nodes for autoscaling. If you set this field, also set `max_size`."""
    name: str
    """Name of the pool, which must be unique in the cluster. With `managed_by: engine`, the pool's nodes are named
    `{name}-1`, `{name}-2` and so on.
    """
    node_repave_interval_s: int = 0
    """Minimum time between two node replacements, in seconds. Default: 0."""
    on_drain_deadline: OnDrainDeadline = 'wait'
    """Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
    node's removal despite PodDisruptionBudgets. Palette does not support this field. Default: `wait`.
    """
    on_no_spare: OnNoSpare = 'wait'
    """Action to take if an Expand First rolling update finds no free machine for the new node: `wait`,
    `fallback_contract` or `refuse`. After an update has started, Palette and Cluster API always wait for a free
    machine. Default: `wait`.
    """
    on_vm_hosts: bool = False
    """Run the nodes as virtual machines that MAAS creates on its VM hosts. For virtual nodes, the minimums in
    `machines` set the size of each VM, and the disk defaults to 60 GB. The resource pool, zones and tags in
    `machines` select the VM hosts. Default: `false`.
    """
    remove_first: list[str] = default([])
    """Hostnames of the nodes to remove first when the pool is scaled down. By default, Palette or Cluster API chooses
    which nodes to remove.
    """
    rolling_update: Strategy = 'expand_first'
    """Strategy for replacing outdated nodes: `expand_first`, `contract_first`, or `custom` with `max_surge` and
    `max_unavailable`. Default: `expand_first`.
    """
    size: int
    """Number of nodes in the pool. If `min_size` and `max_size` are set, `size` is only the initial number, and the
    cluster autoscaler resizes the pool afterwards.
    """
    skip_update: bool = False
    """Do not replace the pool's outdated nodes. With Palette, the pool's nodes keep their current versions while this
    field is `true`, and are replaced when you set it to `false`. A change of the pool's own `machines` or overrides
    still replaces them. Default: `false`.
    """
    taints: list[Taint] = default([])
    """Kubernetes taints to set on the pool's nodes. Default: none."""


class World(TypedDict):
    """The complete input of the engine: current time, desired state, observed state, memory and policy.

    The engine reads nothing else, so the same `World` always gives the same result. Before each call to
    `decide`, update `now_ms` and `observed`, and copy `memory` from the previous decision.
    """

    desired: NotRequired[Desired]
    """Desired state of all clusters and gateways."""
    display_names: NotRequired[dict[str, str]]
    """Names to show in messages and subjects instead of IDs, such as hostnames. The key is a machine's system ID, or
    `{cluster}/{node}` for a node. Actions, status and memory always use IDs. Default: show the IDs.
    """
    memory: NotRequired[Memory | Mapping[str, Any]]
    """The `memory` from the engine's previous decision, which holds timers and failure counts. You can safely omit it."""
    now_ms: int
    """The caller's current time, in milliseconds since the Unix epoch."""
    observed: NotRequired[Observed]
    """Observed state of MAAS, Kubernetes and etcd."""
    policy: NotRequired[Policy]
    """Limits, timeouts and step durations that the engine uses for its decisions."""


Action = Union["ActionAllocate", "ActionDeploy", "ActionRecord", "ActionAttachEndpoint", "ActionDetachEndpoint", "ActionDrain", "ActionCancelDrain", "ActionMoveEtcdLeader", "ActionRemoveEtcdMember", "ActionRelease", "ActionDeleteNodeObject", "ActionPowerOn", "ActionPowerCycle", "ActionApplyInPlace", "ActionFinishDeleted", "ActionNotify", "ActionUnknown"]
"""One operation for the caller to execute, such as allocating a machine or draining a node.

Execute the action only if no pending action has the same `id` and its `Guard` holds at that moment. An action is
safe to repeat as long as its guard holds.
"""
AnswerKind = Literal['text', 'texts', 'yes_no', 'one', 'several', 'secret']
"""The type of answer that a wizard question expects."""
Arch = Literal['amd64', 'arm64']
"""CPU architecture of a pool's machines."""
BindingSubjectKind = Literal['User', 'Group', 'ServiceAccount']
"""Kind of a subject in a role binding."""
BoundRoleKind = Literal['ClusterRole', 'Role']
"""Kind of the role in a role binding."""
Change = Literal['other_strategy', 'one_more_spare']
"""How an alternative plan differs from the requested one."""
CheckName = Literal['document', 'maas_server', 'palette_server', 'maas_key', 'palette_key', 'project', 'gateway', 'cloud_account', 'cluster_profile', 'name', 'dns', 'clocks', 'backups', 'domain', 'image', 'placement', 'machines', 'network', 'plan', 'bootstrap_cluster']
"""The subject of a preflight check."""
CheckOutcome = Literal['passed', 'warned', 'failed', 'skipped']
"""The outcome of a preflight check."""
ClusterChange = Union["ClusterChangeProfile", "ClusterChangePool", "ClusterChangeNewPool", "ClusterChangeRemovedPool", "ClusterChangeSettings", "ClusterChangeAddonProfile"]
"""One difference between a cluster and its document."""
Code = Literal['E_CP_SIZE_EVEN', 'E_CP_SIZE_ZERO', 'E_CP_SIZE_TOO_LARGE', 'E_CP_CONTRACT_SINGLE', 'E_CP_STRATEGY', 'E_CP_MULTI_STEP_LOSS', 'E_NO_SPARE_SINGLE_NODE', 'E_SURGE_AND_UNAVAILABLE_ZERO', 'E_CONTRACT_WOULD_LOSE_CAPACITY', 'E_CAPACITY', 'E_DELETE_NOT_PROVISIONED', 'E_ABORT_ALREADY_PROVISIONED', 'E_FORCE_NOT_DELETING', 'E_FORCE_TOO_EARLY', 'E_FORBIDDEN_ROLE', 'E_UPDATE_WHILE_PROVISIONING', 'E_TERMINATING', 'E_DELETED', 'E_REPAVE_NOT_APPROVED', 'E_PCG_IN_USE', 'E_PCG_SHRINK', 'E_PCG_SIZE', 'E_PCG_RESIZE_BUSY', 'E_PCG_UNHEALTHY', 'E_PCG_MISSING', 'E_VERSION_SKEW', 'E_VERSION_SKIP', 'E_DOWNGRADE', 'E_IP_SHORT', 'E_CIDR_OVERLAP', 'E_CIDR_TOO_SMALL', 'E_CIDR_NOT_CANONICAL', 'E_NO_PROXY', 'E_VIP_IN_CIDR', 'E_VIP_OUTSIDE_SUBNET', 'E_STALE_INPUT', 'E_POOL_LAST_CP', 'E_POOL_DUPLICATE', 'E_AZ_UNKNOWN', 'E_TAINT_EFFECT', 'E_LABEL_SYNTAX', 'E_NAME_TAKEN', 'E_NOT_FOUND', 'E_LIMIT', 'E_UNSUPPORTED', 'E_UNKNOWN_FIELD', 'E_DUPLICATE_FIELD', 'E_REQUIRED', 'E_TYPE', 'E_SYNTAX', 'E_INVALID', 'E_UNSENT_CONSTRAINT', 'W_NO_SPARE', 'W_MACHINE_UNFIT', 'W_FREE_FOR_A_MOMENT', 'W_SMALL_MEMORY', 'W_IP_PEAK', 'W_IP_HEADROOM', 'W_PODS_SHARED', 'W_MAAS_DEFAULT_SUBNET', 'W_ORPHANS', 'W_CUSTOM_ROUNDED_TO_ZERO', 'W_TOLERANCE_ZERO', 'W_BELOW_FLOOR', 'W_BELOW_SIZE', 'W_ZONE_SPREAD', 'W_LEFT_OUT', 'W_WOULD_WAIT', 'W_PACK_VALUES', 'E_MAX_STEPS', 'E_PAUSED', 'E_FROZEN', 'E_QUORUM_LOST', 'E_STUCK', 'TOO_MANY_LOST', 'W_LOCAL_VOLUMES', 'W_MANUAL_POWER', 'E_EMPTY_VALUE', 'W_NO_ZONES', 'W_NO_PROGRESS', 'W_NOT_REPORTED', 'W_NAMESPACE_KEPT', 'E_NOT_MENTIONED', 'W_SAME_REVISION']
"""The stable code of a refusal or a warning."""
ConditionCode = Literal['Degraded', 'QuorumLost', 'EtcdUnknown', 'EtcdNotObservable', 'MassFailure', 'ObservationStale', 'CapacityShort', 'RepavePendingApproval', 'Paused', 'Frozen', 'BlockedByPcg', 'QueuedBehindPcg', 'MachineLocked', 'ReturnStuck', 'CannotRemediate', 'InvalidSpec', 'PaletteError', 'ZoneSkewTolerated', 'PendingStuck', 'DrainBlocked', 'OutOfService', 'MayStillRun', 'LeftBehind', 'OutsideWindow']
"""Types of status conditions for clusters and gateways."""
Created = list[Resource]
"""The resources that an operation created or may have created, in the order in which to remove them."""
DeleteAction = Literal['delete', 'abort']
"""The operation that removes a cluster."""
DeployMode = Literal['init', 'join_control_plane', 'join_worker']
"""How a newly deployed node enters its cluster."""
DiagnosticCode = Literal['ClockWentBackwards', 'ClockJumpedForward', 'ClockHwmReset', 'ObservationFromFuture', 'Unmanaged', 'MachineNotListed', 'TimeInFuture', 'MachineOwnedTwice', 'DuplicateId', 'UnknownPool', 'LimitExceeded', 'MissingFact', 'SameRevision']
"""Types of inconsistency in the engine's input."""
DocumentKind = Literal['cluster', 'gateway', 'pools', 'profile']
"""The kind of a document: cluster, gateway, machine pools or cluster profile."""
DrainBy = Literal['none', 'engine', 'operator']
"""The party that started draining a node."""
DrainState = Literal['done', 'blocked', 'running']
"""Progress of a node's drain."""
Erase = Literal['none', 'quick', 'secure']
"""How MAAS erases a machine's disks when it is released."""
Etcd = Literal['stacked', 'external', 'opaque']
"""Where a cluster's etcd runs, and whether its members are observable."""
Event = Union["EventStep", "EventCreated", "EventReused", "EventRemoved", "EventState", "EventProgress", "EventCondition", "EventPaletteEvent", "EventNode", "EventMachine", "EventRepavePending", "EventWarning", "EventApplyManifest", "EventLookFailed", "EventDifference"]
"""A timestamped event of an operation.

The JSON form is one flat object:
`{"at_ms":1767225600000,"kind":"node","node":"…","pool":"workers","state":"Running","ready":true}`. Readers must
skip kinds that they do not know.
"""
Figure = Literal['peak_machines', 'min_available', 'new_nodes', 'duration']
"""A figure of an operation that can differ from the plan."""
GatewayStep = Union["GatewayStepAsk", "GatewayStepDone"]
"""The next step of the gateway wizard."""
HolderKind = Literal['palette_cluster', 'gateway', 'cluster_api_cluster', 'machine_pool', 'deleted_cluster', 'none', 'unknown']
"""What holds a machine."""
IncludeClusterResources = Literal['always', 'auto', 'never']
"""Whether a backup includes cluster-scoped (non-namespaced) resources."""
MachineSet = Union["MachineSetMachine", "MachineSetZone", "MachineSetTag"]
"""Selects MAAS machines by system ID, zone or tag."""
MachineStatus = Literal['new', 'commissioning', 'failed_commissioning', 'missing', 'ready', 'reserved', 'deployed', 'retired', 'broken', 'deploying', 'allocated', 'failed_deployment', 'releasing', 'failed_releasing', 'disk_erasing', 'failed_disk_erasing', 'rescue_mode', 'entering_rescue_mode', 'failed_entering_rescue_mode', 'exiting_rescue_mode', 'failed_exiting_rescue_mode', 'testing', 'failed_testing', 'unknown']
"""Status of a machine in MAAS. Serialized in snake case (`failed_deployment`). MAAS display names
(`Failed deployment`) are also accepted on input.
"""
Maintenance = Literal['none', 'locked', 'cordoned']
"""A maintenance state that an operator sets on a node, which limits what the engine does with the node."""
ManagedBy = Literal['engine', 'palette', 'cluster_api']
"""The back end that creates and updates a cluster or gateway."""
MemberKind = Literal['voter', 'learner']
"""Whether an etcd member is a voter or a learner."""
OnDrainDeadline = Literal['wait', 'force']
"""Action to take if draining a node takes longer than the pool's drain deadline."""
OnNoSpare = Literal['wait', 'fallback_contract', 'refuse']
"""Action to take if an Expand First rolling update finds no free machine for the new node."""
OwnerRule = Union["Literal['none']", "OwnerRuleIs"]
"""The owner that a guard requires a machine to have."""
Pct = Union["int", "str"]
"""A count (5) or a percentage of a pool's size ("20%")."""
Planner = Literal['engine', 'cluster_api']
"""The set of rules that a preview or decision follows."""
PoolRole = Literal['control_plane', 'worker']
"""Whether a pool contains control-plane nodes or worker nodes."""
Power = Literal['on', 'off', 'error', 'unknown']
"""A machine's power state."""
ProfileAction = Literal['add', 'update', 'remove']
"""What a `ProfileChange` does."""
ProfileScope = Literal['project', 'tenant', 'system']
"""Level at which a Palette profile is defined."""
ProfileType = Literal['cluster', 'infra', 'add-on']
"""The layers that a cluster profile provides."""
Purpose = Literal['apply', 'delete', 'service']
"""The operation that a saved plan is for."""
RecordField = Literal['joined_ms', 'provisioned_ms', 'update_started_ms', 'requested_ms']
"""Identifies which timestamp a `Record` action stores."""
RepairState = Literal['healthy', 'unhealthy', 'in_repair', 'stuck']
"""The state of a machine with regard to repair."""
Repave = Literal['approved', 'pending', 'reverted']
"""Approval state of a repave, which is a change that replaces nodes."""
Request = Union["RequestCreate", "RequestUpdate", "RequestDelete", "RequestAbort", "RequestForceDelete", "RequestPause", "RequestResume", "RequestApproveRepave", "RequestRevertRepave", "RequestBeginMaintenance", "RequestEndMaintenance", "RequestConfirmOff", "RequestCreatePcg", "RequestResizePcg", "RequestUpgradePcg", "RequestDeletePcg"]
"""A request to change the desired state, such as creating, updating or deleting a cluster.

Pass it to `preview` to simulate it, or to `admit` to validate it and get the
new desired state.
"""
ResourceKind = Literal['cluster', 'machine', 'cloud_account', 'gateway', 'dns_name', 'object', 'cluster_profile']
"""The kind of a `Resource`."""
Risk = Literal['data_loss', 'no_drain', 'replacement']
"""A harm that an operation refuses unless you allow it."""
Role = Literal['tenant_admin', 'project_admin', 'other']
"""Palette role of the user who makes a request. Only admins can force-delete a cluster."""
Rollout = Union["Literal['idle', 'awaiting_approval', 'progressing', 'complete', 'complete_except_locked', 'paused']", "RolloutWaiting", "RolloutFrozen"]
"""State of a pool's rolling update."""
Schedule = str
"""A cron expression of five fields: minute, hour, day of the month, month, day of the week."""
SecretSource = Union["Literal['prompt']", "SecretSourceEnv", "SecretSourceFile"]
"""Where to read a secret from: `{env: MAAS_API_KEY}`, `{file: /run/secrets/maas}` or `prompt`."""
Severity = Literal['error', 'warning']
"""Whether a finding is an error or a warning."""
State = Literal['pending', 'provisioning', 'running', 'updating', 'aborting', 'deleting', 'deleted', 'installing', 'upgrading', 'resizing']
"""Lifecycle state of a cluster or gateway. `Installing`, `Upgrading` and `Resizing` apply only to gateways."""
Strategy = Union["Literal['expand_first', 'contract_first']", "StrategyCustom"]
"""Rolling update strategy for replacing outdated nodes."""
Tri = Literal[True, False, 'unknown']
"""True, false or unknown."""
UnblockKind = Literal['time', 'machine', 'node', 'etcd', 'control_plane', 'gateway', 'approval', 'operator']
"""What the engine is waiting for."""
Unfinished = Literal['creation', 'change', 'recovery']
"""An operation on a cluster that is still in progress."""
VariableValue = Union["str", "SecretVariable"]
"""Value of a variable in an add-on profile."""
Verdict = Literal['did', 'waiting', 'blocked', 'refused']
"""Outcome of a rule for a cluster, pool or node."""
Version = str
"""A Kubernetes version."""
WorkKind = Literal['replace_node', 'release_machine', 'run_hook', 'install_pack', 'delete_node', 'add_successor', 'keep_machine_out']
"""The kind of a `RemainingWork` item."""
WorkState = Literal['open', 'unknown']
"""The state of a `RemainingWork` item. Work that is finished has no item."""

resolve(globals())
__dir__ = _module_dir(__name__)
