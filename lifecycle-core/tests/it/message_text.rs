//! The text of shortages and durations.
use lifecycle_core::{
    ClusterSpec, Machine, PoolSpec, PreviewOptions, Request, World, admit, clock_text,
    duration_text, preview,
};

const EXPECTED_EVIDENCE: [&str; 2] = [
    "requires: 4 CPUs, 8192 MiB memory, 100 GB disk, resource pool \"default\"\n",
    "excluded: 1 in another resource pool, 1 with too few CPUs\n",
];

fn two_matching_machines() -> (World, ClusterSpec) {
    let mut world = World::new(1_770_000_000_000);
    let machines = [("m1", 8), ("m2", 8), ("m3", 2), ("m4", 8)];
    world.observed.machines = machines
        .map(|(id, cpu)| Machine::ready(id, "z1", cpu, 16_384, 500))
        .into();
    world.observed.machines[3].resource_pool = "other".into();
    let pool = literal!(PoolSpec {
        min_cpu: 4,
        min_mem_mib: 8192,
        min_disk_gb: 100,
        ..PoolSpec::control_plane("cp", 3)
    });
    (world, ClusterSpec::new("edge").control_plane(pool))
}

#[test]
fn refusal_prints_short_message_and_evidence() {
    let (world, cluster) = two_matching_machines();
    let text = admit(&Request::create(cluster), &world)
        .map_or_else(|it| it.to_string(), |_| String::new());
    assert!(
        text.starts_with("E_CAPACITY: not enough machines for pool \"cp\": need 3, found 2\n"),
        "{text}"
    );
    assert!(
        EXPECTED_EVIDENCE.iter().all(|line| text.contains(line)),
        "{text}"
    );
}

#[test]
fn halted_preview_prints_short_message_and_evidence() {
    let (mut world, cluster) = two_matching_machines();
    world.desired.clusters.push(cluster);
    let text = preview(&world, None, &PreviewOptions::default()).to_string();
    assert!(
        text.contains("error: not enough machines for pool \"cp\": need 3, found 2 [E_CAPACITY]\n"),
        "{text}"
    );
    assert!(
        EXPECTED_EVIDENCE.iter().all(|line| text.contains(line)),
        "{text}"
    );
}

#[test]
fn duration_text_rounds_to_minutes_from_two_minutes() {
    let texts = [0, 45, 90, 149, 900, 3599, 6660].map(duration_text);
    assert_eq!(texts, ["0s", "45s", "1m30s", "2m", "15m", "1h", "1h51m"]);
}

#[test]
fn clock_text_rounds_up_to_seconds() {
    let texts = [0, 1, 899_000, 899_001, 6_660_000].map(clock_text);
    assert_eq!(texts, ["0s", "1s", "14m59s", "15m", "1h51m"]);
}
