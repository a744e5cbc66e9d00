//! Validation of a pool's size, strategy and role-specific fields.

use super::{Path, label};
use crate::model::{Findings, counted, max_unhealthy};
use crate::prelude::*;
use crate::{Code, Finding, Pct, PoolSpec, Strategy};

/// Checks that a control plane has 1, 3, 5 or 7 nodes. `cautious` also rejects 7, which Palette needs an opt-in for.
pub(super) fn control_plane_size(
    pool: &PoolSpec,
    cautious: bool,
    path: Path<'_>,
    findings: &mut Vec<Finding>,
) {
    let n = pool.size;
    let (code, hint) = match n {
        0 => {
            let hint = "leave the control plane out for machines without Kubernetes";
            (Code::CpSizeZero, hint)
        }
        7 if cautious => {
            let hint = "Palette supports up to 5; set allow_large_control_plane to use 7";
            (Code::CpSizeTooLarge, hint)
        }
        8.. => {
            let hint = "more members make etcd slower, not safer";
            (Code::CpSizeTooLarge, hint)
        }
        _ if n.is_multiple_of(2) => {
            let hint =
                "an even number of members tolerates no more failures than the odd one below";
            (Code::CpSizeEven, hint)
        }
        _ => return,
    };
    let message = format!("control-plane size {n} is not allowed: use 1, 3, 5 or 7");
    let (path, args) = (format!("{path}/size"), facts! {"size": n});
    findings.add(code, path, message, hint, args);
}

/// Validates the settings of a control-plane or gateway pool.
pub(super) fn control_plane(
    cluster: &str,
    pool: &PoolSpec,
    path: Path<'_>,
    findings: &mut Vec<Finding>,
) {
    let (size, max_parallel) = (pool.size, pool.max_parallel);
    let strategy = || format!("{path}/strategy");
    match pool.strategy {
        Strategy::Custom { .. } => {
            let message = "a control plane takes Expand First or Contract First";
            let hint = "use expand_first";
            findings.add(Code::CpStrategy, strategy(), message, hint, facts! {});
        }
        Strategy::ContractFirst if size < 3 => {
            let message = format!(
                "Contract First needs at least 3 control-plane nodes; {cluster} has {size}"
            );
            let hint = "use expand_first, or more nodes";
            let args = facts! {"cluster": cluster, "size": size};
            findings.add(Code::CpContractSingle, strategy(), message, hint, args);
        }
        _ => {}
    }
    if max_parallel != 1 {
        let message = "control-plane nodes are replaced one at a time";
        let hint = "leave max_parallel at 1";
        let path = format!("{path}/max_parallel");
        let args = facts! {"max_parallel": max_parallel};
        findings.add(Code::CpStrategy, path, message, hint, args);
    }
    let workers_only = [
        ("node_repave_interval_s", pool.node_repave_interval_s != 0),
        ("skip_update", pool.skip_update),
        ("max_unhealthy", pool.max_unhealthy != max_unhealthy()),
    ];
    for (field, _) in workers_only.into_iter().filter(|(_, given)| *given) {
        let message = format!("{field} is for worker pools only");
        let path = format!("{path}/{field}");
        findings.add(Code::Invalid, path, message, "remove it", facts! {});
    }
}

/// Validates the settings of a worker pool.
pub(super) fn worker(pool: &PoolSpec, path: Path<'_>, findings: &mut Vec<Finding>) {
    let mut invalid = |field: &str, message: &str, hint: &str| {
        let path = format!("{path}/{field}");
        findings.add(Code::Invalid, path, message, hint, facts! {});
    };
    if pool.allow_workloads {
        let message = "allow_workloads is for the control plane only";
        let hint = "worker nodes always run workloads; remove it";
        invalid("allow_workloads", message, hint);
    }
    if pool.max_parallel == 0 {
        let hint = "1 replaces one node after the other";
        invalid("max_parallel", "max_parallel must be at least 1", hint);
    }
    if let Strategy::Custom {
        max_surge,
        max_unavailable,
    } = pool.strategy
    {
        let path = format_args!("{path}/strategy");
        custom(pool, max_surge, max_unavailable, path, findings);
    }
    let path = format_args!("{path}/max_unhealthy");
    percentage(pool.max_unhealthy, path, findings);
}

fn custom(
    pool: &PoolSpec,
    max_surge: Pct,
    max_unavailable: Pct,
    path: Path<'_>,
    findings: &mut Vec<Finding>,
) {
    percentage(max_surge, format_args!("{path}/custom/max_surge"), findings);
    let unavailable = format_args!("{path}/custom/max_unavailable");
    percentage(max_unavailable, unavailable, findings);
    if max_surge.is_zero() && max_unavailable.is_zero() {
        let message = "Max Surge and Max Unavailable cannot both be 0";
        let hint = "with both 0 no node could ever be replaced";
        let code = Code::SurgeAndUnavailableZero;
        return findings.add(code, path.to_string(), message, hint, facts! {});
    }
    if pool.size == 0 {
        return;
    }
    if max_surge.up(pool.size) == 0 && max_unavailable.down(pool.size) == 0 {
        let nodes = counted(pool.size, "node", "nodes");
        let message = format!(
            "Max Surge {max_surge} and Max Unavailable {max_unavailable} both round to 0 of {nodes}; 1 unavailable is used"
        );
        let hint = "use a count, or a larger percentage";
        let (path, args) = (path.to_string(), facts! {"size": pool.size});
        findings.add(Code::CustomRoundedToZero, path, message, hint, args);
    }
    let (parallel, (surge, unavailable)) = (pool.max_parallel, pool.surge_and_unavailable());
    for (field, nodes) in [("max_surge", surge), ("max_unavailable", unavailable)] {
        if nodes > parallel {
            let message = format!(
                "{field} of {nodes} nodes is above max_parallel {parallel}: not supported yet"
            );
            let hint = format!("set max_parallel to {nodes}");
            let (path, args) = (format!("{path}/custom/{field}"), facts! {"field": field});
            findings.add(Code::Unsupported, path, message, hint, args);
        }
    }
}

fn percentage(value: Pct, path: Path<'_>, findings: &mut Vec<Finding>) {
    if let Pct::Percent(percent @ 101..) = value {
        let message = format!("{percent}% is more than 100%");
        let args = facts! {"percent": percent};
        let (path, hint) = (path.to_string(), "use 0% to 100%");
        findings.add(Code::Invalid, path, message, hint, args);
    }
}

/// Validates the zones, tags, labels and taints of any pool.
pub(super) fn any(pool: &PoolSpec, path: Path<'_>, findings: &mut Vec<Finding>) {
    for (field, values) in [("azs", &pool.azs), ("tags", &pool.tags)] {
        let mut seen = BTreeSet::new();
        for (index, value) in values.iter().enumerate() {
            let problem = if value.is_empty() {
                "an empty name"
            } else if !seen.insert(value) {
                "given twice"
            } else {
                continue;
            };
            let message = format!("{field}[{index}]: {problem}");
            let path = format!("{path}/{field}/{index}");
            findings.add(Code::Invalid, path, message, "remove it", facts! {});
        }
    }
    label::labels(pool, path, findings);
    label::taints(pool, path, findings);
}
