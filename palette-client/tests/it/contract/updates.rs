//! Every update keeps the settings that its caller omits, and no call sends Palette's mask.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use palette_client::definition::{Api, Type};
use palette_client::{CALLS, Client, Error, ErrorKind, MASK, replacing};
use sdk_transport::{BodyStream, Transport, TransportError};
use serde_json::{Value, json};

use super::PROJECT_UID;
use super::answers::{ResponseVariant, generate_response};
use super::operations::{OperationSample, operation_samples};
use super::spec::spec;

const UID: &str = "0123456789abcdef01234567";

/// Answers each GET request with every field that the specification allows, and records the other requests.
#[derive(Debug, Default)]
struct FullObjects {
    written: Mutex<Vec<Value>>,
}

fn full_response(path: &str) -> Value {
    let segments: Vec<_> = path.split('/').collect();
    let fits = |template: &&String| {
        let own: Vec<_> = template.split('/').collect();
        own.len() == segments.len()
            && own
                .iter()
                .zip(&segments)
                .all(|(own, sent)| own == sent || own.starts_with('{'))
    };
    let templates = spec().published["paths"]
        .as_object()
        .unwrap()
        .keys()
        .filter(fits);
    let template = templates
        .min_by_key(|template| template.matches('{').count())
        .unwrap();
    let (_, schema) = spec()
        .response_schema("GET", template)
        .unwrap_or_else(|| panic!("no GET {template}"));
    let mut response = generate_response(spec(), schema, ResponseVariant::Everything);
    replace_texts(&mut response, "", &|name, text| match name {
        "uid" => UID.to_owned(),
        "onDemandPatchAfter" => "2999-01-01T00:00:00Z".to_owned(),
        _ => text.to_owned(),
    });
    // The specification does not name the keys of these maps.
    if let Some(Value::Object(annotations)) = response.pointer_mut("/metadata/annotations") {
        annotations.insert("overlordUid".to_owned(), UID.into());
    }
    if let Some(Value::Object(scans)) = response.pointer_mut("/spec/driverSpec") {
        let scan = scans.values().next().unwrap().clone();
        scans.extend(
            ["kube-bench", "kube-hunter", "sonobuoy"].map(|name| (name.to_owned(), scan.clone())),
        );
    }
    response
}

#[async_trait::async_trait]
impl Transport for FullObjects {
    async fn send(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<http::Response<BodyStream>, TransportError> {
        let answer = if request.method() == "GET" {
            full_response(request.uri().path())
        } else {
            let body = serde_json::from_slice(request.body());
            let body = body.unwrap_or_else(|_| String::from_utf8_lossy(request.body()).into());
            self.written.lock().unwrap().push(body);
            json!({})
        };
        let body: BodyStream =
            Box::pin(futures_util::stream::iter([Ok(answer.to_string().into())]));
        Ok(http::Response::new(body))
    }
}

fn replace_texts(value: &mut Value, name: &str, new: &dyn Fn(&str, &str) -> String) {
    match value {
        Value::String(text) => *text = new(name, text),
        Value::Array(items) => items
            .iter_mut()
            .for_each(|item| replace_texts(item, name, new)),
        Value::Object(fields) => fields
            .iter_mut()
            .for_each(|(name, value)| replace_texts(value, name, new)),
        _ => {}
    }
}

/// Returns the call's error, and the bodies that it has written.
async fn send(sample: &OperationSample, given: &Value) -> (Option<Error>, Vec<Value>) {
    let server = Arc::new(FullObjects::default());
    let client = Client::builder("http://palette.invalid")
        .api_key("key-of-the-contract")
        .project(PROJECT_UID);
    let client = client
        .no_rate_limits()
        .shared_transport(server.clone())
        .build()
        .unwrap();
    let mut given = given.clone();
    // A name would be looked up first.
    replace_texts(&mut given, "", &|_, text| {
        if text == "text" { UID } else { text }.to_owned()
    });
    let result = client
        .send(sample.call, given.as_object().unwrap().clone().into())
        .await;
    let written = server.written.lock().unwrap().clone();
    (result.err(), written)
}

fn is_update(sample: &OperationSample) -> bool {
    let class = CALLS.iter().find(|block| {
        block
            .calls
            .iter()
            .any(|entry| std::ptr::eq(&raw const entry.definition, sample.call))
    });
    let name = format!("{}.{}", class.unwrap().class, sample.call.function);
    let function = sample.call.function;
    assert!(
        !replacing::replaces(&name) || function.starts_with("replace"),
        "{name} resets settings"
    );
    function.starts_with("update") || function.starts_with("set_")
}

#[tokio::test]
async fn every_update_keeps_each_omitted_option_or_fails_first() {
    let (mut lost, mut count) = (BTreeSet::new(), 0);
    for sample in operation_samples()
        .iter()
        .filter(|sample| is_update(sample))
    {
        let records = sample
            .call
            .arguments
            .iter()
            .filter_map(|argument| match argument.kind {
                Type::Record(record) => Some(record().fields),
                _ => None,
            });
        for field in records
            .flatten()
            .filter(|field| sample.least.get(field.name).is_none())
        {
            let prefix = sample
                .operation
                .body
                .map_or_else(String::new, |body| format!("/{body}"));
            let pointer = format!("{prefix}/{}", field.wire);
            let (_, complete) = send(sample, &sample.everything).await;
            if complete
                .last()
                .and_then(|body| body.pointer(&pointer))
                .is_none()
            {
                continue;
            }

            let mut given = sample.everything.clone();
            given.as_object_mut().unwrap().remove(field.name);
            let is_safe = match send(sample, &given).await {
                (_, written) if !written.is_empty() => written[0].pointer(&pointer).is_some(),
                (error, _) => error.is_some_and(|error| error.kind() == ErrorKind::InvalidInput),
            };
            count += 1;
            lost.extend((!is_safe).then(|| format!("{} {}", sample.call.name, field.name)));
        }
    }
    // Palette itself merges that list by name.
    assert_eq!(Vec::from_iter(lost), ["profile_variable.update variables"]);
    assert!(count > 100, "{count}");
}

#[tokio::test]
async fn no_call_sends_the_mask() {
    let mut refused = 0;
    for sample in operation_samples()
        .iter()
        .filter(|sample| sample.operation.method != "GET")
    {
        for name in sample.everything.as_object().unwrap().keys() {
            let is_in_path = sample.operation.path.contains(&format!("{{{name}}}"));
            let mut given = sample.everything.clone();
            replace_texts(&mut given[name], "", &|_, text| {
                if text.starts_with("text") { MASK } else { text }.to_owned()
            });
            if is_in_path || given == sample.everything {
                continue;
            }
            let (error, written) = send(sample, &given).await;
            let is_sent = written.iter().any(|body| body.to_string().contains(MASK));
            assert!(!is_sent, "{} sends the mask in {name}", sample.call.name);
            refused += usize::from(error.is_some_and(|error| error.message().contains(MASK)));
        }
    }
    assert!(refused > 200, "{refused}");
}
