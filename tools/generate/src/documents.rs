//! The reference pages of `cluster.yaml`, `pools.yaml`, `gateway.yaml` and `profile.yaml`, generated from their JSON Schemas.

use lifecycle_core::spec::{ClusterDocument, GatewayDocument, PoolsDocument, ProfileDocument};
use schemars::{Schema, schema_for};
use serde_json::Value;

use crate::markdown::{Page, end_with_period};
use crate::{GeneratedFile, field_support, prose};

const SOURCE: &str = "lifecycle-core/src/spec and tools/generate/src/field_support.rs";

const CLUSTER_INTRO: &str = "\
A cluster document describes one Kubernetes cluster. The document's `managed_by` field selects the back end that \
manages the cluster: [Palette](../guide/clusters.md) or [Cluster API](../guide/cluster-api.md). For each field, this page says whether \
each back end supports the field, and whether changing the field replaces nodes. To see which nodes an edit to your document would \
replace, run `palette-maas plan`.";

const POOLS_INTRO: &str = "\
A machine pools document describes groups of MAAS machines, where all machines in a group run the same image. palette-maas manages \
machine pools directly through MAAS, without Palette or Cluster API. For an introduction, see the guide \
[Machine pools](../guide/machine-pools.md). For each field, this page says whether changing the field replaces deployed machines. To see \
which machines an edit to your document would replace, run `palette-maas plan`.";

const GATEWAY_INTRO: &str = "\
A gateway document describes a Private Cloud Gateway, through which Palette reaches MAAS. Only Palette uses gateways; Cluster API \
connects to MAAS directly. For an introduction, see the guide \
[Gateways](../guide/gateways.md). For each field, this page says when palette-maas uses the field, and whether changing the field replaces \
gateway nodes. A gateway document never contains passwords or API keys. Each field of type *secret source* tells palette-maas to read a \
secret from an environment variable, a file or a prompt.";

const PROFILE_INTRO: &str = "\
A profile document describes one version of a Palette cluster profile. For an introduction, see the guide \
[Cluster profiles](../guide/cluster-profiles.md). Applying the document changes no cluster. While a cluster uses the version, you cannot change \
any field except `version`.";

/// Returns list items that say which back ends support the field at a JSON pointer, and what a change replaces.
type DescribeSupportFn = fn(&str) -> Result<Vec<String>, String>;

pub(crate) fn generate_files() -> Result<Vec<GeneratedFile>, String> {
    Ok(vec![
        generate_reference_page(
            "cluster",
            CLUSTER_INTRO,
            &schema_for!(ClusterDocument),
            field_support::describe_cluster_field,
        )?,
        generate_reference_page(
            "pools",
            POOLS_INTRO,
            &schema_for!(PoolsDocument),
            field_support::describe_pools_field,
        )?,
        generate_reference_page(
            "gateway",
            GATEWAY_INTRO,
            &schema_for!(GatewayDocument),
            field_support::describe_gateway_field,
        )?,
        generate_reference_page(
            "profile",
            PROFILE_INTRO,
            &schema_for!(ProfileDocument),
            |_| Ok(Vec::new()),
        )?,
    ])
}

fn generate_reference_page(
    kind: &str,
    introduction: &str,
    schema: &Schema,
    support: DescribeSupportFn,
) -> Result<GeneratedFile, String> {
    let mut page = Page::new(&format!("{kind}.yaml reference"), SOURCE);
    page.add_paragraph(introduction);
    page.add_paragraph(&format!(
        "To create a new document, run `palette-maas init {kind}`, or copy the [commented example](../../examples/{kind}.yaml). For \
         completion and validation in your editor, use the [JSON Schema](../../lifecycle-core/schemas/{kind}-document.json). In the field \
         names on this page, `[]` stands for each item of a list. If you omit an optional object, you can also omit the required fields \
         inside that object."
    ));
    let root = schema.as_value();
    let mut writer = ReferenceWriter {
        page,
        root,
        support,
    };
    writer.page.add_heading(2, "Top-level fields");
    writer.write_fields(root, "")?;
    Ok(GeneratedFile::new(
        format!("docs/reference/{kind}.md"),
        writer.page.finish(),
    ))
}

