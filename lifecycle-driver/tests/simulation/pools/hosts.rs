//! What runs on the simulated machines: an operating system, an application and a kubelet.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use testbed::kubernetes::{Cluster, is_ready};
use testbed::maas::MachineSummary;
use testbed::{Region, SimClock};

use super::document::{NAME, Revision};
use super::steps::Kubernetes;
use crate::region_state::MAINTENANCE;
use crate::requests::{Kind, Write};

pub(super) const OUR_USER: &str = "admin";
pub(super) const MANUAL_MACHINE: &str = "node04";
const BOOT_MS: i64 = 45_000;
/// Kubernetes notices after this time that a kubelet has stopped.
const NODE_GRACE_MS: i64 = 40_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ailment {
    Hung,
    Corrupt,
    ApplicationStopped,
    /// No reboot starts it.
    ApplicationBroken,
    /// It is hung, and becomes `KubeletBroken` at its next boot.
    KubeletFailing,
    KubeletBroken,
}

/// Who has allocated a machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Holder {
    /// It is free, or was running before the first command.
    #[default]
    Nobody,
    Pools,
    /// A call of `borrow` in this process.
    Borrower(usize),
    Palette,
    OtherUser,
}

#[derive(Clone, Default)]
pub(super) struct Host {
    pub(super) machine: MachineSummary,
    /// The number of deployments that have started.
    pub(super) installation: u32,
    /// The number of times that the machine has become free.
    pub(super) tenure: u32,
    /// Whether it was running before the pools existed, and has not been released since.
    pub(super) is_preexisting: bool,
    pub(super) ailment: Option<Ailment>,
    /// Whether the operating system has booted and responds.
    pub(super) is_up: bool,
    /// When it last stopped serving.
    pub(super) down_since_ms: i64,
    /// When it last began to serve.
    pub(super) serving_since_ms: i64,
    pub(super) holder: Holder,
    /// Whether Palette has ever allocated it.
    pub(super) was_in_cluster: bool,
    /// Whether it has failed or was removed, after which the pools avoid it for some time.
    pub(super) may_be_excluded: bool,
    /// The settings of our last deployment, until it is free.
    pub(super) deployed_as: Option<Revision>,
    pub(super) is_cordoned_by_us: bool,
    /// When we claimed or cordoned it, whichever was first. The hooks of a drain start then.
    pub(super) drain_started_ms: Option<i64>,
    /// The boot in which its Node was last fenced.
    pub(super) fenced_boot: Option<u32>,
    pub(super) has_dead_bmc: bool,
    /// When it was last locked, or had a dead BMC.
    pub(super) unreachable_ms: Option<i64>,
    /// When it last had the status Failed testing.
    pub(super) failed_test_ms: Option<i64>,
    /// The addresses of its installed system, which MAAS may have released since.
    pub(super) addresses: Vec<String>,
    /// Every pool that it has belonged to.
    pub(super) pools: BTreeSet<String>,
    /// Whether palette-maas has had the chance to record that this installation is a Kubernetes worker.
    pub(super) is_known_worker: bool,
    /// The hostname at its deployment.
    pub(super) node_name: String,
    /// Every name that its Node has had.
    pub(super) node_names: BTreeSet<String>,
    /// The boot that ran hardware tests instead of the installed system.
    test_boot: Option<u32>,
    /// The boot in which the kubelet has registered.
    pub(super) registered_boot: Option<u32>,
    pub(super) registered_ms: i64,
}

impl Host {
    pub(super) fn id(&self) -> &str {
        &self.machine.system_id
    }

    pub(super) fn name(&self) -> &str {
        &self.machine.hostname
    }

    pub(super) fn has_status(&self, statuses: &[&str]) -> bool {
        statuses.contains(&&*self.machine.status)
    }

    pub(super) fn is_ours(&self) -> bool {
        self.machine.owner.as_deref() == Some(OUR_USER)
    }

