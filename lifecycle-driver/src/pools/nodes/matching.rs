//! Which Node of a Kubernetes cluster runs on which machine, and whether it is their cluster at all: a kubeconfig's context can be any.

use std::collections::BTreeMap;
use std::net::IpAddr;

use maas_client::Machine;
use sdk_transport::Error;

use crate::kubernetes::core_v1::Node;
use crate::pools::addresses::addresses_of;
use crate::pools::codes::OTHER_CLUSTER;
use crate::pools::snapshot::{Seen, is_running};
use crate::pools::store::annotations::{JOINED, LEAVING, REMOVED};

/// How the provider id begins that MAAS's provider gives a Node: `maas:///default/p77gwg`.
const OF_MAAS: &str = "maas://";

impl Node {
    /// The machine's system id. What other providers say has nothing to do with machines in MAAS.
    fn system_id(&self) -> Option<&str> {
        let id = self.spec.provider_id.strip_prefix(OF_MAAS)?.rsplit('/');
        id.into_iter().next().filter(|id| !id.is_empty())
    }

    fn addresses(&self) -> Vec<IpAddr> {
        let addresses = self.status.addresses.iter();
        addresses.filter_map(|it| it.address.parse().ok()).collect()
    }

    fn is_called(&self, machine: &Machine) -> bool {
        [&machine.hostname, &machine.fqdn].contains(&&self.metadata.name)
    }

    /// What tells it from a machine of its name.
    fn in_words(&self) -> String {
        let provider_id = &self.spec.provider_id;
        if provider_id.starts_with(OF_MAAS) {
            return format!("its provider id is {provider_id}");
        }
        let addresses: Vec<String> = self.addresses().iter().map(IpAddr::to_string).collect();
        format!("its addresses are {}", addresses.join(", "))
    }
}

fn addresses(machine: &Machine) -> Vec<IpAddr> {
    let addresses = addresses_of(machine).into_iter();
    addresses.filter_map(|it| it.parse().ok()).collect()
}

/// The Nodes of a cluster, as far as machines are known on which they run.
pub(super) struct Matched {
    /// By system id.
    pub(super) by_machine: BTreeMap<String, Node>,
    pub(super) others: Vec<Node>,
}

impl Matched {
    /// A provider id of MAAS decides. Without one an address does that both have, and without addresses the name.
    pub(super) fn new(machines: &[Machine], nodes: Vec<Node>) -> Self {
        let mut matched = Self {
            by_machine: BTreeMap::new(),
            others: Vec::new(),
        };
        let mut nameless = Vec::new();
        for node in nodes {
            let Some(id) = node.system_id().map(str::to_owned) else {
                nameless.push(node);
                continue;
            };
            let earlier = matched.by_machine.get(&id);
            let is_known = machines.iter().any(|it| it.system_id == id);
            // A machine that was renamed can have two.
            if is_known && earlier.is_none_or(|it| !it.is_ready().is_true()) {
                let earlier = matched.by_machine.insert(id, node);
                matched.others.extend(earlier);
            } else {
                matched.others.push(node);
            }
        }
        matched.find(machines, &mut nameless, |machine, node| {
            let known = addresses(machine);
            node.addresses().iter().any(|it| known.contains(it))
        });
        matched.find(machines, &mut nameless, |machine, node| {
            let has_none = node.addresses().is_empty() || addresses(machine).is_empty();
            has_none && node.is_called(machine)
        });
        matched.others.append(&mut nameless);
        matched
    }

    fn find(
        &mut self,
        machines: &[Machine],
        nodes: &mut Vec<Node>,
        is_on: impl Fn(&Machine, &Node) -> bool,
    ) {
        for machine in machines {
            if !self.by_machine.contains_key(&machine.system_id)
                && let Some(place) = nodes.iter().position(|node| is_on(machine, node))
            {
                let node = nodes.swap_remove(place);
                self.by_machine.insert(machine.system_id.clone(), node);
            }
        }
    }

    /// Whether this is the cluster that the machines have joined.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if it has a Node of the same name on another machine, or none for any of them.
    pub(super) fn check_cluster(&self, seen: &Seen, kubeconfig: &str) -> Result<(), Error> {
        let has_joined = |it: &&Machine| {
            let notes = &it.workload_annotations;
            let leaves = notes.contains_key(LEAVING) || notes.contains_key(REMOVED);
            is_running(it) && notes.contains_key(JOINED) && !leaves
        };
        let joined: Vec<&Machine> = seen.held_machines().filter(has_joined).collect();
        let lacks_node = |it: &&&Machine| !self.by_machine.contains_key(&it.system_id);
        let lacking: Vec<&&Machine> = joined.iter().filter(lacks_node).collect();
        let mistaken = lacking.iter().find_map(|machine| {
            let node = self.others.iter().find(|node| node.is_called(machine))?;
            Some(format!(
                "the node {} of {kubeconfig} runs on another machine than {} ({}) of {}: {}",
                node.metadata.name,
                machine.hostname,
                machine.system_id,
                seen.name,
                node.in_words()
            ))
        });
        let names = || {
            let names: Vec<&str> = joined.iter().map(|it| &*it.hostname).collect();
            names.join(", ")
        };
        let message = match mistaken {
            Some(message) => message,
            None if !joined.is_empty() && lacking.len() == joined.len() => format!(
                "the cluster of {kubeconfig} has no node for any machine of {}: {}",
                seen.name,
                names()
            ),
            None => return Ok(()),
        };
        Err(Error::refused(OTHER_CLUSTER, message).with_hint(
            "it is probably another cluster: look at the current context of the kubeconfig, or name it as `context` in the document; a kubelet's `--provider-id=maas:///ZONE/SYSTEM_ID` says for certain which machine it is",
        ))
    }
}
