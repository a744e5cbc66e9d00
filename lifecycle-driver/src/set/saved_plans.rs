//! [`SetPlan`]: the saved plans of a set, read from a preview in any of its serialized forms.

use std::path::Path;

use sdk_transport::input::{self, Quoting};
use sdk_transport::{Error, Suggestion, message};
use serde::Deserialize;
use serde_json::Value;

use super::deletion::DeletionTarget;
use crate::any::{AnyDocument, AnyPreview, DocumentKind};
use crate::document::{read_file, read_tree};
use crate::plan::saved_plan_view::Remainder;
use crate::pools::PoolsPreview;
use crate::problem::problems_to_error;
use crate::{
    ClusterPreview, PlanView, Problem, ProfilePreview, Purpose, ResourceKind, SavedPlan, Unfinished,
};

/// The key with which a plan file marks its previews.
const FAIL_FAST: &str = "fail_fast";

/// The saved plans of a set of documents. It restricts a run to what [`SetPreview`](crate::SetPreview) showed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SetPlan {
    plans: Vec<SavedPlan>,
    /// The serialized preview around each plan.
    previews: Vec<Value>,
    /// Whether the plan was made with `--fail-fast`.
    is_fail_fast: bool,
    /// The file or argument that errors name.
    source: String,
}

impl From<SavedPlan> for SetPlan {
    fn from(plan: SavedPlan) -> Self {
        Self {
            plans: vec![plan],
            previews: vec![Value::Null],
            is_fail_fast: false,
            source: "`plan`".to_owned(),
        }
    }
}

impl From<&SavedPlan> for SetPlan {
    fn from(plan: &SavedPlan) -> Self {
        plan.clone().into()
    }
}

