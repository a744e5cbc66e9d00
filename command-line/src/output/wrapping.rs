//! Wraps text at words, to the width of a terminal. Pipes and files get each line whole.

use console::{Term, measure_text_width};
use lifecycle_driver::Line;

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
        Some((at, column)) if column + Line::MIN_TEXT_WIDTH <= width => (at, column),
        _ => (margin, margin + 4),
    };
    Line::wrap_text(&line[..start], &line[start..], indent, width)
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
