//! Runs a replacement: decides which node goes next, and keeps the record.

mod machines;
mod nodes;
mod waits;

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use sdk_transport::{Error, ErrorKind, Suggestion::Retry, deadline, message};
use tokio::sync::Mutex;

use super::assess::{Moment, Request};
use super::back_end::{ClusterFacts, ClusterNodes, Environment};
use super::cancel::cancel;
use super::deletion::is_refusal;
use super::keep_out::Exclusion;
use super::order::{awaits_successors, find_pause_ms, order_recorded};
use super::record::{Record, StoredRecord, request_key};
use super::selection::{Selection, is_named};
use super::{ReplaceOptions, ReplacedNodes};
use crate::Problem;
use crate::gate::{Consent, Permit};
use crate::plan::approval::approval_not_saved_warning;
use crate::plan::text::format_names;
use crate::reconcile::{Reporter, is_transient, poll_until, retry};
use crate::status::count;
use crate::warning_codes::ALREADY_REPLACED;

pub(crate) async fn replace_nodes(
    env: &Environment,
    back_end: &mut dyn ClusterNodes,
    options: &ReplaceOptions,
    report: &Reporter,
) -> Result<ReplacedNodes, Error> {
    options.validate()?;
    let facts = back_end.observe(options, None).await?;
    if options.cancel {
        return Box::pin(cancel(env, back_end, &facts, report)).await;
    }

    let selection = Selection::read(env, options, &facts).await?;
    let request = Request::at_start(env, options, &facts, &selection);
    let assessment = Box::pin(request.assess(back_end)).await?;
    let consent = Consent {
        approves_repave: options.approve_repave || env.consent.approves_repave,
        ..Consent::NONE
    };
    let warnings = assessment.proposal.skipped_checks.clone();
    let permit = assessment
        .proposal
        .admit_and_warn(&env.limits, consent, report)?;
    report.set_eta(assessment.preview.plan.duration_p50_s);

    let mut run = Run {
        env,
        options,
        report,
        back_end: Mutex::new(back_end),
        request: (facts.uid.clone(), request_key(options)),
        record: selection.record,
        has_progress: selection.is_resumed,
        may_have_record: true,
        exclusions: Vec::new(),
        stuck: BTreeSet::new(),
        shrunk_pools: BTreeSet::new(),
        result: ReplacedNodes {
            warnings,
            ..ReplacedNodes::empty(&env.cluster)
        },
    };
    let replaced = async {
        Box::pin(run.begin(&facts, selection.exclusions)).await?;
        Box::pin(run.replace_all(facts, permit)).await
    };
    match replaced.await {
        Ok(()) => Ok(ReplacedNodes {
            duration_s: report.duration_s(),
            ..run.result
        }),
        Err(error) => Err(Box::pin(run.clean_up_after(error)).await),
    }
}

struct Run<'a> {
    env: &'a Environment,
    options: &'a ReplaceOptions,
    report: &'a Reporter,
    back_end: Mutex<&'a mut dyn ClusterNodes>,
    /// The UID of the cluster and the key of the request.
    request: (String, String),
    record: Record,
    /// Whether a node may have been deleted under the record, which a repeated command then needs.
    has_progress: bool,
    /// False once the back end has refused to store the first record.
    may_have_record: bool,
    /// The recorded machines that are in a temporary resource pool.
    exclusions: Vec<Exclusion>,
    /// The system IDs of the machines that MAAS could not release.
    stuck: BTreeSet<String>,
    /// The pools whose autoscaler wants no successor for the last node.
    shrunk_pools: BTreeSet<String>,
    result: ReplacedNodes,
}

