//! Runs the cases that Rust, Python and Node share; see `tests/cases/README.md`.

#![allow(clippy::unwrap_used, clippy::expect_used)]

use std::{
    collections::{BTreeMap, VecDeque},
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    time::Duration,
};

use lifecycle_core::{Refusal, canonical_json};
use maas_client::{
    AnyCall, Client, Error, ErrorKind, ResponseLog, RetryPolicy,
    definition::{Answer, invoke},
};
use serde::{Deserialize, de::DeserializeOwned};
use serde_json::{Map, Value, json};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
    task::JoinHandle,
};

const SECRETS: [&str; 2] = ["token-secret", "token-key:token-secret"];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    call: String,
    #[serde(default)]
    client: Settings,
    #[serde(default)]
    args: Map<String, Value>,
    #[serde(default)]
    server: Exchanges,
    expect: Expect,
    #[serde(default)]
    only: Option<Vec<String>>,
}

#[derive(Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Settings {
    url: String,
    api_key: String,
    max_attempts: u32,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            url: "{server}/MAAS".to_owned(),
            api_key: "consumer-key:token-key:token-secret".to_owned(),
            max_attempts: 1,
        }
    }
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Exchanges {
    /// The string `"refused"`: the server refuses connections.
    Refused(String),
    Listed(Vec<Exchange>),
}

impl Default for Exchanges {
    fn default() -> Self {
        Self::Listed(Vec::new())
    }
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Exchange {
    expect: Sent,
    reply: Reply,
    #[serde(default = "once")]
    times: usize,
}

fn once() -> usize {
    1
}

type Fields = BTreeMap<String, Vec<String>>;

#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
struct Sent {
    method: String,
    path: String,
    #[serde(default)]
    query: Fields,
    #[serde(default)]
    form: Fields,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Reply {
    recording: Option<String>,
    status: Option<u16>,
    headers: BTreeMap<String, String>,
    body: Value,
    close: bool,
    cut: Option<usize>,
}

#[derive(Deserialize)]
#[serde(default, deny_unknown_fields)]
#[derive(Default)]
struct Expect {
    value: Option<Value>,
    #[serde(rename = "null")]
    nothing: bool,
    contains: Option<Value>,
    length: Option<usize>,
    response: Option<Value>,
    error: Option<Map<String, Value>>,
}

fn tests_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).to_owned()
}

fn load_cases() -> Vec<(String, Case)> {
    let mut paths: Vec<_> = std::fs::read_dir(tests_dir().join("cases"))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| {
            path.extension()
                .is_some_and(|extension| extension == "json")
        })
        .collect();
    paths.sort();
    let read = |path: &PathBuf| -> Vec<Case> {
        serde_json::from_str(&std::fs::read_to_string(path).unwrap())
            .unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    };
    paths
        .iter()
        .flat_map(|path| {
            let file = path.file_stem().unwrap().to_string_lossy().into_owned();
            read(path).into_iter().map(move |case| (file.clone(), case))
        })
        .collect()
}

impl Reply {
    /// Status, headers and body.
    fn parts(&self) -> (u16, BTreeMap<String, String>, Vec<u8>) {
        let Some(recording) = &self.recording else {
            let body = match &self.body {
                Value::Null => String::new(),
                Value::String(text) => text.clone(),
                other => other.to_string(),
            };
            return (
                self.status.unwrap_or(200),
                self.headers.clone(),
                body.into_bytes(),
            );
        };
        let path = tests_dir().join(format!("recordings/maas-3.7.3/{recording}.json"));
        let recorded: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
        let response = &recorded["response"];
        let headers = ["content-type", "retry-after"]
            .into_iter()
            .filter_map(|name| {
                Some((
                    name.to_owned(),
                    response["headers"].get(name)?.as_str()?.to_owned(),
                ))
            })
            .collect();
        assert!(
            response.get("base64").is_none(),
            "{recording}: no case needs bytes that are not text"
        );
        let body = match response.get("json") {
            Some(json) => json.to_string(),
            None => response["text"].as_str().unwrap_or_default().to_owned(),
        };
        let status = u16::try_from(response["status"].as_u64().unwrap()).unwrap();
        (status, headers, body.into_bytes())
    }
}

