//! Checks that recorded MAAS responses are decoded without loss and that recorded errors are classified.

#![allow(clippy::unwrap_used)]

use std::collections::{BTreeMap, BTreeSet};

use crate::common::{self, Exchange, load_exchanges};
use maas_client::{
    Client, Clock, ErrorKind, Machine, MachineFilter, Method, NodeStatus, PowerParameters,
    RecordedTransport, RetryPolicy,
    definition::{Described, Type, normal},
};
use serde_json::{Value, json};

/// Returns the first loss from normalizing a response to its type: a changed value or an unknown field.
fn find_data_loss(path: &str, kind: &Type, sent: &Value, written: &Value) -> Option<String> {
    let kind = kind.required().0;
    match (kind, sent, written) {
        (_, Value::Null, _) => {
            let empty = [
                json!(null),
                json!(""),
                json!([]),
                json!({}),
                json!(0),
                json!(0.0),
                json!(false),
            ];
            let is_default = matches!(kind, Type::Choice(_) | Type::Record(_));
            (!is_default && !empty.contains(written))
                .then(|| format!("{path}: null became {written}"))
        }
        (Type::OneOf(records), Value::Object(object), _) => {
            let tag = object
                .get("type")
                .and_then(Value::as_str)
                .unwrap_or_default();
            let found = records.iter().find(|(name, _)| *name == tag);
            let (_, record) = found.or(records.last()).unwrap();
            find_data_loss(path, &Type::Record(*record), sent, written)
        }
        (Type::Record(record), Value::Object(object), _) => {
            let record = record();
            object.iter().find_map(|(name, value)| {
                let path = format!("{path}.{name}");
                match record.place(name) {
                    Some(at) => {
                        let field = &record.fields[at];
                        find_data_loss(&path, &field.kind, value, &written[field.name])
                    }
                    None => Some(format!("{path}: `{}` has no such field", record.name)),
                }
            })
        }
        (Type::Map(kind), Value::Object(object), _) => object.iter().find_map(|(name, value)| {
            find_data_loss(&format!("{path}.{name}"), kind, value, &written[name])
        }),
        (Type::List(kind) | Type::Elements(kind), Value::Array(sent), Value::Array(written))
            if sent.len() == written.len() =>
        {
            sent.iter()
                .zip(written)
                .enumerate()
                .find_map(|(index, (sent, written))| {
                    find_data_loss(&format!("{path}[{index}]"), kind, sent, written)
                })
        }
        (Type::Choice(choices), Value::Number(number), _) => {
            let known = choices().numbered(number.as_i64()?);
            (known.map(|choice| choice.label) != written.as_str())
                .then(|| format!("{path}: {sent} became {written}"))
        }
        (Type::Choice(choices), Value::String(name), _) => choices()
            .values
            .iter()
            .all(|choice| choice.name != name && choice.label != name)
            .then(|| format!("{path}: `{}` has no `{name}`", choices().name)),
        (Type::Secret | Type::Secrets, _, _) => None,
        (Type::Number, Value::String(text), Value::Null) if text.is_empty() => None,
        (Type::Time, Value::String(sent), Value::String(written)) => {
            // The timestamp formats differ, so compare only the minutes.
            let minutes = |text: &str| text.split(':').nth(1).map(str::to_owned);
            (minutes(sent) != minutes(written)).then(|| format!("{path}: {sent} became {written}"))
        }
        (_, Value::String(text), Value::Object(object)) if text.is_empty() && object.is_empty() => {
            None
        }
        (_, Value::Number(one), Value::Number(other)) if one.as_f64() == other.as_f64() => None,
        _ => (sent != written).then(|| format!("{path}: {sent} became {written}")),
    }
}

