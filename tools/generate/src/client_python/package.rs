//! The model of a Python package: its names, and the Python form of each type and document.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::ErrorKind;
use sdk_transport::definition::{Api, Field, Type};

use super::special_cases::{ENUM_CONSTANT_CLASSES, EXTENDED_MODELS, NEVER_CLEARED, PackageInfo};
use crate::clients::{self, Class, Client, has_distinct_api_names};

/// The Python package for one API.
pub(super) struct Package<'a> {
    pub(super) client: &'a Client,
    pub(super) info: &'a PackageInfo,
    /// The nested option types, which become `TypedDict` classes.
    pub(super) dicts: BTreeSet<&'static str>,
    /// Maps each exported name to the file that defines it.
    pub(super) files: BTreeMap<String, &'static str>,
}

/// A parameter of a method.
pub(super) struct Parameter {
    pub(super) name: &'static str,
    pub(super) kind: String,
    pub(super) default: Option<&'static str>,
    pub(super) doc: String,
}

impl<'a> Package<'a> {
    pub(super) fn new(client: &'a Client, info: &'a PackageInfo) -> Self {
        let mut dicts = BTreeSet::new();
        let calls = client.classes.values().flat_map(|class| &class.calls);
        let mut open: Vec<Type> = calls
            .flat_map(|call| clients::flattened_arguments(call))
            .map(|field| field.kind)
            .collect();
        while let Some(kind) = open.pop() {
            match kind {
                Type::Optional(inner)
                | Type::Patch(inner)
                | Type::List(inner)
                | Type::Map(inner) => open.push(*inner),
                Type::Record(record) => {
                    let record = record();
                    if record.input.is_some() && dicts.insert(record.name) {
                        open.extend(record.fields.iter().map(|field| field.kind));
                    }
                }
                _ => {}
            }
        }

        let mut files = BTreeMap::new();
        for choices in client.choices.values() {
            let file = clients::file_for_module(choices.module);
            files.insert(choices.name.to_owned(), file);
            if let Some([_, constants]) = ENUM_CONSTANT_CLASSES
                .iter()
                .find(|[of, _]| *of == choices.name)
            {
                files.insert((*constants).to_owned(), file);
            }
            if has_distinct_api_names(choices) {
                files.insert(format!("{}Name", choices.name), file);
            }
        }

        for record in client.records.values() {
            if record.input.is_none() || dicts.contains(record.name) {
                files.insert(
                    record.name.to_owned(),
                    clients::file_for_module(record.module),
                );
            }
        }

        for (name, class) in &client.classes {
            for is_async in [false, true] {
                files.insert(class_name(name, is_async), defining_module(class));
            }
        }

        Self {
            client,
            info,
            dicts,
            files,
        }
    }

    pub(super) fn key_doc(&self, key: &Field) -> Result<String, String> {
        let text = self.translate_doc(key.doc)?.text;
        Ok(match key.of {
            _ if !text.is_empty() => text,
            [record, ..] => format!("The identifier of the `{}`.", record().name),
            [] => "The object's identifier.".to_owned(),
        })
    }

    /// Converts a call option to a keyword parameter.
    pub(super) fn option_to_parameter(
        &self,
        field: &'static Field,
        filter: bool,
        keeps_omitted: bool,
    ) -> Result<Parameter, String> {
        let mut kind = self.argument_type(field);
        let mut doc = self.translate_doc(field.doc)?.text;
        let default = match field.kind {
            Type::Patch(_) => {
                if !NEVER_CLEARED.contains(&field.name) {
                    doc += " `None` clears it.";
                }
                kind += " | None";
                Some("KEEP")
            }
            Type::Optional(_) if filter => Some("ANY"),
            Type::Boolean if keeps_omitted => {
                kind += " | None";
                Some("None")
            }
            Type::Boolean => Some("False"),
            _ if is_required(&field.kind) => None,
            _ => {
                kind += " | None";
                Some("None")
            }
        };
        Ok(Parameter {
            name: field.name,
            kind,
            default,
            doc,
        })
    }

    /// Returns the Python type of a result. Inside a model (`within`), secrets are masked strings.
    pub(super) fn result_type(&self, kind: &Type, is_async: bool, within: bool) -> String {
        let inner = |kind: &Type| self.result_type(kind, is_async, within);
        match kind {
            Type::Nothing => "None".to_owned(),
            Type::Boolean => "bool".to_owned(),
            Type::Integer | Type::Count => "int".to_owned(),
            Type::Number | Type::Duration => "float".to_owned(),
            Type::Secret if !within => "Secret[str]".to_owned(),
            Type::Secrets if !within => "Secret[dict[str, Any]]".to_owned(),
            Type::Bytes if !within => "bytes".to_owned(),
            Type::Text | Type::Key | Type::CommaList | Type::Bytes | Type::Secret => {
                "str".to_owned()
            }
            Type::Secrets => "dict[str, str]".to_owned(),
            Type::Time => "datetime".to_owned(),
            Type::Optional(kind) | Type::Patch(kind) => format!("{} | None", inner(kind)),
            Type::List(kind) => format!("list[{}]", inner(kind)),
            Type::Elements(kind) => format!("List[{}]", inner(kind)),
            Type::Pages(kind) if is_async => format!("AsyncPages[{}]", inner(kind)),
            Type::Pages(kind) => format!("Pages[{}]", inner(kind)),
            Type::Map(kind) => format!("dict[str, {}]", inner(kind)),
            Type::Record(record) => record().name.to_owned(),
            Type::OneOf(records) => {
                let names: Vec<_> = records.iter().map(|(_, record)| record().name).collect();
                let mut unique = Vec::new();
                for name in names {
                    if !unique.contains(&name) {
                        unique.push(name);
                    }
                }
                unique.join(" | ")
            }
            Type::Choice(choices) => choices().name.to_owned(),
            _ => "Any".to_owned(),
        }
    }

