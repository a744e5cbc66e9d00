//! Fixtures, fake API servers and helpers that the tests share.

pub(crate) mod bootstrap_cluster;
pub(crate) mod bootstrap_server;
pub(crate) mod case_runners;
pub(crate) mod event_collection;
pub(crate) mod fake_controllers;
pub(crate) mod fake_kubernetes;
pub(crate) mod fake_management_cluster;
pub(crate) mod fault_injection;
pub(crate) mod field_edits;
pub(crate) mod guarantees;
pub(crate) mod member_origin;
pub(crate) mod palette_fixture;
pub(crate) mod pools_fixture;
pub(crate) mod profiles_fixture;
pub(crate) mod real_management_cluster;
pub(crate) mod refusals;
pub(crate) mod region_load;
pub(crate) mod request_history;
pub(crate) mod running_clock;
pub(crate) mod sample_documents;
pub(crate) mod schema_fields;
pub(crate) mod simulated_time;
pub(crate) mod status_summary;
pub(crate) mod stored_data;
pub(crate) mod virtual_network;
pub(crate) mod workers_fixture;
