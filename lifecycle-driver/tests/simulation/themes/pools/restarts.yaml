# Restarts and repairs of several machines, beside each other and during outages.
start:
  kubernetes: {any: [none, with_provider_ids, with_provider_ids]}
  hook_seconds: {any: [null, 0, 100]}
  termination_seconds: {any: [0, 100]}
  document:
    - {field: pools/0/size, to: 3}
    - {field: pools/0/ready/port, to: 22}
    - {field: pools/0/repair/restart_after_s, to: 60}
    - maybe: {field: pools/0/repair/max_unhealthy, to: "100%"}
    - maybe: {field: pools/0/max_parallel, to: 2}
    - maybe: {field: pools/0/ready/replace_after_s, to: 600}
    - maybe: {field: pools/1/size, to: 1}
steps:
  - times: {between: [0, 2]}
    of: {do: {any: [{stop_application: 0}, {hang: 1}, {request_restart: {between: [0, 2]}}, {request_replacement: 2}]}}
  - do: {any: [{service: {}}, {service: {max_parallel: 2}}, watch_repairs, watch]}
    then: {any: [{until: power_off}, {until: power_off}, {until: cordon}, idle]}
  - any:
      - {do: {kubernetes_outage: {any: [20, 400, 2000]}}}
      - {do: {any: [{outage: {after_write: 1, seconds: 150}}, {lose_response: 1}, fail_next_hook, interrupt]}}
      - do:
          any: [{service: {}}, {repair_machine: {between: [0, 2]}}, {update: {field: pools/0/image, to: ubuntu/noble}}]
      - random_step
  - do: {any: [repair, apply, {service: {}}]}
