//! Selection of the Palette project in which clusters are created and looked up.

use lifecycle_driver::{ApplyOptions, DocumentSet, Driver, WatchOptions};
use palette_client::{
    CloudAccountOptions, ClusterOptions, MaasCredentials, NodePoolOptions, ProfileOptions,
    ProjectOptions,
};
use sdk_transport::{ErrorKind, WaitOptions};
use testbed::Testbed;

use crate::support::palette_fixture::{PaletteFixture, start_palette};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::request_history::write_summaries;
use crate::support::running_clock::{maas_client, scaled_clock};
use crate::support::sample_documents::example_cluster;
use crate::support::virtual_network::palette_builder;

/// A tenant-scoped client, which is the default if no project is named.
fn tenant_client(testbed: &Testbed) -> palette_client::Client {
    palette_builder(testbed)
        .api_key(testbed.palette_api_key())
        .no_rate_limits()
        .clock(scaled_clock(testbed))
        .build()
        .unwrap()
}

fn driver_for_project(testbed: &Testbed, project: Option<&str>) -> Driver {
    let palette = tenant_client(testbed);
    let palette = match project {
        Some(project) => palette.project(project),
        None => palette,
    };
    Driver::new(maas_client(testbed, testbed.maas_api_key()), palette)
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
        .watch(WatchOptions::new().interval(std::time::Duration::from_secs(20)))
}

/// Creates `edge-lab` in the tenant scope, and returns its UID.
async fn create_tenant_cluster(testbed: &Testbed) -> String {
    let palette = tenant_client(testbed);
    let gateways = palette.gateways();
    let gateway = gateways.find(testbed.palette().gateway_name()).await;
    let credentials = MaasCredentials::new(testbed.maas_url(), testbed.maas_api_key());
    let options = CloudAccountOptions::new("maas", gateway.unwrap().metadata.uid, credentials);
    let account = palette.cloud_accounts().create(&options).await.unwrap();
    let profile = testbed.palette().profile_name();
    let profile = palette
        .cluster_profiles()
        .find(profile, Some("1.0.0"))
        .await;
    let options = ClusterOptions::new("edge-lab", account, "lab.test")
        .profiles([ProfileOptions::new(profile.unwrap().metadata.uid)])
        .node_pools([
            NodePoolOptions::control_plane_pool("control-plane", 1, "default")
                .min_cpu(1)
                .min_memory_mib(2048),
        ]);
    let uid = palette.clusters().create(&options).await.unwrap();
    let cluster = palette.cluster(&uid);
    let wait = WaitOptions::default();
    cluster.wait_running_and_healthy(&wait).await.unwrap();
    uid
}

