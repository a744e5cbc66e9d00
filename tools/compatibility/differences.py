"""The ways in which the current build can differ from the release, and the upgrade step that excuses each."""

import re
from dataclasses import dataclass

from upgrade_steps import Step


def _quoted(names: tuple[str, ...]) -> str:
    return " and ".join(f"`{name}`" for name in names)


@dataclass(frozen=True)
class Removal:
    """A call, command, option, field, schema or error code that is gone. `names` identify it together."""

    kind: str
    names: tuple[str, ...]

    def __str__(self) -> str:
        return f"removed {self.kind}: {': '.join(self.names)}"

    @property
    def needed_step(self) -> str:
        return f"removes, renames or replaces {_quoted(self.names)}"

    def is_excused_by(self, step: Step) -> bool:
        return step.announces_removal and step.subjects.issuperset(self.names)


@dataclass(frozen=True)
class Change:
    """A field that accepts less, promises less or has another default. `names` identify it together."""

    names: tuple[str, ...]
    description: str

    def __str__(self) -> str:
        return f"changed field: {': '.join(self.names)}: {self.description}"

    @property
    def needed_step(self) -> str:
        return f"is about {_quoted(self.names)}"

    def is_excused_by(self, step: Step) -> bool:
        return step.subjects.issuperset(self.names)


@dataclass(frozen=True)
class Failure:
    """A program of the release that fails. `path` is its page or file in the release."""

    language: str
    path: str
    output: str

    def __str__(self) -> str:
        return f"failed {self.language} program: {self.path}\n{self.output.rstrip()}"

    @property
    def needed_step(self) -> str:
        return f"names `{self.path}`, and is about a name in this output"

    def is_excused_by(self, step: Step) -> bool:
        output = self.output.replace(self.path, "")
        causes = (rf"(?<![\w-]){re.escape(name)}(?![\w-])" for name in step.subjects)
        return self.path in step.names and any(re.search(cause, output) for cause in causes)


Difference = Removal | Change | Failure