    /// Whether the machine has the annotation `palette-maas.{key}`.
    pub(super) fn has_annotation(&self, key: &str) -> bool {
        self.machine
            .annotations
            .contains_key(&format!("palette-maas.{key}"))
    }

    /// Returns the pool that the machine's annotations name.
    pub(super) fn pool(&self) -> Option<&str> {
        let mut owner = self
            .machine
            .annotations
            .get("palette-maas.node")?
            .split('/');
        (self.is_ours() && owner.next() == Some(NAME))
            .then(|| owner.next())
            .flatten()
    }

    pub(super) fn is_member(&self) -> bool {
        let has_left = self.has_status(&["Broken", "Releasing", "Disk erasing"])
            || self.has_annotation("retiring");
        self.pool().is_some() && !has_left
    }

    /// Whether the machine is a member that has been ready.
    pub(super) fn is_in_use(&self) -> bool {
        self.is_member() && self.has_annotation("joined")
    }

    /// Whether it is in use and serves. After a failed release, the system may still run, but cannot return to its pool.
    pub(super) fn is_working(&self) -> bool {
        self.is_in_use()
            && self.is_serving()
            && self.has_status(&["Deployed"])
            && !self.machine.osystem.is_empty()
    }

    /// Whether it is off, or runs hardware tests, after which MAAS leaves it off.
    pub(super) fn is_being_stopped(&self) -> bool {
        self.has_status(&["Testing"]) || self.has_status(&["Deployed"]) && !self.is_powered()
    }

    /// Whether the tag of a `same_machine` pool reserves it.
    pub(super) fn is_reserved(&self) -> bool {
        self.machine
            .tags
            .iter()
            .any(|it| it.starts_with("palette-maas_"))
    }

    /// Whether MAAS would not release it to Ready: it was enlisted as deployed, or composed for an allocation.
    pub(super) fn is_uncommissioned(&self) -> bool {
        !self.name().starts_with("node")
    }

    /// MAAS has no timeout for this status, and stays in it if the BMC fails just after the erasure.
    pub(super) fn is_erasing_and_named_in(&self, text: &str) -> bool {
        self.has_status(&["Disk erasing"]) && text.contains(&format!("{} (", self.name()))
    }

    pub(super) fn is_under_repair(&self) -> bool {
        let repair = self.machine.annotations.get("palette-maas.repair");
        repair.is_some_and(|it| it.contains("\"attempt\"") || self.has_annotation("leaving"))
    }

    pub(super) fn is_in_maintenance(&self) -> bool {
        self.machine.tags.iter().any(|it| it == MAINTENANCE)
    }

    pub(super) fn is_powered(&self) -> bool {
        self.machine.power_state != "off"
    }

    pub(super) fn has_manual_power(&self) -> bool {
        self.name().starts_with(MANUAL_MACHINE)
    }

    pub(super) fn is_serving(&self) -> bool {
        self.is_up && self.ailment.is_none()
    }

    /// Whether it is in use and fails a port check even while it serves, because MAAS shows no address for it.
    pub(super) fn lacks_address(&self) -> bool {
        self.is_in_use() && self.machine.ip_addresses.is_empty()
    }

    /// Whether MAAS has given one of its addresses to another machine.
    pub(super) fn has_lost_address(&self, hosts: &Hosts) -> bool {
        let mut others = hosts.all.iter().filter(|it| it.id() != self.id());
        others.any(|other| {
            other
                .machine
                .ip_addresses
                .iter()
                .any(|it| self.addresses.contains(it))
        })
    }

    /// Records a write that the server has accepted. `holder` stands for its command.
    pub(super) fn record_write(&mut self, write: &Write, holder: Holder) {
        match write.kind {
            Kind::Allocate => self.holder = holder,
            Kind::Deploy => self.deployed_as = Some(Revision::of(write)),
            Kind::Release => self.may_be_excluded |= self.is_member() && !self.is_working(),
            Kind::Cordon => self.is_cordoned_by_us = true,
            Kind::Uncordon | Kind::DeleteNode => self.is_cordoned_by_us = false,
            Kind::Fence => self.fenced_boot = self.registered_boot,
            _ => {}
        }
    }

