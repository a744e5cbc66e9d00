# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class Event(Model):
    """An event in a cluster's event log. Mirrors `v1Event`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The event's metadata, including its name, UID and timestamp."""
        return self._get("metadata")

    @property
    def severity(self) -> str:
        """The event's severity, as a free-form string."""
        return self._get("severity")

    @property
    def reason(self) -> str:
        """A short machine-readable reason for the event."""
        return self._get("reason")

    @property
    def message(self) -> str:
        """A human-readable description of the event."""
        return self._get("message")

    @property
    def involved_object(self) -> palette.Reference | None:
        """The object that the event is about."""
        return self._get("involved_object")

    @property
    def related_object(self) -> palette.Reference | None:
        """The cluster that the event belongs to."""
        return self._get("related_object")

    @property
    def source(self) -> EventSource | None:
        """The component that reported the event."""
        return self._get("source")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class EventSource(Model):
    """The component that reported an event. Mirrors `v1EventSource`."""

    __slots__ = ()

    @property
    def component(self) -> str:
        """The name of the reporting component."""
        return self._get("component")

    @property
    def host(self) -> str:
        """The host that the component runs on."""
        return self._get("host")
