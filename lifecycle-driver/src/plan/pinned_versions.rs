//! The versions that a run has selected. The run keeps them, even if a newer version is published before it ends.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use palette_client::Pack;

/// The selections of one document's run. Clones share them. The default pins nothing, and is for previews.
#[derive(Clone, Debug, Default)]
pub(crate) struct PinnedVersions(Option<Arc<Mutex<Selections>>>);

#[derive(Debug, Default)]
struct Selections {
    /// By the JSON pointer of the entry in the cluster document.
    profiles: BTreeMap<String, PinnedProfile>,
    /// By the name of the entry in the profile document.
    packs: BTreeMap<String, Pack>,
    images: Option<Vec<String>>,
}

#[derive(Clone, Debug)]
pub(crate) struct PinnedProfile {
    pub(crate) version: String,
    /// Tells apart the profiles of different scopes. A placeholder if the run has yet to publish the version.
    pub(crate) uid: String,
}

impl PinnedVersions {
    /// Starts to keep selections. An operation within a run continues with those of the run.
    pub(crate) fn enable(&mut self) {
        self.0.get_or_insert_default();
    }

    fn lock(&self) -> Option<MutexGuard<'_, Selections>> {
        Some(
            self.0
                .as_ref()?
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }

    pub(crate) fn profile(&self, entry: &str) -> Option<PinnedProfile> {
        self.lock()?.profiles.get(entry).cloned()
    }

    pub(crate) fn pin_profile(&self, entry: &str, profile: PinnedProfile) {
        if let Some(mut selections) = self.lock() {
            selections
                .profiles
                .entry(entry.to_owned())
                .or_insert(profile);
        }
    }

    /// Returns the pack that the run has first found for an entry. A tag such as `1.33.x` can move to another pack.
    pub(crate) fn pin_pack(&self, entry: &str, found: Pack) -> Pack {
        match self.lock() {
            Some(mut selections) => selections
                .packs
                .entry(entry.to_owned())
                .or_insert(found)
                .clone(),
            None => found,
        }
    }

    /// Omits the images that MAAS has gained since the run first listed them.
    pub(crate) fn pin_images(&self, mut images: Vec<String>) -> Vec<String> {
        if let Some(mut selections) = self.lock() {
            let first = selections.images.get_or_insert_with(|| images.clone());
            images.retain(|image| first.contains(image));
        }
        images
    }
}
