# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class Tag(Model):
    """A MAAS tag. Use tags to filter and allocate machines."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The unique name of the tag."""
        return self._get("name")

    @property
    def definition(self) -> str:
        """An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching machines. Empty for a
        manually assigned tag.
        """
        return self._get("definition")

    @property
    def comment(self) -> str:
        """A comment on the tag."""
        return self._get("comment")

    @property
    def kernel_opts(self) -> str:
        """The kernel command-line options for machines with this tag."""
        return self._get("kernel_opts")

    @property
    def resource_uri(self) -> str:
        """The API path of the tag. It changes if the tag is renamed."""
        return self._get("resource_uri")


class TagUpdate(Model):
    """The number of nodes that a tag update changed."""

    __slots__ = ()

    @property
    def added(self) -> int:
        """The number of nodes that the tag was added to."""
        return self._get("added")

    @property
    def removed(self) -> int:
        """The number of nodes that the tag was removed from."""
        return self._get("removed")


class Tags(Calls):
    """Manages the tags that are used to filter and allocate machines."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Tag]:
        """Lists all tags.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Tags.list", {}, timeout)

    @checked
    def get(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> Tag:
        """Gets a tag by name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.get", {"tag": tag}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        definition: str | None = None,
        comment: str | None = None,
        kernel_opts: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Tag:
        """Creates a tag. The name can contain letters, digits, `_` and `-`. Requires an administrator.

        Args:
            definition: An `XPath` expression over `lshw` output, such as `//node[@id="display"]`. MAAS applies the tag
                automatically to matching machines.
            comment: A comment on the tag.
            kernel_opts: The kernel command-line options for machines with this tag.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return self._client.invoke("Tags.create", {
            "name": name,
            "definition": definition,
            "comment": comment,
            "kernel_opts": kernel_opts,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        tag: str | Tag,
        *,
        name: str | None = None,
        definition: str | None = KEEP,
        comment: str | None = KEEP,
        kernel_opts: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Tag:
        """Updates a tag. Requires an administrator.

        Args:
            name: The new name of the tag. Renaming also changes its API path.
            definition: An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching
                machines. `None` clears it.
            comment: A comment on the tag. `None` clears it.
            kernel_opts: The kernel command-line options for machines with this tag. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.update", {
            "tag": tag,
            "name": name,
            "definition": definition,
            "comment": comment,
            "kernel_opts": kernel_opts,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a tag, which removes it from all nodes. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.delete", {"tag": tag}, timeout)

    @checked
    def update_nodes(
        self,
        tag: str | Tag,
        *,
        add: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        remove: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        definition: str | None = None,
        rack_controller: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> TagUpdate:
        """Updates which nodes have a tag, for any number of nodes in one call. Removing the tag from a node that no
        longer exists is not an error.

        Args:
            add: The system IDs of the nodes to add the tag to.
            remove: The system IDs of the nodes to remove the tag from.
            definition: Applies the change only if the tag still has this definition.
            rack_controller: The system ID of the rack controller that evaluated the tag's definition. MAAS 3.4 and
                older use it only to authorize that controller's own API key. It does not affect which nodes are tagged.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the tag does not exist, or a node in `add` does not exist. In the second case, the error
                names the node, the other nodes are still tagged, and `details` contains the response as `answer`.
                `BadRequestError` if the tag has a definition.
        """
        return self._client.invoke("Tags.update_nodes", {
            "tag": tag,
            "add": add,
            "remove": remove,
            "definition": definition,
            "rack_controller": rack_controller,
            "extra": extra,
        }, timeout)

    @checked
    def rebuild(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> None:
        """Re-evaluates a tag's definition against all machines. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        self._client.invoke("Tags.rebuild", {"tag": tag}, timeout)

    @checked
    def nodes(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Machine]:
        """Lists the nodes of any type that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.nodes", {"tag": tag}, timeout)

    @checked
    def machines(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Machine]:
        """Lists the machines that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.machines", {"tag": tag}, timeout)

    @checked
    def devices(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Device]:
        """Lists the devices that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.devices", {"tag": tag}, timeout)

    @checked
    def rack_controllers(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Controller]:
        """Lists the rack controllers that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.rack_controllers", {"tag": tag}, timeout)

    @checked
    def region_controllers(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Controller]:
        """Lists the region controllers that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return self._client.invoke("Tags.region_controllers", {"tag": tag}, timeout)


class AsyncTags(Calls):
    """Manages the tags that are used to filter and allocate machines."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Tag]:
        """Lists all tags.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Tags.list", {}, timeout)

    @checked
    async def get(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> Tag:
        """Gets a tag by name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.get", {"tag": tag}, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        definition: str | None = None,
        comment: str | None = None,
        kernel_opts: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Tag:
        """Creates a tag. The name can contain letters, digits, `_` and `-`. Requires an administrator.

        Args:
            definition: An `XPath` expression over `lshw` output, such as `//node[@id="display"]`. MAAS applies the tag
                automatically to matching machines.
            comment: A comment on the tag.
            kernel_opts: The kernel command-line options for machines with this tag.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return await self._client.invoke("Tags.create", {
            "name": name,
            "definition": definition,
            "comment": comment,
            "kernel_opts": kernel_opts,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        tag: str | Tag,
        *,
        name: str | None = None,
        definition: str | None = KEEP,
        comment: str | None = KEEP,
        kernel_opts: str | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Tag:
        """Updates a tag. Requires an administrator.

        Args:
            name: The new name of the tag. Renaming also changes its API path.
            definition: An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching
                machines. `None` clears it.
            comment: A comment on the tag. `None` clears it.
            kernel_opts: The kernel command-line options for machines with this tag. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.update", {
            "tag": tag,
            "name": name,
            "definition": definition,
            "comment": comment,
            "kernel_opts": kernel_opts,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a tag, which removes it from all nodes. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.delete", {"tag": tag}, timeout)

    @checked
    async def update_nodes(
        self,
        tag: str | Tag,
        *,
        add: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        remove: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        definition: str | None = None,
        rack_controller: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> TagUpdate:
        """Updates which nodes have a tag, for any number of nodes in one call. Removing the tag from a node that no
        longer exists is not an error.

        Args:
            add: The system IDs of the nodes to add the tag to.
            remove: The system IDs of the nodes to remove the tag from.
            definition: Applies the change only if the tag still has this definition.
            rack_controller: The system ID of the rack controller that evaluated the tag's definition. MAAS 3.4 and
                older use it only to authorize that controller's own API key. It does not affect which nodes are tagged.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the tag does not exist, or a node in `add` does not exist. In the second case, the error
                names the node, the other nodes are still tagged, and `details` contains the response as `answer`.
                `BadRequestError` if the tag has a definition.
        """
        return await self._client.invoke("Tags.update_nodes", {
            "tag": tag,
            "add": add,
            "remove": remove,
            "definition": definition,
            "rack_controller": rack_controller,
            "extra": extra,
        }, timeout)

    @checked
    async def rebuild(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> None:
        """Re-evaluates a tag's definition against all machines. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        await self._client.invoke("Tags.rebuild", {"tag": tag}, timeout)

    @checked
    async def nodes(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Machine]:
        """Lists the nodes of any type that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.nodes", {"tag": tag}, timeout)

    @checked
    async def machines(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Machine]:
        """Lists the machines that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.machines", {"tag": tag}, timeout)

    @checked
    async def devices(self, tag: str | Tag, *, timeout: float | timedelta | None = None) -> List[maas.Device]:
        """Lists the devices that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.devices", {"tag": tag}, timeout)

    @checked
    async def rack_controllers(
        self,
        tag: str | Tag,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[maas.Controller]:
        """Lists the rack controllers that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.rack_controllers", {"tag": tag}, timeout)

    @checked
    async def region_controllers(
        self,
        tag: str | Tag,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[maas.Controller]:
        """Lists the region controllers that have this tag.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tag.
        """
        return await self._client.invoke("Tags.region_controllers", {"tag": tag}, timeout)
