//! The blockers, warnings and notes of a modelled rollout.

use crate::fleet::pool::approved_target;
use crate::model::{SHORTAGE_HINT, shortage_message};
use crate::prelude::*;
use crate::preview::figures::would_wait_warning;
use crate::preview::unapproved_change_warning;
use crate::{
    Action, Code, Finding, Maintenance, ManagedBy, Millis, Node, Plan, PoolSpec, Verb, World,
    cluster_pool_key, duration_text,
};

use super::member_zones::MemberZones;
use super::members::Phase;
use super::{Cluster, Pool};

impl Cluster {
    /// Explains why the cluster stopped before it reached the desired state.
    pub(super) fn blockers(&self, world: &World) -> Vec<Finding> {
        let id = &self.spec.id;
        let finding = |code, path: &str, message: String, hint: &str| {
            Finding::new(code, path, message).hint(hint)
        };

        if self.is_done() {
            return Vec::new();
        }
        if self.spec.paused {
            let message = format!("cluster \"{id}\" is paused");
            return vec![finding(Code::Paused, id, message, "resume the cluster")];
        }
        if let Some(gateway) = self.unhealthy_gateway_id(world) {
            let message = format!("gateway \"{gateway}\" is unhealthy");
            let hint = "repair the gateway first";
            return vec![finding(Code::PcgUnhealthy, id, message, hint)];
        }

        let pools = self.pools.iter().filter(|pool| !pool.is_settled());
        let blocked = pools.filter_map(|pool| {
            let name = &pool.spec.id;
            let mut nodes = pool.nodes.unready_nodes().map(|(_, node)| node);
            let mut args = facts! {POOL: name.as_str()};
            let (code, message, hint) = if pool.waiting > 0 {
                let zones = pool.zones.as_ref().filter(|zones| !zones.is_inferred);
                let needed = if let Some(zones) = zones.and_then(MemberZones::name_empty_zones) {
                    format!("{} more in {zones}", pool.waiting)
                } else if pool.spec.has_deployment_per_zone(self.spec.managed_by) {
                    format!("{} more in zone \"{}\"", pool.waiting, pool.spec.azs[0])
                } else {
                    format!("{} more", pool.waiting)
                };
                let message = shortage_message("pool", name, needed, 0);
                (Code::Capacity, message, SHORTAGE_HINT)
            } else {
                let node = nodes.find(|node| node.phase == Phase::Unwell)?;
                let node = world.names().node_name(id, &node.id);
                args.set(arg::HOSTNAME, node);
                let message = format!("the rolling update is blocked: {node} is not ready");
                (Code::Stuck, message, "repair the node, or replace it first")
            };
            let finding = finding(code, &cluster_pool_key(id, name), message, hint);
            Some(finding.args(args))
        });
        let mut blocked: Vec<Finding> = blocked.collect();

        if blocked.is_empty() {
            let message = "the preview stopped making progress before it reached the desired state"
                .to_owned();
            let hint = "check the status of the nodes and their machines, then try again";
            blocked.push(finding(Code::Stuck, id, message, hint));
        }
        blocked
    }

    /// Returns the cluster's pools in which the plan drains nodes.
    pub(super) fn drained_pool_names<'p>(&self, plan: &'p Plan) -> BTreeSet<&'p str> {
        let actions = plan.steps.iter().flat_map(|step| &step.actions);
        let own = actions.filter(|action| action.cluster() == Some(&self.spec.id));
        let drains = own.filter(|action| matches!(action.verb, Verb::Drain { .. }));
        drains.filter_map(Action::pool).collect()
    }

    /// Says how the zones of each rolling worker pool are updated.
    pub(super) fn zone_notes(&self, plan: &Plan) -> Vec<String> {
        let drained = self.drained_pool_names(plan);
        let pools = self.spec.workers.iter().filter(|pool| {
            pool.azs.len() > 1
                && pool.size > 1
                && drained.contains(&*pool.id)
                && self.created.contains_key(&pool.id)
        });
        let notes = pools.map(|PoolSpec { id, .. }| match self.spec.managed_by {
            ManagedBy::ClusterApi => format!(
                "The zones of pool \"{id}\" are updated at the same time, \
                 each with the pool's strategy."
            ),
            _ => format!(
                "Assumes that Palette applies the strategy of pool \"{id}\" to the whole pool, \
                 not to each zone."
            ),
        });
        notes.collect()
    }

    /// Warns about outdated nodes that are cordoned or in maintenance, which Cluster API replaces anyway.
    pub(super) fn maintenance_warnings(&self, world: &World) -> Vec<Finding> {
        let is_replaced = |node: &&Node| {
            let pool = self.spec.pools().find(|pool| pool.id == node.pool);
            let target = pool.and_then(|pool| approved_target(&self.spec, pool));
            let made_from = node.revision.as_deref();
            target
                .is_some_and(|target| made_from.is_some_and(|revision| revision != target.revision))
        };
        let nodes = world.observed.nodes.iter();
        let nodes = nodes.filter(|node| node.cluster == self.spec.id);
        let aside = nodes.filter(|node| node.cordoned || node.maintenance != Maintenance::None);
        let findings = aside.filter(is_replaced).map(|node| {
            let name = world.names().node_name(&node.cluster, &node.id);
            let why = format!("{name} is cordoned or in maintenance");
            let path = cluster_pool_key(&self.spec.id, &node.pool);
            let hint = "finish the node's maintenance first: the node will be replaced even if it is cordoned";
            would_wait_warning(path, &why, hint, "M-2").with_arg(arg::HOSTNAME, name)
        });
        findings.collect()
    }

    /// Warns of the zones in which a control-plane node may wait, and of nodes that go before their successors are ready.
    pub(super) fn pool_warnings(&self, start_ms: Millis) -> Vec<Finding> {
        let mut warnings = Vec::new();
        for pool in &self.pools {
            let name = &pool.spec.id;
            let path = || cluster_pool_key(&self.spec.id, name);
            let zones = pool.zones.as_ref().filter(|_| pool.waiting == 0);
            warnings.extend(zones.and_then(|zones| zones.to_warning(path(), name)));
            warnings.extend(pool.cut_rest_ms.map(|rested_ms| {
                let message = format!(
                    "pool \"{name}\" has nodes that are younger than its repave interval, \
                     which count as unavailable and are removed early"
                );
                let wait = duration_text(to_u32(rested_ms.saturating_sub(start_ms) / 1000));
                let hint = format!("to keep them in service, apply the change in {wait} or later");
                Finding::new(Code::BelowFloor, path(), message).hint(hint)
            }));
        }
        warnings
    }

    /// Returns a warning for each change that awaits approval.
    pub(super) fn unapproved_change_warnings(&self) -> impl Iterator<Item = Finding> {
        let waits = |pool: &&Pool| {
            pool.spec.size > 0 && pool.revision.as_ref() != Some(&pool.spec.revision)
        };
        self.pools.iter().filter(waits).map(|pool| {
            let path = cluster_pool_key(&self.spec.id, &pool.spec.id);
            unapproved_change_warning(path, &pool.spec.revision).hint("approve the repave")
        })
    }
}
