//! Why no machine fits: what the wanted one is doing, or which condition is too strict.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use futures_util::future::try_join_all;
use jiff::Timestamp;
use sdk_transport::{Error, Suggestion, definition::Options};
use serde::Deserialize;
use serde_json::Value;
use tokio::sync::Mutex;

use super::{MachineFilter, Machines, NodeStatus, reserved_by};

/// So long an answer does for the same question: programs ask for a machine again and again until there is one.
const FRESH: Duration = Duration::from_secs(60);
/// Conditions that name machines.
const NAMES: [&str; 3] = ["hostname", "system_id", "mac_address"];
/// So many machines are named in a sentence.
const NAMED: usize = 3;

/// The latest explanation, with the conditions that it is about.
#[derive(Debug, Default)]
pub(crate) struct Explained(Mutex<Option<(Value, Timestamp, Option<String>)>>);

#[derive(Deserialize)]
struct Seen {
    hostname: String,
    status_name: String,
    #[serde(default)]
    tag_names: Vec<String>,
}

/// The conditions one by one, each as a filter of its own. What an allocation alone knows is left out.
fn each_alone(conditions: &Value) -> BTreeMap<String, MachineFilter> {
    let mut alone = BTreeMap::new();
    for (name, value) in conditions.as_object().into_iter().flatten() {
        let mut value = value.clone();
        if name == "hostname"
            && let Value::String(hostname) = &mut value
            && let Some(dot) = hostname.find('.')
        {
            // A list knows the name without its domain.
            hostname.truncate(dot);
        }
        let mut filter = MachineFilter::new();
        let is_condition = !["agent_name", "status", "extra"].contains(&name.as_str());
        if is_condition && filter.set(name, value).unwrap_or_default() {
            alone.insert(name.clone(), filter);
        }
    }
    alone
}

/// `node01, node02, node03 and 4 others`
pub(super) fn format_names<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let names: Vec<_> = names.collect();
    let shown = names[..names.len().min(NAMED)].join(", ");
    match names.len().saturating_sub(NAMED) {
        0 => shown,
        others => format!("{shown} and {others} more"),
    }
}

/// The machines that all of these conditions let through.
fn common<'a>(mut conditions: impl Iterator<Item = &'a BTreeSet<String>>) -> BTreeSet<String> {
    let first = conditions.next().cloned().unwrap_or_default();
    conditions.fold(first, |all, machines| &all & machines)
}

/// Which condition is too strict, by the Ready machines that each lets through alone.
fn too_strict(alone: &BTreeMap<String, BTreeSet<String>>) -> String {
    let named = |machines: &BTreeSet<String>| format_names(machines.iter().map(String::as_str));
    let by_now = common(alone.values());
    if !by_now.is_empty() {
        return format!("free by now: {}", named(&by_now));
    }
    let mut counted: Vec<_> = alone
        .iter()
        .map(|(name, machines)| (machines.len(), name))
        .collect();
    counted.sort_unstable();
    let strictest = match counted[..] {
        [] => return "there is no condition".to_owned(),
        [(_, name)] => {
            return format!(
                "{} lets no Ready machine through",
                Suggestion::argument(name)
            );
        }
        [(_, name), ..] => name,
    };
    let without = counted.iter().map(|(_, left_out)| {
        let others = alone.iter().filter(|(name, _)| name != left_out);
        (common(others.map(|(_, machines)| machines)), left_out)
    });
    let to_blame: Vec<_> = without
        .filter(|(machines, _)| !machines.is_empty())
        .map(|(machines, name)| {
            format!(
                "{} without {}",
                named(&machines),
                Suggestion::argument(name)
            )
        })
        .collect();
    let blamed = match &to_blame[..] {
        [] => format!("{} excludes most", Suggestion::argument(strictest)),
        some => format!("there would be {}", some.join(", or ")),
    };
    let counts: Vec<_> = counted
        .iter()
        .map(|(count, name)| format!("{} {count}", Suggestion::argument(name)))
        .collect();
    format!(
        "{blamed}; of the Ready machines each condition alone lets through: {}",
        counts.join(", ")
    )
}

impl Machines {
    /// Why no machine is free that meets the conditions; `None` if there are none, or the server does not tell.
    pub(super) async fn why_none(&self, conditions: Option<Value>) -> Option<String> {
        let conditions = conditions?;
        let now = self.client.clock().now();
        let mut explained = self.client.explained().0.lock().await;
        if let Some((about, at, reason)) = &*explained
            && *about == conditions
            && self.client.clock().since(*at) < FRESH
        {
            return reason.clone();
        }
        let reason = self.explain(&conditions).await.unwrap_or_default();
        *explained = Some((conditions, now, reason.clone()));
        reason
    }

