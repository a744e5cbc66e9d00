//! Wraps the lines of a plan at words.

use textwrap::core::{Word, display_width};
use textwrap::{Options, WordSeparator, WordSplitter, WrapAlgorithm};

use super::line::{Line, LineKind};

const MAX_REMARK_BYTES: usize = 32;

impl Line {
    /// Wrapped text is indented to its column only if this many characters then fit on a line.
    pub const MIN_TEXT_WIDTH: usize = 24;

    /// Formats the line with a line break after it. `label` is the line's label as it is to be shown.
    #[must_use]
    pub fn wrapped(&self, label: &str, width: usize) -> String {
        let start = format!("{label}{}", self.columns);
        let column = display_width(&start);
        let is_plain_heading = self.columns.is_empty() && self.kind == LineKind::Heading;
        let indent = if !is_plain_heading && column + Self::MIN_TEXT_WIDTH <= width {
            column
        } else {
            4
        };
        Self::wrap_text(&start, &self.text, indent, width) + "\n"
    }

    /// Appends `text` to the `start` of a line. Further lines are indented by `indent`.
    #[must_use]
    pub fn wrap_text(start: &str, text: &str, indent: usize, width: usize) -> String {
        if text.is_empty() {
            return start.to_owned();
        }
        let indent = " ".repeat(indent);
        let words =
            WordSeparator::Custom(|text| Box::new(split_at_line_breaks(text).map(Word::from)));
        let options = Options::new(width)
            .initial_indent(start)
            .subsequent_indent(&indent)
            .word_separator(words)
            .word_splitter(WordSplitter::NoHyphenation)
            .wrap_algorithm(WrapAlgorithm::FirstFit)
            .break_words(false);
        textwrap::fill(text, options)
    }
}

/// Splits text after each space at which a line may break. A short remark in parentheses stays together. So does a
/// command in backticks, because a part of it could do something else when it is pasted.
fn split_at_line_breaks(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let group_end = match text.as_bytes() {
            [b'`', ..] => text[1..].find('`').map(|at| at + 1),
            [b'(', ..] => text
                .bytes()
                .take(MAX_REMARK_BYTES + 1)
                .position(|byte| byte == b')'),
            _ => None,
        };
        let start = group_end.unwrap_or(0);
        let end = text[start..]
            .find(' ')
            .map_or(text.len(), |at| start + at + 1);
        let word;
        (word, text) = text.split_at(end);
        (!word.is_empty()).then_some(word)
    })
}