/// A mock server that responds to the expected requests in order, and records mismatches.
struct MockServer {
    origin: String,
    pending: Arc<Mutex<VecDeque<Exchange>>>,
    faults: Arc<Mutex<Vec<String>>>,
    task: JoinHandle<()>,
}

impl MockServer {
    async fn start(exchanges: &[Exchange]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let pending: VecDeque<_> = exchanges
            .iter()
            .flat_map(|exchange| std::iter::repeat_n(exchange.clone(), exchange.times))
            .collect();
        let (pending, faults) = (
            Arc::new(Mutex::new(pending)),
            Arc::new(Mutex::new(Vec::new())),
        );
        let (expected, wrong, own) = (Arc::clone(&pending), Arc::clone(&faults), origin.clone());
        let task = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let (expected, wrong, own) =
                    (Arc::clone(&expected), Arc::clone(&wrong), own.clone());
                tokio::spawn(async move { serve_request(stream, &expected, &wrong, &own).await });
            }
        });
        Self {
            origin,
            pending,
            faults,
            task,
        }
    }
}

/// Returns the next expected exchange. Version requests are always allowed, because version-dependent calls send them.
fn next_exchange(sent: &Sent, pending: &mut VecDeque<Exchange>) -> Option<Exchange> {
    let of_version = |sent: &Sent| sent.path.ends_with("/version/");
    if !of_version(sent) || pending.front().is_some_and(|next| of_version(&next.expect)) {
        return pending.pop_front();
    }
    let body = json!({"version": "3.7.3", "subversion": "", "capabilities": []});
    Some(Exchange {
        expect: sent.clone(),
        reply: Reply {
            body,
            ..Reply::default()
        },
        times: 1,
    })
}

/// Serves one request, then closes the connection.
async fn serve_request(
    mut stream: TcpStream,
    pending: &Mutex<VecDeque<Exchange>>,
    faults: &Mutex<Vec<String>>,
    origin: &str,
) {
    let Some((sent, authorization)) = read_request(&mut stream).await else {
        return;
    };
    let next = next_exchange(&sent, &mut pending.lock().unwrap());
    let Some(exchange) = next else {
        faults
            .lock()
            .unwrap()
            .push(format!("nothing more was expected, but {sent:?} came"));
        return;
    };
    if sent != exchange.expect {
        faults
            .lock()
            .unwrap()
            .push(format!("{sent:?} came instead of {:?}", exchange.expect));
    }
    let signed =
        authorization.starts_with("OAuth ") && authorization.contains("oauth_token=\"token-key\"");
    if !signed && !sent.path.ends_with("/version/") {
        faults
            .lock()
            .unwrap()
            .push(format!("not signed with the key: {authorization}"));
    }
    if exchange.reply.close {
        return;
    }
    let (status, headers, body) = exchange.reply.parts();
    let mut head = format!("HTTP/1.1 {status} Reason\r\nconnection: close\r\n");
    if status != 204 {
        head.push_str(&format!("content-length: {}\r\n", body.len()));
    }
    for (name, value) in headers {
        head.push_str(&format!(
            "{name}: {}\r\n",
            value.replace("{server}", origin)
        ));
    }
    let shown = exchange.reply.cut.unwrap_or(body.len()).min(body.len());
    let _ = stream.write_all(format!("{head}\r\n").as_bytes()).await;
    let _ = stream.write_all(&body[..shown]).await;
    let _ = stream.shutdown().await;
}

