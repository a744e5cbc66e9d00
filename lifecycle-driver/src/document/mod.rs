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

mod conversions;
mod empty_values;
mod error_hints;
mod file;
mod from_text;
mod gateway_file;
pub(crate) mod masked_secrets;
pub(crate) mod pack_files;
mod referenced_files;
pub(crate) mod secrets;
mod size_limits;
mod yaml;

use std::borrow::Cow;
use std::fmt;

use lifecycle_core::spec;
use lifecycle_core::spec::tree::{Node, Positions};
use lifecycle_core::spec::{Located, PoolsDocument, ProfileDocument, validate_parsable_fields};
use lifecycle_core::{Code, Finding, Severity};
use sdk_transport::{Error, ErrorKind, write_escaped};
use serde::Serialize;

use crate::Problem;
use crate::problem::{MAX_SHOWN_ERRORS, describe_unshown, problems_to_input_error};

pub(crate) use self::empty_values::empty_value_errors;
pub use self::error_hints::ForeignFile;
pub use self::file::{ClusterDocument, DocumentRef};
pub use self::gateway_file::GatewayDocument;
pub use self::referenced_files::decode;

pub(crate) use self::referenced_files::{ReferencedFiles, looks_like_path, read_file};

/// The `read` function of a document type.
type Read<D> = fn(&Node) -> Result<D, Vec<Located<Finding>>>;

/// All problems in a document, each with its position in the text.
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

    fn syntax(finding: Located<Finding>) -> Self {
        Self::new(vec![finding])
    }

    /// Replaces a syntax error by what the text is, if it belongs to another tool.
    fn not_yaml(text: &str, mut finding: Located<Finding>) -> Self {
        if let Some(kind) = ForeignFile::detect(text) {
            finding.item.message = format!("expected YAML or JSON, found {}", kind.description());
            finding.item.hint = "check the path".to_owned();
            finding.position = None;
        }
        Self::syntax(finding)
    }

    /// Replaces the findings by a single one, with the most specific of their codes, if the text belongs to another tool.
    fn in_text(text: &str, findings: Vec<Located<Finding>>) -> Self {
        let codes = findings.iter().map(|finding| finding.item.code);
        match ForeignFile::detect(text).zip(codes.min_by_key(|code| *code == Code::Required)) {
            Some((kind, code)) => Self::new(vec![kind.to_finding(code)]),
            None => Self::new(findings),
        }
    }

    /// Sets the file name with which every line of the message starts.
    #[must_use]
    pub fn in_file(mut self, file: impl Into<String>) -> Self {
        self.file = file.into();
        self
    }

    /// Returns the findings in the order of the text.
    #[must_use]
    pub fn findings(&self) -> &[Located<Finding>] {
        &self.findings
    }
}

impl std::error::Error for DocumentError {}

fn read_document<D>(text: &str, read: Read<D>) -> Result<(D, Positions), DocumentError> {
    let root = yaml::parse_document(text)
        .map_err(|finding| DocumentError::in_text(text, vec![finding]))?;
    let document = read(&root).map_err(|findings| DocumentError::in_text(text, findings))?;
    Ok((document, Positions::of(&root)))
}

/// Puts one finding on each line of the message, and all of them under `problems` in the details.
impl From<DocumentError> for Error {
    fn from(error: DocumentError) -> Self {
        let mut problems: Vec<_> = error.findings.iter().cloned().map(Problem::from).collect();
        problems
            .iter_mut()
            .for_each(|problem| problem.set_file(&error.file));
        problems_to_input_error(&problems).with_lines(error.to_string().lines())
    }
}

