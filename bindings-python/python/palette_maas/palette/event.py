# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .. import palette
from .._model import Model, other_name


class Event(Model):
    """Something that happened. Mirrors `v1Event`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid and time."""
        return self._get("metadata")

    @property
    def severity(self) -> str:
        """How grave it is; a free word."""
        return self._get("severity")

    @property
    def reason(self) -> str:
        """One word for why."""
        return self._get("reason")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def involved_object(self) -> palette.Reference | None:
        """What it happened to."""
        return self._get("involved_object")

    @property
    def related_object(self) -> palette.Reference | None:
        """The cluster that it belongs to."""
        return self._get("related_object")

    @property
    def source(self) -> EventSource | None:
        """Who says so."""
        return self._get("source")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class EventSource(Model):
    """Who tells of an event. Mirrors `v1EventSource`."""

    __slots__ = ()

    @property
    def component(self) -> str:
        """The component."""
        return self._get("component")

    @property
    def host(self) -> str:
        """Its host."""
        return self._get("host")
