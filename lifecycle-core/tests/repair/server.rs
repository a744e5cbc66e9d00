//! A simulated machine: its true state, what a controller observes of it, and the effect of each action.

use lifecycle_core::repair::Fence;
use lifecycle_core::repair::{
    Action, Blocker, Incident, Label, Machine, Membership, Outcome, Retirement, Step, Tests,
};
use lifecycle_core::{Millis, Power};

/// The capabilities of the machines in a scope.
#[derive(Clone, Copy)]
pub(crate) struct Capabilities {
    pub(crate) has_node: bool,
    pub(crate) has_power_control: bool,
    pub(crate) can_shut_down: bool,
}

/// A fault that lasts until the search ends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    /// The machine is unreachable, and no repair helps.
    Outage,
    /// The machine fails its readiness check, and its node stays Ready.
    FailedCheck,
    Cordon,
    Maintenance,
    Lock,
    RestartLabel,
    ReplaceLabel,
    DeadBmc,
    /// The BMC accepts a power-on, and the machine stays off.
    DeadPowerSupply,
    /// A shutdown does not finish, and the machine fails its health check.
    SlowShutdown,
    /// A shutdown does not finish, and the machine still passes its health check.
    DelayedShutdown,
    SlowBoot,
    /// Pods remain on the node.
    SlowDrain,
    /// The `before_service` hook does not return.
    SlowHook,
    /// The `before_service` hook fails.
    FailingHook,
    UserTest,
    /// The region would erase disks that the pool keeps.
    DiskErasing,
    /// MAAS shows a stored power state, but a query of the BMC fails.
    FailingQuery,
    /// A pod does not leave the fenced node.
    StuckPod,
}

impl Condition {
    pub(crate) const ALL: [Self; 19] = [
        Self::Outage,
        Self::FailedCheck,
        Self::Cordon,
        Self::Maintenance,
        Self::Lock,
        Self::RestartLabel,
        Self::ReplaceLabel,
        Self::DeadBmc,
        Self::DeadPowerSupply,
        Self::SlowShutdown,
        Self::DelayedShutdown,
        Self::SlowBoot,
        Self::SlowDrain,
        Self::SlowHook,
        Self::FailingHook,
        Self::UserTest,
        Self::DiskErasing,
        Self::FailingQuery,
        Self::StuckPod,
    ];
}

/// A fault that lasts until a repair removes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Defect {
    /// A restart repairs the machine.
    Hung,
    /// The machine ignores a shutdown, and a power cut repairs it.
    Frozen,
    /// A redeployment repairs the machine.
    CorruptSystem,
    /// The machine fails tests and deployments.
    BadHardware,
}

/// The machine's state in MAAS and in its pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    Deployed,
    Releasing,
    ReleaseFailed,
    Joining,
    FailedToJoin,
    Retiring(Retirement),
    /// Controllers no longer observe the machine.
    Forgotten,
}

/// The software that the machine runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum RunningSystem {
    Running,
    ShuttingDown,
    Off,
    Booting,
    Testing,
    /// The tests have ended, and the test system has not powered off yet.
    TestsEnded,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Server {
    pub(crate) stage: Stage,
    pub(crate) system: RunningSystem,
    pub(crate) defect: Option<Defect>,
    /// One bit for each active [`Condition`].
    pub(crate) conditions: u32,
    pub(crate) has_failed_tests: bool,
    pub(crate) tests_ended_ms: Option<Millis>,
    /// Whether a repair has cordoned the node, or has asked the cluster to remove it.
    pub(crate) is_drained: bool,
    /// Whether the node has pods that a drain would evict.
    pub(crate) has_pods: bool,
    pub(crate) installation: i64,
    pub(crate) boot_count: u32,
    /// The value of `boot_count` when the machine was last healthy and not shutting down.
    pub(crate) reported_boot_count: u32,
    /// When a repair tainted the node, and the `reported_boot_count` at that time.
    pub(crate) taint: Option<(Millis, u32)>,
}

