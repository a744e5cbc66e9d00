//! Detects failures inside a successful response, such as machines that failed or were not found.
//!
//! The response is printed unchanged. The failures go to standard error, and the command exits with status 1.

use std::collections::BTreeSet;

use sdk_transport::definition::{Definition, Field, Record, Type};
use sdk_transport::{Error, ErrorKind, Report};
use serde_json::{Map, Value};

use crate::api::machine_display_names::{MachineNames, argument_refers_to_maas_node};

/// An API call and its arguments.
pub(crate) struct CallRequest<'a> {
    pub(crate) keys: &'static [Field],
    pub(crate) call: &'static Definition,
    pub(crate) given: &'a Map<String, Value>,
    pub(crate) machine_names: &'a MachineNames,
    pub(crate) ignores_not_found: bool,
}

impl CallRequest<'_> {
    /// Returns an error for each failure in the response.
    pub(crate) fn find_partial_failures(&self, response: &Value) -> Vec<Report> {
        match (&self.call.answer, response) {
            (_, Value::Array(rows)) => self.find_failed_machines_in_list_response(rows),
            (_, Value::Bool(false)) if is_delete_call(self.call) && !self.ignores_not_found => {
                vec![not_found(&self.target_display_name())]
            }
            // `power_off` is the only such call.
            (Type::Optional(_), Value::Null) if is_mutating_call(self.call) => {
                let name = self.target_display_name();
                let message = format!("cannot power off {name}: its power type is `manual`");
                vec![Report::error("", message)]
            }
            (_, Value::Object(fields)) => {
                let missing =
                    self.find_machines_missing_from_response(|id| fields.contains_key(id));
                extract_batch_delete_failures(fields)
                    .chain(missing)
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns an error for each failed or missing machine in a list response.
    pub(crate) fn find_failed_machines_in_list_response(&self, rows: &[Value]) -> Vec<Report> {
        let ids = rows.iter().filter_map(|row| match row {
            Value::Object(row) => row.get("system_id")?.as_str(),
            id => id.as_str(),
        });
        let ids: BTreeSet<&str> = ids.collect();
        // MAAS omits the machines that were Ready already, and rejects unknown ones.
        let omits_unchanged = self.call.function == "release_many";
        let missing =
            self.find_machines_missing_from_response(|id| omits_unchanged || ids.contains(id));
        if !response_has_per_machine_outcomes(&self.call.answer) {
            return missing.collect();
        }

        let failed = rows.iter().filter_map(|row| {
            let id = row["system_id"].as_str().unwrap_or_default();
            let name = row["hostname"].as_str();
            let name = name.unwrap_or_else(|| self.machine_names.display_name(id));
            match (row["code"].as_str(), row["message"].as_str()) {
                (Some(code), message) => {
                    // The message starts with the code, which the report shows at the end.
                    let message = message.unwrap_or("failed");
                    let message = message
                        .strip_prefix(&format!("{code}: "))
                        .unwrap_or(message);
                    Some(Report::error(code, format!("{name}: {message}")))
                }
                (None, _) if row["unchanged"] == true && !self.ignores_not_found => {
                    Some(not_found(name))
                }
                (None, _) => None,
            }
        });
        failed.chain(missing).collect()
    }

    /// Returns an error for each requested machine that the response does not mention.
    fn find_machines_missing_from_response<'a>(
        &'a self,
        is_mentioned: impl Fn(&str) -> bool + 'a,
    ) -> impl Iterator<Item = Report> + 'a {
        let arguments = self.call.arguments.iter();
        let lists = arguments.filter(|argument| {
            argument_refers_to_maas_node(argument)
                && matches!(argument.kind.required().0, Type::List(_))
        });
        let ids = lists.filter_map(|argument| self.given.get(argument.name)?.as_array());
        let ids = ids.flatten().filter_map(Value::as_str);
        ids.filter(move |id| !is_mentioned(id)).map(|id| {
            let name = self.machine_names.display_name(id);
            Report::error("", format!("{name} was not found, or MAAS skipped it"))
        })
    }

    /// Returns the name of the call's target as the user typed it. This is the last identifying argument, so it is
    /// never a secret.
    pub(crate) fn target_display_name(&self) -> String {
        self.format_argument_value(self.arguments_that_identify_the_target().next_back())
    }

    /// Returns the name of the resource that an error such as `No Fabric matches the given query` refers to.
    pub(crate) fn resource_name_for_not_found_error(&self, error: &Error) -> String {
        let kind = error.message().strip_prefix("No ").unwrap_or_default();
        let kind = kind.split_whitespace().next().unwrap_or_default();
        let is_match = |field: &&Field| {
            let mut records = field.of.iter().map(|record| record());
            let is_node = kind == "Node" && argument_refers_to_maas_node(field);
            is_node || records.any(|record| record.name == kind)
        };
        let matching = self.arguments_that_identify_the_target().find(is_match);
        self.format_argument_value(
            matching.or_else(|| self.arguments_that_identify_the_target().next_back()),
        )
    }

    /// Returns the arguments that identify existing objects: path parameters, or else keys and references, or else all
    /// text and integer arguments.
    fn arguments_that_identify_the_target(
        &self,
    ) -> impl DoubleEndedIterator<Item = &'static Field> {
        let path = self.call.operation.as_ref().map_or("", |call| call.path);
        let fields = self.keys.iter().chain(self.call.arguments);
        let fields = fields.filter(|field| {
            let kind = field.kind.required().0;
            matches!(kind, Type::Text | Type::Integer | Type::Count | Type::Key)
                && self.given.contains_key(field.name)
        });
        let all: Vec<&Field> = fields.collect();
        let is_in_path = |field: &&&Field| {
            let plain = format!("{{{}}}", field.name);
            let long = format!("{{+{}}}", field.name);
            path.contains(&plain) || path.contains(&long)
        };
        let is_reference = |field: &&&Field| {
            !field.of.is_empty() || self.keys.iter().any(|key| std::ptr::eq(key, **field))
        };
        let mut named: Vec<&Field> = all.iter().filter(is_in_path).copied().collect();
        if named.is_empty() {
            named = all.iter().filter(is_reference).copied().collect();
        }
        let named = if named.is_empty() { all } else { named };
        named.into_iter()
    }

    fn format_argument_value(&self, field: Option<&Field>) -> String {
        match field.and_then(|field| self.given.get(field.name)) {
            Some(Value::String(name)) => self.machine_names.display_name(name).to_owned(),
            Some(other) => other.to_string(),
            None => self.call.name.to_owned(),
        }
    }
}

