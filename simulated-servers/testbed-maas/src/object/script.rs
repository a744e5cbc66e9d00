//! Commissioning, testing and release scripts, with their revision history.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::field::Field;
use super::history::{self, VERSIONS};
use super::kind::{Guard, Kind, RenderContext, all, one};
use super::metadata;
use super::{Draft, answer, create_from, update_from};
use crate::call::{Call, last};
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, is_number, items};

pub(crate) static SCRIPT: Kind = Kind {
    uri: "scripts/{name}",
    keys: &["id", "name"],
    fields: &[
        Field::text("name")
            .required()
            .max_length(255)
            .unique("Name"),
        Field::text("title").max_length(255),
        Field::text("description"),
        Field::list("tags"),
        Field::flag("destructive", false),
        Field::flag("may_reboot", false),
        Field::flag("recommission", false),
        Field::flag("apply_configured_networking", false),
    ],
    fixed: r#"{
        "default": false, "results": {}, "parameters": {}, "packages": {}, "for_hardware": [], "timeout": "0:00:00", "history": [],
        "type": 2, "hardware_type": 0, "parallel": 0
    }"#,
    operations: &[
        all("GET", "", Guard::AnyUser, list),
        all("POST", "", Guard::Admin, create),
        one("GET", "", Guard::AnyUser, read),
        one("PUT", "", Guard::Admin, update),
        one("GET", "download", Guard::AnyUser, download),
        one("POST", "revert", Guard::Admin, revert),
        one("POST", "add_tag", Guard::Admin, add_tag),
        one("POST", "remove_tag", Guard::Admin, remove_tag),
    ],
    prepare,
    check,
    delete: |_, script| match script["default"] == true {
        true => Err(Reply::error(400, "Unable to delete default script")),
        false => Ok(()),
    },
    ..Kind::new("scripts/", &["scripts/{name}"], "Script", "Script")
};

/// An enumerated field, in which each numeric code has a name.
struct Code {
    field: &'static str,
    /// The field that holds the display name.
    label: &'static str,
    /// Each value's code, display name and accepted aliases.
    values: &'static [(i64, &'static str, &'static [&'static str])],
    /// The error messages for an unknown code and an unknown name.
    refusals: [&'static str; 2],
}

const CODES: [Code; 3] = [
    Code {
        field: "type",
        label: "type_name",
        values: &[
            (0, "Commissioning script", &["commission", "commissioning"]),
            (2, "Testing script", &["test", "testing"]),
            (3, "Release script", &["release"]),
        ],
        refusals: [
            "Invalid script type numeric value.",
            "Script type must be commissioning, testing or release",
        ],
    },
    Code {
        field: "hardware_type",
        label: "hardware_type_name",
        values: &[
            (
                0,
                "Node",
                &["node", "machine", "controller", "other", "generic"],
            ),
            (1, "CPU", &["cpu", "processor"]),
            (2, "Memory", &["memory", "ram"]),
            (3, "Storage", &["storage", "disk", "ssd"]),
            (4, "Network", &["network", "net", "interface"]),
            (5, "GPU", &["gpu", "graphics"]),
        ],
        refusals: [
            "Invalid hardware type numeric value.",
            "Hardware type must be node, cpu, memory, storage, or gpu",
        ],
    },
    Code {
        field: "parallel",
        label: "parallel_name",
        values: &[
            (0, "Disabled", &["disabled", "none"]),
            (
                1,
                "Run along other instances of this script",
                &["instance", "name"],
            ),
            (2, "Run along any other script.", &["any", "enabled"]),
        ],
        refusals: [
            "Invalid script parallel numeric value.",
            "Script parallel must be disabled, instance, or any.",
        ],
    },
];

impl Code {
    fn read(&self, text: &str) -> Result<i64, &'static str> {
        let number = text.parse::<i64>().ok();
        let text = text.to_ascii_lowercase();
        let mut values = self.values.iter();
        let found = values.find(|(code, _, names)| match number {
            Some(number) => number == *code,
            None => names.contains(&text.as_str()),
        });
        found
            .map(|found| found.0)
            .ok_or(self.refusals[usize::from(number.is_none())])
    }

    fn name(&self, code: &Value) -> &'static str {
        let mut values = self.values.iter();
        values
            .find(|value| *code == value.0)
            .map_or("", |value| value.1)
    }
}

