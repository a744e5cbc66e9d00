//! Helpers that read doc comments and remove attributes.

use syn::{Attribute, Expr, Lit, LitStr, Meta};

/// Returns the doc comment as one string.
pub(crate) fn doc_comment(attributes: &[Attribute]) -> String {
    let lines: Vec<String> = attributes
        .iter()
        .filter_map(|attribute| match &attribute.meta {
            Meta::NameValue(pair) if pair.path.is_ident("doc") => match &pair.value {
                Expr::Lit(literal) => match &literal.lit {
                    Lit::Str(line) => {
                        let line = line.value();
                        Some(line.strip_prefix(' ').unwrap_or(&line).to_owned())
                    }
                    _ => None,
                },
                _ => None,
            },
            _ => None,
        })
        .collect();
    lines.join("\n").trim().to_owned()
}

/// Removes and returns the first attribute with this name.
pub(crate) fn take_attribute(attributes: &mut Vec<Attribute>, name: &str) -> Option<Attribute> {
    let at = attributes
        .iter()
        .position(|attribute| attribute.path().is_ident(name))?;
    Some(attributes.remove(at))
}

/// Removes `#[name("text")]` and returns its text.
pub(crate) fn take_string_attribute(
    attributes: &mut Vec<Attribute>,
    name: &str,
) -> syn::Result<Option<LitStr>> {
    take_attribute(attributes, name)
        .map(|attribute| attribute.parse_args())
        .transpose()
}
