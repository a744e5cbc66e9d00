"""Reports the possible side effects of an interrupted call."""

from __future__ import annotations

from contextlib import suppress

from ._warning import warn


def explain(error: BaseException, left: str, unseen: bool) -> None:
    """Adds a note about an interrupted call's possible side effects to the exception that interrupted it.

    Args:
        error: The exception, such as a `KeyboardInterrupt`.
        left: A description of the resources that the call may have left behind.
        unseen: Also emit a warning, because callers usually discard this type of exception.
    """
    add_note = getattr(error, "add_note", None)  # Python 3.11 or newer.
    if add_note:
        add_note(left)
    if unseen or not add_note:
        # If warnings are errors, this warning must not replace the exception.
        with suppress(RuntimeWarning):
            warn(left, RuntimeWarning)
