//! Metadata, references and conditions that are common to Palette resources.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::Error;
use sdk_transport::definition::{model, options};

/// The label value that marks a tag without a value.
pub const TAG_VALUE: &str = "spectro__tag";

/// The annotation that links a cloud account or cluster to its gateway.
pub const GATEWAY_ANNOTATION: &str = "overlordUid";

/// The metadata of a Palette resource: its name, UID, labels, annotations and timestamps. Mirrors `v1ObjectMeta`.
#[model(names_any)]
pub struct Metadata {
    /// The unique identifier of the resource.
    pub uid: String,
    /// The name of the resource.
    pub name: String,
    /// The labels of the resource. The Palette console shows them as tags.
    pub labels: BTreeMap<String, String>,
    /// The annotations of the resource, which record its scope, project, owner, permissions and gateway.
    pub annotations: BTreeMap<String, String>,
    /// When the resource was created.
    pub creation_timestamp: Option<Timestamp>,
    /// When deletion of the resource was requested.
    pub deletion_timestamp: Option<Timestamp>,
    /// When the resource was last modified.
    pub last_modified_timestamp: Option<Timestamp>,
}

impl Metadata {
    /// Returns the labels as the tags that the Palette console shows: `key:value`, or `key` for a tag without a value.
    pub fn tags(&self) -> Vec<String> {
        self.labels
            .iter()
            .map(|(key, value)| match value.as_str() {
                "" | TAG_VALUE => key.clone(),
                value => format!("{key}:{value}"),
            })
            .collect()
    }

    /// Returns the UID of the gateway that the resource belongs to.
    pub fn gateway_uid(&self) -> Option<&str> {
        self.annotations.get(GATEWAY_ANNOTATION).map(String::as_str)
    }

    /// Returns the UID of the project that the resource belongs to.
    pub fn project_uid(&self) -> Option<&str> {
        self.annotations
            .get("projectUid")
            .map(String::as_str)
            .filter(|uid| !uid.is_empty())
    }
}

/// Converts tags, written as `key:value` or `key`, to Palette labels.
///
/// ```
/// # mod palette_maas { pub use palette_client as palette; }
/// let labels = palette_maas::palette::labels_from_tags(["env:prod", "gpu"]);
/// assert_eq!(labels["env"], "prod");
/// assert_eq!(labels["gpu"], "spectro__tag");
/// ```
pub fn labels_from_tags(
    tags: impl IntoIterator<Item = impl AsRef<str>>,
) -> BTreeMap<String, String> {
    tags.into_iter()
        .map(|tag| match tag.as_ref().split_once(':') {
            Some((key, value)) => (key.trim().to_owned(), value.trim().to_owned()),
            None => (tag.as_ref().trim().to_owned(), TAG_VALUE.to_owned()),
        })
        .collect()
}

/// The name, labels and annotations of a workspace or cluster group. Mirrors `v1ObjectMeta`.
#[options(partial)]
pub struct MetadataOptions {
    /// The annotations of the resource. The `description` annotation holds its description.
    pub annotations: BTreeMap<String, String>,
    /// The labels of the resource. The Palette console shows them as tags.
    pub labels: BTreeMap<String, String>,
    /// The name of the resource.
    pub name: String,
}

/// A reference to another resource. Mirrors `v1ObjectReference`, `v1ObjectEntity` and the like.
#[model(key = "uid", names_any)]
pub struct Reference {
    /// The UID of the referenced object.
    pub uid: String,
    /// The name of the referenced object.
    pub name: String,
    /// The kind of the referenced resource, such as `spectrocluster`.
    pub kind: String,
}

/// A status condition of a resource, such as one provisioning step.
///
/// A false condition can still become true, because Palette retries indefinitely.
///
/// Mirrors `v1ClusterCondition`.
#[model]
pub struct Condition {
    /// The condition type, such as `ControlPlaneNodeAdditionDone`.
    #[wire("type")]
    pub kind: String,
    /// The status of the condition: `True`, `False` or `Unknown`.
    pub status: String,
    /// A short machine-readable reason for the condition.
    pub reason: String,
    /// A human-readable message about the status condition.
    pub message: String,
    /// When the condition was last checked.
    pub last_probe_time: Option<Timestamp>,
    /// When the status of the condition last changed.
    pub last_transition_time: Option<Timestamp>,
}

impl Condition {
    /// Returns whether the status of the condition is `True`.
    pub fn is_true(&self) -> bool {
        self.status.eq_ignore_ascii_case("true")
    }
}

/// Checks that tags can be converted to labels without losing any.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if two different tags have the same key.
pub fn check_tags(tags: &[String]) -> Result<(), Error> {
    let mut seen = BTreeMap::new();
    for tag in tags {
        for (key, value) in labels_from_tags([tag]) {
            if let Some((other, other_value)) = seen.insert(key, (tag, value.clone()))
                && other_value != value
            {
                let message = format!(
                    "tags \"{other}\" and \"{tag}\" have the same key, and Palette keeps only one"
                );
                return Err(Error::invalid_input(message)
                    .with_hint("remove one of the tags, or change its key"));
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tags_round_trip_through_labels() {
        let tags = ["env:prod", "gpu", "url:http://x"];
        let metadata = Metadata {
            labels: labels_from_tags(tags),
            ..Metadata::default()
        };
        assert_eq!(metadata.tags(), ["env:prod", "gpu", "url:http://x"]);
    }
}
