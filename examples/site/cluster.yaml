# A cluster that uses the highest version of the profile beside it. See ../cluster.yaml for all fields.
name: shop
domain: lab.test
cloud_account: {name: maas-lab, gateway: maas-gateway}
cluster_profile: {name: base}
control_plane:
  size: 1
  machines: {resource_pool: default, availability_zones: [default, zone-a, zone-b], min_cpu: 4, min_memory_mib: 8192}
workers:
  - name: workers
    size: 1
    machines: {resource_pool: pool-a, availability_zones: [default, zone-a, zone-b], min_cpu: 2, min_memory_mib: 4096}
