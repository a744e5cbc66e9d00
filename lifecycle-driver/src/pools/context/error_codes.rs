//! Error and warning codes that are specific to machine pools.

pub(crate) const ADDRESS_RESERVED: &str = "W_ADDRESS_RESERVED";
pub(crate) const ADOPTION_REPLACES: &str = "E_ADOPTION_REPLACES";
pub(crate) const ADOPTION_UNVERIFIED: &str = "W_ADOPTION_UNVERIFIED";
pub(crate) const DATA_NOT_KEPT: &str = "W_DATA_NOT_KEPT";
pub(crate) const EARLY_HOOK: &str = "W_EARLY_HOOK";
pub(crate) const ERASING: &str = "W_ERASING";
pub(crate) const DISKS_EXPOSED: &str = "W_DISKS_EXPOSED";
pub(crate) const HOOK_FAILED: &str = "E_HOOK_FAILED";
/// The code of the warning about a machine that a run does not change.
pub const LEFT_ALONE: &str = "W_LEFT_ALONE";
pub(crate) const MOUNT_LOST: &str = "W_MOUNT_LOST";
pub(crate) const NODE_UNUSABLE: &str = "W_NODE_UNUSABLE";
pub(crate) const NOTHING_SELECTED: &str = "W_NOTHING_SELECTED";
pub(crate) const NOT_ADOPTABLE: &str = "E_NOT_ADOPTABLE";
pub(crate) const NOT_DRAINED: &str = "W_NOT_DRAINED";
pub(crate) const NOT_MENTIONED: &str = "E_NOT_MENTIONED";
pub(crate) const NOT_RELEASABLE: &str = "E_NOT_RELEASABLE";
pub(crate) const OTHER_CLUSTER: &str = "E_OTHER_CLUSTER";
pub(crate) const OTHER_DOCUMENT: &str = "E_OTHER_DOCUMENT";
pub(crate) const OTHER_PROGRAM: &str = "W_OTHER_PROGRAM";
pub(crate) const OTHER_USER: &str = "W_OTHER_USER";
pub(crate) const NOT_SERVICED: &str = "E_NOT_SERVICED";
/// The code of the error with which a run ends if its remaining work needs a maintenance window.
pub const OUTSIDE_WINDOW: &str = "E_OUTSIDE_WINDOW";
pub(crate) const FENCE_INCOMPLETE: &str = "W_FENCE_INCOMPLETE";
pub(crate) const PODS_END: &str = "W_PODS_END";
pub(crate) const POWER_CUT: &str = "W_POWER_CUT";
pub(crate) const PROTECTION_REMOVED: &str = "W_PROTECTION_REMOVED";
pub(crate) const REPLACED: &str = "W_REPLACED";
pub(crate) const TESTED_FIRST: &str = "W_TESTED_FIRST";
pub(crate) const TESTS_FAILED: &str = "W_TESTS_FAILED";
pub(crate) const UNCLEAR_MACHINE: &str = "W_UNCLEAR_MACHINE";
pub(crate) const UPDATE_BLOCKED: &str = "W_UPDATE_BLOCKED";

/// The error and warning codes that are specific to machine pools, each with its description.
pub const CODES: &[(&str, &str)] = &[
    (
        ADDRESS_RESERVED,
        "MAAS released an automatic IP address after a machine failed its tests. The address was reserved, because the installed system still uses it.",
    ),
    (
        ADOPTION_REPLACES,
        "After this adoption, the next `apply` would release or redeploy a machine.",
    ),
    (
        ADOPTION_UNVERIFIED,
        "MAAS does not show enough about a machine to check that it fits its new pool.",
    ),
    (
        EARLY_HOOK,
        "A new node has kept a start-up taint until its deadline, so the `after_deploy` hook runs before the node is ready.",
    ),
    (
        NODE_UNUSABLE,
        "A new node is Ready, but a cordon or one of Kubernetes' own taints keeps pods off it.",
    ),
    (
        NOT_ADOPTABLE,
        "A machine cannot be adopted, for example because it is not Deployed or something else holds it.",
    ),
    (
        ERASING,
        "MAAS is erasing the disks of a released machine, and the run waits until it has finished.",
    ),
    (
        DATA_NOT_KEPT,
        "An adopted machine has data that its first update does not keep: on a disk that `keep_disks` omits, or on a RAID, logical volume or system disk.",
    ),
    (
        DISKS_EXPOSED,
        "A machine has left its pool, but MAAS still lists its kept disks, so its next deployment would wipe them.",
    ),
    (
        MOUNT_LOST,
        "MAAS mounted a kept disk. An update keeps the disk's data, but no longer mounts it.",
    ),
    (
        NOT_RELEASABLE,
        "A machine must be released or redeployed, but it is a VM host, MAAS has not commissioned it, or the release would erase a disk that another pool keeps.",
    ),
    (
        PROTECTION_REMOVED,
        "The document removes `same_machine`, or a disk in `keep_disks`, from a running pool.",
    ),
    (
        UPDATE_BLOCKED,
        "A later update will stop for a machine, for example because its kept disks cannot be identified.",
    ),
    (
        HOOK_FAILED,
        "A hook function or command failed for a machine.",
    ),
    (
        LEFT_ALONE,
        "A machine was skipped or its change is delayed, for example because it is locked or in maintenance.",
    ),
    (
        NOTHING_SELECTED,
        "A list of machines or pools is empty, so the operation selects no machine.",
    ),
    (
        NOT_MENTIONED,
        "A pool that has machines is missing from the document. Another document may have the same name.",
    ),
    (
        NOT_SERVICED,
        "A machine cannot be restarted, tested or taken out of service, or did not return to service.",
    ),
    (
        OTHER_CLUSTER,
        "The document's kubeconfig does not point to the Kubernetes cluster that the machines have joined.",
    ),
    (
        OTHER_DOCUMENT,
        "Another process is deleting these machine pools, or is applying a different document with the same name.",
    ),
    (
        OTHER_PROGRAM,
        "Another process is managing the same machines.",
    ),
    (
        OTHER_USER,
        "Machines of another MAAS user are annotated as members of your machine pools. They are ignored.",
    ),
    (
        OUTSIDE_WINDOW,
        "The remaining work takes healthy machines out of service, and no maintenance window is open.",
    ),
    (
        FENCE_INCOMPLETE,
        "The node of a failed machine could not be fenced, or some of its pods or volumes did not leave it.",
    ),
    (
        NOT_DRAINED,
        "A Kubernetes worker is released or restarted without a drain, which you have allowed.",
    ),
    (
        PODS_END,
        "A drain will delete pods that have no controller. These pods will not be recreated.",
    ),
    (
        POWER_CUT,
        "MAAS will power off a machine without a graceful shutdown in order to restart or test it.",
    ),
    (
        REPLACED,
        "The cluster replaces a machine that is out of service for longer than its health check allows.",
    ),
    (
        TESTED_FIRST,
        "New machines are tested before they are deployed. The plan's time estimate does not include the tests.",
    ),
    (
        TESTS_FAILED,
        "A new machine failed its pool's hardware tests. It is marked Broken, and another machine is allocated.",
    ),
    (
        UNCLEAR_MACHINE,
        "An in-use machine belongs to these machine pools, but has no annotation that names its pool. It is skipped.",
    ),
];

/// The operation is waiting for something that requires intervention.
pub(crate) const STUCK: &str = "E_STUCK";
