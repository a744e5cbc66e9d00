//! Explains why no machine matches: the status of the requested machine, or the constraint that is too strict.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use futures_util::future::try_join_all;
use jiff::Timestamp;
use sdk_transport::slots::SharedCache;
use sdk_transport::{Error, Suggestion, definition::Options};
use serde::Deserialize;
use serde_json::Value;

use super::{MachineFilter, Machines, NodeStatus, reserved::excluding_tag};

/// How long an explanation is cached, because callers often retry an allocation in a loop.
const CACHE_TTL: Duration = Duration::from_secs(60);
/// Constraints that select specific machines.
const IDENTITY_CONSTRAINTS: [&str; 3] = ["hostname", "system_id", "mac_address"];
/// Maximum number of machines that a message lists.
const MAX_LISTED_NAMES: usize = 3;

/// The latest explanation, with its constraints.
#[derive(Debug, Default)]
pub(crate) struct NoMatchCache(SharedCache<Option<CachedExplanation>>);

type CachedExplanation = (Value, Timestamp, Option<String>);

#[derive(Deserialize)]
struct Seen {
    hostname: String,
    status_name: String,
    #[serde(default)]
    tag_names: Vec<String>,
}

/// Converts each constraint to its own filter. Constraints that only allocation supports are omitted.
fn filter_per_constraint(constraints: &Value) -> BTreeMap<String, MachineFilter> {
    let mut per_constraint = BTreeMap::new();
    for (name, value) in constraints.as_object().into_iter().flatten() {
        let mut value = value.clone();
        if name == "hostname"
            && let Value::String(hostname) = &mut value
            && let Some(dot) = hostname.find('.')
        {
            // The `hostname` list filter takes no domain.
            hostname.truncate(dot);
        }
        let mut filter = MachineFilter::new();
        let is_condition = !["agent_name", "status", "extra"].contains(&name.as_str());
        if is_condition && filter.set(name, value).unwrap_or_default() {
            per_constraint.insert(name.clone(), filter);
        }
    }
    per_constraint
}

/// Formats names as `node01, node02, node03 and 4 more`.
pub(super) fn format_names<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let names: Vec<_> = names.collect();
    let shown = names[..names.len().min(MAX_LISTED_NAMES)].join(", ");
    match names.len().saturating_sub(MAX_LISTED_NAMES) {
        0 => shown,
        others => format!("{shown} and {others} more"),
    }
}

/// Returns the machines that match all constraints.
fn intersect_all<'a>(
    mut constraints: impl Iterator<Item = &'a BTreeSet<String>>,
) -> BTreeSet<String> {
    let first = constraints.next().cloned().unwrap_or_default();
    constraints.fold(first, |all, machines| &all & machines)
}

/// Explains which constraint is too strict, given the Ready machines that match each one.
fn explain_strictest(per_constraint: &BTreeMap<String, BTreeSet<String>>) -> String {
    let named = |machines: &BTreeSet<String>| format_names(machines.iter().map(String::as_str));
    let by_now = intersect_all(per_constraint.values());
    if !by_now.is_empty() {
        return format!(
            "these machines have become available since the request: {}",
            named(&by_now)
        );
    }

    let mut counted: Vec<_> = per_constraint
        .iter()
        .map(|(name, machines)| (machines.len(), name))
        .collect();
    counted.sort_unstable();
    let strictest = match counted[..] {
        [] => return "no constraints were given".to_owned(),
        [(_, name)] => {
            return format!("no Ready machine matches {}", Suggestion::argument(name));
        }
        [(_, name), ..] => name,
    };

    let without = counted.iter().map(|(_, left_out)| {
        let others = per_constraint.iter().filter(|(name, _)| name != left_out);
        (
            intersect_all(others.map(|(_, machines)| machines)),
            left_out,
        )
    });
    let to_blame: Vec<_> = without
        .filter(|(machines, _)| !machines.is_empty())
        .map(|(machines, name)| {
            format!(
                "{} would match without {}",
                named(&machines),
                Suggestion::argument(name)
            )
        })
        .collect();
    let blamed = match &to_blame[..] {
        [] => format!(
            "{} excludes the most machines",
            Suggestion::argument(strictest)
        ),
        some => some.join("; "),
    };

    let counts: Vec<_> = counted
        .iter()
        .map(|(count, name)| format!("{} {count}", Suggestion::argument(name)))
        .collect();
    format!(
        "{blamed}; Ready machines that match each constraint: {}",
        counts.join(", ")
    )
}

