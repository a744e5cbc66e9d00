//! Secret redaction with the real HTTP transport, against a loopback server that echoes requests or disconnects.

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
};

use super::{
    SECRET_MARKER, TRACES, maas, palette,
    shown::{assert_error_redacted, assert_no_secret},
};

#[derive(Clone, Copy, Debug)]
enum ServerBehavior {
    /// A complete response with this status.
    Complete(u16),
    /// The headers and half of the body.
    TruncatedBody(u16),
    /// Bytes that are not an HTTP response.
    InvalidHttp,
    /// The connection closes without a response.
    Closed,
}

async fn serve_connection(mut stream: TcpStream, end: ServerBehavior) -> std::io::Result<()> {
    let mut received = Vec::new();
    let mut piece = [0; 65_536];
    // Read the whole request. If the client disconnects early, echoing only a part is harmless.
    let mut read = stream.read(&mut piece).await?;
    while read > 0 {
        received.extend_from_slice(&piece[..read]);
        let text = String::from_utf8_lossy(&received).to_ascii_lowercase();
        let length = text
            .split_once("content-length: ")
            .and_then(|(_, rest)| rest.split("\r\n").next()?.parse().ok())
            .unwrap_or(0);
        if text
            .split_once("\r\n\r\n")
            .is_some_and(|(_, body)| body.len() >= length)
        {
            break;
        }
        read = stream.read(&mut piece).await?;
    }
    let line: String = String::from_utf8_lossy(&received).replace(['\r', '\n'], " ");
    let (head, body) = match end {
        ServerBehavior::Closed => return Ok(()),
        ServerBehavior::InvalidHttp => (String::new(), received.as_slice()),
        ServerBehavior::Complete(status) => (
            response_head(status, received.len(), &line),
            received.as_slice(),
        ),
        ServerBehavior::TruncatedBody(status) => (
            response_head(status, received.len(), &line),
            &received[..received.len() / 2],
        ),
    };
    stream.write_all(head.as_bytes()).await?;
    stream.write_all(body).await?;
    stream.shutdown().await
}

fn response_head(status: u16, length: usize, told: &str) -> String {
    format!(
        "HTTP/1.1 {status} {told}\r\nContent-Length: {length}\r\nX-Echo: {told}\r\nLocation: http://other/?{told}\r\n\
         Connection: close\r\n\r\n"
    )
}

async fn start_echo_server(end: ServerBehavior) -> (String, tokio::task::JoinHandle<()>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let task = tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(serve_connection(stream, end));
        }
    });
    (format!("http://{address}"), task)
}

#[tokio::test(flavor = "multi_thread")]
async fn http_transport_errors_do_not_leak_secrets() {
    let traces = TRACES.clone();
    for end in [
        ServerBehavior::Complete(200),
        ServerBehavior::Complete(302),
        ServerBehavior::Complete(401),
        ServerBehavior::Complete(500),
        ServerBehavior::TruncatedBody(200),
        ServerBehavior::TruncatedBody(500),
        ServerBehavior::InvalidHttp,
        ServerBehavior::Closed,
    ] {
        let (url, task) = start_echo_server(end).await;
        let client = maas::client_builder(&format!("{url}/MAAS"))
            .build()
            .unwrap();
        let mut errors = maas::collect_call_errors(&client).await;
        let client = palette::client_builder(&url).build().unwrap();
        errors.extend(palette::collect_call_errors(&client).await);
        assert!(errors.len() > 30, "{end:?}: {} errors", errors.len());
        for error in errors {
            assert_error_redacted(&error, &format!("{end:?}"));
        }
        task.abort();
    }
    // Stop the server, so that connections are refused.
    let (url, task) = start_echo_server(ServerBehavior::Closed).await;
    task.abort();
    let _ = task.await;
    let client = maas::client_builder(&format!("{url}/MAAS"))
        .build()
        .unwrap();
    for error in maas::collect_call_errors(&client).await {
        assert_error_redacted(&error, "a refused connection");
    }
    assert_no_secret(&traces.text(), "a trace");
    // Use an unreachable proxy whose URL contains a password.
    let proxy = format!(
        "http://user:{SECRET_MARKER}@{}",
        url.trim_start_matches("http://")
    );
    let client = maas::client_builder("http://maas.invalid/MAAS")
        .proxy(proxy)
        .build()
        .unwrap();
    assert_error_redacted(&client.version().await.unwrap_err(), "a proxy");
    assert_no_secret(&traces.text(), "a trace");
}
