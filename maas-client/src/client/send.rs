//! Sends a call, and decodes its response.

use std::collections::HashSet;

use bytes::Bytes;
use http::{Method, Response};
use sdk_transport::{
    Call, Error, ErrorKind, HttpClient, List,
    definition::{
        CallArgs, Definition, NameResolver, Readable, Type, part, read_answer, read_element,
    },
    lenient,
    redact::gives_access,
};
use serde::de::DeserializeOwned;
use serde_json::{Value, value::RawValue};

use super::Client;
use crate::{
    compatibility::{self, Feature, Requirement},
    failure::is_gone,
    form::Fields,
    ignored_options::{by_lookup, by_response},
    missing_nodes,
    request::{self, Anonymous, Body, build_http_request},
};

impl Client {
    /// Sends an unsigned login request. The login endpoint is outside the API base path.
    pub(crate) async fn send_login_request(&self, form: Fields) -> Result<Bytes, Error> {
        let outside = self
            .base
            .join("../../accounts/")
            .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))?;
        let mut request = build_http_request(
            &outside,
            &Method::POST,
            "authenticate/",
            &Fields::new(),
            Some(Body::Form(form)),
        )?;
        request.extensions_mut().insert(Anonymous);
        let call = Call::new("api_key.log_in", "accounts/authenticate/", request);
        self.http.execute(&call).await.map(Response::into_body)
    }

    /// Builds the request for a call, and a client that redacts its secrets. `None` if the response is known to be
    /// empty.
    async fn prepare_call(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Option<(HttpClient, Call)>, Error> {
        let Some(operation) = &definition.operation else {
            return Err(Error::new(
                ErrorKind::Internal,
                "the call has no HTTP request defined",
            ));
        };

        let limits =
            definition.limits(|name| given.values().get(name).is_some_and(|v| !v.is_null()));
        let requirement = Requirement::of(definition, &given);
        let Some(mut request) = definition.request(operation, given)? else {
            return Ok(None);
        };

        let with_operation = |error: Error| error.with_operation(definition.name);
        if let Some(requirement) = requirement {
            requirement
                .check(self.server_version().await?)
                .map_err(with_operation)?;
        }
        if !limits.is_empty()
            && let Some(server) = self
                .server_version()
                .await
                .unwrap_or_default()
                .major_minor()
        {
            compatibility::check_version_support(&limits, server).map_err(with_operation)?;
            if self.warns_of_removals {
                compatibility::warn_of_upcoming_removal(definition.name, &limits, server);
            }
        }

        for secret in request.secrets.drain(..) {
            self.http.learn_secret(&secret);
        }
        let http = match request.confidential.take() {
            Some(secret) => self.http.knowing(secret.expose()),
            None => self.http.clone(),
        };

        let call = request::build_call(&self.base, definition, operation, request)?;
        Ok(Some((http, call)))
    }

    /// Sends a call, and returns the request along with the response. `None` if the response is known to be empty.
    async fn execute(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Option<(HttpClient, Call, Result<Response<Bytes>, Error>)>, Error> {
        let mut resolver = NameResolver::new(self, definition, given).await?;
        loop {
            let Some((http, call)) = self.prepare_call(definition, resolver.take()).await? else {
                return Ok(None);
            };
            let answer = http.execute(&call).await;
            if resolver.prepare_retry(self, &answer).await? {
                continue;
            }
            let answer = match answer {
                // Deleting an object that does not exist is not an error.
                Err(error) if call.request.method() != Method::DELETE => {
                    Err(resolver.explained(self, error).await)
                }
                answer => answer,
            };
            return Ok(Some((http, call, answer)));
        }
    }

    /// Sends a call that returns a list. If MAAS would use only one value of a filter, sends a request for each value.
    pub(super) async fn execute_list<T: Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
        read: impl Fn(usize, &[u8]) -> Result<T, Error> + Send + Sync,
    ) -> Result<List<T>, Error> {
        #[derive(serde::Deserialize)]
        struct NodeKey {
            system_id: String,
        }

        // Single values are right for every version, including one that cannot be read now.
        let must_split = compatibility::has_multi_value_filter(definition, &given)
            && !self
                .has_feature(Feature::MultiValueFilters)
                .await
                .unwrap_or(false);
        let requests = if must_split {
            // An error names the position of an invalid value among all values.
            let mut resolver = NameResolver::new(self, definition, given.clone()).await?;
            if let Some(operation) = &definition.operation {
                definition.request(operation, resolver.take())?;
            }
            compatibility::split_filters(&given)
        } else {
            vec![given]
        };
        let read_with_key = |index, text: &[u8]| {
            let key = must_split.then(|| serde_json::from_slice::<NodeKey>(text).ok());
            Ok((key.flatten(), read(index, text)?))
        };

        let mut items = Vec::new();
        let mut unreadable = Vec::new();
        // A node that changes between two requests can be in both responses.
        let mut seen = HashSet::new();
        for request in requests {
            let list = self
                .request_list(definition, request, read_with_key)
                .await?;
            unreadable.extend_from_slice(list.unreadable());

            let new = list.into_items().into_iter().filter_map(|(key, item)| {
                key.is_none_or(|key| seen.insert(key.system_id))
                    .then_some(item)
            });
            // Collecting reuses the memory of the response, which can be large.
            if items.is_empty() {
                items = new.collect();
            } else {
                items.extend(new);
            }
        }
        Ok(List::new(items, unreadable))
    }

    async fn request_list<T: Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
        read: impl Fn(usize, &[u8]) -> Result<T, Error> + Send + Sync,
    ) -> Result<List<T>, Error> {
        let mut resolver = NameResolver::new(self, definition, given).await?;
        loop {
            let Some((http, call)) = self.prepare_call(definition, resolver.take()).await? else {
                return Ok(List::default());
            };
            let answer = http.elements_with(&call, &read).await;
            if resolver.prepare_retry(self, &answer).await? {
                continue;
            }
            return match answer {
                // MAAS fails to list the partitions of a disk that has never had any.
                Err(error) if error.message().starts_with("PartitionTable matching query") => {
                    Ok(List::default())
                }
                Err(error) => Err(resolver.explained(self, error).await),
                answer => answer,
            };
        }
    }

    pub(crate) async fn json<T: Readable + Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<T, Error> {
        let mut answer = T::blank();
        let mut read = |text: &[u8]| read_answer(text, answer.slot());
        self.send_and_parse(definition, given, &mut read).await?;
        Ok(answer)
    }

    /// Passes the JSON response of a call to `read`.
    async fn send_and_parse(
        &self,
        definition: &'static Definition,
        given: CallArgs,
        read: &mut (dyn FnMut(&[u8]) -> Result<(), Error> + Send),
    ) -> Result<(), Error> {
        let Some(operation) = &definition.operation else {
            return Err(Error::new(
                ErrorKind::Internal,
                "the call has no HTTP request defined",
            ));
        };

        by_lookup::check_call(self, definition.name, &given)
            .await
            .map_err(|error| error.with_operation(definition.name))?;
        let base_image = given.values().get("base_image");
        let base_image = base_image
            .filter(|it| definition.name == "boot_resource.create" && !it.is_null())
            .cloned();

        let (http, call, answer) = match self.execute(definition, given).await {
            Ok(Some(sent)) => sent,
            Ok(None) => return read(b"[]"),
            // The name matches no object, so there is nothing to delete.
            Err(error) if operation.method == "DELETE" && is_gone(&error) => {
                return read(b"false");
            }
            Err(error) => return Err(error),
        };

        let body = match (answer, operation.already) {
            // A delete call returns whether the object existed.
            (Ok(_), _) if operation.method == "DELETE" => Bytes::from_static(b"true"),
            (Err(error), _) if operation.method == "DELETE" && is_gone(&error) => {
                Bytes::from_static(b"false")
            }
            (Err(error), Some(wanted)) if matches!(error.status(), Some(400 | 404 | 409)) => {
                match self.get_if_in_requested_state(&http, &call, wanted).await {
                    Some(object) => object,
                    None => return Err(error),
                }
            }
            (answer, _) => answer?.into_body(),
        };

        if let Some(wanted) = &base_image {
            Box::pin(by_response::verify_base_image(self, wanted, &body)).await;
        }
        if matches!(definition.answer, Type::Secrets) {
            // Register the secrets for redaction, because a later error may quote them.
            self.register_response_secrets(&serde_json::from_slice(&body).unwrap_or_default());
        }

        let selected = match operation.answer {
            Some(selected) => part(&body, selected).map(|part| part.unwrap_or(b"null")),
            None => Ok(&body[..]),
        };
        selected.and_then(read).map_err(|error| {
            if call.reads {
                http.unreadable(definition.name, &error)
            } else {
                http.unreadable_after_write(definition.name, &error)
            }
        })
    }

    /// Returns the unparsed response.
    pub(super) async fn send_for_raw_json(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Box<RawValue>, Error> {
        let mut raw = Box::default();
        let mut read = |text: &[u8]| lenient::decode(text).map(|decoded| raw = decoded);
        self.send_and_parse(definition, given, &mut read).await?;
        Ok(raw)
    }

    fn register_response_secrets(&self, answer: &Value) {
        for (name, value) in answer.as_object().into_iter().flatten() {
            match value {
                Value::String(secret) if gives_access(name) => {
                    self.register_secret(&sdk_transport::Secret::new(secret.as_str()));
                }
                inner => self.register_response_secrets(inner),
            }
        }
    }

    /// Returns the target of a rejected call if it is already in the requested state, such as `locked=true`, marked as
    /// unchanged.
    async fn get_if_in_requested_state(
        &self,
        http: &HttpClient,
        call: &Call,
        wanted: &str,
    ) -> Option<Bytes> {
        let (place, values) = wanted.split_once('=')?;
        let uri = call.request.uri().to_string();
        let url = uri.split('?').next()?;
        let path = url.strip_prefix(self.base.as_str())?;
        let get_request =
            build_http_request(&self.base, &Method::GET, path, &Fields::new(), None).ok()?;
        let get_request =
            Call::new(call.operation.clone(), call.template.clone(), get_request).idempotent(true);
        let answer = http.execute(&get_request).await.ok()?;
        let mut object: Value = serde_json::from_slice(answer.body()).ok()?;
        let found = object.pointer(&format!("/{place}"));
        let found = match found {
            None => "null".to_owned(),
            Some(Value::String(text)) => text.clone(),
            Some(other) => other.to_string(),
        };
        if !values.split('|').any(|value| value == found) {
            return None;
        }
        object["unchanged"] = true.into();
        serde_json::to_vec(&object).ok().map(Bytes::from)
    }

    /// Sends a call whose response is not JSON.
    pub(crate) async fn bytes(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<Bytes, Error> {
        match self.execute(definition, given).await? {
            Some((_, _, answer)) => answer.map(Response::into_body),
            None => Ok(Bytes::new()),
        }
    }

    pub(crate) async fn elements<T: Readable + Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<List<T>, Error> {
        let read = |index, text: &[u8]| read_element("", index, text);
        self.execute_list(definition, given, read).await
    }

    /// Like `elements`, but deserializes into a type that the caller chooses.
    pub(crate) async fn elements_as<T: DeserializeOwned + Send>(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<List<T>, Error> {
        let read = |index, text: &[u8]| lenient::decode_element("", index, text);
        self.execute_list(definition, given, read).await
    }

    /// Sends a call and discards the response body.
    pub(crate) async fn done(
        &self,
        definition: &'static Definition,
        given: CallArgs,
    ) -> Result<(), Error> {
        let named = missing_nodes::system_ids_in_arguments(definition, given.values());
        match self.execute(definition, given).await? {
            Some((_, _, answer)) => match answer {
                Err(error) if missing_nodes::is_unknown_nodes_error(&error) => {
                    Err(Box::pin(missing_nodes::add_missing_nodes_hint(self, &named, error)).await)
                }
                answer => answer.map(drop),
            },
            None => Ok(()),
        }
    }
}
