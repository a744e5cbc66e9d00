//! Golden scenarios: `tests/golden/Gxx.json` = `{about, world, events, expected, must, steps}`.
//!
//! `expected` is the sequence of tokens from the specification: `+x` created, `x✓` joined, `-x` draining, `x✗` removed,
//! `↺x` drain cancelled, `x_discarded`, `⏳R`, `⏳CapacityShort`, `on_x`, `cycle_x`, `accepted`, `⛔CODE`, `⚠CODE` and
//! `c1=steady/peak` addresses. `make generate` writes `steps`, which shows readers every decision with its
//! explanations. Each scenario is replayed unchanged, with its lists reversed and rotated, and once per step with
//! memory cleared at that step.
#![allow(clippy::unwrap_used)]

mod replay;

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use crate::common::{invariants, is_exhaustive_run};
use lifecycle_core::{Decision, State, Verdict, World};
use replay::{Golden, Replay, statuses};

fn replay_with_checks(
    golden: &Golden,
    arrange: impl Fn(&mut World),
    wipe_at: Option<usize>,
) -> Replay {
    replay::replay(golden, arrange, wipe_at, |w, d| {
        invariants::check_invariants(w, d);
        assert_all_explained(w, d);
    })
}

/// 3.11: every pool and node that is not as desired has an explanation, and every wait says what ends it.
fn assert_all_explained(w: &World, d: &Decision) {
    let said: BTreeSet<&str> = d.explain.iter().map(|e| e.subject.as_str()).collect();
    for e in d
        .explain
        .iter()
        .filter(|e| e.verdict == Verdict::Waiting || e.verdict == Verdict::Blocked)
    {
        assert!(
            !e.unblocks_when.is_empty(),
            "nothing ends the wait of {}: {}",
            e.subject,
            e.message
        );
        if e.message.ends_with("is drained and being removed") {
            let until = &e.unblocks_when[0].args;
            assert_eq!(until.get("node"), e.facts.get("node"), "{}", e.message);
        }
    }
    for (id, s) in statuses(d) {
        if s.state.is_terminating() || matches!(s.state, State::Deleted | State::Pending) {
            continue;
        }
        let spec = w.desired.clusters.iter().find(|c| c.id == *id);
        let gateway = w.desired.pcgs.iter().find(|g| g.id == *id);
        let target = |pool: &str| {
            let approved = spec.is_none_or(|c| c.repave == lifecycle_core::Repave::Approved);
            let pool = spec
                .and_then(|c| c.pool(pool))
                .or(gateway.map(|g| &g.pool))?;
            if approved {
                Some(&pool.revision)
            } else {
                pool.approved_revision.as_ref()
            }
        };
        for (pool, p) in &s.pools {
            let key = format!("{id}/{pool}");
            assert!(
                p.live == p.size || said.contains(key.as_str()),
                "{key} has no explanation"
            );
            for n in w
                .observed
                .nodes
                .iter()
                .filter(|n| n.cluster == *id && n.pool == *pool)
            {
                let is_old = target(pool).is_some_and(|t| n.revision.as_ref() != Some(t));
                let is_calm = n.joined_ms.is_some()
                    && n.ready.is_true()
                    && n.drain.by == lifecycle_core::DrainBy::None
                    && !is_old;
                let node = format!("{key}/{}", n.id);
                assert!(
                    is_calm || said.contains(node.as_str()),
                    "{node} has no explanation"
                );
                assert!(
                    is_calm || said.contains(key.as_str()),
                    "{key} has no explanation"
                );
            }
        }
    }
}

/// Summarizes the final state, ignoring node names.
fn final_state_summary(r: &Replay) -> String {
    let states: Vec<_> = statuses(&r.last)
        .map(|(id, s)| {
            (
                id.clone(),
                s.state,
                s.pools
                    .values()
                    .map(|p| (p.live, p.up_to_date))
                    .collect::<Vec<_>>(),
            )
        })
        .collect();
    format!("{states:?}")
}

