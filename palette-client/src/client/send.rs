//! Sends a call in the right scope, and decodes its response.

use std::sync::Arc;

use bytes::Bytes;
use http::Response;
use sdk_transport::{
    Call, Error, ErrorKind, HttpClient, List, Page, Pager,
    definition::{
        CallArgs, Definition, NameResolver, Operation, Readable, Request, Type, part, read_answer,
        read_element,
    },
};

use super::only_project::is_for_existing_cluster;
use super::{Client, Scope, is_uid};
use crate::MASK;
use crate::keeping::find_mask;
use crate::local_fields::LocalFields;
use crate::{
    cursor::Cursor,
    reading,
    request::{self, Anonymous},
};

/// The API's maximum page size, which is also its default.
const PAGE_SIZE: &str = "50";

/// The type under which a handle caches the UID of its cloud configuration.
const CLOUD_CONFIG: &str = "CloudConfig";

impl Client {
    /// Sends a call. Returns `None` if the response is known to be empty.
    pub(super) async fn send_resolving_names(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<Option<Response<Bytes>>, Error> {
        let Some(uid) = self.unconfirmed_cloud_config_uid(definition, &args) else {
            return self.resolve_and_send(definition, args).await;
        };

        // A cluster's UID has the same form as that of its cloud configuration, so only Palette can tell them apart.
        let response = self.resolve_and_send(definition, args.clone()).await;
        if response
            .as_ref()
            .is_err_and(|error| error.kind() == ErrorKind::NotFound)
            && let Some(config) = self.find_cloud_config_of_cluster(&uid).await
        {
            self.name_cache.remember(CLOUD_CONFIG, &uid, config.into());
            return Box::pin(self.resolve_and_send(definition, args)).await;
        }
        response
    }

    /// Returns the UID in the call's path that stands for a cloud configuration, unless the handle has resolved it.
    fn unconfirmed_cloud_config_uid(
        &self,
        definition: &Definition,
        args: &CallArgs,
    ) -> Option<String> {
        let path = definition
            .operation
            .as_ref()?
            .path
            .strip_prefix("/v1/cloudconfigs/")?;
        let (key, _) = path.split_once('{')?.1.split_once('}')?;
        let uid = args.text(key).filter(|text| is_uid(text))?;
        self.name_cache
            .key(CLOUD_CONFIG, uid)
            .is_none()
            .then(|| uid.to_owned())
    }

    async fn resolve_and_send(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<Option<Response<Bytes>>, Error> {
        let Some(operation) = &definition.operation else {
            return Err(Error::new(
                ErrorKind::Internal,
                "the call has no HTTP request defined",
            ));
        };

        let mut resolver = NameResolver::new(self, definition, args).await?;
        loop {
            let response = self.send_once(definition, operation, resolver.take()).await;
            if resolver.prepare_retry(self, &response).await? {
                continue;
            }

            return match response {
                Err(error) => {
                    let error = resolver.explained(self, error).await;
                    Err(
                        if error.kind() == ErrorKind::NotFound && !operation.tenant {
                            self.explain_other_scope(&resolver, error).await
                        } else {
                            error
                        },
                    )
                }
                response => response,
            };
        }
    }

    async fn send_once(
        &self,
        definition: &'static Definition,
        operation: &'static Operation,
        args: CallArgs,
    ) -> Result<Option<Response<Bytes>>, Error> {
        let given =
            (!self.sends_whole_objects && operation.method != "GET").then(|| args.values().clone());
        let Some(mut request) = definition.request(operation, args)? else {
            return Ok(None);
        };
        for secret in request.secrets.drain(..) {
            self.http.learn_secret(&secret);
        }
        if let Some(given) = given {
            let kept =
                Box::pin(self.keep_omitted(definition, operation, &given, &mut request)).await;
            kept.and_then(|()| reject_masks(&request))
                .map_err(|error| error.with_operation(definition.name))?;
        }
        let build = |project: Option<&str>| {
            request::build_call(&self.base, definition, operation, request.clone(), project)
        };
        let response = if reads_gateways(operation) {
            Box::pin(self.send_in_either_scope(definition, build)).await
        } else {
            self.send_scoped(&self.http, operation.tenant, build).await
        };
        response
            .map(Some)
            .map_err(|error| error.with_operation(definition.name))
    }

    /// Gateways belong to the tenant, but a project role may read them only in its project. Spectro Cloud's Terraform
    /// provider sends the project too.
    async fn send_in_either_scope(
        &self,
        definition: &'static Definition,
        build: impl Fn(Option<&str>) -> Result<Call, Error> + Sync,
    ) -> Result<Response<Bytes>, Error> {
        let first = self.send_scoped(&self.http, false, &build).await;
        let other_scope = match (&self.scope, &self.former_project) {
            (Scope::Project(_), _) => Scope::Tenant,
            (Scope::Tenant, Some(project)) => Scope::Project(Arc::clone(project)),
            (Scope::Tenant, None) => return first,
        };

        let is_denied =
            |error: &Error| matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::Scope);
        let is_hidden = match &first {
            Ok(response) => {
                matches!(definition.answer, Type::Elements(_))
                    && reading::parse_raw_page(response.body())
                        .is_ok_and(|page| page.items.is_empty())
            }
            Err(error) => is_denied(error) || error.kind() == ErrorKind::NotFound,
        };
        if !is_hidden {
            return first;
        }

        let other = Self {
            scope: other_scope,
            ..self.clone()
        };
        match other.send_scoped(&self.http, false, &build).await {
            Err(error) if is_denied(&error) => first,
            second => second,
        }
    }

    /// Sends a call in the client's scope.
    pub(super) async fn send_scoped(
        &self,
        http: &HttpClient,
        tenant: bool,
        build: impl Fn(Option<&str>) -> Result<Call, Error> + Sync,
    ) -> Result<Response<Bytes>, Error> {
        // Validate the request before resolving the project name.
        let call = build(None)?;
        let call = match &self.scope {
            Scope::Project(_) if !tenant => build(self.project_uid().await?.as_deref())?,
            _ => call,
        };
        match (&self.scope, &self.only_project) {
            (Scope::Tenant, Some(only)) if !tenant && is_for_existing_cluster(&call) => {
                Box::pin(only.send(self, http, &build)).await
            }
            _ => self.send_authorized(http, &call).await,
        }
    }

    /// If the session token is rejected, renews it and retries once.
    pub(super) async fn send_authorized(
        &self,
        http: &HttpClient,
        call: &Call,
    ) -> Result<Response<Bytes>, Error> {
        if call.request.extensions().get::<Anonymous>().is_some() {
            return http.execute(call).await;
        }
        // Boxed because a renewal calls this function recursively.
        let token = Box::pin(self.ensure_fresh_token(None)).await?;
        match http.execute(call).await {
            Err(error) if token.is_some() && error.kind() == ErrorKind::Unauthorized => {
                Box::pin(self.ensure_fresh_token(token.as_ref())).await?;
                http.execute(call).await
            }
            response => response,
        }
    }

    /// Decodes the relevant part of a response. `None` is decoded as an empty list.
    pub(super) fn decode_response<T>(
        &self,
        definition: &'static Definition,
        response: Option<&Response<Bytes>>,
        read: impl FnOnce(&[u8]) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let body = response.map_or(&b"[]"[..], |response| response.body());
        let json_path = definition
            .operation
            .as_ref()
            .and_then(|operation| operation.answer);
        json_path
            .map_or(Ok(Some(body)), |path| part(body, path))
            .and_then(|part| read(part.unwrap_or(b"null")))
            .map_err(|error| match &definition.operation {
                Some(operation) if !operation.reads => {
                    self.http.unreadable_after_write(definition.name, &error)
                }
                _ => self.http.unreadable(definition.name, &error),
            })
    }

    pub(crate) async fn json<T: Readable>(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<T, Error> {
        let response = self.send_resolving_names(definition, args).await?;
        let mut value = T::blank();
        let read = |text: &[u8]| read_answer(text, value.slot());
        self.decode_response(definition, response.as_ref(), read)?;
        Ok(value)
    }

    /// Sends a call and discards the response body.
    pub(crate) async fn done(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<(), Error> {
        self.send_resolving_names(definition, args).await.map(drop)
    }

    /// Sends a call and returns the raw response body.
    pub(crate) async fn bytes(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<Bytes, Error> {
        let response = self.send_resolving_names(definition, args).await?;
        Ok(response.map(Response::into_body).unwrap_or_default())
    }

    pub(super) async fn fetch_and_decode_page<T>(
        &self,
        definition: &'static Definition,
        mut args: CallArgs,
        token: Option<String>,
        mut read: impl FnMut(usize, &[u8]) -> Result<T, Error>,
        size_of: fn(&T) -> usize,
    ) -> Result<Page<T>, Error> {
        let local = LocalFields::of_call(definition, &args);
        local.adapt_request(definition, &mut args);

        let states = args
            .values()
            .get("state")
            .filter(|_| token.is_none())
            .cloned();
        let mut cursor = Cursor::parse(token);
        let response = self
            .request_page(definition, args, cursor.token.clone())
            .await?;
        let Some(response) = response else {
            return Ok(Page {
                items: Vec::new(),
                next: None,
            });
        };

        let unreadable = |error| self.http.unreadable(definition.name, &error);
        let page = reading::parse_raw_page(response.body()).map_err(unreadable)?;
        let texts = page.items.iter().map(|item| item.get());
        for warning in crate::local_fields::unknown_state_warnings(states.as_ref(), texts) {
            sdk_transport::warning::warn(&warning);
        }

        let is_only_page = cursor.token.is_none() && page.next.is_none();
        let repeated = if is_only_page {
            Vec::new()
        } else {
            cursor.find_repeated(page.items.iter().map(|item| item.get()))
        };

        let limits = self.http.limits();
        let size = &mut cursor.size;
        size.add_page(
            response.body(),
            page.items.len(),
            page.next.is_some(),
            limits,
        )
        .map_err(unreadable)?;

        let mut items = Vec::with_capacity(page.items.len());
        for (index, item) in page.items.iter().enumerate() {
            let Some(item) = local
                .adapt_item(item.get())
                .filter(|_| !repeated.contains(&index))
            else {
                continue;
            };
            let item = read(index, item.as_bytes()).map_err(unreadable);
            size.add_decoded(item.as_ref().map_or(0, size_of), limits)
                .map_err(unreadable)?;
            items.push(item);
        }

        items.truncate(local.remaining_after(cursor.returned));
        cursor.returned += items.len();

        let next = page
            .next
            .filter(|_| local.remaining_after(cursor.returned) > 0);
        let next = next.map(|next| cursor.advance(next)).transpose();
        Ok(Page {
            items,
            next: next.map_err(unreadable)?,
        })
    }

    /// Requests one page of a list. `token` is Palette's `continue` token, or `None` for the first page.
    async fn request_page(
        &self,
        definition: &'static Definition,
        mut args: CallArgs,
        token: Option<String>,
    ) -> Result<Option<Response<Bytes>>, Error> {
        if matches!(definition.answer, Type::Pages(_)) {
            args.query.push(("limit".to_owned(), PAGE_SIZE.to_owned()));
            args.query
                .extend(token.map(|token| ("continue".to_owned(), token)));
        }
        self.send_resolving_names(definition, args).await
    }

    pub(crate) async fn elements<T: Readable>(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Result<List<T>, Error> {
        let page = self
            .fetch_and_decode_page(definition, args, None, decode_item, size_of_val)
            .await?;
        Ok(page.items.into_iter().collect())
    }

    /// Returns a pager that fetches pages on demand.
    pub(crate) fn pages<T: Readable + Send + 'static>(
        &self,
        definition: &'static Definition,
        args: CallArgs,
    ) -> Pager<T> {
        let client = self.clone();
        Pager::new(move |token| {
            let client = client.clone();
            let args = args.clone();
            async move {
                client
                    .fetch_and_decode_page(definition, args, token, decode_item, size_of_val)
                    .await
            }
        })
    }
}

fn reject_masks(request: &Request) -> Result<(), Error> {
    let mut fields = request.body.iter().flatten();
    let in_files = || {
        let mut files = request.files.iter().flatten();
        files.find_map(|(name, content)| {
            let text = || String::from_utf8_lossy(content).into();
            find_mask(
                name,
                &serde_json::from_slice(content).unwrap_or_else(|_| text()),
            )
            .map(|_| *name)
        })
    };
    let Some(name) = fields
        .find_map(|(name, value)| find_mask(name, value))
        .or_else(in_files)
    else {
        return Ok(());
    };
    Err(Error::invalid_input(format!(
        "\"{name}\" has the mask {MASK}, which Palette would store in place of the secret"
    ))
    .with_hint("pass the real value, or omit the setting"))
}

/// Whether the request lists or gets gateways, or tests a MAAS API key through one.
fn reads_gateways(operation: &Operation) -> bool {
    matches!(
        (operation.method, operation.path),
        ("GET", "/v1/overlords" | "/v1/overlords/{uid}")
            | ("POST", "/v1/overlords/maas/{uid}/account/validate")
    )
}

fn decode_item<T: Readable>(index: usize, text: &[u8]) -> Result<T, Error> {
    read_element("items", index, text)
}
