//! Concurrent controllers with the same goal, each killed at random points and restarted. They must converge and leave
//! nothing behind.

use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use lifecycle_driver::{ApplyOptions, ClusterApiDriver, Driver, Operation};
use maas_client::{Client, EventFilter, MachineFilter};
use sdk_transport::{Error, ErrorKind};
use testbed::Testbed;
use testbed::maas::MachineSummary;
use tokio::task::JoinSet;

use crate::support::case_runners::{assert_all_passed, run_in_parallel, seeded_random};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::pools_fixture::storage_pool;
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::{
    maas_client, maas_client_with_key, palette_driver, testbed_builder, watch_options,
};

/// Number of times that a controller is killed before it may finish.
const KILLS: u32 = 3;

/// The goal that all controllers share.
#[derive(Clone, Copy, Debug, Hash)]
enum Task {
    Create,
    Change,
    Delete,
}

#[derive(Clone, Copy, Debug)]
enum BackEnd {
    Palette,
    ClusterApi,
    Machines,
}

/// The simulated servers that all controllers share.
enum Environment {
    Region(Box<Testbed>, BackEnd),
    FakeManagementCluster(Box<FakeManagementCluster>),
}

#[derive(Clone)]
enum Controller {
    Palette(Box<Driver>),
    ClusterApi(Box<ClusterApiDriver>),
    Machines(Box<PoolDriver>),
}

const IMAGE: &str = "custom/u-2204-0-k-1335-0";

fn palette_document(task: Task) -> ClusterDocument {
    let (mut cluster, _) = example_cluster();
    cluster.control_plane.size = 1;
    if let Task::Change = task {
        cluster.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
        cluster.kubernetes_version = None;
        cluster.workers[0].size = 3;
    }
    cluster
}

fn cluster_api_document(task: Task) -> ClusterDocument {
    let mut cluster = palette_document(Task::Create);
    cluster.managed_by = ManagedBy::ClusterApi;
    cluster.features = Default::default();
    cluster.image = Some(IMAGE.into());
    cluster.kubernetes_version = "1.33.5".parse().ok();
    cluster.control_plane.machines.availability_zones.clear();
    if let Task::Change = task {
        cluster.control_plane.machines.min_cpu += 1;
        cluster.workers[0].machines.min_cpu -= 1;
        cluster.workers[0].size = 3;
    }
    cluster
}

fn pools_document(task: Task) -> PoolsDocument {
    match task {
        Task::Change => storage_pool(4, "a: 2"),
        _ => storage_pool(3, "a: 1"),
    }
}

/// Runs an operation, and drops it without cleanup after `steps` polls, as if its process were killed. Returns `None`
/// in that case.
async fn run_for_polls<T>(operation: Operation<T>, steps: u64) -> Option<Result<(), Error>> {
    let (mut running, mut remaining) = (pin!(operation.finish()), steps);
    poll_fn(|context| {
        if remaining == 0 {
            return Poll::Ready(None);
        }
        remaining -= 1;
        running
            .as_mut()
            .poll(context)
            .map(|ended| Some(ended.map(drop)))
    })
    .await
}

impl Environment {
    async fn start(back_end: BackEnd, seed: u64) -> Self {
        match back_end {
            BackEnd::ClusterApi => {
                Self::FakeManagementCluster(Box::new(FakeManagementCluster::start(IMAGE).await))
            }
            other => {
                let testbed = testbed_builder().seed(seed).start().await.unwrap();
                Self::Region(Box::new(testbed), other)
            }
        }
    }

    fn testbed(&self) -> &Testbed {
        match self {
            Self::Region(testbed, _) => testbed,
            Self::FakeManagementCluster(management) => &management.testbed,
        }
    }

    fn new_controller(&self) -> Controller {
        match self {
            Self::FakeManagementCluster(management) => {
                Controller::ClusterApi(Box::new(management.driver.clone()))
            }
            Self::Region(testbed, BackEnd::Palette) => {
                Controller::Palette(Box::new(palette_driver(testbed)))
            }
            Self::Region(testbed, _) => Controller::Machines(Box::new(
                PoolDriver::new(maas_client(testbed)).watch(watch_options()),
            )),
        }
    }

