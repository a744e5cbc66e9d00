//! Finds the accessors of the Rust models that Python and Node.js lack.

#![allow(clippy::unwrap_used)]

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use sdk_transport::definition::{Api, Property, Record, Type};

/// The accessors that only Rust needs, each group with its reason.
const RUST_ONLY: &[(&[&str], &str)] = &[
    (
        &[
            "AddressRange::bounds",
            "Subnet::gateway",
            "Subnet::network",
            "Version::major_minor",
        ],
        "parses fields to Rust types",
    ),
    (
        &[
            "ClusterProfileTemplate::to_update",
            "MaasConfig::to_options",
            "NamespaceLimits::to_options",
            "NodePool::to_options",
            "Rbac::to_options",
        ],
        "converts a model to a Rust options struct",
    ),
    (
        &["ClusterConfig::os_patch_config"],
        "only unwraps nested optional fields",
    ),
];

fn response_records<A: Api>() -> BTreeMap<&'static str, &'static Record> {
    let calls = A::BLOCKS.iter().flat_map(|block| block.calls);
    let mut pending: Vec<Type> = calls.map(|entry| entry.definition.answer).collect();
    let mut records = BTreeMap::new();
    while let Some(kind) = pending.pop() {
        match kind {
            Type::Optional(inner)
            | Type::List(inner)
            | Type::Elements(inner)
            | Type::Pages(inner)
            | Type::Map(inner) => {
                pending.push(*inner);
            }
            Type::Record(record) if records.insert(record().name, record()).is_none() => {
                pending.extend(record().fields.iter().map(|field| field.kind));
            }
            _ => {}
        }
    }
    records
}

fn source_files(path: PathBuf) -> Vec<PathBuf> {
    let Ok(entries) = path.read_dir() else {
        return vec![path];
    };
    entries
        .flat_map(|entry| source_files(entry.unwrap().path()))
        .collect()
}

/// Returns the type and the name of each documented public method that takes only `&self`.
fn accessors_in(source: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    let mut owner = "";
    let mut is_hidden = false;
    for line in source.lines() {
        if let Some(name) = line.strip_prefix("impl") {
            owner = name.trim_end_matches('{').trim();
        }
        is_hidden |= line.trim() == "#[doc(hidden)]";

        if let Some((qualifiers, signature)) = line.split_once("fn ") {
            let is_public = matches!(qualifiers.trim(), "pub" | "pub const") && !is_hidden;
            let name = signature.split_once("(&self)").filter(|_| is_public);
            found.extend(name.map(|(name, _)| (owner, name)));
            is_hidden = false;
        }
    }
    found
}

fn missing_accessors<A: Api>(
    folder: &str,
    properties: impl Fn(&Record) -> Vec<&'static Property>,
) -> Vec<String> {
    let records = response_records::<A>();
    let mut missing = Vec::new();
    for file in source_files(
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("..")
            .join(folder),
    ) {
        let source = std::fs::read_to_string(file).unwrap();
        for (model, name) in accessors_in(&source) {
            let Some(record) = records.get(model) else {
                continue;
            };

            let is_offered = record.fields.iter().any(|field| field.name == name)
                || record.other_names().iter().any(|(alias, _)| *alias == name)
                || properties(record)
                    .iter()
                    .any(|property| property.name == name);
            if !is_offered {
                missing.push(format!("{model}::{name}"));
            }
        }
    }
    missing
}

#[test]
fn bindings_offer_every_accessor_of_a_model() {
    let maas = missing_accessors::<maas_client::Client>("maas-client/src", |record| {
        maas_client::properties::all_of(record).collect()
    });
    let palette = missing_accessors::<palette_client::Client>("palette-client/src", |record| {
        palette_client::properties::all_of(record).collect()
    });

    let missing: BTreeSet<&str> = maas.iter().chain(&palette).map(String::as_str).collect();
    let excepted = RUST_ONLY
        .iter()
        .flat_map(|(accessors, _)| accessors.iter().copied());
    assert_eq!(
        missing,
        excepted.collect(),
        "add the accessor to the client's `properties.rs`"
    );
}
