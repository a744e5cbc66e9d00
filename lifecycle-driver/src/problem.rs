//! [`Problem`], its conversions to and from errors, and helpers for expected errors and name suggestions.

use std::collections::BTreeSet;
use std::fmt;

use call_definitions::data;
use lifecycle_core::spec::Located;
use lifecycle_core::spec::tree::{Position, Positions};
use lifecycle_core::{Args, Code, Constraint, Finding, Plan, Refusal, Severity, arg};
use sdk_transport::text::spelling::similarity;
use sdk_transport::{Error, ErrorKind, Message, Report, write_escaped};
use serde_json::{Value, json};

/// The engine's hint for too few machines. It cannot name a field, because it does not know the document.
const SHORTAGE_HINT: &str = "add a matching machine, or lower the requirements of the pool";

/// An error or warning with a stable code and, if it concerns the document, a position.
#[data(Eq)]
pub struct Problem {
    /// The stable code: an `E_…` or `W_…` code of the engine, or a client's code such as `UNAUTHORIZED`.
    pub code: String,
    /// Whether this is an error or a warning.
    pub severity: Severity,
    /// The line and column, if the document was parsed from text.
    pub position: Option<Position>,
    /// A JSON pointer into the document. Empty if the problem does not concern the document.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub path: String,
    /// The description of the problem.
    pub message: String,
    /// The facts that support the message, such as the requirements that no machine meets.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<Evidence>,
    /// The suggested fix.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub hint: String,
    /// The values that the message mentions, by name.
    #[serde(default, skip_serializing_if = "Args::is_empty")]
    pub args: Args,
    /// Copies of the texts above with their typed suggestions, if they have any.
    #[doc(hidden)]
    #[serde(skip)]
    pub typed_texts: Vec<Message>,
    /// The file that `position` refers to. Empty if it is unknown.
    #[doc(hidden)]
    #[serde(skip)]
    pub file: String,
}

/// A fact that supports the message of a [`Problem`]. It is printed as the line `label: value`.
#[data(Eq)]
pub struct Evidence {
    /// What the value is, such as `requires`. The wording can change between releases.
    pub label: String,
    /// The fact, such as `4 CPUs, 8192 MiB memory`.
    pub value: String,
}

impl Problem {
    /// Creates a problem with one of the engine's codes, at a JSON pointer.
    pub(crate) fn new(code: Code, path: impl Into<String>, message: impl Into<String>) -> Self {
        Finding::new(code, path, message).into()
    }

    pub(crate) fn from_error(error: &Error) -> Self {
        let lines: Vec<&str> = error.message().lines().map(str::trim).collect();
        let message = match lines.len() {
            1 => error.typed_message().clone(),
            _ => lines.join("; ").into(),
        };

        let mut problem = Self {
            code: error.code().to_owned(),
            severity: Severity::Error,
            position: None,
            path: String::new(),
            message: String::new(),
            evidence: Vec::new(),
            hint: String::new(),
            args: Args::new(),
            typed_texts: Vec::new(),
            file: String::new(),
        };

        problem.message = problem.store_suggestions(message);
        for (label, value) in error.evidence() {
            problem = problem.with_evidence(label, value.clone());
        }
        problem
            .with_evidence("operation", error.operation().unwrap_or_default())
            .hint(error.hint_message().cloned().unwrap_or_default())
    }

    fn store_suggestions(&mut self, message: Message) -> String {
        let text = message.as_str().to_owned();
        if message.suggestions().next().is_some() {
            self.typed_texts.push(message);
        }
        text
    }

    /// Returns `message` or `hint` with its suggestions, unless the field was changed after they were stored.
    pub(crate) fn to_message(&self, text: &str) -> Message {
        let stored = self
            .typed_texts
            .iter()
            .find(|message| message.as_str() == text);
        stored.cloned().unwrap_or_else(|| text.into())
    }

    /// Creates an error with any code.
    #[must_use]
    pub fn error(code: &str, message: impl Into<String>) -> Self {
        Self {
            code: code.to_owned(),
            ..Self::from_error(&Error::invalid_input(message.into()))
        }
    }

