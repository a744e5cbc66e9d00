//! The `RedactedDebug` derive, which hides the fields that are marked `#[sensitive]`.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Field, ItemStruct};

pub(crate) fn is_sensitive(field: &Field) -> bool {
    field
        .attrs
        .iter()
        .any(|attribute| attribute.path().is_ident("sensitive"))
}

pub(crate) fn derive_redacted_debug(item: TokenStream) -> syn::Result<TokenStream> {
    let item: ItemStruct = syn::parse2(item)?;
    let ident = &item.ident;
    let fields = item.fields.iter().map(|field| {
        let Field { ident: name, ty: kind, .. } = field;
        if is_sensitive(field) {
            quote! { (stringify!(#name), if self.#name == <#kind>::default() { &self.#name } else { &"***" }) }
        } else {
            quote! { (stringify!(#name), &self.#name) }
        }
    });

    Ok(quote! {
        #[automatically_derived]
        impl ::core::fmt::Debug for #ident {
            #[inline]
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                let fields: &[(&str, &dyn ::core::fmt::Debug)] = &[#(#fields),*];
                let mut output = f.debug_struct(stringify!(#ident));
                for (name, value) in fields {
                    output.field(name, value);
                }
                output.finish()
            }
        }
    })
}
