//! Paginated lists.

use std::sync::Arc;

use futures_util::{StreamExt, stream::ReadyChunks};
use pyo3::prelude::*;
use sdk_transport::{Error, Pager, definition::Type};
use tokio::sync::Mutex;

use crate::{
    call::ProgressChannel,
    client::{ApiClient, Client},
    data::IntoPython,
    list::new_list,
    runtime::ProcessLocal,
};

/// Maximum number of items passed to Python in one batch.
const MAX_BATCH_ITEMS: usize = 1000;

struct Cursor {
    chunks: ReadyChunks<Pager<Box<str>>>,
    /// An error that occurred after the last batch, to be raised next.
    pending_error: Option<Error>,
}

/// A cursor over a paginated list. `next` returns the next batch of items, or `None` at the end.
#[pyclass(frozen, module = "palette_maas._native")]
pub(crate) struct Pages {
    client: Py<Client>,
    server: ApiClient,
    kind: Type,
    cursor: ProcessLocal<Arc<Mutex<Cursor>>>,
}

impl Pages {
    pub(crate) fn new(
        client: Py<Client>,
        server: ApiClient,
        kind: Type,
        pager: Pager<Box<str>>,
    ) -> Self {
        let cursor = Cursor {
            chunks: pager.ready_chunks(MAX_BATCH_ITEMS),
            pending_error: None,
        };
        Self {
            client,
            server,
            kind,
            cursor: ProcessLocal::new("list", Arc::new(Mutex::new(cursor))),
        }
    }
}

/// A batch of fetched items, including errors for items that could not be decoded.
struct ItemBatch(Type, Vec<Result<Box<str>, Error>>);

impl IntoPython for Option<ItemBatch> {
    fn into_python(self, py: Python<'_>) -> PyResult<Bound<'_, PyAny>> {
        let Some(ItemBatch(kind, found)) = self else {
            return Ok(py.None().into_bound(py));
        };
        let mut items = Vec::new();
        let mut unreadable = Vec::new();
        for item in found {
            match item {
                Ok(item) => items.push(item),
                Err(error) => unreadable.push(error),
            }
        }
        new_list(py, kind, items, &unreadable)
    }
}

impl Cursor {
    async fn next_batch(&mut self) -> Result<Option<Vec<Result<Box<str>, Error>>>, Error> {
        if let Some(error) = self.pending_error.take() {
            return Err(error);
        }
        let Some(mut found) = self.chunks.next().await else {
            return Ok(None);
        };
        // An item that cannot be decoded does not affect the others.
        let is_fatal =
            |item: &Result<_, Error>| matches!(item, Err(error) if !error.is_unreadable_item());
        if let Some(at) = found.iter().position(is_fatal) {
            self.pending_error = found.split_off(at).into_iter().find_map(Result::err);
            if found.is_empty() {
                return self.pending_error.take().map_or(Ok(None), Err);
            }
        }
        Ok(Some(found))
    }
}

#[pymethods]
impl Pages {
    fn next(&self, py: Python<'_>) -> PyResult<Py<PyAny>> {
        let cursor = self
            .cursor
            .lock()
            .map_err(|error| crate::error::to_py_err(&error))?
            .clone();
        let (Type::Pages(kind) | Type::Elements(kind)) = self.kind else {
            return Ok(py.None());
        };
        let next = async move {
            match cursor {
                Some(cursor) => Ok(cursor
                    .lock()
                    .await
                    .next_batch()
                    .await?
                    .map(|found| ItemBatch(*kind, found))),
                None => Ok(None),
            }
        };
        let client = self.client.get();
        client.run_call(py, "", &self.server, ProgressChannel::default(), |_| next)
    }
}
