//! Plans the change between two documents without any server.

use std::collections::BTreeMap;

use call_definitions::data;
use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{
    IsCancelled, ManagedBy, Plan, Scenario, Severity, WorldSource, cluster_pool_key,
};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::document::{AnyDocument, Described};
use crate::Problem;
use crate::plan::diff::{FieldDiff, diff_fields, unescape_pointer};
use crate::plan::render::{
    LineKind, PlanView, PoolTurnover, describe_actions, display_as_plan, timed_steps,
};
use crate::plan::run_cancellable;
use crate::problem::{bad_argument_to_error, plan_blocking_problems};

/// The result of `palette-maas plan --from`.
#[doc(hidden)]
#[data]
pub struct OfflinePreview {
    pub name: String,
    pub managed_by: ManagedBy,
    pub feasible: bool,
    /// The changed fields, each with a description of the change.
    pub changes: BTreeMap<String, String>,
    pub blockers: Vec<Problem>,
    pub plan: Plan,
}

pub(crate) fn to_world_source(document: &AnyDocument) -> Result<WorldSource, Error> {
    match &document.described {
        Described::Cluster(cluster) => Ok((&**cluster).into()),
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

impl OfflinePreview {
    /// Plans on another thread, which stops when the future is dropped.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) unless both are versions of one document.
    pub async fn compute(
        before: AnyDocument,
        after: AnyDocument,
        spare_machines: Option<u32>,
    ) -> Result<Self, Error> {
        run_cancellable(move |is_cancelled| {
            Self::new(&before, &after, spare_machines, is_cancelled)
        })
        .await?
    }

    fn new(
        before: &AnyDocument,
        after: &AnyDocument,
        spare_machines: Option<u32>,
        is_cancelled: IsCancelled<'_>,
    ) -> Result<Self, Error> {
        if after.is_profile() {
            return Self::of_profile(before, after);
        }
        let (old, new) = (to_world_source(before)?, to_world_source(after)?);
        let mut plan = Scenario::change(&old, &new, spare_machines)
            .map_err(bad_argument_to_error)?
            .plan(is_cancelled);
        if let WorldSource::Pools(document) = &new {
            point_to_pool_fields(&mut plan, document);
        }
        let diffs = diff_fields(&comparable_fields(&old), &comparable_fields(&new));
        let blockers = plan_blocking_problems(&plan).into_iter();
        Ok(Self {
            name: after.name().to_owned(),
            managed_by: after.managed_by(),
            feasible: plan.feasible,
            changes: diffs
                .iter()
                .filter_map(|diff| describe_field(diff, &diffs))
                .collect(),
            blockers: blockers
                .map(|it| it.with_position(&after.positions))
                .collect(),
            plan,
        })
    }

    fn of_profile(before: &AnyDocument, after: &AnyDocument) -> Result<Self, Error> {
        let fields = |it: &AnyDocument| {
            it.profile()?
                .with_inline_manifests()
                .map(|it| key_by_name(json!(it)))
        };
        let diffs = diff_fields(&fields(before)?, &fields(after)?);
        Ok(Self {
            name: after.name().to_owned(),
            managed_by: ManagedBy::Palette,
            feasible: true,
            changes: diffs
                .iter()
                .filter_map(|diff| describe_field(diff, &diffs))
                .collect(),
            blockers: Vec::new(),
            plan: Plan {
                feasible: true,
                ..Plan::default()
            },
        })
    }

    #[must_use]
    pub fn has_work(&self) -> bool {
        !self.changes.is_empty() || !self.plan.steps.is_empty()
    }

    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(&self.name, None, shows_all);
        let is_pools = self.managed_by == ManagedBy::Engine;
        if is_pools {
            view.kind = "Machine pools";
        }
        view.endpoints.push("offline".to_owned());
        for (field, change) in &self.changes {
            view.add_row(LineKind::Update, field.clone(), change.clone());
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
        }
        view.is_serial &= self.managed_by != ManagedBy::Palette;
        view.notes.clone_from(&self.plan.notes);
        view.steps = timed_steps(&self.plan, &describe_actions(&self.plan, &BTreeMap::new()));
        view.with_problems(&self.blockers, &[], &self.plan)
    }
}

display_as_plan!(OfflinePreview);

/// Converts the engine's paths, which refer to a cluster's workers, to paths in a machine pools document.
fn point_to_pool_fields(plan: &mut Plan, document: &PoolsDocument) {
    for finding in plan.blockers.iter_mut().chain(&mut plan.risks) {
        let mut pools = document.pools.iter();
        if let Some(rest) = finding.path.strip_prefix("/workers/") {
            finding.path = format!("/pools/{rest}");
        } else if let Some(index) =
            pools.position(|it| cluster_pool_key(&document.name, &it.name) == finding.path)
            && finding.severity == Severity::Error
        {
            finding.path = format!("/pools/{index}");
        }
    }
}

/// Returns a document's fields with pools and profiles keyed by name, so that their order is not a difference.
fn comparable_fields(source: &WorldSource) -> Value {
    key_by_name(match source {
        WorldSource::Cluster(document) => json!(document),
        WorldSource::Pools(document) => json!(document),
        _ => Value::Null,
    })
}

/// Replaces each value of a patch with its JSON text, because a diff takes `false` and `null` for a missing value.
fn encode_patches(value: &mut Value, is_in_patch: bool) {
    match value {
        Value::Object(fields) => fields.iter_mut().for_each(|(key, it)| {
            encode_patches(it, is_in_patch || key == "patch" && it.is_object());
        }),
        value if is_in_patch => *value = value.to_string().into(),
        Value::Array(items) => items.iter_mut().for_each(|it| encode_patches(it, false)),
        _ => {}
    }
}

fn describe_patch_diff(diff: &FieldDiff) -> Option<String> {
    let (_, path) = diff.path.split_once("/packs/")?.1.split_once("/patch/")?;
    let keys = Vec::from_iter(path.split('/').map(unescape_pointer));
    let [old, new] = [&diff.current, &diff.desired].map(|value| match value {
        Value::Null => "(not set)".to_owned(),
        Value::String(text) => {
            pack_values::display_patch_value(&keys, &serde_json::from_str(text).unwrap_or_default())
        }
        _ => "(a map)".to_owned(),
    });
    Some(format!("{old} → {new}"))
}

fn key_by_name(mut fields: Value) -> Value {
    encode_patches(&mut fields, false);
    for key in ["pools", "workers", "addon_profiles", "packs", "variables"] {
        if let Some(Value::Array(items)) = fields.get(key) {
            let named = items
                .iter()
                .filter_map(|it| Some((it["name"].as_str()?.to_owned(), it.clone())));
            fields[key] = Value::Object(named.collect());
        }
    }
    fields
}

/// Describes a changed field. An entry that is added or removed is described once, by its name.
fn describe_field(diff: &FieldDiff, all: &[FieldDiff]) -> Option<(String, String)> {
    let is_added_or_removed = |it: &&FieldDiff| it.current.is_null() || it.desired.is_null();
    let entries = all
        .iter()
        .filter(is_added_or_removed)
        .filter_map(|it| it.path.strip_suffix("name"));
    let mut entries = entries.filter(|it| it.ends_with('/') && it.matches('/').count() == 3);
    if let Some(entry) =
        entries.find(|entry| diff.path.starts_with(entry) && !entry.starts_with("/control_plane"))
    {
        let change = if diff.current.is_null() {
            "added"
        } else {
            "removed"
        };
        return (diff.path[entry.len()..] == *"name")
            .then(|| (entry.trim_matches('/').to_owned(), change.to_owned()));
    }
    if let Some(change) = describe_patch_diff(diff) {
        return Some((diff.name(), change));
    }
    let may_be_secret = diff
        .path
        .split('/')
        .any(|it| ["user_data", "values", "variables", "addons", "manifests"].contains(&it));
    Some((
        diff.name(),
        if may_be_secret {
            "changed".to_owned()
        } else {
            diff.describe_change()
        },
    ))
}
