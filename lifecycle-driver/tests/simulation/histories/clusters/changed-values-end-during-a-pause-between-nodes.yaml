# The pool is quiet for half an hour after each new node.
start: {document: [{field: workers/0/node_repave_interval_s, to: 1800}, {field: workers/0/rolling_update, to: contract_first}]}
steps:
  - {do: wait, then: {seconds: 2000}}
  - {do: {update: {field: cluster_profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}}}
