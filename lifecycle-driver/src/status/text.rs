//! The text of a status: a headline, the table of nodes, and notes on what is wrong.

use std::collections::BTreeMap;
use std::fmt;

use sdk_transport::Suggestion;
use sdk_transport::text::{column_width, into_one_line};
use serde_json::{Value, json};

use super::{NodeFault, ObservedNode, Status};

/// The title of each column, and its field in a row.
const CLUSTER_COLUMNS: &[(&str, &str)] = &[
    ("NODE", "name"),
    ("POOL", "pool"),
    ("STATE", "state"),
    ("READY", "ready"),
    ("ZONE", "zone"),
    ("MACHINE", "machine"),
    ("ADDRESSES", "addresses"),
];
const POOL_COLUMNS: &[(&str, &str)] = &[
    ("MACHINE", "name"),
    ("POOL", "pool"),
    ("STATUS", "state"),
    ("ZONE", "zone"),
    ("ID", "uid"),
    ("ADDRESSES", "addresses"),
];

/// The CLI lays out the table itself, because its options select and sort the columns.
#[doc(hidden)]
impl Status {
    /// The condition of a pool whose rolling update is suspended. Its reason is the pool's name.
    pub const UPDATE_SUSPENDED: &str = "UpdateSuspended";

    #[must_use]
    pub const fn columns(&self) -> &'static [(&'static str, &'static str)] {
        if self.is_machine_pools {
            POOL_COLUMNS
        } else {
            CLUSTER_COLUMNS
        }
    }

    #[must_use]
    pub fn rows(&self) -> Vec<Value> {
        let machines = self.machines.iter().rev();
        let system_ids: BTreeMap<_, _> = machines.map(|it| (&it.hostname, &it.system_id)).collect();
        let rows = self.nodes.iter().map(|node| {
            let cordoned = match (node.cordoned, self.is_machine_pools) {
                (false, _) => "",
                (true, false) => ", cordoned",
                // The machine is in maintenance or is leaving its pool, and may have no node to cordon.
                (true, true) => ", out of service",
            };
            json!({
                "name": node.name,
                "uid": node.uid,
                "pool": node.pool,
                "state": format!("{}{cordoned}", node.state),
                "ready": if node.ready { "yes" } else { "no" },
                "zone": node.zone,
                "machine": system_ids.get(&node.name),
                "addresses": node.addresses,
            })
        });
        rows.collect()
    }

    /// Puts the headline above a table of the rows, and the notes below it.
    #[must_use]
    pub fn text_around(&self, table: Option<String>) -> String {
        let mut parts: Vec<String> = self
            .headline()
            .map(into_one_line)
            .into_iter()
            .chain(table)
            .collect();
        if !self.faults.is_empty() {
            parts.push(
                self.faults
                    .iter()
                    .map(describe_fault)
                    .collect::<Vec<_>>()
                    .join("\n"),
            );
        }
        if !self.repairs.is_empty() {
            let rows = self.repairs.iter().map(|repair| {
                let reason = match &*repair.reason {
                    "" => "repair requested manually".to_owned(),
                    reason => reason.replace(['\n', '\t'], " "),
                };
                vec![
                    repair.name.clone(),
                    repair.pool.clone(),
                    repair.state.to_string(),
                    reason,
                ]
            });
            parts.push(format_table(["MACHINE", "POOL", "HEALTH", "REASON"], rows));
            parts.extend(self.replacement_hint().map(into_one_line));
        }
        if !self.unready_packs.is_empty() {
            let packs = self.unready_packs.iter();
            let rows = packs.map(|pack| {
                [&*pack.name, &pack.profile, pack.state(), &pack.message]
                    .map(str::to_owned)
                    .into()
            });
            parts.push(format_table(["PACK", "PROFILE", "STATE", "MESSAGE"], rows));
        }
        parts.extend(
            self.replacement_warnings()
                .iter()
                .map(|warning| warning.report().to_string()),
        );
        parts.join("\n\n")
    }

    fn headline(&self) -> Option<String> {
        if !self.is_machine_pools {
            let name = self.name.as_ref().map(|name| format!("{name}: "));
            let version = self
                .kubernetes_version
                .as_ref()
                .map(|version| format!(", Kubernetes {version}"));
            let [name, version] = [name, version].map(Option::unwrap_or_default);
            return Some(format!("{name}{}{version}", self.describe()));
        }

        let name = self.name.as_deref().unwrap_or_default();
        let resume = Suggestion::command(["pools", "resume", name]);
        if self.nodes.is_empty() {
            return Some(format!("{name} has no machines"));
        }
        if self.is("Paused") {
            return Some(format!(
                "{name} is paused. To allow changes again, run `{resume}`."
            ));
        }
        let lines = self
            .conditions
            .iter()
            .map(|condition| match &*condition.name {
                Self::UPDATE_SUSPENDED => format!(
                    "{name}: {}. To retry it, run `{resume}`.",
                    condition.message
                ),
                _ => format!("{name}: {}", condition.message),
            });
        Some(lines.collect::<Vec<_>>().join(" ")).filter(|line| !line.is_empty())
    }

    /// Says how to replace the nodes of a cluster that have joined and are not ready.
    fn replacement_hint(&self) -> Option<String> {
        let cluster = self.name.as_deref().filter(|_| !self.is_machine_pools)?;
        let is_dead = |node: &&ObservedNode| node.state == "NotReady";
        let dead: Vec<&str> = self
            .nodes
            .iter()
            .filter(is_dead)
            .map(|node| &*node.name)
            .collect();
        let replace = Suggestion::command([&["replace", cluster], &*dead].concat());
        let has_lost_majority = |node: &ObservedNode| {
            let lost = self.pool(&node.pool).filter(is_dead).count();
            lost > 1 && 2 * lost >= self.pool(&node.pool).count()
        };
        let quorum = if self.nodes.iter().filter(is_dead).any(has_lost_majority) {
            " If half of the control plane is down, etcd has no quorum: first recover one of its machines."
        } else {
            ""
        };
        (!dead.is_empty())
            .then(|| format!("To replace the nodes that do not recover, run `{replace}`.{quorum}"))
    }
}

