//! The checks and what they found.

pub(crate) mod maas;

use std::fmt;

use call_definitions::plain;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, NetworkOwner, Severity};
use sdk_transport::{Error, ErrorKind, write_line};

use crate::{ClusterPreview, Problem};

/// What is looked at.
#[plain(Copy, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum CheckName {
    /// The document in itself.
    Document,
    /// Whether MAAS is where its address says; listed only if it is not.
    MaasServer,
    /// Whether Palette is where its address says; listed only if it is not.
    PaletteServer,
    /// Whether MAAS accepts the key, and whose it is.
    MaasKey,
    /// Whether Palette accepts the key, and whose it is.
    PaletteKey,
    /// Whether the project can be worked in.
    Project,
    /// Whether the gateway runs.
    Gateway,
    /// Whether the cloud account is there, or can be created.
    CloudAccount,
    /// Whether the cluster profile, in the right version, is there.
    ClusterProfile,
    /// Whether the cluster's name is free.
    Name,
    /// Whether the servers' names are known to DNS.
    Dns,
    /// Whether the servers' clocks agree with this one.
    Clocks,
    /// Whether the place for backups is there.
    Backups,
    /// Whether MAAS has the DNS domain.
    Domain,
    /// Whether MAAS has the image.
    Image,
    /// Whether MAAS has the zones and resource pools.
    Placement,
    /// Whether enough machines fit.
    Machines,
    /// Whether the address ranges are disjoint and large enough.
    Network,
    /// Whether applying the document could do what it describes.
    Plan,
}

impl CheckName {
    /// For people.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Document => "Document",
            Self::MaasServer => "MAAS server",
            Self::PaletteServer => "Palette server",
            Self::MaasKey => "MAAS key",
            Self::PaletteKey => "Palette key",
            Self::Project => "Project",
            Self::Gateway => "Gateway",
            Self::CloudAccount => "Cloud account",
            Self::ClusterProfile => "Cluster profile",
            Self::Name => "Name",
            Self::Dns => "DNS",
            Self::Clocks => "Clocks",
            Self::Backups => "Backups",
            Self::Domain => "Domain",
            Self::Image => "Image",
            Self::Placement => "Zones and pools",
            Self::Machines => "Machines",
            Self::Network => "Addresses",
            Self::Plan => "Plan",
        }
    }
}

/// How a check ended.
#[plain(Copy, Eq)]
pub enum CheckOutcome {
    /// All is well.
    Passed,
    /// It can be done, but something should be known.
    Warned,
    /// It cannot be done like this.
    Failed,
    /// It could not be looked at: the summary says why.
    Skipped,
}

/// One row of the preflight.
#[plain(Eq)]
pub struct Check {
    /// What was looked at.
    pub name: CheckName,
    /// How it ended.
    pub outcome: CheckOutcome,
    /// What was found, in a few words.
    pub summary: String,
    /// What is to be said about it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
}

impl Check {
    pub(crate) fn new(name: CheckName, summary: impl Into<String>, problems: Vec<Problem>) -> Self {
        let outcome = if problems.iter().any(Problem::is_error) {
            CheckOutcome::Failed
        } else if problems.is_empty() {
            CheckOutcome::Passed
        } else {
            CheckOutcome::Warned
        };
        Self {
            name,
            outcome,
            summary: summary.into(),
            problems,
        }
    }

    pub(crate) fn passed(name: CheckName, summary: impl Into<String>) -> Self {
        Self::new(name, summary, Vec::new())
    }

    pub(crate) fn failed(name: CheckName, summary: impl Into<String>, problem: Problem) -> Self {
        Self::new(name, summary, vec![problem])
    }

    pub(crate) fn from_error(name: CheckName, summary: impl Into<String>, error: &Error) -> Self {
        Self::failed(name, summary, Problem::from_error(error))
    }

    pub(crate) fn skipped(name: CheckName, because: &str) -> Self {
        Self {
            name,
            outcome: CheckOutcome::Skipped,
            summary: because.to_owned(),
            problems: Vec::new(),
        }
    }
}

/// What [`Driver::check`](crate::Driver::check) or [`Driver::preflight`](crate::Driver::preflight) found.
#[plain(Default, Eq)]
pub struct Preflight {
    /// Whether nothing stands in the way.
    pub ok: bool,
    /// The checks, in the order in which to read them.
    pub checks: Vec<Check>,
    /// Addresses that the cluster needs: while nothing is replaced, and at most.
    pub addresses: Option<NetworkOwner>,
}

impl Preflight {
    pub(crate) fn from_checks(checks: Vec<Check>, addresses: Option<NetworkOwner>) -> Self {
        let mut problems = checks.iter().flat_map(|check| &check.problems);
        let ok = !problems.any(Problem::is_error);
        Self {
            ok,
            checks,
            addresses,
        }
    }

