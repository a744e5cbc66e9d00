# MAAS cannot release a machine of a removed pool, a cluster or a gateway. The command times out, and is repeated.
start:
  own_gateway: true
steps:
  - any:
      - all:
          - do: {lose_worker_bmc: {between: [0, 1]}}
          - &short_timeout {do: {deadline: {any: [600000, 1800000]}}}
          - do: {update: {field: workers/0/name, to: batch}}
          - maybe: {do: {save_plan: cluster}}
          - do: {deadline: 1800000}
          - do: {any: [{apply: {approve: true}}, {update: {field: tags, to: ["team:shop"]}}]}
      - all:
          - do: {lose_worker_bmc: {between: [0, 1]}}
          - *short_timeout
          - do: delete
          - maybe: {do: force_delete}
          - *short_timeout
          - do: delete
      - all:
          - do: delete
          - do: {lose_gateway_bmc: 0}
          - *short_timeout
          - do: delete_gateway
          - *short_timeout
          - do: delete_gateway
