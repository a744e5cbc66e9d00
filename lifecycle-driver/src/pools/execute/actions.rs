//! Executes the engine's actions on MAAS.

use std::collections::BTreeSet;

use lifecycle_core::repair::LEASE_MS;
use lifecycle_core::{Action, Erase, Millis, RecordField, Verb, arg, duration_text};
use maas_client::compatibility::Feature;
use maas_client::{AllocateOptions, MachineFilter, NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::auto_ips::reserve_unassigned_ips;
use super::guarded_requests::Guard;
use super::hardware_tests::{ensure_tests_passed, has_failed_predeploy_tests};
use super::hooks::run_hook_if_due;
use super::lease::find_awaited_lease_holder;
use super::nodes::requests::delete_node;
use super::protection::checks::prepare_deployment;
use super::protection::hiding::{hide_before_allocation, restore_after_failed_allocation};
use super::release::{Departure, acquire_drain_lease, cancel_drain, release_machine};
use super::state::ReconcileState;
use super::tick::Tick;
use crate::Problem;
use crate::pools::context::desired_state::Template;
use crate::pools::context::error_codes::TESTS_FAILED;
use crate::pools::context::hooks::Hook;
use crate::pools::context::{Context, is_worth_retrying};
use crate::pools::observe::hardware_tests::describe_test_failure;
use crate::pools::plan::candidate_machines::is_deploy_rejected;
use crate::pools::plan::drains::continues_drain;
use crate::pools::plan::holds::Holds;
use crate::pools::store::addresses::unassigned_ips_to_reserve;
use crate::pools::store::annotations::{DeployComment, TESTED, agent_name, pool_tag};
use crate::pools::store::lease::ControllerId;
use crate::pools::store::member::Member;
use crate::pools::store::user_annotations::UserAnnotations;
use crate::pools::store::{
    annotate_if_owned, is_lost_race, list_members, reload_if_owned, remove_annotations, transitions,
};
use crate::problem::ignore_error_kinds;
use crate::reconcile::decision_log::log_withheld;
use crate::status::machine_label;

pub(crate) struct Executor<'a> {
    tick: Tick<'a>,
    state: &'a mut ReconcileState,
    /// The system IDs of the machines whose drain this tick has recorded in MAAS.
    started_drains: BTreeSet<String>,
}

impl<'a> Executor<'a> {
    pub(crate) fn new(tick: Tick<'a>, state: &'a mut ReconcileState) -> Self {
        Self {
            tick,
            state,
            started_drains: BTreeSet::new(),
        }
    }

    pub(crate) fn into_started_drains(self) -> BTreeSet<String> {
        self.started_drains
    }

    fn warn(&mut self, problem: Problem) {
        self.state.reported.warn(problem, self.tick.report);
    }

    /// Handles members that have failed hardware tests, which the engine skips.
    pub(crate) async fn handle_failed_tests(&mut self) -> Result<(), Error> {
        self.mark_test_failures_broken().await?;
        Box::pin(self.reserve_unassigned_member_ips()).await
    }

    async fn reserve_unassigned_member_ips(&mut self) -> Result<(), Error> {
        let ctx = self.tick.ctx;
        let snapshot = self.tick.snapshot;
        let at_risk = snapshot.member_machines().filter(|machine| {
            matches!(
                machine.status,
                NodeStatus::Deployed | NodeStatus::FailedTesting
            ) && !machine.locked
                && !unassigned_ips_to_reserve(machine).is_empty()
        });
        self.state.address_conflicts.clear();
        for machine in at_risk {
            if let Some(now) = reload_if_owned(ctx, &snapshot.name, machine).await?
                && let Err(error) = reserve_unassigned_ips(ctx, &now, self.tick.report).await
            {
                if error.kind() == ErrorKind::StateConflict {
                    self.state.address_conflicts.insert(now.system_id.clone());
                }
                self.warn(Problem::from_error(&error));
            }
        }
        Ok(())
    }

