//! Rule IDs and names, as listed in `docs/development/engine.md`, and the reasons for starting or cancelling a drain.
use crate::Code;

macro_rules! rules {
    ($($variant:ident $section:literal $name:literal)*) => {
        /// A rule that an explanation can refer to.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Rule {
            $(#[doc = $section] $variant,)*
            /// An admission check that also applies while the engine decides.
            Refusal(Code),
        }

        impl Rule {
            /// Returns the rule's ID in `docs/development/engine.md`, such as `CP-12`.
            pub(crate) const fn section(self) -> &'static str {
                match self {
                    $(Self::$variant => $section,)*
                    Self::Refusal(code) => code.as_str(),
                }
            }

            /// Returns the rule's descriptive name, such as `replace-outdated-workers`.
            pub(crate) const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                    Self::Refusal(code) => code.as_str(),
                }
            }
        }
    };
}
rules! {
    RefuseInvalidSpecification "3.1" "refuse-invalid-specification"
    FollowLifeCycle "3.4" "follow-life-cycle"
    RespectApprovalAndOverrides "3.5.1" "respect-approval-and-overrides"
    KnowEtcdMembers "3.5.0" "know-etcd-members"
    RemediateMachine "3.5.2" "remediate-machine"
    WaitForNewObservation "3.5.2a" "wait-for-new-observation"
    OpenCircuitBreaker "3.5.2b" "open-circuit-breaker"
    DoubtIncompleteObservation "3.5.2c" "doubt-incomplete-observation"
    TidyUp "3.5.3" "tidy-up"
    ShareMachines "3.5.5" "share-machines"
    SuspendRollout "3.5.6" "suspend-rollout"
    ForceDelete "3.7" "force-delete"
    FoundControlPlane "CP-2" "found-control-plane"
    WaitForEtcd "CP-3" "wait-for-etcd"
    WaitForEtcdMajority "CP-4" "wait-for-etcd-majority"
    CleanUpFailedCreation "CP-5" "clean-up-failed-creation"
    RemoveMembersWithoutNode "CP-6" "remove-members-without-node"
    CheckDrainsAgain "CP-7" "check-drains-again"
    FinishNewControlPlaneNode "CP-8" "finish-new-control-plane-node"
    DrainUnhealthyControlPlaneNode "CP-9" "drain-unhealthy-control-plane-node"
    CreateMissingControlPlaneNode "CP-10" "create-missing-control-plane-node"
    PostponeReplacements "CP-11" "postpone-replacements"
    ReplaceOutdatedControlPlaneNodes "CP-12" "replace-outdated-control-plane-nodes"
    RemoveSurplusControlPlaneNode "CP-13" "remove-surplus-control-plane-node"
    GiveWorkersBack "W-a" "give-workers-back"
    ReplaceUnhealthyWorker "W-b" "replace-unhealthy-worker"
    CreateMissingWorkers "W-c" "create-missing-workers"
    WaitForTurn "W-d" "wait-for-turn"
    CreateWorkerBeforeRemoving "W-e" "create-worker-before-removing"
    ReplaceOutdatedWorkers "W-f" "replace-outdated-workers"
    ContractWithoutSpare "W-g" "contract-without-spare"
    EmptyForMaintenance "M-1" "empty-for-maintenance"
    RespectOperatorOverride "M-2" "respect-operator-override"
    WaitUntilMachineIsOff "M-3" "wait-until-machine-is-off"
    WaitForStorage "M-4" "wait-for-storage"
    WaitForCaller "M-5" "wait-for-caller"
    DrainBeforeRelease "M-6" "drain-before-release"
    KcpFoundControlPlane "KCP-init" "kcp-found-control-plane"
    KcpWaitForMachine "KCP-preflight" "kcp-wait-for-machine"
    KcpRemediate "KCP-remediate" "kcp-remediate"
    KcpReplaceOutdated "KCP-rollout" "kcp-replace-outdated"
    KcpFinishDeletion "KCP-delete" "kcp-finish-deletion"
    KcpScaleUp "KCP-scale-up" "kcp-scale-up"
    KcpScaleDown "KCP-scale-down" "kcp-scale-down"
    MdScaleNewMachineSet "MD-new" "md-scale-new-machine-set"
    MdScaleOldMachineSets "MD-old" "md-scale-old-machine-sets"
    MsFinishDeletion "MS-delete" "ms-finish-deletion"
    MsWaitForControlPlane "MS-preflight" "ms-wait-for-control-plane"
}

macro_rules! reasons {
    ($($name:ident $text:literal)*) => {
        /// The reason for starting or cancelling a drain.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Reason {
            $(#[doc = $text] $name,)*
        }

        impl Reason {
            pub(crate) const fn text(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }
        }
    };
}
impl Reason {
    /// Returns whether the node is drained because it is outdated.
    pub(crate) const fn is_outdated_reason(self) -> bool {
        matches!(
            self,
            Self::Outdated | Self::OutdatedAnyway | Self::Replaced | Self::Replaceable
        )
    }
}
reasons! {
    Unhealthy "it has been unhealthy for too long"
    Outdated "it is outdated"
    OutdatedAnyway "it is outdated and already unavailable"
    Replaced "it is outdated and its replacement is ready"
    Replaceable "it is outdated and a machine for its replacement is available"
    Surplus "the pool has more nodes than its size"
    Reclaimed "a higher-priority pool needs its machine"
    CalledFor "its machine is needed for maintenance"

    NotNeeded "it no longer needs to be removed"
    TooFew "too few nodes would remain available"
    EtcdUnknown "the state of etcd has been unknown for 5 minutes"
    EtcdLost "etcd has lost quorum"
    OtherMember "another etcd member is unhealthy, so etcd could lose quorum"
    MassFailure "too many nodes are not ready at once"
    WindowClosed "the maintenance window has closed"
    Invalid "the desired state is invalid"
}
