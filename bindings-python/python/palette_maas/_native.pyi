"""Type stubs for the native extension module."""

import builtins
from collections.abc import Awaitable, Callable, Coroutine, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Generic, Literal, NoReturn, TypeVar, final

from typing_extensions import Self, disjoint_base

_T = TypeVar("_T", covariant=True)
_R = TypeVar("_R")
_Seconds = float | timedelta | None

__version__: str

ANY: Any
"""Pass this as a filter or constraint to match any value, as if you had omitted the argument."""
KEEP: Any
UNSET: Any
"""Pass this in an update to keep the current value, as if you had omitted the argument."""

def unknown(name: str, known: builtins.list[str], method: str = "") -> NoReturn:
    """Raises `InvalidInputError` for an unknown argument name, and suggests the closest known name."""

def advice_for_method(class_name: str, name: str) -> str | None:
    """Returns what to use instead of a method that users commonly guess on a Palette class or a driver."""

def replacement_hint(method: str) -> str | None:
    """Returns what to tell a caller who has omitted an argument, if the Palette method replaces a whole object."""

def suggest_by_spelling(name: str, known: builtins.list[str]) -> str | None:
    """Returns the harmless name that is most like `name`, if any is close enough."""

def node_pool_options(pool: Model) -> Any:
    """Returns the update options that match a Palette node pool's current settings."""

