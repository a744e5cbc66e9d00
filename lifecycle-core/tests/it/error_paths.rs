//! `json-input` finds the same paths and messages as `serde_path_to_error`, which needs a deserializer of its own.
#![allow(clippy::unwrap_used)]

use lifecycle_core::{Request, World};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::hostile_json::{arbitrary_mutations, corrupt, sample_requests, valid_world};

fn compare_text<T: DeserializeOwned>(text: &str) {
    let Err(error) = serde_json::from_str::<T>(text) else {
        return;
    };
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let tracked = serde_path_to_error::deserialize::<_, T>(&mut deserializer).err();
    let expected = tracked.map(|it| it.path().to_string()).unwrap_or_default();

    // The last segment is `?` if the text ends before a key.
    let path = json_input::error_path::<T>(text, &error).to_string();
    assert_eq!(
        path.trim_end_matches('.'),
        expected.trim_end_matches(['?', '.']),
        "{error}"
    );
}

fn compare_value<T: DeserializeOwned>(value: &Value) {
    let expected = serde_path_to_error::deserialize::<_, T>(value.clone()).err();
    let found = json_input::from_value::<T>(value).err();
    assert_eq!(
        found.map(|it| (it.path.to_string(), it.message)),
        expected.map(|it| (it.path().to_string(), it.inner().to_string()))
    );

    compare_text::<T>(&value.to_string());
    compare_text::<T>(&format!("{value:#}"));
}

proptest! {
    #[test]
    fn invalid_world_has_the_tracked_path(mutations in arbitrary_mutations()) {
        let mut world = serde_json::to_value(valid_world()).unwrap();
        mutations.iter().for_each(|it| corrupt(&mut world, it));
        compare_value::<World>(&world);
    }

    #[test]
    fn invalid_request_has_the_tracked_path(
        mut request in select(sample_requests()),
        mutations in arbitrary_mutations(),
    ) {
        corrupt(&mut request, &mutations[0]);
        compare_value::<Request>(&request);
    }

    #[test]
    fn malformed_text_has_the_tracked_path(
        at: Index,
        inserted in select(vec![",", ":", "}", "]", "\"", "x", "1e999", r#""id":"twice","#]),
    ) {
        let text = serde_json::to_string(&valid_world()).unwrap();
        let (before, after) = text.split_at(at.index(text.len()));
        compare_text::<World>(before);
        compare_text::<World>(&format!("{before}{inserted}{after}"));
    }
}
