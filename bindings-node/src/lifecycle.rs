//! The lifecycle engine: JSON text in, canonical JSON text out.

use std::time::Duration;

use lifecycle_core::{IsCancelled, Refusal, Request, World, canonical_json, unknown_field};
use lifecycle_driver::ffi::run_cancellable;
use napi::{Env, bindgen_prelude::PromiseRaw};
use napi_derive::napi;
use sdk_transport::{
    Error, ErrorKind,
    input::{Quoting, from_json},
};
use serde::{Serialize, de::DeserializeOwned};

use crate::call::{CallHandle, JsonResult, Listener, spawn_call, to_json_envelope};

/// Calls an engine function by name, and returns its result in a JSON envelope.
#[napi]
#[allow(
    clippy::needless_pass_by_value,
    reason = "napi passes strings by value"
)]
pub fn lifecycle(function: String, arguments: Vec<String>) -> String {
    to_json_envelope(call_engine_function(&function, &arguments, &|| false))
}

/// Like [`lifecycle`], but on another thread. `arguments` is a JSON array of JSON texts.
#[napi]
pub fn lifecycle_async<'env>(
    env: &'env Env,
    function: String,
    arguments: String,
    options: String,
    handle: &CallHandle,
    listener: Listener,
) -> napi::Result<PromiseRaw<'env, String>> {
    spawn_call(
        env,
        arguments,
        options,
        handle,
        listener,
        |context| async move {
            let arguments: Vec<String> = context.parse_arguments()?;
            run_cancellable(move |is_cancelled| {
                call_engine_function(&function, &arguments, is_cancelled)
            })
            .await?
        },
    )
}

fn call_engine_function(
    function: &str,
    arguments: &[String],
    is_cancelled: IsCancelled<'_>,
) -> JsonResult {
    match (function, arguments) {
        ("validate", [desired]) => to_canonical_json(&lifecycle_core::validate(&parse_argument(
            "desired", desired,
        )?)),
        ("plan_network", [input]) => to_canonical_json(&lifecycle_core::plan_network(
            &parse_argument("input", input)?,
        )),
        ("rebuilds", [before, after]) => to_canonical_json(&lifecycle_core::spec::rebuilds(
            &parse_argument("before", before)?,
            &parse_argument("after", after)?,
        )),
        ("admit", [request, world]) => {
            let admitted = lifecycle_core::admit(
                &parse_argument("request", request)?,
                &parse_argument("world", world)?,
            );
            to_canonical_json(&admitted.map_err(refusal_to_error)?)
        }
        ("decide", [world]) => lifecycle_core::decide_from_text(world).map_err(|refusal| {
            let error = parse_argument::<World>("world", world).err();
            error.unwrap_or_else(|| refusal_to_error(refusal))
        }),
        ("preview", [world, request, options]) => {
            let request: Option<Request> = parse_argument("request", request)?;
            to_canonical_json(&lifecycle_core::preview_cancellable(
                &parse_argument("world", world)?,
                request.as_ref(),
                &parse_argument("options", options)?,
                is_cancelled,
            ))
        }
        (name, [arguments]) => {
            lifecycle_driver::ffi::call_engine(name, parse_argument("", arguments)?, is_cancelled)
        }
        _ => Err(Error::new(
            ErrorKind::Internal,
            format!("unknown function {function}"),
        )),
    }
}

fn refusal_to_error(refusal: Refusal) -> Error {
    let error = Error::refused(refusal.code.as_str(), refusal.message)
        .with_details(serde_json::Value::Object(
            refusal.args.into_iter().collect(),
        ))
        .with_retry_after(refusal.retry_after_ms.map(Duration::from_millis))
        .with_retryable(refusal.retry_after_ms.is_some());
    if refusal.hint.is_empty() {
        error
    } else {
        error.with_hint(refusal.hint)
    }
}

fn parse_argument<T: DeserializeOwned>(name: &str, json: &str) -> Result<T, Error> {
    from_json(name, json, Quoting::Plain).map_err(|error| {
        let value = serde_json::from_str(json).ok();
        value
            .and_then(|value| unknown_field::<T>(&value))
            .map_or(error, refusal_to_error)
    })
}

fn to_canonical_json<T: Serialize + ?Sized>(value: &T) -> JsonResult {
    canonical_json(value).map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}
