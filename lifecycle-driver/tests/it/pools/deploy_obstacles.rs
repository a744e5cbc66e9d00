//! A missing image or secret blocks only a deployment.

use std::fs;

use lifecycle_driver::pools::PoolsFile;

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
        PoolsFile::parse(&text, folder.path().join("pools.yaml").to_str().unwrap()).unwrap()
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
