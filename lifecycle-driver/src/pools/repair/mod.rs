//! Servers in use that do not answer are brought back, as their pools allow it: restarted, switched off and on, tested, and replaced at last.
//!
//! Which step is next says `Repair::next` in `lifecycle-core`. Each one is a turn of `service`, during which the engine leaves the server alone. The last step is
//! the engine's: it replaces a machine that is noted to go.

mod call;
mod ended;
mod health;
mod managed;
mod note;
mod options;
mod policy;
mod remediation;
mod requests;
mod state;
mod workers;

pub(super) use self::note::{BROKEN, REPAIR, remembered};
pub(super) use self::state::Repairs;

pub use self::options::{RepairOptions, RepairPreview, RepairedServers, SilentServer};
