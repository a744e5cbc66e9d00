use std::collections::BTreeSet;

use lifecycle_core::{Machine, PoolSpec};
use proptest::prelude::*;

use super::*;

fn options(concurrency: u32, fail_fast: bool) -> ScheduleOptions {
    ScheduleOptions {
        concurrency: NonZero::new(concurrency).unwrap(),
        fail_fast,
    }
}

fn machines(prefix: &str, count: u32, cpu: u32) -> Vec<Machine> {
    let machine = |number| {
        let mut machine = Machine::default();
        machine.system_id = format!("{prefix}{number}");
        machine.hostname = format!("{prefix}{number}");
        machine.cpu = cpu;
        machine
    };
    (0..count).map(machine).collect()
}

fn free(machines: Vec<Machine>) -> Capacity {
    Capacity {
        free: machines,
        ..Capacity::default()
    }
}

fn need(min_cpu: u32, growth: u32, returning: Vec<Machine>) -> Need {
    let mut pool = PoolSpec::worker("workers", 0);
    pool.min_cpu = min_cpu;
    pool.resource_pool = String::new();
    Need {
        required: pool.clone(),
        sent: pool,
        growth,
        replacements: crate::status::count(returning.iter()),
        returning,
    }
}

fn document(name: &str, need: Need) -> Footprint {
    Footprint {
        name: name.to_owned(),
        surge: 1,
        allocations: need.growth + need.replacements,
        selectors: vec![need.sent.clone()],
        held: need
            .returning
            .iter()
            .map(|machine| machine.system_id.clone())
            .collect(),
        leaving: need.returning.clone(),
        needs: vec![need],
        duration_s: [100, 200],
        ..Footprint::default()
    }
}

fn growth(name: &str, min_cpu: u32, machines: u32) -> Footprint {
    document(name, need(min_cpu, machines, Vec::new()))
}

/// An upgrade to a version that no other document gets, so that it waits for no canary.
fn own_upgrade(name: &str) -> Footprint {
    Footprint {
        moves_to: [format!("{name}:2")].into(),
        ..upgrade(name)
    }
}

fn upgrade(name: &str) -> Footprint {
    Footprint {
        moves_to: ["infra:2".to_owned()].into(),
        ..document(name, need(4, 0, machines(name, 3, 4)))
    }
}

fn sick(name: &str) -> Footprint {
    Footprint {
        name: name.to_owned(),
        is_idle: true,
        ..Footprint::default()
    }
}

fn started(documents: Vec<Footprint>, capacity: &Capacity) -> Vec<usize> {
    Schedule::new(documents, options(9, false))
        .advance(Some(capacity))
        .started
}

#[test]
fn each_rolling_update_needs_its_own_spare() {
    let documents = || vec![own_upgrade("a"), own_upgrade("b"), own_upgrade("c")];
    assert_eq!(started(documents(), &free(machines("spare", 1, 4))), [0]);
    assert_eq!(started(documents(), &free(machines("spare", 2, 4))), [0, 1]);
}

#[test]
fn document_overtakes_a_limited_number_of_others() {
    let behind = |waiting: usize| {
        let upgrades = (0..=waiting).map(|number| own_upgrade(&format!("c{number}")));
        let documents = upgrades.chain([Footprint::default()]).collect();
        started(documents, &free(machines("spare", 1, 4)))
    };
    assert_eq!(behind(MAX_OVERTAKEN), [0, MAX_OVERTAKEN + 1]);
    assert_eq!(behind(MAX_OVERTAKEN + 1), [0]);
}

#[test]
fn machines_that_are_erased_do_not_return() {
    let erased = |name| {
        let mut document = own_upgrade(name);
        document.needs[0].returning.clear();
        document
    };
    let documents = || vec![erased("a"), erased("b")];
    assert_eq!(started(documents(), &free(machines("spare", 5, 4))), [0]);
    assert_eq!(started(documents(), &free(machines("spare", 6, 4))), [0, 1]);
}

#[test]
fn small_pool_may_take_the_only_large_machine() {
    let documents = || vec![growth("large", 16, 1), growth("small", 2, 1)];
    let small = machines("small", 9, 2);
    let with_large = |count| free([small.clone(), machines("large", count, 16)].concat());
    assert_eq!(started(documents(), &with_large(1)), [0]);
    assert_eq!(started(documents(), &with_large(2)), [0, 1]);
}

#[test]
fn machine_that_a_running_document_has_allocated_counts_once() {
    let mut schedule = Schedule::new(
        vec![growth("a", 2, 2), growth("b", 2, 1)],
        options(2, false),
    );
    assert_eq!(schedule.advance(None).started, [0]);

    let mut capacity = free(machines("spare", 1, 2));
    assert_eq!(schedule.advance(Some(&capacity)).started, [0; 0]);
    capacity.holdings.insert(0, machines("new", 2, 2));
    assert_eq!(schedule.advance(Some(&capacity)).started, [1]);
}

#[test]
fn document_waits_for_the_machine_that_another_frees() {
    let shrinking = Footprint {
        leaving: machines("old", 3, 4),
        releases: 1,
        ..Footprint::default()
    };
    assert_eq!(
        started(
            vec![shrinking.clone(), growth("b", 2, 1)],
            &Capacity::default()
        ),
        [0]
    );
    assert_eq!(
        started(
            vec![shrinking, growth("b", 2, 1)],
            &free(machines("spare", 1, 2))
        ),
        [0, 1]
    );
}

