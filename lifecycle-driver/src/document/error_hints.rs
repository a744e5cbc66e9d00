//! Better messages for common YAML mistakes, which the parser explains poorly or reports on the wrong line.

use std::borrow::Cow;

use lifecycle_core::spec::Located;
use lifecycle_core::spec::tree::Position;
use lifecycle_core::{Code, Finding};
use sdk_transport::Suggestion;

use super::size_limits::{saturating_u32, syntax_error};

const SPACE_LOOKALIKES: [char; 7] = [
    '\u{a0}', '\u{2007}', '\u{202f}', '\u{3000}', '\u{200b}', '\u{2060}', '\u{feff}',
];

/// A file of another tool that users mistake for a document.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForeignFile {
    Terraform,
    TerraformState,
    PaletteProfile,
}

impl ForeignFile {
    /// Identifies the text. No valid document matches.
    #[must_use]
    pub fn detect(text: &str) -> Option<Self> {
        const BLOCKS: [&str; 8] = [
            "terraform",
            "provider",
            "resource",
            "data",
            "module",
            "variable",
            "output",
            "locals",
        ];

        let root = super::yaml::parse_generated_file(text)
            .map(|tree| tree.to_json())
            .unwrap_or_default();
        let opens_block = |line: &str| {
            let (keyword, rest) = line.split_once(' ').unwrap_or_default();
            BLOCKS.contains(&keyword)
                && rest.trim_start().starts_with(['"', '{'])
                && rest.contains('{')
        };

        let fields = root.as_object().cloned().unwrap_or_default();
        if fields.contains_key("name") {
            None
        } else if fields.contains_key("terraform_version") {
            Some(Self::TerraformState)
        } else if root["spec"]["template"]["packs"].is_array() {
            Some(Self::PaletteProfile)
        } else {
            let is_block = |key: &String| BLOCKS.contains(&&**key) || key == "//";
            let is_json_syntax = !fields.is_empty() && fields.keys().all(is_block);
            (is_json_syntax || text.lines().any(opens_block)).then_some(Self::Terraform)
        }
    }

    /// Returns what the file is, such as `a Terraform configuration`.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Terraform => "a Terraform configuration",
            Self::TerraformState => "a Terraform state or plan",
            Self::PaletteProfile => "an exported Palette cluster profile",
        }
    }

    pub(super) fn to_finding(self, code: Code) -> Located<Finding> {
        let message = format!(
            "this is {}, not a palette-maas document",
            self.description()
        );
        let hint = match self {
            Self::PaletteProfile => format!(
                "import it with {}",
                Suggestion::call_on("cluster_profiles", "import_file")
            ),
            _ => "use `describe` to generate a document from the running cluster".to_owned(),
        };
        let item = Finding::new(code, "", message).hint(hint);
        Located {
            position: None,
            item,
        }
    }
}

/// A line with its zero-based index.
type Line<'t> = (usize, &'t str);

/// Blanks the fence lines of text that was copied from a Markdown code block. Line numbers do not change.
pub(super) fn strip_markdown_fence(text: &str) -> Cow<'_, str> {
    let is_fence = |line: &&str| line.trim_start().starts_with("```");
    let first = text.lines().find(|line| !line.trim().is_empty());
    if first.filter(is_fence).is_none() {
        return Cow::Borrowed(text);
    }
    let blank_fence = |line| if is_fence(&line) { "" } else { line };
    Cow::Owned(text.lines().map(blank_fence).collect::<Vec<_>>().join("\n"))
}

type Detector = fn(Line<'_>) -> Option<Cause>;

/// Replaces the error for an invalid value with its likely cause, if one is detected.
pub(super) fn explain_value_error(text: &str, error: Located<Finding>) -> Located<Finding> {
    let line = text.lines().enumerate().nth(error_line_index(&error));
    let cause =
        line.and_then(|line| detect_unrendered_template(line).or(detect_unicode_space(line)));
    replace_with_likely_cause(error, cause)
}

pub(super) fn explain_syntax_error(text: &str, error: Located<Finding>) -> Located<Finding> {
    const DETECTORS: [Detector; 5] = [
        detect_tab_indent,
        detect_unrendered_template,
        detect_unicode_space,
        detect_missing_space_after_colon_or_dash,
        detect_missing_colon,
    ];
    let line = error_line_index(&error);
    let lines: Vec<Line<'_>> = text.lines().enumerate().collect();
    // The parser reports many mistakes on a later line, and a tab on the previous line.
    let after = lines.get(line + 1).copied().and_then(detect_tab_indent);
    let nearby = lines_with_content_upwards(&lines[..lines.len().min(line + 1)]).take(3);
    let mut causes = DETECTORS
        .iter()
        .filter_map(|detect| nearby.clone().find_map(detect));
    let cause = after
        .or(causes.next())
        .or(detect_bad_indentation(&lines, line));
    replace_with_likely_cause(error, cause)
}

fn lines_with_content_upwards<'t>(lines: &[Line<'t>]) -> impl Iterator<Item = Line<'t>> + Clone {
    let upwards = lines.iter().rev().copied();
    upwards.filter(|(_, line)| line_has_content(line))
}

