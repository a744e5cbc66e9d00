//! Fabricated violations: a command sends given requests instead of running the driver. No history generates them.

use std::collections::BTreeMap;
use std::fs;

use bytes::Bytes;
use http::Request;
use lifecycle_driver::document::read_tree;
use sdk_transport::{Error, Transport};
use serde::{Deserialize, Serialize};
use testbed::Testbed;

use crate::checks::Check;
use crate::history::folder;
use crate::network::{Connection, KUBERNETES_URL};
use crate::processes::MINUTE;
use crate::search::{HistoryOf, Scenario, run_until};

/// What a command does from now on, after it has shown its real plan.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Forgery<Command> {
    pub(crate) command: Command,
    /// Whether only a later step starts the command.
    #[serde(default)]
    pub(crate) later: bool,
    /// Each is `METHOD PATH [BODY]`, `WAIT` or `SHUTDOWN SYSTEM_ID`, with placeholders such as `<machine0>`.
    #[serde(default)]
    sends: Vec<String>,
    /// The code of its error.
    #[serde(default)]
    fails_with: Option<String>,
    #[serde(default)]
    hangs: bool,
}

impl<Command> Forgery<Command> {
    pub(crate) async fn perform(
        &self,
        testbed: &Testbed,
        connection: &Connection,
        placeholders: Vec<(String, String)>,
        shut_down: impl Fn(&str),
    ) -> Result<(), Error> {
        for (index, text) in self.sends.iter().enumerate() {
            let text = placeholders
                .iter()
                .fold(text.clone(), |text, (name, value)| {
                    text.replace(&format!("<{name}>"), value)
                });
            if text == "WAIT" {
                tokio::time::sleep(5 * MINUTE).await;
            } else if let Some(system_id) = text.strip_prefix("SHUTDOWN ") {
                shut_down(system_id);
            } else {
                let nonce = format!("{}-{index}", connection.process);
                connection
                    .send(build_request(testbed, &text, &nonce))
                    .await
                    .unwrap();
            }
        }

        if self.hangs {
            std::future::pending::<()>().await;
        }
        match &self.fails_with {
            Some(code) => Err(Error::refused(&*code.clone().leak(), "a fabricated error")),
            None => Ok(()),
        }
    }
}

/// Builds a request to Kubernetes if the path starts with `/api`, to Palette if with `/`, and otherwise to MAAS.
fn build_request(testbed: &Testbed, text: &str, nonce: &str) -> Request<Bytes> {
    let mut words = text.splitn(3, ' ');
    let (method, path) = (words.next().unwrap(), words.next().unwrap());
    let request = Request::builder().method(method);

    let request = if path.starts_with("/api") {
        request.uri(format!("{KUBERNETES_URL}{path}"))
    } else if path.starts_with('/') {
        // The profiles belong to the tenant.
        let request = if path.starts_with("/v1/clusterprofiles") {
            request
        } else {
            request.header("ProjectUid", testbed.palette().project_uid())
        };
        request
            .uri(format!("{}{path}", testbed.palette_url()))
            .header("ApiKey", testbed.palette_api_key())
            .header("content-type", "application/json")
    } else {
        let key = Vec::from_iter(testbed.maas_api_key().split(':'));
        // The simulator compares the timestamp with the real time.
        let authorization = format!(
            "OAuth oauth_version=\"1.0\", oauth_signature_method=\"PLAINTEXT\", oauth_consumer_key=\"{}\", \
             oauth_token=\"{}\", oauth_signature=\"%26{}\", oauth_nonce=\"{nonce}\", oauth_timestamp=\"{}\"",
            key[0],
            key[1],
            key[2],
            jiff::Timestamp::now().as_second()
        );
        request
            .uri(format!(
                "{}/api/2.0/{path}",
                testbed.maas_url().trim_end_matches('/')
            ))
            .header("authorization", authorization)
            .header("content-type", "application/x-www-form-urlencoded")
    };
    request
        .body(words.next().unwrap_or_default().to_owned().into())
        .unwrap()
}

/// Panics unless every check of the scenario fails in each of its histories in `fabricated/`.
pub(crate) fn assert_every_check_can_fail<S: Scenario>() {
    let text = fs::read_to_string(folder("fabricated", S::NAME).with_extension("yaml")).unwrap();
    let histories: BTreeMap<Check, Vec<HistoryOf<S>>> =
        serde_json::from_value(read_tree(&text).unwrap().to_json()).unwrap();
    let missing = Vec::from_iter(
        Check::of(S::SCOPE).filter(|it| histories.get(it).is_none_or(Vec::is_empty)),
    );
    assert!(missing.is_empty(), "fabricate a violation of {missing:?}");

    let mut passed = Vec::new();
    for (check, histories) in &histories {
        for history in histories {
            let outcome = run_until::<S>(history, *check);
            if outcome.violations.iter().all(|it| it.check != *check) {
                passed.push(format!(
                    "{check:?} passes\n{history}\n{}",
                    outcome.log.join("\n")
                ));
            }
        }
    }
    assert!(passed.is_empty(), "\n{}", passed.join("\n\n"));
}
