//! The input of the repair state machine for one machine.

use lifecycle_core::repair::{self, Blocker, Fence, Label, Membership, Phase, Policy, Step, Tests};
use lifecycle_core::spec::{Repair, label_of};
use maas_client::{NodeStatus, PowerState, ScriptStatus};
use sdk_transport::Error;

use crate::Problem;
use crate::inventory::machine_from_maas;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::hooks::Hook;
use crate::pools::observe::hardware_tests::{
    describe_test_failure, is_test_passed_or_skipped, test_results,
};
use crate::pools::observe::nodes::ambiguity::find_ambiguity;
use crate::pools::observe::nodes::drain_deadline_ms;
use crate::pools::observe::nodes::fence::{list_remaining_workloads, observe_fence};
use crate::pools::observe::nodes::pods::{InitialPods, RestartDrain};
use crate::pools::observe::power::{has_power_control, query_bmc, supports_graceful_shutdown};
use crate::pools::observe::ready_checks::has_readiness_check;
use crate::pools::observe::snapshot::{Retiring, Snapshot};
use crate::pools::observe::unready::CheckOutcome;
use crate::pools::store::member::Member;
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::erasure::region_erases_disks;
use crate::pools::store::protection::obstacles::{AfterRelease, Obstacle, VmHosts, list_vm_hosts};
use crate::pools::store::repair_history::read_repair_history_from_release_event;

pub(crate) fn pool_policy(desired: &DesiredState, pool: &str, repair: Option<Repair>) -> Policy {
    let template = desired.templates.get(pool);
    Policy {
        repair,
        replace_after_s: template.and_then(|template| template.ready.replace_after_s),
        redeploys_first: template.is_some_and(|template| template.same_machine),
        max_parallel: desired.spec.pool(pool).map_or(1, |spec| spec.max_parallel),
        is_managed: desired.manager.is_some(),
        size: desired.spec.pool(pool).map_or(0, |spec| spec.size),
        service_step: None,
    }
}

/// Returns the reason why neither a repair nor a rolling restart can restart a member.
pub(crate) fn machine_skip_reason(snapshot: &Snapshot, machine: &Member) -> Option<String> {
    let worker = snapshot.cluster.find_worker(&machine.system_id);
    if let Some(reason) = worker.and_then(|worker| worker.skip_reason.as_ref()) {
        Some(reason.clone())
    } else if let Some(ambiguity) = find_ambiguity(snapshot, &machine.system_id) {
        Some(ambiguity.reason())
    } else if !has_power_control(machine) {
        Some("MAAS has no power control for this machine".to_owned())
    } else {
        None
    }
}

/// Observes the members of pools. Region-wide facts are read only if a machine needs a repair.
pub(crate) struct MemberObserver<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    snapshot: &'a Snapshot,
    vm_hosts: Option<VmHosts>,
}

impl<'a> MemberObserver<'a> {
    pub(crate) const fn new(
        ctx: &'a Context,
        desired: &'a DesiredState,
        snapshot: &'a Snapshot,
    ) -> Self {
        Self {
            ctx,
            desired,
            snapshot,
            vm_hosts: None,
        }
    }

    /// Returns the warning about a read that was denied.
    pub(crate) fn into_skipped_check(self) -> Option<Problem> {
        self.vm_hosts?.skipped_check
    }