impl SetPlan {
    /// Reads a serialized [`SetPreview`](crate::SetPreview), or a file that `palette-maas plan --out` has saved.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be read, is no plan, or is blocked.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Like [`SetPlan::read`], for JSON or YAML text. `file` names the source in errors.
    ///
    /// # Errors
    /// The errors of [`SetPlan::read`].
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let tree = read_tree(text).map_err(|error| error.in_file(file))?;
        Self::from_json(&tree.to_json(), file)
    }

    /// Reads the `plan` of a call from another language: a preview, a saved plan or a path.
    pub(crate) fn from_argument(value: &Value, is_for_set: bool) -> Result<Self, Error> {
        match value {
            _ if !is_for_set => read_single_plan(value).map(|(plan, is_fail_fast)| Self {
                is_fail_fast,
                ..plan.into()
            }),
            Value::String(path) => Self::read(path),
            preview => Self::from_json(preview, "`plan`"),
        }
    }

    fn from_json(value: &Value, source: &str) -> Result<Self, Error> {
        previews(value).iter().try_for_each(raise_blockers)?;
        Self::from_feasible_previews(value, source)
    }

    /// Like [`Self::from_json`], but a blocked preview is invalid input.
    pub(super) fn from_feasible_previews(value: &Value, source: &str) -> Result<Self, Error> {
        let plans = previews(value)
            .iter()
            .map(|preview| read_saved_plan(preview, source));
        Ok(Self {
            plans: plans.collect::<Result<_, _>>()?,
            previews: previews(value).iter().map(inner_preview).cloned().collect(),
            is_fail_fast: previews(value)
                .iter()
                .chain([value])
                .any(is_marked_fail_fast),
            source: source.to_owned(),
        })
    }

    /// Returns the risks that the saved plans for `name` allow.
    #[doc(hidden)]
    #[must_use]
    pub fn allowed_risks(&self, name: &str) -> Vec<crate::Risk> {
        let plans = self.plans.iter().filter(|plan| plan.name == name);
        plans.flat_map(|plan| plan.allow.clone()).collect()
    }

    /// Returns whether the run must stop at the first failure, because the plan was reviewed with a canary.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_fail_fast(&self) -> bool {
        self.is_fail_fast
    }

    /// Returns one plan for each of `names`, in the same order.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) unless the plan is for exactly these names.
    #[doc(hidden)]
    pub fn for_names(&self, names: &[&str]) -> Result<Vec<SavedPlan>, Error> {
        let planned = self.plans.iter().map(|plan| &*plan.name);
        if planned.eq(names.iter().copied()) {
            Ok(self.plans.clone())
        } else {
            Err(self.mismatch_error(names))
        }
    }

    /// Sorts the documents in the order of their plans, which is the order that was reviewed, and returns those plans.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) unless the plan is for exactly these documents.
    #[doc(hidden)]
    pub fn arrange(&self, documents: &mut Vec<AnyDocument>) -> Result<Vec<ReviewedPlan>, Error> {
        let names: Vec<&str> = documents.iter().map(AnyDocument::name).collect();
        let mismatch = || self.mismatch_error(&names);
        let mut unused: Vec<&AnyDocument> = documents.iter().collect();

        let mut sorted = Vec::new();
        let mut reviewed = Vec::new();
        for (saved, preview) in self.plans.iter().zip(&self.previews) {
            let named = unused
                .iter()
                .enumerate()
                .filter(|(_, document)| document.name() == saved.name);
            let best =
                named.min_by_key(|(_, document)| count_differences(document, saved, preview));
            let document = unused.remove(best.ok_or_else(mismatch)?.0);

            reviewed.push(ReviewedPlan {
                saved: saved.clone(),
                preview: read_preview(preview, document.kind()),
            });
            sorted.push(document.clone());
        }
        if !unused.is_empty() {
            return Err(mismatch());
        }

        *documents = sorted;
        Ok(reviewed)
    }

    /// Returns the plan of a call that has a single target, and whether it was made with `fail_fast`.
    pub(crate) fn into_single(mut self) -> Result<(SavedPlan, bool), Error> {
        if self.plans.len() != 1 {
            let reason = format!(
                "the plan is for {} documents, but the call has one",
                self.plans.len()
            );
            return Err(invalid_plan(&self.source, &reason));
        }
        Ok((self.plans.remove(0), self.is_fail_fast))
    }

    /// Returns one plan for each of the `existing` targets. The plan may also list `missing` targets, which an
    /// interrupted run has deleted.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the plan omits a target, or lists another.
    #[doc(hidden)]
    pub fn for_deletion(
        &self,
        existing: &[DeletionTarget],
        missing: &[DeletionTarget],
    ) -> Result<Vec<SavedPlan>, Error> {
        let mismatch = || {
            self.mismatch_error(
                &existing
                    .iter()
                    .map(|target| &*target.name)
                    .collect::<Vec<_>>(),
            )
        };
        let mut unused: Vec<_> = self.plans.iter().collect();

        let mut plans = Vec::new();
        for target in existing {
            let index = unused.iter().position(|plan| deletes(plan, target));
            // The guard explains best how a plan for the same name differs.
            let index = index.or_else(|| unused.iter().position(|plan| plan.name == target.name));
            plans.push(unused.remove(index.ok_or_else(mismatch)?).clone());
        }

        let is_done = |plan: &&SavedPlan| missing.iter().any(|target| deletes(plan, target));
        if unused.iter().all(is_done) {
            Ok(plans)
        } else {
            Err(mismatch())
        }
    }

    fn mismatch_error(&self, names: &[&str]) -> Error {
        let planned = self
            .plans
            .iter()
            .map(|plan| &*plan.name)
            .collect::<Vec<_>>()
            .join("\", \"");
        let reason = match &*names.join("\", \"") {
            _ if self.plans.is_empty() => "the file contains no plan".to_owned(),
            "" if self
                .plans
                .iter()
                .any(|plan| plan.purpose != Purpose::Delete) =>
            {
                "the plan is not for `delete`".to_owned()
            }
            "" => format!("the plan is for \"{planned}\", which does not exist"),
            names => format!("the plan is for \"{planned}\", not \"{names}\""),
        };
        invalid_plan(&self.source, &reason)
    }
}

