//! `palette-maas repair`.

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn repair_restarts_a_machine_by_hostname() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &str| {
        let words: Vec<&str> = words.split(' ').collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    let text = "schema_version: 1\nname: lab\npools:\n  - {name: one, size: 2, image: ubuntu/jammy, machines: {resource_pool: pool-a}}\n";
    std::fs::write(folder.path().join("pools.yaml"), text).unwrap();
    assert_eq!(palette_maas("apply pools.yaml --yes").await.0, 0);
    let (code, out, err) = palette_maas("repair pools.yaml").await;
    assert!(
        code == 0 && err.contains("All machines in lab are healthy"),
        "{out}{err}"
    );

    let region = testbed.region();
    let ours = region.machines().into_iter();
    let mut ours = ours.filter(|machine| machine.agent_name == "palette-maas.lab");
    let name = ours
        .find(|machine| machine.power_state != "unknown")
        .unwrap()
        .hostname;
    let starts = || region.machine_named(&name).unwrap().starts;
    let before = starts();
    let (code, out, err) =
        palette_maas(&format!("repair {name} --allow-power-cut --dry-run")).await;
    assert!(
        code == 0 && out.contains("repair requested  restart at "),
        "{out}{err}"
    );
    let (code, _, err) = palette_maas(&format!("repair {name} --allow-power-cut")).await;
    assert!(
        code != 0 && err.contains("--yes") && starts() == before,
        "{err}"
    );
    let (code, _, err) = palette_maas(&format!("repair {name} --yes")).await;
    assert!(
        code != 0 && err.contains("--allow-power-cut") && starts() == before,
        "{err}"
    );
    let (code, out, err) = palette_maas(&format!("repair {name} --allow-power-cut --yes")).await;
    assert!(
        code == 0 && out.contains(&name) && starts() == before + 1,
        "{out}{err}"
    );
    let (code, _, err) = palette_maas("repair pools.yaml --machine node99 --yes").await;
    assert!(
        code == 1 && err.contains("machine node99 is not in \"lab\""),
        "{err}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_repair_and_service_print_each_plan_warning_once() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let text =
        "schema_version: 1\nname: lab\npools:\n  - {name: one, size: 1, image: ubuntu/jammy}\n";
    std::fs::write(folder.path().join("pools.yaml"), text).unwrap();
    let command = |verb: &str| {
        let mut command = cli_for(&testbed, folder.path(), &Vec::from_iter(verb.split(' ')));
        command.args(["pools.yaml", "--yes"]);
        command
    };
    assert_eq!(run(command("apply")).await.0, 0);
    let mut other_user = command("apply");
    other_user.env("MAAS_API_KEY", testbed.maas_user_api_key());
    assert_eq!(run(other_user).await.0, 0);

    for verb in ["apply", "repair", "service --reboot --allow-power-cut"] {
        let (code, out, err) = run(command(verb)).await;
        let warnings = format!("{out}{err}").matches("W_OTHER_USER").count();
        assert_eq!((code, warnings), (0, 1), "{verb}: {out}{err}");
    }
}
