//! Protects machines in maintenance, which Cluster API does not know about. Holds stop the controllers from replacing a
//! worker that is being serviced.

use std::collections::{BTreeMap, BTreeSet};

use async_trait::async_trait;
use cluster_api::drain_rule::DrainRule;
use maas_client::NodeStatus;
use palette_client::Kubeconfig;
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::context::Context;
use super::describe::read_kubeconfig;
use super::hold_checks::{check_can_end_maintenance, warn_of_suspended_remediation};
use super::holds::{Holds, PAUSED, is_held_by_run, update_holds};
use super::machine_claims::{list_maas_machines, namespace_and_cluster};
use super::object::{DRAIN_RULE, MACHINE_HEALTH_CHECK, Object};
use super::observe::{
    Snapshot, observe_cluster, observe_existing_cluster, pool_name, read_cluster_status,
};
use crate::Problem;
use crate::Status;
use crate::cluster_worker_access::{ClusterManager, ManagedWorker, ManagedWorkers, is_unhealthy};
use crate::denied_reads::{is_denial, skipped_check_warning};
use crate::gate::RecoveryPermit;
use crate::gate::{Effect, Permit, Protections};
use crate::inventory::guests::Guests;
use crate::inventory::system_ids_in_maintenance;
use crate::problem::none_if_not_found;

fn list_worker_machines(observed: &Snapshot, rules: &[DrainRule]) -> ManagedWorkers {
    let cluster_labels = observed.cluster.as_ref().map(Object::labels);
    let cluster_labels = cluster_labels.unwrap_or_default();
    let pools = observed.deployments.iter().map(|pool| {
        let limit = pool.number_at("/spec/template/spec/deletion/nodeDrainTimeoutSeconds");
        let limit = limit.filter(|seconds| *seconds > 0);
        let limit = limit.unwrap_or(ManagedWorkers::DEFAULT_DRAIN_DEADLINE_S);
        (pool_name(pool).to_owned(), limit)
    });
    let pools: BTreeMap<String, u32> = pools.collect();

    let mut workers = Vec::new();
    for machine in &observed.machines {
        let Some(maas_machine) = observed.maas_machine(machine) else {
            continue;
        };
        let system_id = maas_machine.str_at("/spec/systemID");
        let pool = pool_name(machine);
        if system_id.is_empty() || !pools.contains_key(pool) {
            continue;
        }

        let is_held = is_held_by_run(maas_machine);
        let is_leaving = machine.is_deleting();
        if is_leaving && !is_held {
            continue;
        }

        let is_paused = maas_machine.annotation(PAUSED).is_some() && !is_held;
        let labels = machine.labels();
        let rules = rules.iter();
        let rules = rules.filter(|rule| rule.applies_to_machine(&labels, &cluster_labels));
        workers.push(ManagedWorker {
            name: observed.to_node(machine).name,
            system_id: system_id.to_owned(),
            pool: pool.to_owned(),
            is_stranded: is_leaving,
            is_joining: machine.str_at("/status/nodeRef/name").is_empty(),
            created_ms: machine.created_ms(),
            is_cordoned: false,
            skip_reason: is_paused
                .then(|| format!("its MaasMachine has the annotation `{PAUSED}`")),
            drain_rules: rules.cloned().collect(),
        });
    }

    let control_plane = observed
        .machines
        .iter()
        .filter(|machine| machine.label("cluster.x-k8s.io/control-plane").is_some())
        .map(|machine| observed.to_node(machine));
    ManagedWorkers {
        pools,
        unhealthy_control_plane: control_plane.clone().filter(is_unhealthy).collect(),
        control_plane: control_plane.map(|node| node.name).collect(),
        workers,
        busy_reason: describe_active_rollout(observed),
        ..ManagedWorkers::default()
    }
}

fn describe_active_rollout(observed: &Snapshot) -> Option<String> {
    let outdated = observed.outdated_nodes();
    let machines = &observed.machines;
    let leaving = machines.iter().find(|machine| machine.is_deleting());
    let leaving = leaving.map(|machine| observed.to_node(machine).name);
    if let Some(name) = leaving.or_else(|| outdated.into_iter().next()) {
        return Some(format!("{name} is being replaced"));
    }
    let actual = observed.machines.len();
    let desired = observed.desired_replicas();
    let is_allocated = |machine: &Object| observed.has_maas_machine(machine.uid());
    let is_complete = actual == desired as usize && machines.iter().all(is_allocated);
    (!is_complete).then(|| "the cluster is still scaling to its desired size".to_owned())
}

