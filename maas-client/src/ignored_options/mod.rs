//! Options that MAAS accepts without applying them.
//!
//! The client sends such an option in a form that MAAS reads, or fails before the write. It only warns if the option
//! does not apply to the request, or if only the response shows that it was ignored. An option that matches what MAAS
//! does anyway is accepted. The paths in comments are relative to `src/maasserver` in MAAS 3.7.3.

pub(crate) mod by_lookup;
pub(crate) mod by_request;
pub(crate) mod by_response;
pub(crate) mod by_state;

use sdk_transport::{Error, Suggestion, message};

/// Builds the error for an option that MAAS would ignore. `circumstance` completes the sentence.
pub(crate) fn ignored_option_error(option: &str, circumstance: &str) -> Error {
    Error::invalid_input(message![
        "MAAS ignores ",
        Suggestion::argument(option),
        format!(" {circumstance}")
    ])
    .with_hint(message!["omit ", Suggestion::argument(option)])
}

pub(crate) fn warn_of_ignored_option(option: &str, circumstance: &str) {
    sdk_transport::warning::warn(&format!("MAAS ignores `{option}` {circumstance}"));
}
