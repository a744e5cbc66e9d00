//! Decides what an object that was passed to a driver describes. The bindings pass on its type, and decide nothing.

use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use crate::any::{DocumentKind, Subject};

/// Plain data without any of these fields, and without those of another kind, only carries a name.
const CLUSTER_FIELDS: [&str; 6] = [
    "control_plane",
    "master",
    "workers",
    "cluster_profile",
    "cloud_account",
    "managed_by",
];

/// A document, an object from a client's response, or the result of a driver method.
#[derive(Default)]
pub(super) struct Argument {
    /// Empty if the object has none.
    pub(super) name: String,
    /// `None` if the object says no more than its name does.
    pub(super) subject: Option<Subject>,
    /// The UID in Palette of a listed object.
    pub(super) uid: Option<String>,
    pub(super) is_document: bool,
}

impl Argument {
    pub(super) fn classify(type_name: Option<&str>, fields: &Value) -> Result<Self, Error> {
        // Node.js has the Rust path of a model.
        let Some(type_name) = type_name.and_then(|path| path.rsplit("::").next()) else {
            return Ok(Self::of_document(detect_kind(fields), fields));
        };
        if let Ok(kind) = DocumentKind::named(type_name) {
            return Ok(Self::of_document(Some(kind), fields));
        }

        let metadata = fields.get("metadata").unwrap_or(fields);
        let subject = subject_of_type(type_name, fields)?;
        let uid = metadata["uid"]
            .as_str()
            .filter(|_| subject == Some(Subject::PALETTE_CLUSTER));
        Ok(Self {
            name: name_in(metadata),
            subject,
            uid: uid.map(str::to_owned),
            is_document: false,
        })
    }

    /// The document need not be valid, because many calls need only its name.
    fn of_document(kind: Option<DocumentKind>, fields: &Value) -> Self {
        let subject = kind.map(|kind| match kind {
            DocumentKind::Cluster => Subject::of_cluster(
                fields["managed_by"] == "cluster_api",
                !fields["image"].is_null(),
            ),
            kind => Subject::of_kind(kind),
        });
        Self {
            name: name_in(fields),
            subject,
            uid: None,
            is_document: true,
        }
    }

    pub(super) fn kind_or(&self, default: DocumentKind) -> DocumentKind {
        self.subject.map_or(default, |subject| subject.kind)
    }

    pub(super) fn check_kind(&self, expected: DocumentKind) -> Result<(), Error> {
        let kind = self.kind_or(expected);
        if kind == expected {
            return Ok(());
        }
        let message = format!(
            "\"{}\" describes {}, not {}",
            self.name,
            kind.describe(),
            expected.describe()
        );
        Err(Error::invalid_input(message)
            .with_hint(format!("this call supports only {}", expected.describe())))
    }

    pub(super) fn check_is_document(&self, expected: DocumentKind) -> Result<(), Error> {
        self.check_kind(expected)?;
        if self.is_document {
            return Ok(());
        }
        let message = format!(
            "expected the document of \"{}\", not a response or a result",
            self.name
        );
        Err(Error::invalid_input(message)
            .with_hint("read or build the document, or export it with `describe`"))
    }
}

fn name_in(fields: &Value) -> String {
    fields["name"].as_str().unwrap_or_default().to_owned()
}

fn detect_kind(fields: &Value) -> Option<DocumentKind> {
    let has = |name: &str| fields.get(name).is_some();
    let kind = DocumentKind::detect_from_keys(has);
    (kind != DocumentKind::Cluster || CLUSTER_FIELDS.into_iter().any(has)).then_some(kind)
}

/// Fails for a type that no driver acts on, such as a cloud account or a machine.
fn subject_of_type(type_name: &str, fields: &Value) -> Result<Option<Subject>, Error> {
    let kind = match type_name {
        // The lookup compares the UID, so a reference to another kind of object finds no cluster.
        "Cluster" | "ClusterSummary" | "ClusterOverview" | "Metadata" | "Reference" => {
            return Ok(Some(Subject::PALETTE_CLUSTER));
        }
        // Several kinds of resource have these results.
        "AppliedCluster" | "ClusterPreview" | "DeletedCluster" | "DeletionPreview"
        | "RepairedMachines" | "RepairPreview" | "ReplacedNodes" | "SavedPlan"
        | "ServicedPools" | "ServicePreview" => return Ok(None),
        "Gateway" | "InstalledGateway" => Some(DocumentKind::Gateway),
        "AdoptedMachines" | "AdoptionPreview" | "AppliedPools" | "DisownedMachines"
        | "DisownPreview" | "PoolsPreview" | "ReleasedPools" => Some(DocumentKind::Pools),
        "DocumentCheck" | "DocumentOutcome" | "DocumentPreview" | "Resource" => {
            DocumentKind::deserialize(&fields["kind"]).ok()
        }
        _ => None,
    };

    let unsupported = || {
        Error::invalid_input(format!("a driver cannot act on this {type_name}"))
            .with_hint("pass a name, a document, or a cluster or gateway from the Palette client")
    };
    kind.map(|kind| Some(Subject::of_kind(kind)))
        .ok_or_else(unsupported)
}
