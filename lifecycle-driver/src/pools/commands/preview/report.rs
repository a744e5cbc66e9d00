//! Turns the engine's plan into a preview: its steps, saved plan, warnings and blockers.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{
    Change, Code, Finding, Plan, Strategy, Verb, World, arg, cluster_pool_key, decide, moment_text,
};
use sdk_transport::Error;

use super::details::{
    add_replacement_causes, erasing_warnings, manual_power_warnings, read_deployments,
    test_duration_warning,
};
use super::drain_warnings::{drain_permission_warnings, unmanaged_pods_warning};

use super::protection::protection_problems;
use super::view::PoolsPreview;
use crate::document::empty_value_errors;
use crate::gate::masks::find_masks;
use crate::gate::{Assessment, Cause, Effect};
use crate::inventory::usage::Usage;
use crate::plan::format_count;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::settings::PlannedSettings;
use crate::plan::steps::{describe_actions, timed_steps};
use crate::plan::text::format_names;
use crate::pools::commands::preflight::undeclared_pools_error;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::LEFT_ALONE;
use crate::pools::execute::state::ReconcileState;
use crate::pools::observe::deploy_obstacles::DeployObstacles;
use crate::pools::observe::nodes::ambiguity::ambiguity_warnings;
use crate::pools::observe::pause::{pause_warning, suspension_hint};
use crate::pools::observe::size_overrides::changed_bounds;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::status::to_status;
use crate::pools::plan::data_warnings::{reallocation_race_risk, secret_annotation_warning};
use crate::pools::plan::deployability::rate_obstacles;
use crate::pools::plan::harms::{Consequences, Release, ReleaseFacts};
use crate::pools::plan::saved_plan::{add_allocations, effect_on_members, ids_to_release, propose};
use crate::pools::plan::skipped_machines::{
    exclusion_warnings, pending_step_warning, skipped_machine_warnings,
};
use crate::pools::plan::successors::{find_unusable_successors, unusable_node_warning};
use crate::pools::plan::user_data::check_user_data;
use crate::pools::plan::windows::AwaitedWindow;
use crate::pools::store::lease::ControllerId;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::remaining::{WorkKind, of_kind};
use crate::{Problem, Purpose as PlanPurpose};

/// Everything that a plan was made from.
pub(crate) struct PreviewReport<'a> {
    pub(crate) ctx: &'a Context,
    pub(crate) file: &'a PoolsDocument,
    pub(crate) desired: &'a DesiredState,
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) world: &'a World,
    pub(crate) state: Box<ReconcileState>,
}

