//! Secret redaction in the MAAS client.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use maas_client::{
    AllocateOptions, ApiKey, Body as RequestBody, Client, ClientBuilder, CreateResourcePool,
    CreateSubnet, CreateZone, DeployOptions, Error, EventFilter, Fields, MachineFilter,
    MachineUpdate, Method, NodeStatus, PowerOffOptions, PowerOnOptions, PowerParameters,
    ReleaseOptions, ResponseLog, RetryPolicy, Secret, UpdateResourcePool, UpdateSubnet, UpdateZone,
    WaitOptions,
    definition::{CallArgs, invoke, operations},
};

#[allow(dead_code, reason = "of this file only the samples are used here")]
#[path = "../../../maas-client/tests/it/any_answer.rs"]
mod any_answer;

use super::{
    SECRET_MARKER, TRACES, assert_marker_echoed,
    echo::{BodyFormat, EchoTransport, ResponseShape, failure_shapes},
    manual_clock, marked_password, marked_user_data,
    shown::{
        assert_debug_redacted, assert_error_redacted, assert_log_redacted, assert_no_secret,
        assert_value_redacted,
    },
};

fn marked_api_key() -> ApiKey {
    format!("{SECRET_MARKER}-consumer:{SECRET_MARKER}.token:{SECRET_MARKER}~secret")
        .parse()
        .unwrap()
}

pub(crate) fn client_builder(url: &str) -> ClientBuilder {
    Client::builder(url)
        .api_key(marked_api_key())
        .retry(RetryPolicy::default().max_attempts(2))
        .wall_clock(manual_clock())
        .clock(manual_clock())
}

pub(crate) fn echo_client(echo: Arc<EchoTransport>) -> Client {
    client_builder("http://maas.invalid/MAAS")
        .shared_transport(echo)
        .build()
        .unwrap()
}

fn update_with_secret() -> MachineUpdate {
    MachineUpdate::new()
        .power_type("ipmi")
        .power_parameters(PowerParameters::new().with("power_pass", marked_password()))
}

fn deploy_options() -> DeployOptions {
    DeployOptions::new()
        .user_data(marked_user_data())
        .license_key(Secret::new(marked_password()))
}

fn power_on_options() -> PowerOnOptions {
    PowerOnOptions::new().user_data(marked_user_data())
}

fn wait_options() -> WaitOptions {
    WaitOptions::new().timeout(Duration::from_secs(30))
}

/// Makes the main calls, and returns their errors, including errors for undecodable list items.
pub(crate) async fn collect_call_errors(maas: &Client) -> Vec<Error> {
    let mut errors = Vec::new();
    macro_rules! send {
        ($($call:expr),* $(,)?) => { $(errors.extend($call.await.err());)* };
    }
    macro_rules! list {
        ($($call:expr),* $(,)?) => { $(errors.extend($call.await.and_then(|list| list.complete()).err());)* };
    }
    let machine = maas.machine("p77gwg");
    let release = ReleaseOptions::new();
    let notes = BTreeMap::from([("owner".to_owned(), "c1".to_owned())]);
    send!(
        machine.update(&update_with_secret()),
        machine.deploy(&deploy_options()),
        machine.power_on(&power_on_options()),
        maas.version(),
        maas.whoami(),
        maas.machines()
            .allocate(&AllocateOptions::new().agent_name("c1")),
        maas.machines().release_many(["p77gwg"], &release),
        maas.machines().find("node01"),
        machine.get(),
        machine.delete(),
        machine.release(&release),
        machine.abort(Some("stop")),
        machine.power_off(&PowerOffOptions::new()),
        machine.query_power_state(),
        machine.power_parameters(),
        machine.lock(None),
        machine.unlock(None),
        machine.mark_broken(None),
        machine.mark_fixed(None),
        machine.set_owner_data(&notes),
        machine.set_workload_annotations(&notes),
        machine.wait_deployed(&wait_options()),
        machine.wait_ready(&wait_options()),
        machine.wait_released(&wait_options()),
        machine.wait_status(NodeStatus::Broken, &wait_options()),
        maas.zones().get("az1"),
        maas.zones().create("az1", &CreateZone::new()),
        maas.zones().update("az1", &UpdateZone::new()),
        maas.zones().delete("az1"),
        maas.resource_pools().get(0),
        maas.resource_pools()
            .create("prod", &CreateResourcePool::new()),
        maas.resource_pools().update(0, &UpdateResourcePool::new()),
        maas.resource_pools().delete(3),
        maas.subnets().get("1"),
        maas.subnets().create("10.0.0.0/24", &CreateSubnet::new()),
        maas.subnets().update("1", &UpdateSubnet::new()),
        maas.subnets().delete("1", None),
        maas.subnets().statistics("1"),
        maas.events().query(&EventFilter::new()),
        maas.call(
            Method::POST,
            &format!("files/{SECRET_MARKER}.token/"),
            &Fields::new().with("key", format!("{SECRET_MARKER}~secret")),
            Some(RequestBody::Form(
                Fields::new().with("password", marked_password())
            ))
        ),
    );
    list!(
        maas.machines().list(&MachineFilter::new()),
        maas.zones().list(),
        maas.resource_pools().list(),
        maas.subnets().list(),
        maas.subnets().reserved_ip_ranges("1"),
        maas.subnets().unreserved_ip_ranges("1"),
    );
    errors
}

