"""Selects what the `repr` of a model shows. Reads only the response, and never a sensitive field."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import Any

from . import _native

# A model shows the first title that it has, its state, and each of its details.
TITLES = ("hostname", "name", "username", "cidr", "version")
STATES = ("status_name", "status", "state", "instance_state")
DETAILS = ("size", "version", "expiry", "expiry_date", "reason", "message")

# The models that exist for other details.
OWN_DETAILS = {
    "Applied": ("steps", "code", "message"),
    # Its `version` is Palette's revision counter.
    "AttachedProfile": ("profile_version",),
    "CertificateAuthority": ("expiry", "certificates"),
    "ClusterProfileTemplate": ("profile_version",),
    "DeployCheck": ("deployable", "problems"),
    "Diagnosis": ("cause",),
    "Difference": ("present", "wanted"),
    "Event": ("kind", "severity", "reason", "message"),
    "MachineChange": ("kind",),
    "NodeCertificates": ("authorities",),
    "Outcome": ("system_id", "done", "code", "message"),
    "Planned": ("differences", "code", "message"),
    "ProfileSummary": ("kind",),
    "Repave": ("message", "reasons"),
}

MAX_UNTITLED_FIELDS = 4
MAX_ITEMS = 3
MAX_CHARACTERS = 300


def summarize(model: _native.Model) -> list[str]:
    """Returns the parts of a model's `repr`."""
    fields = _flatten(model)
    title = next((fields[name] for name in TITLES if isinstance(fields.get(name), str)), None)
    own_details = OWN_DETAILS.get(type(model).__name__)
    if title is None and own_details is None:
        return _summarize_untitled(fields)

    parts = [] if title is None else [repr(title)]
    parts += [str(fields[name]) for name in STATES if isinstance(fields.get(name), (str, int))][:1]
    for name in own_details or DETAILS:
        value = fields.get(name, getattr(model, name) if name == "cause" else None)
        if _is_set(value) and value is not title:
            parts.append(_format(name, value))

    if hasattr(type(model), "has_unpublished_changes") and model.has_unpublished_changes:  # type: ignore[attr-defined]
        parts.append("has unpublished changes")
    return parts


def _summarize_untitled(fields: dict[str, Any]) -> list[str]:
    """Shows the first plain fields, or else the nested ones, and always a message."""
    plain = [name for name, value in fields.items() if isinstance(value, (str, int, float, datetime))]
    nested = [name for name, value in fields.items() if isinstance(value, (list, _native.Model))]
    shown = (plain or nested)[:MAX_UNTITLED_FIELDS]
    shown += [name for name in ("reason", "message") if name in plain and name not in shown]
    return [_format(name, fields[name]) for name in shown]


def _flatten(model: _native.Model) -> dict[str, Any]:
    """Returns the fields that are set. Those of Palette's `metadata`, `spec` and `status` count as the model's own."""
    fields = dict(_read_fields(model))
    for part in ("metadata", "status", "spec"):
        if isinstance(fields.get(part), _native.Model):
            inner = _read_fields(fields.pop(part))
            fields.update(
                (name, value) for name, value in inner if name not in fields and (part != "metadata" or name == "name")
            )
    return fields


def _read_fields(model: _native.Model) -> Iterator[tuple[str, Any]]:
    hidden = {*model._sensitive_names(), "api_version"}
    values = ((name, getattr(model, name)) for name in model._names() if name not in hidden)
    return ((name, value) for name, value in values if _is_set(value))


def _is_set(value: object) -> bool:
    return value is not None and not (isinstance(value, (str, list)) and len(value) == 0)


def _format(name: str, value: object) -> str:
    if isinstance(value, datetime):
        return f"{name}={value.isoformat()}"
    if isinstance(value, list) and len(value) > MAX_ITEMS:
        return f"{name}=[{', '.join(map(repr, value[:MAX_ITEMS]))}, and {len(value) - MAX_ITEMS} more]"
    if isinstance(value, str) and len(value) > MAX_CHARACTERS:
        return f"{name}={value[:MAX_CHARACTERS] + '…'!r}"
    return f"{name}={value!r}"
