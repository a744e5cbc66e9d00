//! One machine whose disks and interfaces are changed over the API.

use reqwest::Method;
use serde_json::Value;
use testbed::Testbed;

use crate::common::Maas;

/// An admin's client for one machine.
pub(crate) struct Machine {
    maas: Maas,
    path: String,
}

impl Machine {
    pub(crate) fn new(testbed: &Testbed, hostname: &str) -> Self {
        let found = testbed.region().machine_named(hostname).expect("machine");
        Self {
            maas: Maas::new(testbed),
            path: format!("nodes/{}/", found.system_id),
        }
    }

    /// Returns the path of a machine subresource.
    pub(crate) fn path(&self, below: &str) -> String {
        format!("{}{below}", self.path)
    }

    /// Sends a request to a subresource, and returns the status and body.
    pub(crate) async fn send(&self, method: Method, below: &str, form: &str) -> (u16, Value) {
        let path = self.path(below);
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
    pub(crate) async fn get(&self, below: &str) -> Value {
        let (status, body) = self.send(Method::GET, below, "").await;
        assert_eq!(status, 200, "{below}: {body}");
        body
    }

    async fn accepted(&self, method: Method, below: &str, form: &str) -> Value {
        let (status, body) = self.send(method, below, form).await;
        assert!(
            matches!(status, 200 | 204),
            "{below} {form}: {status} {body}"
        );
        body
    }

    pub(crate) async fn post(&self, below: &str, form: &str) -> Value {
        self.accepted(Method::POST, below, form).await
    }

    pub(crate) async fn put(&self, below: &str, form: &str) -> Value {
        self.accepted(Method::PUT, below, form).await
    }

    pub(crate) async fn delete(&self, below: &str) {
        self.accepted(Method::DELETE, below, "").await;
    }

    /// Asserts that the request fails with this status and message, and leaves the machine unchanged.
    pub(crate) async fn refuses(
        &self,
        method: Method,
        below: &str,
        form: &str,
        status: u16,
        words: &str,
    ) {
        let before = self.get("").await;
        let (found, body) = self.send(method, below, form).await;
        assert_eq!(found, status, "{below} {form}: {body}");
        assert!(body.to_string().contains(words), "{below} {form}: {body}");
        assert_eq!(self.get("").await, before, "{below} {form}");
    }

    /// Asserts that each request fails with status 400 and a message that contains the given text.
    pub(crate) async fn refuses_all(&self, refused: &[(Method, &str, &str, &str)]) {
        for (method, below, form, words) in refused {
            self.refuses(method.clone(), below, form, 400, words).await;
        }
    }

    /// Adds a disk of `size` bytes.
    pub(crate) async fn add_disk(&self, name: &str, size: u64) {
        let form = format!("name={name}&model=M&serial={name}&size={size}&block_size=512");
        self.post("blockdevices/", &form).await;
    }
}

/// One field of each element of a list.
pub(crate) fn each<'v>(list: &'v Value, field: &str) -> Vec<&'v Value> {
    let list = list.as_array().expect("a list");
    list.iter().map(|element| &element[field]).collect()
}
