//! Cluster documents with the positions of their fields.

use std::ops::{Deref, DerefMut};
use std::path::Path;
use std::sync::{Arc, LazyLock};

use lifecycle_core::spec;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::Error;

use super::pack_files::with_inline_values;
use super::read_checked_cluster;
use super::referenced_files::read_file;
use crate::Problem;

/// The positions of a document that was built in code.
static UNKNOWN_POSITIONS: LazyLock<Positions> = LazyLock::new(Positions::default);

/// A cluster document. If it was read from a file, errors refer to the file's lines, even after you edit the fields.
///
/// To build one in code, create a [`spec::ClusterDocument`] and convert it with `into`.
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
pub struct ClusterDocument {
    /// The content of the document.
    pub document: spec::ClusterDocument,
    /// The line and column of each field.
    pub positions: Positions,
    /// Warnings from parsing and validation.
    pub warnings: Vec<Problem>,
}

impl ClusterDocument {
    /// Reads and validates a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be read, or with every problem in
    /// the document and its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Parses and validates YAML or JSON text. `file` names the source in errors, and values files are relative to it.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem in the document and its line.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_cluster(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            document: with_inline_values(document, file)?,
            positions,
            warnings: warnings.into_iter().map(Problem::from).collect(),
        })
    }
}

impl Deref for ClusterDocument {
    type Target = spec::ClusterDocument;

    fn deref(&self) -> &spec::ClusterDocument {
        &self.document
    }
}

impl DerefMut for ClusterDocument {
    fn deref_mut(&mut self) -> &mut spec::ClusterDocument {
        &mut self.document
    }
}

impl From<&ClusterDocument> for lifecycle_core::WorldSource {
    fn from(file: &ClusterDocument) -> Self {
        (&file.document).into()
    }
}

impl<'a> From<&'a ClusterDocument> for DocumentRef<'a> {
    fn from(file: &'a ClusterDocument) -> Self {
        (&file.document, &file.positions).into()
    }
}

/// A borrowed cluster document. Pass `&document`, or `(&document, &positions)` to get line numbers in findings.
#[derive(Clone, Copy, Debug)]
pub struct DocumentRef<'a> {
    pub(crate) document: &'a spec::ClusterDocument,
    pub(crate) positions: &'a Positions,
}

impl<'a> From<&'a spec::ClusterDocument> for DocumentRef<'a> {
    fn from(document: &'a spec::ClusterDocument) -> Self {
        (document, &*UNKNOWN_POSITIONS).into()
    }
}

impl<'a> From<(&'a spec::ClusterDocument, &'a Positions)> for DocumentRef<'a> {
    fn from((document, positions): (&'a spec::ClusterDocument, &'a Positions)) -> Self {
        Self {
            document,
            positions,
        }
    }
}

macro_rules! other_references {
    ($($kind:ty),*) => {$(
        impl<'a> From<&'a mut $kind> for DocumentRef<'a> {
            fn from(document: &'a mut $kind) -> Self {
                (&*document).into()
            }
        }

        impl<'a> From<&'a Arc<$kind>> for DocumentRef<'a> {
            fn from(document: &'a Arc<$kind>) -> Self {
                (&**document).into()
            }
        }
    )*};
}

other_references!(ClusterDocument, spec::ClusterDocument);

impl<'a> DocumentRef<'a> {
    pub(crate) fn name(&self) -> &'a str {
        &self.document.name
    }

    pub(crate) fn empty_value_errors(self) -> Vec<Problem> {
        super::empty_value_errors(self.document, self.positions)
    }

    pub(crate) fn into_owned(self) -> (spec::ClusterDocument, Positions) {
        (self.document.clone(), self.positions.clone())
    }
}
