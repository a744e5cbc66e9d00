//! Looking at a cluster again and again, until it is where it should be.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::StreamExt;
use futures_util::future::try_join_all;
use lifecycle_core::Millis;
use maas_client::MachineFilter;
use palette_client::{ClusterHandle, ClusterState, EventFilter, MachineState, NodePoolHandle};
use sdk_transport::{Error, ErrorKind};

use super::clusters::{Present, is_gone, look_at};
use super::held::Held;
use crate::inventory::{is_free, list_machines_by, to_engine_status};
use crate::reconcile::operation::Reporter;
use crate::status::machines::{AllocationTracker, MachineFailures};
use crate::status::{Look, MachineSeen, NodeSeen, cluster_timeout_error, count};
use crate::{Driver, EventKind, Holder, Resource};

/// A cluster under watch: remembers what was seen, so that each look tells only what is new.
pub(crate) struct Watch<'a> {
    pub(crate) driver: &'a Driver,
    /// The cluster's.
    pub(crate) uid: String,
    name: String,
    config_uid: Option<String>,
    pools: Vec<String>,
    /// Pool by host name, of every node that was seen: a machine is followed until MAAS has it back.
    followed: BTreeMap<String, String>,
    /// By MAAS's id.
    held: BTreeMap<String, Held>,
    /// Names of the workload annotations that were seen to name this cluster.
    marks: BTreeSet<String>,
    /// Machines whose annotations name another one.
    foreign: BTreeSet<String>,
    events_seen: BTreeSet<String>,
    /// What Palette's last event said.
    last_message: String,
    pub(crate) last: Look,
    taken: AllocationTracker,
    started_ms: Millis,
    failures: MachineFailures,
}

impl<'a> Watch<'a> {
    pub(crate) fn new(driver: &'a Driver, name: &str, uid: &str, pools: Vec<String>) -> Self {
        Self {
            driver,
            uid: uid.to_owned(),
            name: name.to_owned(),
            config_uid: None,
            pools,
            followed: BTreeMap::new(),
            held: BTreeMap::new(),
            marks: BTreeSet::new(),
            foreign: BTreeSet::new(),
            events_seen: BTreeSet::new(),
            last_message: String::new(),
            last: Look::default(),
            taken: AllocationTracker::default(),
            started_ms: driver.now_ms(),
            failures: MachineFailures::new(&driver.maas, |_| String::new()),
        }
    }

    /// For a cluster with the pools that it has at present.
    pub(crate) fn of(driver: &'a Driver, name: &str, present: &Present) -> Self {
        Self::new(driver, name, &present.uid, present.pool_names())
    }

    pub(crate) fn cluster(&self) -> ClusterHandle {
        self.driver.palette.cluster(&self.uid)
    }

    /// Follows these pools, too.
    pub(crate) fn also(&mut self, pools: impl Iterator<Item = String>) {
        for pool in pools {
            if !self.pools.contains(&pool) {
                self.pools.push(pool);
            }
        }
    }

    /// Looks once; what is new is told.
    pub(crate) async fn look(&mut self, report: Option<&Reporter>) -> Result<Look, Error> {
        let at_ms = self.driver.now_ms();
        let mut look = match self.cluster().get().await {
            Ok(cluster) => {
                if let Some(uid) = cluster.cloud_config_uid().filter(|uid| !uid.is_empty()) {
                    self.config_uid = Some(uid.to_owned());
                }
                look_at(&cluster, at_ms)
            }
            Err(error) if is_gone(&error) => Look {
                at_ms,
                state: Some(ClusterState::Deleted.as_str().to_owned()),
                ..Look::default()
            },
            Err(error) => return Err(error),
        };
        let deleted = look.is("Deleted");
        let (health, nodes, events) = tokio::try_join!(
            self.health(look.is("Running")),
            self.nodes(deleted),
            self.events(deleted),
        )?;
        look.health = health;
        look.nodes = nodes;
        for node in &look.nodes {
            self.followed.insert(node.name.clone(), node.pool.clone());
        }
        look.machines = self.machines(at_ms).await?;
        let going = deleted || look.is("Deleting");
        for machine in look.machines.iter_mut().filter(|_| !going) {
            // A cluster that lives may take a machine again that it had given back.
            if machine.back
                && look.nodes.iter().any(|node| node.name == machine.hostname)
                && !is_free(machine.status)
                && !self.foreign.contains(&machine.system_id)
            {
                machine.back = false;
                if let Some(held) = self.held.get_mut(&machine.system_id) {
                    held.returning = false;
                    held.holder.owner = None;
                }
            }
        }
        if let Some(report) = report {
            self.tell(events, &look, report);
            let changes = self.failures.explain_changes(&self.last, &look).await;
            changes.into_iter().for_each(|change| report.emit(change));
            let resource_of = |machine: &MachineSeen| self.resource(machine);
            self.taken.record(&look, resource_of, report);
        }
        self.last = look.clone();
        Ok(look)
    }

