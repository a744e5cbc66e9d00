//! What aliases copy, counted before anything is copied: with anchors that refer to others, a few lines would take all memory.

use std::collections::HashMap;

use saphyr_parser::{Event, Parser};

use super::fault::{Limits, SyntaxError, marker_position, syntax_error};

/// What a value would take once its aliases are written out.
#[derive(Clone, Copy)]
struct ExpandedSize {
    values: usize,
    depth: usize,
}

/// The anchors that aliases refer to, with the number of values that each alias of one copies. Long texts count as several.
///
/// # Errors
/// If aliases copy more than the limits allow, at the alias that is too much. What is no YAML is left to the reader.
pub(super) fn count_alias_copies(
    text: &str,
    limits: Limits,
) -> Result<HashMap<usize, usize>, SyntaxError> {
    let mut sizes: HashMap<usize, ExpandedSize> = HashMap::new();
    let mut copied = HashMap::new();
    let mut open: Vec<(usize, ExpandedSize)> = Vec::new();
    let mut sum = 0_usize;
    for (event, span) in Parser::new_from_str(text).map_while(Result::ok) {
        let (anchor, size) = match event {
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                open.push((
                    anchor,
                    ExpandedSize {
                        values: 1,
                        depth: 1,
                    },
                ));
                continue;
            }
            Event::SequenceEnd | Event::MappingEnd => match open.pop() {
                Some(ended) => ended,
                None => continue,
            },
            Event::Scalar(text, _, anchor, _) => {
                let values = 1 + text.len() / 256;
                (anchor, ExpandedSize { values, depth: 0 })
            }
            Event::Alias(anchor) => {
                // One that refers to what contains it has no size yet; the reader refuses it.
                let Some(size) = sizes.get(&anchor).copied() else {
                    continue;
                };
                sum = sum.saturating_add(size.values);
                let at = Some(marker_position(&span.start));
                if sum > limits.alias_copies {
                    let message = format!("aliases copy more than {} values", limits.alias_copies);
                    let hint = "refer to fewer or smaller groups, or write out what is meant";
                    return Err(syntax_error(at, message, hint));
                }
                if open.len() + size.depth > limits.depth {
                    return Err(limits.too_deep(at));
                }
                copied.insert(anchor, size.values);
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
    Ok(copied)
}
