//! [`DocumentSet`]: distinct documents, in the order in which they are applied.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use lifecycle_core::PoolSpec;
use sdk_transport::Error;

use super::files::{ReadNote, ReadOptions, SetReader};
use crate::ProfileSelector;
use crate::any::{AnyDocument, Described, DocumentKind};
use crate::palette::gateway::to_cluster_document;

/// Cluster profiles, gateways, clusters and machine pools that are planned and applied together.
///
/// The documents are applied in that order, and deleted in the opposite order. A free machine counts for only one of
/// them, and nothing is changed unless all of them can start.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
/// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
/// use palette_maas::driver::{DocumentSet, SetOptions};
///
/// let documents = DocumentSet::read(["lab/"])?;
/// let preview = driver.preview_set(&documents, &SetOptions::new()).await?;
/// println!("{preview}");
///
/// let options = SetOptions::new().plan(preview.saved_plan()?);
/// println!("{}", driver.apply_set(&documents, &options).show_progress().await?);
/// # Ok(()) }
/// ```
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct DocumentSet {
    documents: Vec<AnyDocument>,
    /// The patterns to exclude that matched no file when the set was read.
    unused_patterns: Vec<String>,
}

impl DocumentSet {
    /// Reads files, and the `*.yaml`, `*.yml` and `*.json` files of directories. A file can have several documents.
    ///
    /// In a directory, files of other kinds are skipped, such as Kubernetes manifests, user data and saved plans. A file
    /// that may be a document with a mistake is an error.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with the problems of all documents, for a directory
    /// without documents, and for the errors of [`DocumentSet::new`].
    pub fn read(paths: impl IntoIterator<Item: AsRef<Path>>) -> Result<Self, Error> {
        Self::read_with(paths, &ReadOptions::new())
    }

    /// Like [`DocumentSet::read`], but also reads subdirectories.
    ///
    /// # Errors
    /// The errors of [`DocumentSet::read`].
    pub fn read_recursive(paths: impl IntoIterator<Item: AsRef<Path>>) -> Result<Self, Error> {
        Self::read_with(paths, &ReadOptions::new().recursive(true))
    }

    /// Like [`DocumentSet::read`], with options. Logs a warning for each linked directory that has documents, and for
    /// each pattern that matches nothing. A set with such a pattern cannot be deleted.
    ///
    /// # Errors
    /// The errors of [`DocumentSet::read`], and an invalid pattern.
    pub fn read_with(
        paths: impl IntoIterator<Item: AsRef<Path>>,
        options: &ReadOptions,
    ) -> Result<Self, Error> {
        let mut reader = SetReader::new(options.clone());
        let documents = reader.read(paths);
        let mut unused_patterns = Vec::new();
        for note in reader.notes {
            if let Some(warning) = note.to_warning() {
                sdk_transport::warning::warn(&warning);
            }
            if let ReadNote::UnusedPattern(pattern) = note {
                unused_patterns.push(pattern);
            }
        }
        Ok(Self::new(documents?)?.with_unused_patterns(unused_patterns))
    }

    pub(crate) fn with_unused_patterns(self, unused_patterns: Vec<String>) -> Self {
        Self {
            unused_patterns,
            ..self
        }
    }

    /// A mistyped pattern must not delete the document that it was meant to keep.
    pub(super) fn check_may_be_deleted(&self) -> Result<(), Error> {
        let Some(pattern) = self.unused_patterns.first() else {
            return Ok(());
        };
        let message =
            format!("the pattern to exclude \"{pattern}\" matches no file, so nothing was deleted");
        Err(Error::invalid_input(message)
            .with_hint("correct or remove the pattern, and read the documents again"))
    }

    /// Creates a set from documents. Documents of one kind keep their order.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if two documents describe the same resource.
    pub fn new(documents: impl IntoIterator<Item: Into<AnyDocument>>) -> Result<Self, Error> {
        let mut documents: Vec<_> = documents.into_iter().map(Into::into).collect();
        reject_duplicates(&documents)?;

        documents.sort_by_key(|document| match document.kind() {
            DocumentKind::Profile => 0,
            DocumentKind::Gateway => 1,
            DocumentKind::Cluster => 2,
            DocumentKind::Pools => 3,
        });
        Ok(Self {
            documents,
            unused_patterns: Vec::new(),
        })
    }

    /// Returns the documents in the order in which they are applied.
    #[must_use]
    pub fn documents(&self) -> &[AnyDocument] {
        &self.documents
    }
}

impl IntoIterator for DocumentSet {
    type Item = AnyDocument;
    type IntoIter = std::vec::IntoIter<AnyDocument>;

    fn into_iter(self) -> Self::IntoIter {
        self.documents.into_iter()
    }
}

