//! A cluster's document as calls take it: with the places of its fields, if it was text.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;

use crate::problem::Problem;

/// A document, and where its fields stand if it was text: pass `&document`, or `(&document, &positions)` so that findings have a line.
#[derive(Clone, Copy, Debug)]
pub struct DocumentRef<'a> {
    pub(crate) document: &'a ClusterDocument,
    pub(crate) positions: Option<&'a Positions>,
}

impl<'a> From<&'a ClusterDocument> for DocumentRef<'a> {
    fn from(document: &'a ClusterDocument) -> Self {
        Self {
            document,
            positions: None,
        }
    }
}

impl<'a> From<(&'a ClusterDocument, &'a Positions)> for DocumentRef<'a> {
    fn from((document, positions): (&'a ClusterDocument, &'a Positions)) -> Self {
        Self {
            document,
            positions: Some(positions),
        }
    }
}

impl<'a> DocumentRef<'a> {
    pub(crate) fn document(&self) -> &'a ClusterDocument {
        self.document
    }

    pub(crate) fn name(&self) -> &'a str {
        &self.document.name
    }

    /// The problem with its line, if the document was text.
    pub(crate) fn locate(&self, problem: Problem) -> Problem {
        match self.positions {
            Some(positions) => problem.located(positions),
            None => problem,
        }
    }

    /// The same for an operation, which outlives it.
    pub(crate) fn into_owned(self) -> (ClusterDocument, Positions) {
        let positions = self.positions.cloned().unwrap_or_default();
        (self.document.clone(), positions)
    }
}
