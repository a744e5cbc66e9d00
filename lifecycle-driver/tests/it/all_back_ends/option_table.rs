//! The table of commands, back ends and run options. Each cell has its effect, or is rejected before any request.
//!
//! Every row runs through the Rust methods, and through the entry point of Python and Node.js. The CLI's rows are in
//! `command-line/tests/it/commands/run_options.rs`.

use std::time::Duration;

use futures_util::future::LocalBoxFuture;
use lifecycle_core::Pct;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::ffi::methods::{CLUSTER_METHODS, Kind, POOL_METHODS, RUN_OPTIONS};
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use lifecycle_driver::{
    DocumentSet, Driver, GatewayDocument, Operation, PoolDriver, ProfileDocument, ReplaceOptions,
    Risk, RunOptions, SavedPlan,
};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};
use testbed::{Fault, FaultKind, Testbed};

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::{maas_client, testbed_builder};

/// The options of each command, besides `timeout`, which all have.
const TABLE: [(&str, &str); 22] = [
    (
        "apply cluster",
        "plan max_lost approve_repave wait_for_approval ignore_blockers prune fail_fast",
    ),
    (
        "apply gateway",
        "plan max_lost approve_repave wait_for_approval ignore_blockers prune fail_fast manifest bootstrap_kubeconfig",
    ),
    ("apply profile", "plan"),
    (
        "apply pools",
        "plan max_lost allow ignore_windows fail_fast",
    ),
    (
        "apply set",
        "plan max_lost approve_repave wait_for_approval ignore_blockers prune allow ignore_windows manifest bootstrap_kubeconfig concurrency fail_fast",
    ),
    ("scale cluster", "plan max_lost"),
    ("replace cluster", "plan max_lost approve_repave"),
    ("resize_gateway gateway", "plan"),
    (
        "upgrade_gateway gateway",
        "plan max_lost approve_repave ignore_blockers",
    ),
    ("service cluster", "plan allow"),
    ("service pools", "plan allow ignore_windows"),
    ("repair cluster", "allow"),
    ("repair pools", "allow ignore_windows"),
    ("reconcile pools", "allow ignore_windows"),
    ("abort cluster", ""),
    ("force_delete cluster", ""),
    ("delete cluster", "plan"),
    ("delete_gateway gateway", "plan"),
    ("delete_profile profile", "plan"),
    ("delete pools", "plan allow"),
    ("destroy pools", "plan allow"),
    ("delete set", "plan allow concurrency fail_fast"),
];

/// Returns an option with a value that stops a command on which it has an effect, for Rust and as JSON.
fn sample(option: &str, plan: &SavedPlan) -> (RunOptions, Value) {
    let none = RunOptions::new();
    match option {
        "timeout" => (none.timeout(Duration::from_millis(1)), json!(1)),
        "plan" => (none.plan(plan), json!(plan)),
        "max_lost" => (none.max_lost(Pct::Count(0)), json!(0)),
        "approve_repave" => (none.approve_repave(true), json!(true)),
        "wait_for_approval" => (none.wait_for_approval(true), json!(true)),
        "ignore_blockers" => (none.ignore_blockers(true), json!(true)),
        "prune" => (none.prune(true), json!(true)),
        "allow" => (none.allow([Risk::NoDrain]), json!(["no_drain"])),
        "ignore_windows" => (none.ignore_windows(true), json!(true)),
        "manifest" => (none.manifest("unused"), json!("unused")),
        "bootstrap_kubeconfig" => (none.bootstrap_kubeconfig("unused"), json!("unused")),
        "concurrency" => (none.concurrency(2), json!(2)),
        "fail_fast" => (none.fail_fast(true), json!(true)),
        _ => panic!("the table has no column for `{option}`"),
    }
}

/// The number of events of a run that has succeeded.
type Run = LocalBoxFuture<'static, Result<usize, Error>>;

fn run<T: 'static>(mut operation: Operation<T>) -> Run {
    Box::pin(async move {
        let mut events = 0;
        while operation.next().await.is_some() {
            events += 1;
        }
        operation.finish().await.map(|_| events)
    })
}

