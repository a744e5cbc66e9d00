//! The request loop: sign, send, classify and retry. It is not generic over the response type, so it is compiled only
//! once.

use std::sync::Arc;
use std::{future::Future, pin::Pin, sync::atomic::Ordering, time::Duration};

use bytes::{Bytes, BytesMut};
use futures_util::StreamExt;
use http::{Method, Request, Response, StatusCode, header};
use tokio::{
    sync::Semaphore,
    time::{Instant, timeout},
};
use tracing::{Instrument, field::Empty};

use super::{
    Call, HttpClient, Limits, Timeouts, change_log::PendingChange, classify::outcome_unknown_error,
};
use crate::error::MAX_ERROR_BODY;
use crate::file::size_text;
use crate::list_size::{ListSize, check_response, limit_exceeded_error};
use crate::redact::TEXT_MASK;
use crate::slots::{Tenure, yield_to_reader};
use crate::{
    BodyStream, Decision, ElementSplitter, Error, ErrorKind, Outcome, clock::format_duration,
    deadline,
};

/// The timeout for reading an error body. The status code already carries most of the information.
const ERROR_BODY_TIMEOUT: Duration = Duration::from_secs(10);

/// How one attempt failed.
pub(super) struct FailedAttempt {
    pub(super) error: Error,
    pub(super) outcome: Outcome,
    pub(super) corrected: bool,
    pub(super) status: Option<StatusCode>,
}

impl FailedAttempt {
    pub(super) fn non_retryable(error: Error) -> Self {
        Self {
            error,
            outcome: Outcome::Final,
            corrected: false,
            status: None,
        }
    }
}

/// Receives the body of a successful response as it arrives.
pub(super) trait BodyReceiver: Send {
    /// Starts a new response, discarding data from earlier attempts.
    fn begin(&mut self);

    /// Receives the next chunk.
    fn take(&mut self, piece: &[u8]) -> Result<(), Error>;

    /// Signals that the response is complete.
    fn end(&mut self) -> Result<(), Error> {
        Ok(())
    }
}

/// Buffers the entire response body.
pub(super) struct BufferedBody {
    pub(super) body: BytesMut,
    limits: Limits,
}

impl BufferedBody {
    pub(super) fn new(limits: Limits) -> Self {
        Self {
            body: BytesMut::new(),
            limits,
        }
    }
}

impl BodyReceiver for BufferedBody {
    fn begin(&mut self) {
        self.body.clear();
    }

    fn take(&mut self, piece: &[u8]) -> Result<(), Error> {
        if self.body.len() + piece.len() > self.limits.max_body {
            return Err(limit_exceeded_error(
                "the response",
                &size_text(self.limits.max_body),
            ));
        }
        self.body.extend_from_slice(piece);
        Ok(())
    }

    fn end(&mut self) -> Result<(), Error> {
        check_response(&self.body, &self.limits)
    }
}

/// An event in a streamed list.
pub(super) enum ListEvent<'a> {
    /// The list starts. Elements from earlier attempts must be discarded.
    Start,
    /// The element with this index, as JSON text.
    Element(usize, &'a [u8]),
}

/// A callback for list events. It returns an error if it cannot decode an element.
pub(super) type ListListener<'a> = dyn FnMut(ListEvent<'_>) -> Result<(), Error> + Send + 'a;

/// Splits a streamed JSON array and passes each element to a listener.
pub(super) struct ElementReceiver<'a> {
    pub(super) unreadable: Vec<Error>,
    splitter: ElementSplitter,
    limits: &'a Limits,
    size: ListSize,
    /// Bytes received, including the whitespace that the splitter drops.
    received: usize,
    index: usize,
    listener: &'a mut ListListener<'a>,
}

impl<'a> ElementReceiver<'a> {
    pub(super) fn new(limits: &'a Limits, listener: &'a mut ListListener<'a>) -> Self {
        Self {
            unreadable: Vec::new(),
            splitter: ElementSplitter::new(limits.max_element),
            limits,
            size: ListSize::default(),
            received: 0,
            index: 0,
            listener,
        }
    }
}

