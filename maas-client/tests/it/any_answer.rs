//! Runs a client call against an arbitrary response. The fuzz target also uses this file.

use bytes::Bytes;
use maas_client::{
    Client, RetryPolicy,
    definition::{CallArgs, Definition, Field, Type, invoke, operations},
};
use sdk_transport::{BodyStream, Transport, TransportError};
use serde_json::{Map, Value, json};

/// A transport that always returns the same response.
struct FixedResponse(u16, Bytes);

#[async_trait::async_trait]
impl Transport for FixedResponse {
    async fn send(
        &self,
        _: http::Request<Bytes>,
    ) -> Result<http::Response<BodyStream>, TransportError> {
        let body = self.1.clone();
        let mut response =
            http::Response::new(
                Box::pin(futures_util::stream::once(async { Ok(body) })) as BodyStream
            );
        *response.status_mut() = http::StatusCode::from_u16(self.0).unwrap();
        Ok(response)
    }
}

/// Returns a sample value for a required argument. A name in place of an ID would stop the call at its lookup.
fn sample_argument(field: &Field) -> Value {
    let id = match field.of.first().and_then(|record| record().key) {
        Some("system_id") => "p77gwg",
        Some("token_key") => "AbCdEfGhJkMnPqRsTu",
        Some("discovery_id") => "MTAuMC4wLjEsYWE=",
        _ => return sample_value(&field.kind),
    };
    match field.kind.required().0 {
        Type::List(_) => json!([id]),
        _ => id.into(),
    }
}

fn sample_value(kind: &Type) -> Value {
    match kind.required().0 {
        Type::Boolean => true.into(),
        Type::Integer | Type::Count | Type::Number => 7.into(),
        Type::Secrets | Type::Map(_) => json!({"sample": "sample"}),
        Type::List(kind) => json!([sample_value(kind)]),
        Type::Choice(choices) => choices().values[0].label.into(),
        _ => "sample".into(),
    }
}

/// Returns the name to invoke a call by, and sample arguments for it.
pub(crate) fn sample_invocation(call: &'static Definition) -> (String, Map<String, Value>) {
    let is_it = |other: &Definition| (other.name, other.function) == (call.name, call.function);
    let class = maas_client::CALLS
        .iter()
        .find(|block| block.calls.iter().any(|entry| is_it(&entry.definition)))
        .unwrap()
        .class;
    let keys = maas_client::CALLS
        .iter()
        .filter(|block| block.class == class)
        .flat_map(|block| block.keys);
    let needed = call
        .arguments
        .iter()
        .filter(|argument| !matches!(argument.kind, Type::Record(_) | Type::Optional(_)));
    let arguments = keys
        .chain(needed)
        .map(|field| (field.name.to_owned(), sample_argument(field)));
    (format!("{class}.{}", call.function), arguments.collect())
}

/// Invokes the call at this index, modulo the number of calls. The result is ignored, because only panics matter.
pub(crate) fn receive(call: usize, status: u16, body: Vec<u8>) {
    let calls = operations(maas_client::CALLS).count();
    let (call, _) = operations(maas_client::CALLS).nth(call % calls).unwrap();
    let (name, arguments) = sample_invocation(call);
    let maas = Client::builder("http://127.0.0.1:5240/MAAS")
        .api_key("consumer:token:secret".parse().unwrap())
        .retry(RetryPolicy::never())
        .transport(FixedResponse(status, body.into()))
        .build()
        .unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_time()
        .build()
        .unwrap();
    let _ = runtime.block_on(invoke(maas, &name, CallArgs::from(arguments)));
}
