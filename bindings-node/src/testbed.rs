//! Node.js bindings for the testbed, which runs simulated MAAS and Palette servers.

use std::{sync::Arc, time::Duration};

use jiff::Timestamp;
use napi::{Env, bindgen_prelude::PromiseRaw};
use napi_derive::napi;
use sdk_transport::{Clock, Error, input};
use serde::Deserialize;
use testbed::{Fault, Testbed, TestbedBuilder};
use tokio::sync::Mutex;

use crate::{
    call::{CallContext, CallHandle, Listener, spawn_call, to_json_result},
    settings,
};

/// Options for starting a testbed. `speed` is in simulated seconds per real second; the start time is in epoch
/// milliseconds.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
struct StartOptions {
    speed: Option<f64>,
    virtual_time: Option<bool>,
    seed: Option<u64>,
    start_time: Option<i64>,
    paused: Option<bool>,
    port: Option<u16>,
    tls: Option<bool>,
    healthy: Option<bool>,
    strict: Option<bool>,
    machines: Option<u16>,
    maas_version: Option<String>,
}

impl StartOptions {
    fn into_builder(self) -> Result<TestbedBuilder, Error> {
        let mut builder = Testbed::builder()
            .speed(self.speed.unwrap_or(1.0))
            .virtual_time(self.virtual_time.unwrap_or_default())
            .seed(self.seed.unwrap_or_default())
            .paused(self.paused.unwrap_or_default())
            .port(self.port.unwrap_or_default())
            .machines(self.machines.unwrap_or_default().into())
            .healthy(self.healthy.unwrap_or_default());
        if let Some(milliseconds) = self.start_time {
            let time = Timestamp::from_millisecond(milliseconds)
                .map_err(|_| Error::invalid_input("`startTime` is out of range"))?;
            builder = builder.start_time(time);
        }
        if let Some(version) = self.maas_version {
            builder = builder.maas_version(version);
        }
        if let Some(strict) = self.strict {
            builder = builder.strict(strict);
        }
        if self.tls == Some(true) {
            builder = builder.tls();
        }
        Ok(builder)
    }
}

