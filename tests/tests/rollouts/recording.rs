//! Recordings of Cluster API machine events, and summaries for comparing rollouts.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use serde::Deserialize;

use crate::change::PoolChanges;

/// The control plane's pool name in recordings.
pub const CONTROL_PLANE: &str = "control_plane";

/// Machine phases, in the sort order of simultaneous events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Phase {
    Failed,
    Ready,
    Gone,
    Deleting,
    Cordoned,
    Created,
    Deploying,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub struct Event {
    pub t_ms: i64,
    pub what: Phase,
    pub pool: String,
    pub machine: String,
}

/// Pool sizes before a change.
#[derive(Clone, Debug, Deserialize)]
pub struct Start {
    pub control_plane: u32,
    pub pools: BTreeMap<String, u32>,
    /// Whether worker pools are updated one after another, as Palette does by default. The recordings change all pools at once.
    #[serde(default)]
    pub is_sequential: bool,
}

impl Start {
    /// Returns the pool sizes after a change.
    pub fn after_change(&self, change: &PoolChanges) -> Self {
        let sizes = change
            .iter()
            .map(|(pool, target)| (pool.clone(), target.size));
        let mut pools: BTreeMap<String, u32> = sizes.collect();
        Self {
            is_sequential: self.is_sequential,
            control_plane: pools.remove(CONTROL_PLANE).unwrap(),
            pools,
        }
    }

    /// The pools with their sizes, the control plane first.
    pub fn sizes(&self) -> impl Iterator<Item = (&str, u32)> {
        let workers = self.pools.iter().map(|(name, size)| (name.as_str(), *size));
        std::iter::once((CONTROL_PLANE, self.control_plane)).chain(workers)
    }
}

/// Summary counts for comparing rollouts.
#[derive(Debug, PartialEq, Eq, Deserialize)]
pub struct Counts {
    /// Removed machines, in order, excluding pools that scaled down.
    pub replaced: Vec<String>,
    pub most_machines: BTreeMap<String, u32>,
    pub least_ready: BTreeMap<String, u32>,
}

impl Counts {
    /// Computes the counts from events. The initial machines must have the lowest numbers.
    pub fn from_events(start: &Start, events: &[Event]) -> Self {
        let mut existing = BTreeMap::<&str, BTreeSet<String>>::new();
        for (pool, size) in start.sizes() {
            existing.insert(pool, (1..=size).map(|k| machine_name(pool, k)).collect());
        }
        let count = |machines: &BTreeSet<String>| u32::try_from(machines.len()).unwrap();
        let counts = |of: &BTreeMap<&str, BTreeSet<String>>| -> BTreeMap<String, u32> {
            let counted = of.iter().map(|(pool, it)| ((*pool).to_owned(), count(it)));
            counted.collect()
        };
        let mut ready = existing.clone();
        let (mut most_machines, mut least_ready) = (counts(&existing), counts(&ready));
        let mut gone = Vec::new();
        for event in events {
            let (pool, machine) = (event.pool.as_str(), event.machine.clone());
            match event.what {
                Phase::Created => existing.get_mut(pool).unwrap().insert(machine),
                Phase::Ready => ready.get_mut(pool).unwrap().insert(machine),
                Phase::Deleting => ready.get_mut(pool).unwrap().remove(&machine),
                Phase::Gone => {
                    gone.push((pool, machine.clone()));
                    existing.get_mut(pool).unwrap().remove(&machine)
                }
                Phase::Failed | Phase::Cordoned | Phase::Deploying => false,
            };
            for (pool, most) in &mut most_machines {
                *most = (*most).max(count(&existing[pool.as_str()]));
            }
            for (pool, least) in &mut least_ready {
                *least = (*least).min(count(&ready[pool.as_str()]));
            }
        }
        let shrank = |pool: &str| {
            let before = start.sizes().find(|(name, _)| *name == pool);
            before.is_some_and(|(_, size)| size > count(&existing[pool]))
        };
        let replaced = gone.into_iter().filter(|(pool, _)| !shrank(pool));
        Self {
            replaced: replaced.map(|(_, machine)| machine).collect(),
            most_machines,
            least_ready,
        }
    }
}

/// The name of a pool's machine.
pub fn machine_name(pool: &str, number: u32) -> String {
    format!(
        "{}-{number}",
        if pool == CONTROL_PLANE { "cp" } else { pool }
    )
}

/// The parts of a rollout that depend on neither chance nor timing.
#[derive(Debug, PartialEq, Eq)]
pub struct RolloutSummary {
    /// Each pool's sequence of phases, marked as belonging to an old or a new machine.
    transitions: BTreeMap<String, Vec<String>>,
    /// Number of `Ready` and `Gone` events in other pools before each pool's first event.
    after: BTreeMap<String, usize>,
    /// Replaced control plane machines, in order. Workers are omitted because their order is random.
    control_plane: Vec<String>,
    replaced: BTreeMap<String, usize>,
    most_machines: BTreeMap<String, u32>,
    least_ready: BTreeMap<String, u32>,
}

