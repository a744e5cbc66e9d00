//! Checks that a change to a running cluster takes down the machines that the gate was shown, and no others.
//!
//! The same checks run on Palette, on the fake controllers and on Cluster API's real ones.

use std::collections::{BTreeMap, BTreeSet};
use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;
use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{
    APPROVAL_NEEDED, AppliedCluster, ApplyOptions, ClusterPreview, IN_MAINTENANCE, ObservedNode,
    Operation,
};
use maas_client::{CreateTag, UpdateTagNodes};
use sdk_transport::Error;
use testbed::Testbed;

use super::simulated_time::maas_client;

/// A run that is killed more often than this makes no progress.
const MAX_KILLS: usize = 40;

/// Returns the system IDs of the machines that have gone down since the last call.
pub(crate) type ReleaseLog<'a> = Box<dyn FnMut() -> Vec<String> + 'a>;

/// Returns the log of a back end that releases its machines in the simulated region.
pub(crate) fn releases_in_region(testbed: &Testbed) -> ReleaseLog<'static> {
    let mut changes = testbed.region().subscribe();
    Box::new(move || {
        let changes = std::iter::from_fn(|| changes.try_recv().ok());
        let released =
            changes.filter(|change| change.from == "Deployed" && change.to != "Deployed");
        released.map(|change| change.system_id).collect()
    })
}

#[derive(Clone, Copy, Debug)]
enum Protection {
    Maintenance,
    Lock,
}

impl Protection {
    const fn code(self) -> &'static str {
        match self {
            Self::Maintenance => IN_MAINTENANCE,
            Self::Lock => "FORBIDDEN",
        }
    }
}

/// A running cluster, and the document that it is changed to.
pub(crate) struct ClusterChange<'a> {
    pub(crate) driver: AnyDriver,
    pub(crate) testbed: &'a Testbed,
    pub(crate) document: ClusterDocument,
    pub(crate) count_writes: Box<dyn Fn() -> usize + 'a>,
    pub(crate) releases: ReleaseLog<'a>,
}

