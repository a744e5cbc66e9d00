//! Who asks an API server: the token that each call carries or the certificate of its connection, renewed when they end.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use http::HeaderMap;
use jiff::Timestamp;
use sdk_transport::{ClientIdentity, Error, Redactor, Secret};
use tokio::sync::Mutex;

use super::program::{ExecPlugin, IssuedCredentials};

pub(super) enum Credentials {
    /// The certificate in the TLS options.
    Certificate,
    Token(Secret),
    /// A file whose token is renewed by somebody, and the token that counts while the file cannot be read.
    TokenFile(PathBuf, Option<Secret>),
    /// Beside it what connections present: a certificate, if the program gives one.
    ExecPlugin(ExecPlugin, ClientIdentity),
}

/// The user of a context.
pub(super) struct User {
    /// The path of the kubeconfig that has it, for messages.
    pub(super) file: String,
    pub(super) credentials: Credentials,
    /// Headers that say as whom the user acts.
    pub(super) impersonation: HeaderMap,
}

/// A user, and the latest credentials.
pub(super) struct Authenticator {
    pub(super) user: User,
    redactor: Redactor,
    latest: Mutex<Option<IssuedCredentials>>,
    is_rejected: AtomicBool,
}

impl Authenticator {
    pub(super) fn new(user: User, redactor: Redactor) -> Self {
        Self {
            user,
            redactor,
            latest: Mutex::default(),
            is_rejected: AtomicBool::default(),
        }
    }

    /// What the next call needs beside the TLS options.
    pub(super) async fn current_credentials(&self) -> Result<Option<IssuedCredentials>, Error> {
        // Calls side by side wait here: a program runs once for all of them.
        let mut latest = self.latest.lock().await;
        let issued = match &self.user.credentials {
            Credentials::Certificate => return Ok(None),
            Credentials::Token(token) => IssuedCredentials::from(token.clone()),
            Credentials::TokenFile(path, otherwise) => {
                let earlier = latest.as_ref().map(|issued| &issued.token);
                let known = earlier.or(otherwise.as_ref());
                let token = read_token_file(path).or_else(|problem| {
                    known.cloned().ok_or_else(|| {
                        let path = path.display();
                        let message =
                            format!("`tokenFile` of {}: {path}: {problem}", self.user.file);
                        Error::invalid_input(message)
                    })
                })?;
                IssuedCredentials::from(token)
            }
            Credentials::ExecPlugin(program, presented) => {
                let is_refused = self.is_rejected.swap(false, Ordering::Relaxed);
                let current = latest.as_ref().filter(|it| !is_refused && it.is_valid());
                if let Some(current) = current {
                    return Ok(Some(current.clone()));
                }
                // One that has worked before may work again in a moment.
                let issued = program.run().await;
                let issued = issued.map_err(|error| error.with_retryable(latest.is_some()))?;
                if let Some(certificate) = &issued.certificate {
                    let presented = presented.renew(certificate);
                    presented.map_err(|error| {
                        program.failure_error(&format!("gave no usable certificate: {error}"))
                    })?;
                }
                issued
            }
        };
        let token = &issued.token;
        if latest.as_ref().is_none_or(|known| known.token != *token) {
            if let Some(old) = &*latest {
                self.redactor.forget(old.token.expose());
            }
            self.redactor.learn(token.expose());
        }
        *latest = Some(issued.clone());
        Ok(Some(issued))
    }

    /// The API server refuses the credentials. Whether the next call will have new ones.
    pub(super) fn invalidate(&self) -> bool {
        let renews = matches!(self.user.credentials, Credentials::ExecPlugin(..));
        self.is_rejected.store(renews, Ordering::Relaxed);
        renews
    }
}

/// The token in a file, or what is wrong with the file.
fn read_token_file(path: &Path) -> Result<Secret, String> {
    let text = sdk_transport::file::read_to_string(path).map_err(|error| error.to_string())?;
    match text.trim() {
        "" => Err("it is empty".to_owned()),
        token => Ok(token.into()),
    }
}

impl From<Secret> for IssuedCredentials {
    fn from(token: Secret) -> Self {
        Self {
            token,
            certificate: None,
            expires_at: None,
        }
    }
}

impl IssuedCredentials {
    fn is_valid(&self) -> bool {
        self.expires_at.is_none_or(|until| Timestamp::now() < until)
    }
}
