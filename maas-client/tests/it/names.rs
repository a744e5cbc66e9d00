//! Names that look like IDs, names that move to another object, and lookups that fail.

use maas_client::{
    CreateTag, DeployOptions, ErrorKind, MachineUpdate, ReleaseOptions, UpdateTagNodes,
};
use sdk_transport::definition::invoke;
use serde_json::{Value, json};
use wiremock::{Mock, ResponseTemplate, matchers::any};

use crate::{operations::start_testbed, wire::start_mock_server};

#[tokio::test(start_paused = true)]
async fn api_key_is_deleted_by_its_unique_name() {
    let (_testbed, maas) = start_testbed().await;
    let keys = maas.api_keys();
    let like_a_token_key = "eighteencharacters";
    for name in ["old", "twin", "twin", like_a_token_key] {
        keys.create(Some(name)).await.unwrap();
    }

    keys.delete("old").await.unwrap();
    assert!(keys.list().await.unwrap().iter().all(|it| it.name != "old"));
    assert_eq!(
        keys.delete("old").await.unwrap_err().kind(),
        ErrorKind::NotFound
    );
    for name in ["twin", like_a_token_key] {
        assert_eq!(
            keys.delete(name).await.unwrap_err().kind(),
            ErrorKind::InvalidInput,
            "{name}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn hostname_in_the_form_of_a_system_id_reaches_its_machine() {
    let (_testbed, maas) = start_testbed().await;
    let renamed = maas
        .machine("node09")
        .update(&MachineUpdate::new().hostname("master"))
        .await
        .unwrap();
    let master = || maas.machine("master");
    maas.tags()
        .create("marked", &CreateTag::new())
        .await
        .unwrap();

    master()
        .deploy(&DeployOptions::new().wait(true))
        .await
        .unwrap();
    assert!(!master().events(None).await.unwrap().is_empty());
    master()
        .call("query_power_state", &Default::default())
        .await
        .unwrap();
    master().add_tag("marked").await.unwrap();
    let update = maas
        .tags()
        .update_nodes("marked", &UpdateTagNodes::new().remove("master"))
        .await;
    assert_eq!(update.unwrap().removed, 1);

    let released = maas
        .machines()
        .release_many(["master"], &ReleaseOptions::new())
        .await;
    assert_eq!(released.unwrap(), [renamed.system_id]);
}

#[tokio::test(start_paused = true)]
async fn handle_and_its_parts_keep_their_machine_when_the_name_moves() {
    let (_testbed, maas) = start_testbed().await;
    let handle = maas.machine("node09");
    let first = handle
        .update(&MachineUpdate::new().hostname("retired"))
        .await
        .unwrap();
    maas.machine("node19")
        .update(&MachineUpdate::new().hostname("node09"))
        .await
        .unwrap();

    maas.tags()
        .create("marked", &CreateTag::new())
        .await
        .unwrap();
    handle.add_tag("marked").await.unwrap();
    assert_eq!(
        maas.tags().machines("marked").await.unwrap()[0].system_id,
        first.system_id
    );
    assert_eq!(
        handle.interfaces().list().await.unwrap()[0].system_id,
        first.system_id
    );
}

#[tokio::test(start_paused = true)]
async fn hand_written_call_receives_system_ids_for_hostnames() {
    let (_testbed, maas) = start_testbed().await;
    let system_id = maas.machine("node09").get().await.unwrap().system_id;
    let outcomes = maas.machines().delete_each(["node09"]).await.unwrap();
    assert_eq!(outcomes[0].system_id, system_id);
}

#[tokio::test]
async fn failed_lookup_sends_no_write() {
    let (server, maas) = start_mock_server().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(403))
        .mount(&server)
        .await;

    let error = maas.machine("node09").delete().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Forbidden);
    let requests = server.received_requests().await.unwrap();
    assert!(requests.iter().all(|it| it.method == "GET"));
}

#[tokio::test(start_paused = true)]
async fn partition_is_deleted_by_its_name() {
    let (_testbed, maas) = start_testbed().await;
    let disk = maas
        .machine("node09")
        .get()
        .await
        .unwrap()
        .boot_disk
        .unwrap();
    let name = disk.partitions[0].path.rsplit('/').next().unwrap();

    let Value::Object(arguments) =
        json!({"system_id": "node09", "device": disk.id, "partition": name})
    else {
        unreachable!()
    };
    invoke(maas.clone(), "Partitions.delete", arguments.into())
        .await
        .unwrap();

    let left = maas.partitions("node09", disk.id).list().await.unwrap();
    assert_eq!(left.len(), disk.partitions.len() - 1);
}
