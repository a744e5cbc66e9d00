//! Builds the plan of a replacement, and the proposal for the gate. Only reads.

use std::collections::BTreeMap;

use lifecycle_core::spec::fingerprint;
use lifecycle_core::{Plan, StepTime, duration_text};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::ReplaceOptions;
use super::back_end::{ClusterFacts, ClusterNodes, Environment, Health};
use super::cancel::preview_cancellation;
use super::control_plane::check_removal;
use super::keep_out::{Exclusion, check_prerequisites, not_kept_out_warning};
use super::order::{awaits_successors, order_recorded};
use super::owner_rights::check_owners;
use super::record::{Record, request_key};
use super::selection::Selection;
use super::successors::{check_member_zones, check_successors};
use crate::gate::{Assessment, Cause, Effect, PoolChange, Proposal, Repave, Target};
use crate::inventory::forecast::Forecast;
use crate::inventory::reservations::check_protected;
use crate::inventory::visibility::{may_hide_reserved_machines, sees_all_machines};
use crate::inventory::{list_candidate_machines, list_resource_pools};
use crate::plan::operation_plan::OperationPlan;
use crate::plan::text::format_names;
use crate::preflight::constraints::unsent_constraint_errors;
use crate::status::count;
use crate::status::dead_nodes::sick_node_warning;
use crate::warning_codes::{LAST_WORKING_NODE, NODE_NOT_READY, NOT_VERIFIED};
use crate::{ClusterPreview, ObservedNode, Problem, Purpose};

pub(crate) async fn preview_replacement(
    env: &Environment,
    back_end: &mut dyn ClusterNodes,
    options: &ReplaceOptions,
) -> Result<ClusterPreview, Error> {
    options.validate()?;
    let facts = back_end.observe(options, None).await?;
    if options.cancel {
        return preview_cancellation(env, &facts).await;
    }
    let selection = Selection::read(env, options, &facts).await?;
    let request = Request::at_start(env, options, &facts, &selection);
    Ok(request.assess(back_end).await?.preview)
}

#[derive(Clone, Copy)]
pub(super) enum Moment<'a> {
    /// A resumed run may still have to wait for a successor.
    Start(&'a Selection),
    /// The next node is about to be deleted.
    BeforeNode,
}

/// A request, and the cluster as it is now.
pub(super) struct Request<'a> {
    pub(super) env: &'a Environment,
    pub(super) options: &'a ReplaceOptions,
    pub(super) facts: &'a ClusterFacts,
    pub(super) record: &'a Record,
    pub(super) moment: Moment<'a>,
}

impl<'a> Request<'a> {
    pub(super) const fn at_start(
        env: &'a Environment,
        options: &'a ReplaceOptions,
        facts: &'a ClusterFacts,
        selection: &'a Selection,
    ) -> Self {
        Self {
            env,
            options,
            facts,
            record: &selection.record,
            moment: Moment::Start(selection),
        }
    }

    const fn is_resumed(&self) -> bool {
        matches!(self.moment, Moment::Start(selection) if selection.is_resumed)
    }

    /// Returns the machines that earlier runs have parked. This run takes them over before its first node goes.
    fn parked(&self) -> &[Exclusion] {
        match self.moment {
            Moment::Start(selection) => &selection.exclusions,
            Moment::BeforeNode => &[],
        }
    }

