//! `palette-maas login` and `palette-maas logout`.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use crate::context::profiles::{DEFAULT, Profiles, Variables};
use crate::context::servers::{Servers, VARIABLES, environment};
use crate::output::results::is_for_people;
use crate::output::{can_ask, line, secret};
use crate::session::{Session, Stop};

/// So often a question is asked before the command gives up.
const ATTEMPTS: usize = 5;

/// So long a server may take to show whether an answer is right.
const PATIENCE: Duration = Duration::from_secs(20);

/// What is asked for each of the [`VARIABLES`].
const QUESTIONS: [&str; 5] = [
    "Address of MAAS, such as http://10.11.12.13:5240/MAAS (empty: none): ",
    "API key of MAAS, from your user's preferences: ",
    "Address of Palette, such as https://api.spectrocloud.com (empty: none): ",
    "API key of Palette: ",
    "Project in Palette (empty: that of the key): ",
];

const COLUMNS: &str = "NAME:.name,MAAS:.maas,PALETTE:.palette,PROJECT:.project,IN-USE:.in_use";

/// Lists what is stored, without keys.
pub(crate) fn profiles(session: &Session) -> Result<(), Stop> {
    let profiles = Profiles::read()?;
    let is_named = VARIABLES.iter().any(|name| environment(name).is_some());
    let usual = (!is_named).then_some(DEFAULT);
    let in_use = session.common.profile.as_deref().or(usual);
    let rows = profiles.names().into_iter().map(|name| {
        let stored = profiles.get(name)?.unwrap_or_default();
        Ok(json!({
            "name": name,
            "maas": stored.get("MAAS_URL"),
            "palette": stored.get("PALETTE_URL"),
            "project": stored.get("PALETTE_PROJECT"),
            "in_use": in_use == Some(name),
        }))
    });
    let rows = rows.collect::<Result<Vec<_>, Error>>()?;
    if rows.is_empty() && is_for_people(session) {
        say!("No servers are stored: `palette-maas login` does that.");
        return Ok(());
    }
    session.output.list(COLUMNS, rows)
}

/// Asks for what the environment does not say, tries each answer, and stores what works.
pub(crate) async fn login(session: &Session) -> Result<(), Stop> {
    let name = session.common.profile.as_deref().unwrap_or(DEFAULT);
    let can_ask = can_ask();
    // What could not be stored is not asked for.
    let there = Profiles::read()?;
    let names = there.names();
    if can_ask && names.contains(&name) {
        say!(
            "This replaces {name}; `--profile NAME` stores under another name. There are: {}",
            names.join(", ")
        );
    }
    let mut stored = Variables::new();
    let mut exported = Vec::new();
    for (variable, question) in VARIABLES.into_iter().zip(QUESTIONS) {
        let is_needed = match variable {
            "MAAS_API_KEY" => stored.contains_key("MAAS_URL"),
            "PALETTE_API_KEY" | "PALETTE_PROJECT" => stored.contains_key("PALETTE_URL"),
            _ => true,
        };
        match environment(variable) {
            Some(value) => {
                stored.insert(variable.to_owned(), value.trim().to_owned());
                exported.push(variable);
                if can_ask {
                    say!("{}", tried(variable, &stored).await?);
                }
            }
            None if can_ask && is_needed => ask(variable, question, &mut stored).await?,
            None => {}
        }
    }
    if stored.is_empty() {
        return Err(Error::invalid_input("no server was named")
            .with_hint("set MAAS_URL and MAAS_API_KEY, PALETTE_URL and PALETTE_API_KEY, or run this in a terminal")
            .into());
    }
    for (server, last) in [
        ("MAAS", "MAAS_API_KEY"),
        ("PALETTE", "PALETTE_API_KEY"),
        ("PALETTE_PROJECT", "PALETTE_PROJECT"),
    ] {
        let is_there = stored.keys().any(|variable| variable.starts_with(server));
        if !can_ask && is_there {
            say!("{}", tried(last, &stored).await?);
        }
    }
    let servers = servers(&stored, &exported);
    let profiles = Profiles::change(name, Some(stored))?;
    let file = profiles.file().display();
    say!("Stored as {name} in {file}: {servers}");
    if can_ask && !exported.is_empty() {
        let exported = exported.join(" ");
        say!("To log in to others, `unset {exported}`, and do it again.");
    }
    Ok(())
}

