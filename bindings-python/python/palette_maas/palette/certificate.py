# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class Certificate(Model):
    """A control plane certificate and its expiry date. Mirrors `v1Certificate`."""

    __slots__ = ()

    @property
    def expiry(self) -> datetime | None:
        """When the certificate expires."""
        return self._get("expiry")

    @property
    def name(self) -> str:
        """The name of the certificate."""
        return self._get("name")


class CertificateAuthority(Model):
    """A certificate authority (CA) and the certificates that it has signed. Mirrors `v1CertificateAuthority`."""

    __slots__ = ()

    @property
    def certificates(self) -> list[Certificate]:
        """The certificates that this CA has signed."""
        return self._get("certificates")

    @property
    def expiry(self) -> datetime | None:
        """When the CA certificate expires."""
        return self._get("expiry")

    @property
    def name(self) -> str:
        """The name of the certificate authority."""
        return self._get("name")


class NodeCertificates(Model):
    """The certificates of one control-plane node. Mirrors `v1MachineCertificate`."""

    __slots__ = ()

    @property
    def authorities(self) -> list[CertificateAuthority]:
        """The certificate authorities (CAs) on the node, with the certificates that each has signed."""
        return self._get("authorities")

    @property
    def name(self) -> str:
        """The name of the node that holds the certificates."""
        return self._get("name")
