//! `palette-maas maas RESOURCE CALL` and `palette-maas palette RESOURCE CALL`: every call of both clients, made from its definition.

pub(crate) mod aliases;
mod builder;
#[cfg(test)]
mod compatibility_tests;
pub(crate) mod file_arguments;
mod hardware_filter;
mod maas_syntax;
pub(crate) mod machine_names;
mod normalize;
mod partial_command;
mod partial_failure;
mod summary;
pub(crate) mod values;

use std::ffi::OsString;

use clap::ArgMatches;
use sdk_transport::definition::{Answer, Api, Given, Type, find, interrupted, invoke, resolve};
use sdk_transport::{ChangeLog, Error, ErrorKind};
use serde_json::{Map, Value};

use crate::args::{self, Common};
use crate::context::servers::is_missing;
use crate::output::format::Writing;
use crate::output::watch::while_read;
use crate::output::{hints, response};
use crate::session::{Session, Stop};
use machine_names::Typed;
use partial_failure::{Asked, deletes};

pub(crate) use builder::known;
pub(crate) use builder::{Calls, Known, arguments, command, takes_options_file};
use builder::{IGNORE_NOT_FOUND, OPTIONS, SHOW_SECRETS, command_with, options};
use hardware_filter::Hardware;
pub(crate) use hardware_filter::Only;
pub(crate) use partial_command::Begun;

/// What was typed.
pub(crate) struct Call {
    is_of_maas: bool,
    name: String,
    /// The fields that are options here.
    options: Vec<&'static str>,
    given: Result<Map<String, Value>, Error>,
    pub(crate) common: Common,
    ignores_not_found: bool,
    /// Whether it goes on until it is stopped.
    is_endless: bool,
    hardware: Hardware,
}

impl Call {
    /// The call that this command names, if it is for one.
    pub(crate) fn read(command: &args::Command) -> Result<Option<Self>, clap::Error> {
        match command {
            args::Command::Maas { words } => {
                Self::parse::<maas_client::Client>("maas", words.clone()).map(Some)
            }
            args::Command::Palette { words } => {
                Self::parse::<palette_client::Client>("palette", words.clone()).map(Some)
            }
            _ => Ok(None),
        }
    }

    pub(crate) async fn run(mut self, session: &Session) -> Result<(), Stop> {
        let changes = ChangeLog::default();
        let servers = session.servers()?;
        let options = self.options.clone();
        let is_endless = self.is_endless;
        let work = async {
            if self.is_of_maas {
                let client = servers.maas()?.with_change_log(changes.clone());
                let only = self.look_up(&client).await?;
                carry_out(session, client, changes, self, only).await
            } else {
                let client = servers.palette()?.with_change_log(changes.clone());
                carry_out(session, client, changes, self, None).await
            }
        };
        let ended = match is_endless {
            true => while_read(work).await,
            false => work.await,
        };
        match ended {
            Err(Stop::Failed(error)) => {
                let text = error.to_string();
                say_lines!("palette-maas: {}", hints::of_call(&text, &options));
                Err(Stop::Exit(1))
            }
            ended => ended,
        }
    }
}

/// Where the VLANs stand if no fabric is named.
const OF_ALL_WHOLES: Option<(&str, &str)> = Some(("Fabrics.list", "vlans"));

/// What stands in this field of the elements of a list.
fn parts_of(items: &[Box<str>], field: &str) -> Result<Vec<Box<str>>, Error> {
    let mut parts = Vec::new();
    for item in items {
        let whole: Value =
            serde_json::from_str(item).map_err(|error| Error::decode(error.to_string()))?;
        let found = whole[field].as_array().into_iter().flatten();
        parts.extend(found.map(|part| part.to_string().into_boxed_str()));
    }
    Ok(parts)
}

/// Calls that read, and take a machine also by its serial number or an address: what is changed is named by its name.
const BY_HARDWARE: [&str; 5] = ["get", "find", "diagnose", "describe", "events"];

