---
# A Kubernetes cluster on bare metal. Run `palette-maas check FILE` to validate it, and `palette-maas apply FILE` to create it.
# For all fields, see docs/reference/cluster.md in the palette-maas repository.
schema_version: 1

# Lower-case letters, digits and dashes.
name: @name

# Operating system, Kubernetes, network and storage come from a cluster profile in Palette.
# There are: @profiles
cluster_profile:
  name: @profile

# How Palette reaches MAAS: through a private cloud gateway. The account is created if there is none of this name.
# There are: @gateways
cloud_account:
  name: @account
  gateway: @gateway

# The DNS domain in MAAS in which the API server gets its name. It cannot change later.
# There are: @domains
domain: @domain

# The profile says which image is deployed. Named here too, MAAS is asked beforehand whether it is there.
# There are: @images
# image: @image

# Who may log in to the nodes: public keys only.
ssh_keys: @keys

# Ranges must not touch each other. Nodes get their addresses from the first.
# There are: @subnets
network:
  machine_subnet: @subnet
  pod_cidr: 10.244.0.0/16
  service_cidr: 10.96.0.0/12

# 1 node to try it, 3 or 5 for production.
control_plane:
  size: 1
  machines:
    # Machines must meet all of this.
    # There are: @pools
    resource_pool: @pool
    # Any zone, unless some are named.
    # There are: @zones
    # availability_zones: [@zone]
    min_cpu: 4
    min_memory_mib: 8192
  # Expand First needs a spare machine and is never below its size; Contract First needs none, and at least 3 nodes.
  rolling_update: expand_first

workers:
  - name: workers
    size: 1
    machines:
      resource_pool: @pool
      min_cpu: 4
      min_memory_mib: 8192
    rolling_update: expand_first
