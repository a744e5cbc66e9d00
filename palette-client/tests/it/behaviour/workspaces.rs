//! Workspaces and cluster groups.

use palette_client::{
    BackupPolicy, BindingType, Client, ClusterGroupHostOptions, ClusterGroupOptions,
    ClusterGroupProfilesOptions, ErrorKind, HostEndpointType, ImportOptions,
    KubernetesDistribution, MetadataOptions, RbacOptions, RoleBindingOptions, RoleFilter,
    RolesInWorkspace, SubjectOptions, SubjectType, TeamOptions, UpdateClusterGroup,
    UpdateWorkspace, WorkspaceBackupPolicy, WorkspaceClusterOptions, WorkspaceNamespaceOptions,
    WorkspaceOptions, WorkspaceRolesOptions,
};

use super::start_testbed;

/// Imports a generic cluster, which needs no machines, and returns its UID.
async fn import_cluster(palette: &Client, name: &str) -> String {
    let options = ImportOptions::new().name(name);
    palette.clusters().import_generic(&options).await.unwrap()
}

fn viewer_rbac(group: &str) -> RbacOptions {
    RbacOptions::new().bindings([RoleBindingOptions::new()
        .kind(BindingType::ClusterRoleBinding)
        .role_kind(palette_client::RoleKind::ClusterRole)
        .role_name("view")
        .subjects([SubjectOptions::new().kind(SubjectType::Group).name(group)])])
}

