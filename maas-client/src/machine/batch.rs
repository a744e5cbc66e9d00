//! Runs deployments concurrently. Each round polls all machines once, handles finished deployments, and starts new
//! ones.

use crate::url_batches;
use std::{
    collections::{BTreeSet, HashMap, HashSet, VecDeque},
    time::Duration,
};

use futures_util::future::join_all;
use jiff::Timestamp;
use sdk_transport::{
    CancellationToken, Error, ErrorKind, Observation, WaitOptions, clock::format_duration,
    definition::ToArg,
};
use serde::Deserialize;
use tokio::sync::Mutex;

use super::{
    AfterFailure, DeployAny, DeployCheck, DeployOptions, DeployProblem, Diagnosis, Machine,
    MachineFilter, Machines, NodeStatus, ReleaseOptions,
    deployable::{DeployFacts as Facts, check_deployable},
    held::HeldMachines,
    hidden_disks::{DiskRecords, region_may_erase},
    no_match::format_names,
    owner_mark::{OPERATION_ANNOTATION, OwnerMark},
    watch::{ChangedMachines, EventCursor},
};

/// The default timeout for one deployment.
const DEFAULT_DEPLOY_TIMEOUT: Duration = Duration::from_secs(3600);
/// Maximum delay between rounds. An idle round is cheap.
const MAX_POLL_DELAY: Duration = Duration::from_secs(8);
/// Maximum age of a cached free machine before it is read again for allocation.
const MAX_CANDIDATE_AGE: Duration = Duration::from_secs(10);
/// Default number of attempts beyond the requested machine count.
const DEFAULT_EXTRA_ATTEMPTS: u32 = 2;

/// A machine that this batch has allocated and is deploying.
struct ActiveDeployment {
    machine: Machine,
    since: Timestamp,
    /// Whether the machine has been observed as Deploying. Until then, the deploy request may have been lost.
    seen_deploying: bool,
}

/// Why a machine is not deployed.
enum FailureCause {
    /// The deployment failed or was aborted.
    Failed,
    TimedOut,
    /// MAAS rejected the deploy request.
    Rejected(Error),
    /// Another process released or reallocated the machine.
    OwnershipLost,
}

struct Failure {
    diagnosis: Diagnosis,
    timed_out: bool,
}

/// The result of starting or abandoning a deployment.
enum AttemptOutcome {
    Deploying(ActiveDeployment),
    Failed(Failure),
    /// Another process allocated the machine first.
    AllocatedElsewhere(String),
    /// The machine became Deployed just before it would have been abandoned.
    Deployed(Machine),
    /// MAAS is temporarily unavailable.
    RetryLater(Machine, Error),
    /// An error that trying another machine would not fix.
    Fatal(Error),
}

/// No server sees this option, so a typing error would silently release a machine that was meant to be kept.
fn check_after_failure(options: &DeployAny) -> Result<AfterFailure, Error> {
    let Ok(action) = options
        .after_failure
        .clone()
        .unwrap_or_default()
        .as_str()
        .parse::<AfterFailure>();
    match action {
        AfterFailure::Other(name) => Err(Error::invalid_input(format!(
            "`after_failure` has the unknown value \"{name}\""
        ))
        .with_hint("use `release`, `mark_broken` or `keep`")),
        known => Ok(known),
    }
}

/// The state of all deployments that one call runs.
pub(super) struct Batch<'a> {
    machines: &'a Machines,
    options: &'a DeployAny,
    wait: &'a WaitOptions,
    count: usize,
    /// The deploy options for every machine.
    deployment: DeployOptions,
    pub(super) mark: OwnerMark,
    pub(super) held: HeldMachines,
    pub(super) after_failure: AfterFailure,
    /// The system IDs of all machines that the batch has tried to allocate.
    pub(super) requested: BTreeSet<String>,
    /// Ends the batch between two rounds, when no request is in flight.
    stop: Option<CancellationToken>,
    ready: MachineFilter,
    facts: Option<Facts>,
    /// Whether the region erases the disks of every released machine.
    region_erases: bool,
    position: EventCursor,
    /// Free machines, the smallest first.
    candidates: VecDeque<Machine>,
    /// When the candidates were listed.
    listed_at: Timestamp,
    /// Machines that may have become free since the last search. `None` means that all free machines must be listed.
    freed: Option<HashSet<String>>,
    /// The names of the machines that were tried, by system ID. No machine is tried twice.
    tried: HashMap<String, String>,
    active: Vec<ActiveDeployment>,
    pub(super) deployed: Vec<Machine>,
    pub(super) skipped: Vec<DeployCheck>,
    failures: Vec<Failure>,
    fatal_error: Option<Error>,
    /// When the batch started waiting for a free machine.
    searching_since: Option<Timestamp>,
    /// Whether every matching machine has been tried, so waiting is pointless. `None` until checked.
    candidates_exhausted: Option<bool>,
    /// The time of the last response.
    last_response_at: Timestamp,
}

