//! Writes the record of `deletion_protection`, and verifies that Palette keeps it.

use cluster_api::PROTECTION_ANNOTATION;
use lifecycle_core::Code;
use sdk_transport::Error;

use crate::palette::context::Context;
use crate::palette::store::deletion_protection::{PROTECTED, PROTECTION_LABEL, is_protected};
use crate::reconcile::retry;

pub(crate) async fn store_protection(
    context: &Context,
    uid: &str,
    protects: bool,
) -> Result<(), Error> {
    let cluster = context.palette.cluster(uid);
    cluster
        .set_own_annotation(PROTECTION_ANNOTATION, protects.then_some(PROTECTED))
        .await?;
    let mut metadata = cluster.get().await?.metadata;
    if is_protected(&metadata) == protects {
        return Ok(());
    }

    if protects {
        metadata
            .labels
            .insert(PROTECTION_LABEL.to_owned(), PROTECTED.to_owned());
    } else {
        metadata.labels.remove(PROTECTION_LABEL);
    }
    cluster.set_tags(&metadata.tags()).await?;

    // A read may lag behind the write.
    let read = || async { Ok::<_, Error>(is_protected(&Box::pin(cluster.get()).await?.metadata)) };
    let is_missing = |read: &Result<bool, Error>| matches!(read, Ok(false));
    if !protects || retry(&context.clock, &context.watch, None, is_missing, read).await? {
        return Ok(());
    }
    let message = format!(
        "cluster \"{}\" is not protected from deletion, because Palette drops the record",
        metadata.name
    );
    Err(Error::refused(Code::Unsupported.as_str(), message)
        .with_hint("remove `deletion_protection`, and restrict deletions with Palette's roles"))
}
