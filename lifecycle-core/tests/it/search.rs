//! Exhaustive search of every state that faults, requests and time can produce in small scopes. `make test` runs one
//! small scope of each kind, and `PROVE=1` (`make prove`) runs all scopes. `SCOPE=text` filters scopes by title.
#![allow(clippy::unwrap_used)]

mod caller_facts;

use std::io::Write;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use crate::common::explore::{
    Event, Fault, Scope, SearchResult, State, UserRequest, compare_exact_and_reduced, search,
};
use crate::common::liveness::convergence_limit_ms;
use crate::common::scopes::{
    CONTRACT, EXPAND, cluster_creation, cluster_rollout, clusters_behind_a_gateway,
    clusters_sharing_a_spare, control_plane_resize, kubelet_down, kubernetes_upgrade,
    multi_pool_rollout, one_of_two_voters_failed, two_cluster_creation, with_endpoint,
    with_external_etcd, with_fallback, with_free_addresses, with_locked_machine, worker_rollout,
};
use crate::common::{is_exhaustive_run, world_with_spares};
use lifecycle_core::{ClusterSpec, Code, PoolSpec, Request, Strategy, admit};
use stateright::{Checker, Model, Property};

const NODE_FAULTS: &[Fault] = &[Fault::Node];
const NODE_AND_CREATION_FAULTS: &[Fault] = &[Fault::Node, Fault::Creation];

/// Returns one scope of each kind. Each takes a second or two in a debug build.
fn small_scopes() -> Vec<Scope> {
    vec![
        cluster_rollout(1, 0, EXPAND, 1).with_faults(1, NODE_AND_CREATION_FAULTS),
        cluster_rollout(3, 0, CONTRACT, 0).with_faults(1, NODE_FAULTS),
        with_fallback(cluster_rollout(3, 0, EXPAND, 0)),
        worker_rollout(2, CONTRACT, 1).with_faults(1, NODE_AND_CREATION_FAULTS),
        multi_pool_rollout(1, 1),
        control_plane_resize(3, 5, EXPAND, 2, false),
        clusters_sharing_a_spare(EXPAND),
        kubelet_down(CONTRACT),
        cluster_creation(1, 1, 2).with_request(UserRequest::Abort),
        two_cluster_creation([(1, 1), (1, 1)], 3).with_request(UserRequest::DeleteOne("b")),
        cluster_rollout(1, 0, EXPAND, 1).with_faults(1, &[Fault::Blind, Fault::Return]),
        cluster_rollout(1, 0, EXPAND, 1).with_memory_loss(),
        cluster_rollout(1, 0, EXPAND, 1).with_stale_observation(),
        clusters_behind_a_gateway(2),
        kubernetes_upgrade(1, 2, EXPAND),
    ]
}

/// Returns 72 scopes: 1, 3 or 5 nodes, three strategies, 0 to 2 spares and 0 to 2 faults. Omits single-node Contract
/// First, which is invalid.
fn control_plane_scopes() -> Vec<Scope> {
    let mut out = Vec::new();
    for size in [1, 3, 5] {
        for spares in 0..3 {
            let mut three = vec![
                cluster_rollout(size, 0, EXPAND, spares),
                with_fallback(cluster_rollout(size, 0, EXPAND, spares)),
            ];
            if size > 1 {
                three.push(cluster_rollout(size, 0, CONTRACT, spares));
            }
            for scope in three {
                out.extend(
                    (0..3)
                        .map(|faults| scope.clone().with_faults(faults, NODE_AND_CREATION_FAULTS)),
                );
            }
        }
    }
    assert_eq!(out.len(), 72);
    out
}

/// Returns 18 scopes: three control-plane nodes, one or two pools of two workers, 0 to 2 spares and 0 to 2 faults.
fn worker_pool_scopes() -> Vec<Scope> {
    let mut out = Vec::new();
    for pools in [1, 2] {
        for spares in 0..3 {
            let scope = multi_pool_rollout(pools, spares);
            out.extend((0..3).map(|faults| scope.clone().with_faults(faults, NODE_FAULTS)));
        }
    }
    assert_eq!(out.len(), 18);
    out
}