/// A named function that reorders a world's lists.
type Reordering = (&'static str, fn(&mut World));

fn reorderings() -> Vec<Reordering> {
    fn reverse_lists(w: &mut World) {
        w.observed.machines.reverse();
        w.observed.nodes.reverse();
        w.observed.pending.reverse();
        w.observed.subnets.reverse();
        w.desired.clusters.reverse();
        w.desired.pcgs.reverse();
        for c in &mut w.desired.clusters {
            c.workers.reverse();
        }
        for v in w.observed.etcd.values_mut() {
            v.members.reverse();
        }
    }
    fn rotate_lists(w: &mut World) {
        let (m, n) = (w.observed.machines.len(), w.observed.nodes.len());
        let (c, p) = (w.desired.clusters.len(), w.observed.pending.len());
        w.desired.clusters.rotate_left(c / 2);
        w.observed.pending.rotate_left(p / 2);
        w.observed.machines.rotate_left(m / 3);
        w.observed.nodes.rotate_left(n / 2);
        for v in w.observed.etcd.values_mut() {
            let n = v.members.len();
            v.members.rotate_left(n / 2);
        }
    }
    vec![("reversed", reverse_lists), ("rotated", rotate_lists)]
}

fn check_scenario(name: &str, golden: &Golden) -> Vec<String> {
    let mut wrong = Vec::new();
    let r = replay_with_checks(golden, |_| {}, None);
    if r.tokens != golden.expected {
        wrong.push(format!(
            "{name}: expected {}\n          got {}",
            golden.expected.join(" "),
            r.tokens.join(" ")
        ));
    }
    if r.steps != golden.steps {
        wrong.push(format!(
            "{name}: the decisions differ from those in the file; `make generate`, and look at what has changed"
        ));
    }
    let must = &golden.must;
    if must
        .duration_s
        .is_some_and(|s| i64::from(s) != r.duration_s)
    {
        wrong.push(format!("{name}: took {} s", r.duration_s));
    }
    for (key, most) in &must.held_max {
        if r.held_max[key] > *most {
            wrong.push(format!("{name}: {key} held {}", r.held_max[key]));
        }
    }
    for (key, least) in &must.available_min {
        if r.available_min[key] < *least {
            wrong.push(format!(
                "{name}: {key} had {} available",
                r.available_min[key]
            ));
        }
    }
    if must
        .wakeup
        .is_some_and(|w| w != r.last.next_wakeup_ms.is_some())
    {
        wrong.push(format!("{name}: wake-up {:?}", r.last.next_wakeup_ms));
    }
    if must.first_wakeup_s.is_some() && must.first_wakeup_s != r.first_wakeup_s {
        wrong.push(format!("{name}: first wake-up {:?}", r.first_wakeup_s));
    }
    wrong.extend(r.unsaid.iter().map(|u| format!("{name}: {u}")));
    let absent = |all: &[String], seen: &BTreeSet<String>| -> Vec<String> {
        all.iter().filter(|x| !seen.contains(*x)).cloned().collect()
    };
    for x in absent(&must.diagnostics, &r.diagnostics) {
        wrong.push(format!("{name}: no {x} in {:?}", r.diagnostics));
    }
    for x in absent(&must.rules, &r.rules) {
        wrong.push(format!("{name}: no rule {x} in {:?}", r.rules));
    }
    for x in absent(&must.seen, &r.seen) {
        wrong.push(format!("{name}: no {x} in {:?}", r.seen));
    }
    for x in &must.never_seen {
        if r.seen.iter().any(|s| s.starts_with(x)) {
            wrong.push(format!("{name}: {x} was seen"));
        }
    }
    for verb in must.never.iter().filter(|v| r.verbs.contains(*v)) {
        wrong.push(format!("{name}: {verb} was decided on"));
    }
    for text in &must.explains {
        if !r.explains.iter().any(|e| e.contains(text)) {
            wrong.push(format!("{name}: nothing says {text:?}"));
        }
    }
    for (id, revision) in &must.revisions {
        let made_from = r
            .world
            .observed
            .nodes
            .iter()
            .find(|n| format!("{}/{}", n.cluster, n.id) == *id)
            .and_then(|n| n.revision.as_ref());
        if made_from != Some(revision) {
            wrong.push(format!("{name}: {id} is made from {made_from:?}"));
        }
    }
    for (id, state) in &must.states {
        let ends = statuses(&r.last)
            .find(|(c, _)| *c == id)
            .map(|(_, s)| s.state);
        if ends != Some(*state) {
            wrong.push(format!("{name}: {id} is {ends:?}"));
        }
    }
    for (id, s) in statuses(&r.last) {
        if must.state.is_some_and(|state| state != s.state) {
            wrong.push(format!("{name}: {id} is {:?}", s.state));
        }
        for code in &must.conditions {
            if !s
                .conditions
                .iter()
                .any(|c| format!("{:?}", c.code) == *code)
            {
                wrong.push(format!("{name}: {id} lacks {code}"));
            }
        }
    }
    for (how, arrange) in reorderings() {
        // The order of findings follows the input order.
        let sorted = |mut list: Vec<String>| {
            list.sort();
            list
        };
        let other = replay_with_checks(golden, arrange, None);
        if other.bytes != r.bytes || sorted(other.answers) != sorted(r.answers.clone()) {
            wrong.push(format!(
                "{name}: the answer depends on the order of the input ({how})"
            ));
        }
    }
    let every = if is_exhaustive_run() { 1 } else { 13 };
    for at in (0..r.bytes.len().min(60)).step_by(every) {
        let wiped = replay_with_checks(golden, |_| {}, Some(at));
        if !must.memory_matters && final_state_summary(&wiped) != final_state_summary(&r) {
            wrong.push(format!(
                "{name}: memory lost at step {at}: ends {} instead of {}",
                final_state_summary(&wiped),
                final_state_summary(&r)
            ));
            break;
        }
    }
    wrong
}

#[test]
fn golden_scenarios() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden");
    let mut paths: Vec<_> = fs::read_dir(&folder)
        .unwrap()
        .map(|e| e.unwrap().path())
        .filter(|path| path.extension().is_some_and(|e| e == "json"))
        .collect();
    paths.sort();
    assert!(paths.len() >= 62, "{} files", paths.len());
    let mut wrong = Vec::new();
    for path in paths {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let golden: Golden = serde_json::from_str(&fs::read_to_string(&path).unwrap())
            .unwrap_or_else(|e| panic!("{name}: {e}"));
        let judged = std::panic::catch_unwind(|| check_scenario(&name, &golden));
        wrong.extend(judged.unwrap_or_else(|_| vec![format!("{name}: panicked, see above")]));
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}
