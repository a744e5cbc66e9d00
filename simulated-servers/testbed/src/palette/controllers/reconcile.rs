//! Palette's reconcile loop: it observes its machines, plans with the rules of Cluster API or the engine, and acts on
//! the region.
//!
//! All machine state comes from MAAS. Workload annotations record which cluster owns a machine.

use std::collections::BTreeMap;

use lifecycle_core::{
    ClusterObs, ClusterSpec, Decision, Machine, Owner, Planner, Power, Repave, World,
};

use super::node::{self, CLUSTER_ANNOTATION, NODE_ANNOTATION, Node, POOL_ANNOTATION};
use crate::maas::{MachineSummary, Region};
use crate::palette::clusters::cluster::{ADD_ON_DEPLOY_MS, Cluster, TIME_TO_HEALTHY_MS};
use crate::palette::clusters::import::Import;
use crate::palette::state::State;
use crate::palette::trouble::Trouble;

/// Time from the request until the gateway starts provisioning.
const START_DELAY_MS: i64 = 5_000;
/// Maximum number of plan-and-execute rounds per step, in case a planner does not converge.
const MAX_ROUNDS: usize = 64;
/// Minimum delay before an idle planner runs again.
const MIN_REQUEUE_MS: i64 = 5_000;
/// The resync interval of Cluster API's controllers. MAAS sends no notification of power or tag changes.
const RESYNC_MS: i64 = 600_000;

impl State {
    /// Processes everything that is due, and updates [`State::next_due_ms`].
    pub(crate) fn process_due_work(&mut self, region: &Region, now_ms: i64) {
        self.now_ms = self.now_ms.max(now_ms);
        self.annotate_builtin_machines(region);
        self.start_pending_operations();
        self.run_schedules();
        self.prune_orphaned_accounts();

        let mut wakeup_ms = None;
        for _ in 0..MAX_ROUNDS {
            // Use one snapshot for both. Otherwise the controllers would act on changes that they have not observed.
            let needs_machines = self.nodes.iter().any(|node| !node.needs_annotations)
                || self.clusters.iter().any(needs_reconcile);
            let mut machines = if needs_machines {
                region.machines()
            } else {
                Vec::new()
            };
            machines.extend(self.edge_machines());

            let next_transition_ms = self.advance_nodes(&machines);
            let decision = self.plan_actions(region, &machines);
            let acted = self.execute_actions(region, &decision);
            wakeup_ms = [
                next_transition_ms,
                decision
                    .next_wakeup_ms
                    .map(|at| at.max(self.now_ms + MIN_REQUEUE_MS)),
                self.clusters
                    .iter()
                    .any(needs_reconcile)
                    .then_some(self.now_ms + RESYNC_MS),
            ]
            .into_iter()
            .flatten()
            .min();

            self.update_conditions(&decision);
            self.memory = decision.memory;
            if !acted {
                break;
            }
        }

        self.update_api_dns_records(region);
        self.register_vm_hosts(region);

        let clusters = self
            .clusters
            .iter()
            .filter_map(|cluster| self.next_cluster_timer_ms(cluster));
        let gateways = self
            .gateways
            .iter()
            .filter_map(|gateway| gateway.injected_until_ms);
        let hosts = self.edge_hosts.values();
        let hosts = hosts.filter_map(|host| host.next.map(|(at_ms, _)| at_ms));
        let own_ms = clusters
            .chain(gateways.chain(hosts).filter(|at| *at > self.now_ms))
            .min();
        self.next_due_ms = [wakeup_ms, own_ms].into_iter().flatten().min();
    }

