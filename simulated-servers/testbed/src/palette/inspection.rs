//! Direct access to the simulated Palette, for the project's whole-system simulation. It bypasses the API.

use serde_json::{Value, json};

use super::clusters::cluster::Cluster;
use super::clusters::pool::Pool;
use super::controllers::node::Node;
use super::profiles::profile::Profile;
use super::state::State;
use super::{Palette, Trouble};

/// A cluster or a gateway's cluster, as Palette stores it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ClusterSummary {
    /// The UID of the cluster.
    pub uid: String,
    /// The UID of its cloud configuration.
    pub config_uid: String,
    /// The name of the cluster.
    pub name: String,
    /// Its `v1ClusterState`.
    pub state: &'static str,
    /// Everything that clients have set. Pools, profiles, packs and variables are keyed by name.
    pub settings: Value,
    /// Its nodes, except for those that Palette is removing.
    pub nodes: Vec<NodeSummary>,
    /// The nodes that Palette is draining or releasing.
    pub leaving_nodes: Vec<NodeSummary>,
    /// The number of its nodes, including those that Palette is removing.
    pub node_count: usize,
    /// Whether a profile has a newer revision than the cluster's copy.
    pub has_profile_update: bool,
    /// Whether a change that replaces nodes is waiting for approval.
    pub is_repave_pending: bool,
    /// The names of the packs that Palette is installing, even if it still reports their earlier status.
    pub installing_packs: Vec<String>,
}

/// A node of a [`ClusterSummary`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct NodeSummary {
    /// The UID of Palette's machine record.
    pub uid: String,
    /// The name of its pool.
    pub pool: String,
    /// The system ID of its machine.
    pub system_id: String,
    /// Whether it is in the control plane.
    pub is_control_plane: bool,
    /// Whether it has ever been ready.
    pub has_joined: bool,
    /// Whether it is ready.
    pub is_ready: bool,
    /// Whether Palette will replace or remove it without a further request.
    pub is_outdated: bool,
    /// Whether a client has cordoned it.
    pub is_cordoned: bool,
    /// The number of its pods that a drain would evict.
    pub evictable_pods: usize,
}

impl Palette {
    /// Returns the clusters that have not been deleted.
    #[doc(hidden)]
    #[must_use]
    pub fn clusters(&self) -> Vec<ClusterSummary> {
        let state = self.lock_state();
        let now_ms = state.now_ms.max(self.inner.clock.now_millis());
        let clusters = state
            .clusters
            .iter()
            .filter(|cluster| !cluster.is_deleted());
        clusters
            .map(|cluster| summarize_cluster(&state, cluster, now_ms))
            .collect()
    }

    /// Returns the revisions and variables of the published profiles, keyed by `NAME@VERSION`.
    #[doc(hidden)]
    #[must_use]
    pub fn published_profiles(&self) -> Value {
        let state = self.lock_state();
        let published = state.profiles.iter().filter(|profile| profile.revision > 0);
        published
            .map(|profile| {
                (
                    format!("{}@{}", profile.name, profile.version),
                    json!({"revision": profile.revision, "variables": profile.definitions}),
                )
            })
            .collect()
    }

    /// Returns every resource other than a cluster, by its kind and UID. Each has a `name` and a `project`.
    #[doc(hidden)]
    #[must_use]
    pub fn stored_resources(&self) -> Value {
        let state = self.lock_state();
        let accounts = state.accounts.iter().map(|account| {
            let fields = json!({
                "name": account.name, "project": account.project, "is_shared": account.is_shared, "endpoint": account.endpoint,
                "user": account.user, "metadata": account.metadata,
            });
            (&account.uid, fields)
        });
        let gateways = state.gateways.iter().map(|gateway| {
            let fields = json!({
                "name": gateway.name, "project": null, "account": gateway.account_uid, "cluster": gateway.cluster_uid,
                "metadata": gateway.metadata,
            });
            (&gateway.uid, fields)
        });
        let profiles = state.profiles.iter().map(|profile| {
            let fields = json!({
                "name": profile.name, "project": profile.project, "version": profile.version, "revision": profile.revision,
                "modified_ms": profile.modified_ms, "has_draft": profile.draft.is_some(), "variables": profile.definitions,
                "metadata": profile.metadata,
            });
            (&profile.uid, fields)
        });
        let objects = state.objects.iter().map(|object| {
            let fields = json!({
                "name": object.name(), "project": object.project, "kind": object.kind_name, "modified_ms": object.modified_ms,
            });
            (&object.uid, fields)
        });

        Value::from_iter([
            ("accounts", accounts.collect::<Value>()),
            ("gateways", gateways.collect::<Value>()),
            ("profiles", profiles.collect::<Value>()),
            ("objects", objects.collect::<Value>()),
            ("documents", json!(state.documents)),
        ])
    }

