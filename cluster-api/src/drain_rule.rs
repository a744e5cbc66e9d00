//! Cluster API's `MachineDrainRule`, and the label selectors that match it to machines and pods.

use std::collections::BTreeMap;

use serde::Deserialize;

/// The labels of a Kubernetes object.
pub type Labels = BTreeMap<String, String>;

/// A `MachineDrainRule`. If several rules match a pod, the first by name applies.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct DrainRule {
    metadata: RuleMetadata,
    spec: RuleSpec,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
struct RuleMetadata {
    name: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
struct RuleSpec {
    drain: DrainPolicy,
    #[serde(default)]
    machines: Vec<ScopedSelector>,
    #[serde(default)]
    pods: Vec<ScopedSelector>,
}

/// How a drain treats the pods that a rule selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct DrainPolicy {
    /// The action for each pod.
    pub behavior: DrainBehavior,
    /// Pods with a lower order are evicted first.
    #[serde(default)]
    pub order: i32,
}

/// The action of a drain for one pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum DrainBehavior {
    /// Evict the pod.
    Drain,
    /// Ignore the pod.
    Skip,
    /// Wait until the pod completes.
    WaitCompleted,
}

/// Selects objects by their own labels and by those of their cluster or namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
struct ScopedSelector {
    selector: LabelSelector,
    #[serde(alias = "clusterSelector", alias = "namespaceSelector")]
    outer: LabelSelector,
}

/// A Kubernetes label selector. An empty selector matches everything.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct LabelSelector {
    match_labels: Labels,
    match_expressions: Vec<Expression>,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
struct Expression {
    key: String,
    operator: Operator,
    #[serde(default)]
    values: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
enum Operator {
    In,
    NotIn,
    Exists,
    DoesNotExist,
}

impl Expression {
    fn matches(&self, labels: &Labels) -> bool {
        let value = labels.get(&self.key);
        let is_named = value.is_some_and(|value| self.values.contains(value));
        match self.operator {
            Operator::In => is_named,
            Operator::NotIn => !is_named,
            Operator::Exists => value.is_some(),
            Operator::DoesNotExist => value.is_none(),
        }
    }
}

impl LabelSelector {
    /// Returns whether it selects an object with these labels.
    pub fn matches(&self, labels: &Labels) -> bool {
        let mut wanted = self.match_labels.iter();
        wanted.all(|(key, value)| labels.get(key) == Some(value))
            && self
                .match_expressions
                .iter()
                .all(|expression| expression.matches(labels))
    }
}

/// An empty list matches everything.
fn matches_any_selector(any_of: &[ScopedSelector], labels: &Labels, outer: &Labels) -> bool {
    let mut each = any_of.iter();
    any_of.is_empty() || each.any(|term| term.selector.matches(labels) && term.outer.matches(outer))
}

impl DrainRule {
    /// Returns the name of the rule.
    pub fn name(&self) -> &str {
        &self.metadata.name
    }

    /// Returns whether the rule selects a Machine with these labels.
    pub fn applies_to_machine(&self, labels: &Labels, cluster_labels: &Labels) -> bool {
        matches_any_selector(&self.spec.machines, labels, cluster_labels)
    }

    /// Returns the rule's policy if it selects a pod with these labels.
    pub fn policy_for_pod(
        &self,
        labels: &Labels,
        namespace_labels: &Labels,
    ) -> Option<DrainPolicy> {
        matches_any_selector(&self.spec.pods, labels, namespace_labels).then_some(self.spec.drain)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn to_labels(pairs: &[(&str, &str)]) -> Labels {
        let pairs = pairs.iter();
        pairs
            .map(|(key, value)| ((*key).to_owned(), (*value).to_owned()))
            .collect()
    }

    fn build_skip_drain_rule(machines: &Value, pods: &Value) -> DrainRule {
        let spec = json!({"drain": {"behavior": "Skip"}, "machines": machines, "pods": pods});
        serde_json::from_value(json!({"metadata": {"name": "it"}, "spec": spec})).unwrap()
    }

    #[test]
    fn label_selector_requires_all_conditions() {
        let expression = |operator: &str, values: Value| json!({"selector": {"matchExpressions": [{"key": "os", "operator": operator, "values": values}]}});
        let cases = [
            (
                expression("In", json!(["linux", "bsd"])),
                [true, false, false],
            ),
            (expression("NotIn", json!(["linux"])), [false, true, true]),
            (expression("Exists", json!([])), [true, true, false]),
            (expression("DoesNotExist", json!([])), [false, false, true]),
            (
                json!({"selector": {"matchLabels": {"os": "linux"}}}),
                [true, false, false],
            ),
            (json!({"selector": {}}), [true, true, true]),
            (
                json!({"clusterSelector": {"matchLabels": {"stage": "test"}}}),
                [true, true, true],
            ),
            (
                json!({"clusterSelector": {"matchLabels": {"stage": "live"}}}),
                [false, false, false],
            ),
            (
                json!({"selector": {"matchLabels": {"os": "linux"}}, "clusterSelector": {"matchLabels": {"stage": "live"}}}),
                [false, false, false],
            ),
        ];
        let cluster_labels = to_labels(&[("stage", "test")]);
        for (selector, expected) in cases {
            let rule = build_skip_drain_rule(&json!([selector]), &json!([]));
            let machines = [&[("os", "linux")][..], &[("os", "windows")], &[]];
            let found = machines.map(|it| rule.applies_to_machine(&to_labels(it), &cluster_labels));
            assert_eq!(found, expected, "{selector}");
        }
    }

    #[test]
    fn drain_rule_applies_if_any_selector_matches() {
        let app = |name: &str| json!({"selector": {"matchLabels": {"app": name}}});
        let mut namespace_labels = app("db");
        namespace_labels["namespaceSelector"] = json!({"matchLabels": {"team": "storage"}});
        let rule = build_skip_drain_rule(&json!([]), &json!([app("web"), namespace_labels]));
        let treats = |app: &str, team: &str| {
            let found =
                rule.policy_for_pod(&to_labels(&[("app", app)]), &to_labels(&[("team", team)]));
            found.is_some()
        };
        assert!(treats("web", "shop") && treats("db", "storage"));
        assert!(!treats("db", "shop") && !treats("batch", "storage"));
        assert!(rule.applies_to_machine(&to_labels(&[]), &to_labels(&[])));
    }
}
