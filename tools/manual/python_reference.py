"""Writes the Python reference with pdoc, without the former names that only existing programs use.

Usage: python_reference.py OUTPUT_FOLDER MODULE...
"""

import sys
from pathlib import Path
from typing import Any

import pdoc

FORMER_NAMES = {
    "Agreement",
    "ConditionSeen",
    "Look",
    "Lost",
    "MachineSeen",
    "NodeSeen",
    "Place",
    "RepairedServers",
    "SilentServer",
    "agreed",
    "at_once",
    "despite_blockers",
    "order_fault",
}


def show_members_of_private_bases(cls: pdoc.doc.Class) -> None:
    """Lists methods such as `Machines.borrow` under the public class, because a private base class has no page."""
    for module, base in list(cls.inherited_members):
        if module.endswith(("._borrow", "._by_hand")) or (module.startswith("palette_maas") and base.startswith("_")):
            cls.own_members = [*cls.own_members, *cls.inherited_members.pop((module, base))]


def is_superseded(name: str, member: pdoc.doc.Doc[Any]) -> bool:
    # A native function has no attribute for its deprecation.
    is_json_twin = member.modulename == "palette_maas.lifecycle" and name.endswith("_json")
    return name in FORMER_NAMES or is_json_twin or hasattr(member.obj, "__deprecated__")


def select_members(namespace: pdoc.doc.Namespace[Any]) -> None:
    for name, member in list(namespace.members.items()):
        if is_superseded(name, member):
            del namespace.members[name]
        elif isinstance(member, pdoc.doc.Class):
            select_members(member)
            show_members_of_private_bases(member)
        elif isinstance(member, pdoc.doc.Function) and not FORMER_NAMES.isdisjoint(member.signature.parameters):
            current = [it for it in member.signature.parameters.values() if it.name not in FORMER_NAMES]
            member.signature = member.signature.replace(parameters=current)


def main(output: str, *modules: str) -> None:
    pdoc.render.configure(docformat="google", show_source=False)
    # pdoc caches these objects, so it renders them as they are left here.
    for module in pdoc.extract.walk_specs(modules):
        select_members(pdoc.doc.Module.from_name(module))
    pdoc.pdoc(*modules, output_directory=Path(output))


if __name__ == "__main__":
    main(*sys.argv[1:])
