//! Preflight checks and their results. No check changes anything.

pub(crate) mod capacity;
pub(crate) mod constraints;
pub(crate) mod ignored_fields;
pub(crate) mod network;
pub(crate) mod resources;

use std::fmt;

use call_definitions::data;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, NetworkOwner, Severity};
use sdk_transport::{Error, ErrorKind, write_line};

use crate::{ClusterPreview, Problem};

/// The subject of a preflight check.
#[data(Copy, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum CheckName {
    /// Whether the document is valid by itself.
    Document,
    /// Whether MAAS responds at its URL. Listed only if it does not.
    MaasServer,
    /// Whether Palette responds at its URL. Listed only if it does not.
    PaletteServer,
    /// Whether MAAS accepts the API key, and which user owns it.
    MaasKey,
    /// Whether Palette accepts the API key, and which user owns it.
    PaletteKey,
    /// Whether the Palette project is accessible.
    Project,
    /// Whether the gateway is running.
    Gateway,
    /// Whether the cloud account exists or can be created.
    CloudAccount,
    /// Whether the cluster profile exists in the required version.
    ClusterProfile,
    /// Whether the cluster's name is available.
    Name,
    /// Whether the hostnames of the servers resolve in DNS.
    Dns,
    /// Whether the clocks of the servers agree with the local clock.
    Clocks,
    /// Whether the backup location exists.
    Backups,
    /// Whether MAAS has the DNS domain.
    Domain,
    /// Whether MAAS has the image.
    Image,
    /// Whether MAAS has the zones and resource pools.
    Placement,
    /// Whether enough machines match the constraints.
    Machines,
    /// Whether the address ranges are disjoint and large enough.
    Network,
    /// Whether the plan for the document is feasible.
    Plan,
    /// The temporary cluster that registers a new gateway is reachable, and allows applying the manifest.
    BootstrapCluster,
}

impl CheckName {
    /// Returns the name of the check for display.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Document => "Document",
            Self::MaasServer => "MAAS server",
            Self::PaletteServer => "Palette server",
            Self::MaasKey => "MAAS API key",
            Self::PaletteKey => "Palette API key",
            Self::Project => "Project",
            Self::Gateway => "Gateway",
            Self::CloudAccount => "Cloud account",
            Self::ClusterProfile => "Cluster profile",
            Self::Name => "Name",
            Self::Dns => "DNS",
            Self::Clocks => "Clocks",
            Self::Backups => "Backups",
            Self::BootstrapCluster => "Bootstrap cluster",
            Self::Domain => "Domain",
            Self::Image => "Image",
            Self::Placement => "Zones and pools",
            Self::Machines => "Machines",
            Self::Network => "IP addresses",
            Self::Plan => "Plan",
        }
    }
}

/// The outcome of a preflight check.
#[data(Copy, Eq)]
pub enum CheckOutcome {
    /// The check found no problem.
    Passed,
    /// The check found only warnings.
    Warned,
    /// The check found an error.
    Failed,
    /// The check could not run. The summary gives the reason.
    Skipped,
}

/// The result of one preflight check.
#[data(Eq)]
pub struct Check {
    /// The subject of the check.
    pub name: CheckName,
    /// The outcome of the check.
    pub outcome: CheckOutcome,
    /// A short summary of the result.
    pub summary: String,
    /// The errors and warnings that the check found.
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

    pub(crate) fn skipped(name: CheckName, reason: &str) -> Self {
        Self {
            name,
            outcome: CheckOutcome::Skipped,
            summary: reason.to_owned(),
            problems: Vec::new(),
        }
    }
}

/// The results of [`Driver::check`](crate::Driver::check).
#[data(Default, Eq)]
pub struct Preflight {
    /// Whether no check found an error.
    pub ok: bool,
    /// The checks in display order.
    pub checks: Vec<Check>,
    /// The number of IP addresses that the cluster needs, normally and at peak.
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

    pub(crate) fn with_line_numbers(mut self, positions: &Positions) -> Self {
        for problem in self.checks.iter_mut().flat_map(|check| &mut check.problems) {
            *problem = problem.clone().with_position(positions);
        }
        self
    }

