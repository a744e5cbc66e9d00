//! Resolves a kubeconfig context to an API server URL, TLS options, a proxy and credentials.

use sdk_transport::url::is_loopback;
use sdk_transport::{ClientIdentity, Error, Proxy, TlsOptions};
use url::Url;

use super::auth::{Credentials, ExecPlugin, User, impersonation_headers};
use super::kubeconfig_files::{Entry, Environment, KubeconfigFiles};
use super::proxy::select_proxy;

pub(super) struct Kubeconfig {
    pub(super) file: String,
    pub(super) server: Url,
    pub(super) ca_pem: Option<Vec<u8>>,
    pub(super) tls: TlsOptions,
    pub(super) proxy: Proxy,
    pub(super) user: User,
    pub(super) namespace: Option<String>,
}

impl Kubeconfig {
    pub(super) fn load(
        files: &KubeconfigFiles,
        context: Option<&str>,
        environment: Environment<'_>,
    ) -> Result<Self, Error> {
        let name = context.map_or_else(|| files.current_context(), |name| Ok(name.to_owned()))?;
        let test_command = files.kubectl_version_command(context);
        let context = files.find_entry("context", &name)?;
        let cluster =
            files.find_entry("cluster", &context.str_field("cluster").unwrap_or_default())?;
        let user_name = context.str_field("user").unwrap_or_default();
        let user = files.find_entry("user", &user_name)?;
        let server = server_url(cluster)?;

        let mut tls = TlsOptions::new();
        let ca_pem = cluster.pem_data("certificate-authority")?;
        if let Some(pem) = &ca_pem {
            tls = tls.ca_pem(pem.clone()).only_these_ca();
        }
        if let Some(name) = cluster.str_field("tls-server-name") {
            tls = tls.server_name(name);
        }
        if cluster.value["insecure-skip-tls-verify"] == true {
            tls = tls.danger_accept_any_certificate();
        }

        let certificate = user.pem_data("client-certificate")?;
        let certificate = certificate.zip(user.pem_data("client-key")?);
        let has_certificate = certificate.is_some();
        if let Some((certificate, key)) = certificate {
            let pem = [certificate, key].map(|pem| String::from_utf8_lossy(&pem).into_owned());
            tls = tls.client_identity_pem(pem.join("\n"));
        }

        let token = user.str_field("token").map(|token| token.trim().into());
        let credentials = if let Some(path) = user.str_field("tokenFile") {
            Credentials::TokenFile(user.resolve_path(path), token)
        } else if let Some(token) = token {
            Credentials::Token(token)
        } else if has_certificate {
            Credentials::Certificate
        } else if let Some(exec) = user.value.get("exec") {
            let plugin = ExecPlugin::load(exec, user, test_command)?;
            let tls_identity = ClientIdentity::default();
            tls = tls.client_identity(tls_identity.clone());
            let plugin = plugin.with_cluster_info(cluster.value, ca_pem.as_deref());
            Credentials::ExecPlugin(plugin, tls_identity)
        } else {
            return Err(no_credentials_error(user, &user_name));
        };

        Ok(Self {
            file: files.format_file_paths(),
            proxy: select_proxy(cluster, &server, environment)?,
            server,
            ca_pem,
            tls,
            user: User {
                file: user.source_path(),
                credentials,
                impersonation: impersonation_headers(user, &user_name)?,
            },
            namespace: context.str_field("namespace"),
        })
    }
}

fn server_url(cluster: Entry<'_>) -> Result<Url, Error> {
    let file = cluster.source_path();
    let server = cluster
        .str_field("server")
        .and_then(|server| Url::parse(&server).ok());
    let Some(server) = server.filter(Url::has_host) else {
        let message = format!("the cluster in {file} has no valid API server URL");
        return Err(Error::invalid_input(message)
            .with_hint("set `server` to a URL such as `https://10.0.0.1:6443`"));
    };
    if server.scheme() == "http" && !is_loopback(&server) {
        let message = format!("the API server URL in {file} does not use TLS");
        return Err(Error::invalid_input(message)
            .with_hint("use `https://`, so that credentials are not sent in plain text"));
    }
    Ok(server)
}

