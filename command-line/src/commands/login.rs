//! `palette-maas login`, `logout` and `profiles`.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind, Report};
use serde_json::json;

use crate::context::api_clients::{ApiConfig, VARIABLES, non_empty_env_var};
use crate::context::login_profiles::{DEFAULT, Profiles, Variables, WITHOUT_MAAS};
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;
use crate::output::{can_prompt, prompt_for_line, prompt_for_secret};

const MAX_PROMPT_ATTEMPTS: usize = 5;

/// Maximum time to verify one value against its API.
const VERIFY_TIMEOUT: Duration = Duration::from_secs(20);

/// The prompt for each of the [`VARIABLES`].
const PROMPTS: [&str; 5] = [
    "MAAS URL, such as http://10.11.12.13:5240/MAAS (Enter to skip): ",
    "MAAS API key (from your user preferences in the MAAS UI): ",
    "Palette URL, such as https://api.spectrocloud.com (Enter to skip): ",
    "Palette API key: ",
    "Palette project (Enter for the API key's default project): ",
];

const COLUMNS: &str = "NAME:.name,MAAS:.maas,PALETTE:.palette,PROJECT:.project,IN-USE:.in_use";

/// Lists the stored profiles, without their API keys.
pub(crate) fn list_profiles(invocation: &Invocation) -> Result<(), ExitReason> {
    let profiles = Profiles::read()?;
    let is_named = VARIABLES
        .iter()
        .any(|name| non_empty_env_var(name).is_some());
    let default_profile = (!is_named).then_some(DEFAULT);
    let in_use = invocation
        .global_args
        .profile
        .as_deref()
        .or(default_profile);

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

    if rows.is_empty() && is_human_readable_format(invocation) {
        log!(
            "No profiles found. To create one, run `{}`.",
            command!("login")
        );
        return Ok(());
    }
    invocation.output.print_table(COLUMNS, rows)
}

/// Prompts for the values that are not in the environment, verifies each value, and stores the profile.
pub(crate) async fn login(invocation: &Invocation) -> Result<(), ExitReason> {
    let name = invocation.global_args.profile.as_deref().unwrap_or(DEFAULT);
    let can_prompt = can_prompt();

    // Fail before prompting if the profile file is unreadable.
    let profiles_before = Profiles::read()?;
    let names = profiles_before.names();
    if can_prompt && names.contains(&name) {
        let warning = Report::warning("", format!("this login will overwrite profile \"{name}\""))
            .with_evidence("saved profiles", names.join(", "))
            .with_hint("pass `--profile NAME` to save under another name");
        log_lines!("{warning}");
    }

    let mut stored = Variables::new();
    let mut exported = Vec::new();
    let without_maas = invocation.global_args.without_maas;
    for (variable, prompt) in VARIABLES.into_iter().zip(PROMPTS) {
        if without_maas && variable.starts_with("MAAS") {
            continue;
        }
        let is_needed = match variable {
            "MAAS_API_KEY" => stored.contains_key("MAAS_URL"),
            "PALETTE_API_KEY" | "PALETTE_PROJECT" => stored.contains_key("PALETTE_URL"),
            _ => true,
        };
        if let ("PALETTE_PROJECT", Some(project)) = (variable, &invocation.global_args.project) {
            stored.insert(variable.to_owned(), project.clone());
            if can_prompt {
                log!(
                    "{}",
                    verify_url_or_api_key_with_timeout(variable, &stored).await?
                );
            }
            continue;
        }

        match non_empty_env_var(variable) {
            Some(value) => {
                stored.insert(variable.to_owned(), value.trim().to_owned());
                exported.push(variable);
                if can_prompt {
                    log!(
                        "{}",
                        verify_url_or_api_key_with_timeout(variable, &stored).await?
                    );
                }
            }
            None if can_prompt && is_needed => {
                prompt_until_valid(variable, prompt, &mut stored).await?;
            }
            None => {}
        }
    }

    if without_maas && !stored.contains_key("PALETTE_URL") {
        let error =
            Error::invalid_input("a login profile with `--without-maas` needs a Palette URL");
        return Err(error
            .with_hint(
                "enter a URL at the prompt in a terminal, or set PALETTE_URL and PALETTE_API_KEY",
            )
            .into());
    }
    if stored.is_empty() {
        return Err(Error::invalid_input("no MAAS or Palette URL was given")
            .with_hint("enter a URL at the prompt in a terminal, or set MAAS_URL and MAAS_API_KEY")
            .into());
    }
    for (server, last) in [
        ("MAAS", "MAAS_API_KEY"),
        ("PALETTE", "PALETTE_API_KEY"),
        ("PALETTE_PROJECT", "PALETTE_PROJECT"),
    ] {
        let is_configured = stored.keys().any(|variable| variable.starts_with(server));
        if !can_prompt && is_configured {
            log!(
                "{}",
                verify_url_or_api_key_with_timeout(last, &stored).await?
            );
        }
    }

    let mut servers = format_saved_profile_urls(&stored, &exported);
    if without_maas {
        stored.insert(WITHOUT_MAAS.to_owned(), true.to_string());
        servers.push_str("; without MAAS");
    }
    let profiles = Profiles::save_or_delete_profile(name, Some(stored))?;
    let file = profiles.file_path().display();
    log!("Saved profile \"{name}\" to {file}: {servers}");
    if can_prompt && !exported.is_empty() {
        let exported = exported.join(" ");
        log!("To enter other values, run `unset {exported}` and log in again.");
    }
    Ok(())
}

