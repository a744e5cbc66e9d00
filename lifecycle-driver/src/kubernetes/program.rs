//! Credentials that a program writes, such as `aws eks get-token`: what a kubeconfig calls `exec`.

use std::io;
use std::process::{Output, Stdio};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use sdk_transport::input::{self, Quoting};
use sdk_transport::{Error, ErrorKind, Secret, environment, file};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::process::{Child, Command};
use tokio::time::timeout;

use super::kubeconfig_files::Entry;

/// A program that takes longer waits for a person.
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
    /// The kubeconfig that names it.
    #[serde(skip)]
    file: String,
    /// A command that runs it for a person.
    #[serde(skip)]
    trial: String,
    /// The cluster as the program is told of it.
    #[serde(skip)]
    cluster: Option<Value>,
}

#[derive(Deserialize)]
struct EnvVar {
    name: String,
    value: String,
}

/// What it writes.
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

/// Credentials, and when they end.
#[derive(Clone)]
pub(super) struct IssuedCredentials {
    /// Empty if a certificate is all.
    pub(super) token: Secret,
    /// A certificate and its key, in PEM.
    pub(super) certificate: Option<Secret>,
    pub(super) expires_at: Option<Timestamp>,
}

impl ExecPlugin {
    /// Reads the entry `exec` of a user.
    pub(super) fn read(exec: &Value, user: Entry<'_>, trial: String) -> Result<Self, Error> {
        let file = user.file();
        // `args` and `env` often hold secrets, which serde's own message would repeat.
        let mut program: Self =
            input::from_json("", &exec.to_string(), Quoting::Never).map_err(|error| {
                Error::invalid_input(format!("`exec` of a user in {file}: {}", error.message()))
            })?;
        program.file = file;
        program.trial = trial;
        // As `kubectl` does: a path counts from the kubeconfig, a name is looked for among the installed programs.
        if program.command.contains(std::path::is_separator) {
            program.command = user.resolve(&program.command).display().to_string();
        }
        Ok(program)
    }

    /// Tells the program which cluster it is for, if it wants to know.
    pub(super) fn with_cluster(mut self, cluster: &Value, authority: Option<&[u8]>) -> Self {
        if self.provide_cluster_info {
            let mut extensions = cluster["extensions"].as_array().into_iter().flatten();
            let own = extensions.find(|it| it["name"] == "client.authentication.k8s.io/exec");
            let mut told = json!({"config": own.map(|own| &own["extension"])});
            let fields = [
                "server",
                "tls-server-name",
                "insecure-skip-tls-verify",
                "proxy-url",
            ];
            for name in fields {
                if let Some(value) = cluster.get(name) {
                    told[name] = value.clone();
                }
            }
            if let Some(pem) = authority {
                told["certificate-authority-data"] = STANDARD.encode(pem).into();
            }
            self.cluster = Some(told);
        }
        self
    }

    /// Runs it.
    pub(super) async fn run(&self) -> Result<IssuedCredentials, Error> {
        let mut asked = json!({"apiVersion": self.api_version, "kind": "ExecCredential", "spec": {"interactive": false}});
        if let Some(cluster) = &self.cluster {
            asked["spec"]["cluster"] = cluster.clone();
        }
        let mut command = Command::new(&self.command);
        if let Some(inherited) = environment::of_call() {
            command.env_clear().envs(&*inherited);
        }
        let own = self.env.iter().flatten();
        command
            .args(self.args.iter().flatten())
            .envs(own.map(|it| (&it.name, &it.value)))
            .env("KUBERNETES_EXEC_INFO", asked.to_string())
            .stdin(Stdio::null())
            .kill_on_drop(true);
        let child = command
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn();
        let child = child.map_err(|error| self.spawn_error(&error))?;
        let output = timeout(PLUGIN_TIMEOUT, bounded_output(child)).await;
        let output = output.map_err(|_| {
            self.failure_error(&format!(
                "gave none within {} seconds",
                PLUGIN_TIMEOUT.as_secs()
            ))
        })?;
        let output = output
            .map_err(|error| self.failure_error(&format!("wrote unreadable output: {error}")))?;
        if !output.status.success() {
            return Err(self.failure_error(&describe_exit(&output)));
        }
        // An error of the parser could repeat a secret.
        let answer: ExecCredential = serde_json::from_slice(&output.stdout)
            .map_err(|_| self.failure_error("wrote no `ExecCredential` with a status"))?;
        let status = answer.status;
        let certificate = [status.client_certificate_data, status.client_key_data];
        let [has_certificate, has_key] = certificate.each_ref().map(|it| !it.expose().is_empty());
        if has_certificate != has_key {
            return Err(
                self.failure_error("gave a certificate without its key, or a key without it")
            );
        }
        if !has_certificate && status.token.expose().is_empty() {
            return Err(self.failure_error("gave neither a token nor a certificate"));
        }
        let pem = certificate.each_ref().map(Secret::expose).join("\n");
        Ok(IssuedCredentials {
            token: status.token,
            certificate: has_certificate.then(|| pem.into()),
            expires_at: status.expiration_timestamp,
        })
    }

    fn spawn_error(&self, error: &io::Error) -> Error {
        let Self { command, file, .. } = self;
        let message = format!("cannot run {command}, which {file} names for credentials: {error}");
        let hint = match self.install_hint.trim() {
            "" => "install it, or write a kubeconfig with the token of a service account",
            hint => &hint.split_whitespace().collect::<Vec<_>>().join(" "),
        };
        Error::invalid_input(message).with_hint(hint)
    }

    pub(super) fn failure_error(&self, what: &str) -> Error {
        let Self { command, file, .. } = self;
        let message = format!("{command}, which {file} names for credentials, {what}");
        let hint = format!(
            "`{}` in a terminal shows what it needs, such as a login",
            self.trial
        );
        Error::new(ErrorKind::Unauthorized, message).with_hint(hint)
    }
}

/// Waits for a process to exit. Fails as soon as it writes more than [`MAX_OUTPUT_BYTES`].
async fn bounded_output(mut child: Child) -> io::Result<Output> {
    async fn read(pipe: Option<impl AsyncRead + Unpin>) -> io::Result<Vec<u8>> {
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
    let (stdout, stderr) = tokio::try_join!(read(child.stdout.take()), read(child.stderr.take()))?;
    Ok(Output {
        status: child.wait().await?,
        stdout,
        stderr,
    })
}

/// How a program failed: its status, and the last line that it wrote about it.
fn describe_exit(output: &Output) -> String {
    let text = String::from_utf8_lossy(&output.stderr);
    let last = text.lines().rfind(|line| !line.trim().is_empty());
    let said: String = last.unwrap_or_default().trim().chars().take(300).collect();
    match &*said {
        "" => format!("failed: {}", output.status),
        said => format!("failed: {said}"),
    }
}