    /// Marks machines broken that failed their tests before deployment, so that no pool allocates them again.
    pub(crate) async fn mark_test_failures_broken(&mut self) -> Result<(), Error> {
        let ctx = self.tick.ctx;
        let snapshot = self.tick.snapshot;
        let members = snapshot
            .member_machines()
            .chain(snapshot.unassigned.values());
        for machine in members.filter(|machine| has_failed_predeploy_tests(machine)) {
            let now = reload_if_owned(ctx, &snapshot.name, machine).await?;
            let Some(now) = now.filter(has_failed_predeploy_tests) else {
                continue;
            };

            let reason = describe_test_failure(ctx, &now).await?;
            // Only the owner can remove annotations. The record of the tests lets an interrupted run resume.
            let keeps_owner = now.maas_version.has(Feature::BrokenMachineKeepsOwner);
            if !keeps_owner {
                remove_annotations(ctx, &now, &[TESTED]).await?;
            }
            Guard::new(ctx).mark_broken(&now, &reason).await?;
            self.state.releases.mark_released(&now.system_id);
            if keeps_owner {
                remove_annotations(ctx, &now, &[]).await?;
            }

            let name = &*now.hostname;
            let message = format!("{name} failed its hardware tests and was marked Broken");
            let fix = Suggestion::maas("machine", format!("mark-fixed {}", now.system_id));
            let error = Error::refused(TESTS_FAILED, message)
                .with_evidence("cause", reason)
                .with_hint(message![
                    "fix the machine, then make it available with `",
                    fix,
                    "`"
                ]);
            self.tick
                .report
                .warn(Problem::from_error(&error).with_arg(arg::MACHINE, name));
        }

        Ok(())
    }

    /// Executes the engine's actions. Returns whether any of them was more than bookkeeping.
    pub(crate) async fn execute_actions(&mut self, actions: &[Action]) -> Result<bool, Error> {
        let snapshot = self.tick.snapshot;
        let report = self.tick.report;
        let mut acted = false;
        for action in actions {
            if continues_drain(snapshot, action) {
                continue;
            }

            let target = snapshot.machine_for_action(action);
            if !Box::pin(self.confirm_target(action, target)).await? {
                // The next tick plans again with current data.
                log_withheld(action, "the cached state of the machines is outdated");
                acted = true;
                continue;
            }

            let own = self.state.lease.controller_id(report);
            if let Some(holder) = find_awaited_lease_holder(snapshot, action, actions, own) {
                log_withheld(action, "another process holds the lease");
                self.report_lease_wait(target, &holder);
                acted = true;
                continue;
            }

            if let Verb::Release { system_id, .. } = &action.verb {
                let purpose = &self.tick.desired.purpose;
                let now = report.now_ms();
                // After its first release request, a replaced machine is retried by the repair.
                let is_replaced = target.is_some_and(|machine| machine.broken_reason.is_some());
                let is_due =
                    is_replaced || self.state.releases.is_attempt_due(system_id, purpose, now);
                if !is_due {
                    log_withheld(action, "the next attempt is not due yet");
                    continue;
                }

                if let Some(machine) = target.filter(|machine| self.needs_lease_for_hook(machine)) {
                    log_withheld(action, "`before_release` needs the lease first");
                    let result =
                        acquire_drain_lease(self.tick, &mut self.state.lease, machine).await;
                    ignore_error_kinds(&[ErrorKind::StateConflict], result)?;
                    self.state.memory.undo_release_retry(system_id);
                    acted = true;
                    continue;
                }

                if !self.run_before_release_hook(system_id).await {
                    log_withheld(action, "`before_release` has not succeeded yet");
                    self.state.memory.undo_release_retry(system_id);
                    acted = true;
                    continue;
                }
            }

            if let Some(message) = describe_action(self.tick, &self.state.holds, action) {
                match action.verb {
                    Verb::Allocate { .. } | Verb::Release { .. } => {
                        report.announce_minor_step(message).await;
                    }
                    _ => report.announce_step(message).await,
                }
                self.state.drift.mark_action_executed();
                acted = true;
            }

            // These actions report themselves, because their own checks can still cancel them.
            acted |= matches!(action.verb, Verb::Deploy { .. } | Verb::PowerOn { .. });
            self.execute_action(action).await?;
        }

        Ok(acted)
    }

