//! What is wrong with a text, and how much it may hold.

use lifecycle_core::spec::Located;
use lifecycle_core::spec::tree::Position;
use lifecycle_core::{Code, Finding};
use saphyr_parser::Marker;

/// How much a text may hold.
#[derive(Clone, Copy)]
pub(super) struct Limits {
    pub(super) bytes: usize,
    pub(super) depth: usize,
    /// With what aliases copy.
    pub(super) values: usize,
    /// What aliases may copy.
    pub(super) alias_copies: usize,
    pub(super) documents: usize,
    /// What to do with a text that is too long.
    pub(super) hint: &'static str,
}

impl Limits {
    pub(super) fn too_many_documents(&self, at: Option<Position>) -> SyntaxError {
        match self.documents {
            1 => syntax_error(
                at,
                "the text holds more than one document",
                "keep one document per file",
            ),
            limit => syntax_error(
                at,
                format!("the text exceeds the limit of {limit} documents"),
                self.hint,
            ),
        }
    }

    pub(super) fn too_deep(&self, at: Option<Position>) -> SyntaxError {
        let message = format!("values are nested more than {} deep", self.depth);
        syntax_error(at, message, "look for brackets that are not closed")
    }
}

pub(super) type SyntaxError = Located<Finding>;

pub(super) fn syntax_error(
    position: Option<Position>,
    message: impl Into<String>,
    hint: impl Into<String>,
) -> SyntaxError {
    Located {
        position,
        item: Finding::new(Code::Syntax, "", message).hint(hint),
    }
}

pub(super) fn saturating_u32(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

pub(super) fn marker_position(marker: &Marker) -> Position {
    // The parser counts columns from 0.
    Position {
        line: saturating_u32(marker.line()).max(1),
        column: saturating_u32(marker.col()).saturating_add(1),
    }
}
