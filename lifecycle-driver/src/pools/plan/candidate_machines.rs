//! Determines which machines each pool can use.
//!
//! A pool cannot use a machine that is reserved for another pool, that MAAS would refuse to deploy, or that lacks a
//! disk in `keep_disks`. Members that may leave are checked too, so that none is released for a pool that cannot use it.
//! A pool that erases disks cannot use a machine on which another pool keeps a disk.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::MachinePool;
use lifecycle_core::{Action, Code, Erase, Plan, PlannedAllocation, Verb, World, arg};
use maas_client::{DeployOptions, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use crate::Problem;
use crate::inventory::machine_from_maas;
use crate::plan::join_names_truncated;
use crate::plan::operation_plan::OperationPlan;
use crate::pools::context::desired_state::{DesiredState, deploy_options};
use crate::pools::observe::deploy_checks::DeployChecks;
use crate::pools::observe::deploy_requirements::{DeployRequirements, candidate_machines};
use crate::pools::observe::protections::Protections;
use crate::pools::observe::revision::has_desired_revision;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::protection::obstacles::{has_unreported_hardware, is_uncommissioned_vm};

const MAX_LISTED_NAMES: usize = 5;
/// An allocated machine is released after this many transient deployment errors.
const MAX_DEPLOY_ERRORS: u32 = 3;
/// A refusal can be a race with a client that releases the machine again, but not this often.
const MAX_REFUSED_ALLOCATIONS: u32 = 3;
/// Codes of deployment problems that end when the machine is released.
const CLEARED_BY_RELEASE: [&str; 4] = ["status", "owner", "locked", "addresses"];
/// Codes of deployment problems that concern the filesystems.
const LAYOUT_PROBLEMS: [&str; 2] = ["root_filesystem", "storage"];

/// The hostnames of unusable machines, by reason.
pub(crate) type UnusableMachines = BTreeMap<String, BTreeSet<String>>;

/// The data about free and outdated machines that is kept between ticks.
#[derive(Default)]
pub(crate) struct Candidates {
    unusable: UnusableMachines,

    /// The number of refused deployments, by system ID.
    deploy_errors: BTreeMap<String, u32>,
    /// The number of refused allocations of machines that stayed Ready, by system ID.
    refused_allocations: BTreeMap<String, u32>,
    /// The machines that the plan of this run allocates, by system ID.
    planned: BTreeMap<String, PlannedAllocation>,
}

impl Candidates {
    /// Makes the run allocate the machines that its plan has named, as long as they are free.
    pub(crate) fn follow_plan(&mut self, name: &str, plan: &Plan) {
        let actions = plan.steps.iter().flat_map(|step| &step.actions);
        for (position, action) in (0..).zip(actions) {
            if let (Verb::Allocate { system_id, .. }, Some(pool)) = (&action.verb, action.pool()) {
                self.planned
                    .entry(system_id.clone())
                    .or_insert_with(|| PlannedAllocation::new(name, pool, position));
            }
        }
    }

    /// Makes a preview name the machines of a saved plan again, as long as they are free.
    pub(crate) fn follow_saved_plan(&mut self, approved: &OperationPlan) {
        for (pool, system_ids) in &approved.preferred_machines {
            for (position, system_id) in (0..).zip(system_ids) {
                self.planned
                    .entry(system_id.clone())
                    .or_insert_with(|| PlannedAllocation::new(&approved.name, pool, position));
            }
        }
    }

    /// Ends the precedence of the machines that are about to be deployed, so that one that fails is not tried first again.
    pub(crate) fn forget_planned_allocations(&mut self, actions: &[Action]) {
        for action in actions {
            if let Verb::Deploy { system_id, .. } = &action.verb {
                self.planned.remove(system_id);
            }
        }
    }

    pub(crate) fn planned_allocation(&self, system_id: &str) -> Option<PlannedAllocation> {
        self.planned.get(system_id).cloned()
    }

    pub(crate) fn unusable_reasons(&self) -> impl Iterator<Item = String> {
        self.unusable.iter().map(|(reason, hostnames)| {
            let names: Vec<_> = hostnames.iter().cloned().collect();
            let names = join_names_truncated(&names, MAX_LISTED_NAMES);
            format!("{names}: {reason}")
        })
    }

    pub(crate) fn add_unusable_reasons(&self, blockers: &mut [Problem]) {
        let capacity_codes = [Code::Capacity, Code::ContractWouldLoseCapacity].map(Code::as_str);
        for problem in &mut *blockers {
            if problem.args.has(arg::UNUSABLE_REASON) {
                let hint = "change the pool's settings, or add a machine that meets them";
                hint.clone_into(&mut problem.hint);
            }
        }
        let mut problems = blockers.iter_mut();
        if let Some(problem) = problems.find(|problem| capacity_codes.contains(&&*problem.code)) {
            for reason in self.unusable_reasons() {
                *problem = problem.clone().with_evidence("unusable", reason);
            }
        }
    }

    pub(crate) fn record_deploy_error(&mut self, system_id: &str, error: &Error) {
        let deploy_errors = self.deploy_errors.entry(system_id.to_owned()).or_default();
        *deploy_errors = if is_permanent_error(error) {
            MAX_DEPLOY_ERRORS
        } else {
            deploy_errors.saturating_add(1)
        };
    }

    /// Counts a refused allocation of a machine that is still Ready. MAAS gives no other sign that the user may only view it.
    pub(crate) fn record_refused_allocation(&mut self, machine: &Member) -> Result<(), Error> {
        let count = self
            .refused_allocations
            .entry(machine.system_id.clone())
            .or_default();
        *count = count.saturating_add(1);
        if *count < MAX_REFUSED_ALLOCATIONS {
            return Ok(());
        }

        let pool = machine.pool.as_ref().map_or("default", |pool| &pool.name);
        let message = format!(
            "MAAS refuses to allocate {}, although it is Ready",
            machine.hostname
        );
        let hint = format!(
            "grant this MAAS user the entitlement `can_deploy_machines` for resource pool \"{pool}\""
        );
        Err(Error::new(ErrorKind::Forbidden, message).with_hint(hint))
    }

    pub(crate) fn has_given_up_deploying(&self, system_id: &str) -> bool {
        let deploy_errors = self.deploy_errors.get(system_id);
        deploy_errors.is_some_and(|deploy_errors| *deploy_errors >= MAX_DEPLOY_ERRORS)
    }

    pub(crate) fn forget_former_members(&mut self, is_member: impl Fn(&str) -> bool) {
        self.deploy_errors.retain(|id, _| is_member(id));
        self.refused_allocations.retain(|id, _| !is_member(id));
    }

    pub(crate) fn set_unusable(&mut self, unusable: UnusableMachines) {
        self.unusable = unusable;
    }
}

/// Tells the engine which machines each pool cannot use, and returns the reasons.
pub(crate) fn hide_unusable_machines(
    observed: &DeployRequirements,
    desired: &DesiredState,
    snapshot: &Snapshot,
    protections: &Protections,
    world: &mut World,
) -> UnusableMachines {
    let Some(document) = &desired.document else {
        return UnusableMachines::new();
    };

    let mut requirements: Vec<PoolRequirements<'_>> = Vec::new();
    for pool in &document.pools {
        let tag = pool_tag(&document.name, &pool.name);
        let deployment = deploy_options(pool);
        let twin = requirements
            .iter()
            .find(|other| other.deployment == deployment);
        let checks = observed.checks.as_ref();
        let (cache_key, checks) = twin.map_or_else(
            || {
                (
                    requirements.len(),
                    checks.filter(|checks| checks.has_image(&pool.image)),
                )
            },
            |twin| (twin.cache_key, twin.checks),
        );
        requirements.push(PoolRequirements {
            pool,
            cache_key,
            checks,
            deployment,
            protections,
            tag,
        });
    }

    let machines = candidate_machines(desired, snapshot).into_iter();
    let machines = machines.map(|(machine, leaving_pool)| {
        let candidate = Candidate {
            machine,
            leaving_pool,
            is_outdated: !has_desired_revision(machine, desired),
            cache: BTreeMap::new(),
        };
        (&*machine.system_id, candidate)
    });
    let machines = machines.collect();
    let mut reasons = exclude_unusable_machines(&requirements, machines, world);

    let erases = |pool: &&MachinePool| {
        pool.erase != Erase::None
            || protections.region_erases()
            || observed.destructively_tested.contains(&pool.name)
    };
    for pool in document.pools.iter().filter(erases) {
        exclude_machines_with_kept_disks(&pool.name, snapshot, protections, world, &mut reasons);
    }
    reasons
}

/// Whether MAAS cannot deploy this particular machine, for example because it has no root filesystem.
pub(crate) fn is_deploy_rejected(verb: &Verb, error: &Error) -> bool {
    matches!(verb, Verb::Deploy { .. }) && is_permanent_error(error)
}

fn is_permanent_error(error: &Error) -> bool {
    error.kind() == ErrorKind::BadRequest
}

/// The requirements of a pool that the engine cannot evaluate.
struct PoolRequirements<'a> {
    pool: &'a MachinePool,
    deployment: DeployOptions,
    /// The index of the first pool with the same deployment options.
    cache_key: usize,
    /// Absent if the image is missing, which the preflight checks report.
    checks: Option<&'a DeployChecks>,
    /// The tag that reserves machines for this pool.
    tag: String,
    protections: &'a Protections,
}

