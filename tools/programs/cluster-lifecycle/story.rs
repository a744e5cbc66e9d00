//! The five stages of the demo, from reading the document to deleting the cluster.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Plan, Strategy, Verb, duration_text};
use lifecycle_driver::{ApplyOptions, Created, Difference, Driver, EventKind, Operation, document};
use palette_client::{ClusterProfileFilter, PackLayer};
use sdk_transport::ErrorKind;
use serde::Deserialize;
use testbed::SimClock;

use crate::ExitReason;
use crate::servers::Servers;
use crate::show::Reporter;

/// The default document, embedded in the binary.
const DEFAULT_DOCUMENT: &str = include_str!("../../../examples/cluster.yaml");

/// A force delete is certain to be rejected this soon after a deletion starts, because the minimum wait is 15 minutes.
const EARLY_FORCE_WINDOW_MS: i64 = 10 * 60_000;

/// The cluster document and its source location.
pub(crate) struct ClusterInput {
    pub(crate) file: String,
    pub(crate) document: ClusterDocument,
    pub(crate) positions: Positions,
}

impl ClusterInput {
    /// Reads the document, and prints all validation errors.
    pub(crate) fn read(path: Option<&Path>, show: &Reporter) -> Result<Self, ExitReason> {
        let (file, text) = match path {
            None => (
                "examples/cluster.yaml".to_owned(),
                DEFAULT_DOCUMENT.to_owned(),
            ),
            Some(path) => {
                let file = path.display().to_string();
                let text = std::fs::read_to_string(path)
                    .map_err(|error| ExitReason::Usage(format!("cannot read {file}: {error}")))?;
                (file, text)
            }
        };
        match document::read_checked_cluster(&text) {
            Ok((document, positions, _)) => Ok(Self {
                file,
                document,
                positions,
            }),
            Err(error) => {
                let error = error.in_file(&file);
                show.print_document_errors(&error);
                let count = error.findings().len();
                let s = if count == 1 { "" } else { "s" };
                Err(ExitReason::Usage(format!("{file} has {count} error{s}")))
            }
        }
    }

    pub(crate) fn name(&self) -> &str {
        &self.document.name
    }

    /// Returns the document with the next version of its cluster profile, or `None` if there is no newer version.
    pub(crate) async fn with_next_profile_version(
        &self,
        servers: &Servers,
    ) -> Result<Option<ClusterDocument>, ExitReason> {
        let Some(wanted) = &self.document.cluster_profile else {
            return Ok(None);
        };
        let (Some(name), Some(version)) = (&wanted.name, &wanted.version) else {
            return Ok(None);
        };

        let filter = ClusterProfileFilter::default().name(name);
        let listed = servers
            .palette
            .cluster_profiles()
            .list(&filter)
            .collect_all()
            .await?
            .complete()?;

        let mut versions: Vec<(Vec<u64>, String, String)> = Vec::new();
        for profile in listed
            .iter()
            .filter(|profile| profile.metadata.name == *name)
        {
            let own = (profile.spec.version.clone(), profile.metadata.uid.clone());
            let others = profile
                .spec
                .versions
                .iter()
                .map(|other| (other.version.clone(), other.uid.clone()));
            versions.extend(
                std::iter::once(own)
                    .chain(others)
                    .map(|(version, uid)| (version_parts(&version), version, uid)),
            );
        }
        versions.sort();
        let Some((_, next, uid)) = versions
            .into_iter()
            .find(|(numbers_of, ..)| *numbers_of > version_parts(version))
        else {
            return Ok(None);
        };

        let mut document = self.document.clone();
        if let Some(profile) = &mut document.cluster_profile {
            profile.version = Some(next);
        }
        if document.kubernetes_version.is_some() {
            let profile = servers.palette.cluster_profile(uid).get().await?;
            let packs = profile
                .spec
                .published
                .map(|published| published.packs)
                .unwrap_or_default();
            let kubernetes = packs
                .iter()
                .find(|pack| pack.layer == Some(PackLayer::Kubernetes));
            document.kubernetes_version = kubernetes.and_then(|pack| pack.version.parse().ok());
        }
        Ok(Some(document))
    }
}

