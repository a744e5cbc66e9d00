# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Literal

from .._listing import module_dir as _module_dir

__dir__ = _module_dir(__name__)


ImportMode = Literal["read-only"]
"""The level of access that Palette has to an imported cluster. Mirrors `v1ImportClusterConfig.importMode`.

A newer server may return other values.

* `read-only`: Palette only monitors the cluster.
"""
