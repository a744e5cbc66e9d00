//! Tests request building, argument validation and response decoding with a small example API.

#![allow(clippy::unwrap_used, missing_docs)]

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Patch, Secret,
    definition::{
        BytesAs, CallArgs, Definition, Field, Model, Operation, Problem, Recorded, Right, Type,
        model, normal, open_enum, options, part,
    },
};
use serde_json::{Map, Value, json};

#[open_enum]
pub enum Mood {
    /// The default variant.
    #[default]
    Calm = (1, "calm", "Calm"),
    /// A variant whose display label differs from its name.
    VeryWild = (2, "very_wild", "Wild, very"),
}

#[model(key = "name", text = "name")]
pub struct Part {
    /// The name.
    pub name: String,
    #[wire("type")]
    pub kind: Option<String>,
    pub min_size: u64,
    pub mood: Mood,
    pub tags: Vec<String>,
    pub at: Option<jiff::Timestamp>,
    pub inner: Option<Box<Part>>,
    pub key: Option<Secret>,
}

#[options(filter)]
pub struct Filter {
    #[of(Part)]
    pub part: Option<Vec<String>>,
    pub not_part: Option<Vec<String>>,
    pub mood: Option<Vec<Mood>>,
    #[wire("size")]
    pub min_size: Option<u32>,
    pub label: Option<String>,
}

#[options]
pub struct PartOptions {
    #[wire("metadata/name")]
    pub name: String,
    #[wire("?force")]
    pub force: Option<bool>,
}

#[options(finish = check_at_most_two_parts)]
pub struct Create {
    pub description: Patch<String>,
    #[wire("spec/parts")]
    pub parts: Vec<PartOptions>,
    #[wire("spec/labels")]
    pub labels: BTreeMap<String, String>,
    #[wire("spec/key")]
    pub key: Option<Secret>,
}

fn check_at_most_two_parts(
    given: &Map<String, Value>,
    _: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let parts = given.get("parts").and_then(Value::as_array);
    if parts.is_some_and(|parts| parts.len() > 2) {
        return Err(Problem::new("parts", "has more than two"));
    }
    Ok(())
}

const fn options_argument(kind: Type) -> Field {
    Field {
        name: "options",
        wire: "options",
        doc: "",
        kind,
        of: &[],
        spelt: None,
        written: None,
        since: None,
        until: None,
        sensitive: false,
    }
}

const fn test_operation(method: &'static str, path: &'static str) -> Operation {
    Operation {
        method,
        path,
        op: None,
        idempotent: true,
        reads: false,
        bytes: BytesAs::Base64,
        right: Right::User,
        tenant: false,
        body: None,
        answer: None,
        already: None,
        since: None,
        until: None,
    }
}

static LIST_CALL: Definition = Definition {
    name: "part.list",
    function: "list",
    doc: "",
    public: true,
    arguments: &[options_argument(Type::Record(<Filter as Recorded>::record))],
    answer: Type::Elements(&Type::Record(<Part as Recorded>::record)),
    operation: Some(test_operation("GET", "parts/")),
};

static CREATE_CALL: Definition = Definition {
    name: "part.create",
    function: "create",
    doc: "",
    public: true,
    arguments: &[options_argument(Type::Record(<Create as Recorded>::record))],
    answer: Type::Nothing,
    operation: Some(test_operation("POST", "shelves/{+shelf}/parts/")),
};

fn build_list_query(given: Value) -> Result<Option<String>, Error> {
    let Value::Object(given) = given else {
        unreachable!()
    };
    let request = LIST_CALL.request(LIST_CALL.operation.as_ref().unwrap(), given.into())?;
    Ok(request.map(|request| {
        let pairs = request.query.iter();
        pairs
            .map(|(name, value)| format!("{name}={value}"))
            .collect::<Vec<_>>()
            .join("&")
    }))
}

#[test]
fn filters_become_query_parameters() {
    for (given, sent) in [
        (json!({}), ""),
        (json!({"part": "a", "min_size": 3}), "part=a&size=3"),
        (
            json!({"part": ["a", {"name": "b", "id": 5}]}),
            "part=a&part=b",
        ),
        (
            json!({"mood": ["Calm", "VERY_WILD", 1, "wild, very"]}),
            "mood=calm&mood=very_wild&mood=calm&mood=very_wild",
        ),
        (json!({"not_part": [], "extra": {"new": 1}}), "new=1"),
    ] {
        assert_eq!(
            build_list_query(given.clone()).unwrap().as_deref(),
            Some(sent),
            "{given}"
        );
    }
    assert_eq!(build_list_query(json!({"part": []})).unwrap(), None);
}

#[test]
fn invalid_argument_errors_name_the_argument_and_the_reason() {
    for (given, said) in [
        (
            json!({"partt": "a"}),
            "unknown field `partt`; did you mean `part`?",
        ),
        (json!({"part": 3}), "`part` must be text, not a number"),
        (
            json!({"part": ["a", null]}),
            "`part[1]` must be text, not null",
        ),
        (
            json!({"part": {"id": 3}}),
            "`part` is an object without `name`; expected a Part",
        ),
        (
            json!({"min_size": -1}),
            "`min_size` must be a non-negative integer, not a negative number",
        ),
        (
            json!({"min_size": "many"}),
            "`min_size` must be a non-negative integer, not text",
        ),
        (
            json!({"mood": "clam"}),
            "`mood`: unknown value `clam`; did you mean `calm`?",
        ),
        (
            json!({"mood": true}),
            "`mood` must be a name, not a boolean",
        ),
        (
            json!({"part": null}),
            "`part` is null; omit it or pass `ANY` to match any value",
        ),
        (json!({"part": ""}), "`part` is empty"),
        (json!({"label": " "}), "`label` is empty"),
        (json!({"part": [""]}), "`part` contains an empty string"),
        (
            json!({"part": ["a", " \t"]}),
            "`part` contains an empty string",
        ),
        (json!({"part": "a,"}), "`part` contains an empty string"),
        (
            json!({"not_part": [""]}),
            "`not_part` contains an empty string",
        ),
        (json!({"mood": [""]}), "`mood` contains an empty string"),
    ] {
        let error = build_list_query(given.clone()).unwrap_err().to_string();
        assert!(error.contains(said), "{given}: {error}");
        assert!(error.contains("part.list"), "{error}");
    }
}

