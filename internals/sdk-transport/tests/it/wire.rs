//! Tests the request loop over real sockets.

#![allow(clippy::unwrap_used, clippy::expect_used)]

use std::{
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
    time::Duration,
};

use async_trait::async_trait;
use bytes::Bytes;
use http::{Request, Response, header};
use sdk_transport::{
    Call, ChangeLog, ClientOptions, Clock, Error, ErrorKind, Failure, HttpClient, Proxy, Redactor,
    ResponseLog, RetryPolicy, Retryability, Secret, Service, url::parse_base,
};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpListener,
};
use wiremock::{
    Mock, MockServer, ResponseTemplate,
    matchers::{any, header_exists, method, path},
};

const SECRET: &str = "s3cret-t0ken";

/// Signs each request with a counter, so that tests can detect a reused signature.
#[derive(Default)]
struct NonceService(AtomicU32);

#[async_trait]
impl Service for NonceService {
    async fn authorize(&self, request: &mut Request<Bytes>) -> Result<(), Error> {
        let nonce = self.0.fetch_add(1, Ordering::SeqCst);
        request
            .headers_mut()
            .insert("x-nonce", nonce.to_string().parse().unwrap());
        request
            .headers_mut()
            .insert(header::AUTHORIZATION, SECRET.parse().unwrap());
        Ok(())
    }

    fn failure(&self, _: &Call, response: &Response<Bytes>) -> Failure {
        let text = String::from_utf8_lossy(response.body()).into_owned();
        let (kind, retry) = match response.status().as_u16() {
            401 => (ErrorKind::Unauthorized, Retryability::Mended),
            404 => (ErrorKind::NotFound, Retryability::Never),
            429 | 503 => (ErrorKind::Unavailable, Retryability::NotCarriedOut),
            500 => (ErrorKind::ServerError, Retryability::Never),
            _ => (ErrorKind::ServerError, Retryability::Unknown),
        };
        let mut failure = Failure::new(kind, text);
        failure.retry = retry;
        failure
    }
}

fn client_with_options(base: &str, change: impl FnOnce(&mut ClientOptions)) -> HttpClient {
    let mut options = ClientOptions::default();
    // A manual clock skips the retry delays, which keeps the tests fast.
    options.wall_clock = Clock::manual(jiff::Timestamp::now());
    options.timeout = Some(Duration::from_secs(5));
    change(&mut options);
    let client = HttpClient::new(
        Arc::new(NonceService::default()),
        &parse_base(base).unwrap(),
        Redactor::new(),
        options,
    )
    .unwrap();
    client.learn_secret(&Secret::from(SECRET));
    client
}

fn default_client(base: &str) -> HttpClient {
    client_with_options(base, |_| {})
}

fn test_call(verb: &str, url: &str) -> Call {
    let request = Request::builder()
        .method(verb)
        .uri(url)
        .body(Bytes::new())
        .unwrap();
    Call::new("thing.do", "/thing", request)
}

/// Starts a server that sends the next response on each connection, then closes the connection.
async fn scripted_server(answers: Vec<&'static [u8]>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        for answer in answers {
            let (mut socket, _) = listener.accept().await.unwrap();
            let mut request = [0; 4096];
            let _ = socket.read(&mut request).await;
            socket.write_all(answer).await.unwrap();
        }
    });
    format!("http://{address}/")
}

/// Starts a server that sends `answer`, then repeats `drip` every 20 ms without closing the connection.
async fn endless_server(answer: &'static [u8], drip: &'static [u8]) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        loop {
            let (mut socket, _) = listener.accept().await.unwrap();
            tokio::spawn(async move {
                let _ = socket.read(&mut [0; 4096]).await;
                let mut next = answer;
                while socket.write_all(next).await.is_ok() {
                    tokio::time::sleep(Duration::from_millis(20)).await;
                    next = drip;
                }
            });
        }
    });
    format!("http://{address}/")
}

/// Panics if the future takes longer than 20 seconds.
async fn with_deadline<T>(call: impl Future<Output = T>) -> T {
    let limit = Duration::from_secs(20);
    tokio::time::timeout(limit, call).await.expect("it hangs")
}