fn version_parts(version: &str) -> Vec<u64> {
    version
        .split('.')
        .filter_map(|part| part.parse().ok())
        .collect()
}

/// Runs all stages. After a failure or Ctrl-C, lists the remaining resources.
pub(crate) async fn run_demo(
    servers: &Servers,
    input: &ClusterInput,
    show: &Reporter,
) -> Result<(), ExitReason> {
    let story = Demo {
        servers,
        show,
        created: Mutex::new(Created::default()),
    };
    let started = Instant::now();
    let started_ms = servers.now_ms();
    let result = story.run_all_stages(input).await;
    show.clear_progress();

    match result {
        Ok(()) => {
            let simulated = match &servers.testbed {
                Some(_) => {
                    let passed = u32::try_from((servers.now_ms() - started_ms) / 1000).unwrap_or(0);
                    format!(", {} of simulated time", duration_text(passed))
                }
                None => String::new(),
            };
            show.print_blank_line();
            show.print_success(
                "finished",
                &format!(
                    "Done in {:.0} s{simulated}.",
                    started.elapsed().as_secs_f64()
                ),
            );
            Ok(())
        }
        Err(ExitReason::Interrupted) => {
            story.report_remaining_resources("Stopped").await;
            Err(ExitReason::Interrupted)
        }
        Err(ExitReason::Failed(error)) => {
            show.print_operation_error(&error);
            story.report_remaining_resources("Failed").await;
            Err(ExitReason::AlreadyReported)
        }
        Err(stop) => Err(stop),
    }
}

/// Stage 1: prints the API URLs, the machine inventory and a summary of the document.
pub(crate) async fn print_inputs(
    servers: &Servers,
    input: &ClusterInput,
    show: &Reporter,
) -> Result<(), ExitReason> {
    show.print_stage_heading(1, "Input");

    let addresses = &servers.addresses;
    let project = addresses
        .project
        .as_deref()
        .map(|project| format!(", project {project}"))
        .unwrap_or_default();
    if servers.testbed.is_some() {
        let clock = match servers.speed {
            Some(speed) => format!("at {speed} times real time"),
            None => "in virtual time, which skips all waits".to_owned(),
        };
        show.print_labelled_value("servers", &format!("simulated, {clock}"));
    } else {
        show.print_labelled_value("servers", "REAL, from the environment variables");
    }
    show.print_labelled_value("MAAS", &addresses.maas_url);
    show.print_labelled_value("Palette", &format!("{}{project}", addresses.palette_url));
    if servers.testbed.is_some() {
        show.print_labelled_value("machines", &summarize_inventory(servers).await?);
    }

    let document = &input.document;
    let mut pools = vec![format!("control plane {}", document.control_plane.size)];
    pools.extend(
        document
            .workers
            .iter()
            .map(|pool| format!("{} {}", pool.name, pool.size)),
    );
    show.print_labelled_value(
        "document",
        &format!(
            "{}: cluster {}, {}",
            input.file,
            document.name,
            pools.join(", ")
        ),
    );
    Ok(())
}

/// Summarizes the machines of the simulated region.
async fn summarize_inventory(servers: &Servers) -> Result<String, ExitReason> {
    #[derive(Deserialize)]
    struct Brief {
        status_name: String,
    }
    let machines = servers
        .maas
        .machines()
        .list_as::<Brief>(&maas_client::MachineFilter::new())
        .await?
        .complete()?;
    let ready = machines
        .iter()
        .filter(|machine| machine.status_name == "Ready")
        .count();
    let version = servers.maas.version().await?.version;
    Ok(format!(
        "{} machines, {ready} of them Ready, copied from a real MAAS {version}",
        machines.len()
    ))
}

/// Returns a driver that can only create the cluster. The demo ends with a deletion, so it takes over no existing cluster.
async fn plan_creation(servers: &Servers, input: &ClusterInput) -> Result<Driver, ExitReason> {
    let preview = servers
        .driver
        .preview((&input.document, &input.positions))
        .await?;
    if !preview.is_new {
        let message = format!("cluster \"{}\" already exists", input.name());
        return Err(sdk_transport::Error::refused("E_NAME_TAKEN", message)
            .with_hint("choose another name in the document")
            .into());
    }

    let driver = servers.driver.clone();
    Ok(match &preview.agreement {
        Some(plan) => driver.plan(plan),
        None => driver,
    })
}