struct Row<'a> {
    command: &'static str,
    driver: AnyDriver,
    /// The target and the own arguments, as the bindings send them.
    call: (Value, Value),
    start: &'a dyn Fn(&RunOptions) -> Run,
}

impl Row<'_> {
    fn options(&self) -> Vec<&'static str> {
        let (_, options) = TABLE.iter().find(|it| it.0 == self.command).unwrap();
        options.split_whitespace().chain(["timeout"]).collect()
    }

    /// Returns the errors of the Rust method and of the bindings' entry point.
    async fn fail_with(&self, option: &str, plan: &SavedPlan) -> [Error; 2] {
        let (mut options, value) = sample(option, plan);
        let (target, mut arguments) = self.call.clone();
        arguments[option] = value;
        if option == "max_lost" && self.options().contains(&"approve_repave") {
            options.approve_repave = Some(true);
            arguments["approve_repave"] = json!(true);
        }

        let method = self.command.split(' ').next().unwrap();
        let call = json!({"target": target, "arguments": arguments});
        let from_bindings = async { self.driver.start(method, &call)?.finish().await };
        let cell = format!("{} with {option}", self.command);
        let from_rust = (self.start)(&options).await.expect_err(&cell);
        [from_rust, from_bindings.await.expect_err(&cell)]
    }

    async fn check_rejections(&self, testbed: &Testbed, plan: &SavedPlan) {
        testbed.history().clear();
        let all = RUN_OPTIONS.iter().map(|option| option.parameter.name);
        for option in all.filter(|option| !self.options().contains(option)) {
            for error in self.fail_with(option, plan).await {
                let is_named = error.message().contains(&format!("`{option}`"));
                let is_rejected = error.kind() == ErrorKind::InvalidInput && is_named;
                assert!(is_rejected, "{} with {option}: {error}", self.command);
            }
        }
        assert_eq!(testbed.history().requests().len(), 0, "{}", self.command);
    }

    /// `plan` is for something else, and the command must have work that takes down a machine if it has `max_lost`.
    async fn check_limits(&self, testbed: &Testbed, plan: &SavedPlan) {
        self.check_rejections(testbed, plan).await;
        for option in self.options() {
            let codes: &[&str] = match option {
                "timeout" => &["TIMEOUT"],
                "max_lost" => &["TOO_MANY_LOST"],
                "plan" => &["PLAN_CHANGED", "INVALID_INPUT"],
                _ => continue,
            };
            if option == "timeout" {
                testbed
                    .faults()
                    .inject(Fault::new("*", "*", FaultKind::Delay { ms: 5000 }));
            }
            let errors = self.fail_with(option, plan).await;
            testbed.faults().clear();
            for error in errors {
                let is_limit =
                    codes.contains(&error.code()) && !error.message().contains("no effect");
                assert!(is_limit, "{} with {option}: {error}", self.command);
            }
        }
        let writes = write_summaries(testbed);
        assert!(writes.is_empty(), "{}: {writes:?}", self.command);
    }

    /// Also runs the command, which must report its progress.
    async fn check(&self, testbed: &Testbed, plan: &SavedPlan) {
        self.check_limits(testbed, plan).await;
        let options = RunOptions::new().approve_repave(self.options().contains(&"approve_repave"));
        let events = (self.start)(&options).await;
        assert_ne!(
            events.unwrap_or_else(|it| panic!("{}: {it}", self.command)),
            0
        );
    }
}

fn row<'a>(
    command: &'static str,
    driver: &(impl Clone + Into<AnyDriver>),
    call: (Value, Value),
    start: &'a dyn Fn(&RunOptions) -> Run,
) -> Row<'a> {
    Row {
        command,
        driver: driver.clone().into(),
        call,
        start,
    }
}

fn named(name: &str) -> (Value, Value) {
    (json!(name), json!({}))
}

fn written(document: &impl serde::Serialize) -> (Value, Value) {
    (json!({"fields": document}), json!({}))
}

fn pools(name: &str, release: &str) -> lifecycle_driver::PoolsDocument {
    let pool = format!("{{name: web, size: 1, image: ubuntu/{release}}}");
    format!("{{name: {name}, pools: [{pool}]}}")
        .parse()
        .unwrap()
}

