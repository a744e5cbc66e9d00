//! Pool limits and node placement (rule 3.5.1): which machines and addresses are available to a pool now, and when more
//! will be.
use crate::prelude::*;
use crate::{Constraint, Machine, MachineStatus, Memory, Millis, Planner, PoolSpec};

use crate::fleet::index::{active_exclusion_reason, unavailable_until};
use crate::fleet::supply::{NearMissDescription, SupplyForecast};
use crate::fleet::{Cluster, Fleet, Phase, Pool, returning};

/// Returns whether the machine is requested or tagged for maintenance.
fn is_marked_for_maintenance(fleet: &Fleet<'_>, m: &Machine) -> bool {
    fleet.index.is_maintenance_requested(m) || m.tags.contains(&fleet.index.policy.maintenance_tag)
}

/// Returns why no pool may allocate this machine now, or `None` if it is free.
pub(crate) fn unavailability_reason(
    fleet: &Fleet<'_>,
    memory: &Memory,
    m: &Machine,
) -> Option<Constraint> {
    let index = &fleet.index;
    if m.status != MachineStatus::Ready {
        Some(Constraint::Status)
    } else if m.locked {
        Some(Constraint::Locked)
    } else if m.owner.is_some() || index.allocating.contains(m.system_id.as_str()) {
        Some(Constraint::Owner)
    } else if is_marked_for_maintenance(fleet, m) {
        Some(Constraint::Maintenance)
    } else if index.planner == Planner::Engine && unavailable_until(memory, m, index.now).is_some()
    {
        let excluded = active_exclusion_reason(memory, m, index.now);
        Some(excluded.map_or(Constraint::Quarantine, |_| Constraint::Excluded))
    } else {
        None
    }
}

/// Returns whether the machine is Ready, unlocked, unowned, not being allocated, not in maintenance and not
/// quarantined.
pub(crate) fn is_free(fleet: &Fleet<'_>, memory: &Memory, m: &Machine) -> bool {
    unavailability_reason(fleet, memory, m).is_none()
}

/// Describes why unowned machines do not match a pool, such as `2 not tagged gpu`. Counts machines that fail
/// exactly one constraint, or all failures if there are no such machines.
pub(crate) fn describe_near_misses(
    fleet: &Fleet<'_>,
    pool: &PoolSpec,
) -> Option<NearMissDescription> {
    // Quarantined machines and machines that are being allocated are reported separately.
    let held = |m: &Machine| {
        let is_needed = || is_marked_for_maintenance(fleet, m).then_some(Constraint::Maintenance);
        m.locked.then_some(Constraint::Locked).or_else(is_needed)
    };
    let count = |is_alone: bool| {
        let mut by: BTreeMap<Constraint, u32> = BTreeMap::new();
        for m in fleet.index.ready.iter().filter(|m| m.owner.is_none()) {
            let misses = || held(m).into_iter().chain(m.unmet_constraints(pool));
            if !is_alone || misses().nth(1).is_none() {
                misses().for_each(|why| *by.entry(why).or_default() += 1);
            }
        }
        by
    };

    let near = count(true);
    let (lead, by) = if near.is_empty() {
        ("free machines that fail several constraints", count(false))
    } else {
        ("free machines that fail one constraint", near)
    };

    let list = by
        .iter()
        .map(|(why, n)| format!("{n} {}", why.describe_violation(pool)));
    let list: Vec<String> = list.collect();
    (!list.is_empty()).then(|| (lead, list.join(", ")))
}

/// Returns a subnet's free addresses, or `None` if the subnet is not observed.
pub(crate) fn free_ips(fleet: &Fleet<'_>, subnet: Option<&str>) -> Option<u32> {
    let subnet = fleet.index.subnets.get(subnet?)?;
    let planned = fleet.supply.planned.get(&subnet.id).copied().unwrap_or(0);
    Some(subnet.free_ips.saturating_sub(planned))
}