impl RolloutSummary {
    pub fn from_events(start: &Start, events: &[Event]) -> Self {
        let counts = Counts::from_events(start, events);
        let old: BTreeSet<String> = start
            .sizes()
            .flat_map(|(pool, size)| (1..=size).map(move |k| machine_name(pool, k)))
            .collect();
        let pool_of = |machine: &String| {
            let event = events.iter().find(|event| event.machine == *machine);
            event.unwrap().pool.clone()
        };
        let mut replaced = BTreeMap::new();
        for machine in &counts.replaced {
            *replaced.entry(pool_of(machine)).or_default() += 1;
        }
        let mut transitions = BTreeMap::<String, Vec<String>>::new();
        let mut after = BTreeMap::new();
        // Skip `Created`, which precedes allocation and is not always visible, and `Cordoned`, which `Deleting`
        // implies.
        let is_compared = |event: &&Event| !matches!(event.what, Phase::Created | Phase::Cordoned);
        for event in events.iter().filter(is_compared) {
            let settled = |what: Phase| matches!(what, Phase::Ready | Phase::Gone);
            let others = events.iter().take_while(|other| *other != event);
            let others = others.filter(|it| it.pool != event.pool && settled(it.what));
            after.entry(event.pool.clone()).or_insert(others.count());
            let age = if old.contains(&event.machine) {
                "old"
            } else {
                "new"
            };
            let text = format!("{age} {:?}", event.what);
            transitions
                .entry(event.pool.clone())
                .or_default()
                .push(text);
        }
        let is_old = |machine: &&String| machine.starts_with("cp-") && old.contains(*machine);
        Self {
            transitions,
            after,
            control_plane: counts.replaced.iter().filter(is_old).cloned().collect(),
            replaced,
            most_machines: counts.most_machines,
            least_ready: counts.least_ready,
        }
    }
}

/// The parts of a rollout that a plan predicts: the order in which deployments and deletions start, and the counts.
#[derive(Debug, PartialEq, Eq)]
pub struct RolloutOutline {
    /// Each pool's sequence of actions: `+` for a deployment and `-` for a deletion.
    transitions: BTreeMap<String, String>,
    /// Number of actions that started in other pools before each pool's first action.
    after: BTreeMap<String, usize>,
    /// Replaced control plane machines, in order. Workers are omitted because their order is random.
    control_plane: Vec<String>,
    most_machines: BTreeMap<String, u32>,
    /// Minimum ready nodes per pool. Not meaningful while a cluster is being created or deleted.
    pub least_ready: BTreeMap<String, u32>,
}

impl RolloutOutline {
    /// Builds the outline, ignoring the order of events that start within `tolerance_ms` of each other.
    pub fn from_events(events: &[Event], counts: Counts, tolerance_ms: i64) -> Self {
        let mut begun = BTreeSet::new();
        let begins = |event: &&Event| {
            let is_move = matches!(event.what, Phase::Deploying | Phase::Deleting);
            is_move && begun.insert((event.pool.clone(), event.machine.clone(), event.what))
        };
        let events: Vec<&Event> = events.iter().filter(begins).collect();
        let (mut transitions, mut after) =
            (BTreeMap::<_, Vec<(i64, char)>>::new(), BTreeMap::new());
        for event in &events {
            let sign = if event.what == Phase::Deploying {
                '+'
            } else {
                '-'
            };
            let pool = transitions.entry(event.pool.clone()).or_default();
            pool.push((event.t_ms, sign));
            let is_earlier =
                |it: &&&Event| it.pool != event.pool && it.t_ms + tolerance_ms < event.t_ms;
            let earlier = events.iter().filter(is_earlier).count();
            after.entry(event.pool.clone()).or_insert(earlier);
        }
        let in_order = |transitions: Vec<(i64, char)>| -> String {
            let groups = transitions.chunk_by(|one, next| next.0 - one.0 <= tolerance_ms);
            let signs = groups.map(|group| group.iter().map(|(_, sign)| *sign).collect());
            let sorted = signs.map(|mut signs: Vec<char>| {
                signs.sort_unstable();
                signs
            });
            sorted.flatten().collect()
        };
        let transitions = transitions
            .into_iter()
            .map(|(pool, transitions)| (pool, in_order(transitions)));
        let transitions = transitions.collect();
        let replaced = counts.replaced.into_iter();
        Self {
            transitions,
            after,
            control_plane: replaced
                .filter(|machine| machine.starts_with("cp-"))
                .collect(),
            most_machines: counts.most_machines,
            least_ready: counts.least_ready,
        }
    }
}

/// A rollout recorded from real Cluster API controllers.
#[derive(Debug, Deserialize)]
pub struct Recording {
    pub about: String,
    pub start: Start,
    pub events: Vec<Event>,
    pub result: Counts,
}

impl Recording {
    /// Loads all recordings, keyed by file stem.
    pub fn load_all() -> BTreeMap<String, Self> {
        let folder: PathBuf = Path::new(env!("CARGO_MANIFEST_DIR")).join("recordings/cluster-api");
        let files = fs::read_dir(folder)
            .unwrap()
            .map(|file| file.unwrap().path());
        let files = files.filter(|path| path.extension().is_some_and(|it| it == "json"));
        let read = |path: PathBuf| {
            let recording = serde_json::from_slice(&fs::read(&path).unwrap()).unwrap();
            (
                path.file_stem().unwrap().to_str().unwrap().to_owned(),
                recording,
            )
        };
        files.map(read).collect()
    }

    pub fn summary(&self) -> RolloutSummary {
        RolloutSummary::from_events(&self.start, &self.events)
    }
}
