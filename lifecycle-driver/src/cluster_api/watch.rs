//! Looking at a cluster again and again, and reporting what is new.

use std::collections::BTreeMap;
use std::convert::Infallible;

use lifecycle_core::Millis;
use maas_client::MachineFilter;
use sdk_transport::{Error, ErrorKind};

use super::ClusterApiDriver;
use super::object::{CLUSTER, CONTROL_PLANE, MAAS_MACHINE, MACHINE, MACHINE_DEPLOYMENT};
use super::observe::Observed;
use super::stalls::Wait;
use crate::Resource;
use crate::inventory::{is_being_released, is_free, is_in_use, list_machines_by, to_engine_status};
use crate::reconcile::operation::{Operation, Reporter};
use crate::reconcile::options::without_timeout;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::machines::{AllocationTracker, MachineFailures};
use crate::status::{Look, MachineSeen, cluster_timeout_error};

/// A reason for waiting is told again when it has become so much older, and at least this old.
const TOLD_AGAIN_MS: Millis = 10 * 60_000;

/// So many polls running a hopeless state lasts before it ends an operation: controllers need a moment for a change.
const PATIENCE: u32 = 3;

impl ClusterApiDriver {
    /// The objects of a cluster as they are now.
    pub(super) async fn observe(&self, name: &str) -> Result<Observed, Error> {
        let ((cluster, at_ms), control_planes, deployments, machines, maas_machines) = tokio::try_join!(
            self.timed(&CLUSTER, name),
            self.of_cluster(&CONTROL_PLANE, name),
            self.of_cluster(&MACHINE_DEPLOYMENT, name),
            self.of_cluster(&MACHINE, name),
            self.of_cluster(&MAAS_MACHINE, name),
        )?;
        Ok(Observed {
            at_ms: at_ms.unwrap_or_else(|| self.now_ms()),
            cluster,
            control_plane: control_planes.into_iter().next(),
            deployments,
            machines,
            maas_machines,
        })
    }

    /// The same for people, with the machines as MAAS shows them. Those of the look before are followed until MAAS has them back.
    pub(super) async fn look(&self, seen: &Observed, before: &Look) -> Result<Look, Error> {
        let at_ms = self.now_ms();
        let taken: BTreeMap<String, String> = seen.system_ids().collect();
        let earlier = before.machines.iter();
        let earlier = earlier.map(|it| (it.system_id.clone(), it.pool.clone()));
        let pools: BTreeMap<String, String> = earlier.chain(taken.clone()).collect();
        let ids: Vec<String> = pools.keys().cloned().collect();
        let machines = list_machines_by(MachineFilter::system_id, &ids, &self.maas).await?;
        let machines = machines.into_iter().map(|machine| {
            let status = to_engine_status(machine.status);
            let is_taken = taken.contains_key(&machine.system_id);
            // What the provider has let go of and somebody uses is used by somebody else.
            let back =
                !is_taken && !is_being_released(status) && (is_free(status) || is_in_use(status));
            let pool = pools.get(&machine.system_id).cloned().unwrap_or_default();
            MachineSeen::from_summary(machine, pool, back, (before, at_ms))
        });
        let machines = machines.collect();
        Ok(Look {
            machines,
            ..seen.look(at_ms)
        })
    }
}

/// What the provider does after a failure. It gives back a machine that is marked as broken, too, and MAAS then has it as Ready.
fn may_come_again(hostname: &str) -> String {
    format!(
        ". The provider gives it back and takes one of the same zone, perhaps {hostname} again: `palette-maas maas machine update {hostname} --pool OTHER` keeps it away"
    )
}

/// The reasons for waiting that are new, or have become much older since they were told. One that has ended and comes again is new.
fn news<'w>(
    told: &mut BTreeMap<String, Millis>,
    waits: &'w [Wait],
    now_ms: Millis,
) -> Vec<&'w Wait> {
    let before = std::mem::take(told);
    let mut news = Vec::new();
    for wait in waits {
        let age_ms = wait.age_ms(now_ms);
        let key = format!("{}: {}", wait.subject, wait.reason);
        let known = before.get(&key).copied();
        let known = known.filter(|told_ms| age_ms < (2 * told_ms).max(TOLD_AGAIN_MS));
        if known.is_none() {
            news.push(wait);
        }
        told.insert(key, known.unwrap_or(age_ms));
    }
    news
}

/// A machine of a cluster, as what an operation has to answer for.
pub(super) fn machine(machine: &MachineSeen) -> Resource {
    Resource::machine(&machine.hostname, Some(machine.system_id.clone()))
}

/// A cluster under watch: remembers what was seen, so that each poll tells only what is new.
pub(super) struct Watch<'a> {
    pub(super) driver: &'a ClusterApiDriver,
    pub(super) name: &'a str,
    pub(super) last: Look,
    /// How old each reason for waiting was when it was told.
    told: BTreeMap<String, Millis>,
    /// The same as objects.
    seen: Observed,
    /// What it waits for, in words.
    waiting: Option<Wait>,
    hopeless: u32,
    taken: AllocationTracker,
    started_ms: Millis,
    failures: MachineFailures,
    /// The version of Kubernetes that nodes are to have.
    pub(super) version: String,
}

