//! The product's own records in the free text of MAAS. A region snapshot keeps nothing else of such a text.

use super::annotations::{ADOPTION_COMMENT, MAINTENANCE_COMMENT, POOL_COMMENT};
use super::protection::disk_list::extract_lists;
use super::settings_tags::Setting;

/// Returns a description or comment without anything that a user or a failed script may have written.
#[doc(hidden)]
#[must_use]
pub fn snapshot_text(text: &str) -> String {
    if Setting::is_stored_in(text) {
        return text.lines().take(3).collect::<Vec<_>>().join("\n");
    }

    let comments = [ADOPTION_COMMENT, MAINTENANCE_COMMENT, POOL_COMMENT].into_iter();
    let comments = comments
        .filter(|comment| text.contains(comment))
        .map(str::to_owned);
    comments
        .chain(extract_lists(text))
        .collect::<Vec<_>>()
        .join("\n")
}
