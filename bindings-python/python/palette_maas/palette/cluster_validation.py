# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class ClusterProblem(Model):
    """A problem that prevents a cluster or a profile from being created."""

    __slots__ = ()

    @property
    def subject(self) -> str:
        """The node pool or pack that has the problem."""
        return self._get("subject")

    @property
    def code(self) -> str:
        """A short machine-readable code for the problem."""
        return self._get("code")

    @property
    def message(self) -> str:
        """A human-readable description of the problem with the cluster."""
        return self._get("message")
