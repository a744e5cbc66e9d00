//! Runs deployments concurrently. Each round polls all machines once, handles finished deployments, and starts new
//! ones.

use std::{
    collections::{BTreeMap, HashMap, HashSet, VecDeque},
    time::Duration,
};

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use futures_util::future::join_all;
use jiff::Timestamp;
use ring::rand::{SecureRandom as _, SystemRandom};
use sdk_transport::{
    Error, ErrorKind, Observation, WaitOptions, clock::format_duration, definition::ToArg,
};
use serde::Deserialize;
use tokio::sync::Mutex;

use super::{
    AfterFailure, AllocateOptions, DeployAny, DeployCheck, DeployOptions, Diagnosis, Machine,
    MachineFilter, Machines, NodeStatus, ReleaseOptions,
    deployable::{DeployFacts as Facts, check},
    no_match::format_names,
    watch::{Changed, IDS, Position},
};

/// The default timeout for one deployment.
const USUAL: Duration = Duration::from_secs(3600);
/// Maximum delay between rounds. An idle round is cheap.
const SLOWEST: Duration = Duration::from_secs(8);
/// Maximum age of a cached free machine before it is read again for allocation.
const FRESH: Duration = Duration::from_secs(10);
/// The note by which an operation knows its machines where the caller has named them for purposes of his own.
const OPERATION: &str = "palette-maas.operation";
/// More machines than are wanted are tried, by default.
const SPARE: u32 = 2;

/// A machine that is ours and is to be deployed.
struct Active {
    machine: Machine,
    since: Timestamp,
    /// Whether it was seen Deploying. Until then the order may have got lost.
    began: bool,
}

/// Why a machine is not deployed.
enum Cause {
    /// Its installation failed, or was stopped.
    Failed,
    TimedOut,
    /// MAAS would not begin.
    Refused(Error),
    /// Another process released or reallocated the machine.
    Gone,
}

struct Failure {
    diagnosis: Diagnosis,
    timed_out: bool,
}

/// The result of starting or abandoning a deployment.
enum Begun {
    Deploying(Active),
    Failed(Failure),
    /// Another process allocated the machine first.
    Taken(String),
    /// It was about to be given up, and is Deployed.
    Deployed(Machine),
    /// MAAS is temporarily unavailable.
    Later(Machine, Error),
    /// No other machine would do better.
    Wrong(Error),
}

/// One call's deployments.
pub(super) struct Batch<'a> {
    machines: &'a Machines,
    options: &'a DeployAny,
    wait: &'a WaitOptions,
    count: usize,
    /// How to deploy each of them.
    deployment: DeployOptions,
    /// Identifies the machines of this operation. MAAS clears it whenever a machine is released.
    agent_name: String,
    /// The annotation that marks the machines, if other callers may use the same agent name.
    mark: Option<String>,
    ready: MachineFilter,
    facts: Option<Facts>,
    position: Position,
    /// Free machines, the smallest first.
    candidates: VecDeque<Machine>,
    /// When they were read.
    listed: Timestamp,
    /// Machines that became free and were not looked at; all free ones if it is `None`.
    freed: Option<HashSet<String>>,
    /// The names of the machines that were tried, by system id. None is tried twice.
    tried: HashMap<String, String>,
    active: Vec<Active>,
    pub(super) deployed: Vec<Machine>,
    pub(super) skipped: Vec<DeployCheck>,
    failures: Vec<Failure>,
    refusal: Option<Error>,
    /// Since when there are too few free machines.
    searching: Option<Timestamp>,
    /// Whether no untried machine can become free. `None` until checked.
    is_hopeless: Option<bool>,
    /// The time of the last response.
    answered: Timestamp,
}

