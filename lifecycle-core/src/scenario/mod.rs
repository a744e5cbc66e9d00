//! Common questions as single calls. Each builds a world and passes it to `preview`, `admit` or `validate`.
mod document_checks;
pub(crate) mod eligibility;
pub(crate) mod source;
pub(crate) mod world;

use self::document_checks::{add_document_details, count_intermediate_versions, rejected_edits};
use self::source::{WorldSource, specs_before_and_after};
use self::world::world_before_change;
use crate::model::count_with_noun;
use crate::model::{Erase, OnNoSpare, Planner};
use crate::prelude::*;
use crate::preview::{Spares, preview_update_with, preview_with};
use crate::spec::change_rules::check_palette_control_plane_size;
use crate::validate::first_error;
use crate::{
    ClusterSpec, Code, Finding, IsCancelled, Limits, MachineStatus, ManagedBy, Plan, PoolRole,
    PoolSpec, PreviewOptions, Refusal, Request, Strategy, World,
};
use crate::{Millis, Opening};

/// The name of the cluster in calls that take no name. It appears in keys, but not in messages.
const PLACEHOLDER_CLUSTER_NAME: &str = "example";

fn hide_placeholder(message: &str) -> String {
    message
        .replace(
            &format!("cluster \"{PLACEHOLDER_CLUSTER_NAME}\""),
            "the cluster",
        )
        .replace(&format!("\"{PLACEHOLDER_CLUSTER_NAME}/"), "\"")
}

/// Describes the pool for [`plan_rollout`] and [`plan_resize`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RolloutOptions {
    /// The pool's role. Default: worker.
    pub role: PoolRole,
    /// The rolling update strategy. Default: Expand First.
    pub strategy: Strategy,
    /// The number of free machines. Default: as many as the change needs.
    pub spare_machines: Option<u32>,
    /// The maximum number of nodes that are replaced or removed at once. Default: 1, or what a custom strategy allows.
    pub max_parallel: Option<u32>,
    /// The availability zones across which the nodes and the spare machines are spread. Default: one zone.
    pub zones: Vec<String>,
    /// The back end whose rules apply. Default: the engine, which manages machine pools.
    pub backend: ManagedBy,
    /// What Expand First does without a spare machine. Default: wait.
    pub on_no_spare: OnNoSpare,
    /// How the disks of a released machine are erased. A secure erase assumes 1,000 GB. Default: not at all.
    pub erase: Erase,
    /// The size of a control plane beside the worker pool. It is updated first, with Expand First. Default: none.
    pub control_plane_size: Option<u32>,
}

impl Default for RolloutOptions {
    fn default() -> Self {
        Self::new()
    }
}

impl RolloutOptions {
    /// Returns the default options.
    #[must_use]
    pub const fn new() -> Self {
        Self {
            role: PoolRole::Worker,
            strategy: Strategy::ExpandFirst,
            spare_machines: None,
            max_parallel: None,
            zones: Vec::new(),
            backend: ManagedBy::Engine,
            on_no_spare: OnNoSpare::Wait,
            erase: Erase::None,
            control_plane_size: None,
        }
    }

    /// Sets the pool's role.
    #[must_use]
    pub fn role(self, role: PoolRole) -> Self {
        Self { role, ..self }
    }

    /// Sets the rolling update strategy.
    #[must_use]
    pub fn strategy(self, strategy: Strategy) -> Self {
        Self { strategy, ..self }
    }

    /// Sets the number of free machines.
    #[must_use]
    pub fn spare_machines(self, count: u32) -> Self {
        Self {
            spare_machines: Some(count),
            ..self
        }
    }

    /// Sets the maximum number of nodes that are replaced or removed at once.
    #[must_use]
    pub fn max_parallel(self, nodes: u32) -> Self {
        Self {
            max_parallel: Some(nodes),
            ..self
        }
    }

    /// Sets the availability zones.
    #[must_use]
    pub fn zones<S: Into<String>>(self, zones: impl IntoIterator<Item = S>) -> Self {
        Self {
            zones: zones.into_iter().map(Into::into).collect(),
            ..self
        }
    }

    /// Sets the back end whose rules apply.
    #[must_use]
    pub fn backend(self, backend: ManagedBy) -> Self {
        Self { backend, ..self }
    }

    /// Makes the pool a control plane, or a worker pool. This is a shorthand for [`role`](Self::role).
    #[must_use]
    pub fn control_plane(self, is_control_plane: bool) -> Self {
        self.role(if is_control_plane {
            PoolRole::ControlPlane
        } else {
            PoolRole::Worker
        })
    }