    /// Returns the names of all cloud accounts and gateways.
    #[doc(hidden)]
    #[must_use]
    pub fn account_and_gateway_names(&self) -> Vec<String> {
        let state = self.lock_state();
        let accounts = state.accounts.iter().map(|account| account.name.clone());
        accounts
            .chain(state.gateways.iter().map(|gateway| gateway.name.clone()))
            .collect()
    }

    /// Injects a failure into a cluster or its gateway for a number of seconds.
    #[doc(hidden)]
    pub fn inject(&self, cluster_uid: &str, trouble: Trouble, seconds: u64) {
        let mut state = self.lock_state();
        state.now_ms = state.now_ms.max(self.inner.clock.now_millis());
        state.inject_trouble(cluster_uid, trouble, Some(seconds));
        drop(state);
        self.inner.changed.give();
    }
}

fn summarize_cluster(state: &State, cluster: &Cluster, now_ms: i64) -> ClusterSummary {
    let pools = cluster
        .pools
        .iter()
        .map(|pool| (&pool.name, pool.settings()));
    let profiles = cluster
        .profiles
        .iter()
        .map(|profile| (&profile.name, profile_settings(profile)));
    let is_staying = |node: &&Node| {
        node.drain_started_ms.is_none() && node.released_ms.is_none() && node.gone_ms.is_none()
    };
    let nodes = state
        .nodes
        .iter()
        .filter(|node| node.cluster == cluster.uid);

    ClusterSummary {
        uid: cluster.uid.clone(),
        config_uid: cluster.config_uid.clone(),
        name: cluster.name.clone(),
        state: cluster.state(),
        settings: json!({
            "labels": cluster.labels,
            "annotations": cluster.annotations,
            "cloud": cluster.cloud_config,
            "config": cluster.cluster_config,
            "backup": cluster.backup,
            "scan": cluster.scan,
            "account": cluster.account_uid,
            "location": cluster.location,
            "resources": cluster.resources,
            "pools": Value::from_iter(pools),
            "profiles": Value::from_iter(profiles),
        }),
        has_profile_update: cluster.profiles.iter().any(|copy| {
            let mut published = state.profiles.iter();
            published.any(|profile| profile.uid == copy.uid && profile.revision > copy.revision)
        }),
        is_repave_pending: cluster.repave.is_pending(),
        node_count: nodes.clone().filter(|node| node.gone_ms.is_none()).count(),
        installing_packs: cluster.installing_packs(now_ms),
        leaving_nodes: nodes
            .clone()
            .filter(|node| node.gone_ms.is_none() && !is_staying(node))
            .map(|node| summarize_node(cluster, node))
            .collect(),
        nodes: nodes
            .filter(is_staying)
            .map(|node| summarize_node(cluster, node))
            .collect(),
    }
}

fn profile_settings(profile: &Profile) -> Value {
    let packs = profile.packs.iter().map(|pack| {
        let inherited = profile
            .inherited
            .iter()
            .find(|original| original.name == pack.name && original.values != pack.values);
        let own = inherited.map(|inherited| {
            pack.values
                    .lines()
                    .filter(|line| inherited.values.lines().all(|original_line| original_line != *line)).collect::<Vec<_>>()
        });
        let manifests: Value = pack.manifests.iter().map(|manifest| (&manifest.name, true)).collect();
        (
            &pack.name,
            json!({"tag": pack.tag, "values": pack.values, "overridden_lines": own, "manifests": manifests}),
        )
    });
    let variables = profile
        .variables
        .iter()
        .filter_map(|variable| Some((variable["name"].as_str()?, variable["value"].clone())));
    json!({"version": profile.version, "packs": Value::from_iter(packs), "variables": Value::from_iter(variables)})
}

fn summarize_node(cluster: &Cluster, node: &Node) -> NodeSummary {
    let is_current = |pool: &Pool| {
        let spec = pool.to_pool_spec(cluster);
        let approved = if cluster.repave.is_pending() {
            spec.approved_revision
        } else {
            None
        };
        node.revision.as_ref().is_none_or(|revision| {
            *revision == spec.revision || Some(revision) == approved.as_ref()
        })
    };
    let pool = cluster.pools.iter().find(|pool| pool.name == node.pool);
    NodeSummary {
        uid: node.uid.clone(),
        pool: node.pool.clone(),
        system_id: node.system_id.clone(),
        is_control_plane: node.is_control_plane,
        has_joined: node.joined_ms.is_some(),
        is_ready: node.is_ready(),
        is_outdated: cluster.terminating_since_ms().is_some() || !pool.is_some_and(is_current),
        is_cordoned: cluster.api_server.is_cordoned(&node.hostname),
        evictable_pods: cluster.api_server.count_evictable_pods(&node.hostname),
    }
}
