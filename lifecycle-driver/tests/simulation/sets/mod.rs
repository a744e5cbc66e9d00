//! Histories with a directory of documents that is planned, applied and deleted as one set.
//!
//! The other scenarios check each document's own rules. This one checks the rules that span documents.

mod checker;
mod commands;
mod convergence;
mod directory;
mod lab;
mod steps;

use std::sync::Arc;

use proptest::prelude::*;

use self::commands::User;
use self::lab::Lab;
use self::steps::{Action, Apply, Command, Start, UserAction};
use crate::checks::Scope;
use crate::coverage::{assert_covered, public_methods};
use crate::edits::Field;
use crate::forgery::assert_every_check_can_fail;
use crate::history::{Step, flow_style};
use crate::search::{
    HistoryOf, Scenario, assert_deterministic, replay_stored_histories, search, search_briefly,
};
use crate::trace::Trace;

struct DocumentSets;

impl Scenario for DocumentSets {
    type Start = Start;
    type Action = Action;

    const NAME: &str = "sets";
    const SCOPE: Scope = Scope::Sets;
    const COUNTS: (u64, u64) = (32, 400);

    fn starts() -> impl Strategy<Value = Start> {
        steps::starts()
    }

    fn steps() -> impl Strategy<Value = Vec<Step<Action>>> {
        steps::any_steps()
    }

    fn fields() -> Vec<Field> {
        directory::fields()
    }

    async fn run(history: &HistoryOf<Self>, trace: Arc<Trace>) {
        let lab = Lab::start(history.seed, &history.start, trace.clone()).await;
        history.site.apply_to(&lab.testbed).await;
        let mut user = User::new(lab.clone());
        if !history.start.empty {
            user.run(Command::Apply(Apply::default())).await;
        }

        for step in &history.steps {
            trace.log(format_args!("STEP {}", flow_style(step)));
            take_step(&lab, &mut user, &step.action).await;
            user.processes.wait(step.then).await;
        }
        convergence::check(&lab, &mut user).await;
    }
}

async fn take_step(lab: &Lab, user: &mut User, action: &Action) {
    match action {
        Action::User(UserAction::Edit(edit)) => lab.edit(edit),
        Action::User(UserAction::Update(edit)) => {
            lab.edit(edit);
            user.start(Command::Apply(Apply::APPROVED)).await;
        }
        Action::User(UserAction::Interrupt) => user.processes.interrupt().await,
        Action::Command(command) => user.start(*command).await,
        Action::Other(action) => drop(lab.act(*action).await),
        Action::Caller(caller) => lab.network.set_next_caller(*caller),
        Action::Network(fault) => lab.network.arm(*fault),
        Action::Forge { forge } => {
            *lab.forgery.lock().unwrap() = Some(forge.clone());
            if !forge.later {
                user.start(forge.command).await;
            }
        }
    }
}

#[test]
fn random_histories_keep_every_promise() {
    search::<DocumentSets>();
}

#[test]
fn short_search_keeps_every_promise() {
    search_briefly::<DocumentSets>();
}

#[test]
fn stored_histories_keep_every_promise() {
    replay_stored_histories::<DocumentSets>();
}

#[test]
fn every_check_fails_on_a_fabricated_violation() {
    assert_every_check_can_fail::<DocumentSets>();
}

#[test]
fn same_seed_gives_the_same_history() {
    assert_deterministic::<DocumentSets>();
}

#[test]
fn every_operation_is_generated() {
    let methods = public_methods(include_str!("../../../src/set/drivers.rs"));
    let source = include_str!("commands.rs");
    assert_eq!(methods.len(), 5);
    assert_covered(
        &methods,
        |name| source.contains(&format!("driver.{name}(")),
        &[],
    );
}
