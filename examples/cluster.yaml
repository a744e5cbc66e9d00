# yaml-language-server: $schema=../lifecycle-core/schemas/cluster-document.json
#
# A Kubernetes cluster on bare metal: what it is called, which MAAS machines it takes, and how it is looked after.
# The first line lets an editor complete and check this file.
#
# Addresses and keys are not written here. They come from the environment: MAAS_URL, MAAS_API_KEY, PALETTE_URL, PALETTE_API_KEY.
schema_version: 1

# Lower-case letters, digits and dashes. Clusters and gateways share one set of names.
name: edge-lab
description: Three control-plane nodes and two workers on machines of the lab
tags: ["env:lab", "team:platform"]

# The cluster profile holds the layers of the cluster: operating system, Kubernetes, network, storage.
# A pack override replaces the values of one layer for this cluster only; it is the text of that pack's values.yaml.
cluster_profile:
  name: maas-infra
  version: 1.0.0
  packs:
    - name: kubernetes
      values: |
        pack:
          podCIDR: "10.244.0.0/16"
          serviceClusterIpRange: "10.96.0.0/12"

# Palette reaches MAAS through a private cloud gateway. The account is created, and checked, if there is none of this name.
cloud_account:
  name: maas-lab
  gateway: maas-gateway

# The DNS domain in MAAS in which the cluster's endpoint gets its name. It cannot change later.
domain: lab.test

# The profile's operating-system pack decides which image is deployed; naming it lets MAAS be asked for it before anything begins.
image: ubuntu/jammy

# As in the profile. With it, version rules are checked before anything is sent: one minor version at a time, workers never ahead.
kubernetes_version: "1.32.8"

# Public keys only.
ssh_keys:
  - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF operator@lab.test
ntp_servers: [ntp.ubuntu.com]

# Have MAAS make VM hosts of the cluster's servers. Needs a network plugin that leaves their own network alone, such as Cilium.
# vm_hosts: true

# These ranges must not touch each other. A cluster needs one address per node and one for its endpoint, and one more while it is rolled.
network:
  machine_subnet: 10.10.0.0/24
  pod_cidr: 10.244.0.0/16
  service_cidr: 10.96.0.0/12

control_plane:
  # 1, 3, 5 or 7: an even number tolerates no more failures than the odd one below it.
  size: 3
  machines:
    # A machine must meet all of this. Nodes are spread over the zones; leave availability_zones out to take any.
    resource_pool: default
    availability_zones: [default, zone-a, zone-b]
    min_cpu: 4
    min_memory_mib: 8192
    min_disk_gb: 100
  # Run the nodes from memory: nothing is written to their disks. Only through Cluster API; needs 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1.
  # in_memory: true
  # Or make the nodes virtual machines on the servers of a cluster that has `vm_hosts: true`: as large as `machines` says, in the resource pool and
  # the zones of those servers.
  # on_vm_hosts: true
  # Expand First adds a new node before it removes an old one and needs a spare machine; Contract First needs none, but goes below the
  # size for a while, and needs at least 3 nodes.
  rolling_update: expand_first
  # Allow workers on the control plane: its nodes then run workloads too.
  allow_workloads: false

workers:
  - name: workers
    # With min_size and max_size beside it this is where the pool begins; an autoscaler in the cluster decides from then on.
    size: 2
    machines:
      resource_pool: pool-a
      availability_zones: [default, zone-a]
      min_cpu: 8
      min_memory_mib: 16384
      min_disk_gb: 100
    rolling_update: expand_first
    # Without a spare machine: wait (the default), fallback_contract, or refuse.
    on_no_spare: wait
    # Nodes that go first when the pool gets smaller, by their host names. Without it Palette chooses.
    # remove_first: [node09]
    labels:
      lab.test/tier: standard

# With several worker pools: whose nodes get a new version first, each pool after the one before it is done. Without it Palette chooses.
# update_order: [canary, workers]

# `apply` does not begin if more machines in use would be lost: one wrong word can replace all nodes.
# max_lost: 20%

# Without Palette, Cluster API can carry the cluster out: `palette-maas manifests` writes what it needs. It has no profile that installs things, so
# a network plugin is named here, as a file beside this one. `managed_by: cluster_api` makes cluster_profile and cloud_account superfluous.
# addons: [calico.yaml]

# What Palette does with the running cluster. Schedules are cron expressions: minute hour day-of-month month day-of-week.
features:
  machine_management:
    # Security patches of the operating system, Sundays at three.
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

# Fields that are needed less often, by the part that has them:
#
# cluster_profile
#   uid                        In place of name and version.
#   variables                  Values of the profile's variables, by their names.
#   tag                        Of one of the packs: its version, if not as in the profile.
# network
#   vip                        An address for the API server, in the machine subnet. Only the check of addresses reads it.
#   node_mask                  The prefix length of one node's part of the pods' range: 24, for IPv6 64.
#   routable_pods              Whether pods of several clusters share one routed network, so that their ranges must differ.
# machines, of any pool
#   arch                       amd64 or arm64. Palette does not choose machines by it: use a tag or a resource pool.
#   spread_by                  How the tags of MAAS begin that name a finer place than a zone, such as "rack-". Only the engine reads it.
# any pool
#   taints                     Of its nodes, each with key, value and effect.
#   max_unhealthy              No node is replaced for its health while more than so many, or this share, are unhealthy. Not through Palette.
#   drain_deadline_s           How long draining a node may take. Not through Palette.
#   on_drain_deadline          What happens then: wait, or force to go on whatever disruption budgets say. Not through Palette.
#   erase                      How MAAS erases the disks of a machine that goes: none, quick or secure. Only the engine reads it.
# the control plane
#   allow_large_control_plane  Lets Palette run 7 nodes.
# a pool of workers
#   rolling_update             Also your own numbers: {custom: {max_surge: 2, max_unavailable: 1}}.
#   max_parallel               How many nodes are replaced at a time. Palette goes by the rolling update alone.
#   node_repave_interval_s     The least time between two replaced nodes.
#   skip_update                Outdated nodes stay as they are, until this is false again.
# machine_management
#   patch_on_boot              Patch once, when a node first boots.
# backup_policy
#   prefix                     What the names of backups begin with.
#   include_cluster_resources  Objects outside of namespaces: always, never, or auto for those that belong to what is backed up.
