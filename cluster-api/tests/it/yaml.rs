//! Tests that all YAML parsers read the output identically.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use cluster_api::{to_yaml, yaml_of};
use proptest::collection::{btree_map, vec};
use proptest::prelude::*;
use proptest::sample::select;
use saphyr::{LoadableYamlNode, Scalar, Yaml};
use saphyr_parser::{Event, Parser, ScalarStyle};
use serde::Serialize;
use serde_json::{Value, json};

/// Scalars that real YAML parsers were recorded to read as a number, a date or another non-string type.
static NON_STRING_SCALARS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let table = include_str!("../scalars/scalars.tsv");
    let texts = table.lines().skip(1).map(|line| line.split('\t').next());
    texts.flatten().collect()
});

/// Reads YAML text by the rules of YAML 1.2.
pub(crate) fn parse_yaml_documents(text: &str) -> Vec<Value> {
    let documents = Yaml::load_from_str(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    documents.iter().map(yaml_to_json).collect()
}

fn yaml_to_json(yaml: &Yaml<'_>) -> Value {
    match yaml {
        Yaml::Value(Scalar::Null) => Value::Null,
        Yaml::Value(Scalar::Boolean(value)) => json!(value),
        Yaml::Value(Scalar::Integer(value)) => json!(value),
        Yaml::Value(Scalar::String(value)) => json!(value),
        Yaml::Sequence(items) => items.iter().map(yaml_to_json).collect(),
        Yaml::Mapping(fields) => {
            let fields = fields.iter().map(|(name, value)| {
                let name = yaml_to_json(name);
                (name.as_str().unwrap().to_owned(), yaml_to_json(value))
            });
            Value::Object(fields.collect())
        }
        other => panic!("{other:?}"),
    }
}

/// `kubectl` parses YAML 1.1, which would misread these strings without quotes.
#[test]
fn strings_that_are_ambiguous_in_yaml_1_1_are_quoted() {
    let others = [
        "y",
        "Y",
        "yes",
        "No",
        "ON",
        "off",
        "true",
        "False",
        "null",
        "NULL",
        "~",
        "",
        "1.30",
        "0x1F",
        "012",
        "0o7",
        "0b1",
        "1_000",
        "1e3",
        "12:30:45",
        "+1",
        "-1",
        ".5",
        ".inf",
        ".NaN",
        "2026-12-22",
        "=",
        "<<",
        "-",
        "?",
        "a: b",
        "a #b",
        "#a",
        "&a",
        "*a",
        "!a",
        "|",
        ">",
        "%a",
        "@a",
        "`a",
        "{a",
        "[a",
        "a,b",
        " a",
        "a ",
    ];
    for text in others {
        let yaml = to_yaml(&[json!({ "value": text })]);
        assert_eq!(yaml, format!("value: \"{text}\"\n"));
    }
    for text in NON_STRING_SCALARS.iter() {
        let yaml = to_yaml(&[json!({ "value": text, *text: [text] })]);
        assert_eq!(unquoted_scalars(&yaml), ["value"], "{yaml}");
    }
    for text in [
        "a",
        "10.244.0.0/16",
        "30%",
        "4y3h7n",
        "512Mi",
        "http://proxy.lab.test:3128",
        "Zürich",
        "v1.33.5",
        "lab.test",
        "custom/u-2204",
        "Ready",
        "nope",
        "on_call",
        "on call - no",
    ] {
        assert_eq!(
            to_yaml(&[json!({ "value": text })]),
            format!("value: {text}\n")
        );
    }
}

#[test]
fn multiline_strings_use_literal_blocks() {
    let script = "#cloud-config\nruncmd:\n- \"a: b\"\n\n  # yes\n";
    let yaml = to_yaml(&[json!({"data": {"addon-1.yaml": script}})]);
    let expected =
        "data:\n  addon-1.yaml: |\n    #cloud-config\n    runcmd:\n    - \"a: b\"\n\n      # yes\n";
    assert_eq!(yaml, expected);
    assert_eq!(
        parse_yaml_documents(&yaml)[0]["data"]["addon-1.yaml"],
        script
    );
}

/// Returns the unquoted scalars in the YAML.
fn unquoted_scalars(yaml: &str) -> Vec<String> {
    let events = Parser::new_from_str(yaml).map(|event| event.unwrap().0);
    let unquoted_scalars = events.filter_map(|event| match event {
        Event::Scalar(text, ScalarStyle::Plain, ..) => Some(text.into_owned()),
        _ => None,
    });
    unquoted_scalars.collect()
}

#[test]
fn fields_keep_their_order() {
    #[derive(Serialize)]
    struct Pool {
        size: u32,
        name: &'static str,
        share: f64,
        zones: Vec<Vec<&'static str>>,
        others: Vec<Value>,
        none: Option<u32>,
    }
    let pool = Pool {
        size: 3,
        name: "w",
        share: 1e30,
        zones: vec![vec!["a", "b"], vec![]],
        others: vec![json!({"a": {"b": 1}, "c": [2]}), json!({})],
        none: None,
    };
    let expected = "size: 3\nname: w\nshare: 1.0e+30\nzones:\n- - a\n  - b\n- []\nothers:\n- a:\n    b: 1\n  c:\n  - 2\n- {}\nnone: null\n";
    assert_eq!(yaml_of(&pool).unwrap(), expected);
    let by_number = BTreeMap::from([(3, true)]);
    assert_eq!(yaml_of(&by_number).unwrap(), "\"3\": true\n");
}

/// Generates strings that YAML parsers misread unless they are quoted or escaped.
fn arbitrary_ambiguous_string() -> impl Strategy<Value = String> {
    let parts = [
        " ", "  ", "\n", "\n\n", "\t", "\r\n", "a", "é", "1", "0", ".", "-", "- ", "? ", ":", ": ",
        " #", "\"", "'", "\\", "|", ">", "&", "*", "!", "%", "@", "`", "{", "}", "[", "]", ",",
        "---", "...", "\0", "\u{7}", "\u{1b}", "\u{7f}", "\u{85}", "\u{a0}", "\u{2028}",
        "\u{feff}", "\u{fffe}", "🦀",
    ];
    let parts = vec(select(parts.to_vec()), 0..8);
    prop_oneof![
        select(NON_STRING_SCALARS.iter().copied().collect::<Vec<_>>()).prop_map(str::to_owned),
        parts.prop_map(|parts| parts.concat()),
        any::<String>(),
        // Include strings that exceed YAML's length limit for implicit keys.
        (any::<char>(), 200..2000_usize)
            .prop_map(|(letter, length)| letter.to_string().repeat(length)),
    ]
}

fn arbitrary_json_value() -> impl Strategy<Value = Value> {
    arbitrary_ambiguous_string()
        .prop_map(Value::from)
        .prop_recursive(4, 24, 4, |inner| {
            prop_oneof![
                vec(inner.clone(), 0..4).prop_map(Value::from),
                btree_map(arbitrary_ambiguous_string(), inner, 0..4)
                    .prop_map(|fields| Value::Object(fields.into_iter().collect())),
            ]
        })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn strings_round_trip_as_keys_and_nested_values(value in arbitrary_json_value()) {
        let yaml = yaml_of(&value).unwrap();
        prop_assert_eq!(parse_yaml_documents(&yaml), [value], "{}", yaml);
        let misread: Vec<String> =
            unquoted_scalars(&yaml).into_iter().filter(|text| NON_STRING_SCALARS.contains(&**text)).collect();
        prop_assert_eq!(misread, [""; 0], "{}", yaml);
    }
}
