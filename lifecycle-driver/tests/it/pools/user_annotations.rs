//! A redeployed machine keeps the workload annotations of its users, and a machine that moves keeps its disks.

use crate::support::event_collection::pause_at_event;
use crate::support::pools_fixture::{
    PoolsFixture, allocated_machines, create_store_resource_pool, disk_preserving_pool,
    lab_document,
};

const SAME_MACHINE: &str = "same_machine: true, rolling_update: contract_first";
const CONTACT: &str = "on call db@example.com";
const SECRET: &str = "tulip-hunter2";

#[tokio::test]
async fn redeployment_restores_annotations_and_logs_no_secret() {
    for interruption in [
        None,
        Some("MAAS status Deployed → Releasing"),
        Some("allocating"),
        Some("deploying"),
    ] {
        let lab = PoolsFixture::start().await;
        lab.admin
            .apply(&lab_document(1, "jammy", SAME_MACHINE))
            .await
            .unwrap();
        let id = allocated_machines(&lab.maas).await.remove(0).system_id;
        let region = lab.testbed.region();
        region
            .annotate(&id, [("contact", CONTACT), ("db-password", SECRET)])
            .unwrap();

        let update = lab_document(1, "noble", SAME_MACHINE);
        let preview = lab.admin.preview(&update).await.unwrap().to_string();
        assert!(
            preview.contains("W_ANNOTATION_AT_RISK") && preview.contains("db-password"),
            "{preview}"
        );
        assert!(
            !preview.contains(SECRET) && !preview.contains("contact"),
            "{preview}"
        );

        if let Some(event) = interruption {
            pause_at_event(&mut lab.admin.apply(&update), event).await;
        }
        lab.admin.apply(&update).await.unwrap();

        let annotations = region.machine(&id).unwrap().annotations;
        assert_eq!(annotations["contact"], CONTACT, "{interruption:?}");
        let keeps_secret = matches!(interruption, None | Some("deploying"));
        assert_eq!(
            annotations.contains_key("db-password"),
            keeps_secret,
            "{interruption:?}"
        );

        let filter = maas_client::EventFilter::new()
            .system_id([&*id])
            .level("DEBUG");
        let events = format!("{:?}", lab.maas.events().query(&filter).await.unwrap());
        assert!(
            events.contains("contact") && !events.contains(SECRET),
            "{events}"
        );
    }
}

#[tokio::test]
async fn renamed_pool_with_kept_disks_is_blocked_before_a_release() {
    let lab = PoolsFixture::start().await;
    let machines = create_store_resource_pool(&lab.maas, 2).await;
    let disk = &machines[0].physicalblockdevice_set[1].name;
    let mut file = disk_preserving_pool(2, "packages: [jq]", disk);
    lab.admin.apply(&file).await.unwrap();

    let mut renamed = file.document.pools[0].clone();
    renamed.name = "postgres".to_owned();
    file.document.pools[0].size = 0;
    file.document.pools.insert(0, renamed);

    let error = lab
        .admin
        .apply(&file)
        .await
        .unwrap_err()
        .report()
        .to_string();
    assert!(error.contains("unusable"), "{error}");
    assert_eq!(lab.count_requests("release"), 0);
}
