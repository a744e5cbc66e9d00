//! Applies typical changes to a test cluster, then restores it.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::pin::{Pin, pin};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{Either, select};
use lifecycle_core::spec::{ClusterDocument, WorkerPoolDocument};
use lifecycle_driver::doctor::Calls;
use lifecycle_driver::{APPROVAL_NEEDED, AppliedCluster, ApplyOptions, Driver};
use palette_client::{Client, ClusterState, Error, ErrorKind};

use crate::record::Recorder;

/// Temporary node label.
const TEST_NODE_LABEL: &str = "palette-maas-live";

/// The cluster under test, and the test options.
pub(crate) struct ChangeTest {
    pub(crate) driver: Driver,
    pub(crate) palette: Client,
    pub(crate) cluster: String,
    pub(crate) may_replace_nodes: bool,
    pub(crate) record: Option<PathBuf>,
}

/// The cluster before it is changed.
struct OriginalState {
    uid: String,
    document: ClusterDocument,
    /// Index of the worker pool to change.
    pool: usize,
}

/// One change, and the document that applies it.
struct Step {
    name: &'static str,
    about: &'static str,
    document: ClusterDocument,
}

/// Completes at the next Ctrl-C.
type Interrupt = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Installs the Ctrl-C handler immediately. After this call, Ctrl-C no longer terminates the process.
fn install_ctrl_c_handler() -> Interrupt {
    let mut interrupt: Interrupt = Box::pin(tokio::signal::ctrl_c().map(drop).fuse());
    // The first poll installs the handler.
    let _ = interrupt.as_mut().now_or_never();
    interrupt
}

/// Runs `work`, and cancels it on Ctrl-C.
async fn run_cancellable<T>(
    interrupt: &mut Interrupt,
    work: impl Future<Output = Result<T, Error>>,
) -> Result<T, Error> {
    tokio::select! {
        ended = work => ended,
        () = interrupt => Err(Error::new(ErrorKind::Cancelled, "stopped by Ctrl-C")),
    }
}

impl ChangeTest {
    /// Applies the changes in order, and restores the cluster even after a failure. Returns `false` after Ctrl-C.
    pub(crate) async fn run(&self, table: &mut Calls) -> bool {
        let Some(before) = table
            .make("cluster.describe", self.read_original_state())
            .await
        else {
            return true;
        };

        let mut interrupt = install_ctrl_c_handler();
        let mut stopped: Option<ErrorKind> = None;
        for step in before.build_steps(self.may_replace_nodes) {
            println!("{}", step.about);
            let change = async {
                let changed = run_cancellable(
                    &mut interrupt,
                    self.apply_and_record_step(&before.uid, &step),
                )
                .await;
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
        let mut interrupt = install_ctrl_c_handler();
        println!("restoring {name}; press Ctrl-C to keep its current state");
        let restore = run_cancellable(&mut interrupt, self.restore(&before));
        if table.make("restore", restore).await.is_none() {
            println!(
                "{name} was not restored. Originally, {}",
                before.describe_settings()
            );
        }
        kind != ErrorKind::Cancelled
    }

    async fn restore(&self, before: &OriginalState) -> Result<AppliedCluster, Error> {
        // Palette may still process a cancelled request.
        self.palette.clock().sleep(Duration::from_secs(10)).await;
        self.apply_document(&before.uid, &before.document).await
    }

    /// Reads the cluster's current state. Fails if the cluster cannot be safely changed and restored.
    async fn read_original_state(&self) -> Result<OriginalState, Error> {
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
        let is_restorable =
            preview.changes.is_empty() && preview.feasible && !preview.needs_approval;
        if !is_restorable {
            let why = format!(
                "could not be restored afterwards: applying its own description would change it\n{preview}"
            );
            return Err(refused(&why));
        }
        let mut pools = document.workers.iter();
        let Some(pool) = pools.position(|pool| pool.bounds().is_none()) else {
            return Err(refused("has no worker pool without an autoscaler"));
        };
        Ok(OriginalState {
            uid: found.metadata.uid,
            document,
            pool,
        })
    }

    async fn apply_and_record_step(&self, uid: &str, step: &Step) -> Result<AppliedCluster, Error> {
        let preview = self.driver.preview(&step.document).await?;
        let replaces_nodes = preview.needs_approval || !preview.replaces.is_empty();
        if replaces_nodes && !self.may_replace_nodes {
            let message = format!(
                "this change replaces nodes; pass --replace-nodes to allow that\n{preview}"
            );
            return Err(Error::refused(APPROVAL_NEEDED, message));
        }
        let Some(file) = self.recording_path(step) else {
            return self.apply_document(uid, &step.document).await;
        };
        let mut recorder =
            Recorder::start_recording(&self.palette, uid, Some(file), step.about).await?;
        let updated = {
            let update = pin!(self.apply_document(uid, &step.document));
            let recording = pin!(recorder.poll_until_deleted(|_| ()));
            match select(update, recording).await {
                Either::Left((updated, _)) => updated?,
                // The cluster was deleted. The update reports that error.
                Either::Right(((), update)) => update.await?,
            }
        };
        recorder.poll_until_settled().await?;
        Ok(updated)
    }

    /// Returns the recording file for a step: `rollout.json` becomes `rollout-grow.json`.
    fn recording_path(&self, step: &Step) -> Option<PathBuf> {
        let file = self.record.as_ref()?;
        let part = |part: Option<&OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
        let stem = part(file.file_stem());
        let ending = part(file.extension());
        let ending = if ending.is_empty() { "json" } else { &ending };
        Some(file.with_file_name(format!("{stem}-{}.{ending}", step.name)))
    }

    /// Applies the document to the cluster, and prints the events.
    async fn apply_document(
        &self,
        uid: &str,
        document: &ClusterDocument,
    ) -> Result<AppliedCluster, Error> {
        let found = self.palette.clusters().find(&self.cluster).await?;
        if found.metadata.uid != uid {
            let message = format!("{} was deleted and recreated during the test", self.cluster);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        let options = ApplyOptions::new().approve_repave(self.may_replace_nodes);
        let mut operation = self.driver.apply(document, &options);
        while let Some(event) = operation.next().await {
            println!("  {event}");
        }
        operation.finish().await
    }
}

impl OriginalState {
    /// Returns the changes in order. The last change restores the original document.
    fn build_steps(&self, may_replace_nodes: bool) -> Vec<Step> {
        let changed = |from: &ClusterDocument, change: &dyn Fn(&mut WorkerPoolDocument)| {
            let mut document = from.clone();
            change(&mut document.workers[self.pool]);
            document
        };
        let grown = changed(&self.document, &|pool| pool.size += 1);
        let labelled = changed(&grown, &|pool| {
            pool.labels
                .insert(TEST_NODE_LABEL.to_owned(), "true".to_owned());
        });
        // Palette replaces nodes after any constraint change, even if the current machines still match.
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

    /// Describes the original values of the settings that the test changes.
    fn describe_settings(&self) -> String {
        let pool = &self.document.workers[self.pool];
        format!(
            "the pool {} had size {}, required {} MiB of memory, and its nodes had no label {TEST_NODE_LABEL}",
            pool.name, pool.size, pool.machines.min_memory_mib
        )
    }
}
