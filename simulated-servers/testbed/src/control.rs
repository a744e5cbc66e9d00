//! `/_testbed/`: a JSON API for controlling the testbed from another process.
//!
//! | Method and path | Action |
//! | --- | --- |
//! | `GET /_testbed/` | Get the URLs and API keys |
//! | `GET`, `PUT /_testbed/clock` | Read the clock; set `speed` or `paused` |
//! | `POST /_testbed/clock/advance` | Advance the clock and fire timers in order: `{"seconds": 60}` |
//! | `GET`, `POST`, `DELETE /_testbed/faults` | List faults; inject a [`Fault`]; remove all faults |
//! | `DELETE /_testbed/faults/{id}` | Remove one fault |
//! | `GET`, `DELETE /_testbed/history` | List the received requests; clear the list |
//! | `POST /_testbed/reset` | Reset to the initial state |
//! | `POST /_testbed/stop` | Ask the process that started the servers to exit, if it waits for this request |
//! | `GET /_testbed/leftovers` | List the resources that were not cleaned up |
//! | `GET /_testbed/inventory` | List a summary of each machine |
//! | `GET`, `POST /_testbed/machines/{hostname}/disks` | List the [disks](crate::maas::Disk) and whether their data survived; write new data to them |
//! | `PUT /_testbed/machines/{hostname}/serial` | Set the serial numbers of the machine and its disks |
//! | `PUT /_testbed/machines/{hostname}/deploy` | Make deployments fail or take longer: `{"fail": "reason"}`, `{"seconds": 5400}` |
//! | `PUT /_testbed/machines/{hostname}/power` | Make the BMC unreachable: `{"reachable": false}`; shut down or start the OS: `{"on": false}`; set the boot time: `{"start_seconds": 1200}` |
//! | `PUT /_testbed/machines/{hostname}/tests` | Make a test fail: `{"fail": "memtester", "output": "bad memory", "times": 1}`; `{}` makes all tests pass |

use std::time::Duration;

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderValue, Method, Response, StatusCode, header};
use percent_encoding::percent_decode_str;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::fault::Fault;
use crate::maas::{Disk, RegionError};
use crate::server::ServerState;

/// The index of the control API for curl users: methods, path and an example body.
const ROUTES: [&str; 17] = [
    "GET, PUT /_testbed/clock {\"speed\": 1000, \"paused\": false}",
    "POST /_testbed/clock/advance {\"seconds\": 60}",
    "GET, POST, DELETE /_testbed/faults {\"method\": \"POST\", \"path\": \"/v1/*\", \"kind\": \"status\", \"status\": 503}",
    "DELETE /_testbed/faults/{id}",
    "GET, DELETE /_testbed/history",
    "POST /_testbed/reset",
    "POST /_testbed/stop",
    "GET /_testbed/leftovers",
    "GET /_testbed/inventory",
    "PUT /_testbed/machines/{hostname}/deploy {\"fail\": \"reason\"}",
    "PUT /_testbed/machines/{hostname}/power {\"reachable\": false}",
    "PUT /_testbed/machines/{hostname}/tests {\"fail\": \"memtester\"}",
    "GET, POST /_testbed/machines/{hostname}/disks",
    "PUT /_testbed/machines/{hostname}/serial {\"serial\": \"SN123\"}",
    "MAAS: /MAAS/api/2.0/",
    "GET, PUT /_testbed/palette {\"gateway\": \"stopped\", \"rules\": {\"guards_gateways\": false}}",
    "Palette: /v1/",
];

type HandlerResult = Result<Response<Bytes>, ControlError>;

/// An error response of the control API.
struct ControlError {
    status: StatusCode,
    reason: String,
    /// The allowed methods.
    allowed: Option<&'static str>,
}

