//! Text for previews and plans: short lists of names, grouped notices, machine turnover and action descriptions.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Formatter};

use lifecycle_core::{DeployMode, Finding, Millis, Plan, Verb, duration_text};
use maas_client::{Client, MachineFilter};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, write_line};

use crate::Problem;
use crate::inventory::list_machines_by_filter;

const MAX_LISTED_NAMES: usize = 10;
const MAX_SIMILAR_NOTICES: usize = 3;

const HOUR_S: u32 = 3600;

/// Joins names with commas. Shortens a long list unless `lists_all` is set.
pub(crate) fn format_names(names: &[String], lists_all: bool) -> String {
    match lists_all {
        true => names.join(", "),
        false => join_names_truncated(names, MAX_LISTED_NAMES),
    }
}

pub(crate) fn join_names_truncated(items: &[String], limit: usize) -> String {
    match items.split_at(limit.min(items.len())) {
        (all, []) => all.join(", "),
        (first, rest) => format!("{} and {} more", first.join(", "), rest.len()),
    }
}

pub(crate) fn format_n_of_total(count: usize, all: u32, noun: &str) -> String {
    let all = usize::try_from(all).unwrap_or(usize::MAX);
    match all {
        _ if all < count => format_count(count, noun),
        _ => format!("{count} of {}", format_count(all, noun)),
    }
}

pub(crate) fn format_count(count: usize, noun: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{plural}")
}

/// Formats `; it takes about 16 min, rarely more than 34 min`. Empty for a plan without duration.
pub(crate) fn format_duration_estimate(plan: &Plan) -> String {
    match (plan.duration_p50_s, plan.duration_p90_s) {
        (_, 0) => String::new(),
        (usual, most) => {
            let usual = format_rounded_duration(usual);
            let most = format_rounded_duration(most);
            format!("; it takes about {usual}, rarely more than {most}")
        }
    }
}

/// Rounds durations of a day or more to hours.
pub(crate) fn format_rounded_duration(seconds: u32) -> String {
    match seconds {
        ..86_400 => duration_text(seconds),
        _ => format!("{} h", seconds.saturating_add(HOUR_S / 2) / HOUR_S),
    }
}

/// Appends one line for each item, which starts with `prefix`.
pub(crate) fn append_lines(
    f: &mut Formatter<'_>,
    prefix: &str,
    items: &[impl fmt::Display],
) -> fmt::Result {
    let mut items = items.iter();
    items.try_for_each(|item| write!(f, "\n{prefix}{}", OneLine(item)))
}

/// A blocker, risk or warning, split into the parts by which similar notices are grouped.
pub(crate) struct Notice<'a> {
    code: &'a str,
    path: &'a str,
    /// The first word of the message, which is the hostname if the notice concerns a machine.
    machine: &'a str,
    rest_of_message: &'a str,
    text: String,
}

impl<'a> Notice<'a> {
    fn new(code: &'a str, path: &'a str, message: &'a str, text: String) -> Self {
        let (machine, rest_of_message) = message.split_once(' ').unwrap_or((message, ""));
        Self {
            code,
            path,
            machine,
            rest_of_message,
            text,
        }
    }

    fn is_similar(&self, other: &Self) -> bool {
        (self.code, self.path, self.rest_of_message)
            == (other.code, other.path, other.rest_of_message)
    }
}

impl<'a> From<&'a Problem> for Notice<'a> {
    fn from(problem: &'a Problem) -> Self {
        let text = problem.to_string();
        Self::new(&problem.code, &problem.path, &problem.message, text)
    }
}

impl<'a> From<&'a Finding> for Notice<'a> {
    fn from(finding: &'a Finding) -> Self {
        let text = finding.to_string();
        Self::new(finding.code.as_str(), &finding.path, &finding.message, text)
    }
}

fn shorten_name_lists(text: &str) -> String {
    let parts: Vec<&str> = text.split(", ").collect();
    let lists = parts.chunk_by(|one, next| !one.contains(' ') && !next.contains(' '));
    let lists = lists.map(|names| match names.len().checked_sub(MAX_LISTED_NAMES) {
        Some(more @ 1..) => format!("{}, {more} more", names[..MAX_LISTED_NAMES].join(", ")),
        _ => names.join(", "),
    });
    lists.collect::<Vec<_>>().join(", ")
}

