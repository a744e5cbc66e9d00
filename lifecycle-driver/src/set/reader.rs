//! Reads the documents in files and directories.

use std::borrow::Cow;
use std::path::{Path, PathBuf};

use sdk_transport::{Error, Suggestion, message};
use serde_json::json;

use super::other_files::OtherFile;
use crate::any::AnyDocument;
use crate::document::{read_file, split_documents};

const EXTENSIONS: [&str; 3] = ["yaml", "yml", "json"];

/// A document and its own text, which keeps the line numbers of its file.
type DocumentWithText = (AnyDocument, String);

type ParsedDocuments = Vec<Result<DocumentWithText, Error>>;

/// The settings for reading documents.
#[derive(Clone, Copy, Debug)]
pub struct SetReader {
    /// Whether subdirectories are read too.
    pub is_recursive: bool,
    /// Returns the text of a file, and its name for messages.
    pub read_file: fn(&Path) -> Result<(String, String), Error>,
    /// Receives the name of each skipped file, and what that file is.
    pub report_skipped: fn(&str, &str),
}

impl SetReader {
    /// Creates a reader of local files that skips other files silently.
    #[must_use]
    pub fn new(is_recursive: bool) -> Self {
        Self {
            is_recursive,
            read_file,
            report_skipped: |_, _| (),
        }
    }

    /// Returns the documents in the order of their files.
    ///
    /// # Errors
    /// One error that lists the problems of all documents.
    pub fn read(
        self,
        paths: impl IntoIterator<Item: AsRef<Path>>,
    ) -> Result<Vec<AnyDocument>, Error> {
        let documents = self.read_with_texts(paths)?.into_iter();
        Ok(documents.map(|(document, _)| document).collect())
    }

    pub(crate) fn read_with_texts(
        self,
        paths: impl IntoIterator<Item: AsRef<Path>>,
    ) -> Result<Vec<DocumentWithText>, Error> {
        let (mut documents, mut errors) = (Vec::new(), Vec::new());
        for path in paths {
            let parsed = self.read_path(path.as_ref());
            for document in parsed.unwrap_or_else(|error| vec![Err(error)]) {
                match document {
                    Ok(document) => documents.push(document),
                    Err(error) => errors.push(error),
                }
            }
        }
        merge_document_errors(errors).map_or(Ok(documents), Err)
    }

    /// Returns whether `path` is a directory without any YAML or JSON file.
    #[must_use]
    pub fn is_empty_directory(self, path: &Path) -> bool {
        list_document_files(path, self.is_recursive).is_ok_and(|it| it.is_empty())
    }

    fn read_path(self, path: &Path) -> Result<ParsedDocuments, Error> {
        if !path.is_dir() {
            let (text, file) = (self.read_file)(path)?;
            return parse_documents(&text, &file).map_err(|other| other.into_error(&file));
        }

        let mut files = Vec::new();
        for path in list_document_files(path, self.is_recursive)? {
            let (text, file) = (self.read_file)(&path)?;
            files.push((parse_documents(&text, &file), path, file));
        }
        let valid = files
            .iter()
            .flat_map(|(parsed, ..)| parsed.iter().flatten().flatten());
        let values_files = Vec::from_iter(valid.flat_map(|(document, _)| document.values_files()));

        // Pack values, add-ons, saved plans and user data are often stored next to the documents.
        let mut documents = Vec::new();
        for (parsed, path, file) in files {
            let has_values = path
                .canonicalize()
                .is_ok_and(|it| values_files.contains(&it));
            match parsed {
                _ if has_values => (self.report_skipped)(&file, "a file of pack values"),
                Ok(parsed) => documents.extend(parsed),
                Err(other) => (self.report_skipped)(&file, other.description),
            }
        }

        match documents.is_empty() {
            true => Err(no_documents_error(path)),
            false => Ok(documents),
        }
    }
}

fn no_documents_error(directory: &Path) -> Error {
    let message = format!("no documents found in directory {}", directory.display());
    let extensions = EXTENSIONS
        .map(|extension| format!("*.{extension}"))
        .join(", ");
    Error::invalid_input(message).with_hint(message![
        format!("add a document ({extensions}), or use "),
        Suggestion::Option("recursive"),
        " to search subdirectories"
    ])
}

/// Returns the YAML and JSON files of a folder, sorted by name.
fn list_document_files(folder: &Path, recursive: bool) -> Result<Vec<PathBuf>, Error> {
    let failed = |error: std::io::Error| {
        Error::invalid_input(format!(
            "cannot read directory {}: {error}",
            folder.display()
        ))
    };

    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let path = entry.path();
        let is_hidden = entry.file_name().as_encoded_bytes().starts_with(b".");
        let extension = path.extension().and_then(|extension| extension.to_str());

        if is_hidden {
            continue;
        } else if entry.file_type().map_err(failed)?.is_dir() {
            if recursive {
                files.extend(list_document_files(&path, recursive)?);
            }
        } else if extension.is_some_and(|extension| EXTENSIONS.contains(&extension))
            && path.is_file()
        {
            files.push(path);
        }
    }

    files.sort();
    Ok(files)
}

/// Parses the documents in a file. Fails if it has none and is recognizably another kind of file.
fn parse_documents(text: &str, file: &str) -> Result<ParsedDocuments, OtherFile> {
    let parse = |text: Cow<'_, str>| Ok((AnyDocument::parse(&text, file)?, text.into_owned()));
    let parsed = match split_documents(text) {
        Ok(texts) => texts.into_iter().map(parse).collect(),
        Err(error) => vec![Err(error.in_file(file).into())],
    };

    let other = parsed
        .iter()
        .all(Result::is_err)
        .then(|| OtherFile::identify(text, file));
    other.flatten().map_or(Ok(parsed), Err)
}

fn merge_document_errors(mut errors: Vec<Error>) -> Option<Error> {
    if errors.len() < 2 {
        return errors.pop();
    }

    let problems = errors.iter().filter_map(|error| {
        let listed = error.details()?.get("problems")?.as_array()?;
        Some(listed.clone())
    });
    let problems: Vec<_> = problems.flatten().collect();
    let error = Error::invalid_input(format!("{} documents are invalid", errors.len()))
        .with_reports(errors.iter().map(Error::report));
    Some(error.with_details(json!({ "problems": problems })))
}
