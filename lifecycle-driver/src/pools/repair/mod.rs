//! Servers in use that do not answer are brought back, as their pools allow it: restarted, switched off and on, tested, and replaced at last.
//!
//! Which step is next says `Repair::next` in `lifecycle-core`. Each one is a turn of `service`, during which the engine leaves the server alone. The last step is
//! the engine's: it replaces a machine that is noted to go.

mod aside;
mod call;
mod care;
mod ended;
mod note;
mod options;
mod requests;
mod runs;
mod tend;
mod unhealthy;
mod workers;

pub(super) use note::{BROKEN, REPAIR, remembered};
pub(super) use runs::Repairs;

pub use options::{RepairOptions, RepairPreview, RepairedServers, SilentServer};
