//! Document files: decoding their text, reading the files that they refer to, and cluster documents with positions.

use std::ops::{Deref, DerefMut};
use std::path::Path;
use std::sync::LazyLock;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::{Error, file};

use super::read_checked_cluster;
use crate::Problem;

/// A cluster document that was read from a file. Errors refer to the lines of the file, even after you edit the fields.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
/// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
/// use palette_maas::driver::{ApplyOptions, ClusterDocument};
///
/// let mut cluster = ClusterDocument::read("cluster.yaml")?;
/// cluster.workers[0].size += 1;
/// println!("{}", driver.preview(&cluster).await?);
/// println!("{}", driver.apply(&cluster, &ApplyOptions::new()).await?);
/// # Ok(()) }
/// ```
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterFile {
    /// The content of the document.
    pub document: ClusterDocument,
    /// The line and column of each field.
    pub positions: Positions,
    /// Warnings from parsing and validation.
    pub warnings: Vec<Problem>,
}

impl ClusterFile {
    /// Reads and validates a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be read, or with every problem in
    /// the document and its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Parses and validates YAML or JSON text. `file` names the source in errors.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem in the document and its line.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_cluster(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            document,
            positions,
            warnings: warnings.into_iter().map(Problem::from).collect(),
        })
    }
}

impl Deref for ClusterFile {
    type Target = ClusterDocument;

    fn deref(&self) -> &ClusterDocument {
        &self.document
    }
}

impl DerefMut for ClusterFile {
    fn deref_mut(&mut self) -> &mut ClusterDocument {
        &mut self.document
    }
}

impl From<&ClusterFile> for lifecycle_core::WorldSource {
    fn from(file: &ClusterFile) -> Self {
        (&file.document).into()
    }
}

impl<'a> From<&'a ClusterFile> for DocumentRef<'a> {
    fn from(file: &'a ClusterFile) -> Self {
        (&file.document, &file.positions).into()
    }
}

/// A borrowed cluster document. Pass `&document`, or `(&document, &positions)` to get line numbers in findings.
#[derive(Clone, Copy, Debug)]
pub struct DocumentRef<'a> {
    pub(crate) document: &'a ClusterDocument,
    pub(crate) positions: &'a Positions,
}

impl<'a> From<&'a ClusterDocument> for DocumentRef<'a> {
    fn from(document: &'a ClusterDocument) -> Self {
        static UNKNOWN: LazyLock<Positions> = LazyLock::new(Positions::default);
        (document, &*UNKNOWN).into()
    }
}

impl<'a> From<(&'a ClusterDocument, &'a Positions)> for DocumentRef<'a> {
    fn from((document, positions): (&'a ClusterDocument, &'a Positions)) -> Self {
        Self {
            document,
            positions,
        }
    }
}

impl<'a> DocumentRef<'a> {
    pub(crate) fn name(&self) -> &'a str {
        &self.document.name
    }

    pub(crate) fn into_owned(self) -> (ClusterDocument, Positions) {
        (self.document.clone(), self.positions.clone())
    }
}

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
    if bytes.starts_with(b"\x1f\x8b") {
        return Err(
            Error::invalid_input(format!("{file} is compressed with gzip"))
                .with_hint("decompress the file with `gunzip`"),
        );
    }

    let decode_utf16 = |from: fn([u8; 2]) -> u16| {
        let to_unit = |pair: &[u8]| from([pair[0], pair.get(1).copied().unwrap_or_default()]);
        String::from_utf16(&Vec::from_iter(bytes[2..].chunks(2).map(to_unit))).ok()
    };
    let text = match bytes {
        [0xff, 0xfe, ..] => decode_utf16(u16::from_le_bytes),
        [0xfe, 0xff, ..] => decode_utf16(u16::from_be_bytes),
        // UTF-16 without a byte order mark would otherwise decode as UTF-8 with a NUL after each letter.
        _ if bytes.contains(&0) => None,
        _ => String::from_utf8(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes).into()).ok(),
    };

    text.ok_or_else(|| {
        let valid = std::str::from_utf8(bytes).map_or_else(|error| error.valid_up_to(), |_| 0);
        let line = bytes[..valid].iter().filter(|byte| **byte == b'\n').count() + 1;
        Error::invalid_input(format!("{file} is not valid UTF-8 at line {line}"))
            .with_hint("save the file as UTF-8")
    })
}
