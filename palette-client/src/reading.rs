//! Parses list responses into their `items`, which are decoded individually, and the next page token.

use sdk_transport::{Error, ErrorKind, lenient};
use serde::{Deserialize, de::IgnoredAny};
use serde_json::value::RawValue;

/// Returns the result of a lookup by name, or a not-found error.
pub(crate) fn require_found<T>(found: Option<T>, noun: &str, name: &str) -> Result<T, Error> {
    found.ok_or_else(|| {
        let message = format!("{} \"{name}\" not found", noun.replace('_', " "));
        Error::new(ErrorKind::NotFound, message)
            .with_operation(format!("{noun}.find"))
            .with_hint("check the name, which is case-sensitive, and the selected project")
    })
}

#[derive(Deserialize)]
struct ListResponse<'a> {
    #[serde(borrow, default)]
    items: Option<Vec<&'a RawValue>>,
    #[serde(default)]
    listmeta: Option<ListMeta>,
}

impl<'a> ListResponse<'a> {
    fn parse(body: &'a [u8]) -> Result<Self, Error> {
        let text = str::from_utf8(body.trim_ascii_start()).unwrap_or_default();
        if text.starts_with('{')
            && let Ok(list) = serde_json::from_str(text)
        {
            return Ok(list);
        }
        // Invalid JSON gets a more specific error.
        lenient::decode::<IgnoredAny>(body)?;
        Err(Error::decode(
            "cannot parse the response: expected an object with `items`",
        ))
    }
}

#[derive(Deserialize)]
struct ListMeta {
    #[serde(default, rename = "continue")]
    next: Option<String>,
}

/// One page whose elements are not decoded yet.
pub(crate) struct RawPage<'a> {
    pub(crate) items: Vec<&'a RawValue>,
    pub(crate) next: Option<String>,
}

/// Splits a list response into its elements and the token of the next page.
pub(crate) fn parse_raw_page(body: &[u8]) -> Result<RawPage<'_>, Error> {
    let list = ListResponse::parse(body)?;
    Ok(RawPage {
        items: list.items.unwrap_or_default(),
        next: list
            .listmeta
            .and_then(|meta| meta.next)
            .filter(|token| !token.is_empty()),
    })
}

#[cfg(test)]
mod tests {
    use sdk_transport::Page;

    use super::*;
    use crate::Reference;

    fn decode_page(body: &[u8]) -> Result<Page<Reference>, Error> {
        let RawPage { items, next } = parse_raw_page(body)?;
        let items = items.iter().enumerate();
        let items = items
            .map(|(index, item)| lenient::decode_element("items", index, item.get().as_bytes()));
        Ok(Page {
            items: items.collect(),
            next,
        })
    }

    #[test]
    fn invalid_item_does_not_affect_other_items() {
        let page =
            decode_page(br#"{"items":[{"uid":"a"},{"uid":[]}],"listmeta":{"continue":"t"}}"#)
                .unwrap();
        assert_eq!(page.next.as_deref(), Some("t"));
        assert_eq!(page.items[0].as_ref().unwrap().uid, "a");
        let error = page.items[1].as_ref().unwrap_err();
        assert!(error.message().contains("items[1].uid"), "{error}");
    }

    #[test]
    fn missing_or_null_items_decode_as_empty_list() {
        for body in [
            r#"{"items":null}"#,
            "{}",
            r#"{"items":[],"listmeta":{"continue":""}}"#,
        ] {
            let page = decode_page(body.as_bytes()).unwrap();
            assert!(page.items.is_empty() && page.next.is_none());
        }
        assert!(decode_page(b"[]").is_err());
        assert!(decode_page(br#"{"items":{}}"#).is_err());
    }
}
