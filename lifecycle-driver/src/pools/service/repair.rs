//! One step that is to bring a server back: it has a turn like those that are serviced, and is given up sooner.

use std::sync::Mutex;
use std::time::Duration;

use lifecycle_core::Millis;
use lifecycle_core::spec::RepairStep;
use maas_client::{Machine, NodeStatus, PowerOffOptions, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::annotation::{Job, Note, SERVICE};
use super::call::Service;
use super::job::{START_S, Turn, within};
use super::options::ServiceOptions;
use crate::pools::addresses;
use crate::pools::codes::OTHER_PROGRAM;
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::program::{OwnProgram, Program};
use crate::pools::store::ownership::LEASE_MS;
use crate::reconcile::operation::Reporter;

/// So long a system that may hang gets to shut down.
const OFF_WITHIN_S: u32 = 600;
/// So long a server that was silent gets to start and to be ready: firmware takes ten minutes where there is much memory.
const BACK_WITHIN_S: u32 = 1800;
/// A note that another program has begun to write meanwhile can be read after this time.
const CLAIMED_WITHIN: Duration = Duration::from_secs(15);

/// A server, and what is to be done with it.
pub(in crate::pools) struct ToRepair {
    pub(in crate::pools) system_id: String,
    pub(in crate::pools) hostname: String,
    pub(in crate::pools) step: RepairStep,
    pub(in crate::pools) tests: Vec<String>,
    pub(in crate::pools) is_silent: bool,
    pub(in crate::pools) may_cut_power: bool,
}

/// What has become of it.
pub(in crate::pools) enum Repaired {
    IsBack,
    /// Another program is at it.
    ByOther,
    /// It does not answer yet, has not left its pods, or its tests say why it does not answer.
    Not(Error),
}

/// The step that a program was at with a server when it ended.
pub(in crate::pools) fn repair_left(
    machine: &Machine,
    now_ms: Millis,
) -> Option<(RepairStep, Vec<String>)> {
    let note = Note::read(&machine.workload_annotations)?;
    let other = Program::read(&note.by);
    // Of other processes only time tells.
    let is_silent = now_ms.saturating_sub(note.renewed_ms) >= LEASE_MS;
    let has_ended = is_silent || other.is_none_or(|other| other.has_ended());
    let step = note.job.repair.filter(|_| has_ended)?;
    Some((step, note.job.tests))
}

impl PoolDriver {
    /// Takes one step with a server. Whatever comes of it, the server is in service afterwards, or has failed its tests.
    pub(in crate::pools) async fn repair_server(
        &self,
        goal: &PoolsGoal,
        server: ToRepair,
        report: &Reporter,
    ) -> Repaired {
        let own = OwnProgram::begin(report.now_ms());
        let options = ServiceOptions {
            tests: server.tests,
            allow_power_cut: server.may_cut_power,
            ..ServiceOptions::default()
        };
        let job = Job {
            repair: Some(server.step),
            ..Job::of(&options)
        };
        let service = Service {
            driver: self,
            goal,
            options: &options,
            job,
            is_silent: server.is_silent,
            report,
            program: own.program.to_string(),
            out: Mutex::default(),
        };
        let turn = Turn::new(&service, server.system_id, server.hostname);
        turn.repair().await
    }
}

impl Service<'_> {
    /// Whether nobody asks the system first.
    pub(super) fn cuts_power(&self) -> bool {
        self.is_silent
            && self
                .job
                .repair
                .is_some_and(|step| step > RepairStep::Restart)
    }

    pub(super) fn off_within_s(&self) -> u32 {
        self.job.repair.map_or(START_S, |_| OFF_WITHIN_S)
    }

    pub(super) fn back_within_s(&self) -> u32 {
        self.job.repair.map_or(START_S, |_| BACK_WITHIN_S)
    }
}

impl Turn<'_> {
    async fn repair(&self) -> Repaired {
        let machine = match self.machine().get().await {
            Ok(machine) => machine,
            Err(error) => return Repaired::Not(error),
        };
        let begun = Note::read(&machine.workload_annotations);
        let begun = begun.filter(|note| note.job == self.service.job);
        let outcome = Box::pin(self.run(begun)).await;
        match outcome {
            Err(error) if error.code() == OTHER_PROGRAM => Repaired::ByOther,
            Err(error) => {
                // Whatever is still noted on it is found by the next program, which goes on.
                drop(self.leave_off().await);
                Repaired::Not(error)
            }
            Ok(()) => match self.forget_turn().await {
                Ok(()) => Repaired::IsBack,
                Err(error) => Repaired::Not(error),
            },
        }
    }

    /// Withdraws where another program has written after this one that it has the server.
    pub(super) async fn check_claim(&self) -> Result<(), Error> {
        if self.service.job.repair.is_none() {
            return Ok(());
        }
        self.driver.clock.sleep(CLAIMED_WITHIN).await;
        let machine = self.machine().get().await?;
        let note = Note::read(&machine.workload_annotations);
        if note.is_some_and(|note| note.by == self.service.program) {
            return Ok(());
        }
        let message = format!("another program looks after {}", self.hostname);
        Err(Error::refused(OTHER_PROGRAM, message))
    }

    /// Cuts the power, and waits until it is off.
    pub(super) async fn cut_power(&self) -> Result<(), Error> {
        let name = &self.hostname;
        let machine = self.current_machine().await?;
        if machine.power_state == PowerState::Off {
            return Ok(());
        }
        self.report
            .announce(format!("cutting the power of {name}"))
            .await;
        let gate = self.driver.gate();
        gate.power_off(&machine, &PowerOffOptions::new()).await?;
        let waiting = within(OFF_WITHIN_S);
        let off = self.machine().wait_power(PowerState::Off, &waiting).await;
        off.map(drop)
    }

    /// After a step that has not helped: the server goes on as it is, unless it has failed its tests.
    async fn leave_off(&self) -> Result<(), Error> {
        let machine = self.machine().get().await?;
        if machine.status == NodeStatus::FailedTesting {
            return self.forget_turn().await;
        }
        if machine.status == NodeStatus::Deployed {
            addresses::secure(self.driver, &machine, self.report).await?;
            let started = self.driver.gate().power_on_if_off(&machine).await;
            // Its power controller may be what has failed.
            if let Err(error) = started
                && error.kind() == ErrorKind::Unauthorized
            {
                return Err(error);
            }
        }
        self.cordon(false).await?;
        self.forget_turn().await
    }

    async fn forget_turn(&self) -> Result<(), Error> {
        self.hold(false).await?;
        self.service.note_out(&self.hostname, false);
        let marks = vec![(SERVICE, String::new())];
        self.driver.mark(&self.system_id, marks).await
    }
}
