//! Reads the documents in files and directories.

use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};
use std::io::Read;
use std::path::{Path, PathBuf};

use sdk_transport::{Error, Message, Suggestion, message};
use serde_json::json;

use super::classification::{EMPTY, FileKind, UNKNOWN, classify, classify_start};
use super::listing::{EXTENSIONS, Exclusions, Listing, ReadOptions};
use super::named_files::list_named_files;
use super::other_files::OtherFile;
use crate::any::AnyDocument;
use crate::document::{read_file, split_documents};
use crate::problem::{MAX_SHOWN_ERRORS, describe_unshown, problems_from_error};

/// The number of files that are searched for a document in a directory that is not read.
const MAX_SEARCHED_FILES: usize = 200;

/// A document and its own text, which keeps the line numbers of its file.
type DocumentWithText = (AnyDocument, String);

type ParsedDocuments = Vec<Result<DocumentWithText, Error>>;

/// Something in a directory that was not read.
#[derive(Clone, Debug)]
pub enum ReadNote {
    /// A file that is not a document.
    Skipped {
        /// The path of the file.
        file: String,
        /// What it is, such as `a saved plan`.
        description: &'static str,
    },
    /// A subdirectory with documents, which only a recursive search would read.
    Subdirectory(String),
    /// A warning about a link that a recursive search does not follow.
    Link(String),
    /// A pattern to exclude that matches nothing.
    UnusedPattern(String),
}

impl ReadNote {
    /// Returns the warning that the SDKs log.
    pub(crate) fn to_warning(&self) -> Option<String> {
        match self {
            Self::Link(warning) => Some(warning.clone()),
            Self::UnusedPattern(pattern) => Some(format!(
                "the pattern to exclude \"{pattern}\" matches no file"
            )),
            Self::Skipped { .. } | Self::Subdirectory(_) => None,
        }
    }
}

/// The settings for reading documents.
#[derive(Clone, Debug, Default)]
pub struct SetReader {
    /// Which files of a directory are read.
    pub options: ReadOptions,
    /// Returns the text of a file, and its name for messages. Default: reads a local file.
    pub read_file: Option<ReadFile>,
    /// What has not been read so far.
    pub notes: Vec<ReadNote>,
}

type ReadFile = fn(&Path) -> Result<(String, String), Error>;

/// A file that has been read, but not parsed.
struct Candidate {
    path: PathBuf,
    /// Its name in messages.
    file: String,
    content: Result<(String, FileKind), Error>,
    /// The position of the argument that led to it.
    argument: usize,
}

impl SetReader {
    /// Creates a reader of local files.
    #[must_use]
    pub fn new(options: ReadOptions) -> Self {
        Self {
            options,
            ..Self::default()
        }
    }

    /// Returns the documents in the order of their files.
    ///
    /// # Errors
    /// One error that lists the problems of all documents.
    pub fn read(
        &mut self,
        paths: impl IntoIterator<Item: AsRef<Path>>,
    ) -> Result<Vec<AnyDocument>, Error> {
        let paths = paths.into_iter().map(|path| path.as_ref().to_owned());
        let documents = self.read_with_texts(&paths.collect::<Vec<_>>())?;
        Ok(documents
            .into_iter()
            .map(|(document, _)| document)
            .collect())
    }

    pub(crate) fn read_with_texts(
        &mut self,
        paths: &[PathBuf],
    ) -> Result<Vec<DocumentWithText>, Error> {
        let exclusions = Exclusions::parse(&self.options.exclude)?;
        let mut errors = Vec::new();
        let candidates = self.read_candidates(paths, &exclusions, &mut errors);
        self.notes
            .extend(exclusions.unused().map(ReadNote::UnusedPattern));
        let named = named_files(&candidates);

        let mut documents = Vec::new();
        let mut arguments_with_documents = BTreeSet::new();
        for candidate in candidates {
            let argument = candidate.argument;
            let parsed = if paths[argument].is_dir() {
                self.parse_or_skip(candidate, &named)
            } else {
                parse_given_file(candidate)
            };

            for document in parsed {
                arguments_with_documents.insert(argument);
                match document {
                    Ok(document) => documents.push(document),
                    Err(error) => errors.push(error),
                }
            }
        }

        if errors.is_empty() {
            let unused = paths.iter().enumerate().filter(|(argument, path)| {
                !arguments_with_documents.contains(argument)
                    && (path.is_dir() || documents.is_empty())
            });
            errors.extend(unused.map(|(_, path)| self.no_documents_error(path)));
        }
        merge_document_errors(errors).map_or(Ok(documents), Err)
    }

    /// Returns whether `path` is a directory without any document.
    #[must_use]
    pub fn is_empty_directory(&self, path: &Path) -> bool {
        let Ok(exclusions) = Exclusions::parse(&self.options.exclude) else {
            return false;
        };
        Listing::read(path, path, self.options.recursive, &exclusions).is_ok_and(|listing| {
            let mut files = listing
                .files
                .into_iter()
                .map(|path| self.read_candidate(path, 0));
            files.all(|file| matches!(file.content, Ok((_, FileKind::Other(_)))))
        })
    }

