//! Histories with a Palette cluster and a private cloud gateway.

mod checker;
mod commands;
mod convergence;
mod documents;
mod interrupted_replacements;
mod lab;
mod other_people;
mod own_settings;
mod profiles;
mod steps;

use std::sync::Arc;

use proptest::prelude::*;
use testbed::palette::Trouble;

use self::commands::Users;
use self::documents::Subject;
use self::lab::Lab;
use self::steps::{Action, Apply, Command, OtherAction, Start, UserAction};
use crate::checks::Scope;
use crate::coverage::{assert_covered, public_methods, schema_field_paths};
use crate::edits::Field;
use crate::forgery::assert_every_check_can_fail;
use crate::history::{History, Step, flow_style};
use crate::processes::MINUTE;
use crate::search::{
    HistoryOf, Scenario, assert_deterministic, log_of_steps, replay_stored_histories, run, search,
    search_briefly,
};
use crate::trace::Trace;

struct PaletteClusters;

impl Scenario for PaletteClusters {
    type Start = Start;
    type Action = Action;

    const NAME: &str = "clusters";
    const SCOPE: Scope = Scope::Clusters;
    const COUNTS: (u64, u64) = (114, 800);

    fn starts() -> impl Strategy<Value = Start> {
        steps::starts()
    }

    fn steps() -> impl Strategy<Value = Vec<Step<Action>>> {
        steps::any_steps()
    }

    fn fields() -> Vec<Field> {
        documents::cluster_fields()
    }

    async fn run(history: &HistoryOf<Self>, trace: Arc<Trace>) {
        let lab = Lab::start(history.seed, &history.start, trace.clone()).await;
        history.site.apply_to(&lab.testbed).await;
        let mut users = Users::new(lab.clone());
        if history.start.own_gateway {
            users.run(Command::ApplyGateway(Apply::default())).await;
        }
        users.run(Command::Apply(Apply::default())).await;
        let is_running = lab
            .checker()
            .cluster(Subject::Cluster)
            .is_some_and(|it| it.state == "Running");
        if let Some(scope) = history.start.twin.filter(|_| is_running) {
            Box::pin(lab.create_twin(scope)).await;
        }

        for step in &history.steps {
            trace.log(format_args!("STEP {}", flow_style(step)));
            *lab.aim.lock().unwrap() = lab.network.aim(step.aimed);
            take_step(&lab, &mut users, &step.action).await;
            *lab.aim.lock().unwrap() = None;
            users.processes.wait(step.then).await;
        }
        users.access = steps::Access::Full;
        convergence::check(&lab, &mut users).await;
    }
}

