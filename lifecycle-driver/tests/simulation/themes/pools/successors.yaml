# The new nodes of an update are Ready, and take no pods. The users then wait, revert or update again.
start:
  kubernetes: with_provider_ids
  hook_seconds: {any: [null, 0, 100]}
  document:
    - {field: pools/0/size, to: {any: [2, 3]}}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
    - maybe: {field: pools/0/max_parallel, to: 2}
steps:
  - any:
      - all:
          - do: {taint_new_nodes: {between: [0, 4]}}
          - do: {update: {field: pools/0/image, to: ubuntu/noble}}
            then: {any: [idle, {seconds: {between: [300, 3600]}}]}
      - all:
          - do: {update: {field: pools/0/image, to: ubuntu/noble}}
            then: {until: cordon}
          - do: interrupt
          - times: 2
            of: {do: {cordon: {between: [0, 3]}}, then: {seconds: 120}}
  - maybe: {do: interrupt}
  - maybe: random_step
  - any:
      - do: apply
      - all: [{do: revert}, {do: apply}]
      - do: {update: {any: [{field: pools/0/size, to: 4}, {field: pools/0/user_data, to: "#cloud-config\n{}\n"}]}}
