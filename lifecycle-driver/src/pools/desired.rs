//! What is to become of pools.

use std::collections::BTreeMap;
use std::sync::Arc;

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{ClusterSpec, Owner, Rev};
use sdk_transport::Error;

use super::file::{PoolsFile, SaidSizes};
use super::snapshot::{RETURNING, Seen};
use super::store::annotations;
use super::store::annotations::REMOVED;
use super::template::Template;
use crate::cluster_manager::ClusterManager;
use crate::kubernetes::ApiServer;
use crate::status::count;

/// What is to become of some pools.
#[derive(Clone)]
pub(super) struct PoolsGoal {
    pub(super) spec: ClusterSpec,
    /// What other programs compare with what they carry out.
    pub(super) fingerprint: String,
    /// Those that stand for the same as one of today's.
    pub(super) revisions: BTreeMap<Rev, Rev>,
    /// Nothing describes pools that are given back.
    pub(super) document: Option<PoolsDocument>,
    /// What it said of pools that were scaled.
    pub(super) said_sizes: SaidSizes,
    pub(super) templates: BTreeMap<String, Template>,
    /// The cluster whose workers the machines are.
    pub(super) kubernetes: Option<ApiServer>,
    /// Who keeps the machines, if they are those of a cluster that others carry out.
    pub(super) manager: Option<Arc<dyn ClusterManager>>,
}

impl PoolsGoal {
    /// The same pools, as large as they are at least, where their machines are: nothing but what is missing is to be done.
    pub(super) fn spec_as_seen(&self, seen: &Seen) -> ClusterSpec {
        let mut spec = self.spec.clone();
        for pool in &mut spec.workers {
            let machines = seen.ours().filter(|(machine, owner)| {
                owner.pool.as_ref() == Some(&pool.id)
                    && !machine.workload_annotations.contains_key(REMOVED)
                    && !RETURNING.contains(&machine.status)
            });
            let zones =
                machines.map(|(machine, _)| machine.zone.as_ref().map(|it| it.name.clone()));
            let zones: Vec<Option<String>> = zones.collect();
            pool.size = pool.size.max(count(zones.iter()));
            if !pool.azs.is_empty() {
                pool.azs.extend(zones.into_iter().flatten());
                pool.azs.sort();
                pool.azs.dedup();
            }
        }
        spec
    }

    /// What the machines are made from that belong to the same pool as this one.
    pub(super) fn template_of(&self, owner: &Owner) -> Option<&Template> {
        self.templates.get(owner.pool.as_ref()?)
    }

    /// Machines that no document describes here.
    pub(super) fn without_document(spec: ClusterSpec) -> Self {
        Self {
            spec,
            fingerprint: String::new(),
            revisions: BTreeMap::new(),
            document: None,
            said_sizes: SaidSizes::new(),
            templates: BTreeMap::new(),
            kubernetes: None,
            manager: None,
        }
    }

    /// Pools as a document describes them.
    pub(super) fn described(file: &PoolsFile) -> Result<Self, Error> {
        file.check()?;
        let texts = file.user_data()?;
        let spec = file.document.plan(&texts);
        let pools = file.document.pools.iter().map(|pool| {
            let planned = spec.pool(&pool.name);
            let tag = || annotations::pool_tag(&spec.id, &pool.name);
            let template = Template {
                pool: pool.clone(),
                user_data: texts.get(&pool.name).cloned(),
                revision: planned.map_or_else(String::new, |it| it.revision.clone()),
                member: pool.same_machine.then(tag),
            };
            (pool.name.clone(), template)
        });
        Ok(Self {
            templates: pools.collect(),
            document: Some(file.document.clone()),
            said_sizes: file.said_sizes.clone(),
            kubernetes: api_server_of(file)?,
            manager: None,
            fingerprint: file.document.fingerprint(&texts),
            revisions: file.document.revisions(&texts),
            spec,
        })
    }
}

/// The API server that a document names.
pub(super) fn api_server_of(file: &PoolsFile) -> Result<Option<ApiServer>, Error> {
    let Some(kubernetes) = &file.document.kubernetes else {
        return Ok(None);
    };
    let path = file.folder.join(&kubernetes.kubeconfig);
    ApiServer::from_kubeconfig(&path, kubernetes.context.as_deref()).map(Some)
}
