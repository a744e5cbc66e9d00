//! Validation of a pool's size, strategy and role-specific fields.

use super::{LazyJsonPointer, label};
use crate::model::{Findings, count_with_noun, default_max_unhealthy};
use crate::prelude::*;
use crate::{Code, Finding, Pct, PoolSpec, Strategy};

/// Checks that a control plane has 1, 3, 5 or 7 nodes. `cautious` also rejects 7, which Palette needs an opt-in for.
pub(super) fn validate_control_plane_size(
    pool: &PoolSpec,
    cautious: bool,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    let n = pool.size;
    let (code, hint) = match n {
        0 => {
            let hint = "set `size` to 1, or to 3 for high availability";
            (Code::CpSizeZero, hint)
        }
        7 if cautious => {
            let hint = "set `size` to 5, or set `allow_large_control_plane: true`";
            (Code::CpSizeTooLarge, hint)
        }
        8.. => {
            let hint = "set `size` to 5: more etcd members slow down writes";
            (Code::CpSizeTooLarge, hint)
        }
        _ if n.is_multiple_of(2) => {
            let hint = "use an odd size, such as 3: an even number of etcd members adds no fault tolerance";
            (Code::CpSizeEven, hint)
        }
        _ => return,
    };

    let message = match n {
        7 => "Palette supports at most 5 control-plane nodes, found 7".to_owned(),
        _ => format!("the control plane must have 1, 3, 5 or 7 nodes, found {n}"),
    };
    let path = format!("{path}/size");
    let args = facts! {SIZE: n};
    findings.add(code, path, message, hint, args);
}

/// Validates the settings of a control-plane or gateway pool.
pub(super) fn validate_control_plane(
    cluster: &str,
    pool: &PoolSpec,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    let size = pool.size;
    let max_parallel = pool.max_parallel;
    let strategy = || format!("{path}/strategy");
    match pool.strategy {
        Strategy::Custom { .. } => {
            let message = "the control plane does not support a custom rolling update strategy";
            let hint = "use `expand_first`";
            findings.add(Code::CpStrategy, strategy(), message, hint, facts! {});
        }
        Strategy::ContractFirst if size < 3 => {
            let message = format!(
                "Contract First requires at least 3 control-plane nodes, but \"{cluster}\" has {size}"
            );
            let hint = "use `expand_first`, or increase the size to 3";
            let args = facts! {"cluster": cluster, SIZE: size};
            findings.add(Code::CpContractSingle, strategy(), message, hint, args);
        }
        _ => {}
    }

    if max_parallel != 1 {
        let message = "`max_parallel` must be 1 for the control plane";
        let hint = "remove `max_parallel`";
        let path = format!("{path}/max_parallel");
        let args = facts! {"max_parallel": max_parallel};
        findings.add(Code::CpStrategy, path, message, hint, args);
    }

    let workers_only = [
        ("node_repave_interval_s", pool.node_repave_interval_s != 0),
        ("skip_update", pool.skip_update),
        (
            "max_unhealthy",
            pool.max_unhealthy != default_max_unhealthy(),
        ),
    ];
    for (field, _) in workers_only.into_iter().filter(|(_, given)| *given) {
        let message = format!("`{field}` is allowed only in worker pools");
        let path = format!("{path}/{field}");
        findings.add(
            Code::Invalid,
            path,
            message,
            "remove it from the control plane",
            facts! {},
        );
    }
}

/// Validates the settings of a worker pool.
pub(super) fn validate_worker_pool(
    pool: &PoolSpec,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    let mut invalid = |field: &str, message: &str, hint: &str| {
        let path = format!("{path}/{field}");
        findings.add(Code::Invalid, path, message, hint, facts! {});
    };

    if pool.allow_workloads {
        let message = "`allow_workloads` is allowed only for the control plane";
        let hint = "remove it: worker nodes always run workloads";
        invalid("allow_workloads", message, hint);
    }
    if pool.max_parallel == 0 {
        let hint = "set it to 1 to replace one node at a time";
        invalid("max_parallel", "`max_parallel` must be at least 1", hint);
    }

    if let Strategy::Custom {
        max_surge,
        max_unavailable,
    } = pool.strategy
    {
        let path = format_args!("{path}/strategy");
        validate_custom_strategy(pool, max_surge, max_unavailable, path, findings);
    }

    let path = format_args!("{path}/max_unhealthy");
    validate_percentage(pool.max_unhealthy, path, findings);
}

fn validate_custom_strategy(
    pool: &PoolSpec,
    max_surge: Pct,
    max_unavailable: Pct,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    validate_percentage(max_surge, format_args!("{path}/custom/max_surge"), findings);
    let unavailable = format_args!("{path}/custom/max_unavailable");
    validate_percentage(max_unavailable, unavailable, findings);

    if max_surge.is_zero() && max_unavailable.is_zero() {
        let message = "`max_surge` and `max_unavailable` cannot both be 0";
        let hint = "set `max_surge` or `max_unavailable` to at least 1";
        let code = Code::SurgeAndUnavailableZero;
        return findings.add(code, path.to_string(), message, hint, facts! {});
    }

    if pool.size == 0 {
        return;
    }
    if max_surge.up(pool.size) == 0 && max_unavailable.down(pool.size) == 0 {
        let nodes = count_with_noun(pool.size, "node", "nodes");
        let message = format!(
            "`max_surge` {max_surge} and `max_unavailable` {max_unavailable} of {nodes} both round to 0, so `max_unavailable` 1 is used"
        );
        let hint = "use a count, or a larger percentage";
        let path = path.to_string();
        let args = facts! {SIZE: pool.size};
        findings.add(Code::CustomRoundedToZero, path, message, hint, args);
    }

    let parallel = pool.max_parallel;
    let (surge, unavailable) = pool.surge_and_unavailable();
    for (field, nodes) in [("max_surge", surge), ("max_unavailable", unavailable)] {
        if nodes > parallel {
            let message = format!(
                "`{field}` allows {nodes} nodes at a time, but `max_parallel` is {parallel}"
            );
            let hint = format!("set `max_parallel` to {nodes}, or lower `{field}`");
            let path = format!("{path}/custom/{field}");
            let args = facts! {"field": field};
            findings.add(Code::Unsupported, path, message, hint, args);
        }
    }
}

fn validate_percentage(value: Pct, path: LazyJsonPointer<'_>, findings: &mut Vec<Finding>) {
    if let Pct::Percent(percent @ 101..) = value {
        let message = format!("a percentage must be at most 100%, found {percent}%");
        let args = facts! {"percent": percent};
        let path = path.to_string();
        let hint = "use a value from 0% to 100%";
        findings.add(Code::Invalid, path, message, hint, args);
    }
}

/// Validates the zones, tags, labels and taints of any pool.
pub(super) fn validate_common_fields(
    pool: &PoolSpec,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    for (field, noun, values) in [("azs", "zone", &pool.azs), ("tags", "tag", &pool.tags)] {
        let mut seen = BTreeSet::new();
        for (index, value) in values.iter().enumerate() {
            let problem = if value.is_empty() {
                "is empty"
            } else if !seen.insert(value) {
                "is listed twice"
            } else {
                continue;
            };
            let message = format!("{noun} {value:?} {problem}");
            let path = format!("{path}/{field}/{index}");
            findings.add(Code::Invalid, path, message, "remove this entry", facts! {});
        }
    }
    label::validate_labels(pool, path, findings);
    label::validate_taints(pool, path, findings);
}
