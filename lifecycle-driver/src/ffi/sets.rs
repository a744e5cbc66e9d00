//! Sets of documents for the bindings: reading, ordering, queries and operations.

use std::collections::BTreeMap;
use std::path::PathBuf;

use lifecycle_core::Pct;
use sdk_transport::Error;
use serde::Deserialize;
use serde_json::{Value, json};

use super::documents::{DocumentArg, parse_request, to_fields, to_json};
use super::operations::deserialize_rejecting_null;
use crate::any::{AnyDocument, AnyDriver};
use crate::pools::HookedOperation;
use crate::set::{identity, pool_driver_like};
use crate::stepwise::{ReadNote, SetReader};
use crate::{DocumentSet, ReadOptions, SetOptions, SetPlan};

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
    options: OptionsArg,
}

impl SetArg {
    fn to_set(&self) -> Result<DocumentSet, Error> {
        Ok(to_set(&self.documents)?.with_unused_patterns(self.unused_patterns.clone()))
    }
}

/// [`SetOptions`] as JSON. JavaScript's names are accepted too, so that errors quote the name that the caller wrote.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[allow(clippy::struct_excessive_bools, reason = "independent options")]
struct OptionsArg {
    #[serde(deserialize_with = "deserialize_rejecting_null")]
    plan: Option<Value>,
    #[serde(alias = "maxLost", deserialize_with = "deserialize_rejecting_null")]
    max_lost: Option<Pct>,
    approve_repave: bool,
    wait_for_approval: bool,
    ignore_blockers: bool,
    #[serde(alias = "ignoreWindows")]
    ignore_windows: bool,
    manifest: Option<PathBuf>,
    concurrency: Option<u32>,
    #[serde(alias = "failFast")]
    fail_fast: bool,
}

impl OptionsArg {
    fn parse(self) -> Result<SetOptions, Error> {
        let plan = self.plan.map(|plan| match plan {
            Value::String(path) => SetPlan::read(path),
            preview => SetPlan::from_json(&preview, "`plan`"),
        });
        Ok(SetOptions {
            plan: plan.transpose()?,
            max_lost: self.max_lost,
            approve_repave: self.approve_repave,
            wait_for_approval: self.wait_for_approval,
            ignore_blockers: self.ignore_blockers,
            ignore_windows: self.ignore_windows,
            manifest: self.manifest,
            concurrency: self.concurrency,
            fail_fast: self.fail_fast,
            pool_driver: None,
        })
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
            let options = set.options.parse()?;
            to_json(&driver.preview_set(&documents, &options).await?)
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
    let (start, set): (fn(&AnyDriver, &_, &_) -> _, _) = match parse_request(name, arguments)? {
        SetRequest::Apply(set) => (AnyDriver::apply_set, set),
        SetRequest::Delete(set) => (AnyDriver::delete_set, set),
    };
    let documents = set.to_set()?;
    let options = set.options.parse()?;
    // Without MAAS, the operation refuses machine pools, and nothing else calls hooks.
    let Ok(pool_driver) = pool_driver_like(driver) else {
        let operation = start(driver, &documents, &options).into_json();
        return Ok(HookedOperation::new(operation, None, Default::default()));
    };
    let (pool_driver, requests, replies) = pool_driver.forward_hooks(hooks)?;
    let options = options.pool_driver(pool_driver);

    let operation = start(driver, &documents, &options).into_json();
    Ok(HookedOperation::new(operation, Some(requests), replies))
}
