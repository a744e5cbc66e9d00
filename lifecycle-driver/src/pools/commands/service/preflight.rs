//! Selection of the machines to service, and the checks that run before the first machine is changed.

use std::collections::BTreeSet;

use lifecycle_core::repair::{Blocker, Membership};
use lifecycle_core::spec::fingerprint;
use lifecycle_core::{arg, duration_text};
use maas_client::rights::Right;
use maas_client::{NodeStatus, Script};
use sdk_transport::{Error, Suggestion, message};

use super::failures::restart_blocked_error;
use super::options::{ServiceOptions, ServicePreview};
use super::skip_reasons::{describe_unavailable_machines, find_skip_reason};
use super::test_scripts::{has_passed_tests_recently, script_timeout_s, test_script_blockers};
use crate::gate::{Cause, Effect, Harm, Proposal, Risk};
use crate::plan::operation_plan::OperationPlan;
use crate::plan::{format_count, join_names_truncated};
use crate::pools::commands::preview::drain_warnings::{
    drain_permission_warnings, find_blocking_budgets, unmanaged_pods_warning,
};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{LEFT_ALONE, REPLACED};
use crate::pools::context::hooks::Hook;
use crate::pools::execute::repair::state::Repairs;
use crate::pools::execute::shutdown::{hard_power_off_error, hard_power_off_warning};
use crate::pools::observe::hardware_tests::list_test_scripts;
use crate::pools::observe::machine_names::find_requested_member;
use crate::pools::observe::nodes::{AfterDrain, find_missing_permissions};
use crate::pools::observe::pause::{check_may_start, pause_warning};
use crate::pools::observe::power::needs_hard_power_off;
use crate::pools::observe::read_snapshot_with_nodes;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::harms::undrained_workers_harm;
use crate::pools::plan::repairs::RepairPlan;
use crate::pools::plan::saved_plan::effect_on_members;
use crate::pools::plan::windows::{AwaitedWindow, schedule_of_rounds};
use crate::pools::store::member::Member;
use crate::pools::store::protection::obstacles::list_vm_hosts;
use crate::pools::store::service_annotation::{
    JobSpec, Phase, mask_parameters, parameters_in_plans, secret_parameters,
};
use crate::{Problem, Purpose as PlanPurpose};

const MAX_LISTED_NAMES: usize = 5;
/// Estimated maximum time for a machine to drain, restart and become ready.
const RESTART_ESTIMATE_S: u32 = 1800;
pub(crate) struct ServicePlan {
    /// The job as annotations record it, with secrets masked.
    pub(crate) job: JobSpec,
    pub(crate) preview: ServicePreview,
    pub(crate) pending: Vec<PendingJob>,
    /// System IDs of machines that are being released but still have an earlier run's remediation hold.
    pub(crate) stranded: Vec<String>,
}

pub(crate) struct PendingJob {
    pub(crate) system_id: String,
    pub(crate) hostname: String,
    /// The hostname and the pool, for progress lines.
    pub(crate) label: String,
    /// Whether an earlier identical call has left the machine out of service.
    pub(crate) is_resumed: bool,
}

pub(crate) async fn plan_restarts_or_tests(
    ctx: &Context,
    desired: &DesiredState,
    options: &ServiceOptions,
) -> Result<(ServicePlan, Proposal), Error> {
    let snapshot = &read_snapshot_with_nodes(ctx, desired)
        .await?
        .or_other_users_pools();
    snapshot.member_hostnames_or_error()?;
    for hostname in options.machines.iter().flatten() {
        find_requested_member(snapshot, hostname)?;
    }
    check_may_start(snapshot)?;
    let (job, scripts) = &read_job(ctx, options).await?;

    let planner = ServicePlanner {
        ctx,
        desired,
        options,
        snapshot,
        job,
        scripts,
    };
    let mut preview = ServicePreview {
        name: desired.spec.id.clone(),
        machines: Vec::new(),
        done: Vec::new(),
        blockers: planner.check_options(),
        warnings: snapshot.false_member_warnings(),
        most_s: 0,
        agreement: None,
    };
    preview.warnings.extend(pause_warning(snapshot));

    let pending = planner.select_machines(&mut preview).await?;
    preview.machines = pending.iter().map(|job| job.hostname.clone()).collect();
    preview
        .blockers
        .extend(planner.check_rights(&pending).await?);
    planner.check_drains(&mut preview).await?;
    planner.schedule(&pending, &mut preview);

    // The selection has already skipped the machines that are locked or in maintenance.
    let mut proposal = Proposal::new(planner.to_effect(&pending));
    proposal.blockers.clone_from(&preview.blockers);
    proposal.add_harms(planner.find_harms(&pending), &ctx.limits);
    preview.blockers = proposal.review(&ctx.limits).blockers;
    preview.warnings.extend(proposal.accepted_harms());
    preview.agreement = preview.feasible().then(|| proposal.effect.to_saved_plan());

    let stranded = snapshot
        .cluster
        .workers
        .iter()
        .filter(|worker| worker.is_stranded);
    let plan = ServicePlan {
        job: job.clone(),
        preview,
        pending,
        stranded: stranded.map(|worker| worker.system_id.clone()).collect(),
    };
    Ok((plan, proposal))
}

