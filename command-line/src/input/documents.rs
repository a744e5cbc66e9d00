//! The arguments that name documents: files, folders and standard input.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::document::decode;
use lifecycle_driver::stepwise::{ReadNote, SetReader, Versions, pair_versions};
use lifecycle_driver::{DocumentSet, Problem, ReadOptions};
use sdk_transport::file::{MAX_FILE_BYTES, read_at_most, read_stream};
use sdk_transport::{Error, Report};

use crate::output::document_results::Shape;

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
    /// Skip the files and directories that match GLOB, such as 'values*.yaml' or 'charts/**' (repeatable)
    #[arg(long, value_name = "GLOB", help_heading = "Input options")]
    exclude: Vec<String>,
}

impl FilenameArgs {
    pub(crate) fn read_options(&self) -> ReadOptions {
        ReadOptions::new()
            .recursive(self.recursive)
            .exclude(&self.exclude)
    }
}

impl DocumentArgs {
    pub(crate) fn paths(&self) -> Vec<PathBuf> {
        [&*self.file, &*self.filename_args.filename].concat()
    }

    pub(crate) fn shape(&self) -> Shape {
        Shape::of_operands(self.paths())
    }

    /// Reads all documents, and their earlier versions at `from`. One of the two folders may be empty.
    pub(crate) fn read_versions(&self, from: &Path) -> Result<Vec<Versions>, Error> {
        let options = self.filename_args.read_options();
        let paths = self.paths();
        let is_empty = |path: &Path| SetReader::new(options.clone()).is_empty_directory(path);
        let earlier = if is_empty(from) {
            Vec::new()
        } else {
            read_with_unused_patterns(&[from.to_owned()], options.clone())?.0
        };
        let documents = if !earlier.is_empty() && paths.iter().all(|path| is_empty(path)) {
            Vec::new()
        } else {
            self.read_documents()?
        };
        // Single files say nothing about the other documents of the earlier folder.
        let is_complete = !from.is_dir() || paths.iter().any(|path| path.is_dir());
        Ok(pair_versions(&earlier, documents, is_complete))
    }

    /// Reads all documents. The caller reports their warnings, with [`log_document_warnings`].
    ///
    /// # Errors
    /// One error that lists the problems of all documents.
    pub(crate) fn read_documents(&self) -> Result<Vec<AnyDocument>, Error> {
        read_sorted_documents(&self.paths(), self.filename_args.read_options())
    }
}

/// Reads the documents in files and folders, and logs their warnings.
fn read_documents(paths: &[PathBuf], options: ReadOptions) -> Result<Vec<AnyDocument>, Error> {
    let documents = read_sorted_documents(paths, options)?;
    for document in &documents {
        log_document_warnings(document, &[]);
    }
    Ok(documents)
}

/// Logs the warnings of a document, except those that a plan or a list of checks is about to show.
pub(crate) fn log_document_warnings(document: &AnyDocument, shown: &[Problem]) {
    let is_shown = |warning: &Problem| {
        shown
            .iter()
            .any(|earlier| earlier.message == warning.message)
    };
    let others = document
        .warnings
        .iter()
        .filter(|warning| !is_shown(warning));
    log_validation_problems(&document.file, others.cloned());
}

/// Like [`read_documents`], but a pattern that excludes nothing is an error, so that a typing error deletes nothing.
pub(crate) fn read_documents_to_delete(
    paths: &[PathBuf],
    options: ReadOptions,
) -> Result<Vec<AnyDocument>, Error> {
    let (documents, unused_patterns) = read_with_unused_patterns(paths, options)?;
    if let Some(pattern) = unused_patterns.first() {
        let error = Error::invalid_input(describe_unused_pattern(pattern));
        return Err(error.with_hint("correct or remove the pattern; nothing was deleted"));
    }

    for document in &documents {
        log_document_warnings(document, &[]);
    }
    Ok(documents)
}

fn describe_unused_pattern(pattern: &str) -> String {
    format!("`--exclude {pattern}` matches no file")
}

/// Reads the documents in files and folders, in the order in which they are applied.
fn read_sorted_documents(
    paths: &[PathBuf],
    options: ReadOptions,
) -> Result<Vec<AnyDocument>, Error> {
    let (documents, unused_patterns) = read_with_unused_patterns(paths, options)?;
    for pattern in unused_patterns {
        log_lines!("{}", Report::warning("", describe_unused_pattern(&pattern)));
    }
    Ok(documents)
}

fn read_with_unused_patterns(
    paths: &[PathBuf],
    options: ReadOptions,
) -> Result<(Vec<AnyDocument>, Vec<String>), Error> {
    let mut reader = SetReader::new(options);
    reader.read_file = Some(read_file_or_stdin);
    let documents = reader.read(paths);

    let mut unused_patterns = Vec::new();
    for note in reader.notes {
        match note {
            ReadNote::Skipped { file, description } => log!("Skipping {file}: it is {description}"),
            ReadNote::Subdirectory(name) => {
                log!("Skipping directory {name}: it has documents, which `-R` would read");
            }
            ReadNote::Link(warning) => log_lines!("{}", Report::warning("", warning)),
            ReadNote::UnusedPattern(pattern) => unused_patterns.push(pattern),
        }
    }
    Ok((
        DocumentSet::new(documents?)?.into_iter().collect(),
        unused_patterns,
    ))
}

/// Like [`read_name_or_document`], but rejects a profile document, whose name could be that of a cluster too.
pub(crate) fn parse_name_or_document_file_argument(
    argument: &str,
) -> Result<(String, Option<AnyDocument>), Error> {
    let (name, document) = read_name_or_document(argument)?;
    if document
        .as_ref()
        .is_some_and(|document| document.profile().is_ok())
    {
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
    let mut documents = read_documents(&[PathBuf::from(name)], ReadOptions::new())?;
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
        .any(|extension| name.ends_with(extension));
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
