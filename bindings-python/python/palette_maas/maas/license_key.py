# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import timedelta

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import Secret

__dir__ = _module_dir(__name__)


class LicenseKey(Model):
    """The licence key for one release of an operating system, such as Windows."""

    __slots__ = ()

    @property
    def osystem(self) -> str:
        """The operating system that the key licenses, such as `windows`."""
        return self._get("osystem")

    @property
    def distro_series(self) -> str:
        """The OS release that the key licenses, such as `win2012r2`."""
        return self._get("distro_series")

    @property
    def license_key(self) -> str:
        """The licence key of the operating system."""
        return self._get("license_key")

    @property
    def resource_uri(self) -> str:
        """The API path of the licence key."""
        return self._get("resource_uri")


class LicenseKeys(Calls):
    """Manages licence keys for operating systems such as Windows."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[LicenseKey]:
        """Lists all licence keys. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("LicenseKeys.list", {}, timeout)

    @checked
    def get(self, osystem: str, distro_series: str, *, timeout: float | timedelta | None = None) -> LicenseKey:
        """Gets the licence key for an OS release. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such license key.
        """
        return self._client.invoke("LicenseKeys.get", {"osystem": osystem, "distro_series": distro_series}, timeout)

    @checked
    def create(
        self,
        osystem: str,
        distro_series: str,
        license_key: str | Secret[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> LicenseKey:
        """Stores the licence key for an OS release. MAAS must already have an image for the release. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the image does not exist or does not accept this key.
        """
        return self._client.invoke("LicenseKeys.create", {
            "osystem": osystem,
            "distro_series": distro_series,
            "license_key": license_key,
        }, timeout)

    @checked
    def update(
        self,
        osystem: str,
        distro_series: str,
        license_key: str | Secret[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> LicenseKey:
        """Updates the licence key for an OS release. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such license key.
        """
        return self._client.invoke("LicenseKeys.update", {
            "osystem": osystem,
            "distro_series": distro_series,
            "license_key": license_key,
        }, timeout)

    @checked
    def delete(self, osystem: str, distro_series: str, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes the licence key for an OS release. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such license key.
        """
        return self._client.invoke("LicenseKeys.delete", {"osystem": osystem, "distro_series": distro_series}, timeout)


class AsyncLicenseKeys(Calls):
    """Manages licence keys for operating systems such as Windows."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[LicenseKey]:
        """Lists all licence keys. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("LicenseKeys.list", {}, timeout)

    @checked
    async def get(self, osystem: str, distro_series: str, *, timeout: float | timedelta | None = None) -> LicenseKey:
        """Gets the licence key for an OS release. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such license key.
        """
        return await self._client.invoke("LicenseKeys.get", {
            "osystem": osystem,
            "distro_series": distro_series,
        }, timeout)

    @checked
    async def create(
        self,
        osystem: str,
        distro_series: str,
        license_key: str | Secret[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> LicenseKey:
        """Stores the licence key for an OS release. MAAS must already have an image for the release. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the image does not exist or does not accept this key.
        """
        return await self._client.invoke("LicenseKeys.create", {
            "osystem": osystem,
            "distro_series": distro_series,
            "license_key": license_key,
        }, timeout)

    @checked
    async def update(
        self,
        osystem: str,
        distro_series: str,
        license_key: str | Secret[str],
        *,
        timeout: float | timedelta | None = None,
    ) -> LicenseKey:
        """Updates the licence key for an OS release. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such license key.
        """
        return await self._client.invoke("LicenseKeys.update", {
            "osystem": osystem,
            "distro_series": distro_series,
            "license_key": license_key,
        }, timeout)

    @checked
    async def delete(self, osystem: str, distro_series: str, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes the licence key for an OS release. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such license key.
        """
        return await self._client.invoke("LicenseKeys.delete", {
            "osystem": osystem,
            "distro_series": distro_series,
        }, timeout)
