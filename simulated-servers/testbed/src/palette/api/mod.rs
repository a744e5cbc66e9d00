//! The path of a request: its checks, its route to a handler, and its response.

pub(crate) mod call;
pub(crate) mod rate_limit;
pub(crate) mod reply;
pub(crate) mod request_checks;
pub(crate) mod route;
pub(crate) mod uploads;
pub(crate) mod value_checks;
