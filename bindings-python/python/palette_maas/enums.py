# Written by `make generate` from the types of the clients, the engine and the driver.
"""String enums for the values that you compare, such as `ClusterState.DELETING`.

Results contain plain strings, because a newer server may return other values. Each member equals its string.
"""

from typing import Final

from ._enum import StrEnum
from ._listing import module_dir

__dir__ = module_dir(__name__)


class ActionKind(StrEnum):
    """The values of `lifecycle_types.Action`."""

    ALLOCATE: Final = "allocate"
    DEPLOY: Final = "deploy"
    RECORD: Final = "record"
    ATTACH_ENDPOINT: Final = "attach_endpoint"
    DETACH_ENDPOINT: Final = "detach_endpoint"
    DRAIN: Final = "drain"
    CANCEL_DRAIN: Final = "cancel_drain"
    MOVE_ETCD_LEADER: Final = "move_etcd_leader"
    REMOVE_ETCD_MEMBER: Final = "remove_etcd_member"
    RELEASE: Final = "release"
    DELETE_NODE_OBJECT: Final = "delete_node_object"
    POWER_ON: Final = "power_on"
    POWER_CYCLE: Final = "power_cycle"
    APPLY_IN_PLACE: Final = "apply_in_place"
    FINISH_DELETED: Final = "finish_deleted"
    NOTIFY: Final = "notify"
    UNKNOWN: Final = "unknown"


class AfterFailure(StrEnum):
    """The values of `maas.AfterFailure`."""

    RELEASE: Final = "release"
    MARK_BROKEN: Final = "mark_broken"
    KEEP: Final = "keep"


class AlertChannelType(StrEnum):
    """The values of `palette.AlertChannelType`."""

    EMAIL: Final = "email"
    APP: Final = "app"
    HTTP: Final = "http"


class AnswerKind(StrEnum):
    """The values of `lifecycle_types.AnswerKind`."""

    TEXT: Final = "text"
    TEXTS: Final = "texts"
    YES_NO: Final = "yes_no"
    ONE: Final = "one"
    SEVERAL: Final = "several"
    SECRET: Final = "secret"


class ApplyAction(StrEnum):
    """The values of `palette.ApplyAction`."""

    NOW: Final = "DownloadAndInstall"
    LATER: Final = "DownloadAndInstallLater"


class Arch(StrEnum):
    """The values of `lifecycle_types.Arch`."""

    AMD64: Final = "amd64"
    ARM64: Final = "arm64"


class Architecture(StrEnum):
    """The values of `palette.Architecture`."""

    AMD64: Final = "amd64"
    ARM64: Final = "arm64"


class AssignStrategy(StrEnum):
    """The values of `palette.AssignStrategy`."""

    ALL: Final = "all"
    CLUSTER: Final = "cluster"


class AutomaticRoleBinding(StrEnum):
    """The values of `palette.AutomaticRoleBinding`."""

    UNSET: Final = "none"
    ENABLED: Final = "enabled"
    DISABLED: Final = "disabled"


class AwsCredentialType(StrEnum):
    """The values of `palette.AwsCredentialType`."""

    SECRET: Final = "secret"
    STS: Final = "sts"
    POD_IDENTITY: Final = "pod-identity"


class AwsPartition(StrEnum):
    """The values of `palette.AwsPartition`."""

    AWS: Final = "aws"
    US_GOV: Final = "aws-us-gov"
    ISO: Final = "aws-iso"
    ISO_B: Final = "aws-iso-b"


class BillFormat(StrEnum):
    """The values of `palette.BillFormat`."""

    CYCLONE_DX: Final = "cyclonedx-json"
    GIT_HUB: Final = "github-json"
    SPDX: Final = "spdx-json"
    SYFT: Final = "syft-json"


class BindingSubjectKind(StrEnum):
    """The values of `lifecycle_types.BindingSubjectKind`."""

    USER: Final = "User"
    GROUP: Final = "Group"
    SERVICE_ACCOUNT: Final = "ServiceAccount"


class BindingType(StrEnum):
    """The values of `palette.BindingType`."""

    ROLE_BINDING: Final = "RoleBinding"
    CLUSTER_ROLE_BINDING: Final = "ClusterRoleBinding"


class BlockDeviceType(StrEnum):
    """The values of `maas.BlockDeviceType`."""

    PHYSICAL: Final = "physical"
    VIRTUAL: Final = "virtual"


class BondMode(StrEnum):
    """The values of `maas.BondMode`."""

    ACTIVE_BACKUP: Final = "active-backup"
    BALANCE_RR: Final = "balance-rr"
    BALANCE_XOR: Final = "balance-xor"
    BROADCAST: Final = "broadcast"
    LACP: Final = "802.3ad"
    BALANCE_TLB: Final = "balance-tlb"
    BALANCE_ALB: Final = "balance-alb"


class BootResourceType(StrEnum):
    """The values of `maas.BootResourceType`."""

    SYNCED: Final = "Synced"
    UPLOADED: Final = "Uploaded"


class BoundRoleKind(StrEnum):
    """The values of `lifecycle_types.BoundRoleKind`."""

    CLUSTER_ROLE: Final = "ClusterRole"
    ROLE: Final = "Role"


class BridgeType(StrEnum):
    """The values of `maas.BridgeType`."""

    STANDARD: Final = "standard"
    OVS: Final = "ovs"


class Bus(StrEnum):
    """The values of `maas.Bus`."""

    PCIE: Final = "PCIE"
    USB: Final = "USB"


class CacheMode(StrEnum):
    """The values of `maas.CacheMode`."""

    WRITE_BACK: Final = "writeback"
    WRITE_THROUGH: Final = "writethrough"
    WRITE_AROUND: Final = "writearound"


class Change(StrEnum):
    """The values of `lifecycle_types.Change`."""

    OTHER_STRATEGY: Final = "other_strategy"
    ONE_MORE_SPARE: Final = "one_more_spare"


class ChangeKind(StrEnum):
    """The values of `maas.ChangeKind`."""

    PRESENT: Final = "present"
    ADDED: Final = "added"
    CHANGED: Final = "changed"
    REMOVED: Final = "removed"


