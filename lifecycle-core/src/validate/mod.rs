//! Validation of the desired state, without any observation.

mod label;
mod pool;
mod version;

pub(crate) use label::check_annotation_keys;
pub(crate) use version::is_skew_allowed;

/// The JSON pointer of a finding. It is only formatted if there is a finding.
type LazyJsonPointer<'a> = core::fmt::Arguments<'a>;

use crate::model::{Findings, sanitize_for_display};
use crate::network::range_findings;
use crate::prelude::*;
use crate::{
    ClusterSpec, Code, Desired, Finding, Limits, ManagedBy, Policy, PoolRole, PoolSpec, Severity,
    is_id,
};

/// Validates a desired state, and returns all errors and warnings.
///
/// Checks limits, names, sizes, strategies, labels, taints, versions and IP address ranges, using the default
/// [`Policy`]. The path of each finding is a JSON pointer (RFC 6901) into `desired`. Checks that need the observed
/// state, such as free machines, zones, subnets and gateways, are done by [`admit`](crate::admit()).
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, Code, Desired, PoolSpec, validate};
///
/// let cluster = ClusterSpec::new("prod").control_plane(PoolSpec::control_plane("cp", 4));
/// let mut desired = Desired::default();
/// desired.clusters.push(cluster);
/// let findings = validate(&desired);
///
/// assert_eq!(findings[0].code, Code::CpSizeEven);
/// assert_eq!(findings[0].path, "/clusters/0/control_plane/size");
/// assert_eq!(findings[0].message, "the control plane must have 1, 3, 5 or 7 nodes, found 4");
/// ```
#[must_use]
pub fn validate(desired: &Desired) -> Vec<Finding> {
    validate_with_policy(desired, &Policy::default())
}

/// Like [`validate`], but with the given policy.
pub(crate) fn validate_with_policy(desired: &Desired, policy: &Policy) -> Vec<Finding> {
    let mut findings = Vec::new();
    findings.extend(check_schema_version(desired));
    validate_limits(desired, &policy.limits, &mut findings);
    let mut names = BTreeSet::new();
    for (index, spec) in desired.pcgs.iter().enumerate() {
        let path = format_args!("/pcgs/{index}");
        validate_unique_name(&spec.id, path, &mut names, &mut findings);
        validate_gateway(&spec.id, &spec.pool, path, &mut findings);
    }
    for (index, spec) in desired.clusters.iter().enumerate() {
        let path = format_args!("/clusters/{index}");
        validate_unique_name(&spec.id, path, &mut names, &mut findings);
        validate_cluster(spec, path, &mut findings);
    }
    findings.extend(range_findings(desired, &[], policy));
    findings
}

/// Reports a `schema_version` that this release does not support.
pub(crate) fn check_schema_version(desired: &Desired) -> Option<Finding> {
    let version = desired.schema_version;
    (version != 1).then(|| {
        let message = format!(
            "`schema_version` {version} is not supported: this release supports only version 1"
        );
        let args = facts! {"field": "schema_version"};
        Finding::with_hint_and_args(
            Code::Unsupported,
            "/schema_version",
            message,
            "set `schema_version` to 1",
            args,
        )
    })
}

/// Reports a count that exceeds a policy limit.
pub(crate) fn check_count_limit(what: &str, had: u64, most: u32, path: &str) -> Option<Finding> {
    (had > u64::from(most)).then(|| {
        let message = format!("too many {what}: found {had}, and the limit is {most}");
        let hint = "split the fleet into parts that stay within the limit";
        let args = facts! {"what": what, "count": had, "limit": most};
        Finding::with_hint_and_args(Code::Limit, path, message, hint, args)
    })
}

fn validate_limits(desired: &Desired, limits: &Limits, findings: &mut Vec<Finding>) {
    let clusters = (desired.clusters.len() + desired.pcgs.len()) as u64;
    let nodes = desired.pools().map(|(_, pool)| u64::from(pool.size));
    let nodes = nodes.fold(0, u64::saturating_add);
    let wanted = [
        ("clusters", clusters, limits.clusters),
        ("nodes", nodes, limits.nodes),
    ];
    for (what, had, most) in wanted {
        findings.extend(check_count_limit(what, had, most, "/clusters"));
    }
}

fn validate_unique_name<'a>(
    id: &'a str,
    path: LazyJsonPointer<'_>,
    names: &mut BTreeSet<&'a str>,
    findings: &mut Vec<Finding>,
) {
    validate_name_syntax(id, path, findings);
    if !names.insert(id) {
        let message = format!(
            "the name \"{}\" is already in use",
            sanitize_for_display(id)
        );
        let path = format!("{path}/id");
        let args = facts! {"name": sanitize_for_display(id)};
        let hint = "choose a name that no other cluster or gateway has";
        findings.add(Code::NameTaken, path, message, hint, args);
    }
}

fn validate_name_syntax(id: &str, path: LazyJsonPointer<'_>, findings: &mut Vec<Finding>) {
    if !is_id(id) {
        let message = format!("{:?} is not a valid name", sanitize_for_display(id));
        let path = format!("{path}/id");
        let args = facts! {"name": sanitize_for_display(id)};
        let hint = "use 1 to 63 lowercase letters, digits and dashes";
        findings.add(Code::Invalid, path, message, hint, args);
    }
}

