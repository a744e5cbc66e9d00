//! Counts of required IP addresses, per cluster and per subnet.

use crate::prelude::*;
use crate::spec::subnet_name;
use crate::{
    Code, Desired, Finding, Id, NetSpec, NetworkOwner, NetworkPlan, Policy, PoolRole, PoolSpec,
    Subnet, SubnetUse,
};

/// Number of IP addresses in use, keyed by subnet and owner.
pub(crate) type AddressesInUse = BTreeMap<(Id, Id), u32>;

/// A cluster or gateway, reduced to the fields that address planning needs.
pub(super) struct AddressConsumer<'a> {
    pub(super) id: &'a str,
    path: String,
    requested_ms: i64,
    pub(super) network: &'a NetSpec,
    pub(super) pools: Vec<&'a PoolSpec>,
}

impl<'a> AddressConsumer<'a> {
    /// Returns all gateways, followed by all clusters.
    pub(super) fn all_from_desired(desired: &'a Desired) -> Vec<Self> {
        let gateways = desired.pcgs.iter().enumerate().map(|(i, spec)| Self {
            id: &spec.id,
            path: format!("/pcgs/{i}/network"),
            requested_ms: spec.requested_ms,
            network: &spec.network,
            pools: vec![&spec.pool],
        });
        let clusters = desired.clusters.iter().enumerate().map(|(i, spec)| Self {
            id: &spec.id,
            path: format!("/clusters/{i}/network"),
            requested_ms: spec.requested_ms,
            network: &spec.network,
            pools: spec.pools().collect(),
        });
        gateways.chain(clusters).collect()
    }

    /// Returns the JSON pointer of one of the owner's network fields.
    pub(super) fn network_field_path(&self, field: &str) -> String {
        format!("{}/{field}", self.path)
    }

    fn subnet_of(&self, pool: &'a PoolSpec) -> Option<&'a str> {
        pool.subnet.as_deref().or(self.network.subnet.as_deref())
    }

    /// Counts the addresses that the pools in `subnet` (or in all subnets) need, including the endpoint address.
    fn required_addresses(&self, subnet: Option<&str>, policy: &Policy) -> NetworkOwner {
        let is_meant = |pool: &&'a PoolSpec| subnet.is_none() || self.subnet_of(pool) == subnet;
        let pools = self.pools.iter().copied().filter(is_meant);
        let pools: Vec<&PoolSpec> = pools.collect();
        let has_endpoint = pools.iter().any(|pool| pool.role == PoolRole::ControlPlane);
        let sizes = pools.iter().map(|pool| pool.size);
        let steady = sizes.fold(has_endpoint.into(), u32::saturating_add);
        NetworkOwner {
            steady,
            peak: steady.saturating_add(peak_extra_addresses(&pools, policy)),
        }
    }
}

/// Returns the extra addresses that a pool needs during a rolling update.
///
/// This is its surge, plus the leases of releasing machines if the policy says that they keep them. A pool that waits
/// for releases before it surges again needs only the larger of the two.
fn extra_addresses_for_pool(pool: &PoolSpec, policy: &Policy) -> u32 {
    if pool.size == 0 {
        return 0;
    }
    let (surge, unavailable) = pool.surge_and_unavailable();
    match (policy.lease_held_while_returning, pool.holds_returning()) {
        (false, _) => surge,
        (true, true) => surge.max(unavailable),
        (true, false) => surge.saturating_add(surge.max(unavailable)),
    }
}

/// Returns a cluster's peak extra addresses. The control plane and workers never update together, and at most
/// `max_pools_rolling` worker pools do.
fn peak_extra_addresses(pools: &[&PoolSpec], policy: &Policy) -> u32 {
    let of = |role: PoolRole| {
        let pools = pools.iter().filter(move |pool| pool.role == role);
        pools.map(|pool| extra_addresses_for_pool(pool, policy))
    };
    let mut workers: Vec<u32> = of(PoolRole::Worker).collect();
    workers.sort_unstable_by(|a, b| b.cmp(a));
    let rolling = workers.iter().take(to_usize(policy.max_pools_rolling));
    let rolling = rolling.fold(0, |sum: u32, n| sum.saturating_add(*n));
    of(PoolRole::ControlPlane).max().unwrap_or(0).max(rolling)
}

/// Returns the maximum number of nodes that these pools have at any time.
pub(super) fn peak_nodes<'a>(pools: impl Iterator<Item = &'a PoolSpec>, policy: &Policy) -> u32 {
    let pools: Vec<&PoolSpec> = pools.collect();
    let sizes = pools.iter().map(|pool| pool.size);
    sizes.fold(peak_extra_addresses(&pools, policy), u32::saturating_add)
}