impl<'a> Batch<'a> {
    /// Lists the candidate machines without allocating any.
    pub(super) async fn new(
        machines: &'a Machines,
        count: u32,
        options: &'a DeployAny,
        wait: &'a WaitOptions,
    ) -> Result<Self, Error> {
        if let Some(attempts) = options.attempts.filter(|attempts| *attempts < count) {
            return Err(Error::invalid_input(format!(
                "`attempts` ({attempts}) must be at least the number of machines to deploy ({count})"
            )));
        }

        let after_failure = check_after_failure(options)?;
        let client = &machines.client;
        let mut ready = options.machines.clone();
        ready.status = Some(vec![NodeStatus::Ready]);
        let mark = OwnerMark::new(machines, options.deployment.agent_name.as_deref()).await?;
        let mut deployment = options.deployment.clone().agent_name(&mark.agent_name);
        // The batch waits for all deployments together.
        deployment.wait = None;

        // Read the event position before listing machines, so that no change is missed.
        let position = match EventCursor::at_latest_event(client).await {
            // Some users lack permission to read events.
            Err(error) if error.kind() == ErrorKind::Forbidden => EventCursor::default(),
            position => position?,
        };
        let listed_at = client.clock().now();
        let candidates = machines.list(&ready).await?.into_items();
        // The pre-deployment checks are optional: without them, the deployment reports the same problems later.
        let facts = match &candidates[..] {
            [] => None,
            some => Box::pin(Facts::gather_for(client, some, &options.deployment))
                .await
                .ok(),
        };

        let mut batch = Self {
            machines,
            options,
            wait,
            count: count as usize,
            deployment,
            mark,
            held: HeldMachines::new(client),
            after_failure,
            requested: BTreeSet::new(),
            stop: None,
            ready,
            facts,
            region_erases: region_may_erase(client).await?,
            position,
            candidates: VecDeque::new(),
            listed_at,
            freed: Some(HashSet::new()),
            tried: HashMap::new(),
            active: Vec::new(),
            deployed: Vec::new(),
            skipped: Vec::new(),
            failures: Vec::new(),
            fatal_error: None,
            searching_since: None,
            candidates_exhausted: None,
            last_response_at: client.clock().now(),
        };
        batch.add_candidates(candidates).await?;
        Ok(batch)
    }

    /// Makes `token` end the batch once its requests have been answered. The caller must then release the machines.
    pub(super) fn stop_on(mut self, token: CancellationToken) -> Self {
        self.stop = Some(token);
        self
    }

    /// Deploys until enough machines are deployed or no candidates remain.
    pub(super) async fn run(self) -> (Self, Result<(), Error>) {
        let mut options = self.wait.clone();
        // Disable the overall timeout, because each deployment has its own.
        options.timeout = Some(Duration::from_secs(u64::from(u32::MAX)));
        options.max_delay = options.max_delay.min(MAX_POLL_DELAY).max(options.min_delay);

        let subject = match self.count {
            1 => "1 machine deployed".to_owned(),
            count => format!("{count} machines deployed"),
        };
        let client = self.machines.client.clone();
        let stop = self.stop.clone().unwrap_or_default();
        let batch = Mutex::new(self);
        let poll = || async { batch.lock().await.poll_progress().await };
        let waiter = client.waiter(&options, subject);
        let waiter = waiter.waiting_for("the deployment");

        let stopped = async {
            stop.cancelled().await;
            // A round holds the lock until all its responses have arrived.
            drop(batch.lock().await);
        };
        let ended = tokio::select! {
            biased;
            () = stopped => Err(Error::new(ErrorKind::Cancelled, "the deployment was cancelled")),
            ended = waiter.wait(poll) => ended,
        };

        let mut batch = batch.into_inner();
        let ended = match ended {
            Ok(()) if batch.deployed.len() == batch.count => Ok(()),
            Ok(()) => Err(batch.shortage_error().await),
            Err(error) if batch.stop.is_some() => Err(error),
            Err(error) => Err(match &batch.in_progress()[..] {
                [] => error,
                left => error.with_evidence(
                    "still allocated or deploying",
                    format_names(left.iter().copied()),
                ),
            }),
        };
        (batch, ended)
    }

