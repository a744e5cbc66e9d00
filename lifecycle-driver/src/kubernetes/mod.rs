//! A minimal Kubernetes API client: connects with a kubeconfig, makes generic calls and classifies `Status` errors.

mod auth;
pub(crate) mod conventions;
pub(crate) mod core_v1;
pub(crate) mod drain;
mod kubeconfig;
pub(crate) mod kubeconfig_files;
pub(crate) mod manifest;
mod proxy;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use http::{HeaderValue, Method, Request, Response, header};
use sdk_transport::list_size::ListSize;
use sdk_transport::{
    Call, ClientOptions, Error, ErrorKind, Failure, HttpClient, Redactor, RetryPolicy,
    Retryability, Service, environment, lenient,
};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use self::auth::Authenticator;
use self::kubeconfig::Kubeconfig;
use self::kubeconfig_files::KubeconfigFiles;
use crate::simulated_host;

const PAGE_SIZE: u32 = 500;
/// The operation name of a server-side apply.
const APPLY: &str = "kubernetes.apply";

#[derive(Deserialize)]
#[serde(bound = "T: DeserializeOwned")]
struct Page<T> {
    items: Option<Vec<T>>,
    #[serde(default)]
    metadata: PageMetadata,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct PageMetadata {
    #[serde(rename = "continue")]
    next: String,
}

/// A connection to an API server, with its credentials. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) struct ApiServer {
    client: HttpClient,
    base: String,
    /// Its address and its CA. Two kubeconfigs that agree on either are taken to name the same cluster.
    pub(crate) identities: Vec<String>,
    pub(crate) file: String,
    pub(crate) namespace: Option<String>,
}

impl ApiServer {
    pub(crate) fn address(&self) -> &str {
        &self.base
    }

    /// Connects with a kubeconfig file. `context` defaults to the current context.
    pub(crate) fn from_kubeconfig(kubeconfig: &Path, context: Option<&str>) -> Result<Self, Error> {
        Self::from_files(&KubeconfigFiles::from_path(kubeconfig)?, context)
    }

    /// Connects with a kubeconfig that has one context, and returns the name of that context too.
    pub(crate) fn from_only_context(kubeconfig: &Path) -> Result<(Self, String), Error> {
        let files = KubeconfigFiles::from_path(kubeconfig)?;
        let context = files.only_context()?;
        Ok((Self::from_files(&files, Some(&context))?, context))
    }

    pub(crate) fn proxy(&self) -> Option<&sdk_transport::route::ProxyServer> {
        self.client.proxy()
    }

    pub(crate) fn redactor(&self) -> &Redactor {
        self.client.redactor()
    }

    pub(crate) fn discover(context: Option<&str>) -> Result<Self, Error> {
        Self::from_files(&KubeconfigFiles::discover(&environment::variable)?, context)
    }

    pub(crate) fn from_kubeconfig_text(cluster: &str, kubeconfig: &str) -> Result<Self, Error> {
        Self::from_files(&KubeconfigFiles::from_text(cluster, kubeconfig)?, None)
    }

    fn from_files(files: &KubeconfigFiles, context: Option<&str>) -> Result<Self, Error> {
        Self::new(Kubeconfig::load(files, context, &environment::variable)?)
    }

    fn new(config: Kubeconfig) -> Result<Self, Error> {
        let redactor = Redactor::new();
        let mut options = ClientOptions::default();
        options.tls = config.tls;
        options.proxy = config.proxy;
        options.transport = simulated_host::current().map(|host| host.transport());
        options.timeout = Some(Duration::from_secs(30));
        // The next poll repeats the request anyway.
        options.retry = RetryPolicy::default().max_attempts(2);
        let service = Authenticator::new(config.user, redactor.clone());

        let ca = config
            .ca_pem
            .map(|pem| String::from_utf8_lossy(&pem).split_whitespace().collect());
        Ok(Self {
            identities: ca.into_iter().chain([config.server.to_string()]).collect(),
            client: HttpClient::new(Arc::new(service), &config.server, redactor, options)?,
            base: config.server.as_str().trim_end_matches('/').to_owned(),
            file: config.file,
            namespace: config.namespace,
        })
    }

