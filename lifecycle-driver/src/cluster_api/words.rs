//! What differs, in the words of the document: the same as for clusters in Palette. Pure.

use std::collections::BTreeMap;

use cluster_api::document;
use serde_json::Value;

use super::object::Object;
use crate::Change;
use crate::plan::diff::{diff_fields, unescape_pointer};

/// Addons may hold secrets.
const UNSHOWN: &str = "/addons";

/// The fields that differ: those of each pool, and those of the whole cluster.
#[derive(Default)]
struct Words {
    pools: BTreeMap<String, Vec<String>>,
    cluster: Vec<String>,
}

/// A document without its pools, and each pool by its name.
fn parts(objects: &[Object]) -> Option<(Value, BTreeMap<String, Value>)> {
    let objects: Vec<Value> = objects.iter().map(|object| object.0.clone()).collect();
    let described = document(&objects).ok()?;
    let mut whole = serde_json::to_value(described.document).ok()?;
    let control_plane = whole["control_plane"].take();
    let workers = whole["workers"].take();
    let pools = workers.as_array().into_iter().flatten().cloned();
    let pools = pools.chain([control_plane]);
    let named = pools.filter_map(|pool| Some((pool["name"].as_str()?.to_owned(), pool)));
    let named = named.collect();
    Some((whole, named))
}

fn fields(now: &Value, wanted: &Value) -> Vec<String> {
    let fields = diff_fields(now, wanted).into_iter();
    let said = fields.map(|field| {
        let name = field.path.trim_start_matches('/');
        let name = unescape_pointer(name.strip_prefix("machines/").unwrap_or(name));
        match field.path.starts_with(UNSHOWN) {
            true => "addons".to_owned(),
            false => format!("{name} {}", field.describe_change()),
        }
    });
    let mut said: Vec<String> = said.collect();
    said.dedup();
    said
}

impl Words {
    fn between(now: &[Object], wanted: &[Object]) -> Option<Self> {
        let ((now, now_pools), (wanted, wanted_pools)) = (parts(now)?, parts(wanted)?);
        let pools = wanted_pools.into_iter().filter_map(|(name, pool)| {
            let fields = fields(now_pools.get(&name)?, &pool);
            Some((name, fields))
        });
        Some(Self {
            pools: pools.collect(),
            cluster: fields(&now, &wanted),
        })
    }
}

/// Says what differs as the document has it, wherever objects can be read back as one.
pub(super) fn in_words(changes: &mut [Change], now: &[Object], wanted: &[Object]) {
    let Some(mut words) = Words::between(now, wanted) else {
        return;
    };
    let mut of_nodes = Vec::new();
    for change in changes.iter_mut() {
        let Change::Pool { pool, fields, .. } = change else {
            continue;
        };
        match words.pools.remove(pool).filter(|own| !own.is_empty()) {
            Some(own) => *fields = own,
            // Something that all nodes are made from.
            None if !words.cluster.is_empty() => {
                fields.clone_from(&words.cluster);
                of_nodes.clone_from(&words.cluster);
            }
            None => {}
        }
    }
    words.cluster.retain(|field| !of_nodes.contains(field));
    for change in changes {
        if let Change::Settings { fields, .. } = change
            && !words.cluster.is_empty()
        {
            fields.clone_from(&words.cluster);
        }
    }
}
