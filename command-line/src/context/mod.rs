//! The environment of a command: API endpoints, credentials and the back end.

pub(crate) mod api_clients;
pub(crate) mod driver_selection;
pub(crate) mod guarded_requests;
pub(crate) mod login_profiles;
pub(crate) mod server_options;
pub(crate) mod target_endpoints;
