//! Clusters that Cluster API manages.

mod concurrent_changes;
mod drain_rules;
mod kubeconfig;
mod manifests;
mod name_collisions;
mod real_controllers;
mod repair;
mod repave_approval;
mod rollouts;
mod takeover;
