# The document loses its patch while the cluster has a pending update.
seed: 668853615504
start: {document: [{field: cluster_profile/packs/0/patch, to: {manifests: {calico: {vethMtu: auto}}}}]}
steps:
  - {do: {edit_profile: 1400}}
  - {do: revert}
  - {do: {apply: {}}}
