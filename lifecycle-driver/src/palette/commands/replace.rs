//! Connects the replacement of nodes to Palette.

use std::collections::BTreeMap;

use async_trait::async_trait;
use lifecycle_core::ClusterSpec;
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::command::Command;
use crate::deletion::cluster_deleting_error;
use crate::gate::{Effect, Permit, Protections};
use crate::palette::context::Context;
use crate::palette::execute::rollout_record::settle_record;
use crate::palette::observe::account_key::check_account_key;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::project::find_cluster_or_fail;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::awaited::Expectation;
use crate::palette::plan::maintenance::read_protections;
use crate::palette::plan::sections::paused_cluster_problem;
use crate::palette::store::cluster::{ClusterState, StoredCluster};
use crate::palette::store::replacement_record::{store_record, to_pool_facts};
use crate::problem::none_if_not_found;
use crate::reconcile::{Awaited, Reporter};
use crate::remaining::{WorkKind, of_kind};
use crate::replacement::back_end::{ClusterFacts, ClusterNodes, Environment, Health, Rollout};
use crate::replacement::etcd_pods::read_etcd_pods;
use crate::replacement::record::Record;
use crate::replacement::{is_concerned, preview_replacement, replace_nodes};
use crate::{
    ClusterPreview, ObservedNode, Operation, Problem, ReplaceOptions, ReplacedNodes, Status,
};

pub(crate) async fn preview_replace(
    context: &Context,
    cluster: &str,
    options: &ReplaceOptions,
) -> Result<ClusterPreview, Error> {
    let (context, stored) = find_cluster(context, cluster).await?;
    let mut nodes = PaletteNodes::new(&context, stored);
    Box::pin(preview_replacement(
        &to_environment(&context, cluster),
        &mut nodes,
        options,
    ))
    .await
}

pub(crate) fn start_replace(
    context: &Context,
    cluster: &str,
    options: &ReplaceOptions,
) -> Operation<ReplacedNodes> {
    let (context, cluster, options) = (context.clone(), cluster.to_owned(), options.clone());
    let supervisor = context.supervise(Command::Replace, &cluster);
    Operation::start(supervisor, move |report| async move {
        report.report_step(format!("{cluster} (cluster): reading current state"));
        let (context, stored) = find_cluster(&context, &cluster).await?;
        let mut nodes = PaletteNodes::new(&context, stored);
        let environment = to_environment(&context, &cluster);
        Box::pin(replace_nodes(&environment, &mut nodes, &options, &report)).await
    })
}

async fn find_cluster(context: &Context, name: &str) -> Result<(Context, StoredCluster), Error> {
    let (context, found) = find_cluster_or_fail(context, name).await?;
    if found.state() == ClusterState::Deleting {
        return Err(cluster_deleting_error(name));
    }
    let stored = Box::pin(fetch_cluster(&context, &found.uid)).await?;
    Ok((context, stored))
}

fn to_environment(context: &Context, cluster: &str) -> Environment {
    Environment {
        cluster: cluster.to_owned(),
        project: context.project.name().map(str::to_owned),
        endpoints: context.endpoints(),
        maas: context.maas.clone(),
        run: context.run.clone(),
    }
}

struct PaletteNodes<'a> {
    context: &'a Context,
    stored: StoredCluster,
    watch: ClusterWatch<'a>,
}

impl<'a> PaletteNodes<'a> {
    fn new(context: &'a Context, stored: StoredCluster) -> Self {
        Self {
            context,
            watch: ClusterWatch::for_cluster(context, &stored.name, &stored),
            stored,
        }
    }

    async fn find_blocker(&self) -> Option<Problem> {
        if ClusterState::from_status(&self.watch.last) == ClusterState::Creating {
            let message = format!("cluster \"{}\" is still being created", self.stored.name);
            let hint = message!["wait until it runs, then repeat ", Suggestion::Retry];
            return Some(Problem::from_error(
                &Error::new(ErrorKind::StateConflict, message).with_hint(hint),
            ));
        }

        // With a rejected key, Palette would drain the node, and then neither release nor allocate a machine.
        let key = Box::pin(check_account_key(self.context, &self.stored.account)).await;
        let problem = paused_cluster_problem(&self.stored).or(key.filter(Problem::is_error));
        problem.map(|problem| problem.with_path(""))
    }

    /// `pods` has the readiness of etcd's pods by node, if it could be read.
    fn judge_member(&self, node: &ObservedNode, pods: Option<&BTreeMap<String, bool>>) -> Health {
        let is_running = pods.map_or(Some(true), |pods| {
            pods.get(&node.name.to_lowercase()).copied()
        });
        match (node.has_joined(), node.ready, is_running) {
            (true, true, Some(true)) if !node.is_sick() => Health::Healthy,
            (true, true, Some(false)) => Health::Dead,
            (true, false, _) if !self.watch.omits_node_readiness() => Health::Dead,
            _ => Health::Unknown,
        }
    }

