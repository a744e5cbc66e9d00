//! Commissioning, testing and release scripts, with their revision history.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::field::Field;
use super::history::{self, REVISION_ID_SEQUENCE};
use super::kind::{Kind, Permission, RenderContext, collection_op, object_op};
use super::metadata;
use super::{ObjectDraft, create_from_fields, object_response, update_from_fields};
use crate::call::{Call, last_value};
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, array_items, equals_parsed_integer};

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
        collection_op("GET", "", Permission::AnyUser, list),
        collection_op("POST", "", Permission::Admin, create),
        object_op("GET", "", Permission::AnyUser, read),
        object_op("PUT", "", Permission::Admin, update),
        object_op("GET", "download", Permission::AnyUser, download),
        object_op("POST", "revert", Permission::Admin, revert),
        object_op("POST", "add_tag", Permission::Admin, add_tag),
        object_op("POST", "remove_tag", Permission::Admin, remove_tag),
    ],
    prepare: merge_embedded_metadata,
    check: validate_script,
    delete: |_, script| {
        if script["default"] == true {
            Err(Reply::error(400, "Unable to delete default script"))
        } else {
            Ok(())
        }
    },
    ..Kind::new("scripts/", &["scripts/{name}"], "Script", "Script")
};

/// An enumerated field, in which each numeric code has a name.
struct EnumField {
    field: &'static str,
    /// The field that holds the display name.
    label: &'static str,
    /// Each value's code, display name and accepted aliases.
    values: &'static [(i64, &'static str, &'static [&'static str])],
    /// The error messages for an unknown code and an unknown name.
    refusals: [&'static str; 2],
}

const ENUM_FIELDS: [EnumField; 3] = [
    EnumField {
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
    EnumField {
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
    EnumField {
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

impl EnumField {
    fn parse_code(&self, text: &str) -> Result<i64, &'static str> {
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

    fn display_name(&self, code: &Value) -> &'static str {
        let mut values = self.values.iter();
        values
            .find(|value| *code == value.0)
            .map_or("", |value| value.1)
    }
}

/// Copies the request, and adds the uploaded script file as a form field.
fn with_upload_as_field(call: &Call) -> Call {
    let mut call = call.clone();
    let files = &call.form.files;
    let own = files.iter().find(|(name, _)| name == "script");
    let only_file = if files.len() == 1 {
        files.first()
    } else {
        None
    };
    if let Some((name, content)) = own.or(only_file) {
        let text = String::from_utf8_lossy(content).into_owned();
        if own.is_none() {
            call.form.fields.push(("name".to_owned(), name.clone()));
        }
        call.form.fields.push(("script".to_owned(), text));
    }
    call
}

pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let call = with_upload_as_field(call);
    let fields = history::fields_with_revision_id(state, &call, "script", None);
    let at = create_from_fields(state, &SCRIPT, &call, fields)?;
    Ok(object_response(state, &SCRIPT, at, RenderContext::Saved))
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let call = with_upload_as_field(call);
    let now = revision_source(&state.objects_of(&SCRIPT)[at]["history"][0]);
    let fields = history::fields_with_revision_id(state, &call, "script", Some(&now));
    update_from_fields(state, &SCRIPT, &call, at, fields)
}

/// The source of a revision. Built-in scripts were not recorded, so they return a stub.
pub(crate) fn revision_source(version: &Value) -> String {
    version["_data"]
        .as_str()
        .unwrap_or("#!/bin/sh\n")
        .to_owned()
}

/// Merges the script's embedded metadata into the form.
fn merge_embedded_metadata(_state: &State, draft: &mut ObjectDraft) -> Result<(), Reply> {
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

    let metadata = match metadata::parse_metadata(&script) {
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
                let code = ENUM_FIELDS.iter().find(|code| code.field == field);
                let same = match code {
                    Some(code) if field == "type" => {
                        code.parse_code(submitted_value) == code.parse_code(&value_text)
                    }
                    _ => submitted_value == value_text,
                };
                if !same {
                    draft.reject(name, "May not override values defined in embedded YAML.");
                }
            }
        }
    }

    Ok(())
}

