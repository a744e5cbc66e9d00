//! Shared test helpers: a paused testbed and signed MAAS requests.

#![allow(dead_code)]

use std::sync::atomic::{AtomicU64, Ordering};

use reqwest::{Client, Method, Response};
use serde_json::Value;
use testbed::Testbed;

/// Starts a testbed with a paused clock.
pub(crate) async fn start_paused_testbed() -> Testbed {
    Testbed::builder()
        .seed(1)
        .paused(true)
        .start()
        .await
        .expect("testbed starts")
}

/// Returns an HTTP client that ignores proxy settings.
pub(crate) fn http_client() -> Client {
    // Fails harmlessly if another test in this process has already installed the provider.
    let _installed = rustls::crypto::ring::default_provider().install_default();
    Client::builder().no_proxy().build().expect("client")
}

/// A fresh `Authorization` header for an API key.
pub(crate) fn authorization_header(key: &str) -> String {
    static NONCE: AtomicU64 = AtomicU64::new(0);
    let nonce = NONCE.fetch_add(1, Ordering::Relaxed);
    let mut parts = key.split(':');
    let mut part = || parts.next().expect("three parts");
    let (consumer, token, secret) = (part(), part(), part());
    let now = jiff::Timestamp::now().as_second();
    format!(
        "OAuth oauth_version=\"1.0\", oauth_signature_method=\"PLAINTEXT\", oauth_consumer_key=\"{consumer}\", \
         oauth_token=\"{token}\", oauth_signature=\"%26{secret}\", oauth_nonce=\"n{nonce}\", oauth_timestamp=\"{now}\""
    )
}

/// A MAAS client for one user.
pub(crate) struct MaasClient {
    base: String,
    key: &'static str,
    http: Client,
}

impl MaasClient {
    /// Creates a client for the admin.
    pub(crate) fn new(testbed: &Testbed) -> Self {
        Self::with_key(testbed, testbed.maas_api_key())
    }

    /// Creates a client with this API key.
    pub(crate) fn with_key(testbed: &Testbed, key: &'static str) -> Self {
        Self {
            base: format!("{}/api/2.0", testbed.maas_url()),
            key,
            http: http_client(),
        }
    }

    /// A signed request.
    pub(crate) fn request(&self, method: Method, path: &str) -> reqwest::RequestBuilder {
        self.http
            .request(method, format!("{}/{path}", self.base))
            .header("Authorization", authorization_header(self.key))
    }

    /// Sends a GET request, and returns the JSON response.
    pub(crate) async fn get(&self, path: &str) -> Value {
        let answer = self
            .request(Method::GET, path)
            .send()
            .await
            .expect("answer");
        answer.json().await.expect("JSON")
    }

    /// Sends a form with PUT, asserts success, and returns the JSON response.
    pub(crate) async fn put_json(&self, path: &str, form: &str) -> Value {
        let request = self
            .request(Method::PUT, path)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .body(form.to_owned());
        let answer = request.send().await.expect("answer");
        assert_eq!(answer.status().as_u16(), 200, "{path}");
        answer.json().await.expect("JSON")
    }

    /// Sends a DELETE request, and returns the status.
    pub(crate) async fn delete(&self, path: &str) -> u16 {
        let answer = self.request(Method::DELETE, path).send().await;
        answer.expect("answer").status().as_u16()
    }

    /// Sends a form with POST.
    pub(crate) async fn post(&self, path: &str, form: &str) -> Response {
        self.request(Method::POST, path)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .body(form.to_owned())
            .send()
            .await
            .expect("answer")
    }

    /// Sends a form with POST, and returns the status and body.
    pub(crate) async fn post_text(&self, path: &str, form: &str) -> (u16, String) {
        let answer = self.post(path, form).await;
        (answer.status().as_u16(), answer.text().await.expect("text"))
    }

    /// Sends a form with POST, asserts success, and returns the JSON response.
    pub(crate) async fn post_json(&self, path: &str, form: &str) -> Value {
        let answer = self.post(path, form).await;
        assert_eq!(answer.status().as_u16(), 200, "{path}");
        answer.json().await.expect("JSON")
    }
}