    /// Reads the facts that matter only if a member needs a step. `initial_pods` are those of this controller's drain.
    pub(crate) async fn add_details(
        &mut self,
        observed: &mut repair::Machine,
        policy: &Policy,
        mut initial_pods: Option<InitialPods>,
    ) -> Result<(), Error> {
        let Self {
            ctx,
            desired,
            snapshot,
            ..
        } = *self;
        let Some((machine, owner)) = snapshot.member(&observed.system_id) else {
            return Ok(());
        };

        let id = &machine.system_id;
        let is_labelled = matches!(observed.label, Label::Restart | Label::Replace);
        let is_unhealthy =
            observed.health_failure.is_some() && observed.membership != Membership::Joining;
        let is_due_for_repair = is_unhealthy && policy.repair.is_some();
        let is_in_service_step = observed.incident.service_attempt().is_some();

        let may_have_lost_history =
            !policy.is_managed && !is_in_service_step && !machine.has_repair_record;
        if is_due_for_repair && may_have_lost_history {
            observed.incident = read_repair_history_from_release_event(ctx, machine).await?;
        }

        let attempt = observed.incident.attempt.as_ref();
        let is_own_kind = is_in_service_step == policy.service_step.is_some();
        let step = match attempt {
            Some(attempt) if is_own_kind => Some((attempt.step, attempt.phase.clone())),
            _ => None,
        };
        let is_requested = observed.requested_ms.is_some() || is_labelled;
        let has_work = is_due_for_repair || is_requested || step.is_some();
        if !has_work {
            return Ok(());
        }

        // A rolling restart checks once, before it starts, and releases nothing.
        if policy.service_step.is_none() {
            if self.vm_hosts.is_none() {
                self.vm_hosts = Some(list_vm_hosts(ctx).await?);
            }
            if self
                .vm_hosts
                .as_ref()
                .is_some_and(|hosts| hosts.system_ids.contains(id))
            {
                observed.protection.get_or_insert(Blocker::VmHost);
            }

            let pool = owner.pool.as_deref().unwrap_or_default();
            let blocker = self
                .release_blocker(machine, pool, AfterRelease::Redeploy)
                .await?;
            observed.replace_blocker = observed.replace_blocker.take().or(blocker);
            if observed.tests == Tests::Failed {
                observed.health_failure = Some(describe_test_failure(ctx, machine).await?);
            }
        }

        let Some((step, phase)) = step else {
            return Ok(());
        };

        if phase == Phase::Fencing
            && let Some(workers) = &snapshot.workers
        {
            observed.fenced_workloads = list_remaining_workloads(workers, id).await?;
            observed.is_confirmed_off = observed.fence == Fence::Absent
                && query_bmc(ctx, id).await == Some(PowerState::Off);
        }

        if step == Step::Test {
            let mut sets = test_results(ctx, id).await?;
            // MAAS records no end for the scripts that it aborts.
            sets.retain(|set| set.ended.is_some() || set.status == ScriptStatus::Aborted);
            let ended = sets.iter().filter_map(|set| set.ended).max();
            let latest = sets.iter().max_by_key(|set| set.id);
            observed.tests_ended_ms = ended.map(jiff::Timestamp::as_millisecond);
            observed.has_failed_latest_tests = observed.tests == Tests::Failed
                || latest.is_some_and(|set| !is_test_passed_or_skipped(set.status));
        }

        let precedes_power_off = matches!(
            phase,
            Phase::Draining | Phase::PoweringOff | Phase::StartingTests
        );
        let can_drain = observed.is_node_ready && !observed.is_schedulable;
        if precedes_power_off && can_drain {
            let drain = RestartDrain::read(snapshot, desired, id, &mut initial_pods).await?;
            observed.has_pods_to_evict = drain.is_some_and(|drain| drain.has_pods_to_evict());
        }

        Ok(())
    }

    pub(crate) async fn observe_replaced_machine(
        &self,
        retiring: &Retiring,
    ) -> Result<repair::Machine, Error> {
        let machine = &retiring.machine;
        let in_maintenance = machine.is_in_maintenance;
        Ok(repair::Machine {
            system_id: machine.system_id.clone(),
            membership: Membership::Retiring(retiring.stage),
            power: machine_from_maas(machine).power,
            protection: machine
                .locked
                .then_some(Blocker::Locked)
                .or(in_maintenance.then_some(Blocker::InMaintenance)),
            restart_blocker: (!has_power_control(machine)).then_some(Blocker::NoPowerControl),
            replace_blocker: self
                .release_blocker(machine, &retiring.pool, AfterRelease::Leave)
                .await?,
            incident: machine.incident.clone(),
            ..repair::Machine::default()
        })
    }

    /// Returns why a release would lose a machine or data that the pool keeps.
    async fn release_blocker(
        &self,
        machine: &Member,
        pool: &str,
        after: AfterRelease,
    ) -> Result<Option<Blocker>, Error> {
        let protection =
            Protection::read_for_release(self.ctx, machine, pool, &self.desired.protection).await?;
        if protection.forbids_erasing(machine) && region_erases_disks(self.ctx).await? {
            return Ok(Some(Blocker::RegionErasesDisks));
        }
        let obstacle = Obstacle::find_except_vm_host(machine, &protection, after);
        Ok(obstacle.map(|obstacle| {
            Blocker::NotReleasable(format!("the machine is {}", obstacle.describe()))
        }))
    }