/// Computes the address counts of the plan. A shortage is reported for the owner, in request order, at which the subnet
/// runs out.
pub(crate) fn plan_address_usage(
    desired: &Desired,
    subnets: &[Subnet],
    policy: &Policy,
    in_use: &AddressesInUse,
) -> NetworkPlan {
    let mut owners = AddressConsumer::all_from_desired(desired);
    owners.stable_sort_by(|a, b| (a.requested_ms, a.id).cmp(&(b.requested_ms, b.id)));

    let mut plan = NetworkPlan::default();
    // If two subnets have the same ID, the first is used.
    let known = subnets.iter().rev();
    let known = known.map(|subnet| (subnet.id.as_str(), i64::from(subnet.free_ips)));
    let mut had: BTreeMap<&str, i64> = known.collect();
    for ((subnet, _), count) in in_use {
        if let Some(addresses) = had.get_mut(subnet.as_str()) {
            *addresses += i64::from(*count);
        }
    }

    let mut used: BTreeMap<&str, (i64, i64)> = BTreeMap::new();
    for owner in &owners {
        let of_owner = plan.owners.entry(owner.id.to_owned());
        of_owner.or_insert_with(|| owner.required_addresses(None, policy));
        let places = owner.pools.iter().filter_map(|pool| owner.subnet_of(pool));
        for place in places.collect::<BTreeSet<&str>>() {
            let need = owner.required_addresses(Some(place), policy);
            let (steady, peak) = used.entry(place).or_default();
            let left = |sum: i64| had.get(place).map(|had| had - sum);
            let before = left(*peak);
            *steady += i64::from(need.steady);
            *peak += i64::from(need.peak);
            let left = (left(*steady), before, left(*peak));
            plan.findings
                .extend(address_shortage_finding(owner, place, need, left));
        }
    }

    for (place, (steady, peak)) in used {
        let headroom = had.get(place).map_or(0, |had| had - peak);
        let headroom = headroom.clamp(i32::MIN.into(), i32::MAX.into());
        let of_subnet = SubnetUse {
            steady: to_u32(steady),
            peak: to_u32(peak),
            headroom: i32::try_from(headroom).unwrap_or(0),
        };
        plan.subnets.insert(place.to_owned(), of_subnet);
    }

    plan
}

/// Returns the finding for a subnet that is exhausted normally or at the peak, or has no headroom. Returns `None` if
/// the subnet is not observed.
fn address_shortage_finding(
    owner: &AddressConsumer<'_>,
    place: &str,
    need: NetworkOwner,
    (left, before, left_at_peak): (Option<i64>, Option<i64>, Option<i64>),
) -> Option<Finding> {
    let left = left?;
    let before = before?;
    let left_at_peak = left_at_peak?;
    let id = owner.id;
    let had = before.max(0);
    let name = subnet_name(place);
    let mut args = facts! {"subnet": place, "owner": id, "steady": need.steady, "peak": need.peak, AVAILABLE: had};

    let (code, message, hint) = if left < 0 {
        args.insert("missing", (-left).into());
        let message = format!(
            "not enough IP addresses in subnet \"{name}\" for \"{id}\": need {}, short by {}",
            need.steady, -left
        );
        let hint = "free IP addresses in the subnet, use a larger subnet, or reduce the pool sizes";
        (Code::IpShort, message, hint)
    } else if left_at_peak < 0 {
        args.insert("missing", (-left_at_peak).into());
        let message = format!(
            "not enough IP addresses in subnet \"{name}\" for a rolling update of \"{id}\": need {}, short by {}",
            need.peak, -left_at_peak
        );
        let hint =
            "free IP addresses in the subnet, or use Contract First, which needs no extra nodes";
        (Code::IpPeak, message, hint)
    } else if left_at_peak == 0 {
        let message = format!("\"{id}\" uses the last free IP address of subnet \"{name}\"");
        let hint = "free IP addresses or enlarge the subnet before you add nodes";
        (Code::IpHeadroom, message, hint)
    } else {
        return None;
    };

    Some(Finding::with_hint_and_args(
        code,
        owner.network_field_path("subnet"),
        message,
        hint,
        args,
    ))
}
