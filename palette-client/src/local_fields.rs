//! The fields of list calls that the client handles itself: filters that Palette lacks, and values that it omits.

use std::borrow::Cow;
use std::collections::BTreeSet;

use sdk_transport::definition::{CallArgs, Definition, Described, Type};
use sdk_transport::input;
use serde_json::{Map, Value};

use crate::event::NEWEST_FIRST;
use crate::{ClusterState, TAG_VALUE, labels_from_tags};

/// The local filters of one call, and the values to add to each of its items.
#[derive(Default)]
pub(crate) struct LocalFields {
    name: Option<String>,
    states: Vec<String>,
    tags: Vec<String>,
    limit: Option<usize>,
    additions: Map<String, Value>,
}

impl LocalFields {
    pub(crate) fn of_call(definition: &Definition, args: &CallArgs) -> Self {
        let mut local = Self::default();
        for field in definition.fields().filter(|field| field.is_local()) {
            let mut values = texts(args.values().get(field.name));
            match field.name {
                "name" => local.name = values.pop(),
                "state" => local.states = values,
                "tags" => local.tags = values,
                "limit" => {
                    let limit = args.values().get(field.name).and_then(Value::as_u64);
                    local.limit = limit.and_then(|limit| limit.try_into().ok());
                }
                other => unreachable!("the local filter `{other}` has no rule"),
            }
        }

        // An item's local field repeats the argument of the same name, such as a machine's `pool`.
        if let Type::Pages(Type::Record(item)) = definition.answer {
            for field in item().fields.iter().filter(|field| field.is_local()) {
                let value = args.values().get(field.name);
                local
                    .additions
                    .extend(value.map(|value| (field.name.to_owned(), value.clone())));
            }
        }
        local
    }

    /// Lets Palette narrow the list by name, and makes it return the fields that the filters read.
    pub(crate) fn adapt_request(&self, definition: &Definition, args: &mut CallArgs) {
        if self.has_filter()
            && let Some(Value::String(fields)) = args.values().get("fields")
        {
            let fields = format!("{fields},metadata.name,metadata.labels,status.state");
            args.put("fields", &fields);
        }

        if self.limit.is_some() && !args.values().contains_key("order_by") {
            args.put("order_by", &NEWEST_FIRST.to_owned());
        }

        let Some(name) = &self.name else { return };
        let has_expressions = definition.fields().any(|field| field.name == "filters");
        // An expression has no escapes for its operators, which include `AND` and `OR`.
        let is_plain = name
            .chars()
            .all(|letter| matches!(letter, 'a'..='z' | '0'..='9' | '-'));
        if !has_expressions {
            args.query.push(("name".to_owned(), name.clone()));
        } else if is_plain && !args.values().contains_key("filters") {
            args.put("filters", &format!("metadata.name={name}"));
        }
    }

    /// Returns the JSON text of an item with its added values, or `None` if a filter excludes the item.
    pub(crate) fn adapt_item<'a>(&self, text: &'a str) -> Option<Cow<'a, str>> {
        if !self.has_filter() && self.additions.is_empty() {
            return Some(text.into());
        }

        // A malformed item stays, so that the list reports it as unreadable.
        let Ok(mut item) = serde_json::from_str::<Map<String, Value>>(text) else {
            return Some(text.into());
        };
        item.extend(self.additions.clone());

        let item = Value::Object(item);
        self.matches(&item).then(|| item.to_string().into())
    }

    /// Returns how many more items the list may have.
    pub(crate) fn remaining_after(&self, returned: usize) -> usize {
        self.limit
            .map_or(usize::MAX, |limit| limit.saturating_sub(returned))
    }

    fn has_filter(&self) -> bool {
        self.name.is_some() || !self.states.is_empty() || !self.tags.is_empty()
    }

    fn matches(&self, item: &Value) -> bool {
        let metadata = &item["metadata"];
        let state = item["status"]["state"].as_str().unwrap_or_default();
        let has_label = |(key, value): (String, String)| match metadata["labels"][key].as_str() {
            Some("") => value == TAG_VALUE,
            found => found == Some(&value),
        };

        let has_name = self
            .name
            .as_ref()
            .is_none_or(|name| metadata["name"] == **name);
        let has_state = self.states.is_empty()
            || self
                .states
                .iter()
                .any(|wanted| wanted.eq_ignore_ascii_case(state));
        let has_tags = self
            .tags
            .iter()
            .flat_map(|tag| labels_from_tags([tag]))
            .all(has_label);
        has_name && has_state && has_tags
    }
}

/// Returns a warning for each state in a filter that neither a cluster nor any of the `items` can have.
pub(crate) fn unknown_state_warnings<'a>(
    wanted: Option<&Value>,
    items: impl Iterator<Item = &'a str>,
) -> Vec<String> {
    let wanted = texts(wanted);
    if wanted.is_empty() {
        return Vec::new();
    }

    let mut known: BTreeSet<String> = items
        .filter_map(|item| {
            let item: Value = serde_json::from_str(item).ok()?;
            Some(item["status"]["state"].as_str()?.to_owned())
        })
        .collect();
    if let Type::Choice(states) = ClusterState::TYPE {
        known.extend(states().values.iter().map(|state| state.name.to_owned()));
    }
    let known: Vec<&str> = known.iter().map(String::as_str).collect();

    let is_known = |state: &&String| known.iter().any(|known| known.eq_ignore_ascii_case(state));
    let warnings = wanted.iter().filter(|state| !is_known(state)).map(|state| {
        let error = input::unknown(state, &known);
        format!(
            "the filter has the unknown state \"{state}\"; {}",
            error.hint().unwrap_or_default()
        )
    });
    warnings.collect()
}

/// Reads one string or a list. Other values are rejected when the request is built.
fn texts(value: Option<&Value>) -> Vec<String> {
    match value {
        Some(Value::String(text)) => vec![text.clone()],
        Some(Value::Array(values)) => values
            .iter()
            .flat_map(|element| texts(Some(element)))
            .collect(),
        _ => Vec::new(),
    }
}
