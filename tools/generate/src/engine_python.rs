//! Generates Python classes for the engine and driver types.
//!
//! Inputs are `TypedDict` classes, so that users can pass plain dicts. Results and documents are classes with
//! attributes.

use std::collections::{BTreeMap, BTreeSet};

use schemars::Schema;
use serde_json::Value;

use crate::{
    prose::docstring,
    shape::{Field, Record, Shape, collect_definitions, reachable_types},
};

const FILE_HEADER: &str = "\
# Made by `make generate` from the types of lifecycle-core and lifecycle-driver.
\"\"\"Types for the inputs and results of the engine and the driver.\"\"\"

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from datetime import timedelta
from typing import TYPE_CHECKING, Any, Literal, Union, overload

from . import _native
from ._data import Data, default, resolve
from ._listing import module_dir as _module_dir
from ._typing import NotRequired, TypedDict
";

const ELIGIBILITY_METHODS: &str = r#"
    @property
    def retry_after(self) -> timedelta | None:
        """The time until the operation becomes allowed, or `None` if waiting does not help."""
        return None if self.retry_after_ms is None else timedelta(milliseconds=self.retry_after_ms)

    @property
    def message(self) -> str:
        """The same as `reason`."""
        return self.reason

    def __bool__(self) -> bool:
        """Returns `allowed`."""
        return self.allowed
"#;

/// Returns the `__bool__` method of a result that is a verdict.
fn truth_method(summary: &str, expression: &str) -> String {
    format!(
        "\n    def __bool__(self) -> bool:\n        \"\"\"Returns {summary}.\"\"\"\n        return {expression}\n"
    )
}

const PREVIEW_METHODS: &str = r#"
    @property
    def has_changes(self) -> bool:
        """Whether `apply` has anything to do."""
        return _native.call_engine(f"{self._of}.has_changes", {"preview": self}) == "true"
"#;

const SAVE_METHOD: &str = r#"
    def save(self, path: str | os.PathLike[str]) -> None:
        """Saves the plan as JSON. Pass the path as `plan`, or to `--plan` of the CLI.

        Raises:
            InvalidInputError: The plan is blocked, or the file exists and is not a saved plan, or it cannot be written.
                An earlier plan in the file is removed even then.
        """
        _native.call_engine("save_plan", {"preview": self, "path": path})
"#;

const MARKDOWN_METHOD: &str = r#"
    def to_markdown(self) -> str:
        """Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one."""
        return str(json.loads(_native.call_engine("to_markdown", {"kind": self._of, "preview": self})))
"#;

const PLAN_METHODS: &str = r#"
    @property
    def duration(self) -> timedelta:
        """The estimated duration, if every step takes its median time."""
        return timedelta(seconds=self.duration_p50_s)

    @property
    def duration_p90(self) -> timedelta:
        """The estimated duration, if every step takes its 90th-percentile time."""
        return timedelta(seconds=self.duration_p90_s)

    @property
    def warnings(self) -> list[Finding]:
        """The warnings about the change, which the JSON form calls `risks`."""
        return self.risks
"#;

/// The input types, which users pass as dicts.
const INPUT_TYPES: &[&str] = &["World", "Request", "NetworkInput", "PreviewOptions"];

/// The result types that also occur in inputs, because callers pass them back to the engine.
const ROUND_TRIP_TYPES: &[&str] = &["Action", "Memory"];

/// Python keywords, which are not valid attribute names.
const KEYWORDS: &[&str] = &[
    "and", "as", "assert", "async", "await", "break", "class", "continue", "def", "del", "elif",
    "else", "except", "finally", "for", "from", "global", "if", "import", "in", "is", "lambda",
    "nonlocal", "not", "or", "pass", "raise", "return", "try", "while", "with", "yield",
];

/// The methods of `dict`, which attributes must not shadow.
const DICT_METHODS: &[&str] = &[
    "clear",
    "copy",
    "fromkeys",
    "get",
    "items",
    "keys",
    "pop",
    "popitem",
    "setdefault",
    "update",
    "values",
];

pub(crate) fn render_module(schemas: &[(&str, Schema)]) -> String {
    let definitions = collect_definitions(schemas.iter().map(|(_, schema)| schema.as_value()));
    let mut aliases = String::new();
    let objects = definitions
        .iter()
        .filter(|(_, definition)| matches!(definition.shape, Shape::Record(_)));
    let mut classes = GeneratedClasses {
        objects: objects.map(|(name, _)| name.clone()).collect(),
        inputs: &reachable_types(&definitions, INPUT_TYPES)
            - &reachable_types(&definitions, ROUND_TRIP_TYPES),
        ..GeneratedClasses::default()
    };

    for (name, definition) in &definitions {
        classes.of.clone_from(name);
        let members = classes.union_members(&definition.shape, name);
        match members.as_slice() {
            // A class already has this name, so no alias is needed.
            [member] if member == name => continue,
            [member] => aliases.push_str(&format!("{name} = {member}\n")),
            // Python evaluates an alias immediately, so its members are quoted as forward references.
            members => {
                aliases.push_str(&format!("{name} = Union[\"{}\"]\n", members.join("\", \"")));
            }
        }
        aliases.push_str(&(docstring(&definition.doc, "") + "\n"));
    }

    let classes: String = classes
        .texts
        .values()
        .map(|text| format!("\n\n{text}"))
        .collect();
    format!(
        "{FILE_HEADER}{classes}\n\n{aliases}\nresolve(globals())\n__dir__ = _module_dir(__name__)\n"
    )
}