    /// The machines whose deployment has started but not finished.
    fn in_progress(&self) -> Vec<&str> {
        let deployed = self.deployed.iter().map(|machine| &machine.system_id);
        let failed = self
            .failures
            .iter()
            .map(|failure| &failure.diagnosis.system_id);
        let skipped = self.skipped.iter().map(|check| &check.system_id);
        let ended: HashSet<_> = deployed.chain(failed).chain(skipped).collect();
        let left = self.tried.iter().filter(|(id, _)| !ended.contains(id));
        let mut left: Vec<_> = left.map(|(_, hostname)| hostname.as_str()).collect();
        left.sort_unstable();
        left
    }

    /// The diagnosis of each failed machine.
    pub(super) fn diagnoses(&self) -> Vec<Diagnosis> {
        let failures = self.failures.iter();
        failures.map(|failure| failure.diagnosis.clone()).collect()
    }

    async fn poll_progress(&mut self) -> Result<Observation<()>, Error> {
        let client = &self.machines.client;
        let now = client.clock().now();
        let outage = client.clock().since(self.last_response_at);
        match self.run_round().await {
            Ok(()) => self.last_response_at = now,
            // Deployments survive a MAAS restart, so keep polling after a transient error.
            Err(error) => {
                let may_be_wrong_url = error.is_unreadable_response() && self.tried.is_empty();
                let is_retryable = is_transient_error(&error)
                    && !may_be_wrong_url
                    && outage < self.deploy_timeout();
                return Err(error.with_retryable(is_retryable));
            }
        }

        let is_stuck = || self.active.is_empty() && !self.can_continue();
        if self.deployed.len() == self.count || is_stuck() {
            return Ok(Observation::Reached(()));
        }

        let mut state = format!("{} Deployed", self.deployed.len());
        for (count, what) in [
            (self.active.len(), "Deploying"),
            (self.failures.len(), "failed"),
        ] {
            if count > 0 {
                state.push_str(&format!(", {count} {what}"));
            }
        }
        if self.searching_since.is_some() && self.may_wait_for_candidates() {
            state.push_str(", waiting for a free machine");
        }
        Ok(Observation::Pending { state })
    }

    async fn run_round(&mut self) -> Result<(), Error> {
        let client = &self.machines.client;
        let (changed, position) = match self.position.next_changes(client).await {
            Err(error) if error.kind() == ErrorKind::Forbidden => {
                (ChangedMachines::All, self.position.clone())
            }
            followed => followed?,
        };
        self.poll_active_deployments(&changed).await?;
        match (changed, &mut self.freed) {
            (ChangedMachines::These(ids), Some(freed)) => freed.extend(ids),
            (ChangedMachines::All, freed) => *freed = None,
            (ChangedMachines::These(_), None) => {}
        }
        self.position = position;
        self.start_deployments().await?;
        if self.available_slots() > 0 {
            self.find_new_candidates().await?;
            self.start_deployments().await?;
        } else {
            self.searching_since = None;
        }
        Ok(())
    }

    fn deploy_timeout(&self) -> Duration {
        self.wait.timeout.unwrap_or(DEFAULT_DEPLOY_TIMEOUT)
    }

    /// The number of deployments that can start now.
    fn available_slots(&self) -> usize {
        let begun = self.deployed.len() + self.active.len();
        let attempts = self
            .options
            .attempts
            .map_or(self.count + DEFAULT_EXTRA_ATTEMPTS as usize, |attempts| {
                attempts as usize
            });
        let concurrency = self
            .options
            .concurrency
            .map_or(self.count, |limit| limit.max(1) as usize);
        if self.fatal_error.is_some()
            || self
                .stop
                .as_ref()
                .is_some_and(CancellationToken::is_cancelled)
        {
            return 0;
        }
        self.count
            .saturating_sub(begun)
            .min(concurrency.saturating_sub(self.active.len()))
            .min(attempts.saturating_sub(begun + self.failures.len()))
    }

