//! Machine pools on MAAS.

mod admin_commands;
mod adoption;
mod continuous_reconcile;
mod controller_conflicts;
mod disruption;
mod failure_reports;
mod hooks;
mod kubernetes_nodes;
mod lifecycle;
mod machine_ownership;
mod machine_release;
mod machine_release_limits;
mod messages;
mod named_machines;
mod node_identity;
mod plan_contents;
mod power_and_ip_recovery;
mod preserved_disks;
mod protection;
mod repair;
mod restarts_and_hardware_tests;
mod slow_ready_checks;
mod stable_revision_hashes;
mod upgrade_compatibility;
mod user_annotations;
mod user_data;