#[tokio::test]
async fn each_attempt_is_signed_afresh_and_retry_after_is_honoured() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(503).insert_header("retry-after", "7"))
        .up_to_n_times(2)
        .mount(&server)
        .await;
    Mock::given(method("POST"))
        .and(path("/thing"))
        .respond_with(ResponseTemplate::new(200).set_body_string("done"))
        .mount(&server)
        .await;
    let start = jiff::Timestamp::now();
    let clock = Clock::manual(start);
    let client = client_with_options(&server.uri(), |options| options.wall_clock = clock.clone());
    let response = client
        .execute(&test_call("POST", &format!("{}/thing", server.uri())))
        .await
        .unwrap();
    assert_eq!(response.body(), "done");
    let nonces: Vec<_> = server
        .received_requests()
        .await
        .unwrap()
        .iter()
        .map(|request| request.headers["x-nonce"].to_str().unwrap().to_owned())
        .collect();
    assert_eq!(nonces, ["0", "1", "2"]);
    assert!(clock.since(start) >= Duration::from_secs(14));
}

#[tokio::test]
async fn unavailable_server_is_retried_then_reported_with_a_hint() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(503))
        .mount(&server)
        .await;
    let call = test_call("GET", &format!("{}/thing", server.uri()));
    let error = default_client(&server.uri())
        .execute(&call)
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.is_retryable(), error.attempts()),
        (ErrorKind::Unavailable, true, 4)
    );
    assert_eq!(
        error.hint(),
        Some("wait for the server to become available, then try again")
    );
}

#[tokio::test]
async fn a_redirect_is_an_error_that_names_its_target() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(
            ResponseTemplate::new(301).insert_header("location", "https://maas.example:5443/MAAS/"),
        )
        .expect(1)
        .mount(&server)
        .await;
    let error = default_client(&server.uri())
        .execute(&test_call("POST", &format!("{}/thing", server.uri())))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Redirected);
    assert!(
        error
            .to_string()
            .contains("https://maas.example:5443/MAAS/"),
        "{error}"
    );
}

#[tokio::test]
async fn post_is_not_retried_after_connection_loss() {
    let base = scripted_server(vec![b""]).await;
    let error = default_client(&base)
        .execute(&test_call("POST", &format!("{base}thing")))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::OutcomeUnknown);
    assert_eq!(error.attempts(), 1);
    assert!(!error.is_retryable());
}

#[tokio::test]
async fn get_with_truncated_response_is_retried() {
    let base = scripted_server(vec![
        b"HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\n[1,",
        b"HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\n[1,2]",
    ])
    .await;
    let list = default_client(&base)
        .elements::<u32>(&test_call("GET", &format!("{base}thing")))
        .await
        .unwrap();
    assert_eq!(list.into_items(), [1, 2]);
}

#[tokio::test]
async fn post_with_truncated_response_has_unknown_outcome() {
    let base = scripted_server(vec![b"HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\n[1,"]).await;
    let error = default_client(&base)
        .execute(&test_call("POST", &format!("{base}thing")))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::OutcomeUnknown);
}

#[tokio::test]
async fn delete_succeeds_if_retry_after_lost_response_returns_404() {
    let base = scripted_server(vec![
        b"",
        b"HTTP/1.1 404 Not Found\r\ncontent-length: 0\r\n\r\n",
    ])
    .await;
    let response = default_client(&base)
        .execute(&test_call("DELETE", &format!("{base}thing")))
        .await
        .unwrap();
    assert_eq!(response.status(), 204);
    let base = scripted_server(vec![b"HTTP/1.1 404 Not Found\r\ncontent-length: 0\r\n\r\n"]).await;
    let error = default_client(&base)
        .execute(&test_call("DELETE", &format!("{base}thing")))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

#[tokio::test]
async fn refused_connection_is_retried_then_reported_as_connect_error() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let base = format!("http://{}/", listener.local_addr().unwrap());
    drop(listener);
    let error = default_client(&base)
        .execute(&test_call("POST", &format!("{base}thing")))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Connect);
    assert_eq!(error.attempts(), 4);
    assert!(error.hint().unwrap().contains("URL"));
}

#[tokio::test]
async fn unresponsive_server_causes_timeout_for_get_and_unknown_outcome_for_post() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200).set_delay(Duration::from_secs(60)))
        .mount(&server)
        .await;
    let url = format!("{}/thing", server.uri());
    let client = default_client(&server.uri()).with_timeout(Duration::from_millis(50));
    let error = client.execute(&test_call("GET", &url)).await.unwrap_err();
    assert_eq!((error.kind(), error.attempts()), (ErrorKind::Timeout, 4));
    let error = client.execute(&test_call("POST", &url)).await.unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::OutcomeUnknown, 1)
    );
}