class CheckName(StrEnum):
    """The values of `lifecycle_types.CheckName`."""

    DOCUMENT: Final = "document"
    MAAS_SERVER: Final = "maas_server"
    PALETTE_SERVER: Final = "palette_server"
    MAAS_KEY: Final = "maas_key"
    PALETTE_KEY: Final = "palette_key"
    PROJECT: Final = "project"
    GATEWAY: Final = "gateway"
    CLOUD_ACCOUNT: Final = "cloud_account"
    CLUSTER_PROFILE: Final = "cluster_profile"
    NAME: Final = "name"
    DNS: Final = "dns"
    CLOCKS: Final = "clocks"
    BACKUPS: Final = "backups"
    DOMAIN: Final = "domain"
    IMAGE: Final = "image"
    PLACEMENT: Final = "placement"
    MACHINES: Final = "machines"
    NETWORK: Final = "network"
    PLAN: Final = "plan"
    BOOTSTRAP_CLUSTER: Final = "bootstrap_cluster"


class CheckOutcome(StrEnum):
    """The values of `lifecycle_types.CheckOutcome`."""

    PASSED: Final = "passed"
    WARNED: Final = "warned"
    FAILED: Final = "failed"
    SKIPPED: Final = "skipped"


class Cloud(StrEnum):
    """The values of `palette.Cloud`."""

    ALL: Final = "all"
    AWS: Final = "aws"
    AZURE: Final = "azure"
    GCP: Final = "gcp"
    VSPHERE: Final = "vsphere"
    MAAS: Final = "maas"
    NESTED: Final = "nested"
    BARE_METAL: Final = "baremetal"
    EKS: Final = "eks"
    AKS: Final = "aks"
    GKE: Final = "gke"
    EDGE: Final = "edge"
    EDGE_NATIVE: Final = "edge-native"
    CLOUD_STACK: Final = "apache-cloudstack"
    GENERIC: Final = "generic"


class ClusterChangeKind(StrEnum):
    """The values of `lifecycle_types.ClusterChange`."""

    PROFILE: Final = "profile"
    POOL: Final = "pool"
    NEW_POOL: Final = "new_pool"
    REMOVED_POOL: Final = "removed_pool"
    SETTINGS: Final = "settings"
    ADDON_PROFILE: Final = "addon_profile"


class ClusterResourceMode(StrEnum):
    """The values of `palette.ClusterResourceMode`."""

    ALWAYS: Final = "Always"
    AUTO: Final = "Auto"
    NEVER: Final = "Never"


class ClusterState(StrEnum):
    """The values of `palette.ClusterState`."""

    PENDING: Final = "Pending"
    PROVISIONING: Final = "Provisioning"
    RUNNING: Final = "Running"
    DELETING: Final = "Deleting"
    DELETED: Final = "Deleted"
    ERROR: Final = "Error"
    IMPORTING: Final = "Importing"
    UNKNOWN: Final = "Unknown"


class ClusterType(StrEnum):
    """The values of `palette.ClusterType`."""

    PURE_MANAGE: Final = "PureManage"
    PURE_ATTACH: Final = "PureAttach"
    ALLOY_MONITOR: Final = "AlloyMonitor"
    ALLOY_ASSIST: Final = "AlloyAssist"
    ALLOY_EXTEND: Final = "AlloyExtend"


class ComponentUpgrades(StrEnum):
    """The values of `palette.ComponentUpgrades`."""

    LOCKED: Final = "lock"
    UNLOCKED: Final = "unlock"


class ConditionCode(StrEnum):
    """The values of `lifecycle_types.ConditionCode`."""

    DEGRADED: Final = "Degraded"
    QUORUM_LOST: Final = "QuorumLost"
    ETCD_UNKNOWN: Final = "EtcdUnknown"
    ETCD_NOT_OBSERVABLE: Final = "EtcdNotObservable"
    MASS_FAILURE: Final = "MassFailure"
    OBSERVATION_STALE: Final = "ObservationStale"
    CAPACITY_SHORT: Final = "CapacityShort"
    REPAVE_PENDING_APPROVAL: Final = "RepavePendingApproval"
    PAUSED: Final = "Paused"
    FROZEN: Final = "Frozen"
    BLOCKED_BY_PCG: Final = "BlockedByPcg"
    QUEUED_BEHIND_PCG: Final = "QueuedBehindPcg"
    MACHINE_LOCKED: Final = "MachineLocked"
    RETURN_STUCK: Final = "ReturnStuck"
    CANNOT_REMEDIATE: Final = "CannotRemediate"
    INVALID_SPEC: Final = "InvalidSpec"
    PALETTE_ERROR: Final = "PaletteError"
    ZONE_SKEW_TOLERATED: Final = "ZoneSkewTolerated"
    PENDING_STUCK: Final = "PendingStuck"
    DRAIN_BLOCKED: Final = "DrainBlocked"
    OUT_OF_SERVICE: Final = "OutOfService"
    MAY_STILL_RUN: Final = "MayStillRun"
    LEFT_BEHIND: Final = "LeftBehind"
    OUTSIDE_WINDOW: Final = "OutsideWindow"


class Conjunction(StrEnum):
    """The values of `palette.Conjunction`."""

    AND: Final = "and"
    OR: Final = "or"


class DeleteAction(StrEnum):
    """The values of `lifecycle_types.DeleteAction`."""

    DELETE: Final = "delete"
    ABORT: Final = "abort"


class DeliveryStatus(StrEnum):
    """The values of `palette.DeliveryStatus`."""

    SUCCESS: Final = "Success"
    FAILED: Final = "Failed"


class DeployMode(StrEnum):
    """The values of `lifecycle_types.DeployMode`."""

    INIT: Final = "init"
    JOIN_CONTROL_PLANE: Final = "join_control_plane"
    JOIN_WORKER: Final = "join_worker"


class DeploymentType(StrEnum):
    """The values of `palette.DeploymentType`."""

    HYPER_SHIFT: Final = "hypershift"
    OPEN_SHIFT: Final = "openshift"


class DiagnosticCode(StrEnum):
    """The values of `lifecycle_types.DiagnosticCode`."""

    CLOCK_WENT_BACKWARDS: Final = "ClockWentBackwards"
    CLOCK_JUMPED_FORWARD: Final = "ClockJumpedForward"
    CLOCK_HWM_RESET: Final = "ClockHwmReset"
    OBSERVATION_FROM_FUTURE: Final = "ObservationFromFuture"
    UNMANAGED: Final = "Unmanaged"
    MACHINE_NOT_LISTED: Final = "MachineNotListed"
    TIME_IN_FUTURE: Final = "TimeInFuture"
    MACHINE_OWNED_TWICE: Final = "MachineOwnedTwice"
    DUPLICATE_ID: Final = "DuplicateId"
    UNKNOWN_POOL: Final = "UnknownPool"
    LIMIT_EXCEEDED: Final = "LimitExceeded"
    MISSING_FACT: Final = "MissingFact"
    SAME_REVISION: Final = "SameRevision"


