//! Clusters through Palette.
//!
//! | File | What it does |
//! |---|---|
//! | `driver` | the driver and its settings |
//! | `project`, `location` | in which project a cluster is, or is to be |
//! | `facts`, `clusters`, `found` | what Palette has of a cluster |
//! | `part`, `differences`, `changes`, `request` | what differs from a document, part by part, and the calls for it |
//! | `planned_update`, `checked_update` | a cluster beside its document, and whether it can become that |
//! | `apply`, `create`, `update`, `delete`, `check`, `preview`, `describe`, `follow` | the calls |
//! | `rollout`, `watch`, `held`, `goal`, `repave`, `turns` | makes a cluster as described, step by step |
//! | `agreed`, `gate` | what somebody has to have agreed to, and the requests that need it |
//! | `maintenance` | what Palette would do with machines in maintenance |
//! | `gateway` | private cloud gateways |

mod agreed;
mod apply;
mod changes;
mod check;
mod checked_update;
mod clusters;
mod create;
mod delete;
mod describe;
mod differences;
mod driver;
mod facts;
mod follow;
mod found;
mod gate;
pub mod gateway;
mod goal;
mod going;
mod held;
mod interop;
mod location;
mod maintenance;
mod pack_values;
mod part;
mod planned_update;
mod preflight;
mod preview;
mod project;
mod repave;
mod request;
mod rollout;
mod service;
mod turns;
mod update;
mod update_options;
mod updated;
mod watch;
mod world;

pub use create::CreatedCluster;
pub use driver::Driver;
pub use update_options::UpdateOptions;
pub use updated::{UpdatePreview, UpdatedCluster};
