//! Derives the [`Footprint`] of a document from its plan.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Erase, Machine, ManagedBy, PoolRole, PoolSpec};

use super::documents::pools_of;
use super::planner::SetMember;
use super::schedule::{Footprint, Lock, Need};
use crate::Unfinished;
use crate::any::{AnyDriver, AnyPreview, Described};
use crate::gate::Assessment;
use crate::inventory::sent_constraints::least_sent_constraints;
use crate::inventory::vm_hosts::is_vm_pool;
use crate::status::count;

/// The machines that a pool gives up, of which `count` go if the back end chooses.
#[derive(Default)]
struct Departures {
    system_ids: BTreeSet<String>,
    count: u32,
}

/// A document with its plan.
#[derive(Clone, Copy)]
pub(super) struct PlannedMember<'a> {
    pub(super) member: &'a SetMember,
    pub(super) assessment: &'a Assessment<AnyPreview>,
}

impl PlannedMember<'_> {
    fn unfinished(self) -> Option<Unfinished> {
        match &self.assessment.preview {
            AnyPreview::ClusterPreview(preview) => preview.unfinished,
            _ => None,
        }
    }

    fn is_gateway(self) -> bool {
        matches!(self.member.document.described, Described::Gateway(_))
    }

    pub(super) fn may_need_canary(self) -> bool {
        !self.assessment.usage.moves_to.is_empty()
    }

    pub(super) fn is_cluster(self) -> bool {
        !matches!(self.member.driver, AnyDriver::Pools(_))
    }

    /// A `same_machine` pool has a reservation too.
    fn composes(self, pool: &PoolSpec) -> bool {
        self.is_cluster() && is_vm_pool(pool)
    }

    fn is_idle(self) -> bool {
        let AnyPreview::ClusterPreview(preview) = &self.assessment.preview else {
            return !self.assessment.preview.has_work();
        };
        // The installation of a gateway takes several requests.
        let is_installing = self.is_gateway() && preview.unfinished == Some(Unfinished::Creation);
        let replaces_nodes = self.assessment.proposal.effect.replaces_nodes();
        !preview.is_new && preview.changes.is_empty() && !replaces_nodes && !is_installing
    }

    fn is_rolling_out(self) -> bool {
        matches!(
            self.unfinished(),
            Some(Unfinished::Creation | Unfinished::Change)
        )
    }

    /// Returns whether it neither sends a request nor waits for one to be carried out.
    fn is_at_rest(self) -> bool {
        self.is_idle() && !self.is_rolling_out()
    }

    /// Palette does not say which nodes an earlier request has still to replace, so all of them count.
    fn may_replace_any_node(self) -> bool {
        matches!(self.member.driver, AnyDriver::Clusters(_))
            && self.unfinished() == Some(Unfinished::Change)
    }

    /// By pool.
    fn departures(self) -> BTreeMap<String, Departures> {
        let mut by_pool: BTreeMap<String, Departures> = BTreeMap::new();
        if self.is_at_rest() {
            return by_pool;
        }
        if self.may_replace_any_node() {
            for (system_id, pool) in &self.assessment.usage.machines {
                let departures = by_pool.entry(pool.clone()).or_default();
                departures.system_ids.insert(system_id.clone());
                departures.count += 1;
            }
            return by_pool;
        }

        for takedown in self.assessment.proposal.effect.releases() {
            let mut counted: BTreeMap<&str, u32> = BTreeMap::new();
            for machine in &takedown.machines {
                let departures = by_pool.entry(machine.pool().to_owned()).or_default();
                departures.system_ids.extend(machine.system_id.clone());
                let counted = counted.entry(machine.pool()).or_default();
                if takedown.chosen.is_none_or(|chosen| *counted < chosen) {
                    *counted += 1;
                    departures.count += 1;
                }
            }
        }
        by_pool
    }

    /// Returns the system IDs of the machines that it may release.
    pub(super) fn departing_machines(self) -> BTreeSet<String> {
        let departures = self.departures().into_values();
        departures
            .flat_map(|departures| departures.system_ids)
            .collect()
    }

    /// Returns whether it may take a node out of service.
    pub(super) fn drains(self) -> bool {
        !self.departures().is_empty()
    }

    pub(super) fn allocates(self) -> bool {
        let taken = &self.assessment.proposal.effect.base.taken;
        !self.is_at_rest() && (!taken.is_empty() || self.may_replace_any_node())
    }

    /// Returns the footprint without what only the whole set shows. `machines` has the departing ones.
    pub(super) fn to_footprint(self, machines: &[Machine], region_erases: bool) -> Footprint {
        let Assessment { preview, usage, .. } = self.assessment;
        let plan = preview.plan();
        let mut footprint = Footprint {
            name: self.member.document.name().to_owned(),
            is_idle: self.is_idle(),
            is_rolling_out: self.is_rolling_out(),
            held: usage.machines.keys().cloned().collect(),
            addresses: usage.peak_plan.as_deref().unwrap_or(plan).peak_ips.clone(),
            duration_s: [plan.duration_p50_s, plan.duration_p90_s],
            ..Footprint::default()
        };
        if !self.is_gateway() {
            footprint.moves_to.clone_from(&usage.moves_to);
            footprint.created_with.clone_from(&usage.created_with);
            footprint.unproven.clone_from(&usage.unproven);
        }
        if self.is_at_rest() {
            return footprint;
        }

        let pools = usage
            .pools
            .clone()
            .unwrap_or_else(|| pools_of(&self.member.document));
        footprint.locks = self.locks(&pools);

        let mut departures = self.departures();
        for pool in pools.iter().filter(|pool| !self.composes(pool)) {
            let departures = departures.remove(&pool.id).unwrap_or_default();
            self.add_pool(&mut footprint, pool, &departures, machines, region_erases);
        }
        for removed in departures.values() {
            footprint.leaving.extend(removed.find_in(machines));
            footprint.releases += removed.count;
        }

        footprint.surge = self.count_surge(&footprint.needs);
        footprint
    }

    fn locks(self, pools: &[PoolSpec]) -> BTreeSet<Lock> {
        let has_vm_hosts = matches!(&self.member.document.described, Described::Cluster(cluster) if cluster.vm_hosts);
        let locks = [
            self.is_gateway().then_some(Lock::Gateways),
            (has_vm_hosts || pools.iter().any(|pool| self.composes(pool))).then_some(Lock::VmHosts),
            self.assessment
                .usage
                .new_cloud_account
                .clone()
                .map(Lock::NewCloudAccount),
        ];
        locks.into_iter().flatten().collect()
    }

    fn add_pool(
        self,
        footprint: &mut Footprint,
        pool: &PoolSpec,
        departures: &Departures,
        machines: &[Machine],
        region_erases: bool,
    ) {
        let base = &self.assessment.proposal.effect.base;
        let mut taken = base.taken.get(&pool.id).copied().unwrap_or(0);
        if self.may_replace_any_node() {
            taken = taken.max(departures.count.min(pool.size));
        }
        // Nodes that are created and then replaced again have no machine yet.
        let repeated = base.chosen.get(&pool.id).copied().unwrap_or(0);
        let replacements = taken.min(departures.count + repeated);
        let departing = departures.find_in(machines);

        let mut required = pool.clone();
        required.reservation = None;
        let mut need = Need {
            sent: self.sent_constraints(&required),
            required,
            growth: taken - replacements,
            replacements,
            returning: Vec::new(),
        };
        footprint.releases += departures.count.saturating_sub(replacements);

        if self.keeps_machines(pool) && replacements > 0 {
            need.replacements = 0;
            footprint.reserved.extend(departing.iter().cloned());
        } else if !region_erases && pool.erase == Erase::None {
            need.returning.clone_from(&departing);
        }
        if need.replacements > 0 || departures.count > replacements {
            footprint.leaving.extend(departing.iter().cloned());
        }

        let allocates = need.growth + need.replacements > 0;
        footprint.allocations += need.growth + need.replacements;
        // A cluster's back end can allocate a machine after any request.
        if allocates || self.is_cluster() {
            footprint.selectors.push(need.sent.clone());
        }
        if self.is_cluster() {
            footprint.needs.extend(split_by_zone(&need, &departing));
        } else if allocates {
            footprint.needs.push(need);
        }
    }

    fn keeps_machines(self, pool: &PoolSpec) -> bool {
        let Described::Pools(document) = &self.member.document.described else {
            return false;
        };
        document
            .pools
            .iter()
            .any(|own| own.name == pool.id && own.same_machine)
    }

    fn sent_constraints(self, pool: &PoolSpec) -> PoolSpec {
        match self.member.driver {
            AnyDriver::Pools(_) => pool.clone(),
            AnyDriver::ClusterApi(_) => least_sent_constraints(pool, ManagedBy::ClusterApi),
            AnyDriver::Clusters(_) => {
                let mut sent = least_sent_constraints(pool, ManagedBy::Palette);
                // Palette may ignore the tags of a gateway.
                sent.tags.retain(|_| !self.is_gateway());
                sent
            }
        }
    }

    /// Contract First counts one machine too, because another document could take the one that it has released.
    fn count_surge(self, needs: &[Need]) -> u32 {
        let plan = self.assessment.preview.plan();
        if self.may_replace_any_node() || plan.steps.is_empty() {
            let replacing = needs.iter().filter(|need| need.replacements > 0);
            let pools: BTreeSet<&str> = replacing.map(|need| &*need.required.id).collect();
            return count(pools.iter());
        }

        let Assessment {
            proposal, usage, ..
        } = self.assessment;
        let plan = usage.peak_plan.as_deref().unwrap_or(plan);
        let taken: u32 = proposal.effect.base.taken.values().sum();
        let growth = taken.saturating_sub(proposal.effect.count_lost());
        plan.total_peak_machines
            .saturating_sub(proposal.in_use + growth)
            .max(1)
    }
}

