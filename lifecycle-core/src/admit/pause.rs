//! Admission of pause and resume requests.

use super::{
    AdmissionContext, AdmissionResult, refusal_if_terminating, refuse, sanitize_for_display,
};
use crate::prelude::*;
use crate::{ClusterSpec, Code, Refusal};

impl AdmissionContext<'_> {
    /// Returns the cluster's spec, unless the cluster is terminating or deleted.
    pub(super) fn non_terminating_spec(&self, id: &str) -> Result<&ClusterSpec, Refusal> {
        let cluster = self.require_cluster(id)?;
        refusal_if_terminating(id, self.state(cluster)).map_or(Ok(cluster.spec), Err)
    }

    pub(super) fn admit_pause(&self, id: &str) -> AdmissionResult {
        self.non_terminating_spec(id)?;
        Ok(self.admit_with_cluster_change(id, |spec| spec.paused = true))
    }

    pub(super) fn admit_resume(&self, id: &str, pool: Option<&str>) -> AdmissionResult {
        let spec = self.non_terminating_spec(id)?;
        if let Some(pool) = pool.filter(|pool| spec.pool(pool).is_none()) {
            let names: Vec<&str> = spec.pools().map(|p| p.id.as_str()).collect();
            let message = format!(
                "cluster \"{id}\" has no pool \"{}\"",
                sanitize_for_display(pool)
            );
            let hint = format!("use one of these pools: {}", names.join(", "));
            let args = facts! {"id": id, POOL: sanitize_for_display(pool)};
            return refuse(Code::NotFound, message, hint, args);
        }
        let at = Some(self.clock.t);
        Ok(self.admit_with_cluster_change(id, |spec| {
            spec.paused = false;
            let mut pools = spec.control_plane.iter_mut().chain(&mut spec.workers);
            match pools.find(|p| Some(p.id.as_str()) == pool) {
                Some(pool) => pool.resumed_ms = at,
                None => spec.resumed_ms = at,
            }
        }))
    }
}
