# The new version changes only pack values, and the canary is quiet for half an hour after each new node.
start:
  document:
    - {field: with/blog, to: true}
    - {field: run/fail_fast, to: true}
    - {field: omit, to: {store: true, web: true}}
    - {field: cluster/workers/0/size, to: 2}
    - {field: cluster/workers/0/node_repave_interval_s, to: 1800}
    - {field: cluster/workers/0/rolling_update, to: contract_first}
steps:
  - {do: {edit: {field: profile/version, to: '1.1.0'}}, then: {seconds: 2000}}
  - {do: {update: {field: profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}}
