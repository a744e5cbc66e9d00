# a run waits for its nodes: apply sent 4 writes and ended with None
seed: 167
start: {document: [{field: cluster_profile/packs/0/patch, to: {manifests: {calico: {vethMtu: 1400}}}}]}
steps:
  - {do: {edit: {field: max_lost, to: 0}}}
  - {do: upgrade_profile}
  - {do: {update: {field: cluster_profile/version, to: "1.1.0"}}}