#[tokio::test]
async fn error_with_endless_body_is_classified_by_status() {
    let base = endless_server(
        b"HTTP/1.1 500 Internal Server Error\r\ncontent-length: 99999\r\n\r\n{",
        b" ",
    )
    .await;
    let client = default_client(&base).with_timeout(Duration::from_millis(200));
    let call = test_call("GET", &format!("{base}thing"));
    let error = with_deadline(client.elements::<u32>(&call))
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.status()),
        (ErrorKind::ServerError, Some(500))
    );
    let error = with_deadline(client.execute(&call)).await.unwrap_err();
    assert_eq!(
        (error.kind(), error.status()),
        (ErrorKind::ServerError, Some(500))
    );
}

#[tokio::test]
async fn streamed_list_has_idle_and_total_timeouts() {
    let head = b"HTTP/1.1 200 OK\r\ncontent-length: 99999\r\n\r\n[1";
    for (drip, said) in [
        (
            b"".as_slice(),
            "timed out: the server sent no data for 200ms",
        ),
        (b" ", "timed out after 1.2s waiting for a complete response"),
    ] {
        let base = endless_server(head, drip).await;
        let client = client_with_options(&base, |options| options.retry = RetryPolicy::never())
            .with_timeout(Duration::from_millis(200));
        let call = test_call("GET", &format!("{base}thing"));
        let error = with_deadline(client.elements::<u32>(&call))
            .await
            .unwrap_err();
        assert_eq!((error.kind(), error.message()), (ErrorKind::Timeout, said));
    }
}

#[tokio::test]
async fn stalled_queue_times_out_and_names_max_in_flight() {
    let base = endless_server(b"", b"").await;
    let client = client_with_options(&base, |options| options.max_in_flight = 1);
    let call = test_call("POST", &format!("{base}thing"));
    let first = client.execute(&call);
    let impatient = client.with_timeout(Duration::from_millis(200));
    let second = async {
        tokio::time::sleep(Duration::from_millis(50)).await;
        impatient.execute(&call).await
    };
    let error = with_deadline(async {
        tokio::select! {
            biased;
            ended = first => panic!("{ended:?}"),
            refused = second => refused.unwrap_err(),
        }
    })
    .await;
    assert_eq!(error.kind(), ErrorKind::Timeout);
    assert!(error.is_retryable(), "nothing was sent: {error}");
    assert!(
        error
            .message()
            .contains("`max_in_flight` limit of 1 was reached"),
        "{error}"
    );
}

#[tokio::test]
async fn queued_calls_do_not_time_out_while_the_queue_advances() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200).set_delay(Duration::from_millis(200)))
        .mount(&server)
        .await;
    let client = client_with_options(&server.uri(), |options| options.max_in_flight = 1)
        .with_timeout(Duration::from_millis(800));
    let call = test_call("GET", &format!("{}/thing", server.uri()));
    let started = std::time::Instant::now();
    let calls = (0..7).map(|_| client.execute(&call));
    for answer in futures_util::future::join_all(calls).await {
        answer.unwrap();
    }
    assert!(started.elapsed() > Duration::from_millis(1200));
}

#[tokio::test]
async fn zero_timeout_is_rejected() {
    let base = "http://127.0.0.1:1/";
    let call = test_call("GET", base).timeout(Duration::ZERO);
    let error = default_client(base).execute(&call).await.unwrap_err();
    assert_eq!(
        error.to_string(),
        "INVALID_INPUT: thing.do: the timeout must be greater than 0"
    );
}

#[tokio::test]
async fn retried_list_discards_elements_from_the_failed_attempt() {
    let base = scripted_server(vec![
        b"HTTP/1.1 200 OK\r\ncontent-length: 99\r\n\r\n[0, {}, 7,",
        b"HTTP/1.1 200 OK\r\ncontent-length: 37\r\n\r\n[ {\"a b\": [1,\n 2.0]}, nonsense, 3   ]",
    ])
    .await;
    let call = test_call("GET", &format!("{base}thing"));
    let list = default_client(&base)
        .elements::<Value>(&call)
        .await
        .unwrap();
    let [error] = list.unreadable() else {
        panic!("{list:?}");
    };
    assert!(error.message().contains("at [1]: "), "{error}");
    assert_eq!(error.operation(), Some("thing.do"));
    assert_eq!(*list, [json!({"a b": [1, 2.0]}), json!(3)]);
}

