//! Whether servers can be counted on: no further one is taken out of service while another one is missing.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicI64, Ordering};

use futures_util::future::join_all;
use lifecycle_core::spec::ReadyCheck;
use lifecycle_core::{Owner, ms_of};
use maas_client::Machine;
use sdk_transport::Error;

use super::annotation::is_under_way;
use super::call::Service;
use super::preflight::Waiting;
use super::preflight::named;
use crate::pools::codes::NOT_SERVICED;
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::hooks::Hook;
use crate::pools::nodes::Workers;
use crate::pools::snapshot::{Seen, is_running};

impl PoolDriver {
    /// The machines of the pools, with their Nodes.
    pub(in crate::pools) async fn look_with_workers(
        &self,
        goal: &PoolsGoal,
    ) -> Result<Seen, Error> {
        let name = &goal.spec.id;
        let mut seen = match &goal.manager {
            Some(manager) => self.look_at_cluster(name, &**manager).await?,
            None => Seen::look(self, name, None).await?,
        };
        if let Some(api) = &goal.kubernetes {
            seen.workers = Some(Workers::see(api, &seen, goal.document.as_ref()).await?);
        }
        Ok(seen)
    }

    /// Why a server cannot be counted on now.
    pub(in crate::pools) async fn why_unready(
        &self,
        goal: &PoolsGoal,
        seen: &Seen,
        machine: &Machine,
        owner: &Owner,
    ) -> Option<String> {
        if !is_running(machine) {
            let (status, power) = (&machine.status_name, &machine.power_state);
            return Some(format!("it is {status} and {power}"));
        }
        // Ready checks and hooks never run for other users' machines.
        if seen.shows_foreign {
            return None;
        }
        let port = goal.template_of(owner).and_then(|it| it.ready.port);
        let why = self.why_not(&seen.node_seen(machine, owner), port).await;
        why.or_else(|| seen.workers.as_ref()?.why_not_ready(&machine.system_id))
    }

    /// Whether anything says when this server has started.
    pub(super) fn can_tell(&self, goal: &PoolsGoal, seen: &Seen, system_id: &str) -> bool {
        let owner = seen.owners.get(system_id);
        let template = owner.and_then(|owner| goal.template_of(owner));
        let has_port = template.is_some_and(|template| template.ready.port.is_some());
        has_port || seen.workers.is_some() || self.hooks.has(Hook::IsReady)
    }
}

impl Service<'_> {
    /// Why a server has no turn after all: somebody else has taken it since the call began.
    fn why_taken(&self, seen: &Seen, next: &Waiting) -> Option<String> {
        let Some((machine, owner)) = seen.held_machine(&next.system_id) else {
            return Some(format!("it does not belong to {} any more", seen.name));
        };
        let is_taken = is_under_way(&machine.workload_annotations);
        let why_away = seen.why_away(machine, owner, self.options);
        why_away.or_else(|| is_taken.then(|| "the same call of another program has it".to_owned()))
    }

    /// Waits until one more server may be away: all others are ready. Says why the next one has no turn, if somebody has taken it since.
    pub(super) async fn wait_for_others(
        &self,
        next: &Waiting,
        under_way: &[String],
    ) -> Result<Option<String>, Error> {
        let since_ms = AtomicI64::new(self.report.now_ms());
        let look = async || {
            let seen = self.driver.look_with_workers(self.goal).await?;
            if let Some(why) = self.why_taken(&seen, next) {
                return Ok(ControlFlow::Break(Some(why)));
            }
            let now_ms = self.report.now_ms();
            let (pool, why) = match self.what_is_missing(&seen, next, under_way).await {
                Missing::Nothing => return Ok(ControlFlow::Break(None)),
                // Room comes with the end of a turn, however long that takes.
                Missing::Room => {
                    since_ms.store(now_ms, Ordering::Relaxed);
                    return Ok(ControlFlow::Continue(String::new()));
                }
                Missing::Server(pool, why) => (pool, why),
            };
            let ready = self.goal.templates.get(&pool).map(|it| &it.ready);
            let within_s = ready.unwrap_or(&ReadyCheck::default()).within_s;
            if now_ms.saturating_sub(since_ms.load(Ordering::Relaxed)) >= ms_of(within_s) {
                let message = format!("no further server is taken out of service: {why}");
                return Err(Error::refused(NOT_SERVICED, message)
                    .with_hint("mend that, or put the server into maintenance and let one more be away with `max_parallel`; the same call goes on"));
            }
            let why = format!("waiting before the next server: {why}");
            Ok(ControlFlow::Continue(why))
        };
        self.until(look).await
    }

    /// What keeps the next server from leaving.
    async fn what_is_missing(&self, seen: &Seen, next: &Waiting, under_way: &[String]) -> Missing {
        let (mut others, mut away) = (Vec::new(), Vec::new());
        for (machine, owner) in seen.ours() {
            let id = &machine.system_id;
            if *id == next.system_id || under_way.contains(id) {
                continue;
            }
            match seen.why_away(machine, owner, self.options) {
                Some(why) => away.push(named(machine, &why)),
                None => others.push((machine, owner)),
            }
        }
        let others = others.into_iter().map(|(machine, owner)| async move {
            let unready = self.driver.why_unready(self.goal, seen, machine, owner);
            Some((machine, owner, unready.await?))
        });
        let unready = join_all(others).await.into_iter().flatten().next();
        let at_once = self.options.at_once();
        match (&seen.cluster.busy_reason, unready) {
            (Some(why), _) => Missing::Server(String::new(), why.clone()),
            (None, Some((machine, owner, why))) => {
                let pool = owner.pool.clone().unwrap_or_default();
                let why = format!("{} of {pool}: {why}", machine.hostname);
                Missing::Server(pool, why)
            }
            (None, None) if away.len() >= at_once => {
                let why = format!("away already: {}", away.join(", "));
                Missing::Server(String::new(), why)
            }
            (None, None) if away.len() + under_way.len() >= at_once => Missing::Room,
            (None, None) => Missing::Nothing,
        }
    }
}

/// What a server waits for before it leaves.
enum Missing {
    Nothing,
    /// As many are away as may be, and come back.
    Room,
    /// Another server is not there, with its pool and the reason.
    Server(String, String),
}
