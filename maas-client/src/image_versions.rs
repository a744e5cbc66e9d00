//! Finds the images that MAAS lists and accepts for a deployment, but cannot install.
//!
//! An upload or import that is still running, or was interrupted, leaves an image without a complete version. Only the
//! response for a single image has its versions.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::{Error, ErrorKind, warning};

use crate::{BootResource, BootResources, is_gone};

impl BootResources {
    /// Removes and returns those of the listed `images` that have one of these names and no complete version.
    ///
    /// Usually sends one request for each name and architecture.
    ///
    /// # Errors
    /// The error of a request, unless MAAS has denied it.
    #[doc(hidden)]
    pub async fn take_incomplete(
        &self,
        images: &mut Vec<BootResource>,
        names: &[&str],
    ) -> Result<Vec<BootResource>, Error> {
        // An Ubuntu release has one image for each kernel, and they share their root filesystem.
        let mut groups: BTreeMap<_, BTreeSet<i64>> = BTreeMap::new();
        for name in names {
            for image in BootResource::matching_images(images, name) {
                let arch = image.architecture.split('/').next();
                let group = groups.entry((image.deployed_as(), arch)).or_default();
                group.insert(image.id);
            }
        }

        let mut incomplete = BTreeSet::new();
        for ((name, _), ids) in groups {
            for id in ids {
                if Box::pin(self.may_be_complete(id, &name)).await? {
                    break;
                }
                incomplete.insert(id);
            }
        }
        let taken = images.extract_if(.., |image| incomplete.contains(&image.id));
        Ok(taken.collect())
    }

    async fn may_be_complete(&self, id: i64, name: &str) -> Result<bool, Error> {
        match self.get(id).await {
            Ok(image) => Ok(image.sets.values().any(|set| set.complete)),
            // It was deleted after the list was read.
            Err(error) if is_gone(&error) => Ok(false),
            Err(error) if matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::NotFound) => {
                let cause = error.message();
                warning::warn(&format!(
                    "cannot check whether image \"{name}\" is complete: {cause}"
                ));
                Ok(true)
            }
            Err(error) => Err(error),
        }
    }
}
