//! The JSON interface: canonical output, and refusals with the path of the error.
#![allow(clippy::unwrap_used)]

use lifecycle_core::{
    Code, Desired, PreviewOptions, Refusal, Request, World, decide_from_text, read_json,
    unknown_field,
};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

fn pool_json() -> Value {
    json!({"id": "cp", "role": "control_plane", "size": 1, "revision": "r1", "resource_pool": "default"})
}

fn cluster_json() -> Value {
    let workers = json!({"id": "w", "role": "worker", "size": 4, "revision": "r1", "resource_pool": "default",
        "strategy": {"custom": {"max_surge": 1, "max_unavailable": "25%"}}, "taints": [{"key": "a", "effect": "NoSchedule"}]});
    json!({"id": "c1", "requested_ms": 0, "control_plane": pool_json(), "workers": [workers], "network": {"pod_cidr": "10.244.0.0/16"}})
}

fn world_json() -> Value {
    let machine = json!({"system_id": "m1", "hostname": "m1", "status": "ready", "zone": "z1", "resource_pool": "default", "arch": "amd64",
        "cpu": 8, "mem_mib": 1024, "disk_gb": [10], "weather": "fine"});
    json!({"now_ms": 1_770_000_000_000_i64, "desired": {"clusters": [cluster_json()]},
        "observed": {"as_of_ms": 1_770_000_000_000_i64, "machines": [machine]}})
}

/// Sets `value` at `place`, and returns the code, field and path of the refusal.
fn refusal_for_value<T: DeserializeOwned>(mut whole: Value, place: &str, value: Value) -> Refusal {
    let (within, name) = place.rsplit_once('/').unwrap();
    whole.pointer_mut(within).unwrap()[name] = value;
    let refusal = read_json::<T>(&whole.to_string()).err().unwrap();
    assert!(
        !refusal.message.is_empty() && !refusal.hint.is_empty(),
        "{refusal}"
    );
    let is_unknown = matches!(refusal.code, Code::UnknownField | Code::Unsupported);
    let told = unknown_field::<T>(&whole);
    assert_eq!(told, is_unknown.then(|| refusal.clone()), "{place}");
    refusal
}

#[test]
fn read_json_matches_serde() {
    let whole = world_json();
    let read: World = read_json(&whole.to_string()).unwrap();
    assert_eq!(read, serde_json::from_value(whole.clone()).unwrap());
    assert_eq!(unknown_field::<World>(&whole), None);
}

#[test]
fn unknown_field_error_has_path_and_suggestion() {
    for (place, hint) in [
        ("/desierd", "did you mean `desired`?"),
        ("/desired/cluster", "did you mean `clusters`?"),
        ("/desired/clusters/0/worker", "did you mean `workers`?"),
        (
            "/desired/clusters/0/control_plane/sise",
            "did you mean `size`?",
        ),
        (
            "/desired/clusters/0/workers/0/min_cpus",
            "did you mean `min_cpu`?",
        ),
        (
            "/desired/clusters/0/workers/0/taints/0/effects",
            "did you mean `effect`?",
        ),
        (
            "/desired/clusters/0/workers/0/strategy/custom/bogus",
            "use one of these fields: max_surge, max_unavailable",
        ),
        (
            "/desired/clusters/0/network/service_cidrs",
            "did you mean `service_cidr`?",
        ),
    ] {
        let refusal = refusal_for_value::<World>(world_json(), place, json!(1));
        assert_eq!(refusal.code, Code::UnknownField, "{refusal}");
        assert_eq!(
            (refusal.args["path"].as_str(), &*refusal.hint),
            (Some(place), hint)
        );
        assert_eq!(
            refusal.args["field"].as_str(),
            place.rsplit('/').next(),
            "{refusal}"
        );
    }
    let mut limits = world_json();
    limits["policy"] = json!({"limits": {}});
    let refusal = refusal_for_value::<World>(limits, "/policy/limits/pods", json!(1));
    assert_eq!(refusal.args["path"], "/policy/limits/pods");
}

