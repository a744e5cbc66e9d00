//! Resumable, chunked upload of custom images.

use std::sync::atomic::{AtomicBool, Ordering};
use std::{
    fmt::Write as _,
    fs::File,
    io::{Read, Seek, SeekFrom},
    path::Path,
    time::Duration,
};

use ring::digest::{Context, Digest, SHA256};
use sdk_transport::{
    Error, ErrorKind, Observation, WaitOptions,
    definition::{calls, options},
};

use crate::compatibility::Feature;
use crate::{
    BootResource, BootResourceFile, BootResourceFilter, BootResources, CreateBootResource,
    MachineFilter, UserData,
};

/// The time within which MAAS begins an import that was requested.
const IMPORT_START: jiff::SignedDuration = jiff::SignedDuration::from_secs(10);

/// The chunk size in bytes. MAAS accepts at most 10 MiB per request.
const CHUNK_BYTES: usize = 4 * 1024 * 1024;

/// Maximum number of attempts that make no progress.
const MAX_STALLED_ATTEMPTS: u32 = 3;

/// How long the copying between region controllers may make no progress.
const MAX_SYNC_STALL: Duration = Duration::from_secs(600);
const SYNC_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Optional settings for uploading a custom image.
#[options]
pub struct UploadOptions {
    /// The display title of the image.
    pub title: Option<String>,
    /// The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz`
    /// or `ddraw`.
    pub filetype: Option<String>,
    /// The base image that provides the kernel, such as `ubuntu/jammy`.
    #[since("3.1")]
    pub base_image: Option<String>,
    /// The expected SHA-256 checksum, in hexadecimal. An image with another checksum is not uploaded.
    pub sha256: Option<String>,
    /// Keep the earlier versions of an image of this name, so that it stays usable if the upload is interrupted. They
    /// use disk space until you delete the image. With `false`, MAAS deletes them before the upload. Default: `true`.
    pub keep_old: Option<bool>,
}

impl UploadOptions {
    /// The size of each request of an upload.
    #[doc(hidden)]
    pub const PART_BYTES: usize = CHUNK_BYTES;
}

/// MAAS keeps the first base image of a name, and content that it already has is not uploaded again.
fn warn_of_unapplied_settings(image: &BootResource, options: &UploadOptions) {
    let settings = [
        (
            "title",
            options.title.as_deref(),
            Some(image.title.as_str()),
        ),
        (
            "base image",
            options.base_image.as_deref(),
            image.base_image.as_deref(),
        ),
    ];
    for (setting, wanted, stored) in settings {
        if let (Some(wanted), Some(stored)) = (wanted, stored)
            && !wanted.eq_ignore_ascii_case(stored)
        {
            sdk_transport::warning::warn(&format!(
                "image {} keeps its {setting} \"{stored}\"; to change it, delete the image and upload it again",
                image.name
            ));
        }
    }
}

/// MAAS deletes earlier versions only when an upload begins.
fn warn_of_kept_versions(image: &BootResource, options: &UploadOptions) {
    let stored = image.sets.values().filter(|set| !set.files.is_empty());
    if options.keep_old == Some(false) && stored.count() > 1 {
        sdk_transport::warning::warn(&format!(
            "image {} keeps its earlier versions despite `keep_old`, because MAAS already has this content; to remove them, delete the image and upload it again",
            image.name
        ));
    }
}

fn read_error(error: &std::io::Error) -> Error {
    Error::invalid_input(format!("cannot read the image: {error}"))
}

/// Opens an image. A character device such as `/dev/zero` is rejected, because hashing it would never end.
fn open_image(path: &Path) -> std::io::Result<File> {
    let file = File::open(path)?;
    #[cfg(unix)]
    if std::os::unix::fs::FileTypeExt::is_char_device(&file.metadata()?.file_type()) {
        return Err(std::io::Error::other(
            "it is a character device, not an image file",
        ));
    }
    Ok(file)
}

/// Reads until the part is full or the content ends.
fn read_chunk(content: &mut impl Read, part: &mut Vec<u8>) -> Result<(), Error> {
    part.clear();
    content
        .take(CHUNK_BYTES as u64)
        .read_to_end(part)
        .map(drop)
        .map_err(|error| read_error(&error))
}