impl Server {
    pub(crate) const HEALTHY: Self = Self {
        stage: Stage::Deployed,
        system: RunningSystem::Running,
        defect: None,
        conditions: 0,
        has_failed_tests: false,
        tests_ended_ms: None,
        is_drained: false,
        has_pods: true,
        installation: 1,
        boot_count: 0,
        reported_boot_count: 0,
        taint: None,
    };

    pub(crate) const fn has(&self, condition: Condition) -> bool {
        self.conditions & (1 << condition as u32) != 0
    }

    pub(crate) fn has_any(&self, conditions: &[Condition]) -> bool {
        conditions.iter().any(|condition| self.has(*condition))
    }

    pub(crate) fn set(&mut self, condition: Condition, is_active: bool) {
        self.conditions &= !(1 << condition as u32);
        self.conditions |= u32::from(is_active) << condition as u32;
        self.has_pods |= !self.is_cordoned();
        self.report_boot();
    }

    pub(crate) const fn is_cordoned(&self) -> bool {
        self.is_drained || self.has(Condition::Cordon)
    }

    /// Removes the cordon of a step. Pods return at once, unless a user has cordoned the node too.
    pub(crate) const fn uncordon(&mut self) {
        self.is_drained = false;
        self.has_pods |= !self.is_cordoned();
    }

    pub(crate) fn is_healthy(&self) -> bool {
        self.is_node_ready() && !self.has(Condition::FailedCheck)
    }

    pub(crate) fn is_node_ready(&self) -> bool {
        let is_up = self.system == RunningSystem::Running
            || self.system == RunningSystem::ShuttingDown && self.has(Condition::DelayedShutdown);
        is_up
            && self.stage == Stage::Deployed
            && self.defect.is_none()
            && !self.has_failed_tests
            && !self.has(Condition::Outage)
    }

    pub(crate) fn is_confirmed_off(&self) -> bool {
        self.system == RunningSystem::Off
            && !self.has_any(&[Condition::DeadBmc, Condition::FailingQuery])
    }

    pub(crate) const fn is_protected(&self) -> bool {
        self.has(Condition::Lock) || self.has(Condition::Maintenance)
    }

    pub(crate) const fn is_labelled(&self) -> bool {
        self.has(Condition::RestartLabel) || self.has(Condition::ReplaceLabel)
    }

    pub(crate) const fn accepts_writes(&self) -> bool {
        use Stage::{Deployed, FailedToJoin, Joining, ReleaseFailed};
        !self.has(Condition::Lock)
            && matches!(
                self.stage,
                Deployed | ReleaseFailed | Joining | FailedToJoin
            )
    }

