//! Finds, parses and merges kubeconfig files. As in `kubectl`, the first file with an entry of a given name wins.

use std::ffi::OsString;
use std::io::ErrorKind::NotFound;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lifecycle_core::spec::tree::Node;
use sdk_transport::{Error, environment};
use serde_json::{Value, json};

use crate::document::{decode, read_trees};

const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

/// Reads an environment variable.
pub(super) type Environment<'a> = &'a dyn Fn(&str) -> Option<OsString>;

/// Kubeconfig files in order of precedence.
pub(crate) struct KubeconfigFiles {
    files: Vec<File>,
    /// The `kubectl` command that reads the same files.
    kubectl: String,
}

struct File {
    path: PathBuf,
    config: Value,
}

/// A kubeconfig entry and its file, to which paths in the entry are relative.
#[derive(Clone, Copy)]
pub(super) struct Entry<'a> {
    pub(super) value: &'a Value,
    path: &'a Path,
}

impl KubeconfigFiles {
    pub(super) fn from_path(path: &Path) -> Result<Self, Error> {
        let bytes =
            sdk_transport::file::read(path).map_err(|error| file_read_error(path, &error))?;
        Ok(Self {
            files: vec![File::read(path, &bytes)?],
            kubectl: format!("kubectl --kubeconfig {}", path.display()),
        })
    }

    pub(super) fn from_text(cluster: &str, text: &str) -> Result<Self, Error> {
        let name = format!("the kubeconfig of {cluster}");
        Ok(Self {
            files: vec![File::read(Path::new(&name), text.as_bytes())?],
            kubectl: "kubectl".to_owned(),
        })
    }

    /// Loads the same files as `kubectl`: those in `KUBECONFIG` that exist, or else `~/.kube/config`. In a pod without
    /// any, uses the service account.
    pub(super) fn discover(environment: Environment<'_>) -> Result<Self, Error> {
        let paths = default_paths(environment);
        let mut files = Vec::new();
        for path in &paths {
            match sdk_transport::file::read(path) {
                Ok(bytes) => files.push(File::read(path, &bytes)?),
                Err(error) if error.kind() == NotFound => {}
                Err(error) => return Err(file_read_error(path, &error)),
            }
        }

        if files.is_empty() {
            let folder = Path::new(SERVICE_ACCOUNT);
            files.extend(File::from_service_account(folder, environment));
        }
        if files.is_empty() {
            let paths: Vec<_> = paths
                .iter()
                .map(|path| path.display().to_string())
                .collect();
            let message = format!("no kubeconfig found at {}", paths.join(", "));
            return Err(Error::invalid_input(message)
                .with_hint("specify the kubeconfig file, or set `KUBECONFIG` to its path"));
        }

        Ok(Self {
            files,
            kubectl: "kubectl".to_owned(),
        })
    }

    /// Loads the file at `path`, or the default files. Unreadable files are skipped, because connecting reports them.
    pub(crate) fn readable(path: Option<&Path>) -> Self {
        let paths = path.map_or_else(
            || default_paths(&environment::variable),
            |path| vec![path.to_owned()],
        );
        let loaded = paths.iter().filter_map(|path| Self::from_path(path).ok());
        Self {
            files: loaded.flat_map(|loaded| loaded.files).collect(),
            kubectl: "kubectl".to_owned(),
        }
    }

    pub(crate) fn context_names(&self) -> Vec<String> {
        self.entries_of_kind("context")
            .filter_map(|(_, entry)| non_empty_string(entry, "name"))
            .collect()
    }

    /// Returns the API server URL of a context, or of the current context.
    pub(crate) fn server_url(&self, context: Option<&str>) -> Option<String> {
        let name = context
            .map(str::to_owned)
            .or_else(|| self.current_context().ok())?;
        let cluster = self
            .find_entry("context", &name)
            .ok()?
            .str_field("cluster")?;
        self.find_entry("cluster", &cluster)
            .ok()?
            .str_field("server")
    }

    pub(super) fn format_file_paths(&self) -> String {
        let paths = self
            .files
            .iter()
            .map(|file| file.path.display().to_string());
        paths.collect::<Vec<_>>().join(":")
    }

    pub(super) fn kubectl_version_command(&self, context: Option<&str>) -> String {
        let context = context.map(|name| format!(" --context {name}"));
        format!("{}{} version", self.kubectl, context.unwrap_or_default())
    }

