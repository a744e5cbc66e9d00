//! Automatic pagination for lists.

use std::{
    collections::VecDeque,
    future::Future,
    pin::Pin,
    task::{Context, Poll},
};

use futures_util::{Stream, StreamExt};

use crate::{Error, List, call::Call};

/// One page of a list, with the token of the next page.
#[derive(Debug)]
pub struct Page<T> {
    /// The elements of the page. An element that could not be decoded is an error.
    pub items: Vec<Result<T, Error>>,
    /// The token of the next page; `None` at the end.
    pub next: Option<String>,
}

type PageFuture<T> = Pin<Box<dyn Future<Output = Result<Page<T>, Error>> + Send>>;

/// A stream of all elements of a paginated list. `.await` it to collect them all.
///
/// No request is in flight while your code handles an element. If a page cannot be fetched, or the server repeats a
/// page token, the stream yields an error and ends. If one element cannot be decoded, the stream yields an error in its
/// place and continues: see [`Error::is_unreadable_item`].
pub struct Pager<T> {
    fetch: Box<dyn FnMut(Option<String>) -> PageFuture<T> + Send>,
    ready: VecDeque<Result<T, Error>>,
    pending: Option<PageFuture<T>>,

    seen_tokens: Vec<String>,
    is_endless: bool,
}

impl<T: Send + 'static> Pager<T> {
    /// Creates a pager. `fetch` is called with `None` for the first page, and then with the token of each further page.
    pub fn new<F, R>(mut fetch: F) -> Self
    where
        F: FnMut(Option<String>) -> R + Send + 'static,
        R: Future<Output = Result<Page<T>, Error>> + Send + 'static,
    {
        let first: PageFuture<T> = Box::pin(fetch(None));
        Self {
            fetch: Box::new(move |token| Box::pin(fetch(token))),
            ready: VecDeque::new(),
            pending: Some(first),

            seen_tokens: Vec::new(),
            is_endless: false,
        }
    }

    /// Marks the list as endless. Awaiting an endless list fails, so read it as a stream.
    #[must_use]
    pub fn endless(mut self) -> Self {
        self.is_endless = true;
        self
    }

    /// Fetches all pages and returns their elements.
    ///
    /// # Errors
    /// The error of the first page that could not be fetched or decoded.
    pub async fn collect_all(mut self) -> Result<List<T>, Error> {
        let mut all = Vec::new();
        while let Some(item) = self.next().await {
            match item {
                Err(error) if !error.is_unreadable_item() => return Err(error),
                item => all.push(item),
            }
        }
        Ok(all.into_iter().collect())
    }

    fn enqueue_page(&mut self, page: Page<T>) {
        let items = page.items.into_iter();
        self.ready
            .extend(items.map(|item| item.map_err(Error::about_item)));
        let Some(token) = page.next.filter(|token| !token.is_empty()) else {
            return;
        };
        if self.seen_tokens.contains(&token) {
            self.ready.push_back(Err(Error::new(
                crate::ErrorKind::ServerError,
                "the server returned the same page token twice",
            )));
            return;
        }
        // Bound the memory that an endless list uses for page tokens.
        if self.seen_tokens.len() == 10_000 {
            self.seen_tokens.clear();
        }
        self.seen_tokens.push(token.clone());
        self.pending = Some((self.fetch)(Some(token)));
    }
}

impl<T: Send + 'static> Stream for Pager<T> {
    type Item = Result<T, Error>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let this = &mut *self;
        loop {
            if let Some(item) = this.ready.pop_front() {
                return Poll::Ready(Some(item));
            }

            let Some(fetch) = &mut this.pending else {
                return Poll::Ready(None);
            };
            match fetch.as_mut().poll(cx) {
                Poll::Ready(page) => {
                    this.pending = None;
                    this.enqueue_page(page?);
                }
                Poll::Pending => return Poll::Pending,
            }
        }
    }
}

/// Awaiting a pager is the same as [`Pager::collect_all`]. An endless list, such as a watch, fails with
/// [`InvalidInput`](crate::ErrorKind::InvalidInput).
impl<T: Send + 'static> IntoFuture for Pager<T> {
    type Output = Result<List<T>, Error>;
    type IntoFuture = Call<List<T>>;

    fn into_future(self) -> Self::IntoFuture {
        Call::new(async move {
            if self.is_endless {
                let error = Error::invalid_input("cannot await an endless list");
                return Err(error.with_hint("iterate over it as a `Stream`"));
            }
            self.collect_all().await
        })
    }
}

impl<T> Unpin for Pager<T> {}

impl<T> std::fmt::Debug for Pager<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Pager")
            .field("pages", &self.seen_tokens.len())
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn fetch_test_page(token: Option<String>) -> Result<Page<u32>, Error> {
        let number: u32 = token.map_or(0, |token| token.parse().unwrap());
        Ok(Page {
            items: (number * 10..number * 10 + 10).map(Ok).collect(),
            next: (number < 4).then(|| (number + 1).to_string()),
        })
    }

    #[tokio::test]
    async fn collect_all_returns_each_element_once() {
        let all = Pager::new(fetch_test_page).collect_all().await.unwrap();
        assert_eq!(all.into_items(), (0..50).collect::<Vec<_>>());
    }

    #[tokio::test]
    async fn only_finite_pagers_can_be_awaited() {
        assert_eq!(Pager::new(fetch_test_page).await.unwrap().len(), 50);
        let error = Pager::new(fetch_test_page).endless().await.unwrap_err();
        assert_eq!(error.kind(), crate::ErrorKind::InvalidInput);
    }

    #[tokio::test]
    async fn next_page_is_requested_only_when_it_is_needed() {
        let pager = Pager::new(|token| async {
            assert_eq!(token, None);
            fetch_test_page(token).await
        });
        assert_eq!(pager.take(10).count().await, 10);
    }

    #[tokio::test]
    async fn repeated_page_token_is_an_error() {
        let pager = Pager::new(|_| async {
            Ok(Page {
                items: vec![Ok(1)],
                next: Some("same".into()),
            })
        });
        let error = pager.collect_all().await.unwrap_err();
        assert_eq!(error.kind(), crate::ErrorKind::ServerError);
    }

    #[tokio::test]
    async fn undecodable_element_does_not_fail_the_list() {
        let pager = Pager::new(|_| async {
            Ok(Page {
                items: vec![
                    Ok(1),
                    Err(Error::decode("items[1].id: not a number")),
                    Ok(3),
                ],
                next: None,
            })
        });
        let list = pager.collect_all().await.unwrap();
        assert_eq!(list.unreadable().len(), 1);
        assert_eq!(list.into_items(), [1, 3]);
    }
}
