//! Licence keys of uploaded Windows images.

use serde_json::json;

use super::Draft;
use super::field::Field;
use super::kind::{Guard, Kind};
use super::kinds::BOOT_RESOURCE;
use crate::reply::Reply;
use crate::state::State;
use crate::storage::layout::invalid_choice;

pub(crate) static LICENSE_KEY: Kind = Kind {
    keys: &["osystem", "distro_series"],
    numbered: false,
    create: Guard::Restricted,
    change: Guard::Restricted,
    gone_is_gone: true,
    fields: &[
        Field::text("osystem").required(),
        Field::text("distro_series").required(),
        Field::text("license_key").required(),
    ],
    prepare,
    check,
    ..Kind::new(
        "license-keys/",
        &["license-key/{osystem}/{distro_series}"],
        "LicenseKey",
        "License key",
    )
};

/// Prefixes the series with the OS, as the form expects.
fn prepare(_state: &State, draft: &mut Draft) -> Result<(), Reply> {
    let said = |field: &str| draft.said(field).unwrap_or_default().to_owned();
    let (system, series) = (said("osystem"), said("distro_series"));
    if !system.is_empty() && !series.is_empty() && !series.contains('/') {
        draft.say("distro_series", &format!("{system}/{series}"));
    }
    Ok(())
}

/// Five groups of five characters.
fn is_key(text: &str) -> bool {
    let groups: Vec<&str> = text.split('-').collect();
    let is_group = |group: &&str| group.len() == 5 && group.chars().all(char::is_alphanumeric);
    groups.len() == 5 && groups.iter().all(is_group)
}

fn check(state: &State, draft: &mut Draft) {
    let images = state.all(&BOOT_RESOURCE).iter();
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
    let mut fine = true;
    for (field, known) in [("osystem", &systems), ("distro_series", &series)] {
        let said = draft.text(field).to_owned();
        let is_said = !draft.is_wrong(field) && draft.said(field).is_some();
        if is_said && !known.contains(&said) {
            draft.refuse(field, &invalid_choice(field, &said, known.iter().cloned()));
            fine = false;
        }
    }
    let series = draft.text("distro_series").to_owned();
    let series = series
        .split_once('/')
        .map_or(series.as_str(), |(_, series)| series);
    draft.object["distro_series"] = json!(series);
    if !fine || draft.is_wrong("osystem") || draft.is_wrong("distro_series") {
        return;
    }
    if !draft.is_wrong("license_key") && !is_key(draft.text("license_key")) {
        draft.refuse("__all__", "Invalid license key.");
    }
    let same = |other: &&serde_json::Value| {
        other["osystem"] == draft.object["osystem"]
            && other["distro_series"] == draft.object["distro_series"]
    };
    if state
        .all(&LICENSE_KEY)
        .iter()
        .filter(same)
        .any(|other| draft.is_other(other))
    {
        let message = "License key with this operating system and distro series already exists.";
        draft.refuse("__all__", message);
    }
}
