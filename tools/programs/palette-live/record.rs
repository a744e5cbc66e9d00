//! Records a cluster's node events in the format of `tests/recordings/cluster-api`, without names, addresses or UIDs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use palette_client::{
    Client, ClusterState, Error, ErrorKind, Machine, MachineFilter, MachineState, NodePool, Pager,
    UpdateStrategyType,
};
use serde::Serialize;
use serde_json::{Value, json};

/// Poll interval: shorter than any machine phase, and well within Palette's rate limits.
const POLL_INTERVAL: Duration = Duration::from_secs(10);
/// Maximum number of polls for nodes to settle after a change (ten minutes).
const MAX_SETTLE_POLLS: u32 = 60;
/// The control plane's pool name in recordings.
const CONTROL_PLANE: &str = "control_plane";

/// Machine phases, in lifecycle order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum Phase {
    Created,
    Deploying,
    Failed,
    Ready,
    Cordoned,
    Deleting,
    Gone,
}

/// Sort order of events that are observed in the same poll.
const SIMULTANEOUS_EVENT_ORDER: [Phase; 7] = [
    Phase::Failed,
    Phase::Ready,
    Phase::Gone,
    Phase::Deleting,
    Phase::Cordoned,
    Phase::Created,
    Phase::Deploying,
];

#[derive(Debug, Serialize)]
struct Event {
    t_ms: i64,
    machine: String,
    pool: String,
    what: Phase,
}

/// The last observed state of a machine. `name` and `pool` are anonymized.
#[derive(Clone, Debug)]
struct ObservedMachine {
    name: String,
    pool: String,
    hostname: String,
    what: Phase,
}

/// Phase changes between two polls.
#[derive(Default)]
struct PhaseChanges {
    /// Inferred phases that started and ended between the polls.
    missed: Vec<(Phase, ObservedMachine)>,
    seen: Vec<(Phase, ObservedMachine)>,
}

impl PhaseChanges {
    /// Records a machine's new phase, and the preceding phase if polling missed it.
    fn record_phase(&mut self, what: Phase, before: &ObservedMachine) {
        let missed = match what {
            Phase::Failed | Phase::Ready | Phase::Cordoned => Phase::Deploying,
            Phase::Gone => Phase::Deleting,
            _ => Phase::Created,
        };
        if before.what < missed {
            self.missed.push((missed, before.clone()));
        }
        self.seen.push((what, before.clone()));
    }

    fn into_sorted_events(mut self) -> Vec<(Phase, ObservedMachine)> {
        let place = |(what, _): &(Phase, ObservedMachine)| {
            SIMULTANEOUS_EVENT_ORDER
                .iter()
                .position(|event| event == what)
        };
        self.missed.sort_by_key(place);
        self.seen.sort_by_key(place);
        self.missed.append(&mut self.seen);
        self.missed
    }
}

/// The desired state of a cluster.
#[derive(Clone, Debug, Default)]
struct DesiredState {
    pools: Vec<NodePool>,
    /// The profiles' uids, and their packs with versions and values.
    software: Vec<String>,
    is_deleted: bool,
}

/// Records the node events of one cluster.
#[derive(Debug)]
pub(crate) struct Recorder {
    palette: Client,
    cluster_uid: String,
    config_uid: String,
    file: Option<PathBuf>,
    about: String,
    started_ms: i64,
    /// Anonymized pool names, by real name.
    pools: BTreeMap<String, String>,
    /// Number of machines seen so far, by anonymized pool name.
    machine_counts: BTreeMap<String, u32>,
    /// Initial number of machines, by anonymized pool name.
    start: BTreeMap<String, u32>,
    /// Observed machines, by UID.
    machines: BTreeMap<String, ObservedMachine>,
    before: DesiredState,
    now: DesiredState,
    events: Vec<Event>,
}

impl Recorder {
    /// Captures the cluster's initial state, and writes it to `file` if given.
    pub(crate) async fn start_recording(
        palette: &Client,
        cluster_uid: &str,
        file: Option<PathBuf>,
        about: &str,
    ) -> Result<Self, Error> {
        let cluster = palette.cluster(cluster_uid).get().await?;
        let Some(config_uid) = cluster.cloud_config_uid() else {
            return Err(Error::invalid_input("the cluster has no node pools yet"));
        };

        let mut recorder = Self {
            palette: palette.clone(),
            cluster_uid: cluster_uid.to_owned(),
            config_uid: config_uid.to_owned(),
            file,
            about: about.to_owned(),
            started_ms: palette.clock().now().as_millisecond(),
            pools: BTreeMap::new(),
            machine_counts: BTreeMap::new(),
            start: BTreeMap::new(),
            machines: BTreeMap::new(),
            before: DesiredState::default(),
            now: DesiredState::default(),
            events: Vec::new(),
        };

        recorder.poll_events().await?;
        recorder.events.clear();
        recorder.start.clone_from(&recorder.machine_counts);
        recorder.before.clone_from(&recorder.now);
        recorder.write_recording()?;
        Ok(recorder)
    }