/// Copies the request, and adds the uploaded script file as a form field.
fn with_file(call: &Call) -> Call {
    let mut call = call.clone();
    let files = &call.form.files;
    let own = files.iter().find(|(name, _)| name == "script");
    if let Some((name, content)) = own.or(files.first().filter(|_| files.len() == 1)) {
        let text = String::from_utf8_lossy(content).into_owned();
        if own.is_none() {
            call.form.fields.push(("name".to_owned(), name.clone()));
        }
        call.form.fields.push(("script".to_owned(), text));
    }
    call
}

pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let call = with_file(call);
    let fields = history::numbered(state, &call, "script", None);
    let at = create_from(state, &SCRIPT, &call, fields)?;
    Ok(answer(state, &SCRIPT, at, RenderContext::Saved))
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let call = with_file(call);
    let now = text(&state.all(&SCRIPT)[at]["history"][0]);
    let fields = history::numbered(state, &call, "script", Some(&now));
    update_from(state, &SCRIPT, &call, at, fields)
}

/// The source of a revision. Built-in scripts were not recorded, so they return a stub.
pub(crate) fn text(version: &Value) -> String {
    version["_data"]
        .as_str()
        .unwrap_or("#!/bin/sh\n")
        .to_owned()
}

/// Merges the script's embedded metadata into the form.
fn prepare(_state: &State, draft: &mut Draft) -> Result<(), Reply> {
    if let Some(kind) = draft.submitted_value("script_type").map(str::to_owned) {
        draft.set_submitted("type", &kind);
    }
    let Some(script) = draft.submitted_value("script").map(str::to_owned) else {
        if draft.is_new() {
            draft.reject("script", "Must be given a value");
        }
        return Ok(());
    };
    if !script.starts_with("#!/") {
        draft.reject("script", "Must start with shebang.");
    }
    let metadata = match metadata::read(&script) {
        Ok(metadata) => metadata,
        Err(fault) => {
            draft.reject("script", &fault);
            return Ok(());
        }
    };
    for (name, value) in metadata.as_object().into_iter().flatten() {
        let value_text = match value {
            Value::String(text) => text.clone(),
            Value::Array(texts) if name == "tags" => {
                let texts: Vec<&str> = texts.iter().filter_map(Value::as_str).collect();
                texts.join(",")
            }
            other => other.to_string(),
        };
        let field = if name == "script_type" { "type" } else { name };
        match name.as_str() {
            "results" | "parameters" => draft.object[name] = value.clone(),
            // On update, embedded metadata does not overwrite the script's tags or timeout.
            "tags" | "timeout" if !draft.is_new() => {}
            _ if draft.submitted_value(field).is_none() => draft.set_submitted(field, &value_text),
            "tags" | "timeout" | "packages" | "for_hardware" => {}
            _ => {
                let submitted_value = draft.submitted_value(field).unwrap_or_default();
                let code = CODES.iter().find(|code| code.field == field);
                let same = match code.filter(|_| field == "type") {
                    Some(code) => code.read(submitted_value) == code.read(&value_text),
                    None => submitted_value == value_text,
                };
                if !same {
                    draft.reject(name, "May not override values defined in embedded YAML.");
                }
            }
        }
    }
    Ok(())
}

