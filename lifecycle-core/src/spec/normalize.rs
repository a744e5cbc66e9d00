//! Normalization of SSH keys, user data and pack values, so that formatting changes do not replace nodes.

use saphyr_parser::{Event, Parser, ScalarStyle};
use serde_json::{Number, Value};

use crate::PoolRole;
use crate::prelude::*;

/// The byte order mark that some Windows editors write at the start of a UTF-8 file.
pub(super) const BYTE_ORDER_MARK: char = '\u{feff}';

/// Removes the comment from a public SSH key, keeping its options, type and key data. Keys with equal results grant the
/// same access.
#[must_use]
pub fn ssh_key(key: &str) -> String {
    let is_type = |word: &&str| {
        let kinds = ["ssh-", "ecdsa-", "sk-"];
        kinds.iter().any(|kind| word.starts_with(kind))
    };
    let words: Vec<&str> = key.split_whitespace().collect();
    let at = words.iter().position(is_type);
    let end = at.map_or(words.len(), |at| words.len().min(at + 2));
    words[..end].join(" ")
}

/// Normalizes cloud-init user data to LF line endings, with exactly one trailing newline.
///
/// Also removes a byte order mark, which would stop cloud-init from recognizing the first line.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::spec::user_data;
///
/// assert_eq!(user_data("\u{feff}#!/bin/sh\r\necho ready"), "#!/bin/sh\necho ready\n");
/// ```
#[must_use]
pub fn user_data(text: &str) -> String {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    let mut meant = text.replace("\r\n", "\n");
    let end = meant.trim_end_matches('\n').len();
    meant.truncate(end);
    if !meant.is_empty() {
        meant.push('\n');
    }
    meant
}

/// Normalizes a pack's YAML values for comparison, ignoring key order, comments, quoting and line endings. Text that is
/// not valid YAML only has its line endings normalized.
#[must_use]
pub fn pack_values(text: &str) -> String {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    canonical_yaml(text, PoolRole::ControlPlane, canonical_scalar)
        .unwrap_or_else(|| normalize_unparsed(text))
}

pub(super) fn is_yaml_mapping(text: &str) -> bool {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    // The canonical form has one line for each YAML document.
    canonical_yaml(text, PoolRole::ControlPlane, canonical_scalar)
        .is_some_and(|canonical| canonical.starts_with('{') && !canonical.contains('\n'))
}

/// Returns the line of the first syntax error.
pub(super) fn find_invalid_line(text: &str) -> Option<usize> {
    let error = Parser::new_from_str(text).find_map(Result::err)?;
    Some(error.marker().line())
}

/// Normalizes pack values like [`pack_values`], but omits the kubeadm settings that apply only to the control plane.
/// Changing those settings does not replace workers.
#[must_use]
pub fn worker_pack_values(text: &str) -> String {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    canonical_yaml(text, PoolRole::Worker, canonical_scalar)
        .unwrap_or_else(|| normalize_unparsed(text))
}

/// Normalizes pack values for revision hashes. Revisions are stored, so the output must never change: different
/// notations of a number or of null remain different values.
pub(super) fn pack_values_for_revision(text: &str) -> String {
    // Stored revisions include the byte order mark, which the parser would drop.
    let marked = text.strip_prefix(BYTE_ORDER_MARK);
    let marked = marked.map(|rest| format!("\u{e000}{rest}"));
    let read = marked.as_deref().unwrap_or(text);
    let canonical_yaml = canonical_yaml(read, PoolRole::ControlPlane, scalar_for_revision);
    canonical_yaml.map_or_else(
        || normalize_unparsed(text),
        |canonical_yaml| match marked {
            Some(_) => canonical_yaml.replace("\\u{e000}", "\\u{feff}"),
            None => canonical_yaml,
        },
    )
}

fn normalize_unparsed(text: &str) -> String {
    text.lines().collect::<Vec<_>>().join("\n")
}

/// Keys of `kubeadmconfig` that apply only to control-plane nodes.
const CONTROL_PLANE_KEYS: [&str; 3] = ["\"apiServer\"", "\"controllerManager\"", "\"scheduler\""];

