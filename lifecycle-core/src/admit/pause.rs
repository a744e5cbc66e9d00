//! Admission of pause and resume requests.

use super::{AdmissionContext, AdmissionResult, refuse, shown, terminating};
use crate::prelude::*;
use crate::{ClusterSpec, Code, Refusal};

impl AdmissionContext<'_> {
    /// Returns the cluster's spec, unless the cluster is terminating or deleted.
    pub(super) fn non_terminating_spec(&self, id: &str) -> Result<&ClusterSpec, Refusal> {
        let cluster = self.cluster(id)?;
        terminating(id, self.state(cluster)).map_or(Ok(cluster.spec), Err)
    }

    pub(super) fn pause(&self, id: &str) -> AdmissionResult {
        self.non_terminating_spec(id)?;
        Ok(self.with(id, |spec| spec.paused = true))
    }

    pub(super) fn resume(&self, id: &str, pool: Option<&str>) -> AdmissionResult {
        let spec = self.non_terminating_spec(id)?;
        if let Some(pool) = pool.filter(|pool| spec.pool(pool).is_none()) {
            let names: Vec<&str> = spec.pools().map(|p| p.id.as_str()).collect();
            let message = format!("cluster \"{id}\" has no pool \"{}\"", shown(pool));
            let hint = format!("use one of these pools: {}", names.join(", "));
            let args = facts! {"id": id, "pool": shown(pool)};
            return refuse(Code::NotFound, message, hint, args);
        }
        let at = Some(self.clock.t);
        Ok(self.with(id, |spec| {
            spec.paused = false;
            let mut pools = spec.control_plane.iter_mut().chain(&mut spec.workers);
            match pools.find(|p| Some(p.id.as_str()) == pool) {
                Some(pool) => pool.resumed_ms = at,
                None => spec.resumed_ms = at,
            }
        }))
    }
}
