//! Plans the change between two documents without any server.

use std::collections::{BTreeMap, BTreeSet};

use call_definitions::data;
use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use lifecycle_core::{
    Code, Finding, IsCancelled, ManagedBy, Plan, Refusal, Scenario, Severity, WorldSource,
    cluster_pool_key,
};
use sdk_transport::Error;

use super::document::{AnyDocument, Described};
use super::document_diff::diff_documents;
use crate::Problem;
use crate::calendar::Calendar;
use crate::cluster_api::plan::manifest_errors;
use crate::plan::empty_plan;
use crate::plan::line::LineKind;
use crate::plan::operation_plan::PoolTurnover;
use crate::plan::render::{PlanView, display_as_plan};
use crate::plan::steps::{describe_actions, timed_steps};
use crate::plan::{format_count, run_cancellable};
use crate::pools::schedule_of_plan;
use crate::preflight::ignored_fields::{ExistingCluster, refuse_ignored_values, replace_warnings};
use crate::problem::{bad_argument_to_error, plan_blocking_problems};

/// The change between two versions of a document, planned without any server.
#[data]
pub struct OfflinePreview {
    /// The name of the document.
    pub name: String,
    /// The back end that applies the document.
    pub managed_by: ManagedBy,
    /// Whether the change is possible, which means that `blockers` is empty.
    pub feasible: bool,
    /// The changed fields, each with a description of the change.
    pub changes: BTreeMap<String, String>,
    /// Problems that prevent the change.
    pub blockers: Vec<Problem>,
    /// Changed fields that have no effect.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// Whether only the new version has the document.
    #[serde(default)]
    pub is_new: bool,
    /// Whether only the earlier version has the document.
    #[serde(default)]
    pub is_removed: bool,
    /// The steps and risks of the change.
    pub plan: Plan,
}

pub(crate) fn to_world_source(document: &AnyDocument) -> Result<WorldSource, Error> {
    match &document.described {
        Described::Cluster(_) => Ok((&document.cluster()?).into()),
        Described::Pools(_) => Ok((&document.pools()?.with_inline_user_data()?).into()),
        Described::Profile(_) => Err(Error::invalid_input(format!(
            "cluster profile \"{}\" has no machines to plan for",
            document.name()
        ))
        .with_hint("pass a cluster document or a machine pools document")),
        Described::Gateway(_) => {
            let message = format!(
                "cannot plan gateway \"{}\" without a server",
                document.name()
            );
            Err(Error::invalid_input(message)
                .with_hint("pass a cluster document or a machine pools document"))
        }
    }
}

/// Plans the change from `before` to `after`, and adds the checks that need files or manifests.
pub(crate) fn plan_documents(
    before: Option<&AnyDocument>,
    after: &AnyDocument,
    spare_machines: Option<u32>,
    is_cancelled: IsCancelled<'_>,
) -> Result<Result<Plan, Refusal>, Error> {
    let new = to_world_source(after)?;
    let scenario = match before {
        Some(before) => Scenario::change(&to_world_source(before)?, &new, spare_machines),
        None => Scenario::creation(&new, spare_machines),
    };

    Ok(scenario.map(|scenario| {
        let mut plan = plan_within_windows(scenario, &new, is_cancelled);
        if let WorldSource::Cluster(cluster) = &new
            && cluster.managed_by == ManagedBy::ClusterApi
        {
            plan.blockers.extend(manifest_errors(cluster));
            plan.blockers
                .extend(cluster_api::check_endpoint_name(cluster).filter(|_| before.is_none()));
            plan.feasible &= plan.blockers.is_empty();
        }

        plan.risks.extend(
            before
                .into_iter()
                .flat_map(|before| shared_user_data_warnings(before, after)),
        );
        plan
    }))
}