impl BodyReceiver for ElementReceiver<'_> {
    fn begin(&mut self) {
        self.unreadable.clear();
        self.splitter = ElementSplitter::new(self.limits.max_element);
        self.size = ListSize::default();
        self.received = 0;
        self.index = 0;
        self.unreadable
            .extend((self.listener)(ListEvent::Start).err());
    }

    fn take(&mut self, piece: &[u8]) -> Result<(), Error> {
        // Allow twice the limit, because about half of a MAAS list response is indentation.
        let max_received = self.limits.max_list_bytes.saturating_mul(2);
        self.received = self.received.saturating_add(piece.len());
        if self.received > max_received {
            let limit = size_text(max_received);
            return Err(limit_exceeded_error(
                "the list, including whitespace,",
                &limit,
            ));
        }
        for element in self.splitter.push(piece)? {
            self.size.add_element(&element, self.limits)?;
            match (self.listener)(ListEvent::Element(self.index, &element)) {
                Err(error) if error.kind() == ErrorKind::TooLarge => return Err(error),
                read => self.unreadable.extend(read.err()),
            }
            self.index += 1;
        }
        Ok(())
    }

    fn end(&mut self) -> Result<(), Error> {
        self.splitter.finish()
    }
}

impl HttpClient {
    /// Sends a call, passes the response body to `receiver` and returns the response head.
    ///
    /// The future is boxed so that it is not compiled again in each crate that awaits it.
    pub(super) fn send_call<'a>(
        &'a self,
        call: &'a Call,
        timeouts: Timeouts,
        receiver: &'a mut dyn BodyReceiver,
    ) -> Pin<Box<dyn Future<Output = Result<Response<()>, Error>> + Send + 'a>> {
        Box::pin(async move {
            crate::read_only::check_may_send(call)?;
            yield_to_reader().await;
            if timeouts.idle.is_zero() {
                return Err(Error::invalid_input("the timeout must be greater than 0")
                    .with_operation(call.operation.clone()));
            }

            let span = tracing::debug_span!("call", operation = %call.operation, method = %call.request.method(), path = %call.template,
                status = Empty, attempts = Empty, duration_ms = Empty);
            let started = Instant::now();
            let mut change = PendingChange::new(self, call);
            let result = self
                .send_with_retries(call, timeouts, receiver, &mut change)
                .instrument(span.clone())
                .await;
            change.record_outcome(&result);

            span.record(
                "duration_ms",
                u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX),
            );
            if let Err(error) = &result {
                span.record("attempts", error.attempts());
            }
            match &result {
                // Callers also ask for an object to learn that it does not exist.
                Err(error) if error.kind() != ErrorKind::NotFound => {
                    tracing::debug!(parent: &span, code = error.code(), "call failed");
                }
                _ => {
                    tracing::debug!(parent: &span, code = result.as_ref().err().map(Error::code), "call ended");
                }
            }
            result
        })
    }

    async fn send_with_retries(
        &self,
        call: &Call,
        timeouts: Timeouts,
        receiver: &mut dyn BodyReceiver,
        change: &mut PendingChange<'_>,
    ) -> Result<Response<()>, Error> {
        let shared = &*self.shared;
        let clock = shared.options.clock.for_delays(&shared.options.wall_clock);
        let started = clock.now();
        let mut corrected = false;
        reject_masked_body(call)?;

        for attempt in 1.. {
            let tenure = Arc::<Tenure>::default();
            let attempted =
                Box::pin(self.send_once(call, attempt, timeouts, receiver, change, &tenure));
            let failed =
                match deadline::limit_request(call.reads, tenure.supervise(attempted)).await {
                    Ok(Ok(head)) => return Ok(head),
                    Ok(Err(failed)) => failed,
                    Err(timeout) => {
                        change.in_doubt |= change.is_sent();
                        FailedAttempt::non_retryable(timeout)
                    }
                };

            let is_deleted_by_earlier_attempt = change.in_doubt
                && call.request.method() == Method::DELETE
                && failed.status == Some(StatusCode::NOT_FOUND);
            if is_deleted_by_earlier_attempt {
                receiver.begin();
                let mut done = Response::new(());
                *done.status_mut() = StatusCode::NO_CONTENT;
                return Ok(done);
            }

            let error = self
                .with_proxy_evidence(failed.error)
                .with_operation(call.operation.clone())
                .with_attempts(attempt);
            if failed.corrected && !corrected {
                corrected = true;
                continue;
            }

            change.in_doubt |= matches!(failed.outcome, Outcome::Unknown { .. });
            let mut policy = shared.options.retry.clone();
            if error.kind() == ErrorKind::RateLimited {
                policy.base_delay = policy
                    .base_delay
                    .saturating_mul(shared.service.rate_limit_backoff());
            }
            match policy.next(
                attempt,
                clock.since(started),
                call.idempotent,
                failed.outcome,
            ) {
                Decision::Retry { at_least, at_most } => {
                    let delay = at_least + (at_most - at_least).mul_f64(fastrand::f64());
                    tracing::debug!(attempt, ?delay, code = error.code(), "retrying");
                    if let Err(timeout) = deadline::limit_read(clock.sleep(delay)).await {
                        let error = timeout
                            .with_operation(call.operation.clone())
                            .with_evidence("last error", error.message());
                        return Err(give_up(error, change, attempt));
                    }
                }
                Decision::Stop => return Err(give_up(error, change, attempt)),
                Decision::OutcomeUnknown => return Err(outcome_unknown_error(error, attempt)),
            }
        }

        Err(Error::new(ErrorKind::Internal, "no retry attempts remain"))
    }

    async fn send_once(
        &self,
        call: &Call,
        attempt: u32,
        timeouts: Timeouts,
        receiver: &mut dyn BodyReceiver,
        change: &mut PendingChange<'_>,
        tenure: &Tenure,
    ) -> Result<Response<()>, FailedAttempt> {
        let shared = &*self.shared;
        let mut request = call.request.clone();
        self.check_origin(&request)?;
        let headers = request.headers_mut();
        headers.insert(header::USER_AGENT, shared.user_agent.clone());
        for (name, value) in &shared.options.headers {
            headers.insert(name, value.clone());
        }

        deadline::limit_read(self.acquire_permit(timeouts.idle, tenure))
            .await
            .map_err(FailedAttempt::non_retryable)??;
        let started = Instant::now();
        let clock = &shared.options.clock;
        let sent = clock.now();

        let answer = async {
            shared
                .service
                .authorize(&mut request)
                .await
                .map_err(FailedAttempt::non_retryable)?;
            // Not earlier, because `authorize` may wait for a rate limit.
            tenure.keep(clock.hold());
            change.record_send().map_err(FailedAttempt::non_retryable)?;
            let sent = shared.transport.send(request);
            sent.await
                .map_err(|error| self.classify_transport_error(error))
        };
        let response = timeouts.with_idle_timeout(answer).await?;

        let status = response.status();
        shared
            .server_time
            .update_offset(response.headers(), sent, clock.now());
        tracing::Span::current().record("status", status.as_u16());
        tracing::Span::current().record("attempts", attempt);
        for log in &self.logs {
            log.push(self.response_meta(call, attempt, &response, started.elapsed()));
        }

        let (head, body) = response.into_parts();
        if !status.is_success() {
            let mut buffer = BufferedBody::new(Limits {
                max_body: shared.options.limits.max_body.min(MAX_ERROR_BODY),
                ..Limits::default()
            });
            let read = self.receive_body(call, status, body, timeouts, &mut buffer);
            let complete = timeout(timeouts.idle.min(ERROR_BODY_TIMEOUT), read).await;
            // If the error body is truncated or never ends, classify the response without it.
            let body = if matches!(complete, Ok(Ok(()))) {
                buffer.body.freeze()
            } else {
                Bytes::new()
            };
            return Err(self.classify_response(call, &Response::from_parts(head, body)));
        }

        receiver.begin();
        let left = timeouts.total.saturating_sub(started.elapsed());
        timeout(
            left,
            self.receive_body(call, status, body, timeouts, receiver),
        )
        .await
        .unwrap_or_else(|_| Err(timeouts.total_timeout_failure()))?;
        Ok(Response::from_parts(head, ()))
    }

    /// Waits for a `max_in_flight` permit. The timeout restarts whenever another call gets one, so a long queue is not
    /// an error.
    async fn acquire_permit(
        &self,
        idle_timeout: Duration,
        tenure: &Tenure,
    ) -> Result<(), FailedAttempt> {
        let shared = &*self.shared;
        let permits = shared.permits.get_or_init(|| {
            Arc::new(Semaphore::new(
                shared.options.max_in_flight.min(Semaphore::MAX_PERMITS),
            ))
        });
        let mut permit = std::pin::pin!(tenure.acquire(permits));
        loop {
            let permits_granted = shared.permits_granted.load(Ordering::Relaxed);
            match timeout(idle_timeout, &mut permit).await {
                Ok(()) => {
                    shared.permits_granted.fetch_add(1, Ordering::Relaxed);
                    return Ok(());
                }
                Err(_) if permits_granted != shared.permits_granted.load(Ordering::Relaxed) => {}
                Err(_) => {
                    let calls = shared.options.max_in_flight;
                    let error = Error::new(
                        ErrorKind::Timeout,
                        format!(
                            "request not sent: the `max_in_flight` limit of {calls} was reached and no request finished within {}",
                            format_duration(idle_timeout)
                        ),
                    );
                    return Err(FailedAttempt::non_retryable(error.with_retryable(true).with_hint(
                        "raise `max_in_flight`, or lower the timeout so that stalled requests end sooner",
                    )));
                }
            }
        }
    }

    fn check_origin(&self, request: &Request<Bytes>) -> Result<(), FailedAttempt> {
        let origin = &self.shared.origin;
        let uri = request.uri();
        let port = uri.port_u16().or(match uri.scheme_str() {
            Some("https") => Some(443),
            Some("http") => Some(80),
            _ => None,
        });
        let same = uri.scheme_str() == Some(origin.scheme())
            && uri.host().map(str::to_ascii_lowercase)
                == origin.host_str().map(str::to_ascii_lowercase)
            && port == origin.port_or_known_default();
        if same {
            return Ok(());
        }
        Err(FailedAttempt::non_retryable(Error::invalid_input(format!(
            "refusing to send credentials to any server other than {}",
            origin.origin().ascii_serialization()
        ))))
    }

    async fn receive_body(
        &self,
        call: &Call,
        status: StatusCode,
        mut body: BodyStream,
        timeouts: Timeouts,
        receiver: &mut dyn BodyReceiver,
    ) -> Result<(), FailedAttempt> {
        let unreadable =
            |error| FailedAttempt::non_retryable(self.response_error(call, &error, status));
        while let Some(piece) = timeouts
            .with_idle_timeout(async { Ok(body.next().await) })
            .await?
        {
            let piece = piece.map_err(|error| self.classify_body_error(error))?;
            receiver.take(&piece).map_err(unreadable)?;
        }
        receiver.end().map_err(unreadable)
    }
}

