//! The message, arguments and evidence lines of a machine shortage.
use core::fmt::Display;

use serde::Deserialize;
use serde_json::Value;

use super::{count_with_noun, json_name};
use crate::prelude::*;
use crate::{Args, Constraint, PoolSpec, moment_text};

pub(crate) const SHORTAGE_HINT: &str =
    "add a matching machine, or lower the requirements of the pool";

/// Returns the message of `E_CAPACITY`. `kind` is `pool` or `cluster`.
pub(crate) fn shortage_message(
    kind: &str,
    name: &str,
    need: impl Display,
    found: impl Display,
) -> String {
    format!("not enough machines for {kind} \"{name}\": need {need}, found {found}")
}

/// Converts machine counts to the value of the `excluded_by` argument.
pub(crate) fn exclusion_counts_to_json(counts: &BTreeMap<Constraint, u32>) -> Value {
    let entries = counts
        .iter()
        .map(|(constraint, count)| (json_name(constraint), Value::from(*count)));
    Value::Object(entries.collect())
}

impl PoolSpec {
    /// Describes the machines that the pool requires, such as
    /// `4 CPUs, 8192 MiB memory, 100 GB disk, resource pool "default"`.
    #[must_use]
    pub fn requirements_text(&self) -> String {
        self.requirement_args().requirements_text()
    }

    pub(crate) fn requirement_args(&self) -> Args {
        let mut args = facts! {
            "cpu": self.min_cpu, "mem_mib": self.min_mem_mib, "disk_gb": self.min_disk_gb,
            "resource_pool": self.resource_pool.as_str(), "zones": self.azs.clone(),
        };
        if !self.tags.is_empty() {
            args.insert("tags", self.tags.clone().into());
        }
        for (name, value) in [("arch", &self.arch), ("reservation", &self.reservation)] {
            if let Some(value) = value {
                args.insert(name, value.as_str().into());
            }
        }
        args
    }
}

impl Args {
    /// Returns the labelled lines that explain a machine shortage, such as `("excluded", "2 with too few CPUs")`.
    ///
    /// The labels are `requires`, `excluded`, `becoming free` and `assigned elsewhere`. The list is empty for the
    /// arguments of any other problem.
    #[must_use]
    pub fn evidence(&self) -> Vec<(&'static str, String)> {
        if !self.contains_key("cpu") {
            return Vec::new();
        }
        let assigned = match self
            .u64_or_zero("fitting")
            .saturating_sub(self.u64_or_zero("available"))
        {
            0 => String::new(),
            count => {
                let machines = count_with_noun(count, "matching machine", "matching machines");
                format!("{machines}, to pools with a higher priority")
            }
        };
        let mut lines = vec![
            ("requires", self.requirements_text()),
            ("excluded", self.excluded_text()),
            ("becoming free", self.becoming_free_text()),
            ("assigned elsewhere", assigned),
        ];
        lines.retain(|(_, text)| !text.is_empty());
        lines
    }

    fn u64_or_zero(&self, name: &str) -> u64 {
        self[name].as_u64().unwrap_or(0)
    }

    fn requirements_text(&self) -> String {
        let mut parts = Vec::new();
        for (name, one, many) in [
            ("cpu", "CPU", "CPUs"),
            ("mem_mib", "MiB memory", "MiB memory"),
            ("disk_gb", "GB disk", "GB disk"),
        ] {
            if self.u64_or_zero(name) > 0 {
                parts.push(count_with_noun(self.u64_or_zero(name), one, many));
            }
        }

        parts.push(match self["resource_pool"].as_str() {
            None | Some("") => "any resource pool".to_owned(),
            Some(name) => format!("resource pool \"{name}\""),
        });

        for (name, label, separator) in [("zones", "zone", " or "), ("tags", "tag", " and ")] {
            let names = self[name]
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(Value::as_str);
            let names: Vec<String> = names.map(|name| format!("\"{name}\"")).collect();
            if !names.is_empty() {
                parts.push(format!("{label} {}", names.join(separator)));
            }
        }
        for (name, label) in [("arch", "architecture"), ("reservation", "reserved for")] {
            parts.extend(self[name].as_str().map(|value| format!("{label} {value}")));
        }

        parts.join(", ")
    }

    fn excluded_text(&self) -> String {
        let counts =
            BTreeMap::<Constraint, u32>::deserialize(&self["excluded_by"]).unwrap_or_default();
        let parts = counts
            .iter()
            .map(|(constraint, count)| format!("{count} {}", constraint.text()));
        parts.collect::<Vec<_>>().join(", ")
    }

    fn becoming_free_text(&self) -> String {
        let states = [
            ("returning", "being released"),
            ("quarantined", "quarantined"),
        ];
        let states = states
            .into_iter()
            .filter(|(name, _)| self.u64_or_zero(name) > 0);
        let mut parts: Vec<String> = states
            .map(|(name, state)| format!("{} {state}", self.u64_or_zero(name)))
            .collect();
        let first_ms = self["first_eta_ms"].as_i64();
        parts.extend(first_ms.map(|at| format!("the first at {}", moment_text(at))));
        parts.join(", ")
    }
}
