//! Who has cordoned a Node, and the patches that set and remove the driver's own cordon.
//!
//! The driver marks its cordon with an annotation on the Node. A marker can outlive its cordon, so it proves nothing by
//! itself: see [`Cordon::find`].

use lifecycle_core::Millis;
use lifecycle_core::repair::Phase;
use serde_json::{Map, Value, json};

use crate::kubernetes::core_v1::{Field, Node};
use crate::pools::store::annotations::{LEAVING, parse_timestamp};
use crate::pools::store::member::Member;
use crate::pools::store::service_annotation::SERVICE;

/// If `true`, the cluster autoscaler does not remove the Node.
pub(crate) const SCALE_DOWN_DISABLED: &str = "cluster-autoscaler.kubernetes.io/scale-down-disabled";

/// The previous value of [`SCALE_DOWN_DISABLED`], possibly empty. If this annotation is absent, a user set that one.
pub(crate) const PREVIOUS_SCALE_DOWN: &str = "palette-maas.scale-down-disabled";

/// A marker of this age needs no record in MAAS, because MAAS and Kubernetes are not read at the same time.
const RECENT_MARKER_MS: Millis = 15 * 60_000;

/// The cause of a Node's cordon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cordon {
    ByUser,
    ForRelease,
    /// For a restart or test, by a repair or a rolling restart.
    ForRestart,
}

impl Cordon {
    /// Returns the cause of the cordon on the Node of a machine, or `None` if the Node is schedulable.
    ///
    /// The cordon is the driver's only if the operation that marked it is still in progress, and no other client has
    /// cordoned the Node since.
    pub(crate) fn find(node: &Node, machine: &Member, now_ms: Millis) -> Option<Self> {
        if !node.spec.unschedulable {
            return None;
        }
        let is_current = |cause: &Self| {
            let Some(marker) = cause.marker() else {
                return false;
            };
            let marked_ms = parse_timestamp(&node.metadata.annotations, marker);
            let is_recent =
                marked_ms.is_some_and(|at| now_ms.saturating_sub(at) < RECENT_MARKER_MS);
            node.metadata.annotations.contains_key(marker)
                && (is_recent || cause.is_in_progress(machine))
                && !is_cordoned_by_other_client(node, marker)
        };
        let own = [Self::ForRelease, Self::ForRestart]
            .into_iter()
            .find(is_current);
        Some(own.unwrap_or(Self::ByUser))
    }

    const fn marker(self) -> Option<&'static str> {
        match self {
            Self::ByUser => None,
            Self::ForRelease => Some(LEAVING),
            Self::ForRestart => Some(SERVICE),
        }
    }

    fn is_in_progress(self, machine: &Member) -> bool {
        match self {
            Self::ByUser => false,
            // A redeployed machine can find the Node of its earlier installation.
            Self::ForRelease => machine.leaving.is_set() || !machine.joined.is_set(),
            Self::ForRestart => {
                let attempt = machine.incident.attempt.as_ref();
                attempt.is_some_and(|attempt| attempt.phase != Phase::Claimed)
                    || machine.has_unreadable_job
            }
        }
    }

    /// Returns the patch that cordons a schedulable Node for this cause.
    pub(crate) fn to_patch(self, now_ms: Millis) -> Value {
        let marker = self
            .marker()
            .map(|key| (key.to_owned(), now_ms.to_string().into()));
        json!({"metadata": {"annotations": Map::from_iter(marker)}, "spec": {"unschedulable": true}})
    }

    /// Returns the patch that removes this cause's marker, and the cordon if its `actual` cause is this one.
    pub(crate) fn removal_patch(self, node: &Node, actual: Option<Self>) -> Option<Value> {
        let marker = self
            .marker()
            .filter(|marker| node.metadata.annotations.contains_key(*marker))?;
        let mut patch = json!({"metadata": {"annotations": {marker: null}}});
        if actual == Some(self) {
            patch["spec"] = json!({"unschedulable": null});
        }
        Some(patch)
    }
}

/// Returns the patch that removes the markers which belong to no cordon, so that they claim no later cordon of a user.
pub(crate) fn stale_marker_patch(node: &Node, actual: Option<Cordon>) -> Option<Value> {
    let stale = [Cordon::ForRelease, Cordon::ForRestart].into_iter();
    let stale = stale
        .filter(|marker| Some(*marker) != actual)
        .filter_map(Cordon::marker);
    let stale = stale.filter(|marker| node.metadata.annotations.contains_key(*marker));
    let annotations: Map<_, _> = stale.map(|key| (key.to_owned(), Value::Null)).collect();
    // Another controller may be cordoning the Node at this moment.
    (!annotations.is_empty())
        .then(|| node.unless_modified(json!({"metadata": {"annotations": annotations}})))
}

/// Whether the API server attributes the cordon to another client than the marker, such as `kubectl`.
fn is_cordoned_by_other_client(node: &Node, marker: &str) -> bool {
    let marked_by = node.metadata.managers_of(Field::Annotation(marker));
    let cordoned_by = node.metadata.managers_of(Field::Unschedulable);
    !marked_by.is_empty()
        && cordoned_by
            .iter()
            .any(|manager| !marked_by.contains(manager))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pools::store::annotations::JOINED;

    const NOW_MS: Millis = 1_800_000_000_000;

    fn machine(annotations: &Value) -> Member {
        Member::parse(
            serde_json::from_value::<maas_client::Machine>(
                json!({"system_id": "abc123", "workload_annotations": annotations}),
            )
            .unwrap(),
            Default::default(),
        )
    }

    fn cordoned_node(marked_ms: Millis, managed_fields: &Value) -> Node {
        let metadata = json!({"annotations": {LEAVING: marked_ms.to_string()}, "managedFields": managed_fields});
        serde_json::from_value(json!({"metadata": metadata, "spec": {"unschedulable": true}}))
            .unwrap()
    }

    #[test]
    fn marker_of_a_finished_operation_claims_no_cordon() {
        let node = cordoned_node(NOW_MS - 86_400_000, &json!([]));
        let leaving = machine(&json!({JOINED: "1", LEAVING: "2"}));
        assert_eq!(
            Cordon::find(&node, &leaving, NOW_MS),
            Some(Cordon::ForRelease)
        );
        let staying = machine(&json!({JOINED: "1"}));
        assert_eq!(Cordon::find(&node, &staying, NOW_MS), Some(Cordon::ByUser));
        let patch = stale_marker_patch(&node, Some(Cordon::ByUser)).unwrap();
        assert_eq!(patch, json!({"metadata": {"annotations": {LEAVING: null}}}));
    }

    #[test]
    fn cordon_that_kubectl_has_set_again_belongs_to_the_user() {
        let marker = json!({"f:annotations": {format!("f:{LEAVING}"): {}}});
        let cordon = json!({"f:unschedulable": {}});
        let leaving = machine(&json!({JOINED: "1", LEAVING: "2"}));
        let own = json!([{"manager": "palette-maas", "fieldsV1": {"f:metadata": marker, "f:spec": cordon}}]);
        let found = Cordon::find(&cordoned_node(NOW_MS, &own), &leaving, NOW_MS);
        assert_eq!(found, Some(Cordon::ForRelease));
        let again = json!([
            {"manager": "palette-maas", "fieldsV1": {"f:metadata": marker}},
            {"manager": "kubectl", "fieldsV1": {"f:spec": cordon}},
        ]);
        let found = Cordon::find(&cordoned_node(NOW_MS, &again), &leaving, NOW_MS);
        assert_eq!(found, Some(Cordon::ByUser));
    }
}
