//! Contract tests against Palette's published specification. Every request that the client sends must be valid, and
//! every response that the specification allows must be decoded without data loss.
#![allow(clippy::unwrap_used)]

mod answers;
mod operations;
mod spec;
mod updates;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
};

use answers::{Comparison, ResponseVariant, generate_response};
use bytes::Bytes;
use operations::{OperationSample, operation_samples};
use palette_client::{
    Client, Error, ErrorKind,
    definition::{Answer, Api, Type},
};
use sdk_transport::{BodyStream, Transport, TransportError, definition::resolve};
use serde_json::{Map, Value, json};
use spec::{RecordedRequest, RequestContract, spec};

const PROJECT_UID: &str = "6650d1cb0e5a3e2f4b7f0a11";
const RANDOM_RUNS: u64 = 48;

/// A transport that records requests and returns a fixed response.
#[derive(Debug, Default)]
struct RecordingTransport {
    sent: Mutex<Vec<RecordedRequest>>,
    /// The number of requests at the start that look up names. They find nothing.
    lookups: usize,
    status: u16,
    answer: Bytes,
}

#[async_trait::async_trait]
impl Transport for RecordingTransport {
    async fn send(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<http::Response<BodyStream>, TransportError> {
        let uri = request.uri();
        let query = url::form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
        let headers = request.headers().iter().map(|(name, value)| {
            let value = value.to_str().unwrap_or_default();
            (name.to_string(), value.to_owned())
        });
        let mut sent = self.sent.lock().unwrap();
        sent.push(RecordedRequest {
            method: request.method().to_string(),
            path: uri.path().to_owned(),
            query: query.into_owned().collect(),
            headers: headers.collect(),
            body: request.body().to_vec(),
        });

        let (status, answer) = if sent.len() <= self.lookups {
            (200, Bytes::from(r#"{"items": []}"#))
        } else {
            (self.status, self.answer.clone())
        };
        let body: BodyStream = Box::pin(futures_util::stream::iter([Ok(answer)]));
        Ok(http::Response::builder().status(status).body(body).unwrap())
    }
}

fn client_for(recorder: Arc<RecordingTransport>) -> Client {
    Client::builder("http://palette.invalid")
        .api_key("key-of-the-contract")
        .project(PROJECT_UID)
        .no_rate_limits()
        .shared_transport(recorder)
        .build()
        .unwrap()
        // What an update reads first is tested in `updates`.
        .sending_whole_objects()
}

/// The generated values are not UIDs, so the client first looks for objects with those names.
async fn count_lookups(exercise: &OperationSample, given: Map<String, Value>) -> usize {
    let recorder = Arc::new(RecordingTransport {
        lookups: usize::MAX,
        ..RecordingTransport::default()
    });
    let client = client_for(recorder.clone());
    // The call itself repeats any error.
    drop(resolve(&client, exercise.call, &mut given.into()).await);
    recorder.sent.lock().unwrap().len()
}

/// Calls one operation. Returns the decoded result, the generated response and the recorded requests.
async fn run_operation(
    exercise: &OperationSample,
    given: Value,
    variant: ResponseVariant,
) -> (Result<Value, Error>, Value, Vec<RecordedRequest>) {
    let (method, template) = exercise.method_and_template();
    let (status, schema) = spec().response_schema(method, template).unwrap();
    let answer = match schema {
        Value::Null => Value::Null,
        schema => generate_response(spec(), schema, variant),
    };
    let bytes = match &answer {
        Value::Null if schema.is_null() => Bytes::new(),
        // A download, not JSON.
        Value::String(text) => Bytes::from(text.clone()),
        answer => Bytes::from(answer.to_string()),
    };
    let Value::Object(given) = given else {
        panic!("arguments are an object")
    };

    let lookups = count_lookups(exercise, given.clone()).await;
    let recorder = Arc::new(RecordingTransport {
        sent: Mutex::default(),
        lookups,
        status,
        answer: bytes,
    });
    let result = client_for(recorder.clone())
        .send(exercise.call, given.into())
        .await
        .and_then(answer_to_json);
    let sent = recorder.sent.lock().unwrap().split_off(lookups);
    (result, answer, sent)
}

fn answer_to_json(answer: Answer) -> Result<Value, Error> {
    match answer {
        Answer::Value(text) => Ok(serde_json::from_str(&text).unwrap()),
        Answer::Elements {
            items, unreadable, ..
        } => match unreadable.into_iter().next() {
            Some(error) => Err(error),
            None => Ok(items
                .iter()
                .map(|item| serde_json::from_str::<Value>(item).unwrap())
                .collect()),
        },
    }
}

impl OperationSample {
    /// Returns the operation's method and its path template as written in the specification.
    fn method_and_template(&self) -> (&'static str, &'static str) {
        let path = self.operation.path.split('?').next().unwrap();
        (self.operation.method, spec().cached_path_template(path))
    }
}

#[tokio::test]
async fn every_request_matches_the_specification() {
    let mut problems = BTreeMap::new();
    for exercise in operation_samples() {
        let (method, template) = exercise.method_and_template();
        let name = exercise.call.name;
        let contract = RequestContract::new(method, template);
        let mut distinct_requests = BTreeSet::new();
        let mut random = fastrand::Rng::with_seed(0x5eed);
        let varied: Vec<_> = (0..RANDOM_RUNS)
            .map(|_| {
                let mut given = exercise.everything.clone();
                randomize(&mut given, &mut random);
                given
            })
            .collect();
        let fixed = [exercise.least.clone(), exercise.everything.clone()];
        for (run_number, given) in fixed.into_iter().chain(varied).enumerate() {
            let (result, _, sent) =
                run_operation(&exercise, given.clone(), ResponseVariant::Least).await;
            match result {
                // An empty list filter matches nothing, so the client sends no request.
                Ok(_) if sent.is_empty() && has_empty_list(&given) => continue,
                Ok(_) => {}
                // Randomized input may lack a required value. The client must reject it without sending a request.
                Err(error) if run_number > 1 && error.kind() == ErrorKind::InvalidInput => {
                    assert!(sent.is_empty(), "{name}: {error}");
                    continue;
                }
                Err(error) => {
                    problems.insert(name, vec![format!("with {given}: {error}")]);
                    break;
                }
            }
            let [sent] = sent.as_slice() else {
                panic!("{name} sent {} requests", sent.len());
            };
            let violations = spec().validate_request(&contract, sent);
            if !violations.is_empty() {
                problems.insert(name, violations);
            }
            distinct_requests.insert(format!("{} {:?} {:?}", sent.path, sent.query, sent.body));
        }
        // Only free-text arguments are certain to produce distinct requests.
        let may_be_constant = !exercise.everything.to_string().contains("text")
            || spec().has_no_parameters(method, template);
        assert!(
            may_be_constant || problems.contains_key(name) || distinct_requests.len() >= 2,
            "{name} was sent in {} ways only",
            distinct_requests.len()
        );
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

fn has_empty_list(given: &Value) -> bool {
    let lists = given
        .as_object()
        .into_iter()
        .flat_map(|given| given.values());
    lists.filter_map(Value::as_array).any(Vec::is_empty)
}

/// Randomly omits fields, resizes lists and changes scalar values.
fn randomize(value: &mut Value, random: &mut fastrand::Rng) {
    match value {
        // A JSON Patch operation is sent verbatim, so it must stay valid.
        Value::Object(object) if object.contains_key("op") => {}
        Value::Object(object) => {
            let names: Vec<_> = object.keys().cloned().collect();
            for name in names {
                if random.u8(..8) == 0 {
                    object.remove(&name);
                }
            }
            object
                .values_mut()
                .for_each(|value| randomize(value, random));
        }
        Value::Array(items) => {
            let template = items[0].clone();
            // An enum value may appear only once in a list.
            let max_len = match template.as_str() {
                Some(text) if !text.starts_with("text") => 1,
                _ => 3,
            };
            *items = (0..=random.usize(..=max_len))
                .skip(1)
                .map(|_| template.clone())
                .collect();
            items.iter_mut().for_each(|value| randomize(value, random));
            // Some lists require unique items.
            for index in (1..items.len()).rev() {
                if items[..index].contains(&items[index]) {
                    items.remove(index);
                }
            }
        }
        Value::String(text) if text.starts_with("text") => *text = random_text(random),
        Value::Bool(flag) => *flag = random.bool(),
        Value::Number(number) if number.is_u64() => *value = json!(random.u32(15..=24)),
        _ => {}
    }
}

fn random_text(random: &mut fastrand::Rng) -> String {
    const LETTERS: &[char] = &[
        'a', 'Z', '9', ' ', '/', '%', '?', '&', '"', '\\', 'é', '漢', '🦀', '.', '-', '\n', '{',
        '+', '#',
    ];
    let text: String = (0..random.usize(1..12))
        .map(|_| LETTERS[random.usize(..LETTERS.len())])
        .collect();
    // The suffix avoids `.` and `..`, which are not valid names.
    format!("{text}x")
}

#[tokio::test]
async fn every_response_is_decoded_without_data_loss() {
    let mut problems = BTreeMap::new();
    let mut comparison = Comparison::default();
    for exercise in operation_samples() {
        let call = exercise.call;
        for variant in ResponseVariant::ALL {
            let (result, answer, _) =
                run_operation(&exercise, exercise.least.clone(), variant).await;
            match result {
                Ok(Value::Null) => {}
                Ok(_) if matches!(call.answer, Type::Bytes) => {}
                Ok(decoded) => {
                    let pointer = match call.answer {
                        Type::Elements(_) | Type::Pages(_) => "/items".to_owned(),
                        _ => exercise
                            .operation
                            .answer
                            .map(|part| format!("/{part}"))
                            .unwrap_or_default(),
                    };
                    let sent = answer.pointer(&pointer).unwrap_or(&Value::Null);
                    comparison.compare(&call.answer, sent, &decoded, "");
                }
                Err(error) => comparison.lost.push(error.to_string()),
            }
            if !comparison.lost.is_empty() {
                let lost = std::mem::take(&mut comparison.lost);
                problems.insert(format!("{} {variant:?}", call.name), lost);
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
    // A model field that appears in no response is misspelled: its real value would end up in `extra`.
    let misspelled: Vec<_> = comparison
        .model_fields
        .difference(&comparison.received_fields)
        .collect();
    assert!(misspelled.is_empty(), "{misspelled:?}");
    let known = spec().hardening.unnamed.iter();
    let known: BTreeSet<_> = known
        .flat_map(|unnamed| unnamed.fields.iter().cloned())
        .collect();
    let differences: Vec<_> = comparison
        .unmodeled_fields
        .symmetric_difference(&known)
        .collect();
    assert!(
        differences.is_empty(),
        "published and without a field: {differences:#?}"
    );
}

#[tokio::test]
async fn unsent_request_fields_match_the_allowlist() {
    let spec = spec();
    let mut bodies = Vec::new();
    let mut written = BTreeSet::new();
    for exercise in operation_samples() {
        let (method, template) = exercise.method_and_template();
        let Some(schema) = spec.body_schema(method, template) else {
            continue;
        };
        let (_, _, sent) = run_operation(
            &exercise,
            exercise.everything.clone(),
            ResponseVariant::Least,
        )
        .await;
        let body = serde_json::from_slice(&sent[0].body).unwrap();
        bodies.push((schema, exercise.call.name));
        collect_written_fields(schema, exercise.call.name, &body, &mut written);
    }
    let mut unsent = BTreeSet::new();
    for (schema, owner) in bodies {
        collect_unsent_fields(schema, owner, &written, &mut unsent);
    }
    let known: BTreeSet<_> = spec
        .hardening
        .unsent
        .iter()
        .flat_map(|unsent| unsent.fields.iter().cloned())
        .collect();
    let news: Vec<_> = unsent.difference(&known).collect();
    let outdated: Vec<_> = known.difference(&unsent).collect();
    assert!(news.is_empty(), "not written and not known: {news:#?}");
    assert!(outdated.is_empty(), "known as not written: {outdated:#?}");
}

/// Collects the schema fields that are present in `body`, as `definition.field`.
fn collect_written_fields(
    schema: &Value,
    owner: &str,
    body: &Value,
    written: &mut BTreeSet<String>,
) {
    let (owner, schema) = spec().resolve_ref(owner, schema);
    for item in body.as_array().into_iter().flatten() {
        collect_written_fields(&schema["items"], owner, item, written);
    }
    for (name, schema) in schema["properties"].as_object().into_iter().flatten() {
        if let Some(part) = body.get(name) {
            let field = format!("{owner}.{name}");
            collect_written_fields(schema, &field, part, written);
            written.insert(field);
        }
    }
}

/// Collects the schema fields that the client never sends, without their nested fields.
fn collect_unsent_fields(
    schema: &Value,
    owner: &str,
    written: &BTreeSet<String>,
    unsent: &mut BTreeSet<String>,
) {
    let (owner, schema) = spec().resolve_ref(owner, schema);
    if let Some(items) = schema.get("items") {
        collect_unsent_fields(items, owner, written, unsent);
    }
    for (name, schema) in schema["properties"].as_object().into_iter().flatten() {
        let field = format!("{owner}.{name}");
        if written.contains(&field) {
            collect_unsent_fields(schema, &field, written, unsent);
        } else {
            unsent.insert(field);
        }
    }
}

#[tokio::test]
async fn validator_rejects_malformed_requests() {
    let table = operation_samples();
    let create = table
        .iter()
        .find(|exercise| exercise.call.name == "cluster.create")
        .unwrap();
    let target = create.method_and_template();
    let contract = RequestContract::new(target.0, target.1);
    let (_, _, sent) =
        run_operation(create, create.everything.clone(), ResponseVariant::Least).await;
    let good = &sent[0];
    assert_eq!(spec().validate_request(&contract, good), [""; 0]);

    let body = |change: &dyn Fn(&mut Value)| {
        let mut body: Value = serde_json::from_slice(&good.body).unwrap();
        change(&mut body);
        let mut bad = good.clone();
        bad.body = body.to_string().into_bytes();
        bad
    };
    let with = |change: &dyn Fn(&mut RecordedRequest)| {
        let mut bad = good.clone();
        change(&mut bad);
        bad
    };
    let pool = "/spec/machinepoolconfig/0/poolConfig";
    let bad: Vec<(&str, RecordedRequest)> = vec![
        (
            "an unknown field",
            body(&|body| body["spec"]["cloudtype"] = json!("maas")),
        ),
        (
            "a field in the wrong place",
            body(&|body| body["name"] = json!("c1")),
        ),
        (
            "a misspelled field deep below",
            body(&|body| body.pointer_mut(pool).unwrap()["Size"] = json!(1)),
        ),
        (
            "a required field left out",
            body(&|body| {
                body["spec"]
                    .as_object_mut()
                    .unwrap()
                    .remove("cloudAccountUid");
            }),
        ),
        (
            "half of a pool left out",
            body(&|body| {
                let pool = &mut body["spec"]["machinepoolconfig"][0];
                pool.as_object_mut().unwrap().remove("poolConfig");
            }),
        ),
        (
            "a text for a number",
            body(&|body| body.pointer_mut(pool).unwrap()["size"] = json!("3")),
        ),
        (
            "a null for a list",
            body(&|body| body["spec"]["machinepoolconfig"] = Value::Null),
        ),
        (
            "a value outside an enum",
            body(&|body| body["spec"]["clusterType"] = json!("puremanage")),
        ),
        (
            "a time that is none",
            body(&|body| {
                let patch =
                    &mut body["spec"]["clusterConfig"]["machineManagementConfig"]["osPatchConfig"];
                patch["onDemandPatchAfter"] = json!("tomorrow");
            }),
        ),
        ("no body", with(&|bad| bad.body.clear())),
        (
            "no key",
            with(&|bad| {
                bad.headers.remove("apikey");
            }),
        ),
        (
            "no project",
            with(&|bad| {
                bad.headers.remove("projectuid");
            }),
        ),
        (
            "a project's name for its uid",
            with(&|bad| {
                bad.headers.insert("projectuid".into(), "Default".into());
            }),
        ),
        (
            "an unknown parameter",
            with(&|bad| bad.query.push(("force".into(), "true".into()))),
        ),
        ("another method", with(&|bad| bad.method = "PUT".into())),
        (
            "another path",
            with(&|bad| bad.path = "/v1/spectroclusters/vsphere".into()),
        ),
    ];
    for (what, bad) in bad {
        assert!(
            !spec().validate_request(&contract, &bad).is_empty(),
            "{what} went unnoticed"
        );
    }
}
