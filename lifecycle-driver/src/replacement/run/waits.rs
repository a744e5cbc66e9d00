//! The waits between two nodes: for a successor, for a resize, and for the pool's repave interval.

use std::ops::ControlFlow;

use lifecycle_core::{Millis, duration_text};
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, message};

use super::Run;
use crate::cluster_worker_access::suggest_replacement;
use crate::reconcile::{Wait, poll_until, without_timeout};
use crate::replacement::back_end::ClusterFacts;
use crate::replacement::progress::Autoscaler;
use crate::replacement::selection::has_died;
use crate::status::count;
use crate::warning_codes::NODE_NOT_READY;
use crate::{ObservedNode, Status};

/// After this time without progress, the sizes of the pools are read again.
const RECHECK_AFTER_MS: Millis = 5 * 60_000;

impl Run<'_> {
    /// Returns a pool that has lost a recorded node and lacks its successor.
    pub(super) fn find_incomplete_pool<'f>(&self, facts: &'f ClusterFacts) -> Option<&'f str> {
        let mut names = facts.pools.keys().map(String::as_str);
        names.find(|name| {
            !self.shrunk_pools.contains(*name)
                && self.lacks_successor(facts, name, Autoscaler::Ignored)
        })
    }

    fn lacks_successor(&self, facts: &ClusterFacts, name: &str, autoscaler: Autoscaler) -> bool {
        facts.pools.get(name).is_some_and(|pool| {
            let limit = pool.limit_size(&facts.status, name, autoscaler);
            self.record.count_missing(&facts.status, name, limit) > 0
        })
    }

    /// Waits until the pool is complete, or the decision is due again. Returns a new observation.
    pub(super) async fn wait_for_successor(
        &mut self,
        pool: &str,
        facts: &ClusterFacts,
    ) -> Result<ClusterFacts, Error> {
        let limit = facts.pools.get(pool).map_or(0, |pool| pool.max_size);
        let size = self
            .record
            .pools
            .get(pool)
            .map_or(0, |it| it.size.min(limit));
        self.check_successor_can_join(facts, pool, size)?;

        let started_ms = self.report.now_ms();
        let has_ended = |status: &Status| {
            let waited_ms = self.report.now_ms() - started_ms;
            let is_quiet = self.report.quiet_ms().min(waited_ms) >= RECHECK_AFTER_MS;
            let is_complete = self.record.count_missing(status, pool, limit) == 0;
            (is_quiet || is_complete || self.has_node_changed(&facts.status, status))
                .then_some(is_quiet)
        };
        let line = format!("{pool} (pool): waiting for a successor");
        let is_quiet = self.wait(&line, Some((pool, size)), has_ended).await?;

        let facts = self.observe().await?;
        if is_quiet && !self.lacks_successor(&facts, pool, Autoscaler::Trusted) {
            self.shrunk_pools.insert(pool.to_owned());
        }
        Ok(facts)
    }

    /// Keeps a working node while a user or the autoscaler resizes its pool. Returns whether it has waited.
    pub(super) async fn wait_for_resize(
        &self,
        node: &ObservedNode,
        facts: &ClusterFacts,
    ) -> Result<bool, Error> {
        let pool = &*node.pool;
        let size = facts.pools.get(pool).map_or(0, |it| it.min_size);
        let is_at_rest = |status: &Status| self.record.is_pool_at_rest(status, pool, size);
        let is_refused = facts.blocker.is_some() || facts.is_rolling_out(&self.record);
        if is_refused || !facts.is_working(node) || is_at_rest(&facts.status) {
            return Ok(false);
        }
        self.check_successor_can_join(facts, pool, size)?;

        let started_ms = self.report.now_ms();
        let has_ended = |status: &Status| {
            let is_due = self.report.now_ms() - started_ms >= RECHECK_AFTER_MS;
            (is_due || is_at_rest(status) || self.has_node_changed(&facts.status, status))
                .then_some(true)
        };
        let line = format!("{pool} (pool): waiting until it has added or removed its other nodes");
        self.wait(&line, Some((pool, size)), has_ended).await
    }

    /// Returns whether the time has passed. Otherwise a recorded node has changed, and may have to go first.
    pub(super) async fn wait_for_interval(
        &self,
        node: &ObservedNode,
        pause_ms: Millis,
        facts: &ClusterFacts,
    ) -> Result<bool, Error> {
        let interval = duration_text(facts.repave_interval_s(&node.pool));
        let line = format!(
            "{} (pool): waiting for its repave interval of {interval}",
            node.pool
        );
        let end_ms = self.report.now_ms() + pause_ms;
        let has_ended = |status: &Status| {
            let has_passed = self.report.now_ms() >= end_ms;
            (has_passed || self.has_node_changed(&facts.status, status)).then_some(has_passed)
        };
        self.wait(&line, None, has_ended).await.map_err(|error| {
            if error.kind() != ErrorKind::Timeout {
                return error;
            }
            let message = format!(
                "timed out before {}, while waiting for the repave interval of {interval}",
                node.name
            );
            Error::new(ErrorKind::Timeout, message).with_hint(message![
                "repeat ",
                Retry,
                " with a longer timeout; the interval starts again if the last successor is young"
            ])
        })
    }

    /// Whether a recorded node has died, recovered, begun to leave or gone.
    fn has_node_changed(&self, before: &Status, now: &Status) -> bool {
        let [before, now] = [before, now].map(|status| {
            let nodes = status.nodes.iter().filter(|node| self.record.selects(node));
            let mut states: Vec<_> = nodes
                .map(|it| (&it.uid, it.ready, it.is_deleting()))
                .collect();
            states.sort();
            states
        });
        before != now
    }

    /// Fails if the control plane cannot become complete, because no controller replaces a dead member.
    fn check_successor_can_join(
        &self,
        facts: &ClusterFacts,
        pool: &str,
        size: u32,
    ) -> Result<(), Error> {
        let lacks_node = count(facts.status.pool(pool)) < size;
        let mut members = facts
            .status
            .pool(pool)
            .filter(|node| facts.is_control_plane(node));
        let Some(dead) = members.find(|node| {
            if self.record.is_new(node) {
                has_died(self.env, facts, node)
            } else {
                lacks_node && facts.is_dead(node)
            }
        }) else {
            return Ok(());
        };

        let message = format!(
            "the control plane gets no new node while {} is dead",
            dead.name
        );
        let hint = message![
            "recover that node, or replace it with ",
            suggest_replacement(&self.env.cluster, &dead.name)
        ];
        let error = Error::new(ErrorKind::FailedState, message).with_hint(hint);
        Err(error.with_details(serde_json::json!({"rule": NODE_NOT_READY})))
    }

    /// Polls the cluster until `check` returns a value. `awaited_pool` selects what a stall or a timeout explains.
    pub(super) async fn wait<T: Send>(
        &self,
        line: &str,
        awaited_pool: Option<(&str, u32)>,
        check: impl Fn(&Status) -> Option<T> + Sync,
    ) -> Result<T, Error> {
        let (env, report) = (self.env, self.report);
        let poll = || async {
            let mut back_end = self.back_end.lock().await;
            if let Some(value) = check(&back_end.poll(report).await?) {
                return Ok(ControlFlow::Break(Ok(value)));
            }

            let awaited = awaited_pool.and_then(|(pool, size)| back_end.find_awaited(pool, size));
            if report.is_timed_out(&env.watch) {
                return Ok(ControlFlow::Break(Err(
                    back_end.timeout_error(awaited.as_ref())
                )));
            }
            Ok(ControlFlow::Continue(match awaited {
                Some(awaited) => Wait::new(line.to_owned(), awaited),
                None => Wait::explained(line.to_owned()),
            }))
        };
        poll_until(&env.clock, &without_timeout(&env.watch), report, poll).await?
    }
}
