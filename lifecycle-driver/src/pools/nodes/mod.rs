//! Pools whose machines are workers of a Kubernetes cluster: their Nodes say when they are ready, and are drained before they go.
//!
//! Kubernetes remembers what belongs together: a Node is annotated with the machine's place in its pool, and with the moment at which it was cordoned here.
//! Each poll compares that with what MAAS says, so that whatever an interrupted program left is put right.

mod autoscaler;
mod matching;
mod requests;
mod service;
mod unmanaged;
mod unread;
mod workers;

pub(super) use self::workers::{HeldUp, Workers};

use futures_util::future::try_join_all;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Decision, Node, OnDrainDeadline, Owner, Tri, ms_of};
use maas_client::Machine;
use sdk_transport::{Error, ErrorKind};

use self::matching::Matched;
use self::workers::Worker;
use super::desired::{PoolsGoal, api_server_of};
use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::poll::Poll;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::store::annotations;
use super::store::annotations::{LEAVING, moment};
use crate::Problem;
use crate::inventory::to_engine_status;
use crate::kubernetes::ApiServer;
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::{self, PodRules};
use crate::reconcile::operation::Reporter;

/// What is done to workers. Deleting pods is for `on_drain_deadline: force` only.
const RIGHTS: [(&str, &str); 6] = [
    ("list", "nodes"),
    ("patch", "nodes"),
    ("delete", "nodes"),
    ("list", "pods"),
    ("create", "pods/eviction"),
    ("delete", "pods"),
];

/// What helps where some of them are missing.
const GRANT: &str =
    "bind a ClusterRole with these rights to it; `kubectl auth can-i` asks for each";

/// Labels of nodes that run a control plane.
const CONTROL_PLANE: [&str; 2] = [
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
];

/// The pool of a node as the document has it.
fn of_owner<'d>(document: Option<&'d PoolsDocument>, owner: &Owner) -> Option<&'d MachinePool> {
    let mut pools = document.into_iter().flat_map(|it| &it.pools);
    pools.find(|pool| Some(&pool.name) == owner.pool.as_ref())
}

/// Whether the pods of this node are deleted when their time to leave is over.
fn forces(document: Option<&PoolsDocument>, owner: &Owner) -> bool {
    of_owner(document, owner).is_some_and(|pool| pool.on_drain_deadline == OnDrainDeadline::Force)
}

impl Workers {
    pub(super) async fn see(
        api: &ApiServer,
        seen: &Seen,
        document: Option<&PoolsDocument>,
    ) -> Result<Self, Error> {
        let matched = Matched::new(&seen.machines, api.list_nodes().await?);
        matched.check_cluster(seen, &api.file)?;
        let Matched {
            by_machine: mut found,
            others,
        } = matched;
        let mut of_ours = Vec::new();
        for (machine, owner) in seen.ours() {
            let Some(node) = found.remove(&machine.system_id) else {
                continue;
            };
            let labels = &node.metadata.labels;
            if CONTROL_PLANE
                .iter()
                .any(|label| labels.contains_key(*label))
            {
                let message = format!(
                    "{} runs a control plane of Kubernetes, and machine pools are for workers",
                    machine.hostname
                );
                let hint = "leave control planes to Palette or Cluster API, which keep etcd's majority; let `user_data` join workers";
                return Err(Error::refused("E_UNSUPPORTED", message).with_hint(hint));
            }
            of_ours.push((machine, owner, node));
        }
        let workers = of_ours
            .into_iter()
            .map(|(machine, owner, node)| async move {
                let since = moment(&machine.workload_annotations, LEAVING);
                let is_leaving =
                    since.is_some() && !to_engine_status(machine.status).is_returning();
                let pods = if is_leaving {
                    api.list_pods_on(&node).await?
                } else {
                    Vec::new()
                };
                // Where the kubelet is silent nobody will confirm that a pod has ended.
                let is_patient = node.is_ready() != Tri::Unknown && !forces(document, owner);
                let rules = PodRules::default();
                let (pods, staying): (Vec<Pod>, Vec<Pod>) = pods
                    .into_iter()
                    .partition(|pod| rules.blocks_drain(pod, is_patient, seen.at_ms));
                let pool = of_owner(document, owner);
                let deadline_ms = pool.map_or(0, |pool| ms_of(pool.drain_deadline_s));
                let is_over = since.is_none_or(|since| seen.at_ms - since >= deadline_ms);
                let worker = Worker {
                    id: owner.node.clone().unwrap_or_default(),
                    volumes: if is_over {
                        0
                    } else {
                        drain::count_volumes_to_detach(api, &node, &staying).await?
                    },
                    node,
                    is_leaving,
                    pods,
                    rules,
                };
                Ok::<_, Error>((machine.system_id.clone(), worker))
            });
        let by_machine = try_join_all(workers).await?.into_iter().collect();
        let free = found.into_iter().map(|(id, node)| (Some(id), node));
        let others = others.into_iter().map(|node| (None, node));
        let left_over = free.chain(others).filter_map(|(system_id, node)| {
            let owner = annotations::owner(&node.metadata.annotations)?;
            let annotation = node.metadata.annotations.get(annotations::NODE_ANNOTATION);
            let mut foreign = seen.foreign.machines();
            let is_ours = owner.cluster == seen.name
                && !foreign.any(|it| {
                    it.workload_annotations.get(annotations::NODE_ANNOTATION) == annotation
                });
            // One that reports runs on a machine that somebody else has by now.
            let is_over = system_id.is_some() || !node.is_ready().is_true();
            let mut shown = Node::new(&owner.cluster, owner.pool?, owner.node?);
            shown.system_id = system_id;
            shown.ready = node.is_ready();
            (is_ours && is_over).then_some((shown, node))
        });
        Ok(Self {
            api: api.clone(),
            by_machine,
            left_over: left_over.collect(),
        })
    }
}