async fn create_second_project(testbed: &Testbed) {
    let projects = tenant_client(testbed).projects();
    let options = ProjectOptions::default().name("Edge");
    projects.create(&options).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn sole_project_of_a_tenant_is_used_by_default() {
    let PaletteFixture { testbed, .. } = start_palette().await;
    let (document, _) = example_cluster();
    let (nameless, named) = (
        driver_for_project(&testbed, None),
        driver_for_project(&testbed, Some("Default")),
    );
    let preview = nameless.preview(&document).await.unwrap();
    assert_eq!(preview.project.as_deref(), Some("Default"), "{preview}");
    assert!(preview.to_string().contains(", project Default; "));
    let check = nameless.check(&document).await;
    assert!(
        check.ok && check.to_string().contains("Default;"),
        "{check}"
    );

    let created = nameless
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    let again = named.apply(&document, &ApplyOptions::new()).await.unwrap();
    assert_eq!((created.uid, again.is_new), (again.uid, false));
    // The cluster can also be found by its name alone.
    create_second_project(&testbed).await;
    for driver in [&nameless, &named] {
        assert_eq!(driver.status("edge-lab").await.unwrap().nodes.len(), 5);
        driver.kubeconfig("edge-lab").await.unwrap();
        assert_eq!(driver.describe("edge-lab").await.unwrap().name, "edge-lab");
        let place = driver.place_of("edge-lab").await.unwrap();
        assert_eq!(place.as_deref(), Some("in the project Default"));
    }
    let elsewhere = driver_for_project(&testbed, Some("Edge"))
        .status("edge-lab")
        .await;
    assert_eq!(elsewhere.unwrap_err().kind(), ErrorKind::NotFound);
    let deleted = nameless.delete("edge-lab").await.unwrap();
    assert_eq!(deleted.leftovers, []);
}

#[tokio::test(start_paused = true)]
async fn creation_requires_a_project_if_there_are_several() {
    let PaletteFixture { testbed, .. } = start_palette().await;
    create_second_project(&testbed).await;
    let (document, _) = example_cluster();
    let nameless = driver_for_project(&testbed, None);
    let sent = write_summaries(&testbed);
    let errors = [
        nameless
            .apply(&document, &ApplyOptions::new())
            .await
            .unwrap_err(),
        nameless.check(&document).await.into_result().unwrap_err(),
    ];
    for error in errors {
        assert_eq!(error.kind(), ErrorKind::Scope, "{error}");
        assert!(error.to_string().contains("Default, Edge"), "{error}");
    }
    let preview = nameless.preview(&document).await.unwrap();
    assert!(
        !preview.feasible && preview.blockers[0].code == "SCOPE",
        "{preview}"
    );
    assert_eq!(write_summaries(&testbed), sent);
    let preview = driver_for_project(&testbed, Some("Default"))
        .preview(&document)
        .await;
    assert!(preview.unwrap().feasible);
}

#[tokio::test(start_paused = true)]
async fn tenant_scoped_cluster_is_found_from_any_project() {
    let PaletteFixture { testbed, .. } = start_palette().await;
    let uid = create_tenant_cluster(&testbed).await;

    let (document, _) = example_cluster();
    for project in [None, Some("Default")] {
        let driver = driver_for_project(&testbed, project);
        let preview = driver.preview(&document).await.unwrap();
        assert!(!preview.is_new, "{preview}");
        assert!(preview.to_string().contains("tenant scope"), "{preview}");
        assert_eq!(driver.status("edge-lab").await.unwrap().nodes.len(), 1);
    }
    let named = driver_for_project(&testbed, Some("Default"));
    assert_eq!(named.delete("edge-lab").await.unwrap().uid, Some(uid));
}

#[tokio::test(start_paused = true)]
async fn repeated_deletion_in_a_project_spares_the_tenants_cluster() {
    let PaletteFixture { testbed, driver } = start_palette().await;
    let (document, _) = example_cluster();
    driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    let uid = create_tenant_cluster(&testbed).await;
    assert_ne!(driver.delete("edge-lab").await.unwrap().uid, Some(uid));

    let sent = write_summaries(&testbed);
    for error in [
        driver.delete("edge-lab").await.unwrap_err(),
        driver.force_delete("edge-lab", "stuck").await.unwrap_err(),
        driver.scale("edge-lab", None, 3).await.unwrap_err(),
    ] {
        assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
        assert!(error.hint().unwrap().contains("tenant scope"), "{error}");
    }
    assert!(driver.preview(&document).await.unwrap().is_new);
    assert_eq!(write_summaries(&testbed), sent);

    let preview = driver_for_project(&testbed, None)
        .preview_delete("edge-lab")
        .await
        .unwrap();
    assert!(preview.to_string().contains("tenant scope"), "{preview}");
}

/// The user has a role in one project, and none in the tenant.
#[tokio::test(start_paused = true)]
async fn project_scoped_user_does_not_need_to_name_the_project() {
    let PaletteFixture { testbed, .. } = start_palette().await;
    let mut users = testbed.palette_users().into_iter();
    let user = users.find(|user| user.role == "Project Admin").unwrap();
    let palette = palette_builder(&testbed)
        .api_key(user.api_key)
        .clock(scaled_clock(&testbed))
        .build()
        .unwrap();
    let driver = Driver::new(maas_client(&testbed, testbed.maas_api_key()), palette)
        .account_credentials(testbed.maas_url(), testbed.maas_api_key());
    let preview = driver.preview(&example_cluster().0).await.unwrap();
    assert_eq!(preview.project.as_deref(), Some("Default"), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn project_of_a_document_overrides_the_drivers_and_a_namesake_is_reported() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let edge = ProjectOptions::default().name("Edge");
    lab.palette.tenant().projects().create(&edge).await.unwrap();
    let maas = crate::support::simulated_time::maas_client(&lab.testbed);
    let elsewhere =
        Driver::new(maas, lab.palette.project("Edge")).maas_api_key(lab.testbed.maas_api_key());

    let mut document = lab.document();
    let second = elsewhere.preview(&document).await.unwrap();
    assert!(second.is_new);
    assert_contains(
        second,
        &["W_NAME_IN_OTHER_PROJECT", "in the project Edge", "Default"],
    );

    document.project = Some("Edge".to_owned());
    let intended = lab.driver.preview(&document).await.unwrap();
    assert!(intended.is_new && !intended.to_string().contains("W_NAME_IN_OTHER_PROJECT"));

    document.project = Some("Default".to_owned());
    assert!(!elsewhere.preview(&document).await.unwrap().has_changes());
    let applied = elsewhere
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    assert!(!applied.is_new);
    assert_eq!(lab.driver.describe("shop").await.unwrap().project, None);

    let set = DocumentSet::new([document]).unwrap();
    elsewhere
        .delete_set(&set, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(
        lab.driver.status("shop").await.unwrap_err().kind(),
        ErrorKind::NotFound
    );
}
