//! Authentication to a Kubernetes API server: tokens, client certificates, exec credential plugins and impersonation.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::{HeaderMap, HeaderName, HeaderValue};
use jiff::Timestamp;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use sdk_transport::input::Quoting;
use sdk_transport::slots::SharedCache;
use sdk_transport::{ClientIdentity, Error, ErrorKind, Redactor, Secret, environment, file, input};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::process::{Child, Command};

use tokio::time::timeout;

use super::kubeconfig_files::Entry;

pub(super) enum Credentials {
    /// The certificate in the TLS options.
    Certificate,
    Token(Secret),
    /// A token file that another process rotates, and a fallback token for when the file is unreadable.
    TokenFile(PathBuf, Option<Secret>),
    /// A plugin, and the TLS identity that receives its certificate if it returns one.
    ExecPlugin(ExecPlugin, ClientIdentity),
}

pub(super) struct User {
    pub(super) file: String,
    pub(super) credentials: Credentials,
    pub(super) impersonation: HeaderMap,
}

pub(super) struct Authenticator {
    pub(super) user: User,
    redactor: Redactor,
    latest: SharedCache<Option<IssuedCredentials>>,
    is_rejected: AtomicBool,
}

impl Authenticator {
    pub(super) fn new(user: User, redactor: Redactor) -> Self {
        Self {
            user,
            redactor,
            latest: SharedCache::default(),
            is_rejected: AtomicBool::default(),
        }
    }

    /// Returns the credentials for the next request, or `None` if the TLS options suffice.
    pub(super) async fn current_credentials(&self) -> Result<Option<IssuedCredentials>, Error> {
        // Concurrent requests wait here, so that the plugin runs once for all of them.
        self.latest.in_turn(Box::pin(self.renew_if_due())).await
    }

    async fn renew_if_due(&self) -> Result<Option<IssuedCredentials>, Error> {
        let latest = self.latest.value().clone();
        let issued = match &self.user.credentials {
            Credentials::Certificate => return Ok(None),
            Credentials::Token(token) => IssuedCredentials::from(token.clone()),
            Credentials::TokenFile(path, fallback) => {
                let earlier = latest.as_ref().map(|issued| &issued.token);
                let known = earlier.or(fallback.as_ref());
                let token = read_token_file(path).or_else(|problem| {
                    known.cloned().ok_or_else(|| {
                        let path = path.display();
                        let message = format!(
                            "cannot read {path}, the `tokenFile` in {}: {problem}",
                            self.user.file
                        );
                        Error::invalid_input(message)
                    })
                })?;
                IssuedCredentials::from(token)
            }
            Credentials::ExecPlugin(plugin, tls_identity) => {
                let is_rejected = self.is_rejected.swap(false, Ordering::Relaxed);
                let current = latest
                    .as_ref()
                    .filter(|credential| !is_rejected && credential.is_valid());
                if let Some(current) = current {
                    return Ok(Some(current.clone()));
                }

                // A plugin that succeeded before may succeed again, so the error is retryable.
                let issued = plugin.run().await;
                let issued = issued.map_err(|error| error.with_retryable(latest.is_some()))?;
                if let Some(certificate) = &issued.certificate {
                    let tls_identity = tls_identity.renew(certificate);
                    tls_identity.map_err(|error| {
                        plugin.plugin_failed_error(&format!(
                            "returned an invalid certificate: {}",
                            error.message()
                        ))
                    })?;
                }
                issued
            }
        };

        let token = &issued.token;
        if latest.as_ref().is_none_or(|known| known.token != *token) {
            if let Some(old) = &latest {
                self.redactor.forget(old.token.expose());
            }
            self.redactor.learn(token.expose());
        }

        *self.latest.value() = Some(issued.clone());
        Ok(Some(issued))
    }

    /// Records that the API server rejected the credentials. Returns whether the next request will have new ones.
    pub(super) fn invalidate_credentials(&self) -> bool {
        let can_renew = matches!(self.user.credentials, Credentials::ExecPlugin(..));
        self.is_rejected.store(can_renew, Ordering::Relaxed);
        can_renew
    }
}

fn read_token_file(path: &Path) -> Result<Secret, String> {
    let text = sdk_transport::file::read_to_string(path).map_err(|error| error.to_string())?;
    match text.trim() {
        "" => Err("the file is empty".to_owned()),
        token => Ok(token.into()),
    }
}

/// A plugin that takes longer is assumed to be waiting for user input.
const PLUGIN_TIMEOUT: Duration = Duration::from_secs(25);

/// Maximum size of a credential plugin's standard output, and of its standard error.
const MAX_OUTPUT_BYTES: usize = 1 << 20;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ExecPlugin {
    api_version: String,
    command: String,
    args: Option<Vec<String>>,
    env: Option<Vec<EnvVar>>,
    #[serde(default)]
    install_hint: String,
    #[serde(default)]
    provide_cluster_info: bool,
    #[serde(skip)]
    file: String,
    /// A command that runs the plugin interactively, for hints.
    #[serde(skip)]
    test_command: String,
    /// The cluster information to pass to the plugin.
    #[serde(skip)]
    cluster: Option<Value>,
}