fn error_line_index(error: &Located<Finding>) -> usize {
    let line = error.position.map_or(1, |position| position.line);
    usize::try_from(line).unwrap_or_default().saturating_sub(1)
}

fn replace_with_likely_cause(error: Located<Finding>, cause: Option<Cause>) -> Located<Finding> {
    let Some((line, column, message, hint)) = cause else {
        return error;
    };
    let [line, column] = [line, column].map(|index| saturating_u32(index).saturating_add(1));
    syntax_error(Some(Position { line, column }), message, hint)
}

/// The zero-based line and column, the message and the hint.
type Cause = (usize, usize, String, String);

pub(super) fn starts_or_ends_with_unicode_space(text: &str) -> bool {
    text.starts_with(SPACE_LOOKALIKES) || text.ends_with(SPACE_LOOKALIKES)
}

fn line_has_content(line: &str) -> bool {
    let line = line.trim_start();
    !line.is_empty() && !line.starts_with('#')
}

fn indent_width(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn detect_tab_indent((index, line): Line<'_>) -> Option<Cause> {
    let indent = indent_width(line);
    line[indent..].starts_with('\t').then(|| {
        let message = "the line is indented with a tab".to_owned();
        let hint = "indent with spaces; YAML does not allow tabs".to_owned();
        (index, indent, message, hint)
    })
}

fn detect_unrendered_template((index, line): Line<'_>) -> Option<Cause> {
    let start = line.find("{{").or_else(|| line.find("{%"))?;
    let (message, hint) = if line[start..].contains(".spectro.") {
        (
            "the line contains an unquoted Palette macro",
            "put the value in quotes",
        )
    } else {
        (
            "the line contains an unrendered template expression",
            "render the template first, or replace the expression with its value",
        )
    };
    Some((
        index,
        line[..start].chars().count(),
        message.to_owned(),
        hint.to_owned(),
    ))
}

fn detect_unicode_space((index, line): Line<'_>) -> Option<Cause> {
    let mut characters = line.chars().enumerate();
    let (column, lookalike) = characters.find(|(_, letter)| SPACE_LOOKALIKES.contains(letter))?;
    let name = match lookalike {
        '\u{a0}' => "a no-break space",
        _ => "an invisible character",
    };
    let code_point = u32::from(lookalike);
    let message = format!("the line contains {name} (U+{code_point:04X})");
    let hint = "replace it with a normal space; text copied from a web page often contains such characters"
        .to_owned();
    Some((index, column, message, hint))
}

fn detect_missing_colon((index, line): Line<'_>) -> Option<Cause> {
    let name = line.trim();
    let is_name = |character: char| character.is_ascii_lowercase() || character == '_';
    name.chars().all(is_name).then(|| {
        let message = format!("a colon is missing after `{name}`");
        let hint = format!("write `{name}:`");
        (index, line.trim_end().len(), message, hint)
    })
}

fn detect_missing_space_after_colon_or_dash((index, line): Line<'_>) -> Option<Cause> {
    let content = line.trim_start().trim_start_matches("- ");
    if let Some(rest) = content.strip_prefix('-')
        && rest.starts_with(|character: char| character.is_ascii_alphabetic())
        && rest.contains(':')
    {
        let column = line.len() - rest.len();
        let message = "a space is missing after `-`".to_owned();
        return Some((index, column, message, "write `- name: …`".to_owned()));
    }
    let (name, value) = content.split_once(':')?;
    let is_word_character = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let is_name = !name.is_empty() && name.chars().all(is_word_character);
    if !is_name || value.is_empty() || value.starts_with([' ', '/', '\r']) {
        return None;
    }
    let column = line.len() - content.len() + name.len() + 1;
    let message = format!("a space is missing after `{name}:`");
    Some((index, column, message, format!("write `{name}: …`")))
}

fn detect_bad_indentation(lines: &[Line<'_>], last: usize) -> Option<Cause> {
    let &(index, line) = lines.get(last).filter(|(_, line)| line_has_content(line))?;
    let current = indent_width(line);

    let mut open = Vec::new();
    for (_, above) in lines_with_content_upwards(&lines[..last]) {
        let mut columns = vec![indent_width(above)];
        // The content of a list item starts after the dash.
        if above.trim_start().starts_with("- ") {
            columns.insert(0, indent_width(above) + 2);
        }
        for column in columns {
            if open.last().is_none_or(|last| column < *last) {
                open.push(column);
            }
        }
    }

    if open.is_empty() || open.contains(&current) {
        return None;
    }

    let nearby = open.iter().min_by_key(|column| column.abs_diff(current))?;
    let message =
        format!("the indentation of this line ({current}) does not match any enclosing block");
    let hint = format!("change the number of leading spaces to {nearby}");
    Some((index, current, message, hint))
}