async fn carry_out<A: Api>(
    session: &Session,
    client: A,
    changes: ChangeLog,
    call: Call,
    only: Option<Only>,
) -> Result<(), Stop> {
    let name = call.name.clone();
    let options = call.options.clone();
    session.leaves(move || {
        let left = interrupted::<A>(&name, &changes)?;
        Some(hints::of_call(&left.to_string(), &options))
    });
    let (keys, entry) = find::<A>(&call.name)?;
    let column = call.hardware.column(&call.name);
    let mut printer = response::Printer::new(&session.output, &entry.definition, column)?;
    if only.as_ref().is_some_and(|only| only.rows.is_empty()) {
        return printer.end();
    }
    printer.only = only;
    let mut given = Given::from(call.given?);
    let values = given.values().clone();
    // Answers have keys where people typed names.
    match resolve(&client, &entry.definition, &mut given).await {
        Err(error) if call.ignores_not_found && is_missing(&error, call.is_of_maas) => {
            return Ok(());
        }
        Err(error) => {
            let asked = Asked {
                keys,
                call: &entry.definition,
                given: &values,
                typed: &Typed::default(),
                ignores_not_found: false,
            };
            return asked.refused(error);
        }
        Ok(_) => {}
    }
    let typed = Typed::new(&values, given.values());
    printer.typed = typed.clone();
    let mut failed = Vec::new();
    let parts =
        OF_ALL_WHOLES.filter(|_| call.name == "Vlans.list" && !values.contains_key("fabric"));
    let name = parts.map_or(&*call.name, |(list, _)| list);
    loop {
        let answered = invoke(client.clone(), name, given.clone()).await;
        let is_not_found = match &answered {
            Ok(Answer::Value(text)) => text == "false" && deletes(&entry.definition),
            Ok(Answer::Elements { .. }) => false,
            Err(error) => error.kind() == ErrorKind::NotFound,
        };
        let asked = Asked {
            keys,
            call: &entry.definition,
            given: given.values(),
            typed: &typed,
            ignores_not_found: call.ignores_not_found,
        };
        match answered {
            Ok(Answer::Value(text)) => {
                let value: Value = serde_json::from_str(&text)
                    .map_err(|error| Error::decode(error.to_string()))?;
                failed.extend(asked.not_done(&value));
                return ended(printer.value(value), &failed);
            }
            Ok(Answer::Elements {
                items,
                unreadable,
                next,
            }) => {
                printer.rows(match parts {
                    Some((_, parts)) => parts_of(&items, parts)?,
                    None => items,
                })?;
                let unreadable = unreadable.iter().map(ToString::to_string);
                if printer.is_endless() {
                    unreadable.for_each(|why| say!("palette-maas: {why}"));
                } else {
                    failed.extend(unreadable);
                }
                if let Some(next) = next {
                    given.page = Some(next);
                    continue;
                }
                failed.extend(asked.rows_not_done(printer.listed()));
                return ended(printer.end(), &failed);
            }
            Err(error) if call.ignores_not_found && is_missing(&error, call.is_of_maas) => {
                return Ok(());
            }
            // What was watched is gone.
            Err(_) if is_not_found && printer.is_endless() && given.page.is_some() => return Ok(()),
            Err(error) => {
                // Some of it was done, and the server said how much.
                let answer = error.details().and_then(|details| details.get("answer"));
                if let Some(answer) = answer {
                    printer.value(answer.clone())?;
                }
                return asked.refused(error);
            }
        }
    }
}

impl Asked<'_> {
    /// The error, with the name of what was not found where MAAS does not say it.
    fn refused(&self, error: Error) -> Result<(), Stop> {
        let (name, text) = (self.missing_name(&error), error.to_string());
        match error.kind() == ErrorKind::NotFound && !text.contains(&name) {
            true => ended(Ok(()), &[format!("{name}: {text}")]),
            false => Err(error.into()),
        }
    }
}

/// The end of a call whose answer was written: it has failed if anything of it has, whoever read the answer.
fn ended(written: Result<(), Stop>, failed: &[String]) -> Result<(), Stop> {
    if failed.is_empty() {
        return written;
    }
    for failed in failed {
        say!("palette-maas: {failed}");
    }
    match written {
        Err(Stop::Failed(error)) => Err(error.into()),
        _ => Err(Stop::Exit(1)),
    }
}

