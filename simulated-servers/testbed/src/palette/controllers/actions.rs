//! Executes actions on machines and nodes. Actions from the engine run only if their guard conditions hold.

use lifecycle_core::{Action, Decision, DeployMode, Erase, Planner, RecordField, Tri, Verb};

use super::node::{self, CLUSTER_ANNOTATION, NODE_ANNOTATION, Node, POOL_ANNOTATION};
use super::vm_host::{VM_HOST_ID_PREFIX, delete_if_undeployed};
use crate::maas::{Region, RegionError};
use crate::palette::state::State;
use crate::palette::trouble::Trouble;

/// The reason why an action failed.
enum ActionError {
    /// The action's guard no longer holds. The planner will observe the cause.
    Guard(&'static str),
    /// MAAS rejected the request.
    Region(RegionError),
    /// The action's target does not exist.
    Missing,
}

impl From<RegionError> for ActionError {
    fn from(error: RegionError) -> Self {
        Self::Region(error)
    }
}

impl State {
    /// Executes the actions, and returns whether any of them changed anything.
    pub(crate) fn execute_actions(&mut self, region: &Region, decision: &Decision) -> bool {
        let now_ms = self.now_ms;
        let mut acted = false;
        for action in &decision.actions {
            let Some(cluster) = action.cluster().map(str::to_owned) else {
                continue;
            };
            let outcome = match self.planner {
                Planner::ClusterApi => Ok(()),
                Planner::Engine => self.check_action_guard(region, &cluster, action),
            };
            match outcome.and_then(|()| self.execute_action(region, &cluster, action)) {
                Ok(changed) => acted |= changed,
                Err(ActionError::Guard(broken)) => {
                    tracing::debug!(action = %action.id, broken, "guard failed");
                }
                Err(ActionError::Missing) => {
                    tracing::debug!(action = %action.id, "nothing to act on");
                }
                Err(ActionError::Region(error)) => {
                    if let Ok(cluster) = self.cluster_mut(&cluster) {
                        cluster.record_event(
                            now_ms,
                            "Warning",
                            "MachineOperationFailed",
                            error.to_string(),
                        );
                    }
                }
            }
        }

        acted
    }

    /// Checks an engine action against the current state, which earlier actions of the same decision may have changed.
    fn check_action_guard(
        &self,
        region: &Region,
        uid: &str,
        action: &Action,
    ) -> Result<(), ActionError> {
        // A guard refers to only one cluster and one machine.
        let target = action.verb.system_id();
        let machines = region.machines_that(|system_id, annotations| {
            let owner = annotations.get(CLUSTER_ANNOTATION);
            Some(system_id) == target || owner.is_some_and(|owner| owner == uid)
        });
        let world = self.build_engine_input(&machines, Some(uid));
        lifecycle_core::guard_holds(&world, action).map_err(ActionError::Guard)
    }

