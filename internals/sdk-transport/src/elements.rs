//! Splits a streamed JSON array into its elements.

use memchr::memchr2;

use crate::{Error, file::size_text, list_size::limit_exceeded_error, web_page};

/// The structural characters outside strings. One table lookup is faster than six comparisons.
static IS_STRUCTURAL: [bool; 256] = {
    let mut marks = [false; 256];
    let mut rest: &[u8] = b"\",[]{}";
    while let [mark, tail @ ..] = rest {
        marks[*mark as usize] = true;
        rest = tail;
    }
    marks
};

/// Splits a top-level JSON array into elements as its chunks arrive.
///
/// It only finds the element boundaries, and each element is decoded separately. The whole response is therefore never
/// in memory, and one invalid element does not affect the others. Indentation, which can be more than half of a
/// response, is removed.
#[derive(Debug)]
pub struct ElementSplitter {
    element: Vec<u8>,
    depth: usize,
    state: SplitterState,
    max_element: usize,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum SplitterState {
    /// Before the array.
    Before,
    /// After a structural character, where whitespace is dropped.
    Gap,
    /// Inside a bare value, such as a number.
    Inside,
    Text,
    /// Inside a string, after a backslash.
    Escaped,
    /// After the array.
    After,
}

impl ElementSplitter {
    /// Creates a splitter that rejects elements larger than `max_element` bytes.
    pub fn new(max_element: usize) -> Self {
        Self {
            element: Vec::new(),
            depth: 0,
            state: SplitterState::Before,
            max_element,
        }
    }

    /// Consumes the next chunk and returns the elements that are now complete.
    ///
    /// # Errors
    /// [`Decode`](crate::ErrorKind::Decode) if the input is not an array, or [`TooLarge`](crate::ErrorKind::TooLarge)
    /// if an element is too large.
    pub fn push(&mut self, piece: &[u8]) -> Result<Vec<Vec<u8>>, Error> {
        let mut elements = Vec::new();
        // The offset of the first byte that belongs to the current element and has not been copied yet.
        let mut copy_from = 0;
        let mut at = 0;

        while let Some(rest) = piece.get(at..).filter(|rest| !rest.is_empty()) {
            let found = match self.state {
                SplitterState::Text => memchr2(b'"', b'\\', rest),
                SplitterState::Escaped => Some(0),
                SplitterState::Inside => rest
                    .iter()
                    .position(|&byte| IS_STRUCTURAL[usize::from(byte)]),
                SplitterState::Before | SplitterState::Gap | SplitterState::After => {
                    Some(count_leading_whitespace(rest))
                }
            };
            let mark = at + found.unwrap_or(rest.len());
            if self.state == SplitterState::Gap && mark > at {
                self.element.extend_from_slice(&piece[copy_from..at]);
                copy_from = mark;
            }
            at = mark;

            let Some(&byte) = piece.get(at) else { break };
            self.state = match (self.state, byte) {
                (SplitterState::Before, b'[') => {
                    copy_from = at + 1;
                    SplitterState::Gap
                }
                (SplitterState::Before, b'<') => {
                    return Err(web_page::unexpected_page_error(&piece[at..]));
                }
                (SplitterState::Before, _) => return Err(Error::decode("expected a JSON array")),
                (SplitterState::After, _) => {
                    return Err(Error::decode("unexpected text after the JSON array"));
                }
                (SplitterState::Text, b'\\') => SplitterState::Escaped,
                // Most of a list consists of keys and strings, which are followed by predictable bytes.
                (SplitterState::Text, _) => match piece[at + 1..] {
                    [b':', b' ', b'"', ..] => {
                        at += 3;
                        SplitterState::Text
                    }
                    [b':', b' ', next, ..]
                        if !IS_STRUCTURAL[usize::from(next)] && !next.is_ascii_whitespace() =>
                    {
                        at += 2;
                        SplitterState::Inside
                    }
                    [b',', ..] if self.depth > 0 => {
                        at += 1;
                        SplitterState::Gap
                    }
                    _ => SplitterState::Gap,
                },
                // A bare value, such as a number, starts here.
                (SplitterState::Gap, _) if !IS_STRUCTURAL[usize::from(byte)] => {
                    SplitterState::Inside
                }
                (SplitterState::Escaped, _) | (_, b'"') => SplitterState::Text,
                (_, b',' | b']') if self.depth == 0 => {
                    self.element.extend_from_slice(&piece[copy_from..at]);
                    copy_from = at + 1;
                    // The next element probably has a similar size.
                    let next = Vec::with_capacity(self.element.len());
                    let element = std::mem::replace(&mut self.element, next);
                    if !element.is_empty() {
                        elements.push(element);
                    }
                    if byte == b',' {
                        SplitterState::Gap
                    } else {
                        SplitterState::After
                    }
                }
                (_, b'{' | b'[') => {
                    self.depth += 1;
                    SplitterState::Gap
                }
                (_, b'}' | b']') => {
                    self.depth = self.depth.saturating_sub(1);
                    SplitterState::Gap
                }
                _ => SplitterState::Gap,
            };
            at += 1;
        }

        if !matches!(self.state, SplitterState::Before | SplitterState::After) {
            self.element.extend_from_slice(&piece[copy_from..]);
        }
        if self.element.len() > self.max_element {
            return Err(limit_exceeded_error(
                "a list element",
                &size_text(self.max_element),
            ));
        }
        Ok(elements)
    }

