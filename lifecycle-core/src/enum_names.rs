//! `FromStr` and `Display` for the enums that users type, with the names that documents use.

use core::fmt;
use core::str::FromStr;

use crate::model::{
    Erase, Etcd, MachineStatus, ManagedBy, OnDrainDeadline, OnNoSpare, Planner, PoolRole, Power,
    Repave, Role, Severity, Strategy, ValueError,
};
use crate::prelude::*;
use crate::spec::{
    Arch, BindingSubjectKind, BoundRoleKind, IncludeClusterResources, ProfileScope, ProfileType,
    RepairStep,
};
use crate::{Code, DeleteAction, State};

/// Ignores case and separators, so that `expand-first` and `Expand First` both mean `expand_first`.
#[must_use]
pub fn is_same_name(text: &str, name: &str) -> bool {
    let letters = |spelling: &str| spelling.replace(['_', '-', ' '], "").to_ascii_lowercase();
    letters(text) == letters(name)
}

#[doc(hidden)]
#[macro_export]
macro_rules! from_str {
    ($($enum:ident { $first:ident = $first_name:literal $(, $variant:ident = $name:literal)* })*) => {$(
        impl FromStr for $enum {
            type Err = ValueError;

            fn from_str(text: &str) -> Result<Self, ValueError> {
                let mut values = [($first_name, Self::$first) $(, ($name, Self::$variant))*].into_iter();
                let found = values.find(|(name, _)| $crate::is_same_name(text, name));
                found.map(|(_, value)| value).ok_or_else(|| ValueError {
                    text: text.to_owned(),
                    expected: concat!("one of ", $first_name $(, ", ", $name)*),
                })
            }
        }
    )*};
}

#[doc(hidden)]
#[macro_export]
macro_rules! from_str_and_display {
    ($($enum:ident { $($variant:ident = $name:literal),+ })*) => {
        $(
            $crate::from_str! { $enum { $($variant = $name),+ } }

            impl fmt::Display for $enum {
                fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                    f.pad(match self { $(Self::$variant => $name),+ })
                }
            }
        )*

        #[test]
        fn names_are_those_of_the_json_form() {
            $($(
                assert_eq!(serde_json::to_value($enum::$variant).ok(), Some($enum::$variant.to_string().into()));
                assert_eq!($name.parse(), Ok($enum::$variant));
            )+)*
        }
    };
}

from_str_and_display! {
    Arch { Amd64 = "amd64", Arm64 = "arm64" }
    Erase { None = "none", Quick = "quick", Secure = "secure" }
    Etcd { Stacked = "stacked", External = "external", Opaque = "opaque" }
    IncludeClusterResources { Always = "always", Auto = "auto", Never = "never" }
    ManagedBy { Engine = "engine", Palette = "palette", ClusterApi = "cluster_api" }
    OnDrainDeadline { Wait = "wait", Force = "force" }
    OnNoSpare { Wait = "wait", FallbackContract = "fallback_contract", Refuse = "refuse" }
    Planner { Engine = "engine", ClusterApi = "cluster_api" }
    PoolRole { ControlPlane = "control_plane", Worker = "worker" }
    RepairStep { Restart = "restart", PowerCycle = "power_cycle", Test = "test" }
    Repave { Approved = "approved", Pending = "pending", Reverted = "reverted" }
    Role { TenantAdmin = "tenant_admin", ProjectAdmin = "project_admin", Other = "other" }
    Severity { Error = "error", Warning = "warning" }
    DeleteAction { Delete = "delete", Abort = "abort" }
    BoundRoleKind { ClusterRole = "ClusterRole", Role = "Role" }
    BindingSubjectKind { User = "User", Group = "Group", ServiceAccount = "ServiceAccount" }
}

from_str! {
    Power { On = "on", Off = "off", Error = "error", Unknown = "unknown" }
    ProfileScope { Project = "project", Tenant = "tenant", System = "system" }
    ProfileType { Cluster = "cluster", Infra = "infra", AddOn = "add_on" }
    // The last three are the labels that MAAS shows.
    MachineStatus {
        New = "new", Commissioning = "commissioning", FailedCommissioning = "failed_commissioning",
        Missing = "missing", Ready = "ready", Reserved = "reserved", Deployed = "deployed", Retired = "retired",
        Broken = "broken", Deploying = "deploying", Allocated = "allocated", FailedDeployment = "failed_deployment",
        Releasing = "releasing", FailedReleasing = "failed_releasing", DiskErasing = "disk_erasing",
        FailedDiskErasing = "failed_disk_erasing", RescueMode = "rescue_mode",
        EnteringRescueMode = "entering_rescue_mode", FailedEnteringRescueMode = "failed_entering_rescue_mode",
        ExitingRescueMode = "exiting_rescue_mode", FailedExitingRescueMode = "failed_exiting_rescue_mode",
        Testing = "testing", FailedTesting = "failed_testing", Unknown = "unknown",
        FailedReleasing = "releasing_failed", FailedEnteringRescueMode = "failed_to_enter_rescue_mode",
        FailedExitingRescueMode = "failed_to_exit_rescue_mode"
    }
    State {
        Pending = "pending", Provisioning = "provisioning", Running = "running", Updating = "updating",
        Aborting = "aborting", Deleting = "deleting", Deleted = "deleted", Installing = "installing",
        Upgrading = "upgrading", Resizing = "resizing"
    }
}

impl FromStr for Code {
    type Err = ValueError;

    fn from_str(text: &str) -> Result<Self, ValueError> {
        let found = Self::ALL
            .iter()
            .find(|code| is_same_name(text, code.as_str()));
        found.copied().ok_or_else(|| ValueError {
            text: text.to_owned(),
            expected: "a code of the engine, such as E_CAPACITY",
        })
    }
}

/// Formats the strategy as `expand_first`, `contract_first` or `max_surge=2,max_unavailable=10%`.
impl fmt::Display for Strategy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ExpandFirst => f.pad("expand_first"),
            Self::ContractFirst => f.pad("contract_first"),
            Self::Custom {
                max_surge,
                max_unavailable,
            } => f.pad(&format!(
                "max_surge={max_surge},max_unavailable={max_unavailable}"
            )),
        }
    }
}

impl FromStr for Strategy {
    type Err = ValueError;

    fn from_str(text: &str) -> Result<Self, ValueError> {
        let custom = || {
            let (surge, unavailable) = text
                .strip_prefix("max_surge=")?
                .split_once(",max_unavailable=")?;
            Some(Self::Custom {
                max_surge: surge.parse().ok()?,
                max_unavailable: unavailable.parse().ok()?,
            })
        };
        let named = [Self::ExpandFirst, Self::ContractFirst]
            .into_iter()
            .find(|strategy| is_same_name(text, &strategy.to_string()));
        named.or_else(custom).ok_or_else(|| ValueError {
            text: text.to_owned(),
            expected: "expand_first, contract_first, or limits such as max_surge=2,max_unavailable=10%",
        })
    }
}

#[test]
fn strategy_parses_its_own_text_and_other_spellings() {
    for text in [
        "expand_first",
        "contract_first",
        "max_surge=2,max_unavailable=10%",
    ] {
        assert_eq!(
            text.parse::<Strategy>()
                .map(|strategy| strategy.to_string())
                .as_deref(),
            Ok(text)
        );
    }
    assert_eq!("Contract-First".parse(), Ok(Strategy::ContractFirst));
    assert!(
        "rolling"
            .parse::<Strategy>()
            .is_err_and(|error| error.to_string().contains("expand_first"))
    );
}
