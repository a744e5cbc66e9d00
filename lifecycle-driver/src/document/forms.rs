//! The forms in which a driver method takes a document.

use std::borrow::Cow;
use std::sync::Arc;

/// Any form of the document `D`: as read from a file or built in code, also behind a reference, a `Box` or an `Arc`.
pub trait AsDocument<D: Clone>: Sync {
    /// Returns the document in the form that drivers work with.
    fn as_document(&self) -> Cow<'_, D>;
}

macro_rules! pointers {
    ($($pointer:ty),*) => {$(
        impl<D: Clone, T: AsDocument<D> + Send + ?Sized> AsDocument<D> for $pointer {
            fn as_document(&self) -> Cow<'_, D> {
                T::as_document(self)
            }
        }
    )*};
}

pointers!(&T, &mut T, Box<T>, Arc<T>);
