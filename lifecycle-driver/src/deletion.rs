//! Cluster deletion, shared by Palette and Cluster API: waits until MAAS has released the machines, and finds
//! leftovers.

use std::fmt;
use std::future::Future;

use call_definitions::data;
use lifecycle_core::{MachineStatus, Millis, duration_text};
use maas_client::DnsResource;
use sdk_transport::{Clock, Error, ErrorKind, Suggestion, message, write_escaped};

use crate::gate::{Effect, Progress, Proposal};
use crate::inventory::is_being_released;
use crate::inventory::region_erasure::ERASE_ON_RELEASE_SETTING;
use crate::maas_access::MaasAccess;
use crate::plan::format_count;
use crate::plan::line::LineKind;
use crate::plan::render::{PlanView, display_as_plan};
use crate::plan::safety_limits::OperationLimits;
use crate::plan::settings::REGION_ERASES;
use crate::plan::text::format_names;
use crate::problem::problems_to_error;
use crate::reconcile::operation::HasWarnings;
use crate::reconcile::{Awaited, Next, Reconciler, Reporter, Requeue, reconcile};
use crate::releases::{NOT_VERIFIED, ReleaseRecord};
use crate::status::{ObservedMachine, ObservedNode, Status, count};
use crate::{EventKind, Problem, Resource, ResourceKind, SavedPlan, WatchOptions};

/// Maximum wait for machines after the cluster is deleted. It does not apply while MAAS is releasing a machine, because
/// erasing disks can take a day.
const RELEASE_TIMEOUT_MS: Millis = 30 * 60_000;

/// The detail of a leftover that the driver cannot see in MAAS, and therefore cannot release either.
const UNKNOWN_MACHINE: &str = "Palette still listed its node; its MAAS status is unknown";

/// The effects of deleting a cluster, a gateway or machine pools.
#[data]
pub struct DeletionPreview {
    /// The name of the cluster, gateway or machine pools.
    pub name: String,
    /// The hostnames of the machines that will be released.
    pub machines: Vec<String>,
    /// Problems that prevent the deletion.
    pub blockers: Vec<Problem>,
    /// Problems that do not prevent the deletion, such as checks that were skipped.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// The plan to save and approve. Absent if there are blockers.
    pub agreement: Option<SavedPlan>,
}

impl DeletionPreview {
    /// Returns the effect of a deletion, with the gate's verdict. A deletion's preview shows no limits.
    pub(crate) fn of(proposal: &Proposal) -> Self {
        let verdict = proposal.review(&OperationLimits::default());
        let mut warnings = proposal.skipped_checks.clone();
        warnings.extend(proposal.accepted_harms());
        Self::new(proposal.effect.to_saved_plan(), verdict.blockers, warnings)
    }

    /// Like [`Self::of`], for a deletion that releases machines. Its plan says whether MAAS erases their disks.
    pub(crate) async fn with_erasure(
        mut proposal: Proposal,
        maas: Option<&maas_client::Client>,
    ) -> Self {
        add_region_erasure(&mut proposal, maas).await;
        proposal.effect.base.unchecked = proposal.protections.list_unchecked(&proposal.effect);
        Self::of(&proposal)
    }

    /// Returns the gate's input for the verdict on several deletions. The blockers include the protected machines.
    pub(crate) fn into_proposal(self, name: &str) -> Proposal {
        let Some(needed) = self.agreement.as_ref().map(SavedPlan::decode) else {
            return Proposal::rejected(name, problems_to_error(&self.blockers));
        };
        let is_gone = needed.uid.is_none();
        let settings = needed.settings.clone().unwrap_or_default();
        let mut proposal = Proposal::new(Effect::new(needed));
        proposal.effect.settings = settings;
        if is_gone {
            proposal.progress = Progress::Cleanup;
        }
        proposal
    }

    fn new(agreement: SavedPlan, blockers: Vec<Problem>, warnings: Vec<Problem>) -> Self {
        let machines = agreement.lost.iter().chain(&agreement.unfinished);
        let machines = machines.filter(|resource| resource.kind == ResourceKind::Machine);
        let mut machines: Vec<String> = machines.map(|resource| resource.name.clone()).collect();
        machines.sort();
        Self {
            name: agreement.name.clone(),
            machines,
            agreement: blockers.is_empty().then_some(agreement),
            blockers,
            warnings,
        }
    }

