//! Size limits for JSON responses and for lists, including lists that span several pages.
//!
//! A byte limit alone does not bound memory: the two bytes `{}` decode into a model of up to several kilobytes.
//! Objects and values therefore have limits of their own.

use memchr::memchr_iter;
use serde::{Deserialize, Serialize};

use crate::{Error, ErrorKind, Limits, file::size_text};

/// Maximum number of pages in one list.
const MAX_PAGES: usize = 2_000;

/// This many empty pages in a row are an error, unless the last of them ends the list.
const MAX_EMPTY_PAGES: usize = 100;

/// Maximum number of JSON objects in a response or list element, at the default [`Limits::max_body`].
const MAX_OBJECTS: usize = 500_000;

/// Maximum number of JSON objects in a list, at the default [`Limits::max_list_bytes`].
const MAX_LIST_OBJECTS: usize = 5_000_000;

/// The limit on JSON values is this multiple of the limit on objects.
const VALUES_PER_OBJECT: usize = 10;

/// Upper bounds for the contents of JSON text. Brackets and commas in strings count too, which makes counting fast.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
struct Contents {
    objects: usize,
    values: usize,
}

impl Contents {
    fn count_in(json: &[u8]) -> Self {
        let count = |byte| memchr_iter(byte, json).count();
        let objects = count(b'{');
        Self {
            objects,
            values: objects + count(b'[') + count(b','),
        }
    }

    fn check_limits(self, subject: &str, max_objects: usize) -> Result<(), Error> {
        let max_values = max_objects.saturating_mul(VALUES_PER_OBJECT);
        if self.objects > max_objects {
            return Err(limit_exceeded_error(
                subject,
                &format!("{max_objects} JSON objects"),
            ));
        }
        if self.values > max_values {
            return Err(limit_exceeded_error(
                subject,
                &format!("{max_values} JSON values"),
            ));
        }
        Ok(())
    }
}

/// Raises a count limit in proportion to a byte limit that the caller has raised.
fn scale_count_limit(count: usize, bytes: usize, default_bytes: usize) -> usize {
    count.saturating_mul(bytes.div_ceil(default_bytes).max(1))
}

fn max_objects(limits: &Limits) -> usize {
    scale_count_limit(MAX_OBJECTS, limits.max_body, Limits::default().max_body)
}

pub(crate) fn limit_exceeded_error(subject: &str, limit: &str) -> Error {
    let message = format!("{subject} exceeds the limit of {limit}");
    Error::new(ErrorKind::TooLarge, message)
}

/// Checks that a response can be decoded in bounded memory. Ignores responses that are not JSON.
pub(crate) fn check_response(body: &[u8], limits: &Limits) -> Result<(), Error> {
    match body.trim_ascii_start().first() {
        Some(b'{' | b'[') => {
            Contents::count_in(body).check_limits("the response", max_objects(limits))
        }
        _ => Ok(()),
    }
}

/// The size of a list that is being received.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ListSize {
    elements: usize,
    bytes: usize,
    decoded_bytes: usize,
    contents: Contents,
    pages: usize,
    empty_pages: usize,
}

impl ListSize {
    /// The number of pages so far.
    #[must_use]
    pub fn pages(&self) -> usize {
        self.pages
    }

    /// Adds a page with its response body and its number of elements.
    ///
    /// # Errors
    /// [`TooLarge`](ErrorKind::TooLarge) if the list exceeds a limit, or if the next page would exceed a limit.
    pub fn add_page(
        &mut self,
        body: &[u8],
        elements: usize,
        has_next: bool,
        limits: &Limits,
    ) -> Result<(), Error> {
        self.pages += 1;
        self.empty_pages = if elements == 0 {
            self.empty_pages + 1
        } else {
            0
        };
        if has_next && self.empty_pages >= MAX_EMPTY_PAGES {
            let message =
                format!("the list reached the limit of {MAX_EMPTY_PAGES} empty pages in a row");
            return Err(Error::new(ErrorKind::TooLarge, message));
        }
        if has_next && self.pages >= MAX_PAGES {
            return Err(limit_exceeded_error(
                "the list",
                &format!("{MAX_PAGES} pages"),
            ));
        }
        self.add_and_check_limits(body.len(), Contents::count_in(body), elements, limits)
    }

