//! A cluster document in a file.

use std::ops::{Deref, DerefMut};
use std::path::Path;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::Error;

use super::{read_checked_cluster, read_file};
use crate::{DocumentRef, Problem};

/// A cluster document that was read from a file. Errors refer to the lines of the file, even after you edit the fields.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
/// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
/// use palette_maas::driver::{ApplyOptions, ClusterFile};
///
/// let mut cluster = ClusterFile::read("cluster.yaml")?;
/// cluster.workers[0].size += 1;
/// println!("{}", driver.preview(&cluster).await?);
/// println!("{}", driver.apply(&cluster, &ApplyOptions::new()).await?);
/// # Ok(()) }
/// ```
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterFile {
    /// What it says.
    pub document: ClusterDocument,
    /// Where each of its fields stands.
    pub positions: Positions,
    /// What should be known about the document as it was read.
    pub warnings: Vec<Problem>,
}

impl ClusterFile {
    /// Reads a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput): the file cannot be read, or every mistake of the document with its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Reads YAML or JSON text; mistakes are said to be in `file`.
    ///
    /// # Errors
    /// As [`ClusterFile::read`].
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

impl<'a> From<&'a ClusterFile> for DocumentRef<'a> {
    fn from(file: &'a ClusterFile) -> Self {
        (&file.document, &file.positions).into()
    }
}
