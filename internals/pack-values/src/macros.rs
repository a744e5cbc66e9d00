//! Palette's `{{ … }}` macros and password masks. They are not valid YAML unless quoted, so placeholders stand for them.

use std::collections::BTreeSet;
use std::fmt::Write;

use crate::MASK;

/// A placeholder is this prefix, the original text in hexadecimal, and `_`.
const PLACEHOLDER_PREFIX: &str = "PackValuesPlaceholder";

/// Replaces each macro and mask with a plain word.
pub(crate) fn replace_with_placeholders(text: &str) -> String {
    let text = text.replace(PLACEHOLDER_PREFIX, &encode_placeholder(PLACEHOLDER_PREFIX));
    let mut hidden = String::with_capacity(text.len());
    for mut line in text.split_inclusive('\n') {
        while let Some(start) = line.find("{{")
            && let Some(length) = line[start..].find("}}")
            && is_macro(&line[start + 1..start + length])
        {
            let end = start + length + "}}".len();
            hidden.push_str(&line[..start]);
            hidden.push_str(&encode_placeholder(&line[start..end]));
            line = &line[end..];
        }
        hidden.push_str(line);
    }
    hidden.replace(MASK, &encode_placeholder(MASK))
}

/// Whether text between double braces is a macro. In `{a: {b: "{{"}}`, the braces belong to a string and two maps.
fn is_macro(content: &str) -> bool {
    let is_paired = |quote: &char| content.matches(*quote).count().is_multiple_of(2);
    !content.contains("{{") && ['"', '\''].iter().all(is_paired)
}

fn encode_placeholder(original: &str) -> String {
    let mut word = PLACEHOLDER_PREFIX.to_owned();
    for byte in original.bytes() {
        // Writing to a string cannot fail.
        let _ = write!(word, "{byte:02x}");
    }
    word + "_"
}

/// Replaces each placeholder with its original text, after passing that text through `unescape`.
pub(crate) fn restore_placeholders(text: &str, unescape: impl Fn(String) -> String) -> String {
    let mut parts = text.split(PLACEHOLDER_PREFIX);
    let mut restored = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (digits, rest) = part.split_once('_').unwrap_or(("", part));
        let pairs = (0..digits.len())
            .step_by(2)
            .filter_map(|at| digits.get(at..at + 2));
        let bytes: Vec<_> = pairs
            .filter_map(|pair| u8::from_str_radix(pair, 16).ok())
            .collect();
        restored.push_str(&unescape(String::from_utf8_lossy(&bytes).into_owned()));
        restored.push_str(rest);
    }
    restored
}

fn lines_without_comments(text: &str) -> impl Iterator<Item = &str> {
    let lines = text
        .lines()
        .map(str::trim_start)
        .filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split(" #").next())
}

/// Returns whether macros decide the structure of the text, and not only single values.
pub(crate) fn is_template(text: &str) -> bool {
    let is_structural = |rest: &str| {
        let keyword = rest.trim_start_matches('-').split_whitespace().next();
        matches!(keyword, Some("if" | "range" | "with"))
    };
    lines_without_comments(text)
        .any(|line| line.starts_with("{{") || line.split("{{").skip(1).any(is_structural))
}

/// Returns the names of the profile variables that the macros of a text refer to.
#[must_use]
pub fn referenced_variables(text: &str) -> BTreeSet<&str> {
    let macros = lines_without_comments(text).flat_map(|line| line.split("{{").skip(1));
    let macros = macros.filter_map(|rest| Some(rest.split_once("}}")?.0));
    let references = macros.flat_map(|expression| expression.split(".spectro.var.").skip(1));
    references
        .filter_map(|reference| {
            reference
                .split(|letter: char| !letter.is_alphanumeric() && !"_-".contains(letter))
                .next()
        })
        .collect()
}
