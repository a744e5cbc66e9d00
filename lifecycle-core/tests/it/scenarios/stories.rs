//! Whole rollouts, from the first step to the last.
use lifecycle_core::{Erase, OnNoSpare, Pct, Rollout, Simulation, State, Strategy, World};

use super::{CompletedRun, cluster_world, run_to_completion, start_rollout};
use crate::common::pool_mut;
use crate::common::scopes::{CONTRACT, EXPAND};

fn resize_pool(sim: &mut Simulation, id: &str, size: u32) {
    pool_mut(&mut sim.world, "c", id).size = size;
}

fn control_plane_rollout_world(size: u32, strategy: Strategy, free: u32) -> World {
    let mut w = cluster_world(size, 0, free);
    start_rollout(&mut w, "cp", strategy);
    w
}

fn worker_world(size: u32, strategy: Strategy, free: u32) -> World {
    let mut w = cluster_world(0, size, free);
    start_rollout(&mut w, "w", strategy);
    w
}

/// Asserts that the run matches `tokens`, and ends Running with all nodes at the target revision.
fn assert_rollout(name: &str, s: &CompletedRun, tokens: &str) {
    assert_eq!(s.tokens, tokens, "{name}");
    let c = &s.last.status.clusters["c"];
    assert_eq!(c.state, State::Running, "{name}");
    for p in c.pools.values() {
        assert_eq!((p.live, p.up_to_date), (p.size, p.size), "{name}");
        assert!(
            matches!(p.rollout, Rollout::Idle | Rollout::Complete),
            "{name}: {:?}",
            p.rollout
        );
    }
}

#[test]
fn control_planes_of_every_size_roll_one_node_at_a_time() {
    let expand = |n: u32| -> String {
        let steps = (1..=n).map(|k| format!("+cp-{0} cp-{0}✓ -cp-{k} cp-{k}✗", n + k));
        steps.collect::<Vec<_>>().join(" ")
    };
    let contract = |n: u32| -> String {
        let steps = (1..=n).map(|k| format!("-cp-{k} cp-{k}✗ +cp-{0} cp-{0}✓", n + k));
        steps.collect::<Vec<_>>().join(" ")
    };
    for n in [1, 3, 5, 7] {
        for free in [1, 2] {
            let s = run_to_completion(control_plane_rollout_world(n, EXPAND, free), &[]);
            assert_rollout(&format!("CP{n} expand, {free} free"), &s, &expand(n));
            assert_eq!((s.held_max["c/cp"], s.available_min["c/cp"]), (n + 1, n));
        }
    }
    for n in [3, 5, 7] {
        for free in [0, 1] {
            let s = run_to_completion(control_plane_rollout_world(n, CONTRACT, free), &[]);
            assert_rollout(&format!("CP{n} contract, {free} free"), &s, &contract(n));
            assert_eq!(
                (s.held_max["c/cp"], s.available_min["c/cp"]),
                (n + free, n - 1)
            );
        }
    }
}

#[test]
fn rollout_duration_is_the_sum_of_its_step_durations() {
    // Each node takes 1280 s, plus the release between two nodes. Contract First takes 1340 s without an erase.
    for (n, strategy, free, seconds) in [
        (5, EXPAND, 1, 5 * 1280 + 4 * 60),
        (5, EXPAND, 2, 5 * 1280 + 4 * 60),
        (3, CONTRACT, 0, 3 * 1340),
        (7, CONTRACT, 0, 7 * 1340),
        // The spare is available immediately.
        (3, CONTRACT, 1, 3 * 1280),
    ] {
        assert_eq!(
            run_to_completion(control_plane_rollout_world(n, strategy, free), &[]).seconds,
            seconds,
            "CP{n}"
        );
    }
}

#[test]
fn a_secure_erase_is_not_waited_for_while_another_machine_is_free() {
    let mut w = control_plane_rollout_world(3, EXPAND, 3);
    pool_mut(&mut w, "c", "cp").erase = Erase::Secure;
    let s = run_to_completion(w, &[]);
    assert_rollout(
        "erase",
        &s,
        "+cp-4 cp-4✓ -cp-1 cp-1✗ +cp-5 cp-5✓ -cp-2 cp-2✗ +cp-6 cp-6✓ -cp-3 cp-3✗",
    );
    assert_eq!(s.seconds, 3 * 1280);
    // With only one spare, the rollout waits 3333 s for 500 GB to be erased at 150 MB/s.
    let mut w = control_plane_rollout_world(3, EXPAND, 1);
    pool_mut(&mut w, "c", "cp").erase = Erase::Secure;
    let took = run_to_completion(w, &[]).seconds;
    assert!(
        (3 * 1280 + 2 * (60 + 3333)..=3 * 1280 + 2 * (60 + 3334)).contains(&took),
        "{took}"
    );
}

