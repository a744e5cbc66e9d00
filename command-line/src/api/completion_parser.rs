//! Parses an incomplete API command for shell completion.

use std::collections::BTreeMap;
use std::ffi::OsString;

use clap::ArgMatches;
use sdk_transport::definition::{Api, Field, Type};
use serde_json::{Map, Value};

use super::{
    build_api_command_tree, find_selected_subcommand, group_api_calls_by_resource,
    list_api_call_arguments, parse_global_args,
};
use crate::api::call_names::canonicalize_subcommand_names;

/// An API command whose arguments may be incomplete.
pub(crate) struct PartialCommand {
    /// The subcommand names after `maas` or `palette`, such as `machine` and `deploy`.
    pub(crate) path: Vec<String>,
    /// The definition of each argument, by name.
    pub(crate) fields: BTreeMap<&'static str, &'static Field>,
    pub(crate) answer: &'static Type,
    /// The arguments so far that identify the target object.
    pub(crate) keys: Map<String, Value>,
    pub(crate) profile: Option<String>,
}

impl PartialCommand {
    /// Returns the command that `words` start with, if any, and the words with canonical resource and call names.
    pub(crate) fn parse<A: Api>(
        name: &'static str,
        words: Vec<OsString>,
    ) -> (Option<Self>, Vec<OsString>) {
        let known = group_api_calls_by_resource::<A>();
        let (words, _) = canonicalize_subcommand_names(words, &known);
        let typed = std::iter::once(OsString::from(name)).chain(words.iter().cloned());
        let matches = build_api_command_tree::<A>(name)
            .ignore_errors(true)
            .try_get_matches_from(typed);
        let matches = matches.unwrap_or_default();

        let path = |matches: &ArgMatches| {
            let (first, inner) = matches.subcommand()?;
            let second = inner.subcommand_name();
            Some(
                [Some(first), second]
                    .into_iter()
                    .flatten()
                    .map(str::to_owned)
                    .collect(),
            )
        };
        let path = path(&matches).unwrap_or_default();

        let partial = find_selected_subcommand(&known, &matches).map(|(known, matches)| {
            let text = |name: &str| matches.try_get_one::<String>(name).ok().flatten();
            let fields = list_api_call_arguments(known).into_iter();
            let keys = known.keys.iter();
            Self {
                path,
                fields: fields.map(|(field, _)| (field.name, field)).collect(),
                answer: &known.call.answer,
                keys: keys
                    .filter_map(|key| Some((key.name.to_owned(), text(key.name)?.clone().into())))
                    .collect(),
                profile: parse_global_args(known, matches).profile,
            }
        });
        (partial, words)
    }
}
