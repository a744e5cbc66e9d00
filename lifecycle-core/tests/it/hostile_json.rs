//! Short version of proof 6: malformed input causes no panic or long run time, and every refusal has a hint.
//! `tools/fuzz` runs the same checks without a time limit.
#![allow(clippy::unwrap_used)]

#[path = "../../benches/worlds/mod.rs"]
mod worlds;

use std::collections::HashSet;
use std::time::{Duration, Instant};

use lifecycle_core::{PcgSpec, PoolSpec, World, canonical_json};
use proptest::prelude::{ProptestConfig, Strategy, any, proptest};
use proptest::sample::Index;
use serde_json::{Value, json};

use crate::common::is_exhaustive_run;
use crate::json_entry;

/// Returns a time limit that is generous for a few kilobytes on a slow machine, but catches a loop up to `u32::MAX`.
fn time_limit(bytes: usize) -> Duration {
    Duration::from_secs(5) + Duration::from_millis(1) * u32::try_from(bytes / 100).unwrap()
}

fn assert_finishes_in_time(world: &[u8], request: &[u8]) {
    let start = Instant::now();
    json_entry::call_all_entry_points(world, request);
    let took = start.elapsed();
    assert!(
        took < time_limit(world.len()),
        "{took:?} for {}",
        String::from_utf8_lossy(world)
    );
}

/// Returns a world with two updating clusters, a deleting cluster, a queued cluster, a gateway and a subnet.
pub(crate) fn valid_world() -> World {
    let mut w = worlds::updating_fleet(3);
    w.desired.clusters[2].delete_requested_ms = Some(w.now_ms);
    w.desired
        .clusters
        .extend(worlds::queued_fleet(1).desired.clusters);
    w.desired.clusters[3].id = "waits".into();
    w.desired.clusters[3].pcg_id = Some("gateway".into());
    w.desired.clusters[3].network.subnet = Some("s1".into());
    w.desired
        .pcgs
        .push(PcgSpec::new("gateway", PoolSpec::control_plane("pcg", 1)));
    w.observed.subnets =
        serde_json::from_value(json!([{"id": "s1", "cidr": "10.0.0.0/24", "free_ips": 9}]))
            .unwrap();
    w
}

pub(crate) fn sample_requests() -> Vec<Value> {
    let w = valid_world();
    let cluster = serde_json::to_value(&w.desired.clusters[0]).unwrap();
    let request = |kind: &str, mut fields: Value| {
        fields["kind"] = kind.into();
        fields
    };
    vec![
        request("create", json!({"cluster": cluster})),
        request("update", json!({"cluster": cluster})),
        request("delete", json!({"id": "c00000", "actor_role": "other"})),
        request("abort", json!({"id": "waits", "actor_role": "other"})),
        request(
            "force_delete",
            json!({"id": "c00002", "actor_role": "tenant_admin", "reason": ""}),
        ),
        request("resize_pcg", json!({"id": "gateway", "size": 3})),
        request("upgrade_pcg", json!({"id": "gateway", "revision": "r2"})),
        request("delete_pcg", json!({"id": "gateway"})),
    ]
}

fn extreme_values() -> impl Strategy<Value = Value> {
    let two_53 = 9_007_199_254_740_993_u64;
    proptest::sample::select(vec![
        json!(null),
        json!(true),
        json!(0),
        json!(-1),
        json!(1),
        json!(u32::MAX),
        json!(u64::from(u32::MAX) + 1),
        json!(i64::MAX),
        json!(i64::MIN),
        json!(u64::MAX),
        json!(two_53),
        json!(1.5),
        json!(1e308),
        json!(""),
        json!("wat"),
        json!("c00000"),
        json!("w-1"),
        json!("100%"),
        json!("10.0.0.0/8"),
        json!("\u{0}Ä/~\n"),
        json!([]),
        json!({}),
        json!([[[[[[]]]]]]),
    ])
}

/// A document mutation: its position, its kind and the new value.
pub(crate) type Mutation = (Index, u8, Value);

pub(crate) fn corrupt(document: &mut Value, (at, what, value): &Mutation) {
    let mut places = Vec::new();
    collect_json_pointers(document, &mut String::new(), &mut places);
    let place = &places[at.index(places.len())];
    let (parent, key) = place.rsplit_once('/').unwrap();
    let key = key.replace("~1", "/").replace("~0", "~");
    match document.pointer_mut(parent) {
        Some(Value::Object(map)) => match what % 4 {
            0 => drop(map.remove(&key)),
            1 => drop(map.insert("unknown".into(), value.clone())),
            _ => drop(map.insert(key, value.clone())),
        },
        Some(Value::Array(list)) => {
            let i: usize = key.parse().unwrap();
            match what % 4 {
                0 => drop(list.remove(i)),
                1 => list.push(list[i].clone()),
                2 => list[i] = value.clone(),
                _ => list.reverse(),
            }
        }
        _ => {}
    }
}

