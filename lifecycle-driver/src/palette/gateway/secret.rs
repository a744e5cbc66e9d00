//! A secret that a document names.

use std::path::Path;

use lifecycle_core::spec::SecretSource;
use sdk_transport::{Error, Secret, environment, file};

use crate::document::{decode, looks_like_path};

/// Reads a secret from where a document says it is; `name` is the field, for the message.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if there is nothing, and for [`SecretSource::Prompt`]: only the caller can ask
/// a person.
pub fn read_secret(name: &str, source: &SecretSource) -> Result<Secret, Error> {
    let (text, place) = match source {
        SecretSource::Env(variable) => (
            environment::text(variable).ok_or_else(|| "it is not set".to_owned()),
            // The name may be the secret itself, given by mistake.
            match variable
                .chars()
                .all(|it| matches!(it, 'A'..='Z' | '0'..='9' | '_'))
            {
                true => format!("the variable {variable}"),
                false => "the given variable".to_owned(),
            },
        ),
        SecretSource::File(path) => (
            file::read(path)
                .map_err(|error| error.to_string())
                .and_then(|text| decode(&text, path).map_err(|error| error.message().to_owned())),
            match looks_like_path(path) || Path::new(path).exists() {
                true => format!("the file {path}"),
                false => "the given file".to_owned(),
            },
        ),
        SecretSource::Prompt => {
            return Err(Error::invalid_input(format!("{name} has to be asked for"))
                .with_hint("give it to the driver, or name a variable or a file in the document"));
        }
    };
    // What a shell has read from a file may begin with a byte order mark, which nobody sees.
    let text = text.as_deref();
    match text.map(|text| text.trim_start_matches('\u{feff}').trim()) {
        Ok("") => Err(Error::invalid_input(format!("{name}: {place} is empty"))),
        Ok(text) => Ok(text.to_owned().into()),
        Err(why) => Err(Error::invalid_input(format!(
            "{name} cannot be read from {place}: {why}"
        ))),
    }
}
