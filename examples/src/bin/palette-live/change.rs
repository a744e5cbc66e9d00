//! What a user does to a cluster, done to one that may be changed, and put back.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::pin::{Pin, pin};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{Either, select};
use lifecycle_core::spec::{ClusterDocument, WorkerPoolDocument};
use lifecycle_driver::doctor::Calls;
use lifecycle_driver::{APPROVAL_NEEDED, Driver, EventKind, UpdateOptions, UpdatedCluster};
use palette_client::{Client, ClusterState, Error, ErrorKind};

use crate::record::Recorder;

/// Put on the nodes for a moment.
const LABEL: &str = "palette-maas-live";

/// The cluster that may be changed, and how.
pub(crate) struct Trial {
    pub(crate) driver: Driver,
    pub(crate) palette: Client,
    pub(crate) cluster: String,
    pub(crate) may_replace_nodes: bool,
    pub(crate) record: Option<PathBuf>,
}

/// The cluster before it is changed.
struct Before {
    uid: String,
    document: ClusterDocument,
    /// The place of the worker pool that is changed.
    pool: usize,
}

/// One change, and the cluster as it leaves it.
struct Step {
    name: &'static str,
    about: &'static str,
    document: ClusterDocument,
}

/// Completes at the next Ctrl-C.
type Interrupt = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Listens from this call on. From then on Ctrl-C does not end the program by itself.
fn listen() -> Interrupt {
    let mut interrupt: Interrupt = Box::pin(tokio::signal::ctrl_c().map(drop).fuse());
    // The first poll listens.
    let _ = interrupt.as_mut().now_or_never();
    interrupt
}

/// The result of `work`, unless Ctrl-C comes first: then it stops where it is.
async fn unless<T>(
    interrupt: &mut Interrupt,
    work: impl Future<Output = Result<T, Error>>,
) -> Result<T, Error> {
    tokio::select! {
        ended = work => ended,
        () = interrupt => Err(Error::new(ErrorKind::Cancelled, "stopped by Ctrl-C")),
    }
}

impl Trial {
    /// Makes the changes one after the other. Whatever happens, the cluster is put back as it was; `false` if Ctrl-C was pressed.
    pub(crate) async fn run(&self, table: &mut Calls) -> bool {
        let Some(before) = table.make("cluster.describe", self.before()).await else {
            return true;
        };
        let mut interrupt = listen();
        let mut stopped: Option<ErrorKind> = None;
        for step in before.steps(self.may_replace_nodes) {
            println!("{}", step.about);
            let change = async {
                let changed = unless(&mut interrupt, self.change(&before.uid, &step)).await;
                changed.inspect_err(|error| stopped = Some(error.kind()))
            };
            if table.make(step.name, change).await.is_none() {
                break;
            }
        }
        let Some(kind) = stopped else {
            return true;
        };
        let name = &self.cluster;
        let mut interrupt = listen();
        println!("restoring {name}; press Ctrl-C to keep its current state");
        let put_back = unless(&mut interrupt, self.put_back(&before));
        if table.make("restore", put_back).await.is_none() {
            println!("{name} was not restored. Originally, {}", before.in_words());
        }
        kind != ErrorKind::Cancelled
    }

    async fn put_back(&self, before: &Before) -> Result<UpdatedCluster, Error> {
        // Palette may still carry out a call that was stopped.
        self.palette.clock().sleep(Duration::from_secs(10)).await;
        self.update(&before.uid, &before.document).await
    }

    /// The cluster as it is, if it can be changed and put back.
    async fn before(&self) -> Result<Before, Error> {
        let refused = |why: &str| Error::invalid_input(format!("{} {why}", self.cluster));
        let found = self.palette.clusters().find(&self.cluster).await?;
        let gateways = self.palette.gateways().list().await?;
        let mut gateways = gateways.iter();
        if gateways.any(|gateway| gateway.metadata.name == self.cluster) {
            return Err(refused("is a gateway, on which other clusters depend"));
        }
        if found.status.state != Some(ClusterState::Running) {
            return Err(refused("is not running, so it cannot be changed"));
        }
        let document = self.driver.describe(&self.cluster).await?;
        let preview = self.driver.preview(&document).await?;
        if !preview.changes.is_empty() || !preview.feasible || preview.needs_approval {
            let why = format!(
                "could not be restored afterwards: applying its own description would change it\n{preview}"
            );
            return Err(refused(&why));
        }
        let mut pools = document.workers.iter();
        let Some(pool) = pools.position(|pool| pool.bounds().is_none()) else {
            return Err(refused("has no worker pool without an autoscaler"));
        };
        Ok(Before {
            uid: found.metadata.uid,
            document,
            pool,
        })
    }