/// The saved plan of one document.
#[derive(Clone, Debug)]
pub struct ReviewedPlan {
    /// What the run may do.
    pub saved: SavedPlan,
    /// What the reviewer saw. Absent if only the `agreement` was stored.
    pub preview: Option<AnyPreview>,
}

impl ReviewedPlan {
    /// Marks the parts of this plan's `view` that the `current` preview no longer has.
    pub fn mark_progress(&self, view: &mut PlanView, current: &AnyPreview, shows_all: bool) {
        // Nothing is done if the target has been deleted or recreated.
        let is_same_target =
            |plan: &&SavedPlan| self.saved.uid.is_none() || plan.uid == self.saved.uid;
        let Some(plan) = current.agreement().filter(is_same_target) else {
            return;
        };
        // After somebody else's change, a row can be missing without being done.
        let (saved, needed) = (self.saved.decode(), plan.decode());
        let settings = needed.settings.clone().unwrap_or_default();
        if !saved.describe_unplanned_settings(settings).is_empty() {
            return;
        }

        let rest = Remainder {
            view: &match self.preview {
                Some(_) => current.view(shows_all),
                None => PlanView::of_saved_plan(plan, shows_all),
            },
            plan: &needed,
            is_in_progress: match current {
                AnyPreview::ClusterPreview(cluster) => cluster
                    .unfinished
                    .is_some_and(|work| work != Unfinished::Recovery),
                _ => !plan.unfinished.is_empty(),
            },
        };
        view.mark_progress(&saved, &rest);
    }
}

/// Reads the argument `name` of a call that has a single target. Returns the plan, and whether it was made with `fail_fast`.
fn read_single_plan(arguments: &Value) -> Result<(SavedPlan, bool), Error> {
    if let Value::String(path) = arguments {
        if !Path::new(path).exists() {
            let error = Error::invalid_input(format!("`plan`: the file {path} does not exist"));
            return Err(
                error.with_hint("pass a preview or its `agreement`, or the path of a saved plan")
            );
        }
        return SetPlan::read(path)?.into_single();
    }
    if arguments["documents"].is_array() {
        return SetPlan::from_json(arguments, "`plan`")?.into_single();
    }
    if arguments.get("steps").is_some() && arguments.get("planner").is_some() {
        let error = Error::invalid_input("`plan` is the engine's plan, not a saved plan");
        return Err(error.with_hint("pass the whole preview, not its `plan` field"));
    }
    let nested = arguments
        .get("agreement")
        .filter(|agreement| !agreement.is_null());
    if nested.is_none() && (arguments.is_null() || arguments.get("blockers").is_some()) {
        raise_blockers(arguments)?;
        let hint = "resolve the preview's `blockers`, and preview again; to run without a saved plan, omit the argument";
        return Err(Error::invalid_input("`plan` does not contain a saved plan").with_hint(hint));
    }
    let text = nested.unwrap_or(arguments).to_string();
    let read = input::from_json("plan", &text, Quoting::Plain);
    let plan: SavedPlan =
        read.map_err(|error| error.with_hint("pass a preview or its `agreement`"))?;
    Ok((plan, is_marked_fail_fast(arguments)))
}

fn is_marked_fail_fast(preview: &Value) -> bool {
    preview[FAIL_FAST] == true
}

/// Records in a serialized preview that its run must stop at the first failure.
pub(super) fn mark_fail_fast(preview: &mut Value) {
    if let Some(fields) = preview.as_object_mut() {
        fields.insert(FAIL_FAST.to_owned(), true.into());
    }
}

/// Tells apart the documents of one name: those of different kinds, and the versions of a profile.
fn count_differences(document: &AnyDocument, saved: &SavedPlan, preview: &Value) -> usize {
    let is_for_pools = saved.place.palette.is_none() && saved.place.management_cluster.is_none();
    let version = document
        .profile()
        .ok()
        .map(|profile| profile.version.clone());
    let planned_version = preview["version"].as_str();

    let differences = [
        is_for_pools != (document.kind() == DocumentKind::Pools),
        planned_version.is_some() != version.is_some(),
        planned_version != version.as_deref(),
    ];
    // A bare `agreement` has no version of a profile, so its position decides.
    let compared = if preview.get("agreement").is_some() {
        &differences[..]
    } else {
        &differences[..1]
    };
    compared.iter().filter(|differs| **differs).count()
}

