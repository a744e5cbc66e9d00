//! Tests certificate verification against local TLS servers.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use http::{Request, Response};
use rcgen::{BasicConstraints, Certificate, CertificateParams, CertifiedIssuer, IsCa, KeyPair};
use rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};
use sdk_transport::{
    Call, ClientOptions, Error, ErrorKind, Failure, HttpClient, Proxy, Redactor, RetryPolicy,
    Service, TlsOptions, install_crypto_provider, url::parse_base,
};
use tokio::{
    io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader, copy_bidirectional},
    net::{TcpListener, TcpStream},
    sync::mpsc,
};
use tokio_rustls::TlsAcceptor;

struct NoAuthService;

#[async_trait]
impl Service for NoAuthService {
    async fn authorize(&self, _: &mut Request<Bytes>) -> Result<(), Error> {
        Ok(())
    }

    fn failure(&self, _: &Call, _: &Response<Bytes>) -> Failure {
        Failure::new(ErrorKind::ServerError, "failed")
    }
}

/// Starts a server for `name`, and returns its port and its CA certificate.
async fn serve_ca_signed(name: &str) -> (u16, String) {
    let mut authority = CertificateParams::new(Vec::new()).unwrap();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate().unwrap()).unwrap();
    let key = KeyPair::generate().unwrap();
    let certificate = CertificateParams::new(vec![name.to_owned()])
        .unwrap()
        .signed_by(&key, &authority)
        .unwrap();
    (
        serve_with_certificate(&certificate, &key).await,
        authority.pem(),
    )
}

/// Starts a server with a self-signed certificate, like one from `openssl req -x509`. Returns the port and the
/// certificate.
async fn serve_self_signed(
    names: &[&str],
    change: impl FnOnce(&mut CertificateParams),
) -> (u16, String) {
    let names: Vec<_> = names.iter().map(|&name| name.to_owned()).collect();
    let mut own = CertificateParams::new(names).unwrap();
    own.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    change(&mut own);
    let key = KeyPair::generate().unwrap();
    let certificate = own.self_signed(&key).unwrap();
    (
        serve_with_certificate(&certificate, &key).await,
        certificate.pem(),
    )
}

async fn serve_with_certificate(certificate: &Certificate, key: &KeyPair) -> u16 {
    install_crypto_provider();
    let mut config = rustls::ServerConfig::builder()
        .with_no_client_auth()
        .with_single_cert(
            vec![certificate.der().clone()],
            PrivateKeyDer::Pkcs8(PrivatePkcs8KeyDer::from(key.serialize_der())),
        )
        .unwrap();
    // Prefer HTTP/2, as most servers do. The server implements only HTTP/1.1, so the client must negotiate that.
    config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
    let acceptor = TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        loop {
            let (socket, _) = listener.accept().await.unwrap();
            let acceptor = acceptor.clone();
            tokio::spawn(async move {
                let Ok(mut stream) = acceptor.accept(socket).await else {
                    return;
                };
                let mut request = vec![0; 4096];
                let read = stream.read(&mut request).await.unwrap_or(0);
                let host = String::from_utf8_lossy(&request[..read])
                    .lines()
                    .find_map(|line| line.strip_prefix("host: ").map(str::to_owned))
                    .unwrap_or_default();
                let answer = format!(
                    "HTTP/1.1 200 OK\r\ncontent-length: {}\r\n\r\n{host}",
                    host.len()
                );
                let _ = stream.write_all(answer.as_bytes()).await;
                let _ = stream.shutdown().await;
            });
        }
    });
    port
}

async fn get_without_proxy(url: &str, tls: TlsOptions) -> Result<String, Error> {
    get_through_proxy(Proxy::None, url, tls).await
}

async fn get_through_proxy(proxy: Proxy, url: &str, tls: TlsOptions) -> Result<String, Error> {
    let mut options = ClientOptions::default();
    options.proxy = proxy;
    options.tls = tls;
    options.retry = RetryPolicy::never();
    let client = HttpClient::new(
        Arc::new(NoAuthService),
        &parse_base(url)?,
        Redactor::new(),
        options,
    )?;
    let request = Request::get(url).body(Bytes::new()).unwrap();
    let response = client
        .execute(&Call::new("thing.get", "/", request))
        .await?;
    Ok(String::from_utf8_lossy(response.body()).into_owned())
}

