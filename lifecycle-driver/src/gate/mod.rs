//! The gate: the one place that decides whether an operation may start. Performs no I/O.
//!
//! A back end states what an operation would do as an [`Effect`], and adds what it has read about the affected machines
//! to make a [`Proposal`]. [`verdict::judge`] checks the proposal against every safety rule. A preview shows that
//! verdict, and a run needs its [`Permit`] for the requests that allocate, replace or release machines.
//!
//! The checks during a run are in the back ends, directly before the requests that they guard.

pub(crate) mod assessment;
pub(crate) mod effect;
pub(crate) mod masks;
mod opening_plan;
pub(crate) mod proposal;
pub(crate) mod protections;
pub(crate) mod repave;
pub(crate) mod risks;
mod saved_plans;
#[cfg(test)]
mod tests;
pub(crate) mod unchecked;
mod unknown_maas;
pub(crate) mod verdict;

pub(crate) use self::assessment::Assessment;
pub(crate) use self::effect::{Cause, Effect, PoolChange, Target};
pub(crate) use self::proposal::{Consent, Progress, Proposal, is_waivable};
pub(crate) use self::protections::Protections;
pub(crate) use self::repave::Repave;
pub(crate) use self::risks::{Harm, Risk};
pub(crate) use self::verdict::{Admission, Permit, RecoveryPermit};