async fn read_request(stream: &mut TcpStream) -> Option<(Sent, String)> {
    let mut bytes = Vec::new();
    let end = loop {
        if let Some(at) = bytes.windows(4).position(|window| window == b"\r\n\r\n") {
            break at;
        }
        if stream.read_buf(&mut bytes).await.ok()? == 0 {
            return None;
        }
    };
    let head = String::from_utf8(bytes[..end].to_vec()).unwrap();
    let header = |name: &str| {
        head.lines()
            .filter_map(|line| line.split_once(':'))
            .find(|(found, _)| found.eq_ignore_ascii_case(name))
            .map(|(_, value)| value.trim().to_owned())
            .unwrap_or_default()
    };
    let length: usize = header("content-length").parse().unwrap_or(0);
    while bytes.len() < end + 4 + length {
        if stream.read_buf(&mut bytes).await.ok()? == 0 {
            return None;
        }
    }
    let mut line = head.lines().next()?.split(' ');
    let (method, target) = (line.next()?.to_owned(), line.next()?);
    let url = url::Url::parse(&format!("http://h{target}")).unwrap();
    let fields = |pairs: url::form_urlencoded::Parse<'_>| {
        let mut fields = Fields::new();
        for (name, value) in pairs {
            fields
                .entry(name.into_owned())
                .or_default()
                .push(value.into_owned());
        }
        fields
    };
    let sent = Sent {
        method,
        path: url.path().to_owned(),
        query: fields(url.query_pairs()),
        form: fields(url::form_urlencoded::parse(
            &bytes[end + 4..end + 4 + length],
        )),
    };
    Some((sent, header("authorization")))
}

/// Converts a user-facing call name to its class and method: `machines.list` becomes `Machines.list`.
fn qualified_method_name(name: &str) -> String {
    let (accessor, function) = name
        .split_once('.')
        .map_or((None, name), |(accessor, function)| {
            (Some(accessor), function)
        });
    let class = match accessor {
        Some(_) => {
            maas_client::CALLS
                .iter()
                .find(|block| block.accessor == accessor)
                .unwrap_or_else(|| panic!("there is nothing called {name}"))
                .class
        }
        None => "Client",
    };
    format!("{class}.{function}")
}

/// Makes the call and returns its result as JSON.
async fn call_client(maas: &Client, name: &str, args: Map<String, Value>) -> Result<Value, Error> {
    let name = name.strip_prefix("maas.").unwrap();
    if name == "call" {
        return call_raw_endpoint(maas, args).await;
    }
    Ok(
        match invoke(maas.clone(), &qualified_method_name(name), args.into()).await? {
            Answer::Value(text) => serde_json::from_str(&text).unwrap(),
            Answer::Elements { items, .. } => items
                .iter()
                .map(|item| serde_json::from_str::<Value>(item).unwrap())
                .collect(),
        },
    )
}

async fn call_raw_endpoint(maas: &Client, mut args: Map<String, Value>) -> Result<Value, Error> {
    let mut text = |name: &str| match args.remove(name) {
        Some(Value::String(text)) => text,
        other => panic!("{name} is {other:?}"),
    };
    let (method, path) = (text("method").parse().unwrap(), text("path"));
    let content: AnyCall = serde_json::from_value(args.into())
        .map_err(|error| Error::invalid_input(error.to_string()))?;
    let (query, body) = content.into_parts()?;
    let response = maas.call(method, &path, &query, body).await?;
    let body = response.body();
    Ok(json!({
        "status": response.status().as_u16(),
        "json": serde_json::from_slice::<Value>(body).ok(),
        "text": String::from_utf8(body.to_vec()).unwrap(),
    }))
}

fn refusal_to_error(refusal: Refusal) -> Error {
    let error = Error::refused(refusal.code.as_str(), &refusal.message)
        .with_retry_after(refusal.retry_after_ms.map(Duration::from_millis))
        .with_details(refusal.args.into_iter().collect());
    if refusal.hint.is_empty() {
        error
    } else {
        error.with_hint(&refusal.hint)
    }
}

