//! Output formats: a terminal with a progress bar, plain lines when piped, or JSON lines.

use std::io::Write;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use console::{Style, Term, style};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use lifecycle_core::{Plan, duration_text};
use lifecycle_driver::document::DocumentError;
use lifecycle_driver::progress::{Detail, ProgressLog, Tone};
use lifecycle_driver::{Check, CheckOutcome, Created, Difference, Event, EventKind, Problem};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::{Value, json};

const MAX_WIDTH: usize = 100;

#[derive(Clone, Copy, PartialEq)]
enum OutputMode {
    Terminal,
    Plain,
    Json,
}

/// Prints all user-facing output.
pub(crate) struct Reporter {
    mode: OutputMode,
    term: Term,
    bar: Mutex<Option<Bar>>,
}

struct Bar {
    bar: ProgressBar,
    log: ProgressLog,
    started_ms: i64,
    state: String,
    nodes: String,
}

impl Reporter {
    pub(crate) fn new(json: bool) -> Self {
        let term = Term::stdout();
        let mode = match (json, term.is_term()) {
            (true, _) => OutputMode::Json,
            (false, true) => OutputMode::Terminal,
            (false, false) => OutputMode::Plain,
        };
        Self {
            mode,
            term,
            bar: Mutex::new(None),
        }
    }

    /// Prints the heading of a demo stage.
    pub(crate) fn print_stage_heading(&self, number: u8, title: &str) {
        if self.mode == OutputMode::Json {
            return self
                .print_json(&json!({ "kind": "chapter", "number": number, "title": title }));
        }
        self.print_line("");
        self.print_line(&format!(
            "{}  {}",
            style(number).bold().cyan(),
            style(title).bold()
        ));
    }

    /// Prints a labelled value.
    pub(crate) fn print_labelled_value(&self, name: &str, text: &str) {
        if self.mode == OutputMode::Json {
            return self.print_json(&json!({ "kind": "fact", "name": name, "text": text }));
        }
        self.print_wrapped_line(&format!("   {:<14} {text}", style(name).dim()), 18);
    }

    /// Prints a success message.
    pub(crate) fn print_success(&self, name: &str, text: &str) {
        if self.mode == OutputMode::Json {
            return self.print_json(&json!({ "kind": "done", "name": name, "text": text }));
        }
        self.print_line(&format!("   {} {text}", style("✓").green()));
    }

    /// Prints a non-fatal problem.
    pub(crate) fn print_nonfatal_problem(&self, name: &str, text: &str) {
        if self.mode == OutputMode::Json {
            return self.print_json(&json!({ "kind": "problem", "name": name, "text": text }));
        }
        self.print_line(&format!("   {} {text}", style("✗").red()));
    }

    /// Prints a row of the preflight table, followed by its findings.
    pub(crate) fn print_preflight_check(&self, check: &Check, file: &str) {
        if self.mode == OutputMode::Json {
            return self.print_json_with_kind("check", check);
        }
        let mark = match check.outcome {
            CheckOutcome::Passed => style("✓").green(),
            CheckOutcome::Warned => style("!").yellow(),
            CheckOutcome::Failed => style("✗").red(),
            CheckOutcome::Skipped => style("-").dim(),
        };
        self.print_wrapped_line(
            &format!("   {mark} {:<16} {}", check.name.title(), check.summary),
            22,
        );
        for problem in &check.problems {
            self.print_finding(problem, file);
        }
    }

    /// Prints a finding and its position in the document.
    pub(crate) fn print_finding(&self, problem: &Problem, file: &str) {
        if self.mode == OutputMode::Json {
            return self.print_json_with_kind("problem", problem);
        }
        let place = match problem.position {
            Some(position) => format!("{file}:{position} {}: ", problem.path),
            None if problem.path.is_empty() => String::new(),
            None => format!("{file} {}: ", problem.path),
        };
        let colour = if problem.is_error() {
            Style::new().red()
        } else {
            Style::new().yellow()
        };
        self.print_line(&format!(
            "       {place}{}: {}",
            colour.apply_to(&problem.code),
            problem.message
        ));
        for evidence in &problem.evidence {
            self.print_line(&format!("         {}: {}", evidence.label, evidence.value));
        }
        if !problem.hint.is_empty() {
            self.print_line(&format!("         hint: {}", problem.hint));
        }
    }

    /// Prints a plan. JSON output has every action; text output uses `in_words`, which has only the actions on
    /// machines.
    pub(crate) fn print_plan(&self, plan: &Plan, in_words: &Plan) {
        if self.mode == OutputMode::Json {
            return self.print_json_with_kind("plan", plan);
        }
        let mut shown = in_words.clone();
        shown.alternatives.clear();
        for line in shown.to_string().lines().skip(1) {
            self.print_wrapped_line(&format!("   {line}"), 9);
        }
    }

