//! Replacing an image, and uploading to a region with several controllers.

#![allow(clippy::unwrap_used)]

use std::io::Cursor;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use jiff::Timestamp;
use maas_client::{
    BootResource, BootResourceFilter, Client, Clock, DeployAny, DeployOptions, Error, ErrorKind,
    MachineFilter, UploadOptions, WaitOptions,
};
use serde_json::json;
use testbed::{Fault, FaultKind};
use wiremock::{Mock, MockServer, Request, ResponseTemplate, matchers::any};

use crate::operations::start_testbed;

async fn upload(
    maas: &Client,
    content: &str,
    options: &UploadOptions,
) -> Result<BootResource, Error> {
    let images = maas.boot_resources();
    images
        .upload_from("custom/web", "amd64/generic", Cursor::new(content), options)
        .await
}

/// The sizes of the complete versions, oldest first.
async fn usable_versions(maas: &Client) -> Vec<u64> {
    let images = maas.boot_resources();
    let mut found = images
        .list(&BootResourceFilter::new())
        .await
        .unwrap()
        .into_items();
    found.retain(|image| image.name == "web");
    assert_eq!(found.len(), 1);
    let sets = images.get(found[0].id).await.unwrap().sets.into_values();
    sets.filter(|set| set.complete)
        .map(|set| set.size)
        .collect()
}

#[tokio::test(start_paused = true)]
async fn interrupted_replacement_leaves_a_usable_image() {
    let (testbed, maas) = start_testbed().await;
    let plain = UploadOptions::new();
    upload(&maas, "a", &UploadOptions::new().title("Web"))
        .await
        .unwrap();

    testbed
        .faults()
        .inject(Fault::new("PUT", "*", FaultKind::Refuse));
    upload(&maas, "bb", &plain).await.unwrap_err();
    testbed.faults().clear();
    assert_eq!(usable_versions(&maas).await, [1]);

    assert_eq!(upload(&maas, "bb", &plain).await.unwrap().title, "Web");
    assert_eq!(usable_versions(&maas).await, [1, 2]);

    // MAAS deploys the newest version, so a rollback is an upload too.
    upload(&maas, "a", &plain).await.unwrap();
    assert_eq!(usable_versions(&maas).await, [1, 2, 1]);

    upload(&maas, "ccc", &UploadOptions::new().keep_old(false))
        .await
        .unwrap();
    assert_eq!(usable_versions(&maas).await, [3]);
}

#[tokio::test(start_paused = true)]
async fn keep_old_warns_if_maas_already_has_the_content() {
    let (_testbed, maas) = start_testbed().await;
    let replace = async |content| -> Vec<String> {
        let (sender, warnings) = std::sync::mpsc::channel();
        let collect = move |warning: &str| sender.send(warning.to_owned()).unwrap();
        let options = UploadOptions::new().keep_old(false);
        let call = async { upload(&maas, content, &options).await.unwrap() };
        sdk_transport::warning::heard(collect, Box::pin(call)).await;
        warnings.try_iter().collect()
    };
    for content in ["a", "bb"] {
        upload(&maas, content, &UploadOptions::new()).await.unwrap();
    }

    let warnings = replace("bb").await;
    assert!(warnings[0].contains("keeps its earlier versions"));
    assert_eq!(usable_versions(&maas).await, [1, 2]);

    for _ in 0..2 {
        assert_eq!(replace("ccc").await, [""; 0]);
        assert_eq!(usable_versions(&maas).await, [3]);
    }
}