impl Machines {
    /// Explains why no free machine matches. Returns `None` if there are no constraints or the lookup fails.
    pub(super) async fn explain_no_match(&self, constraints: Option<Value>) -> Option<String> {
        let constraints = constraints?;
        let now = self.client.clock().now();
        let cache = &self.client.no_match_cache().0;
        let explain = Box::pin(async {
            if let Some((about, at, reason)) = &*cache.value()
                && *about == constraints
                && self.client.clock().since(*at) < CACHE_TTL
            {
                return Ok(reason.clone());
            }
            let reason = self
                .build_explanation(&constraints)
                .await
                .unwrap_or_default();
            *cache.value() = Some((constraints, now, reason.clone()));
            Ok(reason)
        });
        cache.in_turn(explain).await.ok()?
    }

    /// Describes the machines, other than `own`, that already have this agent name. A restarted process may be
    /// requesting new machines while its previous run still holds the matching ones.
    pub(super) async fn describe_agent_machines(
        &self,
        agent_name: &str,
        own: &[&str],
    ) -> Option<String> {
        let filter = MachineFilter::new().agent_name(agent_name);
        let named = self.list_as::<Seen>(&filter).await.ok()?;
        let others = named
            .iter()
            .filter(|machine| !own.contains(&&*machine.hostname));
        let others: Vec<_> = others
            .map(|machine| format!("{} ({})", machine.hostname, machine.status_name))
            .collect();
        (!others.is_empty()).then(|| {
            let others = format_names(others.iter().map(String::as_str));
            format!("{} \"{agent_name}\" is already set on {others}; if an earlier run allocated them, release them or wait for them with {}", Suggestion::argument("agent_name"), Suggestion::Method("wait_deployed"))
        })
    }

    async fn build_explanation(&self, constraints: &Value) -> Result<Option<String>, Error> {
        let strict = self.explain_unmet_constraint(constraints).await?;
        let named = match constraints["agent_name"].as_str() {
            Some(name) => self.describe_agent_machines(name, &[]).await,
            None => None,
        };
        let reasons: Vec<_> = named.into_iter().chain(strict).collect();
        Ok((!reasons.is_empty()).then(|| reasons.join("; ")))
    }

    async fn explain_unmet_constraint(&self, constraints: &Value) -> Result<Option<String>, Error> {
        let per_constraint = filter_per_constraint(constraints);
        for name in IDENTITY_CONSTRAINTS {
            let Some(filter) = per_constraint.get(name) else {
                continue;
            };
            let wanted = self.list_as::<Seen>(filter).await?;
            if wanted.is_empty() {
                return Ok(Some(format!(
                    "no machine matches {}",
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

        if per_constraint.is_empty() {
            return Ok(None);
        }

        let tags = constraints["tags"].as_array().into_iter().flatten();
        let named: Vec<&str> = tags.filter_map(Value::as_str).collect();
        let named = &named;
        let ready = per_constraint.into_iter().map(|(name, filter)| async move {
            let ready = filter.status(NodeStatus::Ready);
            let machines = self.list_as::<Seen>(&ready).await?.into_items();
            let names = machines
                .into_iter()
                .filter(|machine| excluding_tag(&machine.tag_names, named).is_none())
                .map(|machine| machine.hostname);
            Ok::<_, Error>((name, names.collect::<BTreeSet<_>>()))
        });
        let ready = try_join_all(ready).await?.into_iter().collect();
        Ok(Some(explain_strictest(&ready)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn matches_per_constraint(
        constraints: &[(&str, &[&str])],
    ) -> BTreeMap<String, BTreeSet<String>> {
        let names = |machines: &[&str]| machines.iter().map(|name| (*name).to_owned()).collect();
        let pairs = constraints
            .iter()
            .map(|(name, machines)| ((*name).to_owned(), names(machines)));
        pairs.collect()
    }

    #[test]
    fn explanation_lists_machines_that_match_if_one_constraint_is_dropped() {
        let constraints = matches_per_constraint(&[
            ("tags", &["n1"]),
            ("zone", &["n2", "n3"]),
            ("pool", &["n1", "n2"]),
        ]);
        assert_eq!(
            explain_strictest(&constraints),
            "n2 would match without `tags`; n1 would match without `zone`; Ready machines that match each constraint: `tags` 1, `pool` 2, `zone` 2"
        );
    }

    #[test]
    fn names_the_strictest_constraint_if_dropping_one_is_not_enough() {
        let constraints =
            matches_per_constraint(&[("tags", &[]), ("min_cpu", &[]), ("zone", &["n2"])]);
        assert!(
            explain_strictest(&constraints).starts_with("`min_cpu` excludes the most machines; ")
        );
        assert_eq!(
            explain_strictest(&matches_per_constraint(&[
                ("tags", &["n1"]),
                ("zone", &["n1"])
            ])),
            "these machines have become available since the request: n1"
        );
        assert_eq!(
            explain_strictest(&matches_per_constraint(&[("tags", &[])])),
            "no Ready machine matches `tags`"
        );
    }
}