/// Returns the first difference between two values. `1.0` equals `1`.
fn find_difference(path: &str, one: &Value, other: &Value) -> Option<String> {
    match (one, other) {
        (Value::Object(one), Value::Object(other)) if one.len() == other.len() => {
            one.iter().find_map(|(key, value)| {
                let other = other.get(key).unwrap_or(&Value::Null);
                find_difference(&format!("{path}.{key}"), value, other)
            })
        }
        (Value::Array(one), Value::Array(other)) if one.len() == other.len() => one
            .iter()
            .zip(other)
            .enumerate()
            .find_map(|(index, (one, other))| {
                find_difference(&format!("{path}[{index}]"), one, other)
            }),
        (Value::Number(one), Value::Number(other)) if one.as_f64() == other.as_f64() => None,
        _ => (one != other).then(|| format!("{path}: {one} and {other}")),
    }
}

fn check_lossless(name: &str, kind: &Type, sent: &Value) -> Option<String> {
    match normal(kind, sent.to_string().as_bytes()) {
        Ok(written) => {
            let written = serde_json::from_str(&written).unwrap();
            find_data_loss("", kind, sent, &written).map(|lost| format!("{name}: {lost}"))
        }
        Err(error) => Some(format!("{name}: {error}")),
    }
}

/// Collects all machine objects in a response, at any depth.
fn collect_machines(value: &Value, found: &mut Vec<Value>) {
    match value {
        Value::Object(object)
            if object.get("node_type") == Some(&json!(0))
                && object.contains_key("interface_set") =>
        {
            found.push(value.clone());
        }
        Value::Object(object) => object
            .values()
            .for_each(|value| collect_machines(value, found)),
        Value::Array(array) => array
            .iter()
            .for_each(|value| collect_machines(value, found)),
        _ => {}
    }
}

#[test]
fn every_recorded_machine_is_read_without_loss() {
    let mut count = 0;
    let mut statuses = BTreeMap::new();
    for exchange in load_exchanges() {
        let Some(json) = exchange.response.and_then(|response| response.json) else {
            continue;
        };
        let mut machines = Vec::new();
        collect_machines(&json, &mut machines);
        for sent in machines {
            assert_eq!(check_lossless(&exchange.name, &Machine::TYPE, &sent), None);
            let machine: Machine = serde_json::from_value(sent.clone()).unwrap();
            // The language bindings decode with the type description instead of the Rust type. The results must match.
            let written = serde_json::to_value(&machine).unwrap();
            let described = normal(&Machine::TYPE, sent.to_string().as_bytes()).unwrap();
            let described: Value = serde_json::from_str(&described).unwrap();
            assert_eq!(
                find_difference("", &written, &described),
                None,
                "{}",
                exchange.name
            );
            assert_eq!(
                machine.status.label(),
                machine.status_name,
                "{}",
                exchange.name
            );
            assert_eq!(
                machine.testing_status.label(),
                machine.testing_status_name,
                "{}",
                exchange.name
            );
            statuses.insert(machine.status, machine.system_id.clone());
            count += 1;
        }
    }
    assert!(count > 200, "{count}");
    assert!(statuses.len() > 12, "{statuses:?}");
}

