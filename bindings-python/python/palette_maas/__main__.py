"""Entry point of the `palette-maas` CLI."""

import signal
import sys

from . import _native


def main() -> None:
    """Runs the command with the arguments of this process."""
    # The CLI handles Ctrl-C itself, and reports what it has changed.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    sys.exit(_native.run_command([sys.executable, "-m", "palette_maas"], sys.argv[1:]))


if __name__ == "__main__":
    main()
