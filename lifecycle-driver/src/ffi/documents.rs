//! JSON arguments and results of the bindings, and conversion of documents and manifests.

use std::path::PathBuf;

use lifecycle_core::spec::GatewayDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::{Error, ErrorKind};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::any::{AnyDocument, AnyDriver, DocumentKind};
use crate::document::{ClusterFile, read_tree, write};
use crate::manifests::{Manifests, Options, document_of, objects_of};
use crate::pools::ServiceTargets;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DocumentArg {
    /// The current values, which the caller may have edited.
    pub(super) fields: Value,
    /// The source text, for positions in errors.
    text: Option<String>,
    pub(super) file: Option<String>,
}

impl DocumentArg {
    pub(super) fn parse_as_kind(&self, kind: DocumentKind) -> Result<AnyDocument, Error> {
        let file = self.file.as_deref().unwrap_or("document");
        AnyDocument::of_values(kind, &self.fields, self.text.as_deref(), file)
    }

    pub(super) fn detect_kind(&self) -> DocumentKind {
        DocumentKind::detect_from_keys(|name| self.fields.get(name).is_some())
    }

    pub(super) fn parse_for_driver(&self, driver: &AnyDriver) -> Result<AnyDocument, Error> {
        let kind = self.detect_kind();
        self.parse_as_kind(match driver {
            AnyDriver::Clusters(_) if kind == DocumentKind::Gateway => kind,
            _ if kind == DocumentKind::Profile => kind,
            AnyDriver::Pools(_) => DocumentKind::Pools,
            AnyDriver::Clusters(_) | AnyDriver::ClusterApi(_) => DocumentKind::Cluster,
        })
    }

    pub(super) fn parse_cluster(&self) -> Result<ClusterFile, Error> {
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

/// An existing cluster or set of machine pools, identified by name or by document.
#[derive(Deserialize)]
#[serde(untagged)]
pub(super) enum Target {
    Name(String),
    Document(DocumentArg),
}

impl Target {
    /// Returns the name, and the document if the caller gave one.
    pub(super) fn resolve(
        self,
        driver: &AnyDriver,
    ) -> Result<(String, Option<AnyDocument>), Error> {
        let document = match self {
            Self::Name(name) => return Ok((name, None)),
            Self::Document(source) => source.parse_for_driver(driver)?,
        };
        Ok((document.name().to_owned(), Some(document)))
    }

    pub(super) fn profile(self) -> Result<crate::ProfileSelector, Error> {
        Ok(match self {
            Self::Name(name) => name.as_str().into(),
            Self::Document(source) => {
                (&source.parse_as_kind(DocumentKind::Profile)?.profile()?).into()
            }
        })
    }

    pub(super) fn machines(self, driver: &AnyDriver) -> Result<ServiceTargets, Error> {
        let (name, document) = self.resolve(driver)?;
        driver.servers(&name, document.as_ref())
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
    Ok(fields)
}

/// Serializes the values of a document as YAML. `kind` is `ClusterDocument`, `GatewayDocument` or `PoolsDocument`.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every invalid field.
pub fn write_document(kind: &str, fields: &Value) -> Result<String, Error> {
    let document = AnyDocument::of_values(DocumentKind::named(kind)?, fields, None, "document")?;
    write(&document.described)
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
            let file = written.file;
            let mut options = Options::new();
            options.namespace = arguments.namespace;
            if let Some(earlier) = &arguments.earlier {
                options = options.earlier(objects_of(earlier, "earlier")?);
            }
            let file = file.as_deref().unwrap_or("document");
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
pub(super) fn parse_request<T: DeserializeOwned>(name: &str, arguments: Value) -> Result<T, Error> {
    let request = Value::Object([(name.to_owned(), arguments)].into_iter().collect());
    json_input::from_value(&request)
        .map_err(|error| Error::invalid_input(format!("{name}: {}", error.message)))
}

pub(super) fn to_json<T: Serialize>(value: &T) -> Result<String, Error> {
    serde_json::to_string(value).map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}