impl PoolRequirements<'_> {
    /// Returns why this pool cannot use the machine once it is free.
    fn unusable_reason(&self, candidate: &mut Candidate<'_>) -> Option<String> {
        let machine = candidate.machine;
        match candidate.leaving_pool {
            Some(pool) if pool == self.pool.name && !candidate.is_outdated => return None,
            Some(_) if has_unreported_hardware(machine) => {
                return Some("MAAS has not commissioned it, and releases it to New".to_owned());
            }
            Some(_) if is_uncommissioned_vm(machine) => {
                return Some(
                    "MAAS has not commissioned this VM, and deletes it or releases it to New"
                        .to_owned(),
                );
            }
            // A member whose kept disks cannot be identified is not released.
            Some(pool) if pool == self.pool.name => return candidate.unusable_reason(self),
            Some(_) | None => {}
        }

        // A member loses the reservation of the pool that it leaves.
        let former_tag = candidate
            .leaving_pool
            .map(|pool| pool_tag(&self.protections.settings.name, pool));
        let reservation = machine.reservation_other_than(&self.tag);
        if let Some(other) = reservation.filter(|tag| Some(*tag) != former_tag.as_deref()) {
            return Some(format!("reserved for another pool by tag \"{other}\""));
        }
        if let Some(reason) = candidate.unusable_reason(self) {
            return Some(reason);
        }

        if self.pool.keep_disks.is_empty() {
            return None;
        }

        let protection = self.protections.of(machine, &self.pool.name);
        let error = protection.identify_disks(machine).err()?;
        let mut parts = vec![error.message().to_owned()];
        let evidence = error.evidence().iter();
        parts.extend(evidence.map(|(label, value)| format!("{label}: {value}")));
        parts.extend(error.hint_message().map(ToString::to_string));
        Some(parts.join("; "))
    }
}