    fn can_continue(&self) -> bool {
        self.available_slots() > 0
            && (!self.candidates.is_empty() || self.may_wait_for_candidates())
    }

    fn may_wait_for_candidates(&self) -> bool {
        let longest = self.options.free_timeout.or(self.wait.timeout);
        let longest = longest.unwrap_or_default();
        let clock = self.machines.client.clock();
        self.candidates_exhausted != Some(true)
            && !longest.is_zero()
            && self
                .searching_since
                .is_none_or(|since| clock.since(since) < longest)
    }

    /// Adds free machines to the candidates. Skips machines that are reserved for a machine pool, or whose release
    /// would erase a pool's kept disk.
    async fn add_candidates(&mut self, machines: Vec<Machine>) -> Result<(), Error> {
        let mut records = None;
        if self.region_erases && !machines.is_empty() {
            // After a failure, the next round must list these machines again.
            let read = DiskRecords::read(&self.machines.client).await;
            records = Some(read.inspect_err(|_| self.freed = None)?);
        }

        for machine in machines {
            let reserved = self
                .options
                .machines
                .reserving_tag(&machine)
                .map(DeployProblem::for_reservation_tag);
            let kept = records
                .as_ref()
                .and_then(|records| records.kept_on(&machine));
            match reserved.or(kept.as_ref().map(DeployProblem::for_kept_disks)) {
                Some(problem) => {
                    let id = machine.system_id.clone();
                    let name = machine.hostname.clone();
                    if self.tried.insert(id, name).is_none() {
                        self.skipped
                            .push(DeployCheck::for_skipped_machine(&machine, problem));
                    }
                }
                None => self.candidates.push_back(machine),
            }
        }

        self.candidates
            .make_contiguous()
            .sort_by_key(|machine| (machine.cpu_count, machine.memory));
        Ok(())
    }

    /// Looks for machines that have become free.
    async fn find_new_candidates(&mut self) -> Result<(), Error> {
        if !self.may_wait_for_candidates() {
            return Ok(());
        }
        let clock = self.machines.client.clock();
        self.searching_since.get_or_insert_with(|| clock.now());
        let mut found = Vec::new();
        match &self.freed {
            None => found = self.machines.list(&self.ready).await?.into_items(),
            Some(freed) => {
                let freed: Vec<_> = freed.iter().cloned().collect();
                for ids in url_batches(&freed) {
                    let some = self.ready.clone().restrict_to_ids(ids);
                    found.extend(self.machines.list(&some).await?);
                }
            }
        }
        self.freed = Some(HashSet::new());
        found.retain(|machine| !self.tried.contains_key(&machine.system_id));
        if found.is_empty() && self.active.is_empty() && self.candidates_exhausted.is_none() {
            self.candidates_exhausted = Some(!self.has_untried_match().await?);
        }
        self.add_candidates(found).await?;
        Ok(())
    }

    /// Whether any untried machine matches the filter, regardless of its status.
    async fn has_untried_match(&self) -> Result<bool, Error> {
        #[derive(Deserialize)]
        struct Seen {
            system_id: String,
        }
        let mut any = self.options.machines.clone();
        any.status = None;
        let any = self.machines.list_as::<Seen>(&any).await?;
        Ok(any
            .iter()
            .any(|seen| !self.tried.contains_key(&seen.system_id)))
    }

    /// Starts as many deployments as the limits allow.
    async fn start_deployments(&mut self) -> Result<(), Error> {
        loop {
            self.refresh_stale_candidates().await?;
            let chosen = self.select_candidates();
            if chosen.is_empty() {
                return Ok(());
            }
            self.requested
                .extend(chosen.iter().map(|machine| machine.system_id.clone()));
            let begun = chosen
                .into_iter()
                .map(|machine| self.allocate_and_deploy(machine));
            let mut ended = Ok(());
            for one in join_all(begun).await {
                if let AttemptOutcome::RetryLater(machine, error) = one {
                    self.tried.remove(&machine.system_id);
                    self.candidates.push_front(machine);
                    ended = Err(error);
                } else {
                    self.record_outcome(one);
                }
            }
            ended?;
        }
    }

    /// Records the outcome of an attempt.
    fn record_outcome(&mut self, begun: AttemptOutcome) {
        match begun {
            AttemptOutcome::Deploying(active) => self.active.push(active),
            AttemptOutcome::Deployed(machine) => self.deployed.push(machine),
            AttemptOutcome::Failed(failure) => self.failures.push(failure),
            AttemptOutcome::AllocatedElsewhere(system_id) => {
                self.tried.remove(&system_id);
            }
            AttemptOutcome::RetryLater(_, error) | AttemptOutcome::Fatal(error) => {
                self.fatal_error = Some(error);
            }
        }
    }

