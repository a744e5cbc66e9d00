//! Secret redaction in the Palette client.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex},
    time::Duration,
};

use palette_client::{
    Client, ClientBuilder, CloudAccountOptions, Error, MaasCredentials, ResponseLog, RetryPolicy,
    WaitOptions,
    definition::{Api, operations},
};
use serde_json::{Value, json};

use super::{
    SECRET_MARKER, TRACES, assert_marker_echoed,
    echo::{BodyFormat, EchoTransport, ResponseShape, failure_shapes},
    manual_clock,
    operations::operation_samples,
    shown::{
        assert_debug_redacted, assert_error_redacted, assert_log_redacted, assert_no_secret,
        assert_value_redacted,
    },
};

const PROJECT: &str = "6650d1cb0e5a3e2f4b7f0a11";

fn marked_api_key() -> String {
    format!("{SECRET_MARKER}\"<&>'\\+%/={SECRET_MARKER}")
}

fn account_key() -> String {
    format!("{SECRET_MARKER}-consumer:{SECRET_MARKER}<&>:{SECRET_MARKER}~secret")
}

pub(crate) fn client_builder(url: &str) -> ClientBuilder {
    Client::builder(url)
        .api_key(marked_api_key())
        .project(PROJECT)
        .no_rate_limits()
        .retry(RetryPolicy::default().max_attempts(2))
        .wall_clock(manual_clock())
        .clock(manual_clock())
}

fn echo_client(echo: Arc<EchoTransport>) -> Client {
    client_builder("http://palette.invalid")
        .shared_transport(echo)
        .build()
        .unwrap()
}

fn credentials() -> MaasCredentials {
    MaasCredentials::new("http://maas.invalid/MAAS", account_key())
}

fn account_options() -> CloudAccountOptions {
    CloudAccountOptions::new("lab", PROJECT, credentials())
}

fn wait_options() -> WaitOptions {
    WaitOptions::new().timeout(Duration::from_secs(60))
}

/// Replaces the secret placeholders in a call's input with a marked key, and other text with a UID.
fn with_secret(mut given: Value) -> Value {
    match &mut given {
        Value::Object(fields) => {
            for value in fields.values_mut() {
                *value = with_secret(value.take());
            }
        }
        Value::Array(values) => {
            for value in values {
                *value = with_secret(value.take());
            }
        }
        Value::String(text) if text == "text secret" => *text = account_key(),
        // A name in place of a UID would stop the call at its lookup.
        Value::String(text) if text == "text" => PROJECT.clone_into(text),
        _ => {}
    }
    given
}