struct ReferenceWriter<'a> {
    page: Page,
    root: &'a Value,
    support: DescribeSupportFn,
}

impl<'a> ReferenceWriter<'a> {
    /// Describes the fields of an object: plain values before objects, and required fields before optional ones.
    fn write_fields(&mut self, object: &'a Value, path: &str) -> Result<(), String> {
        let required = object["required"].as_array();
        let is_required =
            |name: &str| required.is_some_and(|names| names.iter().any(|listed| listed == name));
        let mut fields: Vec<_> = object["properties"]
            .as_object()
            .into_iter()
            .flatten()
            .collect();
        fields.sort_by_key(|(name, schema)| {
            (
                self.nested_object(schema).is_some(),
                !is_required(name),
                name.as_str(),
            )
        });
        for (name, schema) in fields {
            self.write_field(schema, &format!("{path}/{name}"), is_required(name))?;
        }
        Ok(())
    }

    fn write_field(
        &mut self,
        schema: &'a Value,
        path: &str,
        is_required: bool,
    ) -> Result<(), String> {
        let name = path[1..].replace("/*", "[]").replace('/', ".");
        let resolved = self.resolve_ref(schema);
        let nested = self.nested_object(schema);
        let is_section = nested.is_some() && !name.contains('.');
        self.page
            .add_heading(if is_section { 2 } else { 3 }, &format!("`{name}`"));
        let description = schema["description"]
            .as_str()
            .or(resolved["description"].as_str());
        let description = description.ok_or_else(|| format!("{name} needs a doc comment"))?;
        let description = prose::to_markdown(description);
        let (description, explained_default) = split_default(&description);
        self.page.add_raw_block(description);

        let mut facts = vec![format!(
            "**Type:** {}",
            self.type_name(schema)
                .ok_or_else(|| format!("cannot describe the type of {name}"))?
        )];
        let default = match &schema["default"] {
            Value::Null => "not set".to_owned(),
            Value::Object(_) if nested.is_some() => "the defaults of its fields".to_owned(),
            Value::String(text) if !text.is_empty() => format!("`{text}`"),
            value => format!("`{value}`"),
        };
        let is_explained = explained_default.is_none() && description.contains("Default:");
        let fact = match explained_default {
            _ if is_required => "**Required**".to_owned(),
            None | Some("none") => format!("**Default:** {default}"),
            Some(text)
                if text
                    .trim_start_matches('`')
                    .starts_with(default.trim_matches('`')) =>
            {
                format!("**Default:** {text}")
            }
            Some(text) => format!("**Default:** {default} ({text})"),
        };
        facts.extend(Some(fact).filter(|_| !is_explained));
        if nested.is_none() {
            facts.extend((self.support)(path)?);
        }
        self.page.add_list(&facts);
        self.write_allowed_values(resolved);

        if let Some((object, suffix)) = nested {
            return self.write_fields(object, &format!("{path}{suffix}"));
        }
        // A choice such as `{custom: {max_surge: 1}}` has fields of its own.
        for (name, object) in one_of_variants(resolved).filter_map(as_tagged_variant) {
            self.write_fields(object, &format!("{path}/{name}"))?;
        }
        Ok(())
    }

    /// Lists the values that a field accepts, with their meanings.
    fn write_allowed_values(&mut self, schema: &Value) {
        let row = |choice: &Value| {
            let value = match as_tagged_variant(choice) {
                Some((name, _)) => format!("{{{name}: …}}"),
                None => choice["const"].as_str()?.to_owned(),
            };
            let meaning = prose::to_markdown(choice["description"].as_str()?);
            let meaning = meaning.split_whitespace().collect::<Vec<_>>().join(" ");
            Some(format!("\n| `{value}` | {} |", end_with_period(&meaning)))
        };
        let rows: String = one_of_variants(schema).filter_map(row).collect();
        if !rows.is_empty() {
            self.page
                .add_raw_block(&format!("| Value | Meaning |\n|---|---|{rows}"));
        }
    }

    /// Returns the name of the definition that a schema's `$ref` points to, even if the schema is optional.
    fn ref_name(schema: &Value) -> Option<&str> {
        let reference = schema["$ref"]
            .as_str()
            .or(schema["anyOf"][0]["$ref"].as_str());
        reference?.strip_prefix("#/$defs/")
    }