/// Returns the other scopes of §3.6, and those needed to exercise its invariants.
fn other_scopes() -> Vec<Scope> {
    let mut out = Vec::new();
    for (from, to) in [(3, 5), (5, 3), (3, 1)] {
        let spares = if to > from { 2 } else { 0 };
        for faults in 0..2 {
            out.push(
                control_plane_resize(from, to, EXPAND, spares, false)
                    .with_faults(faults, NODE_AND_CREATION_FAULTS),
            );
            out.push(
                control_plane_resize(from, to, EXPAND, spares + 1, true)
                    .with_faults(faults, NODE_FAULTS),
            );
        }
    }
    out.push(control_plane_resize(3, 5, CONTRACT, 2, true).with_faults(1, NODE_FAULTS));
    for strategy in [EXPAND, CONTRACT] {
        for faults in 0..2 {
            out.push(clusters_sharing_a_spare(strategy).with_faults(faults, NODE_FAULTS));
        }
        for faults in 0..3 {
            out.push(kubelet_down(strategy).with_faults(faults, NODE_FAULTS));
        }
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(1, &[Fault::Kubelet]));
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(1, &[Fault::Spell]));
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(1, &[Fault::Power]));
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(2, &[Fault::Return]));
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(1, &[Fault::Blind]));
        out.push(
            cluster_rollout(3, 0, strategy, 1).with_faults(1, &[Fault::Unread, Fault::StaysOn]),
        );
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(1, &[Fault::Hand]));
        out.push(
            with_endpoint(cluster_rollout(3, 0, strategy, 1))
                .with_faults(1, &[Fault::Node, Fault::Blind]),
        );
        out.push(
            with_external_etcd(cluster_rollout(3, 0, strategy, 1)).with_faults(1, NODE_FAULTS),
        );
        for n in [2, 3] {
            let pool = worker_rollout(n, strategy, 1);
            out.push(pool.clone().with_faults(1, NODE_AND_CREATION_FAULTS));
            out.push(
                pool.clone()
                    .with_faults(1, &[Fault::Unread, Fault::StaysOn]),
            );
            out.push(pool.clone().with_faults(1, &[Fault::Hand]));
            out.push(pool.with_faults(1, &[Fault::Spell, Fault::Power, Fault::Return]));
        }
        out.push(kubernetes_upgrade(1, 2, strategy).with_faults(1, NODE_AND_CREATION_FAULTS));
    }
    out.push(with_fallback(worker_rollout(3, EXPAND, 0)).with_faults(1, NODE_AND_CREATION_FAULTS));
    out.push(one_of_two_voters_failed());
    for (sizes, free) in [
        ([(1, 1), (1, 1)], 3),
        ([(3, 0), (1, 0)], 3),
        ([(1, 0), (3, 0)], 3),
    ] {
        out.push(two_cluster_creation(sizes, free).with_faults(1, NODE_AND_CREATION_FAULTS));
        out.push(two_cluster_creation(sizes, free).with_request(UserRequest::Abort));
        out.push(two_cluster_creation(sizes, free).with_request(UserRequest::DeleteOne("b")));
    }
    out.push(cluster_creation(3, 2, 5).with_faults(1, NODE_AND_CREATION_FAULTS));
    out.push(with_free_addresses(cluster_creation(1, 2, 3), 4).must_converge());
    out.push(with_free_addresses(cluster_creation(1, 2, 3), 3));
    out.push(
        with_free_addresses(cluster_rollout(1, 2, EXPAND, 2), 1)
            .with_faults(1, NODE_AND_CREATION_FAULTS),
    );
    for free in [0, 2] {
        out.push(clusters_behind_a_gateway(free).with_faults(1, NODE_FAULTS));
        out.push(clusters_behind_a_gateway(free).with_request(UserRequest::Delete));
        out.push(clusters_behind_a_gateway(free).with_request(UserRequest::DeleteGateway));
    }
    out
}

