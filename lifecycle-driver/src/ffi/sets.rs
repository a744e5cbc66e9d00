//! Sets of documents for the bindings: reading and ordering.

use std::collections::BTreeMap;
use std::path::PathBuf;

use sdk_transport::Error;
use serde::Deserialize;
use serde_json::json;

use super::documents::{DocumentArg, to_fields, to_json};
use crate::any::AnyDocument;
use crate::set::identity;
use crate::stepwise::{ReadNote, SetReader};
use crate::{DocumentSet, ReadOptions};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SetArg {
    documents: Vec<DocumentArg>,
    #[serde(default)]
    unused_patterns: Vec<String>,
}

impl SetArg {
    pub(super) fn to_set(&self) -> Result<DocumentSet, Error> {
        Ok(to_set(&self.documents)?.with_unused_patterns(self.unused_patterns.clone()))
    }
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
