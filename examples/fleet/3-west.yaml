# A single-node cluster that uses the highest version of the profile beside it. See ../cluster.yaml for all fields.
name: west
domain: lab.test
cloud_account: {name: maas-lab, gateway: maas-gateway}
cluster_profile: {name: edge}
control_plane:
  size: 1
  allow_workloads: true
  machines: {resource_pool: pool-a, availability_zones: [default], min_cpu: 4, min_memory_mib: 8192}
