//! Compatibility with annotations that earlier releases wrote: upgrading this package replaces no machine.

use std::collections::BTreeMap;

use lifecycle_driver::pools::PoolsFile;
use maas_client::{CreateTag, UpdateTagNodes};
use serde::Deserialize;
use testbed::Testbed;

use crate::support::pools_fixture::driver_and_client;

#[derive(Deserialize)]
struct StoredState {
    documents: BTreeMap<String, String>,
    machines: Vec<StoredMachine>,
}

#[derive(Deserialize)]
struct StoredMachine {
    hostname: String,
    agent_name: String,
    distro_series: String,
    tags: Vec<String>,
    annotations: BTreeMap<String, String>,
}

const FOLDER: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../tests/fixtures/machine-pools"
);

#[tokio::test(flavor = "multi_thread")]
async fn annotations_written_by_an_older_version_cause_no_machine_replacement() {
    let text = std::fs::read_to_string(format!("{FOLDER}/notes.json")).unwrap();
    let stored: StoredState = serde_json::from_str(&text).unwrap();
    let testbed = Testbed::builder().speed(3000.0).healthy(true);
    let testbed = testbed.start().await.unwrap();
    let (driver, client) = driver_and_client(&testbed);
    let region = testbed.region();
    for machine in &stored.machines {
        let id = region.machine_named(&machine.hostname).unwrap().system_id;
        region.allocate(&id, "admin", &machine.agent_name).unwrap();
        region.deploy(&id, &machine.distro_series).unwrap();
        let annotations = machine.annotations.iter();
        let annotations = annotations.map(|(key, value)| (&**key, &**value));
        region.annotate(&id, annotations).unwrap();
        for tag in &machine.tags {
            let _may_already_exist = client.tags().create(tag, &CreateTag::new()).await;
            let options = UpdateTagNodes::new().add([id.clone()]);
            client.tags().update_nodes(tag, &options).await.unwrap();
        }
    }
    for machine in &stored.machines {
        let id = region.machine_named(&machine.hostname).unwrap().system_id;
        let machine = client.machine(&id);
        machine.wait_deployed(&Default::default()).await.unwrap();
    }
    // Only the machine that was marked for removal is released.
    let releases = [("lab", vec![]), ("edge", vec!["node15".to_owned()])];
    for (name, releases) in releases {
        let text = &stored.documents[name];
        let file = PoolsFile::parse(text, &format!("{FOLDER}/pools.yaml")).unwrap();
        let preview = driver.preview(&file).await.unwrap();
        assert!(preview.feasible, "{preview}");
        assert_eq!(preview.releases, releases, "{preview}");
        let nodes = driver.status(name).await.unwrap().nodes;
        let members = stored.machines.iter();
        let members = members.filter(|it| it.agent_name.ends_with(name));
        assert_eq!(nodes.len(), members.count());
    }
}
