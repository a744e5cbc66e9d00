//! Generates `enums.py`, with a string enum for every set of values of the clients, the engine and the driver.

use std::collections::BTreeMap;

use schemars::Schema;

use crate::shape::{Record, Shape, collect_definitions};
use crate::{GeneratedFile, clients, error_codes};

const FILE_HEADER: &str = r#"# Written by `make generate` from the types of the clients, the engine and the driver.
"""String enums for the values that you compare, such as `ClusterState.DELETING`.

Results contain plain strings, because a newer server may return other values. Each member equals its string.
"""

from typing import Final

from ._enum import StrEnum
from ._listing import module_dir

__dir__ = module_dir(__name__)
"#;

/// The enums that do not have the name of their type, because another type has it, or the type has other values too.
const ENUM_NAMES: &[(&str, &str)] = &[
    ("lifecycle_types.Code", "ErrorCode"),
    ("lifecycle_types.MachineStatus", "EngineMachineStatus"),
    ("lifecycle_types.Rollout", "RolloutState"),
    ("lifecycle_types.Strategy", "RolloutStrategy"),
    ("maas.NodeStatus", "MachineStatus"),
];

struct Enum {
    source: String,
    /// Each member's name and value.
    members: Vec<(String, String)>,
}

pub(crate) fn generate_file(schemas: &[(&str, Schema)]) -> Result<GeneratedFile, String> {
    let mut enums = BTreeMap::new();
    let codes = error_codes::all_codes()
        .into_iter()
        .map(|code| (code, code));
    add_enum(&mut enums, "ErrorCode", "Error.code", codes)?;

    for client in clients::all_clients() {
        for (name, choices) in client.choices {
            let members = choices
                .values
                .iter()
                .map(|choice| (choice.constant, choice.label));
            add_enum(
                &mut enums,
                name,
                &format!("{}.{name}", client.module),
                members,
            )?;
        }
    }

    for (name, definition) in
        collect_definitions(schemas.iter().map(|(_, schema)| schema.as_value()))
    {
        let suffix = if matches!(definition.shape, Shape::Literals(_)) {
            ""
        } else {
            "Kind"
        };
        let members = string_values(&definition.shape)
            .into_iter()
            .map(|value| (value, value));
        add_enum(
            &mut enums,
            &format!("{name}{suffix}"),
            &format!("lifecycle_types.{name}"),
            members,
        )?;
    }

    let mut text = FILE_HEADER.to_owned();
    for (name, Enum { source, members }) in enums {
        text +=
            &format!("\n\nclass {name}(StrEnum):\n    \"\"\"The values of `{source}`.\"\"\"\n\n");
        for (member, value) in members {
            text += &format!("    {member}: Final = \"{value}\"\n");
        }
    }
    Ok(GeneratedFile::new(
        "bindings-python/python/palette_maas/enums.py",
        text,
    ))
}

/// Adds an enum, unless it offers no choice, or an enum of that name already has its values.
fn add_enum<'a>(
    enums: &mut BTreeMap<String, Enum>,
    name: &str,
    source: &str,
    members: impl Iterator<Item = (&'a str, &'a str)>,
) -> Result<(), String> {
    let members: Vec<_> = members
        .map(|(name, value)| (member_name(name), value.to_owned()))
        .collect();
    if members.len() < 2 {
        return Ok(());
    }

    let renamed = ENUM_NAMES.iter().find(|(of, _)| *of == source);
    let name = renamed.map_or(name, |(_, name)| name);
    let known = enums.entry(name.to_owned()).or_insert_with(|| Enum {
        source: source.to_owned(),
        members: members.clone(),
    });

    if members.iter().all(|member| known.members.contains(member)) {
        Ok(())
    } else {
        Err(format!(
            "{source} and {} both need the enum {name}; add one to ENUM_NAMES",
            known.source
        ))
    }
}

/// Returns the strings that a type allows, or the tags of its variants.
fn string_values(shape: &Shape) -> Vec<&str> {
    fn tags(variant: &Record) -> Vec<&str> {
        let tag = variant
            .fields
            .iter()
            .find(|field| matches!(field.shape, Shape::Literals(_)));
        tag.map_or_else(Vec::new, |field| string_values(&field.shape))
    }

    match shape {
        Shape::Literals(values) => values.iter().filter_map(|value| value.as_str()).collect(),
        Shape::Record(record) => record.variants.iter().flat_map(tags).collect(),
        Shape::Either(shapes) => shapes
            .iter()
            .flat_map(|shape| match shape {
                Shape::Record(variant) => tags(variant),
                other => string_values(other),
            })
            .collect(),
        _ => Vec::new(),
    }
}

/// `FailedTesting` and `failed-testing` become `FAILED_TESTING`.
fn member_name(text: &str) -> String {
    let mut name = String::new();
    let mut is_in_word = false;
    for letter in text.chars() {
        if is_in_word && letter.is_uppercase() {
            name.push('_');
        }
        name.push(if letter.is_alphanumeric() {
            letter.to_ascii_uppercase()
        } else {
            '_'
        });
        is_in_word = letter.is_lowercase();
    }
    name
}
