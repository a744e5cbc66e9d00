//! Reports the edits of a cluster document that do not reach the running nodes. The field table says which those are.

use lifecycle_core::spec::{EditEffect, Field, Replaces};
use lifecycle_core::{Code, ManagedBy};
use serde_json::Value;

use super::diff::FieldDiff;
use crate::problem::Problem;

impl FieldDiff {
    /// Returns what this edit does to a running cluster. `document` is the edited document.
    pub(crate) fn effect(&self, document: &Value, back_end: ManagedBy) -> Option<EditEffect> {
        // The table describes bare-metal machines. A VM is composed with a disk of this size.
        let pool = self
            .path
            .strip_suffix("/machines/min_disk_gb")
            .and_then(|pool| document.pointer(pool));
        if pool.is_some_and(|pool| pool["on_vm_hosts"] == true) {
            return Some(EditEffect::ReplacesNodes(Replaces::Pool));
        }

        Some(Field::of_cluster(&self.path)?.effect(back_end))
    }

    /// Returns the warning or the error for an edit with this effect, if it needs one.
    pub(crate) fn explain_effect(&self, effect: EditEffect) -> Option<Problem> {
        let name = self.name();
        match effect {
            EditEffect::NoEffect(reason) => Some(self.no_effect_warning(reason)),
            EditEffect::FutureNodes(reason) => {
                let message = format!("changing `{name}` affects only future nodes");
                Some(
                    Problem::new(Code::LeftOut, &self.path, message)
                        .with_evidence("reason", reason),
                )
            }
            EditEffect::Refused(remedy) => {
                let message = format!("cannot change `{name}` of an existing cluster");
                Some(
                    Problem::new(Code::Unsupported, &self.path, message)
                        .with_evidence("change", self.describe_change())
                        .hint(remedy),
                )
            }
            _ => None,
        }
    }
}
