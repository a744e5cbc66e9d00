---
# Machine pools: groups of MAAS machines that run the same image. They need neither Palette nor Kubernetes.
# `palette-maas apply FILE` deploys missing machines, replaces outdated machines and releases surplus machines.
# For all fields, see docs/reference/pools.md in the palette-maas repository.
schema_version: 1

# Lower-case letters, digits and dashes. It is written on the machines in MAAS: whose they are.
name: @name

# How many machines of all pools MAAS deploys at a time. Raise it if its network and its image servers bear more.
max_concurrent_deploys: 10

pools:
  - name: workers
    size: 1
    # Between these two `palette-maas pools scale` gives it another size, without this document.
    # min_size: 1
    # max_size: 10
    # Machines must meet all of this; each condition can be left out.
    # There are: @pools
    machines:
      resource_pool: @pool
      # Any zone, unless some are named.
      # There are: @zones
      # availability_zones: [@zone]
      min_cpu: 2
    # Machines with another image are replaced.
    # There are: @images
    image: @image
    # What cloud-init gets: a file beside this document, or the text itself after `|`. Machines with another text are replaced.
    # user_data: |
    #   #cloud-config
    #   packages: [jq]
    # Expand First deploys the new machine before the old one goes; Contract First needs no spare machine.
    rolling_update: expand_first
    # How many machines are replaced at a time. Raise it for a large pool: one after the other, 300 machines take more than three days.
    max_parallel: 1
