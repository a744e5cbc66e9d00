//! Machine allocation (rule 3.5.5): explanations for unserved demands, with the missing resource and its expected time.
use crate::prelude::*;
use crate::{Args, Code, ConditionCode, Millis, OnNoSpare, UnblockKind};

use crate::fleet::capacity::{
    cached_supply_forecast, count_matching_any_pool, describe_near_misses, exclusion_reasons,
};
use crate::fleet::{Cluster, Fleet, Pool};
use crate::planner::allocator::ReservationShortage;
use crate::planner::demand::ShortageReason;
use crate::planner::{DecisionDraft, Rule, RuleContext};

const BEING_RELEASED_TEMPLATE: &str = "; {returning:machine is|machines are} being released";

/// Explains why a cluster cannot start: too few machines in total, too few for one pool, or too few addresses. `keeper`
/// is an earlier cluster that holds back matching machines.
pub(crate) fn explain_cannot_start(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    position: u32,
    keeper: Option<&str>,
    lack: &ReservationShortage,
    out: &mut DecisionDraft<'_>,
) {
    let pools = || cluster.pools.iter();
    let pool = &cluster.pools[lack.pool];
    let need = pools().fold(0_u32, |sum, p| sum.saturating_add(p.size));
    let fitting = count_matching_any_pool(fleet, &out.memory, &cluster.pools);
    let forecasts = pools().map(|p| cached_supply_forecast(fleet, &out.memory, p));
    let returning = forecasts.clone().map(|coming| coming.returning).max();
    let first_ms = forecasts.filter_map(|coming| coming.first_ms).min();

    let (rule, mut facts, text) = match lack.short {
        ShortageReason::Address => {
            let subnet = cluster.subnet_for_pool(pool.spec);
            let of_subnet = pools().filter(|p| cluster.subnet_for_pool(p.spec) == subnet);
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
            facts! {NEED: need, AVAILABLE: fitting},
            "not enough machines: need {need}, found {available}",
        ),
        _ => (
            Rule::ShareMachines,
            pool_facts(fleet, pool, lack.left, out),
            "not enough machines for pool \"{pool}\": need {need}, found {available}; requires {wants}",
        ),
    };

    facts.set(arg::RETURNING, returning.unwrap_or(0));
    let mut text = text.to_owned();
    if !cluster.is_pcg {
        facts.insert("position", position.into());
        text.insert_str(0, "queued at position {position}: ");
    }

    if lack.short == ShortageReason::Machine {
        if returning > Some(0) {
            text += BEING_RELEASED_TEMPLATE;
        }
        text += &explain_near_misses(fleet, pool, &mut facts);
    }

    if let Some(keeper) = keeper
        && lack.short == ShortageReason::Machine
        && fitting >= need
    {
        facts.insert("keeper", keeper.into());
        text +=
            "; matching machines are held for cluster \"{keeper}\", which was requested earlier";
    }

    out.add_condition(cluster.id, ConditionCode::CapacityShort, facts.clone());
    let about = (cluster.id, rule);
    explain_capacity_wait(first_ms, about, &text, facts, lack.short, out);
}

/// Returns the facts about a subnet that is short of addresses.
fn address_facts(fleet: &Fleet<'_>, subnet: Option<&str>, need: u32, left: u32) -> Args {
    let known = subnet.and_then(|id| fleet.index.subnets.get(id));
    let range = known.map_or_else(String::new, |s| s.cidr.to_string());
    facts! {NEED: need, AVAILABLE: left, "subnet": subnet.unwrap_or(""), "range": range}
}

/// Describes the constraints that rule out free machines.
fn explain_near_misses(fleet: &Fleet<'_>, pool: &Pool<'_>, facts: &mut Args) -> String {
    let mut known = fleet.supply.near_misses.borrow_mut();
    let found = known.entry(pool.kind);
    let Some((lead, list)) = found.or_insert_with(|| describe_near_misses(fleet, pool.spec)) else {
        return String::new();
    };
    let list = list.as_str();
    facts.insert("near_misses", list.into());
    format!("; {lead}: {{near_misses}}")
}