fn validate_gateway(
    id: &str,
    spec: &PoolSpec,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    let path = format_args!("{path}/pool");
    validate_name_syntax(&spec.id, path, findings);
    if !matches!(spec.size, 1 | 3) {
        findings.push(gateway_size_error(spec.size, format!("{path}/size")));
    }
    validate_pool_role(spec, PoolRole::ControlPlane, path, findings);
    pool::validate_control_plane(id, spec, path, findings);
    pool::validate_common_fields(spec, path, findings);
}

/// Returns the first error of one cluster, or of a gateway in cluster form.
pub(crate) fn first_error(spec: &ClusterSpec, is_pcg: bool) -> Option<Finding> {
    let mut findings = Vec::new();
    match &spec.control_plane {
        Some(pool) if is_pcg => validate_gateway(&spec.id, pool, format_args!(""), &mut findings),
        _ => validate_cluster(spec, format_args!(""), &mut findings),
    }
    // Choose by code, not by position, and refer to pools by name, so that the result does not depend on the order of
    // pools.
    findings.retain(|f| f.severity == Severity::Error);
    let errors = findings.into_iter();
    let mut error = errors.min_by(|a, b| (a.code, &a.message).cmp(&(b.code, &b.message)))?;
    let place = error.path.strip_prefix("/workers/").and_then(|rest| {
        let (index, field) = rest.split_once('/')?;
        let pool = spec.workers.get(index.parse::<usize>().ok()?)?;
        Some(format!("/workers/{}/{field}", pool.id))
    });
    error.path = place.unwrap_or(error.path);
    Some(error)
}

/// Returns the error for a gateway size other than 1 or 3.
pub(crate) fn gateway_size_error(size: u32, path: impl Into<String>) -> Finding {
    let message = format!("a gateway must have 1 or 3 nodes, found {size}");
    let hint = "set `size` to 1, or to 3 for high availability";
    Finding::with_hint_and_args(Code::PcgSize, path, message, hint, facts! {SIZE: size})
}

fn validate_cluster(spec: &ClusterSpec, path: LazyJsonPointer<'_>, findings: &mut Vec<Finding>) {
    let priority = spec.priority;
    if priority > 9 {
        let message = format!("`priority` must be between 0 and 9, found {priority}");
        let path = format!("{path}/priority");
        let args = facts! {"priority": priority};
        findings.add(
            Code::Invalid,
            path,
            message,
            "use 0 for the highest priority, or 5 for the default",
            args,
        );
    }

    let mut names = BTreeSet::new();
    if let Some(pool) = &spec.control_plane {
        let path = format_args!("{path}/control_plane");
        validate_pool_name(spec, pool, path, &mut names, findings);
    }
    for (i, pool) in spec.workers.iter().enumerate() {
        let path = format_args!("{path}/workers/{i}");
        validate_pool_name(spec, pool, path, &mut names, findings);
    }

    if let Some(pool) = &spec.control_plane {
        let path = format_args!("{path}/control_plane");
        validate_pool_role(pool, PoolRole::ControlPlane, path, findings);
        let cautious = spec.managed_by == ManagedBy::Palette && !spec.allow_large_control_plane;
        pool::validate_control_plane_size(pool, cautious, path, findings);
        pool::validate_control_plane(&spec.id, pool, path, findings);
        pool::validate_common_fields(pool, path, findings);
    }

    for (index, pool) in spec.workers.iter().enumerate() {
        let path = format_args!("{path}/workers/{index}");
        validate_pool_role(pool, PoolRole::Worker, path, findings);
        pool::validate_worker_pool(pool, path, findings);
        pool::validate_common_fields(pool, path, findings);
        findings.extend(version::check_pool_version_skew(
            spec.control_plane.as_ref(),
            pool,
            path,
        ));
    }
}

fn validate_pool_name<'a>(
    spec: &ClusterSpec,
    pool: &'a PoolSpec,
    path: LazyJsonPointer<'_>,
    names: &mut BTreeSet<&'a str>,
    findings: &mut Vec<Finding>,
) {
    validate_name_syntax(&pool.id, path, findings);
    if !names.insert(&pool.id) {
        let cluster = sanitize_for_display(&spec.id);
        let name = sanitize_for_display(&pool.id);
        let message = format!("\"{cluster}\" has two pools named \"{name}\"");
        let path = format!("{path}/id");
        let args = facts! {POOL: name};
        let hint = "give each pool a unique name";
        findings.add(Code::PoolDuplicate, path, message, hint, args);
    }
}

fn validate_pool_role(
    pool: &PoolSpec,
    expected: PoolRole,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    if pool.role != expected {
        let (what, role) = match expected {
            PoolRole::ControlPlane => ("a control-plane pool", "control_plane"),
            PoolRole::Worker => ("a worker pool", "worker"),
        };
        let message = format!("the `role` of {what} must be `{role}`");
        let path = format!("{path}/role");
        let hint = format!("set `role` to `{role}`");
        findings.add(Code::Invalid, path, message, hint, facts! {});
    }
}

/// The hint for a `k8s_version` that replaces no node.
pub(crate) const CHANGE_REVISION: &str = "change the pool's `revision` together with `k8s_version`, because only a new revision replaces nodes";