fn no_credentials_error(user: Entry<'_>, name: &str) -> Error {
    let file = user.source_path();
    let has = |field: &str| user.value.get(field).is_some();
    let unknown = ["auth-provider", "username"]
        .into_iter()
        .find(|field| has(field));
    let message = match unknown {
        Some(field) => format!("user \"{name}\" in {file} uses `{field}`, which is not supported"),
        None if has("client-certificate") || has("client-certificate-data") => {
            let message =
                format!("user \"{name}\" in {file} has a client certificate without a key");
            return Error::invalid_input(message)
                .with_hint("set `client-key` or `client-key-data`");
        }
        None => {
            format!("user \"{name}\" in {file} has no credentials")
        }
    };
    Error::invalid_input(message)
        .with_hint("use a token, a client certificate with its key, or an `exec` plugin")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::ffi::OsString;
    use std::path::Path;

    use base64::Engine as _;
    use base64::engine::general_purpose::STANDARD;
    use bytes::Bytes;
    use http::Request;
    use sdk_transport::{ErrorKind, Redactor, Service};

    use super::super::auth::Authenticator;
    use super::*;

    /// Writes `files` into the folder and reads a kubeconfig with `KUBECONFIG` set to the `named` paths.
    fn load_kubeconfigs(
        folder: &Path,
        files: &[(&str, &str)],
        named: &[&str],
        context: Option<&str>,
    ) -> Result<Kubeconfig, Error> {
        for (name, text) in files {
            let path = folder.join(name);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, text).unwrap();
        }
        let paths = named.iter().map(|name| match *name {
            "" => OsString::new(),
            name => folder.join(name).into(),
        });
        let paths = std::env::join_paths(paths).unwrap();
        let environment = |name: &str| (name == "KUBECONFIG").then(|| paths.clone());
        Kubeconfig::load(
            &KubeconfigFiles::discover(&environment)?,
            context,
            &environment,
        )
    }

    async fn auth_headers(identity: &Authenticator) -> BTreeMap<String, Vec<String>> {
        let mut request = Request::new(Bytes::new());
        identity.authorize(&mut request).await.unwrap();
        let mut all: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (name, value) in request.headers() {
            let value = value.to_str().unwrap().to_owned();
            all.entry(name.to_string()).or_default().push(value);
        }
        all
    }

    fn authenticator_for(kubeconfig: Kubeconfig) -> Authenticator {
        Authenticator::new(kubeconfig.user, Redactor::new())
    }

    const CLUSTERS: &str = "
clusters:
- {name: lab, cluster: {server: 'https://lab:6443'}}
- {name: shop, cluster: {server: 'https://shop:6443'}}
contexts:
- {name: lab, context: {cluster: lab, user: operator, namespace: first}}
";
    const USERS: &str = "