    /// Follows a change of the owner. Returns whether someone has allocated the machine without a request of ours.
    fn update_holder(&mut self, before: &MachineSummary) -> bool {
        let was_leaving = ["Releasing", "Disk erasing"].contains(&&*before.status);
        let is_free = self.has_status(&["Ready", "New"]) && before.status != self.machine.status;
        // Palette can allocate a machine before we have seen it free.
        let was_free = was_leaving && self.has_status(&["Allocated", "Deploying"]);
        if is_free || was_free {
            self.tenure += 1;
            (self.is_preexisting, self.holder, self.deployed_as) = (false, Holder::Nobody, None);
            self.is_cordoned_by_us = false;
        }

        let is_taken =
            self.holder == Holder::Nobody && self.machine.owner.is_some() && !self.is_preexisting;
        if is_taken {
            self.holder = if self.is_ours() {
                Holder::Palette
            } else {
                Holder::OtherUser
            };
            self.was_in_cluster |= self.is_ours();
        }
        is_taken
    }

    /// Remembers the states that have consequences after they end.
    fn update_past(&mut self, now_ms: i64) {
        if self.has_dead_bmc || self.machine.locked {
            self.unreachable_ms = Some(now_ms);
        }
        if self.has_status(&["Failed testing"]) {
            self.failed_test_ms = Some(now_ms);
        }
        self.may_be_excluded |= self.machine.status.contains("ailed")
            || self.has_annotation("removed")
            || self.has_dead_bmc;

        let is_draining = self.is_cordoned_by_us
            || self.has_annotation("leaving")
            || self.has_annotation("service")
            || self.is_under_repair();
        self.drain_started_ms = self
            .drain_started_ms
            .or(Some(now_ms))
            .filter(|_| is_draining);
    }

    fn update_system(&mut self, before: &MachineSummary, epoch_ms: i64) {
        let became = |status: &str| self.machine.status == status && before.status != status;
        if became("Deploying") {
            self.installation += 1;
            self.is_known_worker = false;
            self.ailment = None;
            self.addresses.clear();
        }
        if self.addresses.is_empty() {
            self.addresses.clone_from(&self.machine.ip_addresses);
        }
        if became("Deploying") || self.node_name.is_empty() {
            self.node_name.clone_from(&self.machine.hostname);
            self.node_names.insert(self.node_name.clone());
        }
        self.pools.extend(self.pool().map(str::to_owned));
        if before.status == "Testing" {
            self.test_boot = Some(self.machine.starts);
        }
        if self.machine.starts != before.starts {
            self.ailment = match self.ailment {
                Some(Ailment::Hung | Ailment::ApplicationStopped) => None,
                Some(Ailment::KubeletFailing) => Some(Ailment::KubeletBroken),
                lasting => lasting,
            };
        }
        let has_booted = self.test_boot != Some(self.machine.starts)
            && epoch_ms >= self.machine.started_ms + BOOT_MS;
        let responds = !matches!(
            self.ailment,
            Some(Ailment::Hung | Ailment::Corrupt | Ailment::KubeletFailing)
        );
        // A failed release leaves the system running.
        let is_installed =
            self.has_status(&["Deployed", "Releasing failed", "Failed disk erasing"]);
        self.is_up = is_installed && self.is_powered() && has_booted && responds;
    }
}

pub(super) struct Hosts {
    region: Region,
    pub(super) clock: SimClock,
    kubernetes: Kubernetes,
    pub(super) all: Vec<Host>,
    pub(super) cluster: Cluster,
    /// When each kubelet was last running, by system ID.
    heartbeats: BTreeMap<String, i64>,
    pub(super) synced_ms: i64,
    /// The number of future installations whose application does not start.
    pub(super) broken_applications: usize,
    /// The system ID of the machine that the current step prefers.
    pub(super) aim: Option<String>,
}