fn build_create_request(
    options: &Create,
    shelf: &str,
) -> Result<sdk_transport::definition::Request, Error> {
    let mut given = CallArgs::new();
    given.put("options", options);
    given.put("shelf", shelf);
    CREATE_CALL
        .request(CREATE_CALL.operation.as_ref().unwrap(), given)
        .map(Option::unwrap)
}

#[test]
fn options_are_validated_and_written_to_their_wire_paths() {
    let part = |name: &str| PartOptions::new().name(name);
    let options = Create::new()
        .description(Patch::Clear)
        .parts([part("a")])
        .labels([("spectro.io/x", "y")])
        .key("hunter22")
        .extra("spec/new~1field", json!({"a": 1}));
    let request = build_create_request(&options, "a b/10.0.0.0/24").unwrap();
    assert_eq!(request.path, "shelves/a%20b/10.0.0.0/24/parts/");
    assert_eq!(
        Value::Object(request.body.unwrap()),
        json!({"description": null, "spec": {"parts": [{"metadata": {"name": "a"}}],
            "labels": {"spectro.io/x": "y"}, "key": "hunter22", "new/field": {"a": 1}}})
    );
    assert_eq!(request.secrets[0].expose(), "hunter22");
    assert!(!format!("{options:?}").contains("hunter22"));
    let nothing = build_create_request(&Create::new(), "s").unwrap();
    assert_eq!(nothing.body, Some(Map::new()));

    for (options, shelf, said) in [
        (
            Create::new().parts([part("a"), part("")]),
            "s",
            "`parts[1].name` must not be empty",
        ),
        (
            Create::new().parts(["a", "b", "c"].map(part)),
            "s",
            "`parts` has more than two",
        ),
        (Create::new(), "", "`shelf` is ``"),
        (Create::new(), "../users", "is not valid in a URL path"),
        (Create::new(), "a//b", "is not valid in a URL path"),
    ] {
        let error = build_create_request(&options, shelf)
            .err()
            .unwrap()
            .to_string();
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn options_from_json_equal_options_from_setters() {
    let read: Filter =
        serde_json::from_value(json!({"part": "a", "mood": ["calm"], "min_size": 3})).unwrap();
    assert_eq!(read, Filter::new().part("a").mood(Mood::Calm).min_size(3));
    assert_eq!(
        Filter::new().part("a").part(["b", "c"]).part.unwrap().len(),
        3
    );
    let error = serde_json::from_value::<Filter>(json!({"parts": "a"})).unwrap_err();
    assert!(
        error.to_string().contains("did you mean `part`?"),
        "{error}"
    );
}

/// The inputs include both quirks of real servers and invalid values.
#[test]
fn typed_decoder_and_normalizer_agree() {
    for sent in [
        json!({}),
        json!({"name": null, "tags": null, "min_size": null, "mood": null, "at": null, "inner": null}),
        json!({"name": "a", "type": "x", "minSize": 3_221_094_400.0, "mood": 2, "tags": ["a", null]}),
        json!({"min_size": "12", "mood": "very_wild", "at": "0001-01-01T00:00:00.000Z"}),
        json!({"min_size": "", "mood": 99, "at": "2026-01-02T03:04:05.678Z", "key": "hunter22"}),
        json!({"inner": {"name": "b", "new": {"a": [1, null, 1.5, "ü\n"]}}, "new": null}),
        json!({"name": 3}),
        json!({"min_size": -1}),
        json!({"min_size": 1.5}),
        json!({"tags": "x"}),
        json!({"mood": "loud"}),
        json!({"at": "yesterday"}),
        json!({"inner": "b"}),
        json!("a"),
        json!({"inner": []}),
        json!([]),
        json!(1),
    ] {
        let typed: Result<Part, _> = serde_json::from_value(sent.clone());
        let described = normal(
            &Type::Record(<Part as Recorded>::record),
            sent.to_string().as_bytes(),
        );
        match (typed, described) {
            (Ok(typed), Ok(described)) => {
                let described: Value = serde_json::from_str(&described).unwrap();
                assert_eq!(serde_json::to_value(&typed).unwrap(), described, "{sent}");
                let again: Part = serde_json::from_value(described).unwrap();
                assert_eq!(again.extra(), typed.extra(), "{sent}");
            }
            (Err(_), Err(_)) => {}
            (typed, described) => panic!("{sent}: {typed:?} but {described:?}"),
        }
    }
}

#[test]
fn response_field_is_extracted_without_parsing_the_rest() {
    let answer = br#"{"status": {"state": "Running", "more": [1]}, "broken": tru"#;
    assert_eq!(
        part(answer, "status/state").unwrap(),
        Some(&br#""Running""#[..])
    );
    assert_eq!(part(br#"{"status": null}"#, "status/state").unwrap(), None);
    assert!(part(b"[]", "status").is_err());
}
