//! Lays out Python source: long lists, and the paragraphs and sections of docstrings.

pub(crate) const MAX_LINE_WIDTH: usize = 120;

/// Formats a bracketed list on one line if it fits, or else with one item per line.
pub(crate) fn bracketed_list(
    before: &str,
    [open, close]: [&str; 2],
    parts: &[&str],
    indent: &str,
) -> String {
    let line = format!("{before}{open}{}{close}\n", parts.join(", "));
    if line.chars().count() <= MAX_LINE_WIDTH + 1 {
        return line;
    }
    let mut text = format!("{before}{open}\n");
    for part in parts {
        // Omit the trailing comma after `**fields`.
        let comma = if part.starts_with("**") { "" } else { "," };
        text += &format!("{indent}    {part}{comma}\n");
    }
    text + indent + close + "\n"
}

/// Rewraps paragraphs to fit a method's docstring. Lists, tables and headings are unchanged.
pub(crate) fn rewrap(text: &str) -> String {
    let paragraphs: Vec<_> = text
        .split("\n\n")
        .map(|paragraph| {
            if paragraph
                .lines()
                .any(|line| line.trim_start().starts_with(['*', '-', '|', '#']))
            {
                return paragraph.to_owned();
            }
            let mut lines = vec![String::new()];
            for word in paragraph.split_whitespace() {
                let length = |line: &String| line.chars().count();
                let last = lines.len() - 1;
                if length(&lines[last]) + word.chars().count() + 1 > MAX_LINE_WIDTH - 11 {
                    lines.push(word.to_owned());
                } else {
                    let space = if lines[last].is_empty() { "" } else { " " };
                    lines[last] += &format!("{space}{word}");
                }
            }
            lines.join("\n")
        })
        .collect();
    paragraphs.join("\n\n")
}

/// Wraps one entry of a docstring section, with a hanging indent.
pub(crate) fn wrap_docstring_entry(text: &str) -> String {
    let mut out = String::new();
    let mut line = "   ".to_owned();
    for word in text.split_whitespace() {
        if line.chars().count() + word.chars().count() + 1 > MAX_LINE_WIDTH - 8 {
            out += &format!("{line}\n");
            line = "       ".to_owned();
        }
        line += &format!(" {word}");
    }
    out + &line + "\n"
}

/// A docstring whose sections keep their own indentation.
pub(crate) fn indented_docstring(doc: &str, indent: &str) -> String {
    let doc = doc.replace('\\', "\\\\").replace("\"\"\"", "\\\"\\\"\\\"");
    let lines: Vec<_> = doc.trim().lines().collect();
    if let [line] = lines[..] {
        return format!("\"\"\"{line}\"\"\"");
    }
    let lines: Vec<_> = lines
        .iter()
        .enumerate()
        .map(|(at, line)| match (at, line.is_empty()) {
            (0, _) | (_, true) => (*line).to_owned(),
            _ => format!("{indent}{line}"),
        })
        .collect();
    format!("\"\"\"{}\n{indent}\"\"\"", lines.join("\n"))
}