impl<'a> Batch<'a> {
    /// Finds the free machines. Nothing is done with them yet.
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
        let client = &machines.client;
        let mut ready = options.machines.clone();
        ready.status = Some(vec![NodeStatus::Ready]);
        let own = unique_name()?;
        let (agent_name, mark) = match &options.deployment.agent_name {
            // Older servers have no notes: then the caller's name has to do.
            Some(name) => {
                let has_notes = client.known_version().await.is_none_or(|it| it >= (3, 0));
                (name.clone(), has_notes.then_some(own))
            }
            None => (own, None),
        };
        let mut deployment = options.deployment.clone().agent_name(&agent_name);
        // All of them are waited for together.
        deployment.wait = None;
        // Before the list, so that nothing is missed in between.
        let position = match Position::now(client).await {
            // Not every user may read events.
            Err(error) if error.kind() == ErrorKind::Forbidden => Position::default(),
            position => position?,
        };
        let listed = client.clock().now();
        let candidates = machines.list(&ready).await?.into_items();
        // Without these facts, MAAS reports the same problems later.
        let facts = match &candidates[..] {
            [] => None,
            some => Facts::gather(client, some).await.ok(),
        };
        let mut batch = Self {
            machines,
            options,
            wait,
            count: count as usize,
            deployment,
            agent_name,
            mark,
            ready,
            facts,
            position,
            candidates: VecDeque::new(),
            listed,
            freed: Some(HashSet::new()),
            tried: HashMap::new(),
            active: Vec::new(),
            deployed: Vec::new(),
            skipped: Vec::new(),
            failures: Vec::new(),
            refusal: None,
            searching: None,
            is_hopeless: None,
            answered: client.clock().now(),
        };
        batch.offer(candidates);
        Ok(batch)
    }

    /// Deploys until enough machines are deployed or no candidates remain.
    pub(super) async fn run(self) -> (Self, Result<(), Error>) {
        let mut options = self.wait.clone();
        // Each deployment has a limit of its own.
        options.timeout = Some(Duration::from_secs(u64::from(u32::MAX)));
        options.max_delay = options.max_delay.min(SLOWEST).max(options.min_delay);
        let subject = match self.count {
            1 => "1 machine deployed".to_owned(),
            count => format!("{count} machines deployed"),
        };
        let client = self.machines.client.clone();
        let batch = Mutex::new(self);
        let poll = || async { batch.lock().await.poll().await };
        let waiter = client.waiter(&options, subject);
        let ended = waiter.waiting_for("the deployment").wait(poll).await;
        let mut batch = batch.into_inner();
        let ended = match ended {
            Ok(()) if batch.deployed.len() == batch.count => Ok(()),
            Ok(()) => Err(batch.shortage().await),
            Err(error) => Err(match &batch.under_way()[..] {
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
    fn under_way(&self) -> Vec<&str> {
        let deployed = self.deployed.iter().map(|machine| &machine.system_id);
        let failed = self.failures.iter().map(|it| &it.diagnosis.system_id);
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

    async fn poll(&mut self) -> Result<Observation<()>, Error> {
        let client = &self.machines.client;
        let (now, silent) = (client.clock().now(), client.clock().since(self.answered));
        match self.round().await {
            Ok(()) => self.answered = now,
            // A region that restarts loses no deployment.
            Err(error) => {
                let passes = is_passing(&error) && silent < self.limit();
                return Err(error.with_retryable(passes));
            }
        }
        if self.deployed.len() == self.count || self.active.is_empty() && !self.may_go_on() {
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
        if self.searching.is_some() && self.may_search() {
            state.push_str(", waiting for a free machine");
        }
        Ok(Observation::Pending { state })
    }

    async fn round(&mut self) -> Result<(), Error> {
        let client = &self.machines.client;
        let (changed, position) = match self.position.follow(client).await {
            Err(error) if error.kind() == ErrorKind::Forbidden => {
                (Changed::All, self.position.clone())
            }
            followed => followed?,
        };
        self.see_to_active(&changed).await?;
        match (changed, &mut self.freed) {
            (Changed::These(ids), Some(freed)) => freed.extend(ids),
            (Changed::All, freed) => *freed = None,
            (Changed::These(_), None) => {}
        }
        self.position = position;
        self.begin().await?;
        if self.open() > 0 {
            self.search().await?;
            self.begin().await?;
        } else {
            self.searching = None;
        }
        Ok(())
    }

    fn limit(&self) -> Duration {
        self.wait.timeout.unwrap_or(USUAL)
    }

    /// The number of deployments that can start now.
    fn open(&self) -> usize {
        let begun = self.deployed.len() + self.active.len();
        let attempts = self
            .options
            .attempts
            .map_or(self.count + SPARE as usize, |it| it as usize);
        let at_once = self
            .options
            .at_once
            .map_or(self.count, |it| it.max(1) as usize);
        if self.refusal.is_some() {
            return 0;
        }
        self.count
            .saturating_sub(begun)
            .min(at_once.saturating_sub(self.active.len()))
            .min(attempts.saturating_sub(begun + self.failures.len()))
    }

    fn may_go_on(&self) -> bool {
        self.open() > 0 && (!self.candidates.is_empty() || self.may_search())
    }

    fn may_search(&self) -> bool {
        let longest = self.options.free_timeout.or(self.wait.timeout);
        let longest = longest.unwrap_or_default();
        let clock = self.machines.client.clock();
        self.is_hopeless != Some(true)
            && !longest.is_zero()
            && self
                .searching
                .is_none_or(|since| clock.since(since) < longest)
    }

    /// Adds free machines to those that can be tried. Those that come back to a pool are left alone.
    fn offer(&mut self, machines: Vec<Machine>) {
        for machine in machines {
            match self.options.machines.reserving_tag(&machine) {
                Some(tag) => {
                    let (id, name) = (machine.system_id.clone(), machine.hostname.clone());
                    if self.tried.insert(id, name).is_none() {
                        self.skipped.push(DeployCheck::reserved(&machine, tag));
                    }
                }
                None => self.candidates.push_back(machine),
            }
        }
        self.candidates
            .make_contiguous()
            .sort_by_key(|machine| (machine.cpu_count, machine.memory));
    }

    /// Looks for machines that have become free.
    async fn search(&mut self) -> Result<(), Error> {
        if !self.may_search() {
            return Ok(());
        }
        let clock = self.machines.client.clock();
        self.searching.get_or_insert_with(|| clock.now());
        let mut found = Vec::new();
        match &self.freed {
            None => found = self.machines.list(&self.ready).await?.into_items(),
            Some(freed) => {
                let freed: Vec<_> = freed.iter().cloned().collect();
                for ids in freed.chunks(IDS) {
                    let some = self.ready.clone().among(ids);
                    found.extend(self.machines.list(&some).await?);
                }
            }
        }
        self.freed = Some(HashSet::new());
        found.retain(|machine| !self.tried.contains_key(&machine.system_id));
        if found.is_empty() && self.active.is_empty() && self.is_hopeless.is_none() {
            self.is_hopeless = Some(!self.could_come().await?);
        }
        self.offer(found);
        Ok(())
    }

    /// Whether there is a machine, in whatever state, that fits and was not tried.
    async fn could_come(&self) -> Result<bool, Error> {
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
    async fn begin(&mut self) -> Result<(), Error> {
        loop {
            self.refresh().await?;
            let chosen = self.choose();
            if chosen.is_empty() {
                return Ok(());
            }
            let begun = chosen.into_iter().map(|machine| self.begin_one(machine));
            let mut ended = Ok(());
            for one in join_all(begun).await {
                if let Begun::Later(machine, error) = one {
                    self.tried.remove(&machine.system_id);
                    self.candidates.push_front(machine);
                    ended = Err(error);
                } else {
                    self.settle(one);
                }
            }
            ended?;
        }
    }

    /// Keeps what came of an attempt.
    fn settle(&mut self, begun: Begun) {
        match begun {
            Begun::Deploying(active) => self.active.push(active),
            Begun::Deployed(machine) => self.deployed.push(machine),
            Begun::Failed(failure) => self.failures.push(failure),
            Begun::Taken(system_id) => {
                self.tried.remove(&system_id);
            }
            Begun::Later(_, error) | Begun::Wrong(error) => self.refusal = Some(error),
        }
    }

    /// Reads the free machines again if that was some time ago: by now they may belong to a pool, or be divided otherwise.
    async fn refresh(&mut self) -> Result<(), Error> {
        let clock = self.machines.client.clock();
        if self.open() == 0 || self.candidates.is_empty() || clock.since(self.listed) < FRESH {
            return Ok(());
        }
        let now = clock.now();
        let candidates = self.candidates.iter();
        let known: Vec<_> = candidates.map(|it| it.system_id.clone()).collect();
        let mut free = Vec::new();
        for ids in known.chunks(IDS) {
            let some = self.ready.clone().among(ids);
            free.extend(self.machines.list(&some).await?);
        }
        self.candidates.clear();
        self.listed = now;
        self.offer(free);
        Ok(())
    }

    /// The next machines to try. Those that cannot be deployed are left alone.
    fn choose(&mut self) -> Vec<Machine> {
        let (open, mut chosen) = (self.open(), Vec::new());
        while chosen.len() < open
            && let Some(candidate) = self.candidates.pop_front()
        {
            let (system_id, hostname) = (candidate.system_id.clone(), candidate.hostname.clone());
            if self.tried.insert(system_id, hostname).is_some() {
                continue;
            }
            let facts = self.facts.as_ref();
            match facts.map(|facts| check(&candidate, &self.options.deployment, facts)) {
                Some(unfit) if !unfit.deployable => self.skipped.push(unfit),
                _ => chosen.push(candidate),
            }
        }
        chosen
    }

    async fn begin_one(&self, candidate: Machine) -> Begun {
        let client = &self.machines.client;
        // From here on the machine may be allocated, even if the call is interrupted.
        client.begins(&candidate);
        // Never touch the machine until the allocation has succeeded.
        let machine = match self.allocate(&candidate.system_id).await {
            Ok(Some(machine)) => machine,
            nothing => {
                client.ended(&candidate);
                return match nothing {
                    Err(error) if is_passing(&error) => Begun::Later(candidate, error),
                    Err(error) => Begun::Wrong(error),
                    Ok(_) => Begun::Taken(candidate.system_id),
                };
            }
        };
        if let Some(tag) = self.options.machines.reserving_tag(&machine) {
            return match self.machines.give_back(&machine, tag).await {
                Ok(()) => {
                    client.ended(&machine);
                    Begun::Taken(machine.system_id)
                }
                Err(error) => Begun::Wrong(error),
            };
        }
        if let Err(error) = self.note(&machine).await {
            return self.refuse(machine, error).await;
        }
        let since = client.clock().now();
        self.install(Active {
            machine,
            since,
            began: false,
        })
        .await
    }

    /// Annotates a machine with its operation, if the agent name does not identify it.
    async fn note(&self, machine: &Machine) -> Result<(), Error> {
        let Some(mark) = &self.mark else {
            return Ok(());
        };
        let handle = self.machines.client.machine(&machine.system_id);
        let note = BTreeMap::from([(OPERATION.to_owned(), mark.clone())]);
        handle.set_workload_annotations(&note).await.map(drop)
    }

    /// Returns the current state of the machines that this operation still owns, by system ID.
    ///
    /// `deploy` and `release` have no preconditions in MAAS, and processes often share a user. Releasing a machine
    /// clears its agent name and annotation, so its next owner is not mistaken for this operation.
    async fn ours(&self, system_ids: &[String]) -> Result<HashMap<String, Machine>, Error> {
        let mut ours = HashMap::new();
        for ids in system_ids.chunks(IDS) {
            let machines = self.under_our_name(ids).await?.into_iter();
            let noted = machines.filter(|it| self.mark.is_none() || self.has_mark(it));
            ours.extend(noted.map(|machine| (machine.system_id.clone(), machine)));
        }
        Ok(ours)
    }

    /// The machine as it is now, if this operation still has it.
    async fn if_ours(&self, machine: &Machine) -> Result<Option<Machine>, Error> {
        let ids = std::slice::from_ref(&machine.system_id);
        Ok(self.ours(ids).await?.remove(&machine.system_id))
    }

    async fn under_our_name(&self, system_ids: &[String]) -> Result<Vec<Machine>, Error> {
        let some = MachineFilter::new()
            .system_id(system_ids)
            .agent_name(&self.agent_name);
        self.machines.list(&some).await?.complete()
    }

    fn has_mark(&self, machine: &Machine) -> bool {
        machine.workload_annotations.get(OPERATION) == self.mark.as_ref()
    }

    /// Whether another operation of the same name has noted that the machine is its own.
    fn is_of_another(&self, machine: &Machine) -> bool {
        let note = machine.workload_annotations.get(OPERATION);
        note.is_some() && note != self.mark.as_ref()
    }

    /// Allocates this machine. Returns `None` if another process allocated it first.
    async fn allocate(&self, system_id: &str) -> Result<Option<Machine>, Error> {
        let mut wanted = AllocateOptions::new()
            .system_id(system_id)
            .agent_name(&self.agent_name);
        if self.options.deployment.agent_name.is_none() {
            // MAAS never returns an agent name. The event lets an adoption tell this one from another tool's.
            wanted = wanted.comment(format!("{OPERATION}={}", self.agent_name));
        }
        for is_last in [false, true] {
            match self.machines.allocate_unchecked(&wanted).await {
                Ok(machine) => return Ok(Some(machine)),
                Err(error) if error.kind() == ErrorKind::NoMatchingMachine => return Ok(None),
                Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
                    let found = self.under_our_name(&[system_id.to_owned()]).await?.pop();
                    if found.is_some() {
                        return Ok(found.filter(|machine| !self.is_of_another(machine)));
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
    async fn install(&self, active: Active) -> Begun {
        let handle = self.machines.client.machine(&active.machine.system_id);
        let error = match handle.deploy(&self.deployment).await {
            Ok(machine) => {
                let began = machine.status != NodeStatus::Allocated;
                return Begun::Deploying(Active {
                    machine,
                    began,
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
            | ErrorKind::RateLimited => Begun::Deploying(active),
            ErrorKind::StateConflict | ErrorKind::ServerError | ErrorKind::Unavailable => {
                self.give_up(active.machine, Cause::Refused(error)).await
            }
            _ if is_own => self.give_up(active.machine, Cause::Refused(error)).await,
            _ => self.refuse(active.machine, error).await,
        }
    }

    /// Releases a machine after an error that any other machine would have caused too.
    async fn refuse(&self, machine: Machine, error: Error) -> Begun {
        let client = &self.machines.client;
        let ids = std::slice::from_ref(&machine.system_id);
        let released = match self.under_our_name(ids).await {
            // The annotation itself may be what failed.
            Ok(found) if found.iter().any(|it| !self.is_of_another(it)) => {
                let handle = client.machine(&machine.system_id);
                handle.release(&ReleaseOptions::new()).await.map(drop)
            }
            Ok(_) => Ok(()),
            Err(error) => Err(error),
        };
        if released.is_err() {
            let hint = format!("release {}, which is still allocated", machine.hostname);
            return Begun::Wrong(error.with_hint(hint));
        }
        client.ended(&machine);
        Begun::Wrong(error)
    }

    /// Reads the machines that may have got on, and sees to those that have ended.
    async fn see_to_active(&mut self, changed: &Changed) -> Result<(), Error> {
        let clock = self.machines.client.clock().clone();
        let is_late = |active: &Active| clock.since(active.since) >= self.limit();
        let has_changed = |machine: &Machine| match changed {
            Changed::All => true,
            Changed::These(ids) => ids.contains(&machine.system_id),
        };
        let is_due =
            |active: &&Active| is_late(active) || !active.began || has_changed(&active.machine);
        let active = self.active.iter().filter(is_due).map(|it| &it.machine);
        // While the last machines are deploying, another process may release and reallocate the first ones.
        let deployed = self.deployed.iter().filter(|it| has_changed(it));
        let due: Vec<_> = active
            .chain(deployed)
            .map(|machine| machine.system_id.clone())
            .collect();
        let mut seen = self.ours(&due).await?;
        let (mut lost, mut ended) = (Vec::new(), Vec::new());
        for machine in std::mem::take(&mut self.deployed) {
            // The name stays while disks are erased for a release.
            let is_left = |now: &Machine| {
                matches!(
                    now.status,
                    NodeStatus::DiskErasing | NodeStatus::FailedDiskErasing
                )
            };
            let is_gone = seen.get(&machine.system_id).is_none_or(is_left);
            if due.contains(&machine.system_id) && is_gone {
                ended.push((machine, Cause::Gone));
            } else {
                self.deployed.push(machine);
            }
        }
        for mut active in std::mem::take(&mut self.active) {
            let Some(now) = seen.remove(&active.machine.system_id) else {
                if due.contains(&active.machine.system_id) {
                    ended.push((active.machine, Cause::Gone));
                } else {
                    self.active.push(active);
                }
                continue;
            };
            let is_late = clock.since(active.since) >= self.limit();
            match now.status {
                NodeStatus::Deployed => self.deployed.push(now),
                NodeStatus::FailedDeployment => ended.push((now, Cause::Failed)),
                NodeStatus::Allocated if active.began => ended.push((now, Cause::Failed)),
                NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Other(_) if is_late => {
                    ended.push((now, Cause::TimedOut));
                }
                NodeStatus::Allocated => lost.push(active),
                NodeStatus::Deploying | NodeStatus::Other(_) => {
                    active.began = true;
                    self.active.push(active);
                }
                _ => ended.push((now, Cause::Gone)),
            }
        }
        // First those that were read just now: finding out why others failed takes time.
        let again = join_all(lost.into_iter().map(|active| self.install(active))).await;
        let given_up = ended
            .into_iter()
            .map(|(machine, cause)| self.give_up(machine, cause));
        let given_up = join_all(given_up).await;
        for one in again.into_iter().chain(given_up) {
            self.settle(one);
        }
        Ok(())
    }

    /// Diagnoses a failure and runs the `after_failure` action. An error in that action is added to the diagnosis.
    async fn give_up(&self, mut machine: Machine, mut cause: Cause) -> Begun {
        let client = &self.machines.client;
        let handle = client.machine(&machine.system_id);
        let mut diagnosis = match cause {
            // Whatever it does now is not this operation's affair.
            Cause::Gone => Diagnosis {
                system_id: machine.system_id.clone(),
                hostname: machine.hostname.clone(),
                status_name: machine.status_name.clone(),
                ..Diagnosis::default()
            },
            _ => handle.diagnosis(&machine).await,
        };
        let mut after = Ok(());
        if !matches!(cause, Cause::Gone) {
            match (self.if_ours(&machine).await, &cause) {
                (Ok(Some(now)), Cause::Refused(_) | Cause::TimedOut)
                    if now.status == NodeStatus::Deployed =>
                {
                    return Begun::Deployed(now);
                }
                // The server has done it all the same.
                (Ok(Some(now)), Cause::Refused(_)) if now.status == NodeStatus::Deploying => {
                    return Begun::Deploying(Active {
                        machine: now,
                        since: client.clock().now(),
                        began: true,
                    });
                }
                // Another process has restarted the deployment and is waiting for it.
                (Ok(Some(now)), Cause::Failed)
                    if matches!(now.status, NodeStatus::Deploying | NodeStatus::Deployed) =>
                {
                    cause = Cause::Gone;
                }
                (Ok(Some(now)), _) => machine = now,
                (Ok(None), _) => cause = Cause::Gone,
                (Err(error), _) => after = Err(error),
            }
        }
        match &cause {
            Cause::Failed if machine.status == NodeStatus::Allocated => {
                "the deployment was aborted".clone_into(&mut diagnosis.reason);
            }
            Cause::Failed if diagnosis.reason.is_empty() && diagnosis.failed_scripts.is_empty() => {
                diagnosis.reason.clone_from(&machine.status_name);
            }
            Cause::Failed => {}
            Cause::TimedOut => {
                diagnosis.reason = format!(
                    "the deployment timed out after {}; last status: {}",
                    format_duration(self.limit()),
                    machine.status_name
                );
            }
            Cause::Refused(error) => error.message().clone_into(&mut diagnosis.reason),
            Cause::Gone => {
                "another user or process released or reallocated the machine"
                    .clone_into(&mut diagnosis.reason);
            }
        }
        let comment = format!("deployment failed: {diagnosis}");
        let is_broken = machine.status == NodeStatus::FailedDeployment;
        let after_failure = self.options.after_failure.clone().unwrap_or_default();
        after = match (after, &cause, after_failure) {
            (Err(error), ..) => Err(error),
            (_, Cause::Gone, _) | (_, _, AfterFailure::Keep) => Ok(()),
            (_, Cause::Failed, AfterFailure::MarkBroken) if is_broken => {
                handle.mark_broken(Some(&comment)).await.map(drop)
            }
            _ => {
                let options = ReleaseOptions::new().comment(comment);
                handle.release(&options).await.map(drop)
            }
        };
        match after {
            Ok(()) => client.ended(&machine),
            Err(error) => {
                diagnosis.reason = format!("{}; cleanup also failed: {error}", diagnosis.reason);
            }
        }
        Begun::Failed(Failure {
            diagnosis,
            timed_out: matches!(cause, Cause::TimedOut),
        })
    }

    /// Builds the error that explains why too few machines were deployed.
    async fn shortage(&mut self) -> Error {
        if let Some(refusal) = self.refusal.take() {
            return refusal;
        }
        let there = match self.count {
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
                    "{there}the deployment {what} and no other machine is available: {last}"
                ),
                count => format!("{there}{count} deployments {what}, most recently {last}"),
            };
            return Error::new(kind, message);
        }
        if !self.skipped.is_empty() {
            let reasons: Vec<_> = self.skipped.iter().map(reason).collect();
            let reasons = format_names(reasons.iter().map(String::as_str));
            let message = format!("{there}no other free machine can be deployed: {reasons}");
            return Error::new(self.kind_of_skipped(), message);
        }
        let waited = self.options.free_timeout.or(self.wait.timeout);
        let message =
            match waited.filter(|_| self.searching.is_some() && self.is_hopeless != Some(true)) {
                Some(waited) => format!(
                    "{there}no machine became free within {}",
                    format_duration(waited)
                ),
                None => format!("{there}no available machine matches the constraints"),
            };
        let error = Error::new(ErrorKind::NoMatchingMachine, message);
        let named = match &self.options.deployment.agent_name {
            Some(name) => {
                let own: Vec<_> = self.tried.values().map(String::as_str).collect();
                self.machines.already_named(name, &own).await
            }
            None => None,
        };
        let strict = self.machines.why_none(self.options.machines.give()).await;
        let reasons: Vec<_> = named.into_iter().chain(strict).collect();
        error
            .with_evidence("reason", reasons.join("; "))
            .with_hint("relax the constraints, or add a matching machine")
    }

    /// A problem that affects every machine is an error in the arguments.
    fn kind_of_skipped(&self) -> ErrorKind {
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
pub(super) fn is_passing(error: &Error) -> bool {
    error.is_retryable() || error.kind() == ErrorKind::Unavailable
}

/// A name that no other operation has. From the system's random numbers: a forked process must not repeat those of its parent.
fn unique_name() -> Result<String, Error> {
    let mut bytes = [0; 12];
    let drawn = SystemRandom::new().fill(&mut bytes);
    drawn.map_err(|_| {
        Error::new(
            ErrorKind::Internal,
            "the system's random number generator failed",
        )
    })?;
    Ok(format!("palette-maas-{}", URL_SAFE_NO_PAD.encode(bytes)))
}

/// `node09: nothing is mounted at …`
fn reason(check: &DeployCheck) -> String {
    let fatal = check.problems.iter().filter(|problem| problem.fatal);
    let messages: Vec<_> = fatal.map(|problem| problem.message.as_str()).collect();
    format!("{}: {}", check.hostname, messages.join(", "))
}
