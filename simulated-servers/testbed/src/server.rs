//! The HTTP listener: one loopback port for MAAS (`/MAAS`), Palette (`/v1`, `/kubernetes`) and the control API
//! (`/_testbed`).
//!
//! Each request passes through the history, the faults, authentication and its handler, in that order. Connections use
//! hyper directly, because a fault may need to close or reset the connection.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, HeaderValue, Request, Response, StatusCode, header};
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Full, Limited, StreamBody};
use hyper::body::{Frame, Incoming};
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use jiff::Timestamp;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::control;
use crate::fault::{Fault, FaultKind, Faults};
use crate::history::History;
use crate::maas::PowerCut;
use crate::palette::{InjectedTrouble, Palette};
use crate::{Region, SimClock, TestbedError};

/// Maximum size of a request body, in bytes. A larger body closes the connection.
const BODY_LIMIT: usize = 64 * 1024 * 1024;
/// Wall time for the peer to receive what was sent before a connection is broken on purpose.
const FLUSH_DELAY: Duration = Duration::from_millis(20);

/// The state that the MAAS, Palette and control APIs share.
#[derive(Clone)]
pub(crate) struct ServerState {
    pub(crate) clock: SimClock,
    pub(crate) start: Timestamp,
    pub(crate) seed: u64,
    pub(crate) faults: Faults,
    pub(crate) history: History,
    pub(crate) region: Region,
    pub(crate) palette: Palette,
    pub(crate) origin: Arc<str>,
    /// Cancelled when another process requests a stop through the control API.
    pub(crate) stop_requested: CancellationToken,
}

impl ServerState {
    /// Restores the initial state, and clears the faults and history.
    pub(crate) fn reset(&self) {
        self.clock.restart(self.start);
        self.faults.clear();
        self.faults.reseed(self.seed);
        self.history.clear();
        self.palette.reset_with_region();
    }
}

/// Makes hyper close the connection instead of completing the response.
#[derive(Debug, thiserror::Error)]
#[error("response dropped by an injected fault")]
struct ResponseDropped;

/// Returns a TLS acceptor for 127.0.0.1 and localhost, and its CA certificate in PEM format.
pub(crate) fn generate_tls_acceptor_and_ca()
-> Result<(tokio_rustls::TlsAcceptor, String), TestbedError> {
    let failed = |error: &dyn std::fmt::Display| TestbedError::Tls(error.to_string());
    let mut authority = rcgen::CertificateParams::default();
    authority.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
    authority
        .distinguished_name
        .push(rcgen::DnType::CommonName, "testbed authority");
    let authority_key = rcgen::KeyPair::generate().map_err(|error| failed(&error))?;
    let authority_certificate = authority
        .self_signed(&authority_key)
        .map_err(|error| failed(&error))?;
    let issuer = rcgen::Issuer::new(authority, authority_key);
    let names = vec!["127.0.0.1".to_owned(), "localhost".to_owned()];
    let key = rcgen::KeyPair::generate().map_err(|error| failed(&error))?;
    let certificate = rcgen::CertificateParams::new(names)
        .and_then(|parameters| parameters.signed_by(&key, &issuer))
        .map_err(|error| failed(&error))?;
    let key = rustls::pki_types::PrivateKeyDer::try_from(key.serialize_der())
        .map_err(|error| failed(&error))?;
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = rustls::ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|error| failed(&error))?
        .with_no_client_auth()
        .with_single_cert(vec![certificate.der().clone()], key)
        .map_err(|error| failed(&error))?;
    Ok((Arc::new(config).into(), authority_certificate.pem()))
}

/// Accepts connections until `stop` is cancelled.
pub(crate) async fn accept_connections(
    listener: TcpListener,
    tls: Option<tokio_rustls::TlsAcceptor>,
    shared: ServerState,
    tasks: TaskTracker,
    stop: CancellationToken,
) {
    loop {
        let accepted = tokio::select! {
            () = stop.cancelled() => return,
            accepted = listener.accept() => accepted,
        };
        let Ok((stream, _)) = accepted else {
            // The process may be out of file descriptors, so wait for other connections to finish.
            tokio::time::sleep(Duration::from_millis(10)).await;
            continue;
        };

        let tls = tls.clone();
        let shared = shared.clone();
        let stop = stop.clone();
        tasks.spawn(async move {
            let _nodelay_is_an_optimisation = stream.set_nodelay(true);
            let reset = Arc::new(AtomicBool::new(false));
            let stream = ResettableStream {
                stream,
                reset: Arc::clone(&reset),
            };

            let work = async {
                match tls {
                    Some(tls) => {
                        if let Ok(stream) = tls.accept(stream).await {
                            handle_connection(stream, shared, reset).await;
                        }
                    }
                    None => handle_connection(stream, shared, reset).await,
                }
            };
            tokio::select! {
                () = stop.cancelled() => {}
                () = work => {}
            }
        });
    }
}

