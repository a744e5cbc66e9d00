# a run removes only the planned nodes: apply sent 5 writes and ended with None
seed: 70687
start: {}
steps:
  - {do: {crash_before_write: 2}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}}
  - {do: {update: {field: workers/0/name, to: batch}}}