#[test]
fn a_control_plane_changes_its_size() {
    let grow = |from, to, strategy, free| {
        let mut w = control_plane_rollout_world(from, strategy, free);
        pool_mut(&mut w, "c", "cp").size = to;
        run_to_completion(w, &[])
    };
    let s = grow(5, 3, EXPAND, 0);
    assert_rollout(
        "5→3 and replaced",
        &s,
        "-cp-1 cp-1✗ -cp-2 cp-2✗ +cp-6 cp-6✓ -cp-3 cp-3✗ +cp-7 cp-7✓ -cp-4 cp-4✗ +cp-8 cp-8✓ -cp-5 cp-5✗",
    );
    assert_eq!(s.available_min["c/cp"], 3);
    let s = grow(3, 1, CONTRACT, 0);
    // Contract First needs three nodes. `validate` rejects the spec, and `decide` does nothing.
    assert_eq!(s.tokens, "");
    let s = grow(1, 3, EXPAND, 3);
    assert_rollout(
        "1→3 and replaced",
        &s,
        "+cp-2 cp-2✓ +cp-3 cp-3✓ +cp-4 cp-4✓ -cp-1 cp-1✗",
    );
    let s = grow(3, 5, EXPAND, 3);
    assert_rollout(
        "3→5 and replaced",
        &s,
        "+cp-4 cp-4✓ +cp-5 cp-5✓ +cp-6 cp-6✓ -cp-1 cp-1✗ +cp-7 cp-7✓ -cp-2 cp-2✗ +cp-8 cp-8✓ -cp-3 cp-3✗",
    );
    for (from, to, tokens) in [
        (3, 1, "-cp-1 cp-1✗ -cp-2 cp-2✗"),
        (7, 3, "-cp-1 cp-1✗ -cp-2 cp-2✗ -cp-3 cp-3✗ -cp-4 cp-4✗"),
        (5, 7, "+cp-6 cp-6✓ +cp-7 cp-7✓"),
    ] {
        let mut w = cluster_world(from, 0, 2);
        pool_mut(&mut w, "c", "cp").size = to;
        assert_rollout(&format!("{from}→{to}"), &run_to_completion(w, &[]), tokens);
    }
}

#[test]
fn resize_during_a_rollout_converges() {
    // CP-8 waits for the node being created. CP-13 then removes the outdated nodes, with the leader last.
    let s = run_to_completion(
        control_plane_rollout_world(3, EXPAND, 1),
        &[("+cp-4", &|s| resize_pool(s, "cp", 1))],
    );
    assert_rollout(
        "3→1 after +4",
        &s,
        "+cp-4 cp-4✓ -cp-1 cp-1✗ -cp-2 cp-2✗ -cp-3 cp-3✗",
    );
    let s = run_to_completion(
        control_plane_rollout_world(1, EXPAND, 3),
        &[("+cp-2", &|s| resize_pool(s, "cp", 3))],
    );
    assert_rollout(
        "1→3 after +2",
        &s,
        "+cp-2 cp-2✓ +cp-3 cp-3✓ +cp-4 cp-4✓ -cp-1 cp-1✗",
    );
    // An outdated node is already draining. The drain continues, because the node must still be removed.
    let s = run_to_completion(
        control_plane_rollout_world(3, EXPAND, 1),
        &[("-cp-1", &|s| resize_pool(s, "cp", 1))],
    );
    assert_rollout(
        "3→1 after -1",
        &s,
        "+cp-4 cp-4✓ -cp-1 cp-1✗ -cp-2 cp-2✗ -cp-3 cp-3✗",
    );
    // Surplus workers are removed one at a time, without replacements.
    let s = run_to_completion(
        worker_world(3, EXPAND, 1),
        &[("w-4✓", &|s| resize_pool(s, "w", 1))],
    );
    assert_rollout(
        "W3→1 after 4✓",
        &s,
        "+w-4 w-4✓ -w-1 w-1✗ -w-2 w-2✗ -w-3 w-3✗",
    );
    let s = run_to_completion(
        worker_world(3, CONTRACT, 0),
        &[("w-1✗", &|s| resize_pool(s, "w", 1))],
    );
    assert_rollout(
        "W3→1 after 1✗",
        &s,
        "-w-1 w-1✗ -w-2 w-2✗ -w-3 w-3✗ +w-4 w-4✓",
    );
    // W-c adds nodes at the target revision, and then W-e and W-f replace the old node.
    let mut w = worker_world(1, EXPAND, 3);
    pool_mut(&mut w, "c", "w").size = 3;
    assert_rollout(
        "W1→3",
        &run_to_completion(w, &[]),
        "+w-2 +w-3 w-2✓ w-3✓ +w-4 w-4✓ -w-1 w-1✗",
    );
    // The size is restored before the surplus node is removed, so its drain is cancelled.
    let mut w = cluster_world(0, 3, 0);
    pool_mut(&mut w, "c", "w").size = 2;
    assert_rollout(
        "W3→2→3",
        &run_to_completion(w, &[("-w-1", &|s| resize_pool(s, "w", 3))]),
        "-w-1 ↺w-1",
    );
}

