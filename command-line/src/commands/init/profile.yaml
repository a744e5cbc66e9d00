---
# One version of a Palette cluster profile. Run `palette-maas plan FILE` to review it, and `palette-maas apply FILE` to publish it.
# For all fields, see docs/reference/profile.md in the palette-maas repository.
schema_version: 1

name: @name
# Once a cluster uses this version, raise the version with every edit.
version: 1.0.0
# `cluster` has the four layers below and any add-ons. `add-on` has only add-ons.
type: cluster

# Each pack starts with the values in its registry. A `patch` changes single values.
packs:
  - name: ubuntu-maas
    # Available: @os_versions
    version: @os_version
  - name: kubernetes
    # Available: @kubernetes_versions
    version: @kubernetes_version
    patch:
      pack:
        podCIDR: 10.244.0.0/16
  - name: cni-calico
    # Available: @network_versions
    version: @network_version
  - name: csi-rook-ceph-helm
    # Available: @storage_versions
    version: @storage_version
