//! Licence keys of uploaded Windows images.

use serde_json::json;

use super::ObjectDraft;
use super::field::Field;
use super::kind::{Kind, Permission};
use super::kinds::BOOT_RESOURCE;
use crate::reply::Reply;
use crate::state::State;
use crate::storage::layout::invalid_choice_message;

pub(crate) static LICENSE_KEY: Kind = Kind {
    keys: &["osystem", "distro_series"],
    numbered: false,
    create: Permission::Restricted,
    change: Permission::Restricted,
    idempotent_delete: true,
    fields: &[
        Field::text("osystem").required(),
        Field::text("distro_series").required(),
        Field::text("license_key").required(),
    ],
    prepare: prefix_series_with_os,
    check: validate_license_key,
    ..Kind::new(
        "license-keys/",
        &["license-key/{osystem}/{distro_series}"],
        "LicenseKey",
        "License key",
    )
};

/// Prefixes the series with the OS, as the form expects.
fn prefix_series_with_os(_state: &State, draft: &mut ObjectDraft) -> Result<(), Reply> {
    let submitted_value = |field: &str| draft.submitted_value(field).unwrap_or_default().to_owned();
    let system = submitted_value("osystem");
    let series = submitted_value("distro_series");
    if !system.is_empty() && !series.is_empty() && !series.contains('/') {
        draft.set_submitted("distro_series", &format!("{system}/{series}"));
    }
    Ok(())
}

/// Whether the text has the license key format: five groups of five characters.
fn is_valid_license_key(text: &str) -> bool {
    let groups: Vec<&str> = text.split('-').collect();
    let is_group = |group: &&str| group.len() == 5 && group.chars().all(char::is_alphanumeric);
    groups.len() == 5 && groups.iter().all(is_group)
}

fn validate_license_key(state: &State, draft: &mut ObjectDraft) {
    let images = state.objects_of(&BOOT_RESOURCE).iter();
    let mut series: Vec<String> = images
        .filter_map(|image| image["name"].as_str().map(str::to_owned))
        .filter(|name| name.starts_with("windows/"))
        .collect();
    series.sort_unstable();
    series.dedup();
    let systems: Vec<String> = series
        .first()
        .map(|_| "windows".to_owned())
        .into_iter()
        .collect();

    let mut is_valid = true;
    for (field, known) in [("osystem", &systems), ("distro_series", &series)] {
        let submitted_value = draft.text_field(field).to_owned();
        let is_submitted = !draft.is_invalid(field) && draft.submitted_value(field).is_some();
        if is_submitted && !known.contains(&submitted_value) {
            draft.reject(
                field,
                &invalid_choice_message(field, &submitted_value, known.iter().cloned()),
            );
            is_valid = false;
        }
    }

    let series = draft.text_field("distro_series").to_owned();
    let series = series
        .split_once('/')
        .map_or(series.as_str(), |(_, series)| series);
    draft.object["distro_series"] = json!(series);

    if !is_valid || draft.is_invalid("osystem") || draft.is_invalid("distro_series") {
        return;
    }
    if !draft.is_invalid("license_key") && !is_valid_license_key(draft.text_field("license_key")) {
        draft.reject("__all__", "Invalid license key.");
    }

    let same = |other: &&serde_json::Value| {
        other["osystem"] == draft.object["osystem"]
            && other["distro_series"] == draft.object["distro_series"]
    };
    if state
        .objects_of(&LICENSE_KEY)
        .iter()
        .filter(same)
        .any(|other| draft.is_other_object(other))
    {
        let message = "License key with this operating system and distro series already exists.";
        draft.reject("__all__", message);
    }
}
