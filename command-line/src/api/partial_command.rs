//! Calls of which only the beginning is typed.

use std::collections::BTreeMap;
use std::ffi::OsString;

use clap::ArgMatches;
use sdk_transport::definition::{Api, Field, Type};
use serde_json::{Map, Value};

use super::{arguments, chosen, command, common, known};
use crate::api::normalize::renamed;

/// A call of which only the beginning is typed.
pub(crate) struct Begun {
    /// Its name below that of the client: `machine`, `deploy`.
    pub(crate) place: Vec<String>,
    /// What each of its arguments takes.
    pub(crate) fields: BTreeMap<&'static str, &'static Field>,
    pub(crate) answer: &'static Type,
    /// What names the object that it is about, as far as it was typed.
    pub(crate) keys: Map<String, Value>,
    pub(crate) profile: Option<String>,
}

impl Begun {
    /// The call that these words begin with; also answers the words with the names that it has here.
    pub(crate) fn read<A: Api>(
        name: &'static str,
        words: Vec<OsString>,
    ) -> (Option<Self>, Vec<OsString>) {
        let known = known::<A>();
        let (words, _) = renamed(words, &known);
        let typed = std::iter::once(OsString::from(name)).chain(words.iter().cloned());
        let matches = command::<A>(name)
            .ignore_errors(true)
            .try_get_matches_from(typed);
        let matches = matches.unwrap_or_default();
        let place = |matches: &ArgMatches| {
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
        let place = place(&matches).unwrap_or_default();
        let begun = chosen(&known, &matches).map(|(known, matches)| {
            let text = |name: &str| matches.try_get_one::<String>(name).ok().flatten();
            let fields = arguments(known).into_iter();
            let keys = known.keys.iter();
            Self {
                place,
                fields: fields.map(|(field, _)| (field.name, field)).collect(),
                answer: &known.call.answer,
                keys: keys
                    .filter_map(|key| Some((key.name.to_owned(), text(key.name)?.clone().into())))
                    .collect(),
                profile: common(known, matches).profile,
            }
        });
        (begun, words)
    }
}
