# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import timedelta
from typing import Any

from .._calls import Calls, checked
from .._listing import module_dir as _module_dir

__dir__ = _module_dir(__name__)


class Configuration(Calls):
    """Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy` and
    `enable_disk_erasing_on_release`. [The MAAS documentation](https://maas.io/docs/reference-configuration-options)
    lists all settings.
    """

    __slots__ = ()

    @checked
    def get(self, name: str, *, timeout: float | timedelta | None = None) -> Any:
        """Gets the value of a setting. The value is a string, a number or a boolean, or `null` if it is not set.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the setting does not exist. The error lists the valid names.
        """
        return self._client.invoke("Configuration.get", {"name": name}, timeout)

    @checked
    def set(self, name: str, value: Any, *, timeout: float | timedelta | None = None) -> None:
        """Changes a setting. An empty string clears it. Pass a list for a setting with several values, such as
        `ntp_servers`. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the setting does not exist or the value is invalid.
        """
        self._client.invoke("Configuration.set", {"name": name, "value": value}, timeout)


class AsyncConfiguration(Calls):
    """Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy` and
    `enable_disk_erasing_on_release`. [The MAAS documentation](https://maas.io/docs/reference-configuration-options)
    lists all settings.
    """

    __slots__ = ()

    @checked
    async def get(self, name: str, *, timeout: float | timedelta | None = None) -> Any:
        """Gets the value of a setting. The value is a string, a number or a boolean, or `null` if it is not set.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the setting does not exist. The error lists the valid names.
        """
        return await self._client.invoke("Configuration.get", {"name": name}, timeout)

    @checked
    async def set(self, name: str, value: Any, *, timeout: float | timedelta | None = None) -> None:
        """Changes a setting. An empty string clears it. Pass a list for a setting with several values, such as
        `ntp_servers`. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the setting does not exist or the value is invalid.
        """
        await self._client.invoke("Configuration.set", {"name": name, "value": value}, timeout)
