//! The message, arguments and evidence lines of a machine shortage.
use core::fmt::Display;

use super::count_with_noun;
use crate::prelude::*;
use crate::{Args, PoolSpec, moment_text};

pub(crate) const SHORTAGE_HINT: &str =
    "add a matching machine, or lower the requirements of the pool";

/// The hint for a machine that its pool must deploy again, and that no longer meets the pool's requirements.
pub(crate) const RESERVED_MISMATCH_HINT: &str = "change the pool's requirements or the machine so that they match, or remove the machine from the pool";

/// Returns the message of `E_CAPACITY`. `kind` is `pool` or `cluster`.
pub(crate) fn shortage_message(
    kind: &str,
    name: &str,
    need: impl Display,
    found: impl Display,
) -> String {
    format!("not enough machines for {kind} \"{name}\": need {need}, found {found}")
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
            CPU: self.min_cpu, MEM_MIB: self.min_mem_mib, DISK_GB: self.min_disk_gb,
            RESOURCE_POOL: self.resource_pool.as_str(), ZONES: self.azs.clone(),
        };
        if !self.tags.is_empty() {
            args.set(arg::TAGS, self.tags.clone());
        }
        for (key, value) in [
            (arg::ARCH, &self.arch),
            (arg::RESERVATION, &self.reservation),
        ] {
            if let Some(value) = value {
                args.set(key, value.as_str());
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
        if !self.has(arg::CPU) {
            return Vec::new();
        }
        let assigned = match self
            .count_or_zero(arg::FITTING)
            .saturating_sub(self.count_or_zero(arg::AVAILABLE))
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

    pub(crate) fn count_or_zero(&self, key: arg::Key<arg::Count>) -> u64 {
        self.read(key).unwrap_or(0)
    }

    fn requirements_text(&self) -> String {
        let mut parts = Vec::new();
        for (key, one, many) in [
            (arg::CPU, "CPU", "CPUs"),
            (arg::MEM_MIB, "MiB memory", "MiB memory"),
            (arg::DISK_GB, "GB disk", "GB disk"),
        ] {
            if self.count_or_zero(key) > 0 {
                parts.push(count_with_noun(self.count_or_zero(key), one, many));
            }
        }

        parts.push(match self.read(arg::RESOURCE_POOL) {
            None | Some("") => "any resource pool".to_owned(),
            Some(name) => format!("resource pool \"{name}\""),
        });

        for (key, label, separator) in [(arg::ZONES, "zone", " or "), (arg::TAGS, "tag", " and ")] {
            let names = self.read(key).into_iter().flatten();
            let names: Vec<String> = names.map(|name| format!("\"{name}\"")).collect();
            if !names.is_empty() {
                parts.push(format!("{label} {}", names.join(separator)));
            }
        }
        for (key, label) in [
            (arg::ARCH, "architecture"),
            (arg::RESERVATION, "reserved for"),
        ] {
            parts.extend(self.read(key).map(|value| format!("{label} {value}")));
        }

        parts.join(", ")
    }

    fn excluded_text(&self) -> String {
        let counts = self.read(arg::EXCLUDED_BY).unwrap_or_default();
        let parts = counts
            .iter()
            .map(|(constraint, count)| format!("{count} {}", constraint.text()));
        parts.collect::<Vec<_>>().join(", ")
    }

    fn becoming_free_text(&self) -> String {
        let states = [
            (arg::RETURNING, "being released"),
            (arg::QUARANTINED, "quarantined"),
        ];
        let states = states
            .into_iter()
            .filter(|(key, _)| self.count_or_zero(*key) > 0);
        let mut parts: Vec<String> = states
            .map(|(key, state)| format!("{} {state}", self.count_or_zero(key)))
            .collect();
        let first_ms = self.read(arg::FIRST_ETA_MS);
        parts.extend(first_ms.map(|at| format!("the first at {}", moment_text(at))));
        parts.join(", ")
    }
}
