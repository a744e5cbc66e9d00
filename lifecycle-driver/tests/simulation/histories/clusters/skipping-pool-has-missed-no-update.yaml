seed: 210789
start: {}
steps:
  - {do: {update: {field: workers/0/skip_update, to: true}}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {scheduler: {v: high}}}}}}
  - {do: {edit: {field: workers/0/machines/min_memory_mib, to: 10000}}}
  - {do: {update: {field: max_lost, to: "50%"}}}
