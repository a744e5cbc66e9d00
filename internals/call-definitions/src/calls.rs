//! The `#[calls]` attribute, which generates client methods and their metadata from an `impl` block.

use proc_macro2::{Delimiter, Group, Span, TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::{
    Attribute, FnArg, Ident, LitStr, Pat, ReturnType, Signature, Token, Type, Visibility, braced,
    meta, parenthesized,
    parse::{Parse, ParseStream},
    punctuated::Punctuated,
    token,
};

use crate::{document, example::Example, fields};

/// A key field of a handle, such as a machine's `system_id`.
struct HandleKey {
    marks: fields::FieldAttributes,
    name: Ident,
    kind: Type,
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
struct CallsArgs {
    accessor: Option<Ident>,
    keys: Vec<HandleKey>,
    noun: LitStr,
    /// Distinguishes blocks that have the same struct and noun.
    part: Option<LitStr>,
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

struct CallFunction {
    attributes: Vec<Attribute>,
    visibility: Visibility,
    signature: Signature,
    /// The body, or the span of the semicolon in its place.
    body: Result<Group, Span>,
}

/// Returns the name of the private function that holds a public call's custom body.
fn body_fn_name(name: &Ident) -> Ident {
    Ident::new(&format!("{name}_by_hand"), name.span())
}

impl CallFunction {
    /// Moves the body to a new private function, and returns that function. The original function becomes a wrapper
    /// whose future owns all arguments.
    fn extract_body(&mut self, arguments: &[Argument]) -> Self {
        let name = body_fn_name(&self.signature.ident);
        let own = arguments.iter().map(|argument| {
            let (name, owned, own) = (&argument.name, &argument.owned, &argument.own);
            quote! { let #name: #owned = #own; }
        });
        let passed = arguments.iter().map(|argument| &argument.passed);
        let calling = Group::new(
            Delimiter::Brace,
            quote! {
                let this = self.clone();
                #(#own)*
                ::sdk_transport::call::Call::new(async move { this.#name(#(#passed),*).await })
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

struct ImplBlock {
    attributes: Vec<Attribute>,
    class: Ident,
    functions: Vec<CallFunction>,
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

/// A parsed request attribute, such as `#[get("…")]`.
struct RequestAttribute {
    method: String,
    path: LitStr,
    op: Option<LitStr>,
    body: Option<LitStr>,
    answer: Option<LitStr>,
    called: Option<LitStr>,
    since: Option<LitStr>,
    until: Option<LitStr>,
    already: Option<LitStr>,
    idempotent: bool,
    reads: bool,
    bytes: &'static str,
    tenant: bool,
    right: &'static str,
}

const HTTP_METHODS: [&str; 5] = ["get", "post", "put", "patch", "delete"];

impl RequestAttribute {
    fn take_from_attributes(attributes: &mut Vec<Attribute>) -> syn::Result<Option<Self>> {
        let found = HTTP_METHODS
            .iter()
            .find_map(|method| Some((*method, document::take_attribute(attributes, method)?)));
        let Some((method, attribute)) = found else {
            return Ok(None);
        };
        attribute
            .parse_args_with(|input: ParseStream<'_>| {
                let mut request = Self {
                    method: method.to_uppercase(),
                    path: input.parse()?,
                    op: None,
                    body: None,
                    answer: None,
                    called: None,
                    since: None,
                    until: None,
                    already: None,
                    idempotent: !matches!(method, "post" | "patch"),
                    reads: method == "get",
                    bytes: "Base64",
                    tenant: false,
                    right: "User",
                };
                if input.parse::<Option<Token![,]>>()?.is_none() {
                    return Ok(request);
                }
                let parser = meta::parser(|meta| {
                    let mark = meta.path.require_ident()?.to_string();
                    let text = || meta.value()?.parse::<LitStr>().map(Some);
                    match mark.as_str() {
                        "op" => request.op = text()?,
                        "body" => request.body = text()?,
                        "answer" => request.answer = text()?,
                        "called" => request.called = text()?,
                        "since" => request.since = text()?,
                        "until" => request.until = text()?,
                        "already" => request.already = text()?,
                        "idempotent" => request.idempotent = true,
                        "reading" => (request.idempotent, request.reads) = (true, true),
                        "once" => request.idempotent = false,
                        "files" => request.bytes = "File",
                        "octets" => request.bytes = "Body",
                        "anonymous" => request.right = "Anybody",
                        "owner" => request.right = "Owner",
                        "administrator" => request.right = "Administrator",
                        "tenant" => request.tenant = true,
                        _ => {
                            return Err(meta.error(
                                "expected `op`, `idempotent`, `reading`, `once`, `files`, `octets`, `anonymous`, `owner`, `administrator`, `tenant`, `since`, `until`, `already`, `body`, `answer` or `called`",
                            ));
                        }
                    }
                    Ok(())
                });
                let rest: TokenStream = input.parse()?;
                syn::parse::Parser::parse2(parser, rest)?;
                Ok(request)
            })
            .map(Some)
    }

    /// Returns doc sentences about the required permission and the supported server versions.
    fn requirement_docs(&self) -> Vec<String> {
        let right = match self.right {
            "Administrator" => Some("Requires an administrator."),
            "Owner" => Some("Requires the owner or an administrator."),
            _ => None,
        };
        let versions = fields::supported_versions_doc(self.since.as_ref(), self.until.as_ref());
        right
            .map(str::to_owned)
            .into_iter()
            .chain(versions)
            .collect()
    }

    fn check_path_parameters(&self, known: &[String]) -> syn::Result<()> {
        let path = self.path.value();
        for part in path.split('{').skip(1) {
            let name = part.split('}').next().unwrap_or_default();
            let name = name.trim_start_matches('+');
            if !known.iter().any(|known| known == name) {
                return Err(syn::Error::new(
                    self.path.span(),
                    format!(
                        "`{{{name}}}` is not an argument; expected `{}`",
                        known.join("`, `")
                    ),
                ));
            }
        }
        Ok(())
    }

    fn operation_tokens(&self) -> TokenStream {
        let Self {
            method,
            path,
            idempotent,
            reads,
            tenant,
            ..
        } = self;
        let texts = [
            &self.op,
            &self.body,
            &self.answer,
            &self.already,
            &self.since,
            &self.until,
        ];
        let [op, body, answer, already, since, until] = texts.map(fields::option_tokens);
        let [right, bytes] =
            [self.right, self.bytes].map(|name| Ident::new(name, Span::call_site()));
        quote! {
            Some(::sdk_transport::definition::Operation {
                method: #method,
                path: #path,
                op: #op,
                idempotent: #idempotent,
                reads: #reads,
                bytes: ::sdk_transport::definition::BytesAs::#bytes,
                right: ::sdk_transport::definition::Right::#right,
                tenant: #tenant,
                body: #body,
                answer: #answer,
                already: #already,
                since: #since,
                until: #until,
            })
        }
    }
}

/// The arguments of `#[parts(…)]`: the collection type for the listed objects, and the handle key to create it with.
struct PartsAttribute {
    class: Ident,
    key: Ident,
}

impl PartsAttribute {
    fn take_from_attributes(attributes: &mut Vec<Attribute>) -> syn::Result<Option<Self>> {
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

    /// Makes the function return the collection together with the list. The language bindings return only the list.
    fn wrap_result(&self, function: &mut CallFunction, answer: &Type) {
        let Self { class, key } = self;
        let name = &function.signature.ident;
        let calls = format!(
            "This method sends no request, so chain a call without `.await`: `.{name}().get(…)`."
        );
        add_to_summary(&mut function.attributes, &[calls]);
        let list = function.body.as_ref().ok();
        let body = quote! {
            ::sdk_transport::call::Parts::new(#list, self.client.#name(self.#key.clone()))
        };
        function.body = Ok(Group::new(Delimiter::Brace, body));
        function.signature.output =
            syn::parse_quote!(-> ::sdk_transport::call::Parts<#answer, crate::#class>);
    }
}

/// Adds sentences to the first paragraph of a function's documentation.
fn add_to_summary(attributes: &mut Vec<Attribute>, sentences: &[String]) {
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
fn add_errors_section(attributes: &mut Vec<Attribute>, request: &RequestAttribute, noun: &str) {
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

/// A call argument, with its owned type and the conversions to and from that type.
struct Argument {
    name: Ident,
    owned: TokenStream,
    passed: TokenStream,
    /// The conversion method for an `impl Into` or `impl IntoMany` argument.
    into: Option<TokenStream>,
    /// The expression that converts the argument to its owned type.
    own: TokenStream,
    marks: fields::FieldAttributes,
}

impl Argument {
    fn from_fn_arg(argument: &mut FnArg) -> syn::Result<Option<Self>> {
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

    fn field_metadata(&self) -> TokenStream {
        self.marks
            .field_metadata(&self.name.to_string(), "", &self.owned)
    }
}

/// Returns the call's result type without `Result`. Type parameters are replaced with a JSON `Value`.
fn result_type(signature: &Signature) -> syn::Result<Type> {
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

/// Generates the body of a function that is declared with only a request attribute.
fn request_fn_body(
    at: Span,
    is_client: bool,
    arguments: &[Argument],
    answer: &Type,
    signature: &Signature,
    calls: &Ident,
    index: usize,
) -> Group {
    let given = arguments.iter().map(|argument| {
        let (name, text, owned) = (&argument.name, argument.name.to_string(), &argument.owned);
        let into = argument
            .into
            .as_ref()
            .map(|method| quote! { let #name: #owned = #name.#method(); });
        quote! { #into given.put(#text, &#name); }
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
                let answered: #outcome = client.#method(call, given).await;
                answered
            })
        }
    };
    let is_unit = matches!(answer, Type::Tuple(tuple) if tuple.elems.is_empty());
    let is_bytes = answer.to_token_stream().to_string() == "Bytes";
    let send = if !signature.generics.params.is_empty() {
        // `Call` requires `'static`, which a type parameter may not satisfy.
        quote! { #client.elements_as(call, given).await }
    } else if is_unit {
        owned("done")
    } else if is_bytes {
        owned("bytes")
    } else if fields::type_argument_of(answer, "List").is_some() {
        owned("elements")
    } else if fields::type_argument_of(answer, "Pager").is_some() {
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

pub(crate) fn expand_calls(arguments: TokenStream, item: TokenStream) -> syn::Result<TokenStream> {
    let marks: CallsArgs = syn::parse2(arguments)?;
    let ImplBlock {
        attributes,
        class,
        functions,
    } = syn::parse2(item)?;
    let is_client = class == "Client";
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
    let mut emitted = Vec::new();
    let mut entries = Vec::new();
    let mut errors = Vec::new();
    let mut examples = Vec::new();
    for mut function in functions {
        let rust_only = document::take_attribute(&mut function.attributes, "rust_only").is_some();
        let public_method: Option<LitStr> =
            document::take_attribute(&mut function.attributes, "bindings_only")
                .map(|attribute| attribute.parse_args())
                .transpose()?;
        let paged_by: Option<Ident> =
            document::take_attribute(&mut function.attributes, "paged_by")
                .map(|attribute| attribute.parse_args())
                .transpose()?;
        let parts = PartsAttribute::take_from_attributes(&mut function.attributes)?;
        let request = match RequestAttribute::take_from_attributes(&mut function.attributes) {
            Ok(request) => request,
            Err(error) => {
                errors.push(error);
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
                errors.push(syn::Error::new(
                    name.span(),
                    format!("`{name}` needs a body or a request attribute, one of {known}"),
                ));
                let mut body = Group::new(Delimiter::Brace, quote! { ::std::unimplemented!() });
                body.set_span(at);
                function.body = Ok(body);
            }
            emitted.push(function);
            continue;
        }
        let mut parsed_arguments = Vec::new();
        for argument in &mut function.signature.inputs {
            match Argument::from_fn_arg(argument) {
                Ok(argument) => parsed_arguments.extend(argument),
                Err(error) => errors.push(error),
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
                errors.extend(request.check_path_parameters(&known).err());
            }
        }
        let answer = result_type(&function.signature)?;
        let reads = match &request {
            Some(request) => request.reads,
            None => paged_by.is_some() || function.signature.ident == "list",
        };
        if reads && is_public {
            examples.extend(Example::from_signature(&function.signature, &answer));
        }
        let is_declared = function.body.is_err();
        let signature = &function.signature;
        let is_future = signature.generics.params.is_empty()
            && signature.asyncness.is_some()
            && (is_declared || is_public);
        // The language bindings box their own future, so they bypass the `Call` wrapper.
        let direct = match is_future {
            true => body_fn_name(&name),
            false => name.clone(),
        };
        let by_hand = if function.body.is_ok() {
            let take = parsed_arguments.iter().map(|argument| {
                let (name, text, owned) =
                    (&argument.name, argument.name.to_string(), &argument.owned);
                quote! { let #name = <#owned as ::sdk_transport::definition::FromArg>::take(&mut given, #text)?; }
            });
            let passed = parsed_arguments.iter().map(|argument| &argument.passed);
            let this = if is_client {
                quote! { client }
            } else {
                quote! { Self::of_keys(client, &mut given)? }
            };
            let (called, page) = match &paged_by {
                Some(function) => (function, Some(quote! { given.page.take() })),
                None => (&direct, None),
            };
            let passed = passed.cloned().chain(page);
            quote! {
                Some(|client, mut given| Box::pin(async move {
                    let this = #this;
                    #(#take)*
                    ::sdk_transport::definition::Answered::answer(this.#called(#(#passed),*).await?)
                }))
            }
        } else {
            quote! { None }
        };
        if let Err(at) = function.body {
            function.body = Ok(request_fn_body(
                at,
                is_client,
                &parsed_arguments,
                &answer,
                &function.signature,
                &constant,
                entries.len(),
            ));
        }
        let called = request
            .as_ref()
            .and_then(|request| request.called.as_ref())
            .or(public_method.as_ref())
            .map_or_else(|| name.to_string(), LitStr::value);
        let operation = format!("{}.{called}", noun.value());
        let doc = document::doc_comment(&function.attributes);
        let fields = parsed_arguments.iter().map(Argument::field_metadata);
        let request = request
            .as_ref()
            .map_or_else(|| quote! { None }, RequestAttribute::operation_tokens);
        let name = name.to_string();
        entries.push(quote! {
            ::sdk_transport::definition::Entry {
                definition: ::sdk_transport::definition::Definition {
                    name: #operation,
                    function: #name,
                    doc: #doc,
                    public: #is_public && !#rust_only,
                    arguments: &[#(#fields),*],
                    answer: <#answer as ::sdk_transport::definition::Described>::TYPE,
                    operation: #request,
                },
                by_hand: #by_hand,
            }
        });
        if is_future {
            if !is_declared {
                emitted.push(function.extract_body(&parsed_arguments));
            }
            // The future owns all its data, so callers can spawn, join or race it.
            function.signature.asyncness = None;
            function.signature.output = syn::parse_quote!(-> ::sdk_transport::call::Call<#answer>);
            function.attributes.extend([
                syn::parse_quote!(#[inline]),
                syn::parse_quote!(#[allow(clippy::needless_pass_by_value, reason = "callers pass options by value")]),
            ]);
        }
        if let Some(parts) = parts {
            parts.wrap_result(&mut function, &answer);
        }
        emitted.push(function);
    }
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
            pub(crate) const #constant: &'static ::sdk_transport::definition::Block<crate::Client> =
                &::sdk_transport::definition::Block {
                    class: #class_name,
                    accessor: #accessor,
                    noun: #noun,
                    module: module_path!(),
                    doc: #doc,
                    keys: &[#(#keys),*],
                    calls: &[#(#entries),*],
                };

            #(#functions)*
        }

        #(#errors)*
    })
}

/// Generates the block's struct and the `Client` method that returns it.
fn struct_and_accessor(
    marks: &CallsArgs,
    attributes: &[Attribute],
    class: &Ident,
    example: Option<&Example>,
) -> Option<TokenStream> {
    let accessor = marks.accessor.as_ref()?;
    let names: Vec<_> = marks.keys.iter().map(|key| &key.name).collect();
    let kinds: Vec<_> = marks.keys.iter().map(|key| &key.kind).collect();
    let texts: Vec<_> = names.iter().map(ToString::to_string).collect();
    let getters = names.iter().zip(&kinds).map(|(name, kind)| {
        let doc = format!("The {}.", name.to_string().replace('_', " "));
        if kind.to_token_stream().to_string() == "String" {
            quote! { #[doc = #doc] pub fn #name(&self) -> &str { &self.#name } }
        } else if kind.to_token_stream().to_string() == "Key" {
            quote! { #[doc = #doc] pub fn #name(&self) -> &#kind { &self.#name } }
        } else {
            quote! { #[doc = #doc] pub fn #name(&self) -> #kind { self.#name } }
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
    let example = example.filter(|_| !has_example).map(|example| {
        let keys: Vec<_> = names.iter().copied().zip(kinds.iter().copied()).collect();
        let text = example.render_doctest(accessor, &keys, &marks.noun.value());
        quote! { #[doc = #text] }
    });
    Some(quote! {
        #(#attributes)*
        #example
        #[derive(Clone, Debug)]
        pub struct #class {
            pub(crate) client: crate::Client,
            #(pub(crate) #names: #kinds,)*
        }

        impl crate::Client {
            #(#docs)*
            pub fn #accessor(&self, #(#names: impl Into<#kinds>),*) -> #class {
                #class { client: #client, #(#names: #names.into()),* }
            }
        }

        impl #class {
            #(#getters)*

            /// Adds the handle's keys to the call arguments.
            #[allow(dead_code, unused_variables, clippy::unused_self, reason = "a collection has no key")]
            pub(crate) fn give_keys(&self, given: &mut ::sdk_transport::definition::CallArgs) {
                #(given.put(#texts, &self.#names);)*
            }

            /// Creates the handle from the keys in the call arguments.
            #[allow(dead_code, unused_variables, clippy::unnecessary_wraps, reason = "a collection has no key")]
            pub(crate) fn of_keys(
                client: crate::Client,
                given: &mut ::sdk_transport::definition::CallArgs,
            ) -> Result<Self, ::sdk_transport::Error> {
                Ok(Self { client, #(#names: ::sdk_transport::definition::FromArg::take(given, #texts)?),* })
            }
        }
    })
}
