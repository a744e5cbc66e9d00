//! Parses the arguments of `#[calls]` and the `impl` block that it is attached to.

use proc_macro2::{Group, Span};
use syn::{
    Attribute, Ident, LitStr, Signature, Token, Type, Visibility, braced, parenthesized,
    parse::{Parse, ParseStream},
    punctuated::Punctuated,
    token,
};

use crate::{document, fields};

/// A key field of a handle, such as a machine's `system_id`.
pub(super) struct HandleKey {
    pub(super) marks: fields::FieldAttributes,
    pub(super) name: Ident,
    pub(super) kind: Type,
}

impl Parse for HandleKey {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let marks = fields::FieldAttributes::take_from_attributes(
            &mut input.call(Attribute::parse_outer)?,
        )?;
        let name = input.parse()?;
        let kind = if input.parse::<Option<Token![:]>>()?.is_some() {
            input.parse()?
        } else {
            syn::parse_quote!(String)
        };
        Ok(Self { marks, name, kind })
    }
}

/// The arguments of `#[calls(…)]`.
pub(super) struct CallsArgs {
    pub(super) accessor: Option<Ident>,
    pub(super) keys: Vec<HandleKey>,
    pub(super) noun: LitStr,
    /// Distinguishes blocks that have the same struct and noun.
    pub(super) part: Option<LitStr>,
}

impl Parse for CallsArgs {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let mut accessor = None;
        let mut keys = Vec::new();
        let first: Ident = input.fork().parse()?;
        if first != "noun" {
            accessor = Some(input.parse()?);
            if input.peek(token::Paren) {
                let inside;
                parenthesized!(inside in input);
                keys = Punctuated::<HandleKey, Token![,]>::parse_terminated(&inside)?
                    .into_iter()
                    .collect();
            }
            input.parse::<Token![,]>()?;
        }

        let noun: Ident = input.parse()?;
        if noun != "noun" {
            return Err(syn::Error::new(noun.span(), "expected `noun = \"…\"`"));
        }
        input.parse::<Token![=]>()?;
        let noun = input.parse()?;

        let mut part = None;
        if input.parse::<Option<Token![,]>>()?.is_some() {
            let name: Ident = input.parse()?;
            if name != "part" {
                return Err(syn::Error::new(name.span(), "expected `part = \"…\"`"));
            }
            input.parse::<Token![=]>()?;
            part = Some(input.parse()?);
        }

        Ok(Self {
            accessor,
            keys,
            noun,
            part,
        })
    }
}

pub(super) struct CallFunction {
    pub(super) attributes: Vec<Attribute>,
    pub(super) visibility: Visibility,
    pub(super) signature: Signature,
    /// The body, or the span of the semicolon in its place.
    pub(super) body: Result<Group, Span>,
}

impl Parse for CallFunction {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        Ok(Self {
            attributes: input.call(Attribute::parse_outer)?,
            visibility: input.parse()?,
            signature: input.parse()?,
            body: if input.peek(Token![;]) {
                Err(input.parse::<Token![;]>()?.span)
            } else {
                Ok(input.parse()?)
            },
        })
    }
}

pub(super) struct ImplBlock {
    pub(super) attributes: Vec<Attribute>,
    pub(super) class: Ident,
    pub(super) functions: Vec<CallFunction>,
}

impl Parse for ImplBlock {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let attributes = input.call(Attribute::parse_outer)?;
        input.parse::<Token![impl]>()?;
        let class = input.parse()?;
        let inside;
        braced!(inside in input);
        let mut functions = Vec::new();
        while !inside.is_empty() {
            functions.push(inside.parse()?);
        }
        Ok(Self {
            attributes,
            class,
            functions,
        })
    }
}

/// The arguments of `#[parts(…)]`: the collection type for the listed objects, and the handle key to create it with.
pub(super) struct PartsAttribute {
    pub(super) class: Ident,
    pub(super) key: Ident,
}

impl PartsAttribute {
    pub(super) fn take_from_attributes(
        attributes: &mut Vec<Attribute>,
    ) -> syn::Result<Option<Self>> {
        let parser = |input: ParseStream<'_>| {
            let class = input.parse()?;
            input.parse::<Token![,]>()?;
            let key = input.parse()?;
            Ok(Self { class, key })
        };
        document::take_attribute(attributes, "parts")
            .map(|attribute| attribute.parse_args_with(parser))
            .transpose()
    }
}
