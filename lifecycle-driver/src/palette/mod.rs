//! The Palette back end: clusters and private cloud gateways that Palette manages.

mod cluster;
mod context;
mod create;
mod delete;
mod describe;
mod diff;
mod driver;
pub mod gateway;
mod guard;
mod interop;
mod inventory;
mod maintenance;
mod plan;
mod preflight;
mod preview;
mod project;
mod reconciler;
mod repave;
mod sections;
mod update;
mod watch;

pub use self::create::CreatedCluster;
pub use self::driver::Driver;
pub use self::plan::UpdatePreview;
pub use self::repave::UpdateOptions;
pub use self::update::UpdatedCluster;
