//! The position in a paged list.
//!
//! The cursor travels in the page token, so Rust, Python, Node and the CLI enforce the same limits although each has
//! its own paging loop.

use sdk_transport::{Error, ErrorKind, list_size::ListSize};
use serde::{Deserialize, Serialize};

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
