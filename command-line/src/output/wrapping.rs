//! Wraps text at words, to the width of a terminal. Pipes and files get each line whole.

use console::{Term, measure_text_width};

/// Wrapped text is indented to its column only if this many characters then fit on a line.
pub(super) const MIN_TEXT_WIDTH: usize = 24;
const MAX_REMARK_BYTES: usize = 32;
/// A line that starts with one of these is a command to copy.
const PROGRAMS: [&str; 6] = [
    "palette-maas ",
    "kubectl ",
    "palette ",
    "docker ",
    "eval ",
    "export ",
];

pub(super) fn terminal_width(stream: &Term) -> Option<usize> {
    if !stream.is_term() {
        return None;
    }
    let (_, columns) = stream.size_checked()?;
    Some(columns.into())
}

/// Wraps messages and reports. Never use it for data, such as YAML.
pub(super) fn wrap_for(stream: &Term, text: String) -> String {
    match terminal_width(stream) {
        Some(width) => text
            .split('\n')
            .map(|line| wrap_line(line, width))
            .collect::<Vec<_>>()
            .join("\n"),
        None => text,
    }
}

fn wrap_line(line: &str, width: usize) -> String {
    let text = line.trim_start_matches(' ');
    if measure_text_width(line) <= width || PROGRAMS.iter().any(|program| text.starts_with(program))
    {
        return line.to_owned();
    }
    let margin = line.len() - text.len();
    // In a table, only the last column is wrapped.
    let last_column = text.rfind("  ").map(|at| margin + at + 2);
    let (start, indent) = match last_column.map(|at| (at, measure_text_width(&line[..at]))) {
        Some((at, column)) if column + MIN_TEXT_WIDTH <= width => (at, column),
        _ => (margin, margin + 4),
    };
    let mut out = line[..start].to_owned();
    append_wrapped(&mut out, &line[start..], indent, width);
    out
}

/// Appends `text` to the start of a line. Further lines are indented by `indent`.
pub(super) fn append_wrapped(out: &mut String, text: &str, indent: usize, width: usize) {
    let mut column = measure_text_width(out);
    for word in split_at_line_breaks(text) {
        let can_break = column > indent && word != " ";
        if can_break && column + measure_text_width(word.trim_end()) > width {
            out.truncate(out.trim_end().len());
            *out += &format!("\n{:indent$}", "");
            column = indent;
        }
        *out += word;
        column += measure_text_width(word);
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

#[cfg(test)]
mod tests {
    use super::wrap_line;

    #[test]
    fn message_wraps_at_words_and_keeps_a_command_whole() {
        assert_eq!(
            wrap_line("  hint: to resume, run `palette-maas apply` again", 30),
            "  hint: to resume, run\n      `palette-maas apply`\n      again"
        );
        let command = "  kubectl apply -f gateway-manifest.yaml";
        assert_eq!(wrap_line(command, 20), command);
    }

    #[test]
    fn last_column_of_a_table_wraps_below_itself() {
        assert_eq!(
            wrap_line("ok  MAAS  the API key is valid for this région", 36),
            "ok  MAAS  the API key is valid for\n          this région"
        );
    }
}
