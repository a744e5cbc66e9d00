//! The images that MAAS can deploy.

use lifecycle_core::Code;
use maas_client::{BootResource, Client};
use sdk_transport::Error;

use crate::Problem;

/// A boot resource: an image that MAAS lists.
#[derive(Clone, Debug)]
pub(crate) struct Image {
    /// The name used in documents, such as `ubuntu/jammy` or `custom/golden`.
    pub(crate) name: String,
    /// `amd64`, `arm64`.
    pub(crate) arch: String,
    resource: BootResource,
}

impl Image {
    fn new(resource: BootResource) -> Self {
        let arch = resource.architecture.split('/').next();
        Self {
            name: resource.deployed_as(),
            arch: arch.unwrap_or_default().to_owned(),
            resource,
        }
    }

    pub(crate) fn has_name(&self, name: &str) -> bool {
        self.resource.is_called(name)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Images {
    pub(crate) available: Vec<Image>,
    /// The wanted images that have no complete version.
    pub(crate) incomplete: Vec<Image>,
}

/// Lists the images. Only those in `wanted` are checked for a complete version, because each check is a request.
pub(crate) async fn list_images(maas: &Client, wanted: &[&str]) -> Result<Images, Error> {
    let resources = maas.boot_resources();
    let mut listed = resources.list(&Default::default()).await?.complete()?;
    let incomplete = resources.take_incomplete(&mut listed, wanted).await?;
    Ok(Images {
        available: listed.into_iter().map(Image::new).collect(),
        incomplete: incomplete.into_iter().map(Image::new).collect(),
    })
}

/// Returns the error for a document's image that MAAS would accept, and then fail to install.
pub(crate) fn incomplete_image_error(name: &str, path: impl Into<String>) -> Problem {
    let message = format!("image \"{name}\" has no complete version in MAAS");
    Problem::new(Code::NotFound, path, message)
        .hint("wait for the image's upload or import to finish, or repeat it")
}