/// Shows the status as `palette-maas status` does.
impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let columns = self.columns();
        let rows = self.rows().into_iter().map(|row| {
            let cells = columns.iter().map(|(_, field)| format_cell(&row[field]));
            cells.collect()
        });
        let titles = columns.iter().map(|(title, _)| *title);
        let table = (!self.nodes.is_empty()).then(|| format_table(titles, rows));
        f.write_str(&self.text_around(table))
    }
}

fn describe_fault(fault: &NodeFault) -> String {
    into_one_line(match (&*fault.name, &*fault.pool) {
        ("", "") => fault.cause.clone(),
        ("", pool) => format!("A node of pool {pool}: {}", fault.cause),
        (name, pool) => format!("{}: {}", super::machine_label(name, pool), fault.cause),
    })
}

fn format_cell(value: &Value) -> String {
    let items = value
        .as_array()
        .map_or(std::slice::from_ref(value), Vec::as_slice);
    let texts: Vec<_> = items.iter().filter_map(Value::as_str).collect();
    Some(texts.join(","))
        .filter(|text| !text.is_empty())
        .unwrap_or_else(|| "-".to_owned())
}

fn format_table<'a>(
    titles: impl IntoIterator<Item = &'a str>,
    rows: impl Iterator<Item = Vec<String>>,
) -> String {
    let mut lines: Vec<Vec<String>> = vec![titles.into_iter().map(str::to_owned).collect()];
    lines.extend(rows.map(|cells| cells.into_iter().map(into_one_line).collect()));
    let width =
        |column: usize| column_width(lines.iter().map(|cells| cells[column].chars().count()));
    let widths: Vec<usize> = (0..lines[0].len()).map(width).collect();

    let lines = lines.iter().map(|cells| {
        let cells = cells
            .iter()
            .zip(&widths)
            .map(|(cell, width)| format!("{cell:width$}"));
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    });
    lines.collect::<Vec<_>>().join("\n")
}
