# a machine in maintenance is not released: #4 (apply) sent PATCH /v1/spectroclusters/711e823522755291a9a5e8d3/repave/approve
seed: 360033
start: {}
steps:
  - {do: {outage: {after_write: 2, seconds: 20}}}
  - {do: delete_profile}
  - {do: {edit: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}}
  - {do: {update: {field: workers/0/machines/min_disk_gb, to: 65}}}
  - {do: {outage: {after_write: 1, seconds: 400}}, then: {seconds: 400}}
  - {do: {begin_maintenance: 4}}
  - {do: {apply: {}}}