/// Stage 2: runs the preflight checks.
pub(crate) async fn run_preflight(
    servers: &Servers,
    input: &ClusterInput,
    show: &Reporter,
) -> Result<(), ExitReason> {
    show.print_stage_heading(2, "Preflight");
    let preflight = servers
        .driver
        .check((&input.document, &input.positions))
        .await;
    for check in &preflight.checks {
        show.print_preflight_check(check, &input.file);
    }
    if preflight.ok {
        return plan_creation(servers, input).await.map(drop);
    }
    let (errors, warnings): (Vec<_>, Vec<_>) =
        preflight.problems().partition(|problem| problem.is_error());
    let counted = |count: usize, what: &str| match count {
        1 => format!("1 {what}"),
        _ => format!("{count} {what}s"),
    };
    let mut found = counted(errors.len(), "error");
    if !warnings.is_empty() {
        found = format!("{found} and {}", counted(warnings.len(), "warning"));
    }
    show.print_error(&format!("the preflight found {found}; nothing was changed"));
    Err(ExitReason::AlreadyReported)
}

/// Describes the order and strategy of the pools' rolling updates.
fn describe_update_order(document: &ClusterDocument, plan: &Plan) -> String {
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let renewed: BTreeSet<&str> = actions
        .filter(|action| matches!(action.verb, Verb::Deploy { .. }))
        // Action IDs have the form "cluster/pool/node/verb".
        .filter_map(|action| action.id.split('/').nth(1))
        .collect();

    let control_plane = &document.control_plane;
    let pools = std::iter::once((
        &control_plane.name,
        control_plane.size,
        control_plane.rolling_update,
    ))
    .chain(
        document
            .workers
            .iter()
            .map(|pool| (&pool.name, pool.size, pool.rolling_update)),
    );

    let rolled: Vec<String> = pools
        .filter(|(name, ..)| renewed.contains(name.as_str()))
        .map(|(name, size, strategy)| {
            let how = match strategy {
                Strategy::ExpandFirst => {
                    "Expand First: each new node is ready before an old node is removed"
                }
                Strategy::ContractFirst => {
                    "Contract First: each old node is removed before its replacement is added"
                }
                Strategy::Custom { .. } => "custom surge and unavailability limits",
            };
            format!("{name} ({size} nodes, {how})")
        })
        .collect();

    if rolled.is_empty() {
        return "no node is replaced".to_owned();
    }
    rolled.join(", then ")
}

struct Demo<'a> {
    servers: &'a Servers,
    show: &'a Reporter,
    created: Mutex<Created>,
}

