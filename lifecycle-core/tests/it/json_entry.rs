//! Calls every JSON entry point as the bindings do. Shared by the fuzz target and the malformed-input tests.
#![allow(missing_docs, unreachable_pub, clippy::unwrap_used)]

use lifecycle_core::{
    Decision, Desired, Finding, NetworkInput, Plan, Planner, PreviewOptions, Request, Severity,
    World, admit, canonical_json, decide_by, plan_network, preview, validate,
};
use serde::{Serialize, de::DeserializeOwned};

/// Step limit for previews of malformed worlds.
const MAX_PREVIEW_STEPS: u32 = 12;

/// Asserts that the value is unchanged by a JSON round trip.
fn assert_round_trip<T: Serialize + DeserializeOwned + PartialEq>(value: &T) {
    let text = canonical_json(value).unwrap();
    assert!(
        serde_json::from_str::<T>(&text).unwrap() == *value,
        "{text}"
    );
}

fn assert_has_message_and_hint(f: &Finding) {
    assert!(!f.message.is_empty(), "{f:?}");
    assert!(
        f.severity == Severity::Warning || !f.hint.is_empty(),
        "{f:?}"
    );
}

/// Runs `decide` with both planners, `validate` and `plan_network`, and also `admit` and `preview` if there is a
/// request. Invalid input must cause a parse error, never a panic.
pub fn call_all_entry_points(world: &[u8], request: &[u8]) {
    let request = serde_json::from_slice::<Request>(request).ok();
    let Ok(world) = serde_json::from_slice::<World>(world) else {
        if let Ok(input) = serde_json::from_slice::<NetworkInput>(world) {
            check_network_plan(&input);
        }
        if let Ok(desired) = serde_json::from_slice::<Desired>(world) {
            validate(&desired)
                .iter()
                .for_each(assert_has_message_and_hint);
        }
        return;
    };
    for planner in [Planner::Engine, Planner::ClusterApi] {
        let decision: Decision = decide_by(planner, &world);
        assert_round_trip(&decision);
        for e in &decision.explain {
            assert!(!e.message.is_empty() && !e.rule.is_empty(), "{e:?}");
        }
        let options = literal!(PreviewOptions {
            planner: Some(planner),
            max_steps: MAX_PREVIEW_STEPS,
            alternatives: false,
        });
        let plan: Plan = preview(&world, request.as_ref(), &options);
        assert_round_trip(&plan);
        assert!(plan.feasible || !plan.blockers.is_empty(), "{plan}");
        plan.blockers.iter().for_each(assert_has_message_and_hint);
        assert!(plan.to_string().starts_with("Plan ("));
    }
    validate(&world.desired)
        .iter()
        .for_each(assert_has_message_and_hint);
    if let Some(request) = &request
        && let Err(refusal) = admit(request, &world)
    {
        assert!(
            !refusal.message.is_empty() && !refusal.hint.is_empty(),
            "{refusal:?}"
        );
        assert_round_trip(&refusal);
    }
    check_network_plan(&literal!(NetworkInput {
        desired: world.desired,
        subnets: world.observed.subnets,
        policy: world.policy,
    }));
}

fn check_network_plan(input: &NetworkInput) {
    let plan = plan_network(input);
    plan.findings.iter().for_each(assert_has_message_and_hint);
    assert_round_trip(&plan);
}
