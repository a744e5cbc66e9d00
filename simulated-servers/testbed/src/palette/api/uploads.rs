//! Reads files that users upload.

use saphyr::{LoadableYamlNode, Scalar, Yaml};
use serde_json::{Map, Value};

/// Parses JSON, or the first document of a YAML text.
pub(crate) fn parse_json_or_yaml(text: &str) -> Option<Value> {
    // YAML has no escapes for surrogate pairs.
    if let Ok(json) = serde_json::from_str(text) {
        return Some(json);
    }
    let documents = Yaml::load_from_str(text).ok()?;
    yaml_to_json(documents.first()?)
}

fn yaml_to_json(yaml: &Yaml<'_>) -> Option<Value> {
    Some(match yaml {
        Yaml::Value(Scalar::Null) => Value::Null,
        Yaml::Value(Scalar::Boolean(value)) => (*value).into(),
        Yaml::Value(Scalar::Integer(value)) => (*value).into(),
        Yaml::Value(Scalar::FloatingPoint(value)) => value.into_inner().into(),
        Yaml::Value(Scalar::String(value)) => value.as_ref().into(),
        Yaml::Sequence(values) => values
            .iter()
            .map(yaml_to_json)
            .collect::<Option<Vec<_>>>()?
            .into(),
        Yaml::Mapping(fields) => {
            let fields = fields.iter();
            let fields =
                fields.map(|(name, field)| Some((name.as_str()?.to_owned(), yaml_to_json(field)?)));
            Value::Object(fields.collect::<Option<Map<_, _>>>()?)
        }
        _ => return None,
    })
}