impl PreviewReport<'_> {
    pub(crate) async fn build(
        self,
        mut plan: Plan,
        mut blockers: Vec<Problem>,
        obstacles: DeployObstacles,
    ) -> Result<Assessment<PoolsPreview>, Error> {
        let Self {
            ctx,
            file,
            snapshot,
            ..
        } = self;

        let texts = file.user_data()?;
        let released = ids_to_release(plan.steps.iter().flat_map(|step| &step.actions));
        let leaving = snapshot
            .member_machines()
            .filter(|member| released.contains(&*member.system_id));
        let mut releases: Vec<_> = leaving.map(|member| member.hostname.clone()).collect();
        releases.sort();
        let effect = self.to_effect(&plan, &released);

        let has_other_work = plan.feasible && !plan.steps.is_empty();
        let mut problems = rate_obstacles(file, obstacles, &plan, self.world);
        problems.extend(check_user_data(file, &texts, &plan, self.world));
        problems.extend(undeclared_pools_error(file, snapshot));
        if self.desired.purpose.applies_document() {
            problems.extend(empty_value_errors(&file.document, &file.positions));
        }
        problems.extend(protection_problems(
            file,
            snapshot,
            &self.state.observer.protections,
            &self.state.holds,
            &released,
            has_other_work,
        ));
        blockers.extend(problems.extract_if(.., |problem| problem.is_error()));

        let mut warnings = self.warnings_about_waits(&plan);
        warnings.extend(problems);
        warnings.extend(unmanaged_pods_warning(snapshot, &releases).await?);
        let Consequences {
            harms,
            warnings: unrefused,
        } = self.assess_releases(&released);
        warnings.extend(unrefused);
        if !releases.is_empty() {
            warnings.extend(self.state.observer.protections.unknown_vm_hosts.clone());
        }
        warnings.extend(manual_power_warnings(&plan, snapshot));
        warnings.extend(erasing_warnings(snapshot));
        let redeployed = snapshot.member_machines().filter(|machine| {
            released.contains(&*machine.system_id) && self.state.holds.will_be_redeployed(machine)
        });
        warnings
            .extend(redeployed.filter_map(|machine| secret_annotation_warning(snapshot, machine)));
        warnings.extend(drain_permission_warnings(snapshot, &releases).await?);

        let steps = self.describe(&mut plan, &texts);
        blockers.extend(
            plan.blockers
                .iter()
                .map(|blocker| locate_blocker(file, &plan, blocker)),
        );
        self.state.candidates.add_unusable_reasons(&mut blockers);

        let mut proposal = propose(effect, snapshot, &ctx.limits);
        proposal.blockers = blockers;
        proposal.add_harms(harms, &ctx.limits);
        warnings.extend(proposal.accepted_harms());
        // A deletion releases all machines, so the document's limit does not apply.
        if self.desired.purpose.applies_document() {
            proposal.max_lost = file.document.max_lost;
        }

        let verdict = proposal.review(&ctx.limits);
        let feasible = plan.feasible && verdict.is_feasible();
        warnings.extend(verdict.limit_warning);
        let preview = PoolsPreview {
            name: file.name.clone(),
            feasible,
            in_use: proposal.in_use,
            agreement: feasible.then(|| proposal.effect.to_saved_plan()),
            releases,
            got_by: describe_existing_machines(snapshot),
            blockers: verdict.blockers,
            warnings,
            steps,
            plan,
        };
        Ok(Assessment {
            preview,
            proposal,
            usage: self.to_usage(),
        })
    }

    fn assess_releases(&self, released: &BTreeSet<&str>) -> Consequences {
        let nodes = self.world.observed.nodes.iter();
        let repaired = nodes.filter(|node| node.must_go.is_some() || node.failed.is_some());
        let repaired: BTreeSet<&String> = repaired.flat_map(|node| &node.system_id).collect();
        let members = self.snapshot.member_machines();
        let leaving = members.filter(|machine| {
            released.contains(&*machine.system_id) && !RELEASE_STATUSES.contains(&machine.status)
        });
        let releases = leaving.map(|machine| Release {
            machine,
            is_repair: repaired.contains(&machine.system_id),
        });

        let facts = ReleaseFacts {
            desired: self.desired,
            protections: &self.state.observer.protections,
            holds: &self.state.holds,
        };
        let mut found = facts.assess(&releases.collect::<Vec<_>>());
        let harms = found.harms.iter_mut().map(|harm| &mut harm.warning);
        for problem in harms
            .chain(&mut found.warnings)
            .filter(|it| !it.path.is_empty())
        {
            *problem = problem.clone().with_position(&self.file.positions);
        }
        found
    }

    fn to_usage(&self) -> Usage {
        let clusters = self.world.desired.clusters.iter();
        let members = self.snapshot.members();
        let members = members
            .filter_map(|(machine, owner)| Some((machine.system_id.clone(), owner.pool.clone()?)));
        Usage {
            pools: Some(
                clusters
                    .flat_map(|cluster| cluster.pools().cloned())
                    .collect(),
            ),
            machines: members.collect(),
            ..Usage::default()
        }
    }

    fn to_effect(&self, plan: &Plan, released: &BTreeSet<&str>) -> Effect {
        let file = self.file;
        let fingerprint = self.desired.fingerprint.clone();
        let mut base = OperationPlan::new(
            PlanPurpose::Apply,
            &file.name,
            self.ctx.endpoints(),
            fingerprint,
        );
        base.document.bind_sizes(&file.document_sizes);

        let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
        let cause = if actions.any(|action| matches!(action.verb, Verb::Allocate { .. })) {
            Cause::Replacement
        } else {
            Cause::Removal
        };
        let mut effect = effect_on_members(base, self.snapshot, cause, |machine| {
            released.contains(&*machine.system_id)
        });

        if self.desired.purpose.is_deletion() {
            effect.base = effect.base.with_operation_kind(PlanPurpose::Delete);
            return effect;
        }

        let members = self.snapshot.member_machines();
        effect.other_documents = members
            .filter_map(|machine| machine.fingerprint.clone())
            .collect();
        effect.other_documents.remove(&self.desired.fingerprint);
        effect.has_members = self.snapshot.member_machines().next().is_some();
        effect.masks = file
            .with_inline_user_data()
            .map(|inlined| find_masks(&inlined))
            .unwrap_or_default();

        add_allocations(&mut effect, plan);
        effect.settings.extend(deployed_images(file, &effect.base));
        effect
            .settings
            .extend(changed_bounds(self.snapshot, &file.document));
        effect.settings.extend(
            self.state
                .observer
                .protections
                .changed_settings(self.snapshot),
        );
        effect
    }

    /// Returns the warnings about machines that the run skips, and about everything that it waits for.
    fn warnings_about_waits(&self, plan: &Plan) -> Vec<Problem> {
        let Self {
            ctx,
            file,
            snapshot,
            world,
            ..
        } = *self;

        let mut warnings: Vec<_> = snapshot.unknown_pool_warnings().collect();
        warnings.extend(snapshot.false_member_warnings());
        if self.desired.purpose.applies_document() {
            warnings.extend(pause_warning(snapshot));
        }
        let opens_ms = plan
            .schedule
            .as_ref()
            .and_then(|schedule| schedule.waits_until_ms);
        warnings.extend(
            AwaitedWindow::new(ctx.calendar(Some(file)), opens_ms)
                .map(|window| window.to_warning()),
        );

        warnings.extend(skipped_machine_warnings(&decide(world)));
        warnings.extend(exclusion_warnings(plan, world, &file.name));
        warnings.extend(
            snapshot
                .member_machines()
                .filter_map(|member| pending_step_warning(member, snapshot.at_ms)),
        );
        let unusable = find_unusable_successors(self.desired, snapshot);
        warnings.extend(unusable.iter().filter_map(|(id, obstacle)| {
            Some(unusable_node_warning(snapshot.machine(id)?, obstacle))
        }));
        warnings.extend(ambiguity_warnings(snapshot));
        warnings.extend(test_duration_warning(file, plan));

        // The engine's own warning about a skipped machine has neither the cause nor the remedy.
        let is_held = |warning: &Problem| {
            let mut held = self.state.holds.held().iter();
            held.any(|hold| hold.args.read(arg::MACHINE) == warning.args.read(arg::MACHINE))
        };
        warnings.retain(|warning| warning.code != LEFT_ALONE || !is_held(warning));
        warnings
    }

    /// Adds hostnames, causes and risks to the plan, and returns its steps as text.
    fn describe(
        &self,
        plan: &mut Plan,
        user_data: &BTreeMap<String, String>,
    ) -> Vec<(u32, String)> {
        let Self {
            file,
            desired,
            snapshot,
            ..
        } = *self;

        // An empty plan releases no machine, so it has no such risk.
        if !plan.steps.is_empty() {
            plan.risks.extend(reallocation_race_risk(file));
        }

        let hostnames = snapshot.machines().iter();
        let hostnames =
            hostnames.map(|machine| (machine.system_id.clone(), machine.hostname.clone()));
        let members = snapshot.members();
        let nodes = members
            .filter_map(|(machine, owner)| Some((owner.node.clone()?, machine.hostname.clone())));
        let hostnames = hostnames.chain(nodes).collect();

        adapt_plan(plan, file, &hostnames);
        add_replacement_causes(plan, file, user_data, &read_deployments(desired, snapshot));
        let steps = timed_steps(plan, &describe_actions(plan, &hostnames));
        self.describe_awaited_hooks(plan)
            .into_iter()
            .chain(steps)
            .collect()
    }

    /// Returns a step for the deployed machines that have yet to join. The engine's plan has no action to show for them.
    fn describe_awaited_hooks(&self, plan: &Plan) -> Option<(u32, String)> {
        if !self.desired.purpose.applies_document() {
            return None;
        }

        let released = ids_to_release(plan.steps.iter().flat_map(|step| &step.actions));
        let is_skipped = |id: &str| {
            let machine = self.snapshot.machine(id);
            machine.is_some_and(|machine| machine.locked || machine.is_in_maintenance)
        };
        let remaining = to_status(self.snapshot, None).remaining;
        let machines = of_kind(&remaining, WorkKind::RunHook)
            .filter(|machine| !released.contains(&*machine.id) && !is_skipped(&machine.id));
        let mut names: Vec<String> = machines.map(|machine| machine.name.clone()).collect();
        names.sort();

        let step = format!(
            "run the ready checks and any `after_deploy` hook for {}",
            format_names(&names)
        );
        (!names.is_empty()).then_some((0, step))
    }
}