class DocumentKind(StrEnum):
    """The values of `lifecycle_types.DocumentKind`."""

    CLUSTER: Final = "cluster"
    GATEWAY: Final = "gateway"
    POOLS: Final = "pools"
    PROFILE: Final = "profile"


class DrainBy(StrEnum):
    """The values of `lifecycle_types.DrainBy`."""

    NONE: Final = "none"
    ENGINE: Final = "engine"
    OPERATOR: Final = "operator"


class DrainState(StrEnum):
    """The values of `lifecycle_types.DrainState`."""

    DONE: Final = "done"
    BLOCKED: Final = "blocked"
    RUNNING: Final = "running"


class EngineMachineStatus(StrEnum):
    """The values of `lifecycle_types.MachineStatus`."""

    NEW: Final = "new"
    COMMISSIONING: Final = "commissioning"
    FAILED_COMMISSIONING: Final = "failed_commissioning"
    MISSING: Final = "missing"
    READY: Final = "ready"
    RESERVED: Final = "reserved"
    DEPLOYED: Final = "deployed"
    RETIRED: Final = "retired"
    BROKEN: Final = "broken"
    DEPLOYING: Final = "deploying"
    ALLOCATED: Final = "allocated"
    FAILED_DEPLOYMENT: Final = "failed_deployment"
    RELEASING: Final = "releasing"
    FAILED_RELEASING: Final = "failed_releasing"
    DISK_ERASING: Final = "disk_erasing"
    FAILED_DISK_ERASING: Final = "failed_disk_erasing"
    RESCUE_MODE: Final = "rescue_mode"
    ENTERING_RESCUE_MODE: Final = "entering_rescue_mode"
    FAILED_ENTERING_RESCUE_MODE: Final = "failed_entering_rescue_mode"
    EXITING_RESCUE_MODE: Final = "exiting_rescue_mode"
    FAILED_EXITING_RESCUE_MODE: Final = "failed_exiting_rescue_mode"
    TESTING: Final = "testing"
    FAILED_TESTING: Final = "failed_testing"
    UNKNOWN: Final = "unknown"


class Erase(StrEnum):
    """The values of `lifecycle_types.Erase`."""

    NONE: Final = "none"
    QUICK: Final = "quick"
    SECURE: Final = "secure"


