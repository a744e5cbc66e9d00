//! Pre-deployment checks that find problems before MAAS starts deploying.

use std::collections::{BTreeMap, BTreeSet};

use base64::{Engine, engine::general_purpose::STANDARD};
use sdk_transport::{
    Error, Suggestion,
    definition::{calls, model},
};

use super::{
    DeployAny, DeployOptions, Machine, Machines, NodeStatus, PowerState,
    disk_layout::{self, Severity},
    user_data_problems,
};
use crate::compatibility::ServerVersion;
use crate::{BootResource, Client, Interface, LinkMode, User};

/// A problem that prevents, or may prevent, a deployment.
#[model(key = "code")]
pub struct DeployProblem {
    /// The problem category: `status`, `locked`, `owner`, `power`, `root_filesystem`, `storage`, `network`,
    /// `addresses`, `image`, `kernel`, `tests`, `right`, `reserved`, `user_data` or `unreadable`.
    pub code: String,
    /// A description of the problem and how to fix it.
    pub message: String,
    /// Whether the problem is certain to make the deployment fail. If false, the deployment might still succeed.
    pub fatal: bool,
}

/// The result of checking whether a machine can be deployed.
#[model(key = "system_id")]
pub struct DeployCheck {
    /// The system ID of the machine.
    pub system_id: String,
    /// The hostname of the machine that was checked.
    pub hostname: String,
    /// Whether the check found no problem that would prevent the machine's deployment.
    pub deployable: bool,
    /// All problems that were found, both fatal and non-fatal.
    pub problems: Vec<DeployProblem>,
    /// The disks that the deployment wipes the start of: every disk that MAAS knows, partitioned or not. Empty for an
    /// ephemeral deployment.
    pub wiped_disks: Vec<String>,
}

/// The region data that pre-deployment checks need: images, the default release, free IP addresses and the user's
/// permissions.
///
/// Use this type to check machines that you have already listed. After the data is gathered, each check runs in memory.
/// [`Machines::check_deployment`] lists the machines and checks them in one call.
#[derive(Clone, Debug)]
pub struct DeployFacts {
    user: User,
    lacks_admin_rights: bool,
    version: ServerVersion,
    images: Vec<BootResource>,
    /// The images that [`Self::verify_images`] has found without a complete version.
    incomplete_images: Vec<BootResource>,
    /// The release that is deployed if none is named.
    default_series: String,
    /// The number of free IP addresses in each subnet that has auto-assign links.
    free: BTreeMap<i64, f64>,
}

struct Problems(Vec<DeployProblem>);

impl Problems {
    fn add(&mut self, severity: Severity, code: &str, message: impl Into<String>) {
        self.0.push(DeployProblem {
            code: code.to_owned(),
            message: message.into(),
            fatal: severity == Severity::Fatal,
            ..DeployProblem::default()
        });
    }
}

/// The number in a kernel's name, e.g. 2204 of `hwe-22.04-edge`.
fn kernel_release_number(kernel: &str) -> Option<u32> {
    let digits: String = kernel.chars().filter(char::is_ascii_digit).collect();
    digits.parse().ok()
}

/// The kernels that come with these images for an architecture.
fn available_kernels<'a>(
    images: impl IntoIterator<Item = &'a BootResource>,
    arch: &str,
) -> Vec<&'a str> {
    let all = images
        .into_iter()
        .filter_map(|image| image.architecture.split_once('/'));
    let kernels = all.filter(|(of, kernel)| *of == arch && *kernel != "generic");
    kernels.map(|(_, kernel)| kernel).collect()
}

