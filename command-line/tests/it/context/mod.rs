//! Tests of endpoints, credentials and profiles.

mod servers;
