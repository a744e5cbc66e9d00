//! The names of machines, devices and controllers.
//!
//! A name is a system ID, or else a hostname with or without its domain. Hostnames are case-sensitive, as in MAAS.

use sdk_transport::{
    Error,
    definition::{Named, ambiguous},
};
use serde::Deserialize;

use crate::url_batches;
use crate::{Client, Machine, MachineFilter};

/// The field that identifies nodes of every type.
pub(crate) const SYSTEM_ID_FIELD: &str = "system_id";

/// The names of a node.
#[derive(Deserialize)]
pub(crate) struct Node {
    pub(crate) system_id: String,
    pub(crate) hostname: String,
    pub(crate) fqdn: String,
}

/// Returns the name without its domain, because the `hostname` filter of MAAS takes no domain.
fn strip_domain(name: &str) -> &str {
    name.split_once('.').map_or(name, |(host, _)| host)
}

/// Whether `name` is this hostname or FQDN. As in DNS, the domain may have any case and a final dot.
fn matches_name(hostname: &str, fqdn: &str, name: &str) -> bool {
    let is_fqdn = || fqdn.eq_ignore_ascii_case(name.strip_suffix('.').unwrap_or(name));
    hostname == name || hostname == strip_domain(name) && is_fqdn()
}

/// The characters of a system ID. `z` is included because users type `zzzzzz` for a nonexistent ID.
const SYSTEM_ID_ALPHABET: &str = "34678abcdefghkmnpqrstwxyz";

/// Whether the text has the format of a six-character system ID.
pub(crate) fn looks_like_system_id(name: &str) -> bool {
    name.len() == 6
        && name
            .chars()
            .all(|letter| SYSTEM_ID_ALPHABET.contains(letter))
}

/// Like `looks_like_system_id`, but also accepts `node-UUID`, the ID format of machines added before MAAS 2.0.
pub(crate) fn may_be_system_id(name: &str) -> bool {
    looks_like_system_id(name)
        || name
            .strip_prefix("node-")
            .is_some_and(|uuid| uuid.len() == 36)
}

/// Lists the nodes that match a filter built from these names, in batches.
pub(crate) async fn list_matching_nodes(
    client: &Client,
    names: &[String],
    filter: impl Fn(Vec<String>) -> MachineFilter,
) -> Result<Vec<Node>, Error> {
    let mut found = Vec::new();
    for some in url_batches(names) {
        let filter = filter(some.to_vec());
        let nodes = client.nodes().list_as::<Node>(&filter).await?;
        found.extend(nodes.complete()?);
    }
    Ok(found)
}

/// Looks up nodes by hostname, with or without the domain.
pub(crate) async fn look_up_hostnames(
    client: &Client,
    names: &[String],
) -> Result<Vec<Named>, Error> {
    let mut hosts: Vec<_> = names
        .iter()
        .map(|name| strip_domain(name).to_owned())
        .collect();
    hosts.retain(|host| !host.trim().is_empty() && !host.contains(','));
    let nodes =
        list_matching_nodes(client, &hosts, |hosts| MachineFilter::new().hostname(hosts)).await?;
    let named = nodes.iter().flat_map(|node| {
        let names = names
            .iter()
            .filter(|name| matches_name(&node.hostname, &node.fqdn, name));
        names.map(|name| Named {
            name: name.clone(),
            key: node.system_id.as_str().into(),
            exact: node.fqdn.clone(),
        })
    });
    let mut named: Vec<_> = named.collect();

    // A node's system ID cannot be taken over by giving it to another node as a hostname.
    let ids = named.iter().map(|found| found.name.clone());
    let ids: Vec<_> = ids.filter(|name| may_be_system_id(name)).collect();
    let identified =
        list_matching_nodes(client, &ids, |ids| MachineFilter::new().system_id(ids)).await?;
    named.retain(|found| identified.iter().all(|node| node.system_id != found.name));
    Ok(named)
}

/// Returns the machine that each name refers to, in the order of the names.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput) if several machines have one of the hostnames.
#[doc(hidden)]
pub async fn find_machines(
    client: &Client,
    names: &[String],
) -> Result<Vec<Option<Machine>>, Error> {
    let list = async |filter: MachineFilter| client.machines().list(&filter).await?.complete();
    let hosts: Vec<_> = names
        .iter()
        .map(|name| strip_domain(name).to_owned())
        .collect();
    let ids: Vec<_> = names
        .iter()
        .filter(|name| may_be_system_id(name))
        .cloned()
        .collect();
    let mut machines = Vec::new();
    for hosts in url_batches(&hosts) {
        machines.extend(list(MachineFilter::new().hostname(hosts.to_vec())).await?);
    }
    for ids in url_batches(&ids) {
        machines.extend(list(MachineFilter::new().system_id(ids.to_vec())).await?);
    }
    machines.sort_unstable_by(|a, b| a.system_id.cmp(&b.system_id));
    machines.dedup_by(|a, b| a.system_id == b.system_id);
    names
        .iter()
        .map(|name| Ok(select_machine(&machines, name)?.cloned()))
        .collect()
}

fn select_machine<'a>(machines: &'a [Machine], name: &str) -> Result<Option<&'a Machine>, Error> {
    if let Some(machine) = machines.iter().find(|machine| machine.system_id == name) {
        return Ok(Some(machine));
    }
    let named: Vec<_> = machines
        .iter()
        .filter(|machine| matches_name(&machine.hostname, &machine.fqdn, name))
        .collect();
    match *named {
        [] | [_] => Ok(named.first().copied()),
        _ => Err(ambiguous(
            "Machine",
            name,
            named.iter().map(|machine| &*machine.fqdn),
        )),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn name_selects_one_machine_or_is_rejected_as_ambiguous() {
        let machines = [
            ("aaaaaa", "db", "east"),
            ("bbbbbb", "db", "west"),
            ("cccccc", "aaaaaa", "east"),
        ];
        let machines = machines.map(|(id, host, domain)| {
            let machine =
                json!({"system_id": id, "hostname": host, "fqdn": format!("{host}.{domain}")});
            serde_json::from_value::<Machine>(machine).unwrap()
        });
        for (name, id) in [
            ("aaaaaa", Some("aaaaaa")),
            ("aaaaaa.east", Some("cccccc")),
            ("db.west", Some("bbbbbb")),
            ("db.WEST.", Some("bbbbbb")),
            ("DB.west", None),
            ("db.north", None),
        ] {
            let found = select_machine(&machines, name).unwrap();
            assert_eq!(found.map(|it| &*it.system_id), id, "{name}");
        }
        let error = select_machine(&machines, "db").unwrap_err();
        assert_eq!(error.hint(), Some(r#"use one of: "db.east", "db.west""#));
    }
}