    fn judge_rollout(&self, status: &Status) -> Rollout {
        let mut outdated = of_kind(&status.remaining, WorkKind::ReplaceNode).peekable();
        // No node is replaced while a repave awaits approval.
        if outdated.peek().is_none() || status.repave_pending {
            Rollout::None
        } else if self.watch.rollout.stored.is_unfinished()
            || outdated.any(crate::RemainingWork::is_open)
        {
            Rollout::Certain
        } else {
            Rollout::Suspected
        }
    }
}

#[async_trait]
impl ClusterNodes for PaletteNodes<'_> {
    async fn observe(
        &mut self,
        options: &ReplaceOptions,
        report: Option<&Reporter>,
    ) -> Result<ClusterFacts, Error> {
        let status = if let Some(report) = report {
            self.stored = Box::pin(fetch_cluster(self.context, &self.stored.uid)).await?;
            self.watch
                .add_watched_pools(self.stored.pool_names().into_iter());
            self.watch.update_settings(&self.stored);
            self.poll(report).await?
        } else {
            self.watch.poll_initial_status().await?
        };
        self.stored.count_autoscaled_nodes(&status);

        let pools = to_pool_facts(&self.stored.pools);
        let records = self.watch.rollout.replacements.clone();
        let is_member =
            |node: &&ObservedNode| pools.get(&node.pool).is_some_and(|it| it.is_control_plane);
        let members = || status.nodes.iter().filter(is_member);

        let (mut pods, mut etcd_unverified) = (None, None);
        if members().any(|node| is_concerned(options, &records, node)) {
            let read = async {
                let kubeconfig = self.watch.cluster_handle().admin_kubeconfig().await?;
                read_etcd_pods(&self.stored.name, kubeconfig.expose()).await
            };
            match Box::pin(read).await {
                Ok(read) => pods = Some(read),
                Err(error) => etcd_unverified = Some(error.message().to_owned()),
            }
        }
        let members =
            members().map(|node| (node.uid.clone(), self.judge_member(node, pods.as_ref())));

        Ok(ClusterFacts {
            uid: self.stored.uid.clone(),
            members: members.collect(),
            etcd_unverified,
            blocker: self.find_blocker().await,
            held_nodes: BTreeMap::new(),
            rollout: self.judge_rollout(&status),
            upgraded_ms: self.watch.rollout.timeline.last_upgrade_ms().unwrap_or(0),
            records,
            pools,
            status,
        })
    }

    async fn poll(&mut self, report: &Reporter) -> Result<Status, Error> {
        let status = self.watch.poll(Some(report)).await?;
        self.watch.fail_if_ended(&status)?;
        self.watch.fail_if_readiness_is_unknown()?;
        Ok(status)
    }

    async fn read_spec(&self) -> Result<ClusterSpec, Error> {
        Ok(self.stored.to_cluster_spec())
    }

    async fn read_protections(&self, effect: &Effect) -> Result<Protections, Error> {
        read_protections(self.context, effect, &self.watch.last).await
    }

    async fn prepare(&self, report: &Reporter) {
        Box::pin(settle_record(&self.watch, report)).await;
    }

    async fn store_record(&self, key: &str, record: Option<&Record>) -> Result<(), Error> {
        store_record(&self.watch.cluster_handle(), key, record).await
    }

    async fn delete_node(&self, node: &ObservedNode, permit: Permit) -> Result<(), Error> {
        let pool = self
            .context
            .palette
            .node_pool(&self.stored.config_uid, &node.pool);
        none_if_not_found(permit.delete_node(&pool, &node.uid).await).map(drop)
    }

    fn find_awaited(&self, pool: &str, size: u32) -> Option<Awaited> {
        // A pending repave does not hold this replacement up.
        let mut status = self.watch.last.clone();
        status.repave_pending = false;
        status
            .nodes
            .sort_by_key(|node| (!node.is_deleting(), node.has_joined()));

        let expectation = Expectation {
            cluster: &self.stored.name,
            sizes: BTreeMap::from([(pool, (size, u32::MAX))]),
            removed: None,
            remaining: Vec::new(),
            timings: &self.context.policy.timings,
        };
        Some(
            expectation
                .find_awaited(&status)
                .caused_by(self.watch.stall_cause.as_ref()),
        )
    }

    fn timeout_error(&self, awaited: Option<&Awaited>) -> Error {
        let hint = message!["repeat ", Suggestion::Retry, " to keep waiting"];
        let cluster = format!("cluster \"{}\"", self.stored.name);
        let removal = Awaited::new("machines", &cluster, "lose the deleted node", hint);
        self.watch.timeout_error(awaited.unwrap_or(&removal))
    }
}
