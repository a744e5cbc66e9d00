//! Writes enums, models and the `TypedDict` classes of nested options.

use std::collections::BTreeSet;

use sdk_transport::definition::{Choices, Record};

use super::module::{Module, qualify_annotation};
use crate::client_python::package::{Package, is_required, reject_reserved_name};
use crate::client_python::special_cases::{ENUM_CONSTANT_CLASSES, EXTENDED_MODELS, MODEL_MEMBERS};
use crate::clients::{self, has_distinct_api_names};
use crate::prose::docstring;
use crate::python_text::bracketed_list;

/// Writes an enum's `Literal` type for responses, and a second type for arguments if they accept more names.
pub(super) fn write_enum(
    package: &Package<'_>,
    choices: &Choices,
    module: &mut Module,
) -> Result<(), String> {
    let labels: Vec<_> = choices.values.iter().map(|value| value.label).collect();
    let mut doc = package.translate_doc(choices.doc)?.text;
    doc += "\n\nA newer server may return other values.\n";
    for value in choices.values {
        doc += &format!(
            "\n* `{}`: {}",
            value.label,
            package.translate_doc(value.doc)?.text
        );
    }

    module.body += "\n\n";
    module.body += &render_literal_alias(choices.name, &labels);
    module.body += &format!("{}\n", docstring(&doc, ""));

    if has_distinct_api_names(choices) {
        let name = format!("{}Name", choices.name);
        let all: BTreeSet<_> = choices
            .values
            .iter()
            .flat_map(|value| [value.label, clients::argument_name(choices, value)])
            .collect();
        module.body += "\n";
        module.body += &render_literal_alias(&name, &all.into_iter().collect::<Vec<_>>());
        module.body += &format!(
            "\"\"\"A `{}` as an argument: either its display name or its name in the API.\"\"\"\n",
            choices.name
        );
    }

    if let Some([_, constants]) = ENUM_CONSTANT_CLASSES
        .iter()
        .find(|[of, _]| *of == choices.name)
    {
        let first = choices.values.first().map_or("", |value| value.constant);
        module.body += &format!(
            "\n\nclass {constants}:\n    \"\"\"Every `{}` by name, such as `{constants}.{}`.\"\"\"\n\n    __slots__ = ()\n\n",
            choices.name,
            to_screaming_snake_case(first),
        );
        for value in choices.values {
            let name = to_screaming_snake_case(value.constant);
            module.body += &format!("    {name}: Final = \"{}\"\n", value.label);
        }
    }

    Ok(())
}

pub(super) fn write_model(
    package: &Package<'_>,
    record: &Record,
    module: &mut Module,
) -> Result<(), String> {
    let is_extended = EXTENDED_MODELS.contains(&(package.client.module, record.name));
    let base = if is_extended {
        format!("_by_hand.{}", record.name)
    } else {
        "Model".to_owned()
    };
    module.body += &format!(
        "\n\nclass {}({base}):\n    {}\n\n    __slots__ = ()\n",
        record.name,
        docstring(&package.translate_doc(record.doc)?.text, "    ")
    );

    let members: BTreeSet<_> = record.fields.iter().map(|field| field.name).collect();
    for field in record.fields {
        reject_reserved_name(record.name, field.name)?;
        if MODEL_MEMBERS.contains(&field.name) {
            return Err(format!("{}: every model has `{}`", record.name, field.name));
        }
        let kind = &package.result_type(&field.kind, false, true);
        let kind = qualify_annotation(package, kind, &members, module);
        module.body += &format!(
            "\n    @property\n    def {0}(self) -> {kind}:\n        {1}\n        return self._get(\"{0}\")\n",
            field.name,
            docstring(&package.translate_doc(field.doc)?.text, "        ")
        );
    }

    for property in clients::properties(record) {
        let kind = qualify_annotation(
            package,
            &package.result_type(&property.kind, false, true),
            &members,
            module,
        );
        let name = property.name;
        let doc = docstring(property.doc, "        ");
        module.body += &format!(
            "\n    @other_name\n    def {name}(self) -> {kind}:\n        {doc}\n        return self._get(\"{name}\")\n"
        );
    }

    for (name, place, field) in clients::field_aliases(record) {
        let kind = &package.result_type(&field.kind, false, true);
        let kind = qualify_annotation(package, kind, &members, module);
        module.body += &format!(
            "\n    @other_name\n    def {name}(self) -> {kind}:\n        \"\"\"The same as `{place}`.\"\"\"\n        return self.{place}\n"
        );
    }

    Ok(())
}

/// Writes the `TypedDict` for a nested option type.
pub(super) fn write_typed_dict(
    package: &Package<'_>,
    record: &Record,
    module: &mut Module,
) -> Result<(), String> {
    module.body += &format!(
        "\n\nclass {}(TypedDict):\n    {}\n\n",
        record.name,
        docstring(&package.translate_doc(record.doc)?.text, "    ")
    );
    for field in record.fields {
        reject_reserved_name(record.name, field.name)?;
        let mut kind = package.argument_type(field);
        if !is_required(&field.kind) {
            kind = format!("NotRequired[{kind}]");
        }
        let kind = qualify_annotation(package, &kind, &BTreeSet::new(), module);
        module.body += &format!(
            "    {}: {kind}\n    {}\n",
            field.name,
            docstring(&package.translate_doc(field.doc)?.text, "    ")
        );
    }
    module.body += "    extra: NotRequired[Mapping[str, Any]]\n    \"\"\"Additional request values that this version has no field for, keyed by their path in the request.\"\"\"\n";
    module.types += "Mapping Any NotRequired ";
    Ok(())
}

/// `FailedTesting` becomes `FAILED_TESTING`.
fn to_screaming_snake_case(name: &str) -> String {
    let mut constant = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !constant.is_empty() {
            constant.push('_');
        }
        constant.extend(letter.to_uppercase());
    }
    constant
}

fn render_literal_alias(name: &str, values: &[&str]) -> String {
    let values: Vec<_> = values.iter().map(|value| format!("\"{value}\"")).collect();
    let values: Vec<_> = values.iter().map(String::as_str).collect();
    bracketed_list(&format!("{name} = Literal"), ["[", "]"], &values, "")
}