    /// Returns whether the deletion can proceed.
    #[must_use]
    pub fn feasible(&self) -> bool {
        self.blockers.is_empty()
    }

    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        if let Some(saved) = &self.agreement {
            return PlanView::of_saved_plan(saved, shows_all).with_warnings(&self.warnings);
        }
        let mut view = PlanView::new(&self.name, None, shows_all);
        view.kind = "Deletion of";
        if !self.machines.is_empty() {
            view.add_row(
                LineKind::Remove,
                "machines".to_owned(),
                view.names(&self.machines),
            );
        }
        view.with_problems(&self.blockers, &self.warnings, &Default::default())
    }
}

display_as_plan!(DeletionPreview);

/// The error code of deleting a cluster or gateway that has `deletion_protection`.
pub const DELETION_PROTECTED: &str = "E_DELETION_PROTECTED";

pub(crate) fn protection_error(kind: ResourceKind, name: &str) -> Error {
    let message = format!("cannot delete {kind} \"{name}\": it has `deletion_protection`");
    Error::refused(DELETION_PROTECTED, message)
        .with_hint("remove `deletion_protection` from its document, and apply the document first")
}

/// A user who cannot read the setting can still delete.
async fn add_region_erasure(proposal: &mut Proposal, maas: Option<&maas_client::Client>) {
    let setting = match maas {
        Some(maas) => maas
            .configuration()
            .get(ERASE_ON_RELEASE_SETTING)
            .await
            .ok(),
        None => None,
    };
    let erases = setting.map_or_else(
        || "unknown".to_owned(),
        |value| (value != false).to_string(),
    );
    proposal.effect.settings.set(REGION_ERASES, erases);
}

/// Adds whether MAAS erases released machines, if the deletion has a saved plan to compare that with.
pub(crate) async fn with_erasure_if_planned(
    mut proposal: Proposal,
    maas: Option<&maas_client::Client>,
    limits: &OperationLimits,
) -> Proposal {
    if limits.agreement.is_some() {
        add_region_erasure(&mut proposal, maas).await;
    }
    proposal
}

