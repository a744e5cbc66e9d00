//! A validated request, with its path parameters, query and body.

use std::collections::BTreeMap;

use serde_json::Value;

use super::reply::{ApiError, HandlerResult, Reply};
use crate::palette::specification::spec::{Operation, Spec};
use crate::palette::state::State;

/// A validated request.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) operation: &'static Operation,
    /// The path as it was sent.
    pub(crate) url: String,
    /// The project that the request is scoped to, or `None` for tenant scope.
    pub(crate) project: Option<String>,
    /// The UID of the authenticated user.
    pub(crate) user: String,
    pub(crate) path: BTreeMap<String, String>,
    pub(crate) query: Vec<(String, String)>,
    /// Whether the client accepts a response that is not JSON.
    pub(crate) accepts_files: bool,
    /// `null` without a body.
    pub(crate) body: Value,
}

/// Default and maximum number of items per page.
const PAGE_SIZE: usize = 50;

impl Call {
    /// Returns the value of a path parameter.
    pub(crate) fn path_param(&self, name: &str) -> &str {
        self.path.get(name).map_or("", String::as_str)
    }

    /// Returns the value of a query parameter.
    pub(crate) fn query_param(&self, name: &str) -> Option<&str> {
        self.query
            .iter()
            .find(|(known, _)| known == name)
            .map(|(_, value)| value.as_str())
    }

    /// Whether a query parameter is `true`.
    pub(crate) fn query_flag(&self, name: &str) -> bool {
        self.query_param(name) == Some("true")
    }

    /// Responds with 200, and shapes the body to the operation's response schema.
    pub(crate) fn shaped_reply(&self, state: &State, body: &Value) -> HandlerResult {
        let name_of = |uid: &str| state.resource_name(uid);
        Ok(Reply::ok(Spec::published().conform_to_response_schema(
            self.operation,
            body,
            &name_of,
        )))
    }

    /// Responds with a list, which is paginated if the operation supports it.
    pub(crate) fn list_reply(&self, state: &State, items: Vec<Value>) -> HandlerResult {
        let mut items = self.apply_filters(items)?;
        if let Some(order) = self.query_param("orderBy") {
            sort_items(&mut items, order)?;
        }
        if self.operation.is_paginated() {
            return self.shaped_reply(state, &self.paginate(items)?);
        }
        self.shaped_reply(
            state,
            &serde_json::json!({"items": items, "summaries": items}),
        )
    }

    /// Responds with one page, applying `filters`, `orderBy`, `limit`, `offset` and `continue`.
    pub(crate) fn page_reply(&self, items: Vec<Value>) -> Result<Reply, ApiError> {
        let mut items = self.apply_filters(items)?;
        if let Some(order) = self.query_param("orderBy") {
            sort_items(&mut items, order)?;
        }
        Ok(Reply::ok(self.paginate(items)?))
    }

    /// Returns the items that match the `filters` parameter.
    pub(crate) fn apply_filters(&self, items: Vec<Value>) -> Result<Vec<Value>, ApiError> {
        let Some(filters) = self
            .query_param("filters")
            .filter(|filters| !filters.is_empty())
        else {
            return Ok(items);
        };
        let mut alternatives = Vec::new();
        for alternative in filters.split("OR") {
            let conditions = alternative
                .split("AND")
                .map(FilterCondition::from_expression);
            alternatives.push(conditions.collect::<Result<Vec<_>, _>>()?);
        }
        let fits = |item: &Value| {
            let mut alternatives = alternatives.iter();
            alternatives.any(|conditions| {
                conditions
                    .iter()
                    .all(|condition| condition.matches_item(item))
            })
        };
        Ok(items.into_iter().filter(fits).collect())
    }

