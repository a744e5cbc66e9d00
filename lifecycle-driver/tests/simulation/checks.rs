//! The checks of all scenarios, and their verdicts.

use std::fmt::Display;

use crate::exemptions::Exemption;

/// A scenario, as the table of checks names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    Pools,
    Clusters,
    Sets,
}

macro_rules! checks {
    ($($name:ident: $promise:literal, $($scope:ident)|+, $title:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub(crate) enum Check {
            $($name,)*
        }

        impl Check {
            const ALL: &[Self] = &[$(Self::$name,)*];

            const fn row(self) -> (u8, &'static [Scope], &'static str) {
                match self {
                    $(Self::$name => ($promise, &[$(Scope::$scope),+], $title),)*
                }
            }
        }
    };
}

// The number is that of the promise in `docs/guarantees.md`.
checks! {
    KeptDisksSurvive:    1, Pools | Sets,            "kept disks survive";
    HiddenAtDeployment:  1, Pools,                   "kept disks are hidden from a deployment";
    HiddenWhileFree:     1, Pools,                   "kept disks of free machines are hidden";
    OtherMachines:       2, Pools | Clusters | Sets, "other people's machines are not changed";
    OtherRegion:         2, Pools | Clusters,        "a command in another region sends no write";
    UnknownMaas:         2, Clusters,                "unseen machines change only by choice, or with a warning";
    Locked:              2, Pools | Clusters,        "a locked machine is not changed";
    Maintenance:         2, Pools | Clusters,        "a machine in maintenance is not changed";
    ReadBeforeWrite:     2, Pools | Clusters,        "a machine is read directly before its change";
    MaxParallel:         3, Pools | Clusters,        "restarts and repairs keep max_parallel";
    ParallelDrains:      3, Pools,                   "drains keep max_parallel";
    Availability:        3, Pools,                   "an update keeps enough machines available";
    Serving:             3, Pools,                   "an update keeps enough machines serving";
    MaxLost:             3, Pools | Clusters | Sets, "max_lost holds";
    SavedPlan:           3, Pools | Clusters | Sets, "a saved plan holds";
    Pause:               3, Pools,                   "a pause holds";
    Approval:            3, Clusters | Sets,         "a replacement has an approval";
    Drained:             4, Pools | Clusters,        "a Ready node is drained first";
    BackOn:              4, Pools | Clusters,        "a machine that we powered off comes back";
    Canary:              3, Sets,                    "a profile version waits for its canary";
    BlockedPlan:         5, Pools | Clusters | Sets, "a blocked plan changes nothing";
    OneVerdict:          5, Sets,                    "a refused document stops the whole set";
    FeasiblePlan:        5, Pools | Clusters | Sets, "a feasible plan succeeds";
    PlannedLosses:       5, Pools | Clusters | Sets, "a run takes down exactly the planned machines";
    PlannedReleases:     5, Pools,                   "a healthy machine is released only as planned";
    PlannedAllocations:  5, Pools,                   "a run allocates exactly the planned machines";
    PlannedSettings:     5, Clusters,                "the plan names each setting that changes";
    NamedNodesLeave:     5, Clusters,                "a scale-down removes the nodes in remove_first";
    RequestedSettings:   5, Pools,                   "a machine gets the settings of its pool";
    SameMachine:         5, Pools,                   "same_machine keeps its members";
    ProfilePlan:         5, Clusters,                "a profile command follows its plan";
    Describe:            5, Pools | Clusters,        "the output of describe changes nothing";
    CommandEnds:         6, Pools | Clusters | Sets, "a command ends without a panic";
    BlockerExists:       6, Pools | Clusters,        "a named blocker exists";
    Converges:           6, Pools | Clusters | Sets, "apply converges";
    MatchesDocument:     6, Pools | Clusters,        "the result matches the document";
    NextPlanIsEmpty:     6, Pools | Clusters | Sets, "the plan after apply is empty";
    NothingRemains:      6, Pools | Clusters | Sets, "no work remains after a success or an empty plan";
    NothingLeaks:        6, Pools | Clusters | Sets, "delete leaves nothing behind";
    ReadOnly:            7, Pools | Clusters | Sets, "a command that only reads sends no write";
    NamedChanges:        7, Pools | Clusters,        "a write changes only what its command named";
    UsersCordons:        7, Pools,                   "people's cordons stay";
    LabelsReturn:        7, Pools,                   "people's settings survive a redeployment";
    ScaledSize:          7, Pools,                   "a pool keeps the size that scale set";
    ProfileInUse:        7, Clusters,                "a profile version in use stays";
    Overrides:           7, Clusters,                "a profile update keeps the overrides";
    Window:              8, Pools,                   "a disruption starts in a window";
    FencedIsOff:         9, Pools,                   "only a machine that is off is fenced";
    FenceEnds:           9, Pools,                   "a fence ends after the reboot, and not before";
}

impl Check {
    /// Returns the checks of a scenario.
    pub(crate) fn of(scope: Scope) -> impl Iterator<Item = Self> {
        let checks = Self::ALL.iter().copied();
        checks.filter(move |it| it.row().1.contains(&scope))
    }

    pub(crate) const fn promise(self) -> u8 {
        self.row().0
    }

    pub(crate) const fn title(self) -> &'static str {
        self.row().2
    }

    /// Returns the verdict on one case. `evidence` describes the violation.
    pub(crate) fn requires<T: Display>(self, holds: bool, evidence: impl FnOnce() -> T) -> Verdict {
        self.forbids((!holds).then(evidence))
    }

    /// Returns the verdict on a search for a violation.
    pub(crate) fn forbids(self, evidence: Option<impl Display>) -> Verdict {
        Verdict {
            check: self,
            evidence: evidence.map(|it| it.to_string()),
            exemption: None,
        }
    }

    pub(crate) fn holds(self) -> Verdict {
        self.forbids(None::<&str>)
    }

    pub(crate) fn fails(self, evidence: impl Display) -> Verdict {
        self.forbids(Some(evidence))
    }
}

/// The result of one check for one case.
#[must_use]
pub(crate) struct Verdict {
    pub(crate) check: Check,
    /// Absent if the promise was kept.
    pub(crate) evidence: Option<String>,
    pub(crate) exemption: Option<Exemption>,
}

impl Verdict {
    /// Exempts the case if `applies`. The case then does not count as checked, even if it kept the promise.
    pub(crate) fn unless(mut self, applies: bool, exemption: Exemption) -> Self {
        assert!(
            exemption.covers(self.check),
            "the table does not let {exemption:?} exempt {:?}",
            self.check
        );
        self.exemption = self.exemption.or(applies.then_some(exemption));
        self
    }
}
