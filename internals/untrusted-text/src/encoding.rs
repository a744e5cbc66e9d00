//! The encodings in which editors and shells save text files.

use alloc::{borrow::Cow, string::String, vec::Vec};

/// Converts a text file with a byte order mark, in UTF-8 or UTF-16, to UTF-8 without one. Returns any other content,
/// including invalid UTF-16, unchanged.
pub fn to_utf8(bytes: &[u8]) -> Cow<'_, [u8]> {
    let (units, to_unit): (_, fn([u8; 2]) -> u16) = match bytes {
        [0xff, 0xfe, units @ ..] => (units, u16::from_le_bytes),
        [0xfe, 0xff, units @ ..] => (units, u16::from_be_bytes),
        _ => return bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes).into(),
    };

    let pairs = units.chunks(2);
    let units = pairs.map(|pair| to_unit([pair[0], pair.get(1).copied().unwrap_or_default()]));
    let text = String::from_utf16(&units.collect::<Vec<_>>());
    text.map_or(bytes.into(), |text| text.into_bytes().into())
}