/// Returns the facts about a pool's constraints and the number of matching machines.
fn pool_facts(fleet: &Fleet<'_>, pool: &Pool<'_>, left: u32, out: &DecisionDraft<'_>) -> Args {
    let fitting = count_matching_any_pool(fleet, &out.memory, core::slice::from_ref(pool));
    facts! {
        POOL: pool.spec.id.as_str(), NEED: pool.size.saturating_sub(pool.live), AVAILABLE: left, FITTING: fitting, "wants": pool.spec.requirements_text(),
    }
}

/// Explains a wait until `first_ms`, or, if that is unknown, asks an operator to add capacity.
fn explain_capacity_wait(
    first_ms: Option<Millis>,
    about: (&str, Rule),
    text: &str,
    facts: Args,
    short: ShortageReason,
    out: &mut DecisionDraft<'_>,
) {
    if let Some(at) = first_ms {
        out.schedule_wakeup(at);
        let until = (UnblockKind::Machine, facts! {ETA_MS: at});
        return out.explain_waiting(about, text, facts, until);
    }
    let todo = match short {
        ShortageReason::Address => "free an IP address in the subnet",
        _ => "add a matching machine",
    };
    out.explain_needs_operator(about, text, facts, todo);
}

/// Reports `CapacityShort`, with the machines that are becoming free and the constraints that rule out others.
pub(crate) fn explain_shortage(
    at: &RuleContext<'_, '_>,
    short: ShortageReason,
    need: u32,
    kept: bool,
    out: &mut DecisionDraft<'_>,
) {
    let fleet = at.fleet;
    let pool = at.pool;
    out.waiting.insert(pool.number);

    if short == ShortageReason::Slot {
        let facts = facts! {"limit": fleet.index.policy.max_concurrent_deploys};
        let text = "waiting for a deployment to finish: at most {limit:machine|machines} can be deployed at a time";
        return out.explain_waiting(
            at.pool_subject_and_rule(),
            text,
            facts,
            UnblockKind::Machine,
        );
    }

    if let ShortageReason::Place(due) = short {
        out.schedule_wakeup(due);
        let text = "waiting for a machine to become free in a zone that has fewer nodes";
        let about = at
            .with_rule(Rule::RespectApprovalAndOverrides)
            .pool_subject_and_rule();
        let until = (UnblockKind::Machine, facts! {ETA_MS: due});
        return out.explain_waiting(about, text, facts! {}, until);
    }

    let coming = cached_supply_forecast(fleet, &out.memory, pool);
    let replaces_cp = at.rule == Rule::ReplaceOutdatedControlPlaneNodes;
    let rule = match short {
        ShortageReason::Address => Rule::Refusal(Code::IpShort),
        _ if replaces_cp && pool.is_cp && pool.size == 1 => Rule::Refusal(Code::NoSpareSingleNode),
        _ => at.rule,
    };

    let expands = (replaces_cp || at.rule == Rule::CreateWorkerBeforeRemoving)
        && pool.spec.on_no_spare != OnNoSpare::FallbackContract;
    let mut facts = if short == ShortageReason::Address {
        address_facts(fleet, at.cluster.subnet_for_pool(pool.spec), need, 0)
    } else {
        facts! {NEED: need, AVAILABLE: 0}
    };
    let text = match (short, expands, kept) {
        (ShortageReason::Address, ..) => {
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

    facts.set(arg::RETURNING, coming.returning);
    at.add_cluster_condition(ConditionCode::CapacityShort, &facts, out);

    let mut text = text.to_owned();
    if short == ShortageReason::Machine {
        if coming.returning > 0 {
            text += BEING_RELEASED_TEMPLATE;
        }
        if coming.quarantined > 0 {
            facts.set(arg::QUARANTINED, coming.quarantined);
            text += "; {quarantined:machine is|machines are} quarantined after a failure";
        }
        if coming.excluded > 0 {
            let why = exclusion_reasons(fleet, &out.memory, pool.spec);
            let why: Vec<&str> = why.into_iter().collect();
            facts.insert("excluded", coming.excluded.into());
            facts.insert("excluded_why", why.into());
            text += "; {excluded:machine is|machines are} excluded ({excluded_why})";
        }
        if !kept {
            text += &explain_near_misses(fleet, pool, &mut facts);
        }
    }

    facts.extend(facts! {LIVE: pool.live, SIZE: pool.size, "outdated": pool.outdated});
    let about = at.with_rule(rule).pool_subject_and_rule();
    explain_capacity_wait(coming.first_ms, about, &text, facts, short, out);
}