/// Clears all holds of a cluster, so that its machines can be released.
pub(super) async fn clear_remediation_holds(
    ctx: &Context,
    observed: &Snapshot,
    _: Permit,
) -> Result<(), Error> {
    for machine in &observed.machines {
        let Some(maas_machine) = observed.maas_machine(machine) else {
            continue;
        };
        if is_held_by_run(maas_machine) {
            end_hardware_tests(ctx, maas_machine).await?;
        }
        update_holds(ctx, machine, maas_machine, |holds| {
            *holds = Holds::default();
        })
        .await?;
    }
    Ok(())
}

/// Returns the drain rules sorted by name, or why they are unreadable. Older Cluster API versions have none.
async fn list_drain_rules(ctx: &Context) -> Result<(Vec<DrainRule>, Option<String>), Error> {
    let path = DRAIN_RULE.api_path(&ctx.namespace);
    let found = ctx.api.list("kubernetes.drain_rules", &path, "").await;
    let mut rules: Vec<DrainRule> = match found {
        Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
        Err(error) if error.kind() == ErrorKind::Forbidden => {
            let file = &ctx.api.file;
            let namespace = &ctx.namespace;
            let reason = format!(
                "drains will ignore {}s: the user in {file} cannot list them in namespace \"{namespace}\"",
                DRAIN_RULE.name()
            );
            return Ok((Vec::new(), Some(reason)));
        }
        found => found?,
    };
    rules.sort_by(|one, other| one.name().cmp(other.name()));
    Ok((rules, None))
}

/// The inner error is the warning for a user who may not list them.
async fn list_health_checks(
    ctx: &Context,
    cluster: &str,
) -> Result<Result<Vec<Object>, Problem>, Error> {
    let path = MACHINE_HEALTH_CHECK.api_path(&ctx.namespace);
    let found = ctx.api.list("kubernetes.health_checks", &path, "").await;
    let checks: Vec<Value> = match none_if_not_found(found) {
        Err(denial) if is_denial(&denial) => {
            let question = "how the cluster's MachineHealthChecks react to an unavailable node";
            return Ok(Err(skipped_check_warning(question, &denial)));
        }
        checks => checks?.unwrap_or_default(),
    };
    let ours = checks
        .into_iter()
        .filter(|check| check["spec"]["clusterName"] == *cluster);
    Ok(Ok(ours.map(Object).collect()))
}

/// Returns the shortest time after which a health check replaces a node that is not ready.
fn min_remediation_timeout_s(checks: &[Object]) -> Option<u32> {
    let conditions = checks.iter().filter_map(|health_check| {
        health_check.0["spec"]["checks"]["unhealthyNodeConditions"].as_array()
    });
    let conditions = conditions
        .flatten()
        .filter(|condition| condition["type"] == "Ready");
    let times = conditions
        .filter_map(|condition| u32::try_from(condition["timeoutSeconds"].as_u64()?).ok());
    times.min()
}

