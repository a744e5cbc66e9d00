//! Only what is broken is put right: whatever else a document says is left for `apply`.

use std::collections::BTreeMap;

use futures_util::future::BoxFuture;
use lifecycle_core::duration_text;
use maas_client::{Machine, MachineFilter};
use sdk_transport::{Error, ErrorKind};

use super::note::RepairNote;
use super::options::{RepairOptions, RepairPreview, RepairedServers, SilentServer};
use super::policy::Care;
use super::state::Repairs;
use crate::pools::codes::REPLACED;
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::file::PoolsFile;
use crate::pools::owner_of;
use crate::pools::reconciler::PoolsRollout;
use crate::pools::service::{Servers, Whose, left_alone, left_out};
use crate::pools::snapshot::{RETURNING, Seen};
use crate::pools::state::BetweenPolls;
use crate::pools::store::annotations::{JOINED, WORKER};
use crate::pools::watch::PoolsSource;
use crate::reconcile::operation::Reporter;
use crate::status::count;
use crate::{Operation, Problem};

impl Servers {
    /// What [`Servers::repair`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such cluster, or it has no such server; those of the clients.
    pub fn preview_repair<'a>(
        &'a self,
        options: &'a RepairOptions,
    ) -> BoxFuture<'a, Result<RepairPreview, Error>> {
        Box::pin(async move {
            let goal = self.goal().await?;
            let seen = self.driver.look_with_workers(&goal).await?.or_foreign();
            self.driver.look_for_silent(&goal, &seen, options).await
        })
    }

    /// Brings servers back that do not answer any more: step by step, as their document or `options` allow it, until all are ready or nothing more may be done.
    /// A machine of pools that cannot be brought back is marked as broken, and another one is taken. Where nothing is allowed nothing is done.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) for a step that is not possible, before anything begins; that or [`FailedState`](ErrorKind::FailedState) if servers stay
    /// silent after all that is allowed; [`NotFound`](ErrorKind::NotFound) for one that there is not; those of the clients.
    pub fn repair(&self, options: &RepairOptions) -> Operation<RepairedServers> {
        let (servers, options) = (self.clone(), options.clone());
        Operation::start(self.driver.clock.clone(), |report| async move {
            let goal = servers.goal().await?;
            let driver = &servers.driver;
            match &servers.whose {
                Whose::Pools(file) if options.watch => {
                    let source = PoolsSource::from((**file).clone());
                    let repairs = Repairs::of(&options);
                    report.set_resume_hint(left_out_of_service(&goal));
                    driver.go_on(&source, repairs, &report).await?;
                    Ok(RepairedServers::of(&goal, &Repairs::default(), &report))
                }
                _ => Box::pin(driver.carry_out_repair(&goal, &options, &report)).await,
            }
        })
    }
}

