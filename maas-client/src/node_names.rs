//! Looks up machines, devices and controllers by hostname.

use sdk_transport::{Error, definition::Named};
use serde::Deserialize;

use crate::{Client, MachineFilter};

/// The key of all nodes.
pub(crate) const SYSTEM_ID: &str = "system_id";

/// Maximum number of nodes in one request. Longer URLs are rejected.
const AT_ONCE: usize = 250;

/// The names of a node.
#[derive(Deserialize)]
pub(crate) struct Node {
    pub(crate) system_id: String,
    pub(crate) hostname: String,
    pub(crate) fqdn: String,
}

impl Node {
    fn is_called(&self, name: &str) -> bool {
        self.hostname == name || self.fqdn == name
    }
}

/// The characters of a system ID. `z` is included because users type `zzzzzz` for a nonexistent ID.
const IDS_HAVE: &str = "34678abcdefghkmnpqrstwxyz";

/// Whether the text has the format of a six-character system ID.
pub(crate) fn looks_like_system_id(name: &str) -> bool {
    name.len() == 6 && name.chars().all(|letter| IDS_HAVE.contains(letter))
}

/// Whether a system ID could also be a hostname, such as `master`. Few random IDs look like a word.
pub(crate) fn reads_like_name(id: &str) -> bool {
    let is_vowel = |letter: u8| b"aeiou".contains(&letter);
    id.bytes().all(|letter| letter.is_ascii_lowercase()) && id.bytes().any(is_vowel)
}

/// The nodes that the filter lets through for these names.
pub(crate) async fn found(
    client: &Client,
    names: &[String],
    filter: impl Fn(Vec<String>) -> MachineFilter,
) -> Result<Vec<Node>, Error> {
    let mut found = Vec::new();
    for some in names.chunks(AT_ONCE) {
        let filter = filter(some.to_vec());
        let nodes = client.nodes().list_as::<Node>(&filter).await?;
        found.extend(nodes.complete()?);
    }
    Ok(found)
}

/// Looks up nodes by hostname, with or without the domain.
pub(crate) async fn look_up(client: &Client, names: &[String]) -> Result<Vec<Named>, Error> {
    let hosts = names.iter().map(|name| match name.split_once('.') {
        Some((host, _)) => host.to_owned(),
        None => name.clone(),
    });
    let hosts: Vec<String> = hosts.collect();
    let nodes = found(client, &hosts, |hosts| MachineFilter::new().hostname(hosts)).await?;
    let named = nodes.iter().flat_map(|node| {
        let names = names.iter().filter(|name| node.is_called(name));
        names.map(|name| Named {
            name: name.clone(),
            key: node.system_id.as_str().into(),
            exact: node.fqdn.clone(),
        })
    });
    Ok(named.collect())
}
