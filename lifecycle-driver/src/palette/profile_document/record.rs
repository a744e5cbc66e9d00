//! The annotation that records what a document asked for. Performs no I/O.
//!
//! A published version can come to differ from its unchanged document: a vendor can push a pack again, and Palette can
//! rewrite values. The record tells such a difference from an edit of the document.

use std::collections::BTreeMap;

use lifecycle_core::spec::{Patch, ProfileDocument, ProfilePack};
use pack_values::{Change, Values, split_credentials};
use palette_client::{MASK, has_masked_value, labels_from_tags};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::compare::{ContentDiff, Part};
use super::stored::{ProfileContent, RECORD_ANNOTATION, StoredProfile};
use crate::plan::digest::keyed_json_digest;

/// A digest of each part of a document. Credentials are omitted first, so that a digest cannot confirm a guess.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct DocumentRecord {
    /// `NAME@VERSION`. Palette's console copies annotations to a new version, where the record does not count.
    profile: String,
    digests: BTreeMap<String, String>,
}

fn key_of(part: &Part) -> String {
    match part {
        Part::Settings => "settings".to_owned(),
        Part::PackOrder => "packs".to_owned(),
        Part::Pack(name) => format!("packs/{name}"),
        Part::Values(name) => format!("values/{name}"),
        Part::Variables | Part::VariableOrder => "variables".to_owned(),
    }
}

/// Returns a pack's `values`, `patch` and `append`, each without its credentials, and those credentials.
fn split_overrides(pack: &ProfilePack) -> [(String, Vec<String>); 3] {
    let texts = [
        pack.values.clone(),
        pack.patch.as_ref().map(Patch::to_string),
        pack.append.as_ref().map(Patch::to_string),
    ];
    texts.map(|text| split_credentials(&text.unwrap_or_default()))
}

impl DocumentRecord {
    pub(super) fn of(document: &ProfileDocument) -> Self {
        let mut variables = document.variables.clone();
        for variable in variables.iter_mut().filter(|variable| variable.sensitive) {
            variable.default_value.iter_mut().for_each(String::clear);
        }

        let mut parts = vec![
            (
                Part::Settings,
                json!([
                    document.kind,
                    document.description,
                    labels_from_tags(&document.tags)
                ]),
            ),
            (
                Part::PackOrder,
                document
                    .packs
                    .iter()
                    .map(|pack| &*pack.name)
                    .collect::<Value>(),
            ),
            (Part::Variables, json!(variables)),
        ];
        for pack in &document.packs {
            // Palette masks nothing in a manifest, so its digest reveals nothing new.
            let manifests = pack.manifests.iter().map(|manifest| {
                (
                    &manifest.name,
                    manifest.content.trim().lines().collect::<Vec<_>>(),
                )
            });
            parts.push((
                Part::Pack(pack.name.clone()),
                json!([
                    pack.version,
                    pack.registry,
                    manifests.collect::<BTreeMap<_, _>>()
                ]),
            ));
            parts.push((
                Part::Values(pack.name.clone()),
                json!([pack.presets, split_overrides(pack).map(|(text, _)| text)]),
            ));
        }

        let profile = format!("{}@{}", document.name, document.version);
        let digests = parts
            .iter()
            .map(|(part, value)| (key_of(part), keyed_json_digest(&profile, value)));
        Self {
            digests: digests.collect(),
            profile,
        }
    }

    pub(super) fn to_json(&self) -> String {
        json!(self).to_string()
    }
}

/// Compares a document with the one from which its version was published.
pub(super) struct DocumentEdits<'a> {
    document: &'a ProfileDocument,
    stored: &'a ProfileContent,
    desired: &'a ProfileContent,
    requested: DocumentRecord,
    /// `None` if the published version has no record, for example because another tool has published it.
    recorded: Option<DocumentRecord>,
}

impl<'a> DocumentEdits<'a> {
    pub(super) fn new(
        document: &'a ProfileDocument,
        stored: &'a StoredProfile,
        desired: &'a ProfileContent,
    ) -> Self {
        let requested = DocumentRecord::of(document);
        let text = stored.profile.metadata.annotations.get(RECORD_ANNOTATION);
        let recorded = text.and_then(|json| serde_json::from_str::<DocumentRecord>(json).ok());
        Self {
            document,
            stored: &stored.content,
            desired,
            recorded: recorded.filter(|record| record.profile == requested.profile),
            requested,
        }
    }

    pub(super) fn is_document_unchanged(&self) -> bool {
        self.recorded.as_ref() == Some(&self.requested)
    }

    /// Returns `None` without a record.
    fn has_other_digest(&self, part: &Part) -> Option<bool> {
        let key = key_of(part);
        Some(self.recorded.as_ref()?.digests.get(&key) != self.requested.digests.get(&key))
    }

    /// Returns whether the document may be the cause of a difference in this part.
    pub(super) fn is_edited(&self, part: &Part) -> bool {
        match (self.has_other_digest(part), part) {
            (Some(false), Part::Values(pack)) => self.sets_other_credential(pack),
            (Some(false), Part::Variables) => self.sets_other_secret_default(),
            (Some(has_other_digest), _) => has_other_digest,
            // A version without a record can have any order, and can lack a key where Helm needs a null.
            (None, Part::PackOrder | Part::VariableOrder) => false,
            (None, Part::Values(pack)) => self.only_adds_nulls(pack) != Some(true),
            (None, _) => true,
        }
    }

    /// Adds the packs in which a mask may hide an edit, such as the removal of a password's override.
    pub(super) fn add_masked_edits(&self, diff: &mut ContentDiff) {
        for ProfilePack { name, .. } in &self.document.packs {
            let is_masked = self.values(name).is_some_and(|[stored, desired]| {
                has_masked_value(stored) && !has_masked_value(desired)
            });
            if is_masked && self.has_other_digest(&Part::Values(name.clone())) == Some(true) {
                diff.add_values_change(name);
            }
        }
    }

    /// Returns the stored and the desired values of a pack.
    fn values(&self, pack: &str) -> Option<[&str; 2]> {
        Some([
            &self.stored.pack(pack)?.pack.values,
            &self.desired.pack(pack)?.pack.values,
        ])
    }

    fn only_adds_nulls(&self, pack: &str) -> Option<bool> {
        let [stored, desired] = self.values(pack)?.map(|text| Values::parse(text).ok());
        Some(stored?.changes_to(&desired?).iter().all(Change::adds_null))
    }

    /// The record has no credentials, so a credential of the document that Palette shows differently counts as edited.
    fn sets_other_credential(&self, pack: &str) -> bool {
        let entries = self
            .document
            .packs
            .iter()
            .filter(|entry| entry.name == pack);
        let own: Vec<_> = entries
            .flat_map(split_overrides)
            .flat_map(|(_, credentials)| credentials)
            .collect();
        self.values(pack).is_some_and(|[stored, desired]| {
            pack_values::changed_credentials(stored, desired)
                .iter()
                .any(|path| own.contains(path))
        })
    }

    fn sets_other_secret_default(&self) -> bool {
        let mut secrets = self
            .desired
            .variables
            .iter()
            .filter(|variable| variable.is_sensitive && !variable.default_value.is_empty());
        secrets.any(|new| {
            self.stored.variables.iter().any(|old| {
                old.name == new.name
                    && old.default_value != new.default_value
                    && old.default_value != MASK
            })
        })
    }
}