@final
class Client:
    """A connection to a MAAS or Palette server. Calls block, or return coroutines if `awaited` is set."""

    @staticmethod
    def maas(
        server: tuple[str | None, str | Secret[str] | None] | None, settings: dict[str, Any], clock: TestbedClock | None, awaited: bool
    ) -> Client: ...
    @staticmethod
    def palette(
        server: tuple[str | None, str | Secret[str] | None] | None,
        settings: dict[str, Any],
        clock: TestbedClock | None,
        awaited: bool,
        project: str | Model | None,
    ) -> Client: ...
    @property
    def base_url(self) -> str: ...
    # What comes is what the calling method says: the native side reads the same definition.
    def invoke(
        self,
        name: str,
        arguments: dict[str, Any],
        timeout: _Seconds = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> _R: ... # type: ignore[type-var]  # pyright: ignore[reportInvalidTypeVarUse]
    def for_handle(self) -> Client: ...
    def for_cleanup(self) -> Client: ...
    def key(self, definition: str, name: str, value: object) -> str: ...
    def elsewhere(self, class_: str, function: str) -> str | None: ...
    def pages(self, name: str, arguments: dict[str, Any], timeout: _Seconds = None) -> Pages: ...
    def call(
        self, method: str, path: str, content: dict[str, Any], timeout: _Seconds
    ) -> _R: ...  # type: ignore[type-var]  # pyright: ignore[reportInvalidTypeVarUse]
    def with_response_log(self, log: ResponseLog) -> Client: ...
    def scoped(self, project: str | Model | None) -> Client: ...
    def close(self) -> None: ...

@final
class Pages:
    """A cursor over a paginated list."""

    def next(self) -> Any:
        """Returns the next batch of items, or `None` at the end of the list."""

@disjoint_base
class Model:
    """An immutable object from an API response."""

    def __new__(cls, model: Model) -> Self: ...
    def _get(self, name: str) -> _R: ... # type: ignore[type-var]  # pyright: ignore[reportInvalidTypeVarUse]
    def _names(self) -> builtins.list[str]: ...
    def _sensitive_names(self) -> builtins.list[str]: ...
    def _name(self) -> str | None: ...
    def _advice(self, name: str) -> str | None: ...
    @property
    def extra(self) -> dict[str, Any]:
        """Response fields that this version of the package does not recognize, unchanged."""
    def to_dict(self) -> dict[str, Any]:
        """Returns all fields as a JSON-serializable dict. Timestamps become strings and nested models become dicts."""
    def to_json(self) -> str:
        """Returns all fields as JSON text."""
    @classmethod
    def from_dict(cls, fields: Mapping[str, Any]) -> Self:
        """Creates a model from a dict, such as the result of `to_dict()`."""
    @classmethod
    def from_json(cls, text: str) -> Self:
        """Creates a model from JSON text."""
    def __eq__(self, other: object, /) -> bool: ...
    def __lt__(self, other: object, /) -> bool: ...
    def __le__(self, other: object, /) -> bool: ...
    def __gt__(self, other: object, /) -> bool: ...
    def __ge__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...
    def __copy__(self) -> Self: ...
    def __deepcopy__(self, _memo: Any) -> Self: ...

@final
class Secret(Generic[_T]):
    """A secret value, such as a kubeconfig. It prints as `***`; call `expose()` to read it."""

    def expose(self) -> _T:
        """Returns the secret in plain text. Do not log or store the result."""
    @classmethod
    def __get_pydantic_core_schema__(cls, _source: Any, _handler: Any) -> Any: ...
    @classmethod
    def __class_getitem__(cls, item: Any, /) -> Any: ...

@final
class WaitProgress:
    """A progress report, sent after each poll while a call waits for a state."""

    def to_dict(self) -> dict[str, Any]:
        """Returns the attributes as a dict."""
    @property
    def subject(self) -> str:
        """A description of what the call is waiting for."""
    @property
    def state(self) -> str:
        """The observed state, or the error message if this poll failed and will be retried."""
    @property
    def changed(self) -> bool:
        """Whether the state has changed since the previous poll."""
    @property
    def looks(self) -> int:
        """Number of polls so far, including this poll."""
    @property
    def elapsed(self) -> float:
        """Seconds since the wait started, measured on the client's clock."""
    def __eq__(self, other: object, /) -> bool: ...

@final
class ResponseMeta:
    """The status, headers and timing of an HTTP response, with secrets redacted."""

    def to_dict(self) -> dict[str, Any]:
        """Returns the attributes as a dict."""
    @property
    def operation(self) -> str:
        """The name of the operation that sent the request, such as `machine.deploy`."""
    @property
    def status(self) -> int:
        """The HTTP status code of the response."""
    @property
    def headers(self) -> dict[str, str]:
        """The response headers, with lowercase names."""
    @property
    def attempts(self) -> int:
        """Number of attempts up to and including this response."""
    @property
    def elapsed(self) -> float:
        """Seconds from the start of this attempt until the response headers arrived."""
    def __eq__(self, other: object, /) -> bool: ...

@final
class ResponseLog:
    """Records the status and headers of each response. Attach it with `client.with_response_log(log)`."""

    def __new__(cls) -> ResponseLog: ...
    @property
    def last(self) -> ResponseMeta | None:
        """The most recent response, or `None` if no response has arrived yet."""
    @property
    def all(self) -> builtins.list[ResponseMeta]:
        """All responses in order of arrival, including responses to attempts that were retried."""

@final
class Response:
    """The raw response from `client.call()`. Its `repr` omits the body, which may contain secrets."""

    def to_dict(self) -> dict[str, Any]:
        """Returns the attributes as a dict."""
    @property
    def status(self) -> int:
        """The HTTP status code of the response."""
    @property
    def headers(self) -> dict[str, str]:
        """The response headers, with lowercase names and with secrets redacted."""
    @property
    def attempts(self) -> int:
        """Number of attempts that the request took."""
    @property
    def body(self) -> bytes:
        """The raw response body."""
    def text(self) -> str:
        """Returns the response body as text."""
    def json(self) -> Any:
        """Parses the response body as JSON."""

@final
class AwaitedCall:
    """Connects a Python coroutine to a call that runs on the Rust runtime."""

    def start(self, post: Callable[[Callable[[], Awaitable[object] | None]], object], settle: Callable[[Any], None]) -> None: ...
    def interrupt(self) -> str | None: ...
    def cancel(self) -> None: ...

@final
class Driver:
    """The native driver behind `Driver` and `PoolDriver`."""

    def __new__(
        cls, maas: Client | None, palette: Client | None, awaited: bool, watch: dict[str, int], endpoint: str | None, key: str | None,
        bootstrap_kubeconfig: str | None = None, without_maas: bool = False,
    ) -> Driver: ...
    @staticmethod
    def cluster_api(maas: Client, awaited: bool, watch: dict[str, int], management: dict[str, str]) -> Driver:
        """Creates a driver from a MAAS client and a Cluster API management cluster."""
    def ask(self, name: str, given: Any, timeout: float | timedelta | None = None) -> Any:
        """Calls a driver method that returns a single result, such as `check` or `preview`, by name."""
    def kubeconfig(self, given: object, timeout: float | timedelta | None = None) -> Any:
        """Returns the kubeconfig of a cluster."""
    def start(self, name: str, given: Any) -> Operation:
        """Starts an operation by name."""

@final
class Operation:
    """A running driver operation. It only makes progress during `next` or `finish`."""

    def answer(self, question: int, failure: str | None, ready: bool = True) -> None:
        """Reports the result of a hook call: the error message if the hook failed, or whether the machine is ready."""
    def past_event(self, position: int) -> dict[str, Any] | None:
        """Returns the event at `position` if it has already happened."""
    def next(self, awaited: bool, position: int | None = None, only_listens: bool = False) -> Any:
        """Returns the next event, a hook request (`{"question": …}`), or `None` when the operation has finished."""
    def finish(self, awaited: bool) -> Any:
        """Runs the operation to completion and returns its result. Later calls return the same result."""
    @property
    def created(self) -> Any:
        """The resources that this operation has created so far.

        Includes resources that may exist because the outcome of a request is unknown.
        """
    def left(self) -> str:
        """Describes the resources that would be left behind if the operation stopped now. Empty if there are none."""
    def stop(self) -> None:
        """Stops the operation without rolling anything back."""

def run_command(program: Sequence[str], arguments: Sequence[str]) -> int:
    """Runs the `palette-maas` CLI and returns its exit code. `program` is the command that relaunches the CLI."""

def check_expansion(value: object) -> None:
    """Raises `InvalidInputError` if a value would be far larger with its shared references expanded."""

def document_text(bytes: bytes, file: str) -> str:
    """Decodes the bytes of a document file, detecting the text encodings that editors commonly use."""

def read_document(kind: str, source: str, file: str) -> Any:
    """Parses a document of the given kind from YAML, and returns its fields and warnings."""

def write_document(kind: str, fields: Any) -> str:
    """Serializes the fields of a document to YAML."""

def cluster_api(name: str, given: Any) -> Any:
    """Converts a document to Cluster API manifests, or manifests to a document. The result includes warnings."""

def in_words(kind: str, value: Any) -> str | None:
    """Formats a value of the named type for display, as Rust does. Returns `None` if the type has no text form."""

def set_environment_clock(clock: TestbedClock | None, block: int = 0) -> None:
    """Sets the clock for clients created with `from_env()`. Pass `None` to use real time."""

def start(
    *,
    speed: float = ...,
    virtual_time: bool = ...,
    seed: int = ...,
    start_time: datetime | None = ...,
    paused: bool = ...,
    port: int = ...,
    tls: bool = ...,
    healthy: bool = ...,
    machines: int = ...,
    maas_version: str = ...,
    strict: bool | None = ...,
) -> Testbed:
    """Starts the simulated servers on loopback. See `palette_maas.testbed.start()` for the arguments."""

@final
class Testbed:
    """Simulated MAAS and Palette servers for tests, running on loopback.

    Create a testbed with `testbed.start()`. Leaving the `with` block stops it. Pass its `clock` to your clients, so
    that a deployment takes seconds. You can inject faults, inspect the request history and check for leftover
    resources.

    ```python
    from palette_maas import maas, testbed

    with testbed.start(virtual_time=True, healthy=True) as bed:
        client = maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock)
        machine = client.machines.allocate()
        print(bed.leftovers())  # Lists the allocated machine.
        client.machine(machine).release(wait=True)
        assert bed.leftovers() == []
    ```
    """

    def _environment(self) -> dict[str, str]: ...
    @property
    def maas_url(self) -> str:
        """The URL of the simulated MAAS region."""
    @property
    def maas_api_key(self) -> str:
        """The MAAS API key of the `admin` user."""
    @property
    def maas_user_api_key(self) -> str:
        """The MAAS API key of `user1`, a non-admin user."""
    @property
    def palette_url(self) -> str:
        """The URL of the simulated Palette API."""
    @property
    def palette_api_key(self) -> str:
        """The Palette API key, which is sent in the `ApiKey` header."""
    @property
    def palette_users(self) -> list[dict[str, str]]:
        """The simulated Palette users, one per role. Each has a `role`, `email`, `password` and `api_key`."""
    @property
    def palette_project_uid(self) -> str:
        """The UID of the simulated Palette project, `Default`."""
    @property
    def palette_gateway_uid(self) -> str:
        """The UID of the simulated private cloud gateway."""
    @property
    def ca_pem(self) -> str | None:
        """The testbed's CA certificate in PEM format, if the testbed serves HTTPS."""
    @property
    def clock(self) -> TestbedClock:
        """The simulated clock. Pass it to your clients so that they wait in simulated time."""
    def inject_fault(
        self,
        *,
        method: str,
        path: str,
        kind: Literal["refuse", "reset_after_headers", "delay", "status", "cut", "garbage", "rate_limit", "content_type", "trouble"],
        op: str = ...,
        skip: int = ...,
        count: int = ...,
        probability: float = ...,
        deed_done: bool = ...,
        ms: int = ...,
        status: int = ...,
        retry_after: int = ...,
        body: str = ...,
        bytes: int = ...,
        value: str = ...,
        trouble: Literal[
            "stuck_deletion",
            "failed_deployments",
            "silent_agent",
            "failed_pack",
            "slow_packs",
            "expired_credentials",
            "gateway_down",
            "gateway_restarting",
        ] = ...,
        seconds: int = ...,
    ) -> int:
        """Injects a fault into future requests that match `method` and `path`, and returns the fault's ID.

        In `path`, `*` matches any characters: `/v1/spectroclusters/*`. `kind` selects the fault:

        - `refuse`, `reset_after_headers`, `garbage` and `rate_limit` take no further arguments.
        - `delay` takes `ms`.
        - `status` takes `status`, `retry_after` and `body`.
        - `cut` takes `bytes`.
        - `content_type` takes `value`.
        - `trouble` takes `trouble` and `seconds`. It causes a Palette failure in the cluster or gateway that the
          request names or creates. For example, `POST /v1/spectroclusters/maas` affects the next new cluster, and
          `DELETE /v1/spectroclusters/*` affects the next deleted cluster.

        `op`, `skip`, `count` and `probability` limit which requests are affected. With `deed_done`, the server
        processes the request even though the response is lost or replaced.
        """
    def clear_faults(self) -> None:
        """Removes all injected faults."""
    def history(self) -> list[dict[str, Any]]:
        """Returns the requests that the servers received, oldest first, with credentials removed.

        Each entry has `method`, `path`, `query`, `headers`, `body`, `status`, `fault`, `power_cut` and the arrival
        times. `power_cut` is the hostname of the running machine that the request powered off without a shutdown.
        """
    def fail_next_deploy(self, hostname: str, reason: str) -> None:
        """Makes the machine's next deployment fail with the given reason."""
    def fail_test(self, hostname: str, script: str, output: str | None = None, *, times: int | None = None) -> None:
        """Makes a MAAS testing script fail on the machine, with `output` as the end of its output.

        The script fails `times` times, or until you call `pass_tests()`.
        """
    def pass_tests(self, hostname: str) -> None:
        """Makes all testing scripts pass again on the machine."""
    def slow_deploy(self, hostname: str, lasts: float | timedelta) -> None:
        """Sets the duration of the machine's future deployments, in simulated seconds or as a timedelta."""
    def slow_start(self, hostname: str, lasts: float | timedelta) -> None:
        """Sets how long the machine takes to boot after each power-on, in simulated seconds or as a timedelta."""
    def shut_down(self, hostname: str) -> None:
        """Shuts the machine down from its operating system, as `ssh … poweroff` would."""
    def offer_gateway_upgrade(self) -> None:
        """Makes Palette offer a gateway upgrade, as it does after a new Palette release."""
    def disks(self, hostname: str) -> list[dict[str, Any]]:
        """Returns the machine's physical disks, including disks deleted from MAAS, and whether their data survived.

        Each disk has a `name`, `serial` and `size`. `known` is true if MAAS has a record of the disk, and `survived` is
        true if its data is intact. Otherwise, `wiped_by` and `wiped_at_ms` give the cause and the time.

        Deploying to disk clears every disk that MAAS knows. Erasing on release clears every physical disk.
        """
    def fill_disks(self, hostname: str) -> None:
        """Writes new data to all of the machine's disks. `disks()` then reports whether this data survives."""
    def set_serial(self, hostname: str, serial: str) -> None:
        """Sets the machine's serial number. Each of its disks gets one too: `serial`, a dash and the disk's name."""
    def leftovers(self) -> list[dict[str, str]]:
        """Lists the resources that were created or allocated since the start and have not been cleaned up."""
    def reset(self) -> None:
        """Resets the simulator to its initial state."""
    def stop(self) -> None:
        """Stops the servers. Has no effect if they are already stopped."""
    def __enter__(self) -> Testbed: ...
    def __exit__(self, *_error: object) -> None: ...
    def __aenter__(self) -> Coroutine[Any, Any, Testbed]: ...
    def __aexit__(self, *_error: object) -> Coroutine[Any, Any, None]: ...

@final
class TestbedClock:
    """The clock that controls time in the simulated servers."""

    def now(self) -> datetime:
        """Returns the current simulated time, in UTC."""
    def advance(self, duration: float | timedelta) -> None:
        """Advances the clock by `duration` (seconds or a timedelta), and runs all events that become due."""
    def pause(self) -> None:
        """Pauses the clock. While it is paused, only `advance()` moves it."""
    def resume(self) -> None:
        """Resumes the simulated clock after a pause."""
    @property
    def speed(self) -> float:
        """Simulated seconds per real second."""

def validate(desired: object) -> Any:
    """Validates a desired state on its own, without the observed state, and returns any errors and warnings."""

def admit(request: object, world: object) -> Any:
    """Checks whether a request is allowed in the cluster's current state (`world`).

    Raises:
        RefusedError: The request is not allowed. `code` gives the reason (`E_…`), and `details` has the related data.
    """

def decide(world: object) -> Any:
    """Returns the next actions for a cluster's current state (`world`), the reasons, and when to call again."""

def preview(world: object, request: object = ..., options: object = ...) -> Any:
    """Returns the step-by-step plan for a request, without running it.

    If you omit the request, returns the plan for the changes that are already in progress.
    """

def plan_network(input: object) -> Any:
    """Calculates how many IP addresses are needed, and finds overlapping address ranges."""

def rebuilds(before: object, after: object) -> Any:
    """Reports whether changing the document from `before` to `after` replaces nodes, and why, for each pool."""

def call_engine(name: str, arguments: object) -> str:
    """Calls one of the engine's short calls by name, and returns its result as JSON text."""
