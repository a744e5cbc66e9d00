//! Boot resources: the OS images that MAAS deploys.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error, List,
    definition::{Problem, calls, model, open_enum, options},
};
use serde_json::{Map, Value};

use crate::UserData;

/// The origin of a boot image.
#[open_enum]
pub enum BootResourceType {
    /// MAAS synced the image from a boot source.
    #[default]
    Synced = "Synced",
    /// A user uploaded the image.
    Uploaded = "Uploaded",
}

/// A file that is part of a boot image.
#[model(key = "filename")]
pub struct BootResourceFile {
    /// The name of this file of the boot image.
    pub filename: String,
    /// The file type, such as `squashfs`, `boot-kernel` or `root-tgz`.
    pub filetype: String,
    /// The SHA-256 checksum of the file, in hexadecimal.
    pub sha256: String,
    /// The name under which MAAS stores the file on disk.
    pub filename_on_disk: Option<String>,
    /// The size of the file, in bytes.
    pub size: u64,
    /// Whether MAAS has received the whole file.
    pub complete: bool,
    /// The transfer progress, in percent. `None` once the file is complete.
    pub progress: Option<f64>,
    /// The URI to upload the next chunk to. `None` once the file is complete.
    pub upload_uri: Option<String>,
}

/// One version of a boot image, with its files.
#[model(key = "version")]
pub struct BootResourceSet {
    /// The version of the image, which is a date.
    pub version: String,
    /// The label of this image version, such as `stable`.
    pub label: String,
    /// The size of all files, in bytes.
    pub size: u64,
    /// Whether MAAS has received all files of this image version.
    pub complete: bool,
    /// The transfer progress, in percent. `None` once all files are complete.
    pub progress: Option<f64>,
    /// The files of this image version, keyed by name.
    pub files: BTreeMap<String, BootResourceFile>,
}

/// A boot resource: an OS image that MAAS can deploy.
#[model(key = "id")]
pub struct BootResource {
    /// The ID of the boot image.
    pub id: i64,
    /// Whether the image was synced from a boot source or uploaded.
    #[wire("type")]
    pub kind: BootResourceType,
    /// The image name as OS and release, such as `ubuntu/jammy`. Uploaded images are listed without the `custom/`
    /// prefix.
    pub name: String,
    /// The architecture and subarchitecture, such as `amd64/ga-22.04`.
    pub architecture: String,
    /// The display title of the image.
    pub title: String,
    /// The subarchitectures that the image supports, separated by commas.
    pub subarches: String,
    /// The hardware platform that the image is built for.
    pub platform: Option<String>,
    /// The hardware platforms that the image supports, separated by commas.
    pub supported_platforms: Option<String>,
    /// For an uploaded image, the base image that provides its kernel.
    pub base_image: Option<String>,
    /// When the image was last deployed.
    pub last_deployed: Option<Timestamp>,
    /// The versions of the image. Not included in list results.
    pub sets: BTreeMap<String, BootResourceSet>,
    /// The API path of the image.
    pub resource_uri: String,
}

impl BootResource {
    /// Returns the OS and release that deploy this image, such as `ubuntu` and `jammy`, or `custom` and `golden`.
    #[must_use]
    pub fn system_and_release(&self) -> (&str, &str) {
        self.name.split_once('/').unwrap_or(("custom", &self.name))
    }

    /// Returns the name to pass as `distro_series`, such as `ubuntu/jammy`, `esxi/7.0` or `custom/golden`. Unlike the
    /// `name` field, it includes the `custom/` prefix.
    #[must_use]
    pub fn deployed_as(&self) -> String {
        let (system, release) = self.system_and_release();
        format!("{system}/{release}")
    }

    /// Returns whether `name` refers to this image. Accepts `ubuntu/jammy`, `jammy` and, as in MAAS 3.6 or newer,
    /// `ubuntu/22.04`.
    #[must_use]
    pub fn is_called(&self, name: &str) -> bool {
        let (system, release) = self.system_and_release();
        let named = match name.split_once('/') {
            Some((wanted, rest)) if wanted == system => rest,
            Some(_) => return false,
            None => name,
        };
        // The title starts with the release number.
        let number = self.title.split_whitespace().next();
        named == release || (system == "ubuntu" && number == Some(named))
    }