#[test]
fn every_recorded_response_is_read_without_loss() {
    let mut calls = BTreeSet::new();
    let mut problems = Vec::new();
    for exchange in load_exchanges() {
        let Some(json) = exchange
            .response
            .as_ref()
            .filter(|response| response.status < 300)
            .and_then(|response| response.json.as_ref())
        else {
            continue;
        };
        // A JSONP response is not plain JSON.
        if exchange.request.path.contains("callback=") {
            continue;
        }
        let Some((call, operation)) = exchange.request.matching_client_call() else {
            continue;
        };
        let meant = operation.answer.map_or(json, |part| &json[part]);
        // Skip calls without a typed response.
        if !matches!(call.answer, Type::Nothing | Type::Bytes | Type::Secrets) {
            problems.extend(check_lossless(&exchange.name, &call.answer, meant));
            calls.insert(call.name);
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(calls.len() > 180, "{}", calls.len());
}

async fn replay_exchange(exchange: &Exchange) -> Result<(), maas_client::Error> {
    let response = exchange.response.as_ref().unwrap().to_http_response();
    let transport = RecordedTransport::new().on_response(
        &exchange.request.method,
        &exchange.request.path,
        response,
    );
    let client = Client::builder("http://127.0.0.1:5240/MAAS")
        .api_key(
            "adminConsumerKey00:adminTokenKey0000:adminTokenSecret0000000000000000"
                .parse()
                .unwrap(),
        )
        .retry(RetryPolicy::never())
        .wall_clock(Clock::manual("2026-11-22T09:48:30Z".parse().unwrap()))
        .transport(transport)
        .build()
        .unwrap();
    let method: Method = exchange.request.method.parse().unwrap();
    let path = exchange
        .request
        .path
        .strip_prefix("/MAAS/api/2.0/")
        .unwrap();
    client
        .call(method, path, &Default::default(), None)
        .await
        .map(drop)
}

/// Snapshots one line per error response: status, code, rejected fields, message and hint.
#[tokio::test]
async fn every_recorded_refusal_is_classified() {
    let mut table = Vec::new();
    for exchange in load_exchanges() {
        let recorded = |response: &common::Response| response.status >= 400;
        if !exchange.response.as_ref().is_some_and(recorded)
            || !exchange.request.path.starts_with("/MAAS/api/2.0/")
        {
            continue;
        }
        let error = replay_exchange(&exchange).await.unwrap_err();
        let shown = format!("{error} {error:?}");
        assert!(
            !shown.contains("adminTokenSecret"),
            "{}: {shown}",
            exchange.name
        );
        assert!(
            !error.to_string().contains("<html"),
            "{}: {error}",
            exchange.name
        );
        assert!(
            !matches!(error.kind(), ErrorKind::Internal | ErrorKind::Decode),
            "{}: {error}",
            exchange.name
        );
        assert!(!error.message().is_empty());
        let fields: Vec<_> = error.fields().keys().map(String::as_str).collect();
        table.push(format!(
            "{} | {} {} | {} | {}{}",
            exchange.name,
            error.status().unwrap_or_default(),
            error.code(),
            fields.join(","),
            error.message(),
            error
                .hint()
                .map(|hint| format!(" | {hint}"))
                .unwrap_or_default(),
        ));
    }
    assert!(table.len() > 100, "{}", table.len());
    insta::assert_snapshot!(table.join("\n"));
}

#[tokio::test]
async fn one_malformed_machine_does_not_fail_the_list() {
    let all = load_exchanges()
        .into_iter()
        .find(|exchange| exchange.name == "machines-all-initial")
        .unwrap();
    let mut json = all.response.unwrap().json.unwrap();
    json[3]["memory"] = json!({"not": "a number"});
    let transport = RecordedTransport::new().on(
        "GET",
        "/MAAS/api/2.0/machines/?status=ready",
        200,
        json.to_string(),
    );
    let client = Client::builder("http://127.0.0.1:5240/MAAS")
        .api_key("aaaa:bbbb:cccc".parse().unwrap())
        .transport(transport)
        .build()
        .unwrap();
    let list = client
        .machines()
        .list(&MachineFilter::new().status(NodeStatus::Ready))
        .await
        .unwrap();
    assert_eq!(list.len(), json.as_array().unwrap().len() - 1);
    let error = &list.unreadable()[0];
    assert_eq!(
        (error.code(), error.operation()),
        ("DECODE", Some("machine.list"))
    );
    assert!(error.message().contains("[3].memory"), "{error}");
}

/// MAAS reports whether each power driver parameter is secret.
#[test]
fn secret_power_parameters_match_maas_driver_metadata() {
    let name = "op=describe_power_types";
    let exchanges = load_exchanges();
    let mut exchanges = exchanges.iter();
    let described = exchanges.find(|it| it.name.contains(name)).unwrap();
    let drivers = described.response.as_ref().unwrap().json.as_ref().unwrap();
    let fields = drivers.as_array().unwrap().iter();
    let fields = fields.flat_map(|driver| driver["fields"].as_array().unwrap());
    let mut count = 0;
    for field in fields {
        let name = field["name"].as_str().unwrap();
        assert_eq!(PowerParameters::is_secret(name), field["secret"], "{name}");
        count += 1;
    }
    assert!(count > 100);
    assert!(PowerParameters::is_secret("of_a_later_version"));
}