#[derive(Deserialize)]
struct EnvVar {
    name: String,
    value: String,
}

#[derive(Deserialize)]
struct ExecCredential {
    status: ExecCredentialStatus,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ExecCredentialStatus {
    token: Secret,
    client_certificate_data: Secret,
    client_key_data: Secret,
    expiration_timestamp: Option<Timestamp>,
}

#[derive(Clone)]
pub(super) struct IssuedCredentials {
    /// Empty if there is only a certificate.
    pub(super) token: Secret,
    /// A certificate and its key, in PEM.
    pub(super) certificate: Option<Secret>,
    pub(super) expires_at: Option<Timestamp>,
}

impl From<Secret> for IssuedCredentials {
    fn from(token: Secret) -> Self {
        Self {
            token,
            certificate: None,
            expires_at: None,
        }
    }
}

impl IssuedCredentials {
    fn is_valid(&self) -> bool {
        self.expires_at.is_none_or(|until| Timestamp::now() < until)
    }
}

impl ExecPlugin {
    pub(super) fn load(exec: &Value, user: Entry<'_>, test_command: String) -> Result<Self, Error> {
        let file = user.source_path();
        // `args` and `env` often hold secrets, which serde's own message would repeat.
        let mut plugin: Self =
            input::from_json("", &exec.to_string(), Quoting::Never).map_err(|error| {
                Error::invalid_input(format!(
                    "invalid `exec` section in {file}: {}",
                    error.message()
                ))
            })?;
        plugin.file = file;
        plugin.test_command = test_command;
        // Like `kubectl`, resolve a path relative to the kubeconfig, and look up a bare name in `PATH`.
        if plugin.command.contains(std::path::is_separator) {
            plugin.command = user.resolve_path(&plugin.command).display().to_string();
        }
        Ok(plugin)
    }

    /// Sets the cluster information, if the plugin requests it with `provideClusterInfo`.
    pub(super) fn with_cluster_info(mut self, cluster: &Value, ca_pem: Option<&[u8]>) -> Self {
        if self.provide_cluster_info {
            let mut extensions = cluster["extensions"].as_array().into_iter().flatten();
            let own = extensions
                .find(|extension| extension["name"] == "client.authentication.k8s.io/exec");
            let mut cluster_info = json!({"config": own.map(|own| &own["extension"])});
            let fields = [
                "server",
                "tls-server-name",
                "insecure-skip-tls-verify",
                "proxy-url",
            ];
            for name in fields {
                if let Some(value) = cluster.get(name) {
                    cluster_info[name] = value.clone();
                }
            }
            if let Some(pem) = ca_pem {
                cluster_info["certificate-authority-data"] = STANDARD.encode(pem).into();
            }
            self.cluster = Some(cluster_info);
        }
        self
    }

    pub(super) async fn run(&self) -> Result<IssuedCredentials, Error> {
        let mut request = json!({"apiVersion": self.api_version, "kind": "ExecCredential", "spec": {"interactive": false}});
        if let Some(cluster) = &self.cluster {
            request["spec"]["cluster"] = cluster.clone();
        }

        let mut command = Command::new(&self.command);
        if let Some(inherited) = environment::of_call() {
            command.env_clear().envs(&*inherited);
        }
        let own = self.env.iter().flatten();
        command
            .args(self.args.iter().flatten())
            .envs(own.map(|variable| (&variable.name, &variable.value)))
            .env("KUBERNETES_EXEC_INFO", request.to_string())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true);

        let child = command.spawn().map_err(|error| self.spawn_error(&error))?;
        let output = match timeout(PLUGIN_TIMEOUT, wait_for_size_limited_output(child)).await {
            Ok(output) => output.map_err(|error| format!("wrote unreadable output: {error}")),
            Err(_) => Err(format!("timed out after {}s", PLUGIN_TIMEOUT.as_secs())),
        };
        let issued = output.and_then(|output| parse_plugin_output(&output));
        issued.map_err(|problem| self.plugin_failed_error(&problem))
    }

    fn spawn_error(&self, error: &io::Error) -> Error {
        let Self { command, file, .. } = self;
        let message = format!("cannot run credential plugin {command}: {error}");
        let hint = match self.install_hint.trim() {
            "" => "install the plugin, or use a kubeconfig with a service account token",
            hint => &hint.split_whitespace().collect::<Vec<_>>().join(" "),
        };
        Error::invalid_input(message)
            .with_evidence("kubeconfig", file)
            .with_hint(hint)
    }

    pub(super) fn plugin_failed_error(&self, problem: &str) -> Error {
        let Self { command, file, .. } = self;
        let message = format!("credential plugin {command} {problem}");
        let hint = format!(
            "run `{}` in a terminal to see whether the plugin needs a login",
            self.test_command
        );
        Error::new(ErrorKind::Unauthorized, message)
            .with_evidence("kubeconfig", file)
            .with_hint(hint)
    }
}