    /// Reads the files that `paths` name, and those of the directories.
    fn read_candidates(
        &mut self,
        paths: &[PathBuf],
        exclusions: &Exclusions,
        errors: &mut Vec<Error>,
    ) -> Vec<Candidate> {
        let roots: Vec<PathBuf> = paths
            .iter()
            .filter_map(|path| path.canonicalize().ok())
            .collect();
        let mut candidates = Vec::new();
        for (argument, path) in paths.iter().enumerate() {
            if !path.is_dir() {
                if !exclusions.matches(path, path) {
                    candidates.push(self.read_candidate(path.clone(), argument));
                }
                continue;
            }

            match Listing::read(path, path, self.options.recursive, exclusions) {
                Ok(listing) => {
                    self.note_unread_directories(path, &listing, &roots, exclusions);
                    let files = listing.files.into_iter();
                    candidates.extend(files.map(|path| self.read_candidate(path, argument)));
                }
                Err(error) => errors.push(error),
            }
        }
        candidates
    }

    fn read_candidate(&self, path: PathBuf, argument: usize) -> Candidate {
        let mut file = path.display().to_string();
        let content = match self.read_file.unwrap_or(read_file)(&path) {
            Ok((text, name)) => {
                file = name;
                let kind = classify(&text, &file);
                Ok((text, kind))
            }
            Err(_) if path.is_symlink() && !path.exists() => Err(broken_link_error(&path)),
            Err(error) => classify_large_file(&path)
                .map(|kind| (String::new(), kind))
                .ok_or(error),
        };

        Candidate {
            path,
            file,
            content,
            argument,
        }
    }

    /// `roots` are the canonical paths of all arguments, whose documents are read anyway.
    fn note_unread_directories(
        &mut self,
        root: &Path,
        listing: &Listing,
        roots: &[PathBuf],
        exclusions: &Exclusions,
    ) {
        let is_recursive = self.options.recursive;
        for directory in &listing.subdirectories {
            let is_read = directory.canonicalize().is_ok_and(|target| {
                let mut roots = roots.iter();
                roots.any(|root| target == *root || is_recursive && is_visibly_below(&target, root))
            });
            if is_read || !self.has_documents(root, directory, exclusions) {
                continue;
            }

            let name = directory.display();
            self.notes.push(if directory.is_symlink() {
                ReadNote::Link(format!(
                    "{name} has documents, but links to directories are not followed; to read them, pass {name} too"
                ))
            } else {
                ReadNote::Subdirectory(name.to_string())
            });
        }

        for link in listing.broken_links.iter().filter(|_| is_recursive) {
            let message = broken_link_error(link).message().to_owned();
            self.notes.push(ReadNote::Link(message));
        }
    }

    /// Searches the upper levels first, and gives up on a large tree.
    fn has_documents(&self, root: &Path, directory: &Path, exclusions: &Exclusions) -> bool {
        let mut directories = VecDeque::from([directory.to_owned()]);
        let mut searched = 0;
        while searched < MAX_SEARCHED_FILES
            && let Some(directory) = directories.pop_front()
        {
            let listing = Listing::read(root, &directory, false, exclusions).unwrap_or_default();
            searched += 1 + listing.files.len();

            let files = listing.files.into_iter().take(MAX_SEARCHED_FILES);
            let mut files = files.map(|path| self.read_candidate(path, 0));
            if files.any(|file| matches!(file.content, Ok((_, FileKind::Document)))) {
                return true;
            }
            let subdirectories = listing.subdirectories.into_iter();
            directories.extend(subdirectories.filter(|path| !path.is_symlink()));
        }
        false
    }

    fn parse_or_skip(
        &mut self,
        candidate: Candidate,
        named: &BTreeSet<PathBuf>,
    ) -> ParsedDocuments {
        let Candidate {
            path,
            file,
            content,
            ..
        } = candidate;
        let is_named = path.canonicalize().is_ok_and(|path| named.contains(&path));

        let description = match content {
            _ if is_named => "a file that a document names",
            Ok((_, FileKind::Other(description))) => description,
            Ok((text, FileKind::Document)) => return parse_documents(&text, &file),
            Ok((text, FileKind::Ambiguous)) => return parse_ambiguous_file(&text, &file),
            Ok((_, FileKind::EncryptedDocument)) => return vec![Err(encrypted_error(&file))],
            Err(error) => return vec![Err(error)],
        };
        self.notes.push(ReadNote::Skipped { file, description });
        Vec::new()
    }

