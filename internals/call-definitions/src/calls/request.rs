//! The request attribute of a call, which describes its HTTP operation.

use proc_macro2::{Span, TokenStream};
use quote::quote;
use syn::{Attribute, Ident, LitStr, Token, meta, parse::ParseStream};

use crate::{document, fields};

/// A parsed request attribute, such as `#[get("…")]`.
pub(super) struct RequestAttribute {
    method: String,
    pub(super) path: LitStr,
    op: Option<LitStr>,
    body: Option<LitStr>,
    answer: Option<LitStr>,
    pub(super) called: Option<LitStr>,
    since: Option<LitStr>,
    until: Option<LitStr>,
    already: Option<LitStr>,
    idempotent: bool,
    pub(super) reads: bool,
    bytes: &'static str,
    tenant: bool,
    right: &'static str,
}

pub(super) const HTTP_METHODS: [&str; 5] = ["get", "post", "put", "patch", "delete"];

impl RequestAttribute {
    pub(super) fn take_from_attributes(
        attributes: &mut Vec<Attribute>,
    ) -> syn::Result<Option<Self>> {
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
    pub(super) fn requirement_docs(&self) -> Vec<String> {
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

    pub(super) fn check_path_parameters(&self, known: &[String]) -> syn::Result<()> {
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

    pub(super) fn operation_tokens(&self) -> TokenStream {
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
