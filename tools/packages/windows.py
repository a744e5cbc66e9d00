"""What is otherwise on Windows, tried with the command whose words follow: `cmd`, paths, line ends, Ctrl-C and files in use."""

import ctypes
import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

COMMAND = [os.path.abspath(word) if os.path.isfile(word) else word for word in sys.argv[1:]]
POOLS = "name: lab\npools:\n  - name: web\n    size: 1\n    image: ubuntu/jammy\n    machines: {}\n"
PATIENCE = 120

home = Path("Jörg Müller").resolve()
home.mkdir()
os.environ["USERPROFILE"] = str(home)
for name in ("SHELL", "XDG_CONFIG_HOME"):
    os.environ.pop(name, None)


def run(*words: object, code: int = 0, env: dict[str, str] | None = None) -> str:
    """All that the command writes. It has ended once nobody holds its pipe any more, as for a shell."""
    done = subprocess.run(
        [*COMMAND, *map(str, words)],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", timeout=PATIENCE, env=env,
    )
    assert done.returncode == code, done
    assert "\x1b" not in done.stdout, f"colours in a pipe: {done}"
    return done.stdout


def cmd_reads_the_variables() -> dict[str, str]:
    start = subprocess.list2cmdline([*COMMAND, "simulate", "--background", "--speed", "1000", "--shell", "cmd"])
    Path("servers.cmd").write_text(f"@call {start} > variables.cmd\n@call variables.cmd > nul\n@set\n")
    said = subprocess.run("cmd /D /C servers.cmd", capture_output=True, encoding="oem", timeout=PATIENCE, check=True).stdout
    variables = dict(line.split("=", 1) for line in said.splitlines() if line.startswith(("MAAS_", "PALETTE_")))
    assert variables["MAAS_URL"].startswith("http://127.0.0.1:"), said
    return variables


def powershell_is_not_kept_waiting() -> None:
    said = run("simulate", "--background")
    variables = dict(re.findall(r"\$env:(\w+) = '([^']*)'", said))
    run("simulate", "--stop", env={**os.environ, **variables})
    assert "regoin.json" in run("simulate", "--background", "--like", home / "regoin.json", code=1)


def keys_are_stored_in_a_home_with_spaces() -> None:
    run("login", "--profile", "lab")
    assert json.loads((home / ".config" / "palette-maas" / "profiles.json").read_bytes())
    others = {name: value for name, value in os.environ.items() if not name.startswith(("MAAS_", "PALETTE_"))}
    assert "node01" in run("--profile", "lab", "maas", "machines", "list", env=others)


def documents_are_read_as_windows_saves_them() -> None:
    plans = set()
    # The last one is what `>` writes in Windows PowerShell.
    for encoding in ("utf-8", "utf-8-sig", "utf-16"):
        (home / "pools.yaml").write_text(POOLS, encoding=encoding, newline="\r\n")
        plans |= {run("plan", path) for path in (home / "pools.yaml", f".\\{home.name}\\pools.yaml")}
    assert len(plans) == 1, plans


def a_file_in_use_is_written_or_stays_whole() -> None:
    profiles = home / ".config" / "palette-maas" / "profiles.json"
    with profiles.open():
        run("login", "--profile", "other")
    assert b'"other"' in profiles.read_bytes() and b'"lab"' in profiles.read_bytes()
    assert sorted(file.name for file in profiles.parent.iterdir()) == ["profiles.json", "profiles.json.lock"]
    plan = home / "plan.json"
    run("plan", home / "pools.yaml", "--out", plan)
    with plan.open() as saved:
        assert "plan.json" in run("plan", home / "pools.yaml", "--out", plan, code=1)
        assert json.load(saved)


def hooks_keep_their_quotes() -> None:
    run("apply", home / "pools.yaml", "--yes", "--after-deploy", f'echo %MACHINE_POOL%> "{home}\\new machine.txt"')
    assert (home / "new machine.txt").read_text() == "web\n"


def interrupting_a_watch_reports_the_current_state(event: int, flags: int) -> None:
    words = [*COMMAND, "apply", str(home / "pools.yaml"), "--watch", "--yes", "--verbose"]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", creationflags=flags) as watch:
        assert watch.stdout and watch.stdout.readline()
        try:
            # Without a group of its own it gets what all programs of this console get.
            os.kill(watch.pid if flags else 0, event)
            said = watch.communicate(timeout=PATIENCE)[0]
        finally:
            watch.kill()
    assert watch.returncode == 130 and "Interrupted." in said, (watch.returncode, said)


# The parent process may ignore Ctrl-C, and the command would inherit that.
ctypes.WinDLL("kernel32").SetConsoleCtrlHandler(None, False)
signal.signal(signal.SIGINT, lambda *_: None)
powershell_is_not_kept_waiting()
os.environ.update(cmd_reads_the_variables())
try:
    keys_are_stored_in_a_home_with_spaces()
    documents_are_read_as_windows_saves_them()
    a_file_in_use_is_written_or_stays_whole()
    hooks_keep_their_quotes()
    interrupting_a_watch_reports_the_current_state(signal.CTRL_C_EVENT, 0)
    # wine 8 cannot send it.
    if not hasattr(ctypes.WinDLL("ntdll"), "wine_get_version"):
        interrupting_a_watch_reports_the_current_state(signal.CTRL_BREAK_EVENT, subprocess.CREATE_NEW_PROCESS_GROUP)
finally:
    run("simulate", "--stop")
print("Windows: all passed")