/// Calls an engine function, and returns its result as canonical JSON.
fn call_engine(name: &str, args: &Map<String, Value>) -> Result<String, Error> {
    fn parse_argument<T: DeserializeOwned>(
        args: &Map<String, Value>,
        name: &str,
    ) -> Result<T, Error> {
        let value = &args[name];
        serde_json::from_value(value.clone()).map_err(|error| {
            lifecycle_core::unknown_field::<T>(value).map_or_else(
                || Error::invalid_input(format!("{name}: {error}")),
                refusal_to_error,
            )
        })
    }
    let written = match name {
        "lifecycle.validate" => {
            canonical_json(&lifecycle_core::validate(&parse_argument(args, "desired")?))
        }
        "lifecycle.admit" => {
            let admission = lifecycle_core::admit(
                &parse_argument(args, "request")?,
                &parse_argument(args, "world")?,
            );
            canonical_json(&admission.map_err(refusal_to_error)?)
        }
        "lifecycle.decide" => {
            canonical_json(&lifecycle_core::decide(&parse_argument(args, "world")?))
        }
        "lifecycle.preview" => {
            let request = args
                .get("request")
                .map(|_| parse_argument(args, "request"))
                .transpose()?;
            let options = args
                .get("options")
                .map(|_| parse_argument(args, "options"))
                .transpose()?;
            canonical_json(&lifecycle_core::preview(
                &parse_argument(args, "world")?,
                request.as_ref(),
                &options.unwrap_or_default(),
            ))
        }
        "lifecycle.plan_network" => canonical_json(&lifecycle_core::plan_network(&parse_argument(
            args, "input",
        )?)),
        "lifecycle.rebuilds" => canonical_json(&lifecycle_core::spec::rebuilds(
            &parse_argument(args, "before")?,
            &parse_argument(args, "after")?,
        )),
        other => panic!("no such function: {other}"),
    };
    Ok(written.unwrap())
}

fn assert_contains(found: &Value, expected: &Value, path: &str) {
    match expected {
        Value::Object(fields) => {
            for (name, field) in fields {
                let found = found
                    .get(name)
                    .unwrap_or_else(|| panic!("{path}.{name} is missing"));
                assert_contains(found, field, &format!("{path}.{name}"));
            }
        }
        Value::Array(elements) => {
            assert_eq!(
                found.as_array().map(Vec::len),
                Some(elements.len()),
                "{path}: {found}"
            );
            for (index, element) in elements.iter().enumerate() {
                assert_contains(&found[index], element, &format!("{path}[{index}]"));
            }
        }
        _ => assert_eq!(found, expected, "{path}"),
    }
}

fn assert_error(error: &Error, mut expected: Map<String, Value>) {
    let texts = match expected.remove("message_contains") {
        Some(Value::Array(texts)) => texts,
        Some(text) => vec![text],
        None => Vec::new(),
    };
    for text in texts {
        assert!(
            error.to_string().contains(text.as_str().unwrap()),
            "{text} is not in {error}"
        );
    }
    let found = json!({
        "code": error.code(),
        "status": error.status(),
        "operation": error.operation(),
        "attempts": error.attempts(),
        "server_code": error.server_code(),
        "retryable": error.is_retryable(),
        "retry_after_ms": error.retry_after().map(|after| u64::try_from(after.as_millis()).unwrap()),
        "fields": error.fields(),
        "details": error.details(),
    });
    assert_contains(&found, &Value::Object(expected), "error");
    let mut printed = format!("{error} {error:?}");
    let mut source = std::error::Error::source(error);
    while let Some(cause) = source {
        printed.push_str(&format!(" {cause} {cause:?}"));
        source = cause.source();
    }
    for secret in SECRETS {
        assert!(!printed.contains(secret), "a secret is in the error");
    }
}

fn assert_outcome(expect: Expect, result: Result<Value, Error>) {
    match (expect.error, result) {
        (Some(expected), Err(error)) => assert_error(&error, expected),
        (Some(expected), Ok(found)) => panic!("it must fail with {expected:?}, and gave {found}"),
        (None, Err(error)) => panic!("{error}"),
        (None, Ok(found)) => {
            if let Some(value) = expect.value {
                assert_eq!(found.to_string(), value.to_string());
            }
            if expect.nothing {
                assert_eq!(found, Value::Null);
            }
            if let Some(expected) = expect.contains {
                assert_contains(&found, &expected, "$");
            }
            if let Some(length) = expect.length {
                assert_eq!(found.as_array().map(Vec::len), Some(length));
            }
        }
    }
}

