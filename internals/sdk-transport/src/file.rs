//! Reading files and streams with a size limit, so that a wrong path such as `/dev/zero` cannot exhaust memory.

#[cfg(feature = "client")]
use std::borrow::Cow;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// Maximum size of a configuration file, such as a document, a plan, a kubeconfig, a key or user data: 32 MiB.
pub const MAX_FILE_BYTES: usize = 32 << 20;

/// Reads a file of at most [`MAX_FILE_BYTES`].
///
/// # Errors
/// As [`read_at_most`].
pub fn read(path: impl AsRef<Path>) -> io::Result<Vec<u8>> {
    read_at_most(path, MAX_FILE_BYTES)
}

/// Reads a text file of at most [`MAX_FILE_BYTES`], in UTF-8, or in UTF-16 with a byte order mark.
///
/// # Errors
/// As [`read_at_most`], and [`ErrorKind::InvalidData`] for another encoding.
#[cfg(feature = "client")]
pub fn read_to_string(path: impl AsRef<Path>) -> io::Result<String> {
    decode(&read(path)?).map(Cow::into_owned)
}

/// Decodes UTF-8, or UTF-16 with a byte order mark. Strips the mark.
///
/// # Errors
/// [`ErrorKind::InvalidData`], with the line number, for another encoding.
#[cfg(feature = "client")]
pub fn decode(bytes: &[u8]) -> io::Result<Cow<'_, str>> {
    let (text, encoding, has_errors) = encoding_rs::UTF_8.decode(bytes);
    if !has_errors {
        return Ok(text);
    }

    let valid = text
        .chars()
        .take_while(|character| *character != char::REPLACEMENT_CHARACTER);
    let line = valid.filter(|character| *character == '\n').count() + 1;
    let message = format!("not valid {} at line {line}", encoding.name());
    Err(io::Error::new(ErrorKind::InvalidData, message))
}

/// Reads a file of at most `limit` bytes. The file may be a pipe or a device.
///
/// # Errors
/// Any file system error, or [`too_large`] if the file exceeds the limit.
pub fn read_at_most(path: impl AsRef<Path>, limit: usize) -> io::Result<Vec<u8>> {
    let file = File::open(path)?;
    if file.metadata()?.len() > limit as u64 {
        return Err(too_large(limit));
    }
    read_stream(file, limit)
}

/// Reads a stream of at most `limit` bytes to its end.
///
/// # Errors
/// Any error from the stream, or [`too_large`] if the stream exceeds the limit.
pub fn read_stream(stream: impl Read, limit: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut stream = stream.take(limit as u64);
    stream.read_to_end(&mut bytes)?;
    stream.set_limit(1);
    if bytes.len() == limit && io::copy(&mut stream, &mut io::sink())? > 0 {
        return Err(too_large(limit));
    }
    Ok(bytes)
}

/// The [`ErrorKind::FileTooLarge`] error for input beyond `limit` bytes.
#[must_use]
pub fn too_large(limit: usize) -> io::Error {
    let message = format!("the size exceeds the limit of {}", size_text(limit));
    io::Error::new(ErrorKind::FileTooLarge, message)
}

/// Formats a limit as `32 MiB`, or in bytes if it is not a whole number of MiB.
#[must_use]
pub fn size_text(bytes: usize) -> String {
    match bytes {
        1.. if bytes.is_multiple_of(1 << 30) => format!("{} GiB", bytes >> 30),
        1.. if bytes.is_multiple_of(1 << 20) => format!("{} MiB", bytes >> 20),
        _ => format!("{bytes} bytes"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(feature = "client")]
    #[test]
    fn text_is_decoded_by_its_byte_order_mark_or_rejected() {
        for bytes in [
            &b"a\n\xc3\xa9"[..],
            b"\xef\xbb\xbfa\n\xc3\xa9",
            b"\xff\xfea\0\n\0\xe9\0",
            b"\xfe\xff\0a\0\n\0\xe9",
        ] {
            assert_eq!(decode(bytes).unwrap(), "a\né");
        }
        let error = |bytes| decode(bytes).unwrap_err().to_string();
        assert_eq!(error(b"a\n\xe9"), "not valid UTF-8 at line 2");
        assert_eq!(error(b"\xff\xfea\0b"), "not valid UTF-16LE at line 1");
    }

    #[test]
    fn stream_is_read_up_to_the_limit_and_no_further() {
        assert_eq!(read_stream(&b"abc"[..], 3).unwrap(), b"abc");
        let error = read_stream(io::repeat(b'x'), 1 << 20).unwrap_err();
        assert_eq!(error.to_string(), "the size exceeds the limit of 1 MiB");
    }
}
