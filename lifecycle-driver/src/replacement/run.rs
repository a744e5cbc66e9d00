//! Runs a replacement: deletes one node, follows it out of the cluster, and waits for its successor.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use lifecycle_core::{MachineStatus, Millis};
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, deadline, message};
use tokio::sync::Mutex;

use super::assess::{Moment, Request};
use super::back_end::{ClusterFacts, ClusterNodes, Environment};
use super::deletion::{
    LEAVE_WITHIN_MS, has_begun_to_leave, is_refusal, machine_stays_error, node_stays_error,
};
use super::keep_out::{Exclusion, Outcome};
use super::order::{awaits_successors, is_named, is_settled, order_nodes, select_nodes};
use super::record::{Record, request_key};
use super::{ReplaceOptions, ReplacedNodes};
use crate::cluster_worker_access::suggest_replacement;
use crate::deletion::awaited_release;
use crate::gate::{Consent, Permit, Target};
use crate::plan::approval::approval_not_saved_warning;
use crate::plan::text::format_names;
use crate::reconcile::{Reporter, Wait, is_transient, poll_until, retry, without_timeout};
use crate::status::count;
use crate::warning_codes::{ALREADY_REPLACED, NODE_NOT_READY, NOT_VERIFIED, RELEASE_UNVERIFIED};
use crate::{ObservedNode, Problem, Status};

/// After this time without progress, the sizes of the pools are read again.
const RECHECK_AFTER_MS: Millis = 5 * 60_000;