/// The SHA-256 in hexadecimal digits, and the size in bytes.
fn sha256_and_size(content: &mut impl Read) -> Result<(String, u64), Error> {
    let mut hash = Context::new(&SHA256);
    let mut size = 0;
    let mut part = Vec::with_capacity(CHUNK_BYTES);
    loop {
        read_chunk(content, &mut part)?;
        if part.is_empty() {
            break;
        }
        hash.update(&part);
        size += part.len() as u64;
    }
    Ok((digest_to_hex(&hash.finish()), size))
}

pub(crate) fn digest_to_hex(hash: &Digest) -> String {
    hash.as_ref().iter().fold(String::new(), |mut text, byte| {
        // Writing to a `String` cannot fail.
        let _ = write!(text, "{byte:02x}");
        text
    })
}

/// Returns the file of the image's newest version, if it has this SHA-256. MAAS deploys an older version only while the
/// newer ones are incomplete.
fn newest_file<'a>(image: &'a BootResource, sha256: &str) -> Option<&'a BootResourceFile> {
    // The versions of one day are `20260131`, `20260131.1` and so on.
    let (_, newest) = image.sets.iter().max_by_key(|(version, _)| {
        let (date, number) = version.split_once('.').unwrap_or((version, "0"));
        (date, number.parse::<u64>().ok())
    })?;
    newest.files.values().find(|file| file.sha256 == sha256)
}

fn incomplete_file<'a>(image: &'a BootResource, sha256: &str) -> Option<&'a BootResourceFile> {
    newest_file(image, sha256).filter(|file| !file.complete)
}

/// Whether MAAS's `BootResourceFileUploadHandler` reported that the stored file differs from the uploaded data.
fn is_content_mismatch(error: &Error) -> bool {
    let words = ["Too much data received", "does not match given SHA256"];
    error.kind() == ErrorKind::BadRequest && words.iter().any(|word| error.message().contains(word))
}

/// The meaning of a file's `progress` value.
#[derive(Clone, Copy, Debug, PartialEq)]
enum ProgressFormat {
    /// The file size divided by the bytes received. Used before MAAS 3.5.
    Inverse,
    /// A percentage across the copies on all region controllers. An upload goes to one of them.
    Copies(usize),
}

impl ProgressFormat {
    /// Returns the number of bytes that MAAS has received.
    #[allow(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        clippy::cast_precision_loss,
        reason = "a fraction with 53 bits tells the byte of files up to a petabyte"
    )]
    fn received_bytes(self, file: &BootResourceFile) -> u64 {
        let progress = file.progress.unwrap_or_default();
        let size = file.size as f64;
        let bytes = match self {
            _ if progress <= 0.0 => 0.0,
            Self::Inverse => size / progress,
            Self::Copies(count) => progress / 100.0 * size * count as f64,
        };
        (bytes.round() as u64).min(file.size)
    }
}

#[calls(noun = "boot_resource", part = "upload")]
impl BootResources {
    /// Uploads a custom image from a file. Requires admin permissions.
    ///
    /// For example, use the name `custom/golden` and the architecture `amd64/generic`. An interrupted upload is
    /// resumed. If MAAS already has the image with the same content, that image is returned unchanged. Other
    /// content becomes a new version of the image. The call returns once every region controller has a complete copy.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if the file cannot be read. [`BadRequest`](ErrorKind::BadRequest) if
    /// MAAS rejects the name, architecture or file type.
    pub async fn upload(
        &self,
        name: &str,
        architecture: &str,
        path: &str,
        options: &UploadOptions,
    ) -> Result<BootResource, Error> {
        let file = open_image(Path::new(path)).map_err(|error| {
            Error::invalid_input(format!("cannot open {path}: {error}"))
                .with_operation("boot_resource.upload")
        })?;
        self.upload_from(name, architecture, file, options).await
    }

