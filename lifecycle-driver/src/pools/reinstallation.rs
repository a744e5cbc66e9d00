//! Machines that are to be installed anew themselves: whether they can be, before they are given back, and what may come in between.

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{Code, Finding};
use maas_client::Machine;
use sdk_transport::{Error, ErrorKind};

use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::snapshot::Seen;
use super::sticky::disks::{Chosen, Keeps, choose, names};
use super::store::annotations;
use super::store::annotations::REVISION;
use super::template::Template;
use crate::Problem;

/// What every plan of pools says whose machines stay the same ones.
pub(super) fn risk(document: &PoolsDocument) -> Option<Finding> {
    let mut pools = document.pools.iter().enumerate();
    let (index, _) = pools.find(|(_, pool)| pool.same_machine)?;
    let message = "for some seconds MAAS has a server as Ready before it is installed anew: other programs than this one could take it";
    let hint = "put the servers into a resource pool that nobody else takes machines from";
    let path = format!("/pools/{index}/same_machine");
    Some(Finding::new(Code::FreeForAMoment, path, message).hint(hint))
}

/// A name that is taken for that of a forgotten disk can as well be a mistake: then the disk that was meant is cleared.
fn unknown_disks(machine: &Machine, chosen: &Chosen, path: &str) -> Option<Problem> {
    if chosen.unknown.is_empty() {
        return None;
    }
    let disks = machine.physicalblockdevice_set.iter();
    let cleared = names(disks.filter(|disk| chosen.note.others.contains(&disk.id)));
    let message = format!(
        "MAAS lists no disk {} of {}, and nothing says that it was kept before; these are cleared: {cleared}",
        chosen.unknown.join(" or "),
        machine.hostname
    );
    let problem = Problem::new(Code::NotFound, path, message).into_warning();
    Some(problem.hint("correct the name if one of them is meant"))
}

impl PoolDriver {
    /// Machines among `releases` that would not come back to their pool, because nobody can tell which of their disks are to be kept; and warnings
    /// of disks that may be misspelt.
    ///
    /// # Errors
    /// Those of the client.
    pub(super) async fn lost_by_release(
        &self,
        file: &PoolsFile,
        seen: &Seen,
        releases: &[String],
    ) -> Result<Vec<Problem>, Error> {
        let document = &file.document;
        let spec = file.plan()?;
        let mut problems = Vec::new();
        for (index, pool) in document.pools.iter().enumerate() {
            let revision = spec.pool(&pool.name).map(|pool| &pool.revision);
            let goes = |machine: &Machine| {
                releases.contains(&machine.hostname)
                    && machine.workload_annotations.get(REVISION) != revision
            };
            let own = seen.ours().filter(|(machine, owner)| {
                owner.pool.as_ref() == Some(&pool.name) && goes(machine)
            });
            let own: Vec<&Machine> = own.map(|(machine, _)| machine).collect();
            if own.is_empty() || pool.keep_disks.is_empty() {
                continue;
            }
            let tag = annotations::pool_tag(&document.name, &pool.name);
            let keeps = Keeps {
                tag: &tag,
                disks: &pool.keep_disks,
            };
            let comment = self.comment_of(&tag).await?.unwrap_or_default();
            let path = format!("/pools/{index}/keep_disks");
            let lost = own
                .into_iter()
                .filter_map(|it| match choose(it, keeps, &comment) {
                    Ok(chosen) => unknown_disks(it, &chosen, &path),
                    Err(error) => Some(Problem::from_error(&error).at(&path)),
                });
            problems.extend(lost.map(|problem| problem.located(&file.positions)));
        }
        Ok(problems)
    }

    /// Whether a machine that is outdated can be installed anew as its pool wants it, right before it begins to leave.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if nobody can tell which of its disks are to be kept.
    pub(super) async fn check_return(
        &self,
        machine: &Machine,
        template: Option<&Template>,
    ) -> Result<(), Error> {
        let is_outdated = |template: &&Template| {
            machine.workload_annotations.get(REVISION) != Some(&template.revision)
        };
        let Some(keeps) = template.filter(is_outdated).and_then(Template::keeps) else {
            return Ok(());
        };
        let chosen = self.kept_disks_of(machine, keeps).await?;
        chosen.map(drop).map_err(|error| {
            let stays = format!("{} stays as it is: {}", machine.hostname, error.message());
            let stays = Error::new(ErrorKind::StateConflict, stays);
            match error.hint() {
                Some(hint) => stays.with_hint(hint.to_owned()),
                None => stays,
            }
        })
    }
}