/// Handles a request whose path starts with `/_testbed`.
pub(crate) async fn handle_request(
    shared: &ServerState,
    parts: &Parts,
    body: &Bytes,
) -> Response<Bytes> {
    let method = match &parts.method {
        // hyper omits the response body.
        &Method::HEAD => &Method::GET,
        method => method,
    };
    let path = percent_decode_str(parts.uri.path()).decode_utf8_lossy();
    let names: Vec<&str> = path.split('/').skip(2).collect();

    let answer = match (method.as_str(), &*names) {
        ("GET", [""]) => Ok(index_response(shared)),
        ("GET", ["clock"]) => Ok(clock_response(shared)),
        ("PUT", ["clock"]) => set_clock(shared, body),
        ("POST", ["clock", "advance"]) => advance_clock(shared, body).await,
        ("GET", ["faults"]) => Ok(json_response(&shared.faults.list())),
        ("POST", ["faults"]) => parse_body::<Fault>(body)
            .map(|fault| json_response(&json!({"id": shared.faults.inject(fault)}))),
        ("DELETE", ["faults"]) => no_content_after(|| shared.faults.clear()),
        ("DELETE", ["faults", id]) => cancel_fault(shared, id),
        ("GET", ["history"]) => Ok(json_response(&shared.history.requests())),
        ("DELETE", ["history"]) => no_content_after(|| shared.history.clear()),
        ("POST", ["reset"]) => no_content_after(|| shared.reset()),
        ("POST", ["stop"]) => no_content_after(|| shared.stop_requested.cancel()),
        ("GET", ["leftovers"]) => Ok(json_response(&shared.leftovers())),
        ("GET", ["inventory"]) => Ok(json_response(&shared.region.machines())),
        ("PUT", ["machines", hostname, "deploy"]) => set_deploy_behavior(shared, hostname, body),
        ("PUT", ["machines", hostname, "power"]) => set_power(shared, hostname, body),
        ("PUT", ["machines", hostname, "tests"]) => set_test_outcome(shared, hostname, body),
        ("GET", ["machines", hostname, "disks"]) => disks_response(shared.region.disks(hostname)),
        ("POST", ["machines", hostname, "disks"]) => {
            disks_response(shared.region.fill_disks(hostname))
        }
        ("PUT", ["machines", hostname, "serial"]) => {
            parse_body(body).and_then(|SerialChange { serial }| {
                disks_response(shared.region.set_serial(hostname, &serial))
            })
        }
        ("GET", ["palette"]) => Ok(json_response(&shared.palette.control_info_json())),
        ("PUT", ["palette"]) => parse_body(body).and_then(|settings| {
            shared.palette.apply_settings(&settings).map_err(|error| {
                control_error(
                    StatusCode::UNPROCESSABLE_ENTITY,
                    format!("invalid request body: {error}"),
                )
            })?;
            Ok(json_response(&shared.palette.control_info_json()))
        }),
        _ => Err(route_error(&names)),
    };

    answer.unwrap_or_else(|control_error| {
        let mut response = json_response(&json!({ "error": control_error.reason }));
        *response.status_mut() = control_error.status;
        let allowed = control_error.allowed.map(HeaderValue::from_static);
        let headers = response.headers_mut();
        headers.extend(allowed.map(|methods| (header::ALLOW, methods)));
        response
    })
}

fn json_response<T: Serialize + ?Sized>(value: &T) -> Response<Bytes> {
    let text = serde_json::to_vec(value).unwrap_or_default();
    let mut response = Response::new(Bytes::from(text));
    let json = HeaderValue::from_static("application/json");
    response.headers_mut().insert(header::CONTENT_TYPE, json);
    response
}

/// Runs an action, and responds with 204.
fn no_content_after(action: impl FnOnce()) -> HandlerResult {
    action();
    let mut response = Response::new(Bytes::new());
    *response.status_mut() = StatusCode::NO_CONTENT;
    Ok(response)
}

fn control_error(status: StatusCode, reason: impl Into<String>) -> ControlError {
    ControlError {
        status,
        reason: reason.into(),
        allowed: None,
    }
}

/// Parses a JSON request body.
fn parse_body<T: DeserializeOwned>(body: &[u8]) -> Result<T, ControlError> {
    serde_json::from_slice(body).map_err(|error| {
        let status = if error.is_data() {
            StatusCode::UNPROCESSABLE_ENTITY
        } else {
            StatusCode::BAD_REQUEST
        };
        control_error(status, format!("invalid request body: {error}"))
    })
}

/// Returns the error for an unmatched request. If the path exists, the error lists its allowed methods.
fn route_error(names: &[&str]) -> ControlError {
    let fits = |path: &str| {
        let parts: Vec<&str> = path.split('/').skip(2).collect();
        let mut both = parts.iter().zip(names);
        parts.len() == names.len() && both.all(|(part, name)| part == name || part.starts_with('{'))
    };
    let allowed_methods = ROUTES.iter().find_map(|route| {
        let (methods, rest) = route.split_once(" /_testbed/")?;
        let path = format!("/_testbed/{}", rest.split(' ').next()?);
        fits(&path).then_some(methods)
    });
    match allowed_methods {
        Some(methods) => ControlError {
            allowed: Some(methods),
            ..control_error(
                StatusCode::METHOD_NOT_ALLOWED,
                format!("this endpoint accepts only {methods}"),
            )
        },
        None => control_error(
            StatusCode::NOT_FOUND,
            "unknown control endpoint; GET /_testbed/ lists the endpoints",
        ),
    }
}