/// The result of deleting a cluster or a gateway.
#[data]
pub struct DeletedCluster {
    /// The name of the cluster or gateway.
    pub name: String,
    /// The UID that it had. Absent if it was already deleted.
    pub uid: Option<String>,
    /// Seconds until all machines were released, on the driver's clock.
    pub duration_s: u32,
    /// Its former machines, with their current MAAS status. The label is `not verified` if MAAS has not shown whether a
    /// machine is released. Such an entry without a hostname stands for machines that could not be identified.
    pub machines: Vec<ObservedMachine>,
    /// Resources that you must remove manually. Normally empty.
    pub leftovers: Vec<Leftover>,
    /// MAAS DNS names of its API server, which Palette never removes. They are harmless.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dns_names: Vec<Leftover>,
    /// Objects that remain in the Cluster API management cluster. They are harmless.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub objects: Vec<Leftover>,
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for DeletedCluster {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

/// The error code for a deletion that has left machines allocated. The error's details are the [`DeletedCluster`].
pub const LEFTOVERS: &str = "E_LEFTOVERS";

impl DeletedCluster {
    /// Fails with [`LEFTOVERS`] if a machine is known to be still allocated.
    pub(crate) fn check_released(self) -> Result<Self, Error> {
        let is_machine = |leftover: &Leftover| leftover.resource.kind == ResourceKind::Machine;
        let count = self.leftovers.iter().filter(|it| is_machine(it)).count();
        if count == 0 {
            return Ok(self);
        }

        let machines = format_count(count, "machine");
        let message = format!(
            "\"{}\" was deleted, but left {machines} allocated",
            self.name
        );
        let error = self
            .leftovers
            .iter()
            .fold(Error::refused(LEFTOVERS, message), |error, leftover| {
                error.with_evidence("left behind", leftover.to_string())
            });
        Err(error
            .with_hint("check that nothing uses these machines, and release them in MAAS")
            .with_details(serde_json::json!(self)))
    }

    /// Returns the result of a deletion that has failed with [`LEFTOVERS`].
    ///
    /// # Errors
    /// Any other error, unchanged.
    pub fn from_error(error: Error) -> Result<Self, Error> {
        let details = error.details().filter(|_| error.code() == LEFTOVERS);
        let deleted = details.and_then(|details| serde_json::from_value(details.clone()).ok());
        deleted.ok_or(error)
    }
}

impl fmt::Display for DeletedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = duration_text(self.duration_s);
        write_escaped!(f, "{} was deleted in {time}", self.name)?;
        let releasing = self
            .machines
            .iter()
            .filter(|machine| is_machine_releasing(machine));
        if let count @ 1.. = releasing.count() {
            write!(
                f,
                "; MAAS is still releasing {}",
                format_count(count, "machine")
            )?;
        }

        let machines = self.machines.iter();
        let unverified = machines.filter(|machine| machine.label == NOT_VERIFIED);
        let unverified: Vec<String> = unverified.map(|it| it.hostname.clone()).collect();
        if unverified.iter().any(String::is_empty) {
            f.write_str("; the release of its machines was not verified")?;
        } else if !unverified.is_empty() {
            let hostnames = format_names(&unverified);
            write_escaped!(f, "; the release of {hostnames} was not verified")?;
        }

        f.write_str(match (&*self.leftovers, &*self.dns_names, &*self.objects) {
            ([], [], []) => "",
            ([], _, []) if !unverified.is_empty() => "; the DNS name of its API server remains:",
            ([], _, []) => "; only the DNS name of its API server remains:",
            ([], ..) => "; these harmless resources remain:",
            _ => "; these resources remain and need manual cleanup:",
        })?;
        let all = [&self.leftovers, &self.dns_names, &self.objects];
        let mut all = all.into_iter().flatten();
        all.try_for_each(|leftover| write!(f, "\n  {leftover:#}"))
    }
}

/// A resource that still exists after a deletion.
#[data(Eq)]
pub struct Leftover {
    /// The remaining resource.
    pub resource: Resource,
    /// The reason why it counts as a leftover.
    pub detail: String,
    /// The shell command that removes the resource, if its ID is known. First check that nothing uses the resource.
    pub command: Option<String>,
}

impl Leftover {
    pub(crate) fn new(resource: Resource, detail: String) -> Self {
        Self {
            command: resource
                .cleanup_command()
                .map(|command| command.to_string()),
            resource,
            detail,
        }
    }
}

/// One line. The alternate form, `{:#}`, puts the hint on a second line.
impl fmt::Display for Leftover {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let removal = match &*self.detail {
            UNKNOWN_MACHINE => "if it is unused, have a MAAS administrator release it".to_owned(),
            _ => self.resource.leftover_removal_hint(),
        };
        write_escaped!(f, "{}: {}", self.resource, self.detail)?;
        f.write_str(if f.alternate() { "\n    hint: " } else { "; " })?;
        write_escaped!(f, "{removal}")
    }
}

/// Returns the MAAS DNS names of a deleted cluster's API server, which the Cluster API provider leaves behind.
///
/// If `hosts` is empty, returns the names that match the provider's pattern and have no address.
pub(crate) async fn leftover_dns_names(
    maas: Option<&maas_client::Client>,
    cluster: &str,
    hosts: &[String],
    nodes: &[ObservedNode],
    report: &Reporter,
) -> Vec<Leftover> {
    let Some(maas) = maas else {
        return Vec::new();
    };
    let names = match maas.dns_resources().list(&Default::default()).await {
        Ok(names) => names,
        Err(error) => {
            report.emit(EventKind::LookFailed {
                code: error.code().to_owned(),
                message: format!("cannot check for leftover DNS names: {error}"),
            });
            return Vec::new();
        }
    };

    // A name that points to other machines belongs to another cluster with the same name.
    let is_node = |ip: &String| nodes.iter().any(|node| node.addresses.contains(ip));
    let is_leftover = |name: &&DnsResource| match hosts {
        [] => {
            name.ip_addresses
                .iter()
                .flat_map(|address| &address.ip)
                .all(is_node)
                && is_api_server_dns_name(&name.fqdn, cluster)
        }
        hosts => hosts.contains(&name.fqdn),
    };

    let names = names.iter().filter(is_leftover);
    names
        .map(|name| {
            Leftover::new(
                Resource::dns_name(&name.fqdn, name.id),
                "not removed by the Cluster API provider for MAAS".to_owned(),
            )
        })
        .collect()
}

