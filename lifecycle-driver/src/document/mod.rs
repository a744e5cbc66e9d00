//! Parses YAML into the engine's document types, and records the line and column of every value.
//!
//! ```
//! # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
//! use palette_maas::driver::document;
//!
//! let text = "name: demo\nsize: three\n";
//! let error = document::read_cluster(text).unwrap_err().in_file("cluster.yaml");
//! assert!(error.to_string().contains("cluster.yaml:2:1 /size: E_UNKNOWN_FIELD: unknown field `size`"));
//! ```

mod file;
mod hints;
mod limits;
mod partial;
mod yaml;

use std::borrow::Cow;
use std::fmt;

use lifecycle_core::spec::tree::{Node, Positions};
use lifecycle_core::spec::{ClusterDocument, GatewayDocument, Located, PoolsDocument};
use lifecycle_core::{Finding, Severity};
use sdk_transport::{Error, ErrorKind, write_escaped};
use serde::Serialize;

use crate::Problem;

pub use self::file::{ClusterFile, DocumentRef, decode};

pub(crate) use self::file::{ReferencedFiles, looks_like_path, read_file};

/// Everything that is wrong with a document, each with its place in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DocumentError {
    file: String,
    findings: Vec<Located<Finding>>,
}

impl DocumentError {
    fn new(findings: Vec<Located<Finding>>) -> Self {
        Self {
            file: "document".to_owned(),
            findings,
        }
    }

    /// Names the file that the text came from; every line of the message begins with it.
    #[must_use]
    pub fn in_file(mut self, file: impl Into<String>) -> Self {
        self.file = file.into();
        self
    }

    /// The findings, in the order of the text.
    #[must_use]
    pub fn findings(&self) -> &[Located<Finding>] {
        &self.findings
    }
}

impl std::error::Error for DocumentError {}

/// All findings in the message, line by line, and under `problems` of the details.
impl From<DocumentError> for Error {
    fn from(error: DocumentError) -> Self {
        let problems: Vec<Problem> = error.findings.iter().cloned().map(Problem::from).collect();
        Self::invalid_input("")
            .with_lines(error.to_string().lines())
            .with_details(serde_json::json!({ "problems": problems }))
    }
}

/// One line per finding: `cluster.yaml:12:5 /workers/0/sise: E_UNKNOWN_FIELD: unknown field … (did you mean …?)`.
impl fmt::Display for DocumentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, finding) in self.findings.iter().enumerate() {
            if index > 0 {
                f.write_str("\n")?;
            }
            let Located { position, item } = finding;
            write_escaped!(f, "{}", self.file)?;
            if let Some(position) = position {
                write_escaped!(f, ":{position}")?;
            }
            if !item.path.is_empty() {
                write_escaped!(f, " {}", item.path)?;
            }
            write_escaped!(f, ": {}: {}", item.code, item.message)?;
            if !item.hint.is_empty() {
                write_escaped!(f, " ({})", item.hint)?;
            }
        }
        Ok(())
    }
}

/// Reads a cluster document from YAML text.
///
/// The positions find the place of any pointer into the document later, for instance of what [`ClusterDocument::check`] or a preflight says:
/// see [`locate`].
///
/// # Errors
/// All findings at once: what is no YAML, or every unknown, missing and wrong field. The text may have 1 MiB, 32 levels and 20 000 values.
pub fn read_cluster(text: &str) -> Result<(ClusterDocument, Positions), DocumentError> {
    let root = parse_document_tree(text)?;
    let document = ClusterDocument::read(&root).map_err(DocumentError::new)?;
    Ok((document, Positions::of(&root)))
}

/// Makes a cluster document of plain values that are what a text once said, or were changed since: what is wrong has its place in the text.
///
/// # Errors
/// All findings at once, as [`read_cluster`].
pub fn cluster_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<ClusterDocument, DocumentError> {
    document_from_json(fields, positions, ClusterDocument::read)
}

/// Makes a gateway document of plain values, as [`cluster_of`].
///
/// # Errors
/// As [`read_gateway`].
pub fn gateway_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<GatewayDocument, DocumentError> {
    document_from_json(fields, positions, GatewayDocument::read)
}

/// Makes a document of machine pools of plain values, as [`cluster_of`].
///
/// # Errors
/// As [`read_checked_pools`].
pub fn pools_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<PoolsDocument, DocumentError> {
    document_from_json(fields, positions, PoolsDocument::read)
}

fn document_from_json<D>(
    fields: &serde_json::Value,
    positions: &Positions,
    read: fn(&Node) -> Result<D, Vec<Located<Finding>>>,
) -> Result<D, DocumentError> {
    read(&Node::from_json(fields)).map_err(|findings| {
        let findings = findings.into_iter().map(|finding| finding.item).collect();
        DocumentError::new(locate(findings, positions))
    })
}

