//! Image uploads: `boot-resources create content@=FILE` is sent in parts, and each upload shows its progress.

use std::time::Duration;

use clap::ArgMatches;
use sdk_transport::{ChangeLog, Error};
use serde_json::{Map, Value};

pub(super) const UPLOAD_CALL: &str = "BootResources.upload";
pub(super) const CONTENT: &str = "content";

/// Returns the image file of a `create` command. A pipe does not count, because an upload reads the content twice.
pub(super) fn image_file<'a>(call: &str, matches: &'a ArgMatches) -> Option<&'a str> {
    let content =
        (call == "BootResources.create").then(|| matches.get_one::<String>(CONTENT))??;
    content
        .strip_prefix('@')
        .filter(|path| std::path::Path::new(path).is_file())
}

/// Converts the other arguments of `create` to those of `upload`.
pub(super) fn to_upload_arguments(
    mut given: Map<String, Value>,
    path: &str,
) -> Result<Map<String, Value>, Error> {
    if let Some((stated, actual)) = given.remove("size").zip(file_size(path))
        && stated != actual
    {
        return Err(Error::invalid_input(format!(
            "`size` is {stated}, but {path} has {actual} bytes"
        ))
        .with_hint("omit `size`"));
    }

    given.insert("path".to_owned(), path.into());
    Ok(given)
}

fn file_size(path: &str) -> Option<u64> {
    Some(std::fs::metadata(path).ok()?.len())
}

/// Runs an upload, and logs each further tenth of the file.
pub(super) async fn with_progress<T>(
    upload: impl Future<Output = T>,
    path: &str,
    changes: &ChangeLog,
) -> T {
    let size = file_size(path).unwrap_or_default().max(1);
    let mut upload = Box::pin(upload);
    let mut logged_tenths = 0;

    loop {
        if let Ok(result) = tokio::time::timeout(Duration::from_secs(1), &mut upload).await {
            return result;
        }

        let parts = changes
            .carried_out()
            .iter()
            .filter(|operation| *operation == "boot_resource.upload_part")
            .count();
        let sent = size.min(parts as u64 * maas_client::UploadOptions::PART_BYTES as u64);
        if sent * 10 / size > logged_tenths {
            logged_tenths = sent * 10 / size;
            log!("Sent {} of {} MiB", sent >> 20, size >> 20);
        }
    }
}
