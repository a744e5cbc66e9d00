# The software of the clusters. See ../profile.yaml for all fields.
name: edge
version: 1.0.0
packs:
  - {name: ubuntu-maas, version: "22.04"}
  - {name: kubernetes, version: 1.32.8}
  - {name: cni-cilium-oss, version: 1.17.6}
  - {name: csi-rook-ceph-helm, version: 1.17.5}