    /// Returns the name of the only context. The current one of several may be a cluster that the user does not mean.
    pub(super) fn only_context(&self) -> Result<String, Error> {
        let names = self.context_names();
        if let [name] = &*names {
            return Ok(name.clone());
        }

        let message = format!(
            "{} must have exactly one context, but has {}",
            self.format_file_paths(),
            names.len()
        );
        Err(Error::invalid_input(message).with_evidence("contexts", names.join(", "))
        .with_hint("export the temporary cluster alone, with `kind get kubeconfig` or `kubectl config view --minify --flatten --context NAME`"))
    }

    pub(super) fn current_context(&self) -> Result<String, Error> {
        let mut files = self.files.iter();
        let named = files.find_map(|file| non_empty_string(&file.config, "current-context"));
        named.ok_or_else(|| {
            let message = format!("{} has no current context", self.format_file_paths());
            Error::invalid_input(message).with_hint(self.format_entry_names("context"))
        })
    }

    pub(super) fn find_entry(&self, kind: &str, name: &str) -> Result<Entry<'_>, Error> {
        let mut all = self.entries_of_kind(kind);
        let found = all.find(|(_, entry)| entry["name"] == name);
        let (file, entry) = found.ok_or_else(|| {
            Error::invalid_input(format!(
                "{kind} \"{name}\" not found in {}",
                self.format_file_paths()
            ))
            .with_hint(self.format_entry_names(kind))
        })?;
        Ok(Entry {
            value: &entry[kind],
            path: &file.path,
        })
    }

    fn entries_of_kind(&self, kind: &str) -> impl Iterator<Item = (&File, &Value)> {
        let list = format!("{kind}s");
        self.files.iter().flat_map(move |file| {
            let entries = file.config[&list].as_array().into_iter().flatten();
            entries.map(move |entry| (file, entry))
        })
    }

    fn format_entry_names(&self, kind: &str) -> String {
        const SHOWN: usize = 10;
        let names = self
            .entries_of_kind(kind)
            .filter_map(|(_, entry)| non_empty_string(entry, "name"));
        let mut names: Vec<_> = names.take(SHOWN + 1).collect();
        if names.len() > SHOWN {
            names[SHOWN] = "…".to_owned();
        }
        match &*names {
            [] => format!("check that the file is a kubeconfig; it defines no {kind}s"),
            names => format!("use one of: {}", names.join(", ")),
        }
    }
}

impl File {
    fn read(path: &Path, bytes: &[u8]) -> Result<Self, Error> {
        let name = path.display().to_string();
        let text = decode(bytes, &name)?;
        // Use the limits for manifests, because a file can hold hundreds of clusters with their certificates.
        // The error is plain text, because callers attribute a list of problems to their own document.
        let documents = read_trees(&text).map_err(|error| {
            Error::invalid_input("").with_lines(error.in_file(&name).to_string().lines())
        })?;
        Ok(Self {
            path: path.to_owned(),
            config: documents.first().map_or(Value::Null, Node::to_json),
        })
    }

    /// Builds a kubeconfig from the service account of the pod that this process runs in.
    fn from_service_account(folder: &Path, environment: Environment<'_>) -> Option<Self> {
        let host = environment("KUBERNETES_SERVICE_HOST")?.into_string().ok()?;
        let port = environment("KUBERNETES_SERVICE_PORT")?.into_string().ok()?;
        let host = if host.contains(':') {
            format!("[{host}]")
        } else {
            host
        };
        let path = folder.join("token");
        let namespace =
            sdk_transport::file::read_to_string(folder.join("namespace")).unwrap_or_default();
        let config = json!({
            "current-context": "pod",
            "contexts": [{"name": "pod", "context": {"cluster": "pod", "user": "pod", "namespace": namespace.trim()}}],
            "clusters": [{"name": "pod", "cluster": {"server": format!("https://{host}:{port}"), "certificate-authority": "ca.crt"}}],
            "users": [{"name": "pod", "user": {"tokenFile": "token"}}],
        });
        path.exists().then_some(Self { path, config })
    }
}

impl<'a> Entry<'a> {
    #[cfg(test)]
    pub(super) fn new(value: &'a Value, path: &'a Path) -> Self {
        Self { value, path }
    }

    pub(super) fn source_path(self) -> String {
        self.path.display().to_string()
    }

    pub(super) fn str_field(self, name: &str) -> Option<String> {
        non_empty_string(self.value, name)
    }

    pub(super) fn resolve_path(self, path: impl AsRef<Path>) -> PathBuf {
        self.path.parent().unwrap_or(Path::new("")).join(path)
    }

