//! Finds generated objects that have the same kind and name. Kubernetes would keep only the last of them.

use std::collections::BTreeMap;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Finding};
use serde_json::Value;

use crate::names::POOL_LABEL;
use crate::objects::{display_name, kind_of, name_of};

pub(crate) fn find_name_collisions(document: &ClusterDocument, objects: &[Value]) -> Vec<Finding> {
    let mut seen = BTreeMap::new();
    let collisions = objects.iter().filter_map(|object| {
        let earlier = seen.insert((kind_of(object), name_of(object)), object)?;
        (earlier != object).then(|| collision_error(document, earlier, object))
    });
    collisions.collect()
}

fn collision_error(document: &ClusterDocument, earlier: &Value, later: &Value) -> Finding {
    let name = display_name(later);
    let message = match (describe_origin(earlier), describe_origin(later)) {
        (Some(first), Some(second)) => format!("{first} and {second} would both be {name}"),
        _ => format!("two different objects would both be {name}"),
    };

    let index = document
        .workers
        .iter()
        .position(|pool| Some(&*pool.name) == pool_of(later));
    let path = index.map_or_else(
        || "/workers".to_owned(),
        |index| format!("/workers/{index}/name"),
    );
    Finding::new(Code::NameTaken, path, message).hint("rename one of the pools")
}

fn pool_of(object: &Value) -> Option<&str> {
    object["metadata"]["labels"][POOL_LABEL].as_str()
}

fn describe_origin(object: &Value) -> Option<String> {
    let pool = pool_of(object)?;
    Some(
        match object["spec"]["template"]["spec"]["failureDomain"].as_str() {
            Some(zone) => format!("pool \"{pool}\" in zone \"{zone}\""),
            None => format!("pool \"{pool}\""),
        },
    )
}
