# yaml-language-server: $schema=../lifecycle-core/schemas/cluster-document.json
#
# A bare-metal Kubernetes cluster. Create or update it with `palette-maas apply cluster.yaml`.
# The first line of this file enables completion and validation in editors.
#
# API URLs and keys come from the environment: MAAS_URL, MAAS_API_KEY, PALETTE_URL and PALETTE_API_KEY.
schema_version: 1

# Use lowercase letters, digits and dashes. A cluster cannot have the same name as a gateway.
name: edge-lab
description: Three control-plane nodes and two workers on machines of the lab
tags: ["env:lab", "team:platform"]

# The cluster profile holds the packs for the operating system, Kubernetes, networking and storage.
# A `patch` changes single values of a pack, for this cluster only. The pack's other values stay.
cluster_profile:
  name: maas-infra
  version: 1.0.0
  packs:
    - name: kubernetes
      patch:
        kubeadmconfig:
          apiServer:
            extraArgs:
              audit-log-maxage: "90"
      # A list in a patch replaces the pack's list. `append` adds entries instead.
      # append: {kubeadmconfig: {preKubeadmCommands: [update-ca-certificates]}}
      # Switches that the Palette console offers for the pack.
      # presets: [dense]
  # secret_variables: {registry_token: {env: REGISTRY_TOKEN, version: 1}}

# Add-on profiles to attach and configure. `scope` chooses between a project's and a tenant's profile of one name.
# A secret variable comes from the environment. To send a new value, change its `version`.
# addon_profiles:
#   - {name: metallb, version: 1.4.0, scope: tenant, variables: {addresses: 10.10.0.200-10.10.0.220}}
#   - {name: monitoring, variables: {grafana_password: {env: GRAFANA_PASSWORD, version: 2}}}

# Palette reaches MAAS through this cloud account and its Private Cloud Gateway.
# If the account does not exist, `apply` validates the MAAS credentials and creates it.
cloud_account:
  name: maas-lab
  gateway: maas-gateway
  # The URL for a new account, if the gateway reaches MAAS by another URL than you do.
  # maas_url: http://maas.example:5240/MAAS

# The DNS domain in MAAS for the name of the cluster's API server. You cannot change the domain later.
domain: lab.test

# The OS pack of the cluster profile determines which image Palette deploys.
# If you name the image here too, `check` and `apply` first verify that MAAS has it.
image: ubuntu/jammy

# Must match the version in the cluster profile. If you set it, `apply` checks the version rules before it sends a
# change: upgrades move one minor version at a time, and workers are never newer than the control plane.
kubernetes_version: "1.32.8"

# Public SSH keys that can log in to the nodes.
ssh_keys:
  - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF operator@lab.test
ntp_servers: [ntp.ubuntu.com]

# The time zone in which Palette runs the cluster's schedules.
# time_zone: Europe/Berlin

# The Palette project. Default: that of PALETTE_PROJECT or the login profile.
# project: Default

# Make `delete` refuse, until an `apply` has removed this field.
# deletion_protection: true

# Keep Palette's agent at its version when Palette is upgraded.
# pause_agent_upgrades: true

# Namespaces that Palette creates, with their quotas. `apply` never removes a namespace.
# namespaces:
#   - {name: shop, cpu_cores: 8, memory_mib: 16384, gpu_limit: 0}

# Kubernetes roles to grant. Without `namespace`, a role applies to the whole cluster. `role_kind` is ClusterRole or Role.
# role_bindings:
#   - role: edit
#     namespace: shop
#     subjects: [{kind: Group, name: shop-developers}]

# Register the cluster's machines as MAAS VM hosts.
# VM hosts require a network plugin that does not interfere with the host network, such as Cilium.
# vm_hosts: true

# The three ranges must not overlap. In the machine subnet, the cluster needs one IP address per node, one for the API
# server, and one more during a rolling update.
network:
  machine_subnet: 10.10.0.0/24
  pod_cidr: 10.244.0.0/16
  service_cidr: 10.96.0.0/12

control_plane:
  # 1, 3, 5 or 7 nodes. An even number of nodes tolerates no more failures than the next lower odd number.
  size: 3
  machines:
    # A machine must meet all of these constraints. Nodes are spread across the listed zones.
    # Palette requires at least one zone.
    resource_pool: default
    availability_zones: [default, zone-a, zone-b]
    min_cpu: 4
    min_memory_mib: 8192
    min_disk_gb: 100
  # Run the nodes from memory, without writing to their disks (Cluster API only).
  # Requires 16 GiB of memory, and at least MAAS 3.5.10, 3.6.3 or 3.7.1.
  # in_memory: true
  # Run the nodes as virtual machines, hosted by another cluster that has `vm_hosts: true`.
  # `machines` then sets the size of each VM, and the resource pool and zones of the VM hosts.
  # on_vm_hosts: true
  # Expand First adds a new node before it removes an old node, so it requires a spare machine.
  # Contract First removes the old node first. It requires no spare machine, but at least 3 nodes.
  rolling_update: expand_first
  # Set to true to schedule ordinary workloads on the control-plane nodes.
  allow_workloads: false