async fn end_hardware_tests(ctx: &Context, maas_machine: &Object) -> Result<(), Error> {
    let client = ctx.maas.machine(maas_machine.str_at("/spec/systemID"));
    // MAAS cannot release a machine in these states, and the provider would allocate another one.
    match client.get().await.map(|machine| machine.status) {
        Ok(NodeStatus::Testing) => RecoveryPermit.abort_own_step(&client).await?,
        Ok(NodeStatus::FailedTesting) => drop(client.override_failed_testing(None).await?),
        Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    Ok(())
}

#[async_trait]
impl ClusterManager for Context {
    async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error> {
        read_kubeconfig(self, cluster).await
    }

    async fn workers(&self, cluster: &str) -> Result<ManagedWorkers, Error> {
        let (observed, _) = observe_existing_cluster(self, cluster).await?;
        let (rules, rules_error) = list_drain_rules(self).await?;
        let checks = list_health_checks(self, cluster).await?;
        Ok(ManagedWorkers {
            drain_rules_error: rules_error,
            can_suspend_remediation: true,
            remediation_timeout_s: checks.as_deref().ok().and_then(min_remediation_timeout_s),
            unknown_remediation: checks.err(),
            ..list_worker_machines(&observed, &rules)
        })
    }

    async fn replace_machine(
        &self,
        cluster: &str,
        system_id: &str,
        permit: Permit,
    ) -> Result<(), Error> {
        let observed = observe_cluster(self, cluster).await?;
        let Some((machine, _)) = observed.find_by_system_id(system_id) else {
            return Ok(());
        };
        self.limits.check_manual_replacement(cluster)?;
        self.delete(machine, permit).await
    }

    async fn set_remediation_pause(
        &self,
        cluster: &str,
        system_id: &str,
        run: Option<&str>,
    ) -> Result<(), Error> {
        let observed = observe_cluster(self, cluster).await?;
        let Some((machine, maas_machine)) = observed.find_by_system_id(system_id) else {
            return Ok(());
        };
        if run.is_none() {
            end_hardware_tests(self, maas_machine).await?;
        }
        update_holds(self, machine, maas_machine, |holds| {
            holds.run = run.map(str::to_owned);
        })
        .await
    }

    async fn set_maintenance_holds(
        &self,
        system_ids: &mut BTreeSet<String>,
        is_held: bool,
    ) -> Result<(), Error> {
        let (listed, list_error) = list_maas_machines(self).await;
        let selected = listed
            .iter()
            .filter(|machine| system_ids.contains(machine.str_at("/spec/systemID")));
        let clusters: BTreeSet<_> = selected.map(namespace_and_cluster).collect();

        let mut observations = Vec::new();
        for (namespace, cluster) in clusters {
            let ctx = Self {
                namespace: namespace.to_owned(),
                ..self.clone()
            };
            let observed = observe_cluster(&ctx, cluster).await?;
            if !is_held {
                check_can_end_maintenance(&ctx, &observed, system_ids).await?;
            }
            observations.push((ctx, cluster, observed));
        }

        for (ctx, cluster, observed) in observations {
            let mut held = Vec::new();
            for system_id in system_ids.clone() {
                if let Some((machine, maas_machine)) = observed.find_by_system_id(&system_id) {
                    update_holds(&ctx, machine, maas_machine, |holds| {
                        holds.is_in_maintenance = is_held;
                    })
                    .await?;
                    system_ids.remove(&system_id);
                    held.push(machine);
                }
            }
            if is_held {
                match list_health_checks(&ctx, cluster).await? {
                    Ok(checks) => warn_of_suspended_remediation(&checks, &observed.machines, &held),
                    Err(warning) => sdk_transport::warning::warn(&warning.to_string()),
                }
            }
        }

        list_error
            .filter(|_| !system_ids.is_empty())
            .map_or(Ok(()), Err)
    }
}

/// Reads which machines of a cluster are protected. Sends no request if the effect takes no machine down.
pub(super) async fn read_protections(
    ctx: &Context,
    effect: &Effect,
    observed: &Snapshot,
) -> Result<Protections, Error> {
    if effect.machines_at_risk().next().is_none() {
        return Ok(Protections::default());
    }
    let in_maintenance = system_ids_in_maintenance(&ctx.maas, &ctx.policy).await?;
    let status = read_cluster_status(ctx, observed, &Status::default()).await?;
    let guests = Guests::list_on_machines(&ctx.maas, &effect.system_ids_at_risk()).await?;
    Ok(Protections {
        guests: guests
            .with_hidden_nodes(&ctx.maas, &status.unknown_machines)
            .await?,
        ..Protections::new(in_maintenance, &status)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::cluster_api::holds::SKIP_REMEDIATION;
    use crate::cluster_api::observe::snapshots::snapshot;

    #[test]
    fn cluster_is_busy_only_during_a_rollout() {
        let observed = snapshot!("created");
        let managed = list_worker_machines(&observed, &[]);
        assert_eq!(managed.workers.len(), observed.machines.len() - 1);
        assert_eq!(managed.busy_reason, None);
        let mut workers = managed.workers.iter();
        assert!(workers.all(|worker| managed.pools.contains_key(&worker.pool)));
        let busy = list_worker_machines(&snapshot!("rolling"), &[]).busy_reason;
        assert!(busy.unwrap().contains("is being replaced"));
    }

    #[test]
    fn worker_paused_by_another_tool_is_skipped() {
        let mut observed = snapshot!("created");
        let annotate = |object: &mut Object, key: &str, value: &str| {
            object.0["metadata"]["annotations"][key] = json!(value);
        };
        let is_worker =
            |machine: &Object| machine.label("cluster.x-k8s.io/control-plane").is_none();
        let index = observed.maas_machines.iter().position(is_worker).unwrap();
        annotate(&mut observed.maas_machines[index], PAUSED, "");
        let skipped = |observed: &Snapshot| {
            let workers = list_worker_machines(observed, &[]).workers;
            workers.iter().filter(|it| it.skip_reason.is_some()).count()
        };
        assert_eq!(skipped(&observed), 1);
        let hold = "palette-maas 1 host/2.3";
        annotate(&mut observed.maas_machines[index], PAUSED, hold);
        annotate(&mut observed.machines[0], SKIP_REMEDIATION, "");
        assert_eq!(skipped(&observed), 0);
    }
}
