//! The HTTP infrastructure that the palette-maas clients share.
//!
//! This crate is independent of MAAS and Palette. It provides:
//!
//! - [`HttpClient`]: sends requests with retries, limits, timeouts, tracing and redaction.
//! - [`Error`] and [`ErrorKind`]: the error type, with stable codes that are the same in every language.
//! - [`RetryPolicy`]: decides when to retry, without any I/O.
//! - [`Waiter`] and [`Clock`]: poll for a state, using an injectable clock.
//! - [`Pager`], [`List`] and [`ElementSplitter`]: paginated and streamed lists that report undecodable elements.
//! - [`environment`]: environment variables, with per-call overrides.
//! - [`Secret`] and [`Redactor`]: keep secrets out of all output.
//! - [`input`]: parses user input, with errors that give the path but never the value.
//! - [`Transport`]: the network interface, which tests can replace with recorded responses.
//! - [`definition`]: metadata that describes a client's calls and models.
//!
//! A client crate implements [`Service`], which signs requests and parses error responses. It builds its calls as plain
//! [`http::Request`] values, so that everything except sending is a pure function.
//!
//! Without the `client` feature, the crate has few dependencies and provides only common types, such as errors and
//! secrets.

#![cfg_attr(
    not(feature = "client"),
    allow(dead_code, reason = "only clients use all of these values")
)]

pub mod call;
#[cfg(feature = "client")]
mod client_certificate;
pub mod clock;
#[doc(hidden)]
pub mod deadline;
#[cfg(feature = "client")]
pub mod definition;
#[cfg(feature = "client")]
pub mod elements;
#[cfg(feature = "client")]
pub mod environment;
pub mod error;
pub mod file;
#[cfg(feature = "client")]
pub mod http_client;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod in_process;
#[cfg(feature = "client")]
pub mod input;
#[cfg(feature = "client")]
mod json_error;
#[cfg(feature = "client")]
pub mod lenient;
pub mod list;
#[cfg(feature = "client")]
pub mod list_size;
#[cfg(feature = "client")]
mod multipart;
#[cfg(feature = "client")]
pub mod pager;
pub mod patch;
mod per_process;
#[cfg(feature = "client")]
mod proxy;
#[cfg(feature = "client")]
mod read_only;
#[cfg(feature = "record")]
pub mod record;
#[cfg(feature = "client")]
pub mod recorded;
pub mod redact;
mod report;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod request_timeout;
#[cfg(feature = "reqwest")]
pub mod reqwest_transport;
pub mod retry;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod route;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod sent_writes;
#[cfg(feature = "client")]
mod settings;
#[cfg(feature = "client")]
mod simulated_clock;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod slots;
pub mod suggestion;
#[cfg(feature = "client")]
pub mod tls;
mod tls_options;
#[cfg(feature = "client")]
pub mod transport;
#[cfg(feature = "client")]
pub mod url;
pub mod waiter;
#[cfg(feature = "client")]
pub mod warning;
#[cfg(feature = "client")]
pub mod web_page;

pub use clock::Clock;
pub use error::{Error, ErrorKind};
pub use list::List;
pub use patch::Patch;
pub use redact::{Redactor, Secret};
pub use report::Report;
#[cfg(feature = "reqwest")]
pub use reqwest_transport::ReqwestTransport;
pub use retry::{Decision, Outcome, RetryPolicy};
pub use suggestion::{Message, Suggestion};
pub use tls_options::TlsOptions;
pub use tokio_util::sync::CancellationToken;
pub use untrusted_text::{self as text, write_escaped, write_line};
pub use waiter::{Observation, WaitOptions, WaitProgress, Waiter};
#[cfg(feature = "client")]
pub use {
    elements::ElementSplitter,
    environment::Environment,
    http_client::{
        Call, ChangeLog, ClientOptions, Failure, HttpClient, Limits, ReadCache, ResponseLog,
        ResponseMeta, Retryability, Service,
    },
    multipart::multipart,
    pager::{Page, Pager},
    proxy::Proxy,
    recorded::RecordedTransport,
    settings::Settings,
    simulated_clock::{SIMULATED_CLOCK, simulated_clock},
    tls::{ClientIdentity, install_crypto_provider},
    transport::{BodyStream, Transport, TransportError, TransportErrorKind},
};

// Lets macro-generated `::sdk_transport` paths resolve inside this crate.
extern crate self as sdk_transport;

/// Items that only the project's other crates need. They can change in any release.
#[doc(hidden)]
pub mod unstable {
    pub use crate::per_process::PerProcess;
    #[cfg(feature = "client")]
    pub use crate::read_only::read_only;
}
