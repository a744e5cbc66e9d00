//! Pools are given back, whole.

use std::fmt;

use call_definitions::plain;
use futures_util::future::BoxFuture;
use lifecycle_core::duration_text;
use sdk_transport::{Error, ErrorKind, write_escaped};

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::guard::Unagreed;
use super::locks::check_unlocked;
use super::reconciler::{PoolsRollout, STUCK};
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::store::lease::NOTHING;
use crate::deletion::DeletionPreview;
use crate::reconcile::operation::Reporter;
use crate::{Agreement, Operation, Problem, Purpose};

/// How the errors end that stop a deletion before it starts.
const NOT_RELEASED: &str = "nothing is given back";

/// Pools whose machines were given back; without machines, what an earlier run had left of them is gone.
#[plain]
pub struct ReleasedPools {
    /// Whose they were.
    pub name: String,
    /// The host names.
    pub machines: Vec<String>,
    /// How long it took, seconds on the driver's clock.
    pub duration_s: u32,
}

impl fmt::Display for ReleasedPools {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, machines) = (&self.name, self.machines.join(", "));
        if machines.is_empty() {
            return write_escaped!(
                f,
                "{name}: MAAS has its machines back, and keeps them for nobody"
            );
        }
        let time = duration_text(self.duration_s);
        write_escaped!(
            f,
            "{name}: MAAS has its machines back after {time}: {machines}"
        )
    }
}

impl PoolDriver {
    /// Gives all machines of these pools back, whatever runs on them. See [`PoolDriver::give_back`] for workers of a Kubernetes cluster.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if there are none; those of the client.
    pub fn delete(&self, name: &str) -> Operation<ReleasedPools> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            driver.release_all(&name, &report).await
        })
    }

    /// Gives all machines of a document's pools back. If they are workers of a Kubernetes cluster, they are drained first and leave it.
    ///
    /// # Errors
    /// As [`PoolDriver::delete`]; [`Refused`](sdk_transport::ErrorKind::Refused) if pods cannot leave, with what keeps them.
    pub fn give_back(&self, file: &PoolsFile) -> Operation<ReleasedPools> {
        let (driver, file) = (self.clone(), file.clone());
        Operation::start(self.clock.clone(), |report| async move {
            if file.document.kubernetes.is_some() {
                driver.empty_and_release(&emptied(&file), &report).await
            } else {
                driver.release_all(&file.document.name, &report).await
            }
        })
    }

    /// What [`PoolDriver::delete`] would do; with the document of pools whose machines are workers, what [`PoolDriver::give_back`] would do. Changes nothing.
    ///
    /// # Errors
    /// Those of the client. What stands in the way is in [`DeletionPreview::blockers`].
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
        file: Option<&'a PoolsFile>,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(async move {
            let seen = Seen::look(self, name, None).await?.or_foreign();
            let mut blockers = match seen.held().and_then(|_| seen.check_maintenance()) {
                Ok(()) => Vec::new(),
                Err(error) => vec![Problem::from_error(&error)],
            };
            let owned = seen.check_owner(NOT_RELEASED);
            let unlocked = owned.and_then(|()| check_unlocked(seen.held_machines(), NOT_RELEASED));
            blockers.extend(unlocked.err().iter().map(Problem::from_error));
            if let Some(file) = file.filter(|file| file.document.kubernetes.is_some()) {
                blockers.extend(self.preview(&emptied(file)).await?.blockers);
            }
            let agreement = self.to_delete(&seen).seal();
            Ok(DeletionPreview::new(agreement, blockers))
        })
    }

    /// What the deletion of these pools would need to be agreed to.
    fn to_delete(&self, seen: &Seen) -> Agreement {
        let document = String::new();
        Agreement::new(Purpose::Delete, &seen.name, self.place(), document)
            .of_machines(seen, |_| true)
    }

    pub(super) async fn release_all(
        &self,
        name: &str,
        report: &Reporter,
    ) -> Result<ReleasedPools, Error> {
        let began = report.local_timestamp();
        let seen = Seen::look(self, name, None).await?;
        let began = report.corrected_ms(began);
        let Some(machines) = self.to_release(&seen).await? else {
            return Ok(ReleasedPools::left_over(name));
        };
        check_unlocked(seen.held_machines(), NOT_RELEASED)?;
        let needed = self.to_delete(&seen).seal();
        self.limits.check(&needed, needed.machines_lost(), None)?;
        let unagreed = Unagreed::compare(self.limits.agreement.as_deref(), &needed, &seen);
        let mut spec = seen.empty_pools();
        spec.delete_requested_ms = Some(began);
        report
            .announce(format!("giving back the machines of {name}"))
            .await;
        report.set_resume_hint(format!(
            "machines of {name} may be left: the same call goes on"
        ));
        // Whether all pools were ever complete makes no difference here.
        let mut kept = BetweenPolls::default();
        kept.record.provisioned_ms = Some(began);
        kept.unagreed = unagreed;
        kept.losses.ignore_document_limit();
        let goal = PoolsGoal {
            fingerprint: NOTHING.to_owned(),
            ..PoolsGoal::without_document(spec)
        };
        PoolsRollout::new(self, &goal, kept).finish(report).await?;
        self.forget(name).await?;
        Ok(ReleasedPools {
            name: name.to_owned(),
            machines,
            duration_s: report.duration_s(),
        })
    }

    /// The host names of the machines that are to be given back. Nothing if an earlier run has done that and was killed before its end: the rest is
    /// removed.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is nothing of these pools, [`StateConflict`](ErrorKind::StateConflict) if somebody works on one.
    async fn to_release(&self, seen: &Seen) -> Result<Option<Vec<String>>, Error> {
        let name = &seen.name;
        seen.check_owner(NOT_RELEASED)?;
        let machines = match seen.held() {
            Err(_) if self.forget(name).await? => return Ok(None),
            held => held?,
        };
        seen.check_maintenance()?;
        Ok(Some(machines))
    }

    /// Gives the machines of a document back whose pools are all of size 0.
    pub(super) async fn empty_and_release(
        &self,
        file: &PoolsFile,
        report: &Reporter,
    ) -> Result<ReleasedPools, Error> {
        let name = &file.document.name;
        let seen = Seen::look(self, name, None).await?;
        let Some(machines) = self.to_release(&seen).await? else {
            return Ok(ReleasedPools::left_over(name));
        };
        let hint = "the same call goes on once what runs on them can move or has ended";
        let emptied = match self.carry_out(file, Purpose::Delete, report).await {
            Err(error) if error.code() == STUCK => return Err(error.with_hint(hint)),
            emptied => emptied?,
        };
        self.forget(name).await?;
        Ok(ReleasedPools {
            name: emptied.name,
            machines,
            duration_s: emptied.duration_s,
        })
    }
}

impl ReleasedPools {
    fn left_over(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            machines: Vec::new(),
            duration_s: 0,
        }
    }
}

impl Seen {
    /// The host names of all machines of these pools.
    pub(super) fn held(&self) -> Result<Vec<String>, Error> {
        let machines: Vec<String> = self.ours().map(|(it, _)| it.hostname.clone()).collect();
        if machines.is_empty() {
            let message = format!("no machine belongs to {}", self.name);
            return Err(Error::new(ErrorKind::NotFound, message)
                .with_hint("look at the name in the document, and at whose key of MAAS this is"));
        }
        Ok(machines)
    }
}

/// The same document without a machine.
fn emptied(file: &PoolsFile) -> PoolsFile {
    let mut file = file.clone();
    file.document
        .pools
        .iter_mut()
        .for_each(|pool| pool.size = 0);
    file
}
