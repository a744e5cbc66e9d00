//! Machine allocation (rule 3.5.5): explanations for unserved demands, with the missing resource and its expected time.
use crate::prelude::*;
use crate::{Args, Code, ConditionCode, Millis, OnNoSpare, UnblockKind};

use crate::fleet::capacity::{count_matching_any_pool, exclusions, forecast_for, near_misses};
use crate::fleet::{Cluster, Fleet, Pool};
use crate::planner::allocator::ReservationShortage;
use crate::planner::demand::Short;
use crate::planner::{Context, Draft, Rule};

const BEING_RELEASED: &str = "; {returning:machine is|machines are} being released";

/// Explains why a cluster cannot start: too few machines in total, too few for one pool, or too few addresses. `keeper`
/// is an earlier cluster that holds back matching machines.
pub(crate) fn explain_cannot_start(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    position: u32,
    keeper: Option<&str>,
    lack: &ReservationShortage,
    out: &mut Draft<'_>,
) {
    let pools = || cluster.pools.iter();
    let pool = &cluster.pools[lack.pool];
    let need = pools().fold(0_u32, |sum, p| sum.saturating_add(p.size));
    let fitting = count_matching_any_pool(fleet, &out.memory, &cluster.pools);
    let forecasts = pools().map(|p| forecast_for(fleet, &out.memory, p));
    let returning = forecasts.clone().map(|coming| coming.returning).max();
    let first_ms = forecasts.filter_map(|coming| coming.first_ms).min();
    let (rule, mut facts, text) = match lack.short {
        Short::Address => {
            let subnet = cluster.subnet(pool.spec);
            let of_subnet = pools().filter(|p| cluster.subnet(p.spec) == subnet);
            let addresses = of_subnet.map(|p| p.size.saturating_add(p.is_cp.into()));
            let need = addresses.fold(0, u32::saturating_add);
            (
                Rule::Refusal(Code::IpShort),
                address_facts(fleet, subnet, need, lack.left),
                "not enough IP addresses in subnet \"{subnet}\" ({range}): need {need}, found {available}",
            )
        }
        _ if fitting < need => (
            Rule::ShareMachines,
            facts! {"need": need, "available": fitting},
            "not enough machines: need {need}, found {available}",
        ),
        _ => (
            Rule::ShareMachines,
            pool_facts(fleet, pool, lack.left, out),
            "not enough machines for pool \"{pool}\": need {need}, found {available}; requires {wants}",
        ),
    };
    facts.insert("returning", returning.unwrap_or(0).into());
    let mut text = text.to_owned();
    if !cluster.is_pcg {
        facts.insert("position", position.into());
        text.insert_str(0, "queued at position {position}: ");
    }
    if lack.short == Short::Machine {
        if returning > Some(0) {
            text += BEING_RELEASED;
        }
        text += &explain_near_misses(fleet, pool, &mut facts);
    }
    if let Some(keeper) = keeper.filter(|_| lack.short == Short::Machine && fitting >= need) {
        facts.insert("keeper", keeper.into());
        text +=
            "; matching machines are held for cluster \"{keeper}\", which was requested earlier";
    }
    out.condition(cluster.id, ConditionCode::CapacityShort, facts.clone());
    let about = (cluster.id, rule);
    explain_until(first_ms, about, &text, facts, lack.short, out);
}

/// Returns the facts about a subnet that is short of addresses.
fn address_facts(fleet: &Fleet<'_>, subnet: Option<&str>, need: u32, left: u32) -> Args {
    let known = subnet.and_then(|id| fleet.index.subnets.get(id));
    let range = known.map_or_else(String::new, |s| s.cidr.to_string());
    facts! {"need": need, "available": left, "subnet": subnet.unwrap_or(""), "range": range}
}

/// Describes the constraints that rule out free machines.
fn explain_near_misses(fleet: &Fleet<'_>, pool: &Pool<'_>, facts: &mut Args) -> String {
    let mut known = fleet.supply.near_misses.borrow_mut();
    let found = known.entry(pool.kind);
    let Some((lead, list)) = found.or_insert_with(|| near_misses(fleet, pool.spec)) else {
        return String::new();
    };
    let list = list.as_str();
    facts.insert("near_misses", list.into());
    format!("; {lead}: {{near_misses}}")
}