    /// Polls until the cluster is deleted. Calls `on_event` with a readable line for each event.
    pub(crate) async fn poll_until_deleted(&mut self, mut on_event: impl FnMut(String)) {
        while !self.now.is_deleted {
            self.palette.clock().sleep(POLL_INTERVAL).await;
            let polled = self.poll_events().await;
            match polled.and_then(|lines| self.write_recording().map(|()| lines)) {
                Ok(lines) => lines.into_iter().for_each(&mut on_event),
                Err(error) => println!("! {error}; trying again"),
            }
        }
    }

    /// Polls until all nodes are ready or cordoned, for at most ten minutes.
    ///
    /// # Errors
    ///
    /// Fails if the recording cannot be written.
    pub(crate) async fn poll_until_settled(&mut self) -> Result<(), Error> {
        for _ in 0..MAX_SETTLE_POLLS {
            let is_read = self.poll_events().await.is_ok();
            let mut machines = self.machines.values();
            if is_read && machines.all(|seen| matches!(seen.what, Phase::Ready | Phase::Cordoned)) {
                break;
            }
            self.palette.clock().sleep(POLL_INTERVAL).await;
        }
        self.write_recording()
    }

    /// Records the events since the last poll, and returns them as readable lines. A failed poll records nothing.
    async fn poll_events(&mut self) -> Result<Vec<String>, Error> {
        let (desired, machines) = self.fetch_cluster_state().await?;
        let t_ms = self.palette.clock().now().as_millisecond() - self.started_ms;
        self.now = desired;

        let exists = |uid: &str| {
            machines
                .iter()
                .any(|(_, machine)| machine.metadata.uid == uid)
        };
        let mut phase_changes = PhaseChanges::default();
        self.machines.retain(|uid, seen| {
            let stays = exists(uid);
            if !stays {
                phase_changes.record_phase(Phase::Gone, seen);
            }
            stays
        });

        for (pool, machine) in machines {
            let pool = self.anonymized_pool_name(&pool);
            let what = phase_of(&machine);
            let seen = self
                .machines
                .entry(machine.metadata.uid)
                .or_insert_with(|| {
                    let number = self.machine_counts.entry(pool.clone()).or_default();
                    *number += 1;
                    let name = machine_name(&pool, *number);
                    let seen = ObservedMachine {
                        name,
                        pool,
                        hostname: machine.spec.hostname.clone(),
                        what: Phase::Created,
                    };
                    let is_missed = what > Phase::Deploying;
                    let created = if is_missed {
                        &mut phase_changes.missed
                    } else {
                        &mut phase_changes.seen
                    };
                    created.push((Phase::Created, seen.clone()));
                    seen
                });

            seen.hostname = machine.spec.hostname;
            // Recordings ignore nodes that are temporarily not ready.
            if what > seen.what || (seen.what, what) == (Phase::Failed, Phase::Deploying) {
                phase_changes.record_phase(what, seen);
                seen.what = what;
            }
        }

        let phase_changes = phase_changes.into_sorted_events();
        let lines = phase_changes.iter().map(|(what, seen)| {
            let seconds = t_ms / 1000;
            let name = &seen.name;
            let hostname = &seen.hostname;
            format!("{seconds:>6} s  {name} ({hostname}): {what:?}")
        });
        let lines = lines.collect();
        self.events
            .extend(phase_changes.into_iter().map(|(what, seen)| Event {
                t_ms,
                machine: seen.name,
                pool: seen.pool,
                what,
            }));
        Ok(lines)
    }

