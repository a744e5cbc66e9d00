//! Inserts a pool's secrets into its user data. Only a deployment gets the result, so no revision depends on them.

use std::collections::BTreeMap;
use std::path::Path;

use lifecycle_core::spec::{MachinePool, SecretSource};
use maas_client::{user_data_error, user_data_problems, user_data_size_error};
use sdk_transport::{Error, Redactor};

use crate::document::looks_like_path;
use crate::document::secrets::read_secret;

/// The place of a secret may be in YAML, JSON or a shell command, quoted or not. These characters need no escaping in any
/// of them, and cover join tokens and Base64.
const SAFE_PUNCTUATION: &str = "._-:/+=";

#[derive(Clone, Default)]
pub(crate) struct UserDataSecrets {
    pool: String,
    sources: BTreeMap<String, SecretSource>,
}

impl UserDataSecrets {
    pub(crate) fn new(pool: &MachinePool, folder: &Path) -> Self {
        let mut sources = pool.user_data_secrets.clone();
        for source in sources.values_mut() {
            // Other text may be the secret itself, which errors would print once it looks like a path.
            if let SecretSource::File(path) = source
                && (looks_like_path(path) || folder.join(&*path).exists())
            {
                *path = folder.join(&*path).display().to_string();
            }
        }
        Self {
            pool: pool.name.clone(),
            sources,
        }
    }

    pub(crate) fn has_unset_secret(&self) -> bool {
        let mut sources = self.sources.iter();
        sources.any(|(name, source)| read_secret(name, source).is_err())
    }

    /// Reads the current value of each secret, passes it to `mask`, and replaces its placeholders.
    pub(crate) fn insert_into(
        &self,
        user_data: &str,
        mask: impl Fn(&str),
    ) -> Result<String, Error> {
        let mut text = user_data.to_owned();
        for (name, source) in &self.sources {
            let label = format!("secret {name} of pool \"{}\"", self.pool);
            let placeholder = format!("${{{name}}}");
            if !user_data.contains(&placeholder) {
                return Err(
                    Error::invalid_input(format!("{label} is not used")).with_hint(format!(
                        "write {placeholder} in `user_data`, or remove the secret"
                    )),
                );
            }

            let secret = read_secret(&label, source).map_err(|error| {
                error.with_hint("provide the secret, or correct its source in `user_data_secrets`")
            })?;
            mask(secret.expose());
            if !needs_no_escaping(secret.expose()) {
                let message =
                    format!("{label} has characters that could change the meaning of `user_data`");
                return Err(Error::invalid_input(message)
                    .with_evidence(
                        "allowed",
                        format!("letters, digits and {SAFE_PUNCTUATION}, without a final colon"),
                    )
                    .with_hint(
                        "encode the secret as Base64 on one line, and decode it on the machine",
                    ));
            }
            text = text.replace(&placeholder, secret.expose());
        }
        Ok(text)
    }
}

/// User data as a deployment will send it. Its findings continue the phrase "the user data", and have no secret.
pub(crate) struct FinalUserData {
    text: String,
    redactor: Redactor,
}

impl FinalUserData {
    /// Uses stand-ins if a secret is unusable, which is a finding of its own.
    pub(crate) fn new(pool: &MachinePool, secrets: &UserDataSecrets, user_data: &str) -> Self {
        let redactor = Redactor::new();
        let text = secrets.insert_into(user_data, |secret| redactor.learn(secret));
        let text = text.unwrap_or_else(|_| pool.insert_stand_ins(user_data));
        Self { text, redactor }
    }

    pub(crate) fn problems(&self) -> Vec<String> {
        let problems = user_data_problems(&self.text).into_iter();
        problems
            .map(|it| self.redactor.clean(&it).into_owned())
            .collect()
    }

    /// Returns why no machine may be deployed with it.
    pub(crate) fn error(&self) -> Option<String> {
        user_data_error(&self.text).map(|it| self.redactor.clean(&it).into_owned())
    }

    pub(crate) fn size_error(&self) -> Option<String> {
        user_data_size_error(self.text.as_bytes())
    }
}

fn needs_no_escaping(value: &str) -> bool {
    let is_safe =
        |character: char| character.is_ascii_alphanumeric() || SAFE_PUNCTUATION.contains(character);
    // In YAML, a colon before a space starts a mapping.
    value.chars().all(is_safe) && !value.ends_with(':')
}