class ErrorCode(StrEnum):
    """The values of `Error.code`."""

    ALREADY_EXISTS: Final = "ALREADY_EXISTS"
    APPROVAL_NEEDED: Final = "APPROVAL_NEEDED"
    BAD_REQUEST: Final = "BAD_REQUEST"
    CANCELLED: Final = "CANCELLED"
    CLOCK_SKEW: Final = "CLOCK_SKEW"
    CONNECT: Final = "CONNECT"
    DECODE: Final = "DECODE"
    E_ABORT_ALREADY_PROVISIONED: Final = "E_ABORT_ALREADY_PROVISIONED"
    E_ADOPTION_REPLACES: Final = "E_ADOPTION_REPLACES"
    E_AZ_UNKNOWN: Final = "E_AZ_UNKNOWN"
    E_CAPACITY: Final = "E_CAPACITY"
    E_CIDR_NOT_CANONICAL: Final = "E_CIDR_NOT_CANONICAL"
    E_CIDR_OVERLAP: Final = "E_CIDR_OVERLAP"
    E_CIDR_TOO_SMALL: Final = "E_CIDR_TOO_SMALL"
    E_CONTRACT_WOULD_LOSE_CAPACITY: Final = "E_CONTRACT_WOULD_LOSE_CAPACITY"
    E_CP_CONTRACT_SINGLE: Final = "E_CP_CONTRACT_SINGLE"
    E_CP_MULTI_STEP_LOSS: Final = "E_CP_MULTI_STEP_LOSS"
    E_CP_SIZE_EVEN: Final = "E_CP_SIZE_EVEN"
    E_CP_SIZE_TOO_LARGE: Final = "E_CP_SIZE_TOO_LARGE"
    E_CP_SIZE_ZERO: Final = "E_CP_SIZE_ZERO"
    E_CP_STRATEGY: Final = "E_CP_STRATEGY"
    E_DATA_LOSS: Final = "E_DATA_LOSS"
    E_DELETED: Final = "E_DELETED"
    E_DELETE_NOT_PROVISIONED: Final = "E_DELETE_NOT_PROVISIONED"
    E_DELETION_PROTECTED: Final = "E_DELETION_PROTECTED"
    E_DOWNGRADE: Final = "E_DOWNGRADE"
    E_DUPLICATE_FIELD: Final = "E_DUPLICATE_FIELD"
    E_EMPTY_VALUE: Final = "E_EMPTY_VALUE"
    E_FORBIDDEN_ROLE: Final = "E_FORBIDDEN_ROLE"
    E_FORCE_NOT_DELETING: Final = "E_FORCE_NOT_DELETING"
    E_FORCE_TOO_EARLY: Final = "E_FORCE_TOO_EARLY"
    E_FROZEN: Final = "E_FROZEN"
    E_HIDDEN_MACHINE: Final = "E_HIDDEN_MACHINE"
    E_HOOK_FAILED: Final = "E_HOOK_FAILED"
    E_INVALID: Final = "E_INVALID"
    E_IN_MAINTENANCE: Final = "E_IN_MAINTENANCE"
    E_IP_SHORT: Final = "E_IP_SHORT"
    E_LABEL_SYNTAX: Final = "E_LABEL_SYNTAX"
    E_LEFTOVERS: Final = "E_LEFTOVERS"
    E_LIMIT: Final = "E_LIMIT"
    E_MAX_STEPS: Final = "E_MAX_STEPS"
    E_NAME_TAKEN: Final = "E_NAME_TAKEN"
    E_NOT_ADOPTABLE: Final = "E_NOT_ADOPTABLE"
    E_NOT_FOUND: Final = "E_NOT_FOUND"
    E_NOT_MENTIONED: Final = "E_NOT_MENTIONED"
    E_NOT_RELEASABLE: Final = "E_NOT_RELEASABLE"
    E_NOT_SERVICED: Final = "E_NOT_SERVICED"
    E_NO_DRAIN: Final = "E_NO_DRAIN"
    E_NO_PROXY: Final = "E_NO_PROXY"
    E_NO_SPARE_SINGLE_NODE: Final = "E_NO_SPARE_SINGLE_NODE"
    E_OTHER_CLUSTER: Final = "E_OTHER_CLUSTER"
    E_OTHER_DOCUMENT: Final = "E_OTHER_DOCUMENT"
    E_OTHER_REGION: Final = "E_OTHER_REGION"
    E_OUTSIDE_WINDOW: Final = "E_OUTSIDE_WINDOW"
    E_PAUSED: Final = "E_PAUSED"
    E_PCG_IN_USE: Final = "E_PCG_IN_USE"
    E_PCG_MISSING: Final = "E_PCG_MISSING"
    E_PCG_RESIZE_BUSY: Final = "E_PCG_RESIZE_BUSY"
    E_PCG_SHRINK: Final = "E_PCG_SHRINK"
    E_PCG_SIZE: Final = "E_PCG_SIZE"
    E_PCG_UNHEALTHY: Final = "E_PCG_UNHEALTHY"
    E_POOL_DUPLICATE: Final = "E_POOL_DUPLICATE"
    E_POOL_LAST_CP: Final = "E_POOL_LAST_CP"
    E_QUORUM_LOST: Final = "E_QUORUM_LOST"
    E_REPAVE_NOT_APPROVED: Final = "E_REPAVE_NOT_APPROVED"
    E_REPLACEMENT: Final = "E_REPLACEMENT"
    E_REQUIRED: Final = "E_REQUIRED"
    E_RESERVED_MACHINE: Final = "E_RESERVED_MACHINE"
    E_STALE_INPUT: Final = "E_STALE_INPUT"
    E_STUCK: Final = "E_STUCK"
    E_SURGE_AND_UNAVAILABLE_ZERO: Final = "E_SURGE_AND_UNAVAILABLE_ZERO"
    E_SYNTAX: Final = "E_SYNTAX"
    E_TAINT_EFFECT: Final = "E_TAINT_EFFECT"
    E_TERMINATING: Final = "E_TERMINATING"
    E_TYPE: Final = "E_TYPE"
    E_UNKNOWN_FIELD: Final = "E_UNKNOWN_FIELD"
    E_UNSENT_CONSTRAINT: Final = "E_UNSENT_CONSTRAINT"
    E_UNSUPPORTED: Final = "E_UNSUPPORTED"
    E_UPDATE_WHILE_PROVISIONING: Final = "E_UPDATE_WHILE_PROVISIONING"
    E_VERSION_SKEW: Final = "E_VERSION_SKEW"
    E_VERSION_SKIP: Final = "E_VERSION_SKIP"
    E_VIP_IN_CIDR: Final = "E_VIP_IN_CIDR"
    E_VIP_OUTSIDE_SUBNET: Final = "E_VIP_OUTSIDE_SUBNET"
    E_VM_HOST_IN_USE: Final = "E_VM_HOST_IN_USE"
    FAILED_STATE: Final = "FAILED_STATE"
    FORBIDDEN: Final = "FORBIDDEN"
    GONE: Final = "GONE"
    INTERNAL: Final = "INTERNAL"
    INVALID_INPUT: Final = "INVALID_INPUT"
    MAAS_NEEDED: Final = "MAAS_NEEDED"
    NOT_FOUND: Final = "NOT_FOUND"
    NOT_STARTED: Final = "NOT_STARTED"
    NO_MATCHING_MACHINE: Final = "NO_MATCHING_MACHINE"
    OUTCOME_UNKNOWN: Final = "OUTCOME_UNKNOWN"
    PLAN_CHANGED: Final = "PLAN_CHANGED"
    RATE_LIMITED: Final = "RATE_LIMITED"
    REDIRECTED: Final = "REDIRECTED"
    REFUSED: Final = "REFUSED"
    SCOPE: Final = "SCOPE"
    SERVER_ERROR: Final = "SERVER_ERROR"
    SERVER_TOO_OLD: Final = "SERVER_TOO_OLD"
    STATE_CONFLICT: Final = "STATE_CONFLICT"
    TIMEOUT: Final = "TIMEOUT"
    TLS: Final = "TLS"
    TOO_LARGE: Final = "TOO_LARGE"
    TOO_MANY_LOST: Final = "TOO_MANY_LOST"
    TRANSPORT: Final = "TRANSPORT"
    UNAUTHORIZED: Final = "UNAUTHORIZED"
    UNAVAILABLE: Final = "UNAVAILABLE"
    W_ADDRESS_RESERVED: Final = "W_ADDRESS_RESERVED"
    W_ADOPTION_UNVERIFIED: Final = "W_ADOPTION_UNVERIFIED"
    W_ALREADY_REPLACED: Final = "W_ALREADY_REPLACED"
    W_ANNOTATION_AT_RISK: Final = "W_ANNOTATION_AT_RISK"
    W_AWAITS_RELEASE: Final = "W_AWAITS_RELEASE"
    W_BELOW_FLOOR: Final = "W_BELOW_FLOOR"
    W_BELOW_SIZE: Final = "W_BELOW_SIZE"
    W_CONCURRENT_CHANGE: Final = "W_CONCURRENT_CHANGE"
    W_CUSTOM_ROUNDED_TO_ZERO: Final = "W_CUSTOM_ROUNDED_TO_ZERO"
    W_DATA_NOT_KEPT: Final = "W_DATA_NOT_KEPT"
    W_DISKS_EXPOSED: Final = "W_DISKS_EXPOSED"
    W_EARLY_HOOK: Final = "W_EARLY_HOOK"
    W_ERASING: Final = "W_ERASING"
    W_FENCE_INCOMPLETE: Final = "W_FENCE_INCOMPLETE"
    W_FREE_FOR_A_MOMENT: Final = "W_FREE_FOR_A_MOMENT"
    W_IP_HEADROOM: Final = "W_IP_HEADROOM"
    W_IP_PEAK: Final = "W_IP_PEAK"
    W_LAST_WORKING_NODE: Final = "W_LAST_WORKING_NODE"
    W_LEFT_ALONE: Final = "W_LEFT_ALONE"
    W_LEFT_OUT: Final = "W_LEFT_OUT"
    W_LOCAL_VOLUMES: Final = "W_LOCAL_VOLUMES"
    W_MAAS_DEFAULT_SUBNET: Final = "W_MAAS_DEFAULT_SUBNET"
    W_MAAS_UNCHECKED: Final = "W_MAAS_UNCHECKED"
    W_MACHINE_UNFIT: Final = "W_MACHINE_UNFIT"
    W_MANUAL_POWER: Final = "W_MANUAL_POWER"
    W_MOUNT_LOST: Final = "W_MOUNT_LOST"
    W_NAMESPACE_KEPT: Final = "W_NAMESPACE_KEPT"
    W_NAME_IN_OTHER_PROJECT: Final = "W_NAME_IN_OTHER_PROJECT"
    W_NODE_NOT_READY: Final = "W_NODE_NOT_READY"
    W_NODE_UNUSABLE: Final = "W_NODE_UNUSABLE"
    W_NOTHING_SELECTED: Final = "W_NOTHING_SELECTED"
    W_NOT_DRAINED: Final = "W_NOT_DRAINED"
    W_NOT_KEPT_OUT: Final = "W_NOT_KEPT_OUT"
    W_NOT_MANAGED: Final = "W_NOT_MANAGED"
    W_NOT_REPORTED: Final = "W_NOT_REPORTED"
    W_NOT_VERIFIED: Final = "W_NOT_VERIFIED"
    W_NO_PROGRESS: Final = "W_NO_PROGRESS"
    W_NO_SPARE: Final = "W_NO_SPARE"
    W_NO_ZONES: Final = "W_NO_ZONES"
    W_ORPHANS: Final = "W_ORPHANS"
    W_OTHER_PROGRAM: Final = "W_OTHER_PROGRAM"
    W_OTHER_USER: Final = "W_OTHER_USER"
    W_PACK_VALUES: Final = "W_PACK_VALUES"
    W_PCG_SINGLE_ROUTE: Final = "W_PCG_SINGLE_ROUTE"
    W_PODS_END: Final = "W_PODS_END"
    W_PODS_SHARED: Final = "W_PODS_SHARED"
    W_POWER_CUT: Final = "W_POWER_CUT"
    W_PROTECTION_REMOVED: Final = "W_PROTECTION_REMOVED"
    W_RELEASE_UNVERIFIED: Final = "W_RELEASE_UNVERIFIED"
    W_REPLACED: Final = "W_REPLACED"
    W_SAME_REVISION: Final = "W_SAME_REVISION"
    W_SMALL_MEMORY: Final = "W_SMALL_MEMORY"
    W_TESTED_FIRST: Final = "W_TESTED_FIRST"
    W_TESTS_FAILED: Final = "W_TESTS_FAILED"
    W_TOLERANCE_ZERO: Final = "W_TOLERANCE_ZERO"
    W_UNCLEAR_MACHINE: Final = "W_UNCLEAR_MACHINE"
    W_UNFINISHED_REPLACEMENT: Final = "W_UNFINISHED_REPLACEMENT"
    W_UNFINISHED_UPGRADE: Final = "W_UNFINISHED_UPGRADE"
    W_UNPUBLISHED_CHANGES: Final = "W_UNPUBLISHED_CHANGES"
    W_UPDATE_BLOCKED: Final = "W_UPDATE_BLOCKED"
    W_WOULD_WAIT: Final = "W_WOULD_WAIT"
    W_ZONE_SPREAD: Final = "W_ZONE_SPREAD"