/// One line per finding: `cluster.yaml:12:5 /workers/0/sise: E_UNKNOWN_FIELD: unknown field … (did you mean …?)`.
impl fmt::Display for DocumentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, finding) in self.findings.iter().enumerate() {
            if index > 0 {
                f.write_str("\n")?;
            }
            if index == MAX_SHOWN_ERRORS {
                return f.write_str(&describe_unshown(self.findings.len() - index, "problem"));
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

/// Parses a cluster document from YAML text.
///
/// Use the positions with [`locate`] to add line numbers to later findings, such as those of
/// [`spec::ClusterDocument::check`].
///
/// # Errors
/// A syntax error, or every unknown, missing and invalid field. The limits are 1 MiB, 32 levels and 20,000 values.
pub fn read_cluster(text: &str) -> Result<(spec::ClusterDocument, Positions), DocumentError> {
    read_document(text, spec::ClusterDocument::read)
}

/// Builds a cluster document from JSON values. Errors use the `positions` of the text that the values came from.
///
/// # Errors
/// Every unknown, missing and invalid field.
pub fn cluster_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<spec::ClusterDocument, DocumentError> {
    document_from_json(fields, positions, spec::ClusterDocument::read)
}

/// Builds a gateway document from JSON values. Errors use the `positions` of the text that the values came from.
///
/// # Errors
/// Every unknown, missing and invalid field.
pub fn gateway_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<spec::GatewayDocument, DocumentError> {
    document_from_json(fields, positions, spec::GatewayDocument::read)
}

/// Builds a machine pools document from JSON values. Errors use the `positions` of the text that the values came from.
///
/// # Errors
/// Every unknown, missing and invalid field.
pub fn pools_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<PoolsDocument, DocumentError> {
    document_from_json(fields, positions, PoolsDocument::read)
}

pub(crate) fn profile_of(
    fields: &serde_json::Value,
    positions: &Positions,
) -> Result<ProfileDocument, DocumentError> {
    document_from_json(fields, positions, ProfileDocument::read)
}

fn document_from_json<D>(
    fields: &serde_json::Value,
    positions: &Positions,
    read: Read<D>,
) -> Result<D, DocumentError> {
    read(&Node::from_json(fields)).map_err(|findings| {
        let findings = findings.into_iter().map(|finding| finding.item).collect();
        DocumentError::new(locate(findings, positions))
    })
}

/// Parses a gateway document from YAML text.
///
/// # Errors
/// A syntax error, or every unknown, missing and invalid field. The limits of [`read_cluster`] apply.
pub fn read_gateway(text: &str) -> Result<(spec::GatewayDocument, Positions), DocumentError> {
    read_document(text, spec::GatewayDocument::read)
}

/// Parses any single YAML document into a tree.
///
/// # Errors
/// One `E_SYNTAX` finding if the text is invalid, ambiguous (a duplicate key, several documents) or too large. The
/// limits are 32 MiB, 100 levels and two million values, of which aliases may copy 200,000.
pub fn read_tree(text: &str) -> Result<Node, DocumentError> {
    yaml::parse_generated_file(text).map_err(|finding| DocumentError::not_yaml(text, finding))
}

/// Like [`read_tree`], for a text that need not be YAML. Saves the search for a helpful error.
pub(crate) fn try_read_tree(text: &str) -> Option<Node> {
    yaml::parse_generated_file(text).ok()
}

/// Parses a YAML stream, such as a manifest, into one tree for each document.
///
/// # Errors
/// One `E_SYNTAX` finding if the text is invalid or exceeds the size limits of [`read_tree`].
pub fn read_trees(text: &str) -> Result<Vec<Node>, DocumentError> {
    yaml::parse_manifest_stream(text).map_err(|finding| DocumentError::not_yaml(text, finding))
}

/// Returns whether a YAML stream has only comments and document markers.
pub(crate) fn is_blank(text: &str) -> bool {
    !text.lines().any(yaml::line_has_content)
}

/// Splits a YAML stream into the text of each document, padded so that line numbers stay those of the stream.
pub(crate) fn split_documents(text: &str) -> Result<Vec<Cow<'_, str>>, DocumentError> {
    yaml::split_documents(text).map_err(DocumentError::syntax)
}

/// Serializes a document as YAML that parses back to the same document. Comments are not preserved.
///
/// # Errors
/// [`Internal`](ErrorKind::Internal) if the value cannot be serialized.
pub fn write(document: &impl Serialize) -> Result<String, Error> {
    cluster_api::yaml_of(document)
        .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}

/// Like [`write()`], with the defaults that the document's author has written, because `apply` sets those too.
pub(crate) fn write_with_defaults(
    document: &impl Serialize,
    defaults: &spec::WrittenDefaults,
) -> Result<String, Error> {
    let text = write(document)?;
    if defaults.iter().next().is_none() {
        return Ok(text);
    }
    let mut root = read_tree(&text)?;
    defaults.restore(&mut root);
    write(&root)
}

/// Adds the line and column to each finding.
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

/// Parses a cluster document and [validates](spec::ClusterDocument::check) it. Returns it with its positions and warnings.
///
/// # Errors
/// All errors and warnings, in the order of the text. The readable parts are validated even if others are invalid.
pub fn read_checked_cluster(
    text: &str,
) -> Result<(spec::ClusterDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    parse_and_validate(
        text,
        spec::ClusterDocument::read,
        crate::calendar::check_cluster,
    )
}

/// Parses a gateway document and [validates](spec::GatewayDocument::check) it. Returns it with its positions and warnings.
///
/// # Errors
/// All errors and warnings, in the order of the text.
pub fn read_checked_gateway(
    text: &str,
) -> Result<(spec::GatewayDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    parse_and_validate(
        text,
        spec::GatewayDocument::read,
        spec::GatewayDocument::check,
    )
}

/// Parses a machine pools document and [validates](PoolsDocument::check) it. Returns it with its positions and
/// warnings.
///
/// # Errors
/// All errors and warnings, in the order of the text.
pub fn read_checked_pools(
    text: &str,
) -> Result<(PoolsDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    parse_and_validate(text, PoolsDocument::read, crate::calendar::check_document)
}

pub(crate) fn read_checked_profile(
    text: &str,
) -> Result<(ProfileDocument, Positions, Vec<Located<Finding>>), DocumentError> {
    parse_and_validate(text, ProfileDocument::read, ProfileDocument::check)
}

fn parse_and_validate<D>(
    text: &str,
    read: Read<D>,
    check: fn(&D) -> Vec<Finding>,
) -> Result<(D, Positions, Vec<Located<Finding>>), DocumentError> {
    let root = yaml::parse_document(text)
        .map_err(|finding| DocumentError::in_text(text, vec![finding]))?;
    let positions = Positions::of(&root);
    let (document, mut findings) = read_and_check(&root, read, check);
    match document {
        Some(document) if !findings.iter().any(|f| f.item.severity == Severity::Error) => {
            for mut finding in empty_values::find_empty_values(&positions) {
                finding.item.severity = Severity::Warning;
                findings.push(finding);
            }
            Ok((document, positions, findings))
        }
        _ => {
            findings.sort_by_key(|f| f.position);
            Err(DocumentError::in_text(text, findings))
        }
    }
}

pub(crate) fn read_and_check<D>(
    root: &Node,
    read: Read<D>,
    check: fn(&D) -> Vec<Finding>,
) -> (Option<D>, Vec<Located<Finding>>) {
    let positions = Positions::of(root);
    match read(root) {
        Ok(document) => {
            let findings = locate(check(&document), &positions);
            (Some(document), findings)
        }
        Err(mut errors) => {
            let partial_findings = validate_parsable_fields(root, &errors, read, check);
            errors.extend(locate(partial_findings, &positions));
            (None, errors)
        }
    }
}