/// Identifies the resource of a document. Each version of a profile is a resource of its own.
pub(crate) fn identity(document: &AnyDocument) -> (DocumentKind, String) {
    let name = match document.is_profile().then(|| document.profile()) {
        Some(Ok(profile)) => ProfileSelector::from(&profile).to_string(),
        _ => document.name().to_owned(),
    };
    (document.kind(), name)
}

/// Two documents of one resource would undo each other.
fn reject_duplicates(documents: &[AnyDocument]) -> Result<(), Error> {
    let location = |document: &AnyDocument| match document.positions.locate("/name") {
        Some(position) => format!("{}:{position}", document.file),
        None => document.file.clone(),
    };

    let mut seen = BTreeMap::new();
    for document in documents {
        if let Some(first) = seen.insert(identity(document), document) {
            let kind = document.kind().title().to_lowercase();
            let name = document.name();
            if location(document) == location(first) && document.positions.locate("/name").is_some()
            {
                let message = format!(
                    "duplicate document for {kind} \"{name}\": {} is given twice",
                    document.file
                );
                return Err(Error::invalid_input(message).with_hint(
                    "pass each file once, and quote a pattern so that the shell does not expand it",
                ));
            }
            return Err(
                Error::invalid_input(format!("duplicate document for {kind} \"{name}\""))
                    .with_evidence("at", location(document))
                    .with_evidence("first defined at", location(first))
                    .with_hint("rename or remove one of the two documents"),
            );
        }
    }
    Ok(())
}

/// Returns whether `cluster` names the profile that `profile` describes, in any version.
pub(super) fn uses_profile(cluster: &AnyDocument, profile: &AnyDocument) -> bool {
    let (Described::Cluster(cluster), Described::Profile(profile)) =
        (&cluster.described, &profile.described)
    else {
        return false;
    };
    let main = cluster
        .cluster_profile
        .iter()
        .filter_map(|profile| profile.name.as_ref());
    main.chain(cluster.addon_profiles.iter().map(|addon| &addon.name))
        .any(|name| *name == profile.name)
}

fn uses_gateway(cluster: &AnyDocument, gateway: &AnyDocument) -> bool {
    let (Described::Cluster(cluster), Described::Gateway(gateway)) =
        (&cluster.described, &gateway.described)
    else {
        return false;
    };
    let mut accounts = cluster.cloud_account.iter();
    accounts.any(|account| account.gateway == gateway.name)
}

/// Returns, for each document, the positions of the earlier profiles and gateways that it uses.
pub(super) fn list_dependencies<'a>(
    documents: impl Iterator<Item = &'a AnyDocument>,
) -> Vec<BTreeSet<usize>> {
    let mut providers: Vec<(usize, &AnyDocument)> = Vec::new();
    let mut dependencies = Vec::new();
    for (index, document) in documents.enumerate() {
        let used = providers
            .iter()
            .filter(|(_, other)| uses_profile(document, other) || uses_gateway(document, other));
        dependencies.push(used.map(|(position, _)| *position).collect());
        if matches!(
            document.kind(),
            DocumentKind::Profile | DocumentKind::Gateway
        ) {
            providers.push((index, document));
        }
    }
    dependencies
}

/// Returns the name of each document for events and logs.
pub(super) fn label_documents<'a>(documents: impl Iterator<Item = &'a AnyDocument>) -> Vec<String> {
    let resources = documents.map(|document| (document.name().to_owned(), identity(document)));
    label_resources(&resources.collect::<Vec<_>>())
}

/// Takes the name and the identity of each resource. A name that several have becomes `KIND/NAME`.
pub(super) fn label_resources(resources: &[(String, (DocumentKind, String))]) -> Vec<String> {
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    for (name, _) in resources {
        *counts.entry(name).or_default() += 1;
    }

    let labels = resources.iter().map(|(name, (kind, full_name))| {
        let kind = match kind {
            _ if counts[name.as_str()] == 1 => return name.clone(),
            DocumentKind::Cluster => "cluster",
            DocumentKind::Gateway => "gateway",
            DocumentKind::Pools => "pools",
            DocumentKind::Profile => "profile",
        };
        format!("{kind}/{full_name}")
    });
    labels.collect()
}

/// Returns the pools of a document, with the constraints that it states.
pub(super) fn pools_of(document: &AnyDocument) -> Vec<PoolSpec> {
    let spec = match &document.described {
        Described::Cluster(cluster) => Some(cluster.plan()),
        Described::Gateway(gateway) => Some(to_cluster_document(gateway).plan()),
        Described::Pools(_) => document.pools().and_then(|file| file.to_spec()).ok(),
        Described::Profile(_) => None,
    };
    spec.iter().flat_map(|spec| spec.pools().cloned()).collect()
}
