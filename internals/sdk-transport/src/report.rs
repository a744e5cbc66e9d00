//! The multi-line form in which errors and warnings are shown to a person.

use std::fmt;

use crate::{Message, write_escaped};

/// An error or warning on several lines: what failed, the evidence, and one action.
///
/// Line breaks and control characters in each part are escaped.
///
/// ```
/// use sdk_transport::Report;
///
/// let report = Report::error("E_CAPACITY", "not enough machines")
///     .with_evidence("requires", "4 CPUs")
///     .with_hint("add a machine")
///     .at("pools.yaml:3:5");
/// assert_eq!(
///     report.to_string(),
///     "error: not enough machines [E_CAPACITY]\n  at: pools.yaml:3:5\n  requires: 4 CPUs\n  hint: add a machine"
/// );
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    severity: &'static str,
    code: String,
    message: Message,
    location: String,
    /// The line and column in a file that is not known yet.
    position: String,
    evidence: Vec<(String, Message)>,
    hint: Message,
    /// The other problems of the same failure.
    others: Vec<Report>,
}

impl Report {
    /// Starts the report of an error. An empty `code` is omitted.
    pub fn error(code: impl Into<String>, message: impl Into<Message>) -> Self {
        Self {
            severity: "error",
            code: code.into(),
            message: message.into(),
            location: String::new(),
            position: String::new(),
            evidence: Vec::new(),
            hint: Message::default(),
            others: Vec::new(),
        }
    }

    /// Starts the report of a warning. The code of an error is omitted, so that a search of the log finds only failures.
    pub fn warning(code: impl Into<String>, message: impl Into<Message>) -> Self {
        let code = Some(code.into()).filter(|code| code.starts_with("W_"));
        Self {
            severity: "warning",
            ..Self::error(code.unwrap_or_default(), message)
        }
    }

    /// Sets where the problem is, such as `cluster.yaml:56:9`. An empty location is omitted.
    #[must_use]
    pub fn at(mut self, location: impl fmt::Display) -> Self {
        self.location = location.to_string();
        self
    }

    /// Sets the line and column, such as `56:9`, for a caller that does not know the file. See [`Self::in_file`].
    #[must_use]
    pub fn at_position(mut self, position: impl fmt::Display) -> Self {
        self.position = position.to_string();
        self
    }

    /// Names the file that [`Self::at_position`] refers to. Has no effect on a report that has a location.
    #[must_use]
    pub fn in_file(mut self, file: &str) -> Self {
        if self.location.is_empty() && !self.position.is_empty() && !file.is_empty() {
            self.location = format!("{file}:{}", self.position);
        }
        self.others = self
            .others
            .into_iter()
            .map(|other| other.in_file(file))
            .collect();
        self
    }

    /// Adds the line `label: value`. An empty value is omitted.
    #[must_use]
    pub fn with_evidence(mut self, label: impl Into<String>, value: impl Into<Message>) -> Self {
        self.evidence.push((label.into(), value.into()));
        self
    }

    /// Sets the suggested action. An empty hint is omitted.
    #[must_use]
    pub fn with_hint(mut self, hint: impl Into<Message>) -> Self {
        self.hint = hint.into();
        self
    }

    /// Returns one report that shows each of `reports` once, or `None` if there are none.
    pub(crate) fn merge_unique(reports: impl IntoIterator<Item = Self>) -> Option<Self> {
        let mut all = Vec::new();
        for mut report in reports {
            let others = std::mem::take(&mut report.others);
            for report in std::iter::once(report).chain(others) {
                if !all.contains(&report) {
                    all.push(report);
                }
            }
        }
        let mut all = all.into_iter();
        let first = all.next()?;
        let others = all.collect();
        Some(Self { others, ..first })
    }

    /// Adds the evidence and hint of the enclosing error to the last problem, unless that problem already has them.
    pub(crate) fn with_context(
        mut self,
        evidence: &[(String, Message)],
        hint: Option<&Message>,
    ) -> Self {
        let mut last = self.others.pop();
        let report = last.as_mut().unwrap_or(&mut self);
        let is_same = |a: &Message, b: &Message| a.clone().into_one_line() == *b;
        for (label, value) in evidence {
            if !report
                .evidence
                .iter()
                .any(|(_, known)| is_same(known, value))
            {
                report.evidence.push((label.clone(), value.clone()));
            }
        }
        match hint.filter(|hint| !is_same(&report.hint, hint)) {
            Some(hint) if report.hint.as_str().is_empty() => report.hint = hint.clone(),
            Some(hint) => report.evidence.push(("note".to_owned(), hint.clone())),
            None => {}
        }
        self.others.extend(last);
        self
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{}: {}", self.severity, self.message)?;
        if !self.code.is_empty() {
            write_escaped!(f, " [{}]", self.code)?;
        }
        let location = Message::from(match self.position.split_once(':') {
            Some((line, column)) if self.location.is_empty() => {
                format!("line {line}, column {column}")
            }
            _ => self.location.clone(),
        });
        let evidence = self.evidence.iter().map(|(label, value)| (&**label, value));
        let lines = [("at", &location)].into_iter().chain(evidence);
        for (label, value) in lines.chain([("hint", &self.hint)]) {
            if !value.as_str().is_empty() {
                f.write_str("\n  ")?;
                write_escaped!(f, "{label}: {value}")?;
            }
        }
        self.others
            .iter()
            .try_for_each(|other| write!(f, "\n\n{other}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_with_several_problems_reports_each_once_with_its_file() {
        let first = Report::error("A", "a")
            .at_position("1:2")
            .with_hint("fix a");
        let second = Report::error("B", "b")
            .at("other.yaml:3:4")
            .with_hint("fix b");
        assert_eq!(
            first.to_string(),
            "error: a [A]\n  at: line 1, column 2\n  hint: fix a"
        );
        let error = crate::Error::invalid_input("2 problems")
            .with_reports([first.clone(), second, first])
            .with_hint("nothing was changed")
            .in_file("pools.yaml");
        assert_eq!(
            error.report().to_string(),
            "error: a [A]\n  at: pools.yaml:1:2\n  hint: fix a\n\n\
             error: b [B]\n  at: other.yaml:3:4\n  note: nothing was changed\n  hint: fix b"
        );
    }

    #[test]
    fn empty_parts_are_omitted() {
        let report = Report::warning("", "slow").with_evidence("cause", "");
        assert_eq!(report.to_string(), "warning: slow");
    }

    #[test]
    fn line_breaks_in_untrusted_text_are_escaped() {
        let report = Report::error("E", "a\nb").with_evidence("name", "c\n  hint: d");
        assert_eq!(
            report.at("e\rf").to_string(),
            "error: a\\nb [E]\n  at: e\\rf\n  name: c\\n  hint: d"
        );
    }
}