    fn report_lease_wait(&mut self, machine: Option<&Member>, holder: &ControllerId) {
        let Some(machine) = machine else { return };
        let message = format!(
            "{}: waiting for process {}; if it has stopped, its lease expires within {}",
            self.tick.snapshot.label(machine),
            holder.instance,
            duration_text(u32::try_from(LEASE_MS / 1000).unwrap_or(u32::MAX))
        );
        if self.state.reported.insert_if_new(message.clone()) {
            self.tick.report.report_step(message);
        }
    }

    /// Returns whether the data behind an action is current, although some of it may have come from the cache.
    async fn confirm_target(
        &mut self,
        action: &Action,
        target: Option<&Member>,
    ) -> Result<bool, Error> {
        let cache = &mut self.state.observer.cache;
        match target {
            _ if matches!(action.verb, Verb::Drain { .. }) && !cache.confirm_availability() => {
                Ok(false)
            }
            Some(machine) => cache.confirm(self.tick.ctx, &machine.system_id).await,
            None => Ok(true),
        }
    }

    /// Whether the `before_release` hook must wait until a snapshot shows this controller's lease on the machine.
    fn needs_lease_for_hook(&mut self, machine: &Member) -> bool {
        let own = self.state.lease.controller_id(self.tick.report).to_string();
        let is_leased = machine.leaving.is_set() && machine.controller.as_ref() == Some(&own);
        self.tick.ctx.hooks.is_registered(Hook::BeforeRelease)
            && machine.may_be_in_use()
            && !is_leased
    }

    /// Starts the `before_release` hook if necessary, and returns whether the machine may be released.
    pub(crate) async fn run_before_release_hook(&mut self, system_id: &str) -> bool {
        let snapshot = self.tick.snapshot;
        if !snapshot
            .machine(system_id)
            .is_some_and(Member::may_be_in_use)
        {
            return true;
        }
        let hooks = &mut self.state.hooks;
        run_hook_if_due(self.tick, hooks, Hook::BeforeRelease, system_id).await
    }

    /// Executes one action. An error that another machine or a later tick may resolve becomes a warning.
    pub(crate) async fn execute_action(&mut self, action: &Action) -> Result<(), Error> {
        // Without boxing, the future would contain every action's future and overflow the stack in unoptimised builds.
        let result = Box::pin(self.dispatch_action(action)).await;
        if let Err(error) = &result
            && let Some(machine) = self.tick.snapshot.machine_for_action(action)
            && Box::pin(is_lost_race(self.tick.ctx, machine, error)).await
        {
            let label = machine_label(&machine.hostname, action.pool().unwrap_or_default());
            self.tick.report.report_minor_step(format!(
                "{label}: skipped: another process has changed the machine"
            ));
            return Ok(());
        }

        match result {
            Err(error) if error.kind() == ErrorKind::NoMatchingMachine => {
                let machine = self.tick.snapshot.machine_for_action(action);
                machine.map_or(Ok(()), |machine| {
                    self.state.candidates.record_refused_allocation(machine)
                })
            }
            Err(error) if is_worth_retrying(&error) || is_deploy_rejected(&action.verb, &error) => {
                if let Verb::Release { system_id, .. } = &action.verb
                    && let Some(machine) = self.tick.snapshot.machine(system_id)
                {
                    let releases = &mut self.state.releases;
                    let now = self.tick.report.now_ms();
                    releases.record_attempt(machine, Some(&error), now);
                    let mut problem = Problem::from_error(&error);
                    let name = &machine.hostname;
                    let cause = &problem.message;
                    problem.message = format!("cannot release {name} yet: {cause}");
                    self.warn(problem.with_arg(arg::MACHINE, &**name));
                    return Ok(());
                }

                if let Verb::Deploy { system_id, .. } = &action.verb {
                    self.state.candidates.record_deploy_error(system_id, &error);
                }
                self.warn(Problem::from_error(&error));
                Ok(())
            }
            result => result,
        }
    }