    /// The type of an argument, without `None`.
    pub(super) fn argument_type(&self, field: &Field) -> String {
        let (kind, list) = match field.kind.required().0 {
            Type::List(kind) => (kind.required().0, true),
            kind => (kind, false),
        };
        let mut one = self.input_type(kind);
        for model in clients::accepted_models(self.client, field) {
            one += &format!(" | {}", model.name);
        }
        if let Some(reference) = clients::shorthand_of(kind) {
            one += " | str";
            let models = clients::accepted_models(self.client, reference).into_iter();
            for model in models
                .filter(|model| !palette_client::Client::MODELS_WITH_SETTINGS.contains(&model.name))
            {
                one += &format!(" | {}", model.name);
            }
        }
        match (list, kind) {
            (false, _) => one,
            (true, Type::Record(_)) => format!("Sequence[{one}]"),
            (true, _) => format!("{one} | Sequence[{one}]"),
        }
    }

    fn input_type(&self, kind: &Type) -> String {
        match kind {
            Type::Key => "int | str".to_owned(),
            Type::Time => "datetime | str".to_owned(),
            Type::Duration => "float | timedelta".to_owned(),
            Type::Secret => "str | Secret[str]".to_owned(),
            Type::Secrets => "Mapping[str, Any]".to_owned(),
            Type::Bytes => "str | bytes".to_owned(),
            Type::CommaList => "str | Sequence[str]".to_owned(),
            Type::Map(kind) => format!("Mapping[str, {}]", self.input_type(kind)),
            Type::List(kind) => format!("Sequence[{}]", self.input_type(kind)),
            Type::Optional(kind) => format!("{} | None", self.input_type(kind)),
            Type::Choice(choices) if has_distinct_api_names(choices()) => {
                format!("{}Name", choices().name)
            }
            // Type checkers infer a `TypedDict` only from a dict literal, so also accept any mapping.
            Type::Record(record) if record().input.is_some() => {
                format!("{} | Mapping[str, Any]", record().name)
            }
            other => self.result_type(other, false, true),
        }
    }

    pub(super) fn translate_doc(&self, doc: &str) -> Result<clients::TranslatedDoc, String> {
        let translated = clients::translate_doc(doc, &|target| self.link_name(target))?;
        Ok(clients::TranslatedDoc {
            text: self.translate_member_paths(&translated.text),
            errors: translated
                .errors
                .map(|errors| self.translate_member_paths(&errors)),
        })
    }

    /// Rewrites `Type::member` in code spans to Python syntax. An option field becomes a bare argument name.
    fn translate_member_paths(&self, text: &str) -> String {
        let mut parts: Vec<String> = text.split('`').map(str::to_owned).collect();
        for code in parts.iter_mut().skip(1).step_by(2) {
            if let Some((of, member)) = code.split_once("::") {
                let options = self
                    .client
                    .records
                    .get(of)
                    .is_some_and(|record| record.input.is_some());
                *code = if options {
                    member.to_owned()
                } else {
                    format!("{of}.{member}")
                };
            }
        }
        parts.join("`")
    }

    /// Returns the Python name of a rustdoc link target.
    fn link_name(&self, target: &str) -> Option<String> {
        if let Some(kind) = target.strip_prefix("ErrorKind::") {
            let kind = ErrorKind::ALL
                .iter()
                .find(|known| format!("{known:?}") == kind)?;
            return Some(format!("`{}`", error_class_name(*kind)));
        }
        let (of, member) = match target.split_once("::") {
            Some((of, member)) => (of, Some(member)),
            None => (target, None),
        };
        let class = self.client.classes.get(of);
        let record = self.client.records.get(of);
        let known = match member {
            None => class.is_some() || record.is_some() || self.client.choices.contains_key(of),
            Some(member) => {
                class.is_some_and(|class| class.calls.iter().any(|call| call.function == member))
                    || record.is_some_and(|record| {
                        record.fields.iter().any(|field| field.name == member)
                    })
                    || EXTENDED_MODELS.contains(&(self.client.module, of))
                    || target == "List::unreadable"
            }
        };
        known.then(|| match member {
            Some(member) => format!("`{of}.{member}`"),
            None => format!("`{of}`"),
        })
    }
}

pub(super) fn error_class_name(kind: ErrorKind) -> String {
    let name = format!("{kind:?}");
    let ending = if name.ends_with("Error") { "" } else { "Error" };
    name + ending
}

pub(super) fn class_name(name: &str, is_async: bool) -> String {
    let before = if is_async { "Async" } else { "" };
    format!("{before}{name}")
}

/// Returns the module that defines the class.
pub(super) fn defining_module(class: &Class) -> &'static str {
    match class.accessor {
        Some(_) => class.file,
        None => "client",
    }
}

pub(super) fn is_required(kind: &Type) -> bool {
    !matches!(
        kind,
        Type::Optional(_) | Type::Patch(_) | Type::List(_) | Type::Map(_) | Type::Boolean
    )
}

/// Fails if the name is reserved in the generated Python code.
pub(super) fn reject_reserved_name(of: &str, name: &str) -> Result<(), String> {
    const RESERVED: &[&str] = &[
        "and", "as", "assert", "async", "await", "break", "class", "continue", "def", "del",
        "elif", "else", "except", "finally", "for", "from", "global", "if", "import", "in", "is",
        "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while", "with",
        "yield", "self",
    ];
    // Annotations are qualified with the package names, so those must not be shadowed.
    if RESERVED.contains(&name) || ["maas", "palette"].contains(&name) {
        return Err(format!("{of}: `{name}` cannot be a name in Python"));
    }
    Ok(())
}
