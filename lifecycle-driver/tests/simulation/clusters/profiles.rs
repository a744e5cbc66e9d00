//! The user's profile document, and the commands that take it.

use lifecycle_driver::ProfileDocument;
use sdk_transport::Error;
use serde_json::{Value, json};

use super::commands::Session;
use super::lab::Lab;
use crate::checks::{Check, Verdict};
use crate::edits::{Edit, Field, set};
use crate::exemptions::Exemption;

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
        ("project", 1, json!(["Default", null])),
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
            json!([{"pack": {"namespace": "edge"}}, {"charts": null}, {"charts": {"ingress-nginx": {"controller": null}}}, null]),
        ),
        (
            "packs/*/presets",
            2,
            json!([["host-network"], ["missing"], null]),
        ),
        (
            "packs/*/append",
            2,
            json!([{"args": ["fast"]}, {"pack": ["no list"]}, null]),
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
        (
            "variables/*/option_labels",
            1,
            json!([{"1": "Basic"}, null]),
        ),
        (
            "variables/*/option_descriptions",
            1,
            json!([{"2": "With support"}, null]),
        ),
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
    if edit.field.contains("/option_") {
        lab.profile.lock().unwrap()["variables"][0]["options"] = json!(["1", "2"]);
    }
    set(
        &mut lab.profile.lock().unwrap(),
        &Vec::from_iter(edit.field.split('/')),
        &edit.to,
    );
}

fn parse(profile: &Value) -> ProfileDocument {
    ProfileDocument::parse(&profile.to_string(), "profile.yaml").unwrap()
}

impl Session {
    fn record_unless_disturbed(&self, verdict: Verdict) {
        let is_disturbed = !self.lab.checker().is_undisturbed(self.process);
        self.lab
            .trace
            .record(verdict.unless(is_disturbed, Exemption::Interference));
    }

    /// Applies the document. Without interference, the run must follow its plan and leave nothing to do.
    pub(super) async fn apply_profile(&self) -> Result<(), Error> {
        let (driver, profile) = (&self.driver, &parse(&self.documents[2]));
        let (check, plan) = (
            driver.check_profile(profile).await,
            driver.preview_profile(profile).await?,
        );
        let result = self.finish(|| driver.apply_profile(profile)).await;
        let follows_plan = [check.ok, plan.feasible] == [result.is_ok(); 2];
        self.record_unless_disturbed(
            Check::ProfilePlan.requires(follows_plan, || format!("{plan}{result:?}")),
        );
        result?;

        for document in [profile, &driver.describe_profile(profile).await?] {
            let plan = driver.preview_profile(document).await?;
            self.record_unless_disturbed(
                Check::ProfilePlan.requires(plan.feasible && !plan.has_work(), || plan),
            );
        }
        Ok(())
    }

    pub(super) async fn delete_profile(&self) -> Result<(), Error> {
        let (driver, profile) = (&self.driver, &parse(&self.documents[2]));
        let plan = driver.preview_delete_profile(profile).await?;
        let result = self.finish(|| driver.delete_profile(profile)).await;
        self.record_unless_disturbed(
            Check::ProfilePlan.requires(plan.feasible() == result.is_ok(), || {
                format!("{plan}{result:?}")
            }),
        );
        result
    }
}