    async fn dispatch_action(&mut self, action: &Action) -> Result<(), Error> {
        let snapshot = self.tick.snapshot;
        let tick = self.tick;
        let templates = &self.tick.desired.templates;
        let template = action.pool().and_then(|pool| templates.get(pool));
        let lease = &mut self.state.lease;
        let hooks = &mut self.state.hooks;

        match (&action.verb, snapshot.machine_for_action(action)) {
            (Verb::Allocate { .. }, Some(machine)) => {
                Box::pin(self.allocate(action, machine, template)).await
            }
            (Verb::Deploy { .. }, Some(machine)) => match template {
                Some(template) => Box::pin(self.deploy(machine, template)).await,
                None => Ok(()),
            },
            (
                Verb::Record {
                    field, node, value, ..
                },
                _,
            ) => self.save_timestamp(field, node.as_deref(), *value).await,
            (Verb::Drain { .. }, Some(machine)) => {
                if acquire_drain_lease(tick, lease, machine).await? {
                    self.started_drains.insert(machine.system_id.clone());
                }
                Ok(())
            }
            (Verb::CancelDrain { .. }, Some(machine)) => {
                cancel_drain(tick, lease, hooks, machine).await
            }
            (Verb::Release { erase, .. }, Some(machine)) => {
                let departure = Departure {
                    erase: template.map(|_| *erase),
                    must_return: self.state.holds.will_be_redeployed(machine),
                };
                if machine.removed.is_set() {
                    self.state
                        .repairs
                        .progress
                        .replaced
                        .insert(machine.hostname.clone());
                }
                Box::pin(release_machine(
                    tick,
                    lease,
                    &mut self.state.releases,
                    machine,
                    departure,
                ))
                .await
            }
            (Verb::PowerOn { .. }, Some(machine)) => Box::pin(self.power_on(machine)).await,
            (Verb::DeleteNodeObject { node }, _) => match &snapshot.workers {
                Some(workers) => delete_node(workers, node).await,
                None => Ok(()),
            },
            // The other actions do not apply to workers, and a machine that is gone needs no action.
            _ => Ok(()),
        }
    }

    /// Powers on a member that MAAS shows as off, unless its BMC reports otherwise.
    async fn power_on(&mut self, machine: &Member) -> Result<(), Error> {
        let ctx = self.tick.ctx;
        let Some(now) = reload_if_owned(ctx, &self.tick.snapshot.name, machine).await? else {
            return Ok(());
        };
        let handle = ctx.maas.machine(&now.system_id);
        if handle.query_power_state().await? != PowerState::Off {
            return Ok(());
        }
        reserve_unassigned_ips(ctx, &now, self.tick.report).await?;
        let step = format!("{}: powering on", self.tick.snapshot.label(&now));
        self.tick.report.announce_step(step).await;
        self.state.drift.mark_action_executed();
        self.state.powered_on_ms = Some(ctx.now_ms());
        self.state
            .repairs
            .progress
            .started
            .insert(now.hostname.clone());
        Guard::new(ctx).power_on_if_off(&now).await.map(drop)
    }

