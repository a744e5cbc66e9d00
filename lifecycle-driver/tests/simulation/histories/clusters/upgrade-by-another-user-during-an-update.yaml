# max_lost holds: #2 (apply) sent PATCH /v1/spectroclusters/8b30b37eeed70c9263591fa9/repave/approve
seed: 413002
start: {document: [{field: max_lost, to: 1}]}
steps:
  - {do: {edit: {field: features/machine_management/patch_on_boot, to: true}}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {scheduler: {v: high}}}}}, then: {writes: 3}}
  - {do: upgrade_profile}
