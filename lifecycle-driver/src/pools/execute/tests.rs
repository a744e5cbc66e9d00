//! Tables of members and documents, with what one tick decides for them.

use lifecycle_core::Millis;
use maas_client::{Client, Machine, NodeStatus, PowerState};
use serde_json::json;

use super::state::ReconcileState;
use crate::Purpose as PlanPurpose;
use crate::plan::operation_plan::OperationPlan;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::purpose::Purpose;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::unready::TimeoutAction;
use crate::pools::plan::TickPlan;
use crate::pools::plan::deadlines::ready_deadline;
use crate::pools::plan::drains::Deadline;
use crate::pools::plan::saved_plan::{is_in_saved_plan, to_saved_plan_entry};
use crate::pools::store::drain_pause::DrainPause;
use crate::pools::store::member::Member;
use crate::pools::store::transitions::{self, Updates};

const NOW_MS: Millis = 1_800_000_000_000;
const MINUTE_MS: Millis = 60_000;
const CREATED_MS: Millis = NOW_MS - 1000 * MINUTE_MS;

fn context() -> Context {
    let client = Client::builder("http://127.0.0.1:1/MAAS").api_key("a:b:c".parse().unwrap());
    Context::new(client.build().unwrap())
}

/// The document `lab`, whose pool `web` has these fields.
fn desired(fields: &str) -> DesiredState {
    let text = format!("name: lab\npools: [{{name: web, image: ubuntu/jammy, {fields}}}]");
    let file = PoolsDocument::parse(&text, "pools.yaml").unwrap();
    DesiredState::from_file(&file, Purpose::Apply).unwrap()
}

/// Returns a machine that is described by words such as `old locked`. Without any, it is an up-to-date member.
fn machine(id: &str, words: &str, desired: &DesiredState) -> Member {
    let has = |word: &str| words.split(' ').any(|given| given == word);
    let mut machine: Machine = serde_json::from_value(json!({
        "system_id": id, "hostname": id, "architecture": "amd64/generic", "power_type": "ipmi", "osystem": "ubuntu",
        "cpu_count": 4, "memory": 8192, "locked": has("locked"),
        "pool": {"id": 0, "name": "default"}, "zone": {"id": 1, "name": "default"},
        "tag_names": if has("maintenance") { vec!["maintenance"] } else { Vec::new() },
    }))
    .unwrap();
    machine.power_state = if has("off") || has("free") {
        PowerState::Off
    } else {
        PowerState::On
    };
    machine.status = match words {
        "free" => NodeStatus::Ready,
        "allocated" => NodeStatus::Allocated,
        "failed" => NodeStatus::FailedDeployment,
        _ => NodeStatus::Deployed,
    };

    let machine = Member::parse(machine, Default::default());
    let node_path = transitions::node_path("lab", "web", id);
    let revision = if has("old") {
        "old"
    } else {
        &desired.templates["web"].revision
    };
    let mut record = match machine.status {
        NodeStatus::Ready => Updates::new(),
        NodeStatus::Deployed => transitions::adopt(&machine, node_path, revision, CREATED_MS),
        _ => [
            transitions::recover(Some(node_path), None),
            transitions::set_allocation_time(NOW_MS),
        ]
        .concat(),
    };
    if has("removed") {
        record.extend(transitions::remove(&machine, NOW_MS));
    }
    if has("paused") {
        record.extend(transitions::pause(NOW_MS));
    }
    machine.with_annotations(record)
}

/// Plans a tick for machines that are named `m1`, `m2` and so on.
fn plan(ctx: &Context, desired: &DesiredState, machines: &[&str]) -> Box<TickPlan> {
    let mut snapshot = Snapshot::empty(ctx, "lab");
    snapshot.at_ms = NOW_MS;
    for (index, words) in machines.iter().enumerate() {
        let machine = machine(&format!("m{}", index + 1), words, desired);
        snapshot.add_annotated_members(&[machine]);
    }
    ReconcileState::default().plan(ctx, desired, snapshot)
}

/// Lists the actions that concern a machine, such as `drain m1`.
fn describe_actions(plan: &TickPlan) -> String {
    let actions = plan.actions.iter().filter_map(|action| {
        let machine = plan.snapshot.machine_for_action(action)?;
        Some(format!("{} {}", action.verb.name(), machine.hostname))
    });
    actions.collect::<Vec<_>>().join(", ")
}

#[test]
fn tick_takes_the_next_step_towards_the_document() {
    const CONTRACT: &str = "size: 2, rolling_update: contract_first";
    let cases: [(&str, &[&str], &str); 14] = [
        ("size: 1", &["", "free"], ""),
        ("size: 2", &["", "free"], "allocate m2"),
        ("size: 2", &[""], ""),
        ("size: 2, machines: {min_cpu: 8}", &["free", "free"], ""),
        ("size: 2", &["", "allocated"], "deploy m2"),
        ("size: 2", &["", "failed"], "release m2"),
        ("size: 1", &["off"], "power_on m1"),
        ("size: 1", &["old", "free"], "allocate m2"),
        ("size: 1", &["old", ""], "drain m1"),
        ("size: 1", &["", "removed"], "drain m2"),
        ("size: 1", &["", "locked"], "drain m1"),
        (CONTRACT, &["", "old"], "drain m2"),
        (CONTRACT, &["", "old maintenance"], ""),
        (CONTRACT, &["paused", "old"], ""),
    ];

    let ctx = context();
    let mut failures = Vec::new();
    for (fields, machines, expected) in cases {
        let actual = describe_actions(&plan(&ctx, &desired(fields), machines));
        if actual != expected {
            failures.push(format!(
                "{fields} {machines:?}: `{actual}`, not `{expected}`"
            ));
        }
    }
    assert_eq!(failures, Vec::<String>::new());
}

