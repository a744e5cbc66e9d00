//! What has changed in MAAS since it was last asked.

use maas_client::{Client, EventFilter};
use sdk_transport::Error;

/// After so many times all machines are looked at: not every change makes an event.
pub(super) const FULL_POLL: u32 = 10;

/// The nodes of which there are events after the newest one that was seen.
pub(super) async fn changed_since(
    maas: &Client,
    newest: &mut Option<i64>,
) -> Result<Vec<String>, Error> {
    let filter = EventFilter::new().level("DEBUG");
    let filter = match newest {
        Some(newest) => filter.after(*newest).limit(1000),
        None => filter.limit(1),
    };
    let page = maas.events().query(&filter).await?;
    let last = page.events.iter().map(|event| event.id).max();
    *newest = last.max(*newest).or(Some(0));
    Ok(page.events.into_iter().map(|event| event.node).collect())
}
