# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


VariableFormat = Literal["string", "number", "boolean", "ipv4", "ipv4cidr", "ipv6", "version", "base64"]
"""The data type of a profile variable. Mirrors `v1VariableFormat`.

A newer server may return other values.

* `string`: The variable holds a text string.
* `number`: The variable holds a number.
* `boolean`: The variable holds `true` or `false`.
* `ipv4`: The variable holds an IPv4 address.
* `ipv4cidr`: The variable holds an IPv4 CIDR.
* `ipv6`: The variable holds an IPv6 address.
* `version`: The variable holds a version number.
* `base64`: The variable holds base64-encoded data.
"""


VariableInput = Literal["text", "dropdown", "multiline"]
"""The input control that the Palette console shows for a variable. Mirrors `v1VariableInputType`.

A newer server may return other values.

* `text`: Users enter the variable's value in a single-line text field.
* `dropdown`: Users select the variable's value from a dropdown list.
* `multiline`: Users enter the variable's value in a multi-line text field.
"""


class ClusterVariable(Model):
    """A variable of a profile with its value on a cluster. Mirrors `v1SpectroClusterVariableResponse`."""

    __slots__ = ()

    @property
    def default_value(self) -> str:
        """The default value of the variable."""
        return self._get("default_value")

    @property
    def description(self) -> str:
        """A description of the variable."""
        return self._get("description")

    @property
    def display_name(self) -> str:
        """The display name of the variable."""
        return self._get("display_name")

    @property
    def format(self) -> VariableFormat | None:
        """The expected format of the value."""
        return self._get("format")

    @property
    def hidden(self) -> bool:
        """Whether the variable is hidden in the Palette console."""
        return self._get("hidden")

    @property
    def immutable(self) -> bool:
        """Whether the value cannot be changed after it is set on a cluster."""
        return self._get("immutable")

    @property
    def input_type(self) -> VariableInput | None:
        """The input control that the Palette console shows for the variable."""
        return self._get("input_type")

    @property
    def is_sensitive(self) -> bool:
        """Whether the value is sensitive. Palette masks sensitive values in responses."""
        return self._get("is_sensitive")

    @property
    def name(self) -> str:
        """The name of the variable."""
        return self._get("name")

    @property
    def options(self) -> list[VariableChoice]:
        """The choices available for the variable."""
        return self._get("options")

    @property
    def regex(self) -> str:
        """A regular expression that the value must match."""
        return self._get("regex")

    @property
    def required(self) -> bool:
        """Whether the variable requires a value."""
        return self._get("required")

    @property
    def value(self) -> str:
        """The value on this cluster. Masked if the variable is sensitive."""
        return self._get("value")


class ClusterVariables(Model):
    """The variables of one profile on a cluster. Mirrors `v1SpectroClusterVariables`."""

    __slots__ = ()

    @property
    def profile_uid(self) -> str:
        """The UID of the cluster profile that defines the variables."""
        return self._get("profile_uid")

    @property
    def variables(self) -> list[ClusterVariable]:
        """The variables and their values on the cluster."""
        return self._get("variables")


class ProfileValuesOptions(TypedDict):
    """Values for the variables of one profile on a cluster. Mirrors `v1SpectroClusterVariableUpdateEntity`."""

    profile_uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile
    """The UID of the cluster profile that defines the variables."""
    variables: NotRequired[Sequence[palette.Variable | Mapping[str, Any]]]
    """The variables and the values to set."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ProfileVariable(Model):
    """The definition of a cluster profile variable. Mirrors `v1Variable`."""

    __slots__ = ()

    @property
    def default_value(self) -> str:
        """The default value of the variable."""
        return self._get("default_value")

    @property
    def description(self) -> str:
        """A description of the variable."""
        return self._get("description")

    @property
    def display_name(self) -> str:
        """The display name of the variable."""
        return self._get("display_name")

    @property
    def format(self) -> VariableFormat | None:
        """The expected format of the value."""
        return self._get("format")

    @property
    def hidden(self) -> bool:
        """Whether the variable is hidden in the Palette console."""
        return self._get("hidden")

    @property
    def immutable(self) -> bool:
        """Whether the value cannot be changed after it is set on a cluster."""
        return self._get("immutable")

    @property
    def input_type(self) -> VariableInput | None:
        """The input control that the Palette console shows for the variable."""
        return self._get("input_type")

    @property
    def is_sensitive(self) -> bool:
        """Whether the value is sensitive. Palette masks sensitive values in responses."""
        return self._get("is_sensitive")

    @property
    def name(self) -> str:
        """The name of the variable."""
        return self._get("name")

    @property
    def options(self) -> list[VariableChoice]:
        """The choices available for the variable."""
        return self._get("options")

    @property
    def regex(self) -> str:
        """A regular expression that the value must match."""
        return self._get("regex")

    @property
    def required(self) -> bool:
        """Whether the variable requires a value."""
        return self._get("required")


class VariableChoice(Model):
    """One choice in a variable's dropdown list. Mirrors `v1VariableOption`."""

    __slots__ = ()

    @property
    def is_default(self) -> bool:
        """Whether this is the default choice."""
        return self._get("is_default")

    @property
    def description(self) -> str:
        """A description of this choice in the variable's dropdown list."""
        return self._get("description")

    @property
    def label(self) -> str:
        """The display name of the choice."""
        return self._get("label")

    @property
    def value(self) -> str:
        """The value that the variable takes if this choice is selected."""
        return self._get("value")


class VariableChoiceOptions(TypedDict):
    """One choice in a variable's dropdown list. Mirrors `v1VariableOption`."""

    is_default: NotRequired[bool]
    """Whether this is the default choice."""
    description: NotRequired[str]
    """A description of this choice in the variable's dropdown list."""
    label: NotRequired[str]
    """The display name of the choice."""
    value: str
    """The value that the variable takes if this choice is selected."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class VariableOptions(TypedDict):
    """The desired definition of a cluster profile variable. Mirrors `v1Variable`."""

    default_value: NotRequired[str]
    """The default value of the variable."""
    description: NotRequired[str]
    """A description of the variable."""
    display_name: NotRequired[str]
    """The display name of the variable."""
    format: NotRequired[VariableFormat]
    """The expected format of the value."""
    hidden: NotRequired[bool]
    """Whether the variable is hidden in the Palette console."""
    immutable: NotRequired[bool]
    """Whether the value cannot be changed after it is set on a cluster."""
    input_type: NotRequired[VariableInput]
    """The input control that the Palette console shows for the variable."""
    is_sensitive: NotRequired[bool]
    """Whether the value is sensitive. Palette masks sensitive values in responses."""
    name: str
    """The name of the variable."""
    options: NotRequired[Sequence[VariableChoiceOptions | Mapping[str, Any]]]
    """The choices available for the variable."""
    regex: NotRequired[str]
    """A regular expression that the value must match."""
    required: NotRequired[bool]
    """Whether the variable requires a value."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
