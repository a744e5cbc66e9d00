//! Pools of machines on MAAS, carried out by the engine itself, without Palette.
//!
//! MAAS is the only memory. While a machine is ours, `agent_name` and workload annotations say whose it is, so that any process can go on from there.

mod act;
mod addresses;
mod between_polls;
mod candidates;
mod check;
mod codes;
mod deletion;
mod disk_notes;
mod driver;
mod fields;
mod file;
mod first_boot;
mod follow;
mod gate;
mod goal;
mod hooks;
mod kept_disks;
mod kubernetes;
mod left_alone;
mod locks;
mod losses;
mod lost_notes;
pub(crate) mod marks;
mod members;
mod memory;
mod names;
mod new_machine_tests;
mod news;
mod operator;
mod others;
mod overview;
mod ownership;
mod poll;
mod preview;
mod program;
mod questions;
mod ready;
mod refusals;
mod region_checks;
mod reinstallation;
mod release;
mod repair;
mod rollout;
mod run;
mod scale;
mod scripts;
mod seen;
mod service;
mod snapshot;
mod template;
mod unfit;
mod unready;
mod unreturned;
mod watch;
mod whose;
mod world;

use lifecycle_core::Owner;
use maas_client::Machine;

pub use addresses::addresses_of;
pub use codes::CODES;
pub use deletion::ReleasedPools;
pub use driver::PoolDriver;
pub use file::PoolsFile;
pub use marks::rename_notes;
pub use preview::PoolsPreview;
pub use questions::{Answers, Asking, Question, Told};
pub use repair::{RepairOptions, RepairPreview, RepairedServers, SilentServer};
pub use run::AppliedPools;
pub use service::{Servers, ServiceOptions, ServicePreview, ServicedPools};
pub use snapshot::snapshot_annotations;
pub use watch::PoolsSource;

/// Whose a machine is that belongs to machine pools: `cluster` is the name of their document.
#[must_use]
pub fn owner_of(machine: &Machine) -> Option<Owner> {
    marks::owner(&machine.workload_annotations)
}

/// The name by which MAAS finds a machine of machine pools. It shows that name nowhere, and forgets it when a release begins.
#[must_use]
pub fn agent_name_of(machine: &Machine) -> Option<String> {
    let is_kept = !seen::RETURNING.contains(&machine.status);
    let owner = owner_of(machine).filter(|_| is_kept)?;
    Some(marks::agent_name(&owner.cluster))
}
