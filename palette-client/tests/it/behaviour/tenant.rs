//! Tenant settings, audit log sinks and project alerts.

use palette_client::{
    AlertChannelOptions, AlertChannelType, AlertOptions, AutomaticRoleBinding, AwsCredentials,
    BucketCheckOptions, CloudWatchOptions, DataSinkOptions, DeveloperCreditOptions, ErrorKind,
    FipsOptions, LimitedResource, LoginBannerOptions, MacroOptions, NonFipsMode,
    PasswordPolicyOptions, ResourceLimitOptions, RoleFilter, SplunkOptions, SplunkSinkOptions,
    TeamOptions,
};

use super::{client_with_key, start_testbed};

#[tokio::test(start_paused = true)]
async fn tenant_settings_are_persisted() {
    let (testbed, palette) = start_testbed().await;
    let tenant = palette.whoami().await.unwrap().tenant_uid;
    let settings = palette.tenant_settings(&tenant);

    assert!(!settings.login_banner().await.unwrap().is_enabled);
    let banner = LoginBannerOptions::new().title("Lab").message("Be kind");
    settings.set_login_banner(&banner).await.unwrap();
    let banner = settings.login_banner().await.unwrap();
    assert!(banner.is_enabled);
    assert_eq!(
        (banner.title.as_str(), banner.message.as_str()),
        ("Lab", "Be kind")
    );

    assert_eq!(settings.password_policy().await.unwrap().min_length, 6);
    let pattern = PasswordPolicyOptions::new()
        .regex("^.{20,}$")
        .expiry_days(90);
    settings.set_password_policy(&pattern).await.unwrap();
    let policy = settings.password_policy().await.unwrap();
    assert!(policy.is_regex);
    assert_eq!(
        (policy.expiry_days, policy.min_length),
        (90, 6),
        "the omitted length is kept"
    );
    let numbers = PasswordPolicyOptions::new().min_length(12).regex("");
    settings.set_password_policy(&numbers).await.unwrap();
    assert!(!settings.password_policy().await.unwrap().is_regex);

    let before = settings.resource_limits().await.unwrap();
    let more = [ResourceLimitOptions::new(LimitedResource::Workspace, 70)];
    settings.update_resource_limits(&more).await.unwrap();
    let limits = settings.resource_limits().await.unwrap();
    assert_eq!(limits.len(), before.len(), "the others stay");
    let workspaces = limits
        .iter()
        .find(|it| it.kind == Some(LimitedResource::Workspace));
    assert_eq!(workspaces.unwrap().limit, 70.0);
    let unknown = [ResourceLimitOptions::new(LimitedResource::from("cow"), 1)];
    let error = settings.update_resource_limits(&unknown).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::BadRequest);
    let message = error.to_string();
    assert!(
        message.contains("kind") && message.contains("\"workspace\""),
        "{message}"
    );

    let credit = DeveloperCreditOptions::new()
        .cpu(4)
        .virtual_clusters_limit(1);
    settings.set_developer_credit(&credit).await.unwrap();
    assert_eq!(settings.developer_credit().await.unwrap().cpu, 4.0);
    settings.hide_system_cluster_groups(true).await.unwrap();
    assert!(settings.hides_system_cluster_groups().await.unwrap());
    let mode = AutomaticRoleBinding::Enabled;
    settings
        .set_automatic_role_binding(mode.clone())
        .await
        .unwrap();
    assert_eq!(settings.automatic_role_binding().await.unwrap(), Some(mode));
    let packs = FipsOptions::new().packs(NonFipsMode::Enabled);
    settings.set_fips(&packs).await.unwrap();
    let packs = settings.fips().await.unwrap().packs.unwrap();
    assert_eq!(packs.mode, Some(NonFipsMode::Enabled));

    let users = testbed.palette_users();
    let viewer = users
        .iter()
        .find(|user| user.role == "Project Viewer")
        .unwrap();
    let viewer = client_with_key(&testbed, &viewer.api_key);
    let refused = viewer
        .tenant_settings(&tenant)
        .set_fips(&FipsOptions::new())
        .await;
    assert_eq!(refused.unwrap_err().kind(), ErrorKind::Forbidden);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn replacing_with_empty_list_removes_all_items() {
    let (testbed, palette) = start_testbed().await;
    let tenant = palette.whoami().await.unwrap().tenant_uid;
    let macros = palette.tenant_macros(&tenant);
    let proxy = MacroOptions::new().name("proxy").value("none");
    macros.create(&[proxy]).await.unwrap();
    assert_eq!(macros.list().await.unwrap().len(), 1);
    macros.replace(&[]).await.unwrap();
    assert_eq!(macros.list().await.unwrap(), []);
    // Unlike `replace`, `delete` rejects an empty list.
    let error = macros.delete(&[]).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);

    let roles = palette.roles().list(&RoleFilter::new());
    let role = roles.collect_all().await.unwrap()[0].metadata.uid.clone();
    let team = TeamOptions::new().name("web");
    let (teams, team) = (
        palette.teams(),
        palette.teams().create(&team).await.unwrap(),
    );
    teams.replace_tenant_roles(&team, &[role]).await.unwrap();
    assert_eq!(teams.tenant_roles(&team).await.unwrap().len(), 1);
    teams.replace_tenant_roles(&team, &[]).await.unwrap();
    assert_eq!(teams.tenant_roles(&team).await.unwrap(), []);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn cloudwatch_and_splunk_sinks_can_be_created_updated_and_deleted() {
    let (testbed, palette) = start_testbed().await;
    let tenant = palette.whoami().await.unwrap().tenant_uid;
    let credentials = AwsCredentials::new().access_key("key").secret_key("secret");
    let bucket = BucketCheckOptions::new()
        .bucket("nightly")
        .region("eu-west-1")
        .credentials(credentials.clone());
    palette
        .backup_locations()
        .validate_s3(&bucket)
        .await
        .unwrap();

    let sinks = palette.data_sinks(&tenant);
    assert_eq!(sinks.get().await.unwrap_err().kind(), ErrorKind::NotFound);
    let log = CloudWatchOptions::new()
        .group("palette")
        .region("eu-west-1")
        .credentials(credentials);
    palette.validate_cloudwatch(&log).await.unwrap();
    let options = DataSinkOptions::new()
        .name("audit")
        .cloud_watch(log.clone());
    let uid = sinks.create(&options).await.unwrap();
    let twice = sinks.create(&options).await.unwrap_err();
    assert_eq!(twice.kind(), ErrorKind::AlreadyExists);
    let options = options.cloud_watch(log.group("other"));
    sinks.update(&options).await.unwrap();
    let sink = sinks.get().await.unwrap();
    assert_eq!(sink.metadata.uid, uid);
    let log = sink.spec.sinks[0].cloud_watch.clone().unwrap();
    assert_eq!(log.group, "other");
    sinks.delete().await.unwrap();

    let sinks = palette.splunk_sinks(&tenant);
    let collector = SplunkOptions::new()
        .hec_url("https://splunk.example.com:8088")
        .token("secret")
        .insecure_skip_verify(true);
    sinks.validate(&collector).await.unwrap();
    let options = SplunkSinkOptions::new()
        .name("audit")
        .collector(collector.clone());
    let uid = sinks.create(&options).await.unwrap();
    let options = options.name("log").collector(collector.index("palette"));
    sinks.update(&uid, &options).await.unwrap();
    let sink = sinks.get(&uid).await.unwrap();
    assert_eq!(
        (sink.metadata.name.as_str(), sink.spec.index.as_str()),
        ("log", "palette")
    );
    assert!(sink.spec.tls.unwrap().is_enabled);
    assert_ne!(sink.spec.token.unwrap().expose(), "secret");
    sinks.delete(&uid).await.unwrap();
    assert!(testbed.leftovers().is_empty());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn project_alerts_can_be_set_and_cleared() {
    let (testbed, palette) = start_testbed().await;
    let (projects, project) = (palette.projects(), testbed.palette().project_uid());
    let channels = [
        AlertChannelOptions::new(AlertChannelType::Email).identifiers(["ops@example.com"]),
        AlertChannelOptions::new(AlertChannelType::Http)
            .url("https://chat.example.com/hook")
            .method("POST"),
    ];
    let options = AlertOptions::new().channels(channels);
    let alert = "ClusterHealth";
    projects
        .replace_alert(&project, alert, &options)
        .await
        .unwrap();
    let alerts = projects.get(&project).await.unwrap().spec.alerts;
    assert_eq!((alerts.len(), alerts[0].component.as_str()), (1, alert));
    assert!(alerts[0].channels[0].is_active);
    assert_eq!(alerts[0].channels[0].identifiers, ["ops@example.com"]);
    let request = alerts[0].channels[1].http.as_ref().unwrap();
    assert_eq!(request.url, "https://chat.example.com/hook");
    projects
        .replace_alert(&project, alert, &AlertOptions::new())
        .await
        .unwrap();
    assert!(projects.get(&project).await.unwrap().spec.alerts.is_empty());
    testbed.stop().await;
}
