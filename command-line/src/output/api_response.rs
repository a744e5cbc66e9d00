//! Prints the response of an API command in the selected format.

use std::collections::{BTreeMap, BTreeSet};

use response_output::{JsonTree, SECRECY_FIELDS, mask_secrets, parse_row, to_json_list_item};
use sdk_transport::Error;
use sdk_transport::definition::{Definition, Type};
use serde_json::Value;

use crate::api::RowFilter;
use crate::api::machine_display_names::MachineNames;
use crate::invocation::ExitReason;
use crate::output::format::Format;
use crate::output::table::{TableWriter, extract_object_name, format_json_as_cell};
use crate::output::{Output, columns};

/// Collects the pages of a response and prints them.
pub(crate) struct ResponsePrinter<'a> {
    output: &'a Output,
    kind: Type,
    row: Type,
    table_writer: TableWriter,
    /// Whether the call runs until it is stopped, so that each page is printed when it arrives.
    is_streaming: bool,
    /// The fields to keep in each row, or `None` for all. Dropping the others saves much memory in a large region.
    retained_fields: Option<BTreeSet<String>>,
    /// A client-side filter for the rows.
    pub(crate) row_filter: Option<RowFilter>,
    rows: Vec<Value>,
    /// The rows that are not parsed yet, if JSON is printed row by row. As trees, they would take ten times the memory.
    deferred_rows: Vec<Box<str>>,
    /// What to say if there are no rows.
    empty_message: &'static str,
    /// The names to show for the machines in a batch result.
    pub(crate) machine_names: MachineNames,
}

impl<'a> ResponsePrinter<'a> {
    /// Creates a printer for the response of `call`. Invalid columns are rejected here, before the request is sent.
    pub(crate) fn new(
        output: &'a Output,
        call: &Definition,
        extra_column: Option<&str>,
    ) -> Result<Self, Error> {
        let kind = call.answer;
        let row = match kind.required().0 {
            Type::List(row) | Type::Elements(row) | Type::Pages(row) => **row,
            other => match paginated_items_field(other) {
                Some((_, row)) if !output.format.is_some_and(Format::includes_all_fields) => *row,
                _ => *other,
            },
        };

        let is_streaming = call.is_endless();
        let mut default_columns = columns::default_columns(&row)?;
        if let Some(extra_column) = extra_column {
            default_columns.extend(columns::parse_column_specs(extra_column)?);
        }
        let table_writer = TableWriter::new(&output.output_args, &default_columns, &row)?;

        let needs_all_fields =
            is_streaming || output.format.is_some_and(Format::includes_all_fields);
        let retained_fields = if needs_all_fields {
            None
        } else {
            table_writer.fields_needed_to_render()
        };

        Ok(Self {
            retained_fields: retained_fields.map(|fields| {
                fields
                    .into_iter()
                    .chain(OUTCOME_FIELDS.map(str::to_owned))
                    .chain(SECRECY_FIELDS.map(str::to_owned))
                    .collect()
            }),
            output,
            kind,
            row,
            table_writer,
            is_streaming,
            row_filter: None,
            rows: Vec::new(),
            deferred_rows: Vec::new(),
            empty_message: match call.name {
                "machine.plan" | "machine.apply" => {
                    "No changes: the machine matches the description."
                }
                _ => "No resources found.",
            },
            machine_names: MachineNames::default(),
        })
    }

    /// Suggests `machine diagnose` for a failed, broken or missing machine.
    fn suggest_diagnose_command_for_failed_machine(&self, value: &Value) {
        let is_machine = matches!(self.row, Type::Record(record) if record().name == "Machine");
        let is_shown = matches!(
            self.output.format,
            None | Some(Format::Table | Format::Wide)
        );
        let status = value["status_name"].as_str().unwrap_or_default();
        let has_failed = status.starts_with("Failed") || ["Broken", "Missing"].contains(&status);
        if is_machine && is_shown && has_failed {
            let name = row_display_name(value);
            log!(
                "hint: run `{}` to see why its status is {status}",
                command!("maas", "machine", "diagnose", name)
            );
        }
    }