class Etcd(StrEnum):
    """The values of `lifecycle_types.Etcd`."""

    STACKED: Final = "stacked"
    EXTERNAL: Final = "external"
    OPAQUE: Final = "opaque"


class EventKind(StrEnum):
    """The values of `lifecycle_types.Event`."""

    STEP: Final = "step"
    CREATED: Final = "created"
    REUSED: Final = "reused"
    REMOVED: Final = "removed"
    STATE: Final = "state"
    PROGRESS: Final = "progress"
    CONDITION: Final = "condition"
    PALETTE_EVENT: Final = "palette_event"
    NODE: Final = "node"
    MACHINE: Final = "machine"
    REPAVE_PENDING: Final = "repave_pending"
    WARNING: Final = "warning"
    APPLY_MANIFEST: Final = "apply_manifest"
    LOOK_FAILED: Final = "look_failed"
    DIFFERENCE: Final = "difference"


class Figure(StrEnum):
    """The values of `lifecycle_types.Figure`."""

    PEAK_MACHINES: Final = "peak_machines"
    MIN_AVAILABLE: Final = "min_available"
    NEW_NODES: Final = "new_nodes"
    DURATION: Final = "duration"


class FileFormat(StrEnum):
    """The values of `palette.FileFormat`."""

    YAML: Final = "yaml"
    JSON: Final = "json"


class FipsMode(StrEnum):
    """The values of `palette.FipsMode`."""

    FULL: Final = "full"
    NONE: Final = "none"
    PARTIAL: Final = "partial"
    UNKNOWN: Final = "unknown"


class HardwareType(StrEnum):
    """The values of `maas.HardwareType`."""

    NODE: Final = "Node"
    CPU: Final = "CPU"
    MEMORY: Final = "Memory"
    STORAGE: Final = "Storage"
    NETWORK: Final = "Network"
    GPU: Final = "GPU"


class HolderKind(StrEnum):
    """The values of `lifecycle_types.HolderKind`."""

    PALETTE_CLUSTER: Final = "palette_cluster"
    GATEWAY: Final = "gateway"
    CLUSTER_API_CLUSTER: Final = "cluster_api_cluster"
    MACHINE_POOL: Final = "machine_pool"
    DELETED_CLUSTER: Final = "deleted_cluster"
    NONE: Final = "none"
    UNKNOWN: Final = "unknown"


class HostEndpointType(StrEnum):
    """The values of `palette.HostEndpointType`."""

    INGRESS: Final = "Ingress"
    LOAD_BALANCER: Final = "LoadBalancer"


class IncludeClusterResources(StrEnum):
    """The values of `lifecycle_types.IncludeClusterResources`."""

    ALWAYS: Final = "always"
    AUTO: Final = "auto"
    NEVER: Final = "never"


class InterfaceType(StrEnum):
    """The values of `maas.InterfaceType`."""

    PHYSICAL: Final = "physical"
    BOND: Final = "bond"
    BRIDGE: Final = "bridge"
    VLAN: Final = "vlan"
    ALIAS: Final = "alias"
    UNKNOWN: Final = "unknown"


class IpRangeType(StrEnum):
    """The values of `maas.IpRangeType`."""

    DYNAMIC: Final = "dynamic"
    RESERVED: Final = "reserved"


class KubernetesDistribution(StrEnum):
    """The values of `palette.KubernetesDistribution`."""

    K3S: Final = "k3s"
    CNCF: Final = "cncf_k8s"
    VCLUSTER: Final = "vcluster-generic"


