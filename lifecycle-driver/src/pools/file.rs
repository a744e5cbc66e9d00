//! A document of pools in a file, with the texts that it names.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{PoolsDocument, user_data};
use lifecycle_core::{ClusterSpec, Severity};
use sdk_transport::Error;

use crate::Problem;
use crate::document::{ReferencedFiles, read_checked_pools, read_file};

/// What a document says of its pools that can be scaled, by their names.
pub(super) type SaidSizes = BTreeMap<String, u32>;

/// Pools of machines as a file describes them.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolsFile {
    /// What it says.
    pub document: PoolsDocument,
    /// Where each of its fields stands.
    pub positions: Positions,
    /// What should be known about the document as it was read.
    pub warnings: Vec<Problem>,
    /// Where files lie that it names.
    pub(super) folder: PathBuf,
    /// What it said of pools that have another size now, because somebody has scaled them.
    pub(super) said_sizes: SaidSizes,
}

/// A document that was written in code: files that it names are looked for in the current folder.
impl From<PoolsDocument> for PoolsFile {
    fn from(document: PoolsDocument) -> Self {
        Self::new(document, Positions::default(), "")
    }
}

impl PoolsFile {
    /// Reads a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput): the file cannot be read, or every mistake of the document with its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Reads YAML or JSON text; mistakes are said to be in `file`, and files that it names are looked for beside that.
    ///
    /// # Errors
    /// As [`PoolsFile::read`].
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_pools(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            warnings: warnings.into_iter().map(Problem::from).collect(),
            ..Self::new(document, positions, file)
        })
    }

    /// A document that was read from `file` and may have been changed since.
    #[must_use]
    pub fn new(document: PoolsDocument, positions: Positions, file: &str) -> Self {
        Self {
            document,
            positions,
            warnings: Vec::new(),
            said_sizes: SaidSizes::new(),
            folder: Path::new(file)
                .parent()
                .map(PathBuf::from)
                .unwrap_or_default(),
        }
    }

    /// What cloud-init gets, by pool, as it understands it: whatever editor has written it.
    pub(super) fn user_data(&self) -> Result<BTreeMap<String, String>, Error> {
        let given = self.document.pools.iter().filter_map(|pool| {
            let text = pool.user_data.as_ref()?;
            Some((pool.name.clone(), text))
        });
        let mut files = ReferencedFiles::in_folder(&self.folder);
        given
            .map(|(pool, text)| {
                if text.trim_end().contains('\n') || text.starts_with('#') && text.ends_with('\n') {
                    return Ok((pool, user_data(text)));
                }
                let read = files.read(text, &format!("user_data of {pool}"))?;
                Ok((pool, user_data(&read)))
            })
            .collect()
    }

    /// What is wrong with the document by now: it may have been changed since it was read.
    pub(super) fn check(&self) -> Result<(), Error> {
        let findings = self.document.check().into_iter();
        let errors = findings.filter(|finding| finding.severity == Severity::Error);
        let problems = errors.map(|finding| Problem {
            position: self.positions.locate(&finding.path),
            ..finding.into()
        });
        let problems: Vec<Problem> = problems.collect();
        if problems.is_empty() {
            return Ok(());
        }
        Err(Error::invalid_input("")
            .with_lines(&problems)
            .with_details(serde_json::json!({ "problems": problems })))
    }

    /// What the engine plans with.
    pub(super) fn plan(&self) -> Result<ClusterSpec, Error> {
        self.check()?;
        Ok(self.document.plan(&self.user_data()?))
    }
}
