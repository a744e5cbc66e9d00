//! Sets of documents for the bindings: reading, ordering, queries and operations.

use std::collections::BTreeMap;
use std::path::PathBuf;

use sdk_transport::Error;
use serde::Deserialize;
use serde_json::{Value, json};

use super::documents::{DocumentArg, parse_request, to_fields, to_json};
use crate::any::{AnyDocument, AnyDriver};
use crate::pools::HookedOperation;
use crate::set::{RunRequest, identity, pool_driver_like, preview, start_apply, start_delete};
use crate::stepwise::{ReadNote, SetReader};
use crate::{DocumentSet, ReadOptions};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum SetQuery {
    Check(SetArg),
    Preview(SetArg),
    PreviewDelete(SetArg),
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum SetRequest {
    Apply(SetArg),
    Delete(SetArg),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SetArg {
    documents: Vec<DocumentArg>,
    #[serde(default)]
    unused_patterns: Vec<String>,
    #[serde(default)]
    options: RunRequest,
}

impl SetArg {
    fn to_set(&self) -> Result<DocumentSet, Error> {
        Ok(to_set(&self.documents)?.with_unused_patterns(self.unused_patterns.clone()))
    }
}

pub(super) fn is_set(arguments: &Value) -> bool {
    arguments.get("documents").is_some_and(Value::is_array)
}

fn parse_documents(documents: &[DocumentArg]) -> Result<Vec<AnyDocument>, Error> {
    let parsed = documents
        .iter()
        .map(|document| document.parse_as_kind(document.detect_kind()));
    parsed.collect()
}

pub(super) fn to_set(documents: &[DocumentArg]) -> Result<DocumentSet, Error> {
    DocumentSet::new(parse_documents(documents)?)
}

/// Returns the kind, fields, source and warnings of each document in files and directories, and the warnings about
/// links and patterns.
pub(super) fn read_documents(paths: &[PathBuf], options: ReadOptions) -> Result<String, Error> {
    let mut reader = SetReader::new(options);
    let mut documents = Vec::new();
    for (document, text) in reader.read_with_texts(paths)? {
        documents.push(json!({
            "kind": document.kind(),
            "fields": to_fields(&document, &text)?,
            "text": text,
            "file": document.file,
            "warnings": document.warnings,
        }));
    }

    let warnings: Vec<String> = reader
        .notes
        .iter()
        .filter_map(ReadNote::to_warning)
        .collect();
    let unused_patterns: Vec<&String> = reader
        .notes
        .iter()
        .filter_map(|note| match note {
            ReadNote::UnusedPattern(pattern) => Some(pattern),
            _ => None,
        })
        .collect();
    to_json(
        &json!({"documents": documents, "warnings": warnings, "unused_patterns": unused_patterns}),
    )
}

/// Returns the index and kind of each document, in the order in which a set applies them.
pub(super) fn order_documents(documents: &[DocumentArg]) -> Result<String, Error> {
    let documents = parse_documents(documents)?;
    let indices: BTreeMap<_, _> = documents.iter().map(identity).zip(0_usize..).collect();

    let ordered = DocumentSet::new(documents)?.into_iter();
    let ordered = ordered
        .map(|document| json!({"index": indices[&identity(&document)], "kind": document.kind()}));
    to_json(&ordered.collect::<Vec<_>>())
}

pub(super) async fn run_query(
    driver: &AnyDriver,
    name: &str,
    arguments: Value,
) -> Result<String, Error> {
    match parse_request(name, arguments)? {
        SetQuery::Check(set) => to_json(&driver.check_set(&set.to_set()?).await?),
        SetQuery::Preview(set) => {
            let documents = set.to_set()?;
            let request = set.options.read_set_plan()?;
            to_json(&Box::pin(preview(driver, &documents, request)).await?)
        }
        SetQuery::PreviewDelete(set) => to_json(&driver.preview_delete_set(&set.to_set()?).await?),
    }
}

pub(super) fn start_operation(
    driver: &AnyDriver,
    name: &str,
    arguments: Value,
    hooks: &[String],
) -> Result<HookedOperation, Error> {
    let (start, set): (fn(_, _, _) -> _, _) = match parse_request(name, arguments)? {
        SetRequest::Apply(set) => (start_apply, set),
        SetRequest::Delete(set) => (start_delete, set),
    };
    let documents = set.to_set()?;
    let mut request = set.options.read_set_plan()?;
    // Without MAAS, the operation refuses machine pools, and nothing else calls hooks.
    let Ok(pool_driver) = pool_driver_like(driver) else {
        let operation = start(driver.clone(), documents, request).into_json();
        return Ok(HookedOperation::new(operation, None, Default::default()));
    };
    let (pool_driver, requests, replies) = pool_driver.forward_hooks(hooks)?;
    request.pool_driver = Some(pool_driver);

    let operation = start(driver.clone(), documents, request).into_json();
    Ok(HookedOperation::new(operation, Some(requests), replies))
}
