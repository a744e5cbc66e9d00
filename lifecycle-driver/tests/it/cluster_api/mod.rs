//! Clusters that Cluster API manages.

mod addons;
mod concurrent_changes;
mod drain_rules;
mod edit_effects;
mod kubeconfig;
mod maintenance;
mod manifests;
mod name_collisions;
mod provider_version;
mod real_controllers;
mod releases;
mod repair;
mod repave_approval;
mod replace;
mod rollouts;
mod scale;
mod takeover;
