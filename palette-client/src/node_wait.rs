//! Waits for the nodes of a cluster after a change.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use sdk_transport::{Error, ErrorKind, Observation, WaitOptions, definition::calls, warning::warn};
use tokio::sync::Mutex;

use crate::cluster_parts::require_cloud_config_uid;
use crate::cluster_wait::observe_not_running;
use crate::feature::is_palette_not_found;
use crate::rollout::{
    DatedNode, PoolActivity, Timeline, autoscaling_bounds, count_surplus, find_quiet_pools,
    reported_readiness,
};
use crate::{
    Cluster, ClusterHandle, ClusterOverview, Machine, MachineFilter, MachineState, NodePool,
    RepaveState,
};

/// Replacing a node takes about 20 minutes, and the nodes go one at a time.
const NODES_TIMEOUT: Duration = Duration::from_secs(6 * 3600);

#[calls(noun = "cluster", part = "node_wait")]
impl ClusterHandle {
    /// Waits until each node pool has its size in ready nodes, and no node is leaving or awaits a repave. Returns the
    /// nodes. Does not wait for packs to install, or for MAAS to release a machine. The default timeout is 6 hours.
    ///
    /// Palette reports no version for a node. The wait therefore expects every node that is older than the cluster's
    /// last upgrade to be replaced, until its pool has been quiet for its repave interval plus ten minutes. It warns
    /// if it ends that way. An autoscaled pool may have any size within its bounds.
    ///
    /// # Errors
    /// [`FailedState`](ErrorKind::FailedState) if the cluster fails, is deleted or has a repave waiting for approval.
    /// [`Timeout`](ErrorKind::Timeout), with what remains, if the wait times out.
    /// [`Cancelled`](ErrorKind::Cancelled) if it is cancelled.
    pub async fn wait_nodes(&self, options: &WaitOptions) -> Result<Vec<Machine>, Error> {
        let history = Mutex::new(History::default());
        let poll = || async {
            let cluster = self.get().await?;
            if let Some(observation) = observe_not_running(&cluster) {
                return Ok(observation);
            }
            let snapshot = self.read_nodes(cluster).await?;
            let now_ms = self.client.clock().now().as_millisecond();
            Ok(history.lock().await.judge(snapshot, now_ms))
        };

        let subject = format!("nodes of {}", self.uid.describe());
        self.client
            .waiter(options, subject.clone())
            .usual(NODES_TIMEOUT)
            .waiting_for(format!("the {subject}"))
            .wait(poll)
            .await
    }
}

impl ClusterHandle {
    /// Describes the pools that do not have their size in ready nodes, if there are any.
    pub(crate) async fn describe_unsettled_pools(
        &self,
        cluster: Cluster,
        overview: &ClusterOverview,
    ) -> Result<Option<String>, Error> {
        let has_maas_pools =
            cluster.spec.cloud_type.is_empty() || cluster.spec.cloud_type == "maas";
        let Some(config_uid) = cluster.cloud_config_uid().filter(|_| has_maas_pools) else {
            return Ok(None);
        };
        let (pools, nodes) = match self.read_pools(config_uid).await {
            Err(error) if matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::Scope) => {
                warn(&format!(
                    "not verified: whether each pool has its size in ready nodes: {}",
                    error.message()
                ));
                return Ok(None);
            }
            read => read?,
        };
        let snapshot = Snapshot {
            timeline: Timeline::new(&cluster),
            cluster,
            pools,
            nodes,
            overview: Some(overview.clone()),
        };
        let unsettled = snapshot
            .pools
            .iter()
            .filter_map(|pool| snapshot.describe_unsettled(pool));
        Ok(unsettled.reduce(|first, next| format!("{first}; {next}")))
    }

    async fn read_pools(&self, config_uid: &str) -> Result<(Vec<NodePool>, Vec<Machine>), Error> {
        let config = self.client.cloud_config(config_uid);
        let pools = config.node_pools().await?;

        let mut nodes = Vec::new();
        for pool in &pools {
            let machines = config
                .node_pool(&pool.name)
                .machines(&MachineFilter::default());
            match machines.collect_all().await {
                // The pool has been deleted since the last request.
                Err(error) if is_palette_not_found(&error) => {}
                machines => nodes.extend(machines?.complete()?),
            }
        }
        nodes.retain(|node| node.state() != Some(&MachineState::Deleted));

        Ok((pools, nodes))
    }

    async fn read_nodes(&self, cluster: Cluster) -> Result<Snapshot, Error> {
        let (pools, nodes) = self.read_pools(require_cloud_config_uid(&cluster)?).await?;

        // The overview has a lower rate limit.
        let lacks_readiness = nodes.iter().any(|node| reported_readiness(node).is_none());
        let overview = if lacks_readiness {
            Some(self.overview().await?)
        } else {
            None
        };
        let timeline = self.read_timeline(&cluster, &nodes).await?;
        Ok(Snapshot {
            cluster,
            pools,
            nodes,
            overview,
            timeline,
        })
    }

    /// If Palette lists no upgrades, the approval of a repave dates the last one.
    async fn read_timeline(&self, cluster: &Cluster, nodes: &[Machine]) -> Result<Timeline, Error> {
        let mut timeline = Timeline::new(cluster);
        let changes = nodes.iter().filter_map(|node| {
            let changed = node.status.instance_state_last_update?;
            Some((node.metadata.uid.clone(), changed.as_millisecond()))
        });
        timeline.state_changes = changes.collect();

        let status = cluster.status.as_ref();
        let repave = status.and_then(|status| status.repave.as_ref()?.state.as_ref());
        if repave == Some(&RepaveState::Approved) && timeline.upgrades.is_empty() {
            let approved = match self.repave().await {
                Err(error) if error.kind() == ErrorKind::NotFound => None,
                repave => repave?.status.repave_transition_time,
            };
            timeline
                .upgrades
                .extend(approved.map(Timestamp::as_millisecond));
        }
        Ok(timeline)
    }
}

