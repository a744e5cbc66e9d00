//! The `Read` and `New` derives, which generate document parsers and constructors from serde attributes.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Error, Expr, Fields, LitStr, Path, Token};

use crate::fields::{SetterInput, generate_setter, type_argument_of};

/// The parsed `#[read]` and `#[serde]` attributes of a field or type.
#[derive(Default)]
struct ReadAttributes {
    /// The function that returns the default value. `Some(None)` means `Default::default`.
    default: Option<Option<Path>>,
    /// A custom parser that replaces the type's `Read` impl.
    with: Option<Path>,
    /// A function that validates the struct's fields together.
    check: Option<Path>,
    /// The value that `new` assigns. A parsed document must still specify the field.
    new: Option<Expr>,
    /// The name in documents, if it differs from the Rust name.
    rename: Option<String>,
    /// Whether documents lack the field. It then has no setter either.
    is_skipped: bool,
}

impl ReadAttributes {
    fn from_attributes(attributes: &[Attribute]) -> syn::Result<Self> {
        let mut marks = Self::default();
        for attribute in attributes {
            let is_read_attribute = attribute.path().is_ident("read");
            if !is_read_attribute && !attribute.path().is_ident("serde") {
                continue;
            }

            attribute.parse_nested_meta(|meta| {
                let has_value = meta.input.peek(Token![=]);
                if is_read_attribute && meta.path.is_ident("with") {
                    marks.with = Some(meta.value()?.parse()?);
                } else if is_read_attribute && meta.path.is_ident("check") {
                    marks.check = Some(meta.value()?.parse()?);
                } else if is_read_attribute && meta.path.is_ident("new") {
                    marks.new = Some(meta.value()?.parse()?);
                } else if is_read_attribute {
                    return Err(meta.error("expected `with`, `check` or `new`"));
                } else if meta.path.is_ident("default") {
                    let path = has_value.then(|| meta.value()?.parse::<LitStr>()?.parse());
                    marks.default = Some(path.transpose()?);
                } else if meta.path.is_ident("skip") {
                    marks.is_skipped = true;
                    marks.new = Some(syn::parse_quote! { Default::default() });
                } else if meta.path.is_ident("rename") {
                    marks.rename = Some(meta.value()?.parse::<LitStr>()?.value());
                } else if has_value {
                    meta.value()?.parse::<Expr>()?;
                }
                Ok(())
            })?;
        }
        Ok(marks)
    }
}

pub(crate) fn derive_read(item: TokenStream) -> syn::Result<TokenStream> {
    let item: DeriveInput = syn::parse2(item)?;
    let name = &item.ident;
    let body = match &item.data {
        Data::Struct(data) => generate_struct_reader(&item, &data.fields)?,
        Data::Enum(data) => {
            let variants = data.variants.iter().map(|variant| {
                let ident = &variant.ident;
                let word = snake_case(&ident.to_string());
                quote! { (#word, Self::#ident) }
            });
            quote! { reader.one_of(node, path, &[#(#variants),*]) }
        }
        Data::Union(_) => return Err(Error::new_spanned(name, "unions are not supported")),
    };
    Ok(quote! {
        impl crate::spec::reader::Read for #name {
            fn read(
                node: &crate::spec::tree::Node,
                path: &str,
                reader: &mut crate::spec::reader::Reader,
            ) -> Option<Self> {
                #body
            }
        }
    })
}

fn generate_struct_reader(item: &DeriveInput, fields: &Fields) -> syn::Result<TokenStream> {
    let check = ReadAttributes::from_attributes(&item.attrs)?.check;
    let check = check.map(|check| quote! { #check(&mut fields); });

    let mut taken = Vec::new();
    let mut initializers = Vec::new();
    for field in fields {
        let marks = ReadAttributes::from_attributes(&field.attrs)?;
        let ident = field.ident.as_ref();
        if marks.is_skipped {
            initializers.push(quote! { #ident: Default::default() });
            continue;
        }
        let kind = &field.ty;
        let name = ident.map(ToString::to_string).unwrap_or_default();
        let local = format_ident!("read_{name}");
        let name = marks.rename.unwrap_or(name);

        let optional = type_argument_of(kind, "Option");
        let value = optional.unwrap_or(kind);
        let read = match marks.with {
            Some(with) => quote! { #with },
            None => quote! { <#value as crate::spec::reader::Read>::read },
        };

        let is_required = optional.is_none() && marks.default.is_none();
        let found = if is_required {
            quote! { fields.required(#name, #read) }
        } else {
            quote! { fields.optional(#name, #read) }
        };
        let found = match marks.default {
            _ if optional.is_some() => found,
            Some(Some(path)) => quote! { #found.unwrap_or_else(#path) },
            Some(None) => quote! { #found.unwrap_or_default() },
            None => found,
        };

        taken.push(quote! { let #local = #found; });
        initializers.push(if is_required {
            quote! { #ident: #local? }
        } else {
            quote! { #ident: #local }
        });
    }

    Ok(quote! {
        let mut fields = reader.fields(node, path)?;
        #(#taken)*
        #check
        fields.finish();
        Some(Self { #(#initializers),* })
    })
}

/// Generates a constructor that takes the required fields, and a setter for each field without `#[read(new = …)]`.
pub(crate) fn derive_new(item: TokenStream) -> syn::Result<TokenStream> {
    let item: DeriveInput = syn::parse2(item)?;
    let name = &item.ident;
    let Data::Struct(data) = &item.data else {
        return Err(Error::new_spanned(name, "expected a struct"));
    };

    let mut taken = Vec::new();
    let mut initializers = Vec::new();
    let mut setters = Vec::new();
    for field in &data.fields {
        let marks = ReadAttributes::from_attributes(&field.attrs)?;
        let ident = &field.ident;
        let kind = &field.ty;
        if marks.new.is_none() {
            setters.push(generate_setter(field, SetterInput::Parsed));
        }
        initializers.push(match (marks.new, marks.default) {
            (Some(value), _) => quote! { #ident: #value },
            (None, Some(Some(path))) => quote! { #ident: #path() },
            (None, Some(None)) => quote! { #ident: Default::default() },
            (None, None) if type_argument_of(kind, "Option").is_some() => quote! { #ident: None },
            (None, None) if quote!(#kind).to_string() == "String" => {
                taken.push(quote! { #ident: impl Into<String> });
                quote! { #ident: #ident.into() }
            }
            (None, None) => {
                taken.push(quote! { #ident: #kind });
                quote! { #ident }
            }
        });
    }

    Ok(quote! {
        impl #name {
            /// Creates a value from the required fields. All other fields get their defaults.
            #[must_use]
            pub fn new(#(#taken),*) -> Self {
                Self { #(#initializers),* }
            }

            #(#setters)*
        }
    })
}

pub(crate) fn snake_case(name: &str) -> String {
    let mut word = String::new();
    for (index, letter) in name.char_indices() {
        if letter.is_uppercase() && index > 0 {
            word.push('_');
        }
        word.extend(letter.to_lowercase());
    }
    word
}
