//! Futures for API calls.

use std::{
    fmt,
    future::Future,
    ops::Deref,
    pin::Pin,
    task::{Context, Poll},
};

use crate::Error;

/// A future for one API call. It owns its data, so you can `.await` it or pass it to `tokio::spawn`, `join_all` or
/// `select!`.
#[must_use = "no request is sent until the call is awaited"]
pub struct Call<T>(Pin<Box<dyn Future<Output = Result<T, Error>> + Send>>);

impl<T> Call<T> {
    /// Wraps a future as an API call.
    #[inline]
    pub fn new(call: impl Future<Output = Result<T, Error>> + Send + 'static) -> Self {
        Self(Box::pin(call))
    }
}

impl<T> Future for Call<T> {
    type Output = Result<T, Error>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        self.0.as_mut().poll(context)
    }
}

impl<T> fmt::Debug for Call<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Call")
    }
}

/// The child objects of a resource, such as a machine's interfaces.
///
/// `.await` it to list them, or call a method of the collection `C`, such as `.get("eth0")`.
#[must_use = "no request is sent until the call is awaited"]
#[derive(Debug)]
pub struct Parts<T, C> {
    list: Call<T>,
    calls: C,
}

impl<T, C> Parts<T, C> {
    /// Combines the call that lists the child objects with their collection.
    #[inline]
    pub fn new(list: Call<T>, calls: C) -> Self {
        Self { list, calls }
    }
}

impl<T, C: Unpin> Future for Parts<T, C> {
    type Output = Result<T, Error>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        Pin::new(&mut self.list).poll(context)
    }
}

impl<T, C> Deref for Parts<T, C> {
    type Target = C;

    fn deref(&self) -> &C {
        &self.calls
    }
}