/// One poll of a running cluster.
struct Snapshot {
    cluster: Cluster,
    pools: Vec<NodePool>,
    nodes: Vec<Machine>,
    /// Read only if Palette omits the readiness of a node.
    overview: Option<ClusterOverview>,
    timeline: Timeline,
}

impl Snapshot {
    fn nodes_of(&self, pool: &NodePool) -> Vec<&Machine> {
        self.nodes
            .iter()
            .filter(|node| node.pool == pool.name)
            .collect()
    }

    /// Without evidence, a node is not ready.
    fn is_ready(&self, node: &Machine) -> bool {
        reported_readiness(node).unwrap_or_else(|| {
            self.overview.as_ref().is_some_and(|overview| {
                let pools = overview
                    .spec
                    .cloud_config
                    .iter()
                    .flat_map(|config| &config.node_pools);
                match pools.map(|pool| pool.healthy as usize).sum() {
                    0 => overview.is_running_and_healthy(),
                    healthy => healthy >= self.nodes.len(),
                }
            })
        })
    }

    /// Describes what keeps a pool from having its size in ready nodes.
    fn describe_unsettled(&self, pool: &NodePool) -> Option<String> {
        let nodes = self.nodes_of(pool);
        let (leaving, staying): (Vec<&Machine>, Vec<&Machine>) =
            nodes.iter().partition(|node| is_leaving(node));
        let ready = staying.iter().filter(|node| self.is_ready(node)).count();
        if ready == nodes.len() && count_surplus(pool, ready) == 0 {
            return None;
        }

        let size = match autoscaling_bounds(pool) {
            Some((min, max)) => format!("{min} to {max}"),
            None => pool.size.to_string(),
        };
        let others = [
            (staying.len() - ready, "not ready"),
            (leaving.len(), "leaving"),
        ];
        let others = others.iter().filter(|(count, _)| *count > 0);
        let others: Vec<String> = others
            .map(|(count, state)| format!(", {count} {state}"))
            .collect();
        Some(format!(
            "pool {}: {ready} of {size} nodes ready{}",
            pool.name,
            others.concat()
        ))
    }

    /// Only these conditions show a node that has no machine yet, and the nodes of a deleted pool.
    fn describe_unmet_conditions(&self) -> impl Iterator<Item = String> {
        let unmet = self.cluster.conditions().iter().filter(|condition| {
            let kinds = ["NodeAdditionDone", "NodeDeletionDone"];
            condition.status == "False" && kinds.iter().any(|kind| condition.kind.ends_with(kind))
        });
        unmet.map(|condition| match condition.message.as_str() {
            "" => format!("{} False", condition.kind),
            message => message.to_owned(),
        })
    }

    /// Counts the nodes that the last upgrade may still replace.
    fn count_older_nodes(&self, pool: &NodePool) -> usize {
        let nodes = self.nodes_of(pool);
        let upgraded_ms = self.timeline.last_upgrade_ms();
        let older = nodes
            .iter()
            .filter(|node| node.created_ms() < upgraded_ms)
            .count();

        // Otherwise, every later growth would reopen an old upgrade that has kept some nodes.
        let may_be_rolling = self
            .timeline
            .is_unbroken_since_upgrade(&self.nodes, pause_ms(pool))
            || self.timeline.follows_removal(&nodes, pool.is_control_plane);
        if may_be_rolling { older } else { 0 }
    }

