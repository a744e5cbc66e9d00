//! Applies objects of any kind, like `kubectl apply --server-side`.

use std::time::Duration;

use lifecycle_core::spec::tree::{Node, Value as Tree};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use sdk_transport::{Clock, Error, ErrorKind};
use serde_json::Value;

use super::ApiServer;
use crate::document::read_trees;

/// The API server serves a new CRD's kind only after a moment. There is one attempt each second.
const MAX_ATTEMPTS: u32 = 60;
const ESCAPED_IN_NAMES: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b':');

/// Returns the objects of a manifest, with namespaces and CRDs first. `None` unless it consists of named objects.
pub(crate) fn parse_objects(text: &str) -> Option<Vec<Value>> {
    let lines: Vec<_> = text.lines().collect();
    let mut objects = Vec::new();
    for mut tree in read_trees(text).ok()? {
        read_octal_numbers(&mut tree, &lines);
        let object = tree.to_json();
        match object["items"].as_array() {
            Some(items) if text_at(&object, "/kind").ends_with("List") => {
                objects.extend_from_slice(items);
            }
            _ if object.is_null() => {}
            _ => objects.push(object),
        }
    }

    objects.sort_by_key(|object| {
        !matches!(
            text_at(object, "/kind"),
            "Namespace" | "CustomResourceDefinition"
        )
    });
    let is_named = |object: &Value| {
        ["/apiVersion", "/kind", "/metadata/name"]
            .iter()
            .all(|pointer| !text_at(object, pointer).is_empty())
    };
    (!objects.is_empty() && objects.iter().all(is_named)).then_some(objects)
}

/// `kubectl` follows YAML 1.1, in which a file mode such as `0644` is octal.
fn read_octal_numbers(node: &mut Node, lines: &[&str]) {
    match &mut node.value {
        Tree::List(items) => items
            .iter_mut()
            .for_each(|item| read_octal_numbers(item, lines)),
        Tree::Map(entries) => entries
            .iter_mut()
            .for_each(|entry| read_octal_numbers(&mut entry.value, lines)),
        Tree::Integer(number) => {
            let source = node.position.and_then(|at| {
                lines
                    .get(at.line as usize - 1)?
                    .get(at.column as usize - 1..)
            });
            if matches!(source.map(str::as_bytes), Some([b'0', b'0'..=b'7', ..])) {
                *number = i64::from_str_radix(&number.to_string(), 8).unwrap_or(*number);
            }
        }
        _ => {}
    }
}

pub(crate) fn text_at<'a>(object: &'a Value, pointer: &str) -> &'a str {
    object
        .pointer(pointer)
        .and_then(Value::as_str)
        .unwrap_or_default()
}

/// Creates or updates an object. Returns its namespace, unless it belongs to the whole cluster.
pub(crate) async fn apply_object(
    server: &ApiServer,
    object: &Value,
    clock: &Clock,
) -> Result<Option<String>, Error> {
    for _ in 1..MAX_ATTEMPTS {
        match try_apply(server, object).await {
            Err(error) if error.kind() == ErrorKind::NotFound => {
                clock.sleep(Duration::from_secs(1)).await;
            }
            result => return result,
        }
    }
    try_apply(server, object).await
}

async fn try_apply(server: &ApiServer, object: &Value) -> Result<Option<String>, Error> {
    let version = text_at(object, "/apiVersion");
    let kind = text_at(object, "/kind");
    let group = format!(
        "/{}/{version}",
        if version.contains('/') { "apis" } else { "api" }
    );
    let served: Value = server.get("kubernetes.discover", &group).await?;
    let mut resources = served["resources"].as_array().into_iter().flatten();
    let resource = resources
        .find(|resource| resource["kind"] == kind && !text_at(resource, "/name").contains('/'))
        .ok_or_else(|| {
            Error::new(
                ErrorKind::NotFound,
                format!("the cluster has no kind {kind} in {version}"),
            )
        })?;

    let escape = |name: &str| utf8_percent_encode(name, ESCAPED_IN_NAMES).to_string();
    let named =
        Some(text_at(object, "/metadata/namespace")).filter(|namespace| !namespace.is_empty());
    let namespace = (resource["namespaced"] == true)
        .then(|| escape(named.or(server.namespace.as_deref()).unwrap_or("default")));
    let scope = namespace
        .as_ref()
        .map(|namespace| format!("/namespaces/{namespace}"))
        .unwrap_or_default();

    let plural = text_at(resource, "/name");
    let name = escape(text_at(object, "/metadata/name"));
    let path = format!("{group}{scope}/{plural}/{name}?fieldManager=palette-maas&force=true");
    server
        .execute(&server.build_apply_call(&path, object)?)
        .await?;
    Ok(namespace)
}
