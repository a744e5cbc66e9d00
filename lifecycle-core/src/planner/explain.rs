//! Construction of explanations from a rule, its facts and a message template.
use crate::prelude::*;
use crate::{Args, Explain, Millis, SubjectPath, Unblock, UnblockKind, Verdict};

use crate::fleet::NodeView;
use crate::model::DisplayNames;
use crate::planner::Rule;

/// Renders a message template. `{name}` inserts a fact, and `{name:machine|machines}` inserts a count with its noun.
///
/// Facts that identify a node or machine are shown by display name. Nodes are looked up in the cluster of `subject`.
pub(crate) fn render_template(
    names: DisplayNames<'_>,
    subject: &str,
    template: &str,
    facts: &Args,
) -> String {
    // Rendering dominates the cost of explanations, and searching bytes is faster than searching characters.
    let find = |text: &str, byte: u8| text.bytes().position(|b| b == byte);
    let mut out = String::with_capacity(template.len() + 32);
    let mut rest = template;

    while let Some(start) = find(rest, b'{') {
        let (before, after) = rest.split_at(start);
        out.push_str(before);
        let Some(end) = find(after, b'}') else {
            rest = after;
            break;
        };

        let name = &after[1..end];
        let (name, counted) = match find(name, b':') {
            Some(at) => (&name[..at], name[at + 1..].split_once('|')),
            None => (name, None),
        };

        match facts.get(name) {
            Some(serde_json::Value::String(s)) => {
                out.push_str(display_text(names, subject, name, s));
            }
            Some(serde_json::Value::Array(list)) => {
                let to_text = |value: &serde_json::Value| match value.as_str() {
                    Some(text) => display_text(names, subject, name, text).to_owned(),
                    None => value.to_string(),
                };
                let texts: Vec<String> = list.iter().map(to_text).collect();
                out.push_str(&texts.join(", "));
            }
            Some(value) => out.push_str(&format_non_string_fact(name, value)),
            None => out.push_str(&after[..=end]),
        }

        if let Some((one, many)) = counted {
            let is_one = facts.get(name).is_some_and(|n| *n == 1);
            out.push(' ');
            out.push_str(if is_one { one } else { many });
        }
        rest = &after[end + 1..];
    }

    out.push_str(rest);
    out
}

/// Formats a fact that is not a string. In a template, a name that ends in `_s` or `_ms` is a duration.
fn format_non_string_fact(fact: &str, value: &serde_json::Value) -> String {
    match value.as_u64() {
        Some(seconds) if fact.ends_with("_s") => crate::clock_text(seconds.saturating_mul(1000)),
        Some(ms) if fact.ends_with("_ms") => crate::clock_text(ms),
        _ => value.to_string(),
    }
}

/// Returns the text to show for a fact's value. The fact's name determines whether the value is an ID.
fn display_text<'a>(names: DisplayNames<'a>, subject: &str, fact: &str, value: &'a str) -> &'a str {
    match fact {
        "node" | "cordoned" | "member" => {
            let cluster = SubjectPath::parse(subject).cluster();
            names.node_name(cluster, value)
        }
        "machine" | "machines" => names.machine_name(value),
        _ => value,
    }
}

/// Builds an explanation from a subject, a rule, facts, and what would end the wait.
pub(crate) fn build_explanation(
    names: DisplayNames<'_>,
    verdict: Verdict,
    (subject, rule): (impl Into<String>, Rule),
    text: &str,
    facts: Args,
    until: impl Until,
) -> Explain {
    let mut unblocks_when = Vec::new();
    until.add_to(&mut unblocks_when);
    let subject = subject.into();
    Explain {
        message: render_template(names, &subject, text, &facts),
        subject,
        verdict,
        rule: rule.section().to_owned(),
        rule_name: rule.name().to_owned(),
        facts,
        unblocks_when,
    }
}

/// Something that ends a wait: an `UnblockKind` with optional arguments, a time, a node, an operator task, or a pair of
/// these.
pub(crate) trait Until {
    fn add_to(self, list: &mut Vec<Unblock>);
}

impl Until for (UnblockKind, Args) {
    fn add_to(self, list: &mut Vec<Unblock>) {
        let (kind, args) = self;
        list.push(Unblock { kind, args });
    }
}

impl Until for UnblockKind {
    fn add_to(self, list: &mut Vec<Unblock>) {
        (self, facts! {}).add_to(list);
    }
}

impl Until for Millis {
    fn add_to(self, list: &mut Vec<Unblock>) {
        (UnblockKind::Time, facts! {AT_MS: self}).add_to(list);
    }
}

impl Until for &NodeView<'_> {
    fn add_to(self, list: &mut Vec<Unblock>) {
        (UnblockKind::Node, facts! {NODE: self.id}).add_to(list);
    }
}

impl Until for &str {
    fn add_to(self, list: &mut Vec<Unblock>) {
        (UnblockKind::Operator, facts! {DO: self}).add_to(list);
    }
}

impl<A: Until, B: Until> Until for (A, B) {
    fn add_to(self, list: &mut Vec<Unblock>) {
        self.0.add_to(list);
        self.1.add_to(list);
    }
}

/// An `Until` value for explanations that wait for nothing.
pub(crate) const NO_UNBLOCK_CONDITION: Option<&str> = None;

impl<T: Until> Until for Option<T> {
    fn add_to(self, list: &mut Vec<Unblock>) {
        if let Some(until) = self {
            until.add_to(list);
        }
    }
}
