//! The `#[open_enum]` attribute, for enums that also accept unknown values.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Expr, ExprLit, ExprTuple, Ident, ItemEnum, Lit, LitStr, meta, parse::Parser};

use crate::document;

/// A known variant, with its optional wire number, its wire name and its display label.
struct KnownVariant {
    ident: Ident,
    number: Option<Expr>,
    name: LitStr,
    label: LitStr,
}

fn as_string_literal(expression: &Expr) -> Option<LitStr> {
    match expression {
        Expr::Lit(ExprLit {
            lit: Lit::Str(text),
            ..
        }) => Some(text.clone()),
        _ => None,
    }
}

fn parse_variant(ident: &Ident, expression: Option<&Expr>) -> syn::Result<KnownVariant> {
    let wrong = || {
        syn::Error::new(
            ident.span(),
            "expected `Name = \"name\"`, or `Name = (number, \"name\", \"label\")`",
        )
    };
    let expression = expression.ok_or_else(wrong)?;
    if let Expr::Tuple(ExprTuple { elems, .. }) = expression {
        let parts: Vec<&Expr> = elems.iter().collect();
        let [number, name, label] = parts.as_slice() else {
            return Err(wrong());
        };
        return Ok(KnownVariant {
            ident: ident.clone(),
            number: Some((*number).clone()),
            name: as_string_literal(name).ok_or_else(wrong)?,
            label: as_string_literal(label).ok_or_else(wrong)?,
        });
    }
    let name = as_string_literal(expression).ok_or_else(wrong)?;
    Ok(KnownVariant {
        ident: ident.clone(),
        number: None,
        label: name.clone(),
        name,
    })
}

pub(crate) fn expand_open_enum(
    arguments: TokenStream,
    item: TokenStream,
) -> syn::Result<TokenStream> {
    let mut sends_number = false;
    let parser = meta::parser(|meta| {
        if meta.path.is_ident("sends_number") {
            sends_number = true;
            return Ok(());
        }
        Err(meta.error("expected `sends_number`"))
    });
    parser.parse2(arguments)?;

    let mut item: ItemEnum = syn::parse2(item)?;
    let mut default = None;
    let mut values = Vec::new();
    let mut docs = Vec::new();
    for variant in &mut item.variants {
        if document::take_attribute(&mut variant.attrs, "default").is_some() {
            default = Some(variant.ident.clone());
        }
        let expression = variant
            .discriminant
            .take()
            .map(|(_, expression)| expression);
        values.push(parse_variant(&variant.ident, expression.as_ref())?);
        docs.push(document::doc_comment(&variant.attrs));
    }

    let numbered = values.iter().all(|value| value.number.is_some());
    if !numbered && values.iter().any(|value| value.number.is_some()) {
        return Err(syn::Error::new(
            item.ident.span(),
            "either all values have a number or none",
        ));
    }

    let ident = &item.ident;
    let name = ident.to_string();
    let doc = document::doc_comment(&item.attrs);
    let idents = values.iter().map(|value| &value.ident);

    let described = values.iter().zip(&docs).map(|(value, doc)| {
        let name = &value.name;
        let label = &value.label;
        let constant = value.ident.to_string();
        let number = match &value.number {
            Some(number) => quote! { Some(#number) },
            None => quote! { None },
        };
        quote! {
            ::sdk_transport::definition::Choice {
                constant: #constant, name: #name, label: #label, number: #number, doc: #doc
            }
        }
    });
    let default_label = match values
        .iter()
        .find(|value| Some(&value.ident) == default.as_ref())
    {
        Some(value) => {
            let label = &value.label;
            quote! { Some(#label) }
        }
        None => quote! { None },
    };
    let choices = quote! {
        {
            static CHOICES: ::sdk_transport::definition::Choices = ::sdk_transport::definition::Choices {
                name: #name,
                module: module_path!(),
                doc: #doc,
                values: &[#(#described),*],
                default: #default_label,
                sends_number: #sends_number,
            };
            &CHOICES
        }
    };

    let reading = match default {
        Some(default) => quote! {
            impl Default for #ident {
                fn default() -> Self {
                    Self::#default
                }
            }

            ::sdk_transport::definition::readable!(#ident => Other);
        },
        None => quote! {
            impl ::sdk_transport::definition::Readable for #ident {
                fn blank() -> Self {
                    Self::Other(Default::default())
                }

                fn slot(&mut self) -> ::sdk_transport::definition::Slot<'_> {
                    ::sdk_transport::definition::Slot::Required(self)
                }
            }
        },
    };

    let body = if numbered {
        numbered_enum(&item, &values)
    } else {
        named_enum(&item, &values)
    };

    Ok(quote! {
        #body

        impl #ident {
            /// All values that this version of the client recognizes.
            pub const ALL: &'static [Self] = &[#(Self::#idents),*];

            /// Returns the enum's metadata for the language bindings.
            pub fn choices() -> &'static ::sdk_transport::definition::Choices #choices
        }

        #reading

        impl ::sdk_transport::definition::Described for #ident {
            const TYPE: ::sdk_transport::definition::Type = ::sdk_transport::definition::Type::Choice(Self::choices);
        }

        impl ::sdk_transport::definition::ToArg for #ident {
            fn give(&self) -> Option<::sdk_transport::definition::Value> {
                Some(self.to_string().into())
            }
        }

        ::sdk_transport::definition::answered!(#ident);
        ::sdk_transport::definition::taken!(#ident);
    })
}

/// Generates an enum whose values are numbers in the API.
fn numbered_enum(item: &ItemEnum, values: &[KnownVariant]) -> TokenStream {
    let (attributes, visibility, ident) = (&item.attrs, &item.vis, &item.ident);
    let variants = item.variants.iter();
    let idents: Vec<_> = values.iter().map(|value| &value.ident).collect();
    let names: Vec<_> = values.iter().map(|value| &value.name).collect();
    let labels = values.iter().map(|value| &value.label);
    let numbers: Vec<_> = values
        .iter()
        .filter_map(|value| value.number.as_ref())
        .collect();
    let name = ident.to_string();

    quote! {
        #(#attributes)*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        #[non_exhaustive]
        #visibility enum #ident {
            #(#variants,)*
            /// A numeric value that this version of the client does not recognize.
            Other(i64),
        }

        impl #ident {
            /// Returns the number that the API uses for this value.
            pub const fn number(self) -> i64 {
                match self { #(Self::#idents => #numbers,)* Self::Other(number) => number }
            }

            /// Returns the name that list filters accept for this value.
            pub const fn name(self) -> &'static str {
                match self { #(Self::#idents => #names,)* Self::Other(_) => "unknown" }
            }

            /// Returns the label that the server displays for this value.
            pub const fn label(self) -> &'static str {
                match self { #(Self::#idents => #labels,)* Self::Other(_) => "Unknown" }
            }

            /// Converts a number from the API. An unknown number becomes `Other`.
            pub const fn from_number(number: i64) -> Self {
                match number { #(#numbers => Self::#idents,)* other => Self::Other(other) }
            }

            /// Parses a name or label in any spelling: `failed_testing`, `Failed testing` or `FAILED_TESTING`.
            pub fn from_name(name: &str) -> Option<Self> {
                Self::choices().find(name).and_then(|choice| choice.number).map(Self::from_number)
            }
        }

        /// Parses a name, a label or a number.
        impl ::std::str::FromStr for #ident {
            type Err = ::sdk_transport::Error;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                let found = Self::from_name(text).or_else(|| text.parse().ok().map(Self::from_number));
                found.ok_or_else(|| {
                    ::sdk_transport::Error::invalid_input(format!("unknown {} \"{text}\"", #name))
                        .with_hint(format!("use one of: {}", [#(#names),*].join(", ")))
                })
            }
        }

        /// Writes the display label, such as `Failed testing`.
        impl ::std::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match self {
                    Self::Other(number) => write!(f, "Unknown ({number})"),
                    known => f.write_str(known.label()),
                }
            }
        }

        impl ::sdk_transport::definition::Serialize for #ident {
            fn serialize<S: ::sdk_transport::definition::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                match self {
                    Self::Other(number) => to.serialize_i64(*number),
                    known => to.serialize_str(known.label()),
                }
            }
        }

        impl<'de> ::sdk_transport::definition::Deserialize<'de> for #ident {
            fn deserialize<D: ::sdk_transport::definition::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                ::sdk_transport::definition::read_number(Self::choices(), from).map(Self::from_number)
            }
        }
    }
}

