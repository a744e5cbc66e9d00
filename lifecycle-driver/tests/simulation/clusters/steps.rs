//! The start states and steps of histories with a Palette cluster. A number selects a node, and wraps around.

use lifecycle_driver::ReplaceOptions;
use proptest::prelude::*;
use serde::{Deserialize, Serialize};
use serde_json::json;
use testbed::palette::Trouble;

use super::documents::{
    Subject, cluster_fields, fixed_cluster_fields, gateway_fields, gateway_pack_fields,
};
use super::own_settings::OwnSetting;
use super::profiles::profile_fields;
use crate::callers::Caller;
use crate::edits::Edit;
use crate::forgery::Forgery;
use crate::history::{Source, Step, is_default, on_machine, one_of, steps, wrap};
use crate::network::NetworkFault;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Start {
    /// Whether the cluster uses a gateway that our users install.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) own_gateway: bool,
    /// Where another team has a cluster and a cloud account with the same names as ours.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) twin: Option<TwinScope>,
    /// Whether a release has finished when its response arrives.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) instant_release: bool,
    /// Edits of the first document, which has one control plane node and two workers.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) document: Vec<Edit>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) gateway: Vec<Edit>,
    /// The reported behaviours of Palette that replace the assumed ones.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) rules: Vec<Edit>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum TwinScope {
    Tenant,
    OtherProject,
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
    EditGateway(Edit),
    /// Edits the cluster's document, and applies it with approval.
    Update(Edit),
    /// Like `Update`, but the edit is not saved.
    Try(Edit),
    /// Edits the gateway's document, and applies it with approval.
    UpdateGateway(Edit),
    /// Edits the profile document, and applies it.
    UpdateProfile(Edit),
    /// Deletes the cluster, and creates it again.
    Recreate,
    /// Deletes the cluster, submits it again, and aborts that.
    ResubmitAndAbort,
    /// Deletes the cluster while Palette cannot, and then force-deletes it.
    DeleteStuckCluster,
    /// Lists this worker in `remove_first`, and lowers the size of its pool by one.
    EditToRemove(usize),
    Interrupt,
    /// Undoes every edit of the document, including those of the start state.
    Revert,
    /// Changes the access of all later commands.
    Connect(Access),
    /// Only lets time pass.
    Wait,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Replace {
    /// One of the cluster's nodes. Without it, the command replaces the first worker pool.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) node: Option<usize>,
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) keep_out: bool,
    /// Cancels the unfinished replacements instead.
    #[serde(skip_serializing_if = "is_default")]
    pub(crate) cancel: bool,
}

impl Replace {
    /// `nodes` are the names of the cluster's nodes.
    pub(super) fn to_options(self, nodes: &[String], pool: &str) -> ReplaceOptions {
        let mut options = ReplaceOptions::new().approve_repave(true);
        options.keep_out = self.keep_out.then(|| "a fan is noisy".to_owned());
        match self.node.filter(|_| !nodes.is_empty()) {
            Some(index) => options.nodes.push(nodes[index % nodes.len()].clone()),
            None => options.pool = Some(pool.to_owned()),
        }
        options
    }

    const ALL: [Self; 4] = [
        Self {
            node: None,
            keep_out: false,
            cancel: false,
        },
        Self {
            node: Some(0),
            keep_out: false,
            cancel: false,
        },
        Self {
            node: Some(1),
            keep_out: false,
            cancel: false,
        },
        Self {
            node: Some(2),
            keep_out: true,
            cancel: false,
        },
    ];
}

/// The access of our users to MAAS.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Access {
    #[default]
    Full,
    /// The API key is that of an ordinary user, from whom MAAS hides the machines of the cloud account's user.
    OrdinaryUser,
    /// MAAS is not configured.
    PaletteOnly,
    /// MAAS is configured, and the user has chosen to skip it.
    WithoutMaas,
}