#[test]
fn addresses_must_cover_both_peaks() {
    let mut capacity = free(machines("spare", 9, 2));
    let subnet = |free_addresses| SubnetCapacity {
        cidr: "10.0.0.0/28".to_owned(),
        free_addresses,
        machines: (0..9).map(|number| format!("spare{number}")).collect(),
    };
    let documents = || vec![growth("a", 2, 2), growth("b", 2, 2)];

    capacity.subnets.insert("lab".to_owned(), subnet(3));
    assert_eq!(started(documents(), &capacity), [0]);
    capacity.subnets.insert("lab".to_owned(), subnet(4));
    assert_eq!(started(documents(), &capacity), [0, 1]);
}

#[test]
fn reserved_machine_excludes_only_the_documents_that_could_allocate_it() {
    let same_machine = Footprint {
        reserved: machines("db", 1, 4),
        ..Footprint::default()
    };
    let documents = vec![same_machine, growth("small", 2, 1), growth("large", 16, 1)];
    assert_eq!(started(documents, &free(machines("spare", 9, 16))), [0, 2]);
}

#[test]
fn failed_canary_stops_the_others() {
    let capacity = free(machines("spare", 9, 4));
    let mut schedule = Schedule::new(
        vec![upgrade("a"), upgrade("b"), growth("c", 2, 1)],
        options(9, true),
    );
    let round = schedule.advance(Some(&capacity));
    assert_eq!(round.started, [0, 2]);
    assert_eq!(round.waiting, [(1, Reason::Canary("a".to_owned()))]);

    schedule.record_end(0, false);
    assert_eq!(schedule.advance(Some(&capacity)), Round::default());
    assert_eq!(schedule.stopped_by(), Some(0));
}

#[test]
fn cluster_that_an_earlier_run_left_with_the_version_stays_the_canary() {
    let resumed = Footprint {
        unproven: ["infra:2".to_owned()].into(),
        ..sick("z")
    };
    let mut schedule = Schedule::new(vec![upgrade("a"), resumed.clone()], options(1, true));
    assert_eq!(schedule.advance(None).started, [1]);
    schedule.record_wait(1, resumed);
    assert_eq!(
        schedule.advance(None).waiting,
        [(0, Reason::Canary("z".to_owned()))]
    );
}

#[test]
fn waiting_document_without_changes_frees_its_place() {
    let mut schedule = Schedule::new(
        vec![sick("a"), growth("b", 2, 1)],
        ScheduleOptions::default(),
    );
    assert_eq!(schedule.advance(None).started, [0]);
    schedule.record_wait(0, sick("a"));
    assert_eq!(schedule.advance(None).started, [1]);
}

#[test]
fn estimate_has_the_canary_and_then_full_waves() {
    let documents: Vec<Footprint> = (0..20)
        .map(|number| upgrade(&format!("c{number}-")))
        .collect();
    let estimate = |spares| {
        RunEstimate::new(
            &documents,
            options(5, true),
            &free(machines("spare", spares, 4)),
        )
    };
    // The canary is watched for 300 s.
    assert_eq!(estimate(5).duration_s, [800, 1300]);
    assert_eq!(estimate(1).duration_s, [2300, 4300]);
}

prop_compose! {
    fn any_footprint()(
        kind in 0..5_u8,
        min_cpu in 1..4_u32,
        lock in proptest::option::of(0..2_u8),
        version in proptest::option::of(0..2_u8),
        dependencies in proptest::collection::btree_set(0..2_usize, 0..2),
    ) -> Footprint {
        let mut footprint = match kind {
            0 => sick(""),
            1 => Footprint { is_idle: true, is_rolling_out: true, ..upgrade("rolling") },
            2 => Footprint { reserved: machines("kept", 1, min_cpu), ..Footprint::default() },
            3 => upgrade("old"),
            _ => growth("", min_cpu, 2),
        };
        footprint.locks.extend(lock.map(|lock| Lock::Kubernetes(lock.to_string())));
        footprint.dependencies = dependencies;

        let versions: BTreeSet<String> = version.iter().map(u8::to_string).collect();
        footprint.moves_to.clear();
        *(if footprint.is_idle { &mut footprint.unproven } else { &mut footprint.moves_to }) = versions;
        footprint
    }
}

proptest! {
    #[test]
    fn every_document_runs_and_no_lock_is_shared(
        clusters in proptest::collection::vec(any_footprint(), 1..7),
        concurrency in 1..4_u32,
        fail_fast: bool,
        spares in 0..4_u32,
        mut choices: u64,
    ) {
        // Profiles and gateways come first.
        let documents = [vec![Footprint::default(); 2], clusters].concat();
        let capacity = free(machines("spare", spares, 4));
        let mut schedule = Schedule::new(documents.clone(), options(concurrency, fail_fast));

        for _ in &documents {
            for index in schedule.advance(Some(&capacity)).started {
                let unfinished: BTreeSet<usize> = schedule.pending().chain(schedule.running()).collect();
                prop_assert!(documents[index].dependencies.is_disjoint(&unfinished));
            }
            let running: Vec<usize> = schedule.running().collect();
            prop_assert!(!running.is_empty(), "{schedule:?}");
            prop_assert!(running.len() <= concurrency as usize);

            let sending = running.iter().map(|index| &documents[*index]).filter(|document| !document.is_idle);
            let locks: Vec<&Lock> = sending.flat_map(|document| &document.locks).collect();
            prop_assert_eq!(locks.iter().collect::<BTreeSet<_>>().len(), locks.len());

            choices = choices.rotate_left(7);
            schedule.record_end(running[choices as usize % running.len()], true);
        }
        prop_assert_eq!(schedule.pending().count(), 0);
    }
}