impl Hosts {
    pub(super) fn new(region: Region, clock: SimClock, kubernetes: Kubernetes) -> Self {
        let hosts = region.machines().into_iter().map(|machine| Host {
            is_preexisting: machine.owner.is_some(),
            machine,
            ..Host::default()
        });
        Self {
            all: hosts.collect(),
            cluster: Cluster::new("1.34.3"),
            heartbeats: BTreeMap::new(),
            synced_ms: 0,
            broken_applications: 0,
            aim: None,
            region,
            clock,
            kubernetes,
        }
    }

    pub(super) fn has_kubernetes(&self) -> bool {
        self.kubernetes != Kubernetes::None
    }

    pub(super) fn get(&self, system_id: &str) -> &Host {
        self.all.iter().find(|it| it.id() == system_id).unwrap()
    }

    pub(super) fn get_mut(&mut self, system_id: &str) -> &mut Host {
        self.all.iter_mut().find(|it| it.id() == system_id).unwrap()
    }

    pub(super) fn members(&self) -> impl Iterator<Item = &Host> {
        self.all.iter().filter(|it| it.is_member())
    }

    /// Returns the host with this index among those that match. The index wraps around.
    pub(super) fn pick(&self, index: usize, matches: impl Fn(&Host) -> bool) -> Option<Host> {
        let found = Vec::from_iter(self.all.iter().filter(|it| matches(it)));
        let aimed = found
            .iter()
            .position(|it| self.aim.as_deref() == Some(it.id()));
        Some(found[aimed.or(index.checked_rem(found.len()))?].clone())
    }

    /// Returns the Node that the host's kubelet has registered.
    pub(super) fn node(&self, host: &Host) -> Option<&Value> {
        self.cluster
            .nodes
            .get(&host.node_name)
            .filter(|_| host.registered_boot.is_some())
    }

    pub(super) fn host_of_node(&self, name: &str) -> Option<&Host> {
        self.all
            .iter()
            .find(|it| it.node_name == name && it.registered_boot.is_some())
    }

    pub(super) fn web_pods_on(&self, host: &Host) -> usize {
        let pods = self.cluster.web_pods();
        pods.filter(|pod| pod["spec"]["nodeName"] == *host.node_name)
            .count()
    }

    /// Cures a host. Its kubelet starts again.
    pub(super) fn cure(&mut self, system_id: &str) {
        let host = self.get_mut(system_id);
        if host.ailment.take().is_some() {
            host.registered_boot = host.registered_boot.map(|_| u32::MAX);
        }
    }

    /// Brings the hosts and their nodes up to date with the simulated machines.
    ///
    /// Returns the system IDs of the machines that someone else has allocated since the last call.
    pub(super) fn sync(&mut self, now_ms: i64) -> Vec<String> {
        self.synced_ms = now_ms;
        let epoch_ms = self.clock.now_millis();
        let mut machines = BTreeMap::from_iter(
            self.region
                .machines()
                .into_iter()
                .map(|it| (it.system_id.clone(), it)),
        );
        // MAAS composes a VM for an allocation that no machine matches, and deletes it on release.
        let composed = Vec::from_iter(
            machines
                .values()
                .filter(|it| self.all.iter().all(|host| host.id() != it.system_id)),
        );
        self.all.extend(composed.into_iter().map(|it| Host {
            machine: it.clone(),
            holder: Holder::Pools,
            ..Host::default()
        }));

        let mut taken = Vec::new();
        for host in &mut self.all {
            match host.is_serving() {
                true => host.down_since_ms = now_ms,
                false => host.serving_since_ms = now_ms,
            }
            let (installation, node_name) = (host.installation, host.node_name.clone());
            let machine = machines
                .remove(host.id())
                .unwrap_or_else(|| deleted(&host.machine));
            let before = std::mem::replace(&mut host.machine, machine);

            taken.extend(host.update_holder(&before).then(|| host.id().to_owned()));
            host.update_system(&before, epoch_ms);
            host.update_past(now_ms);
            if host.installation != installation {
                host.ailment = (self.broken_applications > 0).then_some(Ailment::ApplicationBroken);
                self.broken_applications = self.broken_applications.saturating_sub(1);
                // The node of the earlier installation stays behind.
                host.registered_boot
                    .take()
                    .inspect(|_| self.cluster.mark_unreachable(&node_name));
            }
        }

        if self.has_kubernetes() {
            (0..self.all.len()).for_each(|index| self.run_kubelet(index, now_ms));
            self.balance_pods();
        }
        taken
    }

