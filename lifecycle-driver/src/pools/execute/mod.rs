//! The engine's actions, carried out on MAAS.

pub(super) mod release;
pub(super) mod testing;

use std::borrow::Cow;

use lifecycle_core::spec::MachinePool;
use lifecycle_core::{Action, Erase, Millis, RecordField, Verb};
use maas_client::{AllocateOptions, Machine, MachineFilter, NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind};

use super::addresses;
use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::poll::Poll;
use super::refusals::is_refused_machine;
use super::snapshot::Seen;
use super::store::annotations;
use super::store::annotations::{
    AGREED, COMPLETE, CREATED, ERASE, JOINED, NEW, NODE_ANNOTATION, NOTHING_KEPT, OURS, REVISION,
    STARTED, TESTED, WORKER,
};
use super::store::ownership::{Origin, is_same_node, node_name};
use super::template::Template;
use crate::inventory::list_images;
use crate::problem::if_found;
use crate::{IN_MAINTENANCE, Problem};

/// Somebody else was faster, or MAAS cannot do it now: the next poll shows what is to do then.
pub(super) fn may_pass(error: &Error) -> bool {
    error.is_retryable()
        || error.code() == IN_MAINTENANCE
        || matches!(
            error.kind(),
            ErrorKind::NoMatchingMachine
                | ErrorKind::StateConflict
                | ErrorKind::NotFound
                | ErrorKind::OutcomeUnknown
                | ErrorKind::ServerError
                | ErrorKind::Unavailable
        )
}

