# A pool that grows must still become quiet, although the wait began with its earlier size.
seed: 262
site: {maas: "3.8", role: user}
start: {}
steps:
  - {do: {crash_after_write: 2}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}}
  - {do: {scale: 3}}
