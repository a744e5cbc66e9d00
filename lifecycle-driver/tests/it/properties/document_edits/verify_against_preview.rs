//! Checks that an edit of a running cluster does what its preview says, on any back end.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::EditEffect;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use lifecycle_core::spec::{ClusterDocument, Field, Replaces};
use lifecycle_driver::{
    APPROVAL_NEEDED, AppliedCluster, ApplyOptions, Change, ClusterPreview, Status,
};
use sdk_transport::Error;
use serde_json::json;

use super::test_case::{Edit, Expected, check_equal};

/// Edits that change nothing in Cluster API: the control plane has no zones there, and the custom limits equal those of
/// Expand First.
const NO_OPS_IN_CLUSTER_API: [&str; 2] = [
    "/control_plane/machines/availability_zones emptied",
    "/workers/*/rolling_update custom",
];

/// Edits that `describe` does not reflect. Palette does not store `max_lost`, `update_order` and `remove_first`,
/// profiles are described by name, equal bounds are described as a size,
/// and a namespace without a limit has no key for it.
const NOT_IN_DESCRIBE: [&str; 7] = [
    "/max_lost",
    "/namespaces/*/cpu_cores unlimited",
    "/namespaces/*/gpu_limit unlimited",
    "/update_order",
    "/workers/*/remove_first",
    "/cluster_profile/uid",
    "/workers/*/min_size larger",
];

/// A running cluster and the driver that manages it.
pub(crate) trait BackEnd {
    const MANAGED_BY: ManagedBy;
    /// The name of the running cluster.
    const CLUSTER: &'static str;

    async fn preview(&self, document: &ClusterDocument) -> Result<ClusterPreview, Error>;
    async fn apply(
        &self,
        document: &ClusterDocument,
        options: &ApplyOptions,
    ) -> Result<AppliedCluster, Error>;
    async fn describe(&self, name: &str) -> Result<ClusterDocument, Error>;
    async fn status(&self) -> Status;
    /// Number of write requests so far.
    fn write_count(&self) -> usize;
}

/// Applies an edit. The error describes how the result differs from the preview.
pub(crate) async fn verify_edit<B: BackEnd>(
    back_end: &B,
    edit: &Edit,
    wanted: &ClusterDocument,
) -> Result<(), String> {
    let before = back_end.status().await;
    let preview = back_end.preview(wanted).await;
    let preview = preview.map_err(|error| format!("no preview: {error}"))?;
    if ignored_cluster_values(wanted, B::MANAGED_BY).is_empty() {
        check_preview_against_table::<B>(edit, &preview)?;
    } else {
        check_equal("an ignored field is accepted", &preview.feasible, &false)?;
    }
    if !preview.feasible {
        let options = ApplyOptions::new().approve_repave(true);
        let Err(refusal) = back_end.apply(wanted, &options).await else {
            return Err(format!(
                "is carried out although the preview says: {preview}"
            ));
        };
        let blocker = &preview.blockers[0];
        if !refusal.to_string().contains(&blocker.message) {
            return Err(format!("refused with {refusal}, announced with {blocker}"));
        }
        return check_equal("requests before the refusal", &back_end.write_count(), &0);
    }
    let is_listed =
        |pool: &str| pool == "control-plane" || wanted.workers.iter().any(|it| it.name == pool);
    let loses_a_pool = before.nodes.iter().any(|node| !is_listed(&node.pool));
    check_equal(
        "needs an approval",
        &preview.needs_approval,
        &(loses_a_pool || !preview.replaces.is_empty()),
    )?;
    if preview.needs_approval {
        let refusal = back_end.apply(wanted, &ApplyOptions::new()).await;
        let code = refusal.map_or_else(|error| error.code().to_owned(), |it| it.to_string());
        check_equal("without approval", &*code, APPROVAL_NEEDED)?;
        check_equal("requests without approval", &back_end.write_count(), &0)?;
    }
    // Approve only if the preview requires it. Otherwise an unannounced replacement would go unnoticed.
    let options = ApplyOptions::new().approve_repave(preview.needs_approval);
    let applied = back_end.apply(wanted, &options).await;
    let applied = applied.map_err(|error| format!("fails: {error}"))?;
    check_equal("changes", &applied.changes, &preview.changes)?;
    if wanted.name == B::CLUSTER {
        check_replaced_nodes(&preview, &before, &applied)?;
        if B::MANAGED_BY == ManagedBy::ClusterApi {
            check_stated_effect(edit, &preview)?;
            check_nodes_match_document(wanted, &applied)?;
        }
    }
    if preview.changes.is_empty() && !preview.is_new {
        check_equal("requests for nothing", &back_end.write_count(), &0)
    } else {
        check_converged(back_end, edit, wanted).await
    }
}

