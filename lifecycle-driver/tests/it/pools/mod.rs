//! Machine pools on MAAS.

mod admin;
mod conflicts;
mod hooks;
mod kubernetes_nodes;
mod lifecycle;
mod loss_limits;
mod ownership;
mod power_state;
mod preserved_disks;
mod release;
mod repair;
mod service;
mod stable_revisions;
mod upgrade_compatibility;
mod user_data;
mod watch;
