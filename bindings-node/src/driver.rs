//! Bindings for the driver, which creates, updates and deletes clusters and reports progress events.

use std::sync::{Mutex, MutexGuard, PoisonError};

use lifecycle_driver::{
    Driver, ManagementCluster, Remainder, WatchOptions, document,
    ffi::{self, AnyDriver},
    pools::{HookReplies, HookedOperation, OperationItem, PoolDriver},
};
use napi::{
    Env,
    bindgen_prelude::{Buffer, PromiseRaw},
};
use napi_derive::napi;
use sdk_transport::{Environment, Error};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::{
    call::{
        self, CallContext, CallHandle, Listener, parse_json, spawn_call, to_json_envelope,
        to_json_result,
    },
    client::{Client, NativeClient},
};

/// Options for creating a driver.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Options {
    maas_endpoint: Option<String>,
    maas_api_key: Option<String>,
    bootstrap_kubeconfig: Option<String>,
    #[serde(default)]
    without_maas: bool,
    interval_ms: Option<u64>,
    timeout_ms: Option<u64>,
}

impl Options {
    fn watch_options(&self) -> WatchOptions {
        let mut watch = WatchOptions::default();
        if let Some(interval_ms) = self.interval_ms {
            watch = watch.interval(std::time::Duration::from_millis(interval_ms));
        }
        if let Some(timeout_ms) = self.timeout_ms {
            watch = watch.timeout(std::time::Duration::from_millis(timeout_ms));
        }
        watch
    }

    fn configure(self, driver: Driver) -> Driver {
        let mut driver = driver
            .watch(self.watch_options())
            .without_maas(self.without_maas);
        if let Some(path) = self.bootstrap_kubeconfig {
            driver = driver.bootstrap_kubeconfig(path);
        }
        match (self.maas_endpoint, self.maas_api_key) {
            (Some(endpoint), Some(key)) => driver.account_credentials(endpoint, key),
            (None, Some(key)) => driver.maas_api_key(key),
            (_, None) => driver,
        }
    }
}

/// The native driver. It is unusable until it is opened.
#[napi]
#[derive(Default)]
pub struct NativeDriver {
    driver: Mutex<Option<AnyDriver>>,
}

#[napi]
impl NativeDriver {
    /// Creates an unconfigured driver.
    #[napi(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the driver's clients. Without a Palette client, it manages machine pools. Returns an empty JSON envelope.
    #[napi]
    #[allow(
        clippy::needless_pass_by_value,
        reason = "napi passes strings by value"
    )]
    pub fn open(
        &self,
        maas: Option<&NativeClient>,
        palette: Option<&NativeClient>,
        options: String,
    ) -> String {
        let opened = || {
            let options = parse_json::<Options>(&options)?;
            let palette = palette.map(NativeClient::require_open_client).transpose()?;
            match (
                maas.map(NativeClient::require_open_client).transpose()?,
                palette,
            ) {
                (Some(Client::Maas(maas)), Some(Client::Palette(palette))) => {
                    let driver = options.configure(Driver::new(maas, palette));
                    Ok(AnyDriver::Clusters(Box::new(driver)))
                }
                (None, Some(Client::Palette(palette))) => {
                    let driver = options.configure(Driver::from_palette(palette));
                    Ok(AnyDriver::Clusters(Box::new(driver)))
                }
                (Some(Client::Maas(maas)), None) => {
                    let driver = PoolDriver::new(maas).watch(options.watch_options());
                    Ok(AnyDriver::Pools(Box::new(driver)))
                }
                _ => Err(Error::invalid_input(
                    "expected a MAAS client and a Palette client, in this order",
                )),
            }
        };
        to_json_envelope(opened().map(|driver| {
            *lock(&self.driver) = Some(driver);
            "null".to_owned()
        }))
    }

    /// Sets the driver's MAAS client and Cluster API management cluster. Returns an empty JSON envelope.
    #[napi]
    #[allow(
        clippy::needless_pass_by_value,
        reason = "napi passes strings by value"
    )]
    pub fn open_cluster_api(
        &self,
        maas: &NativeClient,
        management: String,
        options: String,
        environment: String,
    ) -> String {
        let opened = || {
            let options = parse_json::<Options>(&options)?;
            let management = parse_json::<ManagementCluster>(&management)?;
            let Client::Maas(maas) = maas.require_open_client()? else {
                return Err(Error::invalid_input("`maas` must be a MAAS client"));
            };
            let environment = call::parse_environment(&environment)?;
            let driver = environment.within(|| Driver::cluster_api(management, maas))?;
            let driver = driver.watch(options.watch_options());
            Ok(AnyDriver::ClusterApi(Box::new(driver)))
        };
        to_json_envelope(opened().map(|driver| {
            *lock(&self.driver) = Some(driver);
            "null".to_owned()
        }))
    }

    /// Calls a driver method that returns a single result, such as `check` or `preview`, by name.
    #[napi(ts_return_type = "Promise<string>")]
    #[allow(
        clippy::too_many_arguments,
        reason = "only the TypeScript layer calls this function"
    )]
    pub fn ask<'env>(
        &self,
        env: &'env Env,
        name: String,
        environment: String,
        arguments: String,
        options: String,
        handle: &CallHandle,
        #[napi(ts_arg_type = "(nothing: string) => void")] listener: Listener,
    ) -> napi::Result<PromiseRaw<'env, String>> {
        let driver = self.require_driver();
        let ask = move |context: CallContext| async move {
            let driver = driver?;
            let arguments = context.parse_arguments()?;
            let environment = call::parse_environment(&environment)?;
            environment.during(driver.ask(&name, arguments)).await
        };
        spawn_call(env, arguments, options, handle, listener, ask)
    }
}