#[test]
fn tick_is_done_only_if_every_member_is_in_service_and_up_to_date() {
    let cases: [(&[&str], bool); 5] = [
        (&["", "free"], true),
        (&["old"], false),
        (&["allocated"], false),
        (&["", ""], false),
        (&["paused"], false),
    ];
    for (machines, is_done) in cases {
        assert_eq!(
            plan(&context(), &desired("size: 1"), machines).is_done,
            is_done,
            "{machines:?}"
        );
    }
}

#[test]
fn action_outside_the_saved_plan_is_withheld_with_its_reason() {
    let mut ctx = context();
    let empty = OperationPlan::new(PlanPurpose::Apply, "lab", ctx.endpoints(), String::new());
    ctx.limits.agreement = Some(empty.into());

    let cases: [&[&str]; 2] = [&["old", ""], &["free"]];
    for machines in cases {
        let plan = plan(&ctx, &desired("size: 1"), machines);
        assert_eq!(describe_actions(&plan), "", "{machines:?}");
        let reasons: Vec<&str> = plan
            .withheld
            .iter()
            .map(|(_, reason)| reason.as_str())
            .collect();
        assert_eq!(
            reasons,
            ["the saved plan does not allow it"],
            "{machines:?}"
        );
    }
}

#[test]
fn saved_plan_covers_only_the_machines_that_it_lists() {
    let desired = desired("size: 1");
    let mut saved = OperationPlan::new(
        PlanPurpose::Apply,
        "lab",
        context().endpoints(),
        String::new(),
    );
    saved
        .lost
        .push(to_saved_plan_entry(&machine("m1", "", &desired), None));
    saved.unfinished.push(to_saved_plan_entry(
        &machine("m2", "allocated", &desired),
        None,
    ));
    saved.staying.push("m2".to_owned());

    for (id, words, has_been_ready, is_covered) in [
        ("m1", "", true, true),
        ("m3", "", true, false),
        // It has been allocated again since the plan.
        ("m1", "allocated", false, false),
        ("m2", "allocated", false, true),
        ("m2", "allocated", true, false),
    ] {
        let machine = machine(id, words, &desired);
        assert_eq!(
            is_in_saved_plan(&saved, &machine, has_been_ready),
            is_covered,
            "{id} {words}"
        );
    }
}

#[test]
fn drain_deadline_omits_pauses_and_forces_only_on_request() {
    for (setting, drained_min, paused_min, has_passed, is_forced) in [
        ("wait", 9, 0, false, false),
        ("wait", 10, 0, true, false),
        ("force", 10, 0, true, true),
        ("force", 30, 21, false, false),
        ("force", 30, 20, true, true),
    ] {
        let desired = desired(&format!(
            "size: 1, drain_deadline_s: 600, on_drain_deadline: {setting}"
        ));
        let started_ms = NOW_MS - drained_min * MINUTE_MS;
        let machine = machine("m1", "", &desired)
            .with_annotations([("palette-maas.leaving", started_ms.to_string())]);
        let pause = DrainPause::of(&machine)
            .unwrap()
            .extend(NOW_MS - paused_min * MINUTE_MS, NOW_MS);
        let machine = machine.with_annotations(pause.to_updates());

        let deadline = Deadline::new(
            &desired,
            &machine,
            machine.assignment.as_ref().unwrap(),
            NOW_MS,
        );
        assert_eq!(
            (deadline.has_passed, deadline.is_forced),
            (has_passed, is_forced),
            "{setting} {drained_min} {paused_min}"
        );
    }
}

#[test]
fn unready_member_is_replaced_only_if_it_has_joined_and_no_repair_is_responsible() {
    const READY: &str = "size: 1, ready: {port: 22, within_s: 100, replace_after_s: 700}";
    for (fields, words, expected) in [
        ("", "", (700, TimeoutAction::Replace)),
        ("", "allocated", (100, TimeoutAction::Keep)),
        (
            ", same_machine: true, rolling_update: contract_first",
            "",
            (700, TimeoutAction::Redeploy),
        ),
        (
            ", repair: {restart_after_s: 60}",
            "",
            (100, TimeoutAction::Keep),
        ),
    ] {
        let desired = desired(&format!("{READY}{fields}"));
        let machine = machine("m1", words, &desired);
        assert_eq!(
            ready_deadline(&desired, &desired.templates["web"], &machine),
            expected,
            "{fields} {words}"
        );
    }
}