workers:
  - name: workers
    # Number of nodes. If you also set min_size and max_size, this is only the initial size.
    # An autoscaler in the cluster then controls the number of nodes.
    size: 2
    machines:
      resource_pool: pool-a
      availability_zones: [default, zone-a]
      min_cpu: 8
      min_memory_mib: 16384
      min_disk_gb: 100
    rolling_update: expand_first
    # Without a spare machine, Expand First can wait for one (wait, the default), use Contract First for this update
    # (fallback_contract), or reject the update (refuse). With Palette, this field affects only the plan and its checks:
    # once an update has started, Palette always waits.
    on_no_spare: wait
    # Hostnames of the nodes to remove first when you scale the pool down. By default, Palette chooses the nodes.
    # remove_first: [node09]
    labels:
      lab.test/tier: standard

# Upgrade the worker pools one after another, in this order. By default, Palette chooses the order.
# update_order: [canary, workers]

# Make `apply` fail, before any change, if it would release or redeploy more than this number or percentage of the
# in-use machines. This limit guards against a typo that would replace every node.
# max_lost: 20%

# Cluster API only: manifests to install in the new cluster, such as a network plugin. Paths are relative to this file.
# To use Cluster API instead of Palette, set `managed_by: cluster_api` and omit cluster_profile and cloud_account.
# `palette-maas manifests` converts this file to Cluster API manifests.
# addons: [calico.yaml]

# Tasks that Palette runs on a schedule. Schedules are cron expressions: minute hour day-of-month month day-of-week.
features:
  machine_management:
    # Install OS security patches every Sunday at 03:00.
    schedule: "0 3 * * 0"
    reboot_if_required: true
  scan_policy:
    kube_bench:
      schedule: "0 1 * * 1"
    kube_hunter:
      schedule: "0 1 * * 2"
    sonobuoy:
      schedule: "0 1 1 * *"
  backup_policy:
    location: backup-store
    schedule: "0 2 * * *"
    ttl_hours: 720
    namespaces: [default, kube-system]
    include_all_disks: true

# Less common fields, grouped by section. docs/reference/cluster.md gives the type and default of every field.
#
# cluster_profile
#   version                    Also accepts latest. Without a version, a running cluster keeps the one that it has.
#   uid                        Selects the profile by UID instead of by name and version.
#   variables                  Values for the profile's variables, by variable name.
#   tag                        In an entry of `packs`: the pack version, if it differs from the profile.
# network
#   vip                        IP address for the API server, in the machine subnet. Used only by the address check.
#   node_mask                  Prefix length of each node's pod range. Default: 24 for IPv4, 64 for IPv6.
#   routable_pods              Set to true if clusters share a routed pod network, so their pod ranges must differ.
# machines (in any pool)
#   arch                       amd64 or arm64. Palette does not allocate by architecture: use a tag or resource pool.
#   spread_by                  Prefix of the MAAS tags to spread nodes across. Only planning honors it; `apply` refuses it.
# control_plane and workers
#   annotations                Annotations for the pool's nodes.
#   health_check_override      YAML text with MachineHealthCheck settings for Palette. A change replaces the nodes.
#   taints                     Node taints, each with a key, value and effect.
#   max_unhealthy              Stop replacing unhealthy nodes above this number or percentage. Cluster API only.
#   drain_deadline_s           Maximum time to drain a node, in seconds. Cluster API only.
#   on_drain_deadline          After the deadline: wait, or force (disregard disruption budgets). Cluster API only.
#   erase                      Disk erasure on release: none, quick or secure. Only planning honors it; `apply` refuses it.
# control_plane
#   allow_large_control_plane  Allows 7 control-plane nodes with Palette.
# workers
#   rolling_update             Also accepts custom limits: {custom: {max_surge: 2, max_unavailable: 1}}.
#   max_parallel               Maximum number of nodes to replace at a time. Palette uses only rolling_update.
#   node_repave_interval_s     Minimum time between two node replacements, in seconds.
#   kubeadm_override           YAML text with kubeadm settings for Palette. A change replaces the nodes.
#   skip_update                Keeps outdated nodes until you set the field back to false.
# machine_management
#   patch_on_boot              Installs OS patches when a node first boots.
# backup_policy
#   prefix                     Prefix for backup names.
#   include_cluster_resources  Back up cluster-scoped objects: always, never, or auto (only related objects).
