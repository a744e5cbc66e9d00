# The canary pauses between nodes. The run may time out or be killed, and is repeated, sometimes with one more edit.
start:
  document:
    - {field: with/blog, to: true}
    - {field: run/fail_fast, to: true}
    - {field: run/concurrency, to: {any: [5, null]}}
    - {field: omit, to: {web: true, store: true}}
    - {field: cluster/workers/0/size, to: {any: [2, 3]}}
    - {field: cluster/workers/0/node_repave_interval_s, to: {any: [300, 1800, 1800]}}
    - maybe: {field: cluster/workers/0/rolling_update, to: contract_first}
steps:
  - {do: {edit: {field: profile/version, to: '1.1.0'}}, then: {seconds: 2000}}
  - do:
      edit:
        any:
          - {field: profile/packs/1/version, to: '1.33.4'}
          - {field: profile/packs/1/patch, to: {kubeadmconfig: {kubeletExtraArgs: {v: high}}}}
  - any:
      - &apply {do: {apply: {approve: true}}}
      - all: [{do: {deadline: {any: [60000, 1200000]}}}, *apply]
      # The fourth or fifth write changes the canary's profile.
      - all: [{do: {crash_after_write: {any: [4, 5]}}}, *apply, {do: approve_repave, then: {seconds: {any: [0, 1500]}}}]
  - maybe: {do: {edit: {field: cluster/tags, to: ["team:shop"]}}}
  - *apply