/// A `SetPreview` has the preview of each document in a field for its kind.
fn inner_preview(entry: &Value) -> &Value {
    let mut fields = ["cluster", "pools", "profile"]
        .iter()
        .map(|kind| &entry[kind]);
    fields.find(|preview| preview.is_object()).unwrap_or(entry)
}

fn read_preview(preview: &Value, kind: DocumentKind) -> Option<AnyPreview> {
    match kind {
        DocumentKind::Pools => PoolsPreview::deserialize(preview).ok().map(Into::into),
        DocumentKind::Profile => ProfilePreview::deserialize(preview).ok().map(Into::into),
        _ => ClusterPreview::deserialize(preview).ok().map(Into::into),
    }
}

/// Returns whether a plan is for the deletion of this target. Resources of different kinds can have the same name.
fn deletes(plan: &SavedPlan, target: &DeletionTarget) -> bool {
    let lost = |kind| plan.lost.iter().find(|resource| resource.kind == kind);
    if let Some(profile) = lost(ResourceKind::ClusterProfile) {
        let selector = target.profile.as_ref();
        return selector.is_some_and(|selector| selector.selects_label(&profile.name));
    }

    let kind = match (&plan.place.palette, &plan.place.management_cluster) {
        (None, None) => DocumentKind::Pools,
        _ if lost(ResourceKind::Gateway).is_some() => DocumentKind::Gateway,
        _ => DocumentKind::Cluster,
    };
    (kind, &plan.name) == (target.kind, &target.name)
}

/// Returns the preview of each document: in the CLI's list, in a `SetPreview`, or alone.
fn previews(value: &Value) -> &[Value] {
    let list = value.get("documents").unwrap_or(value);
    list.as_array()
        .map_or(std::slice::from_ref(value), Vec::as_slice)
}

fn read_saved_plan(preview: &Value, source: &str) -> Result<SavedPlan, Error> {
    let name = preview["name"].as_str().unwrap_or("unknown");
    if let Some(cause) = preview["error"]["message"].as_str() {
        let error = invalid_plan(source, &format!("planning \"{name}\" failed"));
        return Err(error.with_evidence("cause", cause));
    }
    if let Some(cause) = preview["blockers"][0]["message"].as_str() {
        let error = invalid_plan(source, &format!("the plan for \"{name}\" is blocked"));
        return Err(error.with_evidence("cause", cause));
    }

    let saved = match &preview["agreement"] {
        Value::Null if preview.get("purpose").is_some() => preview,
        Value::Null => return Err(invalid_plan(source, "not a saved plan")),
        agreement => agreement,
    };
    SavedPlan::deserialize(saved)
        .map_err(|error| invalid_plan(source, &format!("not a saved plan: {error}")))
}

/// Fails as a run would have failed when the preview was made.
fn raise_blockers(preview: &Value) -> Result<(), Error> {
    let blockers = Vec::<Problem>::deserialize(&preview["blockers"]).unwrap_or_default();
    if blockers.is_empty() {
        return Ok(());
    }
    let name = preview["name"].as_str().unwrap_or("unknown");
    Err(problems_to_error(&blockers).with_evidence(
        "saved plan",
        format!("the plan for \"{name}\" is blocked; after the fix, create a new one"),
    ))
}

fn invalid_plan(source: &str, reason: &str) -> Error {
    Error::invalid_input(format!("{source}: {reason}"))
        .with_hint(message!["create a new plan with ", Suggestion::Preview])
}

/// Returns whether YAML or JSON text is a preview with a saved plan, or a list of them.
#[must_use]
pub fn text_is_saved_plan(text: &str) -> bool {
    let has_agreement = |value: Value| {
        previews(&value)
            .first()
            .is_some_and(|preview| preview["agreement"].is_object())
    };
    text.contains("agreement") && read_tree(text).is_ok_and(|tree| has_agreement(tree.to_json()))
}
