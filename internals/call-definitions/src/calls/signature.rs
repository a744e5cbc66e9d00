//! Reads the argument types and the result type of a call.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::{FnArg, Ident, Pat, ReturnType, Signature, Type};

use crate::fields;

/// A call argument, with its owned type and the conversions to and from that type.
pub(super) struct Argument {
    pub(super) name: Ident,
    pub(super) owned: TokenStream,
    pub(super) passed: TokenStream,
    /// The conversion method for an `impl Into` or `impl IntoMany` argument.
    pub(super) into: Option<TokenStream>,
    /// The expression that converts the argument to its owned type.
    pub(super) own: TokenStream,
    pub(super) marks: fields::FieldAttributes,
}

impl Argument {
    pub(super) fn from_fn_arg(argument: &mut FnArg) -> syn::Result<Option<Self>> {
        let FnArg::Typed(argument) = argument else {
            return Ok(None);
        };
        let Pat::Ident(pattern) = &*argument.pat else {
            return Err(syn::Error::new_spanned(
                &argument.pat,
                "an argument must have a name",
            ));
        };

        let name = pattern.ident.clone();
        let marks = fields::FieldAttributes::take_from_attributes(&mut argument.attrs)?;
        let mut into = None;
        let (owned, passed, own) = match &*argument.ty {
            Type::Reference(reference) => match &*reference.elem {
                Type::Slice(slice) => {
                    let element = &slice.elem;
                    (
                        quote! { Vec<#element> },
                        quote! { &#name },
                        quote! { #name.to_vec() },
                    )
                }
                kind if kind.to_token_stream().to_string() == "str" => (
                    quote! { String },
                    quote! { &#name },
                    quote! { #name.to_owned() },
                ),
                kind => (
                    quote! { #kind },
                    quote! { &#name },
                    quote! { #name.clone() },
                ),
            },
            Type::ImplTrait(bounds) => {
                let text = bounds.to_token_stream().to_string();
                let inside = |before| text.strip_prefix(before)?.strip_suffix('>');
                let (kind, method) = match (inside("impl Into <"), inside("impl IntoMany <")) {
                    (Some(kind), _) => (kind.to_owned(), quote! { into }),
                    (_, Some(kind)) => (format!("Vec<{kind}>"), quote! { into_many }),
                    _ => {
                        return Err(syn::Error::new_spanned(
                            bounds,
                            "only `impl Into<…>` and `impl IntoMany<…>` can be described",
                        ));
                    }
                };
                let own = quote! { #name.#method() };
                into = Some(method);
                (kind.parse::<TokenStream>()?, quote! { #name }, own)
            }
            kind if fields::type_argument_of(kind, "Option")
                .is_some_and(|inner| inner.to_token_stream().to_string() == "& str") =>
            {
                (
                    quote! { Option<String> },
                    quote! { #name.as_deref() },
                    quote! { #name.map(str::to_owned) },
                )
            }
            kind => (quote! { #kind }, quote! { #name }, quote! { #name }),
        };

        Ok(Some(Self {
            name,
            owned,
            passed,
            into,
            own,
            marks,
        }))
    }

    /// Whether the argument is a key, or has a type that could have keys among its fields.
    pub(super) fn may_contain_names(&self) -> bool {
        const PLAIN_TYPES: [&str; 9] = [
            "String",
            "Option < String >",
            "Vec < String >",
            "Secret",
            "Bytes",
            "bool",
            "u32",
            "i64",
            "WaitOptions",
        ];
        !self.marks.of.is_empty() || !PLAIN_TYPES.contains(&&*self.owned.to_string())
    }

    pub(super) fn field_metadata(&self) -> TokenStream {
        self.marks
            .field_metadata(&self.name.to_string(), "", &self.owned)
    }
}

/// Returns the call's result type without `Result`. Type parameters are replaced with a JSON `Value`.
pub(super) fn result_type(signature: &Signature) -> syn::Result<Type> {
    match &signature.output {
        ReturnType::Type(_, kind) => {
            let kind = fields::type_argument_of(kind, "Result").unwrap_or(kind.as_ref());
            let type_params: Vec<_> = signature
                .generics
                .type_params()
                .map(|parameter| parameter.ident.to_string())
                .collect();
            if type_params.is_empty() {
                return Ok(kind.clone());
            }
            syn::parse2(erase_type_params(kind.to_token_stream(), &type_params))
        }
        ReturnType::Default => Err(syn::Error::new_spanned(
            signature,
            "a call must return `Result<…, Error>` or `Pager<…>`",
        )),
    }
}

fn erase_type_params(tokens: TokenStream, type_params: &[String]) -> TokenStream {
    tokens
        .into_iter()
        .flat_map(|token| match token {
            TokenTree::Ident(name) if type_params.contains(&name.to_string()) => {
                quote! { ::sdk_transport::definition::Value }
            }
            other => other.into(),
        })
        .collect()
}