/// Reads a gateway document from YAML text.
///
/// # Errors
/// As [`read_cluster`].
pub fn read_gateway(text: &str) -> Result<(GatewayDocument, Positions), DocumentError> {
    let root = parse_document_tree(text)?;
    let document = GatewayDocument::read(&root).map_err(DocumentError::new)?;
    Ok((document, Positions::of(&root)))
}

fn parse_document_tree(text: &str) -> Result<Node, DocumentError> {
    yaml::read_document(text).map_err(|finding| DocumentError::new(vec![finding]))
}

/// Reads YAML text into a tree, whatever it is about.
///
/// # Errors
/// What is no YAML, ambiguous (a name given twice, several documents) or too large; one finding, `E_SYNTAX`, with its place. The text may have
/// 32 MiB, 100 levels and two million values, of which aliases may copy 200 000.
pub fn read_tree(text: &str) -> Result<Node, DocumentError> {
    yaml::read(text).map_err(|finding| DocumentError::new(vec![finding]))
}

/// Reads YAML text into a tree for each of its documents, such as the objects of a manifest.
///
/// # Errors
/// As [`read_tree`].
pub fn read_trees(text: &str) -> Result<Vec<Node>, DocumentError> {
    yaml::read_all(text).map_err(|finding| DocumentError::new(vec![finding]))
}

/// Splits a YAML stream into the text of each document, padded so that line numbers stay those of the stream.
pub(crate) fn split_documents(text: &str) -> Result<Vec<Cow<'_, str>>, DocumentError> {
    yaml::split_documents(text).map_err(|finding| DocumentError::new(vec![finding]))
}

/// Writes a document as YAML text, which reads back as the same document. Comments of a text that it was read from are not kept.
///
/// # Errors
/// [`Internal`](ErrorKind::Internal) for a value that is no document.
pub fn write(document: &impl Serialize) -> Result<String, Error> {
    cluster_api::yaml_of(document)
        .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}

/// Gives each finding its place in the text.
#[must_use]
pub fn locate(findings: Vec<Finding>, positions: &Positions) -> Vec<Located<Finding>> {
    findings
        .into_iter()
        .map(|item| Located {
            position: positions.locate(&item.path),
            item,
        })
        .collect()
}

/// Reads a cluster document and [checks](ClusterDocument::check) it: the document with its warnings, or all of its errors.
///
/// # Errors
/// As [`read_cluster`], and every error in what the document says (its warnings with them), all at once and in the order of the text: what can
/// be read is checked, whatever else is wrong.
pub fn read_checked_cluster(
    text: &str,
) -> Result<(ClusterDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    read_checked(text, ClusterDocument::read, ClusterDocument::check)
}

/// Reads a gateway document and [checks](GatewayDocument::check) it.
///
/// # Errors
/// As [`read_checked_cluster`].
pub fn read_checked_gateway(
    text: &str,
) -> Result<(GatewayDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    read_checked(text, GatewayDocument::read, GatewayDocument::check)
}

/// Reads a document of machine pools and [checks](PoolsDocument::check) it.
///
/// # Errors
/// As [`read_checked_cluster`].
pub fn read_checked_pools(
    text: &str,
) -> Result<(PoolsDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    read_checked(text, PoolsDocument::read, PoolsDocument::check)
}

fn read_checked<D>(
    text: &str,
    read: fn(&Node) -> Result<D, Vec<Located<Finding>>>,
    check: fn(&D) -> Vec<Finding>,
) -> Result<(D, Positions, Vec<Located<Finding>>), DocumentError> {
    let root = parse_document_tree(text)?;
    let positions = Positions::of(&root);
    let (document, mut findings) = read_and_check(&root, read, check);
    match document {
        Some(document) if !findings.iter().any(|f| f.item.severity == Severity::Error) => {
            Ok((document, positions, findings))
        }
        _ => {
            findings.sort_by_key(|f| f.position);
            Err(DocumentError::new(findings))
        }
    }
}

/// Everything that can be said about what a tree holds, also of one that cannot be read as a whole.
pub(crate) fn collect_findings<D>(
    root: &Node,
    read: fn(&Node) -> Result<D, Vec<Located<Finding>>>,
    check: fn(&D) -> Vec<Finding>,
) -> Vec<Finding> {
    let findings = read_and_check(root, read, check).1.into_iter();
    findings.map(|finding| finding.item).collect()
}

fn read_and_check<D>(
    root: &Node,
    read: fn(&Node) -> Result<D, Vec<Located<Finding>>>,
    check: fn(&D) -> Vec<Finding>,
) -> (Option<D>, Vec<Located<Finding>>) {
    let positions = Positions::of(root);
    match read(root) {
        Ok(document) => {
            let findings = locate(check(&document), &positions);
            (Some(document), findings)
        }
        Err(mut faults) => {
            let rest = partial::check_readable_part(root, &faults, read, check);
            faults.extend(locate(rest, &positions));
            (None, faults)
        }
    }
}