    fn execute_action(
        &mut self,
        region: &Region,
        uid: &str,
        action: &Action,
    ) -> Result<bool, ActionError> {
        let now_ms = self.now_ms;
        if matches!(
            action.verb,
            Verb::Allocate { .. }
                | Verb::Deploy { .. }
                | Verb::Release { .. }
                | Verb::PowerOn { .. }
                | Verb::PowerCycle { .. }
        ) {
            self.ensure_key_accepted(region, uid)?;
        }

        match &action.verb {
            Verb::Allocate {
                node, system_id, ..
            } => {
                let pool = action.pool().ok_or(ActionError::Missing)?.to_owned();
                self.allocate_machine(region, uid, &pool, node, system_id)?;
            }
            Verb::Deploy {
                node,
                system_id,
                revision,
                mode,
            } => {
                let cluster = self.target_cluster(uid)?;
                let fails = cluster.has_trouble(Trouble::FailedDeployments, now_ms);
                if let Some(host) = self.edge_hosts.get_mut(system_id) {
                    host.install(now_ms, fails);
                } else {
                    if let Some(machine) = region.machine(system_id)
                        && fails
                    {
                        region.fail_next_deploy(
                            &machine.hostname,
                            "the machine does not boot from the network",
                        );
                    }
                    // The provider deploys a VM that it has composed without this step.
                    let is_composed =
                        |machine: crate::maas::MachineSummary| machine.hostname.starts_with("vm-");
                    if !region.machine(system_id).is_some_and(is_composed) {
                        region.disable_swap(system_id)?;
                    }
                    region.deploy(system_id, "")?;
                }

                let (version, inplace) =
                    self.versions_for_revision(uid, action.pool().unwrap_or_default(), revision);
                let node = self.node_mut(uid, node)?;
                node.revision = Some(revision.clone());
                node.k8s_version = version;
                node.inplace_revision = inplace;
                node.is_init = *mode == DeployMode::Init;
            }
            Verb::Record {
                node, field, value, ..
            } => match (field, node) {
                (RecordField::JoinedMs, Some(node)) => {
                    self.node_mut(uid, node)?.joined_ms = Some(*value);
                }
                (RecordField::JoinedMs, None) => return Err(ActionError::Missing),
                (RecordField::ProvisionedMs, _) => {
                    self.target_cluster(uid)?.provisioned_ms = Some(*value);
                }
                // UIDs are never reused, so a record cannot belong to an earlier cluster.
                (RecordField::RequestedMs, _) => return Ok(false),
                (RecordField::UpdateStartedMs, _) => {
                    self.target_cluster(uid)?.update_started_ms = Some(*value);
                }
            },
            Verb::AttachEndpoint { node } => self.node_mut(uid, node)?.is_attached = true,
            Verb::DetachEndpoint { node } => self.node_mut(uid, node)?.is_attached = false,
            Verb::Drain { node, .. } => {
                let node = self.node_mut(uid, node)?;
                node.is_cordoned = true;
                node.drain_started_ms.get_or_insert(now_ms);
                let message = format!(
                    "node '{}' of pool '{}' is being drained",
                    node.hostname, node.pool
                );
                self.target_cluster(uid)?
                    .record_event(now_ms, "Normal", "NodeDraining", message);
            }
            Verb::CancelDrain { node } => {
                let node = self.node_mut(uid, node)?;
                node.is_cordoned = false;
                node.drain_started_ms = None;
            }
            Verb::MoveEtcdLeader { to, .. } => node::move_etcd_leader(&mut self.nodes, uid, to),
            Verb::RemoveEtcdMember { member_id, .. } => {
                node::remove_etcd_member(&mut self.nodes, uid, member_id);
            }
            Verb::Release { system_id, erase } => {
                if self.target_cluster(uid)?.has_vm_hosts() {
                    region.end_vm_host(system_id)?;
                }
                let mut nodes = self.nodes.iter();
                let is_virtual =
                    nodes.any(|node| node.system_id == *system_id && node.vm_host.is_some());
                let message = match (self.edge_hosts.get_mut(system_id), self.planner) {
                    (None, _) if is_virtual && delete_if_undeployed(region, system_id) => {
                        format!("machine '{system_id}' was removed before it was created")
                    }
                    (Some(host), _) => {
                        host.reset(now_ms);
                        format!("edge host '{system_id}' is reset")
                    }
                    (None, planner) => {
                        let machine = match planner {
                            Planner::Engine => region.release(system_id, *erase != Erase::None)?,
                            Planner::ClusterApi if self.rules.erases_disks => {
                                region.release_erased(system_id)?
                            }
                            Planner::ClusterApi => region.release(system_id, false)?,
                        };
                        format!("machine '{}' is released to MAAS", machine.hostname)
                    }
                };

                let mut nodes = self.nodes.iter_mut();
                let its = nodes.find(|n| n.cluster == uid && n.system_id == *system_id);
                if self.planner == Planner::ClusterApi
                    && let Some(node) = its
                {
                    node.released_ms = Some(now_ms);
                }
                self.target_cluster(uid)?.record_event(
                    now_ms,
                    "Normal",
                    "MachineReleased",
                    message,
                );
            }
            Verb::DeleteNodeObject { node } => {
                let node = self.node_mut(uid, node)?;
                if !node.has_object {
                    return Ok(false);
                }
                node.has_object = false;
            }
            Verb::PowerOn { node } => {
                let system_id = self.node_mut(uid, node)?.system_id.clone();
                region.set_power(&system_id, true)?;
            }
            Verb::PowerCycle { node } => {
                let system_id = self.node_mut(uid, node)?.system_id.clone();
                region.set_power(&system_id, false)?;
                region.set_power(&system_id, true)?;
            }
            Verb::ApplyInPlace {
                node,
                inplace_revision,
            } => {
                self.node_mut(uid, node)?.inplace_revision = Some(inplace_revision.clone());
            }
            Verb::FinishDeleted { orphans, .. } => {
                self.nodes.retain(|node| node.cluster != uid);
                let cluster = self.target_cluster(uid)?;
                cluster.deleted_ms = Some(now_ms);
                cluster.orphans.clone_from(orphans);
                cluster.record_event(
                    now_ms,
                    "Normal",
                    "ClusterDeleted",
                    "the cluster was deleted and all its machines were released",
                );
            }
            Verb::Notify { code, args } => {
                let args: Vec<String> = args
                    .iter()
                    .map(|(name, value)| format!("{name}={value}"))
                    .collect();
                self.target_cluster(uid)?
                    .record_event(now_ms, "Warning", code, args.join(" "));
                return Ok(false);
            }
            Verb::Unknown => return Ok(false),
        }

        Ok(true)
    }

