//! Clusters that Cluster API manages.

mod drain_rules;
mod kubeconfig;
mod manifests;
mod real_controllers;
mod repair;
mod repave_approval;
