# Members that are locked, cordoned or in maintenance before a command starts.
start:
  kubernetes: {any: [none, with_provider_ids]}
  document:
    - {field: pools/0/size, to: 3}
    - {field: pools/0/repair/restart_after_s, to: 60}
    - maybe: {field: pools/0/max_parallel, to: 2}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
steps:
  - do: {begin_maintenance: {between: [0, 5]}}
  - maybe: {all: [{times: 3, of: {do: {tag_for_maintenance: 3}}}, {do: {update: {field: pools/1/size, to: 1}}}]}
  - do: {lock: {between: [0, 2]}}
  - maybe: {do: {any: [{cordon: {between: [0, 2]}}, {power_off: {between: [0, 2]}}]}, then: {seconds: 400}}
  - times: 3
    of:
      do:
        any:
          - {update: {field: pools/0/image, to: ubuntu/noble}}
          - {update: {field: pools/0/size, to: {between: [0, 1]}}}
          - {service: {max_parallel: {between: [1, 3]}}}
          - {any: [repair, {repair_machine: {between: [0, 2]}}]}
          - {any: [delete, delete_by_name]}
