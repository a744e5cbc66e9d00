//! Reads documents from files, folders and standard input, and sorts them in the order in which they are applied.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_core::spec::tree::Node;
use lifecycle_driver::Problem;
use lifecycle_driver::any::{AnyDocument, Described};
use lifecycle_driver::document::{decode, read_trees};
use sdk_transport::Error;
use sdk_transport::file::{MAX_FILE_BYTES, read_at_most, read_stream};
use serde_json::json;

use crate::input::saved_plan::text_is_saved_plan;

const EXTENSIONS: [&str; 3] = ["yaml", "yml", "json"];

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct DocumentArgs {
    /// The document of a cluster, a gateway or machine pools, or a folder of documents; `-` reads standard input
    #[arg(value_name = "FILE", required_unless_present = "filename")]
    file: Vec<PathBuf>,
    #[command(flatten)]
    filename_args: FilenameArgs,
}

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct FilenameArgs {
    /// The same, as `kubectl` takes it; as often as there are files
    #[arg(short = 'f', long, alias = "file", value_name = "FILE")]
    pub(crate) filename: Vec<PathBuf>,
    /// Also take the documents of folders within a folder
    #[arg(short = 'R', long)]
    pub(crate) recursive: bool,
}

impl DocumentArgs {
    /// Reads all documents and logs their warnings.
    ///
    /// # Errors
    /// One error that lists the problems of all documents.
    pub(crate) fn read_documents(&self) -> Result<Vec<AnyDocument>, Error> {
        let paths = [&*self.file, &*self.filename_args.filename].concat();
        read_documents(&paths, self.filename_args.recursive)
    }
}

/// Reads the documents in files and folders. Gateways come first, then the clusters that need them, then machine pools.
pub(crate) fn read_documents(
    paths: &[PathBuf],
    recursive: bool,
) -> Result<Vec<AnyDocument>, Error> {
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
    for document in &documents {
        log_validation_problems(&document.file, document.warnings.iter().cloned());
    }
    documents.sort_by_key(|document| match document.described {
        Described::Gateway(_) => 0,
        Described::Cluster(_) => 1,
        _ => 2,
    });
    Ok(documents)
}

type ParsedDocuments = Vec<Result<AnyDocument, Error>>;

fn read_documents_at_path(path: &Path, recursive: bool) -> Result<ParsedDocuments, Error> {
    if !path.is_dir() {
        let (text, file) = read_file_or_stdin(path)?;
        if is_kubernetes_manifest(&text) {
            let message = format!("{file} holds objects of Kubernetes, no document");
            return Err(Error::invalid_input(message)
                .with_hint("`kubectl apply -f` takes them; `palette-maas manifests --read` makes a document of a cluster of Cluster API"));
        }
        if text_is_saved_plan(&text) {
            let hint = format!("name its document, too: `palette-maas apply FILE --plan {file}`");
            return Err(
                Error::invalid_input(format!("{file} is a plan, no document")).with_hint(hint),
            );
        }
        return Ok(AnyDocument::parse_all(&text, &file));
    }
    let mut documents = Vec::new();
    for file in list_document_files(path, recursive)? {
        let (text, file) = read_file_or_stdin(&file)?;
        // Add-ons, saved plans and user data are often stored next to the documents.
        if is_kubernetes_manifest(&text)
            || text_is_saved_plan(&text)
            || text.starts_with("#cloud-config")
        {
            log!("{file} is left out: it is no document");
        } else {
            documents.extend(AnyDocument::parse_all(&text, &file));
        }
    }
    if documents.is_empty() {
        let message = format!("the folder {} has no documents", path.display());
        let extensions = EXTENSIONS
            .map(|extension| format!("*.{extension}"))
            .join(", ");
        let hint = format!("{extensions} are read; --recursive looks into folders within it, too");
        return Err(Error::invalid_input(message).with_hint(hint));
    }
    Ok(documents)
}

/// Returns the YAML and JSON files of a folder, sorted by name.
fn list_document_files(folder: &Path, recursive: bool) -> Result<Vec<PathBuf>, Error> {
    let failed = |error: std::io::Error| {
        Error::invalid_input(format!(
            "cannot read the folder {}: {error}",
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

fn is_kubernetes_manifest(text: &str) -> bool {
    let objects = read_trees(text).unwrap_or_default();
    let mut objects = objects.iter().map(Node::to_json);
    let is_object =
        |object: serde_json::Value| object["apiVersion"].is_string() && object["kind"].is_string();
    objects.len() > 0 && objects.all(is_object)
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
        };
        Some((others.find(is_same)?, document))
    });
    let Some((first, second)) = duplicate else {
        return Ok(());
    };
    let (name, kind) = (second.name(), document_kind_name(second));
    let message = format!(
        "{}: the {kind} {name} is described in {} already",
        location(second),
        location(first)
    );
    Err(Error::invalid_input(message).with_hint("give one another name, or leave it out"))
}

pub(crate) fn document_kind_name(document: &AnyDocument) -> &'static str {
    match document.described {
        Described::Gateway(_) => "gateway",
        Described::Pools(_) => "machine pools",
        _ => "cluster",
    }
}

fn merge_document_errors(mut errors: Vec<Error>) -> Option<Error> {
    if errors.len() < 2 {
        return errors.pop();
    }
    let text = |error: &Error| match error.hint() {
        Some(hint) => format!("{}; {hint}", error.message()),
        None => error.message().to_owned(),
    };
    let problems = errors.iter().filter_map(|error| {
        let listed = error.details()?.get("problems")?.as_array()?;
        Some(listed.clone())
    });
    let problems: Vec<_> = problems.flatten().collect();
    let texts: Vec<String> = errors.iter().map(text).collect();
    let error = Error::invalid_input("").with_lines(texts.iter().flat_map(|text| text.lines()));
    Some(error.with_details(json!({ "problems": problems })))
}

/// Resolves an argument that is either a resource name or a file with one document. Returns the name and the document.
pub(crate) fn parse_name_or_document_file_argument(
    name: &str,
) -> Result<(String, Option<AnyDocument>), Error> {
    if is_resource_name_not_file_path(name) {
        return Ok((name.to_owned(), None));
    }
    let mut documents = read_documents(&[PathBuf::from(name)], false)?;
    match documents.pop() {
        Some(document) if documents.is_empty() => Ok((document.name().to_owned(), Some(document))),
        _ => Err(
            Error::invalid_input(format!("{name} has several documents"))
                .with_hint("name what is meant as it is called in them"),
        ),
    }
}

/// Whether an argument is a resource name. Arguments with a dot or a path separator, and `-`, are files.
pub(crate) fn is_resource_name_not_file_path(name: &str) -> bool {
    name != "-"
        && !name.contains(|character| character == '.' || std::path::is_separator(character))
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

pub(crate) fn log_validation_problems(file: &str, problems: impl Iterator<Item = Problem>) {
    for problem in problems {
        let line = problem
            .position
            .map_or_else(String::new, |position| format!(":{position}"));
        // The position is already in the prefix.
        let problem = Problem {
            position: None,
            ..problem
        };
        log!("{file}{line}: {problem}");
    }
}
