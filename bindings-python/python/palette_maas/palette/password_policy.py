# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class PasswordPolicy(Model):
    """The complexity and expiry rules for user passwords. Mirrors `v1TenantPasswordPolicyEntity`."""

    __slots__ = ()

    @property
    def expiry_days(self) -> int:
        """The number of days after which a password expires."""
        return self._get("expiry_days")

    @property
    def reminder_days(self) -> int:
        """The number of days before expiry at which the user gets the first reminder."""
        return self._get("reminder_days")

    @property
    def is_regex(self) -> bool:
        """Whether `regex` is used instead of the length and character rules."""
        return self._get("is_regex")

    @property
    def regex(self) -> str:
        """The regular expression that passwords must match."""
        return self._get("regex")

    @property
    def min_length(self) -> int:
        """Minimum password length."""
        return self._get("min_length")

    @property
    def max_length(self) -> int:
        """Maximum password length."""
        return self._get("max_length")

    @property
    def min_uppercase(self) -> int:
        """Minimum number of uppercase letters in a password."""
        return self._get("min_uppercase")

    @property
    def min_lowercase(self) -> int:
        """Minimum number of lowercase letters in a password."""
        return self._get("min_lowercase")

    @property
    def min_digits(self) -> int:
        """Minimum number of digits in a password."""
        return self._get("min_digits")

    @property
    def min_special(self) -> int:
        """Minimum number of special characters in a password."""
        return self._get("min_special")

    @property
    def creation_timestamp(self) -> datetime | None:
        """When the password policy was created."""
        return self._get("creation_timestamp")

    @property
    def update_timestamp(self) -> datetime | None:
        """When the password policy was last modified."""
        return self._get("update_timestamp")
