//! Cluster API's rules for drains (`MachineDrainRule`): which pods leave which machines, in which order, and which stay. Pure.

use std::collections::BTreeMap;

use serde::Deserialize;

/// The labels of an object.
pub(crate) type Labels = BTreeMap<String, String>;

/// One rule. Of those that concern a pod the first one by name counts.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct DrainRule {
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

/// What a rule has done with pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct DrainPolicy {
    pub(crate) behavior: DrainBehavior,
    /// Pods with a lower number leave first.
    #[serde(default)]
    pub(crate) order: i32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub(crate) enum DrainBehavior {
    /// They are evicted.
    Drain,
    /// They are left alone.
    Skip,
    /// They run to their end.
    WaitCompleted,
}

/// Selects objects by their labels, and by those of the cluster or the namespace that has them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
struct ScopedSelector {
    selector: LabelSelector,
    #[serde(alias = "clusterSelector", alias = "namespaceSelector")]
    outer: LabelSelector,
}

/// Without any condition it selects everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct LabelSelector {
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
    fn matches(&self, labels: &Labels) -> bool {
        let mut wanted = self.match_labels.iter();
        wanted.all(|(key, value)| labels.get(key) == Some(value))
            && self.match_expressions.iter().all(|it| it.matches(labels))
    }
}

/// Whether one of them selects an object; none at all stand for every object.
fn matches_any(any_of: &[ScopedSelector], labels: &Labels, outer: &Labels) -> bool {
    let mut each = any_of.iter();
    any_of.is_empty() || each.any(|it| it.selector.matches(labels) && it.outer.matches(outer))
}

impl DrainRule {
    pub(crate) fn name(&self) -> &str {
        &self.metadata.name
    }

    pub(crate) fn applies_to_machine(&self, labels: &Labels, of_cluster: &Labels) -> bool {
        matches_any(&self.spec.machines, labels, of_cluster)
    }

    /// What becomes of a pod, if this rule is about it.
    pub(crate) fn policy_for_pod(
        &self,
        labels: &Labels,
        of_namespace: &Labels,
    ) -> Option<DrainPolicy> {
        matches_any(&self.spec.pods, labels, of_namespace).then_some(self.spec.drain)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::{DrainRule, Labels};

    fn labels(pairs: &[(&str, &str)]) -> Labels {
        let pairs = pairs.iter();
        pairs
            .map(|(key, value)| ((*key).to_owned(), (*value).to_owned()))
            .collect()
    }

    fn rule(machines: &Value, pods: &Value) -> DrainRule {
        let spec = json!({"drain": {"behavior": "Skip"}, "machines": machines, "pods": pods});
        serde_json::from_value(json!({"metadata": {"name": "it"}, "spec": spec})).unwrap()
    }

    #[test]
    fn each_condition_of_a_selector_has_to_hold() {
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
        let of_cluster = labels(&[("stage", "test")]);
        for (selector, expected) in cases {
            let rule = rule(&json!([selector]), &json!([]));
            let machines = [&[("os", "linux")][..], &[("os", "windows")], &[]];
            let found = machines.map(|it| rule.applies_to_machine(&labels(it), &of_cluster));
            assert_eq!(found, expected, "{selector}");
        }
    }

    #[test]
    fn one_selector_of_several_is_enough() {
        let app = |name: &str| json!({"selector": {"matchLabels": {"app": name}}});
        let mut of_namespace = app("db");
        of_namespace["namespaceSelector"] = json!({"matchLabels": {"team": "storage"}});
        let rule = rule(&json!([]), &json!([app("web"), of_namespace]));
        let treats = |app: &str, team: &str| {
            let found = rule.policy_for_pod(&labels(&[("app", app)]), &labels(&[("team", team)]));
            found.is_some()
        };
        assert!(treats("web", "shop") && treats("db", "storage"));
        assert!(!treats("db", "shop") && !treats("batch", "storage"));
        assert!(rule.applies_to_machine(&labels(&[]), &labels(&[])));
    }
}
