//! The `#[model]` and `#[options]` attributes, for response structs and call options.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{
    Attribute, Field, Fields, GenericArgument, Ident, ItemStruct, LitStr, Path, PathArguments,
    Token, Type, Visibility, meta, parenthesized,
    parse::{Parse, ParseStream, Parser},
    punctuated::Punctuated,
};

use crate::document;

/// The parsed attributes of a field or argument.
pub(crate) struct FieldAttributes {
    wire: Option<LitStr>,
    pub(crate) of: Vec<Path>,
    spelt: Option<Path>,
    written: Option<Path>,
    since: Option<LitStr>,
    until: Option<LitStr>,
    pub(crate) is_omissible: bool,
    is_sensitive: bool,
}

/// Generates an `Option<&str>` expression.
pub(crate) fn option_tokens(text: &Option<LitStr>) -> TokenStream {
    match text {
        Some(text) => quote! { Some(#text) },
        None => quote! { None },
    }
}

/// Parses a comma-separated list of type paths.
fn parse_type_paths(input: ParseStream<'_>) -> syn::Result<Vec<Path>> {
    let paths = Punctuated::<Path, Token![,]>::parse_terminated(input)?;
    Ok(paths.into_iter().collect())
}

/// Generates a slice of the models' `record` functions.
fn record_fn_tokens(models: &[Path]) -> TokenStream {
    quote! { &[#(<#models as ::sdk_transport::definition::Recorded>::record),*] }
}

/// Returns a doc sentence about the supported server versions, if they are limited.
pub(crate) fn supported_versions_doc(
    since: Option<&LitStr>,
    until: Option<&LitStr>,
) -> Option<String> {
    match (since.map(LitStr::value), until.map(LitStr::value)) {
        (Some(since), Some(until)) => Some(format!("Supported in versions {since} to {until}.")),
        (Some(since), None) => Some(format!("Requires version {since} or later.")),
        (None, Some(until)) => Some(format!("Supported up to version {until}.")),
        (None, None) => None,
    }
}

impl FieldAttributes {
    pub(crate) fn take_from_attributes(attributes: &mut Vec<Attribute>) -> syn::Result<Self> {
        let mut path = |name| {
            document::take_attribute(attributes, name)
                .map(|attribute| attribute.parse_args())
                .transpose()
        };
        Ok(Self {
            spelt: path("spelt")?,
            written: path("written")?,
            of: document::take_attribute(attributes, "of")
                .map(|attribute| attribute.parse_args_with(parse_type_paths))
                .transpose()?
                .unwrap_or_default(),
            wire: document::take_string_attribute(attributes, "wire")?,
            since: document::take_string_attribute(attributes, "since")?,
            until: document::take_string_attribute(attributes, "until")?,
            is_omissible: document::take_attribute(attributes, "omissible").is_some(),
            // The attribute stays, for `RedactedDebug`.
            is_sensitive: attributes.iter().any(|it| it.path().is_ident("sensitive")),
        })
    }

    /// Generates the field's `Field` metadata.
    pub(crate) fn field_metadata(
        &self,
        name: &str,
        doc: &str,
        kind: &impl ToTokens,
    ) -> TokenStream {
        let kind = if self.is_omissible {
            quote! { Option<#kind> }
        } else {
            quote! { #kind }
        };
        let plain = quote! { ::sdk_transport::definition::Field::new::<#kind>(#name, #doc) };

        let mut more = Vec::new();
        if let Some(wire) = &self.wire {
            more.push(quote! { wire: #wire });
        }
        if !self.of.is_empty() {
            let of = record_fn_tokens(&self.of);
            more.push(quote! { of: #of });
        }
        if let Some(spelt) = &self.spelt {
            more.push(quote! { spelt: Some(#spelt) });
        }
        if let Some(written) = &self.written {
            more.push(quote! { written: Some(#written) });
        }
        if let Some(since) = &self.since {
            more.push(quote! { since: Some(#since) });
        }
        if let Some(until) = &self.until {
            more.push(quote! { until: Some(#until) });
        }
        if self.is_sensitive {
            more.push(quote! { sensitive: true });
        }

        if more.is_empty() {
            return plain;
        }
        quote! { ::sdk_transport::definition::Field { #(#more,)* ..#plain } }
    }
}

/// A struct field with its parsed attributes.
struct ParsedField {
    field: Field,
    name: String,
    marks: FieldAttributes,
}

fn parse_fields(item: &mut ItemStruct) -> syn::Result<Vec<ParsedField>> {
    let Fields::Named(fields) = &mut item.fields else {
        return Err(syn::Error::new(
            item.ident.span(),
            "expected a struct with named fields",
        ));
    };

    fields
        .named
        .iter_mut()
        .map(|field| {
            let marks = FieldAttributes::take_from_attributes(&mut field.attrs)?;
            if let Some(versions) =
                supported_versions_doc(marks.since.as_ref(), marks.until.as_ref())
            {
                let line = format!(" {versions}");
                field.attrs.push(syn::parse_quote!(#[doc = #line]));
            }
            Ok(ParsedField {
                name: field
                    .ident
                    .as_ref()
                    .map(ToString::to_string)
                    .unwrap_or_default(),
                field: field.clone(),
                marks,
            })
        })
        .collect()
}

/// Generates the struct's `Record` metadata.
fn record_metadata(item: &ItemStruct, fields: &[ParsedField], more: &TokenStream) -> TokenStream {
    let name = item.ident.to_string();
    let doc = document::doc_comment(&item.attrs);
    let fields = fields.iter().map(|described| {
        let doc = document::doc_comment(&described.field.attrs);
        described
            .marks
            .field_metadata(&described.name, &doc, &described.field.ty)
    });
    quote! {
        {
            static RECORD: ::sdk_transport::definition::Record = ::sdk_transport::definition::Record {
                name: #name,
                module: module_path!(),
                doc: #doc,
                fields: &[#(#fields),*],
                places: ::std::sync::OnceLock::new(),
                #more
            };
            &RECORD
        }
    }
}

pub(crate) fn expand_model(arguments: TokenStream, item: TokenStream) -> syn::Result<TokenStream> {
    let mut key = quote! { None };
    let mut key_name = None;
    let mut names = Vec::new();
    let mut names_any = false;
    let mut text = None::<LitStr>;
    let mut tag = quote! { None };
    let mut also = Vec::new();

    let parser = meta::parser(|meta| {
        if meta.path.is_ident("key") {
            let path: LitStr = meta.value()?.parse()?;
            key = quote! { Some(#path) };
            key_name = Some(path.value());
            return Ok(());
        }
        if meta.path.is_ident("names") {
            let inside;
            parenthesized!(inside in meta.input);
            names = parse_type_paths(&inside)?;
            return Ok(());
        }
        if meta.path.is_ident("names_any") {
            names_any = true;
            return Ok(());
        }
        if meta.path.is_ident("text") {
            text = Some(meta.value()?.parse()?);
            return Ok(());
        }
        if meta.path.is_ident("tag") {
            let inside;
            parenthesized!(inside in meta.input);
            let whole: LitStr = inside.parse()?;
            inside.parse::<syn::Token![,]>()?;
            let field: LitStr = inside.parse()?;
            tag = quote! { Some((#whole, #field)) };
            return Ok(());
        }
        if meta.path.is_ident("also") {
            return meta.parse_nested_meta(|other| {
                let name = other.path.require_ident()?.to_string();
                let place: LitStr = other.value()?.parse()?;
                also.push(quote! { (#name, #place) });
                Ok(())
            });
        }
        Err(meta.error("expected `also`, `key`, `names`, `names_any`, `tag` or `text`"))
    });
    parser.parse2(arguments)?;

    let mut item: ItemStruct = syn::parse2(item)?;
    let fields = parse_fields(&mut item)?;
    // The normalizer tracks which fields are present in a `u128` bit mask.
    if fields.len() > 128 {
        return Err(syn::Error::new(
            item.ident.span(),
            "a model has at most 128 fields",
        ));
    }

    let names = record_fn_tokens(&names);
    let text = option_tokens(&text);
    let record = record_metadata(
        &item,
        &fields,
        &quote! { key: #key, names: #names, names_any: #names_any, tag: #tag, text: #text, also: &[#(#also),*], input: None, },
    );
    let attributes = &item.attrs;
    let visibility = &item.vis;
    let ident = &item.ident;
    let accessors = metadata_accessors(ident, &fields);
    let named = key_conversions(ident, key_name.as_deref(), &fields);
    let declared = fields.iter().map(|described| &described.field);
    let idents: Vec<_> = fields
        .iter()
        .map(|described| &described.field.ident)
        .collect();
    let names: Vec<_> = fields.iter().map(|described| &described.name).collect();
    let indices = 0..fields.len();

    Ok(quote! {
        #(#attributes)*
        #[derive(Clone, ::sdk_transport::definition::RedactedDebug, Default, PartialEq)]
        #[non_exhaustive]
        #visibility struct #ident {
            #(#declared,)*
            /// Response fields that this version of the client does not recognize, unchanged.
            pub extra: ::sdk_transport::definition::Extra,
        }

        impl ::sdk_transport::definition::Recorded for #ident {
            fn record() -> &'static ::sdk_transport::definition::Record #record
        }

        impl ::sdk_transport::definition::Readable for #ident {
            fn blank() -> Self {
                Self::default()
            }

            fn slot(&mut self) -> ::sdk_transport::definition::Slot<'_> {
                ::sdk_transport::definition::Slot::Model(<Self as ::sdk_transport::definition::Recorded>::record(), self)
            }
        }

        impl ::sdk_transport::definition::Fields for #ident {
            fn field(&mut self, index: usize) -> ::sdk_transport::definition::Slot<'_> {
                match index {
                    #(#indices => ::sdk_transport::definition::Readable::slot(&mut self.#idents),)*
                    _ => ::sdk_transport::definition::Slot::Object(&mut self.extra),
                }
            }
        }

        impl ::sdk_transport::definition::Model for #ident {
            fn write<S: ::sdk_transport::definition::SerializeMap>(&self, to: &mut S) -> Result<(), S::Error> {
                let mut to = ::sdk_transport::definition::WriteFields::new(to);
                #(to.put(#names, &self.#idents);)*
                to.end()
            }

            fn extra(&self) -> &::sdk_transport::definition::Extra {
                &self.extra
            }
        }

        impl<'de> ::sdk_transport::definition::Deserialize<'de> for #ident {
            fn deserialize<D: ::sdk_transport::definition::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                ::sdk_transport::definition::read_model(from)
            }
        }

        impl ::sdk_transport::definition::Serialize for #ident {
            fn serialize<S: ::sdk_transport::definition::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                ::sdk_transport::definition::write_model(self, to)
            }
        }

        impl ::sdk_transport::definition::Described for #ident {
            const TYPE: ::sdk_transport::definition::Type =
                ::sdk_transport::definition::Type::Record(<Self as ::sdk_transport::definition::Recorded>::record);
        }

        #named
        #accessors
    })
}

/// Generates the flat accessors of a Palette object that has metadata.
fn metadata_accessors(ident: &Ident, fields: &[ParsedField]) -> Option<TokenStream> {
    let metadata = fields.iter().find(|field| field.name == "metadata")?;
    let kind = metadata.field.ty.to_token_stream().to_string();
    let kind = kind.rsplit(' ').next()?;

    let full_accessors = (kind == "Metadata").then(|| {
        quote! {
            /// Returns when the resource was created.
            pub fn created_at(&self) -> Option<::jiff::Timestamp> {
                self.metadata.creation_timestamp
            }

            /// Returns the tags, each as `key` or `key:value`.
            pub fn tags(&self) -> Vec<String> {
                self.metadata.tags()
            }
        }
    });

    matches!(kind, "Metadata" | "Reference").then(|| {
        quote! {
            impl #ident {
                /// Returns `metadata.name`.
                pub fn name(&self) -> &str {
                    &self.metadata.name
                }

                /// Returns `metadata.uid`.
                pub fn uid(&self) -> &str {
                    &self.metadata.uid
                }

                #full_accessors
            }
        }
    })
}

/// Generates `From` impls so that callers can pass the object instead of its name or ID.
fn key_conversions(ident: &syn::Ident, key: Option<&str>, fields: &[ParsedField]) -> TokenStream {
    let find = |name: &str, kind: &str| {
        let is_match = |described: &&ParsedField| {
            described.name == name && described.field.ty.to_token_stream().to_string() == kind
        };
        fields
            .iter()
            .find(is_match)
            .map(|described| &described.field.ident)
    };

    let name = key.and_then(|key| find(key, "String")).map(|field| {
        quote! {
            impl From<&#ident> for String {
                fn from(object: &#ident) -> Self {
                    object.#field.clone()
                }
            }
        }
    });

    let uid = (key == Some("metadata/uid")).then(|| {
        quote! {
            impl From<&#ident> for String {
                fn from(object: &#ident) -> Self {
                    object.metadata.uid.clone()
                }
            }
        }
    });

    let number = key.and_then(|_| find("id", "i64")).map(|field| {
        quote! {
            impl From<&#ident> for ::sdk_transport::definition::Key {
                fn from(object: &#ident) -> Self {
                    object.#field.into()
                }
            }
        }
    });

    quote! { #name #uid #number }
}

/// The arguments of `#[options(…)]`.
struct OptionsArgs {
    filter: bool,
    finish: Option<Path>,
    reference: Option<LitStr>,
    new: bool,
    partial: bool,
}

impl Parse for OptionsArgs {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let mut marks = Self {
            filter: false,
            finish: None,
            reference: None,
            new: true,
            partial: false,
        };
        let parser = meta::parser(|meta| {
            if meta.path.is_ident("filter") {
                marks.filter = true;
            } else if meta.path.is_ident("finish") {
                marks.finish = Some(meta.value()?.parse()?);
            } else if meta.path.is_ident("partial") {
                marks.partial = true;
            } else if meta.path.is_ident("reference") {
                marks.reference = Some(meta.value()?.parse()?);
            } else if meta.path.is_ident("new") {
                marks.new = meta.value()?.parse::<syn::LitBool>()?.value;
            } else {
                return Err(
                    meta.error("expected `filter`, `finish`, `new`, `partial` or `reference`")
                );
            }
            Ok(())
        });
        parser.parse2(input.parse()?)?;
        Ok(marks)
    }
}

pub(crate) fn expand_options(
    arguments: TokenStream,
    item: TokenStream,
) -> syn::Result<TokenStream> {
    let marks: OptionsArgs = syn::parse2(arguments)?;
    let mut item: ItemStruct = syn::parse2(item)?;
    let fields = parse_fields(&mut item)?;

    let filter = marks.filter;
    let reference = option_tokens(&marks.reference);
    let finish = match &marks.finish {
        Some(function) => quote! { Some(#function) },
        None => quote! { None },
    };
    let record = record_metadata(
        &item,
        &fields,
        &quote! {
            key: None,
            names: &[],
            names_any: false,
            tag: None,
            text: #reference,
            also: &[],
            input: Some(::sdk_transport::definition::Input { filter: #filter, finish: #finish }),
        },
    );

    let attributes = &item.attrs;
    let visibility = &item.vis;
    let ident = &item.ident;
    let declared = fields.iter().map(|described| &described.field);
    let idents: Vec<_> = fields
        .iter()
        .map(|described| &described.field.ident)
        .collect();
    let names: Vec<_> = fields.iter().map(|described| &described.name).collect();
    let is_partial = marks.partial;
    let setters = fields.iter().map(|described| {
        let setter = generate_setter(&described.field, SetterInput::Request);
        if !is_partial || !has_no_unset_value(&described.field.ty) {
            return Ok(setter);
        }
        let name = &described.name;
        let mut setter: syn::ImplItemFn = syn::parse2(setter)?;
        setter.sig.constness = None;
        setter
            .block
            .stmts
            .insert(0, syn::parse_quote!(self.given.insert(#name);));
        Ok(quote! { #setter })
    });
    let setters = setters.collect::<syn::Result<Vec<_>>>()?;
    let given_field =
        is_partial.then(|| quote! { pub(crate) given: ::sdk_transport::definition::GivenFields, });
    let mark_given = is_partial.then(|| {
        quote! {
            match name {
                #(#names if !value.is_null() => self.given.insert(#names),)*
                _ => {}
            }
        }
    });
    let puts = fields.iter().map(|described| {
        let name = &described.name;
        let ident = &described.field.ident;
        let kind = &described.field.ty;
        let put = quote! { given.put_field(#name, &self.#ident); };
        if described.marks.is_omissible {
            quote! { if self.#ident != <#kind>::default() { #put } }
        } else if is_partial && has_no_unset_value(kind) {
            quote! { if self.given.contains(#name) || self.#ident != <#kind>::default() { #put } }
        } else {
            put
        }
    });
    let new = marks.new.then(|| {
        quote! {
            /// Creates the default options, with no field set.
            pub fn new() -> Self {
                Self::default()
            }
        }
    });

    Ok(quote! {
        #(#attributes)*
        #[derive(Clone, ::sdk_transport::definition::RedactedDebug, Default, PartialEq)]
        #[non_exhaustive]
        #visibility struct #ident {
            #(#declared,)*
            /// Additional request values that this version has no field for. They override the other fields.
            ///
            /// Each key is a location in the request: a field name, a path in a JSON body (`a/b`), or a query parameter
            /// (`?name`).
            #[sensitive]
            pub extra: ::std::collections::BTreeMap<String, ::sdk_transport::definition::Value>,
            #given_field
        }

        impl #ident {
            #new

            #(#setters)*

            /// Adds a request value that this version has no field for. See the `extra` field for the key syntax.
            #[must_use]
            pub fn extra(
                mut self,
                place: impl Into<String>,
                value: impl Into<::sdk_transport::definition::Value>,
            ) -> Self {
                self.extra.insert(place.into(), value.into());
                self
            }
        }

        impl ::sdk_transport::definition::Recorded for #ident {
            fn record() -> &'static ::sdk_transport::definition::Record #record
        }

        impl ::sdk_transport::definition::ToArg for #ident {
            fn give(&self) -> Option<::sdk_transport::definition::Value> {
                let mut given = ::sdk_transport::definition::CallArgs::new();
                #(#puts)*
                given.put_field("extra", &self.extra);
                Some(given.into_value())
            }

            fn give_as(&self, _: &str, given: &mut ::sdk_transport::definition::CallArgs) {
                given.put_all(self.give());
            }
        }

        impl ::sdk_transport::definition::Options for #ident {
            #[inline]
            fn set(
                &mut self,
                name: &str,
                value: ::sdk_transport::definition::Value,
            ) -> Result<bool, ::sdk_transport::definition::JsonError> {
                #mark_given
                match name {
                    #(#names => ::sdk_transport::definition::take_field(&mut self.#idents, value),)*
                    "extra" => ::sdk_transport::definition::take_field(&mut self.extra, value),
                    _ => Ok(false),
                }
            }
        }

        impl<'de> ::sdk_transport::definition::Deserialize<'de> for #ident {
            fn deserialize<D: ::sdk_transport::definition::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                ::sdk_transport::definition::read_options(from)
            }
        }

        ::sdk_transport::definition::taken_options!(#ident);
    })
}

/// Generates `new` and a setter for each public field. The struct must implement `Default`.
pub(crate) fn derive_setters(item: TokenStream) -> syn::Result<TokenStream> {
    let item: ItemStruct = syn::parse2(item)?;
    let ident = &item.ident;
    let public = |field: &&Field| matches!(field.vis, Visibility::Public(_));
    let public = item.fields.iter().filter(public);
    let setters = public.map(|field| generate_setter(field, SetterInput::Converted));
    Ok(quote! {
        impl #ident {
            /// Creates a value in which every field has its default.
            #[must_use]
            pub fn new() -> Self {
                Self::default()
            }

            #(#setters)*
        }
    })
}

/// Returns the first type argument if the type is `name<…>`.
pub(crate) fn type_argument_of<'a>(kind: &'a Type, name: &str) -> Option<&'a Type> {
    let Type::Path(path) = kind else { return None };
    let last = path.path.segments.last()?;
    let PathArguments::AngleBracketed(arguments) = &last.arguments else {
        return None;
    };
    match arguments.args.first() {
        Some(GenericArgument::Type(inner)) if last.ident == name => Some(inner),
        _ => None,
    }
}

/// Whether the type's default value can also be one that the caller has chosen: `false`, or an empty list or map.
fn has_no_unset_value(kind: &Type) -> bool {
    let Type::Path(path) = kind else { return false };
    let name = path.path.segments.last().map(|segment| &segment.ident);
    name.is_some_and(|name| name == "bool" || name == "Vec" || name == "BTreeMap")
}

fn is_primitive(kind: &Type) -> bool {
    let text = kind.to_token_stream().to_string();
    ["bool", "u32", "i32", "u64", "i64", "f64"].contains(&text.as_str())
}

/// The parameter type of setters for fields other than strings, numbers and booleans.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SetterInput {
    /// Any type that converts into the field's type.
    Converted,
    /// Like `Converted`, for the options of a request. Their optional lists are filters, which accumulate values.
    Request,
    /// Exactly the field's type, so that the compiler can infer the type of `"1.33.4".parse()?`.
    Parsed,
}

/// Generates a field's setter. The setter appends to a filter, and replaces any other value.
pub(crate) fn generate_setter(field: &Field, values: SetterInput) -> TokenStream {
    let ident: &Option<Ident> = &field.ident;
    let kind: &Type = &field.ty;
    let docs: Vec<&Attribute> = field
        .attrs
        .iter()
        .filter(|attribute| attribute.path().is_ident("doc"))
        .collect();
    let optional = type_argument_of(kind, "Option");
    let value = optional.unwrap_or(kind);
    let wrap = |value: TokenStream| match optional {
        Some(_) => quote! { Some(#value) },
        None => value,
    };
    let takes_exact_type = |kind: &Type| {
        values == SetterInput::Parsed && kind.to_token_stream().to_string() != "String"
    };

    if let Some(element) = type_argument_of(value, "Vec") {
        if optional.is_some() && values == SetterInput::Request {
            return quote! {
                #(#docs)*
                ///
                /// Accepts one value or several. Each call appends to the list.
                #[must_use]
                pub fn #ident(mut self, values: impl ::sdk_transport::definition::IntoMany<#element>) -> Self {
                    self.#ident.get_or_insert_default().extend(values.into_many());
                    self
                }
            };
        }

        let (item, converted) = if takes_exact_type(element) {
            (quote! { #element }, None)
        } else {
            (
                quote! { impl Into<#element> },
                Some(quote! { .map(Into::into) }),
            )
        };
        let collected = wrap(quote! { values.into_iter()#converted.collect() });
        return quote! {
            #(#docs)*
            #[must_use]
            pub fn #ident(mut self, values: impl IntoIterator<Item = #item>) -> Self {
                self.#ident = #collected;
                self
            }
        };
    }

    let has_string_values = value.to_token_stream().to_string().ends_with(", String >");
    if type_argument_of(value, "BTreeMap").is_some() && has_string_values {
        let collected =
            wrap(quote! { pairs.map(|(name, value)| (name.into(), value.into())).collect() });
        return quote! {
            #(#docs)*
            #[must_use]
            pub fn #ident(
                mut self,
                pairs: impl IntoIterator<Item = (impl Into<String>, impl Into<String>)>,
            ) -> Self {
                let pairs = pairs.into_iter();
                self.#ident = #collected;
                self
            }
        };
    }

    let (parameter_type, given) = if is_primitive(value) || takes_exact_type(value) {
        (quote! { #value }, quote! { value })
    } else {
        (quote! { impl Into<#value> }, quote! { value.into() })
    };
    let stored = wrap(given);
    quote! {
        #(#docs)*
        #[must_use]
        pub fn #ident(mut self, value: #parameter_type) -> Self {
            self.#ident = #stored;
            self
        }
    }
}