/// With two controllers, MAAS reports 50% both for one complete copy and for two halves (`BootResourceFile.sync_progress`).
#[tokio::test]
async fn upload_succeeds_only_when_the_image_is_complete() {
    const SHA256_OF_ABC: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    for is_split in [false, true] {
        let seconds = Arc::new(AtomicU32::new(0));
        let (now, slept, elapsed) = (seconds.clone(), seconds.clone(), seconds);
        let clock = Clock::new(
            move || Timestamp::from_second(now.load(Ordering::SeqCst).into()).unwrap(),
            move |duration: Duration| {
                slept.fetch_add(duration.as_secs().try_into().unwrap(), Ordering::SeqCst);
                std::future::ready(())
            },
        );

        let respond = move |request: &Request| {
            let path = request.url.path().trim_start_matches("/MAAS/api/2.0/");
            let complete = !is_split && elapsed.load(Ordering::SeqCst) >= 60;
            let progress = if request.method == "POST" { 0 } else { 50 };
            let file = json!({"sha256": SHA256_OF_ABC, "size": 3, "complete": complete, "progress": progress, "upload_uri": "/upload/7/"});
            ResponseTemplate::new(200).set_body_json(match (request.method.as_str(), path) {
                (_, "version/") => json!({"version": "3.7.3"}),
                (_, "regioncontrollers/") => json!([{"system_id": "aaaaaa"}, {"system_id": "bbbbbb"}]),
                ("GET", "boot-resources/") => json!([]),
                _ => json!({"id": 1, "name": "web", "sets": {"20260131": {"files": {"root.tgz": file}}}}),
            })
        };
        let server = MockServer::start().await;
        Mock::given(any())
            .respond_with(respond)
            .mount(&server)
            .await;

        let maas = Client::builder(server.uri())
            .api_key("a:b:c".parse().unwrap())
            .clock(clock)
            .build()
            .unwrap();
        match upload(&maas, "abc", &UploadOptions::new()).await {
            Ok(image) => assert!(!is_split && image.sets["20260131"].files["root.tgz"].complete),
            Err(error) => assert!(
                is_split && error.message().contains("still incomplete"),
                "{error}"
            ),
        }
    }
}

/// MAAS 3.6.5 accepts the deployment of such an image, and then denies the machine its installer.
#[tokio::test(start_paused = true)]
async fn image_without_a_complete_version_fails_the_check_and_the_deployment() {
    let (testbed, maas) = start_testbed().await;
    let refusal = Fault::new("PUT", "*", FaultKind::Refuse);
    testbed.faults().inject(refusal);
    upload(&maas, "a", &UploadOptions::new()).await.unwrap_err();
    testbed.faults().clear();

    let deployment = DeployOptions::new().distro_series("custom/web");
    let options = DeployAny::new()
        .machines(MachineFilter::new().hostname(["node01"]))
        .deployment(deployment.clone());
    let check = async || maas.machines().check_deployment(&options).await.unwrap();
    let checks = format!("{:?}", check().await);
    assert!(checks.contains("no complete version"), "{checks}");

    let machine = maas.machine("node01");
    machine.deploy(&deployment).await.unwrap();
    let error = machine
        .wait_deployed(&WaitOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState, "{error}");

    upload(&maas, "a", &UploadOptions::new()).await.unwrap();
    assert!(!format!("{:?}", check().await).contains("no complete version"));
}

#[tokio::test]
async fn import_that_has_not_begun_has_not_ended() {
    let server = MockServer::start().await;
    let polls = Arc::new(AtomicU32::new(0));
    let count = polls.clone();
    let respond = move |_: &Request| {
        let is_importing = count.fetch_add(1, Ordering::Relaxed) == 1;
        ResponseTemplate::new(200).set_body_json(is_importing)
    };
    Mock::given(any())
        .respond_with(respond)
        .mount(&server)
        .await;

    let builder = Client::builder(format!("{}/MAAS", server.uri()));
    let maas = builder.api_key("a:b:c".parse().unwrap()).build().unwrap();
    let mut options = WaitOptions::new();
    options.min_delay = Duration::from_millis(10);
    maas.boot_resources().wait_imported(&options).await.unwrap();
    assert_eq!(polls.load(Ordering::Relaxed), 3);
}
