//! The scopes of the search. Each test names a policy, an initial situation, and the faults that may occur.

use lifecycle_core::repair::{Policy, Step, Trigger};
use lifecycle_core::spec::Repair;
use lifecycle_core::{Millis, Pct, ms_of};

use crate::history::History;
use crate::search::search;
use crate::server::Condition::{self, *};
use crate::server::Defect::*;
use crate::server::{Capabilities, Server};
use crate::world::Fault::{self, *};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Schedule {
    OneController,
    TwoControllers,
    /// A new controller starts every five minutes, and stops as soon as it has to wait.
    Timer,
}

pub(crate) struct Scope {
    pub(crate) policy: Policy,
    pub(crate) equipment: Capabilities,
    pub(crate) schedule: Schedule,
    /// For each controller, the step of the rolling restart that it runs in place of repairs.
    pub(crate) service_steps: [Option<Step>; 2],
    /// The faults that have occurred before the first round. They do not count towards the budget.
    pub(crate) initial_faults: Vec<Fault>,
    /// The faults that may occur at any time, in any order and repeatedly.
    pub(crate) faults: Vec<Fault>,
    /// Whether each decision is also made with an unknown source, which triples the cost.
    pub(crate) checks_unknown_sources: bool,
}

impl Scope {
    fn repair_policy(&self) -> &Repair {
        self.policy
            .repair
            .as_ref()
            .expect("every scope has a repair policy")
    }

    pub(crate) fn is_fencing_enabled(&self) -> bool {
        self.repair_policy().fence
    }

    fn with_fencing(mut self) -> Self {
        self.policy.repair.as_mut().unwrap().fence = true;
        self
    }

    pub(crate) fn max_unhealthy(&self) -> usize {
        self.repair_policy().max_unhealthy.down(3) as usize
    }

    /// Returns the wait before a step, if the policy has that step.
    pub(crate) fn delay_ms(&self, step: Step) -> Option<Millis> {
        let after_s = match step {
            Step::Restart => self.repair_policy().restart_after_s,
            Step::PowerCycle => self.repair_policy().power_cycle_after_s,
            Step::Test => self.repair_policy().test_after_s,
            Step::Redeploy if !self.policy.redeploys_first => None,
            _ => self.policy.replace_after_s,
        };
        after_s.map(ms_of)
    }

    pub(crate) fn longest_delay_ms(&self) -> Millis {
        let delay_ms = self
            .delay_ms(Step::Replace)
            .or(self.delay_ms(Step::PowerCycle))
            .or(self.delay_ms(Step::Restart));
        delay_ms.unwrap_or(0)
    }

    pub(crate) fn can_restart(&self, server: &Server, trigger: Trigger) -> bool {
        let may_cut_power = self.repair_policy().power_cycle_after_s.is_some()
            || trigger != Trigger::Label
            || !server.is_healthy();
        self.equipment.has_power_control
            && !server.has_failed_tests
            && (self.equipment.can_shut_down || may_cut_power)
    }

    /// Whether an automatic step is configured and possible, and has not been tried.
    pub(crate) fn can_still_try_step(
        &self,
        step: Step,
        server: &Server,
        history: &History,
    ) -> bool {
        let is_possible = match step {
            Step::Restart | Step::PowerCycle => self.can_restart(server, Trigger::Policy),
            Step::Test => self.equipment.has_power_control,
            Step::Redeploy => {
                self.equipment.has_power_control
                    && !server.has_failed_tests
                    && !server.has(DiskErasing)
            }
            _ => !server.has(DiskErasing),
        };
        self.delay_ms(step).is_some() && is_possible && !history.attempted[step as usize]
    }

    /// Returns a scope with one controller, Kubernetes nodes, and a policy with these steps.
    fn new(steps: &[Step], initial_faults: &[Fault], faults: &[&[Fault]]) -> Self {
        let after = |step, minutes: u32| steps.contains(&step).then_some(minutes * 60);
        let mut repair = Repair::new();
        repair.restart_after_s = after(Step::Restart, 8);
        repair.power_cycle_after_s = after(Step::PowerCycle, 24);
        repair.test_after_s = after(Step::Test, 32);
        repair.max_unhealthy = Pct::Count(2);
        Self {
            policy: Policy {
                repair: Some(repair),
                replace_after_s: after(Step::Replace, 40),
                redeploys_first: steps.contains(&Step::Redeploy),
                max_parallel: 1,
                ..Policy::default()
            },
            equipment: Capabilities {
                has_node: true,
                has_power_control: true,
                can_shut_down: true,
            },
            schedule: Schedule::OneController,
            service_steps: [None; 2],
            initial_faults: initial_faults.to_vec(),
            faults: faults.concat(),
            checks_unknown_sources: false,
        }
    }