fn check(state: &State, draft: &mut Draft) {
    let is_default = draft.old.as_ref().is_some_and(|old| old["default"] == true);
    if is_default {
        let known = SCRIPT.fields.iter().map(|field| field.name);
        let known = known.chain([
            "script_type",
            "hardware_type",
            "parallel",
            "packages",
            "script",
            "for_hardware",
        ]);
        for field in known.filter(|field| *field != "tags") {
            if draft.submitted_value(field).is_some() {
                draft.reject(field, "Not allowed to change on default scripts.");
            }
        }
    }
    if let Some(name) = draft.submitted_value("name").map(str::to_owned) {
        if name.eq_ignore_ascii_case("none") {
            draft.reject("name", "\"none\" is a reserved name.");
        } else if !name.is_empty() && name.chars().all(|c| c.is_ascii_digit()) {
            draft.reject("name", "Cannot be a number.");
        } else if !name
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "@%+=:,./-_".contains(c))
        {
            let message =
                format!("Name '{name}' contains disallowed characters, e.g. space or quotes.");
            draft.reject("name", &message);
        }
    }
    for code in &CODES {
        if let Some(submitted_value) = draft
            .submitted_value(code.field)
            .filter(|submitted_value| !submitted_value.is_empty())
        {
            match code.read(submitted_value) {
                Ok(number) => draft.object[code.field] = number.into(),
                Err(message) => {
                    let field = if code.field == "type" {
                        "script_type"
                    } else {
                        code.field
                    };
                    draft.reject(field, message);
                }
            }
        }
        draft.object[code.label] = code.name(&draft.object[code.field]).into();
    }
    if let Some(submitted_value) = draft.submitted_value("timeout") {
        match duration(submitted_value) {
            Some(timeout) => draft.object["timeout"] = timeout.into(),
            None => draft.reject("timeout", "Enter a valid duration."),
        }
    }
    for field in ["packages", "for_hardware"] {
        if let Some(submitted_value) = draft
            .submitted_value(field)
            .filter(|submitted_value| !submitted_value.is_empty())
        {
            let split = || submitted_value.split(',').map(str::trim).collect::<Value>();
            draft.object[field] = serde_json::from_str(submitted_value).unwrap_or_else(|_| split());
        }
    }
    if draft.submitted_value("for_hardware").is_some() {
        let identifiers = items(&draft.object["for_hardware"]).to_vec();
        let identifiers = identifiers.iter().filter_map(Value::as_str);
        for identifier in identifiers.filter(|identifier| !is_hardware(identifier)) {
            let message = format!(
                "Hardware identifier '{identifier}' must be a modalias, PCI ID, USB ID, system vendor, system product, system version, mainboard vendor, or mainboard product."
            );
            draft.reject("for_hardware", &message);
        }
    }
    // A script is tagged with its own hardware type, and no other.
    let hardware = CODES[1].name(&draft.object["hardware_type"]).to_lowercase();
    let mut tags = items(&draft.object["tags"]).to_vec();
    let is_other = |tag: &Value| {
        let kinds = CODES[1]
            .values
            .iter()
            .map(|(_, kind, _)| kind.to_lowercase());
        kinds
            .into_iter()
            .any(|kind| *tag == kind.as_str() && kind != hardware)
    };
    tags.retain(|tag| *tag != "destructive" && !is_other(tag));
    if draft.object["destructive"] == true {
        tags.push("destructive".into());
    }
    if !tags.iter().any(|tag| *tag == hardware.as_str()) {
        tags.push(hardware.into());
    }
    draft.object["tags"] = tags.into();
    let number = draft.submitted_value(VERSIONS).map(str::to_owned);
    if let (Some(script), Some(number)) = (draft.submitted_value("script"), number) {
        let version = json!({ "comment": draft.submitted_value("comment"), "_data": script.replace("\r\n", "\n") });
        history::add(state, &mut draft.object, &number, version);
    } else if draft.submitted_value("comment").is_some()
        && draft.submitted_value("script").is_none()
    {
        let message = "\"comment\" may only be used when specifying a \"script\" as well.";
        draft.reject("comment", message);
    }
}

/// Whether the text is a hardware identifier that MAAS accepts, such as `pci:8086:1918`.
fn is_hardware(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let (kind, value) = text.split_once(':').unwrap_or_default();
    let is_id = |id: &str| id.len() == 4 && id.bytes().all(|digit| digit.is_ascii_hexdigit());
    match kind {
        "pci" | "usb" => value
            .split_once(':')
            .is_some_and(|(vendor, product)| is_id(vendor) && product.get(..4).is_some_and(is_id)),
        "modalias" => !value.is_empty(),
        "system_vendor" | "system_product" | "system_version" | "mainboard_vendor"
        | "mainboard_product" => true,
        _ => false,
    }
}

