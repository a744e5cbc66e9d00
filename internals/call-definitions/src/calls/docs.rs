//! Adds generated sentences to the documentation of a call.

use syn::Attribute;

use super::request::RequestAttribute;
use crate::document;

/// Adds sentences to the first paragraph of a function's documentation.
pub(super) fn add_to_summary(attributes: &mut Vec<Attribute>, sentences: &[String]) {
    let is_doc = |attribute: &&Attribute| attribute.path().is_ident("doc");
    let lines: Vec<usize> = (0..attributes.len())
        .filter(|&at| is_doc(&&attributes[at]))
        .collect();
    let end = lines
        .iter()
        .copied()
        .find(|&at| document::doc_comment(&attributes[at..=at]).is_empty())
        .or_else(|| lines.last().map(|at| at + 1))
        .unwrap_or(0);
    for (offset, sentence) in sentences.iter().enumerate() {
        let line = format!(" {sentence}");
        attributes.insert(end + offset, syn::parse_quote!(#[doc = #line]));
    }
}

/// Adds a default `# Errors` section, unless the documentation already has one.
pub(super) fn add_errors_section(
    attributes: &mut Vec<Attribute>,
    request: &RequestAttribute,
    noun: &str,
) {
    if document::doc_comment(attributes).contains("# Errors") {
        return;
    }
    let sentences = if request.path.value().contains('{') {
        format!(" [`NotFound`](crate::ErrorKind::NotFound) if there is no such {noun}.")
    } else {
        " The errors that any API call can return.".to_owned()
    };
    attributes.push(syn::parse_quote!(#[doc = ""]));
    attributes.push(syn::parse_quote!(#[doc = " # Errors"]));
    attributes.push(syn::parse_quote!(#[doc = #sentences]));
}