    /// Waits until the image import has finished. MAAS begins an import only after it has responded to the request, so the
    /// wait lasts up to ten seconds even if no import runs.
    ///
    /// # Errors
    /// [`Timeout`](ErrorKind::Timeout) if the wait times out. [`Cancelled`](ErrorKind::Cancelled) if it is cancelled.
    pub async fn wait_imported(&self, options: &WaitOptions) -> Result<(), Error> {
        let clock = self.client.clock();
        let started = clock.now();
        let has_begun = AtomicBool::new(false);
        let is_idle = AtomicBool::new(false);
        let poll = || async {
            let pending = |state: &str| Observation::Pending {
                state: state.to_owned(),
            };
            let is_importing = self.is_importing().await?;
            is_idle.store(!is_importing, Ordering::Relaxed);
            if is_importing {
                has_begun.store(true, Ordering::Relaxed);
                return Ok(pending("importing"));
            }
            let may_begin = !has_begun.load(Ordering::Relaxed)
                && clock.now().duration_since(started) < IMPORT_START;
            Ok(if may_begin {
                pending("not begun")
            } else {
                Observation::Reached(())
            })
        };
        let waiter = self.client.waiter(options, "images imported".to_owned());
        let waiter = waiter.waiting_for("the image import");
        let ended = match waiter.wait(poll).await {
            // The timeout is shorter than the time for which an import is awaited.
            Err(error) if error.kind() == ErrorKind::Timeout && is_idle.load(Ordering::Relaxed) => {
                Ok(())
            }
            ended => ended,
        };
        ended.map_err(|error| error.with_operation("boot_resource.wait"))
    }
}

impl BootResources {
    /// Uploads a custom image as [`BootResources::upload`] does, but reads the image from any seekable source.
    ///
    /// The content is read twice, because MAAS needs the checksum first. Write a stream to a temporary file before you
    /// upload it.
    ///
    /// # Errors
    /// The same errors as [`BootResources::upload`].
    pub async fn upload_from(
        &self,
        name: &str,
        architecture: &str,
        mut content: impl Read + Seek + Send,
        options: &UploadOptions,
    ) -> Result<BootResource, Error> {
        let (sha256, size) = sha256_and_size(&mut content)?;
        if options
            .sha256
            .as_ref()
            .is_some_and(|expected| !expected.eq_ignore_ascii_case(&sha256))
        {
            return Err(Error::invalid_input(format!(
                "`sha256` differs from the image's checksum, {sha256}"
            ))
            .with_hint("check that the file is complete, or correct `sha256`")
            .with_operation("boot_resource.upload"));
        }

        let image = match self.find_uploaded(name, architecture).await? {
            Some(image) if newest_file(&image, &sha256).is_some() => {
                warn_of_kept_versions(&image, options);
                image
            }
            existing => {
                let mut wanted = CreateBootResource::new().sha256(&sha256).size(size);
                wanted.filetype.clone_from(&options.filetype);
                wanted.base_image.clone_from(&options.base_image);
                wanted.keep_old = existing.as_ref().map(|_| options.keep_old.unwrap_or(true));
                // MAAS would clear an omitted title.
                wanted.title = options.title.clone().or(existing.map(|image| image.title));
                self.create(name, architecture, &wanted).await?
            }
        };
        warn_of_unapplied_settings(&image, options);

        let progress = self.detect_progress_format().await?;
        let mut part = Vec::with_capacity(CHUNK_BYTES);
        let mut image = image;
        let mut max_offset = 0;
        let mut stalled_attempts = 0;
        let mut refused = None::<Error>;

        while let Some(file) = incomplete_file(&image, &sha256) {
            let start = progress.received_bytes(file);
            if start == size && progress != ProgressFormat::Copies(1) {
                return self.wait_for_copies(image, &sha256).await;
            }
            if start > 0
                && let Some(error) = refused.take()
            {
                return Err(error.with_hint(
                    "delete this image and upload it again; another image has the same content",
                ));
            }

            stalled_attempts = if start > max_offset {
                0
            } else {
                stalled_attempts + 1
            };
            max_offset = max_offset.max(start);
            if stalled_attempts > MAX_STALLED_ATTEMPTS {
                let message =
                    format!("the upload stalled: MAAS has received {start} of {size} bytes");
                return Err(Error::new(ErrorKind::ServerError, message)
                    .with_hint("delete the image and upload it again")
                    .with_operation("boot_resource.upload"));
            }

            let upload = file.upload_uri.as_deref().unwrap_or_default();
            let number = upload.trim_end_matches('/').rsplit('/').next();
            let Some(number) = number.and_then(|number| number.parse().ok()) else {
                return Err(Error::decode("the MAAS response contains no upload URL")
                    .with_operation("boot_resource.upload"));
            };

            content
                .seek(SeekFrom::Start(start))
                .map_err(|error| read_error(&error))?;
            loop {
                read_chunk(&mut content, &mut part)?;
                if part.is_empty() {
                    break;
                }
                match self
                    .upload_part(image.id, number, UserData::from(part.clone()))
                    .await
                {
                    Ok(()) => {}
                    // Chunks have no offset, so read how much MAAS has received before sending more.
                    Err(error) if error.kind() == ErrorKind::OutcomeUnknown => break,
                    // Since MAAS 3.8, images with the same content share a file. MAAS appends the duplicate and then
                    // deletes the file, which empties all of them until the content is sent again.
                    Err(error) if is_content_mismatch(&error) => {
                        refused = Some(error);
                        break;
                    }
                    Err(error) => return Err(error),
                }
            }

            image = self.get(image.id).await?;
        }
        Ok(image)
    }