    /// Points each API server's DNS record in MAAS to its control plane machines. Like the provider, this never deletes
    /// the record.
    fn update_api_dns_records(&mut self, region: &Region) {
        let now_ms = self.now_ms;
        let nodes = &self.nodes;
        for cluster in &mut self.clusters {
            let is_in_maas = cluster.cloud_type() == "maas" && cluster.orphans.is_empty();
            if !cluster.is_started || cluster.is_dormant || !is_in_maas {
                continue;
            }

            let serves = |node: &&Node| {
                node.cluster == cluster.uid
                    && node.is_control_plane
                    && node.drain_started_ms.is_none()
                    && node.machine_status == "Deployed"
            };
            let serving = nodes.iter().filter(serves);
            let addresses: Vec<String> = serving
                .filter_map(|node| node.addresses.first().cloned())
                .collect();
            if cluster.api_addresses.as_ref() == Some(&addresses) {
                continue;
            }

            if let Err(error) = region.name_addresses(&cluster.api_host(), &addresses) {
                let message = format!(
                    "cannot create the DNS record {}: {error}",
                    cluster.api_host()
                );
                cluster.record_event(now_ms, "Warning", "LoadBalancerFailed", message);
            }
            cluster.api_addresses = Some(addresses);
        }
    }

    /// Sets the ownership annotations on the machines of a built-in cluster, once it is no longer dormant.
    fn annotate_builtin_machines(&mut self, region: &Region) {
        let dormant_clusters: Vec<&str> = self.dormant_clusters().collect();
        for node in self.nodes.iter().filter(|node| node.needs_annotations) {
            if !dormant_clusters.contains(&node.cluster.as_str()) {
                let owner_annotations = [
                    (CLUSTER_ANNOTATION, node.cluster.as_str()),
                    (POOL_ANNOTATION, node.pool.as_str()),
                    (NODE_ANNOTATION, node.id.as_str()),
                ];
                if let Err(error) = region.annotate(&node.system_id, owner_annotations) {
                    tracing::debug!(%error, "a gateway's machine changed unexpectedly");
                }
            }
        }
        let dormant_clusters: Vec<String> = self.dormant_clusters().map(str::to_owned).collect();
        for node in &mut self.nodes {
            node.needs_annotations &= dormant_clusters.contains(&node.cluster);
        }
    }

    fn dormant_clusters(&self) -> impl Iterator<Item = &str> {
        let clusters = self.clusters.iter().filter(|cluster| cluster.is_dormant);
        clusters.map(|cluster| cluster.uid.as_str())
    }

    /// Starts pending creations and deletions of clusters whose gateways are running.
    fn start_pending_operations(&mut self) {
        let now_ms = self.now_ms;
        let clusters = self.clusters.iter().filter(|cluster| !cluster.is_gateway);
        let waiting: Vec<String> = clusters
            .filter(|cluster| !self.is_gateway_running(cluster.gateway_uid.as_deref()))
            .map(|cluster| cluster.uid.clone())
            .collect();
        let holds: Vec<String> = self.nodes.iter().map(|node| node.cluster.clone()).collect();

        for cluster in self
            .clusters
            .iter_mut()
            .filter(|cluster| !cluster.is_deleted())
        {
            let gateway_runs = !waiting.contains(&cluster.uid);
            if cluster.terminating_since_ms().is_some() {
                if !cluster.is_started && !holds.contains(&cluster.uid) {
                    cluster.deleted_ms = Some(now_ms);
                    cluster.record_event(
                        now_ms,
                        "Normal",
                        "ClusterDeleted",
                        "the cluster was aborted before provisioning started",
                    );
                } else if cluster.has_trouble(Trouble::StuckDeletion, now_ms) {
                    let message =
                        "the deletion is stuck on the finalizers of the cluster's machines";
                    cluster.record_event(now_ms, "Warning", "ClusterDeletionStuck", message);
                } else if gateway_runs
                    && !(self.rules.repave_stalls_deletion && cluster.repave.is_pending())
                {
                    cluster.is_deletion_started = true;
                }
            } else if let Some(import) = &cluster.import {
                let reports_ms = import.first_report_at_ms().filter(|at| *at <= now_ms);
                if cluster.provisioned_ms.is_none() && reports_ms.is_some() {
                    cluster.provisioned_ms = reports_ms;
                    cluster.record_event(
                        now_ms,
                        "Normal",
                        "ClusterImported",
                        "the cluster's agent is reporting",
                    );
                }
            } else if !cluster.is_started && now_ms >= cluster.created_ms + START_DELAY_MS {
                if gateway_runs {
                    cluster.is_started = true;
                    cluster.record_event(
                        now_ms,
                        "Normal",
                        "ClusterProvisioning",
                        "cluster provisioning has started",
                    );
                } else {
                    cluster.record_event(
                        now_ms,
                        "Warning",
                        "GatewayNotRunning",
                        "the cluster is waiting for the private cloud gateway, which is not running",
                    );
                }
            }
        }
    }

