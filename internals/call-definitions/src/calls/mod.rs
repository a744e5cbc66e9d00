//! The `#[calls]` attribute, which generates client methods and their metadata from an `impl` block.

mod body;
mod docs;
mod handle;
mod request;
mod signature;
mod syntax;

use proc_macro2::{Delimiter, Group, TokenStream};
use quote::quote;
use syn::{Ident, LitStr, Visibility};

use self::body::{body_fn_name, request_fn_body, resolve_arguments};
use self::docs::{add_errors_section, add_to_summary};
use self::handle::struct_and_accessor;
use self::request::{HTTP_METHODS, RequestAttribute};
use self::signature::{Argument, result_type};
use self::syntax::{CallFunction, CallsArgs, ImplBlock, PartsAttribute};
use crate::{document, example::Example};

pub(crate) fn expand_calls(arguments: TokenStream, item: TokenStream) -> syn::Result<TokenStream> {
    let marks: CallsArgs = syn::parse2(arguments)?;
    let ImplBlock {
        attributes,
        class,
        functions,
    } = syn::parse2(item)?;

    let noun = &marks.noun;
    let constant = if marks.accessor.is_some() {
        Ident::new("CALLS", class.span())
    } else {
        Ident::new(
            &format!(
                "{}_CALLS",
                marks.part.as_ref().unwrap_or(noun).value().to_uppercase()
            ),
            class.span(),
        )
    };

    let mut block = Expansion {
        marks: &marks,
        class: &class,
        constant: &constant,
        emitted: Vec::new(),
        entries: Vec::new(),
        errors: Vec::new(),
        examples: Vec::new(),
        replacing: Vec::new(),
    };
    for function in functions {
        block.add_function(function)?;
    }
    let replacing = block.replacing_constant();
    let Expansion {
        emitted,
        entries,
        errors,
        examples,
        ..
    } = block;

    let doc = document::doc_comment(&attributes);
    let functions = emitted.iter().map(|function| {
        let CallFunction {
            attributes,
            visibility,
            signature,
            body,
        } = function;
        let body = body.as_ref().ok();
        quote! { #(#attributes)* #visibility #signature #body }
    });
    let accessor = match &marks.accessor {
        Some(accessor) => quote! { Some(stringify!(#accessor)) },
        None => quote! { None },
    };
    let keys = marks.keys.iter().map(|key| {
        key.marks
            .field_metadata(&key.name.to_string(), "", &key.kind)
    });
    let class_name = class.to_string();
    let example = examples
        .iter()
        .min_by_key(|example| example.preference_rank());
    let struct_tokens = struct_and_accessor(&marks, &attributes, &class, example);
    let errors = errors.iter().map(syn::Error::to_compile_error);

    Ok(quote! {
        #struct_tokens

        impl #class {
            /// The metadata for the calls in this block.
            pub(crate) const #constant: &'static ::sdk_transport::definition::Block<crate::Client> = {
                // A constant would be copied, with all its futures, into every crate that makes a call.
                static BLOCK: ::sdk_transport::definition::Block<crate::Client> = ::sdk_transport::definition::Block {
                    class: #class_name,
                    accessor: #accessor,
                    noun: #noun,
                    module: module_path!(),
                    doc: #doc,
                    keys: &[#(#keys),*],
                    calls: &[#(#entries),*],
                };
                &BLOCK
            };

            #replacing

            #(#functions)*
        }

        #(#errors)*
    })
}

/// What the functions of one block have produced so far.
struct Expansion<'a> {
    marks: &'a CallsArgs,
    class: &'a Ident,
    /// The name of the constant with the block's metadata.
    constant: &'a Ident,
    emitted: Vec<CallFunction>,
    entries: Vec<TokenStream>,
    errors: Vec<syn::Error>,
    examples: Vec<Example>,
    /// The calls that are marked `#[replaces]`, as `Class.function`.
    replacing: Vec<String>,
}

impl Expansion<'_> {
    fn add_function(&mut self, mut function: CallFunction) -> syn::Result<()> {
        let (marks, constant) = (self.marks, self.constant);
        let (noun, is_client) = (&marks.noun, self.class == "Client");
        let rust_only = document::take_attribute(&mut function.attributes, "rust_only").is_some();
        let public_method: Option<LitStr> =
            document::take_attribute(&mut function.attributes, "bindings_only")
                .map(|attribute| attribute.parse_args())
                .transpose()?;
        let exported_as = document::take_string_attribute(&mut function.attributes, "exported_as")?;
        let paged_by: Option<Ident> =
            document::take_attribute(&mut function.attributes, "paged_by")
                .map(|attribute| attribute.parse_args())
                .transpose()?;
        let replaces = document::take_attribute(&mut function.attributes, "replaces").is_some();
        let parts = PartsAttribute::take_from_attributes(&mut function.attributes)?;
        let request = match RequestAttribute::take_from_attributes(&mut function.attributes) {
            Ok(request) => request,
            Err(error) => {
                self.errors.push(error);
                None
            }
        };

        let name = function.signature.ident.clone();
        let is_public = matches!(function.visibility, Visibility::Public(_));
        let is_listed = request.is_some()
            || public_method.is_some()
            || paged_by.is_some()
            || is_public && !rust_only && function.signature.asyncness.is_some();
        if !is_listed {
            if let Err(at) = function.body {
                let known = HTTP_METHODS
                    .map(|method| format!("`#[{method}(\"…\")]`"))
                    .join(", ");
                self.errors.push(syn::Error::new(
                    name.span(),
                    format!("`{name}` needs a body or a request attribute, one of {known}"),
                ));
                let mut body = Group::new(Delimiter::Brace, quote! { ::std::unimplemented!() });
                body.set_span(at);
                function.body = Ok(body);
            }
            self.emitted.push(function);
            return Ok(());
        }

        let mut parsed_arguments = Vec::new();
        for argument in &mut function.signature.inputs {
            match Argument::from_fn_arg(argument) {
                Ok(argument) => parsed_arguments.extend(argument),
                Err(error) => self.errors.push(error),
            }
        }

        if let Some(request) = &request {
            add_to_summary(&mut function.attributes, &request.requirement_docs());
            add_errors_section(
                &mut function.attributes,
                request,
                &noun.value().replace('_', " "),
            );
            let mut known: Vec<_> = parsed_arguments
                .iter()
                .map(|argument| argument.name.to_string())
                .collect();
            known.extend(marks.keys.iter().map(|key| key.name.to_string()));
            if marks.accessor.is_some() || is_client {
                self.errors
                    .extend(request.check_path_parameters(&known).err());
            }
        }

        let output = result_type(&function.signature)?;
        let reads = match &request {
            Some(request) => request.reads,
            None => paged_by.is_some() || function.signature.ident == "list",
        };
        if reads && is_public {
            self.examples
                .extend(Example::from_signature(&function.signature, &output));
        }

        let is_declared = function.body.is_err();
        let signature = &function.signature;
        let is_future = signature.generics.params.is_empty()
            && signature.asyncness.is_some()
            && (is_declared || is_public);
        // The language bindings box their own future, so they bypass the `Call` wrapper.
        let direct = if is_future {
            body_fn_name(&name)
        } else {
            name.clone()
        };

        let by_hand = if function.body.is_ok() {
            self.by_hand(&parsed_arguments, &direct, paged_by.as_ref())
        } else {
            quote! { None }
        };

        if let Err(at) = function.body {
            function.body = Ok(request_fn_body(
                at,
                is_client,
                &parsed_arguments,
                &output,
                &function.signature,
                constant,
                self.entries.len(),
            ));
        }

        let called = request
            .as_ref()
            .and_then(|request| request.called.as_ref())
            .or(public_method.as_ref())
            .or(exported_as.as_ref())
            .map_or_else(|| name.to_string(), LitStr::value);
        let operation = format!("{}.{called}", noun.value());
        let doc = document::doc_comment(&function.attributes);
        let fields = parsed_arguments.iter().map(Argument::field_metadata);
        let request = request
            .as_ref()
            .map_or_else(|| quote! { None }, RequestAttribute::operation_tokens);
        let name = exported_as.map_or_else(|| name.to_string(), |literal| literal.value());
        if replaces {
            self.replacing.push(format!("{}.{name}", self.class));
        }
        self.entries.push(quote! {
            ::sdk_transport::definition::Entry {
                definition: ::sdk_transport::definition::Definition {
                    name: #operation,
                    function: #name,
                    doc: #doc,
                    public: #is_public && !#rust_only,
                    arguments: &[#(#fields),*],
                    answer: <#output as ::sdk_transport::definition::Described>::TYPE,
                    operation: #request,
                },
                by_hand: #by_hand,
            }
        });

        if is_future {
            if !is_declared {
                let resolve = resolve_arguments(
                    is_client,
                    &parsed_arguments,
                    constant,
                    self.entries.len() - 1,
                );
                self.emitted
                    .push(function.extract_body(&parsed_arguments, &resolve));
            }
            if replaces {
                function.explain_replacement(&format!("{}.{name}", self.class));
            }
            // The future owns all its data, so callers can spawn, join or race it.
            function.signature.asyncness = None;
            function.signature.output = syn::parse_quote!(-> ::sdk_transport::call::Call<#output>);
            function.attributes.extend([
                syn::parse_quote!(#[inline]),
                syn::parse_quote!(#[allow(clippy::needless_pass_by_value, reason = "callers pass options by value")]),
            ]);
        }

        if let Some(parts) = parts {
            parts.wrap_result(&mut function, &output);
        }
        self.emitted.push(function);
        Ok(())
    }

    /// Generates the function through which the bindings invoke a hand-written call.
    fn by_hand(
        &self,
        parsed_arguments: &[Argument],
        direct: &Ident,
        paged_by: Option<&Ident>,
    ) -> TokenStream {
        let class = self.class;
        let take = parsed_arguments.iter().map(|argument| {
            let name = &argument.name;
            let text = argument.name.to_string();
            let owned = &argument.owned;
            let from_arg = quote! { <#owned as ::sdk_transport::definition::FromArg> };
            quote! { let #name = #from_arg::take(&mut given, #text)?; }
        });
        let passed = parsed_arguments.iter().map(|argument| &argument.passed);
        let this = if class == "Client" {
            quote! { client }
        } else {
            quote! { #class::of_keys(client, &mut given)? }
        };
        let (called, page) = match paged_by {
            Some(function) => (function, Some(quote! { given.page.take() })),
            None => (direct, None),
        };
        let passed = passed.cloned().chain(page);
        quote! {
            Some(|client, mut given| Box::pin(async move {
                let this = #this;
                #(#take)*
                ::sdk_transport::definition::Answered::answer(this.#called(#(#passed),*).await?)
            }))
        }
    }

    /// The constant is dead code until the client lists it, so it cannot be forgotten.
    fn replacing_constant(&self) -> Option<TokenStream> {
        let (name, calls) = (
            quote::format_ident!("REPLACING_{}", self.constant),
            &self.replacing,
        );
        (!calls.is_empty())
            .then(|| quote! { pub(crate) const #name: &'static [&'static str] = &[#(#calls),*]; })
    }
}