impl Departures {
    fn find_in(&self, machines: &[Machine]) -> Vec<Machine> {
        let found = machines
            .iter()
            .filter(|machine| self.system_ids.contains(&machine.system_id));
        found.cloned().collect()
    }
}

/// A cluster's node needs a machine in the zone that its back end has chosen. Omits the zones that need none.
fn split_by_zone(need: &Need, departing: &[Machine]) -> Vec<Need> {
    let zones = &need.required.azs;
    let mut needs = vec![need.clone()];
    if zones.len() > 1 {
        let in_listed_zones = count(
            departing
                .iter()
                .filter(|machine| zones.contains(&machine.zone)),
        );
        let share = |machines: u32| machines.div_ceil(count(zones.iter()));
        // A new control plane node goes to the zone with the fewest nodes, which need not be that of the old one.
        let is_uneven_control_plane = need.required.role == PoolRole::ControlPlane
            && !need.required.size.is_multiple_of(count(zones.iter()));
        let in_zone = |zone: &String| {
            let is_local = |machine: &&Machine| machine.zone == *zone;
            let restrict = |pool: &PoolSpec| {
                let mut spec = pool.clone();
                spec.azs = vec![zone.clone()];
                spec
            };
            let local = count(departing.iter().filter(is_local));
            let moved = share(need.replacements.saturating_sub(in_listed_zones));
            let replacements = local + moved + u32::from(is_uneven_control_plane);
            Need {
                required: restrict(&need.required),
                sent: restrict(&need.sent),
                growth: share(need.growth),
                replacements: replacements.min(need.replacements),
                returning: need.returning.iter().filter(is_local).cloned().collect(),
            }
        };
        needs = zones.iter().map(in_zone).collect();
    }

    needs.retain(|need| need.growth + need.replacements > 0);
    needs
}