fn common(known: &Known, matches: &ArgMatches) -> Common {
    let own: Vec<&str> = arguments(known)
        .iter()
        .map(|(field, _)| field.name)
        .collect();
    let one = |name: &str| {
        let found = matches.try_get_one::<String>(name).ok().flatten();
        found.filter(|_| !own.contains(&name)).cloned()
    };
    Common {
        profile: one("profile"),
        writing: Writing {
            output: matches.try_get_one("output").ok().flatten().cloned(),
            sort_by: one("sort_by"),
            no_headers: matches!(matches.try_get_one("no_headers"), Ok(Some(true))),
            show_secrets: matches.get_flag(SHOW_SECRETS),
        },
    }
}

impl Call {
    /// Looks up what MAAS cannot be asked for: machines by their hardware, and what is so old.
    async fn look_up(&mut self, maas: &maas_client::Client) -> Result<Option<Only>, Error> {
        let Ok(given) = &mut self.given else {
            return Ok(None);
        };
        let function = self.name.rsplit('.').next().unwrap_or_default();
        let is_of_machine = self.name.starts_with("Machine");
        if is_of_machine && BY_HARDWARE.contains(&function) {
            for key in ["system_id", "hostname"] {
                let text = given.get(key).and_then(Value::as_str).map(str::to_owned);
                if let Some(text) = text
                    && let Some(id) = hardware_filter::meant(maas, &text).await?
                {
                    self.name = self.name.replace(".find", ".get");
                    given.remove(key);
                    given.insert("system_id".to_owned(), id.into());
                }
            }
        }
        self.hardware.only(maas, &self.name, given).await
    }

    fn parse<A: Api>(name: &'static str, words: Vec<OsString>) -> Result<Self, clap::Error> {
        let program = format!("palette-maas {name}");
        let known = known::<A>();
        let words = normalize::meant(words, &known);
        let named = words.as_ref().unwrap_or_else(|refusal| &refusal.call);
        let first = named
            .first()
            .map(|word| word.to_string_lossy().replace('-', "_"));
        let is_meant = |resource: &str| first.as_deref() == Some(resource);
        let mut command = command_with::<A>(name, &is_meant).bin_name(&program);
        let words = words.map_err(|refusal| {
            command.build();
            let mut named = command.clone();
            for word in refusal.call {
                named = named.find_subcommand(word).cloned().unwrap_or(named);
            }
            let message = format!("{}\n", refusal.message);
            named.error(clap::error::ErrorKind::MissingRequiredArgument, message)
        })?;
        let words = std::iter::once(OsString::from(program)).chain(words);
        let matches = command.try_get_matches_from_mut(words)?;
        let Some((known, matches)) = chosen(&known, &matches) else {
            return Err(command.error(
                clap::error::ErrorKind::MissingSubcommand,
                "no call is named",
            ));
        };
        let is_of_maas = name == "maas";
        let name = format!("{}.{}", known.class, known.call.function);
        Ok(Self {
            is_of_maas,
            hardware: Hardware::read(&name, matches),
            name,
            options: options(&arguments(known)),
            given: given(known, matches),
            common: common(known, matches),
            ignores_not_found: deletes(known.call) && matches.get_flag(IGNORE_NOT_FOUND),
            is_endless: response::is_endless(known.call),
        })
    }
}

/// The call that was named, and what was given to it.
fn chosen<'a>(known: &'a Calls, matches: &'a ArgMatches) -> Option<(&'a Known, &'a ArgMatches)> {
    let (first, inner) = matches.subcommand()?;
    let (resource, function, matches) = match inner.subcommand() {
        Some((function, matches)) => (first.replace('-', "_"), function, matches),
        None => (String::new(), first, inner),
    };
    let known = known.get(&*resource)?.get(&*function.replace('-', "_"))?;
    Some((known, matches))
}

fn given(known: &Known, matches: &ArgMatches) -> Result<Map<String, Value>, Error> {
    let mut given = Map::new();
    if takes_options_file(known)
        && let Some(file) = matches.get_one::<String>(OPTIONS)
    {
        let own = &arguments(known)[known.keys.len()..];
        given = values::options_in(file, own)?;
    }
    for (field, _) in arguments(known) {
        if let Some(texts) = matches.get_many::<String>(field.name) {
            let texts: Vec<&str> = texts.map(String::as_str).collect();
            match (field.kind.required().0, values::read(field, &texts)?) {
                // Its parts stand beside the other arguments.
                (Type::Wait, Value::Object(parts)) => given.extend(parts),
                (_, value) => drop(given.insert(field.name.to_owned(), value)),
            }
        }
    }
    Ok(given)
}
