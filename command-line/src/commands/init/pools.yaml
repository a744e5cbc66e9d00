---
# Machine pools: groups of MAAS machines that run the same image. They need neither Palette nor Kubernetes.
# `palette-maas apply FILE` deploys missing machines, replaces outdated machines and releases surplus machines.
# For all fields, see docs/reference/pools.md in the palette-maas repository.
schema_version: 1

# Lowercase letters, digits and dashes. The name is stored on each machine in MAAS to record which pools own it.
name: @name

# Maximum number of simultaneous deployments across all pools. Raise it if your network and image servers can handle more.
max_concurrent_deploys: 10

pools:
  - name: workers
    size: 1
    # Set these limits to resize the pool with `palette-maas pools scale`, without editing this file.
    # min_size: 1
    # max_size: 10
    # Constraints. A machine must meet all of them. Each constraint is optional.
    # Available: @pools
    machines:
      resource_pool: @pool
      # Limit the machines to these availability zones. Default: any zone.
      # Available: @zones
      # availability_zones: [@zone]
      min_cpu: 2
    # The image to deploy. Changing it replaces the machines.
    # Available: @images
    image: @image
    # cloud-init user data: a path relative to this file, or inline text after `|`. Changing it replaces the machines.
    # user_data: |
    #   #cloud-config
    #   packages: [jq]
    # expand_first deploys a new machine before it releases an old one, so it needs a spare machine.
    # contract_first releases the old machine first.
    rolling_update: expand_first
    # Maximum number of machines to replace at a time.
    # Raise it for a large pool: replacing 300 machines one at a time takes more than three days.
    max_parallel: 1
