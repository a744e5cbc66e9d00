//! What an operation would have Palette take and give back, to be agreed to.

use std::sync::Arc;

use lifecycle_core::spec::ClusterDocument;

use super::Driver;
use super::planned_update::PlannedUpdate;
use crate::plan::agreement::{Agreement, Place, Purpose, normalize_url};
use crate::plan::limits::PoolSize;
use crate::status::Look;
use crate::{Lost, Resource, ResourceKind};

impl PlannedUpdate {
    /// The pools as Palette was asked to have them.
    pub(crate) fn pools_now(&self) -> Vec<PoolSize> {
        let pools = self.present.pools.iter();
        let pools = pools.map(|pool| PoolSize {
            name: pool.name.clone(),
            current: pool.size,
            desired: self.target.pool(&pool.name).map_or(0, |it| it.size),
            is_replaced: self.changes.replaces(&pool.name),
        });
        pools.collect()
    }
}

impl Driver {
    pub(crate) fn place(&self) -> Place {
        Place {
            palette: Some(normalize_url(self.palette.base_url())),
            project: self.project.name().map(str::to_owned),
            ..Place::for_maas(&self.maas)
        }
    }

    /// The same driver for the cluster of a gateway, whose document somebody has agreed to.
    pub(crate) fn agreed_about(&self, cluster: &ClusterDocument) -> Self {
        let mut driver = self.clone();
        let agreed = driver.limits.agreement.as_deref().cloned();
        let about = Agreement::for_apply(cluster, self.place()).document;
        driver.limits.agreement = agreed.map(|agreed| Arc::new(agreed.with_document(about)));
        driver
    }

    /// What the creation of a cluster takes.
    pub(crate) fn needed_for_new(&self, document: &ClusterDocument) -> Agreement {
        let mut needed = Agreement::for_apply(document, self.place());
        for pool in document.plan().pools() {
            needed.add_pool(&pool.id, [].into_iter(), |_| false, pool.size);
        }
        needed.seal()
    }

    /// What a change of a cluster takes and costs.
    pub(crate) fn needed_for(
        &self,
        document: &ClusterDocument,
        update: &PlannedUpdate,
    ) -> Agreement {
        let mut needed = Agreement::for_apply(document, self.place());
        needed.uid = Some(update.uid().to_owned());
        for pool in update.changes.removed() {
            needed.add_lost_nodes(update.look.pool(&pool));
        }
        for pool in update.target.pools() {
            let goes = |_: &_| update.changes.replaces(&pool.id);
            needed.add_pool(&pool.id, update.look.pool(&pool.id), goes, pool.size);
        }
        needed.seal()
    }

    /// What an earlier deletion has left.
    pub(crate) fn needed_to_tidy(&self, name: &str, account: &Resource) -> Agreement {
        let mut needed = Agreement::new(Purpose::Delete, name, self.place(), String::new());
        let uid = account.uid.as_deref().unwrap_or_default();
        needed.lost = vec![Lost::new(account.kind, &account.name, uid)];
        needed.seal()
    }

    /// What the deletion of a cluster costs.
    pub(crate) fn needed_to_delete(
        &self,
        name: &str,
        uid: &str,
        look: &Look,
        account: Option<&Resource>,
    ) -> Agreement {
        let mut needed = Agreement::for_delete(ResourceKind::Cluster, name, uid, self.place());
        let account = account.and_then(|account| Some((account, account.uid.as_ref()?)));
        let account = account.map(|(it, uid)| Lost::new(it.kind, &it.name, uid));
        needed.lost.extend(account);
        needed.add_lost_nodes(&look.nodes);
        needed.seal()
    }
}
