# a run replaces every planned node: apply kept node07
seed: 341426
start: {}
steps:
  - {do: {crash_before_write: 4}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {clientConfig: {scope: email}}}}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {scheduler: {v: high}}}}}}
