//! How what happened differs from what was planned.

use std::fmt;

use call_definitions::plain;
use lifecycle_core::duration_text;
use sdk_transport::write_escaped;

/// Which figure differs.
#[plain(Copy, Eq)]
#[non_exhaustive]
pub enum Figure {
    /// Most machines held at once.
    PeakMachines,
    /// Fewest nodes available.
    MinAvailable,
    /// New nodes.
    NewNodes,
    /// How long it took: longer than planned for nine of ten cases, or less than half of the median.
    Duration,
}

/// One figure that is not as planned.
#[plain(Eq)]
pub struct Difference {
    /// Which.
    pub figure: Figure,
    /// Of what: `"cluster/pool"`, or empty for the whole operation.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub subject: String,
    /// By the plan.
    pub planned: u32,
    /// As seen.
    pub observed: u32,
}

impl Difference {
    /// Whether the plan promised better: more machines, fewer available nodes, more new nodes or more time than planned.
    /// The other way round the plan was too careful, e.g. because a machine that it counted on did not come back.
    pub fn is_worse(&self) -> bool {
        match self.figure {
            Figure::MinAvailable => self.observed < self.planned,
            Figure::PeakMachines | Figure::NewNodes | Figure::Duration => {
                self.observed > self.planned
            }
        }
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (subject, planned, observed) = (&self.subject, self.planned, self.observed);
        match self.figure {
            Figure::PeakMachines => write_escaped!(
                f,
                "{subject}: at most {observed} machines held at once, planned {planned}"
            ),
            Figure::MinAvailable => write_escaped!(
                f,
                "{subject}: at least {observed} nodes available, planned {planned}"
            ),
            Figure::NewNodes => {
                write_escaped!(f, "{subject}: {observed} new nodes, planned {planned}")
            }
            Figure::Duration => write_escaped!(
                f,
                "it took {}, planned {}",
                duration_text(observed),
                duration_text(planned)
            ),
        }
    }
}