/// The classes generated so far, by name.
#[derive(Default)]
struct GeneratedClasses {
    texts: BTreeMap<String, String>,
    /// The names of the input types.
    inputs: BTreeSet<String>,
    /// The types that are objects.
    objects: BTreeSet<String>,
    /// The name of the type that is being generated.
    of: String,
}

impl GeneratedClasses {
    fn type_expression(&mut self, shape: &Shape, name: &str) -> String {
        self.union_members(shape, name).join(" | ")
    }

    /// Returns the members of a value's union type. Anonymous records become classes whose names start with `name`.
    fn union_members(&mut self, shape: &Shape, name: &str) -> Vec<String> {
        vec![match shape {
            Shape::Any => "Any".to_owned(),
            Shape::Null => "None".to_owned(),
            Shape::Boolean => "bool".to_owned(),
            Shape::Integer => "int".to_owned(),
            Shape::Text => "str".to_owned(),
            Shape::Literals(values) => {
                let values: Vec<String> = values.iter().map(python_literal).collect();
                format!("Literal[{}]", values.join(", "))
            }
            // Callers can pass back an engine result either as the original object or as a plain dict.
            Shape::Named(name)
                if self.inputs.contains(&self.of)
                    && self.objects.contains(name)
                    && !self.inputs.contains(name) =>
            {
                return vec![name.clone(), "Mapping[str, Any]".to_owned()];
            }
            Shape::Named(name) => name.clone(),
            Shape::List(element) => {
                format!(
                    "list[{}]",
                    self.type_expression(element, &format!("{name}Item"))
                )
            }
            Shape::Map(value) => {
                format!(
                    "dict[str, {}]",
                    self.type_expression(value, &format!("{name}Value"))
                )
            }
            Shape::Record(record) if record.variants.is_empty() => self.define_class(record, name),
            Shape::Record(record) => {
                let whole = |variant: &Record| Record {
                    fields: [&record.fields[..], &variant.fields].concat(),
                    ..variant.clone()
                };
                let variants = record.variants.iter();
                return variants
                    .map(|variant| {
                        self.define_class(
                            &whole(variant),
                            &(name.to_owned() + &variant_class_suffix(variant)),
                        )
                    })
                    .collect();
            }
            Shape::Either(shapes) => {
                let member = |shape: &Shape| match shape {
                    Shape::Record(record) => self
                        .define_class(record, &(name.to_owned() + &variant_class_suffix(record))),
                    shape => self.type_expression(shape, name),
                };
                return shapes.iter().map(member).collect();
            }
        }]
    }

    fn define_class(&mut self, record: &Record, name: &str) -> String {
        let fields: Vec<(&Field, String)> = record
            .fields
            .iter()
            .map(|field| {
                let kind = self.type_expression(
                    &field.shape,
                    &(name.to_owned() + &to_pascal_case(&field.name)),
                );
                (field, kind)
            })
            .collect();
        let text = if self.inputs.contains(&self.of) {
            render_typed_dict(record, name, &fields)
        } else {
            render_result_class(record, name, &self.of, &fields)
        };
        self.texts.insert(name.to_owned(), text);
        name.to_owned()
    }
}

/// A docstring on a line of its own.
fn docstring_line(doc: &str) -> String {
    match doc {
        "" => String::new(),
        doc => format!("    {}\n", docstring(doc, "    ")),
    }
}

fn render_typed_dict(record: &Record, name: &str, fields: &[(&Field, String)]) -> String {
    let kind = |field: &Field, kind: &str| {
        if field.is_required {
            kind.to_owned()
        } else {
            format!("NotRequired[{kind}]")
        }
    };
    if fields
        .iter()
        .any(|(field, _)| KEYWORDS.contains(&&*field.name))
    {
        let fields: String = fields
            .iter()
            .map(|(field, shape)| format!("    '{}': \"{}\",\n", field.name, kind(field, shape)))
            .collect();
        let about = docstring(&record.doc, "");
        return format!("{name} = TypedDict('{name}', {{\n{fields}}})\n{about}\n");
    }
    let fields = fields.iter().map(|(field, shape)| {
        let about = docstring_line(&field.doc);
        format!("    {}: {}\n{about}", field.name, kind(field, shape))
    });
    render_class(name, "TypedDict", &record.doc, &fields.collect::<String>())
}

/// The name of a field as an attribute, with a trailing underscore if Python or `dict` reserves it.
fn attribute_name(field: &Field) -> String {
    let reserved = KEYWORDS.contains(&&*field.name) || DICT_METHODS.contains(&&*field.name);
    field.name.clone() + if reserved { "_" } else { "" }
}