    /// Searches the scope with at most `quick` faults, or `thorough` faults if `PROVE` is set.
    fn verify(&self, quick: u32, thorough: u32) {
        let max_faults = if std::env::var_os("PROVE").is_some() {
            thorough
        } else {
            quick
        };
        let states = search(self, max_faults);
        let thread = std::thread::current();
        println!(
            "{}: {states} states with a fault budget of {max_faults}",
            thread.name().unwrap_or("scope")
        );
    }
}

const ALL_STEPS: &[Step] = &crate::history::ESCALATION_STEPS;
const RESTART_THEN_REPLACE: &[Step] = &[Step::Restart, Step::Replace];
const POWER_STEPS: &[Step] = &[Step::Restart, Step::PowerCycle];

const CRASH_FAULTS: &[Fault] = &[Crash {
    controller: 0,
    is_noticed: false,
}];
const NOTICED_CRASH_FAULTS: &[Fault] = &[Crash {
    controller: 0,
    is_noticed: true,
}];
const CONTROLLER_GAP_FAULTS: &[Fault] = &[
    Gap { minutes: 10 },
    Gap { minutes: 20 },
    Gap { minutes: 25 * 60 },
];
const SECOND_CONTROLLER_FAULTS: &[Fault] = &[
    Crash {
        controller: 1,
        is_noticed: false,
    },
    Suspend { controller: 0 },
    Suspend { controller: 1 },
];

fn faults_on_first_machine(conditions: &[Condition]) -> Vec<Fault> {
    conditions
        .iter()
        .map(|condition| Begin(0, *condition))
        .collect()
}

#[test]
fn every_defect_is_repaired_or_replaced_despite_crashes_and_gaps() {
    let defects = [Hung, Frozen, CorruptSystem, BadHardware].map(|defect| Break(0, defect));
    Scope::new(
        ALL_STEPS,
        &[],
        &[
            &defects,
            CRASH_FAULTS,
            NOTICED_CRASH_FAULTS,
            CONTROLLER_GAP_FAULTS,
        ],
    )
    .verify(2, 4);
}

#[test]
fn recovery_ends_the_incident() {
    let outage = [Begin(0, Outage)];
    Scope::new(
        RESTART_THEN_REPLACE,
        &outage,
        &[&outage, CRASH_FAULTS, CONTROLLER_GAP_FAULTS],
    )
    .verify(2, 4);
}

#[test]
fn network_outage_does_not_count_towards_the_waits() {
    let faults = [NetworkOutage, Gap { minutes: 20 }];
    let mut scope = Scope::new(
        RESTART_THEN_REPLACE,
        &[Break(0, CorruptSystem)],
        &[&faults, CRASH_FAULTS],
    );
    scope.policy.repair.as_mut().unwrap().max_unhealthy = Pct::Percent(40);
    scope.verify(1, 3);
}

#[test]
fn user_activity_on_a_machine_suspends_automatic_repair() {
    let faults = faults_on_first_machine(&[Cordon, Maintenance, Lock, UserTest]);
    Scope::new(
        ALL_STEPS,
        &[Break(0, CorruptSystem)],
        &[&faults, &[CordonAndPowerOff(0)], CRASH_FAULTS],
    )
    .verify(1, 3);
}

#[test]
fn machine_with_bad_hardware_ends_broken() {
    let faults = faults_on_first_machine(&[UserTest, DeadBmc, DiskErasing, Maintenance]);
    let steps = [Step::Restart, Step::Test, Step::Replace];
    Scope::new(
        &steps,
        &[Break(0, BadHardware)],
        &[&faults, &[AllocateByOtherClient(0)], CRASH_FAULTS],
    )
    .verify(1, 3);
}

#[test]
fn failed_redeployment_leads_to_replacement() {
    let faults = faults_on_first_machine(&[DeadBmc, Maintenance, Lock, SlowDrain, DiskErasing]);
    let others = [Begin(1, RestartLabel)];
    Scope::new(
        &[Step::Redeploy, Step::Replace],
        &[Break(0, BadHardware)],
        &[&faults, &others, CRASH_FAULTS, CONTROLLER_GAP_FAULTS],
    )
    .verify(2, 3);
}

