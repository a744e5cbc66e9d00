"""Checks the current build against the manual of the last release."""

import argparse
import sys
import textwrap

import references
import release
import schemas
from build import Build
from differences import Difference
from pages import ROOT
from programs import find_programs, select_changed
from runners import find_failures
from upgrade_steps import Step, read_steps


def check(build: Build, runs_all: bool) -> bool:
    """Prints each difference from the release, and returns whether upgrade steps excuse all of them."""
    released = build.root / "target/compatibility"
    release.extract(build.root, released)
    differences: list[Difference] = [
        *references.find_removals(released, build.root),
        *schemas.find_differences(released, build.root),
    ]

    programs = find_programs(released)
    selected = programs if runs_all else select_changed(programs, released, build.root)
    print(f"Running {len(selected)} of the {len(programs)} programs of release {release.VERSION}", flush=True)
    differences += find_failures(selected, released, build)

    steps = read_steps((build.root / "CHANGELOG.md").read_text(encoding="utf-8"), release.VERSION)
    # A removed field is missing from both its reference page and its schema.
    return report(list(dict.fromkeys(differences)), steps)


def report(differences: list[Difference], steps: list[Step]) -> bool:
    unexcused = 0
    for difference in differences:
        summary, _, details = str(difference).partition("\n")
        if any(difference.is_excused_by(step) for step in steps):
            print(f"excused: {summary}")
            continue
        unexcused += 1
        print(f"error: {summary}")
        if details:
            print(textwrap.indent(details, "    "))
        print(f"  hint: restore the behavior, or add an upgrade step that {difference.needed_step}")

    excused = len(differences) - unexcused
    print(f"Differences from release {release.VERSION}: {excused} with an upgrade step, {unexcused} without")
    if unexcused:
        print(f'Upgrade steps are under "Upgrade from {release.VERSION}" in CHANGELOG.md.')
        print("See tools/compatibility/README.md for their format.")
    return not unexcused


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true", help="also run the programs that are unchanged since the release")
    arguments = parser.parse_args()
    try:
        return 0 if check(Build(ROOT), arguments.all) else 1
    except release.CheckError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
