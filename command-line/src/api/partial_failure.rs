//! What an answer says was not done: machines that failed, and things that were not found.
//!
//! The answer is written as it is. These sentences go to standard error, and the command ends with 1.

use std::collections::BTreeSet;

use sdk_transport::Error;
use sdk_transport::definition::{Definition, Field, Record, Type};
use serde_json::{Map, Value};

use crate::api::machine_names::{Typed, names_nodes};

/// A call with what it was given.
pub(crate) struct Asked<'a> {
    pub(crate) keys: &'static [Field],
    pub(crate) call: &'static Definition,
    pub(crate) given: &'a Map<String, Value>,
    pub(crate) typed: &'a Typed,
    /// Whether a deletion may find nothing.
    pub(crate) ignores_not_found: bool,
}

impl Asked<'_> {
    /// A sentence for each thing that was not done.
    pub(crate) fn not_done(&self, answer: &Value) -> Vec<String> {
        match (&self.call.answer, answer) {
            (_, Value::Array(rows)) => self.rows_not_done(rows),
            (_, Value::Bool(false)) if deletes(self.call) && !self.ignores_not_found => {
                vec![format!("{}: not found", self.name())]
            }
            (Type::Optional(_), Value::Null) if changes(self.call) => {
                vec![format!("{}: nothing was done", self.name())]
            }
            (_, Value::Object(fields)) => {
                let missing = self.missing(|id| fields.contains_key(id));
                failures(fields).chain(missing).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The same for a list.
    pub(crate) fn rows_not_done(&self, rows: &[Value]) -> Vec<String> {
        let ids = rows.iter().filter_map(|row| match row {
            Value::Object(row) => row.get("system_id")?.as_str(),
            id => id.as_str(),
        });
        let ids: BTreeSet<&str> = ids.collect();
        let missing = self.missing(|id| ids.contains(id));
        if !tells_outcomes(&self.call.answer) {
            return missing.collect();
        }
        let failed = rows.iter().filter_map(|row| {
            let id = row["system_id"].as_str().unwrap_or_default();
            let name = row["hostname"].as_str();
            let name = name.unwrap_or_else(|| self.typed.name(id));
            match (row["code"].as_str(), row["message"].as_str()) {
                (Some(code), message) => Some(format!("{name}: {}", message.unwrap_or(code))),
                (None, _) if row["unchanged"] == true && !self.ignores_not_found => {
                    Some(format!("{name}: not found"))
                }
                (None, _) => None,
            }
        });
        failed.chain(missing).collect()
    }

    /// The machines that the call is about and its answer does not mention.
    fn missing<'a>(
        &'a self,
        is_mentioned: impl Fn(&str) -> bool + 'a,
    ) -> impl Iterator<Item = String> + 'a {
        let arguments = self.call.arguments.iter();
        let lists = arguments.filter(|argument| {
            names_nodes(argument) && matches!(argument.kind.required().0, Type::List(_))
        });
        let ids = lists.filter_map(|argument| self.given.get(argument.name)?.as_array());
        let ids = ids.flatten().filter_map(Value::as_str);
        ids.filter(move |id| !is_mentioned(id))
            .map(|id| format!("{}: not found, or nothing was done", self.typed.name(id)))
    }

    /// What the call is about, as it was typed, and never a secret: the last of the things that stand in its address, not what is made there.
    pub(crate) fn name(&self) -> String {
        self.typed_name(self.named().next_back())
    }

    /// What the server has not found: the thing whose kind it names, such as `No Fabric matches the given query`.
    pub(crate) fn missing_name(&self, error: &Error) -> String {
        let kind = error.message().strip_prefix("No ").unwrap_or_default();
        let kind = kind.split_whitespace().next().unwrap_or_default();
        let is_it = |field: &&Field| {
            let mut records = field.of.iter().map(|record| record());
            let is_node = kind == "Node" && names_nodes(field);
            is_node || records.any(|record| record.name == kind)
        };
        let meant = self.named().find(is_it);
        self.typed_name(meant.or_else(|| self.named().next_back()))
    }

    /// What the call names: its keys, and what is there already.
    fn named(&self) -> impl DoubleEndedIterator<Item = &'static Field> {
        let path = self.call.operation.as_ref().map_or("", |call| call.path);
        let fields = self.keys.iter().chain(self.call.arguments);
        let fields = fields.filter(|field| {
            let kind = field.kind.required().0;
            matches!(kind, Type::Text | Type::Integer | Type::Count | Type::Key)
                && self.given.contains_key(field.name)
        });
        let all: Vec<&Field> = fields.collect();
        let is_in_path = |field: &&&Field| {
            let (plain, long) = (
                format!("{{{}}}", field.name),
                format!("{{+{}}}", field.name),
            );
            path.contains(&plain) || path.contains(&long)
        };
        let is_there = |field: &&&Field| {
            !field.of.is_empty() || self.keys.iter().any(|key| std::ptr::eq(key, **field))
        };
        let mut named: Vec<&Field> = all.iter().filter(is_in_path).copied().collect();
        if named.is_empty() {
            named = all.iter().filter(is_there).copied().collect();
        }
        let named = if named.is_empty() { all } else { named };
        named.into_iter()
    }

    fn typed_name(&self, field: Option<&Field>) -> String {
        match field.and_then(|field| self.given.get(field.name)) {
            Some(Value::String(name)) => self.typed.name(name).to_owned(),
            Some(other) => other.to_string(),
            None => self.call.name.to_owned(),
        }
    }
}

