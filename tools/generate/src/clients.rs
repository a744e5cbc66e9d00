//! Collects the client metadata that the Python and TypeScript generators use.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::definition::Property;
use sdk_transport::definition::{Block, Choice, Choices, Definition, Field, Record, Type};

/// The metadata of one client: its classes, and all their argument and result types.
pub(crate) struct Client {
    /// The module name in the language bindings, such as `maas`.
    pub(crate) module: &'static str,
    /// The classes by name. The class `Client` holds the top-level calls.
    pub(crate) classes: BTreeMap<&'static str, Class>,
    /// The response models and option structs, by name.
    pub(crate) records: BTreeMap<&'static str, &'static Record>,
    /// The enums, by name.
    pub(crate) choices: BTreeMap<&'static str, &'static Choices>,
}

/// A generated class whose methods are API calls.
#[derive(Default)]
pub(crate) struct Class {
    /// The client method or property that returns an instance of the class.
    pub(crate) accessor: Option<&'static str>,
    /// The name of the resource's file, such as `machine`.
    pub(crate) file: &'static str,
    /// The class's doc comment.
    pub(crate) doc: &'static str,
    /// The key fields that identify a handle's object.
    pub(crate) keys: &'static [Field],
    /// The public calls, in the order of their definition.
    pub(crate) calls: Vec<&'static Definition>,
}

/// Returns the metadata of the MAAS and Palette clients.
pub(crate) fn all_clients() -> Vec<Client> {
    vec![
        collect_client_metadata("maas", maas_client::CALLS),
        collect_client_metadata("palette", palette_client::CALLS),
    ]
}

/// Returns the output file for a Rust module, such as `machine` for `maas_client::machine::status`.
pub(crate) fn file_for_module(module: &'static str) -> &'static str {
    module.split("::").nth(1).unwrap_or("client")
}

fn collect_client_metadata<C>(
    module: &'static str,
    blocks: &'static [&'static Block<C>],
) -> Client {
    let mut client = Client {
        module,
        classes: BTreeMap::new(),
        records: BTreeMap::new(),
        choices: BTreeMap::new(),
    };
    for block in blocks {
        let class = client.classes.entry(block.class).or_default();
        if block.accessor.is_some() {
            class.accessor = block.accessor;
            class.file = file_for_module(block.module);
            class.doc = block.doc;
            class.keys = block.keys;
        }
        let calls = block.calls.iter().map(|entry| &entry.definition);
        class.calls.extend(calls.filter(|call| call.public));
    }

    let mut types = Vec::new();
    for class in client.classes.values() {
        types.extend(class.keys.iter().flat_map(field_types));
        for call in &class.calls {
            types.push(call.answer);
            types.extend(call.arguments.iter().flat_map(field_types));
        }
    }

    while let Some(kind) = types.pop() {
        match kind {
            Type::Optional(inner)
            | Type::Patch(inner)
            | Type::List(inner)
            | Type::Elements(inner)
            | Type::Pages(inner)
            | Type::Map(inner) => types.push(*inner),
            Type::Record(record) => {
                let record = record();
                if client.records.insert(record.name, record).is_none() {
                    types.extend(record.fields.iter().flat_map(field_types));
                }
            }
            Type::OneOf(records) => {
                types.extend(records.iter().map(|(_, record)| Type::Record(*record)));
            }
            Type::Choice(choices) => {
                let choices = choices();
                client.choices.insert(choices.name, choices);
            }
            _ => {}
        }
    }

    client
}

fn field_types(field: &Field) -> impl Iterator<Item = Type> + use<> {
    let objects = field.of.iter().map(|record| Type::Record(*record));
    objects.chain([field.kind])
}

/// Returns whether arguments accept other names for an enum's values than their display labels.
pub(crate) fn has_distinct_api_names(choices: &Choices) -> bool {
    choices
        .values
        .iter()
        .any(|value| argument_name(choices, value) != value.label)
}

/// Returns the name that arguments accept besides a value's display label.
pub(crate) fn argument_name(choices: &Choices, value: &Choice) -> &'static str {
    // Documents and the engine have their own words for the strategies.
    match (choices.name, value.constant) {
        ("UpdateStrategyType", "ExpandFirst") => "expand_first",
        ("UpdateStrategyType", "ContractFirst") => "contract_first",
        ("UpdateStrategyType", "Custom") => "custom",
        _ => value.name,
    }
}

/// Returns the reference that callers can pass in place of these options, such as the `uid` of a profile's options.
pub(crate) fn shorthand_of(kind: &Type) -> Option<&'static Field> {
    let Type::Record(record) = kind else {
        return None;
    };
    let name = record().text.filter(|_| record().input.is_some())?;
    record().fields.iter().find(|field| field.name == name)
}

