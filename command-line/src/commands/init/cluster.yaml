---
# A Kubernetes cluster on bare metal. Run `palette-maas check FILE` to validate it, and `palette-maas apply FILE` to create it.
# For all fields, see docs/reference/cluster.md in the palette-maas repository.
schema_version: 1

# Lowercase letters, digits and dashes.
name: @name

# The Palette cluster profile that provides the OS, Kubernetes, network and storage layers.
# Available: @profiles
cluster_profile:
  name: @profile
  # A patch changes single values of a pack, for this cluster only.
  # packs:
  #   - name: kubernetes
  #     patch: {kubeadmconfig: {apiServer: {extraArgs: {audit-log-maxage: "90"}}}}

# The cloud account and Private Cloud Gateway that Palette uses to reach MAAS. The account is created if it does not exist.
# Available: @gateways
cloud_account:
  name: @account
  gateway: @gateway

# The MAAS DNS domain for the hostname of the Kubernetes API server. You cannot change it later.
# Available: @domains
domain: @domain

# The cluster profile selects the image. If you also set it here, palette-maas first checks that MAAS has it.
# Available: @images
# image: @image

# SSH public keys that can log in to the nodes.
ssh_keys: @keys

# These ranges must not overlap. Nodes get their IP addresses from machine_subnet.
# Available: @subnets
network:
  machine_subnet: @subnet
  pod_cidr: 10.244.0.0/16
  service_cidr: 10.96.0.0/12

# Use 1 node for a trial, and 3 or 5 for production.
control_plane:
  size: 1
  machines:
    # Constraints. A machine must meet all of them.
    # Available: @pools
    resource_pool: @pool
    # Palette requires at least one zone, and spreads the nodes across the zones. These have free machines.
    # Available: @zones
    availability_zones: @feasible_zones
    min_cpu: 4
    min_memory_mib: 8192
  # expand_first adds a new node before it removes an old one, so it needs a spare machine.
  # contract_first removes the old node first. It needs no spare machine, but at least 3 nodes.
  rolling_update: expand_first

workers:
  - name: workers
    size: 1
    machines:
      resource_pool: @pool
      availability_zones: @feasible_zones
      min_cpu: 4
      min_memory_mib: 8192
    rolling_update: expand_first