async fn plan_of_other_pools(testbed: &Testbed) -> SavedPlan {
    let driver = PoolDriver::new(maas_client(testbed));
    let preview = driver.preview(&pools("other", "jammy")).await.unwrap();
    preview.agreement.unwrap()
}

#[test]
fn table_has_every_operation() {
    let methods = CLUSTER_METHODS.iter().chain(POOL_METHODS);
    for method in methods.filter(|method| method.kind == Kind::Operation) {
        let mut rows = TABLE.iter().map(|(command, _)| command.split(' ').next());
        assert!(rows.any(|it| it == Some(method.name)), "{}", method.name);
    }
}

/// Checks the commands that both cluster drivers have, on a cluster with two workers.
macro_rules! check_cluster_commands {
    ($driver:expr, $name:expr, $pool:expr, $testbed:expr, $plan:expr) => {{
        let (driver, name, testbed, plan) = ($driver, $name, $testbed, $plan);
        let with = |options: &RunOptions| driver.with_options(options);
        let options = ReplaceOptions::new().pool($pool);
        let call = (json!(name), json!({"pool": $pool}));
        let start = |it: &RunOptions| run(with(it).replace(name, &options));
        row("replace cluster", driver, call, &start).check_limits(testbed, plan).await;

        let call = (json!(name), json!({"size": 1}));
        let start = |it: &RunOptions| run(with(it).scale(name, None, 1));
        row("scale cluster", driver, call, &start).check(testbed, plan).await;

        let start = |it: &RunOptions| run(with(it).service(name, &ServiceOptions::new()));
        row("service cluster", driver, named(name), &start).check_rejections(testbed, plan).await;
        let start = |it: &RunOptions| run(with(it).repair(name, &RepairOptions::new()));
        row("repair cluster", driver, named(name), &start).check_rejections(testbed, plan).await;
        let start = |it: &RunOptions| run(with(it).abort(name));
        row("abort cluster", driver, named(name), &start).check_limits(testbed, plan).await;
        let start = |it: &RunOptions| run(with(it).delete(name));
        row("delete cluster", driver, named(name), &start).check(testbed, plan).await;
    }};
}

#[tokio::test(start_paused = true)]
async fn palette_clusters() {
    let mut lab = ProfilesFixture::start_with(testbed_builder().healthy(true).machines(80)).await;
    lab.fields["workers"][0]["size"] = json!(2);
    lab.apply().await.unwrap();
    let plan = &plan_of_other_pools(&lab.testbed).await;

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let (driver, testbed, document) = (&lab.driver, &lab.testbed, lab.document());
    let set = DocumentSet::new([document.clone()]).unwrap();
    let call = (json!({"documents": [{"fields": lab.fields}]}), json!({}));
    let start = |it: &RunOptions| run(driver.apply_set(&set, it));
    row("apply set", driver, call.clone(), &start)
        .check_limits(testbed, plan)
        .await;
    let start = |it: &RunOptions| run(driver.delete_set(&set, it));
    row("delete set", driver, call, &start)
        .check_limits(testbed, plan)
        .await;

    let start = |it: &RunOptions| run(driver.apply(&document, it));
    row("apply cluster", driver, written(&lab.fields), &start)
        .check(testbed, plan)
        .await;
    let start = |it: &RunOptions| {
        run(driver
            .with_options(it)
            .repair("shop", &RepairOptions::new()))
    };
    row("repair cluster", driver, named("shop"), &start)
        .check_limits(testbed, plan)
        .await;
    let call = (json!("shop"), json!({"reason": "a test"}));
    let start = |it: &RunOptions| run(driver.with_options(it).force_delete("shop", "a test"));
    row("force_delete cluster", driver, call, &start)
        .check_limits(testbed, plan)
        .await;
    check_cluster_commands!(driver, "shop", "workers", testbed, plan);
}

#[tokio::test]
async fn cluster_api_clusters() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let (driver, testbed) = (&management.driver, &management.testbed);
    let plan = &plan_of_other_pools(testbed).await;

    document.workers[0].machines.min_cpu -= 1;
    let start = |it: &RunOptions| run(driver.apply(&document, it));
    row("apply cluster", driver, written(&document), &start)
        .check_limits(testbed, plan)
        .await;
    check_cluster_commands!(driver, "edge", &*document.workers[0].name, testbed, plan);
}

