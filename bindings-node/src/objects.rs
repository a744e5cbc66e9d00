//! Type and key information for API objects, which are plain objects in JavaScript.

use napi_derive::napi;
use palette_client::properties::TAGS;
use sdk_transport::definition;

use crate::call::{parse_json, to_json_envelope, to_json_result};

/// Extracts a handle's key from an argument, which is either the key or an object. Returns a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn key_of(api: String, class: String, name: String, given: String) -> String {
    let key = parse_json(&given).and_then(|given| {
        if api == "maas" {
            definition::key_of::<maas_client::Client>(&class, &name, given)
        } else {
            definition::key_of::<palette_client::Client>(&class, &name, given)
        }
    });
    to_json_envelope(key.and_then(|key| to_json_result(&key)))
}

/// Extracts the UID of a Palette project from its object. Returns a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn project_uid(project: String) -> String {
    let uid = parse_json(&project).and_then(|project| {
        definition::key_of_object::<palette_client::Project>("project", project)
    });
    to_json_envelope(uid.and_then(|uid| to_json_result(&uid)))
}

/// Returns the response type of each API call and the types of its fields, as JSON text.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn kinds(api: String) -> String {
    let (mut kinds, properties): (_, Vec<_>) = if api == "maas" {
        (
            definition::kinds::<maas_client::Client>(),
            maas_client::properties::all().collect(),
        )
    } else {
        (
            definition::kinds::<palette_client::Client>(),
            palette_client::properties::PROPERTIES.iter().collect(),
        )
    };

    for property in properties {
        let element = match property.kind {
            definition::Type::List(definition::Type::Record(record)) => Some(record().name),
            _ => None,
        };
        kinds["records"][property.model]["properties"][property.name] = element.into();
    }
    for (_, record) in kinds["records"].as_object_mut().into_iter().flatten() {
        if record["fields"]["metadata"] == "Metadata" {
            record["properties"][TAGS.name] = serde_json::Value::Null;
        }
    }
    kinds.to_string()
}

/// Computes a property of an object from its JSON text. Returns a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn read_property(model: String, name: String, object: String) -> String {
    let property = maas_client::properties::find(&model, &name)
        .or_else(|| palette_client::properties::find(&model, &name));
    to_json_envelope(
        property.map_or_else(|| to_json_result(&()), |property| property.read(&object)),
    )
}
