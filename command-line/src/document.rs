//! The text of a file or of standard input, and what is to be known of a document.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use lifecycle_driver::Problem;
use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::document::decode;
use sdk_transport::Error;
use sdk_transport::file::{MAX_FILE_BYTES, read_at_most, read_stream};

use crate::files::documents_in;

/// What is meant on the command line: a name, which has neither dots nor slashes, or the document in a file with the name that it says.
pub(crate) fn named(name: &str) -> Result<(String, Option<AnyDocument>), Error> {
    if is_name(name) {
        return Ok((name.to_owned(), None));
    }
    let mut documents = documents_in(&[PathBuf::from(name)], false)?;
    match documents.pop() {
        Some(document) if documents.is_empty() => Ok((document.name().to_owned(), Some(document))),
        _ => Err(
            Error::invalid_input(format!("{name} has several documents"))
                .with_hint("name what is meant as it is called in them"),
        ),
    }
}

/// Whether this is the name of something, and no file.
pub(crate) fn is_name(name: &str) -> bool {
    name != "-" && !name.contains(|letter| letter == '.' || std::path::is_separator(letter))
}

/// The text of a file, and how that is called; `-` is standard input.
pub(crate) fn text_of(path: &Path) -> Result<(String, String), Error> {
    let file = path.display().to_string();
    let (file, read) = if file == "-" {
        let read = read_stream(std::io::stdin(), MAX_FILE_BYTES);
        ("standard input".to_owned(), read)
    } else {
        (file, read_at_most(path, MAX_FILE_BYTES))
    };
    let bytes = read.map_err(|error| {
        let message = format!("cannot read {file}: {error}");
        Error::invalid_input(message).with_hint(match error.kind() {
            ErrorKind::NotFound if file.contains("pools") => {
                "`palette-maas init pools` writes a document"
            }
            ErrorKind::NotFound if file.contains("gateway") => {
                "`palette-maas init gateway` writes a document"
            }
            ErrorKind::NotFound => "`palette-maas init cluster` writes a document",
            ErrorKind::PermissionDenied => "let your user read it, or name another file",
            _ => "name another file",
        })
    })?;
    Ok((decode(&bytes, &file)?, file))
}

pub(crate) fn warn(file: &str, problems: impl Iterator<Item = Problem>) {
    for problem in problems {
        let line = problem
            .position
            .map_or_else(String::new, |position| format!(":{position}"));
        // Its place stands before it already.
        let problem = Problem {
            position: None,
            ..problem
        };
        say!("{file}{line}: {problem}");
    }
}
