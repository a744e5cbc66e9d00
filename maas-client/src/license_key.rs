//! OS licence keys.

use sdk_transport::{
    Error, List, Secret,
    definition::{calls, model},
};

/// The licence key for one release of an operating system, such as Windows.
#[model]
pub struct LicenseKey {
    /// The operating system that the key licenses, such as `windows`.
    pub osystem: String,
    /// The OS release that the key licenses, such as `win2012r2`.
    pub distro_series: String,
    /// The licence key of the operating system.
    pub license_key: Secret,
    /// The API path of the licence key.
    pub resource_uri: String,
}

/// Manages licence keys for operating systems such as Windows.
#[calls(license_keys, noun = "license_key")]
impl LicenseKeys {
    /// Lists all licence keys.
    #[get("license-keys/", administrator)]
    pub async fn list(&self) -> Result<List<LicenseKey>, Error>;

    /// Gets the licence key for an OS release.
    #[get("license-key/{osystem}/{distro_series}", administrator)]
    pub async fn get(&self, osystem: &str, distro_series: &str) -> Result<LicenseKey, Error>;

    /// Stores the licence key for an OS release. MAAS must already have an image for the release.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the image does not exist or does not accept this key.
    #[post("license-keys/", administrator)]
    pub async fn create(
        &self,
        osystem: &str,
        distro_series: &str,
        license_key: &Secret,
    ) -> Result<LicenseKey, Error>;

    /// Updates the licence key for an OS release.
    #[put("license-key/{osystem}/{distro_series}", administrator)]
    pub async fn update(
        &self,
        osystem: &str,
        distro_series: &str,
        license_key: &Secret,
    ) -> Result<LicenseKey, Error>;

    /// Deletes the licence key for an OS release. Returns whether it existed.
    #[delete("license-key/{osystem}/{distro_series}", administrator)]
    pub async fn delete(&self, osystem: &str, distro_series: &str) -> Result<bool, Error>;
}