    async fn change(&self, uid: &str, step: &Step) -> Result<UpdatedCluster, Error> {
        let preview = self.driver.preview(&step.document).await?;
        if !self.may_replace_nodes && (preview.needs_approval || !preview.replaces.is_empty()) {
            let message = format!(
                "this change replaces nodes; pass --replace-nodes to allow that\n{preview}"
            );
            return Err(Error::refused(APPROVAL_NEEDED, message));
        }
        let Some(file) = self.file_of(step) else {
            return self.update(uid, &step.document).await;
        };
        let mut recorder = Recorder::begin(&self.palette, uid, Some(file), step.about).await?;
        let updated = {
            let update = pin!(self.update(uid, &step.document));
            let recording = pin!(recorder.follow(|_| ()));
            match select(update, recording).await {
                Either::Left((updated, _)) => updated?,
                // The cluster is gone, which the update will say.
                Either::Right(((), update)) => update.await?,
            }
        };
        recorder.finish().await?;
        Ok(updated)
    }

    /// Each change is a recording: `rollout.json` becomes `rollout-grow.json`.
    fn file_of(&self, step: &Step) -> Option<PathBuf> {
        let file = self.record.as_ref()?;
        let part = |part: Option<&OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
        let (stem, ending) = (part(file.file_stem()), part(file.extension()));
        let ending = if ending.is_empty() { "json" } else { &ending };
        Some(file.with_file_name(format!("{stem}-{}.{ending}", step.name)))
    }

    /// Applies the document to the cluster, and prints the events.
    async fn update(&self, uid: &str, document: &ClusterDocument) -> Result<UpdatedCluster, Error> {
        let found = self.palette.clusters().find(&self.cluster).await?;
        if found.metadata.uid != uid {
            let message = format!("{} was deleted and recreated during the test", self.cluster);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        let options = UpdateOptions::new().approve_repave(self.may_replace_nodes);
        let mut operation = self.driver.update(document, &options);
        while let Some(event) = operation.next().await {
            println!("  {event}");
            if matches!(event.kind, EventKind::RepavePending { .. }) && !self.may_replace_nodes {
                let message = "Palette would replace nodes; pass --replace-nodes to allow that";
                return Err(Error::refused(APPROVAL_NEEDED, message));
            }
        }
        operation.finish().await
    }
}

impl Before {
    /// The changes in their order. The last one leaves the cluster as it was.
    fn steps(&self, may_replace_nodes: bool) -> Vec<Step> {
        let changed = |from: &ClusterDocument, change: &dyn Fn(&mut WorkerPoolDocument)| {
            let mut document = from.clone();
            change(&mut document.workers[self.pool]);
            document
        };
        let grown = changed(&self.document, &|pool| pool.size += 1);
        let labelled = changed(&grown, &|pool| {
            pool.labels.insert(LABEL.to_owned(), "true".to_owned());
        });
        // Palette makes new machines for any other requirement, also for one that the same machines meet.
        let replaced = changed(&labelled, &|pool| {
            let memory_mib = &mut pool.machines.min_memory_mib;
            *memory_mib = match *memory_mib {
                0..=256 => 257,
                more => more - 1,
            };
        });
        let step = |name, about, document: &ClusterDocument| Step {
            name,
            about,
            document: document.clone(),
        };
        let mut steps = vec![
            step("grow", "A worker pool gets one more node.", &grown),
            step(
                "label",
                "The nodes of a worker pool get a label.",
                &labelled,
            ),
        ];
        if may_replace_nodes {
            steps.extend([
                step(
                    "replace",
                    "The machine constraints of a worker pool change.",
                    &replaced,
                ),
                step(
                    "replace-again",
                    "The machine constraints of a worker pool change.",
                    &labelled,
                ),
            ]);
        }
        steps.push(step(
            "shrink",
            "A worker pool loses one node, and its nodes lose a label.",
            &self.document,
        ));
        steps
    }

    /// What is changed, as it was.
    fn in_words(&self) -> String {
        let pool = &self.document.workers[self.pool];
        format!(
            "the pool {} had size {}, required {} MiB of memory, and its nodes had no label {LABEL}",
            pool.name, pool.size, pool.machines.min_memory_mib
        )
    }
}