    /// Returns the time of the cluster's next timer, excluding node timers.
    fn next_cluster_timer_ms(&self, cluster: &Cluster) -> Option<i64> {
        if cluster.is_deleted() {
            return None;
        }

        let takes_on_ms = (!cluster.is_started).then_some(cluster.created_ms + START_DELAY_MS);
        let complete_ms = cluster
            .provisioned_ms
            .into_iter()
            .flat_map(|at| [at + ADD_ON_DEPLOY_MS, at + TIME_TO_HEALTHY_MS]);
        let troubles = cluster.troubles.iter().filter_map(|active| active.until_ms);
        let reports_ms = cluster.import.as_ref().and_then(Import::first_report_at_ms);
        takes_on_ms
            .into_iter()
            .chain(complete_ms)
            .chain(troubles)
            .chain(reports_ms)
            .chain(cluster.next_scheduled_ms())
            .filter(|at| *at > self.now_ms)
            .min()
    }

    /// Advances all nodes to the current time, and returns the time of the next transition.
    fn advance_nodes(&mut self, machines: &[MachineSummary]) -> Option<i64> {
        let now_ms = self.now_ms;
        let mut next_ms: Option<i64> = None;
        let by_id: BTreeMap<&str, &MachineSummary> = machines
            .iter()
            .map(|machine| (machine.system_id.as_str(), machine))
            .collect();

        // Advance init nodes first, because other nodes need a running control plane to join.
        for founders in [true, false] {
            for node in self
                .nodes
                .iter_mut()
                .filter(|node| node.is_init == founders && !node.needs_annotations)
            {
                let Some(cluster) = self
                    .clusters
                    .iter_mut()
                    .find(|cluster| cluster.uid == node.cluster)
                else {
                    continue;
                };

                let machine = by_id.get(node.system_id.as_str()).copied();
                let was_ready = node.is_ready();
                let was_status = node.machine_status.clone();
                let due_ms = node.advance_to(machine, cluster.is_initialized, now_ms);
                next_ms = [next_ms, due_ms].into_iter().flatten().min();
                if founders && node.is_ready() && !cluster.is_initialized {
                    cluster.is_initialized = true;
                }

                if node.machine_status != was_status && !node.machine_status.is_empty() {
                    let severity = if node.instance_state() == "Failed" {
                        "Error"
                    } else {
                        "Normal"
                    };
                    let message = format!(
                        "machine '{}' of pool '{}' is {}",
                        node.hostname, node.pool, node.machine_status
                    );
                    cluster.record_event(now_ms, severity, "MachineStatus", message);
                }
                if node.is_ready() && !was_ready {
                    cluster.record_event(
                        now_ms,
                        "Normal",
                        "NodeReady",
                        format!("node '{}' of pool '{}' is ready", node.hostname, node.pool),
                    );
                }
            }
        }

        for node in self
            .nodes
            .extract_if(.., |node| node.is_fully_removed(now_ms))
        {
            let cluster = self
                .clusters
                .iter_mut()
                .find(|cluster| cluster.uid == node.cluster);
            if let Some(cluster) = cluster.filter(|_| node.joined_ms.is_some()) {
                cluster.last_removed_nodes.insert(node.pool.clone(), node);
            }
        }

        for cluster in &self.clusters {
            node::elect_etcd_leader(&mut self.nodes, &cluster.uid);
        }
        next_ms
    }