impl Poll<'_> {
    /// Carries one action out under its guard, which was looked at before. What another machine or a later look may cure is told, not returned.
    pub(super) async fn act(&mut self, action: &Action) -> Result<(), Error> {
        // Boxed, since an operation would else hold all of them at once, also on the stack of builds that are not optimised.
        let done = Box::pin(self.try_to(action)).await;
        match done {
            Err(error) if may_pass(&error) || is_refused_machine(&action.verb, &error) => {
                if let Verb::Release { system_id, .. } = &action.verb
                    && let Some(machine) = self.seen.machine(system_id)
                {
                    self.kept.was_given_back(machine, Some(&error), self.report);
                    return Ok(());
                }
                if let Verb::Deploy { system_id, .. } = &action.verb {
                    self.kept.refused(system_id, &error);
                }
                self.kept.warn(Problem::from_error(&error), self.report);
                Ok(())
            }
            done => done,
        }
    }

    async fn try_to(&mut self, action: &Action) -> Result<(), Error> {
        let (driver, seen) = (self.driver, self.seen);
        let template = action.pool().and_then(|pool| self.goal.templates.get(pool));
        match (&action.verb, seen.target_of(action)) {
            (Verb::Allocate { .. }, Some(machine)) => {
                Box::pin(self.take(action, machine, template)).await
            }
            (Verb::Deploy { .. }, Some(machine)) => match template {
                Some(template) => Box::pin(self.deploy(machine, template)).await,
                None => Ok(()),
            },
            (
                Verb::Record {
                    field, node, value, ..
                },
                _,
            ) => self.record(field, node.as_deref(), *value).await,
            (Verb::Drain { .. }, Some(machine)) => {
                driver.check_return(machine, template).await?;
                self.let_go(machine).await.map(drop)
            }
            (Verb::CancelDrain { .. }, Some(machine)) => self.keep_after_all(machine).await,
            (Verb::Release { erase, .. }, Some(machine)) => {
                let given = template.map(|template| (template, *erase));
                Box::pin(self.give_away(machine, given)).await
            }
            (Verb::PowerOn { .. }, Some(machine)) => Box::pin(self.power_on(machine)).await,
            (Verb::DeleteNodeObject { node }, _) => match &seen.workers {
                Some(workers) => workers.delete(node).await,
                None => Ok(()),
            },
            // Workers have nothing of the other actions, and a machine that is gone needs nothing.
            _ => Ok(()),
        }
    }

    /// Powers on a member that MAAS shows as off, unless its BMC reports otherwise.
    async fn power_on(&mut self, machine: &Machine) -> Result<(), Error> {
        let driver = self.driver;
        let Some(now) = driver.still_ours(self.seen, machine).await? else {
            return Ok(());
        };
        let handle = driver.maas.machine(&now.system_id);
        if handle.query_power_state().await? != PowerState::Off {
            return Ok(());
        }
        addresses::secure(driver, &now, self.report).await?;
        let step = format!("switching {} on", now.hostname);
        self.report.announce(step).await;
        self.kept.unagreed.has_acted();
        driver.gate().power_on_if_off(&now).await.map(drop)
    }

    /// Notes a moment that the engine wants to know later.
    async fn record(
        &mut self,
        field: &RecordField,
        node: Option<&str>,
        at_ms: Millis,
    ) -> Result<(), Error> {
        match field {
            RecordField::JoinedMs => {
                if let Some(machine) = node.and_then(|node| self.seen.machine_of(node)) {
                    let mut marks = vec![(JOINED, at_ms.to_string())];
                    marks.extend(addresses::annotation(machine));
                    marks.extend(
                        self.goal
                            .kubernetes
                            .as_ref()
                            .map(|_| (WORKER, "yes".to_owned())),
                    );
                    self.driver.write(self.seen, machine, marks).await?;
                }
            }
            RecordField::ProvisionedMs => {
                self.kept.record.provisioned_ms = Some(at_ms);
                for machine in self.seen.held_machines() {
                    let marks = vec![(COMPLETE, at_ms.to_string())];
                    self.driver.write(self.seen, machine, marks).await?;
                }
            }
            RecordField::UpdateStartedMs => self.kept.record.update_started_ms = Some(at_ms),
            _ => {}
        }
        Ok(())
    }

    /// Allocates a free machine, which is the lock, and writes on it whose it is.
    async fn take(
        &mut self,
        action: &Action,
        machine: &Machine,
        template: Option<&Template>,
    ) -> Result<(), Error> {
        let (driver, report) = (self.driver, self.report);
        let (cluster, pool) = (action.cluster(), action.pool());
        let (cluster, pool) = (cluster.unwrap_or_default(), pool.unwrap_or_default());
        let system_id = &machine.system_id;
        let node = node_name(pool, system_id);
        let mut marks = vec![
            (NODE_ANNOTATION, format!("{cluster}/{pool}/{node}")),
            (CREATED, report.now_ms().to_string()),
            // Of an earlier time.
            (TESTED, String::new()),
        ];
        marks.extend(self.kept.signature(report));
        let agreed = driver.limits.agreement.as_ref();
        marks.extend(agreed.map(|agreed| (AGREED, agreed.id.clone())));
        match template.map(|template| template.erase) {
            Some(Erase::Quick) => marks.push((ERASE, "quick".to_owned())),
            Some(Erase::Secure) => marks.push((ERASE, "secure".to_owned())),
            Some(Erase::None) | None => {}
        }
        // MAAS forgets disks only while the machine is Ready. Whoever allocates it then is the one who installs it.
        let forgotten = match template.and_then(Template::keeps) {
            Some(keeps) => Some(driver.forget_kept_disks(system_id, keeps).await?),
            None => None,
        };
        let agent_name = annotations::agent_name(cluster);
        let options = AllocateOptions::new()
            .system_id([system_id.clone()])
            .agent_name(&*agent_name);
        let allocated = driver.gate().allocate(&options).await;
        if let Err(error) = allocated
            && !driver
                .is_taken(system_id, agent_name.clone(), &error)
                .await?
        {
            return Err(match &forgotten {
                Some(disks) => driver.give_disks_back(disks, &agent_name, error).await,
                None => error,
            });
        }
        let tag = template.and_then(|template| template.member.as_ref());
        if tag.is_some_and(|tag| !machine.tag_names.contains(tag)) {
            marks.push((NEW, "yes".to_owned()));
        }
        if tag.is_some() && forgotten.is_none() {
            marks.push((NOTHING_KEPT, "yes".to_owned()));
        }
        let complete = self.kept.record.provisioned_ms;
        marks.extend(complete.map(|at| (COMPLETE, at.to_string())));
        driver.mark(system_id, marks).await
    }

    /// Deploys an allocated machine, and notes what it is made from once MAAS has agreed: another program may install it from another document.
    async fn deploy(&mut self, machine: &Machine, template: &Template) -> Result<(), Error> {
        let (driver, seen) = (self.driver, self.seen);
        // If it is not allocated any more, another program has begun.
        let is_allocated = |now: &Machine| now.status == NodeStatus::Allocated;
        let now = driver.still_ours(seen, machine).await?.filter(is_allocated);
        let Some(now) = now else { return Ok(()) };
        if !self.may_install(&now, template).await? {
            return Ok(());
        }
        self.report
            .announce(format!("deploying {}", now.hostname))
            .await;
        // Whoever hears that may take long, and somebody else the machine.
        let now = driver.still_ours(seen, machine).await?.filter(is_allocated);
        let Some(now) = now else { return Ok(()) };
        self.prepare(&now, template).await?;
        let node = now.workload_annotations.get(NODE_ANNOTATION);
        let origin = Origin {
            node: node.cloned().unwrap_or_default(),
            revision: template.revision.clone(),
        };
        // Should it be given back at this very moment, MAAS takes it anew: then for these pools, and they find it.
        let options = template
            .deployment()
            .agent_name(annotations::agent_name(&seen.name))
            .comment(origin.comment());
        driver.gate().deploy(&now, &options).await?;
        let started = driver.now_ms().to_string();
        let marks = vec![(REVISION, origin.revision), (STARTED, started)];
        driver.mark(&machine.system_id, marks).await
    }
}

