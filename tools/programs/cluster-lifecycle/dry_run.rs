//! `--dry-run`: sends read requests, and prints write requests instead of sending them.

use std::sync::{Mutex, PoisonError};

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream;
use http::{Method, Request, Response, StatusCode};
use lifecycle_driver::{ApplyOptions, EventKind, ResourceKind};
use sdk_transport::{
    BodyStream, Error, ErrorKind, Redactor, Transport, TransportError, TransportErrorKind,
    definition::operations,
};
use serde_json::{Value, json};

use crate::ExitReason;
use crate::servers::Servers;
use crate::show::Reporter;
use crate::story::{self, ClusterInput};

/// Placeholder UID for a resource that a request would have created.
const PLACEHOLDER_UID: &str = "UID-OF-WHAT-IS-CREATED";

/// A transport that forwards read requests to Palette, and records write requests without sending them.
pub(crate) struct DryRunTransport {
    read_client: palette_client::Client,
    redactor: Redactor,
    intercepted: Mutex<Vec<Value>>,
}

impl DryRunTransport {
    pub(crate) fn new(read_client: palette_client::Client, redactor: Redactor) -> Self {
        Self {
            read_client,
            redactor,
            intercepted: Mutex::new(Vec::new()),
        }
    }

    fn take_intercepted(&self) -> Vec<Value> {
        std::mem::take(
            &mut *self
                .intercepted
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }

    async fn forward_to_palette(
        &self,
        request: Request<Bytes>,
    ) -> Result<Response<BodyStream>, TransportError> {
        let uri = request.uri();
        let pairs: Vec<(String, String)> =
            url::form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes())
                .into_owned()
                .collect();
        let query: Vec<(&str, &str)> = pairs
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .collect();
        let body = serde_json::from_slice(request.body()).ok();
        let path = uri
            .path()
            .find("/v1/")
            .map_or(uri.path(), |start| &uri.path()[start..]);
        match self
            .read_client
            .call(request.method().clone(), path, &query, body)
            .await
        {
            Ok(Value::Null) => Ok(build_response(StatusCode::NO_CONTENT, String::new())),
            Ok(value) => Ok(build_response(StatusCode::OK, value.to_string())),
            Err(error) => error_to_response(&error),
        }
    }
}

#[async_trait]
impl Transport for DryRunTransport {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        if is_read_only(&request) {
            return self.forward_to_palette(request).await;
        }
        let path = request
            .uri()
            .path_and_query()
            .map_or("/", |path| path.as_str());
        let body = self
            .redactor
            .clean(&String::from_utf8_lossy(request.body()))
            .into_owned();
        let call = json!({
            "server": "Palette", "method": request.method().as_str(), "path": self.redactor.clean(path),
            "body": serde_json::from_str(&body).unwrap_or(Value::Null),
        });
        self.intercepted
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .push(call);
        Ok(match *request.method() {
            Method::POST => build_response(
                StatusCode::CREATED,
                json!({ "uid": PLACEHOLDER_UID }).to_string(),
            ),
            _ => build_response(StatusCode::NO_CONTENT, String::new()),
        })
    }
}

fn build_response(status: StatusCode, body: String) -> Response<BodyStream> {
    let body: BodyStream = Box::pin(stream::iter([Ok(Bytes::from(body))]));
    let mut response = Response::new(body);
    *response.status_mut() = status;
    response
}

/// Converts a client error back to its HTTP response, or to a transport error if there was no response.
fn error_to_response(error: &Error) -> Result<Response<BodyStream>, TransportError> {
    if let Some(status) = error
        .status()
        .and_then(|status| StatusCode::from_u16(status).ok())
    {
        return Ok(build_response(
            status,
            error.body().unwrap_or_default().to_owned(),
        ));
    }
    let kind = match error.kind() {
        ErrorKind::Connect => TransportErrorKind::Connect,
        ErrorKind::Tls => TransportErrorKind::Tls,
        _ => TransportErrorKind::Refused,
    };
    Err(TransportError::new(kind, error.message()))
}

/// Returns whether the request is a GET, or a POST that only searches or validates.
fn is_read_only(request: &Request<Bytes>) -> bool {
    if request.method() == Method::GET {
        return true;
    }
    let path = request.uri().path();
    operations(palette_client::CALLS).any(|(_, operation)| {
        operation.idempotent
            && operation.method == "POST"
            && request.method() == Method::POST
            && matches_template(operation.path, path)
    })
}

/// Returns whether a path matches the template, ignoring any prefix.
fn matches_template(template: &str, path: &str) -> bool {
    let wanted: Vec<&str> = template.split('/').rev().collect();
    let given: Vec<&str> = path.split('/').rev().collect();
    given.len() >= wanted.len()
        && wanted
            .iter()
            .zip(&given)
            .all(|(wanted, given)| wanted.starts_with('{') || wanted.is_empty() || wanted == given)
}

/// Applies the document until the operation begins to wait for the new cluster, which does not exist.
async fn send_creation_requests(servers: &Servers, input: &ClusterInput) -> Result<(), Error> {
    let document = (&input.document, &input.positions);
    if !servers.driver.preview(document).await?.is_new {
        let message = format!("cluster \"{}\" already exists", input.document.name);
        return Err(Error::new(ErrorKind::AlreadyExists, message).with_hint("choose another name"));
    }

    let mut operation = servers.driver.apply(document, &ApplyOptions::new());
    let mut is_requested = false;
    while let Some(event) = operation.next().await {
        match event.kind {
            EventKind::Created { resource } => {
                is_requested = resource.kind == ResourceKind::Cluster;
            }
            EventKind::Step { .. } if is_requested => return Ok(()),
            _ => {}
        }
    }
    if is_requested {
        Ok(())
    } else {
        operation.finish().await.map(drop)
    }
}

/// Prints the demo's write requests in order.
pub(crate) async fn print_write_requests(
    servers: &Servers,
    input: &ClusterInput,
    show: &Reporter,
) -> Result<(), ExitReason> {
    let shown = |title: &str, number: u8| {
        show.print_stage_heading(number, title);
        for call in servers
            .dry_run
            .iter()
            .flat_map(|intercepted| intercepted.take_intercepted())
        {
            show.print_intercepted_request(&call);
        }
    };
    story::print_inputs(servers, input, show).await?;
    story::run_preflight(servers, input, show).await?;
    send_creation_requests(servers, input).await?;
    shown("Create: requests that would be sent", 3);

    // The cluster does not exist, so an update cannot read it first.
    let cluster = servers
        .palette
        .clone()
        .sending_whole_objects()
        .cluster(PLACEHOLDER_UID);
    match input.with_next_profile_version(servers).await? {
        None => show.print_labelled_value(
            "upgrade",
            "skipped, because the profile has no newer version",
        ),
        Some(next) => {
            let options = servers
                .driver
                .profile_options(&input.document, &next)
                .await?;
            cluster.update_profiles(&options).await?;
            cluster.approve_repave().await?;
            shown("Upgrade: requests that would be sent", 4);
        }
    }
    cluster.delete().await?;
    if let Some(account) = &input.document.cloud_account {
        let exists = servers
            .palette
            .cloud_accounts()
            .find(&account.name)
            .await
            .is_ok();
        if !exists {
            servers
                .palette
                .cloud_account(PLACEHOLDER_UID)
                .delete()
                .await?;
        }
    }
    shown("Delete: requests that would be sent", 5);
    show.print_success("dry_run", "Nothing was changed.");
    Ok(())
}