/// Starts a proxy that tunnels every connection to `port`. Returns its URL and a channel of the requested hosts.
async fn start_tunnel_proxy(port: u16) -> (String, mpsc::UnboundedReceiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let (sender, requested_hosts) = mpsc::unbounded_channel();
    tokio::spawn(async move {
        loop {
            let (socket, _) = listener.accept().await.unwrap();
            let mut socket = BufReader::new(socket);
            let mut request = String::new();
            while !request.ends_with("\r\n\r\n") {
                socket.read_line(&mut request).await.unwrap();
            }
            let host = request.split(' ').nth(1).unwrap().to_owned();
            sender.send(host).unwrap();
            let answer = b"HTTP/1.1 200 Connection established\r\n\r\n";
            socket.write_all(answer).await.unwrap();
            tokio::spawn(async move {
                let mut server = TcpStream::connect(("127.0.0.1", port)).await.unwrap();
                // Either side may close first.
                let _ = copy_bidirectional(&mut socket, &mut server).await;
            });
        }
    });
    (url, requested_hosts)
}

#[tokio::test]
async fn an_untrusted_certificate_is_rejected_with_a_hint() {
    let (port, _) = serve_ca_signed("localhost").await;
    let error = get_without_proxy(&format!("https://localhost:{port}/"), TlsOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Tls, "{error:?}");
    assert_eq!(error.attempts(), 1);
    assert!(error.hint().unwrap().contains("CA certificate"));
}

#[tokio::test]
async fn custom_ca_is_trusted_and_hostname_is_still_verified() {
    let (port, ca) = serve_ca_signed("localhost").await;
    let url = format!("https://localhost:{port}/");
    get_without_proxy(&url, TlsOptions::new().ca_pem(ca.clone()))
        .await
        .unwrap();
    get_without_proxy(&url, TlsOptions::new().ca_pem(ca.clone()).only_these_ca())
        .await
        .unwrap();
    let (port, ca) = serve_ca_signed("maas.example").await;
    let error = get_without_proxy(
        &format!("https://localhost:{port}/"),
        TlsOptions::new().ca_pem(ca),
    )
    .await
    .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Tls);
}

#[tokio::test]
async fn self_signed_certificate_is_trusted_only_if_configured() {
    let (port, own) = serve_self_signed(&["localhost"], |_| {}).await;
    let url = format!("https://localhost:{port}/");
    get_without_proxy(&url, TlsOptions::new().ca_pem(own.clone()))
        .await
        .unwrap();
    get_without_proxy(&url, TlsOptions::new().ca_pem(own).only_these_ca())
        .await
        .unwrap();
    let (_, another) = serve_self_signed(&["localhost"], |_| {}).await;
    let error = get_without_proxy(&url, TlsOptions::new().ca_pem(another))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Tls);
}

#[tokio::test]
async fn pinned_certificate_is_checked_for_hostname_and_validity_period() {
    let past = |own: &mut CertificateParams| own.not_after = rcgen::date_time_ymd(2020, 1, 1);
    let future = |own: &mut CertificateParams| own.not_before = rcgen::date_time_ymd(2900, 1, 1);
    for ((port, own), said, hint) in [
        (
            serve_self_signed(&["maas.example"], |_| {}).await,
            "only valid for",
            "the hostname in the server's certificate",
        ),
        (
            serve_self_signed(&[], |_| {}).await,
            "not valid for any names",
            "subjectAltName",
        ),
        (
            serve_self_signed(&["localhost"], past).await,
            "expired",
            "renew",
        ),
        (
            serve_self_signed(&["localhost"], future).await,
            "not valid yet",
            "clock",
        ),
    ] {
        let url = format!("https://localhost:{port}/");
        let error = get_without_proxy(&url, TlsOptions::new().ca_pem(own))
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Tls);
        assert!(error.message().contains(said), "{error}");
        assert!(error.hint().unwrap().contains(hint), "{error}");
    }
}

#[tokio::test]
async fn pinned_server_certificate_is_trusted_without_its_ca() {
    let authority = CertificateParams::new(Vec::new()).unwrap();
    let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate().unwrap()).unwrap();
    let key = KeyPair::generate().unwrap();
    let own = CertificateParams::new(vec!["localhost".to_owned()]).unwrap();
    let own = own.signed_by(&key, &authority).unwrap();
    let url = format!(
        "https://localhost:{}/",
        serve_with_certificate(&own, &key).await
    );
    get_without_proxy(&url, TlsOptions::new().ca_pem(own.pem()))
        .await
        .unwrap();
}

#[tokio::test]
async fn server_name_override_keeps_the_host_header() {
    let (port, ca) = serve_ca_signed("maas.example").await;
    let tls = TlsOptions::new().ca_pem(ca).server_name("maas.example");
    let host = get_without_proxy(&format!("https://127.0.0.1:{port}/"), tls)
        .await
        .unwrap();
    assert_eq!(
        host,
        format!("127.0.0.1:{port}"),
        "the Host header stays the configured one"
    );
}