#[test]
fn revision_change_during_a_rollout_converges() {
    let newer = |s: &mut Simulation| pool_mut(&mut s.world, "c", "cp").revision = "r3".into();
    let s = run_to_completion(
        control_plane_rollout_world(3, EXPAND, 1),
        &[("+cp-4", &newer)],
    );
    // cp-4 finishes, becomes outdated, and is replaced in the usual order: oldest first, leader last.
    assert!(
        s.tokens
            .starts_with("+cp-4 cp-4✓ -cp-1 cp-1✗ +cp-5 cp-5✓ -cp-2 cp-2✗ +cp-6 cp-6✓"),
        "{}",
        s.tokens
    );
    assert_eq!(s.last.status.clusters["c"].pools["cp"].up_to_date, 3);
    // A rollback while the first new node is deploying removes only that node.
    let back = |s: &mut Simulation| pool_mut(&mut s.world, "c", "cp").revision = "r1".into();
    let s = run_to_completion(
        control_plane_rollout_world(3, EXPAND, 1),
        &[("deploying_cp-4", &back)],
    );
    assert_rollout("rollback", &s, "+cp-4 cp-4✓ -cp-4 cp-4✗");
    // A later rollback leaves one surplus node. The new node is now the outdated node.
    let s = run_to_completion(
        control_plane_rollout_world(3, EXPAND, 1),
        &[("-cp-1", &back)],
    );
    assert_rollout("late rollback", &s, "+cp-4 cp-4✓ -cp-1 ↺cp-1 -cp-4 cp-4✗");
    let back = |s: &mut Simulation| pool_mut(&mut s.world, "c", "w").revision = "r1".into();
    let s = run_to_completion(worker_world(3, CONTRACT, 1), &[("-w-1", &back)]);
    assert_rollout("rollback of a drain", &s, "-w-1 ↺w-1");
}

#[test]
fn rollout_replaces_two_workers_at_a_time() {
    let mut w = worker_world(5, EXPAND, 2);
    pool_mut(&mut w, "c", "w").max_parallel = 2;
    let s = run_to_completion(w, &[]);
    assert_rollout(
        "surge 2",
        &s,
        "+w-6 +w-7 w-6✓ w-7✓ -w-1 -w-2 w-1✗ w-2✗ +w-8 +w-9 w-8✓ w-9✓ -w-3 -w-4 w-3✗ w-4✗ +w-10 w-10✓ -w-5 w-5✗",
    );
    assert_eq!((s.held_max["c/w"], s.available_min["c/w"]), (7, 5));
    let mut w = worker_world(5, CONTRACT, 0);
    pool_mut(&mut w, "c", "w").max_parallel = 2;
    let s = run_to_completion(w, &[]);
    assert_rollout(
        "unavailable 2",
        &s,
        "-w-1 -w-2 w-1✗ w-2✗ +w-6 +w-7 w-6✓ w-7✓ -w-3 -w-4 w-3✗ w-4✗ +w-8 +w-9 w-8✓ w-9✓ -w-5 w-5✗ +w-10 w-10✓",
    );
    assert_eq!((s.held_max["c/w"], s.available_min["c/w"]), (5, 3));
    // A surge of two with only one spare uses the spare capacity repeatedly.
    let mut w = worker_world(3, EXPAND, 1);
    pool_mut(&mut w, "c", "w").max_parallel = 2;
    let s = run_to_completion(w, &[]);
    assert_rollout(
        "surge 2, one spare",
        &s,
        "+w-4 w-4✓ -w-1 w-1✗ +w-5 w-5✓ -w-2 w-2✗ +w-6 w-6✓ -w-3 w-3✗",
    );
}

