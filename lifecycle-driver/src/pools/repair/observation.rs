//! Builds the input of the repair state machine from a snapshot. Makes no writes.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::future::join_all;
use lifecycle_core::repair::{self, Blocker, Label, Membership, Phase, Policy, Step, Tests};
use lifecycle_core::spec::{Repair, label_of};
use maas_client::{Machine, NodeStatus, PowerState};
use sdk_transport::Error;

use super::annotation::{
    has_old_format_repair_annotation, read_repair_history_from_release_event, read_repair_incident,
};
use crate::inventory::to_engine_machine;
use crate::pools::context::Context;
use crate::pools::desired_state::DesiredState;
use crate::pools::execute::hardware_tests::{describe_test_failure, test_results};
use crate::pools::hooks::Hook;
use crate::pools::nodes::ambiguity::find_ambiguity;
use crate::pools::protection::Protection;
use crate::pools::protection::checks::region_erases_disks;
use crate::pools::protection::obstacles::{Obstacle, list_vm_host_ids};
use crate::pools::readiness::has_readiness_check;
use crate::pools::rolling_restart::annotation::is_restart_or_test_running;
use crate::pools::rolling_restart::preflight::{has_power_control, supports_graceful_shutdown};
use crate::pools::snapshot::{Retiring, Snapshot};
use crate::pools::store::annotations::{LEAVING, REMOVED, parse_timestamp};
use crate::status::repairs::{REPAIR, last_stored_health_check_failure};

/// An unreachable BMC must not delay the health checks of other machines for longer than this.
const BMC_QUERY_TIMEOUT: Duration = Duration::from_secs(30);

/// Queries the BMCs of machines in repair, because the power state that MAAS stores can be five minutes old.
pub(crate) async fn refresh_power_states(ctx: &Context, snapshot: &mut Snapshot) {
    let machines = snapshot.machines.iter_mut();
    let in_repair = machines.filter(|it| read_repair_incident(it).needs_power_query());
    let queries = in_repair.map(async |machine| {
        let handle = ctx.maas.machine(&machine.system_id);
        if let Ok(Ok(state)) =
            tokio::time::timeout(BMC_QUERY_TIMEOUT, handle.query_power_state()).await
        {
            machine.power_state = state;
        }
    });
    join_all(queries.collect::<Vec<_>>()).await;
}

pub(super) fn pool_policy(desired: &DesiredState, pool: &str, repair: Option<Repair>) -> Policy {
    let template = desired.templates.get(pool);
    Policy {
        repair,
        replace_after_s: template.and_then(|it| it.ready.replace_after_s),
        redeploys_first: template.is_some_and(|it| it.pool_tag.is_some()),
        max_parallel: desired.spec.pool(pool).map_or(1, |it| it.max_parallel),
        is_managed: desired.manager.is_some(),
    }
}

/// Observes the members of pools. Region-wide facts are read only if a machine needs a repair.
pub(super) struct MemberObserver<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    snapshot: &'a Snapshot,
    vm_hosts: Option<BTreeSet<String>>,
}