    /// The same, each finding with its place in the text of the document.
    pub(crate) fn located(mut self, positions: &Positions) -> Self {
        for problem in self.checks.iter_mut().flat_map(|check| &mut check.problems) {
            *problem = problem.clone().located(positions);
        }
        self
    }

    /// Whether nothing stands in the way: [`Preflight::ok`] as a method.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        self.ok
    }

    /// Everything that was found, in the order of the checks.
    pub fn problems(&self) -> impl Iterator<Item = &Problem> {
        self.checks.iter().flat_map(|check| &check.problems)
    }

    /// The check of this name.
    #[must_use]
    pub fn check(&self, name: CheckName) -> Option<&Check> {
        self.checks.iter().find(|check| check.name == name)
    }

    /// Nothing, or everything that stands in the way as one error: the code of the first finding, all of them in its details.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) unless [`Preflight::ok`].
    pub fn into_result(self) -> Result<(), Error> {
        if self.ok {
            return Ok(());
        }
        let problems: Vec<Problem> = self.problems().cloned().collect();
        Err(crate::problem::problems_to_error(&problems))
    }
}

/// One line per check, its findings below.
impl fmt::Display for Preflight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for check in &self.checks {
            let mark = match check.outcome {
                CheckOutcome::Passed => "ok",
                CheckOutcome::Warned => "warning",
                CheckOutcome::Failed => "FAILED",
                CheckOutcome::Skipped => "skipped",
            };
            write_line!(f, "{mark:<8} {:<16} {}", check.name.title(), check.summary)?;
            for problem in &check.problems {
                write_line!(f, "         {problem}")?;
            }
        }
        Ok(())
    }
}

/// What only a new cluster needs. What an existing one lacks is known from its plan.
const CREATION_ONLY_CHECKS: [CheckName; 4] = [
    CheckName::CloudAccount,
    CheckName::Name,
    CheckName::Machines,
    CheckName::Network,
];

/// Said where another check has found the reason.
const SEE_ABOVE: &str = "what failed above has to be mended first";

impl Preflight {
    /// Adds what applying the document would do. Then only what keeps it from that is an error: the rest of what a new cluster would need becomes a warning.
    pub(crate) fn with_plan(mut self, preview: Result<ClusterPreview, Error>) -> Self {
        let preview = match preview {
            Ok(preview) => preview,
            Err(_) if !self.ok => {
                return self.with_check(Check::skipped(CheckName::Plan, SEE_ABOVE));
            }
            Err(error) => {
                return self.with_check(Check::from_error(CheckName::Plan, "not known", &error));
            }
        };
        if !preview.is_new {
            self.checks
                .retain(|it| !CREATION_ONLY_CHECKS.contains(&it.name));
            self.addresses = None;
        }
        for check in &mut self.checks {
            let problems = check.problems.iter_mut();
            for problem in problems.filter(|it| !is_listed(it, &preview.blockers)) {
                problem.severity = Severity::Warning;
            }
            if check.outcome == CheckOutcome::Failed
                && !check.problems.iter().any(Problem::is_error)
            {
                check.outcome = CheckOutcome::Warned;
            }
        }
        let known: Vec<Problem> = self.problems().cloned().collect();
        let headline = preview.headline();
        let mut problems = preview.blockers;
        problems.extend(preview.warnings);
        problems.retain(|problem| !is_listed(problem, &known));
        let check = Check::new(CheckName::Plan, headline, problems);
        self.with_check(match check.outcome {
            CheckOutcome::Failed => check,
            _ if !preview.feasible => Check::skipped(CheckName::Plan, SEE_ABOVE),
            _ => check,
        })
    }

    /// Adds a check.
    pub(crate) fn with_check(mut self, check: Check) -> Self {
        self.checks.push(check);
        Self::from_checks(self.checks, self.addresses)
    }
}

/// Whether the same is said there, whatever weight it has.
fn is_listed(problem: &Problem, others: &[Problem]) -> bool {
    others.iter().any(|it| {
        it.code == problem.code && it.path == problem.path && it.message == problem.message
    })
}

/// A server that does not let us in: its key if it said so, or else the server itself.
pub(crate) fn access_failure_checks(
    server: CheckName,
    key: CheckName,
    error: &Error,
) -> Vec<Check> {
    match error.kind() {
        ErrorKind::Unauthorized | ErrorKind::Forbidden | ErrorKind::ClockSkew => {
            vec![Check::from_error(key, "not accepted", error)]
        }
        _ => vec![
            Check::from_error(server, "does not answer as it should", error),
            Check::skipped(key, "the server could not be asked"),
        ],
    }
}

pub(crate) fn is_address_code(code: Code) -> bool {
    matches!(
        code,
        Code::IpShort
            | Code::IpPeak
            | Code::IpHeadroom
            | Code::CidrOverlap
            | Code::CidrTooSmall
            | Code::CidrNotCanonical
            | Code::VipInCidr
            | Code::VipOutsideSubnet
            | Code::PodsShared
            | Code::MaasDefaultSubnet
    )
}