/// Parses `[days ][[hours:]minutes:]seconds`, and formats it like a Python `timedelta`.
fn duration(text: &str) -> Option<String> {
    let (days, time) = match text.trim().split_once(' ') {
        Some((days, time)) => (days.parse::<u64>().ok()?, time.trim_start_matches("days, ")),
        None => (0, text.trim()),
    };
    let mut seconds = 0;
    for part in time.split(':') {
        seconds = seconds * 60 + part.parse::<u64>().ok()?;
    }
    let (days, seconds) = (days + seconds / 86400, seconds % 86400);
    let time = format!(
        "{}:{:02}:{:02}",
        seconds / 3600,
        seconds / 60 % 60,
        seconds % 60
    );
    Some(match days {
        0 => time,
        1 => format!("1 day, {time}"),
        _ => format!("{days} days, {time}"),
    })
}

/// Renders a script, including the source of its revisions if the query requests it.
fn rendered(state: &State, call: &Call, script: &Value) -> Result<Value, Reply> {
    let with_texts = call.query_flag("include_script")?;
    let mut script = script.clone();
    for version in script["history"].as_array_mut().into_iter().flatten() {
        if with_texts {
            version["data"] = STANDARD.encode(text(version)).into();
        }
    }
    Ok(super::rendered(
        state,
        &SCRIPT,
        &script,
        RenderContext::Detail,
    ))
}

fn list(state: &mut State, call: &Call) -> HandlerResult {
    let mut kinds = Vec::new();
    for code in &CODES[..2] {
        let wanted = last(&call.query, code.field).map(|text| code.read(text));
        let wanted = wanted.transpose();
        kinds.push((
            code.field,
            wanted.map_err(|message| Reply::error(400, message))?,
        ));
    }
    let filters: Vec<&str> = last(&call.query, "filters")
        .into_iter()
        .flat_map(|filters| filters.split(','))
        .collect();
    let is_wanted = |script: &&Value| {
        let is_named = |filter: &&str| {
            script["name"] == *filter || items(&script["tags"]).iter().any(|tag| tag == filter)
        };
        kinds
            .iter()
            .all(|(field, wanted)| wanted.is_none_or(|wanted| script[*field] == wanted))
            && (filters.is_empty() || filters.iter().any(is_named))
    };
    let scripts = state.all(&SCRIPT).iter().filter(is_wanted);
    let scripts: Vec<Value> = scripts
        .map(|script| rendered(state, call, script))
        .collect::<Result<_, _>>()?;
    Ok(Reply::json(&scripts))
}

fn read(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(&rendered(
        state,
        call,
        &state.all(&SCRIPT)[at],
    )?))
}

fn download(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let history = items(&state.all(&SCRIPT)[at]["history"]);
    let wanted = last(&call.query, "revision").or(last(&call.query, "rev"));
    let version = match wanted {
        None => history.first(),
        Some(number) if number.parse::<i64>().is_err() => {
            let message = "Invalid revision: Please enter an integer value";
            return Err(Reply::error(400, message));
        }
        Some(number) => {
            let mut versions = history.iter();
            let found = versions.find(|version| is_number(&version["id"], number));
            let missing = || Reply::error(400, &format!("{number} not found in history"));
            Some(found.ok_or_else(missing)?)
        }
    };
    let text = version.map(text).unwrap_or_default();
    Ok(Reply::content("application/binary", text.into()))
}

fn revert(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let to = call.form.needed("to")?;
    let script = &mut state.all_mut(&SCRIPT)[at];
    if script["default"] == true {
        return Err(Reply::error(400, "Unable to revert default script"));
    }
    history::revert(script, to)?;
    Ok(answer(state, &SCRIPT, at, RenderContext::Detail))
}

fn add_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let tag = call.form.needed("tag")?;
    if tag.contains(',') {
        return Err(Reply::error(400, "Tag may not contain a \",\"."));
    }
    if let Some(tags) = state.all_mut(&SCRIPT)[at]["tags"].as_array_mut()
        && !tags.iter().any(|known| known == tag)
    {
        tags.push(tag.into());
    }
    Ok(answer(state, &SCRIPT, at, RenderContext::Detail))
}

fn remove_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let tag = call.form.needed("tag")?;
    if let Some(tags) = state.all_mut(&SCRIPT)[at]["tags"].as_array_mut() {
        tags.retain(|known| known != tag);
    }
    Ok(answer(state, &SCRIPT, at, RenderContext::Detail))
}
