//! Boot sources (image mirrors) and the images selected from them.

use base64::{Engine, engine::general_purpose::STANDARD};
use jiff::Timestamp;
use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::UserData;

/// A boot source: a mirror that MAAS imports OS images from.
#[model(key = "id")]
pub struct BootSource {
    /// The ID of the boot source.
    pub id: i64,
    /// The name of the boot source. Empty before MAAS 3.8.
    pub name: String,
    /// The URL of the image mirror.
    #[sensitive]
    pub url: String,
    /// The priority that decides which boot source MAAS tries first. Not set before MAAS 3.8.
    pub priority: Option<i64>,
    /// Whether MAAS imports images from this source. Not set before MAAS 3.8.
    pub enabled: Option<bool>,
    /// The path, on the region controller, of the GPG keyring that verifies the images.
    pub keyring_filename: String,
    /// The GPG keyring that verifies the images, base64-encoded.
    pub keyring_data: String,
    /// Whether MAAS skips verifying image signatures. Not set before MAAS 3.8.
    pub skip_keyring_verification: Option<bool>,
    /// When the boot source was created.
    pub created: Option<Timestamp>,
    /// When the boot source was last modified.
    pub updated: Option<Timestamp>,
    /// The API path of the boot source.
    pub resource_uri: String,
}

/// Settings for a new boot source. Provide the GPG keyring either as a file path or as data.
#[options]
pub struct CreateBootSource {
    /// The path, on the region controller, of the GPG keyring that verifies the images.
    pub keyring_filename: Option<String>,
    /// The contents of the GPG keyring that verifies the images.
    pub keyring_data: Option<UserData>,
    /// The name of the boot source.
    #[since("3.8")]
    pub name: Option<String>,
    /// The priority that decides which boot source MAAS tries first.
    #[since("3.8")]
    pub priority: Option<i32>,
    /// Whether MAAS imports images from this source.
    #[since("3.8")]
    pub enabled: Option<bool>,
    /// Whether to skip verifying image signatures.
    #[since("3.8")]
    pub skip_keyring_verification: Option<bool>,
}

/// The fields to update on a boot source.
#[options]
pub struct UpdateBootSource {
    /// The URL of the image mirror.
    #[sensitive]
    pub url: Option<String>,
    /// The path, on the region controller, of the GPG keyring that verifies the images.
    pub keyring_filename: Option<String>,
    /// The contents of the GPG keyring that verifies the images.
    pub keyring_data: Option<UserData>,
    /// The name of the boot source.
    #[since("3.8")]
    pub name: Option<String>,
    /// The priority that decides which boot source MAAS tries first.
    #[since("3.8")]
    pub priority: Option<i32>,
    /// Whether MAAS imports images from this source.
    #[since("3.8")]
    pub enabled: Option<bool>,
    /// Whether to skip verifying image signatures.
    #[since("3.8")]
    pub skip_keyring_verification: Option<bool>,
}

/// Manages boot sources, the mirrors that MAAS imports images from.
#[calls(boot_sources, noun = "boot_source")]
impl BootSources {
    /// Lists all boot sources.
    #[get("boot-sources/", administrator)]
    pub async fn list(&self) -> Result<List<BootSource>, Error>;

