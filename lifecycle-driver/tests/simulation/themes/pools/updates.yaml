# Edits of any field under each update strategy, with plans that are often blocked for lack of machines.
start:
  kubernetes: {any: [none, none, with_provider_ids]}
  instant_release: {any: [true, false]}
  document:
    - {field: pools/0/size, to: {between: [2, 4]}}
    - any:
        - {field: pools/0/rolling_update, to: contract_first}
        - {field: pools/0/rolling_update/custom/max_surge, to: {any: [0, 2, "50%"]}}
        - {field: pools/0/max_parallel, to: 2}
        - {field: pools/0/erase, to: quick}
    - maybe: random_edit
steps:
  - do: describe
  - do: {edit: {field: pools/1/machines/min_cpu, to: 16}}
  - do: {update: {field: pools/1/size, to: 4}}
  - do: {update: {field: pools/1/size, to: {between: [0, 3]}}}
  - maybe: {do: {fail_deployments: {between: [1, 3]}}}
  - do: {update: {any: [{field: pools/0/image, to: ubuntu/noble}, random_edit]}}
    then: {any: [idle, idle, {writes: {between: [1, 12]}}]}
  - maybe: {do: apply}
  - do: {update: random_edit}
  - do: describe
