//! Answers of any call, in the format that was asked for.

use std::collections::BTreeSet;

use sdk_transport::Error;
use sdk_transport::definition::{Definition, Type};
use sdk_transport::text::one_line;
use serde_json::Value;

use crate::api::Only;
use crate::api::machine_names::Typed;
use crate::output::format::Format;
use crate::output::secrets::hide;
use crate::output::table::{Listing, name, plain};
use crate::output::{Output, columns};
use crate::session::Stop;

/// Writes what comes, page by page.
pub(crate) struct Printer<'a> {
    output: &'a Output,
    kind: Type,
    row: Type,
    listing: Listing,
    /// Whether each page is written as it comes: there is no last one.
    is_endless: bool,
    /// The fields that are written, unless all are: the machines of a large region take much memory.
    kept: Option<BTreeSet<String>>,
    /// The rows that are meant, unless all are.
    pub(crate) only: Option<Only>,
    rows: Vec<Value>,
    /// What the user calls the machines of which the answer says what became of them.
    pub(crate) typed: Typed,
}

impl<'a> Printer<'a> {
    /// For the answer of this call, which may have one more column. Columns that it cannot have are refused before it is made.
    pub(crate) fn new(
        output: &'a Output,
        call: &Definition,
        more: Option<&str>,
    ) -> Result<Self, Error> {
        let kind = call.answer;
        let row = match kind.required().0 {
            Type::List(row) | Type::Elements(row) | Type::Pages(row) => **row,
            other => match listed_in(other) {
                Some((_, row)) if !output.format.is_some_and(Format::is_data) => *row,
                _ => *other,
            },
        };
        let is_endless = is_endless(call);
        let mut usual = columns::of(&row)?;
        if let Some(more) = more {
            usual.extend(columns::parse(more)?);
        }
        let listing = Listing::new(&output.writing, &usual, &row)?;
        let is_whole = is_endless || output.format.is_some_and(Format::is_data);
        let kept = listing.fields_read().filter(|_| !is_whole);
        Ok(Self {
            kept: kept.map(|fields| {
                fields
                    .into_iter()
                    .chain(ALWAYS_KEPT.map(str::to_owned))
                    .collect()
            }),
            output,
            kind,
            row,
            listing,
            is_endless,
            only: None,
            rows: Vec::new(),
            typed: Typed::default(),
        })
    }

    /// How to learn why a machine is in a state that nobody wants.
    fn point_to_diagnosis(&self, value: &Value) {
        let is_machine = matches!(self.row, Type::Record(record) if record().name == "Machine");
        let is_shown = matches!(
            self.output.format,
            None | Some(Format::Table | Format::Wide)
        );
        let status = value["status_name"].as_str().unwrap_or_default();
        let is_bad = status.starts_with("Failed") || ["Broken", "Missing"].contains(&status);
        if is_machine && is_shown && is_bad {
            let name = named(value);
            say!("`palette-maas maas machine diagnose {name}` says why it is {status}");
        }
    }

    /// One value. People see what is told of it in lists, or short YAML.
    pub(crate) fn value(mut self, mut value: Value) -> Result<(), Stop> {
        if let (Type::List(_), Value::Array(rows)) = (self.kind.required().0, &mut value) {
            std::mem::take(rows)
                .into_iter()
                .for_each(|row| self.add(row));
            return self.end();
        }
        // People and scripts want what is on a page, not where the next one is.
        if let Some((name, _)) = listed_in(&self.kind)
            && !self.output.format.is_some_and(Format::is_data)
            && let Value::Array(rows) = value[name].take()
        {
            rows.into_iter().for_each(|row| self.add(row));
            return self.end();
        }
        if let Type::Bytes = self.kind.required().0 {
            return self.output.write(&decoded(&value)?);
        }
        // Who asks for a secret gets it; those within other things stay hidden.
        if !self.output.writing.show_secrets && !matches!(self.kind.required().0, Type::Secret) {
            hide(&self.kind, &mut value);
        }
        match (self.output.format, &value) {
            (_, Value::Null) => Ok(()),
            (Some(Format::Json), value) => self.output.data(Format::Json, value),
            (Some(Format::Yaml), value) => self.output.data(Format::Yaml, value),
            (_, Value::String(text)) => self.output.text(text),
            (Some(Format::Name), value) => self.output.text(&one_line(&named(value))),
            (Some(Format::Wide | Format::Csv | Format::CustomColumns), Value::Object(_)) => {
                self.output.text(&self.listing.text(&[value.clone()]))
            }
            (Some(Format::Html), value) => self.output.data(Format::Html, value),
            (_, Value::Object(_)) if columns::are_known(&self.row) => {
                self.output.text(&self.listing.fields(&value))?;
                self.point_to_diagnosis(&value);
                Ok(())
            }
            (_, _) => self.output.data(Format::Yaml, &brief(&self.kind, value)),
        }
    }

    /// Some of a list.
    pub(crate) fn rows(&mut self, items: Vec<Box<str>>) -> Result<(), Stop> {
        for item in items {
            let row = serde_json::from_str(&item);
            self.add(row.map_err(|error| Error::decode(error.to_string()))?);
        }
        if self.is_endless && !self.rows.is_empty() {
            let rows = std::mem::take(&mut self.rows);
            return self.write_now(&rows);
        }
        Ok(())
    }

