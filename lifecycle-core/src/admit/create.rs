//! Admission of requests to create a cluster.

use super::capacity::{CapacityReport, FreeMachineSupply};
use super::{
    AdmissionContext, AdmissionResult, finding_to_refusal, refusal_if_terminating, refuse,
    sanitize_for_display,
};
use crate::fleet::palette::convert_gateway_state;
use crate::model::is_deleted;
use crate::prelude::*;
use crate::spec::subnet_name;
use crate::{ClusterObs, ClusterSpec, Code, Desired, Finding, Millis, Refusal, State};

impl<'a> AdmissionContext<'a> {
    pub(super) fn admit_create(
        &self,
        wanted: &ClusterSpec,
        queue_if_short: bool,
    ) -> AdmissionResult {
        self.check_name_is_free(&wanted.id)?;

        let mut spec = ClusterSpec {
            requested_ms: self.clock.t,
            resumed_ms: None,
            delete_requested_ms: None,
            abort_requested_ms: None,
            force_delete: None,
            confirmed_off: BTreeSet::new(),
            reuses_name: self.w.observed.clusters.contains_key(&wanted.id),
            ..wanted.clone()
        };
        for pool in spec.control_plane.iter_mut().chain(&mut spec.workers) {
            pool.resumed_ms = None;
        }

        let mut desired = self.desired_without(&spec.id);
        let path = format!("/clusters/{}", desired.clusters.len());
        desired.clusters.push(spec.clone());
        let mut warnings = self.validate_at_path(&desired, &path)?;
        self.check_gateway_usable(&spec)?;
        self.check_zones_and_networks(&spec, None, &desired, &path, &mut warnings)?;

        let report = self
            .free_machines_for(&spec.id)
            .assign_to_cluster(self.fleet, &spec);
        if let Some(short) = self.first_shortage_finding(&spec, &report, &path) {
            if !queue_if_short {
                return Err(self.capacity_refusal(short));
            }
            let hint = "add matching machines; the cluster stays queued until there are enough";
            warnings.push(short.hint(hint).into_warning());
        }

        Ok(crate::Admission { desired, warnings })
    }

