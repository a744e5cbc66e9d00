---
# A Private Cloud Gateway, through which Palette reaches MAAS. Run `palette-maas apply FILE` to install it.
# To be prompted for each value instead, run `palette-maas gateway init`.
# For all fields, see docs/reference/gateway.md in the palette-maas repository.
schema_version: 1

# Lower-case letters, digits and dashes. The documents of clusters name the gateway by it.
name: @name

# No secret is written here, only where it is read from: {env: NAME}, {file: PATH}, or prompt.
palette:
  url: @palette_url
  api_key: {env: PALETTE_API_KEY}
maas:
  url: @maas_url
  api_key: {env: MAAS_API_KEY}
  share_with_projects: true

# The DNS domain of the machines in MAAS.
# There are: @domains
domain: @domain

# 1 node to try it, 3 for production. 1 can grow to 3, 3 cannot shrink.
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
  min_disk_gb: 65

# Ranges that nothing else uses.
# There are: @subnets
network:
  machine_subnet: @subnet
  pod_cidr: 10.245.0.0/16
  service_cidr: 10.96.0.0/12