    /// Lists the machines whose state differs between Palette and MAAS.
    pub(crate) fn find_mismatches_with_maas(&mut self, machines: &[MachineSummary]) -> Vec<String> {
        self.advance_nodes(machines);
        let mut found = Vec::new();
        for node in self
            .nodes
            .iter()
            .filter(|node| node.gone_ms.is_none() && !node.needs_annotations)
        {
            let machine = machines.iter().find(|machine| node.owns_machine(machine));
            let status = machine.map_or("not allocated to the cluster", |machine| {
                machine.status.as_str()
            });
            let is_ready_but_not_deployed = node.is_ready() && status != "Deployed";
            if status != node.machine_status || is_ready_but_not_deployed {
                let name = &node.hostname;
                let seen = node.instance_state();
                found.push(format!(
                    "machine '{name}' is {seen} in Palette and {status} in MAAS"
                ));
            }
        }

        for machine in machines {
            let uid = machine.annotations.get(CLUSTER_ANNOTATION);
            let cluster = self
                .clusters
                .iter()
                .find(|cluster| Some(&cluster.uid) == uid);
            let is_known = cluster.is_none_or(|cluster| {
                has_release_started(&machine.status)
                    || cluster.orphans.contains(&machine.system_id)
                    || self.nodes.iter().any(|node| node.owns_machine(machine))
            });
            if !is_known {
                let name = &machine.hostname;
                let status = &machine.status;
                found.push(format!(
                    "machine '{name}' is {status} in MAAS, but its cluster has no node for it"
                ));
            }
        }

        found
    }

    fn plan_actions(&self, region: &Region, machines: &[MachineSummary]) -> Decision {
        if self
            .clusters
            .iter()
            .all(|cluster| !needs_reconcile(cluster))
        {
            return Decision::default();
        }
        match self.planner {
            Planner::ClusterApi => self.reconcile(machines, self.vm_hosts(region)),
            Planner::Engine => lifecycle_core::decide(&self.build_engine_input(machines, None)),
        }
    }

    /// Builds the engine's input for all clusters, or for the cluster in `only`.
    pub(crate) fn build_engine_input(
        &self,
        machines: &[MachineSummary],
        only: Option<&str>,
    ) -> World {
        let now_ms = self.now_ms;
        let is_selected = |uid: &str| only.is_none_or(|only| only == uid);
        let started = || {
            let clusters = self
                .clusters
                .iter()
                .filter(|cluster| needs_reconcile(cluster));
            clusters.filter(|cluster| is_selected(&cluster.uid))
        };
        let nodes: BTreeMap<&str, &Node> = self
            .nodes
            .iter()
            .map(|node| (node.system_id.as_str(), node))
            .collect();

        let mut world = World::new(now_ms);
        world.desired.clusters = started().map(to_cluster_spec).collect();
        let observed = &mut world.observed;
        observed.as_of_ms = now_ms;
        observed.machines = machines
            .iter()
            .map(|machine| {
                self.machine_from_maas(machine, nodes.get(machine.system_id.as_str()).copied())
            })
            .collect();
        observed.nodes = self
            .nodes
            .iter()
            .filter(|node| {
                is_selected(&node.cluster)
                    && !self.dormant_clusters().any(|uid| uid == node.cluster)
            })
            .map(|node| node.to_engine_node(now_ms))
            .collect();
        observed.etcd = started()
            .map(|c| (c.uid.clone(), node::etcd_view(&self.nodes, &c.uid, now_ms)))
            .collect();
        observed.clusters = started()
            .map(|cluster| (cluster.uid.clone(), to_cluster_observation(cluster)))
            .collect::<BTreeMap<_, _>>();

        world.memory = self.memory.clone();
        world
    }