    /// Creates a warning with any code.
    #[must_use]
    pub fn warning(code: &str, message: impl Into<String>) -> Self {
        Self::error(code, message).into_warning()
    }

    pub(crate) fn with_path(mut self, path: impl Into<String>) -> Self {
        self.path = path.into();
        self
    }

    pub(crate) fn into_warning(mut self) -> Self {
        self.severity = Severity::Warning;
        self
    }

    pub(crate) fn hint(mut self, hint: impl Into<Message>) -> Self {
        self.hint = self.store_suggestions(hint.into());
        self
    }

    /// Adds to the hint that `ignore_blockers` passes this error.
    pub(crate) fn waivable(self) -> Self {
        let fix = self.to_message(&self.hint);
        let option = sdk_transport::Suggestion::Option("ignore_blockers");
        self.hint(sdk_transport::message![
            fix,
            ", or apply with ",
            option,
            " to start anyway"
        ])
    }

    /// Adds the line `label: value`, unless the value is empty.
    pub(crate) fn with_evidence(mut self, label: &str, value: impl Into<Message>) -> Self {
        let label = label.to_owned();
        let value = self.store_suggestions(value.into());
        if !value.is_empty() {
            self.evidence.push(Evidence { label, value });
        }
        self
    }

    pub(crate) fn with_arg<T: arg::ArgType>(
        mut self,
        key: arg::Key<T>,
        value: impl arg::IntoArg<T>,
    ) -> Self {
        self.args.set(key, value);
        self
    }

    /// Adds an argument that no code reads back, and that therefore has no typed key.
    pub(crate) fn arg(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.args.insert(name.to_owned(), value.into());
        self
    }

    pub(crate) fn with_position(mut self, positions: &Positions) -> Self {
        if !self.path.is_empty() && self.position.is_none() {
            self.position = positions.locate(&self.path);
        }
        if self.hint == SHORTAGE_HINT && self.path.starts_with('/') {
            let field = match self.path.split('/').collect::<Vec<_>>()[1..] {
                ["size" | "machines", ..] => "`machines`".to_owned(),
                ["control_plane", ..] => "control_plane.machines".to_owned(),
                [list @ ("workers" | "pools"), index, ..] => format!("{list}[{index}].machines"),
                _ => return self,
            };
            // A machine pool without requirements has none to lower, but is still limited to `default`.
            let excluded = self.args.read(arg::EXCLUDED_BY);
            let is_limited_by_default = self.path.starts_with("/pools/")
                && self.args.read(arg::RESOURCE_POOL) == Some("default")
                && excluded.is_some_and(|excluded| {
                    excluded.len() == 1 && excluded.contains_key(&Constraint::ResourcePool)
                });
            self.hint = if is_limited_by_default {
                format!("to use any resource pool, set `resource_pool: \"\"` in {field}")
            } else {
                format!("add a matching machine, or lower the requirements in {field}")
            };
        }
        self
    }

    /// Names the file that `position` refers to, for [`report`](Self::report).
    pub fn set_file(&mut self, file: &str) {
        file.clone_into(&mut self.file);
    }

    /// Returns whether both describe the same fault, with any severity.
    pub(crate) fn is_same_fault(&self, other: &Self) -> bool {
        // The preflight check and the engine each count the machines of a pool.
        let pool = self.args.read(arg::POOL);
        let is_same_shortage = self.code == Code::Capacity.as_str()
            && pool.is_some()
            && pool == other.args.read(arg::POOL);
        let has_same_text = self.path == other.path && self.message == other.message;
        self.code == other.code && (is_same_shortage || has_same_text)
    }

    /// Returns the problem on separate lines, for a person to read. `Display` gives one line, for logs.
    #[must_use]
    pub fn report(&self) -> Report {
        let message = self.to_message(&self.message);
        let mut report = if self.is_error() {
            Report::error(&self.code, message)
        } else {
            Report::warning(&self.code, message)
        };
        for Evidence { label, value } in &self.evidence {
            report = report.with_evidence(label, self.to_message(value));
        }
        let report = match self.position {
            Some(position) => report.at_position(position).in_file(&self.file),
            // The engine also uses `path` for the IDs of clusters and pools, which are not locations.
            None if !self.path.starts_with('/') => report,
            None => report.at(format!("{} {}", self.file, self.path).trim_start()),
        };
        report.with_hint(self.to_message(&self.hint))
    }

