//! A sample of the edits in `properties::document_edits`, with protected machines and interruptions.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::ApplyOptions;
use lifecycle_driver::any::AnyDriver;

use crate::support::guarantees::{ClusterChange, releases_in_region};
use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::sample_documents::small_cluster_api_cluster;

type Edit = fn(&mut ClusterDocument);

fn set_zones(document: &mut ClusterDocument, zones: &[&str]) {
    document.workers[0].machines.availability_zones =
        zones.iter().map(|&zone| zone.to_owned()).collect();
}

/// Each edit applies to the result of the previous one.
const EDITS: [(&str, Edit); 9] = [
    (
        "a label, which changes only the kubeadm template",
        |document| {
            document.workers[0]
                .labels
                .insert("lab.test/rack".to_owned(), "a".to_owned());
        },
    ),
    (
        "workloads on the control plane, which adds only an empty list",
        |document| {
            document.control_plane.allow_workloads = true;
        },
    ),
    (
        "no workloads on the control plane, and a description",
        |document| {
            document.control_plane.allow_workloads = false;
            document.description = Some("lab".to_owned());
        },
    ),
    ("one more zone", |document| {
        set_zones(document, &["zone-a", "default"]);
    }),
    ("one zone less", |document| set_zones(document, &["zone-a"])),
    ("a larger control plane", |document| {
        document.control_plane.size = 3;
    }),
    ("a smaller control plane", |document| {
        document.control_plane.size = 1;
    }),
    ("other machines", |document| {
        document.control_plane.machines.min_cpu -= 1;
        document.workers[0].machines.min_cpu -= 1;
    }),
    ("bounds below the size", |document| {
        let pool = &mut document.workers[0];
        pool.size = 0;
        pool.min_size = Some(0);
        pool.max_size = Some(1);
    }),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn real_controllers_take_down_only_the_machines_that_the_gate_was_shown() {
    let management = RealManagementCluster::start().await;
    for name in ["protected", "interrupted"] {
        let driver = management.driver(name);
        let mut document = small_cluster_api_cluster(name, 2);
        set_zones(&mut document, &["zone-a"]);
        driver.apply(&document, &ApplyOptions::new()).await.unwrap();

        for (variant, edit) in EDITS {
            edit(&mut document);
            let mut change = ClusterChange {
                driver: AnyDriver::ClusterApi(Box::new(driver.clone())),
                testbed: &management.testbed,
                document: document.clone(),
                // This API server keeps no log. A write before a refusal would change the losses that follow.
                count_writes: Box::new(|| 0),
                releases: releases_in_region(&management.testbed),
            };
            let outcome = match name {
                "protected" => change.verify_protections().await,
                _ => change.verify_interruptions().await,
            };
            assert_eq!(outcome, Ok(()), "{name}: {variant}");
        }
        driver.delete(name).await.unwrap();
    }
}
