//! The plan of a change, in the order in which Palette and Cluster API carry it out.

pub(crate) mod agreement;
pub(crate) mod approval;
pub(crate) mod comparison;
pub(crate) mod diff;
pub(crate) mod limits;
pub(crate) mod preview;
pub(crate) mod render;

use std::collections::BTreeMap;

use lifecycle_core::{
    ClusterSpec, Plan, PreviewOptions, Request, World, cluster_pool_key, preview,
};

use crate::problem::plan_blockers;
use crate::{DocumentRef, Problem};

/// How the cluster of this world becomes as wanted, or what is missing for it.
///
/// A pool that goes keeps its machines until all else runs: what takes its place needs others, although the rules alone would have it wait for these.
pub(crate) fn plan_update(world: &World, target: ClusterSpec) -> Plan {
    let planned = |target| {
        let request = Request::update(target);
        preview(world, Some(&request), &PreviewOptions::default())
    };
    let present = world.desired.clusters.iter().flat_map(|it| &it.workers);
    let leaving: Vec<_> = present
        .filter(|pool| target.pool(&pool.id).is_none())
        .cloned()
        .collect();
    if !leaving.is_empty() {
        let mut before = target.clone();
        before.workers.extend(leaving);
        let before = planned(before);
        if !before.feasible {
            return before;
        }
    }
    planned(target)
}

/// Why the plan can never end by itself. What a pool lacks has the pool's place in the document.
pub(crate) fn located_blockers(written: DocumentRef<'_>, plan: &Plan) -> Vec<Problem> {
    let document = written.document();
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (&pool.name, format!("/workers/{index}")));
    let control_plane = (&document.control_plane.name, "/control_plane".to_owned());
    let places = workers.chain([control_plane]);
    let places = places.map(|(pool, place)| (cluster_pool_key(&document.name, pool), place));
    let places: BTreeMap<String, String> = places.collect();
    let blockers = plan_blockers(plan).into_iter().map(|mut problem| {
        if let Some(place) = places.get(&problem.path) {
            problem.path.clone_from(place);
        }
        written.locate(problem)
    });
    blockers.collect()
}