    /// Prints a complete response. By default, an object is shown with its list columns or as abbreviated YAML.
    pub(crate) fn print_value(mut self, mut value: Value) -> Result<(), ExitReason> {
        if let (Type::List(_), Value::Array(rows)) = (self.kind.required().0, &mut value) {
            self.add_rows(std::mem::take(rows));
            return self.finish();
        }

        // Tables show the items of a page without its continuation token.
        if let Some((name, _)) = paginated_items_field(&self.kind)
            && !self.output.format.is_some_and(Format::includes_all_fields)
            && let Value::Array(rows) = value[name].take()
        {
            self.add_rows(rows);
            return self.finish();
        }

        if let Type::Bytes = self.kind.required().0 {
            return self.output.write(&decode_base64(&value)?);
        }

        // A response that is itself a secret was requested explicitly, so only nested secrets are masked.
        if !self.output.output_args.show_secrets && !matches!(self.kind.required().0, Type::Secret)
        {
            let mut tree = JsonTree::from_value(&value);
            mask_secrets(&self.kind, &mut tree);
            value = tree.to_value();
        }

        match (self.output.format, &value) {
            (_, Value::Null) => Ok(()),
            (Some(Format::Json), value) => self.output.print_serialized(Format::Json, value),
            (Some(Format::Yaml), value) => self.output.print_serialized(Format::Yaml, value),
            (_, Value::String(text)) => self.output.print_text(text),
            (Some(Format::Name), value) => {
                let names = reusable_names(&self.row, named_objects(value));
                self.output.print_lines(names.into_iter())
            }
            (Some(Format::Wide | Format::Csv | Format::CustomColumns), Value::Object(_)) => self
                .output
                .print_text(&self.table_writer.render(&[value.clone()])),
            (Some(Format::Html), value) => self.output.print_serialized(Format::Html, value),
            (_, Value::Object(_)) if columns::has_default_columns(&self.row) => {
                self.output
                    .print_text(&self.table_writer.render_single_object(&value))?;
                self.suggest_diagnose_command_for_failed_machine(&value);
                Ok(())
            }
            (_, _) => self.output.print_serialized(
                Format::Yaml,
                &drop_nulls_and_collapse_nested_objects(&self.kind, value),
            ),
        }
    }

    /// Adds one page of a list. A streaming call prints the page immediately.
    pub(crate) fn add_page(&mut self, items: Vec<Box<str>>) -> Result<(), ExitReason> {
        if self.output.format == Some(Format::Json)
            && !self.is_streaming
            && !self.table_writer.sorts()
        {
            self.deferred_rows.extend(items);
            return Ok(());
        }

        let mut needed = self.retained_fields.clone();
        if let Some((needed, filter)) = needed.as_mut().zip(self.row_filter.as_ref()) {
            needed.insert(filter.key.to_owned());
        }

        for item in items {
            self.add_row(parse_row(&item, needed.as_ref())?);
        }
        if self.is_streaming && !self.rows.is_empty() {
            let rows = std::mem::take(&mut self.rows);
            return self.print_streamed_rows(&rows);
        }
        Ok(())
    }

    fn add_rows(&mut self, rows: Vec<Value>) {
        for row in rows {
            self.add_row(JsonTree::from_value(&row));
        }
    }

    fn add_row(&mut self, row: JsonTree<'_>) {
        let row = self.to_printed_row(row).map(|row| row.to_value());
        self.rows.extend(row);
    }

    /// Returns `None` if the filter excludes the row.
    fn to_printed_row<'r>(&'r self, mut row: JsonTree<'r>) -> Option<JsonTree<'r>> {
        if let Some(RowFilter { key, column, rows }) = &self.row_filter {
            let key = row.get(key).map(JsonTree::to_value).unwrap_or_default();
            let value = rows.get(&format_json_as_cell(&key))?;
            if !value.is_null() {
                row.insert(column, JsonTree::from_value(value));
            }
        }
        if let Some(retained_fields) = &self.retained_fields {
            row.retain(retained_fields);
        }
        if !self.output.output_args.show_secrets {
            mask_secrets(&self.row, &mut row);
        }
        let is_outcome = matches!(self.row, Type::Record(record) if record().name == "Outcome");
        if is_outcome && !self.output.format.is_some_and(Format::includes_all_fields) {
            let id = row.get("system_id").and_then(JsonTree::as_str);
            let name = id.map(|id| self.machine_names.display_name(id).to_owned().into());
            row.insert("hostname", name.map_or(JsonTree::Null, JsonTree::Text));
        }
        Some(row)
    }

