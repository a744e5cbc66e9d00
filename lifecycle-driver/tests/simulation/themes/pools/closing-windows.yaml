# A window closes during the hook, the drain or the interruption of a command. It is open from 10:20 to 10:40.
start:
  kubernetes: {any: [none, with_provider_ids, with_provider_ids]}
  hook_seconds: {any: [null, 400, 400]}
  termination_seconds: {any: [0, 100]}
  document:
    - {field: maintenance_windows/0/duration_s, to: 1200}
    - {field: pools/0/repair/restart_after_s, to: 60}
    - maybe: {field: pools/0/drain_deadline_s, to: 120}
    - maybe: {field: pools/0/rolling_update, to: contract_first}
steps:
  - {do: wait, then: {seconds: {between: [800, 1600]}}}
  - maybe: {do: {any: [{block_evictions: true}, {crash_after_write: {between: [1, 4]}}]}}
  - any:
      - {do: {service: {}}, then: {seconds: 500}}
      - {all: [{do: {request_restart: 0}}, {do: {any: [repair, watch]}, then: {seconds: 500}}]}
      - do: {update: {any: [{field: pools/0/size, to: 1}, {field: pools/0/image, to: ubuntu/noble}]}}
        then: {seconds: 500}
  - {do: {any: [{service: {}}, apply, repair, {block_evictions: false}]}, then: {seconds: 1000}}
  - do: interrupt