/// Declares both constructors of a document for type checkers: from a dict, and from keyword arguments.
fn document_constructors(fields: &[(&Field, String)]) -> String {
    let keywords = fields.iter().map(|(field, kind)| {
        let default = if field.is_required { "" } else { " = ..." };
        format!("            {}: {kind}{default},\n", attribute_name(field))
    });
    [
        "\n    if TYPE_CHECKING:\n\n",
        "        @overload\n",
        "        def __init__(self, fields: Mapping[str, Any], /) -> None: ...\n",
        "        @overload\n",
        "        def __init__(\n            self,\n            *,\n",
        &keywords.collect::<String>(),
        "        ) -> None: ...\n",
        "        def __init__(self, *given: Any, **fields: Any) -> None: ...\n",
    ]
    .concat()
}

fn render_result_class(
    record: &Record,
    name: &str,
    of: &str,
    fields: &[(&Field, String)],
) -> String {
    let mut methods = match name {
        "ClusterDocument" | "GatewayDocument" | "PoolsDocument" | "ProfileDocument" => {
            document_constructors(fields)
        }
        "ClusterPreview" | "PoolsPreview" | "ProfilePreview" => {
            [PREVIEW_METHODS, SAVE_METHOD].concat()
        }
        "DeletionPreview" | "ServicePreview" | "SetPreview" => SAVE_METHOD.to_owned(),
        "Plan" => PLAN_METHODS.to_owned(),
        "Eligibility" => ELIGIBILITY_METHODS.to_owned(),
        "Preflight" | "SetCheck" => truth_method("whether all checks have passed", "self.ok"),
        "DocumentCheck" => truth_method("whether all checks have passed", "self.preflight.ok"),
        "Check" => truth_method(
            "`False` if the check has failed",
            "self.outcome != \"failed\"",
        ),
        "CapacityReport" => truth_method("`enough`", "self.enough"),
        _ => String::new(),
    };
    if crate::engine_typescript::is_preview(name) {
        methods += MARKDOWN_METHOD;
    }

    let fields = fields.iter().map(|(field, kind)| {
        let name = attribute_name(field);
        let value = match &field.default {
            _ if field.is_required => String::new(),
            None if matches!(field.shape, Shape::List(_)) => " = default([])".to_owned(),
            None if matches!(field.shape, Shape::Map(_)) => " = default({})".to_owned(),
            None if field.shape == Shape::Text => " = ''".to_owned(),
            None | Some(Value::Null) if kind.contains("None") => " = None".to_owned(),
            None | Some(Value::Null) => {
                return format!(
                    "    {name}: {kind} | None = None\n{}",
                    docstring_line(&field.doc)
                );
            }
            Some(value @ (Value::Array(_) | Value::Object(_))) => {
                format!(" = default({})", python_literal(value))
            }
            Some(value) => format!(" = {}", python_literal(value)),
        };
        format!("    {name}: {kind}{value}\n{}", docstring_line(&field.doc))
    });

    let base = match of {
        of if of == name => "Data".to_owned(),
        of => format!("Data, of='{of}'"),
    };
    render_class(name, &base, &record.doc, &fields.collect::<String>()) + &methods
}

fn render_class(name: &str, bases: &str, doc: &str, fields: &str) -> String {
    let about = docstring_line(doc);
    let gap = if about.is_empty() || fields.is_empty() {
        ""
    } else {
        "\n"
    };
    let fields = match (fields, doc) {
        ("", "") => "    pass\n",
        _ => fields,
    };
    format!("class {name}({bases}):\n{about}{gap}{fields}")
}

/// Returns the class name suffix for a variant: its discriminator value, or else the name of its first field.
fn variant_class_suffix(record: &Record) -> String {
    let tag = record.fields.iter().find_map(|field| match &field.shape {
        Shape::Literals(values) => values.first()?.as_str(),
        _ => None,
    });
    let field = record.fields.first().map(|field| field.name.as_str());
    to_pascal_case(tag.or(field).unwrap_or_default())
}

fn to_pascal_case(name: &str) -> String {
    let capital = |word: &str| word[..1].to_uppercase() + &word[1..];
    name.split('_')
        .filter(|word| !word.is_empty())
        .map(capital)
        .collect()
}

fn python_literal(value: &Value) -> String {
    match value {
        Value::Bool(true) => "True".to_owned(),
        Value::Bool(false) => "False".to_owned(),
        Value::String(text) => format!("'{text}'"),
        Value::Null => "None".to_owned(),
        Value::Array(values) => {
            let values: Vec<String> = values.iter().map(python_literal).collect();
            format!("[{}]", values.join(", "))
        }
        Value::Object(fields) => {
            let fields = fields
                .iter()
                .map(|(name, value)| format!("'{name}': {}", python_literal(value)));
            format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
        }
        Value::Number(number) => number.to_string(),
    }
}