/// Returns the cluster in a name that matches the provider's pattern, such as `edge-lab-3f9a0c.maas`.
pub(crate) fn cluster_of_api_server_dns_name(fqdn: &str) -> Option<&str> {
    let (cluster, suffix) = fqdn.split('.').next()?.rsplit_once('-')?;
    (suffix.len() == 6 && suffix.bytes().all(|byte| byte.is_ascii_hexdigit())).then_some(cluster)
}

fn is_api_server_dns_name(fqdn: &str, cluster: &str) -> bool {
    cluster_of_api_server_dns_name(fqdn) == Some(cluster)
}

fn is_machine_releasing(machine: &ObservedMachine) -> bool {
    !machine.back && is_being_released(machine.status)
}

pub(crate) fn find_unreleased_machines(
    status: &Status,
    resource_of: impl Fn(&ObservedMachine) -> Resource,
) -> Vec<Leftover> {
    let machines = status
        .unreleased_machines()
        .filter(|machine| !is_machine_releasing(machine));
    let leftovers = machines.map(|machine| {
        Leftover::new(
            resource_of(machine),
            format!("its MAAS status is {}", machine.label),
        )
    });
    leftovers.collect()
}

/// Returns the unknown machines of `abandoned`, whose nodes Palette will not delete. Those nodes are the only evidence.
pub(crate) fn find_abandoned_machines(abandoned: &Status, last: &Status) -> Vec<Leftover> {
    let is_still_unknown = |node: &&ObservedNode| {
        let mut listed = last.machines.iter();
        abandoned.unknown_machines.contains(&node.name)
            && !listed.any(|machine| node.runs_on(&machine.system_id, &machine.hostname))
    };
    let nodes = abandoned.nodes.iter().filter(is_still_unknown);
    let leftovers = nodes.map(|node| {
        Leftover::new(
            Resource::machine(&node.name, node.system_id.clone()),
            UNKNOWN_MACHINE.to_owned(),
        )
    });
    leftovers.collect()
}

/// Returns the machines for the result of a deletion that has found no record of them.
pub(crate) fn list_unrecorded_machines(
    name: &str,
    maas: &MaasAccess,
    report: &Reporter,
) -> Vec<ObservedMachine> {
    let record = ReleaseRecord::lost();
    let status = Status {
        at_ms: report.now_ms(),
        ..Status::default()
    };
    if let Some(warning) = record.unverified_warning(name, &status, !maas.is_unknown()) {
        report.warn(warning);
    }
    record.list_unverified(&status)
}

/// Describes the wait for a machine's release. `label` is its current MAAS status.
pub(crate) fn awaited_release(hostname: &str, label: &str) -> Awaited {
    let hint = message![
        "erasing disks can take a day; in any other status, check that MAAS reaches the machine's BMC, or inspect it with ",
        Suggestion::call_on("machine(…)", "diagnose").for_object(hostname)
    ];
    let machine = format!("machine \"{hostname}\" in MAAS");
    Awaited::new("status_name", &machine, "be Ready", hint).with_evidence("MAAS status", label)
}

pub(crate) fn cluster_deleting_error(name: &str) -> Error {
    Error::new(
        ErrorKind::StateConflict,
        format!("cluster \"{name}\" is being deleted"),
    )
    .with_hint("apply the document again after the deletion has finished, or use another name")
}

/// The part of a cluster deletion that differs between back ends.
pub(crate) trait DeletionBackend: Send {
    /// Reads the cluster and its former machines, and reports changes.
    fn observe(&mut self, report: &Reporter) -> impl Future<Output = Result<Status, Error>> + Send;

