//! The clients as values, gathered for the languages that are generated from them.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::definition::{Block, Choices, Definition, Field, Record, Type};

/// One client: its classes of calls, and every type that they take or answer.
pub(crate) struct Client {
    /// The module in other languages, e.g. `maas`.
    pub(crate) module: &'static str,
    /// By name; `Client` holds the calls of the client itself.
    pub(crate) classes: BTreeMap<&'static str, Class>,
    /// What servers send and calls take, by name.
    pub(crate) records: BTreeMap<&'static str, &'static Record>,
    /// Types with named values, by name.
    pub(crate) choices: BTreeMap<&'static str, &'static Choices>,
}

/// A class of calls.
#[derive(Default)]
pub(crate) struct Class {
    /// The client's method or attribute that gives it.
    pub(crate) accessor: Option<&'static str>,
    /// The noun's file, e.g. `machine`.
    pub(crate) file: &'static str,
    /// What it is for.
    pub(crate) doc: &'static str,
    /// What names the one object that its calls are about.
    pub(crate) keys: &'static [Field],
    /// The public calls, in the order of their definition.
    pub(crate) calls: Vec<&'static Definition>,
}

/// All clients.
pub(crate) fn all() -> Vec<Client> {
    vec![
        client("maas", maas_client::CALLS),
        client("palette", palette_client::CALLS),
    ]
}

/// The file of what a Rust module defines: `maas_client::machine::status` is `machine`.
pub(crate) fn file(module: &'static str) -> &'static str {
    module.split("::").nth(1).unwrap_or("client")
}

fn client<C>(module: &'static str, blocks: &'static [&'static Block<C>]) -> Client {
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
            class.file = file(block.module);
            class.doc = block.doc;
            class.keys = block.keys;
        }
        let calls = block.calls.iter().map(|entry| &entry.definition);
        class.calls.extend(calls.filter(|call| call.public));
    }
    let mut types = Vec::new();
    for class in client.classes.values() {
        types.extend(class.keys.iter().flat_map(of_field));
        for call in &class.calls {
            types.push(call.answer);
            types.extend(call.arguments.iter().flat_map(of_field));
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
                    types.extend(record.fields.iter().flat_map(of_field));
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

fn of_field(field: &Field) -> impl Iterator<Item = Type> + use<> {
    let objects = field.of.iter().map(|record| Type::Record(*record));
    objects.chain([field.kind])
}

/// Whether calls take more names for a value than what people see.
pub(crate) fn takes_names(choices: &Choices) -> bool {
    choices.values.iter().any(|value| value.name != value.label)
}

/// The arguments of a call one by one: the fields of its options stand beside the others.
pub(crate) fn arguments(call: &Definition) -> Vec<&'static Field> {
    let mut all = Vec::new();
    for argument in call.arguments {
        match argument.kind {
            Type::Record(record) if record().input.is_some() => all.extend(record().fields),
            _ => all.push(argument),
        }
    }
    all
}

/// What is wrong with the definitions as a whole: names that clash where all arguments stand side by side.
pub(crate) fn mistakes(client: &Client) -> Vec<String> {
    let mut mistakes = Vec::new();
    for (name, class) in &client.classes {
        for call in &class.calls {
            // What every call takes beside its own arguments, in one language or the other.
            let mut seen = BTreeSet::from(["timeout", "signal"]);
            seen.extend(class.keys.iter().map(|key| key.name));
            for argument in arguments(call) {
                if !seen.insert(argument.name) {
                    mistakes.push(format!(
                        "{name}::{}: `{}` comes twice",
                        call.function, argument.name
                    ));
                }
            }
        }
    }
    mistakes
}

/// Documentation without Rust: links become names in another language, and the part about errors stands alone.
pub(crate) struct Told {
    /// What it is or does; Markdown.
    pub(crate) text: String,
    /// Which errors it gives, and when.
    pub(crate) errors: Option<String>,
}

/// Translates documentation. `name` gives the other language's name of what a link leads to, such as
/// `MachineHandle::wait_deployed` or `ErrorKind::NotFound`.
pub(crate) fn told(doc: &str, name: &dyn Fn(&str) -> Option<String>) -> Result<Told, String> {
    let (text, errors) = match doc.split_once("# Errors") {
        Some((text, errors)) => (text, Some(errors)),
        None => (doc, None),
    };
    // An example in Rust is no example elsewhere.
    let text = text.split("```").step_by(2).collect::<String>();
    Ok(Told {
        text: links(text.trim(), name)?,
        errors: errors
            .map(|errors| links(errors.trim(), name))
            .transpose()?,
    })
}

fn links(text: &str, name: &dyn Fn(&str) -> Option<String>) -> Result<String, String> {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("[`") {
        let (shown, after) = after
            .split_once("`]")
            .ok_or_else(|| format!("an unfinished link in: {text}"))?;
        let (target, after) = match after
            .strip_prefix('(')
            .and_then(|rest| rest.split_once(')'))
        {
            Some((target, after)) => (target, after),
            None => (shown, after),
        };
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

/// The other names of a model's fields: each with the way to it, such as `metadata.name`, and the field there.
pub(crate) fn other_names(record: &Record) -> Vec<(&'static str, String, &'static Field)> {
    let names = record.other_names().into_iter();
    let names = names.filter(|_| record.input.is_none());
    names
        .filter_map(|(name, place)| Some((name, place.replace('/', "."), record.field_at(place)?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::root;

    /// `boot_source` becomes `BootSource`.
    fn camel(name: &str) -> String {
        let words = name.split('_').filter(|word| !word.is_empty());
        let words = words.map(|word| word[..1].to_uppercase() + &word[1..]);
        words.collect()
    }

    #[test]
    fn options_have_the_names_that_people_guess() {
        for client in all() {
            let path = format!("{}-client/src/option_names.rs", client.module);
            let names = fs::read_to_string(root().join(path)).unwrap();
            let calls = client.classes.values().flat_map(|class| &class.calls);
            for call in calls.filter(|call| ["create", "update"].contains(&call.function)) {
                let noun = call.name.split('.').next().unwrap_or_default();
                let guess = format!("{}{}Options", camel(call.function), camel(noun));
                for argument in call.arguments {
                    let Type::Record(record) = argument.kind else {
                        continue;
                    };
                    let name = record().name;
                    let alias = format!("{name} as {guess}");
                    let is_known = name == guess || names.contains(&alias);
                    assert!(is_known, "{}-client lacks `{alias}`", client.module);
                }
            }
        }
    }
}