async fn run_case(case: Case) {
    if case.call.starts_with("lifecycle.") {
        // Results are compared as text, so they must be canonical JSON.
        let result = call_engine(&case.call, &case.args).map(|text| {
            let value: Value = serde_json::from_str(&text).unwrap();
            assert_eq!(value.to_string(), text, "not canonical");
            value
        });
        return assert_outcome(case.expect, result);
    }
    let (exchanges, refused) = match case.server {
        Exchanges::Refused(word) => {
            assert_eq!(word, "refused");
            (Vec::new(), true)
        }
        Exchanges::Listed(exchanges) => (exchanges, false),
    };
    let server = MockServer::start(&exchanges).await;
    if refused {
        server.task.abort();
        // The port is free once the task, which owns the listener, is gone.
        while !server.task.is_finished() {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    }
    let client = async {
        Client::builder(case.client.url.replace("{server}", &server.origin))
            .api_key(case.client.api_key.parse()?)
            .retry(RetryPolicy::default().max_attempts(case.client.max_attempts))
            .build()
    };
    let log = ResponseLog::default();
    let result = async {
        let client = client.await?.with_response_log(log.clone());
        if case.call == "maas.client" {
            return Ok(Value::Null);
        }
        call_client(&client, &case.call, case.args).await
    }
    .await;
    let faults = std::mem::take(&mut *server.faults.lock().unwrap());
    assert!(faults.is_empty(), "{faults:?}");
    if let Some(expected) = &case.expect.response {
        let head = log.last().expect("there was no answer");
        let found = json!({
            "operation": head.operation,
            "status": head.status,
            "headers": head.headers,
            "attempts": head.attempts,
        });
        assert_contains(&found, expected, "response");
    }
    assert_outcome(case.expect, result);
    assert!(
        server.pending.lock().unwrap().is_empty(),
        "expected requests did not come"
    );
    server.task.abort();
}

#[tokio::test]
async fn all_shared_cases_pass() {
    let mut failed = Vec::new();
    let mut count = 0;
    for (file, case) in load_cases() {
        if case
            .only
            .as_ref()
            .is_some_and(|only| !only.iter().any(|language| language == "rust"))
        {
            continue;
        }
        count += 1;
        let name = format!("{file}: {}", case.name);
        if tokio::spawn(run_case(case)).await.is_err() {
            failed.push(name);
        }
    }
    assert!(
        failed.is_empty(),
        "{} of {count} cases failed: {failed:#?}",
        failed.len()
    );
}

#[test]
fn case_parser_rejects_unknown_keys_at_every_level() {
    let case = json!({
        "name": "n", "call": "maas.zone.list", "client": {"max_attempts": 1},
        "server": [{"expect": {"method": "GET", "path": "/"}, "reply": {"status": 200}}],
        "expect": {"null": true},
    });
    assert!(serde_json::from_value::<Case>(case.clone()).is_ok());
    for place in [
        "",
        "/client",
        "/server/0",
        "/server/0/expect",
        "/server/0/reply",
        "/expect",
    ] {
        let mut wrong = case.clone();
        wrong.pointer_mut(place).unwrap()["nul"] = true.into();
        assert!(serde_json::from_value::<Case>(wrong).is_err(), "{place}");
    }
}

#[test]
fn cases_have_unique_names_and_cover_the_error_kinds() {
    let cases = load_cases();
    let mut names: Vec<_> = cases.iter().map(|(_, case)| case.name.as_str()).collect();
    names.sort_unstable();
    for pair in names.windows(2) {
        assert_ne!(pair[0], pair[1]);
    }
    assert!(names.len() >= 60, "{} cases", names.len());
    // The cases must cover every error kind that a MAAS client with default settings can return.
    let covered: Vec<_> = cases
        .iter()
        .filter_map(|(_, case)| case.expect.error.as_ref()?.get("code")?.as_str())
        .collect();
    let exempt_kinds = [
        ErrorKind::Scope,
        ErrorKind::TooLarge,
        ErrorKind::Tls,
        ErrorKind::ClockSkew,
        ErrorKind::ServerTooOld,
        ErrorKind::Cancelled,
        ErrorKind::Refused,
        ErrorKind::Internal,
    ];
    for kind in ErrorKind::ALL
        .iter()
        .filter(|kind| !exempt_kinds.contains(kind))
    {
        assert!(covered.contains(&kind.code()), "no case ends with {kind}");
    }
}