    /// Sets what Expand First does without a spare machine.
    #[must_use]
    pub fn on_no_spare(self, on_no_spare: OnNoSpare) -> Self {
        Self {
            on_no_spare,
            ..self
        }
    }

    /// Sets how the disks of a released machine are erased.
    #[must_use]
    pub fn erase(self, erase: Erase) -> Self {
        Self { erase, ..self }
    }

    /// Adds a control plane of this size beside the worker pool, so that the plan covers a whole cluster.
    #[must_use]
    pub fn control_plane_size(self, size: u32) -> Self {
        Self {
            control_plane_size: Some(size),
            ..self
        }
    }

    /// Returns the options of the control plane beside the pool. The strategy and its limits are for the workers.
    fn for_control_plane(&self) -> Self {
        Self {
            role: PoolRole::ControlPlane,
            strategy: Strategy::ExpandFirst,
            max_parallel: None,
            control_plane_size: None,
            ..self.clone()
        }
    }

    /// Returns a cluster with this pool, and any control plane beside it.
    fn to_spec(&self, size: u32, revision: &str) -> ClusterSpec {
        let name = match self.role {
            PoolRole::ControlPlane => "control-plane",
            PoolRole::Worker => "workers",
        };
        let pool = PoolSpec::new(name, self.role, size)
            .revision(revision)
            .strategy(self.strategy)
            .azs(&self.zones);
        let (surge, unavailable) = pool.surge_and_unavailable();
        let pool = pool.max_parallel(self.max_parallel.unwrap_or(surge.max(unavailable)));
        let pool = PoolSpec {
            on_no_spare: self.on_no_spare,
            erase: self.erase,
            // The time of a secure erase depends on the size of the disk.
            min_disk_gb: if self.erase == Erase::Secure {
                1000
            } else {
                pool.min_disk_gb
            },
            ..pool
        };

        let cluster = match self.control_plane_size {
            Some(size) => self.for_control_plane().to_spec(size, revision),
            None => ClusterSpec {
                managed_by: self.backend,
                ..ClusterSpec::new(PLACEHOLDER_CLUSTER_NAME)
            },
        };
        match self.role {
            PoolRole::ControlPlane => cluster.control_plane(pool),
            PoolRole::Worker => cluster.worker(pool),
        }
    }

    /// Like [`to_spec`](Self::to_spec), but rejects an invalid pool. `size_argument` names the size in errors.
    fn to_valid_spec(
        &self,
        size: u32,
        size_argument: &'static str,
        revision: &str,
    ) -> Result<ClusterSpec, Refusal> {
        if let Some(control_plane_size) = self.control_plane_size {
            if self.role == PoolRole::ControlPlane {
                let problem = "must be `worker` if the control plane has its own size";
                return Err(invalid_argument("role", problem, "omit `role`"));
            }
            self.for_control_plane().to_valid_spec(
                control_plane_size,
                "control_plane",
                revision,
            )?;
        }

        let spec = self.to_spec(size, revision);
        reject_invalid_spec(&spec, |path| {
            let arguments = [
                ("strategy", "strategy"),
                ("max_parallel", "max_parallel"),
                ("azs", "zones"),
                ("on_no_spare", "on_no_spare"),
                ("erase", "erase"),
            ];
            let found = arguments
                .into_iter()
                .find(|(field, _)| path.split('/').any(|segment| segment == *field));
            found.map_or(size_argument, |(_, argument)| argument)
        })?;
        Ok(spec)
    }
}

/// Plans a rolling update that replaces every node of a healthy pool of `size` nodes.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{RolloutOptions, plan_rollout};
///
/// assert_eq!(plan_rollout(5, &RolloutOptions::new())?.total_peak_machines, 6);
/// // Expand First needs a spare machine.
/// assert!(!plan_rollout(5, &RolloutOptions::new().spare_machines(0))?.feasible);
/// # Ok::<(), palette_maas::lifecycle::Refusal>(())
/// ```
///
/// # Errors
/// Fails if no such pool can exist. The error names the argument.
pub fn plan_rollout(size: u32, options: &RolloutOptions) -> Result<Plan, Refusal> {
    Ok(Scenario::rollout(size, options)?.plan(&|| false))
}

/// Plans the scaling of a healthy pool from `size` nodes to `to` nodes.
///
/// # Errors
/// Fails if the pool cannot have one of these sizes. The error names the argument.
pub fn plan_resize(size: u32, to: u32, options: &RolloutOptions) -> Result<Plan, Refusal> {
    Ok(Scenario::resize(size, to, options)?.plan(&|| false))
}