/// A response body, which a fault may truncate.
type Body = UnsyncBoxBody<Bytes, ResponseDropped>;

async fn handle_connection<S>(stream: S, shared: ServerState, reset: Arc<AtomicBool>)
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let service = service_fn(move |request| {
        read_body_and_respond(shared.clone(), Arc::clone(&reset), request)
    });
    if let Err(error) = hyper::server::conn::http1::Builder::new()
        .serve_connection(TokioIo::new(stream), service)
        .await
    {
        tracing::debug!(%error, "connection ended");
    }
}

async fn read_body_and_respond(
    shared: ServerState,
    reset: Arc<AtomicBool>,
    request: Request<Incoming>,
) -> Result<Response<Body>, ResponseDropped> {
    let (parts, body) = request.into_parts();
    let Ok(body) = Limited::new(body, BODY_LIMIT).collect().await else {
        return Err(ResponseDropped);
    };
    respond_with_faults(&shared, &reset, parts, body.to_bytes()).await
}

/// The servers of a testbed, called without a socket.
#[derive(Clone)]
pub struct InProcessServer(pub(crate) ServerState);

impl InProcessServer {
    /// Handles a request with an absolute URL. Returns `None` if a fault breaks the connection.
    pub async fn respond(&self, request: Request<Bytes>) -> Option<Response<Bytes>> {
        let (mut parts, body) = request.into_parts();
        let host = HeaderValue::from_str(parts.uri.authority()?.as_str()).ok()?;
        parts.headers.insert(header::HOST, host);
        let response = respond_with_faults(&self.0, &Arc::default(), parts, body).await;
        let (parts, body) = response.ok()?.into_parts();
        Some(Response::from_parts(
            parts,
            body.collect().await.ok()?.to_bytes(),
        ))
    }
}

async fn respond_with_faults(
    shared: &ServerState,
    reset: &Arc<AtomicBool>,
    mut parts: Parts,
    body: Bytes,
) -> Result<Response<Body>, ResponseDropped> {
    let method = parts.method.clone();
    let path = parts.uri.path().to_owned();
    let query = parts.uri.query().unwrap_or_default().to_owned();
    let seen = shared.history.record_request(
        Timestamp::now().as_millisecond(),
        shared.clock.now_millis(),
        &parts,
        &body,
    );

    // Add the header that a region's reverse proxy sets.
    if shared.origin.starts_with("https") {
        let scheme = HeaderValue::from_static("https");
        parts.headers.entry("x-forwarded-proto").or_insert(scheme);
    }

    let fault = shared.faults.trigger_matching_fault(
        method.as_str(),
        &path,
        &query,
        shared.clock.now_millis(),
    );
    let handled = !matches!(
        &fault,
        Some(Fault {
            kind: FaultKind::Refuse
                | FaultKind::ResetAfterHeaders
                | FaultKind::RateLimit
                | FaultKind::Status { .. },
            deed_done: false,
            ..
        })
    );
    if let Some(FaultKind::Delay { ms }) = fault.as_ref().map(|fault| &fault.kind) {
        tokio::time::sleep(Duration::from_millis(*ms)).await;
    }
    if let Some(FaultKind::Trouble { trouble, seconds }) = fault.as_ref().map(|fault| &fault.kind) {
        let trouble = *trouble;
        let seconds = *seconds;
        parts
            .extensions
            .insert(InjectedTrouble { trouble, seconds });
    }

    let response = if handled {
        dispatch_by_path(shared, &parts, &body).await
    } else {
        Response::new(Bytes::new())
    };

    let power_cut = response.extensions().get::<PowerCut>().cloned();
    let Some(fault) = fault else {
        let status = response.status().as_u16();
        shared.history.record_outcome(seen, |seen| {
            seen.status = Some(status);
            seen.power_cut = power_cut.map(|cut| cut.0);
        });
        return Ok(response.map(full_body));
    };

    let name = fault.kind.name();
    let broken = apply_fault(fault.kind, response, reset);
    let status = broken
        .as_ref()
        .ok()
        .map(|response| response.status().as_u16());
    shared.history.record_outcome(seen, |seen| {
        seen.status = status;
        seen.fault = Some(name.to_owned());
        seen.power_cut = power_cut.map(|cut| cut.0);
    });
    broken
}

