# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class MaasDomain(Model):
    """A DNS domain in MAAS. Mirrors `v1MaasDomain`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the MAAS domain."""
        return self._get("name")


class MaasResourcePool(Model):
    """A resource pool in MAAS. Mirrors `v1MaasPool`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """A description of the MAAS resource pool."""
        return self._get("description")

    @property
    def name(self) -> str:
        """The name of the MAAS resource pool."""
        return self._get("name")


class MaasSubnet(Model):
    """A subnet in MAAS. Mirrors `v1MaasSubnet`."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The MAAS ID of the subnet."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the MAAS subnet."""
        return self._get("name")

    @property
    def space(self) -> str:
        """The MAAS space that contains the subnet."""
        return self._get("space")

    @property
    def vlan(self) -> MaasVlan | None:
        """The VLAN that the subnet is on."""
        return self._get("vlan")


class MaasTag(Model):
    """A tag in MAAS. Mirrors `v1MaasTag`."""

    __slots__ = ()

    @property
    def comment(self) -> str:
        """A comment on the tag."""
        return self._get("comment")

    @property
    def definition(self) -> str:
        """The `XPath` expression that applies the tag automatically."""
        return self._get("definition")

    @property
    def kernel_opts(self) -> str:
        """The kernel command-line options for machines with this tag."""
        return self._get("kernel_opts")

    @property
    def name(self) -> str:
        """The name of the MAAS tag."""
        return self._get("name")

    @property
    def resource_uri(self) -> str:
        """The path of the tag in the MAAS API."""
        return self._get("resource_uri")


class MaasVlan(Model):
    """A VLAN in MAAS. Mirrors `v1MaasVlan`."""

    __slots__ = ()

    @property
    def fabric(self) -> str:
        """The fabric that contains the VLAN."""
        return self._get("fabric")

    @property
    def id(self) -> int:
        """The MAAS ID of the VLAN."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the MAAS VLAN."""
        return self._get("name")


class MaasZone(Model):
    """An availability zone in MAAS. Mirrors `v1MaasZone`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """A description of the MAAS zone."""
        return self._get("description")

    @property
    def name(self) -> str:
        """The name of the MAAS zone."""
        return self._get("name")