/// Collects the JSON pointers of all nested values.
fn collect_json_pointers(v: &Value, path: &mut String, places: &mut Vec<String>) {
    let mut step = |key: &str, v: &Value| {
        let before = path.len();
        path.push('/');
        path.push_str(&key.replace('~', "~0").replace('/', "~1"));
        places.push(path.clone());
        collect_json_pointers(v, path, places);
        path.truncate(before);
    };
    match v {
        Value::Object(map) => map.iter().for_each(|(k, v)| step(k, v)),
        Value::Array(list) => list
            .iter()
            .enumerate()
            .for_each(|(i, v)| step(&i.to_string(), v)),
        _ => {}
    }
}

pub(crate) fn arbitrary_mutations() -> impl Strategy<Value = Vec<Mutation>> {
    proptest::collection::vec((any::<Index>(), any::<u8>(), extreme_values()), 1..6)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: if is_exhaustive_run() { 1000 } else { 25 }, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn arbitrary_bytes_do_not_panic(world in proptest::collection::vec(any::<u8>(), 0..200), request in proptest::collection::vec(any::<u8>(), 0..50)) {
        assert_finishes_in_time(&world, &request);
    }

    #[test]
    fn corrupted_worlds_and_requests_do_not_panic(of_world in arbitrary_mutations(), of_request in arbitrary_mutations(), which in any::<Index>()) {
        let requests = sample_requests();
        let mut world = serde_json::to_value(valid_world()).unwrap();
        let mut request = requests[which.index(requests.len())].clone();
        assert_finishes_in_time(world.to_string().as_bytes(), request.to_string().as_bytes());
        for change in &of_world {
            corrupt(&mut world, change);
        }
        assert_finishes_in_time(world.to_string().as_bytes(), request.to_string().as_bytes());
        for change in of_request.iter().take(2) {
            corrupt(&mut request, change);
        }
        assert_finishes_in_time(world.to_string().as_bytes(), request.to_string().as_bytes());
    }
}

/// Sets every pool's size to four billion, and runs both planners.
#[test]
fn maximum_sizes_finish_quickly() {
    for size in [u32::MAX, u32::MAX - 1] {
        let mut w = valid_world();
        for p in w.desired.clusters.iter_mut().flat_map(|c| &mut c.workers) {
            (p.size, p.max_parallel) = (size, u32::MAX);
        }
        w.policy.max_concurrent_deploys = u32::MAX;
        let text = canonical_json(&w).unwrap();
        assert_finishes_in_time(text.as_bytes(), b"");
    }
}

/// Random mutation rarely hits the one field that can overflow, so this test tries every number.
#[test]
fn extreme_numbers_do_not_panic() {
    let valid = serde_json::to_value(valid_world()).unwrap();
    let mut places = Vec::new();
    collect_json_pointers(&valid, &mut String::new(), &mut places);
    places.retain(|place| valid.pointer(place).is_some_and(Value::is_number));
    assert!(places.len() > 100, "{}", places.len());
    if !is_exhaustive_run() {
        // Test each field once. Paths that differ only in indexes refer to the same field.
        let mut seen = HashSet::new();
        places.retain(|place| seen.insert(place.replace(|c: char| c.is_ascii_digit(), "")));
    }
    let requests = sample_requests();
    for (i, place) in places.iter().enumerate() {
        let request = requests[i % requests.len()].to_string();
        for end in [json!(0), json!(u32::MAX), json!(i64::MAX), json!(i64::MIN)] {
            let mut world = valid.clone();
            *world.pointer_mut(place).unwrap() = end;
            assert_finishes_in_time(world.to_string().as_bytes(), request.as_bytes());
        }
    }
}

#[test]
fn deep_nesting_and_out_of_range_numbers_are_rejected() {
    for text in ["[".repeat(100_000), "{\"desired\":".repeat(100_000)] {
        assert!(serde_json::from_str::<World>(&text).is_err());
        assert_finishes_in_time(text.as_bytes(), text.as_bytes());
    }
    let mut world = serde_json::to_value(valid_world()).unwrap();
    for n in [
        json!(-1),
        json!(u64::from(u32::MAX) + 1),
        json!(1.5),
        json!("7"),
    ] {
        world["desired"]["clusters"][0]["workers"][0]["size"] = n.clone();
        assert!(
            serde_json::from_value::<World>(world.clone()).is_err(),
            "{n}"
        );
    }
}
