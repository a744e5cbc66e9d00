//! Information derived from MAAS image names.

use lifecycle_core::Version;

/// Extracts the Kubernetes version from an image name that follows the MAAS provider's convention. For example,
/// `custom/u-2204-0-k-1335-0` gives 1.33.5.
#[must_use]
pub fn kubernetes_of_image(image: &str) -> Option<Version> {
    let (_, rest) = image.split_once("-k-")?;
    let digits = rest.split('-').next()?;
    if digits.len() < 4 || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let (major, rest) = digits.split_at(1);
    let (minor, patch) = rest.split_at(2);
    Some(Version::new(
        major.parse().ok()?,
        minor.parse().ok()?,
        patch.parse().ok()?,
    ))
}

/// Returns whether this is a stock Ubuntu image, such as `ubuntu/jammy`, which does not include Kubernetes.
pub(crate) fn is_plain_ubuntu(image: &str) -> bool {
    let series = image.strip_prefix("ubuntu/").unwrap_or_default();
    !series.is_empty() && series.bytes().all(|b| b.is_ascii_lowercase())
}
