//! The only cases in which a check lets a promise be broken. Each quotes the text of `docs/guarantees.md` that allows
//! it.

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
        "A disk is no longer protected after you remove it from `keep_disks`. An update that would then wipe it needs \
         `--allow data-loss`. \
         - A machine's disks are no longer protected after you release the machine yourself.";
    OwnShutdown: [Locked, Maintenance],
        "If palette-maas has powered a machine off, palette-maas may power that machine on again.";
    WithoutMaas: [Maintenance],
        "With `--without-maas`, palette-maas cannot see that a machine is locked or in maintenance mode.";
    UnknownCapacity: [FeasiblePlan],
        "A plan without MAAS assumes that enough machines are free.";
    ClientCall: [Maintenance, ReadBeforeWrite, UnknownMaas],
        "Direct API calls ignore maintenance mode, and do not check a machine's state before each request.";
    FailedOrRemoved: [MaxLost],
        "`max_lost` does not count machines that have failed, or machines that you have removed from their pool.";
    Deletion: [Availability, Serving, ParallelDrains, Pause],
        "`delete` ignores `max_parallel`, `max_lost` and a pause.";
    ApprovalByCall: [Approval],
        "Accepting a profile update counts as your approval to replace nodes.";
    ForcedDrain: [Drained],
        "If the pool has `on_drain_deadline: force`, a node can lose power before its drain has finished.";
    NoKubeconfig: [Drained],
        "A command without a kubeconfig drains no node. It refuses to take down a machine that is recorded as a worker, \
         unless you pass `--allow no-drain`.";
    FailedTestOrLostAddress: [BackOn],
        "A machine stays off after a failed hardware test, or if MAAS has given its IP address to another machine.";
    OffInMaintenance: [BackOn],
        "If a machine enters maintenance mode while it is off or being tested, the machine stays off until the \
         maintenance ends. If you cordon its node during that time, the machine stays off until you uncordon the \
         node.";
    Unreachable: [BackOn],
        "If MAAS or the BMC is unreachable, or the machine is locked, the machine stays off until a later run can \
         power it on.";
    Interference: [
        BlockedPlan, OneVerdict, FeasiblePlan, PlannedLosses, PlannedAllocations, PlannedSettings, ProfilePlan,
        Describe,
    ],
        "A run does what its plan said, unless an outside change or a failure interferes.";
    UnhealthyOrBudget: [BlockedPlan, FeasiblePlan, PlannedLosses, PlannedAllocations, Describe],
        "A plan cannot predict whether an unhealthy machine will recover, or whether a PodDisruptionBudget will allow \
         an eviction.";
    PaletteKeepsWorkers: [PlannedLosses],
        "Palette may keep worker nodes that the plan shows as replaced, if you change only pack values or turn \
         `skip_update` off.";
    InterruptedService: [Converges],
        "To finish an interrupted `service` command, you must run the same command again.";
    ForceDelete: [NothingLeaks],
        "A force delete leaves the cluster's machines allocated.";
    NewGatewayTags: [MatchesDocument],
        "gets its machine tags only from a second `apply`.";

    StalledMachine: [MaxParallel],
        "When palette-maas repairs an unhealthy machine, these other machines do not count towards `max_parallel`: \
         - A machine that is in maintenance mode, or whose node you have cordoned or tainted `out-of-service`. \
         - A machine whose BMC has failed. \
         - A machine that is due for replacement, but has waited 20 minutes because no spare machine is available.";
    RequestedNow: [Window],
        "A command with `--ignore-windows` does not wait for a window. \
         - Deleting the machine pools does not wait for a window. \
         - A repair or removal does not wait for a window if you request it by the machine's name or with a replace \
         label.";
    ChangeBeforeRequest: [
        KeptDisksSurvive, OtherMachines, Locked, Maintenance, MaxParallel, ParallelDrains, Availability, MaxLost,
        SavedPlan, Pause, Approval, Drained, NamedNodesLeave, NamedChanges, UsersCordons, ProfileInUse, Overrides,
        Window, FencedIsOff, Serving,
    ],
        "palette-maas reads a machine again directly before it changes the machine, but cannot see a change between \
         that read and its request.";
    FreeForAMoment: [KeptDisksSurvive],
        "If another user allocates and deploys the machine between these two steps, MAAS wipes the disk.";
    DeletedRecord: [KeptDisksSurvive, Pause, ScaledSize],
        "If you delete a MAAS tag that palette-maas created, you lose the information that only this tag recorded";
    OldPowerState: [MaxParallel, Availability, Serving],
        "A machine that lost power within the last five minutes may still count as available.";
}

impl Exemption {
    pub(crate) fn covers(self, check: Check) -> bool {
        self.row().0.contains(&check)
    }
}

/// Returns the section of the guarantees whose heading starts with `heading`, as one line.
fn read_section(heading: &str) -> String {
    let page = include_str!("../../../docs/guarantees.md");
    let section = page
        .split("\n## ")
        .find(|section| section.starts_with(heading));
    let section = section.unwrap_or_else(|| panic!("no heading starts with {heading:?}"));
    section.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn every_exemption_quotes_its_promise_or_a_limit_of_all_promises() {
    let limits = read_section("Limits of every promise");

    for exemption in Exemption::ALL {
        let (checks, sentence) = exemption.row();
        for check in checks {
            let promise = read_section(&format!("{}. ", check.promise()));
            assert!(
                promise.contains(sentence) || limits.contains(sentence),
                "promise {} does not allow {exemption:?}",
                check.promise()
            );
        }
    }
}
