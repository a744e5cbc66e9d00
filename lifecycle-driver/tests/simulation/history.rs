//! Histories, their generation, and the YAML in which they are reported and stored.

use std::fmt::{self, Debug};
use std::path::{Path, PathBuf};

use lifecycle_driver::document::read_tree;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::Union;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::requests::Kind;
use crate::site::Site;

/// Histories have 20 steps on average.
const MAX_STEPS: usize = 39;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct History<Start, Action> {
    /// Decides the latency of each request, and the durations in the simulated servers.
    #[serde(default)]
    pub(crate) seed: u64,
    #[serde(default)]
    pub(crate) site: Site,
    pub(crate) start: Start,
    pub(crate) steps: Vec<Step<Action>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Step<Action> {
    #[serde(rename = "do")]
    pub(crate) action: Action,
    /// Whether the step prefers the machine that a command has last read or changed.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) aimed: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) then: Delay,
}

/// The time between a step and the next one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Delay {
    /// Until every command has finished, except for watches.
    #[default]
    Idle,
    Seconds(u64),
    /// Until the commands have sent this many more writes.
    Writes(u64),
    /// Until they have sent this many more requests that read one machine. The last has not arrived yet.
    Lookups(u64),
    /// Until they have sent a write of this kind.
    Until(Kind),
}

/// Returns a scenario's folder of stored files.
pub(crate) fn folder(kind: &str, scenario: &str) -> PathBuf {
    let simulation = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/simulation");
    simulation.join(kind).join(scenario)
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// A generator of similar actions, with its weight.
pub(crate) type Source<Action> = (u32, BoxedStrategy<Action>);

/// Generates one of these steps, for any machine.
pub(crate) fn on_machine<T: Debug + 'static>(weight: u32, steps: &[fn(usize) -> T]) -> Source<T> {
    (
        weight,
        (select(steps.to_vec()), 0..6_usize)
            .prop_map(|(step, index)| step(index))
            .boxed(),
    )
}

pub(crate) fn one_of<T: Clone + Debug + 'static>(weight: u32, steps: &[T]) -> Source<T> {
    (weight, select(steps.to_vec()).boxed())
}

pub(crate) fn wrap<T: Debug + 'static, Action: Debug + 'static>(
    sources: Vec<Source<T>>,
    action: fn(T) -> Action,
) -> Vec<Source<Action>> {
    let wrapped = sources
        .into_iter()
        .map(|(weight, source)| (weight, source.prop_map(action).boxed()));
    wrapped.collect()
}

/// Generates steps from the `common` sources and a random half of the `optional` ones.
///
/// If every history used every source, two rare steps would seldom meet, and blockers would stop most commands.
pub(crate) fn steps<Action: Clone + Debug + 'static>(
    common: Vec<Source<Action>>,
    optional: Vec<Source<Action>>,
) -> impl Strategy<Value = Vec<Step<Action>>> {
    let count = optional.len();
    let enabled = proptest::sample::subsequence(optional, count / 6..=count / 2);
    (enabled, 0..3_u32).prop_flat_map(move |(enabled, overlap)| {
        let action = Union::new_weighted([common.clone(), enabled].concat());
        let delay = prop_oneof![
            6 => Just(Delay::Idle),
            1 + 2 * overlap => select(&[0, 20, 70, 200, 400, 1000]).prop_map(Delay::Seconds),
            1 + 2 * overlap => (1..12_u64).prop_map(Delay::Writes),
            1 + overlap => (1..12_u64).prop_map(Delay::Lookups),
        ];
        let step =
            (action, proptest::bool::weighted(0.3), delay).prop_map(|(action, aimed, then)| Step {
                action,
                aimed,
                then,
            });
        proptest::collection::vec(step, 1..=MAX_STEPS)
    })
}

/// Returns the name of a step's variant.
pub(crate) fn name_of(action: &impl Serialize) -> String {
    match serde_json::to_value(action).unwrap() {
        Value::String(name) => name,
        other => other.as_object().unwrap().keys().next().unwrap().clone(),
    }
}

impl<Start: DeserializeOwned, Action: DeserializeOwned> History<Start, Action> {
    pub(crate) fn parse(yaml: &str) -> Self {
        serde_json::from_value(read_tree(yaml).unwrap().to_json()).unwrap()
    }
}

/// One line for each step.
impl<Start: Serialize, Action: Serialize> fmt::Display for History<Start, Action> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "seed: {}\nsite: {}\nstart: {}\nsteps:",
            self.seed,
            flow_style(&self.site),
            flow_style(&self.start)
        )?;
        self.steps
            .iter()
            .try_for_each(|step| write!(f, "\n  - {}", flow_style(step)))
    }
}

pub(crate) fn flow_style(value: &impl Serialize) -> String {
    let join = |parts: Vec<String>| parts.join(", ");
    match serde_json::to_value(value).unwrap() {
        Value::Object(fields) => {
            let fields = fields
                .iter()
                .map(|(key, value)| format!("{key}: {}", flow_style(value)));
            format!("{{{}}}", join(fields.collect()))
        }
        Value::Array(items) => format!("[{}]", join(items.iter().map(flow_style).collect())),
        Value::String(text) if is_plain(&text) => text,
        other => other.to_string(),
    }
}

fn is_plain(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text
            .chars()
            .all(|it| it.is_alphanumeric() || "_-/.".contains(it))
}
