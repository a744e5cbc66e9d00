//! Tests invalid arguments and responses. Each error has a code and a location, and no response causes a panic.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use maas_client::{
    AllocateOptions, Client, DiskConstraint, InterfaceConstraint, MachineFilter, RecordedTransport,
    RetryPolicy,
    definition::{CallArgs, invoke},
};
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::{any_answer, common};

fn replay_client(transport: RecordedTransport) -> Client {
    Client::builder("http://127.0.0.1:5240/MAAS")
        .api_key("aaaa:bbbb:cccc".parse().unwrap())
        .retry(RetryPolicy::never())
        .shared_transport(Arc::new(transport))
        .build()
        .unwrap()
}

fn call_args(arguments: Value) -> CallArgs {
    let Value::Object(arguments) = arguments else {
        panic!("an object is expected");
    };
    CallArgs::from(arguments)
}

/// Covers mistakes that untyped callers can make. Each row has a call, its arguments, and the path that the error
/// names.
#[tokio::test]
async fn error_names_invalid_argument() {
    for (call, arguments, place) in [
        ("Machines.list", json!({"status": "Reddy"}), "`status`"),
        ("Machines.list", json!({"colour": "red"}), "`colour`"),
        ("Machines.list", json!({"min_cpu": "many"}), "`min_cpu`"),
        (
            "Machines.list",
            json!({"disk_constraints": [{"min_size_gb": 0}]}),
            "`disk_constraints`",
        ),
        (
            "Machines.list",
            json!({"disk_constraints": [{"size": 5}]}),
            "`disk_constraints[0].min_size_gb`",
        ),
        (
            "Machines.allocate",
            json!({"interface_constraints": [{"label": "a b", "space": "x"}]}),
            "`interface_constraints`",
        ),
        (
            "Machines.create",
            json!({"architecture": "amd64"}),
            "`mac_addresses`",
        ),
        ("Vlans.create", json!({"fabric": 1, "vid": -1}), "`vid`"),
        ("Zones.get", json!({"zone": "../machines"}), "`zone`"),
        ("Subnets.get", json!({"subnet": {"name": "x"}}), "`subnet`"),
        (
            "MachineHandle.apply",
            json!({"system_id": "x", "disks": [{"size": 5}]}),
            "`disks[0].name`",
        ),
        (
            "Interfaces.create_bond",
            json!({"system_id": "p77gwg", "name": "b", "parents": []}),
            "`parents`",
        ),
    ] {
        let error = invoke(
            replay_client(RecordedTransport::new()),
            call,
            call_args(arguments),
        )
        .await;
        let error = error.unwrap_err();
        assert_eq!(error.code(), "INVALID_INPUT", "{call}: {error}");
        assert!(error.message().contains(place), "{call}: {error}");
    }
}

/// For every recorded validation error, the client reports the same fields as MAAS.
#[tokio::test]
async fn error_lists_fields_rejected_by_maas() {
    let mut seen = 0;
    for exchange in common::load_exchanges() {
        let Some(response) = exchange.response.filter(|response| response.status == 400) else {
            continue;
        };
        let Some(Value::Object(refused)) = &response.json else {
            continue;
        };
        let transport = RecordedTransport::new().on_response(
            "GET",
            "/MAAS/api/2.0/zones/",
            response.to_http_response(),
        );
        let error = replay_client(transport).zones().list().await.unwrap_err();
        assert_eq!(error.status(), Some(400), "{}: {error}", exchange.name);
        let named: Vec<_> = error.fields().keys().collect();
        assert_eq!(
            named,
            refused.keys().collect::<Vec<_>>(),
            "{}",
            exchange.name
        );
        seen += 1;
    }
    assert!(seen > 50, "{seen}");
}

#[tokio::test]
async fn malformed_response_error_includes_json_path() {
    let machine =
        json!({"system_id": "aaaaaa", "hostname": "a", "zone": null, "interface_set": null});
    let mut broken = machine.clone();
    broken["interface_set"] = json!([{"id": 1, "links": [{"id": "x"}]}]);
    let whole = json!([machine, broken, machine]).to_string();
    let list = |body: String| async move {
        let transport = RecordedTransport::new().on("GET", "/MAAS/api/2.0/machines/", 200, body);
        replay_client(transport)
            .machines()
            .list(&MachineFilter::new())
            .await
    };
    let found = list(whole.clone()).await.unwrap();
    assert_eq!((found.len(), found.unreadable().len()), (2, 1));
    assert!(found[0].zone.is_none() && found[0].interface_set.is_empty());
    let message = found.unreadable()[0].message();
    assert!(
        message.contains("[1].interface_set[0].links[0].id"),
        "{message}"
    );

    for (body, code) in [
        (whole[..whole.len() / 2].to_owned(), "DECODE"),
        ("<html><title>Sign in</title></html>".to_owned(), "DECODE"),
        ("{\"error\": 1}".to_owned(), "DECODE"),
        (String::new(), "DECODE"),
    ] {
        assert_eq!(list(body.clone()).await.unwrap_err().code(), code, "{body}");
    }
}

#[tokio::test]
async fn oversized_request_hint_states_the_limit() {
    for (status, fits) in [(413, "10 MiB"), (414, "250")] {
        let page = http::Response::builder()
            .status(status)
            .body("<html></html>".into())
            .unwrap();
        let transport = RecordedTransport::new().on_response("GET", "/MAAS/api/2.0/zones/", page);
        let error = replay_client(transport).zones().list().await.unwrap_err();
        assert_eq!(error.code(), "BAD_REQUEST");
        assert!(error.hint().unwrap().contains(fits), "{error}");
    }
}

#[test]
fn constraints_reject_reserved_characters() {
    let options = AllocateOptions::new()
        .disk_constraints(vec![DiskConstraint::new().label("a:b").min_size_gb(5.0)])
        .interface_constraints(vec![InterfaceConstraint::new().label("nic0")]);
    let future = async {
        let maas = replay_client(RecordedTransport::new());
        maas.machines().allocate(&options).await.unwrap_err()
    };
    let error = tokio::runtime::Builder::new_current_thread()
        .build()
        .unwrap()
        .block_on(future);
    assert!(error.message().contains("`a:b`"), "{error}");
}

/// Generates random bytes, or recorded responses that are corrupted or truncated.
fn corrupted_responses() -> impl Strategy<Value = Vec<u8>> {
    let recorded: Vec<Vec<u8>> = common::load_exchanges()
        .into_iter()
        .filter_map(|exchange| exchange.response?.json)
        .map(|json| json.to_string().into_bytes())
        .filter(|text| text.len() < 20_000)
        .collect();
    let mistakes = prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 0..4);
    let cut = any::<prop::sample::Index>();
    prop_oneof![
        prop::collection::vec(any::<u8>(), 0..200),
        (prop::sample::select(recorded), mistakes, cut, any::<bool>()).prop_map(
            |(mut text, mistakes, cut, is_cut)| {
                for (at, byte) in mistakes {
                    let at = at.index(text.len());
                    text[at] = byte;
                }
                if is_cut {
                    text.truncate(cut.index(text.len()));
                }
                text
            }
        ),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn arbitrary_responses_never_panic(call in any::<usize>(), status in prop_oneof![Just(200_u16), 200_u16..600], body in corrupted_responses()) {
        any_answer::receive(call, status, body);
    }
}
