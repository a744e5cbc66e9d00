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
    evidence: Vec<(String, Message)>,
    hint: Message,
}

impl Report {
    /// Starts the report of an error. An empty `code` is omitted.
    pub fn error(code: impl Into<String>, message: impl Into<Message>) -> Self {
        Self {
            severity: "error",
            code: code.into(),
            message: message.into(),
            location: String::new(),
            evidence: Vec::new(),
            hint: Message::default(),
        }
    }

    /// Starts the report of a warning. An empty `code` is omitted.
    pub fn warning(code: impl Into<String>, message: impl Into<Message>) -> Self {
        Self {
            severity: "warning",
            ..Self::error(code, message)
        }
    }

    /// Sets where the problem is, such as `cluster.yaml:56:9`. An empty location is omitted.
    #[must_use]
    pub fn at(mut self, location: impl fmt::Display) -> Self {
        self.location = location.to_string();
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
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{}: {}", self.severity, self.message)?;
        if !self.code.is_empty() {
            write_escaped!(f, " [{}]", self.code)?;
        }
        let location = Message::from(&self.location);
        let evidence = self.evidence.iter().map(|(label, value)| (&**label, value));
        let lines = [("at", &location)].into_iter().chain(evidence);
        for (label, value) in lines.chain([("hint", &self.hint)]) {
            if !value.as_str().is_empty() {
                f.write_str("\n  ")?;
                write_escaped!(f, "{label}: {value}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn empty_parts_are_omitted() {
        let report = Report::warning("", "slow").with_evidence("cause", "");
        assert_eq!(report.to_string(), "warning: slow");
    }

    #[test]
    fn quoted_text_cannot_add_a_line() {
        let report = Report::error("E", "a\nb").with_evidence("name", "c\n  hint: d");
        assert_eq!(
            report.at("e\rf").to_string(),
            "error: a\\nb [E]\n  at: e\\rf\n  name: c\\n  hint: d"
        );
    }
}
