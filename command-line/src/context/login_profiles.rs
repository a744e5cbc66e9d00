//! Profiles: named endpoints and API keys, stored in a file that only its owner can read.
//!
//! The file maps names to profiles: `{"lab": {"version": "1", "MAAS_URL": "…", "MAAS_API_KEY": "…"}}`. The first
//! release rejects a file with anything but strings in its profiles, so each profile has its own version, as a string.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::{Error, Suggestion};
use serde_json::{Map, Value, json};

use crate::context::api_clients::{VARIABLES, non_empty_env_var};

/// The profile that is used without `--profile`.
pub(crate) const DEFAULT: &str = "default";

/// The entry, with the value `true`, of a profile that was saved with `--without-maas`.
pub(crate) const WITHOUT_MAAS: &str = "without_maas";

/// The format version that is written, and the newest that can be read.
const VERSION: u64 = 1;

pub(crate) type Variables = BTreeMap<String, String>;

/// The profile file. A profile in a newer format is preserved and does not affect the others.
pub(crate) struct Profiles {
    file: PathBuf,
    entries: Map<String, Value>,
}

impl Profiles {
    pub(crate) fn read() -> Result<Self, Error> {
        let file = profiles_path()?;
        let entries = match sdk_transport::file::read_to_string(&file) {
            Ok(text) => serde_json::from_str(&text).map_err(|error| {
                let message = format!(
                    "cannot read login profiles from {}: {error}",
                    file.display()
                );
                Error::invalid_input(message).with_hint(format!(
                    "fix the JSON, or move the file away and run `{}` again",
                    Suggestion::command(["login"])
                ))
            })?,
            Err(error) if error.kind() == ErrorKind::NotFound => Map::new(),
            Err(error) => {
                let message = format!(
                    "cannot read login profiles from {}: {error}",
                    file.display()
                );
                return Err(Error::invalid_input(message));
            }
        };
        reject_newer_format_version(&file.display().to_string(), &entries)?;
        Ok(Self { file, entries })
    }

    pub(crate) fn names(&self) -> Vec<&str> {
        let profiles = self.entries.iter().filter(|(_, entry)| entry.is_object());
        profiles.map(|(name, _)| &**name).collect()
    }

    /// Returns the variables of a profile, or `None` if it does not exist.
    pub(crate) fn get(&self, name: &str) -> Result<Option<Variables>, Error> {
        let Some(Value::Object(entry)) = self.entries.get(name) else {
            return Ok(None);
        };
        let location = format!("login profile \"{name}\" in {}", self.file.display());
        reject_newer_format_version(&location, entry)?;
        let known = entry
            .iter()
            .filter(|(name, _)| VARIABLES.contains(&&***name) || *name == WITHOUT_MAAS);
        let variables = known.map(|(variable, value)| {
            let value = value.as_str().ok_or_else(|| {
                let message = format!("{location} is invalid: {variable} must be a string");
                Error::invalid_input(message)
                    .with_hint("fix the value in the file, or log in with a different `--profile`")
            })?;
            Ok((variable.clone(), value.to_owned()))
        });
        variables.collect::<Result<_, Error>>().map(Some)
    }

    /// Returns the variables of a profile, and fails if it does not exist.
    pub(crate) fn get_or_error(&self, name: &str) -> Result<Variables, Error> {
        self.get(name)?
            .ok_or_else(|| self.unknown_profile_error(name))
    }

    pub(crate) fn unknown_profile_error(&self, name: &str) -> Error {
        Error::invalid_input(format!("login profile \"{name}\" does not exist"))
            .with_evidence("available", self.names().join(", "))
            .with_hint(format!(
                "create it with `{}`",
                Suggestion::command(["login", "--profile", name])
            ))
    }

    /// Stores a profile, or deletes it for `None`, and returns the updated profiles. A file lock serializes concurrent
    /// updates.
    pub(crate) fn save_or_delete_profile(
        name: &str,
        variables: Option<Variables>,
    ) -> Result<Self, Error> {
        let file = profiles_path()?;
        let write_error = |error: std::io::Error| {
            Error::invalid_input(format!("cannot write {}: {error}", file.display()))
        };
        if let Some(folder) = file.parent() {
            std::fs::create_dir_all(folder).map_err(write_error)?;
        }
        let _lock = stored_file::lock(&file).map_err(write_error)?;
        let mut profiles = Self::read()?;
        match variables {
            Some(variables) => {
                let mut entry = json!(variables);
                entry["version"] = json!(VERSION.to_string());
                profiles.entries.insert(name.to_owned(), entry);
            }
            None => {
                profiles.entries.remove(name);
            }
        }
        let text = serde_json::to_vec_pretty(&profiles.entries)
            .map_err(|error| Error::decode(error.to_string()))?;
        stored_file::replace(&file, &text, Readers::Owner).map_err(write_error)?;
        Ok(profiles)
    }

    pub(crate) fn file_path(&self) -> &Path {
        &self.file
    }
}

/// Rejects data in a newer format. Data without a version has version 1.
fn reject_newer_format_version(location: &str, fields: &Map<String, Value>) -> Result<(), Error> {
    let version = match fields.get("version") {
        Some(Value::Number(number)) => number.to_string(),
        Some(Value::String(text)) => text.clone(),
        _ => return Ok(()),
    };
    if version
        .parse::<u64>()
        .is_ok_and(|version| version <= VERSION)
    {
        return Ok(());
    }
    let message = format!(
        "{location} has format version {version}, but this release supports only up to {VERSION}"
    );
    Err(Error::invalid_input(message).with_hint("upgrade palette-maas"))
}

fn profiles_path() -> Result<PathBuf, Error> {
    let folder = non_empty_env_var("XDG_CONFIG_HOME")
        .map(PathBuf::from)
        .or_else(|| Some(std::env::home_dir()?.join(".config")));
    let folder = folder.ok_or_else(|| {
        Error::invalid_input("cannot find the directory for login profiles")
            .with_hint("set HOME or XDG_CONFIG_HOME")
    })?;
    Ok(folder.join("palette-maas").join("profiles.json"))
}
