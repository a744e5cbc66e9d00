//! Checks that neither client leaks secrets.
//!
//! The tests send marked secrets through every call and failure mode, to servers that echo each request. They then
//! search all errors, logs and traces for the marker.
#![allow(clippy::unwrap_used)]

mod echo;
mod maas;
#[allow(dead_code, reason = "the contract reads more of the table")]
#[path = "../../../palette-client/tests/it/contract/operations.rs"]
mod operations;
mod palette;
mod shown;
mod sockets;

use std::sync::{Arc, LazyLock, atomic::Ordering};

use jiff::Timestamp;
use sdk_transport::Clock;
use shown::Traces;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Marker contained in every test secret. It is alphanumeric, so escaping never changes it.
const SECRET_MARKER: &str = "Zq7MarkK4w";

static TRACES: LazyLock<Traces> = LazyLock::new(Traces::start_capture);

/// Returns two markers around characters that JSON, HTML, forms, Python and Go escape differently.
fn marked_password() -> String {
    format!("{SECRET_MARKER}\"ä<&>' \\+%/={SECRET_MARKER}")
}

fn marked_user_data() -> String {
    format!(
        "#cloud-config\n# \"{SECRET_MARKER}\"\nruncmd:\n- join --token '{SECRET_MARKER}' & <wait>\n- {SECRET_MARKER}\n"
    )
}

/// Returns a manual clock, so that retries do not wait in real time.
fn manual_clock() -> Clock {
    Clock::manual(Timestamp::from_second(1_795_341_310).unwrap())
}

/// Asserts that the server echoed the marker. Otherwise the test would prove nothing.
fn assert_marker_echoed(echo: &echo::EchoTransport, about: &str) {
    assert!(
        echo.marked.load(Ordering::Relaxed) > 0,
        "{about} was told no secret"
    );
}

#[test]
fn leak_check_detects_plain_and_base64_markers() {
    use base64::{Engine, engine::general_purpose::STANDARD};
    let mut hidden = vec![
        format!("a{SECRET_MARKER}b"),
        marked_password(),
        marked_user_data(),
    ];
    for before in ["", "a", "ab", "abc"] {
        hidden.push(STANDARD.encode(format!("{before}{SECRET_MARKER}!")));
    }
    for text in hidden {
        let found = std::panic::catch_unwind(|| shown::assert_no_secret(&text, "this"));
        assert!(found.is_err(), "{text}");
    }
}

#[test]
fn trace_capture_includes_retries_and_failures() {
    let traces = TRACES.clone();
    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let echo = Arc::new(echo::EchoTransport::new([echo::ResponseShape::Http(
            502,
            echo::BodyFormat::Text,
        )]));
        let _ = maas::echo_client(echo).version().await;
    });
    let text = traces.text();
    for part in ["version.get", "retrying", "call failed"] {
        assert!(text.contains(part), "`{part}` is not recorded");
    }
}
