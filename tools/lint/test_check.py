"""Runs check.py with the real linters in temporary repositories."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CHECK = Path(__file__).resolve().with_name("check.py")
BAD_PYTHON = "#!/usr/bin/env python3\nprint(missing)\n"
BAD_JAVASCRIPT = "#!/usr/bin/env node\nconst unused = 1;\n"
BAD_SHELL = "#!/usr/bin/env bash\necho $1\n"


def lint(files: dict[str, str]) -> subprocess.CompletedProcess[str]:
    # In a Git hook, these variables would point to the real repository.
    env = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
    with tempfile.TemporaryDirectory() as root:
        subprocess.run(["git", "init", "--quiet", root], env=env, check=True)
        for name, text in files.items():
            path = Path(root, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
        return subprocess.run([sys.executable, CHECK], cwd=root, env=env, capture_output=True, text=True, check=False)


class CheckTest(unittest.TestCase):
    def test_each_linter_rejects_bad_new_files(self) -> None:
        for finding, text, names in [
            ("Undefined name", BAD_PYTHON, ["tests/new file.py", "script"]),
            ("no-unused-vars", BAD_JAVASCRIPT, ["test/new.mjs", "new.cjs", "new.js", "new.ts", "script"]),
            ("SC2086 (info)", BAD_SHELL, ["tests/new.sh", "script"]),
        ]:
            with self.subTest(finding):
                result = lint(dict.fromkeys(names, text))
                self.assertEqual(result.returncode, 1)
                self.assertEqual(result.stdout.count(finding), len(names), result.stdout + result.stderr)

    def test_exempt_generated_and_ignored_files_are_skipped(self) -> None:
        files = dict.fromkeys(["tools/manual/links.py", "generated.py", "ignored.py"], BAD_PYTHON)
        files |= {".gitattributes": "generated.py linguist-generated\n", ".gitignore": "ignored.py\n", "new.py": ""}
        result = lint(files)
        self.assertEqual((result.returncode, result.stdout), (0, "ruff: passed (1 checked)\n"))


if __name__ == "__main__":
    unittest.main()
