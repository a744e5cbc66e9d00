//! Events: the region's log, and its change feed at level `DEBUG`.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use serde_json::json;

use super::call::{Call, all_values, last_value};
use super::mac_address;
use super::node::{Kind, Node};
use super::reply::{HandlerResult, Reply};
use super::state::State;
use super::version::Version;
use crate::clock::timestamp_from_micros;

/// The levels by name, from the least to the most important.
const LEVELS: [(&str, u8); 6] = [
    ("AUDIT", 0),
    ("DEBUG", 10),
    ("INFO", 20),
    ("WARNING", 30),
    ("ERROR", 40),
    ("CRITICAL", 50),
];

/// The default and maximum number of events in a response.
const DEFAULT_LIMIT: i64 = 100;
const MAX_LIMIT: i64 = 1000;

/// The severity of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Level {
    /// The audit log, which is separate from the other levels.
    Audit,
    Debug,
    Info,
    Warning,
    Error,
}

impl Level {
    fn name(self) -> &'static str {
        match self {
            Self::Audit => "AUDIT",
            Self::Debug => "DEBUG",
            Self::Info => "INFO",
            Self::Warning => "WARNING",
            Self::Error => "ERROR",
        }
    }
}

/// One event.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Event {
    pub(crate) id: u64,
    level: Cow<'static, str>,
    created: String,
    #[serde(rename = "type")]
    kind: Cow<'static, str>,
    description: String,
    node: String,
    hostname: String,
    username: String,
    /// When the transaction that has written the event commits, in microseconds.
    #[serde(skip)]
    visible_at: i64,
}

impl Event {
    fn id_as_i64(&self) -> i64 {
        i64::try_from(self.id).unwrap_or(i64::MAX)
    }
}

impl State {
    /// Logs a user action with its comment: `(admin) - comment`.
    pub(crate) fn log_user_event(
        &mut self,
        at: usize,
        kind: &'static str,
        user: &str,
        comment: &str,
    ) {
        let description = if comment.is_empty() {
            format!("({user})")
        } else {
            format!("({user}) - {comment}")
        };
        let user = Some(user).filter(|_| self.version > Version::V2_9);
        self.log_event(at, Level::Debug, kind, &description, user);
    }

    /// Consumes an event ID, as MAAS does when it rolls back the event of a failed request.
    pub(crate) fn skip_event_id(&mut self) {
        self.last_event += 1;
    }

    /// Logs a machine event. At `INFO` and above, the event also becomes the machine's status message.
    pub(crate) fn log_event(
        &mut self,
        at: usize,
        level: Level,
        kind: &'static str,
        description: &str,
        user: Option<&str>,
    ) {
        self.last_event += 1;
        let machine = &mut self.nodes[at];
        if !matches!(level, Level::Audit | Level::Debug) {
            let message = if description.is_empty() {
                kind.to_owned()
            } else {
                format!("{kind} - {description}")
            };
            machine.set("status_message", message);
            machine.set("status_action", "");
        }

        self.events.push(Event {
            id: self.last_event,
            level: level.name().into(),
            created: format_event_time(self.now + self.utc_offset),
            kind: kind.into(),
            description: description.to_owned(),
            node: machine.system_id().to_owned(),
            hostname: machine.hostname().to_owned(),
            username: user.unwrap_or("unknown").to_owned(),
            visible_at: self.now.saturating_add(self.event_delay),
        });
    }
}

impl crate::Region {
    /// Makes each new event visible only after this time, as with a transaction that commits late. With a shorter delay
    /// afterwards, later IDs become visible first.
    #[doc(hidden)]
    pub fn delay_events(&self, delay: std::time::Duration) {
        self.state().event_delay = i64::try_from(delay.as_micros()).unwrap_or(i64::MAX);
    }
}

