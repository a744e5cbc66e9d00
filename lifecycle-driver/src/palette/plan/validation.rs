//! Converts the responses of Palette's validation routes to problems. Performs no I/O.

use lifecycle_core::Code;
use palette_client::ClusterProblem;
use sdk_transport::redact::TEXT_MASK;
use sdk_transport::{Error, ErrorKind};

use crate::Problem;
use crate::palette::context::Context;
use crate::palette::optional_routes::is_route_unavailable;

/// Shorter text would also match the words of a message.
const MIN_SECRET_BYTES: usize = 4;

/// One request to validate a profile or a cluster.
pub(crate) struct Validation<'a> {
    context: &'a Context,
    /// What is validated, such as `the cluster`.
    subject: &'static str,
    /// The request's credentials, the longest first. Palette's messages may quote them.
    secrets: Vec<String>,
}

impl<'a> Validation<'a> {
    /// `texts` are the request's pack values and manifests, and `secrets` the values of its sensitive variables.
    pub(crate) fn new<'t>(
        context: &'a Context,
        subject: &'static str,
        texts: impl Iterator<Item = &'t String>,
        mut secrets: Vec<String>,
    ) -> Self {
        secrets.extend(texts.flat_map(|text| pack_values::split_credentials(text).1));
        secrets.retain(|secret| secret.len() >= MIN_SECRET_BYTES);
        secrets.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
        Self {
            context,
            subject,
            secrets,
        }
    }

    /// `locate` returns the JSON pointer for the name of a pack or pool.
    pub(crate) fn problems(
        &self,
        response: Result<Vec<ClusterProblem>, Error>,
        locate: impl Fn(&str) -> Option<String>,
    ) -> Vec<Problem> {
        match response {
            Ok(found) => found
                .iter()
                .map(|rejection| {
                    let problem = self
                        .rejection(&rejection.code, &rejection.message)
                        .with_evidence("concerns", &rejection.subject);
                    problem.with_path(locate(&rejection.subject).unwrap_or_default())
                })
                .collect::<Vec<_>>(),
            // Another run has just created it, which the create request handles.
            Err(error) if is_name_taken(&error) => Vec::new(),
            // The gate reports the mask, with its field.
            Err(error) if error.status().is_none() && error.message().contains(TEXT_MASK) => {
                Vec::new()
            }
            Err(error) if is_rejection(&error) => {
                vec![self.rejection(error.server_code().unwrap_or_default(), error.message())]
            }
            Err(error) => {
                let message = format!(
                    "Palette did not validate {}: {}",
                    self.subject,
                    self.redact(error.message())
                );
                let hint = "check the packs' dependencies and minimum resources yourself, or use an API key that may validate them";
                vec![Problem::warning(Code::Unsupported.as_str(), message).hint(hint)]
            }
        }
    }

    fn rejection(&self, code: &str, reason: &str) -> Problem {
        let message = format!("Palette rejects {}: {}", self.subject, self.redact(reason));
        let problem = Problem::new(Code::Invalid, "", message)
            .with_evidence("Palette code", code)
            .hint("change the document to meet this requirement");
        self.context.overridable(problem)
    }

    fn redact(&self, message: &str) -> String {
        self.secrets
            .iter()
            .fold(message.to_owned(), |text, secret| {
                text.replace(secret, "***")
            })
    }
}

fn is_name_taken(error: &Error) -> bool {
    error.kind() == ErrorKind::AlreadyExists
        && !error
            .server_code()
            .is_some_and(|code| code.contains("Pack"))
}

/// Returns whether Palette has judged the request. A missing route, a missing permission and an outage say nothing about it.
fn is_rejection(error: &Error) -> bool {
    // The router's own errors have a number as their code.
    let has_api_code = error
        .server_code()
        .is_some_and(|code| code.parse::<u32>().is_err());
    let is_refusal = matches!(
        error.kind(),
        ErrorKind::BadRequest
            | ErrorKind::StateConflict
            | ErrorKind::AlreadyExists
            | ErrorKind::NotFound
            | ErrorKind::Forbidden
    );
    has_api_code && is_refusal && !is_route_unavailable(error)
}
