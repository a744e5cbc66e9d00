# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class LoginBanner(Model):
    """A banner that users must accept before they log in. Mirrors `v1LoginBannerSettings`."""

    __slots__ = ()

    @property
    def is_enabled(self) -> bool:
        """Whether the login banner is shown."""
        return self._get("is_enabled")

    @property
    def title(self) -> str:
        """The title of the login banner."""
        return self._get("title")

    @property
    def message(self) -> str:
        """The text of the login banner."""
        return self._get("message")
