//! Edge hosts: machines that run the Palette agent without MAAS. A client registers them, and each cluster pool lists
//! its hosts.

use serde_json::{Value, json};

use super::object::{self, Object};
use crate::maas::MachineSummary;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult};
use crate::palette::clusters::cluster::Cluster;
use crate::palette::clusters::cluster_search::{labels_to_tags, matches_filter};
use crate::palette::clusters::pool::Pool;
use crate::palette::state::{State, string_field};

/// Time from registration until the agent's first report.
const PAIRING_MS: i64 = 60_000;
/// Time that a host needs to install a profile.
const INSTALL_MS: i64 = 600_000;
/// Time that a host needs to reset after its cluster releases it.
const RESET_MS: i64 = 60_000;

/// An edge host as the cluster controllers see it: like a MAAS machine that only one pool can allocate.
#[derive(Clone, Debug, Default)]
pub(crate) struct EdgeHost {
    pub(crate) machine: MachineSummary,
    /// The time and target status of the next transition.
    pub(crate) next: Option<(i64, &'static str)>,
}

impl EdgeHost {
    fn start_transition(&mut self, status: &str, until_ms: i64, then: &'static str) {
        status.clone_into(&mut self.machine.status);
        self.next = Some((until_ms, then));
    }

    /// Allocates the host to a cluster node.
    pub(crate) fn allocate(&mut self, owner_annotations: [(&str, &str); 3]) {
        let owner_annotations =
            owner_annotations.map(|(name, value)| (name.to_owned(), value.to_owned()));
        self.machine.annotations = owner_annotations.into();
        "Allocated".clone_into(&mut self.machine.status);
    }

    pub(crate) fn install(&mut self, now_ms: i64, fails: bool) {
        let end = if fails {
            "Failed deployment"
        } else {
            "Deployed"
        };
        self.start_transition("Deploying", now_ms + INSTALL_MS, end);
    }

    pub(crate) fn reset(&mut self, now_ms: i64) {
        self.start_transition("Releasing", now_ms + RESET_MS, "Ready");
    }

    fn finish_due_transition(&mut self, now_ms: i64) {
        let Some((_, status)) = self.next.filter(|(at_ms, _)| *at_ms <= now_ms) else {
            return;
        };
        status.clone_into(&mut self.machine.status);
        self.next = None;
        if status == "Ready" {
            self.machine.annotations.clear();
        }
    }
}

impl State {
    /// Returns the edge hosts as machines. Each host's resource pool is named after the machine pool that lists it.
    pub(crate) fn edge_machines(&mut self) -> Vec<MachineSummary> {
        let now_ms = self.now_ms;
        let objects = &self.objects;
        self.edge_hosts.retain(|uid, host| {
            host.finish_due_transition(now_ms);
            objects.iter().any(|object| object.uid == *uid)
        });
        let machines = self.edge_hosts.iter().map(|(uid, host)| {
            let mut users = pools_using_host(self, uid);
            let pool = users
                .next()
                .map(|(cluster, pool)| pool.resource_pool(cluster));
            let mut machine = host.machine.clone();
            machine.pool = pool.unwrap_or_default();
            machine
        });
        machines.collect()
    }
}

/// The pools that list a host, with their clusters.
fn pools_using_host<'s>(
    state: &'s State,
    uid: &str,
) -> impl Iterator<Item = (&'s Cluster, &'s Pool)> {
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_deleted());
    let pools = clusters.flat_map(|cluster| cluster.pools.iter().map(move |pool| (cluster, pool)));
    pools.filter(move |(_, pool)| pool.has_edge_host(uid))
}

/// Rejects pools whose hosts are unregistered or belong to another pool.
pub(crate) fn check_pool_hosts(
    state: &State,
    cluster: &str,
    pools: &[Pool],
) -> Result<(), ApiError> {
    for pool in pools {
        for uid in pool
            .edge_hosts()
            .iter()
            .map(|host| string_field(host, "hostUid"))
        {
            if !state.edge_hosts.contains_key(uid) {
                let message = format!("Edge host '{uid}' is not registered");
                return Err(ApiError::new(400, "EdgeHostDeviceNotRegistered", message));
            }
            let is_twice = pools.iter().filter(|pool| pool.has_edge_host(uid)).count() > 1;
            let mut others = pools_using_host(state, uid).filter(|(user, _)| user.uid != cluster);
            if is_twice || others.next().is_some() {
                let message = format!("machinepoolconfig: another pool has edge host '{uid}'");
                return Err(ApiError::new(400, "InvalidMachinePoolConfig", message));
            }
        }
    }
    Ok(())
}