    /// Adds the size of a decoded element, which has every field of its model even if the server omitted it.
    ///
    /// # Errors
    /// [`TooLarge`](ErrorKind::TooLarge) if the decoded elements exceed [`Limits::max_list_bytes`].
    pub fn add_decoded(&mut self, bytes: usize, limits: &Limits) -> Result<(), Error> {
        self.decoded_bytes = self.decoded_bytes.saturating_add(bytes);
        if self.decoded_bytes > limits.max_list_bytes {
            return Err(limit_exceeded_error(
                "the list",
                &size_text(limits.max_list_bytes),
            ));
        }
        Ok(())
    }

    /// Adds one element of a streamed list.
    pub(crate) fn add_element(&mut self, json: &[u8], limits: &Limits) -> Result<(), Error> {
        if json.len() > limits.max_element {
            return Err(limit_exceeded_error(
                "a list element",
                &size_text(limits.max_element),
            ));
        }
        let contents = Contents::count_in(json);
        contents.check_limits("a list element", max_objects(limits))?;
        self.add_and_check_limits(json.len(), contents, 1, limits)
    }

    fn add_and_check_limits(
        &mut self,
        bytes: usize,
        contents: Contents,
        elements: usize,
        limits: &Limits,
    ) -> Result<(), Error> {
        self.elements += elements;
        self.bytes = self.bytes.saturating_add(bytes);
        self.contents.objects += contents.objects;
        self.contents.values += contents.values;
        if self.elements > limits.max_list_elements {
            let limit = format!("{} elements", limits.max_list_elements);
            return Err(limit_exceeded_error("the list", &limit));
        }
        if self.bytes > limits.max_list_bytes {
            return Err(limit_exceeded_error(
                "the list",
                &size_text(limits.max_list_bytes),
            ));
        }
        let default_bytes = Limits::default().max_list_bytes;
        let max_objects = scale_count_limit(MAX_LIST_OBJECTS, limits.max_list_bytes, default_bytes);
        self.contents.check_limits("the list", max_objects)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Adds pages until one fails, and returns the number of that page and the error message.
    fn first_failing_page(body: &str, elements: impl Fn(usize) -> usize) -> (usize, String) {
        let (mut size, limits) = (ListSize::default(), Limits::default());
        let mut pages =
            (1..).map(|page| size.add_page(body.as_bytes(), elements(page), true, &limits));
        let error = pages.find_map(Result::err).unwrap();
        assert_eq!(error.kind(), ErrorKind::TooLarge);
        (size.pages(), error.message().to_owned())
    }

    #[test]
    fn endless_paging_fails_and_names_the_limit() {
        let (page, message) = first_failing_page("{}", |_| 0);
        assert_eq!(page, 100);
        assert!(message.contains("100 empty pages"), "{message}");

        let (page, message) = first_failing_page("{}", |page| usize::from(page % 100 == 0));
        assert_eq!(page, 2_000);
        assert!(message.contains("2000 pages"), "{message}");

        let (_, message) = first_failing_page("{}", |_| 500);
        assert!(message.contains("200000 elements"), "{message}");

        let (_, message) = first_failing_page(&"{},".repeat(100_000), |_| 1);
        assert!(message.contains("5000000 JSON objects"), "{message}");
    }

    #[test]
    fn small_response_with_too_many_objects_is_rejected() {
        let mut limits = Limits::default();
        let body = format!("[{}{{}}]", "{},".repeat(MAX_OBJECTS));
        let error = check_response(body.as_bytes(), &limits).unwrap_err();
        assert!(error.message().contains("500000 JSON objects"), "{error}");
        let as_element = ListSize::default().add_element(body.as_bytes(), &limits);
        assert_eq!(as_element.unwrap_err().kind(), ErrorKind::TooLarge);

        limits.max_body *= 2;
        check_response(body.as_bytes(), &limits).unwrap();
    }
}
