//! Denies each read of each plan in turn. The plan must fail, or say more than before.

use lifecycle_driver::ApplyOptions;
use std::collections::BTreeSet;
use std::fmt::{Display, Write};
use std::sync::{Arc, Mutex};

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use sdk_transport::{Error, warning};
use serde_json::json;
use testbed::Testbed;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::{ProfilesFixture, gateway_with};
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::maas_client;
use crate::support::workers_fixture::WorkersFixture;

/// The reads that a plan may lose without a word: the plan's name or `*`, a part of the route, and the reason.
const WITHOUT_CHECK: [(&str, &str, &str); 11] = [
    ("*", "/overview", "the health is only shown"),
    ("*", "/v1/events/", "events only explain a failure"),
    (
        "*",
        "/v1/notifications/",
        "the profile itself shows a pending update",
    ),
    (
        "*",
        "/v1/clusterprofiles/",
        "the notifications show a pending update",
    ),
    (
        "*",
        "/poddisruptionbudgets",
        "an access review reports the missing permission",
    ),
    (
        "deletion",
        "get_config",
        "the region's erasure only changes the estimate",
    ),
    (
        "creation",
        "/validate/name",
        "a search finds the name, and the creation checks it again",
    ),
    (
        "creation",
        "/vm-hosts/",
        "no pool runs on VM hosts, and no machine is released",
    ),
    (
        "update",
        "/domains/",
        "an existing cluster keeps its domain",
    ),
    (
        "new zones",
        "/domains/",
        "an existing cluster keeps its domain",
    ),
    ("update", "/zones/", "the edit changes no zone"),
];

/// Returns the path and the MAAS operation of each read in the history.
fn list_reads(testbed: &Testbed) -> BTreeSet<(String, Option<String>)> {
    let requests = testbed.history().requests().into_iter();
    let reads = requests.filter(|it| it.method == "GET").map(|request| {
        let op = request
            .query
            .split('&')
            .find_map(|it| it.strip_prefix("op="));
        (request.path.clone(), op.map(str::to_owned))
    });
    reads.collect()
}

/// Returns the text of a plan, with the warnings of the clients.
async fn read_output<T: Display>(
    plan: impl Future<Output = Result<T, Error>>,
) -> Result<String, Error> {
    let warnings = Arc::new(Mutex::new(String::new()));
    let heard = warnings.clone();
    let listener =
        move |message: &str| writeln!(heard.lock().unwrap(), "warning: {message}").unwrap();
    let plan = warning::heard(listener, plan).await?;
    Ok(format!("{plan}\n{}", warnings.lock().unwrap()))
}

/// Denies the reads of plans, and collects those whose denial leaves no trace.
struct Denials<'a> {
    testbed: &'a Testbed,
    silent: Vec<String>,
}

impl<'a> Denials<'a> {
    const fn new(testbed: &'a Testbed) -> Self {
        let silent = Vec::new();
        Self { testbed, silent }
    }

    async fn try_on<T: Display>(&mut self, name: &str, plan: impl AsyncFn() -> Result<T, Error>) {
        // The first call fills the client's caches.
        plan().await.unwrap();
        self.testbed.history().clear();
        let usual = read_output(plan()).await.unwrap();
        let reads = list_reads(self.testbed);
        assert!(!reads.is_empty(), "{name}");

        let is_new_problem = |line: &str| {
            let marks = ["warning: ", "error: ", "[W_", "FORBIDDEN"];
            marks.iter().any(|mark| line.contains(mark)) && !usual.contains(line)
        };
        for (path, op) in reads {
            let route = format!("{path}{}", op.as_deref().unwrap_or_default());
            let mut denial = forbid("GET", &path);
            denial.op = op;
            let _fault = inject_fault(self.testbed, denial);

            let output = read_output(plan()).await;
            let is_silent = output.is_ok_and(|text| !text.lines().any(is_new_problem));
            let mut exceptions = WITHOUT_CHECK.iter();
            let is_listed = exceptions
                .any(|(plan, part, _)| ["*", name].contains(plan) && route.contains(part));
            if is_silent && !is_listed {
                self.silent.push(format!("{name}: {route}"));
            }
        }
    }
}

