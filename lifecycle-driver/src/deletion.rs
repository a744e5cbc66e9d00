//! Deleting a cluster: until MAAS has its machines back, and what is left then.

use std::fmt;
use std::future::Future;

use call_definitions::plain;
use lifecycle_core::{MachineStatus, Millis, duration_text};
use maas_client::DnsResource;
use sdk_transport::text::OneLine;
use sdk_transport::{Clock, Error, ErrorKind, write_escaped};

use crate::inventory::is_being_released;
use crate::reconcile::operation::Reporter;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::{Look, MachineSeen, count};
use crate::{Agreement, EventKind, Problem, Resource, ResourceKind, WatchOptions};

/// How long machines may take to come back to MAAS once Palette calls the cluster deleted. Those that MAAS is releasing may take longer: erasing disks
/// can last a day.
const RELEASE_TIMEOUT_MS: Millis = 30 * 60_000;

/// The setting of MAAS that has every machine erase its disks when it is released.
pub(crate) const ERASE_ON_RELEASE_SETTING: &str = "enable_disk_erasing_on_release";

/// What deleting something would do.
#[plain]
pub struct DeletionPreview {
    /// Its name.
    pub name: String,
    /// The host names of the machines that MAAS gets back.
    pub machines: Vec<String>,
    /// Why it cannot be deleted now.
    pub blockers: Vec<Problem>,
    /// What is lost, to agree to; absent if it cannot be deleted.
    pub agreement: Option<Agreement>,
}

impl DeletionPreview {
    pub(crate) fn new(agreement: Agreement, blockers: Vec<Problem>) -> Self {
        let machines = agreement.lost.iter().chain(&agreement.unfinished);
        let machines = machines.filter(|it| it.kind == ResourceKind::Machine);
        let mut machines: Vec<String> = machines.map(|it| it.name.clone()).collect();
        machines.sort();
        Self {
            name: agreement.name.clone(),
            machines,
            agreement: blockers.is_empty().then_some(agreement),
            blockers,
        }
    }

    /// Whether it can be carried out.
    #[must_use]
    pub fn feasible(&self) -> bool {
        self.blockers.is_empty()
    }
}

impl fmt::Display for DeletionPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, machines, .. } = self;
        match (self.feasible(), &**machines) {
            (false, _) => write_escaped!(f, "{name} cannot be deleted now")?,
            (true, []) => write_escaped!(f, "{name} will be deleted; it has no machines")?,
            (true, [machine]) => {
                write_escaped!(f, "{name} will be deleted, and MAAS gets {machine} back")?;
            }
            (true, all) => {
                let count = all.len();
                write_escaped!(
                    f,
                    "{name} will be deleted, and MAAS gets {count} machines back: "
                )?;
                write_escaped!(f, "{}", all.join(", "))?;
            }
        }
        let mut blockers = self.blockers.iter();
        blockers.try_for_each(|problem| write!(f, "\n  ✗ {}", OneLine(problem)))
    }
}

/// A cluster that is gone.
#[plain]
pub struct DeletedCluster {
    /// Its name.
    pub name: String,
    /// The uid that it had in Palette; absent if it was gone already.
    pub uid: Option<String>,
    /// How long it took until everything was given back, seconds on the driver's clock.
    pub duration_s: u32,
    /// The machines that it had, as MAAS shows them now.
    pub machines: Vec<MachineSeen>,
    /// What is left over and has to be removed by hand; empty when all is well.
    pub leftovers: Vec<Leftover>,
    /// The names of its API server in MAAS's DNS, which Palette never removes. They are in nobody's way.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dns_names: Vec<Leftover>,
    /// What was applied for it in a management cluster of Cluster API and stays there. It is in nobody's way.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub objects: Vec<Leftover>,
}

/// How long it took, and what is left over.
impl fmt::Display for DeletedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(
            f,
            "{} is deleted after {}; ",
            self.name,
            duration_text(self.duration_s)
        )?;
        let erased = self.machines.iter().filter(|it| is_releasing(it));
        match erased.count() {
            0 => {}
            1 => f.write_str("MAAS is still releasing 1 machine; ")?,
            count => write_escaped!(f, "MAAS is still releasing {count} machines; ")?,
        }
        f.write_str(match (&*self.leftovers, &*self.dns_names, &*self.objects) {
            ([], [], []) => "nothing is left over",
            ([], _, []) => "only the name of its API server is left",
            ([], ..) => "what is left is in nobody's way",
            _ => "left over are",
        })?;
        let left = self.leftovers.iter().chain(&self.dns_names);
        let mut left = left.chain(&self.objects);
        left.try_for_each(|leftover| write!(f, "\n  {}", OneLine(leftover)))
    }
}

/// Something that should be gone and is not.
#[plain(Eq)]
pub struct Leftover {
    /// What.
    pub resource: Resource,
    /// Why it counts as left over.
    pub detail: String,
}

impl fmt::Display for Leftover {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write_escaped!(
            f,
            "{}: {}; {}",
            self.resource,
            self.detail,
            self.resource.how_to_remove_leftover()
        )
    }
}

/// The names in MAAS's DNS under which the API server of a cluster that is gone was reached: the MAAS provider of Cluster API leaves them. Without
/// `hosts` those are meant that look like it and lead nowhere.
pub(crate) async fn leftover_dns_names(
    maas: &maas_client::Client,
    cluster: &str,
    hosts: &[String],
    report: &Reporter,
) -> Vec<Leftover> {
    let names = match maas.dns_resources().list(&Default::default()).await {
        Ok(names) => names,
        Err(error) => {
            report.emit(EventKind::LookFailed {
                code: error.code().to_owned(),
                message: format!("whether a DNS name is left over is not known: {error}"),
            });
            return Vec::new();
        }
    };
    let is_left = |name: &&DnsResource| match hosts {
        [] => name.ip_addresses.is_empty() && is_api_server_name(&name.fqdn, cluster),
        hosts => hosts.contains(&name.fqdn),
    };
    let names = names.iter().filter(is_left);
    names
        .map(|name| Leftover {
            resource: Resource::dns_name(&name.fqdn, name.id),
            detail: "the MAAS provider of Cluster API leaves the name of the API server".to_owned(),
        })
        .collect()
}