fn validate_script(state: &State, draft: &mut ObjectDraft) {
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

    for code in &ENUM_FIELDS {
        if let Some(submitted_value) = draft
            .submitted_value(code.field)
            .filter(|submitted_value| !submitted_value.is_empty())
        {
            match code.parse_code(submitted_value) {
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
        draft.object[code.label] = code.display_name(&draft.object[code.field]).into();
    }

    if let Some(submitted_value) = draft.submitted_value("timeout") {
        match normalize_duration(submitted_value) {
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
        let identifiers = array_items(&draft.object["for_hardware"]).to_vec();
        let identifiers = identifiers.iter().filter_map(Value::as_str);
        for identifier in identifiers.filter(|identifier| !is_hardware_identifier(identifier)) {
            let message = format!(
                "Hardware identifier '{identifier}' must be a modalias, PCI ID, USB ID, system vendor, system product, system version, mainboard vendor, or mainboard product."
            );
            draft.reject("for_hardware", &message);
        }
    }

    // A script is tagged with its own hardware type, and no other.
    let hardware = ENUM_FIELDS[1]
        .display_name(&draft.object["hardware_type"])
        .to_lowercase();
    let mut tags = array_items(&draft.object["tags"]).to_vec();
    let is_other = |tag: &Value| {
        let kinds = ENUM_FIELDS[1]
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

    let number = draft
        .submitted_value(REVISION_ID_SEQUENCE)
        .map(str::to_owned);
    if let (Some(script), Some(number)) = (draft.submitted_value("script"), number) {
        let version = json!({ "comment": draft.submitted_value("comment"), "_data": script.replace("\r\n", "\n") });
        history::add_revision(state, &mut draft.object, &number, version);
    } else if draft.submitted_value("comment").is_some()
        && draft.submitted_value("script").is_none()
    {
        let message = "\"comment\" may only be used when specifying a \"script\" as well.";
        draft.reject("comment", message);
    }
}

/// Whether the text is a hardware identifier that MAAS accepts, such as `pci:8086:1918`.
fn is_hardware_identifier(text: &str) -> bool {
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
fn normalize_duration(text: &str) -> Option<String> {
    let (days, time) = match text.trim().split_once(' ') {
        Some((days, time)) => (days.parse::<u64>().ok()?, time.trim_start_matches("days, ")),
        None => (0, text.trim()),
    };
    let mut seconds = 0;
    for part in time.split(':') {
        seconds = seconds * 60 + part.parse::<u64>().ok()?;
    }
    let days = days + seconds / 86400;
    let seconds = seconds % 86400;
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
fn render_script(state: &State, call: &Call, script: &Value) -> Result<Value, Reply> {
    let with_texts = call.query_flag("include_script")?;
    let mut script = script.clone();
    for version in script["history"].as_array_mut().into_iter().flatten() {
        if with_texts {
            version["data"] = STANDARD.encode(revision_source(version)).into();
        }
    }
    Ok(super::render_object(
        state,
        &SCRIPT,
        &script,
        RenderContext::Detail,
    ))
}

fn list(state: &mut State, call: &Call) -> HandlerResult {
    let mut kinds = Vec::new();
    for code in &ENUM_FIELDS[..2] {
        let wanted = last_value(&call.query, code.field).map(|text| code.parse_code(text));
        let wanted = wanted.transpose();
        kinds.push((
            code.field,
            wanted.map_err(|message| Reply::error(400, message))?,
        ));
    }

    let filters: Vec<&str> = last_value(&call.query, "filters")
        .into_iter()
        .flat_map(|filters| filters.split(','))
        .collect();
    let is_wanted = |script: &&Value| {
        let is_named = |filter: &&str| {
            script["name"] == *filter
                || array_items(&script["tags"]).iter().any(|tag| tag == filter)
        };
        kinds
            .iter()
            .all(|(field, wanted)| wanted.is_none_or(|wanted| script[*field] == wanted))
            && (filters.is_empty() || filters.iter().any(is_named))
    };

    let scripts = state.objects_of(&SCRIPT).iter().filter(is_wanted);
    let scripts: Vec<Value> = scripts
        .map(|script| render_script(state, call, script))
        .collect::<Result<_, _>>()?;
    Ok(Reply::json(&scripts))
}

fn read(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    Ok(Reply::json(&render_script(
        state,
        call,
        &state.objects_of(&SCRIPT)[at],
    )?))
}

fn download(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let history = array_items(&state.objects_of(&SCRIPT)[at]["history"]);
    let wanted = last_value(&call.query, "revision").or(last_value(&call.query, "rev"));
    let version = match wanted {
        None => history.first(),
        Some(number) if number.parse::<i64>().is_err() => {
            let message = "Invalid revision: Please enter an integer value";
            return Err(Reply::error(400, message));
        }
        Some(number) => {
            let mut versions = history.iter();
            let found = versions.find(|version| equals_parsed_integer(&version["id"], number));
            let missing = || Reply::error(400, &format!("{number} not found in history"));
            Some(found.ok_or_else(missing)?)
        }
    };
    let text = version.map(revision_source).unwrap_or_default();
    Ok(Reply::with_content_type("application/binary", text.into()))
}

fn revert(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let to = call.form.required_value("to")?;
    let script = &mut state.objects_of_mut(&SCRIPT)[at];
    if script["default"] == true {
        return Err(Reply::error(400, "Unable to revert default script"));
    }
    history::revert(script, to)?;
    Ok(object_response(state, &SCRIPT, at, RenderContext::Detail))
}

fn add_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let tag = call.form.required_value("tag")?;
    if tag.contains(',') {
        return Err(Reply::error(400, "Tag may not contain a \",\"."));
    }
    if let Some(tags) = state.objects_of_mut(&SCRIPT)[at]["tags"].as_array_mut()
        && !tags.iter().any(|known| known == tag)
    {
        tags.push(tag.into());
    }
    Ok(object_response(state, &SCRIPT, at, RenderContext::Detail))
}

fn remove_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let tag = call.form.required_value("tag")?;
    if let Some(tags) = state.objects_of_mut(&SCRIPT)[at]["tags"].as_array_mut() {
        tags.retain(|known| known != tag);
    }
    Ok(object_response(state, &SCRIPT, at, RenderContext::Detail))
}
