//! Admission of requests to create, resize, upgrade or delete a gateway.

use super::remove::orphans_warning;
use super::{
    AdmissionContext, AdmissionResult, finding_to_refusal, join_truncated, refuse,
    sanitize_for_display, state_name, update,
};
use crate::fleet::etcd::QuorumState;
use crate::fleet::gateway::{clusters_using_gateway, is_healthy, only_waits_for_machine};
use crate::fleet::{Cluster, ClusterStates, NodeView, Pool, gateway_as_cluster};
use crate::model::count_with_noun;
use crate::prelude::*;
use crate::validate::gateway_size_error;
use crate::{
    Admission, ClusterSpec, Code, Finding, ManagedBy, PcgSpec, Refusal, State, Version, ms_of,
    total_p50_s,
};

impl<'a> AdmissionContext<'a> {
    pub(super) fn create_gateway(&self, wanted: &PcgSpec) -> AdmissionResult {
        self.check_name_is_free(&wanted.id)?;
        let spec = PcgSpec {
            requested_ms: self.clock.t,
            delete_requested_ms: None,
            reuses_name: self.w.observed.clusters.contains_key(&wanted.id),
            ..wanted.clone()
        };
        let mut desired = self.desired_without(&spec.id);
        let path = format!("/pcgs/{}", desired.pcgs.len());
        desired.pcgs.push(spec.clone());
        let mut warnings = self.validate_at_path(&desired, &path)?;
        let as_cluster = gateway_as_cluster(&spec);
        self.check_zones_and_networks(&as_cluster, None, &desired, &path, &mut warnings)?;
        self.check_gateway_capacity(&as_cluster, &path)?;
        Ok(Admission { desired, warnings })
    }

    pub(super) fn resize_gateway(&self, id: &str, size: u32) -> AdmissionResult {
        let (gateway, spec) = self.require_gateway_and_spec(id)?;
        let was = spec.pool.size;
        if size == was {
            return self.admit_unchanged();
        }
        if !matches!(size, 1 | 3) {
            return Err(finding_to_refusal(gateway_size_error(size, "")));
        }

        // A scale-up can be reverted as long as the new nodes have not joined.
        let is_reverted = size < was && joined_nodes(gateway).count() <= to_usize(size);
        if is_reverted {
            return Ok(self.admit_with_gateway_change(id, |g| g.pool.size = size));
        }
        if size < was {
            let message = "a gateway cannot be scaled down";
            let hint = "install a smaller gateway, then delete this gateway";
            let args = facts! {"id": id, "from": was, "to": size};
            return refuse(Code::PcgShrink, message, hint, args);
        }

        self.check_gateway_idle(gateway)?;
        if !is_healthy(self.fleet, gateway) {
            return Err(unhealthy_gateway_refusal(id, "resized"));
        }
        self.check_observation_fresh()?;

        let mut admission = self.admit_with_gateway_change(id, |g| g.pool.size = size);
        // Palette reports the number of gateway nodes, but not the nodes themselves.
        let unseen = match spec.managed_by {
            ManagedBy::Engine => 0,
            ManagedBy::Palette | ManagedBy::ClusterApi => self
                .w
                .observed
                .pcgs
                .get(id)
                .map_or(0, |gateway| gateway.size),
        };

        let mut wanted = spec.clone();
        wanted.pool.size = size.saturating_sub(unseen);
        self.check_gateway_capacity(&gateway_as_cluster(&wanted), "")?;

        let mut pcgs = admission.desired.pcgs.iter();
        let place = pcgs.position(|g| g.id == id).unwrap_or(0);
        admission.warnings =
            self.check_ip_addresses(&admission.desired, &format!("/pcgs/{place}"))?;
        let of_peak = |world: &&mut Finding| world.code == Code::IpPeak;
        for warning in admission.warnings.iter_mut().filter(of_peak) {
            // The resize has enough addresses. Only the next rolling update would lack one.
            warning.code = Code::IpHeadroom;
        }

        Ok(admission)
    }

