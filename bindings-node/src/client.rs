//! The native client for both MAAS and Palette, with one entry point for all calls.

use std::sync::{
    Arc, Mutex, PoisonError,
    atomic::{AtomicBool, Ordering},
};

use napi::{Env, bindgen_prelude::PromiseRaw};
use napi_derive::napi;
use palette_client::invoke_and_warn;
use sdk_transport::{
    Error, ResponseLog,
    definition::{self, CallArgs, interrupted, unmarked},
};
use serde_json::{Map, Value, json};

use crate::{
    any_call,
    call::{
        self, CallContext, CallHandle, JsonResult, Listener, error_json, parse_json, spawn_call,
        to_json_envelope, to_json_result,
    },
    camel_case::restore_declared_names,
    hints::reject_guessed_options,
    settings,
    testbed::NativeTestbed,
};

#[derive(Clone)]
pub(crate) enum Client {
    Maas(maas_client::Client),
    Palette(palette_client::Client),
}

/// Evaluates an expression with the inner client, whether it is a MAAS or a Palette client.
macro_rules! map_client {
    ($self:expr, $client:ident => $same:expr) => {
        match $self {
            Client::Maas($client) => Client::Maas($same),
            Client::Palette($client) => Client::Palette($same),
        }
    };
}

/// A MAAS or Palette client. It is unusable before `open` and after `close`.
#[napi]
#[derive(Default)]
pub struct NativeClient {
    client: Mutex<Option<Client>>,
    /// Whether the client is closed. Shared with all clients derived from this client.
    closed: Arc<AtomicBool>,
}

#[napi]
impl NativeClient {
    /// Creates an unconfigured client. Call `open` next.
    #[napi(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Configures the client for `api`, and returns its base URL in a JSON envelope.
    ///
    /// Settings that are missing from the options come from `environment`. If a testbed is given, waits use its
    /// simulated clock. The CA certificates in the file `authorities` are trusted in addition to the defaults.
    #[napi]
    #[allow(
        clippy::needless_pass_by_value,
        reason = "napi passes strings by value"
    )]
    pub fn open(
        &self,
        api: String,
        options: String,
        environment: String,
        testbed: Option<&NativeTestbed>,
        authorities: Option<String>,
    ) -> String {
        let open = || {
            let options = parse_json(&options)?;
            let configure = || build_client(&api, options, testbed, authorities.as_deref());
            call::parse_environment(&environment)?.within(configure)
        };
        to_json_envelope(open().and_then(|client| {
            let url = match &client {
                Client::Maas(client) => client.base_url(),
                Client::Palette(client) => client.base_url(),
            };
            let url = to_json_result(&url.as_str());
            *self.lock() = Some(client);
            url
        }))
    }

    /// Closes the client's connections.
    #[napi]
    pub fn close(&self) {
        self.closed.store(true, Ordering::Relaxed);
        self.lock().take();
    }

    /// Returns a Palette client scoped to a project, or to the tenant if no project is given.
    #[napi]
    pub fn scoped(&self, project: Option<String>) -> Self {
        let client = self.lock().clone().map(|client| match (client, project) {
            (Client::Palette(client), Some(project)) => Client::Palette(client.project(project)),
            (Client::Palette(client), None) => Client::Palette(client.tenant()),
            (other, _) => other,
        });
        Self {
            client: Mutex::new(client),
            closed: Arc::clone(&self.closed),
        }
    }

    /// Returns a copy of the client for one handle, which resolves the handle's name only once.
    #[napi]
    pub fn for_handle(&self) -> Self {
        let client = self.lock().clone();
        Self {
            client: Mutex::new(
                client.map(|client| map_client!(client, client => client.for_handle())),
            ),
            closed: Arc::clone(&self.closed),
        }
    }

    /// Returns a copy of the client that stays open when this one is closed.
    #[napi]
    pub fn for_cleanup(&self) -> Self {
        Self {
            client: Mutex::new(self.require_open_client().ok()),
            closed: Arc::default(),
        }
    }

    /// Calls an API method by name, such as `MachineHandle.deploy`.
    #[napi(ts_return_type = "Promise<string>")]
    #[allow(
        clippy::too_many_arguments,
        reason = "only the TypeScript layer calls this function"
    )]
    pub fn call<'env>(
        &self,
        env: &'env Env,
        name: String,
        arguments: String,
        options: String,
        handle: &CallHandle,
        #[napi(ts_arg_type = "(nothing: string) => void")] listener: Listener,
    ) -> napi::Result<PromiseRaw<'env, String>> {
        let client = self.require_open_client().map(|client| {
            let called = name.clone();
            match client {
                Client::Maas(client) => {
                    let log = handle
                        .track_changes(move |log| interrupted::<maas_client::Client>(&called, log));
                    Client::Maas(client.with_change_log(log))
                }
                Client::Palette(client) => {
                    let log = handle.track_changes(move |log| {
                        interrupted::<palette_client::Client>(&called, log)
                    });
                    Client::Palette(client.with_change_log(log))
                }
            }
        });
        let operate = move |context| async move { run_call(client?, &name, &context).await };
        spawn_call(env, arguments, options, handle, listener, operate)
    }
}