fn index_response(shared: &ServerState) -> Response<Bytes> {
    let mut all = shared.urls_and_keys_json();
    all["routes"] = json!(ROUTES);
    json_response(&all)
}

fn clock_response(shared: &ServerState) -> Response<Bytes> {
    json_response(&json!({
        "now": shared.clock.now().to_string(),
        "now_ms": shared.clock.now_millis(),
        "speed": shared.clock.speed(),
        "paused": shared.clock.is_paused(),
        "virtual_time": shared.clock.is_virtual(),
    }))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ClockChange {
    speed: Option<f64>,
    paused: Option<bool>,
}

fn set_clock(shared: &ServerState, body: &[u8]) -> HandlerResult {
    let change: ClockChange = parse_body(body)?;
    if let Some(Err(error)) = change.speed.map(|speed| shared.clock.set_speed(speed)) {
        return Err(control_error(StatusCode::BAD_REQUEST, error.to_string()));
    }
    match change.paused {
        Some(true) => shared.clock.pause(),
        Some(false) => shared.clock.resume(),
        None => {}
    }
    Ok(clock_response(shared))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Advance {
    seconds: f64,
}

fn duration_from_seconds(seconds: f64) -> Result<Duration, ControlError> {
    Duration::try_from_secs_f64(seconds).map_err(|_| {
        let message = format!("`seconds` must be 0 or more, not {seconds}");
        control_error(StatusCode::BAD_REQUEST, message)
    })
}

async fn advance_clock(shared: &ServerState, body: &[u8]) -> HandlerResult {
    let Advance { seconds } = parse_body(body)?;
    shared.clock.advance(duration_from_seconds(seconds)?).await;
    Ok(clock_response(shared))
}

fn cancel_fault(shared: &ServerState, id: &str) -> HandlerResult {
    if id.parse().is_ok_and(|id| shared.faults.cancel(id)) {
        return no_content_after(|| ());
    }
    let message = format!("fault {id} does not exist");
    Err(control_error(StatusCode::NOT_FOUND, message))
}

fn disks_response(disks: Result<Vec<Disk>, RegionError>) -> HandlerResult {
    match disks {
        Ok(disks) => Ok(json_response(&disks)),
        Err(error) => Err(control_error(StatusCode::NOT_FOUND, error.message)),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DeployChange {
    fail: Option<String>,
    seconds: Option<f64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SerialChange {
    serial: String,
}

fn ensure_machine_exists(shared: &ServerState, hostname: &str) -> Result<(), ControlError> {
    match shared.region.machine_named(hostname) {
        Some(_) => Ok(()),
        None => {
            let message = format!("machine '{hostname}' does not exist");
            Err(control_error(StatusCode::NOT_FOUND, message))
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TestChange {
    fail: Option<String>,
    #[serde(default)]
    output: String,
    times: Option<u32>,
}

fn set_test_outcome(shared: &ServerState, hostname: &str, body: &[u8]) -> HandlerResult {
    let change: TestChange = parse_body(body)?;
    ensure_machine_exists(shared, hostname)?;
    match change.fail {
        Some(script) => {
            shared
                .region
                .fail_test(hostname, &script, &change.output, change.times);
        }
        None => shared.region.pass_tests(hostname),
    }
    no_content_after(|| ())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PowerChange {
    /// Whether MAAS can reach the machine's BMC.
    reachable: Option<bool>,
    /// `false` shuts down the machine from its OS.
    on: Option<bool>,
    /// The boot time of the machine's OS.
    start_seconds: Option<f64>,
}

fn set_power(shared: &ServerState, hostname: &str, body: &[u8]) -> HandlerResult {
    let change: PowerChange = parse_body(body)?;
    ensure_machine_exists(shared, hostname)?;
    let region = &shared.region;
    if let Some(seconds) = change.start_seconds {
        region.slow_start(hostname, duration_from_seconds(seconds)?);
    }
    if let Some(is_reachable) = change.reachable {
        region.lose_power_controller(hostname, !is_reachable);
    }
    if let Some(is_on) = change.on {
        let switched = region.press_power_button(hostname, is_on);
        switched.map_err(|error| control_error(StatusCode::NOT_FOUND, error.message))?;
    }
    no_content_after(|| ())
}

fn set_deploy_behavior(shared: &ServerState, hostname: &str, body: &[u8]) -> HandlerResult {
    let change: DeployChange = parse_body(body)?;
    ensure_machine_exists(shared, hostname)?;
    if let Some(seconds) = change.seconds {
        shared
            .region
            .slow_deploy(hostname, duration_from_seconds(seconds)?);
    }
    if let Some(reason) = change.fail {
        shared.region.fail_next_deploy(hostname, &reason);
    }
    no_content_after(|| ())
}
