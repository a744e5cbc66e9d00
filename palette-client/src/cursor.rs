//! The position in a paged list.
//!
//! The cursor travels in the page token, so Rust, Python, Node and the CLI enforce the same limits although each has
//! its own paging loop.

use sdk_transport::{Error, ErrorKind, list_size::ListSize};
use serde::{Deserialize, Serialize};

/// The largest shift between two pages that is recognized.
const MAX_RECENT_UIDS: usize = 200;

#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Cursor {
    /// Palette's `continue` token for the page to request.
    pub(crate) token: Option<String>,
    pub(crate) size: ListSize,
    /// The number of items on the earlier pages.
    #[serde(default)]
    pub(crate) returned: usize,
    /// An earlier token, replaced when the page count is a power of two, to detect any cycle (Brent's algorithm).
    checkpoint: Option<String>,
    /// The UIDs of the last items of the earlier pages.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    recent: Vec<String>,
}

impl Cursor {
    /// Parses a page token. Text that is not a serialized cursor is treated as Palette's `continue` token.
    pub(crate) fn parse(token: Option<String>) -> Self {
        let cursor = token.as_deref().map(serde_json::from_str);
        cursor.and_then(Result::ok).unwrap_or_else(|| Self {
            token,
            ..Self::default()
        })
    }

    /// Returns the positions of the items that an earlier page has had too, and remembers the others.
    ///
    /// An object that is created between two requests can move others to the next page.
    pub(crate) fn find_repeated<'a>(&mut self, items: impl Iterator<Item = &'a str>) -> Vec<usize> {
        #[derive(Deserialize)]
        struct Item {
            metadata: Metadata,
        }
        #[derive(Deserialize)]
        struct Metadata {
            uid: String,
        }

        let earlier = self.recent.len();
        let mut repeated = Vec::new();
        for (index, text) in items.enumerate() {
            let uid = serde_json::from_str::<Item>(text).map(|item| item.metadata.uid);
            match uid.ok().filter(|uid| !uid.is_empty()) {
                Some(uid) if self.recent[..earlier].contains(&uid) => repeated.push(index),
                uid => self.recent.extend(uid),
            }
        }

        let excess = self.recent.len().saturating_sub(MAX_RECENT_UIDS);
        self.recent.drain(..excess);
        repeated
    }

    /// Returns the page token that continues at Palette's token `next`.
    pub(crate) fn advance(mut self, next: String) -> Result<String, Error> {
        let next = Some(next);
        if next == self.token || next == self.checkpoint {
            let message = "Palette returned the same page token twice";
            return Err(Error::new(ErrorKind::ServerError, message));
        }
        if self.size.pages().is_power_of_two() {
            self.checkpoint.clone_from(&next);
        }
        self.token = next;
        serde_json::to_string(&self)
            .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
    }
}