/// Checks that neither the document nor the output of `describe` has anything left to apply.
async fn check_converged<B: BackEnd>(
    back_end: &B,
    edit: &Edit,
    wanted: &ClusterDocument,
) -> Result<(), String> {
    let sent = back_end.write_count();
    let preview = back_end.preview(wanted).await;
    let preview = preview.map_err(|error| format!("afterwards, no preview: {error}"))?;
    let is_left = preview.needs_approval || !preview.replaces.is_empty();
    if is_left || !preview.feasible || !preview.changes.is_empty() {
        return Err(format!("afterwards, something is left: {preview}"));
    }
    let described = back_end.describe(&wanted.name).await;
    let described = described.map_err(|error| format!("cannot be described: {error}"))?;
    if B::MANAGED_BY == ManagedBy::Palette {
        check_describe_has_field(edit, wanted, &described)?;
    }
    for _ in 0..2 {
        let applied = back_end.apply(&described, &ApplyOptions::new()).await;
        let applied = applied.map_err(|error| format!("as described: {error}"))?;
        check_equal("changes as described", &*applied.changes, &[])?;
    }
    // The description names other settings than the document, which one write records on Palette.
    let most = sent + usize::from(B::MANAGED_BY == ManagedBy::Palette);
    check_equal(
        "requests afterwards",
        &back_end.write_count().max(most),
        &most,
    )?;
    let again = back_end.describe(&wanted.name).await.unwrap();
    check_equal("description afterwards", &json!(again), &json!(described))
}

/// Checks that `describe` includes the edited field. Applying its output would not reveal a missing field, because
/// Palette keeps some fields that a document omits.
fn check_describe_has_field(
    edit: &Edit,
    wanted: &ClusterDocument,
    described: &ClusterDocument,
) -> Result<(), String> {
    let place = edit.field.replace('*', "0");
    // Plain `describe` has the patched text in `values`.
    let described_place = ["patch", "append", "presets"]
        .iter()
        .fold(place.clone(), |place, field| {
            place.replace(&format!("/packs/0/{field}"), "/packs/0/values")
        });
    let has = |document, place: &str| {
        json!(document)
            .pointer(place)
            .is_some_and(|it| ![json!(null), json!({}), json!([])].contains(it))
    };
    let is_held = matches!(
        Field::of_cluster(&place).unwrap().edit,
        lifecycle_driver::Edit::CarriedOut
    ) && !NOT_IN_DESCRIBE.iter().any(|it| edit.name().starts_with(it));
    if is_held && has(wanted, &place) && !has(described, &described_place) {
        Err(format!("the description lacks {place}: see `outline`"))
    } else {
        Ok(())
    }
}

/// Checks the preview against the field table.
fn check_preview_against_table<B: BackEnd>(
    edit: &Edit,
    preview: &ClusterPreview,
) -> Result<(), String> {
    let place = edit.field.replace('*', "0");
    let field = Field::of_cluster(&place).unwrap();
    let is_passed_on =
        matches!(field.edit, lifecycle_driver::Edit::CarriedOut) && !edit.is_palette_specific();
    let expected = match (edit.expected, field.edit) {
        // Other back ends ignore the fields that only Palette has.
        (Expected::Refused | Expected::NoChange, _)
            if B::MANAGED_BY != ManagedBy::Palette && edit.is_palette_specific() =>
        {
            return Ok(());
        }
        (Expected::Refused, _) => "a refusal",
        (Expected::NoChange, _) => "nothing",
        // The table's update rules describe only Palette.
        _ if B::MANAGED_BY != ManagedBy::Palette => match field.replaces(B::MANAGED_BY) {
            Replaces::Nothing
                if is_passed_on && !NO_OPS_IN_CLUSTER_API.contains(&&*edit.name()) =>
            {
                "something"
            }
            Replaces::Nothing => return Ok(()),
            // Adding or removing a pool replaces no node, and `skip_update` replaces nodes only after a skipped update.
            _ if ["/workers/*/name", "/workers/*/skip_update"].contains(&edit.field) => {
                return Ok(());
            }
            _ => "replaced nodes",
        },
        (_, lifecycle_driver::Edit::Refused(_)) => "a refusal",
        (_, lifecycle_driver::Edit::OnlyRead(_)) => "nothing",
        (_, lifecycle_driver::Edit::CarriedOut) => "a change",
    };
    let is_right = match expected {
        "a refusal" => !preview.feasible,
        "nothing" if edit.has_harmless_edit => {
            preview.feasible
                && preview.replaces.is_empty()
                && preview.changes.len() == usize::from(!preview.is_new)
        }
        "nothing" => preview.feasible && preview.changes.is_empty(),
        "a change" => preview.feasible && !preview.changes.is_empty(),
        "something" => {
            // One warning covers a whole list that the back end ignores.
            let list = edit.field.split("/*/").next().unwrap();
            let mut warnings = preview.warnings.iter();
            let is_reported = warnings.any(|warning| warning.path == place || warning.path == list);
            is_reported || !preview.feasible || !preview.changes.is_empty()
        }
        _ => preview.feasible && !preview.replaces.is_empty(),
    };
    if is_right {
        Ok(())
    } else {
        Err(format!("the preview should announce {expected}: {preview}"))
    }
}

