//! What every HTTP client of palette-maas shares.
//!
//! The crate knows nothing of MAAS or Palette. It gives a client
//!
//! * [`HttpClient`]: one sending loop with retries, limits, timeouts, tracing and redaction;
//! * [`Error`] and [`ErrorKind`]: one opaque error with stable codes, the same in every language;
//! * [`RetryPolicy`]: retrying as a pure value;
//! * [`Waiter`] and [`Clock`]: polling for a state with injected time;
//! * [`Pager`], [`List`] and [`ElementSplitter`]: lists that page by themselves, lose nothing and decode while they arrive;
//! * [`environment`]: the variables of the environment, also where a program has some of its own;
//! * [`Secret`] and [`Redactor`]: secrets that are never printed;
//! * [`input`]: what users gave, read with errors that name the place and never quote a value;
//! * [`Transport`]: the seam behind which a test puts recorded answers;
//! * [`definition`]: what a client can do, written once and known as values.
//!
//! A client crate implements [`Service`] (how to sign one attempt, how to read one failure) and builds its calls as
//! plain [`http::Request`] values, so that everything but the sending is a pure function.
//!
//! Without the feature `client` there are only the values that programs meet everywhere, such as errors and secrets, and few dependencies.

#![cfg_attr(
    not(feature = "client"),
    allow(dead_code, reason = "only clients use all of these values")
)]

pub mod call;
pub mod clock;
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
pub mod input;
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
#[cfg(feature = "client")]
mod proxy;
#[cfg(feature = "record")]
pub mod record;
#[cfg(feature = "client")]
pub mod recorded;
pub mod redact;
#[cfg(feature = "reqwest")]
pub mod reqwest_transport;
pub mod retry;
#[cfg(feature = "client")]
mod settings;
#[cfg(feature = "client")]
mod simulated_clock;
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
pub use json_reading::{text, write_escaped, write_line};
pub use list::List;
pub use patch::Patch;
pub use redact::{Redactor, Secret};
#[cfg(feature = "reqwest")]
pub use reqwest_transport::ReqwestTransport;
pub use retry::{Decision, Outcome, RetryPolicy};
pub use tls_options::TlsOptions;
pub use waiter::{Observation, WaitOptions, WaitProgress, Waiter};
#[cfg(feature = "client")]
pub use {
    elements::ElementSplitter,
    environment::Environment,
    http_client::{
        Call, ChangeLog, ClientOptions, Failure, HttpClient, Limits, ResponseLog, ResponseMeta,
        Retryability, Service,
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

// The attributes of `definition` name this crate, also within it.
extern crate self as sdk_transport;