    pub(crate) fn to_input(&self, machine: &Member, policy: &Policy) -> repair::Machine {
        let snapshot = self.snapshot;
        let id = &*machine.system_id;
        let node = snapshot
            .workers
            .as_ref()
            .filter(|workers| workers.has_node(id));
        let has_label = |label: &str| {
            let found = label_of(label).zip(node);
            found.is_some_and(|((key, value), node)| node.node_label(id, key) == Some(value))
        };
        let template = snapshot
            .owners
            .get(id)
            .and_then(|owner| self.desired.pool_template(owner));

        let cluster = &snapshot.cluster;
        let unsupported_reason = cluster.tests_unsupported_reason.clone();
        let cluster_blocker = unsupported_reason.map(Blocker::Cluster);
        let replace_blocker = cluster
            .replacement_unsupported_reason
            .clone()
            .map(Blocker::Cluster);

        let incident = machine.incident.clone();
        let attempt = incident.attempt.as_ref();
        let leaving = attempt.filter(|attempt| attempt.phase == Phase::Leaving);
        let marked_ms = machine
            .removed
            .at_ms()
            .or(leaving.map(|attempt| attempt.phase_ms));

        // Without a readiness check, only the BMC can show that a machine has recovered.
        let has_readiness_check = has_readiness_check(self.ctx, self.desired, snapshot, id);
        let is_unknown = !has_readiness_check
            && machine.power_state != PowerState::On
            && has_power_control(machine);
        let health_failure = match snapshot.health_failure(machine) {
            None if is_unknown => machine.stored_health_failure(),
            failure => failure,
        };

        repair::Machine {
            system_id: id.to_owned(),
            membership: snapshot.pool_membership_state(machine),
            awaiting_drain_ms: if machine.leaving.is_set() {
                None
            } else {
                marked_ms
            },
            installation: machine.current_installation_result_id,
            health_failure,
            is_health_unknown: snapshot
                .unready
                .get(id)
                .is_some_and(|unready| unready.check == CheckOutcome::Unknown),
            has_readiness_check,
            power: machine_from_maas(machine).power,
            tests: match machine.status {
                NodeStatus::Testing => Tests::Running,
                NodeStatus::FailedTesting => Tests::Failed,
                _ => Tests::Idle,
            },
            protection: self.find_reason_not_to_repair(machine),
            restart_blocker: (!has_power_control(machine)).then_some(Blocker::NoPowerControl),
            // MAAS makes a machine without a recorded OS Ready after a failed test.
            test_blocker: cluster_blocker
                .or_else(|| machine.osystem.is_empty().then_some(Blocker::UnknownSystem)),
            replace_blocker,
            can_shut_down: supports_graceful_shutdown(machine)
                || self.ctx.hooks.is_registered(Hook::ShutDown),
            is_cordoned_by_user: snapshot.is_cordoned_by_user(id),
            is_schedulable: node.is_some_and(|workers| workers.is_schedulable(id)),
            is_node_ready: node.is_some_and(|workers| workers.is_node_ready(id)),
            boot_id: node.and_then(|workers| workers.boot_id(id)),
            drain_deadline_ms: drain_deadline_ms(
                template.map(|template| template.drain_deadline_s),
            ),
            fence: snapshot
                .workers
                .as_ref()
                .map_or(Fence::NoNode, |workers| observe_fence(workers, id)),
            label: match &policy.repair {
                _ if node.is_none() => Label::Unknown,
                Some(repair) if has_label(&repair.replace_label) => Label::Replace,
                Some(repair) if has_label(&repair.restart_label) => Label::Restart,
                Some(_) => Label::Absent,
                None => Label::Unknown,
            },
            incident,
            ..repair::Machine::default()
        }
    }

    fn find_reason_not_to_repair(&self, machine: &Member) -> Option<Blocker> {
        use NodeStatus::{Deployed, FailedTesting, Testing};
        let snapshot = self.snapshot;
        let id = &machine.system_id;
        let worker = snapshot.cluster.find_worker(id);
        let is_in_service = snapshot.pool_membership_state(machine) == Membership::InService;
        Some(if machine.locked {
            Blocker::Locked
        } else if machine.is_in_maintenance {
            Blocker::InMaintenance
        } else if machine.has_unreadable_job {
            Blocker::BeingServiced
        } else if is_in_service && !matches!(machine.status, Deployed | Testing | FailedTesting) {
            Blocker::Status(machine.status_name.clone())
        } else if machine.runs_from_memory() {
            Blocker::RunsFromMemory
        } else if let Some(ambiguity) = find_ambiguity(snapshot, id) {
            Blocker::Cluster(ambiguity.reason())
        } else {
            Blocker::Cluster(worker?.skip_reason.clone()?)
        })
    }
}