    fn no_documents_error(&self, path: &Path) -> Error {
        if !path.is_dir() {
            return Error::invalid_input(format!(
                "{} is excluded, and no document remains",
                path.display()
            ))
            .with_hint(message!["change ", Suggestion::Option("exclude")]);
        }

        let extensions = EXTENSIONS
            .map(|extension| format!("*.{extension}"))
            .join(", ");
        let add = format!("add a document ({extensions})");
        let hint: Message = if self.options.recursive {
            add.into()
        } else {
            message![
                add,
                ", or use ",
                Suggestion::Option("recursive"),
                " to search subdirectories"
            ]
        };
        Error::invalid_input(format!(
            "no documents found in directory {}",
            path.display()
        ))
        .with_hint(hint)
    }
}

fn is_visibly_below(path: &Path, root: &Path) -> bool {
    path.strip_prefix(root).is_ok_and(|rest| {
        let mut names = rest.iter();
        !names.any(|name| name.as_encoded_bytes().starts_with(b"."))
    })
}

fn classify_large_file(path: &Path) -> Option<FileKind> {
    let mut start = [0; 64];
    let mut file = std::fs::File::open(path).ok().filter(|_| path.is_file())?;
    file.read_exact(&mut start).ok()?;
    classify_start(&String::from_utf8_lossy(&start))
}

/// Returns the canonical paths of the files that the documents name. A document that names itself remains one.
fn named_files(candidates: &[Candidate]) -> BTreeSet<PathBuf> {
    let mut named = BTreeSet::new();
    for Candidate { path, content, .. } in candidates {
        if let Ok((text, FileKind::Document)) = content {
            let own_path = path.canonicalize().ok();
            let files = list_named_files(text, path).into_iter();
            named.extend(files.filter(|file| Some(file) != own_path.as_ref()));
        }
    }
    named
}

fn parse_documents(text: &str, file: &str) -> ParsedDocuments {
    let parse = |text: Cow<'_, str>| Ok((AnyDocument::parse(&text, file)?, text.into_owned()));
    match split_documents(text) {
        Ok(texts) => texts.into_iter().map(parse).collect(),
        Err(error) => vec![Err(error.in_file(file).into())],
    }
}

/// A file that the user has named is never skipped.
fn parse_given_file(Candidate { file, content, .. }: Candidate) -> ParsedDocuments {
    let (text, kind) = match content {
        Ok(content) => content,
        Err(error) => return vec![Err(error)],
    };

    let parsed = parse_documents(&text, &file);
    if parsed.iter().any(Result::is_ok) {
        return parsed;
    }
    match (OtherFile::identify(&text, &file), kind) {
        (Some(other), FileKind::Other(_)) => vec![Err(other.into_error(&file))],
        (_, FileKind::EncryptedDocument) => vec![Err(encrypted_error(&file))],
        (_, FileKind::Other(description)) if ![EMPTY, UNKNOWN].contains(&description) => {
            let message = format!("{file} is {description}, not a palette-maas document");
            let hint = "pass a cluster, cluster profile, gateway or machine pools document";
            vec![Err(Error::invalid_input(message).with_hint(hint))]
        }
        _ => parsed,
    }
}

fn parse_ambiguous_file(text: &str, file: &str) -> ParsedDocuments {
    let parsed = parse_documents(text, file);
    if parsed.iter().any(Result::is_ok) {
        return parsed;
    }

    // The mistake itself could quote a secret of the other tool.
    let mistakes = parsed.iter().filter_map(|result| result.as_ref().err());
    let position = mistakes
        .flat_map(problems_from_error)
        .find_map(|problem| problem.position);
    let location = position.map(|position| format!("{file}:{position}"));

    let error = Error::invalid_input(format!(
        "{file} is either a document with a mistake, or the file of another tool"
    ));
    let error = error.with_evidence("at", location.unwrap_or_default());
    let hint = message![
        "to see its mistakes, pass this file alone; to skip it, use ",
        Suggestion::Option("exclude")
    ];
    vec![Err(error.with_hint(hint))]
}

fn encrypted_error(file: &str) -> Error {
    let hint = message![
        "decrypt it first, or skip it with ",
        Suggestion::Option("exclude")
    ];
    Error::invalid_input(format!("{file} is a document that SOPS has encrypted")).with_hint(hint)
}

fn broken_link_error(link: &Path) -> Error {
    let target = std::fs::read_link(link).unwrap_or_default();
    let message = format!(
        "{} is a broken link to {}",
        link.display(),
        target.display()
    );
    Error::invalid_input(message).with_hint(message![
        "correct or remove the link, or skip it with ",
        Suggestion::Option("exclude")
    ])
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
    let error = Error::invalid_input(format!("{} documents are invalid", errors.len()));
    if errors.len() > MAX_SHOWN_ERRORS {
        let others = errors.drain(MAX_SHOWN_ERRORS..).len();
        errors.push(Error::invalid_input(describe_unshown(
            others,
            "invalid document",
        )));
    }
    let error = error.with_reports(errors.iter().map(Error::report));
    Some(error.with_details(json!({ "problems": problems })))
}