    /// Requests the deletion. Succeeds if the cluster is already deleted.
    fn delete(&mut self) -> impl Future<Output = Result<(), Error>> + Send;

    /// See [`Reconciler::awaited`].
    fn awaited(&self) -> Option<Awaited> {
        None
    }

    fn timeout_error(&self) -> Error;
}

/// Deletes a cluster and waits until MAAS has released its machines.
pub(crate) struct DeletionReconciler<L> {
    cluster: L,
    is_requested: bool,
    /// Whether to finish as soon as the cluster is deleted, without waiting for its machines.
    is_forced: bool,
    deleted_at_ms: Option<Millis>,
    last_status: Status,
    /// The highest number of machines that a poll has found in use.
    most_in_use: u32,
}

impl<L: DeletionBackend> DeletionReconciler<L> {
    pub(crate) fn new(cluster: L, is_forced: bool) -> Self {
        Self {
            cluster,
            is_requested: false,
            is_forced,
            deleted_at_ms: None,
            last_status: Status::default(),
            most_in_use: 0,
        }
    }

    pub(crate) async fn run(
        mut self,
        clock: &Clock,
        options: &WatchOptions,
        report: &Reporter,
    ) -> Result<Status, Error> {
        let outcome = Box::pin(reconcile(&mut self, clock, options, report)).await;
        match outcome {
            // MAAS finishes releasing the remaining machines by itself.
            Err(error) if error.kind() == ErrorKind::Timeout && self.deleted_at_ms.is_some() => {}
            outcome => outcome?,
        }
        Ok(self.last_status)
    }
}

impl<L: DeletionBackend> Reconciler for DeletionReconciler<L> {
    type Observation = Status;
    type Step = ();

    async fn observe(&mut self, report: &Reporter) -> Result<Status, Error> {
        if !self.is_requested {
            return Ok(Status::default());
        }
        self.last_status = self.cluster.observe(report).await?;
        self.most_in_use = self
            .most_in_use
            .max(self.last_status.count_machines_in_use());
        let mut machines = self.last_status.machines.iter();
        // The cluster's provider can request disk erasure even if the region's setting is off.
        if machines.any(|machine| machine.status == MachineStatus::DiskErasing) {
            report.clear_eta();
        }
        Ok(self.last_status.clone())
    }

    fn plan(&mut self, status: Status) -> Result<Next<()>, Error> {
        if !self.is_requested {
            return Ok(Next::Execute(()));
        }
        if !status.is("Deleted") {
            return Ok(Next::Wait);
        }
        let deleted_at_ms = *self.deleted_at_ms.get_or_insert(status.at_ms);
        let all_released = status.machines.iter().all(|machine| machine.back);
        let release_timed_out = status.at_ms.saturating_sub(deleted_at_ms) >= RELEASE_TIMEOUT_MS
            && !status.machines.iter().any(is_machine_releasing);
        Ok(if all_released || release_timed_out || self.is_forced {
            Next::Done
        } else {
            Next::Wait
        })
    }

    async fn execute(&mut self, (): (), _: &Reporter) -> Result<Requeue, Error> {
        self.cluster.delete().await?;
        self.is_requested = true;
        Ok(Requeue::Now)
    }

    fn may_poll_less_often(&self) -> bool {
        true
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        let total = count(self.last_status.machines.iter()).max(self.most_in_use);
        let back = total - self.last_status.count_machines_in_use();
        let percent = back * 95 / total.max(1);
        Some((u8::try_from(percent).unwrap_or(100), back, total))
    }

    fn awaited(&self) -> Option<Awaited> {
        let mut machines = self.last_status.machines.iter();
        let releasing = machines.find(|machine| is_machine_releasing(machine));
        let unreleased = self
            .deleted_at_ms
            .and(self.last_status.unreleased_machines().next());
        match releasing.or(unreleased) {
            Some(machine) => Some(awaited_release(&machine.hostname, &machine.label)),
            None => self.cluster.awaited(),
        }
    }

    fn timeout_error(&self) -> Error {
        self.cluster.timeout_error()
    }
}