    /// Fails if MAAS does not accept the API key of the cluster's cloud account.
    fn ensure_key_accepted(&mut self, region: &Region, uid: &str) -> Result<(), ActionError> {
        let now_ms = self.now_ms;
        let cluster = self.cluster(uid).map_err(|_| ActionError::Missing)?;
        if cluster.is_on_edge {
            return Ok(());
        }
        let has_expired = cluster.has_trouble(Trouble::ExpiredCredentials, now_ms);
        let account = self
            .account(&cluster.account_uid)
            .map_err(|_| ActionError::Missing)?;
        if !has_expired && region.accepts(&account.api_key) {
            return Ok(());
        }
        Err(ActionError::Region(RegionError::new(
            401,
            format!(
                "MAAS rejected the API key of cloud account '{}'",
                account.name
            ),
        )))
    }

    /// Allocates a machine as the account's user, and sets its ownership annotations.
    fn allocate_machine(
        &mut self,
        region: &Region,
        uid: &str,
        pool: &str,
        id: &str,
        system_id: &str,
    ) -> Result<(), ActionError> {
        let now_ms = self.now_ms;
        let cluster = self.cluster(uid).map_err(|_| ActionError::Missing)?;
        let is_control_plane = cluster
            .pools
            .iter()
            .any(|known| known.name == pool && known.is_control_plane);
        let account = self.account(&cluster.account_uid);
        let user = account.map(|account| account.user.clone());

        let owner_annotations = [
            (CLUSTER_ANNOTATION, uid),
            (POOL_ANNOTATION, pool),
            (NODE_ANNOTATION, id),
        ];
        let vm_host = system_id.strip_prefix(VM_HOST_ID_PREFIX);
        let vm_host = vm_host.and_then(|id| id.parse().ok());
        let machine = if let Some(vm_host) = vm_host {
            self.compose_vm(region, (uid, pool, id), vm_host, &owner_annotations)?
        } else if let Some(host) = self.edge_hosts.get_mut(system_id) {
            host.allocate(owner_annotations);
            host.machine.clone()
        } else {
            region.allocate(system_id, &user.map_err(|_| ActionError::Missing)?, uid)?;
            region.annotate(system_id, owner_annotations)?
        };

        let node = Node {
            uid: self.uids.next(),
            cluster: uid.to_owned(),
            pool: pool.to_owned(),
            id: id.to_owned(),
            is_control_plane,
            system_id: machine.system_id.clone(),
            vm_host,
            hostname: machine.hostname.clone(),
            zone: machine.zone.clone(),
            addresses: machine.ip_addresses.clone(),
            created_ms: now_ms,
            ready: Tri::False,
            machine_status: machine.status,
            machine_status_since_ms: now_ms,
            ..Node::default()
        };

        let what = if vm_host.is_some() {
            "composed on a VM host"
        } else {
            "allocated"
        };
        let message = format!(
            "machine '{}' in zone '{}' was {what} for pool '{pool}'",
            node.hostname, node.zone
        );
        self.nodes.push(node);
        self.target_cluster(uid)?
            .record_event(now_ms, "Normal", "MachineAllocated", message);
        Ok(())
    }

    /// Returns the Kubernetes version and in-place revision for a new node with this revision.
    fn versions_for_revision(
        &self,
        uid: &str,
        pool: &str,
        revision: &str,
    ) -> (Option<lifecycle_core::Version>, Option<String>) {
        let Ok(cluster) = self.cluster(uid) else {
            return (None, None);
        };
        let Some(pool) = cluster.pools.iter().find(|known| known.name == pool) else {
            return (None, None);
        };
        let spec = pool.to_pool_spec(cluster);
        let version = if spec.revision == revision {
            spec.k8s_version
        } else {
            spec.approved_k8s_version
        };
        (version, spec.inplace_revision)
    }

    fn node_mut(&mut self, uid: &str, id: &str) -> Result<&mut Node, ActionError> {
        self.nodes
            .iter_mut()
            .find(|node| node.cluster == uid && node.id == id)
            .ok_or(ActionError::Missing)
    }

    fn target_cluster(
        &mut self,
        uid: &str,
    ) -> Result<&mut crate::palette::clusters::cluster::Cluster, ActionError> {
        self.cluster_mut(uid).map_err(|_| ActionError::Missing)
    }
}
