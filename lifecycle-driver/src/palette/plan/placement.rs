//! Checks the zones and resource pools of node pools. Palette accepts any name, and then waits for a machine forever.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Millis, PoolSpec, duration_text};
use palette_client::{Gateway, NodePool};
use sdk_transport::{Suggestion, message};

use crate::palette::context::Context;
use crate::palette::observe::placement::KnownPlacements;
use crate::palette::optional_routes::not_reported;
use crate::palette::store::cluster::{ClusterState, StoredCluster, describe_unmet_conditions};
use crate::palette::store::gateway_cluster::is_gateway_cluster;
use crate::palette::store::node_pool_spec::pool_from_palette;
use crate::preflight::resources::{
    find_unknown_resource_pool, find_unknown_zones, pools_with_paths,
};
use crate::{Problem, Status};

/// Palette allocates the first machine of a new cluster well within this time.
const FIRST_MACHINE_MS: Millis = 15 * 60_000;

/// A node is deployed, and Palette allocates the next machine, well within this time.
const NEXT_MACHINE_MS: Millis = 90 * 60_000;

/// A pool of the document, without the zones and the resource pool that Palette already has for it.
struct NewValues<'a> {
    path: String,
    pool: &'a PoolSpec,
    current: Option<PoolSpec>,
}

impl NewValues<'_> {
    fn has_resource_pool(&self) -> bool {
        let name = &self.pool.resource_pool;
        let current = self.current.as_ref();
        !name.is_empty() && current.is_none_or(|current| current.resource_pool != *name)
    }

    fn has_zone(&self, zone: &String) -> bool {
        let current = self.current.as_ref();
        current.is_none_or(|current| !current.azs.contains(zone))
    }

    fn has_zones(&self) -> bool {
        self.pool.azs.iter().any(|zone| self.has_zone(zone))
    }
}

fn to_pool_spec(stored: &NodePool) -> PoolSpec {
    pool_from_palette(stored).to_planner_pool_spec()
}

fn list_new_values<'a>(
    spec: &'a lifecycle_core::ClusterSpec,
    stored: &[NodePool],
) -> Vec<NewValues<'a>> {
    let pools = pools_with_paths(spec).into_iter().map(|(path, pool)| {
        let current = stored.iter().find(|stored| stored.name == pool.id);
        NewValues {
            path,
            pool,
            current: current.map(to_pool_spec),
        }
    });
    pools.collect()
}

/// Returns the pools in Palette whose resource pool or zones the document replaces or removes.
fn list_corrected_pools(document: &ClusterDocument, stored: &StoredCluster) -> Vec<PoolSpec> {
    let spec = document.plan();
    let is_corrected = |current: &PoolSpec| {
        spec.pool(&current.id).is_none_or(|desired| {
            desired.resource_pool != current.resource_pool
                || current.azs.iter().any(|zone| !desired.azs.contains(zone))
        })
    };
    let pools = stored.pools.iter().map(to_pool_spec);
    pools
        .filter(|pool| pool.size > 0)
        .filter(is_corrected)
        .collect()
}

fn is_being_created(status: &Status) -> bool {
    ClusterState::from_status(status) == ClusterState::Creating
}

/// Returns whether the plan of an update needs to know the zones and resource pools.
pub(super) fn changes_placement(
    document: &ClusterDocument,
    stored: &StoredCluster,
    status: &Status,
) -> bool {
    let spec = document.plan();
    let mut pools = list_new_values(&spec, &stored.pools).into_iter();
    pools.any(|pool| pool.has_resource_pool() || pool.has_zones())
        || (is_being_created(status) && !list_corrected_pools(document, stored).is_empty())
}

/// Checks the zones and resource pools that `stored` does not have yet. An unreadable list gives a warning.
pub(crate) fn check_new_placements(
    context: &Context,
    document: &ClusterDocument,
    stored: &[NodePool],
    known: &KnownPlacements,
) -> Vec<Problem> {
    let spec = document.plan();
    let pools = list_new_values(&spec, stored);
    let mut problems = Vec::new();

    let mut changed = pools.iter().filter(|new| new.has_resource_pool());
    match &known.resource_pools {
        Ok(names) => problems.extend(
            changed.filter_map(|new| find_unknown_resource_pool(&new.path, new.pool, names)),
        ),
        Err(cause) => problems.extend(
            changed
                .next()
                .map(|_| unchecked_warning("resource pools", cause)),
        ),
    }

    let mut changed = pools.iter().filter(|new| new.has_zones());
    match &known.zones {
        Ok(names) => problems.extend(changed.flat_map(|new| {
            find_unknown_zones(&new.path, new.pool, names, |zone| new.has_zone(zone))
        })),
        Err(cause) => problems.extend(changed.next().map(|_| unchecked_warning("zones", cause))),
    }

    let problems = problems.into_iter();
    problems.map(|it| context.overridable(it)).collect()
}

/// Like [`check_new_placements`], for a cluster or gateway that is about to be created.
pub(crate) async fn check_placements_of_new_cluster(
    context: &Context,
    document: &ClusterDocument,
    account_uid: &str,
) -> Vec<Problem> {
    let known = Box::pin(KnownPlacements::read_through_account(context, account_uid)).await;
    check_new_placements(context, document, &[], &known)
}