/// Returns the models that callers can pass instead of a key, such as a cluster or its summary. Generic references
/// and nested objects also work at run time, but are omitted from the types.
pub(crate) fn accepted_models(client: &Client, field: &Field) -> Vec<&'static Record> {
    let models = client.records.values().copied().filter(|model| {
        model.input.is_none()
            && !model.names_any
            && (model.key.is_some() || !model.names.is_empty())
    });
    models
        .filter(|model| field.of.iter().any(|record| record().takes(model)))
        .collect()
}

/// Returns a call's arguments, with option structs flattened into their fields.
pub(crate) fn flattened_arguments(call: &Definition) -> Vec<&'static Field> {
    let mut all = Vec::new();
    for argument in call.arguments {
        match argument.kind {
            Type::Record(record) if record().input.is_some() => all.extend(record().fields),
            _ => all.push(argument),
        }
    }
    all
}

/// Returns an error message for each argument name that is duplicated after options are flattened.
pub(crate) fn name_conflicts(client: &Client) -> Vec<String> {
    let mut conflicts = Vec::new();
    for (name, class) in &client.classes {
        for call in &class.calls {
            // The Python or TypeScript binding adds these arguments to every call.
            let mut seen = BTreeSet::from(["timeout", "signal"]);
            seen.extend(class.keys.iter().map(|key| key.name));
            for argument in flattened_arguments(call) {
                if !seen.insert(argument.name) {
                    conflicts.push(format!(
                        "{name}::{}: `{}` comes twice",
                        call.function, argument.name
                    ));
                }
            }
        }
    }
    conflicts
}

/// A doc comment translated for a language binding, with the `# Errors` section split off.
pub(crate) struct TranslatedDoc {
    /// The description, in Markdown.
    pub(crate) text: String,
    /// The text of the `# Errors` section.
    pub(crate) errors: Option<String>,
}

/// Translates a doc comment. `name` maps a link target, such as `ErrorKind::NotFound`, to its name in the binding.
pub(crate) fn translate_doc(
    doc: &str,
    name: &dyn Fn(&str) -> Option<String>,
) -> Result<TranslatedDoc, String> {
    let (text, errors) = match doc.split_once("# Errors") {
        Some((text, errors)) => (text, Some(errors)),
        None => (doc, None),
    };
    // Drop the Rust code examples.
    let text = text.split("```").step_by(2).collect::<String>();
    Ok(TranslatedDoc {
        text: translate_links(text.trim(), name)?,
        errors: errors
            .map(|errors| translate_links(errors.trim(), name))
            .transpose()?,
    })
}

fn translate_links(text: &str, name: &dyn Fn(&str) -> Option<String>) -> Result<String, String> {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("[`") {
        let (shown, after) = after
            .split_once("`]")
            .ok_or_else(|| format!("an unfinished link in: {text}"))?;
        let (target, after) = crate::prose::split_link_target(after).unwrap_or((shown, after));
        let target = target.trim_start_matches("crate::");
        let translated = name(target)
            .ok_or_else(|| format!("a link to {target}, which has no name elsewhere"))?;
        out.push_str(before);
        out.push_str(&translated);
        rest = after;
    }
    out.push_str(rest);
    Ok(out)
}

/// Returns a model's field aliases, each with its path, such as `metadata.name`, and the target field.
pub(crate) fn field_aliases(record: &Record) -> Vec<(&'static str, String, &'static Field)> {
    if record.input.is_some() {
        return Vec::new();
    }

    let names = record.other_names().into_iter();
    names
        .filter_map(|(name, place)| Some((name, place.replace('/', "."), record.field_at(place)?)))
        .collect()
}

/// Returns a model's computed properties.
pub(crate) fn properties(record: &Record) -> impl Iterator<Item = &'static Property> {
    maas_client::properties::all_of(record).chain(palette_client::properties::all_of(record))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the private calls whose errors would name an operation that users cannot call.
    fn misnamed_calls<C>(blocks: &[&Block<C>]) -> Vec<&'static str> {
        let calls = Vec::from_iter(
            blocks
                .iter()
                .flat_map(|it| it.calls)
                .map(|it| &it.definition),
        );
        // The bindings implement `borrow` themselves.
        let is_callable = |name: &str| {
            name == "machine.borrow" || calls.iter().any(|it| it.public && it.name == name)
        };
        let entry_points = calls
            .iter()
            .filter(|it| !it.public && it.operation.is_none());
        entry_points
            .map(|it| it.name)
            .filter(|it| !is_callable(it))
            .collect()
    }

    #[test]
    fn argument_errors_name_a_public_call() {
        assert_eq!(misnamed_calls(maas_client::CALLS), [""; 0]);
        assert_eq!(misnamed_calls(palette_client::CALLS), [""; 0]);
    }
}
