# yaml-language-server: $schema=../lifecycle-core/schemas/pools-document.json
#
# Machine pools: groups of MAAS machines that run the same image. They require neither Palette nor Kubernetes.
# `palette-maas apply pools.yaml` deploys missing machines, replaces outdated machines and releases surplus machines.
# You can run the command again at any time.
schema_version: 1

# `apply` records this name on each machine in MAAS, so that other users can see what manages the machine.
name: lab

# Set this field if the machines are Kubernetes workers. Each node is then drained before its machine is released.
# Your `user_data` must join the machines to the cluster.
# kubernetes: {kubeconfig: workers.kubeconfig, context: lab}

# Make `apply` fail, before any change, if it would release or redeploy more than this number or percentage of the
# in-use machines. This limit guards against a typo that would replace every machine.
# max_lost: 20%

# Start to take healthy machines out of service only at these times.
# maintenance_windows: [{days: [sat, sun], start: "22:00", duration_s: 21600, time_zone: Europe/Berlin}]

# Maximum number of simultaneous deployments across all pools. Lower it if your network or image servers are slow.
max_concurrent_deploys: 10

pools:
  - name: storage
    size: 3
    # A machine must meet all of these constraints. Each constraint is optional.
    # Machines are spread across the listed zones.
    machines:
      resource_pool: pool-a
      availability_zones: [default, zone-a, zone-b]
      min_cpu: 2
      # You can also set min_memory_mib, min_disk_gb, tags and arch (in MAAS format, such as amd64/generic).
    # If you set both limits, `palette-maas pools scale lab 5` can resize the pool without editing this file.
    # min_size: 1
    # max_size: 5
    # Changing the image or the user data replaces the pool's machines.
    image: ubuntu/jammy
    # Run the image from memory, without writing to the disks.
    # Requires 16 GiB of memory, and at least MAAS 3.5.10, 3.6.3 or 3.7.1.
    # in_memory: true
    # cloud-init user data, either inline or as a path relative to this file.
    user_data: |
      #cloud-config
      packages: [lvm2]
    # Each deployment replaces ${JOIN_TOKEN} in `user_data` with this secret. A new value replaces no machine.
    # user_data_secrets: {JOIN_TOKEN: {env: KUBEADM_TOKEN}}
    # Contract First releases an old machine before it allocates a new machine. Expand First, the default, allocates
    # first, so it requires a spare machine. For custom limits, use {custom: {max_surge: 2, max_unavailable: 1}}.
    rolling_update: contract_first
    # MAAS testing scripts, by name or tag, that a machine must pass before it is deployed. If a machine fails, `apply`
    # marks it as Broken and allocates another machine. Requires an admin API key.
    # tests: [smartctl-validate, stress-ng-cpu-long]
    # Redeploy each outdated machine instead of allocating a different machine.
    # Requires Contract First and an admin API key.
    same_machine: true
    # Disks whose data survives a redeployment. Use the names that MAAS shows when the machine first joins the pool.
    # keep_disks: [sdb]
    # Readiness check: a deployed machine is ready when this TCP port accepts connections.
    # If a new machine is not ready after `within_s` seconds, `apply` releases it and tries another machine.
    # An in-use machine that becomes unreachable is replaced only if you set `replace_after_s`.
    # ready: {port: 22, within_s: 900, replace_after_s: 3600}
    # Repair steps to try before an unreachable machine is replaced. `palette-maas repair` and `apply --watch` run them.
    # Each step starts after the machine has been unreachable for that many seconds, if the earlier steps did not help.
    # repair:
    #   restart_after_s: 600
    #   power_cycle_after_s: 1800
    #   test_after_s: 2700
    #   tests: [smartctl-validate]
    #   # Repair nothing while more than this share of the machines is unreachable, because a network fault is likely.
    #   max_unhealthy: 40%
    #   # For Kubernetes workers: move the pods and volumes of a dead node once its machine is off.
    #   fence: true
    #   # Kubernetes node labels that request a restart or a replacement.
    #   restart_label: nke.nvidia.com/reboot=requested-by-nvsentinel
    #   replace_label: nke.nvidia.com/terminate=requested-by-nvsentinel
    # For Kubernetes workers: the maximum time to drain a node, in seconds.
    # After the deadline, `wait` keeps waiting and `force` deletes the remaining pods.
    # drain_deadline_s: 900
    # on_drain_deadline: wait
    # Maximum number of machines to replace at a time.
    max_parallel: 1
    # How MAAS erases the disks of a released machine: none, quick or secure.
    erase: none
  - name: compute
    size: 2
    image: ubuntu/jammy