/// Returns the job with its secrets masked, and the scripts that it runs.
pub(crate) async fn read_job(
    ctx: &Context,
    options: &ServiceOptions,
) -> Result<(JobSpec, Vec<Script>), Error> {
    let scripts = list_test_scripts(ctx, &options.tests).await?;
    secret_parameters(&options.parameters, &scripts).for_each(|secret| ctx.maas.mask(secret));
    let mut job = JobSpec::new(
        &options.tests,
        mask_parameters(&options.parameters, &scripts),
    );
    let named = options.machines.as_ref().filter(|names| !names.is_empty());
    job.selection = named.map(fingerprint);
    Ok((job, scripts))
}

struct ServicePlanner<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    options: &'a ServiceOptions,
    snapshot: &'a Snapshot,
    job: &'a JobSpec,
    scripts: &'a [Script],
}

impl ServicePlanner<'_> {
    async fn check_rights(&self, pending: &[PendingJob]) -> Result<Option<Problem>, Error> {
        if self.job.tests.is_empty() {
            return Ok(None);
        }

        let members = pending
            .iter()
            .filter_map(|job| self.snapshot.machine(&job.system_id));
        let machines: Vec<_> = members.map(Member::as_machine).collect();
        let denial = self
            .ctx
            .find_denial(Right::EditMachines, "running hardware tests", &machines)
            .await?;
        Ok(denial.as_ref().map(Problem::from_error))
    }

    fn check_options(&self) -> Vec<Problem> {
        let Self {
            desired,
            options,
            snapshot,
            job,
            scripts,
            ..
        } = *self;

        let mut blockers = unknown_pool_blockers(desired, options);
        blockers.extend(snapshot.other_owner_error());
        blockers.extend(test_script_blockers(&job.tests, scripts));
        if job.tests.is_empty() && options.older_than_s.is_some() {
            let message = "cannot select machines by the age of their test results, because no tests are specified";
            blockers.push(restart_blocked_error(
                message.to_owned(),
                "specify a test script, or omit the age limit",
            ));
        }

        let cluster = &snapshot.cluster;
        if !job.tests.is_empty()
            && let Some(reason) = &cluster.tests_unsupported_reason
        {
            blockers.push(restart_blocked_error(
                reason.clone(),
                "restart the machines without tests",
            ));
        }
        blockers
    }

    /// Returns the machines to service, in order.
    async fn select_machines(
        &self,
        preview: &mut ServicePreview,
    ) -> Result<Vec<PendingJob>, Error> {
        let Self {
            ctx,
            desired,
            options,
            snapshot,
            job,
            scripts,
        } = *self;
        let ServicePreview {
            done,
            warnings,
            blockers,
            ..
        } = preview;
        let hosts = list_vm_hosts(ctx).await?;
        warnings.extend(options.empty_selection_warning());
        warnings.extend(hosts.skipped_check);
        warnings.extend(snapshot.cluster.unknown_workers_warning());
        let hosts = hosts.system_ids;

        let mut members: Vec<_> = snapshot.members().collect();
        let pool_index = |pool: &Option<String>| {
            let mut pools = desired.spec.pools();
            pools.position(|spec| Some(&spec.id) == pool.as_ref())
        };
        // Interrupted machines go first, because they are already out of service.
        members.sort_by_key(|(machine, owner)| {
            let is_started = machine
                .job
                .as_ref()
                .is_some_and(|record| record.job.is_same_as(job) && record.phase != Phase::Done);
            let pool = pool_index(&owner.pool);
            (!is_started, pool, machine.hostname.clone())
        });

        let mut pending = Vec::new();
        let mut power_cuts = Vec::new();
        for (machine, owner) in members {
            if !options.selects(machine, owner) {
                if options.names(machine) {
                    let reason = format!(
                        "its pool \"{}\" is not selected",
                        owner.pool.as_deref().unwrap_or_default()
                    );
                    blockers.push(unavailable_machine_problem(machine, &reason));
                }
                continue;
            }
            if let Some(reason) = find_skip_reason(snapshot, machine, job) {
                if options.names(machine) {
                    blockers.push(unavailable_machine_problem(machine, &reason));
                } else {
                    warnings.push(skipped_machine_warning(machine, &reason));
                }
                continue;
            }

            let record = machine.job.as_ref();
            let own = record.filter(|record| record.belongs_to(job));
            let phase = own.as_ref().map(|record| record.phase);
            if phase == Some(Phase::Done) {
                done.push(machine.hostname.clone());
                continue;
            }
            if own.is_none()
                && has_passed_tests_recently(ctx, machine, job, scripts, options).await?
            {
                continue;
            }

            if let Some(reason) = unsafe_to_restart_reason(machine, job, own.is_some(), &hosts) {
                let problem = unsafe_to_restart_problem(machine, &reason);
                // Another machine must not keep an interrupted one out of service.
                if own.is_none()
                    && pending
                        .iter()
                        .any(|earlier: &PendingJob| earlier.is_resumed)
                {
                    warnings.push(problem.into_warning());
                    continue;
                }
                blockers.push(problem);
            }

            let is_working = phase == Some(Phase::Working);
            if needs_hard_power_off(machine)
                && !is_working
                && !ctx.hooks.is_registered(Hook::ShutDown)
            {
                power_cuts.push(machine.hostname.clone());
            }

            pending.push(PendingJob {
                system_id: machine.system_id.clone(),
                hostname: machine.hostname.clone(),
                label: snapshot.label(machine),
                is_resumed: own.is_some(),
            });
        }

        if !pending.is_empty() {
            warnings.extend(members_in_transit_warnings(snapshot));
        }

        if !power_cuts.is_empty() {
            let names = join_names_truncated(&power_cuts, MAX_LISTED_NAMES);
            if options.allow_power_cut {
                warnings.push(hard_power_off_warning(&names).arg("machines", power_cuts));
            } else {
                let blocker = Problem::from_error(&hard_power_off_error(&names));
                blockers.push(blocker.arg("machines", power_cuts));
            }
        }
        Ok(pending)
    }

    async fn check_drains(&self, preview: &mut ServicePreview) -> Result<(), Error> {
        let desired = self.desired;
        let snapshot = self.snapshot;
        let cluster = &self.snapshot.cluster;
        let ServicePreview {
            machines: leaving,
            warnings,
            blockers,
            ..
        } = preview;

        if let Some(reason) = &cluster.busy_reason {
            let message = format!("the first machine must wait: {reason}");
            warnings.push(skip_or_delay_warning(message));
        }

        for budget in find_blocking_budgets(snapshot, leaving).await? {
            warnings.push(skip_or_delay_warning(format!(
                "disruption budget {budget} allows no evictions now, so draining its pods will wait"
            )));
        }
        warnings.extend(unmanaged_pods_warning(snapshot, leaving).await?);
        warnings.extend(drain_permission_warnings(snapshot, leaving).await?);

        if !leaving.is_empty()
            && let Some(api) = &desired.kubernetes
        {
            let error =
                find_missing_permissions(api, desired.document.as_ref(), AfterDrain::KeepNode)
                    .await?;
            blockers.extend(error.as_ref().map(Problem::from_error));
        }
        Ok(())
    }

    /// An interrupted machine is out of service already, so finishing it needs no consent.
    fn find_harms(&self, pending: &[PendingJob]) -> Vec<Harm> {
        let snapshot = self.snapshot;
        let fresh = pending.iter().filter(|job| !job.is_resumed);
        let members: Vec<_> = fresh
            .filter_map(|job| snapshot.member(&job.system_id))
            .collect();

        let machines = members.iter().map(|(machine, _)| *machine);
        let mut harms = Vec::from_iter(undrained_workers_harm(
            self.desired.into(),
            machines,
            "restarted",
        ));

        let pools: BTreeSet<&String> = members.iter().flat_map(|(_, owner)| &owner.pool).collect();
        harms.extend(pools.into_iter().filter_map(|pool| {
            let timeout_s = *snapshot.cluster.replacement_timeouts_s.get(pool)?;
            (timeout_s < RESTART_ESTIMATE_S).then(|| replacement_harm(pool, timeout_s))
        }));
        harms
    }

    /// Checks `max_parallel`, and estimates the time and the maintenance windows that the machines need.
    fn schedule(&self, pending: &[PendingJob], preview: &mut ServicePreview) {
        let Self {
            ctx,
            desired,
            options,
            snapshot,
            job,
            scripts,
        } = *self;
        let ServicePreview {
            warnings, blockers, ..
        } = preview;

        let decisions = preview_decisions(ctx, desired, snapshot, options, job, pending);
        let unavailable = describe_unavailable_machines(snapshot, &decisions);
        let resumed = pending.iter().filter(|job| job.is_resumed).count();
        // Resuming an interrupted machine needs no free slot.
        if resumed == 0 {
            blockers.extend(max_parallel_blocker(&decisions, &unavailable));
        }

        let slots = (options.parallelism() + resumed)
            .saturating_sub(unavailable.len())
            .max(1);
        let rounds = pending.len().div_ceil(slots);
        let tests_s: u32 = scripts.iter().map(script_timeout_s).sum();
        let drains = desired.spec.pools().map(|pool| pool.drain_deadline_s);
        let drain_s = if snapshot.workers.is_some() {
            drains.max().unwrap_or(0)
        } else {
            0
        };
        let job_s = RESTART_ESTIMATE_S
            .max(drain_s)
            .saturating_add(tests_s)
            .saturating_add(options.between_s);

        let calendar = ctx.calendar(desired.document.as_ref());
        if let Some(schedule) = calendar
            .and_then(|calendar| schedule_of_rounds(calendar, rounds, job_s, snapshot.at_ms))
        {
            let window = AwaitedWindow::new(calendar, schedule.waits_until_ms);
            warnings.extend(window.map(|window| {
                window
                    .to_warning()
                    .with_evidence("at the maximum time", schedule.summary)
            }));
        }

        let rounds = u32::try_from(rounds).unwrap_or(u32::MAX);
        preview.most_s = rounds.saturating_mul(job_s);
    }

    fn to_effect(&self, pending: &[PendingJob]) -> Effect {
        let Self {
            ctx,
            options,
            snapshot,
            ..
        } = *self;
        let is_planned =
            |machine: &Member| pending.iter().any(|job| job.system_id == machine.system_id);
        let masked = ServiceOptions {
            parameters: parameters_in_plans(&options.parameters, self.scripts),
            ..options.clone()
        };
        let digest = masked.digest();
        let agreement = OperationPlan::new(
            PlanPurpose::Service,
            &snapshot.name,
            ctx.endpoints(),
            digest,
        );
        effect_on_members(agreement, snapshot, Cause::Restart, is_planned)
    }
}