/// Adds the details that a host's agent reports to the client's registration.
pub(crate) fn complete_registration(
    state: &mut State,
    call: &Call,
    host: &mut Object,
) -> Result<(), ApiError> {
    let now_ms = state.now_ms;
    let is_free = |address: &String| {
        let mut hosts = state.edge_hosts.values();
        hosts.all(|host| !host.machine.ip_addresses.contains(address))
    };
    let mut addresses = (2..u16::MAX).map(|at| format!("10.30.{}.{}", at >> 8, at & 255));
    let free = addresses.find(is_free);

    let known = state.edge_hosts.entry(host.uid.clone()).or_insert_with(|| {
        let mut fresh = EdgeHost::default();
        let machine = &mut fresh.machine;
        machine.system_id.clone_from(&host.uid);
        machine.hostname.clone_from(&host.uid);
        machine.power_state = "on".to_owned();
        machine.cpu_count = 8;
        machine.memory_mib = 16384;
        machine.ip_addresses = free.into_iter().collect();
        fresh.start_transition("New", now_ms + PAIRING_MS, "Ready");
        fresh
    });

    let machine = &known.machine;
    let address = machine.ip_addresses.first();
    if call.url.ends_with("/tunnelConfig") {
        host.spec["tunnelConfig"] = call.body.clone();
    }
    if host.spec["device"].is_null() {
        host.spec["device"] = json!({
            "archType": host.spec["archType"], "cpu": {"cores": machine.cpu_count}, "memory": {"sizeInMB": machine.memory_mib},
            "nics": [{"nicName": "eth0", "ip": address, "isDefault": true}],
        });
    }
    host.spec["host"] = json!({"hostUid": host.uid, "hostAddress": address});
    host.spec["type"] = "edge-native".into();
    Ok(())
}

/// Returns the names of the clusters that use a host.
pub(crate) fn cluster_names_using_host(state: &State, host: &Object) -> Vec<String> {
    let users = pools_using_host(state, &host.uid);
    users.map(|(cluster, _)| cluster.name.clone()).collect()
}

/// `v1EdgeHostDeviceStatus`: health is empty until the agent first reports.
pub(crate) fn host_status_json(state: &State, host: &Object) -> Value {
    let users = pools_using_host(state, &host.uid);
    let users = users.map(|(cluster, _)| json!({"name": cluster.name, "uid": cluster.uid}));
    let users: Vec<Value> = users.collect();
    let pairs_ms = host.created_ms + PAIRING_MS;
    let (word, health) = if state.now_ms < pairs_ms {
        ("unpaired", json!({}))
    } else if users.is_empty() {
        ("ready", json!({"state": "healthy"}))
    } else {
        ("in-use", json!({"state": "healthy"}))
    };
    json!({"state": word, "health": health, "inUseClusters": users, "inUseClustersRef": users})
}

/// The filterable properties and their types.
const FILTER_PROPERTIES: [(&str, &str); 5] = [
    ("name", "string"),
    ("tags", "string"),
    ("state", "string"),
    ("healthState", "string"),
    ("architecture", "string"),
];

/// Handles `POST /v1/dashboard/edgehosts/search`.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    let mut found = Vec::new();
    for host in object::visible_objects_of_kind(state, "edgehost", call) {
        let property = |name: &str| match name {
            "tags" => labels_to_tags(&host["metadata"]["labels"]),
            "state" => host["status"]["state"].clone(),
            "healthState" => host["status"]["health"]["state"].clone(),
            "architecture" => host["spec"]["device"]["archType"].clone(),
            _ => host["metadata"]["name"].clone(),
        };
        if matches_filter(&call.body["filter"], &FILTER_PROPERTIES, &property)? {
            found.push(host);
        }
    }
    call.list_reply(state, found)
}

/// Returns a pool's hosts as `v1EdgeNativeHost` objects.
pub(crate) fn pool_hosts_json(state: &State, pool: &Pool) -> Value {
    let hosts = pool.edge_hosts().iter().map(|host| {
        let known = state.edge_hosts.get(string_field(host, "hostUid"));
        let address = known.and_then(|known| known.machine.ip_addresses.first());
        let mut host = host.clone();
        host["hostAddress"] = address.cloned().into();
        host
    });
    hosts.collect()
}
