//! Connects the replacement of nodes to Cluster API.

use std::collections::BTreeMap;

use async_trait::async_trait;
use lifecycle_core::{ClusterSpec, ManagedBy};
use sdk_transport::{Error, ErrorKind, Suggestion, deadline, message};
use serde_json::json;

use super::context::Context;
use super::describe::{export_document_and_warnings, read_kubeconfig};
use super::holds::PAUSED;
use super::machine_maintenance::read_protections;
use super::object::{CLUSTER, Object, is_control_plane};
use super::observe::{Snapshot, observe_existing_cluster, pool_name};
use super::watch::ClusterWatcher;
use crate::command::Command;
use crate::deletion::cluster_deleting_error;
use crate::gate::{Effect, Permit, Protections};
use crate::plan::approval::approval_not_saved_warning;
use crate::reconcile::{Awaited, Reporter};
use crate::replacement::back_end::{
    ClusterFacts, ClusterNodes, Environment, Health, PoolFacts, Rollout,
};
use crate::replacement::etcd_pods::read_etcd_pods;
use crate::replacement::progress::{FINISHED_RECORD_GOES, FINISHED_RECORD_STAYS, Replacements};
use crate::replacement::record::{Record, annotation_name, read_annotations};
use crate::replacement::{is_concerned, preview_replacement, replace_nodes};
use crate::{
    ClusterPreview, ObservedNode, Operation, Problem, ReplaceOptions, ReplacedNodes, Status,
};

/// Where a MachineDeployment has its pool's repave interval, in the API versions v1beta2 and v1beta1.
const MIN_READY_SECONDS: [&str; 2] = [
    "/spec/template/spec/minReadySeconds",
    "/spec/minReadySeconds",
];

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
    let supervisor = ctx.supervise(Command::Replace, &name);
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
        run: ctx.run.clone(),
    };
    Ok((
        environment,
        ClusterWatcher::start(ctx, name, &observed, None).await?,
    ))
}

/// Since version 1.10, `EtcdMemberHealthy` says only that a member is listed and has no alarm. It stays `True` for a
/// crashed member and on a dead node, which the conditions of the pod and of the node show.
fn judge_member(machine: &Object) -> Health {
    let has_joined = !machine.str_at("/status/nodeRef/name").is_empty() && !machine.is_deleting();
    let node = machine.condition("NodeReady").filter(|condition| {
        !["ConnectionDown", "InspectionFailed", "InternalError"].contains(&condition.reason)
    });
    let is_node_down = node.is_some_and(|condition| condition.status != "True");
    let member = machine.condition("EtcdMemberHealthy").map(|it| it.status);
    let pod = machine.condition("EtcdPodHealthy");

    match (member, pod.map(|pod| (pod.status, pod.reason))) {
        _ if !has_joined => Health::Unknown,
        (Some("False"), _) => Health::Dead,
        (_, Some(("False", "Provisioning"))) if !is_node_down => Health::Unknown,
        (_, Some(("False", _))) => Health::Dead,
        (Some("True"), Some(("True", _)) | None) if !is_node_down => Health::Healthy,
        (_, Some(("Unknown", _))) | (Some("Unknown"), None) if is_node_down => Health::Dead,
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
                repave_interval_s: 0,
            });
        pool.min_size += owner.desired_replicas();
        pool.max_size = pool.min_size;
        let interval_s = MIN_READY_SECONDS
            .iter()
            .find_map(|path| owner.0.pointer(path)?.as_u64());
        let interval_s = u32::try_from(interval_s.unwrap_or(0)).unwrap_or(u32::MAX);
        pool.repave_interval_s = pool.repave_interval_s.max(interval_s);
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