    /// Returns the images that MAAS would deploy for a name, one per architecture and kernel: exact matches, or else
    /// the latest release of that OS, or else (except for Ubuntu) releases with that prefix.
    pub(crate) fn matching_images<'a>(images: &'a [Self], name: &str) -> Vec<&'a Self> {
        let called: Vec<&Self> = images
            .iter()
            .filter(|image| image.is_called(name))
            .collect();
        if !called.is_empty() || name.contains('/') {
            return called;
        }
        let is_short = |image: &&Self| {
            let (system, release) = image.system_and_release();
            system == name || (system != "ubuntu" && release.starts_with(name))
        };
        let short = images.iter().filter(is_short);
        let latest = short.max_by_key(|image| image.system_and_release().1);
        let latest = latest.map(Self::system_and_release);
        let is_it = |image: &&Self| Some(image.system_and_release()) == latest;
        images.iter().filter(is_it).collect()
    }
}

/// A filter for listing boot images.
#[options(filter)]
pub struct BootResourceFilter {
    /// Only images of this type: `synced` or `uploaded`.
    #[wire("type")]
    pub kind: Option<String>,
}

/// Optional settings for a new image.
#[options(finish = adapt_new_image)]
pub struct CreateBootResource {
    /// The display title of the image.
    pub title: Option<String>,
    /// The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz`
    /// or `ddraw`.
    pub filetype: Option<String>,
    /// The base image that provides the kernel, such as `ubuntu/jammy`.
    #[since("3.1")]
    pub base_image: Option<String>,
    /// The SHA-256 checksum of the image, in hexadecimal.
    pub sha256: Option<String>,
    /// The size of the image, in bytes.
    pub size: Option<u64>,
    /// The image content, up to 10 MiB. Use `upload` to send a larger image in chunks.
    #[until("3.7")]
    pub content: Option<UserData>,
    /// Keep the earlier versions of an image of this name. Default: `false`, so MAAS deletes them at once.
    pub keep_old: Option<bool>,
}

/// Strips `custom/`, because MAAS stores custom images without it. MAAS 3.7 and earlier strip the prefix themselves.
/// Later versions cannot deploy an image whose stored name has it.
///
/// Also omits a false `keep_old`, because MAAS reads `0` as true.
fn adapt_new_image(
    given: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    if let Some(Value::String(name)) = body.get_mut("name")
        && let Some(short) = name.strip_prefix("custom/")
    {
        *name = short.to_owned();
    }
    if given.get("keep_old") == Some(&Value::Bool(false)) {
        body.remove("keep_old");
    }
    Ok(())
}

/// Manages boot resources, the OS images that MAAS deploys.
#[calls(boot_resources, noun = "boot_resource")]
impl BootResources {
    /// Lists the images that match the filter.
    #[get("boot-resources/")]
    pub async fn list(&self, filter: &BootResourceFilter) -> Result<List<BootResource>, Error>;

    /// Gets a boot image, including its files.
    #[get("boot-resources/{boot_resource}/")]
    pub async fn get(&self, #[of(BootResource)] boot_resource: i64) -> Result<BootResource, Error>;

    /// Creates a custom image, such as `custom/golden`.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if a field is invalid. The error names the field.
    #[post("boot-resources/", files, administrator)]
    pub async fn create(
        &self,
        name: &str,
        architecture: &str,
        options: &CreateBootResource,
    ) -> Result<BootResource, Error>;

    /// Appends a chunk of at most 10 MiB to an image file. Chunks have no offset, so send each chunk exactly once and
    /// in order.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the file is already complete or its checksum does not match.
    #[put(
        "boot-resources/{boot_resource}/upload/{file}/",
        octets,
        once,
        administrator
    )]
    pub async fn upload_part(
        &self,
        #[of(BootResource)] boot_resource: i64,
        file: i64,
        content: UserData,
    ) -> Result<(), Error>;

    /// Deletes an image. Returns whether it existed.
    #[delete("boot-resources/{boot_resource}/", administrator)]
    pub async fn delete(&self, #[of(BootResource)] boot_resource: i64) -> Result<bool, Error>;

    /// Starts importing images from the boot sources.
    #[post("boot-resources/", op = "import", administrator, idempotent)]
    pub async fn start_import(&self) -> Result<(), Error>;

    /// Stops the image import that is in progress.
    #[post("boot-resources/", op = "stop_import", administrator, idempotent)]
    pub async fn stop_import(&self) -> Result<(), Error>;

    /// Checks whether an image import is in progress.
    #[get("boot-resources/", op = "is_importing")]
    pub async fn is_importing(&self) -> Result<bool, Error>;
}