impl<'a> MemberObserver<'a> {
    pub(super) const fn new(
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

    pub(super) async fn observe_member(
        &mut self,
        (machine, pool): (&Machine, &str),
        policy: &Policy,
        is_requested: bool,
    ) -> Result<repair::Machine, Error> {
        let (ctx, mut observed) = (self.ctx, self.to_repair_planner_input(machine, policy));
        let is_labelled = matches!(observed.label, Label::Restart | Label::Replace);
        let is_unhealthy =
            observed.health_failure.is_some() && observed.membership != Membership::Joining;
        let is_due_for_repair = is_unhealthy && policy.repair.is_some();
        if is_due_for_repair
            && !policy.is_managed
            && !machine.workload_annotations.contains_key(REPAIR)
        {
            observed.incident = read_repair_history_from_release_event(ctx, machine).await?;
        }
        let step = observed.incident.attempt.as_ref().map(|it| it.step);
        if !(is_due_for_repair || is_requested || is_labelled || step.is_some()) {
            return Ok(observed);
        }
        if self.vm_hosts.is_none() {
            self.vm_hosts = Some(list_vm_host_ids(ctx).await?);
        }
        let vm_hosts = self.vm_hosts.as_ref();
        if vm_hosts.is_some_and(|hosts| hosts.contains(&machine.system_id)) {
            observed.protection.get_or_insert(Blocker::VmHost);
        }
        observed.replace_blocker = observed
            .replace_blocker
            .or(self.release_blocker(machine, pool, true).await?);
        if observed.tests == Tests::Failed {
            observed.health_failure = Some(describe_test_failure(ctx, machine).await?);
        }
        if step == Some(Step::Test) {
            let results = test_results(ctx, &machine.system_id).await?.into_iter();
            observed.tests_ended_ms = results
                .filter_map(|set| Some(set.ended?.as_millisecond()))
                .max();
        }
        Ok(observed)
    }

    pub(super) async fn observe_replaced_machine(
        &self,
        retiring: &Retiring,
    ) -> Result<repair::Machine, Error> {
        let machine = &retiring.machine;
        let in_maintenance = self.snapshot.is_in_maintenance(machine);
        Ok(repair::Machine {
            system_id: machine.system_id.clone(),
            membership: Membership::Retiring(retiring.stage),
            power: to_engine_machine(machine).power,
            protection: machine
                .locked
                .then_some(Blocker::Locked)
                .or(in_maintenance.then_some(Blocker::InMaintenance)),
            restart_blocker: (!has_power_control(machine)).then_some(Blocker::NoPowerControl),
            replace_blocker: self.release_blocker(machine, &retiring.pool, false).await?,
            incident: read_repair_incident(machine),
            ..repair::Machine::default()
        })
    }

    /// Returns why a release would lose a machine or data that the pool keeps.
    async fn release_blocker(
        &self,
        machine: &Machine,
        pool: &str,
        must_return: bool,
    ) -> Result<Option<Blocker>, Error> {
        let protection =
            Protection::read(self.ctx, machine, pool, &self.desired.protection).await?;
        if protection.forbids_erasing(machine) && region_erases_disks(self.ctx).await? {
            return Ok(Some(Blocker::RegionErasesDisks));
        }
        let obstacle = Obstacle::find(machine, &protection, false, must_return);
        Ok(obstacle.map(|it| Blocker::NotReleasable(format!("the machine is {}", it.describe()))))
    }

    fn to_repair_planner_input(&self, machine: &Machine, policy: &Policy) -> repair::Machine {
        let (snapshot, id) = (self.snapshot, &*machine.system_id);
        let node = snapshot.workers.as_ref().filter(|it| it.has_node(id));
        let has_label = |label: &str| {
            let found = label_of(label).zip(node);
            found.is_some_and(|((key, value), node)| node.node_label(id, key) == Some(value))
        };
        let cluster = &snapshot.cluster;
        let in_palette_maintenance = cluster.find_worker(id).is_some_and(|it| it.is_cordoned);
        let unsupported_reason = cluster.tests_unsupported_reason.clone();
        let cluster_blocker = unsupported_reason.map(Blocker::Cluster);
        let (annotations, incident) =
            (&machine.workload_annotations, read_repair_incident(machine));
        let attempt = incident.attempt.as_ref();
        let leaving = attempt.filter(|it| it.phase == Phase::Leaving);
        let marked_ms = parse_timestamp(annotations, REMOVED).or(leaving.map(|it| it.phase_ms));
        // Without a readiness check, only the BMC can show that a machine has recovered.
        let has_readiness_check = has_readiness_check(self.ctx, self.desired, snapshot, id);
        let is_unknown = !has_readiness_check
            && machine.power_state != PowerState::On
            && has_power_control(machine);
        let unrefuted_failure = last_stored_health_check_failure(machine).filter(|_| is_unknown);
        repair::Machine {
            system_id: id.to_owned(),
            membership: snapshot.pool_membership_state(machine),
            awaiting_drain_ms: marked_ms.filter(|_| !annotations.contains_key(LEAVING)),
            installation: machine.current_installation_result_id,
            health_failure: snapshot.health_failure(machine).or(unrefuted_failure),
            has_readiness_check,
            power: to_engine_machine(machine).power,
            tests: match machine.status {
                NodeStatus::Testing => Tests::Running,
                NodeStatus::FailedTesting => Tests::Failed,
                _ => Tests::Idle,
            },
            protection: self.find_reason_not_to_repair(machine),
            restart_blocker: (!has_power_control(machine)).then_some(Blocker::NoPowerControl),
            // MAAS makes a machine without a recorded OS Ready after a failed test.
            test_blocker: cluster_blocker
                .clone()
                .or_else(|| machine.osystem.is_empty().then_some(Blocker::UnknownSystem)),
            replace_blocker: cluster_blocker,
            can_shut_down: supports_graceful_shutdown(machine)
                || self.ctx.hooks.is_registered(Hook::ShutDown),
            is_cordoned_by_user: in_palette_maintenance
                || node.is_some_and(|it| it.is_cordoned_by_user(id)),
            is_schedulable: node.is_some_and(|it| it.is_schedulable(id)),
            boot_id: node.and_then(|it| it.boot_id(id)),
            label: match policy.repair.as_ref().filter(|_| node.is_some()) {
                Some(repair) if has_label(&repair.replace_label) => Label::Replace,
                Some(repair) if has_label(&repair.restart_label) => Label::Restart,
                Some(_) => Label::Absent,
                None => Label::Unknown,
            },
            incident,
            ..repair::Machine::default()
        }
    }

    fn find_reason_not_to_repair(&self, machine: &Machine) -> Option<Blocker> {
        use NodeStatus::{Deployed, FailedTesting, Testing};
        let (snapshot, id) = (self.snapshot, &machine.system_id);
        let worker = snapshot.cluster.find_worker(id);
        let is_in_service = snapshot.pool_membership_state(machine) == Membership::InService;
        Some(if machine.locked {
            Blocker::Locked
        } else if snapshot.tagged_for_maintenance.contains(id) {
            Blocker::InMaintenance
        } else if is_restart_or_test_running(&machine.workload_annotations)
            && !has_old_format_repair_annotation(machine)
        {
            Blocker::BeingServiced
        } else if is_in_service && !matches!(machine.status, Deployed | Testing | FailedTesting) {
            Blocker::Status(machine.status_name.clone())
        } else if machine.ephemeral_deploy {
            Blocker::RunsFromMemory
        } else if let Some(ambiguity) = find_ambiguity(snapshot, id) {
            Blocker::Cluster(ambiguity.reason())
        } else {
            Blocker::Cluster(worker?.skip_reason.clone()?)
        })
    }
}
