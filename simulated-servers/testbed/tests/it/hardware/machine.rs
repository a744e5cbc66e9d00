//! One machine whose disks and interfaces are changed over the API.

use reqwest::Method;
use serde_json::Value;
use testbed::Testbed;

use crate::common::MaasClient;

/// An admin's client for one machine.
pub(crate) struct Machine {
    maas: MaasClient,
    path: String,
}

impl Machine {
    pub(crate) fn new(testbed: &Testbed, hostname: &str) -> Self {
        let found = testbed.region().machine_named(hostname).expect("machine");
        Self {
            maas: MaasClient::new(testbed),
            path: format!("nodes/{}/", found.system_id),
        }
    }

    /// Returns the path of a machine subresource.
    pub(crate) fn path(&self, subpath: &str) -> String {
        format!("{}{subpath}", self.path)
    }

    /// Sends a request to a subresource, and returns the status and body.
    pub(crate) async fn send(&self, method: Method, subpath: &str, form: &str) -> (u16, Value) {
        let path = self.path(subpath);
        let mut request = self.maas.request(method.clone(), &path);
        if method != Method::GET {
            request = request
                .header("Content-Type", "application/x-www-form-urlencoded")
                .body(form.to_owned());
        }
        let answer = request.send().await.expect("answer");
        let status = answer.status().as_u16();
        let text = answer.text().await.expect("text");
        let body = serde_json::from_str(&text).unwrap_or_else(|_| text.into());
        (status, body)
    }

    /// Sends a GET request, and returns the JSON response.
    pub(crate) async fn get(&self, subpath: &str) -> Value {
        let (status, body) = self.send(Method::GET, subpath, "").await;
        assert_eq!(status, 200, "{subpath}: {body}");
        body
    }

    async fn send_ok(&self, method: Method, subpath: &str, form: &str) -> Value {
        let (status, body) = self.send(method, subpath, form).await;
        assert!(
            matches!(status, 200 | 204),
            "{subpath} {form}: {status} {body}"
        );
        body
    }

    pub(crate) async fn post(&self, subpath: &str, form: &str) -> Value {
        self.send_ok(Method::POST, subpath, form).await
    }

    pub(crate) async fn put(&self, subpath: &str, form: &str) -> Value {
        self.send_ok(Method::PUT, subpath, form).await
    }

    pub(crate) async fn delete(&self, subpath: &str) {
        self.send_ok(Method::DELETE, subpath, "").await;
    }

    /// Asserts that the request fails with this status and message, and leaves the machine unchanged.
    pub(crate) async fn assert_rejected(
        &self,
        method: Method,
        subpath: &str,
        form: &str,
        status: u16,
        words: &str,
    ) {
        let before = self.get("").await;
        let (found, body) = self.send(method, subpath, form).await;
        assert_eq!(found, status, "{subpath} {form}: {body}");
        assert!(body.to_string().contains(words), "{subpath} {form}: {body}");
        assert_eq!(self.get("").await, before, "{subpath} {form}");
    }

    /// Asserts that each request fails with status 400 and a message that contains the given text.
    pub(crate) async fn assert_all_rejected(&self, refused: &[(Method, &str, &str, &str)]) {
        for (method, subpath, form, words) in refused {
            self.assert_rejected(method.clone(), subpath, form, 400, words)
                .await;
        }
    }

    /// Adds a disk of `size` bytes.
    pub(crate) async fn add_disk(&self, name: &str, size: u64) {
        let form = format!("name={name}&model=M&serial={name}&size={size}&block_size=512");
        self.post("blockdevices/", &form).await;
    }
}

/// One field of each element of a list.
pub(crate) fn field_values<'v>(list: &'v Value, field: &str) -> Vec<&'v Value> {
    let list = list.as_array().expect("a list");
    list.iter().map(|element| &element[field]).collect()
}
