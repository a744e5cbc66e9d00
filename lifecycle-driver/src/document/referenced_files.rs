//! Reads and decodes document files, and the files that they refer to.

use std::path::Path;

use sdk_transport::{Error, file};

/// Returns the text of a file, and its name for messages.
pub(crate) fn read_file(path: &Path) -> Result<(String, String), Error> {
    let file = path.display().to_string();
    let bytes = file::read(path)
        .map_err(|error| Error::invalid_input(format!("cannot read {file}: {error}")))?;
    Ok((decode(&bytes, &file)?, file))
}

/// Returns whether a value is clearly a path, so that an error can repeat it although no such file exists.
///
/// Any other value may be a secret that was given in place of a file name.
pub(crate) fn looks_like_path(value: &str) -> bool {
    let is_plain = |character: char| character.is_alphanumeric() || "._-~/\\".contains(character);
    let extension = Path::new(value).extension();
    let has_extension = extension.is_some_and(|extension| (1..=5).contains(&extension.len()));
    let prefixes = ["/", "./", "../", "~/"];
    let has_prefix = prefixes.iter().any(|prefix| value.starts_with(prefix));
    value.chars().all(is_plain) && (has_extension || has_prefix)
}

pub(crate) struct ReferencedFiles<'a> {
    folder: &'a Path,
    bytes_read: usize,
}

impl<'a> ReferencedFiles<'a> {
    /// Maximum total size. A document can refer to the same large file thousands of times.
    const MAX_BYTES: usize = 256 << 20;

    pub(crate) fn relative_to(folder: &'a Path) -> Self {
        Self {
            folder,
            bytes_read: 0,
        }
    }

    pub(crate) fn exists(&self, name: &str) -> bool {
        self.folder.join(name.trim()).exists()
    }

    pub(crate) fn read(&mut self, name: &str, field: &str) -> Result<String, Error> {
        let default_hint = "use a path relative to the document, or write the text inline with `|`";
        let path = self.folder.join(name.trim());
        if !looks_like_path(name.trim()) && !path.exists() {
            let message =
                format!("{field}: file not found (a single-line value is treated as a file path)");
            return Err(Error::invalid_input(message).with_hint(default_hint));
        }
        let (text, _) = read_file(&path).map_err(|error| {
            Error::invalid_input(format!("{field}: {}", error.message()))
                .with_hint(error.hint().unwrap_or(default_hint))
        })?;
        self.bytes_read += text.len();
        if self.bytes_read > Self::MAX_BYTES {
            let limit = file::size_text(Self::MAX_BYTES);
            return Err(Error::invalid_input(format!(
                "{field}: the files that the document refers to exceed the limit of {limit} in total"
            )));
        }
        Ok(text)
    }
}

/// Decodes a file as UTF-8, or as UTF-16 with a byte order mark, which some Windows editors write. Strips the mark.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for any other encoding, with the line number, and for more
/// than 32 MiB.
pub fn decode(bytes: &[u8], file: &str) -> Result<String, Error> {
    if bytes.len() > file::MAX_FILE_BYTES {
        let error = file::too_large(file::MAX_FILE_BYTES);
        return Err(Error::invalid_input(format!("cannot read {file}: {error}")));
    }
    file::decode(bytes).map(Into::into).map_err(|error| {
        Error::invalid_input(format!("{file} is {error}")).with_hint("save the file as UTF-8")
    })
}
