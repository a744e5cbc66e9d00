//! Builds the plan of a replacement, and the proposal for the gate. Only reads.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::fingerprint;
use lifecycle_core::{Plan, StepTime};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::ReplaceOptions;
use super::back_end::{ClusterFacts, ClusterNodes, Environment, Health};
use super::control_plane::check_removal;
use super::keep_out::check_prerequisites;
use super::order::{awaits_successors, is_settled, order_nodes, select_nodes};
use super::record::request_key;
use crate::gate::{Assessment, Cause, Effect, PoolChange, Proposal, Repave, Target};
use crate::inventory::forecast::Forecast;
use crate::inventory::reservations::check_protected;
use crate::inventory::visibility::{may_hide_reserved_machines, sees_all_machines};
use crate::inventory::{list_candidate_machines, list_resource_pools};
use crate::plan::operation_plan::OperationPlan;
use crate::plan::text::format_names;
use crate::preflight::constraints::unsent_constraint_errors;
use crate::status::count;
use crate::warning_codes::NODE_NOT_READY;
use crate::{ClusterPreview, ObservedNode, Problem, Purpose};

pub(crate) async fn preview_replacement(
    env: &Environment,
    back_end: &mut dyn ClusterNodes,
    options: &ReplaceOptions,
) -> Result<ClusterPreview, Error> {
    options.validate()?;
    let facts = back_end.observe(&request_key(options), None).await?;
    let selected = select_nodes(&env.cluster, options, &facts)?;
    let request = Request {
        env,
        options,
        facts: &facts,
        selected: &selected,
    };
    Ok(request.assess(back_end, Moment::Start).await?.preview)
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Moment {
    /// A resumed run may still have to wait for a successor.
    Start,
    /// The next node is about to be deleted.
    BeforeNode,
}

/// A request, and the cluster as it is now.
pub(super) struct Request<'a> {
    pub(super) env: &'a Environment,
    pub(super) options: &'a ReplaceOptions,
    pub(super) facts: &'a ClusterFacts,
    /// The UIDs of the nodes to replace.
    pub(super) selected: &'a BTreeSet<String>,
}

