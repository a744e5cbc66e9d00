//! Runs a situation, and checks the engine's responses for required and forbidden patterns. Also used by `make
//! generate`.
#![allow(dead_code, unreachable_pub, clippy::unwrap_used)]

use lifecycle_core::{
    ClusterSpec, PreviewOptions, Request, World, admit, decide, preview,
    spec::{ClusterDocument, rebuilds},
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Value, json};

/// A world, an engine call and the expectations for its response.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Situation {
    /// What happens, in one line.
    pub about: String,
    call: String,
    args: Value,
    #[serde(default)]
    must: Vec<Value>,
    #[serde(default)]
    must_not: Vec<Value>,
    /// The operator's problem, and the rule that solves it.
    pub why: String,
}

/// A language-independent engine call and its response.
pub struct EngineCall {
    pub call: &'static str,
    pub args: Value,
    /// Canonical JSON, or the refusal.
    pub answer: Result<Value, Value>,
}

impl EngineCall {
    fn new<T: Serialize>(call: &'static str, args: Value, answer: &T) -> Self {
        let answer = Ok(to_json(answer));
        Self { call, args, answer }
    }
}

fn to_json(of: &impl Serialize) -> Value {
    serde_json::to_value(of).unwrap()
}

impl Situation {
    /// Runs the situation's calls in order.
    pub fn run_calls(&self) -> Vec<EngineCall> {
        let args = &self.args;
        let world = || parse_argument::<World>(&args["world"]);
        let request = || args.get("request").map(parse_argument::<Request>);
        let judged = |request: &Request, world: &World| {
            let args = json!({"request": request, "world": world});
            match admit(request, world) {
                Ok(admission) => (
                    EngineCall::new("lifecycle.admit", args, &admission),
                    Some(admission.desired),
                ),
                Err(refusal) => {
                    let answer = Err(to_json(&refusal));
                    let call = "lifecycle.admit";
                    (EngineCall { call, args, answer }, None)
                }
            }
        };
        match self.call.as_str() {
            "decide" => {
                let (mut world, mut all) = (world(), Vec::new());
                if let Some(request) = request() {
                    let (asked, desired) = judged(&request, &world);
                    all.push(asked);
                    let Some(desired) = desired else { return all };
                    world.desired = desired;
                }
                let later = args["again_after_s"].as_array().into_iter().flatten();
                for wait_s in std::iter::once(0).chain(later.map(|s| s.as_i64().unwrap())) {
                    // Observe the same state again at a later time.
                    world.now_ms += wait_s * 1000;
                    world.observed.as_of_ms += wait_s * 1000;
                    for view in world.observed.etcd.values_mut() {
                        view.as_of_ms += wait_s * 1000;
                    }
                    let decision = decide(&world);
                    let args = json!({"world": world});
                    all.push(EngineCall::new("lifecycle.decide", args, &decision));
                    world.memory = decision.memory;
                }
                all
            }
            "admit" => vec![judged(&request().unwrap(), &world()).0],
            "preview" => {
                let options = args.get("options").map(parse_argument::<PreviewOptions>);
                let plan = preview(
                    &world(),
                    request().as_ref(),
                    &options.clone().unwrap_or_default(),
                );
                let args = json!({"world": world(), "request": request(), "options": options});
                vec![EngineCall::new("lifecycle.preview", args, &plan)]
            }
            // Find the pools that a change from the first document to the second would replace.
            "replaced" => {
                let document = |name: &str| parse_argument::<ClusterDocument>(&args[name]);
                let (before, after) = (document("before"), document("after"));
                let found = rebuilds(&before, &after);
                let (old, new) = (before.plan(), after.plan());
                for pool in &found {
                    let revision =
                        |of: &ClusterSpec| of.pool(&pool.pool).map(|p| p.revision.clone());
                    assert_eq!(pool.replaced, revision(&old) != revision(&new), "one table");
                }
                vec![EngineCall::new("lifecycle.rebuilds", args.clone(), &found)]
            }
            other => panic!("there is no call {other:?}"),
        }
    }

    /// Returns the unmet expectations.
    pub fn unmet_expectations(&self, all: &[EngineCall]) -> Vec<String> {
        let answers: Vec<Value> = all
            .iter()
            .map(|asked| match (&asked.answer, asked.call) {
                (Ok(answer), "lifecycle.admit") => json!({"accepted": answer}),
                (Ok(answer), _) => answer.clone(),
                (Err(refusal), _) => json!({"refused": refusal}),
            })
            .collect();
        let found = |p: &&Value| answers.iter().any(|a| matches_anywhere(p, a));
        let missing = self.must.iter().filter(|p| !found(p));
        let unwanted = self.must_not.iter().filter(found);
        missing
            .map(|p| format!("missing {p}"))
            .chain(unwanted.map(|p| format!("found {p}")))
            .collect()
    }
}

/// Parses an argument. Some types ignore unknown fields, so this checks that a situation cannot pass because a field
/// was ignored.
fn parse_argument<T: DeserializeOwned + Serialize>(given: &Value) -> T {
    let read: T = serde_json::from_value(given.clone()).unwrap();
    let mut lost = Vec::new();
    collect_dropped_fields(given, &to_json(&read), "", &mut lost);
    lost.retain(|path| {
        let mut probe = given.clone();
        *probe.pointer_mut(path).unwrap() = json!([[{}]]);
        serde_json::from_value::<T>(probe).is_ok()
    });
    assert!(lost.is_empty(), "unknown fields: {}", lost.join(", "));
    read
}

/// Collects the input fields that a round trip loses: defaults and ignored fields.
fn collect_dropped_fields(given: &Value, back: &Value, path: &str, lost: &mut Vec<String>) {
    match (given, back) {
        (Value::Object(given), Value::Object(back)) => {
            for (name, inner) in given {
                let path = format!("{path}/{name}");
                match back.get(name) {
                    Some(back) => collect_dropped_fields(inner, back, &path, lost),
                    None => lost.push(path),
                }
            }
        }
        (Value::Array(given), Value::Array(back)) => {
            for (i, (given, back)) in given.iter().zip(back).enumerate() {
                collect_dropped_fields(given, back, &format!("{path}/{i}"), lost);
            }
        }
        _ => {}
    }
}

/// Matches a pattern. Every field of an object must match, every list element must match some element, and `*` in a
/// string is a wildcard.
fn matches(pattern: &Value, found: &Value) -> bool {
    match (pattern, found) {
        (Value::Object(p), Value::Object(f)) => p
            .iter()
            .all(|(k, p)| f.get(k).is_some_and(|f| matches(p, f))),
        (Value::Array(p), Value::Array(f)) => p.iter().all(|p| f.iter().any(|f| matches(p, f))),
        (Value::String(p), Value::String(f)) => match p.split_once('*') {
            None => p == f,
            Some((start, rest)) => f.strip_prefix(start).is_some_and(|f| {
                let mut ends = (0..=f.len()).filter(|at| f.is_char_boundary(*at));
                ends.any(|at| matches(&rest.into(), &f[at..].into()))
            }),
        },
        _ => pattern == found,
    }
}

/// Whether any value in the tree matches.
fn matches_anywhere(pattern: &Value, tree: &Value) -> bool {
    matches(pattern, tree)
        || match tree {
            Value::Object(inner) => inner.values().any(|v| matches_anywhere(pattern, v)),
            Value::Array(inner) => inner.iter().any(|v| matches_anywhere(pattern, v)),
            _ => false,
        }
}