#[test]
fn request_errors_have_a_path() {
    let create = || json!({"kind": "create", "cluster": cluster_json()});
    let gateway =
        json!({"kind": "create_pcg", "pcg": {"id": "g", "requested_ms": 0, "pool": pool_json()}});
    let resize = json!({"kind": "resize_pcg", "id": "g", "size": 3});
    for (request, place) in [
        (create(), "/cluster/workers/0/bogus"),
        (create(), "/queue_if_shrt"),
        (gateway, "/pcg/pool/bogus"),
        (resize, "/sizes"),
    ] {
        let refusal = refusal_for_value::<Request>(request, place, json!(true));
        assert_eq!(
            (refusal.code, refusal.args["path"].as_str()),
            (Code::UnknownField, Some(place))
        );
    }
    let later = refusal_for_value::<Request>(create(), "/cluster/workers/0/partition", json!(2));
    assert_eq!(later.code, Code::Unsupported);
}

#[test]
fn reserved_fields_are_unsupported() {
    for (place, field) in [
        ("/desired/clusters/0/workers/0/partition", "partition"),
        ("/desired/clusters/0/workers/0/delete_hint", "delete_hint"),
        (
            "/desired/clusters/0/workers/0/maintenance_windows",
            "maintenance_windows",
        ),
        ("/desired/clusters/0/workers/0/static_ips", "static_ips"),
    ] {
        let refusal = refusal_for_value::<World>(world_json(), place, json!([]));
        assert_eq!(
            (refusal.code, refusal.args["field"].as_str()),
            (Code::Unsupported, Some(field)),
            "{refusal}"
        );
    }
    let refusal =
        refusal_for_value::<PreviewOptions>(json!({}), "/worst_single_failure", json!(true));
    assert_eq!(refusal.code, Code::Unsupported);
}

#[test]
fn invalid_value_error_has_code_and_path() {
    for (place, value, code) in [
        (
            "/desired/clusters/0/workers/0/size",
            json!("four"),
            Code::Type,
        ),
        (
            "/desired/clusters/0/workers/0/max_unhealthy",
            json!("some"),
            Code::Invalid,
        ),
        (
            "/desired/clusters/0/workers/0/strategy",
            json!("big_bang"),
            Code::Invalid,
        ),
        (
            "/desired/clusters/0/network/pod_cidr",
            json!("10.0.0.0/33"),
            Code::Invalid,
        ),
        ("/desired/clusters/0", json!({"id": "c1"}), Code::Required),
        ("/observed/machines/0", json!({}), Code::Required),
    ] {
        let mut whole = world_json();
        let (within, name) = place.rsplit_once('/').unwrap();
        match whole.pointer_mut(within).unwrap() {
            Value::Array(list) => list[0] = value,
            group => group[name] = value,
        }
        let refusal = read_json::<World>(&whole.to_string()).unwrap_err();
        assert_eq!(
            (refusal.code, refusal.args["path"].as_str()),
            (code, Some(place)),
            "{refusal}"
        );
    }
    for text in ["", "{", "{} {}", "nonsense"] {
        assert_eq!(read_json::<Desired>(text).unwrap_err().code, Code::Syntax);
    }
    let twice = r#"{"clusters": [], "clusters": []}"#;
    let refusal = read_json::<Desired>(twice).unwrap_err();
    assert_eq!(refusal.code, Code::DuplicateField);
}

#[test]
fn decision_from_text_is_canonical_json_or_a_refusal() {
    let world = world_json().to_string();
    let decision = lifecycle_core::decide(&read_json(&world).unwrap());
    assert_eq!(
        decide_from_text(&world).unwrap(),
        lifecycle_core::canonical_json(&decision).unwrap()
    );

    let refusal = decide_from_text(r#"{"now_ms": 1, "desired": {"partition": 3}}"#).unwrap_err();
    assert_eq!(refusal.code, Code::Unsupported);
}