/// Whether the call removes what it names.
pub(crate) fn deletes(call: &Definition) -> bool {
    call.function == "delete" || call.function.starts_with("delete_")
}

fn changes(call: &Definition) -> bool {
    let operation = call.operation.as_ref();
    operation.is_some_and(|operation| operation.method != "GET" && !operation.reads)
}

/// Whether each element of the answer says what became of one machine.
fn tells_outcomes(answer: &Type) -> bool {
    let Type::List(Type::Record(record)) = answer.required().0 else {
        return false;
    };
    let has = |name| has_optional(record(), name);
    has("code") && has("message")
}

fn has_optional(record: &Record, name: &str) -> bool {
    let mut fields = record.fields.iter();
    fields.any(|field| field.name == name && field.kind.required().1)
}

/// What Palette says of a deletion of several things.
fn failures(answer: &Map<String, Value>) -> impl Iterator<Item = String> + '_ {
    let failures = answer.get("failures").and_then(Value::as_array);
    failures.into_iter().flatten().map(|failure| {
        let text = |name: &str| failure[name].as_str().unwrap_or_default();
        format!("{}: {}", text("name"), text("message"))
    })
}

#[cfg(test)]
mod tests {
    use sdk_transport::definition::Api;

    use super::*;

    fn calls<A: Api>(is_it: fn(&Definition) -> bool) -> Vec<String> {
        let blocks = A::BLOCKS.iter();
        let calls = blocks.flat_map(|block| block.calls.iter().map(move |call| (block, call)));
        let calls = calls.filter(|(_, call)| call.definition.public && is_it(&call.definition));
        let name = |block: &str, call: &str| format!("{block}.{call}");
        calls
            .map(|(block, call)| name(block.class, call.definition.function))
            .collect()
    }

    #[test]
    fn these_calls_tell_what_became_of_each_machine() {
        let told = calls::<maas_client::Client>(|call| tells_outcomes(&call.answer));
        assert_eq!(
            told,
            [
                "Machines.plan_each",
                "Machines.apply_each",
                "Machines.commission_each",
                "Machines.test_each",
                "Machines.deploy_each",
                "Machines.release_each",
                "Machines.delete_each",
            ]
        );
        let told = calls::<palette_client::Client>(|call| tells_outcomes(&call.answer));
        assert!(told.is_empty(), "{told:?}");
    }

    #[test]
    fn only_what_cannot_be_switched_answers_nothing() {
        let is_it = |call: &Definition| matches!(call.answer, Type::Optional(_)) && changes(call);
        assert_eq!(
            calls::<maas_client::Client>(is_it),
            ["MachineHandle.power_off", "RackControllers.power_off"]
        );
        assert!(calls::<palette_client::Client>(is_it).is_empty());
    }
}