/// Plans the change between two versions of a cluster document or machine pools document, without any server.
///
/// The plan assumes that `before` is applied and healthy, and lists its assumptions in `notes`. If `spare_machines` is
/// `None`, there are as many free machines as the change needs.
///
/// # Errors
/// Fails if a document is invalid, or if the two differ in kind or name. The error names the argument.
pub fn plan_change(
    before: impl Into<WorldSource>,
    after: impl Into<WorldSource>,
    spare_machines: impl Into<Option<u32>>,
) -> Result<Plan, Refusal> {
    Ok(Scenario::change(&before.into(), &after.into(), spare_machines.into())?.plan(&|| false))
}

/// A running cluster and its target. The bindings use it to plan in a way that they can cancel.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Scenario {
    pub world: World,
    target: ClusterSpec,
    notes: Vec<String>,
    blockers: Vec<Finding>,
    before: Option<WorldSource>,
    after: Option<WorldSource>,
}

impl Scenario {
    pub fn rollout(size: u32, options: &RolloutOptions) -> Result<Self, Refusal> {
        let current = options.to_valid_spec(size, "size", "r1")?;
        Self::new(
            &current,
            options.to_spec(size, "r2"),
            options.spare_machines,
        )
    }

    pub fn resize(size: u32, to: u32, options: &RolloutOptions) -> Result<Self, Refusal> {
        let current = options.to_valid_spec(size, "size", "r1")?;
        let target = options.to_valid_spec(to, "to", "r1")?;
        let mut scenario = Self::new(&current, target, options.spare_machines)?;

        if options.backend == ManagedBy::Palette && options.role == PoolRole::ControlPlane {
            scenario
                .blockers
                .extend(check_palette_control_plane_size(size, to));
        }
        Ok(scenario)
    }

    pub fn change(
        before: &WorldSource,
        after: &WorldSource,
        spare_machines: Option<u32>,
    ) -> Result<Self, Refusal> {
        let (current, target, notes) = specs_before_and_after(before, after)?;
        reject_invalid_spec(&current, |_| "before")?;
        reject_invalid_spec(&target, |_| "after")?;
        let mut scenario = Self::new(&current, target, spare_machines)?;
        scenario.world.policy = after.policy();
        let assumptions = [
            "Assumes that the old document is fully applied, and that its machines are healthy.",
            "Assumes that every machine has the required hardware and tags. Machine and node names are placeholders.",
        ];
        scenario.notes.splice(0..0, assumptions.map(str::to_owned));
        scenario.notes.extend(notes);
        scenario.blockers = rejected_edits(before, after);
        scenario.before = Some(before.clone());
        scenario.after = Some(after.clone());
        Ok(scenario)
    }

    pub fn creation(document: &WorldSource, spare_machines: Option<u32>) -> Result<Self, Refusal> {
        let target = document.to_spec();
        reject_invalid_spec(&target, |_| "document")?;
        let mut scenario = Self::new(&ClusterSpec::new(&target.id), target, spare_machines)?;
        scenario.world.desired.clusters.clear();
        scenario.world.observed.clusters.clear();
        scenario.world.policy = document.policy();
        scenario.after = Some(document.clone());
        Ok(scenario)
    }

    fn new(
        current: &ClusterSpec,
        target: ClusterSpec,
        spare_machines: Option<u32>,
    ) -> Result<Self, Refusal> {
        check_machine_count("spare_machines", spare_machines.unwrap_or(0))?;
        let world = world_before_change(current, &target, spare_machines);

        let free = world
            .observed
            .machines
            .iter()
            .filter(|machine| machine.status == MachineStatus::Ready);
        let spares = count_with_noun(free.count(), "spare machine", "spare machines");
        let mut notes = vec![format!("Assumes {spares} and typical step durations.")];

        if let Some((old, new)) = current
            .control_plane
            .as_ref()
            .zip(target.control_plane.as_ref())
            && old.revision != new.revision
            && new.strategy != Strategy::ContractFirst
            && new.binds_members_to_zones(target.managed_by)
        {
            notes.push(
                "A real control plane needs a spare machine in each of its zones.".to_owned(),
            );
        }

        let is_ignored = |pool: &PoolSpec| {
            pool.max_parallel > 1 && !matches!(pool.strategy, Strategy::Custom { .. })
        };
        if target.managed_by == ManagedBy::Palette && target.pools().any(is_ignored) {
            notes.push("Palette ignores `max_parallel`. To replace several nodes at once, use a custom strategy.".to_owned());
        }

        Ok(Self {
            world,
            target,
            notes,
            blockers: Vec::new(),
            before: None,
            after: None,
        })
    }

