//! Converts rustdoc to Python docstrings, TSDoc and Markdown.

/// Returns a Python docstring, including its quotes. Lines after the first start with `indent`.
pub(crate) fn docstring(doc: &str, indent: &str) -> String {
    let text = strip_links(doc)
        .replace('\\', "\\\\")
        .replace("\"\"\"", "\\\"\\\"\\\"");
    match trimmed_lines(&text).as_slice() {
        // A quote at the end would close the docstring too early.
        [line] if line.ends_with('"') => format!("\"\"\"{line} \"\"\""),
        [line] => format!("\"\"\"{line}\"\"\""),
        lines => format!(
            "\"\"\"{}\n{indent}\"\"\"",
            join_with_line_prefix(lines, indent)
        ),
    }
}

/// Returns a TSDoc comment that ends with a line break, or an empty string if `doc` is empty. Each line starts with `indent`.
pub(crate) fn tsdoc(doc: &str, indent: &str) -> String {
    let text = strip_links(doc).replace("*/", "* /");
    match trimmed_lines(&text).as_slice() {
        [] => String::new(),
        [line] => format!("{indent}/** {line} */\n"),
        lines => {
            let start = format!("{indent} * ");
            format!(
                "{indent}/**\n{start}{}\n{indent} */\n",
                join_with_line_prefix(lines, &start)
            )
        }
    }
}

/// Returns a doc comment as Markdown, without the headings and examples that follow its description.
pub(crate) fn to_markdown(doc: &str) -> String {
    let is_description = |line: &&str| !line.starts_with("# ") && !line.starts_with("```");
    let description: Vec<&str> = doc.lines().take_while(is_description).collect();
    strip_links(description.join("\n").trim())
}

fn trimmed_lines(text: &str) -> Vec<&str> {
    text.lines().map(str::trim).collect()
}

fn join_with_line_prefix(lines: &[&str], start: &str) -> String {
    let mut text = String::new();
    for (at, line) in lines.iter().enumerate() {
        if at > 0 {
            text.push('\n');
            text.push_str(if line.is_empty() {
                start.trim_end()
            } else {
                start
            });
        }
        text.push_str(line);
    }
    text
}

/// Replaces each ``[`name`]`` in the documentation of a driver method with the name as a language spells it.
pub(crate) fn spell_names(doc: &str, spell: impl Fn(&str) -> String) -> String {
    let mut parts = doc.split("[`");
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once("`]").unwrap_or((part, ""));
        text += &format!("`{}`{rest}", spell(name));
    }
    trimmed_lines(&text).join("\n")
}

/// Replaces each rustdoc link with the name of its target.
fn strip_links(doc: &str) -> String {
    let mut text = String::new();
    let mut rest = doc;
    while let Some((before, (path, after))) = rest
        .split_once("[`")
        .and_then(|(before, link)| Some((before, link.split_once("`]")?)))
    {
        let name = path.rsplit("::").next().unwrap_or(path);
        text.push_str(&format!("{before}`{name}`"));
        rest = split_link_target(after).map_or(after, |(_, after)| after);
    }
    text + rest
}

/// Splits text that starts with a link's `(target)` into the target's path and the rest. A function's `()` is dropped.
pub(crate) fn split_link_target(text: &str) -> Option<(&str, &str)> {
    let (target, rest) = text.strip_prefix('(')?.split_once(')')?;
    match target.strip_suffix('(') {
        Some(function) => Some((function, rest.strip_prefix(')')?)),
        None => Some((target, rest)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rustdoc_links_become_plain_names() {
        let doc = "Made by [`decide`](crate::decide), of a [`crate::World`] (see there).";
        assert_eq!(
            tsdoc(doc, ""),
            "/** Made by `decide`, of a `World` (see there). */\n"
        );
    }

    #[test]
    fn link_to_a_function_leaves_no_parenthesis() {
        let doc = "Call [`admit`](crate::admit()) (or [`decide`](crate::decide())).";
        assert_eq!(strip_links(doc), "Call `admit` (or `decide`).");
    }

    #[test]
    fn comment_terminators_are_escaped() {
        assert_eq!(docstring("A \"name\"", ""), "\"\"\"A \"name\" \"\"\"");
        assert_eq!(
            docstring("a\n\nb\"\"\" \\d", "  "),
            "\"\"\"a\n\n  b\\\"\\\"\\\" \\\\d\n  \"\"\""
        );
        assert_eq!(
            tsdoc("a\n\nb */", "  "),
            "  /**\n   * a\n   *\n   * b * /\n   */\n"
        );
    }
}
