//! Gateway documents with positions.

use std::ops::{Deref, DerefMut};
use std::path::Path;

use lifecycle_core::spec;
use sdk_transport::Error;

use super::{Positions, read_checked_gateway, read_file};
use crate::Problem;

/// A gateway document that was read from a file or from text. It dereferences to its fields.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct GatewayDocument {
    /// The content of the document.
    pub document: spec::GatewayDocument,
    /// The line and column of each field.
    pub positions: Positions,
    /// Warnings from parsing and validation.
    pub warnings: Vec<Problem>,
}

impl GatewayDocument {
    /// Reads and validates a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be read, or with every problem in
    /// the document and its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Parses and validates YAML or JSON text. `file` names the source in errors.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem in the document and its line.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_gateway(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            document,
            positions,
            warnings: warnings.into_iter().map(Problem::from).collect(),
        })
    }
}

impl Deref for GatewayDocument {
    type Target = spec::GatewayDocument;

    fn deref(&self) -> &spec::GatewayDocument {
        &self.document
    }
}

impl DerefMut for GatewayDocument {
    fn deref_mut(&mut self) -> &mut spec::GatewayDocument {
        &mut self.document
    }
}
