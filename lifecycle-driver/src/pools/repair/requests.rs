//! What Kubernetes asks for by labels on nodes: a restart, or another server.

use lifecycle_core::Millis;
use lifecycle_core::spec::{RepairStep, label_of};
use maas_client::Machine;
use sdk_transport::Error;

use super::health::Unhealthy;
use super::note::RepairNote;
use super::policy::Care;
use crate::pools::poll::Poll;
use crate::pools::service::ToRepair;
use crate::pools::store::annotations::REMOVED;

/// A restart that was asked for and not possible is tried again after this time.
const AGAIN_AFTER_MS: Millis = 3_600_000;

impl Poll<'_> {
    /// Does what is asked for by labels on the nodes of a pool, if there is room for it.
    pub(super) async fn answer_requests(
        &mut self,
        care: &Care,
        found: &mut Unhealthy<'_>,
    ) -> Result<(), Error> {
        let (driver, seen, report) = (self.driver, self.seen, self.report);
        let Some(workers) = &seen.workers else {
            return Ok(());
        };
        for (machine, owner) in seen.ours() {
            let id = &machine.system_id;
            if owner.pool.as_ref() != Some(&care.pool) || self.kept.repairs.is_at(id) {
                continue;
            }
            let asks = |label: &str| {
                let (key, value) = label_of(label)?;
                (workers.label(id, key) == Some(value)).then(|| key.to_owned())
            };
            if let Some(key) = asks(&care.repair.replace_label) {
                if machine.workload_annotations.contains_key(REMOVED) {
                    continue;
                }
                let why = match self.why_refused(care, machine, found, true) {
                    Some(why) => Some(why),
                    None => driver.why_not_replaced(machine).await?,
                };
                match why {
                    None => {
                        let why = format!("the label {key} asks for another server");
                        self.set_aside(machine, &why).await?;
                        found.leaves(id);
                    }
                    Some(why) => {
                        self.refuse(machine, "NotReplaced", &why).await?;
                    }
                }
                continue;
            }
            let Some(key) = asks(&care.repair.restart_label) else {
                continue;
            };
            // Whoever asks decides what comes after that.
            found.silent.retain(|it| it.machine.system_id != *id);
            let mut note = RepairNote::of(machine);
            let boot_id = workers.boot_id(id).unwrap_or_default();
            if let Some((at_ms, before)) = &note.asked {
                if *before != boot_id && workers.why_not_ready(id).is_none() {
                    // It has started since, and a program has ended before it could say so.
                    self.answer(&key, id, None).await?;
                    continue;
                }
                if seen.at_ms.saturating_sub(*at_ms) < AGAIN_AFTER_MS {
                    self.kept.repairs.is_due_at(at_ms + AGAIN_AFTER_MS);
                    continue;
                }
            }
            let why = match self.why_refused(care, machine, found, false) {
                Some(why) => Some(why),
                None => driver.why_not_repaired(seen, machine).await?,
            };
            if let Some(why) = why {
                self.refuse(machine, "NotRestarted", &why).await?;
                continue;
            }
            report.step(format!(
                "the label {key} asks for a restart of {}",
                machine.hostname
            ));
            note.asked = Some((seen.at_ms, boot_id));
            self.remember(machine, &note).await?;
            let server = ToRepair {
                system_id: id.clone(),
                hostname: machine.hostname.clone(),
                step: RepairStep::Restart,
                tests: Vec::new(),
                is_silent: workers.why_not_ready(id).is_some(),
                may_cut_power: care.repair.power_cycle_after_s.is_some(),
            };
            found.leaves(id);
            self.kept
                .repairs
                .begin(driver, self.goal, server, Some(key), report);
        }
        Ok(())
    }

    /// Why nothing is done now that was asked for.
    fn why_refused(
        &self,
        care: &Care,
        machine: &Machine,
        found: &Unhealthy<'_>,
        is_replaced: bool,
    ) -> Option<String> {
        let others = found.others(&machine.system_id);
        if machine.locked {
            Some("it is locked".to_owned())
        } else if self.seen.is_in_maintenance(machine) {
            Some("somebody works on it".to_owned())
        } else if others >= care.max_parallel {
            let most = care.max_parallel;
            Some(format!(
                "{others} others of {} are away, and {most} may be",
                care.pool
            ))
        } else if is_replaced {
            self.seen.cluster.tests_unsupported_reason.clone()
        } else {
            None
        }
    }

    /// Says on the node, and here, why nothing is done. The label stays.
    async fn refuse(&mut self, machine: &Machine, reason: &str, why: &str) -> Result<(), Error> {
        let words = format!(
            "{} is asked for by a label and stays as it is: {why}",
            machine.hostname
        );
        if self.kept.tell_once(words, self.report)
            && let Some(workers) = &self.seen.workers
        {
            workers
                .say(&machine.system_id, reason, why, self.seen.at_ms)
                .await?;
        }
        Ok(())
    }

    /// Takes the label away after a restart, or says on the node why there was none.
    pub(super) async fn answer(
        &mut self,
        label: &str,
        system_id: &str,
        failure: Option<&Error>,
    ) -> Result<(), Error> {
        let (Some(workers), Some(machine)) = (&self.seen.workers, self.seen.machine(system_id))
        else {
            return Ok(());
        };
        if let Some(error) = failure {
            let why = error.message();
            return workers
                .say(system_id, "NotRestarted", why, self.seen.at_ms)
                .await;
        }
        workers.take_label_away(system_id, label).await?;
        let note = RepairNote {
            asked: None,
            ..RepairNote::of(machine)
        };
        self.remember(machine, &note).await
    }
}
