//! A server that has one object of every type, built from the clients' declarations.
//!
//! It finds no name in a path where the client has an ID, so only the client can make a name behave like an ID.

use crate::arguments::id_for;
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use http::{Request, Response};
use sdk_transport::definition::{Api, Definition, Operation, Record, Type, operations, put};
use sdk_transport::{BodyStream, Transport, TransportError};
use serde_json::{Map, Value, json};

pub(crate) const NAME: &str = "the-name";
pub(crate) const NUMBER: i64 = 7;
const UID: &str = "0123456789abcdef01234567";
const TOKEN_KEY: &str = "AbCdEfGhJkMnPqRsTu";
const MAX_DEPTH: u32 = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Received {
    pub(crate) is_write: bool,
    pub(crate) text: String,
}

#[derive(Clone)]
pub(crate) struct Server {
    routes: Arc<Vec<(&'static Definition, &'static Operation)>>,
    received: Arc<Mutex<Vec<Received>>>,
}

impl Server {
    pub(crate) fn new<A: Api>() -> Self {
        Self {
            routes: Arc::new(operations(A::BLOCKS).collect()),
            received: Arc::default(),
        }
    }

    pub(crate) fn take_requests(&self) -> Vec<Received> {
        std::mem::take(&mut self.received.lock().unwrap())
    }

    fn route(&self, request: &Request<Bytes>) -> Option<(&'static Definition, &'static Operation)> {
        let path = request.uri().path().trim_start_matches("/MAAS/api/2.0/");
        let mut query = request.uri().query().unwrap_or_default().split('&');
        let op = query.find_map(|pair| pair.strip_prefix("op="));

        let routes = self
            .routes
            .iter()
            .filter(|(_, it)| it.method == request.method() && it.op == op);
        let routes = routes.filter(|(_, operation)| {
            let template = operation.path.split('?').next().unwrap().split('/');
            template.clone().count() == path.split('/').count()
                && template
                    .zip(path.split('/'))
                    .all(|(wanted, given)| wanted == given || wanted.contains('{'))
        });
        routes
            .min_by_key(|(_, it)| it.path.matches('{').count())
            .copied()
    }
}

#[async_trait::async_trait]
impl Transport for Server {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        let route = self.route(&request);
        if route
            .is_some_and(|(call, operation)| has_name_for_id(call, operation, request.uri().path()))
        {
            let body = futures_util::stream::once(std::future::ready(Ok("Not Found".into())));
            let response = Response::builder().status(404);
            return Ok(response.body(Box::pin(body) as BodyStream).unwrap());
        }

        // The boundary of a multipart body is random.
        let body = String::from_utf8_lossy(request.body());
        let body = String::from_iter(body.lines().filter(|line| !line.starts_with("--")));
        self.received.lock().unwrap().push(Received {
            is_write: route.map_or(request.method() != "GET", |(_, it)| !it.reads),
            text: format!("{} {} {body}", request.method(), request.uri()),
        });

        let response = route.map_or(json!({}), |(call, operation)| respond(call, operation));
        let body = std::future::ready(Ok(response.to_string().into()));
        Ok(Response::new(Box::pin(futures_util::stream::once(body))))
    }
}

fn has_name_for_id(call: &Definition, operation: &Operation, path: &str) -> bool {
    let path = path.trim_start_matches("/MAAS/api/2.0/");
    let mut segments = operation.path.split('/').zip(path.split('/'));
    segments.any(|(placeholder, given)| {
        let name = placeholder.trim_matches(['{', '+', '}']);
        let field = call.fields().find(|field| field.name == name);
        // The key of a handle is no field of the call. Only that of a node pool is a name.
        given == NAME && field.map_or(name != "pool", |field| id_for(field).is_some())
    })
}

fn respond(call: &Definition, operation: &Operation) -> Value {
    if operation.op == Some("list_authorisation_tokens") {
        return json!([{"name": NAME, "token": format!("consumer:{TOKEN_KEY}:secret")}]);
    }

    if operation.path == "oidc-providers/" && operation.reads {
        return json!([{"id": NUMBER, "name": NAME}]);
    }

    let value = sample("uid", &call.answer, 0);
    let is_page = operation.path.starts_with("/v1/")
        && matches!(call.answer, Type::Elements(_) | Type::Pages(_));
    let Some(place) = operation.answer.or(is_page.then_some("items")) else {
        return value;
    };
    let mut response = Map::new();
    put(&mut response, place, value);
    response.into()
}

/// Returns the ID that every object has in a text field of this name.
pub(crate) fn text_id(field: &str) -> Option<&'static str> {
    match field {
        "system_id" => Some("p77gwg"),
        "token_key" => Some(TOKEN_KEY),
        "discovery_id" => Some("MTAuMC4wLjEsYWE="),
        _ => field.ends_with("uid").then_some(UID),
    }
}

fn sample(field: &str, kind: &Type, depth: u32) -> Value {
    match kind.required().0 {
        Type::Text if matches!(field, "name" | "hostname" | "fqdn" | "ip") => NAME.into(),
        Type::Text if field == "path" => format!("/dev/disk/by-dname/{NAME}").into(),
        Type::Text => text_id(field).into(),
        Type::Integer | Type::Count => NUMBER.into(),
        Type::Map(_) if field == "annotations" => json!({"overlordUid": UID}),
        Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) => {
            Value::from_iter(Some(sample(field, inner, depth)).filter(|it| !it.is_null()))
        }
        Type::Record(record) | Type::OneOf([(_, record), ..]) if depth < MAX_DEPTH => {
            sample_object(record(), depth + 1)
        }
        _ => Value::Null,
    }
}

fn sample_object(record: &Record, depth: u32) -> Value {
    let mut object = Map::new();
    for field in record.fields {
        match sample(field.name, &field.kind, depth) {
            Value::Null => {}
            value => put(&mut object, field.wire, value),
        }
    }
    object.into()
}
