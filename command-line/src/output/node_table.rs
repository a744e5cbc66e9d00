//! The nodes of a cluster, or the machines of pools, in columns.

use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{Look, NodeSeen};
use sdk_transport::Error;
use sdk_transport::definition::Type;
use sdk_transport::text::into_one_line;
use serde_json::{Value, json};

use crate::output::columns;
use crate::output::format::Writing;
use crate::output::table::Listing;

const OF_CLUSTERS: &str = "NODE:.name,POOL:.pool,STATE:.state,READY:.ready,ZONE:.zone,MACHINE:.machine,ADDRESSES:.addresses";
const OF_POOLS: &str =
    "MACHINE:.name,POOL:.pool,STATUS:.state,ZONE:.zone,ID:.uid,ADDRESSES:.addresses";

pub(crate) struct Nodes {
    /// What is to be said of all together.
    headline: Option<String>,
    pub(crate) columns: &'static str,
    pub(crate) rows: Vec<Value>,
}

impl Nodes {
    pub(crate) fn of(driver: &AnyDriver, name: &str, look: &Look) -> Self {
        let rows = look.nodes.iter().map(|node| row(node, look)).collect();
        let is_of_pools = matches!(driver, AnyDriver::Pools(_));
        let headline = match is_of_pools {
            false => Some(format!("{name}: {}", look.describe())),
            true if look.nodes.is_empty() => Some(format!("{name} has no machines")),
            true => look.is("Paused").then(|| {
                format!(
                    "{name} is paused: nobody changes it until `palette-maas pools resume {name}`"
                )
            }),
        };
        let columns = if is_of_pools { OF_POOLS } else { OF_CLUSTERS };
        Self {
            headline,
            columns,
            rows,
        }
    }

    /// For people, sorted as they want it.
    pub(crate) fn text(mut self, writing: &Writing) -> Result<String, Error> {
        let mut listing = Listing::new(writing, &columns::parse(self.columns)?, &Type::Json)?;
        listing.sort(&mut self.rows);
        let headline = self.headline.filter(|_| !writing.no_headers);
        let headline = headline.map(into_one_line);
        let table = (!self.rows.is_empty()).then(|| listing.text(&self.rows));
        let parts: Vec<String> = headline.into_iter().chain(table).collect();
        Ok(parts.join("\n\n"))
    }
}

fn row(node: &NodeSeen, look: &Look) -> Value {
    let mut machines = look.machines.iter();
    let machine = machines.find(|it| it.hostname == node.name);
    let cordoned = if node.cordoned { ", cordoned" } else { "" };
    json!({
        "name": node.name,
        "uid": node.uid,
        "pool": node.pool,
        "state": format!("{}{cordoned}", node.state),
        "ready": if node.ready { "yes" } else { "no" },
        "zone": node.zone,
        "machine": machine.map(|it| &it.system_id),
        "addresses": node.addresses,
    })
}
