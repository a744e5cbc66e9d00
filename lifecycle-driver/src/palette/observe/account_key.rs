//! Tests whether MAAS still accepts the API key in a cloud account.

use lifecycle_core::Code;
use palette_client::Reference;
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::Problem;
use crate::denied_reads::{is_denial, skipped_check_warning};
use crate::palette::context::Context;
use crate::palette::optional_routes::not_reported;
use crate::palette::store::profiles::in_scope_of;

/// Reads from MAAS through the account, as Palette's console does. Returns an error if MAAS rejects the account's key.
pub(crate) async fn check_account_key(context: &Context, account: &Reference) -> Option<Problem> {
    let Reference { uid, name, .. } = account;
    let handle = context.palette.cloud_account(uid);
    let error = handle.zones().await.err()?;

    let name = if name.is_empty() { uid } else { name };
    if !is_about_credentials(&error) {
        if is_denial(&error) {
            let question = format!("whether MAAS accepts the API key of cloud account \"{name}\"");
            return Some(skipped_check_warning(&question, &error));
        }
        // Other checks report a gateway that is down.
        let is_broken = matches!(error.kind(), ErrorKind::BadRequest | ErrorKind::ServerError);
        return is_broken.then(|| untested_key_warning(name, &error));
    }

    let message = format!("MAAS rejects the API key of cloud account \"{name}\"");
    let problem = Problem::new(Code::Invalid, "/cloud_account/name", message);
    let command = Suggestion::call_on("cloud_account", "replace_key")
        .for_object(uid)
        .for_object("env:MAAS_API_KEY");
    let command = match Box::pin(handle.get()).await {
        Ok(account) => in_scope_of(&account.metadata, command),
        Err(_) => command,
    };
    let hint = message!["store a valid MAAS API key in the account with ", command];
    Some(problem.with_evidence("cause", error.message()).hint(hint))
}

/// Palette passes on the response of MAAS, under a general code.
fn is_about_credentials(error: &Error) -> bool {
    let message = error.message().to_lowercase();
    let words = [
        "401",
        "api key",
        "apikey",
        "authoriz",
        "oauth",
        "token",
        "credential",
    ];
    matches!(error.kind(), ErrorKind::BadRequest | ErrorKind::ServerError)
        && words.iter().any(|word| message.contains(word))
}

pub(crate) fn untested_key_warning(account: &str, error: &Error) -> Problem {
    let message = format!("Palette did not test the MAAS API key of cloud account \"{account}\"");
    not_reported(
        message,
        "if Palette allocates no machines, check the account's URL and key",
    )
    .with_evidence("cause", error.message())
}