impl Seen {
    /// Whether Kubernetes still has the Node of a machine that was given back.
    pub(super) fn has_left_nodes(&self) -> bool {
        self.workers.as_ref().is_some_and(|workers| {
            let is_left = |it: &Machine| {
                to_engine_status(it.status).is_returning() && workers.has(&it.system_id)
            };
            !workers.left_over.is_empty() || self.held_machines().any(is_left)
        })
    }
}

impl PoolDriver {
    /// Looks at the Nodes of the machines, if the document names a cluster. Says what this user may not do there; then nothing begins.
    pub(super) async fn begin_workers(
        &self,
        file: &PoolsFile,
        seen: &mut Seen,
    ) -> Result<Option<Problem>, Error> {
        let Some(api) = api_server_of(file)? else {
            return Ok(None);
        };
        let document = &file.document;
        let mut pools = document.pools.iter();
        let deletes = pools.any(|pool| pool.on_drain_deadline == OnDrainDeadline::Force);
        let rights = &RIGHTS[..RIGHTS.len() - usize::from(!deletes)];
        let answers = rights
            .iter()
            .map(|(verb, resource)| api.is_allowed(verb, resource));
        let answers = try_join_all(answers).await?;
        let missing = rights.iter().zip(answers).filter(|(_, can)| !can);
        let missing: Vec<String> = missing
            .map(|((verb, resource), _)| format!("{verb} {resource}"))
            .collect();
        let error = if missing.is_empty() {
            match Workers::see(&api, seen, Some(document)).await {
                Err(error) if error.kind() == ErrorKind::Refused => error,
                workers => {
                    seen.workers = Some(workers?);
                    return Ok(None);
                }
            }
        } else {
            let message = format!("the user of {} may not {}", api.file, missing.join(", "));
            Error::new(ErrorKind::Forbidden, message).with_hint(GRANT)
        };
        let problem = Problem::from_error(&error).at("/kubernetes/kubeconfig");
        Ok(Some(problem.located(&file.positions)))
    }

    pub(super) async fn see_workers(
        &self,
        goal: &PoolsGoal,
        seen: &mut Seen,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) -> Result<(), Error> {
        let Some(api) = &goal.kubernetes else {
            return Ok(());
        };
        let mut workers = Workers::see(api, seen, goal.document.as_ref()).await?;
        for (machine, _) in seen.ours() {
            let (name, is_cordoned) = (&machine.hostname, workers.is_cordoned(&machine.system_id));
            if is_cordoned && kept.warned.insert(format!("{name} is cordoned")) {
                report.step(format!(
                    "{name} is left alone: somebody has cordoned it; `kubectl uncordon` ends that"
                ));
            }
        }
        kept.held_up.retain(|id, _| workers.has(id));
        kept.draining.retain(|id, _| workers.has(id));
        workers.forget_newcomers(&mut kept.draining);
        seen.workers = Some(workers);
        Ok(())
    }
}

impl Poll<'_> {
    /// Cordons and drains the nodes that are to go, and uncordons those that stay after all. Says whether it is worth waiting for a drain.
    pub(super) async fn tend_workers(&mut self, decision: &Decision) -> Result<bool, Error> {
        let (goal, seen, report) = (self.goal, self.seen, self.report);
        let Some((workers, document)) = seen.workers.as_ref().zip(goal.document.as_ref()) else {
            return Ok(false);
        };
        let mut goes_on = false;
        for (machine, owner) in seen.ours() {
            let (id, name) = (&machine.system_id, &machine.hostname);
            let (Some(worker), Some(pool), Some(node)) =
                (workers.by_machine.get(id), &owner.pool, &owner.node)
            else {
                continue;
            };
            let decided = |verb: &str| {
                let mut actions = decision.actions.iter();
                actions.any(|it| it.node() == Some(node) && it.verb.name() == verb)
            };
            if to_engine_status(machine.status).is_returning() || decided("release") {
                continue;
            }
            let since = moment(&machine.workload_annotations, LEAVING);
            let leaves = (since.is_some() || decided("drain")) && !decided("cancel_drain");
            let whose = format!("{}/{pool}/{node}", owner.cluster);
            if let Some(change) = worker.node.change(&whose, leaves, seen.at_ms) {
                if leaves {
                    report
                        .announce(format!("cordoning and draining {name}"))
                        .await;
                } else if worker.node.is_cordoned_here() {
                    report.announce(format!("uncordoning {name}")).await;
                }
                workers.api.patch_node(&worker.node, &change).await?;
            }
            if !leaves {
                self.kept.held_up.remove(id);
                continue;
            }
            let spec = goal.spec.pool(pool);
            let deadline_ms = spec.map_or(0, |spec| ms_of(spec.drain_deadline_s));
            let is_late = since.is_some_and(|since| seen.at_ms - since >= deadline_ms);
            let is_forced = is_late && forces(Some(document), owner);
            goes_on |= !is_late || is_forced || self.kept.is_endless;
            if worker.pods.is_empty() && worker.volumes > 0 {
                let waits = drain::describe_attached_volumes(worker.volumes);
                if self.kept.warned.insert(format!("{name}: {waits}")) {
                    report.step(format!("{name} is drained, and {waits}"));
                }
            }
            match workers.empty(worker, is_forced).await? {
                None => drop(self.kept.held_up.remove(id)),
                Some(held_up) => {
                    let blocker = &held_up.blocker;
                    if self.kept.warned.insert(format!("{name}: {blocker}")) {
                        report.step(format!("{name} is not drained yet: {}", held_up.in_words()));
                    }
                    self.kept.held_up.insert(id.clone(), held_up);
                }
            }
        }
        Ok(goes_on)
    }
}
