//! Loads the HTTP exchanges in `tests/recordings/`, which were recorded from a real MAAS 3.7.3.
#![allow(dead_code, reason = "each test uses its part")]

use std::{fs, path::PathBuf};

use maas_client::definition::{Definition, Operation, operations};
use serde::Deserialize;
use serde_json::Value;

#[derive(Deserialize)]
pub(crate) struct Exchange {
    pub(crate) name: String,
    pub(crate) request: Request,
    pub(crate) response: Option<Response>,
}

#[derive(Deserialize)]
pub(crate) struct Request {
    pub(crate) method: String,
    pub(crate) path: String,
    pub(crate) content_type: Option<String>,
    pub(crate) fields: Option<Vec<(String, Value)>>,
}

impl Request {
    /// Returns the path relative to the API base, and the `op` parameter. `None` for a path outside the API.
    pub(crate) fn api_path_and_op(&self) -> Option<(&str, Option<&str>)> {
        let (path, query) = self.path.split_once('?').unwrap_or((&self.path, ""));
        let op = query.split('&').find_map(|pair| pair.strip_prefix("op="));
        Some((path.strip_prefix("/MAAS/api/2.0/")?, op))
    }

    /// Finds the client call whose method, path and operation match this request.
    pub(crate) fn matching_client_call(&self) -> Option<(&'static Definition, &'static Operation)> {
        let (path, op) = self.api_path_and_op()?;
        operations(maas_client::CALLS)
            .filter(|(_, operation)| operation.method == self.method && operation.op == op)
            .filter(|(_, operation)| matches_template(operation.path, path))
            .min_by_key(|(_, operation)| operation.path.matches('{').count())
    }
}

fn matches_template(template: &str, path: &str) -> bool {
    let template = template.split('?').next().unwrap_or_default();
    if let Some((before, after)) = template.split_once("{+") {
        let after = after.split_once('}').unwrap().1;
        return path
            .strip_prefix(before)
            .and_then(|rest| rest.strip_suffix(after))
            .is_some_and(|inner| !inner.is_empty());
    }
    let (template, path): (Vec<_>, Vec<_>) =
        (template.split('/').collect(), path.split('/').collect());
    template.len() == path.len()
        && template
            .iter()
            .zip(&path)
            .all(|(wanted, given)| wanted == given || wanted.starts_with('{') && !given.is_empty())
}

#[derive(Deserialize)]
pub(crate) struct Response {
    pub(crate) status: u16,
    pub(crate) headers: std::collections::BTreeMap<String, String>,
    pub(crate) json: Option<Value>,
    pub(crate) text: Option<String>,
}

impl Response {
    /// Rebuilds the recorded HTTP response.
    pub(crate) fn to_http_response(&self) -> http::Response<bytes::Bytes> {
        let body = match (&self.json, &self.text) {
            (Some(json), _) => json.to_string(),
            (None, Some(text)) => text.clone(),
            (None, None) => String::new(),
        };
        let mut response = http::Response::builder().status(self.status);
        for (name, value) in &self.headers {
            if !matches!(
                name.as_str(),
                "content-length" | "connection" | "transfer-encoding"
            ) {
                response = response.header(name, value);
            }
        }
        response.body(body.into()).unwrap()
    }
}

pub(crate) fn recordings_dir() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../tests/recordings")
}

/// All exchanges, in the order in which they were made.
pub(crate) fn load_exchanges() -> Vec<Exchange> {
    let folders = [
        "maas-3.7.3",
        "maas-3.7.3-layouts",
        "maas-3.7.3-more",
        "maas-3.7.3-rules",
    ];
    let mut files: Vec<_> = folders
        .iter()
        .flat_map(|folder| fs::read_dir(recordings_dir().join(folder)).unwrap())
        .map(|entry| entry.unwrap().path())
        .filter(|path| {
            path.extension()
                .is_some_and(|extension| extension == "json")
        })
        .collect();
    files.sort();
    assert!(
        files.len() > 1400,
        "the recordings are incomplete: {}",
        files.len()
    );
    files
        .iter()
        .map(|file| {
            serde_json::from_slice(&fs::read(file).unwrap())
                .unwrap_or_else(|error| panic!("{}: {error}", file.display()))
        })
        .collect()
}