    /// Returns the cluster's desired state, and each pool's machines, oldest first.
    async fn fetch_cluster_state(&self) -> Result<(DesiredState, Vec<(String, Machine)>), Error> {
        let cluster = ignore_not_found(self.palette.cluster(&self.cluster_uid).get().await)?;
        let cluster = cluster.filter(|cluster| cluster.state() != Some(&ClusterState::Deleted));
        let Some(cluster) = cluster else {
            let desired = DesiredState {
                is_deleted: true,
                ..self.now.clone()
            };
            return Ok((desired, Vec::new()));
        };

        let software = cluster.spec.profiles.iter().flat_map(|profile| {
            let packs = profile.packs.iter();
            let packs = packs.map(|pack| format!("{} {} {}", pack.name, pack.version, pack.values));
            std::iter::once(profile.uid.clone()).chain(packs)
        });

        let config = self.palette.cloud_config(&self.config_uid);
        let pools = ignore_not_found(config.node_pools().await)?.unwrap_or_default();
        let mut machines = Vec::new();
        for pool in &pools {
            let listed = config.node_pool(&pool.name);
            // A pool can be deleted between listing the pools and listing its machines.
            let listed = ignore_not_found(
                collect_all_pages(listed.machines(&MachineFilter::default())).await,
            )?;
            let mut listed = listed.unwrap_or_default();
            listed.retain(|machine| machine.status.instance_state != Some(MachineState::Deleted));
            listed.sort_by_key(|machine| machine.metadata.creation_timestamp);
            machines.extend(
                listed
                    .into_iter()
                    .map(|machine| (pool.name.clone(), machine)),
            );
        }

        let desired = DesiredState {
            software: software.collect(),
            pools,
            is_deleted: false,
        };
        Ok((desired, machines))
    }

    /// Returns the anonymized name of a pool, assigning one on first use.
    fn anonymized_pool_name(&mut self, pool: &str) -> String {
        if let Some(name) = self.pools.get(pool) {
            return name.clone();
        }
        let mut pools = self.now.pools.iter();
        let is_control_plane = pools.any(|known| known.name == pool && known.is_control_plane);
        let workers = self.pools.values().filter(|name| *name != CONTROL_PLANE);
        let name = match workers.count() {
            _ if is_control_plane => CONTROL_PLANE.to_owned(),
            0 => "workers".to_owned(),
            others => format!("workers{}", others + 1),
        };
        self.pools.insert(pool.to_owned(), name.clone());
        name
    }

    fn write_recording(&mut self) -> Result<(), Error> {
        let Some(file) = self.file.clone() else {
            return Ok(());
        };
        // Assign names to empty pools too.
        for pool in self.now.pools.clone() {
            self.anonymized_pool_name(&pool.name);
        }
        // Serialize directly to text to preserve the field order.
        let events = self.events.iter().map(serde_json::to_string);
        let events: Vec<String> = events
            .map(|event| event.map(|event| format!("\n  {event}")))
            .collect::<Result<_, _>>()
            .map_err(|error| Error::invalid_input(error.to_string()))?;
        let sizes = self.initial_pool_sizes();
        let mut workers = sizes.clone();
        let control_plane = workers.remove(CONTROL_PLANE);
        let text = format!(
            "{{\n\"about\": {},\n\"start\": {},\n\"change\": {},\n\"events\": [{}],\n\"result\": {}\n}}\n",
            json!(self.about),
            json!({"control_plane": control_plane, "pools": workers}),
            json!(self.describe_cluster_change()),
            events.join(","),
            self.summary_counts(&sizes),
        );
        std::fs::write(&file, text)
            .map_err(|error| Error::invalid_input(format!("{}: {error}", file.display())))
    }

    /// Returns the initial size of each pool, which is 0 for pools that were added later.
    fn initial_pool_sizes(&self) -> BTreeMap<&str, u32> {
        let pools = self.pools.values().map(String::as_str);
        let pools = pools.chain([CONTROL_PLANE]);
        pools
            .map(|pool| (pool, self.start.get(pool).copied().unwrap_or(0)))
            .collect()
    }