    /// Reports Palette's events.
    fn tell(&mut self, events: Vec<palette_client::Event>, look: &Look, report: &Reporter) {
        for event in events.into_iter().rev() {
            // Conditions are told below, and what is said again and again is told once.
            let is_told = look.conditions.iter().any(|it| it.message == event.message)
                || self.last_message == event.message;
            if self.events_seen.insert(event.metadata.uid.clone()) && !is_told {
                self.last_message.clone_from(&event.message);
                report.emit(EventKind::PaletteEvent {
                    severity: event.severity,
                    reason: event.reason,
                    message: event.message,
                });
            }
        }
    }

    /// A machine that was seen, as what an operation has to answer for.
    pub(crate) fn resource(&self, machine: &MachineSeen) -> Resource {
        let holder = self
            .held
            .get(&machine.system_id)
            .map(|held| held.holder.clone());
        Resource::machine(&machine.hostname, Some(machine.system_id.clone()))
            .with_holder(holder.unwrap_or_default())
    }

    async fn health(&self, running: bool) -> Result<Option<String>, Error> {
        // Health is told by the overview alone, and while a cluster is provisioned there is none.
        if !running {
            return Ok(None);
        }
        let overview = self.cluster().overview().await?;
        Ok(overview
            .status
            .health
            .map(|health| health.state)
            .filter(|state| !state.is_empty()))
    }

    async fn nodes(&self, deleted: bool) -> Result<Vec<NodeSeen>, Error> {
        let Some(config_uid) = self.config_uid.as_deref().filter(|_| !deleted) else {
            return Ok(Vec::new());
        };
        let config = self.driver.palette.cloud_config(config_uid);
        let pools = self.pools.iter();
        let lists = pools.map(|pool| nodes_of(config.node_pool(pool), pool));
        Ok(try_join_all(lists).await?.concat())
    }

    /// Palette's events that were not seen yet, the newest first.
    async fn events(&self, deleted: bool) -> Result<Vec<palette_client::Event>, Error> {
        if deleted {
            return Ok(Vec::new());
        }
        let mut fresh = Vec::new();
        let mut events = self.cluster().events(&EventFilter::newest_first());
        while let Some(event) = events.next().await {
            match event {
                Ok(event) if self.events_seen.contains(&event.metadata.uid) => break,
                Ok(event) => fresh.push(event),
                // One event that cannot be read, or a record that is gone by now, is no reason to stop watching.
                Err(error) if error.kind() == ErrorKind::Decode => {}
                Err(error) if is_gone(&error) => break,
                Err(error) => return Err(error),
            }
        }
        Ok(fresh)
    }

