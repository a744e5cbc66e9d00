//! Updates to a running cluster.

use std::time::Duration;

use palette_client::{
    ComponentUpgrades, Location, MachineFilter, NamespaceOptions, NamespacesOptions,
    NodePoolOptions, OsPatchPolicy, RbacOptions, RbacsOptions, RoleBindingOptions, SubjectOptions,
};

use super::{create_running_cluster, start_testbed, wait_options};

#[tokio::test(start_paused = true)]
async fn cluster_setting_updates_are_persisted() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    cluster.set_description("made so").await.unwrap();
    cluster
        .set_tags(&["env:prod".to_owned(), "gpu".to_owned()])
        .await
        .unwrap();
    cluster.set_timezone("Europe/Berlin").await.unwrap();
    cluster
        .set_location(
            &Location::new()
                .country_code("DE")
                .latitude(52.5)
                .longitude(13.4),
        )
        .await
        .unwrap();
    cluster
        .set_os_patch_policy(&OsPatchPolicy::new().schedule("0 3 * * 0"))
        .await
        .unwrap();
    cluster.set_meta_attribute("row 7").await.unwrap();
    cluster
        .set_component_upgrades(ComponentUpgrades::Locked)
        .await
        .unwrap();
    let binding = RoleBindingOptions::new()
        .kind(palette_client::BindingType::ClusterRoleBinding)
        .role_kind(palette_client::RoleKind::ClusterRole)
        .role_name("view")
        .subjects([SubjectOptions::new()
            .kind(palette_client::SubjectType::Group)
            .name("ops")]);
    let rbacs = RbacsOptions::new().rbacs([RbacOptions::new().name("ops").bindings([binding])]);
    cluster.replace_rbacs(&rbacs).await.unwrap();
    let limits = NamespaceOptions::new()
        .name("web")
        .cpu_cores(2.0)
        .memory_mib(512.0);
    cluster
        .replace_namespace_limits(&NamespacesOptions::new().namespaces([limits]))
        .await
        .unwrap();

    let updated = cluster.get().await.unwrap();
    assert_eq!(updated.metadata.tags(), ["env:prod", "gpu"]);
    assert_eq!(updated.metadata.annotations["description"], "made so");
    let settings = &updated.spec.cluster_config;
    assert_eq!(
        (settings.timezone.as_str(), settings.meta_attribute.as_str()),
        ("Europe/Berlin", "row 7")
    );
    assert_eq!(settings.os_patch_config().unwrap().schedule, "0 3 * * 0");
    assert_eq!(updated.status.unwrap().location.unwrap().country_code, "DE");
    let bindings = cluster.rbacs().await.unwrap();
    assert_eq!(
        bindings[0].spec.bindings[0].role.as_ref().unwrap().name,
        "view"
    );
    let limits = cluster.namespace_limits().await.unwrap();
    assert_eq!(limits[0].spec.resources.as_ref().unwrap().memory_mib, 512.0);
    cluster.replace_rbacs(&RbacsOptions::new()).await.unwrap();
    assert!(
        cluster.rbacs().await.unwrap().is_empty(),
        "none removes all"
    );
    assert!(!cluster.certificates().await.unwrap().is_empty());
    cluster.renew_certificates().await.unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn node_pool_create_delete_cordon_and_ntp_update_succeed() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    let uid = cluster
        .get()
        .await
        .unwrap()
        .cloud_config_uid()
        .unwrap()
        .to_owned();
    let config = palette.cloud_config(&uid);
    let extra = NodePoolOptions::worker_pool("extra", 1, "default").min_cpu(1);
    config.create_node_pool(&extra).await.unwrap();
    let pool = config.node_pool("extra");
    assert_eq!(pool.get().await.unwrap().size, 1);

    let workers = config.node_pool("workers");
    let machines = workers
        .machines(&MachineFilter::new())
        .collect_all()
        .await
        .unwrap();
    let machine = machines[0].metadata.uid.clone();
    workers.cordon_machine(&machine).await.unwrap();
    let drained = workers
        .wait_maintenance(&machine, &wait_options())
        .await
        .unwrap();
    assert_eq!(drained.status.maintenance_status.unwrap().action, "cordon");
    workers.uncordon_machine(&machine).await.unwrap();
    workers
        .wait_maintenance(&machine, &wait_options())
        .await
        .unwrap();
    assert!(
        config.machine_uids().await.unwrap()["workers"]
            .uids
            .contains(&machine)
    );

    config
        .set_ntp_servers(&["10.0.0.1".to_owned()])
        .await
        .unwrap();
    let updated = config.get().await.unwrap().spec.cluster_config;
    assert_eq!(
        (updated.domain.as_str(), updated.ntp_servers),
        ("maas", vec!["10.0.0.1".to_owned()])
    );
    pool.delete().await.unwrap();
    for _ in 0..200 {
        if pool.get().await.is_err() {
            return testbed.stop().await;
        }
        testbed.clock().sleep(Duration::from_secs(30)).await;
    }
    panic!("the pool is still there");
}