fn check_image(
    machine: &Machine,
    options: &DeployOptions,
    facts: &DeployFacts,
    problems: &mut Problems,
) {
    let series = options.distro_series.as_deref();
    let series = series.unwrap_or(&facts.default_series);
    let of_series = BootResource::matching_images(&facts.images, series);
    let arch = |text: &str| text.split('/').next().unwrap_or_default().to_owned();
    let wanted = arch(&machine.architecture);
    let fitting: Vec<_> = of_series
        .iter()
        .filter(|i| arch(&i.architecture) == wanted)
        .collect();
    let incomplete = BootResource::matching_images(&facts.incomplete_images, series);
    if fitting.is_empty() && incomplete.iter().any(|it| arch(&it.architecture) == wanted) {
        let message = format!(
            "image \"{series}\" has no complete version for {wanted}; wait for its upload or import to finish, or repeat it"
        );
        return problems.add(Severity::Fatal, "image", message);
    }
    if fitting.is_empty() {
        let known: BTreeSet<_> = facts
            .images
            .iter()
            .filter(|image| arch(&image.architecture) == wanted)
            .map(|image| image.name.as_str())
            .collect();
        let known = known.into_iter().collect::<Vec<_>>().join(", ");
        let message =
            format!("MAAS has no image \"{series}\" for {wanted}; available images: {known}");
        return problems.add(Severity::Fatal, "image", message);
    }

    let kernels = available_kernels(fitting.iter().map(|image| **image), &wanted);
    let is_ubuntu = fitting
        .iter()
        .any(|image| image.name.starts_with("ubuntu/"));
    if is_ubuntu && kernels.is_empty() {
        let message = format!(
            "image \"{series}\" has no kernel, which MAAS requires for Ubuntu; upload the image under `custom/`"
        );
        return problems.add(Severity::Fatal, "kernel", message);
    }

    // MAAS chooses the kernel if the name is not a specific kernel, such as `generic`.
    let is_kernel = |name: &&String| name.split('-').any(|part| ["ga", "hwe"].contains(&part));
    let named = options.hwe_kernel.as_ref().filter(is_kernel);
    // Other operating systems are installed with an Ubuntu kernel, from their base image or else a release that MAAS
    // chooses.
    let base = fitting.iter().find_map(|image| image.base_image.as_deref());
    let offered = match base.filter(|base| !base.is_empty()) {
        _ if !kernels.is_empty() => kernels.clone(),
        Some(base) => {
            available_kernels(BootResource::matching_images(&facts.images, base), &wanted)
        }
        None => available_kernels(&facts.images, &wanted),
    };
    if let Some(kernel) = named
        && !offered.is_empty()
        && !offered.contains(&kernel.as_str())
    {
        let offered = offered.join(", ");
        let message =
            format!("image \"{series}\" has no kernel \"{kernel}\"; available kernels: {offered}");
        problems.add(Severity::Fatal, "kernel", message);
    }

    let oldest = machine
        .min_hwe_kernel
        .as_deref()
        .and_then(kernel_release_number);
    if let Some(oldest) = oldest
        && !kernels.is_empty()
        && kernels
            .iter()
            .all(|kernel| kernel_release_number(kernel) < Some(oldest))
    {
        let message = format!(
            "all kernels of image \"{series}\" are older than the machine's minimum kernel \"{}\"",
            machine.min_hwe_kernel.as_deref().unwrap_or_default()
        );
        problems.add(Severity::Fatal, "kernel", message);
    }
}

/// Returns the subnets from which MAAS auto-assigns addresses during deployment.
fn auto_assign_subnets(machine: &Machine) -> impl Iterator<Item = i64> + use<'_> {
    machine
        .interface_set
        .iter()
        .flat_map(|interface| &interface.links)
        .filter(|link| link.mode == LinkMode::Auto)
        .filter_map(|link| Some(link.subnet.as_ref()?.id))
}

fn check_network(machine: &Machine, facts: &DeployFacts, problems: &mut Problems) {
    // An interface that is only brought up gets no address.
    let is_linked = |interface: &Interface| {
        let mut links = interface.links.iter();
        links.any(|link| link.mode != LinkMode::LinkUp)
    };
    if !machine.interface_set.iter().any(is_linked) {
        return problems.add(
            Severity::Fatal,
            "network",
            format!(
                "no interface is linked to a subnet; link one with {}",
                Suggestion::Method("link_subnet")
            ),
        );
    }

    match &machine.boot_interface {
        Some(boot) if boot.vlan.is_some() => {}
        _ => problems.add(
            Severity::Fatal,
            "network",
            "the boot interface is not connected to a VLAN",
        ),
    }

    for subnet in auto_assign_subnets(machine).collect::<BTreeSet<_>>() {
        if facts.free.get(&subnet).is_some_and(|free| *free < 1.0) {
            let message = format!("subnet {subnet} has no free IP addresses");
            problems.add(Severity::Fatal, "addresses", message);
        }
    }
}