/// Points a blocker that concerns a pool at that pool's `size`.
fn locate_blocker(file: &PoolsDocument, plan: &Plan, finding: &Finding) -> Problem {
    let index = file
        .pools
        .iter()
        .position(|pool| cluster_pool_key(&file.name, &pool.name) == finding.path);
    let path = index.map_or(finding.path.clone(), |index| format!("/pools/{index}/size"));
    let mut problem = Problem::from(finding.clone());
    if finding.code == Code::Frozen {
        problem = problem.hint(suspension_hint(&file.name));
    }
    let mut problem = problem.with_path(path).with_position(&file.positions);

    let expands_first =
        index.is_some_and(|index| file.pools[index].rolling_update == Strategy::ExpandFirst);
    let is_feasible_without_spare = plan
        .alternatives
        .iter()
        .any(|other| other.change == Change::OtherStrategy && other.feasible);
    if finding.code == Code::Capacity && expands_first && is_feasible_without_spare {
        problem.hint += "; to update without a spare machine, set `rolling_update: contract_first`";
    }
    problem
}

/// Adapts the engine's plan to machine pools. `hostnames` is keyed by system ID.
fn adapt_plan(plan: &mut Plan, file: &PoolsDocument, hostnames: &BTreeMap<String, String>) {
    for step in &mut plan.steps {
        // The engine always plans a drain, but without Kubernetes there is nothing to drain.
        if file.document.kubernetes.is_none() {
            step.actions
                .retain(|action| !matches!(action.verb, Verb::Drain { .. }));
        }

        for why in &mut step.why {
            let id = why.facts.read(arg::MACHINE);
            let pool = why.path().pool();
            let pool = file
                .document
                .pools
                .iter()
                .find(|template| Some(&*template.name) == pool);
            if let Some((hostname, pool)) = id.and_then(|id| hostnames.get(id)).zip(pool) {
                why.facts.set(arg::HOSTNAME, hostname.as_str());
                why.facts.set(arg::IMAGE, pool.image.as_str());
            }
        }
    }

    for pool in &file.document.pools {
        let key = cluster_pool_key(&file.document.name, &pool.name);
        for risk in &mut plan.risks {
            // The engine suggests Expand First, which `same_machine` does not allow.
            if pool.same_machine && risk.code == Code::BelowSize && risk.path == key {
                "apply the change when the pool can run with fewer machines"
                    .clone_into(&mut risk.hint);
            }
        }
    }

    // The driver has no `max_steps` option.
    for blocker in plan
        .blockers
        .iter_mut()
        .filter(|blocker| blocker.code == Code::MaxSteps)
    {
        "apply the change in smaller parts, such as one pool at a time"
            .clone_into(&mut blocker.hint);
    }
}

