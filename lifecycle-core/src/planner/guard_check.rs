//! Evaluation of action guards, used by callers and by the simulation.
use crate::prelude::*;
use crate::{
    Action, ClusterObs, ClusterSpec, Etcd, EtcdMember, Guard, Machine, MachineStatus, Millis, Node,
    Observed, Owner, OwnerRule, PcgSpec, RecordField, Verb, World, ms_of,
};

use crate::fleet::etcd::member_node_name;
use crate::fleet::evidence::may_still_run_pods;
use crate::fleet::index::is_free_status;

/// Checks an action's guard against the observed state in `world`. Call this immediately before you execute the action.
///
/// # Errors
/// Returns the name of the first guard field that does not hold. Skip the action and report `GuardFailed`.
pub fn guard_holds(world: &World, action: &Action) -> Result<(), &'static str> {
    let Some(guard) = action.guard.as_deref() else {
        return Ok(());
    };
    let scene = GuardContext::new(world, action);
    let checks = scene
        .check_machine_guards(guard)
        .into_iter()
        .chain(scene.check_etcd_guards(guard));
    let mut checks = checks.chain(scene.check_record_guards(guard));
    checks
        .find(|(holds, _)| !holds)
        .map_or(Ok(()), |(_, what)| Err(what))
}

/// The result and name of each guard field. A field that is not set holds.
type GuardResults<const N: usize> = [(bool, &'static str); N];

struct GuardContext<'s> {
    o: &'s Observed,
    action: &'s Action,
    cluster: &'s str,
    obs: Option<&'s ClusterObs>,
    spec: Option<&'s ClusterSpec>,
    pcg: Option<&'s PcgSpec>,
    /// Name of the action's node.
    name: &'s str,
    node: Option<&'s Node>,
    machine: Option<&'s Machine>,
    members: &'s [EtcdMember],
    /// Age of the etcd observation.
    view_age_ms: Option<Millis>,
}

impl<'s> GuardContext<'s> {
    fn new(world: &'s World, action: &'s Action) -> Self {
        let o = &world.observed;
        let cluster = action.cluster().unwrap_or("");
        let name = action.node().unwrap_or("");
        let node = action
            .node()
            .and_then(|id| o.nodes.get(o.node_index(cluster, id)?));
        let its = || node.and_then(|n| n.system_id.as_deref());
        let machine = action.verb.system_id().or_else(its);
        let view = o.etcd.get(cluster).filter(|v| v.reachable);
        Self {
            o,
            action,
            cluster,
            obs: o.clusters.get(cluster),
            spec: world.desired.clusters.iter().find(|c| c.id == cluster),
            pcg: world.desired.pcgs.iter().find(|p| p.id == cluster),
            name,
            node,
            machine: machine.and_then(|s| o.machines.get(o.machine_index(s)?)),
            members: view.map(|v| v.members.as_slice()).unwrap_or_default(),
            view_age_ms: view.map(|v| world.now_ms.saturating_sub(v.as_of_ms)),
        }
    }

    fn check_machine_guards(&self, g: &Guard) -> GuardResults<5> {
        let machine_satisfies = |p: &dyn Fn(&Machine) -> bool| self.machine.is_some_and(p);
        let is_in = |status: MachineStatus| {
            machine_satisfies(&|m| {
                m.status == status || (status.is_allocated() && m.status.is_allocated())
            })
        };

        let is_of = |who: &Owner, o: &Owner| {
            let of_node = |n| o.node.as_ref().is_none_or(|own| own == n);
            o.cluster == who.cluster
                && who.pool.as_ref().is_none_or(|p| o.pool.as_ref() == Some(p))
                && who.node.as_ref().is_none_or(of_node)
        };
        let owner = match &g.owner {
            None => true,
            Some(OwnerRule::None) => machine_satisfies(&|m| m.owner.is_none()),
            Some(OwnerRule::Is(who)) => {
                machine_satisfies(&|m| m.owner.as_ref().is_some_and(|o| is_of(who, o)))
            }
        };

        let runs = || {
            self.node
                .is_some_and(|n| may_still_run_pods(n, self.machine))
        };
        let is_off = || {
            self.spec
                .is_some_and(|c| c.confirmed_off.contains(self.name))
        };

        [
            (g.status.is_none_or(is_in), "status"),
            (owner, "owner"),
            (
                g.locked
                    .is_none_or(|l| machine_satisfies(&|m| m.locked == l)),
                "locked",
            ),
            (
                g.power.is_none_or(|p| machine_satisfies(&|m| m.power == p)),
                "power",
            ),
            (!g.machine_left || !runs() || is_off(), "machine_left"),
        ]
    }

    fn is_etcd_observed_within(&self, within_s: u32) -> bool {
        self.view_age_ms.is_some_and(|age| age <= ms_of(within_s))
    }

    fn check_etcd_guards(&self, g: &Guard) -> GuardResults<9> {
        let any = |p: &dyn Fn(&EtcdMember) -> bool| self.members.iter().any(p);
        let on = |m: &EtcdMember, node: &str| member_node_name(m) == Some(node);
        let target = match &self.action.verb {
            Verb::RemoveEtcdMember { member_id, .. } => Some(member_id),
            _ => None,
        };
        let is_target = |m: &EtcdMember| Some(&m.member_id) == target;

        let has = |least: u32, counts: &dyn Fn(&EtcdMember) -> bool| {
            let n = self.members.iter().filter(|m| counts(m)).count();
            to_u32(n) >= least
        };
        let are = |ids: &Vec<String>| {
            let now: BTreeSet<&String> = self.members.iter().map(|m| &m.member_id).collect();
            now == ids.iter().collect()
        };

        let is_down = || any(&|m| on(m, self.name) && m.healthy.is_false());
        let leads = |node: &String| any(&|m| on(m, node) && m.leader);
        let votes = |node: &String| any(&|m| on(m, node) && m.is_healthy_voter());
        let without = |n| has(n, &|m| m.is_healthy_voter() && !is_target(m));
        let now = |n| has(n, &EtcdMember::is_healthy_voter);
        let is_seen = |s| self.is_etcd_observed_within(s);

        [
            (g.view_max_age_s.is_none_or(is_seen), "view_max_age_s"),
            (g.leads.as_ref().is_none_or(leads), "leads"),
            (g.healthy_voter.as_ref().is_none_or(votes), "healthy_voter"),
            (g.members.as_ref().is_none_or(are), "members"),
            (g.healthy_now.is_none_or(now), "healthy_now"),
            (g.healthy_without.is_none_or(without), "healthy_without"),
            (!g.no_learner || !any(&|m| m.learner), "no_learner"),
            (
                !g.target_is_learner || any(&|m| is_target(m) && m.learner),
                "target_is_learner",
            ),
            (!g.member_unhealthy || is_down(), "member_unhealthy"),
        ]
    }

    fn check_record_guards(&self, g: &Guard) -> GuardResults<5> {
        let is_founded = || {
            let cp = self.action.pool().unwrap_or("");
            let joined =
                |n: &Node| n.cluster == self.cluster && n.pool == cp && n.joined_ms.is_some();
            self.obs.is_some_and(|c| c.initialized) || self.o.nodes.iter().any(joined)
        };

        let is_held = |m: &Machine| {
            let is_ours = m.owner.as_ref().is_some_and(|o| o.cluster == self.cluster);
            let was_left = self.obs.is_some_and(|c| c.orphans.contains(&m.system_id));
            is_ours && !was_left && !m.status.is_gone() && !is_free_status(m.status)
        };

        let is_unready = || self.node.is_some_and(|n| !n.ready.is_true());
        let may_go = || self.is_terminating() || self.is_not_etcd_member();
        let has_machine = || self.o.machines.iter().any(is_held);

        [
            (!g.uninitialised || !is_founded(), "uninitialised"),
            (!g.field_absent || self.is_field_absent(), "field_absent"),
            (!g.node_not_ready || is_unready(), "node_not_ready"),
            (
                !g.terminating_or_not_member || may_go(),
                "terminating_or_not_member",
            ),
            (!g.no_machine_left || !has_machine(), "no_machine_left"),
        ]
    }

    fn is_field_absent(&self) -> bool {
        let Verb::Record { field, value, .. } = &self.action.verb else {
            return true;
        };
        let obs = self.obs;
        match field {
            RecordField::JoinedMs => self.node.is_some_and(|n| n.joined_ms.is_none()),
            RecordField::ProvisionedMs => {
                obs.is_none_or(|cluster| cluster.provisioned_ms.is_none())
            }
            RecordField::RequestedMs => {
                obs.is_some_and(|cluster| cluster.requested_ms != Some(*value))
            }
            RecordField::UpdateStartedMs => {
                obs.is_none_or(|cluster| cluster.update_started_ms.is_none_or(|t| t < *value))
            }
        }
    }

    /// Returns whether the cluster is deleting, aborting or deleted. A deleted cluster still releases late machines.
    fn is_terminating(&self) -> bool {
        if self.obs.is_some_and(ClusterObs::is_deleted) {
            return true;
        }
        if let Some(pcg) = self.pcg {
            return pcg.delete_requested_ms.is_some();
        }
        let complete_ms = self.obs.and_then(|o| o.provisioned_ms);
        let deletes = |requested_ms| complete_ms.is_some_and(|t| requested_ms >= t);
        let aborts = |requested_ms| complete_ms.is_none_or(|t| t > requested_ms);
        self.spec.is_some_and(|cluster| {
            cluster.delete_requested_ms.is_some_and(deletes)
                || cluster.abort_requested_ms.is_some_and(aborts)
        })
    }

    /// Returns whether the node is not an etcd member. For an initialized control plane with stacked etcd, an
    /// observation of at most 30 seconds must confirm it.
    fn is_not_etcd_member(&self) -> bool {
        let of_cluster = || {
            self.spec
                .and_then(|cluster| Some((cluster.control_plane.as_ref()?, cluster.etcd)))
        };
        let of_pcg = self.pcg.map(|p| (&p.pool, Etcd::Stacked));
        let Some((cp, etcd)) = of_pcg.or_else(of_cluster) else {
            return true;
        };

        let owner = self.machine.and_then(|m| m.owner.as_ref());
        let pool = self.node.map(|n| &n.pool);
        let is_cp = pool.or(owner.and_then(|o| o.pool.as_ref())) == Some(&cp.id);
        let may_run_etcd =
            is_cp && etcd != Etcd::External && self.obs.is_some_and(|cluster| cluster.initialized);
        if !may_run_etcd {
            return true;
        }

        if etcd == Etcd::Opaque {
            let status = self.machine.map(|m| m.status);
            return status.is_some_and(|s| s != MachineStatus::Deployed);
        }

        let name = self.node.map(|n| &n.id);
        let name = name.or(owner.and_then(|o| o.node.as_ref()));
        let name = Some(name.map_or("", String::as_str));
        self.is_etcd_observed_within(30)
            && !self.members.iter().any(|m| member_node_name(m) == name)
    }
}
