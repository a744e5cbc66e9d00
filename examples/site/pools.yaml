# Machines outside the cluster, from the same MAAS resource pool as its workers. See ../pools.yaml for all fields.
name: lab
pools:
  - name: storage
    size: 1
    machines: {resource_pool: pool-a, availability_zones: [zone-a]}
    image: ubuntu/jammy
