//! The user's profile document, and the commands that take it.

use lifecycle_driver::{Driver, ProfileFile};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::lab::Lab;
use crate::edits::{Edit, Field, set};
use crate::processes::finish;

/// A version of the add-on profile that the cluster's document may name.
pub(super) fn first_profile() -> Value {
    let manifest = json!({"name": "limits", "content": "kind: LimitRange"});
    json!({
        "name": "ingress", "version": "2.0.0", "scope": "tenant", "type": "add-on",
        "packs": [{"name": "nginx", "version": "1.13.1", "manifests": [manifest]}],
        "variables": [{"name": "tier", "default_value": "1"}, {"name": "region", "default_value": "north"}],
    })
}

pub(super) fn profile_fields() -> Vec<Field> {
    let fields = [
        ("description", 1, json!(["Ingress", null])),
        (
            "packs/*/manifests/*/content",
            2,
            json!(["kind: ResourceQuota"]),
        ),
        ("packs/*/manifests/*/name", 1, json!(["quota"])),
        ("packs/*/name", 1, json!(["nginx", "missing"])),
        (
            "packs/*/patch",
            6,
            json!([{"pack": {"namespace": "edge"}}, {"charts": null}, null]),
        ),
        ("packs/*/registry", 1, json!(["Public Repo", null])),
        ("packs/*/values", 2, json!(["replicas: 5\n", null])),
        ("packs/*/version", 3, json!(["1.12.3", "1.13.1"])),
        ("scope", 1, json!(["tenant", "system"])),
        ("tags", 1, json!([["team:edge"], null])),
        ("type", 1, json!(["add-on", "infra"])),
        ("variables/*/default_value", 1, json!(["2"])),
        ("variables/*/description", 1, json!(["Service tier"])),
        ("variables/*/display_name", 1, json!(["Tier"])),
        ("variables/*/format", 1, json!(["number"])),
        ("variables/*/hidden", 1, json!([true])),
        ("variables/*/immutable", 1, json!([true])),
        ("variables/*/multiline", 1, json!([true])),
        ("variables/*/name", 1, json!(["level"])),
        ("variables/*/options", 1, json!([["1", "2"]])),
        ("variables/*/regex", 1, json!(["[0-9]"])),
        ("variables/*/required", 1, json!([true])),
        ("variables/*/sensitive", 4, json!([true])),
        ("version", 12, json!(["1.0.0", "2.0.0", "3.0.0"])),
    ];
    fields
        .map(|(name, weight, values)| (format!("/{name}"), weight, values))
        .into()
}

pub(super) fn edit(lab: &Lab, edit: &Edit) {
    set(
        &mut lab.profile.lock().unwrap(),
        &Vec::from_iter(edit.field.split('/')),
        &edit.to,
    );
}

fn read(lab: &Lab) -> ProfileFile {
    ProfileFile::parse(&lab.profile.lock().unwrap().to_string(), "profile.yaml").unwrap()
}

/// Applies the document. Without interference, the run must follow its plan and leave nothing to do.
pub(super) async fn apply(lab: &Lab, driver: &Driver, process: usize) -> Result<(), Error> {
    let profile = &read(lab);
    let is_undisturbed = || lab.checker().is_undisturbed(process);
    let (check, plan) = (
        driver.check_profile(profile).await,
        driver.preview_profile(profile).await?,
    );
    let result = finish(&lab.trace, process, driver.apply_profile(profile)).await;
    if is_undisturbed() && [check.ok, plan.feasible] != [result.is_ok(); 2] {
        lab.trace.violate(
            "a profile is applied as planned",
            format_args!("{plan}{result:?}"),
        );
    }
    result?;
    for document in [profile, &driver.describe_profile(profile).await?] {
        let plan = driver.preview_profile(document).await?;
        if is_undisturbed() && (plan.has_work() || !plan.feasible) {
            lab.trace.violate("the plan after apply is empty", plan);
        }
    }
    Ok(())
}

pub(super) async fn delete(lab: &Lab, driver: &Driver, process: usize) -> Result<(), Error> {
    let profile = &read(lab);
    let plan = driver.preview_delete_profile(profile).await?;
    let result = finish(&lab.trace, process, driver.delete_profile(profile)).await;
    if lab.checker().is_undisturbed(process) && plan.feasible() != result.is_ok() {
        lab.trace.violate(
            "a profile is deleted as planned",
            format_args!("{plan}{result:?}"),
        );
    }
    result
}