/// `GET events/?op=query`
pub(crate) fn query_events(state: &State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let query = &call.query;
    let number = |name: &str| match last_value(query, name).map(|text| text.trim().parse::<i64>()) {
        None => Ok(None),
        Some(Ok(number)) => Ok(Some(number)),
        Some(Err(_)) => {
            let message = format!("Invalid {name}: Please enter an integer value");
            Err(Reply::error(400, &message))
        }
    };
    let after = number("after")?;
    let before = number("before")?;

    // The minimum page size is 1.
    let limit = number("limit")?.unwrap_or(DEFAULT_LIMIT).max(1);
    if limit > MAX_LIMIT {
        let message =
            format!("Requested number of events {limit} is greater than limit: {MAX_LIMIT}");
        return Err(Reply::error(400, &message));
    }
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);

    let is_wanted_node = node_filter(state, query)?;
    let level = last_value(query, "level").unwrap_or("INFO");
    let Some((_, threshold)) = LEVELS.iter().find(|(name, _)| *name == level) else {
        let message = format!("Unrecognised log level: {level}");
        return Err(Reply::error(400, &message));
    };
    if after.is_some() && before.is_some() {
        return Err(Reply::error(
            400,
            "There is undetermined behaviour when both `after` and `before` are specified.",
        ));
    }

    // AUDIT selects a separate log. It is not the lowest severity level.
    let is_wanted_level = |event: &Event| match level {
        "AUDIT" => event.level == "AUDIT",
        _ => LEVELS
            .iter()
            .any(|(name, rank)| *name == event.level && rank >= threshold),
    };
    let owner = last_value(query, "owner");
    let ignores_nodes = level == "AUDIT" && state.version <= Version::V3_2;
    let is_wanted = |event: &&Event| {
        // Deleting a node also deletes its events.
        let node = state.node_index(&event.node).map(|at| &state.nodes[at]);
        event.visible_at <= state.now
            && owner.is_none_or(|owner| event.username == owner)
            && is_wanted_level(event)
            && node.is_some_and(|node| {
                ignores_nodes || node.is_visible_to(user) && is_wanted_node(node)
            })
    };

    // The log is sorted by ID.
    let count_up_to = |id: i64| {
        state
            .events
            .partition_point(|event| event.id_as_i64() <= id)
    };
    let page: Vec<&Event> = if let Some(after) = after {
        // Return the oldest matching events, so that a polling client misses none.
        let newer = state.events[count_up_to(after)..].iter();
        let mut page: Vec<&Event> = newer.filter(is_wanted).take(limit).collect();
        page.reverse();
        page
    } else {
        let end = count_up_to(before.map_or(i64::MAX, |before| before.saturating_sub(1)));
        let older = state.events[..end].iter().rev();
        older.filter(is_wanted).take(limit).collect()
    };

    // Always link to the next page, because new events may arrive.
    let newest = page.first().map(|event| event.id_as_i64());
    let next = newest.or_else(|| before.map(|before| before - 1));
    let oldest = page.last().map(|event| event.id_as_i64());
    let previous = oldest.or_else(|| after.map(|after| after + 1));
    Ok(Reply::json(&json!({
        "count": page.len(),
        "events": page,
        "next_uri": pagination_uri(call, next.map(|after| ("after", after))),
        "prev_uri": previous.map(|before| pagination_uri(call, Some(("before", before)))),
    })))
}

/// Builds the node filter of an event query. Devices have no events.
fn node_filter<'a>(
    state: &'a State,
    query: &'a [(String, String)],
) -> Result<impl Fn(&Node) -> bool + 'a, Reply> {
    let macs = all_values(query, "mac_address");
    let wrong = macs.iter().copied();
    let wrong: Vec<&str> = wrong
        .filter(|mac| mac_address::normalize(mac).is_none())
        .collect();
    if !wrong.is_empty() {
        let message = format!("Invalid MAC address(es): {}", wrong.join(", "));
        return Err(Reply::error(400, &message));
    }

    let any = |wanted: &[&str], own: &str| wanted.is_empty() || wanted.contains(&own);
    let ids = all_values(query, "id");
    let hostnames = all_values(query, "hostname");
    let domains = all_values(query, "domain");
    let zone = last_value(query, "zone");
    let pool = last_value(query, "pool");
    let agent = last_value(query, "agent_name");

    Ok(move |node: &Node| {
        node.kind != Kind::Device
            && any(&ids, node.system_id())
            && any(&hostnames, node.hostname())
            && any(&domains, state.domain_name(node))
            && (macs.is_empty() || macs.iter().any(|mac| node.has_mac(mac)))
            && zone.is_none_or(|zone| state.zone_name(node) == zone)
            && pool.is_none_or(|pool| state.pool_name(node) == pool)
            && agent.is_none_or(|agent| node.agent_name == agent)
    })
}

/// The query parameters that pagination links preserve.
const PAGINATION_PARAMS: [&str; 10] = [
    "agent_name",
    "domain",
    "hostname",
    "id",
    "level",
    "limit",
    "mac_address",
    "op",
    "zone",
    "owner",
];

fn pagination_uri(call: &Call, bound: Option<(&str, i64)>) -> String {
    let mut query = url::form_urlencoded::Serializer::new(String::new());
    let mut names: Vec<&str> = Vec::new();
    for (name, _) in &call.query {
        if PAGINATION_PARAMS.contains(&name.as_str()) && !names.contains(&name.as_str()) {
            // A repeated parameter keeps only its last value.
            query.append_pair(name, last_value(&call.query, name).unwrap_or_default());
            names.push(name);
        }
    }
    if let Some((name, id)) = bound {
        query.append_pair(name, &id.to_string());
    }
    format!("/MAAS/api/2.0/events/?{}", query.finish())
}

/// Formats an event timestamp in UTC, without a zone: `Sun, 22 Nov. 2026 09:34:35`.
pub(crate) fn format_event_time(micros: i64) -> String {
    timestamp_from_micros(micros)
        .strftime("%a, %d %b. %Y %H:%M:%S")
        .to_string()
}
