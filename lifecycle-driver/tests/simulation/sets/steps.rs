//! The start states and steps of histories with a set of documents.

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::directory::fields;
use crate::callers::Caller;
use crate::edits::Edit;
use crate::forgery::Forgery;
use crate::history::{Step, is_default, on_machine, one_of, steps, wrap};
use crate::network::NetworkFault;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Start {
    /// The number of free machines. Default: all usable machines of the inventory.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) machines: Option<usize>,
    /// Whether the steps begin without a first `apply`.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) empty: bool,
    /// Whether MAAS erases released machines. The directory then starts without the pool that keeps a disk.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) erases: bool,
    /// The edits of the directory.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) document: Vec<Edit>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Action {
    User(UserAction),
    Command(Command),
    Other(OtherAction),
    Network(NetworkFault),
    Caller(Caller),
    Forge { forge: Forgery<Command> },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum UserAction {
    Edit(Edit),
    /// Edits the directory, and applies it with approval.
    Update(Edit),
    Interrupt,
}

/// A command for the whole directory. A pipeline runs one at a time, so each interrupts its predecessor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Command {
    Check,
    Apply(Apply),
    Delete,
    SavePlan,
    SaveDeletionPlan,
    /// Runs the saved plan with the directory as it is now.
    RunSavedPlan,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Apply {
    #[serde(skip_serializing_if = "is_default")]
    pub(super) approve: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) max_lost: Option<u32>,
}

impl Apply {
    pub(super) const APPROVED: Self = Self {
        approve: true,
        max_lost: None,
    };
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum OtherAction {
    /// Allocates a free machine that has no kept disk.
    Allocate(usize),
    Release(usize),
    /// Locks a machine of the set, which blocks its release.
    Lock(usize),
    Unlock(usize),
    /// Publishes a version of the profile that is higher than every other.
    PublishProfile,
    /// Approves a pending repave in Palette.
    ApproveRepave,
    /// Gives a cluster a pack that fails, for half an hour.
    FailPack(usize),
    SlowPacks(usize),
    /// Makes the deployments of a cluster fail, for half an hour.
    FailDeployments(usize),
    /// Cuts the power of a cluster's node.
    PowerOff(usize),
    PowerOn(usize),
}

pub(super) fn starts() -> impl Strategy<Value = Start> {
    let machines = select(&[None, Some(4), Some(5), Some(6), Some(7), Some(8)]);
    let edits = proptest::collection::vec(Edit::of(fields()), 0..3);
    let options = [
        Edit::new("run/concurrency", json!(5)),
        Edit::new("run/fail_fast", json!(true)),
        Edit::new("with/blog", json!(true)),
    ];
    let options = subsequence(options.to_vec(), 0..=3);
    let sometimes = || proptest::bool::weighted(0.2);

    (machines, sometimes(), sometimes(), options, edits).prop_map(
        |(machines, empty, erases, options, edits)| Start {
            machines,
            empty,
            erases,
            document: [options, edits].concat(),
        },
    )
}

pub(super) fn any_steps() -> impl Strategy<Value = Vec<Step<Action>>> {
    let edit = |action: fn(Edit) -> UserAction| {
        let edits = Edit::of(fields());
        edits.prop_map(move |it| Action::User(action(it))).boxed()
    };
    let apply = (
        proptest::bool::weighted(0.7),
        select(&[None, None, Some(0), Some(1), Some(2), Some(3)]),
    );
    let apply = apply.prop_map(|(approve, max_lost)| Command::Apply(Apply { approve, max_lost }));
    let common = vec![
        (6, apply.prop_map(Action::Command).boxed()),
        (3, edit(UserAction::Update)),
        (8, edit(UserAction::Edit)),
    ];

    let saved_plans = [
        Command::SavePlan,
        Command::SavePlan,
        Command::RunSavedPlan,
        Command::RunSavedPlan,
    ];
    let deletions = [
        Command::Delete,
        Command::SaveDeletionPlan,
        Command::RunSavedPlan,
    ];
    let commands = vec![
        one_of(8, &saved_plans),
        one_of(3, &deletions),
        one_of(1, &[Command::Check]),
    ];
    let other_people = vec![
        on_machine(3, &[OtherAction::Allocate, OtherAction::Release]),
        on_machine(2, &[OtherAction::Lock, OtherAction::Unlock]),
        one_of(
            2,
            &[OtherAction::PublishProfile, OtherAction::ApproveRepave],
        ),
        on_machine(
            2,
            &[
                OtherAction::FailPack,
                OtherAction::SlowPacks,
                OtherAction::FailDeployments,
            ],
        ),
        on_machine(2, &[OtherAction::PowerOff, OtherAction::PowerOn]),
    ];
    let optional = [
        vec![one_of(3, &[Action::User(UserAction::Interrupt)])],
        wrap(commands, Action::Command),
        wrap(other_people, Action::Other),
        wrap(NetworkFault::sources(), Action::Network),
        wrap(Caller::sources(), Action::Caller),
    ];
    steps(common, optional.concat())
}