    pub(super) async fn assess(
        &self,
        back_end: &dyn ClusterNodes,
    ) -> Result<Assessment<ClusterPreview>, Error> {
        let facts = self.facts;
        let nodes = order_recorded(self.record, facts);
        let mut proposal = Proposal::new(self.to_effect(&nodes));
        proposal.in_use = facts.status.count_machines_in_use();
        proposal.repave = Some(Repave {
            is_approved_earlier: matches!(self.moment, Moment::Start(it) if it.is_approved),
            ..Repave::default()
        });

        if !nodes.is_empty() {
            proposal.protections = back_end.read_protections(&proposal.effect).await?;
            let guests = &proposal.protections.guests;
            proposal
                .blockers
                .extend(guests.check_effect(&proposal.effect, false));

            // The later nodes are judged when their turn comes. A resumed run first waits for the node that is under way.
            let judged = match self.moment {
                Moment::BeforeNode => &nodes[..1],
                Moment::Start(_) if self.is_resumed() => &[],
                Moment::Start(_) => &nodes[..],
            };
            self.check_machines(back_end, (&nodes, judged), &mut proposal)
                .await?;
            proposal.blockers.extend(self.check_cluster(judged));
            proposal.blockers.extend(self.check_control_plane(judged));
            proposal.skipped_checks.extend(self.list_warnings(&nodes));
        }

        let mut preview = ClusterPreview::empty(&self.env.cluster);
        preview.project.clone_from(&self.env.project);
        preview.plan = self.to_plan(&nodes);
        preview.warnings.clone_from(&proposal.skipped_checks);
        preview
            .warnings
            .extend(self.unselected_dead_members_warning(&nodes));
        preview
            .warnings
            .extend(self.unselected_dead_worker_warnings(&nodes));
        let mut assessment = Assessment::of_cluster(preview, proposal, &self.env.limits);
        assessment.preview.replaces = nodes.iter().map(|node| node.name.clone()).collect();
        if self.is_resumed() {
            assessment.preview.remaining = facts.list_replacement_work();
        }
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
        (nodes, judged): (&[&ObservedNode], &[&ObservedNode]),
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

            let ids: Vec<String> = judged
                .iter()
                .filter_map(|it| it.system_id.clone())
                .collect();
            if is_administrator && !ids.is_empty() {
                let problems = access.read(|maas| check_owners(maas, &ids)).await?;
                let (errors, warnings): (Vec<_>, Vec<_>) =
                    problems.into_iter().flatten().partition(Problem::is_error);
                proposal.blockers.extend(errors);
                proposal.skipped_checks.extend(warnings);
            }
        } else {
            let is_judged = |node: &&ObservedNode| {
                let is_hidden = self.facts.status.unknown_machines.contains(&node.name);
                self.facts.is_working(node) && !is_hidden && !self.is_parked(node)
            };
            let working: Vec<_> = judged.iter().copied().filter(is_judged).collect();
            proposal
                .blockers
                .extend(check_successors(&working, spec, &machines));
        }

