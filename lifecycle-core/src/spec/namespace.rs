//! The Kubernetes namespaces that Palette creates in a cluster, and their quotas.

use core::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::reader::{New, Read, Reader};
use super::tree::{Node, Value};
use crate::prelude::*;
use crate::{Code, Finding, is_id};

/// A Kubernetes namespace that Palette creates, with its resource quota.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct NamespaceDocument {
    /// Name of the namespace. A regular expression between slashes, such as `/team-.*/`, sets the quota of each
    /// matching namespace. A leading `~` selects the namespaces that do not match.
    pub name: String,
    /// Maximum number of CPU cores, such as `4` or `0.5`. A value of 0 removes the limit.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>", range(min = 0)))]
    pub cpu_cores: Option<CpuCores>,
    /// Maximum memory, in MiB. A value of 0 removes the limit.
    pub memory_mib: Option<u32>,
    /// Maximum number of NVIDIA GPUs. A value of -1 removes the limit.
    #[cfg_attr(feature = "schema", schemars(range(min = -1)))]
    pub gpu_limit: Option<i32>,
}

impl NamespaceDocument {
    /// Returns whether `name` is a regular expression.
    #[must_use]
    pub fn is_pattern(&self) -> bool {
        is_namespace_pattern(&self.name)
    }
}

pub(super) fn is_namespace_pattern(name: &str) -> bool {
    let pattern = name.strip_prefix('~').unwrap_or(name);
    pattern.len() > 2 && pattern.starts_with('/') && pattern.ends_with('/')
}

/// A number of CPU cores, with up to three decimal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CpuCores {
    millicores: u32,
}

impl CpuCores {
    /// Rounds to the nearest millicore. Returns `None` for a negative number, or for more than a million cores.
    #[must_use]
    pub fn new(cores: f64) -> Option<Self> {
        let millicores = (cores * 1000.0 + 0.5) as u32;
        (0.0..=1e6).contains(&cores).then_some(Self { millicores })
    }

    /// Returns the number of cores.
    #[must_use]
    pub fn get(self) -> f64 {
        f64::from(self.millicores) / 1000.0
    }
}

impl fmt::Display for CpuCores {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.get().fmt(f)
    }
}

impl Serialize for CpuCores {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.millicores.is_multiple_of(1000) {
            serializer.serialize_u32(self.millicores / 1000)
        } else {
            serializer.serialize_f64(self.get())
        }
    }
}

impl<'de> Deserialize<'de> for CpuCores {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let cores = Self::new(f64::deserialize(deserializer)?);
        cores.ok_or_else(|| serde::de::Error::custom("expected 0 to 1000000 CPU cores"))
    }
}

impl Read for CpuCores {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let cores = match &node.value {
            Value::Integer(cores) => *cores as f64,
            Value::Number(text) => text.parse().unwrap_or(f64::NAN),
            _ => return reader.report_wrong_type(node, path, "a number, such as 4 or 0.5"),
        };

        // A quota that is rounded to 0 would mean no limit.
        let rounded = Self::new(cores).filter(|rounded| rounded.millicores > 0 || cores == 0.0);
        rounded.or_else(|| {
            let hint = "use a number such as 4 or 0.5, or 0 for no limit";
            reader.report_invalid_value(node, path, "must be between 0.001 and 1000000", hint)
        })
    }
}

pub(super) fn is_namespace_name(name: &str) -> bool {
    is_id(name) && !name.starts_with('-') && !name.ends_with('-')
}

pub(super) fn invalid_namespace_name(path: String) -> Finding {
    Finding::new(Code::Invalid, path, "this is not a valid namespace name")
        .hint("use 1 to 63 lowercase letters, digits and dashes, with no dash at either end")
}

/// Finds the most common mistake in a regular expression. Palette decides about the rest of the syntax.
fn has_balanced_brackets(pattern: &str) -> bool {
    let mut open_groups = 0_usize;
    let mut is_in_class = false;
    let mut characters = pattern.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => _ = characters.next(),
            '[' | ']' => is_in_class = character == '[',
            _ if is_in_class => {}
            '(' => open_groups += 1,
            ')' if open_groups == 0 => return false,
            ')' => open_groups -= 1,
            _ => {}
        }
    }
    open_groups == 0 && !is_in_class
}

pub(super) fn check_namespaces(namespaces: &[NamespaceDocument]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut names = BTreeSet::new();
    for (index, namespace) in namespaces.iter().enumerate() {
        let path = |field: &str| format!("/namespaces/{index}/{field}");
        if !namespace.is_pattern() && !is_namespace_name(&namespace.name) {
            findings.push(invalid_namespace_name(path("name")));
        } else if !has_balanced_brackets(&namespace.name) {
            let finding = Finding::new(
                Code::Invalid,
                path("name"),
                "this regular expression has an unmatched bracket",
            );
            findings.push(finding.hint("close the bracket, or escape it with a backslash"));
        } else if !names.insert(&namespace.name) {
            let message = format!("namespace {:?} is listed twice", namespace.name);
            let finding = Finding::new(Code::DuplicateField, path("name"), message);
            findings.push(finding.hint("list each namespace only once"));
        }

        if namespace.gpu_limit.is_some_and(|limit| limit < -1) {
            let message = "`gpu_limit` must be at least -1";
            let finding = Finding::new(Code::Invalid, path("gpu_limit"), message);
            findings.push(finding.hint("use a number of GPUs, or -1 for no limit"));
        }
    }
    findings
}
