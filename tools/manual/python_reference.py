"""Writes the Python reference with pdoc.

Usage: python_reference.py OUTPUT_FOLDER MODULE...
"""

import sys
from pathlib import Path
from typing import Any

import pdoc


def show_members_of_private_bases(cls: pdoc.doc.Class) -> None:
    """Lists methods such as `Machines.borrow` under the public class, because a private base class has no page."""
    for module, base in list(cls.inherited_members):
        if module.endswith(("._borrow", "._by_hand")) or (module.startswith("palette_maas") and base.startswith("_")):
            cls.own_members = [*cls.own_members, *cls.inherited_members.pop((module, base))]


def complete_classes(namespace: pdoc.doc.Namespace[Any]) -> None:
    for member in namespace.members.values():
        if isinstance(member, pdoc.doc.Class):
            complete_classes(member)
            show_members_of_private_bases(member)


def main(output: str, *modules: str) -> None:
    pdoc.render.configure(docformat="google", show_source=False)
    # pdoc caches these objects, so it renders them as they are left here.
    for module in pdoc.extract.walk_specs(modules):
        complete_classes(pdoc.doc.Module.from_name(module))
    pdoc.pdoc(*modules, output_directory=Path(output))


if __name__ == "__main__":
    main(*sys.argv[1:])
