//! Whether machines are ready, and what is called before one goes and after one has come.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::future::{join_all, select_ok};
use lifecycle_core::Millis;
use maas_client::Machine;
use tokio::net::TcpStream;

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::hooks::Hook;
use super::poll::Poll;
use super::snapshot::{Seen, is_running};
use super::state::BetweenPolls;
use super::store::annotations::JOINED;
use super::unready::{Late, Unready};
use crate::NodeSeen;
use crate::reconcile::operation::Reporter;

/// So long a port may take to answer.
const PORT_TIMEOUT: Duration = Duration::from_secs(5);

impl PoolDriver {
    /// Finds out which deployed machines are not ready.
    pub(super) async fn check_ready(
        &self,
        goal: &PoolsGoal,
        seen: &mut Seen,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) {
        let deployed = seen.ours().filter_map(|(machine, owner)| {
            let template = goal.template_of(owner)?;
            let has_joined = machine.workload_annotations.contains_key(JOINED);
            let machine = is_running(machine).then(|| seen.node_seen(machine, owner))?;
            Some((machine, template, has_joined))
        });
        let deployed: Vec<_> = deployed.collect();
        let answers = deployed
            .iter()
            .map(|(it, template, _)| self.why_not(it, template.ready.port));
        let answers = join_all(answers).await;
        let mut unready = BTreeMap::new();
        for ((machine, template, has_joined), why_not) in deployed.into_iter().zip(answers) {
            let workers = seen.workers.as_ref();
            let why_not = why_not.or_else(|| workers?.why_not_ready(&machine.uid));
            let known = kept.unready.get(&machine.uid);
            let state = if let Some(why) = why_not {
                if known.is_none_or(|known| known.why != why) {
                    let (name, pool) = (&machine.name, &machine.pool);
                    report.step(format!("{name} of {pool} is not ready: {why}"));
                }
                let ready = &template.ready;
                let replace_after_s = ready.replace_after_s.filter(|_| has_joined);
                // Whoever looks after silent machines says when they are replaced.
                let is_repaired = kept.repairs.looks_after(&machine.pool);
                let is_installed = kept.repairs.installed_anew.contains(&machine.uid);
                let within_s = match is_installed {
                    true => 0,
                    false => replace_after_s.unwrap_or(ready.within_s),
                };
                Unready {
                    why,
                    since_ms: known.map_or(seen.at_ms, |known| known.since_ms),
                    within_ms: Millis::from(within_s) * 1000,
                    then: match (replace_after_s, &template.member) {
                        (None, _) => Late::Stays,
                        _ if is_repaired && !is_installed => Late::Stays,
                        (Some(_), Some(_)) => Late::IsInstalledAnew,
                        (Some(_), None) => Late::IsExchanged,
                    },
                }
            } else {
                let hook = self.run_hook(Hook::AfterDeploy, seen, &machine.uid, kept, report);
                if has_joined || hook.await {
                    continue;
                }
                let why = format!("{} has not gone through", Hook::AfterDeploy);
                Unready::blameless(why, seen.at_ms)
            };
            unready.insert(machine.uid, state);
        }
        seen.unready.clone_from(&unready);
        kept.unready = unready;
    }

    /// Starts a hook for a member if it is due, after checking again that the caller owns the machine. Returns whether the hook has succeeded.
    async fn run_hook(
        &self,
        hook: Hook,
        seen: &Seen,
        system_id: &str,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) -> bool {
        let Some((machine, owner)) = seen.held_machine(system_id) else {
            return false;
        };
        let runs = &mut kept.hooks;
        if runs.is_due(hook, &self.hooks, system_id, report.now_ms()) {
            match self.still_ours(seen, machine).await {
                Ok(Some(_)) => {}
                Ok(None) => return false,
                Err(error) => {
                    report.poll_failed(&error);
                    return false;
                }
            }
        }
        runs.is_done(hook, &self.hooks, &seen.node_seen(machine, owner), report)
    }

    /// Why a deployed machine is not ready.
    pub(super) async fn why_not(&self, machine: &NodeSeen, port: Option<u32>) -> Option<String> {
        if let Some(port) = port
            && !does_answer(machine, port).await
        {
            let addresses = machine.addresses.join(", ");
            return Some(format!("port {port} of {addresses} does not answer"));
        }
        match self.hooks.call(Hook::IsReady, machine).await {
            Ok(true) => None,
            Ok(false) => Some("is_ready says no".to_owned()),
            Err(error) => Some(format!("is_ready failed: {}", error.message())),
        }
    }
}

impl Poll<'_> {
    /// Whether a machine may be given back: nobody has to be asked, or all has been prepared.
    pub(super) async fn may_go(&mut self, system_id: &str) -> bool {
        let (driver, seen) = (self.driver, self.seen);
        // The hook is only for machines that have been in use.
        let has_joined = |it: &Machine| it.workload_annotations.contains_key(JOINED);
        if !seen.machine(system_id).is_some_and(has_joined) {
            return true;
        }
        let hook = driver.run_hook(Hook::BeforeRelease, seen, system_id, self.kept, self.report);
        hook.await
    }
}

impl Seen {
    /// The system ids of the machines that run.
    pub(super) fn running(&self) -> BTreeSet<String> {
        let running = self.ours().filter(|(machine, _)| is_running(machine));
        running.map(|(it, _)| it.system_id.clone()).collect()
    }

    /// New machines that have begun to run while the others were checked do not count before the next poll has checked them.
    pub(super) fn set_unchecked_aside(&mut self, checked: &BTreeSet<String>) {
        let has_joined = |machine: &Machine| machine.workload_annotations.contains_key(JOINED);
        let new = self.ours().filter(|(machine, _)| {
            is_running(machine) && !has_joined(machine) && !checked.contains(&machine.system_id)
        });
        let new: Vec<String> = new.map(|(it, _)| it.system_id.clone()).collect();
        for system_id in new {
            let unready = Unready::blameless("it was not checked yet".to_owned(), self.at_ms);
            self.unready.insert(system_id, unready);
        }
    }
}

/// Whether a port answers at any address of the machine.
async fn does_answer(machine: &NodeSeen, port: u32) -> bool {
    let port = u16::try_from(port).unwrap_or_default();
    let connect = |address: &String| Box::pin(TcpStream::connect((address.clone(), port)));
    let attempts: Vec<_> = machine.addresses.iter().map(connect).collect();
    if attempts.is_empty() {
        return false;
    }
    let answered = tokio::time::timeout(PORT_TIMEOUT, select_ok(attempts)).await;
    matches!(answered, Ok(Ok(_)))
}