/// Lists the stored URLs, and says which of them came from the environment.
fn format_saved_profile_urls(stored: &Variables, exported: &[&str]) -> String {
    let urls = [("MAAS", "MAAS_URL"), ("Palette", "PALETTE_URL")];
    let urls = urls.iter().filter_map(|(server, variable)| {
        let url = stored.get(*variable)?;
        let origin = if exported.contains(variable) {
            format!(" (from {variable})")
        } else {
            String::new()
        };
        Some(format!("{server} at {url}{origin}"))
    });
    urls.collect::<Vec<_>>().join("; ")
}

async fn prompt_until_valid(
    variable: &str,
    prompt: &str,
    stored: &mut Variables,
) -> Result<(), ExitReason> {
    let is_secret = variable.ends_with("KEY");
    for _ in 0..MAX_PROMPT_ATTEMPTS {
        let reply = if is_secret {
            prompt_for_secret(prompt).await?
        } else {
            prompt_for_line(prompt).await?
        };
        // Input that ends with Ctrl-D has no line break.
        if !is_secret && !reply.ends_with('\n') {
            return Err(
                Error::invalid_input("input ended before all prompts were answered").into(),
            );
        }

        match reply.trim() {
            "" if is_secret => continue,
            "" => return Ok(()),
            value => stored.insert(variable.to_owned(), value.to_owned()),
        };
        match verify_url_or_api_key_with_timeout(variable, stored).await {
            Ok(confirmation) => {
                log!("  {confirmation}");
                return Ok(());
            }
            Err(error) => log_lines!("{}", error.report()),
        }
        stored.remove(variable);
    }

    let message = format!(
        "no valid {variable} after {MAX_PROMPT_ATTEMPTS} attempts, so the profile was not saved"
    );
    Err(Error::invalid_input(message).into())
}

/// Verifies a variable together with the preceding ones, and returns a confirmation message.
async fn verify_url_or_api_key_with_timeout(
    variable: &str,
    stored: &Variables,
) -> Result<String, Error> {
    match tokio::time::timeout(VERIFY_TIMEOUT, verify_url_or_api_key(variable, stored)).await {
        Ok(result) => result,
        Err(_) => {
            let message = format!(
                "cannot verify {variable}: no response within {}s",
                VERIFY_TIMEOUT.as_secs()
            );
            let hint = "check the URL, and any proxy or firewall in between";
            Err(Error::new(ErrorKind::Timeout, message).with_hint(hint))
        }
    }
}

async fn verify_url_or_api_key(variable: &str, stored: &Variables) -> Result<String, Error> {
    let servers = ApiConfig::from_profile_variables(stored.clone());
    let url = |variable: &str| stored.get(variable).map_or("", String::as_str);
    let value = url(variable);
    Ok(match variable {
        "MAAS_URL" => {
            let version = maas_client::Client::builder(value)
                .build()?
                .version()
                .await?;
            format!("Found MAAS {} at {value}", version.version)
        }
        "MAAS_API_KEY" => {
            let user = servers.maas_client()?.whoami().await?;
            format!(
                "Logged in to MAAS at {} as {}",
                url("MAAS_URL"),
                user.username
            )
        }
        "PALETTE_URL" => {
            // Every Palette endpoint needs a key, so rejecting a dummy key shows that this is Palette.
            let anonymous = palette_client::Client::builder(value)
                .api_key("none")
                .build()?;
            match anonymous.whoami().await {
                Err(error) if error.kind() != ErrorKind::Unauthorized => return Err(error),
                _ => format!("Found Palette at {value}"),
            }
        }
        "PALETTE_API_KEY" => {
            let user = servers.palette_client()?.whoami().await?;
            let url = url("PALETTE_URL");
            let organization = user.org_name;
            format!("Logged in to Palette at {url}, organization \"{organization}\"")
        }
        _ => {
            let projects = servers.palette_client()?.tenant().projects();
            let projects = projects.list().await?.complete()?;
            let mut known = projects.iter().map(|project| &project.metadata);
            let found = known.find(|known| known.name == value || known.uid == value);
            let Some(found) = found else {
                let names = projects.iter().map(|project| &*project.metadata.name);
                let names = names.collect::<Vec<_>>().join(", ");
                let error = Error::new(
                    ErrorKind::Scope,
                    format!("Palette project \"{value}\" not found"),
                );
                return Err(error
                    .with_evidence("available projects", names)
                    .with_hint("use a project that this API key can access"));
            };
            format!("Using Palette project \"{}\"", found.name)
        }
    })
}

/// Deletes a stored profile.
pub(crate) fn logout(invocation: &Invocation) -> Result<(), ExitReason> {
    let name = invocation.global_args.profile.as_deref().unwrap_or(DEFAULT);
    let profiles = Profiles::read()?;
    if profiles.names().is_empty() {
        let error = Error::invalid_input("cannot log out: no profiles are saved");
        let hint =
            "if the credentials come from the environment, unset MAAS_API_KEY and PALETTE_API_KEY";
        return Err(error.with_hint(hint).into());
    }
    if !profiles.names().contains(&name) {
        return Err(profiles.unknown_profile_error(name).into());
    }
    let remaining = Profiles::save_or_delete_profile(name, None)?;
    match remaining.names().join(", ") {
        names if names.is_empty() => log!("Deleted profile \"{name}\"."),
        names => log!("Deleted profile \"{name}\". Remaining profiles: {names}"),
    }
    Ok(())
}
