//! Reads documents from files, folders and standard input, and sorts them in the order in which they are applied.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_driver::any::{AnyDocument, Described};
use lifecycle_driver::document::decode;
use lifecycle_driver::{Problem, ProfileSelector};
use sdk_transport::Error;
use sdk_transport::file::{MAX_FILE_BYTES, read_at_most, read_stream};
use serde_json::json;

use super::document_versions::{Versions, pair_versions};
use crate::input::other_files::OtherFile;

const EXTENSIONS: [&str; 3] = ["yaml", "yml", "json"];

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct DocumentArgs {
    /// Cluster, cluster profile, gateway or machine pool document, or a directory of them (`-` for standard input)
    #[arg(value_name = "FILE", required_unless_present = "filename")]
    file: Vec<PathBuf>,
    #[command(flatten)]
    filename_args: FilenameArgs,
}

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct FilenameArgs {
    /// Document or directory to read, as in kubectl (repeatable)
    #[arg(
        short = 'f',
        long,
        alias = "file",
        value_name = "FILE",
        help_heading = "Input options"
    )]
    pub(crate) filename: Vec<PathBuf>,
    /// Also read documents in subdirectories
    #[arg(short = 'R', long, help_heading = "Input options")]
    pub(crate) recursive: bool,
}

impl DocumentArgs {
    /// Reads all documents, and their earlier versions at `from`. One of the two folders may be empty.
    pub(crate) fn read_versions(&self, from: &Path) -> Result<Vec<Versions>, Error> {
        let recursive = self.filename_args.recursive;
        let paths = [&*self.file, &*self.filename_args.filename].concat();
        let is_empty =
            |path: &Path| list_document_files(path, recursive).is_ok_and(|it| it.is_empty());
        let earlier = match is_empty(from) {
            true => Vec::new(),
            false => read_sorted_documents(&[from.to_owned()], recursive)?,
        };
        let documents = match !earlier.is_empty() && paths.iter().all(|it| is_empty(it)) {
            true => Vec::new(),
            false => self.read_documents()?,
        };
        // Single files say nothing about the other documents of the earlier folder.
        let is_complete = !from.is_dir() || paths.iter().any(|it| it.is_dir());
        Ok(pair_versions(&earlier, documents, is_complete))
    }

    /// Reads all documents. The caller reports their warnings, with [`log_document_warnings`].
    ///
    /// # Errors
    /// One error that lists the problems of all documents.
    pub(crate) fn read_documents(&self) -> Result<Vec<AnyDocument>, Error> {
        let paths = [&*self.file, &*self.filename_args.filename].concat();
        read_sorted_documents(&paths, self.filename_args.recursive)
    }
}

/// Reads the documents in files and folders, and logs their warnings.
pub(crate) fn read_documents(
    paths: &[PathBuf],
    recursive: bool,
) -> Result<Vec<AnyDocument>, Error> {
    let documents = read_sorted_documents(paths, recursive)?;
    for document in &documents {
        log_document_warnings(document, &[]);
    }
    Ok(documents)
}

/// Logs the warnings of a document, except those that a plan or a list of checks is about to show.
pub(crate) fn log_document_warnings(document: &AnyDocument, shown: &[Problem]) {
    let is_shown = |warning: &Problem| shown.iter().any(|it| it.message == warning.message);
    let others = document.warnings.iter().filter(|it| !is_shown(it));
    log_validation_problems(&document.file, others.cloned());
}

/// Reads the documents in files and folders. Profiles and gateways come before the clusters that need them.
fn read_sorted_documents(paths: &[PathBuf], recursive: bool) -> Result<Vec<AnyDocument>, Error> {
    let (mut documents, mut errors) = (Vec::new(), Vec::new());
    for path in paths {
        match read_documents_at_path(path, recursive) {
            Ok(read) => read.into_iter().for_each(|read| match read {
                Ok(document) => documents.push(document),
                Err(error) => errors.push(error),
            }),
            Err(error) => errors.push(error),
        }
    }
    if let Some(error) = merge_document_errors(errors) {
        return Err(error);
    }
    reject_duplicate_document_names(&documents)?;
    documents.sort_by_key(|document| match document.described {
        Described::Profile(_) => 0,
        Described::Gateway(_) => 1,
        Described::Cluster(_) => 2,
        _ => 3,
    });
    Ok(documents)
}

type ParsedDocuments = Vec<Result<AnyDocument, Error>>;

fn read_documents_at_path(path: &Path, recursive: bool) -> Result<ParsedDocuments, Error> {
    if !path.is_dir() {
        let (text, file) = read_file_or_stdin(path)?;
        return parse_documents(&text, &file).map_err(|other| other.into_error(&file));
    }
    let mut documents = Vec::new();
    for file in list_document_files(path, recursive)? {
        let (text, file) = read_file_or_stdin(&file)?;
        // Add-ons, saved plans and user data are often stored next to the documents.
        match parse_documents(&text, &file) {
            Ok(parsed) => documents.extend(parsed),
            Err(other) => log!("Skipping {file}: it is {}", other.description),
        }
    }
    if documents.is_empty() {
        let message = format!("no documents found in directory {}", path.display());
        let extensions = EXTENSIONS
            .map(|extension| format!("*.{extension}"))
            .join(", ");
        let hint =
            format!("add a document ({extensions}), or use `--recursive` to search subdirectories");
        return Err(Error::invalid_input(message).with_hint(hint));
    }
    Ok(documents)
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
    let parsed = AnyDocument::parse_all(text, file);
    let other = parsed
        .iter()
        .all(Result::is_err)
        .then(|| OtherFile::identify(text, file));
    other.flatten().map_or(Ok(parsed), Err)
}

