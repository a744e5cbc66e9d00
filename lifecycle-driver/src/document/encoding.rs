//! The bytes of a file as text, in the encodings in which editors save documents.

use std::path::Path;

use sdk_transport::Error;

/// The text of a file, and its name for people.
pub(crate) fn read_file(path: &Path) -> Result<(String, String), Error> {
    let file = path.display().to_string();
    let bytes = std::fs::read(path)
        .map_err(|error| Error::invalid_input(format!("cannot read {file}: {error}")))?;
    Ok((decode(&bytes, &file)?, file))
}

/// The text of a file that a document names in a field: it lies in the folder of the document.
#[cfg(feature = "cluster-api-and-pools")]
pub(crate) fn read_beside(folder: &Path, name: &str, field: &str) -> Result<String, Error> {
    let (text, _) = read_file(&folder.join(name.trim())).map_err(|error| {
        let hint = error.hint().map(str::to_owned);
        let advice = "name a file beside the document, or write the text with `|`";
        Error::invalid_input(format!("{field}: {}", error.message()))
            .with_hint(hint.unwrap_or_else(|| advice.to_owned()))
    })?;
    Ok(text)
}

/// The text of a file: UTF-8, or UTF-16 with its byte-order mark, as some editors on Windows save it. The mark is no part of the text.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for any other encoding, with the line.
pub fn decode(bytes: &[u8], file: &str) -> Result<String, Error> {
    let wide = |from: fn([u8; 2]) -> u16| {
        let units = bytes[2..]
            .chunks(2)
            .map(|unit| from([unit[0], unit.get(1).copied().unwrap_or_default()]));
        char::decode_utf16(units)
            .collect::<Result<String, _>>()
            .ok()
    };
    let text = match bytes {
        [0xff, 0xfe, ..] => wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] => wide(u16::from_be_bytes),
        // UTF-16 without its mark would pass for UTF-8 with a zero behind each letter.
        _ if bytes.contains(&0) => None,
        _ => std::str::from_utf8(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes))
            .ok()
            .map(str::to_owned),
    };
    text.ok_or_else(|| {
        let valid = std::str::from_utf8(bytes).map_or_else(|error| error.valid_up_to(), |_| 0);
        let line = bytes[..valid].iter().filter(|byte| **byte == b'\n').count() + 1;
        Error::invalid_input(format!("{file}: is no UTF-8 text, from line {line} on"))
            .with_hint("save the file as UTF-8")
    })
}
