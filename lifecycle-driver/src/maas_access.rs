//! A driver's access to MAAS, which is optional for the Palette back end.

use maas_client::Client;
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::Status;

/// The error code for an operation that needs MAAS, or the explicit choice to run without it.
pub const MAAS_NEEDED: &str = "MAAS_NEEDED";

pub(crate) const WITHOUT_MAAS: Suggestion = Suggestion::Option("without_maas");

/// Returns whether any variable of a MAAS client is set. If only some are, the client reports the others as missing.
#[doc(hidden)]
pub fn is_maas_configured(lookup: impl Fn(&str) -> Option<String>) -> bool {
    let values = ["MAAS_URL", "MAAS_API_URL", "MAAS_API_KEY"].map(lookup);
    values
        .iter()
        .flatten()
        .any(|value| !value.trim().is_empty())
}

/// MAAS is *unknown* if the driver has no client, or must not use it. This type then gives no client out.
#[derive(Clone, Debug)]
pub(crate) struct MaasAccess {
    configured: Option<Client>,
    pub(crate) is_skipped: bool,
}

impl From<Client> for MaasAccess {
    fn from(client: Client) -> Self {
        Self::new(Some(client))
    }
}

impl MaasAccess {
    pub(crate) const fn new(configured: Option<Client>) -> Self {
        Self {
            configured,
            is_skipped: false,
        }
    }

    pub(crate) fn client(&self) -> Option<&Client> {
        self.configured.as_ref().filter(|_| !self.is_skipped)
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.client().is_none()
    }

    /// Returns whether the driver cannot follow this cluster's machines in MAAS.
    pub(crate) fn lacks_machines_of(&self, status: &Status) -> bool {
        self.is_unknown() || !status.unknown_machines.is_empty()
    }

    /// Returns the URL without its API path, even if MAAS is skipped: a gateway may still reach it.
    pub(crate) fn address(&self) -> Option<&str> {
        let base = self.configured.as_ref()?.base_url().as_str();
        Some(base.trim_end_matches('/').trim_end_matches("/api/2.0"))
    }

    pub(crate) fn map(&self, derive: impl FnOnce(&Client) -> Client) -> Self {
        Self {
            configured: self.configured.as_ref().map(derive),
            is_skipped: self.is_skipped,
        }
    }

    /// Reads something that an operation can do without. Returns `None` if MAAS is unknown, but fails if it is unreachable.
    pub(crate) async fn read<'a, T, F: Future<Output = Result<T, Error>>>(
        &'a self,
        read: impl FnOnce(&'a Client) -> F,
    ) -> Result<Option<T>, Error> {
        let Some(client) = self.client() else {
            return Ok(None);
        };
        Box::pin(read(client))
            .await
            .map(Some)
            .map_err(suggest_skipping)
    }

    /// Returns the client for an `action` that is impossible without MAAS, for this `reason`.
    pub(crate) fn require(&self, action: &str, reason: &str) -> Result<&Client, Error> {
        self.client().ok_or_else(|| self.refuse(action, reason))
    }

    pub(crate) fn refuse(&self, action: &str, reason: &str) -> Error {
        let hint = if self.is_skipped {
            message!["provide the MAAS URL and API key, and omit ", WITHOUT_MAAS]
        } else {
            "provide the MAAS URL and API key".into()
        };
        Error::refused(MAAS_NEEDED, format!("cannot {action} without MAAS"))
            .with_evidence("reason", reason)
            .with_hint(hint)
    }
}

fn suggest_skipping(error: Error) -> Error {
    if !is_unreachable(&error) {
        return error;
    }
    error.with_evidence(
        "alternative",
        message!["skip MAAS and its checks with ", WITHOUT_MAAS],
    )
}

/// Returns whether the server has given no response, or a proxy has responded in its place.
fn is_unreachable(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::Connect | ErrorKind::Transport | ErrorKind::Timeout
    ) || matches!(error.status(), Some(502..=504))
}

/// Returns whether [`MaasAccess::read`] has found MAAS unreachable.
pub(crate) fn is_maas_outage(error: &Error) -> bool {
    is_unreachable(error)
        && error
            .suggestions()
            .any(|suggestion| *suggestion == WITHOUT_MAAS)
}
