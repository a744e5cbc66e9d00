//! Generates the handle or collection type that a block's calls belong to.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{Attribute, Ident};

use super::syntax::CallsArgs;
use crate::{document, example::Example};

/// Generates the block's struct and the `Client` method that returns it.
pub(super) fn struct_and_accessor(
    marks: &CallsArgs,
    attributes: &[Attribute],
    class: &Ident,
    example: Option<&Example>,
) -> Option<TokenStream> {
    let accessor = marks.accessor.as_ref()?;
    let names: Vec<_> = marks.keys.iter().map(|key| &key.name).collect();
    let kinds: Vec<_> = marks.keys.iter().map(|key| &key.kind).collect();
    let texts: Vec<_> = names.iter().map(ToString::to_string).collect();
    let indexes: Vec<_> = (0..names.len()).collect();

    let getters = names.iter().zip(&kinds).map(|(name, kind)| {
        let doc = format!(
            "The {}, as it was passed.",
            name.to_string().replace('_', " ")
        );
        if kind.to_token_stream().to_string() == "String" {
            quote! { #[doc = #doc] pub fn #name(&self) -> &str { self.#name.unresolved() } }
        } else if kind.to_token_stream().to_string() == "Key" {
            quote! { #[doc = #doc] pub fn #name(&self) -> &#kind { self.#name.unresolved() } }
        } else {
            quote! { #[doc = #doc] pub fn #name(&self) -> #kind { *self.#name.unresolved() } }
        }
    });

    let client = if names.is_empty() {
        quote! { self.clone() }
    } else {
        quote! { self.for_handle() }
    };

    let docs: Vec<_> = attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident("doc"))
        .collect();
    let has_example = document::doc_comment(attributes).contains("```");
    let example = if !has_example && let Some(example) = example {
        let keys: Vec<_> = names.iter().copied().zip(kinds.iter().copied()).collect();
        let text = example.render_doctest(accessor, &keys, &marks.noun.value());
        Some(quote! { #[doc = #text] })
    } else {
        None
    };

    Some(quote! {
        #(#attributes)*
        #example
        #[derive(Clone, Debug)]
        pub struct #class {
            pub(crate) client: crate::Client,
            #(pub(crate) #names: ::sdk_transport::definition::Target<#kinds>,)*
        }

        impl crate::Client {
            #(#docs)*
            pub fn #accessor(&self, #(#names: impl Into<#kinds>),*) -> #class {
                #class { client: #client, #(#names: ::sdk_transport::definition::Target::new(#names.into(), #class::CALLS, #indexes)),* }
            }
        }

        impl #class {
            #(#getters)*

            /// Adds the handle's keys to the call arguments.
            #[allow(dead_code, unused_variables, clippy::unused_self, reason = "a collection has no key")]
            pub(crate) fn give_keys(&self, given: &mut ::sdk_transport::definition::CallArgs) {
                #(given.put(#texts, self.#names.unresolved());)*
            }

            /// Creates the handle from the keys in the call arguments.
            #[allow(dead_code, unused_variables, clippy::unnecessary_wraps, reason = "a collection has no key")]
            pub(crate) fn of_keys(
                client: crate::Client,
                given: &mut ::sdk_transport::definition::CallArgs,
            ) -> Result<Self, ::sdk_transport::Error> {
                use ::sdk_transport::definition;
                // The language bindings pass the client of their own handle, which may have resolved the name already.
                let client = if definition::Api::remembered(&client).is_enabled() { client } else { client.for_handle() };
                Ok(Self {
                    client,
                    #(#names: definition::Target::new(definition::FromArg::take(given, #texts)?, Self::CALLS, #indexes)),*
                })
            }
        }
    })
}
