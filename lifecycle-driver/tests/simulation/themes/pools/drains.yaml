# Drains that a disruption budget blocks, including that of a machine that has a Ready node and never joins its pool.
start:
  kubernetes: {any: [with_provider_ids, with_addresses]}
  termination_seconds: {any: [0, 100]}
  document:
    - {field: pools/0/ready/port, to: 22}
    - {field: pools/0/drain_deadline_s, to: 120}
    - maybe: {field: pools/0/ready/within_s, to: 300}
    - maybe: {field: pools/0/on_drain_deadline, to: force}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
steps:
  - maybe:
      all:
        - {do: {break_application: 0}}
        - {do: {update: {field: pools/0/size, to: 3}}, then: {seconds: 400}}
        - {do: interrupt}
  - maybe: {do: {block_evictions: true}}
  - times: 2
    of:
      all:
        - do:
            any:
              - {update: {field: pools/0/size, to: {between: [1, 2]}}}
              - {update: {field: pools/0/image, to: ubuntu/noble}}
              - {any: [{service: {}}, {repair_machine: 0}, {repair_hostname: 0}, delete]}
          then: {any: [{seconds: 1000}, {until: cordon}, {until: evict}]}
        - maybe: {do: {any: [{uncordon: 0}, {block_evictions: false}, interrupt]}, aimed: true, then: {seconds: 400}}
  - do: interrupt