pub(crate) async fn replace_nodes(
    env: &Environment,
    back_end: &mut dyn ClusterNodes,
    options: &ReplaceOptions,
    report: &Reporter,
) -> Result<ReplacedNodes, Error> {
    options.validate()?;
    let key = request_key(options);
    let facts = back_end.observe(&key, None).await?;
    let selected = select_nodes(&env.cluster, options, &facts)?;

    let request = Request {
        env,
        options,
        facts: &facts,
        selected: &selected,
    };
    let assessment = Box::pin(request.assess(back_end, Moment::Start)).await?;
    let consent = Consent {
        approves_repave: options.approve_repave,
        ..Consent::NONE
    };
    let permit = assessment
        .proposal
        .admit_and_warn(&env.limits, consent, report)?;
    report.set_eta(assessment.preview.plan.duration_p50_s);

    let record = facts
        .record
        .unwrap_or_else(|| Record::for_nodes(&facts.status.nodes));
    let mut run = Run {
        env,
        options,
        report,
        back_end: Mutex::new(back_end),
        request: (facts.uid.clone(), key),
        record,
        has_progress: facts.record.is_some(),
        selected,
        awaited_sizes: BTreeMap::new(),
        exclusions: Vec::new(),
        result: ReplacedNodes {
            name: env.cluster.clone(),
            replaced: Vec::new(),
            kept_out: Vec::new(),
            warnings: Vec::new(),
            duration_s: 0,
        },
    };
    match Box::pin(run.replace_all(facts, permit)).await {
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
    /// The UIDs of the nodes to replace.
    selected: BTreeSet<String>,
    /// The number of nodes that each pool had, while it lacks a successor.
    awaited_sizes: BTreeMap<String, u32>,
    /// The machines that are in a temporary resource pool.
    exclusions: Vec<Exclusion>,
    result: ReplacedNodes,
}

impl Run<'_> {
    async fn replace_all(&mut self, mut facts: ClusterFacts, permit: Permit) -> Result<(), Error> {
        if facts.record.is_some() {
            self.resume(&facts, permit).await?;
        } else {
            self.store_record(Some(self.record)).await?;
        }

        let total = count(self.selected.iter());
        let mut reported = (0, 0, 0);
        loop {
            let next = order_nodes(&self.selected, &facts)
                .first()
                .copied()
                .cloned();
            let must_wait = next
                .as_ref()
                .is_none_or(|node| awaits_successors(node, &facts));
            if must_wait && !self.awaited_sizes.is_empty() {
                self.wait_for_successors(&facts).await?;
                facts = self.observe().await?;
                continue;
            }

            let done = total - count(order_nodes(&self.selected, &facts).iter());
            let percent = u8::try_from(100 * done / total.max(1)).unwrap_or(100);
            self.report
                .report_progress(&mut reported, (percent, done, total));
            let Some(node) = next else { break };
            Box::pin(self.remove_node(&node, &facts)).await?;
            facts = self.observe().await?;
        }

        // The record lets a repeated command finish a machine that MAAS could not release.
        if self.exclusions.is_empty() {
            self.remove_record().await;
        }
        Ok(())
    }

    /// Takes over from an interrupted run, which may have left any pool without a node.
    async fn resume(&mut self, facts: &ClusterFacts, permit: Permit) -> Result<(), Error> {
        let pools = facts.pools.iter();
        let pools =
            pools.filter(|(name, _)| self.options.pool.as_ref().is_none_or(|pool| pool == *name));
        self.awaited_sizes = pools
            .map(|(name, pool)| (name.clone(), pool.min_size))
            .collect();

        let maas = &self.env.maas;
        let unfinished = maas.read(|maas| Exclusion::list_unfinished(maas, &self.request));
        self.exclusions = unfinished.await?.unwrap_or_default();
        self.warn_of_earlier_removals(facts);

        for exclusion in self.exclusions.clone() {
            let mut nodes = order_nodes(&self.selected, facts).into_iter();
            if !nodes.any(|node| node.runs_on(&exclusion.system_id, &exclusion.hostname)) {
                self.finish_exclusion(&exclusion, permit).await?;
            }
        }
        Ok(())
    }

    fn warn_of_earlier_removals(&mut self, facts: &ClusterFacts) {
        let status = &facts.status;
        let successors =
            Vec::from_iter(status.nodes.iter().filter(|node| !self.record.covers(node)));
        let is_selected =
            |node: &&&ObservedNode| self.options.nodes.iter().any(|name| is_named(node, name));
        let skipped: Vec<String> = successors
            .iter()
            .filter(is_selected)
            .map(|node| node.name.clone())
            .collect();
        if !skipped.is_empty() {
            let message = format!(
                "skipping {}: an interrupted run of this request has already replaced it",
                format_names(&skipped)
            );
            let hint = message!["to replace it again, repeat ", Retry, " after this run"];
            self.warn(Problem::warning(ALREADY_REPLACED, message).hint(hint));
        }

        // A machine that is kept out is still followed in MAAS.
        let lacks_node = self
            .awaited_sizes
            .iter()
            .any(|(pool, size)| count(status.pool(pool)) < *size);
        if (lacks_node || !successors.is_empty()) && self.options.keep_out.is_none() {
            let message = "not verified that MAAS has released the machine that an interrupted run removed last";
            let hint = "check in MAAS that the cluster has no Deployed machine without a node";
            self.warn(Problem::warning(NOT_VERIFIED, message).hint(hint));
        }
    }

    /// Passes the gate again, deletes the node, and returns when it is gone.
    async fn remove_node(
        &mut self,
        node: &ObservedNode,
        facts: &ClusterFacts,
    ) -> Result<(), Error> {
        let system_id = Target::of_node(node, &facts.status.machines).system_id;
        let label = format!("{} ({})", node.name, node.pool);
        // A slow reader of this step must not make the verdict stale.
        let step = if node.is_deleting() {
            "already leaving"
        } else {
            "deleting"
        };
        self.report.announce_step(format!("{label}: {step}")).await;

        let Some(permit) = self.admit_node(node).await? else {
            return Ok(());
        };
        let exclusion = match (&self.options.keep_out, self.env.maas.client(), &system_id) {
            (Some(reason), Some(maas), Some(system_id)) => {
                let begin = || Exclusion::begin(maas, system_id, self.request.clone(), reason);
                Some(self.repeat(begin).await?)
            }
            _ => None,
        };
        self.exclusions
            .retain(|earlier| Some(&earlier.system_id) != system_id.as_ref());
        self.exclusions.extend(exclusion.clone());

        if !node.is_deleting() {
            self.delete_node(node, exclusion.as_ref(), permit).await?;
        }
        self.has_progress = true;
        let size = count(facts.status.pool(&node.pool));
        self.awaited_sizes.entry(node.pool.clone()).or_insert(size);

        self.wait_until_removed(node, system_id.as_deref()).await?;
        self.result.replaced.push(node.name.clone());
        match exclusion {
            Some(exclusion) => self.finish_exclusion(&exclusion, permit).await,
            None => Ok(()),
        }
    }

    /// Judges the remaining nodes by a new observation. Returns `None` if another node has to go first by now.
    async fn admit_node(&self, node: &ObservedNode) -> Result<Option<Permit>, Error> {
        let facts = self.observe().await?;
        let first = order_nodes(&self.selected, &facts).first().copied();
        if first.is_none_or(|first| first.uid != node.uid) {
            return Ok(None);
        }

        let request = Request {
            env: self.env,
            options: self.options,
            facts: &facts,
            selected: &self.selected,
        };
        let back_end = self.back_end.lock().await;
        let assessment = Box::pin(request.assess(*back_end, Moment::BeforeNode)).await?;
        let approved = Consent {
            approves_repave: true,
            ..Consent::NONE
        };
        assessment
            .proposal
            .admit(&self.env.limits, approved)
            .map(Some)
    }

    /// Sends the deletion, and waits until the node has begun to leave. Otherwise returns its machine to its resource pool.
    async fn delete_node(
        &mut self,
        node: &ObservedNode,
        exclusion: Option<&Exclusion>,
        permit: Permit,
    ) -> Result<(), Error> {
        let had_progress = std::mem::replace(&mut self.has_progress, true);
        let sent = self.back_end.lock().await.delete_node(node, permit).await;
        let refusal = match sent {
            Err(error) if is_refusal(&error) => Some(error),
            sent => sent.map(|()| None)?,
        };

        if refusal.is_none() {
            let resume = format!(
                "the cluster continues to replace {}; repeat {Retry} to resume",
                node.name
            );
            self.report.set_resume_hint(resume);
            let sent_ms = self.report.now_ms();
            let has_left = |status: &Status| {
                let is_leaving = has_begun_to_leave(&node.uid, &status.nodes);
                let is_overdue = self.report.now_ms() - sent_ms >= LEAVE_WITHIN_MS;
                (is_leaving || is_overdue).then_some(is_leaving)
            };
            let line = format!(
                "{} ({}): waiting for it to begin to leave",
                node.name, node.pool
            );
            if self.wait(&line, None, has_left).await? {
                return Ok(());
            }
        }

        self.has_progress = had_progress;
        if let Some((exclusion, maas)) = exclusion.zip(self.env.maas.client()) {
            deadline::clean_up(self.repeat(|| exclusion.end(maas))).await?;
            self.exclusions
                .retain(|other| other.system_id != exclusion.system_id);
        }
        Err(node_stays_error(&node.name, refusal.as_ref()))
    }

    /// Waits until the node is gone and the release of its machine has started, as far as MAAS shows the machine.
    async fn wait_until_removed(
        &mut self,
        node: &ObservedNode,
        system_id: Option<&str>,
    ) -> Result<(), Error> {
        let deleted_ms = self.report.now_ms();
        let is_gone = |status: &Status| status.nodes.iter().all(|other| other.uid != node.uid);
        let line = format!(
            "{} ({}): waiting for its drain and release",
            node.name, node.pool
        );
        let awaited_pool = Some((&*node.pool, 0));
        self.wait(&line, awaited_pool, |status| is_gone(status).then_some(()))
            .await?;

        // Cluster API takes a Deployed machine without a node for another user's, but a new deployment has a later time.
        let gone_ms = self.report.now_ms();
        let find_unreleased = |status: &Status| {
            let machine = status.machines.iter().find(|machine| {
                let is_unreleased = match machine.status {
                    MachineStatus::Deployed => machine.since_ms <= deleted_ms,
                    _ => !machine.back,
                };
                Some(&*machine.system_id) == system_id && is_unreleased
            });
            let machine = machine.filter(|machine| {
                let mut nodes = status.nodes.iter();
                !nodes.any(|node| node.runs_on(&machine.system_id, &machine.hostname))
            });
            let is_overdue = self.report.now_ms() - gone_ms >= LEAVE_WITHIN_MS;
            let is_deployed =
                machine.is_some_and(|machine| machine.status == MachineStatus::Deployed);
            (!is_deployed || is_overdue).then(|| machine.cloned())
        };
        let Some(machine) = self.wait(&line, None, find_unreleased).await? else {
            return Ok(());
        };

        match machine.status {
            MachineStatus::Deployed => {
                return Err(machine_stays_error(&node.name, &machine.hostname));
            }
            MachineStatus::FailedReleasing | MachineStatus::FailedDiskErasing
                if self.options.keep_out.is_none() =>
            {
                let message = format!("MAAS could not release {}", machine.hostname);
                let warning = Problem::warning(RELEASE_UNVERIFIED, message)
                    .with_evidence("MAAS status", &machine.label);
                self.warn(warning.hint("check its BMC, then release it in MAAS"));
            }
            _ => {}
        }
        Ok(())
    }

    async fn finish_exclusion(
        &mut self,
        exclusion: &Exclusion,
        permit: Permit,
    ) -> Result<(), Error> {
        let (env, hostname) = (self.env, &exclusion.hostname);
        let maas = env
            .maas
            .require("keep a machine out", "only MAAS can mark it Broken")?;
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
            Outcome::Stuck(warning) => {
                self.warn(*warning);
                return Ok(());
            }
            Outcome::MarkedBroken => {
                self.report
                    .report_step(format!("{hostname} (machine): marked Broken"));
                self.result.kept_out.push(hostname.clone());
            }
            Outcome::Deleted | Outcome::Pending(_) => {}
        }
        self.exclusions
            .retain(|other| other.system_id != exclusion.system_id);
        Ok(())
    }

    async fn wait_for_successors(&mut self, facts: &ClusterFacts) -> Result<(), Error> {
        self.check_successors_can_join(facts)?;
        let mut pools = facts.pools.clone();
        for (pool, former_size) in std::mem::take(&mut self.awaited_sizes) {
            // Another user may resize or remove the pool meanwhile.
            while let Some(limits) = pools.get(&pool) {
                let size = former_size.min(limits.max_size).max(limits.min_size);
                let started_ms = self.report.now_ms();
                let has_settled = |status: &Status| {
                    let is_settled = is_settled(status, (&pool, size), &self.selected, |node| {
                        self.record.covers(node)
                    });
                    let quiet_ms = self
                        .report
                        .quiet_ms()
                        .min(self.report.now_ms() - started_ms);
                    (is_settled || quiet_ms >= RECHECK_AFTER_MS).then_some(is_settled)
                };

                let line = format!("{pool} (pool): waiting for a successor");
                if self.wait(&line, Some((&pool, size)), has_settled).await? {
                    break;
                }
                pools = self.observe().await?.pools;
            }
        }
        Ok(())
    }

    /// Fails if the control plane lacks a node that it cannot get, because another of its members is dead.
    fn check_successors_can_join(&self, facts: &ClusterFacts) -> Result<(), Error> {
        let lacks_node = |pool: &String| {
            self.awaited_sizes
                .get(pool)
                .is_some_and(|size| count(facts.status.pool(pool)) < *size)
        };
        let mut nodes = facts.status.nodes.iter();
        let Some(dead) = nodes.find(|node| {
            facts.is_control_plane(node) && facts.is_dead(node) && lacks_node(&node.pool)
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
    async fn wait<T: Send>(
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

    /// Reads the whole cluster, and waits out a transient failure.
    async fn observe(&self) -> Result<ClusterFacts, Error> {
        let (env, report) = (self.env, self.report);
        let read = || async {
            let mut back_end = self.back_end.lock().await;
            back_end
                .observe(&self.request.1, Some(report))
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

    async fn store_record(&self, record: Option<Record>) -> Result<(), Error> {
        let store = || async {
            self.back_end
                .lock()
                .await
                .store_record(&self.request.1, record)
                .await
        };
        self.repeat(store).await
    }

    async fn remove_record(&mut self) {
        if let Err(error) = deadline::clean_up(Box::pin(self.store_record(None))).await {
            let consequence = "cannot remove the record of this replacement, so the same command will next only remove it";
            self.warn(approval_not_saved_warning(consequence, &error));
        }
    }

    /// Removes the record if no node has gone, and names the machines that stay in a temporary resource pool.
    async fn clean_up_after(&mut self, mut error: Error) -> Error {
        if !self.has_progress {
            self.remove_record().await;
        }
        // The back end takes a machine that this run has marked Broken for a failed one.
        if error.kind() == ErrorKind::Timeout && !self.result.kept_out.is_empty() {
            error = error.with_hint(message!["repeat ", Retry, " to keep waiting"]);
        }
        if !self.result.replaced.is_empty() {
            error = error.with_evidence("already removed", self.result.replaced.join(", "));
        }
        for exclusion in &self.exclusions {
            let place = format!(
                "{} stays in resource pool \"{}\"",
                exclusion.hostname,
                exclusion.temporary_pool()
            );
            error = error.with_evidence("not marked Broken", place);
        }
        error
    }

    fn warn(&mut self, warning: Problem) {
        self.report.warn(warning.clone());
        self.result.warnings.push(warning);
    }
}
