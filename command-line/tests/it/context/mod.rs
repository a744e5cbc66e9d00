//! Tests of endpoints, credentials and profiles.

mod api_clients;
