//! The table of a cluster's nodes, or of the machines in machine pools.

use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{ObservedCondition, ObservedNode, RepairStatus, Status, UnreadyPack};
use sdk_transport::Error;
use sdk_transport::definition::Type;
use sdk_transport::text::into_one_line;
use serde_json::{Value, json};

use crate::output::columns;
use crate::output::format::OutputArgs;
use crate::output::table::{TableWriter, align_columns};

const CLUSTER_COLUMNS: &str = "NODE:.name,POOL:.pool,STATE:.state,READY:.ready,ZONE:.zone,MACHINE:.machine,ADDRESSES:.addresses";
const POOL_COLUMNS: &str =
    "MACHINE:.name,POOL:.pool,STATUS:.state,ZONE:.zone,ID:.uid,ADDRESSES:.addresses";

pub(crate) struct NodeTable {
    /// A summary line above the table.
    headline: Option<String>,
    pub(crate) columns: &'static str,
    pub(crate) rows: Vec<Value>,
    repairs: Vec<RepairStatus>,
    hint: Option<String>,
    packs: Vec<UnreadyPack>,
    replacements: Vec<lifecycle_driver::Problem>,
}

/// The condition of a pool whose rolling update is suspended. Its reason is the pool's name.
pub(crate) const UPDATE_SUSPENDED: &str = "UpdateSuspended";

fn describe_pool_condition(name: &str, condition: &ObservedCondition) -> String {
    let line = format!("{name}: {}", condition.message);
    if condition.name == UPDATE_SUSPENDED {
        format!(
            "{line}. To retry it, run `{}`.",
            command!("pools", "resume", name)
        )
    } else {
        line
    }
}

impl NodeTable {
    pub(crate) fn new(driver: &AnyDriver, name: &str, snapshot: &Status) -> Self {
        let is_machine_pools = matches!(driver, AnyDriver::Pools(_));
        let rows = snapshot
            .nodes
            .iter()
            .map(|node| node_to_table_row(node, snapshot, is_machine_pools))
            .collect();

        let headline = if !is_machine_pools {
            Some(match &snapshot.kubernetes_version {
                Some(version) => format!("{name}: {}, Kubernetes {version}", snapshot.describe()),
                None => format!("{name}: {}", snapshot.describe()),
            })
        } else if snapshot.nodes.is_empty() {
            Some(format!("{name} has no machines"))
        } else if !snapshot.is("Paused") {
            let lines: Vec<String> = snapshot
                .conditions
                .iter()
                .map(|condition| describe_pool_condition(name, condition))
                .collect();
            (!lines.is_empty()).then(|| lines.join(" "))
        } else {
            Some(format!(
                "{name} is paused. To allow changes again, run `{}`.",
                command!("pools", "resume", name)
            ))
        };

        let columns = if is_machine_pools {
            POOL_COLUMNS
        } else {
            CLUSTER_COLUMNS
        };
        Self {
            headline,
            columns,
            rows,
            repairs: snapshot.repairs.clone(),
            packs: snapshot.unready_packs.clone(),
            replacements: snapshot.replacement_warnings(),
            hint: replacement_hint(name, snapshot).filter(|_| !is_machine_pools),
        }
    }

    /// Renders the headline, the sorted table and the repair states. `--no-headers` leaves only the rows.
    pub(crate) fn render(mut self, output_args: &OutputArgs) -> Result<String, Error> {
        let mut table_writer = TableWriter::new(
            output_args,
            &columns::parse_column_specs(self.columns)?,
            &Type::Json,
        )?;
        table_writer.sort(&mut self.rows);
        let headline = if output_args.no_headers {
            None
        } else {
            self.headline.map(into_one_line)
        };
        let table = (!self.rows.is_empty()).then(|| table_writer.render(&self.rows));
        let shows_repairs = !self.repairs.is_empty() && !output_args.no_headers;
        let repairs = shows_repairs.then(|| render_repairs(self.repairs));
        let packs =
            (!self.packs.is_empty() && !output_args.no_headers).then(|| render_packs(&self.packs));
        let replacements = self.replacements.iter().filter(|_| !output_args.no_headers);
        let parts: Vec<String> = headline
            .into_iter()
            .chain(table)
            .chain(repairs)
            .chain(self.hint.filter(|_| shows_repairs).map(into_one_line))
            .chain(packs)
            .chain(replacements.map(|warning| warning.report().to_string()))
            .collect();
        Ok(parts.join("\n\n"))
    }
}

/// Says how to replace the nodes of a cluster that have joined and are not ready.
fn replacement_hint(cluster: &str, snapshot: &Status) -> Option<String> {
    let dead = snapshot
        .nodes
        .iter()
        .filter(|node| node.state == "NotReady");
    let dead: Vec<&str> = dead.map(|node| &*node.name).collect();
    let replace = sdk_transport::Suggestion::command([&["replace", cluster], &*dead].concat());
    let has_lost_majority = |node: &lifecycle_driver::ObservedNode| {
        let pool = || {
            snapshot
                .nodes
                .iter()
                .filter(|other| other.pool == node.pool)
        };
        let lost = pool().filter(|other| dead.contains(&&*other.name)).count();
        lost > 1 && 2 * lost >= pool().count()
    };
    let quorum = if snapshot.nodes.iter().any(has_lost_majority) {
        " If half of the control plane is down, etcd has no quorum: first recover one of its machines."
    } else {
        ""
    };
    (!dead.is_empty())
        .then(|| format!("To replace the nodes that do not recover, run `{replace}`.{quorum}"))
}

/// Renders the table of machines that are unhealthy, in repair or stuck.
fn render_repairs(repairs: Vec<RepairStatus>) -> String {
    let titles = ["MACHINE", "POOL", "HEALTH", "REASON"].map(str::to_owned);
    let rows = repairs.into_iter().map(|repair| {
        let reason = match &*repair.reason {
            "" => "repair requested manually".to_owned(),
            _ => repair.reason,
        };
        vec![repair.name, repair.pool, repair.state.to_string(), reason]
    });
    let lines: Vec<Vec<String>> = [titles.to_vec()].into_iter().chain(rows).collect();
    align_columns(&lines, &mut Vec::new())
}

fn render_packs(packs: &[UnreadyPack]) -> String {
    let rows = packs
        .iter()
        .map(|pack| [&*pack.name, &pack.profile, pack.state(), &pack.message]);
    let lines = [["PACK", "PROFILE", "STATE", "MESSAGE"]]
        .into_iter()
        .chain(rows);
    let lines: Vec<Vec<String>> = lines
        .map(|cells| cells.map(|cell| into_one_line(cell.to_owned())).to_vec())
        .collect();
    align_columns(&lines, &mut Vec::new())
}

fn node_to_table_row(node: &ObservedNode, snapshot: &Status, is_machine_pools: bool) -> Value {
    let mut machines = snapshot.machines.iter();
    let machine = machines.find(|machine| machine.hostname == node.name);
    let cordoned = match (node.cordoned, is_machine_pools) {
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
        "machine": machine.map(|machine| &machine.system_id),
        "addresses": node.addresses,
    })
}