    /// Returns whether the user may do this in all namespaces, like `kubectl auth can-i`. `resource` can include a
    /// subresource or a group: `pods/eviction`, `volumeattachments.storage.k8s.io`.
    pub(crate) async fn is_allowed(&self, verb: &str, resource: &str) -> Result<bool, Error> {
        let (resource, subresource) = resource.split_once('/').unwrap_or((resource, ""));
        let (resource, group) = resource.split_once('.').unwrap_or((resource, ""));
        let attributes =
            json!({"verb": verb, "group": group, "resource": resource, "subresource": subresource});
        let review = json!({
            "apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": {"resourceAttributes": attributes},
        });
        let path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
        let call = self.build_call("kubernetes.can", Method::POST, path, Some(&review))?;
        let call = call.idempotent(true).reads(true);
        let review: Value = self.client.json(&call).await?;
        Ok(review["status"]["allowed"] == true)
    }

    /// Reads all pages of a list. A non-empty `filter` must start with `&`.
    pub(crate) async fn list<T: DeserializeOwned>(
        &self,
        operation: &'static str,
        path: &str,
        filter: &str,
    ) -> Result<Vec<T>, Error> {
        let mut all = Vec::new();
        let mut next = String::new();
        let mut size = ListSize::default();
        let unreadable = |error| self.client.unreadable(operation, &error);

        loop {
            let path = format!("{path}?limit={PAGE_SIZE}{filter}{next}");
            let response = self.send(operation, Method::GET, &path, None).await?;
            let body = response.into_body();
            let page: Page<T> = lenient::decode(&body).map_err(unreadable)?;

            let items = page.items.unwrap_or_default();
            let has_next = !page.metadata.next.is_empty();
            size.add_page(&body, items.len(), has_next, self.client.limits())
                .map_err(unreadable)?;
            all.extend(items);

            if !has_next {
                return Ok(all);
            }
            next = format!("&continue={}", page.metadata.next);
        }
    }

    pub(crate) async fn get<T: DeserializeOwned>(
        &self,
        operation: &'static str,
        path: &str,
    ) -> Result<T, Error> {
        let call = self.build_call(operation, Method::GET, path, None)?;
        self.client.json(&call).await
    }

    pub(crate) async fn patch(
        &self,
        operation: &'static str,
        path: &str,
        change: &Value,
    ) -> Result<(), Error> {
        let call = self.build_call(operation, Method::PATCH, path, Some(change))?;
        self.execute(&call.idempotent(true)).await.map(drop)
    }

    /// Sends a JSON request, and returns the raw response.
    pub(crate) async fn send(
        &self,
        operation: &'static str,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Response<Bytes>, Error> {
        let call = self.build_call(operation, method, path, body)?;
        self.execute(&call).await
    }

    /// Builds a JSON request. The body of a PATCH is a merge patch.
    fn build_call(
        &self,
        operation: &'static str,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Call, Error> {
        let content_type = match method {
            Method::PATCH => "application/merge-patch+json",
            _ => "application/json",
        };
        let request = self.build_request(method, path, content_type, body)?;
        Ok(Call::new(operation, operation, request))
    }

    pub(crate) fn build_apply_call(&self, path: &str, object: &Value) -> Result<Call, Error> {
        let content_type = "application/apply-patch+yaml";
        let request = self.build_request(Method::PATCH, path, content_type, Some(object))?;
        Ok(Call::new(APPLY, APPLY, request).idempotent(true))
    }

    fn build_request(
        &self,
        method: Method,
        path: &str,
        content_type: &str,
        body: Option<&Value>,
    ) -> Result<Request<Bytes>, Error> {
        let body = body.map(ToString::to_string).unwrap_or_default();
        Request::builder()
            .method(method)
            .uri(format!("{}{path}", self.base))
            .header(header::ACCEPT, "application/json")
            .header(header::CONTENT_TYPE, content_type)
            .body(Bytes::from(body))
            .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
    }