/// Returns the image of each pool that allocates machines, by the name that MAAS resolved it to.
fn deployed_images(file: &PoolsDocument, agreement: &OperationPlan) -> PlannedSettings {
    let mut settings = PlannedSettings::default();
    let pools = file.document.pools.iter();
    for pool in pools.filter(|pool| agreement.taken.contains_key(&pool.name)) {
        // The row of the pool's machines shows the image, and the plan names the machines that have another one.
        settings.change(
            format!("pools/{}/image", pool.name),
            &pool.image,
            &pool.image,
        );
    }
    settings
}

/// Describes who allocated the oldest member, in case the user does not know that pools with this name exist.
fn describe_existing_machines(snapshot: &Snapshot) -> Option<String> {
    let created = |machine: &&Member| machine.created.at_ms();
    let is_staying = |machine: &&Member| !RELEASE_STATUSES.contains(&machine.status);
    let members: Vec<&Member> = snapshot.member_machines().filter(is_staying).collect();
    let age = |machine: &&Member| (created(machine), machine.system_id.clone());
    let first = members.iter().copied().min_by_key(age)?;

    let machines = format_count(members.len(), "machine");
    let verb = if first.adopted.is_set() {
        "adopted"
    } else {
        "allocated"
    };
    let mut text = format!("{} already has {machines}, {verb}", snapshot.name);

    if let Some(owner) = &first.owner {
        text.push_str(&format!(" by {owner}"));
    }
    let controller = first.controller.as_deref().and_then(ControllerId::parse);
    let host =
        controller.and_then(|controller| Some(controller.instance.split_once('/')?.0.to_owned()));
    if let Some(host) = host.filter(|host| !host.is_empty()) {
        text.push_str(&format!(" from {host}"));
    }
    if let Some(at) = created(&first) {
        text.push_str(&format!(" at {}", moment_text(at)));
    }
    Some(text)
}
