//! What taking members down destroys or stops. The gate and every tick judge the same harms. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Code, Erase};
use sdk_transport::{Suggestion, message};

use super::data_warnings::{Fate, find_data_at_risk};
use super::holds::Holds;
use crate::Problem;
use crate::gate::{Harm, Risk};
use crate::plan::text::format_names;
use crate::plan::{format_count, join_names_truncated};
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{NOT_DRAINED, PROTECTION_REMOVED};
use crate::pools::observe::protections::Protections;
use crate::pools::observe::revision::has_desired_revision;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_running;
use crate::pools::store::protection::disks::format_disk_names;

const MAX_LISTED_VOLUMES: usize = 20;

/// A member that is released.
#[derive(Clone, Copy)]
pub(crate) struct Release<'a> {
    pub(crate) machine: &'a Member,
    /// Whether it has failed, or an operator has asked for its replacement. Its release is then no update.
    pub(crate) is_repair: bool,
}

/// What some releases do to data and workloads.
#[derive(Default)]
pub(crate) struct Consequences {
    pub(crate) harms: Vec<Harm>,
    /// The findings that need no consent.
    pub(crate) warnings: Vec<Problem>,
}

impl Consequences {
    fn add_data_loss(&mut self, warning: Problem, needs_consent: bool) {
        if needs_consent {
            self.harms.push(Harm::new(Risk::DataLoss, warning));
        } else {
            self.warnings.push(warning);
        }
    }
}

/// What decides the consequences of a release.
#[derive(Clone, Copy)]
pub(crate) struct ReleaseFacts<'a> {
    pub(crate) desired: &'a DesiredState,
    pub(crate) protections: &'a Protections,
    pub(crate) holds: &'a Holds,
}

