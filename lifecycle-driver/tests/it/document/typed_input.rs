//! Empty, huge and default values in every field of every kind of document.

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::document::read_tree;
use serde_json::{Value, json};

/// Returns each example with its schema.
fn examples() -> [(Value, Value); 4] {
    ["cluster", "gateway", "pools", "profile"].map(|kind| {
        let read = |path: String| read_tree(&std::fs::read_to_string(path).unwrap()).unwrap().to_json();
        let mut example = read(format!("../examples/{kind}.yaml"));
        if kind == "pools" { example["maintenance_windows"] = json!([{"days": "mon-fri", "start": "22:00", "duration_s": 3600, "time_zone": "UTC"}]); }
        (example, read(format!("../lifecycle-core/schemas/{kind}-document.json")))
    })
}

/// Lists every field of the objects in `value`, set or not, as the object's pointer, the field's name and its schema.
fn fields(root: &Value, schema: &Value, value: &Value, path: &str) -> Vec<(String, String, Value)> {
    let referenced = schema["$ref"]
        .as_str()
        .and_then(|it| root.pointer(&it[1..]));
    let alternatives = schema["anyOf"]
        .as_array()
        .into_iter()
        .flatten()
        .chain(referenced);
    let mut found = Vec::from_iter(alternatives.flat_map(|it| fields(root, it, value, path)));

    if let Some(first) = value.get(0) {
        found.extend(fields(root, &schema["items"], first, &format!("{path}/0")));
    }
    if let (Some(properties), true) = (schema["properties"].as_object(), value.is_object()) {
        for (name, field) in properties {
            found.push((path.to_owned(), name.clone(), field.clone()));
            found.extend(fields(root, field, &value[name], &format!("{path}/{name}")));
        }
    }
    found
}

/// Returns the warnings, or the error, of a document in which one field has another value.
fn parse_with(document: &Value, parent: &str, name: &str, value: Value) -> Result<String, String> {
    let mut document = document.clone();
    document.pointer_mut(parent).unwrap()[name] = value;
    let parsed =
        AnyDocument::parse(&document.to_string(), "document").map_err(|it| it.to_string())?;
    Ok(parsed.warnings.iter().map(ToString::to_string).collect())
}

#[test]
fn every_documented_default_is_valid() {
    let (mut count, mut rejected) = (0, Vec::new());
    for (mut example, schema) in examples() {
        // These settings need a strategy other than the default.
        if let Some(Value::Object(pool)) = example.pointer_mut("/pools/0") {
            pool.retain(|name, _| !["same_machine", "keep_disks"].contains(&name.as_str()));
        }

        for (parent, name, field) in fields(&schema, &schema, &example, "") {
            let description = field["description"]
                .as_str()
                .unwrap_or_default()
                .replace('\n', " ");
            let Some((_, default)) = description.split_once("Default: ") else {
                continue;
            };
            let default = default.trim_end_matches('.');
            let is_literal = !default.contains(' ')
                && default.starts_with(|it: char| it == '`' || it.is_ascii_digit());
            let literal =
                is_literal.then(|| read_tree(default.trim_matches('`')).unwrap().to_json());

            for value in [Value::Null]
                .into_iter()
                .chain(literal)
                .chain(field.get("default").cloned())
            {
                rejected.extend(parse_with(&example, &parent, &name, value).err());
                count += 1;
            }
        }
    }
    assert_eq!(rejected, [""; 0]);
    assert!(count > 150, "{count}");
}

#[test]
fn no_message_repeats_a_huge_value() {
    let huge = "ab/c d".repeat(2_000);
    for (example, schema) in examples() {
        for (parent, name, _) in fields(&schema, &schema, &example, "") {
            for value in [json!(huge), json!([huge]), json!({&huge: huge})] {
                let (Ok(text) | Err(text)) = parse_with(&example, &parent, &name, value);
                assert!(!text.contains(&huge[..1_000]), "{parent}/{name}");
            }
        }
    }
}

#[test]
fn empty_key_is_reported_if_its_default_is_unlimited() {
    let unlimited = [
        "no limit",
        "any time",
        "every day",
        "any zone",
        "any machine",
        "no port check",
        "the highest",
    ];
    let mut count = 0;
    for (example, schema) in examples() {
        assert!(
            !parse_with(&example, "", "schema_version", Value::Null)
                .unwrap()
                .contains("has no value")
        );
        for (parent, name, field) in fields(&schema, &schema, &example, "") {
            let description = field["description"]
                .as_str()
                .unwrap_or_default()
                .replace('\n', " ");
            if unlimited
                .iter()
                .any(|it| description.contains(&format!("Default: {it}")))
            {
                let warnings = parse_with(&example, &parent, &name, Value::Null).unwrap();
                assert!(
                    warnings.contains(&format!("`{name}` has no value")),
                    "{parent}/{name}: {warnings}"
                );
                count += 1;
            }
        }
    }
    assert!(count >= unlimited.len());
}

#[test]
fn empty_backup_policy_is_not_taken_as_its_removal() {
    let mut clusters = examples()
        .into_iter()
        .filter(|(example, _)| example["features"].is_object());
    let (example, _) = clusters.next().unwrap();
    let problems = parse_with(&example, "/features", "backup_policy", Value::Null).unwrap();
    assert!(
        problems.contains("`backup_policy` has no value"),
        "{problems}"
    );
}
