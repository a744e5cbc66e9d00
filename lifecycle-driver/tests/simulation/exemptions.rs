//! The only cases in which a check lets a promise be broken. Each quotes the sentence of `docs/guarantees.md` that
//! allows it.

use crate::checks::Check::{self, *};

macro_rules! exemptions {
    ($($name:ident: $checks:expr, $sentence:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Exemption {
            $($name,)*
        }

        impl Exemption {
            const ALL: &[Self] = &[$(Self::$name,)*];

            const fn row(self) -> (&'static [Check], &'static str) {
                match self {
                    $(Self::$name => (&$checks, $sentence),)*
                }
            }
        }
    };
}

exemptions! {
    DiskGivenUp: [KeptDisksSurvive],
        "You have removed the disk from the document, or released the machine yourself.";
    OwnShutdown: [Locked, Maintenance],
        "A machine that palette-maas has powered off may be powered on again.";
    UpdateOnlyWarns: [Maintenance],
        "The SDK methods `update` and `install_gateway` only warn about maintenance.";
    ClientCall: [Maintenance, ReadBeforeWrite],
        "Calls of the MAAS and Palette clients, such as `borrow`, ignore maintenance, and do not read a machine again \
         before each request.";
    FailedOrRemoved: [MaxLost],
        "`max_lost` does not count the machines that have failed or that you have removed.";
    Deletion: [Availability, ParallelDrains, Pause],
        "`delete` ignores `max_parallel`, `max_lost` and a pause.";
    ApprovalByCall: [Approval],
        "A call of `update` or `install_gateway`, or accepting a profile update, counts as the approval.";
    ForcedDrain: [Drained],
        "The pool has `on_drain_deadline: force`";
    NoKubeconfig: [Drained],
        "or the command has no kubeconfig.";
    FailedTestOrLostAddress: [BackOn],
        "A machine stays off after a failed hardware test, or if MAAS has given its IP address to another machine.";
    OffInMaintenance: [BackOn],
        "A machine that enters maintenance, or whose node you cordon, while it is off or being tested stays off \
         until that ends.";
    Unreachable: [BackOn],
        "If MAAS or the BMC is unreachable, or the machine is locked, a later run powers it on.";
    Interference: [
        BlockedPlan, OneVerdict, FeasiblePlan, PlannedLosses, PlannedAllocations, PlannedSettings, ProfilePlan,
        Describe,
    ],
        "If nothing interferes, a run does what its plan said.";
    UnhealthyOrBudget: [BlockedPlan, FeasiblePlan, PlannedLosses, PlannedAllocations, Describe],
        "A plan cannot know whether an unhealthy machine will recover, or whether a disruption budget will allow an \
         eviction.";
    PaletteKeepsWorkers: [PlannedLosses],
        "After a change to pack values alone, or when you clear `skip_update`, Palette may keep workers that the plan \
         replaces.";
    InterruptedService: [Converges],
        "An interrupted `service` needs the same command again.";
    ForceDelete: [NothingLeaks],
        "A force delete leaves its machines allocated.";
    NewGatewayTags: [MatchesDocument],
        "gets its machine tags from a second `apply`.";
    DroppedAnnotation: [MatchesDocument],
        "If Palette drops annotations, an add-on that you remove from the document stays attached.";
    StalledMachine: [MaxParallel],
        "The repair of an unhealthy machine does not wait for one that you hold, whose BMC has failed, or that has \
         awaited a spare for 20 minutes.";
    RequestedNow: [Window],
        "You pass `--ignore-windows`, delete the pools, or request the repair or removal of that machine by name or \
         with a replace label.";
    ChangeBeforeRequest: [
        KeptDisksSurvive, OtherMachines, Locked, Maintenance, MaxParallel, ParallelDrains, Availability, MaxLost,
        SavedPlan, Pause, Approval, Drained, NamedNodesLeave, NamedChanges, UsersCordons, ProfileInUse, Overrides,
        Window, FencedIsOff,
    ],
        "palette-maas reads a machine again directly before it changes the machine, but cannot see a change between \
         that read and its request.";
    FreeForAMoment: [KeptDisksSurvive],
        "Until palette-maas has hidden its kept disks, another user can allocate the machine.";
    DeletedRecord: [KeptDisksSurvive, Pause, ScaledSize],
        "If you delete a tag of palette-maas, what only that tag recorded is lost";
    OldPowerState: [MaxParallel, Availability],
        "A machine that lost power within the last five minutes may still count as available.";
}

impl Exemption {
    pub(crate) fn covers(self, check: Check) -> bool {
        self.row().0.contains(&check)
    }
}

#[test]
fn every_exemption_quotes_its_promise_or_a_limit_of_all_promises() {
    let page = include_str!("../../../docs/guarantees.md");
    let (promises, limits) = page.split_once("## Limits of every promise").unwrap();
    let limits = Vec::from_iter(limits.split_whitespace()).join(" ");

    for exemption in Exemption::ALL {
        let (checks, sentence) = exemption.row();
        for check in checks {
            let start = format!("| {} |", check.promise());
            let row = promises.lines().find(|it| it.starts_with(&start)).unwrap();
            assert!(
                row.contains(sentence) || limits.contains(sentence),
                "promise {} does not allow {exemption:?}",
                check.promise()
            );
        }
    }
}