/// Plans as if the change began now.
fn plan_within_windows(
    mut scenario: Scenario,
    document: &WorldSource,
    is_cancelled: IsCancelled<'_>,
) -> Plan {
    let calendar = match document {
        WorldSource::Pools(pools) => Calendar::of(pools),
        _ => None,
    };
    let Some(calendar) = calendar else {
        return scenario.plan(is_cancelled);
    };
    let now_ms = jiff::Timestamp::now().as_millisecond();
    let openings = calendar.openings(now_ms, scenario.world.observed.nodes.len());
    scenario.set_windows(&openings, now_ms);
    let mut plan = scenario.plan(is_cancelled);
    plan.schedule = schedule_of_plan(calendar, &openings, &plan, scenario.world.now_ms, now_ms);
    plan
}

fn shared_user_data_warnings(before: &AnyDocument, after: &AnyDocument) -> Vec<Finding> {
    let (Ok(before), Ok(after)) = (before.pools(), after.pools()) else {
        return Vec::new();
    };
    let earlier: BTreeMap<_, _> = before
        .document
        .pools
        .iter()
        .map(|pool| (&pool.name, before.user_data_path(pool)))
        .collect();
    let mut reported = BTreeSet::new();
    let warnings = after
        .document
        .pools
        .iter()
        .enumerate()
        .filter_map(|(index, pool)| {
            let path = after.user_data_path(pool)?;
            let is_shared = *earlier.get(&pool.name)?.as_ref()? == path && reported.insert(path);
            let message = format!(
                "both versions read the user data file {}, \
                 so an edit of it cannot be seen",
                pool.user_data.as_ref()?.trim()
            );
            let hint = "such an edit replaces machines; to see it, \
                        check out the earlier version in its own folder with `git worktree add`";
            is_shared.then(|| {
                Finding::new(Code::LeftOut, format!("/pools/{index}/user_data"), message).hint(hint)
            })
        });
    warnings.collect()
}

/// Returns the values that `apply` would refuse because the back end ignores them.
fn ignored_value_errors(
    before: Option<&AnyDocument>,
    after: &AnyDocument,
    plan: &Plan,
) -> Vec<Problem> {
    let Described::Cluster(after) = &after.described else {
        return Vec::new();
    };
    let values = ignored_cluster_values(after, after.managed_by);
    let Some(Described::Cluster(before)) = before.map(|before| &before.described) else {
        return refuse_ignored_values(&values, None);
    };

    let earlier = ignored_cluster_values(before, after.managed_by);
    let cluster = ExistingCluster {
        is_new_value: &|id| earlier.iter().all(|value| value.id != id),
        has_pool: &|name| {
            before.control_plane.name == name || before.workers.iter().any(|pool| pool.name == name)
        },
        releases_nodes_of: &|name| {
            let pools = PoolTurnover::of_plan(plan);
            pools.get(name).is_some_and(|pool| pool.leaving > 0)
        },
    };
    refuse_ignored_values(&values, Some(&cluster))
}

impl OfflinePreview {
    /// Plans on another thread, which stops when the future is dropped.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) unless both are versions of one document.
    #[doc(hidden)]
    pub async fn compute(
        before: impl Into<Option<AnyDocument>>,
        after: AnyDocument,
        spare_machines: Option<u32>,
    ) -> Result<Self, Error> {
        let before = before.into();
        run_cancellable(move |is_cancelled| {
            Self::new(before.as_ref(), &after, spare_machines, is_cancelled)
        })
        .await?
    }

    fn unchanged(document: &AnyDocument) -> Self {
        Self {
            name: document.name().to_owned(),
            managed_by: document.managed_by(),
            feasible: true,
            changes: BTreeMap::new(),
            blockers: Vec::new(),
            warnings: Vec::new(),
            is_new: false,
            is_removed: false,
            plan: empty_plan(),
        }
    }

    #[doc(hidden)]
    #[must_use]
    pub fn removed(document: &AnyDocument) -> Self {
        Self {
            is_removed: true,
            ..Self::unchanged(document)
        }
    }

