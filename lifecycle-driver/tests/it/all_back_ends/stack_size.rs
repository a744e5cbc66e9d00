//! A debug build of each operation runs on 1 MiB of stack, which is what Windows gives the main thread.
//!
//! An overflow aborts the whole test program, and names the thread. To find the margin, set `STACK_KIB`.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use lifecycle_driver::{ApplyOptions, DocumentSet, GatewayDocument, ReplaceOptions, SetOptions};
use serde_json::json;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::pools_fixture::{PoolsFixture, lab_document};
use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::sample_documents::edge_cluster;

const STACK_KIB: usize = 1024;

/// Runs `work` on a thread with a small stack. The simulators respond on the same thread.
fn on_small_stack(name: &str, is_paused: bool, work: impl AsyncFnOnce() + Send) {
    let kib = std::env::var("STACK_KIB").map_or(STACK_KIB, |kib| kib.parse().unwrap());
    let thread = std::thread::Builder::new().name(name.to_owned());
    std::thread::scope(|scope| {
        let run = move || {
            let mut runtime = tokio::runtime::Builder::new_current_thread();
            let runtime = runtime.enable_all().start_paused(is_paused).build();
            runtime.unwrap().block_on(Box::pin(work()));
        };
        thread
            .stack_size(kib << 10)
            .spawn_scoped(scope, run)
            .unwrap();
    });
}

#[test]
fn palette_cluster() {
    on_small_stack("Palette cluster", true, async || {
        let mut lab = Box::pin(ProfilesFixture::start()).await;
        assert!(lab.driver.check(&lab.document()).await.ok);
        lab.apply().await.unwrap();
        lab.fields["cluster_profile"]["version"] = json!("1.1.0");
        lab.driver.preview(&lab.document()).await.unwrap();
        let set = DocumentSet::new([lab.document()]).unwrap();
        let approved = SetOptions::new().approve_repave(true);
        lab.driver.apply_set(&set, &approved).await.unwrap();

        let driver = &lab.driver;
        driver.scale("shop", None, 2).await.unwrap();
        let options = ReplaceOptions::new().pool("workers").keep_out("old fans");
        driver
            .replace("shop", &options.approve_repave(true))
            .await
            .unwrap();
        driver.describe("shop").await.unwrap();
        driver.preview_delete("shop").await.unwrap();
        driver.delete("shop").await.unwrap();
    });
}

#[test]
fn gateway() {
    on_small_stack("gateway", true, async || {
        let lab = Box::pin(ProfilesFixture::start()).await;
        let folder = tempfile::tempdir().unwrap();
        let driver = lab.driver.gateway_manifest(folder.path().join("manifest"));
        let approved = ApplyOptions::new().approve_repave(true);
        for cpus in [4, 8] {
            let machines = format!(
                "{{resource_pool: pool-a, min_cpu: {cpus}, min_memory_mib: 8192, availability_zones: [zone-b]}}"
            );
            let text = format!("{{name: north, domain: lab.test, size: 1, machines: {machines}}}");
            let document: GatewayDocument = text.parse().unwrap();
            driver.preview(&document).await.unwrap();
            driver.apply(&document, &approved).await.unwrap();
        }
        lab.testbed.palette().offer_gateway_upgrade();
        driver.upgrade_gateway("north", &approved).await.unwrap();
        driver.delete_gateway("north").await.unwrap();
    });
}

#[test]
fn cluster_api() {
    on_small_stack("Cluster API", false, async || {
        let document = edge_cluster();
        let management = Box::pin(FakeManagementCluster::start_with_cluster(&document)).await;
        let driver = &management.driver;
        driver.preview(&document).await.unwrap();
        driver.scale("edge", None, 3).await.unwrap();
        driver.describe("edge").await.unwrap();
        driver.delete("edge").await.unwrap();
    });
}

#[test]
fn machine_pools() {
    on_small_stack("machine pools", true, async || {
        let lab = Box::pin(PoolsFixture::start()).await;
        let document = |release| lab_document(2, release, "");
        for release in ["jammy", "noble"] {
            lab.admin.preview(&document(release)).await.unwrap();
            lab.admin.apply(&document(release)).await.unwrap();
        }
        let (document, driver) = (document("noble"), &lab.admin);
        let options = ServiceOptions::new().allow_power_cut(true);
        driver.service(&document, &options).await.unwrap();
        driver
            .repair(&document, &RepairOptions::new())
            .await
            .unwrap();
        driver.destroy(&document).await.unwrap();
    });
}