impl NativeClient {
    /// The client, if it is open.
    pub(crate) fn require_open_client(&self) -> Result<Client, Error> {
        let client = self.lock().clone();
        match client {
            Some(client) if !self.closed.load(Ordering::Relaxed) => Ok(client),
            _ => Err(Error::invalid_input("the client is closed").with_hint("create a new client")),
        }
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Option<Client>> {
        self.client.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Builds a client from the options. Without a URL and API key, reads both from the environment.
fn build_client(
    api: &str,
    options: Map<String, Value>,
    testbed: Option<&NativeTestbed>,
    authorities: Option<&str>,
) -> Result<Client, Error> {
    let mut options = CallArgs::from(options);
    let url = take_string_option(&mut options, "url")?;
    // Omitting the key allows password login. A key that is accidentally `undefined` arrives as `null`.
    let guest = !options.values().contains_key("apiKey");
    let key = take_string_option(&mut options, "apiKey")?;
    let given = match (url, key) {
        (Some(url), None) if guest => Some((url, None)),
        (Some(url), Some(key)) => Some((url, Some(key))),
        (None, None) => None,
        (Some(_), None) => return Err(Error::invalid_input("`apiKey` is missing")),
        (None, Some(_)) => return Err(Error::invalid_input("`url` is missing")),
    };

    let clock = testbed.map(NativeTestbed::client_clock).transpose()?;
    let mut known = vec!["url", "apiKey", "clock"];

    macro_rules! build {
        ($builder:expr) => {{
            let builder = $builder.language("node");
            let settings = settings::parse_client_settings(options.values().clone(), &known)?;
            let builder = builder.settings(settings)?;
            let builder = match authorities {
                Some(file) => builder.ca_file(file)?,
                None => builder,
            };
            match clock {
                Some(clock) => builder.clock(clock),
                None => builder,
            }
            .build()?
        }};
    }

    Ok(if api == "maas" {
        use maas_client::{Client as Maas, ClientBuilder};
        Client::Maas(build!(match given {
            Some((url, Some(key))) => Maas::builder(url).api_key(key.parse()?),
            Some((url, None)) => Maas::builder(url),
            None => ClientBuilder::from_env()?,
        }))
    } else {
        use palette_client::{Client as Palette, ClientBuilder};
        known.push("project");
        let builder = match given {
            Some((url, Some(key))) => Palette::builder(url).api_key(key),
            Some((url, None)) => Palette::builder(url),
            None => ClientBuilder::from_env()?,
        };
        let builder = match take_string_option(&mut options, "project")? {
            Some(project) => builder.project(project),
            None => builder,
        };

        // The simulator needs no rate limit.
        let is_simulated = clock.is_some();
        Client::Palette(build!(if is_simulated {
            builder.no_rate_limits()
        } else {
            builder
        }))
    })
}

fn take_string_option(options: &mut CallArgs, name: &str) -> Result<Option<String>, Error> {
    match options.remove(name) {
        None | Some(Value::Null) => Ok(None),
        Some(Value::String(text)) => Ok(Some(text)),
        // Do not quote the value: it may be a misplaced API key.
        Some(_) => Err(Error::invalid_input(format!("`{name}` must be a string"))),
    }
}

/// Runs one call with its per-call options.
async fn run_call(mut client: Client, name: &str, context: &CallContext) -> JsonResult {
    let mut arguments: Map<String, Value> = context.parse_arguments()?;
    if matches!(client, Client::Palette(_)) {
        reject_guessed_options(name, &arguments, context)?;
    }

    let wants_progress = context.wanted.looks.is_some();
    if wants_progress {
        arguments.extend(settings::parse_wait_options(&context.options)?);
    } else if let Some(timeout) = settings::parse_call_timeout(&context.options)? {
        client = map_client!(client, client => client.with_timeout(timeout));
    }

    let log = ResponseLog::default();
    let is_raw_call = name == "Client.call";
    if is_raw_call || context.wanted.heads.is_some() {
        client = map_client!(client, client => client.with_response_log(log.clone()));
    }

    let answer = if is_raw_call {
        let arguments = arguments.into_iter();
        let arguments = arguments
            .map(|(name, value)| (name, unmarked(value)))
            .collect();
        match client {
            Client::Maas(client) => any_call::send_maas_request(&client, arguments, &log).await,
            Client::Palette(client) => any_call::send_palette_request(&client, arguments).await,
        }
    } else {
        let definition = match &client {
            Client::Maas(_) => &definition::find::<maas_client::Client>(name)?.1.definition,
            Client::Palette(_) => {
                &definition::find::<palette_client::Client>(name)?
                    .1
                    .definition
            }
        };

        restore_declared_names(definition.fields(), &mut arguments)
            .map_err(|error| error.with_operation(definition.name))?;
        settings::convert_durations_to_seconds(definition, &mut arguments)?;
        let mut given = CallArgs::from(arguments);
        given.page.clone_from(&context.wanted.page);
        if wants_progress {
            let sender = context.sender.clone();
            given.progress = Some(Arc::new(move |progress| {
                sender.send_message("progress", progress);
            }));
        }

        let response = match client {
            Client::Maas(client) => definition::invoke(client, name, given).await,
            Client::Palette(client) => invoke_and_warn(client, name, given).await,
        };
        response.and_then(|response| response_to_json(response, context))
    };

    let heads = context.wanted.heads.map(|_| log.all());
    for head in heads.into_iter().flatten() {
        context.sender.send_message(
            "head",
            &json!({
                "operation": head.operation,
                "status": head.status,
                "headers": head.headers,
                "attempts": head.attempts,
                "elapsedMs": u64::try_from(head.elapsed.as_millis()).unwrap_or(u64::MAX),
            }),
        );
    }
    answer
}

/// Converts a response to JSON text. List items are passed separately.
fn response_to_json(response: definition::Answer, context: &CallContext) -> JsonResult {
    match response {
        definition::Answer::Value(text) => Ok(text),
        definition::Answer::Elements {
            items,
            unreadable,
            next,
        } => {
            context.queue_items(items);
            let unreadable: Vec<Value> = unreadable.iter().map(error_json).collect();
            to_json_result(&json!({ "unreadable": unreadable, "next": next }))
        }
    }
}
