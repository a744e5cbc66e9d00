"""Warnings that are attributed to the caller's source line."""

from __future__ import annotations

import inspect
import os
import warnings

PACKAGE = os.path.dirname(__file__) + os.sep
ASYNCIO = os.path.join(os.path.dirname(os.__file__), "asyncio") + os.sep


def warn(message: str, category: type[Warning] = UserWarning) -> None:
    """Emits a warning at the nearest stack frame outside this package and asyncio.

    No warning registry is used, so every call warns, not only the first call from each line.
    """
    frame = inspect.currentframe()
    while frame and frame.f_back and frame.f_code.co_filename.startswith((PACKAGE, ASYNCIO)):
        frame = frame.f_back
    file, line = (frame.f_code.co_filename, frame.f_lineno) if frame else (PACKAGE, 0)
    warnings.warn_explicit(message, category, file, line)