    fn add(&mut self, mut row: Value) {
        if let Some(Only { key, shown, rows }) = &self.only {
            match rows.get(&plain(&row[key])) {
                Some(Value::Null) => {}
                Some(value) => row[shown] = value.clone(),
                None => return,
            }
        }
        if let (Some(kept), Value::Object(fields)) = (&self.kept, &mut row) {
            let fields = std::mem::take(fields).into_iter();
            row = fields.filter(|(name, _)| kept.contains(name)).collect();
        }
        if !self.output.writing.show_secrets {
            hide(&self.row, &mut row);
        }
        let is_outcome = matches!(self.row, Type::Record(record) if record().name == "Outcome");
        if is_outcome && !self.output.format.is_some_and(Format::is_data) {
            let name = row["system_id"]
                .as_str()
                .map(|id| self.typed.name(id).to_owned());
            row["hostname"] = name.into();
        }
        self.rows.push(row);
    }

    /// Whether the call goes on until it is stopped.
    pub(crate) fn is_endless(&self) -> bool {
        self.is_endless
    }

    /// What has come so far.
    pub(crate) fn listed(&self) -> &[Value] {
        &self.rows
    }

    pub(crate) fn end(mut self) -> Result<(), Stop> {
        if self.is_endless {
            return Ok(());
        }
        let mut rows = std::mem::take(&mut self.rows);
        self.listing.sort(&mut rows);
        match self.output.format {
            Some(format @ (Format::Json | Format::Yaml | Format::Html)) => {
                self.output.data(format, &rows)
            }
            Some(Format::Name) => self.output.lines(rows.iter().map(named)),
            Some(Format::Csv) => self.output.text(&self.listing.text(&rows)),
            _ if rows.is_empty() => {
                say!("There are none.");
                Ok(())
            }
            _ if rows.iter().all(|row| !row.is_object()) => {
                self.output.lines(rows.iter().map(plain))
            }
            _ => self.output.text(&self.listing.text(&rows)),
        }
    }

    /// Writes rows of a list that has no end.
    fn write_now(&mut self, rows: &[Value]) -> Result<(), Stop> {
        match self.output.format {
            Some(Format::Json) => rows
                .iter()
                .try_for_each(|row| self.output.text(&row.to_string())),
            Some(Format::Yaml) => rows.iter().try_for_each(|row| {
                self.output.text("---")?;
                self.output.data(Format::Yaml, row)
            }),
            Some(Format::Html) => self.output.data(Format::Html, &rows),
            Some(Format::Name) => self.output.lines(rows.iter().map(named)),
            _ => self.output.text(&self.listing.text(rows)),
        }
    }
}

/// Whether a call goes on until it is stopped.
pub(crate) fn is_endless(call: &Definition) -> bool {
    ["watch", "follow_events"].contains(&call.function)
}

/// Fields that say what became of a row, which is named beside the answer.
const ALWAYS_KEPT: [&str; 5] = ["system_id", "hostname", "code", "message", "unchanged"];

/// The list that is all of a page but its place among the others.
fn listed_in(kind: &Type) -> Option<(&'static str, &'static Type)> {
    let Type::Record(record) = kind.required().0 else {
        return None;
    };
    let record = record();
    let list = record.fields.iter().find_map(|field| match field.kind {
        Type::List(row) => Some((field.name, row)),
        _ => None,
    });
    list.filter(|_| record.name.ends_with("Page"))
}

/// The same without what is not there, and with names in the place of objects that have a list of their own.
fn brief(kind: &Type, value: Value) -> Value {
    match (kind.required().0, value) {
        (Type::Record(_), value) if columns::have_names(kind) && value.is_object() => {
            named(&value).into()
        }
        (Type::Record(record), Value::Object(mut fields)) => {
            for field in record().fields {
                if let Some(value) = fields.get_mut(field.name) {
                    *value = brief(&field.kind, value.take());
                }
            }
            fields.retain(|_, value| !value.is_null());
            Value::Object(fields)
        }
        (Type::List(kind) | Type::Elements(kind) | Type::Pages(kind), Value::Array(items)) => {
            items.into_iter().map(|item| brief(kind, item)).collect()
        }
        (_, value) => value,
    }
}

fn named(row: &Value) -> String {
    name(row).unwrap_or_else(|| plain(row))
}

fn decoded(value: &Value) -> Result<Vec<u8>, Error> {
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
    use crate::output::format::{Chosen, Writing};

    /// The machines of a large region have 100 MiB.
    #[test]
    fn a_list_of_names_keeps_nothing_else_of_its_rows() {
        let chosen = Chosen {
            format: Format::Name,
            columns: None,
            is_bare: false,
        };
        let output = Output::new(Writing {
            output: Some(chosen),
            ..Writing::default()
        });
        let (_, entry) = find::<maas_client::Client>("Machines.list").unwrap();
        let mut printer = Printer::new(&output, &entry.definition, None).unwrap();
        let machine = json!({"hostname": "node09", "interface_set": [{"name": "eth0"}], "zone": {"name": "a"}});
        printer.rows(vec![machine.to_string().into()]).unwrap();
        assert_eq!(printer.listed(), [json!({"hostname": "node09"})]);
    }
}
