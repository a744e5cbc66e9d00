//! What becomes of pods when their node is drained: what `kubectl drain` and Cluster API do with them.

use std::collections::BTreeMap;

use lifecycle_core::Millis;
use sdk_transport::Error;
use serde::Deserialize;

use super::api::{Metadata, Pod};
use crate::drain_rule::{DrainBehavior, DrainRule, Labels};
use crate::kubernetes::ApiServer;

/// The label by which Cluster API leaves a pod alone (`skip`), or waits until it has ended by itself (`wait-completed`).
const DRAIN_LABEL: &str = "cluster.x-k8s.io/drain";
/// Every namespace has its name as a label, too.
const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// What becomes of a pod.
pub(super) enum PodAction {
    Skip,
    /// It runs to its end, because this says so.
    WaitCompleted(String),
    /// It is evicted after those with a lower number.
    Evict(i32),
}

impl PodAction {
    /// Cluster API waits for pods that run to their end as early as for those without an order.
    fn order(&self) -> i32 {
        match self {
            Self::Evict(order) => *order,
            Self::Skip | Self::WaitCompleted(_) => 0,
        }
    }
}

/// What Cluster API's rules say of the pods on one machine. There are none for machine pools, and for clusters in Palette.
#[derive(Default)]
pub(super) struct PodRules {
    /// By name.
    rules: Vec<DrainRule>,
    /// The labels of each namespace.
    namespaces: BTreeMap<String, Labels>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Namespace {
    metadata: Metadata,
}

impl Pod {
    pub(super) fn is_finished(&self) -> bool {
        matches!(&*self.status.phase, "Succeeded" | "Failed")
    }

    pub(super) fn is_terminating(&self) -> bool {
        self.metadata.deletion_timestamp.is_some()
    }
}

impl PodRules {
    /// With the namespaces of pods that were read before.
    pub(super) async fn load(api: &ApiServer, rules: &[DrainRule]) -> Result<Self, Error> {
        if rules.is_empty() {
            return Ok(Self::default());
        }
        let namespaces = api.list_if_permitted("kubernetes.namespaces", "/api/v1/namespaces");
        let namespaces = namespaces.await?.into_iter().flatten();
        Ok(Self {
            rules: rules.to_vec(),
            namespaces: namespaces
                .map(|Namespace { metadata }| (metadata.name, metadata.labels))
                .collect(),
        })
    }

    /// What becomes of a pod. Those of DaemonSets stay with their node, and mirror pods are the kubelet's own; then its label counts, and then the rules.
    pub(super) fn action_for(&self, pod: &Pod) -> PodAction {
        let Metadata {
            namespace,
            annotations,
            labels,
            owner_references,
            ..
        } = &pod.metadata;
        let mut owners = owner_references.iter();
        if annotations.contains_key("kubernetes.io/config.mirror")
            || owners.any(|owner| owner.controller && owner.kind == "DaemonSet")
        {
            return PodAction::Skip;
        }
        let label = labels.get(DRAIN_LABEL).map(|how| how.to_lowercase());
        match label.as_deref() {
            Some("skip") => return PodAction::Skip,
            Some("wait-completed" | "waitcompleted") => {
                return PodAction::WaitCompleted(format!("the label {DRAIN_LABEL}"));
            }
            _ => {}
        }
        let only_name = || Labels::from([(NAMESPACE_NAME_LABEL.to_owned(), namespace.clone())]);
        let of_namespace = self.namespaces.get(namespace).cloned();
        let of_namespace = of_namespace.unwrap_or_else(only_name);
        let mut rules = self.rules.iter();
        let found =
            rules.find_map(|rule| Some((rule, rule.policy_for_pod(labels, &of_namespace)?)));
        let Some((rule, treatment)) = found else {
            return PodAction::Evict(0);
        };
        match treatment.behavior {
            DrainBehavior::Drain => PodAction::Evict(treatment.order),
            DrainBehavior::Skip => PodAction::Skip,
            DrainBehavior::WaitCompleted => {
                PodAction::WaitCompleted(format!("the MachineDrainRule {}", rule.name()))
            }
        }
    }

    /// Whether a pod has to leave before its machine goes.
    pub(super) fn blocks_drain(&self, pod: &Pod, is_patient: bool, now: Millis) -> bool {
        let until = pod.metadata.deletion_timestamp;
        let is_overdue = until.is_some_and(|until| until.as_millisecond() <= now);
        !matches!(self.action_for(pod), PodAction::Skip)
            && !pod.is_finished()
            && (is_patient || !is_overdue)
    }

    /// Those whose turn it is, of all that have to leave, each with what becomes of it: the next ones wait until all of them are gone.
    pub(super) fn next_batch<'p>(&self, pods: &'p [Pod]) -> Vec<(&'p Pod, PodAction)> {
        let mut fates: Vec<_> = pods.iter().map(|pod| (pod, self.action_for(pod))).collect();
        let first = fates.iter().map(|(_, fate)| fate.order()).min();
        fates.retain(|(pod, fate)| Some(fate.order()) == first && !pod.is_terminating());
        fates
    }
}