class LimitedResource(StrEnum):
    """The values of `palette.LimitedResource`."""

    USER: Final = "user"
    PROJECT: Final = "project"
    API_KEY: Final = "apiKey"
    TEAM: Final = "team"
    ROLE: Final = "role"
    CLOUD_ACCOUNT: Final = "cloudaccount"
    CLUSTER_PROFILE: Final = "clusterprofile"
    WORKSPACE: Final = "workspace"
    REGISTRY: Final = "registry"
    GATEWAY: Final = "privategateway"
    BACKUP_LOCATION: Final = "location"
    CERTIFICATE: Final = "certificate"
    MACRO: Final = "macro"
    SSH_KEY: Final = "sshkey"
    ALERT: Final = "alert"
    CLUSTER: Final = "spectrocluster"
    EDGE_HOST: Final = "edgehost"
    APP_PROFILE: Final = "appprofile"
    APP_DEPLOYMENT: Final = "appdeployment"
    EDGE_TOKEN: Final = "edgetoken"
    CLUSTER_GROUP: Final = "clustergroup"
    TAG_FILTER: Final = "filter"
    SYSTEM_ADMIN: Final = "systemadmin"
    MAINTENANCE_POLICY: Final = "spcpolicy"
    CLUSTER_TEMPLATE: Final = "clustertemplate"


class LinkMode(StrEnum):
    """The values of `maas.LinkMode`."""

    AUTO: Final = "auto"
    DHCP: Final = "dhcp"
    STATIC: Final = "static"
    LINK_UP: Final = "link_up"


class LogMode(StrEnum):
    """The values of `palette.LogMode`."""

    CLUSTER: Final = "cluster"
    APP: Final = "app"


class MachineState(StrEnum):
    """The values of `palette.MachineState`."""

    PENDING: Final = "Pending"
    PROVISIONING: Final = "Provisioning"
    PROVISIONED: Final = "Provisioned"
    RUNNING: Final = "Running"
    DELETING: Final = "Deleting"
    DELETED: Final = "Deleted"
    FAILED: Final = "Failed"
    UNKNOWN: Final = "Unknown"


class MachineStatus(StrEnum):
    """The values of `maas.NodeStatus`."""

    NEW: Final = "New"
    COMMISSIONING: Final = "Commissioning"
    FAILED_COMMISSIONING: Final = "Failed commissioning"
    MISSING: Final = "Missing"
    READY: Final = "Ready"
    RESERVED: Final = "Reserved"
    DEPLOYED: Final = "Deployed"
    RETIRED: Final = "Retired"
    BROKEN: Final = "Broken"
    DEPLOYING: Final = "Deploying"
    ALLOCATED: Final = "Allocated"
    FAILED_DEPLOYMENT: Final = "Failed deployment"
    RELEASING: Final = "Releasing"
    FAILED_RELEASING: Final = "Releasing failed"
    DISK_ERASING: Final = "Disk erasing"
    FAILED_DISK_ERASING: Final = "Failed disk erasing"
    RESCUE_MODE: Final = "Rescue mode"
    ENTERING_RESCUE_MODE: Final = "Entering rescue mode"
    FAILED_ENTERING_RESCUE_MODE: Final = "Failed to enter rescue mode"
    EXITING_RESCUE_MODE: Final = "Exiting rescue mode"
    FAILED_EXITING_RESCUE_MODE: Final = "Failed to exit rescue mode"
    TESTING: Final = "Testing"
    FAILED_TESTING: Final = "Failed testing"


class Maintenance(StrEnum):
    """The values of `lifecycle_types.Maintenance`."""

    NONE: Final = "none"
    LOCKED: Final = "locked"
    CORDONED: Final = "cordoned"


class ManagedBy(StrEnum):
    """The values of `lifecycle_types.ManagedBy`."""

    ENGINE: Final = "engine"
    PALETTE: Final = "palette"
    CLUSTER_API: Final = "cluster_api"


class MemberKind(StrEnum):
    """The values of `lifecycle_types.MemberKind`."""

    VOTER: Final = "voter"
    LEARNER: Final = "learner"


class NonFipsMode(StrEnum):
    """The values of `palette.NonFipsMode`."""

    ENABLED: Final = "nonFipsEnabled"
    DISABLED: Final = "nonFipsDisabled"


class NotificationActionType(StrEnum):
    """The values of `palette.NotificationActionType`."""

    UPDATE_PACKS: Final = "NotifyActionPacksUpdate"
    UPDATE_PROFILE: Final = "NotifyActionClusterProfileUpdate"
    UPDATE_REGISTRY: Final = "NotifyActionPackRegistryUpdate"
    UPDATE_CLUSTER: Final = "NotifyActionClusterUpdate"
    NONE: Final = "NotifyActionNone"


class NotificationCategory(StrEnum):
    """The values of `maas.NotificationCategory`."""

    ERROR: Final = "error"
    WARNING: Final = "warning"
    SUCCESS: Final = "success"
    INFO: Final = "info"


class NotificationType(StrEnum):
    """The values of `palette.NotificationType`."""

    PACK_UPDATE: Final = "NotificationPackUpdate"
    REGISTRY_UPDATE: Final = "NotificationPackRegistryUpdate"
    NONE: Final = "NotificationNone"


class OciContent(StrEnum):
    """The values of `palette.OciContent`."""

    HELM: Final = "helm"
    PACK: Final = "pack"
    ZARF: Final = "zarf"


class OnDrainDeadline(StrEnum):
    """The values of `lifecycle_types.OnDrainDeadline`."""

    WAIT: Final = "wait"
    FORCE: Final = "force"


class OnNoSpare(StrEnum):
    """The values of `lifecycle_types.OnNoSpare`."""

    WAIT: Final = "wait"
    FALLBACK_CONTRACT: Final = "fallback_contract"
    REFUSE: Final = "refuse"


class PackLayer(StrEnum):
    """The values of `palette.PackLayer`."""

    KERNEL: Final = "kernel"
    OS: Final = "os"
    KUBERNETES: Final = "k8s"
    NETWORK: Final = "cni"
    STORAGE: Final = "csi"
    ADD_ON: Final = "addon"


class PackType(StrEnum):
    """The values of `palette.PackType`."""

    SPECTRO: Final = "spectro"
    HELM: Final = "helm"
    MANIFEST: Final = "manifest"
    OCI: Final = "oci"


