//! Recovers lost annotations from the comments of deployments.

use std::collections::BTreeMap;

use lifecycle_core::ClusterSpec;
use maas_client::NodeStatus;
use sdk_transport::Error;

use super::snapshot::Snapshot;
use crate::inventory::events::DEPLOYMENT_EVENT;
use crate::pools::context::Context;
use crate::pools::store::annotations::DeployComment;
use crate::pools::store::last_event_by_current_user;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_in_use;
use crate::pools::store::transitions;

/// A cache of the deployment events from which lost annotations are restored.
#[derive(Default)]
pub(crate) struct Recovery {
    /// By system ID and installation. `None` if the machine has no such event.
    deployments: BTreeMap<(String, Option<i64>), Option<DeployComment>>,
}

impl Recovery {
    /// Recovers the annotations of in-use machines from their deployment comments, and separates machines whose pool
    /// stays unknown.
    pub(crate) async fn recover_annotations(
        &mut self,
        ctx: &Context,
        snapshot: &mut Snapshot,
        spec: &ClusterSpec,
    ) -> Result<(), Error> {
        let is_incomplete = |machine: &Member| {
            // During the tests before a deployment, the last comment is that of an earlier allocation.
            let is_tested_first = matches!(
                machine.status,
                NodeStatus::Testing | NodeStatus::FailedTesting
            ) && machine.tested.is_set()
                && !machine.started.is_set()
                && !machine.joined.is_set();
            is_in_use(machine)
                && !is_tested_first
                && !(machine.node_path.is_some() && machine.revision.is_some())
        };
        let incomplete = snapshot
            .member_machines()
            .filter(|member| is_incomplete(member));
        let incomplete: Vec<Member> = incomplete.cloned().collect();

        for machine in incomplete {
            let id = &machine.system_id;
            let key = (id.clone(), machine.current_installation_result_id);
            if !self.deployments.contains_key(&key) {
                self.deployments
                    .insert(key.clone(), read_deploy_comment(ctx, id).await?);
            }

            let deployment = self.deployments.get(&key).and_then(Option::as_ref);
            let found = missing_annotations(&machine, deployment, &snapshot.name, spec);
            if found.is_empty() {
                continue;
            }
            snapshot.recovered.push((machine.clone(), found.clone()));
            snapshot.add_recovered_annotations(&machine, found);
        }

        snapshot.hide_members_without_pool();
        Ok(())
    }
}

/// Returns the values of a machine's missing node and revision annotations, as far as they can be determined.
fn missing_annotations(
    machine: &Member,
    deployment: Option<&DeployComment>,
    name: &str,
    spec: &ClusterSpec,
) -> transitions::Updates {
    let own = format!("{name}/");
    let deployment = deployment.filter(|deployment| deployment.node.starts_with(&own));

    // The agent name shows membership. The pool is known if there is only one, and irrelevant if all have size 0.
    let pools = &spec.workers;
    let is_clear = pools.len() == 1 || pools.iter().all(|pool| pool.size == 0);
    let node_path = match (deployment, pools.first()) {
        _ if machine.node_path.is_some() => None,
        (Some(deployment), _) => Some(deployment.node.clone()),
        (None, Some(pool)) if is_clear => {
            Some(transitions::node_path(name, &pool.id, &machine.system_id))
        }
        (None, _) => None,
    };

    let revision = deployment.filter(|_| machine.revision.is_none());
    transitions::recover(
        node_path,
        revision.map(|deployment| deployment.revision.clone()),
    )
}

async fn read_deploy_comment(
    ctx: &Context,
    system_id: &str,
) -> Result<Option<DeployComment>, Error> {
    let last = last_event_by_current_user(ctx, system_id, &[DEPLOYMENT_EVENT]).await?;
    Ok(last.and_then(|event| DeployComment::from_event(&event.description)))
}