    /// Returns the summary counts that tests use to compare recordings.
    fn summary_counts(&self, start: &BTreeMap<&str, u32>) -> Value {
        let mut current = start.clone();
        let names = |(pool, size): (&&str, &u32)| -> BTreeSet<String> {
            (1..=*size)
                .map(|number| machine_name(pool, number))
                .collect()
        };
        let mut ready: BTreeMap<&str, BTreeSet<String>> =
            start.iter().map(|of| (*of.0, names(of))).collect();
        let mut most = start.clone();
        let mut least = start.clone();
        let mut gone = Vec::new();

        for event in &self.events {
            let pool = event.pool.as_str();
            let count = current.entry(pool).or_default();
            let ready = ready.entry(pool).or_default();
            match event.what {
                Phase::Created => *count += 1,
                Phase::Gone => {
                    *count = count.saturating_sub(1);
                    gone.push((pool, event.machine.as_str()));
                }
                Phase::Ready => {
                    ready.insert(event.machine.clone());
                }
                Phase::Deleting => {
                    ready.remove(&event.machine);
                }
                Phase::Deploying | Phase::Failed | Phase::Cordoned => {}
            }

            let most = most.entry(pool).or_default();
            let least = least.entry(pool).or_default();
            *most = (*most).max(*count);
            *least = (*least).min(u32::try_from(ready.len()).unwrap_or(u32::MAX));
        }

        // Machines removed by a scale-down do not count as replaced.
        gone.retain(|(pool, _)| current[pool] >= start[pool]);
        let replaced: Vec<&str> = gone.into_iter().map(|(_, machine)| machine).collect();
        json!({"replaced": replaced, "most_machines": most, "least_ready": least})
    }

    /// Describes the changes to the desired state, and each pool's update strategy.
    fn describe_cluster_change(&self) -> String {
        let mut changes = Vec::new();
        if self.now.is_deleted {
            changes.push("the cluster is deleted".to_owned());
        }
        if self.now.software != self.before.software {
            changes.push("profiles or packs changed".to_owned());
        }
        for (pool, name) in &self.pools {
            let find = |desired: &DesiredState| {
                desired
                    .pools
                    .iter()
                    .find(|candidate| candidate.name == *pool)
                    .cloned()
            };
            changes.push(match (find(&self.before), find(&self.now)) {
                (Some(before), Some(now)) => {
                    format!("{name}: {}", describe_pool_change(&before, &now))
                }
                (None, Some(now)) => format!("{name}: new, size {}", now.size),
                _ => format!("{name}: removed"),
            });
        }
        changes.join("; ")
    }
}

fn machine_name(pool: &str, number: u32) -> String {
    let pool = if pool == CONTROL_PLANE { "cp" } else { pool };
    format!("{pool}-{number}")
}

/// Describes a pool's changes and its update strategy.
fn describe_pool_change(before: &NodePool, now: &NodePool) -> String {
    let machines = |pool: &NodePool| {
        let pool = pool.to_options();
        let least = (pool.min_cpu, pool.min_memory_mib, pool.min_disk_gib);
        (least, pool.resource_pool, pool.zones, pool.tags)
    };
    let labels = |pool: &NodePool| (pool.additional_labels.clone(), pool.taints.len());
    let mut parts = vec![match (before.size, now.size) {
        (before, now) if before == now => format!("size {now}"),
        (before, now) => format!("size {before} → {now}"),
    }];
    if machines(before) != machines(now) {
        parts.push("machine constraints changed".to_owned());
    }
    if labels(before) != labels(now) {
        parts.push("labels or taints changed".to_owned());
    }
    let strategy = now.update_strategy.clone().unwrap_or_default();
    parts.push(match strategy.kind {
        Some(UpdateStrategyType::Custom) => format!(
            "surge {}, unavailable {}",
            strategy.max_surge.unwrap_or_default(),
            strategy.max_unavailable.unwrap_or_default()
        ),
        Some(UpdateStrategyType::ContractFirst) => "contract first".to_owned(),
        _ => "expand first".to_owned(),
    });
    parts.join(", ")
}

fn phase_of(machine: &Machine) -> Phase {
    let maintenance = machine.status.maintenance_status.as_ref();
    let is_cordoned = maintenance
        .is_some_and(|maintenance| maintenance.action == "cordon" && maintenance.state != "Failed");
    match machine.status.instance_state {
        Some(MachineState::Deleting) => Phase::Deleting,
        Some(MachineState::Failed) => Phase::Failed,
        Some(MachineState::Running) if machine.status.ready && is_cordoned => Phase::Cordoned,
        Some(MachineState::Running) if machine.status.ready => Phase::Ready,
        Some(MachineState::Provisioning | MachineState::Provisioned | MachineState::Running) => {
            Phase::Deploying
        }
        _ => Phase::Created,
    }
}

/// Collects all items of a list. Fails if any item cannot be decoded.
async fn collect_all_pages<T: Send + 'static>(pager: Pager<T>) -> Result<Vec<T>, Error> {
    pager.collect_all().await?.complete()
}

/// Converts a `NotFound` error to `None`.
fn ignore_not_found<T>(found: Result<T, Error>) -> Result<Option<T>, Error> {
    match found {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        found => found.map(Some),
    }
}