    pub(super) fn upgrade_gateway(
        &self,
        id: &str,
        revision: &str,
        version: Option<Version>,
    ) -> AdmissionResult {
        let (gateway, spec) = self.require_gateway_and_spec(id)?;
        let mut wanted = spec.clone();
        wanted.pool.revision = revision.to_owned();
        wanted.pool.k8s_version = version.or(spec.pool.k8s_version);
        if wanted == *spec {
            return self.admit_unchanged();
        }

        // Reverting to the running revision is always allowed.
        let made_from = |node: &NodeView<'_>| node.revision() == Some(revision);
        if joined_nodes(gateway).next().is_some() && joined_nodes(gateway).all(made_from) {
            return Ok(self.admit_with_gateway_change(id, |g| *g = wanted));
        }

        self.check_gateway_idle(gateway)?;
        // A suspended upgrade leaves the gateway degraded. While etcd has quorum, another upgrade may repair it.
        let has_quorum = match spec.managed_by {
            ManagedBy::Engine => gateway.etcd.view == QuorumState::Good,
            ManagedBy::Palette | ManagedBy::ClusterApi => is_healthy(self.fleet, gateway),
        };
        if !has_quorum {
            return Err(unhealthy_gateway_refusal(id, "upgraded"));
        }
        update::check_version_change(gateway, Some(&spec.pool), &wanted.pool)?;
        self.check_observation_fresh()?;

        let warnings = self.check_rollout_capacity(
            &gateway_as_cluster(&wanted),
            &mut self.free_machines_for(id),
        )?;
        let mut admission = self.admit_with_gateway_change(id, |g| *g = wanted);
        admission.warnings = warnings;
        Ok(admission)
    }

    pub(super) fn delete_gateway(&self, id: &str) -> AdmissionResult {
        let gateway = self.require_gateway(id)?;
        if matches!(self.state(gateway), State::Deleting | State::Deleted) {
            return self.admit_unchanged();
        }

        let states = ClusterStates::new(self.fleet);
        let users = clusters_using_gateway(self.fleet, &states, id);
        if users.is_empty() {
            let mut admission =
                self.admit_with_gateway_change(id, |g| g.delete_requested_ms = Some(self.clock.t));
            admission
                .warnings
                .extend(self.orphaned_machines_warning(id));
            return Ok(admission);
        }

        let states = users.iter().map(|user| (user.id, states.state_of(user)));
        let list = states.clone();
        let list = list.map(|(id, state)| format!("{id} ({})", state_name(state)));
        let list: Vec<String> = list.collect();
        let is_unfinished = |state| matches!(state, State::Pending | State::Provisioning);
        let unfinished = states.clone().any(|(_, state)| is_unfinished(state));

        let clusters = count_with_noun(users.len(), "cluster", "clusters");
        let message = format!(
            "gateway \"{id}\" is still used by {clusters}: {}",
            join_truncated(&list)
        );
        let hint = if unfinished {
            "abort the clusters that are still being provisioned, and delete the others"
        } else {
            "delete these clusters, and wait until the deletion finishes"
        };
        let args = facts! {"id": id, "count": users.len(), "clusters": list};
        refuse(Code::PcgInUse, message, hint, args)
    }

    /// Warns about machines that force deletes orphaned behind this gateway. Deleting the gateway removes the last
    /// reference to them.
    fn orphaned_machines_warning(&self, gateway: &str) -> Option<Finding> {
        let uses = |cluster: &&Cluster<'_>| cluster.spec.pcg_id.as_deref() == Some(gateway);
        let clusters = self.fleet.clusters.iter().filter(uses);
        let left = clusters.flat_map(|cluster| &cluster.left);
        let left: Vec<String> = left.map(|m| m.system_id.clone()).collect();
        (!left.is_empty()).then(|| orphans_warning(self.w.names(), gateway, left))
    }

    fn missing_gateway_refusal(&self, id: &str) -> Refusal {
        let refusal = if self
            .fleet
            .find_cluster(id)
            .is_some_and(|cluster| !cluster.is_pcg)
        {
            let message = format!("\"{id}\" is a cluster, not a gateway");
            Refusal::new(Code::PcgMissing, message).hint(self.wrong_target_kind_hint())
        } else {
            let message = format!("gateway \"{}\" does not exist", sanitize_for_display(id));
            Refusal::new(Code::PcgMissing, message).hint("check the name of the gateway")
        };
        refusal.arg("id", sanitize_for_display(id))
    }

