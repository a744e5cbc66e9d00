//! Checks at compile time that every type has the traits that the crate's front page gives for its family.

use std::{
    fmt::{Debug, Display},
    hash::Hash,
    str::FromStr,
};

use palette_maas::maas::definition::{Options, Recorded, Type};
use palette_maas::{ErrorKind, List, driver, lifecycle, maas, palette, pools};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{from_value, json};

macro_rules! family {
    ([$($bounds:tt)*] $($member:ty,)*) => {
        const _: () = {
            const fn check<T: Clone + Debug + Send + Sync + 'static + $($bounds)*>() {}
            $(check::<$member>();)*
        };
    };
}

macro_rules! models {
    ($($member:ty,)*) => {
        family! { [Default + PartialEq + Serialize + DeserializeOwned] $($member, List<$member>,)* }
    };
}

macro_rules! enums {
    ($($member:ty,)*) => {
        family! { [Eq + Hash + Display + FromStr + Serialize + DeserializeOwned] $($member,)* }
    };
}

macro_rules! call_options {
    ($($member:ty,)*) => {
        family! { [Default + PartialEq + DeserializeOwned] $($member,)* }

        const LEAK_FINDERS: &[fn() -> Vec<String>] = &[$(find_leaks::<$member>),*];
    };
}

include!("client_types.rs");

enums! {
    driver::CheckName, driver::CheckOutcome, driver::DocumentKind, driver::HolderKind, driver::ProfileAction,
    driver::Purpose, driver::ResourceKind, driver::Risk, driver::Unfinished, driver::WorkKind, driver::WorkState,
    lifecycle::Code, lifecycle::DeleteAction,
    lifecycle::Erase, lifecycle::ManagedBy, lifecycle::OnDrainDeadline, lifecycle::OnNoSpare, lifecycle::Pct,
    lifecycle::PoolRole, lifecycle::Role, lifecycle::Severity, lifecycle::State, lifecycle::Strategy,
    lifecycle::Version, lifecycle::spec::Arch, lifecycle::spec::BindingSubjectKind, lifecycle::spec::BoundRoleKind,
    lifecycle::spec::IncludeClusterResources, lifecycle::spec::ProfileScope, lifecycle::spec::ProfileType,
    lifecycle::spec::RepairStep,
}

// Options of the drivers, the engine and connections.
family! {
    [Default]
    driver::ApplyOptions, driver::SetOptions,
    driver::ReadOptions, driver::ReplaceOptions, driver::RunOptions, driver::WatchOptions, pools::AdoptOptions,
    pools::RepairOptions, pools::ServiceOptions, lifecycle::PreviewOptions, lifecycle::RolloutOptions,
    palette_maas::WaitOptions, palette_maas::TlsOptions, palette_maas::RetryPolicy,
}

// Documents.
family! {
    [PartialEq + FromStr + Serialize + DeserializeOwned + Into<driver::AnyDocument>]
    driver::ClusterDocument, driver::GatewayDocument, driver::ProfileDocument, pools::PoolsDocument,
}

// Results, their parts, and the engine's input.
family! {
    [PartialEq + Serialize + DeserializeOwned]
    driver::AffectedResource, driver::AppliedCluster, driver::AppliedProfile, driver::Change, driver::Check,
    driver::ClusterPreview, driver::Created, driver::DeletedCluster, driver::DeletedProfile, driver::DeletionPreview,
    driver::DocumentCheck, driver::DocumentOutcome, driver::DocumentPreview, driver::Endpoints, driver::Event,
    driver::EventKind, driver::Evidence, driver::HeldMachine, driver::Leftover, driver::MachineHolders,
    driver::ManagementCluster, driver::ObservedCondition, driver::ObservedMachine, driver::ObservedNode,
    driver::OperationUpdate<()>, driver::Preflight, driver::Problem, driver::ProfileChange, driver::ProfilePreview,
    driver::Remainder, driver::RepairStatus, driver::Resource, driver::SavedPlan, driver::SetCheck, driver::SetOutcome,
    driver::RemainingWork, driver::NodeFault,
    driver::ReplacedNodes, driver::SetPreview, driver::Status, driver::UnreadyPack, pools::AdoptedMachines, pools::AdoptionPreview,
    pools::AppliedPools, pools::DisownPreview, pools::DisownedMachines, pools::PoolsPreview, pools::ReleasedPools,
    pools::RepairPreview, pools::RepairedMachines, pools::ServicePreview, pools::ServicedPools, pools::UnhealthyMachine,
    lifecycle::Action, lifecycle::Admission, lifecycle::Alternative, lifecycle::ClusterObs, lifecycle::ClusterSpec,
    lifecycle::Decision, lifecycle::Desired, lifecycle::Diagnostic, lifecycle::Drain, lifecycle::Eligibility,
    lifecycle::Finding, lifecycle::Machine, lifecycle::MachineSet, lifecycle::Memory, lifecycle::Node,
    lifecycle::Observed, lifecycle::Owner, lifecycle::Plan, lifecycle::Policy, lifecycle::PoolFigures,
    lifecycle::PoolSpec, lifecycle::Request, lifecycle::Step, lifecycle::Taint, lifecycle::Verb, lifecycle::World,
    driver::Difference, driver::Figure, driver::Holder, driver::OfflinePreview, lifecycle::Args, lifecycle::Change,
    lifecycle::ClusterMemory, lifecycle::Condition, lifecycle::ConditionCode, lifecycle::DeployMode,
    lifecycle::DiagnosticCode, lifecycle::DrainBy, lifecycle::DrainState, lifecycle::EraseRate, lifecycle::Etcd,
    lifecycle::EtcdMember, lifecycle::EtcdView, lifecycle::Exclusion, lifecycle::Explain, lifecycle::FleetStatus,
    lifecycle::ForceDelete, lifecycle::Guard, lifecycle::Id, lifecycle::Limits, lifecycle::MachineMemory,
    lifecycle::MachineStatus, lifecycle::Maintenance, lifecycle::MassFailure, lifecycle::MemberKind, lifecycle::Millis,
    lifecycle::NetSpec, lifecycle::NetworkInput, lifecycle::NetworkOwner, lifecycle::NetworkPlan, lifecycle::NodeFacts,
    lifecycle::NodeMemory, lifecycle::Opening, lifecycle::OwnerRule, lifecycle::PackValueChange, lifecycle::PcgObs,
    lifecycle::PcgSpec, lifecycle::PendingAction, lifecycle::PlannedAllocation, lifecycle::Planner,
    lifecycle::PoolMemory, lifecycle::PoolStatus, lifecycle::Power, lifecycle::Progress, lifecycle::RecordField,
    lifecycle::Repave, lifecycle::Rev, lifecycle::Rollout, lifecycle::RolloutMemory, lifecycle::Status,
    lifecycle::StepTime, lifecycle::Subnet, lifecycle::SubnetUse, lifecycle::Timings, lifecycle::Tri,
    lifecycle::Unblock, lifecycle::UnblockKind, lifecycle::Verdict, lifecycle::WindowSchedule,
}