#[tokio::test(start_paused = true)]
async fn gateways_and_profiles() {
    let lab = ProfilesFixture::start_with(testbed_builder().healthy(true).machines(120)).await;
    let folder = tempfile::tempdir().unwrap();
    let (testbed, plan) = (&lab.testbed, &plan_of_other_pools(&lab.testbed).await);
    let driver: &Driver = &lab
        .driver
        .clone()
        .gateway_manifest(folder.path().join("manifest"));
    let with = |options: &RunOptions| driver.with_options(options);

    let gateway = |cpus: u32| -> GatewayDocument {
        let machines = format!("{{resource_pool: pool-a, min_cpu: {cpus}, min_memory_mib: 8192}}");
        let text = format!("{{name: north, domain: lab.test, size: 1, machines: {machines}}}");
        text.parse().unwrap()
    };
    driver.apply(&gateway(4), &RunOptions::new()).await.unwrap();
    let start = |it: &RunOptions| run(driver.apply(&gateway(8), it));
    row("apply gateway", driver, written(&gateway(8)), &start)
        .check_limits(testbed, plan)
        .await;

    testbed.palette().offer_gateway_upgrade();
    let start = |it: &RunOptions| run(driver.upgrade_gateway("north", it));
    row("upgrade_gateway gateway", driver, named("north"), &start)
        .check(testbed, plan)
        .await;
    let call = (json!("north"), json!({"size": 3}));
    let start = |it: &RunOptions| run(with(it).resize_gateway("north", 3));
    row("resize_gateway gateway", driver, call, &start)
        .check(testbed, plan)
        .await;
    let start = |it: &RunOptions| run(with(it).delete_gateway("north"));
    row("delete_gateway gateway", driver, named("north"), &start)
        .check(testbed, plan)
        .await;

    let text = "{name: web, version: 1.0.0, type: add-on, packs: [{name: nginx, version: 1.13.1}]}";
    let profile: ProfileDocument = text.parse().unwrap();
    let start = |it: &RunOptions| run(with(it).apply_profile(&profile));
    row("apply profile", driver, written(&profile), &start)
        .check(testbed, plan)
        .await;
    let start = |it: &RunOptions| run(with(it).delete_profile("web@1.0.0"));
    row("delete_profile profile", driver, named("web@1.0.0"), &start)
        .check(testbed, plan)
        .await;
}

#[tokio::test(start_paused = true)]
async fn machine_pools() {
    let testbed = &testbed_builder().healthy(true).start().await.unwrap();
    let (driver, plan) = (
        &PoolDriver::new(maas_client(testbed)),
        &plan_of_other_pools(testbed).await,
    );
    let with = |options: &RunOptions| driver.with_options(options);
    driver.apply(&pools("lab", "jammy")).await.unwrap();

    let document = pools("lab", "noble");
    let start = |it: &RunOptions| run(with(it).apply(&document));
    row("apply pools", driver, written(&document), &start)
        .check(testbed, plan)
        .await;
    let options = ServiceOptions::new().allow_power_cut(true);
    let call = (written(&document).0, json!({"allow_power_cut": true}));
    let start = |it: &RunOptions| run(with(it).service(&document, &options));
    row("service pools", driver, call, &start)
        .check(testbed, plan)
        .await;
    let start = |it: &RunOptions| run(with(it).repair(&document, &RepairOptions::new()));
    row("repair pools", driver, written(&document), &start)
        .check_limits(testbed, plan)
        .await;
    let start = |it: &RunOptions| run(with(it).reconcile(document.clone()));
    row("reconcile pools", driver, written(&document), &start)
        .check_limits(testbed, plan)
        .await;

    let start = |it: &RunOptions| run(with(it).delete("lab"));
    row("delete pools", driver, named("lab"), &start)
        .check_limits(testbed, plan)
        .await;
    let start = |it: &RunOptions| run(with(it).destroy(&document));
    row("destroy pools", driver, written(&document), &start)
        .check(testbed, plan)
        .await;
}
