# a feasible plan succeeds: apply sent 2 writes and ended with Some("BAD_REQUEST: cluster.update_profiles: profiles: Kubernetes cannot be downgraded from 1.33.4 to 1.32.8 (HTTP 400)")
seed: 70434
start: {}
steps:
  - {do: {edit: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}}
  - {do: upgrade_profile}
  - {do: {apply: {approve: true, max_lost: 2}}}
