//! Connects the replacement of nodes to Cluster API.

use std::collections::BTreeMap;

use async_trait::async_trait;
use lifecycle_core::{ClusterSpec, ManagedBy};
use sdk_transport::{Error, ErrorKind, Suggestion, message};
use serde_json::json;

use super::context::Context;
use super::describe::export_document_and_warnings;
use super::holds::PAUSED;
use super::machine_maintenance::read_protections;
use super::object::{CLUSTER, Object, is_control_plane};
use super::observe::{Snapshot, observe_existing_cluster, pool_name};
use super::watch::ClusterWatcher;
use crate::deletion::cluster_deleting_error;
use crate::gate::{Effect, Permit, Protections};
use crate::reconcile::{Awaited, Reporter, Supervisor};
use crate::replacement::back_end::{ClusterFacts, ClusterNodes, Environment, Health, PoolFacts};
use crate::replacement::record::{Record, annotation_name};
use crate::replacement::{preview_replacement, replace_nodes};
use crate::{
    ClusterPreview, ObservedNode, Operation, Problem, ReplaceOptions, ReplacedNodes, Status,
};

pub(super) async fn preview_replace(
    ctx: &Context,
    name: &str,
    options: &ReplaceOptions,
) -> Result<ClusterPreview, Error> {
    let (environment, mut nodes) = connect(ctx, name).await?;
    Box::pin(preview_replacement(&environment, &mut nodes, options)).await
}

pub(super) fn start_replace(
    ctx: &Context,
    name: &str,
    options: &ReplaceOptions,
) -> Operation<ReplacedNodes> {
    let (ctx, name, options) = (ctx.clone(), name.to_owned(), options.clone());
    let supervisor = Supervisor::new("replace", &name, &ctx.clock).limited_by(&ctx.watch);
    Operation::start(supervisor, move |report| async move {
        report.report_step(format!("{name} (cluster): reading current state"));
        let (environment, mut nodes) = connect(&ctx, &name).await?;
        Box::pin(replace_nodes(&environment, &mut nodes, &options, &report)).await
    })
}

async fn connect<'a>(
    ctx: &'a Context,
    name: &'a str,
) -> Result<(Environment, ClusterWatcher<'a>), Error> {
    let (observed, _) = observe_existing_cluster(ctx, name).await?;
    let environment = Environment {
        cluster: name.to_owned(),
        project: None,
        endpoints: ctx.management_cluster_id().await?,
        maas: ctx.maas.clone().into(),
        clock: ctx.clock.clone(),
        policy: ctx.policy.clone(),
        watch: ctx.watch.clone(),
        limits: ctx.limits.clone(),
    };
    Ok((
        environment,
        ClusterWatcher::start(ctx, name, &observed, None).await?,
    ))
}

/// Cluster API cannot reach the member on a dead node, so it reports that member's health as `Unknown`.
fn judge_member(machine: &Object) -> Health {
    let status = |kind| machine.condition(kind).map(|condition| condition.status);
    let has_joined = !machine.str_at("/status/nodeRef/name").is_empty() && !machine.is_deleting();
    let node = machine
        .condition("NodeReady")
        .filter(|condition| condition.reason != "ConnectionDown");
    let is_node_down = node.is_some_and(|condition| condition.status != "True");

    match status("EtcdMemberHealthy") {
        _ if !has_joined => Health::Unknown,
        Some("True") if !is_node_down => Health::Healthy,
        Some("False") => Health::Dead,
        Some("Unknown") if is_node_down => Health::Dead,
        _ => Health::Unknown,
    }
}

fn list_pools(observed: &Snapshot) -> BTreeMap<String, PoolFacts> {
    let mut pools = BTreeMap::new();
    // A pool has one MachineDeployment for each zone, and the autoscaler edits their replicas.
    for owner in observed.node_pool_objects() {
        let pool = pools
            .entry(pool_name(owner).to_owned())
            .or_insert(PoolFacts {
                is_control_plane: is_control_plane(owner),
                min_size: 0,
                max_size: 0,
            });
        pool.min_size += owner.desired_replicas();
        pool.max_size = pool.min_size;
    }
    pools
}

fn find_blocker(observed: &Snapshot, cluster: &Object) -> Option<Problem> {
    let mut owners = observed.node_pool_objects().chain([cluster]);
    let paused = owners
        .find(|owner| owner.0["spec"]["paused"] == true || owner.annotation(PAUSED).is_some())?;
    let message = format!(
        "cannot replace nodes while {} \"{}\" is paused",
        paused.kind(),
        paused.name()
    );
    let hint = message!["resume it, then repeat ", Suggestion::Retry];
    Some(Problem::from_error(
        &Error::new(ErrorKind::StateConflict, message).with_hint(hint),
    ))
}