    /// The machines that have an agent name already, and how to go on with them: a program that was started again asks for new ones, while its earlier
    /// run has those that fit. `None` if there are none beside the `own` ones of this call.
    pub(super) async fn already_named(&self, agent_name: &str, own: &[&str]) -> Option<String> {
        let filter = MachineFilter::new().agent_name(agent_name);
        let named = self.list_as::<Seen>(&filter).await.ok()?;
        let others = named.iter().filter(|it| !own.contains(&&*it.hostname));
        let others: Vec<_> = others
            .map(|it| format!("{} ({})", it.hostname, it.status_name))
            .collect();
        (!others.is_empty()).then(|| {
            let others = format_names(others.iter().map(String::as_str));
            format!("{} `{agent_name}` is that of {others}: if an earlier run of this program has taken them, wait for them with {}, or `release` them", Suggestion::argument("agent_name"), Suggestion::Method("wait_deployed"))
        })
    }

    async fn explain(&self, conditions: &Value) -> Result<Option<String>, Error> {
        let strict = self.strictest(conditions).await?;
        let named = match conditions["agent_name"].as_str() {
            Some(name) => self.already_named(name, &[]).await,
            None => None,
        };
        let reasons: Vec<_> = named.into_iter().chain(strict).collect();
        Ok((!reasons.is_empty()).then(|| reasons.join("; ")))
    }

    async fn strictest(&self, conditions: &Value) -> Result<Option<String>, Error> {
        let alone = each_alone(conditions);
        for name in NAMES {
            let Some(filter) = alone.get(name) else {
                continue;
            };
            let wanted = self.list_as::<Seen>(filter).await?;
            if wanted.is_empty() {
                return Ok(Some(format!(
                    "no machine has this {}",
                    Suggestion::argument(name)
                )));
            }
            if wanted.iter().all(|machine| machine.status_name != "Ready") {
                let states: Vec<_> = wanted
                    .iter()
                    .map(|machine| format!("{} is {}", machine.hostname, machine.status_name))
                    .collect();
                return Ok(Some(format_names(states.iter().map(String::as_str))));
            }
        }
        if alone.is_empty() {
            return Ok(None);
        }
        let tags = conditions["tags"].as_array().into_iter().flatten();
        let named: Vec<&str> = tags.filter_map(Value::as_str).collect();
        let named = &named;
        let ready = alone.into_iter().map(|(name, filter)| async move {
            let ready = filter.status(NodeStatus::Ready);
            let machines = self.list_as::<Seen>(&ready).await?.into_items();
            let names = machines
                .into_iter()
                .filter(|machine| reserved_by(&machine.tag_names, named).is_none())
                .map(|machine| machine.hostname);
            Ok::<_, Error>((name, names.collect::<BTreeSet<_>>()))
        });
        let ready = try_join_all(ready).await?.into_iter().collect();
        Ok(Some(too_strict(&ready)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn alone(conditions: &[(&str, &[&str])]) -> BTreeMap<String, BTreeSet<String>> {
        let names = |machines: &[&str]| machines.iter().map(|name| (*name).to_owned()).collect();
        let pairs = conditions
            .iter()
            .map(|(name, machines)| ((*name).to_owned(), names(machines)));
        pairs.collect()
    }

    #[test]
    fn the_condition_to_give_up_is_named_with_what_it_would_bring() {
        let conditions = alone(&[
            ("tags", &["n1"]),
            ("zone", &["n2", "n3"]),
            ("pool", &["n1", "n2"]),
        ]);
        assert_eq!(
            too_strict(&conditions),
            "there would be n2 without `tags`, or n1 without `zone`; of the Ready machines each condition alone lets through: `tags` 1, `pool` 2, `zone` 2"
        );
    }

    #[test]
    fn where_no_single_one_is_to_blame_the_strictest_is_named() {
        let conditions = alone(&[("tags", &[]), ("min_cpu", &[]), ("zone", &["n2"])]);
        assert!(too_strict(&conditions).starts_with("`min_cpu` excludes most; "));
        assert_eq!(
            too_strict(&alone(&[("tags", &["n1"]), ("zone", &["n1"])])),
            "free by now: n1"
        );
        assert_eq!(
            too_strict(&alone(&[("tags", &[])])),
            "`tags` lets no Ready machine through"
        );
    }
}
