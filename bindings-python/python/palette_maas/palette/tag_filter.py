# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


Conjunction = Literal["and", "or"]
"""The logical operator that combines conditions. Mirrors `v1SearchFilterConjunctionOperator`.

A newer server may return other values.

* `and`: All conditions must match.
* `or`: At least one condition must match.
"""


TagOperator = Literal["eq"]
"""The operator that compares a tag with a list of values. Mirrors `v1SearchFilterKeyValueOperator`.

A newer server may return other values.

* `eq`: The tag's value equals one of the listed values.
"""


class TagCondition(Model):
    """A condition on a tag. Mirrors `v1TagFilterItem`."""

    __slots__ = ()

    @property
    def key(self) -> str:
        """The tag key to test."""
        return self._get("key")

    @property
    def negation(self) -> bool:
        """Whether to negate the condition."""
        return self._get("negation")

    @property
    def operator(self) -> TagOperator | None:
        """The operator that compares the tag with the condition's values."""
        return self._get("operator")

    @property
    def values(self) -> list[str]:
        """The tag values to compare against."""
        return self._get("values")


class TagConditionOptions(TypedDict):
    """A condition on a tag. Mirrors `v1TagFilterItem`."""

    key: str
    """The tag key to test."""
    negation: NotRequired[bool]
    """Whether to negate the condition."""
    operator: NotRequired[TagOperator]
    """The operator that compares the tag with the condition's values."""
    values: NotRequired[str | Sequence[str]]
    """The tag values to compare against. The tag must have one of them."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TagConditions(Model):
    """A group of tag conditions, combined with AND or OR. Mirrors `v1TagFilterGroup`."""

    __slots__ = ()

    @property
    def conjunction(self) -> Conjunction | None:
        """Whether all conditions must match (AND) or at least one (OR)."""
        return self._get("conjunction")

    @property
    def filters(self) -> list[TagCondition]:
        """The conditions that the filter tests a resource's tags against."""
        return self._get("filters")


class TagFilter(Model):
    """A tag filter, which selects the resources that resource roles apply to. Mirrors `v1TagFilterSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The tag filter's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> TagFilterSpec:
        """The specification of the tag filter."""
        return self._get("spec")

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


class TagFilterSpec(Model):
    """The conditions of a tag filter. Mirrors `v1TagFilterSpec`."""

    __slots__ = ()

    @property
    def group(self) -> TagConditions | None:
        """The conditions that a resource's tags must satisfy."""
        return self._get("group")


class TagFilterSummary(Model):
    """A summary of a tag filter, as returned by list calls. Mirrors `v1FilterSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The tag filter's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> TagFilterSummarySpec:
        """The specification of the tag filter."""
        return self._get("spec")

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


class TagFilterSummarySpec(Model):
    """The filter type in a tag filter summary. Mirrors `v1FilterSummarySpec`."""

    __slots__ = ()

    @property
    def filter_type(self) -> str:
        """The type of the filter."""
        return self._get("filter_type")


class TagFilters(Calls):
    """Manages the tenant's tag filters, which select resources for resource roles."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> Pages[TagFilterSummary]:
        """Lists the tag filters, one page at a time.

        Calls `GET /v1/filters`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "TagFilters.list", {}, timeout)

    @checked
    def get(self, uid: str | TagFilter | TagFilterSummary, *, timeout: float | timedelta | None = None) -> TagFilter:
        """Gets a tag filter.

        Calls `GET /v1/filters/tag/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        return self._client.invoke("TagFilters.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        conjunction: Conjunction | None = None,
        conditions: Sequence[TagConditionOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a tag filter and returns its UID.

        Calls `POST /v1/filters/tag`.

        Args:
            name: The name of the tag filter.
            conjunction: Whether all conditions must match (AND) or at least one (OR).
            conditions: The conditions that the filter tests a resource's tags against.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("TagFilters.create", {
            "name": name,
            "conjunction": conjunction,
            "conditions": conditions,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | TagFilter | TagFilterSummary,
        *,
        name: str,
        conjunction: Conjunction | None = None,
        conditions: Sequence[TagConditionOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a tag filter.

        The settings that you omit keep their values.

        Calls `PUT /v1/filters/tag/{uid}`.

        Args:
            name: The name of the tag filter.
            conjunction: Whether all conditions must match (AND) or at least one (OR).
            conditions: The conditions that the filter tests a resource's tags against.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        self._client.invoke("TagFilters.update", {
            "uid": uid,
            "name": name,
            "conjunction": conjunction,
            "conditions": conditions,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | TagFilter | TagFilterSummary, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a tag filter.

        Calls `DELETE /v1/filters/tag/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        self._client.invoke("TagFilters.delete", {"uid": uid}, timeout)


class AsyncTagFilters(Calls):
    """Manages the tenant's tag filters, which select resources for resource roles."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> AsyncPages[TagFilterSummary]:
        """Lists the tag filters, one page at a time.

        Calls `GET /v1/filters`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "TagFilters.list", {}, timeout)

    @checked
    async def get(
        self,
        uid: str | TagFilter | TagFilterSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> TagFilter:
        """Gets a tag filter.

        Calls `GET /v1/filters/tag/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        return await self._client.invoke("TagFilters.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        conjunction: Conjunction | None = None,
        conditions: Sequence[TagConditionOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a tag filter and returns its UID.

        Calls `POST /v1/filters/tag`.

        Args:
            name: The name of the tag filter.
            conjunction: Whether all conditions must match (AND) or at least one (OR).
            conditions: The conditions that the filter tests a resource's tags against.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("TagFilters.create", {
            "name": name,
            "conjunction": conjunction,
            "conditions": conditions,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | TagFilter | TagFilterSummary,
        *,
        name: str,
        conjunction: Conjunction | None = None,
        conditions: Sequence[TagConditionOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a tag filter.

        The settings that you omit keep their values.

        Calls `PUT /v1/filters/tag/{uid}`.

        Args:
            name: The name of the tag filter.
            conjunction: Whether all conditions must match (AND) or at least one (OR).
            conditions: The conditions that the filter tests a resource's tags against.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        await self._client.invoke("TagFilters.update", {
            "uid": uid,
            "name": name,
            "conjunction": conjunction,
            "conditions": conditions,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | TagFilter | TagFilterSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a tag filter.

        Calls `DELETE /v1/filters/tag/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        await self._client.invoke("TagFilters.delete", {"uid": uid}, timeout)
