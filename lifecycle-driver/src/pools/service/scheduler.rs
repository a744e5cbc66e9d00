//! All turns of one call, one server after the other or several at a time, until the call's time is over.

use std::future::pending;
use std::sync::PoisonError;
use std::time::Duration;

use futures_util::stream::{FuturesUnordered, StreamExt};
use lifecycle_core::{Millis, ms_of};
use sdk_transport::{Error, ErrorKind};

use super::annotation::{Note, SERVICE};
use super::call::Service;
use super::job::Turn;
use super::preflight::Waiting;
use crate::WatchOptions;
use crate::pools::state::share;
use crate::status::count;

impl Service<'_> {
    /// Gives all servers their turns, which is planned to take `most_s` seconds at most; `done` others had theirs before. Answers the
    /// host names of those that somebody else has taken meanwhile.
    ///
    /// # Errors
    /// The first one of a turn, once the others that were begun are over; [`Timeout`](ErrorKind::Timeout) with the servers that are out of service.
    pub(super) async fn run(
        &self,
        waiting: Vec<Waiting>,
        done: u32,
        most_s: u32,
    ) -> Result<Vec<String>, Error> {
        let begun = waiting.iter().filter(|server| server.begun.is_some());
        for server in begun {
            self.note_out(&server.hostname, true);
        }
        tokio::select! {
            biased;
            () = self.time_is_over(most_s) => Err(self.late()),
            ended = self.take_turns(waiting, done) => ended,
        }
    }

    /// By default a call that is planned to take long may do so.
    async fn time_is_over(&self, most_s: u32) {
        let mut watch = self.driver.watch.clone();
        if watch.timeout_ms == WatchOptions::default().timeout_ms {
            let planned_ms = u64::from(most_s) * 1000;
            watch.timeout_ms = watch.timeout_ms.max(planned_ms * 2);
        }
        let pause = watch
            .poll_interval()
            .min(Duration::from_millis(watch.timeout_ms));
        while !self.report.is_timed_out(&watch) {
            self.driver.clock.sleep(pause).await;
        }
    }

    fn late(&self) -> Error {
        let out = self.out.lock().unwrap_or_else(PoisonError::into_inner);
        let names: Vec<&str> = out.iter().map(|hostname| &**hostname).collect();
        let now = match &*names {
            [] => "none is out of service now".to_owned(),
            [name] => format!("{name} is out of service"),
            names => format!("{} are out of service", names.join(", ")),
        };
        let name = &self.goal.spec.id;
        let message =
            format!("the time is over before all servers of {name} had their turn: {now}");
        Error::new(ErrorKind::Timeout, message).with_hint("the same call goes on")
    }

    async fn take_turns(&self, waiting: Vec<Waiting>, mut done: u32) -> Result<Vec<String>, Error> {
        let mut total = done + count(waiting.iter());
        let mut waiting = waiting.into_iter().peekable();
        let mut turns = FuturesUnordered::new();
        let mut under_way: Vec<String> = Vec::new();
        let mut paused_until_ms = 0;
        let (mut left_out, mut failure) = (Vec::new(), None);
        let mut told = (0, 0, 0);
        loop {
            let has_room = failure.is_none() && turns.len() < self.options.at_once();
            let next = if has_room { waiting.peek() } else { None };
            if next.is_none() && turns.is_empty() {
                return failure.map_or(Ok(left_out), Err);
            }
            tokio::select! {
                biased;
                Some((system_id, outcome)) = turns.next() => {
                    under_way.retain(|id| *id != system_id);
                    if let Err(error) = outcome {
                        failure.get_or_insert(error);
                        continue;
                    }
                    done += 1;
                    self.report.progress(&mut told, share(done, total));
                    paused_until_ms = self.report.now_ms() + ms_of(self.options.between_s);
                }
                may_leave = self.wait_for_turn(next, &under_way, paused_until_ms) => {
                    match (may_leave, waiting.next()) {
                        (Ok(None), Some(Waiting { system_id, hostname, begun })) => {
                            under_way.push(system_id.clone());
                            let turn = Turn::new(self, system_id, hostname);
                            turns.push(async move { (turn.system_id.clone(), turn.run(begun).await) });
                        }
                        (Ok(Some(why)), Some(Waiting { hostname, .. })) => {
                            self.report.step(format!("{hostname} is left out: {why}"));
                            left_out.push(hostname);
                            total -= 1;
                        }
                        (may_leave, _) => failure = may_leave.err(),
                    }
                }
            }
        }
    }

    /// Waits until the next server may leave, for ever without one. Says why it has no turn, if somebody else has taken it since.
    async fn wait_for_turn(
        &self,
        next: Option<&Waiting>,
        under_way: &[String],
        paused_until_ms: Millis,
    ) -> Result<Option<String>, Error> {
        let Some(next) = next else {
            return pending().await;
        };
        // One that is out of service already makes nothing worse.
        if next.begun.is_some() {
            return Ok(None);
        }
        let pause_ms = paused_until_ms.saturating_sub(self.report.now_ms()).max(0);
        let pause = Duration::from_millis(pause_ms.unsigned_abs());
        self.driver.clock.sleep(pause).await;
        self.wait_for_others(next, under_way).await
    }

    /// Removes the notes of servers that are done, so that the next call of this kind begins anew.
    pub(super) async fn forget(&self, hostnames: &[String]) -> Result<(), Error> {
        let seen = self.look().await?;
        for (machine, _) in seen.ours() {
            let note = Note::read(&machine.workload_annotations);
            // Another program may have begun something else with it by now.
            if hostnames.contains(&machine.hostname)
                && note.is_some_and(|note| note.job.is_same_as(&self.job))
            {
                let marks = vec![(SERVICE, String::new())];
                self.driver.mark(&machine.system_id, marks).await?;
            }
        }
        Ok(())
    }
}
