//! `palette-maas service`.

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn service_command_can_be_resumed_after_a_failed_hardware_test() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &str| {
        let words: Vec<&str> = words.split(' ').collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let text = "schema_version: 1\nname: lab\npools:\n  - {name: one, size: 2, image: ubuntu/jammy, machines: {resource_pool: pool-a}}\n";
    std::fs::write(folder.path().join("pools.yaml"), text).unwrap();
    assert_eq!(palette_maas("apply pools.yaml --yes").await.0, 0);
    let (_, out, _) = palette_maas("status pools.yaml -o name").await;
    let servers: Vec<String> = out.lines().map(str::to_owned).collect();

    let (code, _, err) = palette_maas("service pools.yaml").await;
    assert!(code == 1 && err.contains("--reboot"), "{err}");
    let (code, _, err) = palette_maas("service pools.yaml --reboot --yes").await;
    assert!(code == 1 && err.contains("--allow-power-cut"), "{err}");
    let heading = format!("Machines of lab (MAAS {})\n", testbed.maas_url());
    assert!(err.starts_with(&heading), "{err}");
    let restart = "service pools.yaml --reboot --allow-power-cut --dry-run -o json";
    let (code, out, err) = palette_maas(restart).await;
    assert_eq!(code, 0, "{err}");
    let planned: serde_json::Value = serde_json::from_str(&out).unwrap();
    let left = planned["machines"].as_array().unwrap();
    assert!(!left.is_empty() && left.len() <= servers.len(), "{out}");

    let first = left[0].as_str().unwrap();
    let region = testbed.region();
    region.fail_test(first, "memtester", "bit 3 is stuck\n", Some(1));
    let test = "service pools.yaml --test memtester --allow-power-cut --yes";
    let (code, _, err) = palette_maas(test).await;
    assert!(code == 1 && err.contains("bit 3 is stuck"), "{err}");
    let (code, out, err) = palette_maas(test).await;
    assert!(code == 0 && out.contains("lab: serviced "), "{out}{err}");
}