/// Whether the provider gives the API server of this cluster such a name: `edge-lab-3f9a0c.maas`.
fn is_api_server_name(fqdn: &str, cluster: &str) -> bool {
    let name = fqdn.split('.').next().unwrap_or_default();
    let suffix = name
        .strip_prefix(cluster)
        .and_then(|rest| rest.strip_prefix('-'));
    suffix.is_some_and(|suffix| {
        suffix.len() == 6 && suffix.bytes().all(|byte| byte.is_ascii_hexdigit())
    })
}

/// Whether MAAS is at work on giving the machine back.
fn is_releasing(machine: &MachineSeen) -> bool {
    !machine.back && is_being_released(machine.status)
}

/// The machines that MAAS does not have back, and will not have by itself.
pub(crate) fn leftover_machines(
    look: &Look,
    resource_of: impl Fn(&MachineSeen) -> Resource,
) -> Vec<Leftover> {
    let machines = look
        .unreleased_machines()
        .filter(|machine| !is_releasing(machine));
    let left = machines.map(|machine| Leftover {
        resource: resource_of(machine),
        detail: format!("MAAS calls it {}", machine.label),
    });
    left.collect()
}

/// Why nothing is done with a cluster that is on its way out.
pub(crate) fn being_deleted_error(name: &str) -> Error {
    Error::new(ErrorKind::StateConflict, format!("{name} is being deleted"))
        .with_hint("apply the document again when it is gone, or choose another name")
}

/// A cluster that goes: what each back end has of its own.
pub(crate) trait DeletionBackend: Send {
    /// The cluster as it is now, and the machines that it had. What is new is reported.
    fn observe(&mut self, report: &Reporter) -> impl Future<Output = Result<Look, Error>> + Send;

    /// Has it deleted. That it is gone already is no failure.
    fn delete(&mut self) -> impl Future<Output = Result<(), Error>> + Send;

    /// The error of a deletion that takes too long.
    fn timeout_error(&self) -> Error;
}

/// The deletion of a cluster, until MAAS has its machines back.
pub(crate) struct DeletionReconciler<'a, L> {
    cluster: &'a mut L,
    is_requested: bool,
    /// Whether it ends as soon as the cluster is forgotten.
    is_forced: bool,
    deleted_at_ms: Option<Millis>,
    last_status: Look,
}

impl<'a, L: DeletionBackend> DeletionReconciler<'a, L> {
    pub(crate) fn new(cluster: &'a mut L, is_forced: bool) -> Self {
        Self {
            cluster,
            is_requested: false,
            is_forced,
            deleted_at_ms: None,
            last_status: Look::default(),
        }
    }

    /// Only waits for a deletion that was sent.
    pub(crate) fn already_requested(mut self) -> Self {
        self.is_requested = true;
        self
    }

    /// Deletes the cluster and waits. Gives what was seen last.
    pub(crate) async fn run(
        mut self,
        clock: &Clock,
        options: &WatchOptions,
        report: &Reporter,
    ) -> Result<Look, Error> {
        let outcome = Box::pin(reconcile(&mut self, clock, options, report)).await;
        match outcome {
            // What is being released then comes back without anybody's help.
            Err(error) if error.kind() == ErrorKind::Timeout && self.deleted_at_ms.is_some() => {}
            outcome => outcome?,
        }
        Ok(self.last_status)
    }
}

impl<L: DeletionBackend> Reconciler for DeletionReconciler<'_, L> {
    type Observation = Look;
    type Step = ();

    async fn observe(&mut self, report: &Reporter) -> Result<Look, Error> {
        if !self.is_requested {
            return Ok(Look::default());
        }
        self.last_status = self.cluster.observe(report).await?;
        let mut machines = self.last_status.machines.iter();
        // Also where the region's settings do not say so: the provider of a cluster may ask for it.
        if machines.any(|machine| machine.status == MachineStatus::DiskErasing) {
            report.clear_eta();
        }
        Ok(self.last_status.clone())
    }

    fn plan(&mut self, look: Look) -> Result<Next<()>, Error> {
        if !self.is_requested {
            return Ok(Next::Execute(()));
        }
        if !look.is("Deleted") {
            return Ok(Next::Wait);
        }
        let gone_ms = *self.deleted_at_ms.get_or_insert(look.at_ms);
        let are_back = look.machines.iter().all(|machine| machine.back);
        let has_waited = look.at_ms.saturating_sub(gone_ms) >= RELEASE_TIMEOUT_MS
            && !look.machines.iter().any(is_releasing);
        Ok(match are_back || has_waited || self.is_forced {
            true => Next::Done,
            false => Next::Wait,
        })
    }

    async fn execute(&mut self, (): (), _: &Reporter) -> Result<Requeue, Error> {
        self.cluster.delete().await?;
        self.is_requested = true;
        Ok(Requeue::Now)
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        let machines = &self.last_status.machines;
        let back = count(machines.iter().filter(|machine| machine.back));
        let total = count(machines.iter());
        let percent = back * 95 / total.max(1);
        Some((u8::try_from(percent).unwrap_or(100), back, total))
    }

    fn timeout_error(&self) -> Error {
        self.cluster.timeout_error()
    }
}