impl PoolDriver {
    /// What [`PoolDriver::repair`] would do. Changes nothing.
    ///
    /// # Errors
    /// As [`Servers::preview_repair`].
    pub fn preview_repair<'a>(
        &'a self,
        file: &'a PoolsFile,
        options: &'a RepairOptions,
    ) -> BoxFuture<'a, Result<RepairPreview, Error>> {
        Box::pin(async move { Servers::of_pools(self, file).preview_repair(options).await })
    }

    /// The servers of the pools to which the machine with this host name belongs, without their document: they can be repaired as far as somebody names them.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such machine, or it belongs to no pools; those of the client.
    pub fn servers_around<'a>(
        &'a self,
        hostname: &'a str,
    ) -> BoxFuture<'a, Result<Servers, Error>> {
        Box::pin(async move {
            let filter = MachineFilter::new().hostname([hostname.to_owned()]);
            let found = self.machines(&filter).await?;
            let Some(owner) = found.iter().find_map(owner_of) else {
                let message = format!("{hostname} belongs to no machine pools");
                return Err(Error::new(ErrorKind::NotFound, message));
            };
            Ok(Servers::undescribed(self, owner.cluster))
        })
    }

    /// Brings servers of a document's pools back that do not answer any more: see [`Servers::repair`].
    ///
    /// # Errors
    /// As there.
    pub fn repair(&self, file: &PoolsFile, options: &RepairOptions) -> Operation<RepairedServers> {
        Servers::of_pools(self, file).repair(options)
    }

    async fn carry_out_repair(
        &self,
        goal: &PoolsGoal,
        options: &RepairOptions,
        report: &Reporter,
    ) -> Result<RepairedServers, Error> {
        let name = &goal.spec.id;
        report.step(format!("looking at the servers of {name}"));
        let seen = self.look_with_workers(goal).await?;
        seen.check_owner("nothing is repaired")?;
        let preview = self.look_for_silent(goal, &seen, options).await?;
        let warned = preview
            .warnings
            .iter()
            .map(|it| it.message.clone())
            .collect();
        preview.warnings.into_iter().for_each(|it| report.warn(it));
        let allows = |it: &SilentServer| it.next.is_some();
        let (to_do, others): (Vec<_>, Vec<_>) = preview.machines.into_iter().partition(allows);
        others.iter().for_each(|it| report.step(it.to_string()));
        let mut repairs = Repairs::of(options);
        // Labels may ask for something where all answer.
        if !to_do.is_empty() || goal.kubernetes.is_some() {
            report.set_resume_hint(left_out_of_service(goal));
            repairs = match goal.document {
                Some(_) => {
                    let mut kept = BetweenPolls::repairing(repairs);
                    kept.warned = warned;
                    let rollout = PoolsRollout::new(self, goal, kept);
                    Box::pin(rollout.repair(report)).await?
                }
                None => Box::pin(self.repair_workers(goal, repairs, options, report)).await?,
            };
        }
        match repairs.given_up.first_key_value() {
            Some((hostname, why)) => {
                let message = format!("{hostname} could not be brought back: {why}");
                let hint = match goal.manager {
                    Some(_) => {
                        "look at its console; its cluster replaces it once its `Machine` is deleted"
                    }
                    None => {
                        "look at its console; `palette-maas pools remove` has another one take its place"
                    }
                };
                Err(Error::new(ErrorKind::FailedState, message).with_hint(hint))
            }
            None => Ok(RepairedServers {
                silent: others.into_iter().map(|server| server.name).collect(),
                ..RepairedServers::of(goal, &repairs, report)
            }),
        }
    }

    /// The servers that do not answer, or that somebody has named, and what comes next for each.
    async fn look_for_silent(
        &self,
        goal: &PoolsGoal,
        seen: &Seen,
        options: &RepairOptions,
    ) -> Result<RepairPreview, Error> {
        let name = &goal.spec.id;
        seen.held()?;
        seen.check_pause()?;
        if let Some(document) = &goal.document {
            self.check_region(document).await?;
        }
        let known: Vec<&str> = seen.ours().map(|(it, _)| &*it.hostname).collect();
        if let Some(unknown) = options.machines.iter().find(|it| !known.contains(&&***it)) {
            let message = format!("{name} has no server {unknown}");
            return Err(Error::new(ErrorKind::NotFound, message)
                .with_hint(format!("it has {}", known.join(", "))));
        }
        let named = options.machines.iter().cloned().collect();
        let cares = Care::of_pools(goal, options.allowed.as_ref(), &named);
        let (mut machines, mut warnings) = (Vec::new(), seen.foreign_warnings());
        warnings.extend(seen.owner_blocker());
        let mut silent: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for (machine, owner) in seen.ours() {
            let is_meant = |care: &&Care| {
                owner.pool.as_ref() == Some(&care.pool)
                    && (!care.only_named || named.contains(&machine.hostname))
            };
            if cares.iter().any(|care| is_meant(&care))
                && let Some(why) = left_out(seen, machine)
            {
                warnings.push(left_alone(machine, &why));
            }
            let is_named = named.contains(&machine.hostname);
            let is_in_use = machine.workload_annotations.contains_key(JOINED);
            if !is_in_use || RETURNING.contains(&machine.status) {
                continue;
            }
            let why = self.why_unready(goal, seen, machine, owner).await;
            let pool = owner.pool.clone().unwrap_or_default();
            if why.is_some() {
                silent
                    .entry(pool.clone())
                    .or_default()
                    .push(&machine.hostname);
            }
            let why = why.or_else(|| is_named.then(|| "somebody wants it repaired".to_owned()));
            let Some(why) = why else { continue };
            if is_named && goal.kubernetes.is_none() {
                check_no_worker(machine)?;
            }
            let note = RepairNote::of(machine).fresh(seen.at_ms);
            let care = cares.iter().find(|it| it.pool == pool);
            let care = care.filter(|it| is_named || !it.only_named);
            let since_ms = note.since_ms.unwrap_or(seen.at_ms);
            let next = care.and_then(|it| {
                it.next(since_ms, is_named.then_some(seen.at_ms), &note, seen.at_ms)
            });
            machines.push(SilentServer {
                name: machine.hostname.clone(),
                pool,
                why,
                since_ms: note.since_ms,
                next: next.map(|(next, _)| next.to_string()),
                next_ms: next.map(|(_, at_ms)| at_ms.max(seen.at_ms)),
            });
        }
        for care in &cares {
            let of_pool = seen
                .ours()
                .filter(|(_, owner)| owner.pool.as_ref() == Some(&care.pool));
            let silent = silent.remove(&care.pool).unwrap_or_default();
            warnings.extend(care.too_many(&silent, count(of_pool)));
        }
        // It looks after the servers until then, too.
        let first_s = cares.iter().filter_map(|care| care.repair.first_s()).min();
        if let (Some(given_up_s), Some(first_s)) = (seen.cluster.remediation_timeout_s, first_s)
            && given_up_s <= first_s
        {
            let (given_up, first) = (duration_text(given_up_s), duration_text(first_s));
            let message = format!(
                "the health check of {name} replaces a silent server after {given_up}, before anything is tried with it after {first}"
            );
            warnings.push(Problem::warning(REPLACED, message));
        }
        Ok(RepairPreview {
            name: name.clone(),
            machines,
            warnings,
        })
    }
}

/// What a repair leaves that is stopped.
fn left_out_of_service(goal: &PoolsGoal) -> String {
    let name = &goal.spec.id;
    format!("a server of {name} may be out of service: the same call goes on")
}

/// Refuses a worker of a Kubernetes cluster whose kubeconfig nobody has named: its pods could not leave first.
fn check_no_worker(machine: &Machine) -> Result<(), Error> {
    if !machine.workload_annotations.contains_key(WORKER) {
        return Ok(());
    }
    let name = &machine.hostname;
    let message = format!(
        "{name} is a worker of a Kubernetes cluster, and nothing says how its pods can leave"
    );
    let hint =
        format!("name its document with `kubernetes`: `palette-maas repair FILE --machine {name}`");
    Err(Error::invalid_input(message).with_hint(hint))
}

impl RepairedServers {
    pub(super) fn of(goal: &PoolsGoal, repairs: &Repairs, report: &Reporter) -> Self {
        Self {
            name: goal.spec.id.clone(),
            machines: repairs.back.iter().cloned().collect(),
            replaced: repairs.replaced.iter().cloned().collect(),
            silent: Vec::new(),
            duration_s: report.duration_s(),
        }
    }
}