/// A machine with its cached deployment checks. Many pools have the same deployment options.
struct Candidate<'a> {
    machine: &'a Member,
    /// The pool that is about to release the machine. Absent for a free machine.
    leaving_pool: Option<&'a str>,
    is_outdated: bool,
    cache: BTreeMap<usize, Option<String>>,
}

impl Candidate<'_> {
    /// Returns why MAAS would refuse the deployment.
    fn unusable_reason(&mut self, requirements: &PoolRequirements<'_>) -> Option<String> {
        let checks = requirements.checks?;
        let check = || {
            let problems = checks.fatal_problems(self.machine, &requirements.deployment);
            let is_cleared = |code: &str| {
                let is_unknown = LAYOUT_PROBLEMS.contains(&code) && hides_filesystems(self.machine);
                self.leaving_pool.is_some() && (CLEARED_BY_RELEASE.contains(&code) || is_unknown)
            };
            let fatal = problems
                .into_iter()
                .filter(|problem| !is_cleared(&problem.code));
            let fatal: Vec<String> = fatal.map(|problem| problem.message).collect();
            (!fatal.is_empty()).then(|| fatal.join("; "))
        };
        let entry = self.cache.entry(requirements.cache_key);
        entry.or_insert_with(check).clone()
    }

    /// Whether only a pool's deployment options and `keep_disks` can rule the machine out.
    fn is_free_for_any_pool(&self) -> bool {
        self.leaving_pool.is_none() && self.machine.reservation_other_than("").is_none()
    }
}

