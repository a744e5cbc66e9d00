//! Shortages of machines in the plans of a set: how bad they are, and what other documents have to do with them.

use lifecycle_core::{Code, Machine, PoolSpec, arg};

use crate::any::AnyPreview;
use crate::inventory::forecast::Forecast;
use crate::plan::text::format_names;
use crate::status::count;
use crate::warning_codes::AWAITS_RELEASE;
use crate::{Preflight, Problem};

const SHORTAGES: [Code; 4] = [
    Code::Capacity,
    Code::ContractWouldLoseCapacity,
    Code::NoSpareSingleNode,
    Code::NoSpare,
];

pub(super) fn is_shortage(problem: &Problem) -> bool {
    SHORTAGES.iter().any(|code| code.as_str() == problem.code) || problem.args.has(arg::EXCLUDED_BY)
}

/// How much a plan suffers from missing machines. A blocker weighs more than any number of detours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Scarcity {
    blockers: u32,
    /// Warnings, and fallbacks to Contract First.
    detours: u32,
}

impl Scarcity {
    pub(super) fn of_preview(preview: &AnyPreview) -> Self {
        let mut scarcity = Self::of_problems(preview.problems());
        scarcity.detours += preview.plan().fallbacks_used;
        scarcity
    }

    pub(super) fn of_preflight(preflight: &Preflight) -> Self {
        Self::of_problems(preflight.problems())
    }

    fn of_problems<'a>(problems: impl Iterator<Item = &'a Problem>) -> Self {
        let shortages: Vec<&Problem> = problems.filter(|problem| is_shortage(problem)).collect();
        let blockers = count(shortages.iter().filter(|problem| problem.is_error()));
        Self {
            blockers,
            detours: count(shortages.iter()) - blockers,
        }
    }
}

/// Returns the hostnames of the machines that one of `pools` could use.
pub(super) fn name_fitting(machines: &[Machine], pools: &[PoolSpec]) -> Vec<String> {
    let fitting = machines
        .iter()
        .filter(|machine| pools.iter().any(|pool| machine.fits(pool)));
    fitting.map(|machine| machine.hostname.clone()).collect()
}

pub(super) fn awaited_release_warning(hostnames: &[String]) -> Problem {
    let message = format!(
        "the plan counts {} as free, which MAAS is still releasing or erasing",
        format_names(hostnames)
    );
    Problem::warning(AWAITS_RELEASE, message)
        .hint("no action is needed: `apply` waits before it starts this document")
}

/// A machine that an earlier document allocates still looks free in MAAS.
pub(super) async fn name_earlier_allocations(problem: &mut Problem, forecast: &Forecast) {
    let resource_pool = problem.args.read(arg::RESOURCE_POOL).unwrap_or_default();
    let allocated = forecast.describe_allocations(resource_pool).await;
    *problem = problem
        .clone()
        .with_evidence("already planned", format_names(&allocated));
}

/// The machines that a document frees too late for an earlier one.
pub(super) struct LateRelease {
    /// The heading of the document.
    pub(super) document: String,
    pub(super) machines: Vec<Machine>,
}

/// Names the later documents that free a machine for the pool that is short of one.
pub(super) fn name_later_releases(
    problem: &mut Problem,
    pools: &[PoolSpec],
    releases: &[LateRelease],
) {
    let short_pool = problem.args.read(arg::POOL);
    let mut pools = pools.to_vec();
    if pools.iter().any(|pool| short_pool == Some(&pool.id)) {
        pools.retain(|pool| short_pool == Some(&pool.id));
    }

    let mut documents = Vec::new();
    for release in releases {
        let hostnames = name_fitting(&release.machines, &pools);
        if !hostnames.is_empty() {
            let evidence = format!("{} by {}", format_names(&hostnames), release.document);
            *problem = problem.clone().with_evidence("released later", evidence);
            documents.push(&*release.document);
        }
    }
    if !documents.is_empty() {
        let hint = format!(
            "first apply only {}, and then all documents",
            documents.join(" and ")
        );
        *problem = problem.clone().hint(hint);
    }
}
