//! `palette-maas inventory`: a dynamic inventory for Ansible.

mod cluster_membership;
mod group_names;
mod host_vars;
mod jinja_escaping;
mod machine_filters;
mod pool_membership;

use std::collections::{BTreeMap, BTreeSet};

use clap::{Args, ValueEnum};
use futures_util::future::join3;
use maas_client::Machine;
use sdk_transport::{List, Report};
use serde_json::{Map, Value, json};

use crate::invocation::{ExitReason, Invocation};
use crate::output::format::Format;
use cluster_membership::ClusterMembership;
use group_names::GroupNamer;
use host_vars::Host;
use jinja_escaping::contains_jinja_syntax;
use machine_filters::{MaasObjectNames, MachineFilterArgs};

/// The columns for table and CSV output.
const COLUMNS: &str = "NAME:.name,ADDRESS:.ansible_host,USER:.ansible_user,IMAGE:.maas_image,ZONE:.maas_zone,POOL:.maas_pool,CLUSTER:.cluster,+MACHINE-POOLS:.machine_pools,+OWNER:.maas_owner,+TAGS:.maas_tags,+FQDN:.maas_fqdn";

#[derive(Args, Debug)]
pub(crate) struct InventoryArguments {
    /// Print all groups and hosts (the default)
    #[arg(long, conflicts_with = "host")]
    list: bool,
    /// Print the variables of one host
    #[arg(long, value_name = "NAME")]
    host: Option<String>,
    /// How to name hosts. Machines that share a hostname always use their FQDN [default: hostname]
    #[arg(long, value_name = "KIND")]
    names: Option<HostNames>,
    /// SSH user for all hosts [default: the image's default user, if known]
    #[arg(long, value_name = "NAME")]
    user: Option<String>,
    #[command(flatten)]
    selection: MachineFilterArgs,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum HostNames {
    Hostname,
    Fqdn,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: InventoryArguments,
) -> Result<(), ExitReason> {
    let format = invocation
        .output
        .format
        .filter(|format| format.includes_all_fields());
    let format = format.unwrap_or(Format::Json);
    if let Some(host) = &arguments.host {
        let variables = fetch_host_variables(invocation, &arguments, host).await?;
        return print_inventory(invocation, format, variables);
    }

    let servers = invocation.resolve_api_config()?;
    let maas = servers.maas_client()?;
    let list = maas.machines();
    let filter = arguments.selection.to_maas_filter();
    let (names, clusters, machines) = join3(
        MaasObjectNames::fetch(&maas),
        ClusterMembership::fetch_if_palette_is_configured(&servers),
        list.list(&filter),
    )
    .await;

    let names = names?;
    arguments
        .selection
        .reject_unknown_filter_values(&names, &clusters)?;

    let mut machines = skip_unparsable_machines_and_jinja_hostnames(machines?);
    pool_membership::strip_pool_annotations_from_non_members(&maas, &mut machines).await?;
    let hosts = machines.iter().map(|machine| Host {
        machine,
        node: clusters.find_node_on_machine(machine),
    });
    let is_wanted = |host: &Host| {
        let cluster = host.node.map(|node| &*node.cluster);
        arguments.selection.matches_cluster_filter(cluster)
    };
    let hosts: Vec<Host> = hosts.filter(is_wanted).collect();

    let shared = GroupNamer::new(
        names
            .to_ansible_groups()
            .chain(clusters.groups.iter().cloned()),
    );
    let namer = HostNamer::new(&machines, arguments.names);
    let user = arguments.user.as_deref();

    match invocation.output.format {
        Some(Format::Name) => {
            let names = hosts
                .iter()
                .map(|host| namer.inventory_hostname(host.machine));
            let names: BTreeSet<&str> = names.collect();
            invocation
                .output
                .print_lines(names.into_iter().map(str::to_owned))
        }
        Some(Format::Table | Format::Wide | Format::Csv | Format::CustomColumns) => {
            let rows = hosts.iter().map(|host| {
                let mut row = host.variables(user);
                row["name"] = namer.inventory_hostname(host.machine).into();
                row
            });
            invocation.output.print_table(COLUMNS, rows.collect())
        }
        _ => print_inventory(
            invocation,
            format,
            build_inventory(&hosts, &namer, &shared, user),
        ),
    }
}

/// Writes data for Ansible, with every template marked as unsafe.
fn print_inventory(invocation: &Invocation, format: Format, data: Value) -> Result<(), ExitReason> {
    match format {
        Format::Yaml => invocation
            .output
            .print_text(&jinja_escaping::mark_jinja_strings_unsafe_in_yaml(data)?),
        _ => invocation.output.print_serialized(
            format,
            &jinja_escaping::mark_jinja_strings_unsafe_in_json(data),
        ),
    }
}

/// Returns the variables of one machine. Ansible expects an empty object for an unknown host.
async fn fetch_host_variables(
    invocation: &Invocation,
    arguments: &InventoryArguments,
    host: &str,
) -> Result<Value, ExitReason> {
    let servers = invocation.resolve_api_config()?;
    let hostname = host.split('.').next().unwrap_or_default();
    let filter = arguments.selection.to_maas_filter().hostname([hostname]);
    let maas = servers.maas_client()?;
    let mut machines =
        skip_unparsable_machines_and_jinja_hostnames(maas.machines().list(&filter).await?);
    pool_membership::strip_pool_annotations_from_non_members(&maas, &mut machines).await?;
    let namer = HostNamer::new(&machines, arguments.names);
    let is_requested =
        |machine: &&Machine| namer.inventory_hostname(machine) == host || machine.fqdn == host;
    let Some(machine) = machines.iter().find(is_requested) else {
        return Ok(json!({}));
    };
    let clusters = match lifecycle_driver::pools::owner_of(machine) {
        // A machine in a machine pool cannot be a node of a Palette cluster.
        Some(_) => ClusterMembership::default(),
        None => ClusterMembership::fetch_if_palette_is_configured(&servers).await,
    };
    let node = clusters.find_node_on_machine(machine);
    Ok(Host { machine, node }.variables(arguments.user.as_deref()))
}

/// Skips machines that cannot be decoded or whose hostname is a Jinja template, with a warning for each.
fn skip_unparsable_machines_and_jinja_hostnames(machines: List<Machine>) -> Vec<Machine> {
    for error in machines.unreadable() {
        log_missing_data_warning(&format!(
            "skipping a machine that cannot be decoded: {error}"
        ));
    }
    let mut machines = machines.into_items();
    // A hostname is a key in the inventory, and keys cannot be marked as unsafe.
    machines.retain(|machine| {
        let is_template =
            contains_jinja_syntax(&machine.hostname) || contains_jinja_syntax(&machine.fqdn);
        if is_template {
            log_missing_data_warning(&format!(
                "skipping {}: Ansible would evaluate its hostname as a template",
                machine.system_id
            ));
        }
        !is_template
    });
    machines
}

/// Chooses between the hostname and the FQDN as the inventory name of a machine.
struct HostNamer {
    kind: Option<HostNames>,
    /// Hostnames that occur in more than one domain.
    shared: BTreeSet<String>,
}

impl HostNamer {
    fn new(machines: &[Machine], kind: Option<HostNames>) -> Self {
        let mut hostnames = BTreeSet::new();
        let again = machines
            .iter()
            .filter(|machine| !hostnames.insert(&machine.hostname));
        let shared = again.map(|machine| machine.hostname.clone()).collect();
        Self { kind, shared }
    }