impl Request<'_> {
    pub(super) async fn assess(
        &self,
        back_end: &dyn ClusterNodes,
        moment: Moment,
    ) -> Result<Assessment<ClusterPreview>, Error> {
        let facts = self.facts;
        let nodes = order_nodes(self.selected, facts);
        let mut proposal = Proposal::new(self.to_effect(&nodes));
        proposal.in_use = facts.status.count_machines_in_use();
        proposal.repave = Some(Repave {
            is_approved_earlier: facts.record.is_some(),
            ..Repave::default()
        });

        if !nodes.is_empty() {
            proposal.protections = back_end.read_protections(&proposal.effect).await?;
            let guests = &proposal.protections.guests;
            proposal
                .blockers
                .extend(guests.check_effect(&proposal.effect, false));
            self.check_machines(back_end, &nodes, &mut proposal).await?;

            // The later nodes are judged when their turn comes. A resumed run first waits for the node that is under way.
            let judged = match moment {
                Moment::BeforeNode => &nodes[..1],
                Moment::Start if facts.record.is_some() => &[],
                Moment::Start => &nodes[..],
            };
            proposal.blockers.extend(self.check_cluster(judged));
            proposal.blockers.extend(self.check_control_plane(judged));
        }

        let mut preview = ClusterPreview::empty(&self.env.cluster);
        preview.project.clone_from(&self.env.project);
        preview.plan = self.to_plan(&nodes);
        preview
            .warnings
            .extend(self.unselected_dead_members_warning(&nodes));
        let mut assessment = Assessment::of_cluster(preview, proposal, &self.env.limits);
        assessment.preview.replaces = nodes.iter().map(|node| node.name.clone()).collect();
        Ok(assessment)
    }

    fn to_effect(&self, nodes: &[&ObservedNode]) -> Effect {
        let env = self.env;
        let request = fingerprint(&("replace", request_key(self.options), &self.options.keep_out));
        let mut base =
            OperationPlan::new(Purpose::Apply, &env.cluster, env.endpoints.clone(), request);
        base.uid = Some(self.facts.uid.clone());

        let mut effect = Effect::new(base);
        for (pool, nodes) in group_by_pool(nodes) {
            let size = count(nodes.iter());
            let targets = Target::of_nodes(nodes, &self.facts.status.machines).into_iter();
            effect.add_pool(&PoolChange {
                pool,
                nodes: targets
                    .map(|node| (node, Some(Cause::Replacement)))
                    .collect(),
                requested: size,
                size,
                ..PoolChange::default()
            });
        }
        effect
    }

    /// Checks the machines that the successors could get.
    async fn check_machines(
        &self,
        back_end: &dyn ClusterNodes,
        nodes: &[&ObservedNode],
        proposal: &mut Proposal,
    ) -> Result<(), Error> {
        let keeps_out = self.options.keep_out.is_some();
        let access = &self.env.maas;
        if access.is_unknown() {
            if keeps_out {
                let reason = "only MAAS can mark a machine Broken";
                proposal.reject(access.refuse("keep a machine out", reason));
            }
            return Ok(());
        }

        let spec = &back_end.read_spec().await?;
        let listed = access.read(|maas| async move {
            let pools = list_resource_pools(maas).await?;
            let (no_nodes, forecast) = (BTreeMap::new(), Forecast::default());
            let machines =
                list_candidate_machines(maas, spec, &pools, &no_nodes, &forecast).await?;
            let sees_all = sees_all_machines(maas).await?;
            let is_hidden = !sees_all && may_hide_reserved_machines(maas, spec).await?;
            Ok((machines, sees_all, is_hidden))
        });
        let (machines, is_administrator, has_hidden_reservations) =
            listed.await?.unwrap_or_default();

        // The paths would refer to a document.
        let reserved = check_protected(spec, &machines, &self.env.policy).into_iter();
        proposal.protections.reservations = reserved.map(|problem| problem.with_path("")).collect();
        proposal.protections.has_hidden_reservations = has_hidden_reservations;
        proposal.add_findings(unsent_constraint_errors(spec, &machines, &proposal.effect));
        if keeps_out {
            let problems = check_prerequisites(nodes, spec, &machines, is_administrator);
            proposal.blockers.extend(problems);
        }
        Ok(())
    }

    fn check_cluster(&self, nodes: &[&ObservedNode]) -> Vec<Problem> {
        let facts = self.facts;
        let conflict = |node: &ObservedNode, reason: &str, remedy: &str| {
            let message = format!("cannot replace {}: {reason}", node.name);
            let error = Error::new(ErrorKind::StateConflict, message);
            Problem::from_error(&error.with_hint(message![
                remedy,
                ", then repeat ",
                Suggestion::Retry
            ]))
        };

        let mut problems = Vec::from_iter(facts.blocker.clone());
        for node in nodes {
            let reason = facts.held_nodes.get(&node.uid);
            problems.extend(reason.map(|reason| conflict(node, reason, "remove that annotation")));
        }

        // A dead node may be what blocks the other change.
        let working = nodes
            .iter()
            .filter(|node| !node.is_deleting() && !facts.is_dead(node));
        let busy = working.clone().find_map(|node| {
            let size = facts.pools.get(&node.pool).map_or(0, |pool| pool.min_size);
            let is_complete =
                is_settled(&facts.status, (&node.pool, size), self.selected, |_| true);
            let reason = match (facts.is_rolling_out, is_complete) {
                (true, _) => "an update is replacing the cluster's nodes".to_owned(),
                (_, false) => format!("pool \"{}\" is adding or removing a node", node.pool),
                _ => return None,
            };
            Some(conflict(
                node,
                &reason,
                "wait until that change has finished",
            ))
        });
        problems.extend(busy);
        problems
    }

    /// Judges each control-plane node by the members that will exist when its turn comes.
    fn check_control_plane(&self, nodes: &[&ObservedNode]) -> Option<Problem> {
        let facts = self.facts;
        let all = facts
            .status
            .nodes
            .iter()
            .filter(|node| facts.is_control_plane(node));
        let mut members: Vec<_> = all
            .map(|node| (&*node.name, facts.health_of(node)))
            .collect();

        for node in nodes.iter().filter(|node| facts.is_control_plane(node)) {
            if !node.is_deleting()
                && let Some(problem) = check_removal(&node.name, &members)
            {
                return Some(problem);
            }
            for member in members.iter_mut().filter(|(name, _)| *name == node.name) {
                member.1 = Health::Healthy;
            }
        }
        None
    }

    fn unselected_dead_members_warning(&self, nodes: &[&ObservedNode]) -> Option<Problem> {
        let facts = self.facts;
        let others = facts
            .status
            .nodes
            .iter()
            .filter(|node| !self.selected.contains(&node.uid));
        let dead = others.filter(|node| facts.is_control_plane(node) && facts.is_dead(node));
        let dead: Vec<String> = dead.map(|node| node.name.clone()).collect();

        let removes_dead_member = nodes
            .iter()
            .any(|node| !awaits_successors(node, facts) && facts.is_control_plane(node));
        let message = "the control plane gets no new node while another of its nodes is dead";
        (removes_dead_member && !dead.is_empty()).then(|| {
            Problem::warning(NODE_NOT_READY, message)
                .with_evidence("dead", format_names(&dead))
                .hint("recover the other dead nodes first, or name them too")
        })
    }

    /// The back end does the steps, so the plan has only a duration and notes.
    fn to_plan(&self, nodes: &[&ObservedNode]) -> Plan {
        let timings = &self.env.policy.timings;
        let steps = [
            &timings.drain,
            &timings.release,
            &timings.deploy,
            &timings.join,
        ];
        let total_s = |of: fn(&StepTime) -> u32| {
            let each_s = steps.into_iter().map(of).fold(0, u32::saturating_add);
            each_s.saturating_mul(count(nodes.iter()))
        };

        let mut notes = Vec::new();
        if self.facts.record.is_some() {
            notes.push("This resumes an interrupted replacement, and skips the nodes that it has replaced.".to_owned());
        }
        if nodes.len() > 1 {
            let names: Vec<String> = nodes.iter().map(|node| node.name.clone()).collect();
            notes.push(format!(
                "Nodes go one at a time, dead nodes first: {}.",
                format_names(&names)
            ));
        }
        for pool in group_by_pool(nodes).into_keys() {
            notes.push(format!(
                "Pool \"{pool}\" has one node fewer until a successor is ready."
            ));
        }
        notes.extend(nodes.first().map(|_| match &self.options.keep_out {
            Some(reason) => format!("Each machine is marked Broken after its release: {reason}"),
            None => "A successor may be deployed on the same machine, because no machine is kept out.".to_owned(),
        }));

        let mut plan = crate::plan::empty_plan();
        plan.duration_p50_s = total_s(|step| step.p50_s);
        plan.duration_p90_s = total_s(|step| step.p90_s);
        plan.notes = notes;
        plan
    }
}

fn group_by_pool<'a>(nodes: &[&'a ObservedNode]) -> BTreeMap<&'a str, Vec<&'a ObservedNode>> {
    let mut pools: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for node in nodes {
        pools.entry(&node.pool).or_default().push(*node);
    }
    pools
}
