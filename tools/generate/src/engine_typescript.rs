//! Generates TypeScript declarations for the engine and driver types.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_driver::ffi::WORDED;
use schemars::Schema;
use serde_json::Value;

use crate::{
    prose::tsdoc,
    shape::{Definition, Record, Shape, collect_definitions, reachable_types},
};

const PLAN_PROPERTIES: &str = "
  /** The estimated duration in milliseconds, if every step takes its median time. Not enumerable. */
  readonly duration: number;
  /** The estimated duration in milliseconds, if every step takes its 90th-percentile time. Not enumerable. */
  readonly duration_p90: number;
  /** The warnings about the change, which the JSON form calls `risks`. Not enumerable. */
  readonly warnings: Finding[];";

const SAVE_METHOD: &str = "
  /**
   * Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI. Not enumerable.
   *
   * @throws `InvalidInputError` if the plan is blocked, if the file exists and is not a saved plan, or if it cannot
   * be written. An earlier plan in the file is removed even then.
   */
  save(path: string | URL, options?: { signal?: AbortSignal | undefined; timeoutMs?: number | undefined }): Promise<void>;";

const MARKDOWN_METHOD: &str = "
  /** Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one. Not enumerable. */
  toMarkdown(): string;";

/// Returns whether a type is one of the driver's previews, which all have a form in Markdown.
pub(crate) fn is_preview(name: &str) -> bool {
    WORDED.contains(&name) && name.ends_with("Preview")
}

const SAVABLE_TYPES: [&str; 6] = [
    "ClusterPreview",
    "DeletionPreview",
    "PoolsPreview",
    "ProfilePreview",
    "ServicePreview",
    "SetPreview",
];

/// Returns the declarations of the properties that `words.ts` adds to a type.
fn computed_properties(name: &str) -> &'static str {
    match name {
        "Plan" => PLAN_PROPERTIES,
        "Eligibility" => {
            "\n  /** The same as `reason`. Not enumerable. */\n  readonly message: string;"
        }
        "ClusterPreview" | "PoolsPreview" | "ProfilePreview" => {
            "\n  /** Whether `apply` has anything to do. Not enumerable. */\n  readonly has_changes: boolean;"
        }
        _ => "",
    }
}

pub(crate) fn render_module(schemas: &[(&str, Schema)]) -> String {
    let mut text = "// Made by `make generate` from the types of lifecycle-core.\n".to_owned();
    let definitions = collect_definitions(schemas.iter().map(|(_, schema)| schema.as_value()));

    for (name, definition) in &definitions {
        text.push('\n');
        text.push_str(&tsdoc(&definition.doc, ""));
        let declared = match &definition.shape {
            Shape::Record(record) if record.variants.is_empty() => {
                format!(
                    "export interface {name} {}\n",
                    render_object_type(record, "")
                )
            }
            shape => format!("export type {name} = {};\n", type_expression(shape, "")),
        };
        let save = if SAVABLE_TYPES.contains(&name.as_str()) {
            SAVE_METHOD
        } else {
            ""
        };
        let markdown = if is_preview(name) {
            MARKDOWN_METHOD
        } else {
            ""
        };
        let declared = declared.replacen(
            "\n}",
            &format!("{}{save}{markdown}\n}}", computed_properties(name)),
            1,
        );
        text.push_str(&if WORDED.contains(&name.as_str()) {
            declared.replacen(
                "\n}",
                "\n  /** Formats the value as text. */\n  toString(): string;\n}",
                1,
            )
        } else {
            declared
        });
    }

    text + &printable_types_table(&definitions)
}

/// Generates the table of types that have a `toString` method, and of the fields that contain those types.
fn printable_types_table(definitions: &BTreeMap<String, Definition>) -> String {
    let contains_printable = |name: &str| {
        let reachable_types = reachable_types(definitions, &[name]);
        WORDED
            .iter()
            .any(|&worded| reachable_types.contains(worded))
    };

    let mut text = "\n/** @internal Types that have a text representation, and the fields that contain such types. */\nexport const worded: Record<string, { prints: boolean; fields: Record<string, string> }> = {\n".to_owned();
    for (name, definition) in definitions.iter().filter(|(name, _)| {
        contains_printable(name) && element_type_name(definitions, name) == name.as_str()
    }) {
        let mut fields = BTreeSet::new();
        if let Shape::Record(record) = &definition.shape {
            for field in std::iter::once(record)
                .chain(&record.variants)
                .flat_map(|record| &record.fields)
            {
                let mut names = Vec::new();
                field.shape.collect_referenced_names(&mut names);
                fields.extend(
                    names
                        .iter()
                        .map(|name| element_type_name(definitions, name))
                        .filter(|name| contains_printable(name))
                        .map(|name| format!("{}: '{name}'", field.name)),
                );
            }
        }

        let fields = fields.into_iter().collect::<Vec<_>>().join(", ");
        let fields = if fields.is_empty() {
            "{}".to_owned()
        } else {
            format!("{{ {fields} }}")
        };
        let prints = WORDED.contains(&name.as_str());
        text.push_str(&format!(
            "  {name}: {{ prints: {prints}, fields: {fields} }},\n"
        ));
    }
    text + "};\n"
}

/// Returns the element type of a named list type, or else `name` unchanged.
fn element_type_name<'a>(definitions: &'a BTreeMap<String, Definition>, name: &'a str) -> &'a str {
    match definitions.get(name).map(|definition| &definition.shape) {
        Some(Shape::List(inner)) => match &**inner {
            Shape::Named(inner) => inner,
            _ => name,
        },
        _ => name,
    }
}

/// Returns the TypeScript type expression for a shape. `indent` is the indentation of its first line.
fn type_expression(shape: &Shape, indent: &str) -> String {
    match shape {
        Shape::Any => "unknown".to_owned(),
        Shape::Null => "null".to_owned(),
        Shape::Boolean => "boolean".to_owned(),
        Shape::Integer => "number".to_owned(),
        Shape::Text => "string".to_owned(),
        Shape::Literals(values) => union_type(values.iter().map(typescript_literal)),
        Shape::Named(name) => name.clone(),
        Shape::List(element) => match type_expression(element, indent) {
            element if element.contains(' ') => format!("({element})[]"),
            element => format!("{element}[]"),
        },
        Shape::Map(value) => format!("Record<string, {}>", type_expression(value, indent)),
        Shape::Record(record) if record.variants.is_empty() => render_object_type(record, indent),
        Shape::Record(record) => {
            let variants = union_type(
                record
                    .variants
                    .iter()
                    .map(|variant| render_object_type(variant, indent)),
            );
            format!("{} & ({variants})", render_object_type(record, indent))
        }
        Shape::Either(shapes) => {
            union_type(shapes.iter().map(|shape| type_expression(shape, indent)))
        }
    }
}

fn union_type(types: impl Iterator<Item = String>) -> String {
    types.collect::<Vec<_>>().join(" | ")
}

fn typescript_literal(value: &Value) -> String {
    match value {
        Value::String(text) => format!("'{text}'"),
        other => other.to_string(),
    }
}

fn render_object_type(record: &Record, indent: &str) -> String {
    let inner = format!("{indent}  ");
    let mut text = "{\n".to_owned();
    for field in &record.fields {
        let optional = if field.is_required { "" } else { "?" };
        let shape = type_expression(&field.shape, &inner);
        text.push_str(&tsdoc(&field.doc, &inner));
        text.push_str(&format!("{inner}{}{optional}: {shape};\n", field.name));
    }
    text + indent + "}"
}