    /// Returns whether this is an error, which you must fix before the operation can start.
    #[must_use]
    pub fn is_error(&self) -> bool {
        self.severity == Severity::Error
    }

    /// Returns the error that a plan has announced with this warning.
    #[doc(hidden)]
    #[must_use]
    pub fn to_error(&self) -> Error {
        problems_to_error(&[Self {
            severity: Severity::Error,
            ..self.clone()
        }])
    }
}

impl From<Located<Finding>> for Problem {
    fn from(finding: Located<Finding>) -> Self {
        Self {
            position: finding.position,
            ..finding.item.into()
        }
    }
}

impl From<Finding> for Problem {
    fn from(finding: Finding) -> Self {
        let evidence = finding.args.evidence().into_iter();
        Self {
            code: finding.code.as_str().to_owned(),
            severity: finding.severity,
            position: None,
            path: finding.path,
            message: finding.message,
            evidence: evidence
                .map(|(label, value)| Evidence {
                    label: label.to_owned(),
                    value,
                })
                .collect(),
            hint: finding.hint,
            args: finding.args,
            typed_texts: Vec::new(),
            file: String::new(),
        }
    }
}

/// `12:5: E_CAPACITY: message (hint)`. Shows the path if there is no position. A warning omits an error's code.
impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.position {
            Some(position) => write_escaped!(f, "{position}: ")?,
            None if !self.path.is_empty() => write_escaped!(f, "{}: ", self.path)?,
            None => {}
        }
        if self.is_error() || self.code.starts_with("W_") {
            write_escaped!(f, "{}: ", self.code)?;
        }
        write_escaped!(f, "{}", self.to_message(&self.message))?;
        for Evidence { label, value } in &self.evidence {
            write_escaped!(f, "; {label}: {}", self.to_message(value))?;
        }
        if !self.hint.is_empty() {
            write_escaped!(f, " ({})", self.to_message(&self.hint))?;
        }
        Ok(())
    }
}

/// Converts findings to problems with their positions in the document.
pub(crate) fn locate_findings(findings: Vec<Finding>, positions: &Positions) -> Vec<Problem> {
    let problems = findings.into_iter().map(Problem::from);
    problems
        .map(|problem| problem.with_position(positions))
        .collect()
}

/// Converts an error of the engine to the error type of the clients and drivers: `.map_err(refusal_to_error)?`.
///
/// An invalid argument becomes [`InvalidInput`](ErrorKind::InvalidInput). Any other refusal keeps its code.
#[must_use]
pub fn refusal_to_error(refusal: Refusal) -> Error {
    if refusal.args.read(arg::ARGUMENT).is_some() {
        bad_argument_to_error(refusal)
    } else {
        plan_rejection_to_error(refusal)
    }
}

pub(crate) fn plan_rejection_to_error(refusal: Refusal) -> Error {
    let details = json!({ "args": refusal.args, "retry_after_ms": refusal.retry_after_ms });
    let mut error = Error::refused(refusal.code.as_str(), refusal.message)
        .with_details(details)
        .with_retry_after(refusal.retry_after_ms.map(std::time::Duration::from_millis))
        .with_retryable(refusal.retry_after_ms.is_some());
    for (label, value) in refusal.args.evidence() {
        error = error.with_evidence(label, value);
    }
    if !refusal.hint.is_empty() {
        error = error.with_hint(refusal.hint);
    }
    error
}

/// Converts the error of one of the engine's short calls, which is always about an argument.
pub(crate) fn bad_argument_to_error(refusal: Refusal) -> Error {
    Error::invalid_input(refusal.message)
        .with_details(json!({"argument": refusal.args.read(arg::ARGUMENT), "code": refusal.code}))
        .with_hint(refusal.hint)
}

