//! Reads the secrets that documents refer to.

use std::path::Path;

use lifecycle_core::spec::SecretSource;
use sdk_transport::{Error, Secret, environment, file};

use super::referenced_files::{decode, looks_like_path};
use crate::Problem;

/// Reads a secret from the source that a document names. `name` is the field name for error messages.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the secret is missing or empty. [`SecretSource::Prompt`]
/// always fails, because only the caller can prompt the user.
pub fn read_secret(name: &str, source: &SecretSource) -> Result<Secret, Error> {
    let (text, origin) = match source {
        SecretSource::Env(variable) => (
            environment::text(variable).ok_or_else(|| "the variable is not set".to_owned()),
            match printable_location(source) {
                Some(name) => format!("environment variable {name}"),
                None => "the given environment variable".to_owned(),
            },
        ),
        SecretSource::File(path) => (
            file::read(path)
                .map_err(|error| error.to_string())
                .and_then(|text| decode(&text, path).map_err(|error| error.message().to_owned())),
            match printable_location(source) {
                Some(path) => format!("file {path}"),
                None => "the given file".to_owned(),
            },
        ),
        SecretSource::Prompt => {
            return Err(Error::invalid_input(format!("cannot prompt for {name}"))
                .with_hint("set its source to `env: VARIABLE` or `file: PATH` in the document"));
        }
    };

    // A value that a shell read from a file may start with an invisible byte order mark.
    let text = text.as_deref();
    match text.map(|text| text.trim_start_matches('\u{feff}').trim()) {
        Ok("") => Err(Error::invalid_input(format!(
            "cannot read {name}: {origin} is empty"
        ))),
        Ok(text) => Ok(text.to_owned().into()),
        Err(reason) => Err(
            Error::invalid_input(format!("cannot read {name} from {origin}"))
                .with_evidence("cause", reason),
        ),
    }
}

/// Rates the problem that a secret has no value. A plan needs none, so that it can be made without access to secrets.
pub(crate) fn rate_unset_secret(problem: Problem, assumes_secrets: bool) -> Problem {
    if assumes_secrets {
        problem
            .with_evidence("result", "`apply` fails without it")
            .into_warning()
    } else {
        problem
    }
}

/// Returns the name of a source's variable or file, unless it may be the secret itself, which was given by mistake.
pub(crate) fn printable_location(source: &SecretSource) -> Option<&str> {
    /// From this length on, a word with digits is more likely a key than a name.
    const SHORTEST_KEY: usize = 16;
    let is_key = |word: &str| word.len() >= SHORTEST_KEY && word.contains(char::is_numeric);
    let is_in_name = |letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_');

    match source {
        SecretSource::Env(name) => {
            (name.chars().all(is_in_name) && !name.split('_').any(is_key)).then_some(name)
        }
        SecretSource::File(path) => {
            (looks_like_path(path) || Path::new(path).exists()).then_some(path)
        }
        SecretSource::Prompt => None,
    }
}
