//! Formats plans as Markdown, for pull request comments.
//!
//! Text from users and servers appears only in code spans and fenced blocks. Backslash escapes would not be enough,
//! because GitHub and GitLab turn escaped text into mentions, issue references and links too.

use lifecycle_driver::{Line, LineKind, PlanView};
use sdk_transport::Error;
use sdk_transport::text::one_line;

use super::mask_secrets;
use crate::output::escape_control_chars;
use crate::output::plan_text::Layout;

/// Fenced blocks do not wrap, and a comment is about this wide.
const BLOCK_LAYOUT: Layout = Layout {
    width: Some(100),
    has_colour: false,
};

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

/// Formats the plans of several documents as one comment. An error comes with the name of its document.
pub(crate) fn format_comment(
    plans: &[Result<&PlanView, (&str, &Error)>],
    totals: &[Line],
) -> String {
    let separate = LIST_LIMITS.iter().map(|(steps, items)| {
        let texts = plans.iter().map(|plan| match plan {
            Ok(view) => format_plan(&view.shortened(*steps, *items)),
            Err((name, error)) => format_failure(name, error),
        });
        texts.collect::<Vec<_>>().join("\n")
    });
    let combined = |items| {
        let views: Vec<_> = plans.iter().flatten().copied().cloned().collect();
        let failures = plans.iter().filter_map(|plan| plan.err());

        format_plan(&PlanView::combined(&views, &failures.collect::<Vec<_>>()).shortened(0, items))
    };
    let mut texts = separate
        .chain([500, 100, 20, 1].into_iter().map(combined))
        .map(|text| mask_secrets(&text));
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
fn shorten_line(line: &mut Line) {
    let text = mask_secrets(&line.text);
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

fn format_plan(view: &PlanView) -> String {
    let mut parts = vec![format!("### {} {}\n", view.kind, code_span(&view.name))];
    let endpoints = view.describe_endpoints();
    if !endpoints.is_empty() {
        parts.push(format!("{}\n", code_span(&endpoints)));
    }
    let mut body = view.body().join(&Line::default());
    body.iter_mut().for_each(move_mark_to_first_column);
    body.iter_mut().for_each(shorten_line);
    if !body.is_empty() {
        let has_marks = body
            .iter()
            .any(|line| line.label.starts_with(['+', '-', '~']));
        let language = if has_marks { "diff" } else { "text" };
        parts.push(code_block(language, &BLOCK_LAYOUT.format(&body)));
    }
    let steps = view.step_lines();
    if !steps.is_empty() {
        let steps = code_block("text", &BLOCK_LAYOUT.format(&steps));
        parts.push(format!(
            "<details><summary>Steps</summary>\n\n{steps}\n</details>\n"
        ));
    }
    parts.extend(view.totals().iter().map(format_total));
    parts.join("\n")
}

/// Formats the error that prevented planning `name`.
fn format_failure(name: &str, error: &Error) -> String {
    let report = escape_control_chars(&format!("{}\n", error.report()));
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
    use lifecycle_driver::{Change, ClusterPreview};

    use super::*;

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
        assert_eq!(format_plan(&preview.view(false)), expected);
    }
}
