//! Formats plans as Markdown, for pull request comments.
//!
//! Text from users and servers appears only in code spans and fenced blocks. Backslash escapes would not be enough,
//! because GitHub and GitLab turn escaped text into mentions, issue references and links too.

use response_output::mask_url_passwords;
use sdk_transport::Error;
use sdk_transport::text::{OneLine, one_line};

use super::line::{Line, LineKind};
use super::render::PlanView;

/// Fenced blocks do not wrap, and a comment is about this wide.
const BLOCK_WIDTH: usize = 100;

/// GitHub allows 65,536 characters in a comment. The rest is for the totals, and a heading that a workflow adds.
const MAX_BYTES: usize = 64_000;
const MAX_LINE_BYTES: usize = 1000;
/// The numbers of steps and of other list items to try, until the text fits.
const LIST_LIMITS: [(usize, usize); 7] = [
    (usize::MAX, usize::MAX),
    (200, usize::MAX),
    (20, 500),
    (0, 100),
    (0, 20),
    (0, 5),
    (0, 1),
];

/// The plan of a document, or its name and the error that prevented planning.
type Planned<'a> = Result<&'a PlanView, (&'a str, &'a Error)>;
/// Hides the secrets in a text.
type Mask = fn(&str) -> String;

impl PlanView {
    /// Formats the plans of several documents as one comment.
    #[must_use]
    pub fn format_comment(plans: &[Planned<'_>], totals: &[Line], mask: Mask) -> String {
        format_comment(plans, totals, mask)
    }
}

pub(crate) fn to_markdown(views: &[PlanView], totals: &[Line]) -> String {
    let mask = |text: &str| mask_url_passwords(text).unwrap_or_else(|| text.to_owned());
    format_comment(&Vec::from_iter(views.iter().map(Ok)), totals, mask)
}

fn format_comment(plans: &[Planned<'_>], totals: &[Line], mask: Mask) -> String {
    let separate = LIST_LIMITS.iter().map(|(steps, items)| {
        let texts = plans.iter().map(|plan| match plan {
            Ok(view) => format_plan(&view.shortened(*steps, *items), mask),
            Err((name, error)) => format_failure(name, error),
        });
        texts.collect::<Vec<_>>().join("\n")
    });
    let combined = |items| {
        let views: Vec<_> = plans.iter().flatten().copied().cloned().collect();
        let failures = plans.iter().filter_map(|plan| plan.err());

        format_plan(
            &PlanView::combined(&views, &failures.collect::<Vec<_>>()).shortened(0, items),
            mask,
        )
    };
    let mut texts = separate
        .chain([500, 100, 20, 1].into_iter().map(combined))
        .map(|text| mask(&text));
    let text = texts
        .find(|text| text.len() <= MAX_BYTES)
        .unwrap_or_else(|| combined(0));
    if totals.is_empty() {
        return text;
    }

    let totals: Vec<String> = totals.iter().map(format_total).collect();
    format!("{text}\n### All documents\n\n{}", totals.join("\n"))
}

fn format_total(line: &Line) -> String {
    match &*line.label {
        "" => format!("{}\n", line.text),
        label => format!("**{label}** {}\n", line.text),
    }
}

/// Keeps both ends of a long line, because a problem's code is at its end.
fn shorten_line(line: &mut Line, mask: Mask) {
    let text = mask(&line.text);
    let boundary = |from: usize| {
        (from..text.len())
            .find(|offset| text.is_char_boundary(*offset))
            .unwrap_or(text.len())
    };
    if text.len() > MAX_LINE_BYTES {
        line.text = format!(
            "{} … {}",
            &text[..boundary(MAX_LINE_BYTES - 100)],
            &text[boundary(text.len() - 80)..]
        );
    }
}

fn format_plan(view: &PlanView, mask: Mask) -> String {
    let mut parts = vec![format!("### {} {}\n", view.kind, code_span(&view.name))];
    let endpoints = view.describe_endpoints();
    if !endpoints.is_empty() {
        parts.push(format!("{}\n", code_span(&endpoints)));
    }
    let mut body = view.body().join(&Line::default());
    body.iter_mut().for_each(move_mark_to_first_column);
    body.iter_mut().for_each(|line| shorten_line(line, mask));
    if !body.is_empty() {
        let has_marks = body
            .iter()
            .any(|line| line.label.starts_with(['+', '-', '~']));
        let language = if has_marks { "diff" } else { "text" };
        parts.push(code_block(language, &format_lines(&body)));
    }
    let steps = view.step_lines();
    if !steps.is_empty() {
        let steps = code_block("text", &format_lines(&steps));
        parts.push(format!(
            "<details><summary>Steps</summary>\n\n{steps}\n</details>\n"
        ));
    }
    parts.extend(view.totals().iter().map(format_total));
    parts.join("\n")
}

fn format_lines(lines: &[Line]) -> String {
    let wrap = |line: &Line| line.wrapped(&line.label, BLOCK_WIDTH);
    lines.iter().map(wrap).collect()
}

/// Formats the error that prevented planning `name`.
fn format_failure(name: &str, error: &Error) -> String {
    let report = error.report().to_string();
    let lines = report
        .split('\n')
        .map(|line| OneLine(line).to_string() + "\n");
    let report: String = lines.collect();
    format!(
        "### No plan for {}\n\n{}",
        code_span(name),
        code_block("text", &report)
    )
}

/// The highlighting of diffs looks at the first character of a line.
fn move_mark_to_first_column(line: &mut Line) {
    if line.kind != LineKind::Plain && line.label.starts_with(' ') {
        line.label = format!(
            "{:width$}",
            line.label.trim_start(),
            width = line.label.len() - 2
        );
    }
}

/// Returns a run of at least `min` backticks that does not occur in `text`.
fn delimiter(text: &str, min: usize) -> String {
    let runs = text.split(|character| character != '`');
    "`".repeat(runs.map(|run| run.len() + 1).fold(min, usize::max))
}

fn code_span(text: &str) -> String {
    let ticks = delimiter(text, 1);
    let text = one_line(text);
    let padding = if ticks.len() > 1 { " " } else { "" };
    format!("{ticks}{padding}{text}{padding}{ticks}")
}

/// `text` must end with a line break.
fn code_block(language: &str, text: &str) -> String {
    let fence = delimiter(text, 3);
    format!("{fence}{language}\n{text}{fence}\n")
}

#[cfg(test)]
mod tests {
    use crate::{Change, ClusterPreview};

    #[test]
    fn untrusted_text_stays_inside_code() {
        let preview = ClusterPreview {
            name: "`a`\n# @all".to_owned(),
            feasible: true,
            changes: vec![Change::Settings {
                fields: vec![
                    "description a|b → \n```\n<img src=x> @team www.example.com".to_owned(),
                ],
                replaces_nodes: false,
            }],
            ..ClusterPreview::default()
        };
        let expected = r"### Cluster `` `a`\n# @all ``

````diff
~ description  a|b → \n```\n<img src=x> @team www.example.com
````

**Plan:** 1 change, no nodes to add, replace or remove.
";
        assert_eq!(preview.to_markdown(), expected);
    }
}