    pub(crate) async fn execute(&self, call: &Call) -> Result<Response<Bytes>, Error> {
        self.client.execute(call).await
    }

    pub(crate) async fn fetch_json<T: DeserializeOwned>(&self, call: &Call) -> Result<T, Error> {
        self.client.json(call).await
    }
}

/// The `Status` cause of an eviction that a disruption budget rejects.
pub(crate) const DISRUPTION_BUDGET: &str = "DisruptionBudget";

#[derive(Default, Deserialize)]
#[serde(default)]
struct Status {
    message: String,
    reason: String,
    details: StatusDetails,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct StatusDetails {
    causes: Vec<Cause>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Cause {
    reason: String,
    message: String,
    /// Empty unless the cause concerns a field.
    field: String,
}

#[async_trait]
impl Service for Authenticator {
    async fn authorize(&self, request: &mut Request<Bytes>) -> Result<(), Error> {
        let headers = request.headers_mut();
        headers.extend(self.user.impersonation.clone());
        let Some(issued) = self.current_credentials().await? else {
            return Ok(());
        };
        if issued.certificate.is_some() {
            // A reused connection would keep this certificate after it is renewed.
            headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
        }
        if !issued.token.expose().is_empty() {
            let token = format!("Bearer {}", issued.token.expose());
            let mut token = HeaderValue::try_from(token).map_err(|_| {
                Error::invalid_input(format!(
                    "the token in {} contains invalid characters",
                    self.user.file
                ))
            })?;
            token.set_sensitive(true);
            headers.insert(header::AUTHORIZATION, token);
        }
        Ok(())
    }

    fn failure(&self, _: &Call, response: &Response<Bytes>) -> Failure {
        let number = response.status().as_u16();
        let status: Status = serde_json::from_slice(response.body()).unwrap_or_default();
        let causes = status.details.causes;
        if let Some(cause) = causes
            .iter()
            .find(|cause| cause.reason == DISRUPTION_BUDGET)
        {
            let mut failure = Failure::new(ErrorKind::StateConflict, &cause.message);
            failure.server_code = Some(cause.reason.clone());
            return failure;
        }

        let mut fields: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for cause in causes.into_iter().filter(|cause| !cause.field.is_empty()) {
            fields.entry(cause.field).or_default().push(cause.message);
        }

        let (kind, retry) = match number {
            401 if self.invalidate_credentials() => (ErrorKind::Unauthorized, Retryability::Mended),
            401 => (ErrorKind::Unauthorized, Retryability::Never),
            403 => (ErrorKind::Forbidden, Retryability::Never),
            404 => (ErrorKind::NotFound, Retryability::Never),
            409 => (ErrorKind::StateConflict, Retryability::Never),
            // The continuation token of a list has expired.
            410 => (ErrorKind::Unavailable, Retryability::Never),
            429 => (ErrorKind::RateLimited, Retryability::NotCarriedOut),
            502..=504 => (ErrorKind::Unavailable, Retryability::Unknown),
            500.. => (ErrorKind::ServerError, Retryability::Never),
            _ => (ErrorKind::BadRequest, Retryability::Never),
        };
        let message = if status.message.is_empty() {
            format!("the Kubernetes API server returned HTTP {number}")
        } else {
            status.message
        };

        let mut failure = Failure::new(kind, message);
        failure.retry = retry;
        failure.fields = fields;
        failure.server_code = Some(status.reason).filter(|reason| !reason.is_empty());
        if kind == ErrorKind::Unauthorized {
            let file = &self.user.file;
            failure.hint = Some(match retry {
                Retryability::Mended => {
                    format!("log in again with the credential plugin in {file}")
                }
                _ => format!("renew the credentials in {file}; they have expired or were revoked"),
            });
        }

        failure
    }

    fn url_hint(&self) -> &'static str {
        "check `server` in the kubeconfig"
    }
}