class Planner(StrEnum):
    """The values of `lifecycle_types.Planner`."""

    ENGINE: Final = "engine"
    CLUSTER_API: Final = "cluster_api"


class PoolRole(StrEnum):
    """The values of `lifecycle_types.PoolRole`."""

    CONTROL_PLANE: Final = "control_plane"
    WORKER: Final = "worker"


class Power(StrEnum):
    """The values of `lifecycle_types.Power`."""

    ON: Final = "on"
    OFF: Final = "off"
    ERROR: Final = "error"
    UNKNOWN: Final = "unknown"


class PowerState(StrEnum):
    """The values of `maas.PowerState`."""

    ON: Final = "on"
    OFF: Final = "off"
    UNKNOWN: Final = "unknown"
    ERROR: Final = "error"


class ProfileAction(StrEnum):
    """The values of `lifecycle_types.ProfileAction`."""

    ADD: Final = "add"
    UPDATE: Final = "update"
    REMOVE: Final = "remove"


class ProfileScope(StrEnum):
    """The values of `lifecycle_types.ProfileScope`."""

    PROJECT: Final = "project"
    TENANT: Final = "tenant"
    SYSTEM: Final = "system"


class ProfileType(StrEnum):
    """The values of `palette.ProfileType`."""

    CLUSTER: Final = "cluster"
    INFRA: Final = "infra"
    ADD_ON: Final = "add-on"
    SYSTEM: Final = "system"


class Purpose(StrEnum):
    """The values of `lifecycle_types.Purpose`."""

    APPLY: Final = "apply"
    DELETE: Final = "delete"
    SERVICE: Final = "service"


class RaidLevel(StrEnum):
    """The values of `maas.RaidLevel`."""

    RAID0: Final = "raid-0"
    RAID1: Final = "raid-1"
    RAID5: Final = "raid-5"
    RAID6: Final = "raid-6"
    RAID10: Final = "raid-10"


class RatePeriod(StrEnum):
    """The values of `palette.RatePeriod`."""

    HOUR: Final = "hourly"
    MONTH: Final = "monthly"
    YEAR: Final = "yearly"


class RdnsMode(StrEnum):
    """The values of `maas.RdnsMode`."""

    DISABLED: Final = "Disabled"
    ENABLED: Final = "Enabled"
    RFC2317: Final = "RFC 2317"


class RecordField(StrEnum):
    """The values of `lifecycle_types.RecordField`."""

    JOINED_MS: Final = "joined_ms"
    PROVISIONED_MS: Final = "provisioned_ms"
    UPDATE_STARTED_MS: Final = "update_started_ms"
    REQUESTED_MS: Final = "requested_ms"


class RegistryAuthType(StrEnum):
    """The values of `palette.RegistryAuthType`."""

    NONE: Final = "noAuth"
    BASIC: Final = "basic"
    TOKEN: Final = "token"


class RegistryScope(StrEnum):
    """The values of `palette.RegistryScope`."""

    SYSTEM: Final = "system"
    TENANT: Final = "tenant"
    ALL: Final = "all"


class RepairState(StrEnum):
    """The values of `lifecycle_types.RepairState`."""

    HEALTHY: Final = "healthy"
    UNHEALTHY: Final = "unhealthy"
    IN_REPAIR: Final = "in_repair"
    STUCK: Final = "stuck"


class Repave(StrEnum):
    """The values of `lifecycle_types.Repave`."""

    APPROVED: Final = "approved"
    PENDING: Final = "pending"
    REVERTED: Final = "reverted"


class RepaveState(StrEnum):
    """The values of `palette.RepaveState`."""

    PENDING: Final = "Pending"
    APPROVED: Final = "Approved"
    REVERTED: Final = "Reverted"


class RequestKind(StrEnum):
    """The values of `lifecycle_types.Request`."""

    CREATE: Final = "create"
    UPDATE: Final = "update"
    DELETE: Final = "delete"
    ABORT: Final = "abort"
    FORCE_DELETE: Final = "force_delete"
    PAUSE: Final = "pause"
    RESUME: Final = "resume"
    APPROVE_REPAVE: Final = "approve_repave"
    REVERT_REPAVE: Final = "revert_repave"
    BEGIN_MAINTENANCE: Final = "begin_maintenance"
    END_MAINTENANCE: Final = "end_maintenance"
    CONFIRM_OFF: Final = "confirm_off"
    CREATE_PCG: Final = "create_pcg"
    RESIZE_PCG: Final = "resize_pcg"
    UPGRADE_PCG: Final = "upgrade_pcg"
    DELETE_PCG: Final = "delete_pcg"


class ResourceKind(StrEnum):
    """The values of `lifecycle_types.ResourceKind`."""

    CLUSTER: Final = "cluster"
    MACHINE: Final = "machine"
    CLOUD_ACCOUNT: Final = "cloud_account"
    GATEWAY: Final = "gateway"
    DNS_NAME: Final = "dns_name"
    OBJECT: Final = "object"
    CLUSTER_PROFILE: Final = "cluster_profile"


class ResultType(StrEnum):
    """The values of `maas.ResultType`."""

    COMMISSIONING: Final = "Commissioning"
    INSTALLATION: Final = "Installation"
    TESTING: Final = "Testing"
    RELEASE: Final = "Release"
    DEPLOYMENT: Final = "Deployment"


class Risk(StrEnum):
    """The values of `lifecycle_types.Risk`."""

    DATA_LOSS: Final = "data_loss"
    NO_DRAIN: Final = "no_drain"
    REPLACEMENT: Final = "replacement"


class Role(StrEnum):
    """The values of `lifecycle_types.Role`."""

    TENANT_ADMIN: Final = "tenant_admin"
    PROJECT_ADMIN: Final = "project_admin"
    OTHER: Final = "other"


class RoleKind(StrEnum):
    """The values of `palette.RoleKind`."""

    ROLE: Final = "Role"
    CLUSTER_ROLE: Final = "ClusterRole"


class RoleOrigin(StrEnum):
    """The values of `palette.RoleOrigin`."""

    SYSTEM: Final = "system"
    USER: Final = "user"


class RolloutState(StrEnum):
    """The values of `lifecycle_types.Rollout`."""

    IDLE: Final = "idle"
    AWAITING_APPROVAL: Final = "awaiting_approval"
    PROGRESSING: Final = "progressing"
    COMPLETE: Final = "complete"
    COMPLETE_EXCEPT_LOCKED: Final = "complete_except_locked"
    PAUSED: Final = "paused"