#[tokio::test]
async fn palette_plans_report_each_denied_read() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["image"] = json!("ubuntu/jammy");
    let (driver, mut denials) = (&lab.driver, Denials::new(&lab.testbed));
    let gateway = gateway_with(json!({}));
    let mut cluster = lab.document();
    denials
        .try_on("creation", || driver.preview(&cluster))
        .await;
    denials
        .try_on("creation", || driver.preview(&gateway))
        .await;

    lab.apply().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("manifest.yaml");
    let installation = driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway, &ApplyOptions::new());
    installation.await.unwrap();
    cluster.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    let (restart, repair) = (ServiceOptions::new(), RepairOptions::new());

    denials.try_on("update", || driver.preview(&cluster)).await;
    denials
        .try_on("update", async || Ok(driver.check(&cluster).await))
        .await;
    denials
        .try_on("scale", || driver.preview_scale("shop", None, 2))
        .await;
    denials
        .try_on("deletion", || driver.preview_delete("shop"))
        .await;
    denials
        .try_on("service", || driver.preview_service("shop", &restart))
        .await;
    denials
        .try_on("repair", || driver.preview_repair("shop", &repair))
        .await;
    denials
        .try_on("scale", || driver.preview_resize_gateway(&gateway.name, 3))
        .await;
    denials
        .try_on("deletion", || driver.preview_delete_gateway(&gateway.name))
        .await;
    let zones = maas_client(&lab.testbed).zones().list().await.unwrap();
    cluster.workers[0].machines.availability_zones = zones.into_iter().map(|it| it.name).collect();
    denials
        .try_on("new zones", || driver.preview(&cluster))
        .await;
    assert_eq!(denials.silent, [""; 0]);
}

#[tokio::test]
async fn cluster_api_plans_report_each_denied_read_of_maas() {
    let mut cluster = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&cluster).await;
    let (driver, mut denials) = (&management.driver, Denials::new(&management.testbed));
    cluster.workers[0].machines.min_cpu += 1;

    denials.try_on("rollout", || driver.preview(&cluster)).await;
    denials
        .try_on("check", async || Ok(driver.check(&cluster).await))
        .await;
    denials
        .try_on("deletion", || driver.preview_delete("edge"))
        .await;
    assert_eq!(denials.silent, [""; 0]);
}

#[tokio::test]
async fn plans_of_machine_pools_report_each_denied_read() {
    let lab = WorkersFixture::start(2, "").await;
    let (driver, file, mut denials) = (lab.driver(), &lab.file, Denials::new(&lab.testbed));
    let (update, restart) = (lab.edited(2, "noble"), ServiceOptions::new());
    let repair = RepairOptions::new().machines([lab.names[0].clone()]);

    denials.try_on("rollout", || driver.preview(&update)).await;
    denials
        .try_on("deletion", || driver.preview_delete("lab", Some(file)))
        .await;
    denials
        .try_on("service", || driver.preview_service(file, &restart))
        .await;
    denials
        .try_on("repair", || driver.preview_repair(file, &repair))
        .await;
    assert_eq!(denials.silent, [""; 0]);
}

#[tokio::test]
async fn deletion_preview_lists_a_skipped_check_in_its_warnings() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let _fault = inject_fault(&lab.testbed, forbid("GET", "/v1/cloudaccounts/maas"));

    let preview = lab.driver.preview_delete("shop").await.unwrap();
    let messages = Vec::from_iter(preview.warnings.iter().map(|it| it.message.as_str()));
    let skipped = r#"cannot check whether a cloud account of cluster "shop" remains"#;
    assert_eq!(messages, [skipped]);
    assert_eq!(preview.blockers, []);
}