/// The valid field names of a fault. They are checked here because serde ignores unknown fields in this type.
const FAULT_FIELDS: [&str; 16] = [
    "method",
    "path",
    "kind",
    "op",
    "skip",
    "count",
    "probability",
    "deed_done",
    "ms",
    "status",
    "retry_after",
    "body",
    "bytes",
    "value",
    "trouble",
    "seconds",
];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Hostname {
    hostname: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct FailNextDeploy {
    hostname: String,
    reason: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct FailTest {
    hostname: String,
    script: String,
    #[serde(default)]
    output: String,
    times: Option<u32>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Slow {
    hostname: String,
    milliseconds: u64,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Serial {
    hostname: String,
    serial: String,
}

/// The native testbed. It is unusable before it is started and after it is stopped.
#[napi]
#[derive(Default)]
pub struct NativeTestbed {
    running: Arc<Mutex<Option<Testbed>>>,
}

#[napi]
impl NativeTestbed {
    /// Creates a testbed that has not started.
    #[napi(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Runs a testbed operation by name, such as `start` or `fault.order`.
    #[napi(ts_return_type = "Promise<string>")]
    pub fn call<'env>(
        &self,
        env: &'env Env,
        operation: String,
        arguments: String,
        options: String,
        handle: &CallHandle,
        #[napi(ts_arg_type = "(nothing: string) => void")] listener: Listener,
    ) -> napi::Result<PromiseRaw<'env, String>> {
        let running = Arc::clone(&self.running);
        let operate = move |context: CallContext| async move {
            settings::parse_call_timeout(&context.options)?;
            let mut running = running.lock().await;

            if operation == "start" {
                let options: StartOptions = context.parse_arguments()?;
                let testbed =
                    options.into_builder()?.start().await.map_err(|error| {
                        Error::invalid_input(error.to_string()).with_source(error)
                    })?;
                let urls = serde_json::json!({
                    "maasUrl": testbed.maas_url(),
                    "maasApiKey": testbed.maas_api_key(),
                    "maasUserApiKey": testbed.maas_user_api_key(),
                    "paletteUrl": testbed.palette_url(),
                    "paletteApiKey": testbed.palette_api_key(),
                    "paletteUsers": testbed.palette_users(),
                    "paletteProjectUid": testbed.palette_project_uid(),
                    "paletteGatewayUid": testbed.palette_gateway_uid(),
                    "caPem": testbed.ca_pem(),
                });
                *running = Some(testbed);
                return to_json_result(&urls);
            }

            if operation == "stop" {
                if let Some(testbed) = running.take() {
                    testbed.stop().await;
                }
                return to_json_result(&());
            }

            let testbed = running.as_ref().ok_or_else(not_running_error)?;
            match operation.as_str() {
                "clock.advance" => {
                    testbed
                        .clock()
                        .advance(parse_duration_argument(&context)?)
                        .await;
                    to_json_result(&())
                }
                "environment" => {
                    let variables = testbed.environment().map_err(|error| {
                        Error::invalid_input(error.to_string()).with_source(error)
                    })?;
                    to_json_result(&variables)
                }
                "leftovers" => to_json_result(&testbed.leftovers()),
                "machine.disks" => {
                    let Hostname { hostname } = context.parse_arguments()?;
                    to_json_result(&testbed.region().disks(&hostname).map_err(region_error)?)
                }
                "machine.fill_disks" => {
                    let Hostname { hostname } = context.parse_arguments()?;
                    to_json_result(
                        &testbed
                            .region()
                            .fill_disks(&hostname)
                            .map_err(region_error)?,
                    )
                }
                "machine.set_serial" => {
                    let Serial { hostname, serial } = context.parse_arguments()?;
                    to_json_result(
                        &testbed
                            .region()
                            .set_serial(&hostname, &serial)
                            .map_err(region_error)?,
                    )
                }
                "history" => to_json_result(&testbed.history().requests()),
                "reset" => to_json_result(&testbed.reset()),
                "fault.order" => to_json_result(&testbed.faults().inject(parse_fault(&context)?)),
                "fault.clear" => to_json_result(&testbed.faults().clear()),
                "machine.fail_next_deploy" => {
                    let FailNextDeploy { hostname, reason } = context.parse_arguments()?;
                    to_json_result(&testbed.region().fail_next_deploy(&hostname, &reason))
                }
                "machine.fail_test" => {
                    let FailTest {
                        hostname,
                        script,
                        output,
                        times,
                    } = context.parse_arguments()?;
                    let region = testbed.region();
                    to_json_result(&region.fail_test(&hostname, &script, &output, times))
                }
                "machine.pass_tests" => {
                    let Hostname { hostname } = context.parse_arguments()?;
                    to_json_result(&testbed.region().pass_tests(&hostname))
                }
                "gateway.offer_upgrade" => {
                    to_json_result(&testbed.palette().offer_gateway_upgrade())
                }
                "machine.slow_deploy" => {
                    let Slow {
                        hostname,
                        milliseconds,
                    } = context.parse_arguments()?;
                    let lasts = Duration::from_millis(milliseconds);
                    to_json_result(&testbed.region().slow_deploy(&hostname, lasts))
                }
                "machine.slow_start" => {
                    let Slow {
                        hostname,
                        milliseconds,
                    } = context.parse_arguments()?;
                    let lasts = Duration::from_millis(milliseconds);
                    to_json_result(&testbed.region().slow_start(&hostname, lasts))
                }
                "machine.shut_down" => {
                    let Hostname { hostname } = context.parse_arguments()?;
                    to_json_result(
                        &testbed
                            .region()
                            .shut_down(&hostname)
                            .map_err(region_error)?,
                    )
                }
                _ => Err(unknown_operation_error(&operation)),
            }
        };

        spawn_call(env, arguments, options, handle, listener, operate)
    }

    /// The simulated time, in milliseconds since the epoch.
    #[napi]
    pub fn now(&self) -> napi::Result<i64> {
        self.with_clock(|clock| clock.now().as_millisecond())
    }

    /// Pauses the simulated clock.
    #[napi]
    pub fn pause(&self) -> napi::Result<()> {
        self.with_clock(testbed::SimClock::pause)
    }

    /// Resumes the simulated clock after a pause.
    #[napi]
    pub fn resume(&self) -> napi::Result<()> {
        self.with_clock(testbed::SimClock::resume)
    }
}

impl NativeTestbed {
    /// Returns the simulated clock in the form that clients use for waiting.
    pub(crate) fn client_clock(&self) -> Result<Clock, Error> {
        let running = self.running.try_lock().map_err(|_| not_running_error())?;
        let held = running.as_ref().ok_or_else(not_running_error)?.clock();
        let now = held.clone();
        let sleep = held.clone();
        let clock = Clock::new(move || now.now(), move |duration| sleep.sleep(duration));

        if held.is_virtual() {
            Ok(clock.in_virtual_time(move || held.hold()))
        } else {
            Ok(clock)
        }
    }

    fn with_clock<T>(&self, action: impl FnOnce(&testbed::SimClock) -> T) -> napi::Result<T> {
        let refuse = || napi::Error::from_reason(not_running_error().to_string());
        let running = self.running.try_lock().map_err(|_| refuse())?;
        let testbed = running.as_ref().ok_or_else(refuse)?;
        Ok(action(&testbed.clock()))
    }
}

fn not_running_error() -> Error {
    Error::invalid_input("the testbed is not running")
        .with_hint("start it with `await testbed.start()`")
}

/// Converts a simulator error, such as an unknown hostname, to an invalid input error.
fn region_error(error: testbed::maas::RegionError) -> Error {
    Error::invalid_input(error.message)
}

fn unknown_operation_error(operation: &str) -> Error {
    Error::new(
        sdk_transport::ErrorKind::Internal,
        format!("unknown operation {operation}"),
    )
}

fn parse_fault(context: &CallContext) -> Result<Fault, Error> {
    let given: serde_json::Map<String, serde_json::Value> = context.parse_arguments()?;
    match given
        .keys()
        .find(|name| !FAULT_FIELDS.contains(&name.as_str()))
    {
        Some(name) => Err(input::unknown(name, &FAULT_FIELDS)),
        None => context.parse_arguments(),
    }
}

fn parse_duration_argument(context: &CallContext) -> Result<Duration, Error> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Milliseconds {
        ms: u64,
    }
    context
        .parse_arguments::<Milliseconds>()
        .map(|Milliseconds { ms }| Duration::from_millis(ms))
}