    /// Returns the free machines that remain for `subject` after higher-priority demands are served.
    pub(super) fn free_machines_for(&self, subject: &str) -> FreeMachineSupply<'a> {
        FreeMachineSupply::remaining_after_other_clusters(self.fleet, subject)
    }

    /// Returns the desired state without any earlier cluster or gateway of this name.
    pub(super) fn desired_without(&self, id: &str) -> Desired {
        let mut desired = self.w.desired.clone();
        desired.clusters.retain(|cluster| cluster.id != id);
        desired.pcgs.retain(|g| g.id != id);
        desired
    }

    /// Checks that the name is unused, or that its cluster is deleted and has no machines left other than orphans.
    pub(super) fn check_name_is_free(&self, id: &str) -> Result<(), Refusal> {
        let clusters = &self.w.observed.clusters;
        let pcgs = &self.w.observed.pcgs;
        let named = self.fleet.find_cluster(id);
        let is_free = match named {
            Some(cluster) => self.state(cluster) == State::Deleted && cluster.machines.is_empty(),
            None => {
                clusters.get(id).is_none_or(ClusterObs::is_deleted)
                    && pcgs.get(id).is_none_or(|g| is_deleted(g.state.as_deref()))
            }
        };
        if is_free {
            return Ok(());
        }

        let hint = if named
            .is_some_and(|cluster| refusal_if_terminating(id, self.state(cluster)).is_some())
        {
            "wait until the machines of the deleted cluster or gateway are released"
        } else {
            "choose a name that no other cluster or gateway has"
        };
        let message = format!(
            "the name \"{}\" is already in use",
            sanitize_for_display(id)
        );
        refuse(
            Code::NameTaken,
            message,
            hint,
            facts! {"id": sanitize_for_display(id)},
        )
    }

    /// Checks that the cluster's gateway exists and is not being deleted. A busy gateway only delays the cluster.
    pub(super) fn check_gateway_usable(&self, spec: &ClusterSpec) -> Result<(), Refusal> {
        let Some(id) = &spec.pcg_id else {
            return Ok(());
        };

        let named = self.fleet.find_cluster(id);
        let ours = named.filter(|g| g.is_pcg).map(|g| self.state(g));
        // A gateway that Palette manages is known only from the observed state.
        let observed = self.w.observed.pcgs.get(id);
        let theirs = || observed.map(|_| convert_gateway_state(observed));

        let another = "use another gateway";
        let (message, hint) = match ours.or_else(theirs) {
            Some(State::Deleted) => (format!("gateway \"{id}\" has been deleted"), another),
            Some(State::Deleting) => (format!("gateway \"{id}\" is being deleted"), another),
            Some(_) => return Ok(()),
            None if named.is_some() => {
                let message = format!("\"{id}\" is a cluster, not a gateway");
                (message, "use the name of a gateway")
            }
            None => {
                let message = format!("gateway \"{}\" does not exist", sanitize_for_display(id));
                (message, "check the name, or install the gateway first")
            }
        };

        let args = facts! {"gateway": id.as_str()};
        refuse(Code::PcgMissing, message, hint, args)
    }

    /// Fails with `E_AZ_UNKNOWN` if a newly added zone has no machines in MAAS. Zones that the pool already uses are
    /// not checked.
    pub(super) fn check_zones_exist(
        &self,
        spec: &ClusterSpec,
        before: Option<&ClusterSpec>,
    ) -> Result<(), Refusal> {
        let machines = self.w.observed.machines.iter();
        let zones: BTreeSet<&str> = machines.map(|m| m.zone.as_str()).collect();
        if zones.is_empty() {
            return Ok(());
        }

        for pool in spec.pools() {
            let had = before.and_then(|b| b.pool(&pool.id)).map(|p| &p.azs);
            let is_new = |zone: &String| had.is_none_or(|azs| !azs.contains(zone));
            let mut new_zones = pool.azs.iter().filter(|zone| is_new(zone));
            if let Some(unknown) = new_zones.find(|zone| !zones.contains(zone.as_str())) {
                let known: Vec<&str> = zones.iter().copied().collect();
                let id = pool.id.as_str();
                let zone = sanitize_for_display(unknown);
                let message =
                    format!("pool \"{id}\" uses zone \"{zone}\", which has no machines in MAAS");
                let hint = format!("use a zone that has machines: {}", known.join(", "));
                let args = facts! {POOL: id, "zone": zone};
                return refuse(Code::AzUnknown, message, hint, args);
            }
        }

        Ok(())
    }

    /// Rejects a newly named subnet that MAAS does not have. Skipped if no subnets were observed.
    pub(super) fn check_subnets_exist(
        &self,
        spec: &ClusterSpec,
        before: Option<&ClusterSpec>,
    ) -> Result<(), Refusal> {
        let subnets = self.w.observed.subnets.iter();
        let known: BTreeSet<&str> = subnets.map(|s| s.id.as_str()).collect();
        if known.is_empty() {
            return Ok(());
        }
        let had: BTreeSet<&str> = before.into_iter().flat_map(referenced_subnet_ids).collect();
        let is_unknown = |id: &&str| !known.contains(id) && !had.contains(id);
        let Some(unknown) = referenced_subnet_ids(spec).find(is_unknown) else {
            return Ok(());
        };
        let known: Vec<&str> = known.into_iter().collect();
        let message = format!(
            "subnet \"{}\" does not exist in MAAS",
            sanitize_for_display(&subnet_name(unknown))
        );
        let hint = format!("use one of these subnets: {}", known.join(", "));
        let args = facts! {"id": spec.id.as_str(), "subnet": sanitize_for_display(unknown)};
        refuse(Code::NotFound, message, hint, args)
    }

    /// Returns `E_CAPACITY` for the first pool that is short of machines.
    pub(super) fn first_shortage_finding(
        &self,
        spec: &ClusterSpec,
        report: &CapacityReport,
        path: &str,
    ) -> Option<Finding> {
        let mut pools = spec.pools().zip(&report.pools).enumerate();
        let (place, (pool, found)) = pools.find(|(_, (_, found))| found.missing() > 0)?;
        let field = match (spec.control_plane.is_some(), place) {
            (true, 0) => "control_plane".to_owned(),
            (has_control_plane, place) => {
                format!("workers/{}", place - usize::from(has_control_plane))
            }
        };
        Some(found.shortage(pool, format!("{path}/{field}/size")))
    }

    /// Returns the milliseconds from now until `at`.
    pub(super) fn ms_until(&self, at: Millis) -> u64 {
        u64::try_from(at.saturating_sub(self.w.now_ms)).unwrap_or(0)
    }

    /// Converts a shortage to a refusal. Sets a retry time if enough machines are about to become free.
    pub(super) fn capacity_refusal(&self, short: Finding) -> Refusal {
        let count = |key| short.args.count_or_zero(key);
        let coming = count(arg::AVAILABLE) + count(arg::RETURNING) + count(arg::QUARANTINED);
        let retry_after_ms = match short.args.read(arg::FIRST_ETA_MS) {
            Some(at) if coming >= count(arg::NEED) => Some(self.ms_until(at)),
            _ => None,
        };

        let mut refusal = finding_to_refusal(short);
        refusal.retry_after_ms = retry_after_ms;
        refusal
    }
}

/// Iterates over the subnet IDs that a cluster and its pools refer to.
fn referenced_subnet_ids(spec: &ClusterSpec) -> impl Iterator<Item = &str> {
    let of_pools = spec.pools().filter_map(|p| p.subnet.as_deref());
    spec.network.subnet.as_deref().into_iter().chain(of_pools)
}