impl Access {
    pub(super) const fn has_maas(self) -> bool {
        matches!(self, Self::Full | Self::OrdinaryUser)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Command {
    Apply(Apply),
    ApplyGateway(Apply),
    SavePlan(Subject),
    SavePruningPlan,
    SaveDeletionPlan,
    /// Runs the command of the last saved plan, with the document of that time.
    RunSavedPlan,
    Scale(u32),
    ResizeGateway(u32),
    UpgradeGateway,
    Service,
    /// Repairs the unhealthy workers, or restarts one worker.
    Repair(Option<usize>),
    Replace(Replace),
    /// Repeats the last unfinished `replace` that keeps a machine out.
    ResumeReplacement,
    /// Describes the cluster, and plans the result.
    Describe,
    /// Runs every command that only reads.
    Inspect,
    Delete,
    Abort,
    ForceDelete,
    DeleteGateway,
    ApplyProfile,
    DeleteProfile,
    AcceptUpdates(Subject),
    /// Runs a command with the same Palette and another MAAS region.
    Elsewhere(Remote),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Remote {
    Apply,
    Scale,
    Service,
    Repair,
    Delete,
}

impl Remote {
    const ALL: [Self; 5] = [
        Self::Apply,
        Self::Scale,
        Self::Service,
        Self::Repair,
        Self::Delete,
    ];

    pub(super) const fn command(self) -> Command {
        match self {
            Self::Apply => Command::Apply(Apply::APPROVED),
            Self::Scale => Command::Scale(1),
            Self::Service => Command::Service,
            Self::Repair => Command::Repair(Some(0)),
            Self::Delete => Command::Delete,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Apply {
    #[serde(skip_serializing_if = "is_default")]
    pub(super) approve: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) max_lost: Option<u32>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) prune: bool,
}

impl Apply {
    pub(super) const APPROVED: Self = Self {
        approve: true,
        max_lost: None,
        prune: false,
    };
    pub(super) const PRUNING: Self = Self {
        prune: true,
        ..Self::APPROVED
    };
}

/// What other people do in Palette and MAAS, and what fails there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum OtherAction {
    /// Gives the cluster an annotation, an add-on profile, a namespace and a role binding, and its pools some settings.
    /// No document has them.
    Customize,
    /// Overrides a value and a variable of the add-on that the document lists, and attaches a manifest to its pack.
    CustomizeAddOn,
    /// Changes a setting for which a document has a field.
    Set(OwnSetting),
    Resize(u32),
    /// Selects the newer cluster profile, which leaves a repave pending.
    UpgradeProfile,
    /// Publishes this MTU in both versions of the cluster profile, which gives the cluster a pending update.
    EditProfile(u32),
    OfferGatewayUpgrade,
    ApproveRepave,
    DeleteNode(usize),
    Lock(usize),
    Unlock(usize),
    PowerOff(usize),
    BeginMaintenance(usize),
    /// Like `BeginMaintenance`, but only for a worker.
    MaintainWorker(usize),
    MaintainGateway(usize),
    EndMaintenance(usize),
    AllocateAsOtherUser(usize),
    FailDeployment(usize),
    /// Makes a free machine an arm64 machine, which no document accepts.
    ChangeArchitecture(usize),
    RestoreArchitecture(usize),
    /// Makes the BMC of a worker unreachable, so that MAAS cannot release its machine.
    LoseWorkerBmc(usize),
    LoseGatewayBmc(usize),
    RestoreBmcs,
    /// A failure that lasts half an hour.
    Trouble(Trouble),
}

pub(super) fn starts() -> impl Strategy<Value = Start> {
    let document = proptest::collection::vec(Edit::of(cluster_fields()), 0..5);
    let gateway = proptest::collection::vec(Edit::of(gateway_pack_fields()), 0..3);
    let switches = [
        "lists_profiles_without_updates",
        "masks_defaults",
        "omits_node_ready",
        "removes_unnamed_packs",
        "repave_stalls_deletion",
        "repushes_packs",
        "repaves_only_for_node_values",
        "delays_gateway_cluster",
        "hides_new_clusters",
        "lists_deleted_machines",
        "omits_account_name",
        "omits_cluster_health",
        "omits_gateway_annotation",
        "omits_gateway_ready",
        "omits_repave_status",
        "search_lags",
        "every_repave_needs_approval",
        "limits_cluster_names",
        "autoscaled_size_stays",
        "summaries_name_one_profile",
        "names_pending_nodes",
    ];
    let mut rules = Vec::from(switches.map(|name| (name.to_owned(), 1, json!([true]))));
    rules.extend([
        ("validation_status".to_owned(), 1, json!([403, 404, 500])),
        ("events_status".to_owned(), 1, json!([403, 500])),
        ("gateway_reads".to_owned(), 1, json!(["project", "tenant"])),
        (
            "gateway_resize".to_owned(),
            1,
            json!(["cloud_config", "node_pool"]),
        ),
        // The driver then applies the manifest to a bootstrap cluster.
        ("applies_manifests".to_owned(), 3, json!([false])),
        ("annotations".to_owned(), 2, json!(["merge", "drop"])),
        ("gateways_have_proxy_values".to_owned(), 1, json!([false])),
    ]);
    let rules = proptest::collection::vec(Edit::of(rules), 0..10);
    let twin = proptest::option::weighted(
        0.2,
        proptest::sample::select(&[TwinScope::Tenant, TwinScope::OtherProject]),
    );
    let chance = proptest::bool::weighted;

    (chance(0.3), twin, chance(0.3), document, gateway, rules).prop_map(
        |(own_gateway, twin, instant_release, document, gateway, rules)| Start {
            own_gateway,
            twin,
            instant_release,
            document,
            gateway,
            rules,
        },
    )
}

fn commands() -> Vec<Source<Command>> {
    use Command::*;
    let limited = |limit| {
        Apply(self::Apply {
            max_lost: Some(limit),
            ..self::Apply::APPROVED
        })
    };
    vec![
        one_of(3, &[limited(0), limited(1), limited(2)]),
        one_of(
            2,
            &[Apply(self::Apply::default()), Apply(self::Apply::APPROVED)],
        ),
        one_of(
            8,
            &[
                SavePlan(Subject::Cluster),
                SavePlan(Subject::Cluster),
                SaveDeletionPlan,
                RunSavedPlan,
                RunSavedPlan,
                RunSavedPlan,
            ],
        ),
        one_of(3, &[Apply(self::Apply::PRUNING), SavePruningPlan]),
        one_of(4, &[Scale(1), Scale(2), Scale(3)]),
        one_of(4, &[Service]),
        one_of(3, &[Repair(None), Repair(Some(0)), Repair(Some(1))]),
        one_of(3, &self::Replace::ALL.map(Replace)),
        one_of(3, &[Describe, Inspect]),
        one_of(1, &Remote::ALL.map(Elsewhere)),
        one_of(
            3,
            &[
                Delete,
                Delete,
                Abort,
                ForceDelete,
                Apply(self::Apply::default()),
            ],
        ),
    ]
}

fn gateway_steps() -> Source<Action> {
    use Command::*;
    let commands = [
        ApplyGateway(self::Apply::default()),
        ApplyGateway(self::Apply::APPROVED),
        ApplyGateway(self::Apply::APPROVED),
        SavePlan(Subject::Gateway),
        ResizeGateway(1),
        ResizeGateway(3),
        RunSavedPlan,
        DeleteGateway,
    ];
    let edit = |action: fn(Edit) -> UserAction| {
        Edit::of(gateway_fields()).prop_map(move |it| Action::User(action(it)))
    };
    let actions = prop_oneof![
        1 => edit(UserAction::EditGateway),
        1 => edit(UserAction::UpdateGateway),
        2 => one_of(1, &commands).1.prop_map(Action::Command),
    ];
    (13, actions.boxed())
}

fn other_actions() -> Vec<Source<OtherAction>> {
    use OtherAction::*;
    use testbed::palette::Trouble::*;
    let troubles = [
        StuckDeletion,
        FailedDeployments,
        SilentAgent,
        FailedPack,
        ExpiredCredentials,
        GatewayDown,
        GatewayRestarting,
    ];
    vec![
        one_of(4, &[Customize, CustomizeAddOn]),
        one_of(8, &OwnSetting::ALL.map(Set)),
        one_of(3, &[Resize(1), Resize(3)]),
        one_of(4, &[UpgradeProfile, ApproveRepave]),
        on_machine(2, &[DeleteNode]),
        on_machine(3, &[Lock, Unlock, Unlock]),
        on_machine(3, &[PowerOff]),
        on_machine(
            4,
            &[
                BeginMaintenance,
                MaintainWorker,
                MaintainGateway,
                EndMaintenance,
                EndMaintenance,
            ],
        ),
        on_machine(2, &[AllocateAsOtherUser]),
        on_machine(2, &[FailDeployment]),
        on_machine(2, &[ChangeArchitecture, RestoreArchitecture]),
        on_machine(
            2,
            &[
                LoseWorkerBmc,
                LoseGatewayBmc,
                |_| RestoreBmcs,
                |_| RestoreBmcs,
            ],
        ),
        one_of(4, &troubles.map(Trouble)),
    ]
}

pub(super) fn any_steps() -> impl Strategy<Value = Vec<Step<Action>>> {
    let edit = |fields, action: fn(Edit) -> UserAction| {
        Edit::of(fields)
            .prop_map(move |it| Action::User(action(it)))
            .boxed()
    };
    let common = vec![
        one_of(
            4,
            &[Apply::default(), Apply::APPROVED].map(|it| Action::Command(Command::Apply(it))),
        ),
        (6, edit(cluster_fields(), UserAction::Update)),
        (5, edit(cluster_fields(), UserAction::Edit)),
    ];
    let optional = [
        vec![
            one_of(3, &[Action::User(UserAction::Interrupt)]),
            (2, edit(fixed_cluster_fields(), UserAction::Try)),
            on_machine(2, &[|index| Action::User(UserAction::EditToRemove(index))]),
            gateway_steps(),
            (6, edit(profile_fields(), UserAction::UpdateProfile)),
            one_of(
                2,
                &[Command::ApplyProfile, Command::DeleteProfile].map(Action::Command),
            ),
            one_of(
                8,
                &[
                    Action::Other(OtherAction::EditProfile(1400)),
                    Action::Other(OtherAction::EditProfile(1450)),
                    Action::Command(Command::AcceptUpdates(Subject::Cluster)),
                ],
            ),
            one_of(
                5,
                &[
                    Action::Other(OtherAction::OfferGatewayUpgrade),
                    Action::Command(Command::AcceptUpdates(Subject::Gateway)),
                    Action::Command(Command::UpgradeGateway),
                ],
            ),
            one_of(
                2,
                &[
                    UserAction::Recreate,
                    UserAction::ResubmitAndAbort,
                    UserAction::DeleteStuckCluster,
                    UserAction::Connect(Access::Full),
                    UserAction::Connect(Access::OrdinaryUser),
                    UserAction::Connect(Access::PaletteOnly),
                    UserAction::Connect(Access::WithoutMaas),
                ]
                .map(Action::User),
            ),
        ],
        wrap(commands(), Action::Command),
        wrap(other_actions(), Action::Other),
        wrap(NetworkFault::sources(), Action::Network),
        wrap(Caller::sources(), Action::Caller),
    ];
    steps(common, optional.concat())
}