pub(crate) fn problems_from_error(error: &Error) -> Vec<Problem> {
    let listed = error.details().and_then(|details| details.get("problems"));
    let listed =
        listed.and_then(|problems| serde_json::from_value::<Vec<Problem>>(problems.clone()).ok());
    let Some(mut problems) = listed else {
        let mut problem = Problem::from_error(error);
        let args = error
            .details()
            .and_then(|details| details.get("args"))
            .cloned()
            .unwrap_or_default();
        problem.args = serde_json::from_value(args).unwrap_or_default();
        return vec![problem];
    };
    for problem in &mut problems {
        let evidence = problem.evidence.iter().map(|evidence| &evidence.value);
        let texts = evidence.chain([&problem.message, &problem.hint]);
        let is_own = |typed: &&Message| texts.clone().any(|text| text == typed.as_str());
        let typed_texts = error.detail_messages().iter().filter(is_own);
        problem.typed_texts = typed_texts.cloned().collect();
    }
    problems
}

/// Combines problems into one error with the kind and code of the first. The message and `problems` list all of them.
pub(crate) fn problems_to_error(problems: &[Problem]) -> Error {
    let errors: Vec<&Problem> = problems.iter().filter(|p| p.is_error()).collect();
    let Some(first) = errors.first() else {
        return Error::refused(Code::Invalid.as_str(), "the document cannot be applied");
    };

    let message = first.to_message(&first.message);
    let error = match ErrorKind::ALL.iter().find(|kind| kind.code() == first.code) {
        Some(kind) => Error::new(*kind, message),
        None => Error::refused(first.code.clone(), message),
    };
    let typed_texts = errors.iter().flat_map(|problem| &problem.typed_texts);
    let error = error
        .with_details(json!({ "problems": errors }))
        .with_reports(errors.iter().map(|problem| problem.report()))
        .with_detail_messages(typed_texts.cloned().collect());

    if errors.len() > 1 {
        let lines = errors.iter().map(|problem| format!("  {problem}"));
        let heading = format!("{} problems:", errors.len());
        return error.with_lines(std::iter::once(heading).chain(lines));
    }

    let error = first.evidence.iter().fold(error, |error, evidence| {
        error.with_evidence(&evidence.label, first.to_message(&evidence.value))
    });
    if first.hint.is_empty() {
        error
    } else {
        error.with_hint(first.to_message(&first.hint))
    }
}

/// Combines the problems in a file into one `INVALID_INPUT` error, with one line for each in its message.
pub(crate) fn problems_to_input_error(all: &[Problem]) -> Error {
    let (shown, others) = all.split_at(all.len().min(MAX_SHOWN_ERRORS));
    let rest = (!others.is_empty()).then(|| {
        Problem::error(
            Code::Limit.as_str(),
            describe_unshown(others.len(), "problem"),
        )
    });
    let problems = [shown, rest.as_slice()].concat();
    let lines = problems
        .iter()
        .map(|problem| match (&*problem.file, problem.position) {
            ("", _) => problem.to_string(),
            (file, Some(_)) => format!("{file}:{problem}"),
            (file, None) => format!("{file}: {problem}"),
        });
    let reports = problems.iter().map(|problem| match problem.position {
        None if !problem.file.is_empty() && !problem.path.starts_with('/') => {
            problem.report().at(&problem.file)
        }
        _ => problem.report(),
    });
    Error::invalid_input("")
        .with_lines(lines)
        .with_reports(reports)
        .with_details(json!({ "problems": all }))
}

/// The number of problems of a document, and of invalid documents, that a message shows. The details list all.
pub(crate) const MAX_SHOWN_ERRORS: usize = 20;

pub(crate) fn describe_unshown(count: usize, noun: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} more {noun}{plural} not shown; the limit is {MAX_SHOWN_ERRORS}")
}

