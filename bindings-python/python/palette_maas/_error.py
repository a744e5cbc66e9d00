"""The base class of all exceptions."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any


class Error(Exception):
    """The base class of every exception that this package raises.

    Catch a subclass, such as `NotFoundError`, or compare the stable `code`. `hint` suggests a fix, and `retryable`
    tells you whether a retry may succeed. Errors have the same attributes in Rust, Python and Node, and never contain
    secrets.

    Print or log `str(error)`: it has the code and the message, followed by one line for each piece of evidence and one
    for the hint. `message` and `hint` do not include the evidence.

    ```text
    E_CAPACITY: not enough machines for pool "storage": need 12, found 8
      requires: 1 CPU, resource pool "default"
      hint: add a matching machine, or lower the requirements in pools[0].machines
    ```

    ```python
    import palette_maas
    from palette_maas import maas

    try:
        maas.Client.from_env().machines.allocate(min_cpu=4096)
    except palette_maas.Error as error:
        print(error)
    ```
    """

    code: str = ""
    """The stable error code, such as `NOT_FOUND`. A `RefusedError` has a specific code, such as `E_CAPACITY`."""
    message: str = ""
    """What failed, without the evidence or the hint. For an invalid document, it has one line for each problem."""
    hint: str | None = None
    """One action that fixes the problem. The supporting facts are in `str(error)`."""
    operation: str | None = None
    """The name of the operation that failed, such as `machine.deploy`."""
    status: int | None = None
    """The HTTP status code, if the server responded."""
    attempts: int = 0
    """Number of attempts made, or 0 if no request was sent."""
    server_code: str | None = None
    """The error code that the server returned."""
    reference: str | None = None
    """The server's reference ID for this response. Include it when you contact the server's operators."""
    body: str | None = None
    """The response body with secrets redacted, limited to 64 KiB."""
    fields: dict[str, list[str]] = {}
    """Validation messages for the rejected input fields, keyed by field name."""
    details: Any = None
    """Structured data about the error, such as the values that caused a `RefusedError`."""
    retry_after: float | None = None
    """Time to wait before retrying the failed request, in seconds."""
    retryable: bool = False
    """Whether retrying the same call later may succeed."""

    def __init__(self, *args: object) -> None:
        super().__init__(*args)
        if args:
            vars(self)["message"] = str(args[0])

    if not TYPE_CHECKING:  # Hidden so that type checkers report unknown attributes.

        def __getattr__(self, name: str) -> Any:
            from ._near import no_attribute

            raise no_attribute(f"{type(self).__name__!r} object", name, dir(type(self)))