    /// Names the file that the positions of the problems refer to.
    #[must_use]
    pub fn in_file(mut self, file: &str) -> Self {
        let problems = self.checks.iter_mut().flat_map(|check| &mut check.problems);
        problems.for_each(|problem| problem.set_file(file));
        self
    }

    /// Returns whether no check found an error.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        self.ok
    }

    /// Returns all problems in the order of the checks.
    pub fn problems(&self) -> impl Iterator<Item = &Problem> {
        self.checks.iter().flat_map(|check| &check.problems)
    }

    /// Returns the check with the given name.
    #[must_use]
    pub fn check(&self, name: CheckName) -> Option<&Check> {
        self.checks.iter().find(|check| check.name == name)
    }

    /// Converts the errors of all checks into one error.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) unless [`Preflight::ok`] is set. The error has the code of the
    /// first problem, and all problems in its details.
    pub fn into_result(self) -> Result<(), Error> {
        if self.ok {
            return Ok(());
        }
        let problems: Vec<Problem> = self.problems().cloned().collect();
        Err(crate::problem::problems_to_error(&problems))
    }

    /// Removes the checks that apply only to a new cluster, which would count the cluster's own machines as missing.
    #[doc(hidden)]
    #[must_use]
    pub fn for_existing_cluster(mut self) -> Self {
        self.checks
            .retain(|check| !CREATION_ONLY_CHECKS.contains(&check.name));
        Self::from_checks(self.checks, None)
    }

    /// Adds the plan check, and downgrades to warnings all problems that do not block the plan.
    pub(crate) fn with_plan_check(mut self, preview: Result<ClusterPreview, Error>) -> Self {
        let preview = match preview {
            Ok(preview) => preview,
            Err(_) if !self.ok => {
                return self.with_check(Check::skipped(CheckName::Plan, SEE_ABOVE));
            }
            Err(error) => {
                return self.with_check(Check::from_error(
                    CheckName::Plan,
                    "cannot be computed",
                    &error,
                ));
            }
        };

        if !preview.is_new {
            self = self.for_existing_cluster();
        }

        for check in &mut self.checks {
            let problems = check.problems.iter_mut();
            for problem in problems.filter(|problem| !contains_problem(problem, &preview.blockers))
            {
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
        problems.retain(|problem| !contains_problem(problem, &known));

        let check = Check::new(CheckName::Plan, headline, problems);
        self.with_check(match check.outcome {
            CheckOutcome::Failed => check,
            _ if !preview.feasible => Check::skipped(CheckName::Plan, SEE_ABOVE),
            _ => check,
        })
    }

    pub(crate) fn with_check(mut self, check: Check) -> Self {
        self.checks.push(check);
        Self::from_checks(self.checks, self.addresses)
    }
}

/// One line per check, and then each problem once.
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
        }
        let mut printed = Vec::new();
        for report in self.problems().map(Problem::report) {
            if !printed.contains(&report) {
                writeln!(f, "\n{report}")?;
                printed.push(report);
            }
        }
        Ok(())
    }
}

/// Checks that only apply to a new cluster. For an existing cluster, the plan shows what is missing.
const CREATION_ONLY_CHECKS: [CheckName; 4] = [
    CheckName::CloudAccount,
    CheckName::Name,
    CheckName::Machines,
    CheckName::Network,
];

/// The summary of the plan check when an earlier check found the cause.
const SEE_ABOVE: &str = "an earlier check failed";

/// Returns whether `others` contains the problem with any severity.
fn contains_problem(problem: &Problem, others: &[Problem]) -> bool {
    others.iter().any(|other| other.is_same_fault(problem))
}

/// Returns the checks for a failed login. Blames the API key if the server rejected it, and otherwise the server.
pub(crate) fn failed_login_checks(server: CheckName, key: CheckName, error: &Error) -> Vec<Check> {
    match error.kind() {
        ErrorKind::Unauthorized | ErrorKind::Forbidden | ErrorKind::ClockSkew => {
            vec![Check::from_error(key, "rejected", error)]
        }
        _ => vec![
            Check::from_error(server, "request failed", error),
            Check::skipped(key, "the request to the server failed"),
        ],
    }
}

pub(crate) fn is_ip_address_error_code(code: Code) -> bool {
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