pub(crate) fn plan_blocking_problems(plan: &Plan) -> Vec<Problem> {
    if plan.feasible {
        return Vec::new();
    }
    plan.blockers
        .iter()
        // A plan that is only too long to list is not blocked.
        .filter(|finding| finding.code != Code::MaxSteps)
        .map(|finding| Problem {
            severity: Severity::Error,
            ..finding.clone().into()
        })
        .collect()
}

pub(crate) fn ignore_error_kinds<T>(
    kinds: &[ErrorKind],
    result: Result<T, Error>,
) -> Result<Option<T>, Error> {
    match result {
        Err(error) if kinds.contains(&error.kind()) => Ok(None),
        result => result.map(Some),
    }
}

pub(crate) fn none_if_not_found<T>(result: Result<T, Error>) -> Result<Option<T>, Error> {
    ignore_error_kinds(&[ErrorKind::NotFound], result)
}

pub(crate) fn most_similar_name<'a>(
    wrong: &str,
    known: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    // The cost of a comparison is the product of both lengths.
    const MAX_COMPARED_BYTES: usize = 256;
    known
        .into_iter()
        .filter(|name| name.len().max(wrong.len()) <= MAX_COMPARED_BYTES)
        .map(|name| (similarity(wrong, name), name))
        .filter(|(similarity, _)| *similarity > 0.5)
        .max_by(|(a, _), (b, _)| a.total_cmp(b))
        .map(|(_, name)| name)
}

pub(crate) fn did_you_mean_hint<'a>(
    wrong: &str,
    known: impl IntoIterator<Item = &'a str> + Clone,
) -> String {
    if let Some(name) = most_similar_name(wrong, known.clone()) {
        return format!("did you mean \"{name}\"?");
    }
    let names: BTreeSet<&str> = known.into_iter().collect();
    let names: Vec<&str> = names.into_iter().collect();
    match names.len() {
        0 => "create it first; none exists yet".to_owned(),
        1..=10 => format!("use one of: {}", names.join(", ")),
        n => format!("use one of: {} and {} more", names[..10].join(", "), n - 10),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use lifecycle_core::Constraint;
    use sdk_transport::suggestion::sync_scope;
    use sdk_transport::{Suggestion, message};

    use super::*;

    #[test]
    fn shortage_is_reported_with_requirements_exclusions_and_the_field_to_change() {
        let mut finding =
            Finding::new(Code::Capacity, "/workers/1/size", "too few").hint(SHORTAGE_HINT);
        let excluded = BTreeMap::from([(Constraint::ResourcePool, 14), (Constraint::Memory, 6)]);
        let args = json!({
            "cpu": 1, "mem_mib": 8192, "disk_gb": 0, "resource_pool": "default", "zones": ["a", "b"], "tags": [],
            "arch": null, "available": 2, "fitting": 3, "excluded_by": excluded,
        });
        finding.args = serde_json::from_value(args).unwrap();
        let mut problem = Problem::from(finding).with_position(&Positions::default());
        problem.position = Some(Position {
            line: 56,
            column: 9,
        });

        assert_eq!(
            problems_to_error(&[problem])
                .in_file("cluster.yaml")
                .report()
                .to_string(),
            r#"error: too few [E_CAPACITY]
  at: cluster.yaml:56:9
  requires: 1 CPU, 8192 MiB memory, resource pool "default", zone "a" or "b"
  excluded: 14 in another resource pool, 6 with too little memory
  assigned elsewhere: 1 matching machine, to pools with a higher priority
  hint: add a matching machine, or lower the requirements in workers[1].machines"#
        );
    }

    #[test]
    fn problem_keeps_its_suggestions_when_converted_to_an_error_and_back() {
        let error = Error::refused("E_X", message![Suggestion::Option("a"), " is low"])
            .with_hint(Suggestion::Retry);
        let problem = Problem::from_error(&error);
        for problems in [
            vec![problem.clone()],
            vec![problem, Problem::new(Code::Invalid, "", "other")],
        ] {
            let restored = problems_from_error(&problems_to_error(&problems));
            assert_eq!(restored, problems);
            let text = sync_scope(|_| Some("X".to_owned()), || restored[0].to_string());
            assert_eq!(text, "E_X: X is low (X)");
        }
    }
}