#[test]
fn custom_surge_and_unavailable_limits_hold() {
    let custom = |n, up, down, parallel, free| {
        let strategy = Strategy::Custom {
            max_surge: up,
            max_unavailable: down,
        };
        let mut w = worker_world(n, strategy, free);
        pool_mut(&mut w, "c", "w").max_parallel = parallel;
        run_to_completion(w, &[])
    };
    let (n, pct) = (Pct::Count, Pct::Percent);
    let figures = |s: &CompletedRun| (s.held_max["c/w"], s.available_min["c/w"]);
    // 25% of 4 is 1, whether rounded up or down.
    for (name, s, expected) in [
        ("1/0", custom(3, n(1), n(0), 1, 1), (4, 3)),
        ("0/1", custom(3, n(0), n(1), 1, 0), (3, 2)),
        ("1/1", custom(3, n(1), n(1), 2, 1), (4, 2)),
        ("25%/25%", custom(4, pct(25), pct(25), 2, 1), (5, 3)),
        ("1%/0", custom(4, pct(1), n(0), 1, 1), (5, 4)),
        // Both limits round to 0, so one node may be unavailable.
        ("0/24%", custom(4, n(0), pct(24), 1, 0), (4, 3)),
        ("0/50%", custom(4, n(0), pct(50), 2, 0), (4, 2)),
    ] {
        assert_eq!(figures(&s), expected, "{name}: {}", s.tokens);
        assert_eq!(s.last.status.clusters["c"].state, State::Running, "{name}");
        let creates = s.tokens.matches('+').count() as u32;
        assert_eq!(
            creates, s.last.status.clusters["c"].pools["w"].size,
            "{name}"
        );
    }
}

#[test]
fn only_eligible_pools_fall_back_without_a_spare() {
    let mut w = worker_world(3, EXPAND, 0);
    pool_mut(&mut w, "c", "w").on_no_spare = OnNoSpare::FallbackContract;
    let s = run_to_completion(w, &[]);
    assert_rollout(
        "W3",
        &s,
        "-w-1 w-1✗ +w-4 w-4✓ -w-2 w-2✗ +w-5 w-5✓ -w-3 w-3✗ +w-6 w-6✓",
    );
    assert_eq!((s.held_max["c/w"], s.available_min["c/w"]), (3, 2));
    for on_no_spare in [OnNoSpare::Wait, OnNoSpare::Refuse] {
        for mut w in [
            worker_world(3, EXPAND, 0),
            control_plane_rollout_world(3, EXPAND, 0),
        ] {
            let id = w.desired.clusters[0].pools().next().unwrap().id.clone();
            pool_mut(&mut w, "c", &id).on_no_spare = on_no_spare;
            assert_eq!(run_to_completion(w, &[]).tokens, "", "{on_no_spare:?}");
        }
    }
    // A single node is never removed before its replacement exists.
    let mut w = control_plane_rollout_world(1, EXPAND, 0);
    pool_mut(&mut w, "c", "cp").on_no_spare = OnNoSpare::FallbackContract;
    assert_eq!(run_to_completion(w, &[]).tokens, "");
    // A five-node control plane can do without one node.
    let mut w = control_plane_rollout_world(5, EXPAND, 0);
    pool_mut(&mut w, "c", "cp").on_no_spare = OnNoSpare::FallbackContract;
    assert!(
        run_to_completion(w, &[])
            .tokens
            .starts_with("-cp-1 cp-1✗ +cp-6 cp-6✓ -cp-2")
    );
}

#[test]
fn peer_failure_cancels_the_drain() {
    // Expand First: cp-2 fails while cp-1 drains. Two spares are needed, because cp-2's machine is quarantined.
    let s = run_to_completion(
        control_plane_rollout_world(3, EXPAND, 2),
        &[("-cp-1", &|s| s.fail_node("c", "cp-2"))],
    );
    assert!(
        s.tokens
            .starts_with("+cp-4 cp-4✓ -cp-1 ↺cp-1 cycle_cp-2 -cp-2 cp-2✗ +cp-5 cp-5✓ -cp-1 cp-1✗"),
        "{}",
        s.tokens
    );
    // If the peer recovers, the drain restarts after ten minutes, and nothing else changes.
    let s = run_to_completion(
        control_plane_rollout_world(3, CONTRACT, 0),
        &[
            ("-cp-1", &|s| s.fail_node("c", "cp-3")),
            ("↺cp-1", &|s| s.heal_node("c", "cp-3")),
        ],
    );
    assert!(
        s.tokens.starts_with("-cp-1 ↺cp-1 -cp-1 cp-1✗ +cp-4"),
        "{}",
        s.tokens
    );
    // For workers, only the minimum availability matters.
    let s = run_to_completion(
        worker_world(3, CONTRACT, 1),
        &[("-w-1", &|s| s.fail_node("c", "w-2"))],
    );
    assert!(
        s.tokens.starts_with("-w-1 ↺w-1 cycle_w-2 -w-2 w-2✗ +w-4"),
        "{}",
        s.tokens
    );
}
