//! A missing image or secret blocks only a deployment.

use std::fs;
use std::path::Path;

use lifecycle_driver::pools::PoolsDocument;
use serde_json::json;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{PoolsFixture, lab_document};

#[tokio::test]
async fn pool_without_its_image_shrinks_and_replaces_no_machine() {
    let lab = PoolsFixture::start().await;
    let document = |size| {
        lab_document(
            size,
            "jammy",
            "rolling_update: contract_first, ready: {replace_after_s: 60}",
        )
    };
    lab.admin.apply(&document(4)).await.unwrap();
    let images = lab.maas.boot_resources();
    for image in images
        .list(&maas_client::BootResourceFilter::new())
        .await
        .unwrap()
        .iter()
        .filter(|it| it.name == "ubuntu/jammy")
    {
        images.delete(image.id).await.unwrap();
    }

    assert_eq!(
        lab.admin.apply(&document(5)).await.unwrap_err().code(),
        "E_NOT_FOUND"
    );
    let nodes = lab.admin.apply(&document(3)).await.unwrap().look.nodes;
    assert_eq!(nodes.len(), 3);

    // No plan shows the replacement of a machine that fails during the run.
    let failing = lab
        .admin
        .clone()
        .is_ready(move |node| std::future::ready(Ok(node.name != nodes[0].name)));
    assert_eq!(
        failing.apply(&document(3)).await.unwrap_err().code(),
        "E_NOT_FOUND"
    );
    assert_eq!(lab.count_requests("release"), 1);
}

#[tokio::test]
async fn secret_is_needed_only_to_deploy_and_is_never_printed() {
    let lab = PoolsFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let token = folder.path().join("token");
    let document = |size: u32| {
        let text = format!(
            r##"{{name: lab, pools: [{{name: web, size: {size}, image: ubuntu/jammy,
            user_data: "#!/bin/sh\njoin ${{TOKEN}}\n", user_data_secrets: {{TOKEN: {{file: token}}}}}}]}}"##
        );
        PoolsDocument::parse(&text, folder.path().join("pools.yaml").to_str().unwrap()).unwrap()
    };

    for (size, value) in [(1, "first.s3cret\n"), (2, "second.s3cret")] {
        fs::write(&token, value).unwrap();
        lab.admin.apply(&document(size)).await.unwrap();
    }
    assert_eq!(lab.count_requests("release"), 0);

    for value in ["", "s3cret; reboot", "s3cret\nx", "s3cret'", "$(s3cret)"] {
        fs::write(&token, value).unwrap();
        let error = lab.admin.apply(&document(3)).await.unwrap_err().to_string();
        assert!(
            error.contains("secret TOKEN") && !error.contains("s3cret"),
            "{error}"
        );
    }
    assert_eq!(lab.count_requests("allocate"), 2);

    fs::remove_file(&token).unwrap();
    assert_eq!(
        lab.admin
            .apply(&document(1))
            .await
            .unwrap()
            .look
            .nodes
            .len(),
        1
    );
}

/// Returns a document whose user data has this line, with the secret `TOKEN`.
fn document_with_secret(folder: &Path, line: &str, secret: &str) -> PoolsDocument {
    fs::write(folder.join("token"), secret).unwrap();
    let pool = json!({
        "name": "web", "size": 1, "image": "ubuntu/jammy",
        "user_data": format!("#cloud-config\n{line}\n"), "user_data_secrets": {"TOKEN": {"file": "token"}},
    });
    let text = json!({"name": "lab", "pools": [pool]}).to_string();
    PoolsDocument::parse(&text, folder.join("pools.yaml").to_str().unwrap()).unwrap()
}

#[tokio::test]
async fn secret_is_masked_in_everything_that_maas_says() {
    const SECRET: &str = "abcdef.s3cret0123456789";
    let (lab, folder) = (PoolsFixture::start().await, tempfile::tempdir().unwrap());
    let file = document_with_secret(folder.path(), "runcmd: [[join, ${TOKEN}]]", SECRET);
    let quote = format!("rejected line: join {SECRET}");

    let rejection = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some(quote.clone()),
    };
    let mut fault = Fault::new("POST", "*", rejection).times(1);
    fault.op = Some("deploy".to_owned());
    let _fault = inject_fault(&lab.testbed, fault);
    let region = lab.testbed.region();
    for machine in region.machines() {
        region.fail_next_deploy(&machine.hostname, &quote);
    }

    let (result, events) = run_with_events(lab.admin.apply(&file)).await;
    let output = format!("{result:?}\n{}", format_events(&events));
    for source in ["BAD_REQUEST", "Failed deployment"] {
        let is_masked = |line: &str| line.contains(source) && line.contains("join ***");
        assert!(output.lines().any(is_masked), "{source}: {output}");
    }
    assert!(!output.contains("s3cret"), "{output}");
}

#[tokio::test]
async fn user_data_is_checked_with_its_secrets_inserted() {
    let (lab, folder) = (PoolsFixture::start().await, tempfile::tempdir().unwrap());
    let many_times = format!("# {}", "${TOKEN}".repeat(100));
    for (line, secret, error) in [
        ("runcmd: [[join, --token, ${TOKEN}]]", "a.s3cret", None),
        (
            "runcmd: [[join, ${TOKEN}]",
            "a.s3cret",
            Some("invalid YAML"),
        ),
        ("hostname: ${TOKEN} a", "-", Some("invalid YAML")),
        (&many_times, &"s3cret".repeat(20_000), Some("MiB")),
    ] {
        let file = document_with_secret(folder.path(), line, secret);
        let plan = lab.admin.preview(&file).await.unwrap();
        let text = plan.to_string();
        assert_eq!(plan.feasible, error.is_none(), "{text}");
        assert!(text.contains(error.unwrap_or("1 machine")), "{text}");
        assert!(!text.contains("s3cret"), "{text}");
    }
}
