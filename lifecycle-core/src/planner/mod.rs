//! The rules that determine the next actions. [`decide()`] applies them once to every cluster and gateway.
//!
//! `docs/development/engine.md` explains each rule by its ID, such as `CP-12`, `W-e` or `3.5.2b`. The rules read the indexed state
//! in `fleet` and write to a draft of the decision.
//!
//! | Source files | Contents |
//! |---|---|
//! | `decide` | Entry point, and the order of the rules |
//! | `engine` | The engine's own rules |
//! | `cluster_api`, `rolling_update` | Model of Cluster API's rules, which Palette follows |
//! | `housekeeping`, `deletion`, `removal`, `creation`, `memory`, `quarantine`, `suspension`, `palette`, `caller_facts` | Rules that both planners share |
//! | `permit`, `draft`, `context`, `actions`, `guard_check`, `demand`, `allocator`, `free_machines`, `reservation` | Rule inputs and outputs, guards, and machine allocation |
//! | `rule`, `explain`, `shortage`, `waits`, `windows`, `wakeup`, `status`, `input_warnings`, `spare_machine` | Explanations, wake-up times, status, warnings and notes for previews |
pub(crate) mod actions;
pub(crate) mod allocator;
mod caller_facts;
pub mod cluster_api;
pub(crate) mod context;
pub(crate) mod creation;
pub(crate) mod decide;
pub(crate) mod deletion;
pub(crate) mod demand;
pub(crate) mod draft;
pub(crate) mod engine;
pub(crate) mod explain;
pub(crate) mod free_machines;
pub(crate) mod guard_check;
pub(crate) mod housekeeping;
mod input_warnings;
pub(crate) mod memory;
pub(crate) mod palette;
pub(crate) mod permit;
pub(crate) mod quarantine;
pub(crate) mod removal;
mod reservation;
mod rolling_update;
pub(crate) mod rule;
pub(crate) mod shortage;
mod spare_machine;
pub(crate) mod status;
pub(crate) mod suspension;
pub(crate) mod waits;
pub(crate) mod wakeup;
mod windows;

pub(crate) use context::RuleContext;
pub use decide::{decide, decide_by};
pub(crate) use demand::Demand;
pub(crate) use draft::DecisionDraft;
pub use guard_check::guard_holds;
#[doc(hidden)]
pub use reservation::reserve_own_machines;
pub use rolling_update::{InPlace, MachineDeployment, MachineSet, Targets, rolling_update};
pub(crate) use rule::{Reason, Rule};