fn replacement_harm(pool: &str, timeout_s: u32) -> Harm {
    let (timeout, needed) = (duration_text(timeout_s), duration_text(RESTART_ESTIMATE_S));
    let message = format!("Palette may replace a worker of pool \"{pool}\" during its restart");
    let cause = format!(
        "the health check replaces a node that is NotReady for {timeout}, and a restart can take {needed}"
    );
    let hint = format!(
        "raise the timeouts in the pool's `health_check_override` to at least {needed}, which replaces the pool's nodes once"
    );
    let warning = Problem::warning(REPLACED, message).with_evidence("cause", cause);
    Harm::new(
        Risk::Replacement,
        warning.hint(hint).with_arg(arg::POOL, pool),
    )
}

fn unknown_pool_blockers(desired: &DesiredState, options: &ServiceOptions) -> Vec<Problem> {
    let known: Vec<&str> = desired.spec.pools().map(|pool| &*pool.id).collect();
    let requested = options.pools.iter().flatten();
    let unknown = requested.filter(|name| !known.contains(&name.as_str()));
    let problems = unknown.map(|name| {
        if desired.manager.is_some() && *name == "control-plane" {
            let message = "control plane machines cannot be restarted or tested, because etcd could lose quorum";
            return restart_blocked_error(message.to_owned(), "select a worker pool");
        }
        let message = format!("pool \"{name}\" not found in \"{}\"", desired.spec.id);
        restart_blocked_error(message, "").with_evidence("available", known.join(", "))
    });
    problems.collect()
}