    /// Returns the observation of the machine, without the fields that a controller holds in memory.
    pub(crate) fn observe(
        &self,
        index: usize,
        stored: &Incident,
        equipment: Capabilities,
    ) -> Machine {
        let is_leaving = stored.leaving_step().is_some();
        let power_blocker = (!equipment.has_power_control).then_some(Blocker::NoPowerControl);
        Machine {
            system_id: ["m0", "m1", "m2"][index].into(),
            membership: match self.stage {
                Stage::Deployed | Stage::FailedToJoin if is_leaving => Membership::Leaving,
                Stage::Deployed => Membership::InService,
                Stage::Releasing => Membership::Releasing,
                Stage::ReleaseFailed => Membership::ReleaseFailed,
                Stage::Joining => Membership::Joining,
                Stage::FailedToJoin => Membership::FailedToJoin,
                Stage::Retiring(stage) => Membership::Retiring(stage),
                Stage::Forgotten => unreachable!("a forgotten machine is not observed"),
            },
            installation: Some(self.installation),
            health_failure: (!self.is_healthy()).then(|| "down".into()),
            has_readiness_check: true,
            power: match self.system {
                _ if !equipment.has_power_control => Power::Unknown,
                _ if self.has(Condition::DeadBmc) => Power::Error,
                RunningSystem::Off => Power::Off,
                _ => Power::On,
            },
            tests: match self.system {
                RunningSystem::Testing => Tests::Running,
                _ if self.has_failed_tests => Tests::Failed,
                _ => Tests::Idle,
            },
            tests_ended_ms: self.tests_ended_ms,
            protection: if self.has(Condition::Lock) {
                Some(Blocker::Locked)
            } else {
                self.is_protected().then_some(Blocker::InMaintenance)
            },
            restart_blocker: power_blocker,
            test_blocker: None,
            replace_blocker: self
                .has(Condition::DiskErasing)
                .then_some(Blocker::RegionErasesDisks),
            can_shut_down: equipment.can_shut_down,
            is_cordoned_by_user: self.has(Condition::Cordon),
            is_schedulable: equipment.has_node && !self.is_cordoned(),
            is_node_ready: equipment.has_node && self.is_node_ready(),
            has_pods_to_evict: equipment.has_node && self.has_pods,
            boot_id: equipment
                .has_node
                .then(|| self.reported_boot_count.to_string()),
            label: if !equipment.has_node {
                Label::Unknown
            } else if self.has(Condition::ReplaceLabel) {
                Label::Replace
            } else if self.has(Condition::RestartLabel) {
                Label::Restart
            } else {
                Label::Absent
            },
            incident: stored.clone(),
            drain_deadline_ms: crate::DRAIN_DEADLINE_MS,
            fence: match self.taint {
                _ if !equipment.has_node => Fence::NoNode,
                None => Fence::Absent,
                Some((since_ms, boots)) => Fence::Own {
                    since_ms,
                    has_rebooted: boots != self.reported_boot_count,
                },
            },
            is_confirmed_off: self.is_confirmed_off(),
            fenced_workloads: Vec::from_iter(self.has(Condition::StuckPod).then(|| "pod".into())),
            ..Machine::default()
        }
    }

    /// Applies an action as MAAS and Kubernetes would.
    pub(crate) fn execute(&mut self, action: Action, equipment: Capabilities) -> Outcome {
        use Action::{CutPower, MarkBroken, PowerOn, Release, ShutDown, StartTests};
        let needs_bmc = matches!(
            action,
            ShutDown | CutPower | PowerOn | StartTests | Release | MarkBroken
        );
        if needs_bmc && (self.has(Condition::DeadBmc) || self.has(Condition::Lock)) {
            return Outcome::Failed("rejected".into());
        }
        match action {
            Action::TakeOutOfService { .. } if self.has(Condition::FailingHook) => {
                return Outcome::Failed("hook".into());
            }
            Action::TakeOutOfService { .. } if self.has(Condition::SlowHook) => {
                return Outcome::Running;
            }
            Action::TakeOutOfService { drain } => {
                self.is_drained |= drain;
                if drain && self.has(Condition::SlowDrain) {
                    return Outcome::Incomplete;
                }
                self.has_pods &= !drain;
            }
            ShutDown if !equipment.can_shut_down => self.power_off(),
            ShutDown
                if self.defect == Some(Defect::Frozen) || self.system == RunningSystem::Off => {}
            ShutDown => self.system = RunningSystem::ShuttingDown,
            CutPower => self.power_off(),
            StartTests if self.has(Condition::DeadPowerSupply) => {
                return Outcome::Failed("no power".into());
            }
            StartTests => self.start_tests(),
            PowerOn
                if self.system == RunningSystem::Off && !self.has(Condition::DeadPowerSupply) =>
            {
                self.system = RunningSystem::Booting;
            }
            // The caller records the time of the taint.
            PowerOn | Action::Fence => {}
            Action::ReturnToService { remove_label } => {
                self.uncordon();
                if remove_label {
                    self.set(Condition::RestartLabel, false);
                }
            }

            Action::RemoveFromPool => {
                self.is_drained |= matches!(
                    self.stage,
                    Stage::Deployed
                        | Stage::FailedToJoin
                        | Stage::Retiring(Retirement::NotReleased)
                );
            }
            Release => return self.retire(Retirement::NotReleased, Retirement::Releasing),
            Action::Reserve => return self.retire(Retirement::Free, Retirement::Reserved),
            MarkBroken => return self.retire(Retirement::Reserved, Retirement::Finished),
            Action::Forget => {
                *self = Self {
                    stage: Stage::Forgotten,
                    ..Self::HEALTHY
                }
            }
        }
        Outcome::Done
    }