    fn check_no_leftovers(&self) -> Result<(), String> {
        let remaining = match self {
            Self::Region(testbed, _) => format!("{:?}", testbed.leftovers()),
            // Templates and add-ons remain, and `delete` lists them.
            Self::FakeManagementCluster(management) => {
                let objects = management.objects.lock().unwrap();
                let kinds = objects.all.keys().map(|(kind, _)| kind);
                let stays = |kind: &&String| ["Cluster", "Machine"].contains(&&***kind);
                format!("{:?}", kinds.filter(stays).collect::<Vec<_>>())
            }
        };
        match &*remaining {
            "[]" => Ok(()),
            remaining => Err(format!("left over: {remaining}")),
        }
    }
}

impl Controller {
    async fn run_task(&self, task: Task, steps: u64) -> Option<Result<(), Error>> {
        let approved = ApplyOptions::new().approve_repave(true);
        match (self, task) {
            (Self::Palette(driver), Task::Delete) => {
                run_for_polls(driver.delete("edge-lab"), steps).await
            }
            (Self::Palette(driver), _) => {
                run_for_polls(driver.apply(&palette_document(task), &approved), steps).await
            }
            (Self::ClusterApi(driver), Task::Delete) => {
                run_for_polls(driver.delete("edge-lab"), steps).await
            }
            (Self::ClusterApi(driver), _) => {
                let cluster = cluster_api_document(task);
                run_for_polls(driver.apply(&cluster, &approved), steps).await
            }
            (Self::Machines(driver), Task::Delete) => {
                run_for_polls(driver.delete("lab"), steps).await
            }
            (Self::Machines(driver), _) => {
                run_for_polls(driver.apply(&pools_document(task)), steps).await
            }
        }
    }

    /// The text of the preview, or `None` if nothing is left to do.
    async fn pending_work(&self, task: Task) -> Result<Option<String>, Error> {
        let preview = match self {
            Self::Palette(driver) => driver.preview(&palette_document(task)).await?,
            Self::ClusterApi(driver) => driver.preview(&cluster_api_document(task)).await?,
            Self::Machines(driver) => {
                let preview = driver.preview(&pools_document(task)).await?;
                return Ok((!preview.steps.is_empty()).then(|| preview.to_string()));
            }
        };
        let is_done = preview.changes.is_empty() && preview.replaces.is_empty();
        Ok((!is_done || preview.is_new).then(|| preview.to_string()))
    }
}

/// Runs a task to completion, killing and restarting the controller up to `KILLS` times.
async fn run_with_restarts(controller: Controller, task: Task, seed: u64) -> Result<(), String> {
    for stop in 0..KILLS {
        // Kill mostly early, and occasionally late.
        let most = 1_u64 << (4 + seeded_random((seed, stop)) % 9);
        let steps = seeded_random((seed, stop, "steps")) % most;
        match controller.run_task(task, steps).await {
            None => {}
            Some(ended) => return task_outcome(task, ended),
        }
    }
    let ended = controller.run_task(task, u64::MAX).await;
    task_outcome(task, ended.expect("it was not stopped"))
}

/// A controller that is late for a deletion finds nothing, which counts as success.
fn task_outcome(task: Task, ended: Result<(), Error>) -> Result<(), String> {
    match (task, ended) {
        (Task::Delete, Err(error)) if error.kind() == ErrorKind::NotFound => Ok(()),
        (_, ended) => ended.map_err(|error| error.to_string()),
    }
}

