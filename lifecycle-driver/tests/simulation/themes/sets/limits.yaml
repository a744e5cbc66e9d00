# Several documents lose machines in one run, under a limit for all, their own limits, or without approval.
start:
  document: [{field: web/pools/0/size, to: 2}, {maybe: {field: web/max_lost, to: {between: [0, 2]}}}]
steps:
  - times: 3
    of:
      all:
        - do: {edit: {field: web/pools/0/image, to: {any: [ubuntu/jammy, ubuntu/noble]}}}
        - do: {edit: {field: store/pools/0/image, to: {any: [ubuntu/jammy, ubuntu/noble]}}}
        - do: {edit: {field: cluster/workers/0/machines/min_memory_mib, to: {between: [8000, 8192]}}}
        - maybe: {do: {edit: {field: cluster/workers/0/size, to: {between: [1, 2]}}}}
        - do: {apply: {}}
        - do: {apply: {approve: true, max_lost: {between: [0, 2]}}}
        - do: {apply: {approve: true, max_lost: {between: [3, 5]}}}