impl Snapshot {
    pub(super) fn replacements(&self) -> Replacements {
        let Some(cluster) = &self.cluster else {
            return Replacements::default();
        };
        let annotations = cluster.0["metadata"]["annotations"].as_object();
        let annotations = annotations.into_iter().flatten();
        let texts = annotations.filter_map(|(name, text)| Some((&**name, text.as_str()?)));
        Replacements {
            cluster: cluster.name().to_owned(),
            records: read_annotations(texts),
            pools: list_pools(self),
        }
    }
}

impl ClusterWatcher<'_> {
    /// Removes the records of finished replacements. Reports and returns the warnings about the others.
    pub(super) async fn end_replacements(&self, report: &Reporter) -> Vec<Problem> {
        for key in self.observed.replacements().list_finished(&self.last) {
            match deadline::clean_up(self.store_record(key, None)).await {
                Ok(()) => report.report_step(FINISHED_RECORD_GOES),
                Err(error) => {
                    report.warn(approval_not_saved_warning(FINISHED_RECORD_STAYS, &error));
                }
            }
        }
        let warnings = self.last.replacement_warnings();
        for warning in &warnings {
            report.warn(warning.clone());
        }
        warnings
    }

    /// Cluster API does not watch pods, so a condition can miss a crash until the next resync, 10 minutes later.
    async fn read_etcd_pods(&self) -> Result<BTreeMap<String, bool>, Error> {
        let kubeconfig = read_kubeconfig(self.ctx, self.name).await?;
        read_etcd_pods(self.name, kubeconfig.expose()).await
    }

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
        options: &ReplaceOptions,
        report: Option<&Reporter>,
    ) -> Result<ClusterFacts, Error> {
        if let Some(report) = report {
            ClusterWatcher::poll(self, report).await?;
        }

        let (observed, cluster) = (&self.observed, self.living_cluster()?);
        let (pools, records) = (list_pools(observed), observed.replacements().records);
        let members = observed.machines.iter();
        let mut members: BTreeMap<_, _> = members
            .map(|machine| (machine.uid().to_owned(), judge_member(machine)))
            .collect();

        let nodes = self.last.nodes.iter();
        let nodes = nodes.filter(|it| pools.get(&it.pool).is_some_and(|it| it.is_control_plane));
        let nodes: Vec<_> = nodes.collect();
        if nodes.iter().any(|it| is_concerned(options, &records, it)) {
            let pods = Box::pin(self.read_etcd_pods()).await.unwrap_or_default();
            for node in nodes {
                let has_crashed = pods.get(&node.name.to_lowercase()) == Some(&false);
                if has_crashed && members.get(&node.uid) == Some(&Health::Healthy) {
                    members.insert(node.uid.clone(), Health::Dead);
                }
            }
        }

        Ok(ClusterFacts {
            uid: cluster.uid().to_owned(),
            status: self.last.clone(),
            pools,
            members,
            etcd_unverified: None,
            records,
            blocker: find_blocker(observed, cluster),
            held_nodes: list_held_nodes(observed),
            rollout: if observed.outdated_nodes().is_empty() {
                Rollout::None
            } else {
                Rollout::Certain
            },
            upgraded_ms: 0,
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

    async fn store_record(&self, key: &str, record: Option<&Record>) -> Result<(), Error> {
        let annotation = json!({annotation_name(key): record.map(Record::to_json)});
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
        use Health::{Dead, Healthy, Unknown};
        for (observed, expected) in [
            (snapshot!("created"), &[Healthy][..]),
            (snapshot!("upgrading"), &[Healthy, Unknown]),
            (snapshot!("etcd-crashed"), &[Healthy, Healthy, Dead]),
            (snapshot!("member-unreachable"), &[Healthy, Healthy, Dead]),
            (snapshot!("api-server-unreachable"), &[Unknown; 3]),
        ] {
            let mut members = Vec::from_iter(&observed.machines);
            members.retain(|machine| machine.condition("EtcdMemberHealthy").is_some());
            members.sort_by_key(|machine| machine.created_ms());
            let judged = Vec::from_iter(members.into_iter().map(judge_member));
            assert_eq!(judged, expected);
        }
    }
}