impl ReleaseFacts<'_> {
    /// Each problem about data has the path of its pool in the document.
    pub(crate) fn assess(self, releases: &[Release<'_>]) -> Consequences {
        let mut found = Consequences::default();
        let mut by_pool: BTreeMap<&str, Vec<Release<'_>>> = BTreeMap::new();
        for release in releases.iter().filter(|it| it.machine.joined.is_set()) {
            by_pool
                .entry(release.machine.pool_name())
                .or_default()
                .push(*release);
        }

        let pools = self.desired.document.iter().flat_map(|it| &it.pools);
        for (index, pool) in pools.enumerate() {
            let releases = by_pool.remove(&*pool.name).unwrap_or_default();
            let path = format!("/pools/{index}");
            for release in &releases {
                self.assess_disks(*release, &path, &mut found);
            }
            self.assess_volumes(&releases, !pool.keep_disks.is_empty(), &mut found);
        }

        // No drain can succeed on a machine that has failed.
        let working = releases
            .iter()
            .filter(|it| !it.is_repair || it.machine.removed.is_set());
        let working = working.map(|release| release.machine);
        found.harms.extend(undrained_workers_harm(
            self.desired.into(),
            working,
            "released",
        ));
        found
    }

    fn is_update(self, release: Release<'_>) -> bool {
        !release.is_repair && !self.desired.purpose.is_deletion()
    }

    /// Whether only a scale-down releases the machine, so that another one could go instead.
    fn is_surplus(self, release: Release<'_>) -> bool {
        let pool = self.desired.spec.pool(release.machine.pool_name());
        self.is_update(release)
            && pool.is_some_and(|pool| pool.size > 0)
            && has_desired_revision(release.machine, self.desired)
    }

    fn assess_disks(self, release: Release<'_>, path: &str, found: &mut Consequences) {
        let machine = release.machine;
        let pool = machine.pool_name();
        let protection = self.protections.of(machine, pool);
        let fate = if self.holds.will_be_redeployed(machine) {
            Fate::Redeployed
        } else {
            Fate::Released
        };
        let template = self.desired.templates.get(pool);
        let user_data = template.and_then(|template| template.user_data.as_deref());

        for risk in find_data_at_risk(machine, &protection, fate, user_data.unwrap_or_default()) {
            let mut warning = risk.warning.with_path(format!("{path}{}", risk.field));
            if self.is_surplus(release) {
                warning = suggest_another_machine(warning);
            }
            found.add_data_loss(warning, risk.is_certain && self.is_update(release));
        }

        // The edit causes this loss, whatever causes the release.
        if let Some(disks) = formerly_kept_disks_at_risk(self.protections, machine) {
            let message = format!(
                "{}: the update wipes {disks}, which pool \"{pool}\" has kept until now",
                machine.hostname
            );
            let warning = Problem::warning(PROTECTION_REMOVED, message).with_path(path);
            found.add_data_loss(warning.hint("list the disks in `keep_disks` again"), true);
        }
    }

    /// `releases` are those of one pool.
    fn assess_volumes(self, releases: &[Release<'_>], keeps_disks: bool, found: &mut Consequences) {
        let mut volumes = BTreeSet::new();
        let mut needs_consent = false;
        for release in releases {
            for volume in self.protections.local_volumes_of(release.machine) {
                volumes.insert(format!(
                    "{} on {}",
                    volume.description, release.machine.hostname
                ));
                needs_consent |= volume.is_bound && !keeps_disks && self.is_update(*release);
            }
        }
        let Some(first) = releases.first().filter(|_| !volumes.is_empty()) else {
            return;
        };

        let volumes = Vec::from_iter(volumes);
        let count = format_count(volumes.len(), "local PersistentVolume");
        let pool = first.machine.pool_name();
        let (message, hint) = if keeps_disks {
            (
                format!("the change affects {count} in pool \"{pool}\""),
                "a volume survives only if it is on a disk in `keep_disks`, \
                 and its machine stays in the pool",
            )
        } else {
            (
                format!("the change destroys or strands {count} in pool \"{pool}\""),
                "move the data and delete the claims first, or keep its disks with `keep_disks`",
            )
        };
        let warning = Problem::new(Code::LocalVolumes, "", message).with_evidence(
            "volumes",
            join_names_truncated(&volumes, MAX_LISTED_VOLUMES),
        );
        let mut warning = warning.hint(hint).arg("volumes", volumes);
        if releases.iter().all(|release| self.is_surplus(*release)) {
            warning = suggest_another_machine(warning);
        }
        found.add_data_loss(warning, needs_consent);
    }
}

fn suggest_another_machine(warning: Problem) -> Problem {
    warning.hint(message![
        "move the data first, or choose another machine for the scale-down with ",
        Suggestion::call_on("driver", "remove")
    ])
}

/// Names the disks that the document no longer keeps, if a release of the machine would now wipe them.
///
/// A disk that an earlier release has hidden from MAAS survives a deployment, but not an erasure.
pub(crate) fn formerly_kept_disks_at_risk(
    protections: &Protections,
    machine: &Member,
) -> Option<String> {
    let pool = machine.pool_name();
    let mut former = protections.of(machine, pool);
    former.keep_disks = std::mem::take(&mut former.removed.keep_disks);
    if former.keep_disks.is_empty() {
        return None;
    }

    let erase = protections.settings.erase_of(pool).unwrap_or(machine.erase);
    if erase != Erase::None || protections.region_erases() {
        return Some(Vec::from_iter(former.keep_disks).join(", "));
    }

    // The document may now keep the same disk under another name.
    let kept = protections.of(machine, pool).identify_disks(machine);
    let kept = kept.map(|selection| selection.listed).unwrap_or_default();
    let mut listed = former.identify_disks(machine).ok()?.listed;
    listed.retain(|disk| kept.iter().all(|other| other.id != disk.id));
    (!listed.is_empty()).then(|| format_disk_names(listed.iter()))
}

/// Whether an operation can drain the workers among its machines.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WorkerAccess {
    Kubeconfig,
    Missing,
}

impl From<&DesiredState> for WorkerAccess {
    fn from(desired: &DesiredState) -> Self {
        match desired.kubernetes {
            Some(_) => Self::Kubeconfig,
            None => Self::Missing,
        }
    }
}

/// Returns the harm to the running Kubernetes workers among `machines`, if the operation has no kubeconfig.
///
/// `fate` says what happens to them, such as `released`.
pub(crate) fn undrained_workers_harm<'a>(
    access: WorkerAccess,
    machines: impl Iterator<Item = &'a Member>,
    fate: &str,
) -> Option<Harm> {
    let workers = machines.filter(|machine| machine.is_worker && is_running(machine));
    let mut names: Vec<String> = workers.map(|machine| machine.hostname.clone()).collect();
    if access == WorkerAccess::Kubeconfig || names.is_empty() {
        return None;
    }

    names.sort();
    let count = format_count(names.len(), "Kubernetes worker");
    let message = format!("without a kubeconfig, {count} would be {fate} undrained");
    let hint =
        "pass a machine pools document whose `kubernetes` section names their cluster's kubeconfig";
    let warning = Problem::warning(NOT_DRAINED, message)
        .with_evidence("machines", format_names(&names))
        .hint(hint);
    Some(Harm::new(Risk::NoDrain, warning.arg("machines", names)))
}