impl ClusterChange<'_> {
    pub(crate) async fn preview(&self) -> ClusterPreview {
        let preview = match &self.driver {
            AnyDriver::ClusterApi(driver) => driver.preview(&self.document).await,
            driver => {
                driver
                    .palette("a test")
                    .unwrap()
                    .preview(&self.document)
                    .await
            }
        };
        preview.unwrap()
    }

    fn apply(&self, options: &ApplyOptions) -> Operation<AppliedCluster> {
        match &self.driver {
            AnyDriver::ClusterApi(driver) => driver.apply(&self.document, options),
            driver => driver
                .palette("a test")
                .unwrap()
                .apply(&self.document, options),
        }
    }

    async fn nodes(&self) -> Vec<ObservedNode> {
        self.driver.status(&self.document.name).await.unwrap().nodes
    }

    fn system_id(&self, node: &ObservedNode) -> String {
        self.testbed
            .region()
            .machine_named(&node.name)
            .unwrap()
            .system_id
    }

    async fn set_protection(&self, node: &ObservedNode, protection: Protection, is_set: bool) {
        let (maas, system_id) = (maas_client(self.testbed), self.system_id(node));
        match protection {
            Protection::Lock if is_set => drop(maas.machine(system_id).lock(None).await.unwrap()),
            Protection::Lock => drop(maas.machine(system_id).unlock(None).await.unwrap()),
            Protection::Maintenance => {
                let update = if is_set {
                    UpdateTagNodes::new().add([system_id])
                } else {
                    UpdateTagNodes::new().remove([system_id])
                };
                maas.tags()
                    .update_nodes("maintenance", &update)
                    .await
                    .unwrap();
            }
        }
    }

    /// MAAS locks only deployed machines, and the fake controllers deploy none.
    async fn prepare_protections(&self, nodes: &[ObservedNode]) {
        let region = self.testbed.region();
        for node in nodes {
            let machine = region.machine_named(&node.name).unwrap();
            if machine.status == "Ready" {
                region.allocate(&machine.system_id, "admin", "").unwrap();
                region.deploy(&machine.system_id, "").unwrap();
                self.testbed
                    .clock()
                    .advance(Duration::from_secs(3600))
                    .await;
            }
        }

        let tags = maas_client(self.testbed).tags();
        if tags.get("maintenance").await.is_err() {
            tags.create("maintenance", &CreateTag::new()).await.unwrap();
        }
    }

    async fn expect_refusal(&self, options: &ApplyOptions, code: &str) -> Result<(), String> {
        let writes = (self.count_writes)();
        match self.apply(options).await {
            Err(error) if error.code() == code && (self.count_writes)() == writes => Ok(()),
            outcome => Err(format!(
                "expected {code} and no write: {:?}",
                outcome.map(drop)
            )),
        }
    }

    /// Protects each machine in turn. Returns the nodes that then stop the change, whatever options it has.
    async fn find_nodes_at_risk(
        &self,
        nodes: &[ObservedNode],
        protection: Protection,
    ) -> Result<BTreeSet<String>, String> {
        let everything = ApplyOptions::new()
            .approve_repave(true)
            .ignore_blockers(true);
        let mut at_risk = BTreeSet::new();
        for node in nodes {
            self.set_protection(node, protection, true).await;
            if !self.preview().await.feasible {
                self.expect_refusal(&everything, protection.code()).await?;
                at_risk.insert(node.name.clone());
            }
            self.set_protection(node, protection, false).await;
        }
        Ok(at_risk)
    }

    /// Checks that maintenance, a lock and a missing approval stop the change, and then applies it while every other
    /// machine is protected.
    pub(crate) async fn verify_protections(&mut self) -> Result<(), String> {
        let nodes = self.nodes().await;
        self.prepare_protections(&nodes).await;
        let preview = self.preview().await;

        let at_risk = self
            .find_nodes_at_risk(&nodes, Protection::Maintenance)
            .await?;
        let locked = self.find_nodes_at_risk(&nodes, Protection::Lock).await?;
        if at_risk != locked {
            return Err(format!(
                "maintenance protects {at_risk:?}, and a lock {locked:?}"
            ));
        }
        if preview.needs_approval {
            let unapproved = ApplyOptions::new().ignore_blockers(true);
            self.expect_refusal(&unapproved, APPROVAL_NEEDED).await?;
        }

        let bystanders: Vec<&ObservedNode> = nodes
            .iter()
            .filter(|node| !at_risk.contains(&node.name))
            .collect();
        let protections = [Protection::Maintenance, Protection::Lock];
        for protection in protections {
            for node in &bystanders {
                self.set_protection(node, protection, true).await;
            }
        }

        (self.releases)();
        let options = ApplyOptions::new().approve_repave(preview.needs_approval);
        self.apply(&options)
            .await
            .map_err(|error| describe_failure(&error))?;
        let remaining = self.nodes().await;
        if let Some(node) = bystanders
            .iter()
            .find(|node| remaining.iter().all(|other| other.uid != node.uid))
        {
            return Err(format!("{} was protected, and is gone", node.name));
        }

        for protection in protections {
            for node in &bystanders {
                self.set_protection(node, protection, false).await;
            }
        }
        self.check_losses(&preview, &nodes).await
    }

    /// Applies the change in runs that are killed ever later: at a write, or at an event while they wait.
    pub(crate) async fn verify_interruptions(&mut self) -> Result<(), String> {
        let nodes = self.nodes().await;
        let preview = self.preview().await;
        let options = ApplyOptions::new().approve_repave(preview.needs_approval);
        (self.releases)();

        for budget in 1..=MAX_KILLS {
            if let Some(outcome) = self.apply_until_killed(&options, budget).await {
                outcome.map_err(|error| format!("run {budget} {}", describe_failure(&error)))?;
                return self.check_losses(&preview, &nodes).await;
            }
        }
        Err(format!("does not finish in {MAX_KILLS} runs"))
    }

    /// Like [`Self::verify_interruptions`], under the saved plan. The finished change accepts that plan once more.
    pub(crate) async fn verify_resumed_plan(&mut self) -> Result<(), String> {
        let plan = self.preview().await.agreement;
        self.driver = self.driver.clone().with_limits(plan.as_ref(), None);
        self.verify_interruptions()
            .await
            .map_err(|failure| format!("under its plan, {failure}"))?;

        let repeated = self.apply(&ApplyOptions::new()).await;
        repeated
            .map(drop)
            .map_err(|error| format!("the repeated plan {}", describe_failure(&error)))
    }

    /// Returns `None` if the run was killed after `budget` writes or twice as many events.
    async fn apply_until_killed(
        &self,
        options: &ApplyOptions,
        budget: usize,
    ) -> Option<Result<AppliedCluster, Error>> {
        let last_write = (self.count_writes)() + budget;
        let mut operation = self.apply(options);
        for _ in 0..2 * budget {
            let event = {
                let mut next = pin!(operation.next());
                let unless_killed = poll_fn(|context| {
                    if (self.count_writes)() >= last_write {
                        return Poll::Ready(None);
                    }
                    next.as_mut().poll(context).map(Some)
                });
                unless_killed.await?
            };
            if event.is_none() {
                return Some(operation.finish().await);
            }
        }
        None
    }

    /// Compares the machines that went down with the saved plan of the preview, and checks that nothing is left to do.
    async fn check_losses(
        &mut self,
        preview: &ClusterPreview,
        before: &[ObservedNode],
    ) -> Result<(), String> {
        let plan = preview.agreement.as_ref().unwrap();
        let after = self.nodes().await;
        let mut unnamed: BTreeMap<String, u32> = BTreeMap::new();
        for node in before {
            let is_named = plan.lost.iter().any(|lost| lost.uid == node.uid);
            let stays = after.iter().any(|other| other.uid == node.uid);
            if is_named && stays {
                return Err(format!("{} was planned to go, and stayed", node.name));
            }
            if !is_named && !stays {
                *unnamed.entry(node.pool.clone()).or_default() += 1;
            }
        }
        if let Some((pool, count)) = unnamed
            .iter()
            .find(|(pool, count)| plan.chosen.get(*pool) < Some(*count))
        {
            return Err(format!(
                "pool {pool} lost {count} nodes that the plan lacks: {preview}"
            ));
        }

        // A back end may release the machines of a removed pool after the pool has disappeared.
        self.testbed
            .clock()
            .advance(Duration::from_secs(3600))
            .await;
        let released = (self.releases)().len();
        if released != plan.machines_lost() as usize {
            return Err(format!(
                "{released} machines went down, not {}: {preview}",
                plan.machines_lost()
            ));
        }

        let rest = self.preview().await;
        if !rest.feasible || !rest.changes.is_empty() || rest.unfinished.is_some() {
            return Err(format!("afterwards, something is left: {rest}"));
        }
        Ok(())
    }
}

fn describe_failure(error: &Error) -> String {
    format!("fails: {}", error.report())
}