/// Checks that the previewed nodes are gone, and that other nodes were removed only by scaling down.
fn check_replaced_nodes(
    preview: &ClusterPreview,
    before: &Status,
    applied: &AppliedCluster,
) -> Result<(), String> {
    let after: BTreeSet<&str> = applied.look.nodes.iter().map(|node| &*node.uid).collect();
    let announced: BTreeSet<&str> = preview.replaces.iter().map(|name| &**name).collect();
    let mut gone = BTreeMap::<&str, usize>::new();
    for node in &before.nodes {
        match (announced.contains(&*node.name), after.contains(&*node.uid)) {
            (true, true) => return Err(format!("{} was announced and stayed", node.name)),
            (false, false) => *gone.entry(&node.pool).or_default() += 1,
            _ => {}
        }
    }
    for (pool, gone) in gone {
        let now = applied.look.pool(pool).count();
        let smaller = before.pool(pool).count().saturating_sub(now);
        check_equal(
            &format!("nodes of {pool} that went unannounced"),
            &gone,
            &smaller,
        )?;
    }
    let has_unknown = announced
        .iter()
        .any(|name| before.nodes.iter().all(|it| it.name != *name));
    check_equal("announced nodes that did not exist", &has_unknown, &false)?;
    let is_replacing = applied.changes.iter().any(Change::replaces_nodes);
    check_equal("nodes are replaced", &is_replacing, &!announced.is_empty())
}

/// Checks a feasible plan against the effect that the table states for Cluster API.
fn check_stated_effect(edit: &Edit, preview: &ClusterPreview) -> Result<(), String> {
    // The statement is about an edit of one field.
    let harmless = usize::from(edit.has_harmless_edit);
    if edit.change.as_object().unwrap().len() > 1 + harmless {
        return Ok(());
    }

    let fields = preview.changes.iter().map(|change| match change {
        Change::Settings { fields, .. } => fields.len(),
        _ => 1,
    });
    let has_changes = fields.sum::<usize>() > harmless;
    let effect = Field::of_cluster(edit.field)
        .unwrap()
        .effect(ManagedBy::ClusterApi);
    let is_right = match effect {
        EditEffect::NoEffect(_) | EditEffect::Refused(_) => !has_changes,
        EditEffect::FutureNodes(_) => {
            preview.replaces.is_empty()
                && has_changes == preview.to_string().contains("only future nodes")
        }
        EditEffect::InPlace => preview.replaces.is_empty(),
        // `check_preview_against_table` has required the replacement.
        _ => true,
    };
    is_right
        .then_some(())
        .ok_or_else(|| format!("the table says {effect:?}: {preview}"))
}

/// Each pool has its size, and each node is in one of its pool's zones or is named in a warning.
fn check_nodes_match_document(
    wanted: &ClusterDocument,
    applied: &AppliedCluster,
) -> Result<(), String> {
    let control_plane = &wanted.control_plane;
    let workers = wanted.workers.iter().map(|pool| {
        (
            &pool.name,
            &pool.machines,
            pool.bounds().unwrap_or((pool.size, pool.size)),
        )
    });

    for (name, machines, (least, most)) in workers.chain([(
        &control_plane.name,
        &control_plane.machines,
        (control_plane.size, control_plane.size),
    )]) {
        let size = u32::try_from(applied.look.pool(name).count()).unwrap();
        check_equal(&format!("nodes of {name}"), &size, &size.clamp(least, most))?;

        let zones = &machines.availability_zones;
        for node in applied.look.pool(name) {
            let is_named = applied.warnings.iter().any(|warning| {
                warning.message.contains("outside") && warning.message.contains(&node.name)
            });
            let is_outside = !zones.is_empty() && !zones.contains(node.zone.as_ref().unwrap());
            check_equal(
                &format!("warning about the zone of {}", node.name),
                &is_named,
                &is_outside,
            )?;
        }
    }
    Ok(())
}
