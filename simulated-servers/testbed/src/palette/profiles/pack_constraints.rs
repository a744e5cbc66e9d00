//! The pack constraints that only the validation routes check. They are invented for the simulator.

use serde_json::Value;

use super::pack::Pack;
use crate::palette::api::reply::ApiError;
use crate::palette::rules::Rules;
use crate::palette::state::array_items;

const MONITORING_MIN_CPUS: u64 = 8;

/// Fails if the validation routes are forbidden, missing or failing.
pub(crate) fn ensure_validation_route(rules: Rules) -> Result<(), ApiError> {
    match rules.validation_status {
        200 => Ok(()),
        403 => Err(ApiError::new(
            403,
            "AccessDenied",
            "The role does not allow validation",
        )),
        500 => Err(ApiError::new(
            500,
            "OperationFailed",
            "The validation failed",
        )),
        status => Err(ApiError::new(
            status,
            "ResourceNotFound",
            "The route does not exist",
        )),
    }
}

/// Returns each pack with an unmet constraint. `pools` is null for a profile.
pub(crate) fn unmet_constraints(
    rules: Rules,
    packs: &[Pack],
    pools: &Value,
) -> Vec<(&'static str, ApiError)> {
    let has = |name: &str| rules.has_pack_constraints && packs.iter().any(|pack| pack.name == name);
    let mut unmet = Vec::new();
    if has("k8s-dashboard") && !has("nginx") {
        unmet.push((
            "k8s-dashboard",
            ApiError::forbidden_by_rule(
                "DependencyPackWithMinVersionRequired",
                "Pack 'nginx' is required",
            ),
        ));
    }

    let workers = array_items(pools)
        .iter()
        .filter(|pool| pool["poolConfig"]["isControlPlane"] != true);
    let cpus = workers.filter_map(|pool| {
        pool["poolConfig"]["size"]
            .as_u64()?
            .checked_mul(pool["cloudConfig"]["instanceType"]["minCPU"].as_u64()?)
    });
    if has("prometheus-operator")
        && !pools.is_null()
        && cpus.fold(0, u64::saturating_add) < MONITORING_MIN_CPUS
    {
        let message = format!("The workers need at least {MONITORING_MIN_CPUS} CPU cores in total");
        unmet.push((
            "prometheus-operator",
            ApiError::forbidden_by_rule("MachinePoolWithMinCpuRequired", message),
        ));
    }
    unmet
}
