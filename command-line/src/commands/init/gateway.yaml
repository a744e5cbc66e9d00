---
# A Private Cloud Gateway, through which Palette reaches MAAS. Run `palette-maas apply FILE` to install it.
# To be prompted for each value instead, run `palette-maas gateway init`.
# For all fields, see docs/reference/gateway.md in the palette-maas repository.
schema_version: 1

# Lowercase letters, digits and dashes. Cluster documents refer to the gateway by this name.
name: @name

# Do not put API keys in this file. Give the source of each key instead: {env: NAME}, {file: PATH}, or prompt.
palette:
  url: @palette_url
  api_key: {env: PALETTE_API_KEY}
maas:
  url: @maas_url
  api_key: {env: MAAS_API_KEY}
  share_with_projects: true

# The MAAS DNS domain of the gateway's machines.
# Available: @domains
domain: @domain

# Use 1 node for a trial, and 3 for production. You can scale from 1 to 3, but not back.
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
  min_disk_gb: 65

# These ranges must not overlap. Choose a pod_cidr and service_cidr that are unused in your network.
# Available: @subnets
network:
  machine_subnet: @subnet
  pod_cidr: 10.245.0.0/16
  service_cidr: 10.96.0.0/12
