//! The calls in `tests/fixtures/awkward-names.json`, and a round trip over them that any front end can run.

use sdk_transport::Error;
use sdk_transport::definition::{Answer, Api, Type, find, invoke};
use serde::Deserialize;
use serde_json::{Map, Value};
use testbed::Testbed;

#[derive(Deserialize)]
struct Plan {
    setup: Vec<Call>,
    references: Vec<Reference>,
    kinds: Vec<Kind>,
}

#[derive(Debug, Deserialize)]
pub(crate) struct Call {
    /// The API, the collection, and the keys of its parents.
    pub(crate) on: Vec<String>,
    pub(crate) call: String,
    pub(crate) arguments: Vec<Value>,
    #[serde(default)]
    pub(crate) options: Map<String, Value>,
}

/// A call that refers to another object by name, and the field of its response that shows that object.
#[derive(Deserialize)]
struct Reference {
    #[serde(flatten)]
    call: Call,
    field: String,
    value: Value,
}

#[derive(Deserialize)]
struct Kind {
    on: Vec<String>,
    names: Vec<String>,
    #[serde(default)]
    id_like_names: Vec<String>,
    update: Option<Map<String, Value>>,
    #[serde(default)]
    is_parent_id_like: bool,
}

impl Kind {
    fn call(&self, call: &str, name: Option<&String>) -> Call {
        Call {
            on: self.on.clone(),
            call: call.to_owned(),
            arguments: name.map(|name| name.as_str().into()).into_iter().collect(),
            options: self
                .update
                .clone()
                .filter(|_| call == "update")
                .unwrap_or_default(),
        }
    }
}

/// The Rust clients or the CLI. An error is its printed text.
pub(crate) trait FrontEnd {
    async fn json(&self, call: &Call) -> Result<Value, String>;
    /// Returns the names of the objects in the response.
    async fn names(&self, call: &Call) -> Result<Vec<String>, String>;
}

pub(crate) async fn send(testbed: &Testbed, call: &Call) -> Result<Value, Error> {
    if call.on[0] == "maas" {
        let builder = maas_client::Client::builder(testbed.maas_url());
        let client = builder.api_key(testbed.maas_api_key().parse()?).build()?;
        send_with(client.for_handle(), call).await
    } else {
        let builder = palette_client::Client::builder(testbed.palette_url());
        let builder = builder.api_key(testbed.palette_api_key()).no_rate_limits();
        let builder = builder.project("Default");
        send_with(builder.build()?, call).await
    }
}

async fn send_with<A: Api>(client: A, call: &Call) -> Result<Value, Error> {
    let words = call.on[1]
        .split('_')
        .map(|word| word[..1].to_uppercase() + &word[1..]);
    let class: String = words.collect();
    let handle = if class == "Machine" { "Handle" } else { "" };
    let name = format!("{class}{handle}.{}", call.call);

    let (keys, entry) = find::<A>(&name).unwrap();
    let required = entry
        .definition
        .arguments
        .iter()
        .filter(|field| !matches!(field.kind, Type::Record(_)));
    let parents = call.on[2..].iter().map(|key| Value::from(key.as_str()));
    let values = parents.chain(call.arguments.iter().cloned());

    let mut arguments = call.options.clone();
    arguments.extend(
        keys.iter()
            .chain(required)
            .map(|field| field.name.to_owned())
            .zip(values),
    );
    let json = match invoke(client, &name, arguments.into()).await? {
        Answer::Value(json) => json,
        Answer::Elements { items, .. } => format!("[{}]", items.join(",")),
    };
    Ok(serde_json::from_str(&json).unwrap())
}

pub(crate) async fn run_round_trip(testbed: &Testbed, front_end: &impl FrontEnd) {
    let plan: Plan = serde_json::from_str(include_str!("../fixtures/awkward-names.json")).unwrap();
    for call in &plan.setup {
        let result = send(testbed, call).await;
        result.unwrap_or_else(|error| panic!("{call:?}: {error}"));
    }

    for Reference { call, field, value } in &plan.references {
        let response = front_end
            .json(call)
            .await
            .unwrap_or_else(|error| panic!("{call:?}: {error}"));
        assert_eq!(
            response.pointer(&format!("/{field}")),
            Some(value),
            "{call:?}"
        );
    }

    for kind in &plan.kinds {
        check_kind(kind, front_end).await;
    }
}

async fn check_kind(kind: &Kind, front_end: &impl FrontEnd) {
    let is_listed = async |name: &String| {
        front_end
            .names(&kind.call("list", None))
            .await
            .unwrap()
            .contains(name)
    };
    let assert_needs_id = async |call: Call| {
        let error = front_end.json(&call).await.unwrap_err();
        assert!(
            error.contains("INVALID_INPUT") && error.contains("pass its ID"),
            "{call:?}: {error}"
        );
    };

    for name in &kind.names {
        assert!(is_listed(name).await, "{:?} lacks {name}", kind.on);
        for call in ["get"]
            .into_iter()
            .chain(kind.update.is_some().then_some("update"))
        {
            let call = kind.call(call, Some(name));
            assert_eq!(
                front_end.names(&call).await,
                Ok(vec![name.clone()]),
                "{call:?}"
            );
        }

        let deletion = kind.call("delete", Some(name));
        if kind.is_parent_id_like {
            assert_needs_id(deletion).await;
        } else {
            assert_ne!(
                front_end.json(&deletion).await.unwrap(),
                false,
                "{deletion:?}"
            );
            assert!(!is_listed(name).await, "{deletion:?}");
        }
    }

    for name in &kind.id_like_names {
        assert_needs_id(kind.call("get", Some(name))).await;
        assert_needs_id(kind.call("delete", Some(name))).await;
        let listed = front_end.json(&kind.call("list", None)).await.unwrap();
        let mut objects = listed.as_array().unwrap().iter();
        assert!(
            objects.any(|object| object["name"] == **name),
            "{:?} lacks {name}",
            kind.on
        );
    }
}