    fn inventory_hostname<'a>(&self, machine: &'a Machine) -> &'a str {
        if self.kind == Some(HostNames::Fqdn) || self.shared.contains(&machine.hostname) {
            &machine.fqdn
        } else {
            &machine.hostname
        }
    }
}

fn build_inventory(
    hosts: &[Host],
    namer: &HostNamer,
    shared: &GroupNamer,
    user: Option<&str>,
) -> Value {
    let mut groups: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    let mut variables = Map::new();
    for host in hosts {
        let name = namer.inventory_hostname(host.machine);
        for group in host.groups() {
            groups
                .entry(shared.group_name(&group))
                .or_default()
                .push(name);
        }
        variables.insert(name.to_owned(), host.variables(user));
    }
    let names: Vec<&String> = variables.keys().collect();
    let mut inventory = json!({ "all": { "hosts": names }, "_meta": { "hostvars": variables } });
    for (group, hosts) in groups {
        inventory[group] = json!({ "hosts": hosts });
    }
    inventory
}

/// Logs a one-line warning about data that is missing from the inventory.
fn log_missing_data_warning(message: &str) {
    log_lines!("{}", Report::warning("", message.replace('\n', " ")));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicate_hostnames_are_distinguished_by_domain_and_address() {
        let machine = |domain: &str, address: &str| -> Machine {
            let fields = json!({
                "system_id": domain, "hostname": "node01", "fqdn": format!("node01.{domain}"),
                "zone": {"id": 1, "name": "zone-a"}, "tag_names": ["a.b"], "ip_addresses": [address],
            });
            serde_json::from_value(fields).unwrap()
        };
        let machines = [machine("lab", "10.0.0.1"), machine("home", "10.9.0.1")];
        let clusters =
            ClusterMembership::with_test_nodes("edge-lab", "workers", &[("node01", "10.9.0.1")]);
        let hosts = machines.each_ref().map(|machine| Host {
            machine,
            node: clusters.find_node_on_machine(machine),
        });
        let namer = HostNamer::new(&machines, None);
        let shared = GroupNamer::new([]);
        let inventory = build_inventory(&hosts, &namer, &shared, None);
        let both = json!(["node01.lab", "node01.home"]);
        assert_eq!(inventory["tag_a_b"]["hosts"], both);
        let nodes = &inventory["cluster_edge_lab_workers"]["hosts"];
        assert_eq!(*nodes, json!(["node01.home"]));
        let variables = &inventory["_meta"]["hostvars"]["node01.lab"];
        assert_eq!(variables["maas_zone"], "zone-a");
    }
}
