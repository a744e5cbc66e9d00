//! Templates that no machine is made from any more.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use sdk_transport::Error;

use super::ClusterApiDriver;
use super::kinds::{
    CONTROL_PLANE, KUBEADM_TEMPLATE, MAAS_MACHINE, MACHINE_DEPLOYMENT, MACHINE_SET,
    MACHINE_TEMPLATE, templates_of,
};
use super::object::Object;
use super::observed::CLONED_FROM;
use super::server::MANAGER;

impl ClusterApiDriver {
    /// Removes templates that nothing refers to, earlier ones and those that this operation `applied` itself. That they stay would do no harm, so no
    /// failure is one of the operation.
    pub(super) async fn tidy(&self, cluster: &str, started_ms: Millis, applied: &BTreeSet<String>) {
        if let Ok(unused) = self.unused_templates(cluster, started_ms, applied).await {
            for template in unused {
                drop(
                    self.remove(&template, self.limits.permit_unused_templates())
                        .await,
                );
            }
        }
    }

    async fn unused_templates(
        &self,
        cluster: &str,
        started_ms: Millis,
        applied: &BTreeSet<String>,
    ) -> Result<Vec<Object>, Error> {
        let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
        let mut templates = self.all_of(&templates, cluster).await?;
        // Sets without machines name theirs, too: Cluster API goes back to them.
        let users = [
            &CONTROL_PLANE,
            &MACHINE_DEPLOYMENT,
            &MACHINE_SET,
            &MAAS_MACHINE,
        ];
        let users = self.all_of(&users, cluster).await?;
        let named = users.iter().flat_map(templates_of).map(|(name, _)| name);
        let cloned = users.iter().filter_map(|it| it.annotation(CLONED_FROM));
        let used: BTreeSet<&str> = named.chain(cloned).collect();
        let is_unused = |template: &Object| {
            // Another program may have made it a moment ago, and refer to it in the next.
            let is_old = template
                .created_ms()
                .is_some_and(|at_ms| at_ms < started_ms);
            let is_done = is_old || applied.contains(template.name());
            is_done && template.managers().contains(&MANAGER) && !used.contains(template.name())
        };
        templates.retain(is_unused);
        Ok(templates)
    }
}