fn list_held_nodes(observed: &Snapshot) -> BTreeMap<String, String> {
    let held = observed.machines.iter().filter_map(|machine| {
        let mut objects = observed.maas_machine(machine).into_iter().chain([machine]);
        let paused = objects.find(|object| object.annotation(PAUSED).is_some())?;
        let reason = format!("its {} has the annotation `{PAUSED}`", paused.kind());
        Some((machine.uid().to_owned(), reason))
    });
    held.collect()
}

impl ClusterWatcher<'_> {
    fn living_cluster(&self) -> Result<&Object, Error> {
        let cluster = self.observed.cluster.as_ref();
        cluster
            .filter(|cluster| !cluster.is_deleting())
            .ok_or_else(|| cluster_deleting_error(self.name))
    }
}

#[async_trait]
impl ClusterNodes for ClusterWatcher<'_> {
    async fn observe(
        &mut self,
        key: &str,
        report: Option<&Reporter>,
    ) -> Result<ClusterFacts, Error> {
        if let Some(report) = report {
            ClusterWatcher::poll(self, report).await?;
        }

        let (observed, cluster) = (&self.observed, self.living_cluster()?);
        let members = observed
            .machines
            .iter()
            .map(|machine| (machine.uid().to_owned(), judge_member(machine)));
        Ok(ClusterFacts {
            uid: cluster.uid().to_owned(),
            status: self.last.clone(),
            pools: list_pools(observed),
            members: members.collect(),
            record: cluster
                .annotation(&annotation_name(key))
                .and_then(Record::parse),
            blocker: find_blocker(observed, cluster),
            held_nodes: list_held_nodes(observed),
            is_rolling_out: !observed.outdated_nodes().is_empty(),
        })
    }

    async fn poll(&mut self, report: &Reporter) -> Result<Status, Error> {
        ClusterWatcher::poll(self, report).await?;
        self.living_cluster()?;
        Ok(self.last.clone())
    }

    async fn read_spec(&self) -> Result<ClusterSpec, Error> {
        let (document, _) = Box::pin(export_document_and_warnings(self.ctx, self.name)).await?;
        let mut spec = document.plan();
        spec.managed_by = ManagedBy::ClusterApi;
        Ok(spec)
    }

    async fn read_protections(&self, effect: &Effect) -> Result<Protections, Error> {
        read_protections(self.ctx, effect, &self.observed).await
    }

    async fn store_record(&self, key: &str, record: Option<Record>) -> Result<(), Error> {
        let annotation = json!({annotation_name(key): record.map(|record| record.to_string())});
        self.ctx
            .set_annotations("kubernetes.annotate", &CLUSTER, self.name, annotation)
            .await
    }

    async fn delete_node(&self, node: &ObservedNode, permit: Permit) -> Result<(), Error> {
        match self.observed.machine(&node.uid) {
            Some(machine) => self.ctx.delete(machine, permit).await,
            None => Ok(()),
        }
    }

    /// Each poll reports the stalls that Cluster API's conditions show.
    fn find_awaited(&self, _: &str, _: u32) -> Option<Awaited> {
        None
    }

    fn timeout_error(&self, _: Option<&Awaited>) -> Error {
        ClusterWatcher::timeout_error(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster_api::observe::snapshots::snapshot;

    #[test]
    fn member_is_dead_only_with_evidence_about_that_member() {
        let observed = snapshot!("created");
        let mut machines = observed.machines.iter();
        let member = machines
            .find(|machine| machine.condition("EtcdMemberHealthy").is_some())
            .unwrap();
        assert_eq!(judge_member(member), Health::Healthy);

        for (etcd, node, reason, expected) in [
            ("False", "True", "NodeReady", Health::Dead),
            ("Unknown", "Unknown", "NodeReadyUnknown", Health::Dead),
            ("Unknown", "Unknown", "ConnectionDown", Health::Unknown),
            ("Unknown", "True", "NodeReady", Health::Unknown),
            ("True", "False", "NodeNotReady", Health::Unknown),
        ] {
            let mut member = member.clone();
            member.0["status"]["conditions"] = json!([
                {"type": "EtcdMemberHealthy", "status": etcd},
                {"type": "NodeReady", "status": node, "reason": reason},
            ]);
            assert_eq!(judge_member(&member), expected, "{etcd} {node} {reason}");
        }
    }
}
