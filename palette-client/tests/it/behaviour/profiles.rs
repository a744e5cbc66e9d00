//! Registries, packs and profiles.

use palette_client::{
    ClusterProfileFilter, ClusterProfileOptions, CopyProfileOptions, ErrorKind, FileFormat,
    PackFilter, PackSearch, PackVersionFilter, ProfilePackOptions, ProfileType, RegistryFilter,
    UpdatePackOptions, VariableOptions, VariablesOptions,
};

use super::start_testbed;

#[tokio::test(start_paused = true)]
async fn profile_can_be_created_copied_exported_and_imported() {
    let (testbed, palette) = start_testbed().await;
    let registry = palette.registries().list().await.unwrap()[0].clone();
    assert!(palette.registries().find(&registry.name).await.is_ok());
    let packs = palette.packs();
    let filter = PackFilter::new().filters("spec.name=nginx");
    let found = packs.list(&filter).collect_all().await.unwrap();
    let nginx = &found[0];
    let versions = packs
        .versions("nginx", &nginx.spec.registry_uid, &PackVersionFilter::new())
        .await;
    assert!(!versions.unwrap().tags.is_empty());
    let searched = packs
        .search(&PackSearch::new().name("nginx"))
        .collect_all()
        .await
        .unwrap();
    assert_eq!(searched.len(), 1);

    let profiles = palette.cluster_profiles();
    let pack = ProfilePackOptions::new()
        .name("nginx")
        .tag(&nginx.spec.version)
        .pack_uid(&nginx.metadata.uid)
        .registry_uid(&nginx.spec.registry_uid);
    let options = ClusterProfileOptions::new()
        .name("web")
        .version("1.0.0")
        .kind(ProfileType::AddOn)
        .cloud_type("all")
        .packs([pack]);
    let uid = profiles.create(&options).await.unwrap();
    let duplicate = profiles.create(&options).await.unwrap_err();
    assert_eq!(duplicate.kind(), ErrorKind::AlreadyExists);
    let web = palette.cluster_profile(&uid);
    web.publish().await.unwrap();
    assert!(web.get().await.unwrap().status.is_published);
    let variable = VariableOptions::new().name("replicas").default_value("2");
    web.replace_variables(&VariablesOptions::new().variables([variable]))
        .await
        .unwrap();
    assert_eq!(web.variables().await.unwrap()[0].default_value, "2");

    let copy = web
        .copy(&CopyProfileOptions::new().name("web-2"))
        .await
        .unwrap();
    let names = profiles.names().await.unwrap();
    assert!(names.iter().any(|profile| profile.metadata.uid == copy));
    let file = web.export(Some(FileFormat::Json)).await.unwrap();
    web.delete().await.unwrap();
    let imported = profiles
        .import_file(file, Some(FileFormat::Json), Some(true))
        .await
        .unwrap();
    let summary = palette.cluster_profile(&imported).summary().await.unwrap();
    assert_eq!(summary.metadata.name, "web");
    let gone = profiles.delete_many(&[copy, imported]).await.unwrap();
    assert!(gone.is_succeeded, "{gone:?}");
    let left = profiles
        .list(&ClusterProfileFilter::new().name("web"))
        .collect_all()
        .await;
    assert!(left.unwrap().is_empty());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn pack_registry_sync_completes() {
    let (testbed, palette) = start_testbed().await;
    let registries = palette.tenant().pack_registries();
    let all = registries
        .list(&RegistryFilter::new())
        .collect_all()
        .await
        .unwrap();
    registries.sync(&all[0].metadata.uid).await.unwrap();
    registries
        .wait_synced(&all[0].metadata.uid, &super::wait_options())
        .await
        .unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn new_profile_version_requires_only_the_changed_pack() {
    let (testbed, palette) = start_testbed().await;
    let copy = palette
        .cluster_profile("maas-infra@1.1.0")
        .copy(&CopyProfileOptions::new().name("base"))
        .await
        .unwrap();
    let profile = palette.cluster_profile(copy);
    let set = |key: &str, value: &str| {
        UpdatePackOptions::new()
            .patch(serde_json::json!({"kubeadmconfig": {"apiServer": {"extraArgs": {key: value}}}}))
    };
    profile
        .update_pack("kubernetes", &set("profiling", "true"))
        .await
        .unwrap();
    profile
        .update_pack("kubernetes", &UpdatePackOptions::new().tag("1.34.1"))
        .await
        .unwrap();
    profile
        .add_pack(&ProfilePackOptions::new().name("nginx").tag("1.13.1"))
        .await
        .unwrap();
    assert!(
        testbed
            .history()
            .requests()
            .pop()
            .unwrap()
            .body
            .contains("replicaCount"),
        "the request has the registry's values"
    );
    profile.publish().await.unwrap();
    let spec = profile.get().await.unwrap().spec;
    let packs = spec.published.unwrap().packs;
    assert_eq!(
        (&*spec.version, &*packs[1].tag, packs.len()),
        ("1.1.0", "1.34.1", 5)
    );
    assert!(
        packs[1].values.contains("profiling: \"true\"")
            && packs[1].values.contains("image-gc-high-threshold")
    );

    profile
        .update_pack("kubernetes", &set("tls-min-version", "VersionTLS11"))
        .await
        .unwrap();
    let conflict = profile
        .update_pack("kubernetes", &UpdatePackOptions::new().tag("1.32.8"))
        .await
        .unwrap_err();
    assert!(conflict.message().contains("tls-min-version"), "{conflict}");
    testbed.stop().await;
}