/// Returns scopes in which a delete, an abort, memory loss or a one-step-old observation can occur in any state.
fn interruption_scopes() -> Vec<Scope> {
    let mut out = Vec::new();
    for strategy in [EXPAND, CONTRACT] {
        let cp_and_workers = || cluster_rollout(3, 2, strategy, 1);
        out.push(
            cp_and_workers()
                .with_request(UserRequest::Delete)
                .must_converge(),
        );
        out.push(
            cp_and_workers()
                .with_request(UserRequest::Abort)
                .must_converge(),
        );
        out.push(cp_and_workers().with_memory_loss().must_converge());
        out.push(cp_and_workers().with_stale_observation().must_converge());
        out.push(
            cluster_rollout(3, 0, strategy, 1)
                .with_request(UserRequest::Delete)
                .with_faults(1, NODE_FAULTS),
        );
        out.push(
            cluster_rollout(3, 0, strategy, 1)
                .with_memory_loss()
                .with_faults(1, NODE_FAULTS),
        );
        out.push(
            cluster_rollout(3, 0, strategy, 1)
                .with_stale_observation()
                .with_faults(1, NODE_AND_CREATION_FAULTS),
        );
        out.push(
            cluster_rollout(3, 0, strategy, 1)
                .with_stale_observation()
                .with_faults(1, &[Fault::Blind]),
        );
        out.push(
            worker_rollout(3, strategy, 1)
                .with_memory_loss()
                .with_faults(1, NODE_AND_CREATION_FAULTS),
        );
        out.push(
            worker_rollout(3, strategy, 1)
                .with_stale_observation()
                .with_faults(1, NODE_AND_CREATION_FAULTS),
        );
        out.push(kubelet_down(strategy).with_stale_observation());
    }
    out.push(
        cluster_rollout(1, 0, EXPAND, 1)
            .with_stale_observation()
            .with_faults(1, NODE_AND_CREATION_FAULTS),
    );
    out.push(
        cluster_rollout(1, 0, EXPAND, 1)
            .with_memory_loss()
            .with_faults(1, NODE_AND_CREATION_FAULTS),
    );
    out.push(
        cluster_creation(3, 2, 5)
            .with_stale_observation()
            .must_converge(),
    );
    out.push(cluster_creation(3, 2, 5).with_memory_loss().must_converge());
    out.push(
        cluster_creation(3, 2, 5)
            .with_request(UserRequest::Abort)
            .must_converge(),
    );
    out.push(
        cluster_creation(3, 2, 5)
            .with_request(UserRequest::Delete)
            .must_converge(),
    );
    out.push(
        cluster_creation(3, 0, 3)
            .with_request(UserRequest::Abort)
            .with_faults(1, NODE_AND_CREATION_FAULTS),
    );
    out.push(
        with_locked_machine(cluster_rollout(3, 2, EXPAND, 1), "c-w-1")
            .with_request(UserRequest::Delete),
    );
    out.push(clusters_sharing_a_spare(EXPAND).with_stale_observation());
    out.push(clusters_sharing_a_spare(EXPAND).with_memory_loss());
    out
}