/// Converts YAML to a canonical string. Returns `None` if the YAML is invalid or nested too deeply.
///
/// The control plane's form has every key. The workers' form omits the keys that affect only the control plane.
fn canonical_yaml(
    text: &str,
    role: PoolRole,
    value_of: fn(&str) -> Option<String>,
) -> Option<String> {
    const KUBEADM_CONFIG_KEY: &str = "\"kubeadmconfig\"";

    let for_workers = role == PoolRole::Worker;
    let mut open = vec![Vec::new()];
    for event in Parser::new_from_str(text) {
        let value = match event.ok()?.0 {
            Event::SequenceStart(..) | Event::MappingStart(..) if open.len() < 100 => {
                open.push(Vec::new());
                continue;
            }
            Event::SequenceStart(..) | Event::MappingStart(..) => return None,
            Event::SequenceEnd => format!("[{}]", open.pop()?.join(",")),
            Event::MappingEnd => {
                let parts: Vec<String> = open.pop()?;
                let key = open.last()?.last();
                let is_kubeadm = for_workers && key.is_some_and(|key| key == KUBEADM_CONFIG_KEY);
                let is_left_out = |field: &&[String]| match field {
                    [name, _] if is_kubeadm => CONTROL_PLANE_KEYS.contains(&name.as_str()),
                    [name, value] => for_workers && name == KUBEADM_CONFIG_KEY && value == "{}",
                    _ => false,
                };
                let fields = parts.chunks(2).filter(|field| !is_left_out(field));
                let mut fields: Vec<String> = fields.map(|field| field.join(":")).collect();
                fields.sort();
                format!("{{{}}}", fields.join(","))
            }
            Event::Scalar(text, style, anchor, tag) => {
                let is_plain = style == ScalarStyle::Plain;
                let is_absent = text.is_empty() && is_plain && anchor == 0 && tag.is_none();
                // Stored revisions use `~` for a missing value.
                let text = if is_absent { "~" } else { &*text };
                let value = if is_plain { value_of(text) } else { None };
                value.unwrap_or_else(|| format!("{text:?}"))
            }
            Event::Alias(anchor) => format!("*{anchor}"),
            _ => continue,
        };

        open.last_mut()?.push(value);
    }

    Some(open.concat().join("\n"))
}

/// Returns the canonical form of a plain YAML scalar that is null, a boolean or a number.
fn canonical_scalar(word: &str) -> Option<String> {
    match word {
        "" | "~" | "null" | "Null" | "NULL" => return Some("null".to_owned()),
        "true" | "True" | "TRUE" => return Some("true".to_owned()),
        "false" | "False" | "FALSE" => return Some("false".to_owned()),
        _ => {}
    }

    let (sign, digits) = match word.strip_prefix('-') {
        Some(digits) => (-1, digits),
        None => (1, word.strip_prefix('+').unwrap_or(word)),
    };
    let number = |digits: &str, radix| {
        let is_bare = digits.starts_with(|first: char| first.is_ascii_alphanumeric());
        match i128::from_str_radix(digits, radix) {
            Ok(number) if is_bare => Some(sign * number),
            _ => None,
        }
    };

    let whole = match (digits.strip_prefix("0x"), digits.strip_prefix("0o")) {
        (Some(digits), _) => number(digits, 16),
        (_, Some(digits)) => number(digits, 8),
        // Some YAML parsers read a number with a leading zero as octal.
        _ if digits.len() > 1 && digits.starts_with('0') => None,
        _ => number(digits, 10),
    };

    let broken = || {
        let number: Number = serde_json::from_str(word).ok()?;
        number.as_f64().map(|number| format!("{number:?}"))
    };
    whole.map(|number| number.to_string()).or_else(broken)
}

fn scalar_for_revision(word: &str) -> Option<String> {
    let is_value = matches!(word, "" | "~") || serde_json::from_str::<Value>(word).is_ok();
    is_value.then(|| word.to_owned())
}

/// Returns whether Cluster API continuously syncs this label key from a Machine to its Node. Other labels are set only
/// once, when the node joins.
#[must_use]
pub fn is_synchronised(key: &str) -> bool {
    let domain = key.split_once('/').map_or("", |(domain, _)| domain);
    let is_within = |parent: &str| {
        let rest = domain.strip_suffix(parent);
        rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    domain == "node-role.kubernetes.io"
        || is_within("node-restriction.kubernetes.io")
        || is_within("node.cluster.x-k8s.io")
}
