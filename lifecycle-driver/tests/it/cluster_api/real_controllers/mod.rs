//! Tests against Cluster API's real controllers. They are ignored by default; `make cluster-api` runs them.

mod drain;
mod guarantees;
mod lifecycle;
mod outcomes;
mod repair;
mod replace;
mod zones;