    /// Returns the requested page as `{items, listmeta}`.
    pub(crate) fn paginate(&self, items: Vec<Value>) -> Result<Value, ApiError> {
        let number = |name: &str| {
            self.query_param(name)
                .and_then(|value| value.parse::<usize>().ok())
        };
        let limit = match number("limit") {
            Some(0) => items.len().max(1),
            limit => limit.unwrap_or(PAGE_SIZE).min(PAGE_SIZE),
        };
        let start = match self
            .query_param("continue")
            .filter(|token| !token.is_empty())
        {
            Some(token) => token
                .strip_prefix("after-")
                .and_then(|start| start.parse().ok())
                .ok_or_else(|| ApiError::invalid("continue: unknown token"))?,
            None => number("offset").unwrap_or(0),
        };

        let count = items.len();
        let page: Vec<Value> = items.into_iter().skip(start).take(limit).collect();
        let end = start + page.len();
        let more = if end < count {
            format!("after-{end}")
        } else {
            String::new()
        };

        let mut list = serde_json::json!({
            "listmeta": {"continue": more, "count": count, "limit": limit, "offset": start},
        });
        // `json!` would copy the items.
        list["items"] = page.into();
        Ok(list)
    }
}

/// One condition of `filters`: `path=value`, `path_in_value,value`, or `path>version`.
struct FilterCondition<'a> {
    path: &'a str,
    values: Vec<&'a str>,
    is_newer: bool,
}

impl<'a> FilterCondition<'a> {
    fn from_expression(text: &'a str) -> Result<Self, ApiError> {
        let list = text.split_once("_in_");
        let newer = text.split_once('>');
        let is_newer = list.is_none() && newer.is_some();
        let Some((path, values)) = list.or(newer).or_else(|| text.split_once('=')) else {
            return Err(ApiError::invalid(format!(
                "filters: '{text}' is not of the form path=value, path>version or path_in_value,value"
            )));
        };
        let values = match list {
            Some(_) => values.split(',').collect(),
            None => vec![values],
        };
        Ok(Self {
            path,
            values,
            is_newer,
        })
    }

    fn matches_item(&self, item: &Value) -> bool {
        let is_match = |found: &Value| {
            let found = value_to_string(found);
            if self.is_newer {
                version_numbers(&found) > version_numbers(self.values[0])
            } else {
                self.values.contains(&found.as_str())
            }
        };
        match value_at_path(item, self.path) {
            Some(Value::Array(found)) => found.iter().any(is_match),
            Some(found) => is_match(found),
            None => false,
        }
    }
}

/// Splits a version into numbers, so that 3.30 sorts after 3.4.
pub(crate) fn version_numbers(version: &str) -> Vec<u64> {
    let parts = version.split(|letter: char| !letter.is_ascii_digit());
    parts.filter_map(|part| part.parse().ok()).collect()
}

/// Sorts items by an `orderBy` parameter, such as `metadata.name=1,metadata.uid=-1`.
fn sort_items(items: &mut [Value], order: &str) -> Result<(), ApiError> {
    let mut keys = Vec::new();
    for key in order.split(',') {
        match key.split_once('=') {
            Some((path, "1")) => keys.push((path, false)),
            Some((path, "-1")) => keys.push((path, true)),
            _ => {
                return Err(ApiError::invalid(format!(
                    "orderBy: '{key}' is not of the form path=1 or path=-1"
                )));
            }
        }
    }

    items.sort_by(|a, b| {
        keys.iter()
            .map(|(path, is_descending)| {
                let text = |item| {
                    value_at_path(item, path)
                        .map(value_to_string)
                        .unwrap_or_default()
                };
                let order = text(a).cmp(&text(b));
                if *is_descending {
                    order.reverse()
                } else {
                    order
                }
            })
            .find(|order| order.is_ne())
            .unwrap_or(std::cmp::Ordering::Equal)
    });
    Ok(())
}

fn value_at_path<'v>(item: &'v Value, path: &str) -> Option<&'v Value> {
    path.split('.')
        .try_fold(item, |value, name| value.get(name))
}

fn value_to_string(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}