/// Returns how many nodes this pool could create now, limited by machines and addresses.
pub(crate) fn creatable_node_count(
    fleet: &Fleet<'_>,
    memory: &Memory,
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
) -> u32 {
    let fitting = count_matching_any_pool(fleet, memory, core::slice::from_ref(pool));
    free_ips(fleet, cluster.subnet_for_pool(pool.spec)).map_or(fitting, |ips| fitting.min(ips))
}

/// Counts the free machines that match any of these pools.
pub(crate) fn count_matching_any_pool(
    fleet: &Fleet<'_>,
    memory: &Memory,
    pools: &[Pool<'_>],
) -> u32 {
    let kinds: BTreeSet<usize> = pools.iter().map(|p| p.kind).collect();
    let kinds: Vec<usize> = kinds.into_iter().collect();
    let known = fleet.supply.fitting.borrow().get(&kinds).copied();
    known.unwrap_or_else(|| {
        let fits = |m: &Machine| kinds.iter().any(|k| m.fits(fleet.kinds[*k]));
        let machines = fleet.index.ready.iter();
        let machines = machines.filter(|m| fits(m) && is_free(fleet, memory, m));
        let n = to_u32(machines.count());
        fleet.supply.fitting.borrow_mut().insert(kinds, n);
        n
    })
}

/// Returns the cached [`compute_supply_forecast`] for a pool.
pub(crate) fn cached_supply_forecast(
    fleet: &Fleet<'_>,
    memory: &Memory,
    pool: &Pool<'_>,
) -> SupplyForecast {
    let known = fleet.supply.forecasts.borrow().get(&pool.kind).copied();
    known.unwrap_or_else(|| {
        let cast = compute_supply_forecast(fleet, memory, pool.spec);
        fleet.supply.forecasts.borrow_mut().insert(pool.kind, cast);
        cast
    })
}

pub(crate) fn compute_supply_forecast(
    fleet: &Fleet<'_>,
    memory: &Memory,
    pool: &PoolSpec,
) -> SupplyForecast {
    let index = &fleet.index;
    let mut returning = 0;
    let mut in_quarantine = 0;
    let mut excluded = 0;
    let mut first_ms: Option<Millis> = None;
    let mut due = |t: Millis| first_ms = Some(first_ms.map_or(t, |first| first.min(t)));

    let machines = index.returning.iter().chain(&index.ready);
    for m in machines.filter(|m| m.fits(pool)) {
        if m.status.is_returning() {
            let erase = fleet.pool_of(m).map_or(pool.erase, |p| p.erase);
            if !returning::is_release_stuck(index, m, erase) {
                returning += 1;
                due(returning::next_release_check_ms(index, m, erase));
            }
        } else if m.owner.is_none()
            && !m.locked
            && let Some(until) = unavailable_until(memory, m, index.now)
        {
            match active_exclusion_reason(memory, m, index.now) {
                Some(_) => excluded += 1,
                None => in_quarantine += 1,
            }
            due(until);
        }
    }

    // A machine that is about to be released counts like one that MAAS is already releasing.
    for own in fleet.clusters.iter().flat_map(|cluster| &cluster.pools) {
        for m in own
            .nodes_in_phase(Phase::Leaving)
            .filter_map(|node| node.machine)
        {
            if m.fits(pool) && !m.status.is_returning() && !m.locked {
                let eta = returning::estimate_release_end_ms(index, m, own.spec.erase);
                returning += 1;
                due(eta.max(index.now.saturating_add(1000)));
            }
        }
    }

    SupplyForecast {
        returning,
        quarantined: in_quarantine,
        excluded,
        first_ms,
    }
}

/// Returns the distinct reasons for which the caller excludes free machines that match the pool.
pub(crate) fn exclusion_reasons<'f>(
    fleet: &'f Fleet<'_>,
    memory: &'f Memory,
    pool: &PoolSpec,
) -> BTreeSet<&'f str> {
    let index = &fleet.index;
    let free = index
        .ready
        .iter()
        .filter(|m| m.owner.is_none() && !m.locked);
    let fitting = free.filter(|m| m.fits(pool));
    fitting
        .filter_map(|m| active_exclusion_reason(memory, m, index.now))
        .collect()
}
