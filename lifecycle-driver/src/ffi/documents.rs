//! JSON arguments and results of the bindings, and conversion of documents and manifests.

use std::path::{Path, PathBuf};

use lifecycle_core::spec::GatewayDocument;
use lifecycle_core::spec::SOURCE_FILE_FIELD;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::{Error, ErrorKind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::argument::Argument;
use crate::any::UNNAMED_FILE;
use crate::any::{AnyDocument, AnyDriver, Described, DocumentKind, Subject};
use crate::document::{ClusterDocument, read_tree, write, write_with_defaults};
use crate::manifests::{Manifests, Options, document_of, objects_of};
use crate::set::names_relative_file;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DocumentArg {
    /// The current values, which the caller may have edited.
    pub(super) fields: Value,
    /// The source text, for positions in errors.
    text: Option<String>,
    pub(super) file: Option<String>,
    /// The SDK's type of the value, such as `PoolsDocument` or `ClusterSummary`. Absent for plain data.
    #[serde(rename = "type")]
    type_name: Option<String>,
}

impl DocumentArg {
    /// Fails if the value is of another kind.
    pub(super) fn parse_as_kind(&self, kind: DocumentKind) -> Result<AnyDocument, Error> {
        self.classify()?.check_is_document(kind)?;
        AnyDocument::of_values(kind, &self.fields, self.text.as_deref(), self.source_file())
    }

    /// A copy of a document has only its fields, so one of them names the file.
    fn source_file(&self) -> &str {
        let own = self.file.as_deref().filter(|file| *file != UNNAMED_FILE);
        own.or(self.fields[SOURCE_FILE_FIELD].as_str())
            .unwrap_or(UNNAMED_FILE)
    }

    pub(super) fn classify(&self) -> Result<Argument, Error> {
        Argument::classify(self.type_name.as_deref(), &self.fields)
    }

    /// The parser of cluster documents reports what is wrong with a value of no kind.
    pub(super) fn detect_kind(&self) -> DocumentKind {
        let subject = self.classify().ok().and_then(|argument| argument.subject);
        subject.map_or(DocumentKind::Cluster, |subject| subject.kind)
    }

    /// Checks only the kind. A cluster driver reports a document of the other back end with its position.
    pub(super) fn parse_for_driver(&self, driver: &AnyDriver) -> Result<AnyDocument, Error> {
        let argument = self.classify()?;
        let kind = argument.kind_or(default_kind(driver));
        Subject::of_kind(kind).check_managed_by(driver.back_end(), &argument.name)?;
        self.parse_as_kind(kind)
    }

    pub(super) fn parse_cluster(&self) -> Result<ClusterDocument, Error> {
        self.parse_as_kind(DocumentKind::Cluster)?.cluster()
    }

    pub(super) fn parse_gateway(&self) -> Result<(GatewayDocument, Positions), Error> {
        let document = self.parse_as_kind(DocumentKind::Gateway)?;
        Ok((document.gateway()?.clone(), document.positions))
    }
}

/// The desired state of a continuous reconciliation.
#[derive(Deserialize)]
#[serde(untagged)]
pub(super) enum WatchSource {
    File(PathBuf),
    Document(DocumentArg),
}

/// Returns the kind of resource that a name means to a driver.
pub(super) const fn default_kind(driver: &AnyDriver) -> DocumentKind {
    match driver {
        AnyDriver::Pools(_) => DocumentKind::Pools,
        AnyDriver::Clusters(_) | AnyDriver::ClusterApi(_) => DocumentKind::Cluster,
    }
}

/// Restores values that the text states but serialization omits as defaults, so that callers can read them back.
fn keep_user_written_defaults(document: &mut Value, written: &Value) {
    match (document, written) {
        (Value::Object(document), Value::Object(written)) => {
            for (name, value) in written.iter().filter(|(_, value)| !value.is_null()) {
                // The reader has moved the cluster profile's secrets from `variables` to `secret_variables`.
                if name == "variables" && document.contains_key("secret_variables") {
                    continue;
                }
                match document.get_mut(name) {
                    Some(existing) => keep_user_written_defaults(existing, value),
                    None => drop(document.insert(name.clone(), value.clone())),
                }
            }
        }
        (Value::Array(document), Value::Array(written)) => {
            for (existing, value) in document.iter_mut().zip(written) {
                keep_user_written_defaults(existing, value);
            }
        }
        _ => {}
    }
}

/// Parses and validates YAML text, and returns the JSON `{"document": …, "warnings": […]}`. `kind` is
/// `ClusterDocument`, `GatewayDocument` or `PoolsDocument`.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem and its position in `file`.
pub fn read_document(kind: &str, text: &str, file: &str) -> Result<String, Error> {
    let read = AnyDocument::parse_as(DocumentKind::named(kind)?, text, file)?;
    to_json(&json!({ "document": to_fields(&read, text)?, "warnings": read.warnings }))
}

/// Returns the fields of a document that was parsed from `text`.
pub(super) fn to_fields(document: &AnyDocument, text: &str) -> Result<Value, Error> {
    let mut fields = json!(document.described);
    let written = read_tree(text).map_err(|error| error.in_file(&document.file))?;
    keep_user_written_defaults(&mut fields, &written.to_json());
    record_source_file(&mut fields, document);
    Ok(fields)
}

/// Makes relative paths survive a copy of the fields, even in another process. Those of a gateway start at the current
/// directory.
fn record_source_file(fields: &mut Value, document: &AnyDocument) {
    if document.file == UNNAMED_FILE {
        return;
    }

    let path = Path::new(&document.file);
    let is_needed = document.kind() != DocumentKind::Gateway && names_relative_file(fields, path);
    if let Some(fields) = fields.as_object_mut() {
        match std::path::absolute(path).ok().filter(|_| is_needed) {
            Some(path) => {
                fields.insert(SOURCE_FILE_FIELD.to_owned(), path.to_string_lossy().into())
            }
            None => fields.remove(SOURCE_FILE_FIELD),
        };
    }
}

/// Serializes the values of a document as YAML. `kind` is `ClusterDocument`, `GatewayDocument` or `PoolsDocument`.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every invalid field.
pub fn write_document(kind: &str, fields: &Value) -> Result<String, Error> {
    let document = AnyDocument::of_values(DocumentKind::named(kind)?, fields, None, "document")?;
    match &document.described {
        Described::Cluster(cluster) => write_with_defaults(cluster, &cluster.written_defaults),
        Described::Gateway(gateway) => write_with_defaults(gateway, &gateway.written_defaults),
        other => write(other),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ManifestsOptions {
    namespace: Option<String>,
    earlier: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum ManifestsRequest {
    Manifests(DocumentArg, ManifestsOptions),
    Document(String, String),
}

/// Converts between documents and Cluster API manifests without contacting a server.
///
/// `name` is `manifests`, with a document and options, or `document`, with the text of manifests and their file name.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem in the input.
pub fn cluster_api(name: &str, arguments: Value) -> Result<String, Error> {
    match parse_request(name, arguments)? {
        ManifestsRequest::Manifests(written, arguments) => {
            let cluster = written.parse_cluster()?;
            let mut options = Options::new();
            options.namespace = arguments.namespace;
            if let Some(earlier) = &arguments.earlier {
                options = options.earlier(objects_of(earlier, "earlier")?);
            }
            let file = written.source_file();
            let manifests = Manifests::of(&cluster, &cluster.positions, file, &options)?;
            to_json(&manifests)
        }
        ManifestsRequest::Document(text, file) => {
            let (document, warnings) = document_of(&text, &file)?;
            to_json(&json!({ "document": document, "warnings": warnings }))
        }
    }
}

/// Deserializes `{name: arguments}` into the enum variant called `name`.
fn parse_request<T: DeserializeOwned>(name: &str, arguments: Value) -> Result<T, Error> {
    let request = Value::Object([(name.to_owned(), arguments)].into_iter().collect());
    json_input::from_value(&request)
        .map_err(|error| Error::invalid_input(format!("{name}: {}", error.message)))
}

pub(super) fn to_json<T: Serialize>(value: &T) -> Result<String, Error> {
    serde_json::to_string(value).map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}
