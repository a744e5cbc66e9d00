//! The format of the descriptions in `spec/`.

use serde_json::{Value, json};
use testbed::palette::Palette;

#[path = "../../../src/palette/specification/description.rs"]
mod parser;

fn to_definitions(text: &str) -> Result<Value, String> {
    parser::to_definitions(&parser::parse(text)?).map(Value::from)
}

#[test]
fn types_fields_and_options_become_json_schema() {
    let text = r#"
# A comment.
Pool: object untyped
  size!: int32 range=0..9 exclusive-minimum
  name!: string length=1.. pattern=^[a-z]+$
  arch: enum(amd64|arm64) default="amd64" always
  labels: map[integer|string]
  taints: [object fields=1..] items=..5 unique
    since: time
    value: any
  zone: Zone
"#;
    let taint = json!({
        "type": "object", "minProperties": 1,
        "properties": {"since": {"type": "string", "format": "date-time"}, "value": {}},
    });
    let expected = json!({"Pool": {
        "required": ["size", "name"],
        "properties": {
            "size": {"type": "integer", "format": "int32", "minimum": 0, "maximum": 9, "exclusiveMinimum": true},
            "name": {"type": "string", "minLength": 1, "pattern": "^[a-z]+$"},
            "arch": {"type": "string", "enum": ["amd64", "arm64"], "default": "amd64", "x-omitempty": false},
            "labels": {"type": "object", "additionalProperties": {"type": ["integer", "string"]}},
            "taints": {"type": "array", "maxItems": 5, "uniqueItems": true, "items": taint},
            "zone": {"$ref": "#/definitions/Zone"},
        },
    }});
    assert_eq!(to_definitions(text), Ok(expected.clone()));
    assert_eq!(to_definitions(&text.replace('\n', "\r\n")), Ok(expected));
}

#[test]
fn malformed_line_is_reported_with_its_number() {
    for (text, expected) in [
        ("A: object\n  b", "line 2: expected `name: type`"),
        (
            "A: object\n b: any",
            "line 2: b: indent by two spaces per level",
        ),
        (
            "A: object\n    b: any",
            "line 2: b: indent by two spaces per level",
        ),
        (
            "A: string\n  b: any",
            "line 1: A: only an `object` has fields",
        ),
        ("A: [string", "line 1: A: expected `]`"),
        ("A: string uniqe", "line 1: A: invalid option `uniqe`"),
        ("A: integer range=1", "line 1: A: invalid option `range=1`"),
        ("A: any\nA: any", "line 2: A: the name is listed twice"),
        (
            "A: object\n  b: any\n  b!: any",
            "line 3: b!: the name is listed twice",
        ),
    ] {
        assert_eq!(to_definitions(text), Err(expected.to_owned()));
    }
}

/// The parser treats a misspelled built-in type as a reference, so this test also catches typos.
#[test]
fn every_referenced_palette_type_is_defined() {
    let specification = Palette::specification();
    let text = specification.to_string();
    let references: Vec<&str> = text.split("\"#/definitions/").skip(1).collect();
    assert!(references.len() > 1000);
    for reference in references {
        let (name, _) = reference.split_once('"').unwrap();
        assert!(specification["definitions"][name].is_object(), "{name}");
    }
}