impl<'a> Watch<'a> {
    /// Begins with a look whose content is no news.
    pub(super) fn new(driver: &'a ClusterApiDriver, name: &'a str, last: Look) -> Self {
        Self {
            driver,
            name,
            told: BTreeMap::new(),
            seen: Observed::default(),
            waiting: None,
            hopeless: 0,
            taken: AllocationTracker::new(&last),
            started_ms: driver.now_ms(),
            failures: MachineFailures::new(&driver.maas, may_come_again),
            version: String::new(),
            last,
        }
    }

    /// Looks once, and reports what is new.
    ///
    /// # Errors
    /// [`FailedState`](ErrorKind::FailedState) if waiting does harm; those of the clients.
    pub(super) async fn poll(&mut self, report: &Reporter) -> Result<Observed, Error> {
        let seen = self.driver.observe(self.name).await?;
        let look = self.driver.look(&seen, &self.last).await?;
        let changes = self.failures.explain_changes(&self.last, &look).await;
        changes.into_iter().for_each(|change| report.emit(change));
        self.taken.record(&look, machine, report);
        self.last = look;
        self.seen.clone_from(&seen);
        let waits = seen.waits();
        for wait in news(&mut self.told, &waits, seen.at_ms) {
            report.warn(wait.problem(seen.at_ms));
        }
        let hopeless = waits.iter().find(|wait| wait.is_hopeless);
        self.hopeless = if hopeless.is_some() {
            self.hopeless + 1
        } else {
            0
        };
        if let Some(wait) = hopeless.filter(|_| self.hopeless >= PATIENCE) {
            let message = format!("{}: {}: {}", self.name, wait.subject, wait.reason);
            return Err(Error::new(ErrorKind::FailedState, message).with_hint(&*wait.help));
        }
        self.waiting = waits.into_iter().next();
        Ok(seen)
    }

    /// The error of an operation that takes too long: what it waits for.
    pub(super) fn late(&self) -> Error {
        let passed_ms = self.driver.now_ms().saturating_sub(self.started_ms);
        let (_, done, total) = self.progress();
        let how_far = format!("{done} of {total} are as they should be");
        let mut why = self.failures.summary();
        let mut hint = "Cluster API goes on by itself: repeat the call to wait for it";
        if let Some(wait) = &self.waiting {
            why = format!("{why}; {} waits: {}", wait.subject, wait.reason);
            hint = &wait.help;
        }
        cluster_timeout_error(self.name, passed_ms, &how_far, &self.last, &why).with_hint(hint)
    }

    /// How far a creation or a change is.
    pub(super) fn progress(&self) -> (u8, u32, u32) {
        let (seen, timings) = (&self.seen, &self.driver.policy.timings);
        self.last.progress(seen.wanted(), timings, |node| {
            seen.is_current(&node.uid, &self.version)
        })
    }
}

impl ClusterApiDriver {
    /// Reports what a cluster is like now, each change from there on, and the reasons for waiting, until it is gone. Nothing is changed.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) at the beginning; those of the two clients that do not pass.
    pub fn follow(&self, name: &str) -> Operation<()> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            let (seen, _) = driver.existing(&name).await?;
            let there = driver.look(&seen, &Look::default()).await?;
            let mut following = Following(Watch::new(&driver, &name, there));
            // What is there is the first news.
            following.0.last = Look::default();
            let options = without_timeout(&driver.watch);
            Box::pin(reconcile(&mut following, &driver.clock, &options, &report)).await
        })
    }
}

struct Following<'a>(Watch<'a>);

impl Reconciler for Following<'_> {
    /// Whether the cluster is there.
    type Observation = bool;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<bool, Error> {
        match self.0.poll(report).await {
            // Its reason was told: somebody may help.
            Err(error) if error.kind() == ErrorKind::FailedState => Ok(true),
            seen => Ok(seen?.cluster.is_some()),
        }
    }

    fn plan(&mut self, is_there: bool) -> Result<Next<Infallible>, Error> {
        Ok(if is_there { Next::Wait } else { Next::Done })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }
}

#[cfg(test)]
mod tests {
    use super::super::observe::snapshots::snapshot;
    use super::*;

    #[test]
    fn a_reason_for_waiting_is_told_again_when_it_comes_back() {
        let seen = snapshot!("no-machine-fits");
        let (waits, now_ms) = (seen.waits(), seen.at_ms);
        let mut told = BTreeMap::new();
        assert_eq!(news(&mut told, &waits, now_ms).len(), 1);
        assert_eq!(news(&mut told, &waits, now_ms + 60_000).len(), 0);
        assert_eq!(news(&mut told, &[], now_ms + 80_000).len(), 0);
        assert_eq!(news(&mut told, &waits, now_ms + 100_000).len(), 1);
        assert_eq!(news(&mut told, &waits, now_ms + TOLD_AGAIN_MS).len(), 1);
    }
}
