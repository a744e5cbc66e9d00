#!/usr/bin/env bash
# Exports the machines of a simulated MAAS region as CSV, tests their memory, then deploys and releases ten machines.
# To use your own MAAS, remove the `eval`, `trap` and `curl` lines.
set -euo pipefail
cd "$(mktemp -d)"

eval "$(palette-maas simulate --background --virtual-time)"
trap 'palette-maas simulate --stop' EXIT
curl -fsS -X PUT "$PALETTE_URL/_testbed/machines/node03/tests" -d '{"fail": "memtester", "output": "bit 3 is stuck"}'

maas() { palette-maas maas "$@"; }

maas machines list -o csv=hostname,status,cpu_count,memory,zone,ip_addresses --sort-by name >machines.csv
echo "$(($(wc -l <machines.csv) - 1)) machines are in machines.csv"

# Test every Ready machine. If a machine fails, `test-each` prints the end of the test output and exits with status 1.
maas machines list --status Ready -o name --sort-by name >free.txt
maas machines test-each @free.txt --testing-scripts memtester --wait -o csv >tests.csv || true
maas machines list --status "Failed testing" --sort-by name

# Deploy ten machines that passed the test. With --wait, the command returns when each has deployed or failed.
maas machines list --status Ready -o name --sort-by name | head -n 10 >ten.txt
maas machines deploy-each @ten.txt --distro-series jammy --wait
maas machines list --status Deployed --sort-by name -o wide

maas machines release-each @ten.txt
