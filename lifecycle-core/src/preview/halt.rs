//! Converts the explanations of a halted simulation into blockers, each with a code and a hint.
use crate::prelude::*;
use crate::{
    Args, Code, Condition, ConditionCode, Decision, Explain, Finding, UnblockKind, Verdict,
};

/// Returns one blocker per cause, from the last decision's blocked explanations, or else from its waiting ones.
pub(super) fn halts(decision: &Decision, subject: Option<&str>) -> Vec<Finding> {
    let said = |verdict: Verdict| -> Vec<&Explain> {
        let of_subject = |e: &&Explain| subject.is_none_or(|s| is_within(&e.subject, s));
        let all = decision.explain.iter().filter(of_subject);
        all.filter(|e| e.verdict == verdict).collect()
    };
    let mut why = said(Verdict::Blocked);
    if why.is_empty() {
        why = said(Verdict::Waiting);
    }
    // The whole before its parts: what stops a cluster is said of its pools again, and what stops a pool of its nodes.
    why.sort_by_key(|e| e.subject.matches('/').count());
    let mut told: Vec<&Explain> = Vec::new();
    for e in why {
        let repeats = |known: &&Explain| {
            is_within(&e.subject, &known.subject)
                && (known.message == e.message
                    || (known.subject != e.subject
                        && known.rule == e.rule
                        && e.unblocks_when.starts_with(&known.unblocks_when)))
        };
        if !told.iter().any(repeats) {
            told.push(e);
        }
    }
    if told.is_empty() {
        let message = "nothing moves any more, and not everything is as desired";
        return vec![Finding::new(Code::Stuck, subject.unwrap_or(""), message).hint(ASK)];
    }
    told.into_iter().map(|e| blocker(decision, e)).collect()
}

const ASK: &str = "ask decide for this world: its explanations name what is awaited";

/// Returns whether `subject` equals `whole` or is nested in it, as `c1/w/w-1` is in `c1`.
fn is_within(subject: &str, whole: &str) -> bool {
    subject
        .strip_prefix(whole)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn blocker(decision: &Decision, e: &Explain) -> Finding {
    let cluster = e.subject.split('/').next().unwrap_or("");
    let status = decision.status.clusters.get(cluster);
    let condition = status
        .or_else(|| decision.status.pcgs.get(cluster))
        .and_then(|s| condition(&s.conditions, &e.facts));
    let named = e.facts.get("code").and_then(serde_json::Value::as_str);
    let mut until = e.unblocks_when.iter();
    let needs_approval = until.any(|u| u.kind == UnblockKind::Approval);
    let code = code(named.unwrap_or("")).or_else(|| code(&e.rule));
    let code = code.unwrap_or_else(|| match condition {
        _ if needs_approval => Code::RepaveNotApproved,
        Some(condition) => code_of(condition),
        None => Code::Stuck,
    });
    let finding = Finding::new(code, e.subject.clone(), e.message.clone());
    let finding = finding.hint(hint(code, e)).args(e.facts.clone());
    let mut finding = finding.arg("rule", e.rule.as_str());
    if let Some(pool) = e.subject.split('/').nth(1) {
        finding = finding.arg("pool", pool);
    }
    finding
}

fn code(text: &str) -> Option<Code> {
    Code::ALL.iter().copied().find(|c| c.as_str() == text)
}

/// Finds the condition that matches an explanation: one with the same facts, or else one without arguments.
fn condition(all: &[Condition], facts: &Args) -> Option<ConditionCode> {
    let same =
        |c: &&Condition| !c.args.is_empty() && c.args.keys().all(|key| facts.contains_key(key));
    let bare = |c: &&Condition| c.args.is_empty() && c.code != ConditionCode::Degraded;
    let found = all.iter().find(same).or_else(|| all.iter().find(bare));
    found.map(|c| c.code)
}

const fn code_of(condition: ConditionCode) -> Code {
    match condition {
        ConditionCode::CapacityShort => Code::Capacity,
        ConditionCode::RepavePendingApproval => Code::RepaveNotApproved,
        ConditionCode::ObservationStale => Code::StaleInput,
        ConditionCode::BlockedByPcg | ConditionCode::QueuedBehindPcg => Code::PcgUnhealthy,
        ConditionCode::Paused => Code::Paused,
        ConditionCode::Frozen => Code::Frozen,
        ConditionCode::QuorumLost => Code::QuorumLost,
        _ => Code::Stuck,
    }
}

/// Returns the hint that tells the user how to resolve a blocker.
fn hint(code: Code, e: &Explain) -> String {
    let known = match code {
        Code::Capacity => "add a machine that fits, or relax what the pool asks of one",
        Code::NoSpareSingleNode => "add a machine that fits",
        Code::ContractWouldLoseCapacity if e.facts.contains_key("unusable_reason") => {
            "add a machine that the pool can use"
        }
        Code::ContractWouldLoseCapacity => {
            "add a machine that meets the new minimums, or lower them"
        }
        Code::IpShort => "free addresses of the subnet, or take a larger one",
        Code::RepaveNotApproved => "approve the change, or revert it",
        Code::PcgUnhealthy => "repair the gateway first",
        Code::StaleInput => "observe MAAS and Palette again",
        Code::Paused => "resume the cluster",
        _ => "",
    };
    if !known.is_empty() {
        return known.to_owned();
    }
    let operator = |kind| kind == UnblockKind::Operator;
    let mut todo = e.unblocks_when.iter().filter(|u| operator(u.kind));
    if let Some(todo) = todo.find_map(|u| u.args.get("do")?.as_str()) {
        return todo.to_owned();
    }
    let kind = e.unblocks_when.first().map(|u| u.kind);
    match kind {
        Some(UnblockKind::Etcd) => "look at etcd's members",
        Some(UnblockKind::ControlPlane) => "let the control plane finish first",
        Some(UnblockKind::Gateway) => "repair the gateway first",
        Some(UnblockKind::Machine) => "look at the machine in MAAS, or add one that fits",
        Some(UnblockKind::Node) => "repair the node",
        _ => ASK,
    }
    .to_owned()
}