impl PoolDriver {
    /// Images that MAAS does not have: nothing begins then.
    pub(super) async fn missing_images(&self, file: &PoolsFile) -> Result<Vec<Problem>, Error> {
        let known = list_images(&self.maas).await?;
        let pools = file.document.pools.iter().enumerate();
        let missing =
            pools.filter(|(_, pool)| !known.iter().any(|image| image.has_name(&pool.image)));
        let mut names: Vec<&str> = known.iter().map(|image| &*image.name).collect();
        names.dedup();
        let problems = missing.map(|(index, pool)| {
            let path = format!("/pools/{index}/image");
            let message = format!("MAAS has no image {}", pool.image);
            let problem = Problem::new(lifecycle_core::Code::NotFound, path, message);
            let problem = problem.hint(format!("there is: {}", names.join(", ")));
            problem.located(&file.positions)
        });
        Ok(problems.collect())
    }

    /// The same document, as it is to be carried out on this region now.
    pub(super) async fn as_in_region<'a>(
        &self,
        file: &'a PoolsFile,
    ) -> Result<Cow<'a, PoolsFile>, Error> {
        self.with_sizes(self.with_releases(file).await?).await
    }

    /// The same document, with the names of releases in place of numbers: `22.04` is what MAAS calls `jammy` on the machines.
    async fn with_releases<'a>(&self, file: &'a PoolsFile) -> Result<Cow<'a, PoolsFile>, Error> {
        let is_number = |pool: &MachinePool| {
            let release = pool.image.rsplit('/').next().unwrap_or_default();
            release.starts_with(|first: char| first.is_ascii_digit())
        };
        if !file.document.pools.iter().any(is_number) {
            return Ok(Cow::Borrowed(file));
        }
        let known = list_images(&self.maas).await?;
        let mut file = file.clone();
        for pool in file
            .document
            .pools
            .iter_mut()
            .filter(|pool| is_number(pool))
        {
            if let Some(image) = known.iter().find(|image| image.has_name(&pool.image)) {
                pool.image.clone_from(&image.name);
            }
        }
        Ok(Cow::Owned(file))
    }

    /// Whether a machine was allocated although the answer was lost. Somebody else may have been faster, also a program with the same pools.
    async fn is_taken(
        &self,
        system_id: &str,
        agent_name: String,
        error: &Error,
    ) -> Result<bool, Error> {
        if error.kind() != ErrorKind::OutcomeUnknown {
            return Ok(false);
        }
        let filter = MachineFilter::new()
            .system_id([system_id.to_owned()])
            .agent_name([agent_name]);
        let found = self.machines(&filter).await?;
        let is_marked = |it: &Machine| it.workload_annotations.contains_key(NODE_ANNOTATION);
        let caller = self.identity.caller(&found).await?;
        Ok(found.iter().any(|it| caller.owns(it) && !is_marked(it)))
    }

    /// The machine as it is now, if it is still held for the same node as when it was seen: others use the same key of MAAS.
    pub(super) async fn still_ours(
        &self,
        seen: &Seen,
        machine: &Machine,
    ) -> Result<Option<Machine>, Error> {
        let system_id = &machine.system_id;
        let now = if_found(self.maas.machine(system_id).get().await)?;
        let Some(now) = now.filter(|now| is_same_node(machine, now)) else {
            return Ok(None);
        };
        if !self.identity.owns(&now).await? {
            return Ok(None);
        }
        if now.workload_annotations.contains_key(NODE_ANNOTATION) {
            return Ok(Some(now));
        }
        // Nothing is written on it: only its agent name tells, which MAAS never shows.
        let filter = MachineFilter::new()
            .system_id([system_id.clone()])
            .agent_name([annotations::agent_name(&seen.name)]);
        let mut found = self.machines(&filter).await?.into_iter();
        Ok(found.find(|it| it.owner == now.owner))
    }

    /// Writes on a machine unless it has changed hands since it was seen. A locked one takes no notes, and is left as it is.
    pub(super) async fn write(
        &self,
        seen: &Seen,
        machine: &Machine,
        marks: Vec<(&str, String)>,
    ) -> Result<(), Error> {
        match self.still_ours(seen, machine).await? {
            Some(now) if !now.locked => self.mark(&machine.system_id, marks).await,
            _ => Ok(()),
        }
    }

    pub(super) async fn mark(
        &self,
        system_id: &str,
        marks: Vec<(&str, String)>,
    ) -> Result<(), Error> {
        let marks = marks
            .into_iter()
            .map(|(key, value)| (key.to_owned(), value));
        let machine = self.maas.machine(system_id);
        machine
            .set_workload_annotations(&marks.collect())
            .await
            .map(drop)
    }

    /// Takes all notes of pools off a machine that leaves them without a release.
    pub(super) async fn remove_notes(&self, machine: &Machine) -> Result<(), Error> {
        let keys = machine.workload_annotations.keys();
        let ours = keys.filter(|key| key.starts_with(OURS));
        let emptied = ours.map(|key| (&**key, String::new())).collect();
        self.mark(&machine.system_id, emptied).await
    }
}