    /// Prints the same text as a pretty-printed list of all rows, and keeps the outcome of each.
    fn print_deferred_rows(&mut self) -> Result<(), ExitReason> {
        // Failures are reported even if the reader has closed the pipe, so every row is parsed.
        let mut printed = Ok(());
        for text in std::mem::take(&mut self.deferred_rows) {
            let Some(row) = self.to_printed_row(parse_row(&text, None)?) else {
                continue;
            };
            let start = if self.rows.is_empty() { "[" } else { "," };
            let outcome = to_outcome(&row);
            printed = printed.and_then(|()| {
                let item =
                    to_json_list_item(row).map_err(|error| Error::decode(error.to_string()))?;
                self.output.write_text(&[start, &item].concat())
            });
            self.rows.push(outcome);
        }
        printed?;
        self.output.write_text(if self.rows.is_empty() {
            "[]\n"
        } else {
            "\n]\n"
        })
    }

    pub(crate) fn is_streaming(&self) -> bool {
        self.is_streaming
    }

    /// Returns the rows of the list, with at least their outcome. Call [`finish`](Self::finish) first.
    pub(crate) fn buffered_rows(&self) -> &[Value] {
        &self.rows
    }

    pub(crate) fn finish(&mut self) -> Result<(), ExitReason> {
        if self.is_streaming {
            return Ok(());
        }
        if !self.deferred_rows.is_empty() {
            return self.print_deferred_rows();
        }

        self.table_writer.sort(&mut self.rows);
        let rows = &self.rows;
        match self.output.format {
            Some(format @ (Format::Json | Format::Yaml | Format::Html)) => {
                self.output.print_serialized(format, rows)
            }
            Some(Format::Name) => self
                .output
                .print_lines(reusable_names(&self.row, rows).into_iter()),
            Some(Format::Csv) if rows.first().is_some_and(|row| !row.is_object()) => {
                self.output.print_table(
                    "VALUE:.value",
                    rows.iter()
                        .map(|row| serde_json::json!({"value": row}))
                        .collect(),
                )
            }
            Some(Format::Csv) => self.output.print_text(&self.table_writer.render(rows)),
            _ if rows.is_empty() => {
                log!("{}", self.empty_message);
                Ok(())
            }
            _ if rows.iter().all(|row| !row.is_object()) => self
                .output
                .print_lines(rows.iter().map(format_json_as_cell)),
            _ => self.output.print_text(&self.table_writer.render(rows)),
        }
    }

    fn print_streamed_rows(&mut self, rows: &[Value]) -> Result<(), ExitReason> {
        match self.output.format {
            Some(Format::Json) => rows
                .iter()
                .try_for_each(|row| self.output.print_text(&row.to_string())),
            Some(Format::Yaml) => rows.iter().try_for_each(|row| {
                self.output.print_text("---")?;
                self.output.print_serialized(Format::Yaml, row)
            }),
            Some(Format::Html) => self.output.print_serialized(Format::Html, &rows),
            Some(Format::Name) => self.output.print_lines(rows.iter().map(row_display_name)),
            _ => self.output.print_text(&self.table_writer.render(rows)),
        }
    }
}

/// Whether the response of a call is printed as a list of rows.
pub(crate) fn returns_list(call: &Definition) -> bool {
    let kind = call.answer.required().0;
    matches!(kind, Type::List(_) | Type::Elements(_) | Type::Pages(_))
        || paginated_items_field(kind).is_some()
}

/// The fields that are needed to report partial failures, even if no column shows them.
const OUTCOME_FIELDS: [&str; 5] = ["system_id", "hostname", "code", "message", "unchanged"];

fn to_outcome(row: &JsonTree<'_>) -> Value {
    match row {
        JsonTree::Object(_) => OUTCOME_FIELDS
            .iter()
            .filter_map(|name| Some((*name, row.get(name)?.to_value())))
            .collect(),
        id => id.to_value(),
    }
}

/// Returns the name and element type of the list field, if `kind` is a page.
fn paginated_items_field(kind: &Type) -> Option<(&'static str, &'static Type)> {
    let Type::Record(record) = kind.required().0 else {
        return None;
    };
    let record = record();
    if !record.name.ends_with("Page") {
        return None;
    }

    record.fields.iter().find_map(|field| match field.kind {
        Type::List(row) => Some((field.name, row)),
        _ => None,
    })
}

