//! User data that MAAS or cloud-init would reject is refused before any machine is released.

use lifecycle_driver::pools::{PoolsDocument, RepairOptions};
use maas_client::{AllocateOptions, DeployOptions, user_data_error};

use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};

fn with_user_data(text: &str, strategy: &str) -> PoolsDocument {
    let mut file = lab_document(1, "jammy", &format!("rolling_update: {strategy}"));
    file.document.pools[0].user_data = Some(text.to_owned());
    file
}

#[tokio::test]
async fn invalid_user_data_is_rejected_before_any_machine_is_released() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(1, "jammy", ""))
        .await
        .unwrap();
    let too_large = format!("#!/bin/sh\n{}\n", "#".repeat(8_000_000));
    for (text, expected) in [
        (&*too_large, "10 MiB"),
        ("---\n#cloud-config\na: 1\n", "misplaced"),
        ("# Web servers\n#cloud-config\na: 1\n", "misplaced"),
        ("--- #cloud-config\na: 1\n", "misplaced"),
        ("---\n#cloud-config # web\na: 1\n", "misplaced"),
        ("---\n#cloud-config\na: 'MIME-Version: 1'\n", "misplaced"),
        ("## template: jinja\n# Web\n#cloud-config\n", "misplaced"),
        ("# cloud-config\na: 1\n", "misplaced"),
        ("## template: jinja\n---\n#cloud-config\n", "misplaced"),
    ] {
        let file = with_user_data(text, "contract_first");
        let error = fixture.admin.apply(&file).await.unwrap_err();
        assert!(error.message().contains(expected), "{error}");
    }
    assert_eq!(fixture.count_requests("release"), 0);
}

#[tokio::test]
async fn ignition_talos_and_shell_user_data_are_accepted() {
    let fixture = PoolsFixture::start().await;
    for text in [
        "{\"ignition\":\n{\"version\": \"3.4.0\"}}\n",
        "version: v1alpha1\nfile: |\n  #cloud-config\n",
        "version: v1alpha1\nmachine: {type: worker}\n",
        "#!/bin/sh\ncat > seed <<END\n#cloud-config\nEND\n",
    ] {
        let file = with_user_data(text, "contract_first");
        let preview = fixture.admin.preview(&file).await.unwrap();
        assert!(preview.feasible, "{preview}");
    }
}

/// U+FFFE is `77++` in Base64, and a form escapes each `+` as three bytes.
#[tokio::test]
async fn user_data_size_check_matches_the_maas_request_size_limit() {
    let fixture = PoolsFixture::start().await;
    let machine = fixture
        .maas
        .machines()
        .allocate(&AllocateOptions::new())
        .await;
    let machine = fixture.maas.machine(machine.unwrap().system_id);
    for (characters, fits) in [(1_311_000, false), (1_310_000, true)] {
        let text = format!("#!/bin/bash\n{}", "\u{fffe}".repeat(characters));
        assert_eq!(user_data_error(&text).is_none(), fits);
        // `extra` skips the client's own check, so that the server decides.
        let encoded = format!("IyEvYmluL2Jhc2gK{}", "77++".repeat(characters));
        let deployed = machine
            .deploy(&DeployOptions::new().extra("user_data", encoded))
            .await;
        let status = deployed.err().and_then(|error| error.status());
        assert_eq!(status, (!fits).then_some(413));
    }
}

#[tokio::test]
async fn invalid_user_data_is_still_rejected_when_a_blocked_rollout_resumes() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(1, "jammy", ""))
        .await
        .unwrap();
    let spares = fixture.allocate_all_spares().await;
    let file = with_user_data("---\n#cloud-config\na: 1\n", "expand_first");
    let mut watch = fixture.admin.reconcile(file);
    let mut events = fixture.run_for(&mut watch, HOUR).await;
    fixture.release_machines(&spares);
    events += &fixture.run_for(&mut watch, HOUR).await;
    assert!(events.contains("misplaced"), "{events}");
    assert_eq!(fixture.count_requests("deploy"), 1, "{events}");
}

#[tokio::test(start_paused = true)]
async fn repair_replaces_no_machine_if_the_user_data_is_invalid() {
    let fixture = PoolsFixture::start_running().await;
    let fields = "rolling_update: contract_first, repair: {restart_after_s: 600}";
    let mut file = lab_document(2, "jammy", fields);
    fixture.admin.apply(&file).await.unwrap();
    let before = fixture.deployed_by("admin").await;
    let hostname = before.keys().next().unwrap();
    file.document.pools[0].user_data = Some("---\n#cloud-config\na: 1\n".to_owned());
    let restart = RepairOptions::new().machines([hostname]);
    let restarted = fixture.admin.repair(&file, &restart).await.unwrap();
    assert_eq!(restarted.machines, [&**hostname]);

    fixture.admin.remove("lab", hostname).await.unwrap();
    let error = fixture.admin.repair(&file, &restart).await.unwrap_err();
    assert!(error.message().contains("misplaced"), "{error}");
    assert_eq!(fixture.deployed_by("admin").await, before);
}