fn not_found(name: &str) -> Report {
    Report::error(ErrorKind::NotFound.code(), format!("{name} not found"))
}

pub(crate) fn is_delete_call(call: &Definition) -> bool {
    call.function == "delete" || call.function.starts_with("delete_")
}

fn is_mutating_call(call: &Definition) -> bool {
    let operation = call.operation.as_ref();
    operation.is_some_and(|operation| operation.method != "GET" && !operation.reads)
}

/// Whether each element of the response is the outcome for one machine.
fn response_has_per_machine_outcomes(response: &Type) -> bool {
    let Type::List(Type::Record(record)) = response.required().0 else {
        return false;
    };
    let has = |name| schema_has_optional_field(record(), name);
    has("code") && has("message")
}

fn schema_has_optional_field(record: &Record, name: &str) -> bool {
    let mut fields = record.fields.iter();
    fields.any(|field| field.name == name && field.kind.required().1)
}

/// Returns the failures that Palette reports for a batch deletion.
fn extract_batch_delete_failures(
    response: &Map<String, Value>,
) -> impl Iterator<Item = Report> + '_ {
    let failures = response.get("failures").and_then(Value::as_array);
    failures.into_iter().flatten().map(|failure| {
        let text = |name: &str| failure[name].as_str().unwrap_or_default();
        Report::error(
            "",
            format!("cannot delete \"{}\": {}", text("name"), text("message")),
        )
    })
}

#[cfg(test)]
mod tests {
    use sdk_transport::definition::Api;

    use super::*;

    fn list_api_calls_matching_predicate<A: Api>(is_match: fn(&Definition) -> bool) -> Vec<String> {
        let blocks = A::BLOCKS.iter();
        let calls = blocks.flat_map(|block| block.calls.iter().map(move |call| (block, call)));
        let calls = calls.filter(|(_, call)| call.definition.public && is_match(&call.definition));
        let name = |block: &str, call: &str| format!("{block}.{call}");
        calls
            .map(|(block, call)| name(block.class, call.definition.function))
            .collect()
    }

    #[test]
    fn only_batch_api_calls_return_a_result_for_each_machine() {
        let reporting = list_api_calls_matching_predicate::<maas_client::Client>(|call| {
            response_has_per_machine_outcomes(&call.answer)
        });
        assert_eq!(
            reporting,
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
        let reporting = list_api_calls_matching_predicate::<palette_client::Client>(|call| {
            response_has_per_machine_outcomes(&call.answer)
        });
        assert!(reporting.is_empty(), "{reporting:?}");
    }

    #[test]
    fn power_off_is_the_only_mutating_api_call_with_a_nullable_response() {
        let is_match =
            |call: &Definition| matches!(call.answer, Type::Optional(_)) && is_mutating_call(call);
        assert_eq!(
            list_api_calls_matching_predicate::<maas_client::Client>(is_match),
            ["MachineHandle.power_off", "RackControllers.power_off"]
        );
        assert!(list_api_calls_matching_predicate::<palette_client::Client>(is_match).is_empty());
    }
}