#[tokio::test]
async fn request_is_retried_once_after_the_service_corrects_a_401() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(401))
        .expect(2)
        .mount(&server)
        .await;
    let error = default_client(&server.uri())
        .execute(&test_call("POST", &format!("{}/thing", server.uri())))
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::Unauthorized, 2)
    );
}

#[tokio::test]
async fn secrets_are_redacted_from_errors_logs_and_debug_output() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(
            ResponseTemplate::new(500)
                .insert_header("x-echo", SECRET)
                .set_body_string(format!("Expected signature: &{SECRET}")),
        )
        .mount(&server)
        .await;
    let log = ResponseLog::default();
    let client = default_client(&server.uri()).with_response_log(log.clone());
    let error = client
        .execute(&test_call("GET", &format!("{}/thing", server.uri())))
        .await
        .unwrap_err();
    for shown in [
        error.to_string(),
        format!("{error:?}"),
        error.body().unwrap().to_owned(),
        format!("{:?}", log.all()),
        format!("{client:?}"),
    ] {
        assert!(!shown.contains(SECRET), "{shown}");
    }
    assert_eq!(log.last().unwrap().status, 500);
}

#[tokio::test]
async fn credentials_are_never_sent_to_another_origin() {
    let server = MockServer::start().await;
    let other = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200))
        .expect(0)
        .mount(&other)
        .await;
    let error = default_client(&server.uri())
        .execute(&test_call("GET", &format!("{}/thing", other.uri())))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
}

#[tokio::test]
async fn a_body_over_the_limit_is_refused() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200).set_body_bytes(vec![b' '; 2000]))
        .mount(&server)
        .await;
    let client = client_with_options(&server.uri(), |options| options.limits.max_body = 1000);
    let error = client
        .execute(&test_call("GET", &format!("{}/thing", server.uri())))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::TooLarge);
}

#[tokio::test]
async fn max_in_flight_limits_concurrent_requests() {
    let server = MockServer::start().await;
    Mock::given(header_exists("user-agent"))
        .respond_with(ResponseTemplate::new(200).set_delay(Duration::from_millis(100)))
        .mount(&server)
        .await;
    let client = client_with_options(&server.uri(), |options| options.max_in_flight = 2);
    let url = format!("{}/thing", server.uri());
    let started = std::time::Instant::now();
    let calls = (0..6).map(|_| {
        let (client, url) = (client.clone(), url.clone());
        async move { client.execute(&test_call("GET", &url)).await.unwrap() }
    });
    futures_util::future::join_all(calls).await;
    assert!(started.elapsed() >= Duration::from_millis(300));
    let agent = server.received_requests().await.unwrap()[0].headers["user-agent"]
        .to_str()
        .unwrap()
        .to_owned();
    assert!(
        agent.starts_with("palette-maas/") && agent.contains("(rust)"),
        "{agent}"
    );
}

#[tokio::test]
async fn loopback_is_never_sent_through_a_proxy() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200))
        .expect(1)
        .mount(&server)
        .await;
    let client = client_with_options(&server.uri(), |options| {
        options.proxy = Proxy::Url("http://127.0.0.1:9".into());
    });
    client
        .execute(&test_call("GET", &format!("{}/thing", server.uri())))
        .await
        .unwrap();
}

/// Minimal containers have no CA certificates.
#[test]
fn plain_http_works_without_ca_certificates() {
    let run = std::process::Command::new(std::env::current_exe().unwrap())
        .args([
            "--exact",
            "wire::each_attempt_is_signed_afresh_and_retry_after_is_honoured",
        ])
        .env("SSL_CERT_FILE", "/nonexistent")
        .env("SSL_CERT_DIR", "/nonexistent")
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&run.stdout);
    assert!(run.status.success() && said.contains("1 passed"), "{said}");
}

