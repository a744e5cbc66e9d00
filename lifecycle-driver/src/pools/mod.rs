//! Pools of machines on MAAS, carried out by the engine itself, without Palette.
//!
//! MAAS is the only memory. While a machine is ours, `agent_name` and workload annotations say whose it is, so that any process can go on from there.

mod addresses;
mod admin;
mod apply;
mod candidates;
mod check;
mod codes;
mod delete;
mod desired;
mod disk_notes;
mod driver;
mod engine_input;
mod execute;
mod fields;
mod file;
mod follow;
mod guard;
mod hooks;
mod left_alone;
mod list;
mod locks;
mod losses;
mod memory;
mod names;
mod nodes;
mod observe;
mod ownership;
mod poll;
mod preflight;
mod preview;
mod program;
mod questions;
mod readiness;
mod reconciler;
mod refusals;
mod reinstallation;
mod repair;
mod scale;
mod scripts;
mod service;
mod snapshot;
mod state;
mod sticky;
mod store;
mod template;
mod unfit;
mod unready;
mod unreturned;
mod user_data;
mod watch;

use lifecycle_core::Owner;
use maas_client::Machine;

pub use self::addresses::addresses_of;
pub use self::apply::AppliedPools;
pub use self::codes::CODES;
pub use self::delete::ReleasedPools;
pub use self::driver::PoolDriver;
pub use self::file::PoolsFile;
pub use self::preview::PoolsPreview;
pub use self::questions::{Answers, Asking, Question, Told};
pub use self::repair::{RepairOptions, RepairPreview, RepairedServers, SilentServer};
pub use self::service::{Servers, ServiceOptions, ServicePreview, ServicedPools};
pub use self::store::allowlist::snapshot_annotations;
pub use self::store::annotations::rename_notes;
pub use self::watch::PoolsSource;

/// Whose a machine is that belongs to machine pools: `cluster` is the name of their document.
#[must_use]
pub fn owner_of(machine: &Machine) -> Option<Owner> {
    store::annotations::owner(&machine.workload_annotations)
}

/// The name by which MAAS finds a machine of machine pools. It shows that name nowhere, and forgets it when a release begins.
#[must_use]
pub fn agent_name_of(machine: &Machine) -> Option<String> {
    let is_kept = !snapshot::RETURNING.contains(&machine.status);
    let owner = owner_of(machine).filter(|_| is_kept)?;
    Some(store::annotations::agent_name(&owner.cluster))
}
