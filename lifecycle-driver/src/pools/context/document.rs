//! A machine pools document, and the files that it refers to.

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::path::{Path, PathBuf};

use lifecycle_core::spec;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{MachinePool, user_data};
use lifecycle_core::{ClusterSpec, Severity, WorldSource};
use sdk_transport::Error;

use crate::Problem;
use crate::document::{ReferencedFiles, read_checked_pools, read_file};
use crate::problem::problems_to_input_error;

/// The `size` that the document gives each pool, by pool name, before any `scale` override.
pub(crate) type DocumentSizes = BTreeMap<String, u32>;

/// A machine pools document, with its source positions and the folder of the files that it refers to.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolsDocument {
    /// The parsed document.
    pub document: spec::PoolsDocument,
    /// The line and column of each field.
    pub positions: Positions,
    /// Warnings from parsing the document.
    pub warnings: Vec<Problem>,
    /// The base of relative paths in the document.
    pub(crate) folder: PathBuf,
    /// The name of the document in errors.
    file_name: String,
    pub(crate) document_sizes: DocumentSizes,
}

impl PoolsDocument {
    /// Reads a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unreadable file, or with every problem.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Parses YAML or JSON text. `file` is the name used in errors, and relative paths start at its folder.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) lists every problem with its line.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_pools(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            warnings: warnings.into_iter().map(Problem::from).collect(),
            ..Self::new(document, positions, file)
        })
    }

    /// Wraps a document that was read from `file` and may have been modified since.
    #[must_use]
    pub fn new(document: spec::PoolsDocument, positions: Positions, file: &str) -> Self {
        let folder = Path::new(file).parent().map(PathBuf::from);
        Self {
            document,
            positions,
            warnings: Vec::new(),
            document_sizes: DocumentSizes::new(),
            folder: folder.unwrap_or_default(),
            file_name: file.to_owned(),
        }
    }

    pub(crate) fn file_name(&self) -> &str {
        &self.file_name
    }

    /// Returns each pool's user data by pool name, read from its file if necessary and normalized for cloud-init.
    pub(crate) fn user_data(&self) -> Result<BTreeMap<String, String>, Error> {
        let sources = self.document.pools.iter().enumerate();
        let sources = sources
            .filter_map(|(index, pool)| Some((index, pool.name.clone(), pool.user_data.as_ref()?)));
        let mut files = ReferencedFiles::relative_to(&self.folder);
        sources
            .map(|(index, pool, text)| {
                if is_inline_user_data(text) {
                    return Ok((pool, user_data(text)));
                }
                let read = files.read(text, &format!("`user_data` of pool \"{pool}\""));
                let read = read.map_err(|error| {
                    error.with_evidence("at", self.location(&format!("/pools/{index}/user_data")))
                })?;
                Ok((pool, user_data(&read)))
            })
            .collect()
    }

    /// Returns the canonical path of a pool's user data file, if it has one.
    pub(crate) fn user_data_path(&self, pool: &MachinePool) -> Option<PathBuf> {
        let path = pool
            .user_data
            .as_ref()
            .filter(|user_data| !is_inline_user_data(user_data))?;
        self.folder.join(path.trim()).canonicalize().ok()
    }

    /// Returns the document with the content of each `user_data` file in place of its path.
    pub(crate) fn with_inline_user_data(&self) -> Result<spec::PoolsDocument, Error> {
        let mut document = self.document.clone();
        let mut texts = self.user_data()?;
        for pool in &mut document.pools {
            pool.user_data = texts.remove(&pool.name);
        }
        Ok(document)
    }

    /// Returns the name of the document, with the line and column of the field at `path` if they are known.
    fn location(&self, path: &str) -> String {
        match self.positions.locate(path) {
            Some(position) => format!("{}:{position}", self.file_name),
            None => self.file_name.clone(),
        }
    }

    /// Validates the document again, because the caller may have modified it after parsing.
    pub(crate) fn validate(&self) -> Result<(), Error> {
        let findings = crate::calendar::check_document(&self.document).into_iter();
        let errors = findings.filter(|finding| finding.severity == Severity::Error);
        let problems = errors.map(|finding| Problem {
            position: self.positions.locate(&finding.path),
            ..finding.into()
        });
        let problems: Vec<Problem> = problems.collect();
        if problems.is_empty() {
            return Ok(());
        }
        Err(problems_to_input_error(&problems))
    }

    pub(crate) fn to_spec(&self) -> Result<ClusterSpec, Error> {
        self.validate()?;
        Ok(self.document.plan(&self.user_data()?))
    }
}

impl Deref for PoolsDocument {
    type Target = spec::PoolsDocument;

    fn deref(&self) -> &spec::PoolsDocument {
        &self.document
    }
}

impl DerefMut for PoolsDocument {
    fn deref_mut(&mut self) -> &mut spec::PoolsDocument {
        &mut self.document
    }
}

/// Reads the `user_data` files, so that plans compare their contents. If that fails, plans compare their paths.
impl From<&PoolsDocument> for WorldSource {
    fn from(file: &PoolsDocument) -> Self {
        file.with_inline_user_data()
            .as_ref()
            .unwrap_or(&file.document)
            .into()
    }
}

/// Whether the value of `user_data` is the content, and not the name of a file.
pub(crate) fn is_inline_user_data(text: &str) -> bool {
    text.trim_end().contains('\n') || text.starts_with('#') && text.ends_with('\n')
}

/// Wraps a document that was built in code. Its relative paths start at the current directory.
impl From<spec::PoolsDocument> for PoolsDocument {
    fn from(document: spec::PoolsDocument) -> Self {
        Self::new(document, Positions::default(), "")
    }
}
