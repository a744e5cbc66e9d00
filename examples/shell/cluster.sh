#!/usr/bin/env bash
# Creates, scales and deletes a cluster on the simulator.
# To use your own MAAS and Palette, remove the `eval` and `trap` lines.
set -euo pipefail
cd "$(mktemp -d)"

eval "$(palette-maas simulate --background --virtual-time)"
trap 'palette-maas simulate --stop' EXIT

palette-maas init cluster edge-lab
palette-maas check cluster.yaml
palette-maas plan cluster.yaml
palette-maas apply cluster.yaml --yes
palette-maas status edge-lab
(umask 077 && palette-maas kubeconfig edge-lab >edge-lab.kubeconfig)

# Add a worker. Like Terraform, `plan --detailed-exitcode` exits with status 2 if there are changes to apply.
sed -i '/name: workers/,/size/s/size: 1/size: 2/' cluster.yaml
palette-maas plan cluster.yaml --detailed-exitcode || test $? = 2
palette-maas apply cluster.yaml --yes
palette-maas inventory -o name

palette-maas delete edge-lab --yes