    fn run_kubelet(&mut self, index: usize, now_ms: i64) {
        let host = &mut self.all[index];
        let name = &host.node_name;
        if !host.is_up || !matches!(host.holder, Holder::Nobody | Holder::Pools) {
            let is_overdue = self
                .heartbeats
                .get(name)
                .is_some_and(|at| now_ms - at >= NODE_GRACE_MS);
            if is_overdue && self.heartbeats.remove(name).is_some() {
                self.cluster.mark_unreachable(name);
            }
            return;
        }
        self.heartbeats.insert(name.clone(), now_ms);
        if host.registered_boot.replace(host.machine.starts) == Some(host.machine.starts) {
            return;
        }
        self.cluster.register_node(name, &host.machine.system_id);
        let node = self.cluster.nodes.get_mut(name).unwrap();
        node["status"]["addresses"] = addresses(name, &host.addresses);
        if host.ailment == Some(Ailment::KubeletBroken) {
            node["status"]["conditions"][0] = json!({"type": "Ready", "status": "False", "reason": "KubeletNotReady", "message": "the network plugin is not ready"});
        }
        host.registered_ms = now_ms;
        if self.kubernetes == Kubernetes::WithAddresses {
            node["spec"].as_object_mut().unwrap().remove("providerID");
        }
    }

    /// Keeps one pod of `shop/web` on every schedulable node.
    fn balance_pods(&mut self) {
        let takes_pods = |node: &Value| is_ready(node) && node["spec"]["unschedulable"] != true;
        let empty = self
            .all
            .iter()
            .filter(|it| self.node(it).is_some_and(takes_pods) && self.web_pods_on(it) == 0);
        for _ in 0..empty.count() {
            self.cluster.add_web_pod();
        }
    }

    /// Deletes the Nodes of retired machines that a text names. Returns whether there were any.
    pub(super) fn delete_stale_nodes_named_in(&mut self, text: &str) -> bool {
        let count = self.cluster.nodes.len();
        self.cluster
            .nodes
            .retain(|name, _| !(name.starts_with("retired-") && text.contains(&**name)));
        self.cluster.nodes.len() < count
    }

    /// Adds an unreachable Node without a machine, unless the name is taken. Returns whether it did.
    pub(super) fn add_stale_node(&mut self, name: &str, ip_addresses: &[String]) -> bool {
        if !self.has_kubernetes() || self.cluster.nodes.contains_key(name) {
            return false;
        }
        self.cluster.register_node(name, "");
        self.cluster.mark_unreachable(name);
        let node = self.cluster.nodes.get_mut(name).unwrap();
        node["spec"] = json!({});
        node["status"]["addresses"] = addresses(name, ip_addresses);
        true
    }
}

fn deleted(machine: &MachineSummary) -> MachineSummary {
    let mut deleted = MachineSummary::default();
    deleted.system_id.clone_from(&machine.system_id);
    deleted.hostname.clone_from(&machine.hostname);
    deleted.status = "Deleted".to_owned();
    deleted.power_state = "off".to_owned();
    deleted
}

fn addresses(hostname: &str, ip_addresses: &[String]) -> Value {
    let internal = ip_addresses
        .iter()
        .map(|it| json!({"type": "InternalIP", "address": it}));
    internal
        .chain([json!({"type": "Hostname", "address": hostname})])
        .collect()
}
