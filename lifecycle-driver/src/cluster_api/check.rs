//! Whether a document could be carried out, whether its cluster exists or not.

use futures_util::future::BoxFuture;
use sdk_transport::{Error, ErrorKind};

use super::{ClusterApiDriver, preflight};
use crate::{Check, CheckName, DocumentRef, Preflight};

impl ClusterApiDriver {
    /// Whether [`ClusterApiDriver::apply`] could carry this document out: whether MAAS has what the provider asks for, and whether the management cluster would
    /// take the objects. Changes nothing, and says everything that it found at once.
    ///
    /// It never fails: what cannot be read is a finding. What a management cluster would say that does not answer is skipped.
    pub async fn check<'a>(&self, document: impl Into<DocumentRef<'a>>) -> Preflight {
        self.check_of(document.into()).await
    }

    fn check_of<'a>(&'a self, written: DocumentRef<'a>) -> BoxFuture<'a, Preflight> {
        Box::pin(async move {
            let (document, positions) = written.into_owned();
            let (in_maas, preview) = tokio::join!(
                preflight::check(&self.maas, &document, &positions),
                self.preview(written),
            );
            match preview {
                Err(error) if in_maas.ok && does_not_answer(&error) => skipped(in_maas, &error),
                preview => in_maas.with_plan(preview),
            }
        })
    }
}

/// The same where no kubeconfig leads to a management cluster: the check says why.
pub(crate) async fn without_management(
    maas: &maas_client::Client,
    written: DocumentRef<'_>,
    why: &Error,
) -> Preflight {
    let (document, positions) = written.into_owned();
    skipped(preflight::check(maas, &document, &positions).await, why)
}

fn skipped(in_maas: Preflight, why: &Error) -> Preflight {
    let because = format!("no management cluster was asked: {}", why.message());
    in_maas.with_check(Check::skipped(CheckName::Plan, &because))
}

fn does_not_answer(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::Connect | ErrorKind::Timeout | ErrorKind::Transport | ErrorKind::Unavailable
    )
}