    fn is_paused(&self) -> bool {
        let lifecycle = self.cluster.spec.cluster_config.lifecycle.as_ref();
        lifecycle.is_some_and(|lifecycle| lifecycle.is_paused)
    }

    /// Returns the latest time on Palette's clock at which a node has reported.
    fn heartbeat_ms(&self) -> Option<i64> {
        let of_nodes = self
            .nodes
            .iter()
            .filter_map(|node| node.status.health.as_ref()?.last_heart_beat_timestamp);
        of_nodes.max().map(Timestamp::as_millisecond)
    }
}

fn is_leaving(node: &Machine) -> bool {
    node.state() == Some(&MachineState::Deleting)
}

fn pause_ms(pool: &NodePool) -> i64 {
    i64::from(pool.node_repave_interval.unwrap_or(0)) * 1000
}

/// What a wait has seen in its earlier polls. All times are on the client's clock.
#[derive(Default)]
struct History {
    first_poll_ms: Option<i64>,
    /// The client's time minus Palette's.
    offset_ms: Option<i64>,
    /// When each pool was last seen changing, or unable to change.
    busy_ms: BTreeMap<String, i64>,
    has_awaited_older_nodes: bool,
}

impl History {
    fn judge(&mut self, snapshot: Snapshot, now_ms: i64) -> Observation<Vec<Machine>> {
        let offset_ms = snapshot
            .heartbeat_ms()
            .map(|heartbeat_ms| now_ms - heartbeat_ms);
        self.offset_ms = self.offset_ms.into_iter().chain(offset_ms).min();

        let mut remaining = Vec::new();
        let mut activities = BTreeMap::new();
        for pool in &snapshot.pools {
            let unsettled = snapshot.describe_unsettled(pool);
            let is_busy = unsettled.is_some() || snapshot.is_paused();
            activities.insert(
                pool.name.clone(),
                self.activity_of(&snapshot, pool, is_busy, now_ms),
            );
            remaining.extend(unsettled);
        }
        remaining.extend(snapshot.describe_unmet_conditions());

        let quiet = find_quiet_pools(&activities, now_ms);
        let mut kept = Vec::new();
        for pool in &snapshot.pools {
            match snapshot.count_older_nodes(pool) {
                0 => {}
                _ if quiet.contains(&*pool.name) => kept.push(&*pool.name),
                older => {
                    self.has_awaited_older_nodes = true;
                    remaining.push(format!("pool {}: {older} may still be replaced", pool.name));
                }
            }
        }

        if !remaining.is_empty() {
            remaining.extend(
                snapshot
                    .is_paused()
                    .then(|| "the cluster is paused".to_owned()),
            );
            return Observation::Pending {
                state: remaining.join("; "),
            };
        }
        if self.has_awaited_older_nodes && !kept.is_empty() {
            warn(&format!(
                "not verified: Palette does not say which pools its last replacement covered, and has kept the nodes of {}; that is correct unless the change concerns them",
                kept.join(", ")
            ));
        }
        Observation::Reached(snapshot.nodes)
    }

    fn activity_of(
        &mut self,
        snapshot: &Snapshot,
        pool: &NodePool,
        is_busy: bool,
        now_ms: i64,
    ) -> PoolActivity {
        if is_busy {
            self.busy_ms.insert(pool.name.clone(), now_ms);
        }
        let first_poll_ms = *self.first_poll_ms.get_or_insert(now_ms);
        let to_own_clock = |time_ms: Option<i64>| {
            time_ms.map_or(first_poll_ms, |time_ms| {
                time_ms + self.offset_ms.unwrap_or(0)
            })
        };

        let timeline = &snapshot.timeline;
        let reported_ms =
            timeline.last_node_change_ms(&snapshot.nodes_of(pool), pool.is_control_plane);
        let reported_ms = to_own_clock(reported_ms).min(first_poll_ms);
        PoolActivity {
            changed_ms: to_own_clock(timeline.last_upgrade_ms()),
            node_changed_ms: self.busy_ms.get(&pool.name).copied().unwrap_or(reported_ms),
            pause_ms: pause_ms(pool),
            is_busy,
            is_control_plane: pool.is_control_plane,
            may_be_autoscaling: false,
        }
    }
}
