//! Replaces chosen nodes of a Palette or Cluster API cluster, one at a time.
//!
//! The operation only deletes a node and waits. The cluster's own controllers release the machine and add the successor.

mod assess;
pub(crate) mod back_end;
mod control_plane;
pub(crate) mod deletion;
mod guarded_requests;
mod keep_out;
mod options;
mod order;
pub(crate) mod record;
mod run;

pub(crate) use self::assess::preview_replacement;
pub use self::options::{ReplaceOptions, ReplacedNodes};
pub(crate) use self::run::replace_nodes;