/// Runs the task on two to five controllers at once.
async fn run_concurrently(environment: &Environment, task: Task, seed: u64) -> Result<(), String> {
    let mut controllers = JoinSet::new();
    for number in 0..2 + seed % 4 {
        controllers.spawn(run_with_restarts(
            environment.new_controller(),
            task,
            seeded_random((seed, number)),
        ));
    }
    let ended = controllers.join_all().await.into_iter();
    let mut errors: Vec<String> = ended.filter_map(Result::err).collect();
    errors.dedup();
    if errors.is_empty() {
        Ok(())
    } else {
        Err(format!("{task:?}: {}", errors.join("; ")))
    }
}

/// Creates, changes and deletes, each with concurrent controllers.
async fn run_lifecycle(environment: Environment, seed: u64) -> Result<(), String> {
    let watcher = environment.new_controller();
    for task in [Task::Create, Task::Change] {
        run_concurrently(&environment, task, seeded_random((seed, task))).await?;
        let remaining = watcher.pending_work(task).await;
        if let Some(remaining) = remaining.map_err(|error| error.to_string())? {
            return Err(format!("{task:?}: something is left: {remaining}"));
        }
    }
    run_concurrently(&environment, Task::Delete, seed).await?;
    environment.check_no_leftovers()
}

/// One controller deletes while another is still applying. The deletion must win.
async fn delete_during_apply(back_end: BackEnd, seed: u64) -> Result<(), String> {
    let environment = Environment::start(back_end, seed).await;
    let (one, other) = (environment.new_controller(), environment.new_controller());
    one.run_task(Task::Create, u64::MAX).await;
    let deleting = async {
        // Let the other controller make some progress.
        for _ in 0..seeded_random(seed) % 8 {
            drop(other.pending_work(Task::Change).await);
        }
        other.run_task(Task::Delete, u64::MAX).await
    };
    let (applied, deleted) = tokio::join!(one.run_task(Task::Change, u64::MAX), deleting);
    task_outcome(Task::Delete, deleted.unwrap()).map_err(|error| format!("delete: {error}"))?;
    if let Err(error) = applied.unwrap()
        && !matches!(
            error.kind(),
            ErrorKind::StateConflict
                | ErrorKind::NotFound
                | ErrorKind::FailedState
                | ErrorKind::Refused
        )
    {
        return Err(format!("apply: {error}"));
    }
    environment.check_no_leftovers()
}

/// A second MAAS user applies, scales and deletes machine pools that are also named `lab`. Any step may be interrupted
/// or fail.
async fn act_as_other_user(testbed: &Testbed, seed: u64) {
    let user = PoolDriver::new(maas_client_with_key(testbed, testbed.maas_user_api_key()))
        .watch(watch_options());
    let mut file = storage_pool(2, "a: 3");
    let pool = &mut file.document.pools[0];
    (pool.min_size, pool.max_size) = (Some(1), Some(3));
    for step in 0..4 {
        let random = seeded_random((seed, step));
        let steps = match random % 3 {
            0 => random % 500,
            _ => u64::MAX,
        };
        match (step + seed) % 4 {
            1 => drop(
                user.scale("lab", None, 1 + u32::from(random.is_multiple_of(2)) * 2)
                    .await,
            ),
            3 => drop(run_for_polls(user.delete("lab"), steps).await),
            _ => drop(run_for_polls(user.apply(&file), steps).await),
        }
    }
    user.apply(&file).await.unwrap();
}

/// Fails if MAAS has an event of the administrator for a machine that `user1` owned at that time.
async fn check_admin_touched_no_user_machine(maas: &Client) -> Result<(), String> {
    let filter = EventFilter::new().level("DEBUG").limit(1000);
    for machine in maas.machines().list(&MachineFilter::new()).await.unwrap() {
        let filter = filter.clone().system_id([machine.system_id]);
        let events = maas.events().query(&filter).await.unwrap().events;
        let mut is_users = false;
        for event in events.into_iter().rev() {
            if event.kind == "User acquiring node" {
                is_users = event.username == "user1";
            } else if is_users && event.username == "admin" {
                return Err(format!("{}: {}", event.hostname, event.kind));
            }
        }
    }
    Ok(())
}

