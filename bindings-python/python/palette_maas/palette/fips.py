# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Literal

from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


NonFipsMode = Literal["nonFipsEnabled", "nonFipsDisabled"]
"""Whether a feature that is not FIPS-compliant is allowed. Mirrors `v1NonFipsConfig.mode`.

A newer server may return other values.

* `nonFipsEnabled`: Components that are not FIPS-compliant are allowed.
* `nonFipsDisabled`: Components that are not FIPS-compliant are not allowed.
"""


class FipsSettings(Model):
    """The categories in which the tenant allows non-FIPS features. Mirrors `v1FipsSettings`."""

    __slots__ = ()

    @property
    def cluster_features(self) -> NonFipsSetting | None:
        """Whether non-FIPS cluster features, such as backups and scans, are allowed."""
        return self._get("cluster_features")

    @property
    def cluster_imports(self) -> NonFipsSetting | None:
        """Whether importing non-FIPS clusters is allowed."""
        return self._get("cluster_imports")

    @property
    def packs(self) -> NonFipsSetting | None:
        """Whether non-FIPS packs are allowed."""
        return self._get("packs")


class NonFipsSetting(Model):
    """The non-FIPS setting for one category of features. Mirrors `v1NonFipsConfig`."""

    __slots__ = ()

    @property
    def mode(self) -> NonFipsMode | None:
        """Whether components that are not FIPS-compliant are allowed."""
        return self._get("mode")
