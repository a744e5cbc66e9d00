//! Replaces chosen nodes of a Palette or Cluster API cluster, one at a time.
//!
//! The operation only deletes a node and waits. The cluster's own controllers release the machine and add the successor.
//! Every decision follows from the [record](record::Record) and the cluster's status, so any process can resume.

pub(crate) mod after_deletion;
mod assess;
pub(crate) mod back_end;
mod cancel;
mod control_plane;
pub(crate) mod deletion;
pub(crate) mod etcd_pods;
mod guarded_requests;
mod keep_out;
mod options;
mod order;
mod owner_rights;
pub(crate) mod progress;
pub(crate) mod record;
mod run;
mod selection;
mod successors;
pub(crate) mod temporary_pool;

pub(crate) use self::assess::preview_replacement;
pub use self::options::{ReplaceOptions, ReplacedNodes};
pub(crate) use self::run::replace_nodes;
pub(crate) use self::selection::is_concerned;
