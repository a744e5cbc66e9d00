//! Repair policy for unreachable machines in a machine pool.

use serde::{Deserialize, Serialize};

use super::reader::{New, Read};
use crate::prelude::*;
use crate::{Code, Finding, Millis, Pct};

/// Minimum time before automatic repair repeats the same step on the same machine: 24 hours, in milliseconds.
pub const TRIED_AGAIN_AFTER_MS: Millis = 86_400_000;

/// Repair steps to try on an unreachable in-use machine before `ready.replace_after_s` replaces it.
///
/// Steps run in order until the machine recovers, and a step without a delay is skipped. You can also request a restart
/// or a replacement at any time by labeling the Kubernetes node. The delays count only time in which a step could be
/// tried.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct Repair {
    /// Shut down and restart a machine after it has been unreachable for this many seconds. Default: skip this step.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub restart_after_s: Option<u32>,
    /// Power-cycle a machine after it has been unreachable for this many seconds. Default: skip this step.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub power_cycle_after_s: Option<u32>,
    /// Run the scripts in `repair.tests` on a machine after it has been unreachable for this many seconds. A machine
    /// that fails a test is not started again. Default: skip this step.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub test_after_s: Option<u32>,
    /// Names or tags of the MAAS testing scripts to run on a machine that has been unreachable for `test_after_s`
    /// seconds. Running the tests requires a MAAS admin API key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub tests: Vec<String>,
    /// Suspend repairs while more than this number or percentage of the pool's machines are unreachable. Many
    /// unreachable machines suggest a network failure, which repairing the machines would not fix. The limit is never
    /// less than one machine. Default: `40%`.
    #[serde(default = "default_max_unhealthy")]
    pub max_unhealthy: Pct,
    /// Kubernetes label (`key=value`) that you set on a node to have its machine restarted. palette-maas removes the
    /// label after the restart. An empty string disables restarts by label. Default:
    /// `nke.nvidia.com/reboot=requested-by-nvsentinel`.
    #[serde(default = "default_restart_label")]
    pub restart_label: String,
    /// Kubernetes label (`key=value`) that you set on a node to have its machine replaced. An empty string disables
    /// replacement by label. Default: `nke.nvidia.com/terminate=requested-by-nvsentinel`.
    #[serde(default = "default_replace_label")]
    pub replace_label: String,
    /// Move the pods and volumes of a failed machine to other nodes, by tainting its node as out of service once the BMC
    /// confirms that the machine is off. Fencing ignores PodDisruptionBudgets. It requires a `kubernetes` section, and
    /// `restart_after_s` or `power_cycle_after_s`. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub fence: bool,
}

fn default_max_unhealthy() -> Pct {
    Pct::Percent(40)
}

/// The default labels are those of NVSentinel's label provider.
fn default_restart_label() -> String {
    "nke.nvidia.com/reboot=requested-by-nvsentinel".to_owned()
}

fn default_replace_label() -> String {
    "nke.nvidia.com/terminate=requested-by-nvsentinel".to_owned()
}

impl Default for Repair {
    fn default() -> Self {
        Self {
            restart_after_s: None,
            power_cycle_after_s: None,
            test_after_s: None,
            tests: Vec::new(),
            max_unhealthy: default_max_unhealthy(),
            restart_label: default_restart_label(),
            replace_label: default_replace_label(),
            fence: false,
        }
    }
}

/// A step to recover an unreachable machine. Steps are tried in the order listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RepairStep {
    /// Shut the machine down and start it again.
    Restart,
    /// Power the machine off and on again.
    PowerCycle,
    /// Run MAAS hardware tests on the machine.
    Test,
}

impl Repair {
    /// Returns the enabled steps, each with its delay in seconds.
    fn enabled_steps(&self) -> impl Iterator<Item = (RepairStep, u32)> {
        let steps = [
            (RepairStep::Restart, self.restart_after_s),
            (RepairStep::PowerCycle, self.power_cycle_after_s),
            (RepairStep::Test, self.test_after_s),
        ];
        steps
            .into_iter()
            .filter_map(|(step, after_s)| Some((step, after_s?)))
    }

    /// Returns how many seconds a machine must be unreachable before the first repair step, or `None` if no step is
    /// enabled.
    #[must_use]
    pub fn first_s(&self) -> Option<u32> {
        self.enabled_steps().map(|(_, after_s)| after_s).min()
    }

    /// Returns the first invalid value or conflicting combination of fields.
    pub(super) fn first_field_error(&self, replace_after_s: Option<u32>) -> Option<Finding> {
        let mut before: Option<(&str, u32)> = None;
        let steps = [
            ("repair/restart_after_s", self.restart_after_s),
            ("repair/power_cycle_after_s", self.power_cycle_after_s),
            ("repair/test_after_s", self.test_after_s),
            ("ready/replace_after_s", replace_after_s),
        ];
        for (field, after_s) in steps {
            let Some(after_s) = after_s else { continue };
            if let Some((earlier, least_s)) = before.filter(|(_, least_s)| after_s <= *least_s) {
                let (_, name) = earlier.split_once('/').unwrap_or_default();
                let message = format!(
                    "`{}` must be greater than `{name}`, the delay of the previous repair step",
                    field.rsplit('/').next().unwrap_or(field)
                );
                let finding = Finding::new(Code::Invalid, field, message);
                return Some(finding.hint(format!("use a value greater than {least_s}")));
            }
            before = Some((field, after_s));
        }

        let (field, message, hint) = if self.tests.is_empty() && self.test_after_s.is_some() {
            let message = "`test_after_s` requires at least one test in `tests`";
            (
                "repair/tests",
                message,
                "list the tests to run, such as `tests: [smartctl-validate]`",
            )
        } else if !self.tests.is_empty() && self.test_after_s.is_none() {
            let message = "`tests` requires `test_after_s`";
            (
                "repair/test_after_s",
                message,
                "set `test_after_s` to the number of seconds that a machine may be unhealthy before it is tested",
            )
        } else if self.fence && self.restart_after_s.or(self.power_cycle_after_s).is_none() {
            (
                "repair/fence",
                "`fence` requires a repair step that powers the machine off",
                "set `restart_after_s` or `power_cycle_after_s`",
            )
        } else {
            let labels = [
                ("repair/restart_label", &self.restart_label),
                ("repair/replace_label", &self.replace_label),
            ];
            let is_wrong = |label: &&String| !label.is_empty() && label_of(label).is_none();
            let (field, _) = labels.into_iter().find(|(_, label)| is_wrong(label))?;
            (
                field,
                "the label must have the form `key=value`",
                "use a label such as `example.com/reboot=requested`",
            )
        };

        Some(Finding::new(Code::Invalid, field, message).hint(hint))
    }
}

/// Splits a `key=value` label into its key and value. Returns `None` if either is missing.
#[must_use]
pub fn label_of(text: &str) -> Option<(&str, &str)> {
    text.split_once('=')
        .filter(|(key, value)| !key.is_empty() && !value.is_empty())
}