    fn require_gateway(&self, id: &str) -> Result<&'a Cluster<'a>, Refusal> {
        let named = self.fleet.find_cluster(id).filter(|g| g.is_pcg);
        named.ok_or_else(|| self.missing_gateway_refusal(id))
    }

    fn require_gateway_and_spec(
        &self,
        id: &str,
    ) -> Result<(&'a Cluster<'a>, &'a PcgSpec), Refusal> {
        let gateway = self.require_gateway(id)?;
        let specs = self.w.desired.pcgs.iter().filter(|g| g.id == id);
        let spec = specs.min_by_key(|g| g.requested_ms);
        let spec = spec.ok_or_else(|| self.missing_gateway_refusal(id))?;
        let (code, state_text) = match self.state(gateway) {
            State::Deleted => (Code::PcgMissing, "deleted"),
            State::Deleting => (Code::Terminating, "being deleted"),
            _ => return Ok((gateway, spec)),
        };
        let message = format!("gateway \"{id}\" is {state_text}");
        refuse(code, message, "use another gateway", facts! {"id": id})
    }

    /// Fails if the gateway is being installed, upgraded or resized.
    fn check_gateway_idle(&self, gateway: &Cluster<'_>) -> Result<(), Refusal> {
        let id = gateway.id;
        let state = self.state(gateway);
        let doing = match state {
            State::Installing => {
                let message = format!("gateway \"{id}\" is still being installed");
                let hint = "wait until the gateway is running";
                let args = facts! {"id": id};
                return refuse(Code::UpdateWhileProvisioning, message, hint, args);
            }
            State::Upgrading => "upgraded",
            State::Resizing => "resized",
            _ => return Ok(()),
        };
        if only_waits_for_machine(self.fleet, gateway) {
            return Ok(());
        }

        let message = format!("gateway \"{id}\" is being {doing}");
        let args = facts! {"id": id, "state": state.to_string()};
        let refused = refuse(
            Code::PcgResizeBusy,
            message,
            "try again when that operation has finished",
            args,
        );
        refused.map_err(|refusal| refusal.retry_after_ms(self.estimate_remaining_ms(gateway)))
    }

    /// Estimates the time to replace or add the gateway's remaining nodes, one at a time.
    fn estimate_remaining_ms(&self, gateway: &Cluster<'_>) -> u64 {
        let t = &self.w.policy.timings;
        let path = total_p50_s(&[t.allocate, t.deploy, t.join, t.settle, t.drain, t.remove]);
        let left = |p: &Pool<'_>| p.outdated.max(p.size.saturating_sub(p.live)).max(1);
        let left = gateway.pools.iter().map(left).max().unwrap_or(1);
        let ms = u64::try_from(ms_of(path)).unwrap_or(0);
        ms.saturating_mul(left.into())
    }

    fn check_gateway_capacity(&self, wanted: &ClusterSpec, path: &str) -> Result<(), Refusal> {
        let report = self
            .free_machines_for(&wanted.id)
            .assign_to_cluster(self.fleet, wanted);
        let found = wanted.control_plane.as_ref().zip(report.pools.first());
        match found.filter(|(_, found)| found.missing() > 0) {
            Some((pool, found)) => {
                let short = found.shortage(pool, format!("{path}/pool/size"));
                Err(self.capacity_refusal(short))
            }
            None => Ok(()),
        }
    }
}

/// Iterates over the gateway's joined, live nodes.
fn joined_nodes<'g, 'a>(gateway: &'g Cluster<'a>) -> impl Iterator<Item = &'g NodeView<'a>> {
    let nodes = gateway.nodes();
    nodes.filter(|node| node.is_joined() && node.phase.is_live())
}

fn unhealthy_gateway_refusal(id: &str, what: &str) -> Refusal {
    let message = format!("gateway \"{id}\" is unhealthy and cannot be {what}");
    let refusal = Refusal::new(Code::PcgUnhealthy, message).arg("id", id);
    refusal.hint("repair the gateway, so that its nodes and etcd members are healthy")
}
