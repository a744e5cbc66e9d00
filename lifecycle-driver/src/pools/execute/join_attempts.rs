//! The new machines that the engine has given up, since one last joined their pool.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Millis, RecordField, Verb};
use sdk_transport::Error;

use crate::pools::plan::TickPlan;
use crate::reconcile::reporter::Reporter;
use crate::status::failed_attempts::{FailedAttempts, Failure};

pub(crate) const JOIN_HINT: &str =
    "check the pool's image and `user_data`, in which a join token may have expired";

#[derive(Default)]
pub(crate) struct JoinAttempts {
    by_pool: BTreeMap<String, FailedAttempts>,
    /// The system ID and allocation time of each failed member, which stays for several ticks.
    counted: BTreeSet<(String, Millis)>,
}

impl JoinAttempts {
    pub(crate) fn observe(&mut self, plan: &TickPlan) {
        let snapshot = &plan.snapshot;
        self.counted
            .retain(|(id, _)| snapshot.owners.contains_key(id));

        for machine in snapshot
            .member_machines()
            .filter(|machine| !machine.joined.is_set())
        {
            let id = &machine.system_id;
            let remembered = plan
                .decision
                .memory
                .machines
                .get(id)
                .and_then(|memory| memory.failures.iter().max());
            let Some((&failed_ms, begun_ms)) = remembered.zip(machine.created.at_ms()) else {
                continue;
            };
            if failed_ms < begun_ms || !self.counted.insert((id.clone(), begun_ms)) {
                continue;
            }

            let reason = snapshot
                .health_failure(machine)
                .unwrap_or_else(|| "it was not ready in time".to_owned());
            let cause = format!("{} did not join: {reason}", machine.hostname);
            let attempts = self
                .by_pool
                .entry(machine.pool_name().to_owned())
                .or_default();
            attempts.extend([Failure {
                failed_ms,
                begun_ms,
                cause,
            }]);
        }

        for action in &plan.actions {
            if matches!(
                action.verb,
                Verb::Record {
                    field: RecordField::JoinedMs,
                    ..
                }
            ) {
                self.by_pool.remove(action.pool().unwrap_or_default());
            }
        }
    }

    pub(crate) fn check(&mut self, fails_fast: bool, report: &Reporter) -> Result<(), Error> {
        self.by_pool.iter_mut().try_for_each(|(pool, attempts)| {
            attempts.check(&format!("pool \"{pool}\""), fails_fast, report, |error| {
                error.with_hint(JOIN_HINT)
            })
        })
    }

    pub(crate) fn has_failures(&self) -> bool {
        !self.by_pool.is_empty()
    }

    pub(crate) fn add_causes(&self, error: Error) -> Error {
        self.by_pool
            .values()
            .fold(error, |error, attempts| attempts.add_causes(error))
    }
}