/// Writes each notice after `sign`. Of many similar notices, writes the first and names the other machines.
pub(crate) fn write_notices<'a>(
    f: &mut Formatter<'_>,
    sign: char,
    notices: impl Iterator<Item = Notice<'a>>,
) -> fmt::Result {
    let mut groups: Vec<Vec<Notice<'_>>> = Vec::new();
    for notice in notices {
        match groups.iter_mut().find(|group| group[0].is_similar(&notice)) {
            Some(group) => group.push(notice),
            None => groups.push(vec![notice]),
        }
    }
    for group in groups {
        if group.len() > MAX_SIMILAR_NOTICES && !f.alternate() {
            let others = group[1..].iter().map(|notice| notice.machine.to_owned());
            let others: Vec<String> = others.collect();
            let (first, count) = (shorten_name_lists(&group[0].text), others.len());
            let others = format_names(&others, false);
            write_line!(f, "  {sign} {first}; the same for {count} others: {others}")?;
            continue;
        }
        for notice in group {
            match f.alternate() {
                true => write_line!(f, "  {sign} {}", notice.text)?,
                false => write_line!(f, "  {sign} {}", shorten_name_lists(&notice.text))?,
            }
        }
    }
    Ok(())
}

#[derive(Default)]
struct PoolTurnover {
    released: usize,
    deployed: usize,
    released_at_once: usize,
    deployed_at_once: usize,
    is_control_plane: bool,
}

impl PoolTurnover {
    fn replaced(&self) -> usize {
        self.released.min(self.deployed)
    }

    fn max_parallel_replacements(&self) -> usize {
        self.released_at_once.min(self.deployed_at_once)
    }
}

pub(crate) struct Turnover(BTreeMap<String, PoolTurnover>);

impl Turnover {
    pub(crate) fn from_plan(plan: &Plan) -> Self {
        let mut pools: BTreeMap<String, PoolTurnover> = BTreeMap::new();
        let mut simultaneous: BTreeMap<(&str, &str, Millis), usize> = BTreeMap::new();
        for step in &plan.steps {
            for action in &step.actions {
                let verb = action.verb.name();
                let Some(pool) = action.pool() else { continue };
                if !["release", "deploy"].contains(&verb) {
                    continue;
                }
                let at_once = simultaneous.entry((pool, verb, step.at_ms)).or_default();
                *at_once += 1;
                let turnover = pools.entry(pool.to_owned()).or_default();
                if let Verb::Deploy { mode, .. } = &action.verb {
                    turnover.deployed += 1;
                    turnover.deployed_at_once = turnover.deployed_at_once.max(*at_once);
                    turnover.is_control_plane |= *mode != DeployMode::JoinWorker;
                } else {
                    turnover.released += 1;
                    turnover.released_at_once = turnover.released_at_once.max(*at_once);
                }
            }
        }
        Self(pools)
    }

    pub(crate) fn replaced(&self) -> usize {
        self.0.values().map(PoolTurnover::replaced).sum()
    }

    /// Returns the number of machines that are added without replacing another.
    pub(crate) fn added(&self) -> usize {
        let pools = self.0.values();
        pools.map(|pool| pool.deployed - pool.replaced()).sum()
    }

    /// Returns each pool that shrinks or is removed, with the number of machines that are not replaced.
    pub(crate) fn shrinking_pools(&self) -> impl Iterator<Item = (&str, usize)> {
        let pools = self.0.iter();
        let pools = pools.map(|(name, pool)| (&**name, pool.released - pool.replaced()));
        pools.filter(|(_, lost)| *lost > 0)
    }

    /// Formats `, 1 at a time`. Empty if at most one machine is replaced.
    pub(crate) fn describe_parallelism(&self) -> String {
        let pools = self.0.values().filter(|pool| pool.replaced() > 0);
        let counts: Vec<usize> = pools.map(PoolTurnover::max_parallel_replacements).collect();
        let most = counts.iter().max().copied().unwrap_or(0);
        match &*counts {
            _ if self.replaced() < 2 => String::new(),
            [_] => format!(", {most} at a time"),
            all if all.iter().all(|count| *count == most) => {
                format!(", {most} at a time in each pool")
            }
            _ => format!(", up to {most} at a time in each pool"),
        }
    }

