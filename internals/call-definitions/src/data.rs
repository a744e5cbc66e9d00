//! The `#[data]` attribute, for the data types of the engine and the driver.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::parse::Parser;
use syn::punctuated::Punctuated;
use syn::{Attribute, Data, DeriveInput, Field, Fields, Path, Token, parse_quote};

use crate::{document::take_attribute, fields::type_argument_of, redacted_debug::is_sensitive};

pub(crate) fn expand_data(arguments: TokenStream, item: TokenStream) -> syn::Result<TokenStream> {
    let mut item: DeriveInput = syn::parse2(item)?;
    let (opt_outs, derives): (Vec<_>, Vec<_>) = Punctuated::<Path, Token![,]>::parse_terminated
        .parse2(arguments)?
        .into_iter()
        .partition(|argument| argument.is_ident("exhaustive"));
    apply_exhaustiveness(&mut item, opt_outs.first())?;

    match &mut item.data {
        Data::Struct(data) => data.fields.iter_mut().for_each(add_skip_attributes),
        Data::Enum(data) => {
            let variants = data.variants.iter_mut();
            variants
                .flat_map(|variant| &mut variant.fields)
                .for_each(add_skip_attributes);
            if !has_serde_option(&item.attrs, "rename_all") {
                item.attrs
                    .push(parse_quote! { #[serde(rename_all = "snake_case")] });
            }
        }
        Data::Union(_) => {}
    }
    let (derived, implemented) = match &item.data {
        Data::Struct(data) if matches!(data.fields, Fields::Named(_)) => {
            (quote! {}, deserialize_from_object(&item, &data.fields))
        }
        _ => (quote! { ::serde::Deserialize, }, quote! {}),
    };
    let by_shape = match &item.data {
        Data::Struct(data) if data.fields.iter().any(is_sensitive) => {
            quote! { ::call_definitions::RedactedDebug }
        }
        Data::Enum(data)
            if data
                .variants
                .iter()
                .all(|variant| variant.fields.is_empty()) =>
        {
            quote! { Debug, Hash }
        }
        _ => quote! { Debug },
    };
    Ok(quote! {
        #[derive(Clone, #by_shape, PartialEq, ::serde::Serialize, #derived #(#derives),*)]
        #[cfg_attr(feature = "schema", derive(::schemars::JsonSchema))]
        #item
        #implemented
    })
}

/// Marks a struct `#[non_exhaustive]`, unless it has the argument `exhaustive`.
fn apply_exhaustiveness(item: &mut DeriveInput, opt_out: Option<&Path>) -> syn::Result<()> {
    let is_struct = matches!(item.data, Data::Struct(_));
    let mut attributes = item.attrs.iter();
    let is_marked = attributes.any(|attribute| attribute.path().is_ident("non_exhaustive"));
    let needs_mark = is_struct && !is_marked;

    match opt_out {
        None if needs_mark => item.attrs.push(parse_quote! { #[non_exhaustive] }),
        Some(argument) if !needs_mark => {
            let message = "`exhaustive` applies only to a struct without `#[non_exhaustive]`";
            return Err(syn::Error::new_spanned(argument, message));
        }
        _ => {}
    }
    Ok(())
}

/// Implements `Deserialize` with serde's remote derive, and rejects arrays.
///
/// The ordinary derive would fill the fields from an array in their order, so `[]` would be a valid policy.
fn deserialize_from_object(item: &DeriveInput, fields: &Fields) -> TokenStream {
    let is_serde = |attribute: &Attribute| attribute.path().is_ident("serde");
    let ident = &item.ident;
    let name = item.ident.to_string();
    let attributes = item.attrs.iter().filter(|attribute| is_serde(attribute));
    let mut fields = fields.clone();
    for field in &mut fields {
        field.attrs.retain(is_serde);
    }
    quote! {
        const _: () = {
            #[derive(::serde::Deserialize)]
            // Without `bound`, `#[serde(default)]` would require `Default` of this definition too.
            #[serde(remote = #name, rename = #name, bound = "")]
            #(#attributes)*
            struct Definition #fields

            impl<'de> ::serde::Deserialize<'de> for #ident {
                fn deserialize<D: ::serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                    Definition::deserialize(::lifecycle_core::ObjectOnly(deserializer))
                }
            }
        };
    }
}

fn has_serde_option(attributes: &[Attribute], what: &str) -> bool {
    attributes.iter().any(|attribute| {
        attribute.path().is_ident("serde") && attribute.to_token_stream().to_string().contains(what)
    })
}

/// Omits `None` and marked defaults from the JSON.
fn add_skip_attributes(field: &mut Field) {
    if take_attribute(&mut field.attrs, "or_default").is_some() {
        field.attrs.extend::<[Attribute; 2]>([
            parse_quote! { #[serde(default, skip_serializing_if = "crate::model::defaults::is_default")] },
            parse_quote! { #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))] },
        ]);
    } else if type_argument_of(&field.ty, "Option").is_some()
        && !has_serde_option(&field.attrs, "default")
    {
        field
            .attrs
            .push(parse_quote! { #[serde(default, skip_serializing_if = "Option::is_none")] });
    }
}