impl Timeouts {
    /// Waits for the next part of the response, or times out.
    async fn with_idle_timeout<T>(
        self,
        next: impl Future<Output = Result<T, FailedAttempt>>,
    ) -> Result<T, FailedAttempt> {
        match timeout(self.idle, next).await {
            Ok(event) => event,
            Err(_) if self.idle == self.total => Err(self.total_timeout_failure()),
            Err(_) => Err(timeout_failure(format!(
                "timed out: the server sent no data for {}",
                format_duration(self.idle)
            ))),
        }
    }

    fn total_timeout_failure(self) -> FailedAttempt {
        timeout_failure(format!(
            "timed out after {} waiting for a complete response",
            format_duration(self.total)
        ))
    }
}

/// A deadline ends the retries that would have resolved a write's unknown outcome.
fn give_up(error: Error, change: &PendingChange<'_>, attempt: u32) -> Error {
    if change.is_sent() && change.in_doubt && deadline::has_passed() {
        deadline::record_lost_write(error.operation().unwrap_or("a write"));
        outcome_unknown_error(error, attempt)
    } else {
        error
    }
}

fn timeout_failure(message: String) -> FailedAttempt {
    FailedAttempt {
        error: Error::new(ErrorKind::Timeout, message)
            .with_retryable(true)
            .with_hint(crate::Suggestion::RaiseRequestTimeout),
        outcome: Outcome::Unknown { retry_after: None },
        corrected: false,
        status: None,
    }
}

/// Keeps printed text from overwriting the credentials that were masked in it. A binary upload can contain anything.
fn reject_masked_body(call: &Call) -> Result<(), Error> {
    if !std::str::from_utf8(call.request.body()).is_ok_and(|body| body.contains(TEXT_MASK)) {
        return Ok(());
    }

    Err(Error::invalid_input(format!(
        "the request has the mask {TEXT_MASK} in place of a secret"
    ))
    .with_operation(call.operation.clone())
    .with_hint("restore the secret, or print the value again with the CLI's `--show-secrets`"))
}