    /// Prints how the rollout differed from its plan.
    pub(crate) fn print_plan_comparison(
        &self,
        planned_s: u32,
        observed_s: u32,
        differences: &[Difference],
    ) {
        if self.mode == OutputMode::Json {
            let comparison = serde_json::json!({
                "planned": {"duration_s": planned_s},
                "observed": {"duration_s": observed_s},
                "differences": differences,
            });
            return self.print_json_with_kind("comparison", &comparison);
        }
        if !differences.iter().any(Difference::is_worse) {
            self.print_success(
                "comparison",
                &format!(
                    "upgraded in {} (estimate: {}), within the planned time and machine counts",
                    duration_text(observed_s),
                    duration_text(planned_s)
                ),
            );
        }
        for difference in differences {
            let mark = if difference.is_worse() {
                style("✗").red()
            } else {
                style("≠").yellow()
            };
            self.print_line(&format!("   {mark} {difference}"));
        }
    }

    /// Prints a labelled value only as JSON, because the progress lines have already shown it.
    pub(crate) fn print_json_only_value(&self, name: &str, text: &str) {
        if self.mode == OutputMode::Json {
            self.print_labelled_value(name, text);
        }
    }

    /// Prints an empty line.
    pub(crate) fn print_blank_line(&self) {
        if self.mode != OutputMode::Json {
            self.print_line("");
        }
    }

    /// Prints a bold line.
    pub(crate) fn print_headline(&self, text: &str) {
        if self.mode == OutputMode::Json {
            return self.print_json(&json!({ "kind": "headline", "text": text }));
        }
        self.print_line("");
        self.print_line(&format!("{}", style(text).bold()));
    }

    /// Prints the expected rejection of a force delete.
    pub(crate) fn print_force_delete_rejection(&self, error: &Error) {
        if self.mode == OutputMode::Json {
            return self.print_json_with_kind("refused", &json!({ "code": error.code(), "message": error.message(), "hint": error.hint(), "details": error.details() }));
        }
        let bar = self.lock_progress_bar().as_ref().map(|bar| bar.bar.clone());
        let hint = error
            .hint()
            .map(|hint| format!("; {hint}"))
            .unwrap_or_default();
        let line = format!(
            "           {} force delete was rejected, as expected: {}: {}{hint}",
            style("✋").yellow(),
            error.code(),
            error.message()
        );
        match bar {
            Some(bar) => bar.suspend(|| self.print_wrapped_line(&line, 14)),
            None => self.print_wrapped_line(&line, 14),
        }
    }

    /// Prints a document's validation errors.
    pub(crate) fn print_document_errors(&self, error: &DocumentError) {
        if self.mode == OutputMode::Json {
            for finding in error.findings() {
                self.print_json_with_kind("mistake", finding);
            }
        }
        let _ = writeln!(std::io::stderr(), "{error}");
    }

    /// Prints a write request that a dry run intercepted.
    pub(crate) fn print_intercepted_request(&self, call: &Value) {
        if self.mode == OutputMode::Json {
            return self.print_json_with_kind("call", call);
        }
        let text = |name: &str| call.get(name).and_then(Value::as_str).unwrap_or_default();
        self.print_line(&format!(
            "   {} {}",
            style(text("method")).bold(),
            text("path")
        ));
        if let Some(body) = call.get("body").filter(|body| !body.is_null()) {
            let body = serde_json::to_string_pretty(body).unwrap_or_default();
            for line in body.lines() {
                self.print_line(&format!("      {}", style(line).dim()));
            }
        }
    }

    /// Shows the progress bar.
    pub(crate) fn start_progress(&self, now_ms: i64) {
        let bar = if self.mode == OutputMode::Terminal {
            ProgressBar::with_draw_target(
                Some(100),
                ProgressDrawTarget::term(self.term.clone(), 12),
            )
        } else {
            ProgressBar::hidden()
        };
        let width = if self.output_width() < 70 { 12 } else { 32 };
        let template =
            format!("   {{spinner:.cyan}} {{bar:{width}.cyan/dim}} {{percent:>3}} %  {{wide_msg}}");
        if let Ok(style) = ProgressStyle::with_template(&template) {
            bar.set_style(style.progress_chars("━╸─"));
        }
        bar.enable_steady_tick(Duration::from_millis(90));
        *self.lock_progress_bar() = Some(Bar {
            bar,
            log: ProgressLog::new(Detail::Normal),
            started_ms: now_ms,
            state: String::new(),
            nodes: String::new(),
        });
    }

    /// Removes the progress bar.
    pub(crate) fn clear_progress(&self) {
        if let Some(bar) = self.lock_progress_bar().take() {
            bar.bar.finish_and_clear();
        }
    }

