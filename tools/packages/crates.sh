#!/usr/bin/env bash
# Prints the names of the crates that are published.
set -euo pipefail
cd "$(dirname "$0")/../.."
cargo metadata --locked --no-deps --format-version 1 | "${PYTHON:-python3}" -c '
import json, sys
print(*(package["name"] for package in json.load(sys.stdin)["packages"] if package["publish"] is None), sep="\n")'
