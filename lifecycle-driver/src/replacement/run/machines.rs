//! Keeps the machines of the recorded nodes out, also if a health check deletes their nodes.

use std::ops::ControlFlow;

use maas_client::Client;
use sdk_transport::{Error, Suggestion, message};

use super::Run;
use crate::deletion::awaited_release;
use crate::gate::Permit;
use crate::reconcile::{Wait, poll_until};
use crate::replacement::back_end::ClusterFacts;
use crate::replacement::keep_out::{Exclusion, Outcome, not_kept_out_warning};
use crate::replacement::order::order_recorded;

impl<'a> Run<'a> {
    fn maas(&self) -> Result<&'a Client, Error> {
        let reason = "only MAAS can mark it Broken";
        self.env.maas.require("keep a machine out", reason)
    }

    fn reason(&self) -> &'a str {
        self.options.keep_out.as_deref().unwrap_or_default()
    }

    fn find_exclusion(&self, system_id: &str) -> Option<Exclusion> {
        let mut exclusions = self.exclusions.iter();
        exclusions.find(|it| it.system_id == system_id).cloned()
    }

    fn set_exclusion(&mut self, system_id: &str, exclusion: Option<Exclusion>) {
        self.exclusions.retain(|it| it.system_id != system_id);
        self.exclusions.extend(exclusion);
        if self.has_progress || !self.exclusions.is_empty() {
            self.update_resume_hint();
        }
    }

    /// Continues with the recorded machines that earlier runs have parked, or returns those that are not kept out.
    pub(super) async fn take_over_machines(&mut self, parked: Vec<Exclusion>) -> Result<(), Error> {
        for exclusion in parked {
            let system_id = Some(&exclusion.system_id);
            let mut nodes = self.record.nodes.iter();
            match nodes.rfind(|node| node.system_id.as_ref() == system_id) {
                Some(node) if node.awaits_keep_out => {
                    self.set_exclusion(&exclusion.system_id.clone(), Some(exclusion));
                }
                Some(_) if self.options.keep_out.is_none() => {
                    self.return_machine(&exclusion).await?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Moves the machine of a recorded node to its temporary resource pool, if it is to be kept out.
    pub(super) async fn park_machine(&mut self, uid: &str) -> Result<Option<Exclusion>, Error> {
        let machine = self
            .record
            .machines_to_keep_out()
            .find(|(node, _)| node.uid == uid);
        let Some(system_id) = machine.map(|(_, system_id)| system_id.to_owned()) else {
            return Ok(None);
        };

        let maas = self.maas()?;
        let begin = || Exclusion::begin(maas, &system_id, self.request.clone(), self.reason());
        let exclusion = self.repeat(begin).await?;
        self.set_exclusion(&system_id, Some(exclusion.clone()));
        Ok(Some(exclusion))
    }

    /// A health check may delete a dead node before its turn, and the cluster would then allocate its machine again.
    pub(super) async fn park_machines_of_dead_nodes(
        &mut self,
        facts: &ClusterFacts,
    ) -> Result<(), Error> {
        let is_parked = |system_id: &str| self.find_exclusion(system_id).is_some();
        let nodes = order_recorded(&self.record, facts).into_iter();
        let dead = nodes.filter(|node| !facts.is_working(node));
        let dead: Vec<_> = dead
            .filter(|it| !it.system_id.as_deref().is_some_and(is_parked))
            .collect();
        for node in dead {
            self.park_machine(&node.uid).await?;
        }
        Ok(())
    }

    /// Deals with the machines whose nodes have gone while this run was not following them. Returns whether there were any.
    pub(super) async fn keep_out_machines_of_gone_nodes(
        &mut self,
        facts: &ClusterFacts,
        permit: Permit,
    ) -> Result<bool, Error> {
        let gone = self
            .record
            .machines_to_keep_out()
            .filter(|(node, system_id)| {
                let mut nodes = facts.status.nodes.iter();
                !self.stuck.contains(*system_id) && nodes.all(|listed| listed.uid != node.uid)
            });
        let gone: Vec<_> = gone
            .map(|(node, id)| (node.name.clone(), id.to_owned()))
            .collect();

        for (hostname, system_id) in &gone {
            let (maas, earlier) = (self.maas()?, self.find_exclusion(system_id));
            let catch_up = || {
                let request = self.request.clone();
                Exclusion::catch_up(maas, system_id, request, self.reason(), earlier.as_ref())
            };
            match self.repeat(catch_up).await? {
                Ok(Some(exclusion)) => {
                    self.set_exclusion(system_id, Some(exclusion.clone()));
                    self.finish_exclusion(&exclusion, permit).await?;
                }
                Ok(None) => self.record_machine_as_done(system_id).await?,
                Err(cause) => {
                    self.warn(not_kept_out_warning(hostname, &cause));
                    self.record_machine_as_done(system_id).await?;
                }
            }
        }
        Ok(!gone.is_empty())
    }

    pub(super) async fn finish_exclusion(
        &mut self,
        exclusion: &Exclusion,
        permit: Permit,
    ) -> Result<(), Error> {
        let (env, maas, hostname) = (self.env, self.maas()?, &exclusion.hostname);
        let poll = || async {
            Ok(
                match self.repeat(|| exclusion.try_finish(maas, permit)).await? {
                    Outcome::Pending(status) => {
                        let line = format!("{hostname} (machine): waiting for its release");
                        ControlFlow::Continue(Wait::new(line, awaited_release(hostname, &status)))
                    }
                    outcome => ControlFlow::Break(outcome),
                },
            )
        };

        match poll_until(&env.clock, &env.watch, self.report, poll).await? {
            Outcome::Stuck(status) => {
                let hint = message![
                    "check its BMC, release it with ",
                    Suggestion::call_on("machine", "release").for_object(hostname),
                    ", then repeat ",
                    Suggestion::Retry
                ];
                self.warn(exclusion.stuck_warning(&status).hint(hint));
                self.stuck.insert(exclusion.system_id.clone());
                return Ok(());
            }
            Outcome::MarkedBroken => {
                self.report
                    .report_step(format!("{hostname} (machine): marked Broken"));
                self.result.kept_out.push(hostname.clone());
            }
            Outcome::Deleted | Outcome::Pending(_) => {}
        }
        self.record_machine_as_done(&exclusion.system_id).await
    }

    async fn record_machine_as_done(&mut self, system_id: &str) -> Result<(), Error> {
        self.set_exclusion(system_id, None);
        let mut nodes = self.record.nodes.iter_mut();
        let node =
            nodes.find(|it| it.awaits_keep_out && it.system_id.as_deref() == Some(system_id));
        if let Some(node) = node {
            node.awaits_keep_out = false;
        }

        // A record that another process has canceled must not return.
        if self.observe().await?.records.contains_key(&self.request.1) {
            self.save_record().await?;
        }
        Ok(())
    }

    /// Moves a machine back to its own resource pool without marking it Broken.
    pub(super) async fn return_machine(&mut self, exclusion: &Exclusion) -> Result<(), Error> {
        let maas = self.maas()?;
        self.repeat(|| exclusion.end(maas)).await?;
        self.set_exclusion(&exclusion.system_id, None);
        Ok(())
    }
}
