# Commands that start before, in and at the end of a maintenance window.
start:
  kubernetes: {any: [none, with_provider_ids]}
  clock_change: {any: [null, null, forward, back]}
  hook_seconds: {any: [null, null, 400]}
  document:
    - {field: pools/0/size, to: 3}
    - {field: maintenance_windows/0/duration_s, to: {any: [300, 1200, 2400, 2400]}}
    - maybe:
        any: [{field: maintenance_windows/0/days, to: [Sunday, MON]}, {field: pools/0/repair/restart_after_s, to: 60}]
    - maybe: {field: pools/0/rolling_update, to: contract_first}
steps:
  - {do: wait, then: {seconds: {any: [0, 500, 600, 1000, 2400]}}}
  - maybe: {do: {any: [{request_restart: 0}, {remove: 0}, {hang: 0}, {block_evictions: true}]}}
  - do: {edit: {any: [{field: pools/0/image, to: ubuntu/noble}, {field: pools/0/size, to: 1}]}}
  - {do: {any: [apply, watch, {service: {}}]}, then: {seconds: {between: [600, 3000]}}}
  - {do: {any: [apply, {service: {}}, repair, apply_ignoring_windows]}, then: {seconds: 1000}}
  - {do: interrupt}