    async fn machines(&mut self, at_ms: Millis) -> Result<Vec<MachineSeen>, Error> {
        let names = self.followed.keys().filter(|name| !name.is_empty());
        let names: Vec<String> = names.cloned().collect();
        let found = list_machines_by(MachineFilter::hostname, &names, &self.driver.maas).await?;
        let ids = [self.uid.as_str(), self.name.as_str()];
        for machine in &found {
            let marks = machine.workload_annotations.iter().flatten();
            self.marks.extend(
                marks
                    .filter(|(_, value)| ids.contains(&value.as_str()))
                    .map(|(name, _)| name.clone()),
            );
        }
        self.foreign.clear();
        let mut machines = Vec::with_capacity(found.len());
        for mut machine in found {
            let status = to_engine_status(machine.status);
            let annotations = machine.workload_annotations.take().unwrap_or_default();
            let owner = machine.owner.as_deref();
            let foreign = self.marks.iter().any(|mark| {
                annotations
                    .get(mark)
                    .is_some_and(|value| !ids.contains(&value.as_str()))
            });
            if foreign {
                self.foreign.insert(machine.system_id.clone());
            }
            let held = self.held.entry(machine.system_id.clone()).or_default();
            let lost = foreign || held.holder.conflicts_with(owner, &annotations);
            if !lost {
                held.holder
                    .merge(Holder::from_machine(owner, &annotations, &ids));
            }
            let back = held.is_back(lost, status);
            let pool = self.followed.get(&machine.hostname).cloned();
            let pool = pool.unwrap_or_default();
            machines.push(MachineSeen::from_summary(
                machine,
                pool,
                back,
                (&self.last, at_ms),
            ));
        }
        Ok(machines)
    }

    /// The error of an operation that takes too long.
    pub(crate) fn late(&self) -> Error {
        let ready = count(self.last.nodes.iter().filter(|node| node.ready));
        let how_far = format!("{ready} of {} nodes are ready", self.last.nodes.len());
        let passed_ms = self.driver.now_ms().saturating_sub(self.started_ms);
        let why = self.failures.summary();
        let hint = if self.last.repave_pending {
            "approve it in Palette, or repeat the update with `approve_repave`"
        } else if !why.is_empty() {
            "Palette tries again by itself, also with the same machine: repair it, or take it out of the resource pool"
        } else {
            "Palette goes on by itself: repeat the call to wait for it"
        };
        cluster_timeout_error(&self.name, passed_ms, &how_far, &self.last, &why).with_hint(hint)
    }

    /// The error of an operation that cannot succeed any more.
    pub(crate) fn failed(&self, reason: &str) -> Error {
        let message = format!(
            "cluster {}: the state is {}: {reason}{}",
            self.name,
            self.last.describe(),
            self.failures.summary()
        );
        Error::new(ErrorKind::FailedState, message)
    }

    /// The look before anything is done: what there is by now is not told as news later.
    pub(crate) async fn before(&mut self) -> Result<Look, Error> {
        let events = self.events(false).await?;
        self.events_seen
            .extend(events.into_iter().map(|event| event.metadata.uid));
        let look = self.look(None).await?;
        self.taken = AllocationTracker::new(&look);
        Ok(look)
    }
}

async fn nodes_of(pool: NodePoolHandle, name: &str) -> Result<Vec<NodeSeen>, Error> {
    let all = palette_client::MachineFilter::default();
    let machines = match pool.machines(&all).collect_all().await {
        // A pool can vanish between two calls.
        Err(error) if is_gone(&error) => return Ok(Vec::new()),
        machines => machines?.complete()?,
    };
    Ok(machines.iter().map(|it| node_seen(name, it)).collect())
}

fn node_seen(pool: &str, machine: &palette_client::Machine) -> NodeSeen {
    let host = if machine.spec.hostname.is_empty() {
        &machine.metadata.name
    } else {
        &machine.spec.hostname
    };
    let (status, created) = (&machine.status, machine.metadata.creation_timestamp);
    let maintenance = status.maintenance_status.as_ref();
    let state = status.instance_state.as_ref();
    NodeSeen {
        name: host.split('.').next().unwrap_or_default().to_owned(),
        uid: machine.metadata.uid.clone(),
        pool: pool.to_owned(),
        zone: Some(machine.spec.az.clone()).filter(|zone| !zone.is_empty()),
        state: state.map_or("Unknown", MachineState::as_str).to_owned(),
        ready: status.ready,
        cordoned: maintenance.is_some_and(|m| m.action == "cordon" && m.state != "Failed"),
        created_ms: created.map(jiff::Timestamp::as_millisecond),
        addresses: status
            .addresses
            .iter()
            .map(|it| it.address.clone())
            .collect(),
    }
}