    /// Reads stale candidates again, because they may since have been reserved for a pool or repartitioned.
    async fn refresh_stale_candidates(&mut self) -> Result<(), Error> {
        let clock = self.machines.client.clock();
        if self.available_slots() == 0
            || self.candidates.is_empty()
            || clock.since(self.listed_at) < MAX_CANDIDATE_AGE
        {
            return Ok(());
        }
        let now = clock.now();
        let candidates = self.candidates.iter();
        let known: Vec<_> = candidates
            .map(|machine| machine.system_id.clone())
            .collect();
        let mut free = Vec::new();
        for ids in url_batches(&known) {
            let some = self.ready.clone().restrict_to_ids(ids);
            free.extend(self.machines.list(&some).await?);
        }
        self.candidates.clear();
        self.listed_at = now;
        self.add_candidates(free).await?;
        Ok(())
    }

    /// Selects the next machines to try. Skips machines that fail the pre-deployment checks.
    fn select_candidates(&mut self) -> Vec<Machine> {
        let open = self.available_slots();
        let mut chosen = Vec::new();
        while chosen.len() < open
            && let Some(candidate) = self.candidates.pop_front()
        {
            let system_id = candidate.system_id.clone();
            let hostname = candidate.hostname.clone();
            if self.tried.insert(system_id, hostname).is_some() {
                continue;
            }
            let facts = self.facts.as_ref();
            match facts.map(|facts| check_deployable(&candidate, &self.options.deployment, facts)) {
                Some(unfit) if !unfit.deployable => self.skipped.push(unfit),
                _ => chosen.push(candidate),
            }
        }
        chosen
    }

    async fn allocate_and_deploy(&self, candidate: Machine) -> AttemptOutcome {
        let client = &self.machines.client;
        // From here on the machine may be allocated, even if the call is interrupted.
        self.held.add(&candidate);
        // Never touch the machine until the allocation has succeeded.
        let machine = match self.allocate(&candidate.system_id).await {
            Ok(Some(machine)) => machine,
            nothing => {
                if !matches!(&nothing, Err(error) if error.kind() == ErrorKind::OutcomeUnknown) {
                    self.held.remove(&candidate);
                }
                return match nothing {
                    Err(error) if is_transient_error(&error) => {
                        AttemptOutcome::RetryLater(candidate, error)
                    }
                    Err(error) => AttemptOutcome::Fatal(error),
                    Ok(_) => AttemptOutcome::AllocatedElsewhere(candidate.system_id),
                };
            }
        };

        if let Some(tag) = self.options.machines.reserving_tag(&machine) {
            return match self.machines.release_reserved(&machine, tag).await {
                Ok(()) => {
                    self.held.remove(&machine);
                    AttemptOutcome::AllocatedElsewhere(machine.system_id)
                }
                Err(error) => AttemptOutcome::Fatal(error),
            };
        }

        if let Err(error) = self.mark.annotate(&machine).await {
            return self.release_after_fatal_error(machine, error).await;
        }
        let since = client.clock().now();
        self.send_deploy(ActiveDeployment {
            machine,
            since,
            seen_deploying: false,
        })
        .await
    }