impl NativeDriver {
    fn require_driver(&self) -> Result<AnyDriver, Error> {
        let driver = lock(&self.driver).clone();
        driver.ok_or_else(|| Error::invalid_input("the driver has no clients"))
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A running driver operation.
#[napi]
#[derive(Default)]
pub struct NativeOperation {
    prepared: Mutex<Option<(HookedOperation, Environment)>>,
    answers: Mutex<HookReplies>,
    left: Mutex<Option<Box<dyn Fn() -> Remainder + Send + Sync>>>,
}

#[napi]
impl NativeOperation {
    /// Creates an operation that has not started. Call `begin` next.
    #[napi(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Validates the arguments and prepares the operation. Returns an empty JSON envelope.
    #[napi]
    #[allow(
        clippy::needless_pass_by_value,
        reason = "napi passes strings by value"
    )]
    pub fn begin(
        &self,
        driver: &NativeDriver,
        name: String,
        arguments: String,
        environment: String,
    ) -> String {
        let begin = || {
            let driver = driver.require_driver()?;
            let arguments = parse_json(&arguments)?;
            let environment = call::parse_environment(&environment)?;
            let start = || driver.start(&name, &arguments);
            Ok((environment.clone().within(start)?, environment))
        };
        to_json_envelope(begin().map(|(operation, environment)| {
            *lock(&self.left) = Some(Box::new(operation.operation().remainder_handle()));
            *lock(&self.answers) = operation.answers();
            *lock(&self.prepared) = Some((operation, environment));
            "null".to_owned()
        }))
    }

    /// Reports the result of a hook call: the error message if the hook failed, or whether the machine is ready.
    #[napi]
    pub fn answer(&self, question: u32, failure: Option<String>, ready: bool) {
        lock(&self.answers).reply(question, failure.map_or(Ok(ready), Err));
    }

    /// Runs the operation, and sends each event and hook request to JavaScript.
    #[napi(ts_return_type = "Promise<string>")]
    pub fn run<'env>(
        &self,
        env: &'env Env,
        options: String,
        handle: &CallHandle,
        #[napi(ts_arg_type = "(nothing: string) => void")] listener: Listener,
    ) -> napi::Result<PromiseRaw<'env, String>> {
        let prepared = lock(&self.prepared).take();
        spawn_call(
            env,
            String::new(),
            options,
            handle,
            listener,
            move |context| async move {
                let (mut operation, environment) = prepared
                    .ok_or_else(|| Error::invalid_input("the operation has already started"))?;

                let forward_events = async {
                    while let Some(item) = operation.next().await {
                        match item {
                            OperationItem::Event(event) => {
                                context.sender.send_message(
                                    "event",
                                    &(&event, operation.progress_line(&event)),
                                );
                            }
                            OperationItem::Question(question) => {
                                context.sender.send_message("question", &question);
                            }
                        }
                    }
                    operation.finish().await
                };
                environment.during(forward_events).await
            },
        )
    }

    /// Returns the resources that the operation has or may have created, and a description of what stopping now would
    /// leave behind.
    #[napi]
    pub fn left(&self) -> String {
        let left = lock(&self.left).as_ref().map(|left| left());
        let left = left.unwrap_or_default();
        json!({ "created": left.created, "words": left.to_string() }).to_string()
    }
}

/// Parses a document of the given kind from YAML. Returns its fields and warnings in a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn read_document(kind: String, text: String, file: String) -> String {
    to_json_envelope(ffi::read_document(&kind, &text, &file))
}

/// Decodes the bytes of a document file, detecting common text encodings. Returns the text in a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes buffers by value"
)]
pub fn document_text(bytes: Buffer, file: String) -> String {
    to_json_envelope(document::decode(&bytes, &file).map(|text| Value::String(text).to_string()))
}

/// Serializes a document's fields from JSON to YAML. Returns the YAML in a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn write_document(kind: String, fields: String) -> String {
    let text = parse_json::<Value>(&fields).and_then(|fields| ffi::write_document(&kind, &fields));
    to_json_envelope(text.map(|text| Value::String(text).to_string()))
}

/// Converts a document to Cluster API manifests, or the reverse. Returns a JSON envelope. See [`ffi::cluster_api`].
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn cluster_api(name: String, arguments: String) -> String {
    to_json_envelope(
        parse_json::<Value>(&arguments).and_then(|given| ffi::cluster_api(&name, given)),
    )
}

/// Formats a JSON value of the named type for display, as Rust does. Returns the text in a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn in_words(kind: String, value: String) -> String {
    let words = parse_json::<Value>(&value).and_then(|value| ffi::format_value(&kind, value));
    to_json_envelope(words.and_then(|words| to_json_result(&words)))
}
