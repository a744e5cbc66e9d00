# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


Conjunction = Literal["and", "or"]
"""How conditions belong together. Mirrors `v1SearchFilterConjunctionOperator`.

A newer server may know more of them.

* `and`: All must hold.
* `or`: One must hold.
"""


TagOperator = Literal["eq"]
"""How a tag is compared. Mirrors `v1SearchFilterKeyValueOperator`.

A newer server may know more of them.

* `eq`: It is one of the values.
"""


class TagCondition(Model):
    """A condition on a tag. Mirrors `v1TagFilterItem`."""

    __slots__ = ()

    @property
    def key(self) -> str:
        """The key."""
        return self._get("key")

    @property
    def negation(self) -> bool:
        """Whether it must not hold."""
        return self._get("negation")

    @property
    def operator(self) -> TagOperator | None:
        """How it is compared."""
        return self._get("operator")

    @property
    def values(self) -> list[str]:
        """The values, in YAML."""
        return self._get("values")


class TagConditionOptions(TypedDict):
    """A condition on a tag. Mirrors `v1TagFilterItem`."""

    key: str
    """The tag's key."""
    negation: NotRequired[bool]
    """Whether it must not hold."""
    operator: NotRequired[TagOperator]
    """How they are compared."""
    values: NotRequired[str | Sequence[str]]
    """The values, of which the tag must have one."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TagConditions(Model):
    """Conditions on tags. Mirrors `v1TagFilterGroup`."""

    __slots__ = ()

    @property
    def conjunction(self) -> Conjunction | None:
        """Whether all must hold or one."""
        return self._get("conjunction")

    @property
    def filters(self) -> list[TagCondition]:
        """The conditions."""
        return self._get("filters")


class TagFilter(Model):
    """A tag filter. Mirrors `v1TagFilterSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> TagFilterSpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class TagFilterSpec(Model):
    """Which tags a filter lets through. Mirrors `v1TagFilterSpec`."""

    __slots__ = ()

    @property
    def group(self) -> TagConditions | None:
        """The conditions."""
        return self._get("group")


class TagFilterSummary(Model):
    """A tag filter in a list. Mirrors `v1FilterSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> TagFilterSummarySpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class TagFilterSummarySpec(Model):
    """What a listed filter is. Mirrors `v1FilterSummarySpec`."""

    __slots__ = ()

    @property
    def filter_type(self) -> str:
        """The kind."""
        return self._get("filter_type")


class TagFilters(Calls):
    """Tag filters of the tenant."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> Pages[TagFilterSummary]:
        """All of them, page by page.

        Mirrors `GET /v1/filters`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "TagFilters.list", {}, timeout)

    @checked
    def get(self, uid: str | TagFilter | TagFilterSummary, *, timeout: float | timedelta | None = None) -> TagFilter:
        """One filter.

        Mirrors `GET /v1/filters/tag/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a filter and returns its uid.

        Mirrors `POST /v1/filters/tag`.

        Args:
            name: The name.
            conjunction: Whether all conditions must hold, or one.
            conditions: The conditions.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a filter.

        Mirrors `PUT /v1/filters/tag/{uid}`.

        Args:
            name: The name.
            conjunction: Whether all conditions must hold, or one.
            conditions: The conditions.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a filter.

        Mirrors `DELETE /v1/filters/tag/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        self._client.invoke("TagFilters.delete", {"uid": uid}, timeout)


class AsyncTagFilters(Calls):
    """Tag filters of the tenant."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> AsyncPages[TagFilterSummary]:
        """All of them, page by page.

        Mirrors `GET /v1/filters`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "TagFilters.list", {}, timeout)

    @checked
    async def get(
        self,
        uid: str | TagFilter | TagFilterSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> TagFilter:
        """One filter.

        Mirrors `GET /v1/filters/tag/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a filter and returns its uid.

        Mirrors `POST /v1/filters/tag`.

        Args:
            name: The name.
            conjunction: Whether all conditions must hold, or one.
            conditions: The conditions.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a filter.

        Mirrors `PUT /v1/filters/tag/{uid}`.

        Args:
            name: The name.
            conjunction: Whether all conditions must hold, or one.
            conditions: The conditions.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a filter.

        Mirrors `DELETE /v1/filters/tag/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such tag filter.
        """
        await self._client.invoke("TagFilters.delete", {"uid": uid}, timeout)