#[test]
fn slow_machine_is_powered_on_after_an_automatic_step() {
    let faults = faults_on_first_machine(&[
        SlowShutdown,
        SlowBoot,
        DeadBmc,
        DeadPowerSupply,
        Cordon,
        FailingHook,
    ]);
    Scope::new(
        POWER_STEPS,
        &[Break(0, Hung)],
        &[&faults, CRASH_FAULTS, CONTROLLER_GAP_FAULTS],
    )
    .verify(2, 3);
}

#[test]
fn restart_label_is_obeyed_until_it_is_withdrawn() {
    let faults = faults_on_first_machine(&[
        Cordon,
        Outage,
        SlowShutdown,
        DelayedShutdown,
        SlowDrain,
        SlowHook,
        DeadBmc,
    ]);
    Scope::new(
        &[],
        &[Begin(0, RestartLabel)],
        &[&faults, &[CordonAndPowerOff(0)], CRASH_FAULTS],
    )
    .verify(1, 3);
}

#[test]
fn replace_label_is_obeyed_until_it_is_withdrawn() {
    let faults = faults_on_first_machine(&[
        Cordon,
        Maintenance,
        Lock,
        SlowDrain,
        DiskErasing,
        DeadBmc,
        UserTest,
        RestartLabel,
    ]);
    let others = [Begin(1, RestartLabel), AllocateByOtherClient(0)];
    Scope::new(
        &[],
        &[Begin(0, ReplaceLabel)],
        &[&faults, &others, CRASH_FAULTS],
    )
    .verify(2, 3);
}

#[test]
fn impossible_restart_evicts_nothing() {
    let faults = [Begin(0, RestartLabel), Begin(0, Outage), Request(0)];
    for (has_power_control, can_shut_down) in [(true, false), (false, true)] {
        let mut scope = Scope::new(&[Step::Restart], &[], &[&faults, CRASH_FAULTS]);
        scope.equipment = Capabilities {
            has_node: true,
            has_power_control,
            can_shut_down,
        };
        scope.verify(2, 3);
    }
}

#[test]
fn named_machine_is_restarted_and_its_request_is_closed() {
    let faults = faults_on_first_machine(&[Cordon, DelayedShutdown, DeadBmc]);
    let others = [
        Request(0),
        Break(0, Hung),
        Break(0, Frozen),
        Begin(1, Maintenance),
    ];
    for has_node in [true, false] {
        let mut scope = Scope::new(
            POWER_STEPS,
            &[Request(0)],
            &[&faults, &others, CRASH_FAULTS],
        );
        scope.equipment.has_node = has_node;
        scope.verify(1, 3);
    }
}

#[test]
fn stuck_machine_blocks_no_other_repair() {
    let initial = [Break(0, Hung), Begin(0, DeadBmc)];
    let mut scope = Scope::new(
        RESTART_THEN_REPLACE,
        &initial,
        &[&[Break(1, Hung), Begin(2, RestartLabel)], CRASH_FAULTS],
    );
    scope.policy.repair.as_mut().unwrap().max_unhealthy = Pct::Count(1);
    scope.verify(2, 3);
}

#[test]
fn redeployment_by_the_cluster_ends_the_incident() {
    let faults = [
        RedeployByCluster(0),
        Begin(0, DeadBmc),
        Begin(0, ReplaceLabel),
        Break(1, Hung),
    ];
    let mut scope = Scope::new(
        RESTART_THEN_REPLACE,
        &[Begin(0, Outage)],
        &[&faults, CRASH_FAULTS],
    );
    scope.policy.is_managed = true;
    scope.verify(1, 3);
}

#[test]
fn two_controllers_escalate_repairs_like_a_single_controller() {
    let faults = [Begin(0, Cordon), Gap { minutes: 20 }];
    let steps = [Step::Restart, Step::Test, Step::Redeploy, Step::Replace];
    let scope = Scope::new(
        &steps,
        &[Begin(0, Outage)],
        &[&faults, CRASH_FAULTS, SECOND_CONTROLLER_FAULTS],
    );
    Scope {
        schedule: Schedule::TwoControllers,
        ..scope
    }
    .verify(1, 3);
}

#[test]
fn two_controllers_obey_a_restart_label() {
    let faults = [
        Begin(0, SlowShutdown),
        Begin(0, SlowDrain),
        CordonAndPowerOff(0),
        Gap { minutes: 10 },
    ];
    let mut scope = Scope::new(
        &[],
        &[Begin(0, RestartLabel)],
        &[&faults, CRASH_FAULTS, SECOND_CONTROLLER_FAULTS],
    );
    scope.schedule = Schedule::TwoControllers;
    scope.verify(1, 3);
}