    pub(crate) fn new(
        before: Option<&AnyDocument>,
        after: &AnyDocument,
        spare_machines: Option<u32>,
        is_cancelled: IsCancelled<'_>,
    ) -> Result<Self, Error> {
        let mut preview = Self {
            is_new: before.is_none(),
            ..Self::unchanged(after)
        };
        if let Some(before) = before {
            (preview.changes, preview.warnings) = diff_documents(before, after)?;
        }

        match &after.described {
            Described::Profile(_) => {}
            Described::Gateway(_) if !preview.has_work() => {}
            Described::Gateway(_) => preview.plan.notes.push(
                "Only a plan against Palette shows the effect on a gateway's nodes.".to_owned(),
            ),
            _ => {
                preview.plan = plan_documents(before, after, spare_machines, is_cancelled)?
                    .map_err(bad_argument_to_error)?;
            }
        }
        if let Ok(file) = after.pools() {
            point_to_pool_fields(&mut preview.plan, &file.document);
        }

        preview.feasible = preview.plan.feasible;
        preview.blockers = plan_blocking_problems(&preview.plan)
            .into_iter()
            .map(|problem| problem.with_position(&after.positions))
            .collect();

        let ignored = ignored_value_errors(before, after, &preview.plan);
        replace_warnings(&mut preview.warnings, ignored);
        let refused: Vec<Problem> = preview
            .warnings
            .extract_if(.., |problem| problem.is_error())
            .map(|problem| problem.with_position(&after.positions))
            .collect();
        if preview.feasible && !refused.is_empty() {
            preview.feasible = false;
            preview.plan = Plan::default();
            preview.blockers = refused;
        }

        Ok(preview)
    }

    #[doc(hidden)]
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.is_new || self.is_removed || !self.changes.is_empty() || !self.plan.steps.is_empty()
    }

    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(&self.name, None, shows_all);
        let is_pools = self.managed_by == ManagedBy::Engine;
        if is_pools {
            view.kind = "Machine pools";
        }
        view.endpoints.push("offline".to_owned());

        if self.is_new {
            view.add_row(LineKind::Add, "document".to_owned(), "added".to_owned());
        }
        for (field, change) in &self.changes {
            view.add_setting_row(field.clone(), change.clone());
        }
        if self.feasible {
            view.add_turnover(
                &PoolTurnover::of_plan(&self.plan),
                &self.plan,
                if is_pools { "machine" } else { "node" },
            );
        }

        if !self.has_work() {
            "no changes".clone_into(&mut view.summary);
        } else if self.is_removed {
            view.add_row(
                LineKind::Remove,
                "document".to_owned(),
                "removed".to_owned(),
            );
            "the document is removed, but its resources stay until you run `delete`"
                .clone_into(&mut view.summary);
        } else if self.plan.pools.is_empty() {
            view.summary = format_count(view.rows.len(), "change");
        }

        let removes_pool = self.changes.iter().any(|(field, change)| {
            change == "removed"
                && field
                    .strip_prefix("workers/")
                    .is_some_and(|pool| !pool.contains('/'))
        });
        view.is_repave = !is_pools && (view.counts[1] > 0 || removes_pool);
        view.only_removes_pools = view.counts[1] == 0;
        view.is_serial &= self.managed_by != ManagedBy::Palette;
        view.notes.clone_from(&self.plan.notes);
        view.steps = timed_steps(&self.plan, &describe_actions(&self.plan, &BTreeMap::new()));
        view.with_problems(&self.blockers, &self.warnings, &self.plan)
    }
}

display_as_plan!(OfflinePreview);

/// Converts the engine's paths, which refer to a cluster's workers, to paths in a machine pools document.
fn point_to_pool_fields(plan: &mut Plan, document: &PoolsDocument) {
    let pools = document.pools.iter().enumerate();
    let indexes: BTreeMap<_, _> = pools
        .map(|(index, pool)| (cluster_pool_key(&document.name, &pool.name), index))
        .collect();
    for finding in plan.blockers.iter_mut().chain(&mut plan.risks) {
        if let Some(rest) = finding.path.strip_prefix("/workers/") {
            finding.path = format!("/pools/{rest}");
        } else if let Some(index) = indexes.get(&finding.path)
            && finding.severity == Severity::Error
        {
            finding.path = format!("/pools/{index}");
        }
    }
}