/// Whether a Deployed machine has a storage layout whose filesystems MAAS shows again only after the next release. That
/// follows a failed release and `mark_fixed`. A machine that was enlisted as deployed has no layout at all.
fn hides_filesystems(machine: &Member) -> bool {
    let mut disks = machine.physicalblockdevice_set.iter();
    let has_layout = machine.current_installation_result_id.is_some()
        || !machine.virtualblockdevice_set.is_empty()
        || disks.any(|disk| !disk.partitions.is_empty());
    machine.osystem.is_empty() && has_layout
}

/// Tells the engine which machines each pool cannot use. Returns their hostnames by reason.
fn exclude_unusable_machines(
    requirements: &[PoolRequirements<'_>],
    mut machines: BTreeMap<&str, Candidate<'_>>,
    world: &mut World,
) -> UnusableMachines {
    let mut reasons = UnusableMachines::new();
    let mut unusable: BTreeMap<&str, BTreeMap<String, String>> = BTreeMap::new();
    // A repair hides some pools from the engine, so pools are matched by name.
    let spec_of = |name: &str| {
        world
            .desired
            .clusters
            .iter()
            .find_map(|cluster| cluster.pool(name))
    };
    let pools: Vec<_> = requirements
        .iter()
        .filter_map(|requirement| Some((requirement, spec_of(&requirement.pool.name)?)))
        .collect();

    // One pool stands for all that have its deployment options and keep no disk.
    let mut keys = BTreeSet::new();
    let distinct: Vec<_> = requirements
        .iter()
        .filter(|it| !it.pool.keep_disks.is_empty() || keys.insert(it.cache_key))
        .collect();

    for observed in &world.observed.machines {
        let Some(mut candidate) = machines.remove(&*observed.system_id) else {
            continue;
        };
        if candidate.is_free_for_any_pool()
            && distinct
                .iter()
                .all(|it| it.unusable_reason(&mut candidate).is_none())
        {
            continue;
        }

        let machine = candidate.machine;
        for (requirements, _) in pools.iter().filter(|(_, spec)| observed.fits(spec)) {
            if let Some(reason) = requirements.unusable_reason(&mut candidate) {
                let of_pool = unusable.entry(&requirements.pool.name).or_default();
                of_pool.insert(machine.system_id.clone(), reason.clone());
                let hostnames = reasons.entry(reason).or_default();
                hostnames.insert(machine.hostname.clone());
            }
        }
    }

    // `fits` reads this field, so it is set only after the loop.
    let clusters = world.desired.clusters.iter_mut();
    for spec in clusters.flat_map(|cluster| &mut cluster.workers) {
        spec.unusable_machines = unusable.remove(&*spec.id).unwrap_or_default();
    }
    reasons
}

/// Tells the engine that a pool must not allocate the machines on which other pools keep disks. That includes the
/// members of the document's other pools, which the same run may release.
fn exclude_machines_with_kept_disks(
    pool: &str,
    snapshot: &Snapshot,
    protections: &Protections,
    world: &mut World,
    reasons: &mut UnusableMachines,
) {
    let mut specs = world
        .desired
        .clusters
        .iter_mut()
        .flat_map(|cluster| &mut cluster.workers);
    let Some(spec) = specs.find(|spec| spec.id == pool) else {
        return;
    };

    for machine in snapshot.machines() {
        let Some(disks) = protections.kept_by_others(machine, pool, snapshot) else {
            continue;
        };
        let may_become_free = match snapshot.owners.get(&machine.system_id) {
            Some(owner) => owner.pool.as_deref() != Some(pool),
            None => matches!(machine.status, NodeStatus::Ready | NodeStatus::Releasing),
        };
        if !may_become_free {
            continue;
        }

        let reason = disks.skip_reason();
        if machine_from_maas(machine).fits(spec) {
            reasons
                .entry(reason.clone())
                .or_default()
                .insert(machine.hostname.clone());
        }
        spec.unusable_machines
            .entry(machine.system_id.clone())
            .or_insert(reason);
    }
}