    fn resolve_ref(&self, schema: &'a Value) -> &'a Value {
        Self::ref_name(schema).map_or(schema, |name| &self.root["$defs"][name])
    }

    /// Returns the schema of a field's object or list element, and the JSON pointer suffix: `/*` for a list.
    fn nested_object(&self, schema: &'a Value) -> Option<(&'a Value, &'static str)> {
        let schema = self.resolve_ref(schema);
        let candidates = [(schema, ""), (self.resolve_ref(&schema["items"]), "/*")];
        candidates
            .into_iter()
            .find(|(object, _)| object["properties"].is_object())
    }

    fn type_name(&self, schema: &'a Value) -> Option<String> {
        let named = match Self::ref_name(schema) {
            Some("Pct") => Some("integer, or a percentage such as `20%`"),
            Some("Schedule") => Some("cron schedule, such as `0 3 * * 0`"),
            Some("SecretSource") => Some("secret source"),
            Some("Version") => Some("version string, such as `\"1.33.4\"`"),
            _ => None,
        };
        let schema = self.resolve_ref(schema);
        if let Some(name) = named.or_else(|| {
            one_of_variants(schema)
                .next()
                .map(|_| "one of the values below")
        }) {
            return Some(name.to_owned());
        }

        Some(
            match schema["type"].as_str().or(schema["type"][0].as_str())? {
                "array" if self.nested_object(schema).is_some() => "list of objects".to_owned(),
                "array" => format!(
                    "list of {}s",
                    self.resolve_ref(&schema["items"])["type"].as_str()?
                ),
                "object"
                    if Self::ref_name(&schema["additionalProperties"]) == Some("VariableValue") =>
                {
                    "map of strings or secrets".to_owned()
                }
                "object"
                    if Self::ref_name(&schema["additionalProperties"])
                        == Some("SecretVariable") =>
                {
                    "map of secrets".to_owned()
                }
                "object"
                    if Self::ref_name(&schema["additionalProperties"]) == Some("SecretSource") =>
                {
                    "map of secret sources".to_owned()
                }
                "object" if schema["additionalProperties"] == true => "mapping".to_owned(),
                "object" if schema["properties"].is_null() => {
                    format!(
                        "map of {}s",
                        schema["additionalProperties"]["type"].as_str()?
                    )
                }
                "integer" => match (schema["minimum"].as_u64(), schema["maximum"].as_u64()) {
                    (Some(minimum), Some(maximum)) if minimum < maximum => {
                        format!("integer from {minimum} to {maximum}")
                    }
                    (Some(minimum @ 1..), None) => format!("integer, at least {minimum}"),
                    _ => "integer".to_owned(),
                },
                other => other.to_owned(),
            },
        )
    }
}

/// Splits a final sentence such as "Default: no limit." off a description.
fn split_default(description: &str) -> (&str, Option<&str>) {
    let split = description.rsplit_once("Default:");
    let split = split
        .and_then(|(text, default)| Some((text.trim_end(), default.trim().strip_suffix('.')?)));
    match split {
        Some((text, default)) if !default.contains(". ") && !default.contains(".\n") => {
            (text, Some(default))
        }
        _ => (description, None),
    }
}

fn one_of_variants(schema: &Value) -> impl Iterator<Item = &Value> {
    schema["oneOf"].as_array().into_iter().flatten()
}

/// Returns the key and the value's schema of a choice that is written as `{key: value}`.
fn as_tagged_variant(choice: &Value) -> Option<(&String, &Value)> {
    choice["properties"].as_object()?.iter().next()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn new_field_without_support_information_fails_generation() {
        let schema =
            json!({"properties": {"novelty": {"type": "string", "description": "A new field."}}});
        let schema = Schema::try_from(schema).unwrap();
        let all: [DescribeSupportFn; 3] = [
            field_support::describe_cluster_field,
            field_support::describe_pools_field,
            field_support::describe_gateway_field,
        ];
        for support in all {
            let error = generate_reference_page("kind", "", &schema, support)
                .err()
                .unwrap();
            assert!(error.contains("/novelty"), "{error}");
        }
    }
}