    fn retire(&mut self, from: Retirement, to: Retirement) -> Outcome {
        if self.stage != Stage::Retiring(from) {
            return Outcome::Failed("conflict".into());
        }
        self.erase(Stage::Retiring(to));
        Outcome::Done
    }

    /// Applies the release request of the rollout rules.
    pub(crate) fn release(&mut self, step: Step, equipment: Capabilities) {
        match step {
            Step::Replace => drop(self.execute(Action::Release, equipment)),
            _ if self.has(Condition::DeadBmc) => self.stage = Stage::ReleaseFailed,
            _ => self.erase(Stage::Releasing),
        }
    }

    /// Removes the installation and its node.
    pub(crate) fn erase(&mut self, stage: Stage) {
        let lasting = 1 << Condition::Outage as u32
            | 1 << Condition::FailedCheck as u32
            | 1 << Condition::DeadBmc as u32
            | 1 << Condition::SlowHook as u32;
        *self = Self {
            stage,
            system: RunningSystem::Off,
            defect: self.defect.filter(|defect| *defect == Defect::BadHardware),
            conditions: self.conditions & lasting,
            has_failed_tests: false,
            tests_ended_ms: None,
            is_drained: false,
            has_pods: true,
            taint: None,
            ..*self
        };
    }

    pub(crate) fn power_off(&mut self) {
        self.system = RunningSystem::Off;
        self.defect = self
            .defect
            .filter(|it| !matches!(it, Defect::Hung | Defect::Frozen));
        self.set(Condition::SlowShutdown, false);
        self.set(Condition::DelayedShutdown, false);
        self.set(Condition::SlowBoot, false);
        self.set(Condition::UserTest, false);
    }

    pub(crate) fn start_tests(&mut self) {
        self.power_off();
        (self.system, self.has_failed_tests) = (RunningSystem::Testing, false);
    }

    fn report_boot(&mut self) {
        if self.is_node_ready() && self.system == RunningSystem::Running {
            self.reported_boot_count = self.boot_count;
        }
    }

    /// Completes the current stage of a shutdown, boot, test, release or deployment, unless a condition delays it.
    pub(crate) fn complete_current_stage(&mut self, is_managed: bool, now_ms: Millis) {
        use Condition::{
            DeadBmc, DelayedShutdown, Lock, SlowBoot, SlowDrain, SlowShutdown, UserTest,
        };
        let is_bad = self.defect == Some(Defect::BadHardware);
        match self.system {
            RunningSystem::ShuttingDown if !self.has_any(&[SlowShutdown, DelayedShutdown]) => {
                self.power_off();
            }
            RunningSystem::Booting if !self.has(SlowBoot) => {
                (self.system, self.boot_count) = (RunningSystem::Running, self.boot_count + 1);
            }
            RunningSystem::Testing if !self.has(UserTest) => {
                (self.system, self.has_failed_tests) = (RunningSystem::TestsEnded, is_bad);
                self.tests_ended_ms = Some(now_ms);
            }
            RunningSystem::TestsEnded => self.power_off(),
            _ => {}
        }
        match self.stage {
            Stage::Releasing => {
                (self.stage, self.system) = (Stage::Joining, RunningSystem::Booting);
                self.installation += 1;
            }
            Stage::Joining if is_bad => self.stage = Stage::FailedToJoin,
            Stage::Joining => self.stage = Stage::Deployed,
            Stage::Retiring(Retirement::NotReleased)
                if is_managed && self.is_drained && !self.has_any(&[DeadBmc, Lock, SlowDrain]) =>
            {
                self.erase(Stage::Retiring(Retirement::Releasing));
            }
            Stage::Retiring(Retirement::Releasing) => {
                self.stage = Stage::Retiring(Retirement::Free);
            }
            _ => {}
        }
        self.report_boot();
    }
}
