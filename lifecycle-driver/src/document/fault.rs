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
    pub(super) copies: usize,
    pub(super) texts: usize,
    /// What to do with a text that is too long.
    pub(super) hint: &'static str,
}

impl Limits {
    pub(super) fn too_many_documents(&self, at: Option<Position>) -> Fault {
        match self.texts {
            1 => fault(
                at,
                "the text holds more than one document",
                "keep one document per file",
            ),
            limit => fault(
                at,
                format!("the text exceeds the limit of {limit} documents"),
                self.hint,
            ),
        }
    }

    pub(super) fn too_deep(&self, at: Option<Position>) -> Fault {
        let message = format!("values are nested more than {} deep", self.depth);
        fault(at, message, "look for brackets that are not closed")
    }
}

pub(super) type Fault = Located<Finding>;

pub(super) fn fault(
    position: Option<Position>,
    message: impl Into<String>,
    hint: impl Into<String>,
) -> Fault {
    Located {
        position,
        item: Finding::new(Code::Syntax, "", message).hint(hint),
    }
}

pub(super) fn number(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

pub(super) fn position(marker: &Marker) -> Position {
    // The parser counts columns from 0.
    Position {
        line: number(marker.line()).max(1),
        column: number(marker.col()).saturating_add(1),
    }
}