/// Returns the reason why servicing could lose the machine, or leave it unable to return to service.
fn unsafe_to_restart_reason(
    machine: &Member,
    job: &JobSpec,
    resumes: bool,
    hosts: &BTreeSet<String>,
) -> Option<String> {
    let has_valid_status = machine.status == NodeStatus::Deployed
        || resumes && [NodeStatus::Testing, NodeStatus::FailedTesting].contains(&machine.status);
    Some(if !has_valid_status {
        format!("its status is {}", machine.status_name)
    } else if machine.runs_from_memory() {
        "it is deployed in memory, so a restart would destroy its system".to_owned()
    } else if hosts.contains(&machine.system_id) {
        "it is a VM host, and its virtual machines would stop".to_owned()
    } else if machine.osystem.is_empty() && !job.tests.is_empty() && !resumes {
        // A resumed step is cancelled instead, which returns the machine to service.

        "MAAS has no record of its OS, and would treat it as free after a failed test".to_owned()
    } else {
        return None;
    })
}

fn unsafe_to_restart_problem(machine: &Member, reason: &str) -> Problem {
    let message = format!("cannot restart or test {}: {reason}", machine.hostname);
    let hint = message![
        "skip the machine with ",
        Suggestion::call_on("driver", "begin_maintenance"),
        "; it then counts toward ",
        Suggestion::Option("max_parallel")
    ];
    let problem = restart_blocked_error(message, hint).with_arg(arg::REASON, reason);
    problem.with_arg(arg::MACHINE, &*machine.hostname)
}

