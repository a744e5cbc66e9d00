//! The start states and steps of histories with machine pools.
//!
//! A number that selects a machine is an index into the machines to which the step applies, such as the members. It
//! wraps around, so that a step keeps its meaning while a history shrinks.

use proptest::prelude::*;
use proptest::sample::select;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::document::fields;
use crate::callers::Caller;
use crate::edits::Edit;
use crate::forgery::Forgery;
use crate::history::{Source, Step, is_default, on_machine, one_of, steps, wrap};
use crate::network::NetworkFault;
use lifecycle_driver::Risk;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Start {
    #[serde(skip_serializing_if = "is_default")]
    pub(super) kubernetes: Kubernetes,
    /// Edits of the first document, which has the pools `web` of size 2 and `db` of size 0.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) document: Vec<Edit>,
    /// Machines that are running before the first `apply`.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) running: Vec<Origin>,
    /// Whether the running machines are adopted before the first `apply`.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) adopted: bool,
    /// Whether one free machine has no power control.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) manual_power: bool,
    /// Whether a release has finished when its response arrives, as on a real MAAS with a fast BMC.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) instant_release: bool,
    /// The time that an evicted pod takes to terminate.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) termination_seconds: i64,
    /// The duration of every hook, if commands have hooks.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) hook_seconds: Option<u64>,
    /// The change of daylight saving time in Berlin that the history begins shortly before.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) clock_change: Option<ClockChange>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum ClockChange {
    Forward,
    Back,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Kubernetes {
    #[default]
    None,
    WithProviderIds,
    /// Nodes have only their name and address.
    WithAddresses,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Origin {
    DeployedByHand,
    /// Added to MAAS with `deployed=true`, so MAAS knows neither its hardware nor its OS.
    Enlisted,
    VmHost,
    /// Composed for an allocation, on the machine that a `DeployedByHand` would have been. A release deletes it.
    ComposedVm,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Action {
    User(UserAction),
    Command(Command),
    Other(OtherAction),
    Fault(Fault),
    Network(NetworkFault),
    Caller(Caller),
    Forge { forge: Forgery<Command> },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum UserAction {
    Edit(Edit),
    /// Edits the document, and runs `apply`.
    Update(Edit),
    /// Kills the oldest running command.
    Interrupt,
    /// Undoes every edit of the document, including those of the start state.
    Revert,
    /// Accepts a risk in every later command.
    Allow(Risk),
    /// Only lets time pass.
    Wait,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Command {
    Apply,
    ApplyWithMaxLost(u32),
    ApplyIgnoringWindows,
    Watch,
    SavePlan(Purpose),
    /// Runs the command of the last saved plan, with the document of that time.
    RunSavedPlan,
    /// Applies a document whose pools have changed since the last plan was saved, with that plan.
    RunOutdatedPlan,
    /// These two are connected to another region, with the same document and kubeconfig.
    RunSavedPlanElsewhere,
    DeleteElsewhere,
    /// Deploys this many machines with the MAAS client, and releases them.
    Borrow(u32),
    /// Creates a Palette cluster of two machines in the same region.
    ApplyCluster,
    DeleteCluster,
    Scale(u32),
    Remove(usize),
    Readmit(usize),
    Adopt(usize),
    Disown(usize),
    Service(Service),
    Repair,
    RepairMachine(usize),
    /// `repair HOSTNAME`, which has no document.
    RepairHostname(usize),
    WatchRepairs,
    Pause,
    Resume,
    BeginMaintenance(usize),
    EndMaintenance(usize),
    /// Describes the pools, and plans the result.
    Describe,
    /// Runs every command that only reads.
    Inspect,
    DeleteByName,
    Delete,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Purpose {
    Apply,
    Service,
    Delete,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Service {
    #[serde(skip_serializing_if = "is_default")]
    pub(super) test: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) max_parallel: Option<u32>,
    /// Restricts the run to one pool of the document.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) pool: Option<usize>,
    /// Restricts the run to one member.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) machine: Option<usize>,
}

/// What other people do in MAAS and Kubernetes.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum OtherAction {
    Lock(usize),
    Unlock(usize),
    Rename(usize),
    PowerOff(usize),
    PowerOn(usize),
    /// Adds the maintenance tag in MAAS, in one request. A number above 2 selects a free machine.
    TagForMaintenance(usize),
    MarkBroken(usize),
    MarkFixed(usize),
    /// Deletes one of the tags that palette-maas has created.
    DeleteTag(usize),
    /// Gives a member a tag, a description and an annotation, its node a label and a taint, and its pool's tag a
    /// comment.
    Customize(usize),
    /// Gives a node only the label, or only the taint.
    Label(usize),
    Taint(usize),
    Cordon(usize),
    Uncordon(usize),
    TaintOutOfService(usize),
    RequestRestart(usize),
    RequestReplacement(usize),
    BlockEvictions(bool),
    AllocateAsOtherUser(usize),
    /// Like `AllocateAsOtherUser`, with the agent name and the annotations of a member.
    Impersonate(usize),
    /// Releases a member in MAAS.
    ReleaseMember(usize),
    ReleaseAsOtherUser(usize),
    EraseOnRelease(bool),
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Fault {
    /// No rack controller reaches the BMC of a member.
    LoseBmc(usize),
    /// The BMC of any machine stops responding.
    FailBmc(usize),
    RestoreBmcs,
    /// Every machine's next deployment fails, if its index is a multiple of this number plus one.
    FailDeployments(usize),
    FailTests(usize),
    /// A member stops responding until its next boot.
    Hang(usize),
    /// A member stops responding until it is deployed again.
    Corrupt(usize),
    /// A member fails its port check and its `is_ready` hook until its next boot, but its node stays Ready.
    StopApplication(usize),
    /// The application of the next new machines never starts, but their nodes become Ready. The number adds machines.
    BreakApplication(usize),
    /// A member stops responding. After each boot its node reports the boot, and is not Ready.
    BreakKubelet(usize),
    FailNextHook,
    FailHook(HookFault),
    /// The next deployment, and this many more, give a Node that is Ready and has no pod network.
    BreakNetwork(usize),
    /// The next deployment, and this many more, give a Node that is Ready and keeps a taint which repels pods.
    TaintNewNodes(usize),
    /// The API server responds with 503 for this many seconds.
    KubernetesOutage(i64),
    /// An unreachable Node from an earlier installation has the name of a free machine.
    StaleNode(usize),
    /// An unreachable Node of a retired machine has the address of a member.
    ReuseAddress(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Hook {
    BeforeRelease,
    AfterDeploy,
    BeforeService,
    AfterService,
}

/// By default, the next call of any hook fails before it has changed the load balancer.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct HookFault {
    pub(super) hook: Option<Hook>,
    pub(super) after_effect: bool,
    pub(super) always: bool,
    /// Whether it fails only for the first machine that it is called for.
    pub(super) one_machine: bool,
}

fn hook_faults() -> impl Strategy<Value = HookFault> {
    use Hook::*;
    let hook = proptest::option::of(select(&[
        BeforeRelease,
        AfterDeploy,
        BeforeService,
        AfterService,
    ]));
    (hook, [proptest::bool::ANY; 3]).prop_map(|(hook, [after_effect, always, one_machine])| {
        HookFault {
            hook,
            after_effect,
            always,
            one_machine,
        }
    })
}

pub(super) fn starts() -> impl Strategy<Value = Start> {
    let kubernetes = select(&[
        Kubernetes::None,
        Kubernetes::WithProviderIds,
        Kubernetes::WithAddresses,
    ]);
    let features = vec![
        Edit::new("pools/0/size", json!(3)),
        Edit::new("pools/0/rolling_update", json!("contract_first")),
        Edit::new("pools/0/keep_disks", json!(["sdb"])),
        Edit::new("pools/0/min_size", json!(1)),
        Edit::new("pools/0/ready/port", json!(22)),
        Edit::new("pools/0/ready/replace_after_s", json!(1200)),
        Edit::new("pools/0/repair/restart_after_s", json!(60)),
        Edit::new("pools/1/size", json!(1)),
        Edit::new("pools/0/repair/fence", json!(true)),
        Edit::new("maintenance_windows/0/duration_s", json!(2400)),
    ];
    let features = Vec::from_iter(
        features
            .into_iter()
            .map(|it| proptest::option::weighted(0.35, Just(it))),
    );
    let document = (
        features,
        proptest::collection::vec(Edit::of(fields()), 0..3),
    )
        .prop_map(|(features, edits)| features.into_iter().flatten().chain(edits).collect());
    let origin = prop_oneof![6 => Just(Origin::DeployedByHand), 1 => Just(Origin::Enlisted), 1 => Just(Origin::VmHost), 1 => Just(Origin::ComposedVm)];
    let running = proptest::collection::vec(origin, 0..3);
    let hooks = proptest::option::of(select(&[0, 100, 400]));
    (
        kubernetes,
        document,
        running,
        proptest::bool::weighted(0.6),
        proptest::bool::weighted(0.25),
        proptest::bool::weighted(0.3),
        select(&[0, 0, 30, 100]),
        hooks,
        proptest::option::of(select(&[ClockChange::Forward, ClockChange::Back])),
    )
        .prop_map(
            |(
                kubernetes,
                document,
                running,
                adopted,
                manual_power,
                instant_release,
                termination_seconds,
                hook_seconds,
                clock_change,
            )| {
                Start {
                    kubernetes,
                    document,
                    running,
                    adopted,
                    manual_power,
                    instant_release,
                    termination_seconds,
                    hook_seconds,
                    clock_change,
                }
            },
        )
}

fn commands() -> Vec<Source<Command>> {
    use Command::*;
    let service = (
        proptest::bool::weighted(0.3),
        select(&[None, None, Some(2)]),
        select(&[
            (None, None),
            (None, Some(1)),
            (Some(0), None),
            (Some(1), None),
        ]),
    );
    let service = service.prop_map(|(test, max_parallel, (pool, machine))| {
        Service(self::Service {
            test,
            max_parallel,
            pool,
            machine,
        })
    });
    let plans = [
        Purpose::Apply,
        Purpose::Apply,
        Purpose::Service,
        Purpose::Delete,
    ]
    .map(SavePlan);
    vec![
        one_of(
            2,
            &[
                ApplyWithMaxLost(0),
                ApplyWithMaxLost(1),
                ApplyIgnoringWindows,
            ],
        ),
        one_of(3, &[Watch]),
        one_of(
            8,
            &[
                &plans[..],
                &[RunSavedPlan; 4],
                &[RunOutdatedPlan, RunSavedPlanElsewhere],
            ]
            .concat(),
        ),
        one_of(2, &[Borrow(1), Borrow(3)]),
        one_of(2, &[ApplyCluster, ApplyCluster, DeleteCluster]),
        one_of(4, &[Scale(1), Scale(2), Scale(3)]),
        on_machine(4, &[Remove, Remove, Readmit]),
        on_machine(4, &[Adopt, Disown]),
        (6, service.boxed()),
        one_of(4, &[Repair, Repair, WatchRepairs]),
        on_machine(3, &[RepairMachine, RepairMachine, RepairHostname]),
        one_of(4, &[Pause, Resume]),
        on_machine(4, &[BeginMaintenance, EndMaintenance]),
        one_of(2, &[Describe, Inspect]),
        one_of(
            2,
            &[Delete, Delete, DeleteByName, DeleteByName, DeleteElsewhere],
        ),
    ]
}

fn other_actions() -> Vec<Source<OtherAction>> {
    use OtherAction::*;
    vec![
        on_machine(4, &[Lock, Unlock]),
        on_machine(2, &[Rename]),
        on_machine(2, &[Impersonate, ReleaseMember]),
        on_machine(4, &[PowerOff, PowerOff, PowerOn]),
        on_machine(1, &[TagForMaintenance]),
        on_machine(3, &[MarkBroken, MarkFixed]),
        on_machine(2, &[DeleteTag]),
        on_machine(3, &[Customize, Customize, Label, Taint]),
        on_machine(
            5,
            &[
                Cordon,
                Cordon,
                Uncordon,
                Uncordon,
                Uncordon,
                TaintOutOfService,
            ],
        ),
        on_machine(3, &[RequestRestart, RequestReplacement]),
        one_of(3, &[BlockEvictions(true), BlockEvictions(false)]),
        on_machine(
            3,
            &[AllocateAsOtherUser, AllocateAsOtherUser, ReleaseAsOtherUser],
        ),
        one_of(
            2,
            &[
                EraseOnRelease(true),
                EraseOnRelease(true),
                EraseOnRelease(false),
            ],
        ),
    ]
}

fn faults() -> Vec<Source<Fault>> {
    use Fault::*;
    vec![
        on_machine(4, &[LoseBmc, FailBmc, |_| RestoreBmcs, |_| RestoreBmcs]),
        on_machine(2, &[FailDeployments, FailTests]),
        on_machine(
            4,
            &[Hang, Corrupt, StopApplication, BreakKubelet, |_| {
                BreakApplication(0)
            }],
        ),
        one_of(1, &[FailNextHook]),
        (2, hook_faults().prop_map(FailHook).boxed()),
        on_machine(2, &[BreakNetwork, TaintNewNodes]),
        one_of(2, &[20, 400, 2000].map(KubernetesOutage)),
        on_machine(2, &[StaleNode, ReuseAddress]),
    ]
}

pub(super) fn any_steps() -> impl Strategy<Value = Vec<Step<Action>>> {
    let common = vec![
        (4, Just(Action::Command(Command::Apply)).boxed()),
        (
            7,
            Edit::of(fields())
                .prop_map(|it| Action::User(UserAction::Update(it)))
                .boxed(),
        ),
        (
            3,
            Edit::of(fields())
                .prop_map(|it| Action::User(UserAction::Edit(it)))
                .boxed(),
        ),
    ];
    let optional = [
        vec![one_of(3, &[Action::User(UserAction::Interrupt)])],
        vec![one_of(
            4,
            &[Risk::DataLoss, Risk::NoDrain].map(|it| Action::User(UserAction::Allow(it))),
        )],
        wrap(commands(), Action::Command),
        wrap(other_actions(), Action::Other),
        wrap(faults(), Action::Fault),
        wrap(NetworkFault::sources(), Action::Network),
        wrap(Caller::sources(), Action::Caller),
    ];
    steps(common, optional.concat())
}