#[test]
fn two_controllers_respect_max_parallel() {
    let initial = [Break(1, Hung), Break(2, Hung)];
    let faults = [Begin(0, RestartLabel), Request(0)];
    for max_parallel in [1, 2] {
        let mut scope = Scope::new(
            &[Step::Restart],
            &initial,
            &[&faults, CRASH_FAULTS, SECOND_CONTROLLER_FAULTS],
        );
        (scope.schedule, scope.policy.max_parallel) = (Schedule::TwoControllers, max_parallel);
        scope.verify(1, 3);
    }
}

const fn rolling_restart_fault(controller: usize, machine: usize) -> Fault {
    Service {
        controller,
        machine,
    }
}

#[test]
fn ready_node_is_drained_although_its_machine_is_unhealthy() {
    let faults = [
        Begin(0, SlowDrain),
        Begin(0, SlowHook),
        Uncordon(0),
        Begin(0, Outage),
    ];
    let steps = [Step::Restart, Step::PowerCycle, Step::Test];
    Scope::new(&steps, &[Begin(0, FailedCheck)], &[&faults, CRASH_FAULTS]).verify(1, 3);
}

#[test]
fn pause_blocks_new_steps_but_allows_power_on() {
    let faults = [
        Pause,
        Begin(0, SlowHook),
        Begin(0, SlowShutdown),
        Begin(0, SlowDrain),
    ];
    for initial in [
        Begin(0, RestartLabel),
        Begin(0, ReplaceLabel),
        Request(0),
        Break(0, BadHardware),
    ] {
        let steps = [Step::Restart, Step::Test, Step::Redeploy, Step::Replace];
        let mut scope = Scope::new(&steps, &[initial], &[&faults, CRASH_FAULTS]);
        scope.verify(1, 2);
        if initial == Begin(0, RestartLabel) {
            scope.schedule = Schedule::TwoControllers;
            scope.verify(1, 2);
        }
    }
}

#[test]
fn failed_or_interrupted_service_is_resumed_safely() {
    let faults = faults_on_first_machine(&[
        SlowHook,
        FailingHook,
        SlowDrain,
        DelayedShutdown,
        SlowBoot,
        DeadBmc,
        Cordon,
        Maintenance,
    ]);
    let others = [
        rolling_restart_fault(0, 0),
        Uncordon(0),
        ReturnByHand(0),
        Pause,
        Begin(1, Outage),
        Break(0, BadHardware),
        Gap { minutes: 25 * 60 },
    ];
    for step in [Step::Restart, Step::Test] {
        let mut scope = Scope::new(
            &[],
            &[rolling_restart_fault(0, 0)],
            &[&faults, &others, CRASH_FAULTS],
        );
        scope.service_steps = [Some(step), None];
        scope.verify(2, 3);
    }
}

#[test]
fn two_service_runs_respect_max_parallel_despite_slow_hooks_and_pauses() {
    let faults = [
        Begin(0, SlowHook),
        Begin(1, SlowHook),
        Pause,
        Begin(2, Outage),
        rolling_restart_fault(1, 0),
    ];
    for max_parallel in [1, 2] {
        let initial = [rolling_restart_fault(0, 0), rolling_restart_fault(1, 1)];
        let mut scope = Scope::new(
            &[],
            &initial,
            &[&faults, CRASH_FAULTS, SECOND_CONTROLLER_FAULTS],
        );
        scope.schedule = Schedule::TwoControllers;
        scope.service_steps = [Some(Step::Restart); 2];
        scope.policy.max_parallel = max_parallel;
        scope.verify(2, 3);
    }
}

#[test]
fn service_and_repair_share_the_disruption_rule() {
    let faults = [
        Begin(0, SlowHook),
        Pause,
        Begin(0, RestartLabel),
        Begin(1, RestartLabel),
        Break(1, Hung),
        Begin(0, SlowBoot),
    ];
    let mut scope = Scope::new(
        &[Step::Restart],
        &[rolling_restart_fault(1, 0)],
        &[&faults, CRASH_FAULTS, SECOND_CONTROLLER_FAULTS],
    );
    scope.schedule = Schedule::TwoControllers;
    scope.service_steps = [None, Some(Step::Restart)];
    scope.verify(2, 3);
}

