//! The stored data in `tests/fixtures/stored-data-*` keeps its meaning.

mod approved_upgrade;
mod cluster_api;
mod earlier_values;
mod fence;
mod fixture;
mod gateway_bootstrap;
mod holds;
mod member_list;
mod node_settings;
mod planned_settings;
mod profile_draft;
mod protection;
mod role_bindings;
mod saved_plans;
mod service_claim;
mod upgrade_plans;
mod user_annotations;
mod user_data_secrets;
mod user_files;