    /// Gets a boot source.
    #[get("boot-sources/{boot_source}/", administrator)]
    pub async fn get(&self, #[of(BootSource)] boot_source: i64) -> Result<BootSource, Error>;

    /// Adds a boot source from which MAAS imports images.
    #[post("boot-sources/", files, administrator)]
    pub async fn create(&self, url: &str, options: &CreateBootSource) -> Result<BootSource, Error>;

    /// Updates a boot source. Requires admin permissions.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the boot source does not exist.
    /// [`ServerError`](crate::ErrorKind::ServerError) if you set a keyring file on a source that has stored keyring
    /// data; recreate the source instead.
    pub async fn update(
        &self,
        #[of(BootSource)] boot_source: i64,
        options: &UpdateBootSource,
    ) -> Result<BootSource, Error> {
        let mut options = options.clone();
        // MAAS's `BootSourceForm` fails on a stored keyring unless it is sent again, and rejects keyring data together
        // with a file name.
        if options.keyring_data.is_none() && options.keyring_filename.is_none() {
            let stored = STANDARD.decode(self.get(boot_source).await?.keyring_data);
            options.keyring_data = stored.ok().filter(|key| !key.is_empty()).map(Into::into);
        }
        if options.keyring_data.is_some() {
            options.keyring_filename.get_or_insert_default();
        }
        self.change(boot_source, &options).await
    }

    #[put("boot-sources/{boot_source}/", files, administrator, called = "update")]
    async fn change(
        &self,
        boot_source: i64,
        options: &UpdateBootSource,
    ) -> Result<BootSource, Error>;

    /// Deletes a boot source. Returns whether it existed.
    #[delete("boot-sources/{boot_source}/", administrator)]
    pub async fn delete(&self, #[of(BootSource)] boot_source: i64) -> Result<bool, Error>;
}

/// A selection of images that MAAS imports from a boot source.
#[model(key = "id")]
pub struct BootSourceSelection {
    /// The ID of the image selection.
    pub id: i64,
    /// The ID of the boot source.
    pub boot_source_id: i64,
    /// The operating system, such as `ubuntu`.
    pub os: String,
    /// The OS release, such as `jammy`.
    pub release: String,
    /// The architectures to import, such as `amd64`. `*` means all.
    pub arches: Vec<String>,
    /// The subarchitectures to import, such as `ga-22.04`. `*` means all.
    pub subarches: Vec<String>,
    /// The image labels to import, such as `stable`. `*` means all.
    pub labels: Vec<String>,
    /// The API path of the selection.
    pub resource_uri: String,
}

/// The images to import from a boot source.
#[options]
pub struct SelectionOptions {
    /// The operating system, such as `ubuntu`.
    pub os: Option<String>,
    /// The OS release, such as `jammy`.
    pub release: Option<String>,
    /// The architectures to import. Default: all.
    pub arches: Option<Vec<String>>,
    /// The subarchitectures to import. Default: all.
    pub subarches: Option<Vec<String>>,
    /// The image labels to import. Default: all.
    pub labels: Option<Vec<String>>,
}

/// Manages which images MAAS imports from a boot source.
#[calls(boot_source_selections(#[of(BootSource)] boot_source: i64), noun = "boot_source_selection")]
impl BootSourceSelections {
    /// Lists the image selections of the boot source.
    #[get("boot-sources/{boot_source}/selections/", administrator)]
    pub async fn list(&self) -> Result<List<BootSourceSelection>, Error>;

    /// Gets an image selection of the boot source.
    #[get("boot-sources/{boot_source}/selections/{selection}/", administrator)]
    pub async fn get(
        &self,
        #[of(BootSourceSelection)] selection: i64,
    ) -> Result<BootSourceSelection, Error>;

    /// Selects images to import. Call `boot_resources().start_import()` to download them.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the boot source does not offer these images.
    #[post("boot-sources/{boot_source}/selections/", administrator)]
    pub async fn create(&self, options: &SelectionOptions) -> Result<BootSourceSelection, Error>;

    /// Updates an image selection of the boot source.
    #[put("boot-sources/{boot_source}/selections/{selection}/", administrator)]
    pub async fn update(
        &self,
        #[of(BootSourceSelection)] selection: i64,
        options: &SelectionOptions,
    ) -> Result<BootSourceSelection, Error>;

    /// Deletes a selection. The next import removes its images. Returns whether the selection existed.
    #[delete("boot-sources/{boot_source}/selections/{selection}/", administrator)]
    pub async fn delete(&self, #[of(BootSourceSelection)] selection: i64) -> Result<bool, Error>;
}
