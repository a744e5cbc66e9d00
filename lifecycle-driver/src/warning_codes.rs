//! The codes of the warnings that the drivers give about clusters, gateways, sets and annotations. The engine has its own.

pub(crate) const ALREADY_REPLACED: &str = "W_ALREADY_REPLACED";
pub(crate) const ANNOTATION_AT_RISK: &str = "W_ANNOTATION_AT_RISK";
pub(crate) const AWAITS_RELEASE: &str = "W_AWAITS_RELEASE";
pub(crate) const CONCURRENT_CHANGE: &str = "W_CONCURRENT_CHANGE";
pub(crate) const LAST_WORKING_NODE: &str = "W_LAST_WORKING_NODE";
#[doc(hidden)]
pub const MAAS_UNCHECKED: &str = "W_MAAS_UNCHECKED";
pub(crate) const NAME_IN_OTHER_PROJECT: &str = "W_NAME_IN_OTHER_PROJECT";
pub(crate) const NODE_NOT_READY: &str = "W_NODE_NOT_READY";
pub(crate) const NOT_KEPT_OUT: &str = "W_NOT_KEPT_OUT";
pub(crate) const NOT_MANAGED: &str = "W_NOT_MANAGED";
pub(crate) const NOT_VERIFIED: &str = "W_NOT_VERIFIED";
pub(crate) const RELEASE_UNVERIFIED: &str = "W_RELEASE_UNVERIFIED";
pub(crate) const SINGLE_ROUTE: &str = "W_PCG_SINGLE_ROUTE";
pub(crate) const UNFINISHED_REPLACEMENT: &str = "W_UNFINISHED_REPLACEMENT";
pub(crate) const UNFINISHED_UPGRADE: &str = "W_UNFINISHED_UPGRADE";
pub(crate) const UNPUBLISHED_CHANGES: &str = "W_UNPUBLISHED_CHANGES";

/// All of these codes, for the reference.
#[doc(hidden)]
pub const WARNING_CODES: &[&str] = &[
    ALREADY_REPLACED,
    ANNOTATION_AT_RISK,
    AWAITS_RELEASE,
    CONCURRENT_CHANGE,
    LAST_WORKING_NODE,
    MAAS_UNCHECKED,
    NAME_IN_OTHER_PROJECT,
    NODE_NOT_READY,
    NOT_KEPT_OUT,
    NOT_MANAGED,
    NOT_VERIFIED,
    RELEASE_UNVERIFIED,
    SINGLE_ROUTE,
    UNFINISHED_REPLACEMENT,
    UNFINISHED_UPGRADE,
    UNPUBLISHED_CHANGES,
];
