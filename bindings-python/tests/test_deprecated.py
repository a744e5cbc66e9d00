"""Both languages mark the same driver methods as deprecated, and the manual uses none of them."""

import re
import warnings
from pathlib import Path

from driver_methods import DOCUMENTS

from palette_maas import testbed
from palette_maas.driver import Driver

ROOT = Path(__file__).parents[2]
PYTHON = r'@deprecated\("Use `(\w+)\(\)`."\)\s+(?:@checked\s+)?(?:async )?def (\w+)'
TYPESCRIPT = r"@deprecated Use `(\w+)\(\)`.\s+\*/\s+(?:async )?(\w+)"


def to_snake_case(text):
    return re.sub(r"(?<=[a-z])[A-Z]", lambda letter: f"_{letter[0].lower()}", text)


def find_replacements(pattern, path):
    source = "".join((ROOT / path.format(module)).read_text() for module in ("driver", "pools"))
    return {old: new for new, old in re.findall(pattern, to_snake_case(source))}


def test_no_example_or_guide_uses_a_deprecated_method():
    replacements = find_replacements(PYTHON, "bindings-python/python/palette_maas/{}.py")
    assert replacements == find_replacements(TYPESCRIPT, "bindings-node/ts/{}.ts")
    assert replacements["update"] == "apply"

    call = re.compile(rf"driver\s*\.({'|'.join(replacements)})\(")
    patterns = [
        "README.md",
        "*/README.md",
        "docs/**/*.md",
        "examples/python/*.py",
        "examples/node/*.m?s",
        "examples/rust/*.rs",
    ]
    assert [
        path for pattern in patterns for path in ROOT.glob(pattern) if call.search(to_snake_case(path.read_text()))
    ] == []


def test_deprecated_method_gives_no_warning(bed):
    with testbed.environment(bed), warnings.catch_warnings():
        warnings.simplefilter("error")
        assert Driver.from_env(maas_api_key=bed.maas_api_key).preflight(DOCUMENTS["cluster"]).ok