/// Waits for a process to exit. Fails as soon as it writes more than [`MAX_OUTPUT_BYTES`].
async fn wait_for_size_limited_output(mut child: Child) -> io::Result<Output> {
    async fn read_limited_pipe(pipe: Option<impl AsyncRead + Unpin>) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        if let Some(pipe) = pipe {
            let mut pipe = pipe.take(MAX_OUTPUT_BYTES as u64 + 1);
            pipe.read_to_end(&mut bytes).await?;
        }
        if bytes.len() > MAX_OUTPUT_BYTES {
            return Err(file::too_large(MAX_OUTPUT_BYTES));
        }
        Ok(bytes)
    }
    let (stdout, stderr) = tokio::try_join!(
        read_limited_pipe(child.stdout.take()),
        read_limited_pipe(child.stderr.take())
    )?;
    Ok(Output {
        status: child.wait().await?,
        stdout,
        stderr,
    })
}

/// Returns the credentials that a plugin wrote, or what is wrong with its output.
fn parse_plugin_output(output: &Output) -> Result<IssuedCredentials, String> {
    if !output.status.success() {
        return Err(describe_plugin_exit(output));
    }
    // The parser's error could quote a secret.
    let ExecCredential { status } = serde_json::from_slice(&output.stdout)
        .map_err(|_| "did not return an `ExecCredential` with a status")?;
    let certificate = [status.client_certificate_data, status.client_key_data];
    let [has_certificate, has_key] = certificate.each_ref().map(|pem| !pem.expose().is_empty());
    if has_certificate != has_key {
        return Err("returned only one of the client certificate and its key".into());
    }
    if !has_certificate && status.token.expose().is_empty() {
        return Err("returned neither a token nor a certificate".into());
    }
    let pem = certificate.each_ref().map(Secret::expose).join("\n");
    Ok(IssuedCredentials {
        token: status.token,
        certificate: has_certificate.then(|| pem.into()),
        expires_at: status.expiration_timestamp,
    })
}

fn describe_plugin_exit(output: &Output) -> String {
    let text = String::from_utf8_lossy(&output.stderr);
    let last = text.lines().rfind(|line| !line.trim().is_empty());
    let excerpt: String = last.unwrap_or_default().trim().chars().take(300).collect();
    match &*excerpt {
        "" => format!("failed: {}", output.status),
        excerpt => format!("failed: {excerpt}"),
    }
}

/// Characters that a header name cannot contain, and `%` itself.
const HEADER_NAME_ESCAPES: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'!')
    .remove(b'#')
    .remove(b'$')
    .remove(b'&')
    .remove(b'\'')
    .remove(b'*')
    .remove(b'+')
    .remove(b'-')
    .remove(b'.')
    .remove(b'^')
    .remove(b'_')
    .remove(b'`')
    .remove(b'|')
    .remove(b'~');

/// Converts `as`, `as-uid`, `as-groups` and `as-user-extra` to request headers. Returns no headers without `as`.
pub(super) fn impersonation_headers(user: Entry<'_>, user_name: &str) -> Result<HeaderMap, Error> {
    let invalid = |field: &str, problem: &str| {
        let file = user.source_path();
        Error::invalid_input(format!(
            "`{field}` of user \"{user_name}\" in {file} {problem}"
        ))
    };

    let mut headers = HeaderMap::new();
    let mut add = |field: &str, header: &str, value: &Value| {
        let value = value
            .as_str()
            .map(|text| HeaderValue::from_bytes(text.as_bytes()));
        let (Ok(header), Some(Ok(value))) = (HeaderName::try_from(header), value) else {
            return Err(invalid(field, "must be a single-line string"));
        };
        headers.append(header, value);
        Ok::<_, Error>(())
    };

    let field_value = |field: &str| user.value.get(field).filter(|value| !is_empty_json(value));
    let mut dependent = ["as-uid", "as-groups", "as-user-extra"].into_iter();
    if let Some(name) = field_value("as") {
        add("as", "impersonate-user", name)?;
    } else if let Some(field) = dependent.find(|field| field_value(field).is_some()) {
        return Err(
            invalid(field, "requires `as`").with_hint("set `as` to the user to impersonate")
        );
    }

    if let Some(uid) = field_value("as-uid") {
        add("as-uid", "impersonate-uid", uid)?;
    }
    for group in user.value["as-groups"].as_array().into_iter().flatten() {
        add("as-groups", "impersonate-group", group)?;
    }

    let extra = user.value["as-user-extra"].as_object();
    for (key, values) in extra.into_iter().flatten() {
        let key = utf8_percent_encode(key, HEADER_NAME_ESCAPES);
        let header = format!("impersonate-extra-{key}");
        for value in values.as_array().into_iter().flatten() {
            add("as-user-extra", &header, value)?;
        }
    }

    Ok(headers)
}

fn is_empty_json(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        _ => false,
    }
}