async fn take_step(lab: &Lab, users: &mut Users, action: &Action) {
    match action {
        Action::User(UserAction::Edit(edit)) => lab.edit(Subject::Cluster, edit),
        Action::User(UserAction::EditGateway(edit)) => lab.edit(Subject::Gateway, edit),
        Action::User(UserAction::Update(edit)) => {
            lab.edit(Subject::Cluster, edit);
            users.start(Command::Apply(Apply::APPROVED)).await;
        }
        Action::User(UserAction::Try(edit)) => {
            let saved = lab.document(Subject::Cluster);
            lab.edit(Subject::Cluster, edit);
            users.start(Command::Apply(Apply::APPROVED)).await;
            lab.save_document(Subject::Cluster, saved);
        }
        Action::User(UserAction::UpdateGateway(edit)) => {
            lab.edit(Subject::Gateway, edit);
            users.start(Command::ApplyGateway(Apply::APPROVED)).await;
        }
        Action::User(UserAction::UpdateProfile(edit)) => {
            profiles::edit(lab, edit);
            users.start(Command::ApplyProfile).await;
        }
        Action::User(UserAction::Recreate) => {
            users.run(Command::Delete).await;
            users.start(Command::Apply(Apply::default())).await;
        }
        Action::User(UserAction::ResubmitAndAbort) => {
            users.run(Command::Delete).await;
            users.start(Command::Apply(Apply::default())).await;
            tokio::time::sleep(MINUTE).await;
            users.start(Command::Abort).await;
        }
        Action::User(UserAction::DeleteStuckCluster) => {
            other_people::act(lab, OtherAction::Trouble(Trouble::StuckDeletion)).await;
            users.start(Command::Delete).await;
            tokio::time::sleep(16 * MINUTE).await;
            users.start(Command::ForceDelete).await;
        }
        Action::User(UserAction::Revert) => lab.revert(),
        Action::User(UserAction::Wait) => {}
        Action::User(UserAction::Connect(access)) => users.access = *access,
        Action::User(UserAction::Interrupt) => users.processes.interrupt().await,
        Action::User(UserAction::EditToRemove(index)) => lab.edit_to_remove(*index),
        Action::Command(command @ Command::Elsewhere(_)) => users.run_elsewhere(*command).await,
        Action::Command(command) => users.start(*command).await,
        Action::Other(action) => other_people::act(lab, *action).await,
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
    search::<PaletteClusters>();
}

#[test]
fn short_search_keeps_every_promise() {
    search_briefly::<PaletteClusters>();
}

#[test]
fn stored_histories_keep_every_promise() {
    replay_stored_histories::<PaletteClusters>();
}

#[test]
fn every_check_fails_on_a_fabricated_violation() {
    assert_every_check_can_fail::<PaletteClusters>();
}

#[test]
fn same_seed_gives_the_same_history() {
    assert_deterministic::<PaletteClusters>();
}

#[test]
fn plan_warns_that_a_removed_pool_is_replaced_first() {
    let log = log_of_steps::<PaletteClusters>(
        "
start: {}
steps:
  - {do: {edit: {field: workers/0/name, to: batch}}}
  - {do: {update: {field: cluster_profile/version, to: '1.1.0'}}}",
    );
    assert!(
        log.contains("may replace the nodes of pool \"workers\" before the pool is removed"),
        "{log}"
    );
}

#[test]
fn plan_allocates_a_machine_for_a_node_that_is_being_removed() {
    let history = include_str!("../histories/clusters/pool-grows-while-a-node-is-drained.yaml");
    let log = run::<PaletteClusters>(&History::parse(history))
        .log
        .join("\n");
    let (_, saved_run) = log.split_once("starts run_saved_plan").unwrap();
    let summary = saved_run
        .lines()
        .find(|it| it.starts_with("Plan: "))
        .unwrap();
    assert!(summary.starts_with("Plan: 1 node to add"), "{log}");
}

#[test]
fn update_does_not_approve_an_upgrade_that_its_document_cannot_revert() {
    let history =
        include_str!("../histories/clusters/upgrade-by-another-user-during-an-update.yaml")
            .replace("max_lost, to: 1", "max_lost, to: 9");
    let log = run::<PaletteClusters>(&History::parse(&history))
        .log
        .join("\n");
    let (steps, _) = log.split_once("END of faults").unwrap();
    assert!(steps.contains("#2 fails with PLAN_CHANGED"), "{log}");
    assert!(!steps.contains("repave/approve"), "{log}");
}

#[test]
fn creation_reports_a_pool_that_another_client_has_added() {
    let history = include_str!("../histories/clusters/pool-added-while-the-creation-waits.yaml");
    let log = run::<PaletteClusters>(&History::parse(history))
        .log
        .join("\n");
    assert!(
        log.lines()
            .any(|it| it.contains("W_CONCURRENT_CHANGE") && it.contains("canary")),
        "{log}"
    );
}

#[test]
fn apply_says_that_the_gateway_of_a_cloud_account_is_gone() {
    let history = include_str!("../histories/clusters/cloud-account-outlives-its-gateway.yaml");
    let history = format!("{history}  - {{do: {{apply: {{approve: true}}}}}}\n");
    let log = run::<PaletteClusters>(&History::parse(&history))
        .log
        .join("\n");
    assert!(log.contains("the account's gateway was not found"), "{log}");
}

#[test]
fn every_operation_is_generated() {
    let mut methods = public_methods(include_str!("../../../src/palette/driver.rs"));
    methods.extend(public_methods(include_str!(
        "../../../src/driver_methods.rs"
    )));
    methods.extend(public_methods(include_str!(
        "../../../src/palette/profile_document/driver.rs"
    )));
    let source = String::from_iter(
        concat!(
            include_str!("commands.rs"),
            include_str!("other_people.rs"),
            include_str!("profiles.rs")
        )
        .split_whitespace(),
    );
    let is_generated = |name: &str| {
        ["driver.", "workers.", ").", "=Driver::", "=>Driver::"]
            .iter()
            .any(|it| source.contains(&format!("{it}{name}(")))
    };
    let builds_a_driver = [
        "cluster_api",
        "for_gateway",
        "from_env",
        "maas_api_key",
        "policy",
    ];
    let changes_nothing = [
        "gateway_question",
        "gateway_wizard",
        "profile_options",
        "vendor_installers",
    ];
    let mut exceptions = Vec::from(builds_a_driver.map(|name| (name, "it only builds a driver")));
    exceptions.extend(changes_nothing.map(|name| (name, "it only builds a document or a text")));
    assert_covered(&methods, is_generated, &exceptions);
}

fn assert_fields_covered(schema: &str, fields: &[Field], exceptions: &[(&str, &str)]) {
    let is_generated = |path: &str| fields.iter().any(|(field, ..)| field == path);
    let common = [
        (
            "/name",
            "a document with another name describes something else",
        ),
        ("/schema_version", "it has only one valid value"),
    ];
    assert_covered(
        &schema_field_paths(schema),
        is_generated,
        &[&common, exceptions].concat(),
    );
}

#[test]
fn every_field_of_a_cluster_is_edited() {
    let fields = [
        documents::cluster_fields(),
        documents::fixed_cluster_fields(),
    ]
    .concat();
    let exceptions = [
        (
            "/cluster_profile/uid",
            "it is another way to write `name` and `version`",
        ),
        (
            "/cluster_profile/secret_variables",
            "it reads the environment of the test",
        ),
    ];
    let schema = include_str!("../../../../lifecycle-core/schemas/cluster-document.json");
    assert_fields_covered(schema, &fields, &exceptions);
}

#[test]
fn every_field_of_a_gateway_is_edited() {
    let exceptions = [
        (
            "/palette",
            "it makes the driver build a client with real sockets",
        ),
        (
            "/maas",
            "it makes the driver build a client with real sockets",
        ),
        ("/image_registry", "only the vendor's installer uses it"),
        (
            "/proxy/ca_certificate",
            "only the vendor's installer uses it",
        ),
        (
            "/proxy/user",
            "its password reads the environment of the test",
        ),
        ("/proxy/password", "it reads the environment of the test"),
        ("/ubuntu_pro_token", "only the vendor's installer uses it"),
    ];
    let schema = include_str!("../../../../lifecycle-core/schemas/gateway-document.json");
    assert_fields_covered(schema, &documents::gateway_fields(), &exceptions);
}

#[test]
fn every_field_of_a_profile_is_edited() {
    let schema = include_str!("../../../../lifecycle-core/schemas/profile-document.json");
    assert_fields_covered(schema, &profiles::profile_fields(), &[]);
}