impl Demo<'_> {
    async fn run_all_stages(&self, input: &ClusterInput) -> Result<(), ExitReason> {
        self.servers
            .interrupt
            .run_cancellable(print_inputs(self.servers, input, self.show))
            .await?;
        self.servers
            .interrupt
            .run_cancellable(run_preflight(self.servers, input, self.show))
            .await?;
        self.run_create_stage(input).await?;
        self.run_upgrade_stage(input).await?;
        self.run_delete_stage(input).await
    }

    async fn run_create_stage(&self, input: &ClusterInput) -> Result<(), ExitReason> {
        self.show.print_stage_heading(3, "Create");
        let driver = self
            .servers
            .interrupt
            .run_cancellable(plan_creation(self.servers, input))
            .await?;
        let operation = driver.apply((&input.document, &input.positions), &ApplyOptions::new());
        let (cluster, _) = self.follow_operation(operation, None).await?;
        let text = format!(
            "{} is running and healthy after {}",
            cluster.name,
            duration_text(cluster.duration_s)
        );
        self.show.print_success("created", &text);
        Ok(())
    }

    async fn run_upgrade_stage(&self, input: &ClusterInput) -> Result<(), ExitReason> {
        self.show.print_stage_heading(4, "Plan and upgrade");
        let Some(next) = self
            .servers
            .interrupt
            .run_cancellable(input.with_next_profile_version(self.servers))
            .await?
        else {
            self.show.print_labelled_value(
                "upgrade",
                "skipped, because the profile has no newer version",
            );
            return Ok(());
        };

        let driver = &self.servers.driver;
        let preview = self
            .servers
            .interrupt
            .run_cancellable(async { Ok(driver.preview(&next).await?) })
            .await?;
        for change in &preview.changes {
            self.show
                .print_labelled_value("change", &change.to_string());
        }
        if !preview.changes.is_empty() {
            self.show
                .print_labelled_value("order", &describe_update_order(&next, &preview.plan));
        }

        let words = self.servers.driver.describe_plan(&preview.plan);
        let words = self
            .servers
            .interrupt
            .run_cancellable(async { words.await.map_err(ExitReason::from) })
            .await?;
        self.show.print_plan(&preview.plan, &words);
        self.show.print_blank_line();

        if self.servers.should_prompt && preview.needs_approval {
            let nodes = preview.replaces.join(", ");
            let question = format!("Palette will replace the nodes {nodes}. Approve?");
            if !self
                .servers
                .interrupt
                .run_cancellable(crate::prompt_yes_no(&question))
                .await?
            {
                self.show
                    .print_labelled_value("upgrade", "skipped, because it was not approved");
                return Ok(());
            }
        }

        let operation = driver.apply(&next, &ApplyOptions::new().approve_repave(true));
        let (updated, differences) = self.follow_operation(operation, None).await?;
        self.show.print_plan_comparison(
            preview.plan.duration_p50_s,
            updated.duration_s,
            &differences,
        );
        Ok(())
    }

    async fn run_delete_stage(&self, input: &ClusterInput) -> Result<(), ExitReason> {
        self.show.print_stage_heading(5, "Delete");
        let operation = self.servers.driver.delete(input.name());
        // Try a force delete only on the demo's own simulator.
        let forced = self.servers.testbed.as_ref().map(|_| input.name());
        let (gone, _) = self.follow_operation(operation, forced).await?;

        for machine in &gone.machines {
            self.show.print_json_only_value(
                "machine",
                &format!(
                    "{} ({}) is {}",
                    machine.hostname, machine.system_id, machine.label
                ),
            );
        }
        for name in &gone.dns_names {
            self.show
                .print_labelled_value("left in MAAS", &name.to_string());
        }

        let mut left: Vec<String> = gone.leftovers.iter().map(ToString::to_string).collect();
        if let Some(testbed) = &self.servers.testbed {
            // The testbed independently tracks the resources created since it started.
            left.extend(
                testbed.leftovers().into_iter().map(|left| {
                    format!("{} {} ({}): {}", left.kind, left.name, left.id, left.detail)
                }),
            );
        }

        if left.is_empty() {
            let text = format!(
                "The cluster is deleted, and all {} machines are released.",
                gone.machines.len()
            );
            self.show.print_success("leftovers", &text);
            return Ok(());
        }
        for left in left {
            self.show.print_nonfatal_problem("leftover", &left);
        }
        Err(ExitReason::AlreadyReported)
    }

    /// Prints an operation's events until it ends. If `forced` names a cluster, also demonstrates that an early force
    /// delete is rejected.
    async fn follow_operation<T>(
        &self,
        mut operation: Operation<T>,
        mut forced: Option<&str>,
    ) -> Result<(T, Vec<Difference>), ExitReason> {
        let started_ms = self.servers.now_ms();
        self.show.start_progress(started_ms);

        // At full speed, the simulator would finish the deletion before the force delete is tried.
        let hold = || {
            let testbed = self.servers.testbed.as_ref()?;
            Some(ClockPauseGuard::new(testbed.clock()))
        };
        let mut held = forced.and_then(|_| hold());

        let mut listed = Created::default();
        let mut differences = Vec::new();
        loop {
            let event = tokio::select! {
                event = operation.next() => event,
                () = self.servers.interrupt.wait() => {
                    self.track_resources(&mut listed, operation.created());
                    return Err(ExitReason::Interrupted);
                }
            };
            self.track_resources(&mut listed, operation.created());
            let Some(event) = event else { break };
            self.show.print_event(&event);

            match &event.kind {
                EventKind::State { state, .. } if state == "Deleting" => {
                    drop(held.take());
                    if let Some(name) = forced.take() {
                        let _pause = hold();
                        if self.servers.now_ms().saturating_sub(started_ms) < EARLY_FORCE_WINDOW_MS
                        {
                            self.try_early_force_delete(name).await?;
                        }
                    }
                }
                EventKind::Difference { difference } => differences.push(difference.clone()),
                // Resume the simulated clock, because the operation waits on it for its next poll.
                EventKind::Progress { .. } | EventKind::LookFailed { .. } => held = None,
                _ => {}
            }
        }

        drop(held);
        self.show.clear_progress();
        Ok((operation.finish().await?, differences))
    }

    async fn try_early_force_delete(&self, name: &str) -> Result<(), ExitReason> {
        let attempt = self
            .servers
            .driver
            .force_delete(name, "to show that it is too early");

        match self
            .servers
            .interrupt
            .run_cancellable(async { Ok(attempt.await) })
            .await?
        {
            Err(error) if error.code() == "E_FORCE_TOO_EARLY" => {
                self.show.print_force_delete_rejection(&error);
                Ok(())
            }
            // The deletion finished before the force delete arrived.
            Err(error) if matches!(error.code(), "NOT_FOUND" | "E_DELETED") => Ok(()),
            // The force delete is only a demonstration, so a transient error must not stop the deletion.
            Err(error)
                if error.is_retryable()
                    || matches!(
                        error.kind(),
                        ErrorKind::Connect
                            | ErrorKind::Transport
                            | ErrorKind::Timeout
                            | ErrorKind::Unavailable
                            | ErrorKind::ServerError
                    ) =>
            {
                self.show
                    .print_error(&format!("could not try an early force delete: {error}"));
                Ok(())
            }
            Err(error) => Err(error.into()),
            Ok(_) => Err(ExitReason::Failed(sdk_transport::Error::new(
                ErrorKind::Internal,
                "an early force delete was unexpectedly accepted",
            ))),
        }
    }

    /// Replaces an operation's previous resource list with its current one. Resources that it never listed are kept.
    fn track_resources(&self, listed: &mut Created, created: Created) {
        let mut all = self
            .created
            .lock()
            .unwrap_or_else(std::sync::PoisonError::into_inner);
        for resource in listed.resources() {
            all.remove(resource);
        }
        for resource in created.resources() {
            all.put(resource.clone());
        }
        *listed = created;
    }

    /// Prints the remaining resources, refreshed from the APIs if they are reachable.
    async fn report_remaining_resources(&self, why: &str) {
        let known = self
            .created
            .lock()
            .unwrap_or_else(std::sync::PoisonError::into_inner)
            .clone();
        let read_back = tokio::time::timeout(
            Duration::from_secs(10),
            self.servers.driver.read_back(&known),
        )
        .await;
        let (exists, doubt) = match read_back {
            Ok(Ok(mut exists)) => {
                // A resource that was requested but not found may still appear later.
                for resource in known.resources() {
                    if resource.uid.is_none() && exists.get(resource.kind).is_none() {
                        exists.put(resource.clone());
                    }
                }
                (exists, "")
            }
            _ => (
                known,
                " (last known state, because the APIs are unreachable)",
            ),
        };

        if exists.is_empty() {
            self.show
                .print_headline(&format!("{why}. Nothing was created."));
            return;
        }
        self.show
            .print_headline(&format!("{why}. These resources remain{doubt}:"));
        self.show.print_created_resources(&exists);
        if self.servers.testbed.is_some() {
            self.show.print_labelled_value("note", "the simulator stops with this demo; on a real MAAS and Palette, these resources would remain");
        }
    }
}

/// Pauses the simulated clock until dropped. The pause has a time limit, because client retries wait on this clock.
struct ClockPauseGuard {
    clock: SimClock,
    end: tokio::task::JoinHandle<()>,
}

impl ClockPauseGuard {
    const MAX_PAUSE: Duration = Duration::from_secs(3);

    fn new(clock: SimClock) -> Self {
        clock.pause();
        let end = tokio::spawn({
            let clock = clock.clone();
            async move {
                tokio::time::sleep(Self::MAX_PAUSE).await;
                clock.resume();
            }
        });
        Self { clock, end }
    }
}

impl Drop for ClockPauseGuard {
    fn drop(&mut self) {
        self.end.abort();
        self.clock.resume();
    }
}
