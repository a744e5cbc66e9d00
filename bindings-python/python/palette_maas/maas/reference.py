# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class Reference(Model):
    """A reference to another MAAS object, containing only its identifying fields."""

    __slots__ = ()

    @property
    def id(self) -> int | None:
        """The ID of the object, if it has a numeric ID."""
        return self._get("id")

    @property
    def system_id(self) -> str | None:
        """The system ID, if the object is a node."""
        return self._get("system_id")

    @property
    def name(self) -> str | None:
        """The name of the referenced object."""
        return self._get("name")

    @property
    def hostname(self) -> str | None:
        """The hostname without the domain, if the object is a node."""
        return self._get("hostname")

    @property
    def resource_uri(self) -> str | None:
        """The API path of the referenced object."""
        return self._get("resource_uri")

    @property
    def incomplete(self) -> bool | None:
        """Whether MAAS returned only some of this object's fields."""
        return self._get("incomplete")
