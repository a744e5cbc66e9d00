//! Splits JSON text into tokens, and finds the value that a token belongs to. It does not validate the text.

use alloc::{string::String, vec::Vec};
use core::ops::Range;

use crate::path::{Path, Segment};

/// Iterates over the byte ranges of the strings, the punctuation marks and the other scalars.
pub(crate) fn tokens(text: &str) -> impl Iterator<Item = Range<usize>> {
    let bytes = text.as_bytes();
    let is_delimiter = |byte: &u8| byte.is_ascii_whitespace() || b"{}[]:,\"".contains(byte);
    let mut end = 0;

    core::iter::from_fn(move || {
        let start = end
            + bytes[end..]
                .iter()
                .position(|byte| !byte.is_ascii_whitespace())?;
        let rest = &bytes[start..];
        let length = match rest[0] {
            b'"' => string_length(rest),
            _ => rest.iter().position(is_delimiter),
        };
        end = start + length.unwrap_or(rest.len()).max(1);
        Some(start..end)
    })
}

/// Returns the length of the string at the start of `bytes`, including both quotes.
fn string_length(bytes: &[u8]) -> Option<usize> {
    let mut index = 1;
    loop {
        match bytes.get(index)? {
            b'"' => return Some(index + 1),
            b'\\' => index += 2,
            _ => index += 1,
        }
    }
}

/// An object or array that is open at the end of a prefix.
struct Container {
    start: usize,
    /// The current key or index. `None` until an object's next key is read.
    entry: Option<Segment>,
}

/// The value that the last token of a prefix belongs to.
pub(crate) struct Place {
    pub(crate) path: Path,
    /// The offsets at which the document and each value on the path begin. A key's value has not begun.
    pub(crate) starts: Vec<usize>,
}

impl Place {
    pub(crate) fn at_end_of(prefix: &str) -> Self {
        let mut open: Vec<Container> = Vec::new();
        let mut value_start = None;
        let mut last = "";
        for range in tokens(prefix) {
            value_start = Some(range.start);
            last = &prefix[range.clone()];
            let start = range.start;
            match (last, open.last_mut().map(|container| &mut container.entry)) {
                ("{", _) => open.push(Container { start, entry: None }),
                ("[", _) => open.push(Container {
                    start,
                    entry: Some(Segment::Index(0)),
                }),
                ("}" | "]", _) => value_start = open.pop().map(|container| container.start),
                (",", Some(Some(Segment::Index(index)))) => *index += 1,
                (",", Some(entry)) => *entry = None,
                (_, Some(entry @ None)) => {
                    let key: String = serde_json::from_str(last).unwrap_or_default();
                    *entry = Some(Segment::Key(key));
                    value_start = None;
                }
                _ => {}
            }
        }

        // These tokens belong to the container itself, and not to one of its entries.
        if matches!(last, "{" | "[" | ",") {
            value_start = open.pop().map(|container| container.start);
        }
        Self {
            starts: open
                .iter()
                .map(|container| container.start)
                .chain(value_start)
                .collect(),
            path: Path(
                open.into_iter()
                    .filter_map(|container| container.entry)
                    .collect(),
            ),
        }
    }

    /// If the last token is a key, returns the offset of its object.
    pub(crate) fn object_of_key(&self) -> Option<usize> {
        let is_key = self.starts.len() == self.path.0.len();
        if is_key {
            self.starts.last().copied()
        } else {
            None
        }
    }
}