async fn dispatch_by_path(shared: &ServerState, parts: &Parts, body: &Bytes) -> Response<Bytes> {
    let path = parts.uri.path();
    let within = |root: &str| {
        let rest = path.strip_prefix(root);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let mut response = if is_maas_path(path) {
        shared.region.answer(parts, body)
    } else if within("/v1") || within("/v2") {
        shared.palette.handle_api_request(parts, body)
    } else if within("/kubernetes") {
        shared.palette.handle_kubernetes_request(parts, body)
    } else if within("/_testbed") {
        control::handle_request(shared, parts, body).await
    } else {
        let mut nothing = Response::new(Bytes::new());
        *nothing.status_mut() = StatusCode::NOT_FOUND;
        nothing
    };
    // Otherwise hyper would set `Date` to the real time.
    let date = shared.clock.now().strftime("%a, %d %b %Y %H:%M:%S GMT");
    if let Ok(date) = HeaderValue::from_str(&date.to_string()) {
        response.headers_mut().insert(header::DATE, date);
    }
    response
}

/// MAAS collapses repeated slashes before it looks at the path.
fn is_maas_path(path: &str) -> bool {
    path.split('/').find(|part| !part.is_empty()) == Some("MAAS")
}

fn full_body(body: Bytes) -> Body {
    Full::new(body)
        .map_err(|never| match never {})
        .boxed_unsync()
}

fn apply_fault(
    kind: FaultKind,
    response: Response<Bytes>,
    reset: &Arc<AtomicBool>,
) -> Result<Response<Body>, ResponseDropped> {
    match kind {
        FaultKind::Refuse => Err(ResponseDropped),
        FaultKind::Delay { .. } | FaultKind::Trouble { .. } => Ok(response.map(full_body)),
        FaultKind::ResetAfterHeaders => {
            let mut response = truncate_response(response, 0, Some(Arc::clone(reset)));
            response
                .headers_mut()
                .entry(header::CONTENT_LENGTH)
                .or_insert(HeaderValue::from_static("2"));
            Ok(response)
        }
        FaultKind::Cut { bytes } => Ok(truncate_response(response, bytes, None)),
        FaultKind::Status {
            status,
            retry_after,
            body,
        } => {
            let status = StatusCode::from_u16(status).unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
            let text = body.unwrap_or_else(|| {
                format!(
                    "{} (injected fault)",
                    status.canonical_reason().unwrap_or("Error")
                )
            });
            let mut answer = Response::new(full_body(text.into()));
            *answer.status_mut() = status;
            let headers = answer.headers_mut();
            headers.insert(
                header::CONTENT_TYPE,
                HeaderValue::from_static("text/plain; charset=utf-8"),
            );
            if let Some(seconds) = retry_after {
                headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
            }
            Ok(answer)
        }
        FaultKind::RateLimit => {
            let page = "<html><body><center><h1>503 Service Temporarily Unavailable</h1></center><hr><center>nginx</center></body></html>";
            let mut answer = Response::new(full_body(page.into()));
            *answer.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
            answer
                .headers_mut()
                .insert(header::CONTENT_TYPE, HeaderValue::from_static("text/html"));
            Ok(answer)
        }
        FaultKind::Garbage => {
            let (mut parts, _) = response.into_parts();
            parts.headers.remove(header::CONTENT_LENGTH);
            Ok(Response::from_parts(
                parts,
                full_body(Bytes::from_static(b"\x00\xff\xfe{]garbage\x80<")),
            ))
        }
        FaultKind::ContentType { value } => {
            let mut response = response;
            if let Ok(value) = HeaderValue::from_str(&value) {
                response.headers_mut().insert(header::CONTENT_TYPE, value);
            }
            Ok(response.map(full_body))
        }
    }
}

/// Declares the full content length, but closes the connection after `keep` bytes.
fn truncate_response(
    response: Response<Bytes>,
    keep: usize,
    reset: Option<Arc<AtomicBool>>,
) -> Response<Body> {
    let (mut parts, whole) = response.into_parts();
    // Declare more than `keep` bytes, so that even a short body is incomplete.
    set_content_length(&mut parts.headers, whole.len().max(keep + 1));
    let kept = whole.slice(..keep.min(whole.len()));
    let stream = futures_util::stream::unfold(Some((kept, reset)), |step| async move {
        let (bytes, reset) = step?;
        if bytes.is_empty() {
            tokio::time::sleep(FLUSH_DELAY).await;
            if let Some(reset) = reset {
                reset.store(true, Ordering::SeqCst);
            }
            return Some((Err(ResponseDropped), None));
        }
        Some((Ok(Frame::data(bytes)), Some((Bytes::new(), reset))))
    });
    Response::from_parts(parts, StreamBody::new(stream).boxed_unsync())
}

fn set_content_length(headers: &mut HeaderMap, length: usize) {
    headers.remove(header::TRANSFER_ENCODING);
    headers.insert(header::CONTENT_LENGTH, HeaderValue::from(length));
}

/// A TCP stream that is reset instead of closed once the flag is set.
struct ResettableStream {
    stream: TcpStream,
    reset: Arc<AtomicBool>,
}

impl AsyncRead for ResettableStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<std::io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buf)
    }
}

impl AsyncWrite for ResettableStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<std::io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<std::io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<std::io::Result<()>> {
        if self.reset.load(Ordering::SeqCst) {
            // Closing with a lingering time of zero sends RST instead of FIN.
            return Poll::Ready(self.stream.set_zero_linger());
        }
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

impl Drop for ResettableStream {
    fn drop(&mut self) {
        if self.reset.load(Ordering::SeqCst) {
            let _best_effort = self.stream.set_zero_linger();
        }
    }
}