#[tokio::test(start_paused = true)]
async fn multi_cluster_workspace_can_be_created_updated_and_deleted() {
    let (testbed, palette) = start_testbed().await;
    let workspaces = palette.workspaces();
    let clusters = [
        import_cluster(&palette, "east").await,
        import_cluster(&palette, "west").await,
    ];
    let clusters = clusters.map(|uid| WorkspaceClusterOptions::new().uid(uid));
    let namespace = WorkspaceNamespaceOptions::new()
        .name("shop")
        .cpu_cores(4.0)
        .denied_images(["nginx:latest"]);
    let options = WorkspaceOptions::new()
        .name("shop")
        .labels([("team", "web")])
        .clusters(clusters.clone())
        .namespaces([namespace.clone()])
        .rbacs([viewer_rbac("ops")])
        .cpu_cores(16.0);
    let uid = workspaces.create(&options).await.unwrap();
    let duplicate = workspaces.create(&options).await.unwrap_err();
    assert_eq!(duplicate.kind(), ErrorKind::AlreadyExists);

    let created = workspaces.find("shop").await.unwrap();
    assert_eq!(
        (&created.metadata.uid, created.metadata.tags()),
        (&uid, vec!["team:web".to_owned()])
    );
    let spec = created.spec;
    let names = spec.clusters.iter().map(|cluster| cluster.name.as_str());
    assert_eq!(names.collect::<Vec<_>>(), ["east", "west"]);
    let images = spec.namespaces[0].image.as_ref().unwrap();
    assert_eq!(images.denied, ["nginx:latest"]);
    assert_eq!(spec.quota.unwrap().resources.unwrap().cpu_cores, 16.0);
    let listed = &workspaces.list().await.unwrap()[0].spec;
    assert_eq!(
        (listed.clusters.len(), &listed.namespaces[..]),
        (2, &["shop".to_owned()][..])
    );

    let rbac = spec.rbacs[0].metadata.uid.clone();
    workspaces
        .update_rbac(&uid, &rbac, &viewer_rbac("sre"))
        .await
        .unwrap();
    let more = workspaces
        .create_rbac(&uid, &viewer_rbac("dev"))
        .await
        .unwrap();
    workspaces.delete_rbac(&uid, &more).await.unwrap();
    let rbacs = workspaces.get(&uid).await.unwrap().spec.rbacs;
    assert_eq!((rbacs.len(), &rbacs[0].metadata.uid), (1, &rbac));
    assert_eq!(rbacs[0].spec.bindings[0].subjects[0].name, "sre");

    assert_eq!(workspaces.backups(&uid).await.unwrap(), None);
    for (schedule, passed, includes_volumes) in [
        ("0 0 * * *", None, true),
        ("0 1 * * *", Some(false), false),
        ("0 2 * * *", None, false),
    ] {
        let mut backup = BackupPolicy::new()
            .location_uid(testbed.palette().backup_location_uid())
            .schedule(schedule);
        backup.include_all_disks = passed;
        let policy = WorkspaceBackupPolicy::new().backup(backup);
        workspaces.set_backup_policy(&uid, &policy).await.unwrap();
        let backups = workspaces.backups(&uid).await.unwrap().unwrap();
        let backup = backups.spec.config.unwrap().backup.unwrap();
        assert_eq!(backup.include_all_disks, includes_volumes);
    }
    let backups = workspaces.backups(&uid).await.unwrap().unwrap();
    let config = backups.spec.config.unwrap();
    assert!(config.include_all_clusters);
    assert_eq!(config.backup.unwrap().schedule.unwrap().cron, "0 2 * * *");

    let fewer = UpdateWorkspace::new().clusters([clusters[0].clone()]);
    workspaces.update(&uid, &fewer).await.unwrap();
    let metadata = MetadataOptions::new().name("store");
    workspaces.update_metadata(&uid, &metadata).await.unwrap();
    let updated = workspaces.find("store").await.unwrap();
    assert_eq!(
        (updated.spec.clusters.len(), updated.spec.namespaces.len()),
        (1, 1)
    );
    assert_eq!(updated.metadata.labels["team"], "web");

    workspaces.delete(&uid).await.unwrap();
    let gone = workspaces.get(&uid).await.unwrap_err();
    assert_eq!(gone.kind(), ErrorKind::NotFound);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn workspace_roles_can_be_assigned_to_users_and_teams() {
    let (testbed, palette) = start_testbed().await;
    let options = WorkspaceOptions::new().name("shop");
    let workspace = palette.workspaces().create(&options).await.unwrap();
    let roles = palette
        .roles()
        .list(&RoleFilter::new())
        .collect_all()
        .await
        .unwrap();
    let role = &roles.first().unwrap().metadata;
    let wanted = RolesInWorkspace::new().uid(&workspace).roles([&role.uid]);
    let wanted = WorkspaceRolesOptions::new().workspaces([wanted]);
    let user = palette.whoami().await.unwrap().user_uid;
    let users = palette.users();
    users.replace_workspace_roles(&user, &wanted).await.unwrap();
    let team = TeamOptions::new().name("web");
    let team = palette.teams().create(&team).await.unwrap();
    let teams = palette.teams();
    teams.replace_workspace_roles(&team, &wanted).await.unwrap();
    for projects in [
        users.workspace_roles(&user).await.unwrap(),
        teams.workspace_roles(&team).await.unwrap(),
    ] {
        let found = &projects[0].workspaces[0];
        assert_eq!((found.name.as_str(), &found.uid), ("shop", &workspace));
        assert_eq!(found.roles[0].name, role.name);
    }
    users
        .replace_workspace_roles(&user, &WorkspaceRolesOptions::new())
        .await
        .unwrap();
    let projects = users.workspace_roles(&user).await.unwrap();
    assert!(projects.is_empty());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn cluster_group_can_be_created_updated_and_deleted() {
    let (testbed, palette) = start_testbed().await;
    let groups = palette.cluster_groups();
    let host = ClusterGroupHostOptions::new()
        .uid(import_cluster(&palette, "host").await)
        .ingress_host("*.dev.example.com");
    let options = ClusterGroupOptions::new()
        .name("dev")
        .hosts([host.clone()])
        .endpoint_type(HostEndpointType::Ingress)
        .cpu_milli_core(6000)
        .memory_mib(8192);
    let uid = groups.create(&options).await.unwrap();
    let created = groups.find("dev").await.unwrap();
    assert!(created.status.is_active);
    assert_eq!(created.spec.clusters.len(), 1);
    let config = created.spec.config.unwrap();
    assert_eq!(config.limits.unwrap().cpu_milli_core, 6000);
    let endpoint = config.hosts[0].endpoint.clone().unwrap();
    assert_eq!(endpoint.ingress.unwrap().host, "*.dev.example.com");

    let profile = super::profile_uid(&testbed, &palette, "1.0.0").await;
    let profile = palette_client::ProfileOptions::new(profile);
    let profile = ClusterGroupProfilesOptions::new().profiles([profile]);
    groups.replace_profiles(&uid, &profile).await.unwrap();
    let smaller = UpdateClusterGroup::new()
        .hosts([host])
        .distribution(KubernetesDistribution::Cncf)
        .memory_mib(4096);
    groups.update(&uid, &smaller).await.unwrap();
    let metadata = MetadataOptions::new().name("try").labels([("env", "dev")]);
    groups.update_metadata(&uid, &metadata).await.unwrap();
    let listed = &groups.list().await.unwrap()[0];
    assert_eq!(listed.metadata.name, "try");
    assert_eq!(listed.spec.host_clusters[0].name, "host");
    assert_eq!(
        listed.spec.profiles[0].name,
        testbed.palette().profile_name()
    );
    assert_eq!(listed.spec.distribution, Some(KubernetesDistribution::Cncf));
    groups.delete(&uid).await.unwrap();
    assert!(groups.names().await.unwrap().is_empty());
    testbed.stop().await;
}
