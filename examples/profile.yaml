# yaml-language-server: $schema=../lifecycle-core/schemas/profile-document.json
---
# One version of a Palette cluster profile. Publish it with `palette-maas apply profile.yaml`.
schema_version: 1

name: base
# Once a cluster uses this version, raise the version with every edit.
version: 1.0.0
# `project`, or `tenant` to share the profile with all projects.
scope: project
# The Palette project. Default: that of PALETTE_PROJECT or the login profile.
# project: Default
# `cluster`, `infra` or `add-on`.
type: cluster
description: Ubuntu, Kubernetes, Cilium and Ceph
tags: ["team:platform"]

# Each pack starts with the values in its registry.
packs:
  - name: ubuntu-maas
    version: "22.04"
  - name: kubernetes
    version: 1.32.8
    # Needed only if several registries have the pack.
    registry: Public Repo
    # A patch changes single values: maps merge, lists replace, and `null` removes a key. Put macros in quotes.
    patch:
      kubeadmconfig:
        apiServer:
          extraArgs:
            audit-log-maxage: "{{ .spectro.var.audit_days }}"
  - name: cni-cilium-oss
    version: 1.17.6
    patch: {charts: {cilium: {hubble: {enabled: true}}}}
  - name: csi-rook-ceph-helm
    version: 1.17.5
  # A pack without a version consists of your own manifests. `content` can also be the path of a file.
  - name: namespaces
    manifests:
      - name: shop
        content: |
          apiVersion: v1
          kind: Namespace
          metadata:
            name: shop

# A cluster sets these in `cluster_profile.variables`.
variables:
  - name: audit_days
    format: number
    default_value: "30"