    /// Prints a driver event, and updates the progress bar.
    pub(crate) fn print_event(&self, event: &Event) {
        if self.mode == OutputMode::Json {
            return self.print_json(event);
        }

        let mut guard = self.lock_progress_bar();
        let Some(bar) = guard.as_mut() else { return };
        let since = u64::try_from(event.at_ms.saturating_sub(bar.started_ms)).unwrap_or(0);
        let stamp = format!("+{}", lifecycle_core::clock_text(since));

        match &event.kind {
            EventKind::Progress {
                percent,
                done,
                total,
            } => {
                bar.bar.set_position(u64::from(*percent));
                bar.nodes = format!("{done}/{total}");
            }
            EventKind::State { state, health } => {
                bar.state = match health {
                    Some(health) => format!("{state}, {health}"),
                    None => state.clone(),
                };
            }
            _ => {}
        }

        let left = event.left_s.map_or_else(String::new, |seconds| {
            format!("  about {} left", lifecycle_core::duration_text(seconds))
        });
        bar.bar.set_message(format!(
            "{}  {}  {}{left}",
            bar.nodes,
            bar.state,
            style(&stamp).dim()
        ));

        let running = bar.bar.clone();
        let line = bar
            .log
            .line(event)
            .filter(|line| line.tone != Tone::Plain || is_completion_event(&event.kind));
        drop(guard);

        if let Some(line) = line {
            let text = match line.tone {
                Tone::Success => style(line.text).green(),
                Tone::Warning => style(line.text).yellow(),
                _ => style(line.text),
            };
            let line = format!("   {:>9}  {text}", style(stamp).dim());
            running.suspend(|| self.print_wrapped_line(&line, 14));
        }
    }

    /// Lists the created resources and how to remove them.
    pub(crate) fn print_created_resources(&self, created: &Created) {
        if self.mode == OutputMode::Json {
            let resources: Vec<Value> = created
                .resources()
                .iter()
                .map(|resource| {
                    json!({ "kind": resource.kind, "name": resource.name, "uid": resource.uid, "how_to_remove": resource.how_to_remove() })
                })
                .collect();
            return self.print_json_with_kind("exists", &json!({ "resources": resources }));
        }
        for resource in created.resources() {
            self.print_line(&format!("   {resource}"));
            self.print_line(&format!(
                "     {} {}",
                style("→").dim(),
                resource.how_to_remove()
            ));
        }
    }

    /// Removes the progress bar, and prints the error.
    pub(crate) fn print_operation_error(&self, error: &Error) {
        self.clear_progress();
        if self.mode == OutputMode::Json {
            self.print_json(
                &json!({ "kind": "failed", "code": error.code(), "message": error.to_string() }),
            );
        }
        self.print_error(&error.to_string());
    }

    /// Prints the final JSON event, on both success and failure.
    pub(crate) fn print_exit_event(&self, outcome: &str, exit_code: u8) {
        if self.mode == OutputMode::Json {
            self.print_json(
                &json!({ "kind": "ended", "outcome": outcome, "exit_code": exit_code }),
            );
        }
    }

    /// Prints a message to stderr, and also as an event in JSON mode.
    pub(crate) fn print_error(&self, message: &str) {
        if self.mode == OutputMode::Json {
            self.print_json(&json!({ "kind": "message", "text": message }));
        }
        let _ = writeln!(std::io::stderr(), "cluster-lifecycle: {message}");
    }

    fn output_width(&self) -> usize {
        match self.mode {
            OutputMode::Terminal => usize::from(self.term.size().1).clamp(40, MAX_WIDTH),
            OutputMode::Plain | OutputMode::Json => MAX_WIDTH,
        }
    }

    /// Prints a line that the terminal wraps. Write errors are ignored, so that a closed pipe does not stop the
    /// operation.
    fn print_line(&self, text: &str) {
        let _ = writeln!(std::io::stdout(), "{text}");
    }

    /// Prints a line that wraps at words, and continues at the column `indent`.
    fn print_wrapped_line(&self, text: &str, indent: usize) {
        self.print_line(&lifecycle_driver::Line::wrap_text(
            "",
            text,
            indent,
            self.output_width(),
        ));
    }

    fn print_json(&self, value: &impl Serialize) {
        if let Ok(text) = serde_json::to_string(value) {
            let _ = writeln!(std::io::stdout(), "{text}");
        }
    }

    fn print_json_with_kind(&self, kind: &str, value: &impl Serialize) {
        let mut value = serde_json::to_value(value).unwrap_or_default();
        if let Value::Object(fields) = &mut value {
            fields.insert("kind".to_owned(), kind.into());
        }
        self.print_json(&value);
    }

    fn lock_progress_bar(&self) -> std::sync::MutexGuard<'_, Option<Bar>> {
        self.bar.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Whether an event reports finished work. Work that has only started appears in the progress bar instead.
fn is_completion_event(kind: &EventKind) -> bool {
    match kind {
        EventKind::Step { .. } => false,
        EventKind::Node { state, .. } => state == "Gone",
        _ => true,
    }
}