fn unchecked_warning(kind: &str, cause: &str) -> Problem {
    let message = format!("cannot list the MAAS {kind}, so their names are not checked");
    let hint = "check the spelling; with a wrong name, Palette waits for a machine forever";
    not_reported(message, hint).with_evidence("cause", cause)
}

/// A cluster that Palette may still be creating, and a document for it.
pub(super) struct Creation<'a> {
    pub(super) document: &'a ClusterDocument,
    pub(super) stored: &'a StoredCluster,
    pub(super) status: &'a Status,
    pub(super) gateways: &'a [Gateway],
}

impl Creation<'_> {
    /// Rejects a correction that would wait forever, because Palette updates a cluster only after creating it.
    pub(super) fn check_can_end(
        &self,
        context: &Context,
        known: &KnownPlacements,
    ) -> Option<Problem> {
        if !is_being_created(self.status) {
            return None;
        }
        let mut pools = list_corrected_pools(self.document, self.stored).into_iter();
        let (pool, cause) = pools.find_map(|pool| {
            let cause = self.find_obstacle(&pool, known)?;
            Some((pool.id, cause))
        })?;

        let name = &self.stored.name;
        let (kind, way_out) = if is_gateway_cluster(self.document) {
            let delete = Suggestion::Method("delete_gateway").for_object(name);
            ("gateway", message!["delete the gateway with ", delete])
        } else {
            let abort = Suggestion::Method("abort").for_object(name);
            ("cluster", message!["abort the creation with ", abort])
        };
        let message = format!(
            "cannot correct {kind} \"{name}\": its creation cannot finish, and Palette accepts no update before then"
        );
        let problem = Problem::new(Code::Stuck, self.path_of(&pool), message)
            .with_evidence("cause", cause)
            .with_evidence("conditions", describe_unmet_conditions(self.status))
            .hint(message![way_out, " and apply the document again"]);
        Some(context.overridable(problem))
    }

    fn path_of(&self, pool: &str) -> String {
        let spec = self.document.plan();
        let mut pools = pools_with_paths(&spec).into_iter();
        let path = pools.find(|(_, desired)| desired.id == pool);
        path.map_or_else(
            || "/workers".to_owned(),
            |(path, _)| format!("{path}/machines"),
        )
    }

    /// Returns why Palette will never get the machines of a pool as it has stored the pool.
    fn find_obstacle(&self, pool: &PoolSpec, known: &KnownPlacements) -> Option<String> {
        let id = &pool.id;
        let allocated = self.status.pool(id).filter(|node| !node.name.is_empty());
        if allocated.count() >= pool.size as usize {
            return None;
        }

        let name = &pool.resource_pool;
        let resource_pools = known.resource_pools.as_ref();
        if !name.is_empty() && resource_pools.is_ok_and(|names| !names.contains(name)) {
            return Some(format!(
                "pool \"{id}\" was created with resource pool \"{name}\", which does not exist in MAAS"
            ));
        }

        // The nodes are spread over the zones, so a pool with few nodes may never need the missing zone.
        let zones = known.zones.as_ref();
        let is_missing = |zone: &&String| zones.is_ok_and(|names| !names.contains(zone));
        let missing: Vec<&String> = pool.azs.iter().filter(is_missing).collect();
        if let Some(zone) = missing.first()
            && (missing.len() == pool.azs.len() || self.measure_stall_ms().is_some())
        {
            return Some(format!(
                "pool \"{id}\" was created with zone \"{zone}\", which does not exist in MAAS"
            ));
        }

        if resource_pools.is_ok() && zones.is_ok() {
            return None;
        }
        let stalled_s = u32::try_from(self.measure_stall_ms()? / 1000).unwrap_or(u32::MAX);
        Some(format!(
            "Palette has allocated no machine for {}, and the former resource pool and zones of pool \"{id}\" cannot be checked",
            duration_text(stalled_s)
        ))
    }

    /// Returns for how long Palette has allocated no machine, if that is longer than a creation needs.
    fn measure_stall_ms(&self) -> Option<Millis> {
        // The creation resumes when its gateway does. A gateway's own cluster is created before the gateway runs.
        let is_own =
            |gateway: &&Gateway| Some(&gateway.metadata.uid) == self.stored.gateway_uid.as_ref();
        let gateway = self.gateways.iter().find(is_own);
        if !is_gateway_cluster(self.document) && gateway.is_some_and(|it| !it.is_running()) {
            return None;
        }

        let allocated = self
            .status
            .nodes
            .iter()
            .filter(|node| !node.name.is_empty());
        let times: Vec<Millis> = allocated
            .map(|node| node.created_ms)
            .collect::<Option<_>>()?;
        let (since_ms, limit_ms) = match times.into_iter().max() {
            Some(newest_ms) => (newest_ms, NEXT_MACHINE_MS),
            None => (self.stored.created_ms?, FIRST_MACHINE_MS),
        };
        Some(self.status.at_ms - since_ms).filter(|stalled_ms| *stalled_ms >= limit_ms)
    }
}
