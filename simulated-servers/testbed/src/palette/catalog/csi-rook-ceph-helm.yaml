pack:
  namespace: rook-ceph

cluster:
  image: registry.example.com/rook/ceph:v@version
  mon:
    # Use an odd number. Each monitor needs its own node.
    count: 3
  # Ceph takes every empty disk that matches.
  storage:
    useAllNodes: true
    deviceFilter: "^(sd[b-z]|nvme[1-9])"
  configOverride: |
    [global]
    osd_pool_default_size = 3

storageClass:
  name: "{{ .spectro.system.cluster.name }}-block"
  isDefault: true
  reclaimPolicy: Delete   # `Retain` keeps a volume after its claim is deleted.