/// Removes null fields, and replaces objects that have their own list command with their names.
fn drop_nulls_and_collapse_nested_objects(kind: &Type, value: Value) -> Value {
    match (kind.required().0, value) {
        (Type::Record(_), value) if columns::has_name_column(kind) && value.is_object() => {
            row_display_name(&value).into()
        }
        (Type::Record(record), Value::Object(mut fields)) => {
            for field in record().fields {
                if let Some(value) = fields.get_mut(field.name) {
                    *value = drop_nulls_and_collapse_nested_objects(&field.kind, value.take());
                }
            }
            fields.retain(|_, value| !value.is_null());
            Value::Object(fields)
        }
        (Type::List(kind) | Type::Elements(kind) | Type::Pages(kind), Value::Array(items)) => items
            .into_iter()
            .map(|item| drop_nulls_and_collapse_nested_objects(kind, item))
            .collect(),
        (_, value) => value,
    }
}

/// Returns the machines of a result that has no name of its own, such as a deployment's, or else the result itself.
fn named_objects(result: &Value) -> &[Value] {
    match (&result["machine"], &result["machines"]) {
        _ if extract_object_name(result).is_some() => std::slice::from_ref(result),
        (machine @ Value::Object(_), _) => std::slice::from_ref(machine),
        (_, Value::Array(machines)) => machines,
        _ => std::slice::from_ref(result),
    }
}

fn row_display_name(row: &Value) -> String {
    extract_object_name(row).unwrap_or_else(|| format_json_as_cell(row))
}

/// Returns the name of each row, or its ID if a command would take the name for another object.
fn reusable_names(row_type: &Type, rows: &[Value]) -> Vec<String> {
    let names: Vec<String> = rows.iter().map(row_display_name).collect();
    // MAAS addresses a zone only by its name.
    if !matches!(row_type, Type::Record(record) if record().name != "Zone") {
        return names;
    }

    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for name in &names {
        *counts.entry(name).or_default() += 1;
    }

    let reusable = rows.iter().zip(&names).map(|(row, name)| {
        let is_ambiguous = name.parse::<u64>().is_ok() || counts[name.as_str()] > 1;
        let has_own_key = row.get("hostname").is_some() || row.get("username").is_some();
        match (row["id"].as_i64(), row["fabric"].as_str(), &row["vid"]) {
            _ if !is_ambiguous || has_own_key => name.clone(),
            (_, Some(fabric), Value::Number(vid)) => format!("{fabric}/{vid}"),
            (Some(id), ..) => id.to_string(),
            // A number cannot be mistaken for a UID.
            _ if counts[name.as_str()] == 1 => name.clone(),
            _ => row["metadata"]["uid"]
                .as_str()
                .or(row["uid"].as_str())
                .unwrap_or(name)
                .to_owned(),
        }
    });
    reusable.collect()
}

fn decode_base64(value: &Value) -> Result<Vec<u8>, Error> {
    use base64::Engine;
    let text = value.as_str().unwrap_or_default();
    base64::engine::general_purpose::STANDARD
        .decode(text)
        .map_err(|error| Error::decode(error.to_string()))
}

#[cfg(test)]
mod tests {
    use sdk_transport::definition::find;
    use serde_json::json;

    use super::*;
    use crate::output::format::{FormatChoice, OutputArgs};

    /// The machine list of a large region is 100 MiB.
    #[test]
    fn name_output_format_keeps_only_object_names_in_memory() {
        let chosen = FormatChoice {
            format: Format::Name,
            columns: None,
            omits_headers: false,
        };
        let output = Output::new(OutputArgs {
            output: Some(chosen),
            ..OutputArgs::default()
        });
        let (_, entry) = find::<maas_client::Client>("Machines.list").unwrap();
        let mut printer = ResponsePrinter::new(&output, &entry.definition, None).unwrap();
        let machine = json!({"hostname": "node09", "interface_set": [{"name": "eth0"}], "zone": {"name": "a"}});
        printer.add_page(vec![machine.to_string().into()]).unwrap();
        assert_eq!(printer.buffered_rows(), [json!({"hostname": "node09"})]);
    }
}