/// Runs the state machine for the machine that the disruption rule treats most strictly. Runs no ready checks.
fn preview_decisions(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
    options: &ServiceOptions,
    job: &JobSpec,
    pending: &[PendingJob],
) -> RepairPlan {
    let is_cordoned = |job: &&PendingJob| snapshot.is_cordoned_by_user(&job.system_id);
    let strictest = pending.iter().min_by_key(is_cordoned);
    let mut repairs = Repairs::for_service(options.to_settings(job));
    repairs.request_service(strictest.iter().map(|job| job.system_id.clone()).collect());
    // A closed window must not hide a blocker that would remain when it opens.
    let mut ctx = ctx.clone();
    ctx.ignores_windows = true;
    RepairPlan::new(
        snapshot,
        repairs.observer.to_inputs(&ctx, desired, snapshot),
    )
}

fn max_parallel_blocker(decisions: &RepairPlan, unavailable: &[String]) -> Option<Problem> {
    let mut plans = decisions.machines.iter();
    let (needed, limit) = plans.find_map(|plan| match plan.decision.blocker {
        Some(Blocker::MaxParallel { unavailable, limit }) => Some((unavailable + 1, limit)),
        _ => None,
    })?;
    let unavailable = unavailable.join(", ");
    let message = format!(
        "cannot take a machine out of service: the limit of {} is reached",
        format_count(limit as usize, "unavailable machine")
    );
    let hint = message![
        "return these machines to service, or raise ",
        Suggestion::Option("max_parallel"),
        format!(" to {needed}")
    ];
    Some(restart_blocked_error(message, hint).with_evidence("unavailable", unavailable))
}

/// A machine that the user has named is never skipped silently.
fn unavailable_machine_problem(machine: &Member, reason: &str) -> Problem {
    let message = format!("cannot restart or test {}: {reason}", machine.hostname);
    let hint = if machine.locked {
        let unlock = Suggestion::maas("machine", format!("unlock {}", machine.hostname));
        message!["unlock it with `", unlock, "`, or omit this machine"]
    } else if machine.is_in_maintenance {
        let end = Suggestion::command(["pools", "maintenance", &machine.hostname, "--end"]);
        message!["end its maintenance with `", end, "`, or omit this machine"]
    } else {
        "remove the cause, or omit this machine".into()
    };
    restart_blocked_error(message, hint)
        .with_arg(arg::MACHINE, &*machine.hostname)
        .with_arg(arg::REASON, reason)
}

fn skipped_machine_warning(machine: &Member, reason: &str) -> Problem {
    let name = &*machine.hostname;
    let warning = skip_or_delay_warning(format!("skipping {name}: {reason}"));
    warning
        .with_arg(arg::MACHINE, name)
        .with_arg(arg::REASON, reason)
}

fn skip_or_delay_warning(message: String) -> Problem {
    Problem::warning(LEFT_ALONE, message)
}

/// Warns about the members that are joining or leaving any pool. They count as unavailable until `apply` has finished.
fn members_in_transit_warnings(snapshot: &Snapshot) -> impl Iterator<Item = Problem> {
    snapshot.member_machines().filter_map(|machine| {
        let state = match snapshot.pool_membership_state(machine) {
            Membership::InService => return None,
            Membership::Joining | Membership::FailedToJoin => "is joining its pool",
            _ => "is being removed from its pool",
        };
        let name = &*machine.hostname;
        let message =
            format!("{name} {state}, so the other machines must wait until that has finished");
        Some(skip_or_delay_warning(message).with_arg(arg::MACHINE, name))
    })
}