    /// Suggests `max_parallel` if a worker pool replaces several machines one at a time.
    pub(crate) fn parallelism_hint(&self) -> Option<&'static str> {
        let is_slow = |pool: &PoolTurnover| {
            pool.replaced() > 1 && pool.max_parallel_replacements() == 1 && !pool.is_control_plane
        };
        let hint = "`max_parallel` of a pool sets how many are replaced at a time";
        self.0.values().any(is_slow).then_some(hint)
    }
}

pub(crate) fn plan_has_action(plan: &Plan, is_verb: fn(&Verb) -> bool, pool: &str) -> bool {
    let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
    actions.any(|action| is_verb(&action.verb) && action.pool() == Some(pool))
}

/// Verbs that only matter to the engine.
const BOOKKEEPING: [&str; 4] = [
    "apply_in_place",
    "delete_node_object",
    "attach_endpoint",
    "detach_endpoint",
];

pub(crate) async fn describe_plan(plan: &Plan, maas: &Client) -> Result<Plan, Error> {
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let ids = actions.clone().filter_map(|action| action.verb.system_id());
    let mut ids: BTreeSet<&str> = ids.filter(|id| !id.is_empty()).collect();
    if !ids.is_empty() {
        // Nodes of machine pools are named after the system IDs of their machines.
        ids.extend(actions.filter_map(|action| action.id.split('/').nth(2)));
    }
    let ids: Vec<String> = ids.into_iter().map(str::to_owned).collect();
    let machines = list_machines_by_filter(MachineFilter::system_id, &ids, maas).await?;
    let hostnames = machines.into_iter().map(|it| (it.system_id, it.hostname));
    Ok(describe_actions(plan, &hostnames.collect()))
}

/// Replaces each action ID with a phrase for display, and omits bookkeeping actions. The keys of `hostnames` are system
/// IDs and names of existing nodes.
pub(crate) fn describe_actions(plan: &Plan, hostnames: &BTreeMap<String, String>) -> Plan {
    let mut plan = plan.clone();
    let mut hosts = BTreeMap::new();
    for action in plan.steps.iter_mut().flat_map(|step| &mut step.actions) {
        let parts: Vec<String> = action.id.split('/').map(str::to_owned).collect();
        let [_, pool, node, verb] = parts.as_slice() else {
            continue;
        };
        action.id = match &action.verb {
            Verb::Allocate { system_id, .. } => {
                let host = hostnames.get(system_id).unwrap_or(system_id);
                hosts.insert(node.clone(), host.clone());
                format!("allocate {host} for {pool}")
            }
            // MAAS has not chosen the machine yet.
            Verb::Deploy { system_id, .. } if system_id.is_empty() => {
                format!("deploy a new node for {pool}")
            }
            _ if node == "-" => format!("{verb} a node of {pool}"),
            _ => {
                let host = hosts.get(node).or_else(|| hostnames.get(node));
                let host = host.unwrap_or(node);
                format!("{} {host}", verb.replace('_', " "))
            }
        };
    }
    for step in &mut plan.steps {
        step.actions.retain(|action| {
            let name = action.verb.name();
            !name.starts_with("record") && !BOOKKEEPING.contains(&name)
        });
    }
    plan.steps.retain(|step| !step.actions.is_empty());
    plan
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn node_count_is_formatted_as_n_of_total_when_the_total_is_known() {
        assert_eq!(format_n_of_total(3, 5, "node"), "3 of 5 nodes");
        assert_eq!(format_n_of_total(1, 1, "machine"), "1 of 1 machine");
        // Previews from earlier releases have no total.
        assert_eq!(format_n_of_total(2, 0, "machine"), "2 machines");
    }

    #[test]
    fn long_name_list_in_a_sentence_is_shortened() {
        let list = |count: u32| {
            let names: Vec<String> = (1..=count).map(|it| format!("n{it}")).collect();
            format!("MAAS cuts the power of {}: no, really", names.join(", "))
        };
        assert_eq!(shorten_name_lists(&list(12)), list(12));
        let expected = "MAAS cuts the power of n1, n2, n3, n4, n5, n6, n7, n8, n9, n10, n11, 288 more, n300: no, really";
        assert_eq!(shorten_name_lists(&list(300)), expected);
    }
}
