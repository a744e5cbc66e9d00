seed: 82227
start: {rules: [{field: annotations, to: drop}]}
steps:
  - {do: {crash_after_write: 6}}
  - {do: {update: {field: workers/0/machines/availability_zones, to: [zone-a, default]}}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {scheduler: {v: high}}}}}}
  - {do: upgrade_profile}
