//! Checks that the client covers every endpoint and parameter that MAAS describes, and has no other endpoints.

#![allow(clippy::unwrap_used)]

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use maas_client::definition::{Definition, Operation, Right, Type, operations};
use serde::{Deserialize, de::DeserializeOwned};

use crate::common;

#[derive(Deserialize)]
struct Endpoint {
    path: String,
    method: String,
    op: Option<String>,
}

#[derive(Deserialize)]
struct Parameters {
    calls: Vec<Described>,
}

#[derive(Deserialize)]
struct Described {
    #[serde(flatten)]
    endpoint: Endpoint,
    parameters: Vec<Parameter>,
}

#[derive(Deserialize)]
struct Parameter {
    name: String,
    #[serde(rename = "in")]
    place: Option<String>,
}

/// MAAS endpoints that have no client method, each with the reason.
const UNSUPPORTED_ENDPOINTS: &[(&str, &str)] = &[
    ("pods/", "another name of `vm-hosts/`"),
    (
        "networks/",
        "every change is answered with 410 since MAAS 2.0",
    ),
];

/// Parameters that the client sends under a different name, as (call, MAAS name, client name).
const RENAMED_PARAMETERS: &[(&str, &str, &str)] = &[
    ("machine.mount_special", "mount_option", "mount_options"),
    ("machine.commission", "parameters", "*"),
    ("machine.test", "parameters", "*"),
    ("rack_controller.test", "parameters", "*"),
    ("machine.set_workload_annotations", "key", "*"),
    ("device.set_workload_annotations", "key", "*"),
    // The FQDN contains both the name and the domain.
    ("dns_resource.create", "name", "fqdn"),
    ("dns_resource.create", "domain", "fqdn"),
    ("dns_resource.update", "name", "fqdn"),
    ("dns_resource.update", "domain", "fqdn"),
    ("interface.update", "parent", "parents"),
    // An alias of `ip`.
    ("ip_address.reserve", "ip_address", "ip"),
];

fn read_recording<T: DeserializeOwned>(file: &str) -> T {
    let file = common::recordings_dir().join(file);
    serde_json::from_slice(&fs::read(file).unwrap()).unwrap()
}

type EndpointKey = (String, String, Option<String>);

/// Builds a key from the method, path and operation. Drops placeholder names, which differ in the API description.
fn endpoint_key(method: &str, path: &str, op: Option<&str>) -> EndpointKey {
    let mut shape = String::new();
    for part in path.split('?').next().unwrap().split('/') {
        shape.push('/');
        shape.push_str(if part.starts_with('{') { "{}" } else { part });
    }
    (method.to_owned(), shape, op.map(str::to_owned))
}

fn load_maas_endpoints() -> BTreeMap<EndpointKey, String> {
    let both = ["3.7.3", "3.8.0a1"]
        .map(|version| read_recording::<Vec<Endpoint>>(&format!("endpoints-{version}.json")));
    both.into_iter()
        .flatten()
        .map(|endpoint| {
            let path = endpoint.path.replacen("/MAAS/api/2.0/", "", 1);
            let key = endpoint_key(&endpoint.method, &path, endpoint.op.as_deref());
            (key, path)
        })
        .collect()
}

fn client_calls() -> BTreeMap<EndpointKey, (&'static Definition, &'static Operation)> {
    operations(maas_client::CALLS)
        .map(|(call, operation)| {
            let key = endpoint_key(operation.method, operation.path, operation.op);
            (key, (call, operation))
        })
        .collect()
}

#[test]
fn every_maas_endpoint_has_a_client_method() {
    let (endpoints, known) = (load_maas_endpoints(), client_calls());
    assert_eq!(endpoints.len(), 385);
    let missing: Vec<_> = endpoints
        .iter()
        .filter(|(key, _)| !known.contains_key(*key))
        .collect();
    for ((method, path, op), plain) in &missing {
        assert!(
            UNSUPPORTED_ENDPOINTS
                .iter()
                .any(|(start, _)| plain.starts_with(start)),
            "there is no method for {method} {path} {op:?}"
        );
    }
    assert!(missing.len() <= 15, "{}: {missing:?}", missing.len());
    for (key, (call, _)) in &known {
        assert!(
            endpoints.contains_key(key),
            "{}: no server has {key:?}",
            call.name
        );
    }
}

/// Returns the parameter names that a call sends, including fixed query parameters in its path.
fn sent_parameters(call: &Definition, operation: &Operation) -> BTreeSet<&'static str> {
    let (_, query) = operation.path.split_once('?').unwrap_or_default();
    let fixed = query.split('&').filter_map(|pair| pair.split('=').next());
    call.fields()
        .map(|field| match field.kind {
            Type::Map(_) => "*",
            _ => field.wire,
        })
        .chain(fixed)
        .collect()
}

#[test]
fn client_can_send_every_maas_parameter() {
    let known = client_calls();
    let mut missing = Vec::new();
    for described in read_recording::<Parameters>("parameters-3.7.3.json").calls {
        let Endpoint { path, method, op } = &described.endpoint;
        let Some((call, operation)) = known.get(&endpoint_key(method, path, op.as_deref())) else {
            continue;
        };
        let sent = sent_parameters(call, operation);
        for parameter in &described.parameters {
            let name = parameter.name.as_str();
            let otherwise = RENAMED_PARAMETERS
                .iter()
                .find(|(of, theirs, _)| *of == call.name && *theirs == name)
                .map_or(name, |(_, _, ours)| ours);
            if parameter.place.as_deref() != Some("path") && !sent.contains(otherwise) {
                missing.push(format!("{}: {name}", call.name));
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

/// The MAAS handlers in `api/` require `NodePermission.admin`. Owning the machine is not enough.
#[test]
fn storage_changes_require_admin() {
    let made = [
        "raid",
        "volume-group",
        "bcache",
        "vmfs-datastore",
        "partitions/",
    ];
    let mut seen = 0;
    for (call, operation) in operations(maas_client::CALLS) {
        if operation.method != "GET" && made.iter().any(|part| operation.path.contains(part)) {
            assert!(operation.right == Right::Administrator, "{}", call.name);
            seen += 1;
        }
    }
    assert_eq!(seen, 18);
}

/// The client must be able to send every field that a real MAAS accepted.
#[test]
fn every_recorded_request_field_is_supported() {
    let mut missing = BTreeSet::new();
    let mut seen = 0;
    for exchange in common::load_exchanges() {
        let taken = exchange
            .response
            .as_ref()
            .is_some_and(|response| response.status < 300);
        let Some((call, operation)) = exchange.request.matching_client_call().filter(|_| taken)
        else {
            continue;
        };
        let sent = sent_parameters(call, operation);
        for (name, _) in exchange.request.fields.iter().flatten() {
            seen += 1;
            let is_known = sent.contains(name.as_str())
                || sent.contains("*")
                || name.starts_with("power_parameters_") && sent.contains("power_parameters");
            // The recordings deliberately include fields that MAAS ignores.
            if !is_known && !["nope", "osystem", "op", "dry_run"].contains(&name.as_str()) {
                missing.insert(format!("{}: {name} ({})", call.name, exchange.name));
            }
        }
    }
    assert!(seen > 400, "{seen}");
    assert!(missing.is_empty(), "{missing:#?}");
}