fn check_power(machine: &Machine, problems: &mut Problems) {
    match machine.power_type.as_str() {
        "" => problems.add(
            Severity::Fatal,
            "power",
            "no power type is set, so MAAS cannot power on the machine",
        ),
        "manual" => problems.add(
            Severity::Warning,
            "power",
            "the power type is `manual`, so you must power on the machine when the deployment starts",
        ),
        _ if machine.power_state == PowerState::Error => problems.add(
            Severity::Warning,
            "power",
            "the last BMC query failed; check the BMC address and credentials",
        ),
        _ => {}
    }
}

fn check_state(machine: &Machine, facts: &DeployFacts, problems: &mut Problems) {
    let owner = machine.owner.as_deref();
    match machine.status {
        NodeStatus::Ready => {}
        NodeStatus::Allocated if owner == Some(&facts.user.username) => {}
        NodeStatus::Allocated => {
            let message = format!(
                "the machine is allocated to {}",
                owner.unwrap_or("another user")
            );
            problems.add(Severity::Fatal, "owner", message);
        }
        _ => {
            let message = format!(
                "the machine is {}, but must be Ready or Allocated",
                machine.status_name
            );
            problems.add(Severity::Fatal, "status", message);
        }
    }
    if machine.locked {
        problems.add(Severity::Fatal, "locked", "the machine is locked");
    }
    if machine.testing_status.is_failed() {
        problems.add(
            Severity::Warning,
            "tests",
            "the machine failed its last hardware tests",
        );
    }
}

pub(super) fn check_deployable(
    machine: &Machine,
    options: &DeployOptions,
    facts: &DeployFacts,
) -> DeployCheck {
    let mut problems = Problems(Vec::new());
    check_state(machine, facts, &mut problems);
    check_power(machine, &mut problems);
    check_image(machine, options, facts, &mut problems);
    check_network(machine, facts, &mut problems);

    // MAAS always deploys a diskless machine in memory.
    let from_memory = options.ephemeral == Some(true) || machine.physicalblockdevice_set.is_empty();
    let series = options.distro_series.as_deref();
    let images =
        BootResource::matching_images(&facts.images, series.unwrap_or(&facts.default_series));
    // A missing image is reported separately.
    let (system, release) = images
        .first()
        .map_or(("ubuntu", ""), |image| image.system_and_release());
    if !from_memory {
        let indistinguishable_disks = disk_layout::indistinguishable_disks(machine);
        let problems_of_layout =
            disk_layout::find_layout_problems(machine, system, release, facts.version);
        for found in problems_of_layout
            .into_iter()
            .chain(indistinguishable_disks)
        {
            problems.add(found.severity, found.code, found.message);
        }
    }

    let plain = options.user_data.as_ref().map(|data| data.expose().into());
    let encoded = || {
        let encoded = options.user_data_base64.as_ref()?;
        STANDARD.decode(encoded.expose().trim()).ok()
    };
    let user_data: Option<Vec<u8>> = plain.or_else(encoded);
    for problem in user_data.map(user_data_problems).unwrap_or_default() {
        problems.add(
            Severity::Warning,
            "user_data",
            format!("the user data {problem}"),
        );
    }

    let disks = machine.physicalblockdevice_set.iter();
    let wiped_disks = if from_memory {
        Vec::new()
    } else {
        disks.map(|disk| disk.name.clone()).collect()
    };
    let as_host = [options.install_kvm, options.register_vmhost].contains(&Some(true));
    if as_host && facts.lacks_admin_rights {
        problems.add(
            Severity::Fatal,
            "right",
            "only administrators can deploy a machine as a VM host",
        );
    }

    DeployCheck {
        system_id: machine.system_id.clone(),
        hostname: machine.hostname.clone(),
        deployable: !problems.0.iter().any(|problem| problem.fatal),
        problems: problems.0,
        wiped_disks,
        ..DeployCheck::default()
    }
}

