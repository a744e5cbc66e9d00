//! Conversion between cluster documents and the text of Cluster API manifests, including addon files.

use std::fmt;
use std::path::Path;

use call_definitions::data;
use cluster_api::Refused;
use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::{Node, Positions};
use sdk_transport::Error;
use serde_json::{Value, json};

pub use cluster_api::Options;

pub use crate::cluster_api::check;

use crate::document::{ForeignFile, ReferencedFiles, read_trees};
use crate::problem::{Problem, locate_findings, problems_to_input_error};

/// The Cluster API manifests of a cluster.
#[data]
pub struct Manifests {
    /// The YAML text for `kubectl apply -f`, Argo or Flux.
    pub yaml: String,
    /// The objects in `yaml`, as values.
    pub objects: Vec<Value>,
    /// Fields of the document that the manifests cannot express, each with its position, the effect and a workaround.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl fmt::Display for Manifests {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.yaml)
    }
}

impl Manifests {
    /// Generates the manifests for a document. Addon paths are relative to `file`. Contacts no server.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if an addon cannot be read, or with every field that
    /// Cluster API does not support under `problems` in the details.
    pub fn of(
        document: &ClusterDocument,
        positions: &Positions,
        file: &str,
        options: &Options,
    ) -> Result<Self, Error> {
        let document = with_addons(document, file)?;
        let masks = crate::gate::masks::find_masks(&document.addons).into_iter();
        let masks = masks.map(|mask| {
            let path = format!("/addons{}", mask.path);
            mask.with_path(path).with_position(positions)
        });
        let masks: Vec<Problem> = masks.collect();
        if !masks.is_empty() {
            return Err(crate::problem::problems_to_input_error(&masks));
        }

        let generated = cluster_api::manifests(&document, options);
        let generated =
            generated.map_err(|refused| findings_to_input_error(file, refused, positions))?;
        Ok(Self {
            yaml: generated.to_yaml(),
            warnings: locate_findings(generated.warnings, positions),
            objects: generated.objects,
        })
    }
}

/// Returns the document with its addon files inlined. Their paths are relative to `file`.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if a file cannot be read or does not hold Kubernetes
/// objects.
pub fn with_addons(document: &ClusterDocument, file: &str) -> Result<ClusterDocument, Error> {
    let folder = Path::new(file).parent().unwrap_or(Path::new(""));
    let mut document = document.clone();
    let mut files = ReferencedFiles::relative_to(folder);

    for (index, addon) in document.addons.iter_mut().enumerate() {
        let mut source = format!("addons[{index}]");
        if !addon.trim_end().contains('\n') {
            source = folder.join(addon.trim()).display().to_string();
            if addon.contains("://") {
                let error = Error::invalid_input(format!(
                    "`addons[{index}]` in {file} is a URL, but must be a file"
                ));
                // A URL can carry credentials, and an inline manifest can contain a URL.
                let url = Some(addon.trim()).filter(|url| !url.contains(['@', '?', ' ', '"']));
                return Err(error.with_hint(format!(
                    "download it next to the document with `curl -LO {}`",
                    url.unwrap_or("URL")
                )));
            }
            *addon = files.read(addon, &format!("addons[{index}]"))?;
        }

        let objects = read_trees(addon).map_err(|error| error.in_file(&source))?;
        let objects = objects.iter().map(Node::to_json);
        let is_object =
            |object: &Value| object["kind"].is_string() && object["apiVersion"].is_string();
        let mut objects = objects.filter(|object| !object.is_null()).peekable();
        if objects.peek().is_none() || !objects.all(|object| is_object(&object)) {
            let error = Error::invalid_input(format!("{source} is not a Kubernetes manifest"));
            return Err(error.with_hint("give every object an `apiVersion` and a `kind`; render a Helm chart with `helm template` first"));
        }

        // A single line would later be mistaken for a file name.
        if !addon.trim_end().contains('\n') {
            addon.insert_str(0, "---\n");
        }
    }

    Ok(document)
}

/// Parses YAML or JSON manifests into objects for [`Options::earlier`]. `file` names the source in errors.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for invalid YAML.
pub fn objects_of(text: &str, file: &str) -> Result<Vec<Value>, Error> {
    let objects = read_trees(text).map(|trees| trees.iter().map(Node::to_json).collect::<Vec<_>>());
    if let Some(kind) = ForeignFile::detect(text) {
        let message = format!(
            "{file} is {}, not a Kubernetes manifest",
            kind.description()
        );
        let refused = objects
            .ok()
            .and_then(|objects| cluster_api::document(&objects).err());
        let code = refused.and_then(|refused| Some(refused.findings.first()?.code));
        let problem = Problem::new(code.unwrap_or(Code::Syntax), "", message.clone());
        return Err(Error::invalid_input(message).with_details(json!({ "problems": [problem] })));
    }
    objects.map_err(|error| {
        let error = Error::from(error.in_file(file));
        if text.contains("${") {
            return error.with_hint(
                "render this template first with `clusterctl generate yaml` or `envsubst`",
            );
        }
        error
    })
}

/// Converts YAML or JSON manifests to a cluster document, with warnings for what a document cannot express. `file`
/// names the source in errors.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for invalid YAML, or with every problem that prevents the
/// conversion.
pub fn document_of(text: &str, file: &str) -> Result<(ClusterDocument, Vec<Problem>), Error> {
    let objects = objects_of(text, file)?;
    let described = cluster_api::document(&objects)
        .map_err(|refused| findings_to_input_error(file, refused, &Positions::default()))?;
    let warnings = described.warnings.into_iter().map(Problem::from).collect();
    Ok((described.document, warnings))
}

fn findings_to_input_error(file: &str, refused: Refused, positions: &Positions) -> Error {
    let mut problems = locate_findings(refused.findings, positions);
    problems
        .iter_mut()
        .for_each(|problem| problem.set_file(file));
    problems_to_input_error(&problems)
}
