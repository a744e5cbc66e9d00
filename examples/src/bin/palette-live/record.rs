//! Writes down what happens to the nodes of a cluster, in the form of `tests/recordings/cluster-api`, without names, addresses and uids.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use palette_client::{
    Client, ClusterState, Error, ErrorKind, Machine, MachineFilter, MachineState, NodePool, Pager,
    UpdateStrategyType,
};
use serde::Serialize;
use serde_json::{Value, json};

/// Short beside everything that happens to a machine, and far below Palette's rate limits.
const INTERVAL: Duration = Duration::from_secs(10);
/// How often nodes are looked for that are still on their way after a change: for ten minutes.
const LAST_POLLS: u32 = 60;
/// The control plane among the pools of a recording.
const CONTROL_PLANE: &str = "control_plane";

/// What happens to a machine, in the order of its life.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum What {
    Created,
    Deploying,
    Failed,
    Ready,
    Cordoned,
    Deleting,
    Gone,
}

/// The order in which recordings have what was seen at the same moment.
const AT_ONCE: [What; 7] = [
    What::Failed,
    What::Ready,
    What::Gone,
    What::Deleting,
    What::Cordoned,
    What::Created,
    What::Deploying,
];

#[derive(Debug, Serialize)]
struct Event {
    t_ms: i64,
    machine: String,
    pool: String,
    what: What,
}

/// A machine as it was last seen. Its name and its pool's are those of the recording.
#[derive(Clone, Debug)]
struct Seen {
    name: String,
    pool: String,
    hostname: String,
    what: What,
}

/// What has happened between two polls.
#[derive(Default)]
struct News {
    /// What must have happened to machines that were last seen before it and now after it.
    missed: Vec<(What, Seen)>,
    seen: Vec<(What, Seen)>,
}

impl News {
    /// Adds what is seen now of a machine.
    fn add(&mut self, what: What, before: &Seen) {
        let missed = match what {
            What::Failed | What::Ready | What::Cordoned => What::Deploying,
            What::Gone => What::Deleting,
            _ => What::Created,
        };
        if before.what < missed {
            self.missed.push((missed, before.clone()));
        }
        self.seen.push((what, before.clone()));
    }

    fn in_order(mut self) -> Vec<(What, Seen)> {
        let place = |(what, _): &(What, Seen)| AT_ONCE.iter().position(|it| it == what);
        self.missed.sort_by_key(place);
        self.seen.sort_by_key(place);
        self.missed.append(&mut self.seen);
        self.missed
    }
}

/// What a cluster is to consist of.
#[derive(Clone, Debug, Default)]
struct Shape {
    pools: Vec<NodePool>,
    /// The profiles' uids, and their packs with versions and values.
    software: Vec<String>,
    is_deleted: bool,
}

/// Follows the nodes of one cluster.
#[derive(Debug)]
pub(crate) struct Recorder {
    palette: Client,
    cluster_uid: String,
    config_uid: String,
    file: Option<PathBuf>,
    about: String,
    began_ms: i64,
    /// The recording's name of each pool.
    pools: BTreeMap<String, String>,
    /// How many machines each pool has had, by the recording's name.
    numbers: BTreeMap<String, u32>,
    /// The same at the beginning.
    start: BTreeMap<String, u32>,
    /// By uid.
    machines: BTreeMap<String, Seen>,
    before: Shape,
    now: Shape,
    events: Vec<Event>,
}