current-context: shop
clusters:
- {name: lab, cluster: {server: 'https://elsewhere:6443', proxy-url: 'http://proxy:3128'}}
contexts:
- {name: lab, context: {cluster: shop, user: nobody}}
- {name: shop, context: {cluster: shop, user: operator}}
users:
- {name: operator, user: {tokenFile: token}}
";

    #[tokio::test]
    async fn first_kubeconfig_file_wins_when_entry_names_collide() {
        let folder = tempfile::tempdir().unwrap();
        let files = [
            ("a/config", CLUSTERS),
            ("b/config", USERS),
            ("b/token", "sesame\n"),
        ];
        let named = ["missing", "a/config", "", "b/config", "a/config"];
        let lab = load_kubeconfigs(folder.path(), &files, &named, Some("lab")).unwrap();
        assert_eq!(lab.server.as_str(), "https://lab:6443/");
        assert!(lab.proxy == Proxy::None);
        assert_eq!(lab.namespace.as_deref(), Some("first"));
        let authorization = &auth_headers(&authenticator_for(lab)).await["authorization"];
        assert_eq!(authorization, &["Bearer sesame"]);
        let current = load_kubeconfigs(folder.path(), &files, &named, None).unwrap();
        assert_eq!(current.server.as_str(), "https://shop:6443/");

        let error_text = |named: &[&str], context: &str| {
            let error_text = load_kubeconfigs(folder.path(), &files, named, Some(context));
            format!("{:?}", error_text.err().unwrap())
        };
        let text = error_text(&named, "factory");
        assert!(
            text.contains("context \"factory\" not found") && text.contains("lab, lab, shop"),
            "{text}"
        );
        let text = error_text(&["missing"], "lab");
        assert!(
            text.contains("no kubeconfig found") && text.contains("missing"),
            "{text}"
        );
        let text = error_text(&["a/config", "b/token"], "lab");
        assert!(text.contains("token") && !text.contains("sesame"), "{text}");
    }

    /// Operators of many clusters keep them all in one file.
    #[test]
    fn kubeconfig_with_hundreds_of_clusters_is_accepted() {
        let folder = tempfile::tempdir().unwrap();
        let pem = STANDARD.encode("-----BEGIN CERTIFICATE-----".repeat(60));
        let (mut clusters, mut contexts, mut users) = (String::new(), String::new(), String::new());
        for number in 0..400 {
            clusters += &format!(
                "- name: lab-{number}\n  cluster:\n    server: https://lab-{number}:6443\n    certificate-authority-data: {pem}\n"
            );
            contexts += &format!(
                "- name: lab-{number}\n  context: {{cluster: lab-{number}, user: lab-{number}}}\n"
            );
            users += &format!(
                "- name: lab-{number}\n  user:\n    client-certificate-data: {pem}\n    client-key-data: {pem}\n"
            );
        }
        let text = format!("clusters:\n{clusters}contexts:\n{contexts}users:\n{users}");
        let files = [("config", &*text)];
        let last = load_kubeconfigs(folder.path(), &files, &["config"], Some("lab-399")).unwrap();
        assert_eq!(last.server.as_str(), "https://lab-399:6443/");
    }

    #[tokio::test]
    async fn requests_use_the_latest_token_from_the_token_file() {
        let folder = tempfile::tempdir().unwrap();
        let both = USERS.replace("tokenFile: token", "token: written, tokenFile: token");
        let open = || {
            let files = [("clusters", CLUSTERS), ("users", &both)];
            authenticator_for(
                load_kubeconfigs(folder.path(), &files, &["clusters", "users"], None).unwrap(),
            )
        };
        let token = async |identity: &Authenticator| {
            auth_headers(identity).await["authorization"][0].clone()
        };
        let operator = open();
        assert_eq!(token(&operator).await, "Bearer written");

        let marked = "\u{feff}saved\r\n";
        let utf16 = marked.encode_utf16().flat_map(u16::to_le_bytes);
        for content in [marked.into(), Vec::from_iter(utf16)] {
            std::fs::write(folder.path().join("token"), content).unwrap();
            assert_eq!(token(&open()).await, "Bearer saved");
        }
        std::fs::remove_file(folder.path().join("token")).unwrap();
        for renewed in ["first", "second"] {
            std::fs::write(folder.path().join("token"), renewed).unwrap();
            assert_eq!(token(&operator).await, format!("Bearer {renewed}"));
        }
        // The file is briefly empty while it is rewritten.
        std::fs::write(folder.path().join("token"), "").unwrap();
        assert_eq!(token(&operator).await, "Bearer second");
        assert_eq!(token(&open()).await, "Bearer written");
    }

    #[tokio::test]
    async fn impersonation_fields_become_request_headers() {
        let folder = tempfile::tempdir().unwrap();
        let read = |user: &str| {
            let text = USERS.replace("tokenFile: token", &format!("token: sesame, {user}"));
            let files = [("clusters", CLUSTERS), ("users", &text)];
            load_kubeconfigs(folder.path(), &files, &["clusters", "users"], None)
        };
        let acting = read(
            "as: jane, as-uid: u-1, as-groups: [admins, 'system:masters'], as-user-extra: {Scopes: [view, edit], 'lab.example/50%': ['x']}",
        );
        let mut headers = auth_headers(&authenticator_for(acting.unwrap())).await;
        assert_eq!(headers.remove("authorization").unwrap(), ["Bearer sesame"]);
        let expected = [
            ("impersonate-user", vec!["jane"]),
            ("impersonate-uid", vec!["u-1"]),
            ("impersonate-group", vec!["admins", "system:masters"]),
            ("impersonate-extra-scopes", vec!["view", "edit"]),
            ("impersonate-extra-lab.example%2f50%25", vec!["x"]),
        ];
        let expected = expected.map(|(name, values)| {
            (
                name.to_owned(),
                values.into_iter().map(str::to_owned).collect(),
            )
        });
        assert_eq!(headers, expected.into());

        for (user, problem) in [
            ("as-groups: [admins]", "`as-groups` of user \"operator\""),
            ("as: \"jane\\nroot\"", "`as` of user \"operator\""),
        ] {
            let error = read(user).err().unwrap();
            assert_eq!(error.kind(), ErrorKind::InvalidInput);
            assert!(error.message().contains(problem), "{error}");
        }
    }
}