    /// Waits while the other region controllers fetch their copies.
    ///
    /// Chunks that have reached several controllers add up to the same progress as one copy, but never to an image.
    async fn wait_for_copies(
        &self,
        mut image: BootResource,
        sha256: &str,
    ) -> Result<BootResource, Error> {
        let clock = self.client.clock();
        let (mut progress, mut changed_at) = (None, clock.now());
        while let Some(file) = incomplete_file(&image, sha256) {
            if file.progress != progress {
                (progress, changed_at) = (file.progress, clock.now());
            } else if clock.since(changed_at) >= MAX_SYNC_STALL {
                let message = format!(
                    "MAAS has received all of image {}, but the image is still incomplete",
                    image.name
                );
                return Err(Error::new(ErrorKind::ServerError, message)
                    .with_evidence("cause", "a region controller is offline or full, or a load balancer has split the upload between them")
                    .with_hint("check the region controllers; if they are healthy, delete the image and upload it to the URL of one controller")
                    .with_operation("boot_resource.upload"));
            }

            clock.sleep(SYNC_POLL_INTERVAL).await;
            image = self.get(image.id).await?;
        }
        Ok(image)
    }

    async fn detect_progress_format(&self) -> Result<ProgressFormat, Error> {
        if !self
            .client
            .has_feature(Feature::UploadProgressCountsCopies)
            .await?
        {
            return Ok(ProgressFormat::Inverse);
        }
        let controllers = self.client.region_controllers();
        let count = controllers.list(&MachineFilter::new()).await?.len();
        Ok(ProgressFormat::Copies(count.max(1)))
    }

    /// Finds the uploaded image with this name, even if it is incomplete.
    async fn find_uploaded(
        &self,
        name: &str,
        architecture: &str,
    ) -> Result<Option<BootResource>, Error> {
        let short = name.strip_prefix("custom/").unwrap_or(name);
        let uploaded = BootResourceFilter::new().kind("uploaded");
        for image in self.list(&uploaded).await?.into_items() {
            let is_it = image.name == short || image.name == name;
            if is_it && image.architecture == architecture {
                return self.get(image.id).await.map(Some);
            }
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sha256_and_size_match_content() {
        let (sha256, size) = sha256_and_size(&mut &b"abc"[..]).unwrap();
        assert_eq!(size, 3);
        assert_eq!(
            sha256,
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        );
    }

    #[test]
    fn upload_progress_converts_to_exact_byte_offset() {
        let size = 12_345_678_901_u64;
        let file = |progress| BootResourceFile {
            size,
            progress: Some(progress),
            ..BootResourceFile::default()
        };
        for part in [0, 4_194_304, 12_343_836_672, size] {
            #[allow(clippy::cast_precision_loss)]
            let share = part as f64 / size as f64;
            for copies in [1, 3] {
                let progress = file(100.0 * share / f64::from(copies));
                let copies = ProgressFormat::Copies(copies as usize);
                assert_eq!(copies.received_bytes(&progress), part);
            }
            let inverse = if part == 0 { 0.0 } else { 1.0 / share };
            assert_eq!(ProgressFormat::Inverse.received_bytes(&file(inverse)), part);
        }
    }
}
