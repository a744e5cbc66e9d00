# Written by `make generate` from the definitions of the calls.
"""One exception class for each kind of error. All are subclasses of `Error`."""

import builtins

from ._error import Error
from ._listing import module_dir

__all__ = [
    "AlreadyExistsError",
    "BadRequestError",
    "CancelledError",
    "ClockSkewError",
    "ConnectError",
    "DecodeError",
    "Error",
    "FailedStateError",
    "ForbiddenError",
    "GoneError",
    "InternalError",
    "InvalidInputError",
    "NoMatchingMachineError",
    "NotFoundError",
    "OutcomeUnknownError",
    "RateLimitedError",
    "RedirectedError",
    "RefusedError",
    "ScopeError",
    "ServerError",
    "ServerTooOldError",
    "StateConflictError",
    "TimeoutError",
    "TlsError",
    "TooLargeError",
    "TransportError",
    "UnauthorizedError",
    "UnavailableError",
]
__dir__ = module_dir(__name__)


class InvalidInputError(Error, builtins.ValueError):
    """An argument, option or document is invalid, such as a malformed API key or URL. No request was sent."""

    code = "INVALID_INPUT"


class BadRequestError(Error):
    """The server rejected a value (HTTP 400, 405, 413, 414, 415 or 422). `fields` names the invalid fields if the server reports them."""

    code = "BAD_REQUEST"


class UnauthorizedError(Error):
    """The server rejected the credentials (HTTP 401)."""

    code = "UNAUTHORIZED"


class ForbiddenError(Error):
    """The credentials lack permission for this action (HTTP 403), or the object is locked."""

    code = "FORBIDDEN"


class ScopeError(Error):
    """The object belongs to a different Palette scope (project or tenant) than the client."""

    code = "SCOPE"


class NotFoundError(Error):
    """The object does not exist, or is not visible with these credentials (HTTP 404)."""

    code = "NOT_FOUND"


class AlreadyExistsError(Error):
    """An object with this name or key already exists."""

    code = "ALREADY_EXISTS"


class GoneError(Error):
    """The server no longer provides this endpoint (HTTP 410)."""

    code = "GONE"


class StateConflictError(Error):
    """The object's current state does not allow this action (HTTP 409)."""

    code = "STATE_CONFLICT"


class NoMatchingMachineError(Error):
    """MAAS has no free machine that satisfies the constraints."""

    code = "NO_MATCHING_MACHINE"


class RateLimitedError(Error):
    """The server is still rate-limiting requests after all retries (HTTP 429)."""

    code = "RATE_LIMITED"


class UnavailableError(Error):
    """The server is temporarily unavailable (HTTP 502 or 503), or a database conflict persisted after all retries."""

    code = "UNAVAILABLE"


class ServerError(Error):
    """The server reported an internal error (HTTP 500 or another 5xx status)."""

    code = "SERVER_ERROR"


class OutcomeUnknownError(Error):
    """The request was interrupted and may or may not have taken effect. Check the current state before you retry."""

    code = "OUTCOME_UNKNOWN"


class ConnectError(Error, builtins.ConnectionError):
    """The client could not resolve the server's hostname or connect to the server. No request was sent."""

    code = "CONNECT"


class TlsError(Error):
    """The TLS handshake failed, usually because the certificate is not trusted. No request was sent."""

    code = "TLS"


class TransportError(Error):
    """The connection failed while the client was waiting for or reading the response."""

    code = "TRANSPORT"


class RedirectedError(Error):
    """The server responded with a redirect, which the client never follows. The message names the URL to configure."""

    code = "REDIRECTED"


class ClockSkewError(Error):
    """The server rejected the request's timestamp, even after the client adjusted it to the server's clock."""

    code = "CLOCK_SKEW"


class ServerTooOldError(Error):
    """The server's version does not support this call or argument."""

    code = "SERVER_TOO_OLD"


class DecodeError(Error):
    """The response does not have the expected format. The message gives the JSON path of the problem."""

    code = "DECODE"


class TooLargeError(Error):
    """The response exceeds a limit on its size, its number of elements or its number of pages."""

    code = "TOO_LARGE"


class TimeoutError(Error, builtins.TimeoutError):
    """The request or wait timed out. For a wait, the message gives the last observed state."""

    code = "TIMEOUT"


class FailedStateError(Error):
    """The object that you are waiting for entered a failed state. The message gives the server's reason."""

    code = "FAILED_STATE"


class CancelledError(Error):
    """The caller cancelled the call."""

    code = "CANCELLED"


class RefusedError(Error):
    """A lifecycle rule does not allow this request. The error's code gives the specific reason, such as `E_CAPACITY`."""

    code = "REFUSED"


class InternalError(Error):
    """A bug in this library. Please report it."""

    code = "INTERNAL"
