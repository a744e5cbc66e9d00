//! Error and warning codes that are specific to machine pools.

pub(super) const ADDRESS_RESERVED: &str = "W_ADDRESS_RESERVED";
pub(super) const HOOK_FAILED: &str = "E_HOOK_FAILED";
pub(super) const LEFT_ALONE: &str = "W_LEFT_ALONE";
pub(super) const NOT_MENTIONED: &str = "E_NOT_MENTIONED";
pub(super) const OTHER_CLUSTER: &str = "E_OTHER_CLUSTER";
pub(super) const OTHER_DOCUMENT: &str = "E_OTHER_DOCUMENT";
pub(super) const OTHER_PROGRAM: &str = "W_OTHER_PROGRAM";
pub(super) const OTHER_USER: &str = "W_OTHER_USER";
pub(super) const NOT_SERVICED: &str = "E_NOT_SERVICED";
pub(super) const PODS_END: &str = "W_PODS_END";
pub(super) const POWER_CUT: &str = "W_POWER_CUT";
pub(super) const REPLACED: &str = "W_REPLACED";
pub(super) const TESTED_FIRST: &str = "W_TESTED_FIRST";
pub(super) const TESTS_FAILED: &str = "W_TESTS_FAILED";
pub(super) const UNCLEAR_MACHINE: &str = "W_UNCLEAR_MACHINE";

/// The error and warning codes that are specific to machine pools, each with its description.
pub const CODES: [(&str, &str); 15] = [
    (
        ADDRESS_RESERVED,
        "MAAS released an automatic IP address after a machine failed its tests. The address was reserved, because the installed system still uses it.",
    ),
    (
        HOOK_FAILED,
        "A function or command that is called for machines of a pool has failed.",
    ),
    (
        LEFT_ALONE,
        "A machine is locked or in maintenance: it stays as it is, although the document describes another one.",
    ),
    (
        NOT_MENTIONED,
        "The document does not mention a pool that has machines; it may be another document with the same name.",
    ),
    (
        NOT_SERVICED,
        "A server cannot be restarted or tested, cannot be taken out of service, or has not come back.",
    ),
    (
        OTHER_CLUSTER,
        "The kubeconfig of a document leads to another Kubernetes cluster than the one that the machines have joined.",
    ),
    (
        OTHER_DOCUMENT,
        "Another program applies another document with the same name to the same pools.",
    ),
    (OTHER_PROGRAM, "Another program works on the same pools."),
    (
        OTHER_USER,
        "Machines of another MAAS user are annotated as members of your machine pools. They are ignored.",
    ),
    (
        PODS_END,
        "Pods without a controller run on a machine that is drained: nobody starts them again.",
    ),
    (
        POWER_CUT,
        "MAAS cuts the power of a server that is restarted or tested, instead of having its system shut down.",
    ),
    (
        REPLACED,
        "A cluster replaces a server that is out of service for longer than its health check allows.",
    ),
    (
        TESTED_FIRST,
        "New machines pass tests before they are installed, and the times of the plan leave that out.",
    ),
    (
        TESTS_FAILED,
        "A new machine has failed the tests of its pool: it is marked as broken, and another one is taken.",
    ),
    (
        UNCLEAR_MACHINE,
        "A machine in use was taken for these pools, but nothing says for which: it is left as it is.",
    ),
];

/// The operation is waiting for something that requires intervention.
pub(super) const STUCK: &str = "E_STUCK";