/// The addresses that are stored, and those variables of the environment that nobody was asked for.
fn servers(stored: &Variables, exported: &[&str]) -> String {
    let urls = [("MAAS", "MAAS_URL"), ("Palette", "PALETTE_URL")];
    let urls = urls.iter().filter_map(|(server, variable)| {
        let url = stored.get(*variable)?;
        let origin = match exported.contains(variable) {
            true => format!(", which the variable {variable} names"),
            false => String::new(),
        };
        Some(format!("{server} at {url}{origin}"))
    });
    urls.collect::<Vec<_>>().join("; ")
}

/// Asks until the answer works.
async fn ask(variable: &str, question: &str, stored: &mut Variables) -> Result<(), Stop> {
    let is_secret = variable.ends_with("KEY");
    for _ in 0..ATTEMPTS {
        let answer = if is_secret {
            secret(question).await?
        } else {
            line(question).await?
        };
        // Ctrl-D ends the line without a break.
        if !is_secret && !answer.ends_with('\n') {
            return Err(Error::invalid_input("the answers ended before the questions").into());
        }
        match answer.trim() {
            "" if is_secret => continue,
            "" => return Ok(()),
            answer => stored.insert(variable.to_owned(), answer.to_owned()),
        };
        match tried(variable, stored).await {
            Ok(good) => {
                say!("  {good}");
                return Ok(());
            }
            Err(error) => say!("  {error}"),
        }
        stored.remove(variable);
    }
    let message = format!("no answer worked for {variable}: nothing was stored");
    Err(Error::invalid_input(message).into())
}

/// What shows that a variable is right, together with those before it.
async fn tried(variable: &str, stored: &Variables) -> Result<String, Error> {
    match tokio::time::timeout(PATIENCE, works(variable, stored)).await {
        Ok(tried) => tried,
        Err(_) => {
            let message = format!("no answer within {} seconds", PATIENCE.as_secs());
            let hint = "check the address, and any proxy or firewall on the way";
            Err(Error::new(ErrorKind::Timeout, message).with_hint(hint))
        }
    }
}

async fn works(variable: &str, stored: &Variables) -> Result<String, Error> {
    let servers = Servers::of(stored.clone());
    let url = |variable: &str| stored.get(variable).map_or("", String::as_str);
    let value = url(variable);
    Ok(match variable {
        "MAAS_URL" => {
            let version = maas_client::Client::builder(value)
                .build()?
                .version()
                .await?;
            format!("MAAS {} answers at {value}", version.version)
        }
        "MAAS_API_KEY" => {
            let user = servers.maas()?.whoami().await?;
            format!("MAAS at {} knows you as {}", url("MAAS_URL"), user.username)
        }
        "PALETTE_URL" => {
            // Palette tells nobody anything without a key: it is enough that it refuses this one.
            let stranger = palette_client::Client::builder(value)
                .api_key("none")
                .build()?;
            match stranger.whoami().await {
                Err(error) if error.kind() != ErrorKind::Unauthorized => return Err(error),
                _ => format!("Palette answers at {value}"),
            }
        }
        "PALETTE_API_KEY" => {
            let user = servers.palette()?.whoami().await?;
            let (url, organization) = (url("PALETTE_URL"), user.org_name);
            format!("Palette at {url} knows you as a user of {organization}")
        }
        _ => {
            let projects = servers.palette()?.tenant().projects();
            let projects = projects.list().await?.complete()?;
            let mut known = projects.iter().map(|project| &project.metadata);
            let found = known.find(|known| known.name == value || known.uid == value);
            let Some(found) = found else {
                let names = projects.iter().map(|project| &*project.metadata.name);
                let names = names.collect::<Vec<_>>().join(", ");
                let error = Error::new(ErrorKind::Scope, format!("there is no project `{value}`"));
                return Err(error.with_hint(format!("the key may see: {names}")));
            };
            format!("The project is {}", found.name)
        }
    })
}

/// Forgets the servers of a profile.
pub(crate) fn logout(session: &Session) -> Result<(), Stop> {
    let name = session.common.profile.as_deref().unwrap_or(DEFAULT);
    let there = Profiles::read()?;
    if there.names().is_empty() {
        return Err(Error::invalid_input("no servers are stored").into());
    }
    if !there.names().contains(&name) {
        return Err(there.missing(name).into());
    }
    let left = Profiles::change(name, None)?;
    match left.names().join(", ") {
        names if names.is_empty() => say!("Forgot {name}"),
        names => say!("Forgot {name}. There are still: {names}"),
    }
    Ok(())
}
