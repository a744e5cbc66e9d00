//! A mock MAAS region that serves precomputed responses, so that server time does not affect the benchmark.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use bytes::Bytes;
use http::{HeaderValue, Response, StatusCode, header::CONTENT_TYPE};
use http_body_util::Full;
use hyper::{server::conn::http1, service::service_fn};
use hyper_util::rt::TokioIo;
use serde_json::{Map, Value, json, ser::PrettyFormatter};
use tokio::net::TcpListener;

/// The JSON size of a machine with many NICs and disks, in bytes. The recorded machines have only two or three.
const MACHINE_JSON_BYTES: usize = 45_000;

pub(crate) struct MockRegion {
    pub url: String,
    connections: Arc<AtomicUsize>,
}

impl MockRegion {
    /// Listens on a free loopback port until the runtime shuts down.
    pub(crate) async fn start(machines: usize) -> Self {
        let connections = Arc::new(AtomicUsize::new(0));
        let counted = Arc::clone(&connections);
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let responses = [
            ("machines/", machine_list_response(machines)),
            (
                "zones/",
                to_indented_json(&recorded_response_json("091-get-zones_")),
            ),
            ("describe/", api_description(&origin).to_string().into()),
        ];
        tokio::spawn(serve(listener, responses.into(), counted));
        Self {
            url: format!("{origin}/MAAS"),
            connections,
        }
    }

    /// How many connections were opened so far.
    pub(crate) fn connection_count(&self) -> usize {
        self.connections.load(Ordering::Relaxed)
    }
}

async fn serve(
    listener: TcpListener,
    responses: Arc<[(&'static str, Bytes)]>,
    connections: Arc<AtomicUsize>,
) {
    loop {
        let (stream, _) = listener.accept().await.unwrap();
        connections.fetch_add(1, Ordering::Relaxed);
        stream.set_nodelay(true).unwrap();
        let responses = Arc::clone(&responses);
        let service = service_fn(move |request: http::Request<hyper::body::Incoming>| {
            let path = request.uri().path().strip_prefix("/MAAS/api/2.0/");
            let found = responses.iter().find(|(known, _)| Some(*known) == path);
            let mut response = Response::new(Full::new(
                found.map(|(_, body)| body.clone()).unwrap_or_default(),
            ));
            if found.is_none() {
                *response.status_mut() = StatusCode::NOT_FOUND;
            }
            let json = HeaderValue::from_static("application/json; charset=utf-8");
            response.headers_mut().insert(CONTENT_TYPE, json);
            std::future::ready(Ok::<_, std::convert::Infallible>(response))
        });
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}

fn read_recording(file: &str) -> Value {
    let path = format!(
        "{}/../tests/recordings/{file}.json",
        env!("CARGO_MANIFEST_DIR")
    );
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

fn recorded_response_json(name: &str) -> Value {
    read_recording(&format!("maas-3.7.3/{name}"))["response"]["json"].take()
}

/// Serializes JSON with the indentation that MAAS uses.
fn to_indented_json(value: &Value) -> Bytes {
    let mut text = Vec::new();
    let formatter = PrettyFormatter::with_indent(b"    ");
    let mut serializer = serde_json::Serializer::with_formatter(&mut text, formatter);
    serde::Serialize::serialize(value, &mut serializer).unwrap();
    text.into()
}

/// Builds a machine list response in which each machine has a unique hostname and system ID.
fn machine_list_response(machines: usize) -> Bytes {
    let mut list = recorded_response_json("001-machines-all-initial");
    let all = list.as_array_mut().unwrap();
    all.retain(|machine| machine["hostname"] == "node01");
    let id = all[0]["system_id"].as_str().unwrap().to_owned();
    while to_indented_json(&list).len() < MACHINE_JSON_BYTES {
        for parts in ["interface_set", "blockdevice_set"] {
            let parts = list[0][parts].as_array_mut().unwrap();
            parts.push(parts[0].clone());
        }
    }
    let text = String::from_utf8(to_indented_json(&list).into()).unwrap();
    let machine = text.trim_start_matches('[').trim_end_matches("\n]");
    let each = (0..machines).map(|number| {
        machine
            .replace("node01", &format!("node{number:04}"))
            .replace(&id, &format!("m{number:05}"))
    });
    let mut text = String::with_capacity(machines * (machine.len() + 32));
    for machine in each {
        text.push(if text.is_empty() { '[' } else { ',' });
        text.push_str(&machine);
    }
    (text + "\n]").into()
}

/// Builds the API description from which python-libmaas generates its methods.
fn api_description(origin: &str) -> Value {
    let mut resources = Map::new();
    for call in read_recording("endpoints-3.7.3").as_array().unwrap() {
        let name = call["resource"].as_str().unwrap();
        let resource = resources
            .entry(name)
            .or_insert_with(|| json!({ "name": name, "auth": null, "anon": null }));
        let user = if call["login"] == true {
            "auth"
        } else {
            "anon"
        };
        if resource[user].is_null() {
            let path = call["path"].as_str().unwrap();
            resource[user] = json!({
                "name": call["handler"], "doc": "", "path": path, "uri": format!("{origin}{path}"),
                "params": call["params"], "actions": [],
            });
        }
        let action = json!({
            "name": call["action"], "doc": "", "method": call["method"], "op": call["op"], "restful": call["restful"],
        });
        resource[user]["actions"]
            .as_array_mut()
            .unwrap()
            .push(action);
    }
    json!({ "doc": "", "hash": "", "resources": resources.values().collect::<Vec<_>>() })
}