#[tokio::test]
async fn failed_calls_do_not_leak_secrets() {
    let traces = TRACES.clone();
    let mut tried = BTreeSet::new();
    let shapes = failure_shapes();
    let count = shapes.len();
    for (turn, shape) in shapes.into_iter().enumerate() {
        let echo = Arc::new(EchoTransport::new([shape.clone()]));
        let log = ResponseLog::default();
        let maas = echo_client(echo.clone()).with_response_log(log.clone());
        for error in collect_call_errors(&maas).await {
            let operation = error.operation().unwrap().to_owned();
            assert_error_redacted(&error, &format!("{operation} after {shape:?}"));
            tried.insert(operation);
        }
        // Test each remaining call with only one response shape, because all combinations would take minutes.
        let others = operations(maas_client::CALLS).skip(turn).step_by(count);
        for (call, _) in others.filter(|(call, _)| !tried.contains(call.name)) {
            let (name, arguments) = any_answer::sample_invocation(call);
            if let Err(error) = invoke(maas.clone(), &name, CallArgs::from(arguments)).await {
                assert_error_redacted(&error, &format!("{name} after {shape:?}"));
            }
        }
        assert_log_redacted(&log, &format!("the log after {shape:?}"));
        assert_marker_echoed(&echo, &format!("{shape:?}"));
    }
    assert_no_secret(&traces.text(), "a trace");
}

#[tokio::test]
async fn wait_progress_and_errors_do_not_leak_secrets() {
    let machine = |status: u8, text: &str| {
        let machine = serde_json::json!({"system_id": "p77gwg", "status": status, "status_name": text,
            "status_message": text});
        ResponseShape::Http(200, BodyFormat::Fixed(machine.to_string().leak()))
    };
    let said = format!(
        "bad power_pass {}, key {SECRET_MARKER}~secret",
        marked_password()
    );
    for last in [
        machine(11, &said),
        ResponseShape::Http(503, BodyFormat::Text),
        ResponseShape::Http(404, BodyFormat::Text),
        machine(9, &said),
    ] {
        let shapes = [
            ResponseShape::Http(400, BodyFormat::Text),
            machine(9, &said),
            ResponseShape::Http(502, BodyFormat::Text),
            ResponseShape::Http(502, BodyFormat::Text),
            ResponseShape::Http(502, BodyFormat::Text),
            ResponseShape::Http(502, BodyFormat::Text),
            last,
        ];
        let maas = echo_client(Arc::new(EchoTransport::new(shapes)));
        let machine = maas.machine("p77gwg");
        machine.update(&update_with_secret()).await.unwrap_err();
        let told = Arc::new(Mutex::new(Vec::new()));
        let listener = told.clone();
        let options =
            wait_options().on_progress(move |look| listener.lock().unwrap().push(look.clone()));
        let error = machine.wait_deployed(&options).await.unwrap_err();
        assert_error_redacted(&error, "a wait");
        let told = told.lock().unwrap();
        assert!(
            told.iter().any(|look| look.state.contains("UNAVAILABLE")),
            "{told:?}"
        );
        assert_value_redacted(&*told, "progress");
        assert_debug_redacted(&options, "the options of a wait");
    }
}