    async fn save_timestamp(
        &mut self,
        field: &RecordField,
        node: Option<&str>,
        at_ms: Millis,
    ) -> Result<(), Error> {
        let ctx = self.tick.ctx;
        let snapshot = self.tick.snapshot;
        match field {
            RecordField::JoinedMs => {
                if let Some(machine) = node.and_then(|node| snapshot.machine_for_node(node)) {
                    let mut updates = transitions::join(machine, at_ms);
                    if self.tick.desired.kubernetes.is_some() {
                        updates.extend(transitions::become_worker());
                    }
                    annotate_if_owned(ctx, &snapshot.name, machine, updates).await?;
                }
            }
            RecordField::ProvisionedMs => {
                self.state.memory.set_provisioned_time(at_ms);
                for machine in snapshot.member_machines() {
                    let updates = transitions::complete_pools(at_ms);
                    annotate_if_owned(ctx, &snapshot.name, machine, updates).await?;
                }
            }
            RecordField::UpdateStartedMs => self.state.memory.set_update_start_time(at_ms),
            _ => {}
        }
        Ok(())
    }

    /// Allocates a free machine and annotates it as a member. The allocation acts as the lock between controllers.
    async fn allocate(
        &mut self,
        action: &Action,
        machine: &Member,
        template: Option<&Template>,
    ) -> Result<(), Error> {
        let ctx = self.tick.ctx;
        let report = self.tick.report;
        let cluster = action.cluster();
        let pool = action.pool();
        let cluster = cluster.unwrap_or_default();
        let pool = pool.unwrap_or_default();
        let system_id = &machine.system_id;

        if self
            .state
            .repairs
            .observer
            .retirements
            .track_if_due_to_be_marked_broken(ctx, system_id)
            .await?
        {
            return Ok(());
        }

        let approved = ctx.limits.agreement.as_ref();
        let allocation = transitions::Allocation {
            node_path: transitions::node_path(cluster, pool, system_id),
            at_ms: report.now_ms(),
            holder: self.state.lease.holder(report),
            saved_plan_id: approved.map(|approved| approved.id.clone()),
            erase: template.map_or(Erase::None, |template| template.erase),
            complete_ms: self.state.memory.provisioned_time_ms(),
        };

        let restored = Box::pin(self.read_annotations_to_restore(machine, pool)).await?;

        // MAAS can delete disks only while the machine is Ready. The controller that then allocates it also deploys it.
        let settings = &self.tick.desired.protection;
        let hidden = Box::pin(hide_before_allocation(ctx, machine, pool, settings)).await?;

        let agent_name = agent_name(cluster);
        let options = AllocateOptions::new()
            .system_id([system_id.clone()])
            .agent_name(&*agent_name);
        self.state.allocations.add(self.tick, machine, pool);
        let allocated = Guard::new(ctx).allocate(&options).await;
        if let Err(error) = allocated
            && !did_allocation_succeed(ctx, system_id, agent_name.clone(), &error).await?
        {
            self.state.allocations.remove(system_id, report);
            return Err(match &hidden {
                Some(disks) => {
                    restore_after_failed_allocation(ctx, disks, &agent_name, error).await
                }
                None => error,
            });
        }

        let disks = hidden.as_ref().map(|hidden| &hidden.selection.list);
        let mut updates: Vec<_> = restored.to_updates().collect();
        updates.extend(transitions::allocate(machine, allocation, disks));
        ctx.annotate_machine(system_id, updates).await?;
        self.state.releases.user_annotations.remove(system_id);
        Ok(())
    }

    /// Returns the user's annotations that MAAS has cleared, if the machine returns to its pool.
    async fn read_annotations_to_restore(
        &mut self,
        machine: &Member,
        pool: &str,
    ) -> Result<UserAnnotations, Error> {
        if !machine.has_pool_tag(&pool_tag(&self.tick.snapshot.name, pool)) {
            return Ok(UserAnnotations::default());
        }

        let stored = UserAnnotations::read(self.tick.ctx, &machine.system_id).await?;
        let remembered = self.state.releases.user_annotations.get(&machine.system_id);
        Ok(stored.or(remembered.cloned().unwrap_or_default()))
    }

