//! Machines leave their pools: what is written on them, what is asked right before MAAS gets them back, and what becomes of those that it does not take.

use lifecycle_core::Erase;
use maas_client::{Machine, NodeStatus, ReleaseOptions};
use sdk_transport::{Error, ErrorKind};

use crate::inventory;
use crate::inventory::to_engine_status;
use crate::pools::addresses;
use crate::pools::disk_notes::notes_in;
use crate::pools::driver::PoolDriver;
use crate::pools::hooks::Hook;
use crate::pools::poll::Poll;
use crate::pools::preflight::erases_kept_disks;
use crate::pools::repair::remembered;
use crate::pools::state::BetweenPolls;
use crate::pools::store::annotations;
use crate::pools::store::annotations::{
    BY, ERASE, JOINED, LEAVING, NEW, NODE_ANNOTATION, RENEWED, moment,
};
use crate::pools::store::ownership::{RENEWED_AFTER_MS, comment, let_go_by};
use crate::pools::template::Template;
use crate::reconcile::operation::Reporter;

impl Poll<'_> {
    /// Writes on a machine that this program lets it go, so that no other one gives it back meanwhile. Whether it does.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) if somebody works on the machine.
    pub(in crate::pools) async fn let_go(&mut self, machine: &Machine) -> Result<bool, Error> {
        let (driver, report) = (self.driver, self.report);
        let Some(now) = driver.still_ours(self.seen, machine).await? else {
            return Ok(false);
        };
        let own = self.kept.program(report).clone();
        let now_ms = report.now_ms();
        if is_on_its_way(&now) || let_go_by(&now, &own, now_ms).is_some() {
            return Ok(false);
        }
        if now.tag_names.contains(&driver.policy.maintenance_tag) {
            inventory::reject_machines_in_maintenance(vec![&now.hostname], "it stays")?;
        }
        let since = moment(&now.workload_annotations, LEAVING).unwrap_or(now_ms);
        let is_renewed = moment(&now.workload_annotations, RENEWED)
            .unwrap_or(since)
            .saturating_add(RENEWED_AFTER_MS)
            > now_ms;
        let signature = self.kept.signature(report);
        let is_signed = signature
            .iter()
            .all(|(key, value)| now.workload_annotations.get(*key) == Some(value));
        if is_signed && is_renewed && now.workload_annotations.contains_key(LEAVING) {
            return Ok(true);
        }
        let mut marks = vec![(LEAVING, since.to_string()), (RENEWED, now_ms.to_string())];
        marks.extend(signature);
        driver.mark(&machine.system_id, marks).await?;
        Ok(true)
    }

    /// Renews what this program has written on machines that it lets go.
    pub(in crate::pools) async fn renew(&mut self) -> Result<(), Error> {
        let own = self.kept.program(self.report).clone();
        for machine in self.seen.held_machines() {
            let notes = &machine.workload_annotations;
            let is_own = notes.get(BY) == Some(&own.to_string());
            let is_leaving =
                notes.contains_key(LEAVING) && !to_engine_status(machine.status).is_returning();
            if is_own && is_leaving && !self.seen.is_in_maintenance(machine) {
                self.let_go(machine).await?;
            }
        }
        Ok(())
    }

    pub(in crate::pools) async fn keep_after_all(
        &mut self,
        machine: &Machine,
    ) -> Result<(), Error> {
        let own = self.kept.program(self.report).clone();
        let now = self.driver.still_ours(self.seen, machine).await?;
        if now.is_none_or(|now| let_go_by(&now, &own, self.report.now_ms()).is_some()) {
            return Ok(());
        }
        let mut marks = vec![(LEAVING, String::new()), (RENEWED, String::new())];
        // It may have been prepared to go already: it comes again, as far as hooks know.
        self.kept.hooks.begin_anew(&machine.system_id);
        if self.driver.hooks.has(Hook::AfterDeploy) {
            marks.push((JOINED, String::new()));
        }
        self.driver.mark(&machine.system_id, marks).await
    }

    /// Gives a machine back. Nothing describes pools any more that are deleted, or gone from the document.
    pub(in crate::pools) async fn give_away(
        &mut self,
        machine: &Machine,
        described: Option<(&Template, Erase)>,
    ) -> Result<(), Error> {
        let (driver, report) = (self.driver, self.report);
        let notes = &machine.workload_annotations;
        // A program that has allocated a machine writes on it right afterwards whose it is.
        if !notes.contains_key(NODE_ANNOTATION)
            && self.kept.is_just_taken(&machine.system_id, report.now_ms())
        {
            return Ok(());
        }
        match self.let_go(machine).await {
            Ok(true) => {}
            Ok(false) => return Ok(()),
            // MAAS rejects annotations on a machine that has just been released, or has changed its owner.
            Err(error) if error.kind() == ErrorKind::StateConflict => {
                if driver.still_ours(self.seen, machine).await?.is_none() {
                    return Ok(());
                }
            }
            Err(error) => return Err(error),
        }
        let is_new = notes.contains_key(NEW) && !notes.contains_key(JOINED);
        let template = described.map(|(template, _)| template);
        let promised = match notes.get(ERASE).map(|it| &**it) {
            Some("quick") => Erase::Quick,
            Some("secure") => Erase::Secure,
            _ => Erase::None,
        };
        let erase = described.map_or(promised, |(_, erase)| erase);
        if self.is_marked_broken(machine, erase).await? {
            self.kept.given_back.insert(machine.system_id.clone());
            addresses::release_reserved(driver, machine, report).await;
            return Ok(());
        }
        let keeps_disks =
            !is_new && erase == Erase::None && self.keeps_disks(machine, template).await?;
        let pool = annotations::pool_of(machine);
        // An administrator can have switched that on since the pools were looked at.
        if keeps_disks && driver.erases_disks().await? {
            return Err(erases_kept_disks(&pool));
        }
        let tag = template.and_then(|template| template.member.as_ref());
        if let Some(tag) = tag.filter(|_| is_new) {
            driver.leave(tag, vec![machine.system_id.clone()]).await?;
        }
        let options = match erase {
            Erase::None => ReleaseOptions::new(),
            Erase::Quick => ReleaseOptions::new().erase(true).quick_erase(true),
            Erase::Secure => ReleaseOptions::new()
                .erase(true)
                .secure_erase(true)
                // Before MAAS 3.5 a setting decides about what a request leaves open.
                .quick_erase(false),
        };
        // The notes end with the release, its comment stays.
        let mut notes = self.kept.signature(report).to_vec();
        notes.extend(remembered(machine, report.now_ms()));
        let options = options.comment(comment(&notes));
        let released = driver.gate().release(machine, &options).await?;
        if keeps_disks && released.status == NodeStatus::DiskErasing {
            // It was switched on at this very moment. The server starts first, which takes minutes.
            let handle = driver.maas.machine(&machine.system_id);
            handle.abort(None).await?;
            return Err(erases_kept_disks(&pool));
        }
        self.kept.given_back.insert(machine.system_id.clone());
        self.kept.was_given_back(machine, None, report);
        addresses::release_reserved(driver, machine, report).await;
        Ok(())
    }

    /// Whether the content of disks is to survive that this machine is given back: its pool says so, or, once nothing describes that any more, what was
    /// noted when they were first kept.
    async fn keeps_disks(
        &mut self,
        machine: &Machine,
        template: Option<&Template>,
    ) -> Result<bool, Error> {
        if let Some(template) = template {
            return Ok(template.keeps().is_some());
        }
        let tag = annotations::pool_tag(&self.seen.name, &annotations::pool_of(machine));
        if !machine.tag_names.contains(&tag) {
            return Ok(false);
        }
        let comment = self.driver.comment_of(&tag).await?.unwrap_or_default();
        let mut notes = notes_in(&comment).into_iter();
        Ok(notes.any(|note| note.machine == machine.system_id && !note.keeps.is_empty()))
    }
}

impl PoolDriver {
    /// Lets a machine stay that this program was about to let go.
    pub(in crate::pools) async fn take_back(
        &self,
        system_id: &str,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) -> Result<(), Error> {
        let own = kept.program(report).to_string();
        let now = self.maas.machine(system_id).get().await?;
        if now.workload_annotations.get(BY) != Some(&own) {
            return Ok(());
        }
        let marks = vec![(LEAVING, String::new()), (RENEWED, String::new())];
        self.mark(system_id, marks).await
    }
}

/// Whether MAAS is at work to have it back. After a failure it has to be asked again.
fn is_on_its_way(machine: &Machine) -> bool {
    matches!(
        machine.status,
        NodeStatus::Releasing | NodeStatus::DiskErasing
    )
}