/// Returns the facts about a pool's constraints and the number of matching machines.
fn pool_facts(fleet: &Fleet<'_>, pool: &Pool<'_>, left: u32, out: &Draft<'_>) -> Args {
    let fitting = count_matching_any_pool(fleet, &out.memory, core::slice::from_ref(pool));
    facts! {
        "pool": pool.spec.id.as_str(), "need": pool.size.saturating_sub(pool.live), "available": left, "fitting": fitting, "wants": pool.spec.requirements_text(),
    }
}

/// Explains a wait until `first_ms`, or, if that is unknown, asks an operator to add capacity.
fn explain_until(
    first_ms: Option<Millis>,
    about: (&str, Rule),
    text: &str,
    facts: Args,
    short: Short,
    out: &mut Draft<'_>,
) {
    if let Some(at) = first_ms {
        out.wake(at);
        let until = (UnblockKind::Machine, facts! {"eta_ms": at});
        return out.waits(about, text, facts, until);
    }
    let todo = match short {
        Short::Address => "free an IP address in the subnet",
        _ => "add a matching machine",
    };
    out.blocked(about, text, facts, todo);
}

/// Reports `CapacityShort`, with the machines that are becoming free and the constraints that rule out others.
pub(crate) fn explain_shortage(
    at: &Context<'_, '_>,
    short: Short,
    need: u32,
    kept: bool,
    out: &mut Draft<'_>,
) {
    let (fleet, pool) = (at.fleet, at.pool);
    out.waiting.insert(pool.number);
    if short == Short::Slot {
        let facts = facts! {"limit": fleet.index.policy.max_concurrent_deploys};
        let text = "waiting for a deployment to finish: at most {limit:machine|machines} can be deployed at a time";
        return out.waits(at.whole(), text, facts, UnblockKind::Machine);
    }
    if let Short::Place(due) = short {
        out.wake(due);
        let text = "waiting for a machine to become free in a zone that has fewer nodes";
        let about = at.by(Rule::RespectApprovalAndOverrides).whole();
        let until = (UnblockKind::Machine, facts! {"eta_ms": due});
        return out.waits(about, text, facts! {}, until);
    }
    let coming = forecast_for(fleet, &out.memory, pool);
    let replaces_cp = at.rule == Rule::ReplaceOutdatedControlPlaneNodes;
    let rule = match short {
        Short::Address => Rule::Refusal(Code::IpShort),
        _ if replaces_cp && pool.is_cp && pool.size == 1 => Rule::Refusal(Code::NoSpareSingleNode),
        _ => at.rule,
    };
    let expands = (replaces_cp || at.rule == Rule::CreateWorkerBeforeRemoving)
        && pool.spec.on_no_spare != OnNoSpare::FallbackContract;
    let mut facts = if short == Short::Address {
        address_facts(fleet, at.cluster.subnet(pool.spec), need, 0)
    } else {
        facts! {"need": need, "available": 0}
    };
    let text = match (short, expands, kept) {
        (Short::Address, ..) => {
            "not enough IP addresses in subnet \"{subnet}\" ({range}): need {need}, found 0"
        }
        (_, _, true) => {
            "waiting for {need:machine|machines}: all matching machines are held for a cluster that is being provisioned"
        }
        (_, true, _) => {
            "Expand First is waiting for {need:spare machine|spare machines}: no matching machine is free"
        }
        _ => "waiting for {need:machine|machines}: no matching machine is free",
    };
    facts.insert("returning", coming.returning.into());
    at.note(ConditionCode::CapacityShort, &facts, out);
    let mut text = text.to_owned();
    if short == Short::Machine {
        if coming.returning > 0 {
            text += BEING_RELEASED;
        }
        if coming.quarantined > 0 {
            facts.insert("quarantined", coming.quarantined.into());
            text += "; {quarantined:machine is|machines are} quarantined after a failure";
        }
        if coming.excluded > 0 {
            let why = exclusions(fleet, &out.memory, pool.spec);
            let why: Vec<&str> = why.into_iter().collect();
            facts.insert("excluded", coming.excluded.into());
            facts.insert("excluded_why", why.into());
            text += "; {excluded:machine is|machines are} excluded ({excluded_why})";
        }
        if !kept {
            text += &explain_near_misses(fleet, pool, &mut facts);
        }
    }
    facts.extend(facts! {"live": pool.live, "size": pool.size, "outdated": pool.outdated});
    let about = at.by(rule).whole();
    explain_until(coming.first_ms, about, &text, facts, short, out);
}