impl Recorder {
    /// Begins with the cluster as it is now, and writes that to the file, if there is one.
    pub(crate) async fn begin(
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
            began_ms: palette.clock().now().as_millisecond(),
            pools: BTreeMap::new(),
            numbers: BTreeMap::new(),
            start: BTreeMap::new(),
            machines: BTreeMap::new(),
            before: Shape::default(),
            now: Shape::default(),
            events: Vec::new(),
        };
        recorder.poll().await?;
        recorder.events.clear();
        recorder.start.clone_from(&recorder.numbers);
        recorder.before.clone_from(&recorder.now);
        recorder.write()?;
        Ok(recorder)
    }

    /// Follows the cluster until it is gone. `tell` gets a line for people about everything that happens.
    pub(crate) async fn follow(&mut self, mut tell: impl FnMut(String)) {
        while !self.now.is_deleted {
            self.palette.clock().sleep(INTERVAL).await;
            let polled = self.poll().await;
            match polled.and_then(|lines| self.write().map(|()| lines)) {
                Ok(lines) => lines.into_iter().for_each(&mut tell),
                Err(error) => println!("! {error}; trying again"),
            }
        }
    }

    /// Follows the cluster until none of its nodes is on its way any more.
    ///
    /// # Errors
    /// The last recording cannot be written.
    pub(crate) async fn finish(&mut self) -> Result<(), Error> {
        for _ in 0..LAST_POLLS {
            let is_read = self.poll().await.is_ok();
            let mut machines = self.machines.values();
            if is_read && machines.all(|seen| matches!(seen.what, What::Ready | What::Cordoned)) {
                break;
            }
            self.palette.clock().sleep(INTERVAL).await;
        }
        self.write()
    }

    /// Notes what has happened since the last time, and says it for people. An error notes nothing.
    async fn poll(&mut self) -> Result<Vec<String>, Error> {
        let (shape, machines) = self.read().await?;
        let t_ms = self.palette.clock().now().as_millisecond() - self.began_ms;
        self.now = shape;
        let is_there = |uid: &str| machines.iter().any(|(_, it)| it.metadata.uid == uid);
        let mut news = News::default();
        self.machines.retain(|uid, seen| {
            let stays = is_there(uid);
            if !stays {
                news.add(What::Gone, seen);
            }
            stays
        });
        for (pool, machine) in machines {
            let pool = self.name_of(&pool);
            let what = what(&machine);
            let seen = self
                .machines
                .entry(machine.metadata.uid)
                .or_insert_with(|| {
                    let number = self.numbers.entry(pool.clone()).or_default();
                    *number += 1;
                    let name = machine_name(&pool, *number);
                    let seen = Seen {
                        name,
                        pool,
                        hostname: machine.spec.hostname.clone(),
                        what: What::Created,
                    };
                    let is_missed = what > What::Deploying;
                    let created = if is_missed {
                        &mut news.missed
                    } else {
                        &mut news.seen
                    };
                    created.push((What::Created, seen.clone()));
                    seen
                });
            seen.hostname = machine.spec.hostname;
            // A node that is not ready for a while is no event of a recording.
            if what > seen.what || (seen.what, what) == (What::Failed, What::Deploying) {
                news.add(what, seen);
                seen.what = what;
            }
        }
        let news = news.in_order();
        let lines = news.iter().map(|(what, seen)| {
            let seconds = t_ms / 1000;
            let (name, hostname) = (&seen.name, &seen.hostname);
            format!("{seconds:>6} s  {name} ({hostname}): {what:?}")
        });
        let lines = lines.collect();
        self.events
            .extend(news.into_iter().map(|(what, seen)| Event {
                t_ms,
                machine: seen.name,
                pool: seen.pool,
                what,
            }));
        Ok(lines)
    }

    /// What the cluster is to consist of, and its machines with their pools, the oldest first.
    async fn read(&self) -> Result<(Shape, Vec<(String, Machine)>), Error> {
        let cluster = if_there(self.palette.cluster(&self.cluster_uid).get().await)?;
        let cluster = cluster.filter(|it| it.state() != Some(&ClusterState::Deleted));
        let Some(cluster) = cluster else {
            let shape = Shape {
                is_deleted: true,
                ..self.now.clone()
            };
            return Ok((shape, Vec::new()));
        };
        let software = cluster.spec.profiles.iter().flat_map(|profile| {
            let packs = profile.packs.iter();
            let packs = packs.map(|pack| format!("{} {} {}", pack.name, pack.version, pack.values));
            std::iter::once(profile.uid.clone()).chain(packs)
        });
        let config = self.palette.cloud_config(&self.config_uid);
        let pools = if_there(config.node_pools().await)?.unwrap_or_default();
        let mut machines = Vec::new();
        for pool in &pools {
            let listed = config.node_pool(&pool.name);
            // A pool can vanish between two calls.
            let listed = if_there(all(listed.machines(&MachineFilter::default())).await)?;
            let mut listed = listed.unwrap_or_default();
            listed.retain(|it| it.status.instance_state != Some(MachineState::Deleted));
            listed.sort_by_key(|machine| machine.metadata.creation_timestamp);
            machines.extend(listed.into_iter().map(|it| (pool.name.clone(), it)));
        }
        let shape = Shape {
            software: software.collect(),
            pools,
            is_deleted: false,
        };
        Ok((shape, machines))
    }

    /// The recording's name of a pool.
    fn name_of(&mut self, pool: &str) -> String {
        if let Some(name) = self.pools.get(pool) {
            return name.clone();
        }
        let mut pools = self.now.pools.iter();
        let is_control_plane = pools.any(|it| it.name == pool && it.is_control_plane);
        let workers = self.pools.values().filter(|name| *name != CONTROL_PLANE);
        let name = match workers.count() {
            _ if is_control_plane => CONTROL_PLANE.to_owned(),
            0 => "workers".to_owned(),
            others => format!("workers{}", others + 1),
        };
        self.pools.insert(pool.to_owned(), name.clone());
        name
    }

    fn write(&mut self) -> Result<(), Error> {
        let Some(file) = self.file.clone() else {
            return Ok(());
        };
        // A pool without machines has a name, too.
        for pool in self.now.pools.clone() {
            self.name_of(&pool.name);
        }
        // As text at once, so that the fields stay in their order.
        let events = self.events.iter().map(serde_json::to_string);
        let events: Vec<String> = events
            .map(|event| event.map(|event| format!("\n  {event}")))
            .collect::<Result<_, _>>()
            .map_err(|error| Error::invalid_input(error.to_string()))?;
        let sizes = self.sizes();
        let mut workers = sizes.clone();
        let control_plane = workers.remove(CONTROL_PLANE);
        let text = format!(
            "{{\n\"about\": {},\n\"start\": {},\n\"change\": {},\n\"events\": [{}],\n\"result\": {}\n}}\n",
            json!(self.about),
            json!({"control_plane": control_plane, "pools": workers}),
            json!(self.change()),
            events.join(","),
            self.result(&sizes),
        );
        std::fs::write(&file, text)
            .map_err(|error| Error::invalid_input(format!("{}: {error}", file.display())))
    }

    /// The machines of each pool at the beginning, also of those that came later.
    fn sizes(&self) -> BTreeMap<&str, u32> {
        let pools = self.pools.values().map(String::as_str);
        let pools = pools.chain([CONTROL_PLANE]);
        pools
            .map(|pool| (pool, self.start.get(pool).copied().unwrap_or(0)))
            .collect()
    }

    /// The counts by which recordings are compared.
    fn result(&self, start: &BTreeMap<&str, u32>) -> Value {
        let mut there = start.clone();
        let names = |(pool, size): (&&str, &u32)| -> BTreeSet<String> {
            (1..=*size)
                .map(|number| machine_name(pool, number))
                .collect()
        };
        let mut ready: BTreeMap<&str, BTreeSet<String>> =
            start.iter().map(|of| (*of.0, names(of))).collect();
        let (mut most, mut least) = (start.clone(), start.clone());
        let mut gone = Vec::new();
        for event in &self.events {
            let pool = event.pool.as_str();
            let count = there.entry(pool).or_default();
            let ready = ready.entry(pool).or_default();
            match event.what {
                What::Created => *count += 1,
                What::Gone => {
                    *count = count.saturating_sub(1);
                    gone.push((pool, event.machine.as_str()));
                }
                What::Ready => {
                    ready.insert(event.machine.clone());
                }
                What::Deleting => {
                    ready.remove(&event.machine);
                }
                What::Deploying | What::Failed | What::Cordoned => {}
            }
            let (most, least) = (
                most.entry(pool).or_default(),
                least.entry(pool).or_default(),
            );
            *most = (*most).max(*count);
            *least = (*least).min(u32::try_from(ready.len()).unwrap_or(u32::MAX));
        }
        // What goes from a pool that shrinks is not replaced.
        gone.retain(|(pool, _)| there[pool] >= start[pool]);
        let replaced: Vec<&str> = gone.into_iter().map(|(_, machine)| machine).collect();
        json!({"replaced": replaced, "most_machines": most, "least_ready": least})
    }

    /// In what the cluster that was asked for differs from the one before, and how its pools are rolled.
    fn change(&self) -> String {
        let mut changes = Vec::new();
        if self.now.is_deleted {
            changes.push("the cluster is deleted".to_owned());
        }
        if self.now.software != self.before.software {
            changes.push("profiles or packs changed".to_owned());
        }
        for (pool, name) in &self.pools {
            let find = |shape: &Shape| shape.pools.iter().find(|it| it.name == *pool).cloned();
            changes.push(match (find(&self.before), find(&self.now)) {
                (Some(before), Some(now)) => format!("{name}: {}", difference(&before, &now)),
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

/// In what a pool differs from before, and how its nodes are replaced.
fn difference(before: &NodePool, now: &NodePool) -> String {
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

fn what(machine: &Machine) -> What {
    let maintenance = machine.status.maintenance_status.as_ref();
    let is_cordoned = maintenance.is_some_and(|it| it.action == "cordon" && it.state != "Failed");
    match machine.status.instance_state {
        Some(MachineState::Deleting) => What::Deleting,
        Some(MachineState::Failed) => What::Failed,
        Some(MachineState::Running) if machine.status.ready && is_cordoned => What::Cordoned,
        Some(MachineState::Running) if machine.status.ready => What::Ready,
        Some(MachineState::Provisioning | MachineState::Provisioned | MachineState::Running) => {
            What::Deploying
        }
        _ => What::Created,
    }
}

/// All elements of a list; one that cannot be read is the error of the call.
async fn all<T: Send + 'static>(pager: Pager<T>) -> Result<Vec<T>, Error> {
    pager.collect_all().await?.complete()
}

/// What was found, or nothing if it is not there.
fn if_there<T>(found: Result<T, Error>) -> Result<Option<T>, Error> {
    match found {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        found => found.map(Some),
    }
}