impl Run<'_> {
    /// Stores the record, and takes its nodes over from earlier runs.
    async fn begin(&mut self, facts: &ClusterFacts, parked: Vec<Exclusion>) -> Result<(), Error> {
        self.back_end.lock().await.prepare(self.report).await;
        let stored = facts.records.get(&self.request.1);
        if stored.and_then(|it| it.as_record()) != Some(&self.record) {
            let saved = self.save_record().await;
            self.may_have_record = stored.is_some() || !saved.as_ref().is_err_and(is_refusal);
            saved?;
        }
        self.take_over_machines(parked).await?;

        let others = facts.records.iter();
        for (key, other) in others.filter(|(key, _)| **key != self.request.1) {
            let Some(mut other) = other.as_record().cloned() else {
                continue;
            };
            let before = other.nodes.len();
            let own = || self.record.nodes.iter().filter(|it| !it.uid.is_empty());
            other
                .nodes
                .retain(|node| own().all(|it| it.uid != node.uid));
            if other.nodes.len() < before {
                let rest = Some(&other).filter(|other| !other.nodes.is_empty());
                self.store_record(key, rest).await?;
            }
        }

        if stored.is_some() {
            self.warn_of_skipped_successors(facts);
            self.verify_earlier_releases(facts).await?;
        }
        Ok(())
    }

    async fn replace_all(&mut self, mut facts: ClusterFacts, permit: Permit) -> Result<(), Error> {
        let named = self.record.nodes.iter().filter(|it| !it.name.is_empty());
        let total = count(named);
        let mut reported = (0, 0, 0);
        // The node for which the pool's repave interval has passed.
        let mut due = None;
        // The first observation predates the record.
        let stored = StoredRecord::Nodes(self.record.clone());
        facts.records.insert(self.request.1.clone(), stored);
        loop {
            self.check_not_canceled(&facts)?;
            self.has_progress |= !self.record.split_begun(&facts.status).0.is_empty();
            Box::pin(self.park_machines_of_dead_nodes(&facts)).await?;
            if Box::pin(self.keep_out_machines_of_gone_nodes(&facts, permit)).await? {
                facts = self.observe().await?;
            }

            let nodes = order_recorded(&self.record, &facts);
            let next = nodes.first().copied();
            let must_wait = next.is_none_or(|node| awaits_successors(node, &facts));
            if let Some(pool) = self.find_incomplete_pool(&facts).filter(|_| must_wait) {
                facts = Box::pin(self.wait_for_successor(pool, &facts)).await?;
                continue;
            }

            let done = total.saturating_sub(count(nodes.iter()));
            let percent = u8::try_from(100 * done / total.max(1)).unwrap_or(100);
            self.report
                .report_progress(&mut reported, (percent, done, total));
            let Some(node) = next else { break };

            if Box::pin(self.wait_for_resize(node, &facts)).await? {
                facts = self.observe().await?;
                continue;
            }

            let pause_ms = find_pause_ms(self.env, &self.record, &facts, node);
            if pause_ms == 0 || due.as_ref() == Some(&node.uid) {
                Box::pin(self.remove_node(node, &facts)).await?;
            } else if self.wait_for_interval(node, pause_ms, &facts).await? {
                due = Some(node.uid.clone());
            }
            facts = self.observe().await?;
        }

        // The record lets a repeated command finish a machine that MAAS could not release.
        if self.stuck.is_empty() {
            self.remove_record().await;
        }
        Ok(())
    }

    fn check_not_canceled(&mut self, facts: &ClusterFacts) -> Result<(), Error> {
        let (_, waiting) = self.record.split_begun(&facts.status);
        if facts.records.contains_key(&self.request.1) || waiting.is_empty() {
            return Ok(());
        }

        let names: Vec<String> = waiting.iter().map(|node| node.name.clone()).collect();
        self.exclusions.clear();
        let message = "another process has canceled this replacement, or taken it over";
        Err(Error::new(ErrorKind::StateConflict, message)
            .with_evidence("not replaced", format_names(&names))
            .with_hint("to replace these nodes anyway, name them in a new command"))
    }

    fn warn_of_skipped_successors(&mut self, facts: &ClusterFacts) {
        let nodes = facts.status.nodes.iter();
        let skipped = nodes.filter(|node| {
            let mut names = self.options.nodes.iter();
            !self.record.selects(node) && names.any(|name| is_named(node, name))
        });
        let skipped: Vec<String> = skipped.map(|node| node.name.clone()).collect();
        if !skipped.is_empty() {
            let message = format!(
                "skipping {}: an interrupted run of this request has already replaced it",
                format_names(&skipped)
            );
            let hint = message!["to replace it again, repeat ", Retry, " after this run"];
            self.warn(Problem::warning(ALREADY_REPLACED, message).hint(hint));
        }
    }

    /// Judges the remaining nodes by a new observation. Returns `None` if another node has to go first by now.
    async fn admit_node(&mut self, uid: &str) -> Result<Option<Permit>, Error> {
        let facts = self.observe().await?;
        self.check_not_canceled(&facts)?;
        let first = order_recorded(&self.record, &facts).first().copied();
        if first.is_none_or(|first| first.uid != uid) {
            return Ok(None);
        }

        let request = Request {
            env: self.env,
            options: self.options,
            facts: &facts,
            record: &self.record,
            moment: Moment::BeforeNode,
        };
        let back_end = self.back_end.lock().await;
        let assessment = Box::pin(request.assess(*back_end)).await?;
        let approved = Consent {
            approves_repave: true,
            ..Consent::NONE
        };
        assessment
            .proposal
            .admit(&self.env.limits, approved)
            .map(Some)
    }

    /// Reads the whole cluster, and waits out a transient failure.
    async fn observe(&self) -> Result<ClusterFacts, Error> {
        let (env, report) = (self.env, self.report);
        let read = || async {
            let mut back_end = self.back_end.lock().await;
            back_end
                .observe(self.options, Some(report))
                .await
                .map(ControlFlow::Break)
        };
        poll_until(&env.clock, &env.watch, report, read).await
    }

    /// Repeats an idempotent step after a transient failure or a lost response.
    async fn repeat<T, F: Future<Output = Result<T, Error>>>(
        &self,
        step: impl FnMut() -> F,
    ) -> Result<T, Error> {
        let should_retry = |outcome: &Result<T, Error>| {
            outcome.as_ref().is_err_and(|error| {
                is_transient(error) || error.kind() == ErrorKind::OutcomeUnknown
            })
        };
        Box::pin(retry(
            &self.env.clock,
            &self.env.watch,
            Some(self.report),
            should_retry,
            step,
        ))
        .await
    }

    async fn store_record(&self, key: &str, record: Option<&Record>) -> Result<(), Error> {
        let store = || async { self.back_end.lock().await.store_record(key, record).await };
        self.repeat(store).await
    }

    async fn save_record(&self) -> Result<(), Error> {
        self.store_record(&self.request.1, Some(&self.record)).await
    }

    async fn remove_record(&mut self) {
        let removed = self.store_record(&self.request.1, None);
        if let Err(error) = deadline::clean_up(Box::pin(removed)).await {
            let consequence = "cannot remove the record of this replacement, so the same command will next only remove it";
            self.warn(approval_not_saved_warning(consequence, &error));
        }
    }

    /// Says in the summary of an interrupted run what is unfinished.
    fn update_resume_hint(&self) {
        let places = self.exclusions.iter().map(Exclusion::describe_place);
        let mut parts = vec!["the replacement is unfinished".to_owned()];
        parts.extend(places);
        parts.push(format!("repeat {Retry} to resume"));
        self.report.set_resume_hint(parts.join("; "));
    }

    /// Undoes the run if no node has gone, and names the machines that stay in a temporary resource pool.
    async fn clean_up_after(&mut self, mut error: Error) -> Error {
        if !self.has_progress {
            for exclusion in self.exclusions.clone() {
                // A machine that cannot return is named below.
                drop(deadline::clean_up(Box::pin(self.return_machine(&exclusion))).await);
            }
            if self.exclusions.is_empty() && self.may_have_record {
                self.remove_record().await;
            }
        }
        // The back end takes a machine that this run has marked Broken for a failed one.
        if error.kind() == ErrorKind::Timeout && !self.result.kept_out.is_empty() {
            error = error.with_hint(message!["repeat ", Retry, " to keep waiting"]);
        }
        if !self.result.replaced.is_empty() {
            error = error.with_evidence("already removed", self.result.replaced.join(", "));
        }
        for exclusion in &self.exclusions {
            error = error.with_evidence("not marked Broken", exclusion.describe_place());
        }
        error
    }

    fn warn(&mut self, warning: Problem) {
        self.report.warn(warning.clone());
        self.result.warnings.push(warning);
    }
}