/// Rejects two documents of the same kind and name, which would undo each other.
fn reject_duplicate_document_names(documents: &[AnyDocument]) -> Result<(), Error> {
    let location = |document: &AnyDocument| {
        let position = document.positions.locate("/name");
        let line = position.map_or_else(String::new, |position| format!(":{position}"));
        format!("{}{line}", document.file)
    };
    let duplicate = documents.iter().enumerate().find_map(|(index, document)| {
        let mut others = documents[..index].iter();
        let is_same = |other: &&AnyDocument| {
            (other.name(), document_kind_name(other))
                == (document.name(), document_kind_name(document))
                && profile_selector(other) == profile_selector(document)
        };
        Some((others.find(is_same)?, document))
    });
    let Some((first, second)) = duplicate else {
        return Ok(());
    };
    let (name, kind) = (second.name(), document_kind_name(second));
    Err(
        Error::invalid_input(format!("duplicate document for {kind} \"{name}\""))
            .with_evidence("at", location(second))
            .with_evidence("first defined at", location(first))
            .with_hint("rename or remove one of the two documents"),
    )
}

/// Returns the scope, name and version of a profile document.
pub(crate) fn profile_selector(document: &AnyDocument) -> Option<String> {
    Some(ProfileSelector::from(&document.profile().ok()?).to_string())
}

pub(crate) fn document_kind_name(document: &AnyDocument) -> &'static str {
    match document.described {
        Described::Gateway(_) => "gateway",
        Described::Profile(_) => "cluster profile",
        Described::Pools(_) => "machine pools",
        _ => "cluster",
    }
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

/// Like [`read_name_or_document`], but rejects a profile document, whose name could be that of a cluster too.
pub(crate) fn parse_name_or_document_file_argument(
    argument: &str,
) -> Result<(String, Option<AnyDocument>), Error> {
    let (name, document) = read_name_or_document(argument)?;
    if document.as_ref().is_some_and(|it| it.profile().is_ok()) {
        let error = Error::invalid_input(format!(
            "{argument} describes a cluster profile, which has no nodes"
        ));
        return Err(error.with_hint("use it with `check`, `plan`, `apply`, `describe` or `delete`"));
    }
    Ok((name, document))
}

/// Resolves an argument that is either a resource name or a file with one document. Returns the name and the document.
pub(crate) fn read_name_or_document(name: &str) -> Result<(String, Option<AnyDocument>), Error> {
    if is_resource_name_not_file_path(name) {
        return Ok((name.to_owned(), None));
    }
    let mut documents = read_documents(&[PathBuf::from(name)], false)?;
    match documents.pop() {
        Some(document) if documents.is_empty() => Ok((document.name().to_owned(), Some(document))),
        _ => Err(Error::invalid_input(format!(
            "{name} contains several documents, but this command takes only one"
        ))
        .with_hint("pass a resource name, or a file with a single document")),
    }
}

/// Whether an argument is a resource name. Arguments with a dot or a path separator, and `-`, are files.
pub(crate) fn is_resource_name_not_file_path(name: &str) -> bool {
    name != "-"
        && !name.contains(|character| character == '.' || std::path::is_separator(character))
}

/// Whether an argument may be a hostname or an FQDN. An existing file takes precedence over an FQDN.
pub(crate) fn may_be_hostname(name: &str) -> bool {
    let is_document = [".yaml", ".yml", ".json"]
        .iter()
        .any(|it| name.ends_with(it));
    let is_path = name == "-" || name.contains(std::path::is_separator) || Path::new(name).exists();
    is_resource_name_not_file_path(name) || !is_document && !is_path
}

/// Reads a file, or standard input for `-`. Returns the text and a file name for messages.
pub(crate) fn read_file_or_stdin(path: &Path) -> Result<(String, String), Error> {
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
                format!(
                    "check the path, or create a document with `{}`",
                    command!("init", "pools")
                )
            }
            ErrorKind::NotFound if file.contains("profile") => format!(
                "check the path, or create a document with `{}`",
                command!("init", "profile")
            ),
            ErrorKind::NotFound if file.contains("gateway") => {
                format!(
                    "check the path, or create a document with `{}`",
                    command!("init", "gateway")
                )
            }
            ErrorKind::NotFound => {
                format!(
                    "check the path, or create a document with `{}`",
                    command!("init", "cluster")
                )
            }
            ErrorKind::PermissionDenied => "check the file's permissions".to_owned(),
            _ => "check the path".to_owned(),
        })
    })?;
    Ok((decode(&bytes, &file)?, file))
}

pub(crate) fn log_validation_problems(file: &str, problems: impl Iterator<Item = Problem>) {
    for mut problem in problems {
        problem.set_file(file);
        log_lines!("{}", problem.report());
    }
}