/// Generates an enum whose values are text in the API.
fn named_enum(item: &ItemEnum, values: &[KnownVariant]) -> TokenStream {
    let (attributes, visibility, ident) = (&item.attrs, &item.vis, &item.ident);
    let variants = item.variants.iter();
    let idents: Vec<_> = values.iter().map(|value| &value.ident).collect();
    let names: Vec<_> = values.iter().map(|value| &value.name).collect();

    quote! {
        #(#attributes)*
        #[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        #[non_exhaustive]
        #visibility enum #ident {
            #(#variants,)*
            /// A value that this version of the client does not recognize.
            Other(String),
        }

        impl #ident {
            /// Returns the string that the API uses for this value.
            pub fn as_str(&self) -> &str {
                match self { #(Self::#idents => #names,)* Self::Other(name) => name }
            }
        }

        impl From<&str> for #ident {
            fn from(name: &str) -> Self {
                match name { #(#names => Self::#idents,)* _ => Self::Other(name.to_owned()) }
            }
        }

        /// Ignores case and the kind of separator. An unknown name becomes `Other`.
        impl ::std::str::FromStr for #ident {
            type Err = ::std::convert::Infallible;

            fn from_str(name: &str) -> Result<Self, Self::Err> {
                Ok(match Self::from(name) {
                    Self::Other(_) => Self::from(Self::choices().find(name).map_or(name, |choice| choice.name)),
                    known => known,
                })
            }
        }

        impl ::std::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(self.as_str())
            }
        }

        impl ::sdk_transport::definition::Serialize for #ident {
            fn serialize<S: ::sdk_transport::definition::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                to.serialize_str(self.as_str())
            }
        }

        impl<'de> ::sdk_transport::definition::Deserialize<'de> for #ident {
            fn deserialize<D: ::sdk_transport::definition::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                ::sdk_transport::definition::read_name(from).map(|name| Self::from(name.as_ref()))
            }
        }
    }
}
