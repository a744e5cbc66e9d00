# yaml-language-server: $schema=../lifecycle-core/schemas/pools-document.json
#
# Machines of a MAAS region without Palette and without Kubernetes: so many, with this image. `palette-maas apply pools.yaml` gets them, replaces
# those that are outdated, and gives surplus ones back. It can be repeated at any time.
schema_version: 1

# Written on the machines in MAAS, so that everybody sees whose they are.
name: lab

# The machines are workers of this Kubernetes cluster, which `user_data` has them join: their nodes are drained before they go.
# kubernetes: {kubeconfig: workers.kubeconfig, context: lab}

# `apply` does not begin if more machines in use would be lost: one wrong word can replace all of them.
# max_lost: 20%

# So many machines of all pools MAAS deploys at a time: as many as its network and its image servers bear.
max_concurrent_deploys: 10

pools:
  - name: storage
    size: 3
    # A machine must meet all of this; every condition can be left out. Machines are spread over the zones.
    machines:
      resource_pool: pool-a
      availability_zones: [default, zone-a, zone-b]
      min_cpu: 2
      # Further conditions: min_memory_mib, min_disk_gb, tags, and arch as MAAS writes it (amd64/generic).
    # With both, `palette-maas pools scale lab 5` gives the pool another size without this document.
    # min_size: 1
    # max_size: 5
    # Machines with another image or other user data are outdated.
    image: ubuntu/jammy
    # Run it from memory: nothing is written to the disks. Needs 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1.
    # in_memory: true
    # A file beside this document, or the text itself.
    user_data: |
      #cloud-config
      packages: [lvm2]
    # Contract First gives a machine back before it takes another one. Expand First, the default, needs a spare machine.
    # Your own numbers: {custom: {max_surge: 2, max_unavailable: 1}}.
    rolling_update: contract_first
    # What a machine has to pass before it is installed, by the names or tags of MAAS's testing scripts. One that fails is marked as broken, and
    # another one is taken. Needs an administrator's key.
    # tests: [smartctl-validate, stress-ng-cpu-long]
    # With Contract First: each server is installed anew itself, instead of another one taking its place. Needs an administrator's key.
    same_machine: true
    # Disks whose content survives that, by the names that MAAS shows when the pool first takes the server.
    # keep_disks: [sdb]
    # A deployed machine counts when this port answers. A new one that takes longer is given back, and another one is tried.
    # One in use that stops answering is left as it is, or replaced after `replace_after_s`.
    # ready: {port: 22, within_s: 900, replace_after_s: 3600}
    # What is done before that, each step after so many seconds of silence, if those before have not helped. `palette-maas repair` and `apply --watch` do it.
    # repair:
    #   restart_after_s: 600
    #   power_cycle_after_s: 1800
    #   test_after_s: 2700
    #   tests: [smartctl-validate]
    #   # If more machines are silent at once, none is touched: the network is the likelier cause.
    #   max_unhealthy: 40%
    #   # Labels by which Kubernetes asks for a restart or another server.
    #   restart_label: nke.nvidia.com/reboot=requested-by-nvsentinel
    #   replace_label: nke.nvidia.com/terminate=requested-by-nvsentinel
    # With `kubernetes`: so long the pods of a node get to leave it. Then the machine waits, or with `force` they are deleted.
    # drain_deadline_s: 900
    # on_drain_deadline: wait
    # So many at a time.
    max_parallel: 1
    # How MAAS erases the disks of a machine that is given back: none, quick or secure.
    erase: none
  - name: compute
    size: 2
    image: ubuntu/jammy