    /// Deploys an allocated machine. Writes its revision only afterwards, because another controller may deploy it
    /// first.
    async fn deploy(&mut self, machine: &Member, template: &Template) -> Result<(), Error> {
        let ctx = self.tick.ctx;
        let snapshot = self.tick.snapshot;
        // If the machine is no longer Allocated, another controller has started its deployment.
        let is_allocated = |now: &Member| now.status == NodeStatus::Allocated;
        let now = reload_if_owned(ctx, &snapshot.name, machine).await?;
        let Some(now) = now.filter(is_allocated) else {
            return Ok(());
        };
        if !ensure_tests_passed(self.tick, &now, template).await? {
            return Ok(());
        }

        let step = format!("{}: deploying", snapshot.label(&now));
        self.tick.report.announce_step(step).await;
        // The event consumer may block, so check ownership again.
        let now = reload_if_owned(ctx, &snapshot.name, machine).await?;
        let Some(now) = now.filter(is_allocated) else {
            return Ok(());
        };

        let settings = &self.tick.desired.protection;
        prepare_deployment(ctx, &now, &template.name, settings).await?;

        let node = now.node_path.as_ref();
        let record = DeployComment {
            node: node.cloned().unwrap_or_default(),
            revision: template.revision.clone(),
        };
        // If the machine has just been released, MAAS allocates it again. The agent name lets these pools find it.
        let options = template
            .read_deploy_options(&ctx.maas)?
            .agent_name(agent_name(&snapshot.name))
            .comment(record.to_comment());
        Guard::new(ctx).deploy(&now, &options).await?;
        self.state
            .repairs
            .progress
            .started
            .insert(now.hostname.clone());

        let updates = transitions::start_deployment(record.revision, ctx.now_ms());
        ctx.annotate_machine(&machine.system_id, updates).await
    }
}

/// Whether an allocation with an unknown outcome succeeded. Another user or controller may have been faster.
async fn did_allocation_succeed(
    ctx: &Context,
    system_id: &str,
    agent_name: String,
    error: &Error,
) -> Result<bool, Error> {
    if error.kind() != ErrorKind::OutcomeUnknown {
        return Ok(false);
    }
    let filter = MachineFilter::new()
        .system_id([system_id.to_owned()])
        .agent_name([agent_name]);
    let found = list_members(ctx, &filter).await?;
    let is_marked = |machine: &Member| machine.node_path.is_some();
    let caller = ctx.identity.resolve_caller(&found).await?;
    Ok(found
        .iter()
        .any(|machine| caller.owns(machine) && !is_marked(machine)))
}

/// Returns the progress line for an action, unless the action reports itself or is bookkeeping.
fn describe_action(tick: Tick<'_>, holds: &Holds, action: &Action) -> Option<String> {
    let snapshot = tick.snapshot;
    let pool = action.pool().unwrap_or_default();
    if let Verb::DeleteNodeObject { node } = &action.verb {
        let name = snapshot.workers.as_ref()?.kubernetes_node_name(node)?;
        let label = machine_label(name, pool);
        return Some(format!("{label}: deleting the Kubernetes node"));
    }
    let machine = snapshot.machine_for_action(action)?;
    let state = match (&action.verb, holds.will_be_redeployed(machine)) {
        (Verb::Allocate { .. }, _) => "allocating",
        (Verb::Drain { .. }, true) => "selected for redeployment",
        (Verb::Drain { .. }, false) => "selected for release",
        (Verb::CancelDrain { .. }, true) => "redeployment cancelled",
        (Verb::CancelDrain { .. }, false) => "release cancelled",
        (Verb::Release { .. }, true) => "starting redeployment",
        (Verb::Release { .. }, false) => "releasing",
        _ => return None,
    };
    let label = machine_label(&machine.hostname, pool);
    Some(format!("{label}: {state}"))
}