family! {
    [std::error::Error]
    lifecycle::Refusal, lifecycle::ValueError, palette_maas::Error,
}

// Clients, drivers and arguments.
family! {
    []
    driver::AnyDocument, driver::ClusterApiDriver, driver::DocumentSet, driver::Driver, driver::ProfileSelector,
    driver::SetPlan, pools::PoolDriver, pools::PoolsSource, pools::ServiceTargets, lifecycle::ForceDeleteQuery,
    driver::DocumentRef<'static>, lifecycle::WorldBuilder,
    lifecycle::WorldSource, maas::Client, maas::ClientBuilder, palette::Client, palette::ClientBuilder,
}

/// Returns the text fields whose name suggests a secret, and whose value `Debug` prints.
fn find_leaks<T: Options + Recorded + Default + Debug>() -> Vec<String> {
    const ENDINGS: &str = "api_key content default_value extra headers http_proxy https_proxy kubeadm_configuration parameters pass password \
                           patch private_key secret secret_key token user_data values";
    let is_printed = |name: &&str| {
        [json!("hunter2"), json!({"key": "hunter2"})]
            .into_iter()
            .any(|value| {
                let mut options = T::default();
                options.set(name, value).is_ok() && format!("{options:?}").contains("hunter2")
            })
    };

    let fields = T::record()
        .fields
        .iter()
        .filter(|field| !matches!(field.kind, Type::List(_)));
    let names = fields.map(|field| field.name).chain(["extra"]);
    let suspects = names.filter(|name| ENDINGS.split(' ').any(|ending| name.ends_with(ending)));
    suspects
        .filter(is_printed)
        .map(|name| format!("{}.{name}", T::record().name))
        .collect()
}

#[test]
fn no_options_print_a_secret() {
    let leaks: Vec<_> = LEAK_FINDERS.iter().flat_map(|find| find()).collect();
    assert!(
        leaks.is_empty(),
        "mark these fields #[sensitive]: {leaks:?}"
    );
}

#[test]
fn lists_sort_and_serialize_as_vectors_do() {
    let mut list: List<u32> = from_value(json!([2, 1])).unwrap();
    list.sort_unstable();
    assert_eq!(json!(list), json!([1, 2]));
    assert_eq!(Vec::from(list), [1, 2]);
}

#[test]
fn statuses_and_keys_are_parsed() {
    for status in maas::NodeStatus::ALL {
        for text in [
            status.to_string(),
            status.name().to_owned(),
            status.number().to_string(),
        ] {
            assert_eq!(text.parse().ok(), Some(*status));
        }
    }
    assert!(
        "redy"
            .parse::<maas::NodeStatus>()
            .unwrap_err()
            .to_string()
            .contains("ready")
    );

    assert_eq!(
        from_value::<maas::ApiKey>(json!("a:b:c")).unwrap(),
        "a:b:c".parse().unwrap()
    );
    assert!(
        !from_value::<maas::ApiKey>(json!("hunter2"))
            .unwrap_err()
            .to_string()
            .contains("hunter2")
    );
}

#[test]
fn refusal_becomes_an_error() {
    let refusal = lifecycle::Refusal::new("E_CAPACITY".parse().unwrap(), "no machine is free");
    assert_eq!(lifecycle::refusal_to_error(refusal).code(), "E_CAPACITY");

    let refusal = lifecycle::plan_rollout(u32::MAX, &lifecycle::RolloutOptions::new()).unwrap_err();
    assert_eq!(
        lifecycle::refusal_to_error(refusal).kind(),
        ErrorKind::InvalidInput
    );
}
