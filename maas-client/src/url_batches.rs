//! Splits the values of a filter among several requests, because the proxy in front of MAAS limits a URL to 8 KiB.

use std::iter;

use url::form_urlencoded::byte_serialize;

/// Maximum length of the values in one URL. The rest is left for the other filters, and for the base URL.
const MAX_BYTES: usize = 4000;
const PARAMETER_BYTES: usize = "&hostname=".len();

/// Returns consecutive batches of `values`, each of which fits into a URL.
#[doc(hidden)]
pub fn url_batches<T: AsRef<str>>(mut values: &[T]) -> impl Iterator<Item = &[T]> {
    iter::from_fn(move || {
        let mut bytes = 0;
        let fitting = values.iter().take_while(|value| {
            let encoded = byte_serialize(value.as_ref().as_bytes());
            bytes += PARAMETER_BYTES + encoded.map(str::len).sum::<usize>();
            bytes <= MAX_BYTES
        });

        let (batch, rest) = values.split_at_checked(fitting.count().max(1))?;
        values = rest;
        Some(batch)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn batches_shrink_as_the_encoded_values_grow() {
        let sizes = |value: &str, count| -> Vec<usize> {
            url_batches(&vec![value; count]).map(<[_]>::len).collect()
        };
        assert_eq!(sizes("abc123", 300), [250, 50]);
        assert_eq!(sizes(&"a".repeat(63), 100), [54, 46]);
        assert_eq!(sizes(&"/".repeat(1000), 2), [1, 1]);
        assert_eq!(sizes(&"a".repeat(9000), 1), [1]);
        assert!(sizes("abc123", 0).is_empty());
    }
}