#[tokio::test]
async fn request_to_a_non_loopback_host_uses_the_proxy() {
    let proxy = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200).set_body_string("by proxy"))
        .expect(1)
        .mount(&proxy)
        .await;
    let client = client_with_options("http://maas.invalid/", |options| {
        options.proxy = Proxy::Url(proxy.uri());
    });
    let response = client
        .execute(&test_call("GET", "http://maas.invalid/thing"))
        .await
        .unwrap();
    assert_eq!(response.body(), "by proxy");
}

#[tokio::test]
async fn post_with_undecodable_response_has_unknown_outcome() {
    let server = MockServer::start().await;
    Mock::given(any())
        .respond_with(ResponseTemplate::new(201).set_body_string("<html>"))
        .mount(&server)
        .await;
    let url = format!("{}/thing", server.uri());
    let error = default_client(&server.uri())
        .json::<u32>(&test_call("POST", &url))
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.status()),
        (ErrorKind::OutcomeUnknown, Some(201))
    );
    let error = default_client(&server.uri())
        .json::<u32>(&test_call("GET", &url))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Decode);
    assert!(error.message().contains("web page"), "{error}");
    let evidence = format!("; server: {}", server.uri());
    assert!(error.to_string().contains(&evidence), "{error}");
    let small = client_with_options(&server.uri(), |options| options.limits.max_body = 3);
    let error = small.execute(&test_call("POST", &url)).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::OutcomeUnknown);
}

#[tokio::test]
async fn wrong_url_scheme_is_detected_from_the_response() {
    // A TLS server responds to plain HTTP with either a TLS alert or an HTTP error message.
    let alert: &[u8] = &[0x15, 3, 3, 0, 2, 2, 10];
    for answer in [
        alert,
        b"HTTP/1.1 400 Bad Request\r\ncontent-length: 59\r\n\r\n<p>The plain HTTP request was sent to HTTPS port</p>       ",
        b"HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n",
    ] {
        let base = scripted_server(vec![answer; 4]).await;
        let error = default_client(&base)
            .execute(&test_call("GET", &format!("{base}thing")))
            .await
            .unwrap_err();
        let hint = error.hint().unwrap_or_default();
        assert!(hint.contains("`https://`"), "{error:?}");
    }
    let base = scripted_server(vec![b"HTTP/1.1 400 Bad Request\r\n\r\n"; 4]).await;
    let tls = base.replace("http://", "https://");
    let error = default_client(&tls)
        .execute(&test_call("GET", &format!("{tls}thing")))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Tls, "{error:?}");
    assert!(error.hint().unwrap().contains("`http://`"), "{error:?}");
}

#[tokio::test]
async fn change_log_reports_completed_and_pending_requests_of_a_dropped_call() {
    let server = MockServer::start().await;
    for (at, status, delay) in [("/done", 200, 0), ("/refused", 404, 0), ("/slow", 200, 60)] {
        let answer = ResponseTemplate::new(status).set_delay(Duration::from_secs(delay));
        Mock::given(path(at))
            .respond_with(answer)
            .mount(&server)
            .await;
    }
    let log = ChangeLog::default();
    let client = default_client(&server.uri()).with_change_log(log.clone());
    let named = |verb: &str, at: &str| {
        let request = test_call(verb, &format!("{}/{at}", server.uri())).request;
        Call::new(format!("thing.{at}"), format!("/{at}"), request)
    };
    client.execute(&named("GET", "done")).await.unwrap();
    client
        .execute(&named("POST", "done").reads(true))
        .await
        .unwrap();
    client.execute(&named("PUT", "refused")).await.unwrap_err();
    assert!(log.interrupt("thing.make").is_none(), "nothing was changed");

    let log = ChangeLog::default();
    let client = self::default_client(&server.uri()).with_change_log(log.clone());
    client.execute(&named("POST", "done")).await.unwrap();
    let slow = named("POST", "slow");
    let dropped = tokio::time::timeout(Duration::from_millis(200), client.execute(&slow)).await;
    assert!(dropped.is_err());
    assert_eq!(log.carried_out(), ["thing.done"]);
    assert_eq!(log.unanswered(), ["thing.slow"]);
    let left = log.interrupt("thing.make").unwrap();
    assert_eq!(
        left.to_string(),
        "OUTCOME_UNKNOWN: thing.make: interrupted; completed: thing.done; may have taken effect: thing.slow"
    );
    assert_eq!(
        left.details(),
        Some(&json!({"carried_out": ["thing.done"], "unanswered": ["thing.slow"]}))
    );
    // After the interruption, only reads are sent, so the reported changes remain accurate.
    let error = client.execute(&named("POST", "done")).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Cancelled);
    client.execute(&named("GET", "done")).await.unwrap();
    assert_eq!(log.carried_out().len(), 1);
}

