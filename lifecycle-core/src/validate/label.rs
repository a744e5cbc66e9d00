//! Validation of labels, annotations and taints against the Kubernetes syntax rules.

use super::LazyJsonPointer;
use crate::model::Findings;
use crate::prelude::*;
use crate::{Code, Finding, PoolSpec};

const TAINT_EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

/// A name of up to 63 letters, digits, `-`, `_` and `.` that begins and ends with a letter or digit.
fn is_valid_label_name(text: &str) -> bool {
    let inner = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_' | b'.');
    let edge = |b: Option<&u8>| b.is_some_and(u8::is_ascii_alphanumeric);
    let bytes = text.as_bytes();
    bytes.len() <= 63
        && edge(bytes.first())
        && edge(bytes.last())
        && bytes.iter().all(|b| inner(*b))
}

/// A DNS subdomain: lower-case names joined by dots, 253 characters at most.
fn is_subdomain(text: &str) -> bool {
    let part = |part: &str| {
        let edge = |b: Option<&u8>| b.is_some_and(|b| b.is_ascii_lowercase() || b.is_ascii_digit());
        let bytes = part.as_bytes();
        let inner = |b: &u8| edge(Some(b)) || *b == b'-';
        edge(bytes.first()) && edge(bytes.last()) && bytes.iter().all(inner)
    };
    text.len() <= 253 && text.split('.').all(part)
}

fn is_valid_label_key(text: &str) -> bool {
    match text.split_once('/') {
        Some((prefix, name)) => is_subdomain(prefix) && is_valid_label_name(name),
        None => is_valid_label_name(text),
    }
}

fn is_valid_label_value(text: &str) -> bool {
    text.is_empty() || is_valid_label_name(text)
}

fn invalid_syntax_finding(what: &str, text: &str, path: String) -> Finding {
    let text: String = text.chars().take(80).collect();
    let message = format!("{what} {text:?} is not valid in Kubernetes");
    let hint = "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or digit; a key may have a prefix such as `example.com/`";
    Finding::with_hint_and_args(
        Code::LabelSyntax,
        path,
        message,
        hint,
        facts! {"text": text},
    )
}

pub(super) fn validate_labels(
    pool: &PoolSpec,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    for (key, value) in &pool.labels {
        let path = || format!("{path}/labels/{}", escape_pointer_token(key));
        if !is_valid_label_key(key) {
            findings.push(invalid_syntax_finding("label key", key, path()));
        }
        if !is_valid_label_value(value) {
            findings.push(invalid_syntax_finding("label value", value, path()));
        }
    }
}

/// Checks the annotations of the pool at this path. Their values may be any text.
pub(crate) fn check_annotation_keys(
    annotations: &BTreeMap<String, String>,
    pool: &str,
) -> Vec<Finding> {
    let invalid = annotations.keys().filter(|key| !is_valid_label_key(key));
    let findings = invalid.map(|key| {
        let path = format!("{pool}/annotations/{}", escape_pointer_token(key));
        invalid_syntax_finding("annotation key", key, path)
    });
    findings.collect()
}

pub(super) fn validate_taints(
    pool: &PoolSpec,
    path: LazyJsonPointer<'_>,
    findings: &mut Vec<Finding>,
) {
    let mut seen = BTreeSet::new();
    for (index, taint) in pool.taints.iter().enumerate() {
        let path = format_args!("{path}/taints/{index}");
        if !TAINT_EFFECTS.contains(&taint.effect.as_str()) {
            let effect: String = taint.effect.chars().take(80).collect();
            let message = format!("unknown taint effect {effect:?}");
            let hint = format!("use one of {}", TAINT_EFFECTS.join(", "));
            let path = format!("{path}/effect");
            let args = facts! {"effect": effect};
            findings.add(Code::TaintEffect, path, message, hint, args);
        }

        if !is_valid_label_key(&taint.key) {
            findings.push(invalid_syntax_finding(
                "taint key",
                &taint.key,
                format!("{path}/key"),
            ));
        }

        if let Some(value) = &taint.value
            && !is_valid_label_value(value)
        {
            findings.push(invalid_syntax_finding(
                "taint value",
                value,
                format!("{path}/value"),
            ));
        }

        if !seen.insert((&taint.key, &taint.effect)) {
            let key = &taint.key;
            let effect = &taint.effect;
            let message = format!("taint \"{key}\" with effect {effect} is listed twice");
            let path = path.to_string();
            findings.add(
                Code::Invalid,
                path,
                message,
                "remove the duplicate taint",
                facts! {},
            );
        }
    }
}