#[tokio::test]
async fn failure_reason_from_events_is_redacted() {
    let failed = serde_json::json!({"system_id": "p77gwg", "status": 11, "status_name": "Failed deployment"});
    let events = serde_json::json!({"count": 1, "events": [{"id": 1, "level": "ERROR", "type": "x",
        "description": format!("token {SECRET_MARKER}.token refused"), "node": "p77gwg"}]});
    let maas = echo_client(Arc::new(EchoTransport::new([
        ResponseShape::Http(200, BodyFormat::Fixed(failed.to_string().leak())),
        ResponseShape::Http(200, BodyFormat::Fixed(events.to_string().leak())),
    ])));
    let error = maas
        .machine("p77gwg")
        .wait_deployed(&wait_options())
        .await
        .unwrap_err();
    assert!(error.to_string().contains("refused"), "{error}");
    assert_error_redacted(&error, "the reason of a wait");
}

#[tokio::test]
async fn secrets_are_masked_in_debug_and_serialized_output() {
    let parameters = serde_json::json!({"power_pass": marked_password(), "power_address": marked_password(), "deep": {"a": SECRET_MARKER}});
    let echo = Arc::new(EchoTransport::new([ResponseShape::Http(
        200,
        BodyFormat::Fixed(parameters.to_string().leak()),
    )]));
    let maas = echo_client(echo);
    let read = maas.machine("p77gwg").power_parameters().await.unwrap();
    assert_eq!(read.expose("power_pass"), Some(marked_password().as_str()));
    assert_value_redacted(&read, "power parameters");
    assert_debug_redacted(&deploy_options(), "DeployOptions");
    assert_debug_redacted(&power_on_options(), "PowerOnOptions");
    assert_debug_redacted(&update_with_secret(), "MachineUpdate");
    let mut given = CallArgs::new();
    given.put("options", &deploy_options());
    assert_debug_redacted(&given, "what was given");
    let fields = Fields::new().with("power_pass", marked_password());
    assert_debug_redacted(&fields, "fields");
    assert_debug_redacted(&RequestBody::Form(fields), "a form");
    assert_debug_redacted(&marked_api_key(), "the key");
    assert_debug_redacted(&maas, "the client");
    assert_debug_redacted(&maas.machine("p77gwg"), "a handle");
    let userinfo = format!("http://user:{SECRET_MARKER}@maas.invalid:1/MAAS?key={SECRET_MARKER}");
    let builder = client_builder(&userinfo).proxy(userinfo.clone());
    assert_debug_redacted(&builder, "the builder");
    assert_error_redacted(&builder.build().unwrap_err(), "building");
}

#[tokio::test]
async fn undecodable_secret_response_is_not_quoted_in_the_error() {
    for body in [
        serde_json::json!(marked_password()),
        serde_json::json!([marked_password()]),
        serde_json::json!({"power_pass": marked_password()}).to_string()[..30].into(),
    ] {
        let text = body.to_string();
        let maas = echo_client(Arc::new(EchoTransport::new([ResponseShape::Http(
            200,
            BodyFormat::Fixed(text.leak()),
        )])));
        let error = maas.machine("p77gwg").power_parameters().await.unwrap_err();
        assert_error_redacted(&error, "unreadable power parameters");
    }
}

#[test]
fn malformed_api_key_is_not_quoted_in_the_error() {
    for text in [
        SECRET_MARKER.to_owned(),
        format!("{SECRET_MARKER}:{SECRET_MARKER}"),
        format!("{SECRET_MARKER}::{SECRET_MARKER}"),
        format!("{SECRET_MARKER}:{SECRET_MARKER}:{SECRET_MARKER} x"),
        format!("{SECRET_MARKER}:{SECRET_MARKER}:{SECRET_MARKER}:{SECRET_MARKER}"),
    ] {
        assert_error_redacted(&text.parse::<ApiKey>().unwrap_err(), "a malformed key");
    }
}
