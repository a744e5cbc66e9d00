//! What needs no server: a document as manifests of Cluster API, and back.

use sdk_transport::Error;
use serde::Deserialize;
use serde_json::{Value, json};

use super::documents::DocumentArg;
use super::{parse_request, to_json};
use crate::manifests::{Manifests, Options, document_of, objects_of};

/// How manifests are written, as another language says it.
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

/// Answers what needs no server: `manifests` of a document, with options, or the `document` in the text of manifests, with the name of their file.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with everything that is wrong.
pub fn cluster_api(name: &str, given: Value) -> Result<String, Error> {
    match parse_request(name, given)? {
        ManifestsRequest::Manifests(written, given) => {
            let (cluster, file) = (written.cluster()?, written.file);
            let mut options = Options::new();
            options.namespace = given.namespace;
            if let Some(earlier) = &given.earlier {
                options = options.earlier(objects_of(earlier, "earlier")?);
            }
            let file = file.as_deref().unwrap_or("document");
            to_json(&Manifests::of(
                &cluster,
                &cluster.positions,
                file,
                &options,
            )?)
        }
        ManifestsRequest::Document(text, file) => {
            let (document, warnings) = document_of(&text, &file)?;
            to_json(&json!({ "document": document, "warnings": warnings }))
        }
    }
}
