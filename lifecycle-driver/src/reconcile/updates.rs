//! The stream of an operation that includes its result.

use futures_util::stream::{self, BoxStream, StreamExt};
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

use crate::{Event, Operation};

/// An item of [`Operation::updates`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[expect(clippy::large_enum_variant, reason = "nearly every item is an event")]
pub enum OperationUpdate<T> {
    /// A progress event.
    Event(Event),
    /// The result of the operation, which is the last item.
    Finished(T),
}

impl<T: Send + 'static> Operation<T> {
    /// Returns a stream of the events, whose last item is the result or the error. Dropping it stops the operation.
    #[must_use]
    pub fn updates(self) -> BoxStream<'static, Result<OperationUpdate<T>, Error>> {
        let updates = stream::unfold(Some(self), |running| async move {
            let mut operation = running?;
            Some(match Self::next(&mut operation).await {
                Some(event) => (Ok(OperationUpdate::Event(event)), Some(operation)),
                None => (
                    operation.finish().await.map(OperationUpdate::Finished),
                    None,
                ),
            })
        });
        updates.fuse().boxed()
    }
}