#[tokio::test]
async fn proxy_connects_to_the_url_host_despite_server_name_override() {
    let (port, ca) = serve_ca_signed("api.example").await;
    let (proxy, mut requested_hosts) = start_tunnel_proxy(port).await;
    let tls = |name: &str| TlsOptions::new().ca_pem(ca.clone()).server_name(name);
    let url = "https://10.0.0.1:6443/";
    let host = get_through_proxy(Proxy::Url(proxy.clone()), url, tls("api.example")).await;
    assert_eq!(host.unwrap(), "10.0.0.1:6443");
    assert_eq!(requested_hosts.recv().await.unwrap(), "10.0.0.1:6443");
    let error = get_through_proxy(Proxy::Url(proxy.clone()), url, tls("other.example")).await;
    assert_eq!(error.unwrap_err().kind(), ErrorKind::Tls);
    assert_eq!(requested_hosts.recv().await.unwrap(), "10.0.0.1:6443");

    let local = "https://localhost:6443/";
    get_through_proxy(Proxy::Always(proxy), local, tls("api.example"))
        .await
        .unwrap();
    assert_eq!(requested_hosts.recv().await.unwrap(), "localhost:6443");
}

#[test]
fn invalid_server_name_is_rejected_at_client_creation() {
    let mut options = ClientOptions::default();
    options.tls = TlsOptions::new().server_name("api.example:6443");
    let url = parse_base("https://10.0.0.1:6443").unwrap();
    let error =
        HttpClient::new(Arc::new(NoAuthService), &url, Redactor::new(), options).unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
    assert!(
        error.hint().unwrap().contains("without a port"),
        "{error:?}"
    );
}

#[tokio::test]
async fn danger_accept_any_certificate_disables_verification() {
    let (port, _) = serve_ca_signed("elsewhere.example").await;
    get_without_proxy(
        &format!("https://localhost:{port}/"),
        TlsOptions::new().danger_accept_any_certificate(),
    )
    .await
    .unwrap();
}

#[tokio::test]
async fn invalid_or_missing_ca_certificate_is_rejected_before_connecting() {
    let error = get_without_proxy("https://localhost:1/", TlsOptions::new().ca_pem("nonsense"))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
    let error = TlsOptions::new()
        .ca_file("/nonexistent/ca.pem")
        .unwrap_err();
    assert!(error.to_string().contains("/nonexistent/ca.pem"));
}

#[test]
fn version_1_client_certificate_is_accepted_only_with_its_key() {
    use base64::Engine;

    // A certificate with the version number of X.509 version 1. Only the server would check its signature.
    let key = KeyPair::generate().unwrap();
    let mut der = CertificateParams::default()
        .self_signed(&key)
        .unwrap()
        .der()
        .to_vec();
    let version = der
        .windows(5)
        .position(|it| it == [0xa0, 3, 2, 1, 2])
        .unwrap()
        + 4;
    der[version] = 0;
    let block = |name: &str, der: &[u8]| {
        format!(
            "-----BEGIN {name}-----\n{}\n-----END {name}-----\n",
            base64::prelude::BASE64_STANDARD.encode(der)
        )
    };
    let load = |key: &str| {
        sdk_transport::ClientIdentity::default().renew(&(block("CERTIFICATE", &der) + key).into())
    };

    load(&key.serialize_pem()).unwrap();
    for (key, cause) in [
        (
            KeyPair::generate().unwrap().serialize_pem(),
            "does not match",
        ),
        (block("ENCRYPTED PRIVATE KEY", b"x"), "is encrypted"),
        (block("PRIVATE KEY", b"x"), "unsupported type"),
        (String::new(), "BEGIN PRIVATE KEY"),
    ] {
        let error = load(&key).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
}

#[tokio::test]
async fn hint_does_not_ask_for_a_ca_that_is_configured() {
    let ((port, own), (_, other)) = (
        serve_ca_signed("localhost").await,
        serve_ca_signed("localhost").await,
    );
    for (host, ca, cause) in [
        ("127.0.0.1", own, "hostname"),
        ("localhost", other, "the configured CA"),
    ] {
        let error = get_without_proxy(
            &format!("https://{host}:{port}/"),
            TlsOptions::new().ca_pem(ca),
        )
        .await
        .unwrap_err();
        assert!(
            error.hint().unwrap().contains(cause) && error.suggestions().count() == 0,
            "{error}"
        );
    }
}
