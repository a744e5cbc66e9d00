# The canary's upgrade times out, and its document gains a tag before the command is repeated.
start:
  document:
    - {field: with/blog, to: true}
    - {field: run/fail_fast, to: true}
    - {field: omit, to: {store: true, web: true}}
    - {field: cluster/workers/0/size, to: 2}
    - {field: cluster/workers/0/node_repave_interval_s, to: 300}
    - {field: cluster/workers/0/rolling_update, to: contract_first}
steps:
  - {do: {edit: {field: profile/version, to: '1.1.0'}}}
  - {do: {deadline: 1200000}}
  - {do: {update: {field: profile/packs/1/version, to: '1.33.4'}}}
  - {do: {update: {field: cluster/tags, to: ["team:shop"]}}}