    /// Converts a machine and its latest node to the engine's type.
    fn machine_from_maas(&self, machine: &MachineSummary, node: Option<&Node>) -> Machine {
        let uid = machine.annotations.get(CLUSTER_ANNOTATION);
        let uid = uid.filter(|uid| {
            self.clusters
                .iter()
                .any(|cluster| cluster.uid == **uid && !cluster.is_deleted())
        });
        let owner = uid.map(|uid| Owner {
            cluster: uid.clone(),
            pool: machine.annotations.get(POOL_ANNOTATION).cloned(),
            node: machine.annotations.get(NODE_ANNOTATION).cloned(),
        });

        let number = |value: u64| u32::try_from(value).unwrap_or(u32::MAX);
        let mut converted = Machine::default();
        converted.system_id = machine.system_id.clone();
        converted.hostname = machine.hostname.clone();
        // The engine parses MAAS status names.
        converted.status =
            serde_json::from_value(machine.status.as_str().into()).unwrap_or_default();
        converted.status_since_ms = node
            .filter(|node| node.owns_machine(machine))
            .map(|node| node.machine_status_since_ms);
        converted.locked = machine.locked;
        converted.zone = machine.zone.clone();
        converted.resource_pool = machine.pool.clone();
        converted.arch = machine.architecture.clone();
        converted.cpu = number(machine.cpu_count);
        converted.mem_mib = number(machine.memory_mib);
        converted.disk_gb = vec![number(machine.boot_disk_bytes / 1_000_000_000)];
        converted.tags = machine.tags.clone();
        converted.power = match machine.power_state.as_str() {
            "on" => Power::On,
            "off" => Power::Off,
            "error" => Power::Error,
            _ => Power::Unknown,
        };
        converted.owner = owner;
        converted
    }
}

/// Whether this status means that a release has started, so Palette no longer tracks the machine.
fn has_release_started(status: &str) -> bool {
    [
        "Releasing",
        "Disk erasing",
        "Releasing failed",
        "Failed disk erasing",
    ]
    .contains(&status)
}

/// Whether the planner reconciles this cluster.
pub(crate) fn needs_reconcile(cluster: &Cluster) -> bool {
    cluster.is_started && !cluster.is_deleted() && !cluster.is_dormant
}

/// Converts the cluster's desired state to the engine's type.
fn to_cluster_spec(cluster: &Cluster) -> ClusterSpec {
    let mut spec = ClusterSpec::new(&cluster.uid).requested_ms(cluster.created_ms);
    for pool in &cluster.pools {
        let pool_spec = pool.to_pool_spec(cluster);
        spec = if pool.is_control_plane {
            spec.control_plane(pool_spec)
        } else {
            spec.worker(pool_spec)
        };
    }
    spec.repave = if cluster.repave.is_pending() {
        Repave::Pending
    } else {
        Repave::Approved
    };
    spec.paused = cluster.cluster_config["lifecycleConfig"]["pause"] == true;
    spec.allow_large_control_plane = true;
    if cluster.is_deletion_started {
        spec.delete_requested_ms = cluster.delete_requested_ms;
        spec.abort_requested_ms = cluster.abort_requested_ms;
    }
    spec
}

/// Converts the cluster's recorded progress to the engine's type.
fn to_cluster_observation(cluster: &Cluster) -> ClusterObs {
    let (deletion_started_ms, abort_started_ms) = if cluster.is_deletion_started {
        (cluster.delete_requested_ms, cluster.abort_requested_ms)
    } else {
        (None, None)
    };
    let mut observation = ClusterObs::default();
    observation.initialized = cluster.is_initialized;
    observation.provisioned_ms = cluster.provisioned_ms;
    observation.update_started_ms = cluster.update_started_ms;
    observation.deletion_started_ms = deletion_started_ms;
    observation.abort_started_ms = abort_started_ms;
    observation
}