/// The administrator's controllers change, keep and delete their pools while a second user works on pools of the same
/// name.
async fn run_lifecycle_beside_other_user(seed: u64) -> Result<(), String> {
    let environment = Environment::start(BackEnd::Machines, seed).await;
    let (testbed, region) = (environment.testbed(), environment.testbed().region());
    let members_of = |owner: &str| {
        let mut machines = region.machines_that(|_, it| it.contains_key("palette-maas.node"));
        machines.retain(|machine| machine.owner.as_deref() == Some(owner));
        let state = |it: MachineSummary| (it.hostname, it.status, it.starts);
        machines.into_iter().map(state).collect::<Vec<_>>()
    };
    run_concurrently(&environment, Task::Create, seed).await?;
    let (changed, ()) = tokio::join!(
        run_concurrently(&environment, Task::Change, seed),
        act_as_other_user(testbed, seed)
    );
    changed?;
    let own = members_of("admin");
    let keep = PoolDriver::new(maas_client(testbed)).watch(watch_options());
    tokio::select! {
        ended = keep.reconcile(pools_document(Task::Change)).finish() => return Err(format!("watch: {ended:?}")),
        () = act_as_other_user(testbed, seed + 1) => {}
    }
    let theirs = members_of("user1");
    run_concurrently(&environment, Task::Change, seed + 1).await?;
    if own.len() != 4 || members_of("admin") != own {
        return Err(format!("{own:?} became {:?}", members_of("admin")));
    }
    keep.delete("lab")
        .await
        .map_err(|error| error.to_string())?;
    if theirs.is_empty() || members_of("user1") != theirs || !members_of("admin").is_empty() {
        return Err(format!("{theirs:?} became {:?}", members_of("user1")));
    }
    check_admin_touched_no_user_machine(&maas_client(testbed)).await
}

fn seed_count() -> u64 {
    match std::env::var_os("PROVE") {
        Some(_) => 50,
        None => 3,
    }
}

#[test]
fn two_maas_users_with_the_same_pool_name_never_release_each_others_machines() {
    let seeds: Vec<u64> = (0..seed_count()).collect();
    let outcomes = run_in_parallel(&seeds, async |(): &mut (), seed| {
        (
            format!("seed {seed}"),
            run_lifecycle_beside_other_user(*seed).await,
        )
    });
    assert_all_passed(outcomes);
}

#[test]
fn create_update_and_delete_succeed_on_maas_without_vm_host_support() {
    let back_ends = [BackEnd::Palette, BackEnd::ClusterApi, BackEnd::Machines];
    let outcomes = run_in_parallel(&back_ends, async |(): &mut (), back_end| {
        let environment = Environment::start(*back_end, 0).await;
        environment.testbed().region().upgrade_to_maas_4();
        (format!("{back_end:?}"), run_lifecycle(environment, 0).await)
    });
    assert_all_passed(outcomes);
}

#[test]
fn interrupted_concurrent_controllers_converge_without_leftovers() {
    let seeds = seed_count();
    let mut cases = Vec::new();
    for seed in 0..seeds {
        for back_end in [BackEnd::Palette, BackEnd::ClusterApi, BackEnd::Machines] {
            cases.extend([(back_end, seed, false), (back_end, seed, true)]);
        }
    }
    // With these seeds, both controllers start at the same instant.
    cases.extend(
        [6, 12]
            .into_iter()
            .filter(|seed| *seed >= seeds)
            .map(|seed| (BackEnd::Machines, seed, true)),
    );
    let outcomes = run_in_parallel(
        &cases,
        async |(): &mut (), (back_end, seed, is_deletion)| {
            if *is_deletion {
                let outcome = delete_during_apply(*back_end, *seed).await;
                (format!("{back_end:?}, deletion {seed}"), outcome)
            } else {
                (
                    format!("{back_end:?}, life {seed}"),
                    run_lifecycle(Environment::start(*back_end, *seed).await, *seed).await,
                )
            }
        },
    );
    assert_all_passed(outcomes);
}
