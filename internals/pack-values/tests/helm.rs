//! Compares patched values with the real Helm, which gets the values and the patch as two files.

#![allow(clippy::unwrap_used)]

use std::path::Path;
use std::process::Command;

use pack_values::{HelmScope, Values};
use serde_json::json;

const VALUES: &str = "replicas: 2 # per zone\naffinity:\n  spread: preferred\nprobe: {http: {path: /ready}}\n\
                      args:\n- --verbose\ntcp:\n  5432: db/old\n  6379: cache\nmode: 0644\n";

fn render(files: &[&str]) -> String {
    let mut helm = Command::new("helm");
    helm.args(["template", "tests/chart"]);
    for (index, text) in files.iter().enumerate() {
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("helm-values-{index}.yaml"));
        std::fs::write(&file, text).unwrap();
        helm.arg("--values").arg(file);
    }

    let output = helm.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
#[ignore = "needs Helm on PATH; run `make helm`"]
fn helm_renders_patched_values_like_the_patch_itself() {
    let header = "pack: {namespace: web}\ncharts:\n  web:";
    let pack = header.to_owned() + &format!("\n{VALUES}").replace('\n', "\n    ");
    let unpatched = render(&[VALUES]);

    for patch in [
        json!({"affinity": null}),
        json!({"affinity": {"spread": null}, "mode": null}),
        json!({"onlyInChart": {"enabled": null}}),
        json!({"probe": {"http": null, "exec": {"command": ["true"]}}}),
        json!({"tcp": {"5432": "db/new", "6379": null, "80": "web"}}),
        json!({"args": ["yes", "1.10", "0644", "1e3", "", "null", "a: b # c", "two\nlines\n", "{{ .x }}\\"]}),
        json!({"replicas": 0, "args": [], "affinity": {}, "ratio": 0.5}),
    ] {
        let expected = render(&[VALUES, &patch.to_string()]);
        assert_ne!(expected, unpatched);

        let chart = Values::parse(VALUES)
            .unwrap()
            .patched(patch.as_object().unwrap(), HelmScope::WholePack);
        assert_eq!(render(&[&chart.unwrap()]), expected, "{patch}");

        // Palette passes the values below `charts.NAME` to Helm.
        let nested = json!({"charts": {"web": patch}});
        let pack = Values::parse(&pack)
            .unwrap()
            .patched(nested.as_object().unwrap(), HelmScope::Charts);
        assert_eq!(
            render(&[pack.unwrap().strip_prefix(header).unwrap()]),
            expected,
            "{patch}"
        );
    }
}