#[test]
fn one_shot_runs_from_a_timer_escalate() {
    let defects = [Hung, Frozen, CorruptSystem, BadHardware].map(|defect| Break(0, defect));
    let faults = [
        Begin(0, DeadBmc),
        Begin(0, DeadPowerSupply),
        Begin(0, SlowShutdown),
        Begin(1, RestartLabel),
    ];
    let scope = Scope::new(ALL_STEPS, &[], &[&defects, &faults, CRASH_FAULTS]);
    Scope {
        schedule: Schedule::Timer,
        ..scope
    }
    .verify(2, 3);
}

#[test]
fn all_kinds_of_faults_can_be_combined() {
    let others = [
        CordonAndPowerOff(0),
        Request(0),
        RedeployByCluster(0),
        AllocateByOtherClient(0),
        Begin(1, RestartLabel),
        Pause,
    ];
    let faults = faults_on_first_machine(&Condition::ALL);
    Scope::new(
        RESTART_THEN_REPLACE,
        &[Break(0, CorruptSystem)],
        &[&faults, &others, CRASH_FAULTS, CONTROLLER_GAP_FAULTS],
    )
    .verify(1, 2);
}

#[test]
fn node_is_fenced_only_while_its_machine_is_confirmed_off() {
    let faults = faults_on_first_machine(&[
        Condition::FailingQuery,
        Condition::StuckPod,
        DeadBmc,
        Cordon,
        Maintenance,
    ]);
    for defect in [Frozen, CorruptSystem] {
        let steps = [Step::Restart, Step::PowerCycle, Step::Replace];
        Scope::new(
            &steps,
            &[Break(0, defect)],
            &[
                &faults,
                &[Pause, ReturnByHand(0), Gap { minutes: 20 }],
                CRASH_FAULTS,
            ],
        )
        .with_fencing()
        .verify(1, 2);
    }
}

#[test]
fn replacement_fences_before_the_release() {
    let faults =
        faults_on_first_machine(&[Condition::FailingQuery, Condition::StuckPod, DeadBmc, Lock]);
    let initial = [Break(0, Frozen)];
    Scope::new(
        RESTART_THEN_REPLACE,
        &initial,
        &[&faults, &[Begin(0, ReplaceLabel), Pause], CRASH_FAULTS],
    )
    .with_fencing()
    .verify(1, 3);
}

#[test]
fn replacement_that_a_lock_interrupts_waits_again() {
    let faults = faults_on_first_machine(&[DeadBmc, Lock]);
    Scope::new(RESTART_THEN_REPLACE, &[Break(0, Frozen)], &[&faults])
        .with_fencing()
        .verify(2, 2);
}

#[test]
fn two_controllers_finish_each_others_fence() {
    let faults = [Begin(0, Condition::StuckPod), NetworkOutage];
    let mut scope = Scope::new(
        &[Step::Restart],
        &[Break(0, Hung)],
        &[&faults, CRASH_FAULTS, SECOND_CONTROLLER_FAULTS],
    )
    .with_fencing();
    scope.schedule = Schedule::TwoControllers;
    scope.verify(1, 2);
}

#[test]
fn closed_window_blocks_planned_drains_but_allows_repair_and_power_on() {
    let faults = [
        Fault::CloseWindow,
        Begin(0, SlowHook),
        Begin(0, SlowDrain),
        Uncordon(0),
        Gap { minutes: 20 },
    ];
    for initial in [
        Begin(0, RestartLabel),
        Begin(0, ReplaceLabel),
        Request(0),
        Break(0, Hung),
        rolling_restart_fault(0, 0),
    ] {
        let mut scope = Scope::new(&[Step::Restart], &[initial], &[&faults, CRASH_FAULTS]);
        scope.service_steps[0] = (initial == rolling_restart_fault(0, 0)).then_some(Step::Restart);
        scope.verify(2, 3);
    }
}

#[test]
fn unknown_source_stops_disruptions_and_clocks_but_no_power_on() {
    let faults = [
        Pause,
        Begin(0, SlowShutdown),
        Begin(0, DeadBmc),
        Gap { minutes: 20 },
    ];
    for initial in [
        Break(0, Frozen),
        Break(0, CorruptSystem),
        Request(0),
        rolling_restart_fault(0, 0),
    ] {
        let steps = [Step::Restart, Step::PowerCycle, Step::Replace];
        let mut scope = Scope::new(&steps, &[initial], &[&faults, CRASH_FAULTS]).with_fencing();
        scope.service_steps[0] = (initial == rolling_restart_fault(0, 0)).then_some(Step::Restart);
        scope.checks_unknown_sources = true;
        scope.verify(1, 2);
    }
}