/// Returns scopes beyond §3.6: three faults, both fault kinds on five nodes, and a fault combined with requests, memory
/// loss or stale observations.
fn extended_scopes() -> Vec<Scope> {
    let mut out = Vec::new();
    for strategy in [EXPAND, CONTRACT] {
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(3, NODE_FAULTS));
        out.push(worker_rollout(3, strategy, 1).with_faults(3, NODE_FAULTS));
        out.push(cluster_rollout(7, 0, strategy, 1).with_faults(1, NODE_AND_CREATION_FAULTS));
        out.push(cluster_rollout(3, 2, strategy, 1).with_faults(1, NODE_AND_CREATION_FAULTS));
        out.push(
            cluster_rollout(3, 2, strategy, 1)
                .with_request(UserRequest::Delete)
                .with_faults(1, NODE_FAULTS),
        );
        out.push(
            cluster_rollout(3, 2, strategy, 1)
                .with_memory_loss()
                .with_faults(1, NODE_FAULTS),
        );
        out.push(
            cluster_rollout(3, 2, strategy, 1)
                .with_stale_observation()
                .with_faults(1, NODE_FAULTS),
        );
        out.push(
            cluster_rollout(3, 0, strategy, 1).with_faults(2, &[Fault::Power, Fault::Kubelet]),
        );
        out.push(cluster_rollout(3, 0, strategy, 1).with_faults(2, &[Fault::Node, Fault::Blind]));
        out.push(control_plane_resize(5, 3, strategy, 1, true).with_faults(2, NODE_FAULTS));
    }
    out.push(cluster_rollout(3, 2, CONTRACT, 1).with_faults(2, NODE_FAULTS));
    out.push(with_fallback(cluster_rollout(3, 2, EXPAND, 0)).with_faults(2, NODE_FAULTS));
    out.push(cluster_creation(3, 2, 6).with_faults(2, NODE_AND_CREATION_FAULTS));
    out.push(
        cluster_creation(3, 2, 5)
            .with_request(UserRequest::Abort)
            .with_faults(1, NODE_AND_CREATION_FAULTS),
    );
    out.push(clusters_sharing_a_spare(EXPAND).with_faults(2, NODE_FAULTS));
    out.push(clusters_behind_a_gateway(2).with_faults(2, NODE_FAULTS));
    out
}

struct ScopeReport {
    title: String,
    result: Result<SearchResult, String>,
    took: Duration,
}

/// Runs the scopes in order, two at a time.
fn run_all(scopes: &[Scope]) -> Vec<ScopeReport> {
    let next = Mutex::new(scopes.iter().enumerate());
    let rows = Mutex::new(Vec::new());
    let work = || {
        while let Some((i, scope)) = { next.lock().unwrap().next() } {
            let begun = Instant::now();
            let result = catch_unwind(AssertUnwindSafe(|| search(scope)));
            let result = result.map_err(|e| {
                let text = e.downcast_ref::<String>().cloned();
                text.unwrap_or_else(|| "panicked".to_owned())
            });
            let row = ScopeReport {
                title: scope.title(),
                result: result.and_then(|found| check_liveness(scope, found)),
                took: begun.elapsed(),
            };
            print_uncaptured(&format_report(&row));
            rows.lock().unwrap().push((i, row));
        }
    };
    std::thread::scope(|s| {
        s.spawn(work);
        work();
    });
    let mut rows = rows.into_inner().unwrap();
    rows.sort_by_key(|(i, _)| *i);
    rows.into_iter().map(|(_, row)| row).collect()
}

/// L1: checks that a final state is reached within the time limit.
fn check_liveness(scope: &Scope, found: SearchResult) -> Result<SearchResult, String> {
    if found.well + found.explained + found.rounds == 0 {
        return Err("ends nowhere".to_owned());
    }
    let most = convergence_limit_ms(&scope.world);
    if found.longest_ms > most {
        return Err(format!(
            "L1 takes {} of {} s",
            found.longest_ms / 1000,
            most / 1000
        ));
    }
    Ok(found)
}

/// Bypasses the test harness's output capture, so that the table appears in every log.
fn print_uncaptured(text: &str) {
    let mut log = std::io::stderr();
    log.write_all(text.as_bytes()).unwrap();
    log.write_all(b"\n").unwrap();
}

/// Returns this process's peak memory use, in MiB.
fn peak_memory_mib() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find(|l| l.starts_with("VmHWM:"))?;
    let kib: u64 = line.split_whitespace().nth(1)?.parse().ok()?;
    Some(kib / 1024)
}

fn format_report(row: &ScopeReport) -> String {
    let s = row.took.as_secs_f64();
    match &row.result {
        Ok(f) => format!(
            "{:>8} {:>5} {:>5} {:>5} {:>6} {s:>7.2}  {}",
            f.states,
            f.well,
            f.explained,
            f.rounds,
            f.longest_ms / 60_000,
            row.title
        ),
        Err(why) => {
            let why: String = why.chars().take(600).collect();
            format!("     RED {s:.2}  {}: {why}", row.title)
        }
    }
}