fn client_behind(proxy: &str, base: &str) -> Result<HttpClient, Error> {
    let variables = [("all_proxy".to_owned(), proxy.to_owned())];
    let mut options = ClientOptions::default();
    options.retry = RetryPolicy::never();
    options.tls = options.tls.danger_accept_any_certificate();
    sdk_transport::environment::Environment::new(variables.into()).within(|| {
        HttpClient::new(
            Arc::new(NonceService::default()),
            &parse_base(base)?,
            Redactor::new(),
            options,
        )
    })
}

#[tokio::test]
async fn proxy_gets_its_credentials_as_typed() {
    use base64::Engine;

    let (proxy, url) = (MockServer::start().await, "http://maas.invalid/");
    Mock::given(any())
        .respond_with(ResponseTemplate::new(200))
        .mount(&proxy)
        .await;
    let punctuation = (' '..='~').filter(|it| !it.is_alphanumeric());
    for typed in punctuation
        .map(|it| format!("OFFICE\\pat:plum{it}tree"))
        .chain(["pat:a%40b".to_owned()])
    {
        let client = client_behind(&format!("http://{typed}@{}", proxy.address()), url).unwrap();
        client.execute(&test_call("GET", url)).await.unwrap();

        let request = proxy.received_requests().await.unwrap().pop().unwrap();
        let expected = base64::prelude::BASE64_STANDARD.encode(typed.replace("%40", "@"));
        assert_eq!(
            request.headers["proxy-authorization"],
            format!("Basic {expected}"),
            "{typed}"
        );
    }
}

#[test]
fn invalid_proxy_variable_is_an_error_where_it_applies() {
    for proxy in [
        "ftp://pat:plum@proxy",
        "http://pat:plum",
        "http://proxy:99999",
        "http:/proxy",
        "\"proxy\"",
        "a b",
    ] {
        let error = client_behind(proxy, "http://maas.invalid/")
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("all_proxy") && !error.contains("plum"),
            "{error}"
        );
        assert!(
            client_behind(proxy, "http://localhost/")
                .unwrap()
                .proxy()
                .is_none()
        );
    }
}

#[tokio::test]
async fn failure_of_a_proxy_names_it_without_its_password() {
    let responses: [(&[u8], &str); 4] = [
        (b"HTTP/1.1 403 -\r\ncontent-length: 0\r\n\r\n", "NO_PROXY"),
        (
            b"HTTP/1.1 407 -\r\ncontent-length: 0\r\n\r\n",
            "rejected the login",
        ),
        (b"HTTP/1.1 503 -\r\ncontent-length: 0\r\n\r\n", "NO_PROXY"),
        (b"", "all_proxy"),
    ];
    for (method, url) in [
        ("GET", "http://maas.invalid/"),
        ("POST", "http://maas.invalid/"),
        ("GET", "https://maas.invalid/"),
    ] {
        for (response, expected) in responses {
            let proxy = scripted_server(vec![response]).await;
            let client = client_behind(&proxy.replace("//", "//pat:plum@"), url).unwrap();

            // The second request finds the proxy down.
            for expected in [expected, "all_proxy"] {
                let error = client
                    .execute(&test_call(method, url))
                    .await
                    .unwrap_err()
                    .to_string();
                assert!(
                    error.contains(proxy.trim_end_matches('/')) && error.contains(expected),
                    "{error}"
                );
                assert!(!error.contains("plum"), "{error}");
            }
        }
    }
}

#[tokio::test]
async fn timeout_of_a_command_replaces_that_of_the_client() {
    let url = endless_server(b"", b"").await;
    let client = sdk_transport::request_timeout::scope(Some(Duration::from_millis(20)), async {
        default_client(&url)
    })
    .await;
    for method in ["GET", "POST"] {
        let error = client.execute(&test_call(method, &url)).await.unwrap_err();
        assert!(error.message().contains("after 20"), "{error}");
        assert!(
            error
                .suggestions()
                .any(|it| *it == sdk_transport::Suggestion::RaiseRequestTimeout)
        );
    }
}