    /// Plans as if the change began at `now_ms`, within these maintenance windows.
    pub fn set_windows(&mut self, openings: &[Opening], now_ms: Millis) {
        let shift_ms = self.world.now_ms - now_ms;
        let shifted = openings
            .iter()
            .map(|opening| Opening::new(opening.start_ms + shift_ms, opening.end_ms + shift_ms));
        self.target.maintenance_windows = Some(shifted.collect());
    }

    #[must_use]
    pub fn plan(&self, is_cancelled: IsCancelled<'_>) -> Plan {
        if !self.blockers.is_empty() {
            return Plan {
                planner: match self.target.managed_by {
                    ManagedBy::Engine => Planner::Engine,
                    _ => Planner::ClusterApi,
                },
                blockers: self.blockers.clone(),
                ..Plan::default()
            };
        }

        let mut plan = if self.world.desired.clusters.is_empty() {
            let request = Request::create(self.target.clone());
            let options = PreviewOptions {
                alternatives: false,
                ..PreviewOptions::sized_for(&self.world, Some(&request))
            };
            preview_with(
                &self.world,
                Some(&request),
                &options,
                Spares::InAnyZone,
                is_cancelled,
            )
        } else {
            preview_update_with(
                &self.world,
                self.target.clone(),
                Spares::InAnyZone,
                is_cancelled,
            )
        };

        plan.notes.extend_from_slice(&self.notes);
        if let Some(WorldSource::Pools(after)) = &self.after
            && after.maintenance_windows.is_some()
            && self.target.maintenance_windows.is_none()
        {
            plan.notes
                .push("Assumes that a maintenance window is open throughout.".to_owned());
        }

        self.add_intermediate_upgrades(&mut plan, is_cancelled);
        match &self.after {
            Some(after) => {
                add_document_details(&mut plan, &self.world, self.before.as_ref(), after);
            }
            None => {
                for finding in plan.risks.iter_mut().chain(&mut plan.blockers) {
                    finding.message = hide_placeholder(&finding.message);
                }
            }
        }
        plan
    }

    fn add_intermediate_upgrades(&self, plan: &mut Plan, is_cancelled: IsCancelled<'_>) {
        let documents = self.before.as_ref().zip(self.after.as_ref());
        let count = documents.map_or(0, |(before, after)| {
            count_intermediate_versions(before, after)
        });
        if count == 0 {
            return;
        }
        let Some(current) = self.world.desired.clusters.first() else {
            return;
        };

        let control_plane_only = ClusterSpec {
            workers: current.workers.clone(),
            ..self.target.clone()
        };
        let once = preview_update_with(
            &self.world,
            control_plane_only,
            Spares::InAnyZone,
            is_cancelled,
        );

        plan.duration_p50_s = plan
            .duration_p50_s
            .saturating_add(count.saturating_mul(once.duration_p50_s));
        plan.duration_p90_s = plan
            .duration_p90_s
            .saturating_add(count.saturating_mul(once.duration_p90_s));

        let message = format!(
            "control plane nodes will be replaced {} times, once for each minor version",
            count + 1
        );
        let finding = Finding::new(Code::VersionSkip, "/kubernetes_version", message);
        plan.risks.push(
            finding
                .hint("import an image for each minor version into MAAS")
                .into_warning(),
        );
    }
}

/// Returns the error for a bad argument. `problem` continues a sentence that starts with the argument's name.
fn invalid_argument(argument: &str, problem: &str, hint: &str) -> Refusal {
    Refusal::new(Code::Invalid, format!("`{argument}` {problem}"))
        .hint(hint)
        .with_arg(arg::ARGUMENT, argument)
}

/// Rejects a number of machines before any memory is allocated for them.
fn check_machine_count(argument: &str, count: u32) -> Result<(), Refusal> {
    // A change can need as many spare machines as it has nodes.
    let limit = Limits::default().machines / 2;
    if count <= limit {
        return Ok(());
    }
    let problem = format!("asks for {count} machines, and the limit is {limit}");
    Err(invalid_argument(argument, &problem, "use a smaller number"))
}

/// Rejects an invalid spec. `argument_at` returns the argument that a path in the spec comes from.
fn reject_invalid_spec(
    spec: &ClusterSpec,
    argument_at: impl Fn(&str) -> &'static str,
) -> Result<(), Refusal> {
    if let Some(error) = first_error(spec, false) {
        let problem = format!("is invalid: {}", error.message);
        return Err(Refusal {
            code: error.code,
            ..invalid_argument(argument_at(&error.path), &problem, &error.hint)
        });
    }
    check_machine_count(
        argument_at(""),
        crate::fleet::assembly::desired_node_count(spec),
    )
}
