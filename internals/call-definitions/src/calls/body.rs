//! Generates the function body of a call.

use proc_macro2::{Delimiter, Group, Span, TokenStream};
use quote::{ToTokens, quote};
use syn::{Ident, ReturnType, Signature, Type, Visibility};

use super::docs::add_to_summary;
use super::signature::Argument;
use super::syntax::{CallFunction, PartsAttribute};
use crate::fields;

/// Returns the name of the private function that holds a public call's custom body.
pub(super) fn body_fn_name(name: &Ident) -> Ident {
    Ident::new(&format!("{name}_by_hand"), name.span())
}

/// Generates the statement that replaces the names in a hand-written call's arguments with IDs.
pub(super) fn resolve_arguments(
    is_client: bool,
    arguments: &[Argument],
    calls: &Ident,
    index: usize,
) -> TokenStream {
    let arguments: Vec<_> = arguments
        .iter()
        .filter(|argument| argument.may_contain_names())
        .collect();
    if arguments.is_empty() {
        return TokenStream::new();
    }

    let names: Vec<_> = arguments.iter().map(|argument| &argument.name).collect();
    let texts: Vec<_> = names.iter().map(ToString::to_string).collect();
    let (client, keys) = if is_client {
        (quote! { this }, None)
    } else {
        (
            quote! { this.client },
            Some(quote! { this.give_keys(given); }),
        )
    };

    quote! {
        let resolved = ::sdk_transport::definition::resolve_typed_arguments(
            &#client,
            &Self::#calls.calls[#index].definition,
            &|given| { #keys #(given.put(#texts, &#names);)* },
        ).await?;
        let (#(#names,)*) = match resolved {
            None => (#(#names,)*),
            Some(mut given) => (#(::sdk_transport::definition::FromArg::take(&mut given, #texts)?,)*),
        };
    }
}

impl CallFunction {
    /// Makes the errors of a `#[replaces]` call say that it replaces the whole object. `call` is `Class.function`.
    pub(super) fn explain_replacement(&mut self, call: &str) {
        let Ok(body) = &self.body else { return };
        let mut explaining = Group::new(
            Delimiter::Brace,
            quote! {
                let sent = #body;
                ::sdk_transport::call::Call::new(async move {
                    sent.await.map_err(|error| crate::replacing::explain(#call, error))
                })
            },
        );
        explaining.set_span(body.span());
        self.body = Ok(explaining);
    }

    /// Moves the body to a new private function, and returns that function. The original function becomes a wrapper
    /// whose future owns all arguments, and runs `resolve` on them first.
    pub(super) fn extract_body(&mut self, arguments: &[Argument], resolve: &TokenStream) -> Self {
        let name = body_fn_name(&self.signature.ident);
        let own = arguments.iter().map(|argument| {
            let name = &argument.name;
            let owned = &argument.owned;
            let own = &argument.own;
            quote! { let #name: #owned = #own; }
        });
        let passed = arguments.iter().map(|argument| &argument.passed);
        let calling = Group::new(
            Delimiter::Brace,
            quote! {
                let this = self.clone();
                #(#own)*
                ::sdk_transport::call::Call::new(async move { #resolve this.#name(#(#passed),*).await })
            },
        );
        let mut signature = self.signature.clone();
        signature.ident = name;
        Self {
            attributes: Vec::new(),
            visibility: Visibility::Inherited,
            signature,
            body: std::mem::replace(&mut self.body, Ok(calling)),
        }
    }
}

impl PartsAttribute {
    /// Makes the function return the collection together with the list. The language bindings return only the list.
    pub(super) fn wrap_result(&self, function: &mut CallFunction, output: &Type) {
        let Self { class, key } = self;
        let name = &function.signature.ident;
        let calls = format!(
            "This method sends no request, so chain a call without `.await`: `.{name}().get(…)`."
        );
        add_to_summary(&mut function.attributes, &[calls]);
        let list = function.body.as_ref().ok();
        let body = quote! {
            ::sdk_transport::call::Parts::new(#list, crate::#class { client: self.client.clone(), #key: self.#key.clone() })
        };
        function.body = Ok(Group::new(Delimiter::Brace, body));
        function.signature.output =
            syn::parse_quote!(-> ::sdk_transport::call::Parts<#output, crate::#class>);
    }
}

/// Generates the body of a function that is declared with only a request attribute.
pub(super) fn request_fn_body(
    at: Span,
    is_client: bool,
    arguments: &[Argument],
    output: &Type,
    signature: &Signature,
    calls: &Ident,
    index: usize,
) -> Group {
    let given = arguments.iter().map(|argument| {
        let name = &argument.name;
        let text = argument.name.to_string();
        let owned = &argument.owned;
        let into = argument
            .into
            .as_ref()
            .map(|method| quote! { let #name: #owned = #name.#method(); });
        let put = quote! { #into given.put(#text, &#name); };
        if argument.marks.is_omissible {
            quote! { if !#name.is_empty() { #put } }
        } else {
            put
        }
    });

    let (client, keys) = if is_client {
        (quote! { self }, None)
    } else {
        (
            quote! { self.client },
            Some(quote! { self.give_keys(&mut given); }),
        )
    };

    let owned = |method: &str| {
        let method = Ident::new(method, Span::call_site());
        let ReturnType::Type(_, outcome) = &signature.output else {
            return quote! {};
        };
        quote! {
            let client = #client.clone();
            ::sdk_transport::call::Call::new(async move {
                let result: #outcome = client.#method(call, given).await;
                result
            })
        }
    };

    let is_unit = matches!(output, Type::Tuple(tuple) if tuple.elems.is_empty());
    let is_bytes = output.to_token_stream().to_string() == "Bytes";
    let send = if !signature.generics.params.is_empty() {
        // `Call` requires `'static`, which a type parameter may not satisfy.
        quote! { #client.elements_as(call, given).await }
    } else if is_unit {
        owned("done")
    } else if is_bytes {
        owned("bytes")
    } else if fields::type_argument_of(output, "List").is_some() {
        owned("elements")
    } else if fields::type_argument_of(output, "Pager").is_some() {
        quote! { #client.pages(call, given) }
    } else {
        owned("json")
    };

    let mut body = Group::new(
        Delimiter::Brace,
        quote! {
            let call = &Self::#calls.calls[#index].definition;
            let mut given = ::sdk_transport::definition::CallArgs::new();
            #keys
            #(#given)*
            #send
        },
    );
    // Makes the function's source location point to its declaration instead of the attribute.
    body.set_span(at);
    body
}