    /// Allocates this machine. Returns `None` if another process allocated it first.
    async fn allocate(&self, system_id: &str) -> Result<Option<Machine>, Error> {
        let mut wanted = self.deployment.allocation(system_id);
        if self.options.deployment.agent_name.is_none() {
            // MAAS never returns an agent name. The event lets an adoption tell this one from another tool's.
            wanted = wanted.comment(format!("{OPERATION_ANNOTATION}={}", self.mark.agent_name));
        }

        for is_last in [false, true] {
            match self.machines.allocate_unchecked(&wanted).await {
                Ok(machine) => return Ok(Some(machine)),
                Err(error) if error.kind() == ErrorKind::NoMatchingMachine => return Ok(None),
                Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
                    let found = self
                        .mark
                        .list_by_agent_name(&[system_id.to_owned()])
                        .await?
                        .pop();
                    if found.is_some() {
                        return Ok(
                            found.filter(|machine| !self.mark.belongs_to_other_operation(machine))
                        );
                    }
                    if is_last {
                        return Err(error);
                    }
                }
                Err(error) => return Err(error),
            }
        }
        Ok(None)
    }

    /// Starts deploying an allocated machine.
    async fn send_deploy(&self, active: ActiveDeployment) -> AttemptOutcome {
        let handle = self.machines.client.machine(&active.machine.system_id);
        let error = match handle.deploy(&self.deployment).await {
            Ok(machine) => {
                let seen_deploying = machine.status != NodeStatus::Allocated;
                return AttemptOutcome::Deploying(ActiveDeployment {
                    machine,
                    seen_deploying,
                    ..active
                });
            }
            Err(error) => error,
        };

        let is_own = error
            .fields()
            .keys()
            .any(|field| field == "storage" || field == "network");
        match error.kind() {
            // The next poll shows whether the request took effect.
            ErrorKind::OutcomeUnknown
            | ErrorKind::Connect
            | ErrorKind::Transport
            | ErrorKind::RateLimited => AttemptOutcome::Deploying(active),
            ErrorKind::StateConflict | ErrorKind::ServerError | ErrorKind::Unavailable => {
                self.handle_failure(active.machine, FailureCause::Rejected(error))
                    .await
            }
            _ if is_own => {
                self.handle_failure(active.machine, FailureCause::Rejected(error))
                    .await
            }
            _ => self.release_after_fatal_error(active.machine, error).await,
        }
    }

    /// Releases a machine after an error that any other machine would have caused too.
    async fn release_after_fatal_error(&self, machine: Machine, error: Error) -> AttemptOutcome {
        let client = &self.machines.client;
        let ids = std::slice::from_ref(&machine.system_id);
        let released = match self.mark.list_by_agent_name(ids).await {
            // The annotation itself may be what failed.
            Ok(found)
                if found
                    .iter()
                    .any(|machine| !self.mark.belongs_to_other_operation(machine)) =>
            {
                let handle = client.machine(&machine.system_id);
                handle
                    .release_unless_disks_are_lost(&machine, &ReleaseOptions::new())
                    .await
            }
            Ok(_) => Ok(()),
            Err(error) => Err(error),
        };
        if released.is_err() {
            let hint = format!("release {}, which is still allocated", machine.hostname);
            return AttemptOutcome::Fatal(error.with_hint(hint));
        }
        self.held.remove(&machine);
        AttemptOutcome::Fatal(error)
    }

    /// Reads the machines whose status may have changed, and handles finished deployments.
    async fn poll_active_deployments(&mut self, changed: &ChangedMachines) -> Result<(), Error> {
        let clock = self.machines.client.clock().clone();
        let is_late =
            |active: &ActiveDeployment| clock.since(active.since) >= self.deploy_timeout();
        let has_changed = |machine: &Machine| match changed {
            ChangedMachines::All => true,
            ChangedMachines::These(ids) => ids.contains(&machine.system_id),
        };
        let is_due = |active: &&ActiveDeployment| {
            is_late(active) || !active.seen_deploying || has_changed(&active.machine)
        };

        let active = self
            .active
            .iter()
            .filter(is_due)
            .map(|deployment| &deployment.machine);
        // While the last machines are deploying, another process may release and reallocate the first ones.
        let deployed = self.deployed.iter().filter(|machine| has_changed(machine));
        let due: Vec<_> = active
            .chain(deployed)
            .map(|machine| machine.system_id.clone())
            .collect();
        let mut seen = self.mark.owned_machines(&due).await?;

        let mut lost = Vec::new();
        let mut ended = Vec::new();
        for machine in std::mem::take(&mut self.deployed) {
            // MAAS keeps the agent name while it erases disks during a release.
            let is_left = |now: &Machine| {
                matches!(
                    now.status,
                    NodeStatus::DiskErasing | NodeStatus::FailedDiskErasing
                )
            };
            let is_gone = seen.get(&machine.system_id).is_none_or(is_left);
            if due.contains(&machine.system_id) && is_gone {
                ended.push((machine, FailureCause::OwnershipLost));
            } else {
                self.deployed.push(machine);
            }
        }

        for mut active in std::mem::take(&mut self.active) {
            let Some(now) = seen.remove(&active.machine.system_id) else {
                if due.contains(&active.machine.system_id) {
                    ended.push((active.machine, FailureCause::OwnershipLost));
                } else {
                    self.active.push(active);
                }
                continue;
            };

            let is_late = clock.since(active.since) >= self.deploy_timeout();
            match now.status {
                NodeStatus::Deployed => self.deployed.push(now),
                NodeStatus::FailedDeployment => ended.push((now, FailureCause::Failed)),
                NodeStatus::Allocated if active.seen_deploying => {
                    ended.push((now, FailureCause::Failed));
                }
                NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Other(_) if is_late => {
                    ended.push((now, FailureCause::TimedOut));
                }
                NodeStatus::Allocated => lost.push(active),
                NodeStatus::Deploying | NodeStatus::Other(_) => {
                    active.seen_deploying = true;
                    self.active.push(active);
                }
                _ => ended.push((now, FailureCause::OwnershipLost)),
            }
        }

        // Resend lost deploy requests first, while their state is fresh, because diagnosing failures takes time.
        let again = join_all(lost.into_iter().map(|active| self.send_deploy(active))).await;
        let given_up = ended
            .into_iter()
            .map(|(machine, cause)| self.handle_failure(machine, cause));
        let given_up = join_all(given_up).await;
        for one in again.into_iter().chain(given_up) {
            self.record_outcome(one);
        }
        Ok(())
    }

    /// Diagnoses a failure and runs the `after_failure` action. An error in that action is added to the diagnosis.
    async fn handle_failure(
        &self,
        mut machine: Machine,
        mut cause: FailureCause,
    ) -> AttemptOutcome {
        let client = &self.machines.client;
        let handle = client.machine(&machine.system_id);
        let mut diagnosis = match cause {
            // The machine no longer belongs to this operation, so do not diagnose it.
            FailureCause::OwnershipLost => Diagnosis {
                system_id: machine.system_id.clone(),
                hostname: machine.hostname.clone(),
                status_name: machine.status_name.clone(),
                ..Diagnosis::default()
            },
            _ => handle.collect_diagnosis(&machine).await,
        };

        let mut after = Ok(());
        if !matches!(cause, FailureCause::OwnershipLost) {
            match (self.mark.get_if_owned(&machine).await, &cause) {
                (Ok(Some(now)), FailureCause::Rejected(_) | FailureCause::TimedOut)
                    if now.status == NodeStatus::Deployed =>
                {
                    return AttemptOutcome::Deployed(now);
                }
                // MAAS started the deployment despite the error.
                (Ok(Some(now)), FailureCause::Rejected(_))
                    if now.status == NodeStatus::Deploying =>
                {
                    return AttemptOutcome::Deploying(ActiveDeployment {
                        machine: now,
                        since: client.clock().now(),
                        seen_deploying: true,
                    });
                }
                // Another process has restarted the deployment and is waiting for it.
                (Ok(Some(now)), FailureCause::Failed)
                    if matches!(now.status, NodeStatus::Deploying | NodeStatus::Deployed) =>
                {
                    cause = FailureCause::OwnershipLost;
                }
                (Ok(Some(now)), _) => machine = now,
                (Ok(None), _) => cause = FailureCause::OwnershipLost,
                (Err(error), _) => after = Err(error),
            }
        }

        match &cause {
            FailureCause::Failed if machine.status == NodeStatus::Allocated => {
                "the deployment was aborted".clone_into(&mut diagnosis.reason);
            }
            FailureCause::Failed
                if diagnosis.reason.is_empty() && diagnosis.failed_scripts.is_empty() =>
            {
                diagnosis.reason.clone_from(&machine.status_name);
            }
            FailureCause::Failed => {}
            FailureCause::TimedOut => {
                diagnosis.reason = format!(
                    "the deployment timed out after {}; last status: {}",
                    format_duration(self.deploy_timeout()),
                    machine.status_name
                );
            }
            FailureCause::Rejected(error) => error.message().clone_into(&mut diagnosis.reason),
            FailureCause::OwnershipLost => {
                "another user or process released or reallocated the machine"
                    .clone_into(&mut diagnosis.reason);
            }
        }

        let comment = format!("deployment failed: {diagnosis}");
        let is_broken = machine.status == NodeStatus::FailedDeployment;
        let after_failure = self.after_failure.clone();
        let is_kept =
            after_failure == AfterFailure::Keep && !matches!(cause, FailureCause::OwnershipLost);
        after = match (after, &cause, after_failure) {
            (Err(error), ..) => Err(error),
            (_, FailureCause::OwnershipLost, _) | (_, _, AfterFailure::Keep) => Ok(()),
            (_, FailureCause::Failed, AfterFailure::MarkBroken) if is_broken => {
                handle.mark_broken(Some(&comment)).await.map(drop)
            }
            _ => {
                let options = ReleaseOptions::new().comment(comment);
                handle
                    .release_unless_disks_are_lost(&machine, &options)
                    .await
            }
        };
        match after {
            Ok(()) if is_kept => {}
            Ok(()) => self.held.remove(&machine),
            Err(error) => {
                diagnosis.reason = format!("{}; cleanup also failed: {error}", diagnosis.reason);
            }
        }

        AttemptOutcome::Failed(Failure {
            diagnosis,
            timed_out: matches!(cause, FailureCause::TimedOut),
        })
    }

    /// Builds the error that explains why too few machines were deployed.
    async fn shortage_error(&mut self) -> Error {
        if let Some(fatal_error) = self.fatal_error.take() {
            return fatal_error;
        }

        let prefix = match self.count {
            1 => String::new(),
            count => format!(
                "deployed only {} of {count} machines: ",
                self.deployed.len()
            ),
        };

        if let Some(Failure { diagnosis, .. }) = self.failures.last() {
            let took_too_long = self.failures.iter().all(|failure| failure.timed_out);
            let (kind, what) = if took_too_long {
                (ErrorKind::Timeout, "timed out")
            } else {
                (ErrorKind::FailedState, "failed")
            };
            let last = format!("{}: {diagnosis}", diagnosis.hostname);
            let message = match self.failures.len() {
                1 => format!(
                    "{prefix}the deployment {what} and no other machine is available: {last}"
                ),
                count => format!("{prefix}{count} deployments {what}, most recently {last}"),
            };
            return Error::new(kind, message);
        }

        if !self.skipped.is_empty() {
            let reasons: Vec<_> = self.skipped.iter().map(format_fatal_problems).collect();
            let reasons = format_names(reasons.iter().map(String::as_str));
            let message = format!("{prefix}no other free machine can be deployed: {reasons}");
            return Error::new(self.error_kind_for_skipped(), message);
        }

        let waited = self.options.free_timeout.or(self.wait.timeout);
        let was_waiting = self.searching_since.is_some() && self.candidates_exhausted != Some(true);
        let message = match waited {
            Some(waited) if was_waiting => format!(
                "{prefix}no machine became free within {}",
                format_duration(waited)
            ),
            _ => format!("{prefix}no available machine matches the constraints"),
        };
        let error = Error::new(ErrorKind::NoMatchingMachine, message);

        let named = match &self.options.deployment.agent_name {
            Some(name) => {
                let own: Vec<_> = self.tried.values().map(String::as_str).collect();
                self.machines.describe_agent_machines(name, &own).await
            }
            None => None,
        };
        let strict = self
            .machines
            .explain_no_match(self.options.machines.give())
            .await;
        let reasons: Vec<_> = named.into_iter().chain(strict).collect();
        error
            .with_evidence("reason", reasons.join("; "))
            .with_hint("relax the constraints, or add a matching machine")
    }

    /// Chooses the error kind for skipped machines. A problem that affects every machine means invalid arguments.
    fn error_kind_for_skipped(&self) -> ErrorKind {
        let all = |codes: &[&str]| {
            let mut skipped = self.skipped.iter();
            skipped.all(|check| {
                let mut problems = check.problems.iter();
                problems.any(|problem| problem.fatal && codes.contains(&problem.code.as_str()))
            })
        };
        if all(&["image", "kernel"]) {
            ErrorKind::BadRequest
        } else if all(&["right"]) {
            ErrorKind::Forbidden
        } else {
            ErrorKind::NoMatchingMachine
        }
    }
}

/// Whether the error may be temporary. Retrying the request could be harmful, but polling again is not.
pub(super) fn is_transient_error(error: &Error) -> bool {
    error.is_retryable() || error.is_unreadable_response() || error.kind() == ErrorKind::Unavailable
}

/// Formats the fatal problems of a machine as `hostname: problem, problem`.
fn format_fatal_problems(check: &DeployCheck) -> String {
    let fatal = check.problems.iter().filter(|problem| problem.fatal);
    let messages: Vec<_> = fatal.map(|problem| problem.message.as_str()).collect();
    format!("{}: {}", check.hostname, messages.join(", "))
}
