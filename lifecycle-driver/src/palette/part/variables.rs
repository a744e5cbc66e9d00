//! The variables of a cluster's profile.

use lifecycle_core::Code;
use palette_client::{ProfileValuesOptions, Variable as VariableOptions};
use sdk_transport::Error;
use serde_json::Value;

use super::answer::{answer, text};
use super::compared::Compared;
use super::details::Variable;
use super::pack::{of_pack, wanted_values};
use super::sending::Sending;
use crate::Problem;
use crate::palette::changes::{Changes, Replaces};
use crate::palette::preflight::packs;
use crate::problem::suggest_name;

const VARIABLES: &str = "/cluster_profile/variables";

/// The variables of a cluster, and why they could not be read.
pub(super) async fn read_variables(
    palette: &palette_client::Client,
    uid: &str,
) -> Result<(Vec<Variable>, Vec<Problem>), Error> {
    let path = format!("/v1/spectroclusters/{uid}/variables");
    let profiles = match answer(palette, VARIABLES, &path).await? {
        Ok(profiles) => profiles,
        Err(problem) => return Ok((Vec::new(), vec![problem])),
    };
    let profiles = profiles.as_array().into_iter().flatten();
    let variables = profiles.flat_map(|profile| {
        let variables = profile["variables"].as_array().into_iter().flatten();
        variables.map(|variable| (&profile["profileUid"], variable))
    });
    let variables = variables.map(|(profile_uid, variable): (&Value, &Value)| Variable {
        name: text(&variable["name"]),
        value: text(&variable["value"]),
        default: text(&variable["defaultValue"]),
        profile_uid: text(profile_uid),
        is_secret: variable["isSensitive"] == true,
    });
    Ok((variables.collect(), Vec::new()))
}

/// Whether a variable stands in the values of a pack that nodes are made from.
pub(super) fn is_in_nodes(compared: &Compared<'_>, name: &str) -> bool {
    let wanted = compared.document.cluster_profile.as_ref();
    let packs = compared.sources.profile.into_iter().flat_map(packs);
    let mut packs = packs.filter(|pack| of_pack(pack) != Replaces::Nothing);
    packs.any(|pack| names_variable(wanted_values(pack, wanted), name))
}

/// Whether a text has `{{.spectro.var.NAME}}` in it.
fn names_variable(values: &str, name: &str) -> bool {
    let mut references = values.split(".spectro.var.").skip(1);
    references.any(|rest| {
        let rest = rest.strip_prefix(name);
        rest.is_some_and(|rest| rest.trim_start().starts_with(['}', '|', ')']))
    })
}

/// The variables that have other values on the cluster. Their values may be secrets, and are not told.
pub(super) fn variables(
    compared: &Compared<'_>,
    has_new_profile: bool,
    changes: &mut Changes,
) -> Vec<String> {
    let details = compared.sources.details;
    let wanted = compared.document.cluster_profile.as_ref();
    let Some(wanted) = wanted.filter(|_| !details.is_unread(VARIABLES)) else {
        return Vec::new();
    };
    let wanted = &wanted.variables;
    let mut differing: Vec<String> = Vec::new();
    for (name, value) in wanted {
        match details.variables.iter().find(|now| now.name == *name) {
            Some(now) if now.is_secret => {
                let message = format!(
                    "Palette does not tell the value of {name}, so that an edit is not seen"
                );
                let hint = "set it in Palette, at the cluster's profile";
                changes.warn(VARIABLES, message, hint);
            }
            Some(now) if now.value == *value => {}
            None if !has_new_profile => {
                let name = name.replace('~', "~0").replace('/', "~1");
                let message = "the cluster's profile has no such variable";
                let known = details.variables.iter().map(|now| now.name.as_str());
                let hint = suggest_name(&name, known);
                let place = format!("{VARIABLES}/{name}");
                let problem = Problem::new(Code::NotFound, place, message).hint(hint);
                changes.problems.push(problem);
            }
            _ => differing.push(name.clone()),
        }
    }
    let left_out = details.variables.iter().filter(|now| {
        now.value != now.default && !now.is_secret && !wanted.contains_key(&now.name)
    });
    differing.extend(left_out.map(|now| now.name.clone()));
    differing
}

pub(super) async fn send_variables(sending: &Sending<'_>) -> Result<(), Error> {
    sending
        .begin("changing the profile's variables".to_owned())
        .await;
    let profile = sending.document.cluster_profile.as_ref();
    let wanted = profile.map(|profile| &profile.variables);
    let mut profiles: Vec<ProfileValuesOptions> = Vec::new();
    for variable in &sending.planned_update.details.variables {
        let value = wanted.and_then(|wanted| wanted.get(&variable.name));
        // A secret that the document does not give stays what it is.
        let value = match value {
            Some(value) => value,
            None if variable.is_secret => continue,
            None => &variable.default,
        };
        // Some may never change, and are refused also with the value that they have.
        if *value == variable.value {
            continue;
        }
        let value = VariableOptions::default().name(&variable.name).value(value);
        match profiles
            .iter_mut()
            .find(|profile| profile.profile_uid == variable.profile_uid)
        {
            Some(profile) => profile.variables.push(value),
            None => profiles.push(
                ProfileValuesOptions::new()
                    .profile_uid(&variable.profile_uid)
                    .variables([value]),
            ),
        }
    }
    sending
        .permit
        .update_variables(&sending.cluster(), &profiles)
        .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_variable_is_found_by_its_whole_name() {
        for (values, is_there) in [
            ("a: {{.spectro.var.region}}", true),
            ("a: \"{{ .spectro.var.region }}\"", true),
            ("a: {{.spectro.var.region | quote}}", true),
            ("a: {{.spectro.var.region_two}}", false),
            ("region: 1", false),
        ] {
            assert_eq!(names_variable(values, "region"), is_there, "{values}");
        }
    }
}
