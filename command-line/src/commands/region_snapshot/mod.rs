//! `palette-maas twin save`: writes a region snapshot, which `simulate --like` can load.

mod anonymize;
mod field_allowlist;
mod non_identifying_names;
mod pseudonyms;

use std::collections::BTreeMap;
use std::path::PathBuf;

use clap::Subcommand;
use lifecycle_driver::pools;
use lifecycle_driver::stored_file::Readers;
use maas_client::{Client, MachineFilter};
use sdk_transport::Error;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use testbed::maas::{SavedObject, SavedRegion};

use crate::commands::init::write_new_file;
use crate::context::guarded_requests::read_path;
use crate::invocation::{ExitReason, Invocation};

#[derive(Debug, Subcommand)]
pub(crate) enum TwinCommand {
    /// Save a snapshot of your MAAS region to a file
    ///
    /// The snapshot has your machines, networks, zones, resource pools, tags and image names, but no secrets. Load it
    /// with `palette-maas simulate --like FILE`.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas twin save region.json\n  \
        palette-maas twin save shared.json --anonymous")]
    Save {
        /// File to create, or `-` for standard output
        file: PathBuf,
        /// Replace your names, IDs and addresses with placeholders, and omit descriptions and other free text
        #[arg(long)]
        anonymous: bool,
    },
}

/// The lists to save in addition to machines. They hold no secrets. VLANs are taken from the fabrics.
const LIST_ENDPOINTS: [&str; 12] = [
    "zones/",
    "resourcepools/",
    "tags/",
    "domains/",
    "spaces/",
    "fabrics/",
    "subnets/",
    "ipranges/",
    "static-routes/",
    "boot-resources/",
    "devices/",
    "rackcontrollers/",
];

/// The number of machines between two progress messages.
const PROGRESS_INTERVAL: usize = 1000;

pub(crate) async fn run(invocation: &Invocation, command: TwinCommand) -> Result<(), ExitReason> {
    let TwinCommand::Save { file, anonymous } = command;
    // Fail now, because fetching the region can take minutes.
    if file.exists() {
        let error = Error::invalid_input(format!("{} already exists", file.display()));
        return Err(error
            .with_hint("remove the file, or pass another path")
            .into());
    }

    let maas = invocation.resolve_api_config()?.maas_client()?;
    let mut region = SavedRegion::default();
    for path in LIST_ENDPOINTS {
        let response = read_path(&maas, path).await?;
        let mut objects: Vec<Map<String, Value>> = serde_json::from_slice(response.body())
            .map_err(|error| {
                Error::decode(format!(
                    "cannot decode the MAAS response for `{path}`: {error}"
                ))
            })?;
        objects
            .iter_mut()
            .for_each(field_allowlist::retain_allowed_fields);
        if path == "fabrics/" {
            region.insert("vlans/", extract_vlans_from_fabrics(&mut objects));
        }
        region.insert(path, objects.into_iter().map(SavedObject::from).collect());
    }

    let machines = fetch_machines(&maas, &region).await?;
    let count = machines.len();
    region.insert("machines/", machines);
    if anonymous {
        region = anonymize::anonymize(&region);
    }

    write_new_file(invocation, &file, &region.write(), Readers::Owner)?;
    let machines = if count == 1 { "machine" } else { "machines" };
    log!(
        "Saved {count} {machines}. To load the snapshot, run `palette-maas simulate --like {}`.",
        sdk_transport::suggestion::shell_words(&[file.to_string_lossy()])
    );
    Ok(())
}

fn extract_vlans_from_fabrics(fabrics: &mut [Map<String, Value>]) -> Vec<SavedObject> {
    let vlans = fabrics
        .iter_mut()
        .filter_map(|fabric| fabric.remove("vlans"));
    let vlans = vlans.filter_map(|vlans| serde_json::from_value::<Vec<_>>(vlans).ok());
    vlans.flatten().collect()
}

/// A machine that is kept as JSON text, with its sort keys.
#[derive(Deserialize)]
#[serde(from = "Map<String, Value>")]
struct SnapshotMachine {
    /// The lowest interface ID, which reflects the order in which machines were added.
    first_interface_id: u64,
    system_id: String,
    saved: SavedObject,
}

impl From<Map<String, Value>> for SnapshotMachine {
    fn from(mut fields: Map<String, Value>) -> Self {
        field_allowlist::retain_allowed_fields(&mut fields);
        restore_maas_agent_name_from_annotations(&mut fields);
        let interfaces = fields.get("interface_set").and_then(Value::as_array);
        let numbers = interfaces.into_iter().flatten();
        let first = numbers
            .filter_map(|interface| interface["id"].as_u64())
            .min();
        let system_id = fields.get("system_id").and_then(Value::as_str);
        Self {
            first_interface_id: first.unwrap_or(u64::MAX),
            system_id: system_id.unwrap_or_default().to_owned(),
            saved: fields.into(),
        }
    }
}

/// Fetches all machines in the order of MAAS. MAAS has no pagination and needs minutes for thousands of machines, so
/// they are fetched by zone and resource pool.
async fn fetch_machines(maas: &Client, region: &SavedRegion) -> Result<Vec<SavedObject>, Error> {
    let names = |path: &str| {
        let objects = region.list(path).unwrap_or_default().iter();
        let names = objects.map(|object| {
            object.fields()["name"]
                .as_str()
                .unwrap_or_default()
                .to_owned()
        });
        names.collect::<Vec<_>>()
    };

    let mut found = BTreeMap::new();
    for zone in names("zones/") {
        for pool in names("resourcepools/") {
            let filter = MachineFilter::new().zone([&*zone]).pool([&*pool]);
            let machines = maas.machines().list_as::<SnapshotMachine>(&filter).await?;
            let before = found.len() / PROGRESS_INTERVAL;
            for SnapshotMachine {
                first_interface_id,
                system_id,
                saved,
            } in machines.complete()?
            {
                found.insert((first_interface_id, system_id), saved);
            }
            if found.len() / PROGRESS_INTERVAL > before {
                log!("Fetched {} machines.", found.len());
            }
        }
    }
    Ok(found.into_values().collect())
}

/// Adds the agent name of a pool machine. MAAS can filter by agent name but does not return it.
fn restore_maas_agent_name_from_annotations(fields: &mut Map<String, Value>) {
    let [annotations, status] = ["owner_data", "status"].map(|name| fields.get(name));
    let machine = json!({"workload_annotations": annotations, "status": status});
    let machine = serde_json::from_value(machine).ok();
    if let Some(name) = machine.as_ref().and_then(pools::agent_name_of) {
        fields.insert("agent_name".to_owned(), name.into());
    }
}