    /// Returns the PEM data in the field `NAME-data`, or in the file that the field `NAME` refers to.
    pub(super) fn pem_data(self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        if let Some(data) = self.str_field(&format!("{name}-data")) {
            let decoded = STANDARD.decode(data.split_whitespace().collect::<String>());
            return decoded.map(Some).map_err(|_| {
                Error::invalid_input(format!(
                    "`{name}-data` in {} is not valid base64",
                    self.source_path()
                ))
            });
        }
        let Some(path) = self.str_field(name).map(|path| self.resolve_path(path)) else {
            return Ok(None);
        };
        sdk_transport::file::read(&path).map(Some).map_err(|error| {
            let file = self.source_path();
            let path = path.display();
            Error::invalid_input(format!(
                "cannot read {path}, the `{name}` in {file}: {error}"
            ))
        })
    }
}

fn default_paths(environment: Environment<'_>) -> Vec<PathBuf> {
    let named = environment("KUBECONFIG").filter(|paths| !paths.is_empty());
    let paths = named.as_ref().map(|paths| {
        let paths = std::env::split_paths(paths);
        paths.filter(|path| !path.as_os_str().is_empty()).collect()
    });
    paths.unwrap_or_else(|| {
        let home = environment::home().unwrap_or_default();
        vec![home.join(".kube/config")]
    })
}

fn non_empty_string(value: &Value, name: &str) -> Option<String> {
    let text = value.get(name)?.as_str()?;
    (!text.is_empty()).then(|| text.to_owned())
}

fn file_read_error(path: &Path, error: &std::io::Error) -> Error {
    let message = format!("cannot read the kubeconfig {}: {error}", path.display());
    Error::invalid_input(message).with_hint(
        "check the path, or export a kubeconfig with `kubectl config view --minify --flatten`",
    )
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn context_resolves_to_its_cluster_address() {
        let configs = [
            json!({"current-context": "lab", "contexts": [{"name": "lab", "context": {"cluster": "one"}}]}),
            json!({
                "contexts": [{"name": "other", "context": {"cluster": "two"}}],
                "clusters": [
                    {"name": "one", "cluster": {"server": "https://one:6443"}},
                    {"name": "two", "cluster": {"server": "https://two:6443"}},
                ],
            }),
        ];
        let files = KubeconfigFiles {
            files: configs
                .map(|config| File {
                    path: PathBuf::new(),
                    config,
                })
                .into(),
            kubectl: String::new(),
        };

        assert_eq!(files.context_names(), ["lab", "other"]);
        assert_eq!(files.server_url(None).unwrap(), "https://one:6443");
        assert_eq!(files.server_url(Some("other")).unwrap(), "https://two:6443");
        assert_eq!(files.server_url(Some("none")), None);
        assert_eq!(
            KubeconfigFiles::readable(Some(Path::new("missing"))).server_url(None),
            None
        );
    }

    #[test]
    fn pod_without_kubeconfig_uses_its_service_account() {
        let folder = tempfile::tempdir().unwrap();
        let environment = |name: &str| match name {
            "KUBERNETES_SERVICE_HOST" => Some("fd00::1".into()),
            "KUBERNETES_SERVICE_PORT" => Some("443".into()),
            _ => None,
        };
        assert!(File::from_service_account(folder.path(), &environment).is_none());

        for (name, text) in [
            ("token", "sesame"),
            ("ca.crt", "PEM"),
            ("namespace", "clusters\n"),
        ] {
            std::fs::write(folder.path().join(name), text).unwrap();
        }
        assert!(File::from_service_account(folder.path(), &|_| None).is_none());

        let files = KubeconfigFiles {
            files: File::from_service_account(folder.path(), &environment)
                .into_iter()
                .collect(),
            kubectl: "kubectl".to_owned(),
        };
        let current = files.current_context().unwrap();
        let context = files.find_entry("context", &current).unwrap();
        assert_eq!(context.str_field("namespace").unwrap(), "clusters");

        let cluster = files
            .find_entry("cluster", &context.str_field("cluster").unwrap())
            .unwrap();
        assert_eq!(
            cluster.str_field("server").unwrap(),
            "https://[fd00::1]:443"
        );
        assert_eq!(
            cluster.pem_data("certificate-authority").unwrap().unwrap(),
            b"PEM"
        );

        let user = files
            .find_entry("user", &context.str_field("user").unwrap())
            .unwrap();
        let token = user.resolve_path(user.str_field("tokenFile").unwrap());
        assert_eq!(token, folder.path().join("token"));
    }
}
