//! Every back end upgrades worker pools in the requested order.

use crate::common::{add_running_cluster, world_with_spares};
use lifecycle_core::{ClusterSpec, Plan, PoolSpec, PreviewOptions, Strategy, Verb, preview};

/// Returns the pools in the order in which their nodes are replaced.
fn pool_update_order(plan: &Plan) -> Vec<&str> {
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let drains = actions.filter(|action| matches!(action.verb, Verb::Drain { .. }));
    let mut pools: Vec<&str> = drains.filter_map(|drain| drain.pool()).collect();
    pools.dedup();
    pools
}

fn preview_rollout(cluster: ClusterSpec, update_order: &[&str]) -> Plan {
    let mut w = world_with_spares(0);
    let pool = |name| PoolSpec::worker(name, 3).strategy(Strategy::ContractFirst);
    let pools = ["compute", "gpu", "storage"].map(pool).into_iter();
    let cluster = cluster.control_plane(PoolSpec::control_plane("cp", 3));
    add_running_cluster(&mut w, pools.fold(cluster, ClusterSpec::worker));
    let cluster = &mut w.desired.clusters[0];
    cluster.update_order = update_order.iter().map(|name| (*name).to_owned()).collect();
    for pool in &mut cluster.workers {
        pool.revision = "r2".into();
    }
    preview(&w, None, &PreviewOptions::default())
}

#[test]
fn pools_are_updated_in_the_requested_order() {
    for cluster in [
        ClusterSpec::new("c1"),
        ClusterSpec::new("c1").managed_by_palette(),
    ] {
        let plan = preview_rollout(cluster.clone(), &["storage", "compute"]);
        assert!(plan.feasible, "{plan}");
        assert_eq!(
            pool_update_order(&plan),
            ["storage", "compute", "gpu"],
            "{plan}"
        );
        assert!(plan.min_available.values().all(|least| *least >= 2));
        assert_ne!(
            pool_update_order(&preview_rollout(cluster, &[])),
            pool_update_order(&plan)
        );
    }
}