    /// Checks that the array was complete.
    ///
    /// # Errors
    /// [`Decode`](crate::ErrorKind::Decode) if the text ended early.
    pub fn finish(&self) -> Result<(), Error> {
        if self.state == SplitterState::After {
            Ok(())
        } else {
            Err(Error::decode("the JSON array is truncated"))
        }
    }
}

/// Counts leading whitespace. Most of it is indentation, so it is scanned eight bytes at a time.
fn count_leading_whitespace(text: &[u8]) -> usize {
    let line = usize::from(text.first() == Some(&b'\n'));
    let (eights, _) = text[line..].as_chunks::<8>();
    let eights = eights
        .iter()
        .take_while(|chunk| *chunk == b"        ")
        .count();
    let counted = line + 8 * eights;
    let rest = text[counted..].iter();
    counted + rest.take_while(|byte| byte.is_ascii_whitespace()).count()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::Value;

    use super::*;

    fn any_json() -> impl Strategy<Value = Value> {
        let leaf = prop_oneof![
            Just(Value::Null),
            any::<bool>().prop_map(Value::from),
            any::<i64>().prop_map(Value::from),
            "[\\PC\"\\\\\\[\\]{},]{0,12}".prop_map(Value::from),
        ];
        leaf.prop_recursive(4, 32, 5, |inner| {
            prop_oneof![
                prop::collection::vec(inner.clone(), 0..5).prop_map(Value::from),
                prop::collection::btree_map("[a-z\"\\\\]{0,4}", inner, 0..5)
                    .prop_map(|map| Value::Object(map.into_iter().collect())),
            ]
        })
    }

    proptest! {
        #[test]
        fn splitting_is_independent_of_chunk_boundaries(
            array in prop::collection::vec(any_json(), 0..6), cuts in prop::collection::vec(1_usize..40, 1..60), pretty: bool,
        ) {
            let text = if pretty { serde_json::to_string_pretty(&array) } else { serde_json::to_string(&array) }.unwrap();
            let mut splitter = ElementSplitter::new(1 << 20);
            let mut found = Vec::new();
            let mut rest = text.as_bytes();
            let mut cuts = cuts.into_iter().cycle();
            while !rest.is_empty() {
                let (piece, tail) = rest.split_at(cuts.next().unwrap().min(rest.len()));
                rest = tail;
                for element in splitter.push(piece).unwrap() {
                    found.push(serde_json::from_slice::<Value>(&element).unwrap());
                }
                if !rest.is_empty() {
                    prop_assert!(splitter.finish().is_err(), "a cut array is not complete");
                }
            }
            splitter.finish().unwrap();
            prop_assert_eq!(found, array);
        }
    }

    #[test]
    fn non_arrays_trailing_text_and_oversized_elements_are_rejected() {
        assert!(ElementSplitter::new(10).push(b"{\"a\":1}").is_err());
        assert!(ElementSplitter::new(10).push(b"[1] 2").is_err());
        assert!(ElementSplitter::new(10).push(b"[\"01234567890\"").is_err());
    }
}
