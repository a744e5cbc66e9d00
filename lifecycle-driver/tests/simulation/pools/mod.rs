//! Histories with machine pools.

mod checker;
mod commands;
mod convergence;
mod document;
mod examples;
mod faults;
mod hooks;
mod host;
mod hosts;
mod inventory;
mod lab;
mod neighbours;
mod other_people;
mod steps;

use std::sync::Arc;

use proptest::prelude::*;

use self::commands::Users;
use self::lab::Lab;
use self::steps::{Action, Command, Origin, Start, UserAction};
use crate::checks::Scope;
use crate::coverage::{assert_covered, public_methods, schema_field_paths};
use crate::edits::Field;
use crate::forgery::assert_every_check_can_fail;
use crate::history::{History, Step, flow_style};
use crate::search::{
    HistoryOf, Scenario, assert_deterministic, replay_stored_histories, run, search, search_briefly,
};
use crate::trace::Trace;

struct MachinePools;

impl Scenario for MachinePools {
    type Start = Start;
    type Action = Action;

    const NAME: &str = "pools";
    const SCOPE: Scope = Scope::Pools;
    const COUNTS: (u64, u64) = (154, 1200);

    fn starts() -> impl Strategy<Value = Start> {
        steps::starts()
    }

    fn steps() -> impl Strategy<Value = Vec<Step<Action>>> {
        steps::any_steps()
    }

    fn fields() -> Vec<Field> {
        document::fields()
    }

    async fn run(history: &HistoryOf<Self>, trace: Arc<Trace>) {
        let start = &history.start;
        let lab = Lab::start(history.seed, start, trace.clone()).await;
        history.site.apply_to(&lab.testbed).await;
        let mut users = Users::new(lab.clone());
        for origin in start.running.iter().filter(|_| start.adopted) {
            // A VM is the last machine, and its host stays outside the pools.
            let unmanaged = lab
                .checker()
                .hosts
                .all
                .iter()
                .filter(|it| it.is_unmanaged())
                .count();
            let index = if *origin == Origin::ComposedVm {
                unmanaged - 1
            } else {
                0
            };
            users.run(Command::Adopt(index)).await;
        }
        users.run(Command::Apply).await;

        for step in &history.steps {
            trace.log(format_args!("STEP {}", flow_style(step)));
            lab.checker().hosts.aim = lab.network.aim(step.aimed);
            take_step(&lab, &mut users, &step.action).await;
            lab.checker().hosts.aim = None;
            users.processes.wait(step.then).await;
        }
        convergence::check(&lab, &mut users).await;
    }
}

async fn take_step(lab: &Lab, users: &mut Users, action: &Action) {
    match action {
        Action::User(UserAction::Edit(edit)) => lab.edit(edit),
        Action::User(UserAction::Update(edit)) => {
            lab.edit(edit);
            users.start(Command::Apply).await;
        }
        Action::User(UserAction::Revert) => lab.revert(),
        Action::User(UserAction::Wait) => {}
        Action::User(UserAction::Allow(risk)) => lab.checker().allowed.push(*risk),
        Action::User(UserAction::Interrupt) => users.processes.interrupt().await,
        Action::Command(command) => users.start(*command).await,
        Action::Other(action) => other_people::act(lab, *action).await,
        Action::Fault(fault) => faults::inject(lab, *fault),
        Action::Caller(caller) => lab.network.set_next_caller(*caller),
        Action::Network(fault) => lab.network.arm(*fault),
        Action::Forge { forge } => {
            *lab.forgery.lock().unwrap() = Some(forge.clone());
            if !forge.later {
                users.start(forge.command).await;
            }
        }
    }
}

#[test]
fn random_histories_keep_every_promise() {
    search::<MachinePools>();
}

#[test]
fn short_search_keeps_every_promise() {
    search_briefly::<MachinePools>();
}

#[test]
fn stored_histories_keep_every_promise() {
    replay_stored_histories::<MachinePools>();
}

#[test]
fn every_check_fails_on_a_fabricated_violation() {
    assert_every_check_can_fail::<MachinePools>();
}

#[test]
fn same_seed_gives_the_same_history() {
    assert_deterministic::<MachinePools>();
}

/// Each controller claims the machine with an annotation, and reads it back before acting.
#[test]
fn concurrent_controllers_restart_a_machine_once() {
    let steps = "
start: {document: [{field: pools/0/ready/port, to: 22}, {field: pools/0/repair/restart_after_s, to: 60}]}
steps:
  - {do: watch, then: {seconds: 0}}
  - {do: watch, then: {seconds: 0}}
  - {do: watch, then: {seconds: 0}}
  - {do: {stop_application: 0}, then: {seconds: 1200}}";
    for seed in 0..4 {
        let outcome = run::<MachinePools>(&History::parse(&format!("seed: {seed}{steps}")));
        let log = outcome.log.join("\n");
        assert_eq!(outcome.violations, [], "{log}");
        let counts = [" PowerOff ", " PowerOn "].map(|it| log.matches(it).count());
        assert_eq!(counts, [1, 1], "{log}");
    }
}

#[test]
fn every_operation_is_generated() {
    let methods = public_methods(include_str!("../../../src/pools/mod.rs"));
    let is_generated = |name: &str| {
        let source = concat!(include_str!("commands.rs"), include_str!("hooks.rs"));
        source.contains(&format!(".{name}(")) || source.contains(&format!("PoolDriver::{name}("))
    };
    let exceptions = [("from_env", "it only builds a client")];
    assert_covered(&methods, is_generated, &exceptions);
}

#[test]
fn every_document_field_is_edited() {
    let fields = schema_field_paths(include_str!(
        "../../../../lifecycle-core/schemas/pools-document.json"
    ));
    let is_generated = |path: &str| document::fields().iter().any(|(field, ..)| field == path);
    let exceptions = [
        (
            "/name",
            "a document with another name describes other pools",
        ),
        ("/schema_version", "it has only one valid value"),
    ];
    assert_covered(&fields, is_generated, &exceptions);
}
