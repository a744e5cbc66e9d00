//! Errors and warnings for fields that Cluster API does not support.

use cluster_api::{Options, manifests};
use serde_json::{Value, json};

use crate::common::document_with;

/// Returns the code and path of each warning (`Ok`) or error (`Err`) for the changed document.
fn finding_codes(changes: &[(&str, Value)]) -> Result<Vec<String>, Vec<String>> {
    let named = |findings: &[lifecycle_core::Finding]| -> Vec<String> {
        for finding in findings {
            assert!(
                !finding.hint.is_empty(),
                "{finding} does not say what to do"
            );
        }
        findings
            .iter()
            .map(|finding| format!("{} {}", finding.code, finding.path))
            .collect()
    };
    match manifests(&document_with(changes), &Options::new()) {
        Ok(manifests) => Ok(named(&manifests.warnings)),
        Err(refused) => Err(named(&refused.findings)),
    }
}

#[test]
fn invalid_or_unsupported_fields_are_rejected() {
    let refused = [
        ("/image", Value::Null, "E_REQUIRED /image"),
        (
            "/image",
            json!("custom/u-2204-0-k-1328-0"),
            "E_INVALID /image",
        ),
        (
            "/kubernetes_version",
            Value::Null,
            "E_REQUIRED /kubernetes_version",
        ),
        (
            "/workers/0/machines/arch",
            json!("arm64"),
            "E_UNSUPPORTED /workers/0/machines/arch",
        ),
        (
            "/workers/0/on_no_spare",
            json!("fallback_contract"),
            "E_UNSUPPORTED /workers/0/on_no_spare",
        ),
        (
            "/control_plane/on_no_spare",
            json!("refuse"),
            "E_UNSUPPORTED /control_plane/on_no_spare",
        ),
        (
            "/control_plane/size",
            json!(2),
            "E_CP_SIZE_EVEN /control_plane/size",
        ),
        (
            "/workers/0/labels",
            json!({"kubernetes.io/role": "a"}),
            "E_UNSUPPORTED /workers/0/labels/kubernetes.io~1role",
        ),
        ("/name", json!("-edge"), "E_INVALID /name"),
        ("/addons/0", json!("calico.yaml"), "E_INVALID /addons/0"),
    ];
    for (path, value, expected) in refused {
        assert_eq!(
            finding_codes(&[(path, value.clone())]),
            Err(vec![expected.to_owned()]),
            "{path} {value}"
        );
    }
}

#[test]
fn multiple_errors_are_reported_together() {
    let both = [
        ("/image", Value::Null),
        ("/workers/0/machines/arch", json!("arm64")),
    ];
    let expected = [
        "E_REQUIRED /image",
        "E_UNSUPPORTED /workers/0/machines/arch",
    ];
    assert_eq!(
        finding_codes(&both),
        Err(expected.map(str::to_owned).to_vec())
    );
}

#[test]
fn ignored_fields_produce_warnings() {
    let warned = [
        ("/cluster_profile", json!({"name": "infra"})),
        (
            "/cloud_account",
            json!({"name": "lab", "gateway": "gateway"}),
        ),
        ("/update_order", json!(["w"])),
        ("/max_lost", json!("20%")),
        ("/network/vip", json!("10.10.0.250")),
        ("/network/pod_cidr", Value::Null),
        ("/image", json!("ubuntu/jammy")),
        ("/workers/0/erase", json!("secure")),
        ("/workers/0/machines/tags", json!(["gpu", "nvme"])),
        ("/workers/0/remove_first", json!(["node09"])),
        ("/workers/0/machines/min_disk_gb", json!(100)),
        ("/workers/0/machines/spread_by", json!("rack-")),
        ("/features", json!({"machine_management": {}})),
        ("/addons", json!([])),
        ("/control_plane/health_check_override", json!("a: 1\n")),
        ("/workers/0/health_check_override", json!("a: 1\n")),
        ("/workers/0/kubeadm_override", json!("a: 1\n")),
    ];
    for (path, value) in warned {
        let found = finding_codes(&[(path, value.clone())]).unwrap();
        assert_eq!(found.len(), 1, "{path} {value}: {found:?}");
        assert!(
            found[0].starts_with(&format!("W_LEFT_OUT {path}")),
            "{found:?}"
        );
    }
    assert_eq!(finding_codes(&[]), Ok(Vec::new()));
}

/// The workarounds that the hints name remove the findings.
#[test]
fn tag_and_contract_first_workarounds_clear_findings() {
    let marked = [
        ("/workers/0/machines/tags", json!(["large"])),
        ("/workers/0/machines/min_disk_gb", json!(100)),
        ("/workers/0/machines/arch", json!("arm64")),
    ];
    assert_eq!(finding_codes(&marked), Ok(Vec::new()));
    let contracting = [
        ("/workers/0/on_no_spare", json!("fallback_contract")),
        ("/workers/0/rolling_update", json!("contract_first")),
    ];
    assert_eq!(finding_codes(&contracting), Ok(Vec::new()));
}