class RolloutStrategy(StrEnum):
    """The values of `lifecycle_types.Strategy`."""

    EXPAND_FIRST: Final = "expand_first"
    CONTRACT_FIRST: Final = "contract_first"


class ScanScope(StrEnum):
    """The values of `palette.ScanScope`."""

    CLUSTER: Final = "cluster"
    NAMESPACE: Final = "namespace"
    LABEL_SELECTOR: Final = "label-selector"
    POD: Final = "pod"


class Scope(StrEnum):
    """The values of `palette.Scope`."""

    SYSTEM: Final = "system"
    TENANT: Final = "tenant"
    PROJECT: Final = "project"
    RESOURCE: Final = "resource"


class ScriptParallel(StrEnum):
    """The values of `maas.ScriptParallel`."""

    DISABLED: Final = "Disabled"
    INSTANCE: Final = "Run along other instances of this script"
    ANY: Final = "Run along any other script."


class ScriptStatus(StrEnum):
    """The values of `maas.ScriptStatus`."""

    UNKNOWN: Final = "Unknown"
    PENDING: Final = "Pending"
    RUNNING: Final = "Running"
    PASSED: Final = "Passed"
    FAILED: Final = "Failed"
    TIMED_OUT: Final = "Timed out"
    ABORTED: Final = "Aborted"
    DEGRADED: Final = "Degraded"
    INSTALLING: Final = "Installing dependencies"
    FAILED_INSTALLING: Final = "Failed installing dependencies"
    SKIPPED: Final = "Skipped"
    APPLYING_NETCONF: Final = "Applying custom network configuration"
    FAILED_APPLYING_NETCONF: Final = "Failed to apply custom network configuration"


class ScriptType(StrEnum):
    """The values of `maas.ScriptType`."""

    COMMISSIONING: Final = "Commissioning script"
    TESTING: Final = "Testing script"
    RELEASE: Final = "Release script"
    DEPLOYMENT: Final = "Deployment script"


class Severity(StrEnum):
    """The values of `lifecycle_types.Severity`."""

    ERROR: Final = "error"
    WARNING: Final = "warning"


class SkipKubernetesUpgrade(StrEnum):
    """The values of `palette.SkipKubernetesUpgrade`."""

    ENABLED: Final = "enabled"
    DISABLED: Final = "disabled"


class State(StrEnum):
    """The values of `lifecycle_types.State`."""

    PENDING: Final = "pending"
    PROVISIONING: Final = "provisioning"
    RUNNING: Final = "running"
    UPDATING: Final = "updating"
    ABORTING: Final = "aborting"
    DELETING: Final = "deleting"
    DELETED: Final = "deleted"
    INSTALLING: Final = "installing"
    UPGRADING: Final = "upgrading"
    RESIZING: Final = "resizing"


class StorageKind(StrEnum):
    """The values of `palette.StorageKind`."""

    S3: Final = "s3"
    GCP: Final = "gcp"
    MINIO: Final = "minio"


class StorageLayout(StrEnum):
    """The values of `maas.StorageLayout`."""

    FLAT: Final = "flat"
    LVM: Final = "lvm"
    BCACHE: Final = "bcache"
    VMFS6: Final = "vmfs6"
    VMFS7: Final = "vmfs7"
    CUSTOM: Final = "custom"
    BLANK: Final = "blank"


class SubjectType(StrEnum):
    """The values of `palette.SubjectType`."""

    USER: Final = "User"
    GROUP: Final = "Group"
    SERVICE_ACCOUNT: Final = "ServiceAccount"


class TaintEffect(StrEnum):
    """The values of `palette.TaintEffect`."""

    NO_SCHEDULE: Final = "NoSchedule"
    PREFER_NO_SCHEDULE: Final = "PreferNoSchedule"
    NO_EXECUTE: Final = "NoExecute"


class UnblockKind(StrEnum):
    """The values of `lifecycle_types.UnblockKind`."""

    TIME: Final = "time"
    MACHINE: Final = "machine"
    NODE: Final = "node"
    ETCD: Final = "etcd"
    CONTROL_PLANE: Final = "control_plane"
    GATEWAY: Final = "gateway"
    APPROVAL: Final = "approval"
    OPERATOR: Final = "operator"


class Unfinished(StrEnum):
    """The values of `lifecycle_types.Unfinished`."""

    CREATION: Final = "creation"
    CHANGE: Final = "change"
    RECOVERY: Final = "recovery"


class UpdateStrategyType(StrEnum):
    """The values of `palette.UpdateStrategyType`."""

    EXPAND_FIRST: Final = "RollingUpdateScaleOut"
    CONTRACT_FIRST: Final = "RollingUpdateScaleIn"
    CUSTOM: Final = "OverrideScaling"


class VariableFormat(StrEnum):
    """The values of `palette.VariableFormat`."""

    TEXT: Final = "string"
    NUMBER: Final = "number"
    BOOLEAN: Final = "boolean"
    IPV4: Final = "ipv4"
    IPV4CIDR: Final = "ipv4cidr"
    IPV6: Final = "ipv6"
    VERSION: Final = "version"
    BASE64: Final = "base64"


class VariableInput(StrEnum):
    """The values of `palette.VariableInput`."""

    TEXT: Final = "text"
    DROPDOWN: Final = "dropdown"
    MULTILINE: Final = "multiline"


class Verdict(StrEnum):
    """The values of `lifecycle_types.Verdict`."""

    DID: Final = "did"
    WAITING: Final = "waiting"
    BLOCKED: Final = "blocked"
    REFUSED: Final = "refused"


class WorkKind(StrEnum):
    """The values of `lifecycle_types.WorkKind`."""

    REPLACE_NODE: Final = "replace_node"
    RELEASE_MACHINE: Final = "release_machine"
    RUN_HOOK: Final = "run_hook"
    INSTALL_PACK: Final = "install_pack"
    DELETE_NODE: Final = "delete_node"
    ADD_SUCCESSOR: Final = "add_successor"
    KEEP_MACHINE_OUT: Final = "keep_machine_out"


class WorkState(StrEnum):
    """The values of `lifecycle_types.WorkState`."""

    OPEN: Final = "open"
    UNKNOWN: Final = "unknown"


class XmitHashPolicy(StrEnum):
    """The values of `maas.XmitHashPolicy`."""

    LAYER2: Final = "layer2"
    LAYER2AND3: Final = "layer2+3"
    LAYER3AND4: Final = "layer3+4"
    ENCAP2AND3: Final = "encap2+3"
    ENCAP3AND4: Final = "encap3+4"