#[test]
fn every_scope_is_safe_and_converges_or_explains_why_not() {
    let wanted = std::env::var("SCOPE").unwrap_or_default();
    let mut scopes = if is_exhaustive_run() {
        [
            control_plane_scopes(),
            worker_pool_scopes(),
            other_scopes(),
            interruption_scopes(),
            extended_scopes(),
        ]
        .concat()
    } else {
        small_scopes()
    };
    scopes.retain(|s| s.title().contains(&wanted));
    let begun = Instant::now();
    print_uncaptured("  states  well   why round    min       s  scope");
    let rows = run_all(&scopes);
    let found = rows.iter().filter_map(|r| r.result.as_ref().ok());
    let states: usize = found.map(|f| f.states).sum();
    let spent: f64 = rows.iter().map(|r| r.took.as_secs_f64()).sum();
    print_uncaptured(&format!(
        "{states} states in {} scopes, {spent:.0} s of work in {:.0} s, {} MiB at most",
        rows.len(),
        begun.elapsed().as_secs_f64(),
        peak_memory_mib().map_or("?".to_owned(), |n| n.to_string())
    ));
    let red: Vec<String> = rows
        .iter()
        .filter(|r| r.result.is_err())
        .map(format_report)
        .collect();
    assert!(red.is_empty(), "\n{}", red.join("\n"));
}

#[test]
fn contract_first_is_refused_for_a_single_node() {
    let mut spec = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 1));
    spec.control_plane.as_mut().unwrap().strategy = Strategy::ContractFirst;
    for spares in 0..3 {
        let create = Request::Create {
            cluster: Box::new(spec.clone()),
            queue_if_short: true,
        };
        let refusal = admit(&create, &world_with_spares(spares + 1)).unwrap_err();
        assert_eq!(refusal.code, Code::CpContractSingle);
    }
}

/// The data that a state key omits must not affect behavior. See `common::key`.
#[test]
fn the_reduction_changes_no_verdict() {
    let scopes = if is_exhaustive_run() {
        vec![
            cluster_rollout(1, 0, EXPAND, 1).with_faults(2, NODE_AND_CREATION_FAULTS),
            cluster_rollout(3, 0, EXPAND, 1).with_faults(1, NODE_AND_CREATION_FAULTS),
            cluster_rollout(3, 0, CONTRACT, 1).with_faults(1, NODE_AND_CREATION_FAULTS),
            cluster_rollout(3, 0, CONTRACT, 1).with_faults(1, &[Fault::Spell, Fault::Power]),
            cluster_rollout(3, 0, EXPAND, 1).with_faults(1, &[Fault::Blind, Fault::Return]),
            with_fallback(cluster_rollout(3, 0, EXPAND, 0))
                .with_faults(1, NODE_AND_CREATION_FAULTS),
            worker_rollout(2, CONTRACT, 1).with_faults(2, NODE_AND_CREATION_FAULTS),
            worker_rollout(3, EXPAND, 1).with_faults(1, NODE_AND_CREATION_FAULTS),
            cluster_rollout(3, 2, EXPAND, 1).with_faults(1, NODE_FAULTS),
            control_plane_resize(3, 5, CONTRACT, 2, true).with_faults(1, NODE_FAULTS),
            cluster_creation(3, 2, 5).with_faults(1, NODE_AND_CREATION_FAULTS),
            cluster_creation(3, 2, 5).with_request(UserRequest::Abort),
            cluster_rollout(3, 2, EXPAND, 1).with_request(UserRequest::Delete),
            two_cluster_creation([(1, 1), (1, 1)], 3).with_request(UserRequest::DeleteOne("b")),
            clusters_sharing_a_spare(EXPAND),
            cluster_rollout(3, 0, CONTRACT, 1).with_memory_loss(),
            cluster_rollout(1, 0, EXPAND, 1)
                .with_stale_observation()
                .with_faults(1, NODE_AND_CREATION_FAULTS),
            kubelet_down(CONTRACT).with_faults(1, NODE_FAULTS),
            kubernetes_upgrade(1, 2, EXPAND).with_faults(1, NODE_AND_CREATION_FAULTS),
            clusters_behind_a_gateway(2).with_faults(1, NODE_FAULTS),
            with_free_addresses(cluster_rollout(1, 2, EXPAND, 2), 1)
                .with_faults(1, NODE_AND_CREATION_FAULTS),
            cluster_rollout(3, 0, CONTRACT, 1).with_faults(2, NODE_AND_CREATION_FAULTS),
            worker_rollout(3, CONTRACT, 1).with_faults(2, NODE_AND_CREATION_FAULTS),
            clusters_sharing_a_spare(CONTRACT).with_faults(1, NODE_FAULTS),
        ]
    } else {
        small_scopes()
    };
    for scope in scopes {
        let (exact, reduced) = compare_exact_and_reduced(&scope);
        assert_eq!(search(&scope).states, reduced, "{}", scope.title());
        print_uncaptured(&format!(
            "{exact:>8} states are {reduced:>8} by what is read: {}",
            scope.title()
        ));
    }
}

