//! Prints plans as text. On a terminal they are coloured, and wrapped to its width.

use std::io::Write;

use console::{Style, Term};
use lifecycle_driver::stepwise::RunEstimate;
use lifecycle_driver::{Line, LineKind, PlanView};

use crate::output::wrapping::terminal_width;
use crate::output::{are_json_logs_enabled, mask_secrets};

/// The capabilities of an output stream. The default is plain text with lines of any length.
#[derive(Clone, Copy, Default)]
pub(crate) struct Layout {
    pub(crate) width: Option<usize>,
    pub(crate) has_colour: bool,
}

impl Layout {
    pub(crate) fn of_stdout() -> Self {
        Self::of(&Term::stdout(), console::colors_enabled())
    }

    fn of(stream: &Term, has_colour: bool) -> Self {
        let width = terminal_width(stream);
        Self { width, has_colour }
    }

    /// Formats each line, with a line break after it.
    pub(crate) fn format(self, lines: &[Line]) -> String {
        lines.iter().map(|line| self.format_line(line)).collect()
    }

    fn format_line(self, line: &Line) -> String {
        let style = style_of(line.kind).force_styling(self.has_colour);
        let label = style.apply_to(&line.label).to_string();
        line.wrapped(&label, self.width.unwrap_or(usize::MAX))
    }
}

fn style_of(kind: LineKind) -> Style {
    let style = Style::new();
    match kind {
        LineKind::Plain => style,
        LineKind::Heading => style.bold(),
        LineKind::Add => style.green(),
        LineKind::Update => style.yellow(),
        LineKind::Replace => style.magenta(),
        LineKind::Remove => style.red(),
        LineKind::Error => style.red().bold(),
        LineKind::Warning => style.yellow().bold(),
    }
}

/// Writes a plan to standard error, before it is applied.
pub(crate) fn log_plan(view: &PlanView) {
    if are_json_logs_enabled() {
        return log_lines!("{view}");
    }
    log_plan_lines(view.lines());
}

/// Writes the totals of several plans to standard error. `failed` documents have no plan.
pub(crate) fn log_totals(views: &[PlanView], failed: usize, estimate: Option<&RunEstimate>) {
    let lines = PlanView::totals_of_set(views, failed, estimate);
    if lines.is_empty() {
        return;
    }
    if are_json_logs_enabled() {
        return log_lines!("{}", Layout::default().format(&lines));
    }
    log_plan_lines(lines);
}

fn log_plan_lines(mut lines: Vec<Line>) {
    for line in &mut lines {
        for part in [&mut line.label, &mut line.columns, &mut line.text] {
            *part = mask_secrets(part);
        }
    }
    let layout = Layout::of(&Term::stderr(), console::colors_enabled_stderr());
    drop(writeln!(std::io::stderr(), "{}", layout.format(&lines)));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn added_machines() -> [Line; 1] {
        [Line {
            kind: LineKind::Add,
            label: "  + ".to_owned(),
            columns: "pool web  ".to_owned(),
            text: "node01, node02, node03, node04".to_owned(),
        }]
    }

    #[test]
    fn pipe_gets_one_plain_line() {
        let text = Layout::default().format(&added_machines());
        assert_eq!(text, "  + pool web  node01, node02, node03, node04\n");
    }

    #[test]
    fn terminal_gets_colour_and_a_hanging_indent() {
        let layout = Layout {
            width: Some(40),
            has_colour: true,
        };
        assert_eq!(
            layout.format(&added_machines()),
            "\x1b[32m  + \x1b[0mpool web  node01, node02, node03,\n              node04\n"
        );
    }
}
