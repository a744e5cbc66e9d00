//! Snapshots of the events during creation, replacement and deletion. Each snapshot shows one phase for all back ends,
//! which should use the same wording.

use std::collections::BTreeMap;

use insta::assert_snapshot;
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::{ApplyOptions, EventKind, Operation};

use crate::support::case_runners::run_in_parallel;
use crate::support::event_collection::run_with_events;
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::pools_fixture::storage_pool;
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::{maas_client, palette_driver, testbed_builder, watch_options};

#[derive(Clone, Copy)]
enum BackEnd {
    Palette,
    ClusterApi,
    Machines,
}

/// Records events as text, without timestamps. Machines are numbered in order of appearance.
#[derive(Default)]
struct Recorder {
    names: BTreeMap<String, String>,
    phases: Vec<String>,
}

impl Recorder {
    async fn record<T>(&mut self, operation: Operation<T>) {
        let (ended, events) = run_with_events(operation).await;
        let lines: Vec<String> = events.iter().map(ToString::to_string).collect();
        let mut text = lines.join("\n");
        if let Err(error) = ended {
            panic!("{error}\n{text}");
        }
        let named = events.iter().filter_map(|event| match event {
            EventKind::Machine { hostname, .. } => Some(hostname),
            EventKind::Node { node, .. } => Some(node),
            _ => None,
        });
        for host in named {
            let number = self.names.len() + 1;
            let names = self.names.entry(host.clone());
            names.or_insert_with(|| format!("host-{number}"));
        }
        for (host, name) in &self.names {
            text = text.replace(host, name);
        }
        self.phases.push(text);
    }
}

/// One node in each pool.
fn small_cluster() -> ClusterDocument {
    let (mut small, _) = example_cluster();
    small.control_plane.size = 1;
    small.workers[0].size = 1;
    small
}

/// The events of a creation, an update that replaces all nodes, and a deletion.
async fn record_lifecycle(back_end: BackEnd) -> Vec<String> {
    let mut recorder = Recorder::default();
    let approved = ApplyOptions::new().approve_repave(true);
    let mut cluster = small_cluster();
    let mut newer = small_cluster();
    newer.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    newer.kubernetes_version = "1.33.4".parse().ok();
    match back_end {
        BackEnd::Palette => {
            let testbed = testbed_builder().start().await.unwrap();
            let driver = palette_driver(&testbed).watch(watch_options());
            recorder.record(driver.apply(&cluster, &approved)).await;
            recorder.record(driver.apply(&newer, &approved)).await;
            recorder.record(driver.delete(&cluster.name)).await;
        }
        BackEnd::ClusterApi => {
            for document in [&mut cluster, &mut newer] {
                document.managed_by = ManagedBy::ClusterApi;
                document.features = Default::default();
                document.control_plane.machines.availability_zones.clear();
                document.workers[0].machines.availability_zones.clear();
            }
            let management = FakeManagementCluster::start(cluster.image.as_deref().unwrap()).await;
            let driver = &management.driver;
            recorder.record(driver.apply(&cluster, &approved)).await;
            recorder.record(driver.apply(&newer, &approved)).await;
            recorder.record(driver.delete(&cluster.name)).await;
        }
        BackEnd::Machines => {
            let testbed = testbed_builder().start().await.unwrap();
            let driver = PoolDriver::new(maas_client(&testbed)).watch(watch_options());
            recorder
                .record(driver.apply(&storage_pool(2, "a: 1")))
                .await;
            recorder
                .record(driver.apply(&storage_pool(2, "a: 2")))
                .await;
            recorder.record(driver.delete("lab")).await;
        }
    }
    recorder.phases
}

#[test]
fn event_order_matches_the_snapshots() {
    let back_ends = [
        ("Palette", BackEnd::Palette),
        ("Cluster API", BackEnd::ClusterApi),
        ("Machine pools", BackEnd::Machines),
    ];
    let lifecycles = run_in_parallel(&back_ends, async |(): &mut (), (name, back_end)| {
        (*name, record_lifecycle(*back_end).await)
    });
    for (phase, called) in ["creation", "replacement", "deletion"].iter().enumerate() {
        let sections = lifecycles
            .iter()
            .map(|(name, phases)| format!("## {name}\n{}\n", phases[phase]));
        assert_snapshot!(*called, sections.collect::<Vec<_>>().join("\n"));
    }
}