/// The changes that cause a finding, a part of its hint, and the changes that follow the hint.
#[rustfmt::skip]
const HINT_CASES: &[[&str; 3]] = &[
    [r#"{"/domain": ""}"#, "`domain: maas`", r#"{"/domain": "maas"}"#],
    [r#"{"/image": null}"#, "`image: custom/u-2204-0-k-1335-0`", r#"{"/image": "custom/u-2204-0-k-1335-0"}"#],
    [r#"{"/image": "ubuntu/jammy"}"#, "`image: custom/u-2204-0-k-1335-0`", r#"{"/image": "custom/u-2204-0-k-1335-0"}"#],
    [r#"{"/image": "custom/u-2204-0-k-1328-0"}"#, r#"`kubernetes_version: "1.32.8"`"#, r#"{"/kubernetes_version": "1.32.8"}"#],
    [r#"{"/kubernetes_version": null}"#, r#"`kubernetes_version: "1.33.5"`"#, r#"{"/kubernetes_version": "1.33.5"}"#],
    [r#"{"/network/pod_cidr": null}"#, "`pod_cidr: 10.244.0.0/16`", r#"{"/network/pod_cidr": "10.244.0.0/16"}"#],
    [r#"{"/addons": []}"#, "manifest to `addons`", r#"{"/addons": ["kind: Namespace\napiVersion: v1\nmetadata: {name: cni}\n"]}"#],
    [r#"{"/workers/0/on_no_spare": "refuse"}"#, "`on_no_spare: wait`", r#"{"/workers/0/on_no_spare": "wait"}"#],
    [r#"{"/workers/0/on_no_spare": "refuse"}"#, "`rolling_update: contract_first`", r#"{"/workers/0/rolling_update": "contract_first"}"#],
    [r#"{"/control_plane/on_no_spare": "refuse"}"#, "`on_no_spare: wait`", r#"{"/control_plane/on_no_spare": "wait"}"#],
    [r#"{"/workers/0/min_size": 2, "/workers/0/max_size": 3}"#, "same value as `min_size`", r#"{"/workers/0/size": 2}"#],
    [r#"{"/workers/0/machines/tags": ["gpu", "nvme"]}"#, "list only that tag", r#"{"/workers/0/machines/tags": ["gpu-nvme"]}"#],
    [r#"{"/workers/0/machines/arch": "arm64"}"#, "`machines.tags`", r#"{"/workers/0/machines/tags": ["arm"]}"#],
    [r#"{"/workers/0/machines/min_disk_gb": 100}"#, "`machines.tags`", r#"{"/workers/0/machines/tags": ["large"]}"#],
    [r#"{"/workers/0/labels": {"kubernetes.io/role": "a"}}"#, "`node.cluster.x-k8s.io/`", r#"{"/workers/0/labels": {"node.cluster.x-k8s.io/role": "a", "node-restriction.kubernetes.io/role": "a", "node-role.kubernetes.io/a": ""}}"#],
];

#[test]
fn hints_remove_their_findings() {
    let findings = |changes: &[&str]| {
        let objects: Vec<Value> = changes.iter().map(|text| text.parse().unwrap()).collect();
        let changes = objects
            .iter()
            .flat_map(|object| object.as_object().unwrap());
        let changes: Vec<_> = changes
            .map(|(pointer, value)| (pointer.as_str(), value.clone()))
            .collect();
        manifests(&document_with(&changes), &Options::new())
            .map_or_else(|refused| refused.findings, |manifests| manifests.warnings)
    };
    for [mistake, hint, fix] in HINT_CASES {
        let before = findings(&[mistake]);
        assert!(
            before.iter().any(|finding| finding.hint.contains(hint)),
            "{mistake}: {before:?}"
        );
        assert_eq!(findings(&[mistake, fix]), [], "{mistake}");
    }
}

#[test]
fn small_pool_may_replace_one_node_or_gets_a_warning() {
    for (size, given, expected, warns) in [
        (1, "40%", json!(1), false),
        (2, "40%", json!(1), false),
        (3, "40%", json!("40%"), false),
        (3, "30%", json!("30%"), true),
    ] {
        let document = document_with(&[
            ("/workers/0/size", json!(size)),
            ("/workers/0/max_unhealthy", json!(given)),
        ]);
        let generated = manifests(&document, &Options::new()).unwrap();
        let check = crate::common::objects_of_kind(&generated, "MachineHealthCheck")[1];
        assert_eq!(
            check["spec"]["remediation"]["triggerIf"]["unhealthyLessThanOrEqualTo"],
            expected
        );
        assert_eq!(
            generated
                .warnings
                .iter()
                .any(|it| it.path.ends_with("max_unhealthy")),
            warns
        );
    }
}

#[test]
fn reserved_label_is_accepted_only_if_the_kubelet_allows_it() {
    for (prefix, is_allowed) in [
        ("failure-domain", false),
        ("failure-domain.beta", true),
        ("topology", true),
        ("a.node", true),
        ("anode", false),
    ] {
        for name in ["region", "zone"] {
            let labels = json!({format!("{prefix}.kubernetes.io/{name}"): "west"});
            assert_eq!(
                finding_codes(&[("/workers/0/labels", labels)]).is_ok(),
                is_allowed,
                "{prefix} {name}"
            );
        }
    }
}