/// Makes every call and returns the errors.
pub(crate) async fn collect_call_errors(palette: &Client) -> Vec<Error> {
    let mut errors = Vec::new();
    for exercise in operation_samples() {
        if let Value::Object(given) = with_secret(exercise.everything) {
            errors.extend(palette.send(exercise.call, given.into()).await.err());
        }
    }
    let cluster = palette.cluster(PROJECT);
    errors.extend(
        cluster
            .wait_running_and_healthy(&wait_options())
            .await
            .err(),
    );
    errors.extend(cluster.wait_deleted(&wait_options()).await.err());
    let named = palette.project("a name that is looked up");
    errors.extend(named.whoami().await.err());
    let path = format!(
        "/v1/{}",
        url::form_urlencoded::byte_serialize(marked_api_key().as_bytes()).collect::<String>()
    );
    let query = [("key", marked_api_key())];
    let query: Vec<_> = query
        .iter()
        .map(|(name, value)| (*name, value.as_str()))
        .collect();
    let call = palette.call(
        http::Method::POST,
        &path,
        &query,
        Some(json!({"key": marked_api_key()})),
    );
    errors.extend(call.await.err());
    errors
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failed_calls_do_not_leak_secrets() {
    let traces = TRACES.clone();
    let shapes = failure_shapes();
    // This is the slowest test, so run its two halves in parallel.
    let halves = shapes.chunks(shapes.len().div_ceil(2));
    let halves: Vec<_> = halves
        .map(|half| tokio::spawn(check_all_calls(half.to_vec())))
        .collect();
    let mut tried = BTreeSet::new();
    for half in halves {
        tried.extend(half.await.unwrap());
    }
    assert_no_secret(&traces.text(), "a trace");
    for (call, _) in operations(palette_client::CALLS) {
        assert!(tried.contains(call.name), "{} is not tried here", call.name);
    }
}

/// Makes every call with each response shape, and asserts that no secret leaks. Returns the operations that failed.
async fn check_all_calls(shapes: Vec<ResponseShape>) -> BTreeSet<String> {
    let mut tried = BTreeSet::new();
    for shape in shapes {
        let echo = Arc::new(EchoTransport::new([shape.clone()]));
        let log = ResponseLog::default();
        let palette = echo_client(echo.clone()).with_response_log(log.clone());
        for error in collect_call_errors(&palette).await {
            let operation = error.operation().unwrap_or_default().to_owned();
            assert_error_redacted(&error, &format!("{operation} after {shape:?}"));
            tried.insert(operation);
        }
        assert_log_redacted(&log, &format!("the log after {shape:?}"));
        assert_marker_echoed(&echo, &format!("{shape:?}"));
    }
    tried
}

#[tokio::test]
async fn wait_progress_and_errors_do_not_leak_secrets() {
    let cluster = |state: &str| {
        let said = format!("the account's key {} is refused", account_key());
        let cluster = json!({"metadata": {"name": "c1", "uid": PROJECT}, "status": {"state": state,
            "conditions": [{"type": "CloudInfrastructureReady", "status": "False", "message": said}]}});
        ResponseShape::Http(200, BodyFormat::Fixed(cluster.to_string().leak()))
    };
    for state in ["Error", "Deleting", "Provisioning"] {
        let shapes = [
            ResponseShape::Http(400, BodyFormat::PaletteError),
            cluster("Provisioning"),
            cluster(state),
        ];
        let palette = echo_client(Arc::new(EchoTransport::new(shapes)));
        palette
            .gateway(PROJECT)
            .validate_account(&credentials())
            .await
            .unwrap_err();
        let told = Arc::new(Mutex::new(Vec::new()));
        let listener = told.clone();
        let options =
            wait_options().on_progress(move |look| listener.lock().unwrap().push(look.clone()));
        let error = palette
            .cluster(PROJECT)
            .wait_running_and_healthy(&options)
            .await
            .unwrap_err();
        assert!(error.message().contains("is refused"), "{error}");
        assert_error_redacted(&error, "a wait");
        assert_value_redacted(&*told.lock().unwrap(), "progress");
    }
}

#[tokio::test]
async fn secrets_are_masked_in_debug_and_serialized_output() {
    let account_sent = json!({"metadata": {"name": "lab"}, "spec": {"apiEndpoint": "http://m", "apiKey": account_key()}});
    let palette = echo_client(Arc::new(EchoTransport::new([ResponseShape::Http(
        200,
        BodyFormat::Fixed(account_sent.to_string().leak()),
    )])));
    let read = palette.cloud_account("x").get().await.unwrap();
    assert_eq!(read.spec.api_key.as_ref().unwrap().expose(), account_key());
    assert_value_redacted(&read, "a cloud account");

    let config = format!("users:\n- token: {SECRET_MARKER}\n");
    let palette = echo_client(Arc::new(EchoTransport::new([ResponseShape::Http(
        200,
        BodyFormat::Fixed(config.leak()),
    )])));
    let config = palette
        .cluster("0123456789abcdef01234567")
        .admin_kubeconfig()
        .await
        .unwrap();
    assert!(config.expose().contains(SECRET_MARKER));
    assert_debug_redacted(&config, "a kubeconfig");
    assert_no_secret(&config.to_string(), "a kubeconfig");

    assert_debug_redacted(&credentials(), "credentials");
    assert_debug_redacted(&account_options(), "an account");
    assert_debug_redacted(&palette, "the client");
    assert_debug_redacted(&palette.cloud_account("x"), "a handle");
    let userinfo = format!("http://user:{SECRET_MARKER}@palette.invalid:1/?key={SECRET_MARKER}");
    let builder = client_builder(&userinfo).proxy(userinfo.clone());
    assert_debug_redacted(&builder, "the builder");
    assert_error_redacted(&builder.build().unwrap_err(), "building");
    assert_error_redacted(
        &Client::builder("http://h")
            .api_key(format!("{SECRET_MARKER} x"))
            .build()
            .unwrap_err(),
        "a malformed key",
    );
}

#[tokio::test]
async fn undecodable_secret_response_is_not_quoted_in_the_error() {
    for key in [json!([SECRET_MARKER]), json!({"a": SECRET_MARKER})] {
        let account = json!({"metadata": {"name": "lab"}, "spec": {"apiKey": key}});
        let palette = echo_client(Arc::new(EchoTransport::new([ResponseShape::Http(
            200,
            BodyFormat::Fixed(account.to_string().leak()),
        )])));
        let error = palette.cloud_account("x").get().await.unwrap_err();
        assert_error_redacted(&error, "an unreadable account");
    }
}
