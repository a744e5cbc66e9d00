//! Tests which document changes replace nodes.
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::{ClusterDocument, rebuilds};
use serde_json::json;

fn cluster_document(values: &str, version: &str, skip_update: bool) -> ClusterDocument {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192});
    serde_json::from_value(json!({
        "schema_version": 1, "name": "edge", "domain": "lab.test",
        "cluster_profile": {"name": "infra", "version": version, "packs": [{"name": "kubernetes", "values": values}]},
        "control_plane": {"size": 1, "machines": machines},
        "workers": [{"name": "w", "size": 1, "machines": machines, "skip_update": skip_update}],
    }))
    .unwrap()
}

fn replacement_per_pool(before: &ClusterDocument, after: &ClusterDocument) -> Vec<bool> {
    let rebuilds = rebuilds(before, after).into_iter();
    rebuilds.map(|pool| pool.replaced).collect()
}

#[test]
fn skipped_or_unaffected_pool_keeps_its_nodes() {
    let api = |profiling: &str| {
        format!(
            "pack: {{a: 1}}\nkubeadmconfig:\n  apiServer:\n    extraArgs: {{profiling: '{profiling}'}}\n"
        )
    };
    let before = cluster_document(&api("false"), "1.0.0", false);
    for (after, expected) in [
        (
            cluster_document(&api("true"), "1.0.0", false),
            [true, false],
        ),
        (
            cluster_document("pack: {a: 1}", "1.0.0", false),
            [true, false],
        ),
        (
            cluster_document("pack: {a: 2}", "1.0.0", false),
            [true, true],
        ),
        (
            cluster_document(&api("false"), "1.1.0", false),
            [true, true],
        ),
        (
            cluster_document(&api("false"), "1.1.0", true),
            [true, false],
        ),
        (
            cluster_document(&api("false"), "1.0.0", true),
            [false, false],
        ),
    ] {
        assert_eq!(replacement_per_pool(&before, &after), expected, "{after:?}");
    }
    let skipped = cluster_document(&api("false"), "1.1.0", true);
    let catches_up = cluster_document(&api("false"), "1.1.0", false);
    assert_eq!(replacement_per_pool(&skipped, &catches_up), [false, true]);
    let mut larger = skipped.clone();
    larger.workers[0].machines.min_cpu = 8;
    assert_eq!(replacement_per_pool(&skipped, &larger), [false, true]);
    larger.managed_by = ManagedBy::Engine;
    let mut engine = skipped;
    engine.managed_by = ManagedBy::Engine;
    assert_eq!(replacement_per_pool(&engine, &larger), [false, false]);
}