impl DeployFacts {
    /// Fetches the data needed to check these machines. Sends one request for each subnet that assigns them IP
    /// addresses. Call [`Self::verify_images`] next.
    ///
    /// # Errors
    /// Any error from the underlying MAAS requests.
    pub async fn gather<'a>(
        client: &Client,
        machines: impl IntoIterator<Item = &'a Machine>,
    ) -> Result<Self, Error> {
        let subnets: BTreeSet<i64> = machines.into_iter().flat_map(auto_assign_subnets).collect();
        let resources = client.boot_resources();
        let settings = client.configuration();
        let all = Default::default();
        let (user, images, series) = tokio::try_join!(
            client.whoami(),
            resources.list(&all),
            settings.get("default_distro_series")
        )?;
        let mut free = BTreeMap::new();
        for subnet in subnets {
            let statistics = client.subnets().statistics(subnet).await?;
            free.insert(subnet, statistics.num_available);
        }
        Ok(Self {
            lacks_admin_rights: client.refuses_admin_actions(&user).await,
            user,
            version: client.server_version().await?,
            images: images.into_items(),
            incomplete_images: Vec::new(),
            default_series: series.as_str().unwrap_or_default().to_owned(),
            free,
        })
    }

    /// Gathers the facts, and verifies the image of the deployment.
    pub(super) async fn gather_for(
        client: &Client,
        machines: &[Machine],
        options: &DeployOptions,
    ) -> Result<Self, Error> {
        let mut facts = Self::gather(client, machines).await?;
        let series = options.distro_series.clone();
        let series = series.unwrap_or_else(|| facts.default_series.clone());
        Box::pin(facts.verify_images(client, &[&series])).await?;
        Ok(facts)
    }

    /// Makes the checks reject these images unless they have a complete version. MAAS also lists and accepts an image
    /// whose upload or import is unfinished, but cannot install it.
    ///
    /// # Errors
    /// Any error from the underlying MAAS requests.
    pub async fn verify_images(&mut self, client: &Client, names: &[&str]) -> Result<(), Error> {
        let resources = client.boot_resources();
        let incomplete = resources.take_incomplete(&mut self.images, names).await?;
        self.incomplete_images.extend(incomplete);
        Ok(())
    }

    /// Returns whether MAAS has an image with this name for any architecture.
    pub fn has_image(&self, series: &str) -> bool {
        !BootResource::matching_images(&self.images, series).is_empty()
    }

    /// Checks whether a machine can be deployed, using only the data already fetched.
    pub fn check(&self, machine: &Machine, options: &DeployOptions) -> DeployCheck {
        check_deployable(machine, options, self)
    }
}

#[calls(noun = "machine", part = "deployable")]
impl Machines {
    /// Checks whether the candidate machines can be deployed, without changing anything.
    ///
    /// The candidates are the machines that [`Machines::deploy_any`] would choose from. The check covers status,
    /// storage layout, a linked interface, free IP addresses, image and kernel, power control, test results and your
    /// permissions. Each result also lists the disks that the deployment would wipe.
    ///
    /// # Errors
    /// The same errors as [`Machines::list`]. A machine that cannot be parsed gets a result that reports this.
    pub async fn check_deployment(&self, options: &DeployAny) -> Result<Vec<DeployCheck>, Error> {
        let machines = self.list(&options.machines).await?;
        let facts = DeployFacts::gather_for(&self.client, &machines, &options.deployment).await?;
        let checks = machines
            .iter()
            .map(|machine| check_deployable(machine, &options.deployment, &facts));
        let odd = machines.unreadable().iter().map(|error| {
            let mut problems = Problems(Vec::new());
            problems.add(Severity::Fatal, "unreadable", error.message());
            DeployCheck {
                problems: problems.0,
                ..DeployCheck::default()
            }
        });
        let mut checks: Vec<_> = checks.chain(odd).collect();
        for (machine, check) in machines.iter().zip(&mut checks) {
            if let Some(tag) = options.machines.reserving_tag(machine) {
                check.deployable = false;
                check.problems.push(DeployProblem::for_reservation_tag(tag));
            }
        }
        Ok(checks)
    }
}
