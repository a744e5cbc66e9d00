//! Size limits for YAML input, and the syntax error type.

use std::collections::HashMap;

use lifecycle_core::spec::Located;
use lifecycle_core::spec::tree::Position;
use lifecycle_core::{Code, Finding};
use saphyr_parser::{Event, Marker, Parser};

#[derive(Clone, Copy)]
pub(super) struct Limits {
    pub(super) bytes: usize,
    pub(super) depth: usize,
    /// Includes the values that aliases copy.
    pub(super) values: usize,
    pub(super) alias_copies: usize,
    pub(super) documents: usize,
    pub(super) hint: &'static str,
}

impl Limits {
    pub(super) fn too_many_documents_error(&self, at: Option<Position>) -> SyntaxError {
        if self.documents == 1 {
            let message = "expected one YAML document, found several";
            return syntax_error(at, message, "keep one document per file");
        }
        let message = format!("the file exceeds the limit of {} documents", self.documents);
        syntax_error(at, message, self.hint)
    }

    pub(super) fn nesting_too_deep_error(&self, at: Option<Position>) -> SyntaxError {
        let message = format!("values are nested more than {} levels deep", self.depth);
        syntax_error(at, message, "check for unclosed brackets")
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

pub(super) fn marker_to_position(marker: &Marker) -> Position {
    // The parser counts columns from 0.
    Position {
        line: saturating_u32(marker.line()).max(1),
        column: saturating_u32(marker.col()).saturating_add(1),
    }
}

#[derive(Clone, Copy)]
struct ExpandedSize {
    values: usize,
    depth: usize,
}

/// Returns, for each anchor that an alias refers to, the number of values that the alias copies. A long string counts
/// as several values.
///
/// This runs before any expansion, because a few lines of nested aliases could exhaust memory.
///
/// # Errors
/// The first alias that exceeds a limit. Syntax errors are left to the caller.
pub(super) fn measure_alias_expansion(
    text: &str,
    limits: Limits,
) -> Result<HashMap<usize, usize>, SyntaxError> {
    let mut sizes: HashMap<usize, ExpandedSize> = HashMap::new();
    let mut copies = HashMap::new();
    let mut open: Vec<(usize, ExpandedSize)> = Vec::new();
    let mut total_copies = 0_usize;

    for (event, span) in Parser::new_from_str(text).map_while(Result::ok) {
        let (anchor, size) = match event {
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                let values = 1;
                let depth = 1;
                open.push((anchor, ExpandedSize { values, depth }));
                continue;
            }
            Event::SequenceEnd | Event::MappingEnd => match open.pop() {
                Some(closed) => closed,
                None => continue,
            },
            Event::Scalar(text, _, anchor, _) => {
                let values = 1 + text.len() / 256;
                (anchor, ExpandedSize { values, depth: 0 })
            }
            Event::Alias(anchor) => {
                // A recursive alias has no size yet. The tree builder rejects it.
                let Some(size) = sizes.get(&anchor).copied() else {
                    continue;
                };

                total_copies = total_copies.saturating_add(size.values);
                let at = Some(marker_to_position(&span.start));
                if total_copies > limits.alias_copies {
                    let message = format!(
                        "YAML aliases expand to more than {} values",
                        limits.alias_copies
                    );
                    let hint = "use fewer or smaller aliases";
                    return Err(syntax_error(at, message, hint));
                }
                if open.len() + size.depth > limits.depth {
                    return Err(limits.nesting_too_deep_error(at));
                }

                copies.insert(anchor, size.values);
                (0, size)
            }
            _ => continue,
        };

        if anchor > 0 {
            sizes.insert(anchor, size);
        }
        if let Some((_, parent)) = open.last_mut() {
            parent.values = parent.values.saturating_add(size.values);
            parent.depth = parent.depth.max(size.depth + 1);
        }
    }

    Ok(copies)
}
