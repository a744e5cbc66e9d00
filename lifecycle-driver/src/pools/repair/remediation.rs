//! The next step with each server that does not answer.

use lifecycle_core::Erase;
use maas_client::{Client, Machine, NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::health::Silent;
use super::note::{BROKEN, RepairNote};
use super::policy::{Care, Next};
use super::state::Repairs;
use crate::pools::poll::Poll;
use crate::pools::service::{ToRepair, repair_left};
use crate::pools::store::annotations::REMOVED;
use crate::problem::tolerate;

impl Poll<'_> {
    /// Looks after the servers of pools that allow it.
    pub(in crate::pools) async fn tend_silent(&mut self) -> Result<(), Error> {
        if !self.kept.repairs.is_on {
            return Ok(());
        }
        if self.goal.manager.is_some() && !self.kept.repairs.has_looked {
            self.driver.find_set_aside(self.kept).await?;
        }
        self.end_repairs().await?;
        self.kept.repairs.began_ms.get_or_insert(self.seen.at_ms);
        let Repairs { allowed, named, .. } = &self.kept.repairs;
        for care in Care::of_pools(self.goal, allowed.as_ref(), named) {
            Box::pin(self.look_after(&care)).await?;
        }
        self.kept.repairs.has_looked = true;
        Ok(())
    }

    /// Takes the steps that are due in one pool.
    async fn look_after(&mut self, care: &Care) -> Result<(), Error> {
        let mut found = self.unhealthy(care).await?;
        self.answer_requests(care, &mut found).await?;
        if let Some(problem) = found.too_many(care) {
            self.kept.warn(problem, self.report);
            found.silent.retain(|it| it.is_named);
        }
        for (machine, why) in &found.in_vain {
            self.set_aside(machine, why).await?;
            self.kept
                .repairs
                .just_ended
                .insert(machine.system_id.clone());
        }
        for server in found.silent.clone() {
            let hostname = &server.machine.hostname;
            // One that is silent is missing already, whatever is done with it.
            let others = match server.is_silent {
                true => found.moving,
                false => found.others(&server.machine.system_id),
            };
            if others >= care.max_parallel {
                if server.is_named {
                    let pool = &care.pool;
                    let words = format!("{hostname} waits: {others} others of {pool} are away");
                    self.kept.tell_once(words, self.report);
                }
                // The next poll looks again.
                self.kept.repairs.is_due_at(self.seen.at_ms);
                continue;
            }
            if self.mend(care, server).await? {
                found.moving += 1;
            }
        }
        Ok(())
    }

    /// Takes the next step with a silent server if it is due. Whether one has begun.
    async fn mend(&mut self, care: &Care, server: Silent<'_>) -> Result<bool, Error> {
        let (driver, seen, report) = (self.driver, self.seen, self.report);
        let Silent {
            machine,
            mut why,
            since_ms,
            is_named,
            is_silent,
            mut note,
        } = server;
        let hostname = &machine.hostname;
        let has_failed = machine.status == NodeStatus::FailedTesting;
        let named_ms = self.kept.repairs.began_ms.filter(|_| is_named);
        let next = if let Some((step, tests)) = repair_left(machine, seen.at_ms) {
            Some((Next::Step(step), seen.at_ms, tests))
        } else if has_failed {
            why = driver.why_failed(machine).await?;
            let last = care.replace_after_s;
            last.map(|_| (Next::Replace, seen.at_ms, Vec::new()))
        } else {
            let next = care.next(since_ms, named_ms, &note, seen.at_ms);
            next.map(|(next, at_ms)| (next, at_ms, care.tests_of(next)))
        };
        let (step, tests) = match next {
            Some((_, at_ms, _)) if at_ms > seen.at_ms => {
                self.kept.repairs.is_due_at(at_ms);
                return Ok(false);
            }
            Some(_) if !is_named && is_wrongly_shown_off(&driver.maas, machine).await => {
                self.kept.repairs.is_due_at(seen.at_ms);
                return Ok(false);
            }
            Some((Next::Step(step), _, tests)) => (step, tests),
            Some((Next::Replace, ..)) => {
                if let Some(why) = driver.why_not_replaced(machine).await? {
                    self.leave_alone(machine, &why);
                    return Ok(false);
                }
                let is_installed =
                    care.stays_same && note.installed_ms.is_none() && !has_failed && !is_named;
                if is_installed {
                    let id = machine.system_id.clone();
                    self.kept.repairs.installed_anew.insert(id);
                } else {
                    self.set_aside(machine, &why).await?;
                }
                return Ok(true);
            }
            None => {
                self.kept.repairs.named.remove(hostname);
                let words =
                    format!("{hostname} stays as it is, and nothing more may be done: {why}");
                self.kept.tell_once(words, report);
                self.kept.repairs.given_up.insert(hostname.clone(), why);
                return Ok(false);
            }
        };
        if let Some(why) = driver.why_not_repaired(seen, machine).await? {
            self.leave_alone(machine, &why);
            self.kept.repairs.give_up(hostname, &why);
            return Ok(false);
        }
        report.step(format!("{hostname} of {}: {why}", care.pool));
        note.tried.insert(step, seen.at_ms);
        self.remember(machine, &note).await?;
        let server = ToRepair {
            system_id: machine.system_id.clone(),
            hostname: hostname.clone(),
            step,
            tests,
            is_silent,
            may_cut_power: true,
        };
        self.kept
            .repairs
            .begin(driver, self.goal, server, None, report);
        Ok(true)
    }

    /// Says once why nothing is done with a server.
    fn leave_alone(&mut self, machine: &Machine, why: &str) {
        let words = format!("{} is left alone: {why}", machine.hostname);
        self.kept.tell_once(words, self.report);
    }

    /// Writes on a server what was tried with it. A cluster's has no notes that say whose it is.
    pub(super) async fn remember(
        &mut self,
        machine: &Machine,
        note: &RepairNote,
    ) -> Result<(), Error> {
        let marks = vec![note.written()];
        if self.goal.manager.is_none() {
            return self.driver.write(self.seen, machine, marks).await;
        }
        let marked = self.driver.mark(&machine.system_id, marks).await;
        // Its cluster may have given it back since.
        tolerate(&[ErrorKind::StateConflict], marked).map(drop)
    }

    /// Has another machine take the place of this one, which is marked as broken once it has left.
    pub(in crate::pools) async fn set_aside(
        &mut self,
        machine: &Machine,
        why: &str,
    ) -> Result<(), Error> {
        let (driver, seen) = (self.driver, self.seen);
        self.report
            .announce(format!("replacing {}: {why}", machine.hostname))
            .await;
        self.kept.repairs.replaced.insert(machine.hostname.clone());
        if let Some(manager) = &self.goal.manager {
            let taking = driver.take_from_cluster(&**manager, &seen.name, machine);
            taking.await?;
            let broken = (machine.system_id.clone(), why.to_owned());
            self.kept.repairs.to_be_marked.extend([broken]);
            return Ok(());
        }
        let marks = vec![
            (REMOVED, seen.at_ms.to_string()),
            (BROKEN, why.chars().take(MOST_CHARACTERS).collect()),
        ];
        driver.write(seen, machine, marks).await?;
        if machine.status == NodeStatus::FailedTesting {
            // The engine leaves a server alone that is tested.
            driver.gate().override_failed_testing(machine).await?;
        }
        driver.leave_pool(&seen.name, machine).await
    }

    /// Marks a machine as broken that its pool lets go because of it, if nothing has to be erased before. Whether it has.
    pub(in crate::pools) async fn is_marked_broken(
        &mut self,
        machine: &Machine,
        erase: Erase,
    ) -> Result<bool, Error> {
        let notes = &machine.workload_annotations;
        let Some(why) = notes.get(BROKEN) else {
            return Ok(false);
        };
        if erase != Erase::None {
            let broken = (machine.system_id.clone(), why.clone());
            self.kept.repairs.to_be_marked.extend([broken]);
            return Ok(false);
        }
        self.driver.gate().mark_broken(machine, why).await?;
        // MAAS may have taken it from its owner already, and the notes with it.
        let removed = self.driver.remove_notes(machine).await;
        tolerate(&[ErrorKind::StateConflict], removed)?;
        Ok(true)
    }
}

/// Whether MAAS shows a deployed machine as off although its BMC reports that it is on. The query corrects the stored state.
async fn is_wrongly_shown_off(maas: &Client, machine: &Machine) -> bool {
    let handle = maas.machine(&machine.system_id);
    machine.status == NodeStatus::Deployed
        && machine.power_state == PowerState::Off
        && matches!(handle.query_power_state().await, Ok(PowerState::On))
}

/// A reason has to fit into what MAAS keeps of it.
const MOST_CHARACTERS: usize = 200;