/// Adapts a scope to stateright's model checker.
#[derive(Clone)]
struct StaterightModel(Scope);

impl Model for StaterightModel {
    type State = State;
    type Action = Event;

    fn init_states(&self) -> Vec<State> {
        vec![self.0.initial_state()]
    }

    fn actions(&self, s: &State, actions: &mut Vec<Event>) {
        actions.extend(self.0.possible_events(s));
    }

    fn next_state(&self, s: &State, event: Event) -> Option<State> {
        self.0.successor_state(s, &event)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("3.6", |_, s: &State| {
            s.check_and_decide();
            true
        })]
    }
}

#[test]
fn stateright_finds_the_same_number_of_states() {
    let mut scopes = small_scopes();
    if is_exhaustive_run() {
        scopes.extend([
            cluster_rollout(1, 0, EXPAND, 1).with_faults(2, NODE_AND_CREATION_FAULTS),
            worker_rollout(2, CONTRACT, 1).with_faults(2, NODE_FAULTS),
            cluster_rollout(1, 0, EXPAND, 1)
                .with_stale_observation()
                .with_faults(1, NODE_AND_CREATION_FAULTS),
            cluster_rollout(3, 0, EXPAND, 1).with_faults(2, NODE_FAULTS),
            clusters_sharing_a_spare(CONTRACT).with_faults(1, NODE_FAULTS),
        ]);
    }
    for scope in scopes {
        let own = search(&scope).states;
        let checker = StaterightModel(scope.clone()).checker().spawn_bfs().join();
        checker.assert_properties();
        assert_eq!(checker.unique_state_count(), own, "{}", scope.title());
        print_uncaptured(&format!(
            "{own:>8} states by both explorers: {}",
            scope.title()
        ));
    }
}

/// The patterns of the key end with `..`, so the compiler does not notice a new field.
#[test]
fn state_key_handles_every_field() {
    let schema: serde_json::Value =
        serde_json::from_str(include_str!("../../schemas/world.json")).unwrap();
    let key = include_str!("../common/key.rs");

    let mut structs = 0;
    for (name, definition) in schema["$defs"].as_object().unwrap() {
        let Some((_, rest)) = key.split_once(&format!("let {name} {{")) else {
            continue;
        };
        let (pattern, _) = rest.split_once("} = ").unwrap();
        let words: Vec<&str> = pattern.split([' ', '\n', ',', ':']).collect();
        for field in definition["properties"].as_object().unwrap().keys() {
            assert!(
                words.contains(&field.as_str()),
                "the key ignores {name}::{field}"
            );
        }
        structs += 1;
    }
    assert!(structs >= 15, "{structs}");
}
