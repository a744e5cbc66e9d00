"""Runs a release's own Python and Node.js tests and examples against the installed build.

Usage: make compatibility [RELEASE=COMMIT]

Adapts the assertions that RELEASE.txt lists, and fails if any program fails.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

from differences import read_differences

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
CODES_PAGE = "docs/reference/error-codes.md"
TIME_LIMIT_S = int(os.environ.get("TEST_TIME_LIMIT", "1200"))

# Whether each test or example has passed, by its name.
Results = dict[str, bool]


def extract(release: str, folder: Path) -> None:
    archive = subprocess.run(["git", "archive", release], cwd=ROOT, stdout=subprocess.PIPE, check=False)
    if archive.returncode:
        raise SystemExit(f"cannot read release {release}; in a shallow clone, run `git fetch --unshallow`")
    folder.mkdir(parents=True)
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)


def run(command: list[str | Path], folder: Path, **variables: str) -> bool:
    """Returns whether the command has succeeded, and appends its output to the folder's log."""
    with (folder / "output.log").open("a") as log:
        print("==", *command, file=log, flush=True)
        try:
            done = subprocess.run(
                command,
                cwd=folder,
                env={**os.environ, **variables},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                timeout=3 * TIME_LIMIT_S,
                check=False,
            )
        except subprocess.TimeoutExpired:
            return False
    return done.returncode == 0


def run_suite(name: str, command: list[str | Path], folder: Path, **variables: str) -> Results:
    """Runs a command that writes `report.xml`. A failure that no test explains counts for the suite itself."""
    report = folder / "report.xml"
    report.unlink(missing_ok=True)
    has_passed = run(command, folder, **variables)
    try:
        cases = list(ElementTree.parse(report).iter("testcase"))
    except (OSError, ElementTree.ParseError):
        return {name: False}

    results: Results = {}
    for case in cases:
        if case.find("skipped") is None:
            test = f"{name}: {case.attrib['name']}"
            results[test] = results.get(test, True) and case.find("failure") is None and case.find("error") is None
    if not cases or (not has_passed and all(results.values())):
        results[name] = False
    return results


def run_python(source: Path, folder: Path) -> Results:
    folder.mkdir()
    package = source / "bindings-python"
    pytest: list[str | Path] = [sys.executable, "-m", "pytest", "-c", package / "pyproject.toml", "--rootdir", folder]
    options = ["--junitxml=report.xml", f"--timeout={TIME_LIMIT_S}"]

    results: Results = {}
    for test in sorted(package.glob("tests/test_*.py")):
        results |= run_suite(test.name, [*pytest, *options, test], folder, PYTEST_PLUGINS="palette_maas._pytest")
    for example in sorted(source.glob("examples/python/*.py")):
        results[f"examples/python/{example.name}"] = run([sys.executable, example], folder)
    return results


def install_node_project(source: Path, folder: Path) -> None:
    """Lays the release's tests out as `bindings-node/test.sh` does, beside the current package."""
    current = ROOT / "target/node"
    shutil.copytree(current / "node_modules", folder / "node_modules", symlinks=True, copy_function=os.link)
    shutil.copy(current / "package.json", folder)
    shutil.copytree(source / "bindings-node/test", folder / "test")
    shutil.copytree(source / "examples/node", folder / "examples")
    shutil.copy(source / "examples/cluster.yaml", folder)
    for built in ("node_modules", "dist", "native"):
        (source / "bindings-node" / built).symlink_to(ROOT / "bindings-node" / built)


def run_node(source: Path, folder: Path) -> Results:
    install_node_project(source, folder)
    node = ["node", "--test", f"--test-timeout={TIME_LIMIT_S * 1000}"]
    for reporter, destination in [("junit", "report.xml"), ("spec", "stdout")]:
        node += [f"--test-reporter={reporter}", f"--test-reporter-destination={destination}"]

    results: Results = {}
    for test in sorted(folder.glob("test/*.test.mjs")):
        results |= run_suite(test.name, [*node, test], folder, SOURCE=str(source))
    limit = f"--testTimeout={TIME_LIMIT_S * 1000}"
    results["vitest"] = run(["npx", "vitest", "run", limit, "--root=.", "test/runners/vitest.test.mjs"], folder)
    results["jest"] = run(["npx", "jest", limit, "--rootDir=.", "--testMatch=**/runners/jest.test.cjs"], folder)

    tools = ROOT / "bindings-node/node_modules"
    options = ["--strict", "--target", "es2022", "--lib", "es2023,esnext.disposable", "--module", "nodenext"]
    options += ["--typeRoots", str(tools / "@types"), "--types", "node", "--exactOptionalPropertyTypes"]
    results["tsc"] = run([tools / ".bin/tsc", *options, "test/consumer.ts", *folder.glob("examples/*.mts")], folder)
    for example in sorted(folder.glob("examples/*.mjs")):
        results[f"examples/node/{example.name}"] = run(["node", example], folder)
    return results


def main(arguments: list[str]) -> int:
    releases = (ROOT / "tests/public-api/records.txt").read_text().split()
    release = arguments[0] if arguments else releases[-1]
    if release not in releases:
        raise SystemExit(f"unknown release {release}; use one of: {', '.join(releases)}")
    differences = read_differences(HERE / f"{release}.txt")

    work = ROOT / "target/compatibility" / release
    shutil.rmtree(work, ignore_errors=True)
    # A release with a version number has a tag.
    extract(f"v{release}" if "." in release else release, work / "source")
    # A test looks up every code of the installed package on this page.
    shutil.copy(ROOT / CODES_PAGE, work / "source" / CODES_PAGE)
    for difference in differences:
        difference.apply(work / "source")
    print(f"Running the programs of {release}, with logs in {work.relative_to(ROOT)}/*/output.log", flush=True)
    with ThreadPoolExecutor() as pool:
        python = pool.submit(run_python, work / "source", work / "python")
        results = run_node(work / "source", work / "node") | python.result()

    failed = {name for name, has_passed in results.items() if not has_passed}
    for name in sorted(failed):
        print(f"broken: {name}")
    print(f"{len(results) - len(failed)} passed with {len(differences)} adapted assertions, {len(failed)} broken")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