        if proposal.blockers.is_empty() {
            let members = (judged, &self.facts.status);
            let problems = check_member_zones(members, spec, &machines, keeps_out).into_iter();
            let (errors, warnings): (Vec<_>, Vec<_>) = problems.partition(Problem::is_error);
            proposal.blockers.extend(errors);
            proposal.skipped_checks.extend(warnings);
        }
        Ok(())
    }

    fn is_parked(&self, node: &ObservedNode) -> bool {
        let mut parked = self.parked().iter();
        parked.any(|machine| node.runs_on(&machine.system_id, &machine.hostname))
    }

    fn list_warnings(&self, nodes: &[&ObservedNode]) -> Vec<Problem> {
        let facts = self.facts;
        let mut warnings = Vec::new();
        for (pool, nodes) in group_by_pool(nodes) {
            // The selected dead nodes have their successors before a working node goes.
            let is_in_service = |node: &&ObservedNode| {
                !node.is_deleting() && (facts.is_working(node) || self.record.selects(node))
            };
            let last = nodes.iter().find(|node| facts.is_working(node));
            let last = last.filter(|node| !facts.is_control_plane(node));
            // In a larger pool, a resumed run first waits for the successor of the previous node.
            let awaits_successor =
                self.is_resumed() && facts.pools.get(pool).is_none_or(|it| it.min_size > 1);
            if let Some(node) = last
                && !awaits_successor
                && facts.status.pool(pool).filter(is_in_service).count() == 1
            {
                let message = format!(
                    "{} is the last working node of pool \"{pool}\", which has none until the successor is ready",
                    node.name
                );
                let hint = "to keep the pool's workloads running, scale it up first";
                warnings.push(Problem::warning(LAST_WORKING_NODE, message).hint(hint));
            }
        }

        let records = facts.records.values().filter_map(|it| it.as_record());
        let wished: Vec<_> = records.flat_map(Record::machines_to_keep_out).collect();
        for node in nodes.iter().filter(|_| self.options.keep_out.is_none()) {
            if self.is_parked(node) || wished.iter().any(|(it, _)| it.uid == node.uid) {
                let cause = "this request takes its node over from an unfinished one";
                warnings.push(not_kept_out_warning(&node.name, cause));
            }
        }

        let has_member = nodes.iter().any(|node| facts.is_control_plane(node));
        if let Some(cause) = facts.etcd_unverified.as_ref().filter(|_| has_member) {
            let message =
                "etcd was not verified, so each member is judged by the readiness of its node";
            let hint = "check that every etcd pod in the namespace kube-system is ready";
            let warning = Problem::warning(NOT_VERIFIED, message).hint(hint);
            warnings.push(warning.with_evidence("cause", cause));
        }
        warnings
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
        let mut working = nodes.iter().filter(|node| facts.is_working(node));
        let busy = working.find_map(|node| {
            let size = facts.pools.get(&node.pool).map_or(0, |pool| pool.min_size);
            let is_complete = self.record.is_pool_at_rest(&facts.status, &node.pool, size);
            let reason = match (facts.is_rolling_out(self.record), is_complete) {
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
        // No node of a paused cluster changes, which is no sign of an update.
        problems.extend(busy.filter(|_| facts.blocker.is_none()));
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

    /// Names the dead workers of the pools that also lose a working node.
    fn unselected_dead_worker_warnings(&self, nodes: &[&ObservedNode]) -> Vec<Problem> {
        let facts = self.facts;
        let working = nodes
            .iter()
            .filter(|it| facts.is_working(it) && !facts.is_control_plane(it));
        let dead = facts.status.nodes.iter().filter(|node| {
            facts.is_dead(node)
                && !self.record.selects(node)
                && working.clone().any(|it| it.pool == node.pool)
        });
        dead.map(|node| sick_node_warning(&self.env.cluster, node))
            .collect()
    }

    fn unselected_dead_members_warning(&self, nodes: &[&ObservedNode]) -> Option<Problem> {
        let facts = self.facts;
        let others = facts
            .status
            .nodes
            .iter()
            .filter(|node| !self.record.selects(node));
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
        if self.is_resumed() {
            notes.push("This resumes an interrupted replacement, and skips the nodes that it has replaced.".to_owned());
        }
        let gone = self.record.machines_to_keep_out().map(|(node, _)| node);
        let gone = gone.filter(|gone| nodes.iter().all(|node| node.uid != gone.uid));
        let gone: Vec<String> = gone.map(|node| node.name.clone()).collect();
        if !gone.is_empty() {
            notes.push(format!(
                "Still to be marked Broken: {}.",
                format_names(&gone)
            ));
        }
        if nodes.len() > 1 {
            let names: Vec<String> = nodes.iter().map(|node| node.name.clone()).collect();
            notes.push(format!(
                "Nodes go one at a time, dead nodes first: {}.",
                format_names(&names)
            ));
        }
        let mut pauses_s = 0_u32;
        for (pool, nodes) in group_by_pool(nodes) {
            notes.push(format!(
                "Pool \"{pool}\" has one node fewer until a successor is ready."
            ));
            let working = count(nodes.iter().filter(|node| self.facts.is_working(node)));
            let interval_s = self.facts.repave_interval_s(pool);
            let (begun, _) = self.record.split_begun(&self.facts.status);
            let follows_working_node = begun.iter().any(|it| it.pool == pool && !it.was_dead);
            let pauses = working.saturating_sub(u32::from(!follows_working_node));
            if pauses > 0 && interval_s > 0 {
                pauses_s = pauses_s.saturating_add(interval_s.saturating_mul(pauses));
                notes.push(format!(
                    "Its repave interval of {} passes between two working nodes.",
                    duration_text(interval_s)
                ));
            }
        }
        notes.extend(nodes.first().map(|_| match &self.options.keep_out {
            Some(reason) => format!("Each machine is marked Broken after its release: {reason}"),
            None => "A successor may be deployed on the same machine, because no machine is kept out.".to_owned(),
        }));

        let mut plan = crate::plan::empty_plan();
        plan.duration_p50_s = total_s(|step| step.p50_s).saturating_add(pauses_s);
        plan.duration_p90_s = total_s(|step| step.p90_s).saturating_add(pauses_s);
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
